#!/usr/bin/python3
"""Judges the recorded results of real clusters again: with this program, and with wrong ones.

    rejudge.py PROGRAM [--save] [--table] [--optimistic] [--only PREFIX...]

The program must agree with each step whose difference has no known reason. If the cluster did worse
than forecast, the answer must warn of that, or known.yaml must say why the difference remains.

A program that always gives the same answer,
or that needs one vote less, must differ in at least a quarter of the steps: otherwise, the lab wouldn't notice it. The
program must also find all members, and the one that is down, in what the tools of the clusters printed.
"""
import argparse
import copy
import json
import os
import sys
import tempfile
from collections.abc import Callable, Iterator
from typing import Any

import connect
import judge
from placement import Placement, Story, ask
from report import RECORDED, Report

Verdict = dict[str, Any]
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


def forecast(program: str, content: dict[str, Any], steps: list[list[dict[str, Any]]]) -> list[list[Verdict]]:
    """What a program says of recorded steps."""
    with tempfile.NamedTemporaryFile('w', suffix='.yaml') as file:
        json.dump(content, file)
        file.flush()
        story = Story(Placement(program, file.name), steps[-1][0]['actions'])
        said = []
        for step in steps:
            now = story.step({change.split(': ')[0] for result in step for change in result['refused'].split('; ') if change})
            said.append([judge.verdict(story.placement, now, result['shard']) for result in step])
        return said


def judge_again(program: str, played: dict[str, Any]) -> None:
    """Adds what a program says, and what differs, to the results of a recorded scenario."""
    steps = played['steps']
    for step, verdicts in zip(steps, forecast(program, played['placement'], steps)):
        for result, verdict in zip(step, verdicts):
            result.update(forecast=verdict, differs=judge.differences(result, verdict), error='')


def missing_warnings(program: str, played: dict[str, Any], report: Report) -> list[str]:
    """The warnings that known.yaml promises, but `whatif` doesn't print. Needs 'judge_again'."""
    promised = {(result['actions'], known.warns)
                for step in played['steps'] for result in step for kind in result['differs']
                for known in report.known if known.warns and known.explains(result, kind)}
    with tempfile.NamedTemporaryFile('w', suffix='.yaml') as file:
        json.dump(played['placement'], file)
        file.flush()
        return [f'optimistic, and "{text}" is not in the answer for {actions}'
                for actions, text in sorted(promised)
                if text not in ask(program, 'whatif', file.name, *actions.split())]


def judge_wrong_programs(program: str, played: dict[str, Any], wrong: dict[str, Judged]) -> None:
    """Counts the steps of a scenario in which each wrong program differs. Needs 'judge_again'."""
    steps = played['steps']
    for step, less in zip(steps, forecast(program, one_less(played['placement']), steps)):
        for title, change in WRONG.items():
            wrong[title].add(step, [change(result['forecast']) for result in step])
        wrong[LESS].add(step, less)


def recorded(directory: str, suffix: str, prefixes: list[str]) -> Iterator[tuple[str, Any]]:
    """The names of the files that begin with any of the prefixes, with each record in them."""
    for name in sorted(os.listdir(directory)):
        if name.endswith(suffix) and name.startswith(tuple(prefixes)):
            with open(f'{directory}/{name}') as file:
                records = map(json.loads, file) if suffix == '.jsonl' else [json.load(file)]
                yield from ((name, record) for record in records)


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
    program, prefixes = os.path.abspath(options.program), options.only or ['']
    report = Report()
    wrong = {name: Judged(name) for name in (*WRONG, LESS)}
    steps = 0
    unwarned: list[str] = []
    for name, played in recorded(RECORDED, '.jsonl', prefixes):
        judge_again(program, played)
        unwarned += [f'{name}: {text}' for text in missing_warnings(program, played, report)]
        if not options.only:
            judge_wrong_programs(program, played, wrong)
        report.count(name, played['product'], played['steps'])
        steps += len(played['steps'])
    failed = report.list_differences() + unwarned
    for name, record in recorded(connect.RECORDS, '.json', prefixes):
        failed += [f'connect/{name}: {text}' for text in connect.judge_outputs(program, record)]
    failed += [f'the lab hardly notices a program that says "{judged.name}": '
               f'only {judged.differ} of {judged.steps} steps differ'
               for judged in wrong.values() if judged.differ * 4 < judged.steps]
    if options.save:
        report.publish()
    if options.optimistic:
        print('\n'.join(['Optimistic steps:', *report.optimistic, '']))
    if options.table:
        print(report.table() + '\n')
    optimistic = sum(row.optimistic for row in report.rows.values())
    pessimistic = sum(row.pessimistic for row in report.rows.values())
    print('\n'.join([*failed, f'recorded results: {steps} steps judged, {optimistic} optimistic, '
                              f'{pessimistic} pessimistic, {len(failed)} faults']))
    sys.exit(bool(failed))


if __name__ == '__main__':
    main()
