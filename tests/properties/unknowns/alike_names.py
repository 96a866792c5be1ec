"""Compares the answers about pve1 and pve1.example.com with those for one hypervisor, and for two."""
import json
import random

from runner.program import Miss, Program, seeds

RULES = ["survive: [hypervisor]", "survive: [zone]", "survive: [vm]", "survive: [shared]", "survive: [hypervisor + vm]",
         "anti_affinity: {hypervisor: 1}", "apart_from: {other: hypervisor}", "needs: [other], survive: [hypervisor]"]
STEPS = ["drain pve1", "kill pve1", "kill pve2", "drain pve3", "kill fra", "kill v1", "kill feed", "drain pve1 pve3"]


class Readings:
    why = "A pass or a yes needs both readings. If they both allow it, there is no doubt."

    def __init__(self, seed: int) -> None:
        self.name = f"alike-names-{seed}"
        draw = random.Random(seed)
        machines = draw.sample([f"v{i}" for i in range(1, 9)], draw.choice([2, 3, 3, 5]))
        self.spelling = draw.choice(["pve1.example.com", "pve1.lan", "PVE1", "pve1."])
        self.services = (f"services:\n  db: {{system: {draw.choice(['etcd', 'stateless'])}, replicas: [{', '.join(machines)}], "
                         f"{draw.choice(RULES)}}}\n  other: {{system: stateless, replicas: [v{draw.randint(1, 8)}, v8], survive: none}}\n")

    def allowed(self, program: Program, hosts: str) -> list[bool]:
        program.write("f.yaml", f"faultline: 1\nlevels: [zone, hypervisor, vm]\ntopology:\n  fra: {{{hosts}, pve2: [v5]}}\n"
                                "  ams: {pve3: [v6], pve4: [v7]}\n  lon: {pve5: [v8]}\n"
                                "shared: {feed: {members: [pve1]}, others: {members: [pve3]}}\n" + self.services)
        result = json.loads(program.run("check", "f.yaml", "--format=json").out)
        codes = {d["code"] for d in result["files"][0]["diagnostics"] if d["severity"] != "note"}
        if any(code < "FL100" for code in codes):
            raise Miss("the file is invalid")
        return [not codes] + [program.run("can", "f.yaml", *step.split()).status == 0 for step in STEPS]

    def check(self, program: Program) -> None:
        one = self.allowed(program, "pve1: [v1, v2, v3, v4]")
        two = self.allowed(program, "pve1: [v1, v2], pve9: [v3, v4]")
        alike = self.allowed(program, f"pve1: [v1, v2], {self.spelling}: [v3, v4]")
        for question, with_one, with_two, got in zip(["check", *STEPS], one, two, alike):
            if got != (with_one and with_two):
                raise Miss(f"'{question}' should be {'refused' if got else 'allowed'}")


GENERATED = [Readings(seed) for seed in seeds(100)]
