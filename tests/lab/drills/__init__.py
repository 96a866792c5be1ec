"""The products whose recovery the lab can follow."""
from drill import Operator
from drills import consul, etcd, galera, kafka, mongodb, mysql, patroni, postgres, redis, vault, zookeeper

OPERATORS: dict[str, type[Operator]] = {
    'consul': consul.ConsulOperator,
    'etcd': etcd.EtcdOperator,
    'etcd-current': etcd.CurrentEtcdOperator,
    'galera': galera.GaleraOperator,
    'kafka': kafka.KafkaOperator,
    'mongodb': mongodb.MongoOperator,
    'mysql': mysql.MysqlOperator,
    'patroni': patroni.PatroniOperator,
    'postgres': postgres.PostgresOperator,
    'redis': redis.RedisOperator,
    'vault': vault.VaultOperator,
    'zookeeper': zookeeper.ZooKeeperOperator,
}
