"""Reads files of command tests, and rewrites their recordings without touching anything else."""
import json
import re
from pathlib import Path
from typing import Any, Union

import yaml

from .command_test import CommandTest, Update
from .fast_yaml import FastLoader


class Loader(FastLoader):  # type: ignore[misc]
    def construct_mapping(self, node: Any, deep: bool = False) -> Any:
        """Refuses a repeated key, which would silently replace an assertion."""
        seen = set()
        for key, _ in node.value:
            if key.value in seen:
                raise yaml.MarkedYAMLError(problem=f"'{key.value}' is repeated", problem_mark=key.start_mark)
            seen.add(key.value)
        return super().construct_mapping(node, deep)


def read_tests(path: Path) -> list[CommandTest]:
    """Exits with a message if the file is invalid."""
    try:
        with path.open("rb") as file:
            entries = yaml.load(file, Loader)
    except yaml.YAMLError as error:
        raise SystemExit(f"{path}: {error}") from None
    if not isinstance(entries, list) or not all(isinstance(keys, dict) for keys in entries):
        raise SystemExit(f"{path}: this is not a list of tests")
    tests = []
    for keys in entries:
        try:
            if list(keys) != ["anchors"]:
                tests.append(CommandTest(keys))
        except ValueError as error:
            raise SystemExit(f"{path}: {keys.get('name')}: {error}") from None
    return tests


def format_member(key: str, value: Union[str, int], column: int) -> list[str]:
    """Returns the lines of a key with a number or a block of text."""
    margin = " " * column
    if isinstance(value, int) or not value.strip():
        return [f"{margin}{key}: {json.dumps(value)}"]
    if value.endswith("\n\n"):  # a block would take in the empty line after it
        lines = [json.dumps(line + "\n", ensure_ascii=False)[1:-1] for line in value.split("\n")[:-1]]
        return [f'{margin}{key}: "\\', *(margin + "  " + re.sub("^ ", r"\\ ", line) + "\\" for line in lines), f'{margin}  "']
    header = "|" + ("2" if value[0].isspace() else "") + ("" if value.endswith("\n") else "-")
    return [f"{margin}{key}: {header}", *(line and f"{margin}  {line}" for line in value.removesuffix("\n").split("\n"))]


def _members(node: Any) -> dict[str, Any]:
    return {key.value: value for key, value in node.value}


def _end_of_member(lines: list[str], first: int, column: int) -> int:
    """Returns the number of the line after the last one that is indented below a key."""
    end = first + 1
    for number in range(first + 1, len(lines)):
        if lines[number].startswith((" " * (column + 1), " " * column + "- ")):
            end = number + 1
        elif lines[number]:
            break
    return end


def apply_updates(path: Path, updates: dict[str, list[Update]]) -> None:
    """`updates` are by the name of the test. A key that a step lacks is appended to it."""
    text = path.read_text(encoding="utf-8")
    lines = text.split("\n")
    edits = []
    for test in yaml.compose(text, Loader).value:
        members = _members(test)
        for update in updates.get(members["name"].value, []) if "name" in members else []:
            step = members["steps"].value[update.step] if "steps" in members else test
            if step.flow_style:
                raise SystemExit(f"{path}:{step.start_mark.line + 1}: to record this step, write each key on its own line")
            marks = {key.value: key.start_mark for key, _ in step.value}
            mark = marks.get(update.key, step.value[-1][0].start_mark)
            end = _end_of_member(lines, mark.line, mark.column)
            new = format_member(update.key, update.value, mark.column)
            if update.key in marks:
                new[0] = lines[mark.line][:mark.column] + new[0].lstrip()  # keeps the dash of a first key
            edits.append((mark.line if update.key in marks else end, end, new))
    for start, end, new in sorted(edits, reverse=True):
        lines[start:end] = new
    path.write_text("\n".join(lines), encoding="utf-8")
