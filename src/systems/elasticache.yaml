about: managed Redis with a replica in another zone
source: "Amazon ElastiCache User Guide, Minimizing downtime with Multi-AZ (asynchronous replicas; planned replacements keep serving writes); read 2026-12"
names: [elasticache-redis, elasticache-valkey, elasticache-for-redis, managed-redis, elasticache-global-datastore]
late: true
# Voters: the primary and the replicas in its region. Those in another region are standbys.
zones: 2
late_params: [automatic_failover_enabled]
params:
  automatic_failover_enabled: # Multi-AZ requires it; without it, a person promotes a replica
    default: true
    choices: {true: manual, false: operator}
keywords: [regional, managed, redis, valkey]
notes:
  - With a region in `replicas`, set `multi_az_enabled`, which puts a replica into another zone.
  - Replication is asynchronous, so a failover loses the last writes. Data is only in memory.
  - A replica in another region (Global Datastore) is promoted by a person.
  - In cluster mode, each shard fails over like this. List them under `shards`.
assumes:
  - {text: clients reconnect after a failover, of: clients}
  - text: automatic failover is on
    with: {automatic_failover_enabled: "true"}
    else: {automatic_failover_enabled: false}
    unless: [automatic_failover_enabled, failover, zones]
    effect: it is off, as by default
    instead: "set 'automatic_failover_enabled' to true or false"
    source: "botocore 1.45, elasticache CreateReplicationGroup (AutomaticFailoverEnabled, default false)"
role_names: {reader: voter, read-replica: voter}
remote: {outside: region, role: standby}
write: 1
read: 1
ack: leader
failover: $automatic_failover_enabled # never automatic to another region
fencing: operator
promote: 1m             # assumed
lag: 1s                 # assumed
flush: never
start_empty: auto       # "all the new nodes start cold"
detect: 50s             # not published; assumed from 56 s in all, which AWS support measured (redis/ioredis issue 1507)
elect: 10s              # assumed: the promotion takes "a few seconds", and then DNS changes
handover: before        # "planned node replacements complete while the cluster serves incoming write requests"
offers:
  source: "Amazon ElastiCache User Guide, Changing the Number of Replicas, Deleting a Read Replica, Modifying a replication group, and Global Datastore"
  see: the Amazon ElastiCache User Guide
  within: region
  variants:
    - for: [managed-redis]
      see: your provider's documentation
  changes:
    - set: {automatic_failover_enabled: true}
      against: [outage, pause]
      how: turn on automatic failover and Multi-AZ for the replication group
