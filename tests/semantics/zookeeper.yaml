- name: empty-zookeeper-two-alone
  why: >-
    "The default behavior … is to set zxid to zero and join the quorum as a voting member" (ZooKeeper administrator's
    guide, db existence validation). Two empty servers elect each other while the third is away; its data is overwritten.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: zookeeper, replicas: [a, b, c]}
  run: whatif FILE kill a b c then replace a b --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', data: lost}]

- name: zookeeper-one-empty-follower
  why: >-
    The neighbor: ZooKeeper 3.8.0: one follower replaced by an empty server, then the leader killed: writes go on, nothing
    lost.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [z1, z2, z3]
    services:
      zk: {system: zookeeper, replicas: [z1, z2, z3]}
  run: whatif FILE kill z2 then replace z2 then kill z1 --format json
  exit: 0
  groups: [{service: zk, name: zk, writes: 'yes', data: safe}]

- name: zookeeper-notes-on-refused-followers
  why: >-
    ZooKeeper 3.8.0: after a quorum returned or a leader was isolated, the new leader logged 'NEWLEADER ACK from sid 3 is
    from a different epoch', and writes stopped for 20 s more. Fixed with ZOOKEEPER-4785.
  run: systems zookeeper
  exit: 0
  text: [ZOOKEEPER-4785]

- name: zookeeper-after-a-long-partition
  why: >-
    Measured with ZooKeeper 3.8.0: after a switch failed and returned, no leader for 19 s, and for more than 25 s in
    another run. Servers without a majority look for each other less and less often, up to every 60 s:
    FastLeaderElection.java, maxNotificationInterval, "impacts the amount of time to get the system up again after long
    partitions". The program says 1 s.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: zookeeper, replicas: [n1, n2, n3]}
  run: whatif FILE isolate n1 and isolate n2 then join n1 and join n2 --format json
  exit: 0
  text: ['"rto_s": ?(1[5-9]|[2-9][0-9]|1[0-9][0-9])\b']

- name: zookeeper-observer-promoted-while-a-server-is-down
  why: >-
    Measured twice with ZooKeeper 3.8.0: the reconfiguration is proposed, but gets no answer, and all later writes wait
    behind it until the failed server is back. The program says that three of four servers are up and that writes
    continue. ZooKeeper documentation, dynamic reconfiguration, progress guarantees: a quorum of the old and of the new
    configuration must be available. The observer evidently does not count yet.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: zookeeper, replicas: [n1, n2, n3, {at: n4, role: learner}]}
  run: whatif FILE kill n3 then add db n4 voter --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: zookeeper-continues-when-the-failed-server-is-back
  why: 'Measured with ZooKeeper 3.8.0: writes resume when the third of the four voters is back.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: zookeeper, replicas: [n1, n2, n3, {at: n4, role: learner}]}
  run: whatif FILE kill n3 then add db n4 voter then heal n3 then kill n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', live: 3}]

- name: zookeeper-server-that-starts-is-found-at-once
  why: A server that starts asks the others, which answer at once (FastLeaderElection.java, WorkerReceiver).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: zookeeper, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 n2 then heal n1 n2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', rto_s: 1}]

- name: zookeeper-observer
  why: Observers do not vote (ZooKeeper documentation, Observers).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [z1], rack-2: [z2], rack-3: [z3], rack-4: [z4]}
    services:
      zk: {system: zookeeper, replicas: [z1, z2, z3, {at: z4, role: observer}]}
  run: whatif FILE kill z1 z2 --format json
  exit: 0
  groups: [{service: zk, name: zk, writes: 'no'}]

- name: zookeeper-letter-case
  why: Participants vote and observers don't (ZooKeeper documentation, Observers).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: ZooKeeper, replicas: [{at: a, role: Observer}, {at: b, role: Participant}, {at: c, role: Participant}, {at: d, role: Participant}]}
  run: whatif FILE kill b c --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: old-zookeeper-can-refuse-a-returning-server
  why: ZOOKEEPER-4785, seen in the lab with 3.8.0.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: zookeeper, version: 3.8.0, replicas: [n1, n2, n3]}
  run: whatif FILE kill n2 n3 then heal n2
  exit: 0
  text: [ZOOKEEPER-4785]
