# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
dead:
  edits:
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 11
  how:
  - reconfig is off by default; to turn it on, set reconfigEnabled=true and a superDigest on each server, and restart them in turn, the leader last; with fewer than three servers, each restart stops writes
  - start the new server with an unused myid, the others' settings and a server.N line for itself, and wait until it follows; then run reconfig -add NEW -remove OLD as the superuser, and wait until config shows the change
  - give clients the new address, with a rolling restart if they need one
  leader: n3
  missing: 0
  outage: 10.4
  pause: 0.2
  runs: true
  should_run: true
  version: ZooKeeper 3.8.0
  writes: 93
grow:
  edits:
  - do: add
    new: n2
    of: db
  - do: add
    new: n3
    of: db
  forecast: 11
  how:
  - set standaloneEnabled=false, reconfigEnabled=true and a superDigest, list the server as server.N, and restart it; it is down meanwhile
  - start the new server with an unused myid, the others' settings and a server.N line for itself, and wait until it follows; then run reconfig -add NEW as the superuser, and wait until config shows the change
  - give clients the new address, with a rolling restart if they need one
  - start the new server with an unused myid, the others' settings and a server.N line for itself, and wait until it follows; then run reconfig -add NEW as the superuser, and wait until config shows the change
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  outage: 10.5
  pause: 0.3
  runs: true
  should_run: true
  version: ZooKeeper 3.8.0
  writes: 99
move:
  edits:
  - do: move
    new: n4
    of: db
    old: n2
  forecast: 0
  how:
  - reconfig is off by default; to turn it on, set reconfigEnabled=true and a superDigest on each server, and restart them in turn, the leader last; with fewer than three servers, each restart stops writes
  - start the new server with an unused myid, the others' settings and a server.N line for itself, and wait until it follows
  - give clients the new address, with a rolling restart if they need one
  - then run reconfig -add NEW -remove OLD as the superuser, wait until config shows the change, and stop the old one
  leader: n3
  missing: 0
  outage: 0.2
  pause: 2.2
  runs: true
  should_run: true
  version: ZooKeeper 3.8.0
  writes: 107
move-leader:
  edits:
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 11
  how:
  - reconfig is off by default; to turn it on, set reconfigEnabled=true and a superDigest on each server, and restart them in turn, the leader last; with fewer than three servers, each restart stops writes
  - start the new server with an unused myid, the others' settings and a server.N line for itself, and wait until it follows
  - give clients the new address, with a rolling restart if they need one
  - then run reconfig -add NEW -remove OLD as the superuser, wait until config shows the change, and stop the old one
  leader: n2
  missing: 0
  outage: 10.8
  pause: 2.7
  runs: true
  should_run: true
  version: ZooKeeper 3.8.0
  writes: 157
remove:
  edits:
  - do: remove
    of: db
    old: n2
  forecast: 0
  how:
  - reconfig is off by default; to turn it on, set reconfigEnabled=true and a superDigest on each server, and restart them in turn, the leader last; with fewer than three servers, each restart stops writes
  - run reconfig -remove OLD as the superuser, wait until config shows the change, and stop it
  leader: n3
  missing: 0
  outage: 0.2
  pause: 0.2
  runs: true
  should_run: true
  version: ZooKeeper 3.8.0
  writes: 149
