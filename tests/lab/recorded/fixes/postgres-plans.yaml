# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
add:
  edits:
  - do: add
    new: n2
    of: db
  how:
  - set up another standby there
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 68
dead-primary:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  forecast: 0
  how:
  - set up a standby of the current primary there, and wait until it has caught up; keep the failed server from starting again
  - give clients the new address, with a rolling restart if they need one
  leader: n2
  missing: 0
  outage: 0.1
  pause: 0.1
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 103
dead-standby:
  edits:
  - do: move
    new: n4
    of: db
    old: n2
  how:
  - set up a standby of the current primary there, and wait until it has caught up; keep the failed server from starting again
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 85
dead-synchronous-primary:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  how:
  - set up a standby there with its own application_name, and wait until it has caught up; on each server, set synchronous_standby_names as it was before the failure, with the new one in the failed one's place, and reload
  - give clients the new address, with a rolling restart if they need one
  leader: n2
  missing: 0
  pause: 0.1
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 102
dead-synchronous-standby:
  edits:
  - do: move
    new: n4
    of: db
    old: n2
  how:
  - set up a standby there with its own application_name, and wait until it has caught up; on each server, set synchronous_standby_names as it was before the failure, with the new one in the failed one's place, and reload
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  pause: 1.3
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 63
move-primary:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  forecast: 0
  how:
  - set up a standby there, wait until it has caught up
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: stop writes, wait until a standby has them all, shut down the primary, promote that standby, and let all others follow it'
  - then retire the old server
  leader: n2
  missing: 0
  outage: 0.1
  pause: 1.9
  runs: true
  should_run: true
  version: PostgreSQL 15
  writes: 69
move-synchronous-primary:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  how:
  - set up a standby there with its own application_name, and wait until it has caught up; on each server, put it in the old one's place in synchronous_standby_names, and reload
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: shut down the primary, promote a synchronous standby, and let all others follow it as standbys'
  - then retire the old one
  leader: n3
  missing: 0
  pause: 0.5
  runs: false
  should_run: false
  version: PostgreSQL 15
  writes: 78
