"""ZooKeeper, whose reconfig is off until a plan turns it on. A single server begins as a standalone one."""
import base64
import contextlib
import hashlib
import re

from drill import service, wait_until
from plan_drill import AWAY, CI, SITE, PlanDrill, PlanFixer, Step, Way
from systems.zookeeper import ZooKeeper

SITES = 'n1 n4 | n2 | n3'
SUPERUSER = 'super:lab'
DIGEST = 'super:' + base64.b64encode(hashlib.sha1(SUPERUSER.encode()).digest()).decode()


class Ensemble(ZooKeeper):
    tuning: list[str] = []
    is_standalone = False

    def start_all(self) -> None:
        self.roles = next(iter(self.placement.roles.values()))
        self.is_standalone = len(self.roles) == 1
        for member in self.roles:
            self.start(member)

    def membership(self) -> list[str]:
        return ['clientPort=2181'] if self.is_standalone else super().membership()

    def restart(self, member: str) -> None:
        """Returns when the server works with the present settings."""
        self.stop(member)
        self.configure(member)
        self.start(member)
        wait_until(lambda: self.status(member)[0], f'{member} serves')

    def elect(self, wanted: str) -> None:
        """The server with the latest write wins an election, and in a tie, the one with the highest number."""
        while (leader := self.await_leader()) != wanted:
            [other] = set(self.roles) - {leader, wanted}
            self.stop(other)
            self.connect(leader, '').put('/latest', other)
            self.stop(leader)
            for member in other, leader:
                self.start(member)
                wait_until(lambda: self.status(member)[0], f'{member} serves')

    def await_leader(self) -> str:
        wait_until(self.leader, 'a leader')
        return str(self.leader())


class ZooKeeperPlans(PlanFixer):
    cluster_type = Ensemble
    drills = [PlanDrill('move', 'n1 n2 | n3 | n4', service('zookeeper', 3, survive=SITE), 'kill a'),
              PlanDrill('move-leader', SITES, {**service('zookeeper', 3, **AWAY), 'replicas': ['n2', 'n3', 'n1']}, 'kill leader-site',
                        others=CI),
              PlanDrill('dead', SITES, service('zookeeper', 3, survive=SITE), 'kill leader-site', before='kill n1, failover'),
              PlanDrill('grow', 'n1 | n2 | n3', service('zookeeper', 1, survive=SITE), 'kill a'),
              PlanDrill('remove', 'n1 n2 | n3 | n4', service('zookeeper', 4, survive=SITE), 'kill a')]

    def step_ways(self) -> dict[str, Way]:
        return {'start the': self.join, 'then run reconfig': self.reconfigure, 'run reconfig': self.reconfigure,
                'set standaloneEnabled=false': self.enable_reconfig, 'reconfig is off': self.enable_reconfig}

    def enable_reconfig(self, _step: Step, how: str) -> None:
        self.cluster.tuning = re.findall(r'\w+=(?:true|false)', how)
        self.cluster.tuning += [f'DigestAuthenticationProvider.superDigest={DIGEST}'] if 'superDigest' in how else []
        self.cluster.is_standalone = False
        leader = self.cluster.leader()
        for member in sorted(self.running(), key=lambda member: bool(member == leader)):
            self.cluster.restart(member)
        if self.drill.name == 'move-leader':    # the restarts have moved the lead
            self.cluster.elect('n1')

    def join(self, step: Step, how: str) -> None:
        self.roles[step.new] = 'voter'
        self.cluster.start(step.new)
        self.wait(how, 'wait until it follows', lambda: self.cluster.status(step.new)[0] == 'follower')
        if 'reconfig' in how:
            self.reconfigure(step, how)

    def reconfigure(self, step: Step, how: str) -> None:
        words = [f'-add {self.cluster.server(step.new)}'] if '-add' in how else []
        words += [f'-remove {self.cluster.number(step.old)}'] if '-remove' in how else []
        host = self.running(step.old, step.new)[0]
        with contextlib.suppress(RuntimeError):     # a change of the leader drops the connection before the answer
            self.run_client(host, f'addauth digest {SUPERUSER}', f'reconfig {" ".join(words)}')
        wanted = {self.cluster.number(member) for member in self.roles if member != step.old}
        self.wait(how, 'until config shows the change',
                  lambda: wanted == {int(number) for number in re.findall(r'server\.(\d+)=', self.run_client(host, 'config'))})
        self.forget(step.old)
        if 'stop' in how:
            self.cluster.stop(step.old)

    def run_client(self, host: str, *commands: str) -> str:
        lines = '\n'.join([*commands, 'quit'])
        return self.shell(host, f"{self.cluster.tools}/zkCli.sh -server {host} 2>&1 <<<'{lines}'")
