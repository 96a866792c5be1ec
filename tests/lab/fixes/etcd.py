"""etcd. A new member begins as a learner, because a voter that hasn't started yet counts against the majority."""
import re
import time
from collections.abc import Callable

from drill import service
from fix_drill import FixDrill, Fixer
from systems.etcd import Etcd

SITE = ['site']
SETTLING = 10.0     # seconds after which a new cluster accepts changes, like one that has run for a while
MOVE = FixDrill('move', 'n1 n2 | n3 | n4', service('etcd', 3, survive=SITE), 'kill a')


class EtcdFixer(Fixer):
    cluster_type = Etcd
    drills = [MOVE, MOVE.but('move-control', is_control=True),
              FixDrill('grow', 'n1 | n2 | n3', service('etcd', 1, survive=SITE), 'kill a'),
              FixDrill('remove', 'n1 n2 | n3 | n4', service('etcd', 4, survive=SITE), 'kill a'),
              FixDrill('promote', 'n1 | n2 | n3', service('etcd', 2, 'learner', survive=SITE), 'kill a')]

    def ways(self) -> dict[str, Callable[[str], None]]:
        return {'run etcdctl member add --learner': self.move, 'one at a time': self.grow, 'etcdctl member remove': self.shrink,
                'etcdctl member promote': self.promote_learners}

    def set_up(self) -> None:
        time.sleep(SETTLING)

    def member(self, words: str) -> str:
        return self.shell('n1', f'etcdctl member {words}', ETCDCTL_ENDPOINTS='n1:2379')

    def id_of(self, host: str) -> str:
        return next(line for line in self.member('list').splitlines() if f'{self.cluster.address(host)}:2380' in line).split(',')[0]

    def add(self, host: str, how: str) -> None:
        told = self.member(f'add {host} --learner --peer-urls http://{self.cluster.address(host)}:2380')
        [self.cluster.initial[host]] = re.findall('ETCD_INITIAL_CLUSTER="(.*)"', told)
        self.cluster.state[host] = 'existing'
        self.cluster.start(host)
        self.wait(how, 'until member promote succeeds', lambda: self.member(f'promote {self.id_of(host)}'))
        self.pause(how)
        self.members.append(host)

    def remove(self, host: str) -> None:
        self.member(f'remove {self.id_of(host)}')
        self.members.remove(host)

    def move(self, how: str) -> None:
        for old, new in self.fix.moves():
            self.add(new, how)
            self.remove(old)

    def grow(self, how: str) -> None:
        for host in self.fix.hosts('add'):
            self.add(host, how)

    def shrink(self, _how: str) -> None:
        for host in self.fix.hosts('remove', 'from'):
            self.remove(host)
            self.cluster.stop(host)

    def promote_learners(self, _how: str) -> None:
        for host in self.fix.hosts('role'):
            self.member(f'promote {self.id_of(host)}')
