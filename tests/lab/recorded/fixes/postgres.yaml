# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
add:
  edits:
  - do: add
    to: n2
  how:
  - set up another standby there
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 69
add-synchronous:
  edits:
  - do: add
    to: n3
  handover: shut down the primary, promote a synchronous standby, and let all others follow it as standbys
  how:
  - pg_basebackup -R with its own application_name, and start it; then, on each server, list it in synchronous_standby_names, and reload
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 80
any:
  edits:
  - do: set
    key: method
    value: any
  how:
  - use ANY instead of FIRST in synchronous_standby_names on each server, and reload
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 75
commit:
  edits:
  - do: set
    key: synchronous_commit
    value: 'on'
  how:
  - set synchronous_commit to on
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 64
control-standbys-only:
  edits:
  - do: set
    key: system
    value: postgres-sync
  - do: set
    key: method
    value: any
  handover: shut down the primary, promote a synchronous standby, and let all others follow it as standbys
  how:
  - give each server its own application_name in primary_conninfo, and reload; then, on each server, set synchronous_standby_names to ANY 1 of all of them, including the primary, and reload
  missing: null
  runs: false
  version: PostgreSQL 15
  writes: 104
control-unnamed:
  edits:
  - do: set
    key: system
    value: postgres-sync
  - do: set
    key: method
    value: any
  handover: shut down the primary, promote a synchronous standby, and let all others follow it as standbys
  how:
  - give each server its own application_name in primary_conninfo, and reload; then, on each server, set synchronous_standby_names to ANY 1 of all of them, including the primary, and reload
  missing: null
  runs: false
  version: PostgreSQL 15
  writes: 37
handover:
  edits:
  - do: set
    key: system
    value: postgres-sync
  - do: set
    key: method
    value: any
  handover: shut down the primary, promote a synchronous standby, and let all others follow it as standbys
  how:
  - give each server its own application_name in primary_conninfo, and reload; then, on each server, set synchronous_standby_names to ANY 1 of all of them, including the primary, and reload
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 103
handover-primary-fails:
  edits:
  - do: set
    key: system
    value: postgres-sync
  - do: set
    key: method
    value: any
  handover: shut down the primary, promote a synchronous standby, and let all others follow it as standbys
  how:
  - give each server its own application_name in primary_conninfo, and reload; then, on each server, set synchronous_standby_names to ANY 1 of all of them, including the primary, and reload
  missing: 0
  pause: 0.2
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 105
list-all:
  edits:
  - do: role
    from: n3
    role: voter
    to: n3
  handover: shut down the primary, promote a synchronous standby, and let all others follow it as standbys
  how:
  - give each server its own application_name in primary_conninfo, and reload; then, on each server, list all of them in synchronous_standby_names, including the primary, and reload
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 92
move:
  edits:
  - do: move
    from: n2
    role: standby
    to: n3
  how:
  - set up a standby there, wait until it has caught up, then retire the old server
  missing: 0
  pause: 0.2
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 70
move-synchronous:
  edits:
  - do: move
    from: n2
    role: voter
    to: n3
  how:
  - set up a standby there with its own application_name, and wait until it has caught up; on each server, put it in the old one's place in synchronous_standby_names, and reload; then retire the old one
  missing: 0
  pause: 0.2
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 79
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
  pause: 0.2
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 102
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
  pause: 0.2
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 73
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
  pause: 0.2
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 287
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
  pause: 0.2
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 102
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
  writes: 72
