"""Notices when a written test of the last release is gone. It compares names, and needs no history."""
import json
import os
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from .program import TESTS, TOP
from .suite import WRITTEN, Entry

RELEASED = TESTS / "compat/released/tests"  # the version, then a name on each line
REMOVED = TESTS / "compat/removed-tests"
REMOVED_HEADER = "# Tests of the last release that are gone or renamed, one on each line: NAME # REASON\n"

C_FUNCTION = re.compile(r"(?m)(?<!#define )\b(?:cmocka_unit_test\w*|TEST|LOW_LIMITS_TEST|IN_FOLDER)\(\s*(?!name,|test,)(\w+)")
C_TABLE_ROW = re.compile(r'(?m)^\t\{(?:\.name =\s+)?"(.+?)(?<!\\)"')
PYTHON_METHOD = re.compile(r"(?m)^ +def (test_\w+)")


def _texts(*patterns: str) -> Iterator[str]:
    return (path.read_text(encoding="utf-8") for pattern in patterns for path in TESTS.glob(pattern))


def names_in_c(source: str) -> list[str]:
    """A file that sets `test_func` makes a test of each row of its tables."""
    return C_FUNCTION.findall(source) + (C_TABLE_ROW.findall(source) if ".test_func" in source else [])


def present_names(entries: Sequence[Entry]) -> list[str]:
    """Names have no file, so that a test can move. A list of generated cases counts as one test."""
    names = [entry.test.name for entry in entries if entry.listed_in == WRITTEN]
    names += {f"{entry.listed_in} of {entry.path.name}" for entry in entries if entry.listed_in != WRITTEN}
    for source in _texts("unit/**/test_*.c", "term/test_*.c"):
        names += names_in_c(source)
    for table in _texts("semantics/engine/*.jsonl"):
        names += filter(None, (json.loads(row).get("name") for row in table.splitlines()))
    for source in _texts("lab/**/test_*.py"):
        names += PYTHON_METHOD.findall(source)
    return sorted(name.strip() for name in names)


def unexplained(released: Iterable[str], present: Iterable[str], removed: str) -> list[str]:
    """Returns the released names that are gone, and have no reason in the text `removed`. Names can repeat."""
    explained = re.findall(r"(?m)^([^#\n].*?) +# +\S", removed)
    return sorted((Counter(released) - Counter(present) - Counter(explained)).elements())


def _version() -> str:
    header = (TOP / "include/base/version.h").read_text(encoding="utf-8")
    return str(re.findall(r'FAULTLINE_VERSION "(.+)"', header)[0])


def _shown(path: Path) -> str:
    return os.path.relpath(path)


def check_released_tests(entries: Sequence[Entry], records: bool) -> int:
    """Returns the exit status. If it `records` and no test has vanished, the present ones become the released ones."""
    version, *released = RELEASED.read_text(encoding="utf-8").splitlines()
    present = present_names(entries)
    if gone := unexplained(released, present, REMOVED.read_text(encoding="utf-8")):
        print(f"These tests of {version} are gone. Restore them, or add these lines to {_shown(REMOVED)}, each with its reason:")
        print("\n".join(f"{name} #" for name in gone))
        return 1
    if records:
        RELEASED.write_text("\n".join([_version(), *present, ""]), encoding="utf-8")
        REMOVED.write_text(REMOVED_HEADER, encoding="utf-8")
        print(f"recorded the {len(present)} tests of {_version()} in {_shown(RELEASED)}")
    elif version != _version():
        print(f"{_shown(RELEASED)} has the tests of {version}. To record those of {_version()}, run: tests/run --vanished --accept")
        return 1
    else:
        print(f"vanished: none of the {len(released)} tests of {version} is gone without a reason")
    return 0
