"""MongoDB: a move of the primary, and a dead one.

Beside an arbiter, rs.remove() of a dead member hangs, because no majority has the data. So faultline has no instruction for that.
"""
import shlex
import time

from cluster import must, retry
from drill import PATIENCE, TOOLS, service, wait_until
from plan_drill import AWAY, CI, SITE, PlanDrill, PlanFixer, Step, Way
from systems.mongodb import PORT, MongoDB

SITES = 'n1 n4 | n2 | n3'


class MongoPlans(PlanFixer):
    cluster_type = MongoDB
    drills = [PlanDrill('move-primary', SITES, service('mongodb', 3, **AWAY), 'kill leader-site', others=CI),
              PlanDrill('dead', SITES, service('mongodb', 3, survive=SITE), 'kill leader-site', before='kill n1, failover')]

    def set_up(self) -> None:
        self.cluster.install_tools(TOOLS)
        if (leader := self.cluster.primary()) != 'n1':
            for other in set(self.members) - {leader, 'n1'}:
                self.cluster.ask(other, 'replSetFreeze', 15)
            self.on_primary('rs.stepDown(15)')
            wait_until(lambda: self.cluster.leader() == 'n1', 'n1 leads')
            time.sleep(15)      # until the others can be elected again

    def step_ways(self) -> dict[str, Way]:
        return {'if the set has an arbiter': self.change_members, 'rs.remove() the failed member': self.change_members,
                'then rs.remove()': self.remove}

    def on_primary(self, command: str) -> None:
        primary = retry(self.cluster.primary, PATIENCE, 'a primary')
        self.shell(primary, f'mongosh --quiet --eval {shlex.quote(command)}', MEMBER=primary)

    def remove(self, step: Step, _how: str) -> None:
        self.on_primary(f'rs.remove("{step.old}:{PORT}")')
        self.forget(step.old)

    def change_members(self, step: Step, how: str) -> None:
        if 'rs.remove() the failed member' in how:
            self.remove(step, how)
        self.on_primary(f'rs.add("{step.new}:{PORT}")')
        self.roles[step.new] = 'voter'
        wait_until(lambda: self.cluster.ask(step.new, 'hello')['secondary'] and self.cluster.settled(), f'{step.new} is a secondary')

    def move_lead(self, step: Step, how: str) -> None:
        self.on_primary(how.partition('hand over: ')[2])
        retry(lambda: must(self.cluster.primary() != step.old), PATIENCE, 'another primary')
