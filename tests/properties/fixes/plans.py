"""Applies all fixes of a run to the text of random placements with several services.

Within two rounds, `check` must pass, or say what is lacking. `suggest` must have the same plan, each SARIF fix must work
alone, and a cost must name each new outage, split brain, loss or pause that `whatif` finds.
"""
import json
import random
import re
from typing import Any, Callable

from properties.fixes.advice import (Json, Placement, ask, findings_of, follow_sarif, is_invalid, random_requirements, require,
                               require_no_harm)
from runner.program import Miss, Program, seeds

# each system with its usual numbers of replicas
ON_NODES = {"etcd": [2, 3, 3, 5], "zookeeper": [3], "stateless": [1, 2, 3], "keepalived": [2], "patroni": [2, 3], "cnpg": [2, 3],
            "mongodb": [2, 3], "kafka": [2, 3], "galera": [2, 3], "primary-standby": [2], "single": [1], "nfs": [1], "ec2": [1],
            "postgres": [1], "redis-sentinel": [2, 3], "redis-cluster": [6], "drbd": [2], "cassandra": [3], "ceph": [3]}
IN_ONE_ZONE = ["filestore", "cloud-sql", "rds", "memorystore"]


def random_estate(rng: random.Random) -> Placement:
    topology: Json = {region: {region + az: {f"{region}{az}{i}": {} for i in range(rng.randint(2, 4))}
                               for az in "abc"[:rng.choice([2, 3, 3, 3])]}
                      for region in ["us", "eu"][:rng.choice([1, 1, 2])]}
    placement = Placement(topology, {}, {}, "")
    for name in ["db", "kv", "mq", "api", "web"][:rng.randint(2, 5)]:
        system = rng.choice(list(ON_NODES) + IN_ONE_ZONE + ["stateless"] * 5)
        places = placement.domains("node" if system in ON_NODES else "az")[:rng.choice([6, 8, 12])]
        n = min(rng.choice(ON_NODES.get(system, [1])), len(places))
        settings = {"system": system} | (random_requirements(rng) if rng.random() < 0.85 else {})
        others = list(placement.shards)
        if others and rng.random() < (0.8 if system == "stateless" else 0.15):
            settings["needs"] = json.dumps(rng.sample(others, min(len(others), rng.randint(1, 2))))
        if others and rng.random() < 0.2:
            settings["apart_from"] = f"{{{rng.choice(others)}: node}}"
        placement.shards[name] = {name: [{"at": place} for place in rng.sample(places, n)]}
        placement.settings[name] = settings
    return placement


# ---- the plan of a run ----

def plan_of(findings: list[Json]) -> list[Json]:
    return [piece for finding in findings for piece in finding.get("advice", []) if not piece.get("is_alternative")]


def edits_of(pieces: list[Json]) -> list[Json]:
    """An edit that several fixes list counts once. One fix can ask for two new machines in the same domain."""
    edits: list[Json] = []
    for piece in pieces:
        for edit in piece.get("edits", []):
            if edits.count(edit) < piece["edits"].count(edit):
                edits.append(edit)
    return edits


def require_agreement(edits: list[Json]) -> None:
    subjects = [(edit["do"], edit["service"], edit.get("key") or edit.get("from")) for edit in edits if edit["do"] != "add"]
    require(len(subjects) == len(set(subjects)), "two fixes contradict each other", edits)


def require_same_plan(program: Program, placement: Placement, findings: list[Json]) -> None:
    def changes(pieces: list[Json]) -> set[tuple[Any, ...]]:
        edits = edits_of([piece for piece in pieces if piece["kind"] == "change"])
        return {tuple(edit.get(key) for key in ("service", "from", "to", "new_machine_in", "key", "value")) for edit in edits}

    answer = ask(program, placement.text(), "suggest")
    suggested = changes([{"kind": "change", "edits": answer["moves"]}] + plan_of([answer]))
    checked = changes(plan_of([finding for finding in findings if finding["severity"] != "note"]))
    # `suggest` doesn't repeat a change that comes with an accepted risk
    suggested |= checked & changes([piece | {"kind": "change"} for piece in plan_of([answer])])
    require(suggested == checked, "only in suggest, and only in check", [list(suggested - checked), list(checked - suggested)])


def says_what_is_lacking(finding: Json) -> bool:
    return "advice_lacks" in finding or any(piece["kind"] == "lacks" for piece in plan_of([finding]))


# ---- its costs ----

# a verb, whether a shard has a harm or a worse one after it, and the words that name these
HARMS: list[tuple[str, Callable[[Json], object], list[str]]] = [
    ("kill", lambda row: row["writes"] == "no", ["stops"]),
    ("kill", lambda row: row["writes"] == "no" or row["rto_s"] != 0, ["stops", "pauses"]),
    ("kill", lambda row: row["data"] != "safe", ["stops and may lose", "loses", "may lose"]),
    ("isolate", lambda row: row.get("split_brain"), ["has a split brain", "accepts conflicting"]),
    ("isolate", lambda row: row["data"] != "safe", ["has a split brain", "accepts conflicting", "stops and may lose", "loses"]),
]


def harmed_services(program: Program, placement: Placement, step: tuple[str, str], has_harm: Callable[[Json], object]) -> set[str]:
    return {row["service"] for row in ask(program, placement.text(), "whatif", *step)["groups"] if has_harm(row)}


def names_harm(cost: str, service: str, harms: list[str]) -> bool:
    own, _, others = cost.partition(", and so do")
    subject = r"\w+" if re.search(rf"\b{service}\b", others) else service
    return any(re.search(rf"\b{subject} then {harm}", own) for harm in harms)


def names_zone(cost: str, verb: str, zone: str) -> bool:
    """Its region stands for a zone, and so does one of its machines in a partition."""
    _, region, name = zone.split("/")
    inside = r"\d?|new" if verb == "isolate" else ""
    return bool(re.search(rf"\b({region}|{name}{inside}|one of \d+ more)\b", cost))


def require_costs(program: Program, before: Placement, after: Placement, plan: list[Json], zone: str) -> None:
    costs = [cost for piece in plan for cost in piece.get("costs", []) if not cost.startswith("without")]
    changed = {edit["service"] for edit in edits_of([piece for piece in plan if piece["kind"] == "change"])}
    concerned = changed | {name for name, settings in after.settings.items() if changed & set(re.findall(r"[\w-]+", settings.get("needs", "")))}
    for verb, has_harm, harms in HARMS:
        new = harmed_services(program, after, (verb, zone), has_harm) - harmed_services(program, before, (verb, zone), has_harm)
        for service in new & concerned & before.settings.keys():
            is_named = any(names_harm(cost, service, harms) and names_zone(cost, verb, zone) for cost in costs)
            require(is_named, f"no cost names what '{verb} {zone}' does to {service}", costs)


class Rounds:
    why = "People apply all fixes of a run, so these must work together."

    def __init__(self, seed: int) -> None:
        self.name = f"plan-{seed}"

    def find_placement(self, program: Program, rng: random.Random) -> tuple[Placement, list[Json]]:
        for _ in range(100):
            placement = random_estate(rng)
            findings = findings_of(program, placement.text())
            if not any(map(is_invalid, findings)) and len(edits_of(plan_of(findings))) > 1:
                return placement, findings
        raise Miss("no placement gets several fixes")

    def check(self, program: Program) -> None:
        rng = random.Random(self.name)
        placement, findings = self.find_placement(program, rng)
        require(not any("advice_ran_out" in one for one in findings), "a small file lacks advice", [])
        require_same_plan(program, placement, findings)
        for finding in findings:
            require(finding.get("advice") != [] or finding["severity"] == "note" or says_what_is_lacking(finding),
                    "it has no fix, and doesn't say what is lacking", finding)
        follow_sarif(program, placement, findings)
        for round_number in range(2):
            plan = plan_of(findings)
            require_agreement(edits_of(plan))
            fixed = placement.after(edits_of(plan))
            if round_number == 0:
                require_costs(program, placement, fixed, plan, rng.choice(placement.domains("az")[:3]))
            left = findings_of(program, fixed.text())
            require_no_harm(findings, left, plan)
            # nobody goes on for notes, whose new machines could be what another service lacks
            placement, findings = fixed, [one for one in left if one["severity"] != "note"]
        for finding in findings:
            require(finding["severity"] != "error" or says_what_is_lacking(finding), "it stays after two rounds", finding)


CASES = [Rounds(39)]  # a fix brings out a problem that one of the first moves prevents
GENERATED = [Rounds(seed) for seed in seeds(16) if seed != 39]
