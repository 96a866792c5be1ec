"""Runs the program for one test, in a directory of its own and with a fixed environment."""
import os
import re
import shlex
import signal
import subprocess
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import NamedTuple, Optional

TESTS = Path(__file__).resolve().parents[1]
TOP = TESTS.parent
FIXTURES = TESTS / "fixtures"
LIMIT = 300  # seconds for each command
STOPPED_EARLY = 4  # the highest exit status of the program
INHERITED = {name: value for name, value in os.environ.items()
             if re.match(r"PATH$|(DY)?LD_|.*SAN_OPTIONS$|GCOV_|MUTANT_|LLVM_PROFILE_FILE$", name)}


class Miss(Exception):
    """The program doesn't do what a test expects."""


class Skip(Exception):
    """This build or machine can't run a test."""


class Result(NamedTuple):
    """Bytes that aren't UTF-8 are surrogates in the texts."""
    status: int
    out: str
    err: str


def plays_all_cases() -> bool:
    return (os.environ.get("FAULTLINE_CASES") or "100%") == "100%"


def number_of_cases(usual: int) -> int:
    """Applies FAULTLINE_CASES, which is a number or a percentage."""
    text = os.environ.get("FAULTLINE_CASES") or "100%"
    return max(1, usual * int(text[:-1]) // 100) if text.endswith("%") else int(text)


def seeds(usual: int) -> range:
    """Returns the seeds of generated cases, of which the runner takes a sample. FAULTLINE_CASES can ask for more."""
    return range(max(usual, number_of_cases(usual)))


def _raise_timeout(*_: object) -> None:
    raise Miss(f"a command took more than {LIMIT} s")


class Program:
    def __init__(self, path: str, folder: str) -> None:
        self.path, self.folder = path, folder
        self.transcript = ""  # printed if the test fails
        self.calls: list[tuple[str, Result]] = []  # for `make compare`
        self.may_stop_early = False
        self.environment = {**INHERITED, "HOME": folder, "TMPDIR": folder, "FAULTLINE_JOURNAL": "/dev/null", "NO_COLOR": "1",
                            "TERM": "dumb", "LC_ALL": "C.UTF-8", "TZ": "UTC", "FAULTLINE_INVARIANTS": "1"}

    def write(self, name: str, text: str, encoding: str = "utf-8") -> str:
        """Writes a file in the directory of the test, and returns its path."""
        path = os.path.join(self.folder, name)
        os.makedirs(os.path.dirname(path), exist_ok=True)
        with open(path, "wb") as file:
            file.write(text.encode(encoding, "surrogateescape"))
        return path

    def spawn(self, command: Sequence[str], stdin: Optional[str] = None, variables: Optional[dict[str, str]] = None) -> Result:
        """Runs any command. An alarm limits its time, because the timeout of subprocess polls."""
        signal.signal(signal.SIGALRM, _raise_timeout)
        signal.alarm(LIMIT)
        try:
            done = subprocess.run(command, cwd=self.folder, env={**self.environment, **(variables or {})}, capture_output=True,
                                  input=None if stdin is None else stdin.encode(errors="surrogateescape"),
                                  stdin=subprocess.DEVNULL if stdin is None else None, check=False)
        finally:
            signal.alarm(0)
        return Result(done.returncode, done.stdout.decode(errors="surrogateescape"), done.stderr.decode(errors="surrogateescape"))

    def run(self, *arguments: str, stdin: Optional[str] = None, variables: Optional[dict[str, str]] = None) -> Result:
        """Runs the program. Raises Miss if it crashes."""
        line = shlex.join(["faultline", *arguments])
        self.transcript += f"$ {line}\n"
        result = self.spawn([self.path, *arguments], stdin, variables)
        self.transcript += result.err + result.out
        self.calls.append((line, result))
        if not 0 <= result.status <= STOPPED_EARLY:
            raise Miss(f"it crashed with status {result.status}")
        if result.status == STOPPED_EARLY and not self.may_stop_early:
            raise Miss("it stopped early")
        return result


def check_text(output: str, wanted: Iterable[str], unwanted: Iterable[str]) -> None:
    """Checks which regular expressions match."""
    for expression in wanted:
        if not re.search(expression, output):
            raise Miss(f"nothing matches /{expression}/")
    for expression in unwanted:
        if found := re.search(expression, output):
            raise Miss(f"/{expression}/ matches {found[0][:80]!r}")
