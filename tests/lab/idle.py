"""Asks `faultline can --settled` about a cluster without clients, in which all positions stay equal.

A healthy cluster must get a yes. Right after a fault of a follower, the answer must be no. Where the product can't show the
fault that soon, a yes must name it as an assumption.
"""
import contextlib
import json
import os
import re
import sys
import time
import traceback
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from dataclasses import dataclass
from typing import Any

import play
import systems
from connect import Operator
from placement import Placement
from truth import log

QUESTIONS = 5       # about the healthy cluster
PATIENCE = 90.0     # seconds after which a product must have noticed a cut
WATCHED = 15.0      # seconds for a fault that a product never notices
REST = 35.0         # seconds after which a new cluster has stopped writing
LINK = 'can reach'  # in the assumption that no link is cut

Harm = Callable[[Any, str], AbstractContextManager[None]]     # of a member of a cluster, for the time of a `with`


@contextlib.contextmanager
def isolate(cluster: Any, member: str) -> Iterator[None]:
    """The operator still reaches the member."""
    def cut(on: bool) -> None:
        for name, other in cluster.machines.items():
            if name != member:
                other.cut(cluster.machines[member], on)
                cluster.machines[member].cut(other, on)

    cut(True)
    yield
    cut(False)


@contextlib.contextmanager
def lock_tables(cluster: Any, member: str) -> Iterator[None]:
    connection = cluster.open(member, 30.0)
    cluster.query(connection, 'FLUSH TABLES WITH READ LOCK')
    yield
    connection.close()


@contextlib.contextmanager
def lock_files(cluster: Any, member: str) -> Iterator[None]:
    cluster.ask(member, 'fsync', lock=True)
    yield
    cluster.ask(member, 'fsyncUnlock')


def commands(begin: list[str], end: list[str]) -> Harm:
    @contextlib.contextmanager
    def harm(cluster: Any, member: str) -> Iterator[None]:
        cluster.ask(member, *begin)
        yield
        cluster.ask(member, *end)

    return harm


@dataclass
class Fault:
    name: str
    harm: Harm
    assumption: str = ''    # words that excuse a yes, until the product notices
    is_noticed: bool = True


ISOLATED = Fault('isolated', isolate)
ISOLATED_UNSEEN = Fault('isolated', isolate, LINK)
LOCKED = Fault('locked', lock_tables)
REPLAY_PAUSED = Fault('paused', commands(['SELECT pg_wal_replay_pause()'], ['SELECT pg_wal_replay_resume()']))
CLIENTS_PAUSED = Fault('paused', commands(['CLIENT', 'PAUSE', '100000', 'WRITE'], ['CLIENT', 'UNPAUSE']), 'CLIENT PAUSE', is_noticed=False)
# By the name for --connect. Isolation comes last, because an expelled member doesn't always return.
FAULTS = {
    'consul': [ISOLATED],
    'etcd': [ISOLATED],
    'galera': [LOCKED, ISOLATED_UNSEEN],
    'kafka': [ISOLATED],
    'mongodb': [Fault('locked', lock_files), ISOLATED],
    'mysql': [LOCKED, ISOLATED_UNSEEN],
    'nomad': [ISOLATED],
    'patroni': [REPLAY_PAUSED, ISOLATED_UNSEEN],
    'postgres': [REPLAY_PAUSED, ISOLATED_UNSEEN],
    'redis': [CLIENTS_PAUSED, ISOLATED],
    'sentinel': [CLIENTS_PAUSED, ISOLATED],
    'vault': [ISOLATED_UNSEEN],
    'zookeeper': [ISOLATED_UNSEEN],
}


class IdleCluster:
    def __init__(self, placement: Placement, logs: str) -> None:
        self.cluster = cluster = play.begin(placement, logs, is_read=True).cluster
        self.operator = Operator(cluster, logs)
        members = {member for shard, roles in placement.roles.items() if systems.is_played(placement, shard) for member in roles}
        *_, self.drained, self.harmed = sorted(member for member in members if not cluster.leads(member))
        self.is_right = True

    def ask(self, *options: str) -> str | None:
        """The text of a yes, or None for a no."""
        cluster = self.cluster
        words = [cluster.export, *map(cluster.url.format, cluster.machines), *(f'{word}={value}' for word, value in cluster.words.items())]
        done = self.operator.run('faultline', 'can', 'drain', self.drained, '--connect', ' '.join(words), '--settled', '--pause', '1h',
                                 *options)
        log(re.sub(r'(?m)^running: .*\n', '', done.stderr) + done.stdout)
        if not done.stdout.startswith('no:' if done.returncode else 'yes:'):
            raise RuntimeError(f'`can` has ended with status {done.returncode}')
        return None if done.returncode else done.stdout

    def settle(self) -> None:
        if not self.ask('--wait', '2m'):
            raise TimeoutError('the healthy cluster gets no yes')

    def try_healthy(self) -> str:
        self.settle()
        time.sleep(REST)
        count = sum(bool(self.ask()) for _ in range(QUESTIONS))
        self.is_right &= count == QUESTIONS
        return f'{count} of {QUESTIONS} yes'

    def try_fault(self, fault: Fault) -> str:
        self.settle()
        log(f'lab: {self.harmed} is {fault.name}')
        with fault.harm(self.cluster, self.harmed):
            began = time.monotonic()
            result = 'no'
            while yes := self.ask():
                seconds = time.monotonic() - began
                if not fault.assumption or fault.assumption not in ' '.join(yes.split()) or seconds > PATIENCE:
                    self.is_right = False
                    return 'WRONG yes'
                if not fault.is_noticed and seconds > WATCHED:
                    return 'yes with its assumption'
                result = f'yes with its assumption for {seconds:.0f} s'
        return result


if __name__ == '__main__':
    program, path, logs = sys.argv[1:]
    results: dict[str, object] = {}
    try:
        idle = IdleCluster(Placement(program, path), logs)
        results['healthy'] = idle.try_healthy()
        for one in FAULTS[idle.cluster.export]:
            results[one.name] = idle.try_fault(one)
        results['agrees'] = idle.is_right
    except Exception as error:
        traceback.print_exc()
        results['failed'] = repr(error)
    print(json.dumps(results), flush=True)
    os._exit('failed' in results)       # threads of client libraries can still run
