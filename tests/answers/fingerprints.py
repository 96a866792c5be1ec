"""Findings of every code keep the fingerprints that they were released with.

Each line of tests/released/findings.jsonl has `files`, the arguments of `check`, and the `findings`: a code and the first
16 digits of its fingerprint. "@2 MiB@" in a file stands for that many letters. Only append to the list. A finding that was
wrong gets a line in tests/released/corrected.
"""
import json
import os
import re
from pathlib import Path
from typing import Any

from program import Miss, Program

RELEASED = Path(__file__).resolve().parent.parent / "released"
RECORDS = [json.loads(line) for line in (RELEASED / "findings.jsonl").read_text(encoding="utf-8").splitlines()]
CORRECTED = set(re.findall(r"^([0-9a-f]{16}) \S", (RELEASED / "corrected").read_text(encoding="utf-8"), re.MULTILINE))
# FL015 takes 30 million values, so only its identity is recorded. The others are no longer reported.
WITHOUT_RECORD = {"FL015", "FL051", "FL421"}


def lost_findings(program: Program, record: dict[str, Any]) -> list[str]:
    for name, text in record["files"].items():
        path = Path(program.folder, name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text.replace("@2 MiB@", "x" * 2**21).encode(errors="surrogateescape"))
    _, out, _ = program.run("check", "--format", "gitlab", *record["check"])
    found = {f"{finding['check_name']} {finding['fingerprint'][:16]}" for finding in json.loads(out or "[]")}
    return [finding for finding in record["findings"] if finding not in found and finding[-16:] not in CORRECTED]


class FingerprintsStay:
    name = "fingerprints-stay"
    why = "With another fingerprint, GitHub and GitLab reopen an alert that was dismissed."

    def check(self, program: Program) -> None:
        lost = [f"line {line}: {finding}" for line, record in enumerate(RECORDS, 1)
                for finding in lost_findings(Program(program.path, os.path.join(program.folder, str(line))), record)]
        if lost:
            raise Miss("findings.jsonl has fingerprints that are gone: " + ", ".join(lost))


class EveryCodeIsRecorded:
    name = "fingerprints-of-every-code"
    why = "Only a recorded fingerprint is protected."

    def check(self, program: Program) -> None:
        codes = set(re.findall(r"^FL\d+", program.run("rules")[1], re.MULTILINE))
        recorded = {finding.split()[0] for record in RECORDS for finding in record["findings"]}
        if differing := codes ^ (recorded | WITHOUT_RECORD):
            raise Miss(f"findings.jsonl and 'faultline rules' differ in {', '.join(sorted(differing))}")


CASES = [FingerprintsStay(), EveryCodeIsRecorded()]
