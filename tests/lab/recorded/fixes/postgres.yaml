# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
add:
  edits:
  - do: add
    to: n2
  how:
  - set up another standby there
  missing: 0
  pause: 0.3
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 74
add-synchronous:
  edits:
  - do: add
    to: n3
  how:
  - pg_basebackup -R with its own application_name, start it, then list it in synchronous_standby_names
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 69
any:
  edits:
  - do: set
    key: method
    value: any
  how:
  - use ANY instead of FIRST in synchronous_standby_names
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 64
list-all:
  edits:
  - do: role
    from: n3
    role: voter
    to: n3
  how:
  - list all standbys in synchronous_standby_names
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 63
move:
  edits:
  - do: move
    from: n2
    role: standby
    to: n3
  how:
  - set up a standby there, wait until it has caught up, then retire the old server
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 67
move-synchronous:
  edits:
  - do: move
    from: n2
    role: voter
    to: n3
  how:
  - set up a standby there, wait until it has caught up, list it in synchronous_standby_names in the old one's place, then retire that
  missing: 0
  pause: 0.2
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 69
synchronous:
  edits:
  - do: set
    key: system
    value: postgres-sync
  - do: set
    key: method
    value: any
  how:
  - set synchronous_standby_names to ANY 1 of all standbys, on each server
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 65
synchronous-pair:
  edits:
  - do: set
    key: system
    value: postgres-sync
  - do: set
    key: method
    value: any
  how:
  - set synchronous_standby_names to ANY 1 of all standbys, on each server
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 63
synchronous-standby-fails:
  edits:
  - do: set
    key: system
    value: postgres-sync
  - do: set
    key: method
    value: any
  how:
  - set synchronous_standby_names to ANY 1 of all standbys, on each server
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 65
two-standbys:
  edits:
  - do: set
    key: copies
    value: '3'
  how:
  - raise the number in synchronous_standby_names to 2
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 63
