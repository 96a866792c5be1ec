- name: import-postgres
  fixture: import-postgres
  steps:
    # the name of the primary is only in the other output
    - run: import standbys.txt
      exit: 0
      stdout: |
        # faultline import standbys.txt
        faultline: 1
        title: PostgreSQL, from standbys.txt
        levels: [server]

        topology: [elm-2, elm-3, primary]

        services:
          postgres:
            system: postgres-sync
            survive: {writes: [server], reads: [server], data: [server]} # default requirement
            replicas:
              - primary
              - elm-2
              - {at: elm-3, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - stop postgres elm-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          postgres-skipped:
            text: 1 connection is a backup, and is skipped
            reading: none
      stderr: |
        standbys.txt: PostgreSQL, pg_stat_replication: 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 1 of 3 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 1 connection is a backup, and is skipped (standbys.txt:6)
        note: the primary is called 'primary', because pg_stat_replication doesn't have its name (standbys.txt:6)
    - run: import standbys.txt receiver.txt
      exit: 0
      stdout: |
        # faultline import standbys.txt receiver.txt
        faultline: 1
        title: PostgreSQL, from standbys.txt and receiver.txt
        levels: [server]

        topology: [elm-1, elm-2, elm-3]

        services:
          postgres:
            system: postgres-sync
            survive: {writes: [server], reads: [server], data: [server]} # default requirement
            replicas:
              - elm-1
              - elm-2
              - {at: elm-3, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - stop postgres elm-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          postgres-skipped:
            text: 1 connection is a backup, and is skipped
            reading: none
      stderr: |
        standbys.txt: PostgreSQL, pg_stat_replication: 2 machines
        receiver.txt: PostgreSQL, pg_stat_wal_receiver: no more machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 1 of 3 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 1 connection is a backup, and is skipped (standbys.txt:6)
    # the query of --how: a standby that follows nobody
    - run: import elm-1.txt elm-4.txt
      exit: 0
      stdout: |
        # faultline import elm-1.txt elm-4.txt
        faultline: 1
        title: PostgreSQL, from elm-1.txt and elm-4.txt
        levels: [server]

        topology: [10.8.0.2, 10.8.0.3, elm-1, elm-4]

        services:
          postgres:
            system: postgres-sync
            method: any
            survive: {writes: [server], reads: [server], data: [server]} # default requirement
            replicas:
              - elm-1
              - 10.8.0.2
              - 10.8.0.3
              - {at: elm-4, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - stop postgres elm-4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          postgres-quorum:
            text: elm-1.txt doesn't show for how many standbys a commit waits
            reading: value
            services: [postgres]
            else: {copies: 3}
            run: psql -xAc 'SHOW synchronous_standby_names'
            fix: run the query of 'faultline import --how postgres' on the primary
      stderr: |
        elm-1.txt: PostgreSQL, pg_stat_replication: 2 machines
        elm-4.txt: PostgreSQL, pg_stat_replication: no more machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 1 of 4 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: commits wait for any of the synchronous standbys: one is enough unless 'copies' says more (elm-1.txt:1)
    # the primary doesn't answer
    - run: import elm-4.txt receiver.txt
      exit: 0
      stdout: |
        # faultline import elm-4.txt receiver.txt
        faultline: 1
        title: PostgreSQL, from elm-4.txt and receiver.txt
        levels: [server]

        topology: [elm-1, elm-2, elm-4]

        services:
          postgres:
            system: primary-standby
            survive: {writes: [server], reads: [server]} # default requirement
            replicas:
              - elm-1
              - {at: elm-2, role: standby}
              - {at: elm-4, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - stop postgres elm-4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          postgres-sync-state:
            text: elm-4.txt doesn't show whether commits wait for elm-2
            reading: more
            machines: [elm-2]
            fix: run the query of 'faultline import --how postgres' on the primary, as a user with the role pg_monitor
      stderr: |
        elm-4.txt: PostgreSQL, pg_stat_replication: no machines
        receiver.txt: PostgreSQL, pg_stat_wal_receiver: no machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 1 of 3 replicas were up but not in sync, and are stopped in scenario 'as-found'
        warning: elm-4.txt doesn't show whether commits wait for elm-2 (elm-4.txt:1)
    - run: import --how postgres
      exit: 0
      stdout: |
        psql -h HOST -d postgres -c "SELECT 'HOST' AS server, pg_is_in_recovery(), w.sender_host, w.status, r.application_name, r.client_addr, r.state, r.sync_state, current_setting('synchronous_standby_names') AS synchronous_standby_names, CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END AS applied_lsn, current_setting('recovery_min_apply_delay', true) AS apply_delay FROM (SELECT 1) AS x LEFT JOIN pg_stat_wal_receiver w ON true LEFT JOIN pg_stat_replication r ON true" > postgres-HOST.txt
        faultline import postgres-HOST.txt -o cluster.yaml

        Run it for each server, and import all files together. The primary alone is enough, but then a standby that is down is
        missing. The output of 'SELECT * FROM pg_stat_replication' and of pg_stat_wal_receiver also works. The user needs the
        role pg_monitor. For passwords, psql reads ~/.pgpass.
        If Patroni manages the servers, use 'faultline import --how patroni', which also shows how they fail over.

        Not imported: standbys that are down, unless they are asked, and locations.

        Assumed settings, to save as another file for the import:
          (set -x; :
          psql -xAc 'SHOW synchronous_commit' -c '\drds'
          psql -xAc 'SHOW synchronous_standby_names'
          psql -xAc 'SHOW fsync'
          psql -xAc 'SELECT replay_lag FROM pg_stat_replication'
          ) > settings.txt 2>&1
    - run: import --how postgresql
      exit: 0
      stdout: |
        psql -h HOST -d postgres -c "SELECT 'HOST' AS server, pg_is_in_recovery(), w.sender_host, w.status, r.application_name, r.client_addr, r.state, r.sync_state, current_setting('synchronous_standby_names') AS synchronous_standby_names, CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END AS applied_lsn, current_setting('recovery_min_apply_delay', true) AS apply_delay FROM (SELECT 1) AS x LEFT JOIN pg_stat_wal_receiver w ON true LEFT JOIN pg_stat_replication r ON true" > postgres-HOST.txt
        faultline import postgres-HOST.txt -o cluster.yaml

        Run it for each server, and import all files together. The primary alone is enough, but then a standby that is down is
        missing. The output of 'SELECT * FROM pg_stat_replication' and of pg_stat_wal_receiver also works. The user needs the
        role pg_monitor. For passwords, psql reads ~/.pgpass.
        If Patroni manages the servers, use 'faultline import --how patroni', which also shows how they fail over.

        Not imported: standbys that are down, unless they are asked, and locations.

        Assumed settings, to save as another file for the import:
          (set -x; :
          psql -xAc 'SHOW synchronous_commit' -c '\drds'
          psql -xAc 'SHOW synchronous_standby_names'
          psql -xAc 'SHOW fsync'
          psql -xAc 'SELECT replay_lag FROM pg_stat_replication'
          ) > settings.txt 2>&1
