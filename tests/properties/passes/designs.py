"""Designs by readers who knew only the manual: the sound ones pass, and no broken one does."""
import json
from pathlib import Path

from runner.fast_yaml import parse_yaml
from runner.program import Miss, Program

CORPUS = Path(__file__).parents[2] / "fixtures/designs/designs.yaml"


class Design:
    def __init__(self, name, entry):
        self.name, self.entry = f"design-{name}", entry
        self.why = entry.get("sound") or entry["broken"]

    def check(self, program: Program) -> None:
        program.write("design.yaml", "faultline: 1\n" + self.entry["file"])
        result = program.run("check", "design.yaml", "--fail-on=warning", "--format=json")
        findings = json.loads(result.out)["files"][0]["diagnostics"]
        codes = sorted({found["code"] for found in findings if found["severity"] != "note"})
        if "broken" in self.entry and not result.status:
            raise Miss("a broken design passes")
        if codes != self.entry.get("gets", []) or bool(codes) != bool(result.status):
            raise Miss(f"it gets {codes}, with the exit status {result.status}")


CASES = [Design(*item) for item in parse_yaml(CORPUS.read_text(encoding="utf-8")).items()]
