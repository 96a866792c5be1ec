"""Saves each result as it comes, so that a run can resume."""
import contextlib
import dataclasses
import json
from dataclasses import dataclass, field
from pathlib import Path
from typing import Generic, Optional, TypeVar


@dataclass
class Trace:
    """A run of a test with no bug switched on."""
    name: str
    failure: Optional[str]
    cost: float  # in seconds
    clock_seconds: float
    affected_by: list[int]  # the switches that would have changed a value


@dataclass
class Trial:
    """The runs of tests with one bug."""
    name: str  # the key of the bug
    caught_by: Optional[str] = None
    failure: str = ""
    passed: list[str] = field(default_factory=list)
    spent: float = 0  # the cost of these


Record = TypeVar("Record", Trace, Trial)


class Records(Generic[Record]):
    """A file with a line of JSON for each record. The last one of a name counts."""

    def __init__(self, path: Path, kind: type[Record]) -> None:
        self.path = path
        self.by_name: dict[str, Record] = {}
        for line in path.read_text().splitlines() if path.exists() else []:
            with contextlib.suppress(json.JSONDecodeError):  # an interruption has cut it off
                record = kind(**json.loads(line))
                self.by_name[record.name] = record

    def add(self, record: Record) -> None:
        self.by_name[record.name] = record
        self.path.parent.mkdir(parents=True, exist_ok=True)
        with self.path.open("a") as file:
            file.write("\n" + json.dumps(dataclasses.asdict(record)))
