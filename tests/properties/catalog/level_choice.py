"""Goes through all built-in systems, and checks which level each takes for its datacenters."""
import json
import re
from typing import Any

from properties.catalog.products import FOLDER, SYSTEMS
from runner.program import Miss, Program

FILE = "levels.yaml"
REGIONS = {"us": "abc", "eu": "def"}
FACTS = "writes", "reads", "data", "permanent_loss"
WITH_LEVEL = [system for system in SYSTEMS if "    above: [" in (FOLDER / f"{system}.yaml").read_text(encoding="utf-8")]


def write(program: Program, services: dict[str, dict[str, Any]], building: str = "") -> None:
    """`building` is the name of a level with one domain in each zone."""
    def inside(zone: str) -> Any:
        machines = [f"{zone}{number}" for number in (1, 2, 3)]
        return {f"in-{zone}": machines} if building else machines

    topology = {region: {zone: inside(zone) for zone in zones} for region, zones in REGIONS.items()}
    lines = "".join(f"  {name}: {json.dumps(service)}\n" for name, service in services.items())
    levels = [level for level in ("region", "az", building, "node") if level]
    program.write(FILE, f"services:\n{lines}faultline: 1\nlevels: {levels}\ntopology: {json.dumps(topology)}\n")


def after(program: Program, domain: str) -> dict[str, Any]:
    result = program.run("whatif", FILE, "kill", domain, "--format", "json")
    if not result.out:
        raise Miss(result.err)
    return dict(json.loads(result.out))


def facts(answer: dict[str, Any]) -> dict[str, list[Any]]:
    return {f"{shard['service']}/{shard['name']}": [shard[fact] for fact in FACTS] for shard in answer["groups"]}


def catalog(replicas: str) -> dict[str, dict[str, Any]]:
    return {system: {"system": system, "replicas": replicas.split()} for system in SYSTEMS}


class BuildingsAddNothing:
    why = "A level with one building in each zone adds no information, so no system's result changes."

    def __init__(self, building: str, replicas: str) -> None:
        self.building, self.replicas = building, replicas
        self.name = f"level-{building}-adds-nothing-to-{replicas.replace(' ', '-')}"

    def check(self, program: Program) -> None:
        write(program, catalog(self.replicas))
        plain = facts(after(program, "a"))
        write(program, catalog(self.replicas), self.building)
        built = facts(after(program, "a"))
        if len(plain) < len(SYSTEMS):
            raise Miss(f"only {len(plain)} results")
        if changed := {name: (plain[name], built.get(name)) for name in plain if plain[name] != built.get(name)}:
            raise Miss(str(changed))


class LevelIsShown:
    name = "chosen-level-is-shown"
    why = "`explain FILE` has the level of each system that chooses one, and writing it out changes nothing."

    def check(self, program: Program) -> None:
        def shown() -> list[tuple[str, str, str]]:
            section = program.run("explain", FILE).out.partition("depend on the topology:\n")[2].partition("\n\n")[0]
            return re.findall(r"(?m)^  (\S+) .*?(\w+): (\w+)(?: \(set in the file\))?$", section)

        services = catalog("a1 a2 b1 b2 c1 c2 d1 d2 e1 e2 f1 f2")
        write(program, services, "dc")
        chosen, before = shown(), facts(after(program, "a"))
        if missing := set(WITH_LEVEL) - {system for system, _, _ in chosen}:
            raise Miss(f"no level for {missing}")
        for system, key, level in chosen:
            services[system][key] = level
        write(program, services, "dc")
        if shown() != chosen or facts(after(program, "a")) != before:
            raise Miss(f"writing out {chosen} changes the answer")


CASES = [BuildingsAddNothing("dc", "a1 b1 c1"), BuildingsAddNothing("site", "a1 a2 b1 b2 c1 c2"),
         BuildingsAddNothing("building", "a1 b1 c1 d1 e1 f1"), LevelIsShown()]
