"""A drill is a disaster on a real cluster, and an operator who follows the plan of `faultline revive`.

Each file in drills/ has a subclass of Operator, with the drills of one product.
"""
import os
import shutil
import sys
import tempfile
import time
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import Any

from cluster import Cluster, must, retry
from instructions import Instructions

PATIENCE = 300.0        # seconds for anything that must happen, also on a busy machine
TOOLS = '/run/tools'


@dataclass
class Drill:
    name: str
    service: dict[str, Any]     # as in a placement file; clients write to it
    lost: str                   # the members that are destroyed
    lagging: str = ''           # survivors that miss the last writes
    unapplied: str = ''         # survivors that receive them, but don't apply them
    restarted: bool = False     # the survivors are stopped for the copy of their data
    crashed: bool = False       # they lose power, too, and start again
    is_control: bool = False    # the operator takes the stalest survivor, or skips a step, so writes must go missing
    after: str = ''             # what faultline is told, if that isn't just the loss
    others: dict[str, Any] = field(default_factory=dict)    # further services
    setup: str = ''             # a word that only its operator knows

    def but(self, name: str, **changes: Any) -> 'Drill':
        return replace(self, name=name, **changes)

    def placement(self) -> dict[str, Any]:
        services = {**self.others, 'db': self.service}
        hosts = {one if isinstance(one, str) else one['at'] for service in services.values() for one in service['replicas']}
        return {'faultline': 1, 'levels': ['site', 'host'], 'topology': {f'site-{host}': [host] for host in sorted(hosts)},
                'services': services}

    def actions(self) -> str:
        return self.after or f'kill {self.lost}'

    def plans(self) -> list[str]:
        """The actions after which it asks for a plan."""
        return [self.actions()]

    def spares(self) -> list[str]:
        """Hosts that need a machine, although no service lists them."""
        return []

    def times(self, count: int) -> list['Drill']:
        return [self.but(f'{self.name}-{number + 1}') for number in range(count)]


@dataclass
class RoundTrip(Drill):
    """The site east, with the members in `lost`, fails and later takes over again: see round_trip.py."""
    west: str = 'n2 n3'
    promotes_again: bool = True     # the way back is a second plan; otherwise, the first one has it

    def placement(self) -> dict[str, Any]:
        third = [host for other in self.others.values() for host in other['replicas']]
        topology = {'east': self.lost.split(), 'west': self.west.split(), **({'third': third} if third else {})}
        return {**super().placement(), 'topology': topology}

    def plans(self) -> list[str]:
        return ['kill east', *['kill east then promote db then heal east then drain west'] * self.promotes_again]

    def spares(self) -> list[str]:
        return self.west.split()


class FullStop(Drill):
    """The members in `lost` are shut down one by one, and started as printed: see full_stop.py."""

    def actions(self) -> str:
        return ' then '.join([*(f'drain {member}' for member in self.lost.split()), 'heal'])

    def plans(self) -> list[str]:
        return []


def service(system: str, members: int, *further_roles: str, **settings: object) -> dict[str, Any]:
    """A service on n1, n2 and so on."""
    further = [{'at': f'n{number}', 'role': role} for number, role in enumerate(further_roles, members + 1)]
    return {'system': system, 'replicas': [*(f'n{number + 1}' for number in range(members)), *further], **settings}


def standard_drills(one: Drill, two: Drill, fresh: str) -> list[Drill]:
    """Varies a drill with one survivor, and one with two of which the first lags."""
    return [one, one.but(f'{one.name}-unapplied', unapplied=one.service['replicas'][-1]),
            one.but(f'{one.name}-restarted', restarted=True),
            two, two.but(f'{two.name}-unapplied', unapplied=fresh), two.but(f'{two.name}-restarted', restarted=True),
            two.but(f'{two.name}-unapplied-restarted', unapplied=fresh, restarted=True)]


def install_tool(name: str, script: str) -> None:
    with open(f'{TOOLS}/{name}', 'w') as file:
        file.write(f'#!/bin/sh\n{script}\n')
    os.chmod(f'{TOOLS}/{name}', 0o755)


def wait_until(condition: Callable[[], object], what: str) -> None:
    retry(lambda: must(condition()), PATIENCE, what)


class Operator:
    """Has a method follow_KEY for each key of `recovery` that it can follow, which gets the printed Instructions.

    These methods do nothing that the text doesn't say, and learn the state of the cluster from its commands.
    """
    cluster_type: type[Cluster]
    drills: list[Drill] = []
    user = 'root'               # who runs the commands
    going_on = 20.0             # seconds in which the lost members try to accept a write that no survivor gets
    next_plan = ''              # if the last failure needs an operator: the same failure in the original placement

    def __init__(self, cluster: Any, drill: Drill, service_name: str = 'db') -> None:
        self.cluster, self.drill = cluster, drill
        self.roles: dict[str, str] = dict(cluster.placement.roles[service_name])
        holders = [member for member, role in self.roles.items() if role not in ('arbiter', 'backup')]
        self.old = [member for member in holders if member in drill.lost.split()]
        self.survivors = [member for member in holders if member not in self.old]
        self.chosen = (self.survivors or holders)[0]    # the freshest, as far as the operator knows

    # ---- the disaster ----

    def set_up(self) -> None:
        """Called when the new cluster runs."""

    def hold_back(self, member: str) -> None:
        """Lets a member receive writes without applying them."""
        raise NotImplementedError

    def has_held_back(self, member: str, keys: set[str]) -> bool:
        return not keys <= self.keys_on(member)

    def before_loss(self) -> None:
        """Called after the last write that a survivor gets."""

    def after_loss(self) -> None:
        """Waits until the cluster has noticed the disaster."""

    # ---- after the old members are back ----

    def check_quorum(self) -> None:
        """Raises an error unless writes need as many members as before the disaster."""

    def next_to_fail(self) -> list[str]:
        """The members whose loss ends the drill."""
        return []

    # ---- there and back ----

    stop_writes: Callable[[], None]     # set during a round trip
    new_homes: list[str] = []           # the hosts on which its plan goes on

    def fall_behind(self) -> None:
        """Lets the second site miss the last writes before the first one fails."""
        for member in self.survivors:
            self.cluster.machines[member].hold_back([self.cluster.machines[old] for old in self.old])
        time.sleep(0.5)
        for old in self.old:
            self.cluster.machines[old].turn_off()
        for member in self.survivors:
            self.cluster.machines[member].hold_back([self.cluster.machines[old] for old in self.old], False)

    def restart_primary(self) -> None:
        self.stop(self.chosen)
        self.start(self.chosen)

    def swap_sites(self) -> None:
        """Makes the first site the one that goes on, and remembers who leads the other."""
        self.former, self.chosen = self.chosen, self.old[0]
        self.old, self.survivors = self.survivors, self.old

    def shut_down_old_site(self) -> None:
        for member in sorted(self.old, key=lambda member: member == self.former):
            self.stop(member)

    def primaries(self) -> list[str]:
        return [member for member in self.old + self.survivors if self.accepts_write(member, 1)]

    def follow_full_start(self, text: Instructions) -> None:
        """Starts the members in `old`, which have all stopped."""
        raise NotImplementedError

    # ---- clients ----

    def write(self, member: str, key: str) -> None:
        connection = self.cluster.connect(member, 'db')
        try:
            self.cluster.write(connection, key)
        finally:
            self.cluster.close(connection)

    def accepts_write(self, member: str, seconds: float) -> bool:
        try:
            retry(lambda: self.write(member, f'probe-{time.monotonic_ns()}'), seconds, 'a write')
        except TimeoutError:
            return False
        return True

    def read(self, member: str) -> set[str]:
        """What a new client reads that connects to this member."""
        connection = self.cluster.connect(member, 'db')
        try:
            return set(self.cluster.read(connection))
        finally:
            self.cluster.close(connection)

    def keys_on(self, member: str) -> set[str]:
        """What the member has in its own copy."""
        return self.read(member)

    # ---- what every operator can do ----

    def responsible_for(self, service_name: str) -> 'Operator':
        return self

    def variables(self, member: str) -> dict[str, str]:
        """What the tools need in their environment to find the server on this machine."""
        return {}

    def shell(self, member: str, command: str) -> str:
        print(f'{member}$ {command}', file=sys.stderr, flush=True)
        variables = {'HOME': self.disk(member), 'LANG': 'C.UTF-8', **self.variables(member)}
        output: str = self.cluster.machines[member].run('bash', '-o', 'pipefail', '-c', command, user=self.user, env=variables,
                                                        timeout=PATIENCE)
        print(output, file=sys.stderr, flush=True)
        return output.strip()

    def run(self, member: str, text: Instructions, phrase: str, **words: object) -> str:
        return self.shell(member, text.command(phrase, **words))

    def disk(self, member: str) -> str:
        return str(self.cluster.machines[member].disk)

    def move_aside(self, member: str, path: str) -> None:
        shutil.move(f'{self.disk(member)}/{path}', tempfile.mkdtemp(dir=self.disk(member)))

    def edit(self, member: str, path: str, change: Callable[[list[str]], list[str]]) -> None:
        """Changes the lines of a file."""
        path = os.path.join(self.disk(member), path)
        with open(path) as file:
            lines = change(file.read().splitlines())
        with open(path, 'w') as file:
            print(*lines, sep='\n', file=file)

    def stop(self, member: str) -> None:
        self.cluster.stop(member)
        self.cluster.machines[member].end()

    def start(self, member: str) -> None:
        """Starts the service with the configuration that is on the machine."""
        self.cluster.start(member)

    def start_survivor(self, member: str) -> None:
        """Starts a survivor that was stopped or has crashed, before the recovery."""
        self.start(member)

    def choose(self, position: Callable[[str], Any]) -> None:
        """Of equal survivors, takes the first, as the plan does."""
        self.chosen = (min if self.drill.is_control else max)(self.survivors, key=position)

    def other_survivors(self) -> list[str]:
        return [member for member in self.survivors if member != self.chosen]
