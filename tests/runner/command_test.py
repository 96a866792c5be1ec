"""A test in the YAML format: its files and tools, and the steps that run on them."""
import os
import re
import shlex
import shutil
from pathlib import Path
from typing import Any, NamedTuple, Union

from . import assertions, mock_tools, recordings
from .program import FIXTURES, INHERITED, TESTS, TOP, Miss, Program, Result, Skip

Keys = dict[str, Any]

ACTIONS = {"run", "hook", "shell"}
EXPECTATIONS = {"exit"} | assertions.KEYS | recordings.KEYS
NEGATIVE = {"not_text", "not_codes"}
STEP_KEYS = {"files", "stdin"} | ACTIONS | EXPECTATIONS
TEST_KEYS = {"name", "why", "needs", "fixture", "yaml", "files", "env", "tools"}
NEEDS = {"explorer", "page", "git"}
PLACEMENT = "case.yaml"
# `set -e` ignores the status of such a command.
NEGATED_COMMAND = re.compile(r"(?m)(?:^|[;({]|\b(?:do|then|else))\s*! ")


class Update(NamedTuple):
    """A new value for a recorded key of a step."""
    step: int
    key: str
    value: Union[str, int]


def _expects_output(step: Keys) -> bool:
    """A recorded key counts while it is empty: `stdout: ""` expects silence, and --accept fills in the others."""
    return bool(recordings.KEYS & set(step)) or any(step.get(key) for key in assertions.KEYS - NEGATIVE)


def _validate_step(step: Keys) -> None:
    if unknown := set(step) - STEP_KEYS:
        raise ValueError(f"unknown key '{min(unknown)}'")
    if len(ACTIONS & set(step)) != 1:
        raise ValueError("a step needs one of 'run', 'hook' and 'shell'")
    for key in "text", "not_text", "codes", "not_codes", "groups":
        if not isinstance(step.get(key, []), list):
            raise ValueError(f"'{key}' must be a list")
    if NEGATED_COMMAND.search(step.get("shell", "")):
        raise ValueError("'! command' can't fail a script; write 'not command'")
    if "shell" not in step and not recordings.KEYS & set(step) and all(step.get(key) in (None, []) for key in EXPECTATIONS):
        raise ValueError("a step expects nothing")
    has_status = "shell" in step or step.get("exit") is not None
    if NEGATIVE & set(step) and not (has_status and _expects_output(step)):
        raise ValueError("'not_text' and 'not_codes' also hold for a refused input; add 'exit', and something that the output has")


def arguments_of(step: Keys) -> list[str]:
    line = step.get("run", step.get("hook", []))
    words = shlex.split(line) if isinstance(line, str) else map(str, line)
    return [PLACEMENT if word == "FILE" else word for word in words]


class CommandTest:
    def __init__(self, keys: Keys) -> None:
        """Raises ValueError if the keys aren't a test."""
        self.keys = keys
        self.name: str = keys.get("name", "")
        self.why: str = keys.get("why", "")
        own_step = {key: value for key, value in keys.items() if key not in TEST_KEYS}
        self.steps: list[Keys] = keys.get("steps", [own_step])
        if not self.name or not self.steps:
            raise ValueError("a test needs a name and a step")
        if "steps" in keys and len(own_step) > 1:
            raise ValueError(f"'{min(set(own_step) - {'steps'})}' doesn't belong beside 'steps'")
        if not set(keys.get("needs", [])) <= NEEDS:
            raise ValueError(f"'needs' is a list of {', '.join(sorted(NEEDS))}")
        for step in self.steps:
            _validate_step(step)
        if not any("shell" in step or _expects_output(step) for step in self.steps):
            raise ValueError("no step looks at the output; if it must be empty, write 'stdout: \"\"'")
        self.allows_silence = all(step.get("stdout") == "" and not step.get("stderr") for step in self.steps)
        self.waits = "tools" in keys or any("connect" in str(step.get("run")) for step in self.steps)

    def fixtures(self) -> list[str]:
        """Returns the test's own fixture, and those that its commands name as ../NAME."""
        commands = str([step[key] for step in self.steps for key in ACTIONS & set(step)])
        names = {self.keys.get("fixture"), *re.findall(r"\.\./([\w-]+)", commands)}
        return sorted(name for name in names if name and (FIXTURES / name).is_dir())

    def _skip_if_impossible(self, program: Program) -> None:
        needs = self.keys.get("needs", [])
        if "explorer" in needs and os.environ.get("NOTUI"):
            raise Skip("this build has no explorer")
        if "git" in needs and not shutil.which("git"):
            raise Skip("git is missing")
        if "page" in needs and "built without the page" in program.spawn([program.path, "share", "1"]).err:
            raise Skip("this build has no page: run make page")

    def set_up(self, program: Program) -> None:
        """Mirrors the project's directories, so that a command also works in the real fixture."""
        self._skip_if_impossible(program)
        top = Path(program.folder)
        fixtures = top / FIXTURES.relative_to(TOP)
        for name in self.fixtures():
            shutil.copytree(FIXTURES / name, fixtures / name, copy_function=shutil.copy)
        program.folder = str(fixtures / self.keys.get("fixture", self.name))
        if "fixture" not in self.keys:
            os.makedirs(program.folder, exist_ok=True)
        (top / "topologies").symlink_to(TOP / "topologies")

        del program.environment["NO_COLOR"], program.environment["FAULTLINE_JOURNAL"]
        program.environment.update(XDG_STATE_HOME=str(top / "state"), SOURCE_DATE_EPOCH="1767225600",
                                   FAULTLINE_MANUAL_URL="https://example.org/docs")
        if "git" not in self.keys.get("needs", []):
            program.environment["CI_PROJECT_DIR"] = str(fixtures)  # reports have paths relative to it
        if "yaml" in self.keys:
            program.write(PLACEMENT, self.keys["yaml"])
        for name, text in self.keys.get("files", {}).items():
            program.write(name, text)
        if "tools" in self.keys:
            mock_tools.install(program, map(mock_tools.read_reply, self.keys["tools"]))
        for name, value in self.keys.get("env", {}).items():
            program.environment.pop(name, None)
            if value is not None:
                program.environment[name] = str(value).replace("$PWD", program.folder)

    def check(self, program: Program) -> None:
        self.play(program, accepts=False)

    def play(self, program: Program, accepts: bool) -> list[Update]:
        """Raises Miss at the first step that fails. If it `accepts`, returns the recordings that differ instead."""
        self.set_up(program)
        updates = []
        for number, step in enumerate(self.steps):
            result = run_step(program, step)
            if "tools" in self.keys:
                mock_tools.check_answer(result)
            if accepts and recordings.KEYS & set(step) and "shell" not in step and not isinstance(step.get("exit"), list):
                if step.get("exit") != result.status:
                    updates.append(Update(number, "exit", result.status))
            else:
                assertions.check_status(result.status, step.get("exit", 0 if "shell" in step else None))
            assertions.check(step, result)
            for key, text, reason in recordings.outdated(program, arguments_of(step), step, result):
                if not accepts:
                    raise Miss(f"'{key}' {reason}; if that is right, add --accept\n{recordings.difference(step.get(key) or '', text)}")
                updates.append(Update(number, key, text))
        return updates


def _run_script(program: Program, script: str) -> Result:
    mocks = os.path.join(program.folder, "bin")  # first, so that a script never reaches a real cluster's tool
    variables = {"PATH": f"{mocks}:{INHERITED['PATH']}", "FAULTLINE": program.environment.get("FAULTLINE", program.path)}
    return program.spawn(["bash", "-c", f'. "$0"; {script}', str(TESTS / "runner/functions.sh")], variables=variables)


def _run_hook(program: Program, arguments: list[str]) -> Result:
    """Runs as pre-commit would for the files that have changed, and then commits them."""
    changed = _run_script(program, "git add -A; git diff --cached --name-only -z --diff-filter=d -- '*.yaml' '*.yml'")
    if changed.status:
        raise Miss(changed.err)
    result = program.run(*arguments, "--", *changed.out.split("\0")[:-1], variables={"PRE_COMMIT": "1"})
    _run_script(program, "commit")
    return result


def run_step(program: Program, step: Keys) -> Result:
    for name, text in step.get("files", {}).items():
        program.write(name, text)
    program.may_stop_early = step.get("exit") is not None or bool(recordings.KEYS & set(step))
    if "run" in step:
        return program.run(*arguments_of(step), stdin=step.get("stdin"))
    if "hook" in step:
        return _run_hook(program, arguments_of(step))
    result = _run_script(program, step["shell"])
    program.transcript += f"$ bash\n{result.out}{result.err}"
    return result
