"""etcd: the members are started by hand, as with its static configuration."""
import base64
import http.client
import json
import re
import urllib.request
from typing import Any

from cluster import Cluster, ballast, must, retry


def encode(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


class Etcd(Cluster):
    product = 'etcd'
    packages = ['etcd-server', 'etcd-client']
    package = 'etcd-server'
    systems = ['etcd']
    parallel = 28
    longest = 6.0
    hold = 7.0                  # the others notice after 5 s that a member is silent, and accept new members until then
    export = 'etcd'
    example = 'etcd-3.yaml'
    asks_members = True
    log_ports = [2380]

    def start_all(self) -> None:
        roles = next(iter(self.placement.roles.values()))
        self.voters = [name for name in roles if roles[name] == 'voter']
        self.initial = dict.fromkeys(self.voters, self.urls(self.voters))
        self.state = dict.fromkeys(self.voters, 'new')
        for member in self.voters:
            self.start(member)
        for member in roles:
            if roles[member] not in ('voter', 'backup'):       # refused until all members have been connected for a while
                retry(lambda: self.add('', member, 'learner'), 60, f'{member} was not added')

    def urls(self, members: list[str]) -> str:
        return ','.join(f'{member}=http://{self.address(member)}:2380' for member in members)

    def start(self, member: str, *more: str) -> None:
        if member not in self.initial:
            return              # a spare machine that was never added
        at = f'http://{self.address(member)}'
        self.machines[member].start(
            'etcd', '--name', member, '--data-dir', 'data', '--listen-client-urls', f'{at}:2379',
            '--advertise-client-urls', f'{at}:2379', '--listen-peer-urls', f'{at}:2380',
            '--initial-advertise-peer-urls', f'{at}:2380', '--initial-cluster', self.initial[member],
            '--initial-cluster-state', self.state[member], *more)

    # ---- clients ----

    def connect(self, member: str, shard: str) -> http.client.HTTPConnection:
        return http.client.HTTPConnection(self.address(member), 2379, timeout=self.timeout)

    def close(self, connection: http.client.HTTPConnection) -> None:
        connection.close()

    @staticmethod
    def post(connection: http.client.HTTPConnection, path: str, body: dict[str, Any]) -> Any:
        connection.request('POST', '/v3/' + path, json.dumps(body))
        answer = connection.getresponse()
        text = answer.read()
        if answer.status != 200:
            raise OSError(text)
        return json.loads(text)

    def write(self, connection: http.client.HTTPConnection, key: str) -> None:
        self.post(connection, 'kv/put', {'key': encode('w/' + key), 'value': encode('x')})

    def read(self, connection: http.client.HTTPConnection) -> set[str]:
        found = self.post(connection, 'kv/range', {'key': encode('w/'), 'range_end': encode('w0'), 'keys_only': True})
        return {base64.b64decode(row['key']).decode()[2:] for row in found.get('kvs', [])}

    def leader(self) -> str | None:
        for member in self.on():
            connection = self.connect(member, '')
            try:
                status = self.post(connection, 'maintenance/status', {})
                if status['header']['member_id'] == status.get('leader'):
                    return member
            except OSError:
                pass
            finally:
                connection.close()
        return None

    def variables(self) -> dict[str, str]:
        return {'ETCDCTL_API': '3', 'ETCDCTL_ENDPOINTS': ','.join(f'{member}:2379' for member in self.machines)}

    # ---- rolling restarts ----

    def positions(self, member: str) -> dict[str, int]:
        status = self.post(self.connect(member, ''), 'maintenance/status', {})
        must(status.get('leader'))
        return {'raft': int(status['raftAppliedIndex'])}

    def write_ballast(self, member: str, count: int, size: int) -> None:
        connection = http.client.HTTPConnection(self.address(member), 2379, timeout=60)
        for _ in range(count):
            self.post(connection, 'kv/put', {'key': encode('ballast'), 'value': encode(ballast(size))})

    # ---- changes of the members ----

    def control(self, change: str, **words: object) -> list[dict[str, Any]]:
        """Asks the leader, or any other member that answers, for a change. Returns all members."""
        leader = self.leader()
        for member in sorted((member for member in self.on() if self.machines[member].started), key=lambda member: member != leader):
            connection = http.client.HTTPConnection(self.address(member), 2379, timeout=6)
            try:
                members: list[dict[str, Any]] = self.post(connection, f'cluster/member/{change}', words)['members']
                return members
            except (ConnectionError, TimeoutError):
                pass
            finally:
                connection.close()
        raise OSError(f'no member answers to {change}')

    def id_of(self, member: str) -> str:
        return next(str(found['ID']) for found in self.control('list') if f'http://{self.address(member)}:2380' in found['peerURLs'])

    def add(self, shard: str, member: str, role: str) -> None:
        if member in self.state and role == 'voter':
            # Refused until the learner has caught up.
            retry(lambda: self.control('promote', ID=self.id_of(member)), 10, f'{member} was not promoted')
            return
        members = self.control('add', peerURLs=[f'http://{self.address(member)}:2380'], isLearner=role == 'learner')
        self.initial[member] = ','.join(f'{found.get("name") or member}={url}' for found in members for url in found['peerURLs'])
        self.state[member] = 'existing'
        self.start(member)

    def remove(self, shard: str, member: str) -> None:
        # Refused until the others have been connected for 5 s.
        retry(lambda: self.control('remove', ID=self.id_of(member)), 30, f'{member} was not removed')
        del self.state[member]

    def replace(self, members: list[str]) -> None:
        for member in members:
            self.wipe(member)
            self.remove('', member)
            retry(lambda: self.add('', member, 'voter'), 30, f'{member} was not added')

    def accept(self, shard: str) -> None:
        survivor = self.on()[0]
        self.machines[survivor].end()
        self.start(survivor, '--force-new-cluster')


class CurrentEtcd(Etcd):
    packages = []
    programs = {'etcd': 'go.etcd.io/etcd/server/v3@v3.7.4', 'etcdctl': 'go.etcd.io/etcd/etcdctl/v3@v3.7.4',
                'etcdutl': 'go.etcd.io/etcd/etcdutl/v3@v3.7.4'}
    package = 'go.etcd.io/etcd/server/v3'
    is_current = True

    def control(self, change: str, **words: object) -> list[dict[str, Any]]:
        """Changes members after the others have noticed which ones are down: that takes up to 3 min after a loss of power."""
        if change in ('add', 'remove'):
            down = sum(not machine.is_on for name, machine in self.machines.items() if name in self.initial)
            retry(lambda: must(self.unreached() >= down), 300, 'the members don\'t notice that others are down')
        return super().control(change, **words)

    def unreached(self) -> int:
        """How many others the leader doesn't reach."""
        with urllib.request.urlopen(f'http://{self.address(self.leader() or self.on()[0])}:2379/metrics', timeout=2) as answer:
            text = answer.read().decode()
        return len(re.findall(r'^etcd_network_active_peers\{.*\} 0$', text, re.M))
