"""Tries every single failure of random placements: `worst`, `cuts`, `can` and the grid must agree with `whatif`.

`worst` and `cuts` also count data that is only lost if the leadership has moved. So about data, they must agree with
each other, and include all that `whatif` finds.
"""
import json
import random
import re
from dataclasses import dataclass
from typing import Any, NamedTuple

from properties.agreement.agreement import FAILS_SOME, STOPS
from runner.program import Miss, Program, seeds

FILE = "random.yaml"
SITES = {site: [site[0] + str(i) for i in (1, 2, 3)] for site in ("east", "west")}
NODES = [node for nodes in SITES.values() for node in nodes]
PLACES = [*SITES, *NODES, "feed"]
TARGETS = ("writes", "reads", "data")

Shards = set[tuple[str, str]]  # the service and the name of each


def random_placement(rng: random.Random) -> str:
    def nodes(n: int) -> str:
        return "[" + ", ".join(rng.sample(NODES, n)) + "]"

    everything = {
        "ring": f"system: cassandra, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM, replicas: {nodes(6)}",
        "locks": f"system: etcd, replicas: {nodes(rng.choice([3, 5]))}",
        "ledger": f"system: primary-standby, replicas: {nodes(2)}",
        "orders": f"system: postgres-patroni-sync, replicas: {nodes(3)}",
        "cache": f"system: redis-sentinel, replicas: {nodes(3)}",
        "wiki": f"system: galera, replicas: {nodes(3)}",
        "events": f"system: kafka, min_insync: 2, shards: {{p0: {nodes(3)}, p1: {nodes(3)}}}",
        "slots": f"system: raft, shard_outage: all, shards: {{s0: {nodes(2)}, s1: {nodes(3)}}}",
    }
    services = {name: everything[name] for name in rng.sample(sorted(everything), rng.randint(1, 3))}
    if rng.random() < 0.6:
        storage = rng.choice(["", "data_in: needs, "])
        services["front"] = f"system: stateless, {storage}replicas: {nodes(3)}, needs: [{rng.choice(sorted(services))}]"
    lines = ["faultline: 1", "levels: [dc, node]", f"topology: {json.dumps(SITES)}",
             f"shared: {{feed: {{members: {nodes(2)}}}}}", "services:"]
    return "\n".join(lines + [f"  {name}: {{{keys}}}" for name, keys in services.items()]) + "\n"


def ask(program: Program, command: str, *arguments: str) -> Any:
    _, output, errors = program.run(command, FILE, *arguments, "--format", "json")
    if not output:
        raise Miss(errors)
    return json.loads(output)


def require(holds: object, place: str, what: str) -> None:
    if not holds:
        raise Miss(f"if {place} fails, {what}")


@dataclass
class Facts:
    broken: dict[str, Shards]  # by target
    partial: Shards
    pauses: set[str]  # services, for 10 s or more

    def stopped(self) -> Shards:
        return self.broken["writes"] | self.broken["reads"]

    def since(self, before: "Facts") -> "Facts":
        broken = {target: self.broken[target] - before.broken[target] for target in TARGETS}
        return Facts(broken, self.partial - before.partial - before.stopped(), self.pauses)


def ask_whatif(program: Program, steps: list[str]) -> Facts:
    facts = Facts({target: set() for target in TARGETS}, set(), set())
    for shard in ask(program, "whatif", " then ".join(steps))["groups"] if steps else []:
        name = shard["service"], shard["name"]
        for target in TARGETS:
            if shard[target] not in ("yes", "partial", "safe"):
                facts.broken[target].add(name)
        if name in facts.stopped():
            continue
        if "partial" in (shard["writes"], shard["reads"]):
            facts.partial.add(name)
        if shard["rto_s"] is None or shard["rto_s"] >= 10:
            facts.pauses.add(shard["service"])
    return facts


def services_of(shards: Shards) -> set[str]:
    return {service for service, _ in shards}


def is_place(found: dict[str, Any], place: str) -> bool:
    return [path.split("/")[-1] for path in found["domains"]] == [place]


def compare_searches(worst: Any, cuts: dict[str, Any], place: str, new: Facts) -> None:
    for target in TARGETS:
        cut = {(shard["service"], shard["name"]) for shard in cuts[target]["groups"]
               if any(is_place(found, place) for found in shard.get("cuts", []))}
        ranked = sum(found["groups"] for level in worst["levels"] for found in level["worst"][target]
                     if is_place(found, place))
        require(cut >= new.broken[target], place, f"cuts misses broken {target}")
        require(cut == new.broken[target] or target == "data", place, f"only cuts has broken {target}")
        require(ranked == len(cut), place, f"worst and cuts count other broken {target}")


class WorstRow(NamedTuple):
    failures: list[str]  # the words of the first column
    stops: str
    data: str


def read_worst_table(text: str) -> list[WorstRow]:
    table = re.search(r"(?m)^(  Failure .*)\n((?:.+\n)+)", text)
    if not table:
        return []
    stops, data = table[1].index("Stops"), table[1].index("Data")
    rows = [row.splitlines() for row in re.split(r"\n(?=  (?!or )\S)", table[2])]
    return [WorstRow([word for line in lines for word in line[:stops].split()],
                     " ".join(line[stops:data].strip() for line in lines).strip(),
                     " ".join(line[data:] for line in lines).strip()) for lines in rows]


def compare_worst_text(text: str, place: str, new: Facts, then: Facts) -> None:
    _, stops, unsafe = next((row for row in read_worst_table(text) if place in row.failures), WorstRow([], "-", "-"))
    is_partial = "some requests: " in stops
    require(stops.startswith(("-", "some requests")) != bool(new.stopped()), place, "the text of worst has other stops")
    require(unsafe != "-" or not new.broken["data"], place, "the text of worst has no data at risk")
    require(bool(new.partial) <= is_partial <= bool(then.partial), place, "worst has other lost clients")
    if new.pauses and not read_worst_table(text):  # beside a table, only long pauses are named
        require("pauses:" in text and not text.startswith("no "), place, "worst names no pause")


def compare_can(answer: Any, place: str, new: Facts, then: Facts) -> None:
    harmed = {(shard["service"], shard["name"]) for shard in answer["stops"] if shard["harm"] != "pause"}
    # `stops` has the causes, without the shards that only stop with another one, or miss data with their storage
    expected = services_of(new.stopped() | new.partial) | (services_of(new.broken["data"]) - {"front"})
    require(services_of(harmed) >= expected, place, "can misses a service")
    require(harmed <= then.stopped() | then.partial | then.broken["data"], place, "can blames a sound shard")
    require(not (answer["can"] and (harmed or new.pauses)), place, "can says yes")


def compare_grid(screen: str, place: str, before: Facts, then: Facts) -> None:
    """Reads the column with the forecast for a step that is being typed."""
    heading = re.search(r"^(.*\bNeed\b.*)(If you press|After) Enter.*\n((?s:.*?))^ (would|also) (also )?stop ", screen, re.MULTILINE)
    if not heading:
        raise Miss("the grid has no forecast")
    cells = [(re.findall("[a-z]+", line)[0], line[min(len(heading[1]), f"{line}→".index("→")):]) for line in heading[3].splitlines()
             if re.match(" +[a-z]", line)]

    def services_with(words: str) -> set[str]:
        return {service for service, cell in cells if re.search(words, cell, re.IGNORECASE)}

    stopped = services_with(STOPS) | services_of(before.stopped() & then.stopped())  # these cells only have the news
    require(stopped == services_of(then.stopped()), place, "the grid has other stops")
    require(services_with(FAILS_SOME + "|would fail") - stopped == services_of(then.partial) - stopped, place,
            "the grid has other lost clients")
    worse = stopped | services_with("lose|fail")
    require(worse >= services_of(then.broken["data"]), place, "the grid misses a loss")
    paused = " ".join(re.findall(r"(?m)^ pauses: .*(?:\n {3}.*)*", screen))
    require(all(name in paused for name in then.pauses - worse), place, "the grid misses a pause")


class Trial:
    why = "Every command must tell the same about a single failure."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"single-failures-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        placement = random_placement(rng)
        program.write(FILE, placement)
        down: list[str] = rng.choice([[], [rng.choice(NODES)]])
        steps = [f"{rng.choice(['kill', 'drain'])} {node}" for node in down]
        after = [f"--after={step}" for step in steps]
        before = ask_whatif(program, steps)
        worst = ask(program, "worst", *after)
        cuts = {target: ask(program, "cuts", "--failures=1", f"--target={target}", *after) for target in TARGETS}
        worst_text = program.run("worst", FILE, *after)[1]
        for place in sorted(set(PLACES) - set(down)):
            program.transcript = placement + worst_text
            then = ask_whatif(program, steps + [f"kill {place}"])
            new = then.since(before)
            compare_searches(worst, cuts, place, new)
            compare_worst_text(worst_text, place, new, then)
            compare_can(ask(program, "can", "kill", place, *after), place, new, then)
            screen = program.run("render", FILE, "--panel=replicas", "--size=200x50", f"--keys=:kill {place}", *steps)[1]
            compare_grid(screen, place, before, then)


GENERATED = [Trial(seed) for seed in seeds(40)]
