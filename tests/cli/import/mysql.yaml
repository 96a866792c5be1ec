- name: import-mysql
  why: framed, and with TABs; two members on one host
  fixture: import-mysql
  steps:
    - run: import members.txt
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: MySQL Group Replication, from members.txt
        levels: [node]
        topology: [my-1, my-2, my-3]
        services:
          mysql:
            system: mysql-group-replication
            electorate: configured
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [my-2, my-1, my-3]
        scenarios:
          as-found:
            - kill my-3
      mentions: |
        1 3 | my-3 as-found 6 | 1 1
    - run: import tabs.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: MySQL Group Replication, from tabs.txt
        levels: [host, member]
        topology:
          localhost: [localhost:3307, localhost:3308]
        services:
          mysql:
            system: mysql-group-replication
            replicas: [localhost:3307, localhost:3308]
      mentions: |
        1 2

- name: import-mysql-shell
  fixture: import-mysql-shell
  steps:
    # MySQL Shell also lists members that were expelled, replicas, and sets of clusters
    - run: import status.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: MySQL Group Replication, from status.txt
        levels: [node]
        topology: [cash-1, cash-2, cash-3, cash-9]
        services:
          cash:
            system: mysql-group-replication
            survive: {writes: [node], reads: [node], data: [node]}
            replicas:
              - cash-2
              - cash-1
              - cash-3
              - {at: cash-9, role: learner}
        scenarios:
          as-found:
            - kill cash-3
      mentions: |
        1 4 | cash-3 as-found 19
    - run: import describe.json
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: MySQL Group Replication, from describe.json
        levels: [node]
        topology: [cash-1, cash-2]
        services:
          cash:
            system: mysql-group-replication
            replicas: [cash-1, cash-2]
        doubts:
          mysql-states:
            reading: state
            machines: [cash-1, cash-2]
            run: SELECT * FROM performance_schema.replication_group_members
      mentions: |
        1 2 | 1
    - run: import replica-set.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: MySQL Group Replication, from replica-set.json
        levels: [node]
        topology: [bill-1, bill-2]
        services:
          bills:
            system: mysql-async
            replicas:
              - bill-1
              - {at: bill-2, role: standby}
        scenarios:
          as-found:
            - kill bill-2
      mentions: |
        1 2 | bill-2 as-found 3
    - run: import set.json
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: MySQL Group Replication, from set.json
        levels: [node]
        topology: [n1, s1]
        services:
          shops:
            system: mysql-group-replication
            failover: manual
            replicas:
              - n1
              - {at: s1, role: standby}
      mentions: |
        1 2
      says: |
        set.json: MySQL Group Replication, status() of MySQL Shell: 1 shard, 2 machines
    - run: import set-short.json
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        1
      says: |
        this output has no members: run clusterSet.status({extended: 1})
    # the table in all formats of the clients
    - run: import vertical.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: MySQL Group Replication, from vertical.txt
        levels: [node]
        topology: [cash-1, cash-2]
        services:
          mysql:
            system: mysql-group-replication
            replicas: [cash-1, cash-2]
        scenarios:
          as-found:
            - kill cash-2
        doubts:
          state-cash-2:
            reading: state
            machines: [cash-2]
      mentions: |
        1 2 | cash-2 as-found 13 | cash-2
    - run: import rows.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: MySQL Group Replication, from rows.json
        levels: [node]
        topology: [cash-1, cash-2]
        services:
          mysql:
            system: mysql-group-replication
            replicas: [cash-1, cash-2]
      mentions: |
        1 2 | 1 1
    - run: import rows.ndjson
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: MySQL Group Replication, from rows.ndjson
        levels: [node]
        topology: [cash-1, cash-2]
        services:
          mysql:
            system: mysql-group-replication
            electorate: configured
            replicas: [cash-1, cash-2]
        scenarios:
          as-found:
            - kill cash-2
        doubts:
          state-cash-2:
            reading: state
            machines: [cash-2]
      mentions: |
        1 2 | cash-2 as-found 7 | cash-2
    - run: import version-5.7.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: MySQL Group Replication, from version-5.7.txt
        levels: [node]
        topology: [cash-1, cash-2]
        services:
          mysql:
            system: mysql-group-replication
            replicas: [cash-1, cash-2]
      mentions: |
        version-5.7.txt 1 2
    - run: import spaces.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: MySQL Group Replication, from spaces.txt
        levels: [node]
        topology: [cash-1, cash-2]
        services:
          mysql:
            system: mysql-group-replication
            replicas: [cash-1, cash-2]
      mentions: |
        1 2
    - run: import unheaded.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: MySQL Group Replication, from unheaded.txt
        levels: [node]
        topology: [cash-1, cash-2]
        services:
          mysql:
            system: mysql-group-replication
            replicas: [cash-1, cash-2]
      mentions: |
        1 2
    - run: import stopped.txt
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        Group Replication is not running on this server: ask another member
