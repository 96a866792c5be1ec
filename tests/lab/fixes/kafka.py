"""Kafka. Its controller has a site of its own.

Beside the file's topic, each cluster has the internal topics, and one for a transactional producer. New consumer groups read at the end.
"""
import json
import re
from collections.abc import Callable
from typing import Any

from drill import TOOLS, service, wait_until
from fix_drill import FixDrill, Fixer, Json
from kafka_clients import INTERNAL_TOPICS, OFFSETS, TRANSACTIONS, TransactionalProducer, read_as_group
from systems.kafka import CLIENT, Kafka, admin, kafka

SITE = ['site']
THREE, FIVE = 'n1 | n2 | n3', 'n1 | n2 | n3 | n4 | n5'
PAYMENTS = 'payments'       # the topic of the transactions
ALL_INTERNAL = ', including the internal ones'
Assignment = dict[tuple[str, int], list[str]]       # the brokers of each topic and partition


def unlisted_topics_in(how: str) -> list[str]:
    """The topics that a text names, other than the file's."""
    has_internal = re.search('internal (ones|topics)', how)
    return [PAYMENTS] * ('every topic' in how) + [topic for topic in INTERNAL_TOPICS if has_internal or topic in how]


class DefaultBrokers(Kafka):
    """A host has no broker until the file or the advice puts one there."""
    tuning: list[str] = []
    transactions: TransactionalProducer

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

    def connect(self, member: str, shard: str) -> Any:
        return self.transactions if shard == PAYMENTS else super().connect(member, shard)

    def write(self, connection: Any, key: str) -> None:
        if connection is self.transactions:
            connection.commit(key)
        else:
            super().write(connection, key)


def add_controller(placement: Json) -> Json:
    placement['topology']['z'] = ['c1']
    placement['services']['controller'] = {'system': 'kraft', 'replicas': ['c1']}
    return placement


class TopicFixer(Fixer):
    """What the drills of findings and of plans have in common."""
    cluster_type = DefaultBrokers

    def create_unlisted_topics(self, brokers: list[str], internal_brokers: list[str]) -> None:
        """All get the file's quorum, as from a broker-wide setting. With three replicas, the transaction state keeps its default."""
        quorum = self.drill.service.get('min_insync', 1)
        self.unlisted = {PAYMENTS: list(brokers), **{topic: list(internal_brokers) for topic in INTERNAL_TOPICS}}
        quorums = {PAYMENTS: quorum, OFFSETS: quorum, TRANSACTIONS: 2 if len(internal_brokers) >= 3 else quorum}
        topics = [admin.NewTopic(topic, 1, replica_assignment=[self.ids(hosts)], config={
            'min.insync.replicas': str(quorums[topic]), 'cleanup.policy': 'delete' if topic == PAYMENTS else 'compact'})
            for topic, hosts in self.unlisted.items()]
        client = admin.AdminClient({'bootstrap.servers': self.cluster.servers(), 'log_level': 0})
        for future in client.create_topics(topics).values():
            future.result()
        self.cluster.transactions = TransactionalProducer(self.cluster.servers, PAYMENTS)

    def workloads(self) -> list[str]:
        return [*self.shards, PAYMENTS]

    def ids(self, hosts: list[str]) -> list[int]:
        return [self.cluster.ids[host] for host in hosts]

    def read(self, member: str, shard: str) -> set[str]:
        servers = self.cluster.servers(member)
        return read_as_group(servers, PAYMENTS) if shard == PAYMENTS else read_as_group(servers, 'db', self.cluster.partition[shard])

    def add_brokers(self, hosts: list[str], how: str) -> None:
        for host in hosts:
            self.cluster.start_broker(host)
        if 'bootstrap.servers' in how:
            self.cluster.producers.clear()      # the next ones know all brokers

    def assign(self, host: str, how: str, lists: Assignment) -> None:
        if not lists:
            return
        with open(f'{self.cluster.machines[host].disk}/plan.json', 'w') as file:
            json.dump({'version': 1, 'partitions': [{'topic': topic, 'partition': number, 'replicas': self.ids(hosts)}
                                                    for (topic, number), hosts in lists.items()]}, file)
        tool = f'kafka-reassign-partitions.sh --bootstrap-server {host}:9092 --reassignment-json-file {file.name}'
        self.shell(host, f'{tool} --execute')
        self.wait(how, 'wait until', lambda: self.shell(host, f'{tool} --verify').count('is completed') == len(lists))


MOVE = FixDrill('move', 'n1 n2 | n3 | n4', service('kafka', 3, min_insync=2, survive=SITE), 'kill a')
THREE_COPIES = FixDrill('three-copies', THREE, service('kafka', 3, replication_factor=1, survive=SITE), 'kill a')
ONE_IN_SYNC = FixDrill('one-in-sync', 'n1 | n2', service('kafka', 2, min_insync=2, survive=SITE), 'kill a')


class KafkaFixer(TopicFixer):
    drills = [MOVE, MOVE.without('move-control', f'internal ones such as {OFFSETS} and {TRANSACTIONS}'),
              FixDrill('add', THREE, service('kafka', 2, min_insync=2, survive=SITE), 'kill a'),
              FixDrill('grow', THREE, service('kafka', 1, survive=SITE), 'kill a'),
              FixDrill('offsets', THREE, {**service('kafka', 3, survive=SITE), 'offsets.topic.replication.factor': 1}, 'kill a', code='FL201'),
              FixDrill('acks', THREE, service('kafka', 3, acks=1, min_insync=2, survive=SITE), 'kill a'),
              FixDrill('acks-alone', 'n1 | n2', service('kafka-acks1', 2, survive=SITE), 'kill a'),
              FixDrill('raise-in-sync', THREE, service('kafka', 3, survive=SITE), 'kill a'),
              FixDrill('lower-in-sync', THREE, service('kafka', 3, min_insync=3, survive=SITE), 'kill a'),
              ONE_IN_SYNC, ONE_IN_SYNC.without('one-in-sync-control', ALL_INTERNAL),
              FixDrill('three-in-sync', FIVE, service('kafka', 5, replication_factor=5, min_insync=2, survive=['2 site']), 'kill a b'),
              THREE_COPIES, THREE_COPIES.without('three-copies-control', ALL_INTERNAL),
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
        return {'run kafka-reassign-partitions.sh': self.change_topics, 'with kafka-reassign-partitions.sh': self.change_topics,
                'reassign every topic': self.change_topics, 'lower it': self.change_quorum, 'set acks=all': self.change_producers,
                'start a broker': self.start_brokers}

    def set_up(self) -> None:
        """The internal topics have their default of three replicas, or as few as the file's topic."""
        self.cluster.install_tools(TOOLS)
        self.create_unlisted_topics(self.members, self.members[:self.drill.service.get('offsets.topic.replication.factor', 3)])

    def start_brokers(self, how: str) -> None:
        self.add_brokers(self.fix.hosts('add') + self.fix.hosts('move'), how)

    def change_topics(self, how: str) -> None:
        """Gives the topics that the text names the brokers of the fixed file."""
        fixed = self.drill.fixed_placement(self.fix)['services']['db']
        brokers = [one['at'] if isinstance(one, dict) else one for one in fixed['replicas']][:fixed.get('replication_factor')]
        old = {'db': self.members, **self.unlisted}
        self.assign('n1', how, {(topic, 0): brokers for topic in ['db', *unlisted_topics_in(how)] if old[topic] != brokers})
        self.members = brokers
        self.unlisted |= dict.fromkeys(unlisted_topics_in(how), brokers)
        self.change_quorum(how)

    def change_producers(self, how: str) -> None:
        self.cluster.placement.services['db']['acks'] = 'all'
        self.change_topics(how)

    def change_quorum(self, how: str) -> None:
        command = how.partition(': ')[2]
        if found := re.search(r'min.insync.replicas to (\d)', how):
            command = f'kafka-configs.sh --bootstrap-server HOST:9092 --alter --topic TOPIC --add-config min.insync.replicas={found[1]}'
        for topic in ['db', *unlisted_topics_in(how)] if command else []:
            self.shell('n1', command.replace('HOST', 'n1').replace('TOPIC', topic))
