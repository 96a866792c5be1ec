about: ClickHouse's coordination, a Raft group
source: "ClickHouse documentation, ClickHouse Keeper (heart_beat_interval_ms 500, election_timeout 1000 to 2000 ms, session_timeout_ms 30000, force_sync true); read 2026-11"
kubernetes:
  images: [clickhouse-keeper]
  needs: majority
# Voters: the Keeper servers. Tables (clickhouse-replicated) need it with 'read-only'.
params:
  replication_factor: replicas    # every member has all data, so it has no effect
keywords: [clickhouse, consensus-store]
notes:
  - Use three or five servers, as for ZooKeeper. An observer is a learner.
  - Without Keeper, replicated tables are read-only. Selects continue, but inserts, merges and distributed DDL fail.
  - Avoid running Keeper on the same machines as the tables. If two of three machines fail, the third has all data but can't accept inserts.
  - If the majority is permanently lost, a forced recovery is `accept` here. It may lose recent writes.
  - Sessions end after 30 s. The locks of a failed replica are released only then.
assumes:
  - text: writes are on disk
    run: "echo conf | nc HOST 9181"
    setting: force_sync
    expect: ["true"]
    other: ["false"]
    else: {flush: 30s}
    effect: if most servers lose power, acknowledged writes are lost
    source: "ClickHouse documentation, ClickHouse Keeper (conf, force_sync true)"
role_names: {follower: voter, participant: voter, observer: learner, witness: voter, arbiter: voter, tiebreaker: voter}
write: majority
read: majority
read_from: any                    # unless quorum_reads is set
empty: votes
failover: none
detect: 2s                        # election_timeout_upper_bound_ms
elect: 1s
repair: none
recovery:
  source: "ClickHouse documentation, Keeper, Recovering after losing quorum"
  force: manual
offers:
  source: "ClickHouse documentation, ClickHouse Keeper; ClickHouse/ClickHouse tests/integration/test_keeper_nodes_move"
  see: the ClickHouse documentation
