"""Kafka: a dead broker, and single partitions. Like the fix drills, these end with a new consumer group."""
import json

from drill import TOOLS, wait_until
from drills.kafka import read_as_group
from fix_drill import FixDrill, Json
from fixes.kafka import OFFSETS
from plan_drill import SITE, PlanDrill, PlanFixer, Step, Way
from systems.kafka import Kafka


def topic(**partitions: str) -> Json:
    return {'system': 'kafka', 'min_insync': 2, 'survive': SITE, 'shards': {name: hosts.split() for name, hosts in partitions.items()}}


class KafkaPlans(PlanFixer):
    cluster_type = Kafka
    drills = [PlanDrill('dead', 'n1 n4 | n2 | n3', topic(p0='n1 n2 n3', p1='n2 n3 n1'), 'kill b', before='kill n1, failover'),
              PlanDrill('move-one', 'n1 n2 | n3 | n4', topic(p0='n1 n2 n3', p1='n2 n3 n4'), 'kill a'),
              PlanDrill('add', 'n1 | n2 | n3', topic(p0='n1 n2', p1='n3 n1'), 'kill a')]

    @classmethod
    def placement_of_cluster(cls, drill: FixDrill) -> Json:
        placement = drill.placement()
        placement['topology']['z'] = ['c1']
        placement['services'].update(controller={'system': 'kraft', 'replicas': ['c1']},
                                     spare={'system': 'kafka', 'replicas': drill.hosts()})
        return placement

    def set_up(self) -> None:
        """The offsets have the brokers and the quorum of the first partition, so they are just as misplaced."""
        self.cluster.install_tools(TOOLS)
        self.members = self.drill.hosts()
        self.brokers = {shard: list(self.cluster.placement.roles[shard]) for shard in self.shards}
        self.offsets = list(self.brokers[self.shards[0]])
        self.shell('n3', f'kafka-topics.sh --bootstrap-server n3:9092 --create --topic {OFFSETS} --config cleanup.policy=compact '
                         f'--config min.insync.replicas=2 --replica-assignment {":".join(map(str, self.ids(self.offsets)))}')

    def step_ways(self) -> dict[str, Way]:
        return dict.fromkeys(['run kafka-reassign-partitions.sh', 'add the broker'], self.reassign)

    def ids(self, hosts: list[str]) -> list[int]:
        return [self.cluster.ids[host] for host in hosts]

    def read(self, member: str, shard: str) -> set[str]:
        return read_as_group(self.cluster.servers(member), self.cluster.partition[shard])

    def reassign(self, step: Step, how: str) -> None:
        shard = next(shard for shard in self.shards if shard in step.of)
        lists = {('db', self.cluster.partition[shard]): self.brokers[shard]}
        if OFFSETS in how and shard == self.shards[0]:
            lists[OFFSETS, 0] = self.offsets
        for hosts in lists.values():
            hosts[:] = [step.new if host == step.old else host for host in hosts] if step.old else [*hosts, step.new]
        with open(f'{self.cluster.machines["n3"].disk}/plan.json', 'w') as file:
            json.dump({'version': 1, 'partitions': [{'topic': name, 'partition': number, 'replicas': self.ids(hosts)}
                                                    for (name, number), hosts in lists.items()]}, file)
        tool = f'kafka-reassign-partitions.sh --bootstrap-server n3:9092 --reassignment-json-file {file.name}'
        self.shell('n3', f'{tool} --execute')
        wait_until(lambda: self.shell('n3', f'{tool} --verify').count('is completed') == len(lists), 'the reassignment')
