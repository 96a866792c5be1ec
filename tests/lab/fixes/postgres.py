"""PostgreSQL without a failover manager. It never drops a synchronous standby, so commits need a spare one."""
from collections.abc import Callable

from drill import service, wait_until
from fix_drill import FixDrill, Fixer
from systems.postgres import PROGRAMS, Postgres

DATA = {'data': ['site']}
THREE = 'n1 | n2 | n3'
SYNCHRONOUS = FixDrill('synchronous', THREE, service('postgres-streaming', 3, survive=DATA), 'kill a')


class PostgresFixer(Fixer):
    cluster_type = Postgres
    user = 'postgres'
    drills = [SYNCHRONOUS, SYNCHRONOUS.but('synchronous-standby-fails', then='kill b'),
              FixDrill('synchronous-pair', 'n1 | n2', service('postgres-streaming', 2, survive=DATA), 'kill b'),
              FixDrill('move', 'n1 n2 | n3', service('postgres-streaming', 2, survive=DATA, may_lose='1s'), 'kill a'),
              FixDrill('add', 'n1 | n2', service('postgres-streaming', 1, survive=DATA, may_lose='1s'), 'kill a'),
              FixDrill('move-synchronous', 'n1 n2 | n3', service('postgres-sync', 2, survive=DATA), 'kill a'),
              FixDrill('add-synchronous', THREE, service('postgres-sync', 2, method='any', survive={'reads': ['2 host']}), 'kill b'),
              FixDrill('list-all', THREE, service('postgres-sync', 2, 'standby', method='any'), 'kill b', asks='kill n2'),
              FixDrill('two-standbys', 'n1 n2 | n3', service('postgres-sync', 3, survive=DATA), 'kill a'),
              FixDrill('any', THREE, service('postgres-sync', 3, survive=['shared'], rto='10s'), 'kill n2',
                       sections={'shared': {'feed': {'members': ['n2']}}})]

    def ways(self) -> dict[str, Callable[[str], None]]:
        return {'set up a': self.change_members, 'pg_basebackup -R': self.change_members,
                **dict.fromkeys(['set synchronous_standby_names', 'list all standbys', 'raise the number', 'use ANY'], self.list_standbys)}

    def set_up(self) -> None:
        self.lag = 1.0 if 'may_lose' in self.drill.service else 0.0

    def list_standbys(self, _how: str) -> None:
        fixed = self.drill.fixed_placement(self.fix)['services']['db']
        for member in self.members:
            others = ', '.join(other for other in self.members if other != member)
            value = f'{fixed.get("method", "first").upper()} {fixed.get("copies", 2) - 1} ({others})'
            self.shell(member, f"""psql -h {member} -c "ALTER SYSTEM SET synchronous_standby_names = '{value}'" -c 'SELECT pg_reload_conf()'""")

    def add(self, host: str) -> None:
        machine = self.cluster.machines[host]
        self.shell(host, f"pg_basebackup -d 'host=n1 application_name={host}' -D data -R -c fast")
        machine.start(f'{PROGRAMS[0]}/postgres', '-D', 'data', '-k', machine.disk, user='postgres')
        query = f"SELECT state FROM pg_stat_replication WHERE application_name = '{host}'"
        wait_until(lambda: self.cluster.ask('n1', query) == 'streaming', f'{host} catches up')
        self.members.append(host)

    def change_members(self, how: str) -> None:
        retired = self.fix.hosts('move', 'from')
        for host in self.fix.hosts('move') + self.fix.hosts('add'):
            self.add(host)
        self.members = [member for member in self.members if member not in retired]
        if 'synchronous_standby_names' in how:
            self.list_standbys(how)
        for host in retired:
            self.cluster.stop(host)
