about: a replicated table; writes acknowledged by one replica
source: "ClickHouse documentation, data replication, insert_quorum (0), insert_quorum_parallel, fsync_after_insert (0), distributed_replica_max_ignored_errors; read 2026-11"
kubernetes:
  images: [clickhouse-server, clickhouse]
  needs: copies
# Voters: the replicas of a shard. Each of them accepts inserts.
params:
  insert_quorum: 1                # replicas that acknowledge an insert; off by default, which means one
  fsync_after_insert:             # MergeTree setting: is an insert on disk when it is acknowledged?
    default: 0
    choices: {0: 30s, 1: 0s}      # otherwise the kernel writes it back within 30 s
keywords: [clickhouse]
notes:
  - insert_quorum is off by default. If the disk of a replica is lost, inserts that the other replicas had not fetched are lost without an error. With insert_quorum 2, each insert is on two replicas.
  - Parts that are lost on all replicas are counted (lost_part_count), and inserts continue.
  - A select may read from a lagging replica. To prevent this, use select_sequential_consistency with insert_quorum.
  - Without fsync_after_insert, acknowledged inserts may only be in the page cache. If all replicas lose power at once, the most recent parts are lost.
  - Shards do not replicate each other. If all replicas of a shard are lost, its part of every table is lost.
assumes:
  - {text: "a copy on each of the $(replicas) machines; ClickHouse usually keeps 2 or 3 (replication_factor)", copies: 3}
  - text: a majority of Keeper servers
    service: keeper
    system: clickhouse-keeper
    also: [zookeeper]
    mode: read-only
    members: 3
  - text: one replica acknowledges an insert
    run: clickhouse-client -q "SELECT name, value FROM system.settings WHERE name = 'insert_quorum'"
    setting: insert_quorum
    expect: ["1", "0"]
    other: ["2"]
    effect: with 2, inserts stop when one of two replicas is down, and no failure of one loses data
    source: "ClickHouse documentation, insert_quorum (0); users and queries can have their own value"
  - text: the kernel writes inserts to disk
    run: clickhouse-client -q "SELECT name, value FROM system.merge_tree_settings WHERE name = 'fsync_after_insert'"
    setting: fsync_after_insert
    expect: ["0"]
    other: ["1"]
    effect: with 1, a power loss of all replicas loses nothing
    source: "ClickHouse documentation, MergeTree settings (fsync_after_insert 0)"
write: "$(number($insert_quorum) ? $(max(1, $insert_quorum)) : $insert_quorum)" # 0: off, so one replica
read: 1
leader: none
lag: 1s                           # queue of parts to fetch; measure absolute_delay
flush: $fsync_after_insert
detect: 1s                        # a distributed query or client tries the next replica (connect_timeout_with_failover_ms 1000)
restart: any                      # each replica accepts inserts, whichever was up last
coordinator: members              # a new replica is registered in Keeper, and finds its parts there
start_empty: accept               # create the table again; lost parts are only counted
copies_apart: configured          # no zone awareness: remote_servers lists the replicas of each shard
repair: none
offers:
  source: "ClickHouse documentation, data replication and insert_quorum; the MergeTree settings in its source"
  see: the ClickHouse documentation, "Replicated* table engines"
  changes:
    - set: {insert_quorum: 2}
      against: [loss, lag]
      how: set insert_quorum to 2
      cost: inserts wait for a second replica, and stop without one
    - set: {replication_factor: 2}
      against: [outage, loss]
      how: create the tables on 2 replicas of each shard
      cost: disk space for two copies
    - set: {replication_factor: 3}
      against: [outage, loss]
      how: create the tables on 3 replicas of each shard
      cost: disk space for three copies
    - set: {fsync_after_insert: 1}
      against: [loss]
      how: set fsync_after_insert to 1 for the tables
      cost: writes wait for the disk
