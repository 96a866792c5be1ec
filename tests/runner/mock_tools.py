"""Scripts that play the tools of a cluster, so that no test opens a socket."""
import functools
import json
import os
import re
import shlex
import shutil
from collections.abc import Iterable
from pathlib import Path
from typing import Any, NamedTuple, Optional

from .fast_yaml import parse_yaml
from .program import FIXTURES, TOP, Miss, Program, Result


class Reply(NamedTuple):
    """What a tool does if its arguments contain `words`. The first reply that fits counts."""
    tool: str
    words: str = ""
    out: str = ""
    err: str = ""
    status: int = 0
    hangs: bool = False
    later: Optional[str] = None  # replaces `out` from the second time on
    seconds: int = 0  # until it ends


def read_reply(keys: dict[str, Any]) -> Reply:
    """An output that isn't a text is printed as JSON: on one line, or indented as kubectl does."""
    keys = dict(keys)
    for key in "out", "later":
        if isinstance(keys.get(key), (dict, list)):
            keys[key] = json.dumps(keys[key], indent=4 if keys["tool"] == "kubectl" else None) + "\n"
    return Reply(**keys)


@functools.cache
def default_replies() -> list[Reply]:
    return list(map(read_reply, parse_yaml((FIXTURES / "default-replies.yaml").read_bytes())))


@functools.cache
def tools_with_paths() -> list[str]:
    """Returns the tools that `connect` also looks for outside of PATH. A script hides the real ones."""
    tools = [tool for path in (TOP / "src/import/readers").glob("*.yaml")
             for tool in re.findall(r"(?m)^  ([\w.-]+): (?:[\w.-]+ )*/", path.read_text(encoding="utf-8"))]
    assert tools, "the descriptions of the importers have moved"
    return tools


def _branch(reply: Reply, counter: str) -> str:
    """Returns a branch of a shell's `case`. The file `counter` gets a line for each call."""
    def printing(text: str) -> str:
        return f"printf %s {shlex.quote(text)}"

    commands = [printing(reply.out)]
    if reply.later is not None:
        commands = [f"if [ -e {counter} ]; then {printing(reply.later)}; else {printing(reply.out)}; fi", f"echo >>{counter}"]
    commands.append(printing(reply.err) + " >&2")
    if reply.seconds:
        commands.append(f"sleep {reply.seconds}")
    commands.append("exec sleep 300" if reply.hangs else f"exit {reply.status}")
    return f"*{shlex.quote(reply.words)}*) {'; '.join(commands)};;\n"


def install(program: Program, replies: Iterable[Reply]) -> None:
    """Writes a script for each tool. PATH has only these, cat and sleep."""
    folder = os.path.join(program.folder, "bin")
    branches = dict.fromkeys(tools_with_paths(), "")
    for number, reply in enumerate([*replies, *default_replies()]):
        branches[reply.tool] = branches.get(reply.tool, "") + _branch(reply, shlex.quote(f"{folder}/{number}.calls"))
    for tool, text in branches.items():
        script = f'#!/bin/sh\ncase "$*" in\n{text}*) echo "no mock for: $*" >&2; exit 64;;\nesac\n'
        os.chmod(program.write(f"bin/{tool}", script), 0o755)
    for tool in "cat", "sleep":
        os.symlink(shutil.which(tool) or tool, os.path.join(folder, tool))
    program.environment["PATH"] = folder


def check_answer(result: Result) -> None:
    """Checks what holds for every command that reads a cluster."""
    if unanswered := re.search(r"no mock for: .*", result.out + result.err):  # the answer could be right for this reason alone
        raise Miss(unanswered[0])
    if result.status and re.search(r"(?m)^yes", result.out):
        raise Miss(f"the answer is yes, with exit status {result.status}")


def was_sampled_anew(program: Program) -> bool:
    """Returns whether a reply with two outputs was needed a third time, as when the machine stalls between two samples."""
    return any(path.stat().st_size > 2 for path in Path(program.folder).glob("bin/*.calls"))
