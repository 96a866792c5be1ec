- name: import-mysql
  why: framed, and with TABs; two members on one host
  fixture: import-mysql
  steps:
    - run: import members.txt
      exit: 0
      stdout: |
        # faultline import members.txt
        faultline: 1
        title: MySQL Group Replication, from members.txt
        levels: [node]

        topology: [my-1, my-2, my-3]

        services:
          mysql:
            system: mysql-group-replication
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [my-2, my-1, my-3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill my-3
      stderr: |
        members.txt: MySQL Group Replication, replication_group_members: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: my-3 was down when the export was made; scenario 'as-found' starts with it down (members.txt:6)
        note: 1 replica was not in sync yet, but its shard needs it for a majority, so it counts as in sync (members.txt:1)
    - run: import tabs.txt
      exit: 0
      stdout: |
        # faultline import tabs.txt
        faultline: 1
        title: MySQL Group Replication, from tabs.txt
        levels: [host, member]

        topology:
          localhost: [localhost:3307, localhost:3308]

        services:                             # no default requirement: no level has three domains
          mysql:
            system: mysql-group-replication
            replicas: [localhost:3307, localhost:3308]
      stderr: |
        tabs.txt: MySQL Group Replication, replication_group_members: 1 shard, 2 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE

- name: import-mysql-shell
  fixture: import-mysql-shell
  steps:
    # MySQL Shell also lists members that were expelled, replicas, and sets of clusters
    - run: import status.txt
      exit: 0
      stdout: |
        # faultline import status.txt
        faultline: 1
        title: MySQL Group Replication, from status.txt
        levels: [node]

        topology: [cash-1, cash-2, cash-3, cash-9]

        services:
          cash:
            system: mysql-group-replication
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - cash-2
              - cash-1
              - cash-3
              - {at: cash-9, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - kill cash-3
      stderr: |
        status.txt: MySQL Group Replication, status() of MySQL Shell: 1 shard, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: cash-3 was down when the export was made; scenario 'as-found' starts with it down (status.txt:19)
    - run: import describe.json
      exit: 0
      stdout: |
        # faultline import describe.json
        faultline: 1
        title: MySQL Group Replication, from describe.json
        levels: [node]

        topology: [cash-1, cash-2]

        services:                             # no default requirement: no level has three domains
          cash:
            system: mysql-group-replication
            replicas: [cash-1, cash-2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          mysql-states:
            text: no output shows which MySQL Group Replication machines are down
            reading: state
            machines: [cash-1, cash-2]
            run: SELECT * FROM performance_schema.replication_group_members
      stderr: |
        describe.json: MySQL Group Replication, status() of MySQL Shell: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of MySQL Group Replication that were down can count as up; this shows their states: SELECT * FROM performance_schema.replication_group_members (describe.json:1)
    - run: import replica-set.json
      exit: 0
      stdout: |
        # faultline import replica-set.json
        faultline: 1
        title: MySQL Group Replication, from replica-set.json
        levels: [node]

        topology: [bill-1, bill-2]

        services:                             # no default requirement: no level has three domains
          bills:
            system: primary-standby
            replicas:
              - bill-1
              - {at: bill-2, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - kill bill-2
      stderr: |
        replica-set.json: MySQL Group Replication, status() of MySQL Shell: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: bill-2 was down when the export was made; scenario 'as-found' starts with it down (replica-set.json:3)
    - run: import set.json
      exit: 0
      stdout: |
        # faultline import set.json
        faultline: 1
        title: MySQL Group Replication, from set.json
        levels: [node]

        topology: [n1, s1]

        services:                             # no default requirement: no level has three domains
          north:
            system: mysql-group-replication
            replicas: [n1]
          south:
            system: mysql-group-replication
            replicas: [s1]
      stderr: |
        set.json: MySQL Group Replication, status() of MySQL Shell: 2 shards, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
    - run: import set-short.json
      exit: 1
      stderr: |
        set-short.json:1:1: error[FL091] this output has no members: run clusterSet.status({extended: 1})
          |
        1 | {"domainName": "shops", "primaryCluster": "north", "clusters": {"north": {"clusterRole": "PRIMARY", "globalStatu...
          | ^
          = fix: 'faultline import --how mysql' shows what to run
    # the table in all formats of the clients
    - run: import vertical.txt
      exit: 0
      stdout: |
        # faultline import vertical.txt
        faultline: 1
        title: MySQL Group Replication, from vertical.txt
        levels: [node]

        topology: [cash-1, cash-2]

        services:                             # no default requirement: no level has three domains
          mysql:
            system: mysql-group-replication
            replicas: [cash-1, cash-2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill cash-2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-cash-2:
            text: only members without a majority say that cash-2 is down
            reading: state
            machines: [cash-2]
            fix: ask another member, or check whether these run
      stderr: |
        vertical.txt: MySQL Group Replication, replication_group_members: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: cash-2 was down when the export was made; scenario 'as-found' starts with it down (vertical.txt:13)
    - run: import rows.json
      exit: 0
      stdout: |
        # faultline import rows.json
        faultline: 1
        title: MySQL Group Replication, from rows.json
        levels: [node]

        topology: [cash-1, cash-2]

        services:                             # no default requirement: no level has three domains
          mysql:
            system: mysql-group-replication
            replicas: [cash-1, cash-2]
      stderr: |
        rows.json: MySQL Group Replication, replication_group_members: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 1 replica was not in sync yet, but its shard needs it for a majority, so it counts as in sync (rows.json:1)
    - run: import rows.ndjson
      exit: 0
      stdout: |
        # faultline import rows.ndjson
        faultline: 1
        title: MySQL Group Replication, from rows.ndjson
        levels: [node]

        topology: [cash-1, cash-2]

        services:                             # no default requirement: no level has three domains
          mysql:
            system: mysql-group-replication
            replicas: [cash-1, cash-2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill cash-2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-cash-2:
            text: only members without a majority say that cash-2 is down
            reading: state
            machines: [cash-2]
            fix: ask another member, or check whether these run
      stderr: |
        rows.ndjson: MySQL Group Replication, replication_group_members: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: cash-2 was down when the export was made; scenario 'as-found' starts with it down (rows.ndjson:7)
    - run: import version-5.7.txt
      exit: 0
      stdout: |
        # faultline import version-5.7.txt
        faultline: 1
        title: MySQL Group Replication, from version-5.7.txt
        levels: [node]

        topology: [cash-1, cash-2]

        services:                             # no default requirement: no level has three domains
          mysql:
            system: mysql-group-replication
            replicas: [cash-1, cash-2]
      stderr: |
        version-5.7.txt: MySQL Group Replication, replication_group_members: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
    - run: import spaces.txt
      exit: 0
      stdout: |
        # faultline import spaces.txt
        faultline: 1
        title: MySQL Group Replication, from spaces.txt
        levels: [node]

        topology: [cash-1, cash-2]

        services:                             # no default requirement: no level has three domains
          mysql:
            system: mysql-group-replication
            replicas: [cash-1, cash-2]
      stderr: |
        spaces.txt: MySQL Group Replication, replication_group_members: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
    - run: import unheaded.txt
      exit: 0
      stdout: |
        # faultline import unheaded.txt
        faultline: 1
        title: MySQL Group Replication, from unheaded.txt
        levels: [node]

        topology: [cash-1, cash-2]

        services:                             # no default requirement: no level has three domains
          mysql:
            system: mysql-group-replication
            replicas: [cash-1, cash-2]
      stderr: |
        unheaded.txt: MySQL Group Replication, replication_group_members: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
    - run: import stopped.txt
      exit: 1
      stderr: |
        stopped.txt:4:1: error[FL091] Group Replication is not running on this server: ask another member
          |
        4 | | group_replication_applier |           |             |        NULL | OFFLINE      |             |
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
