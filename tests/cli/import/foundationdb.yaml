- name: import-foundationdb
  fixture: import-foundationdb
  steps:
    # nine coordinators, one of them dead; machines with several processes, and one that stores nothing
    - run: import halls.json
      exit: 0
      stdout: |
        # faultline import halls.json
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
            survive: {writes: [hall], reads: [hall], data: [hall]} # default requirement
            replicas: [10.4.3.3, fdb-11, fdb-12, fdb-13, fdb-21, fdb-22, fdb-23, fdb-31, fdb-32]
          data:
            system: foundationdb-three-data-hall
            needs: {coordinators: down}
            survive: {writes: [hall], reads: [hall], data: [hall]} # default requirement
            replicas: [fdb-11, fdb-12, fdb-13, fdb-21, fdb-22, fdb-23, fdb-31, fdb-32]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.4.3.3
      stderr: |
        halls.json: FoundationDB, status json: 2 shards, 10 machines
        note: 10.4.3.3 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: 10.4.3.3 was down when the export was made; scenario 'as-found' starts with it down (halls.json:49)
    # ids that nobody chose, racks as zones; a process that was missed
    - run: import double.json
      exit: 0
      stdout: |
        # faultline import double.json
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
            survive: {writes: [machine], reads: [machine], data: [machine]} # default requirement
            replicas: [10.5.0.1, 10.5.0.2, 10.5.0.3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.5.0.5

        doubts:                               # what the exports leave unknown; remove what you have resolved
          foundationdb-skipped:
            text: the status doesn't say which machines have the same data, so only the coordinators are imported
            reading: none
      stderr: |
        double.json: FoundationDB, status json: 1 shard, 5 machines
        note: 10.5.0.5 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: 10.5.0.5 was down when the export was made; scenario 'as-found' starts with it down (double.json:47)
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
      stdout: |
        # faultline import unavailable.json
        faultline: 1
        title: FoundationDB, from unavailable.json
        levels: [machine]

        topology: [10.5.0.1, 10.5.0.2, 10.5.0.3]

        services:
          coordinators:
            system: consensus
            survive: {writes: [machine], reads: [machine], data: [machine]} # default requirement
            replicas: [10.5.0.1, 10.5.0.2, 10.5.0.3]

        scenarios:
          as-found:                           # down at the time of the export
            - stop coordinators
            - kill 10.5.0.2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-10.5.0.3:
            text: 10.5.0.3 has no state in unavailable.json
            reading: state
            machines: [10.5.0.3]
            run: fdbcli --exec 'status json'
          foundationdb-skipped:
            text: the status doesn't say which machines have the same data, so only the coordinators are imported
            reading: none
      stderr: |
        unavailable.json: FoundationDB, status json: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 10.5.0.2 was down when the export was made; scenario 'as-found' starts with it down (unavailable.json:3)
        note: 'coordinators' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (unavailable.json:2)
        warning: 10.5.0.3 has no state in unavailable.json (unavailable.json:4)
        note: the status doesn't say which machines have the same data, so only the coordinators are imported (unavailable.json:1)
        note: the database was unavailable, so the coordinators are imported as such (unavailable.json:5)
    - run: import text.txt
      exit: 1
      stderr: |
        text.txt:1:1: error[FL091] this has no localities: run fdbcli --exec 'status json'
          |
        1 | Using cluster file `/etc/foundationdb/fdb.cluster'.
          | ^
          = fix: 'faultline import --how foundationdb' shows what to run
