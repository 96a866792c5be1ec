"""What happens to an output between a terminal and a file: its lines are clipped, it is cut, or rows are pasted again."""
import json
import re
from collections.abc import Iterator
from typing import NamedTuple

from properties.exports.export_weakenings import split_json

SCREEN_WIDTHS = 80, 100, 120, 132, 160
NARROWEST = 20  # the samples have shorter names than real clusters


class Damage(NamedTuple):
    way: str
    kind: str       # the same for damage to the same field of similar lines
    what: str
    text: str
    remains: tuple[str, ...] = ()  # of each line that has lost its end


def shape_of(line: str) -> str:
    return re.sub(r"[0-9a-f]*\d[0-9a-f]*", "0", " ".join(line.split()))


def places_to_cut(line: str) -> list[int]:
    """Returns the offsets before and after each field, and next to its first and last character."""
    offsets = {offset for field in re.finditer(r"[^\s,|=:]+", line)
               for offset in (field.start(), field.start() + 1, field.end() - 1, field.end())}
    return sorted(offset for offset in offsets if line[:offset].strip() and line[offset:].strip())


def cut(text: str) -> Iterator[Damage]:
    """The selection ended inside a line, so the lines below it are missing, too."""
    for number, line in enumerate(re.finditer(r"(?m)^[^\r\n]*", text), 1):
        for offset in places_to_cut(line[0]):
            start = line[0][:offset]
            yield Damage("cut", shape_of(start), f"ends in line {number} after {' '.join(start.split())[-40:]!r}",
                         text[:line.start() + offset], (start,))


def clipped(text: str) -> Iterator[Damage]:
    """It was copied from a screen that doesn't wrap lines, and has spaces instead of tabs."""
    lines = text.expandtabs().splitlines()
    widths = {width: shape_of(line[:width]) for line in lines for width in places_to_cut(line) if width >= NARROWEST}
    widths.update({width: str(width) for width in SCREEN_WIDTHS})
    for width, kind in sorted(widths.items()):
        remains = tuple(line[:width] for line in lines if line[width:].strip())
        if remains:
            yield Damage("clipped", kind, f"is clipped at {width} columns",
                         "".join(line[:width] + "\n" for line in lines), remains)


def repeated(text: str) -> Iterator[Damage]:
    """Two selections overlap, or a row is pasted again at the end."""
    lines = [line + "\n" for line in text.splitlines()]
    for last, line in enumerate(lines):
        if not line.strip():
            continue
        for first in sorted({last, max(last - 1, 0), 0}):
            yield Damage("repeated", f"{last - first} {shape_of(line)}", f"has lines {first + 1} to {last + 1} twice",
                         "".join(lines[:last + 1] + lines[first:]))
        yield Damage("repeated", f"end {shape_of(line)}", f"has line {last + 1} again at its end", "".join([*lines, line]))


def lists_in(value: object, path: str) -> Iterator[tuple[str, list[object]]]:
    if isinstance(value, list):
        yield path, value
        for item in value:
            yield from lists_in(item, f"{path}[]")
    elif isinstance(value, dict):
        for key, item in value.items():
            yield from lists_in(item, f"{path}.{key}")


def repeated_in_json(before: str, value: object, after: str) -> Iterator[Damage]:
    """The rows of JSON are the objects in its lists."""
    for path, rows in list(lists_in(value, "")):
        for number, row in enumerate(list(rows)):
            if isinstance(row, dict):
                rows.insert(number, row)
                text = before + json.dumps(value) + after
                rows.pop(number)
                yield Damage("repeated", path, f"has row {number + 1} of {path or 'its list'} twice", text)


def damage(text: str) -> Iterator[Damage]:
    """JSON that lacks a part is no JSON, so a few such cases are enough."""
    parts = split_json(text)
    if not parts:
        for way in cut, clipped, repeated:
            yield from way(text)
        return
    yield from repeated_in_json(*parts)
    middle = len(parts[0]) + (len(text) - len(parts[0]) - len(parts[2])) // 2
    yield Damage("cut", "", "ends in its middle", text[:middle])
    yield Damage("clipped", "", "is clipped at 40 columns", "".join(line[:40] + "\n" for line in text.splitlines()))
