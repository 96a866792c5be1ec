"""The plan drills, by product."""
from fix_drill import Fixer
from plans.etcd import EtcdPlans
from plans.kafka import KafkaPlans
from plans.mongodb import MongoPlans
from plans.patroni import CurrentPatroniPlans, PatroniPlans
from plans.postgres import PostgresPlans
from plans.sentinel import SentinelPlans
from plans.zookeeper import ZooKeeperPlans

PLAN_FIXERS: dict[str, type[Fixer]] = {
    'etcd-plans': EtcdPlans, 'kafka-plans': KafkaPlans, 'mongodb-plans': MongoPlans, 'patroni-plans': PatroniPlans,
    'patroni-current-plans': CurrentPatroniPlans, 'postgres-plans': PostgresPlans, 'redis-plans': SentinelPlans,
    'zookeeper-plans': ZooKeeperPlans,
}
