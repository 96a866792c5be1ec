about: a tablet, a Raft group that removes long-failed members
source: "YugabyteDB documentation, yb-tserver flags (raft_heartbeat_interval_ms 500, leader_failure_max_missed_heartbeat_periods 6, follower_unavailable_considered_failed_sec 900, durable_wal_write false, interval_durable_wal_write_ms 1000); read 2026-11"
names: [yugabyte]
shard_name: tablet
kubernetes:
  images: [yugabyte]
  needs: copies
  copies: 3
# Voters: the peers of a tablet. Read replicas are learners. The masters are a separate raft service, needed with
# 'no-new-members'.
params:
  durable_wal_write:              # an fsync for each write, otherwise every second or megabyte
    default: false
    choices: {false: 1s, true: 0s}
aliases:
  num_replicas: replication_factor
  --durable_wal_write: durable_wal_write
keywords: [yugabyte]
notes:
  - A peer that is unreachable for 15 min (follower_unavailable_considered_failed_sec) is removed from its tablet and recreated elsewhere if possible. The tablet survives more failures at such intervals than at once. Here, each step includes this waiting time.
  - With replication factor 3 in three zones, a failed zone leaves no location for a third peer. The two remaining peers do not survive another failure.
  - The write-ahead log is synced every second, not with each write. If most peers lose power at once, the last second of writes is lost. If they share a power feed, set durable_wal_write.
  - "Follower reads (yb_read_from_followers) return data that is up to 30 s old. To model them, set `stale: serve`."
  - Preferred zones determine the location of leaders, not which peers vote.
  - Without the masters, reads and writes continue, but tablets can't be moved, split or created.
assumes:
  - {text: a majority of masters, service: masters, system: raft, mode: no-new-members}
  - {text: "a copy on each of the $(replicas) machines; YugabyteDB usually keeps 3 (replication_factor)", copies: 3}
  - text: the log is written to disk every second
    run: "curl -s 'http://HOST:9000/varz?raw'"
    setting: '--durable_wal_write'
    expect: ["false"]
    other: ["true"]
    effect: with true, a power loss of most peers loses nothing
    source: "YugabyteDB documentation, yb-tserver flags (durable_wal_write false)"
role_names: {master: none, tserver: voter, follower: voter, read-replica: learner, observer: learner, witness: voter, arbiter: voter, tiebreaker: voter}
write: majority
read: majority                    # through the leader's lease, which a majority renews
read_from: one
electorate: settled
failover: none
flush: $durable_wal_write
lag: 1s                           # of read replicas; measure
detect: 3s                        # 6 heartbeats of 500 ms
elect: 1s
handover: none
handover_command: yb-admin change_leader_blacklist ADD HOST:PORT
coordinator: members              # tablets elect their leaders; the masters place the peers
repair:
  after: 15m                      # follower_unavailable_considered_failed_sec
  spread: must
  speed: 256MB/s                  # remote_bootstrap_rate_limit_bytes_per_sec
offers:
  source: "YugabyteDB documentation, Change cluster configuration, yb-admin and yb-tserver flags"
  see: the YugabyteDB documentation
  changes:
    - set: {replication_factor: 3}
      against: [outage, loss]
      how: yb-admin modify_placement_info PLACEMENT 3
      cost: disk space for three copies
    - set: {replication_factor: 5}
      against: [outage, loss]
      how: yb-admin modify_placement_info PLACEMENT 5
      cost: disk space for five copies
    - set: {durable_wal_write: true}
      against: [loss]
      how: start yb-tserver with --durable_wal_write=true
      cost: writes wait for the disk
