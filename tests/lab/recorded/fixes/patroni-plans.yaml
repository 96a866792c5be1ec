# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
adopt-and-move:
  edits:
  - do: create
    of: etcd
  - do: set
    of: db
  - do: move
    new: n3
    of: db
    old: n2
  forecast: 40
  how:
  - run PostgreSQL under Patroni, with synchronous_mode, as follows
  - first, let all clients find the leader, through a proxy or with every host and target_session_attrs=read-write
  - disable PostgreSQL's own service unit, and start Patroni on the running primary; wait until it is the leader
  - do the same on each standby; for a synchronous one, that can pause writes
  - on each server, ALTER SYSTEM RESET synchronous_standby_names, and reload; otherwise it overrides Patroni
  - run patronictl restart for each standby, and last for the primary, which pauses writes
  - start Patroni there, wait until it has caught up
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: patronictl switchover'
  - then stop the old member
  leader: n1
  missing: 0
  outage: 23.4
  pause: 0.9
  runs: true
  should_run: true
  skipped:
  - 'if the old one leads, hand over: patronictl switchover'
  version: Patroni 3.0.2
  writes: 244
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
  - disable PostgreSQL's own service unit, and start Patroni on the running primary; wait until it is the leader
  - do the same on each standby; for a synchronous one, that can pause writes
  - on each server, ALTER SYSTEM RESET synchronous_standby_names, and reload; otherwise it overrides Patroni
  - run patronictl restart for each standby, and last for the primary, which pauses writes
  leader: n1
  missing: 0
  outage: 27.1
  pause: 0.8
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 106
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
  - disable PostgreSQL's own service unit, and start Patroni on the running primary; wait until it is the leader
  - do the same on each standby; for a synchronous one, that can pause writes
  - on each server, ALTER SYSTEM RESET synchronous_standby_names, and reload; otherwise it overrides Patroni
  - run patronictl restart for each standby, and last for the primary, which pauses writes
  - start Patroni there with the same scope
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  outage: 23.7
  pause: 3.9
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 80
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
  - run PostgreSQL under Patroni, with synchronous_mode, as follows
  - first, let all clients find the leader, through a proxy or with every host and target_session_attrs=read-write
  - disable PostgreSQL's own service unit, and start Patroni on the running primary; wait until it is the leader
  - do the same on each standby; for a synchronous one, that can pause writes
  - on each server, ALTER SYSTEM RESET synchronous_standby_names, and reload; otherwise it overrides Patroni
  - run patronictl restart for each standby, and last for the primary, which pauses writes
  - start Patroni there with the same scope
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  outage: 29.8
  pause: 0.7
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 76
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
  - disable PostgreSQL's own service unit, and start Patroni on the running primary; wait until it is the leader
  - do the same on each standby; for a synchronous one, that can pause writes
  - on each server, ALTER SYSTEM RESET synchronous_standby_names, and reload; otherwise it overrides Patroni
  - run patronictl restart for each standby, and last for the primary, which pauses writes
  - start Patroni there with the same scope
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  outage: 35.0
  pause: 0.7
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 82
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
  - disable PostgreSQL's own service unit, and start Patroni on the running primary; wait until it is the leader
  - do the same on each standby; for a synchronous one, that can pause writes
  - on each server, ALTER SYSTEM RESET synchronous_standby_names, and reload; otherwise it overrides Patroni
  - run patronictl restart for each standby, and last for the primary, which pauses writes
  leader: n1
  missing: 0
  outage: 24.0
  pause: 3.9
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 82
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
  - etcdctl member remove the failed member first; then member add --learner, start it, and wait until member promote succeeds
  - 'give db the new address: list it in Patroni''s configuration; patronictl pause --wait; restart Patroni on each member; patronictl resume'
  - give clients the new address, with a rolling restart if they need one
  - start Patroni there with the same scope, and wait until it has caught up
  - give clients the new address, with a rolling restart if they need one
  leader: n2
  missing: 0
  outage: 23.9
  pause: 0.3
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 212
dead-strict:
  edits:
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 40
  how:
  - start Patroni there with the same scope, and wait until it has caught up
  - give clients the new address, with a rolling restart if they need one
  leader: n2
  missing: 0
  outage: 31.9
  pause: 0.2
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 152
move-etcd:
  edits:
  - do: move
    new: n4
    of: etcd
    old: n2
  forecast: 40
  how:
  - etcdctl member add --learner, start it, wait until member promote succeeds
  - 'give db the new address: list it in Patroni''s configuration; patronictl pause --wait; restart Patroni on each member; patronictl resume'
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: etcdctl move-leader MEMBER-ID'
  - then run etcdctl member remove for the old one
  leader: n1
  missing: 0
  outage: 34.8
  pause: 0.2
  runs: true
  should_run: true
  skipped:
  - 'if the old one leads, hand over: etcdctl move-leader MEMBER-ID'
  version: Patroni 3.0.2
  writes: 100
move-leader:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  forecast: 40
  how:
  - start Patroni there, wait until it has caught up
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: patronictl switchover'
  - then stop the old member
  leader: n3
  missing: 0
  outage: 22.8
  pause: 1.7
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 138
move-synchronous-leader:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  forecast: 40
  how:
  - start Patroni there, wait until it has caught up
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: patronictl switchover'
  - then stop the old member
  leader: n2
  missing: 0
  outage: 31.5
  pause: 1.5
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 133
