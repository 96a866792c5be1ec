"""Traces which tests each bug affects, and then tries the bug against these."""
import collections
import dataclasses
import os
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Optional

from .bugs import Bug
from .catalog import Test
from .processes import Limits, Run, in_workers, run_limited
from .records import Records, Trace, Trial

TRACE_LIMITS = Limits(processor_seconds=1200, clock_seconds=1200)
PROGRESS_LINES = 20  # for each of the two steps


def _run(test: Test, variables: Mapping[str, str], limits: Limits) -> Run:
    def check() -> Optional[str]:
        os.environ.update(variables)
        return test.check()

    return run_limited(check, limits)


def _print_progress(step: str, done: int, total: int) -> None:
    if done == total or done % max(10, total // PROGRESS_LINES) == 0:
        print(f"mutants: {step} {done} of {total}", flush=True)


class Experiment:
    """The bugs of one build and their tests. It goes on from the results that are in `folder`."""

    def __init__(self, bugs: Mapping[int, Bug], tests: Sequence[Test], folder: Path) -> None:
        self.bugs = bugs
        self.tests = {test.name: test for test in tests}
        self.traces = Records(folder / "traces.jsonl", Trace)
        self.trials = Records(folder / "trials.jsonl", Trial)
        self.affected: dict[int, list[Trace]] = {}  # for each switch, cheapest first

    def broken_tests(self) -> list[Trace]:
        """Returns the tests that fail without a bug, and so can't catch one."""
        return [trace for trace in self.traces.by_name.values() if trace.failure is not None]

    def trial_of(self, number: int) -> Trial:
        key = self.bugs[number].key
        return self.trials.by_name.get(key, Trial(key))

    def _trace(self, test: Test) -> Trace:
        with tempfile.NamedTemporaryFile(prefix="faultline-marks-") as marks:
            marks.truncate(max(self.bugs) + 1)
            run = _run(test, {"MUTANT_MARKS": marks.name}, TRACE_LIMITS)
            affected_by = [number for number, mark in enumerate(marks.read()) if mark]
        cost = run.clock_seconds if test.waits else run.processor_seconds
        return Trace(test.name, run.failure, cost, run.clock_seconds, affected_by)

    def trace_tests(self, jobs: int) -> None:
        """Runs each test that hasn't passed yet, with no bug switched on."""
        passed = {trace.name for trace in self.traces.by_name.values() if trace.failure is None}
        waiting = [test for test in self.tests.values() if test.name not in passed]
        print(f"mutants: {len(waiting)} of {len(self.tests)} tests to trace")
        for done, trace in enumerate(in_workers(self._trace, waiting, jobs), 1):
            self.traces.add(trace)
            _print_progress("traced", done, len(waiting))
        self.affected = collections.defaultdict(list)
        for trace in sorted(self.traces.by_name.values(), key=lambda trace: trace.cost):
            for number in trace.affected_by if trace.failure is None else []:
                self.affected[number].append(trace)

    def _next_tests(self, number: int, seconds: float) -> list[Trace]:
        """Returns the untried tests that fit into the time that a bug has left."""
        trial = self.trial_of(number)
        if trial.caught_by:
            return []
        fitting, spent, passed = [], trial.spent, set(trial.passed)
        for trace in (trace for trace in self.affected[number] if trace.name not in passed):
            spent += trace.cost
            if spent > seconds:
                break
            fitting.append(trace)
        return fitting

    def _failure(self, number: int, trace: Trace) -> Optional[str]:
        """Returns how the bug fails a test. To rule out chance, it must fail twice, and pass without the bug."""
        test, switch = self.tests[trace.name], {"MUTANT_ON": str(number)}
        limits = Limits(processor_seconds=2 + 3 * trace.cost, clock_seconds=15 + 5 * trace.clock_seconds)
        failure = _run(test, switch, limits).failure
        if failure is None or _run(test, {}, limits).failure is not None:
            return None
        return _run(test, switch, limits).failure

    def _try(self, number: int, seconds: float) -> Trial:
        trial = self.trial_of(number)
        for trace in self._next_tests(number, seconds):
            failure = self._failure(number, trace)
            if failure is not None:
                return dataclasses.replace(trial, caught_by=trace.name, failure=failure)
            trial = dataclasses.replace(trial, passed=[*trial.passed, trace.name], spent=trial.spent + trace.cost)
        return trial

    def try_bugs(self, seconds: float, jobs: int) -> None:
        """Runs the affected tests of each bug until one fails, or their cost would exceed `seconds`."""
        waiting = [number for number in self.bugs if self._next_tests(number, seconds)]
        print(f"mutants: {len(waiting)} of {len(self.bugs)} bugs to try")
        for done, trial in enumerate(in_workers(lambda number: self._try(number, seconds), waiting, jobs), 1):
            self.trials.add(trial)
            _print_progress("tried", done, len(waiting))
