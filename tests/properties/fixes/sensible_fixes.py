"""Tests that the fixes for random placements are those that an operator would take.

SENSIBLE_SEEDS=FIRST-LAST plays other placements.
"""
import os
import random
from typing import Any

from properties.fixes.advice import SYSTEMS, Json, Placement, findings_of, is_invalid, require
from properties.fixes.plans import edits_of, plan_of, random_estate
from runner.program import Miss, Program

SLOW_SYSTEMS = ["primary-standby", "postgres", "postgres-sync", "patroni", "nfs", "single", "redis", "mongodb", "etcd", "stateless"]


def three_zones(*regions: str) -> Json:
    return {region: {region + az: {f"{region}{az}{i}": {} for i in (1, 2, 3)} for az in "abc"} for region in regions}


def problems_of(program: Program, placement: Placement) -> set[str]:
    return {one["message"] for one in findings_of(program, placement.text()) if one["severity"] != "note"}


# ---- no fix makes another one needless ----

def by_service(edits: list[Json]) -> list[list[Json]]:
    return [[edit for edit in edits if edit["service"] == name] for name in sorted({edit["service"] for edit in edits})]


def require_each_fix_needed(program: Program, placement: Placement, plan: list[Json]) -> None:
    edits = edits_of(plan)
    left = problems_of(program, placement.after(edits))
    for piece in plan:
        for own in piece.get("edits", []), *by_service(piece.get("edits", [])):
            others = placement.after([edit for edit in edits if edit not in own])
            require(not own or not problems_of(program, others) <= left, "the other fixes make it needless", own)


def limits_of(plan: list[Json]) -> dict[tuple[str, str], str]:
    return {(edit["service"], edit["key"]): edit["value"] for piece in plan if piece["kind"] == "accept"
            for edit in piece["edits"] if edit["key"] in ("rto", "rpo", "may_lose")}


def require_tight_limits(program: Program, placement: Placement, plan: list[Json]) -> None:
    changed = placement.after(edits_of([piece for piece in plan if piece["kind"] == "change"]))
    needed = limits_of(plan_of(findings_of(program, changed.text())))
    for key, value in limits_of(plan).items():
        require(needed.get(key, value) == value, f"after the other fixes, {needed.get(key)} is enough", [key, value])


def require_progress(program: Program, placement: Placement, findings: list[Json]) -> None:
    def facts(finding: Json) -> list[Any]:
        return [finding.get(key) for key in ("code", "message", "details")]

    for finding in findings:
        for piece in finding.get("advice", []):
            if finding["message"] in piece.get("remains", []):
                left = findings_of(program, placement.after(piece["edits"]).text())
                require(facts(finding) not in map(facts, left), f"{finding['code']} stays as it is", piece)


def slow_estate(rng: random.Random) -> Placement:
    """Services with limits for pauses and losses, which most fixes shorten without meeting them."""
    placement = Placement(three_zones("us"), {}, {}, "")
    for name in ["db", "kv", "api"][:rng.randint(1, 3)]:
        settings = {"system": rng.choice(SLOW_SYSTEMS), "survive": rng.choice(["az", "node", "{writes: az}", "{data: az}"]),
                    "rto": rng.choice(["20s", "1m", "5m"])}
        settings |= {key: value for key, value in [("rpo", "1m"), ("may_lose", "1s"), ("spread", "az")] if rng.random() < 0.3}
        if placement.shards:
            settings["needs"] = f"[{rng.choice(list(placement.shards))}]"
        places = rng.sample(placement.domains("node")[:rng.choice([3, 6, 9])], rng.choice([1, 2, 2, 3]))
        placement.shards[name] = {name: [{"at": place} for place in places]}
        placement.settings[name] = settings
    return placement


class Needless:
    why = "Each fix of a run achieves something that the others don't."

    def __init__(self, seed: int) -> None:
        self.name = f"sensible-plan-{seed}"
        self.draw = slow_estate if seed % 2 else random_estate

    def find_placement(self, program: Program, rng: random.Random) -> tuple[Placement, list[Json]]:
        for _ in range(100):
            placement = self.draw(rng)
            findings = findings_of(program, placement.text())
            if not any(map(is_invalid, findings)) and len(plan_of(findings)) > 1:
                return placement, findings
        raise Miss("no placement gets several fixes")

    def check(self, program: Program) -> None:
        placement, findings = self.find_placement(program, random.Random(self.name))
        findings = [one for one in findings if one["severity"] != "note"]
        require_progress(program, placement, findings)
        require_each_fix_needed(program, placement, plan_of(findings))
        require_tight_limits(program, placement, plan_of(findings))


# ---- each system ----

def members(*names: str) -> list[Json]:
    return [{"at": f"/{name[:2]}/{name[:3]}/{name}"} for name in names]


def changes_of(program: Program, placement: Placement) -> list[Json]:
    findings = findings_of(program, placement.text())
    if any(map(is_invalid, findings)):
        return []
    return [piece for piece in plan_of([one for one in findings if one["severity"] == "error"]) if piece["kind"] == "change"]


def require_spreading_first(program: Program, system: str, key: str) -> None:
    settings = {"system": system, "replication_factor": "3", "survive": "{writes: az}", key: "node"}
    placement = Placement(three_zones("us"), {"db": settings}, {"db": {"db": members("usa1", "usa2", "usb1", "usb2", "usc1", "usc2")}}, "")
    rule = {"do": "set", "service": "db", "key": key, "value": "az"}
    fixes = changes_of(program, placement)
    if fixes and not any(one["severity"] == "error" for one in findings_of(program, placement.after([rule]).text())):
        require(edits_of(fixes) == [rule], "a wider rule is enough", fixes)
        require("how" in fixes[0] or "if" in fixes[0], "it doesn't say what the product needs", fixes)


def is_worse(program: Program, old: Placement, new: Placement) -> bool:
    return program.run("diff", program.write("old.yaml", old.text()), program.write("new.yaml", new.text())).status == 1


def require_staying_near(program: Program, system: str, near: list[str], role: dict[str, str]) -> None:
    shard = members(*near) + [member | role for member in members("eua1")]
    placement = Placement(three_zones("us", "eu"), {"db": {"system": system, "survive": "az"}}, {"db": {"db": shard}}, "")
    edits = edits_of(changes_of(program, placement))
    for edit in edits:
        if edit["do"] in ("add", "move") and (edit.get("to") or edit["new_machine_in"]).startswith("/eu"):
            nearby = [other if other is not edit else edit | {"to": "/us/usc/usc3"} for other in edits]
            left = problems_of(program, placement.after(edits))
            does_as_well = problems_of(program, placement.after(nearby)) <= left and not is_worse(program, placement, placement.after(nearby))
            require(not does_as_well, "the free zone would do as well", edits)


class Choices:
    why = "Advice spreads copies before it adds one, and uses a free zone before another region."

    def __init__(self, system: str) -> None:
        self.system = system
        self.name = f"sensible-choices-{system}"

    def check(self, program: Program) -> None:
        require_spreading_first(program, self.system, random.Random(self.name).choice(["spread", "anti_affinity"]))
        for near in ["usa1"], ["usa1", "usa2"], ["usa1", "usb1"]:
            for role in {}, {"role": "backup"}:
                require_staying_near(program, self.system, near, role)


# ---- files of growing size ----

def crowded_estate(services: int) -> Placement:
    placement = Placement(three_zones("us"), {}, {}, "")
    for i in range(services):
        placement.shards[f"s{i}"] = {f"s{i}": members(f"usa{i % 3 + 1}", f"usa{(i + 1) % 3 + 1}", f"usb{i % 3 + 1}")}
        placement.settings[f"s{i}"] = {"system": ["etcd", "zookeeper", "mongodb"][i % 3], "survive": "az"}
    return placement


class Steady:
    why = "One move fixes each service, so a few more services must not leave some without a fix."

    def __init__(self, services: int) -> None:
        self.services = services
        self.name = f"sensible-steady-{services}"

    def check(self, program: Program) -> None:
        pieces = changes_of(program, crowded_estate(self.services))
        require(len(edits_of(pieces)) == self.services, "some services get no move", len(edits_of(pieces)))
        require(not any("not computed" in cost for piece in pieces for cost in piece.get("costs", [])), "costs are missing", [])


class TooLarge:
    why = "When the allowance runs out, the fixes so far still work, and the other findings say why they have none."
    name = "sensible-too-large"

    def check(self, program: Program) -> None:
        program.environment["FAULTLINE_WORK_DIVISOR"] = "10"
        placement = crowded_estate(100)
        errors = [one for one in findings_of(program, placement.text()) if one["severity"] == "error"]
        untried = set(placement.shards) - {one["service"] for one in errors if one["advice"]}
        require(0 < len(untried) < 90, "it should run out after many fixes", len(untried))
        require(all(one.get("advice_ran_out") for one in errors if not one["advice"]), "a finding claims that nothing helps", [])
        left = findings_of(program, placement.after(edits_of(plan_of(errors))).text())
        require({one["service"] for one in left if one["severity"] == "error"} == untried, "other services remain", [])


FIRST, LAST = map(int, os.environ.get("SENSIBLE_SEEDS", "0-39").split("-"))
CASES = [Steady(50), TooLarge()]
GENERATED = [*map(Needless, range(FIRST, LAST + 1)), *map(Choices, SYSTEMS), *map(Steady, [45, 47, 49, 51, 60, 80, 120])]
