"""The key `quorum`, for every built-in system."""
import json
import math
import re
from dataclasses import dataclass
from fractions import Fraction
from typing import Any

from runner.program import TOP, Miss, Program

NODES = [f"n{i}" for i in range(1, 8)]
HEAD = f"faultline: 1\nlevels: [node]\ntopology: [{', '.join(NODES)}]\nservices:\n"
DEFINITIONS = {path.stem: text for path in sorted((TOP / "src/systems").glob("*.yaml")) if (text := path.read_text()).startswith("about:")}
WITH_PARAMETER = {"drbd", "redis-sentinel", "redis-sentinels", "valkey-sentinel"}
PATTERNS = ["raft", "consensus", "multi-master", "primary-standby", "single", "two-phase-commit", "stateless", "haproxy"]


def service(system: str, keys: str, size: int = 3) -> str:
    return f"{{system: {system}, replicas: [{', '.join(NODES[:size])}], {keys}}}"


def write(program: Program, services: list[str]) -> str:
    return program.write("cluster.yaml", HEAD + "".join(f"  s{i}: {text}\n" for i, text in enumerate(services)))


def load_errors(program: Program, services: list[str]) -> dict[str, Any]:
    """Returns an error for each service that has one. The last service only keeps the rules from running."""
    report = json.loads(program.run("check", write(program, [*services, "{}"]), "--format", "json").out)
    by_line = dict(enumerate(services, HEAD.count("\n") + 1))
    return {by_line[d["line"]]: d for d in report["files"][0]["diagnostics"] if d["severity"] == "error" and d["line"] in by_line}


def outcomes(program: Program, services: list[str], killed: int) -> Any:
    return json.loads(program.run("whatif", write(program, services), "kill", *NODES[:killed], "--format", "json").out)["groups"]


@dataclass
class Patterns:
    name: str = "quorum-of-patterns"
    why: str = "For a pattern, 'quorum' is 'write' and 'read', and percentages round up."

    def check(self, program: Program) -> None:
        forms = [(word, word, word) for word in ("1", "2", "majority", "all")] + [("{write: 3, read: 1}", "3", "1")]
        pairs = [(service(system, f"quorum: {quorum}"), service(system, f"write: {writes}, read: {reads}"))
                 for system in PATTERNS for quorum, writes, reads in forms]
        for size in range(1, len(NODES) + 1):
            for percent in "0.01", "33", "33.34", "50", "51", "66.6", "100":
                count = math.ceil(Fraction(percent) * size / 100)
                pairs.append((service("stateless", f"quorum: {percent}%", size), service("stateless", f"write: {count}, read: {count}", size)))
        for killed in 1, 2, 3, 4:
            stated, plain = (outcomes(program, list(side), killed) for side in zip(*pairs))
            if not plain or stated != plain:
                raise Miss(f"the results differ: {[pair for pair in zip(stated, plain) if pair[0] != pair[1]][:1]}")


@dataclass
class Products:
    name: str = "quorum-of-products"
    why: str = "A product accepts only its own quorum, which changes nothing. The setting that an error names makes the value true."

    def check(self, program: Program) -> None:
        unfit = load_errors(program, [service(system, "") for system in DEFINITIONS])
        systems = [system for system in DEFINITIONS if service(system, "") not in unfit and system not in WITH_PARAMETER]
        errors = load_errors(program, [service(system, f"quorum: {n}") for system in systems for n in (1, 2, 3)])
        agreeing, fixed = {}, []
        for system in systems:
            refused = {n: errors[text] for n in (1, 2, 3) if (text := service(system, f"quorum: {n}")) in errors}
            for n, error in refused.items():
                if re.search(rf"because 'k' is [{n + 1}-9]", error["message"]):
                    continue
                rule = re.search(rf"{system} needs (?:(\d+) of \d+ replicas|'.+') to write", error["message"])
                if not rule or {1, 2, 3} - set(refused) != {1, 2, 3} & {int(rule[1] or 0)}:
                    raise Miss(f"{system} refuses {list(refused)}, but says: {error['message']}")
                if rule[1]:
                    agreeing[system] = service(system, f"quorum: {rule[1]}")
                if setting := re.search("(?:set|add) '(.+?)'", error["hint"] + error.get("alternative", "")):
                    fixed.append(service(system, f"quorum: {n}, {setting[1]}"))
        if len(agreeing) < len(DEFINITIONS) / 2 or not fixed:
            raise Miss(f"only {list(agreeing)} have a rule")
        if left := load_errors(program, fixed):
            raise Miss(f"these settings don't help: {left}")
        if outcomes(program, list(agreeing.values()), 1) != outcomes(program, [service(system, "") for system in agreeing], 1):
            raise Miss("a quorum that agrees changes a result")


CASES = [Patterns(), Products()]
