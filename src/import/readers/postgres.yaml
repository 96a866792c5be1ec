# docs/dev/importers.md describes the keys.
title: PostgreSQL
tools: "psql"
filters: "pg_stat_replication where|pg_stat_replication limit"
about: a primary and its standbys, from pg_stat_replication; for Patroni, use 'patroni'
system: postgres-streaming
pattern: primary-standby
asked: "yes"
synchronous: postgres-sync
rules_out:
  postgres-streaming: postgres-sync postgres-patroni-sync postgres-patroni-strict postgres-patroni-quorum
  postgres-sync: primary-standby postgres-patroni
service: postgres
machine: server
drops: "yes"
relatives: "postgresql timescaledb"
up: "startup|catchup|streaming|stopping"
states: "the query of 'faultline import --how postgres', for each server"
shapes:
  replication: pg_stat_replication
  receiver: pg_stat_wal_receiver
schemes:
  postgres: "-d postgresql://{path}"
  postgresql: "-d postgresql://{path}"
options: "-h --host, -p --port, -d --dbname"
timeout: 5
twice: postgres-HOST.txt
member:
  each: "yes"
log:
  unit: bytes
  tolerance: 16777216   # one WAL segment
trusts: standbys that are streaming have caught up
idle:
  link: idle standbys can reach the primary; a cut shows after wal_receiver_timeout
  pause: no idle standby has paused its replay
verifies:
  members: each named host
  position: the replayed WAL location
  idle: not streaming, or paused replay
  misses: a network partition that began in the last 60 s (wal_receiver_timeout)
how: |
  psql -h HOST -d postgres -c "SELECT 'HOST' AS server, pg_is_in_recovery(), w.sender_host, w.status, r.application_name, r.client_addr, r.state, r.sync_state, current_setting('synchronous_standby_names') AS synchronous_standby_names, CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END AS applied_lsn, current_setting('recovery_min_apply_delay', true) AS apply_delay, CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() ELSE false END AS replay_paused FROM (SELECT 1) AS x LEFT JOIN pg_stat_wal_receiver w ON true LEFT JOIN pg_stat_replication r ON true" > postgres-HOST.txt
  faultline import postgres-HOST.txt -o cluster.yaml

  Run it for each server, and import all files together. The primary alone is enough, but then a standby that is down is
  missing. The output of 'SELECT * FROM pg_stat_replication' and of pg_stat_wal_receiver also works. The user needs the
  role pg_monitor. For passwords, psql reads ~/.pgpass.
  If Patroni manages the servers, use 'faultline import --how patroni', which also shows how they fail over.

  Not imported: standbys that are down, unless they are asked, and locations.
