about: the voting masters of a Redis Cluster
source: "Redis Cluster specification, failure detection and replica election, 7.4; read 2026-11"
# Voters: the master of each shard. Standbys: their replicas. A replica that is promoted to master becomes a voter.
keywords: [redis]
notes:
  - With three masters and three replicas, a promoted replica also votes. The cluster survives consecutive master failures while each shard has a replica. It does not survive the simultaneous failure of two of three masters.
  - A replica can replace only the master of its own shard, and then votes in its place. The shards are those of the services that need this one. Without such a service in the file, the nearest replica gets the vote.
  - A replica that was down votes only after it has reached its master again.
  - If 'replicas' lists all nodes, those that are replicas in their shards have no vote.
  - Replicas don't vote. If all masters are in one rack, the cluster stops when that rack fails.
  - This service models only the votes and holds no data (rebuild 0). Model the data with one group for each shard.
role_names: {replica: standby, slave: standby, secondary: standby, standby: standby, witness: voter, arbiter: voter, tiebreaker: voter}
write: majority
read: majority
rebuild: 0
leader: none
failover: shard
detect: 15s                       # cluster-node-timeout
repair: none
recovery:
  source: "Redis documentation, CLUSTER FAILOVER"
  force: manual
offers:
  source: "redis/redis-doc docs/management/scaling.md"
  see: the Redis documentation, "Scale with Redis Cluster"
