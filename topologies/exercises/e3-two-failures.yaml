faultline: 1
title: Survive a zone, or any two machines

levels: [zone, machine]
topology:
  zone-a: [a1, a2, a3, a4]
  zone-b: [b1, b2, b3]
  zone-c: [c1]
domains:
  root: {rtt: 2ms}              # round trip between two zones
links:
  - {between: [zone-a, zone-c], rtt: 30ms}
  - {between: [zone-b, zone-c], rtt: 30ms}

services:
  db:
    system: raft
    replicas: [c1, a1, b1]      # edit this list; the first replica leads
    survive: [zone, 2 machine]

exercise:
  task: >-
    The database must survive the failure of a zone. It must also survive two
    machines being down at once: one in maintenance, and one broken. A write
    waits until the leader has heard from a majority, and zone-c is far away.
    Lessons 3 and 5 prepare you for this.
  hint: >-
    How many votes leave a majority after two are gone? No zone may hold a
    majority of them, and the leader should be close to one.
  max_machines: 5
  services:
    db: {max_write_latency: 5ms}
  solution:
    db: {replicas: [a1, a2, b1, b2, c1]}
