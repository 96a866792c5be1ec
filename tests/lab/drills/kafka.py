"""Kafka with a separate controller. New clients commit a transaction and read as a consumer group, so they need the internal topics.

A follower applies nothing. After a crash, though, its last writes are beyond the high watermark that it has saved.
"""
import glob
import json
import re

from drill import PATIENCE, TOOLS, Drill, Operator, service, wait_until
from instructions import Instructions
from kafka_clients import INTERNAL_TOPICS, TransactionalProducer, read_as_group
from systems.kafka import Kafka, kafka

TOPICS = [*INTERNAL_TOPICS, 'db']


class Brokers(Kafka):
    def configure(self, member: str) -> None:
        super().configure(member)
        with open(f'{self.machines[member].disk}/server.properties', 'a') as file:
            file.write(f'min.insync.replicas={self.own_service()["min_insync"]}\nreplica.lag.time.max.ms=10000\n'
                       'replica.high.watermark.checkpoint.interval.ms=3600000\ngroup.initial.rebalance.delay.ms=0\n')


def drill_of(name: str, min_insync: int, lost: str, lagging: str = '', after: str = '', system: str = 'kafka') -> Drill:
    """With `after`, the survivors are down while the others go on."""
    return Drill(name, service(system, 3, min_insync=min_insync, needs={'controller': 'freeze'}), lost, lagging, after=after,
                 crashed=bool(after), others={'controller': {'system': 'kraft', 'replicas': ['c1']}})


BOTH_STALE = 'kill n2 then kill n3 then kill n1 then heal n2 n3'
ELECT_TWO = drill_of('elect-two', 1, 'n1', 'n2', BOTH_STALE)
LOWER_ONE = drill_of('lower-one', 2, 'n1 n2')


class KafkaOperator(Operator):
    cluster_type = Brokers
    drills = [LOWER_ONE, LOWER_ONE.but('lower-one-restarted', restarted=True), drill_of('lower-two', 3, 'n1'),
              drill_of('elect-one', 2, 'n1 n2', after='kill n3 then kill n1 n2 then heal n3'),
              ELECT_TWO, ELECT_TWO.but('elect-two-restarted', restarted=True), ELECT_TWO.but('control', is_control=True),
              drill_of('elect-acks1', 1, 'n1', 'n2', BOTH_STALE, 'kafka-acks1')]

    def set_up(self) -> None:
        self.cluster.install_tools(TOOLS)
        self.going_on = PATIENCE if self.drill.after else 0.0
        self.freshest: dict[str, str] = {}      # by partition
        wait_until(lambda: self.read('n1') is not None, 'a transaction commits, and a consumer group reads')

    def before_loss(self) -> None:
        for member in self.survivors if self.drill.after else []:
            self.cluster.machines[member].turn_off()
        self.after_loss()

    def after_loss(self) -> None:
        up = {self.cluster.ids[member] for member in self.cluster.on() if member in self.roles}
        client = kafka.Producer({'bootstrap.servers': self.cluster.servers(*set(self.cluster.on()) & set(self.roles)), 'log_level': 0})
        wait_until(lambda: set(client.list_topics(timeout=5).brokers) == up, 'the controller knows who is up')

    def read(self, member: str) -> set[str]:
        servers: str = self.cluster.servers(member)
        TransactionalProducer(lambda: servers, 'db').commit('transaction')
        return read_as_group(servers, 'db')

    def segment(self, member: str, partition: str) -> str:
        [path] = glob.glob(f'{self.disk(member)}/data/{partition}/*.log')
        return path

    def keys_on(self, member: str) -> set[str]:
        with open(self.segment(member, 'db-0'), encoding='latin-1') as file:
            return set(re.findall(r'key-\d{5}', file.read()))

    def tool(self, text: Instructions, phrase: str, **words: object) -> str:
        return self.run(self.chosen, text, phrase, HOST=self.chosen, FILE='partitions.json', OLD='old.json', **words)

    def partitions(self, text: Instructions) -> list[dict[str, str]]:
        self.after_loss()
        return [dict(re.findall(r'(\w+): (\S*)', line)) for line in self.tool(text, 'list the partitions').splitlines()]

    def follow_freshest(self, text: Instructions) -> None:
        def position(member: str) -> tuple[int, int]:
            batch = dict(re.findall(r'(\w+): (\d+)', self.run(member, text, 'lastOffset', SEGMENT=self.segment(member, partition))))
            return int(batch['partitionLeaderEpoch']), int(batch['lastOffset'])

        for partition in (f'{topic}-0' for topic in TOPICS):
            self.choose(position)
            self.freshest[partition] = self.chosen

    def follow_promote(self, text: Instructions) -> None:
        entries = []
        for row in self.partitions(text):
            first = str(self.cluster.ids[self.freshest.get(f'{row["Topic"]}-{row["Partition"]}', self.chosen)])
            order = sorted((str(self.cluster.ids[member]) for member in self.survivors), key=lambda broker: broker != first)
            content = json.loads(text.command('write them', TOPIC=row['Topic'], NUMBER=row['Partition'], IDS=','.join(order)))
            entries += content['partitions']
        with open(f'{self.disk(self.chosen)}/partitions.json', 'w') as file:
            json.dump({**content, 'partitions': entries}, file)
        [assignment] = re.findall('^{.*', self.tool(text, 'apply that order'), re.M)
        with open(f'{self.disk(self.chosen)}/old.json', 'w') as file:
            file.write(assignment)
        self.tool(text, 'elect the leaders')

    def follow_lower(self, text: Instructions) -> None:
        for row in self.partitions(text):
            self.tool(text, 'smallest Isr', TOPIC=row['Topic'], COUNT=len(row['Isr'].split(',')))

    def follow_rejoin(self, text: Instructions) -> None:
        text.follow('copy the old brokers')
        for member in self.old:
            self.shell(member, 'cp -a data copy')
            self.start(member)
        self.after_loss()
        self.tool(text, 'their replicas back')
        wait_until(lambda: self.tool(text, 'is completed').count('is completed') == len(TOPICS), 'the old brokers catch up')
