"""Lists the tests of `make test` that run the program's code, each as a function."""
import argparse
import functools
import os
import re
import subprocess
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import NamedTuple, Optional

from .processes import Check
from .workspace import make_words

# `cases` and `units` are listed test by test, and the others don't run the code that has the bugs.
OTHER_CHECKS = "$(filter-out cases units names vanished silence includes packaging screens,$(CHECKS))"


class Test(NamedTuple):
    name: str
    check: Check
    waits: bool = False  # it mostly sleeps


class Catalog(NamedTuple):
    tests: list[Test]
    targets: list[str]  # what make has to build for them


def run_command(command: Sequence[str], folder: Path, variables: Mapping[str, str]) -> Optional[str]:
    """Returns the output if the command fails."""
    done = subprocess.run(command, cwd=folder, env={**os.environ, **variables}, stdin=subprocess.DEVNULL, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")
    return f"{done.stdout}exit status {done.returncode}" if done.returncode else None


def _unit_name(unit: str) -> str:
    """Returns "unit/base/test_text" for a program, or for a file of the joined one."""
    return re.split(":|/tests/", unit)[-1]


def _selects(word: str, unit: str) -> bool:
    name = _unit_name(unit)
    return name.endswith("/" + word) or Path(f"tests/{name}.c").is_relative_to(word)


def _unit_tests(copy: Path, program: str, units: Sequence[str]) -> list[Test]:
    variables = {"FAULTLINE": str(copy / program)}
    return [Test(_unit_name(unit), functools.partial(run_command, ["sh", "tests/tools/run-units", unit], copy, variables))
            for unit in units]


def _other_checks(copy: Path) -> list[Test]:
    return [Test(f"make {target}", functools.partial(run_command, ["make", "-s", target], copy, {}))
            for target in make_words(copy, OTHER_CHECKS)]


def _runner_tests(copy: Path, program: str, words: Sequence[str]) -> list[Test]:
    """Returns tests of tests/run. It imports the copy's runner, which finds the copy's tests and fixtures."""
    sys.path.insert(0, str(copy / "tests"))
    from runner.main import play
    from runner.program import INHERITED
    from runner.sampling import take_sample
    from runner.suite import Entry, find_tests

    def check(entry: Entry) -> Optional[str]:
        INHERITED.update((name, value) for name, value in os.environ.items() if name.startswith("MUTANT_"))
        outcome = play(argparse.Namespace(program=str(copy / program), accept=False, keep=None, show=False), entry)
        return outcome.reason if outcome.state == "failed" else None

    os.chdir(copy)
    return [Test(entry.test.name, functools.partial(check, entry), getattr(entry.test, "waits", False))
            for entry in take_sample(find_tests(words), os.environ)]


def list_tests(copy: Path, words: Sequence[str]) -> Catalog:
    """Returns all tests, or those that the words select: as for `make unit`, as paths, or as for tests/run."""
    program, = make_words(copy, "$(PROGRAM)")
    if not words:
        tests = _unit_tests(copy, program, make_words(copy, "$(UNIT_RUNS)")) + _other_checks(copy)
        return Catalog(tests + _runner_tests(copy, program, []), ["all", "test-programs"])
    units = [unit for unit in make_words(copy, "$(UNITS)") if any(_selects(word, unit) for word in words)]
    rest = [word for word in words if not any(_selects(word, unit) for unit in units)]
    tests = _unit_tests(copy, program, units) + (_runner_tests(copy, program, rest) if rest else [])
    return Catalog(tests, ["all", *units])
