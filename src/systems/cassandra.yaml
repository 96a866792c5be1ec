about: leaderless replicas, consistency level by request
source: "Apache Cassandra db/ConsistencyLevel.java and locator/NetworkTopologyStrategy.java, conf/cassandra.yaml (commitlog_sync periodic, 10000ms), 5.0; DataStax Java driver 4 reference.conf; read 2026-11"
names: [dse, datastax, k8ssandra]
shard_name: range
late_params: [commitlog_sync_period, hints]
kubernetes:
  images: [cassandra, cass-management-api, dse-server]
  needs: copies
  copies: 3
  importer: cassandra
# A group is one token range. Its replicas in all datacenters of the keyspace are the voters.
params:
  dc:                             # the level that Cassandra calls a datacenter. On AWS, the region is the datacenter and the zone is the rack
    default: dc
    above: [dc, region]           # the first of these with domains above the replicas; without one, the whole topology is one datacenter
    site_size: 3                  # or replication_factor. Smaller datacenters inside zones are only buildings (DataStax, Ec2Snitch)
  write_consistency:              # of this service's writes
    default: LOCAL_QUORUM
    choices:
      ANY: 1
      ONE: 1
      TWO: 2
      THREE: 3
      QUORUM: majority
      ALL: all
      LOCAL_ONE: any in local $dc
      LOCAL_QUORUM: majority in local $dc
      EACH_QUORUM: majority in each $dc
      SERIAL: majority
      LOCAL_SERIAL: majority in local $dc
  read_consistency:               # of its reads
    default: LOCAL_QUORUM
    choices:
      ONE: 1
      TWO: 2
      THREE: 3
      QUORUM: majority
      ALL: all
      LOCAL_ONE: any in local $dc
      LOCAL_QUORUM: majority in local $dc
      EACH_QUORUM: majority in each $dc
      SERIAL: majority
      LOCAL_SERIAL: majority in local $dc
  commitlog_sync:                 # commitlog_sync_period: time until a write is on disk after it is acknowledged
    default: periodic
    choices: {periodic: $commitlog_sync_period, batch: 0s, group: 0s}
  hints:                          # whether a node that returns still gets the writes that it has missed (max_hint_window)
    default: kept
    choices: {kept: all, expired: new}
  commitlog_sync_period: {default: 10s, unit: ms} # with periodic
keywords: [dse, datastax, astra, riak]
aliases:
  consistency: {write_consistency: $value, read_consistency: $value}
notes:
  - LOCAL_QUORUM and LOCAL_ONE acknowledge in one datacenter. If that datacenter is destroyed, its most recent writes are lost.
  - QUORUM counts the replicas of all datacenters. With 3 + 3 replicas, it needs 4 and stops if either datacenter fails. EACH_QUORUM stops as well.
  - Drivers use LOCAL_ONE by default, and cqlsh uses ONE. A read returns the latest write only if read and write replicas together are more than the number of replicas. For LOCAL levels, this applies to each datacenter.
  - If a datacenter has fewer racks than replicas, one rack holds two of three replicas. LOCAL_QUORUM stops if that rack fails.
  - If both sides of a partition write the same row, the later timestamp wins and the other write is lost. The result depends on the clocks.
  - "Hints are kept for 3 hours (max_hint_window). A node that was down for longer needs a repair before reads with ONE are reliable: 'hints: expired' shows what happens without one."
  - Only the node that accepted a write has the hints for it. While it is down, nodes that return lack this write until a repair.
  - ANY counts a hint as an acknowledgement, even if no replica has the write. faultline treats ANY as ONE, so `whatif` warns that the result can be worse, and `can` doesn't say yes. SERIAL and LOCAL_SERIAL are QUORUM and LOCAL_QUORUM for conditional updates.
  - The commit log is synced every 10 s by default (commitlog_sync periodic). If all replicas lose power at once, they lose the writes since the last sync. With batch, they lose nothing.
  - While a node joins, writes to the range that it takes over need one more acknowledgement.
  - By default, a new node can't join while a replica of its ranges is down ("Necessary replicas for strict consistency were removed"). Remove or replace the failed node first.
  - By default, the keyspace system_traces has two copies. If both are lost, their nodes can't be replaced ("Unable to find sufficient sources"), so give it a copy in each rack before.
assumes:
  - {text: "a copy on each of the $(replicas) machines; Cassandra usually keeps 3 (replication_factor)", copies: 3}
  - text: writes wait for a majority of the datacenter, with LOCAL_QUORUM
    run: "for level in ONE LOCAL_ONE; do echo writes_$level $(nodetool sjk mx -mg -b org.apache.cassandra.metrics:type=ClientRequest,scope=Write-$level,name=Latency -f Count | tail -1); done"
    setting: [writes_ONE, writes_LOCAL_ONE]
    expect: ["0"]
    other: ["1", "[0-9]*"]
    else: {write_consistency: LOCAL_ONE}
    effect: an acknowledged write may be on one node, and is lost with it; LOCAL_ONE is the default of the drivers
    source: "apache/cassandra-java-driver core reference.conf (consistency LOCAL_ONE); apache/cassandra ClientRequestsMetricsHolder.java"
  - text: reads ask a majority of the datacenter, with LOCAL_QUORUM
    run: "for level in ONE LOCAL_ONE; do echo reads_$level $(nodetool sjk mx -mg -b org.apache.cassandra.metrics:type=ClientRequest,scope=Read-$level,name=Latency -f Count | tail -1); done"
    setting: [reads_ONE, reads_LOCAL_ONE]
    expect: ["0"]
    other: ["1", "[0-9]*"]
    else: {read_consistency: LOCAL_ONE}
    effect: reads continue with fewer nodes, but may be old
    source: "as for writes"
  - gap: any
    with: {write_consistency: ANY}
    during: [kill, drain, isolate, cut, replace]
    text: faultline treats Cassandra's consistency level ANY as ONE
    effect: a write is only a hint on a node that fails or is cut off
  - text: the commit log is written to disk every 10 s
    run: cqlsh -e "SELECT name, value FROM system_views.settings WHERE name = 'commitlog_sync'"
    setting: commitlog_sync
    expect: [periodic]
    other: [batch]
    effect: if all replicas lose power, they lose more or fewer writes
    source: "apache/cassandra conf/cassandra.yaml (periodic, 10000ms); system_views since 4.0"
write: $write_consistency
read: $read_consistency
leader: none
copies_in: $dc                    # NetworkTopologyStrategy: replication_factor is that of each datacenter
relay: $dc                        # a write is sent to another datacenter once and forwarded there (DataStax, Cassandra 3.0, multiple datacenter writes)
flush: $commitlog_sync
fencing: none                     # in a partition, each side continues if its consistency level allows it
lag: 1s                           # to the other datacenters; assumed, measure your own
catch_up: $hints
member_changes: healthy           # "Necessary replicas for strict consistency were removed by source filters"
start_empty: accept               # new nodes and a new schema; wikitech.wikimedia.org, Incidents/2025-03-31 sessionstore unavailability
detect: 2s                        # the driver's request timeout, after which it asks another coordinator
repair: none
recovery:
  source: "Cassandra documentation, Adding, replacing, moving and removing nodes"
  force: manual
offers:
  source: "apache/cassandra topo_changes.adoc, dynamo.adoc, cassandra.yaml and DatabaseDescriptor.java; DataStax, Modifying the replication factor"
  see: the Apache Cassandra documentation, "Adding, replacing, moving and removing nodes"
  move_shard: never       # tokens place them
  new_copy: if the replication factor rises, the new copies need a full repair (nodetool repair --full)
  variants:
    - for: [dse, datastax]
      see: the DataStax Enterprise documentation
    - for: [k8ssandra]
      see: the K8ssandra documentation
  changes:
    - set: {write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM}
      against: [loss, overlap, lag]
      how: let all clients read and write with consistency level LOCAL_QUORUM
      cost: requests wait for a majority of the datacenter
    - set: {replication_factor: 3}
      against: [outage, loss]
      how: ALTER KEYSPACE to 3 replicas, then run nodetool repair --full on each node in turn; until that ends, reads can miss data
      cost: disk space for three copies
    - set: {write_consistency: QUORUM, read_consistency: QUORUM}
      against: [loss, overlap]
      how: let all clients read and write with consistency level QUORUM
      cost: requests wait for a majority of all replicas
    - set: {write_consistency: EACH_QUORUM}
      against: [loss, overlap]
      how: let all clients write with consistency level EACH_QUORUM
      cost: writes stop if any datacenter fails
    - set: {replication_factor: 5}
      against: [outage, loss]
      how: ALTER KEYSPACE to 5 replicas, then run nodetool repair --full on each node in turn; until that ends, reads can miss data
      cost: disk space for five copies
    - set: {commitlog_sync: batch}
      against: [loss]
      how: set commitlog_sync to batch, and remove commitlog_sync_period
      cost: writes wait for the disk
    - set: {write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM}
      against: [outage]
      how: let all clients read and write with consistency level LOCAL_QUORUM
      cost: the last writes may be in only one datacenter
      weakens: true
      in_clients: true
    - set: {write_consistency: ONE, read_consistency: ONE}
      against: []                 # only a way out of an outage
      how: read and write with consistency level ONE
      cost: reads can miss writes, and new writes may have a single copy
      weakens: true
      in_clients: true
