"""Plays one drill: destroys members of a real cluster, follows the plan of `faultline revive`, and compares the data."""
import contextlib
import itertools
import json
import os
import sys
import time
from collections.abc import Iterable
from typing import Any

import network
from cluster import Cluster, retry
from drill import PATIENCE, TOOLS, Drill, Operator, wait_until
from drill_records import author_of, printed_lines, texts_of
from instructions import Instructions
from placement import Placement, ask

WRITES = 20     # before survivors fall behind, and again after that


def create_cluster(program: str, kind: type[Cluster], content: dict[str, Any], logs: str, spares: Iterable[str] = ()) -> Cluster:
    """Sets up the network, and a machine for each member and spare host. Nothing runs on them yet."""
    with open(f'{logs}/placement.yaml', 'w') as file:
        json.dump(content, file)
    placement = Placement(program, file.name)
    hosts = list(dict.fromkeys([*placement.members, *spares]))
    network.enter()
    network.prefer()
    network.write_hosts(hosts)
    os.mkdir(TOOLS)
    os.environ['PATH'] = f'{TOOLS}:{os.environ["PATH"]}'
    cluster = kind(placement)
    cluster.boot, cluster.timeout = PATIENCE, 5.0
    cluster.machines = {name: network.Machine(name, number, logs) for number, name in enumerate(hosts, 1)}
    return cluster


def boot_cluster(cluster: Cluster) -> None:
    cluster.start_all()
    retry(cluster.prepare, PATIENCE, 'the new cluster is not ready')


def start_cluster(program: str, kind: type[Operator], drill: Drill, logs: str) -> Operator:
    operator = kind(create_cluster(program, kind.cluster_type, drill.placement(), logs, drill.spares()), drill)
    boot_cluster(operator.cluster)
    operator.set_up()
    return operator


class Disaster:
    def __init__(self, operator: Operator) -> None:
        self.operator, self.drill = operator, operator.drill
        self.machines: dict[str, network.Machine] = operator.cluster.machines
        self.numbers = itertools.count(1)
        self.required: set[str] = set()     # acknowledged writes that a survivor had

    def write(self, members: list[str], count: int, seconds: float = PATIENCE) -> set[str]:
        """Returns acknowledged keys. Each is written by a new client, through any of these members."""
        order = list(members)

        def attempt() -> str:
            key = f'key-{next(self.numbers):05}'
            try:
                self.operator.write(order[0], key)
            except Exception:
                order.append(order.pop(0))
                raise
            return key
        return {retry(attempt, seconds, 'a write') for _ in range(count)}

    def separate(self, some: list[str], others: list[str]) -> None:
        for one, other in itertools.product(some, others):
            if one != other and other not in self.machines[one].cuts:
                self.machines[one].cut(self.machines[other])
                self.machines[other].cut(self.machines[one])

    def wait_for_copies(self, members: list[str]) -> None:
        for member in members:
            wait_until(lambda: self.required <= self.operator.keys_on(member), f'{member} gets the writes')

    def let_survivors_differ(self) -> None:
        operator, lagging, unapplied = self.operator, self.drill.lagging.split(), self.drill.unapplied.split()
        current = [member for member in operator.survivors if member not in lagging + unapplied]
        self.required = self.write(operator.old + current, WRITES)
        self.wait_for_copies(operator.old + operator.survivors)
        for member in unapplied:
            operator.hold_back(member)
        self.separate(lagging, list(operator.roles))
        self.required |= self.write(operator.old + current, WRITES)
        self.wait_for_copies(current)
        for member in unapplied:
            time.sleep(5)       # for the last writes to arrive
            if not operator.has_held_back(member, self.required):
                raise RuntimeError(f'{member} has applied everything')

    def strike(self) -> None:
        operator = self.operator
        self.let_survivors_differ()
        operator.before_loss()
        if operator.going_on:
            self.separate(operator.survivors, operator.old)
            with contextlib.suppress(TimeoutError):
                self.write(operator.old, 1, operator.going_on)
        crashed = operator.survivors if self.drill.crashed else []
        for member in self.drill.lost.split() + crashed:
            self.machines[member].turn_off()
        for machine in self.machines.values():
            for other in list(machine.cuts):
                machine.cut(self.machines[other], False)
        for member in crashed:
            self.machines[member].turn_on()
            operator.start_survivor(member)
        operator.after_loss()

    def count_missing(self, members: list[str]) -> int:
        """Lets a new client write and read. Returns how many required writes any member lacks."""
        new = self.write(members, 3)
        wait_until(lambda: new <= self.operator.read(self.operator.chosen), 'a new client reads')
        for member in members:
            wait_until(lambda: new <= self.operator.keys_on(member), f'{member} gets new writes')
        copies = [retry(lambda: self.operator.keys_on(member), PATIENCE, f'{member} answers') for member in members]
        if any(copy != copies[0] for copy in copies):
            raise RuntimeError(f'members differ from the first in {[copy ^ copies[0] for copy in copies]}')
        self.required |= new
        return len(self.required - copies[0])


class Recovery:
    def __init__(self, operator: Operator, actions: str) -> None:
        self.operator = operator
        placement = operator.cluster.placement
        told = json.loads(ask(placement.program, 'revive', placement.path, '--after', actions, '--format', 'json'))
        self.steps: list[dict[str, Any]] = told['plan']['steps']
        texts = {(author_of(step), key): Instructions(texts_of(system)[key], lines)
                 for step in self.steps for system in [placement.services[author_of(step)]['system']]
                 for key, lines in printed_lines(system, step).items()}
        self.texts = [(service, key, text) for (service, key), text in texts.items()]
        if not self.texts:
            raise RuntimeError('the plan has no instructions')

    def follow(self, *keys: str) -> None:
        for service, key, text in self.texts:
            operator = self.operator.responsible_for(service)
            if key in keys and (key != 'freshest' or len(operator.survivors) > 1):
                print(f'# {key} of {service}', file=sys.stderr, flush=True)
                getattr(operator, f'follow_{key}')(text)

    def continue_with_survivors(self) -> None:
        self.follow('prepare')
        if self.operator.drill.restarted:
            for member in self.operator.survivors:
                self.operator.stop(member)
            for member in self.operator.survivors:
                self.operator.start_survivor(member)
        self.follow('reconnect', 'freshest', 'promote', 'enlist', 'force', 'lower', 'start', 'start_command', 'restore')

    def bring_back_old_members(self) -> bool:
        """Returns whether the plan says how."""
        if all(key not in ('rejoin', 'raise') for _, key, _ in self.texts):
            return False
        for member in self.operator.drill.lost.split():
            self.operator.cluster.machines[member].turn_on()
        time.sleep(5)       # until the survivors can reach them again
        self.follow('absent')
        self.follow('rejoin')
        self.follow('raise')
        return True

    def followed(self) -> list[dict[str, Any]]:
        services = self.operator.cluster.placement.services
        return [{'system': services[service]['system'], 'key': key, 'lines': text.lines, 'followed': text.followed}
                for service, key, text in self.texts]


def fail_once_more(disaster: Disaster, lost: list[str]) -> int:
    """Destroys members of the recovered cluster. Returns how many required writes the others lack."""
    operator = disaster.operator
    print(f'# one more failure: {" ".join(lost)}', file=sys.stderr, flush=True)
    for member in lost:
        disaster.machines[member].turn_off()
    operator.survivors = [member for member in operator.old + operator.survivors if member not in lost]
    operator.old, operator.chosen = lost, operator.survivors[0]
    if operator.next_plan:
        Recovery(operator, operator.next_plan).continue_with_survivors()
    return disaster.count_missing(operator.survivors)


def play(operator: Operator) -> dict[str, Any]:
    disaster, recovery = Disaster(operator), Recovery(operator, operator.drill.actions())
    disaster.strike()
    required = len(disaster.required)
    recovery.continue_with_survivors()
    missing = disaster.count_missing([operator.chosen] if operator.drill.is_control else operator.survivors)
    if not missing and recovery.bring_back_old_members():
        missing = disaster.count_missing(operator.survivors + operator.old)
        operator.check_quorum()
    else:
        operator.old = []
    then_lost = [] if missing else operator.next_to_fail()
    if then_lost:
        missing = fail_once_more(disaster, then_lost)
    return {'writes': required, 'missing': missing, 'texts': recovery.followed(), 'then_lost': ' '.join(then_lost)}
