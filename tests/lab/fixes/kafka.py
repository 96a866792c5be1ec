"""Kafka. Its controller has a site of its own.

Beside the file's topic, each cluster has the internal topics, and one for a transactional producer. New consumer groups read at the end.
A cluster with the sample configuration has none of these at first, and creates them after the fix.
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
INTERNAL_ONES = f', including internal ones such as {OFFSETS} and {TRANSACTIONS}'
SAMPLE = ['offsets.topic.replication.factor=1', 'transaction.state.log.replication.factor=1', 'transaction.state.log.min.isr=1']
Assignment = dict[tuple[str, int], list[str]]       # the brokers of each topic and partition


def unlisted_topics_in(how: str) -> list[str]:
    """The topics that a text names, other than the file's."""
    has_internal = re.search('internal (ones|topics)', how)
    return [PAYMENTS] * ('every topic' in how) + [topic for topic in INTERNAL_TOPICS if has_internal or topic in how]


class DefaultBrokers(Kafka):
    """A host has no broker until the file or the advice puts one there."""
    tuning: list[str] = []
    transactions: Any = None       # a TransactionalProducer, once its topic exists

    def has_sample_configuration(self) -> bool:
        return 'x-sample' in self.placement.extra

    def start_all(self) -> None:
        self.tuning = SAMPLE * self.has_sample_configuration()
        super().start_all()

    def leader(self) -> str | None:
        """If the brokers have placed the transaction state, its leader is the one whose failure matters most."""
        if not self.has_sample_configuration():
            return None
        leader = self.ask()[TRANSACTIONS].partitions[0].leader
        return next(member for member in self.brokers if self.ids[member] == leader)

    def start(self, member: str) -> None:
        if member in self.brokers + self.controllers:
            super().start(member)

    def start_broker(self, host: str) -> None:
        if host not in self.brokers:
            self.brokers.append(host)
            self.start(host)
            wait_until(lambda: self.ids[host] in self.registered_brokers(), f'{host} starts')

    def raise_settings(self, member: str, names: list[str], copies: int) -> bool:
        """Raises replication factors in a server's file, and returns whether any was lower."""
        with open(f'{self.machines[member].disk}/server.properties', 'r+') as file:
            stated = dict(line.split('=', 1) for line in file.read().splitlines() if '=' in line)
            lower = [name for name in names if int(stated.get(name, 1 if name == 'default.replication.factor' else 3)) < copies]
            file.writelines(f'{name}={copies}\n' for name in lower)     # the last line counts
        return bool(lower)

    def restart(self, member: str) -> None:
        self.stop(member)
        self.machines[member].turn_off()
        self.machines[member].turn_on()
        self.start(member)
        wait_until(lambda: self.time_of_start(member), f'{member} starts')

    def is_in_sync(self) -> bool:
        return all(len(one.isrs) == len(one.replicas) for topic in self.ask().values() for one in topic.partitions.values())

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
    if 'controller' not in placement['services']:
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

    def raise_defaults(self, how: str, copies: int) -> None:
        """Follows the part of a text that is about later topics."""
        names = re.findall(r'[\w.]+\.replication\.factor', how)
        for member in self.cluster.brokers + self.cluster.controllers * ('and controller' in how):
            if self.cluster.raise_settings(member, names, copies):
                self.cluster.restart(member)
                self.wait(how, 'until all replicas are in sync', self.cluster.is_in_sync)


MOVE = FixDrill('move', 'n1 n2 | n3 | n4', service('kafka', 3, min_insync=2, survive=SITE), 'kill a')
THREE_COPIES = FixDrill('three-copies', THREE, service('kafka', 3, replication_factor=1, survive=SITE), 'kill a')
FOUR_COPIES = FixDrill('four-copies', 'n1 n2 | n3 n4 | c1', service('kafka', 4, replication_factor=3, min_insync=2, survive=SITE, needs=['controller']),
                       'kill a', others={'controller': {'system': 'kraft', 'replicas': ['n1', 'n3', 'c1']}})
FIRST_TRANSACTION = THREE_COPIES.but('first-transaction', then='kill leader', sections={'x-sample': 1})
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
              THREE_COPIES, THREE_COPIES.without('three-copies-control', INTERNAL_ONES),
              FOUR_COPIES, FOUR_COPIES.without('four-copies-control', INTERNAL_ONES),
              FIRST_TRANSACTION, FIRST_TRANSACTION.without('first-transaction-control', 'transaction.state.log.replication.factor'),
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
                'then raise': self.change_quorum, 'start a broker': self.start_brokers}

    def set_up(self) -> None:
        """The internal topics have their default of three replicas, or as few as the file's topic."""
        self.cluster.install_tools(TOOLS)
        if self.cluster.has_sample_configuration():
            self.unlisted = {}
        else:
            self.create_unlisted_topics(self.members, self.members[:self.drill.service.get('offsets.topic.replication.factor', 3)])

    def workloads(self) -> list[str]:
        return super().workloads() if self.unlisted else self.shards

    def later_workloads(self) -> list[str]:
        """The brokers choose the replicas of the new topic, and of the internal ones that its clients need."""
        if self.unlisted:
            return []
        self.shell('n1', f'kafka-topics.sh --bootstrap-server n1:9092 --create --topic {PAYMENTS}')
        self.read('n1', self.shards[0])
        self.cluster.transactions = TransactionalProducer(self.cluster.servers, PAYMENTS)
        return [PAYMENTS]

    def topics_in(self, how: str) -> list[str]:
        return ['db', *(topic for topic in unlisted_topics_in(how) if topic in self.unlisted)]

    def start_brokers(self, how: str) -> None:
        self.add_brokers(self.fix.hosts('add') + self.fix.hosts('move'), how)

    def change_topics(self, how: str) -> None:
        """Gives the topics that the text names the brokers of the fixed file."""
        fixed = self.drill.fixed_placement(self.fix)['services']['db']
        brokers = [one['at'] if isinstance(one, dict) else one for one in fixed['replicas']][:fixed.get('replication_factor')]
        old = {'db': self.members, **self.unlisted}
        self.assign('n1', how, {(topic, 0): brokers for topic in self.topics_in(how) if old[topic] != brokers})
        self.members = brokers
        self.unlisted |= dict.fromkeys(self.topics_in(how)[1:], brokers)
        self.raise_defaults(how, len(brokers))
        self.change_quorum(how)

    def change_producers(self, how: str) -> None:
        self.cluster.placement.services['db']['acks'] = 'all'
        self.change_topics(how)

    def change_quorum(self, how: str) -> None:
        command = how.partition(': ')[2]
        if found := re.search(r'min.insync.replicas to (\d)', how):
            command = f'kafka-configs.sh --bootstrap-server HOST:9092 --alter --topic TOPIC --add-config min.insync.replicas={found[1]}'
        for topic in self.topics_in(how) if command else []:
            self.shell('n1', command.replace('HOST', 'n1').replace('TOPIC', topic))
