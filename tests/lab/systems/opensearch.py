"""OpenSearch: each member is a manager, a data node, or both, as the placement says. Each shard is an index of its own."""
import contextlib
import datetime
import http.client
import json
import os
import subprocess
import sys
import time
from typing import Any

import packages
import slow_machine
from cluster import Cluster, must, retry

HERE = os.path.dirname(os.path.abspath(__file__))
PORT = 9200
MEMORY = '-Xms256m', '-Xmx256m'
JAVA = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData', '-Dorg.apache.logging.log4j.level=INFO']
SETTINGS = """\
cluster.name=lab
cluster.routing.allocation.disk.threshold_enabled=false
indices.breaker.total.use_real_memory=false
node.processors=2
"""
# With a short timeout, because a node waits for 30 s if there is no manager.
QUESTIONS = {
    'state.json': '/_cluster/state?local=true&filter_path=master_node,nodes,routing_table,metadata.cluster_coordination',
    'shards.json': '/_cat/shards?format=json&cluster_manager_timeout=1s',
    'attributes.json': '/_cat/nodeattrs?format=json&cluster_manager_timeout=1s',
    'nodes.json': '/_cat/nodes?format=json&cluster_manager_timeout=1s',
    'allocation.json': '/_cat/allocation?format=json&bytes=b&cluster_manager_timeout=1s',
    'shards.txt': '/_cat/shards?v&cluster_manager_timeout=1s',
    'nodes.txt': '/_cat/nodes?v&cluster_manager_timeout=1s',
    'health.json': '/_cluster/health?cluster_manager_timeout=1s&timeout=1s',
}


class OpenSearch(Cluster):
    product = 'OpenSearch'
    packages = ['default-jdk-headless', 'maven', 'curl']
    jars = ['org.opensearch:opensearch:2.19.7', 'org.opensearch.plugin:transport-netty4-client:2.19.7',
            'org.apache.logging.log4j:log4j-core:2.25.5']
    package = 'org.opensearch:opensearch'
    systems = ['opensearch', 'elasticsearch']       # the second one with its own value of a setting
    managers = ['opensearch-managers', 'elasticsearch-masters']
    export = 'elasticsearch'
    example = 'opensearch-3.yaml'
    notices = 13.0              # with the settings of the example
    parallel = 1
    memory = 1.5
    quiet = 2.0
    settling = 60.0
    boot = 180.0

    def start_all(self) -> None:
        roles = self.placement.roles
        self.eligible = {member: role for shard in roles if self.placement.system(shard) in self.managers
                         for member, role in roles[shard].items()}
        self.indexes = [shard for shard in roles if self.placement.system(shard) in self.systems]
        self.data = {member for shard in self.indexes for member in roles[shard]}
        self.detect = max(slow_machine.milliseconds(service.get('detect', '30s')) / 1000 for service in self.placement.services.values())
        # After a failure, the next manager waits as long again: its first change needs answers of the failed nodes.
        is_slow = self.data & set(self.eligible) or 'elasticsearch' in map(self.placement.system, self.indexes)
        self.longest = self.detect * (2 if is_slow else 1) + 8
        self.zones = {member: self.placement.paths[member].split('/')[-2] for member in self.machines}
        self.ids: dict[str, str] = {}
        self.began: dict[str, float] = {}       # when each member was started last
        self.compile()
        initial = ','.join(member for member, role in self.eligible.items() if role != 'witness')
        for member in self.machines:
            self.start_node(member, f'cluster.initial_cluster_manager_nodes={initial}')

    # ---- nodes ----

    def classes(self) -> str:
        jars = packages.jars_of(type(self))
        return f'{jars}/classes:{jars}/*'

    def compile(self) -> None:
        directory = packages.jars_of(type(self))
        if not os.path.exists(f'{directory}/classes'):
            subprocess.run(['javac', '-cp', f'{directory}/*', '-d', f'{directory}/classes', f'{HERE}/../OpenSearchNode.java'],
                           stdout=sys.stderr, check=True)

    def start_node(self, member: str, *more: str) -> None:
        roles = ['cluster_manager'] * (member in self.eligible) + ['data'] * (member in self.data)
        seeds = ','.join(self.address(manager) for manager in self.eligible)
        settings = [*SETTINGS.split(), f'path.home={self.machines[member].disk}', f'node.name={member}', f'node.roles={",".join(roles)}',
                    f'network.host={self.address(member)}', f'discovery.seed_hosts={seeds}', f'node.attr.zone={self.zones[member]}',
                    *self.awareness(), *more]
        for setting in 'fault_detection.follower_check.timeout', 'fault_detection.leader_check.timeout':
            settings.append(f'cluster.{setting}={self.detect * 1000 / 3:.0f}ms')      # three times, one second apart
        settings.append(f'cluster.publish.timeout={self.detect * 1000:.0f}ms')
        if 'elasticsearch' in map(self.placement.system, self.indexes):
            settings.append('cluster.no_cluster_manager_block=write')
        self.began[member] = time.time()
        self.machines[member].start('java', *MEMORY, *JAVA, '-cp', self.classes(), 'OpenSearchNode', *settings)

    def awareness(self) -> list[str]:
        """Services with `spread` have allocation awareness. With `repair: {spread: must}`, it is forced."""
        services = [service for service in self.placement.services.values() if 'spread' in service]
        settings = ['cluster.routing.allocation.awareness.attributes=zone', 'cluster.routing.rebalance.enable=none'] if services else []
        if any(service.get('repair', {}).get('spread') == 'must' for service in services):
            zones = ','.join(sorted({self.zones[member] for member in self.data}))
            settings.append(f'cluster.routing.allocation.awareness.force.zone.values={zones}')
        return settings

    def start(self, member: str) -> None:
        self.start_node(member)

    def stop(self, member: str) -> None:
        self.machines[member].ask_to_end(30)

    def time_to_start(self, members: list[str]) -> float:
        """As the logs say. On a busy machine, that takes longer than usual."""
        return max(self.time_of_start(member) for member in members)

    def time_of_start(self, member: str) -> float:
        with open(self.machines[member].log) as log:
            started = [line.split()[0] for line in log if line.endswith(' INFO started\n')]
        passed = datetime.datetime.fromisoformat(started[-1]).timestamp() - self.began[member] if started else 0.0
        return max(0.0, passed)         # not yet, or not again

    # ---- requests ----

    def ask(self, member: str, method: str, path: str, body: dict[str, Any] | None = None, timeout: float = 30) -> Any:
        connection = http.client.HTTPConnection(self.address(member), PORT, timeout=timeout)
        try:
            return self.request(connection, method, path, body)
        finally:
            connection.close()

    @staticmethod
    def request(connection: http.client.HTTPConnection, method: str, path: str, body: dict[str, Any] | None = None) -> Any:
        connection.request(method, path, None if body is None else json.dumps(body), {'Content-Type': 'application/json'})
        response = connection.getresponse()
        text = response.read().decode()
        if response.status >= 300:
            raise ConnectionError(f'{response.status}: {text[:300]}')
        return json.loads(text) if text[:1] in '[{' else text

    def best(self) -> list[str]:
        """The members that are on. Those that reach the most others come first."""
        return sorted(self.on(), key=lambda member: len(self.machines[member].cuts))

    def tell(self, path: str) -> Any:
        """What a member knows of the cluster, also without a manager."""
        for member in self.best():
            try:
                return self.ask(member, 'GET', path, timeout=1.5)
            except (OSError, http.client.HTTPException):
                pass
        raise ConnectionError('no node answers')

    # ---- indexes ----

    def prepare(self) -> None:
        told = self.tell('/_cat/nodes?format=json')
        must(len(told) == len(self.machines))
        member = self.best()[0]
        self.ids = {node['name']: id for id, node in self.tell('/_cluster/state/nodes')['nodes'].items()}
        present = {row['index'] for row in self.tell('/_cat/indices?format=json')}
        for shard in self.indexes:
            if shard not in present:
                service, copies = self.placement.services[self.placement.service_of[shard]], self.placement.roles[shard]
                self.ask(member, 'PUT', f'/{shard}', {'settings': {
                    'number_of_shards': 1, 'number_of_replicas': len(copies) - 1, 'refresh_interval': '1s', 'max_result_window': 10**6,
                    'routing.allocation.include._name': ','.join(copies),
                    'write.wait_for_active_shards': service.get('wait_for_active_shards', 1),
                    'translog.durability': service.get('translog_durability', 'request'),
                    'unassigned.node_left.delayed_timeout': service.get('delayed_timeout', '1m')}})
        must(self.tell('/_cluster/health')['status'] == 'green')
        must(len(self.indexes) > 1 or self.manages(self.leader_of(self.indexes[0])))
        if self.awareness():        # now that the copies are where the placement has them
            self.ask(member, 'PUT', '/_all/_settings', {'index.routing.allocation.include._name': None})

    def copies(self, shard: str) -> list[dict[str, Any]]:
        """The copies of a shard that a member knows."""
        routing = self.tell(f'/_cluster/state/routing_table,nodes/{shard}?local=true')
        names = {id: node['name'] for id, node in routing['nodes'].items()}
        return [{**copy, 'node': names.get(copy['node'])} for copy in routing['routing_table']['indices'][shard]['shards']['0']]

    def leader_of(self, shard: str) -> str | None:
        try:
            return next((copy['node'] for copy in self.copies(shard) if copy['primary'] and copy['node'] in self.on()), None)
        except Exception:
            return None

    def settled(self) -> bool:
        """Whether the members that are up have active copies."""
        on = {member for member in self.on() if not self.machines[member].cuts}
        if len(self.indexes) == 1 and not self.manages(self.leader_of(self.indexes[0])):
            return False
        return all(sum(copy['state'] == 'STARTED' for copy in copies) >= min(len(copies), len(on & set(self.placement.roles[shard])))
                   for shard in self.indexes for copies in [self.copies(shard)])

    def manages(self, member: str | None) -> bool:
        """Whether a member is the manager. If it could be, it is elected now, because the program expects one leader for both."""
        if member not in self.eligible or len(self.on()) < len(self.machines) or any(self.machines[other].cuts for other in self.on()):
            return True
        state = self.ask(member, 'GET', '/_cluster/state/cluster_manager_node,metadata,nodes')
        coordination = state['metadata']['cluster_coordination']
        if coordination['voting_config_exclusions']:
            self.ask(member, 'DELETE', '/_cluster/voting_config_exclusions?wait_for_removal=false')
        elif state['nodes'][state['cluster_manager_node']]['name'] != member:
            others = ','.join(other for other in self.eligible if other != member)
            self.ask(member, 'POST', f'/_cluster/voting_config_exclusions?node_names={others}')
        else:       # an even number of managers has a vote less
            return len(coordination['last_committed_config']) >= (len(self.eligible) - 1) // 2 * 2 + 1
        return False

    def repair(self) -> None:
        """Waits until nothing is delayed or copied. The scenarios leave only one node for each copy."""
        quiet = 0
        end = time.monotonic() + 300
        while quiet < 5:
            must(time.monotonic() < end)
            time.sleep(1)
            health = self.tell('/_cluster/health?local=true')
            busy = sum(health[key] for key in ('delayed_unassigned_shards', 'initializing_shards', 'relocating_shards'))
            quiet = 0 if busy else quiet + 1

    def notice(self) -> None:
        """Waits until the manager has noticed which nodes are up. A node without copies shows it in no other way."""
        on = set(self.on())
        if any(self.machines[member].cuts for member in on):
            time.sleep(self.detect + 3)     # both sides have their own view
            return
        if 2 * len(on & set(self.eligible)) <= len(self.eligible):
            return
        end = time.monotonic() + 2 * self.detect + 30       # without a manager, this never happens
        while time.monotonic() < end:
            with contextlib.suppress(ConnectionError):
                nodes = self.tell('/_cluster/state/nodes?local=true')['nodes']
                if on == {node['name'] for node in nodes.values()}:
                    break
            time.sleep(0.5)

    # ---- changes ----

    def accept(self, shard: str) -> None:
        """Lets the copy of any member that is on become the primary, whatever it lacks."""
        errors = []
        for member in (member for member in self.placement.roles[shard] if member in self.on()):
            command = {'index': shard, 'shard': 0, 'node': member, 'accept_data_loss': True}
            try:
                self.ask(member, 'POST', '/_cluster/reroute', {'commands': [{'allocate_stale_primary': command}]})
                return
            except ConnectionError as error:
                errors.append(str(error))
        raise RuntimeError('; '.join(errors))

    def place(self, shard: str, copies: list[str]) -> None:
        """Changes who has a copy of a shard, and waits until they are active."""
        for name, value in ('routing.allocation.include._name', ','.join(copies)), ('number_of_replicas', len(copies) - 1):
            self.ask(self.best()[0], 'PUT', f'/{shard}/_settings', {f'index.{name}': value})
        retry(lambda: must({copy['node'] for copy in self.copies(shard) if copy['state'] == 'STARTED'} == set(copies)), 60,
              'the copies have not moved')

    def add(self, shard: str, member: str, role: str) -> None:
        self.place(shard, [*self.holders(shard), member])

    def remove(self, shard: str, member: str) -> None:
        self.place(shard, [other for other in self.holders(shard) if other != member])

    def holders(self, shard: str) -> list[str]:
        return [copy['node'] for copy in self.copies(shard) if copy['node']]

    def record(self, path: str) -> None:
        """Keeps what `faultline import --how elasticsearch` asks for, and the health, if the placement has x-record."""
        if 'x-record' not in self.placement.extra or not (members := self.best()):
            return
        for name, question in QUESTIONS.items():
            connection = http.client.HTTPConnection(self.address(members[0]), PORT, timeout=10)
            try:
                connection.request('GET', question)
                text = connection.getresponse().read().decode()         # also an error, which users get, too
            except (OSError, http.client.HTTPException) as error:
                text = f'{error!r}\n'
            connection.close()
            with open(f'{path}-{name}', 'w') as file:
                file.write(text)

    def known_as(self, member: str) -> set[str]:
        """While a member is down, only its ID is known."""
        return {member, self.ids[member]}

    # ---- clients ----

    def clients(self, shard: str) -> list[str]:
        return sorted(self.data)        # any node finds the primary

    def connect(self, member: str, shard: str) -> tuple[str, http.client.HTTPConnection]:
        return shard, http.client.HTTPConnection(self.address(member), PORT, timeout=self.timeout)

    def close(self, connection: tuple[str, http.client.HTTPConnection]) -> None:
        connection[1].close()

    def write(self, connection: tuple[str, http.client.HTTPConnection], key: str) -> None:
        """Returns after all copies in sync have answered."""
        shard, http_connection = connection
        self.request(http_connection, 'PUT', f'/{shard}/_create/{key}?timeout=1s', {})

    def read(self, connection: tuple[str, http.client.HTTPConnection]) -> set[str]:
        """A search. It finds what was written up to the last refresh, a second ago.

        Without a manager, a node doesn't know that others have failed. The first searches that it sends to them get no
        answer, so the next ones ask for its own copy.
        """
        shard, http_connection = connection
        question = f'/{shard}/_search?size=1000000&_source=false&allow_partial_search_results=false'
        try:
            told = self.request(http_connection, 'GET', question)
        except TimeoutError:
            http_connection.close()
            told = self.request(http_connection, 'GET', f'{question}&preference=_local')
        return {hit['_id'] for hit in told['hits']['hits']}
