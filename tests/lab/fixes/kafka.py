"""Kafka. Its controller has a site of its own, and the drills end with a new consumer group, which needs __consumer_offsets."""
import json
from collections.abc import Callable

from drill import TOOLS, service, wait_until
from drills.kafka import read_as_group
from fix_drill import FixDrill, Fixer, Json
from systems.kafka import CLIENT, Kafka, kafka

SITE = ['site']
THREE, FIVE = 'n1 | n2 | n3', 'n1 | n2 | n3 | n4 | n5'
OFFSETS = '__consumer_offsets'


class DefaultBrokers(Kafka):
    """A host has no broker until the file or the advice puts one there."""
    tuning: list[str] = []

    def start(self, member: str) -> None:
        if member in self.brokers + self.controllers:
            super().start(member)

    def start_broker(self, host: str) -> None:
        if host not in self.brokers:
            self.brokers.append(host)
            self.start(host)
            wait_until(lambda: self.ids[host] in self.registered_brokers(), f'{host} starts')

    def registered_brokers(self) -> set[int]:
        running = [broker for broker in self.brokers if broker in self.on()]
        return set(kafka.Producer({**CLIENT, 'bootstrap.servers': self.servers(*running)}).list_topics(timeout=5).brokers)


def add_controller(placement: Json) -> Json:
    placement['topology']['z'] = ['c1']
    placement['services']['controller'] = {'system': 'kraft', 'replicas': ['c1']}
    return placement


class KafkaFixer(Fixer):
    cluster_type = DefaultBrokers
    drills = [FixDrill('move', 'n1 n2 | n3 | n4', service('kafka', 3, min_insync=2, survive=SITE), 'kill a'),
              FixDrill('add', THREE, service('kafka', 2, min_insync=2, survive=SITE), 'kill a'),
              FixDrill('offsets', THREE, {**service('kafka', 3, survive=SITE), 'offsets.topic.replication.factor': 1}, 'kill a', code='FL201'),
              FixDrill('acks', THREE, service('kafka', 3, acks=1, min_insync=2, survive=SITE), 'kill a'),
              FixDrill('acks-alone', 'n1 | n2', service('kafka-acks1', 2, survive=SITE), 'kill a'),
              FixDrill('raise-in-sync', THREE, service('kafka', 3, survive=SITE), 'kill a'),
              FixDrill('lower-in-sync', THREE, service('kafka', 3, min_insync=3, survive=SITE), 'kill a'),
              FixDrill('one-in-sync', 'n1 | n2', service('kafka', 2, min_insync=2, survive=SITE), 'kill a'),
              FixDrill('three-in-sync', FIVE, service('kafka', 5, replication_factor=5, min_insync=2, survive=['2 site']), 'kill a b'),
              FixDrill('three-copies', THREE, service('kafka', 3, replication_factor=1, survive=SITE), 'kill a'),
              FixDrill('copies-and-in-sync', THREE, service('kafka', 3, replication_factor=2, survive=SITE), 'kill a'),
              FixDrill('five-copies', FIVE, service('kafka', 5, replication_factor=3, min_insync=2, survive=['2 site']), 'kill a b',
                       code='FL201')]

    @classmethod
    def placement_of_cluster(cls, drill: FixDrill) -> Json:
        placement = drill.placement()
        topic = placement['services']['db']
        placement['services']['brokers'] = {'system': 'kafka', 'replicas': list(topic['replicas'])}
        topic['replicas'] = topic['replicas'][:topic.pop('replication_factor', None)]
        return add_controller(placement)

    def ways(self) -> dict[str, Callable[[str], None]]:
        return {'run kafka-reassign-partitions.sh': self.change_replicas, 'add the broker': self.change_replicas,
                'assign ': self.change_replicas, 'reassign to': self.change_replicas, 'reassign the partitions': self.spread_offsets,
                'set acks=all': self.change_producers, 'kafka-configs.sh': self.run_command, 'start a broker': self.start_brokers}

    def set_up(self) -> None:
        """Gives the offsets the replicas and the quorum of the topic, as a broker-wide setting does, or else their default of three."""
        self.cluster.install_tools(TOOLS)
        settings = self.drill.service
        factor = settings.get('replication_factor')
        brokers = self.drill.hosts()[:max(factor, 3)] if factor else self.members[:settings.get('offsets.topic.replication.factor')]
        quorum = min(settings.get('min_insync', 1), len(self.drill.hosts()) - 1)
        self.shell('n1', f'kafka-topics.sh --bootstrap-server n1:9092 --create --topic {OFFSETS} --config cleanup.policy=compact '
                         f'--config min.insync.replicas={quorum} --replica-assignment {":".join(map(str, self.ids(brokers)))}')

    def ids(self, hosts: list[str]) -> list[int]:
        return [self.cluster.ids[host] for host in hosts]

    def read(self, member: str, shard: str) -> set[str]:
        return read_as_group(self.cluster.servers(member))

    def start_brokers(self, _how: str) -> None:
        for host in self.fix.hosts('add') + self.fix.hosts('move'):
            self.cluster.start_broker(host)

    def reassign(self, how: str, topics: list[str]) -> None:
        with open(f'{self.cluster.machines["n1"].disk}/plan.json', 'w') as file:
            json.dump({'version': 1, 'partitions': [{'topic': topic, 'partition': 0, 'replicas': self.ids(self.members)} for topic in topics]}, file)
        tool = f'kafka-reassign-partitions.sh --bootstrap-server n1:9092 --reassignment-json-file {file.name}'
        self.shell('n1', f'{tool} --execute')
        self.wait(how, 'wait until', lambda: self.shell('n1', f'{tool} --verify').count('is completed') == len(topics))

    def change_replicas(self, how: str) -> None:
        fixed = self.drill.fixed_placement(self.fix)['services']['db']
        self.members = [one['at'] if isinstance(one, dict) else one for one in fixed['replicas']][:fixed.get('replication_factor')]
        self.reassign(how, ['db', OFFSETS] if OFFSETS in how else ['db'])
        self.change_quorum(how)

    def spread_offsets(self, how: str) -> None:
        self.reassign(how, [OFFSETS])

    def change_producers(self, how: str) -> None:
        self.cluster.placement.services['db']['acks'] = 'all'
        self.change_quorum(how)

    def change_quorum(self, how: str) -> None:
        if count := how.partition('min.insync.replicas to ')[2]:
            self.run_command(f'kafka-configs.sh --bootstrap-server HOST:9092 --alter --topic TOPIC --add-config min.insync.replicas={count}')

    def run_command(self, how: str) -> None:
        self.shell('n1', how.replace('HOST', 'n1').replace('TOPIC', 'db'))
