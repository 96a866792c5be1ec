"""Judges records, and counts the comparisons that agree."""
import re
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

from kubernetes.program import Program
from kubernetes.questions import QUESTIONS
from kubernetes.records import Record, Step

DIRECTIONS = 'agree', 'optimistic', 'pessimistic'
ROWS = *QUESTIONS, 'advice, new', 'advice, running'
README = Path(__file__).with_name('README.md')
REPEAT = 'sudo tests/lab/lab.py play kubernetes'


@dataclass
class Results:
    steps: list[Step] = field(default_factory=list)
    untried: list[str] = field(default_factory=list)    # advice

    def add(self, program: Program, record: Record) -> list[Step]:
        steps, untried = record.judge(program)
        self.steps += steps
        self.untried += untried
        return steps

    def counts(self, *rows: str) -> list[int]:
        """All comparisons of these rows, and those of each direction."""
        counted = Counter(step.direction for step in self.steps if step.row in rows)
        return [counted.total(), *(counted[direction] for direction in DIRECTIONS)]

    def table(self) -> str:
        """As Markdown."""
        lines = [('Question', ['Compared', *map(str.title, DIRECTIONS)]),
                 ('---', ['---:'] * (1 + len(DIRECTIONS))),
                 *((row, list(map(str, self.counts(row)))) for row in ROWS),
                 ('Total', list(map(str, self.counts(*ROWS))))]
        return ''.join(f'| {row:<15} |{"".join(f" {cell:>11} |" for cell in cells)}\n'
                       for row, cells in lines)

    def is_published(self) -> bool:
        return self.table() in README.read_text()

    def publish(self) -> None:
        README.write_text(re.sub(r'(?m)^\| Question +\| +Compared.*\n(\|.*\n)*', self.table(),
                                 README.read_text()))

    def differences(self, direction: str) -> list[str]:
        return [f'{step.title}{f" ({step.row})" * step.row.startswith("advice")}: {text}'
                for step in self.steps for found, text in step.differences if found == direction]


def judge_all(program: Program, records: list[Record]) -> Results:
    results = Results()
    for record in records:
        results.add(program, record)
    return results
