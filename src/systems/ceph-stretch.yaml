about: two sites, two copies in each, and a tiebreaker
source: "ceph/ceph doc/rados/operations/stretch-mode.rst and mon-osd-interaction.rst, Squid 19.2; rook/rook issues 12446 and 12650 (a site switched off); read 2026-11"
shard_name: placement group
late_params: [osd_heartbeat_grace, out_interval]
kubernetes:
  needs: copies
# Voters: four OSDs, two in each of two sites. The monitors (2 + 2 + 1) are a separate service, needed with 'freeze'.
params:
  site:                           # the level of the two sites: the first of these with replicas in two domains
    default: dc
    above: [dc, region, az]
    sites: 2
    site_size: 2                  # a building is a site if it can have two copies
  reporters:                      # mon_osd_min_down_reporters: are two hosts left to report the failed OSDs?
    default: enough
    choices: {enough: $(ms($osd_heartbeat_grace) + 10000)ms, too-few: 15m}
  out_interval: 10m               # mon_osd_down_out_interval: a failed OSD is replaced after this time
  osd_heartbeat_grace: {default: 20s, unit: s} # a silent OSD is reported after this time
aliases:
  mon_osd_down_out_interval: {out_interval: $value, unit: s}
  size: replication_factor
notes:
  - When a site fails, min_size is reduced to 1 automatically. No new copies are made in the remaining site. Another failure may destroy the last copy of recent writes.
  - Failover takes about 30 s at best. The monitors mark a site as down when hosts of the other site have reported all its OSDs. With too few reporters, it takes mon_osd_report_timeout (reporters too-few). Users who cut the power of a site measured 13 to 30 min.
  - After the site returns, writes wait for both sites again only when every placement group is clean (recovery mode). Until then, the other site must not fail.
  - The tiebreaker must be outside both sites. Use five monitors, 2 + 2 + 1. OSDs connect only to monitors in their own site.
  - "Stretch mode prevents this data loss: with size 3 and min_size 2, a placement group can be active with two copies in site A and none in site B. If site A is then destroyed, the data is lost."
  - Stretch mode requires exactly two data sites, size 4 and replicated pools.
  - If two disks in one site fail, the model uses the fallback as if the whole site had failed. Ceph keeps that placement group inactive until its copies are recreated.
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
  - text: stretch mode is on
    run: ceph mon dump
    setting: stretch_mode_enabled
    expect: ["true"]
    other: ["false"]
    else: {system: ceph}
    effect: a placement group can have all copies of new writes in one site
    source: "ceph/ceph doc/rados/operations/stretch-mode.rst"
write: 2 and 1 in each $site      # min_size 2, and peered across both sites
read: 2 and 1 in each $site
read_from: one                    # the primary OSD
disk: quorum                      # all write at once; assumed
ack: insync
copies_over: $site                # size 4: two copies in each site
detect: $reporters
elect: 2s                         # peering; assumed
failover: none
next_leader: first                # the first OSD of the acting set is the primary
start_empty: accept               # ceph osd force-create-pg
fallback:                         # degraded stretch mode: min_size 1, without waiting for the other site
  after: 5s                       # the monitors decide, once all OSDs of a site are down; assumed
  write: 1
  read: 1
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
offers:
  source: "ceph/ceph doc/rados/operations/stretch-mode.rst (two sites, size 4)"
  see: the Ceph documentation, "Adding/Removing OSDs"
  add: never
