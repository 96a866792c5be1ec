"""What all commands have in common: their options, their help, and answers that fit into 80 columns."""
import fcntl
import os
import pty
import re
import shlex
import struct
import subprocess
import termios
from pathlib import Path

from properties.commands.options import Probe, all_commands
from runner.program import LIMIT, Miss, check_text

HERE = Path(__file__).parent.parent
RATES = "\ndomains: {%s: {mtbf: 1y, mttr: 4h}}\n"
OPTIONS = {"--after": "kill n2", "--budget": "1h", "--load": "50%", "--assume": "*", "--color": "never", "--verbose": None,
           "--format": "text"}
# The arguments of each command that evaluates a placement, and the options that have no meaning in it.
COMMANDS = {
    "check": ("small.yaml", ""), "whatif": ("small.yaml kill n1", "--budget"), "can": ("small.yaml drain n1", ""),
    "batches": ("small.yaml", ""), "worst": ("small.yaml", ""), "suggest": ("small.yaml", ""), "diff": ("small.yaml other.yaml", ""),
    "revive": ("small.yaml", "--load"), "cuts": ("small.yaml", "--load"), "odds": ("small.yaml", "--load"),
    "traffic": ("small.yaml", "--load"), "compare": ("small.yaml", "--load"), "latency": ("small.yaml", "--load --budget"),
    "trend": ("small.yaml", "--after --budget --load --assume"), "sql": ("small.yaml 'SELECT 1'", "--verbose"),
    "explain": ("small.yaml", "--after --budget --load --verbose"), "render": ("small.yaml", "--budget --verbose"),
    "watch": ("--once small.yaml", ""), "connect": ("kafka --once", ""),
    "explore": ("--plain small.yaml", "--budget --verbose"), "share": ("small.yaml -o page.html", "--budget --verbose"),
    "lesson": ("1 --source", "--budget --load --assume --verbose"), "replay": ("1", "--after --budget --load --assume --verbose"),
}
WITHOUT_TEXT = "explore", "share", "replay"
NEED_MORE = "share", "lesson", "replay"     # a page or a terminal; options.py has these
WITHOUT_PLACEMENT = "import", "systems", "log", "rules", "schema", "keys", "completion", "help", "debug"


class CommonOptions:
    why = "A common option works where the help lists it, and is never dropped silently elsewhere."

    def __init__(self, command):
        self.command, self.name = command, f"common-options-{command}"

    def check(self, program):
        help_text = program.run(self.command, "--help")[1]
        check_text(help_text, [rf"\Aexamples:\n  .*faultline {self.command}"], [r"--(max|kill|size) N"])
        if self.command in WITHOUT_PLACEMENT:
            return
        probe = Probe(program)
        arguments, idle = COMMANDS[self.command]
        for option, value in OPTIONS.items():
            if option == "--format" and self.command in WITHOUT_TEXT:
                continue
            if option == "--after" and self.command == "connect":
                value = "kill broker-12"
            result = probe.run(self.command, arguments, (option, value) if value else (option,))
            said = result.output.decode()
            is_idle = option in idle.split()
            if is_idle == bool(re.search(rf"(?m)^  (-., |    ){option}\b", help_text)):
                raise Miss(f"the help is wrong about {option}")
            if is_idle != bool(re.search(rf"{option} (has no effect|doesn't apply)", said)) or "unknown option" in said:
                raise Miss(f"{option}: {said}")
            if self.command not in NEED_MORE and result.status not in ((2,) if is_idle and option == "--after" else (0, 1)):
                raise Miss(f"{option} gives the status {result.status}: {said}")


class SameAnswers:
    name = "common-options-spellings"
    why = "--after is the same as earlier steps."
    PAIRS = [("whatif", "kill n1 --after 'kill n2'", "kill n2 then kill n1"), ("render", "kill n1 --after one", "kill n2 then kill n1")]

    def check(self, program):
        probe = Probe(program)
        for command, one, other in self.PAIRS:
            results = [probe.run(command, f"small.yaml {words}") for words in (one, other)]
            if results[0].status or not results[0].output or results[0] != results[1]:
                raise Miss(f"{command} {one} differs from {other}")


def in_terminal(program, words):
    ours, theirs = pty.openpty()
    fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("4H", 24, 80, 0, 0))
    process = subprocess.Popen([program.path, *words], cwd=program.folder, env=program.environment, stdin=subprocess.DEVNULL,
                               stdout=theirs, stderr=subprocess.DEVNULL)
    os.close(theirs)
    screen = b""
    try:
        while piece := os.read(ours, 1 << 16):
            screen += piece
    except OSError:     # it has closed the terminal
        pass
    os.close(ours)
    if process.wait(LIMIT):
        raise Miss(f"{words[0]} ends with {process.returncode}")
    return screen.decode().replace("\r", "")


class EightyColumns:
    why = "Answers for a company's file fit into 80 columns, speak of services, and keep each batch in its column."

    def __init__(self, path):
        self.path, self.name = path, f"eighty-columns-{path.stem}"

    def check(self, program):
        text = self.path.read_text(encoding="utf-8")
        program.write("f.yaml", text + RATES % re.search(r"levels: \[(\w+)", text)[1])
        for command in "cuts", "cuts --failures 1", "odds", "latency", "traffic", "compare":
            check_text(in_terminal(program, [*shlex.split(command), "f.yaml"]), [r"\A\S.*(\n.+)?\.\n"], [r".{81}", r"(?i)\bshards\b"])
        for table in re.findall(r"  Batch .*\n((?:.+\n)+)", in_terminal(program, ["batches", "f.yaml"])):
            check_text(table, [], [r".{81}", r"(?m)^ {3,8}\S"])


CASES = [SameAnswers()]
SWEEP = [*map(CommonOptions, all_commands()), *map(EightyColumns, sorted(HERE.parent.glob("fixtures/companies/*.yaml")))]
