about: Kafka with the defaults of Amazon MSK
source: "Amazon MSK Developer Guide, Default Amazon MSK configuration, for standard brokers, 2024"
names: [msk]
late: true
late_params: [broker_zones]
like: kafka
zones: 3
keywords: [regional, managed]
params:
  broker_zones: {default: 3, count: az} # the zones of the cluster, which decide its defaults
  min_insync: "$($broker_zones = 2 ? 1 : 2)" # min.insync.replicas: 2 in three zones, and 1 in two
  unclean_leader_election: # unclean.leader.election.enable: true, except with tiered storage
    default: true
    choices: {false: manual, true: auto}
notes:
  - AWS runs the controllers on other machines, in several zones. They aren't modeled.
  - "In two zones, topics have two replicas, and min.insync.replicas is 1. If the file lists only two of a cluster's three zones, set `broker_zones: 3`."
  - The notes on kafka also apply.
assumes:
  - {text: "a copy on each of the $(replicas) machines; MSK usually keeps one in each zone (replication_factor)", copies: "$($broker_zones = 2 ? 2 : 3)"}
  - text: producers wait for all in-sync replicas, with acks=all
    run: "grep -h 'acks = ' LOG   # the log of each producer; it prints its settings when it starts"
    setting: acks
    expect: ["-1", all]
    other: ["1", "0"]
    else: {system: kafka-acks1}
    effect: records that only the leader has are lost when it fails, and the producer gets no error
    source: "apache/kafka clients ProducerConfig.java (acks: all since 3.0, 1 before) and AbstractConfig.java (logAll)"
  - text: "min.insync.replicas is $($broker_zones = 2 ? 1 : 2)"
    run: kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type topics
    setting: min.insync.replicas
    expect: ["$($broker_zones = 2 ? 1 : 2)"]
    other: ["1", "2"]
    effect: with a lower value, one broker may have the only copy; with a higher one, writes stop earlier
    source: "Amazon MSK Developer Guide, Default Amazon MSK configuration (2 in three zones, 1 in two)"
offers:
  source: "AWS CloudFormation User Guide, AWS::MSK::Cluster BrokerNodeGroupInfo (other subnets replace the cluster); Apache Kafka documentation, basic operations and topic configs; apache/kafka TopicConfig.java"
  see: the Amazon MSK Developer Guide
  within: region
  copies: with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor and transaction.state.log.replication.factor to that number in the cluster's configuration
  changes:
    - set: {acks: all}
      against: [loss]
      how: set acks=all in the producers
      cost: writes wait for the followers
    - set: {min.insync.replicas: 2}
      against: [loss, lag]
      cure: recommended
      how: "reassign every topic that has too few replicas, including the internal ones; each needs as many as the file says, and at least 2; wait until that is completed; then raise it for each topic: kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=2"
      cost: writes stop with fewer than two replicas in sync
    - set: {replication_factor: 3}
      against: [outage, loss]
      cost: disk space for three copies
    - set: {unclean.leader.election.enable: false}
      against: [loss]
      how: set unclean.leader.election.enable to false for every topic, including the internal ones
      cost: a partition waits for a replica that was in sync
    - set: {min.insync.replicas: 2}
      against: [outage]
      how: "lower it for every topic, including the internal ones: kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=2"
      cost: new writes may have only two copies
      weakens: true
    - set: {min.insync.replicas: 1}
      against: [outage]
      how: "lower it for every topic, including the internal ones: kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=1"
      cost: new writes may have a single copy
      weakens: true
