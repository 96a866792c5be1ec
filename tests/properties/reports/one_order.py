"""Checks rules that a recorded output can't, on the examples, the estates and random files.

The order of `worst` never rises, and is that of the explorer. A count agrees with the rows below it. `check`, `whatif`,
`worst` and the explorer give a failure the same result and pause.
"""
import json
import random
import re
from pathlib import Path
from typing import Any, NamedTuple

from properties.fixes.advice import require
from runner.program import Program, seeds

FILE = "estate.yaml"
STOPPED = r"DOWN|READ-ONLY|NO READS|WAITS"
ZONES = {zone: [f"{zone}{i}" for i in (1, 2)] for zone in ("za", "zb", "zc")}
NODES = [node for nodes in ZONES.values() for node in nodes]
SIZES = {"etcd": [3, 5], "zookeeper": [3], "stateless": [1, 2], "single": [1], "multi-master": [2], "primary-standby": [2],
         "mongodb": [3], "galera": [3]}
SECONDS = {"ms": 0.001, "s": 1, "min": 60, "h": 3600}


def random_estate(rng: random.Random) -> str:
    services: dict[str, Any] = {}
    for number in range(rng.randint(2, 6)):
        system = rng.choice(sorted(SIZES))
        service = {"system": system, "replicas": rng.sample(NODES, rng.choice(SIZES[system]))}
        if system == "stateless" and services:
            service["needs"] = [rng.choice(sorted(services))]
        elif system in ("etcd", "mongodb"):
            service |= rng.choice([{}, {"detect": "2m"}, {"detect": "2m", "rto": "5m"}])
        services[f"s{number}"] = service
    return json.dumps({"faultline": 1, "levels": ["zone", "node"], "topology": ZONES, "services": services})


# ---- the facts, from the JSON of `whatif` ----

class Result(NamedTuple):
    stopped: list[str]  # the service of each shard
    without_copy: int
    is_harmful: bool
    pauses: dict[str, float]


def result_of(program: Program, place: str) -> Result:
    shards = json.loads(program.run("whatif", FILE, "kill", place, "--format", "json")[1])["groups"]
    stopped = [shard for shard in shards if shard["writes"] == "no" or shard["reads"] in ("no", "stale")]
    return Result([shard["service"] for shard in stopped], sum(shard["data"] == "lost" for shard in shards),
                  bool(stopped) or any(shard["data"] != "safe" for shard in shards),
                  {shard["service"]: shard["rto_s"] for shard in shards if shard not in stopped and shard["rto_s"]})


# ---- reading answers ----

class Row(NamedTuple):
    places: list[str]
    unnamed: int
    stops: str


def rows_of_worst(text: str) -> list[Row]:
    if "  Failure " not in text:
        return []
    heading, *lines = text.split("\n\n")[1].splitlines()
    stops, data = heading.index("Stops"), heading.index("Data")
    cells: list[list[str]] = []
    for line in lines:
        failure = line[:stops].strip().replace(" (external)", "")
        if failure.startswith("or "):
            cells[-1][0] += " " + failure
        elif failure:
            cells.append([failure, line[stops:data].strip()])
    return [Row([name.split()[-1] for name in failures.split(" or ") if not name.endswith(" more")],
                sum(map(int, re.findall(r"or (\d+) more", failures))), stopped)
            for failures, stopped in cells if not failures.startswith("any ")]


def seconds_in(text: str) -> float:
    return sum(float(number) * SECONDS[unit] for number, unit in re.findall(r"\b([\d.]+) (ms|s|min|h)\b", text))


def is_about(shown: float, exact: float) -> bool:
    """Estimates are rounded for people."""
    return abs(shown - exact) <= exact / 4


def count_in(sentence: str, verb: str) -> int | None:
    """Returns how many services a sentence such as "2 of 5 services stop" begins with."""
    found = re.search(rf"(?:(\d+)(?: of \d+)? services|(both) services|\S+) (?:would )?{verb}s?\b", sentence, re.I)
    return found and (int(found[1]) if found[1] else 2 if found[2] else 1)


def block_of(text: str, label: str) -> list[str]:
    found = re.search(rf"^  {label}:(.*(?:\n   .*)*)", text, re.M)
    return found[1].splitlines() if found else []


def screen_of(program: Program, keys: str) -> str:
    return program.run("render", FILE, "--size", "220x250", "--keys", keys)[1]


# ---- the rules ----

def check_order(program: Program) -> None:
    rows = rows_of_worst(program.run("worst", FILE)[1])
    results = [result_of(program, row.places[0]) for row in rows]
    harm = [(result.without_copy, len(result.stopped)) for result in results]
    require(harm == sorted(harm, reverse=True), "the order rises", harm)
    ranked = re.findall(r"^[ >](\S+) \(", screen_of(program, "w"), re.M)
    firsts = [row.places[0] for row in rows]
    require([place for place in ranked if place in firsts] == firsts, "the explorer has another order", [firsts, ranked])
    for row, result in zip(rows, results):
        require((row.stops == "-" or row.stops.startswith("some")) == (not result.stopped), "whatif disagrees", row)


def count_failures(program: Program, *options: str) -> int:
    text = program.run("worst", FILE, *options)[1]
    rest = sum(int(n.replace(",", "")) for n in re.findall(r"([\d,]+) more failures? do", text))
    return rest + sum(len(row.places) + row.unnamed for row in rows_of_worst(text))


def check_cut_lists(program: Program) -> None:
    for size in "12":
        counts = [count_failures(program, "--failures", size, "--top", top) for top in ("1", "100")]
        require(counts[0] == counts[1], "a short list doesn't count all that it leaves out", [size, counts])


def check_counts(program: Program, place: str, result: Result) -> None:
    text = program.run("whatif", FILE, "kill", place, "--verbose")[1]
    headline = text.partition("\n")[0]
    screen = screen_of(program, f"/{place}<Enter>")
    forecast = "\n".join(re.findall(rf"│.(s\d) .* → (?:partly |stale )?(?:{STOPPED.lower()})", screen))
    stopped = set(re.findall(rf"^[ └├]+(s\d) .*(?:{STOPPED})", text, re.M))
    require(stopped == set(result.stopped), "the rows differ from JSON", place)
    require(set(re.findall(r"s\d", forecast)) == stopped, "the map names other services", forecast)
    require((count_in(headline, "stop") or 0) == len(stopped), "the count of stops differs from the rows", headline)
    require(count_in(headline, "pause") in (None, len(result.pauses)), "the count of pauses differs", headline)
    for service, shown in re.findall(r"│.(s\d) .* pauses ([\d. a-z]+?)(?:,.*)?$", screen, re.M):
        require(is_about(seconds_in(shown), result.pauses.get(service, 0)), "the map has another pause", [place, service])


def check_worst_cells(program: Program, results: dict[str, Result]) -> None:
    text = program.run("worst", FILE)[1]
    for row in rows_of_worst(text):
        named = set(re.findall(r"s\d", row.stops))
        n = len(named) + sum(map(int, re.findall(r"(\d+) more", row.stops)))
        for place in row.places:
            require(named <= set(results[place].stopped) and n == len(results[place].stopped), "other services stop", row)
    listed = {place for row in rows_of_worst(text) for place in row.places}
    require(all(place in listed for place, result in results.items() if result.is_harmful), "a failure is missing", text)
    for line in block_of(text, "pauses"):
        subject, place = re.findall(r"(.*) if (\w+) fails", line)[0]
        for service in re.findall(r"s\d", subject):
            require(is_about(seconds_in(subject), results[place].pauses.get(service, 0)), "worst has another pause", line)


def check_table(program: Program, results: dict[str, Result]) -> None:
    table = re.findall(r"^  (?:If one fails|Service ).*\n((?:.+\n)+)", program.run("check", FILE, "--verbose")[1], re.M)[0]
    for service, cells in re.findall(r"^[ └├│]{2,9}(s\d) (.*(?:\n {10}.*)*)", table, re.M):
        stops = any(service in result.stopped for result in results.values())
        require(bool(re.search(STOPPED, cells, re.I)) == stops, "check disagrees about an outage", service)
        shown = max(map(seconds_in, re.findall(r"pauses ((?:[\d.]+ \w+ ?)+)", cells)), default=0)
        longest = max(result.pauses.get(service, 0) for result in results.values())
        require(stops or is_about(shown, longest), "check has another pause", [service, shown, longest])


class OfFile:
    why = "`worst` and the explorer have one order, which never rises, and a list that is cut counts the rest."

    def __init__(self, path: Path) -> None:
        self.path = path
        self.name = f"one-order-{path.stem}"

    def check(self, program: Program) -> None:
        program.write(FILE, self.path.read_text(encoding="utf-8"))
        require(count_failures(program) > 0, "no harmful failure is listed", self.name)
        check_order(program)
        check_cut_lists(program)


class Random:
    why = "All answers give a failure the same result and pause, and their counts agree with their rows."

    def __init__(self, seed: int) -> None:
        self.name = f"one-order-{seed}"

    def check(self, program: Program) -> None:
        program.transcript = random_estate(random.Random(self.name)) + "\n"
        program.write(FILE, program.transcript)
        results = {place: result_of(program, place) for place in [*ZONES, *NODES]}
        check_order(program)
        check_cut_lists(program)
        check_worst_cells(program, results)
        check_table(program, results)
        for zone in ZONES:
            check_counts(program, zone, results[zone])


TESTS = Path(__file__).parents[2]
FILES = [*sorted(TESTS.glob("fixtures/companies/*.yaml")), *sorted(TESTS.glob("fixtures/estates/*.yaml")), TESTS.parent / "topologies/demo.yaml"]
GENERATED = [*map(Random, seeds(100))]
SWEEP = [*map(OfFile, FILES)]
