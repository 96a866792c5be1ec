"""PowerDNS: name servers with zone transfers or a database, and a recursor that asks them.

For the system `powerdns`, writes and reads are both queries for names that no cache has. For
`powerdns-zones`, a write adds a record on the primary, and a read transfers the zone.
"""
import itertools
import os
import sqlite3
from typing import Any

import web
from cluster import Cluster, Later, must, retry
from placement import Placement
from systems.postgres import PROGRAMS

dns_message, dns_query = Later('dns.message'), Later('dns.query')

ZONE = 'lab.test'
ANSWER = '192.0.2.1'        # of every name under q.lab.test; nothing connects to it
NETWORK = '10.0.0.0/24'
API_PORT, API_KEY = 8081, 'lab'
# Secondaries refresh after 5 s, and may expire the zone after 20 s.
RECORDS = f"""
    INSERT INTO domains (id, name, type) VALUES (1, '{ZONE}', '{{kind}}');
    INSERT INTO domainmetadata (domain_id, kind, content) VALUES (1, 'SOA-EDIT-API', 'INCREASE');
    INSERT INTO records (domain_id, name, type, content, ttl) VALUES
        (1, '{ZONE}', 'SOA', 'ns.{ZONE} admin.{ZONE} 1 5 3 20 5', 5),
        (1, '{ZONE}', 'NS', 'ns.{ZONE}', 5), (1, '*.q.{ZONE}', 'A', '{ANSWER}', 60);"""
COMMON = ['--socket-dir=.', '--security-poll-suffix=', '--disable-syslog=yes', '--daemon=no']
# The server ends if it can't reach its database, and systemd starts it again.
RESTARTING = 'for _ in $(seq 1000); do pdns_server --no-config "$@"; sleep 1; done'


def schema(backend: str) -> str:
    with open(f'/usr/share/pdns-backend-{backend}/schema/schema.{backend}.sql') as file:
        return file.read()


class PowerDNS(Cluster):
    product = 'PowerDNS'
    packages = ['pdns-server', 'pdns-backend-sqlite3', 'pdns-backend-pgsql', 'pdns-recursor',
                'postgresql', 'python3-dnspython']
    package = 'pdns-server'
    systems = ['powerdns', 'powerdns-zones']
    parallel = 16
    timeout = 4.0
    every = 0.5
    quiet = 4.0
    hold = 25.0                 # longer than the zone's expire time and a server's caches
    longest = 25.0
    starting = 10.0

    def __init__(self, placement: Placement) -> None:
        super().__init__(placement)
        members = {placement.system(shard): list(roles) for shard, roles in placement.roles.items()}
        self.name_servers = members.pop('powerdns')
        self.zone_servers = members.pop('powerdns-zones', [])       # the first is the primary
        self.databases: list[str] = sum(members.values(), [])       # and so it is here
        self.recursor = ''
        self.queries = itertools.count()
        self.wanted: dict[str, list[str]] = {}      # the keys to read in this step, by shard

    # ---- servers ----

    def start_all(self) -> None:
        if self.databases:
            self.create_databases()
        for member in self.machines:
            if member not in self.databases:
                self.start(member)
        machine = self.add_machine('recursor')
        self.recursor = machine.address
        servers = ';'.join(map(self.address, self.name_servers))
        # How long a recursor avoids servers that were down is not up to the name servers.
        machine.start('pdns_recursor', '--config-dir=.', f'--local-address={machine.address}',
                      *COMMON, '--dnssec=off', '--hint-file=no', '--threads=1',
                      f'--forward-zones={ZONE}={servers}', f'--dont-throttle-netmasks={NETWORK}')

    def postgres(self, member: str, program: str, *arguments: str) -> None:
        self.machines[member].run(f'{PROGRAMS[0]}/{program}', *arguments, user='postgres')

    def create_databases(self) -> None:
        """Starts a primary with the zone, and its streaming standbys."""
        primary, *standbys = self.databases
        self.postgres(primary, 'initdb', '--no-sync', '--auth=trust', '--wal-segsize=1', 'data')
        with open(f'{self.machines[primary].disk}/data/pg_hba.conf', 'a') as file:
            file.write(f'host all,replication all {NETWORK} trust\n')
        self.start(primary)
        retry(lambda: self.postgres(primary, 'psql', '-h', primary, '-c',
                                    schema('pgsql') + RECORDS.format(kind='NATIVE')),
              self.boot, 'the zone was not created')
        for member in standbys:
            self.postgres(member, 'pg_basebackup', '-h', primary, '-R', '-c', 'fast', '-D', 'data')
            self.start(member)

    def database_of(self, member: str) -> str:
        """The database in the site of a name server, or else the primary."""
        def site(name: str) -> str:
            return os.path.dirname(self.placement.paths[name])

        return next((one for one in self.databases if site(one) == site(member)), self.databases[0])

    def transfer_options(self, member: str) -> list[str]:
        """Creates the file of a primary or a secondary if it is new, and returns its options."""
        primary, *secondaries = self.zone_servers
        path = f'{self.machines[member].disk}/zones.db'
        if not os.path.exists(path):
            zone = RECORDS.format(kind='MASTER') if member == primary else (
                f"INSERT INTO domains (name, type, master) "
                f"VALUES ('{ZONE}', 'SLAVE', '{self.address(primary)}');")
            database = sqlite3.connect(path)
            database.executescript(schema('sqlite3') + zone)
            database.close()
        options = ['--launch=gsqlite3', f'--gsqlite3-database={path}', '--xfr-cycle-interval=2',
                   f'--allow-axfr-ips={NETWORK}']
        if member != primary:
            return [*options, '--secondary=yes']
        return [*options, '--primary=yes', '--only-notify=', '--api=yes', f'--api-key={API_KEY}',
                f'--also-notify={",".join(map(self.address, secondaries))}',
                f'--webserver-address={self.address(member)}', f'--webserver-allow-from={NETWORK}']

    def start(self, member: str) -> None:
        machine = self.machines[member]
        if member in self.databases:
            machine.start(f'{PROGRAMS[0]}/postgres', '-D', 'data', '-h', '*', '-k', machine.disk,
                          '-c', 'shared_buffers=16MB', user='postgres')
            return
        backend = self.transfer_options(member) if self.zone_servers else [
            '--launch=gpgsql', f'--gpgsql-host={self.database_of(member)}',
            '--gpgsql-user=postgres', '--gpgsql-dbname=postgres']
        machine.start('sh', '-c', RESTARTING, 'sh', f'--local-address={machine.address}', *COMMON,
                      *backend)

    def stop(self, member: str) -> None:
        if member in self.databases:
            self.postgres(member, 'pg_ctl', 'stop', '-m', 'fast', '-D', 'data')
        self.machines[member].end()

    # ---- clients ----

    def resolve(self, server: str) -> None:
        query = dns_message.make_query(f'n{next(self.queries)}.q.{ZONE}', 'A')
        answer = dns_query.udp(query, server, self.timeout)
        if not any(str(record) == ANSWER for records in answer.answer for record in records):
            raise OSError(f'no address: {answer.rcode()!r}')

    def prepare(self) -> None:
        for server in *map(self.address, self.name_servers), self.recursor:
            self.resolve(server)

    def is_zone(self, shard: str) -> bool:
        return self.placement.system(shard) == 'powerdns-zones'

    def connect(self, member: str, shard: str) -> tuple[str, str]:
        return member, shard

    def write(self, connection: tuple[str, str], key: str) -> None:
        member, shard = connection
        if not self.is_zone(shard):
            self.resolve(self.recursor)
            return
        must(member == self.zone_servers[0])
        records: dict[str, Any] = {'name': f'{key}.{ZONE}.', 'type': 'A', 'changetype': 'REPLACE',
                                   'ttl': 5, 'records': [{'content': ANSWER, 'disabled': False}]}
        web.call(f'{self.address(member)}:{API_PORT}', 'PATCH',
                 f'/api/v1/servers/localhost/zones/{ZONE}.', self.timeout, {'rrsets': [records]},
                 {'X-API-Key': API_KEY})

    def to_read(self, shard: str, keys: list[str]) -> list[str]:
        self.wanted[shard] = keys
        return keys

    def read(self, connection: tuple[str, str]) -> set[str]:
        member, shard = connection
        if not self.is_zone(shard):
            self.resolve(self.recursor)
            return set(self.wanted[shard])      # queries leave nothing that could be lost
        return {str(records.name) for message in dns_query.xfr(self.address(member), ZONE,
                                                               lifetime=self.timeout)
                for records in message.answer}

    def leader_of(self, shard: str) -> str | None:
        is_led = self.is_zone(shard) and self.zone_servers[0] in self.on()
        return self.zone_servers[0] if is_led else None
