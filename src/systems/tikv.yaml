about: a region of a key-value store, a Raft group
source: "TiKV configuration file, raftstore (raft-base-tick-interval 1s, raft-election-timeout-ticks 10), and PD placement rules, docs.pingcap.com, 2025"
shard_name: region
late_params: [max_store_down_time, isolation_level, version]
kubernetes:
  images: [tikv]
  needs: copies
  copies: 3
  importer: tikv
like: raft
params:
  max_store_down_time: 30m        # max-store-down-time: the replicas of a failed store are replaced after this time
  isolation_level: none           # a level of which no domain gets a second replica
  version:                        # since 8.5.5, a store moves its leaders away when it shuts down (graceful-shutdown-timeout)
    default: 8.5.5
    versions: {"3.0": none, "8.5.5": before}
aliases:
  isolation-level: isolation_level
  max-store-down-time: max_store_down_time
  max-replicas: replication_factor
  replication.max-replicas: replication_factor
keywords: [tidb]
notes:
  - Followers wait for a random time of 10 to 20 s before an election. detect and elect together are the longer time.
  - Before 8.5.5, a store that is shut down keeps its leaders, so writes pause as after a crash. Set `version`, or evict the leaders first, as TiUP and the operator do during upgrades.
  - Learners hold data but don't vote. A column store of learners (TiFlash) does not help writes.
  - Placement rules with the role `follower` forbid a leader at that location. A region stops if it has a majority but no replica that can lead.
  - With isolation-level, the scheduler leaves a replica missing if it would otherwise place two in one zone. With three zones and three replicas, nothing is repaired while a zone is down.
  - The replicas of a failed store are recreated on other stores after max-store-down-time, 30 min. This repair is separate from failover.
  - Transactions need a timestamp from PD. For SQL services, use `needs` with `down`.
assumes:
  - text: a majority of PD servers
    service: pd
    system: pd
    mode: freeze
    of: clients
    effect: they run transactions, whose timestamps come from PD
    source: "TiDB documentation, TimeStamp Oracle"
    members: 3
    run: "pd-ctl member"
  - {text: "a copy on each of the $(replicas) machines; TiKV usually keeps 3 (replication_factor)", copies: 3}
  - text: lost replicas can be replaced in any zone
    run: pd-ctl -u http://HOST:2379 config show replication
    setting: isolation-level
    expect: [none, ""]
    effect: with three zones and three replicas, nothing is replaced while a zone is down
    source: "tikv/pd pkg/schedule/config/config.go (isolation-level, not set)"
  - text: a silent leader is replaced after 10 to 20 s
    run: curl -s http://HOST:20180/config
    setting: raft-election-timeout-ticks
    expect: ["10"]
    other: ["30"]
    unit: s
    else: {detect: $value, elect: $value}
    effect: the pause is longer or shorter
    source: "TiKV configuration file, raftstore (raft-election-timeout-ticks 10, raft-base-tick-interval 1s)"
role_names: {follower: follower, tiflash: learner}
read_from: one                    # the leader, by its lease
detect: 10s
elect: 10s
handover: $version
handover_command: pd-ctl scheduler add evict-leader-scheduler STORE-ID
coordinator: members              # regions elect their leaders; PD schedules their peers
member_changes: majority          # "unsafe to perform conf change"
start_empty: accept               # tikv-ctl recreate-region
repair:
  after: $max_store_down_time
  apart: $isolation_level
  fill: 80%                       # low-space-ratio
  speed: 67MB/s                   # store limit: 15 regions of 256 MiB a minute; older releases have 96 MiB
recovery:
  source: "TiDB documentation, Online Unsafe Recovery"
  force: manual
offers:
  source: "TiDB documentation, tiup cluster scale-out and scale-in, and max-replicas"
  see: the TiDB documentation, "Scale a TiDB Cluster Using TiUP"
  changes:
    - set: {max-replicas: 3}
      against: [outage, loss]
      how: pd-ctl config set max-replicas 3
      cost: disk space for three copies
    - set: {max-replicas: 5}
      against: [outage, loss]
      how: pd-ctl config set max-replicas 5
      cost: disk space for five copies
