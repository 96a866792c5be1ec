#!/usr/bin/python3
"""Judges a program by what the real control plane did when it was recorded. It needs no cluster.

    rejudge.py PROGRAM [--save | --show]

It is a fault if the program is optimistic, if it gives advice that wasn't tried, or if the table in
README.md has other figures. A program that never objects must be optimistic for each question:
otherwise, the lab wouldn't notice it. --save rewrites the table. --show lists what is pessimistic.
"""
import os
import sys

sys.path[0] = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))

from kubernetes import questions, records
from kubernetes.api import Object
from kubernetes.case import Case
from kubernetes.program import Answer, Program
from kubernetes.results import REPEAT, judge_all


class Carefree(Program):
    def answer(self, case: Case, export: Object | None = None) -> Answer:
        real = super().answer(case, export)
        return Answer([], real.workloads, [{**row, 'room': 'yes'} for row in real.room])

    def can_drain(self, export: Object, node: str) -> tuple[bool, str]:
        return True, 'yes'


def is_noticed(program: Program, recorded: list[records.Record], question: str) -> bool:
    return any(difference.direction == 'optimistic'
               for record in recorded if record.case.question == question
               for difference in questions.judge(program, record.case, record.seen))


def main() -> None:
    path, options = os.path.abspath(sys.argv[1]), sys.argv[2:]
    recorded = records.load()
    results = judge_all(Program(path), recorded)
    if '--save' in options:
        results.publish()
    if '--show' in options:
        print(*results.differences('pessimistic'), results.table(), sep='\n')
    faults = results.differences('optimistic')
    faults += [f'the lab doesn\'t notice a program that never objects to a {question}'
               for question in questions.QUESTIONS
               if not is_noticed(Carefree(path), recorded, question)]
    faults += [f'no cluster has tried this advice; run "{REPEAT} advice --save": {text}'
               for text in results.untried]
    if not results.is_published():
        faults.append('the figures have changed: see them with --show, and accept them with --save')
    summary = f'recorded Kubernetes: {len(results.steps)} comparisons judged, {len(faults)} faults'
    print(*faults, summary, sep='\n')
    sys.exit(bool(faults))


if __name__ == '__main__':
    main()
