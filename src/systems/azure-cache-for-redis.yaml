about: Azure's managed Redis, with a replica in another zone
source: "Microsoft Learn, Failover and patching for Azure Cache for Redis, read 2026-12: an unplanned failover takes 10 to 15 s, a planned one less than 1 s"
names: [azure-redis, azure-redis-cache, azure-cache]
late: true
like: elasticache
keywords: [regional, managed, redis]
notes:
  - With a region in `replicas`, set `zone_redundant`. Basic caches and many older ones are in one zone.
  - Replication is asynchronous, so a failover loses the last writes. With persistence, set `flush` to its interval.
  - A linked cache in another region (passive geo-replication) is promoted by a person.
assumes:
  - {text: clients reconnect after a failover, of: clients}
detect: 10s             # assumed part of the 15 s
elect: 5s
switchover: 1s
offers:
  source: "MicrosoftDocs/azure-docs articles/azure-cache-for-redis/cache-high-availability.md"
  see: the Azure Cache for Redis documentation
  within: region
