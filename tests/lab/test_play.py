#!/usr/bin/python3
"""Tests how the lab plays changes and judges steps, without any cluster."""
import contextlib
import io
import unittest
from fractions import Fraction
from typing import Any

import judge
import unseen_figures
import unseen_queue
from cluster import Cluster
from play import Player
from report import Known


class OnlyRefuses(Cluster):
    product = 'Example'

    def __init__(self) -> None:
        self.machines = {}

    def remove(self, shard: str, member: str) -> None:
        raise OSError('no quorum')


class Changes(unittest.TestCase):
    def setUp(self) -> None:
        self.player = Player.__new__(Player)    # without networks and machines
        self.player.cluster, self.player.machine = OnlyRefuses(), {'n1': 'n1'}

    def test_an_error_of_the_cluster_is_a_refusal(self) -> None:
        with contextlib.redirect_stderr(io.StringIO()):
            self.assertEqual(self.player.act('remove kv n1'), {'remove kv n1': "OSError('no quorum')"})

    def test_what_the_lab_lacks_ends_the_scenario(self) -> None:
        for action in 'add kv n1', 'accept kv':
            with self.assertRaisesRegex(NotImplementedError, f"can't play '{action}' with Example"):
                self.player.act(action)


class Directions(unittest.TestCase):
    REAL: dict[str, Any] = {
        'refused': '', 'writes': True, 'reads': True, 'pause': 1.0, 'starting': 0.0, 'lost': 0,
        'lost_s': 0.0, 'all_lost': False, 'leader': 'n1', 'ordered': True, 'delay_ms': 0.0}
    SAID: dict[str, Any] = {
        'refused': '', 'writes': 'yes', 'reads': 'yes', 'rto_s': 0, 'data': 'safe', 'rpo_s': 0,
        'leader': 'n1', 'split_brain': False, 'longer_ms': 0, 'replaced': None}
    SOME = {'lost': 90, 'lost_s': 30.0}

    def optimistic(self, real: dict[str, Any], said: dict[str, Any]) -> list[bool]:
        real, said = {**self.REAL, **real}, {**self.SAID, **said}
        return [judge.is_optimistic(kind, real, said) for kind in judge.differences(real, said)]

    def test_a_cluster_that_does_worse_is_optimistic(self) -> None:
        cases: list[tuple[dict[str, Any], dict[str, Any]]] = [
            ({'writes': False}, {}), ({'reads': False}, {}), ({'refused': 'no quorum'}, {}),
            ({'pause': 30.0}, {'rto_s': 10}), ({'delay_ms': 500.0}, {}), (self.SOME, {}),
            (self.SOME, {'data': 'recent', 'rpo_s': 1}), (self.SOME, {'data': 'recent', 'rpo_s': 20}),
            ({**self.SOME, 'all_lost': True}, {'data': 'recent', 'rpo_s': None})]
        for real, said in cases:
            self.assertEqual(self.optimistic(real, said), [True], (real, said))

    def test_a_cluster_that_does_no_worse_is_pessimistic(self) -> None:
        cases: list[tuple[dict[str, Any], dict[str, Any]]] = [
            ({}, {'writes': 'no'}), ({}, {'reads': 'no'}), ({}, {'refused': 'no quorum'}),
            ({}, {'rto_s': 30}), ({}, {'rto_s': None}), ({}, {'longer_ms': 500}),
            ({}, {'leader': 'n2'}), (self.SOME, {'data': 'lost'}),
            ({}, {'data': 'recent', 'rpo_s': None})]
        for real, said in cases:
            self.assertEqual(self.optimistic(real, said), [False], (real, said))

    def test_a_loss_below_the_rpo_agrees(self) -> None:
        said = {'data': 'recent', 'rpo_s': 300}
        self.assertEqual([self.optimistic({}, said), self.optimistic(self.SOME, said)], [[], []])

    def test_lost_writes_do_not_shorten_a_pause(self) -> None:
        said = {'data': 'recent', 'rpo_s': 30, 'rto_s': 40}
        self.assertEqual(self.optimistic({**self.SOME, 'pause': 10.0}, said), [])
        self.assertEqual(self.optimistic({'pause': 10.0}, said), [False])

    def test_a_repair_is_compared_as_a_whole(self) -> None:
        def compare(short: int, fullest: float) -> list[str]:
            results = [{'repaired': {'short': number < short, 'fullest': fullest}, 'forecast': {'short': False, 'fullest': 0.5}}
                       for number in range(16)]
            return sum(judge.compare(results), [])

        self.assertEqual([compare(1, 0.52), compare(2, 0.5), compare(0, 0.6), compare(0, 0.4)],
                         [[], ['worse repair'], ['worse repair'], ['repair']])

    def test_an_optimistic_difference_needs_more_than_a_reason(self) -> None:
        def explains(writes: bool, said: str, **more: Any) -> bool:
            result: dict[str, Any] = {'writes': writes, 'system': 'etcd', 'sign': '',
                                      'actions': 'kill n1', 'forecast': {'writes': said}}
            known = Known('etcd', 'writes', 'A reason.', ['kill n1'], **more)
            return known.explains(result, 'writes')

        self.assertTrue(explains(True, 'no'))
        self.assertFalse(explains(False, 'yes'))
        self.assertTrue(explains(False, 'yes', remains='It is a race.'))
        self.assertTrue(explains(False, 'yes', warns='can do worse'))

    def test_a_bound_explains_only_pessimistic_pauses(self) -> None:
        known = Known('minio', 'pause', 'noticed early', pause_below=12)
        for pause, said, explained in (10, 25, True), (13, 90, False), (10, 0, False):
            result = {'system': 'minio', 'sign': '', 'pause': pause, 'forecast': {'rto_s': said}}
            self.assertEqual(known.explains(result, 'pause'), explained, (pause, said))


class Unseen(unittest.TestCase):
    def test_only_a_loss_or_a_false_alarm_counts_for_data_loss(self) -> None:
        def step(lost: int, data: str, rpo: int | None, reads: str = 'yes', writes: bool = True) -> list[dict[str, Any]]:
            said = {'data': data, 'rpo_s': rpo, 'reads': reads, 'split_brain': False}
            real = {'lost': lost, 'lost_s': lost, 'all_lost': False, 'writes': writes, 'forecast': said}
            return [{**real, 'differs': ['pause'] + ['data'] * (not judge.loses(real, said))}]

        ignored = [step(0, 'safe', 0), step(0, 'stale', 1), step(9, 'safe', 0, 'stale'), step(1, 'safe', 0, writes=False)]
        counted = [step(9, 'stale', None), step(9, 'safe', 0), step(9, 'stale', 1), step(0, 'lost', None)]
        self.assertEqual(unseen_figures.count(ignored + counted, unseen_figures.has_loss, 'data'),
                         {'counted': 4, 'agree': 1, 'optimistic': 2, 'pessimistic': 1})

    def test_a_cluster_waits_for_its_share_of_the_machine(self) -> None:
        events: list[str] = []
        tasks = [('a', Fraction(1, 2)), ('b', Fraction(1, 2)), ('c', Fraction(1)), ('d', Fraction(1, 8))]
        for _ in unseen_queue.side_by_side(tasks, events.append, str):
            events.append('.')
        self.assertEqual(''.join(events), 'ab..c.d.')


if __name__ == '__main__':
    unittest.main()
