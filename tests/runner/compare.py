"""Lists what the program of an older commit and today's do differently on all test inputs.

Both run the commands of today's tests, as text and as JSON, and a tour of each placement file: `check`, `whatif`
and screens of the explorer. The old program and its results stay in build/compare.
"""
import argparse
import collections
import contextlib
import functools
import hashlib
import itertools
import json
import os
import pickle
import re
import shlex
import shutil
import subprocess
import zlib
from pathlib import Path
from typing import NamedTuple

from . import facts
from .command_test import PLACEMENT, CommandTest, Keys, arguments_of, run_step
from .program import FIXTURES, TESTS, TOP, Miss, Program, Result, Skip
from .recordings import difference, visible, with_format
from .suite import Entry, in_parallel, sandbox

CACHE = TOP / "build/compare"
REPORT = CACHE / "differences.txt"
SHOWN = 30  # commands; the report has all
PLACEMENTS = "topologies", "tests/fixtures", "tests/compat/released", "tests/lab", "tests/fuzz/corpus/load"
PANELS = "shards", "why", "timeline", "map", "services", "matrix", "lesson", "stage", "replicas"
FINGERPRINT = re.compile(r'"(?:fingerprint|faultlineFinding/v1)": "(\w+)"')
VARYING = re.compile(r"(?<!\d)\d\d:\d\d:\d\d(?!\d)|git-blob-\w+")  # the time of day, and temporary files of git
# Stands for the program in a script, and keeps what each call prints.
RECORDER = """#!/bin/sh
n=1000
while [ -e {calls}/$n.line ]; do n=$((n + 1)); done
call={calls}/$n
printf 'faultline %s' "$*" >"$call.line"
{program} "$@" >"$call.out" 2>"$call.err"
status=$?
echo $status >"$call.status"
{cat} "$call.err" >&2
{cat} "$call.out"
exit $status
"""

Calls = list[tuple[str, Result]]


class Difference(NamedTuple):
    command: str
    kinds: list[str]
    details: str


# ---- the old program ----

def build(revision: str) -> str:
    """Returns the program of a commit. `revision` can also be the path of a program."""
    if "/" in revision and os.path.isfile(revision):
        return os.path.abspath(revision)
    found = subprocess.run(["git", "rev-parse", "--verify", "--quiet", f"{revision}^{{commit}}"], cwd=TOP, stdout=subprocess.PIPE, text=True)
    if found.returncode:
        raise SystemExit(f"'{revision}' is neither a commit nor the path of a program")
    commit = found.stdout.strip()
    program, source = CACHE / commit / "faultline", CACHE / commit / "source"
    if not program.exists():
        print(f"compare: building {commit[:9]}", flush=True)
        source.mkdir(parents=True, exist_ok=True)
        archive = subprocess.run(["git", "archive", commit], cwd=TOP, stdout=subprocess.PIPE, check=True).stdout
        subprocess.run(["tar", "-xf", "-"], cwd=source, input=archive, check=True)
        environment = {name: value for name, value in os.environ.items() if not re.match("MAKE|MFLAGS$|MODE$|B$|NOTUI$", name)}
        if subprocess.run(["make", f"-j{os.cpu_count()}"], cwd=source, env=environment, stdout=subprocess.DEVNULL).returncode:
            raise SystemExit(f"{revision} doesn't build in {source}")
        (source / "faultline").rename(program)
        shutil.rmtree(source)
    return str(program)


# ---- what is run ----

def attempt(program: Program, *arguments: str) -> Result:
    """A crash is a result like any other."""
    result = program.spawn([program.path, *arguments])
    program.calls.append((shlex.join(["faultline", *arguments]), result))
    return result


def tour(program: Program, file: str) -> None:
    """Checks a placement, and fails the domain of its first replica."""
    for form in "text", "json", "gitlab":
        attempt(program, "check", file, "--format", form)
    query = "SELECT d.path FROM replicas r JOIN domains d ON d.id = r.domain LIMIT 1"
    found = re.search(r'"path": "((/[^/"]+)[^"]*)"', attempt(program, "sql", file, query, "--format", "json").out)
    if not found:
        return
    machine, outermost = found.groups()
    attempt(program, "render", file, "--panel", "replicas", "--size", "80x24", "kill", machine)
    for form in "text", "json":
        attempt(program, "whatif", file, "kill", machine, "then", "kill", outermost, "--format", form)
        attempt(program, "can", file, "drain", machine, "--format", form)
    attempt(program, "render", file, "--size", "160x50", "--color", "always", "--keys", "<Right>K<Enter>")
    for panel in PANELS if "topologies/" in file else ():
        attempt(program, "render", file, "--size", "120x40", "--panel", panel, "kill", outermost)


class PlacementFile:
    why = ""

    def __init__(self, path: Path) -> None:
        self.name = str(path.relative_to(TOP))

    def check(self, program: Program) -> None:
        program.folder = str(TOP)
        program.environment.update(CI_PROJECT_DIR=str(TOP), SOURCE_DATE_EPOCH="1767225600")
        tour(program, self.name)


class EngineCases:
    """The cases with actions in a file that unit tests read."""
    why = ""

    def __init__(self, path: Path) -> None:
        self.path, self.name = path, str(path.relative_to(TOP))

    def check(self, program: Program) -> None:
        for line, case in enumerate(map(json.loads, self.path.read_bytes().splitlines()), 1):
            text = next((case[key] for key in ("yaml", "manifest", "file", "input") if key in case), None)
            if text:
                file = f"line-{line}.yaml"
                program.write(file, text if isinstance(text, str) else json.dumps(text))
                actions = case.get("actions") or case.get("steps")
                for form in "text", "json":
                    attempt(program, *(["whatif", file, actions] if actions else ["check", file]), "--format", form)


def other_inputs() -> list[Entry]:
    files = [path for folder in PLACEMENTS for path in sorted((TOP / folder).rglob("*.yaml"))
             if path.is_file() and b"faultline:" in path.read_bytes()]
    return [*(Entry(path, EngineCases(path)) for path in sorted(TESTS.glob("semantics/engine/*.jsonl"))),
            *(Entry(path, PlacementFile(path)) for path in files)]


def record_script(program: Program, step: Keys) -> None:
    calls = Path(program.environment["HOME"], "calls")
    script = RECORDER.format(calls=shlex.quote(str(calls)), program=shlex.quote(program.path), cat=shutil.which("cat"))
    program.environment["FAULTLINE"] = program.write(str(calls / "faultline"), script)
    os.chmod(calls / "faultline", 0o755)
    run_step(program, step)
    for path in sorted(calls.glob("*.status")):
        line, status, out, err = (path.with_suffix(suffix).read_text("utf-8", "surrogateescape") for suffix in (".line", ".status", ".out", ".err"))
        program.calls.append((line, Result(int(status), out, err)))
    shutil.rmtree(calls)


def other_formats(arguments: list[str]) -> list[str]:
    if not arguments or not (facts.has_json(arguments[0]) or arguments[0] == "import"):
        return []
    if {"-o", "--write", "--write-baseline", "--tighten-baseline", "--record"} & set(arguments):
        return []
    return ["text" if "json" in arguments else "json"] + ["gitlab"] * (arguments[0] == "check")


def record_steps(program: Program, test: CommandTest) -> None:
    """Runs all steps, whatever they expect."""
    test.set_up(program)
    for step in test.steps:
        if "shell" in step:
            record_script(program, step)
            continue
        arguments = arguments_of(step)
        formats = other_formats(arguments) if "run" in step and "tools" not in test.keys else []
        for variant in step, *({**step, "run": with_format(arguments, form)} for form in formats):
            with contextlib.suppress(Miss):
                run_step(program, variant)
    is_checked = any(arguments_of(step)[:1] == ["check"] for step in test.steps)
    for name, text in {PLACEMENT: test.keys.get("yaml", ""), **test.keys.get("files", {})}.items():
        if re.search("(?m)^faultline:", text):
            attempt(program, "render", name, "--panel", "replicas", "--keys", "K")
            for form in () if is_checked else ("text", "gitlab"):
                attempt(program, "check", name, "--format", form)


def record(path: str, entry: Entry) -> Calls:
    with sandbox(path) as program:
        folder = program.folder
        try:
            if isinstance(entry.test, CommandTest):
                record_steps(program, entry.test)
            else:
                entry.test.check(program)
        except Skip:
            return []
        except Exception as error:  # the calls up to here can still be compared
            program.calls.append(("(the test ends early)", Result(1, "", repr(error))))

    def steady(text: str) -> str:
        return VARYING.sub("*", text.replace(folder, "/sandbox").replace(folder[1:], "sandbox"))

    return [(steady(line), Result(result.status, steady(result.out), steady(result.err))) for line, result in program.calls]


# ---- comparing ----

@functools.cache
def checksum(place: Path) -> str:
    """Covers a file, or all files in a directory."""
    digest = hashlib.sha256()
    for path in [place] if place.is_file() else sorted(filter(Path.is_file, place.rglob("*"))):
        digest.update(bytes(path.relative_to(place)) + path.read_bytes())
    return digest.hexdigest()


def cache_key(entry: Entry) -> str:
    """Changes with the inputs of a test."""
    places = [TESTS / "runner", TOP / "topologies"]
    if isinstance(entry.test, CommandTest):
        places += [FIXTURES / name for name in ("default-replies.yaml", *entry.test.fixtures())]
    else:
        places += [FIXTURES, entry.path.parent]
    variables = [os.environ.get(name) for name in ("FAULTLINE_CASES", "FAULTLINE_SEED")]
    inputs = entry.test.name, getattr(entry.test, "keys", None), variables, list(map(checksum, places))
    return hashlib.sha256(ascii(inputs).encode()).hexdigest()


def differences(old: Calls, new: Calls) -> list[Difference]:
    found = []
    for (old_line, before), (line, now) in itertools.zip_longest(old, new, fillvalue=("(nothing)", Result(0, "", ""))):
        if old_line != line:  # a test has chosen its next command by an earlier answer
            found.append(Difference(line, ["commands"], f"the old program ran: {old_line}"))
            break
        if before != now:
            kinds = {"exit status": before.status != now.status,
                     "fingerprints": sorted(FINGERPRINT.findall(before.out)) != sorted(FINGERPRINT.findall(now.out)),
                     "JSON" if now.out.startswith(("{", "[")) else "text": before.out != now.out,
                     "messages": before.err != now.err}
            texts = (f"exit status {result.status}\n{result.err}{result.out}" for result in (before, now))
            found.append(Difference(line, [kind for kind, differs in kinds.items() if differs], difference(*texts)))
    return found


def compare_entry(old_program: str, new_program: str, cache: dict[str, bytes], entry: Entry) -> tuple[bytes, int, list[Difference]]:
    """Returns the old calls for the cache, the number of commands, and their differences."""
    packed = cache.get(cache_key(entry))
    old = pickle.loads(zlib.decompress(packed)) if packed else record(old_program, entry)
    new = record(new_program, entry)
    if old != new and getattr(entry.test, "waits", False):  # a stall of the machine changes what mocks are asked
        packed, old, new = None, record(old_program, entry), record(new_program, entry)
    elif old != new and packed:  # a Python test can read files that the key doesn't cover
        packed, old = None, record(old_program, entry)
    return packed or zlib.compress(pickle.dumps(old), 1), len(new), differences(old, new)


def is_comparable(entry: Entry) -> bool:
    """The old program is built without the page. A Python test opts out with `is_compared`."""
    needs = entry.test.keys.get("needs", []) if isinstance(entry.test, CommandTest) else []
    return "page" not in needs and getattr(entry.test, "is_compared", True)


def print_summary(found: list[tuple[str, Difference]], commands: int, revision: str) -> None:
    found.sort(key=lambda one: (not {"exit status", "fingerprints"} & set(one[1].kinds), "JSON" not in one[1].kinds, one[0]))
    headings = [visible(f"{name}: {one.command}  [{', '.join(one.kinds)}]") for name, one in found]
    REPORT.write_text("".join(f"==== {heading}\n{visible(one.details)}\n" for heading, (_, one) in zip(headings, found)), encoding="utf-8")
    for heading in headings[:SHOWN]:
        print(heading)
    print(f"compare: {len(found)} of {commands} commands differ from {revision}")
    if found:
        counts = collections.Counter(kind for _, one in found for kind in one.kinds)
        print("  " + ", ".join(f"{kind}: {count}" for kind, count in sorted(counts.items())))
        print(f"  {os.path.relpath(REPORT)} has the lines that differ")


def compare(entries: list[Entry], options: argparse.Namespace) -> int:
    CACHE.mkdir(parents=True, exist_ok=True)
    old_program = build(options.compare)
    entries = [*([] if options.tests else other_inputs()), *filter(is_comparable, entries)]
    keys = {entry.test.name: cache_key(entry) for entry in entries}
    saved = CACHE / f"{checksum(Path(old_program))[:16]}.results"
    cache: dict[str, bytes] = pickle.loads(saved.read_bytes()) if saved.exists() else {}
    kept = dict(cache) if options.tests else {}
    found, commands = [], 0
    work = functools.partial(compare_entry, old_program, options.program, cache)
    for done, (entry, (packed, count, differing)) in enumerate(in_parallel(work, entries, options.jobs), 1):
        kept[keys[entry.test.name]] = packed
        commands += count
        found += [(entry.test.name, one) for one in differing]
        if done % 500 == 0:
            print(f"compare: {done} of {len(entries)} inputs", flush=True)
    saved.with_suffix(".new").write_bytes(pickle.dumps(kept))
    saved.with_suffix(".new").replace(saved)
    print_summary(found, commands, options.compare)
    return int(bool(found))
