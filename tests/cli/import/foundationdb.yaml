- name: import-foundationdb
  fixture: import-foundationdb
  steps:
    # nine coordinators, one of them dead; machines with several processes, and one that stores nothing
    - run: import halls.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: FoundationDB, from halls.json
        levels: [dc, hall, machine]
        topology:
          ams:
            hall1: [fdb-11, fdb-12, fdb-13, fdb-19]
            hall2: [fdb-21, fdb-22, fdb-23]
            hall3: [fdb-31, fdb-32]
            unknown: [10.4.3.3]
        services:
          coordinators:
            system: consensus
            survive: {writes: [hall], reads: [hall], data: [hall]}
            replicas: [10.4.3.3, fdb-11, fdb-12, fdb-13, fdb-21, fdb-22, fdb-23, fdb-31, fdb-32]
          data:
            system: foundationdb-three-data-hall
            needs: {coordinators: down}
            survive: {writes: [hall], reads: [hall], data: [hall]}
            replicas: [fdb-11, fdb-12, fdb-13, fdb-21, fdb-22, fdb-23, fdb-31, fdb-32]
        scenarios:
          as-found:
            - kill 10.4.3.3
      mentions: |
        2 10 | 10.4.3.3 unknown | 10.4.3.3 as-found 49
      says: |
        halls.json: FoundationDB, status json: 2 shards, 10 machines
    # ids that nobody chose, racks as zones; a process that was missed
    - run: import double.json
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: FoundationDB, from double.json
        levels: [fault-domain, machine]
        topology:
          rack-1: [10.5.0.1, 10.5.0.2]
          rack-2: [10.5.0.3, 10.5.0.4]
          unknown: [10.5.0.5]
        services:
          coordinators:
            system: consensus
            survive: {writes: [machine], reads: [machine], data: [machine]}
            replicas: [10.5.0.1, 10.5.0.2, 10.5.0.3]
        scenarios:
          as-found:
            - kill 10.5.0.5
        doubts:
          foundationdb-skipped:
            reading: none
      mentions: |
        1 5 | 10.5.0.5 unknown | 10.5.0.5 as-found 47 | 37 | unknown
      says: |
        double.json: FoundationDB, status json: 1 shard, 5 machines
        note: the status doesn't say which machines have the same data, so only the coordinators are imported (double.json:37)
    - run: import --how foundationdb
      exit: 0
      stdout: |
        fdbcli --exec 'status json' > status.json
        faultline import status.json -o cluster.yaml

        The status doesn't say which machines have the same data. With the modes three_data_hall and three_datacenter, all
        of the cluster is imported, otherwise its coordinators.
        A machine that is down is in it only if it is a coordinator or failed recently, and without its location.
        If the database is unavailable, all of this is stopped.

        Not imported: machines with the same data in the modes single, double and triple, regions, and satellites.

        Assumed settings, to save as another file for the import:
          (set -x; :
          fdbcli --exec 'status json'
          ) > settings.txt 2>&1
    # while the database is unavailable, most of the status is missing
    - run: import unavailable.json
      exit: 0
      facts: |
        printed: note*5 warning
        faultline: 1
        title: FoundationDB, from unavailable.json
        levels: [machine]
        topology: [10.5.0.1, 10.5.0.2, 10.5.0.3]
        services:
          coordinators:
            system: consensus
            survive: {writes: [machine], reads: [machine], data: [machine]}
            replicas: [10.5.0.1, 10.5.0.2, 10.5.0.3]
        scenarios:
          as-found:
            - stop coordinators
            - kill 10.5.0.2
        doubts:
          state-10.5.0.3:
            reading: state
            machines: [10.5.0.3]
            run: fdbcli --exec 'status json'
          foundationdb-skipped:
            reading: none
      mentions: |
        1 3 | 10.5.0.2 as-found 3 | coordinators as-found 2 | 10.5.0.3 4 | coordinators 1 | coordinators 5 | 10.5.0.3 | coordinators
      says: |
        warning: 10.5.0.3 has no state in unavailable.json (unavailable.json:4)
        note: the database was unavailable, so the coordinators are imported as such (unavailable.json:5)
    - run: import text.txt
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        this has no localities: run fdbcli --exec 'status json'
