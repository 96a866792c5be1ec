"""`like` hides no setting: a value that changes one of a product's models is applied, or the answer names it."""

from collections.abc import Iterator
from typing import Any

from properties.fixes import advice
import yaml
from runner.program import TOP, Program

Row = dict[str, Any]


def read(name: str) -> Any:
    return yaml.load((TOP / "src/systems" / name).read_text(), Loader=getattr(yaml, "CBaseLoader", yaml.BaseLoader))


ROWS: list[Row] = read("settings.yaml")
FIELDS = {"if", "ack", "flush", "follower_flush", "failover", "write", "read", "lag", "unclean", "stale", "min_standbys"}
HEAD = "faultline: 1\nlevels: [zone]\ntopology: [a, b, c]\nservices:\n"


def first_meanings(rows: list[Row]) -> dict[str, Row]:
    """Returns each setting's entry of `effects` in the first row without conditions that has it."""
    return {key: meanings for row in reversed(rows) if "with" not in row for key, meanings in row.get("effects", {}).items()}


def values_with_effects(rows: list[Row]) -> Iterator[tuple[str, str]]:
    for key, meanings in first_meanings(rows).items():
        for patterns, changes in meanings.items():
            if isinstance(changes, dict) and FIELDS & set(changes):
                yield from ((key, value) for value in patterns.split() if not set(value) & set("*?[!><"))


def harmful_values(system: str) -> Iterator[tuple[str, str]]:
    """Yields the plain values that change a system: in its rows, or in what it assumes."""
    yield from values_with_effects([row for row in ROWS if system in row.get("systems", [])])
    for premise in read(f"{system}.yaml").get("assumes", []):
        if isinstance(premise, dict) and "else" in premise and isinstance(premise.get("setting"), str):
            yield from ((premise["setting"], value) for value in premise.get("other", []) if value != "absent")


class LikeHidesNoSetting:
    why = "The catalog knows that the value changes an answer, so no pattern may take it for granted."

    def __init__(self, product: str, systems: list[str]) -> None:
        self.product, self.systems, self.name = product, systems, f"like-hides-no-setting-of-{product}"

    def check(self, program: Program) -> None:
        hidden = []
        for key, value in sorted({pair for system in self.systems for pair in harmful_values(system)}):
            program.write("f.yaml", f'{HEAD}  s: {{system: {self.product}, like: sync-standby, {key}: "{value}", replicas: [a, b, c]}}\n')
            _, out, err = program.run("can", "f.yaml", "drain", "b", "--format", "json")
            advice.require(bool(out), "there is no answer", [key, err])
            if key not in out:
                hidden.append(f"{key}: {value}")
        advice.require(not hidden, "\n".join(["hidden:", *hidden]), [])


def products() -> dict[str, list[str]]:
    """Returns the systems that share a row with each product, which is the first name of such a row."""
    found: dict[str, list[str]] = {}
    for row in ROWS:
        if "systems" in row and "names" in row:
            found.setdefault(row["names"][0], []).extend(row["systems"])
    return found


CASES = [LikeHidesNoSetting(product, systems) for product, systems in products().items()
         if any(value for system in systems for value in harmful_values(system))]
