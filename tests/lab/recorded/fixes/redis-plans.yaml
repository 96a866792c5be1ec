# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
add-sentinels:
  edits:
  - do: add
    new: n3
    of: sentinels
  - do: add
    new: n2
    of: sentinels
  forecast: 12
  how:
  - start a sentinel there that monitors the same primary
  - give clients the new address, with a rolling restart if they need one
  - start a sentinel there that monitors the same primary
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  outage: 15.4
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 62
adopt-and-move:
  edits:
  - do: create
    of: sentinels
  - do: set
    of: db
  - do: move
    new: n3
    of: db
    old: n2
  - do: set
    of: db
  forecast: 32
  how:
  - put the servers under Sentinel, as follows
  - 'on each sentinel: SENTINEL MONITOR NAME HOST PORT 99, a quorum that allows no failover yet'
  - let all clients ask the sentinels for the primary
  - 'on each sentinel: SENTINEL SET NAME quorum N, where N is a majority of them'
  - start a replica there with the same settings, wait until it has caught up and the sentinels list it
  - 'if the old one leads, hand over: stop writes, run SENTINEL FAILOVER NAME, and let the old primary follow'
  - then stop the old one, and run SENTINEL RESET NAME on each sentinel
  - 'on each server: CONFIG SET appendonly yes; CONFIG SET appendfsync everysec; CONFIG REWRITE'
  leader: n1
  missing: 0
  outage: 35.8
  pause: 0.1
  runs: true
  should_run: true
  skipped:
  - 'if the old one leads, hand over: stop writes, run SENTINEL FAILOVER NAME, and let the old primary follow'
  version: Redis 7.0.15
  writes: 168
adopt-single:
  edits:
  - do: create
    of: sentinels
  - do: set
    of: db
  - do: add
    new: n2
    of: db
  - do: set
    of: db
  forecast: 32
  how:
  - put the server under Sentinel, as follows
  - 'on each sentinel: SENTINEL MONITOR NAME HOST PORT 99, a quorum that allows no failover yet'
  - let all clients ask the sentinels for the primary
  - 'on each sentinel: SENTINEL SET NAME quorum N, where N is a majority of them'
  - start a server there with replicaof, and otherwise the same settings
  - 'on each server: CONFIG SET appendonly yes; CONFIG SET appendfsync everysec; CONFIG REWRITE'
  leader: n1
  missing: 0
  outage: 32.9
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 69
control-quorum:
  edits:
  - do: remove
    of: sentinels
    old: n2
  how:
  - stop it, and run SENTINEL RESET NAME on each of the others, 30 s apart; if their quorum is now more than a majority, lower it on each with SENTINEL SET NAME quorum N
  leader: n1
  missing: null
  runs: false
  version: Redis 7.0.15
  writes: 649
dead:
  edits:
  - do: move
    new: n4
    of: sentinels
    old: n1
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 12
  how:
  - start a sentinel there, and wait until the others list it; then run SENTINEL RESET NAME on each, 30 s apart
  - give clients the new address, with a rolling restart if they need one
  - start a replica of the current primary there with the same settings, and wait until it has caught up; then run SENTINEL RESET NAME on each sentinel
  leader: n2
  missing: 0
  outage: 15.4
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 708
move-primary:
  edits:
  - do: move
    new: n3
    of: db
    old: n1
  forecast: 12
  how:
  - start a replica there with the same settings, wait until it has caught up and the sentinels list it
  - 'if the old one leads, hand over: stop writes, run SENTINEL FAILOVER NAME, and let the old primary follow'
  - then stop the old one, and run SENTINEL RESET NAME on each sentinel
  leader: n3
  missing: 0
  outage: 15.4
  pause: 12.5
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 131
move-sentinel:
  edits:
  - do: move
    new: n4
    of: sentinels
    old: n1
  forecast: 12
  how:
  - start a sentinel there, wait until the others list it
  - give clients the new address, with a rolling restart if they need one
  - then stop the old one, and run SENTINEL RESET NAME on each of the others, 30 s apart
  leader: n1
  missing: 0
  outage: 15.4
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 671
remove-sentinel:
  edits:
  - do: remove
    of: sentinels
    old: n2
  forecast: 12
  how:
  - stop it, and run SENTINEL RESET NAME on each of the others, 30 s apart; if their quorum is now more than a majority, lower it on each with SENTINEL SET NAME quorum N
  leader: n1
  missing: 0
  outage: 15.4
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 651
