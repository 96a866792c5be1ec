"""The recorded drills in recorded/recovery/, and the texts of the built-in systems that they stand for."""
import functools
import glob
import os
import re
from typing import Any

import yaml

HERE = os.path.dirname(os.path.abspath(__file__))
RECORDS = f'{HERE}/recorded/recovery'
SYSTEMS = f'{HERE}/../../src/systems'
NO_STEPS = 'for', 'source', 'tested', 'hint', 'follower'    # keys of `recovery`
Record = dict[str, Any]


def read_yaml(path: str) -> Any:
    with open(path) as file:
        return yaml.load(file, getattr(yaml, 'CSafeLoader', yaml.SafeLoader))


@functools.cache
def builtin_systems() -> dict[str, dict[str, Any]]:
    found = {os.path.basename(path).removesuffix('.yaml'): read_yaml(path) for path in sorted(glob.glob(f'{SYSTEMS}/*.yaml'))}
    return {name: system for name, system in found.items() if 'about' in system}


def steps_of(entry: dict[str, Any]) -> dict[str, str]:
    """The texts of an entry, without the conditions of their lines."""
    return {key: re.sub(r'(?m)^(\[if \w+\] )+', '', text) for key, text in entry.items()
            if key not in NO_STEPS and text not in ('manual', 'never')}


def entries_with_steps() -> list[dict[str, Any]]:
    """The entries of each built-in `recovery`, and one for each `start_command`."""
    entries = []
    for name, system in builtin_systems().items():
        recovery = system.get('recovery', [])
        entries += recovery if isinstance(recovery, list) else [recovery]
        if 'start_command' in system:
            entries.append({'for': [name], 'start_command': system['start_command']})
    return [entry for entry in entries if steps_of(entry)]


def texts_of(name: str) -> dict[str, str]:
    return {key: text for entry in entries_with_steps() if name in entry.get('for', []) for key, text in steps_of(entry).items()}


def author_of(step: dict[str, Any]) -> str:
    """The service of a drill whose texts a step has. Those for a new coordinator come from the database."""
    return 'db' if step['do'] == 'recreate' else str(step['service'])


def printed_lines(system: str, step: dict[str, Any]) -> dict[str, list[str]]:
    """The product's own lines in a step of a plan, in the order of the work, by their keys in `recovery`."""
    own = {key: text.splitlines() for key, text in texts_of(system).items()}
    how = step.get('how', [])
    how_key = next((key for key in [step['do'], *own] if set(how) <= set(own.get(key, []))), 'how')
    prepare, freshest, afterward = (step.get(key, '').splitlines() for key in ('prepare', 'freshest', 'rejoin'))
    printed = {'prepare': prepare, 'freshest': freshest, how_key: how, 'absent': afterward, 'rejoin': afterward, 'raise': afterward,
               **{key: step.get(key, '').splitlines() for key in ('catch_up', 'failback')}}
    found = {key: [line for line in lines if line in own.get(key, [])] for key, lines in printed.items()}
    return {key: lines for key, lines in found.items() if lines}


def load(product: str) -> Record:
    path = f'{RECORDS}/{product}.yaml'
    return dict(read_yaml(path)) if os.path.exists(path) else {'texts': {}, 'drills': {}}


def save(product: str, name: str, version: str, result: dict[str, Any]) -> None:
    """Records a drill. Earlier ones that followed another wording of its texts no longer count."""
    record = load(product)
    followed: dict[str, str] = {}
    for text in result.get('texts', []):
        title = f'{text["system"]} {text["key"]}'
        if record['texts'].get(title) != text['lines']:
            record['drills'] = {other: run for other, run in record['drills'].items() if title not in run['followed']}
        record['texts'][title] = text['lines']
        numbers = {*map(int, followed.get(title, '').split()), *(number + 1 for number in text['followed'])}
        followed[title] = ' '.join(map(str, sorted(numbers)))
    record['drills'][name] = {'version': version, 'writes': result.get('writes'), 'missing': result.get('missing'), 'followed': followed}
    record['drills'][name].update({key: result[key] for key in ('then_lost', 'failover', 'primaries') if result.get(key)})
    os.makedirs(RECORDS, exist_ok=True)
    with open(f'{RECORDS}/{product}.yaml', 'w') as file:
        file.write('# Written by `lab.py --save recover`. For each drill, `followed` has the numbers of the lines in `texts`.\n')
        yaml.safe_dump(record, file, width=1000)


def has_passed(run: dict[str, Any], is_control: bool) -> bool:
    return bool(run.get('writes')) and bool(run['missing']) == is_control
