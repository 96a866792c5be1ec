about: a global table, eventual, the last writer wins
source: "Amazon DynamoDB Developer Guide, How DynamoDB global tables work, version 2019.11.21; read 2026-11"
# Replicas: one in each region, or three in the availability zones of each region.
params:
  region:                         # the level that is a region
    default: region
    above: [region]
    sites: 2
  reads:                          # consistency of reads inside the region (ConsistentRead)
    default: strong
    choices:
      strong: majority in local $region
      eventual: any
replica_system: regional-service
replica_level: $region
keywords: [regional, managed, dynamodb, dynamo]
notes:
  - A write is acknowledged in its own region. If that region fails, its writes of about the last second are missing elsewhere until it returns. A read in another region can miss them, too.
  - If two regions write the same item within that second, the later timestamp wins. The other write is lost without an error.
  - There is no global endpoint. The application must send users to another region. Set `reroute` to the time that this takes.
  - Writes from a returning region replace an item only if their timestamp is later. Transactions are atomic only in their own region and are replicated item by item.
  - The consistency mode is fixed when the table is created and can't be changed.
write: majority in local $region
read: $reads
leader: none
fencing: none                     # regions don't wait for each other
lag: 1s                           # "typically within a second or less"
relay: $region                    # each write is sent to each other region once
offers:
  source: "Amazon DynamoDB Developer Guide, How DynamoDB global tables work"
  see: the Amazon DynamoDB Developer Guide
  changes:
    - set: {system: dynamodb-mrsc}
      against: [loss, overlap]
      how: copy the data to a new global table with strong consistency
      cost: exactly three regions; no transactions or TTL; slower writes
