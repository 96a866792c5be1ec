"""MongoDB: a replica set, with the write concern of the placement."""
import os
import socket
import struct
from typing import Any

import packages
from cluster import Cluster, Later, must, retry
from placement import Placement

bson = Later('bson')

PORT = 27017
MESSAGE = 2013              # OP_MSG
REACHED = 1.0               # seconds after which a machine that doesn't answer is off
HEALTHY = 1, 2, 7           # the states of a primary, a secondary and an arbiter
ROLES: dict[str, dict[str, Any]] = {'arbiter': {'arbiterOnly': True}, 'follower': {'priority': 0, 'hidden': True},
                                    'learner': {'priority': 0, 'votes': 0}}
LAG = 2.0                   # seconds that a secondary can be behind while writes go on


class Connection:
    """Speaks the protocol of MongoDB with one member, so that clients decide themselves when they give up."""

    def __init__(self, address: str, timeout: float) -> None:
        self.socket = socket.create_connection((address, PORT), REACHED)
        self.socket.settimeout(timeout)
        self.file = self.socket.makefile('rb')

    def ask(self, command: str, value: object = 1, **more: object) -> dict[str, Any]:
        """Sends a command, and returns the answer."""
        body = bytes(5) + bson.encode({command: value, '$db': 'lab' if command in ('insert', 'find') else 'admin', **more})
        self.socket.sendall(struct.pack('<4i', 16 + len(body), 0, 0, MESSAGE) + body)
        if len(size := self.file.read(4)) < 4:
            raise OSError('closed')
        answer: dict[str, Any] = bson.decode(self.file.read(struct.unpack('<i', size)[0] - 4)[17:])
        errors = [answer] * (not answer['ok']) + answer.get('writeErrors', []) + [answer.get('writeConcernError')]
        if errors[0]:
            raise OSError(errors[0]['errmsg'])
        return answer

    def close(self) -> None:
        self.file.close()
        self.socket.close()


class MongoDB(Cluster):
    product = 'MongoDB'
    packages = ['python3-bson']
    conda = ['conda-forge::mongodb==8.0.23', 'conda-forge::nodejs==22.22.3']
    scripts = ['mongosh@2.12.0']
    package = 'conda-forge::mongodb'
    systems = ['mongodb']
    parallel = 6
    memory = 1.0
    longest = 20.0              # a primary without a majority steps down after 10 s, or somewhat later
    # For a while after a failure, the primary only learns from heartbeats, every 2 s, which writes a secondary has.
    timeout = 4.0
    quiet = 5.0
    starting = 2.0
    export = 'mongodb'
    example = 'mongodb-3.yaml'
    asks_members = True

    def __init__(self, placement: Placement) -> None:
        super().__init__(placement)
        [shard] = [name for name in placement.roles if placement.system(name) in self.systems]
        self.roles = placement.roles[shard]
        self.service = placement.services[placement.service_of[shard]]
        self.sources: dict[str, str] = {}       # from whom each secondary copies, unless that is the primary
        self.copied: dict[str, str] = {}        # the same before the last actions
        if self.service.get('w') == 1 or 'arbiter' in self.roles.values():
            self.hold = 20.0        # an isolated primary accepts writes until it notices that

    # ---- members ----

    def start_all(self) -> None:
        for member in self.machines:
            self.start(member)
        first = next(iter(self.roles))
        config = {'_id': 'db', 'writeConcernMajorityJournalDefault': self.service.get('writeConcernMajorityJournalDefault', True),
                  'members': [self.described(number, member, role) for number, (member, role) in enumerate(self.roles.items())]}
        retry(lambda: self.ask(first, 'replSetInitiate', config), self.boot, 'the replica set was not created')

    def described(self, number: int, member: str, role: str) -> dict[str, Any]:
        """A member as the configuration of the replica set has it."""
        return {'_id': number, 'host': f'{member}:{PORT}', **ROLES.get(role, {})}

    def options(self) -> list[str]:
        return ['--replSet', 'db', '--oplogSize', '50']

    def start(self, member: str) -> None:
        self.machines[member].run('mkdir', '-p', 'data')
        self.machines[member].start(
            f'{packages.CONDA}/bin/mongod', *self.options(), '--dbpath', 'data', '--bind_ip_all',
            '--wiredTigerCacheSizeGB', '0.25', '--setParameter', 'diagnosticDataCollectionEnabled=false')

    # ---- clients ----

    def connect(self, member: str, shard: str) -> Connection:
        """Connects to the primary that a member knows, or else to the member."""
        connection = Connection(self.address(member), self.timeout)
        primary = connection.ask('hello').get('primary', member).split(':')[0]
        if primary == member:
            return connection
        connection.close()
        return Connection(self.address(primary), self.timeout)

    def close(self, connection: Connection) -> None:
        connection.close()

    def write(self, connection: Connection, key: str) -> None:
        """With `w` in the placement, clients ask for this write concern. Otherwise, the default of the cluster counts."""
        concern: dict[str, Any] = {'writeConcern': {'w': self.service['w']}} if self.service.get('w', 'implicit') != 'implicit' else {}
        connection.ask('insert', 'keys', documents=[{'_id': key}], **concern)

    def read(self, connection: Connection) -> set[str]:
        return {row['_id'] for row in connection.ask('find', 'keys', batchSize=10**6)['cursor']['firstBatch']}

    def keys_on(self, member: str, shard: str) -> set[str]:
        if 'setName' not in self.ask(member, 'hello'):      # it is new, and no replica set has claimed it
            return set()
        options: dict[str, Any] = {'batchSize': 10**6, '$readPreference': {'mode': 'nearest'}}
        return {row['_id'] for row in self.ask(member, 'find', 'keys', **options)['cursor']['firstBatch']}

    def ask(self, member: str, command: str, value: object = 1, timeout: float = 5.0, **more: object) -> dict[str, Any]:
        """Sends one command."""
        connection = Connection(self.address(member), timeout)
        try:
            return connection.ask(command, value, **more)
        finally:
            connection.close()

    def leader(self) -> str | None:
        """The primary. Of several, the one that was elected last."""
        found = {}
        for member in self.on():
            try:
                answer = self.ask(member, 'hello', timeout=self.timeout)
                if answer['isWritablePrimary']:
                    found[answer['electionId']] = member
            except OSError:
                pass
        return found[max(found)] if found else None

    def settled(self) -> bool:
        leader = self.leader()
        if not leader:
            return True
        members = {row['name'].split(':')[0]: row for row in self.ask(leader, 'replSetGetStatus')['members']}
        sources = {name: row.get('syncSourceHost', '').split(':')[0] for name, row in members.items()}
        self.sources = {name: source for name, source in sources.items() if source not in ('', leader)}
        reached = members.keys() & set(self.on()) - self.machines[leader].cuts
        return all(members[name]['state'] in HEALTHY and self.behind(members[leader], members[name]) < LAG for name in reached)

    @staticmethod
    def behind(primary: dict[str, Any], member: dict[str, Any]) -> float:
        return float((primary['optimeDate'] - member.get('optimeDate', primary['optimeDate'])).total_seconds())

    def prepare(self) -> None:
        must(self.leader() and self.settled())

    def notice(self) -> None:
        self.copied = self.sources

    def sign(self) -> str:
        """Whether a secondary copied from a failed one, or an arbiter refused its vote because of a primary that was healthy."""
        on = self.on()
        if any(source not in on or source in self.machines[name].cuts for name, source in self.copied.items() if name in on):
            return 'chained'
        for member in on:
            with open(self.machines[member].log) as log:
                if 'can see a healthy primary' in log.read():
                    return 'arbiter'
        return ''

    # ---- how operators read it ----

    def install_tools(self, directory: str) -> None:
        """The shell, which connects to the member on its own machine if it gets no address."""
        with open(f'{directory}/mongosh', 'w') as file:
            file.write(f'#!/bin/sh\ncase "$*" in --host*) ;; *) set -- "--host=$MEMBER" "$@" ;; esac\n'
                       f'exec {packages.CONDA}/bin/node {packages.SCRIPTS}/node_modules/.bin/mongosh "$@"\n')
        os.chmod(f'{directory}/mongosh', 0o755)

    def variables(self) -> dict[str, str]:
        return {'MEMBER': self.on()[0]}

    # ---- changes of the members ----

    def reconfigure(self, at: str, members: list[dict[str, Any]], config: dict[str, Any], **more: object) -> None:
        self.ask(at, 'replSetReconfig', {**config, 'version': config['version'] + 1, 'members': members}, timeout=30.0, **more)

    def config(self, member: str) -> dict[str, Any]:
        found: dict[str, Any] = self.ask(member, 'replSetGetConfig')['config']
        return found

    def primary(self) -> str:
        if not (leader := self.leader()):
            raise OSError('there is no primary')
        return leader

    def add(self, shard: str, member: str, role: str) -> None:
        """As rs.add() and rs.reconfig() do."""
        leader = self.primary()
        config = self.config(leader)
        old = {row['host'].split(':')[0]: row for row in config['members']}
        number = old[member]['_id'] if member in old else max(row['_id'] for row in config['members']) + 1
        old[member] = self.described(number, member, role)
        self.reconfigure(leader, list(old.values()), config)

    def remove(self, shard: str, member: str) -> None:
        """As rs.remove() does. A primary must step down first."""
        if self.primary() == member:
            self.ask(member, 'replSetStepDown', 60, timeout=30.0)
            retry(self.primary, 30, f'nobody replaced {member}')
        leader = self.primary()
        config = self.config(leader)
        self.reconfigure(leader, [row for row in config['members'] if row['host'] != f'{member}:{PORT}'], config)

    def accept(self, shard: str) -> None:
        """Keeps only the members that are up, as for a replica set without a majority."""
        survivors = [member for member in self.roles if member in self.on()]
        config = self.config(survivors[0])
        self.reconfigure(survivors[0], [row for row in config['members'] if row['host'].split(':')[0] in survivors], config, force=True)
