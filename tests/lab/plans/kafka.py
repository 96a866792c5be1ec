"""Kafka: a dead broker, and single partitions. The clusters have the same topics and clients as in the fix drills."""
from drill import TOOLS
from fix_drill import FixDrill, Json
from fixes.kafka import TopicFixer, add_controller, unlisted_topics_in
from plan_drill import SITE, PlanDrill, PlanFixer, Step, Way


def topic(**partitions: str) -> Json:
    return {'system': 'kafka', 'min_insync': 2, 'survive': SITE, 'shards': {name: hosts.split() for name, hosts in partitions.items()}}


class KafkaPlans(PlanFixer, TopicFixer):
    drills = [PlanDrill('dead', 'n1 n4 | n2 | n3', topic(p0='n1 n2 n3', p1='n2 n3 n1'), 'kill b', before='kill n1, failover'),
              PlanDrill('move-one', 'n1 n2 | n3 | n4', topic(p0='n1 n2 n3', p1='n2 n3 n4'), 'kill a'),
              PlanDrill('add', 'n1 | n2 | n3', topic(p0='n1 n2', p1='n3 n1'), 'kill a')]

    @classmethod
    def placement_of_cluster(cls, drill: FixDrill) -> Json:
        return add_controller(drill.placement())

    def set_up(self) -> None:
        """The other topics have the brokers of the first partition, so they are just as misplaced."""
        self.cluster.install_tools(TOOLS)
        self.members = list(self.cluster.brokers)
        self.brokers = {shard: list(self.cluster.placement.roles[shard]) for shard in self.shards}
        self.create_unlisted_topics(self.brokers[self.shards[0]], self.brokers[self.shards[0]])

    def step_ways(self) -> dict[str, Way]:
        return {'start a broker': self.start_brokers, 'run kafka-reassign-partitions.sh': self.reassign,
                'with kafka-reassign-partitions.sh': self.reassign}

    def start_brokers(self, step: Step, how: str) -> None:
        self.add_brokers(self.new_hosts(step), how)

    def reassign(self, step: Step, how: str) -> None:
        shard = next(shard for shard in self.shards if shard in step.of)
        lists = {('db', self.cluster.partition[shard]): self.brokers[shard]}
        lists |= {(topic, 0): self.unlisted[topic] for topic in unlisted_topics_in(how) if self.unlisted[topic] == self.brokers[shard]}
        for hosts in lists.values():
            hosts[:] = [step.new if host == step.old else host for host in hosts] if step.old else [*hosts, step.new]
        self.assign('n3', how, lists)
        self.raise_defaults(how, len(self.brokers[shard]))
