"""Finds tests, and spreads work over the processors."""
import contextlib
import fnmatch
import functools
import gc
import importlib
import multiprocessing
import os
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor, as_completed
from dataclasses import dataclass
from pathlib import Path
from types import ModuleType
from typing import Any, Protocol, TypeVar

from .program import TESTS, Program
from .yaml_files import read_tests

# The slowest come first, so that no processor waits for another at the end.
PATTERNS = "properties/*/*.py", "compat/*.py", "runner/self_test.py", "cli/**/*.yaml", "semantics/**/*.yaml"
# Written examples always run. The others are sampled: cases from a generator, and those for each entry of a catalog.
WRITTEN, GENERATED, SWEEP = LISTS = "CASES", "GENERATED", "SWEEP"
WAITING_JOBS = 6  # for each processor
MEMORY = "/dev/shm"

T = TypeVar("T")


class Test(Protocol):
    """A Python file lists its tests under the names in LISTS. One that mostly sleeps also sets `waits`."""

    @property
    def name(self) -> str: ...

    @property
    def why(self) -> str: ...

    def check(self, program: Program) -> None:
        """Raises Miss or Skip."""


@dataclass(frozen=True)
class Entry:
    path: Path
    test: Test
    listed_in: str = WRITTEN


def _import(path: Path) -> ModuleType:
    return importlib.import_module(".".join(path.relative_to(TESTS).with_suffix("").parts))


def _read(path: Path) -> list[Entry]:
    if path.suffix == ".yaml":
        return [Entry(path, test) for test in read_tests(path)]
    return [Entry(path, test, name) for name in LISTS for test in getattr(_import(path), name, [])]


def _named(files: list[Path], pattern: str) -> list[Entry]:
    return [entry for path in files for entry in _read(path) if fnmatch.fnmatchcase(entry.test.name, pattern)]


def _select(files: list[Path], word: str) -> list[Entry]:
    place = Path(word).resolve()
    if "/" in word or place.suffix in (".yaml", ".py"):
        chosen = [place] if place.is_file() else [path for path in files if place in path.parents]
        return [entry for path in chosen for entry in _read(path)]
    if not set("*?[") & set(word):  # parsing all files takes longer than most tests
        mentioning = [path for path in files if word.encode() in path.read_bytes()]
        return _named(mentioning, word) or _named([path for path in files if path.suffix == ".py"], word)
    return _named(files, word)


def find_tests(words: Sequence[str]) -> list[Entry]:
    """Each word is a name, a pattern for names, a file or a directory. Exits if one selects nothing."""
    files = [path for pattern in PATTERNS for path in sorted(TESTS.glob(pattern))]
    found: dict[str, Entry] = {}
    gc.disable()  # it would double the time to read the files
    for word in words or ["*"]:
        selected: dict[str, Entry] = {}
        for entry in _select(files, word):
            other = selected.setdefault(entry.test.name, entry)
            if other is not entry or found.setdefault(entry.test.name, entry).path != entry.path:
                raise SystemExit(f"{entry.path}: {found[entry.test.name].path} already has a test '{entry.test.name}'")
        if not selected:
            raise SystemExit(f"no test matches '{word}'; 'tests/run --list' prints their names")
    gc.freeze()
    gc.enable()
    return list(found.values())


@functools.cache
def _scratch_directory() -> str:
    """Prefers memory: on some disks, deleting the files of a test takes far longer than running it."""
    if "TMPDIR" not in os.environ and os.access(MEMORY, os.W_OK):
        system = os.statvfs(MEMORY)
        if not system.f_flag & getattr(os, "ST_NOEXEC", 0) and system.f_bavail * system.f_frsize >= 1 << 29:
            return MEMORY
    return tempfile.gettempdir()


@contextlib.contextmanager
def sandbox(path: str) -> Iterator[Program]:
    with tempfile.TemporaryDirectory(prefix="faultline-test-", dir=_scratch_directory()) as folder:
        yield Program(path, os.path.realpath(folder))


# Workers inherit this when they are forked, so tests needn't be pickled.
_work: tuple[Callable[[Entry], Any], Sequence[Entry]]


def _work_on(index: int) -> Any:
    function, entries = _work
    return function(entries[index])


def in_parallel(function: Callable[[Entry], T], entries: Sequence[Entry], jobs: int) -> Iterator[tuple[Entry, T]]:
    """Yields results as they come. Uses processes, because a mock can't run while another thread's child has it open."""
    global _work
    _work = function, entries
    sys.stdout.flush()
    with contextlib.ExitStack() as stack:
        futures = {}
        for waits, size in (True, jobs * WAITING_JOBS), (False, jobs):
            indexes = [index for index, entry in enumerate(entries) if getattr(entry.test, "waits", False) == waits]
            if indexes:
                pool = ProcessPoolExecutor(min(size, len(indexes)), multiprocessing.get_context("fork"))
                stack.callback(pool.shutdown, cancel_futures=True)
                futures.update({pool.submit(_work_on, index): entries[index] for index in indexes})
        for future in as_completed(futures):
            yield futures.pop(future), future.result()
