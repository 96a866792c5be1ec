- name: import-cassandra
  fixture: import-cassandra
  steps:
    # a range over several lines; what is down from the status
    - run: import describering-orders.txt status.txt
      exit: 0
      stdout: |
        # faultline import describering-orders.txt status.txt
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
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              "-3074457345618258603": [10.4.0.2, 10.4.0.3, 10.4.1.2]
              "3074457345618258602": [10.4.0.3, 10.4.0.2, 10.4.1.3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.4.0.3
      stderr: |
        describering-orders.txt: Cassandra, nodetool describering: 2 shards, 4 machines
        status.txt: Cassandra, nodetool status: no more machines
        note: 10.4.0.3 was down when the export was made; scenario 'as-found' starts with it down (describering-orders.txt:3)
        note: clients choose the consistency level: LOCAL_QUORUM is assumed; 'read_consistency' and 'write_consistency' set others (describering-orders.txt:1)
    - run: import describering-orders.txt --service carts
      exit: 0
      stdout: |
        # faultline import describering-orders.txt --service carts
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
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              "-3074457345618258603": [10.4.0.2, 10.4.0.3, 10.4.1.2]
              "3074457345618258602": [10.4.0.3, 10.4.0.2, 10.4.1.3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cassandra-states:
            text: no output shows which Cassandra machines are down
            reading: state
            machines: [10.4.0.2, 10.4.0.3, 10.4.1.2, 10.4.1.3]
            run: nodetool status
      stderr: |
        describering-orders.txt: Cassandra, nodetool describering: 2 shards, 4 machines
        warning: machines of Cassandra that were down can count as up; this shows their states: nodetool status (describering-orders.txt:1)
        note: clients choose the consistency level: LOCAL_QUORUM is assumed; 'read_consistency' and 'write_consistency' set others (describering-orders.txt:1)
    - run: import ring.json
      exit: 0
      stdout: |
        # faultline import ring.json
        faultline: 1
        title: Cassandra, from ring.json
        levels: [dc, rack, node]

        topology:
          x:
            a: [10.4.9.1]
            b: [10.4.9.2]

        services:                             # no default requirement: no level has three domains
          keyspace:
            system: scylladb
            shards:
              "-9": [10.4.9.1, 10.4.9.2]
              "0": [10.4.9.2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cassandra-states:
            text: no output shows which Cassandra machines are down
            reading: state
            machines: [10.4.9.1, 10.4.9.2]
            run: nodetool status
      stderr: |
        ring.json: Cassandra, /storage_service/describe_ring: 2 shards, 2 machines
        warning: machines of Cassandra that were down can count as up; this shows their states: nodetool status (ring.json:1)
        note: clients choose the consistency level: LOCAL_QUORUM is assumed; 'read_consistency' and 'write_consistency' set others (ring.json:1)
    # copies are where the rules of Cassandra put them: two racks of munich, one node of vienna
    - run: import ring.txt keyspaces.txt
      exit: 0
      stdout: |
        # faultline import ring.txt keyspaces.txt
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
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              "-2": [10.5.1.3, 10.4.1.2]
              "-3074457345618258604": [10.5.1.2, 10.5.1.3]
              "-6148914691236517206": [10.4.1.4, 10.5.1.2]
              "-9223372036854775808": [10.4.1.3, 10.4.1.4]
              "6148914691236517204": [10.4.1.2, 10.4.1.3]
          orders:
            system: cassandra
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              "-2": [10.5.1.3, 10.4.1.2, 10.4.1.4]
              "-3074457345618258604": [10.5.1.2, 10.4.1.2, 10.4.1.4]
              "-6148914691236517206": [10.4.1.4, 10.5.1.2, 10.4.1.2]
              "-9223372036854775808": [10.4.1.3, 10.4.1.4, 10.5.1.2]
              "6148914691236517204": [10.4.1.2, 10.4.1.4, 10.5.1.2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.4.1.4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cassandra-skipped:
            text: "1 keyspace belongs to Cassandra itself: skipped"
            reading: none
          cassandra-skipped-2:
            text: "1 keyspace is skipped: its replicas follow neither NetworkTopologyStrategy nor SimpleStrategy"
            reading: none
      stderr: |
        ring.txt: Cassandra, nodetool ring: 6 machines
        keyspaces.txt: Cassandra, system_schema.keyspaces: 10 shards, no machines
        note: 10.4.1.4 was down when the export was made; scenario 'as-found' starts with it down (ring.txt:8)
        note: 1 keyspace belongs to Cassandra itself: skipped (keyspaces.txt:5)
        note: 1 keyspace is skipped: its replicas follow neither NetworkTopologyStrategy nor SimpleStrategy (keyspaces.txt:7)
        note: clients choose the consistency level: LOCAL_QUORUM is assumed; 'read_consistency' and 'write_consistency' set others (keyspaces.txt:2)
    - run: import keyspaces.txt ring.txt
      exit: 0
      stdout: |
        # faultline import keyspaces.txt ring.txt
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
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              "-2": [10.5.1.3, 10.4.1.2]
              "-3074457345618258604": [10.5.1.2, 10.5.1.3]
              "-6148914691236517206": [10.4.1.4, 10.5.1.2]
              "-9223372036854775808": [10.4.1.3, 10.4.1.4]
              "6148914691236517204": [10.4.1.2, 10.4.1.3]
          orders:
            system: cassandra
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              "-2": [10.5.1.3, 10.4.1.2, 10.4.1.4]
              "-3074457345618258604": [10.5.1.2, 10.4.1.2, 10.4.1.4]
              "-6148914691236517206": [10.4.1.4, 10.5.1.2, 10.4.1.2]
              "-9223372036854775808": [10.4.1.3, 10.4.1.4, 10.5.1.2]
              "6148914691236517204": [10.4.1.2, 10.4.1.4, 10.5.1.2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.4.1.4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cassandra-skipped:
            text: "1 keyspace belongs to Cassandra itself: skipped"
            reading: none
          cassandra-skipped-2:
            text: "1 keyspace is skipped: its replicas follow neither NetworkTopologyStrategy nor SimpleStrategy"
            reading: none
      stderr: |
        keyspaces.txt: Cassandra, system_schema.keyspaces: no machines
        ring.txt: Cassandra, nodetool ring: 10 shards, 6 machines
        note: 10.4.1.4 was down when the export was made; scenario 'as-found' starts with it down (ring.txt:8)
        note: 1 keyspace belongs to Cassandra itself: skipped (keyspaces.txt:5)
        note: 1 keyspace is skipped: its replicas follow neither NetworkTopologyStrategy nor SimpleStrategy
        note: clients choose the consistency level: LOCAL_QUORUM is assumed; 'read_consistency' and 'write_consistency' set others (ring.txt:2)
    - run: import ring.txt
      exit: 0
      stdout: |
        # faultline import ring.txt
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
          as-found:                           # down at the time of the export
            - kill 10.4.1.4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cassandra-skipped:
            text: "the ring has no replicas: add \"cqlsh -e 'SELECT keyspace_name, replication FROM system_schema.keyspaces'\""
            reading: none
      stderr: |
        ring.txt: Cassandra, nodetool ring: 6 machines
        note: 10.4.1.4 was down when the export was made; scenario 'as-found' starts with it down (ring.txt:8)
        note: the ring has no replicas: add "cqlsh -e 'SELECT keyspace_name, replication FROM system_schema.keyspaces'" (ring.txt:2)
    - run: import keyspaces.txt status.txt
      exit: 0
      stdout: |
        # faultline import keyspaces.txt status.txt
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
          as-found:                           # down at the time of the export
            - kill 10.4.0.3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cassandra-skipped:
            text: "1 keyspace belongs to Cassandra itself: skipped"
            reading: none
          cassandra-skipped-2:
            text: "keyspaces don't show which nodes have their data: add 'nodetool ring'"
            reading: none
      stderr: |
        keyspaces.txt: Cassandra, system_schema.keyspaces: no machines
        status.txt: Cassandra, nodetool status: 4 machines
        note: 10.4.0.3 was down when the export was made; scenario 'as-found' starts with it down (status.txt:7)
        note: 1 keyspace belongs to Cassandra itself: skipped (keyspaces.txt:5)
        note: keyspaces don't show which nodes have their data: add 'nodetool ring' (keyspaces.txt:2)

- name: import-cassandra-datacenter-down
  why: what Cassandra 5.0.9 printed in tests/lab while a datacenter was down
  fixture: import-cassandra-datacenter-down
  steps:
    - run: import describering.txt status.txt
      exit: 0
      stdout: |
        # faultline import describering.txt status.txt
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
            survive: {writes: [rack], reads: [rack]} # default requirement
            shards:
              "-411056233777782425": [10.0.0.3, 10.0.0.4, 10.0.0.5, 10.0.0.6, 10.0.0.1, 10.0.0.2]
              "-3485513579396041027": [10.0.0.2, 10.0.0.3, 10.0.0.4, 10.0.0.5, 10.0.0.6, 10.0.0.1]
              "-6559970925014299633": [10.0.0.1, 10.0.0.2, 10.0.0.3, 10.0.0.4, 10.0.0.5, 10.0.0.6]
              "2663401111840476177": [10.0.0.4, 10.0.0.5, 10.0.0.6, 10.0.0.1, 10.0.0.2, 10.0.0.3]
              "5737858457458734779": [10.0.0.5, 10.0.0.6, 10.0.0.1, 10.0.0.2, 10.0.0.3, 10.0.0.4]
              "8812315803076993381": [10.0.0.6, 10.0.0.1, 10.0.0.2, 10.0.0.3, 10.0.0.4, 10.0.0.5]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.0.0.4 10.0.0.5 10.0.0.6

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cassandra-minority:
            text: only members without a majority say that 10.0.0.4, 10.0.0.5 and 10.0.0.6 are down
            reading: state
            machines: [10.0.0.4, 10.0.0.5, 10.0.0.6]
            fix: ask another member, or check whether these run
      stderr: |
        describering.txt: Cassandra, nodetool describering: 6 shards, 6 machines
        status.txt: Cassandra, nodetool status: no more machines
        note: 10.0.0.4, 10.0.0.5, 10.0.0.6 were down when the export was made; scenario 'as-found' starts with them down (describering.txt:3)
        note: clients choose the consistency level: LOCAL_QUORUM is assumed; 'read_consistency' and 'write_consistency' set others (describering.txt:1)
    - run: import ring.txt
      exit: 0
      stdout: |
        # faultline import ring.txt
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
          as-found:                           # down at the time of the export
            - kill 10.0.0.4 10.0.0.5 10.0.0.6

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cassandra-skipped:
            text: "the ring has no replicas: add \"cqlsh -e 'SELECT keyspace_name, replication FROM system_schema.keyspaces'\""
            reading: none
      stderr: |
        ring.txt: Cassandra, nodetool ring: 6 machines
        note: 10.0.0.4, 10.0.0.5, 10.0.0.6 were down when the export was made; scenario 'as-found' starts with them down (ring.txt:15)
        note: the ring has no replicas: add "cqlsh -e 'SELECT keyspace_name, replication FROM system_schema.keyspaces'" (ring.txt:2)

- name: import-cassandra-states
  fixture: import-cassandra-states
  steps:
    # every state: a stopped or excluded node is down
    - run: import status.txt
      exit: 0
      stdout: |
        # faultline import status.txt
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
          as-found:                           # down at the time of the export
            - kill cass-2.example cass-5.example cass-6.example cass-8.example

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-cass-7.example:
            text: cass-7.example has the status '?' in status.txt
            reading: state
            machines: [cass-7.example]
            run: nodetool status
      stderr: |
        status.txt: Cassandra, nodetool status: 8 machines
        note: cass-2.example, cass-5.example, cass-6.example and 1 more were down when the export was made; scenario 'as-found' starts with them down (status.txt:7)
        note: 1 node has the status '?', neither up nor down: it counts as up (status.txt:12)
    - run: import collapsed.txt
      exit: 0
      stdout: |
        # faultline import collapsed.txt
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
          as-found:                           # down at the time of the export
            - kill cass-2.example cass-5.example cass-6.example cass-8.example

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-cass-7.example:
            text: cass-7.example has the status '?' in collapsed.txt
            reading: state
            machines: [cass-7.example]
            run: nodetool status
      stderr: |
        collapsed.txt: Cassandra, nodetool status: 8 machines
        note: cass-2.example, cass-5.example, cass-6.example and 1 more were down when the export was made; scenario 'as-found' starts with them down (collapsed.txt:7)
        note: 1 node has the status '?', neither up nor down: it counts as up (collapsed.txt:12)
    - run: import wrapped.txt
      exit: 0
      stdout: |
        # faultline import wrapped.txt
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
          as-found:                           # down at the time of the export
            - kill cass-2.example cass-5.example cass-6.example cass-8.example

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-cass-7.example:
            text: cass-7.example has the status '?' in wrapped.txt
            reading: state
            machines: [cass-7.example]
            run: nodetool status
      stderr: |
        wrapped.txt: Cassandra, nodetool status: 8 machines
        note: cass-2.example, cass-5.example, cass-6.example and 1 more were down when the export was made; scenario 'as-found' starts with them down (wrapped.txt:9)
        note: 1 node has the status '?', neither up nor down: it counts as up (wrapped.txt:19)
    # the line of the datacenter was not copied
    - run: import part.txt
      exit: 0
      stdout: |
        # faultline import part.txt
        faultline: 1
        title: Cassandra, from part.txt
        levels: [rack, node]

        topology:
          r1: [cass-1.example, cass-2.example]
          r3: [cass-5.example, cass-6.example]
          r4: [cass-7.example, cass-8.example]
          "rack 2": [cass-3.example, cass-4.example]

        scenarios:
          as-found:                           # down at the time of the export
            - kill cass-2.example cass-5.example cass-6.example cass-8.example

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-cass-7.example:
            text: cass-7.example has the status '?' in part.txt
            reading: state
            machines: [cass-7.example]
            run: nodetool status
      stderr: |
        part.txt: Cassandra, nodetool status: 8 machines
        note: cass-2.example, cass-5.example, cass-6.example and 1 more were down when the export was made; scenario 'as-found' starts with them down (part.txt:5)
        note: 1 node has the status '?', neither up nor down: it counts as up (part.txt:10)
    - run: import tokens.txt
      exit: 0
      stdout: |
        # faultline import tokens.txt
        faultline: 1
        title: Cassandra, from tokens.txt
        levels: [dc, rack, node]

        topology:
          "hall north":
            r1: [10.3.0.1]
            r2: [10.3.0.2]
      stderr: |
        tokens.txt: Cassandra, nodetool status: 2 machines
    - run: import cut.txt
      exit: 1
      stderr: |
        cut.txt:2:1: error[FL091] the column 'Rack' is missing
          |
        2 | ======================
          | ^~~~~~~~~~~~~~~~~~~~~~
    - run: import odd.txt
      exit: 1
      stderr: |
        odd.txt:7:1: error[FL091] this row does not fit the headings of its table
          |
        7 | UZ  10.3.0.2        224.82 KiB  16      65.4%   0d5e8f4a-0000-4d5e-8f4a-000000000012  r2
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: write the output to a file, and don't change its spaces
    # racks that touch the status; a node with an unknown status keeps its token
    - run: import ring.txt schema.txt
      exit: 0
      stdout: |
        # faultline import ring.txt schema.txt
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
            survive: {writes: [az], reads: [az]} # default requirement
            shards:
              "-3074457345618258603": [10.3.0.3, 10.3.0.1, 10.3.0.2]
              "-9223372036854775808": [10.3.0.2, 10.3.0.3, 10.3.0.1]
              "3074457345618258602": [10.3.0.1, 10.3.0.2, 10.3.0.3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.3.0.3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-10.3.0.2:
            text: 10.3.0.2 has the status '?' in ring.txt
            reading: state
            machines: [10.3.0.2]
            run: nodetool status
          cassandra-skipped:
            text: 1 datacenter of a keyspace has no node in the ring, so its replicas are skipped
            reading: none
          cassandra-filter:
            text: schema.txt is filtered by 'DESCRIBE KEYSPACE Orders', so it can lack a part of the cluster
            reading: more
            fix: run the command again without the filter
      stderr: |
        ring.txt: Cassandra, nodetool ring: 4 machines
        schema.txt: Cassandra, DESCRIBE KEYSPACE: 3 shards, no machines
        note: 10.3.0.3 was down when the export was made; scenario 'as-found' starts with it down (ring.txt:8)
        note: 1 node has the status '?', neither up nor down: it counts as up (ring.txt:7)
        note: 1 datacenter of a keyspace has no node in the ring, so its replicas are skipped (schema.txt:3)
        note: clients choose the consistency level: LOCAL_QUORUM is assumed; 'read_consistency' and 'write_consistency' set others (schema.txt:3)
        warning: schema.txt is filtered by 'DESCRIBE KEYSPACE Orders', so it can lack a part of the cluster (schema.txt:1)
        note: racks have the names of cloud zones, and are imported as zones; '--level rack=rack' keeps racks
    - run: import schema.txt wrapped-ring.txt
      exit: 0
      stdout: |
        # faultline import schema.txt wrapped-ring.txt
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
            survive: {writes: [az], reads: [az]} # default requirement
            shards:
              "-3074457345618258603": [10.3.0.3, 10.3.0.1, 10.3.0.2]
              "-9223372036854775808": [10.3.0.2, 10.3.0.3, 10.3.0.1]
              "3074457345618258602": [10.3.0.1, 10.3.0.2, 10.3.0.3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.3.0.3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cassandra-filter:
            text: schema.txt is filtered by 'DESCRIBE KEYSPACE Orders', so it can lack a part of the cluster
            reading: more
            fix: run the command again without the filter
          state-10.3.0.2:
            text: 10.3.0.2 has the status '?' in wrapped-ring.txt
            reading: state
            machines: [10.3.0.2]
            run: nodetool status
          cassandra-skipped:
            text: 1 datacenter of a keyspace has no node in the ring, so its replicas are skipped
            reading: none
      stderr: |
        schema.txt: Cassandra, DESCRIBE KEYSPACE: no machines
        wrapped-ring.txt: Cassandra, nodetool ring: 3 shards, 4 machines
        note: 10.3.0.3 was down when the export was made; scenario 'as-found' starts with it down (wrapped-ring.txt:15)
        warning: schema.txt is filtered by 'DESCRIBE KEYSPACE Orders', so it can lack a part of the cluster (schema.txt:1)
        note: 1 node has the status '?', neither up nor down: it counts as up (wrapped-ring.txt:13)
        note: 1 datacenter of a keyspace has no node in the ring, so its replicas are skipped
        note: clients choose the consistency level: LOCAL_QUORUM is assumed; 'read_consistency' and 'write_consistency' set others (wrapped-ring.txt:3)
        note: racks have the names of cloud zones, and are imported as zones; '--level rack=rack' keeps racks
    - run: import broken-ring.txt
      exit: 1
      stderr: |
        broken-ring.txt:4:1: error[FL091] the column 'Token' is missing
          |
        4 | 
          | ^
    - run: import broken-token.txt
      exit: 1
      stderr: |
        broken-token.txt:12:1: error[FL091] the row above was wrapped inside its token: write the output to a file
           |
        12 | 72036854775808
           | ^~~~~~~~~~~~~~
        broken-token.txt:14:1: error[FL091] the row above was wrapped inside its token: write the output to a file
           |
        14 | 57345618258603
           | ^~~~~~~~~~~~~~
        broken-token.txt:16:1: error[FL091] the row above was wrapped inside its token: write the output to a file
           |
        16 | 7345618258602
           | ^~~~~~~~~~~~~
        broken-token.txt:18:1: error[FL091] the row above was wrapped inside its token: write the output to a file
           |
        18 | 4691236517204
           | ^~~~~~~~~~~~~
    - run: import no-token.txt
      exit: 1
      stderr: |
        no-token.txt:5:1: error[FL091] a row must end with its token
          |
        5 | 10.0.0.1   r1          Up     Normal  1.2 GB          33.3%
          | ^~~~~~~~
    - run: import pairs.txt
      exit: 1
      stderr: |
        pairs.txt:2:1: error[FL091] this table has no headings
          |
        2 | ===============
          | ^~~~~~~~~~~~~~~
    - run: import info.txt
      exit: 1
      stderr: |
        info.txt:1:1: error[FL091] this doesn't list the nodes with their racks: 'nodetool status' does
          |
        1 | Gossip active          : true
          | ^
          = fix: 'faultline import --how cassandra' shows what to run
