#!/usr/bin/python3
"""Judges the recorded results of real clusters again: with this program, and with wrong ones.

    rejudge.py PROGRAM [--save] [--table] [--optimistic] [--only PREFIX...]

The program must agree with each step whose difference has no known reason. If the cluster did worse
than forecast, the answer must warn of that, or known.yaml must say why the difference remains.

That also holds for unseen scenarios, but they are counted by the forecasts that were saved before
they were played. The counts of both kinds must be those in src/systems/compared.yaml.

A program that always gives the same answer,
or that needs one vote less, must differ in at least a quarter of the steps: otherwise, the lab wouldn't notice it. The
program must also find all members, and the one that is down, in what the tools of the clusters printed.
"""
import argparse
import copy
import json
import os
import sys
from collections.abc import Callable
from typing import Any

import connect
import judge
import recordings
import unseen
import unseen_figures
from placement import ask
from recordings import FITTED, Recording, Verdict
from report import COMPARED, Report, published, unrecorded

WRONG: dict[str, Callable[[Verdict], Verdict]] = {
    'all data is always lost': lambda said: {**said, 'data': 'lost', 'rpo_s': None},
    'everything always works': lambda said: {**said, 'writes': 'yes', 'reads': 'yes'},
    'nothing ever works': lambda said: {**said, 'writes': 'no', 'reads': 'no'},
    'each pause takes an hour': lambda said: {**said, 'rto_s': 3600},
    'nobody ever leads': lambda said: {**said, 'leader': None},
}
LESS = 'one vote less is enough'


def one_less(content: dict[str, Any]) -> dict[str, Any]:
    """The placement with systems that need one vote less than they do, but at least one."""
    content = copy.deepcopy(content)
    for service in content['services'].values():
        members = next(iter(service['shards'].values())) if 'shards' in service else service['replicas']
        if service.get('system') in ('kafka', 'kafka-acks1'):
            service['min_insync'] = max(1, service.get('min_insync', 1) - 1)
        else:
            service['write'] = service['read'] = max(1, len(members) // 2)
    return content


class Judged:
    """The steps of one program that differ."""
    def __init__(self, name: str) -> None:
        self.name, self.steps, self.differ = name, 0, 0

    def add(self, results: list[dict[str, Any]], verdicts: list[Verdict]) -> None:
        self.steps += 1
        self.differ += any(judge.differences(result, said) for result, said in zip(results, verdicts))


def missing_warnings(program: str, played: Recording, report: Report) -> list[str]:
    """The warnings that known.yaml promises for a judged scenario, but `whatif` doesn't print."""
    missing = []
    for content, _, steps in recordings.parts(played):
        promised = {(result['actions'], known.warns)
                    for step in steps for result in step for kind in result['differs']
                    for known in report.known if known.warns and known.explains(result, kind)}
        path = recordings.placement_of(program, json.dumps(content)).path
        missing += [f'optimistic, and "{text}" is not in the answer for {actions}'
                    for actions, text in sorted(promised)
                    if text not in ask(program, 'whatif', path, *actions.split())]
    return missing


def judge_wrong_programs(program: str, played: Recording, wrong: dict[str, Judged]) -> None:
    """Counts the steps of a judged scenario in which each wrong program differs."""
    for step, less in zip(played['steps'], recordings.forecast(program, played, one_less)):
        for title, change in WRONG.items():
            wrong[title].add(step, [change(result['forecast']) for result in step])
        wrong[LESS].add(step, less)


def judge_fitted(program: str, only: list[str], report: Report) -> list[str]:
    """Counts the regression tests, and returns their faults."""
    wrong = {name: Judged(name) for name in (*WRONG, LESS)}
    faults = []
    for name, recording in recordings.each(FITTED, prefixes=only or ['']):
        played = recordings.judged(recording, recordings.forecast(program, recording))
        faults += [f'{name}: {text}' for text in missing_warnings(program, played, report)]
        if not only and 'chosen' not in played:     # the quorums of an import aren't in its file
            judge_wrong_programs(program, played, wrong)
        report.count(name, played)
    for name, record in recordings.each(connect.RECORDS, '.json', only or ['']):
        faults += [f'connect/{name}: {text}' for text in connect.judge_outputs(program, record)]
    faults += [f'the lab hardly notices a program that says "{judged.name}": '
               f'only {judged.differ} of {judged.steps} steps differ'
               for judged in wrong.values() if judged.differ * 4 < judged.steps]
    return report.list_differences() + faults


def judge_unseen(program: str, only: list[str], saved: Report, today: Report) -> list[str]:
    """Counts the unseen scenarios by their saved forecasts and by this program's, and returns the program's faults."""
    faults = []
    for name, recording in unseen.played(only or ['']):
        saved.count(name, recording)
        played = recordings.judged(recording, recordings.forecast(program, recording))
        faults += [f'unseen/{name}: {text}' for text in missing_warnings(program, played, today)]
        today.count(name, played)
    return today.list_differences() + faults


def uncounted(fitted: Report, new: Report) -> list[str]:
    """The optimistic differences of known.yaml that no counted step shows."""
    seen = {known.reason for known in fitted.seen + new.seen}
    seen |= {known.reason for known in fitted.known if known.unrecorded and set(known.system.split()) & set(unrecorded())}
    return [f'known.yaml: no recording shows this, and unrecorded.yaml doesn\'t count it: {known.system}: {known.reason}'
            for known in fitted.known if known.is_optimistic and known.reason not in seen]


def check_published(path: str, text: str, save: bool) -> list[str]:
    if save:
        with open(path, 'w') as file:
            file.write(text)
    with open(path) as file:
        return [] if file.read() == text else [f'{os.path.relpath(path)} has other counts than the recordings: use --save']


def summary(title: str, report: Report) -> str:
    steps, optimistic, pessimistic = (sum(getattr(row, kind) for row in report.rows.values())
                                      for kind in ('steps', 'optimistic', 'pessimistic'))
    return f'{title}: {steps} steps judged, {optimistic} optimistic, {pessimistic} pessimistic'


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description='Judges recorded results of real clusters again.')
    parser.add_argument('program')
    parser.add_argument('--table', action='store_true', help='print the steps of each system')
    parser.add_argument('--optimistic', action='store_true',
                        help='list the steps in which a cluster did worse than the program says')
    part = parser.add_mutually_exclusive_group()
    part.add_argument('--save', action='store_true', help='save the result for `faultline systems`')
    part.add_argument('--only', nargs='+', metavar='PREFIX',
                      help='judge only the files with such names, and no wrong programs')
    return parser.parse_args()


def main() -> None:
    options = parse_options()
    program, only = os.path.abspath(options.program), options.only or []
    fitted, new, new_today = Report(), Report(), Report()
    failed = judge_unseen(program, only, new, new_today)
    failed += judge_fitted(program, only, fitted)
    if not only:
        fitted.count_unrecorded()
        failed += uncounted(fitted, new_today) + check_published(COMPARED, published(fitted, new), options.save)
        failed += check_published(unseen_figures.FIGURES, unseen_figures.text(), options.save)
    for title, report in ('Unseen scenarios', new), ('Regression tests', fitted):
        if options.optimistic:
            print('\n'.join([f'{title}, optimistic steps:', *report.optimistic, '']))
        if options.table:
            print(f'{title}:\n{report.table()}\n')
    print('\n'.join([*failed, summary('unseen scenarios', new), f'{summary("recorded results", fitted)}, {len(failed)} faults']))
    sys.exit(bool(failed))


if __name__ == '__main__':
    main()
