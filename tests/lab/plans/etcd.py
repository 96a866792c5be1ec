"""etcd, by itself or below Patroni."""
import re
import time
from typing import Any

from drill import service
from fixes.etcd import SETTLING
from plan_drill import AWAY, CI, SITE, PlanDrill, PlanFixer, Step, Way
from systems.etcd import Etcd


class EtcdOperator:
    def __init__(self, fixer: PlanFixer, etcd: Any, members: dict[str, str]) -> None:
        self.fixer, self.etcd, self.members = fixer, etcd, members

    def ways(self) -> dict[str, Way]:
        return {'run etcdctl member add --learner': self.add, 'then run etcdctl member remove': self.remove,
                'etcdctl member remove, then stop it': self.remove, 'run etcdctl member remove for the failed member first': self.replace}

    def control(self, words: str, *, but: str = '', on: str = '') -> str:
        host = on or next(member for member in self.members if member in self.etcd.on() and member != but)
        return self.fixer.shell(host, f'etcdctl {words}', ETCDCTL_ENDPOINTS=f'{host}:2379')

    def id_of(self, host: str) -> str:
        return next(line for line in self.control('member list').splitlines() if f'{self.etcd.address(host)}:2380' in line).split(',')[0]

    def add(self, step: Step, how: str) -> None:
        told = self.control(f'member add {step.new} --learner --peer-urls http://{self.etcd.address(step.new)}:2380')
        [self.etcd.initial[step.new]] = re.findall('ETCD_INITIAL_CLUSTER="(.*)"', told)
        self.etcd.state[step.new] = 'existing'
        self.etcd.start(step.new)
        self.fixer.wait(how, 'until member promote succeeds', lambda: self.control(f'member promote {self.id_of(step.new)}'))
        self.fixer.pause(how)
        self.members[step.new] = 'voter'

    def remove(self, step: Step, how: str) -> None:
        self.control(f'member remove {self.id_of(step.old)}', but=step.old)
        del self.members[step.old]
        if step.service == 'db':
            self.fixer.forget(step.old)
        if 'stop it' in how:
            self.fixer.end(step.old, 'etcd')

    def replace(self, step: Step, how: str) -> None:
        self.remove(step, how)
        self.add(step, how)

    def move_lead(self, to: str) -> None:
        self.control(f'move-leader {self.id_of(to)}', on=self.etcd.leader())

    def hand_over(self, step: Step) -> None:
        self.move_lead(next(member for member in self.members if member != step.old))


class EtcdPlans(PlanFixer):
    cluster_type = Etcd
    drills = [PlanDrill('move-leader', 'n1 n4 | n2 | n3', service('etcd', 3, **AWAY), 'kill leader-site', others=CI),
              PlanDrill('dead', 'n1 n4 | n2 | n3', service('etcd', 3, survive=SITE), 'kill leader-site', before='kill n1, failover'),
              PlanDrill('grow', 'n1 | n2 | n3', service('etcd', 1, survive=SITE), 'kill a'),
              PlanDrill('remove', 'n1 n2 | n3 | n4', service('etcd', 4, survive=SITE), 'kill a')]

    def set_up(self) -> None:
        self.operator = EtcdOperator(self, self.cluster, self.roles)
        time.sleep(SETTLING)
        if old := self.fix.steps[0].old:
            self.operator.move_lead(old)

    def step_ways(self) -> dict[str, Way]:
        return self.operator.ways()

    def move_lead(self, step: Step, how: str) -> None:
        self.operator.hand_over(step)
