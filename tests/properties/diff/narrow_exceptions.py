"""An exception of `diff` excuses its own edit, and no other.

It makes a commit that only passes through an exception, and then edits that `diff` refuses as a next commit.
As one commit, they must be refused as well, unless all that they make worse is still no worse than at first.
EXCEPTION_SEEDS=FIRST-LAST plays other placements.
"""
import copy
import json
import math
import os
import random
from collections.abc import Callable, Iterator
from typing import Any

from properties.fixes import advice
from runner.program import Program
from properties.diff.worse_edits import LOSSES, Json

ZONES = {zone: [f"{zone}{i}" for i in (1, 2, 3)] for zone in "abc"}
NODES = [node for nodes in ZONES.values() for node in nodes]
REQUESTS = [None, "running", "pause", "partial", "write-only", "read-only", "stale", "down", "split"]
CONSISTENCY = ["ONE", "QUORUM", "LOCAL_QUORUM", "ALL"]
SETTINGS: dict[str, dict[str, list[Any]]] = {
    "kafka": {"min.insync.replicas": [1, 2, 3, 4], "acks": [1, "all"]},
    "mongodb": {"w": [1, "majority", 4]},
    "ceph": {"min_size": [1, 2, 3]},
    "cassandra": {"write_consistency": CONSISTENCY, "read_consistency": CONSISTENCY},
    "patroni": {"synchronous_mode": [False, True], "synchronous_mode_strict": [False, True], "ttl": [30, 600]},
    "postgres-streaming": {"system": ["postgres-streaming", "patroni"]},
    "sync-standby": {"failover": ["auto", "manual", "none"], "without_standby": ["continue", "stop"]},
    "redis-sentinel": {"min-replicas-to-write": [0, 1, 2]},
    "etcd": {"detect": ["1s", "10m"]},
    "stateless": {"quorum": [1, 2]},
}
TIMES = {"lag": ["5s", "1h"], "every": ["1h", "7d"], "restore": ["1h", "3d"], "operator": ["5m", "4h"]}
SURVIVE = [None, ["node"], ["zone"], *[{"data": ["node"]}, {"data": ["zone"]}] * 2]
LIMITS: list[Json] = [{}, {}, {"rpo": "0s"}, {"may_lose": "5m"}, {"rpo": "5m", "rto": "2h"}]
RANDOM_COMMITS = 8

Edit = Callable[[random.Random, Json], object]


# ---- placements and edits ----

def random_file(rng: random.Random, system: str) -> Json:
    nodes = [rng.choice(own) for own in ZONES.values()]
    nodes += rng.sample([node for node in NODES if node not in nodes], 2)
    if rng.random() < 0.2:
        rng.shuffle(nodes)
    db: Json = {"system": system, "replicas": [{"at": node} for node in nodes[:rng.choice([2, 3, 3, 4, 5])]]}
    db |= {key: rng.choice([values[0], rng.choice(values)]) for key, values in SETTINGS[system].items() if key != "system"}
    survive = rng.choice(SURVIVE)
    db |= {"survive": survive, **rng.choice(LIMITS)} if survive else {}
    db |= {"anti_affinity": {"zone": 1}} if len(db["replicas"]) == 3 and rng.random() < 0.3 else {}
    if system == "kafka":
        db["shards"] = {"p": db.pop("replicas")}
    if system != "stateless" and rng.random() < 0.4:
        members_of(db).append({"at": free_node(rng, db), "role": "backup"})
    services = {"db": db, "app": {"system": "stateless", "replicas": ["a3", "b3", "c3"], "needs": ["db"]},
                "dcs": {"system": "etcd", "replicas": ["a2", "b2", "c2"]}, "registry": {"system": "consul", "replicas": ["c3"]}}
    return {"faultline": 1, "levels": ["zone", "node"], "topology": ZONES, "services": services,
            "shared": {"feed": {"members": [rng.choice(NODES)]}}}


def members_of(db: Json) -> list[Json]:
    return db["replicas"] if "replicas" in db else db["shards"]["p"]


def places_of(file: Json) -> set[str]:
    return {member["at"] for member in members_of(file["services"]["db"])}


def free_node(rng: random.Random, db: Json) -> str:
    return rng.choice([node for node in NODES if all(member["at"] != node for member in members_of(db))])


def set_key(rng: random.Random, file: Json) -> None:
    db = file["services"]["db"]
    key, values = rng.choice(list(SETTINGS[db["system"]].items()))
    db[key] = rng.choice(values)


def state_time(rng: random.Random, file: Json) -> None:
    """Leaves a stated time alone: any first value passes, so two commits can't add up to more."""
    key, values = rng.choice(list(TIMES.items()))
    file["services"]["db"].setdefault(key, rng.choice(values))


def add_member(rng: random.Random, file: Json) -> None:
    db = file["services"]["db"]
    members_of(db).append({"at": free_node(rng, db), **rng.choice([{}, {}, {"role": "learner"}])})
    if "anti_affinity" in db:
        db["anti_affinity"] = {"zone": rng.choice([1, 2])}


def remove_member(rng: random.Random, file: Json) -> None:
    members = members_of(file["services"]["db"])
    members.pop(rng.randrange(len(members)))


def move_member(rng: random.Random, file: Json) -> None:
    db = file["services"]["db"]
    rng.choice(members_of(db))["at"] = free_node(rng, db)


def add_dependency(rng: random.Random, file: Json) -> None:
    db = file["services"]["db"]
    db["needs"] = sorted({*db.get("needs", []), rng.choice(["dcs", "registry"])})


def grow_feed(rng: random.Random, file: Json) -> None:
    feed = file["shared"]["feed"]
    feed["members"] = sorted({*feed["members"], rng.choice(NODES)})


EDITS: list[Edit] = [set_key, set_key, state_time, add_member, remove_member, move_member, add_dependency, grow_feed]


def edited(rng: random.Random, file: Json, count: int) -> Json:
    file = copy.deepcopy(file)
    for edit in rng.choices(EDITS, k=count):
        if members_of(file["services"]["db"]):
            edit(rng, file)
    return file


def list_commits(rng: random.Random, file: Json, most_edits: int) -> Iterator[Json]:
    """Yields each other value of each setting, and random edits."""
    db = file["services"]["db"]
    for key, values in SETTINGS[db["system"]].items():
        for value in (value for value in values if value != db.get(key)):
            yield file | {"services": file["services"] | {"db": db | {key: value}}}
    for _ in range(RANDOM_COMMITS):
        yield edited(rng, file, rng.randint(1, most_edits))


# ---- what a comparison says ----

def compare(program: Program, old: Json, new: Json) -> Json:
    """Returns {} if a version is invalid."""
    program.write("old.yaml", json.dumps(old))
    program.write("new.yaml", json.dumps(new))
    answer = json.loads(program.run("diff", "old.yaml", "new.yaml", "--format", "json")[1])
    return answer if "worse" in answer else {}


def seconds(result: Json, key: str) -> float:
    return math.inf if result.get(key, 0) is None else result.get(key, 0)


def ranks(result: Json) -> dict[str, Any]:
    return {"requests": REQUESTS.index(result.get("requests")), "time": seconds(result, "rto_s"),
            "data": (LOSSES.index(result["loses"]), seconds(result, "rpo_s"))}


def list_declines(answer: Json, only_refused: bool) -> set[tuple[Any, ...]]:
    """Returns the measures that have become worse, whether or not that passes."""
    declines: set[tuple[Any, ...]] = {("goal", one.get("service"), one["goal"]) for one in answer["goals_loosened"]}
    for event in "worst_results", "worst_partitions", "worst_roles", "quick_restarts", "only_backups", "harmful_failures":
        for one in answer.get(event, []):
            old, new = ranks(one["old"]), ranks(one["new"])
            declines |= {(event, one["service"], one.get("level", one.get("domain")), scale) for scale in old
                         if new[scale] > old[scale] and (one["worse"] or not only_refused)}
    for service in [] if only_refused and "accepted_edits" in answer else answer["services"]:
        for target, levels in service["tolerance"].items():
            declines |= {("tolerance", service["name"], level, target) for level, one in levels.items()
                         if one["new"] is not None and one["new"] < min(2, 2 if one["old"] is None else one["old"])}
    return declines


class NarrowExceptions:
    why = "A commit that passes through an exception is refused together with an edit that is refused after it."

    def __init__(self, seed: int) -> None:
        self.name = f"narrow-exceptions-{seed}"
        self.system = list(SETTINGS)[seed % len(SETTINGS)]

    def check(self, program: Program) -> None:
        rng = random.Random(self.name)
        old = random_file(rng, self.system)
        while not compare(program, old, old):
            old = random_file(rng, self.system)
        for first in list_commits(rng, old, 2):
            answer = compare(program, old, first)
            if not answer or answer["worse"] or not ("setbacks" in answer or list_declines(answer, False)):
                continue
            for both in list_commits(rng, first, 1):
                if places_of(first) - places_of(old) <= places_of(both):  # a new member may go anywhere
                    self.check_next_commit(program, old, first, both)

    def check_next_commit(self, program: Program, old: Json, first: Json, both: Json) -> None:
        alone = compare(program, first, both)
        if not alone.get("worse"):
            return
        together = compare(program, old, both)
        program.transcript = "".join(f"{json.dumps(file['services']['db'])} {json.dumps(file['shared'])}\n" for file in (old, first, both))
        excused = list_declines(alone, True) & list_declines(together, False)
        advice.require(together["worse"] or not excused, "the exception excuses another edit", sorted(excused))


FIRST, LAST = map(int, os.environ.get("EXCEPTION_SEEDS", "0-59").split("-"))
GENERATED = [NarrowExceptions(seed) for seed in range(FIRST, LAST + 1)]
