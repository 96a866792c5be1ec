"""The faults that a member suffers before a step of a rolling restart."""
import threading
import time

from cluster import Cluster
from truth import log

KINDS = 'kill', 'freeze', 'slow', 'large', 'empty'
OF_FOLLOWERS = 'slow', 'large', 'empty'     # a leader receives no log
SECONDS = 30.0      # that a fault lasts, unless a reboot is under way then
RATE = '2mbit'      # at which a slow member receives the log
SMALL_ENTRIES = 2000, 6_000                 # their number and bytes: more than RATE carries in SECONDS
LARGE_ENTRIES = 40, 300_000
HEAD_START = 8.0    # seconds to wait for these writes, which a slow member can hold up


class Sabotage:
    def __init__(self, cluster: Cluster, shard: str, kind: str, member: str) -> None:
        self.cluster, self.shard, self.kind, self.member = cluster, shard, kind, member
        self.machine = cluster.machines[member]
        self.end = float('inf')

    def begin(self) -> None:
        if self.kind == 'kill':
            self.machine.turn_off()
        elif self.kind == 'freeze':
            self.machine.freeze()
        elif self.kind == 'empty':
            self.empty()
        else:
            self.machine.limit_input(self.cluster.log_ports, RATE)
            self.write(*(LARGE_ENTRIES if self.kind == 'large' else SMALL_ENTRIES))
        self.end = time.monotonic() + SECONDS

    def empty(self) -> None:
        """The member starts with an empty disk, and copies the data slowly."""
        self.write(*LARGE_ENTRIES)
        self.machine.turn_off()
        self.machine.turn_on()
        self.machine.limit_input(self.cluster.log_ports, RATE)
        self.cluster.replace([self.member])

    def write(self, count: int, size: int) -> None:
        others = [member for member in self.cluster.placement.roles[self.shard] if member != self.member]
        through = next(filter(self.cluster.leads, others), others[0])

        def write_all() -> None:
            try:
                self.cluster.write_ballast(through, count, size)
            except Exception as error:
                log(f'lab: not all ballast was written: {error!r}')

        writer = threading.Thread(target=write_all, daemon=True)
        writer.start()
        writer.join(HEAD_START)

    def cure(self) -> None:
        if self.kind == 'kill':
            self.machine.turn_on()
            self.cluster.start(self.member)
        elif self.kind == 'freeze':
            self.machine.freeze(False)
        else:
            self.machine.lift_limit()
