- name: import-patroni
  fixture: import-patroni
  steps:
    # what kind of cluster it is, its synchronous standbys tell
    - run: import list.json
      exit: 0
      stdout: |
        # faultline import list.json
        faultline: 1
        title: Patroni, from list.json
        levels: [node]

        topology: [wiki-1, wiki-2, wiki-3, wiki-4]

        services:
          wiki:
            system: postgres-patroni-sync
            survive: {writes: [node], reads: [node]} # default requirement
            replicas:
              - wiki-2
              - {at: wiki-1, role: standby}
              - {at: wiki-3, role: voter}
              - {at: wiki-4, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - kill wiki-1

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        list.json: Patroni, patronictl list: 1 shard, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (list.json:1)
        note: wiki-1 was down when the export was made; scenario 'as-found' starts with it down (list.json:1)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (list.json:1)
    - run: import cluster.json
      exit: 0
      stdout: |
        # faultline import cluster.json
        faultline: 1
        title: Patroni, from cluster.json
        levels: [node]

        topology: [pg-1, pg-2]

        services:                             # no default requirement: no level has three domains
          ledger:
            system: postgres-patroni
            replicas:
              - pg-1
              - {at: pg-2, role: standby}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        cluster.json: Patroni, GET /cluster: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (cluster.json:1)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (cluster.json:1)
    - run: import table.txt
      exit: 0
      stdout: |
        # faultline import table.txt
        faultline: 1
        title: Patroni, from table.txt
        levels: [node]

        topology: [co-1, co-2, wo-1, wo-2]

        services:
          maps:
            system: postgres-patroni-strict
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            shards:
              "0": [co-1, co-2]
              "1": [wo-2, wo-1]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        table.txt: Patroni, patronictl list: 2 shards, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (table.txt:1)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (table.txt:1)
    - run: import list.yaml
      exit: 0
      stdout: |
        # faultline import list.yaml
        faultline: 1
        title: Patroni, from list.yaml
        levels: [node]

        topology: [wiki-2, wiki-3]

        services:                             # no default requirement: no level has three domains
          wiki:
            system: postgres-patroni-sync
            replicas:
              - wiki-2
              - {at: wiki-3, role: voter}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        list.yaml: Patroni, patronictl list: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (list.yaml:1)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (list.yaml:1)
    # a member with nosync never replaces the synchronous standby
    - run: import nosync.json
      exit: 0
      stdout: |
        # faultline import nosync.json
        faultline: 1
        title: Patroni, from nosync.json
        levels: [node]

        topology: [p1, p2, p3]

        services:
          shop:
            system: postgres-patroni-sync
            survive: {writes: [node], reads: [node]} # default requirement
            replicas:
              - p1
              - {at: p2, role: voter}
              - {at: p3, role: learner}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        nosync.json: Patroni, patronictl list: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (nosync.json:1)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (nosync.json:1)

- name: import-patroni-tables
  fixture: import-patroni-tables
  steps:
    - run: import topology.txt
      exit: 0
      stdout: |
        # faultline import topology.txt
        faultline: 1
        title: Patroni, from topology.txt
        levels: [node]

        topology: [at-0, at-1, at-2]

        services:
          atlas:
            system: postgres-patroni-sync
            pause: true
            survive: {writes: [node], reads: [node]} # default requirement
            replicas:
              - at-0
              - {at: at-1, role: voter}
              - {at: at-2, role: standby}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        topology.txt: Patroni, patronictl list: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (topology.txt:2)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (topology.txt:2)
        note: maintenance mode is on: Patroni fails over only after 'patronictl resume' (topology.txt:2)
    - run: import unframed.txt
      exit: 0
      stdout: |
        # faultline import unframed.txt
        faultline: 1
        title: Patroni, from unframed.txt
        levels: [node]

        topology: [at-0, at-1]

        services:                             # no default requirement: no level has three domains
          postgres:
            system: postgres-patroni
            replicas:
              - at-1
              - {at: at-0, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - kill at-0

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        unframed.txt: Patroni, patronictl list: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (unframed.txt:1)
        note: at-0 was down when the export was made; scenario 'as-found' starts with it down (unframed.txt:3)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (unframed.txt:1)
    - run: import version-1.0.txt
      exit: 0
      stdout: |
        # faultline import version-1.0.txt
        faultline: 1
        title: Patroni, from version-1.0.txt
        levels: [node]

        topology: [at-0, at-1, le-0]

        services:
          atlas:
            system: postgres-patroni
            survive: {writes: [node], reads: [node]} # default requirement
            replicas:
              - at-1
              - {at: at-0, role: standby}
          lexicon:
            system: postgres-patroni
            replicas: [le-0]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        version-1.0.txt: Patroni, patronictl list: 2 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (version-1.0.txt:1)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (version-1.0.txt:1)
    - run: import version-1.6.txt
      exit: 0
      stdout: |
        # faultline import version-1.6.txt
        faultline: 1
        title: Patroni, from version-1.6.txt
        levels: [node]

        topology: [at-0, at-1, at-2]

        services:
          atlas:
            system: postgres-patroni-sync
            survive: {writes: [node], reads: [node]} # default requirement
            replicas:
              - at-1
              - {at: at-0, role: voter}
              - {at: at-2, role: standby}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        version-1.6.txt: Patroni, patronictl list: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (version-1.6.txt:1)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (version-1.6.txt:1)
    - run: import tags.txt
      exit: 0
      stdout: |
        # faultline import tags.txt
        faultline: 1
        title: Patroni, from tags.txt
        levels: [node]

        topology: [at-0, at-1]

        services:                             # no default requirement: no level has three domains
          atlas-with-a-name-that-is-cut-of:
            system: postgres-patroni
            replicas:
              - at-0
              - {at: at-1, role: learner}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        tags.txt: Patroni, patronictl list: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (tags.txt:1)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (tags.txt:1)
    - run: import group.txt
      exit: 0
      stdout: |
        # faultline import group.txt
        faultline: 1
        title: Patroni, from group.txt
        levels: [node]

        topology: [wo-1, wo-2]

        services:                             # no default requirement: no level has three domains
          maps:
            system: postgres-patroni
            shards:
              "1":
                - wo-1
                - {at: wo-2, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - stop maps wo-2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        group.txt: Patroni, patronictl list: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (group.txt:1)
        note: 1 of 2 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (group.txt:1)
        note: 1 standby is too far behind to replace the leader (Patroni's default for maximum_lag_on_failover is 1 MB) (group.txt:5)
    - run: import list.tsv
      exit: 0
      stdout: |
        # faultline import list.tsv
        faultline: 1
        title: Patroni, from list.tsv
        levels: [node]

        topology: [at-0, at-1]

        services:                             # no default requirement: no level has three domains
          atlas:
            system: postgres-patroni
            replicas:
              - at-0
              - {at: at-1, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - kill at-1

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        list.tsv: Patroni, patronictl list: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (list.tsv:1)
        note: at-1 was down when the export was made; scenario 'as-found' starts with it down (list.tsv:3)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (list.tsv:1)
    - run: import spaces.txt
      exit: 0
      stdout: |
        # faultline import spaces.txt
        faultline: 1
        title: Patroni, from spaces.txt
        levels: [node]

        topology: [at-0, at-1]

        services:                             # no default requirement: no level has three domains
          postgres:
            system: postgres-patroni-sync
            replicas:
              - at-0
              - {at: at-1, role: voter}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        spaces.txt: Patroni, patronictl list: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (spaces.txt:1)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (spaces.txt:1)
    - run: import member.json
      exit: 1
      stderr: |
        member.json: Patroni, GET /patroni: no machines
        member.json:1:1: error[FL099] there are no machines in this: also import the output of 'patronictl list -f json'
          |
        1 | {"state": "running", "role": "primary", "server_version": 160002, "patroni": {"version": "4.0.3", "scope": "atla...
          | ^
          = fix: 'faultline import --how patroni' shows what to run
    # priority 0 means nofailover, unless that is set
    - run: import priority.json
      exit: 0
      stdout: |
        # faultline import priority.json
        faultline: 1
        title: Patroni, from priority.json
        levels: [node]

        topology: [wiki-1, wiki-2, wiki-3, wiki-4]

        services:
          wiki:
            system: postgres-patroni
            survive: {writes: [node], reads: [node]} # default requirement
            replicas:
              - wiki-1
              - {at: wiki-2, role: learner}
              - {at: wiki-3, role: standby}
              - {at: wiki-4, role: standby}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        priority.json: Patroni, patronictl list: 1 shard, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (priority.json:1)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (priority.json:1)

- name: import-real-patroni-primary-down
  why: p1 was killed, and p2 replaced it
  fixture: import-real-patroni-primary-down
  run: import list.pretty
  exit: 0
  stdout: |
    # faultline import list.pretty
    faultline: 1
    title: Patroni, from list.pretty
    levels: [host, member]

    topology:
      127.0.0.1: [p2, p3]

    services:                             # no default requirement: no level has three domains
      wiki:
        system: postgres-patroni
        replicas:
          - p2
          - {at: p3, role: standby}

    doubts:                               # what the exports leave unknown; remove what you have resolved
      patroni-ttl:
        text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
        reading: none
        fix: name all members after 'connect patroni', so that each is asked
  stderr: |
    list.pretty: Patroni, patronictl list: 1 shard, 2 machines
    note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
    note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (list.pretty:1)
    note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (list.pretty:1)

- name: import-real-patroni-up
  fixture: import-real-patroni-up
  steps:
    - run: import list.json etcd.json
      exit: 0
      stdout: |
        # faultline import list.json etcd.json
        faultline: 1
        title: Patroni and etcd, from list.json and etcd.json
        levels: [host, member]

        topology:
          127.0.0.1: [e1, p1, p2, p3]

        services:
          etcd:
            system: etcd
            replicas: [e1]
          wiki:
            system: postgres-patroni
            needs: {etcd: read-only}
            survive: {writes: [member], reads: [member]} # default requirement
            replicas:
              - p1
              - {at: p2, role: standby}
              - {at: p3, role: standby}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
          state-e1:
            text: no output shows which etcd machines are down
            reading: state
            machines: [e1]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        list.json: Patroni, patronictl list: 1 shard, 3 machines
        etcd.json: etcd, etcdctl member list: 1 shard, 1 machine
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (etcd.json:1)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (list.json:1)
    - run: import patroni-p1.json
      exit: 1
      stderr: |
        patroni-p1.json: Patroni, GET /patroni: no machines
        patroni-p1.json:1:1: error[FL099] there are no machines in this: also import the output of 'patronictl list -f json'
          |
        1 | {"state": "running", "postmaster_start_time": "2026-12-21 02:32:11.612954+00:00", "role": "master", "server_vers...
          | ^
          = fix: 'faultline import --how patroni' shows what to run
    - run: import pg_stat_replication.txt
      exit: 0
      stdout: |
        # faultline import pg_stat_replication.txt
        faultline: 1
        title: PostgreSQL, from pg_stat_replication.txt
        levels: [host, server]

        topology:
          127.0.0.1: [p2, p3]
          primary:

        services:                             # no default requirement: no level has three domains
          postgres:
            system: primary-standby
            replicas:
              - primary
              - {at: p2, role: standby}
              - {at: p3, role: standby}
      stderr: |
        pg_stat_replication.txt: PostgreSQL, pg_stat_replication: 2 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the primary is called 'primary', because pg_stat_replication doesn't have its name (pg_stat_replication.txt:4)
