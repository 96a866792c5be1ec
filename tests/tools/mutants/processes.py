"""Runs tests in processes with limits, because a bug can make them loop, hang or eat memory."""
import contextlib
import math
import multiprocessing
import os
import resource
import select
import signal
import sys
import time
import traceback
from collections.abc import Callable, Iterator, Sequence
from typing import Any, NamedTuple, NoReturn, Optional, TypeVar

MOST_MEMORY = 4 << 30  # bytes of address space for each process
SECONDS_TO_CLEAN_UP = 2
LONGEST_FAILURE = 2000  # bytes, which fit into a pipe
PASSED = b"\0"

T = TypeVar("T")
R = TypeVar("R")
Check = Callable[[], Optional[str]]  # returns why it failed


class Limits(NamedTuple):
    processor_seconds: float  # of each process
    clock_seconds: float


class Run(NamedTuple):
    failure: Optional[str]
    processor_seconds: float
    clock_seconds: float


def _lower(limit: int, value: int) -> None:
    with contextlib.suppress(ValueError, OSError):  # it is lower already, or macOS doesn't have it
        resource.setrlimit(limit, (value, resource.getrlimit(limit)[1]))


def _be_child(check: Check, limits: Limits, pipe: int) -> NoReturn:
    try:
        os.setsid()
        signal.signal(signal.SIGINT, signal.default_int_handler)  # programs would inherit that it is ignored
        _lower(resource.RLIMIT_CPU, math.ceil(limits.processor_seconds))
        _lower(resource.RLIMIT_AS, MOST_MEMORY)
        _lower(resource.RLIMIT_CORE, 0)
        try:
            failure = check()
        except Exception:
            failure = traceback.format_exc()
        os.write(pipe, PASSED if failure is None else failure.encode(errors="replace")[-LONGEST_FAILURE:])
    finally:
        os._exit(0)


def _signal_group(leader: int, number: int) -> None:
    with contextlib.suppress(ProcessLookupError, PermissionError):
        os.killpg(leader, number)


def _await_failure(pipe: int, limits: Limits) -> Optional[str]:
    if not select.select([pipe], [], [], limits.clock_seconds)[0]:
        return f"it didn't end within {limits.clock_seconds:.0f} s"
    answer = os.read(pipe, LONGEST_FAILURE)
    return None if answer == PASSED else answer.decode(errors="replace") or "it ended without a result"


def run_limited(check: Check, limits: Limits) -> Run:
    """Runs a check in a child process, and then ends what that has left running."""
    start = time.monotonic()
    reading, writing = os.pipe()
    child = os.fork()
    if child == 0:
        _be_child(check, limits, writing)
    os.close(writing)
    try:
        failure = _await_failure(reading, limits)
    finally:
        _signal_group(child, signal.SIGTERM)
        select.select([reading], [], [], SECONDS_TO_CLEAN_UP)
        _signal_group(child, signal.SIGKILL)
        usage = os.wait4(child, 0)[2]
        os.close(reading)
    return Run(failure, usage.ru_utime + usage.ru_stime, time.monotonic() - start)


# Workers inherit this when they are forked, so tests needn't be pickled.
_work: Callable[[int], Any]


def _work_on(index: int) -> Any:
    """Does one item. Only then is SIGTERM handled: an idle worker can block before its handler runs."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    try:
        return _work(index)
    finally:
        signal.signal(signal.SIGTERM, signal.SIG_DFL)


def _start_worker() -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)


def in_workers(function: Callable[[T], R], items: Sequence[T], jobs: int) -> Iterator[R]:
    """Yields results as they come. An interruption stops the workers at once, with their tests."""
    global _work
    _work = lambda index: function(items[index])
    sys.stdout.flush()
    with multiprocessing.get_context("fork").Pool(jobs, _start_worker) as pool:
        yield from pool.imap_unordered(_work_on, range(len(items)))
