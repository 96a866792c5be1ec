about: a global table, strong, two regions acknowledge
source: "Amazon DynamoDB Developer Guide, global tables, consistency modes; generally available since 2025-06; read 2026-11"
# Three replicas, one in each region. The third may have the role witness.
params:
  region:                         # the level that is a region
    default: region
    above: [region]
    sites: 2
replica_system: regional-service
replica_level: $region
keywords: [regional, managed, dynamodb, dynamo]
notes:
  - Exactly three regions of one set (US, Europe, Asia Pacific) are required, with three replicas or two and a witness. A witness helps to acknowledge writes but can't be read or written.
  - Any one region can fail without data loss or an outage in the others (RPO 0). If two regions fail, at most eventually consistent reads are possible.
  - Every write waits for a second region. The latency includes a round trip to the nearest region.
  - If two regions write the same item at the same time, one write fails with ReplicatedWriteConflictException and must be retried.
  - The consistency mode is fixed when the table is created. Only an empty table can be converted. Transactions and TTL are not supported.
role_names: {arbiter: witness, tiebreaker: witness}
write: majority in most $region
read: majority in most $region
leader: none
stale: serve                      # eventually consistent reads use only their own region
lag: 1s
offers:
  source: "Amazon DynamoDB Developer Guide, How DynamoDB global tables work"
  see: the Amazon DynamoDB Developer Guide
  add: never
