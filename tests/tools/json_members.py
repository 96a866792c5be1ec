"""
The members of JSON output, from documents that the program writes, and from the keys in its code.

members(PROGRAM, COMMAND) yields the names of members that mean the same, and their types.
"""
import contextlib
import functools
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from typing import Any, Dict, Iterable, Iterator, List, Set, Tuple

root = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..")
sys.path.append(root + "/tests")
from runner.command_test import CommandTest, arguments_of, run_step
from runner.program import Skip
from runner.suite import find_tests, sandbox

# The files in src that write the JSON of each command. `now` is an object that several commands have.
WRITERS = {
    "batches": "cmd/batches/batches_report.c output/returns_json.c",
    "can": "cmd/can/can_json.c output/print_document.c output/returns_json.c",
    "compare": "cmd/compare/compare_report.c",
    "cuts": "cmd/cuts/cuts_report.c output/uncertain_failures_json.c",
    "check": "output/check/check_json.c output/check/tolerances.c output/check/diagnostics.c",
    "diff": "cmd/diff/diff_json.c output/common_parts.c",
    "import": "input/exports/write_placement.c",
    "lesson": "exercises/grade_report.c",
    "latency": "cmd/latency/latency_report.c",
    "log": "output/log/log_report.c",
    "now": "output/export_status.c",
    "odds": "cmd/odds/odds_report.c cmd/odds/loss_report.c output/common_parts.c",
    "revive": "cmd/revive/revive_report.c",
    "rules": "output/rules/rules_report.c",
    "sql": "output/sql/sql_report.c",
    "suggest": "cmd/suggest/suggest_report.c output/common_parts.c",
    "traffic": "cmd/traffic/traffic_report.c output/common_parts.c",
    "trend": "cmd/trend/trend_report.c",
    "whatif": "output/whatif/whatif_json.c output/whatif/against.c",
    "worst": "output/uncertain_failures_json.c cmd/worst/worst_report.c",
}

# Commands whose documents are not in tests/cli, because they contain times, or because no case needed them.
FILES = ["tests/fixtures/exports-as-files/topics.txt", "tests/fixtures/exports-as-files/brokers.txt"]
KAFKA, HOSTS, EDGE = "topologies/kafka-like.yaml", "topologies/when-hosts-fail.yaml", "topologies/anycast-edge.yaml"
RUNS = (["revive", "tests/fixtures/revive-plan/sites.yaml", "--after=kill main", "--format=json"],
        ["check", "topologies/second-site.yaml", "--format=json"],
        ["latency", "tests/fixtures/latency-clients/regions.yaml", "--after=kill east", "--format=json"],
        ["revive", "tests/fixtures/revive-plan/old-backup.yaml", "kill", "a", "--format=json"],
        ["revive", "tests/fixtures/revive-plan/two-ways.yaml", "kill", "a", "b", "--format=json"],
        ["revive", "tests/fixtures/revive-plan/cassandra.yaml", "kill", "a", "--format=json"],
        *([command, "tests/fixtures/revive-plan/redis.yaml", "kill", "a", "--format=json"] for command in ("revive", "whatif")),
        ["import", *FILES, "--format=json", "-o", "/dev/null", "--force"],
        ["import", *FILES, "--format=json"],
        ["import", "tests/fixtures/import-empty/noise.txt", "--format=json", "-o", "/dev/null", "--force"],
        ["check", "tests/fixtures/check-include/twice.yaml", "--format=json"],
        ["check", KAFKA, "--format=json"],
        ["can", KAFKA, "drain", "b-rack-1", "--format=json"], ["can", HOSTS, "drain", "h1", "--format=json"],
        ["can", *FILES, "drain", "broker-11", "--format=json"],
        ["whatif", HOSTS, "kill", "h1", "then", "repair", "--format=json"],
        ["whatif", "topologies/raft-two-azs.yaml", "slow", "a-2", "300ms", "--format=json"],
        ["whatif", KAFKA, "--load=60%", "kill", "us-east-1a", "--format=json"],
        ["can", KAFKA, "--load=60%", "drain", "us-east-1a", "--format=json"],
        ["lesson", "e1", "--grade", "topologies/exercises", "tests/fixtures/lesson-grades", "--format=json"],
        ["check", "--record", "--quiet", KAFKA], ["trend", KAFKA, "--format=json"],
        ["check", "--record", "--quiet", EDGE], ["trend", EDGE, "--format=json"],
        ["--plain", KAFKA], ["log", "--format=json"], ["log", "1", "--format=json"],
        ["diff", KAFKA, "-", "--format=json"],
        ["diff", "-", KAFKA, "--format=json"], ["diff", KAFKA, EDGE, "--format=json"])
# Changes that `diff` reports: names of a service, a shard and a rack, a requirement, and a parameter.
CHANGES = ((r"^  orders:", "  sales:"), (r"orders-0:", "orders-zero:"), (r"c-rack-2", "c-rack-9"), (r"^    spread:.*\n", ""),
           (r"^    min_insync: 2", "    min_insync: 1"))

# Objects that are described elsewhere: their path, and the path of the same members.
SAME = [(r"^(steps\[\]|a|b)\.(?=(killed|drained|slow|cuts|services|repair|leaders|load|groups)\b)", ""), # states of whatif
        (r"^differ\[\]\.[ab]\.", "groups[]."),
        (r"^plan\.alternatives\[\]\.", "plan.steps[]."),
        (r"^services\[\]\.(?=(replica_sets|scatter_width|expected_unsafe|some_group)\b)", ""), # odds --kill
        (r"^levels\[\]\.(?=(level|size|proven|worst)\b)", ""), # worst without --level
        (r"^fleet\.some_group\.(writes|reads|data)\.", "some_group."),
        (r"^files\[\]\.suppressed\[\]\.(?!reason)", "files[].diagnostics[].")]
# Lists that several commands have, and the one whose section describes their members.
DESCRIBED_BY = {"doubts": "can", "assumes": "can", "keep_off": "whatif"}
# Keys that are names from the file, or words of a result.
NAMES = [(r"((?:^|\.)tolerance\.(?:writes|reads|data)\.)[^.]+", r"\1LEVEL"),
         (r"(\.r[pt]o_targets_s\.).+", r"\1FAILURE"),
         (r"(workloads\[\]\.(?:first|worst)\.)[^.]+", r"\1LEVEL"), (r"^(rows\[\])\..*", r"\1.COLUMN"),
         (r"^(services\[\]\.(?:writes|reads|data)|steps\[\]\.(?:status|data))\.[^.]+", r"\1.RESULT")]
# Words of which each stands for another question. Their members are in one row.
ALIKE = (("writes", "reads", "data"), ("write", "read"), ("old", "new", "gone"), ("from", "to"), ("median", "worst"),
         ("loosened", "tightened"), ("errors", "warnings", "notes"), ("weaker", "stronger"))
# Columns of CSV tables, and the name of an object.
NOT_MEMBERS = (("batches", "down"),
               ("lesson", "problems"), ("trend", "target"), ("trend", "level"), ("now", "now"),
               *(("check", key) for key in ("id", "text", "fix")),
               *(("cuts", key) for key in ("writes", "reads", "data", "domain", "services")))

Types = Dict[str, List[str]] # of each path
TYPES = {bool: "yes/no", int: "number", float: "number", str: "text", type(None): "null", dict: "object", list: "list"}


def outputs_of_tests(program: str) -> Iterator[Tuple[str, str]]:
    """Yields the command and the output of each test step that asks for JSON, and has it recorded."""
    def is_example(step: Dict[str, Any]) -> bool:
        return bool({"stdout", "facts"} & set(step) and re.search(r"(--format|-f)[ =]json", str(step.get("run"))))

    tests = (entry.test for entry in find_tests([root + "/tests/cli"]))
    for test in sorted(tests, key=lambda test: test.name + "/"):
        if isinstance(test, CommandTest) and any(map(is_example, test.steps)):
            with sandbox(os.path.abspath(program)) as tested, contextlib.suppress(Skip):
                test.set_up(tested)
                for step in test.steps:
                    output = run_step(tested, step).out
                    if is_example(step):
                        yield arguments_of(step)[0], output


def renamed(path: str, rules: List[Tuple[str, str]]) -> str:
    for pattern, name in rules:
        path = re.sub(pattern, name, path)
    return path


def walk(value: Any, path: str, found: Types, keys: Set[str]) -> None:
    """Adds the types of the members of a value, and their names to `keys`. A list is one of texts, or of objects."""
    if isinstance(value, list):
        for element in value:
            walk(element, path + "[]", found, keys)
    if not isinstance(value, dict):
        return
    for key, member in value.items():
        inner = path + ("." if path else "") + key
        if key == "now" and isinstance(member, dict): # see WRITERS
            found.setdefault(inner, ["object"])
            continue
        if key == "advice" or inner == "files[].assumes": # other sections describe these
            found.setdefault(renamed(inner, SAME + NAMES), ["list of objects"])
            keys.add(key)
            continue
        name = TYPES[type(member)]
        if isinstance(member, list) and member:
            name = "list of " + TYPES[type(member[0])] + "s"
        types = found.setdefault(renamed(inner, SAME + NAMES), [])
        if name not in types:
            types.append(name)
        keys.add(key)
        walk(member, inner, found, keys)


def aged_copy(export: str, folder: str) -> str:
    """Returns a copy that is an hour old. `can` reports old exports, and a checkout can have any age."""
    copy = os.path.join(folder, os.path.basename(export))
    shutil.copy(os.path.join(root, export), copy)
    written = time.time() - 3600
    os.utime(copy, (written, written))
    return copy


def documents(program: str) -> Iterator[Tuple[str, str]]:
    """Yields the name of a command and the text that it printed."""
    yield from outputs_of_tests(program)
    with open(os.path.join(root, KAFKA)) as file:
        changed = file.read()
    for old, new in CHANGES:
        changed = re.sub(old, new, changed, flags=re.M)
    with tempfile.TemporaryDirectory() as state:
        copies = {export: aged_copy(export, state) for export in FILES}
        for words in RUNS:
            arguments = [copies.get(word, word) for word in words]
            done = subprocess.run([program, *arguments], cwd=root, env={**os.environ, "XDG_STATE_HOME": state}, text=True,
                                  input=changed if "-" in words else "kill b01\nundo\n",
                                  stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, check=False)
            yield words[0], done.stdout


@functools.lru_cache
def examples(program: str) -> Dict[str, Tuple[Types, Set[str]]]:
    """Returns {command: ({path: types}, keys)}."""
    found: Dict[str, Tuple[Types, Set[str]]] = {command: ({}, set()) for command in WRITERS}
    for command, text in documents(program):
        if text.startswith('{"faultline": 1'):
            document = json.loads(text)
            walk(document, "", *found["check" if "summary" in document else command]) # other commands report errors, too
            for part in [document, *document.get("files", [])]:
                walk(part.get("now", {}) if isinstance(part, dict) else {}, "", *found["now"])
    found["trend"][0].setdefault("checks[].commit", ["text"]) # missing if the sources are not in a repository
    found["trend"][1].add("commit")
    return found


def keys_in_code(command: str) -> Iterable[str]:
    """Returns the keys that the code can write for a command, also in cases that no example has."""
    keys: List[str] = []
    for name in WRITERS[command].split():
        with open(root + "/src/" + name) as file:
            text = file.read()
        for call in re.findall(r'\bjson_\w+\([^;"]*, ("[^;]*);', text):
            keys += re.findall(r'(?<![$\'\w])(\w+): ', call) or re.findall(r'^"(\w+)"', call)
        for column in re.findall(r'\{([^{}]*\.key = "\w+"[^{}]*)\}', text):
            if ".outer = true" not in column:
                keys += re.findall(r'\.(?:object|inner|key) = "(\w+)"', column)
        keys += re.findall(r'^#define .*\.inner = "(\w+)"', text.replace("\\\n", ""), flags=re.M)
    return dict.fromkeys(keys)


def alike(path: str) -> str:
    """Returns a path in which the words of ALIKE are replaced by the first one."""
    for first, *others in ALIKE:
        path = re.sub(r"(?<![a-z])(%s)(?![a-z])" % "|".join(others), first, path)
    return path


def joined(paths: List[str]) -> str:
    """Joins paths that differ in one word: services[].{write,read}.median_ms."""
    if len(paths) == 1:
        return paths[0]
    words = [re.split(r"([^a-z]+)", path) for path in paths]
    return "".join(column[0] if len(set(column)) == 1 else "{" + ",".join(dict.fromkeys(column)) + "}"
                   for column in zip(*words))


def in_order(found: Iterable[str]) -> List[str]:
    """Sorts paths so that the members of an object follow it."""
    number = {path: n for n, path in enumerate(found)}

    def key(path: str) -> List[int]:
        ends = [match.start() for match in re.finditer(r"(\[\])*\.", path)] + [len(path)]
        return [number.get(path[:end], 0) for end in ends]
    return sorted(found, key=key)


def is_described_elsewhere(program: str, command: str, path: str) -> bool:
    name, _, member = path.partition("[].")
    owner = DESCRIBED_BY.get(name, command)
    return bool(member) and owner != command and path in examples(program)[owner][0]


def members(program: str, command: str) -> Iterator[Tuple[str, str]]:
    """Yields the members of a command's JSON, except those that all documents have, and their types."""
    found, seen = examples(program)[command]
    rows: Dict[str, List[str]] = {}
    for path in in_order(found):
        if path not in ("faultline", "file") and not is_described_elsewhere(program, command, path):
            rows.setdefault(alike(path), []).append(path)
    for paths in rows.values():
        types = dict.fromkeys(name for path in paths for name in found[path])
        if any(" of " in name for name in types):
            types.pop("list", None) # it can be empty
        if "number" in types and re.search(r"(?<!per)_m?s$", paths[0]):
            types = dict.fromkeys(["number", "null"]) # json_seconds can write null for every time
        if list(types) != ["object"] or not any(path.startswith(paths[0] + ".") for path in found):
            yield joined(paths), " or ".join(types)
    for key in keys_in_code(command):
        if key not in seen and (command, key) not in NOT_MEMBERS:
            yield key, "rare"
