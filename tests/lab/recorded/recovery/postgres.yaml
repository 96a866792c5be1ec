# Written by `lab.py --save recover`. For each drill, `followed` has the numbers of the lines in `texts`.
drills:
  async-one:
    followed:
      postgres-streaming freshest: ''
      postgres-streaming promote: 1 5 6
      postgres-streaming rejoin: 1 2 3 4
    missing: 0
    then_lost: n2
    version: PostgreSQL 15
    writes: 40
  async-one-restarted:
    followed:
      postgres-streaming freshest: ''
      postgres-streaming promote: 1 5 6
      postgres-streaming rejoin: 1 2 3 4
    missing: 0
    then_lost: n2
    version: PostgreSQL 15
    writes: 40
  async-one-unapplied:
    followed:
      postgres-streaming freshest: ''
      postgres-streaming promote: 1 5 6
      postgres-streaming rejoin: 1 2 3 4
    missing: 0
    then_lost: n2
    version: PostgreSQL 15
    writes: 40
  async-two:
    followed:
      postgres-streaming freshest: 1 2
      postgres-streaming promote: 1 2 3 4 5 6
      postgres-streaming rejoin: 1 2 3 4
    missing: 0
    then_lost: n3
    version: PostgreSQL 15
    writes: 40
  async-two-far-behind:
    followed:
      postgres-streaming freshest: 1 2
      postgres-streaming promote: 1 2 3 4 5 6
      postgres-streaming rejoin: 1 2 3 4
    missing: 0
    then_lost: n3
    version: PostgreSQL 15
    writes: 40
  async-two-restarted:
    followed:
      postgres-streaming freshest: 1 2
      postgres-streaming promote: 1 2 3 4 5 6
      postgres-streaming rejoin: 1 2 3 4
    missing: 0
    then_lost: n3
    version: PostgreSQL 15
    writes: 40
  async-two-unapplied:
    followed:
      postgres-streaming freshest: 1 2
      postgres-streaming promote: 1 2 3 4 5 6
      postgres-streaming rejoin: 1 2 3 4
    missing: 0
    then_lost: n3
    version: PostgreSQL 15
    writes: 40
  async-two-unapplied-crashed:
    followed:
      postgres-streaming freshest: 1 2
      postgres-streaming promote: 1 2 3 4 5 6
      postgres-streaming rejoin: 1 2 3 4
    missing: 0
    then_lost: n3
    version: PostgreSQL 15
    writes: 40
  async-two-unapplied-restarted:
    followed:
      postgres-streaming freshest: 1 2
      postgres-streaming promote: 1 2 3 4 5 6
      postgres-streaming rejoin: 1 2 3 4
    missing: 0
    then_lost: n3
    version: PostgreSQL 15
    writes: 40
  round-trip-1:
    failover:
      forecast_s: 1
      lost: 4
      lost_s: 0.6
    followed:
      postgres-streaming catch_up: 1 2
      postgres-streaming freshest: 1 2
      postgres-streaming promote: 1 2 3 4 5 6
      postgres-streaming rejoin: 1 2 3 4
    missing: 0
    primaries: n1
    version: PostgreSQL 15
    writes: 287
  round-trip-2:
    failover:
      forecast_s: 1
      lost: 3
      lost_s: 0.4
    followed:
      postgres-streaming catch_up: 1 2
      postgres-streaming freshest: 1 2
      postgres-streaming promote: 1 2 3 4 5 6
      postgres-streaming rejoin: 1 2 3 4
    missing: 0
    primaries: n1
    version: PostgreSQL 15
    writes: 287
  round-trip-3:
    failover:
      forecast_s: 1
      lost: 4
      lost_s: 0.4
    followed:
      postgres-streaming catch_up: 1 2
      postgres-streaming freshest: 1 2
      postgres-streaming promote: 1 2 3 4 5 6
      postgres-streaming rejoin: 1 2 3 4
    missing: 0
    primaries: n1
    version: PostgreSQL 15
    writes: 292
  sync-after-alone-1:
    followed:
      postgres-sync freshest: ''
      postgres-sync lower: '4'
      postgres-sync promote: 1 5 8
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n2
    version: PostgreSQL 15
    writes: 40
  sync-after-alone-2:
    followed:
      postgres-sync freshest: ''
      postgres-sync lower: '4'
      postgres-sync promote: 1 5 8
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n2
    version: PostgreSQL 15
    writes: 40
  sync-alone-busy-1:
    followed:
      postgres-sync absent: '1'
      postgres-sync lower: 1 4
      postgres-sync raise: 1 2
      postgres-sync rejoin: ''
    missing: 0
    then_lost: n1
    version: PostgreSQL 15
    writes: 40
  sync-alone-busy-2:
    followed:
      postgres-sync absent: '1'
      postgres-sync lower: 1 4
      postgres-sync raise: 1 2
      postgres-sync rejoin: ''
    missing: 0
    then_lost: n1
    version: PostgreSQL 15
    writes: 40
  sync-alone-too-long-1:
    followed:
      postgres-sync absent: '1'
      postgres-sync lower: 1 4
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n1
    version: PostgreSQL 15
    writes: 40
  sync-alone-too-long-2:
    followed:
      postgres-sync absent: '1'
      postgres-sync lower: 1 4
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n1
    version: PostgreSQL 15
    writes: 40
  sync-enlist:
    followed:
      postgres-sync absent: '1'
      postgres-sync enlist: 1 2 3
      postgres-sync raise: 1 2
      postgres-sync rejoin: ''
    missing: 0
    then_lost: n1
    version: PostgreSQL 15
    writes: 40
  sync-fewer:
    followed:
      postgres-sync absent: '1'
      postgres-sync lower: 1 2 3
      postgres-sync raise: 1 2
      postgres-sync rejoin: ''
    missing: 0
    then_lost: n1
    version: PostgreSQL 15
    writes: 40
  sync-first:
    followed:
      postgres-sync freshest: 1 2
      postgres-sync promote: 1 2 3 4 5 6 7 8
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n2
    version: PostgreSQL 15
    writes: 40
  sync-one:
    followed:
      postgres-sync freshest: ''
      postgres-sync lower: '4'
      postgres-sync promote: 1 5 8
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n2
    version: PostgreSQL 15
    writes: 40
  sync-one-restarted:
    followed:
      postgres-sync freshest: ''
      postgres-sync lower: '4'
      postgres-sync promote: 1 5 8
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n2
    version: PostgreSQL 15
    writes: 40
  sync-one-unapplied:
    followed:
      postgres-sync freshest: ''
      postgres-sync lower: '4'
      postgres-sync promote: 1 5 8
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n2
    version: PostgreSQL 15
    writes: 40
  sync-primary-alone:
    followed:
      postgres-sync absent: '1'
      postgres-sync lower: 1 4
      postgres-sync raise: 1 2
      postgres-sync rejoin: ''
    missing: 0
    then_lost: n1
    version: PostgreSQL 15
    writes: 40
  sync-promote-fewer:
    followed:
      postgres-sync freshest: 1 2
      postgres-sync lower: 2 3
      postgres-sync promote: 1 2 3 4 5 8
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n2
    version: PostgreSQL 15
    writes: 40
  sync-two:
    followed:
      postgres-sync freshest: 1 2
      postgres-sync promote: 1 2 3 4 5 6 7 8
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n3
    version: PostgreSQL 15
    writes: 40
  sync-two-far-behind:
    followed:
      postgres-sync freshest: 1 2
      postgres-sync promote: 1 2 3 4 5 6 7 8
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n3
    version: PostgreSQL 15
    writes: 40
  sync-two-restarted:
    followed:
      postgres-sync freshest: 1 2
      postgres-sync promote: 1 2 3 4 5 6 7 8
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n3
    version: PostgreSQL 15
    writes: 40
  sync-two-unapplied:
    followed:
      postgres-sync freshest: 1 2
      postgres-sync promote: 1 2 3 4 5 6 7 8
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n3
    version: PostgreSQL 15
    writes: 40
  sync-two-unapplied-crashed:
    followed:
      postgres-sync freshest: 1 2
      postgres-sync promote: 1 2 3 4 5 6 7 8
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n3
    version: PostgreSQL 15
    writes: 40
  sync-two-unapplied-restarted:
    followed:
      postgres-sync freshest: 1 2
      postgres-sync promote: 1 2 3 4 5 6 7 8
      postgres-sync raise: 1 2
      postgres-sync rejoin: 1 2 3 4
    missing: 0
    then_lost: n3
    version: PostgreSQL 15
    writes: 40
texts:
  postgres-streaming catch_up:
  - 'while the primary still runs, stop the clients'' writes, and wait until it shows 0 for the standby: `psql -Atc ''SELECT application_name, pg_current_wal_lsn() - replay_lsn FROM pg_stat_replication''`'
  - only then shut the primary down
  postgres-streaming freshest:
  - 'let each survivor replay all that it has: `psql -v ON_ERROR_STOP=1 -c ''ALTER SYSTEM SET recovery_min_apply_delay = 0'' -c ''SELECT pg_reload_conf()'' -c ''SELECT pg_wal_replay_resume()''`'
  - 'on each survivor, repeat this until the number stops growing; the highest is the freshest: `psql -Atc "SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - ''0/0''"`'
  postgres-streaming promote:
  - 'on the freshest, keep at least this much WAL until you have new replication slots: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET wal_keep_size = ''1GB''" -c ''SELECT pg_reload_conf()''`'
  - 'on each other survivor, show its CONNINFO, with each quote doubled for the next command: `psql -Atc ''SHOW primary_conninfo'' | sed "s/''/''''/g"`'
  - 'set it there again, with the freshest as the host: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET primary_conninfo = ''CONNINFO''" -c "ALTER SYSTEM SET primary_slot_name = ''''" -c ''SELECT pg_reload_conf()''`'
  - wait until their numbers reach that of the freshest; if one logs that WAL was removed, stop it, and treat it as an old member
  - 'promote the freshest: `psql -c ''SELECT pg_promote(true, 3600)''`'
  - send clients to the new primary
  postgres-streaming rejoin:
  - on each old member, move the data directory aside before PostgreSQL starts
  - 'as PostgreSQL''s user, copy the primary, with the member''s own application_name in CONNINFO: `pg_basebackup -d ''CONNINFO'' -D DATA -R -c fast`'
  - 'drop the slot and the delay that came with the copy: `printf "primary_slot_name = ''''\nrecovery_min_apply_delay = 0\n" >>DATA/postgresql.auto.conf`'
  - 'start it, and wait until the primary lists it as streaming: `psql -Atc ''SELECT application_name, state FROM pg_stat_replication''`'
  postgres-sync absent:
  - 'start each absent standby; if it logs that WAL was removed, stop it: it is an old member, like any former primary'
  postgres-sync enlist:
  - 'on the primary, keep at least this much WAL for the absent standbys: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET wal_keep_size = ''1GB''" -c ''SELECT pg_reload_conf()''`'
  - 'on the primary, list the standbys, and repeat that until they are just the survivors: `psql -Atc ''SELECT quote_ident(application_name) FROM pg_stat_replication''`'
  - 'let commits wait for as many as before: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET synchronous_standby_names = ''ANY COUNT (NAMES)''" -c ''SELECT pg_reload_conf()''`'
  postgres-sync freshest:
  - 'let each survivor replay all that it has: `psql -v ON_ERROR_STOP=1 -c ''ALTER SYSTEM SET recovery_min_apply_delay = 0'' -c ''SELECT pg_reload_conf()'' -c ''SELECT pg_wal_replay_resume()''`'
  - 'on each survivor, repeat this until the number stops growing; the highest is the freshest: `psql -Atc "SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - ''0/0''"`'
  postgres-sync lower:
  - 'on the primary, keep at least this much WAL for the absent standbys: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET wal_keep_size = ''1GB''" -c ''SELECT pg_reload_conf()''`'
  - 'on the primary, list the standbys, and repeat that until they are just the survivors: `psql -Atc ''SELECT quote_ident(application_name) FROM pg_stat_replication''`'
  - 'let commits wait for that many; with none, leave the value empty: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET synchronous_standby_names = ''ANY COUNT (NAMES)''" -c ''SELECT pg_reload_conf()''`'
  - 'on the primary, stop waiting for standbys: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET synchronous_standby_names = ''''" -c ''SELECT pg_reload_conf()''`'
  postgres-sync promote:
  - 'on the freshest, keep at least this much WAL until you have new replication slots: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET wal_keep_size = ''1GB''" -c ''SELECT pg_reload_conf()''`'
  - 'on each other survivor, show its CONNINFO, with each quote doubled for the next command: `psql -Atc ''SHOW primary_conninfo'' | sed "s/''/''''/g"`'
  - 'set it there again, with the freshest as the host: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET primary_conninfo = ''CONNINFO''" -c "ALTER SYSTEM SET primary_slot_name = ''''" -c ''SELECT pg_reload_conf()''`'
  - wait until their numbers reach that of the freshest; if one logs that WAL was removed, stop it, and treat it as an old member
  - 'promote the freshest: `psql -c ''SELECT pg_promote(true, 3600)''`'
  - 'on the primary, list the standbys, and repeat that until they are just the survivors: `psql -Atc ''SELECT quote_ident(application_name) FROM pg_stat_replication''`'
  - 'let commits wait for as many as before, or for all if fewer are left; with none, leave the value empty: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET synchronous_standby_names = ''ANY COUNT (NAMES)''" -c ''SELECT pg_reload_conf()''`'
  - send clients to the new primary
  postgres-sync raise:
  - 'once all standbys stream again, restore the original METHOD (FIRST or ANY) and COUNT on every member; NAMES are the original primary and its synchronous standbys: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET synchronous_standby_names = ''METHOD COUNT (NAMES)''" -c ''SELECT pg_reload_conf()''`'
  - 'on the primary, check that none of those is async: `psql -Atc ''SELECT application_name, sync_state FROM pg_stat_replication''`'
  postgres-sync rejoin:
  - on each old member, move the data directory aside before PostgreSQL starts
  - 'as PostgreSQL''s user, copy the primary, with the member''s own application_name in CONNINFO: `pg_basebackup -d ''CONNINFO'' -D DATA -R -c fast`'
  - 'drop the slot and the delay that came with the copy: `printf "primary_slot_name = ''''\nrecovery_min_apply_delay = 0\n" >>DATA/postgresql.auto.conf`'
  - 'start it, and wait until the primary lists it as streaming: `psql -Atc ''SELECT application_name, state FROM pg_stat_replication''`'
