"""Counts availability, pauses and data loss in the measured version's scenarios, by the forecasts that were saved before.

`rejudge.py --save` writes the counts to unseen/figures.json, from which the manual's table is generated.
"""
import json
from collections.abc import Callable
from typing import Any

import judge
import recordings
import sequence_records
from sequence_judge import OPTIMISTIC, PESSIMISTIC, RIGHT, judge_amount

FIGURES = f'{recordings.UNSEEN}/figures.json'

Result = dict[str, Any]


def has_pause(result: Result) -> bool:
    """Whether writes work as forecast, and a pause was forecast or came as a surprise."""
    said = result['forecast']
    return bool(result['writes'] and said['writes'] != 'no' and (said['rto_s'] != 0 or 'pause' in result['differs']))


def has_loss(result: Result) -> bool:
    """Whether the data was compared, and writes went missing in this step or the forecast was wrong.

    A forecast of "at most 1 s" gets no credit if nothing was lost, and "safe" gets none for writes that are only hidden.
    """
    said = result['forecast']
    return judge.compares_loss(result, said) and bool((result['lost'] and said['data'] != 'safe') or 'data' in result['differs'])


def count(steps: list[list[Result]], applies: Callable[[Result], bool], *kinds: str) -> dict[str, int]:
    """Counts the steps with a shard that a figure applies to, by their worst difference of these kinds."""
    counts = dict.fromkeys(('counted', 'agree', 'optimistic', 'pessimistic'), 0)
    for step in steps:
        if results := list(filter(applies, step)):
            worse = [judge.is_optimistic(kind, result, result['forecast'])
                     for result in results for kind in result['differs'] if kind in kinds]
            counts['counted'] += 1
            counts['optimistic' if any(worse) else 'pessimistic' if worse else 'agree'] += 1
    return counts


def sequence_figures() -> dict[str, Any]:
    played = sequence_records.measured()
    right = [said for record, forecasts in played for real, said in zip(record['observed'], forecasts)
             if real['missing'] and judge_amount(real, said) == RIGHT]
    return {
        'saved_sequences': sum(recordings.MEASURED in record['forecasts'] for record in sequence_records.load()),
        'played_sequences': len(played),
        'busy_sequences': sum(record.get('busy', 0) > judge.BUSY for record, _ in played),
        'unbounded': sum(said['rpo_s'] is None and said['data'] != 'lost' for said in right),
        **{title: {'counted': results.total(), 'agree': results[RIGHT], 'optimistic': results[OPTIMISTIC], 'pessimistic': results[PESSIMISTIC]}
           for title, results in sequence_records.count(played).items()},
    }


def text() -> str:
    saved = [one for _, one in recordings.each(recordings.UNSEEN)]
    played = [recordings.judged(one, one['forecasts']) for one in saved if one['steps']]
    steps = [step for one in played for step in one['steps']]
    return json.dumps({
        'version': recordings.MEASURED,
        'saved': len(saved),
        'played': len(played),
        'cut_short': sum(len(one['steps']) < len(one['forecasts']) for one in played),
        'systems': len({result['system'] for step in steps for result in step}),
        'busy_steps': sum(step[0]['busy'] > judge.BUSY for step in steps),
        'availability': count(steps, lambda result: True, 'writes', 'reads'),
        'pauses': count(steps, has_pause, 'pause'),
        'loss': count(steps, has_loss, 'data'),
        **sequence_figures(),
    }, indent=1) + '\n'
