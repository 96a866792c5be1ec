"""PostgreSQL without a manager. Standbys use replication slots, which only the old primary has."""
import re
import time

from drill import Drill, Operator, service, standard_drills, wait_until
from instructions import Instructions
from systems.postgres import PROGRAMS, Postgres


def drills_of(prefix: str, system: str, **settings: object) -> list[Drill]:
    two = Drill(f'{prefix}-two', service(system, 3, **settings), 'n1', lagging='n2')
    return [*standard_drills(Drill(f'{prefix}-one', service(system, 2, **settings), 'n1'), two, 'n3'),
            two.but(f'{prefix}-two-unapplied-crashed', unapplied='n3', crashed=True),
            two.but(f'{prefix}-two-far-behind', setup='far')]


class Servers(Postgres):
    systems = ['postgres-streaming', 'postgres-sync']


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


class PostgresOperator(DatabaseOperator):
    cluster_type = Servers
    drills = [*drills_of('async', 'postgres-streaming'), *drills_of('sync', 'postgres-sync', method='any'),
              Drill('sync-first', service('postgres-sync', 2, 'standby'), 'n1', lagging='n3'),
              Drill('sync-primary-alone', service('postgres-sync', 2), 'n2'),
              Drill('sync-fewer', service('postgres-sync', 3, copies=3), 'n3', restarted=True),
              Drill('sync-enlist', service('postgres-sync', 2, 'standby'), 'n2', lagging='n3')]

    def configure(self, member: str, setting: str) -> None:
        self.shell(member, f'psql -c "ALTER SYSTEM SET {setting}" -c "SELECT pg_reload_conf()"')

    def set_up(self) -> None:
        for member in self.roles:
            self.wait_for_server(member)
            self.configure(member, 'wal_keep_size = 0')       # the default
            if member != 'n1':
                self.cluster.ask('n1', f"SELECT pg_create_physical_replication_slot('{member}', true)")
                self.configure(member, f'primary_slot_name = {member}')

    def hold_back(self, member: str) -> None:
        self.configure(member, "recovery_min_apply_delay = '1h'")

    def before_loss(self) -> None:
        """In the setup 'far', n3 removes the WAL that n2 lacks."""
        for _ in range(4 if self.drill.setup == 'far' else 0):
            self.shell('n1', 'psql -c "SELECT pg_switch_wal()" -c CHECKPOINT')
            time.sleep(2)
            self.shell('n3', 'psql -c CHECKPOINT')

    def start(self, member: str) -> None:
        self.cluster.machines[member].start(f'{PROGRAMS[0]}/postgres', '-D', 'data', '-k', self.disk(member), user='postgres')
        self.wait_for_server(member)

    def lacks_wal(self, member: str) -> bool:
        with open(self.cluster.machines[member].log) as log:
            return 'has already been removed' in log.read()

    def follow_promote(self, text: Instructions) -> None:
        self.run(self.chosen, text, 'this much WAL')
        for member in self.other_survivors():
            connection = self.run(member, text, 'show its connection')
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
            self.run(self.chosen, text, 'if there are none')

    def follow_enlist(self, text: Instructions) -> None:
        self.choose_standbys(text, 1)

    def follow_lower(self, text: Instructions) -> None:
        self.choose_standbys(text, len(self.other_survivors()))

    def follow_rejoin(self, text: Instructions) -> None:
        for member in self.old:
            text.follow('move the data directory aside')
            self.move_aside(member, 'data')
            self.run(member, text, 'copy the primary', CONNINFO=f'host={self.chosen} application_name={member}', DATA='data')
            self.run(member, text, 'slot', DATA='data')
            command = text.command('start it')
            self.start(member)
            wait_until(lambda: f'{member}|streaming' in self.shell(self.chosen, command), f'{member} streams')
