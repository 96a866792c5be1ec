"""After a kill, the Map's table or pane accounts for every loss that `whatif` has."""
import json
import random
import re

from runner.program import Miss, Program, seeds

RACKS = {zone: [f"{zone}{n}" for n in (1, 2, 3)] for zone in "abc"}
MACHINES = [machine for machines in RACKS.values() for machine in machines]
SYSTEMS = ["raft", "primary-standby", "sync-standby", "multi-master", "redis-sentinel", "kafka-acks1"]
REASON = re.compile("; (not yet copied to|not yet flushed to disk|no copy is up)")


def random_services(rng):
    def service():
        return {"system": rng.choice(SYSTEMS), "size": "10GB",
                "shards": {f"part{i}": rng.sample(MACHINES, 3) for i in range(rng.choice([1, 1, 3, 30]))}}
    return {f"store{chr(ord('a') + i)}": service() for i in range(rng.choice([1, 2, 5, 14]))}


def data_lines(text):
    """The lines `lost` and `may lose`, with their continuations."""
    return "\n".join(match[0] for match in re.finditer(r"(?m)^ +(lost|may lose): .*(\n {6,}\S.*)*", text))


class AfterKill:
    why = "Lack of room never hides a loss."

    def __init__(self, seed):
        self.name, self.seed = f"losses-in-the-pane-{seed}", seed

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        services = random_services(rng)
        program.write("f.yaml", json.dumps({"faultline": 1, "levels": ["zone", "node"], "topology": RACKS, "services": services}))
        kill = ["kill", *rng.sample(MACHINES, rng.randint(2, 6))]
        shards = json.loads(program.run("whatif", "f.yaml", *kill, "--format", "json").out)["groups"]
        harmed = [shard for shard in shards if shard["data"] != "safe" and shard["service"] in services]
        for size in ("80x24", "120x36"):
            screen = program.run("render", "f.yaml", "--size", size, "--keys", f":{' '.join(kill)}<Enter>").out
            table, _, below = screen.partition("─ Now ─")
            self.check_pane(table, below.partition("\n")[2], {shard["service"] for shard in harmed})
        details = program.run("render", "f.yaml", "--size", "120x200", "--keys", f":{' '.join(kill)}<Enter>3").out
        if harmed and not REASON.search(" ".join(details.split())):
            raise Miss("the details don't say why")
        named = re.findall(r"part\d+", data_lines(program.run("whatif", "f.yaml", *kill, "--verbose").out))
        for shard in harmed:
            if len(services[shard["service"]]["shards"]) > 1 and shard["name"] not in named:
                raise Miss(f"--verbose doesn't name {shard['name']} of {shard['service']}")

    @staticmethod
    def check_pane(table, pane, losers):
        lines = data_lines(pane)
        in_rows = re.findall(r"│.(store[a-z]).*(?:LOST|may lose) (?!data)", table)  # with an amount
        named = {*re.findall(r"store[a-z]", lines), *in_rows}
        counted = sum(map(int, re.findall(r"and\s+(\d+)\s+more", lines)))
        if named - losers or len(losers - named) > counted:
            raise Miss(f"the Map should name or count exactly {sorted(losers)}")
        if " stopped:" in pane and not pane.startswith(lines):
            raise Miss("the lists don't begin with the data")


GENERATED = [AfterKill(seed) for seed in seeds(100)]
