"""Replays every way out for all built-in systems: it has its cost, the cheaper one is first, and harmful returns are named."""
import json
import math
import re
from typing import Any

from runner.program import Miss, Program

FILE = "all.yaml"
NODES = ["n1", "n2", "n3"]
UNITS = {"ms": 0.001, "s": 1, "min": 60, "h": 3600, "d": 86400}
UNLIMITED, ALL = 1e12, math.inf
# The failures, and what is down after them
DISASTERS = {"kill a": "a", "kill n1 n2": "n1 n2", "kill n3 then kill n1 n2": "n1 n2 n3", "kill n1": "n1", "kill a b": "a b",
             "kill n1 then kill n2": "n1 n2", "kill n2 n3": "n2 n3", "drain n1 then drain n2 n3": "n1 n2 n3",
             "kill a then replace n1 n2": "a", "kill n2 n3 then kill n1 then heal n3": "n1 n2",
             "drain n1 then drain n2 n3 then heal n1": "n2 n3"}
Report = dict[str, Any]


def write_placement(program: Program) -> None:
    """Each system runs twice on three machines: alone, and with a coordinator that fails with it."""
    names = [line.split()[0] for line in program.run("systems")[1].splitlines()]
    lines = ["faultline: 1", "levels: [region, zone]", "topology: {a: [n1, n2], b: [n3], c: [n4]}", "services:",
             f"  votes: {{system: redis-sentinels, replicas: {NODES}}}"]
    names.remove("external")        # it has no replicas
    for name in names:
        lines += [f"  {name}-1: {{system: {name}, replicas: {NODES}}}",
                  f"  {name}-2: {{system: {name}, replicas: {NODES}, needs: {{votes: freeze}}}}"]
    program.write(FILE, "\n".join(lines) + "\n")


def missing(report: Report) -> dict[str, float]:
    """The seconds of writes that each service misses."""
    amounts: dict[str, float] = {}
    for shard in report["groups"]:
        amount = ALL if shard["data"] == "lost" else UNLIMITED if shard["rpo_s"] is None else shard["rpo_s"]
        amounts[shard["service"]] = max(amount, amounts.get(shard["service"], 0))
    return amounts


def amount_of(cost: str) -> float:
    if "up to" in cost:
        return sum(float(number) * UNITS[unit] for number, unit in re.findall(r"([\d.]+) (\w+)", cost.partition("up to")[2]))
    if "loses" not in cost:
        return 0
    return ALL if "all data" in cost or "part of the data" in cost else UNLIMITED


def is_comeback(way: Report) -> bool:
    return bool(way["actions"].startswith("heal"))


class Disaster:
    why = "Bringing back a Redis primary erased all writes of its survivor, and was the first advice, without a cost."

    def __init__(self, actions: str) -> None:
        self.actions, self.name = actions, "way-costs-" + actions.replace(" ", "-")
        self.reports: dict[str, Report] = {}

    def after(self, program: Program, actions: str = "") -> Report:
        if actions not in self.reports:
            words = f"{self.actions} then {actions}" if actions else self.actions
            # Trying the unknowns of every system, which nothing here reads, would take most of the time.
            _, output, errors = program.run("whatif", FILE, *words.split(), "--assume=*", "--format=json")
            if not output:
                raise Miss(errors)
            self.reports[actions] = json.loads(output)
        return self.reports[actions]

    def check_costs(self, program: Program) -> None:
        now = self.after(program)
        comebacks = list(filter(is_comeback, now["advice"]))
        results = {actions: missing(self.after(program, actions)) for actions in {"", *(way["actions"] for way in comebacks)}}
        lost = {shard["service"]: results[""][shard["service"]] for shard in now["groups"] if shard["permanent_loss"]}
        for way in comebacks:
            real = results[way["actions"]][way["service"]]
            stated = sum(amount_of(cost) for cost in way.get("costs", []) if cost.startswith("loses"))
            if not math.isclose(real, stated) and (stated or real != lost.get(way["service"])):
                raise Miss(f"it loses {real} s: {way}")

    def check_order(self, program: Program) -> None:
        """The steps of the plan count as one way."""
        ways: dict[str, dict[str, float]] = {}
        for way in self.after(program)["advice"]:
            own, name = ways.setdefault(way["service"], {}), way["actions"] if is_comeback(way) else "plan"
            own[name] = max([own.get(name, 0), *map(amount_of, way.get("costs", []))])
        for service, own in ways.items():
            if list(own.values()) != sorted(own.values()):
                raise Miss(f"{service} has its ways in the wrong order: {own}")

    def check_hazards(self, program: Program) -> None:
        now, places = self.after(program), DISASTERS[self.actions].split()
        before = missing(now)
        named = {(one["service"], one["domain"].split("/")[-1]) for one in now.get("keep_off", [])}
        has_survivor = {shard["service"] for shard in now["groups"] if shard["live"]}
        harmed = set()
        for back in [*([place] for place in places), places]:
            then = missing(self.after(program, "heal " + " ".join(back)))
            for service in (service for service in has_survivor if then[service] > before[service]):
                culprits = {(service, place) for place in back}
                harmed |= culprits
                if not culprits & named:
                    raise Miss(f"nothing says to keep {service} off on {back}")
        if named - harmed:
            raise Miss(f"needless warnings: {named - harmed}")
        if self.actions == "kill a" and ("redis-sentinel-2", "a") not in named:
            raise Miss("the test lacks its harmful return")

    def check(self, program: Program) -> None:
        self.reports.clear()  # `make compare` runs a test with two programs
        write_placement(program)
        self.check_costs(program)
        self.check_order(program)
        self.check_hazards(program)


GENERATED = [*map(Disaster, DISASTERS)]
