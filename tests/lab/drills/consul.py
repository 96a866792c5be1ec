"""Consul. Its state is in memory, so a survivor that starts without a leader has all writes in its log, and none applied."""
import re

import packages
from cluster import retry
from drill import PATIENCE, Drill, Operator, install_tool, service, wait_until
from instructions import Instructions
from systems.consul import Consul

ONE = Drill('one', service('consul', 3), 'n1 n2')
TWO = Drill('two', service('consul', 5), 'n1 n2 n3', lagging='n4')


class ConsulOperator(Operator):
    cluster_type = Consul
    drills = [ONE, ONE.but('one-restarted', restarted=True), ONE.but('one-crashed', crashed=True),
              TWO, TWO.but('two-restarted', restarted=True), TWO.but('two-crashed', crashed=True), TWO.but('control', is_control=True)]

    def set_up(self) -> None:
        install_tool('consul', f'exec {packages.CONDA}/bin/consul "$@"')

    def follow_freshest(self, text: Instructions) -> None:
        def position(member: str) -> tuple[int, int]:
            said = retry(lambda: self.run(member, text, 'last_log_term'), PATIENCE, f'{member} answers')
            values = dict(re.findall(r'(\w+) = (\d+)', said))
            return int(values['last_log_term']), int(values['last_log_index'])
        self.choose(position)

    def follow_force(self, text: Instructions) -> None:
        text.follow('stop all survivors')
        for member in self.survivors:
            self.stop(member)
        self.run(self.chosen, text, 'the only server', DATA='data', IP=self.cluster.address(self.chosen))
        self.start(self.chosen)
        wait_until(lambda: 'leader' in self.run(self.chosen, text, 'it is the leader'), 'a leader')
        self.join(self.other_survivors(), text)

    def follow_rejoin(self, text: Instructions) -> None:
        self.join(self.old, text)

    def join(self, members: list[str], text: Instructions) -> None:
        for member in members:
            self.move_aside(member, 'data/raft')
            self.start(member)
            wait_until(lambda: self.run(member, text, 'join the leader', IP=self.cluster.address(self.chosen)), f'{member} joins')
            wait_until(lambda: re.search(f'{member} .* true', self.run(member, text, 'a voter')), f'{member} votes')
