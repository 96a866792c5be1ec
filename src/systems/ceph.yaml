about: a replicated pool; available with min_size replicas
source: "ceph/ceph doc/rados/operations, doc/rados/configuration/mon-osd-interaction; PRs 20555, 39455, 54052; Squid 19.2 (osd_heartbeat_grace, mon_osd_min_down_reporters, mon_osd_report_timeout); read 2026-11"
names: [rook, rook-ceph, rbd, ceph-rbd, cephfs]
shard_name: placement group
late_params: [osd_heartbeat_grace, out_interval]
kubernetes:
  needs: copies
# Voters: the OSDs of a placement group; their number is the pool's size. The monitors are a separate majority group,
# needed with 'freeze'.
params:
  min_size: $(voters - voters / 2) # copies needed to read and write; Ceph's default is size - size / 2: 3 gives 2, 4 gives 2, 2 gives 1
  reporters:                      # are mon_osd_min_down_reporters, 2, hosts left to report a failed OSD?
    default: enough
    choices: {enough: $(ms($osd_heartbeat_grace) + 10000)ms, too-few: 15m} # osd_heartbeat_grace 20 s plus reporting; mon_osd_report_timeout 900 s
  out_interval: 10m               # mon_osd_down_out_interval: a failed OSD is replaced after this time
  osd_heartbeat_grace: {default: 20s, unit: s} # a silent OSD is reported after this time
aliases:
  mon_osd_down_out_interval: {out_interval: $value, unit: s}
  size: replication_factor
  osd_pool_default_size: replication_factor
keywords: [rbd, cephfs, rook, radosgw, rgw]
notes:
  - min_size is required for reads and writes. It is not the number of copies of existing data. A pool with size 2 and min_size 1 acknowledges writes on a single copy when the other is down.
  - Do not set min_size to 1. If two OSDs fail one after the other, the writes in between are only on the second. The placement group then waits for it ('unfound') until an operator gives up the data.
  - A failed OSD is marked out after 10 min (mon_osd_down_out_interval), and its data is copied to other OSDs. This does not happen if a whole rack fails (mon_osd_down_out_subtree_limit).
  - If each rack has only one host, failures are never repaired automatically, because every host is a whole rack.
  - ceph osd ok-to-stop checks the current placement groups. Use faultline for failure domains that are not in the CRUSH map.
  - A failed OSD is marked down after 20 to 30 s if OSDs on two other hosts report it. If fewer hosts are left, or the whole cluster loses power, the monitors wait for mon_osd_report_timeout, 15 min (reporters too-few).
  - Without a majority of monitors, clients that have a cluster map continue until an OSD fails. The placement groups of that OSD then serve neither writes nor reads.
  - Requests to a stopped placement group wait without a time limit. A client with 1024 of them, or 100 MB (objecter_inflight_ops, objecter_inflight_op_bytes), can't use the other placement groups either. The program reports each placement group by itself.
assumes:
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
  - {text: "a copy on each of the $(replicas) machines; Ceph usually keeps 3 (replication_factor)", copies: 3}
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
  - text: the pool needs $min_size copies
    run: ceph osd pool get POOL min_size
    setting: min_size
    expect: [$min_size]
    other: ["1"]
    effect: with 1, a single OSD may have the only copy of new writes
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
read: $min_size                   # an inactive placement group serves no requests
read_from: one                    # the primary OSD
disk: quorum                      # all write at once; assumed
ack: insync                       # every member of the acting set
lower_quorum: accept    # min_size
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
  - for: [rook, rook-ceph]
    source: "change min_size in spec.parameters of the CephBlockPool, or of the pool in its CephFilesystem or CephObjectStore; Rook documentation, CephBlockPool CRD"
  - source: "Ceph documentation, Pools, min_size"
offers:
  source: "ceph/ceph doc/rados/operations/pools.rst and stretch-mode.rst (CRUSH rules)"
  see: the Ceph documentation, "Adding/Removing OSDs"
  variants:
    - for: [rook, rook-ceph]
      see: the Rook documentation, "Ceph OSD Management"
      how:
        size: change replicated.size of the CephBlockPool, CephFilesystem or CephObjectStore
        min_size: change parameters.min_size of the CephBlockPool, CephFilesystem or CephObjectStore
  changes:
    - set: {size: 3}
      against: [outage, loss]
      how: ceph osd pool set POOL size 3
      cost: disk space for three copies
    - set: {min_size: 2}
      against: [loss, lag]
      cure: recommended
      how: ceph osd pool set POOL min_size 2
      cost: I/O stops with a single copy
    - set: {size: 3, min_size: 2}
      against: [lag]
      how: ceph osd pool set POOL size 3, wait until the pool is clean, and then ceph osd pool set POOL min_size 2
      cost: disk space for three copies, and I/O stops with a single copy
    - set: {size: 4}
      against: [outage, loss]
      how: ceph osd pool set POOL size 4
      cost: disk space for four copies
    - set: {min_size: 2}
      against: [outage]
      how: ceph osd pool set POOL min_size 2
      cost: new writes may have only two copies
      weakens: true
