- name: import-cassandra
  fixture: import-cassandra
  steps:
    # a range over several lines; what is down from the status
    - run: import describering-orders.txt status.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Cassandra, from describering-orders.txt and status.txt
        levels: [dc, rack, node]
        topology:
          berlin:
            r1: [10.4.0.2]
            r2: [10.4.0.3]
          munich:
            r1: [10.4.1.2]
            r2: [10.4.1.3]
        services:
          orders:
            system: cassandra
            survive: {writes: [rack], reads: [rack]}
            shards:
              "-3074457345618258603": [10.4.0.2, 10.4.0.3, 10.4.1.2]
              "3074457345618258602": [10.4.0.3, 10.4.0.2, 10.4.1.3]
        scenarios:
          as-found:
            - kill 10.4.0.3
      mentions: |
        2 4 | 10.4.0.3 as-found 3 | read_consistency write_consistency 1
      says: |
        describering-orders.txt: Cassandra, nodetool describering: 2 shards, 4 machines
        note: clients choose the consistency level: LOCAL_QUORUM is assumed; 'read_consistency' and 'write_consistency' set others (describering-orders.txt:1)
    - run: import describering-orders.txt --service carts
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: Cassandra, from describering-orders.txt
        levels: [dc, rack, node]
        topology:
          berlin:
            r1: [10.4.0.2]
            r2: [10.4.0.3]
          munich:
            r1: [10.4.1.2]
            r2: [10.4.1.3]
        services:
          carts:
            system: cassandra
            survive: {writes: [rack], reads: [rack]}
            shards:
              "-3074457345618258603": [10.4.0.2, 10.4.0.3, 10.4.1.2]
              "3074457345618258602": [10.4.0.3, 10.4.0.2, 10.4.1.3]
        doubts:
          cassandra-states:
            reading: state
            machines: [10.4.0.2, 10.4.0.3, 10.4.1.2, 10.4.1.3]
            run: nodetool status
      mentions: |
        2 4 | 1 | read_consistency write_consistency 1
      says: |
        warning: machines of Cassandra that were down can count as up; this shows their states: nodetool status (describering-orders.txt:1)
        text: no output shows which Cassandra machines are down
    - run: import ring.json
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: Cassandra, from ring.json
        levels: [dc, rack, node]
        topology:
          x:
            a: [10.4.9.1]
            b: [10.4.9.2]
        services:
          keyspace:
            system: scylladb
            shards:
              "-9": [10.4.9.1, 10.4.9.2]
              "0": [10.4.9.2]
        doubts:
          cassandra-states:
            reading: state
            machines: [10.4.9.1, 10.4.9.2]
            run: nodetool status
      mentions: |
        2 2 | 1 | read_consistency write_consistency 1
      says: |
        ring.json: Cassandra, /storage_service/describe_ring: 2 shards, 2 machines
    # copies are where the rules of Cassandra put them: two racks of munich, one node of vienna
    - run: import ring.txt keyspaces.txt
      exit: 0
      facts: |
        printed: note*4
        faultline: 1
        title: Cassandra, from ring.txt and keyspaces.txt
        levels: [dc, rack, node]
        topology:
          munich:
            r1: [10.4.1.2, 10.4.1.3]
            r2: [10.4.1.4]
            r3: [10.4.1.5]
          vienna:
            r1: [10.5.1.2]
            r2: [10.5.1.3]
        services:
          notes:
            system: cassandra
            survive: {writes: [rack], reads: [rack]}
            shards:
              "-2": [10.5.1.3, 10.4.1.2]
              "-3074457345618258604": [10.5.1.2, 10.5.1.3]
              "-6148914691236517206": [10.4.1.4, 10.5.1.2]
              "-9223372036854775808": [10.4.1.3, 10.4.1.4]
              "6148914691236517204": [10.4.1.2, 10.4.1.3]
          orders:
            system: cassandra
            survive: {writes: [rack], reads: [rack]}
            shards:
              "-2": [10.5.1.3, 10.4.1.2, 10.4.1.4]
              "-3074457345618258604": [10.5.1.2, 10.4.1.2, 10.4.1.4]
              "-6148914691236517206": [10.4.1.4, 10.5.1.2, 10.4.1.2]
              "-9223372036854775808": [10.4.1.3, 10.4.1.4, 10.5.1.2]
              "6148914691236517204": [10.4.1.2, 10.4.1.4, 10.5.1.2]
        scenarios:
          as-found:
            - kill 10.4.1.4
        doubts:
          cassandra-skipped:
            reading: none
          cassandra-skipped-2:
            reading: none
      mentions: |
        6 | 10 | 10.4.1.4 as-found 8 | 1 5 | 1 7 | read_consistency write_consistency 2 | 1 | 1
      says: |
        ring.txt: Cassandra, nodetool ring: 6 machines
        note: 1 keyspace belongs to Cassandra itself: skipped (keyspaces.txt:5)
        note: 1 keyspace is skipped: its replicas follow neither NetworkTopologyStrategy nor SimpleStrategy (keyspaces.txt:7)
        text: "1 keyspace belongs to Cassandra itself: skipped"
    - run: import keyspaces.txt ring.txt
      exit: 0
      facts: |
        printed: note*4
        faultline: 1
        title: Cassandra, from keyspaces.txt and ring.txt
        levels: [dc, rack, node]
        topology:
          munich:
            r1: [10.4.1.2, 10.4.1.3]
            r2: [10.4.1.4]
            r3: [10.4.1.5]
          vienna:
            r1: [10.5.1.2]
            r2: [10.5.1.3]
        services:
          notes:
            system: cassandra
            survive: {writes: [rack], reads: [rack]}
            shards:
              "-2": [10.5.1.3, 10.4.1.2]
              "-3074457345618258604": [10.5.1.2, 10.5.1.3]
              "-6148914691236517206": [10.4.1.4, 10.5.1.2]
              "-9223372036854775808": [10.4.1.3, 10.4.1.4]
              "6148914691236517204": [10.4.1.2, 10.4.1.3]
          orders:
            system: cassandra
            survive: {writes: [rack], reads: [rack]}
            shards:
              "-2": [10.5.1.3, 10.4.1.2, 10.4.1.4]
              "-3074457345618258604": [10.5.1.2, 10.4.1.2, 10.4.1.4]
              "-6148914691236517206": [10.4.1.4, 10.5.1.2, 10.4.1.2]
              "-9223372036854775808": [10.4.1.3, 10.4.1.4, 10.5.1.2]
              "6148914691236517204": [10.4.1.2, 10.4.1.4, 10.5.1.2]
        scenarios:
          as-found:
            - kill 10.4.1.4
        doubts:
          cassandra-skipped:
            reading: none
          cassandra-skipped-2:
            reading: none
      mentions: |
        10 6 | 10.4.1.4 as-found 8 | 1 5 | 1 | read_consistency write_consistency 2 | 1 | 1
      says: |
        keyspaces.txt: Cassandra, system_schema.keyspaces: no machines
        ring.txt: Cassandra, nodetool ring: 10 shards, 6 machines
    - run: import ring.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Cassandra, from ring.txt
        levels: [dc, rack, node]
        topology:
          munich:
            r1: [10.4.1.2, 10.4.1.3]
            r2: [10.4.1.4]
            r3: [10.4.1.5]
          vienna:
            r1: [10.5.1.2]
            r2: [10.5.1.3]
        scenarios:
          as-found:
            - kill 10.4.1.4
        doubts:
          cassandra-skipped:
            reading: none
      mentions: |
        6 | 10.4.1.4 as-found 8 | 2
      says: |
        note: the ring has no replicas: add "cqlsh -e 'SELECT keyspace_name, replication FROM system_schema.keyspaces'" (ring.txt:2)
    - run: import keyspaces.txt status.txt
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: Cassandra, from keyspaces.txt and status.txt
        levels: [dc, rack, node]
        topology:
          berlin:
            r1: [10.4.0.2]
            r2: [10.4.0.3]
          munich:
            r1: [10.4.1.2]
            r2: [10.4.1.3]
        scenarios:
          as-found:
            - kill 10.4.0.3
        doubts:
          cassandra-skipped:
            reading: none
          cassandra-skipped-2:
            reading: none
      mentions: |
        4 | 10.4.0.3 as-found 7 | 1 5 | 2 | 1
      says: |
        note: keyspaces don't show which nodes have their data: add 'nodetool ring' (keyspaces.txt:2)
        text: "keyspaces don't show which nodes have their data: add 'nodetool ring'"

- name: import-cassandra-datacenter-down
  why: what Cassandra 5.0.9 printed in tests/lab while a datacenter was down
  fixture: import-cassandra-datacenter-down
  steps:
    - run: import describering.txt status.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Cassandra, from describering.txt and status.txt
        levels: [dc, rack, node]
        topology:
          east:
            a: [10.0.0.1]
            b: [10.0.0.2]
            c: [10.0.0.3]
          west:
            a: [10.0.0.4]
            b: [10.0.0.5]
            c: [10.0.0.6]
        services:
          keyspace:
            system: cassandra
            survive: {writes: [rack], reads: [rack]}
            shards:
              "-411056233777782425": [10.0.0.3, 10.0.0.4, 10.0.0.5, 10.0.0.6, 10.0.0.1, 10.0.0.2]
              "-3485513579396041027": [10.0.0.2, 10.0.0.3, 10.0.0.4, 10.0.0.5, 10.0.0.6, 10.0.0.1]
              "-6559970925014299633": [10.0.0.1, 10.0.0.2, 10.0.0.3, 10.0.0.4, 10.0.0.5, 10.0.0.6]
              "2663401111840476177": [10.0.0.4, 10.0.0.5, 10.0.0.6, 10.0.0.1, 10.0.0.2, 10.0.0.3]
              "5737858457458734779": [10.0.0.5, 10.0.0.6, 10.0.0.1, 10.0.0.2, 10.0.0.3, 10.0.0.4]
              "8812315803076993381": [10.0.0.6, 10.0.0.1, 10.0.0.2, 10.0.0.3, 10.0.0.4, 10.0.0.5]
        scenarios:
          as-found:
            - kill 10.0.0.4 10.0.0.5 10.0.0.6
        doubts:
          cassandra-minority:
            reading: state
            machines: [10.0.0.4, 10.0.0.5, 10.0.0.6]
      mentions: |
        6 6 | 10.0.0.4 10.0.0.5 10.0.0.6 as-found 3 | read_consistency write_consistency 1 | 10.0.0.4 10.0.0.5 10.0.0.6
      says: |
        note: 10.0.0.4, 10.0.0.5, 10.0.0.6 were down when the export was made; scenario 'as-found' starts with them down (describering.txt:3)
        text: only members without a majority say that 10.0.0.4, 10.0.0.5 and 10.0.0.6 are down
        fix: ask another member, or check whether these run
    - run: import ring.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Cassandra, from ring.txt
        levels: [dc, rack, node]
        topology:
          east:
            a: [10.0.0.1]
            b: [10.0.0.2]
            c: [10.0.0.3]
          west:
            a: [10.0.0.4]
            b: [10.0.0.5]
            c: [10.0.0.6]
        scenarios:
          as-found:
            - kill 10.0.0.4 10.0.0.5 10.0.0.6
        doubts:
          cassandra-skipped:
            reading: none
      mentions: |
        6 | 10.0.0.4 10.0.0.5 10.0.0.6 as-found 15 | 2

- name: import-cassandra-states
  fixture: import-cassandra-states
  steps:
    # every state: a stopped or excluded node is down
    - run: import status.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Cassandra, from status.txt
        levels: [dc, rack, node]
        topology:
          "hall north":
            r1: [cass-1.example, cass-2.example]
            r3: [cass-5.example, cass-6.example]
            r4: [cass-7.example, cass-8.example]
            "rack 2": [cass-3.example, cass-4.example]
        scenarios:
          as-found:
            - kill cass-2.example cass-5.example cass-6.example cass-8.example
        doubts:
          state-cass-7.example:
            reading: state
            machines: [cass-7.example]
            run: nodetool status
      mentions: |
        8 | cass-2.example cass-5.example cass-6.example 1 as-found 7 | 1 12 | cass-7.example
      says: |
        note: cass-2.example, cass-5.example, cass-6.example and 1 more were down when the export was made; scenario 'as-found' starts with them down (status.txt:7)
        note: 1 node has the status '?', neither up nor down: it counts as up (status.txt:12)
        text: cass-7.example has the status '?' in status.txt
    - run: import collapsed.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Cassandra, from collapsed.txt
        levels: [dc, rack, node]
        topology:
          "hall north":
            r1: [cass-1.example, cass-2.example]
            r3: [cass-5.example, cass-6.example]
            r4: [cass-7.example, cass-8.example]
            "rack 2": [cass-3.example, cass-4.example]
        scenarios:
          as-found:
            - kill cass-2.example cass-5.example cass-6.example cass-8.example
        doubts:
          state-cass-7.example:
            reading: state
            machines: [cass-7.example]
            run: nodetool status
      mentions: |
        8 | cass-2.example cass-5.example cass-6.example 1 as-found 7 | 1 12 | cass-7.example
    - run: import wrapped.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Cassandra, from wrapped.txt
        levels: [dc, rack, node]
        topology:
          "hall north":
            r1: [cass-1.example, cass-2.example]
            r3: [cass-5.example, cass-6.example]
            r4: [cass-7.example, cass-8.example]
            "rack 2": [cass-3.example, cass-4.example]
        scenarios:
          as-found:
            - kill cass-2.example cass-5.example cass-6.example cass-8.example
        doubts:
          state-cass-7.example:
            reading: state
            machines: [cass-7.example]
            run: nodetool status
      mentions: |
        8 | cass-2.example cass-5.example cass-6.example 1 as-found 9 | 1 19 | cass-7.example
    # the line of the datacenter was not copied
    - run: import part.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Cassandra, from part.txt
        levels: [rack, node]
        topology:
          r1: [cass-1.example, cass-2.example]
          r3: [cass-5.example, cass-6.example]
          r4: [cass-7.example, cass-8.example]
          "rack 2": [cass-3.example, cass-4.example]
        scenarios:
          as-found:
            - kill cass-2.example cass-5.example cass-6.example cass-8.example
        doubts:
          state-cass-7.example:
            reading: state
            machines: [cass-7.example]
            run: nodetool status
      mentions: |
        8 | cass-2.example cass-5.example cass-6.example 1 as-found 5 | 1 10 | cass-7.example
    - run: import tokens.txt
      exit: 0
      facts: |
        faultline: 1
        title: Cassandra, from tokens.txt
        levels: [dc, rack, node]
        topology:
          "hall north":
            r1: [10.3.0.1]
            r2: [10.3.0.2]
      mentions: |
        2
    - run: import cut.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        Rack
      says: |
        the column 'Rack' is missing
    - run: import odd.txt
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        this row does not fit the headings of its table
        write the output to a file, and don't change its spaces
    # racks that touch the status; a node with an unknown status keeps its token
    - run: import ring.txt schema.txt
      exit: 0
      facts: |
        printed: note*5 warning
        faultline: 1
        title: Cassandra, from ring.txt and schema.txt
        levels: [region, dc, az, node]
        topology:
          eu-central-1:
            eu:
              eu-central-1a: [10.3.0.1, 10.3.0.4]
              eu-central-1b: [10.3.0.2]
              eu-central-1c: [10.3.0.3]
        services:
          Orders:
            system: cassandra
            survive: {writes: [az], reads: [az]}
            shards:
              "-3074457345618258603": [10.3.0.3, 10.3.0.1, 10.3.0.2]
              "-9223372036854775808": [10.3.0.2, 10.3.0.3, 10.3.0.1]
              "3074457345618258602": [10.3.0.1, 10.3.0.2, 10.3.0.3]
        scenarios:
          as-found:
            - kill 10.3.0.3
        doubts:
          state-10.3.0.2:
            reading: state
            machines: [10.3.0.2]
            run: nodetool status
          cassandra-skipped:
            reading: none
          cassandra-filter:
            reading: more
      mentions: |
        4 | 3 | 10.3.0.3 as-found 8 | 1 7 | 1 3 | read_consistency write_consistency 3 | 1 | 10.3.0.2 | 1
      says: |
        schema.txt: Cassandra, DESCRIBE KEYSPACE: 3 shards, no machines
        note: 1 datacenter of a keyspace has no node in the ring, so its replicas are skipped (schema.txt:3)
        warning: schema.txt is filtered by 'DESCRIBE KEYSPACE Orders', so it can lack a part of the cluster (schema.txt:1)
        text: 1 datacenter of a keyspace has no node in the ring, so its replicas are skipped
        fix: run the command again without the filter
    - run: import schema.txt wrapped-ring.txt
      exit: 0
      facts: |
        printed: note*5 warning
        faultline: 1
        title: Cassandra, from schema.txt and wrapped-ring.txt
        levels: [region, dc, az, node]
        topology:
          eu-central-1:
            eu:
              eu-central-1a: [10.3.0.1, 10.3.0.4]
              eu-central-1b: [10.3.0.2]
              eu-central-1c: [10.3.0.3]
        services:
          Orders:
            system: cassandra
            survive: {writes: [az], reads: [az]}
            shards:
              "-3074457345618258603": [10.3.0.3, 10.3.0.1, 10.3.0.2]
              "-9223372036854775808": [10.3.0.2, 10.3.0.3, 10.3.0.1]
              "3074457345618258602": [10.3.0.1, 10.3.0.2, 10.3.0.3]
        scenarios:
          as-found:
            - kill 10.3.0.3
        doubts:
          cassandra-filter:
            reading: more
          state-10.3.0.2:
            reading: state
            machines: [10.3.0.2]
            run: nodetool status
          cassandra-skipped:
            reading: none
      mentions: |
        3 4 | 10.3.0.3 as-found 15 | 1 | 1 13 | 1 | read_consistency write_consistency 3 | 10.3.0.2 | 1
      says: |
        schema.txt: Cassandra, DESCRIBE KEYSPACE: no machines
    - run: import broken-ring.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        Token
    - run: import broken-token.txt
      exit: 1
      facts: |
        printed: error[FL091]*4
      says: |
        the row above was wrapped inside its token: write the output to a file
    - run: import no-token.txt
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        a row must end with its token
    - run: import pairs.txt
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        this table has no headings
    - run: import info.txt
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        this doesn't list the nodes with their racks: 'nodetool status' does
