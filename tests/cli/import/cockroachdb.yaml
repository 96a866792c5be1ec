- name: import-cockroachdb
  why: localities stand in the order of replicas, voters in one of their own
  fixture: import-cockroachdb
  steps:
    - run: import ranges.csv nodes.txt
      exit: 0
      facts: |
        printed: note warning*2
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              r41:
                - n3
                - n2
                - n1
                - {at: n5, role: learner}
              r42: [n1, n5, n2]
        scenarios:
          as-found:
            - kill n2
        doubts:
          cockroachdb-stores:
            reading: more
            run: cockroach sql --format=csv -e 'SET allow_unsafe_internals = on' -e 'SELECT node_id, store_id, capacity, available, used FROM crdb_internal.kv_store_status'
          cockroachdb-unlisted:
            reading: state
            machines: [n3, n5]
            run: cockroach node status
      mentions: |
        2 4 | n2 as-found 2 | 3 2 | n3 n5 2 | 3 | n3 n5
      says: |
        warning: no output says which node has store 3 (ranges.csv:2)
    - run: import old.txt
      exit: 0
      facts: |
        printed: warning
        faultline: 1
        title: CockroachDB, from old.txt
        levels: [region, node]
        topology:
          north: [n1]
          south: [n2]
        services:
          ranges:
            system: cockroachdb
            shards:
              r28: [n2, n1]
        doubts:
          cockroachdb-states:
            reading: state
            machines: [n1, n2]
            run: cockroach node status
      mentions: |
        1 2 | 1
      says: |
        old.txt: CockroachDB, SHOW RANGES: 1 shard, 2 machines
        warning: machines of CockroachDB that were down can count as up; this shows their states: cockroach node status (old.txt:1)
        text: no output shows which CockroachDB machines are down

- name: import-cockroachdb-disks
  fixture: import-cockroachdb-disks
  steps:
    # node 3 is the fullest; another one was removed from the cluster, but its store is still in the table
    - run: import ranges.csv nodes.csv stores.csv
      exit: 0
      facts: |
        printed: note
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              r71: [n1, n2, n3]
              r72: [n2, n3, n4]
              r73: [n3, n4, n5]
              r74: [n1, n3, n5]
              r75: [n2, n3, n4]
        domains:
          node: {capacity: 4TB}
          n1: {used: 2.14TB}
          n4: {used: 1.92TB}
          n2: {used: 2.42TB}
          n5: {used: 2.3TB}
          n3: {used: 3.04TB}
        doubts:
          exports-skipped:
            reading: none
      mentions: |
        5 5 | 2 | 1 12 | 1
      says: |
        nodes.csv: CockroachDB, cockroach node status: 2 more machines
        stores.csv: CockroachDB, crdb_internal.kv_store_status: no more machines
        note: 1 disk is of a machine that no other export has, and is skipped (stores.csv:12)
        text: 1 disk is of a machine that no other export has, and is skipped
    - run: whatif --verbose ranges.csv nodes.csv stores.csv kill n3 then repair
      exit: 0
      facts: |
        killed=/east/c/n3 leaders={votes=0}
        services: name=ranges status=ok
        repair: fullest={domain=/east/a/n4 before=0.48 now=0.784}
          services: name=ranges replicas=5 bytes=3040000000000 machines=4 begins_s=300 done_s=36598.5
        groups: service=ranges name=r71,r74 replicas=3 added=/east/a/n4 removed=/east/c/n3 live=3 leader=/east/a/n1 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=ranges name=r72 replicas=3 added=/east/a/n1 removed=/east/c/n3 live=3 leader=/east/b/n2 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=ranges name=r73 replicas=3 added=/east/b/n2 removed=/east/c/n3 live=3 leader=/east/a/n4 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=ranges name=r75 replicas=3 added=/east/b/n5 removed=/east/c/n3 live=3 leader=/east/b/n2 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
      mentions: |
        n3 ranges | ranges 5 ranges 2 2 0 9s | 2 3 | 9s | 6s 3s | repair ranges | ranges 5 ranges 3 2 0 0 | 5 ranges 4 | 5min 10h
        n4 48% 78% | 95%
      says: |
        ok: after 'repair', ranges keeps running.
        the fullest node is n4: 48% before, 78% now
        cockroachdb fills no node above 95%
    - run: import ranges.csv nodes.csv stores.json
      exit: 0
      facts: |
        printed: note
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              r71: [n1, n2, n3]
              r72: [n2, n3, n4]
              r73: [n3, n4, n5]
              r74: [n1, n3, n5]
              r75: [n2, n3, n4]
        domains:
          node: {capacity: 4TB}
          n1: {used: 2.14TB}
          n4: {used: 1.92TB}
          n2: {used: 2.42TB}
          n5: {used: 2.3TB}
          n3: {used: 3.04TB}
        doubts:
          exports-skipped:
            reading: none
      mentions: |
        5 5 | 2 | 1 73 | 1
    - run: import ranges.csv nodes.csv stores.txt
      exit: 0
      facts: |
        printed: note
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              r71: [n1, n2, n3]
              r72: [n2, n3, n4]
              r73: [n3, n4, n5]
              r74: [n1, n3, n5]
              r75: [n2, n3, n4]
        domains:
          node: {capacity: 4TB}
          n1: {used: 2.14TB}
          n4: {used: 1.92TB}
          n2: {used: 2.42TB}
          n5: {used: 2.3TB}
          n3: {used: 3.04TB}
        doubts:
          exports-skipped:
            reading: none
      mentions: |
        5 5 | 2 | 1 13 | 1
    - run: import ranges.csv nodes.csv debug.txt
      exit: 0
      facts: |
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              r71: [n1, n2, n3]
              r72: [n2, n3, n4]
              r73: [n3, n4, n5]
              r74: [n1, n3, n5]
              r75: [n2, n3, n4]
        domains:
          node: {capacity: 4TB}
          n1: {used: 2.14TB}
          n4: {used: 1.92TB}
          n2: {used: 2.42TB}
          n5: {used: 2.3TB}
          n3: {used: 3.04TB}
      mentions: |
        5 5 | 2
    # more is available than there is, a number is missing, and more is used than there is
    - run: import single.csv nodes.csv broken.csv
      exit: 0
      facts: |
        printed: note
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              r71: [n1, n2, n3]
              r72: [n2, n3, n4]
              r73: [n3, n4, n5]
              r74: [n1, n3, n5]
              r75: [n2, n3, n4]
        domains:
          n1: {capacity: 2TB, used: 930GB}
          n4: {capacity: 1TB, used: 1.2TB}
          n2: {capacity: 2TB}
        doubts:
          cockroachdb-skipped:
            reading: none
      mentions: |
        5 5 | 2 3 | 2
      says: |
        note: 2 sizes of disks can't be read, and are skipped (broken.csv:3)
        text: 2 sizes of disks can't be read, and are skipped
    - run: import stores.csv
      exit: 1
      facts: |
        printed: error[FL099]
      says: |
        there are no machines in this: also import the output of 'SHOW RANGES'

- name: import-cockroachdb-formats
  fixture: import-cockroachdb-formats
  steps:
    - run: import ranges.tsv
      exit: 0
      facts: |
        printed: warning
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              r61: [n3, n1, n2]
        doubts:
          cockroachdb-states:
            reading: state
            machines: [n1, n2, n3]
            run: cockroach node status
      mentions: |
        1 3 | 1
    - run: import records.txt
      exit: 0
      facts: |
        printed: warning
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              r61: [n3, n1, n2]
              r62:
                - n1
                - n2
                - {at: n3, role: learner}
        doubts:
          cockroachdb-states:
            reading: state
            machines: [n1, n2, n3]
            run: cockroach node status
      mentions: |
        2 3 | 1
    - run: import ranges.ndjson
      exit: 0
      facts: |
        printed: warning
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              r61: [n3, n1, n2]
              r62: [n1, n2, n3]
        doubts:
          cockroachdb-states:
            reading: state
            machines: [n1, n2, n3]
            run: cockroach node status
      mentions: |
        2 3 | 1
    - run: import ranges.json decommission.txt
      exit: 0
      facts: |
        printed: note*2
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              r61: [n3, n1, n2]
        scenarios:
          as-found:
            - kill n2
        doubts:
          cockroachdb-skipped:
            reading: none
      mentions: |
        1 3 | n2 as-found 1 | 1 6 | 1
      says: |
        note: 1 node is decommissioned, and is skipped (decommission.txt:6)
        text: 1 node is decommissioned, and is skipped
    - run: import ranges.json nodes.json
      exit: 0
      facts: |
        printed: note warning*2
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              r61: [n3, n1, n2]
        scenarios:
          as-found:
            - kill n3
        doubts:
          cockroachdb-stores:
            reading: more
            run: cockroach sql --format=csv -e 'SET allow_unsafe_internals = on' -e 'SELECT node_id, store_id, capacity, available, used FROM crdb_internal.kv_store_status'
          state-n2:
            reading: state
            machines: [n2]
            run: cockroach node status
      mentions: |
        1 3 | n3 as-found 1 | 2 1 | n2 1 | 2 | n2
