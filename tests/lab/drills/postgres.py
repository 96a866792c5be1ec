"""PostgreSQL without a manager. Standbys use replication slots, which only the old primary has."""
import re
import time

from drill import PATIENCE, Drill, Operator, RoundTrip, service, standard_drills, wait_until
from drill_records import texts_of
from instructions import Instructions
from systems.postgres import PROGRAMS, Postgres

WRITES_ALONE = {'busy': 8, 'overrun': 72}     # how often a primary without slots writes 16 MB while its standby is away


def drills_of(prefix: str, system: str, **settings: object) -> list[Drill]:
    two = Drill(f'{prefix}-two', service(system, 3, **settings), 'n1', lagging='n2')
    return [*standard_drills(Drill(f'{prefix}-one', service(system, 2, **settings), 'n1'), two, 'n3'),
            two.but(f'{prefix}-two-unapplied-crashed', unapplied='n3', crashed=True),
            two.but(f'{prefix}-two-far-behind', setup='far')]


def copy_command(text: Instructions, primary: str, member: str) -> str:
    return text.command('copy the primary', CONNINFO=f'host={primary} application_name={member}', DATA='data')


class Servers(Postgres):
    systems = ['postgres-streaming', 'postgres-sync']
    log_ports = [5432]

    def copy(self, member: str) -> None:
        """Makes a standby as an earlier recovery would have, which puts quotes into its primary_conninfo."""
        wait_until(lambda: self.leader() == self.primary, f'{self.primary} leads')
        rejoin = texts_of(self.settings()['system'])['rejoin']
        command = copy_command(Instructions(rejoin, rejoin.splitlines()), self.primary, member)
        self.machines[member].run('bash', '-c', command, user='postgres', env={'HOME': self.machines[member].disk}, timeout=PATIENCE)


class DatabaseOperator(Operator):
    """What is the same with Patroni."""
    user = 'postgres'
    going_on = 1.0

    def variables(self, member: str) -> dict[str, str]:
        return {'PGHOST': self.disk(member)}

    def wait_for_server(self, member: str) -> None:
        wait_until(lambda: self.cluster.ask(member, 'SELECT 1'), f'{member} starts')

    def position(self, member: str) -> int:
        before, now = None, self.shell(member, self.position_command)
        while now != before:
            time.sleep(3)
            before, now = now, self.shell(member, self.position_command)
        return int(now)

    def let_replay(self, member: str, text: Instructions) -> None:
        self.run(member, text, 'replay all')

    def follow_freshest(self, text: Instructions) -> None:
        for member in self.survivors:
            self.wait_for_server(member)
            self.let_replay(member, text)
        self.position_command: str = text.command('stops growing')
        self.choose(self.position)

    def wait_for_backlog(self, text: Instructions) -> None:
        command = text.command("stop the clients' writes")
        self.stop_writes()
        wait_until(lambda: f'{self.chosen}|0' in self.shell(self.former, command).split(), f'{self.chosen} catches up')

    def follow_catch_up(self, text: Instructions) -> None:
        self.wait_for_backlog(text)
        text.follow('only then')
        self.shut_down_old_site()


class PostgresOperator(DatabaseOperator):
    cluster_type = Servers
    next_plan = 'kill n1'
    caught_up: tuple[str, ...] = ()     # absent standbys that need no rebuild
    drills = [*drills_of('async', 'postgres-streaming'), *drills_of('sync', 'postgres-sync', method='any'),
              Drill('sync-first', service('postgres-sync', 2, 'standby'), 'n1', lagging='n3'),
              Drill('sync-primary-alone', service('postgres-sync', 2), 'n2'),
              *Drill('sync-alone-busy', service('postgres-sync', 2), 'n2', setup='busy').times(2),
              *Drill('sync-after-alone', service('postgres-sync', 2), 'n1', setup='ran-alone',
                     after='kill n2 then promote db then kill n1 then heal n2').times(2),
              *Drill('sync-alone-too-long', service('postgres-sync', 2), 'n2', setup='overrun').times(2),
              Drill('sync-fewer', service('postgres-sync', 3, copies=3), 'n3', restarted=True),
              Drill('sync-promote-fewer', service('postgres-sync', 3, copies=3), 'n1'),
              Drill('sync-enlist', service('postgres-sync', 2, 'standby'), 'n2', lagging='n3'),
              *RoundTrip('round-trip', service('postgres-streaming', 3), 'n1').times(3)]

    def configure(self, member: str, setting: str) -> None:
        self.shell(member, f'psql -c "ALTER SYSTEM SET {setting}" -c "SELECT pg_reload_conf()"')

    def set_up(self) -> None:
        for member in self.roles:
            self.wait_for_server(member)
            self.configure(member, 'wal_keep_size = 0')       # the default
            if member != 'n1' and self.drill.setup not in WRITES_ALONE:
                self.cluster.ask('n1', f"SELECT pg_create_physical_replication_slot('{member}', true)")
                self.configure(member, f'primary_slot_name = {member}')

    def hold_back(self, member: str) -> None:
        self.configure(member, "recovery_min_apply_delay = '1h'")

    def before_loss(self) -> None:
        """In the setup 'far', n3 removes the WAL that n2 lacks. In 'ran-alone', n1 has gone on without n2."""
        if self.drill.setup == 'ran-alone':
            self.stop('n2')
            self.configure('n1', "synchronous_standby_names = ''")
        for _ in range(4 if self.drill.setup == 'far' else 0):
            self.shell('n1', 'psql -c "SELECT pg_switch_wal()" -c CHECKPOINT')
            time.sleep(2)
            self.shell('n3', 'psql -c CHECKPOINT')

    def after_loss(self) -> None:
        if self.drill.setup == 'ran-alone':
            self.start('n2')

    def start(self, member: str) -> None:
        self.cluster.machines[member].start(f'{PROGRAMS[0]}/postgres', '-D', 'data', '-k', self.disk(member), user='postgres')
        self.wait_for_server(member)

    def lacks_wal(self, member: str) -> bool:
        with open(self.cluster.machines[member].log) as log:
            return 'has already been removed' in log.read().rpartition('starting PostgreSQL')[2]

    def follow_promote(self, text: Instructions) -> None:
        self.run(self.chosen, text, 'this much WAL')
        for member in self.other_survivors():
            connection = self.run(member, text, 'show its CONNINFO')
            self.run(member, text, 'set it there again', CONNINFO=re.sub(r'host=\S+', f'host={self.chosen}', connection))
            text.follow('wait until their numbers')
            wait_until(lambda: self.lacks_wal(member) or self.position(member) >= self.position(self.chosen), f'{member} catches up')
            if self.lacks_wal(member):
                self.stop(member)
                self.survivors.remove(member)
                self.old.append(member)
        self.run(self.chosen, text, 'promote the freshest')
        if text.says('list the standbys'):
            self.choose_standbys(text, 1)
        text.follow('send clients')

    def choose_standbys(self, text: Instructions, count: int) -> None:
        command = text.command('list the standbys')
        wait_until(lambda: sorted(self.shell(self.chosen, command).split()) == self.other_survivors(), 'the survivors follow')
        if names := self.shell(self.chosen, command).split():
            self.run(self.chosen, text, 'let commits wait', COUNT=count, NAMES=', '.join(names))
        else:
            self.shell(self.chosen, text.command('leave the value empty').replace('ANY COUNT (NAMES)', ''))

    def follow_enlist(self, text: Instructions) -> None:
        self.run(self.chosen, text, 'this much WAL')
        self.choose_standbys(text, 1)

    def follow_lower(self, text: Instructions) -> None:
        if text.says('this much WAL'):
            self.run(self.chosen, text, 'this much WAL')
        if text.says('list the standbys'):
            self.choose_standbys(text, len(self.other_survivors()))
        else:
            self.run(self.chosen, text, 'stop waiting')

    def follow_absent(self, text: Instructions) -> None:
        for _ in range(WRITES_ALONE.get(self.drill.setup, 0)):
            self.shell(self.chosen, '''psql -c "SELECT pg_logical_emit_message(true, '', repeat('x', 1 << 24))" -c CHECKPOINT''')
        for member in self.old:
            text.follow('start each absent standby')
            self.start(member)
            wait_until(lambda: self.lacks_wal(member) or member in self.cluster.standbys(), f'{member} connects')
            if self.lacks_wal(member) != (self.drill.setup == 'overrun'):
                raise RuntimeError('the primary has not kept the WAL that the plan promises')
            if self.lacks_wal(member):
                self.stop(member)
            else:
                self.caught_up += (member,)

    def follow_rejoin(self, text: Instructions) -> None:
        for member in sorted(set(self.old) - set(self.caught_up)):
            text.follow('move the data directory aside')
            self.move_aside(member, 'data')
            self.shell(member, copy_command(text, self.chosen, member))
            self.run(member, text, 'slot', DATA='data')
            command = text.command('start it')
            self.start(member)
            wait_until(lambda: f'{member}|streaming' in self.shell(self.chosen, command), f'{member} streams')

    def voters(self) -> list[str]:
        return [member for member, role in self.roles.items() if role == 'voter']

    def copies(self) -> int:
        return int(self.drill.service.get('copies', 2)) if self.drill.service['system'] == 'postgres-sync' else 1

    def wait_for_standbys(self) -> None:
        wait_until(lambda: self.cluster.standbys() == set(self.roles) - {self.chosen}, 'all standbys stream')

    def follow_raise(self, text: Instructions) -> None:
        self.wait_for_standbys()
        for member in self.roles:
            self.run(member, text, 'restore the original', METHOD=self.drill.service.get('method', 'first').upper(),
                     COUNT=self.copies() - 1, NAMES=', '.join(self.voters()))
        unwanted = {f'{member}|async' for member in self.voters()}
        wait_until(lambda: unwanted.isdisjoint(self.run(self.chosen, text, 'none of those').split()), 'the setting applies')

    def check_quorum(self) -> None:
        """Shuts down each standby in turn. Commits must wait exactly if too few synchronous ones are left."""
        for member in sorted(set(self.roles) - {self.chosen}):
            self.stop(member)
            is_spare = len({*self.voters(), self.chosen} - {member}) >= self.copies()
            if self.accepts_write(self.chosen, 60 if is_spare else 5) != is_spare:
                raise RuntimeError(f'without {member}, commits {"wait" if is_spare else "do not wait"}')
            self.start(member)
            self.wait_for_standbys()

    def next_to_fail(self) -> list[str]:
        return [self.chosen]
