about: a log, acknowledged by its leader alone (acks=1)
source: "Apache Kafka 4.1 documentation, producer config acks, replica.lag.time.max.ms, 2025; read 2026-11"
late_params: [version]
kubernetes:
  needs: copies
like: kafka
params:
  version:              # since 3.7, consumers see a record only when min.insync.replicas have it
    default: 4.1
    versions:
      0.8: any
      3.7: "$(number($min_insync) ? $(min($min_insync, replicas)) : $min_insync)"
      4.1: "$(number($min_insync) ? $(min($min_insync, replicas)) : $min_insync)"
notes:
  - If the leader fails, records that the followers had not fetched are permanently lost. The producer gets no error, because they were acknowledged.
  - A leader that is isolated from the controllers continues to acknowledge writes until it learns of its replacement. These writes are truncated when it returns. With acks=all this can't happen, because the in-sync set can't shrink without a controller.
  - Even a clean shutdown of the leader can lose the writes that it acknowledges while it hands over, usually a few tenths of a second. The RPO shows `lag`, which is the upper bound.
  - min.insync.replicas does not stop these writes. Since Kafka 3.7, consumers see them only when enough replicas are in sync.
  - An in-sync follower may be behind by up to replica.lag.time.max.ms, 30 s. Normally the lag is well below a second. Set `lag` to your measured value.
assumes:
  - text: a majority of controllers
    service: controllers
    system: kraft
    also: [zookeeper]
    mode: freeze
    members: 3
    run: "kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication"
  - {text: "a copy on each of the $(replicas) machines; Kafka usually keeps 3 (replication_factor)", copies: 3}
  - text: "$(voters > 1 and standbys = 0 ? its topics have several replicas : )"
    else: {replication_factor: 1}
    effect: its topics have the default of 1 replica
    instead: "write the 'replication_factor' of its topics, such as 'replication_factor: $(min(replicas, 3))'"
    unless: [replication_factor, shards]
  - text: producers wait only for the leader, with acks=1
    run: "grep -h 'acks = ' LOG   # the log of each producer; it prints its settings when it starts"
    setting: acks
    expect: ["1", "0"]
    other: ["-1", all]
    else: {system: kafka}
    effect: the program reports losses that can't happen
    source: "apache/kafka clients ProducerConfig.java (acks) and AbstractConfig.java (logAll)"
  - text: the cluster has eligible leader replicas, as new ones do since 4.1
    run: "kafka-features.sh --bootstrap-server HOST:9092 describe | awk '{print $2, $8}'"
    setting: eligible.leader.replicas.version
    expect: ["1"]
    other: ["0"]
    effect: a partition waits for its last in-sync broker
    source: "apache/kafka docs/operations/eligible-leader-replicas.md and PartitionChangeBuilder.java"
  - text: followers are at most 30 s behind
    run: kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers
    setting: replica.lag.time.max.ms
    expect: ["30000"]
    other: ["300000"]
    effect: a failed leader takes more records with it than the program says
    source: "apache/kafka server ReplicationConfigs.java (30000)"
write: any
read: $version
stale: committed        # consumers only get records below the high watermark
ack: leader
handover: lossy
fencing: none
lag: $replica_lag_time
offers:
  source: "Apache Kafka documentation, basic operations and topic configs; apache/kafka TopicConfig.java"
  see: the Apache Kafka documentation, "Basic Kafka Operations"
  drilled_for: [kafka-acks1]
  prepare: start a broker on each new host that has none, and add it to the bootstrap.servers of clients
  move: run kafka-reassign-partitions.sh --execute for every topic, including internal ones such as __consumer_offsets and __transaction_state, and wait until --verify reports it as completed
  add: &copies set acks=all in the producers, at least for this step, or its restarts can lose writes; with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  copies: *copies
  move_shard: run kafka-reassign-partitions.sh --execute, and wait until --verify reports it as completed; then do the same for the partitions on these brokers that the file doesn't list, in every topic, including internal ones such as __consumer_offsets and __transaction_state
  replace: run kafka-reassign-partitions.sh --execute with the new broker in place of the failed one, for every topic, including internal ones such as __consumer_offsets and __transaction_state, and wait until --verify reports it as completed
  changes:
    - set: {acks: all, min.insync.replicas: 2}
      against: [loss, lag, split]
      how: set acks=all in the producers; reassign every topic that has too few replicas, including the internal ones; each needs as many as the file says, and at least 2; wait until that is completed; then raise min.insync.replicas to 2 for each topic
      cost: writes wait for the followers, and stop without one
    - set: {acks: all}
      against: [loss]
      how: set acks=all in the producers
      cost: writes wait for the followers
    - set: {replication_factor: 3}
      against: [outage, loss]
      cost: disk space for three copies
