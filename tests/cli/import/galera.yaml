- name: import-galera
  fixture: import-galera
  steps:
    # the arbitrator votes; one that tells no address
    - run: import members.txt
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: Galera, from members.txt
        levels: [node]
        topology: [garb, maria-9, maria-10]
        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]}
            replicas:
              - {at: garb, role: arbiter}
              - maria-9
              - maria-10
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-states:
            reading: state
            machines: [garb, maria-9, maria-10]
            run: SHOW STATUS LIKE 'wsrep%'
      mentions: |
        1 3 | 1 | 1
      says: |
        text: failed members disappear from Galera's member list, so some may be missing
    - run: import membership.txt --service db
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: Galera, from membership.txt
        levels: [node]
        topology: [maria-9, maria-10]
        services:
          db:
            system: galera
            replicas: [maria-9, maria-10]
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-states:
            reading: state
            machines: [maria-9, maria-10]
            run: SHOW STATUS LIKE 'wsrep%'
      mentions: |
        1 2 | 1 | 1
      says: |
        membership.txt: Galera, SHOW WSREP_MEMBERSHIP: 1 shard, 2 machines
    # segments, where any is set
    - run: import view.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Galera, from view.txt
        levels: [segment, node]
        topology:
          segment-1: [px1, px2]
          segment-2: [px3]
        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [px1, px2, px3]
        scenarios:
          as-found:
            - stop galera px3
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      mentions: |
        1 3 | 1 3 as-found | 1
    - run: import status.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Galera, from status.txt
        levels: [node]
        topology: [10.8.0.9, 10.8.0.10, garb]
        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]}
            replicas:
              - 10.8.0.9
              - 10.8.0.10
              - {at: garb, role: arbiter}
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      mentions: |
        1 3 | 1
    - run: import auto.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        1
      says: |
        the members have no addresses here: run SELECT * FROM mysql.wsrep_cluster_members
    - run: import cut.txt
      exit: 0
      facts: |
        printed: note*2 warning*2
        faultline: 1
        title: Galera, from cut.txt
        levels: [node]
        topology: [maria-10]
        services:
          galera:
            system: galera
            replicas: [maria-10]
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-table:
            reading: more
          state-maria-10:
            reading: state
            machines: [maria-10]
            run: SHOW STATUS LIKE 'wsrep%'
      mentions: |
        1 1 | 1 | 1 | 4
      says: |
        warning: the table is not whole: rows of it are missing, or its end is (cut.txt:4)
        text: the table in cut.txt lacks rows or its end
        fix: copy the whole table
    - run: import --how galera
      exit: 0
      stdout: |
        mariadb -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members' > members.txt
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
      facts: |
        printed: note*3
        faultline: 1
        title: Galera, from members.txt and status.txt
        levels: [node]
        topology: [maria-1, maria-2, maria-3]
        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [maria-1, maria-2, maria-3]
        scenarios:
          as-found:
            - kill maria-3
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      mentions: |
        1 3 | 1 2 | maria-3 as-found 4 | 1
    # two members see each other, and wait for the third one
    - run: import no-quorum.txt members.txt
      exit: 0
      facts: |
        printed: note*4
        faultline: 1
        title: Galera, from no-quorum.txt and members.txt
        levels: [node]
        topology: [maria-1, maria-2, maria-3]
        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [maria-1, maria-2, maria-3]
        scenarios:
          as-found:
            - stop galera
            - kill maria-2
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      mentions: |
        1 2 | 1 3 | maria-2 as-found 3 | galera as-found 1 | 1
    # another member shows that only one of them is cut off
    - run: import status.txt isolated.txt members.txt
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: Galera, from status.txt, isolated.txt and members.txt
        levels: [node]
        topology: [maria-1, maria-2, maria-3]
        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [maria-1, maria-2, maria-3]
        scenarios:
          as-found:
            - stop galera maria-3
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      mentions: |
        1 2 | 1 | 1 3 | 1 3 as-found | 1
      says: |
        isolated.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 more machine
    - run: import members.txt disconnected.txt
      exit: 0
      facts: |
        printed: note*3 warning
        faultline: 1
        title: Galera, from members.txt and disconnected.txt
        levels: [node]
        topology: [maria-1, maria-2, maria-3]
        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [maria-1, maria-2, maria-3]
        scenarios:
          as-found:
            - stop galera
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-unlisted:
            reading: state
            machines: [maria-1, maria-2, maria-3]
            run: SHOW STATUS LIKE 'wsrep%'
      mentions: |
        1 3 | 1 | galera as-found 1 | 1 | maria-1 maria-2 maria-3 2 | maria-1 maria-2 maria-3
    - run: import vertical.txt members.txt
      exit: 0
      facts: |
        printed: note*3 warning
        faultline: 1
        title: Galera, from vertical.txt and members.txt
        levels: [node]
        topology: [maria-1, maria-2, maria-3]
        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [maria-1, maria-2, maria-3]
        scenarios:
          as-found:
            - stop galera
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-unlisted:
            reading: state
            machines: [maria-1, maria-2, maria-3]
            run: SHOW STATUS LIKE 'wsrep%'
      mentions: |
        1 | 1 3 | galera as-found 1 | 1 | maria-1 maria-2 maria-3 2 | maria-1 maria-2 maria-3
    - run: import vertical.txt
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: Galera, from vertical.txt
        levels: [node]
        topology: [unassigned]
        services:
          galera:
            system: galera
            replicas: [unassigned]
        scenarios:
          as-found:
            - kill unassigned
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-lost:
            reading: none
            machines: [unassigned]
      mentions: |
        1 | 1 | 1 1 | 1
    # the status has no addresses, but the list has
    - run: import auto.txt members.txt
      exit: 0
      facts: |
        printed: note*3 warning*2
        faultline: 1
        title: Galera, from auto.txt and members.txt
        levels: [node]
        topology: [maria-1, maria-2, maria-3]
        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [maria-1, maria-2, maria-3]
        scenarios:
          as-found:
            - kill maria-3
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          state-maria-3:
            reading: state
            machines: [maria-3]
            run: SHOW STATUS LIKE 'wsrep%'
          galera-unlisted:
            reading: state
            machines: [maria-1, maria-2]
            run: SHOW STATUS LIKE 'wsrep%'
      mentions: |
        1 | 1 3 | maria-3 as-found 4 | 1 | 1 4 | maria-1 maria-2 2 | 1 | maria-1 maria-2

- name: import-galera-tables
  fixture: import-galera-tables
  steps:
    - run: import view.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Galera, from view.txt
        levels: [segment, node]
        topology:
          segment-1: [px1]
          segment-2: [px2]
        services:
          galera:
            system: galera
            replicas: [px1, px2]
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      mentions: |
        1 2 | 1
    - run: import vertical.txt
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: Galera, from vertical.txt
        levels: [node]
        topology: [garb, maria-1]
        services:
          galera:
            system: galera
            replicas:
              - {at: garb, role: arbiter}
              - maria-1
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-states:
            reading: state
            machines: [garb, maria-1]
            run: SHOW STATUS LIKE 'wsrep%'
      mentions: |
        1 2 | 1 | 1
    - run: import status.txt
      exit: 0
      facts: |
        printed: note*3 warning
        faultline: 1
        title: Galera, from status.txt
        levels: [node]
        topology: [10.8.1.1, 10.8.1.2]
        services:
          galera:
            system: galera
            replicas: [10.8.1.1, 10.8.1.2]
        scenarios:
          as-found:
            - stop galera
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-quorum:
            reading: more
            run: mariadb -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
      mentions: |
        1 2 | galera as-found 2 | 2 | 6
      says: |
        text: the member that printed the status has no quorum, and knows only a part of the cluster
    - run: import status-spaces.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Galera, from status-spaces.txt
        levels: [node]
        topology: [10.8.1.1, 10.8.1.2]
        services:
          galera:
            system: galera
            replicas: [10.8.1.1, 10.8.1.2]
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
      mentions: |
        1 2 | 1
    - run: import status-vertical.txt
      exit: 0
      facts: |
        printed: note*2 warning*2
        faultline: 1
        title: Galera, from status-vertical.txt
        levels: [node]
        topology: [10.8.1.1, 10.8.1.2]
        services:
          galera:
            system: galera
            replicas: [10.8.1.1, 10.8.1.2]
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-field:
            reading: more
          galera-unlisted:
            reading: state
            machines: [10.8.1.1, 10.8.1.2]
            run: SHOW STATUS LIKE 'wsrep%'
      mentions: |
        1 2 | 1 | wsrep_cluster_status 1 | 10.8.1.1 10.8.1.2 2 | wsrep_cluster_status | 10.8.1.1 10.8.1.2
      says: |
        warning: status-vertical.txt lacks the field 'wsrep_cluster_status' (status-vertical.txt:1)
        fix: export it again with all fields

- name: import-real-galera-no-quorum
  why: 'g2 was killed after g3: g1 refuses all queries'
  fixture: import-real-galera-no-quorum
  steps:
    - run: import members.txt status.txt
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: Galera, from members.txt and status.txt
        levels: [host, member]
        topology:
          127.0.0.1: [g1, g2]
        services:
          galera:
            system: galera
            replicas: [g1, g2]
        scenarios:
          as-found:
            - kill g2
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          state-g2:
            reading: state
            machines: [g2]
      mentions: |
        1 2 | 1 1 | g2 as-found 3 | 1 | g2
    - run: check members.txt status.txt --quiet
      exit: 1
      facts: |
        printed: error[FL203] note[FL093] note[FL098] note[FL401]
        files: file="members.txt status.txt" now={down=/127.0.0.1/g2 writes=1 reads=1 data=0 next={data={groups=1 domain=/127.0.0.1/g1}}}
          diagnostics: code=FL093 severity=note file=members.txt
          diagnostics: code=FL098 severity=note file=members.txt line=1 column=1
          diagnostics: code=FL203 severity=error file=members.txt line=1 column=1 service=galera group=galera
            advice: kind=change actions="heal g2"
          diagnostics: code=FL401 severity=note file=members.txt line=1 column=1 service=galera group=galera
            advice: kind=lacks lacks={service=galera level=member count=1 replicas=0 moves=0}
          services: name=galera groups=1 tolerance={writes={host=-1 member=-1} reads={host=-1 member=-1} data={host=0 member=0}}
      mentions: |
        galera | 1 2 2 | g2 | galera
    - run: import members.txt
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: Galera, from members.txt
        levels: [host, member]
        topology:
          127.0.0.1: [g1, g2]
        services:
          galera:
            system: galera
            replicas: [g1, g2]
        doubts:
          galera-failed-members:
            reading: none
            run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
          galera-states:
            reading: state
            machines: [g1, g2]
            run: SHOW STATUS LIKE 'wsrep%'
      mentions: |
        1 2 | 1 | 1

- name: import-real-galera-one-down
  why: 'g3 was killed: the others have a quorum, and forget it'
  fixture: import-real-galera-one-down
  run: import members.txt status.txt
  exit: 0
  facts: |
    printed: note*2
    faultline: 1
    title: Galera, from members.txt and status.txt
    levels: [host, member]
    topology:
      127.0.0.1: [g1, g2]
    services:
      galera:
        system: galera
        replicas: [g1, g2]
    doubts:
      galera-failed-members:
        reading: none
        run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
  mentions: |
    1 2 | 1 2 | 1

- name: import-real-galera-up
  fixture: import-real-galera-up
  run: import members.txt status.txt
  exit: 0
  facts: |
    printed: note*2
    faultline: 1
    title: Galera, from members.txt and status.txt
    levels: [host, member]
    topology:
      127.0.0.1: [g1, g2, g3]
    services:
      galera:
        system: galera
        survive: {writes: [member], reads: [member], data: [member]}
        replicas: [g1, g2, g3]
    doubts:
      galera-failed-members:
        reading: none
        run: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
  mentions: |
    1 3 | 1 3 | 1
