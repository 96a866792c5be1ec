"""Records a baseline, edits the file, and requires `check` to fail exactly if a requirement is missed in a new or worse way.

The judge knows nothing of findings. For a placement, it asks `whatif` about each failure, and counts replicas. For a manifest,
it lists each placement that the rules permit, and fails each domain in it.
"""
import itertools
import json
import math
import random
from collections import Counter
from dataclasses import dataclass, replace
from typing import Any, Union

from properties.kubernetes.manifest_repositories import HOST, ZONE, resource, workload
from runner.program import Miss, Program, Skip, seeds

FILE, BASELINE = "random.yaml", "known.yaml"
NODES = [zone + number for zone in "abc" for number in "123"]
LEVELS = {"zone": 1, "node": 2}  # the letters of a node's name that are those of its domain
EDITS = 4

# For each way to miss a requirement, how badly: the gravest number first, so that tuples compare as people would.
Misses = dict[str, tuple[float, ...]]


def levels_from(widest: str) -> list[str]:
    return list(LEVELS)[list(LEVELS).index(widest):]


def count_by_domain(nodes: tuple[str, ...], level: str) -> Counter[str]:
    return Counter(node[:LEVELS[level]] for node in nodes)


@dataclass(frozen=True)
class Placement:
    requirement: str
    level: str
    replicas: tuple[str, ...]
    seconds: int = 20

    def text(self) -> str:
        own = f"replicas: {json.dumps(self.replicas)}"
        writes = f"survive: {{writes: [{self.level}]}}"
        services = {
            "writes": f"s: {{system: etcd, {own}, {writes}}}",
            "pairs": f"s: {{system: etcd, {own}, survive: {{writes: [2 {self.level}]}}}}",
            "needs": f"db: {{system: etcd, {own}}}, s: {{system: stateless, replicas: [a1, b1, c1], needs: [db], {writes}}}",
            "rpo": f"s: {{system: primary-standby, failover: auto, {own}, lag: {self.seconds}s, rpo: 10s, {writes}}}",
            "rto": f"s: {{system: raft, {own}, detect: {self.seconds}s, rto: 15s, {writes}}}",
            "spread": f"s: {{system: stateless, {own}, spread: {{{self.level}: 1}}}}",
            "apart": f"t: {{replicas: [a1, b1]}}, s: {{system: stateless, {own}, apart_from: {{t: {self.level}}}}}",
        }
        topology = {zone: [node for node in NODES if node[0] == zone] for zone in "abc"}
        return f"faultline: 1\nlevels: [zone, node]\ntopology: {json.dumps(topology)}\nservices: {{{services[self.requirement]}}}\n"

    def edited(self, rng: random.Random) -> "Placement":
        if self.requirement in ("rpo", "rto") and rng.random() < 0.5:
            return replace(self, seconds=rng.choice([2, 17, 40]))
        nodes = list(self.replicas)
        if rng.random() < 0.7:
            nodes.remove(rng.choice(nodes))
        if not nodes or rng.random() < 0.7:
            nodes.append(rng.choice([node for node in NODES if node not in nodes or self.requirement == "spread"]))
        return replace(self, replicas=tuple(nodes))

    def misses_at(self, program: Program, level: str) -> Misses:
        domains = count_by_domain(self.replicas, level)
        if self.requirement == "spread":
            return {"excess": (len(self.replicas) - len(domains),), "fullest": (max(domains.values()) - 1,)}
        if self.requirement == "apart":
            return {"together": (sum(domains[other] for other in count_by_domain(("a1", "b1"), level)),)}
        results = {domain: after_failure(program, domain) for domain in domains}
        harmless = [domain for domain in domains if not results[domain]["writes"]["no"]]
        pairs = itertools.combinations(harmless, 2) if self.requirement == "pairs" else ()
        misses: Misses = {"stops": (len(domains) - len(harmless), sum(after_failure(program, *pair)["writes"]["no"] for pair in pairs))}
        if self.requirement == "rto":
            pauses = [result["rto_s"] for result in results.values()]
            misses["pause"] = (pauses.count(None), max((pause for pause in pauses if pause and pause > 15), default=0))
        if self.requirement == "rpo":
            rest = [math.inf if r["rpo_s"] is None else r["rpo_s"] for r in results.values() if not r["data"]["lost"]]
            misses["loss"] = (len(results) - len(rest), max((loss for loss in rest if loss > 10), default=0))
        return misses


def after_failure(program: Program, *domains: str) -> Any:
    step = " and ".join(f"kill {domain}" for domain in domains)
    output = program.spawn([program.path, "whatif", FILE, *step.split(), "--format", "json"]).out
    return next(service for service in json.loads(output)["services"] if service["name"] == "s")


@dataclass(frozen=True)
class Manifest:
    level: str
    pods: int
    zones: str  # in which its pods may run
    is_apart: bool  # on different nodes
    evictions: int

    def text(self) -> str:
        selector = {"matchLabels": {"app": "s"}}
        required = "requiredDuringSchedulingIgnoredDuringExecution"
        zones = {"key": ZONE, "operator": "In", "values": [f"zone-{'abc'.index(zone) + 1}" for zone in self.zones]}
        affinity: dict[str, Any] = {"nodeAffinity": {required: {"nodeSelectorTerms": [{"matchExpressions": [zones]}]}}}
        if self.is_apart:
            affinity["podAntiAffinity"] = {required: [{"topologyKey": HOST, "labelSelector": selector}]}
        metadata = json.dumps({"name": "s", "annotations": {"faultline/survive": self.level}})
        budget = resource("policy/v1", "PodDisruptionBudget", "s", spec={"maxUnavailable": self.evictions, "selector": selector})
        return workload("s", replicas=self.pods, affinity=affinity).replace('{"name": "s"}', metadata) + budget

    def fits(self) -> bool:
        return not self.is_apart or self.pods <= 3 * len(self.zones)

    def edited(self, rng: random.Random) -> "Manifest":
        key = rng.choice(["pods", "pods", "zones", "is_apart", "evictions"])
        new = replace(self, **{key: getattr(random_manifest(rng), key)})
        return new if new.fits() and new != self else self.edited(rng)

    def misses_at(self, _: Program, level: str) -> Misses:
        spare = (self.pods - 1) // 2
        choose = itertools.combinations if self.is_apart else itertools.combinations_with_replacement
        placements = [count_by_domain(nodes, level) for nodes in choose([n for n in NODES if n[0] in self.zones], self.pods)]
        fatal = [sum(pods > spare for pods in placement.values()) for placement in placements]
        return {"stops": (max(fatal),), "always stops": (min(fatal) > 0,), "loses all": (min(map(len, placements)) == 1,),
                "drain": (max(min(self.evictions, self.pods) - spare, 0) if self.pods > 1 else 0,)}


def random_manifest(rng: random.Random) -> Manifest:
    new = Manifest(rng.choice(list(LEVELS)), rng.randint(1, 5), rng.choice(["a", "ab", "abc", "abc"]), rng.random() < 0.6, rng.randint(1, 3))
    return new if new.fits() else random_manifest(rng)


def judge(program: Program, version: Union[Placement, Manifest]) -> Misses:
    """Writes the file. Narrower levels count only for what is missed at the required one."""
    program.write(FILE, version.text())
    program.transcript += version.text()
    found = {level: version.misses_at(program, level) for level in levels_from(version.level)}
    return {f"{way} by {level}": amount for level, misses in found.items() for way, amount in misses.items()
            if any(amount) and any(found[version.level][way])}


def require_verdict(program: Program, before: Misses, now: Misses, *options: str) -> None:
    worse = [way for way, amount in now.items() if amount > before.get(way, ())]
    if program.run("check", FILE, "--format", "gcc", *options).status != bool(worse):
        raise Miss(f"these got worse: {worse}\nbefore: {before}\nnow: {now}")


class Trial:
    why = "A baseline and --new-only must block all that is worse, and nothing else."
    KINDS = ["writes", "pairs", "manifest", "needs", "rpo", "manifest", "rto", "spread", "manifest", "apart"]

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.kind = self.KINDS[seed % len(self.KINDS)]
        self.name = f"baselines-{self.kind}-{seed}"

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        first: Union[Placement, Manifest] = random_manifest(rng)
        if self.kind != "manifest":
            first = Placement(self.kind, rng.choice(["zone", "zone", "node"]), tuple(rng.sample(NODES, rng.randint(1, 5))))
        accepted = judge(program, first)
        if program.spawn(["sh", "-c", "git init -q . && git add . && git -c user.name=a -c user.email=a@example.org commit -qm a"]).status:
            raise Skip("it needs git")
        require_verdict(program, accepted, accepted, "--write-baseline", BASELINE)
        if "passed" not in program.run("check", FILE, "--baseline", BASELINE).out:
            raise Miss("the file doesn't pass with its own baseline")
        for _ in range(EDITS):
            now = judge(program, first.edited(rng))
            require_verdict(program, accepted, now, "--baseline", BASELINE)
            require_verdict(program, accepted, now, "--new-only", "HEAD")
        # Tightening accepts nothing new, and then blocks the way back from an improvement.
        require_verdict(program, accepted, now, "--baseline", BASELINE, "--tighten-baseline")
        require_verdict(program, accepted, now, "--baseline", BASELINE)
        if all(amount <= accepted.get(way, ()) for way, amount in now.items()):
            program.write(FILE, first.text())
            require_verdict(program, now, accepted, "--baseline", BASELINE)


GENERATED = [Trial(seed) for seed in seeds(30)]
