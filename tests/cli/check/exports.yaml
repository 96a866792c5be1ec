- name: as-found
  why: a placement file is checked with everything up, and says what is left out
  fixture: as-found
  steps:
    - run: check input.yaml
      exit: 0
      stdout: |
        input.yaml:14:3: note[FL416] the outage in the scenario 'as-found' is not part of this check
           |
        14 |   as-found:
           |   ^~~~~~~~
           = why: writes stop for 1 shard
           = fix: to check this state, run: faultline check input.yaml --after as-found
           = or: remove the scenario once it is history

          If one fails  broker        az
          orders        pauses 9 s  ✓ pauses 9 s

          assumes:  orders always has a majority of controllers
          more:     faultline explain FL416
                    --verbose shows how to verify the assumptions

        passed: 1 requirement is met (1 note)
      stderr: |
        faultline: input.yaml: this ignores the scenario 'as-found' (down: b2 and b3); to start from there, add --after as-found
    - run: check input.yaml --format json
      exit: 0
      stdout: |
        {"faultline": 1, "files": [
          {"file": "input.yaml", "diagnostics": [
            {"code": "FL420", "severity": "note", "line": 6, "column": 3, "service": "orders", "message": "a dependency of 'orders' is not checked", "details": ["it depends on a majority of controllers, which the file lacks"], "hint": "add them with the system kraft, and needs: {controllers: freeze}"},
            {"code": "FL416", "severity": "note", "line": 14, "column": 3, "message": "the outage in the scenario 'as-found' is not part of this check", "details": ["writes stop for 1 shard"], "hint": "to check this state, run: faultline check input.yaml --after as-found", "alternative": "remove the scenario once it is history"}], "services": [
            {"name": "orders", "groups": 2, "tolerance": {"writes": {"az": 1, "broker": 1}, "reads": {"az": 2, "broker": 2}, "data": {"az": 2, "broker": 2}}}]}], "summary": {"errors": 0, "warnings": 0, "notes": 2}}
      stderr: |
        faultline: input.yaml: this ignores the scenario 'as-found' (down: b2 and b3); to start from there, add --after as-found
    - run: check input.yaml --ignore FL416 --quiet
      exit: 0
      stdout: ''
    - run: check input.yaml --after as-found --quiet
      exit: 1
      stdout: |
        input.yaml: checked after 'as-found'

        input.yaml:9:15: error[FL201] 'orders-0' stops if za fails
        input.yaml:9:15: error[FL202] 'orders-0' loses its data if za fails
          |
        9 |     survive: [az]
          |               ^~
          = why: it has 0 of 3 replicas left, and needs 2 to write
                 no copy of the data is up, and there is no backup
          = fix: bring back broker b2 and broker b3

        input.yaml:8:17: error[FL203] 'orders-0' accepts no writes already
          |
        8 |     min_insync: 2
          |                 ^
          = why: it has 1 of 3 replicas left, and needs 2 to write
          = fix: bring back broker b2 and broker b3
    - run: check input.yaml --after "as-found then next" --quiet
      exit: 1
      stdout: |
        input.yaml: checked after 'as-found then next'

        input.yaml:9:15: error[FL201] 'orders-0' stops if za fails
        input.yaml:9:15: error[FL202] 'orders-0' loses its data if za fails
          |
        9 |     survive: [az]
          |               ^~
          = for: 2 partitions: orders-0 and orders-1
          = why: it has 0 of 3 replicas left, and needs 2 to write
                 no copy of the data is up, and there is no backup
          = fix: bring back broker b4, broker b2, broker b5 and broker b3

        input.yaml:8:17: error[FL203] 'orders-0' accepts no writes already
          |
        8 |     min_insync: 2
          |                 ^
          = why: it has 1 of 3 replicas left, and needs 2 to write
          = fix: bring back broker b4, broker b2, broker b5 and broker b3
    - run: batches input.yaml
      exit: 0
      stdout: |
        1 of 4 brokers can be drained, in 1 batch.

          Batch  Brokers  Without a spare
          1      b4       -

          already down:  b2 and b3 (scenario 'as-found')
          why:           the plan is cautious, because something is unknown
          unknown:       orders needs a majority of controllers, which the file lacks
          find out:      run:
                           kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
                         or add them with the system kraft, and needs: {controllers: freeze}
                         or, if you know better, add: --assume kafka-controllers
          never:         b1         orders would stop
                         b5 and b6  for any one of them, can't tell whether it is safe
    - run: batches input.yaml --after heal
      exit: 0
      stdout: |
        All 6 brokers can be drained, in 3 batches.

          Batch  Brokers    Without a spare
          1      all of zb  orders
          2      all of za  orders
          3      all of zc  orders

          then:  let the replicas of each batch catch up before the next one
    - run: batches input.yaml --after "heal then kill b6"
      exit: 0
      stdout: |
        2 of 5 brokers can be drained, in 1 batch.

          Batch  Brokers  Without a spare
          1      b4, b3   orders

          why:       the plan is cautious, because something is unknown
          unknown:   orders needs a majority of controllers, which the file lacks
          find out:  run:
                       kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
                     or add them with the system kraft, and needs: {controllers: freeze}
                     or, if you know better, add: --assume kafka-controllers
          never:     b1 and b5  for any one of them, orders would stop
                     b2         can't tell whether it is safe
    - run: batches input.yaml --after "kill b6"
      exit: 0
      stdout: |
        1 of 3 brokers can be drained, in 1 batch.

          Batch  Brokers  Without a spare
          1      b4       -

          already down:  b2 and b3 (scenario 'as-found')
          never:         b1 and b5  for any one of them, orders would stop
    - run: suggest input.yaml
      exit: 0
      stdout: |
        fixable: moving 2 replicas meets all requirements.

          Service  Shard     Move
          orders   orders-0  b3 to b6, b2 to b5

          already down:  b2 and b3 (scenario 'as-found')
    - run: suggest input.yaml --after heal
      exit: 0
      stdout: |
        nothing to move: all requirements are met.
    - run: suggest input.yaml --format csv
      exit: 0
      stdout: |
        service,group,from,to,down
        orders,orders-0,/zc/b3,/zc/b6,1
        orders,orders-0,/zb/b2,/zb/b5,1
    - run: worst input.yaml --level broker --top 1
      exit: 0
      stdout: |
        no outage: no single failure stops a service or risks data.

          pauses:  orders  9 s if b3 fails
      stderr: |
        faultline: input.yaml: this ignores the scenario 'as-found' (down: b2 and b3); to start from there, add --after as-found
    - run: whatif --verbose input.yaml drain b1 --fail-on outage
      exit: 1
      stdout: |
        outage: as found, orders stops.

          Service   Quorum              Now        Data  RPO  RTO
          orders-0  1 in sync, needs 2  READ-ONLY  safe  0    unbounded
          orders-1  3 in sync, needs 2  running    safe  0    0

          why:      orders-0  only 1 of the 2 in-sync replicas needed to write is available
                              reads continue
          way out:  orders-0  bring back b2 or b3
                              or lower its quorum (new writes have fewer copies)

        outage: if b1 is drained, orders stops.

          Service   Quorum              Now       Data  RPO  RTO        In doubt
          orders-0  0 in sync, needs 2  DOWN      safe  0    unbounded  yes
          orders-1  2 in sync, needs 2  no spare  safe  0    0          yes

          why:       orders-0  none of the 2 in-sync replicas needed to write is available
                               no in-sync replica is available to read
                     orders-1  2 of 3 replicas are up
                               losing one more can cause an outage
          unknown:   orders needs a majority of controllers, which the file lacks
          risk:      if they run on the same machines, the result is worse
          find out:  run:
                       kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
                     or add them with the system kraft, and needs: {controllers: freeze}
                     or, if you know better, add: --assume kafka-controllers
          way out:   orders-0  bring back b1, b2 and b3
      stderr: |
        faultline: step 1 kills what was down in the scenario 'as-found'; begin with 'heal' for everything up
    - run: whatif --verbose input.yaml as-found then drain b1 --fail-on outage
      exit: 1
      stdout: |
        outage: as found, orders stops.

          Service   Quorum              Now        Data  RPO  RTO
          orders-0  1 in sync, needs 2  READ-ONLY  safe  0    unbounded
          orders-1  3 in sync, needs 2  running    safe  0    0

          why:      orders-0  only 1 of the 2 in-sync replicas needed to write is available
                              reads continue
          way out:  orders-0  bring back b2 or b3
                              or lower its quorum (new writes have fewer copies)

        outage: if b1 is drained, orders stops.

          Service   Quorum              Now       Data  RPO  RTO        In doubt
          orders-0  0 in sync, needs 2  DOWN      safe  0    unbounded  yes
          orders-1  2 in sync, needs 2  no spare  safe  0    0          yes

          why:       orders-0  none of the 2 in-sync replicas needed to write is available
                               no in-sync replica is available to read
                     orders-1  2 of 3 replicas are up
                               losing one more can cause an outage
          unknown:   orders needs a majority of controllers, which the file lacks
          risk:      if they run on the same machines, the result is worse
          find out:  run:
                       kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
                     or add them with the system kraft, and needs: {controllers: freeze}
                     or, if you know better, add: --assume kafka-controllers
          way out:   orders-0  bring back b1, b2 and b3
      stderr: |
        faultline: step 1 kills what was down in the scenario 'as-found'; begin with 'heal' for everything up
    - run: render input.yaml --size 80x12
      exit: 0
      stdout: |2
         input.yaml (simulation)                       Replicas  Map  Shards  Timeline
          OUTAGE   orders stops.  b2 and b3 failed.
                       za       zb       zc       Quorum           Now
         orders (2) ?  ★ b1     ◒ b2,b5  ◒ b3,b6  1 up, needs 2    READ-ONLY in 1 of 2
         would stop    0*       0        0        services if that AZ fails

         ★ leader  ◒ some are down  (2) = 2 shards  ? in doubt
         * data or requests at risk
         ─ Now ──────────────────────────────────────────────── 7 more lines: press 3 ─
         orders-0   1 up, needs 2  way out: bring back b2 or b3
         ─ start › kill b2 b3 ─────────────────────────────────────────────────────────
         ←↑↓→ choose   K kill za   u undo   Enter zoom in   Tab view   ? help   q quit
    - run: whatif --verbose input.yaml heal then drain b1 --fail-on outage
      exit: 0
      stdout: |
        at risk: if b1 is drained, orders has no spare.

          Service               Quorum              Now       Data  RPO  RTO
          orders, 2 partitions  2 in sync, needs 2  no spare  safe  0    0

          why:      2 of 3 replicas are up
                    losing one more can cause an outage
          assumes:  orders keeps a majority of controllers
                    add them with the system kraft, and needs: {controllers: freeze}
    - run: whatif --verbose input.yaml --scenario next
      exit: 0
      stdout: |
        ok: if b4 is drained, orders keeps running.

          Service               Quorum              Now      Data  RPO  RTO
          orders, 2 partitions  3 in sync, needs 2  running  safe  0    0

        at risk: if b5 is drained, orders has no spare.

          Service   Quorum              Now       Data  RPO  RTO
          orders-1  2 in sync, needs 2  no spare  safe  0    0
          orders-0  3 in sync, needs 2  running   safe  0    0

          why:  orders-1  2 of 3 replicas are up
                          losing one more can cause an outage
      stderr: |
        faultline: input.yaml: this ignores the scenario 'as-found' (down: b2 and b3); to start from there, name your scenario as an action, without --scenario
    - run: worst input.yaml --level broker --top 1 --after "kill b6"
      exit: 0
      stdout: |
        worst: if b1 fails, 1 of 2 shards stops.

          Level   Failure  Stops              Data at risk
          broker  b1       1 shard of orders  -

          more:  'faultline whatif' shows the causes of each, and how to recover
      stderr: |
        faultline: input.yaml: this ignores the scenario 'as-found' (down: b2 and b3); to start from there, begin --after with 'as-found then'
    - run: compare input.yaml
      exit: 0
      stdout: |
        Every service survives the failure of any one AZ.

          Service  Runs in  Survives  RTO  RPO  Latency
          orders     3 AZs      1 AZ  9 s    0   1.5 ms

          Service  Worst AZ  If it fails
          orders   za        pauses: detect 9 s

          assumes:  round trips of 1.5 ms between AZs, as no 'rtt' is set
          terms:    a service survives if its writes resume automatically
                    RTO is the time without writes after the worst AZ failure
                    RPO is what it can lose: the lag of a copy, or age of a backup
                    latency is what replication adds to a write
          source:   recovery times: the file, or else the defaults of each system
          more:     --level broker compares smaller failures
      stderr: |
        faultline: input.yaml: this ignores the scenario 'as-found' (down: b2 and b3); to start from there, add --after as-found
    - run: diff input.yaml input.yaml
      exit: 0
      stdout: |
        input.yaml has no relevant differences from input.yaml
      stderr: |
        faultline: input.yaml: this ignores the scenario 'as-found' (down: b2 and b3)

- name: exports-with-all-up
  why: broker 3 is down, and only then does a failure overload a machine
  fixture: exports-with-all-up
  steps:
    - run: check topics.txt brokers.txt --load 60% --quiet --select FL314
      exit: 0
      stdout: |
        topics.txt:1:8: warning[FL314] broker-2 would run at 180% of capacity if r1 fails
          |
        1 | Topic: t    TopicId: x  PartitionCount: 6   ReplicationFactor: 3    Configs: min.insync.replicas=2
          |        ^
          = why: it runs at 60% now, and the limit is 100%
                 only while something is down: broker-3
          = fix: bring back what is down, or add machines
    - run: suggest topics.txt brokers.txt --load 60% --leaders
      exit: 0
      stdout: |
        nothing to change: no single failure in 'survive' overloads a machine.
      stderr: |
        faultline: topics.txt brokers.txt: this ignores the state in the exports (down: broker-3)
    - run: compare topics.txt brokers.txt
      exit: 0
      stdout: |
        None of your services survives every rack failure.

          Service     Runs in  Survives           RTO  RPO  Latency
          kafka-min2  3 racks      none  until repair    0   500 us

          Service     Worst rack  If it fails
          kafka-min2  r1          stops: 1 of 3 replicas left, needs 2

          assumes:  round trips of 500 us between racks, as no 'rtt' is set
          terms:    a service survives if its writes resume automatically
                    RTO is the time without writes after the worst rack failure
                    RPO is what it can lose: the lag of a copy, or age of a backup
                    latency is what replication adds to a write
      stderr: |
        already down: broker-3
        now: all shards accept writes and reads
        worst next failure: writes stop for 6 shards if broker-1 fails

- name: from-changed-exports
  fixture: from-changed-exports
  steps:
    # no export shows which members are down, or only one of the topology does
    - run: can no-states.yaml drain n1
      exit: 1
      stdout: |
        no: can't tell whether n1 can be drained.

          Service  Quorum         Then      In doubt
          etcd     2 up, needs 2  no spare  yes

          unknown:   no output shows which etcd machines are down
          risk:      if the others are down, etcd is failing already, and would lose another replica
          find out:  run: etcdctl endpoint status --cluster -w json
                     or, if you know better, add: --assume etcd-states
    - run: check no-states.yaml --quiet --select FL099 --fail-on warning
      exit: 0
      stdout: |
        no-states.yaml:8:13: note[FL099] machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json
          |
        8 |       from: {file: members.json}
          |             ^
          --> members.json:1:1
          |
        1 | {"header":{"cluster_id":13170656399698060378,"member_id":8554004114502744496,"raft_term":3},"members":[{"ID":137...
          | - here
    - run: check states.yaml --quiet --select FL099
      exit: 0
      stdout: ''
    # the cluster replicates in another way now; no export shows whether it is strict
    - run: check systems.yaml --quiet --select FL096
      exit: 0
      stdout: |
        systems.yaml:4:3: warning[FL096] 'system' is postgres-patroni-sync, but postgres-patroni in the export
          |
        4 |   was-sync: {system: postgres-patroni-sync, replicas: {from: {file: async.json}}}
          |   ^~~~~~~~
          --> async.json:2:1
          |
        2 | {"name": "a1", "host": "a1", "role": "leader", "state": "running", "api_url": "x"},
          | - shown here

        systems.yaml:5:3: warning[FL096] 'system' is postgres-patroni, but postgres-patroni-sync in the export
          |
        5 |   was-async: {system: postgres-patroni, replicas: {from: {file: sync.json}}}
          |   ^~~~~~~~~
          --> sync.json:2:1
          |
        2 | {"name": "a1", "host": "a1", "role": "leader", "state": "running", "api_url": "x"},
          | - shown here
    # other ways to run the same product
    - run: check postgres.yaml group.yaml sentinel.yaml --format gcc --select FL096
      exit: 0
      stdout: |
        postgres.yaml:4:3: warning: 'system' is postgres-patroni-sync, but primary-standby in the export [FL096]
        postgres.txt:1:1: note: shown here
        group.yaml:4:3: warning: 'system' is mysql-semisync, but mysql-group-replication in the export [FL096]
        group.txt:1:1: note: shown here
        sentinel.yaml:4:3: warning: 'system' is redis-cluster, but redis-sentinel in the export [FL096]
        sentinel.json:1:405: note: shown here
      stderr: |
        faultline: sentinel.yaml: this ignores the scenario 'as-found' (down: 10.9.0.4); to start from there, add --after as-found

- name: from-kafka
  fixture: from-kafka
  steps:
    - run: check cluster.yaml
      exit: 0
      stdout: |
        cluster.yaml:8:15: note[FL422] can't tell whether 'orders-0' survives 'az'
          |
        8 |     survive: [az]
          |               ^~
          = for: 2 partitions: orders-0 and orders-1
          = why: the az of broker-3 is unknown
          = fix: add their locations to the topology, or import them with --topology

          If one fails  broker        az          region
          orders        pauses 9 s  ? pauses 9 s  DOWN, data offline

          more:  faultline explain FL422

        can't tell: 1 requirement is in doubt (1 note, 3 suppressed)
      stderr: |
        faultline: cluster.yaml: this ignores the scenario 'as-found' (down: broker-3); to start from there, add --after as-found
    - run: whatif --verbose cluster.yaml --scenario as-found
      exit: 0
      stdout: |
        at risk: if broker-3 fails, orders has no spare.

          Service               Quorum              Now       Data  RPO  RTO
          orders, 2 partitions  2 in sync, needs 2  no spare  safe  0    9 s

          why:      2 of 3 replicas are up
                    losing one more can cause an outage
          pauses:   9 s
                    detect 9 s
          assumes:  orders keeps a majority of controllers
                    to check, run:
                      kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
    - run: sql cluster.yaml "SELECT name, replicas, status, line, file FROM grps"
      exit: 0
      stdout: |
        name      replicas  status  line  file
        --------  --------  ------  ----  ------------
        orders-0         3  ok        10  cluster.yaml
        orders-1         3  ok        10  cluster.yaml
      stderr: |
        faultline: cluster.yaml: this ignores the scenario 'as-found' (down: broker-3); to start from there, add --after as-found
    - run: check by-hand.yaml
      exit: 0
      stdout: |
        by-hand.yaml:7:3: warning[FL096] 'min_insync' is 1 by default, but 2 in the export
          |
        7 |   orders:
          |   ^~~~~~
          --> topics.txt:1:8
          |
        1 | Topic: orders   TopicId: 4Vn1wZ7rTfm0bqkXo2pQ8g PartitionCount: 2   ReplicationFactor: 3    Configs: cleanup.policy=com...
          |        ------ set here

        by-hand.yaml:9:15: warning[FL430] can't tell whether 'orders' survives 'dc'
          = why: 'min_insync' is 1 by default, but 2 in the export
                 if min_insync is 2, orders can stop
          = fix: set 'min_insync' in the file

        by-hand.yaml:9:15: warning[FL430] can't tell whether 'orders' survives 'dc'
          = why: orders needs a majority of controllers, which the file lacks
                 if they run on the same machines, orders can stop
          = fix: add them with the system kraft, and needs: {controllers: freeze}

          If one fails    node          dc
          orders        ? pauses 9 s  ? pauses 9 s

          unknown:  'min_insync' is 1 by default, but 2 in the export
          assumes:  orders has all replicas in sync before a failure
          more:     faultline explain FL096 FL430
                    --verbose shows how to verify the assumptions

        can't tell: 1 requirement is in doubt (3 warnings)
      stderr: |
        faultline: by-hand.yaml: this ignores the scenario 'as-found' (down: b3); to start from there, add --after as-found
    - run: check wrong.yaml
      exit: 1
      stdout: |
        wrong.yaml:7:22: error[FL023] 'from' requires 'file', the exported file
          |
        7 |   no-file: {groups: {from: {kind: kafka}}}
          |                      ^~~~

        wrong.yaml:8:53: error[FL043] unknown export kind 'kaffka'
          |
        8 |   no-kind: {groups: {from: {file: topics.txt, kind: kaffka}}}
          |                                                     ^~~~~~
          = fix: did you mean 'kafka'?

        wrong.yaml:9:42: error[FL090] this is not in a supported export format
          |
        9 |   not-recognised: {groups: {from: {file: secret.txt}}}
          |                                          ^~~~~~~~~~
          = fix: 'faultline import' lists the kinds, 'faultline import --how KIND' what to run

        wrong.yaml:10:37: error[FL080] '/etc/passwd' can't be read: paths are relative to the file that contains them
           |
        10 |   outside: {replicas: {from: {file: /etc/passwd}}}
           |                                     ^~~~~~~~~~~

        wrong.yaml:11:30: error[FL063] the exports contain more than one shard
           |
        11 |   several: {replicas: {from: {file: topics.txt, names: b1}}}
           |                              ^
           = fix: use 'shards: {from: ...}' to import all, or select one with 'only' or 'service'

        wrong.yaml:12:70: error[FL060] the export has no service 'orders'
           |
        12 |   no-service: {groups: {from: {file: topics.txt, names: b1, service: orders}}}
           |                                                                      ^~~~~~
           = fix: its first service is 'kafka-min2'

        wrong.yaml:13:50: error[FL020] 'levels' is valid only for the topology
           |
        13 |   wrong-keys: {groups: {from: {file: topics.txt, levels: {rack: rack}}}}
           |                                                  ^~~~~~

        wrong.yaml:14:34: error[FL090] this is not an export of the kind 'csv:table'
           |
        14 |   forced: {groups: {from: {file: secret.txt, kind: "csv:table"}}}
           |                                  ^~~~~~~~~~
           = fix: 'faultline import' lists the kinds, 'faultline import --how KIND' what to run

        wrong.yaml:15:35: error[FL090] this begins as JSON does, and is none
           |
        15 |   no-json: {groups: {from: {file: token.txt}}}
           |                                   ^~~~~~~~~
           = fix: 'faultline import' lists the kinds, 'faultline import --how KIND' what to run

        wrong.yaml:16:30: error[FL080] '../from-kafka/topics.txt' can't be read: '..' is not allowed: the file must be in this directory or below it
           |
        16 |   up: {groups: {from: {file: ../from-kafka/topics.txt}}}
           |                              ^~~~~~~~~~~~~~~~~~~~~~~~

        topics.txt:2:49: error[FL094] 'broker-3' matches no domain or several domains in the topology
          |
        2 |     Topic: orders   Partition: 0    Leader: 2   Replicas: 3,2,1 Isr: 2,1    Elr:    LastKnownElr: 
          |                                                           ^
          --> wrong.yaml:6:39
          |
        6 |   not-named: {system: kafka, groups: {from: {file: topics.txt}}}
          |                                       ---- imported here
          = fix: add it to the topology, or map its name with 'names: "b{}"'

        topics.txt:2:51: error[FL094] 'broker-2' matches no domain or several domains in the topology
          |
        2 |     Topic: orders   Partition: 0    Leader: 2   Replicas: 3,2,1 Isr: 2,1    Elr:    LastKnownElr: 
          |                                                             ^
          --> wrong.yaml:6:39
          |
        6 |   not-named: {system: kafka, groups: {from: {file: topics.txt}}}
          |                                       ---- imported here
          = fix: add it to the topology, or map its name with 'names: "b{}"'

        topics.txt:2:53: error[FL094] 'broker-1' matches no domain or several domains in the topology
          |
        2 |     Topic: orders   Partition: 0    Leader: 2   Replicas: 3,2,1 Isr: 2,1    Elr:    LastKnownElr: 
          |                                                               ^
          --> wrong.yaml:6:39
          |
        6 |   not-named: {system: kafka, groups: {from: {file: topics.txt}}}
          |                                       ---- imported here
          = fix: add it to the topology, or map its name with 'names: "b{}"'

        wrong.yaml:6:3: warning[FL096] 'min_insync' is 1 by default, but 2 in the export
          |
        6 |   not-named: {system: kafka, groups: {from: {file: topics.txt}}}
          |   ^~~~~~~~~
          --> topics.txt:1:8
          |
        1 | Topic: orders   TopicId: 4Vn1wZ7rTfm0bqkXo2pQ8g PartitionCount: 2   ReplicationFactor: 3    Configs: cleanup.policy=com...
          |        ------ set here

          more:  faultline explain FL020 FL023 FL043 FL060

        failed: 13 errors (1 warning)
    - run: check levels.yaml
      exit: 1
      stdout: |
        levels.yaml:3:12: error[FL082] the exports use the levels region, az and broker, not az and broker
          |
        3 | topology: {from: {file: brokers.txt}}
          |            ^~~~
          |
        2 | levels: [az, broker]
          |         - these
          = fix: remove 'levels' to use the levels from the exports, or map their labels in 'from': 'levels: {rack: LABEL}'

        levels.yaml:3:12: note[FL098] racks have the names of cloud zones, and are imported as zones; 'levels: {rack: rack}' keeps racks
          |
        3 | topology: {from: {file: brokers.txt}}
          |            ^~~~

          more:  faultline explain FL082 FL098

        failed: 1 error (1 note)
    - run: check by-hand.yaml --ignore FL096,FL408
      exit: 0
      stdout: |
        by-hand.yaml:9:15: warning[FL430] can't tell whether 'orders' survives 'dc'
          |
        9 |     survive: [dc]
          |               ^~
          = why: 'min_insync' is 1 by default, but 2 in the export
                 if min_insync is 2, orders can stop
          = fix: set 'min_insync' in the file

        by-hand.yaml:9:15: warning[FL430] can't tell whether 'orders' survives 'dc'
          |
        9 |     survive: [dc]
          |               ^~
          = why: orders needs a majority of controllers, which the file lacks
                 if they run on the same machines, orders can stop
          = fix: add them with the system kraft, and needs: {controllers: freeze}

          If one fails    node          dc
          orders        ? pauses 9 s  ? pauses 9 s

          unknown:  'min_insync' is 1 by default, but 2 in the export
          more:     faultline explain FL430

        can't tell: 1 requirement is in doubt (2 warnings)
      stderr: |
        faultline: by-hand.yaml: this ignores the scenario 'as-found' (down: b3); to start from there, add --after as-found
    - run: import topics.txt brokers.txt --refer --only 'orders-*'
      exit: 0
      stdout: |
        # faultline import topics.txt brokers.txt --only 'orders-*' --refer
        faultline: 1
        title: Kafka, from topics.txt and brokers.txt
        levels: [region, az, broker]

        topology:
          from:
            file: [topics.txt, brokers.txt]

        services:
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker], min_replicas: 2} # default requirement
            shards:
              from:
                file: [topics.txt, brokers.txt]
                only: [orders-*]
      stderr: |
        topics.txt: Kafka, kafka-topics --describe: 2 shards, 3 machines
        brokers.txt: Kafka, kafka-broker-api-versions: no more machines
        note: broker-3 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: broker-3 was down when the export was made; scenario 'as-found' starts with it down (topics.txt:2)
        note: racks have the names of cloud zones, and are imported as zones; '--level rack=rack' keeps racks
    - run: import topics.txt --refer --per topic
      exit: 2
      stderr: |
        faultline import: --refer can't be used with --per
        try 'faultline import --help'
    - run: import ../import-kafka/topics.txt --refer
      exit: 2
      stderr: |
        faultline import: '../import-kafka/topics.txt' must be in the directory of the output file or below it
    # as --refer writes it, with a plan in place of the topics
    - run: import topics.txt brokers.txt --refer
      exit: 0
      stdout: |
        # faultline import topics.txt brokers.txt --refer
        faultline: 1
        title: Kafka, from topics.txt and brokers.txt
        levels: [region, az, broker]

        topology:
          from:
            file: [topics.txt, brokers.txt]

        services:
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker], min_replicas: 2} # default requirement
            shards:
              from:
                file: [topics.txt, brokers.txt]
      stderr: |
        topics.txt: Kafka, kafka-topics --describe: 2 shards, 3 machines
        brokers.txt: Kafka, kafka-broker-api-versions: no more machines
        note: broker-3 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: broker-3 was down when the export was made; scenario 'as-found' starts with it down (topics.txt:2)
        note: racks have the names of cloud zones, and are imported as zones; '--level rack=rack' keeps racks
    - run: check replaced.yaml
      exit: 0
      stdout: |
        replaced.yaml:3:3: note[FL098] broker-3 is in 'unknown': not all of the location is known
          |
        3 |   from:
          |   ^~~~

        replaced.yaml:3:3: note[FL098] broker-3 was down when the export was made; scenario 'as-found' starts with it down
          |
        3 |   from:
          |   ^~~~
          --> plan.json:1:78
          |
        1 | ...topic":"orders","partition":0,"replicas":[1,2]},{"topic":"orders","partition":1,"replicas":[1,3,2]}]}
          |                                                    - here

        replaced.yaml:3:3: note[FL098] racks have the names of cloud zones, and are imported as zones; 'levels: {rack: rack}' keeps racks
          |
        3 |   from:
          |   ^~~~

        replaced.yaml: no requirements are set. Single points of failure:
          broker-1 stops kafka-min2
          broker-2 stops kafka-min2
          = fix: add 'survive: [az]' to each service that must outlive the failure of one az

          If one fails  broker     az         region
          kafka-min2    READ-ONLY  READ-ONLY  DOWN, data offline

          more:  faultline explain FL098

        passed: no requirements are set (3 notes)
      stderr: |
        faultline: replaced.yaml: this ignores the scenario 'as-found' (down: broker-3); to start from there, add --after as-found

- name: from-new-service
  fixture: from-new-service
  steps:
    # topics were added since the file was written with --refer, one of them with parameters that no service has
    - run: check cluster.yaml
      exit: 0
      stdout: |
        cluster.yaml:23:7: note[FL097] the export also has 'kafka-min3', which no service here imports
           |
        23 |       from:
           |       ^~~~
           = fix: add a service with 'service: kafka-min3'

          If one fails  broker        rack
          kafka-min1    pauses 9 s  ✓ pauses 9 s
          kafka-min2    pauses 9 s  ✓ pauses 9 s

          more:  faultline explain FL097

        passed: 3 of 3 requirements are met (1 note)
    - run: can cluster.yaml drain broker-11
      exit: 0
      stdout: |
        yes: broker-11 can be drained. kafka-min2 would have no spare.

          Service                   Quorum              Then
          kafka-min2, 2 partitions  2 in sync, needs 2  no spare
          kafka-min1                2 in sync, needs 1  degraded

          keep up:      broker-12 and broker-13
          not checked:  the export also has 'kafka-min3', which no service here imports
          assumes:      kafka-min1 keeps a majority of controllers
                        to check, run:
                          kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
    # each service is reported once, and those that are selected in another way are not
    - run: check two-lists.yaml --format gcc
      exit: 0
      stdout: |
        two-lists.yaml:5:46: note: the export also has 'kafka-min3', which no service here imports [FL097]
