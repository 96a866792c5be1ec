"""The products whose recovery the lab can follow."""
from drill import Operator
from drills import consul, etcd, galera, kafka, mongodb, mysql, patroni, patroni_standby, postgres, redis, redis_replication, vault, zookeeper

OPERATORS: dict[str, type[Operator]] = {
    'consul': consul.ConsulOperator,
    'etcd': etcd.EtcdOperator,
    'etcd-current': etcd.CurrentEtcdOperator,
    'galera': galera.GaleraOperator,
    'kafka': kafka.KafkaOperator,
    'mongodb': mongodb.MongoOperator,
    'mysql': mysql.MysqlOperator,
    'patroni': patroni.PatroniOperator,
    'patroni-standby': patroni_standby.StandbyClusterOperator,
    'postgres': postgres.PostgresOperator,
    'redis': redis.RedisOperator,
    'redis-replication': redis_replication.RedisReplicationOperator,
    'vault': vault.VaultOperator,
    'zookeeper': zookeeper.ZooKeeperOperator,
}
