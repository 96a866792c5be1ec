"""Redis Cluster: masters that share the keys, and replicas that replace them."""
import binascii
import contextlib
from typing import Any

from cluster import must, retry
from placement import Placement
from systems.redis import PORT, Connection, Members, configuration, detect

SLOTS = 16384


class RedisCluster(Members):
    product = 'Redis'
    systems = ['redis-cluster']
    parallel = 6
    export = 'redis'
    example = 'redis-cluster.yaml'
    asks_members = True
    others = ['SENTINEL']
    tuning = [*Members.tuning, 'cluster-require-full-coverage no']

    def __init__(self, placement: Placement) -> None:
        super().__init__(placement)
        self.quiet = max(self.quiet, 1 + detect(self.service, 15) / 1000)   # a master without the others stops only then
        count = len(self.shards)
        self.slots = [(n * SLOTS // count, (n + 1) * SLOTS // count - 1) for n in range(count)]
        self.key = {shard: next(str(i) for i in range(SLOTS) if first <= binascii.crc_hqx(str(i).encode(), 0) % SLOTS <= last)
                    for shard, (first, last) in zip(self.shards, self.slots)}

    # ---- members ----

    def start_all(self) -> None:
        for member in self.machines:
            self.configure(member)
            self.start(member)
        for member in self.machines:
            retry(lambda: must(self.ask(member, 'PING')), self.boot, f'{member} did not start')
        for number, (master, *_) in enumerate(self.shards.values()):
            self.ask(master, 'CLUSTER', 'SET-CONFIG-EPOCH', number + 1)
            self.ask(master, 'CLUSTER', 'ADDSLOTSRANGE', *self.slots[number])
        self.meet(list(self.machines))

    def configure(self, member: str) -> None:
        with open(f'{self.machines[member].disk}/redis.conf', 'w') as file:
            print(*configuration(self.service), *self.tuning, 'cluster-enabled yes',
                  f'cluster-node-timeout {detect(self.service, 15)}', sep='\n', file=file)

    def start(self, member: str) -> None:
        self.machines[member].start('redis-server', 'redis.conf')

    def meet(self, members: list[str]) -> None:
        first = self.on()[0]
        for member in members:
            self.ask(first, 'CLUSTER', 'MEET', self.address(member), PORT)

    def prepare(self) -> None:
        for master, *replicas in self.shards.values():
            for member in replicas:
                if self.ask(member, 'ROLE')[0] == 'master':
                    self.ask(member, 'CLUSTER', 'REPLICATE', self.ask(master, 'CLUSTER', 'MYID'))
        must(self.settled())

    def settled(self) -> bool:
        """Whether members know each other's state, and replicas follow their masters."""
        for member in self.on():
            up = {row[1].split(':')[0] for row in self.nodes(member) if 'fail' not in row[2] and 'handshake' not in row[2]}
            if any(self.connected(member, other) and self.address(other) not in up for other in self.on()):
                return False
            role, *link = self.ask(member, 'ROLE')
            if role == 'slave' and self.connected(member, self.name(link[0])) and link[2] != 'connected':
                return False
        return True

    def sign(self) -> str:
        """What happened to the cluster that the program can't know."""
        signs = []
        for member in self.on():
            with open(self.machines[member].log) as file:
                log = file.read().rpartition('Running mode=cluster')[2]     # since it started
            with contextlib.suppress(OSError):
                role, *link = self.ask(member, 'ROLE')
                if 'cluster_state:fail' in self.ask(member, 'CLUSTER', 'INFO'):
                    signs.append('too few masters')
                elif role == 'slave' and link[2] != 'connected' and 'Disconnected from master for longer than allowed' in log:
                    signs.append('restarted replica')
                elif 'Cluster state changed' in log:
                    signs.append('masters are back')
        # An isolated member always says that there are too few, and one that restarted alone that they are back.
        signs = [sign for sign in signs if sign == 'restarted replica' or signs.count(sign) * 2 >= len(self.on())]
        return next((sign for sign in ('too few masters', 'restarted replica', 'masters are back') if sign in signs), '')

    def nodes(self, member: str) -> list[list[str]]:
        """The rows of all members, as a member sees them: its ID, address, flags, and its master's ID."""
        return [row.split() for row in self.ask(member, 'CLUSTER', 'NODES').splitlines()]

    def replace(self, members: list[str]) -> None:
        """Forgets the old members, and starts new replicas of the shards' masters."""
        others = [member for member in self.on() if member not in members]
        old = {row[0]: self.name(row[1].split(':')[0]) for row in self.nodes(others[0])}
        for member in members:
            [gone] = (node for node, name in old.items() if name == member)
            for other in others:
                self.ask(other, 'CLUSTER', 'FORGET', gone)
            self.wipe(member)
            self.configure(member)
            self.start(member)
            retry(lambda: must(self.ask(member, 'PING')), self.boot, f'{member} did not start')
            self.ask(others[0], 'CLUSTER', 'MEET', self.address(member), PORT)
            for shard in self.shards.values():
                if member in shard:
                    master = next(other for other in shard if other in others and self.ask(other, 'ROLE')[0] == 'master')
                    leader = self.ask(master, 'CLUSTER', 'MYID')
                    retry(lambda: must(self.ask(member, 'CLUSTER', 'REPLICATE', leader)), 30, f'{member} was not added')

    def accept(self, shard: str) -> None:
        """Promotes a replica of each shard without a master, or of one shard, although the masters can't vote."""
        for members in [self.shards[shard]] if shard in self.shards else self.shards.values():
            up = [member for member in members if member in self.on()]
            if up and all(self.ask(member, 'ROLE')[0] == 'slave' for member in up):
                self.ask(up[0], 'CLUSTER', 'FAILOVER', 'TAKEOVER')

    # ---- clients ----

    def request(self, member: str, *words: str) -> Any:
        """Sends a command to the master that has the key, as the given member knows it."""
        try:
            return self.ask(member, *words)
        except OSError as error:
            said = str(error).split()
            if said[:1] != ['MOVED']:
                raise
        master = self.name(said[2].split(':')[0])
        if self.is_cut(member, master):
            raise OSError(f'the master {master} can\'t be reached')
        return self.ask(master, *words)

    def ballast_key(self, member: str) -> str:
        return f'ballast{{{self.key[self.shard_of(member)]}}}'      # the part in braces selects the slot

    def connect(self, member: str, shard: str) -> tuple[str, str]:
        return member, self.key[shard]

    def write(self, connection: tuple[str, str], key: str) -> None:
        member, of_shard = connection
        self.request(member, 'SADD', of_shard, key)

    def keys_on(self, member: str, shard: str) -> set[str]:
        with contextlib.closing(Connection(self.address(member), PORT, self.timeout)) as connection:
            connection.ask('READONLY')
            return set(connection.ask('SMEMBERS', self.key[shard]))

    def newest_leader(self, shard: str) -> str | None:
        epochs = {member: int(row[6]) for member in self.shards[shard] if member in self.on()
                  for row in self.nodes(member) if 'myself,master' in row[2]}
        return max(epochs, key=lambda member: epochs[member]) if epochs else None

    def read(self, connection: tuple[str, str]) -> set[str]:
        member, of_shard = connection
        return set(self.request(member, 'SMEMBERS', of_shard))
