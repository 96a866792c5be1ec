"""Asks every view about the same random failures, and finds that they agree.

The JSON of `whatif` says which shards stop, fail some requests or miss data. Each view is read as people see it, and
must tell the same. Its words are sorted into a few classes first, which also have those of the first release, so
that other wording is no disagreement. A second comparison requires the very words of `whatif`.
"""
import collections
import json
import random
import re
from dataclasses import dataclass
from typing import Any, Iterator

from runner.program import Miss, Program, seeds

REGIONS = {region: [region[0] + str(i) for i in (1, 2, 3)] for region in ("east", "west")}
ZONES = [zone for zones in REGIONS.values() for zone in zones]
NODES = [zone + letter for zone in ZONES for letter in "ab"]
SIZE = "200x70"
PART = "(azs)"  # in the name of a service that the loader adds
CONTROLLERS = "control"  # the slides have them in the grid, and ask nothing about them
OTHER_WORDS = "other words"

STOPS = r"DOWN|READ-ONLY|NO READS|STALE R|WAIT"
SPLITS = r"SPLIT BRAIN|TWO LEADERS|2 LEADERS|BOTH WRITE"
FAILS_SOME = r"SOME REQUESTS FAIL|SOME FAIL|some requests fail|partly up"
CALM_BADGES = r"ALL SERVICES UP|NO SPARE|(?<!DATA )AT RISK|PAUSE"
CALM_VERDICTS = r"(ok|degraded|at risk|pause|recovered):"

Finding = tuple[str, str]  # the view, and what is wrong with it


# ---- a random file, and random failures ----

def one_node_in(rng: random.Random, zones: list[str]) -> str:
    return ", ".join(zone + rng.choice("ab") for zone in zones)


def random_services(rng: random.Random) -> dict[str, str]:
    def nodes(n: int) -> str:
        return ", ".join(rng.sample(NODES, n))

    partitions = ", ".join(f"p{i}: [{nodes(3)}]" for i in range(3))
    everything = {
        "ring": "system: cassandra, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM, "
                f"replicas: [{one_node_in(rng, ZONES)}]",
        "locks": f"system: etcd, replicas: [{one_node_in(rng, rng.sample(ZONES, rng.choice([3, 5])))}]",
        "bucket": "system: s3-crr, replicas: [east, {at: west, role: standby}]",
        "ledger": f"system: primary-standby, replicas: [{nodes(2)}]",
        "events": f"system: kafka, min_insync: 2, needs: {{control: freeze}}, shards: {{{partitions}}}",
    }
    services = {name: everything[name] for name in rng.sample(sorted(everything), rng.randint(1, 3))}
    if "events" in services:
        services[CONTROLLERS] = f"system: kraft, replicas: [{one_node_in(rng, rng.sample(ZONES, 5))}]"
    if rng.random() < 0.5:
        services["front"] = f"system: stateless, replicas: [{nodes(3)}], needs: [{rng.choice(sorted(services))}]"
    return services


def random_steps(rng: random.Random, spared: str) -> list[str]:
    """Returns steps that leave the place `spared` up."""
    def others(places: list[str]) -> list[str]:
        return [place for place in places if not place.startswith(spared)]

    choices = [[], [f"kill {rng.choice(others(NODES))}"], [f"kill {rng.choice(others(ZONES))}"], ["cut east west"],
               ["cut east west", "join east west"], [f"isolate {rng.choice(others(ZONES))}"],
               ["kill " + " ".join(rng.sample(others(NODES), 2))]]
    return rng.choice(choices)


def write_file(program: Program, services: dict[str, str], steps: list[str], last: str) -> str:
    lines = ["faultline: 1", "levels: [region, az, node]", "topology:"]
    for region, zones in REGIONS.items():
        lines += [f"  {region}:"] + [f"    {zone}: [{zone}a, {zone}b]" for zone in zones]
    lines += ["services:"] + [f"  {name}: {{{keys}}}" for name, keys in services.items()]
    lines += ["lesson:", "  - say: What happens?", f"    ask: {' then '.join(steps + [last])}"]
    program.write("random.yaml", "\n".join(lines) + "\n")
    return "random.yaml"


# ---- the facts ----

@dataclass(frozen=True)
class Facts:
    """The shards with each problem, as (service, shard)."""
    stopped: frozenset[tuple[str, str]]
    partial: frozenset[tuple[str, str]]
    split: frozenset[tuple[str, str]]
    unsafe: frozenset[tuple[str, str]]

    def has_problem(self) -> bool:
        return bool(self.stopped | self.partial | self.split | self.unsafe)

    def adds_problem_to(self, before: "Facts") -> bool:
        return bool(self.stopped - before.stopped or self.partial - before.partial - before.stopped
                    or self.unsafe - before.unsafe)


def has(shards: frozenset[tuple[str, str]], service: str) -> bool:
    return any(name == service for name, _ in shards)


def find_facts(program: Program, file: str, steps: list[str]) -> Facts:
    shards: list[dict[str, Any]] = []
    if steps:
        shards = json.loads(program.run("whatif", file, " then ".join(steps), "--format", "json")[1])["groups"]
    found: dict[str, set[tuple[str, str]]] = collections.defaultdict(set)
    for shard in shards:
        answers = {shard["writes"], shard["reads"]}
        problems = {"stopped": bool(answers & {"no", "stale"}), "partial": "partial" in answers,
                    "split": shard["split_brain"], "unsafe": shard["data"] != "safe"}
        for problem, is_there in problems.items():
            if is_there and PART not in shard["service"]:
                found[problem].add((shard["service"], shard["name"]))
    return Facts(*(frozenset(found[problem]) for problem in ("stopped", "partial", "split", "unsafe")))


# ---- reading screens and answers ----

def without_forecasts(text: str) -> Iterator[str]:
    """Leaves out the columns and the rows of a table from the first heading "If ..." after "Now"."""
    end, is_in_table = None, False
    for line in text.splitlines():
        if is_in_table and line.startswith(" If "):
            return
        if heading := re.search(r"\bNow\b.*?(\bIf |$)", line):
            end, is_in_table = heading.start(1) if heading[1] else None, True
        yield line[:end]


def rows_of(text: str, service: str) -> str:
    """Returns the rows of tables that begin with the name of a service, or of one of its shards."""
    start = rf"^[ >!└]*{service}(?![:\w]| \(| (is|are|has|and|must|stops|waits|keeps|may|will)\b)"
    return "\n".join(line for line in without_forecasts(text) if re.match(start, line))


def table_of_map(screen: str) -> str:
    """Returns the table to the right of the tree, without the cursor and the numbers of shards."""
    lines = screen.split("├──")[0].splitlines()
    top = next(i for i, line in enumerate(lines) if "│" in line)
    return "\n".join(re.sub(r" \(\d+\)", "", line[lines[top].index("│") + 2:], count=1) for line in lines[top:])


def forecast_in_tree(screen: str, name: str) -> str:
    """Returns "stops 2", "stops 0" if others get worse, "risks" or "·" for the selected row, or nothing if it has a state."""
    row = re.search(rf"^> +[▾▸] {name}!?(?: \[\d\])? +\w+ +(\S+) +(\d)?", screen, flags=re.M)
    if not row:
        raise Miss(f"the map has no row for {name}")
    if row[1].lstrip("+").isdigit():
        return f"stops {int(row[1])}"
    return {"+": "stops 0", "-": "risks" if row[2] else "·"}.get(row[1], "")


def compare_rows(view: str, text: str, services: list[str], facts: Facts) -> Iterator[Finding]:
    for service in services:
        rows = rows_of(text, service)
        if has(facts.split, service):
            continue  # that is the news, and one cell has no room for more
        if bool(re.search(STOPS, rows)) != has(facts.stopped, service):
            yield view, f"it disagrees about whether {service} has stopped"
        elif not has(facts.stopped, service) and bool(re.search(FAILS_SOME, rows)) != has(facts.partial, service):
            yield view, f"it disagrees about whether {service} fails some requests"


def compare_words(view: str, text: str, whatif: str, services: list[str]) -> Iterator[Finding]:
    """The word in capitals for a service must be one that `whatif` has for it. PARTLY DOWN sums up several of its rows."""
    words = rf"{STOPS}|{SPLITS}|SOME REQUESTS FAIL"
    for service in services:
        if other := set(re.findall(words, rows_of(text, service).replace("PARTLY DOWN", ""))) - set(re.findall(words, rows_of(whatif, service))):
            yield OTHER_WORDS, f"{view} has {min(other)} for {service}, and whatif doesn't"


def compare_badge(screen: str, whatif: str, facts: Facts) -> Iterator[Finding]:
    badge = re.search(r"^ +([A-Z]{2,}(?: [A-Z]+)*)  ", screen, flags=re.M)
    if not badge:
        raise Miss("the screen has no badge")
    if badge[1] == "CUT OFF":
        is_right = whatif.startswith("cut off")
    else:
        is_right = bool(re.fullmatch(CALM_BADGES, badge[1])) != facts.has_problem()
    if not is_right:
        yield "badge", f"it is {badge[1]}, but whatif begins with '{whatif.split(':')[0]}'"


def compare_label(label: str, before: Facts, after: Facts) -> Iterator[Finding]:
    is_calm = label in ("·", "")
    count = re.match(r"stops (\d+)", label)
    newly_stopped = len({service for service, _ in after.stopped} - {service for service, _ in before.stopped})
    if is_calm and after.adds_problem_to(before):
        yield "map", f"the label '{label}' hides a problem"
    elif label and not is_calm and not after.has_problem():
        yield "map", f"the label '{label}' warns of nothing"
    elif count and int(count[1]) != newly_stopped:
        yield "map", f"the label is '{label}', but {newly_stopped} more services stop"


def compare_can(status: int, text: str, before: Facts, after: Facts) -> Iterator[Finding]:
    if status == 0 and after.adds_problem_to(before):
        yield "can", "it says yes to a new problem"
    if "would stop" in text.splitlines()[0] and not after.stopped:
        yield "can", "it says that something would stop"


def compare_slide(screen: str, whatif: str, services: list[str], facts: Facts) -> Iterator[Finding]:
    answers = screen.split("Data lost", 1)[1].replace(": reads only", "")
    for service in services:
        if service == CONTROLLERS:
            continue
        runs, lost = rows_of(answers, service).split()[1:3]
        if (runs == "yes") == (has(facts.stopped, service) or has(facts.partial, service) or "CUT OFF" in rows_of(whatif, service)):
            yield "slides", f"'Does it run?' is '{runs}' for {service}"
        if (lost == "no") == has(facts.unsafe, service):
            yield "slides", f"'Is data lost?' is '{lost}' for {service}"


# ---- a trial ----

def find_disagreements(program: Program, seed: int) -> Iterator[Finding]:
    rng = random.Random(seed)
    zone = rng.choice(ZONES)
    placement = random_services(rng)
    steps, last, services = random_steps(rng, zone), f"kill {zone}", list(placement)
    file = write_file(program, placement, steps, last)
    before, after = find_facts(program, file, steps), find_facts(program, file, steps + [last])

    def render(panel: str, taken: list[str], keys: str = "") -> str:
        return program.run("render", file, "--panel", panel, "--size", SIZE, "--keys", keys,
                           *" then ".join(taken).split())[1]

    whatif = program.run("whatif", file, " then ".join(steps + [last]))[1]
    status, can, _ = program.run("can", file, "kill", zone, *(["--after", " then ".join(steps)] if steps else []))
    screens = {"grid": render("replicas", steps + [last]), "map": table_of_map(render("map", steps + [last]))}
    # only a narrow slide has its answers in a table
    slide = program.run("render", file, "--panel", "lesson", "--size", "48x100", "--keys", "<Space>" * 3)[1]

    if bool(re.match(CALM_VERDICTS, whatif)) == after.has_problem() and not whatif.startswith("cut off"):
        yield "whatif", f"it begins with '{whatif.split(':')[0]}'"
    yield from compare_rows("whatif", whatif.split("\n\n")[1], services, after)
    yield from compare_can(status, can, before, after)
    yield from compare_badge(screens["grid"], whatif, after)
    preview = render("map", steps, f"/{zone}<Enter>")
    if not re.search(" Side +│", preview):  # which replaces Stop and Lose during a partition
        yield from compare_label(forecast_in_tree(preview, zone), before, after)
    yield from compare_slide(slide, whatif, services, after)
    for view, screen in screens.items():
        yield from compare_rows(view, screen, services, after)
        yield from compare_words(view, screen, whatif.split("\n\n")[1], services)
    for view, text in {**screens, "slides": slide, "whatif": whatif, "can": can}.items():
        if PART in text:
            yield view, "it shows a part that the loader has added"


class Trial:
    why = "The grid, the map, the badge, `whatif`, `can` and the slides must tell the same about a failure."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"agreement-{seed}"

    def check(self, program: Program) -> None:
        for view, wrong in find_disagreements(program, self.seed):
            raise Miss(f"{view}: {wrong}")


ALL_TRIALS = 200
GENERATED = [Trial(seed) for seed in seeds(ALL_TRIALS)]
