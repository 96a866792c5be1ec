- name: watch-missing
  fixture: watch-missing
  env: {PATH: 'bin:/usr/local/bin:/usr/bin:/bin'}
  steps:
    # a member that was there and is missing now is down, until it is back
    - run: watch --once --run 'members galera'
      exit: 1
      stdout: |2
            Service  Requirement           Worst case
          ✓ galera   node (writes, reads)  pauses 5 s
          ✓ galera   node (data)           pauses 5 s

        members: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members:1:1: note[FL098] a member that fails disappears from these lists while the others have a quorum: check that all are in them
          |
        1 | node_name   node_incoming_address
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        members:1:1: warning[FL099] machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%'
          |
        1 | node_name   node_incoming_address
          | ^

          more:  faultline explain FL093 FL098 FL099

        failed: 1 warning (2 notes, 2 of 2 requirements are met)
    - run: watch --once --run 'members galera'
      exit: 1
      stdout: |
        already down: db3
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 1 shard if db1 fails

            Service  Requirement  Worst case
          ✓ galera   node (data)  down

        members: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members: note[FL098] db3 was in earlier outputs of this cluster, and counts as down; if it was removed on purpose, use --forget

        members:1:1: note[FL098] a member that fails disappears from these lists while the others have a quorum: check that all are in them
          |
        1 | node_name   node_incoming_address
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        members:1:1: warning[FL099] machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%'
          |
        1 | node_name   node_incoming_address
          | ^

        members:1:1: warning[FL201] 'galera' stops if db1 fails
          = why: it has 1 of 2 votes left, and needs 2 to write
                 only while something is down: db3
          = fix: bring back node db3

          more:  faultline explain FL093 FL098 FL099

        failed: 1 of 2 requirements is missed (galera); 2 warnings, 3 notes
    - run: watch --once --run 'members galera'
      exit: 1
      stdout: |
        already down: db3
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 1 shard if db1 fails

            Service  Requirement  Worst case
          ✓ galera   node (data)  down

        members: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members: note[FL098] db3 was in earlier outputs of this cluster, and counts as down; if it was removed on purpose, use --forget

        members:1:1: note[FL098] a member that fails disappears from these lists while the others have a quorum: check that all are in them
          |
        1 | node_name   node_incoming_address
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        members:1:1: warning[FL099] machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%'
          |
        1 | node_name   node_incoming_address
          | ^

        members:1:1: warning[FL201] 'galera' stops if db1 fails
          = why: it has 1 of 2 votes left, and needs 2 to write
                 only while something is down: db3
          = fix: bring back node db3

          more:  faultline explain FL093 FL098 FL099

        failed: 1 of 2 requirements is missed (galera); 2 warnings, 3 notes
    - run: watch --once --run 'members galera'
      exit: 1
      stdout: |2
            Service  Requirement           Worst case
          ✓ galera   node (writes, reads)  pauses 5 s
          ✓ galera   node (data)           pauses 5 s

        members: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members:1:1: note[FL098] a member that fails disappears from these lists while the others have a quorum: check that all are in them
          |
        1 | node_name   node_incoming_address
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        members:1:1: warning[FL099] machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%'
          |
        1 | node_name   node_incoming_address
          | ^

          more:  faultline explain FL093 FL098 FL099

        failed: 1 warning (2 notes, 2 of 2 requirements are met)
    # it was removed on purpose
    - run: watch --once --forget --run 'members galera'
      exit: 1
      stdout: |
        members: no requirements are set. Single points of failure:
          node db1 stops galera
          node db2 stops galera

          If one fails  node
          galera        down

        members: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members:1:1: note[FL098] a member that fails disappears from these lists while the others have a quorum: check that all are in them
          |
        1 | node_name   node_incoming_address
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        members:1:1: note[FL401] 'galera' has an even number of voters
          = why: 2 voters tolerate no more failures than 1
          = would need: a third node for galera

        members:1:1: warning[FL099] machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%'
          |
        1 | node_name   node_incoming_address
          | ^

          more:  faultline explain FL093 FL098 FL099

        failed: 1 warning (3 notes)
    - run: watch --once --run 'members galera'
      exit: 1
      stdout: |
        members: no requirements are set. Single points of failure:
          node db1 stops galera
          node db2 stops galera

          If one fails  node
          galera        down

        members: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members:1:1: note[FL098] a member that fails disappears from these lists while the others have a quorum: check that all are in them
          |
        1 | node_name   node_incoming_address
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        members:1:1: note[FL401] 'galera' has an even number of voters
          = why: 2 voters tolerate no more failures than 1
          = would need: a third node for galera

        members:1:1: warning[FL099] machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%'
          |
        1 | node_name   node_incoming_address
          | ^

          more:  faultline explain FL093 FL098 FL099

        failed: 1 warning (3 notes)
    # one has come, and one has gone
    - run: watch --once --run 'members galera'
      exit: 1
      stdout: |
        already down: db2
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 1 shard if db1 fails

            Service  Requirement  Worst case
          ✓ galera   node (data)  down

        members:1:1: note[FL401] 'galera' has an even number of voters

        members: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members: note[FL098] db2 was in earlier outputs of this cluster, and counts as down; if it was removed on purpose, use --forget

        members:1:1: note[FL098] a member that fails disappears from these lists while the others have a quorum: check that all are in them
          |
        1 | node_name   node_incoming_address
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        members:1:1: warning[FL099] machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%'
          |
        1 | node_name   node_incoming_address
          | ^

        members:1:1: error[FL201] 'galera' stops if db1 fails
          = why: it has 1 of 2 replicas left, and needs 2 to write
          = would need: one more node for galera, to add 2 replicas there

          more:  --verbose shows each finding in its file

        failed: 1 of 2 requirements is missed (galera); 1 warning, 4 notes
    # another cluster
    - run: watch --once --run 'members galera'
      exit: 1
      stdout: |
        members: no requirements are set. Single points of failure:
          node db7 stops galera
          node db8 stops galera

          If one fails  node
          galera        down

        members: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members:1:1: note[FL098] a member that fails disappears from these lists while the others have a quorum: check that all are in them
          |
        1 | node_name   node_incoming_address
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        members:1:1: note[FL401] 'galera' has an even number of voters
          = why: 2 voters tolerate no more failures than 1
          = would need: a third node for galera

        members:1:1: warning[FL099] machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%'
          |
        1 | node_name   node_incoming_address
          | ^

          more:  faultline explain FL093 FL098 FL099

        failed: 1 warning (3 notes)

- name: watch-once
  needs: [explorer]
  fixture: watch-once
  steps:
    - run: watch --once -- cat topics.txt
      exit: 1
      stdout: |
        already down: broker-3
        now: all shards accept writes and reads
        worst next failure: writes stop for 2 shards if broker-1 fails

            Service     Requirement    Worst case
          ✓ kafka-min2  broker (data)  read-only

          assumes:  producers wait for all in-sync replicas, with acks=all

        cat: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE

        cat:2:49: note[FL098] 1 broker is in sync nowhere and leads nothing, so it counts as down: 'kafka-broker-api-versions.sh' shows whether it answers
          |
        2 |     Topic: orders   Partition: 0    Leader: 2   Replicas: 3,2,1 Isr: 2,1    Elr:    LastKnownElr: 
          |                                                           ^

        cat:2:9: warning[FL201] 'orders-0' stops if broker-2 fails
          = for: 2 partitions: orders-0 and orders-1
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: broker-3
          = fix: bring back broker-3

          more:  faultline explain FL093 FL098

        failed: 1 of 2 requirements is missed (kafka-min2); 1 warning, 2 notes
    - run: watch --once --topology machines.csv --fail-on note -- cat topics.txt
      exit: 1
      stdout: |
        already down: broker-3
        now: all shards accept writes and reads
        worst next failure: writes stop for 2 shards if broker-1 fails

            Service     Requirement    Worst case
          ✓ kafka-min2  broker (data)  read-only

          other risks:  kafka-min2 may lose all data if one AZ fails
          assumes:      producers use no transactions, which by default stop with one of its two sites
                        producers wait for all in-sync replicas, with acks=all

        cat:2:9: note[FL407] 'orders-0' spans only two AZs
          = for: 2 partitions: orders-0 and orders-1
          = why: losing az a stops writes
          = would need: a third AZ for kafka-min2

        cat:2:49: note[FL098] 1 broker is in sync nowhere and leads nothing, so it counts as down: 'kafka-broker-api-versions.sh' shows whether it answers
          |
        2 |     Topic: orders   Partition: 0    Leader: 2   Replicas: 3,2,1 Isr: 2,1    Elr:    LastKnownElr: 
          |                                                           ^

        cat:2:9: warning[FL201] 'orders-0' stops if broker-2 fails
          = for: 2 partitions: orders-0 and orders-1
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: broker-3
          = fix: bring back broker-3

          more:  faultline explain FL098

        failed: 1 of 2 requirements is missed (kafka-min2); 1 warning, 2 notes
    - run: watch --once -- sh -c "echo half; echo 'no broker answers' >&2; exit 3"
      exit: 3
      stderr: |
        faultline: 'sh' failed, with status 3: no broker answers
    - run: watch --once -- echo hello
      exit: 3
      stdout: |
        echo:1:1: error[FL090] this is not in a supported export format
          |
        1 | hello
          | ^
          = fix: 'faultline import' lists the kinds, 'faultline import --how KIND' what to run

          more:  faultline explain FL090

        failed: 1 error
    - run: watch --once -- no-such-command
      exit: 2
      stderr: |
        faultline watch: can't run 'no-such-command': No such file or directory
    - run: watch --once --run ./topics.txt
      exit: 2
      stderr: |
        faultline watch: can't run 'topics.txt': Permission denied
    - run: watch --every 1 -- cat topics.txt
      exit: 2
      stderr: |
        faultline watch: --every is a time of a second or more, such as 10s, not '1'
        try 'faultline watch --help'
    - run: watch
      exit: 2
      stderr: |
        faultline watch: no command; use: faultline watch -- COMMAND ARG...
        try 'faultline watch --help'
    - run: watch -- cat topics.txt
      exit: 2
      stderr: |
        faultline watch: the explorer needs a terminal; without one, use: faultline watch --once -- cat topics.txt
    # files that somebody else prints anew: an export, a placement
    - run: watch --once topics.txt --topology machines.csv
      exit: 1
      stdout: |
        already down: broker-3
        now: all shards accept writes and reads
        worst next failure: writes stop for 2 shards if broker-1 fails

            Service     Requirement    Worst case
          ✓ kafka-min2  broker (data)  read-only

          other risks:  kafka-min2 may lose all data if one AZ fails
          assumes:      producers use no transactions, which by default stop with one of its two sites
                        producers wait for all in-sync replicas, with acks=all

        topics.txt:2:9: note[FL407] 'orders-0' spans only two AZs
          = for: 2 partitions: orders-0 and orders-1
          = why: losing az a stops writes
          = would need: a third AZ for kafka-min2

        topics.txt:2:49: note[FL098] 1 broker is in sync nowhere and leads nothing, so it counts as down: 'kafka-broker-api-versions.sh' shows whether it answers
          |
        2 |     Topic: orders   Partition: 0    Leader: 2   Replicas: 3,2,1 Isr: 2,1    Elr:    LastKnownElr: 
          |                                                           ^

        topics.txt:2:9: warning[FL201] 'orders-0' stops if broker-2 fails
          = for: 2 partitions: orders-0 and orders-1
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: broker-3
          = fix: bring back broker-3

          more:  faultline explain FL098

        failed: 1 of 2 requirements is missed (kafka-min2); 1 warning, 2 notes
    - run: watch --once topics.txt missing.txt
      exit: 3
      stdout: |
        already down: broker-3
        now: all shards accept writes and reads
        worst next failure: writes stop for 2 shards if broker-1 fails

          assumes:  topics.txt  producers wait for all in-sync replicas, with acks=all

        topics.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE

        topics.txt:2:49: note[FL098] 1 broker is in sync nowhere and leads nothing, so it counts as down: 'kafka-broker-api-versions.sh' shows whether it answers
          |
        2 |     Topic: orders   Partition: 0    Leader: 2   Replicas: 3,2,1 Isr: 2,1    Elr:    LastKnownElr: 
          |                                                           ^

        topics.txt:2:9: warning[FL201] 'orders-0' stops if broker-2 fails
          = for: 2 partitions: orders-0 and orders-1
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: broker-3
          = fix: bring back broker-3

          more:  faultline explain FL093 FL098

        failed: 1 of 2 requirements is missed (kafka-min2); 1 warning, 2 notes
      stderr: |
        faultline: cannot read 'missing.txt': No such file or directory
    - run: watch --once cluster.yaml
      exit: 1
      stdout: |
        cluster.yaml:4:61: error[FL201] 's' stops if node a and node b fail
        cluster.yaml:4:61: error[FL202] 's' may lose writes if node a and node b fail
          |
        4 | services: {s: {system: etcd, replicas: [a, b, c], survive: [2 node]}}
          |                                                             ^~~~~~
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 the 2 replicas there can acknowledge a write before the others have it
          = would need: 2 more nodes for s, to add 2 replicas there
          = or: to accept the risk, set 'survive: [node]' for s

          more:  --verbose shows all failures and details

        failed: 1 requirement is missed (s)
    - run: watch --once cluster.yaml --fail-on never
      exit: 0
      stdout: |
        cluster.yaml:4:61: error[FL201] 's' stops if node a and node b fail
        cluster.yaml:4:61: error[FL202] 's' may lose writes if node a and node b fail
          |
        4 | services: {s: {system: etcd, replicas: [a, b, c], survive: [2 node]}}
          |                                                             ^~~~~~
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 the 2 replicas there can acknowledge a write before the others have it
          = would need: 2 more nodes for s, to add 2 replicas there
          = or: to accept the risk, set 'survive: [node]' for s

          more:  --verbose shows all failures and details

        passed anyway: 1 requirement is missed (s)
    # a placement that was imported starts with what was down
    - run: watch --once imported.yaml
      exit: 1
      stdout: |
        already down (scenario 'as-found'): a and b
        now: writes and reads stop and data is at risk for 1 shard
        worst next failure: no single domain breaks more shards

        imported.yaml: no requirements are set. A service is down before anything else fails.
          = next: add 'survive: [node]' to each service that must outlive the failure of one node

          If one fails  node
          s             down, may lose all

          terms:  'may lose' means lost if what failed never returns

        imported.yaml:5:3: error[FL203] 's' accepts no writes already
          |
        5 |   s: {system: raft, replicas: [a, b, c]}
          |   ^
          = why: it has 1 of 3 replicas left, and needs 2 to write
          = fix: bring back node a and node b

        failed: 1 error
    - run: watch topics.txt
      exit: 2
      stderr: |
        faultline watch: the explorer needs a terminal; without one, use: faultline watch --once topics.txt
    - run: watch machines.csv -- cat topics.txt
      exit: 2
      text: ["use: faultline watch --once machines.csv -- cat topics.txt"]

- name: watch-opensearch-members
  fixture: watch-opensearch-members
  env: {PATH: 'bin:/usr/local/bin:/usr/bin:/bin'}
  steps:
    # OpenSearch only knows the ID of a manager that is down; it has the same name as before
    - run: watch --once --run 'members state'
      exit: 0
      stdout: |2
            Service  Requirement         Worst case
          ✓ masters  az (writes, reads)  pauses 34 s
          ✓ masters  az (data)           pauses 34 s
          ✓ shards   az (writes, reads)  pauses 65 s

          more:  --verbose shows all failures and details

        passed: 3 of 3 requirements are met
    - run: watch --once --run 'members state'
      exit: 1
      stdout: |
        already down: n3
        now: all shards accept writes and reads
        worst next failure: writes stop for 2 shards if n1 fails; reads stop for 1 shard if n1 fails

            Service  Requirement  Worst case
          ✓ masters  az (data)    down

        members: note[FL098] n3 was in earlier outputs of this cluster, and counts as down; if it was removed on purpose, use --forget

        members:1:1065: note[FL097] 1 copy of a shard is not assigned to a node, and is skipped
          |
        1 | ...allocation_id":{"id":"uPWxEESSReu4IXnhQHH5Bg"}},{"state":"UNASSIGNED","primary":false,"node":null,"relocating_no...
          |                                                    ^

        members:1:484: warning[FL201] 'masters' stops if az b fails
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: n3
          = also stops: shards
          = fix: bring back node n3

          more:  --verbose shows each finding in its file

        failed: 2 of 3 requirements are missed (masters and shards); 2 warnings, 2 notes
    # this one is back, and another one is down
    - run: watch --once --run 'members state'
      exit: 1
      stdout: |
        already down: n1
        now: all shards accept writes and reads
        worst next failure: writes stop for 2 shards if n2 fails; reads stop for 1 shard if n2 fails

            Service  Requirement  Worst case
          ✓ masters  az (data)    down

        members: note[FL098] n1 was in earlier outputs of this cluster, and counts as down; if it was removed on purpose, use --forget

        members:1:1065: note[FL097] 1 copy of a shard is not assigned to a node, and is skipped
          |
        1 | ...allocation_id":{"id":"Udi30z18SuqZdVlXWuhEaA"}},{"state":"UNASSIGNED","primary":false,"node":null,"relocating_no...
          |                                                    ^

        members:1:484: warning[FL201] 'masters' stops if az b fails
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: n1
          = also stops: shards
          = fix: bring back node n1

          more:  --verbose shows each finding in its file

        failed: 2 of 3 requirements are missed (masters and shards); 2 warnings, 2 notes
    - run: watch --once --run 'members state'
      exit: 0
      stdout: |2
            Service  Requirement         Worst case
          ✓ masters  az (writes, reads)  pauses 34 s
          ✓ masters  az (data)           pauses 34 s
          ✓ shards   az (writes, reads)  pauses 65 s

          more:  --verbose shows all failures and details

        passed: 3 of 3 requirements are met

- name: watch-run
  needs: [explorer]
  fixture: watch-run
  steps:
    # the outputs of several commands, and files, are one cluster
    - run: watch --once --run "cat topics.txt" --run "cat brokers.txt"
      exit: 1
      stdout: |
        already down: broker-12 and broker-13
        now: writes stop for 1 shard
        worst next failure: reads stop and data is at risk for 1 shard if broker-11 fails

            Service     Requirement             Worst case
          ✕ kafka-min2  broker (writes, reads)  down, may lose all, would lose up to 30 s
          ✕ kafka-min2  broker (data)           down, may lose all, would lose up to 30 s

          other risks:  kafka-min2 may lose all data if one rack fails

        cat: note[FL098] broker-12, broker-13 are in 'unknown': not all of the location is known; --topology FILE adds it

        cat:2:9: error[FL203] 'jobs-0' accepts no writes already
          |
        2 |     Topic: jobs Partition: 0    Leader: 11  Replicas: 11,12,13  Isr: 11
          |            ^~~~
          = why: it has 1 of 3 replicas left, and needs 2 to write
          = fix: bring back broker-12 and broker-13

          more:  faultline explain FL098

        failed: 2 of 2 requirements are missed (kafka-min2); 1 other error, 1 note
    - run: watch --once --run "cat 'topics.txt'" brokers.txt --fail-on never
      exit: 0
      stdout: |
        already down: broker-12 and broker-13
        now: writes stop for 1 shard
        worst next failure: reads stop and data is at risk for 1 shard if broker-11 fails

            Service     Requirement             Worst case
          ✕ kafka-min2  broker (writes, reads)  down, may lose all, would lose up to 30 s
          ✕ kafka-min2  broker (data)           down, may lose all, would lose up to 30 s

          other risks:  kafka-min2 may lose all data if one rack fails

        cat: note[FL098] broker-12, broker-13 are in 'unknown': not all of the location is known; --topology FILE adds it

        cat:2:9: error[FL203] 'jobs-0' accepts no writes already
          |
        2 |     Topic: jobs Partition: 0    Leader: 11  Replicas: 11,12,13  Isr: 11
          |            ^~~~
          = why: it has 1 of 3 replicas left, and needs 2 to write
          = fix: bring back broker-12 and broker-13

          more:  faultline explain FL098

        passed anyway: 2 of 2 requirements are missed (kafka-min2); 1 other error, 1 note
    - run: watch --once --run "cat topics.txt" -- cat brokers.txt
      exit: 1
      stdout: |
        already down: broker-12 and broker-13
        now: writes stop for 1 shard
        worst next failure: reads stop and data is at risk for 1 shard if broker-11 fails

            Service     Requirement             Worst case
          ✕ kafka-min2  broker (writes, reads)  down, may lose all, would lose up to 30 s
          ✕ kafka-min2  broker (data)           down, may lose all, would lose up to 30 s

          other risks:  kafka-min2 may lose all data if one rack fails

        cat: note[FL098] broker-12, broker-13 are in 'unknown': not all of the location is known; --topology FILE adds it

        cat:2:9: error[FL203] 'jobs-0' accepts no writes already
          |
        2 |     Topic: jobs Partition: 0    Leader: 11  Replicas: 11,12,13  Isr: 11
          |            ^~~~
          = why: it has 1 of 3 replicas left, and needs 2 to write
          = fix: bring back broker-12 and broker-13

          more:  faultline explain FL098

        failed: 2 of 2 requirements are missed (kafka-min2); 1 other error, 1 note
    - run: watch --once brokers.txt --fail-on never -- cat topics.txt
      exit: 0
      stdout: |
        already down: broker-12 and broker-13
        now: writes stop for 1 shard
        worst next failure: reads stop and data is at risk for 1 shard if broker-11 fails

            Service     Requirement             Worst case
          ✕ kafka-min2  broker (writes, reads)  down, may lose all, would lose up to 30 s
          ✕ kafka-min2  broker (data)           down, may lose all, would lose up to 30 s

          other risks:  kafka-min2 may lose all data if one rack fails

        cat: note[FL098] broker-12, broker-13 are in 'unknown': not all of the location is known; --topology FILE adds it

        cat:2:9: error[FL203] 'jobs-0' accepts no writes already
          |
        2 |     Topic: jobs Partition: 0    Leader: 11  Replicas: 11,12,13  Isr: 11
          |            ^~~~
          = why: it has 1 of 3 replicas left, and needs 2 to write
          = fix: bring back broker-12 and broker-13

          more:  faultline explain FL098

        passed anyway: 2 of 2 requirements are missed (kafka-min2); 1 other error, 1 note
    # one of them fails
    - run: watch --once --run "cat topics.txt" --run "sh -c 'echo no broker answers >&2; exit 3'"
      exit: 3
      stderr: |
        faultline: 'sh' failed, with status 3: no broker answers
    - run: watch --once --run "cat topics.txt" --run "no-such-command"
      exit: 2
      stderr: |
        faultline watch: can't run 'no-such-command': No such file or directory
    - run: watch --once --run "cat 'topics.txt"
      exit: 2
      stderr: |
        faultline watch: --run 'cat': a quote is not closed
        try 'faultline watch --help'
    - run: watch --once --run ""
      exit: 2
      stderr: |
        faultline watch: --run '': there is no command
        try 'faultline watch --help'
    - run: watch --run "cat topics.txt"
      exit: 2
      stderr: |
        faultline watch: the explorer needs a terminal; without one, use: faultline watch --once --run ...
    - run: watch --once missing.txt topics.txt
      exit: 3
      stdout: |
        already down: broker-12 and broker-13
        now: writes stop for 1 shard
        worst next failure: reads stop and data is at risk for 1 shard if broker-11 fails

        topics.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE

        topics.txt:2:51: note[FL098] 2 brokers are in sync nowhere and lead nothing, so they count as down: 'kafka-broker-api-versions.sh' shows whether they answer
          |
        2 |     Topic: jobs Partition: 0    Leader: 11  Replicas: 11,12,13  Isr: 11
          |                                                          ^~

        topics.txt:2:9: error[FL203] 'jobs-0' accepts no writes already
          = why: it has 1 of 3 replicas left, and needs 2 to write
          = fix: bring back broker-12 and broker-13

          more:  faultline explain FL093 FL098

        failed: 2 of 2 requirements are missed (kafka-min2); 1 other error, 2 notes
      stderr: |
        faultline: cannot read 'missing.txt': No such file or directory

- name: watch-once-sees-what-is-down
  why: >-
    Two of three brokers are down, one replica is in sync and two are asked for: every write is refused. Whoever looks at
    the living cluster must be told, and the exit status must say it.
  files:
    topics.txt: |
      Topic: orders	TopicId: AAAAAAAAAAAAAAAAAAAAAA	PartitionCount: 2	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: orders	Partition: 0	Leader: 1	Replicas: 3,2,1	Isr: 1
      	Topic: orders	Partition: 1	Leader: 1	Replicas: 1,3,2	Isr: 1
    brokers.txt: |
      b1:9092 (id: 1 rack: eu-west-3a) -> (
      	Produce(0): 0 to 9 [usable: 9]
      )
  run: watch --once topics.txt brokers.txt
  exit: 1
  text: ["writes? (stop|are stopped|refused)|FL203|can't write"]

- name: unknown-is-no-zone
  why: >-
    Dead brokers print no rack, and land in 'unknown'. That is no second zone, and no advice about stretching over two
    zones may come of it.
  files:
    topics.txt: |
      Topic: orders	TopicId: AAAAAAAAAAAAAAAAAAAAAA	PartitionCount: 2	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: orders	Partition: 0	Leader: 1	Replicas: 3,2,1	Isr: 1
      	Topic: orders	Partition: 1	Leader: 1	Replicas: 1,3,2	Isr: 1
    brokers.txt: |
      b1:9092 (id: 1 rack: eu-west-3a) -> (
      	Produce(0): 0 to 9 [usable: 9]
      )
  run: watch --once topics.txt brokers.txt
  exit: 1
  text: ['(?m)^failed:']
  not_text: ['(?i)FL407', '(?i)stretched over two']

- name: watch-once-without-racks
  why: >-
    kafka-topics prints no racks: all brokers stand side by side, and no verdict about zones is possible. Say so, and how
    to add them (--topology, or a second export).
  files:
    topics.txt: |
      Topic: orders	TopicId: AAAAAAAAAAAAAAAAAAAAAA	PartitionCount: 2	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: orders	Partition: 0	Leader: 1	Replicas: 3,2,1	Isr: 1,2,3
      	Topic: orders	Partition: 1	Leader: 1	Replicas: 1,3,2	Isr: 1,2,3
  run: watch --once topics.txt
  text: ['--topology|(\bracks?\b|\bzones?\b)']
