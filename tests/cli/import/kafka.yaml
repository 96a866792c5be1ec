- name: import-kafka
  fixture: import-kafka
  steps:
    - run: import topics.txt old.txt brokers.txt quorum.txt
      exit: 1
      stderr: |
        topics.txt: Kafka, kafka-topics --describe: 2 shards, 3 machines
        old.txt: Kafka, kafka-topics --describe: 1 shard, no machines
        brokers.txt: Kafka, kafka-broker-api-versions: no more machines
        quorum.txt: Kafka, kafka-metadata-quorum describe: 1 shard, 1 machine
        <import>: note[FL098] 1 of 11 replicas were up but not in sync, and are stopped in scenario 'as-found'
        <import>: note[FL098] racks have the names of cloud zones, and are imported as zones; '--level rack=rack' keeps racks
        topics.txt:2:49: note[FL098] broker-3 was down when the export was made; scenario 'as-found' starts with it down
          |
        2 |     Topic: orders   Partition: 0    Leader: 2   Replicas: 3,2,1 Isr: 2,1    Elr:    LastKnownElr: 
          |                                                           ^
        old.txt:1:7: note[FL098] 1 topic doesn't set min.insync.replicas, and this output lacks the brokers' setting: 1 is assumed; 'kafka-topics.sh --bootstrap-server HOST:9092 --describe' prints both
          |
        1 | Topic:audit PartitionCount:1    ReplicationFactor:2 Configs:
          |       ^~~~~
        quorum.txt:3:30: error[FL093] no export has the location of controller-100, which has replicas
          |
        3 | CurrentVoters:          [1,2,100]
          |                              ^~~
          = fix: add a table with --topology: 'node,az' and a row such as 'controller-100,eu-west-3b'
    - run: import topics.txt old.txt brokers.txt quorum.txt --topology rest.csv
      exit: 0
      stdout: |
        # faultline import topics.txt old.txt brokers.txt quorum.txt --topology rest.csv
        faultline: 1
        title: Kafka and CSV, from topics.txt, old.txt, brokers.txt, quorum.txt and rest.csv
        levels: [region, az, node]

        topology:
          eu-west-3:
            eu-west-3a: [broker-1]
            eu-west-3b: [broker-2]
            eu-west-3c: [controller-100]
            unknown: [broker-3]

        services:
          controllers:
            system: kraft
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [broker-2, broker-1, controller-100]
          kafka:
            system: kafka
            needs: {controllers: freeze}
            survive: {writes: [az], reads: [az]} # default requirement
            shards:
              audit-0: [broker-2, broker-1]
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            needs: {controllers: freeze}
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              orders-0: [broker-3, broker-2, broker-1]
              orders-1: [broker-1, broker-3, broker-2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop kafka broker-1
            - kill broker-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-min-insync:
            text: old.txt lacks the brokers' min.insync.replicas, which is usually 2
            reading: value
            services: [kafka]
            else: {min_insync: 2}
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
          state-controller-100:
            text: quorum.txt doesn't show whether controller-100 follows the leader
            reading: state
            machines: [controller-100]
            run: kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
      stderr: |
        topics.txt: Kafka, kafka-topics --describe: 2 shards, 3 machines
        old.txt: Kafka, kafka-topics --describe: 1 shard, no machines
        brokers.txt: Kafka, kafka-broker-api-versions: no more machines
        quorum.txt: Kafka, kafka-metadata-quorum describe: 1 shard, 1 machine
        rest.csv: CSV, a table: 1 more machine
        note: broker-3 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: broker-3 was down when the export was made; scenario 'as-found' starts with it down (topics.txt:2)
        note: 1 of 11 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 1 topic doesn't set min.insync.replicas, and this output lacks the brokers' setting: 1 is assumed; 'kafka-topics.sh --bootstrap-server HOST:9092 --describe' prints both (old.txt:1)
    - run: import --per topic --except "audit*" old.txt topics.txt --level rack=rack brokers.txt
      exit: 0
      stdout: |
        # faultline import old.txt topics.txt brokers.txt --level rack=rack --except 'audit*' --per topic
        faultline: 1
        title: Kafka, from old.txt, topics.txt and brokers.txt
        levels: [rack, broker]

        topology:
          eu-west-3a: [broker-1]
          eu-west-3b: [broker-2]
          unknown: [broker-3]

        services:
          orders:                             # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]} # default requirement
            shards:
              orders-0: [broker-3, broker-2, broker-1]
              orders-1: [broker-1, broker-3, broker-2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill broker-3
      stderr: |
        old.txt: Kafka, kafka-topics --describe: 1 shard, 2 machines
        topics.txt: Kafka, kafka-topics --describe: 2 shards, 1 machine
        brokers.txt: Kafka, kafka-broker-api-versions: no more machines
        note: broker-3 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: broker-3 was down when the export was made; scenario 'as-found' starts with it down (topics.txt:2)
    - run: import plan.txt
      exit: 0
      stdout: |
        # faultline import plan.txt
        faultline: 1
        title: Kafka, from plan.txt
        levels: [broker]

        topology: [broker-1, broker-2]

        services:                             # no default requirement: no level has three domains
          kafka:
            system: kafka
            shards:
              orders-0: [broker-1, broker-2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-min-insync:
            text: plan.txt lacks min.insync.replicas, which is usually 2
            reading: value
            services: [kafka]
            else: {min_insync: 2}
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
          kafka-states:
            text: no output shows which Kafka machines are down
            reading: state
            machines: [broker-1, broker-2]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      stderr: |
        plan.txt: Kafka, a reassignment file: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        warning: machines of Kafka that were down can count as up; this shows their states: kafka-broker-api-versions.sh --bootstrap-server HOST:9092 (plan.txt:2)
        note: 1 topic comes without its parameters: min.insync.replicas=1 is assumed; 'kafka-topics.sh --describe' prints them
    - run: import plan.txt --proposed
      exit: 0
      stdout: |
        # faultline import plan.txt --proposed
        faultline: 1
        title: Kafka, from plan.txt
        levels: [broker]

        topology: [broker-2, broker-3]

        services:                             # no default requirement: no level has three domains
          kafka:
            system: kafka
            shards:
              orders-0: [broker-2, broker-3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-min-insync:
            text: plan.txt lacks min.insync.replicas, which is usually 2
            reading: value
            services: [kafka]
            else: {min_insync: 2}
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
          kafka-states:
            text: no output shows which Kafka machines are down
            reading: state
            machines: [broker-2, broker-3]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      stderr: |
        plan.txt: Kafka, a reassignment file: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        warning: machines of Kafka that were down can count as up; this shows their states: kafka-broker-api-versions.sh --bootstrap-server HOST:9092 (plan.txt:2)
        note: 1 topic comes without its parameters: min.insync.replicas=1 is assumed; 'kafka-topics.sh --describe' prints them
    - run: import kcat.json --as-of-now
      exit: 0
      stdout: |
        # faultline import kcat.json --as-of-now
        faultline: 1
        title: Kafka, from kcat.json
        levels: [host, broker]

        topology:
          localhost: [broker-1, broker-2]
          unknown: [broker-3]

        services:
          kafka:
            system: kafka
            survive: {writes: [broker], reads: [broker]} # default requirement
            shards:
              t-0:
                - broker-1
                - broker-2
                - {at: broker-3, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - kill broker-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-min-insync:
            text: kcat.json lacks min.insync.replicas, which is usually 2
            reading: value
            services: [kafka]
            else: {min_insync: 2}
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
      stderr: |
        kcat.json: Kafka, kcat -L -J: 1 shard, 3 machines
        note: broker-3 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: broker-3 was down when the export was made; scenario 'as-found' starts with it down (kcat.json:1)
        note: 1 topic comes without its parameters: min.insync.replicas=1 is assumed; 'kafka-topics.sh --describe' prints them
    - run: import --from kafka:kcat kcat.json --strict
      exit: 1
      stdout: |
        # faultline import kcat.json --from kafka:kcat
        faultline: 1
        title: Kafka, from kcat.json
        levels: [host, broker]

        topology:
          localhost: [broker-1, broker-2]
          unknown: [broker-3]

        services:
          kafka:
            system: kafka
            survive: {writes: [broker], reads: [broker]} # default requirement
            shards:
              t-0: [broker-1, broker-2, broker-3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill broker-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-min-insync:
            text: kcat.json lacks min.insync.replicas, which is usually 2
            reading: value
            services: [kafka]
            else: {min_insync: 2}
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
      stderr: |
        kcat.json: Kafka, kcat -L -J: 1 shard, 3 machines
        note: broker-3 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: broker-3 was down when the export was made; scenario 'as-found' starts with it down (kcat.json:1)
        note: 1 topic comes without its parameters: min.insync.replicas=1 is assumed; 'kafka-topics.sh --describe' prints them
    # TABs that have become blanks
    - run: import blanks.txt
      exit: 0
      stdout: |
        # faultline import blanks.txt
        faultline: 1
        title: Kafka, from blanks.txt
        levels: [broker]

        topology: [broker-1, broker-2, broker-3]

        services:
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]} # default requirement
            shards:
              orders-0: [broker-3, broker-2, broker-1]
              orders-1: [broker-1, broker-3, broker-2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill broker-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-broker-3:
            text: broker-3 is in sync nowhere, and may be up or down
            reading: state
            machines: [broker-3]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      stderr: |
        blanks.txt: Kafka, kafka-topics --describe: 2 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: broker-3 was down when the export was made; scenario 'as-found' starts with it down (blanks.txt:2)
        note: 1 broker is in sync nowhere and leads nothing, so it counts as down: 'kafka-broker-api-versions.sh' shows whether it answers (blanks.txt:2)
    # a session with its command line, which shows that the settings of brokers are missing
    - run: import zookeeper.txt
      exit: 0
      stdout: |
        # faultline import zookeeper.txt
        faultline: 1
        title: Kafka, from zookeeper.txt
        levels: [broker]

        topology: [broker-1, broker-2, broker-3]

        services:
          kafka:
            system: kafka
            survive: {writes: [broker], reads: [broker]} # default requirement
            shards:
              orders-0: [broker-1, broker-2, broker-3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-min-insync:
            text: zookeeper.txt lacks the brokers' min.insync.replicas, which is usually 2
            reading: value
            services: [kafka]
            else: {min_insync: 2}
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
      stderr: |
        zookeeper.txt: Kafka, kafka-topics --describe: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: 1 topic doesn't set min.insync.replicas, and this output lacks the brokers' setting: 1 is assumed; 'kafka-topics.sh --bootstrap-server HOST:9092 --describe' prints both (zookeeper.txt:2)
    # a reassignment file doesn't show which brokers are down, and the controllers don't either
    - run: can plan.txt drain broker-1
      exit: 1
      stdout: |
        no: can't tell whether broker-1 can be drained.

          Service  Quorum              Then      In doubt
          kafka    1 in sync, needs 1  no spare  (1)(2)

          unknown:   (1)  plan.txt lacks min.insync.replicas, which is usually 2
                     (2)  no output shows which Kafka machines are down
          risk:      (1)  if min_insync is 2, kafka would stop
                     (2)  if the others are down, kafka would stop
          find out:  (1)  run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
                          or, if you know better, add: --assume kafka-min-insync
                     (2)  run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
                          or, if you know better, add: --assume kafka-states
      stderr: |
        plan.txt:2:1: warning[FL099] machines of Kafka that were down can count as up; this shows their states: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
          |
        2 | {"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2],"log_dirs":["any","any"]}]}
          | ^
    - run: can plan.txt quorum.txt drain broker-1
      exit: 1
      stdout: |
        no: can't tell whether broker-1 can be drained.

          Service      Quorum              Then      In doubt
          controllers  2 up, needs 2       no spare  (2)
          kafka        1 in sync, needs 1  no spare  (1)(2)

          unknown:   (1)  plan.txt lacks min.insync.replicas, which is usually 2
                     (2)  quorum.txt doesn't show whether broker-1 and controller-100 follow the leader
          risk:      (1)  if min_insync is 2, kafka would stop
                     (2)  if the others are down, controllers would stop
          find out:  (1)  run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
                          or, if you know better, add: --assume kafka-min-insync
                     (2)  run:
                            kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
                          or, if you know better, add: --assume kafka-controller-states
      stderr: |
        plan.txt:2:1: warning[FL099] machines of Kafka that were down can count as up; this shows their states: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
          |
        2 | {"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2],"log_dirs":["any","any"]}]}
          | ^
    - run: can plan.txt brokers.txt drain broker-1
      exit: 1
      stdout: |
        no: can't tell whether broker-1 can be drained.

          Service  Quorum              Then      In doubt
          kafka    1 in sync, needs 1  no spare  (1)(2)

          unknown:   (1)  plan.txt lacks min.insync.replicas, which is usually 2
                     (2)  kafka needs a majority of controllers, which the exports don't show
          risk:      (1)  if min_insync is 2, kafka would stop
                     (2)  if they run on the same machines, they could lose their quorum
          find out:  (1)  run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
                          or, if you know better, add: --assume kafka-min-insync
                     (2)  run:
                            kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
                          or, if you know better, add: --assume kafka-controllers

- name: import-kafka-4
  fixture: import-kafka-4
  steps:
    # What the tools of Kafka 4.4.0 printed in the lab after 'kill n1'
    - run: import one-down.txt one-down-brokers.txt quorum.txt
      exit: 0
      stdout: |
        # faultline import one-down.txt one-down-brokers.txt quorum.txt
        faultline: 1
        title: Kafka, from one-down.txt, one-down-brokers.txt and quorum.txt
        levels: [rack, broker]

        topology:
          a: [broker-1]
          b: [broker-2]
          c: [broker-3, broker-4]

        services:
          controllers:
            system: kraft
            survive: {writes: [rack], reads: [rack], data: [rack]} # default requirement
            replicas: [broker-1, broker-2, broker-3]
          kafka-min1:                         # topics with min.insync.replicas=1
            system: kafka
            min_insync: 1
            needs: {controllers: freeze}
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              __consumer_offsets-0: [broker-3, broker-1, broker-2]
              audit-0: [broker-3, broker-1]
              audit-1: [broker-2, broker-4]
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            needs: {controllers: freeze}
            survive: {writes: [rack], reads: [rack], data: [rack]} # default requirement
            shards:
              orders-0: [broker-1, broker-2, broker-3]
              orders-1: [broker-2, broker-3, broker-1]
              orders-2: [broker-4, broker-1, broker-2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill broker-1

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-broker-1:
            text: broker-1 is up as a controller, but not as a broker
            reading: state
            machines: [broker-1]
            run: kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
      stderr: |
        one-down.txt: Kafka, kafka-topics --describe: 6 shards, 4 machines
        one-down-brokers.txt: Kafka, kafka-cluster list-endpoints: no more machines
        quorum.txt: Kafka, kafka-metadata-quorum describe: 1 shard, no machines
        note: broker-1 was down when the export was made; scenario 'as-found' starts with it down (one-down.txt:2)
        note: broker-1 is up as a controller, but not as a broker (quorum.txt:1)
    - run: import replication.txt one-down.txt
      exit: 0
      stdout: |
        # faultline import replication.txt one-down.txt
        faultline: 1
        title: Kafka, from replication.txt and one-down.txt
        levels: [broker]

        topology: [broker-1, broker-2, broker-3, broker-4]

        services:
          controllers:
            system: kraft
            survive: {writes: [broker], reads: [broker], data: [broker]} # default requirement
            replicas: [broker-1, broker-2, broker-3]
          kafka-min1:                         # topics with min.insync.replicas=1
            system: kafka
            min_insync: 1
            needs: {controllers: freeze}
            survive: {writes: [broker], reads: [broker]} # default requirement
            shards:
              __consumer_offsets-0: [broker-3, broker-1, broker-2]
              audit-0: [broker-3, broker-1]
              audit-1: [broker-2, broker-4]
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            needs: {controllers: freeze}
            survive: {writes: [broker], reads: [broker], data: [broker]} # default requirement
            shards:
              orders-0: [broker-1, broker-2, broker-3]
              orders-1: [broker-2, broker-3, broker-1]
              orders-2: [broker-4, broker-1, broker-2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill broker-1

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-broker-1:
            text: broker-1 is in sync nowhere, and may be up or down
            reading: state
            machines: [broker-1]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      stderr: |
        replication.txt: Kafka, kafka-metadata-quorum describe: 1 shard, 3 machines
        one-down.txt: Kafka, kafka-topics --describe: 6 shards, 1 machine
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: broker-1 was down when the export was made; scenario 'as-found' starts with it down (replication.txt:2)
        note: 1 broker is in sync nowhere and leads nothing, so it counts as down: 'kafka-broker-api-versions.sh' shows whether it answers (replication.txt:2)
    - run: check one-down.txt one-down-brokers.txt quorum.txt --quiet
      exit: 0
      stdout: |
        one-down.txt:2:9: warning[FL201] 'orders-0' stops if rack b fails
          = for: 3 partitions: orders-0, orders-1 and orders-2
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: broker-1
          = fix: bring back broker-1

        one-down.txt:8:9: warning[FL201] 'audit-0' stops if rack c fails
          = why: it has 0 of 2 replicas left, and needs 1 to write
                 only while something is down: broker-1
          = fix: bring back broker-1

        quorum.txt:7:25: warning[FL201] 'controllers' stops if rack b fails
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: broker-1
          = also stops: kafka-min2 and kafka-min1
          = fix: bring back broker-1

        quorum.txt:1:1: note[FL098] broker-1 is up as a controller, but not as a broker
          |
        1 | ClusterId:              KWo1m3PgRPeL-t8tFYfZjw
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: add the output of: kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
    # ... 'kill n4' then stopped the writes of orders-2, and nothing else
    - run: can one-down.txt one-down-brokers.txt quorum.txt drain broker-4
      exit: 1
      stdout: |
        no: broker-4 can't be drained. kafka-min2 would stop.

          Service                         Quorum              Then
          kafka-min2, partition orders-2  1 in sync, needs 2  READ-ONLY
          kafka-min1, partition audit-1   1 in sync, needs 1  no spare

          already down:  broker-1
          first:         bring back broker-1
    - run: watch --once two-down.txt two-down-brokers.txt quorum.txt
      exit: 1
      stdout: |
        already down: broker-1 and broker-4
        now: writes stop for 1 shard
        worst next failure: writes and reads stop for 5 shards if broker-2 fails; data is at risk for 2 shards if broker-2 fails

        two-down.txt:4:9: error[FL203] 'orders-2' accepts no writes already
          = why: it has 1 of 3 replicas left, and needs 2 to write
          = fix: bring back broker-1 and broker-4

        two-down.txt:2:9: warning[FL201] 'orders-0' stops if rack b fails
          = for: 3 partitions: orders-0, orders-1 and orders-2
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: broker-1 and broker-4
          = fix: bring back broker-1 and broker-4

        two-down.txt:8:9: warning[FL201] 'audit-0' stops if rack c fails
          = for: 2 partitions: audit-0 and audit-1
          = why: it has 0 of 2 replicas left, and needs 1 to write
                 only while something is down: broker-1 and broker-4
          = fix: bring back broker-1 and broker-4

        quorum.txt:7:25: warning[FL201] 'controllers' stops if rack b fails
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: broker-1 and broker-4
          = also stops: kafka-min2 and kafka-min1
          = fix: bring back broker-1 and broker-4

        two-down.txt:4:67: note[FL097] 1 partition has eligible leaders beyond its Isr (Elr), which count for nothing here
          |
        4 |     Topic: orders   Partition: 2    Leader: 2   Replicas: 4,1,2 Isr: 2  Elr: 4  LastKnownElr: 
          |                                                                              ^

        quorum.txt:1:1: note[FL098] broker-1 is up as a controller, but not as a broker
          |
        1 | ClusterId:              KWo1m3PgRPeL-t8tFYfZjw
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: add the output of: kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication

          If one fails  broker                rack
          controllers   DOWN                ✕ DOWN
          kafka-min1    DOWN, data offline  ✕ DOWN, data offline
          kafka-min2    DOWN, data offline  ✕ DOWN, data offline

          more:  faultline explain FL097 FL098
                 --verbose shows each finding in its file

        failed: 4 of 5 requirements are missed (1 other error, 5 warnings, 2 notes)
    # ... an eligible leader that is down
    - run: import two-down.txt two-down-brokers.txt quorum.txt
      exit: 0
      stdout: |
        # faultline import two-down.txt two-down-brokers.txt quorum.txt
        faultline: 1
        title: Kafka, from two-down.txt, two-down-brokers.txt and quorum.txt
        levels: [rack, broker]

        topology:
          a: [broker-1]
          b: [broker-2]
          c: [broker-3, broker-4]

        services:
          controllers:
            system: kraft
            survive: {writes: [rack], reads: [rack], data: [rack]} # default requirement
            replicas: [broker-1, broker-2, broker-3]
          kafka-min1:                         # topics with min.insync.replicas=1
            system: kafka
            min_insync: 1
            needs: {controllers: freeze}
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              __consumer_offsets-0: [broker-3, broker-1, broker-2]
              audit-0: [broker-3, broker-1]
              audit-1: [broker-4, broker-2]
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            needs: {controllers: freeze}
            survive: {writes: [rack], reads: [rack], data: [rack]} # default requirement
            shards:
              orders-0: [broker-1, broker-2, broker-3]
              orders-1: [broker-2, broker-3, broker-1]
              orders-2: [broker-4, broker-1, broker-2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill broker-1 broker-4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-skipped:
            text: 1 partition has eligible leaders beyond its Isr (Elr), which count for nothing here
            reading: none
          state-broker-1:
            text: broker-1 is up as a controller, but not as a broker
            reading: state
            machines: [broker-1]
            run: kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
      stderr: |
        two-down.txt: Kafka, kafka-topics --describe: 6 shards, 4 machines
        two-down-brokers.txt: Kafka, kafka-cluster list-endpoints: no more machines
        quorum.txt: Kafka, kafka-metadata-quorum describe: 1 shard, no machines
        note: broker-1, broker-4 were down when the export was made; scenario 'as-found' starts with them down (two-down.txt:2)
        note: 1 partition has eligible leaders beyond its Isr (Elr), which count for nothing here (two-down.txt:4)
        note: broker-1 is up as a controller, but not as a broker (quorum.txt:1)
    # a dynamic quorum, after 'add ctl c4', 'remove ctl c3' and 'kill c2'
    - run: import dynamic.txt
      exit: 0
      stdout: |
        # faultline import dynamic.txt
        faultline: 1
        title: Kafka, from dynamic.txt
        levels: [node]

        topology: [controller-4, controller-5, controller-7]

        services:
          controllers:
            system: kraft
            kraft_version: 1
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [controller-4, controller-5, controller-7]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-controller-states:
            text: dynamic.txt doesn't show whether controller-5 and controller-7 follow the leader
            reading: state
            machines: [controller-5, controller-7]
            run: kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
          kafka-controller-lag:
            text: a controller doesn't follow its leader, and dynamic.txt doesn't show which
            reading: more
            machines: [controller-4, controller-5, controller-7]
            run: kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
      stderr: |
        dynamic.txt: Kafka, kafka-metadata-quorum describe: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        warning: a controller doesn't follow its leader, and may be down: 'kafka-metadata-quorum.sh describe --replication' shows which one (dynamic.txt:6)
    - run: import dynamic-replication.txt
      exit: 0
      stdout: |
        # faultline import dynamic-replication.txt
        faultline: 1
        title: Kafka, from dynamic-replication.txt
        levels: [node]

        topology: [controller-4, controller-5, controller-6, controller-7]

        services:
          controllers:
            system: kraft
            kraft_version: 1
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [controller-4, controller-5, controller-6, controller-7]
      stderr: |
        dynamic-replication.txt: Kafka, kafka-metadata-quorum describe: 1 shard, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
    - run: can dynamic.txt drain controller-4
      exit: 1
      stdout: |
        no: can't tell whether controller-4 can be drained.

          Service      Quorum         Then      In doubt
          controllers  2 up, needs 2  no spare  (1)

          unknown:   (1)  dynamic.txt doesn't show whether controller-5 and controller-7 follow the leader
                     (2)  a controller doesn't follow its leader, and dynamic.txt doesn't show which
          risk:      (1)  if they are down, controllers is failing already, and would lose another replica
                     (2)  if a shard that isn't listed has no spare, it would stop
          find out:  (1)  run:
                            kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
                          or, if you know better, add: --assume kafka-controller-states
                     (2)  run:
                            kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
                          or, if you know better, add: --assume kafka-controller-lag
      stderr: |
        dynamic.txt:6:25: warning[FL099] a controller doesn't follow its leader, and may be down: 'kafka-metadata-quorum.sh describe --replication' shows which one
          |
        6 | MaxFollowerLagTimeMs:   30040
          |                         ^~~~~

- name: import-kafka-down
  fixture: import-kafka-down
  steps:
    # a broker that gets its first replica is up; the brokers' settings are in the listing, so nothing is assumed
    - run: import adding.txt --strict
      exit: 1
      stdout: |
        # faultline import adding.txt
        faultline: 1
        title: Kafka, from adding.txt
        levels: [broker]

        topology: [broker-1, broker-2, broker-3, broker-4]

        services:
          kafka:
            system: kafka
            survive: {writes: [broker], reads: [broker]} # default requirement
            shards:
              orders-0: [broker-1, broker-2, broker-3]
              orders-1: [broker-2, broker-3, broker-1]

        scenarios:
          as-found:                           # down at the time of the export
            - stop kafka/orders-1 broker-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-skipped:
            text: "1 replica is being added and not in sync yet: skipped"
            reading: none
      stderr: |
        adding.txt: Kafka, kafka-topics --describe: 2 shards, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: 1 of 6 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 1 replica is being added and not in sync yet: skipped (adding.txt:2)
    # part of the partitions: nothing is known about who is down
    - run: import lagging.txt
      exit: 0
      stdout: |
        # faultline import lagging.txt
        faultline: 1
        title: Kafka, from lagging.txt
        levels: [broker]

        topology: [broker-1, broker-2, broker-3]

        services:
          kafka:
            system: kafka
            survive: {writes: [broker], reads: [broker]} # default requirement
            shards:
              clicks-3: [broker-1, broker-2, broker-3]
              clicks-9: [broker-1, broker-3, broker-2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop kafka broker-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-partitions:
            text: lagging.txt has only some partitions
            reading: more
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
          kafka-min-insync:
            text: lagging.txt lacks min.insync.replicas, which is usually 2
            reading: value
            services: [kafka]
            else: {min_insync: 2}
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
          state-broker-3:
            text: no output has the state of broker-3
            reading: state
            machines: [broker-3]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      stderr: |
        lagging.txt: Kafka, kafka-topics --describe: 2 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: 2 of 6 replicas were up but not in sync, and are stopped in scenario 'as-found'
        warning: 1 topic has only some of its partitions here, as filters such as --under-replicated-partitions print it: 'kafka-topics.sh --describe' without filters prints all (lagging.txt:2)
        note: 1 topic comes without its parameters: min.insync.replicas=1 is assumed; 'kafka-topics.sh --describe' prints them
        warning: no output has the state of broker-3 (lagging.txt:2)
    # all partitions: broker 3 is in sync nowhere
    - run: import down.txt
      exit: 0
      stdout: |
        # faultline import down.txt
        faultline: 1
        title: Kafka, from down.txt
        levels: [broker]

        topology: [broker-1, broker-2, broker-3]

        services:
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]} # default requirement
            shards:
              orders-0: [broker-3, broker-1, broker-2]
              orders-1: [broker-2, broker-3, broker-1]

        scenarios:
          as-found:                           # down at the time of the export
            - kill broker-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-broker-3:
            text: broker-3 is in sync nowhere, and may be up or down
            reading: state
            machines: [broker-3]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      stderr: |
        down.txt: Kafka, kafka-topics --describe: 2 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: broker-3 was down when the export was made; scenario 'as-found' starts with it down (down.txt:2)
        note: 1 broker is in sync nowhere and leads nothing, so it counts as down: 'kafka-broker-api-versions.sh' shows whether it answers (down.txt:2)
    # broker 3 refused the login, so it answered
    - run: import down.txt brokers.txt
      exit: 0
      stdout: |
        # faultline import down.txt brokers.txt
        faultline: 1
        title: Kafka, from down.txt and brokers.txt
        levels: [rack, broker]

        topology:
          "hall a": [broker-1]
          "hall b": [broker-2, broker-3]

        services:
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]} # default requirement
            shards:
              orders-0: [broker-3, broker-1, broker-2]
              orders-1: [broker-2, broker-3, broker-1]

        scenarios:
          as-found:                           # down at the time of the export
            - stop kafka-min2 broker-3
      stderr: |
        down.txt: Kafka, kafka-topics --describe: 2 shards, 3 machines
        brokers.txt: Kafka, kafka-broker-api-versions: no more machines
        note: 2 of 6 replicas were up but not in sync, and are stopped in scenario 'as-found'
    - run: import endpoints.txt down.txt
      exit: 0
      stdout: |
        # faultline import endpoints.txt down.txt
        faultline: 1
        title: Kafka, from endpoints.txt and down.txt
        levels: [rack, broker]

        topology:
          hall-a: [broker-1]
          hall-b: [broker-2, broker-3]

        services:
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]} # default requirement
            shards:
              orders-0: [broker-3, broker-1, broker-2]
              orders-1: [broker-2, broker-3, broker-1]

        scenarios:
          as-found:                           # down at the time of the export
            - kill broker-3
      stderr: |
        endpoints.txt: Kafka, kafka-cluster list-endpoints: 3 machines
        down.txt: Kafka, kafka-topics --describe: 2 shards, no machines
        note: broker-3 was down when the export was made; scenario 'as-found' starts with it down (endpoints.txt:4)
    - run: import overrides.txt
      exit: 1
      stderr: |
        overrides.txt:1:8: error[FL091] these are topics without their partitions: 'kafka-topics.sh --bootstrap-server HOST:9092 --describe' prints both
          |
        1 | Topic: orders   TopicId: Zk3    PartitionCount: 2   ReplicationFactor: 3    Configs: min.insync.replicas=2
          |        ^~~~~~
    - run: import kcat.txt
      exit: 0
      stdout: |
        # faultline import kcat.txt
        faultline: 1
        title: Kafka, from kcat.txt
        levels: [broker]

        topology: [broker-1, broker-2, broker-3, broker-4]

        services:
          kafka:
            system: kafka
            survive: {writes: [broker], reads: [broker], min_replicas: 2} # default requirement
            shards:
              carts-0: [broker-3]
              orders-0: [broker-2, broker-3, broker-1]
              orders-1: [broker-3, broker-1, broker-4]

        scenarios:
          as-found:                           # down at the time of the export
            - stop kafka/orders-1 broker-4
            - kill broker-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-min-insync:
            text: kcat.txt lacks min.insync.replicas, which is usually 2
            reading: value
            services: [kafka]
            else: {min_insync: 2}
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
      stderr: |
        kcat.txt: Kafka, kcat -L: 3 shards, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: broker-3 was down when the export was made; scenario 'as-found' starts with it down (kcat.txt:9)
        note: 1 of 7 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 2 topics come without their parameters: min.insync.replicas=1 is assumed; 'kafka-topics.sh --describe' prints them (kcat.txt:8)
    - run: import replication.txt
      exit: 0
      stdout: |
        # faultline import replication.txt
        faultline: 1
        title: Kafka, from replication.txt
        levels: [node]

        topology: [controller-3001, controller-3002, controller-3003]

        services:
          controllers:
            system: kraft
            kraft_version: 1
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [controller-3001, controller-3002, controller-3003]
      stderr: |
        replication.txt: Kafka, kafka-metadata-quorum describe: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
    - run: import offsets.txt
      exit: 1
      stderr: |
        offsets.txt:2:1: error[FL091] this has no replicas with their leaders: 'kafka-topics.sh --bootstrap-server HOST:9092 --describe' prints them
          |
        2 | GROUP           TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID     HOST ...
          | ^
          = fix: 'faultline import --how kafka' shows what to run
    - run: import logdirs.txt
      exit: 1
      stderr: |
        logdirs.txt:3:1: error[FL091] this has no replicas with their leaders: 'kafka-topics.sh --bootstrap-server HOST:9092 --describe' prints them
          |
        3 | {"version":1,"brokers":[{"broker":1,"logDirs":[{"partitions":[{"partition":"orders-0","size":12,"offsetLag":0,"i...
          | ^
          = fix: 'faultline import --how kafka' shows what to run

- name: kafka-healthy-observers-are-up
  why: "Observers are never in the in-sync set, and 'Offline:' is empty: nobody is down."
  files:
    topics.txt: |
      Topic: ledger	PartitionCount: 1	ReplicationFactor: 4	Configs: min.insync.replicas=1,confluent.placement.constraints={"version":1,"replicas":[{"count":2,"constraints":{"rack":"north"}}],"observers":[{"count":2,"constraints":{"rack":"south"}}]}
      	Topic: ledger	Partition: 0	Leader: 11	Replicas: 11,12,21,22	Isr: 11,12	Offline: 	Observers: 21,22
  steps:
    - run: import topics.txt
      exit: 0
    - run: import topics.txt -o out.yaml
      exit: 0
    - run: sql out.yaml "SELECT name FROM scenarios WHERE name = 'as-found'" --format json
      exit: 0
      json: {rows: []}

- name: kafka-healthy-observers-with-brokers
  why: 'Neighbor: with the list of brokers, nobody is down.'
  files:
    topics.txt: |
      Topic: ledger	PartitionCount: 1	ReplicationFactor: 4	Configs: min.insync.replicas=1,confluent.placement.constraints={"version":1,"replicas":[{"count":2,"constraints":{"rack":"north"}}],"observers":[{"count":2,"constraints":{"rack":"south"}}]}
      	Topic: ledger	Partition: 0	Leader: 11	Replicas: 11,12,21,22	Isr: 11,12	Offline: 	Observers: 21,22
    brokers.txt: |
      k11.example.net:9092 (id: 11 rack: north) -> (
      	Produce(0): 0 to 9 [usable: 9],
      	Fetch(1): 0 to 13 [usable: 13]
      )
      k12.example.net:9092 (id: 12 rack: north) -> (
      	Produce(0): 0 to 9 [usable: 9],
      	Fetch(1): 0 to 13 [usable: 13]
      )
      k21.example.net:9092 (id: 21 rack: south) -> (
      	Produce(0): 0 to 9 [usable: 9],
      	Fetch(1): 0 to 13 [usable: 13]
      )
      k22.example.net:9092 (id: 22 rack: south) -> (
      	Produce(0): 0 to 9 [usable: 9],
      	Fetch(1): 0 to 13 [usable: 13]
      )
  steps:
    - run: import topics.txt brokers.txt
      exit: 0
    - run: import topics.txt brokers.txt -o out.yaml
      exit: 0
    - run: sql out.yaml "SELECT name FROM scenarios WHERE name = 'as-found'" --format json
      exit: 0
      json: {rows: []}
