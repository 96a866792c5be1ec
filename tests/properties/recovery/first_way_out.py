"""A way out begins with bringing the domain back, and what an operator can force is an alternative to that."""
import re

from runner.program import TOP, Miss, Program

PLACEMENT = """faultline: 1
levels: [zone, node]
topology: {left: [n1, n2], right: [n3]}
services:
  db: {system: %s, replicas: [n1, n2, n3]}
%s"""
BESIDE = "  other: {system: single, replicas: [n3]}\n"


class FirstWay:
    def __init__(self, system):
        self.name, self.system = f"first-way-out-{system}", system
        self.why = "A forced quorum that stands first, or without 'or', reads as a step that has to be taken."

    def check(self, program: Program) -> None:
        for more, places in (("", ["left"]), (BESIDE, ["left", "n3"]), ("", ["n1", "n2"])):
            program.write("db.yaml", PLACEMENT % (self.system, more))
            result = program.run("whatif", "db.yaml", "kill", *places)
            text = result.out
            if "db" not in text + result.err:
                raise Miss("whatif neither answers, nor refuses the file")
            if "way out:" not in text or re.search(r"keep .* off on", text):  # its return would lose more
                continue
            ways = text[text.index("way out:"):]
            first = ways.splitlines()[0]
            if "bring back" not in first:
                raise Miss(f"it begins with: {first}")
            if "force a quorum" in ways and not re.search(r"\bor\b", ways[ways.index("bring back"):ways.index("force a quorum")]):
                raise Miss("no 'or' comes before the forced quorum")


SYSTEMS = sorted(path.stem for path in (TOP / "src/systems").glob("*.yaml"))
WRITTEN = ["elasticsearch", "opensearch", "etcd", "cassandra"]
CASES = [FirstWay(system) for system in WRITTEN]
SWEEP = [FirstWay(system) for system in SYSTEMS if system not in WRITTEN]
