about: Cassandra's levels, tablets that may name racks
source: "ScyllaDB documentation, architecture/tablets and cql/ddl; scylladb/scylladb conf/scylla.yaml (commitlog_sync periodic, 10000 ms) and service/raft/group0_voter_handler.cc, 2026.2; read 2026-12"
names: [scylla]
shard_name: tablet
late_params: [version]
kubernetes:
  images: [scylla]
  needs: copies
  copies: 3
  importer: cassandra
like: cassandra
params:
  version:                        # not used here: set it in the scylladb-topology service, where it determines which nodes vote
    default: 2026.2
    versions: {6.0: all, 2025.2: five, 2026.2: five}
keywords: [scylla]
notes:
  - The notes on cassandra also apply. LOCAL_QUORUM acknowledges in one datacenter, QUORUM over 3 + 3 replicas stops if either datacenter fails, and the commit log is synced every 10 s.
  - With tablets, a keyspace can list the racks for its replicas, one replica in each rack. Another rack can't replace a failed one.
  - ScyllaDB rejects adding a node in a new rack, or removing the last node of a rack, if this would violate the rack list.
  - The topology (tablets, nodes, schema) is managed by one Raft group. Since 2025.2, five nodes vote. In earlier versions, all nodes vote. Without a majority of the voters, tablets can't move and nodes can't join, but reads and writes continue. Add it as a service with the system scylladb-topology, needed with `freeze`.
assumes:
  - {text: a majority of the nodes that vote on the topology, service: topology, system: scylladb-topology, mode: freeze}
  - {text: "a copy on each of the $(replicas) machines; ScyllaDB usually keeps 3 (replication_factor)", copies: 3}
  - text: requests wait for a majority of the datacenter, with LOCAL_QUORUM
    run: |-
      curl -s http://HOST:9180/metrics | awk '/^scylla_query_processor_queries.*"(LOCAL_)?ONE"/ {n += $2} END {print "queries_ONE", n + 0}'
    setting: queries_ONE
    expect: ["0"]
    other: ["1", "[0-9]*"]
    else: {write_consistency: LOCAL_ONE, read_consistency: LOCAL_ONE}
    effect: an acknowledged write may be on one node, and is lost with it; the metric counts reads and writes together
    source: "ScyllaDB documentation, metrics (scylla_query_processor_queries: queries by consistency level)"
  - text: the commit log is written to disk every 10 s
    run: cqlsh -e "SELECT name, value FROM system.config WHERE name = 'commitlog_sync'"
    setting: commitlog_sync
    expect: [periodic]
    other: [batch]
    effect: if all replicas lose power, they lose more or fewer writes
    source: "scylladb/scylladb conf/scylla.yaml (periodic, 10000 ms)"
coordinator: members              # nodes join and are replaced through the topology group
repair: none
recovery: {}            # the base system's procedures are for another product
offers:
  source: "ScyllaDB documentation, Consistency Levels, nodetool decommission and How to Safely Increase the Replication Factor; scylladb/scylladb conf/scylla.yaml and issue 16129"
  see: the ScyllaDB documentation, "Cluster Management Procedures"
  move_shard: never       # tokens place them
  changes:
    - set: {write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM}
      against: [loss, overlap, lag]
      how: let all clients read and write with consistency level LOCAL_QUORUM
      cost: requests wait for a majority of the datacenter
    - set: {replication_factor: 3}
      against: [outage, loss]
      how: ALTER KEYSPACE to 3 replicas, one at a time, then repair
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
      how: ALTER KEYSPACE to 5 replicas, one at a time, then repair
      cost: disk space for five copies
    - set: {commitlog_sync: batch}
      against: [loss]
      how: set commitlog_sync to batch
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
