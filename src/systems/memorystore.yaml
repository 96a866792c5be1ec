about: Google's managed Redis, in the Standard Tier
source: "Google Cloud, High availability for Memorystore for Redis, read 2026-12: asynchronous replicas; a failover takes 30 s on average, and 15 s for maintenance"
names: [memorystore-redis, memorystore-for-redis, cloud-memorystore]
late: true
like: elasticache
keywords: [regional, managed, redis, valkey]
notes:
  - With a region in `replicas`, set `tier`. Only STANDARD_HA has a replica in another zone.
  - Replication is asynchronous, so a failover loses the last writes. Data is only in memory.
late_params: [other_region]
params:
  other_region:         # the level of regions, if the replicas are in several
    default: 0
    above: [region]
    sites: 2
assumes:
  - text: it is copied to the other region
    with: {other_region: "!0"}
    unless: [lag]
    else: {lag: 1y}
    effect: nothing copies it, as in the Basic and Standard Tiers
    instead: "list only its region, or set 'lag' if something copies it"
  - {text: clients reconnect after a failover, of: clients}
detect: 15s             # assumed part of the 30 s
elect: 15s
switchover: 15s
offers:
  source: "GoogleCloudPlatform/magic-modules mmv1/products/redis/Instance.yaml (region, zones and tier are immutable)"
  see: the Memorystore documentation
  within: region
