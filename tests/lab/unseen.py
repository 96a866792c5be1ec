"""Scenarios that no rule was fitted to. Their forecasts are saved first, and each is played once."""
import os
from collections.abc import Callable, Iterator
from typing import Any

import judge
import random_actions
import recordings
import systems
from placement import Placement
from recordings import FITTED, MEASURED, UNSEEN, Recording, Verdict


def file_name(placement: Placement) -> str:
    return os.path.splitext(os.path.basename(placement.path))[0] + '.jsonl'


def verdicts(placement: Placement, actions: str) -> list[list[Verdict]]:
    """The forecast of each step for each shard that gets clients."""
    return [[judge.verdict(placement, step, shard) for shard in step.shards if systems.is_played(placement, shard)]
            for step in placement.forecast(actions)[1:]]


def add_forecasts(placement: Placement, count: int, seed: int) -> list[str]:
    """Saves the forecasts of random scenarios that the lab hasn't played, and returns their actions."""
    name = file_name(placement)
    saved = recordings.read(f'{UNSEEN}/{name}')
    known = {one['actions'] for one in saved}
    known |= {step[0]['actions'] for one in recordings.read(f'{FITTED}/{name}') for step in one['steps']}
    drawn = dict.fromkeys(random_actions.make(placement, 10 * count, f'{seed} {name}'))
    new = [actions for actions in drawn if actions not in known][:count]
    saved += [{'placement': placement.content, 'version': MEASURED, 'seed': seed, 'actions': actions,
               'forecasts': verdicts(placement, actions), 'steps': []} for actions in new]
    recordings.write(f'{UNSEEN}/{name}', saved)
    return new


def waiting() -> Iterator[tuple[str, Recording]]:
    """The forecasts without a played step, with the names of their files."""
    return ((name, one) for name, one in recordings.each(UNSEEN) if not one['steps'])


def update(placement: Placement, actions: str, change: Callable[[Recording], dict[str, Any]]) -> None:
    """Sets some keys of a saved scenario. A run that is stopped meanwhile leaves the file whole."""
    path = f'{UNSEEN}/{file_name(placement)}'
    recordings.write(f'{path}.new', [{**one, **change(one)} if one['actions'] == actions else one for one in recordings.read(path)])
    os.replace(f'{path}.new', path)


def add_start(placement: Placement, actions: str) -> None:
    """Counts each start, so that a second attempt shows."""
    update(placement, actions, lambda one: {'starts': one.get('starts', 0) + 1})


def add_result(placement: Placement, actions: str, result: dict[str, Any]) -> None:
    """Saves a result, with the load averages of the last 1, 5 and 15 minutes."""
    update(placement, actions, lambda one: {**result, 'load': [round(load, 1) for load in os.getloadavg()]})


def played(prefixes: list[str]) -> Iterator[tuple[str, Recording]]:
    """The played scenarios, judged by the forecasts that were saved before."""
    for name, one in recordings.each(UNSEEN, prefixes=prefixes):
        if one['steps']:
            yield name, recordings.judged(one, one['forecasts'])


def retire_older_versions() -> None:
    """Makes regression tests of the scenarios that measured another version."""
    for name in {name for name, one in recordings.each(UNSEEN) if one['version'] != MEASURED}:
        moved = [{key: one[key] for key in ('product', 'placement', 'steps')}
                 for one in recordings.read(f'{UNSEEN}/{name}') if one['steps']]
        recordings.write(f'{FITTED}/{name}', recordings.read(f'{FITTED}/{name}') + moved)
        os.remove(f'{UNSEEN}/{name}')
