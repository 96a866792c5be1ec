"""The table of `check`: each cell is the worst `whatif` at its level, and a company fits on a screen."""
import json
import random
import re
from pathlib import Path
from typing import Any

from runner.program import Miss, Program, check_text, plays_all_cases

HERE = Path(__file__).parent
FILE = "table.yaml"
SITES = {site: [site[0] + str(i) for i in (1, 2)] for site in ("east", "west", "north")}
NODES = [node for nodes in SITES.values() for node in nodes]
LEVELS = {"node": NODES, "dc": list(SITES), "shared": ["feed"]}
SYSTEMS = """etcd zookeeper patroni postgres-patroni-sync postgres-patroni-strict primary-standby redis-sentinel galera
mongodb kafka cassandra multi-master mysql-semisync stateless stateless load-balancer keepalived single""".split()
SECONDS = {"ms": 0.001, "s": 1, "min": 60, "h": 3600}
TIME = r"(?:[\d.]+ (?:ms|s|min|h)\b ?)+"
WORKS = ("yes", "partial")

Shard = dict[str, Any]


def random_placement(rng: random.Random) -> str:
    services: dict[str, Any] = {}
    for name in "abcde"[:rng.randint(2, 5)]:
        service: dict[str, Any] = {"system": rng.choice(SYSTEMS)}
        if rng.random() < 0.25:
            service["shards"] = {f"{name}{i}": rng.sample(NODES, 3) for i in range(3)}
        else:
            service["replicas"] = rng.sample(NODES, rng.choice([2, 3, 3, 5]))
        if services and rng.random() < 0.6:
            service["needs"] = {rng.choice(sorted(services)): rng.choice(["pass", "pass", "freeze", "read-only", "down"])}
        if rng.random() < 0.5:
            service["survive"] = [rng.choice(["node", "dc"])]
        services[name] = service
    return json.dumps({"faultline": 1, "levels": ["dc", "node"], "topology": SITES,
                       "shared": {"feed": {"members": rng.sample(NODES, 2)}}, "services": services})


def read_table(text: str) -> dict[tuple[str, str], str]:
    """Returns the cells by service and level."""
    table = re.search(r"^  If one fails(.*)\n((?:.+\n)+)", text, re.MULTILINE)
    if not table:
        raise Miss("there is no table")
    rows = [re.split("  +", line.lstrip(" └├│")) for line in table[2].splitlines()]
    return {(row[0], level): cell for row in rows for level, cell in zip(table[1].split(), row[1:])}


def seconds_after(prefix: str, cell: str) -> float:
    found = re.search(f"{prefix}({TIME})", cell)
    return sum(float(n) * SECONDS[unit] for n, unit in re.findall(r"([\d.]+) (\w+)", found[1] if found else ""))


def words_for_outage(shard: Shard) -> str:
    if shard["writes"] in WORKS:
        return "NO READS" if shard["reads"] == "no" else "STALE READS"
    return {"no": "DOWN", "stale": "STALE READS"}.get(shard["reads"], "READ-ONLY")


def is_worst(cell: str, shards: list[Shard], has_needs: bool) -> bool:
    outages = {words_for_outage(shard) for shard in shards if shard["writes"] not in WORKS or shard["reads"] not in WORKS}
    cell, offline, _ = cell.partition(", data offline")
    if offline and all(shard["data"] != "lost" for shard in shards):
        return False
    if outages and has_needs:
        return cell in outages or cell.startswith("WAITS")
    if outages:
        return cell == min(outages, key=["DOWN", "NO READS", "STALE READS", "READ-ONLY"].index)
    if any("partial" in (shard["writes"], shard["reads"]) for shard in shards):
        return cell.startswith("SOME")
    pause = max(shard["rto_s"] for shard in shards)
    losses = [shard["rpo_s"] for shard in shards if shard["data"] != "safe"]
    if not losses:
        return seconds_after("^(?:pauses )?", cell) == pause if pause else cell == "ok"
    if "pauses" in cell and seconds_after("pauses ", cell) != pause:
        return False
    return cell.startswith("loses writes") if None in losses else seconds_after("loses ", cell) == max(losses)


class Cells:
    why = "Each cell has the worst single failure at its level."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"level-table-{seed}"

    def check(self, program: Program) -> None:
        placement = random_placement(random.Random(self.seed))
        program.write(FILE, placement)
        text = program.run("check", FILE)[1]
        cells = read_table(text)
        for level, places in LEVELS.items():
            shards = [shard for place in places
                      for shard in json.loads(program.run("whatif", FILE, "kill", place, "-f", "json")[1])["groups"]]
            program.transcript = f"{placement}\n{text}"
            for name, service in json.loads(placement)["services"].items():
                cell = cells[name, level]
                if not is_worst(cell.lstrip("✓✕? "), [s for s in shards if s["service"] == name], "needs" in service):
                    raise Miss(f"whatif disagrees with '{cell}' for {name} at {level}")
                if cell[0] != "?" and (cell[0] in "✓✕") != (level in service.get("survive", [])):
                    raise Miss(f"{name} has the wrong mark at {level}")
                if cell[0] == "✓" and re.search("loses|DOWN|READ|WAITS", cell):
                    raise Miss(f"{name} meets '{level}' with '{cell}'")


class Company:
    why = "The table and the verdict of a dozen services fit into 80 columns and 24 lines."

    def __init__(self, path: Path) -> None:
        self.path = path
        self.name = f"level-table-of-{path.stem}"

    def check(self, program: Program) -> None:
        program.write(FILE, self.path.read_text(encoding="utf-8"))
        text = program.run("check", FILE)[1]
        end = text[text.index("  If one fails"):]
        if max(map(len, end.split("\n\n")[0].splitlines())) > 80:
            raise Miss("the table is too wide")
        if sum(1 + len(line) // 81 for line in end.splitlines()) > 24:
            raise Miss("the table leaves the screen")


class ZoneOptions:
    name = "level-table-zone-options"
    why = "For each product in the manual, silence is a doubt, and the key settles it either way."

    def check(self, program: Program) -> None:
        manual = (HERE / "../../docs/systems.md").read_text(encoding="utf-8")
        rows = re.findall(r"^\| (.*) \| `(\w+): (.*)` \| `(.*)` \|$", manual, re.MULTILINE)
        if not rows:
            raise Miss("the manual lists no keys")
        for products, key, several, one in rows:
            for product in re.findall("`(.*?)`", products):
                for setting, mark in ("", "?"), (f"{key}: {several}", "✓"), (f"{key}: {one}", "✕"):
                    program.transcript = f"{product} {setting}\n"
                    program.write(FILE, "faultline: 1\nlevels: [region, zone]\ntopology: {us: [a, b, c]}\nservices:\n"
                                  f"  db: {{system: {product}, replicas: [us], survive: {{writes: [zone]}}, {setting}}}\n")
                    check_text(program.run("check", FILE)[1], [rf"\n  db +[{mark}] "], [])


SEEDS = 100 if plays_all_cases() else 20
CASES = [*map(Cells, range(SEEDS)), *map(Company, sorted(HERE.parent.glob("fixtures/companies/*.yaml"))), ZoneOptions()]
