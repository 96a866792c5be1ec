# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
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
  outage: 35.1
  pause: 8.1
  runs: true
  should_run: true
  version: Patroni 4.1.5
  writes: 99
control-override:
  edits:
  - do: create
    of: etcd
  - do: set
    of: db
  how:
  - run it under Patroni, with synchronous_mode and its strict option, as follows
  - first, let all clients find the leader, through a proxy or with every host and target_session_attrs=read-write
  - disable PostgreSQL's own service unit, and start Patroni on the running primary; wait until it is the leader
  - do the same on each standby; for a synchronous one, that can pause writes
  - on each server, ALTER SYSTEM RESET synchronous_standby_names, and reload; otherwise it overrides Patroni
  - run patronictl restart for each standby, and last for the primary, which pauses writes
  leader: n1
  missing: null
  runs: false
  version: Patroni 4.1.5
  writes: 99
