# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
acks:
  edits:
  - do: set
    key: acks
    value: all
  - do: set
    key: min.insync.replicas
    replaces: min_insync
    value: '2'
  how:
  - set acks=all in the producers, and min.insync.replicas to 2
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 48
acks-alone:
  edits:
  - do: set
    key: acks
    value: all
  how:
  - set acks=all in the producers
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 35
add:
  edits:
  - do: add
    to: n3
  how:
  - start a broker on each new host that has none
  - add the broker to the replicas with kafka-reassign-partitions.sh, including __consumer_offsets, and wait until --verify reports it as completed
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 115
copies-and-in-sync:
  edits:
  - do: set
    key: replication_factor
    value: '3'
  - do: set
    key: min.insync.replicas
    value: '2'
  how:
  - reassign to 3 replicas, wait until that is completed, then set min.insync.replicas to 2
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 95
five-copies:
  edits:
  - do: set
    key: replication_factor
    value: '5'
  how:
  - assign 5 replicas with kafka-reassign-partitions.sh, including __consumer_offsets, and wait until that is completed
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 64
lower-in-sync:
  edits:
  - do: set
    key: min.insync.replicas
    replaces: min_insync
    value: '2'
  how:
  - kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=2
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 57
move:
  edits:
  - do: move
    from: n2
    role: voter
    to: n4
  how:
  - start a broker on each new host that has none
  - run kafka-reassign-partitions.sh --execute, and wait until --verify reports it as completed; do the same for __consumer_offsets
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 125
offsets:
  edits:
  - do: set
    key: offsets.topic.replication.factor
    value: '3'
  how:
  - reassign the partitions of __consumer_offsets to three brokers, and wait until that is completed
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 73
one-in-sync:
  edits:
  - do: set
    key: min.insync.replicas
    replaces: min_insync
    value: '1'
  how:
  - kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=1
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 60
raise-in-sync:
  edits:
  - do: set
    key: min.insync.replicas
    value: '2'
  how:
  - kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=2
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 52
three-copies:
  edits:
  - do: set
    key: replication_factor
    value: '3'
  how:
  - assign 3 replicas with kafka-reassign-partitions.sh, and wait until that is completed
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 74
three-in-sync:
  edits:
  - do: set
    key: min.insync.replicas
    replaces: min_insync
    value: '3'
  how:
  - kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=3
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 48
