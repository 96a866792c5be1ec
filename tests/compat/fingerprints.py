"""Findings that a baseline can hold keep the fingerprints that they were released with.

Each line of tests/compat/released/findings.jsonl has `files`, the arguments of `check`, and the `findings`: a code and the first
16 digits of its fingerprint. Only append to the list. A finding that was wrong gets a line in
tests/compat/released/corrected.
"""
import json
import re
import shutil
from pathlib import Path
from typing import Any

from runner.program import Miss, Program

RELEASED = Path(__file__).resolve().parent / "released"
RECORDS = [json.loads(line) for line in (RELEASED / "findings.jsonl").read_text(encoding="utf-8").splitlines()]
CORRECTED = set(re.findall(r"^([0-9a-f]{16}) \S", (RELEASED / "corrected").read_text(encoding="utf-8"), re.MULTILINE))
FILES = re.findall(r"(?m)^([^#\s]+).*\n((?:\t.*\n)*)", (RELEASED / "fingerprints").read_text(encoding="utf-8"))
RECORDED_IN = "tests/released"  # a fingerprint depends on the path of its file
FILE_ERROR = r"FL0\d\d +error"  # no baseline can hold one
AT_WORK_LIMIT = "FL411"


def lost_findings(program: Program, record: dict[str, Any]) -> list[str]:
    for name, text in record["files"].items():
        path = Path(program.folder, name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text.encode(errors="surrogateescape"))
    if any(finding.startswith(AT_WORK_LIMIT) for finding in record["findings"]):
        program.environment["FAULTLINE_WORK_DIVISOR"] = "100"
    _, out, _ = program.run("check", "--format", "gitlab", *record["check"])
    found = {f"{finding['check_name']} {finding['fingerprint'][:16]}" for finding in json.loads(out or "[]")}
    return [finding for finding in record["findings"] if finding not in found and finding[-16:] not in CORRECTED]


class Record:
    why = "With another fingerprint, GitHub and GitLab reopen an alert that was dismissed."

    def __init__(self, line: int) -> None:
        self.record, self.name = RECORDS[line - 1], f"fingerprints-of-line-{line}"

    def check(self, program: Program) -> None:
        if lost := lost_findings(program, self.record):
            raise Miss("these are gone: " + ", ".join(lost))


class ReleasedFile:
    why = "released/fingerprints lists the findings of each file beside it. A reworded finding keeps its old text as identity."

    def __init__(self, file: str, findings: str) -> None:
        self.file, self.name = file, f"fingerprints-of-{Path(file).stem}"
        self.findings = {tuple(line.split()[:2]) for line in findings.splitlines()}

    def check(self, program: Program) -> None:
        shutil.copytree(RELEASED, Path(program.folder, RECORDED_IN))
        program.environment["CI_PROJECT_DIR"] = "."
        sarif, gitlab = (json.loads(program.run("check", "--format", form, f"{RECORDED_IN}/{self.file}").out) for form in ("sarif", "gitlab"))
        found = {(one["ruleId"], one["partialFingerprints"]["faultlineFinding/v1"][:16]) for one in sarif["runs"][0]["results"]}
        found &= {(one["check_name"], one["fingerprint"][:16]) for one in gitlab}
        if lost := [f"{code} {digits}" for code, digits in sorted(self.findings - found) if digits not in CORRECTED]:
            raise Miss("these are gone: " + ", ".join(lost))


class EveryCodeIsRecorded:
    name = "fingerprints-of-every-code"
    why = "Only a recorded fingerprint is protected."

    def check(self, program: Program) -> None:
        codes = set(re.findall(rf"^(?!{FILE_ERROR})FL\d+", program.run("rules")[1], re.MULTILINE))
        recorded = {finding.split()[0] for record in RECORDS for finding in record["findings"]}
        if not codes:
            raise Miss("'faultline rules' lists no code")
        if missing := codes - recorded:
            raise Miss(f"findings.jsonl has no case for {', '.join(sorted(missing))}")


VALID_LINES = [line for line, record in enumerate(RECORDS, 1) if any(finding[-16:] not in CORRECTED for finding in record["findings"])]
CASES = [*map(Record, VALID_LINES), *(ReleasedFile(*entry) for entry in FILES), EveryCodeIsRecorded()]
