"""Redis with Sentinel: servers and sentinels move, die, join and leave, and plain servers come under Sentinel."""
import re
import time

from cluster import must, retry
from drill import PATIENCE, service, wait_until
from fix_drill import Json
from plan_drill import AWAY, CI, SITE, PlanDrill, PlanFixer, Step, Way
from systems.redis import PORT, SENTINEL, Client, Connection, Redis

PLAIN = ['redis', 'redis-replication']
OBJECTIVES: Json = {'survive': SITE, 'rpo': '1m', 'rto': '2m'}


def sentinels_on(hosts: str) -> Json:
    return {'sentinels': {'system': 'redis-sentinels', 'replicas': hosts.split()}}


def servers_on(hosts: str, **settings: object) -> Json:
    return {'system': 'redis-sentinel', 'replicas': hosts.split(), 'needs': ['sentinels'], 'appendonly': 'yes', 'detect': '10s',
            **OBJECTIVES, **settings}


class Servers(Redis):
    """Until clients are told to ask the sentinels, they use the first server."""
    systems = [*Redis.systems, *PLAIN]
    asks_sentinels = True

    def start_all(self) -> None:
        self.asks_sentinels = bool(self.sentinels)
        super().start_all()

    def connect(self, member: str, shard: str) -> Client:
        if self.asks_sentinels:
            return super().connect(member, shard)
        return Client(member, self.replicas[0], Connection(self.address(self.replicas[0]), PORT, self.timeout))


REMOVE = PlanDrill('remove-sentinel', 'n1 n2 | n3 | n4', servers_on('n1 n3'), 'kill a', others=sentinels_on('n1 n2 n3 n4'))


class SentinelPlans(PlanFixer):
    cluster_type = Servers
    lag = 1.0
    drills = [PlanDrill('move-primary', 'n1 n3 | n2 | n4', servers_on('n1 n2', **AWAY), 'kill leader-site',
                        others={**sentinels_on('n3 n2 n4'), **CI}),
              PlanDrill('dead', 'n1 n4 | n2 | n3', servers_on('n1 n2'), 'kill leader-site', before='kill n1, failover',
                        others=sentinels_on('n1 n2 n3')),
              PlanDrill('move-sentinel', 'n1 n2 | n3 | n4', servers_on('n1 n3'), 'kill a', others=sentinels_on('n1 n2 n3')),
              PlanDrill('add-sentinels', 'n1 | n2 | n3', servers_on('n1 n2'), 'kill a', others=sentinels_on('n1')),
              REMOVE, REMOVE.without('control-quorum', 'SENTINEL SET NAME quorum N'),
              PlanDrill('adopt-single', 'n1 | n2 | n3', service('redis', 1, **OBJECTIVES), 'kill a'),
              PlanDrill('adopt-and-move', 'n1 n2 | n3 | n4', service('redis-replication', 2, **OBJECTIVES), 'kill a')]

    def step_ways(self) -> dict[str, Way]:
        return {'start a replica': self.add_server, 'start a server': self.add_server, 'start a sentinel': self.add_sentinel,
                'then stop the old one': self.retire, 'stop it, and': self.retire, 'put the server': self.await_sentinels,
                'on each sentinel: ': self.tell_sentinels, 'let all clients ask the sentinels': self.redirect_clients,
                'on each server: ': self.tell_servers}

    def live_sentinels(self) -> list[str]:
        return [host for host in self.cluster.sentinels if host in self.cluster.on()]

    def on_sentinel(self, host: str, command: str) -> None:
        must(self.shell(host, f'redis-cli -p {SENTINEL} {command.replace("NAME", "db")}') in ('OK', '1'))

    def listed_by(self, host: str, what: str) -> set[str]:
        return {self.cluster.name(row[row.index('ip') + 1]) for row in self.cluster.sentinel(host, what, 'db')}

    def are_sentinels_acquainted(self) -> bool:
        live = set(self.live_sentinels())
        return all(live <= {host, *self.listed_by(host, 'SENTINELS')} for host in live)

    def tell_clients(self, step: Step, _how: str) -> None:
        """The lab's clients have the cluster's own list of sentinels."""
        must(step.new in self.cluster.sentinels)

    def settle(self) -> None:
        wait_until(lambda: self.are_sentinels_acquainted() and self.cluster.settled(), 'the sentinels know everybody')

    # ---- members ----

    def start(self, host: str, program: str) -> None:
        """Writes the configuration of only this program, since the other one may run there and keep its own up to date."""
        machine = self.cluster.machines[host]
        self.cluster.configure(host, self.cluster.leader(), only=program)
        machine.start('redis-server', f'{program}.conf', *['--sentinel'] * (program == 'sentinel'))

    def add_server(self, step: Step, how: str) -> None:
        self.start(step.new, 'redis')
        self.cluster.replicas.append(step.new)
        self.roles[step.new] = 'voter'
        self.members.append(step.new)       # clients learn it from the sentinels
        wait_until(lambda: self.cluster.ask(step.new, 'ROLE')[3] == 'connected' if 'wait until' in how else self.cluster.ask(step.new, 'PING'),
                   f'{step.new} runs')
        if 'the sentinels list it' in how:
            wait_until(self.cluster.settled, f'the sentinels list {step.new}')
        self.reset(how)

    def add_sentinel(self, step: Step, how: str) -> None:
        self.start(step.new, 'sentinel')
        self.cluster.sentinels.append(step.new)
        if 'wait until the others list it' in how:
            wait_until(self.are_sentinels_acquainted, f'the others list {step.new}')
        self.reset(how)

    def reset(self, how: str) -> None:
        for number, host in enumerate(self.live_sentinels() if 'SENTINEL RESET NAME on each' in how else []):
            time.sleep(30 if number and '30 s apart' in how else 0)
            self.on_sentinel(host, 'SENTINEL RESET NAME')

    def leader_among(self, step: Step) -> str | None:
        return super().leader_among(step) if step.service == 'db' else None

    def move_lead(self, step: Step, how: str) -> None:
        self.hold_writes('stop writes' in how)
        [command] = re.findall('run (.*?),', how)
        retry(lambda: self.on_sentinel(self.live_sentinels()[0], command), PATIENCE, command)
        wait_until(lambda: not self.cluster.leads(step.old) and self.cluster.leader() != step.old, f'{step.old} follows')
        self.hold_writes(False)

    def retire(self, step: Step, how: str) -> None:
        if step.service == 'db':
            self.end(step.old, 'redis.conf')
            self.cluster.replicas.remove(step.old)
            self.forget(step.old)
        else:
            self.end(step.old, 'sentinel.conf')
            self.cluster.sentinels.remove(step.old)
        self.reset(how)
        if command := re.search('SENTINEL SET .*', how):
            self.tell_sentinels(step, f': {command[0]}')

    # ---- running servers ----

    def create(self, step: Step) -> None:
        self.cluster.sentinels = self.fix.hosts_of(step.service)
        for host in self.cluster.sentinels:
            machine = self.cluster.machines[host]
            with open(f'{machine.disk}/sentinel.conf', 'w') as file:
                print('protected-mode no', f'port {SENTINEL}', sep='\n', file=file)
            machine.start('redis-server', 'sentinel.conf', '--sentinel')

    def await_sentinels(self, _step: Step, _how: str) -> None:
        wait_until(lambda: all(self.cluster.ask(host, 'PING', port=SENTINEL) for host in self.cluster.sentinels), 'the sentinels run')

    def tell_sentinels(self, _step: Step, how: str) -> None:
        command = how.partition(': ')[2].partition(',')[0].replace('HOST PORT', f'{self.cluster.address("n1")} {PORT}')
        for host in self.live_sentinels():
            self.on_sentinel(host, re.sub(r'\bN$', str(len(self.live_sentinels()) // 2 + 1), command))

    def redirect_clients(self, _step: Step, _how: str) -> None:
        self.cluster.asks_sentinels = True

    def tell_servers(self, _step: Step, how: str) -> None:
        for member in self.running():
            for command in how.partition(': ')[2].split('; '):
                must(self.shell(member, f'redis-cli {command}') == 'OK')
