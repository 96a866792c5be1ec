"""No generated file crashes any command, in any output format. Under sanitizers, this also finds memory errors.

FAULTLINE_SEED sets the first seed.
"""
import os
import random
import re
import shlex
import signal

from properties.commands.mixed_placements import Placement, text_of, with_typos
from properties.commands.options import all_commands
from runner.program import STOPPED_EARLY, Miss, Program, Skip, seeds

PROCESSOR_SECONDS = 20  # after which a command is given up, and its test counts as skipped
CRASH = re.compile(r"Sanitizer|runtime error|internal error|is a bug|a mistake in the program")
READ_NO_PLACEMENT = {"completion", "connect", "help", "import", "keys", "log", "replay", "rules", "schema", "systems", "trend", "watch"}


def arguments_by_command(p: Placement) -> dict[str, str]:
    """Returns what follows the file, for each command that reads a placement."""
    r = p.r
    after = f"--after '{p.steps()}'" if p.chance(.3) else ""
    return {
        "batches": f"--level {p.level()} --headroom {r.randrange(2)} {after}",
        "can": f"{p.action(True)} --headroom {r.randrange(2)} {after}",
        "check": r.choice(["", "--tolerance"]),
        "compare": "b.yaml --budget 1s",
        "cuts": f"--failures {r.randint(1, 2)} {after}",
        "debug": p.steps(),
        "diff": "b.yaml",
        "explain": "",
        "explore": "--plain",
        "latency": after,
        "lesson": "",
        "odds": f"--budget 200ms {after}",
        "render": f"--size {r.choice(['60x16', '80x24', '200x50'])} --keys {shlex.quote(p.journey())}",
        "revive": f"{p.action(True)} then {p.steps()}",
        "share": "--output page.html",
        "sql": "'select * from replicas'",
        "suggest": f"{r.choice(['', '--leaders'])} {after}",
        "traffic": after,
        "whatif": r.choice([p.steps(), f"{p.action(True)} --against '{p.steps()}'"]),
        "worst": f"--failures {r.randint(1, 2)} {after}",
    }


def output_options(program: Program, command: str) -> list[str]:
    """Asks the program for the formats of a command, so that a new one is tested, too."""
    refusal = program.run(command, "--format", "?").err
    if not refusal:
        raise Miss("it accepts any format")
    listed = re.search(r"'--format' is (.*), not", refusal)
    return ["--verbose", *(f"--format {name}" for name in re.split(", | or ", listed[1]))] if listed else [""]


def run_bounded(program: Program, line: str) -> None:
    """Runs a command. Raises Miss if it crashes, and Skip if it takes too long."""
    limited = ["sh", "-c", f'ulimit -S -t {PROCESSOR_SECONDS}; exec "$@"', "sh", program.path]
    status, out, err = program.spawn([*limited, *shlex.split(line)])
    program.transcript += f"$ faultline {line}\n{err}"
    if status == -signal.SIGXCPU:
        raise Skip(f"'{line}' is slow")
    if not 0 <= status <= STOPPED_EARLY or CRASH.search(out + err):
        raise Miss(f"it crashed with status {status}")
    if status and not out + err:
        raise Miss("it failed without a message")


def drop_invalid_services(program: Program, placement: Placement) -> bool:
    """Drops the services that the program refuses. Returns whether the rest is a valid file."""
    while placement.services:
        text = text_of(placement.doc)
        status, out, err = program.run("sql", program.write("a.yaml", text), "select 1")
        if not out + err:
            raise Miss("it printed nothing")
        if not status:
            return True
        heads = ("\n".join(text.splitlines()[:int(line)]) for line in re.findall(r"a\.yaml:(\d+)", err))
        refused = {name for head in heads for name in re.findall(r"(?m)^  (\w+):", head)[-1:]} & set(placement.services)
        if not refused:
            break
        for name in sorted(refused):
            placement.drop(name)
    return False


class ValidFile:
    why = "Features that work alone can crash together."
    is_compared = False  # some commands have a time limit

    def __init__(self, seed: int) -> None:
        self.seed, self.name = seed, f"every-command-{seed}"

    def check(self, program: Program) -> None:
        r = random.Random(self.seed)
        placement = Placement(r)
        while not drop_invalid_services(program, placement):
            placement = Placement(r)
        for name, text in {**placement.files(), "b.yaml": placement.changed()}.items():
            program.write(name, text)
        commands = arguments_by_command(placement)
        if untested := set(all_commands()) - READ_NO_PLACEMENT - set(commands):
            raise Miss(f"add {untested} to this test")
        for command in commands:
            for option in output_options(program, command):
                run_bounded(program, f"{command} a.yaml {option} {arguments_by_command(placement)[command]}")
        run_bounded(program, "suggest a.yaml --write")


class Typos:
    why = "The loader reads on after an error, with a model that is only half built."

    def __init__(self, seed: int) -> None:
        self.seed, self.name = seed, f"every-command-typos-{seed}"

    def check(self, program: Program) -> None:
        r = random.Random(self.seed)
        placement = Placement(r)
        texts = [text_of(placement.doc, flow) for flow in (None, None, False)]
        names = ["b.yaml", *(f"t{i}.yaml" for i in range(40))]
        for name in names:
            program.write(name, with_typos(r, r.choice(texts)))
        run_bounded(program, f"check --select FL0 {r.choice(output_options(program, 'check'))} {' '.join(names)}")
        for command, arguments in arguments_by_command(placement).items():
            run_bounded(program, f"{command} {r.choice(names)} {r.choice(output_options(program, command))} {arguments}")


FIRST = int(os.environ.get("FAULTLINE_SEED") or 0)
GENERATED = [kind(FIRST + seed) for kind in (ValidFile, Typos) for seed in seeds(20)]
