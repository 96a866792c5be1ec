"""Checks over the catalog that both hooks agree, and compares the events of `diff` with playing them in `whatif`."""
import itertools
import json
import math
import re
from typing import Any

from properties.fixes import advice
from runner.program import Program

Json = dict[str, Any]
REGIONS = {"east": "abc", "west": "w"}
TOPOLOGY: Json = {region: {zone: {f"{zone}{i}": {} for i in (1, 2, 3)} for zone in zones} for region, zones in REGIONS.items()}
WEAK_DESIGNS = [
    ("a1 a2 a3", {"survive": "[az]", "anti_affinity": "az"}),
    ("a1 a2 b1 b2", {"survive": "[az]"}),
    ("a1 b1 c1", {"survive": "[az]"}),
    ("a1 b1 c1 a2", {"survive": "[node]"}),
    ("a1", {"survive": "[node]", "may_lose": "1m"}),
    ("a1 b1 c1 w1 w2 w3", {"survive": "[region]", "may_lose": "1m"}),
]


def path_of(node: str) -> str:
    return f"/{'west' if node[0] == 'w' else 'east'}/{node[0]}/{node}"


def design(nodes: str, settings: dict[str, str], backup: bool = False) -> advice.Placement:
    members = [{"at": path_of(node)} for node in nodes.split()] + [{"at": path_of("w3"), "role": "backup"}] * backup
    return advice.Placement(TOPOLOGY, {"s": settings}, {"s": {"s": members}}, "")


def compare(program: Program, old: advice.Placement, new: advice.Placement) -> Any:
    program.write("old.yaml", old.text())
    program.write("new.yaml", new.text())
    program.transcript = old.text() + new.text()
    return json.loads(program.run("diff", "old.yaml", "new.yaml", "--format", "json")[1])


def play(program: Program, file: str, actions: str) -> Any:
    return json.loads(program.run("whatif", file, *actions.split(), "--format", "json")[1])["groups"]


def seconds_lost(program: Program, file: str, actions: str) -> float:
    losses = [shard["rpo_s"] for shard in play(program, file, actions) if shard["service"] == "s"]
    return max((math.inf if loss is None else float(loss) for loss in losses), default=0)


class Fixes:
    why = "`diff` refuses a fix of `check` if its cost says so, and only then."

    def __init__(self, system: str) -> None:
        self.system = system
        self.name = f"events-fixes-{system}"

    def check(self, program: Program) -> None:
        for nodes, requirements in WEAK_DESIGNS:
            old = design(nodes, {"system": self.system} | requirements)
            fixes = {json.dumps(fix["edits"]): fix for finding in advice.findings_of(program, old.text())
                     for fix in finding.get("advice", []) if fix["kind"] == "change"}
            for fix in fixes.values():
                is_announced = any("faultline-no-worse" in cost for cost in fix.get("costs", []))
                is_refused = compare(program, old, old.after(fix["edits"]))["worse"]
                advice.require(is_announced == is_refused, "the cost and `diff` disagree", fix)


class Data:
    why = "Rarer backups and flushes are worse wherever `whatif` loses more with them."
    events = {"every": "kill a1 b1 c1", "flush": "kill a1 and heal a1"}

    def __init__(self, system: str) -> None:
        self.system = system
        self.name = f"events-data-{system}"

    def check(self, program: Program) -> None:
        for (key, actions), nodes in itertools.product(self.events.items(), ["a1", "a1 b1 c1"]):
            old, new = (design(nodes, {"system": self.system, key: time}, key == "every") for time in ("1h", "24h"))
            answer = compare(program, old, new)
            if "worse" not in answer:  # the system can't have these replicas or keys
                continue
            if seconds_lost(program, "new.yaml", actions) > seconds_lost(program, "old.yaml", actions):
                advice.require(answer["worse"], "a larger loss passes", actions)
            advice.require(not answer["better"], "a longer interval is better", key)


class Roles:
    why = "Summaries and `diff` know if some order of Patroni's members stops with a zone, with or without `survive`."
    settings = {"system": "patroni", "synchronous_mode": "true"}

    def __init__(self, nodes: str) -> None:
        self.nodes = nodes
        self.name = f"events-roles-{nodes.replace(' ', '-')}"

    def stops_with_a_zone(self, program: Program, order: tuple[str, ...]) -> bool:
        program.write("order.yaml", design(" ".join(order), self.settings).text())
        return any(shard["writes"] == "no" for shard in play(program, "order.yaml", f"kill {order[0][0]}"))

    def summary(self, program: Program, more: dict[str, str]) -> list[str]:
        program.write("summary.yaml", design(self.nodes, self.settings | more).text())
        table = program.run("check", "summary.yaml", "--verbose")[1].partition("If one fails")[2].partition("\n\n")[0]
        return sorted(set(re.findall(r"read-only|down|may lose \w+", table)))

    def check(self, program: Program) -> None:
        as_listed, *others = [self.stops_with_a_zone(program, order) for order in itertools.permutations(self.nodes.split())]
        answer = compare(program, design("a1 b1 c1", self.settings), design(self.nodes, self.settings))
        advice.require(answer["worse"] == any(others), "diff misjudges the roles", answer)
        is_told = "with other roles, s stops" in program.run("worst", "new.yaml")[1]
        advice.require(is_told == (any(others) and not as_listed), "worst misjudges the roles", is_told)
        is_point = bool(re.search(r"az \w stops s", program.run("check", "new.yaml")[1]))
        advice.require(is_point == any(others), "the single points misjudge the roles", is_point)
        cells = self.summary(program, {})
        advice.require(cells and cells == self.summary(program, {"survive": "[az]"}), "survive changes the summary", cells)


CASES = [*map(Roles, ["a2 b1 c1", "a1 b1 a2", "a1 a2 b1", "a1 b1 b2"])]
GENERATED = [*map(Fixes, advice.SYSTEMS), *map(Data, advice.SYSTEMS)]
