- name: import-cockroachdb
  why: localities stand in the order of replicas, voters in one of their own
  fixture: import-cockroachdb
  steps:
    - run: import ranges.csv nodes.txt
      exit: 0
      stdout: |
        # faultline import ranges.csv nodes.txt
        faultline: 1
        title: CockroachDB, from ranges.csv and nodes.txt
        levels: [region, az, node]

        topology:
          east:
            a: [n1]
            b: [n2]
            c: [n3]
          west:
            a: [n5]

        services:
          ranges:
            system: cockroachdb
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              r41:
                - n3
                - n2
                - n1
                - {at: n5, role: learner}
              r42: [n1, n5, n2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill n2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cockroachdb-stores:
            text: no output says which node has store 3
            reading: more
            run: cockroach sql --format=csv -e 'SET allow_unsafe_internals = on' -e 'SELECT node_id, store_id, capacity, available, used FROM crdb_internal.kv_store_status'
          cockroachdb-unlisted:
            text: no output has the states of n3 and n5
            reading: state
            machines: [n3, n5]
            run: cockroach node status
      stderr: |
        ranges.csv: CockroachDB, SHOW RANGES: 2 shards, 4 machines
        nodes.txt: CockroachDB, cockroach node status: no more machines
        note: n2 was down when the export was made; scenario 'as-found' starts with it down (ranges.csv:2)
        warning: no output says which node has store 3 (ranges.csv:2)
        warning: no output has the states of n3 and n5 (ranges.csv:2)
    - run: import old.txt
      exit: 0
      stdout: |
        # faultline import old.txt
        faultline: 1
        title: CockroachDB, from old.txt
        levels: [region, node]

        topology:
          north: [n1]
          south: [n2]

        services:                             # no default requirement: no level has three domains
          ranges:
            system: cockroachdb
            shards:
              r28: [n2, n1]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cockroachdb-states:
            text: no output shows which CockroachDB machines are down
            reading: state
            machines: [n1, n2]
            run: cockroach node status
      stderr: |
        old.txt: CockroachDB, SHOW RANGES: 1 shard, 2 machines
        warning: machines of CockroachDB that were down can count as up; this shows their states: cockroach node status (old.txt:1)

- name: import-cockroachdb-disks
  fixture: import-cockroachdb-disks
  steps:
    # node 3 is the fullest; another one was removed from the cluster, but its store is still in the table
    - run: import ranges.csv nodes.csv stores.csv
      exit: 0
      stdout: |
        # faultline import ranges.csv nodes.csv stores.csv
        faultline: 1
        title: CockroachDB, from ranges.csv, nodes.csv and stores.csv
        levels: [region, az, node]

        topology:
          east:
            a: [n1, n4]
            b: [n2, n5]
            c: [n3]

        services:
          ranges:
            system: cockroachdb
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              r71: [n1, n2, n3]
              r72: [n2, n3, n4]
              r73: [n3, n4, n5]
              r74: [n1, n3, n5]
              r75: [n2, n3, n4]

        domains:                              # disks at the time of the export
          node: {capacity: 4TB}
          n1: {used: 2.14TB}
          n4: {used: 1.92TB}
          n2: {used: 2.42TB}
          n5: {used: 2.3TB}
          n3: {used: 3.04TB}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          exports-skipped:
            text: 1 disk is of a machine that no other export has, and is skipped
            reading: none
      stderr: |
        ranges.csv: CockroachDB, SHOW RANGES: 5 shards, 5 machines
        nodes.csv: CockroachDB, cockroach node status: 2 more machines
        stores.csv: CockroachDB, crdb_internal.kv_store_status: no more machines
        note: 1 disk is of a machine that no other export has, and is skipped (stores.csv:12)
    - run: whatif --verbose ranges.csv nodes.csv stores.csv kill n3 then repair
      exit: 0
      stdout: |
        at risk: if n3 fails, ranges has no spare.

          Service           Quorum         Now       Data  RPO  RTO
          ranges, 5 ranges  2 up, needs 2  no spare  safe  0    9 s

          why:     2 of 3 replicas are up
                   losing one more can cause an outage
          pauses:  up to 9 s
                   detect 6 s + elect 3 s

        ok: after 'repair', ranges keeps running.

          Service           Quorum         Now      Data  RPO  RTO
          ranges, 5 ranges  3 up, needs 2  running  safe  0    0

          repairs:  5 new replicas of ranges on 4 nodes
                    begins after 5 min, done after 10 h at the earliest
                    the fullest node is n4: 48% before, 78% now
                    cockroachdb fills no node above 95%
    - run: import ranges.csv nodes.csv stores.json
      exit: 0
      stdout: |
        # faultline import ranges.csv nodes.csv stores.json
        faultline: 1
        title: CockroachDB, from ranges.csv, nodes.csv and stores.json
        levels: [region, az, node]

        topology:
          east:
            a: [n1, n4]
            b: [n2, n5]
            c: [n3]

        services:
          ranges:
            system: cockroachdb
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              r71: [n1, n2, n3]
              r72: [n2, n3, n4]
              r73: [n3, n4, n5]
              r74: [n1, n3, n5]
              r75: [n2, n3, n4]

        domains:                              # disks at the time of the export
          node: {capacity: 4TB}
          n1: {used: 2.14TB}
          n4: {used: 1.92TB}
          n2: {used: 2.42TB}
          n5: {used: 2.3TB}
          n3: {used: 3.04TB}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          exports-skipped:
            text: 1 disk is of a machine that no other export has, and is skipped
            reading: none
      stderr: |
        ranges.csv: CockroachDB, SHOW RANGES: 5 shards, 5 machines
        nodes.csv: CockroachDB, cockroach node status: 2 more machines
        stores.json: CockroachDB, crdb_internal.kv_store_status: no more machines
        note: 1 disk is of a machine that no other export has, and is skipped (stores.json:73)
    - run: import ranges.csv nodes.csv stores.txt
      exit: 0
      stdout: |
        # faultline import ranges.csv nodes.csv stores.txt
        faultline: 1
        title: CockroachDB, from ranges.csv, nodes.csv and stores.txt
        levels: [region, az, node]

        topology:
          east:
            a: [n1, n4]
            b: [n2, n5]
            c: [n3]

        services:
          ranges:
            system: cockroachdb
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              r71: [n1, n2, n3]
              r72: [n2, n3, n4]
              r73: [n3, n4, n5]
              r74: [n1, n3, n5]
              r75: [n2, n3, n4]

        domains:                              # disks at the time of the export
          node: {capacity: 4TB}
          n1: {used: 2.14TB}
          n4: {used: 1.92TB}
          n2: {used: 2.42TB}
          n5: {used: 2.3TB}
          n3: {used: 3.04TB}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          exports-skipped:
            text: 1 disk is of a machine that no other export has, and is skipped
            reading: none
      stderr: |
        ranges.csv: CockroachDB, SHOW RANGES: 5 shards, 5 machines
        nodes.csv: CockroachDB, cockroach node status: 2 more machines
        stores.txt: CockroachDB, crdb_internal.kv_store_status: no more machines
        note: 1 disk is of a machine that no other export has, and is skipped (stores.txt:13)
    - run: import ranges.csv nodes.csv debug.txt
      exit: 0
      stdout: |
        # faultline import ranges.csv nodes.csv debug.txt
        faultline: 1
        title: CockroachDB, from ranges.csv, nodes.csv and debug.txt
        levels: [region, az, node]

        topology:
          east:
            a: [n1, n4]
            b: [n2, n5]
            c: [n3]

        services:
          ranges:
            system: cockroachdb
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              r71: [n1, n2, n3]
              r72: [n2, n3, n4]
              r73: [n3, n4, n5]
              r74: [n1, n3, n5]
              r75: [n2, n3, n4]

        domains:                              # disks at the time of the export
          node: {capacity: 4TB}
          n1: {used: 2.14TB}
          n4: {used: 1.92TB}
          n2: {used: 2.42TB}
          n5: {used: 2.3TB}
          n3: {used: 3.04TB}
      stderr: |
        ranges.csv: CockroachDB, SHOW RANGES: 5 shards, 5 machines
        nodes.csv: CockroachDB, cockroach node status: 2 more machines
        debug.txt: CockroachDB, crdb_internal.kv_store_status: no more machines
    # more is available than there is, a number is missing, and more is used than there is
    - run: import single.csv nodes.csv broken.csv
      exit: 0
      stdout: |
        # faultline import single.csv nodes.csv broken.csv
        faultline: 1
        title: CockroachDB, from single.csv, nodes.csv and broken.csv
        levels: [region, az, node]

        topology:
          east:
            a: [n1, n4]
            b: [n2, n5]
            c: [n3]

        services:
          ranges:
            system: cockroachdb
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              r71: [n1, n2, n3]
              r72: [n2, n3, n4]
              r73: [n3, n4, n5]
              r74: [n1, n3, n5]
              r75: [n2, n3, n4]

        domains:                              # disks at the time of the export
          n1: {capacity: 2TB, used: 930GB}
          n4: {capacity: 1TB, used: 1.2TB}
          n2: {capacity: 2TB}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cockroachdb-skipped:
            text: 2 sizes of disks can't be read, and are skipped
            reading: none
      stderr: |
        single.csv: CockroachDB, SHOW RANGES: 5 shards, 5 machines
        nodes.csv: CockroachDB, cockroach node status: no more machines
        broken.csv: CockroachDB, crdb_internal.kv_store_status: no more machines
        note: 2 sizes of disks can't be read, and are skipped (broken.csv:3)
    - run: import stores.csv
      exit: 1
      stderr: |
        stores.csv: CockroachDB, crdb_internal.kv_store_status: no machines
        stores.csv:1:1: error[FL099] there are no machines in this: also import the output of 'SHOW RANGES'
          |
        1 | node_id,store_id,capacity,available,used
          | ^
          = fix: 'faultline import --how cockroachdb' shows what to run

- name: import-cockroachdb-formats
  fixture: import-cockroachdb-formats
  steps:
    - run: import ranges.tsv
      exit: 0
      stdout: |
        # faultline import ranges.tsv
        faultline: 1
        title: CockroachDB, from ranges.tsv
        levels: [region, az, node]

        topology:
          east:
            a: [n1]
            b: [n2]
          west:
            a: [n3]

        services:
          ranges:
            system: cockroachdb
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              r61: [n3, n1, n2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cockroachdb-states:
            text: no output shows which CockroachDB machines are down
            reading: state
            machines: [n1, n2, n3]
            run: cockroach node status
      stderr: |
        ranges.tsv: CockroachDB, SHOW RANGES: 1 shard, 3 machines
        warning: machines of CockroachDB that were down can count as up; this shows their states: cockroach node status (ranges.tsv:1)
    - run: import records.txt
      exit: 0
      stdout: |
        # faultline import records.txt
        faultline: 1
        title: CockroachDB, from records.txt
        levels: [region, az, node]

        topology:
          east:
            a: [n1]
            b: [n2]
          west:
            a: [n3]

        services:
          ranges:
            system: cockroachdb
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              r61: [n3, n1, n2]
              r62:
                - n1
                - n2
                - {at: n3, role: learner}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cockroachdb-states:
            text: no output shows which CockroachDB machines are down
            reading: state
            machines: [n1, n2, n3]
            run: cockroach node status
      stderr: |
        records.txt: CockroachDB, SHOW RANGES: 2 shards, 3 machines
        warning: machines of CockroachDB that were down can count as up; this shows their states: cockroach node status (records.txt:1)
    - run: import ranges.ndjson
      exit: 0
      stdout: |
        # faultline import ranges.ndjson
        faultline: 1
        title: CockroachDB, from ranges.ndjson
        levels: [region, az, node]

        topology:
          east:
            a: [n1]
            b: [n2]
          west:
            a: [n3]

        services:
          ranges:
            system: cockroachdb
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              r61: [n3, n1, n2]
              r62: [n1, n2, n3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cockroachdb-states:
            text: no output shows which CockroachDB machines are down
            reading: state
            machines: [n1, n2, n3]
            run: cockroach node status
      stderr: |
        ranges.ndjson: CockroachDB, SHOW RANGES: 2 shards, 3 machines
        warning: machines of CockroachDB that were down can count as up; this shows their states: cockroach node status (ranges.ndjson:1)
    - run: import ranges.json decommission.txt
      exit: 0
      stdout: |
        # faultline import ranges.json decommission.txt
        faultline: 1
        title: CockroachDB, from ranges.json and decommission.txt
        levels: [region, az, node]

        topology:
          east:
            a: [n1]
            b: [n2]
          west:
            a: [n3]

        services:
          ranges:
            system: cockroachdb
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              r61: [n3, n1, n2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill n2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cockroachdb-skipped:
            text: 1 node is decommissioned, and is skipped
            reading: none
      stderr: |
        ranges.json: CockroachDB, SHOW RANGES: 1 shard, 3 machines
        decommission.txt: CockroachDB, cockroach node status: no more machines
        note: n2 was down when the export was made; scenario 'as-found' starts with it down (ranges.json:1)
        note: 1 node is decommissioned, and is skipped (decommission.txt:6)
    - run: import ranges.json nodes.json
      exit: 0
      stdout: |
        # faultline import ranges.json nodes.json
        faultline: 1
        title: CockroachDB, from ranges.json and nodes.json
        levels: [region, az, node]

        topology:
          east:
            a: [n1]
            b: [n2]
          west:
            a: [n3]

        services:
          ranges:
            system: cockroachdb
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              r61: [n3, n1, n2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill n3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cockroachdb-stores:
            text: no output says which node has store 2
            reading: more
            run: cockroach sql --format=csv -e 'SET allow_unsafe_internals = on' -e 'SELECT node_id, store_id, capacity, available, used FROM crdb_internal.kv_store_status'
          state-n2:
            text: no output has the state of n2
            reading: state
            machines: [n2]
            run: cockroach node status
      stderr: |
        ranges.json: CockroachDB, SHOW RANGES: 1 shard, 3 machines
        nodes.json: CockroachDB, cockroach node status: no more machines
        note: n3 was down when the export was made; scenario 'as-found' starts with it down (ranges.json:1)
        warning: no output says which node has store 2 (ranges.json:1)
        warning: no output has the state of n2 (ranges.json:1)
