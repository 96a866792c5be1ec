"""Laws over the whole catalog: how a file is written changes no answer, no member is unused, and doubts hold on a region."""
import itertools
import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

from runner.program import Miss, Program

Keys = dict[str, Any]
SYSTEMS = Path(__file__).parents[3] / "src/systems"
HEAD = "faultline: 1\nlevels: [region, az]\ntopology: {east: [e1, e2, e3], west: [w1, w2, w3]}\nservices:\n"
ZONES = ["e1", "e2", "e3"]
STEPS = ["kill e1", "isolate e1", "kill e1 e2 e3 then heal e1 e2 e3"]
NO_FIELDS = {"if", "fix", "says", "idle", "doubt", "during", "serves_as"}
SPELLINGS = [["500ms", "0.5s"], ["5m", "300s", "300000ms"], ["2h", "120m", "7200s"]]
# These run no part of the service that they are listed in, or their vote is simulated in its quorum.
WITHOUT_DATA_OR_VOTE = {"agent", "worker", "client", "ingest", "coordinating", "data-only"}


def load(name: str) -> Any:
    return yaml.load((SYSTEMS / name).read_text(encoding="utf-8"), getattr(yaml, "CBaseLoader", yaml.BaseLoader))


ROWS = [row for row in load("settings.yaml") if "systems" in row or "names" in row]


def product_of(row: Keys) -> str:
    return str((row.get("systems") or row["names"])[0])


def sample_of(patterns: str) -> str:
    """Returns a value that the first pattern fits."""
    first = patterns.split()[0].removeprefix(">=") if patterns.strip() else ""
    if first in ("[0-9]*", "[1-9]*", "*", "?*"):
        return "7"
    return re.sub(r"\[(.)[^]]*]", r"\1", first).replace("*", "").replace("?", "1")


def conditions_of(row: Keys) -> Keys:
    return {key: sample_of(patterns) for key, patterns in row.get("with", {}).items()
            if key not in ("machines", "regions", "needs") and not patterns.startswith(("absent", "!"))}


def changing_values(row: Keys) -> Iterator[tuple[str, str, Keys]]:
    for key, values in row.get("effects", {}).items():
        for patterns, changes in values.items():
            if isinstance(changes, dict) and changes:
                yield key, sample_of(patterns), changes


def write_services(program: Program, services: dict[str, Keys]) -> None:
    lines = (f"  {name}: {json.dumps(keys)}\n" for name, keys in services.items())
    program.write("f.yaml", HEAD + "".join(lines))


def findings_of(program: Program, *options: str) -> list[Keys]:
    """Allows little work for fixes, which no law reads."""
    report = program.run("check", "f.yaml", "--format", "json", *options, variables={"FAULTLINE_WORK_DIVISOR": "20"}).out
    return list(json.loads(report)["files"][0]["diagnostics"])


def keep_valid(program: Program, services: dict[str, Keys]) -> dict[str, Keys]:
    """Drops the services that don't load, and leaves the file with the others."""
    while services:
        write_services(program, services)
        lines = {found["line"] for found in findings_of(program, "--select", "FL0") if found["severity"] == "error"}
        valid = {name: keys for line, (name, keys) in enumerate(services.items(), HEAD.count("\n") + 1) if line not in lines}
        if len(valid) == len(services):
            break
        services = valid
    return services


def answers(program: Program, services: dict[str, Keys]) -> dict[str, list[Any]]:
    """Returns the findings of each valid service, and what some failures do to it."""
    found: dict[str, list[Any]] = {name: [] for name in keep_valid(program, services)}
    if not found:
        return found
    for service, code in sorted({(one.get("service", ""), one["code"]) for one in findings_of(program) if one["severity"] != "note"}):
        found.get(service, []).append(code)
    for step in STEPS:
        for shard in json.loads(program.run("whatif", "f.yaml", step, "--format", "json").out)["groups"]:
            found.get(shard["service"], []).append([shard[key] for key in ("status", "data", "rpo_s", "rto_s")])
    return found


def require_same_answers(program: Program, variants: list[list[Keys]], least: int) -> None:
    """`variants` has, for each service, the ways to write it."""
    first = answers(program, {f"s{i}": ways[0] for i, ways in enumerate(variants)})
    if len(first) < least:
        raise Miss(f"only {len(first)} of {len(variants)} services load")
    differing = []
    for way in range(1, max(map(len, variants))):
        written = {f"s{i}": ways[way % len(ways)] for i, ways in enumerate(variants)}
        other = answers(program, written)
        differing += [f"{json.dumps(written[name])}: {other.get(name)} instead of {first.get(name)}"
                      for name in written if first.get(name) != other.get(name)]
    program.transcript = "\n".join(differing)
    if differing:
        raise Miss(f"{len(differing)} answers differ")


def design(product: str, keys: Keys, replicas: list[Any]) -> Keys:
    return {"system": product, "replicas": replicas, "survive": ["az"], "rto": "1m", **keys}


class OrderOfKeys:
    name, why = "catalog-order-of-keys", "Two settings that change the same field give the same answer in either order."

    def check(self, program: Program) -> None:
        variants = []
        for product in sorted({product_of(row) for row in ROWS}):
            rows = [row for row in ROWS if product in row.get("systems", []) + row.get("names", [])]
            values = [(key, value, set(changes) - NO_FIELDS) for row in rows for key, value, changes in changing_values(row)
                      if "if" not in changes]
            variants += [[design(product, dict(order), ZONES) for order in itertools.permutations([(a, x), (b, y)])]
                         for (a, x, own), (b, y, other) in itertools.combinations(values, 2) if a != b and own & other]
        require_same_answers(program, variants, 10)


class SpellingOfTimes:
    why = "5m and 300s are the same time, in a setting and in the condition of a row."

    def __init__(self, spellings: list[str]) -> None:
        self.spellings, self.name = spellings, f"catalog-spelling-of-{spellings[0]}"

    def check(self, program: Program) -> None:
        variants = []
        for row in ROWS:
            keys = set(row.get("units", {})) | {"lag", "every"} & set(row.get("with", {}))
            for key in sorted(keys):
                replicas = [*ZONES, {"at": "w1", "role": "backup"}] if key == "every" else ZONES
                variants.append([design(product_of(row), conditions_of(row) | {key: time}, replicas) for time in self.spellings])
        require_same_answers(program, variants, 100 // len(SPELLINGS))


class NoUnusedMember:
    name, why = "catalog-no-unused-member", "A listed member is simulated, in doubt, or at least named."

    def check(self, program: Program) -> None:
        for path in sorted(SYSTEMS.glob("*.yaml")):
            system = load(path.name)
            roles = system.get("role_names", {}) if isinstance(system, dict) else {}
            for word in (word for word, role in roles.items() if role == "none"):
                write_services(program, {"s": {"system": path.stem, "replicas": [{"at": "w1", "role": word}, *ZONES]}})
                status, text, _ = program.run("can", "f.yaml", "kill", "w1")
                is_named = f"role '{word}'" in text
                is_simulated = "needs" in text and not is_named
                if "No service uses" in text or not (is_named or is_simulated):
                    raise Miss(f"the role '{word}' of {path.stem} is dropped")
                if is_named and status != (word not in WITHOUT_DATA_OR_VOTE):
                    raise Miss(f"the only '{word}' of {path.stem} gets exit status {status}")


class DoubtsOnARegion:
    name, why = "catalog-doubts-on-a-region", "A setting that puts a service on three zones in doubt also does so on their region."

    def check(self, program: Program) -> None:
        def passes(keys: Keys, replicas: list[str]) -> bool:
            write_services(program, {"s": keys | {"replicas": replicas, "survive": ["az"]}})
            return not program.run("check", "f.yaml", "--fail-on=warning").status

        tried = 0
        for row in ROWS:
            doubts = [{key: value} for key, value, changes in changing_values(row) if "if" in changes]
            for product in row.get("systems", []) + row.get("names", []) if doubts else []:
                plain = {"system": product, **conditions_of(row)}
                sound = next((keys for keys in (plain, plain | {"zone_redundant": True}) if passes(keys, ["east"])), None)
                for doubt in doubts if sound and passes(sound, ZONES) else []:
                    is_doubted = not passes((sound or {}) | doubt, ZONES)
                    if is_doubted and passes((sound or {}) | doubt, ["east"]):
                        raise Miss(f"{doubt} of {product} passes on a region")
                    tried += is_doubted
        if tried < 20:
            raise Miss(f"only {tried} settings were tried")


SWEEP = [OrderOfKeys(), *map(SpellingOfTimes, SPELLINGS), NoUnusedMember(), DoubtsOnARegion()]
