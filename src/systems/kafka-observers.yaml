about: a log over 2.5 datacenters, observers step in
source: "Confluent Platform 8 documentation, Multi-Region Clusters, observerPromotionPolicy under-min-isr, 2025"
kubernetes:
  needs: copies
like: kafka
notes:
  - min.insync.replicas is 1 by default, as in Kafka. With two synchronous replicas in each of two datacenters, set it to 3, so that each write is in both.
  - Give observers the role `standby`. They replicate asynchronously. If fewer than min_insync replicas are in sync, an observer replaces a failed replica.
  - The half datacenter has a controller and no data. Without it, losing one site can lose the majority of controllers, and no leader can be elected.
  - Only observers that have caught up are promoted. Nothing is lost while one synchronous replica is up. When none is left, a person must force an unclean election, which loses the writes that the observers lack.
  - Automatic promotion requires version 2 of the placement constraints. With version 1, observers are never promoted, and there is no error.
  - When the failed replicas return, promoted observers leave the in-sync set automatically. In faultline, they keep their seats.
role_names: {observer: standby}
failover: auto
standby_needs: voter
promote: 1s             # not published
offers:
  source: "confluentinc/examples multiregion, tutorial and scripts; Apache Kafka documentation, basic operations and topic configs; apache/kafka TopicConfig.java"
  see: the Confluent Platform documentation
  copies: change the replica placement of every topic, including internal ones such as __consumer_offsets and __transaction_state, and the brokers' defaults for later topics
  changes:
    - set: {min.insync.replicas: 3}
      against: [loss, lag]
      how: "reassign every topic that has too few replicas, including the internal ones; each needs as many as the file says, and at least 3; wait until that is completed; then raise it for each topic: kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=3"
      cost: writes stop with fewer than three replicas in sync
    - set: {unclean.leader.election.enable: false}
      against: [loss]
      how: set unclean.leader.election.enable to false for every topic, including the internal ones
      cost: a partition waits for a replica that was in sync
    - set: {min.insync.replicas: 2}
      against: [outage]
      how: "lower it for every topic, including the internal ones: kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=2"
      cost: new writes may have only two copies
      weakens: true
