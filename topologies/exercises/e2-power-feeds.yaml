faultline: 1
title: Avoid shared power feeds

levels: [room, machine]
topology:
  room-a: [a1, a2, a3]
  room-b: [b1, b2, b3]
  room-c: [c1, c2]
shared:                         # the members of a feed fail together
  feed-1: {kind: power, members: [a1, b1, b3]}
  feed-2: {kind: power, members: [a2, b2, c1]}
  feed-3: {kind: power, members: [a3, c2]}
  switch-1: {kind: switch, effect: down, members: [a1, a3, b1, c1]}
  switch-2: {kind: switch, effect: down, members: [a2, b2]}

services:
  db:
    system: raft
    replicas: [a1, b1, c1]      # edit this list
    survive: [room, shared]

exercise:
  task: >-
    The database has a replica in each room, but power feeds and switches run
    through the walls. Choose three machines so that no room, feed or switch
    can stop it. Lesson 4 prepares you for this.
  hint: >-
    No two of your machines may appear in the same list under 'shared'. Begin
    with room-c, which has only two machines.
  max_machines: 3
  services:
    db: {}
  solution:
    db: {replicas: [a1, b2, c2]}
