"""MongoDB: a move of the primary, a dead one, and a standalone server.

Beside an arbiter, rs.remove() of a dead member hangs, because no majority has the data. So faultline has no instruction for that.
"""
import time

from drill import TOOLS, service, wait_until
from fixes.mongodb import MongoOperator
from plan_drill import AWAY, CI, SITE, PlanDrill, PlanFixer, Step, Way
from systems.mongodb import PORT

SITES = 'n1 n4 | n2 | n3'


class MongoPlans(MongoOperator, PlanFixer):
    drills = [PlanDrill('move-primary', SITES, service('mongodb', 3, **AWAY), 'kill leader-site', others=CI),
              PlanDrill('dead', SITES, service('mongodb', 3, survive=SITE), 'kill leader-site', before='kill n1, failover'),
              PlanDrill('grow-standalone', 'n1 | n2 | n3', service('mongodb', 1, survive=SITE), 'kill a'),
              PlanDrill('move-standalone', 'n1 n2', service('mongodb', 1, apart_from={'ci': 'host'}), 'kill n1', others=CI)]

    def set_up(self) -> None:
        self.cluster.install_tools(TOOLS)
        if len(self.members) > 1 and (leader := self.cluster.primary()) != 'n1':
            for other in set(self.members) - {leader, 'n1'}:
                self.cluster.ask(other, 'replSetFreeze', 15)
            self.on_primary('rs.stepDown(15)')
            wait_until(lambda: self.cluster.leader() == 'n1', 'n1 leads')
            time.sleep(15)      # until the others can be elected again

    def step_ways(self) -> dict[str, Way]:
        return {'if the set has an arbiter': self.change_members, 'rs.remove() the failed member': self.change_members,
                'then rs.remove()': self.remove, 'start an empty mongod': self.start_new_members, 'if it is a standalone': self.convert}

    def convert(self, _step: Step, _how: str) -> None:
        self.cluster.stop('n1')
        self.cluster.is_standalone = False
        self.cluster.start_and_await('n1')
        self.on_member('n1', 'rs.initiate()')

    def start_new_members(self, step: Step, _how: str) -> None:
        for host in self.new_hosts(step):
            self.cluster.start_and_await(host)

    def remove(self, step: Step, _how: str) -> None:
        self.on_primary(f'rs.remove("{step.old}:{PORT}")')
        self.forget(step.old)

    def change_members(self, step: Step, how: str) -> None:
        if 'rs.remove() the failed member' in how:
            self.remove(step, how)
        self.add(step.new, how)
        self.roles[step.new] = 'voter'

    def move_lead(self, _step: Step, how: str) -> None:
        self.on_primary(how.partition('hand over: ')[2])
