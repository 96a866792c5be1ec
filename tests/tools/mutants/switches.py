"""Rewrites C files so that each bug is behind a switch, which the environment turns on."""
import collections
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from .bugs import EXTREMES, Bug, Kind

HERE = Path(__file__).parent
PROLOGUE = '#include "mutants/switches.h"\n#line 1\n'


class Edit(NamedTuple):
    start: int
    order: tuple[int, int, bool]  # at one place: inner bugs close first, then outer ones open first
    end: int
    text: str


def _edits(number: int, bug: Bug, text: str) -> Iterator[Edit]:
    """Only inserts text and replaces operators, so that the edits of nested bugs can't overlap."""
    (start, end), (left, right) = bug.span, bug.operator
    operator = text[left:right]
    opening = 1, -end, bug.kind in (Kind.BOUNDARY, Kind.EXTREME)
    macro = f" MUTANT_{bug.kind.name}({number}, "
    if bug.kind is Kind.EXTREME:
        yield Edit(start, opening, text.index("(", right) + 1, f"{macro}{operator}, {EXTREMES[operator]}, ")
        return
    yield Edit(start, opening, start, macro + "(")
    if bug.kind is Kind.BOUNDARY:
        yield Edit(left, (1, 0, True), right, f"), {operator}, (")
    yield Edit(end, (0, -start, False), end, "))")


def _rewrite(text: str, edits: list[Edit]) -> str:
    pieces, done = [PROLOGUE], 0
    for edit in sorted(edits):
        pieces += text[done:edit.start], edit.text
        done = edit.end
    return "".join(pieces) + text[done:]


def planted_files(originals: Mapping[str, bytes], bugs: Mapping[int, Bug]) -> dict[str, bytes]:
    """Returns the files that have bugs, and those of the runtime. `bugs` has the number of each switch."""
    texts = {file: originals[file].decode() for file in {bug.file for bug in bugs.values()}}
    edits: dict[str, list[Edit]] = collections.defaultdict(list)
    for number, bug in bugs.items():
        edits[bug.file] += _edits(number, bug, texts[bug.file])
    files = {file: _rewrite(text, edits[file]).encode() for file, text in texts.items()}
    files["src/mutants/switches.h"] = (HERE / "switches.h").read_bytes()
    count = f"#define MUTANT_COUNT {max(bugs, default=0) + 1}\n"
    files["src/mutants/runtime.c"] = count.encode() + (HERE / "runtime.c").read_bytes()
    return files
