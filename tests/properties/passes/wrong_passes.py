"""Laws that no exception breaks: a time limit accepts no loss without a limit, and an unrelated service settles no doubt."""
import json
import random
import re
from pathlib import Path

import yaml

from properties.commands.mixed_placements import Placement, text_of
from runner.program import Miss, Program, seeds

CATALOG = Path(__file__).parents[3] / "src/systems"
SYSTEMS = [path.stem for path in sorted(CATALOG.glob("*.yaml")) if "\nabout:" in "\n" + path.read_text()]
TOPOLOGY = {zone: [f"{zone}{n}" for n in (1, 2, 3)] for zone in "abc"}
LAYOUTS = [["a1", "b1"], ["a1", "b1", "c1"], ["a1", "a2", "b1"], ["a1", "b1", "c1", "a2", "b2"]]
# Settings that change what happens in a partition. A system that lacks one refuses the file.
SETTINGS = [{}, {"failover": "auto"}, {"failover": "auto", "fencing": "quorum"}, {"appendonly": "yes"},
            {"appendonly": "yes", "min-replicas-to-write": 1}, {"pc.ignore_sb": True}, {"unclean.leader.election.enable": True}]
LIMITS = [{}, {"rpo": "100h"}, {"may_lose": "100h"}, {"rpo": "100h", "rto": "100h"}]


def write(program, services, head=None):
    program.write("f.yaml", text_of({**(head or {"faultline": 1, "levels": ["zone", "host"], "topology": TOPOLOGY}), "services": services}))


def findings(program):
    """Returns the errors and warnings of f.yaml."""
    files = json.loads(program.run("check", "f.yaml", "--format", "json").out)["files"]
    return [found for file in files for found in file["diagnostics"] if found["severity"] != "note"]


def verdict(program):
    """Returns the exit status of `check` for f.yaml. A refusal must have its reason, so that it can't excuse a law by accident."""
    result = program.run("check", "f.yaml", "--quiet")
    if bool(result.status) != bool(re.search(r"(error|warning)\[FL\d", result.out + result.err)):
        raise Miss(f"the exit status {result.status} doesn't agree with the findings")
    return result.status


def require_limited_loss(program, names, domains):
    for domain in domains:
        for shard in json.loads(program.run("whatif", "f.yaml", "isolate", domain, "--format", "json").out)["groups"]:
            if shard["service"] in names and shard["data"] != "safe" and shard["rpo_s"] is None:
                raise Miss(f"check passes, but {shard['name']} loses data without a limit if {domain} is isolated")


class LimitsOfSystem:
    why = "If `check` passes, isolating a domain in which data must survive loses nothing without a limit, except with `may_lose: all`."

    def __init__(self, system):
        self.system, self.name = system, f"limited-loss-{system}"

    def check(self, program: Program) -> None:
        r = random.Random(self.system)
        for settings in SETTINGS:
            for replicas in LAYOUTS[:3]:
                limits = r.choice(LIMITS[1:])
                survive = ["zone"] if "rto" in limits else {"data": ["zone"]}
                write(program, {"s": {"system": self.system, "replicas": replicas, "survive": survive, **settings, **limits}})
                status = verdict(program)
                if status > 1:
                    break
                if not status:
                    require_limited_loss(program, ["s"], "ab")


class LimitsOfMixedFile:
    why = LimitsOfSystem.why

    def __init__(self, seed):
        self.seed, self.name = seed, f"limited-loss-{seed}"

    def check(self, program: Program) -> None:
        r = random.Random(self.seed)
        placement = Placement(r)
        plain = {name: {key: value for key, value in s.items() if key not in ("survive", "rpo", "rto", "may_lose", "anti_affinity", "apart_from")}
                 for name, s in placement.services.items()}
        for name in plain:
            for level in placement.used_levels[:3]:
                required = {"survive": {"data": [level]}, **r.choice(SETTINGS[:2]), **r.choice(LIMITS[:3])}
                write(program, {**plain, name: plain[name] | required}, placement.doc)
                if not verdict(program):
                    require_limited_loss(program, [name], [domain for domain in placement.named[level] if domain != "unknown"][:6])


def kinds_of_neighbors(system):
    """Returns the system itself, and those that its definition expects beside it."""
    definition = yaml.load((CATALOG / f"{system}.yaml").read_text(), getattr(yaml, "CBaseLoader", yaml.BaseLoader))
    expected = [name for premise in definition.get("assumes", []) if isinstance(premise, dict) and "service" in premise
                for name in [premise.get("system", system), *premise.get("also", [])]]
    return [system, system, *expected, *(kinds_of_neighbors(definition["like"])[2:] if definition.get("like") in SYSTEMS else [])]


def tells_about(added, service):
    """A Redis Cluster without masters is told to list them, and a host is in only one Proxmox cluster."""
    return (service["system"], added["system"]) in (("redis-cluster", "redis-cluster-masters"), ("valkey-cluster", "redis-cluster-masters"),
                                                    ("proxmox-ha", "proxmox-ha"))


def require_same_failures(program, services, added, head=None):
    """Adds a service without dependencies."""
    write(program, services, head)
    before = findings(program)
    if any(found["code"] < "FL100" for found in before):
        return
    write(program, {**services, "added": added}, head)
    after = findings(program)
    for found in before if not any(found["code"] < "FL100" for found in after) else []:
        name = found.get("service")
        if name in services and name not in [other.get("service") for other in after] and not tells_about(added, services[name]):
            raise Miss(f"{json.dumps(added)} ends {found['code']} for {found['service']}: {found['message']}")


class NeighborsOfSystem:
    why = "If `check` fails for a service, it still does beside one that has no dependency to or from it."

    def __init__(self, system):
        self.system, self.name = system, f"unrelated-service-{system}"

    def check(self, program: Program) -> None:
        r = random.Random(self.system)
        for kind in [*dict.fromkeys(kinds_of_neighbors(self.system)), self.system, r.choice(SYSTEMS)]:
            for replicas in LAYOUTS[:3]:
                service = {"system": self.system, "replicas": replicas, "survive": ["zone"], "may_lose": "all"}
                places = [r.choice(replicas), *r.choice([["b2", "c1"], ["b3", "c3"], ["c2", "c3"]])]
                require_same_failures(program, {"s": service}, {"system": kind, "replicas": list(dict.fromkeys(places))})


class NeighborsInMixedFile:
    why = NeighborsOfSystem.why

    def __init__(self, seed):
        self.seed, self.name = seed, f"unrelated-service-{seed}"

    def check(self, program: Program) -> None:
        r = random.Random(self.seed)
        placement = Placement(r)
        for service in placement.services.values():
            kind = r.choice(kinds_of_neighbors(service["system"])) if service["system"] in SYSTEMS else service["system"]
            require_same_failures(program, placement.services, {"system": kind, "replicas": placement.replicas(3, False)}, placement.doc)


SWEEP = [law(system) for law in (LimitsOfSystem, NeighborsOfSystem) for system in SYSTEMS]
GENERATED = [law(seed) for law in (LimitsOfMixedFile, NeighborsInMixedFile) for seed in seeds(80)]
