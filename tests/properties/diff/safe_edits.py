"""Makes the usual improvements to every built-in system, and checks that no partition makes `diff` refuse them.

Also compares the split brains that `diff` finds with cutting off each domain in `whatif`.
"""

import json
from typing import Any

from properties.fixes import advice
from runner.program import Program

ZONES = {zone: [f"{zone}{i}" for i in (1, 2, 3)] for zone in "abc"}
SPREAD = ["a1", "b1", "c1"]
IMPROVEMENTS = [(["a1", "a2", "a3"], SPREAD), (["a1", "a2", "b1"], SPREAD), (["a1", "b1"], SPREAD), (["a1"], ["a1", "b1"]),
                (SPREAD, [*SPREAD, "b2"])]


def write(program: Program, name: str, service: dict[str, Any]) -> None:
    program.write(name, json.dumps({"faultline": 1, "levels": ["zone", "node"], "topology": ZONES, "services": {"s": service}}))


def can_split(program: Program, name: str) -> bool:
    return any("SPLIT BRAIN" in program.run("whatif", name, "isolate", zone)[1] for zone in ZONES)


class Improvements:
    why = "Spreading replicas, adding one and automatic failover are never worse because of a partition."

    def __init__(self, system: str) -> None:
        self.system = system
        self.name = f"safe-edits-{system}"

    def check(self, program: Program) -> None:
        edits: list[tuple[dict[str, Any], dict[str, Any]]] = [({"replicas": old}, {"replicas": new}) for old, new in IMPROVEMENTS]
        edits.append(({"replicas": SPREAD, "failover": "manual"}, {"replicas": SPREAD, "failover": "auto"}))
        for old, new in edits:
            write(program, "old.yaml", {"system": self.system} | old)
            write(program, "new.yaml", {"system": self.system} | new)
            answer = json.loads(program.run("diff", "old.yaml", "new.yaml", "--format", "json")[1])
            if "worse" not in answer:  # the system can't have these replicas or keys
                continue
            changes = answer.get("worst_partitions", [])
            advice.require(not any(change["worse"] for change in changes), "a partition counts as worse", [old, new, changes])
            is_listed = any(change["level"] == "zone" and change["old"]["requests"] != change["new"]["requests"] == "split"
                            for change in changes)
            is_new = can_split(program, "new.yaml") and not can_split(program, "old.yaml")
            advice.require(is_listed == is_new, "whatif disagrees about a new split brain", [old, new, changes])


GENERATED = [Improvements(system) for system in advice.SYSTEMS]
