"""PostgreSQL without a failover manager: a move of the primary, and a dead primary or standby."""
from drill import service
from fix_drill import Fixer
from fixes.postgres import NAMES, PostgresOperator, with_successor
from plan_drill import CI, PlanDrill, PlanFixer, Step, Way

SITES, DATA = 'n1 n3 | n2 n4', {'data': ['site']}
STREAMING, SYNC = service('postgres-streaming', 2, survive=DATA, may_lose='1s'), service('postgres-sync', 2, survive=DATA)
APART = {'apart_from': {'ci': 'host'}}
NAMED = {**SYNC, NAMES: 'FIRST 1 (n2)'}
THREE_NAMED = {**service('postgres-sync', 3, survive=DATA), NAMES: 'FIRST 1 (n2, n3)'}
BUSY = PlanDrill('move-busy-primary', SITES, {**STREAMING, **APART}, 'kill a', others=CI)
MOVE_SYNC = PlanDrill('move-synchronous-primary', SITES, {**SYNC, **APART}, 'kill leader-site', others=CI)


class PostgresPlans(PostgresOperator, PlanFixer):
    outage = 15.0       # nothing fails over
    drills = [PlanDrill('move-primary', SITES, {**STREAMING, **APART}, 'kill a', others=CI),
              PlanDrill('dead-primary', SITES, STREAMING, 'kill a', before='kill n1, promote'),
              PlanDrill('dead-standby', SITES, STREAMING, 'kill a', before='kill n2'),
              PlanDrill('add', 'n1 | n2', service('postgres-streaming', 1, survive=DATA, may_lose='1s'), 'kill a'),
              BUSY, BUSY.without('control-wal', 'raise wal_keep_size'),
              MOVE_SYNC, MOVE_SYNC.without('control-primary-unlisted', 'or else first'),
              MOVE_SYNC.but('move-named-primary', service={**NAMED, **APART}),
              PlanDrill('move-named-primary-of-three', 'n1 n4 | n2 | n3', {**THREE_NAMED, **APART}, 'kill a', others=CI),
              PlanDrill('move-named-standby', 'n1 n2 | n3', NAMED, 'kill a'),
              PlanDrill('add-named', 'n1 | n2 | n3', {**NAMED, 'survive': {'data': ['2 host']}, 'rpo': '1s'}, 'kill c'),
              PlanDrill('dead-named-primary', SITES, NAMED, 'kill a', before='kill n1, promote'),
              PlanDrill('dead-named-standby', SITES, NAMED, 'kill a', before='kill n2'),
              PlanDrill('dead-synchronous-primary', SITES, SYNC, 'kill a', before='kill n1, promote'),
              PlanDrill('dead-synchronous-standby', SITES, SYNC, 'kill a', before='kill n2')]

    def set_up(self) -> None:
        super().set_up()
        if len(self.members) > 2:
            self.outage = Fixer.outage      # commits wait for a silent standby until wal_sender_timeout
        self.names_before: str = self.cluster.names()

    def step_ways(self) -> dict[str, Way]:
        return {'on each server, raise wal_keep_size': lambda _, how: self.keep_wal(how, self.running()), 'set up a': self.add,
                'keep the failed server': self.add, 'then retire the old': self.retire}

    def promote(self) -> None:
        """As `revive` says for the last server: it stops waiting for a standby."""
        [survivor] = self.running()
        self.sql(survivor, 'SELECT pg_promote()')
        self.change(survivor, NAMES, '')

    def let_standby_fall_behind(self) -> None:
        """A job writes more than the link to n2 carries."""
        self.cluster.machines['n2'].limit_input([5432], '8mbit')
        self.cluster.write_ballast('n1', 20, 10**6)

    def add(self, step: Step, how: str) -> None:
        if self.drill.name in (BUSY.name, 'control-wal'):
            self.let_standby_fall_behind()
        self.add_standby(step.new, how, self.running())
        self.roles[step.new] = 'voter'
        for member in self.running() if 'on each server' in how else []:
            names = self.names_before if 'as it was before' in how else self.sql(member, f'SHOW {NAMES}')
            self.change(member, NAMES, with_successor(names, step.old, step.new, how))

    def move_lead(self, step: Step, how: str) -> None:
        """Unless the text says who takes over, that is the survivor, as in the saved file."""
        new = self.fix.hosts_of('db')[0]
        if 'promote a synchronous standby' in how:
            new = self.sql(step.old, "SELECT application_name FROM pg_stat_replication WHERE sync_state = 'sync'")
        self.hold_writes('stop writes' in how)
        written = self.sql(step.old, 'SELECT pg_current_wal_lsn()')
        self.wait(how, 'until a standby has them all', lambda: self.sql(new, f"SELECT pg_last_wal_receive_lsn() >= '{written}'") == 't')
        self.cluster.stop(step.old)
        self.sql(new, 'SELECT pg_promote()')
        for member in self.running(step.old, new):
            self.let_follow(member, new, how)
        self.hold_writes(False)

    def retire(self, step: Step, _how: str) -> None:
        self.cluster.stop(step.old)
        self.forget(step.old)
