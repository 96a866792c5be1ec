"""Runs command tests and property tests in parallel.

  tests/run                        all of them
  tests/run can-last-copy --show   one test, with what the program printed
  tests/run 'kafka-*'              by a pattern for names
  tests/run tests/cli/whatif       by file or directory

FAULTLINE_CASES=10% runs a sample of the generated cases, and FAULTLINE_SAMPLE=10% of the sweeps.
FAULTLINE_EVERY=5 runs a fifth of all tests, and 5+1 to 5+4 the other fifths.
"""
import argparse
import collections
import functools
import json
import os
import shlex
import shutil
import subprocess
import sys
import textwrap
import traceback
from dataclasses import dataclass, field
from pathlib import Path

from .command_test import CommandTest, Update, arguments_of
from .compare import compare
from .mock_tools import was_sampled_anew
from .program import TESTS, TOP, Miss, Skip
from .recordings import visible
from .released_tests import check_released_tests
from .sampling import take_sample
from .silence import report_passing_tests
from .suite import WRITTEN, Entry, find_tests, in_parallel, sandbox
from .yaml_files import apply_updates

USUAL_PROGRAM = str(TOP / "faultline")
ATTEMPTS = 3  # if a stalled machine has spoiled the samples of a mock
SLOWEST = 40  # tests and files that --times lists
SHOWN_LINES = 40  # of the last command of a test that fails


@dataclass
class Outcome:
    state: str = "passed"  # or failed, or skipped
    reason: str = ""
    transcript: str = ""
    seconds: float = 0  # of processor time
    updates: list[Update] = field(default_factory=list)


def last_command(transcript: str) -> str:
    lines = transcript[transcript.rfind("\n$ ") + 1:].splitlines()
    return "\n".join(lines[:SHOWN_LINES] + ["..."] * (len(lines) > SHOWN_LINES))


def play(options: argparse.Namespace, entry: Entry, attempt: int = 1) -> Outcome:
    start = sum(os.times()[:4])
    outcome = Outcome()
    with sandbox(options.program) as program:
        try:
            if options.accept and isinstance(entry.test, CommandTest):
                outcome.updates = entry.test.play(program, accepts=True)
            else:
                entry.test.check(program)
        except Skip as skip:
            outcome = Outcome("skipped", str(skip))
        except Miss as miss:
            if attempt < ATTEMPTS and was_sampled_anew(program):
                return play(options, entry, attempt + 1)
            outcome = Outcome("failed", str(miss))
        except Exception:  # an output that a test can't parse must not end the others
            outcome = Outcome("failed", traceback.format_exc())
        if options.keep:
            shutil.copytree(program.folder, options.keep / entry.test.name, symlinks=True, dirs_exist_ok=True)
    if options.show:
        outcome.transcript = program.transcript
    elif outcome.state == "failed":
        outcome.transcript = last_command(program.transcript)
    outcome.seconds = sum(os.times()[:4]) - start
    return outcome


def tally(*words: str) -> None:
    sys.stdout.flush()
    subprocess.run(["sh", str(TESTS / "tools/tally"), *words], check=True)


def command_for(entry: Entry, program: str) -> str:
    """Returns the command that runs a test again."""
    variables = [f"{name}={os.environ[name]}" for name in ("FAULTLINE_CASES", "FAULTLINE_SEED", "ADVICE_SEEDS")
                 if name in os.environ and entry.path.suffix == ".py"]
    option = [] if program == USUAL_PROGRAM else ["--program", os.path.relpath(program)]
    return shlex.join([*variables, os.path.join(os.path.relpath(TESTS), "run"), *option, entry.test.name])


def report(entry: Entry, outcome: Outcome, program: str) -> None:
    if outcome.state == "skipped":
        tally("skipped", entry.test.name, outcome.reason)
    elif outcome.state == "failed":
        command = command_for(entry, program)
        details = "\n".join(filter(None, [entry.test.why, outcome.transcript, f"=> {outcome.reason}", f"run it again: {command}"]))
        print(f"FAILED {entry.test.name} in {os.path.relpath(entry.path)}\n{textwrap.indent(visible(details), '    ')}\n")
        tally("failed", f"{command}  # {textwrap.shorten(visible(outcome.reason), 200)}")
    elif outcome.transcript:
        print(f"passed {entry.test.name}\n{textwrap.indent(visible(outcome.transcript), '    ')}")


def accept(outcomes: list[tuple[Entry, Outcome]]) -> None:
    """Rewrites the files, and names the tests in which more than the wording has changed."""
    updates: dict[Path, dict[str, list[Update]]] = collections.defaultdict(dict)
    for entry, outcome in outcomes:
        if outcome.updates:
            updates[entry.path][entry.test.name] = outcome.updates
    for path, tests in sorted(updates.items()):
        apply_updates(path, tests)
        print(f"updated {os.path.relpath(path)}")
        for name, changes in sorted(tests.items()):
            if keys := {change.key for change in changes} & {"exit", "facts", "mentions"}:
                print(f"    {name}: {', '.join(sorted(keys))}")


def print_times(outcomes: list[tuple[Entry, Outcome]]) -> None:
    seconds: dict[Path, float] = collections.defaultdict(float)
    for entry, outcome in outcomes:
        seconds[entry.path] += outcome.seconds
    for entry, outcome in sorted(outcomes, key=lambda pair: pair[1].seconds)[-SLOWEST:]:
        print(f"{outcome.seconds:6.1f} s  {entry.test.name}")
    for path in sorted(seconds, key=seconds.__getitem__)[-SLOWEST:]:
        print(f"{seconds[path]:6.1f} s  {os.path.relpath(path)}")
    print(f"{sum(seconds.values()):6.1f} s  of processor time in all")


def print_inputs(entries: list[Entry]) -> None:
    tests = [entry.test for entry in entries if isinstance(entry.test, CommandTest)]
    json.dump([{"name": test.name, "fixture": test.keys.get("fixture"), "files": test.keys.get("files", {}),
                "commands": list(map(arguments_of, test.steps))} for test in tests], sys.stdout)


def run_tests(entries: list[Entry], options: argparse.Namespace) -> int:
    outcomes = []
    for entry, outcome in in_parallel(functools.partial(play, options), entries, options.jobs):
        report(entry, outcome, options.program)
        outcomes.append((entry, outcome))
        if len(outcomes) % max(100, len(entries) // 12) == 0:
            print(f"cases: {len(outcomes)} of {len(entries)}", flush=True)
        if options.fail_fast and outcome.state == "failed":
            break
    accept(outcomes)
    if options.times:
        print_times(outcomes)
    counts = collections.Counter(outcome.state for _, outcome in outcomes)
    tally("passed", str(counts["passed"]))
    print(f"cases: {counts['passed']} passed, {counts['failed']} failed, {counts['skipped']} skipped")
    return int(counts["failed"] > 0)


def record_sample(chosen: list[Entry], found: list[Entry]) -> None:
    for is_written, words in (True, "written examples"), (False, "generated cases"):
        ran, exist = (sum((entry.listed_in == WRITTEN) == is_written for entry in entries) for entries in (chosen, found))
        tally("ran", f"{ran} of {exist} {words}")


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser("tests/run", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tests", nargs="*", metavar="TEST", help="a name, a pattern, a file or a directory")
    parser.add_argument("--program", type=lambda path: os.path.abspath(path), default=USUAL_PROGRAM, help="(default: ./faultline)")
    parser.add_argument("--show", action="store_true", help="print all commands with their output")
    parser.add_argument("--accept", action="store_true", help="rewrite the recordings that differ")
    parser.add_argument("--compare", metavar="REV", help="list the differences from an older commit or program instead")
    parser.add_argument("--silence", action="store_true", help="list the tests that pass against a program that prints nothing instead")
    parser.add_argument("--vanished", action="store_true", help="list the tests of the last release that are gone instead")
    parser.add_argument("--keep", type=Path, metavar="DIRECTORY", help="copy the files of each test there")
    parser.add_argument("--list", action="store_true", help="only print the names and files")
    parser.add_argument("--inputs", action="store_true", help="only print the inputs and commands, as JSON")
    parser.add_argument("--times", action="store_true", help="print the tests and files that take the most processor time")
    parser.add_argument("-x", "--fail-fast", action="store_true", help="stop at the first failure")
    parser.add_argument("-j", "--jobs", type=int, default=os.cpu_count() or 1, help="(default: one for each processor)")
    return parser.parse_intermixed_args()


def main() -> int:
    options = parse_options()
    if options.vanished:
        return check_released_tests(find_tests([]), records=options.accept)
    found = find_tests(options.tests)
    entries = take_sample(found, os.environ)
    if options.list:
        print("\n".join(f"{entry.test.name}\t{os.path.relpath(entry.path)}" for entry in entries))
        return 0
    if options.inputs:
        print_inputs(entries)
        return 0
    if options.silence:
        return report_passing_tests(entries, options.jobs)
    if not os.access(options.program, os.X_OK):
        raise SystemExit(f"there is no program {options.program}; run 'make' first")
    if options.compare:
        return compare(entries, options)
    record_sample(entries, found)
    return run_tests(entries, options)
