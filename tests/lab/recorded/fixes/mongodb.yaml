# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
add:
  edits:
  - do: add
    to: n3
  how:
  - start an empty mongod with the same replSetName for each new member
  - if the set has an arbiter, first make its current write concern explicit with setDefaultRWConcern; rs.add() one member at a time, and wait until rs.status() shows it as SECONDARY and caught up
  missing: 0
  pause: 0.3
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 311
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
  writes: 58
move:
  edits:
  - do: move
    from: n2
    role: voter
    to: n4
  how:
  - start an empty mongod with the same replSetName for each new member
  - if the set has an arbiter, first make its current write concern explicit with setDefaultRWConcern; rs.add() the new member, and wait until rs.status() shows it as SECONDARY and caught up; then rs.remove() the old one
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 113
move-arbiter:
  edits:
  - do: move
    from: n3
    role: arbiter
    to: n4
  how:
  - make the current write concern explicit with setDefaultRWConcern, rs.remove() the arbiter, start an empty mongod there, and rs.addArb() it
  missing: 0
  pause: 0.3
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 409
move-beside-arbiter:
  edits:
  - do: move
    from: n2
    role: voter
    to: n4
  how:
  - start an empty mongod with the same replSetName for each new member
  - if the set has an arbiter, first make its current write concern explicit with setDefaultRWConcern; rs.add() the new member, and wait until rs.status() shows it as SECONDARY and caught up; then rs.remove() the old one
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 138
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
  writes: 35
remove:
  edits:
  - do: remove
    from: n2
    role: voter
  how:
  - if the set has an arbiter, first make its current write concern explicit with setDefaultRWConcern; rs.remove() the member, after rs.stepDown() if it is the primary
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 129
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
  - setDefaultRWConcern with w=majority, rs.remove() the arbiter, restart it with an empty dbPath, rs.add() it, and wait until it is SECONDARY and caught up
  missing: 0
  pause: 0.2
  runs: true
  should_run: true
  version: MongoDB 8.0.23
  writes: 279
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
  writes: 79
