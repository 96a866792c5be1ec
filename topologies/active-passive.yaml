faultline: 1
title: Active and passive, with a backup

about: |
  Active/passive over two regions: a primary, a standby in the same region, a standby in the other region, and a
  nightly backup in a third location.

  When the primary's region fails, reads and writes continue in the other region after detect + promote + reroute (2
  min 30 s). The writes of the last second are permanently lost, because only stale replicas are left ('stale'). They
  do not return with the old primary. If both regions fail, only the backup is left, which is up to a day old. If the
  region is shut down cleanly instead, nothing is lost.

levels: [region, az, node]

topology:
  us-east-1:
    us-east-1a: [primary]
    us-east-1b: [near]
  eu-west-1:
    eu-west-1a: [far]
  vault: {}                    # only the region of the backup is known

services:
  shop-db:
    write: 1
    failover: auto
    lag: 1s
    every: 24h
    restore: 4h
    detect: 30s
    promote: 60s
    reroute: 60s
    survive: {writes: [node, region], reads: [node, region]}
    rpo: 5s
    rto: 5m
    shards:
      shop-db:
        - primary
        - {at: near, role: standby}
        - {at: far, role: standby}
        - {at: vault, role: backup}

scenarios:
  region-lost: [kill us-east-1, heal us-east-1]
  planned-switch: [drain us-east-1, heal us-east-1]
  both-lost: [kill us-east-1 eu-west-1]
