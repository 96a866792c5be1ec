"""MySQL Group Replication with a single primary and its defaults. Members join the group when they start."""
import contextlib
import fcntl
import os

import packages
from cluster import must, retry
from mysql_clients import MysqlClients, pymysql
from network import DISK, run

SERVER = [f'{packages.CONDA}/bin/mysqld', '--no-defaults', '--user=root', '--innodb-redo-log-capacity=16M',
          '--innodb-use-native-aio=0', '--innodb-buffer-pool-size=32M']
FIRST_START = '''SET sql_log_bin=0;
CREATE USER root@'%', replicator@'%' IDENTIFIED BY 'lab';
GRANT ALL ON *.* TO root@'%', replicator@'%';
CREATE DATABASE lab;
CREATE TABLE lab.w (k VARCHAR(50) PRIMARY KEY);
'''
RECOVERY_USER = ("CHANGE REPLICATION SOURCE TO SOURCE_USER='replicator', SOURCE_PASSWORD='lab' "
                 "FOR CHANNEL 'group_replication_recovery'")
NO_JOIN = '--group-replication-start-on-boot=OFF'
READ_ONLY = '--super-read-only=ON'      # as MySQL Shell sets it: a member outside the group accepts no writes


class GroupReplication(MysqlClients):
    product = 'MySQL'
    packages = ['python3-pymysql']
    conda = ['conda-forge::mysql-server==9.6.0', 'conda-forge::mysql-client==9.6.0']
    package = 'conda-forge::mysql-server'
    systems = ['mysql-group-replication']
    parallel = 4
    memory = 1.8
    timeout = 2.0
    hold = 13.0
    longest = 40.0
    starting = 10.0
    boot = 180.0
    export = 'mysql'
    example = 'mysql-3.yaml'
    asks_members = True
    others = ['mysqlsh']

    def start_server(self, member: str, *options: str) -> None:
        machine = self.machines[member]
        with contextlib.suppress(FileNotFoundError):
            os.remove(f'{machine.disk}/socket.lock')    # as a reboot does
        seeds = ','.join(f'{self.address(other)}:33061' for other in self.machines)
        machine.start(*SERVER, f'--datadir={machine.disk}/data', f'--socket={machine.disk}/socket', '--mysqlx=0',
                      '--skip-name-resolve', '--max-connections=1000', '--max-connect-errors=1000000',
                      f'--server-id={machine.address.split(".")[-1]}', f'--report-host={member}',
                      '--gtid-mode=ON', '--enforce-gtid-consistency=ON', '--plugin-load-add=group_replication.so',
                      '--group-replication-group-name=aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa',
                      f'--group-replication-local-address={machine.address}:33061', f'--group-replication-group-seeds={seeds}',
                      '--group-replication-recovery-get-public-key=ON', *options)

    def start(self, member: str) -> None:
        self.start_server(member, READ_ONLY)

    def install_tools(self, directory: str) -> None:
        os.symlink(f'{packages.CONDA}/bin/mysql', f'{directory}/mysql')

    def variables(self) -> dict[str, str]:
        return {'MYSQL_HOST': self.on()[0]}

    def template(self) -> str:
        """A new data directory, which is kept for later clusters."""
        path = f'{packages.CONDA}/mysql-template'
        with open(f'{path}.lock', 'w') as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not os.path.exists(path):
                run(*SERVER, '--initialize-insecure', f'--datadir={DISK}/template')
                os.remove(f'{DISK}/template/auto.cnf')      # each server needs a UUID of its own
                run('mv', f'{DISK}/template', f'{path}.new')
                os.rename(f'{path}.new', path)
        return path

    def start_all(self) -> None:
        with open(f'{DISK}/first.sql', 'w') as file:
            file.write(FIRST_START)
        for member, machine in self.machines.items():
            run('cp', '-a', self.template(), f'{machine.disk}/data')
            self.start_server(member, NO_JOIN, f'--init-file={DISK}/first.sql')
        for member in self.machines:
            retry(lambda: self.ask(member, RECOVERY_USER), self.boot, f'{member} did not start')
        self.bootstrap(self.on()[0])

    def bootstrap(self, first: str) -> None:
        for statement in ('SET GLOBAL group_replication_bootstrap_group=ON', 'START GROUP_REPLICATION',
                          'SET GLOBAL group_replication_bootstrap_group=OFF'):
            self.ask(first, statement, self.boot)
        for member in self.on():
            if member != first:
                self.ask(member, 'START GROUP_REPLICATION', self.boot)

    def accept(self, shard: str) -> None:
        """Starts the group again from the member with the most transactions."""
        def writes_of(member: str) -> int:
            return int(retry(lambda: self.ask(member, 'SELECT COUNT(*) FROM lab.w'), self.boot, f'{member} did not start')[0][0])

        for member in self.on():
            self.machines[member].end()
            self.start_server(member, NO_JOIN, READ_ONLY)
        self.bootstrap(max(self.on(), key=writes_of))

    # ---- what the group knows ----

    def view(self, member: str) -> set[tuple[str, str]]:
        """The members that a member lists as online, with their roles."""
        try:
            return set(self.ask(member, 'SELECT member_host, member_role FROM performance_schema.replication_group_members '
                                        "WHERE member_state = 'ONLINE'"))
        except pymysql.Error:
            return set()

    def leader(self) -> str | None:
        """The primary that most members name. One that was expelled may not know yet."""
        named = [name for member in self.on() for name, role in self.view(member) if role == 'PRIMARY' and name in self.on()]
        return max(named, key=named.count) if named else None

    def settled(self) -> bool:
        leader = self.leader() or ''
        reached = set(self.on()) - self.machines[leader].cuts
        return {name for name, _ in self.view(leader)} == reached and not self.lists_others(leader, reached)

    def lists_others(self, member: str, reached: set[str]) -> bool:
        """Whether the group has yet to expel a member."""
        return len(self.ask(member, 'SELECT member_host FROM performance_schema.replication_group_members')) > len(reached)

    def prepare(self) -> None:
        must(self.settled())
