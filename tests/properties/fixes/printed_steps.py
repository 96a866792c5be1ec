"""Each plan for a product names its manual, and each printed synchronous_standby_names keeps commits working."""
import json
import random
import re

import yaml

from properties.passes.passed import ambiguous, catalog_file
from runner.program import Miss, Program, seeds
from properties.fixes.saved_plans import read

HEAD = {"faultline": 1, "levels": ["zone", "host"], "topology": {zone: [f"{zone}{i}" for i in range(1, 5)] for zone in "abc"}}
PATTERNS = "raft consensus container-cluster control-plane primary-backup primary-standby multi-master load-balancer stateless keepalived powerdns"
DRILLED = "etcd kafka mongodb postgres-sync postgres-patroni redis-sentinels zookeeper"


class Manuals:
    why = "Real servers have passwords, TLS and slots that no drill has. Only a pattern or a kind of server has no manual."

    def __init__(self, system):
        self.system, self.name = system, f"manual-of-{system}"

    def check(self, program: Program) -> None:
        for name in [self.system, *catalog_file(self.system).get("names", [])]:
            replicas = ["a1"] if self.system == "primary-backup" else ["a1", "b1", "c1"]
            program.write("f.yaml", json.dumps({**HEAD, "services": {"s": {"system": name, "replicas": replicas}}}))
            plan = program.run("suggest", "f.yaml", "--after", "kill a1").out
            if "move s from a1" not in plan or plan.count("see: ") != (name not in ambiguous("without_manual")):
                raise Miss(f"{name}: {plan}")


class StandbyLists:
    why = "Whoever leads after a step has enough listed standbys, and the last list has the synchronous standbys of the saved file, in order."

    def __init__(self, seed):
        self.name, self.seed = f"standby-lists-{seed}", seed

    def check(self, program: Program) -> None:
        rng = random.Random(self.seed)
        members = rng.sample(["a1", "a2", "a3", "b1"], rng.randint(2, 3))
        listed = members[rng.randint(0, 1):rng.randint(2, len(members))]
        needed = rng.randint(1, len(set(listed) - {members[0]}))
        service = {"system": "postgres-sync", "replicas": members, "anti_affinity": {"zone": 1}, "apart_from": {"ci": "host"},
                   "synchronous_standby_names": f"{rng.choice(['FIRST', 'ANY'])} {needed} ({', '.join(listed)})"}
        others = {"ci": {"system": "stateless", "replicas": [rng.choice(members)]}}
        program.write("f.yaml", yaml.safe_dump({**HEAD, "services": {**others, "s": service}}, sort_keys=False))
        plan = program.run("suggest", "f.yaml").out
        if not plan:
            raise Miss("suggest prints nothing")
        primary, names = members[0], listed
        for old, new, how in re.findall(r"move s from (\w+) to (\w+).*((?:\n +[a-z]+: .*)*)", plan):
            members = [new if member == old else member for member in members]
            if old != primary and old not in names:
                continue
            values = re.findall(rf"to '(?:FIRST|ANY) {needed} \((.*?)\)'", how)
            names = values[0].split(", ") if values else []
            primary = next(iter(names), None) if old == primary else primary
            if new not in names or not set(names) <= set(members) or len(set(names) - {primary}) < needed:
                raise Miss(f"after the move from {old}, commits wait for {names}")
        result = program.run("suggest", "f.yaml", "--write").out
        if "would refuse its fix" in result and needed == len(set(listed) - {service["replicas"][0]}):
            # Commits wait for every listed standby, so spreading them lets one more zone stop the writes. `diff` is right to
            # refuse that, and there is no saved list to compare. The plan must have said so.
            if "cost: s then stops" not in plan or "will refuse" not in plan or "planned: move s " in read(program):
                raise Miss(f"a refused move is saved, or hides its cost: {plan}")
            return
        saved = yaml.safe_load(read(program))["services"]["s"]
        leader = saved["replicas"][0]
        if leader != primary and leader not in listed and "list it first" in read(program):
            return      # only an asynchronous standby has stayed, and the marks say what to do if another one leads
        standbys = [name for name in re.findall(r"[abc]\d", saved["synchronous_standby_names"]) if name != leader]
        if standbys != [name for name in names if name != leader]:
            raise Miss(f"the steps end with {names}, and the saved file with {saved}")


CASES = [Manuals("raft"), Manuals("etcd")]
SWEEP = [Manuals(system) for system in f"{PATTERNS} {DRILLED}".split() if system not in ("raft", "etcd")]
GENERATED = [StandbyLists(seed) for seed in seeds(40)]
