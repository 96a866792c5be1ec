"""PostgreSQL without a failover manager: a move of the primary, and a dead primary or standby."""
import re
import shlex

from drill import service, wait_until
from fixes.postgres import NAMES, DefaultServers
from plan_drill import CI, PlanDrill, PlanFixer, Step, Way
from systems.postgres import PROGRAMS

SITES, DATA = 'n1 n3 | n2 n4', {'data': ['site']}
STREAMING, SYNC = service('postgres-streaming', 2, survive=DATA, may_lose='1s'), service('postgres-sync', 2, survive=DATA)
APART = {'apart_from': {'ci': 'host'}}


class Servers(DefaultServers):
    """They keep some WAL. Without that or slots, any checkpoint can strand a standby, and a base backup begins with one."""

    def configure(self, member: str) -> None:
        super().configure(member)
        with open(f'{self.machines[member].disk}/data/lab.conf', 'a') as file:
            file.write('wal_keep_size = 64MB\n')


class PostgresPlans(PlanFixer):
    cluster_type = Servers
    user = 'postgres'
    outage = 15.0       # nothing fails over
    drills = [PlanDrill('move-primary', SITES, {**STREAMING, **APART}, 'kill a', others=CI),
              PlanDrill('dead-primary', SITES, STREAMING, 'kill a', before='kill n1, promote'),
              PlanDrill('dead-standby', SITES, STREAMING, 'kill a', before='kill n2'),
              PlanDrill('add', 'n1 | n2', service('postgres-streaming', 1, survive=DATA, may_lose='1s'), 'kill a'),
              PlanDrill('move-synchronous-primary', SITES, {**SYNC, **APART}, 'kill leader-site', others=CI),
              PlanDrill('dead-synchronous-primary', SITES, SYNC, 'kill a', before='kill n1, promote'),
              PlanDrill('dead-synchronous-standby', SITES, SYNC, 'kill a', before='kill n2')]

    def set_up(self) -> None:
        self.lag = 1.0 if 'may_lose' in self.drill.service else 0.0
        self.names_before: str = self.cluster.names()

    def step_ways(self) -> dict[str, Way]:
        return {'set up a': self.add, 'then retire the old': self.retire}

    def sql(self, member: str, statement: str) -> str:
        return self.shell(member, f'psql -h {member} -Atc {shlex.quote(statement)}')

    def change(self, member: str, setting: str, value: str) -> None:
        self.sql(member, f'ALTER SYSTEM SET {setting} = $${value}$$')
        self.sql(member, 'SELECT pg_reload_conf()')

    def promote(self) -> None:
        """As `revive` says for the last server: it stops waiting for a standby."""
        [survivor] = self.running()
        self.sql(survivor, 'SELECT pg_promote()')
        self.change(survivor, NAMES, '')

    def start(self, host: str) -> None:
        machine = self.cluster.machines[host]
        machine.start(f'{PROGRAMS[0]}/postgres', '-D', 'data', '-k', machine.disk, user='postgres')
        wait_until(lambda: self.cluster.ask(host, 'SELECT 1'), f'{host} starts')

    def add(self, step: Step, how: str) -> None:
        name = f' application_name={step.new}' if 'application_name' in how else ''
        self.shell(step.new, f"pg_basebackup -d 'host={self.cluster.leader()}{name}' -D data -R -c fast")
        self.start(step.new)
        self.roles[step.new] = 'voter'
        if 'wait until' in how:
            wait_until(lambda: step.new in self.cluster.standbys(), f'{step.new} catches up')
        for member in self.running() if NAMES in how else []:
            names = self.names_before if 'as it was before' in how else self.sql(member, f'SHOW {NAMES}')
            self.change(member, NAMES, names.replace(step.old, step.new))

    def move_lead(self, step: Step, how: str) -> None:
        """Unless the text says who takes over, that is the survivor, as in the saved file."""
        new = self.fix.hosts_of('db')[0]
        if 'promote a synchronous standby' in how:
            new = self.sql(step.old, "SELECT application_name FROM pg_stat_replication WHERE sync_state = 'sync'")
        self.hold_writes('stop writes' in how)
        if 'wait until a standby has them all' in how:
            written = self.sql(step.old, 'SELECT pg_current_wal_lsn()')
            wait_until(lambda: self.sql(new, f"SELECT pg_last_wal_receive_lsn() >= '{written}'") == 't', f'{new} has all writes')
        self.cluster.stop(step.old)
        self.sql(new, 'SELECT pg_promote()')
        for member in self.running(step.old, new):
            self.change(member, 'primary_conninfo', re.sub(r'host=\S+', f'host={new}', self.sql(member, 'SHOW primary_conninfo')))
            wait_until(lambda: member in self.cluster.standbys(), f'{member} follows')
        self.hold_writes(False)

    def retire(self, step: Step, _how: str) -> None:
        self.cluster.stop(step.old)
        self.forget(step.old)
