#!/usr/bin/python3
"""Checks that faultline only prints recovery steps that a recorded drill has followed. It needs no cluster.

    check_procedures.py PROGRAM
"""
import copy
import json
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any

import drill_discipline
import drill_records
import drills
import fix_records
from drill import FullStop, service
from drill_records import Record, builtin_systems, entries_with_steps, steps_of, texts_of
from full_stop import printed_start
from instructions import letters

REFERENCE = f'{drill_records.HERE}/../../docs/reference/custom-systems.md'
# Other spellings of the names in the drills. An operator, a fork or a managed service needs its own drill.
SAME_PRODUCT = {'zookeeper': 'zk', 'mongodb': 'mongo mongod mongodb-replica-set', 'galera': 'galera-cluster mariadb-galera',
                'postgres-streaming': 'postgres-replication postgres-async', 'mysql-async': 'mysql-replication',
                'postgres-patroni': 'patroni postgresql-patroni'}
GENERAL = ('which survivor has the latest writes, and continue with that one', 'rebuild the old members before clients can reach them',
           'raise the quorum again once there are enough replicas')
DISASTERS = 'kill n1 n2', 'kill n3 then kill n1 n2 then heal n2 n3'
Records = dict[str, Record]


def revive(program: str, placement: dict[str, Any], actions: str, *options: str) -> str:
    """Returns nothing if the placement is refused."""
    with tempfile.NamedTemporaryFile('w', suffix='.yaml') as file:
        print(json.dumps(placement), file=file, flush=True)
        done = subprocess.run([program, 'revive', file.name, '--after', actions, *options], capture_output=True, text=True)
    return '' if done.returncode > 1 else done.stdout


def plan_steps(program: str, placement: dict[str, Any], actions: str) -> list[dict[str, Any]]:
    return list(json.loads(revive(program, placement, actions, '--format', 'json') or '{}').get('plan', {}).get('steps', []))


def check_drills(records: Records) -> Iterator[str]:
    for product, operator in drills.OPERATORS.items():
        for drill in operator.drills:
            if not drill_records.has_passed(records[product]['drills'].get(drill.name, {}), drill.is_control):
                yield f'{product}/{drill.name} has not passed'


def runs_of(records: Records, names: list[str], key: str, text: str) -> Iterator[tuple[str, str, list[str]]]:
    """For each run that followed exactly this text without a loss: the system's name, its version, and the numbers of the lines."""
    for product, record in records.items():
        for name in names:
            if name in records and not product.startswith(name):
                continue        # only a dependency there, as etcd is for Patroni
            title = f'{name} {key}'
            for run in record['drills'].values():
                if record['texts'].get(title) == text.splitlines() and title in run['followed'] and run['missing'] == 0:
                    yield name, run['version'], run['followed'][title].split()


def check_entry(records: Records, entry: dict[str, Any]) -> Iterator[str]:
    if 'for' not in entry:
        yield f'the steps from "{entry.get("source")}" need `for`, or other products inherit them'
        return
    names, played = entry['for'], set()
    for key, text in steps_of(entry).items():
        runs = list(runs_of(records, names, key, text))
        played |= {(name, version) for name, version, _ in runs}
        for number, line in enumerate(text.splitlines(), 1):
            if not any(str(number) in followed for _, _, followed in runs):
                yield f'{names[0]}, {key}: no drill has followed "{line}" in this text'
    covered = {alias for name, _ in played for alias in [name, *SAME_PRODUCT.get(name, '').split()]}
    yield from (f'{name} has steps, but no drill' for name in names if name not in covered)
    if 'start_command' not in entry and entry.get('tested') != join_versions({version for _, version in played}):
        yield f'{names[0]}: `tested` differs from the versions of its drills'


def join_versions(versions: set[str]) -> str:
    first, *others = sorted(versions) or ['']
    return ' and '.join([first, *(version.split()[-1] for version in others)])


def check_printed_drills(program: str, records: Records) -> Iterator[str]:
    """The plan of each drill must still have the recorded texts, and show the lines that were followed."""
    for product, operator in drills.OPERATORS.items():
        for drill in (drill for drill in operator.drills if drill.plans()):
            placement, record = drill.placement(), records[product]
            followed = record['drills'].get(drill.name, {}).get('followed', {})
            printed = {f'{system} {key}': texts_of(system)[key].splitlines() for actions in drill.plans()
                       for step in plan_steps(program, placement, actions)
                       for system in [placement['services'][drill_records.author_of(step)]['system']]
                       for key in drill_records.printed_lines(system, step)}
            if printed != {title: record['texts'][title] for title in followed}:
                yield f'{product}/{drill.name}: the plan differs from the recorded one'
            shown = letters(''.join(revive(program, placement, actions) for actions in drill.plans()))
            for title, numbers in followed.items():
                if any(letters(record['texts'][title][int(number) - 1]) not in shown for number in numbers.split()):
                    yield f'{product}/{drill.name}: the answer lacks a part of {title}'


def check_full_stops(program: str, records: Records) -> Iterator[str]:
    for product, operator in drills.OPERATORS.items():
        for drill in operator.drills:
            if isinstance(drill, FullStop) and printed_start(program, drill).printed not in records[product]['texts'].values():
                yield f'{product}/{drill.name}: the printed start differs from the recorded one'


def names_with_recovery() -> set[str]:
    """All names that can mean a system with steps, or one that is like it."""
    def has_steps(name: str) -> bool:
        system = builtin_systems()[name]
        return bool(texts_of(name)) or isinstance(system.get('recovery'), list) or ('like' in system and has_steps(system['like']))

    systems = list(filter(has_steps, builtin_systems()))
    ambiguous = drill_records.read_yaml(f'{drill_records.SYSTEMS}/ambiguous.yaml')
    return {*systems, *(name for system in systems for name in builtin_systems()[system].get('names', [])),
            *(name for entry in ambiguous if any(value in systems for value in entry.values()) for name in entry.get('names', []))}


def check_inheritance(program: str) -> Iterator[str]:
    for name in sorted(names_with_recovery()):
        placement = {'faultline': 1, 'levels': ['zone'], 'topology': ['n1', 'n2', 'n3'], 'services': {'db': service(name, 3)}}
        allowed = {line for text in (*texts_of(name).values(), *GENERAL) for line in text.splitlines()}
        for step in (step for actions in DISASTERS for step in plan_steps(program, placement, actions)):
            for text in '\n'.join(step.get('how', [])), step.get('prepare'), step.get('freshest'), step.get('rejoin'):
                if text and not set(text.splitlines()) <= allowed:
                    yield f'{name} inherits "{text.splitlines()[0]}"'


def check_moves() -> Iterator[str]:
    for name, system in builtin_systems().items():
        offers = system.get('offers', {})
        for move in (one.get('move', 'never') for one in [offers, *offers.get('variants', [])]):
            if move != 'never' and 'wait until' not in move:
                yield f'{name}: a move must say what to wait for'


def check_reference(records: Records) -> Iterator[str]:
    with open(REFERENCE) as file:
        page = file.read()
    for entry in entries_with_steps():
        runs = [run for key, text in steps_of(entry).items() for run in runs_of(records, entry.get('for', []), key, text)]
        names = ', '.join(sorted({f'`{name}`' for name, _, _ in runs}))
        row = f'| {names} | {join_versions({version for _, version, _ in runs})} | {", ".join(steps_of(entry))} |'
        if row not in page:
            yield f'the reference lacks {row}'


def check_the_check(records: Records) -> Iterator[str]:
    entry = next(entry for entry in entries_with_steps() if 'force' in entry)
    lossy = copy.deepcopy(records)
    for record in lossy.values():
        for run in record['drills'].values():
            run['missing'] = 1
    for what, wrong in {'another text': check_entry(records, {**entry, 'force': entry['force'] + '!'}),
                        'a fork': check_entry(records, {**entry, 'for': [*entry['for'], 'fork']}),
                        'a lost write': check_entry(lossy, entry)}.items():
        if not list(wrong):
            yield f'this check overlooks {what}'


def main(program: str) -> None:
    records = {product: drill_records.load(product) for product in drills.OPERATORS}
    wrong = [*check_drills(records), *(text for entry in entries_with_steps() for text in check_entry(records, entry)),
             *check_printed_drills(program, records), *check_inheritance(program), *check_moves(), *check_full_stops(program, records),
             *check_reference(records), *check_the_check(records), *fix_records.check_drills(program),
             *fix_records.check_coverage(), *drill_discipline.check(program)]
    if wrong:
        sys.exit('\n'.join([*wrong, 'After you change a procedure, follow it again: sudo tests/lab/lab.py --save recover PRODUCT']))


if __name__ == '__main__':
    main(sys.argv[1])
