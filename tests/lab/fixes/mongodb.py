"""MongoDB. With an arbiter, it refuses any change of members that would change the implicit write concern."""
import json
import shlex
import shutil
from collections.abc import Callable

from cluster import retry
from drill import PATIENCE, TOOLS, service, wait_until
from fix_drill import FixDrill, Fixer
from systems.mongodb import PORT, MongoDB

SITE, WRITES = ['site'], {'writes': ['site']}


class DefaultServers(MongoDB):
    """A single server is standalone, and a host has no mongod until the file or the advice puts one there."""
    is_standalone = False

    def start_all(self) -> None:
        self.installed = set(self.roles)
        self.is_standalone = len(self.roles) == 1
        if self.is_standalone:
            self.start(*self.roles)
        else:
            super().start_all()

    def options(self) -> list[str]:
        return [] if self.is_standalone else super().options()

    def start(self, member: str) -> None:
        if member in self.installed:
            super().start(member)

    def start_and_await(self, host: str) -> None:
        self.installed.add(host)
        self.start(host)
        wait_until(lambda: self.ask(host, 'hello'), f'{host} starts')

    def prepare(self) -> None:
        if self.is_standalone:
            self.ask(next(iter(self.roles)), 'hello')
        else:
            super().prepare()

    def select_primary(self) -> str:
        """Like a driver, it waits for an election."""
        return retry(self.primary, PATIENCE, 'a primary')


class MongoOperator(Fixer):
    cluster_type = DefaultServers

    def on_primary(self, command: str) -> None:
        self.on_member(self.cluster.select_primary(), command)

    def on_member(self, member: str, command: str) -> None:
        self.shell(member, f'mongosh --quiet --eval {shlex.quote(command)}', MEMBER=member)

    def add(self, host: str, how: str) -> None:
        self.on_primary(f'rs.add("{host}:{PORT}")')
        self.wait(how, 'SECONDARY and caught up', lambda: self.cluster.ask(host, 'hello')['secondary'] and self.cluster.settled())


class MongoFixer(MongoOperator):
    drills = [FixDrill('move', 'n1 n2 | n3 | n4', service('mongodb', 3, survive=SITE), 'kill a'),
              FixDrill('move-beside-arbiter', 'n1 n2 | n3 | n4', service('mongodb', 2, 'arbiter', survive=WRITES), 'kill a'),
              FixDrill('move-arbiter', 'n1 n3 | n2 | n4', service('mongodb', 2, 'arbiter', survive=WRITES), 'kill a'),
              FixDrill('add', 'n1 | n2 | n3', service('mongodb', 2, survive=SITE), 'kill a'),
              FixDrill('remove', 'n1 n2 | n3 | n4', service('mongodb', 4, survive=SITE), 'kill a'),
              FixDrill('vote', 'n1 | n2 | n3', service('mongodb', 2, 'non-voting', survive=SITE), 'kill a'),
              FixDrill('majority', 'n1 | n2 | n3', service('mongodb', 3, w=1, survive=SITE), 'kill a'),
              FixDrill('replace-arbiter', 'n1 | n2 | n3', service('mongodb', 2, 'arbiter', survive=SITE), 'kill a'),
              FixDrill('one', 'n1 | n2 | n3', service('mongodb', 3, w=3, survive=WRITES), 'kill b')]

    def ways(self) -> dict[str, Callable[[str], None]]:
        return {'if the set has an arbiter': self.change_members, 'make the current write concern explicit': self.move_arbiter,
                'setDefaultRWConcern with w=majority': self.replace_arbiter, 'start an empty mongod': self.start_new_members,
                'give the member a vote': self.give_vote, 'write with w=': self.change_concern}

    def set_up(self) -> None:
        self.cluster.install_tools(TOOLS)
        self.arbiters = [member for member, role in self.cluster.roles.items() if role == 'arbiter']
        self.members = [member for member in self.members if member not in self.arbiters]
        if self.arbiters:
            self.lag = 1.0

    def state_concern(self, w: object) -> None:
        self.on_primary(f'db.adminCommand({{setDefaultRWConcern: 1, defaultWriteConcern: {{w: {json.dumps(w)}}}}})')

    def start_new_members(self, _how: str) -> None:
        for host in self.fix.hosts('add') + self.fix.hosts('move'):
            self.cluster.start_and_await(host)

    def add(self, host: str, how: str) -> None:
        super().add(host, how)
        self.members.append(host)

    def remove(self, host: str) -> None:
        self.on_primary(f'rs.remove("{host}:{PORT}")')
        self.members = [member for member in self.members if member != host]

    def change_members(self, how: str) -> None:
        if self.arbiters and 'setDefaultRWConcern' in how:
            self.state_concern(1)
        for edit in self.fix.edits:
            if edit.get('to'):
                self.add(edit['to'], how)
            if 'rs.stepDown()' in how and edit['from'] == self.cluster.leader():
                self.on_primary('rs.stepDown()')
            if edit.get('from'):
                self.remove(edit['from'])

    def move_arbiter(self, _how: str) -> None:
        [(old, new)] = self.fix.moves()
        self.state_concern(1)
        self.remove(old)
        self.cluster.start_and_await(new)
        self.on_primary(f'rs.addArb("{new}:{PORT}")')

    def replace_arbiter(self, how: str) -> None:
        [host], self.lag = self.arbiters, 0.0
        self.state_concern('majority')
        self.remove(host)
        self.cluster.stop(host)
        shutil.rmtree(f'{self.cluster.machines[host].disk}/data')
        self.cluster.start_and_await(host)
        self.add(host, how)

    def give_vote(self, _how: str) -> None:
        for host in self.fix.hosts('role'):
            self.on_primary(f'cfg = rs.conf(); Object.assign(cfg.members.find(m => m.host == "{host}:{PORT}"), '
                            '{votes: 1, priority: 1}); rs.reconfig(cfg)')

    def change_concern(self, how: str) -> None:
        w = self.fix.value('w')
        self.cluster.service['w'] = int(w) if w.isdigit() else w
        if 'setDefaultRWConcern' in how:
            self.state_concern(w)
