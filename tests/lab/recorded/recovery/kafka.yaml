# Written by `lab.py --save recover`. For each drill, `followed` has the numbers of the lines in `texts`.
drills:
  control:
    followed:
      kafka freshest: '1'
      kafka promote: 1 2 3 4
      kafka rejoin: ''
    missing: 20
    version: Kafka 4.4.0
    writes: 40
  elect-acks1:
    followed:
      kafka-acks1 freshest: '1'
      kafka-acks1 promote: 1 2 3 4
      kafka-acks1 rejoin: 1 2 3
    missing: 0
    version: Kafka 4.4.0
    writes: 40
  elect-one:
    followed:
      kafka freshest: ''
      kafka lower: 1 2
      kafka promote: 1 2 3 4
      kafka rejoin: 1 2 3
    missing: 0
    version: Kafka 4.4.0
    writes: 40
  elect-two:
    followed:
      kafka freshest: '1'
      kafka promote: 1 2 3 4
      kafka rejoin: 1 2 3
    missing: 0
    version: Kafka 4.4.0
    writes: 40
  elect-two-restarted:
    followed:
      kafka freshest: '1'
      kafka promote: 1 2 3 4
      kafka rejoin: 1 2 3
    missing: 0
    version: Kafka 4.4.0
    writes: 40
  lower-one:
    followed:
      kafka lower: 1 2
    missing: 0
    version: Kafka 4.4.0
    writes: 40
  lower-one-restarted:
    followed:
      kafka lower: 1 2
    missing: 0
    version: Kafka 4.4.0
    writes: 40
  lower-two:
    followed:
      kafka lower: 1 2
    missing: 0
    version: Kafka 4.4.0
    writes: 40
texts:
  kafka freshest:
  - 'for each partition, read each survivor''s last .log file that isn''t empty; the freshest has the highest partitionLeaderEpoch, then lastOffset: `kafka-dump-log.sh --files SEGMENT | tail -1`'
  kafka lower:
  - 'list the partitions with too few replicas in sync: `kafka-topics.sh --bootstrap-server HOST:9092 --describe --under-min-isr-partitions`'
  - 'for each of their topics, including the internal ones, set the size of its smallest Isr: `kafka-configs.sh --bootstrap-server HOST:9092 --alter --entity-type topics --entity-name TOPIC --add-config min.insync.replicas=COUNT`'
  kafka promote:
  - 'list the partitions without a leader, including those of internal topics: `kafka-topics.sh --bootstrap-server HOST:9092 --describe --unavailable-partitions`'
  - 'write them to a FILE, each with its surviving replicas, the freshest first: `{"version": 1, "partitions": [{"topic": "TOPIC", "partition": NUMBER, "replicas": [IDS]}]}`'
  - 'apply that order, because the election takes the first live replica; save the current assignment that this prints as OLD: `kafka-reassign-partitions.sh --bootstrap-server HOST:9092 --reassignment-json-file FILE --execute`'
  - 'elect the leaders: `kafka-leader-election.sh --bootstrap-server HOST:9092 --election-type unclean --path-to-json-file FILE`'
  kafka rejoin:
  - copy the old brokers' log.dirs before they start, because they delete their old replicas
  - 'start them, and give them their replicas back: `kafka-reassign-partitions.sh --bootstrap-server HOST:9092 --reassignment-json-file OLD --execute`'
  - 'wait until each partition is completed: `kafka-reassign-partitions.sh --bootstrap-server HOST:9092 --reassignment-json-file OLD --verify`'
  kafka-acks1 freshest:
  - 'for each partition, read each survivor''s last .log file that isn''t empty; the freshest has the highest partitionLeaderEpoch, then lastOffset: `kafka-dump-log.sh --files SEGMENT | tail -1`'
  kafka-acks1 promote:
  - 'list the partitions without a leader, including those of internal topics: `kafka-topics.sh --bootstrap-server HOST:9092 --describe --unavailable-partitions`'
  - 'write them to a FILE, each with its surviving replicas, the freshest first: `{"version": 1, "partitions": [{"topic": "TOPIC", "partition": NUMBER, "replicas": [IDS]}]}`'
  - 'apply that order, because the election takes the first live replica; save the current assignment that this prints as OLD: `kafka-reassign-partitions.sh --bootstrap-server HOST:9092 --reassignment-json-file FILE --execute`'
  - 'elect the leaders: `kafka-leader-election.sh --bootstrap-server HOST:9092 --election-type unclean --path-to-json-file FILE`'
  kafka-acks1 rejoin:
  - copy the old brokers' log.dirs before they start, because they delete their old replicas
  - 'start them, and give them their replicas back: `kafka-reassign-partitions.sh --bootstrap-server HOST:9092 --reassignment-json-file OLD --execute`'
  - 'wait until each partition is completed: `kafka-reassign-partitions.sh --bootstrap-server HOST:9092 --reassignment-json-file OLD --verify`'
