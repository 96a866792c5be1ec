# Written by `lab.py --save recover`. For each drill, `followed` has the numbers of the lines in `texts`.
drills:
  round-trip-1:
    failover:
      forecast_s: 1
      lost: 5
      lost_s: 0.6
    followed:
      redis-replication catch_up: 1 2
      redis-replication freshest: '1'
      redis-replication promote: 1 2 3
      redis-replication rejoin: 1 2
    missing: 0
    primaries: n1
    version: Redis 7.0.15
    writes: 284
  round-trip-2:
    failover:
      forecast_s: 1
      lost: 6
      lost_s: 0.8
    followed:
      redis-replication catch_up: 1 2
      redis-replication freshest: '1'
      redis-replication promote: 1 2 3
      redis-replication rejoin: 1 2
    missing: 0
    primaries: n1
    version: Redis 7.0.15
    writes: 281
  round-trip-3:
    failover:
      forecast_s: 1
      lost: 5
      lost_s: 0.6
    followed:
      redis-replication catch_up: 1 2
      redis-replication freshest: '1'
      redis-replication promote: 1 2 3
      redis-replication rejoin: 1 2
    missing: 0
    primaries: n1
    version: Redis 7.0.15
    writes: 290
  round-trip-control:
    failover:
      forecast_s: 1
      lost: 6
      lost_s: 0.6
    followed:
      redis-replication catch_up: ''
      redis-replication freshest: '1'
      redis-replication promote: 1 2 3
      redis-replication rejoin: 1 2
    missing: 25
    primaries: n1
    version: Redis 7.0.15
    writes: 280
texts:
  redis-replication catch_up:
  - 'while the primary still runs, stop the clients'' writes, and wait until it lists the replica with its own master_repl_offset: `redis-cli INFO replication`'
  - only then shut the primary down, because it waits at most 10 s for a replica
  redis-replication freshest:
  - 'before any restart, compare the survivors; the freshest has the highest slave_repl_offset: `redis-cli INFO replication`'
  redis-replication promote:
  - 'promote the freshest, and check for two OKs, or a restart makes it copy the old primary again: `redis-cli REPLICAOF NO ONE && redis-cli CONFIG REWRITE`'
  - 'point each other survivor to it: `redis-cli REPLICAOF IP 6379 && redis-cli CONFIG REWRITE`'
  - send clients to the new primary
  redis-replication rejoin:
  - 'before an old server starts, put this in place of any replicaof in its redis.conf: `replicaof IP 6379`'
  - 'start it, which overwrites its data, and wait until master_link_status is up: `redis-cli INFO replication`'
