"""All commands rest on one plan for each recovery. For each built-in system, and for random estates."""

import json
import math
import random
import re
import shlex
from typing import Any

from properties.fixes import advice
from runner.program import Program, seeds

HEAD = "faultline: 1\nlevels: [region, zone]\ntopology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}\nservices:\n"
REGIONS = ("east", "west", "north")
HOURLY = "{at: w1, role: backup, every: 1h}"
LAYOUTS = (f"e1, e2, e3, {HOURLY}", f"e1, e2, w2, {HOURLY}", f"e1, w2, {HOURLY}", f"e1, {{at: w2, role: standby}}, {HOURLY}")
MORE = "MORE"  # marks the end of a list of replicas
FURTHER_BACKUPS = (", {at: w3, role: backup, every: 7d}", ", {at: e3, role: backup, every: 5m}")
STORES = ("etcd", "vault", "postgres-streaming", "postgres-sync", "postgres-patroni", "single", "mongodb", "galera", "kafka",
          "cassandra", "elasticsearch", "rds-multi-az", "redis-sentinel", "stateless")


def ask(program: Program, *words: str) -> Any:
    _, out, err = program.run(*words, "--format", "json")
    advice.require(out, "there is no answer", [words, err])
    return json.loads(out)


def services_with_errors(program: Program, name: str) -> set[str] | None:
    """Returns None if the file doesn't load."""
    findings = ask(program, "check", name, "--verbose")["files"][0]["diagnostics"]
    if any(advice.is_invalid(finding) for finding in findings):
        return None
    return {finding.get("service") for finding in findings if finding["severity"] == "error"}


def least_losses(program: Program, name: str) -> dict[str, float]:
    """For each service that recovers from the loss of east, the fewest seconds of writes that a shown way can lose."""
    plan = ask(program, "revive", name, "kill", "east").get("plan", {})
    least = {fate["name"]: seconds_lost(fate) for fate in plan.get("services", []) if fate["result"] == "recovers"}
    for other in plan.get("alternatives", []):
        if other["service"] in least and other["loses"] != "nothing":  # a way without a loss must be the plan itself
            least[other["service"]] = min(least[other["service"]], seconds_lost(other))
    return least


def seconds_lost(way: dict[str, Any]) -> float:
    return math.inf if way["rpo_s"] is None else float(way["rpo_s"])


def backup_never_costs_data(program: Program, design: str) -> None:
    for variant in design, re.sub(r", (rpo|rto|may_lose): \w+", "", design):
        text = program_text(variant)
        before = least_losses(program, program.write("without.yaml", text.replace(f", {HOURLY}", "")))
        after = least_losses(program, program.write("with.yaml", text))
        for name, lost in before.items():
            advice.require(after.get(name, math.inf) <= lost, f"with its backup, the plan for {name} loses more:\n{text}", [lost, after])


def backup_never_hurts(program: Program, design: str, failing: set[str]) -> None:
    for backup in FURTHER_BACKUPS:
        text = program_text(design, backup)
        program.write("more.yaml", text)
        now = services_with_errors(program, "more.yaml")
        advice.require(now is not None and now <= failing, f"a further backup fails check:\n{text}", [])
        status, out, _ = program.run("diff", "f.yaml", "more.yaml")
        advice.require(status == 0, f"a further backup is worse:\n{text}{out}", [])


def plans_meet_limits(program: Program, text: str, failing: set[str]) -> None:
    """A survivor comes first, so the way that `check` counts can be the plan's alternative."""
    for region in REGIONS:
        plan = ask(program, "revive", "f.yaml", "kill", region).get("plan", {})
        restored = {step["service"] for step in plan.get("alternatives", []) if step["do"] == "restore" and step["rpo_s"] == 3600}
        for fate in plan.get("services", []):
            misses = (fate["misses_rpo"] and fate["name"] not in restored) or fate["misses_rto"]
            advice.require(not misses or fate["name"] in failing, f"without {region}, the plan misses a limit:\n{text}", fate)


def stopped_after(program: Program, actions: str) -> set[str]:
    answer = ask(program, "whatif", "f.yaml", *shlex.split(actions))
    return {service["name"] for service in answer["services"] if service["writes"]["no"]}


def ways_out_work(program: Program, text: str) -> None:
    plan = ask(program, "revive", "f.yaml", "kill", "east").get("plan", {})
    if plan.get("actions"):
        promised = {fate["name"] for fate in plan["services"] if fate["result"] == "recovers"}
        advice.require(not promised & stopped_after(program, f"kill east then {plan['actions']}"), f"the plan falls short:\n{text}", plan)
    for way in ask(program, "whatif", "f.yaml", "kill", "east").get("advice", []):
        if way.get("actions", "").startswith("heal"):
            advice.require(way["service"] not in stopped_after(program, f"kill east then {way['actions']}"), f"a way out falls short:\n{text}", way)


def program_text(design: str, backup: str = "") -> str:
    return HEAD + design.replace(MORE, backup)


def check_laws(program: Program, design: str) -> None:
    text = program_text(design)
    program.write("f.yaml", text)
    failing = services_with_errors(program, "f.yaml")
    if failing is None or stopped_after(program, "kill n3"):  # nothing is there, so it never ran
        return
    plans_meet_limits(program, text, failing)
    ways_out_work(program, text)
    backup_never_costs_data(program, design)
    backup_never_hurts(program, design, failing)


WHY = "A further backup never hurts, `revive` meets each limit that `check` calls met, and each way out works."


class OneSystem:
    why = WHY

    def __init__(self, system: str) -> None:
        self.system, self.name = system, f"one-plan-{system}"

    def check(self, program: Program) -> None:
        for layout in LAYOUTS:
            check_laws(program, f"  s: {{system: {self.system}, replicas: [{layout}{MORE}], survive: [region], rpo: 2h, rto: 8h}}\n")


def random_service(rng: random.Random, number: int) -> str:
    system = rng.choice(STORES) if number < 2 else "stateless"
    layouts = LAYOUTS[:1] if system == "single" else (*LAYOUTS, "e1, w2, n1", "e1, e2, w2", "e1, {at: w2, role: standby}")
    layout = rng.choice(layouts).replace("e2, e3, " if system == "single" else MORE, "")
    keys = [f"system: {system}", f"replicas: [{layout}{MORE}]", "survive: [region]", f"rto: {rng.choice(['1h', '5h', '24h'])}"]
    keys += [key for key in ("restore: 20m", "operator: 5m") if rng.random() < 0.4]
    if system != "stateless":
        keys.append(rng.choice(["rpo: 1m", "rpo: 2h", "rpo: 2h", "may_lose: all"]))
    elif "standby" in layout:
        keys.append("failover: manual, promote: 10m")
    needs = [f"s{other}: {rng.choice(['pass', 'pass', 'down', 'start'])}" for other in range(number) if rng.random() < 0.6]
    return f"  s{number}: {{{', '.join(keys)}, needs: {{{', '.join(needs)}}}}}\n"


class RandomEstate:
    why = WHY

    def __init__(self, seed: int) -> None:
        self.seed, self.name = seed, f"one-plan-estate-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        check_laws(program, "".join(random_service(rng, number) for number in range(rng.randint(2, 4))))


GENERATED = [*(OneSystem(system) for system in advice.SYSTEMS),
             *(RandomEstate(seed) for seed in seeds(200))]
