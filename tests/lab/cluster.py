"""What every system has in common. A file in systems/ has a subclass of Cluster for each kind of cluster."""
import importlib
import os
import shutil
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, TypeVar

from network import Machine
from placement import Placement

Found = TypeVar('Found')


class Later:
    """A Python module that a system's packages bring. Imported when it is used, because they may not be installed yet."""
    def __init__(self, name: str) -> None:
        self.name = name

    def __getattr__(self, attribute: str) -> Any:
        return getattr(importlib.import_module(self.name), attribute)


@dataclass
class Repaired:
    short: set[str]         # shards that lack a replica
    fullest: float          # use of the fullest machine that is up, from 0 to 1


class Cluster:
    """A real cluster. Subclasses say how to start a member, how to write and read, and who leads.

    Members are machines, and have the names of the placement. Methods raise an exception if something fails; callers
    decide whether that is a result or an error.
    """
    product = ''                # as users call it
    packages: list[str] = []    # the Debian packages that it needs
    jars: list[str] = []        # packages of Maven: GROUP:NAME:VERSION
    modules: list[str] = []     # packages of pip: NAME==VERSION
    programs: dict[str, str] = {}   # programs that Go builds: their names, and MODULE@VERSION
    conda: list[str] = []       # packages of conda-forge: CHANNEL::NAME==VERSION
    scripts: list[str] = []     # packages of npm: NAME@VERSION
    package = ''                # the one whose version is reported, without it
    systems: list[str] = []     # the built-in systems that it can play
    is_current = False          # whether it has the current version of what Debian has, too: for --current
    parallel = 4                # clusters that two processors can run at once
    memory = 0.2                # what a cluster needs, in GB
    timeout = 1.0               # seconds after which a client gives up a request
    patience = 0.0              # seconds that reads may take longer than three such requests
    quiet = 2.0                 # seconds of working writes after which a step is over
    longest = 10.0              # seconds without any write after which writes have stopped for good
    every = 0.2                 # seconds between two writes of a client
    hold = 4.0                  # seconds that a step lasts at least: what stops later is noticed
    ordered = False             # whether the order of the replicas decides who leads
    merges = False              # whether replicas that differ are merged later, so that a write on any of them is not lost
    starting = 0.0              # seconds that a member needs to start, which the program doesn't know
    settling = 60.0             # seconds after which a step ends although members haven't caught up
    boot = 60.0                 # seconds until a new cluster accepts writes
    needs_repair = False        # whether a member that returns lacks something until `repair`
    # How operators read it, for connect.py.
    export = ''                 # its name in `faultline import --how`; without one, it can't be read
    example = ''                # the scenario file whose cluster is read
    tools = ''                  # the directory of tools that aren't in PATH
    words: dict[str, str] = {}  # what replaces words in capitals, except for HOST
    others: list[str] = []      # words in printed commands that are for other clusters than this one
    notices = 0.0               # seconds after which the tools themselves show a failure
    asks_members = False        # whether `can --settled` asks each member
    shows_positions = True      # whether it can then compare what they have applied
    url = '{}'                  # a member's address for --connect
    forgets = False             # whether a member that is down can be missing from all outputs
    # For rolling.py.
    log_ports: list[int] = []   # over which members copy data; without them, it can't be restarted
    is_asynchronous = False     # whether a leader that fails loses acknowledged writes
    accepted_pause = 0.0        # seconds that the script must accept, if a leader can't hand over

    def __init__(self, placement: Placement) -> None:
        self.placement = placement
        self.is_read = False            # started for connect.py: its tools need what they usually find
        self.machines: dict[str, Machine] = {}    # by name; filled before 'start_all'

    # ---- what a system must say ----

    def start(self, member: str) -> None:
        """Starts the programs of a member, with the data on its disk."""
        raise NotImplementedError

    def write(self, connection: Any, key: str) -> None:
        """Writes a key, and returns after it was acknowledged."""
        raise NotImplementedError

    def read(self, connection: Any) -> set[str]:
        """Returns all keys. Like the product's usual reads, it may refuse, or miss recent writes."""
        raise NotImplementedError

    def read_copy(self, connection: Any) -> set[str]:
        """Returns the keys that a member has, where it can't answer usual reads because others are down. May be empty."""
        return set()

    def leader(self) -> str | None:
        """The member that leads, or None."""
        return None

    # ---- what a system can say ----

    def connect(self, member: str, shard: str) -> Any:
        """What 'write' and 'read' get."""
        return member

    def close(self, connection: Any) -> None:
        """Called with a connection after a failed request."""

    def start_all(self) -> None:
        """Starts a new cluster."""
        for member in self.machines:
            self.start(member)

    def found(self) -> Placement:
        """The placement after the start. Differs from the file if the cluster itself chooses who holds what."""
        return self.placement

    def clients(self, shard: str) -> list[str]:
        """The members that get a client. With one at each, pauses don't depend on how clients find the others."""
        return list(self.placement.roles[shard])

    def to_read(self, shard: str, keys: list[str]) -> list[str]:
        """The acknowledged keys that 'read' must return after this step, oldest first."""
        return keys

    def prepare(self) -> None:
        """Creates what clients need, once the members run. Called again until it raises nothing."""

    def leader_of(self, shard: str) -> str | None:
        """The leader of a shard, for systems whose shards have their own."""
        return self.leader()

    def settled(self) -> bool:
        """Whether all members that are up have caught up. A step lasts until then."""
        return True

    def is_whole(self) -> bool:
        """Whether the cluster has recovered after all members are back, so that another one may fail."""
        return self.settled()

    def time_to_start(self, members: list[str]) -> float:
        """The seconds that members needed to start, if they did in this step."""
        return self.starting

    def notice(self) -> None:
        """Called after each step. Waits until the cluster has noticed it, where that takes long and can be seen."""

    def stop(self, member: str) -> None:
        """Shuts a member down in an orderly way."""
        self.machines[member].ask_to_end()

    def replace(self, members: list[str]) -> None:
        """Starts members on empty disks, as the documentation of the product says."""
        for member in members:
            self.wipe(member)
        for member in members:
            self.start(member)

    def repair(self) -> 'Repaired | None':
        """Lets time pass until the system has replaced what it can. None: it had no choice of machines."""
        raise NotImplementedError

    def accept(self, shard: str) -> None:
        """Continues with the members that are left, whatever is lost."""
        raise NotImplementedError

    def add(self, shard: str, member: str, role: str) -> None:
        raise NotImplementedError

    def remove(self, shard: str, member: str) -> None:
        raise NotImplementedError

    def record(self, path: str) -> None:
        """Called after each step, to write files that begin with 'path': what the product's own tools say."""

    def sign(self) -> str:
        """What explains a known difference, such as a bug of the product that its log shows."""
        return ''

    # ---- how operators read it ----

    def variables(self) -> dict[str, str]:
        """What the tools need in their environment."""
        return {}

    def install_tools(self, directory: str) -> None:
        """Writes programs that the packages lack, or that need other arguments here."""

    def contacts(self) -> list[str]:
        """The addresses for `faultline connect`."""
        return list(self.machines)

    def members_to_kill(self) -> list[str]:
        """The members that connect.py turns off, one after the other."""
        return list(self.machines)

    def known_as(self, member: str) -> set[str]:
        """The names that the tools have for a member, without ports."""
        return {member, self.address(member)}

    # ---- for rolling restarts ----

    def leads(self, member: str) -> bool:
        return member in map(self.leader_of, self.placement.roles)

    def positions(self, member: str) -> dict[str, int]:
        """How much of each of its logs a member has applied. Fails unless it leads or follows."""
        raise NotImplementedError

    def write_ballast(self, member: str, count: int, size: int) -> None:
        """Writes log entries of 'size' bytes through a member, which leads if any does."""
        raise NotImplementedError

    # ---- for failures in a row ----

    def keys_on(self, member: str, shard: str) -> set[str]:
        """The keys in a running member's own copy, whether or not it leads."""
        raise NotImplementedError

    def newest_leader(self, shard: str) -> str | None:
        """The leader whose history the others will adopt."""
        return self.leader_of(shard)

    # ---- for subclasses ----

    def on(self) -> list[str]:
        """The members whose machines are on."""
        return [name for name, machine in self.machines.items() if machine.is_on]

    def address(self, member: str) -> str:
        return self.machines[member].address

    def own_service(self) -> dict[str, Any]:
        """The first service that this cluster plays, as it is written in the placement file."""
        return next(service for service in self.placement.services.values()
                    if service.get('system') in self.systems)

    def add_machine(self, name: str) -> Machine:
        """A machine that the placement lacks, and that never fails. There can be one."""
        return Machine(name, 251, os.path.dirname(next(iter(self.machines.values())).log))

    def run_on_a_member(self, directory: str, program: str) -> None:
        """Writes a tool that runs a program on the first member that is up, as with ssh."""
        path = f'{directory}/{os.path.basename(program)}'
        with open(path, 'w') as file:
            file.write(f'#!/bin/sh\nfor member in {" ".join(self.machines)}; do\n'
                       f'  [ -z "$(ip netns pids $member)" ] ||\n'
                       f'    exec nsenter --net=/run/netns/$member {program} "$@"\n'
                       f'done\nexit 1\n')
        os.chmod(path, 0o755)

    def wipe(self, member: str) -> None:
        disk = self.machines[member].disk
        shutil.rmtree(disk)
        self.machines[member].make_disk()


def ballast(size: int) -> str:
    """A text that fast compression can't shorten."""
    return os.urandom(size // 2).hex()


def retry(call: Callable[[], Found], seconds: float, what: str) -> Found:
    """Calls a function until it raises nothing, and returns what it returned."""
    end = time.monotonic() + seconds
    while True:
        try:
            return call()
        except Exception as error:
            if time.monotonic() > end:
                raise TimeoutError(f'{what}: not within {seconds:g} s ({error!r})') from error
        time.sleep(0.2)


def must(condition: object) -> None:
    """For functions that are retried until something holds."""
    if not condition:
        raise ValueError('not yet')
