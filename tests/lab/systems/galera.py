"""Galera: MariaDB servers, started as Debian does, and the arbitrator garbd."""
import fcntl
import glob
import os
import subprocess

import packages
from cluster import ballast, must, retry
from mysql_clients import MysqlClients
from network import DISK

SETTINGS = '''[mysqld]
user=mysql
datadir={disk}/data
tmpdir={disk}
socket={disk}/socket
pid-file={disk}/pid
bind-address=0.0.0.0
skip-name-resolve
binlog_format=ROW
innodb_autoinc_lock_mode=2
innodb_buffer_pool_size=32M
innodb_log_file_size=16M
innodb_flush_log_at_trx_commit={flush}
performance_schema=OFF
wsrep_on=ON
wsrep_provider=/usr/lib/galera/libgalera_smm.so
wsrep_cluster_name=lab
wsrep_cluster_address=gcomm://{members}
wsrep_node_name={member}
wsrep_node_address={address}
wsrep_sst_method=rsync
wsrep_provider_options="gcache.size=16M"
'''

# Programs end if they find no running cluster within 30 s, so they are started again.
# After a crash, 'galera_recovery' prints the position, without which a server copies all data.
SERVER = '''
trap 'kill $!; wait; exit' TERM
while :; do
    { position=$(galera_recovery --defaults-file=my.cnf) && exec mariadbd --defaults-file=my.cnf $position "$@"; } &
    wait
    shift $#
    sleep 1
done'''
ARBITER = '''
trap 'kill -INT $!; wait; exit' TERM
while :; do
    garbd --group lab --name "$1" --address "gcomm://$2" --workdir . &
    wait
    sleep 1
done'''


class Galera(MysqlClients):
    product = 'MariaDB with Galera'
    packages = ['mariadb-server', 'galera-4', 'galera-arbitrator-4', 'rsync', 'lsof', 'python3-pymysql']
    package = 'mariadb-server'
    systems = ['galera']
    parallel = 6
    export = 'galera'
    example = 'galera-3.yaml'
    asks_members = True
    log_ports = [4444, 4567, 4568]
    others = ['pxc_cluster_view', 'mysqlsh']
    longest = 30.0
    starting = 20.0
    boot = 180.0

    def start_all(self) -> None:
        self.arbiters = [name for roles in self.placement.roles.values() for name in roles if roles[name] == 'arbiter']
        self.servers = [name for name in self.machines if name not in self.arbiters]
        first, *others = self.servers
        # Kept for later clusters. Members with the same data start without copying that of another one.
        self.template = os.path.abspath(f'{self.machines[first].log}/../../../galera-{packages.version(self.package)}')
        with open(f'{self.template}.lock', 'w') as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not os.path.exists(self.template):
                self.make_template(first)
        for member in self.servers:
            self.install(member)
        self.start(first, '--wsrep-new-cluster')
        for member in [*others, *self.arbiters]:
            self.start(member)

    def make_template(self, member: str) -> None:
        data, script = f'{self.machines[member].disk}/data', f'{DISK}/keys.sql'
        with open(script, 'w') as file:
            file.write("CREATE DATABASE lab;\nCREATE TABLE lab.w (k VARCHAR(50) PRIMARY KEY);\n"
                       "FLUSH PRIVILEGES;\nGRANT ALL ON *.* TO root@'%';\n")
        subprocess.run(['mariadb-install-db', '--no-defaults', '--user=mysql', f'--datadir={data}', '--skip-test-db',
                        '--auth-root-authentication-method=normal', '--innodb-log-file-size=16M', f'--extra-file={script}'],
                       check=True, stdout=subprocess.DEVNULL)
        self.configure(member)
        self.start(member, '--wsrep-new-cluster')
        retry(lambda: self.close(self.connect(member, '')), self.boot, f'{member} did not start')
        self.stop(member)
        self.machines[member].end()
        subprocess.run(['cp', '-a', data, f'{self.template}.new'], check=True)
        os.rename(f'{self.template}.new', self.template)
        self.wipe(member)

    def install(self, member: str) -> None:
        subprocess.run(['cp', '-a', self.template, f'{self.machines[member].disk}/data'], check=True)
        self.configure(member)

    def configure(self, member: str) -> None:
        disk, service = self.machines[member].disk, next(iter(self.placement.services.values()))
        with open(f'{disk}/my.cnf', 'w') as file:
            file.write(SETTINGS.format(disk=disk, member=member, address=self.address(member), members=','.join(self.machines),
                                       flush=service.get('innodb_flush_log_at_trx_commit', 1)))

    def start(self, member: str, *options: str) -> None:
        if member in self.arbiters:
            others = ','.join(name for name in self.machines if name != member)
            self.machines[member].start('sh', '-c', ARBITER, 'sh', member, others)
        else:
            self.machines[member].start('sh', '-c', SERVER, 'sh', *options, user='mysql')

    def prepare(self) -> None:
        must(self.settled())

    def settled(self) -> bool:
        """Whether each server is in a component with all members that it reaches, and has the data."""
        running = {member for member in self.on() if self.machines[member].started}
        for member in running.intersection(self.servers):
            connection = self.connect(member, '')
            try:
                status = dict(self.query(connection, "SHOW STATUS LIKE 'wsrep%'"))
            finally:
                self.close(connection)
            if int(status['wsrep_cluster_size']) < len(running - self.machines[member].cuts):
                return False
            if status['wsrep_cluster_status'] == 'Primary' and status['wsrep_local_state_comment'] != 'Synced':
                return False
        return True

    def sign(self) -> str:
        """'garbd' if the arbiter is a cluster of its own, which no server can join."""
        for member in self.servers:
            with open(self.machines[member].log, 'rb') as log:
                if b'Group requested appl_proto_ver: 127' in log.read():
                    return 'garbd'
        return ''

    def variables(self) -> dict[str, str]:
        return {'MYSQL_HOST': self.on()[0]}

    # ---- clients ----

    def clients(self, shard: str) -> list[str]:
        return self.servers

    # ---- rolling restarts ----

    def positions(self, member: str) -> dict[str, int]:
        status = dict(self.ask(member, "SHOW STATUS LIKE 'wsrep%'"))
        must(status['wsrep_cluster_status'] == 'Primary' and status['wsrep_local_state_comment'] == 'Synced')
        return {'writesets': int(status['wsrep_last_committed'])}

    def write_ballast(self, member: str, count: int, size: int) -> None:
        connection = self.open(member, 60)
        self.query(connection, 'CREATE TABLE IF NOT EXISTS lab.ballast (k SERIAL PRIMARY KEY, v LONGTEXT)')
        for _ in range(count):
            self.query(connection, f"INSERT INTO lab.ballast (v) VALUES ('{ballast(size)}')")

    # ---- changes ----

    def remove(self, shard: str, member: str) -> None:
        self.stop(member)
        self.machines[member].end()

    def replace(self, members: list[str]) -> None:
        for member in members:
            self.wipe(member)
            if member not in self.arbiters:
                self.install(member)
                os.remove(f'{self.machines[member].disk}/data/grastate.dat')        # it copies all data
            self.start(member)

    def accept(self, shard: str) -> None:
        """Starts the cluster again from the member with the newest data."""
        members = self.on()
        for member in members:
            self.machines[member].end()
            for path in glob.glob(f'{self.machines[member].disk}/**/gvwstate.dat', recursive=True):
                os.remove(path)         # the component that it would restore
        positions = {}
        for member in members:
            if member in self.servers:
                said = self.machines[member].run('galera_recovery', '--defaults-file=my.cnf', user='mysql')
                positions[member] = int(said.rsplit(':', 1)[1])
        first = max(positions, key=lambda member: positions[member])
        state = f'{self.machines[first].disk}/data/grastate.dat'
        with open(state) as file:
            text = file.read()
        with open(state, 'w') as file:
            file.write(text.replace('safe_to_bootstrap: 0', 'safe_to_bootstrap: 1'))
        self.start(first, '--wsrep-new-cluster')
        for member in members:
            if member != first:
                self.start(member)
