"""MySQL with GTIDs, read-only replicas and relay_log_recovery, replicating asynchronously or semi-synchronously."""
import contextlib
import os
import re
import shlex
import socket

import packages
from cluster import ballast, must
from drill import Drill, Operator, RoundTrip, install_tool, service, standard_drills, wait_until
from instructions import Instructions
from network import DISK, run
from systems.mysql import FIRST_START, SERVER, GroupReplication

SETTINGS = '''[mysqld]
datadir={disk}/data
socket={disk}/socket
tmpdir={disk}
server-id={number}
mysqlx=0
skip-name-resolve
gtid-mode=ON
enforce-gtid-consistency=ON
relay-log-recovery=ON
'''
SEMISYNC = '''plugin-load="semisync_source.so;semisync_replica.so"
rpl-semi-sync-source-timeout=1000000000
'''
FOLLOW = ("CHANGE REPLICATION SOURCE TO SOURCE_HOST='n1', SOURCE_USER='replicator', SOURCE_PASSWORD='lab', "
          'SOURCE_AUTO_POSITION=1, GET_SOURCE_PUBLIC_KEY=1')
NO_FALLBACK = {'timeout': 'never', 'failover': 'operator'}
OWN_TIMEOUT = '77'      # a persisted setting that a rebuild must keep
ROUND_TRIP = RoundTrip('round-trip', service('mysql-async', 3), 'n1')


class Replication(GroupReplication):
    """The same packages and clients, without a group."""
    systems = ['mysql-async', 'mysql-semisync']
    log_ports = [3306]

    def start(self, member: str, *options: str) -> None:
        machine = self.machines[member]
        with contextlib.suppress(FileNotFoundError):
            os.remove(f'{machine.disk}/socket.lock')
        if not os.path.exists(f'{machine.disk}/data'):
            run('cp', '-a', self.template(), f'{machine.disk}/data')
        server = [word.replace('--no-defaults', f'--defaults-file={machine.disk}/my.cnf') for word in SERVER]
        machine.start(*server, *options)
        wait_until(lambda: machine.run(f'{packages.CONDA}/bin/mysql', '--no-defaults', '-S', 'socket', '-e', 'SELECT 1'), f'{member} starts')

    def start_all(self) -> None:
        settings = self.own_service()
        is_semisync = settings['system'] == 'mysql-semisync'
        with open(f'{DISK}/first.sql', 'w') as file:
            file.write(FIRST_START)
        for member, role in self.placement.roles['db'].items():
            disk = self.machines[member].disk
            with open(f'{disk}/my.cnf', 'w') as file:
                file.write(SETTINGS.format(disk=disk, number=member[1:]) + SEMISYNC * is_semisync)
            self.start(member, f'--init-file={DISK}/first.sql')
            self.ask(member, f'SET PERSIST net_read_timeout={OWN_TIMEOUT}')
            if is_semisync and role == 'voter':
                self.ask(member, f'SET PERSIST rpl_semi_sync_{"source" if member == "n1" else "replica"}_enabled=ON, '
                                 f'rpl_semi_sync_source_wait_for_replica_count={settings.get("copies", 2) - 1}')
            if member != 'n1':
                for statement in 'SET PERSIST super_read_only=ON', FOLLOW, 'START REPLICA':
                    self.ask(member, statement, self.boot)

    def write_ballast(self, member: str, count: int, size: int) -> None:
        self.ask(member, 'CREATE TABLE lab.ballast (value LONGTEXT)')
        for _ in range(count):
            self.ask(member, f"INSERT INTO lab.ballast VALUES ('{ballast(size)}')")

    def prepare(self) -> None:
        must(len(self.ask('n1', 'SHOW REPLICAS')) == len(self.machines) - 1)


def drills_of(prefix: str, system: str, **settings: object) -> list[Drill]:
    return standard_drills(Drill(f'{prefix}-one', service(system, 2, **settings), 'n1'),
                           Drill(f'{prefix}-two', service(system, 3, **settings), 'n1', lagging='n2'), 'n3')


class MysqlOperator(Operator):
    cluster_type = Replication
    going_on = 1.0
    drills = [*drills_of('async', 'mysql-async'), *drills_of('semisync', 'mysql-semisync', **NO_FALLBACK),
              Drill('control', service('mysql-async', 3), 'n1', lagging='n2', is_control=True),
              *Drill('semisync-source-alone', service('mysql-semisync', 2, **NO_FALLBACK), 'n2').times(2),
              Drill('semisync-fewer', service('mysql-semisync', 3, copies=3, **NO_FALLBACK), 'n3'),
              Drill('semisync-enlist', service('mysql-semisync', 2, 'standby', **NO_FALLBACK), 'n2', lagging='n3'),
              *ROUND_TRIP.times(3), ROUND_TRIP.but('round-trip-control', is_control=True)]

    def set_up(self) -> None:
        for tool in 'mysql', 'mysqldump':
            install_tool(tool, f'exec {packages.CONDA}/bin/{tool} --no-defaults -u root "$@"')

    def variables(self, member: str) -> dict[str, str]:
        return {'MYSQL_UNIX_PORT': f'{self.disk(member)}/socket'}

    def sql(self, member: str, text: Instructions, phrase: str, **words: object) -> str:
        return self.shell(member, f'mysql -N -e {shlex.quote(text.command(phrase, HOST=self.chosen, **words))}')

    def wait_for_replication(self, member: str, text: Instructions, phrase: str) -> None:
        command = f'mysql --vertical -e {shlex.quote(text.command(phrase))}'
        expected = {'Replica_IO_Running: Yes', 'Replica_SQL_Running: Yes', 'Seconds_Behind_Source: 0'}
        wait_until(lambda: expected <= set(map(str.strip, self.shell(member, command).splitlines())), f'{member} replicates')

    def wait_for_semisync(self, text: Instructions, replicas: int) -> None:
        expected = {'Rpl_semi_sync_source_status\tON', f'Rpl_semi_sync_source_clients\t{replicas}'}
        wait_until(lambda: expected <= set(self.sql(self.chosen, text, 'its status is ON').splitlines()), 'the replicas acknowledge')

    def accepts_clients(self, member: str) -> bool:
        with socket.socket() as client:
            return client.connect_ex((self.cluster.address(member), 3306)) == 0

    def hold_back(self, member: str) -> None:
        self.cluster.ask(member, 'STOP REPLICA SQL_THREAD', 60)

    def follow_catch_up(self, text: Instructions) -> None:
        executed = self.sql(self.former, text, 'stop writes there')
        must(self.sql(self.chosen, text, 'the result 0', GTIDS=executed) == '0')
        text.follow('only then')
        self.shut_down_old_site()

    def follow_prepare(self, text: Instructions) -> None:
        self.preparation = text

    def start_survivor(self, member: str) -> None:
        """Unapplied writes stay that way."""
        self.cluster.start(member, self.preparation.command('a stopped survivor'), *['--skip-replica-start'] * bool(self.drill.unapplied))

    def follow_freshest(self, text: Instructions) -> None:
        def transactions(member: str) -> int:
            ranges = re.findall(r':(\d+)-(\d+)', self.sql(member, text, 'applied or received'))
            return sum(int(last) - int(first) + 1 for first, last in ranges)
        self.choose(transactions)

    def check_plugins(self, member: str, text: Instructions) -> None:
        must(sorted(self.sql(member, text, 'the replica plugin').split()) == ['rpl_semi_sync_replica', 'rpl_semi_sync_source'])

    def follow_promote(self, text: Instructions) -> None:
        must(self.sql(self.chosen, text, 'only if this is ON') == 'ON')
        for member in self.survivors if text.says('plugin') else []:
            self.check_plugins(member, text)
        must(self.sql(self.chosen, text, 'apply the relay log') == '0')
        self.sql(self.chosen, text, 'forget the old source')
        for member in self.other_survivors():
            self.sql(member, text, 'point each other survivor')
            if text.says('acknowledge'):
                self.sql(member, text, 'acknowledge commits')
            self.wait_for_replication(member, text, 'Replica_IO_Running')
        if text.says('acknowledge') and self.other_survivors():
            self.sql(self.chosen, text, 'wait for them')
            self.wait_for_semisync(text, len(self.other_survivors()))
        self.sql(self.chosen, text, 'accept writes')

    def follow_enlist(self, text: Instructions) -> None:
        for member in self.other_survivors():
            self.check_plugins(member, text)
            self.sql(member, text, 'acknowledge commits')

    def follow_lower(self, text: Instructions) -> None:
        if count := len(self.other_survivors()):
            self.sql(self.chosen, text, 'wait for that many', COUNT=count)
        else:
            self.sql(self.chosen, text, 'commit alone')

    def follow_rejoin(self, text: Instructions) -> None:
        for member in self.old:
            with open(f'{self.disk(member)}/data/mysqld-auto.cnf') as file:
                [timeout] = re.findall(r'"net_read_timeout":\s*\{\s*"Value":\s*"(\d+)"', file.read())
            self.move_aside(member, 'data')
            self.cluster.start(member, text.command('aside'))
            self.run(member, text, 'load the source', HOST=self.chosen)
            text.follow('your own SET PERSIST')
            self.shell(member, f'mysql -e "SET PERSIST net_read_timeout={timeout}"')
            if text.says('acknowledge'):
                self.sql(member, text, 'acknowledge')
            self.sql(member, text, 'make it a replica', USER='replicator', PASSWORD='lab')
            self.wait_for_replication(member, text, 'Replica_IO_Running')
            must(not self.accepts_clients(member))
            self.stop(member)
            self.start(member)
            self.wait_for_replication(member, text, 'restart it without')
            must(self.accepts_clients(member))
            must(self.shell(member, 'mysql -N -e "SELECT @@net_read_timeout"') == OWN_TIMEOUT)

    def check_quorum(self) -> None:
        """A semi-synchronous source must not commit without its replicas."""
        if self.drill.service['system'] != 'mysql-semisync':
            return
        for member in set(self.roles) - {self.chosen}:
            self.stop(member)
        if self.accepts_write(self.chosen, 5):
            raise RuntimeError('the source commits alone')

    def follow_raise(self, text: Instructions) -> None:
        for member in self.old:
            if not self.accepts_clients(member):        # no promotion, so nothing has rebuilt and started it
                self.start(member)
        self.sql(self.chosen, text, 'the original COUNT', COUNT=self.drill.service.get('copies', 2) - 1)
        self.wait_for_semisync(text, len(self.other_survivors() + self.old))
