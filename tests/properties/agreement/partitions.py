"""Compares `can` and `check` with `whatif` for seeded partitions, over the catalog."""
import json
import random
import re
from typing import Any

from properties.fixes import advice
from runner.program import Program

SITES = {"a": ["a1", "a2"], "b": ["b1", "b2"], "c": ["c1", "c2"]}
NODES = [node for nodes in SITES.values() for node in nodes]
LIMITS = {"0s": 0.0, "5s": 5.0, "1m": 60.0, "all": float("inf")}


def placement(services: dict[str, Any]) -> str:
    shared = {"switch": {"members": ["a1", "b2"]}, "uplink": {"effect": "apart", "members": ["a"]}}
    return json.dumps({"faultline": 1, "levels": ["az", "node"], "topology": SITES, "shared": shared, "services": services})


def draw_partition(rng: random.Random) -> str:
    x, y, z = rng.sample(sorted(SITES), 3)
    return rng.choice([f"isolate {x}", f"isolate {x}1", f"isolate {x}1 and isolate {y}2", "isolate switch", "kill uplink", f"cut {x} {y}",
                       f"cut {x}1 {y}", f"cut {x} {y} and cut {z} {x}", f"cut {x} {y} and drain {z}1"])


def harms(program: Program, steps: str, may_lose: str) -> set[tuple[str, str]]:
    """Returns each service's stops, split brains and losses, as `whatif` reports them."""
    found = {(name, "cut off") for name in re.findall(r"(?m)^\W+(\w+) .* CUT OFF", program.run("whatif", "f.yaml", *steps.split())[1])}
    for shard in json.loads(program.run("whatif", "f.yaml", *steps.split(), "--format", "json")[1])["groups"]:
        if "(" in shard["service"]:  # an implied service, such as "s (nodes)", only matters through its owner
            continue
        lost = float("inf") if shard["rpo_s"] is None else shard["rpo_s"]
        facts = {"writes": shard["writes"] != "yes", "reads": shard["reads"] != "yes", "split": shard["split_brain"],
                 "loss": lost > LIMITS[may_lose]}
        found |= {(shard["service"], harm) for harm, applies in facts.items() if applies}
    return found


class Permission:
    why = "`can` allows no partition that does new harm in `whatif`, and refuses none from a healthy start that does none."

    def __init__(self, system: str) -> None:
        self.system = system
        self.name = f"partitions-can-{system}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.name)
        for _ in range(12):
            may_lose = rng.choice(sorted(LIMITS))
            services: dict[str, Any] = {"s": {"system": self.system, "replicas": rng.sample(NODES, rng.choice([1, 2, 3, 3, 5])),
                                              "may_lose": may_lose}}
            if rng.random() < 0.3:
                services["web"] = {"system": "stateless", "replicas": rng.sample(NODES, 2), "needs": ["s"]}
            program.write("f.yaml", placement(services))
            start, step = rng.choice(["heal", "heal", f"drain {rng.choice(NODES)}", "cut b2 c2"]), draw_partition(rng)
            program.transcript = f"{placement(services)}\n{start} then {step}\n"
            status, out = program.run("can", "f.yaml", *step.split(), "--after", start, "--pause", "24h", "--format", "json")[:2]
            if '"answer"' not in out:
                advice.require("error[FL0" in program.run("check", "f.yaml")[1], "a valid file gets no answer", out)
                continue
            before, after = harms(program, start, may_lose), harms(program, f"{start} then {step}", may_lose)
            if may_lose == "all" and step == "kill uplink":  # it accepts a split brain in a failure
                before.add(("s", "split"))
            advice.require(status != 0 or after <= before, "a harmful partition is allowed", sorted(after - before))
            advice.require(after or start != "heal" or json.loads(out)["answer"] != "no", "a harmless partition is refused", out)


class Leaders:
    why = "Whenever `whatif` shows several leaders, `survive` is missed."

    def __init__(self, system: str) -> None:
        self.system = system
        self.name = f"partitions-leaders-{system}"

    def check(self, program: Program) -> None:
        for replicas in (["a2", "b1"], ["a2", "b1", "c1"]):
            program.write("f.yaml", placement({"s": {"system": self.system, "replicas": replicas, "survive": ["shared"], "may_lose": "1h"}}))
            report = program.run("check", "f.yaml")[1]
            advice.require(re.search(r"(?m)^(passed|failed|can.t tell):", report), "check gives no answer", report)
            if "both lead" in program.run("whatif", "f.yaml", "kill", "uplink")[1]:
                advice.require("error[FL2" in report, "a split brain passes", replicas)


class Overlaps:
    name = "partitions-overlaps"
    why = "A shared domain is called a part of a pair exactly if another of its kind has one of its machines."

    def check(self, program: Program) -> None:
        rng = random.Random(self.name)
        for _ in range(20):
            shared = {name: {"kind": rng.choice("pq"), "members": rng.sample([*SITES, *NODES], 2)} for name in "wxyz"}
            machines = {name: {node for member in one["members"] for node in SITES.get(member, [member])} for name, one in shared.items()}
            program.write("f.yaml", json.dumps(json.loads(placement({"s": {"replicas": NODES}})) | {"shared": shared}))
            for name, one in shared.items():
                partners = {other for other in shared if other != name and shared[other]["kind"] == one["kind"] and machines[other] & machines[name]}
                named = set(re.findall(r"and (\w) fail with either", program.run("whatif", "f.yaml", "kill", name)[1]))
                advice.require(named <= partners and bool(named) == bool(partners), "the pair is wrong", shared)


UNUSUAL = ["drbd", "keepalived", "multi-master", "single", "stateless"]
CASES = [*map(Permission, UNUSUAL), *map(Leaders, UNUSUAL), Overlaps()]
GENERATED = [law(system) for law in (Permission, Leaders) for system in advice.SYSTEMS if system not in UNUSUAL]
