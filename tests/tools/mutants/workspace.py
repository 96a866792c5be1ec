"""Keeps a copy of the project, and builds it with the bugs."""
import hashlib
import json
import os
import re
import shutil
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path

from .bugs import Bug
from .harmless import HARMLESS
from .selection import git
from .switches import planted_files


def make_words(top: Path, expression: str) -> list[str]:
    """Returns the value of an expression in the Makefile."""
    rule = f"mutant-words: ; @:$(info {expression})"
    command = ["make", "-s", "--no-print-directory", "-f", "Makefile", "-f", "-", "mutant-words"]
    return subprocess.run(command, cwd=top, input=rule, stdout=subprocess.PIPE, text=True, check=True).stdout.split()


def _error_lines(output: str) -> set[tuple[str, int]]:
    """Returns the lines that the compiler's errors point to, also through the expansion of a macro."""
    lines, in_error = set(), False
    for file, line, severity in re.findall(r"(?m)^(\S+?):(\d+):\d+: (?:fatal )?(error|warning|note):", output):
        in_error = severity == "error" or (in_error and severity == "note")
        if in_error:
            lines.add((file, int(line)))
    return lines


class Workspace:
    """The files are read once, so the project can be edited during a run."""

    def __init__(self, top: Path, copy: Path) -> None:
        self.top, self.copy = top, copy
        names = git(top, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
        self.originals = {name: (top / name).read_bytes() for name in sorted(names) if (top / name).is_file()}

    def fingerprint(self, *settings: object) -> str:
        """Returns a hash of the settings and all files, other than documents and the list of harmless bugs."""
        digest = hashlib.sha256(json.dumps(settings).encode())
        for name, content in self.originals.items():
            if name != HARMLESS and not name.endswith(".md"):
                digest.update(f"{name} {len(content)} ".encode() + content)
        return digest.hexdigest()[:16]

    def _remove_all_but(self, files: Mapping[str, bytes]) -> None:
        for folder, folders, names in os.walk(self.copy):
            if Path(folder) == self.copy and "build" in folders:
                folders.remove("build")
            for path in (Path(folder, name) for name in names):
                if str(path.relative_to(self.copy)) not in files:
                    path.unlink()

    def write(self, bugs: Mapping[int, Bug]) -> None:
        """Brings the copy up to date. Leaves equal files alone, so that make only compiles what changed."""
        files = self.originals | planted_files(self.originals, bugs)
        self._remove_all_but(files)
        for name, content in files.items():
            path = self.copy / name
            if not path.is_file() or path.read_bytes() != content:
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_bytes(content)
            if (self.top / name).is_file():
                shutil.copymode(self.top / name, path)

    def _lines_of(self, bug: Bug) -> set[tuple[str, int]]:
        text = self.originals[bug.file].decode()
        first, last = (text.count("\n", 0, offset) + 1 for offset in bug.span)
        return {(bug.file, line) for line in range(first, last + 1)}

    def build(self, bugs: Sequence[Bug], targets: Sequence[str], jobs: int) -> dict[int, Bug]:
        """Returns the bugs by the number of their switch, without those that don't compile, as in a constant."""
        planted = dict(enumerate(bugs))
        while True:
            self.write(planted)
            done = subprocess.run(["make", "-s", "--keep-going", f"-j{jobs}", *targets], cwd=self.copy, check=False,
                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")
            if done.returncode == 0:
                return planted
            errors = _error_lines(done.stdout)
            rest = {number: bug for number, bug in planted.items() if not errors & self._lines_of(bug)}
            if len(rest) == len(planted):
                raise SystemExit(f"{done.stdout}mutants: the copy in {self.copy} doesn't build")
            planted = rest
