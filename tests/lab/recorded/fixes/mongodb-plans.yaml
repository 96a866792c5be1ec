# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
dead:
  edits:
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 20
  how:
  - start an empty mongod with the same replSetName for each new member
  - rs.remove() the failed member, rs.add() the new one, and wait until rs.status() shows it as SECONDARY and caught up
  - give clients the new address, with a rolling restart if they need one
  leader: n3
  missing: 0
  outage: 16.6
  pause: 0.1
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 210
grow-standalone:
  edits:
  - do: add
    new: n2
    of: db
  - do: add
    new: n3
    of: db
  forecast: 20
  how:
  - if it is a standalone mongod, convert it first, by restarting it with a replSetName and running rs.initiate(); it is down meanwhile
  - start an empty mongod with the same replSetName for each new member
  - if the set has an arbiter, first make its current write concern explicit with setDefaultRWConcern; rs.add() one member at a time, and wait until rs.status() shows it as SECONDARY and caught up
  - give clients the new address, with a rolling restart if they need one
  - if the set has an arbiter, first make its current write concern explicit with setDefaultRWConcern; rs.add() one member at a time, and wait until rs.status() shows it as SECONDARY and caught up
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  outage: 16.7
  pause: 0.1
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 134
move-primary:
  edits:
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 20
  how:
  - start an empty mongod with the same replSetName for each new member
  - if the set has an arbiter, first make its current write concern explicit with setDefaultRWConcern; rs.add() the new member, and wait until rs.status() shows it as SECONDARY and caught up
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: rs.stepDown()'
  - then rs.remove() the old one
  leader: n2
  missing: 0
  outage: 20.6
  pause: 0.5
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 158
move-standalone:
  edits:
  - do: move
    new: n2
    of: db
    old: n1
  forecast: 0
  how:
  - if it is a standalone mongod, convert it first, by restarting it with a replSetName and running rs.initiate(); it is down meanwhile
  - start an empty mongod with the same replSetName for each new member
  - if the set has an arbiter, first make its current write concern explicit with setDefaultRWConcern; rs.add() the new member, and wait until rs.status() shows it as SECONDARY and caught up
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: rs.stepDown()'
  - then rs.remove() the old one
  leader: n2
  missing: 0
  outage: 0.1
  pause: 0.2
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 232
