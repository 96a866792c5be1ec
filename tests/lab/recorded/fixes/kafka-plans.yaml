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
  - add the broker to the replicas with kafka-reassign-partitions.sh, including __consumer_offsets, and wait until --verify reports it as completed
  - add the broker to the replicas with kafka-reassign-partitions.sh, including __consumer_offsets, and wait until --verify reports it as completed
  leader: null
  missing: 0
  outage: 8.2
  pause: 0.2
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 168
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
  - start a broker on each new host that has none
  - run kafka-reassign-partitions.sh --execute with the new broker in place of the failed one, and wait until --verify reports it as completed; do the same for __consumer_offsets
  - run kafka-reassign-partitions.sh --execute with the new broker in place of the failed one, and wait until --verify reports it as completed; do the same for __consumer_offsets
  leader: null
  missing: 0
  outage: 9.5
  pause: 0.1
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 294
move-one:
  edits:
  - do: move
    new: n4
    of: p0 of db
    old: n2
  forecast: 9
  how:
  - run kafka-reassign-partitions.sh --execute, and wait until --verify reports it as completed; do the same for __consumer_offsets
  leader: null
  missing: 0
  outage: 9.5
  pause: 0.2
  runs: true
  should_run: true
  version: Kafka 4.4.0
  writes: 117
