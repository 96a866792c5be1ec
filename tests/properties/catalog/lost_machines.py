"""With every machine that holds its data killed, no self-hosted service is safe."""
import json

from runner.fast_yaml import parse_yaml
from runner.program import TOP, Miss, Program

HEAD = "faultline: 1\nlevels: [zone, node]\ntopology: {a: [a1, a2, a3, a4], b: [b1, b2, b3, b4], c: [c1, c2]}\n"
LAYOUTS = ["a1", "a1 b1", "a1 b1 b2", "a1 b1 c1", "a1 a2 b1 b2", "a1 a2 a3 b1 b2 b3"]
CATALOG = {path.stem: parse_yaml(path.read_text(encoding="utf-8")) for path in sorted((TOP / "src/systems").glob("*.yaml"))}


def is_managed(name):
    return name in CATALOG and ("managed" in CATALOG[name].get("keywords", []) or is_managed(CATALOG[name].get("like")))


class Trial:
    why = "Data that is lost with all zones is also lost with the listed machines in them."

    def __init__(self, system):
        self.name, self.system = f"lost-machines-{system}", system

    def check(self, program: Program) -> None:
        def is_safe(killed):
            return all(g["data"] == "safe" for g in json.loads(program.run("whatif", "f.yaml", "kill", *killed, "--format=json").out)["groups"])

        for machines in map(str.split, LAYOUTS):
            program.write("f.yaml", f"{HEAD}services: {{s: {{system: {self.system}, replicas: [{', '.join(machines)}]}}}}\n")
            if "error[FL0" in program.run("check", "f.yaml").out:  # the system has no such layout
                continue
            if is_safe(machines) and not is_safe("abc"):
                raise Miss(f"its data is safe without {machines}")


SWEEP = [Trial(name) for name, system in CATALOG.items() if "about" in system and name != "external" and not is_managed(name)]
