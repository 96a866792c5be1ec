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
  - start a sentinel there that monitors the primary with the others' settings, and wait until they list it
  - give clients the new address, with a rolling restart if they need one
  - start a sentinel there that monitors the primary with the others' settings, and wait until they list it
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  outage: 15.4
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 79
adopt-and-move:
  edits:
  - do: create
    of: sentinels
  - do: set
    of: db
  - do: add
    new: n3
    of: db
  - do: move
    new: n4
    of: db
    old: n2
  - do: set
    of: db
  forecast: 32
  how:
  - put the servers under Sentinel, as follows
  - 'on each sentinel: SENTINEL MONITOR NAME HOST PORT 99, a quorum that allows no failover yet'
  - 'if the servers have a password: set masterauth on each, including the primary, and run SENTINEL SET NAME auth-pass PASSWORD on each sentinel'
  - wait until each sentinel lists the others and every replica
  - let all clients ask the sentinels for the primary
  - 'on each sentinel: SENTINEL SET NAME quorum N, where N is a majority of them'
  - start a server there with replicaof and otherwise the same settings, and wait until it has caught up and the sentinels list it
  - start a replica there with the same settings, wait until it has caught up and the sentinels list it
  - 'if the old one leads, hand over: stop writes, run SENTINEL FAILOVER NAME, and let the old primary follow'
  - then stop and disable the old one; on each sentinel in turn, run SENTINEL RESET NAME, and wait 30 s
  - 'on each server: CONFIG SET min-replicas-to-write 1; CONFIG REWRITE'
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
  writes: 1132
adopt-password:
  edits:
  - do: create
    of: sentinels
  - do: set
    of: db
  - do: add
    new: n3
    of: db
  - do: set
    of: db
  forecast: 32
  how:
  - put the servers under Sentinel, as follows
  - 'on each sentinel: SENTINEL MONITOR NAME HOST PORT 99, a quorum that allows no failover yet'
  - 'if the servers have a password: set masterauth on each, including the primary, and run SENTINEL SET NAME auth-pass PASSWORD on each sentinel'
  - wait until each sentinel lists the others and every replica
  - let all clients ask the sentinels for the primary
  - 'on each sentinel: SENTINEL SET NAME quorum N, where N is a majority of them'
  - start a server there with replicaof and otherwise the same settings, and wait until it has caught up and the sentinels list it
  - 'on each server: CONFIG SET min-replicas-to-write 1; CONFIG REWRITE'
  - 'on each server: CONFIG SET appendonly yes; CONFIG SET appendfsync everysec; CONFIG REWRITE'
  leader: n1
  missing: 0
  outage: 35.7
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 155
adopt-single:
  edits:
  - do: create
    of: sentinels
  - do: set
    of: db
  - do: add
    new: n2
    of: db
  - do: add
    new: n3
    of: db
  - do: set
    of: db
  forecast: 32
  how:
  - put the server under Sentinel, as follows
  - 'on each sentinel: SENTINEL MONITOR NAME HOST PORT 99, a quorum that allows no failover yet'
  - 'if the servers have a password: set masterauth on each, including the primary, and run SENTINEL SET NAME auth-pass PASSWORD on each sentinel'
  - wait until each sentinel lists the others and every replica
  - let all clients ask the sentinels for the primary
  - 'on each sentinel: SENTINEL SET NAME quorum N, where N is a majority of them'
  - start a server there with replicaof and otherwise the same settings, and wait until it has caught up and the sentinels list it
  - start a server there with replicaof and otherwise the same settings, and wait until it has caught up and the sentinels list it
  - 'on each server: CONFIG SET min-replicas-to-write 1; CONFIG REWRITE'
  - 'on each server: CONFIG SET appendonly yes; CONFIG SET appendfsync everysec; CONFIG REWRITE'
  leader: n1
  missing: 0
  outage: 35.8
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 243
control-no-wait:
  edits:
  - do: move
    new: n3
    of: db
    old: n2
  how:
  - start a replica there with the same settings, wait until it has caught up and the sentinels list it
  - 'if the old one leads, hand over: stop writes, run SENTINEL FAILOVER NAME, and let the old primary follow'
  - then stop and disable the old one; on each sentinel in turn, run SENTINEL RESET NAME, and wait 30 s
  leader: n1
  missing: null
  runs: false
  skipped:
  - 'if the old one leads, hand over: stop writes, run SENTINEL FAILOVER NAME, and let the old primary follow'
  version: Redis 7.0.15
  writes: 104
control-password:
  edits:
  - do: create
    of: sentinels
  - do: set
    of: db
  - do: add
    new: n3
    of: db
  - do: set
    of: db
  how:
  - put the servers under Sentinel, as follows
  - 'on each sentinel: SENTINEL MONITOR NAME HOST PORT 99, a quorum that allows no failover yet'
  - 'if the servers have a password: set masterauth on each, including the primary, and run SENTINEL SET NAME auth-pass PASSWORD on each sentinel'
  - wait until each sentinel lists the others and every replica
  - let all clients ask the sentinels for the primary
  - 'on each sentinel: SENTINEL SET NAME quorum N, where N is a majority of them'
  - start a server there with replicaof and otherwise the same settings, and wait until it has caught up and the sentinels list it
  - 'on each server: CONFIG SET min-replicas-to-write 1; CONFIG REWRITE'
  - 'on each server: CONFIG SET appendonly yes; CONFIG SET appendfsync everysec; CONFIG REWRITE'
  missing: null
  runs: false
  version: Redis 7.0.15
  writes: 2977
control-quorum:
  edits:
  - do: remove
    of: sentinels
    old: n2
  how:
  - stop and disable it, or it rejoins; on each of the others in turn, run SENTINEL RESET NAME, and wait 30 s; if their quorum is now more than a majority, lower it on each with SENTINEL SET NAME quorum N
  leader: n1
  missing: null
  runs: false
  version: Redis 7.0.15
  writes: 920
control-returns:
  edits:
  - do: move
    new: n1
    of: sentinels
    old: n2
  how:
  - keep the failed sentinel from starting again, or it rejoins; start a sentinel there that monitors the primary with the others' settings, and wait until they list it; on each in turn, run SENTINEL RESET NAME, and wait 30 s
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: null
  runs: false
  version: Redis 7.0.15
  writes: 949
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
  - keep the failed sentinel from starting again, or it rejoins; start a sentinel there that monitors the primary with the others' settings, and wait until they list it; on each in turn, run SENTINEL RESET NAME, and wait 30 s
  - give clients the new address, with a rolling restart if they need one
  - keep the failed server from starting again; start a replica of the current primary with the same settings, and wait until it has caught up; on each sentinel in turn, run SENTINEL RESET NAME, and wait 30 s
  leader: n2
  missing: 0
  outage: 15.4
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 1904
dead-sentinel-returns:
  edits:
  - do: move
    new: n1
    of: sentinels
    old: n2
  forecast: 12
  how:
  - keep the failed sentinel from starting again, or it rejoins; start a sentinel there that monitors the primary with the others' settings, and wait until they list it; on each in turn, run SENTINEL RESET NAME, and wait 30 s
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  outage: 15.2
  pause: 0.2
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 951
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
  - then stop and disable the old one; on each sentinel in turn, run SENTINEL RESET NAME, and wait 30 s
  leader: n3
  missing: 0
  outage: 15.4
  pause: 17.6
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 990
move-replica:
  edits:
  - do: move
    new: n3
    of: db
    old: n2
  forecast: 12
  how:
  - start a replica there with the same settings, wait until it has caught up and the sentinels list it
  - 'if the old one leads, hand over: stop writes, run SENTINEL FAILOVER NAME, and let the old primary follow'
  - then stop and disable the old one; on each sentinel in turn, run SENTINEL RESET NAME, and wait 30 s
  leader: n1
  missing: 0
  outage: 15.4
  pause: 0.1
  runs: true
  should_run: true
  skipped:
  - 'if the old one leads, hand over: stop writes, run SENTINEL FAILOVER NAME, and let the old primary follow'
  version: Redis 7.0.15
  writes: 989
move-sentinel:
  edits:
  - do: move
    new: n4
    of: sentinels
    old: n1
  forecast: 12
  how:
  - start a sentinel there that monitors the primary with the others' settings, and wait until they list it
  - give clients the new address, with a rolling restart if they need one
  - then stop and disable the old one, or it rejoins; on each of the others in turn, run SENTINEL RESET NAME, and wait 30 s
  leader: n1
  missing: 0
  outage: 15.4
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 941
remove-sentinel:
  edits:
  - do: remove
    of: sentinels
    old: n2
  forecast: 12
  how:
  - stop and disable it, or it rejoins; on each of the others in turn, run SENTINEL RESET NAME, and wait 30 s; if their quorum is now more than a majority, lower it on each with SENTINEL SET NAME quorum N
  leader: n1
  missing: 0
  outage: 15.4
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 922
require-two-replicas:
  edits:
  - do: set
    of: db
  forecast: 12
  how:
  - 'on each server: CONFIG SET min-replicas-to-write 2; CONFIG REWRITE; then on each sentinel: SENTINEL SET NAME parallel-syncs 2'
  leader: n1
  missing: 0
  outage: 15.3
  pause: 0.1
  runs: true
  should_run: true
  version: Redis 7.0.15
  writes: 40
