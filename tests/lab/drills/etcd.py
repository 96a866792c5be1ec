"""etcd. A survivor with unapplied writes has them in its log, and crashes before they reach its database."""
import os
import re
import shutil
import time

import packages
from cluster import retry
from drill import PATIENCE, Drill, Operator, RoundTrip, service, wait_until
from instructions import Instructions
from network import DISK
from systems.etcd import CurrentEtcd, Etcd

FILE = f'{DISK}/snapshot.db'
ONE = Drill('one', service('etcd', 3), 'n1 n2')
TWO = Drill('two', service('etcd', 5), 'n1 n2 n3', lagging='n4')
BACKUP = Drill('backup', service('etcd', 3, 'backup'), 'n1 n2 n3', after='kill n1 n2 n3 then replace n1 n2 n3')
ROUND_TRIP = RoundTrip('round-trip', service('etcd', 3, 'backup', every='10s'), 'n1 n2 n3', west='n4 n5', promotes_again=False)


class EtcdOperator(Operator):
    cluster_type = Etcd
    drills = [ONE, ONE.but('one-restarted', restarted=True), ONE.but('one-unapplied', unapplied='n3', crashed=True, setup='same-urls'),
              TWO, TWO.but('two-restarted', restarted=True), TWO.but('two-unapplied', unapplied='n5', crashed=True, setup='same-urls'),
              ONE.but('control-other-urls', unapplied='n3', crashed=True, is_control=True),
              TWO.but('control', is_control=True), Drill('learner', service('etcd', 3, 'learner'), 'n1 n2', lagging='n3'), BACKUP,
              *Drill('survivor-before-backup', service('etcd', 3, 'backup', every='24h', rpo='24h'), 'n1 n2').times(2),
              *ROUND_TRIP.times(3)]

    def variables(self, member: str) -> dict[str, str]:
        return {'ETCDCTL_ENDPOINTS': f'{self.cluster.address(member)}:2379'}

    def shell(self, member: str, command: str) -> str:
        return super().shell(member, command if self.cluster.is_current else command.replace('etcdutl', 'etcdctl'))

    def url(self, member: str) -> str:
        return f'http://{self.cluster.address(member)}:2380'

    def keys_on(self, member: str) -> set[str]:
        return set(self.shell(member, 'etcdctl get w/ --prefix --keys-only --consistency s').replace('w/', '').split())

    def hold_back(self, member: str) -> None:
        self.stop(member)
        self.cluster.start(member, '--backend-batch-interval=1h')
        wait_until(lambda: self.read(member), f'{member} starts')

    def has_held_back(self, member: str, keys: set[str]) -> bool:
        with open(f'{self.disk(member)}/data/member/snap/db', 'rb') as file:
            return max(keys).encode() not in file.read()

    def before_loss(self) -> None:
        if not self.survivors:
            self.shell(self.cluster.leader(), f'etcdctl snapshot save {FILE}')

    def count_elections(self, member: str) -> int:
        with open(self.cluster.machines[member].log) as log:
            return log.read().count('starting a new election')

    def start_survivor(self, member: str) -> None:
        self.start(member)
        time.sleep(2)

    def follow_prepare(self, text: Instructions) -> None:
        text.follow('has crashed')
        for member in self.survivors if self.drill.crashed else []:
            before = self.count_elections(member)
            wait_until(lambda: self.count_elections(member) > before, f'{member} logs an election')
        text.follow('a restore drops')
        if self.drill.setup == 'same-urls':
            self.commit_last_writes(text)

    def commit_last_writes(self, text: Instructions) -> None:
        stand_ins = self.old[:len(self.roles) // 2 + 1 - len(self.survivors)]
        for member in stand_ins:
            self.cluster.machines[member].turn_on()
            time.sleep(5)       # for its network
            self.cluster.start(member, '--data-dir', 'empty', *text.command('if you can reuse').split())
        for member in self.survivors:
            retry(lambda: self.run(member, text, 'each survivor is healthy'), PATIENCE, f'{member} is healthy')
        for member in stand_ins:
            self.cluster.machines[member].turn_off()

    def follow_freshest(self, text: Instructions) -> None:
        def revision(member: str) -> int:
            self.stop(member)
            return int(self.run(member, text, 'highest revision', DATA='data').splitlines()[3].split()[3])
        self.choose(revision)

    def follow_force(self, text: Instructions) -> None:
        text.follow('all survivors stopped')
        for member in self.survivors:
            self.stop(member)
        shutil.copy(f'{self.disk(self.chosen)}/data/member/snap/db', FILE)
        self.restore(text)

    def follow_restore(self, text: Instructions) -> None:
        text.follow('the same snapshot')
        self.survivors, self.old = (self.new_homes, self.old) if self.new_homes else (self.old, [])
        self.chosen = self.survivors[0]
        for member in self.survivors:
            self.cluster.machines[member].turn_on()
            self.cluster.initial[member], self.cluster.state[member] = self.cluster.urls(self.survivors), 'new'
        self.restore(text)

    def restore(self, text: Instructions) -> None:
        for member in self.survivors:
            command = text.command('restore FILE', FILE=FILE, DATA='data', NAME=member, URL=self.url(member),
                                   MEMBERS=self.cluster.urls(self.survivors))
            if self.drill.setup == 'kubernetes':
                command += ' ' + text.command('for Kubernetes')
            if member not in self.new_homes:
                self.move_aside(member, 'data')
            self.shell(member, command)
        health = text.command('start them all')
        for member in self.survivors:
            self.start(member)
        for member in self.survivors:
            retry(lambda: self.shell(member, health), PATIENCE, f'{member} is healthy')

    def follow_rejoin(self, text: Instructions) -> None:
        for member in self.old:
            text.follow('aside')
            self.move_aside(member, 'data')
            said = retry(lambda: self.run(self.chosen, text, 'add it on', NAME=member, URL=self.url(member)), PATIENCE, 'the addition')
            text.follow('the settings that this prints')
            settings = dict(re.findall(r'ETCD_(\w+)="(.*)"', said))
            self.cluster.initial[member], self.cluster.state[member] = settings['INITIAL_CLUSTER'], settings['INITIAL_CLUSTER_STATE']
            self.start(member)
            retry(lambda: self.run(self.chosen, text, 'give it a vote', ID=said.split()[1]), PATIENCE, 'the promotion')

    # ---- there and back ----

    def fall_behind(self) -> None:
        self.before_loss()
        time.sleep(5)       # half of the interval between backups
        super().fall_behind()

    def primaries(self) -> list[str]:
        return [member for member in self.old + self.survivors if self.shell(member, 'etcdctl endpoint status').split(', ')[4] == 'true']

    def list_members(self, command: str) -> dict[str, dict[str, str]]:
        """Returns the row of each member in a table of etcdctl."""
        lines = self.shell(self.former, command).splitlines()
        heading, *rows = [[cell.strip() for cell in line.split('|')] for line in lines if '|' in line]
        return {member: dict(zip(heading, row)) for member in self.old + self.survivors for row in rows
                if f'{self.cluster.address(member)}:' in row[1]}

    def follow_failback(self, text: Instructions) -> None:
        status = text.command("stop the clients' writes")
        self.stop_writes()
        wait_until(lambda: len({row['RAFT APPLIED INDEX'] for row in self.list_members(status).values()}) == 1, 'all catch up')
        members = self.list_members(status)
        [leader] = [member for member, row in members.items() if row['IS LEADER'] == 'true']
        self.run(leader, text, 'hand over', ID=members[self.chosen]['ID'])
        for member in self.old:
            retry(lambda: self.run(self.chosen, text, 'remove each', ID=members[member]['ID']), PATIENCE, 'the removal')
        self.old = []


class CurrentEtcdOperator(EtcdOperator):
    cluster_type = CurrentEtcd
    drills = [*(drill for drill in EtcdOperator.drills if not isinstance(drill, RoundTrip)),
              TWO.but('two-kubernetes', setup='kubernetes'), BACKUP.but('backup-kubernetes', setup='kubernetes')]

    def __init__(self, cluster: CurrentEtcd, drill: Drill) -> None:
        super().__init__(cluster, drill)
        os.environ['PATH'] = f'{packages.PROGRAMS}:{os.environ["PATH"]}'
