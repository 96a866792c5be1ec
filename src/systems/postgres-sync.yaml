about: PostgreSQL with synchronous standbys, without a manager
source: "PostgreSQL 16 documentation, synchronous_standby_names, wal_sender_timeout (60 s), hot_standby; measured with PostgreSQL 15, 2026-12"
# Voters: the primary first, then the members that synchronous_standby_names lists. Other members are standbys.
params:
  replication_factor: replicas    # every member has all data, so it has no effect
  copies: 2             # 1 + the number of synchronous standbys
  method:                         # FIRST waits for the standbys that are listed first, ANY for those that answer first
    default: first
    choices: {first: listed, any: any}
keywords: [postgres, postgresql, pg, streaming-replication, timescaledb, synchronous_standby_names]
notes:
  - If too few synchronous standbys are connected, every commit waits. Queries continue.
  - Nothing replaces a failed primary. An operator promotes a standby (`accept`). Queries continue on the standbys.
  - If too few synchronous standbys are left, commits still wait after that. To continue without them, remove them from synchronous_standby_names (a second `accept`).
  - With FIRST, commits wait for the first standbys, so list them in the order of synchronous_standby_names. If one of those is silent, commits wait until wal_sender_timeout, 60 s. With ANY, the others confirm.
  - Without synchronous_standby_names, use postgres-streaming. With Patroni, use the systems postgres-patroni.
assumes:
  - text: commits wait for a standby
    run: psql -xAc 'SHOW synchronous_commit' -c '\drds'
    setting: synchronous_commit
    expect: ["on", remote_apply, remote_write]
    other: [local, "off"]
    else: {write: any, ack: leader, confirm: any}
    effect: the newest commits are only on the primary, and lost with it
    source: "PostgreSQL 16 documentation, runtime-config-wal (synchronous_commit) and app-psql (\\drds: settings of roles and databases)"
  - text: synchronous_standby_names lists the standbys
    run: psql -xAc 'SHOW synchronous_standby_names'
    setting: synchronous_standby_names
    expect: ["ANY $($copies - 1) (*", "FIRST $($copies - 1) (*", "$($copies - 1) (*"]
    other: [""]
    else: {system: primary-standby}
    effect: without names, no commit waits for a standby
    source: "PostgreSQL 16 documentation, runtime-config-replication (synchronous_standby_names)"
  - text: the standbys are listed in the order of synchronous_standby_names
    id: order
    with: {method: first listed}
    else: {confirm: chosen}
    effect: commits wait for a later one
    unless: [confirm]
    instead: "list them in that order, and write 'confirm: listed'"
  - text: commits are on disk, with fsync
    run: psql -xAc 'SHOW fsync'
    setting: fsync
    expect: ["on"]
    other: ["off"]
    else: {flush: 30s}
    effect: after a power loss, the newest commits are lost, and the database may be corrupt
    source: "PostgreSQL 16 documentation, runtime-config-wal (fsync)"
role_names: {sync: voter, quorum: voter, potential: voter, async: standby}
write: $copies
read: any
ack: $copies
lower_quorum: on-leader # synchronous_standby_names
stale: serve
switches: leader                  # as in any failover
failover: operator
fencing: operator       # nothing stops a primary that is only cut off
old_leader: rebuilt
confirm: $method
lag: 1s                 # of asynchronous standbys: measure
detect: 60s             # wal_sender_timeout
resume: 5s              # wal_retrieve_retry_interval: until a standby connects again
promote: 10s            # assumed
handover_command: shut down the primary, promote a synchronous standby, and let all others follow it as standbys; if the old primary stays, each server must list its application_name in synchronous_standby_names
move_command: none
repair: none
recovery:
  - for: [postgres-sync]
    source: "PostgreSQL documentation, Log-Shipping Standby Servers, and Failover"
    tested: PostgreSQL 15
    freshest: |-
      let each survivor replay all that it has: `psql -v ON_ERROR_STOP=1 -c 'ALTER SYSTEM SET recovery_min_apply_delay = 0' -c 'SELECT pg_reload_conf()' -c 'SELECT pg_wal_replay_resume()'`
      on each survivor, repeat this until the number stops growing; the highest is the freshest: `psql -Atc "SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0'"`
    promote: |-
      on the freshest, keep at least this much WAL until you have new replication slots: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET wal_keep_size = '1GB'" -c 'SELECT pg_reload_conf()'`
      [if several] on each other survivor, show its CONNINFO, with each quote doubled for the next command: `psql -Atc 'SHOW primary_conninfo' | sed "s/'/''/g"`
      [if several] set it there again, with the freshest as the host: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET primary_conninfo = 'CONNINFO'" -c "ALTER SYSTEM SET primary_slot_name = ''" -c 'SELECT pg_reload_conf()'`
      [if several] wait until their numbers reach that of the freshest; if one logs that WAL was removed, stop it, and treat it as an old member
      promote the freshest: `psql -c 'SELECT pg_promote(true, 3600)'`
      [if several] [if enough] on the primary, list the standbys, and repeat that until they are just the survivors: `psql -Atc 'SELECT quote_ident(application_name) FROM pg_stat_replication'`
      [if several] [if enough] let commits wait for as many as before, or for all if fewer are left; with none, leave the value empty: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET synchronous_standby_names = 'ANY COUNT (NAMES)'" -c 'SELECT pg_reload_conf()'`
      send clients to the new primary
    rejoin: |-
      on each old member, move the data directory aside before PostgreSQL starts
      as PostgreSQL's user, copy the primary, with the member's own application_name in CONNINFO: `pg_basebackup -d 'CONNINFO' -D DATA -R -c fast`
      drop the slot and the delay that came with the copy: `printf "primary_slot_name = ''\nrecovery_min_apply_delay = 0\n" >>DATA/postgresql.auto.conf`
      start it, and wait until the primary lists it as streaming: `psql -Atc 'SELECT application_name, state FROM pg_stat_replication'`
    absent: |-
      [if unpromoted] start each absent standby; if it logs that WAL was removed, stop it: it is an old member, like any former primary
    enlist: |-
      on the primary, keep at least this much WAL for the absent standbys: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET wal_keep_size = '1GB'" -c 'SELECT pg_reload_conf()'`
      on the primary, list the standbys, and repeat that until they are just the survivors: `psql -Atc 'SELECT quote_ident(application_name) FROM pg_stat_replication'`
      let commits wait for as many as before: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET synchronous_standby_names = 'ANY COUNT (NAMES)'" -c 'SELECT pg_reload_conf()'`
    lower: |-
      [if unpromoted] on the primary, keep at least this much WAL for the absent standbys: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET wal_keep_size = '1GB'" -c 'SELECT pg_reload_conf()'`
      [if several] on the primary, list the standbys, and repeat that until they are just the survivors: `psql -Atc 'SELECT quote_ident(application_name) FROM pg_stat_replication'`
      [if several] let commits wait for that many; with none, leave the value empty: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET synchronous_standby_names = 'ANY COUNT (NAMES)'" -c 'SELECT pg_reload_conf()'`
      [if alone] on the primary, stop waiting for standbys: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET synchronous_standby_names = ''" -c 'SELECT pg_reload_conf()'`
    raise: |-
      once all standbys stream again, restore the original METHOD (FIRST or ANY) and COUNT on every member; NAMES are the original primary and its synchronous standbys: `psql -v ON_ERROR_STOP=1 -c "ALTER SYSTEM SET synchronous_standby_names = 'METHOD COUNT (NAMES)'" -c 'SELECT pg_reload_conf()'`
      on the primary, check that none of those is async: `psql -Atc 'SELECT application_name, sync_state FROM pg_stat_replication'`
  - source: "PostgreSQL documentation, Log-Shipping Standby Servers, and Failover"
offers:
  source: "PostgreSQL documentation, synchronous_standby_names; pg_basebackup --help; patroni/patroni docs/dynamic_configuration.rst"
  see: the PostgreSQL documentation
  drilled_for: [postgres-sync]
  prepare: on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  move: set up a standby there with its own application_name, and wait until pg_stat_replication shows that every standby has caught up; on each server, list it in synchronous_standby_names, in the old one's place or else first, and reload
  move_named: set up a standby there with application_name={name}, and wait until pg_stat_replication shows that every standby has caught up; on each server, set synchronous_standby_names to '{value}', and reload
  retire: retire the old one
  add: set up a standby there with its own application_name, and wait until pg_stat_replication shows that every standby has caught up; then, on each server, list it in synchronous_standby_names, and reload
  add_named: set up a standby there, and wait until pg_stat_replication shows that every standby has caught up; it is asynchronous, because synchronous_standby_names stays as it is
  replace: keep the failed server from starting again; set up a standby with its own application_name, and wait until pg_stat_replication shows that every standby has caught up; once there are enough, on each server, set synchronous_standby_names as it was before the failure, with the new one in the failed one's place or else first, and reload
  replace_named: keep the failed server from starting again; set up a standby with application_name={name}, and wait until pg_stat_replication shows that every standby has caught up; on each server, set synchronous_standby_names to '{value}', and reload
  listed_by_clients: true
  changes:
    - set: {system: postgres-patroni-strict, use_pg_rewind: true}
      members_first: true
      against: [outage, pause]
      how: run it under Patroni, with synchronous_mode and its strict option
      cost: you have to operate Patroni and its consensus store
    - set: {method: any}
      against: [pause]
      how: use ANY instead of FIRST in synchronous_standby_names on each server, and reload
    - against: [outage]
      how: give each server its own application_name in primary_conninfo, and reload; then, on each server, list all of them in synchronous_standby_names, including the primary, and reload
      voters: all
    - set: {synchronous_commit: "on"}
      against: [loss]
      how: set synchronous_commit to on
      cost: commits wait for a standby
    - set: {copies: 3}
      against: [loss]
      how: raise the number in synchronous_standby_names to 2 on each server, and reload
      cost: commits wait for two standbys
