about: a partition with Kafka's interface, a Raft group
source: "redpanda-data/docs, architecture (election_timeout_ms 1500) and configure producers (acks=all: a majority, on disk), 26.2; read 2026-12"
shard_name: partition
late_params: [partition_autobalancing_mode]
kubernetes:
  images: [redpanda]
  needs: copies
  copies: 3
  importer: kafka
like: raft
assumes:
  - {text: "", service: controller, system: raft, mode: no-new-members} # it is in the brokers
  - {text: "a copy on each of the $(replicas) machines; Redpanda usually keeps 3 (replication_factor)", copies: 3}
  - text: "$(voters > 1 and standbys = 0 ? its topics have several replicas : )"
    else: {replication_factor: 1}
    effect: its topics have the default of 1 replica
    instead: "write the 'replication_factor' of its topics, such as 'replication_factor: $(min(replicas, 3))'"
    unless: [replication_factor, shards]
  - text: producers wait for a majority, with acks=all
    run: "grep -h 'acks = ' LOG   # the log of each producer written in Java"
    setting: acks
    expect: ["-1", all]
    other: ["1", "0"]
    else: {ack: leader, lag: 1s}
    effect: records that only the leader has are lost when it fails
    source: "redpanda-data/docs, configure producers"
  - text: records are on disk before they are acknowledged
    run: "echo write_caching_default $(rpk cluster config get write_caching_default)"
    setting: write_caching_default
    expect: ["false"]
    other: ["true"]
    effect: if most replicas lose power, the last 0.1 s of records is lost; topics can have their own value (write.caching)
    source: "redpanda-data/docs cluster-properties.adoc (write_caching_default false)"
params:
  write_caching:                  # write_caching_default or write.caching: are writes acknowledged before they are on disk?
    default: false
    choices: {false: 0s, true: 100ms} # raft_replica_max_flush_delay_ms
  partition_autobalancing_mode:   # only continuous, which needs an enterprise license, moves the replicas of failed brokers
    default: node_add             # without a license; with one, the default is continuous
    choices: {"off": never, node_add: never, continuous: 15m} # partition_autobalancing_node_availability_timeout_sec
aliases:
  write_caching_default: write_caching
  write.caching: write_caching
  default_topic_replications: replication_factor
  replication.factor: replication_factor
notes:
  - Redpanda has no in-sync set like Kafka. acks=all means a majority of the replicas, regardless of min.insync.replicas. With three replicas, reads and writes need two.
  - "With acks=1, the leader acknowledges alone. To model this, set `ack: leader` and a `lag`."
  - If a partition permanently loses its majority, an operator recovers it from the best remaining replica (`accept`).
  - "With an enterprise license, partition_autobalancing_mode is continuous by default, and replaces the replicas of a failed broker after 15 minutes. Set it if you have one."
  - "Use an odd replication factor. New topics get one replica unless you raise default_topic_replications."
role_names: {follower: voter, witness: voter, arbiter: voter, tiebreaker: voter}
read_from: one                    # the leader
coordinator: members              # partitions elect their leaders; the controller places the replicas
flush: $write_caching
detect: 1.5s                      # election_timeout_ms
elect: 300ms                      # random delay between elections
repair:
  after: $partition_autobalancing_mode
  fill: 80%                       # partition_autobalancing_max_disk_usage_percent
offers:
  source: "Redpanda documentation, Manage Topics; the help of rpk cluster partitions move"
  see: the Redpanda documentation, "rpk cluster partitions move"
  changes:
    - set: {acks: all}
      against: [loss]
      how: set acks=all in the producers
      cost: writes wait for the followers
    - set: {replication_factor: 3}
      against: [outage, loss]
      how: rpk topic alter-config TOPIC --set replication.factor=3
      cost: disk space for three copies
    - set: {replication_factor: 5}
      against: [outage, loss]
      how: rpk topic alter-config TOPIC --set replication.factor=5
      cost: disk space for five copies
    - set: {write.caching: false}
      against: [loss]
      how: rpk topic alter-config TOPIC --set write.caching=false
      cost: writes wait for the disk
