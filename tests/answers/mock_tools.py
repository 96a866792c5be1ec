"""Cases in which the program runs the tools of a cluster. Scripts play them, so nothing opens a socket."""
import glob
import os
import re
import shlex
import shutil
from typing import NamedTuple, Optional

from program import Miss, check_text

KINDS = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../src/exports/kinds/*.yaml")


class Reply(NamedTuple):
    """What a tool does if its arguments contain `words`. The first reply that fits counts."""
    tool: str
    words: str
    out: str = ""
    err: str = ""
    status: int = 0
    hangs: bool = False
    later: Optional[str] = None     # replaces `out` from the second time on


def tools_with_paths():
    """Returns the tools that `connect` also looks for outside of PATH. A script hides the real ones."""
    tools = []
    for path in glob.glob(KINDS):
        with open(path, encoding="utf-8") as file:
            tools += re.findall(r"(?m)^  ([\w.-]+): (?:[\w.-]+ )*/", file.read())
    assert tools, f"no tools in {KINDS}"
    return tools


def install(program, replies):
    """Writes a script for each tool. PATH has only these, cat and sleep."""
    branches = {tool: [] for tool in tools_with_paths()}
    for number, reply in enumerate(replies):
        out = shlex.quote(program.write(f"replies/{number}.out", reply.out))
        err = shlex.quote(program.write(f"replies/{number}.err", reply.err))
        end = "exec sleep 300" if reply.hangs else f"exit {reply.status}"
        if reply.later is not None:
            end = f"cat {shlex.quote(program.write(f'replies/{number}.later', reply.later))} >{out}; {end}"
        branches.setdefault(reply.tool, []).append(f"*{shlex.quote(reply.words)}*) cat {out}; cat {err} >&2; {end};;\n")
    for tool, lines in branches.items():
        script = f'#!/bin/sh\ncase "$*" in\n{"".join(lines)}*) echo "no mock for: $*" >&2; exit 64;;\nesac\n'
        os.chmod(program.write(f"bin/{tool}", script), 0o755)
    program.environment["PATH"] = os.path.join(program.folder, "bin")
    for tool in "cat", "sleep":
        os.symlink(shutil.which(tool), os.path.join(program.folder, "bin", tool))


class MockCase(NamedTuple):
    name: str
    why: str
    run: str
    replies: tuple
    statuses: tuple       # the exit statuses that are right
    text: tuple = ()      # regular expressions that the output and the messages match
    not_text: tuple = ()

    def check(self, program):
        install(program, self.replies)
        status, out, err = program.run(*shlex.split(self.run))
        if unanswered := re.search(r"no mock for: .*", out + err):  # the answer could be right for this reason alone
            raise Miss(unanswered.group(0))
        if status not in self.statuses:
            raise Miss(f"exit status {status}, not {' or '.join(map(str, self.statuses))}")
        if status and re.search(r"(?m)^yes", out):
            raise Miss(f"the answer is yes, with exit status {status}")
        check_text(out + "\n" + err, self.text, self.not_text)
