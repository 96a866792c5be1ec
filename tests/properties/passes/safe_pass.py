"""Laws about a pass of `check`: it needs no option, and names the risk of lag wherever the engine shows one."""
import itertools
import json
import random
import re
from pathlib import Path
from xml.etree import ElementTree

from properties.commands.mixed_placements import Placement, text_of
from runner.program import Miss, Program, seeds

REQUIREMENTS = "survive", "rpo", "rto", "anti_affinity", "apart_from", "may_lose"
FORMATS = "json gcc github gitlab sarif junit xunit checkstyle rdjson".split()
GRAVE = re.compile(r'(?i)\b(error|warning|major|minor)"|: (error|warning): |^::(error|warning)|<failure', re.M)
SYSTEMS = sorted(path.stem for path in (Path(__file__).parents[3] / "src/systems").glob("*.yaml"))


def expect(holds, what):
    if not holds:
        raise Miss(what)


class PassMeansMet:
    why = "If `check` exits with 0 and nothing is accepted, no requirement is missed or in doubt, in any format."

    def __init__(self, seed):
        self.seed, self.name = seed, f"pass-means-met-{seed}"

    def documents(self):
        """Yields the file, and one for each service in which only that has requirements, because more of those pass."""
        doc = Placement(random.Random(self.seed)).doc
        yield doc
        for kept in doc["services"] if len(doc["services"]) > 1 else ():
            yield {**doc, "services": {name: {key: value for key, value in s.items() if name == kept or key not in REQUIREMENTS}
                                       for name, s in doc["services"].items()}}

    def check(self, program: Program) -> None:
        for doc in self.documents():
            program.write("f.yaml", text_of(doc))
            result = program.run("check", "f.yaml", "--verbose")
            verdict = result.out.splitlines()[-1]
            expect(verdict.startswith("failed: " if result.status else "passed: "), "the verdict contradicts the exit status")
            if not result.status:
                expect(not re.search(r"(?m)^  [✕?] \S+ .*  ", result.out.partition("If one fails")[0]), "a row isn't met")
                expect(not re.search("in doubt|missed", verdict), "the verdict of a pass has a fault")
                self.check_formats(program)

    def check_formats(self, program):
        reports = [word for form in FORMATS for word in ("--format", f"{form}=report.{form}")]
        expect(not program.run("check", "f.yaml", "--quiet", *reports).status, "another format fails")
        for form in FORMATS:
            text = Path(program.folder, f"report.{form}").read_text()
            if form == "sarif":  # which also describes the rules
                text = json.dumps(json.loads(text)["runs"][0]["results"])
            expect(not GRAVE.search(text), f"{form} has a finding")
        for skipped in ElementTree.parse(Path(program.folder, "report.junit")).iter("skipped"):
            expect("trust" in skipped.get("message"), "a test is skipped")


class LagIsNamed:
    why = "FL408 is reported exactly if some replicas can fall behind, and writes are lost when they return as a zone fails."
    ZONES = "abc"

    def __init__(self, system):
        self.system, self.name = system, f"lag-is-named-{system}"

    def loses_writes(self, program, zones):
        """Tries each failure with each set of the other replicas out of sync."""
        for failed in zones:
            others = [zone for zone in zones if zone != failed]
            for behind in (" ".join(some) for n in (1, 2) for some in itertools.combinations(others, n)):
                if self.shard(program, f"kill {behind}")["writes"] == "yes":
                    if self.shard(program, f"kill {behind} then kill {failed} then heal {behind}")["data"] != "safe":
                        return True
        return False

    def shard(self, program, steps):
        return json.loads(program.run("whatif", "f.yaml", *steps.split(), "--format", "json").out)["groups"][0]

    def check(self, program: Program) -> None:
        for replicas in ["a", "b"], ["a", "b", "c"], ["a", "b", {"at": "c", "role": "arbiter"}]:
            service = {"system": self.system, "replicas": replicas, "survive": {"data": ["node"]}}
            program.write("f.yaml", json.dumps({"faultline": 1, "levels": ["node"], "topology": list(self.ZONES), "services": {"s": service}}))
            found = json.loads(program.run("check", "f.yaml", "--format", "json").out)["files"][0]["diagnostics"]
            if any(one["severity"] == "error" for one in found):
                continue
            if "witness" in program.run("sql", "f.yaml", "SELECT role FROM replicas").out:
                continue  # it keeps the writes that another replica lacks
            is_named = any(one["code"] == "FL408" for one in found)
            expect(is_named == self.loses_writes(program, self.ZONES[:len(replicas)]), f"FL408 is {is_named} for {replicas}")


# Failures alone can't show the lag of these. Aurora's copies are in its volume, not on its instances. In the others, enough failures to leave
# one copy in sync also end the quorum, although a slow replica would drop out without that.
LAG_WITHOUT_FAILURES = "aurora-global-instances", "elasticsearch", "opensearch", "sqlserver-ag", "stretch-cluster"

GENERATED = [*map(PassMeansMet, seeds(60))]
SWEEP = [LagIsNamed(system) for system in SYSTEMS if system not in LAG_WITHOUT_FAILURES]
