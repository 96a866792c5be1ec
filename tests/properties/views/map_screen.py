"""Reads the Map's table, tree and pane from the text of a screen."""
import re
from typing import NamedTuple, Optional

from runner.program import Miss

SIGNS = "★●▲○◇◐◒⊖□✕"
NUMBERS = re.compile(r"(?<= )(\d+/\d+|\d*→\d+|-) +(\d*→\d+|\d+|-)(?= |$)")


class Row(NamedTuple):
    """The cells of a service. `lead` has its marks, or during a partition Writes. `verdict` is all that follows Need."""
    label: str
    lead: str
    up: str
    need: str
    verdict: str
    centers: tuple[float, float]  # of Up and Need on the screen

    def state(self) -> str:
        return re.split("  | (?=→|LOST|may lose)", self.verdict)[0]

    def counts(self) -> Optional[tuple[int, int]]:
        """Returns Up and Need, after the step if the row is a preview."""
        if self.up == "-":
            return None
        return int(self.up.rpartition("→")[2].partition("/")[0]), int(self.need.rpartition("→")[2])


def is_label_of(label: str, name: str) -> bool:
    return bool(re.fullmatch(re.escape(label).replace("…", ".+"), name))


def read_row(line: str) -> Optional[Row]:
    """Returns nothing for the legend and the row about hidden services."""
    start = line.find("│") + 1
    label = re.match(r"[> ]( its \S+| ?[^\s!?(]+)(?: \([^)]*\))? ?[!?]*", line[start:])
    numbers = NUMBERS.search(line, start + label.end()) if label else None
    if not start or not label or not numbers or label[1][0] in "↑↓":
        return None
    return Row(label[1], line[start + label.end():numbers.start()].strip(), numbers[1], numbers[2], line[numbers.end():].strip(),
               (sum(numbers.span(1)) / 2, sum(numbers.span(2)) / 2))


class Screen:
    """`rows` has the services that `names` tell apart, in the order shown. `hidden` is the row about the others."""

    def __init__(self, text: str, names: list[str]) -> None:
        self.text = text
        table, _, pane = text.partition("├─")
        lines = table.splitlines()
        self.heading = next((line for line in lines if re.search(r"│ Service .*Up +Need", line)), "")
        self.expect(self.heading, "the table has no headings")
        body = lines[lines.index(self.heading) + 1:]
        self.pane = "\n".join(line.partition("│")[2] for line in pane.splitlines())
        self.hidden = next((found[1] for line in body if (found := re.search(r"│ ([↑↓]+ \d+ more.*)", line))), "")
        self.all_rows = [row for row in map(read_row, body) if row]
        self.rows: dict[str, Row] = {}
        for row in self.all_rows:
            fitting = [name for name in names if is_label_of(row.label, name)]
            if len(fitting) == 1:
                self.rows[fitting[0]] = row

    def expect(self, holds: object, otherwise: str) -> None:
        if not holds:
            raise Miss(f"{otherwise}:\n{self.text}")

    def count_hidden(self, words: str) -> int:
        """Returns how many services the last row counts with these words. A forecast beside the present doesn't count."""
        found = re.search(rf"(\d+) (?:{words})\b", re.split(r"(?<!more) +→", self.hidden)[0])
        return int(found[1]) if found else 0

    def has_in_tree(self, domain: str) -> bool:
        labels = re.findall(r"(?m)^[ >▾▸]*([^\s!│]+)[^│\n]*[│├]", self.text)
        return any(is_label_of(label, domain) for label in labels)


def count_marks(marks: str, signs: str) -> int:
    return sum(int(number or 1) for number in re.findall(rf"(?<![\w-])(\d*)[{signs}]|(?<=[\w-])[{signs}]", marks))
