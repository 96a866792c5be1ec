"""The Timeline, Shards, the details and `w` print from the same summary as `whatif` and the Map.

The files have machines of unknown location, missing coordinators, shards and dependencies, and some get a second failure.
"""
import json
import random
import re

from properties.fixes.advice import require
from runner.program import Program, seeds

FILE = "estate.yaml"
ZONES = {zone: [f"{zone}1", f"{zone}2"] for zone in ("za", "zb", "zc", "zd")}
NODES = [node for nodes in ZONES.values() for node in nodes]
SYSTEMS = {"etcd": [3, 5], "stateless": [1, 2], "primary-standby": [2], "redis-sentinel": [2, 3], "mongodb": [3],
           "kafka": [3], "elasticsearch": [3], "cassandra": [3], "patroni": [3]}
HEALTHY = r"\b(safe|running|ok|degraded|no spare)\b"


def random_estate(rng: random.Random) -> str:
    machines = NODES + ["u1"] * (rng.random() < 0.5)
    services: dict[str, object] = {}
    for number in range(rng.randint(1, 4)):
        system = rng.choice(sorted(SYSTEMS))
        size = rng.choice(SYSTEMS[system])
        service: dict[str, object] = {"system": system}
        if system in ("stateless", "etcd") and rng.random() < 0.5:
            service["shards"] = {f"s{number}-{i}": rng.sample(machines, size) for i in range(3)}
        else:
            service["replicas"] = rng.sample(machines, size)
        if system == "stateless" and services and rng.random() < 0.6:
            service["needs"] = [rng.choice(sorted(services))]
        services[f"s{number}"] = service
    topology = ZONES | ({"unknown": ["u1"]} if "u1" in machines else {})
    return json.dumps({"faultline": 1, "levels": ["zone", "node"], "topology": topology, "services": services})


def screen_of(program: Program, steps: list[str], *options: str) -> str:
    return program.run("render", FILE, *steps, "--size", "240x70", *options)[1]


def plain(sentence: str) -> str:
    """The explorer speaks of a loss in the past, and `whatif` in the present."""
    return re.sub(r"\b(lost|loses)\b", "lose", sentence.lower())


def headline_of(screen: str) -> str:
    """Returns the first sentence after the badge."""
    return plain(re.split(r"  +", screen.split("\n", 1)[1].strip())[1].removesuffix("."))


def count_stops(text: str) -> int:
    """Counts the services that would begin to stop, in a headline or a cell."""
    found = re.search(r"(?:(\d+) services?|s\d) (?:would )?stops?\b(?! in more)", text)
    return int(found[1] or 1) if found else 0


def check_timeline(program: Program, steps: list[str]) -> None:
    """Each step keeps the headline that it had, also when it is no longer the last one."""
    timeline = screen_of(program, steps, "--panel", "timeline")
    results = [plain(re.split(r"  +", row)[-1]) for row in re.findall(r"(?m)^[ >][1-9] +kill .*", timeline)]
    prefixes = [steps[:end] for end in range(2, len(steps) + 1, 3)]
    headlines = [headline_of(screen_of(program, prefix, "--panel", "map")) for prefix in prefixes]
    require(results == headlines, "the Timeline has other results than the Map had", [results, headlines])
    details = re.findall(r"Step \d, kill \w+: (.*)\.", timeline)
    require([plain(text) for text in details] == results[-1:], "the details have another headline", details)
    first = " ".join(program.run("whatif", FILE, *steps[:2])[1].split("\n\n")[0].split())
    require(("doubt" in first) == ("doubt" in results[0]), "whatif has other doubts", [first, results[0]])
    counted = re.search(r"(all \d+|both|\d+ of \d+) services (pause|stop)", first)
    require(not counted or counted[0] in results[0], "whatif has another count", [first, results[0]])


def services_in_doubt(rows: list[str]) -> set[str]:
    """The row of an inferred quorum, such as "its masters", belongs to the service above it."""
    found, service = set(), ""
    for row in rows:
        service = next(iter(re.findall(r"^\W*(s\d)", row)), service)
        if "in doubt" in row:
            found.add(service)
    return found


def check_shards(program: Program, steps: list[str]) -> None:
    table = program.run("whatif", FILE, *steps)[1].split("\n\n")[1:2]
    doubted = services_in_doubt([row for block in table if block.startswith("  Service") for row in block.splitlines()])
    for options in ["--panel", "shards"], ["--panel", "timeline"]:
        screen = screen_of(program, steps, *options)
        rows = re.findall(r"(?m)^\W*(?:s\d|its ).*", screen.split("Recovery:" if "timeline" in options else "\n ─")[0])
        require(services_in_doubt(rows) == doubted, "a list has other doubts than whatif", [options, sorted(doubted), rows])
        for row in rows:
            require("in doubt" not in row or not re.search(HEALTHY, row), "what is in doubt is called healthy", row)


def check_worst(program: Program, steps: list[str]) -> None:
    ranked = re.findall(r"(?m)^[ >](z\w) \(zone\)(?: or \S+ \(node\))?  +(.*)", screen_of(program, steps, "--keys", "w"))
    for zone, cell in ranked:
        tree = program.run("render", FILE, *steps, "--size", "240x70", "--keys", f"/{zone}<Enter>")[1]
        in_tree = re.findall(rf"(?m)^[ >▾▸]+{zone}(?: !)? +(?:zone +)?(\S+)", tree)[0].removeprefix("+")
        require(count_stops(cell) == (int(in_tree) if in_tree.isdigit() else 0), "w counts other stops than the tree", [zone, cell, in_tree])


class Random:
    why = "No view calls a service healthy that is in doubt, and all of them count stops and pauses alike."

    def __init__(self, seed: int) -> None:
        self.name = f"one-summary-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.name)
        program.transcript = random_estate(rng) + "\n"
        program.write(FILE, program.transcript)
        first, second = rng.sample(sorted(ZONES), 2)
        steps = ["kill", first]
        check_shards(program, steps)
        check_worst(program, rng.choice([[], steps]))
        check_timeline(program, [*steps, "then", "kill", rng.choice([second, f"{second}1"])])


GENERATED = [*map(Random, seeds(100))]
