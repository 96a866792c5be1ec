"""ZooKeeper, with dynamic reconfiguration. A single server begins as a standalone one."""
from cluster import must, retry
from drill import PATIENCE, service, wait_until
from plan_drill import AWAY, CI, SITE, PlanDrill, PlanFixer, Step, Way
from systems.zookeeper import ZooKeeper

SITES = 'n1 n4 | n2 | n3'


class Ensemble(ZooKeeper):
    is_standalone = False

    def start_all(self) -> None:
        self.roles = next(iter(self.placement.roles.values()))
        self.is_standalone = len(self.roles) == 1
        for member in self.roles:
            self.start(member)

    def configure(self, member: str) -> None:
        super().configure(member)
        with open(f'{self.machines[member].disk}/zoo.cfg', 'r+') as file:
            lines = [line for line in file if not self.is_standalone or not line.startswith(('server.', 'reconfigEnabled'))]
            file.seek(0)
            file.truncate()
            file.writelines([*lines, 'clientPort=2181\n' if self.is_standalone else 'standaloneEnabled=false\n'])


class ZooKeeperPlans(PlanFixer):
    cluster_type = Ensemble
    drills = [PlanDrill('move', 'n1 n2 | n3 | n4', service('zookeeper', 3, survive=SITE), 'kill a'),
              PlanDrill('move-leader', SITES, {**service('zookeeper', 3, **AWAY), 'replicas': ['n2', 'n3', 'n1']}, 'kill leader-site',
                        others=CI),
              PlanDrill('dead', SITES, service('zookeeper', 3, survive=SITE), 'kill leader-site', before='kill n1, failover'),
              PlanDrill('grow', 'n1 | n2 | n3', service('zookeeper', 1, survive=SITE), 'kill a'),
              PlanDrill('remove', 'n1 n2 | n3 | n4', service('zookeeper', 4, survive=SITE), 'kill a')]

    def set_up(self) -> None:
        while self.drill.name == 'move-leader' and (leader := self.cluster.leader()) != 'n1':
            self.elect_another(leader)

    def elect_another(self, leader: str) -> None:
        """The server with the latest write wins an election, and in a tie, the one with the highest number."""
        [other] = self.running(leader, 'n1')
        self.cluster.stop(other)
        self.cluster.connect(leader, '').put('/latest', other)
        self.cluster.stop(leader)
        for member in other, leader:
            self.cluster.start(member)
            wait_until(lambda: self.cluster.status(member)[0], f'{member} serves')

    def step_ways(self) -> dict[str, Way]:
        return {'start the': self.join, 'then reconfig': self.reconfigure, 'reconfig -remove': self.reconfigure,
                'set standaloneEnabled=false': self.leave_standalone}

    def leave_standalone(self, _step: Step, _how: str) -> None:
        self.cluster.is_standalone = False
        self.cluster.stop('n1')
        self.cluster.configure('n1')
        self.cluster.start('n1')
        wait_until(self.cluster.leader, 'n1 leads')

    def join(self, step: Step, how: str) -> None:
        self.roles[step.new] = 'voter'
        self.cluster.start(step.new)
        wait_until(lambda: self.cluster.status(step.new)[0] == 'follower', f'{step.new} follows')
        if 'then reconfig' in how:
            self.reconfigure(step, how)

    def reconfigure(self, step: Step, how: str) -> None:
        words = [f"-add '{self.cluster.server(step.new)}'"] if '-add' in how else []
        words += [f'-remove {self.cluster.number(step.old)}'] if '-remove' in how else []
        host = self.running(step.old, step.new)[0]
        command = f'{self.cluster.tools}/zkCli.sh -server {host} reconfig {" ".join(words)}'
        retry(lambda: must('Committed new configuration' in self.shell(host, command)), PATIENCE, command)
        self.forget(step.old)
        if 'stop' in how:
            self.cluster.stop(step.old)
        wait_until(self.cluster.leader, 'a leader')
