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
  - do: set
    key: replication_factor
    value: '3'
  how:
  - set acks=all in the producers, at least for this step, or its restarts can lose writes; with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  - set acks=all in the producers; reassign every topic that has too few replicas, including the internal ones; each needs as many as the file says, and at least 2; wait until that is completed; then raise min.insync.replicas to 2 for each topic
  missing: 0
  pause: 3.3
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 1632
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
  writes: 94
add:
  edits:
  - do: add
    to: n3
  how:
  - start a broker on each new host that has none, and add it to the bootstrap.servers of clients
  - with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  missing: 0
  pause: 2.1
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 821
copies-and-in-sync:
  edits:
  - do: set
    key: replication_factor
    value: '3'
  - do: set
    key: min.insync.replicas
    value: '2'
  how:
  - with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  - then raise min.insync.replicas to 2 for every topic, including the internal ones
  missing: 0
  pause: 0.9
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 964
first-transaction:
  edits:
  - do: set
    key: replication_factor
    value: '3'
  - do: set
    key: min.insync.replicas
    value: '2'
  how:
  - with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  - then raise min.insync.replicas to 2 for every topic, including the internal ones
  missing: 0
  pause: 1.3
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 466
first-transaction-control:
  edits:
  - do: set
    key: replication_factor
    value: '3'
  - do: set
    key: min.insync.replicas
    value: '2'
  how:
  - with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  - then raise min.insync.replicas to 2 for every topic, including the internal ones
  missing: null
  runs: false
  version: Kafka 4.4.0
  writes: 516
five-copies:
  edits:
  - do: set
    key: replication_factor
    value: '5'
  how:
  - with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  missing: 0
  pause: 1.6
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 1080
four-copies:
  edits:
  - do: set
    key: replication_factor
    value: '4'
  how:
  - with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  missing: 0
  pause: 1.4
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 867
four-copies-control:
  edits:
  - do: set
    key: replication_factor
    value: '4'
  how:
  - with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  missing: null
  runs: false
  version: Kafka 4.4.0
  writes: 828
grow:
  edits:
  - do: set
    key: replication_factor
    value: '3'
  - do: set
    key: min.insync.replicas
    value: '2'
  - do: add
    to: n2
  - do: add
    to: n3
  how:
  - start a broker on each new host that has none, and add it to the bootstrap.servers of clients
  - with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  - then raise min.insync.replicas to 2 for every topic, including the internal ones
  missing: 0
  pause: 0.8
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 1108
lower-in-sync:
  edits:
  - do: set
    key: min.insync.replicas
    replaces: min_insync
    value: '2'
  how:
  - 'lower it for every topic, including the internal ones: kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=2'
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 196
move:
  edits:
  - do: move
    from: n2
    role: voter
    to: n4
  how:
  - start a broker on each new host that has none, and add it to the bootstrap.servers of clients
  - run kafka-reassign-partitions.sh --execute for every topic, including internal ones such as __consumer_offsets and __transaction_state, and wait until --verify reports it as completed
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 206
move-control:
  edits:
  - do: move
    from: n2
    role: voter
    to: n4
  how:
  - start a broker on each new host that has none, and add it to the bootstrap.servers of clients
  - run kafka-reassign-partitions.sh --execute for every topic, including internal ones such as __consumer_offsets and __transaction_state, and wait until --verify reports it as completed
  missing: null
  runs: false
  version: Kafka 4.4.0
  writes: 245
offsets:
  edits:
  - do: set
    key: offsets.topic.replication.factor
    value: '3'
  - do: set
    key: min.insync.replicas
    value: '2'
  how:
  - with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  - 'reassign every topic that has too few replicas, including the internal ones; each needs as many as the file says, and at least 2; wait until that is completed; then raise it for each topic: kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=2'
  missing: 0
  pause: 4.8
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 1910
one-in-sync:
  edits:
  - do: set
    key: min.insync.replicas
    replaces: min_insync
    value: '1'
  how:
  - 'lower it for every topic, including the internal ones: kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=1'
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 163
one-in-sync-control:
  edits:
  - do: set
    key: min.insync.replicas
    replaces: min_insync
    value: '1'
  how:
  - 'lower it for every topic, including the internal ones: kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=1'
  missing: null
  runs: false
  version: Kafka 4.4.0
  writes: 127
raise-in-sync:
  edits:
  - do: set
    key: min.insync.replicas
    value: '2'
  how:
  - 'reassign every topic that has too few replicas, including the internal ones; each needs as many as the file says, and at least 2; wait until that is completed; then raise it for each topic: kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=2'
  missing: 0
  pause: 0.7
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 1044
three-copies:
  edits:
  - do: set
    key: replication_factor
    value: '3'
  - do: set
    key: min.insync.replicas
    value: '2'
  how:
  - with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  - then raise min.insync.replicas to 2 for every topic, including the internal ones
  missing: 0
  pause: 1.6
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 940
three-copies-control:
  edits:
  - do: set
    key: replication_factor
    value: '3'
  - do: set
    key: min.insync.replicas
    value: '2'
  how:
  - with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  - then raise min.insync.replicas to 2 for every topic, including the internal ones
  missing: null
  runs: false
  version: Kafka 4.4.0
  writes: 822
three-in-sync:
  edits:
  - do: set
    key: min.insync.replicas
    replaces: min_insync
    value: '3'
  how:
  - 'reassign every topic that has too few replicas, including the internal ones; each needs as many as the file says, and at least 3; wait until that is completed; then raise it for each topic: kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=3'
  missing: 0
  pause: 0.7
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 1245
