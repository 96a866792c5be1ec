# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
adopt-slots:
  edits:
  - do: create
    of: etcd
  - do: set
    of: db
  forecast: 40
  how:
  - run PostgreSQL under Patroni, as follows
  - first, let all clients find the leader, through a proxy or with every host and target_session_attrs=read-write
  - in bootstrap.dcs, set postgresql.use_pg_rewind to true, or a primary that crashes may never follow its successor
  - in Patroni's bootstrap.dcs, repeat the servers' settings such as wal_level, and list each replication slot under slots, or Patroni drops it
  - disable PostgreSQL's own service unit, and start Patroni on the running primary; wait until it is the leader
  - do the same on each standby; for a synchronous one, that can pause writes
  - on each server, ALTER SYSTEM RESET synchronous_standby_names, and reload; otherwise it overrides Patroni
  - run patronictl restart for each standby, and last for the primary, which pauses writes
  - wait until the leader's pg_stat_replication shows every standby streaming, and with synchronous_mode, patronictl list a synchronous one
  leader: n1
  missing: 0
  outage: 29.8
  pause: 2.2
  runs: true
  should_run: true
  version: Patroni 4.1.5
  writes: 116
adopt-strict:
  edits:
  - do: create
    of: etcd
  - do: set
    of: db
  forecast: 40
  how:
  - run it under Patroni, with synchronous_mode and its strict option, as follows
  - first, let all clients find the leader, through a proxy or with every host and target_session_attrs=read-write
  - in bootstrap.dcs, set postgresql.use_pg_rewind to true, or a primary that crashes may never follow its successor
  - in Patroni's bootstrap.dcs, repeat the servers' settings such as wal_level, and list each replication slot under slots, or Patroni drops it
  - disable PostgreSQL's own service unit, and start Patroni on the running primary; wait until it is the leader
  - do the same on each standby; for a synchronous one, that can pause writes
  - on each server, ALTER SYSTEM RESET synchronous_standby_names, and reload; otherwise it overrides Patroni
  - run patronictl restart for each standby, and last for the primary, which pauses writes
  - wait until the leader's pg_stat_replication shows every standby streaming, and with synchronous_mode, patronictl list a synchronous one
  leader: n1
  missing: 0
  outage: 34.6
  pause: 11.2
  runs: true
  should_run: true
  version: Patroni 4.1.5
  writes: 132
control-override:
  edits:
  - do: create
    of: etcd
  - do: set
    of: db
  how:
  - run it under Patroni, with synchronous_mode and its strict option, as follows
  - first, let all clients find the leader, through a proxy or with every host and target_session_attrs=read-write
  - in bootstrap.dcs, set postgresql.use_pg_rewind to true, or a primary that crashes may never follow its successor
  - in Patroni's bootstrap.dcs, repeat the servers' settings such as wal_level, and list each replication slot under slots, or Patroni drops it
  - disable PostgreSQL's own service unit, and start Patroni on the running primary; wait until it is the leader
  - do the same on each standby; for a synchronous one, that can pause writes
  - on each server, ALTER SYSTEM RESET synchronous_standby_names, and reload; otherwise it overrides Patroni
  - run patronictl restart for each standby, and last for the primary, which pauses writes
  - wait until the leader's pg_stat_replication shows every standby streaming, and with synchronous_mode, patronictl list a synchronous one
  missing: null
  runs: false
  version: Patroni 4.1.5
  writes: 2356
control-slots:
  damage:
  - the slot archive
  - the slot changes
  edits:
  - do: create
    of: etcd
  - do: set
    of: db
  how:
  - run PostgreSQL under Patroni, as follows
  - first, let all clients find the leader, through a proxy or with every host and target_session_attrs=read-write
  - in bootstrap.dcs, set postgresql.use_pg_rewind to true, or a primary that crashes may never follow its successor
  - in Patroni's bootstrap.dcs, repeat the servers' settings such as wal_level, and list each replication slot under slots, or Patroni drops it
  - disable PostgreSQL's own service unit, and start Patroni on the running primary; wait until it is the leader
  - do the same on each standby; for a synchronous one, that can pause writes
  - on each server, ALTER SYSTEM RESET synchronous_standby_names, and reload; otherwise it overrides Patroni
  - run patronictl restart for each standby, and last for the primary, which pauses writes
  - wait until the leader's pg_stat_replication shows every standby streaming, and with synchronous_mode, patronictl list a synchronous one
  leader: n1
  missing: 0
  runs: true
  version: Patroni 4.1.5
  writes: 133
