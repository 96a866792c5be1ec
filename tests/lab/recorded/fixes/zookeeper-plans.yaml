# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
dead:
  edits:
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 11
  how:
  - start the new server, and wait until it follows; then reconfig -add NEW -remove OLD (needs reconfigEnabled and credentials)
  - give clients the new address, with a rolling restart if they need one
  leader: n3
  missing: 0
  outage: 10.5
  pause: 0.2
  runs: true
  should_run: true
  version: ZooKeeper 3.8.0
  writes: 114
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
  - set standaloneEnabled=false and reconfigEnabled=true, list the server as server.N, and restart it; it is down meanwhile
  - start the server, wait until it follows, then reconfig -add (needs reconfigEnabled and credentials)
  - give clients the new address, with a rolling restart if they need one
  - start the server, wait until it follows, then reconfig -add (needs reconfigEnabled and credentials)
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  outage: 10.4
  pause: 2.2
  runs: true
  should_run: true
  version: ZooKeeper 3.8.0
  writes: 109
move:
  edits:
  - do: move
    new: n4
    of: db
    old: n2
  forecast: 0
  how:
  - start the new server, wait until it follows
  - give clients the new address, with a rolling restart if they need one
  - then reconfig -add NEW -remove OLD (needs reconfigEnabled and credentials), and stop the old one
  leader: n3
  missing: 0
  outage: 0.1
  pause: 0.2
  runs: true
  should_run: true
  version: ZooKeeper 3.8.0
  writes: 87
move-leader:
  edits:
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 11
  how:
  - start the new server, wait until it follows
  - give clients the new address, with a rolling restart if they need one
  - then reconfig -add NEW -remove OLD (needs reconfigEnabled and credentials), and stop the old one
  leader: n2
  missing: 0
  outage: 10.5
  pause: 0.9
  runs: true
  should_run: true
  version: ZooKeeper 3.8.0
  writes: 87
remove:
  edits:
  - do: remove
    of: db
    old: n2
  forecast: 0
  how:
  - reconfig -remove OLD (needs reconfigEnabled and credentials), then stop it
  leader: n4
  missing: 0
  outage: 0.1
  pause: 0.2
  runs: true
  should_run: true
  version: ZooKeeper 3.8.0
  writes: 72
