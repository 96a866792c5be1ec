"""Plays failures in a row on a cluster whose replicas lag, and follows each acknowledged write of its first shard."""
import json
import sys
import time
import traceback
from dataclasses import dataclass
from typing import Any

import play
import sequence_judge
from clients import Clients, Write
from cluster import must, retry
from network import Machine
from placement import Placement

SHORTEST = 30.0     # seconds that a step lasts, so that a replica that misses it is far behind any declared lag
STOPPED = 45.0      # seconds without a write after which no failover is expected, unless the cluster needs longer
LONGEST = 150.0     # seconds after which a step ends although members haven't caught up
FAILURES = {'kill', 'drain', 'replace', 'isolate', 'cut'}


@dataclass
class Reading:
    at: float
    leader: str | None                      # by its name in the placement, as are the other members
    writes: bool
    acknowledged: list[Write]
    lacks: dict[str, set[str] | None]       # the keys that each running member lacks; None if it can't be read
    missing: set[str] | None


class Sequence:
    def __init__(self, placement: Placement, logs: str) -> None:
        self.placement = placement
        self.player = play.begin(placement, logs)
        self.cluster = self.player.cluster
        self.shard = sequence_judge.followed_shard(placement)
        self.drained: set[str] = set()      # machines that are off after a clean shutdown
        for machine in self.cluster.machines.values():
            machine.forget_unsent_data()
        self.began = time.monotonic()
        self.clients = Clients(self.cluster, self.shard)
        retry(lambda: must(self.clients.acknowledged(0)), self.cluster.boot, f'{self.shard} accepts no writes')
        self.wait()

    def running(self) -> dict[str, Machine]:
        machines = {name: self.cluster.machines[self.player.machine[name]] for name in self.placement.roles[self.shard]}
        return {name: machine for name, machine in machines.items() if machine.is_on}

    def leader(self) -> str | None:
        leader = retry(lambda: self.cluster.newest_leader(self.shard), 10, 'the leader is unknown')
        return next((name for name, machine in self.running().items() if machine.name == leader), None)

    def fall_behind(self, peers: list[Machine]) -> list[Machine]:
        """Holds back replication until each follower lags by its `x-behind`, and returns those followers."""
        running, leader = self.running(), self.leader()
        lags = sorted(((seconds, name) for name, seconds in self.placement.content['x-behind'].items()
                       if name in running and name != leader), reverse=True)
        end = time.monotonic() + max((seconds for seconds, _ in lags), default=0)
        for seconds, name in lags:
            sleep_until(end - seconds)
            running[name].hold_back(peers)
        sleep_until(end)
        return [running[name] for _, name in lags]

    def act(self, step: str) -> None:
        def release() -> None:
            while held:
                held.pop().hold_back(peers, False)

        peers = list(self.running().values())
        held = self.fall_behind(peers) if FAILURES & set(step.split()) else []
        for action in step.split(' and '):
            verb, *domains = action.split()
            if verb == 'replace':
                self.player.kill(domains)
            if verb not in ('kill', 'isolate', 'cut'):      # the others take time, in which the lag must not grow
                release()
            if verb == 'drain':
                self.drained.update(self.player.members(domains))
            if refused := self.player.act(action):
                raise RuntimeError(f'the cluster refused {refused}')
        release()
        self.drained -= set(self.cluster.on())

    def wait(self) -> None:
        """Waits until the cluster has converged, whatever was forecast."""
        began = time.monotonic()
        silence = max(STOPPED, self.cluster.longest) + self.cluster.starting
        time.sleep(SHORTEST)
        while self.running() and (now := time.monotonic()) < began + LONGEST:
            if self.player.steady(self.clients, began) and self.player.settled():
                return
            if now > began + silence and not self.clients.acknowledged(now - silence):
                return
            time.sleep(1)

    def lacking(self, machine: Machine, keys: set[str]) -> set[str] | None:
        try:
            return keys - retry(lambda: self.cluster.keys_on(machine.name, self.shard), 5, f'{machine.name} was not read')
        except TimeoutError as error:
            print(error, file=sys.stderr)
            return None

    def read(self) -> Reading:
        at, acknowledged = time.monotonic(), self.clients.acknowledged(0)
        writes, leader = self.player.steady(self.clients, 0), self.leader()
        keys = {write.key for write in acknowledged}
        lacks = {name: self.lacking(machine, keys) for name, machine in self.running().items()}
        return Reading(at, leader, writes, acknowledged, lacks, sequence_judge.missing_keys(lacks, leader, bool(self.drained)))

    def summary(self, reading: Reading, last: Reading) -> dict[str, Any]:
        """What is recorded of a step. Times are seconds since the clients started."""
        missing = reading.missing or set()
        times = [write.acknowledged - self.began for write in reading.acknowledged if write.key in missing]
        return {'at': round(reading.at - self.began, 1), 'leader': reading.leader, 'writes': reading.writes,
                'acknowledged': len(reading.acknowledged),
                'lacks': {name: None if keys is None else len(keys) for name, keys in reading.lacks.items()},
                'missing': None if reading.missing is None else len(missing),
                'periods': sequence_judge.periods(times, self.cluster.every),
                'lacks_oldest': reading.acknowledged[0].key in missing,
                'missing_at_end': None if last.missing is None else len(missing & last.missing)}

    def play(self, actions: str) -> list[dict[str, Any]]:
        if self.read().missing != set():
            raise RuntimeError('the healthy cluster does not show all writes')
        readings = []
        for before, step in zip(self.placement.forecast(actions), actions.split(' then ')):
            self.player.follow_leader(before, self.shard)
            print(time.strftime('%T'), step, self.player.machine, file=sys.stderr)
            self.act(step)
            self.wait()
            readings.append(self.read())
            print(self.summary(readings[-1], readings[-1]), file=sys.stderr)
        return [self.summary(reading, readings[-1]) for reading in readings]


def sleep_until(moment: float) -> None:
    time.sleep(max(0.0, moment - time.monotonic()))


if __name__ == '__main__':
    program, path, actions, logs = sys.argv[1:]
    try:
        print(json.dumps({'observed': Sequence(Placement(program, path), logs).play(actions)}), flush=True)
    except Exception as error:
        traceback.print_exc()
        print(json.dumps({'failed': repr(error)}), flush=True)
        sys.exit(1)
