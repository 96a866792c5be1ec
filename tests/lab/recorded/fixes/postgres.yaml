# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
add:
  edits:
  - do: add
    to: n2
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there, and wait until pg_stat_replication shows that every standby has caught up
  missing: 0
  pause: 0.2
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 45
add-synchronous:
  edits:
  - do: add
    to: n3
  handover: shut down the primary, promote a synchronous standby, and let all others follow it as standbys; if the old primary stays, each server must list its application_name in synchronous_standby_names
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there with its own application_name, and wait until pg_stat_replication shows that every standby has caught up; then, on each server, list it in synchronous_standby_names, and reload
  missing: 0
  pause: 0.3
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 55
any:
  edits:
  - do: set
    key: method
    value: any
  how:
  - use ANY instead of FIRST in synchronous_standby_names on each server, and reload
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 40
commit:
  edits:
  - do: set
    key: synchronous_commit
    value: 'on'
  how:
  - set synchronous_commit to on
  missing: 0
  pause: 0.2
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 38
control-old-primary:
  edits:
  - do: add
    to: n3
  handover: shut down the primary, promote a synchronous standby, and let all others follow it as standbys; if the old primary stays, each server must list its application_name in synchronous_standby_names
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there with its own application_name, and wait until pg_stat_replication shows that every standby has caught up; then, on each server, list it in synchronous_standby_names, and reload
  missing: null
  runs: false
  version: PostgreSQL 15
  writes: 57
control-unnamed:
  edits:
  - do: set
    key: system
    value: postgres-sync
  - do: set
    key: method
    value: any
  handover: shut down the primary, promote a synchronous standby, and let all others follow it as standbys; if the old primary stays, each server must list its application_name in synchronous_standby_names
  how:
  - give each server its own application_name in primary_conninfo, and reload; then, on each server, set synchronous_standby_names to ANY 1 of all of them, including the primary, and reload
  missing: null
  runs: false
  version: PostgreSQL 15
  writes: 34
handover:
  edits:
  - do: set
    key: system
    value: postgres-sync
  - do: set
    key: method
    value: any
  handover: shut down the primary, promote a synchronous standby, and let all others follow it as standbys; if the old primary stays, each server must list its application_name in synchronous_standby_names
  how:
  - give each server its own application_name in primary_conninfo, and reload; then, on each server, set synchronous_standby_names to ANY 1 of all of them, including the primary, and reload
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 44
handover-primary-fails:
  edits:
  - do: set
    key: system
    value: postgres-sync
  - do: set
    key: method
    value: any
  handover: shut down the primary, promote a synchronous standby, and let all others follow it as standbys; if the old primary stays, each server must list its application_name in synchronous_standby_names
  how:
  - give each server its own application_name in primary_conninfo, and reload; then, on each server, set synchronous_standby_names to ANY 1 of all of them, including the primary, and reload
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 44
list-all:
  edits:
  - do: role
    from: n3
    role: voter
    to: n3
  handover: shut down the primary, promote a synchronous standby, and let all others follow it as standbys; if the old primary stays, each server must list its application_name in synchronous_standby_names
  how:
  - give each server its own application_name in primary_conninfo, and reload; then, on each server, list all of them in synchronous_standby_names, including the primary, and reload
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 59
move:
  edits:
  - do: move
    from: n2
    role: standby
    to: n3
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there, and wait until pg_stat_replication shows that every standby has caught up, then retire the old server
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 46
move-synchronous:
  edits:
  - do: move
    from: n2
    role: voter
    to: n3
  how:
  - on each server, raise wal_keep_size to at least 1GB, and reload; otherwise, the base backup can remove WAL that a standby without a slot still needs
  - set up a standby there with its own application_name, and wait until pg_stat_replication shows that every standby has caught up; on each server, list it in synchronous_standby_names, in the old one's place or else first, and reload; then retire the old one
  missing: 0
  pause: 0.3
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 59
synchronous:
  edits:
  - do: set
    key: system
    value: postgres-sync
  - do: set
    key: method
    value: any
  how:
  - give each server its own application_name in primary_conninfo, and reload; then, on each server, set synchronous_standby_names to ANY 1 of all of them, including the primary, and reload
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 44
synchronous-pair:
  edits:
  - do: set
    key: system
    value: postgres-sync
  - do: set
    key: method
    value: any
  how:
  - give each server its own application_name in primary_conninfo, and reload; then, on each server, set synchronous_standby_names to ANY 1 of all of them, including the primary, and reload
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 44
synchronous-slowly:
  edits:
  - do: set
    key: system
    value: postgres-sync
  - do: set
    key: method
    value: any
  how:
  - give each server its own application_name in primary_conninfo, and reload; then, on each server, set synchronous_standby_names to ANY 1 of all of them, including the primary, and reload
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 271
synchronous-standby-fails:
  edits:
  - do: set
    key: system
    value: postgres-sync
  - do: set
    key: method
    value: any
  how:
  - give each server its own application_name in primary_conninfo, and reload; then, on each server, set synchronous_standby_names to ANY 1 of all of them, including the primary, and reload
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 44
two-standbys:
  edits:
  - do: set
    key: copies
    value: '3'
  how:
  - raise the number in synchronous_standby_names to 2 on each server, and reload
  missing: 0
  pause: 0.2
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 40
