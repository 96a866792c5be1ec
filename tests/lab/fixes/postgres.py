"""PostgreSQL without a failover manager. It never drops a synchronous standby, so commits need a spare one."""
import re
import shlex
import time
from collections.abc import Callable

from drill import service, wait_until
from fix_drill import FixDrill, Fixer
from systems.postgres import PROGRAMS, Postgres

DATA = {'data': ['site']}
THREE = 'n1 | n2 | n3'
SYNCHRONOUS = FixDrill('synchronous', THREE, service('postgres-streaming', 3, survive=DATA), 'kill a')
HANDOVER = SYNCHRONOUS.but('handover', then='handover, kill n3')
NAMES = 'synchronous_standby_names'


class DefaultServers(Postgres):
    """Replication has its default settings. So a server only has a name if the file makes it synchronous."""

    def configure(self, member: str) -> None:
        disk = self.machines[member].disk
        name = f' application_name={member}' if member in self.names() else ''
        with open(f'{disk}/data/lab.conf', 'w') as file:
            print("listen_addresses = '*'", f"unix_socket_directories = '{disk}'", 'shared_buffers = 16MB',
                  f"{NAMES} = '{self.names()}'", f"primary_conninfo = 'host={self.primary}{name}'", self.assumed(), sep='\n', file=file)

    def standbys(self) -> set[str]:
        query = "SELECT string_agg(host(client_addr), ' ') FROM pg_stat_replication WHERE state = 'streaming'"
        addresses = self.ask(self.leader() or '', query).split()
        return {name for name in self.machines if self.address(name) in addresses}


class PostgresFixer(Fixer):
    cluster_type = DefaultServers
    user = 'postgres'
    drills = [SYNCHRONOUS, SYNCHRONOUS.but('synchronous-standby-fails', then='kill b'), SYNCHRONOUS.but('synchronous-slowly'),
              HANDOVER, HANDOVER.but('handover-primary-fails', then='handover, kill leader'),
              HANDOVER.without('control-unnamed', 'application_name'), HANDOVER.without('control-standbys-only', 'including the primary'),
              FixDrill('synchronous-pair', 'n1 | n2', service('postgres-streaming', 2, survive=DATA), 'kill b'),
              FixDrill('move', 'n1 n2 | n3', service('postgres-streaming', 2, survive=DATA, may_lose='1s'), 'kill a'),
              FixDrill('add', 'n1 | n2', service('postgres-streaming', 1, survive=DATA, may_lose='1s'), 'kill a'),
              FixDrill('move-synchronous', 'n1 n2 | n3', service('postgres-sync', 2, survive=DATA), 'kill a'),
              FixDrill('add-synchronous', THREE, service('postgres-sync', 2, method='any', survive={'reads': ['2 host']}), 'handover, kill a'),
              FixDrill('list-all', THREE, service('postgres-sync', 2, 'standby', method='any'), 'handover, kill a', asks='kill n2'),
              FixDrill('two-standbys', 'n1 n2 | n3', service('postgres-sync', 3, survive=DATA), 'kill a'),
              FixDrill('commit', 'n1 | n2', service('postgres-sync', 2, survive=DATA, synchronous_commit='local'), 'kill a'),
              FixDrill('any', THREE, service('postgres-sync', 3, survive=['shared'], rto='10s'), 'kill n2',
                       sections={'shared': {'feed': {'members': ['n2']}}})]

    def ways(self) -> dict[str, Callable[[str], None]]:
        return {'set up a': self.change_members, 'pg_basebackup -R': self.change_members, 'give each server': self.list_servers,
                'raise the number': self.raise_number, 'use ANY': self.use_any, 'set synchronous_commit': self.wait_for_standbys}

    def set_up(self) -> None:
        self.lag = 1.0 if 'may_lose' in self.drill.service else 0.0

    def sql(self, member: str, statement: str) -> str:
        return self.shell(member, f'psql -h {member} -Atc {shlex.quote(statement)}')

    def edit(self, member: str, setting: str, pattern: str, replacement: str) -> None:
        """Changes a part of the value that the server has now."""
        value = re.sub(pattern, replacement, self.sql(member, f'SHOW {setting}'), count=1)
        self.sql(member, f'ALTER SYSTEM SET {setting} = $${value}$$')

    def edit_names(self, how: str, pattern: str, replacement: str) -> None:
        for member in self.servers_named_in(how):
            self.edit(member, NAMES, pattern, replacement)
            if 'reload' in how:
                self.sql(member, 'SELECT pg_reload_conf()')
            time.sleep(25 if 'slowly' in self.drill.name and member == self.members[0] else 0)     # a person goes to the next server

    def list_servers(self, how: str) -> None:
        if 'application_name in primary_conninfo' in how:
            for member in self.members:
                self.edit(member, 'primary_conninfo', r'( application_name=\S+)?$', f' application_name={member}')
                if 'primary_conninfo, and reload' in how:
                    self.sql(member, 'SELECT pg_reload_conf()')
        names = ', '.join(self.members if 'including the primary' in how else self.members[1:])
        if method := re.search(r'ANY \d', how):
            self.edit_names(how, '.*', f'{method[0]} ({names})')
        else:
            self.edit_names(how, r'\(.*', f'({names})')

    def raise_number(self, how: str) -> None:
        [number] = re.findall(r'\d+', how)
        self.edit_names(how, r'\d+', number)

    def use_any(self, how: str) -> None:
        self.edit_names(how, 'FIRST', 'ANY')

    def wait_for_standbys(self, how: str) -> None:
        for member in self.servers_named_in(how):
            self.sql(member, f'ALTER SYSTEM {how}')
            self.sql(member, 'SELECT pg_reload_conf()')

    def start(self, host: str) -> None:
        machine = self.cluster.machines[host]
        machine.start(f'{PROGRAMS[0]}/postgres', '-D', 'data', '-k', machine.disk, user='postgres')
        wait_until(lambda: self.cluster.ask(host, 'SELECT 1'), f'{host} starts')

    def add(self, host: str, how: str) -> None:
        name = f' application_name={host}' if 'application_name' in how else ''
        self.shell(host, f"pg_basebackup -d 'host=n1{name}' -D data -R -c fast")
        self.start(host)
        if 'wait until' in how:
            wait_until(lambda: host in self.cluster.standbys(), f'{host} catches up')
        self.members.append(host)

    def change_members(self, how: str) -> None:
        for host in self.fix.hosts('add'):
            self.add(host, how)
            if NAMES in how:
                self.edit_names(how, r'\)', f', {host})')
        for old, new in self.fix.moves():
            self.add(new, how)
            if NAMES in how:
                self.edit_names(how, old, new)
            self.members.remove(old)
            self.cluster.stop(old)

    def hand_over(self, how: str) -> None:
        old, new, *others = self.members
        if 'shut down the primary' in how:
            self.cluster.stop(old)
        self.sql(new, 'SELECT pg_promote()')
        if 'as standbys' in how:
            self.shell(old, 'touch data/standby.signal')
        self.start(old)
        for member in [old, *others] if 'all others' in how else [old]:
            self.edit(member, 'primary_conninfo', r'host=\S+', f'host={new}')
            self.sql(member, 'SELECT pg_reload_conf()')
            wait_until(lambda: member in self.cluster.standbys(), f'{member} follows')
