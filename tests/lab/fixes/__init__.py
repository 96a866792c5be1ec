"""The fix drills, by product."""
from fix_drill import Fixer
from fixes.etcd import EtcdFixer
from fixes.kafka import KafkaFixer
from fixes.mongodb import MongoFixer
from fixes.patroni import PatroniFixer
from fixes.postgres import PostgresFixer
from fixes.redis import RedisClusterFixer, SentinelFixer

FIXERS: dict[str, type[Fixer]] = {
    'etcd': EtcdFixer, 'kafka': KafkaFixer, 'mongodb': MongoFixer, 'patroni': PatroniFixer, 'postgres': PostgresFixer,
    'redis': SentinelFixer, 'redis-cluster': RedisClusterFixer,
}
