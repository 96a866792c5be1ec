"""ZooKeeper: an ensemble with the default timing, and with a file of members that can change while it runs."""
import os
import re
import socket
import struct

from cluster import Cluster, ballast, must, retry

NO_NODE, NODE_EXISTS = -101, -110
CREATE, SET_DATA, GET_CHILDREN, RECONFIG = 1, 5, 8, 16       # kinds of requests


class Refused(OSError):
    def __init__(self, code: int) -> None:
        super().__init__(f'ZooKeeper error {code}')
        self.code = code


def text(value: str | None) -> bytes:
    return struct.pack('>i', -1) if value is None else struct.pack('>i', len(value)) + value.encode()


class Connection:
    """A session. This is as much of the protocol as the lab needs."""

    def __init__(self, address: str, timeout: float) -> None:
        self.socket = socket.create_connection((address, 2181), timeout)
        self.number = 0
        self.send(struct.pack('>iqiqi', 0, 0, 10000, 0, 16) + bytes(16) + b'\0')
        if struct.unpack('>i', self.receive()[4:8])[0] <= 0:
            raise OSError('no session')

    def send(self, data: bytes) -> None:
        self.socket.sendall(struct.pack('>i', len(data)) + data)

    def exactly(self, size: int) -> bytes:
        data = b''
        while len(data) < size:
            more = self.socket.recv(size - len(data))
            if not more:
                raise OSError('the server closed the connection')
            data += more
        return data

    def receive(self) -> bytes:
        return self.exactly(struct.unpack('>i', self.exactly(4))[0])

    def call(self, kind: int, data: bytes) -> bytes:
        self.number += 1
        self.send(struct.pack('>ii', self.number, kind) + data)
        while True:
            answer = self.receive()
            number, _, error = struct.unpack('>iqi', answer[:16])
            if number == self.number:
                if error:
                    raise Refused(error)
                return answer[16:]

    def create(self, path: str) -> None:
        everybody = struct.pack('>ii', 1, 31) + text('world') + text('anyone')
        self.call(CREATE, text(path) + text('') + everybody + struct.pack('>i', 0))

    def put(self, path: str, value: str) -> None:
        try:
            self.call(SET_DATA, text(path) + text(value) + struct.pack('>i', -1))
        except Refused:
            self.create(path)
            self.put(path, value)

    def children(self, path: str) -> list[str]:
        answer = self.call(GET_CHILDREN, text(path) + b'\0')
        names, at = [], 4
        for _ in range(struct.unpack('>i', answer[:4])[0]):
            end = at + 4 + struct.unpack('>i', answer[at:at + 4])[0]
            names.append(answer[at + 4:end].decode())
            at = end
        return names

    def change_members(self, join: str | None, leave: str | None) -> None:
        self.call(RECONFIG, text(join) + text(leave) + text(None) + struct.pack('>q', -1))


class ZooKeeper(Cluster):
    product = 'ZooKeeper'
    packages = ['zookeeper']
    package = 'zookeeper'
    systems = ['zookeeper']
    parallel = 8
    export = 'zookeeper'
    example = 'zookeeper-3.yaml'
    asks_members = True
    log_ports = [2888]
    tools = '/usr/share/zookeeper/bin'
    others = [' nc ']           # not installed, and 'conf' is not allowed
    longest = 25.0      # the followers notice a silent leader after 10 s, and give up a new one after 20 s
    tuning = ['4lw.commands.whitelist=srvr', 'maxClientCnxns=0', 'reconfigEnabled=true', 'skipACL=yes']
    logged: dict[str, int] = {}         # the length of each log when the last step ended

    def start_all(self) -> None:
        self.roles = dict(next(iter(self.placement.roles.values())))
        super().start_all()

    def number(self, member: str) -> int:
        return list(self.machines).index(member) + 1

    def server(self, member: str) -> str:
        role = 'observer' if self.roles[member] == 'learner' else 'participant'
        return f'server.{self.number(member)}={self.address(member)}:2888:3888:{role};2181'

    def configure(self, member: str) -> None:
        disk = self.machines[member].disk
        os.makedirs(f'{disk}/data', exist_ok=True)
        with open(f'{disk}/data/myid', 'w') as file:
            file.write(str(self.number(member)))
        with open(f'{disk}/zoo.cfg', 'w') as file:
            print('tickTime=2000', 'initLimit=10', 'syncLimit=5', 'dataDir=data', 'admin.enableServer=false', *self.tuning,
                  *self.membership(), sep='\n', file=file)

    def membership(self) -> list[str]:
        return [self.server(member) for member in self.roles]

    def start(self, member: str) -> None:
        # ZooKeeper changes the file, so it's written only for an empty disk.
        if not os.path.exists(f'{self.machines[member].disk}/zoo.cfg'):
            self.configure(member)
        self.machines[member].start(
            'java', '-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1',
            '-cp', '/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar', '-Dorg.slf4j.simpleLogger.showDateTime=true',
            '-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS', '-Dzookeeper.jmx.log4j.disable=true',
            'org.apache.zookeeper.server.quorum.QuorumPeerMain', 'zoo.cfg')

    def prepare(self) -> None:
        try:
            self.connect(next(iter(self.roles)), '').create('/w')
        except Refused as error:
            must(error.code == NODE_EXISTS)
        must(all(self.status(member)[0] for member in self.roles))

    def contacts(self) -> list[str]:
        return [self.address(member) for member in self.machines]       # as in its configuration

    # ---- clients ----

    def connect(self, member: str, shard: str) -> Connection:
        return Connection(self.address(member), self.timeout)

    def close(self, connection: Connection) -> None:
        connection.socket.close()

    def write(self, connection: Connection, key: str) -> None:
        try:
            connection.create('/w/' + key)
        except Refused as error:
            if error.code == NO_NODE:       # all data was lost
                connection.create('/w')
            raise

    def read(self, connection: Connection) -> set[str]:
        return set(connection.children('/w'))

    def status(self, member: str) -> tuple[str, int]:
        """The mode of a server, such as leader, and its last transaction."""
        try:
            with socket.create_connection((self.address(member), 2181), self.timeout) as connection:
                connection.sendall(b'srvr')
                said = connection.makefile().read()
        except OSError:
            return '', 0
        mode, last = re.search(r'^Mode: (\w+)', said, re.M), re.search(r'^Zxid: (\w+)', said, re.M)
        return (mode[1], int(last[1], 16)) if mode and last else ('', 0)

    def leader(self) -> str | None:
        # An isolated leader still calls itself that for a while.
        found = [(last, member) for member in self.on() for mode, last in [self.status(member)] if mode == 'leader']
        return max(found)[1] if found else None

    def record(self, path: str) -> None:
        self.logged = {name: os.path.getsize(machine.log) for name, machine in self.machines.items()}

    def sign(self) -> str:
        """What the logs of this step say."""
        for name, machine in self.machines.items():
            with open(machine.log, errors='replace') as log:
                log.seek(self.logged.get(name, 0))
                if any('NEWLEADER ACK' in line and 'is from a different epoch' in line for line in log):
                    return 'ZOOKEEPER-4785'
        return ''

    # ---- rolling restarts ----

    def positions(self, member: str) -> dict[str, int]:
        mode, last = self.status(member)
        must(mode)
        return {'transactions': last}

    def write_ballast(self, member: str, count: int, size: int) -> None:
        connection = Connection(self.address(member), 60)
        for number in range(count):
            connection.put(f'/ballast-{number % 40}', ballast(size))      # few nodes, because the heap is small

    # ---- changes of the members ----

    def change(self, join: str | None, leave: str | None) -> None:
        def ask() -> None:
            member = next(m for m in self.on() if m in self.roles and self.status(m)[0])
            connection = Connection(self.address(member), 5)
            try:
                connection.change_members(join, leave)
            finally:
                self.close(connection)
        retry(ask, 30, f'the members did not change ({join or leave})')

    def add(self, shard: str, member: str, role: str) -> None:
        is_new = member not in self.roles
        self.roles[member] = role
        if is_new:
            self.start(member)
        self.change(self.server(member), None)

    def remove(self, shard: str, member: str) -> None:
        del self.roles[member]
        self.change(None, str(self.number(member)))

    def accept(self, shard: str) -> None:
        """Restarts the servers that are left with a configuration that has only them."""
        left = [member for member in self.on() if member in self.roles]
        self.roles = {member: self.roles[member] for member in left}
        for member in left:
            self.machines[member].end()
        for member in left:
            self.configure(member)
            self.start(member)


class Hierarchical(ZooKeeper):
    """Each zone of the placement is a group, and all servers have the same weight."""
    systems = ['zookeeper-hierarchical']
    export = ''                 # its tools print the same

    def configure(self, member: str) -> None:
        super().configure(member)
        zones = {name: self.placement.paths[name].split('/')[1] for name in self.machines}
        with open(f'{self.machines[member].disk}/zoo.cfg', 'a') as file:
            for number, zone in enumerate(sorted(set(zones.values())), 1):
                file.write(f'group.{number}=' + ':'.join(str(self.number(name)) for name in zones if zones[name] == zone) + '\n')
            file.writelines(f'weight.{self.number(name)}=1\n' for name in zones)

    def leader(self) -> str | None:
        """Unknown, because the lab exchanges the names of leaders, and the zone of a member matters here."""
        return None
