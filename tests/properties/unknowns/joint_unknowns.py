"""Laws about services that several unknowns reach, on small random files.

Each file has a machine of unknown zone, and systems that raise unknowns of their own, such as the number of copies.
"""
import itertools
import json
import os
import random
import re
from dataclasses import dataclass, field, replace

from runner.program import Miss, Program, Skip, seeds

SYSTEMS = """etcd stateless primary-standby sync-standby patroni redis-sentinel mongodb kafka galera cassandra elasticsearch
             cockroachdb cockroachdb tikv tikv rabbitmq-quorum vault""".split()
ZONES = "abcde"
DOUBT = r"doubt|can't tell|unknown"
# Each stops under one unknown alone if its zone fails.
STRANGERS = ["{{system: etcd, replicas: [{0}1, u1, {1}1], survive: [zone]}}",
             "{{system: tikv, replicas: [{0}1, {0}2, {1}1, {2}1, {3}1], survive: [zone]}}"]


@dataclass(frozen=True)
class Estate:
    services: dict[str, str]
    failed: str = "a"
    zone_of_u1: str = "unknown"
    doubts: list[str] = field(default_factory=list)

    def text(self) -> str:
        zones = {zone: [f"{zone}1", f"{zone}2"] for zone in ZONES}
        zones.setdefault(self.zone_of_u1, []).append("u1")
        topology = ", ".join(f"{zone}: [{', '.join(nodes)}]" for zone, nodes in zones.items())
        lines = ["faultline: 1", "levels: [zone, node]", f"topology: {{{topology}}}", "services:"]
        lines += [f"  {name}: {service}" for name, service in self.services.items()]
        return "\n".join(lines + ["doubts:"] * bool(self.doubts) + [f"  {doubt}" for doubt in self.doubts]) + "\n"

    def run(self, program: Program, command: str, *arguments: str) -> tuple[int, str]:
        program.write("f.yaml", self.text())
        program.transcript = self.text()
        return program.run(command, "f.yaml", *arguments)[:2]

    def passes(self, program: Program, *options: str) -> bool:
        return self.run(program, "check", "--fail-on=warning", *options)[0] == 0

    def kill(self, program: Program, command: str, *options: str) -> str:
        return self.run(program, command, "kill", self.failed, *options)[1]

    def deciding(self, program: Program, command: str, *options: str) -> set[str]:
        answer = json.loads(self.kill(program, command, "--format", "json", *options))
        return {doubt["id"] for doubt in answer.get("doubts", ()) if doubt.get("decides")}


def draw(seed: int) -> Estate:
    rng = random.Random(seed)
    services = {}
    for i in range(rng.choice([1, 1, 2])):
        nodes = rng.sample([f"{zone}1" for zone in ZONES], rng.choice([2, 4, 4, 5])) + ["u1"]
        needs = ", needs: [s0]" if i and rng.random() < 0.5 else ""
        services[f"s{i}"] = f"{{system: {rng.choice(SYSTEMS)}, replicas: [{', '.join(nodes)}], survive: [zone]{needs}}}"
    return Estate(services, rng.choice("abc"))


def headline(output: str) -> str:
    return " ".join(output.split("\n\n")[0].split())


def facts(program: Program, estate: Estate) -> None:
    """If a file passes, or allows a step, while a machine's zone is unknown, it does with that machine in each zone."""
    passes, allows = estate.passes(program), estate.kill(program, "can").startswith("yes")
    for zone in ZONES:
        stated = replace(estate, zone_of_u1=zone)
        if passes and not stated.passes(program):
            raise Miss(f"it only passes while the zone of u1 is unknown, not in {zone}")
        if allows and not stated.kill(program, "can").startswith("yes"):
            raise Miss(f"the step is only allowed while the zone of u1 is unknown, not in {zone}")


def can(program: Program, estate: Estate) -> None:
    """If `can` can't tell about a kill, `whatif` doesn't call it harmless without a word."""
    if "can't tell" in headline(estate.kill(program, "can")) and not re.search(DOUBT + "|^outage|^data loss", estate.kill(program, "whatif")):
        raise Miss("only 'can' has a doubt")


def timeline(program: Program, estate: Estate) -> None:
    """If the headline of `whatif` has a doubt, so has the step in the Timeline."""
    if os.environ.get("NOTUI"):
        raise Skip("this build has no explorer")
    if not re.search("doubt|can't tell", headline(estate.kill(program, "whatif"))):
        return
    step = re.search(rf"kill {estate.failed} +here(.*)", estate.kill(program, "render", "--panel", "timeline", "--size", "200x30"))
    if not step or not re.search(DOUBT, step[1]):
        raise Miss("the Timeline lacks the doubt")


def forecast(program: Program, estate: Estate) -> None:
    """If `whatif` can't tell what the failure of a zone does to a lone service, its tolerance is in doubt."""
    alone = replace(estate, services={"s0": estate.services["s0"]})
    if "can't tell" not in headline(alone.kill(program, "whatif")):
        return
    service = json.loads(alone.run(program, "check", "--format", "json")[1])["files"][0]["services"][0]
    if "zone" not in service.get("tolerance_in_doubt", ()) and service["tolerance"]["writes"]["zone"] > 0:
        raise Miss("the forecasts lack the doubt")


def doubted_requirements(program: Program, estate: Estate) -> set[str]:
    table = estate.run(program, "check", "--verbose")[1]
    return {name for name in estate.services if re.search(rf"(?m)^ +\? {name} ", table)}


def stranger(program: Program, estate: Estate) -> None:
    """Adding an unrelated service never removes a doubt."""
    others = [zone for zone in ZONES if zone != estate.failed]
    for service in STRANGERS:
        larger = replace(estate, services={"other": service.format(estate.failed, *others), **estate.services})
        for command in (["can", "--pause=5m"], ["whatif"]):  # a pause would be a plain no
            if lost := estate.deciding(program, *command) - larger.deciding(program, *command):
                raise Miss(f"'{command[0]}' no longer names {', '.join(sorted(lost))}")
        if lost := doubted_requirements(program, estate) - doubted_requirements(program, larger):
            raise Miss(f"'check' no longer doubts {', '.join(sorted(lost))}")


def subsets(program: Program, estate: Estate) -> None:
    """Settling some unknowns with --assume never raises a doubt: no unknown hides the harm of others."""
    rng = random.Random(estate.text())
    doubts = [f"state-{node}: {{text: {node} may be down, reading: state, machines: [{node}]}}"
              for node in rng.sample(["b1", "c1", "d1", "e1"], rng.choice([0, 1, 2]))]
    estate = replace(estate, doubts=doubts)
    ids = ["unknown-zone", *(doubt.split(":")[0] for doubt in doubts)]
    allows, is_clear = estate.kill(program, "can").startswith("yes"), not estate.deciding(program, "whatif")
    for settled in itertools.chain.from_iterable(itertools.combinations(ids, n + 1) for n in range(len(ids))):
        options = [f"--assume={name}" for name in settled]
        if allows and not estate.kill(program, "can", *options).startswith("yes"):
            raise Miss("the step is only allowed while more is unknown")
        if is_clear and estate.deciding(program, "whatif", *options):
            raise Miss("'whatif' only has no doubt while more is unknown")


class Law:
    def __init__(self, law, name: str, estate: Estate) -> None:
        self.name, self.why = f"joint-unknowns-{law.__name__}-{name}", law.__doc__
        self.law, self.estate = law, estate

    def check(self, program: Program) -> None:
        if not self.estate.kill(program, "whatif"):
            raise Miss("there is no answer to compare with")
        self.law(program, self.estate)


LAWS = [facts, can, timeline, forecast, stranger, subsets]
FIVE_NODES = {system: Estate({"s0": f"{{system: {system}, replicas: [b1, a1, c1, d1, u1], survive: [zone]}}"})
              for system in ("cockroachdb", "cassandra", "elasticsearch", "tikv", "rabbitmq-quorum", "redis-sentinel")}
CASES = [Law(law, system, estate) for law in LAWS for system, estate in FIVE_NODES.items()]
GENERATED = [Law(law, str(seed), draw(seed)) for law in LAWS for seed in seeds(100)]
