"""After a kill, the Map's table or pane accounts for every loss that `whatif` has."""
import json
import random
import re

from runner.program import Miss, Program, seeds

RACKS = {zone: [f"{zone}{n}" for n in (1, 2, 3)] for zone in "abc"}
MACHINES = [machine for machines in RACKS.values() for machine in machines]
SYSTEMS = ["raft", "primary-standby", "sync-standby", "multi-master", "redis-sentinel", "kafka-acks1"]
REASON = re.compile("why: .*(hadn't reached|flushed to disk|no copy of the data is up|writes may be lost|lost .*writes)")


def random_services(rng):
    def service():
        return {"system": rng.choice(SYSTEMS), "size": "10GB",
                "shards": {f"part{i}": rng.sample(MACHINES, 3) for i in range(rng.choice([1, 1, 3, 30]))}}
    return {f"store{chr(ord('a') + i)}": service() for i in range(rng.choice([1, 2, 5, 14]))}


def data_lines(text, label="lost|may lose"):
    """The lines `lost` and `may lose`, or those with one label, and their continuations."""
    return "\n".join(match[0] for match in re.finditer(rf"(?m)^ +({label}): .*(\n {{6,}}\S.*)*", text))


def table_and_pane(screen):
    """The two parts of the Map to the right of the tree."""
    return ["\n".join(re.findall("│(.*)", part)) for part in screen.split("─ Now ─")]


def may_lose(shard):
    """Whether a harmed shard has data at risk, apart from what it has lost for good."""
    return not shard["permanent_loss"] or "permanent_rpo_s" in shard


def check_kind_of_loss(table, pane, label, cell, losers):
    """The pane names or counts exactly the losers. It may leave them to the table if that has or counts them all."""
    in_rows = set(re.findall(rf"(?m)^.(store[a-z]).*{cell}", table))
    lines = data_lines(pane, label)
    named = set(re.findall(r"store[a-z]", lines))
    counted = sum(map(int, re.findall(r"and\s+(\d+)\s+more", lines)))
    hidden = re.search(rf"more: .*?(\d+) {cell}", table)
    in_table = len(in_rows) + (int(hidden[1]) if hidden else 0)
    is_complete = len(named) + counted == len(losers) if named or counted else in_table == len(losers)
    if (named | in_rows) - losers or not is_complete:
        raise Miss(f"as '{label}', the Map should name or count exactly {sorted(losers)}")


def check_map(screen, harmed):
    table, pane = table_and_pane(screen)
    check_kind_of_loss(table, pane, "lost", "LOST", {shard["service"] for shard in harmed if shard["permanent_loss"]})
    check_kind_of_loss(table, pane, "may lose", "may lose(?! data)",
                       {shard["service"] for shard in harmed if may_lose(shard)})
    if data_lines(pane.partition(" stopped:")[2]):
        raise Miss("the lists don't begin with the data")


class AfterKill:
    why = "Lack of room never hides a loss."

    def __init__(self, seed, name=None):
        self.name, self.seed = f"losses-in-the-pane-{name or seed}", seed

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        services = random_services(rng)
        program.write("f.yaml", json.dumps({"faultline": 1, "levels": ["zone", "node"], "topology": RACKS, "services": services}))
        kill = ["kill", *rng.sample(MACHINES, rng.randint(2, 6))]
        shards = json.loads(program.run("whatif", "f.yaml", *kill, "--format", "json").out)["groups"]
        harmed = [shard for shard in shards if shard["data"] != "safe" and shard["service"] in services]
        for size in ("80x24", "120x36"):
            screen = program.run("render", "f.yaml", "--size", size, "--keys", f":{' '.join(kill)}<Enter>").out
            check_map(screen, harmed)
        details = program.run("render", "f.yaml", "--size", "120x200", "--keys", f":{' '.join(kill)}<Enter>3").out
        if harmed and not REASON.search(" ".join(details.split())):
            raise Miss("the details don't say why")
        named = re.findall(r"part\d+", data_lines(program.run("whatif", "f.yaml", *kill, "--verbose").out))
        for shard in harmed:
            if len(services[shard["service"]]["shards"]) > 1 and shard["name"] not in named:
                raise Miss(f"--verbose doesn't name {shard['name']} of {shard['service']}")


CASES = [AfterKill(17, "named-without-a-row"), AfterKill(64, "counted-without-a-row")]
GENERATED = [AfterKill(seed) for seed in seeds(100)]
