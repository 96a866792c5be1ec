- anchors:
    - &kafka-topics
      tool: kafka-topics.sh
      out: |
        Topic: audit	TopicId: q1Sh6o9TQkKxYt0aVZb3au	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
        	Topic: audit	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
    - &kafka-broker-api-versions
      tool: kafka-broker-api-versions.sh
      out: |
        b1:9092 (id: 1 rack: r1 isFenced: false) -> (
        	Produce(0): 0 to 12 [usable: 12]
        )
        b2:9092 (id: 2 rack: r2 isFenced: false) -> (
        	Produce(0): 0 to 12 [usable: 12]
        )
        b3:9092 (id: 3 rack: r3 isFenced: false) -> (
        	Produce(0): 0 to 12 [usable: 12]
        )
    - &kafka-topics-of-kafka-stops-midway
      tool: kafka-topics.sh
      out: |
        Topic: audit	TopicId: q1Sh6o9TQkKxYt0aVZb3au	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
        	Topic: audit	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
        Error while executing topic command : Topic authorization failed.
      status: 1
    - &kafka-topics-of-kafka-controllers-not-asked
      tool: kafka-topics.sh
      out: |
        Topic: orders	TopicId: q1Sh6o9TQkKxYt0aVZb3or	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=1
        	Topic: orders	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2	Elr: 	LastKnownElr: 
    - &kafka-broker-api-versions-of-kafka-controllers-not-asked
      tool: kafka-broker-api-versions.sh
      out: |
        b1:9092 (id: 1 rack: r1 isFenced: false) -> (
        	Produce(0): 0 to 12 [usable: 12]
        )
        b2:9092 (id: 2 rack: r2 isFenced: false) -> (
        	Produce(0): 0 to 12 [usable: 12]
        )
    - &replication
      tool: kafka-metadata-quorum.sh
      words: --replication
      out: |
        NodeId	LogEndOffset	Lag	LastFetchTimestamp	LastCaughtUpTimestamp	Status
        101	900	0	1770000600000	1770000600000	Leader
        102	900	0	1770000599800	1770000599800	Follower
        103	900	0	1770000599800	1770000599800	Follower
    - &kafka-topics-of-kafka-dedicated-controllers-two-racks
      tool: kafka-topics.sh
      out: |
        Topic: orders	TopicId: q1Sh6o9TQkKxYt0aVZb3or	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=1
        	Topic: orders	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
    - &kafka-metadata-quorum
      tool: kafka-metadata-quorum.sh
      err: |
        org.apache.kafka.common.errors.UnsupportedVersionException: The node does not support DESCRIBE_QUORUM
      status: 1
    - &kafka-topics-of-own-kafka-whole
      tool: kafka-topics.sh
      out: |
        Topic: audit	TopicId: q1Sh6o9TQkKxYt0aVZb3au	PartitionCount: 1	ReplicationFactor: 3	Configs: cleanup.policy=delete,min.insync.replicas=2
        	Topic: audit	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
    - &kafka-log-dirs
      tool: kafka-log-dirs.sh
      out: |
        Querying brokers for log directories information
        {"brokers": [{"broker": 1, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 83886080, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 2, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 83886080, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 3, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 73400320, "offsetLag": 0, "isFuture": false}]}]}]}
      later: |
        Querying brokers for log directories information
        {"brokers": [{"broker": 1, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 83886080, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 2, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 83886080, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 3, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 73400320, "offsetLag": 0, "isFuture": false}]}]}]}

- name: kafka-healthy
  why: all in sync
  tools: [*kafka-topics, *kafka-broker-api-versions]
  run: can drain broker-2 --connect 'kafka b1'
  exit: 0
  text: ['(?m)^yes:']

- name: kafka-whole
  why: orders has two in sync
  tools:
    - tool: kafka-topics.sh
      out: |
        Topic: audit	TopicId: q1Sh6o9TQkKxYt0aVZb3au	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
        	Topic: audit	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
        Topic: orders	TopicId: q1Sh6o9TQkKxYt0aVZb3or	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
        	Topic: orders	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2	Elr: 	LastKnownElr: 
    - *kafka-broker-api-versions
  run: can drain broker-2 --connect 'kafka b1'
  exit: [1, 3]
  text: ['(?m)^no:']

- name: kafka-stops-midway
  why: the tool fails after the first topic, so orders is missing
  tools: [*kafka-topics-of-kafka-stops-midway, *kafka-broker-api-versions]
  run: can drain broker-2 --connect 'kafka b1'
  exit: [1, 3]
  text: ['(?m)^no:']

- name: kafka-stops-midway-as-command
  why: the same after --
  tools: [*kafka-topics-of-kafka-stops-midway]
  run: can drain broker-2 -- kafka-topics.sh --describe
  exit: [1, 3]
  text: ['(?m)^no:']

- name: kafka-stops-midway-once
  why: an alert must not pass on a part of the topics
  tools: [*kafka-topics-of-kafka-stops-midway, *kafka-broker-api-versions]
  run: connect kafka b1 --once
  exit: [1, 3]
  text: ['(?m)^failed:']

- name: kafka-stops-midway-written
  why: a file with a part of the topics is no success
  tools: [*kafka-topics-of-kafka-stops-midway, *kafka-broker-api-versions]
  run: connect kafka b1 -o cluster.yaml
  exit: [1, 3]
  text: [error]

- name: kafka-first-command-fails
  why: no topics were read
  tools: [{tool: kafka-topics.sh, err: "timed out\n", status: 1}, *kafka-broker-api-versions]
  run: can drain broker-2 --connect 'kafka b1'
  exit: [1, 3]
  text: ['(?m)^no:']

- name: kafka-no-topic-visible
  why: a user without rights sees no topics, with status 0
  tools: [{tool: kafka-topics.sh}, *kafka-broker-api-versions]
  run: can drain broker-2 --connect 'kafka b1'
  exit: [1, 3]
  text: ['(?m)^no:']

- name: kafka-log-lines
  why: warnings on standard output
  tools:
    - tool: kafka-topics.sh
      out: |
        [2026-03-01 10:00:00,123] WARN [AdminClient clientId=adminclient-1] Connection to node -2 (b9/10.0.0.9:9092) could not be established.
        Topic: audit	TopicId: q1Sh6o9TQkKxYt0aVZb3au	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
        	Topic: audit	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
    - *kafka-broker-api-versions
  run: can drain broker-2 --connect 'kafka b1'
  exit: 0
  text: ['(?m)^yes:']

- name: kafka-controllers-not-asked
  why: three nodes are brokers and controllers; 3 is down, so without 1 nobody elects a leader
  tools:
    - *kafka-topics-of-kafka-controllers-not-asked
    - *kafka-broker-api-versions-of-kafka-controllers-not-asked
    - tool: kafka-metadata-quorum.sh
      words: --replication
      out: |
        NodeId	DirectoryId	LogEndOffset	Lag	LastFetchTimestamp	LastCaughtUpTimestamp	Status
        1	AAAAAAAAAAAAAAAAAAAAAA	900	0	1770000600000	1770000600000	Leader
        2	AAAAAAAAAAAAAAAAAAAAAA	900	0	1770000599800	1770000599800	Follower
        3	AAAAAAAAAAAAAAAAAAAAAA	500	400	1770000000000	1770000000000	Follower
  run: can drain broker-1 --connect 'kafka b1'
  exit: [1, 3]
  text: ['(?m)^no:']

- name: kafka-with-controllers
  why: three brokers are the controllers, too
  tools:
    - *kafka-topics
    - *kafka-broker-api-versions
    - tool: kafka-metadata-quorum.sh
      words: --replication
      out: |
        NodeId	LogEndOffset	Lag	LastFetchTimestamp	LastCaughtUpTimestamp	Status
        1	900	0	1770000600000	1770000600000	Leader
        2	900	0	1770000599800	1770000599800	Follower
        3	900	0	1770000599800	1770000599800	Follower
  run: can drain broker-2 --connect 'kafka b1'
  exit: 0
  text: ['(?m)^yes:']

- name: kafka-dedicated-controllers
  why: no output has the racks of the controllers, which are usually spread
  tools: [*kafka-topics, *kafka-broker-api-versions, *replication]
  run: can drain r2 --connect 'kafka b1'
  exit: 0
  text: ['(?m)^yes:']

- name: kafka-dedicated-controllers-two-racks
  why: two racks can have two of them
  tools: [*kafka-topics-of-kafka-dedicated-controllers-two-racks, *kafka-broker-api-versions, *replication]
  run: can drain r1 r2 --connect 'kafka b1'
  exit: [1, 3]
  text: [can't tell]

- name: kafka-dedicated-controllers-rack-after-rack
  why: the same in two steps
  tools: [*kafka-topics-of-kafka-dedicated-controllers-two-racks, *kafka-broker-api-versions, *replication]
  run: can drain r1 --after 'drain r2' --connect 'kafka b1'
  exit: [1, 3]
  text: [can't tell]

- name: kafka-dedicated-controller-down
  why: the rack can have one of the other two
  tools:
    - *kafka-topics
    - *kafka-broker-api-versions
    - tool: kafka-metadata-quorum.sh
      words: --replication
      out: |
        NodeId	LogEndOffset	Lag	LastFetchTimestamp	LastCaughtUpTimestamp	Status
        101	900	0	1770000600000	1770000600000	Leader
        102	900	0	1770000599800	1770000599800	Follower
        103	900	0	1770000000000	1770000000000	Follower
  run: can drain r2 --connect 'kafka b1'
  exit: [1, 3]
  text: [can't tell]

- name: kafka-dedicated-controllers-settle
  why: a broker is down, but no controller
  tools: [*kafka-topics-of-kafka-controllers-not-asked, *kafka-broker-api-versions-of-kafka-controllers-not-asked, *replication]
  run: can drain broker-2 --connect 'kafka b1'
  exit: 0
  text: ['(?m)^yes:']

- name: kafka-with-zookeeper
  why: the refused command leaves only the doubt about controllers
  tools: [*kafka-topics, *kafka-broker-api-versions, *kafka-metadata-quorum]
  run: can drain broker-2 --connect 'kafka b1'
  exit: 0
  text: ['(?m)^yes:']

- name: kafka-with-zookeeper-one-down
  why: that doubt decides while a broker is down
  tools:
    - *kafka-topics-of-kafka-controllers-not-asked
    - *kafka-broker-api-versions-of-kafka-controllers-not-asked
    - *kafka-metadata-quorum
  run: can drain broker-2 --connect 'kafka b1'
  exit: [1, 3]
  text: [can't tell, controllers]

- name: kafka-controller-silent-broker-up
  why: broker 3 is in sync, but its controller doesn't fetch
  tools:
    - *kafka-topics
    - *kafka-broker-api-versions
    - tool: kafka-metadata-quorum.sh
      words: --replication
      out: |
        NodeId	LogEndOffset	Lag	LastFetchTimestamp	LastCaughtUpTimestamp	Status
        1	900	0	1770000600000	1770000600000	Leader
        2	900	0	1770000599800	1770000599800	Follower
        3	900	0	1770000000000	1770000000000	Follower
  run: can drain broker-2 --connect 'kafka b1'
  exit: [1, 3]
  text: ['(?m)^no:']

- name: kafka-node-just-stopped
  why: broker 3 is gone, and its controller has fetched 2 s ago
  tools:
    - *kafka-topics-of-kafka-controllers-not-asked
    - *kafka-broker-api-versions-of-kafka-controllers-not-asked
    - tool: kafka-metadata-quorum.sh
      words: --replication
      out: |
        NodeId	LogEndOffset	Lag	LastFetchTimestamp	LastCaughtUpTimestamp	Status
        1	900	0	1770000600000	1770000600000	Leader
        2	900	0	1770000599800	1770000599800	Follower
        3	900	0	1770000598000	1770000598000	Follower
  run: can drain broker-2 --connect 'kafka b1'
  exit: [1, 3]
  text: ['(?m)^no:']

- name: kafka-without-configs
  why: two replicas are in sync, and the minimum is unknown
  tools:
    - tool: kafka-topics.sh
      out: |
        Topic: orders	TopicId: q1Sh6o9TQkKxYt0aVZb3or	PartitionCount: 1	ReplicationFactor: 2
        	Topic: orders	Partition: 0	Leader: 1	Replicas: 1,2	Isr: 1,2	Elr: 	LastKnownElr: 
    - *kafka-broker-api-versions
  run: can drain broker-2 --connect 'kafka b1'
  exit: [1, 3]
  text: [can't tell, min.insync]

- name: kafka-observer-default-policy
  why: version 2 promotes an observer by default
  tools:
    - tool: kafka-topics.sh
      out: |
        Topic: pay	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2,confluent.placement.constraints={"version":2,"replicas":[{"count":2}],"observers":[{"count":1}]}
        	Topic: pay	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2	Offline: 	Observers: 3
    - *kafka-broker-api-versions
  run: can drain broker-2 --connect 'kafka b1'
  exit: 0
  text: ['(?m)^yes:']

- name: kafka-observer-offline
  why: its broker is up, but its disk has failed
  tools:
    - tool: kafka-topics.sh
      out: |
        Topic: pay	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2,confluent.placement.constraints={"version":2,"replicas":[{"count":2}],"observers":[{"count":1}]}
        	Topic: pay	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2	Offline: 3	Observers: 3
    - *kafka-broker-api-versions
  run: can drain broker-2 --connect 'kafka b1'
  exit: [1, 3]
  text: ['(?m)^no:']

- name: kafka-observer-unknown-policy
  why: the constraints are missing
  tools:
    - tool: kafka-topics.sh
      out: |
        Topic: pay	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
        	Topic: pay	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2	Offline: 	Observers: 3
    - *kafka-broker-api-versions
  run: can drain broker-2 --connect 'kafka b1'
  exit: [1, 3]
  text: [can't tell]

- name: gate-optional-timeout
  why: only a refusal says that there is nothing to see
  tools:
    - *kafka-topics
    - *kafka-broker-api-versions
    - {tool: kafka-metadata-quorum.sh, err: "TimeoutException: Call(callName=describeMetadataQuorum) timed out\n", status: 1}
  run: can drain broker-2 --connect 'kafka k1'
  exit: 3
  text: ['(?m)^no:']

- name: gate-optional-unsupported
  why: only a refusal says that there is nothing to see
  tools:
    - *kafka-topics
    - *kafka-broker-api-versions
    - tool: kafka-metadata-quorum.sh
      err: |
        UnsupportedVersionException: The broker does not support DESCRIBE_QUORUM
      status: 1
  run: can drain broker-2 --connect 'kafka k1'
  exit: 0
  text: ['(?m)^yes:']

- name: gate-optional-forbidden
  why: only a refusal says that there is nothing to see
  tools:
    - *kafka-topics
    - *kafka-broker-api-versions
    - {tool: kafka-metadata-quorum.sh, err: "ClusterAuthorizationException: Cluster authorization failed.\n", status: 1}
  run: can drain broker-2 --connect 'kafka k1'
  exit: 0
  text: ['(?m)^yes:']

- name: own-host-is-down
  why: only brokers that are up have a host
  tools: [*kafka-topics-of-kafka-controllers-not-asked, *kafka-broker-api-versions-of-kafka-controllers-not-asked]
  run: can drain b3 --connect 'kafka b1 b2 b3'
  exit: 3
  text: [which member b3 is]

- name: own-host-is-wrong
  why: other names are still mistakes
  tools: [*kafka-topics-of-kafka-controllers-not-asked, *kafka-broker-api-versions-of-kafka-controllers-not-asked]
  run: can drain b4 --connect 'kafka b1 b2 b3'
  exit: 2
  text: [b4]

- name: own-kafka-whole
  why: all copies have the same bytes
  tools:
    - *kafka-broker-api-versions
    - *kafka-topics-of-own-kafka-whole
    - {tool: kafka-get-offsets.sh, out: "audit:0:0\n"}
    - *kafka-log-dirs
  run: can drain b2 --connect 'kafka b1' --settled
  exit: 1
  text: [broker-3 lacks 10]

- name: own-kafka-caught-up
  why: control for the one before
  tools:
    - *kafka-broker-api-versions
    - *kafka-topics-of-own-kafka-whole
    - {tool: kafka-get-offsets.sh, out: "audit:0:0\n"}
    - tool: kafka-log-dirs.sh
      out: |
        Querying brokers for log directories information
        {"brokers": [{"broker": 1, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 83886080, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 2, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 83886080, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 3, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 73400320, "offsetLag": 0, "isFuture": false}]}]}]}
      later: |
        Querying brokers for log directories information
        {"brokers": [{"broker": 1, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 103809024, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 2, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 83886180, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 3, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 83886180, "offsetLag": 0, "isFuture": false}]}]}]}
  run: can drain b2 --connect 'kafka b1' --settled
  exit: 0
  text: ['(?m)^yes:']
  not_text: [30 s]

- name: own-kafka-retention
  why: brokers delete different segments
  tools:
    - *kafka-broker-api-versions
    - *kafka-topics-of-own-kafka-whole
    - {tool: kafka-get-offsets.sh, out: "audit:0:500\n"}
    - tool: kafka-log-dirs.sh
      out: |
        Querying brokers for log directories information
        {"brokers": [{"broker": 1, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 83886080, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 2, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 83886080, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 3, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 73400320, "offsetLag": 0, "isFuture": false}]}]}]}
      later: |
        Querying brokers for log directories information
        {"brokers": [{"broker": 1, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 94371840, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 2, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 94371840, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 3, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 82837504, "offsetLag": 0, "isFuture": false}]}]}]}
  run: can drain b2 --connect 'kafka b1' --settled
  exit: 0
  text: [lag for 30 s]

- name: own-kafka-compacted
  why: and compact at different times
  tools:
    - *kafka-broker-api-versions
    - tool: kafka-topics.sh
      out: |
        Topic: audit	TopicId: q1Sh6o9TQkKxYt0aVZb3au	PartitionCount: 1	ReplicationFactor: 3	Configs: cleanup.policy=compact,min.insync.replicas=2
        	Topic: audit	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
    - {tool: kafka-get-offsets.sh, out: "audit:0:0\n"}
    - *kafka-log-dirs
  run: can drain b2 --connect 'kafka b1' --settled
  exit: 0
  text: [lag for 30 s]

- name: own-kafka-stalled
  why: only the others grow
  tools:
    - *kafka-broker-api-versions
    - *kafka-topics-of-own-kafka-whole
    - {tool: kafka-get-offsets.sh, out: "audit:0:500\n"}
    - tool: kafka-log-dirs.sh
      out: |
        Querying brokers for log directories information
        {"brokers": [{"broker": 1, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 83886080, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 2, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 83886080, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 3, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 73400320, "offsetLag": 0, "isFuture": false}]}]}]}
      later: |
        Querying brokers for log directories information
        {"brokers": [{"broker": 1, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 94371840, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 2, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 94371840, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 3, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 73400320, "offsetLag": 0, "isFuture": false}]}]}]}
  run: can drain b2 --connect 'kafka b1' --settled
  exit: 1
  text: ['behind: +broker-3']

- name: own-option-bootstrap
  why: the user's words win
  tools: []
  run: connect --dry-run kafka -- --bootstrap-server prod:9093
  exit: 0
  text: ['prod:9093 --describe']

- name: own-kafka-future-log
  why: A log that is being copied to another disk is no position of its replica.
  tools:
    - *kafka-broker-api-versions
    - *kafka-topics-of-own-kafka-whole
    - {tool: kafka-get-offsets.sh, out: "audit:0:0\n"}
    - tool: kafka-log-dirs.sh
      out: |
        Querying brokers for log directories information
        {"brokers": [{"broker": 1, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 83886080, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 2, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 1024, "offsetLag": 9000, "isFuture": true}]}, {"partitions": [{"partition": "audit-0", "size": 83886080, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 3, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 1024, "offsetLag": 9000, "isFuture": true}]}, {"partitions": [{"partition": "audit-0", "size": 73400320, "offsetLag": 0, "isFuture": false}]}]}]}
      later: |
        Querying brokers for log directories information
        {"brokers": [{"broker": 1, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 103809024, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 2, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 1024, "offsetLag": 9000, "isFuture": true}]}, {"partitions": [{"partition": "audit-0", "size": 83886180, "offsetLag": 0, "isFuture": false}]}]}, {"broker": 3, "logDirs": [{"partitions": [{"partition": "audit-0", "size": 1024, "offsetLag": 9000, "isFuture": true}]}, {"partitions": [{"partition": "audit-0", "size": 83886180, "offsetLag": 0, "isFuture": false}]}]}]}
  run: can drain b2 --connect 'kafka b1' --settled
  exit: 0
  text: ['(?m)^yes:']
  not_text: [30 s]
