about: two synchronous zones; async after 60 s without the other
source: "PingCAP, Two Availability Zones in One Region Deployment, 2025; tikv/pd pkg/replication/replication_mode.go (wait-store-timeout 60s)"
shard_name: shard
like: tikv
params:
  az:                   # the level of the two zones: the first of these with replicas in two domains
    default: az
    above: [az, dc, region]
    sites: 2
  wait_store_timeout: 60s         # wait-store-timeout: time until writes no longer wait for a failed zone
aliases:
  wait-store-timeout: wait_store_timeout
keywords: [tidb]
notes:
  - The usual setup is three voters in the primary zone, and two voters and a learner in the other zone.
  - If the second zone fails, writes stop for a minute and no data is lost. If the primary zone fails, writes stop until an operator forces recovery (`accept`). No data is lost if the state was `sync`.
  - In the asynchronous state, losing the primary zone loses recent writes. Only the status shows this state, so monitor it.
  - This mode is designed for zones that are less than 50 km and 1.5 ms apart, because every write waits for the other zone.
  - PD also needs a majority. If its members are in two zones, it stops when the zone with more members fails, and an operator must recover it.
  - TiDB decides for each label whether a store counts as lost. The transition from async_wait to async, until all stores are informed, is included in the minute here.
write: majority
read: majority
ack: majority and any in each $az
failover: manual
promote: 10m            # not published, set your own
fallback: {after: $wait_store_timeout, ack: majority}
offers:
  source: "PingCAP, Two Availability Zones in One Region Deployment"
  see: the TiDB documentation
