faultline: 1
title: Redis with Sentinel

about: |
  Redis with three sentinels and three data nodes, one of each in every zone of a region.

  A failover keeps the service available but may lose data. If any zone fails, writes continue
  after half a minute. The failed primary's unreplicated writes are lost, so
  'survive' does not include 'data'. If only the primary is isolated (scenario 'isolated'), the
  sentinels promote a replica. The old primary continues to accept writes, which are lost
  later.

levels: [region, az, node]

topology:
  europe-west4:
    europe-west4-a: [redis-a, sentinel-a]
    europe-west4-b: [redis-b, sentinel-b]
    europe-west4-c: [redis-c, sentinel-c]

services:
  sentinels:
    system: redis-sentinels
    survive: [az, node]
    anti_affinity: {az: 1}
    replicas: [sentinel-a, sentinel-b, sentinel-c]

  cache:
    system: redis-sentinel
    appendonly: "yes"
    needs: {sentinels: freeze}
    anti_affinity: {az: 1}
    survive: {writes: [az], reads: [az]}
    rto: 1m
    shards:
      cache-0: [redis-a, {at: redis-b, role: standby}, {at: redis-c, role: standby}]
      cache-1: [redis-b, {at: redis-c, role: standby}, {at: redis-a, role: standby}]

scenarios:
  isolated:
    - do: isolate redis-a
      say: "redis-a is cut off and keeps accepting writes, while the sentinels promote a replica."
    - do: join redis-a
      say: "redis-a rejoins as a replica, and discards what it wrote alone."
  no-sentinels:
    - do: kill sentinel-a sentinel-b
      say: "The sentinels lose their majority, but cache continues, because it needs them only to fail over."
    - do: kill redis-a
      say: "The primary of cache-0 fails, and one sentinel alone can't promote a replica."
    - do: heal
      say: "redis-a returns as the primary, without the writes that it hadn't flushed to disk."
