faultline: 1
title: Place three replicas

levels: [zone, machine]
topology:
  zone-a: [a1, a2, a3]
  zone-b: [b1, b2, b3]
  zone-c: [c1, c2, c3]

services:
  db:
    system: raft
    replicas: [a1, a2, a3]      # edit this list
    survive: [zone]

exercise:
  task: >-
    The database has three replicas and needs a majority of them. All three are
    in zone-a, so one power failure stops it. Move them so that it survives the
    failure of any zone. Lesson 1 prepares you for this.
  hint: Count the replicas that are left after each zone fails. It needs two.
  max_machines: 3
  services:
    db: {}
  solution:
    db: {replicas: [a1, b2, c3]}
