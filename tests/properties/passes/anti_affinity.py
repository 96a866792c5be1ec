"""Compares every form of `spread` and `apart_from` with plain counting, on random placements.

It compares the findings, the marks in the grid, and the placements that advice leads to.
"""
import copy
import json
import math
import random
import re
from collections import Counter
from dataclasses import dataclass, field
from typing import Any

from runner.program import Miss, Program, seeds

FILE = "random.yaml"
LEVELS = ["az", "rack", "node"]
ROLES = ["voter", "voter", "voter", "follower", "witness", "arbiter", "learner", "standby"]
PLACEMENTS = 12  # for each seed

Path = tuple[str, ...]
Finding = tuple[str, str, int]  # the code, the shard, and the line of the rule
Shards = dict[str, list[Path]]  # without backups


@dataclass
class Rule:
    service: str
    level: str
    amount: str = "1"
    other: str = ""  # for apart_from
    line: int = 0


@dataclass
class Placement:
    nodes: list[Path]
    feeds: dict[str, list[Path]]
    services: dict[str, Shards] = field(default_factory=dict)
    roles: dict[str, list[str]] = field(default_factory=dict)  # of each shard
    rules: list[Rule] = field(default_factory=list)
    lines: list[str] = field(default_factory=list)

    def sure(self, replica: Path, level: str) -> set[Path]:
        """The domains of the level that have the replica."""
        if level == "shared":
            machines = [node for node in self.nodes if is_in(node, replica)] or [replica]
            return {(feed,) for feed, members in self.feeds.items()
                    if all(any(is_in(machine, m) for m in members) for machine in machines)}
        depth = LEVELS.index(level) + 1
        return {replica[:depth]} if len(replica) >= depth else set()

    def possible(self, replica: Path, level: str) -> set[Path]:
        return {d for node in self.nodes if is_in(node, replica) for d in self.sure(node, level)}

    def replicas(self, service: str) -> list[Path]:
        return [replica for shard in self.services[service].values() for replica in shard]


def is_in(inner: Path, outer: Path) -> bool:
    return inner[:len(outer)] == outer


# ---- random placements ----

def add_rule(p: Placement, rule: Rule, line: str) -> None:
    p.lines.append(line)
    rule.line = len(p.lines)
    p.rules.append(rule)


def add_rules(p: Placement, rng: random.Random, service: str, others: list[str]) -> None:
    key = rng.choice(["spread", "anti_affinity", "anti-affinity", "antiAffinity", "antiaffinity"])
    form = rng.choice(["none", "word", "list", "mapping", "mapping", "mapping"])
    levels = rng.sample([*LEVELS, "shared"], rng.randint(1, 2))
    if form == "word":
        add_rule(p, Rule(service, levels[0]), f"    {key}: {levels[0]}")
    elif form != "none":
        p.lines.append(f"    {key}:")
        for level in levels:
            amount = "1" if form == "list" else rng.choice(["1", "2", "3", "even", "even", "at least 1", "at least 2", "at least 3"])
            add_rule(p, Rule(service, level, amount), f"      - {level}" if form == "list" else f"      {level}: {amount}")
    p.lines.append("    apart_from:")
    for other in rng.sample(others, rng.choice([0, 1, 1, 2])):
        levels = rng.sample([*LEVELS, "shared"], rng.choice([1, 1, 2]))
        p.lines.append(f"      {other}:")
        for level in levels:
            add_rule(p, Rule(service, level, other=other), "        " + "- " * (len(levels) - 1) + level)


def add_shard(p: Placement, rng: random.Random, service: str, name: str) -> None:
    around = rng.choice(p.nodes)[:rng.choice([0, 0, 1, 2])]
    nodes = [node for node in p.nodes if is_in(node, around)]
    replicas = [node[:rng.choice([3] * 16 + [2, 1])] for node in rng.sample(nodes, min(len(nodes), rng.randint(1, 5)))]
    roles = ["voter"] + [rng.choice(ROLES) for _ in replicas[1:]]
    listed = [f"{{at: {replica[-1]}, role: {role}}}" for replica, role in zip(replicas, roles)]
    if rng.random() < 0.3:
        listed.append(f"{{at: {rng.choice([n for n in p.nodes if n not in replicas])[-1]}, role: backup}}")
    p.services[service][name] = replicas
    p.roles[name] = roles
    p.lines.append(f"      {name}: [{', '.join(listed)}]")


def random_placement(rng: random.Random) -> Placement:
    tree = {az: {f"{az}{r}": [f"{az}{r}n{n}" for n in range(rng.randint(2, 3))] for r in range(rng.randint(1, 3))}
            for az in "abcd"[:rng.randint(3, 4)]}
    nodes: list[Path] = [(az, rack, node) for az in tree for rack in tree[az] for node in tree[az][rack]]
    p = Placement(nodes, {f"feed{i}": sorted({node[:depth] for node in rng.sample(nodes, 2)})
                          for i, depth in enumerate([2, 2, 3])})
    shared = {feed: {"members": [member[-1] for member in members]} for feed, members in p.feeds.items()}
    p.lines = ["faultline: 1", f"levels: {LEVELS}", f"topology: {tree}", f"shared: {shared}", "services:"]
    names = ["red", "green", "blue"]
    for service in names:
        p.services[service] = {}
        p.lines += [f"  {service}:", "    system: raft", f"    survive: {rng.choice(['[]', '[rack]'])}", "    shards:"]
        for i in range(rng.choice([1, 1, 2])):
            add_shard(p, rng, service, f"{service}-{i}")
        add_rules(p, rng, service, [name for name in names if name != service])
    return p


# ---- counting ----

def even_limit(p: Placement, replicas: list[Path], level: str) -> int:
    if level == "shared":
        return math.ceil(len(replicas) / len(p.feeds))
    around = replicas[0][:LEVELS.index(level)]
    while not all(is_in(replica, around) for replica in replicas):
        around = around[:-1]
    return math.ceil(sum(bool(p.sure(replica, level)) for replica in replicas) / len(p.possible(around, level)))


def is_migration(p: Placement, level: str, members: list[tuple[Path, str]], crowded: set[Path]) -> bool:
    """Whether a learner shares the crowded domain with a voter, and the voters span three domains."""
    learners = {d for replica, role in members if role == "learner" for d in p.sure(replica, level)}
    voters = {d for replica, role in members if role not in ("learner", "standby") for d in p.sure(replica, level)}
    return crowded <= learners & voters and len(voters) >= 3


def judge_spread(p: Placement, rule: Rule, replicas: list[Path], roles: list[str]) -> tuple[str, set[Path]]:
    """Returns the code or "", and the domains whose replicas are too close."""
    counts = Counter(d for replica in replicas for d in p.sure(replica, rule.level))
    if rule.amount.startswith("at least"):
        is_met = len(counts) >= int(rule.amount[-1])
        return ("", set()) if is_met else ("FL103", {d for d, n in counts.items() if n > 1})
    code, most = ("FL102", even_limit(p, replicas, rule.level)) if rule.amount == "even" else ("FL101", int(rule.amount))
    crowded = {d for d, n in counts.items() if n > most}
    if sum(counts[d] - most for d in crowded) == 1 and is_migration(p, rule.level, list(zip(replicas, roles)), crowded):
        return "", set()
    possible = Counter(d for replica in replicas for d in p.possible(replica, rule.level))
    if rule.level == "shared" and not crowded and max(possible.values(), default=0) > most:
        return "FL422", set()
    return code if crowded else "", crowded


def judge_apart(p: Placement, rule: Rule, replicas: list[Path]) -> tuple[str, set[Path]]:
    pairs = [(own, other) for own in replicas for other in p.replicas(rule.other)]
    common = {d for own, other in pairs for d in p.sure(own, rule.level) & p.sure(other, rule.level)}
    if common:
        return "FL104", common
    return "FL422" if any(p.possible(a, rule.level) & p.possible(b, rule.level) for a, b in pairs) else "", set()


def count(p: Placement) -> tuple[set[Finding], set[tuple[str, Path]]]:
    """Returns the findings, and the service and place of each replica that is too close."""
    findings, close = set(), set()
    for rule in p.rules:
        for shard, replicas in p.services[rule.service].items():
            code, domains = judge_apart(p, rule, replicas) if rule.other else judge_spread(p, rule, replicas, p.roles[shard])
            if code:
                findings.add((code, shard, rule.line))
            close |= {(rule.service, r) for r in replicas if p.sure(r, rule.level) & domains}
            if rule.other:
                close |= {(rule.other, r) for r in p.replicas(rule.other) if p.sure(r, rule.level) & domains}
    return findings, close


def allows_all_together(p: Placement, rule: Rule, replicas: list[Path]) -> bool:
    if rule.amount.startswith("at least"):  # replicas can be outside all shared domains
        return rule.amount == "at least 1" and rule.level != "shared"
    return len(replicas) <= (even_limit(p, replicas, rule.level) if rule.amount == "even" else int(rule.amount))


def lines_of_idle_rules(p: Placement) -> set[int]:
    """The rules that allow all replicas of each shard in one domain, although a shard has several (FL105)."""
    lines = set()
    for rule in p.rules:
        shards = p.services[rule.service].values()
        is_tested = any(p.sure(replica, rule.level) for replica in p.replicas(rule.service))  # or else FL205
        if not rule.other and is_tested and max(map(len, shards)) > 1 and all(allows_all_together(p, rule, s) for s in shards):
            lines.add(rule.line)
    return lines


# ---- comparing ----

def ask(program: Program, command: str) -> Any:
    _, output, errors = program.run(command, FILE, "--format", "json")
    if not output:
        raise Miss(errors)
    return json.loads(output)


def compare_marks(program: Program, p: Placement) -> None:
    screen = program.run("render", FILE, "--panel=replicas", "--size=400x60", "--ascii", "--color=never")[1]
    for service, shards in p.services.items():
        row = re.search(rf"^.{service}\b.*", screen, re.MULTILINE)
        if len(shards) > 1 or not row or any(len(replica) < len(LEVELS) for replica in p.replicas(service)):
            continue
        expected = {place[-1] for owner, place in count(p)[1] if owner == service}
        if len(re.findall(r"\S!", row[0])) != len(expected) or not set(re.findall(r"!(\w\dn\d)", row[0])) <= expected:
            raise Miss(f"the grid should mark {sorted(expected)} of {service}:\n{screen}")


def after_edits(p: Placement, edits: list[dict[str, Any]]) -> Placement:
    """Applies the edits, none of which may put a replica beside a service that it must avoid."""
    after = copy.deepcopy(p)
    arrivals = []
    for i, edit in enumerate(edits):
        if "new_machine_in" in edit:
            edit = {**edit, "to": f"{edit['new_machine_in']}/new{i}"}
        if "to" not in edit or edit.get("role") == "backup" or edit.get("from") == edit["to"]:
            continue
        replicas = after.services[edit["service"]][edit.get("shard") or edit["group"]]
        old, new = (tuple(edit.get(key, "").split("/")[1:]) for key in ("from", "to"))
        if old and old not in replicas:  # a backup
            continue
        if old:
            replicas.remove(old)
        replicas.append(new)
        arrivals.append((edit["service"], new))
    for service, place in arrivals:
        for rule in p.rules:
            other = {rule.service: rule.other, rule.other: rule.service}.get(service)
            if other and judge_apart(after, Rule(service, rule.level, other=other), [place])[1]:
                raise Miss(f"{edits} breaks the rule in line {rule.line}")
    return after


def compare_check(program: Program, p: Placement) -> None:
    found, idle = set(), set()
    for d in ask(program, "check")["files"][0]["diagnostics"]:
        finding = d["code"], d.get("group"), d["line"]
        if d["code"] < "FL105" or d["code"] == "FL422":
            found.add(finding)
        if d["code"] == "FL105" and d["severity"] == "warning":
            idle.add(d["line"])
        if d["code"] == "FL205":  # this error stands for the doubts about its rule
            found |= {f for f in count(p)[0] if (f[0], f[2]) == ("FL422", d["line"])}
        for advice in d.get("advice", []):
            after = after_edits(p, advice.get("edits", []))
            if advice["kind"] == "change" and d["code"] == "FL104" and d["message"] not in advice.get("remains", []) and finding in count(after)[0]:
                raise Miss(f"{advice} doesn't fix {finding}")
    if found != count(p)[0]:
        raise Miss(f"only check has {found - count(p)[0]}, and only counting {count(p)[0] - found}")
    expected_idle = lines_of_idle_rules(p) - {line for _, _, line in found}
    if idle != expected_idle:
        raise Miss(f"FL105 should warn in the lines {expected_idle}, and not {idle}")
    is_broken = bool(idle) or any(code != "FL422" for code, _, _ in found)
    if program.run("check", FILE, "--select", "FL1")[0] != is_broken:
        raise Miss(f"the exit status doesn't follow from {found}")


class Trial:
    why = "Anti-affinity is plain counting, and no advice may break it."

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.name = f"anti-affinity-counts-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        for _ in range(PLACEMENTS):
            p = random_placement(rng)
            program.transcript = "\n".join(p.lines) + "\n"
            program.write(FILE, program.transcript)
            compare_check(program, p)
            compare_marks(program, p)
            after_edits(p, ask(program, "suggest")["moves"])


GENERATED = [Trial(seed) for seed in seeds(40)]
