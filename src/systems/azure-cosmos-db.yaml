about: a global database with a choice of consistency
source: "Microsoft Learn, High availability (Reliability) in Azure Cosmos DB for NoSQL, 2024 (RPO by consistency level, service-managed failover, dynamic quorum) and Consistency levels (bounded staleness); read 2026-12"
names: [cosmos, cosmos-db]
# Voters: the regions, the write region first. For several write regions, use multi-master.
params:
  consistency:                    # of the account; strong waits for the other regions
    default: Session
    choices: {Strong: 0, BoundedStaleness: 1, Session: 2, ConsistentPrefix: 3, Eventual: 4}
aliases:
  defaultConsistencyLevel: consistency
keywords: [regional, managed, cosmos, cosmosdb, cosmos-db, azure-cosmosdb, documentdb]
notes:
  - "With Strong, every region acknowledges each write, so the farthest one sets the latency. It needs three regions to survive the loss of one: writes then continue with the regions that respond (dynamic quorum). With two regions, the loss of either stops writes."
  - With the other levels, only the write region acknowledges. If it is lost, up to 15 minutes of writes are lost. With bounded staleness, the limit is the configured bound, at least 5 minutes.
  - "With bounded staleness, writes are throttled once any region lags by more than the bound. The loss of a region therefore stops them until that region is taken offline (`accept`)."
  - "Another region accepts writes only if service-managed failover is enabled. In a partial outage, that can take an hour or more. Without it, give the other regions the role `standby` and set `failover: manual`."
  - "Inside a region there are four replicas. They are in several zones only if the region has availability zones enabled."
assumes:
  - text: service-managed failover is on
    with: {consistency: "*"}
    id: failover
    else: {failover: operator}
    unless: [enableAutomaticFailover, automatic_failover_enabled, enable_automatic_failover, enableMultipleWriteLocations, multiple_write_locations_enabled, failover]
    instead: "set 'enableAutomaticFailover' to true or false"
role_names: {write-region: voter, read-region: voter}
write: "$($consistency = 0 ? majority : $($consistency = 1 ? all : 1))"
read: 1
ack: "$($consistency = 0 ? insync : leader)" # with Strong, every region that responds
lag: "$($consistency = 1 ? 5m : 15m)"
switches: site                    # without service-managed failover
detect: 1h                        # until service-managed failover: "one hour or more" (Reliability in Azure Cosmos DB)
detect_member: 1m                 # until dynamic quorum leaves out a region that doesn't respond; assumed
relay: region
offers:
  source: "Azure Cosmos DB documentation, consistency levels, managing consistency, and managing an account"
  see: the Azure Cosmos DB documentation
  changes:
    - set: {consistency: Strong}
      against: [loss]
      how: az cosmosdb update --default-consistency-level Strong
      cost: writes wait for the farthest region; only with one write region
    - set: {consistency: Session}
      against: [outage]
      how: az cosmosdb update --default-consistency-level Session
      cost: the loss of the write region loses the last writes
      weakens: true
