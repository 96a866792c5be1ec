"""Finds the tests that pass against a program that prints nothing. A test about silence sets `allows_silence`."""
import os
from collections.abc import Sequence
from typing import Optional

from .command_test import CommandTest
from .suite import Entry, in_parallel, sandbox

STATUSES = 0, 1, 2


def _passes(entry: Entry, status: int) -> bool:
    with sandbox("") as outer:
        path = outer.write("faultline", f"#!/bin/sh\nexit {status}\n")
        os.chmod(path, 0o755)
        with sandbox(path) as program:
            try:
                entry.test.check(program)
            except Exception:  # as in a real run, an output that a test can't parse fails it
                return False
    return True


def _possible_statuses(entry: Entry) -> list[int]:
    """Leaves out those that a step which runs the program refuses anyway."""
    steps = entry.test.steps if isinstance(entry.test, CommandTest) else []
    expected = [step["exit"] for step in steps if "shell" not in step and isinstance(step.get("exit"), int)]
    return [status for status in STATUSES if all(status == one for one in expected)]


def status_that_passes(entry: Entry) -> Optional[int]:
    return next((status for status in _possible_statuses(entry) if _passes(entry, status)), None)


def report_passing_tests(entries: Sequence[Entry], jobs: int) -> int:
    """Returns the exit status."""
    tried = [entry for entry in entries if not getattr(entry.test, "allows_silence", False)]
    passing = 0
    for entry, status in in_parallel(status_that_passes, tried, jobs):
        if status is not None:
            print(f"{os.path.relpath(entry.path)}: {entry.test.name} passes if the program only exits with {status}")
            passing += 1
    print(f"silence: {len(tried) - passing} of {len(tried)} tests notice a program that prints nothing")
    return int(passing > 0)
