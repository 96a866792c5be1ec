# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
add:
  edits:
  - do: add
    new: n2
    of: db
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there, and wait until pg_stat_replication shows that every standby has caught up
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  pause: 0.3
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 59
add-named:
  edits:
  - do: add
    new: n3
    of: db
  forecast: 0
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there, and wait until pg_stat_replication shows that every standby has caught up; it is asynchronous, because synchronous_standby_names stays as it is
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  outage: 0.3
  pause: 0.1
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 44
control-primary-unlisted:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there with its own application_name, and wait until pg_stat_replication shows that every standby has caught up; on each server, list it in synchronous_standby_names, in the old one's place or else first, and reload
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: shut down the primary, promote a synchronous standby, and let all others follow it as standbys; if the old primary stays, each server must list its application_name in synchronous_standby_names'
  - then retire the old one
  missing: null
  runs: false
  version: PostgreSQL 15
  writes: 47
control-wal:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there, and wait until pg_stat_replication shows that every standby has caught up
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: stop writes, wait until a standby has them all, shut down the primary, promote that standby, and let all others follow it'
  - then retire the old server
  missing: null
  runs: false
  version: PostgreSQL 15
  writes: 2546
dead-named-primary:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - keep the failed server from starting again; set up a standby with application_name=n3, and wait until pg_stat_replication shows that every standby has caught up; on each server, set synchronous_standby_names to 'FIRST 1 (n2, n3)', and reload
  - give clients the new address, with a rolling restart if they need one
  leader: n2
  missing: 0
  pause: 0.2
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 77
dead-named-standby:
  edits:
  - do: move
    new: n4
    of: db
    old: n2
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - keep the failed server from starting again; set up a standby with application_name=n4, and wait until pg_stat_replication shows that every standby has caught up; on each server, set synchronous_standby_names to 'FIRST 1 (n4)', and reload
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  pause: 1.9
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 35
dead-primary:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  forecast: 0
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby of the current primary there, and wait until pg_stat_replication shows that every standby has caught up; keep the failed server from starting again
  - give clients the new address, with a rolling restart if they need one
  leader: n2
  missing: 0
  outage: 0.5
  pause: 0.7
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 101
dead-standby:
  edits:
  - do: move
    new: n4
    of: db
    old: n2
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby of the current primary there, and wait until pg_stat_replication shows that every standby has caught up; keep the failed server from starting again
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  pause: 0.8
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 74
dead-synchronous-primary:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - keep the failed server from starting again; set up a standby with its own application_name, and wait until pg_stat_replication shows that every standby has caught up; once there are enough, on each server, set synchronous_standby_names as it was before the failure, with the new one in the failed one's place or else first, and reload
  - give clients the new address, with a rolling restart if they need one
  leader: n2
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 77
dead-synchronous-standby:
  edits:
  - do: move
    new: n4
    of: db
    old: n2
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - keep the failed server from starting again; set up a standby with its own application_name, and wait until pg_stat_replication shows that every standby has caught up; once there are enough, on each server, set synchronous_standby_names as it was before the failure, with the new one in the failed one's place or else first, and reload
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  pause: 1.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 35
move-busy-primary:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  forecast: 0
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there, and wait until pg_stat_replication shows that every standby has caught up
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: stop writes, wait until a standby has them all, shut down the primary, promote that standby, and let all others follow it'
  - then retire the old server
  leader: n2
  missing: 0
  outage: 0.2
  pause: 2.0
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 219
move-named-primary:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there with application_name=n3, and wait until pg_stat_replication shows that every standby has caught up; on each server, set synchronous_standby_names to 'FIRST 1 (n2, n3)', and reload
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: shut down the primary, promote a synchronous standby, and let all others follow it as standbys; if the old primary stays, each server must list its application_name in synchronous_standby_names'
  - then retire the old one
  leader: n2
  missing: 0
  pause: 0.6
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 50
move-named-primary-of-three:
  edits:
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 60
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there with application_name=n4, and wait until pg_stat_replication shows that every standby has caught up; on each server, set synchronous_standby_names to 'FIRST 1 (n2, n4, n3)', and reload
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: shut down the primary, promote a synchronous standby, and let all others follow it as standbys; if the old primary stays, each server must list its application_name in synchronous_standby_names'
  - then retire the old one
  leader: n2
  missing: 0
  outage: 62.9
  pause: 0.7
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 54
move-named-standby:
  edits:
  - do: move
    new: n3
    of: db
    old: n2
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there with application_name=n3, and wait until pg_stat_replication shows that every standby has caught up; on each server, set synchronous_standby_names to 'FIRST 1 (n3)', and reload
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: shut down the primary, promote a synchronous standby, and let all others follow it as standbys; if the old primary stays, each server must list its application_name in synchronous_standby_names'
  - then retire the old one
  leader: n1
  missing: 0
  pause: 0.2
  runs: false
  should_run: false
  skipped:
  - 'if the old one leads, hand over: shut down the primary, promote a synchronous standby, and let all others follow it as standbys; if the old primary stays, each server must list its application_name in synchronous_standby_names'
  version: PostgreSQL 15
  writes: 55
move-primary:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  forecast: 0
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there, and wait until pg_stat_replication shows that every standby has caught up
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: stop writes, wait until a standby has them all, shut down the primary, promote that standby, and let all others follow it'
  - then retire the old server
  leader: n2
  missing: 0
  outage: 0.5
  pause: 11.3
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 67
move-synchronous-primary:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there with its own application_name, and wait until pg_stat_replication shows that every standby has caught up; on each server, list it in synchronous_standby_names, in the old one's place or else first, and reload
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: shut down the primary, promote a synchronous standby, and let all others follow it as standbys; if the old primary stays, each server must list its application_name in synchronous_standby_names'
  - then retire the old one
  leader: n3
  missing: 0
  pause: 0.4
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 51
