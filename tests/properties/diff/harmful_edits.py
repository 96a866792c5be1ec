"""Edits stacks of services at random, and tries each single failure in `whatif` before and after.

`diff` must refuse an edit after which some failure is seriously worse for a service, and none is better.
HARMFUL_SEEDS=FIRST-LAST plays other placements.
"""
import copy
import json
import math
import os
import random
from typing import Any, NamedTuple

from properties.fixes import advice
from runner.program import Program
from properties.diff.worse_edits import NODES, REQUESTS, ZONES, Json, ask, edit_database, name_requests, random_database, states_first_time

MODES = ["pass", "pass", "down", "read-only", "freeze", "start", "no-new-members"]
LONG_WAIT = 300  # seconds
EDITS = 12


def random_file(rng: random.Random) -> Json:
    """Most services have weak spots already, so that the worst failure of a level doesn't show another one."""
    services: Json = {}
    for number in range(4):
        app = {"system": "stateless", "shards": {"p": [{"at": node} for node in rng.sample(NODES, 3)]}}
        service = app if number > 1 and rng.random() < 0.6 else random_database(rng)
        services[f"s{number}"] = service | {"needs": {name: rng.choice(MODES) for name in services if rng.random() < 0.35}}
    return {"faultline": 1, "levels": ["zone", "node"], "topology": ZONES, "services": services}


def edit_file(rng: random.Random, old: Json) -> Json:
    new = copy.deepcopy(old)
    names = list(new["services"])
    number = rng.randrange(len(names))
    service, kind = new["services"][names[number]], rng.choice(["need", "need", "service", "service", "machine"])
    if kind == "need" and number:
        service["needs"][rng.choice(names[:number])] = rng.choice(MODES)
    elif kind == "service" and service["system"] != "stateless":
        new["services"][names[number]] = edit_database(rng, service)
    else:
        source, destination = rng.sample(list(ZONES), 2)
        new["topology"][destination].append(new["topology"][source].pop())
    return new


class Harm(NamedTuple):
    requests: int = 0  # in REQUESTS
    stopped: int = 0  # shards
    wait: float = 0  # seconds of an outage, or of a pause of 10 s or more
    loss: float = 0  # seconds of writes
    at_risk: int = 0  # shards


def harm_of_shards(shards: list[Json]) -> Harm:
    kinds = [name_requests(shard) for shard in shards]
    stops = [REQUESTS.index(kind) for kind in kinds if kind not in ("running", "pause")]
    waits = [math.inf if shard["rto_s"] is None else shard["rto_s"] for shard, kind in zip(shards, kinds) if kind != "running"]
    losses = [math.inf if shard["data"] == "lost" else 1e18 if shard["rpo_s"] is None else shard["rpo_s"]
              for shard in shards if shard["data"] != "safe"]
    return Harm(max(stops, default=0), len(stops), max(waits, default=0), max(losses, default=0), len(losses))


def try_each_failure(program: Program, name: str, file: Json) -> dict[tuple[str, str], Harm]:
    program.write(name, json.dumps(file))
    harms = {}
    for place in [*ZONES, *NODES]:
        shards = ask(program, "whatif", name, "kill", place)["groups"]
        for service in file["services"]:
            harms[service, place] = harm_of_shards([shard for shard in shards if shard["service"] == service])
    return harms


def is_more(a: Harm, b: Harm) -> bool:
    return any(x > y for field, x, y in zip(Harm._fields, a, b) if field != "wait" or bool(a.stopped) == bool(b.stopped))


def is_serious(now: Harm, before: Harm, has_new_replica: bool, worst_before: Harm) -> bool:
    if now.requests > before.requests or now.stopped > before.stopped:
        return True
    if has_new_replica and now.loss <= worst_before.loss and now.wait <= worst_before.wait:
        return False
    return now.loss > before.loss or now.at_risk > before.at_risk or now.wait > max(2 * before.wait, LONG_WAIT)


def count_replicas(file: Json) -> int:
    return sum(len(members) for service in file["services"].values() for members in service["shards"].values())


class HarmfulEdits:
    why = "An edit is worse if some failure does seriously more harm to a service, and no failure does less."

    def __init__(self, seed: int) -> None:
        self.name = f"harmful-edits-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.name)
        old = random_file(rng)
        before = try_each_failure(program, "old.yaml", old)
        for new in (edit_file(rng, old) for _ in range(EDITS)):
            now = try_each_failure(program, "new.yaml", new)
            program.transcript = f"{json.dumps(old)}\n{json.dumps(new)}\n"
            answer = ask(program, "diff", "old.yaml", "new.yaml")
            for service in old["services"]:
                pairs = [(now[key], before[key]) for key in before if key[0] == service]
                self.compare(answer, service, pairs, (old, new))

    def compare(self, answer: Json, service: str, pairs: list[tuple[Harm, Harm]], files: Any) -> None:
        worst = Harm(*map(max, zip(*(before for _, before in pairs))))
        has_new_replica = count_replicas(files[1]) > count_replicas(files[0])
        worse = [(now, before) for now, before in pairs if is_more(now, before)]
        is_harmful = (any(is_serious(now, before, has_new_replica, worst) for now, before in worse)
                      and not any(is_more(before, now) for now, before in pairs))
        is_told = states_first_time(files[0]["services"], files[1]["services"]) and "setbacks" in answer
        advice.require(answer["worse"] or is_told or not is_harmful, f"a harmful edit passes for {service}", worse)
        is_blamed = any(one["worse"] and one["service"] == service for one in answer.get("harmful_failures", []))
        advice.require(worse or not is_blamed, f"no failure does more harm to {service}", answer)


FIRST, LAST = map(int, os.environ.get("HARMFUL_SEEDS", "0-19").split("-"))
GENERATED = [HarmfulEdits(seed) for seed in range(FIRST, LAST + 1)]
