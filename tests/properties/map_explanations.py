"""What the Map says about a quorum agrees with its marks, and with the mirrored failure."""
import json
import random
import re
from typing import NamedTuple

from map_marks import FILE, SIGNS, Estate, Screen, Service, count_marks, expect, harm_after, is_in
from runner.program import Program, seeds

WIDE = "250x60"
COUNTED_SIGNS = {"up": "★●▲○◇◐⊖", "voters up": "★●▲◐", "reachable": "★●▲◐", "voters reachable": "★●▲◐", "with data": "★●◐", "in sync": "★●"}


class Row(NamedTuple):
    marks: str
    quorum: str
    verdict: str


def rows_of(screen: Screen) -> dict[str, Row]:
    """Cuts the rows of a wide screen at their gaps. The marks lose the names of their machines."""
    rows = {}
    for name, text in screen.rows.items():
        found = re.search(rf"(\d*[{SIGNS}].*[{SIGNS}]|\d*[{SIGNS}])(?: \S*-n\d)? +(\S.*?)  +(\S.*?)(?:  |$)", text)
        expect(found, f"the row of {name} lacks a column", screen.text)
        assert found
        rows[name] = Row(" " + re.sub(r" \S*-n\d", "", found[1]), found[2], found[3])
    return rows


def reasons_of(screen: Screen) -> dict[str, str]:
    """Returns the first line `why` of each service."""
    topic = re.search(r"(?m)^ why:(.*(?:\n {3}.*)*)", screen.pane)
    reasons: dict[str, str] = {}
    for line in topic[1].splitlines() if topic else []:
        subject = re.match(r" *((?:\S+x(?: \([^)]*\))?(?:, )?)+):? (.*)", line)
        for name in re.findall(r"[^\s,]+x\b", subject[1]) if subject else []:
            reasons.setdefault(name, subject[2].removeprefix("it ") if subject else "")
    return reasons


def draw_steps(rng: random.Random, zones: list[str]) -> list[str]:
    a, b, c = rng.sample(zones, 3)
    return rng.choice([[f"kill {a}"], [f"drain {a}"], [f"isolate {a}"], [f"kill {a} {b}"], [f"cut {a} {b}"],
                       [f"isolate {a}", f"kill {b}"], [f"isolate {a}", f"isolate {b}"], [f"kill {a}", f"drain {b}-n1 {c}-n2"]])


# ---- counts and marks ----

def count_sides(row: Row) -> list[int]:
    return [count_marks(" " + side, "★●▲◐⊖○◇") for side in row.marks.split("┊")]


def check_quorum(name: str, row: Row, screen: Screen) -> None:
    if row.quorum == "see details":
        expect(re.search(f"{name}: .*needs", screen.pane), f"the pane lacks the quorum of {name}", screen.text)
        return
    expect(re.search(r"needs|primar|sides write|\d of \d", row.quorum), f"{name} doesn't say what it needs", screen.text)
    count = re.match(rf"(\d+) ({'|'.join(COUNTED_SIGNS)}), needs \d+$", row.quorum)
    if not count:
        return
    if "┊" in row.marks and not count_marks(row.marks, "★●▲◐"):  # it has stopped on all sides, and none is drawn as the winner
        is_right = int(count[1]) <= max(count_sides(row))
    else:  # a replica that waits to start has a mark, because its machine is up, but is not up itself
        waiting = re.search(rf"{name}\b[^:\n]*: (\d+) replicas wait to start", screen.pane) if count[2] == "up" else None
        is_right = int(count[1]) == count_marks(row.marks, COUNTED_SIGNS[count[2]]) - (int(waiting[1]) if waiting else 0)
    expect(is_right, f"the quorum of {name} contradicts its marks", screen.text)


def check_reason(name: str, row: Row, reason: str, screen: Screen) -> None:
    def agrees(said: str, shown: int) -> None:
        expect(int(said) == shown, f"'{reason}' contradicts the row of {name}", screen.text)

    needed = re.search(r"needs (\d+)$", row.quorum)
    if down := re.match(r"(\d+) of its (\d+) (?:replicas|instances) ", reason):
        agrees(down[1], count_marks(row.marks, "✕□"))
        agrees(down[2], count_marks(row.marks, SIGNS))
    if every := re.match(r"all (\d+) of its (?:replicas|instances) ", reason):
        agrees(every[1], count_marks(row.marks, "✕□"))
    if left := re.match(r"has (\d+) of (\d+) replicas left", reason):
        agrees(left[1], count_marks(row.marks, "★●◐⊖"))
        agrees(left[2], count_marks(row.marks, SIGNS))
    if needed and (need := re.search(r"(?:and (?:it )?needs|has the|of the) (\d+)", reason)):
        agrees(need[1], int(needed[1]))


class Counts:
    why = "Each count of replicas in Quorum and in why agrees with the marks."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"map-counts-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        estate = Estate(program, rng, [8])
        screen = Screen(program, estate, WIDE, draw_steps(rng, estate.zones), "")
        rows = rows_of(screen)
        expect(len(rows) == len(estate.services), "a service has no row", screen.text)
        for name, row in rows.items():
            check_quorum(name, row, screen)
        for name, reason in reasons_of(screen).items():
            check_reason(name, rows[name], reason, screen)


class Spare:
    why = "A service that has lost a replica says 'no spare' if one more could stop it, and only then."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"map-spare-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        estate = Estate(program, rng, [8])
        zone = rng.choice(estate.zones)
        screen = Screen(program, estate, WIDE, [f"kill {zone}"], "")
        living = sorted({machine for name in estate.services for machine in estate.machines_of(name) if not is_in(machine, [zone])})
        fragile = set().union(*(harm_after(program, [f"kill {zone}", f"kill {machine}"]).stopped for machine in living))
        for name, row in rows_of(screen).items():
            if estate.machines_of(name) and row.verdict.startswith(("degraded", "no spare")):
                expect(row.verdict.startswith("no spare") == (name in fragile), f"the word for {name} is wrong", screen.text)


# ---- mirrored failures ----

class SymmetricEstate(Estate):
    """The zones za and zb have equal parts of each service, and whoever leads has no writes of its own."""

    def __init__(self, program: Program, rng: random.Random) -> None:
        self.zones = ["za", "zb", "zc"]
        self.services = {f"s{i}x": self.draw_service(rng) for i in range(6)}
        topology = {zone: [f"{zone}-n{i}" for i in range(1, 4)] for zone in self.zones}
        program.write(FILE, json.dumps({"faultline": 1, "levels": ["datacenter", "node"], "topology": topology, "services": self.services}))

    @staticmethod
    def draw_service(rng: random.Random) -> Service:
        def spread(mirrored: int, third: int) -> list[str]:
            return [f"{zone}-n{i + 1}" for zone, n in (("za", mirrored), ("zb", mirrored), ("zc", third)) for i in range(n)]

        kinds: list[Service] = [
            {"system": "etcd", "replicas": spread(rng.randint(1, 3), rng.randint(0, 2))},
            {"system": "ceph-ec", "k": 4, "m": 2, "replicas": spread(2, 2)},
            {"system": "mongodb", "w": "majority", "replicas": [*spread(rng.randint(1, 2), 0), {"at": "zc-n1", "role": "arbiter"}]},
            {"system": "kafka", "min_insync": 3, "replicas": spread(1, 1)},
            {"system": "galera", "replicas": spread(2, rng.randint(0, 1))},
            {"system": "cassandra", "write_consistency": "EACH_QUORUM", "read_consistency": "LOCAL_QUORUM", "replicas": spread(3, 0)},
            {"system": "stateless", "replicas": spread(1, 0)},
        ]
        return rng.choice(kinds)


def mirror(text: str) -> str:
    return re.sub(r"\bz[ab]\b", lambda zone: "za" if zone[0] == "zb" else "zb", text)


def tell_apart_from_leader(screen: Screen) -> dict[str, tuple[str, list[str]]]:
    reasons = reasons_of(screen)
    return {name: (row.quorum, sorted(reasons.get(name, "").replace(",", "").split())) for name, row in rows_of(screen).items()}


class Mirror:
    why = "Mirrored failures of a symmetric file get mirrored texts, apart from who leads."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"map-mirror-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        estate = SymmetricEstate(program, rng)
        steps = rng.choice([["kill za"], ["drain za"], ["isolate za"], ["kill za zc"], ["isolate za and kill zc"], ["isolate za and kill zb-n1"]])
        one, other = (Screen(program, estate, WIDE, list(map(turn, steps)), "") for turn in (str, mirror))
        other.pane = mirror(other.pane)
        texts, mirrored = tell_apart_from_leader(one), tell_apart_from_leader(other)
        for name in estate.services:
            expect(texts[name] == mirrored[name], f"the texts for {name} differ", one.text + other.text)


GENERATED = [*map(Counts, seeds(150)), *map(Spare, seeds(30)), *map(Mirror, seeds(60))]
