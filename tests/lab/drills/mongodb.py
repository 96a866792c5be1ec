"""MongoDB. Secondaries only copy from the primary, so a survivor that lags doesn't catch up by itself."""
import json
import shlex
import time
from typing import Any

import packages
from cluster import retry
from drill import PATIENCE, TOOLS, Drill, Operator, service, standard_drills, wait_until
from instructions import Instructions
from systems.mongodb import PORT, MongoDB

TWO = Drill('two', service('mongodb', 5), 'n1 n2 n3', lagging='n4')


class MongoOperator(Operator):
    cluster_type = MongoDB
    drills = [*standard_drills(Drill('one', service('mongodb', 3), 'n1 n2'), TWO, 'n5'),
              Drill('arbiter', service('mongodb', 2, 'arbiter', w='majority'), 'n1'),
              Drill('arbiter-minority', service('mongodb', 4, 'arbiter'), 'n1 n2 n3', restarted=True),
              Drill('arbiter-lost', service('mongodb', 2, 'arbiter'), 'n1 n3'),
              Drill('delayed', {'system': 'mongodb', 'replicas': ['n1', 'n2', 'n3', {'at': 'n4', 'role': 'delayed', 'votes': 0}]},
                    'n1 n2', setup='delay'),
              Drill('hidden', service('mongodb', 2, 'hidden'), 'n1 n2'),
              Drill('hidden-freshest', service('mongodb', 4, 'hidden'), 'n1 n2 n3', lagging='n4', crashed=True),
              Drill('non-voting', service('mongodb', 2, 'non-voting'), 'n1 n2')]

    def set_up(self) -> None:
        self.cluster.install_tools(TOOLS)
        config = self.cluster.config('n1')
        config['settings']['chainingAllowed'] = False
        config['members'][0]['priority'] = 2
        if self.drill.setup == 'delay':
            config['members'][-1].update(hidden=True, secondaryDelaySecs=5)
        self.cluster.reconfigure(self.cluster.primary(), config['members'], config)
        wait_until(lambda: self.cluster.leader() == 'n1' and self.cluster.settled() and not self.cluster.sources, 'all follow n1')
        self.original = self.settings_of_members()

    def settings_of_members(self) -> dict[str, dict[str, Any]]:
        return {member['host']: {**member, '_id': 0} for member in self.cluster.config(self.cluster.primary())['members']}

    def check_quorum(self) -> None:
        if (now := retry(self.settings_of_members, PATIENCE, 'the configuration')) != self.original:
            raise RuntimeError(f'the members were {self.original}, and are {now}')

    def variables(self, member: str) -> dict[str, str]:
        return {'MEMBER': member}

    def keys_on(self, member: str) -> set[str]:
        found = self.cluster.ask(member, 'find', 'keys', batchSize=10**6, **{'$readPreference': {'mode': 'nearest'}})
        return {row['_id'] for row in found['cursor']['firstBatch']}

    def hold_back(self, member: str) -> None:
        self.cluster.ask(member, 'fsync', lock=True, timeout=60)

    def after_loss(self) -> None:
        time.sleep(25)

    def start(self, member: str) -> None:
        super().start(member)
        wait_until(lambda: self.cluster.ask(member, 'hello'), f'{member} starts')

    def mongosh(self, member: str, *commands: str) -> Any:
        """Runs commands in one session, and returns the result of the last."""
        options = ' '.join(f'--eval {shlex.quote(command)}' for command in commands)
        return json.loads(self.shell(member, f'mongosh --quiet --json=relaxed {options}'))

    def follow_prepare(self, text: Instructions) -> None:
        for member in self.drill.unapplied.split():
            self.mongosh(member, text.command('locked for a backup'))

    def follow_freshest(self, text: Instructions) -> None:
        def position(member: str) -> tuple[int, int, int]:
            command = text.command('stops growing')
            before, now = None, self.mongosh(member, command)
            while now != before:
                before, now = now, self.mongosh(member, command)
            return now['t'], now['ts']['$timestamp']['t'], now['ts']['$timestamp']['i']
        self.choose(position)

    def follow_force(self, text: Instructions) -> None:
        def has_caught_up() -> bool:
            rows = self.mongosh(self.chosen, text.command('wait until it is PRIMARY'))
            return any(state == 'PRIMARY' for _, state, _ in rows) and all(date == rows[0][2] for _, _, date in rows)

        hosts = ', '.join(f'"{member}:{PORT}"' for member in self.survivors)
        first = [text.command('list the members')]
        self.saved: str = self.mongosh(self.chosen, *first)
        if self.cluster.leader() == self.chosen:
            first.append(text.command('the primary already', CONCERN='"majority"'))
        first += [text.command('keep the survivors', HOSTS=hosts), text.command('give each a vote')]
        attempt = f'try {{ {text.command("only the freshest lead")}; "" }} catch (error) {{ error.message }}'
        if refusal := self.mongosh(self.chosen, *first, attempt):
            self.force_with_arbiter(text, refusal, [*first, attempt])
        wait_until(has_caught_up, 'the survivors catch up')
        self.mongosh(self.chosen, text.command('the others lead again'))
        text.follow('reconnect clients')

    def force_with_arbiter(self, text: Instructions, refusal: str, session: list[str]) -> None:
        """`session` has the commands that the operator has typed so far."""
        if 'implicit default write concern' not in refusal:
            raise RuntimeError(refusal)
        machine, arbiter = self.cluster.machines[self.chosen], {'HOST': self.chosen, 'PORT': PORT + 1}
        machine.run('mkdir', 'arbiter')
        machine.start(f'{packages.CONDA}/bin/mongod', '--replSet', 'db', '--dbpath', 'arbiter', '--bind_ip_all', '--port', str(PORT + 1))
        self.mongosh(self.chosen, *session, text.command('a temporary arbiter', **arbiter))
        wait_until(self.cluster.leader, 'a primary')
        self.mongosh(self.chosen, text.command('remove that arbiter', CONCERN=1, **arbiter))

    def restore_settings(self, text: Instructions) -> None:
        unelectable = [member['host'].partition(':')[0] for member in json.loads(self.saved) if not member['priority']]
        while (primary := retry(self.cluster.primary, PATIENCE, 'a primary')) in unelectable:
            self.mongosh(primary, text.command('let another one lead'))
        command = text.command('restore the original', ORIGINAL=self.saved)
        retry(lambda: str(self.mongosh(self.cluster.primary(), command)), PATIENCE, 'the original settings')
        wait_until(lambda: self.cluster.leader() == 'n1', 'the highest priority leads')

    def follow_rejoin(self, text: Instructions) -> None:
        for member in self.old:
            text.follow('aside')
            self.move_aside(member, 'data')
            self.start(member)
            self.mongosh(self.cluster.primary(), text.command('add it on the primary', HOST=member, PORT=PORT))
            wait_until(lambda: [f'{member}:{PORT}', 'SECONDARY'] in self.mongosh(self.chosen, text.command('SECONDARY')),
                       f'{member} is a secondary')
        self.restore_settings(text)
        for member in (member for member, role in self.roles.items() if role == 'arbiter'):
            self.stop(member)
            self.move_aside(member, 'data')
            self.start(member)
            self.mongosh(self.cluster.primary(), text.command('need an arbiter again', HOST=member, PORT=PORT, CONCERN='"majority"'))
            wait_until(lambda: self.cluster.ask(member, 'hello')['arbiterOnly'], f'{member} is an arbiter')
