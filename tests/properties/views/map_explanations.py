"""What the Map says about a quorum agrees with its marks, and with the mirrored failure."""
import json
import random
import re

from properties.views.map_marks import FILE, Estate, Service, harm_after, is_in, render_map
from properties.views.map_screen import SIGNS, Row, Screen, count_marks
from runner.program import Program, seeds

WIDE = "250x60"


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

def check_quorum(name: str, row: Row, screen: Screen) -> None:
    """Up counts the voters that the marks show as serving. Detail says if it counts others, and then how many."""
    counts = row.counts()
    unit = re.search(r"\d+ (in sync|with data|cop(?:y|ies)|nodes?|zones?|fragments?)|primary|leader(?<!new leader)|to read", row.verdict)
    signs = {None: "★●▲◐", "with data": "★●◐", "in sync": "★●"}.get(unit[1] or "" if unit else None)
    if counts and signs and "┊" not in row.lead:
        screen.expect(counts[0] == count_marks(row.lead, signs), f"the quorum of {name} contradicts its marks")


def check_reason(name: str, row: Row, reason: str, screen: Screen) -> None:
    def agrees(said: str, shown: int) -> None:
        screen.expect(int(said) == shown, f"'{reason}' contradicts the row of {name}")

    if row.need != "-" and "to read" not in row.verdict and (need := re.search(r"(?:and (?:it )?needs|has the|of the) (\d+)", reason)):
        agrees(need[1], int(row.need))
    if "Writes" in screen.heading:
        return
    if down := re.match(r"(\d+) of its (\d+) (?:replicas|instances) ", reason):
        agrees(down[1], count_marks(row.lead, "✕□"))
        agrees(down[2], count_marks(row.lead, SIGNS))
    if every := re.match(r"all (\d+) of its (?:replicas|instances) ", reason):
        agrees(every[1], count_marks(row.lead, "✕□"))
    if left := re.match(r"has (\d+) of (\d+) replicas left", reason):
        agrees(left[1], count_marks(row.lead, "★●◐⊖"))
        agrees(left[2], count_marks(row.lead, SIGNS))


class Counts:
    why = "Each count of replicas in Up and in why agrees with the marks."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"map-counts-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        estate = Estate(program, rng, [8])
        screen = render_map(program, estate, WIDE, draw_steps(rng, estate.zones), "")
        rows = screen.rows
        screen.expect(len(rows) == len(estate.services), "a service has no row")
        for name, row in rows.items() if "Writes" not in screen.heading else ():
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
        screen = render_map(program, estate, WIDE, [f"kill {zone}"], "")
        living = sorted({machine for name in estate.services for machine in estate.machines_of(name) if not is_in(machine, [zone])})
        fragile = set().union(*(harm_after(program, [f"kill {zone}", f"kill {machine}"]).stopped for machine in living))
        for name, row in screen.rows.items():
            if estate.machines_of(name) and row.verdict.startswith(("degraded", "no spare")):
                screen.expect(row.verdict.startswith("no spare") == (name in fragile), f"the word for {name} is wrong")


# ---- mirrored failures ----

class SymmetricEstate(Estate):
    """The zones za and zb have equal parts of each service, and whoever leads has no writes of its own."""

    def __init__(self, program: Program, rng: random.Random) -> None:
        self.zones = ["za", "zb", "zc"]
        self.services = {f"s{i}x": self.draw_symmetric_service(rng) for i in range(6)}
        topology = {zone: [f"{zone}-n{i}" for i in range(1, 4)] for zone in self.zones}
        program.write(FILE, json.dumps({"faultline": 1, "levels": ["datacenter", "node"], "topology": topology, "services": self.services}))

    @staticmethod
    def draw_symmetric_service(rng: random.Random) -> Service:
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
    return {name: (f"{row.up} {row.need}", sorted(reasons.get(name, "").replace(",", "").split())) for name, row in screen.rows.items()}


class Mirror:
    why = "Mirrored failures of a symmetric file get mirrored texts, apart from who leads."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"map-mirror-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        estate = SymmetricEstate(program, rng)
        steps = rng.choice([["kill za"], ["drain za"], ["isolate za"], ["kill za zc"], ["isolate za and kill zc"], ["isolate za and kill zb-n1"]])
        one, other = (render_map(program, estate, WIDE, list(map(turn, steps)), "") for turn in (str, mirror))
        other.pane = mirror(other.pane)
        texts, mirrored = tell_apart_from_leader(one), tell_apart_from_leader(other)
        for name in estate.services:
            one.expect(texts[name] == mirrored[name], f"the texts for {name} differ from those in\n{other.text}")


GENERATED = [*map(Counts, seeds(150)), *map(Spare, seeds(30)), *map(Mirror, seeds(60))]
