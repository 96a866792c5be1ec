#!/usr/bin/python3
"""Tests how the lab plays changes, without any cluster."""
import contextlib
import io
import unittest

from cluster import Cluster
from play import Player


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


if __name__ == '__main__':
    unittest.main()
