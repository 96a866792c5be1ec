"""What real clusters did, and what a program says of it.

A recording is one played scenario: 'product', 'placement' and 'steps', each with the results of its shards. If the cluster
itself chose who holds what, 'chosen' has these placements. A file has the recordings of one scenario file, one on each line.
"""
import functools
import json
import os
import tempfile
from collections.abc import Callable, Iterator, Sequence
from typing import Any

import judge
from placement import Placement, Story

HERE = os.path.dirname(os.path.abspath(__file__))
FITTED = f'{HERE}/recorded'     # the rules were corrected against these
UNSEEN = f'{HERE}/unseen'       # each of these has the forecast that was made before it was played
MEASURED = '0.10.0'             # the label of new forecasts, and of those that the published figures count

FILES = tempfile.TemporaryDirectory()

Recording = dict[str, Any]
Verdict = dict[str, Any]


def read(path: str) -> list[Recording]:
    if not os.path.exists(path):
        return []
    with open(path) as file:
        return [json.loads(line) for line in file] if path.endswith('.jsonl') else [json.load(file)]


def write(path: str, recordings: list[Recording]) -> None:
    """Writes what the clusters did, without what the program said of each result."""
    dropped = 'forecast', 'differs', 'error', 'acknowledged'
    with open(path, 'w') as file:
        for recording in recordings:
            steps = [[{key: value for key, value in result.items() if key not in dropped and (key, value) != ('repaired', None)}
                      for result in step] for step in recording['steps']]
            file.write(json.dumps({**recording, 'steps': steps}) + '\n')


def each(directory: str, suffix: str = '.jsonl', prefixes: Sequence[str] = ('',)) -> Iterator[tuple[str, Recording]]:
    """The names of the files that begin with any of the prefixes, with each recording in them."""
    for name in sorted(os.listdir(directory)) if os.path.isdir(directory) else []:
        if name.endswith(suffix) and name.startswith(tuple(prefixes)):
            yield from ((name, recording) for recording in read(f'{directory}/{name}'))


def parts(recording: Recording) -> Iterator[tuple[dict[str, Any], list[str], list[list[dict[str, Any]]]]]:
    """Each placement of a recording, with the actions that it begins with and the steps that were played on it."""
    chosen = recording.get('chosen') or [{'step': 0, 'placement': recording['placement'], 'done': []}]
    for one, end in zip(chosen, [*(later['step'] for later in chosen[1:]), None]):
        if steps := recording['steps'][one['step']:end]:
            yield one['placement'], one['done'], steps


@functools.cache
def placement_of(program: str, text: str) -> Placement:
    """Most recordings share their placement with others."""
    with tempfile.NamedTemporaryFile('w', suffix='.yaml', dir=FILES.name, delete=False) as file:
        file.write(text)
    return Placement(program, file.name)


def forecast(program: str, recording: Recording,
             change: Callable[[dict[str, Any]], dict[str, Any]] = lambda content: content) -> list[list[Verdict]]:
    """What a program says of each recorded step. 'change' alters the placement first."""
    said = []
    for content, done, steps in parts(recording):
        actions = [step[0]['actions'].rsplit(' then ', 1)[-1] for step in steps]
        story = Story(placement_of(program, json.dumps(change(content))), ' then '.join([*done, *actions]), list(done))
        for step in steps:
            now = story.step({refused.split(': ')[0] for result in step for refused in result['refused'].split('; ') if refused})
            said.append([judge.verdict(story.placement, now, result['shard']) for result in step])
    return said


def judged(recording: Recording, verdicts: list[list[Verdict]]) -> Recording:
    """A recording whose results have these verdicts, and what differs from them."""
    steps = []
    for step, said in zip(recording['steps'], verdicts):
        results: list[dict[str, Any]] = [{**result, 'forecast': verdict} for result, verdict in zip(step, said)]
        steps.append([{**result, 'differs': differs} for result, differs in zip(results, judge.compare(results))])
    return {**recording, 'steps': steps}


def has_optimistic_step(recording: Recording) -> bool:
    """Needs 'judged'."""
    return any(judge.is_optimistic(kind, result, result['forecast'])
               for step in recording['steps'] for result in step for kind in result['differs'])


def replace(program: str, name: str, new: list[Recording]) -> None:
    """Replaces the regression recordings of a file. Those with an optimistic step stay, so that it stays counted."""
    kept = [old for old in read(f'{FITTED}/{name}') if has_optimistic_step(judged(old, forecast(program, old)))]
    write(f'{FITTED}/{name}', kept + new)
