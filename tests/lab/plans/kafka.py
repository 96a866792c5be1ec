"""Kafka: a dead broker, and single partitions. Like the fix drills, these end with a new consumer group."""
import json

from drill import TOOLS
from drills.kafka import read_as_group
from fix_drill import FixDrill, Json
from fixes.kafka import OFFSETS, DefaultBrokers, add_controller
from plan_drill import SITE, PlanDrill, PlanFixer, Step, Way


def topic(**partitions: str) -> Json:
    return {'system': 'kafka', 'min_insync': 2, 'survive': SITE, 'shards': {name: hosts.split() for name, hosts in partitions.items()}}


class KafkaPlans(PlanFixer):
    cluster_type = DefaultBrokers
    drills = [PlanDrill('dead', 'n1 n4 | n2 | n3', topic(p0='n1 n2 n3', p1='n2 n3 n1'), 'kill b', before='kill n1, failover'),
              PlanDrill('move-one', 'n1 n2 | n3 | n4', topic(p0='n1 n2 n3', p1='n2 n3 n4'), 'kill a'),
              PlanDrill('add', 'n1 | n2 | n3', topic(p0='n1 n2', p1='n3 n1'), 'kill a')]

    @classmethod
    def placement_of_cluster(cls, drill: FixDrill) -> Json:
        return add_controller(drill.placement())

    def set_up(self) -> None:
        """The offsets have the brokers and the quorum of the first partition, so they are just as misplaced."""
        self.cluster.install_tools(TOOLS)
        self.members = list(self.cluster.brokers)
        self.brokers = {shard: list(self.cluster.placement.roles[shard]) for shard in self.shards}
        self.offsets = list(self.brokers[self.shards[0]])
        self.shell('n3', f'kafka-topics.sh --bootstrap-server n3:9092 --create --topic {OFFSETS} --config cleanup.policy=compact '
                         f'--config min.insync.replicas=2 --replica-assignment {":".join(map(str, self.ids(self.offsets)))}')

    def step_ways(self) -> dict[str, Way]:
        return {'start a broker': self.start_brokers, 'run kafka-reassign-partitions.sh': self.reassign, 'add the broker': self.reassign}

    def start_brokers(self, step: Step, _how: str) -> None:
        for host in self.new_hosts(step):
            self.cluster.start_broker(host)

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
        self.wait(how, 'wait until', lambda: self.shell('n3', f'{tool} --verify').count('is completed') == len(lists))
