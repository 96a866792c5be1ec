"""Tests the runner with a script in place of the program: every kind of expectation must be able to fail."""
import json
import os
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

from . import compare, released_tests, silence
from .command_test import CommandTest
from .program import Miss, Program
from .sampling import take_sample
from .suite import LISTS, Entry, sandbox
from .yaml_files import apply_updates, read_tests

TEXT = "outage: db stops.\n  db  1 up, needs 2\n  way out:  bring back n1\n"
SHARD = {"service": "db", "name": "db", "writes": "no", "split_brain": False, "why": "no quorum"}
JSON = json.dumps({"groups": [SHARD], "files": [{"diagnostics": [{"code": "FL201", "fingerprint": "abc"}]}]})


def stand_in(program: Program, text: str = TEXT, document: str = JSON, status: int = 0) -> str:
    paths = program.write("json", document), program.write("text", text)
    path = program.write("program", f'#!/bin/sh\ncase "$*" in *json*) cat "{paths[0]}";; *) cat "{paths[1]}";; esac\nexit {status}\n')
    os.chmod(path, 0o755)
    return path


def passes(path: str, keys: dict[str, Any]) -> bool:
    with sandbox(path) as program:
        try:
            CommandTest({"name": "a", **keys}).check(program)
        except (Miss, ValueError):
            return False
    return True


def accepted(program: Program, path: str, keys: str) -> dict[str, Any]:
    file = Path(program.write("test.yaml", f"- name: a\n  steps:\n    - run: whatif\n{keys}\n\n# kept\n- {{name: b, shell: 'true'}}\n"))
    with sandbox(path) as inner:
        apply_updates(file, {"a": read_tests(file)[0].play(inner, accepts=True)})
    assert "\n\n# kept\n" in file.read_text(encoding="utf-8")
    return read_tests(file)[0].keys


def expectations(program: Program) -> None:
    path = stand_in(program)
    rows: list[tuple[str, Any, Any]] = [
        ("exit", 0, 1), ("exit", [0, 1], [1, 3]), ("text", ["quo.um"], ["yes"]), ("text", ["db"], "db"), ("not_text", ["yes"], ["db"]),
        ("codes", ["FL201"], ["FL202"]), ("not_codes", ["FL202"], ["FL201"]), ("stdout", JSON, JSON + "\n"),
        ("groups", [SHARD], [{**SHARD, "writes": "yes"}]), ("groups", [SHARD], [{**SHARD, "name": "other"}]),
        ("json", {"groups": [{}]}, {"groups": []}), ("says", "no quorum\n", "a quorum\n")]
    usual = {"run": "json", "exit": 0, "text": ["groups"]}
    for key, right, wrong in rows:
        assert passes(path, {**usual, key: right}), (key, right)
        assert not passes(path, {**usual, key: wrong}), (key, wrong)
    assert not passes(path, {**usual, "txet": ["a"]})
    assert not passes(path, {"run": "json", "stdout": JSON, "stderr": "a"})
    assert not passes(stand_in(program, status=99), {"run": "json", "text": ["db"]})


def weak_expectations(program: Program) -> None:
    path = stand_in(program)
    for absent in {"not_text": ["yes"]}, {"not_codes": ["FL202"]}:
        whole = {"run": "json", "exit": 0, "text": ["db"], **absent}
        assert passes(path, {"steps": [whole, whole]})
        assert not passes(path, {"steps": [whole, {**whole, "exit": None}]})
        assert not passes(path, {"steps": [whole, {**whole, "text": []}]})
    assert not passes(path, {"run": "json"})
    assert not passes(path, {"run": "json", "exit": 0})
    assert passes(stand_in(program, text=""), {"run": "whatif", "exit": 0, "stdout": ""})


def finding_silence(program: Program) -> None:
    for script, status in ("run 0 a", 0), ("run 2 a; lacks db", 2), ("run 0 a; says db", None):
        assert silence.status_that_passes(Entry(Path(), CommandTest({"name": "a", "shell": script}))) == status, script
    rows: list[tuple[list[Any], Any]] = [([1], 1), ([[1, 2]], 1), ([2, 2], 2), ([0, 1], None)]
    for exits, status in rows:
        steps = [{"run": "a", "exit": one, "stdout": ""} for one in exits]
        assert silence.status_that_passes(Entry(Path(), CommandTest({"name": "a", "steps": steps}))) == status, exits


def scripts(program: Program) -> None:
    path = stand_in(program)
    assert passes(path, {"shell": "run 0 a; says db; lacks web; not false; same a; hooks 0"})
    for script in "false", "! true", "not true", "not grep a missing", "run 1 a", "run 0 a; says web", "run 0 a; lacks db", "worse a", "hooks 1":
        assert not passes(path, {"shell": f"{script}\ntrue"}), script


def rewording(program: Program) -> None:
    keys = accepted(program, stand_in(program), "      facts:\n      mentions:")
    for old, new, is_same in (("1 up, needs 2", "quorum 2, has 1 of 3", True), ("bring back", "restart", True), ("no quorum", "a minority", True),
                              ('"why"', '"new": 1, "why"', True), ("needs 2", "needs 3", False), ("n1", "n2", False),
                              ("outage", "no outage", False), ('"no"', '"yes"', False), ("false", "true", False)):
        assert passes(stand_in(program, TEXT.replace(old, new), JSON.replace(old, new)), keys) == is_same, new


def accepting(program: Program) -> None:
    for text in "", "\n", "a", " a \n\n\tb\n", "\n# a\n", ' "a\\\n\n', "\x1b[1m\r\n\udcff", "a\n  \n":
        keys = accepted(program, stand_in(program, text, status=1), "      stdout: |\n        old\n\n        text")
        assert passes(stand_in(program, text, status=1), keys), text
        assert not passes(stand_in(program, text + " ", status=1), keys), text
        assert not passes(stand_in(program, text), keys), text


def comparing(program: Program) -> None:
    entry = Entry(Path(), CommandTest({"name": "a", "steps": [{"run": "whatif", "exit": 0}, {"shell": "faultline a"}]}))
    old = compare.record(stand_in(program), entry)

    def kinds(path: str) -> list[list[str]]:
        return [one.kinds for one in compare.differences(old, compare.record(path, entry))]

    assert kinds(stand_in(program)) == []
    assert kinds(stand_in(program, text="a")) == [["text"]] * 2
    assert kinds(stand_in(program, document=JSON.replace("abc", "abd"))) == [["fingerprints", "JSON"]]
    assert kinds(stand_in(program, status=99)) == [["exit status"]] * 3


def sampling(_: Program) -> None:
    def names(entries: list[Entry], **variables: str) -> set[str]:
        return {entry.test.name for entry in take_sample(entries, variables)}

    written, generated, sweep = ([Entry(Path(), Case(f"{name}-{i}", sampling), name) for i in range(500)] for name in LISTS)
    tenth = names(generated, FAULTLINE_CASES="10%")
    assert 30 < len(tenth) < 70
    assert names(written + generated + sweep, FAULTLINE_CASES="10%") == names(written + sweep) | tenth
    assert names(generated[7:], FAULTLINE_CASES="10%") == tenth - names(generated[:7])
    assert len(names(generated + sweep, FAULTLINE_CASES="0%", FAULTLINE_SAMPLE="0%")) == 2
    assert sorted(name for part in ("3", "3+1", "3+2") for name in names(written, FAULTLINE_EVERY=part)) == sorted(names(written))


def vanishing(_: Program) -> None:
    released = ["a", "b", "b", "c: d"]
    for present, removed, gone in ((released + ["new"], "", []), (["b", "b", "c: d"], "", ["a"]), (["a", "b", "c: d"], "", ["b"]),
                                   (["a", "b", "b"], "c: d # its subject is gone\n", []), (["b", "c: d"], "a #\nb # why\n", ["a"]),
                                   (["b", "b", "c: d"], "# a # why\n", ["a"])):
        assert released_tests.unexplained(released, present, removed) == gone, (present, removed)
    source = '#define TEST(name) cmocka_unit_test_setup(name, up)\n\t{.name =\n "a: b"},\ncmocka_unit_test(c), TEST(d), .test_func'
    assert released_tests.names_in_c(source) == ["c", "d", "a: b"]


class Case(NamedTuple):
    name: str
    check: Callable[[Program], None]
    why: str = "All other tests rely on the runner."
    is_compared: bool = False
    allows_silence: bool = True  # they never run the program


CASES = [Case(f"runner-{check.__name__}", check) for check in (
    expectations, weak_expectations, finding_silence, scripts, rewording, accepting, comparing, sampling, vanishing)]
