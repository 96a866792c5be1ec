# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
add:
  edits:
  - do: add
    new: n3
    of: p0 of db
  - do: add
    new: n2
    of: p1 of db
  forecast: 9
  how:
  - with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  - with kafka-reassign-partitions.sh, give every topic, including internal ones such as __consumer_offsets and __transaction_state, at least as many replicas as the file says, spread like the file's, and wait until --verify reports it as completed; for later topics, raise default.replication.factor, offsets.topic.replication.factor, transaction.state.log.replication.factor and share.coordinator.state.topic.replication.factor to that number on each broker and controller, and restart those that changed one at a time, waiting until all replicas are in sync after each
  leader: null
  missing: 0
  outage: 9.6
  pause: 12.0
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 1206
dead:
  edits:
  - do: move
    new: n4
    of: p0 of db
    old: n1
  - do: move
    new: n4
    of: p1 of db
    old: n1
  forecast: 9
  how:
  - start a broker on each new host that has none, and add it to the bootstrap.servers of clients
  - run kafka-reassign-partitions.sh --execute with the new broker in place of the failed one, for every topic, including internal ones such as __consumer_offsets and __transaction_state, and wait until --verify reports it as completed
  - run kafka-reassign-partitions.sh --execute with the new broker in place of the failed one, for every topic, including internal ones such as __consumer_offsets and __transaction_state, and wait until --verify reports it as completed
  leader: null
  missing: 0
  outage: 10.8
  pause: 0.2
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 493
move-one:
  edits:
  - do: move
    new: n4
    of: p0 of db
    old: n2
  forecast: 9
  how:
  - run kafka-reassign-partitions.sh --execute, and wait until --verify reports it as completed; then do the same for the partitions on these brokers that the file doesn't list, in every topic, including internal ones such as __consumer_offsets and __transaction_state
  leader: null
  missing: 0
  outage: 9.5
  pause: 1.3
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 262
