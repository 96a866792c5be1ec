"""NATS JetStream: a stream whose copies are on the servers of the placement."""
import json
import os
import socket
import time
import urllib.request
from collections.abc import Iterable
from typing import Any

from cluster import Cluster, must

NOT_FOUND = 10059       # the code of a stream that doesn't exist


class NobodyAnswers(OSError):
    """No server is responsible for a subject, for example because its stream doesn't exist."""


class Refused(OSError):
    def __init__(self, error: dict[str, Any]) -> None:
        super().__init__(error['description'])
        self.code = error.get('err_code')


class Connection:
    """This is as much of the protocol as the lab needs."""

    def __init__(self, address: str, shard: str, timeout: float) -> None:
        self.shard = shard
        self.socket = socket.create_connection((address, 4222), timeout)
        self.lines = self.socket.makefile('rb')
        self.lines.readline()
        self.inbox, self.number = f'_INBOX.{os.urandom(8).hex()}', 0
        self.socket.sendall(b'CONNECT {"verbose":false,"headers":true,"no_responders":true}\r\n'
                            + f'SUB {self.inbox}.* 1\r\nPING\r\n'.encode())
        while self.lines.readline() != b'PONG\r\n':
            pass

    def ask(self, subject: str, data: bytes) -> Any:
        """Sends a request, and returns its answer, which is JSON."""
        self.number += 1
        reply = f'{self.inbox}.{self.number}'
        self.socket.sendall(f'PUB {subject} {reply} {len(data)}\r\n'.encode() + data + b'\r\n')
        while True:
            words = self.lines.readline().split()
            if not words:
                raise OSError('the server closed the connection')
            if words[0] == b'PING':
                self.socket.sendall(b'PONG\r\n')
            if words[0] not in (b'MSG', b'HMSG'):
                continue
            body = self.lines.read(int(words[-1]) + 2)[:-2]
            if words[1].decode() == reply:
                if words[0] == b'HMSG':         # only this answer has headers here
                    raise NobodyAnswers
                answer = json.loads(body)
                if 'error' in answer:
                    raise Refused(answer['error'])
                return answer


class Nats(Cluster):
    product = 'NATS JetStream'
    packages = ['nats-server']
    package = 'nats-server'
    systems = ['nats-jetstream']
    parallel = 12
    export = 'nats'
    example = 'nats-3.yaml'
    asks_members = True
    shows_positions = False
    longest = 22.0      # a leader without a majority gives up after 10 to 20 s, and answers until then

    restarted = 0.0     # when a server was started while no other ran

    def start(self, member: str) -> None:
        if not any(machine.started for machine in self.machines.values()):
            self.restarted = time.monotonic()
        machine = self.machines[member]
        holds = [shard for shard, roles in self.placement.roles.items() if member in roles]
        with open(f'{machine.disk}/conf', 'w') as file:
            file.write(f'server_name: {member}\nlisten: "0.0.0.0:4222"\nhttp: "0.0.0.0:8222"\nserver_tags: {json.dumps(holds)}\n'
                       'jetstream { store_dir: data, max_mem: 64M, max_file: 1G }\n'
                       f'cluster {{ name: lab, listen: "{machine.address}:6222", routes: {json.dumps(self.routes())} }}\n')
        machine.start('nats-server', '-c', 'conf')

    def routes(self) -> list[str]:
        return [f'nats://{self.address(member)}:6222' for member in self.machines]

    def streams(self) -> Iterable[str]:
        return [shard for shard in self.placement.roles if self.placement.system(shard) in self.systems]

    def create(self, connection: Connection) -> None:
        shard = connection.shard
        connection.ask(f'$JS.API.STREAM.CREATE.{shard}', json.dumps({
            'name': shard, 'subjects': [f'{shard}.*'], 'num_replicas': len(self.placement.roles[shard]), 'storage': 'file',
            'retention': 'limits', 'discard': 'old', 'placement': {'cluster': 'lab', 'tags': [shard]}}).encode())

    def prepare(self) -> None:
        for shard in self.streams():
            connection = self.connect(next(iter(self.placement.roles[shard])), shard)
            try:
                self.create(connection)
                state = connection.ask(f'$JS.API.STREAM.INFO.{shard}', b'')['cluster']
                must(all(copy['current'] for copy in state['replicas']))
            finally:
                self.close(connection)
        self.restarted = 0.0

    # ---- clients ----

    def connect(self, member: str, shard: str) -> Connection:
        return Connection(self.address(member), shard, self.timeout)

    def close(self, connection: Connection) -> None:
        connection.socket.close()

    def write(self, connection: Connection, key: str) -> None:
        try:
            connection.ask(f'{connection.shard}.{key}', b'x')
        except NobodyAnswers:
            try:
                connection.ask(f'$JS.API.STREAM.INFO.{connection.shard}', b'')
            except Refused as error:
                if error.code == NOT_FOUND:     # the stream was lost, so clients create it
                    self.create(connection)
            raise

    def read(self, connection: Connection) -> set[str]:
        found = connection.ask(f'$JS.API.STREAM.INFO.{connection.shard}', b'{"subjects_filter": ">"}')
        # Without a leader, every copy answers this, but none delivers messages.
        if not found['cluster'].get('leader'):
            raise OSError('the stream has no leader')
        return {subject.split('.', 1)[1] for subject in found['state'].get('subjects', {})}

    def status(self) -> dict[str, Any]:
        """What each server that answers says of JetStream."""
        found = {}
        for member in self.on():
            try:
                with urllib.request.urlopen(f'http://{self.address(member)}:8222/jsz?streams=1', timeout=2) as answer:
                    found[member] = json.load(answer)
            except OSError:
                pass
        return found

    def leader(self) -> str | None:
        # An isolated leader still calls itself that for a while.
        found = [(stream['state']['last_seq'], member) for member, status in self.status().items()
                 for account in status.get('account_details', []) for stream in account.get('stream_detail', [])
                 if stream['cluster'].get('leader') == member]
        return max(found)[1] if found else None

    def sign(self) -> str:
        """Whether the meta group had no leader during the step."""
        has_leader = any(status.get('meta_cluster', {}).get('leader') for status in self.status().values())
        return '' if has_leader and time.monotonic() > self.restarted + 60 else 'no meta leader'


class CurrentNats(Nats):
    packages = []
    programs = {'nats-server': 'github.com/nats-io/nats-server/v2@v2.15.3'}
    package = 'github.com/nats-io/nats-server/v2'
    is_current = True
