"""Reads the list of bugs that no test needs to catch."""
from pathlib import Path

from .bugs import find_bugs

HARMLESS = "tests/tools/mutants/harmless.txt"


def parse_harmless(text: str) -> dict[str, str]:
    """Returns the reason for each key. Exits if one has none."""
    reasons: dict[str, str] = {}
    lines: dict[str, int] = {}
    key = ""
    for number, line in enumerate(text.splitlines(), 1):
        if not line.strip() or line.startswith("#"):
            continue
        if not line[0].isspace():
            key = line.rstrip()
            if key in reasons:
                raise SystemExit(f"{HARMLESS}:{number}:1: line {lines[key]} already has this bug; remove one of them")
            reasons[key], lines[key] = "", number
        elif key:
            reasons[key] = f"{reasons[key]} {line.strip()}".lstrip()
        else:
            raise SystemExit(f"{HARMLESS}:{number}:1: this reason has no bug; write the bug above it, without indentation")
    for key, reason in reasons.items():
        if not reason:
            raise SystemExit(f"{HARMLESS}:{lines[key]}:1: say why this bug is harmless, on an indented line below it")
    return reasons


def vanished_keys(top: Path, keys: list[str]) -> list[str]:
    """Returns the keys whose code is gone."""
    files = {key.split()[0] for key in keys}
    present = {bug.key for file in files if (top / file).is_file() for bug in find_bugs(file, (top / file).read_text())}
    return [key for key in keys if key not in present]
