# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
dead:
  edits:
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 20
  how:
  - rs.remove() the failed member, rs.add() the new one, and wait until rs.status() shows it as SECONDARY and caught up
  - give clients the new address, with a rolling restart if they need one
  leader: n3
  missing: 0
  outage: 21.2
  pause: 0.1
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 176
move-primary:
  edits:
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 20
  how:
  - if the set has an arbiter, first make its current write concern explicit with setDefaultRWConcern; rs.add() the new member, and wait until rs.status() shows it as SECONDARY and caught up
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: rs.stepDown()'
  - then rs.remove() the old one
  leader: n2
  missing: 0
  outage: 20.9
  pause: 0.6
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 160
