"""Edits placements, amounts and settings at random, and compares `diff` with trying each failure in `whatif`.

Also applies the fixes of `check`, which `diff` must accept unless their cost says otherwise.
WORSE_SEEDS=FIRST-LAST plays other placements.
"""
import copy
import json
import math
import os
import random
import re
from typing import Any, NamedTuple

from properties.fixes import advice
from runner.program import Miss, Program

ZONES = {zone: [f"{zone}{i}" for i in (1, 2)] for zone in "abc"}
NODES = [node for nodes in ZONES.values() for node in nodes]
LEVELS = {"zone": list(ZONES), "node": NODES, "shared": ["feed"]}
TIMES = ["0s", "1s", "30s", "5m", "24h"]
SETTINGS: dict[str, dict[str, list[Any]]] = {
    "single": {"every": TIMES[1:]},
    "primary-standby": {"lag": TIMES, "every": TIMES[1:]},
    "multi-master": {"lag": TIMES},
    "redis-sentinel": {"lag": TIMES, "detect": TIMES},
    "patroni": {"lag": TIMES, "synchronous_mode": [True, False]},
    "etcd": {"detect": TIMES, "every": TIMES[1:]},
    "raft": {"stale": ["serve", "none"], "shard_outage": ["all"]},
    "kafka": {"min_insync": [1, 2], "acks": [1, "all"]},
    "mongodb": {"w": [1, "majority"]},
    "cassandra": {"write_consistency": ["ONE", "QUORUM", "ALL"], "read_consistency": ["ONE", "QUORUM", "ALL"]},
}
REQUESTS = ["running", "pause", "partial", "write-only", "read-only", "stale", "down"]
LOSSES = ["nothing", "writes", "part", "all"]
EDITS = 10  # in one trial; they share the runs of `whatif`

Json = dict[str, Any]


# ---- placements and edits ----

def random_database(rng: random.Random) -> Json:
    system = rng.choice(sorted(SETTINGS))
    service: Json = {"system": system, "shards": {}}
    for shard in "pq"[:rng.choice([1, 1, 2])]:
        backup, *nodes = rng.sample(NODES, 2 if system == "single" else rng.choice([3, 3, 4]))
        service["shards"][shard] = [{"at": node} for node in nodes]
        if "every" in SETTINGS[system] and rng.random() < 0.7:
            service["shards"][shard].append({"at": backup, "role": "backup"})
    return service | {key: rng.choice(values) for key, values in SETTINGS[system].items() if rng.random() < 0.7}


def edit_database(rng: random.Random, service: Json) -> Json:
    service = copy.deepcopy(service)
    members = rng.choice(list(service["shards"].values()))
    free = rng.choice(sorted(set(NODES) - {member["at"] for member in members}))
    kind = rng.choice(["set", "set", "move", "move", "add", "remove"])
    if kind == "set":
        key, values = rng.choice(list(SETTINGS[service["system"]].items()))
        service[key] = rng.choice(values)
    elif kind == "add":
        members.append({"at": free})
    elif kind == "remove" and (len(members) > 2 or "role" in members[-1]):
        members.pop()
    else:
        rng.choice(members)["at"] = free
    return service


def states_first_time(old: Json, new: Json) -> bool:
    """Returns whether services write down a lag or an interval that was assumed, which may pass at a cost."""
    return any(key in new[name] and key not in old[name] for name in old for key in ("lag", "every"))


def random_edit(rng: random.Random, number: int) -> tuple[Json, Json]:
    """Returns the services before and after an edit of one of them."""
    name = f"db{number}"
    old = {name: random_database(rng), f"other{number}": random_database(rng)}
    if rng.random() < 0.5:
        app = {"system": "stateless", "shards": {"p": rng.sample(NODES, 2)}, "needs": [name]}
        old[f"app{number}"] = app | rng.choice([{}, {"data_in": "needs"}])
    return old, old | {name: edit_database(rng, old[name])}


def text_of(services: Json) -> str:
    return json.dumps({"faultline": 1, "levels": ["zone", "node"], "topology": ZONES,
                       "shared": {"feed": {"members": ["a1", "b2"]}}, "services": services})


def ask(program: Program, *arguments: str) -> Any:
    _, output, errors = program.run(*arguments, "--format", "json")
    if not output or "diagnostics" in output:
        raise Miss(errors or output)
    return json.loads(output)


# ---- trying each failure ----

class Result(NamedTuple):
    requests: int  # in REQUESTS
    loss: tuple[int, float]  # in LOSSES, and the seconds of writes


def result_of(requests: str, loses: str, rpo_s: float | None) -> Result:
    seconds = math.inf if rpo_s is None else rpo_s
    return Result(REQUESTS.index(requests), (LOSSES.index(loses), seconds if loses == "writes" else 0))


def name_requests(shard: Json) -> str:
    if shard["writes"] == "no":
        return {"no": "down", "stale": "stale"}.get(shard["reads"], "read-only")
    if shard["reads"] in ("no", "stale"):
        return "write-only"
    if "partial" in (shard["writes"], shard["reads"]):
        return "partial"
    return "pause" if shard["rto_s"] is None or shard["rto_s"] >= 10 else "running"


def try_each_failure(program: Program, services: Json) -> dict[tuple[str, str], Result]:
    """Returns the worst result of each service at each level."""
    program.write("all.yaml", text_of(services))
    worst = {(name, level): Result(0, (0, 0)) for name in services for level in LEVELS}
    for level, places in LEVELS.items():
        for place in places:
            shards = [one for one in ask(program, "whatif", "all.yaml", "kill", place)["groups"] if one["service"] in services]
            lost = [shard["service"] for shard in shards if shard["data"] == "lost"]
            for shard in shards:
                name = shard["service"]
                whole = "all" if lost.count(name) == len(services[name]["shards"]) else "part"
                loses = {"safe": "nothing", "lost": whole}.get(shard["data"], "writes")
                one, known = result_of(name_requests(shard), loses, shard["rpo_s"]), worst[name, level]
                worst[name, level] = Result(max(one.requests, known.requests), max(one.loss, known.loss))
    return worst


def is_worse(result: Result, other: Result) -> bool:
    return result.requests > other.requests or result.loss > other.loss


# ---- what diff must say ----

def has_other_reason(answer: Json) -> bool:
    """Leaves out the count of broken shards."""
    tolerances = [level for service in answer["services"] for levels in service["tolerance"].values()
                  for level in levels.values()]
    return bool(answer["goals_loosened"]
                or any(one["worse"] for key in ("worst_roles", "quick_restarts", "only_backups", "harmful_failures")
                       for one in answer.get(key, []))
                or any(service["groups"]["weaker"] for service in answer["services"])
                or any(one["new"] is not None and (one["old"] is None or one["new"] < one["old"]) for one in tolerances)
                or any(finding["severity"] != "note" or finding["code"] == "FL402" for finding in answer["findings"]["new"]))


def check_text_agrees(program: Program, answer: Json) -> None:
    status, text, _ = program.run("diff", "old.yaml", "new.yaml")
    headline = text.partition("\n")[0].replace("neither worse nor better", "")
    for sense, findings in ("worse", "New"), ("better", "Resolved"):
        has_rows = bool(re.search(rf"^  ({sense.title()} +What|{findings} +Finding\n  (error|warning))", text, re.MULTILINE))
        if re.search(rf"^  {findings} +Finding\n  note FL402", text, re.MULTILINE):
            has_rows |= answer[sense]  # it doesn't count where only the number of replicas differs
        advice.require(answer[sense] == has_rows, "the rows and the JSON disagree", sense)
        advice.require((sense in headline) == (has_rows and "setbacks" not in answer), "the headline and the rows disagree", sense)
    advice.require(("has changed" in headline) == ("setbacks" in answer), "the headline and the JSON disagree", headline)
    advice.require(status == answer["worse"], "the exit status is wrong", status)


def is_in_doubt(program: Program, service: str, level: str) -> bool:
    """Returns whether `whatif` can't tell what a failure at this level does to a service of the new file, or to its database."""
    return any(doubt["decides"] and doubt["service"] == service.replace("app", "db") for place in LEVELS[level]
               for doubt in ask(program, "whatif", "new.yaml", "kill", place).get("doubts", []))


def check_diff(program: Program, expected: dict[tuple[str, str], tuple[Result, Result]], is_fact: bool) -> None:
    answer = ask(program, "diff", "old.yaml", "new.yaml")
    found = {(one["service"], one["level"]): (result_of(**one["old"]), result_of(**one["new"]))
             for one in answer["worst_results"]}
    # A gain that rests on a doubt doesn't count. A loss always does.
    expected = {key: (before, now) for key, (before, now) in expected.items()
                if key in found or is_worse(now, before) or not is_in_doubt(program, *key)}
    advice.require(found == expected, "whatif has other changes", list(expected.items()))
    if any(is_worse(now, before) for before, now in expected.values()):
        advice.require(answer["worse"] or (is_fact and "setbacks" in answer), "a worse result passes", list(expected))
    elif expected:
        advice.require(answer["better"], "an improvement isn't better", list(expected))
        advice.require(not answer["worse"] or has_other_reason(answer), "an improvement is refused", list(expected))
    check_text_agrees(program, answer)


class Edits:
    why = "A service is worse if the worst single failure at some level is worse, in kind or in the amount of lost data."

    def __init__(self, seed: int) -> None:
        self.name = f"worse-edits-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.name)
        edits = [random_edit(rng, number) for number in range(EDITS)]
        before, now = (try_each_failure(program, {name: service for edit in edits for name, service in edit[side].items()})
                       for side in (0, 1))
        for old, new in edits:
            program.write("old.yaml", text_of(old))
            program.write("new.yaml", text_of(new))
            program.transcript = f"{text_of(old)}\n{text_of(new)}\n"
            check_diff(program, {key: (before[key], now[key]) for key in now if key[0] in old and before[key] != now[key]},
                       states_first_time(old, new))


def announces_refusal(piece: advice.Json) -> bool:
    return any("faultline-no-worse" in cost for cost in piece.get("costs", []))


class Fixes(advice.Trial):
    why = "A fix of `check` passes `diff`, unless its cost says otherwise. Accepting a risk never passes, except as a changed claim."

    def __init__(self, seed: int) -> None:
        super().__init__(advice.SYSTEMS[seed * 11 % len(advice.SYSTEMS)], seed)
        self.name = f"worse-fixes-{seed}"

    def check(self, program: Program) -> None:
        placement, findings = self.find_placement(program, random.Random(self.name))
        placement.padding = ""
        pieces = {json.dumps(piece["edits"]): piece for finding in findings for piece in finding.get("advice", [])
                  if "edits" in piece}
        program.write("old.yaml", placement.text())
        for piece in pieces.values():
            program.write("new.yaml", placement.after(piece["edits"]).text())
            program.transcript = placement.text()
            status, text, _ = program.run("diff", "old.yaml", "new.yaml")
            if piece["kind"] == "accept" and all(edit.get("key") == "needs" for edit in piece["edits"]):
                advice.require(status or "has changed" in text.partition("\n")[0], "a changed claim counts as better", piece)
                continue
            advice.require(text and status == (piece["kind"] == "accept" or announces_refusal(piece)), f"diff exits with {status}", piece)


FIRST, LAST = map(int, os.environ.get("WORSE_SEEDS", "0-19").split("-"))
GENERATED = [kind(seed) for kind in (Edits, Fixes) for seed in range(FIRST, LAST + 1)]
