"""Each plan fits its failure: for every system with printed commands, and four kinds of failures."""

import json
import re
from pathlib import Path
from typing import Any

from properties.fixes import advice
from runner.program import Program

REFERENCE = Path(__file__).parents[3] / "docs/reference/custom-systems.md"
TESTED = REFERENCE.read_text(encoding="utf-8").split("### Tested procedures")[1].split("\n## ")[0]
SYSTEMS = [name for row in re.findall(r"(?m)^\| (`.*?) \|", TESTED) for name in re.findall(r"`(.*?)`", row)]

HEAD = "faultline: 1\nlevels: [region, host]\ntopology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3, n4]}\nservices:\n"
BACKUP = ", {at: n1, role: backup, every: 1h}], survive: [region], rpo: 2h, rto: 8h"
SECOND_SITE = ", remote: {outside: region, role: standby}, failover: manual, lag: 5s"
DESIGNS = [f"[{members}{end}{more}" for end in ("]", BACKUP) for members, more in (
    ("e1, w1", ""), ("e1, e2, w1", ""), ("e1, e2, {at: w1, role: standby}", ""), ("e1, e2, e3, w1, w2, w3", SECOND_SITE))]
FAILURES = {"e1": {"e1"}, "e2": {"e2"}, "w1": {"w1"}, "e1 e2": {"e1", "e2"}, "e2 e3 w1": {"e2", "e3", "w1"},
            "east": {"e1", "e2", "e3"}, "west": {"w1", "w2", "w3"}}
# Commands that make another member the primary.
PROMOTING = r"pg_promote|REPLICAOF NO ONE|RESET REPLICA ALL|standby_cluster=null|failover CLUSTER"


def hosts(paths: list[str]) -> set[str]:
    return {path.rsplit("/", 1)[1] for path in paths}


def leader_after(program: Program, actions: str) -> str:
    answer = json.loads(program.run("whatif", "f.yaml", *actions.split(), "--format", "json", "--verbose")[1])
    return str(answer["groups"][0].get("leader") or "").rsplit("/", 1)[-1]


def faults_of_step(step: dict[str, Any], up: set[str], leader: str, text: str) -> list[str]:
    named, fenced, commands = hosts(step["on"]), hosts(step.get("fence", [])), " ".join(step.get("how", []))
    keeps_primary = leader == "e1" and step["do"] in ("promote", "lower")
    replaces_members = step["do"] in ("force", "restore") or (step["do"] == "promote" and not keeps_primary)
    laws = {
        "it names a member that is down": step["do"] in ("promote", "force") and not named <= up,
        "another member leads": step["do"] in ("promote", "force") and named and leader and not keeps_primary and leader not in named,
        "it promotes beside the primary": keeps_primary and re.search(PROMOTING, commands),
        "it fences the primary": keeps_primary and (fenced or "no old member" in text),
        "it fences the new cluster": step["do"] != "restore" and fenced & (named | {leader}),
        "it doesn't fence what failed": replaces_members and "fence " not in text,
        "old members go on beside a restore": step["do"] == "restore" and fenced != up,
        "it detaches the wrong cluster": "standby_cluster=null" in commands and any(host[0] == "e" for host in named | (up - fenced)),
    }
    return [law for law, is_broken in laws.items() if is_broken]


def check_plan(program: Program, design: str, failure: str) -> bool:
    """Returns whether there was a plan to check."""
    plan = json.loads(program.run("revive", "f.yaml", "kill", *failure.split(), "--format", "json")[1] or "{}").get("plan", {})
    if not plan.get("actions"):
        return False
    text = program.run("revive", "f.yaml", "kill", *failure.split())[1]
    up = set(re.findall(r"\b[ew]\d", design)) - FAILURES[failure]
    leader = leader_after(program, f"kill {failure} then {plan['actions']}")
    for step in plan["steps"]:
        faults = faults_of_step(step, up, leader, text)
        advice.require(not faults, f"{faults} after kill {failure}: {design}\n{text}", [])
    for typed in re.findall(r"(?m)^  \d +((?:promote|restore) s on .*?)  ", text):
        advice.require(leader_after(program, f"kill {failure} then {typed}") == leader, f"'{typed}' does something else: {design}", [])
    return True


class OneSystem:
    why = "Commands act on the members that their step names, and exactly the members outside the new cluster are fenced."

    def __init__(self, system: str) -> None:
        self.system, self.name = system, f"fitting-plan-{system}"

    def check(self, program: Program) -> None:
        plans = 0
        for design in DESIGNS:
            program.write("f.yaml", f"{HEAD}  s: {{system: {self.system}, replicas: {design}}}\n")
            plans += sum(check_plan(program, design, failure) for failure in FAILURES)
        advice.require(plans > 0, "no failure had a plan", [])


SWEEP = [OneSystem(system) for system in SYSTEMS]
