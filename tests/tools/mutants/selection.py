"""Chooses the bugs of a run: by place, by changed lines, and as a sample."""
import collections
import hashlib
import re
import subprocess
from collections.abc import Sequence
from pathlib import Path

from .bugs import Bug, find_bugs


def git(top: Path, *arguments: str) -> str:
    done = subprocess.run(["git", *arguments], cwd=top, capture_output=True, text=True, errors="replace", check=False)
    if done.returncode:
        raise SystemExit(f"mutants: git {arguments[0]} failed: {done.stderr.strip()}")
    return done.stdout


def files_in(top: Path, sources: Sequence[str], places: Sequence[str]) -> list[str]:
    """Returns the sources that are among these files and directories. Exits if one of those has none."""
    chosen: set[str] = set()
    for place in places:
        found = [source for source in sources if (top / source).is_relative_to((top / place).resolve())]
        if not found:
            raise SystemExit(f"mutants: '{place}' has no C file of the program; name a file or directory in src")
        chosen.update(found)
    return sorted(chosen)


def bugs_in(top: Path, files: Sequence[str]) -> list[Bug]:
    return [bug for file in files for bug in find_bugs(file, (top / file).read_text())]


def _changed_lines(top: Path, commit: str) -> set[tuple[str, int]]:
    diff = git(top, "diff", "--no-color", "--no-ext-diff", "--no-prefix", "-M", "-U0", commit, "--", "src")
    lines: set[tuple[str, int]] = set()
    file = ""
    for line in diff.split("\n"):
        if line.startswith("+++ "):
            file = line.removeprefix("+++ ")
        elif hunk := re.match(r"@@ -\S+ \+(\d+)(?:,(\d+))? @@", line):
            lines.update((file, int(hunk[1]) + offset) for offset in range(int(hunk[2] or 1)))
    return lines


def changed_since(top: Path, commit: str, bugs: Sequence[Bug]) -> list[Bug]:
    """Returns the bugs in lines that differ from a commit, whether they are committed or not."""
    lines = _changed_lines(top, commit)
    untracked = set(git(top, "ls-files", "--others", "--exclude-standard", "src").splitlines())
    return [bug for bug in bugs if bug.file in untracked or (bug.file, bug.line) in lines]


def _expressions(bugs: Sequence[Bug]) -> dict[Bug, int]:
    """Numbers the expressions. One that is inside another is part of it."""
    numbers = {}
    ends: dict[str, int] = collections.defaultdict(int)
    number = 0
    for bug in sorted(bugs, key=lambda bug: (bug.file, bug.expression)):
        start, end = bug.expression
        if start >= ends[bug.file]:
            number += 1
        ends[bug.file] = max(ends[bug.file], end)
        numbers[bug] = number
    return numbers


def sample(bugs: Sequence[Bug], size: int, seed: int) -> list[Bug]:
    """Returns at most one bug of each expression. It goes by a hash of the keys, so edits change little of a sample."""
    expressions = _expressions(bugs)
    firsts: dict[int, Bug] = {}
    for bug in sorted(bugs, key=lambda bug: hashlib.sha256(f"{seed} {bug.key}".encode()).digest()):
        firsts.setdefault(expressions[bug], bug)
    chosen = set(list(firsts.values())[:size])
    return [bug for bug in bugs if bug in chosen]
