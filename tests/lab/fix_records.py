"""The recorded fix drills in recorded/fixes/, and whether they still stand for what faultline prints."""
import os
from collections.abc import Iterator

import yaml

import fixes
from drill_records import HERE, builtin_systems, read_yaml
from fix_drill import Json, has_passed

RECORDS = f'{HERE}/recorded/fixes'
# Each `how` of these needs a drill. The values are the systems that have the texts.
DRILLED = {'etcd': 'etcd', 'mongodb': 'mongodb', 'kafka': 'kafka', 'kafka-acks1': 'kafka-acks1', 'postgres-sync': 'postgres-sync',
           'postgres-streaming': 'primary-standby'}
# These change neither members nor acknowledgment, or install another product.
EXEMPT = 'unclean.leader.election.enable', 'under Patroni'


def load(product: str) -> dict[str, Json]:
    path = f'{RECORDS}/{product}.yaml'
    return dict(read_yaml(path)) if os.path.exists(path) else {}


def save(product: str, name: str, run: Json) -> None:
    runs = {**load(product), name: run}
    os.makedirs(RECORDS, exist_ok=True)
    with open(f'{RECORDS}/{product}.yaml', 'w') as file:
        file.write('# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.\n')
        yaml.safe_dump({drill.name: runs[drill.name] for drill in fixes.FIXERS[product].drills if drill.name in runs}, file, width=1000)


def check_drills(program: str) -> Iterator[str]:
    for product, fixer in fixes.FIXERS.items():
        runs = load(product)
        for drill in fixer.drills:
            run, fix = runs.get(drill.name, {}), drill.find_fix(program)
            printed = fix.how, fix.edits, drill.find_handover(program, fix)
            if not has_passed(run, drill.is_control) or (run['how'], run['edits'], run.get('handover')) != printed:
                yield f'no drill has passed with {fix}: sudo tests/lab/lab.py --save fix {product}/{drill.name}'


def instructions_for(name: str) -> set[str]:
    offers = builtin_systems()[DRILLED[name]]['offers']
    texts = {offers.get(key) for key in ('move', 'retire', 'add', 'remove', 'move_tiebreaker', 'add_tiebreaker')}
    texts |= {change['how'] for change in offers['changes'] if name in change.get('for', [name])}
    return {text for text in texts if text and not any(words in text for words in EXEMPT)}


def is_part_of(how: str, line: str) -> bool:
    """Whether a line is this instruction, or joins it with the other half of a move."""
    return line == how or line.startswith((f'{how}, then ', f'{how}; then ')) or line.endswith(f' then {how}')


def check_coverage() -> Iterator[str]:
    followed = {how for product in fixes.FIXERS for run in load(product).values() if 'should_run' in run for how in run['how']}
    for name in DRILLED:
        for how in sorted(instructions_for(name)):
            if not any(is_part_of(how, line) for line in followed):
                yield f'{name}: no fix drill has followed "{how}"'
