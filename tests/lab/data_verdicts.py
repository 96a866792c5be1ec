#!/usr/bin/python3
"""Prints how often "safe" and "LOST" held in each recorded trial, by the forecasts that were saved before it. It needs no cluster."""
from collections.abc import Iterable, Iterator
from typing import NamedTuple

import judge
import recordings
import sequence_records
from sequence_judge import OPTIMISTIC, Forecast, Observation, judge_amount

# The first trial has the forecasts of two programs. Its published figures count the one labeled 'first'.
TITLES = {'0.3.0': ('first data-loss trial', '0.3.0'), 'first': ('first data-loss trial', 'between 0.3.0 and 0.4.0'),
          '0.6.0': ('second data-loss trial', '0.6.0')}
WITHOUT_DATA = 'keepalived', 'pacemaker'
HEADINGS = 'Trial', 'Version', '"safe" held', '"LOST" came true', 'Loss within the forecast'


class Held(NamedTuple):
    """Whether the forecast held, for each step in which a copy could be read."""
    safe: list[bool]
    lost: list[bool]
    limit: list[bool]


def judge_sequence_steps(steps: Iterable[tuple[Observation, Forecast]]) -> Held:
    readable = [(real, said) for real, said in steps if real['missing'] is not None]
    lost = [(real, said) for real, said in readable if said['permanent']]
    return Held([not real['missing'] for real, said in readable if said['data'] == 'safe'],
                [bool(real['missing']) for real, _ in lost], [judge_amount(real, said) != OPTIMISTIC for real, said in lost])


def judge_random_steps() -> Held:
    """Their forecasts don't tell "LOST" from "may lose". A step is safe if all of its shards are."""
    safe = []
    for _, recording in recordings.each(recordings.UNSEEN):
        for results, forecasts in zip(recording['steps'], recording['forecasts']):
            shards = [(real, said) for real, said in zip(results, forecasts)
                      if real['system'] not in WITHOUT_DATA and judge.compares_loss(real, said)]
            if shards and all(said['data'] == 'safe' for said in forecasts):
                safe.append(all(judge.loses(real, said) for real, said in shards))
    return Held(safe, [], [])


def trials() -> Iterator[tuple[str, str, Held]]:
    records = sequence_records.load()
    for label in dict.fromkeys([*TITLES, *(label for record in records for label in record['forecasts'])]):
        title, version = TITLES.get(label, ('data-loss trial', label))
        yield title, version, judge_sequence_steps(step for record in records
                                                   for step in zip(record['observed'], record['forecasts'].get(label, [])))
    yield 'random scenarios', recordings.MEASURED, judge_random_steps()


def main() -> None:
    print('| ' + ' | '.join(HEADINGS) + ' |\n' + '|---' * len(HEADINGS) + '|')
    for title, version, held in trials():
        counts = [f'{sum(steps)} of {len(steps)}' if steps else 'not recorded' for steps in held]
        print('| ' + ' | '.join([title, version, *counts]) + ' |')


if __name__ == '__main__':
    main()
