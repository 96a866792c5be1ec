about: an erasure-coded pool, k data, m coding shards
source: "ceph/ceph doc/rados/operations/erasure-code and src/mon/OSDMonitor.cc (prepare_pool_size), Squid 19.2; read 2026-12"
shard_name: placement group
late_params: [osd_heartbeat_grace, m, out_interval, reporters]
kubernetes:
  needs: copies
# Voters: the OSDs of a placement group, k + m of them.
params:
  m:                              # coding shards; if it is not set, k counts
    default: 0
    least: "$($m ? max($replication_factor, $k) - $k : 0)"
    most: $(max(voters, $k) - $k)
  k: "$($m ? $(voters - $m) : 4)"    # data shards: any k are enough to reconstruct
  replication_factor: "$($m ? min(voters, $k + $m) : voters)" # with both k and m, each object is on that many of the listed OSDs
  min_size:                       # shards needed to read and write; Ceph's default is k + 1, or k if there is one coding shard
    default: $(max($k, min($k + 1, voters - 1)))
    least: $k
  reporters:                      # mon_osd_min_down_reporters: are two hosts left to report a failed OSD?
    default: enough
    choices: {enough: $(ms($osd_heartbeat_grace) + 10000)ms, too-few: 15m} # osd_heartbeat_grace 20 s plus reporting; mon_osd_report_timeout 900 s
  out_interval: 10m               # mon_osd_down_out_interval: a failed OSD is replaced after this time
  osd_heartbeat_grace: {default: 20s, unit: s} # a silent OSD is reported after this time
aliases:
  mon_osd_down_out_interval: {out_interval: $value, unit: s}
  size: replication_factor
keywords: [rados]
notes:
  - Each of the k + m shards should be in its own failure domain. With k 4 and m 2 over three racks, each rack holds two shards, so losing one rack uses up the whole m.
  - With exactly k shards left, the data exists but I/O stops, because min_size is k + 1. An operator can lower min_size to k to read it, with no shard to spare.
  - If more than m shards are destroyed, all data in the placement group is lost.
  - Stretch mode does not support erasure-coded pools.
  - With k and m, 'replicas' can list more OSDs than k + m. Without m, the number of coding shards is the number of voters minus k.
assumes:
  - {text: "a shard on each of the $(replicas) machines; a pool has k + m, so set m", copies: "$(voters > 2 * $k and $m < 1 ? $k + 2 : voters)"}
  - text: a majority of monitors
    service: monitors
    system: raft
    also: [ceph-mon, ceph-mons, ceph-monitor, ceph-monitors]
    mode: freeze
    of: clients
    effect: one of them has to get the cluster map
    source: "Ceph documentation, Architecture, High Availability Monitors"
    members: 3
    run: "ceph mon dump --format json"
  - gap: link
    during: [cut]
    text: faultline assumes that Ceph's monitors mark unreachable OSDs as down
    effect: they still reach both sides of the cut
  - text: failed OSDs are replaced
    run: ceph osd dump
    setting: [noout, norecover, nobackfill]
    expect: ["false", absent]
    other: ["true"]
    else: {repair: none}
    effect: somebody forgot to remove the flag after maintenance, and the next failure can stop placement groups
    source: "ceph/ceph doc/rados/operations/health-checks.rst (OSDMAP_FLAGS)"
  - text: the pool needs $min_size shards
    run: ceph osd pool get POOL min_size
    setting: min_size
    expect: [$min_size]
    other: [$k]
    effect: with k, new writes have no shard to spare
    source: "ceph/ceph doc/rados/operations/pools.rst"
  - text: two hosts must report a failed OSD
    run: "echo mon_osd_min_down_reporters $(ceph config get mon mon_osd_min_down_reporters)"
    setting: mon_osd_min_down_reporters
    expect: ["2", "1"]
    other: ["3", "[0-9]*"]
    else: {reporters: too-few}
    effect: with more, a pause of 30 s becomes 15 min when few hosts are left
    source: "ceph/ceph doc/rados/configuration/mon-osd-interaction.rst (2)"
write: $min_size
read: $min_size
read_from: one                    # k shards
disk: quorum                      # all write at once; assumed
ack: insync
lower_quorum: accept    # min_size, down to k
rebuild: $k
detect: $reporters
elect: 2s                         # peering; assumed
failover: none
next_leader: first                # the first OSD of the acting set is the primary
start_empty: accept               # ceph osd force-create-pg
frozen: stops                     # an OSD that failed isn't replaced in the acting set without the monitors
coordinator: both                 # the monitors mark OSDs as up, down and out
repair:
  after: $out_interval
  except: [rack, row, room, dc, datacenter, az, zone, region]   # mon_osd_down_out_subtree_limit
  least: 75%                      # mon_osd_min_in_ratio
  needs: data                     # osd_allow_recovery_below_min_size
  spread: must
  choose: hash                    # CRUSH
  fill: 90%                       # backfillfull_ratio
  full: one OSD at 95% stops the writes of all pools
  speed: 75MB/s                   # one backfill at a time, with half of a hard disk
recovery:
  source: "Ceph documentation, Pools, min_size"
offers:
  source: "ceph/ceph doc/rados/operations/erasure-code.rst (the profile of a pool is fixed)"
  see: the Ceph documentation, "Adding/Removing OSDs"
  add: never
  changes:
    - set: {k: 4, m: 2}
      against: [outage, loss]
      how: copy the data to a new pool with k=4 and m=2
      cost: disk space for 1.5 times the data
    - set: {k: 2, m: 2}
      against: [outage, loss]
      how: copy the data to a new pool with k=2 and m=2
      cost: disk space for 2 times the data
    - set: {min_size: "$($k + 1)"}
      against: [lag]
      cure: recommended
      how: ceph osd pool set POOL min_size $($k + 1)
      cost: I/O stops with fewer than $($k + 1) chunks
    - set: {min_size: "$($k + 2)"}
      against: [lag]
      how: ceph osd pool set POOL min_size $($k + 2)
      cost: I/O stops with fewer than $($k + 2) chunks
    - set: {min_size: "$($k + 3)"}
      against: [lag]
      how: ceph osd pool set POOL min_size $($k + 3)
      cost: I/O stops with fewer than $($k + 3) chunks
