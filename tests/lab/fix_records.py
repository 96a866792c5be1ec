"""The recorded fix drills in recorded/fixes/, and whether they still stand for what faultline prints."""
import os
from collections.abc import Iterator

import yaml

import fixes
from drill_records import HERE, read_yaml
from fix_drill import Json, has_passed

RECORDS = f'{HERE}/recorded/fixes'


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
            if not has_passed(run, drill.is_control) or (run['how'], run['edits']) != (fix.how, fix.edits):
                yield f'no drill has passed with {fix}: sudo tests/lab/lab.py --save fix {product}/{drill.name}'
