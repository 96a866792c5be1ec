"""What lab.py does for Kubernetes."""
import json
import os
import re
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import asdict, dataclass
from typing import Any

import packages
from cluster import Cluster
from kubernetes import random_cases, records, written
from kubernetes.case import Case
from kubernetes.program import Program
from kubernetes.records import Record
from kubernetes.results import REPEAT, Results, judge_all

NAME = 'kubernetes'
VERSION = '1.34.3'
SIGNS = {'agree': '.', 'optimistic': '!', 'pessimistic': '-'}


class ControlPlane(Cluster):
    """Only names what has to be installed."""
    product = 'Kubernetes'
    conda = ['conda-forge::etcd==3.4.16', f'conda-forge::kubernetes-client=={VERSION}',
             f'conda-forge::kubernetes-server=={VERSION}']


@dataclass
class Lab:
    program: Program
    run_apart: Callable[..., Iterator[Any]]     # of lab.py
    logs: str
    yes: bool
    save: bool

    def play_once(self, plan: Sequence[Case | Record]) -> Iterator[Record | str]:
        """Plays on one control plane. A text says what failed."""
        with tempfile.NamedTemporaryFile('w') as file:
            for entry in plan:
                content = asdict(entry) if isinstance(entry, Record) else {'case': asdict(entry)}
                print(json.dumps(content), file=file, flush=True)
            for said in self.run_apart(NAME, self.logs, file.name):
                yield str(said['failed']) if 'failed' in said else Record.parse(said)

    def play(self, plan: Sequence[Case | Record]) -> tuple[list[Record], bool]:
        """Prints the results. Returns the records, and whether something is wrong."""
        packages.install([ControlPlane], self.yes)
        os.environ['PATH'] = f'{packages.CONDA}/bin:{os.environ["PATH"]}'
        print(f'\nKubernetes {VERSION}: {len(plan)} cases\n'
              'a sign for each case and its advice: . agrees, ! optimistic, - pessimistic',
              flush=True)
        began, results, played, failed = time.monotonic(), Results(), [], []
        for record in self.play_once(plan):
            if isinstance(record, str):
                failed.append(record)
                print(f'  x        {record}', flush=True)
                continue
            steps = results.add(self.program, record)
            played.append(record)
            signs = ''.join(SIGNS[step.direction] for step in steps)
            print(f'  {signs:<8} {record.case.title}', flush=True)
        print(f'  {time.monotonic() - began:.0f} s\n\n{results.table()}')
        optimistic = results.differences('optimistic')
        for heading, lines in (
                ('The program warned of more than happened', results.differences('pessimistic')),
                (f'False all-clears and harmful advice; "{REPEAT} CASE" repeats one', optimistic),
                (f'Not played to the end; see {os.path.relpath(self.logs)}', failed)):
            if lines:
                print(f'\n{heading}:', *lines, sep='\n  ')
        return played, bool(optimistic or failed)

    def record(self, played: list[Record]) -> None:
        records.save(played)
        judge_all(self.program, played).publish()

    def compare(self, seed: int, count: int) -> bool:
        """Plays the written cases and `count` random manifests. True: something is wrong."""
        made = [case for number in range(count) for case in random_cases.make(seed, number)]
        played, is_wrong = self.play(written.CASES + made)
        if self.save:
            self.record(played)
        return is_wrong

    def repeat(self, words: list[str]) -> bool:
        """Plays the cases whose titles have one of the words. "advice" tries what is new of it."""
        if words == ['advice']:
            played, is_wrong = self.play(self.with_new_advice())
        else:
            played, is_wrong = self.play(find_cases(words))
        if self.save:
            by_title = {record.case.title: record for record in records.load() + played}
            self.record(list(by_title.values()))
        return is_wrong

    def with_new_advice(self) -> list[Record]:
        return [record for record in records.load() if record.judge(self.program)[1]]


def find_cases(words: list[str]) -> list[Case]:
    found = [case for case in written.CASES if any(word in case.title for word in words or [''])]
    for word in words:
        if numbers := re.search(r'random-(\d+)-(\d+)$', word):
            found += [case for case in random_cases.make(*map(int, numbers.groups()))
                      if case.title.endswith(word)]
    if not found:
        sys.exit(f'No case has such a title. See {os.path.relpath(written.__file__)}.')
    return found
