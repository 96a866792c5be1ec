"""The Map shows each quorum as it is: its marks, forecasts and rows agree with `whatif`, and hold still."""
import json
import random
import re
from typing import Any, NamedTuple

from properties.views.map_screen import SIGNS, Screen, count_marks
from runner.program import Program, seeds

FILE = "estate.yaml"
STOPPED = "down", "stale", "read-only", "write-only"
SIZES = "80x24", "120x36", "200x50"
MOST_NAMED = 8  # harmed services that the smallest of these sizes has to name
ERASURE_CODE = {"write": 4, "read": 3, "ack": "insync", "rebuild": 3, "leader": "none"}

Service = dict[str, Any]


# ---- the files ----

def draw_service(rng: random.Random, nodes: list[str]) -> Service:
    a, b, c, d, e, f, g = rng.sample(nodes, 7)
    kinds: list[Service] = [
        {"system": "etcd", "replicas": [a, b, c]},
        {"system": "etcd", "replicas": [a, b, c, d, e, f, g]},
        {"system": "etcd", "shards": {f"p{i}": rng.sample(nodes, 3) for i in range(3)}},
        {"system": "zookeeper", "replicas": [a, b, c, {"at": d, "role": "learner"}]},
        {"system": "mongodb", "replicas": [a, b, {"at": c, "role": "arbiter"}]},
        {"system": "mongodb", "w": "majority", "replicas": [a, b, c, d, {"at": e, "role": "arbiter"}]},
        {"system": "raft", "replicas": [a, b, c, {"at": d, "role": "witness"}, {"at": e, "role": "witness"}]},
        {"system": "galera", "replicas": [a, b, c, d, e]},
        {"system": "kafka", "replicas": [a, b, c]},
        {"system": "kafka", "shards": {f"p{i}": rng.sample(nodes, 3) for i in range(2)}},
        {"system": "erasure-code", "replicas": [a, b, c, d, e, f]},
        {"system": "cassandra", "replication_factor": 3, "replicas": [a, b, c, d, e]},
        {"system": "primary-standby", "replicas": [a, b, {"at": c, "role": "backup"}]},
        {"system": "single", "replicas": [a]},
        {"system": "stateless", "replicas": [a, b]},
    ]
    return rng.choice(kinds)


class Estate:
    def __init__(self, program: Program, rng: random.Random, sizes: list[int]) -> None:
        self.has_long_names = rng.random() < 0.4
        self.zones = [f"europe-west4-{letter}" if self.has_long_names else f"z{letter}" for letter in "abcd"]
        topology = {zone: [f"{zone}-n{i}" for i in range(1, 4)] for zone in self.zones}
        nodes = [node for zone in self.zones for node in topology[zone]]
        prefix = "observability-platform-store-" if self.has_long_names else "s"
        self.services: dict[str, Service] = {}
        for i in range(rng.choice(sizes)):
            self.services[f"{prefix}{i}x"] = self.draw_service(rng, nodes)
        program.write(FILE, json.dumps({"faultline": 1, "levels": ["zone", "node"], "topology": topology,
                                        "systems": {"erasure-code": ERASURE_CODE}, "services": self.services}))

    def draw_service(self, rng: random.Random, nodes: list[str]) -> Service:
        return draw_service(rng, nodes)

    def machines_of(self, name: str) -> list[str]:
        """Returns nothing for a service with several shards."""
        return [replica["at"] if isinstance(replica, dict) else replica for replica in self.services[name].get("replicas", [])]


def is_in(machine: str, zones: list[str]) -> bool:
    return machine.rpartition("-n")[0] in zones


# ---- what the program says ----

class Harm(NamedTuple):
    stopped: set[str]
    missing_data: set[str]


def harm_after(program: Program, steps: list[str]) -> Harm:
    answer = program.run("whatif", FILE, " then ".join(steps), "--format", "json")
    services = json.loads(answer.out)["services"]
    return Harm({s["name"] for s in services if s["status"] in STOPPED},
                {s["name"] for s in services if s["data"]["safe"] < sum(s["data"].values())})


def render_map(program: Program, estate: Estate, size: str, steps: list[str], keys: str) -> Screen:
    actions = [" then ".join(steps)] if steps else []
    return Screen(program.run("render", FILE, *actions, "--panel", "map", "--size", size, "--keys", keys).out, list(estate.services))


# ---- the laws ----

def check_marks(estate: Estate, screen: Screen, dead_zones: list[str]) -> None:
    """A service of one shard has a mark for each replica, and a cross for each dead one. Only Writes and names take their room."""
    screen.expect(screen.rows, "no service has a row")
    if "Writes" in screen.heading or len(screen.heading) <= 80 and not any(row.lead for row in screen.all_rows):
        return
    for name, row in screen.rows.items():
        machines = estate.machines_of(name)
        wanted = len(machines), sum(is_in(machine, dead_zones) for machine in machines)
        shown = count_marks(row.lead, SIGNS), count_marks(row.lead, "✕")
        screen.expect("…" not in row.label + row.lead + row.verdict, f"the row of {name} is cut")
        screen.expect(not machines or shown == wanted, f"{name} has {shown} marks and crosses, instead of {wanted}")


def check_forecast(screen: Screen, harm: Harm) -> None:
    """Before the kill, a row says that its service would stop if it would, and only then."""
    for name, row in screen.rows.items():
        says_stop = bool(re.search("→ (part(ly)? down|down|(stale )?read-only|no reads|waits)", row.verdict))
        screen.expect(says_stop == (name in harm.stopped), f"the forecast of {name} is wrong")


def check_present(screen: Screen, harm: Harm) -> None:
    """After it, a row has an outage in capitals if its service has stopped, and only then."""
    for name, row in screen.rows.items():
        says_stop = bool(re.search("DOWN|READ-ONLY|NO READS", row.verdict))
        screen.expect(says_stop == (name in harm.stopped), f"the state of {name} is wrong")


def check_losses(screen: Screen, harm: Harm) -> None:
    """However narrow a cell is, it says that data is missing."""
    for name in harm.missing_data & set(screen.rows):
        screen.expect(re.search("LOST|may lose", screen.rows[name].verdict), f"the row of {name} drops its loss")


def check_list_of_stops(screen: Screen, harm: Harm) -> None:
    """A list in the pane is whole, or counts the rest."""
    topic = re.search(r"(?m)^ (?:would stop|stopped):(.*(?:\n {3}.*)*)", screen.pane)
    if topic:
        counts = [*map(int, re.findall(r"(\d+) more\b", topic[1])), len(re.findall(r"\dx\b", topic[1]))]
        screen.expect(sum(counts) == len(harm.stopped), "the pane's list of stops isn't whole")


def check_whole_statements(screen: Screen) -> None:
    screen.expect(not re.search(r"(?m)…$|more lines?\b", screen.pane), "the pane cuts a statement")


def check_harm_is_named(screen: Screen, harm: Harm) -> None:
    for name in harm.stopped | harm.missing_data:
        screen.expect(name in screen.rows or name in screen.text, f"{name} is harmed, but not named")


def check_order(estate: Estate, before: Screen, after: Screen) -> None:
    for screen in before, after:
        in_file_order = [name for name in estate.services if name in screen.rows]
        screen.expect(list(screen.rows) == in_file_order, "the rows aren't in the order of the file")


class Kill:
    why = "The Map has a mark for each replica, tells the truth before and after a kill, and keeps its rows and living zones."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"map-kill-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        estate = Estate(program, rng, [2, 5, 9, 14, 40])
        zone, other = rng.sample(estate.zones, 2)
        earlier = rng.choice([[], [], [f"kill {other}"], [f"isolate {other}"]])
        dead_zones = [zone, other] if earlier == [f"kill {other}"] else [zone]
        harm = harm_after(program, [*earlier, f"kill {zone}"])
        for size in SIZES:
            before, after = (render_map(program, estate, size, earlier, f"/{zone}<Enter>{key}") for key in ("", "K"))
            check_marks(estate, before, dead_zones[1:])
            check_marks(estate, after, dead_zones)
            check_present(after, harm)
            check_losses(after, harm)
            check_list_of_stops(after, harm)
            check_order(estate, before, after)
            check_whole_statements(before)
            check_whole_statements(after)
            after.expect(all(map(after.has_in_tree, estate.zones)), "the tree lacks a zone")
            if not earlier:
                check_forecast(before, harm)
                check_list_of_stops(before, harm)
            if len(harm.stopped | harm.missing_data) <= MOST_NAMED and not (estate.has_long_names and size == SIZES[0]):
                check_harm_is_named(after, harm)
                if not earlier:
                    check_harm_is_named(before, harm)


GENERATED = [*map(Kill, seeds(100))]
