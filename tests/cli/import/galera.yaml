- name: import-galera
  fixture: import-galera
  steps:
    # the arbitrator votes; one that tells no address
    - run: import members.txt
      exit: 0
      stdout: |
        # faultline import members.txt
        faultline: 1
        title: Galera, from members.txt
        levels: [node]

        topology: [garb, maria-9, maria-10]

        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - {at: garb, role: arbiter}
              - maria-9
              - maria-10

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-states:
            text: no output shows which Galera machines are down
            reading: state
            machines: [garb, maria-9, maria-10]
            run: SHOW STATUS LIKE 'wsrep%'
      stderr: |
        members.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%' (members.txt:1)
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (members.txt:1)
    - run: import membership.txt --service db
      exit: 0
      stdout: |
        # faultline import membership.txt --service db
        faultline: 1
        title: Galera, from membership.txt
        levels: [node]

        topology: [maria-9, maria-10]

        services:                             # no default requirement: no level has three domains
          db:
            system: galera
            replicas: [maria-9, maria-10]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-states:
            text: no output shows which Galera machines are down
            reading: state
            machines: [maria-9, maria-10]
            run: SHOW STATUS LIKE 'wsrep%'
      stderr: |
        membership.txt: Galera, SHOW WSREP_MEMBERSHIP: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%' (membership.txt:1)
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (membership.txt:1)
    # segments, where any is set
    - run: import view.txt
      exit: 0
      stdout: |
        # faultline import view.txt
        faultline: 1
        title: Galera, from view.txt
        levels: [segment, node]

        topology:
          segment-1: [px1, px2]
          segment-2: [px3]

        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [px1, px2, px3]

        scenarios:
          as-found:                           # down at the time of the export
            - stop galera px3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      stderr: |
        view.txt: Galera, pxc_cluster_view: 1 shard, 3 machines
        note: 1 of 3 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (view.txt:1)
    - run: import status.txt
      exit: 0
      stdout: |
        # faultline import status.txt
        faultline: 1
        title: Galera, from status.txt
        levels: [node]

        topology: [10.8.0.9, 10.8.0.10, garb]

        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - 10.8.0.9
              - 10.8.0.10
              - {at: garb, role: arbiter}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      stderr: |
        status.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (status.txt:1)
    - run: import auto.txt
      exit: 1
      stderr: |
        auto.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, no machines
        auto.txt:3:1: error[FL091] the members have no addresses here: run SELECT * FROM mysql.wsrep_cluster_members
          |
        3 | wsrep_incoming_addresses    AUTO,AUTO
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
    - run: import cut.txt
      exit: 0
      stdout: |
        # faultline import cut.txt
        faultline: 1
        title: Galera, from cut.txt
        levels: [node]

        topology: [maria-10]

        services:                             # no default requirement: no level has three domains
          galera:
            system: galera
            replicas: [maria-10]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-table:
            text: the table in cut.txt lacks rows or its end
            reading: more
            fix: copy the whole table
          state-maria-10:
            text: no output shows which Galera machines are down
            reading: state
            machines: [maria-10]
            run: SHOW STATUS LIKE 'wsrep%'
      stderr: |
        cut.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 1 machine
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%' (cut.txt:1)
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (cut.txt:1)
        warning: the table is not whole: rows of it are missing, or its end is (cut.txt:4)
    - run: import --how galera
      exit: 0
      stdout: |
        mariadb -e 'SELECT node_name, node_incoming_address FROM mysql.wsrep_cluster_members' > members.txt
        mariadb -e "SHOW STATUS LIKE 'wsrep%'" > status.txt
        mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'" > address.txt
        faultline import members.txt status.txt address.txt -o cluster.yaml

        status.txt shows whether the members had a quorum. A member that is down disappears from the first two outputs while
        the others have one. address.txt has all that are configured, so the missing ones were down.
        Percona XtraDB Cluster also lists segments, which are a level if any is set:
          mysql -e 'SELECT * FROM performance_schema.pxc_cluster_view' > members.txt

        Not imported: 'pc.weight', and locations, except for segments.

        Assumed settings, to save as another file for the import:
          (set -x; :
          mariadb -Ne "SHOW GLOBAL VARIABLES LIKE 'wsrep_provider_options'"
          mariadb -e "SHOW GLOBAL VARIABLES LIKE 'innodb_flush_log_at_trx_commit'"
          ) > settings.txt 2>&1

- name: import-galera-down
  fixture: import-galera-down
  steps:
    # a member is down, and the others have a quorum
    - run: import members.txt status.txt
      exit: 0
      stdout: |
        # faultline import members.txt status.txt
        faultline: 1
        title: Galera, from members.txt and status.txt
        levels: [node]

        topology: [maria-1, maria-2, maria-3]

        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [maria-1, maria-2, maria-3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill maria-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      stderr: |
        members.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 3 machines
        status.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: maria-3 was down when the export was made; scenario 'as-found' starts with it down (members.txt:4)
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (members.txt:1)
    # two members see each other, and wait for the third one
    - run: import no-quorum.txt members.txt
      exit: 0
      stdout: |
        # faultline import no-quorum.txt members.txt
        faultline: 1
        title: Galera, from no-quorum.txt and members.txt
        levels: [node]

        topology: [maria-1, maria-2, maria-3]

        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [maria-1, maria-2, maria-3]

        scenarios:
          as-found:                           # down at the time of the export
            - stop galera
            - kill maria-2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      stderr: |
        no-quorum.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, 2 machines
        members.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: maria-2 was down when the export was made; scenario 'as-found' starts with it down (members.txt:3)
        note: 'galera' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (members.txt:1)
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (no-quorum.txt:1)
    # another member shows that only one of them is cut off
    - run: import status.txt isolated.txt members.txt
      exit: 0
      stdout: |
        # faultline import status.txt isolated.txt members.txt
        faultline: 1
        title: Galera, from status.txt, isolated.txt and members.txt
        levels: [node]

        topology: [maria-1, maria-2, maria-3]

        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [maria-1, maria-2, maria-3]

        scenarios:
          as-found:                           # down at the time of the export
            - stop galera maria-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      stderr: |
        status.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, 2 machines
        isolated.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 more machine
        members.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 1 of 3 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (status.txt:1)
    - run: import members.txt disconnected.txt
      exit: 0
      stdout: |
        # faultline import members.txt disconnected.txt
        faultline: 1
        title: Galera, from members.txt and disconnected.txt
        levels: [node]

        topology: [maria-1, maria-2, maria-3]

        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [maria-1, maria-2, maria-3]

        scenarios:
          as-found:                           # down at the time of the export
            - stop galera

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-unlisted:
            text: no output has the states of maria-1, maria-2 and maria-3
            reading: state
            machines: [maria-1, maria-2, maria-3]
            run: SHOW STATUS LIKE 'wsrep%'
      stderr: |
        members.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 3 machines
        disconnected.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, no machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 'galera' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (members.txt:1)
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (members.txt:1)
        warning: no output has the states of maria-1, maria-2 and maria-3 (members.txt:2)
    - run: import vertical.txt members.txt
      exit: 0
      stdout: |
        # faultline import vertical.txt members.txt
        faultline: 1
        title: Galera, from vertical.txt and members.txt
        levels: [node]

        topology: [maria-1, maria-2, maria-3]

        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [maria-1, maria-2, maria-3]

        scenarios:
          as-found:                           # down at the time of the export
            - stop galera

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-unlisted:
            text: no output has the states of maria-1, maria-2 and maria-3
            reading: state
            machines: [maria-1, maria-2, maria-3]
            run: SHOW STATUS LIKE 'wsrep%'
      stderr: |
        vertical.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, no machines
        members.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 'galera' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (members.txt:1)
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (vertical.txt:1)
        warning: no output has the states of maria-1, maria-2 and maria-3 (members.txt:2)
    - run: import vertical.txt
      exit: 0
      stdout: |
        # faultline import vertical.txt
        faultline: 1
        title: Galera, from vertical.txt
        levels: [node]

        topology: [unassigned]

        services:                             # no default requirement: no level has three domains
          galera:
            system: galera
            replicas: [unassigned]

        scenarios:
          as-found:                           # down at the time of the export
            - kill unassigned

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-lost:
            text: 1 shard has no replica left, and no export says where the last one was
            reading: none
            machines: [unassigned]
      stderr: |
        vertical.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, no machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (vertical.txt:1)
        note: 1 shard has no replica left, and is imported as down (vertical.txt:1)
    # the status has no addresses, but the list has
    - run: import auto.txt members.txt
      exit: 0
      stdout: |
        # faultline import auto.txt members.txt
        faultline: 1
        title: Galera, from auto.txt and members.txt
        levels: [node]

        topology: [maria-1, maria-2, maria-3]

        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [maria-1, maria-2, maria-3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill maria-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          state-maria-3:
            text: 1 member is down, but the outputs have no common addresses to tell which
            reading: state
            machines: [maria-3]
            run: SHOW STATUS LIKE 'wsrep%'
          galera-unlisted:
            text: no output has the states of maria-1 and maria-2
            reading: state
            machines: [maria-1, maria-2]
            run: SHOW STATUS LIKE 'wsrep%'
      stderr: |
        auto.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, no machines
        members.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: maria-3 was down when the export was made; scenario 'as-found' starts with it down (members.txt:4)
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (auto.txt:1)
        warning: 1 member was down, but not necessarily the one that counts as down: the exports have no common addresses (members.txt:4)
        warning: no output has the states of maria-1 and maria-2 (members.txt:2)

- name: import-galera-tables
  fixture: import-galera-tables
  steps:
    - run: import view.txt
      exit: 0
      stdout: |
        # faultline import view.txt
        faultline: 1
        title: Galera, from view.txt
        levels: [segment, node]

        topology:
          segment-1: [px1]
          segment-2: [px2]

        services:                             # no default requirement: no level has three domains
          galera:
            system: galera
            replicas: [px1, px2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      stderr: |
        view.txt: Galera, pxc_cluster_view: 1 shard, 2 machines
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (view.txt:1)
    - run: import vertical.txt
      exit: 0
      stdout: |
        # faultline import vertical.txt
        faultline: 1
        title: Galera, from vertical.txt
        levels: [node]

        topology: [garb, maria-1]

        services:                             # no default requirement: no level has three domains
          galera:
            system: galera
            replicas:
              - {at: garb, role: arbiter}
              - maria-1

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-states:
            text: no output shows which Galera machines are down
            reading: state
            machines: [garb, maria-1]
            run: SHOW STATUS LIKE 'wsrep%'
      stderr: |
        vertical.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%' (vertical.txt:1)
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (vertical.txt:1)
    - run: import status.txt
      exit: 0
      stdout: |
        # faultline import status.txt
        faultline: 1
        title: Galera, from status.txt
        levels: [node]

        topology: [10.8.1.1, 10.8.1.2]

        services:                             # no default requirement: no level has three domains
          galera:
            system: galera
            replicas: [10.8.1.1, 10.8.1.2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop galera

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-quorum:
            text: the member that printed the status has no quorum, and knows only a part of the cluster
            reading: more
            run: mariadb -e 'SELECT node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
      stderr: |
        status.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 'galera' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (status.txt:2)
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (status.txt:2)
        warning: the member that printed this has no quorum, and knows only a part of the cluster (status.txt:6)
    - run: import status-spaces.txt
      exit: 0
      stdout: |
        # faultline import status-spaces.txt
        faultline: 1
        title: Galera, from status-spaces.txt
        levels: [node]

        topology: [10.8.1.1, 10.8.1.2]

        services:                             # no default requirement: no level has three domains
          galera:
            system: galera
            replicas: [10.8.1.1, 10.8.1.2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      stderr: |
        status-spaces.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (status-spaces.txt:1)
    - run: import status-vertical.txt
      exit: 0
      stdout: |
        # faultline import status-vertical.txt
        faultline: 1
        title: Galera, from status-vertical.txt
        levels: [node]

        topology: [10.8.1.1, 10.8.1.2]

        services:                             # no default requirement: no level has three domains
          galera:
            system: galera
            replicas: [10.8.1.1, 10.8.1.2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-field:
            text: status-vertical.txt lacks the field 'wsrep_cluster_status'
            reading: more
            fix: export it again with all fields
          galera-unlisted:
            text: no output has the states of 10.8.1.1 and 10.8.1.2
            reading: state
            machines: [10.8.1.1, 10.8.1.2]
            run: SHOW STATUS LIKE 'wsrep%'
      stderr: |
        status-vertical.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (status-vertical.txt:1)
        warning: status-vertical.txt lacks the field 'wsrep_cluster_status' (status-vertical.txt:1)
        warning: no output has the states of 10.8.1.1 and 10.8.1.2 (status-vertical.txt:2)

- name: import-real-galera-no-quorum
  why: 'g2 was killed after g3: g1 refuses all queries'
  fixture: import-real-galera-no-quorum
  steps:
    - run: import members.txt status.txt
      exit: 0
      stdout: |
        # faultline import members.txt status.txt
        faultline: 1
        title: Galera, from members.txt and status.txt
        levels: [host, member]

        topology:
          127.0.0.1: [g1, g2]

        services:                             # no default requirement: no level has three domains
          galera:
            system: galera
            replicas: [g1, g2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill g2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          state-g2:
            text: only members without a majority say that g2 is down
            reading: state
            machines: [g2]
            fix: ask another member, or check whether these run
      stderr: |
        members.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 2 machines
        status.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, 1 machine
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: g2 was down when the export was made; scenario 'as-found' starts with it down (members.txt:3)
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (members.txt:1)
    - run: check members.txt status.txt --quiet
      exit: 1
      stdout: |
        members.txt:1:1: error[FL203] 'galera' accepts no writes already
          = why: it has 1 of 2 replicas left, and needs 2 to write
          = fix: bring back member g2

        members.txt: note[FL093] no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with another file

        members.txt:1:1: note[FL098] a member that fails disappears from these lists while the others have a quorum: check that all are in them
          |
        1 | node_name   node_incoming_address
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        members.txt:1:1: note[FL401] 'galera' has an even number of voters
    - run: import members.txt
      exit: 0
      stdout: |
        # faultline import members.txt
        faultline: 1
        title: Galera, from members.txt
        levels: [host, member]

        topology:
          127.0.0.1: [g1, g2]

        services:                             # no default requirement: no level has three domains
          galera:
            system: galera
            replicas: [g1, g2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          galera-failed-members:
            text: failed members disappear from Galera's member list, so some may be missing
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-states:
            text: no output shows which Galera machines are down
            reading: state
            machines: [g1, g2]
            run: SHOW STATUS LIKE 'wsrep%'
      stderr: |
        members.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 2 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%' (members.txt:1)
        note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (members.txt:1)

- name: import-real-galera-one-down
  why: 'g3 was killed: the others have a quorum, and forget it'
  fixture: import-real-galera-one-down
  run: import members.txt status.txt
  exit: 0
  stdout: |
    # faultline import members.txt status.txt
    faultline: 1
    title: Galera, from members.txt and status.txt
    levels: [host, member]

    topology:
      127.0.0.1: [g1, g2]

    services:                             # no default requirement: no level has three domains
      galera:
        system: galera
        replicas: [g1, g2]

    doubts:                               # what the exports leave unknown; remove what you have resolved
      galera-failed-members:
        text: failed members disappear from Galera's member list, so some may be missing
        reading: none
        run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
  stderr: |
    members.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 2 machines
    status.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, 2 machines
    note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
    note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (members.txt:1)

- name: import-real-galera-up
  fixture: import-real-galera-up
  run: import members.txt status.txt
  exit: 0
  stdout: |
    # faultline import members.txt status.txt
    faultline: 1
    title: Galera, from members.txt and status.txt
    levels: [host, member]

    topology:
      127.0.0.1: [g1, g2, g3]

    services:
      galera:
        system: galera
        survive: {writes: [member], reads: [member], data: [member]} # default requirement
        replicas: [g1, g2, g3]

    doubts:                               # what the exports leave unknown; remove what you have resolved
      galera-failed-members:
        text: failed members disappear from Galera's member list, so some may be missing
        reading: none
        run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
  stderr: |
    members.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 3 machines
    status.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, 3 machines
    note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
    note: a member that fails disappears from these lists while the others have a quorum: check that all are in them (members.txt:1)
