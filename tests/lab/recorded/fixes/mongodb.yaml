# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
grow:
  edits:
  - do: add
    to: n2
  - do: add
    to: n3
  how:
  - if the set has an arbiter, first make its current write concern explicit with setDefaultRWConcern; rs.add() one member at a time
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 149
majority:
  edits:
  - do: set
    key: w
    value: majority
  how:
  - write with w=majority, and set it with setDefaultRWConcern
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 98
move:
  edits:
  - do: move
    from: n2
    role: voter
    to: n4
  how:
  - if the set has an arbiter, first make its current write concern explicit with setDefaultRWConcern; rs.add() the new member, and wait until rs.status() shows it as SECONDARY and caught up; then rs.remove() the old one
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 220
move-arbiter:
  edits:
  - do: move
    from: n3
    role: arbiter
    to: n4
  how:
  - make the current write concern explicit with setDefaultRWConcern, rs.remove() the arbiter, then rs.addArb() an empty member there
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 263
move-beside-arbiter:
  edits:
  - do: move
    from: n2
    role: voter
    to: n4
  how:
  - if the set has an arbiter, first make its current write concern explicit with setDefaultRWConcern; rs.add() the new member, and wait until rs.status() shows it as SECONDARY and caught up; then rs.remove() the old one
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 282
one:
  edits:
  - do: set
    key: w
    value: '1'
  how:
  - write with w=1
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 62
remove:
  edits:
  - do: remove
    from: n2
    role: voter
  how:
  - if the set has an arbiter, first make its current write concern explicit with setDefaultRWConcern; rs.remove() the member, after rs.stepDown() if it is the primary
  missing: 0
  pause: 0.5
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 104
replace-arbiter:
  edits:
  - do: set
    key: w
    value: majority
  - do: role
    from: n3
    role: voter
    to: n3
  how:
  - setDefaultRWConcern with w=majority, rs.remove() the arbiter, restart it with an empty dbPath, then rs.add() it
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 166
vote:
  edits:
  - do: role
    from: n3
    role: voter
    to: n3
  how:
  - give the member a vote and a priority with rs.reconfig()
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 83
