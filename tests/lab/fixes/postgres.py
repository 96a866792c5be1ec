"""PostgreSQL without a failover manager. It never drops a synchronous standby, so commits need a spare one."""
import re
import shlex
from collections.abc import Callable

from drill import service, wait_until
from fix_drill import FixDrill, Fixer
from systems.postgres import PROGRAMS, Postgres

DATA = {'data': ['site']}
THREE = 'n1 | n2 | n3'
SYNCHRONOUS = FixDrill('synchronous', THREE, service('postgres-streaming', 3, survive=DATA), 'kill a')
HANDOVER = SYNCHRONOUS.but('handover', then='handover, kill n3')
NAMES = 'synchronous_standby_names'
ADD = FixDrill('add-synchronous', THREE, service('postgres-sync', 2, method='any', survive={'reads': ['2 host']}), 'handover, kill c')


class DefaultServers(Postgres):
    """Replication has its default settings. Only synchronous standbys have names, and the primary isn't among them."""

    def names(self) -> str:
        settings = self.settings()
        if NAMES in settings or settings['system'] != 'postgres-sync':
            return str(settings.get(NAMES, ''))
        _, *standbys = [member for member, role in self.placement.roles[self.shard()].items() if role == 'voter']
        return f'{settings.get("method", "first").upper()} {settings.get("copies", 2) - 1} ({", ".join(standbys)})'

    def configure(self, member: str) -> None:
        disk = self.machines[member].disk
        lines = ["listen_addresses = '*'", f"unix_socket_directories = '{disk}'", 'shared_buffers = 16MB', self.assumed()]
        if self.names():
            lines.append(f"{NAMES} = '{self.names()}'")
        if member != self.primary:
            name = f' application_name={member}' if member in self.names() else ''
            lines.append(f"primary_conninfo = 'host={self.primary}{name}'")
        with open(f'{disk}/data/lab.conf', 'w') as file:
            print(*lines, sep='\n', file=file)

    def start(self, member: str) -> None:
        """The next base backup would strand a standby that doesn't stream yet."""
        super().start(member)
        if member != self.primary:
            wait_until(lambda: member in self.standbys(), f'{member} streams')

    def standbys(self) -> set[str]:
        query = "SELECT string_agg(host(client_addr), ' ') FROM pg_stat_replication WHERE state = 'streaming'"
        addresses = self.ask(self.leader() or '', query).split()
        return {name for name in self.machines if self.address(name) in addresses}


class PostgresOperator(Fixer):
    cluster_type = DefaultServers
    user = 'postgres'

    def set_up(self) -> None:
        self.lag = 1.0 if 'may_lose' in self.drill.service else 0.0

    def sql(self, member: str, statement: str) -> str:
        return self.shell(member, f'psql -h {member} -Atc {shlex.quote(statement)}')

    def change(self, member: str, setting: str, value: str) -> None:
        self.sql(member, f'ALTER SYSTEM SET {setting} = $${value}$$')
        self.sql(member, 'SELECT pg_reload_conf()')

    def keep_wal(self, how: str, servers: list[str]) -> None:
        for size in re.findall(r'raise wal_keep_size to at least (\w+)', how):
            for member in servers:
                self.change(member, 'wal_keep_size', size)

    def start(self, host: str) -> None:
        machine = self.cluster.machines[host]
        machine.start(f'{PROGRAMS[0]}/postgres', '-D', 'data', '-k', machine.disk, user='postgres')
        wait_until(lambda: self.cluster.ask(host, 'SELECT 1'), f'{host} starts')

    def add_standby(self, host: str, how: str, servers: list[str]) -> None:
        """`servers` are those that run already."""
        primary = self.cluster.leader()
        name = f' application_name={host}' if 'application_name' in how else ''
        self.shell(host, f"pg_basebackup -d 'host={primary}{name}' -D data -R -c fast")
        self.start(host)
        written = self.cluster.ask(primary, 'SELECT pg_current_wal_lsn()')
        query = f"SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND flush_lsn >= '{written}'"
        self.wait(how, 'every standby has caught up', lambda: int(self.cluster.ask(primary, query)) == len(servers))

    def let_follow(self, member: str, primary: str, how: str) -> None:
        others = re.sub(r'\bhost=\S+', '', self.sql(member, 'SHOW primary_conninfo'))
        self.change(member, 'primary_conninfo', f'host={primary} {others}')
        self.wait(how, 'follow it', lambda: member in self.cluster.standbys())


def with_successor(names: str, old: str, new: str, how: str) -> str:
    """Returns a value of synchronous_standby_names after a move."""
    if stated := re.search(f"set {NAMES} to '(.*?)'", how):
        return stated[1]
    if old in names:
        return names.replace(old, new)
    return names.replace('(', f'({new}, ') if 'or else first' in how else names


class PostgresFixer(PostgresOperator):
    drills = [SYNCHRONOUS, SYNCHRONOUS.but('synchronous-standby-fails', then='kill b'), SYNCHRONOUS.but('synchronous-slowly'),
              HANDOVER, HANDOVER.but('handover-primary-fails', then='handover, kill leader'),
              HANDOVER.without('control-unnamed', 'application_name'),
              FixDrill('synchronous-pair', 'n1 | n2', service('postgres-streaming', 2, survive=DATA), 'kill b'),
              FixDrill('move', 'n1 n2 | n3', service('postgres-streaming', 2, survive=DATA, may_lose='1s'), 'kill a'),
              FixDrill('add', 'n1 | n2', service('postgres-streaming', 1, survive=DATA, may_lose='1s'), 'kill a'),
              FixDrill('move-synchronous', 'n1 n2 | n3', service('postgres-sync', 2, survive=DATA), 'kill a'),
              ADD, ADD.without('control-old-primary', 'must list its application_name'),
              FixDrill('list-all', THREE, service('postgres-sync', 2, 'standby', method='any'), 'handover, kill a', asks='kill n2'),
              FixDrill('two-standbys', 'n1 n2 | n3', service('postgres-sync', 3, survive=DATA), 'kill a'),
              FixDrill('commit', 'n1 | n2', service('postgres-sync', 2, survive=DATA, synchronous_commit='local'), 'kill a'),
              FixDrill('any', THREE, service('postgres-sync', 3, survive=['shared'], rto='10s'), 'kill n2',
                       sections={'shared': {'feed': {'members': ['n2']}}})]

    def ways(self) -> dict[str, Callable[[str], None]]:
        return {'set up a': self.change_members, 'give each server': self.list_servers,
                'raise the number': self.raise_number, 'use ANY': self.use_any, 'set synchronous_commit': self.wait_for_standbys,
                'on each server, raise wal_keep_size': lambda how: self.keep_wal(how, self.members)}

    def edit(self, member: str, setting: str, pattern: str, replacement: str) -> None:
        """Changes a part of the value that the server has now."""
        value = re.sub(pattern, replacement, self.sql(member, f'SHOW {setting}'), count=1)
        self.sql(member, f'ALTER SYSTEM SET {setting} = $${value}$$')

    def edit_names(self, how: str, pattern: str, replacement: str) -> None:
        for member in self.servers_named_in(how):
            self.edit(member, NAMES, pattern, replacement)
            if 'reload' in how:
                self.sql(member, 'SELECT pg_reload_conf()')
            if member == self.members[0]:
                self.dawdle()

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

    def change_members(self, how: str) -> None:
        for host in self.fix.hosts('add'):
            self.add_standby(host, how, self.members)
            self.members.append(host)
            if NAMES in how:
                self.edit_names(how, r'\)', f', {host})')
        for old, new in self.fix.moves():
            self.add_standby(new, how, self.members)
            self.members.append(new)
            for member in self.members if NAMES in how else []:
                self.change(member, NAMES, with_successor(self.sql(member, f'SHOW {NAMES}'), old, new, how))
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
        for member in [*others, old] if 'all others' in how else [old]:
            self.let_follow(member, new, how)
        if 'must list its application_name' in how and old not in self.sql(new, f'SHOW {NAMES}'):
            self.edit(old, 'primary_conninfo', '$', f' application_name={old}')
            self.edit_names('on each server, and reload', r'\)', f', {old})')
