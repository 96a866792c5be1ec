# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
adopt-and-move:
  edits:
  - do: create
    of: etcd
  - do: set
    of: db
  - do: add
    new: n3
    of: db
  - do: move
    new: n4
    of: db
    old: n2
  forecast: 40
  how:
  - run PostgreSQL under Patroni, with synchronous_mode and its strict option, as follows
  - first, let all clients find the leader, through a proxy or with every host and target_session_attrs=read-write
  - in bootstrap.dcs, set postgresql.use_pg_rewind to true, or a primary that crashes may never follow its successor
  - in Patroni's bootstrap.dcs, repeat the servers' settings such as wal_level, and list each replication slot under slots, or Patroni drops it
  - disable PostgreSQL's own service unit, and start Patroni on the running primary; wait until it is the leader
  - do the same on each standby; for a synchronous one, that can pause writes
  - on each server, ALTER SYSTEM RESET synchronous_standby_names, and reload; otherwise it overrides Patroni
  - run patronictl restart for each standby, and last for the primary, which pauses writes
  - wait until the leader's pg_stat_replication shows every standby streaming, and with synchronous_mode, patronictl list a synchronous one
  - start Patroni there with the same scope, and wait until the leader's pg_stat_replication shows every standby streaming, and patronictl list a synchronous one
  - give clients the new address, with a rolling restart if they need one
  - start Patroni there, and wait until the leader's pg_stat_replication shows every standby streaming
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: patronictl switchover'
  - then stop the old member, and wait until the leader's pg_stat_replication shows every standby streaming, and patronictl list a synchronous one
  leader: n1
  missing: 0
  outage: 29.4
  pause: 4.2
  runs: true
  should_run: true
  skipped:
  - 'if the old one leads, hand over: patronictl switchover'
  version: Patroni 3.0.2
  writes: 385
adopt-asynchronous:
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
  outage: 34.7
  pause: 1.3
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 105
adopt-pair:
  edits:
  - do: create
    of: etcd
  - do: set
    of: db
  - do: add
    new: n3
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
  - start Patroni there with the same scope, and wait until the leader's pg_stat_replication shows every standby streaming, and patronictl list a synchronous one
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  outage: 31.0
  pause: 3.7
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 169
adopt-rewind:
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
  outage: 23.9
  pause: 9.8
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 139
adopt-single:
  edits:
  - do: create
    of: etcd
  - do: set
    of: db
  - do: add
    new: n2
    of: db
  forecast: 40
  how:
  - run PostgreSQL under Patroni, with a standby, as follows
  - first, let all clients find the leader, through a proxy or with every host and target_session_attrs=read-write
  - in bootstrap.dcs, set postgresql.use_pg_rewind to true, or a primary that crashes may never follow its successor
  - in Patroni's bootstrap.dcs, repeat the servers' settings such as wal_level, and list each replication slot under slots, or Patroni drops it
  - disable PostgreSQL's own service unit, and start Patroni on the running primary; wait until it is the leader
  - do the same on each standby; for a synchronous one, that can pause writes
  - on each server, ALTER SYSTEM RESET synchronous_standby_names, and reload; otherwise it overrides Patroni
  - run patronictl restart for each standby, and last for the primary, which pauses writes
  - wait until the leader's pg_stat_replication shows every standby streaming, and with synchronous_mode, patronictl list a synchronous one
  - start Patroni there with the same scope, and wait until the leader's pg_stat_replication shows every standby streaming
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  outage: 29.3
  pause: 2.0
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 117
adopt-single-asynchronous:
  edits:
  - do: create
    of: etcd
  - do: set
    of: db
  - do: add
    new: n2
    of: db
  forecast: 40
  how:
  - run PostgreSQL under Patroni, with a standby, as follows
  - first, let all clients find the leader, through a proxy or with every host and target_session_attrs=read-write
  - in bootstrap.dcs, set postgresql.use_pg_rewind to true, or a primary that crashes may never follow its successor
  - in Patroni's bootstrap.dcs, repeat the servers' settings such as wal_level, and list each replication slot under slots, or Patroni drops it
  - disable PostgreSQL's own service unit, and start Patroni on the running primary; wait until it is the leader
  - do the same on each standby; for a synchronous one, that can pause writes
  - on each server, ALTER SYSTEM RESET synchronous_standby_names, and reload; otherwise it overrides Patroni
  - run patronictl restart for each standby, and last for the primary, which pauses writes
  - wait until the leader's pg_stat_replication shows every standby streaming, and with synchronous_mode, patronictl list a synchronous one
  - start Patroni there with the same scope, and wait until the leader's pg_stat_replication shows every standby streaming
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  outage: 34.6
  pause: 1.1
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 147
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
  outage: 31.4
  pause: 1.1
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 80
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
  outage: 29.7
  pause: 6.3
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 140
control-rewind:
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
  leader: n1
  missing: null
  runs: false
  version: Patroni 3.0.2
  writes: 159
dead:
  edits:
  - do: move
    new: n4
    of: etcd
    old: n1
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 40
  how:
  - etcdctl member remove the failed member first; then member add --learner, start it, wait until member promote succeeds, and then 10 s more
  - 'give db the new address: list it in Patroni''s configuration; patronictl pause --wait; restart Patroni on each member; patronictl resume --wait'
  - give clients the new address, with a rolling restart if they need one
  - start Patroni there with the same scope, and wait until the leader's pg_stat_replication shows every standby streaming
  - give clients the new address, with a rolling restart if they need one
  leader: n2
  missing: 0
  outage: 34.6
  pause: 0.3
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 295
dead-strict:
  edits:
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 40
  how:
  - start Patroni there with the same scope, and wait until the leader's pg_stat_replication shows every standby streaming, and patronictl list a synchronous one
  - give clients the new address, with a rolling restart if they need one
  leader: n2
  missing: 0
  outage: 28.7
  pause: 0.3
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 85
move-etcd:
  edits:
  - do: move
    new: n4
    of: etcd
    old: n2
  forecast: 40
  how:
  - etcdctl member add --learner, start it, wait until member promote succeeds, and then 10 s more
  - 'give db the new address: list it in Patroni''s configuration; patronictl pause --wait; restart Patroni on each member; patronictl resume --wait'
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: etcdctl move-leader MEMBER-ID'
  - then run etcdctl member remove for the old one
  leader: n1
  missing: 0
  outage: 35.1
  pause: 0.4
  runs: true
  should_run: true
  skipped:
  - 'if the old one leads, hand over: etcdctl move-leader MEMBER-ID'
  version: Patroni 3.0.2
  writes: 130
move-leader:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  forecast: 40
  how:
  - start Patroni there, and wait until the leader's pg_stat_replication shows every standby streaming
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: patronictl switchover'
  - then stop the old member, and wait until the leader's pg_stat_replication shows every standby streaming
  leader: n2
  missing: 0
  outage: 27.8
  pause: 2.3
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 178
move-synchronous-leader:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  forecast: 40
  how:
  - start Patroni there, and wait until the leader's pg_stat_replication shows every standby streaming
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: patronictl switchover'
  - then stop the old member, and wait until the leader's pg_stat_replication shows every standby streaming, and patronictl list a synchronous one
  leader: n2
  missing: 0
  outage: 29.6
  pause: 1.6
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 188
