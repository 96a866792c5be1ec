"""The Map shows each quorum as it is: its marks, forecasts and rows agree with `whatif`, and hold still."""
import itertools
import json
import random
import re
from typing import Any, NamedTuple

from runner.program import Miss, Program, seeds

FILE = "estate.yaml"
SIGNS = "★●▲○◇◐◒⊖□✕"
STOPPED = "down", "stale", "read-only", "write-only"
SIZES = "80x24", "120x36", "200x50"
MOST_NAMED = 8  # harmed services that the smallest of these sizes has to name
ERASURE_CODE = {"write": 4, "read": 3, "ack": "insync", "rebuild": 3, "leader": "none"}

Service = dict[str, Any]


def expect(holds: object, otherwise: str, screen: str) -> None:
    if not holds:
        raise Miss(f"{otherwise}:\n{screen}")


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
        self.services = {f"{prefix}{i}x": draw_service(rng, nodes) for i in range(rng.choice(sizes))}
        program.write(FILE, json.dumps({"faultline": 1, "levels": ["zone", "node"], "topology": topology,
                                        "systems": {"erasure-code": ERASURE_CODE}, "services": self.services}))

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


def is_label_of(label: str, name: str) -> bool:
    return bool(re.fullmatch(re.escape(label).replace("…", ".+"), name))


class Screen:
    """The Map after some steps and keys. `rows` has what follows each service's name, in the order shown, and `pane` the rows below."""

    def __init__(self, program: Program, estate: Estate, size: str, steps: list[str], keys: str) -> None:
        actions = [" then ".join(steps)] if steps else []
        self.text = program.run("render", FILE, *actions, "--panel", "map", "--size", size, "--keys", keys).out
        self.rows: dict[str, str] = {}
        table, _, pane = self.text.partition("├──")
        self.pane = "\n".join(line.partition("│")[2] for line in pane.splitlines())
        for line in table.splitlines():
            found = re.match(r"[> ]([^\s!?(]+)(.*)", line.partition("│")[2])
            names = [name for name in estate.services if found and is_label_of(found[1], name)]
            if found and len(names) == 1:
                self.rows[names[0]] = found[2]

    def has_in_tree(self, zone: str) -> bool:
        labels = re.findall(r"(?m)^[ >▾▸]*([^\s!│[]+)[^│\n]*[│├]", self.text)
        return any(is_label_of(label, zone) for label in labels)


def count_marks(row: str, signs: str) -> int:
    return sum(int(number or 1) for number in re.findall(rf"(?:(?<=[ ┊])(\d+))?[{signs}]", row))


# ---- the laws ----

def check_marks(estate: Estate, screen: Screen, dead_zones: list[str]) -> None:
    """A service of one shard has a mark for each replica, and a cross for each dead one."""
    expect(screen.rows, "no service has a row", screen.text)
    for name, row in screen.rows.items():
        machines = estate.machines_of(name)
        wanted = len(machines), sum(is_in(machine, dead_zones) for machine in machines)
        shown = count_marks(row, SIGNS), count_marks(row, "✕")
        expect("…" not in row, f"the row of {name} is cut", screen.text)
        expect(not machines or shown == wanted, f"{name} has {shown} marks and crosses, instead of {wanted}", screen.text)


def check_forecast(screen: Screen, harm: Harm) -> None:
    """Before the kill, a row says that its service would stop if it would, and only then."""
    for name, row in screen.rows.items():
        says_stop = bool(re.search("→ (partly down|down|(stale )?read-only|no reads|waits)", row))
        expect(says_stop == (name in harm.stopped), f"the forecast of {name} is wrong", screen.text)


def check_present(screen: Screen, harm: Harm) -> None:
    """After it, a row has an outage in capitals if its service has stopped, and only then."""
    for name, row in screen.rows.items():
        says_stop = bool(re.search("DOWN|READ-ONLY|NO READS", row))
        expect(says_stop == (name in harm.stopped), f"the state of {name} is wrong", screen.text)


def check_losses(screen: Screen, harm: Harm) -> None:
    """However narrow a cell is, it says that data is missing."""
    for name in harm.missing_data & set(screen.rows):
        expect(re.search("LOST|may lose", screen.rows[name]), f"the row of {name} drops its loss", screen.text)


def check_list_of_stops(screen: Screen, harm: Harm) -> None:
    """A list in the pane is whole, or counts the rest."""
    topic = re.search(r"(?m)^ (?:would stop|stopped):(.*(?:\n {3}.*)*)", screen.pane)
    if topic:
        counts = [*map(int, re.findall(r"(\d+) (?:more|services?)\b", topic[1])), len(re.findall(r"\dx\b", topic[1]))]
        expect(sum(counts) == len(harm.stopped), "the pane's list of stops isn't whole", screen.text)


def check_harm_is_named(screen: Screen, harm: Harm) -> None:
    for name in harm.stopped | harm.missing_data:
        expect(name in screen.rows or name in screen.text, f"{name} is harmed, but not named", screen.text)


def check_order(estate: Estate, before: Screen, after: Screen) -> None:
    for screen in before, after:
        in_file_order = [name for name in estate.services if name in screen.rows]
        expect(list(screen.rows) == in_file_order, "the rows aren't in the order of the file", screen.text)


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
            before, after = (Screen(program, estate, size, earlier, f"/{zone}<Enter>{key}") for key in ("", "K"))
            check_marks(estate, before, dead_zones[1:])
            check_marks(estate, after, dead_zones)
            check_present(after, harm)
            check_losses(after, harm)
            check_list_of_stops(after, harm)
            check_order(estate, before, after)
            expect(all(map(after.has_in_tree, estate.zones)), "the tree lacks a zone", after.text)
            if not earlier:
                check_forecast(before, harm)
                check_list_of_stops(before, harm)
            if len(harm.stopped | harm.missing_data) <= MOST_NAMED and not (estate.has_long_names and size == SIZES[0]):
                check_harm_is_named(after, harm)
                if not earlier:
                    check_harm_is_named(before, harm)


class BareQuorum:
    why = "Beside a bare 'needs N', any N of the living marks keep the service running."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"map-bare-quorum-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        estate = Estate(program, rng, [6])
        zone = rng.choice(estate.zones)
        steps = rng.choice([[], [f"kill {zone}"], [f"isolate {zone}"], [f"drain {zone}"]])
        screen = Screen(program, estate, "80x24", steps, "")
        expect(screen.rows, "no service has a row", screen.text)
        for name, row in screen.rows.items():
            bare = re.search(rf"[{SIGNS}] +needs (\d+)(?! locally)", row)
            if bare:
                is_up = steps != [f"kill {zone}"] and steps != [f"drain {zone}"]
                living = [machine for machine in estate.machines_of(name) if is_up or not is_in(machine, [zone])]
                self.try_choices(program, rng, name, steps, living, int(bare[1]), screen)

    @staticmethod
    def try_choices(program: Program, rng: random.Random, name: str, steps: list[str], living: list[str], n: int, screen: Screen) -> None:
        choices = list(itertools.combinations(living, n))
        for kept in rng.sample(choices, min(len(choices), 10)):
            killed = [machine for machine in living if machine not in kept]
            more = ["kill " + " ".join(killed)] if killed else []
            if steps or more:
                expect(name not in harm_after(program, steps + more).stopped, f"{name} stops with only {kept}", screen.text)


GENERATED = [*map(Kill, seeds(100)), *map(BareQuorum, seeds(40))]
