- name: own-quorum-sql-server
  why: The nodes of an availability group are usually those of its Windows cluster.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      db: {system: sqlserver-ag, replicas: [n1, n2, n3]}
  run: can FILE drain dc1 --pause 5m
  exit: 1
  text: [can't tell]

- name: accept-after-failover-promotes-isolated-leader
  why: >-
    n2 has taken over and accepts writes. An operator who recovers from the isolation of n1 doesn't promote n1, which
    nobody reaches, and discard the writes of n2.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: sqlserver-ag, replicas: [n1, n2]}
  run: whatif FILE isolate n1 then accept db then join n1 --format json
  groups: [{service: db, name: db, leader: /n2, data: safe}]

- name: sqlserver-node-and-witness-lost
  why: >-
    Two of the three votes of the Windows cluster are gone, so the availability group is offline (Microsoft Learn, WSFC
    quorum modes).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [s1], rack-2: [s2], rack-3: [share]}
    services:
      db: {system: sqlserver-ag, replicas: [s1, s2, {at: share, role: witness}]}
  run: whatif FILE kill s1 share --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: sqlserver-node-lost
  why: 'The neighbor: a node and the witness are a majority.'
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [s1], rack-2: [s2], rack-3: [share]}
    services:
      db: {system: sqlserver-ag, replicas: [s1, s2, {at: share, role: witness}]}
  run: whatif FILE kill s1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]

- name: sqlserver-asynchronous-standby
  why: 'The neighbor: an asynchronous replica needs a forced failover (Microsoft Learn, availability modes).'
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {eu: {eu-a: [e1], eu-b: [e2]}, us: {us-a: [u1]}}
    services:
      s: {system: sqlserver-ag, replicas: [{at: e1, role: primary}, {at: u1, role: standby}]}
  run: whatif FILE kill e1 --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: sqlserver-without-its-required-secondary
  why: >-
    Without the required secondaries, the primary is not available for user transactions, and refuses access with error
    988 (Microsoft Learn, availability groups on Linux).
  yaml: |
    faultline: 1
    levels: [region]
    topology: [a, b]
    services:
      db: {system: sqlserver-ag, required_synchronized_secondaries_to_commit: 1, replicas: [a, b]}
  run: whatif FILE kill b --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', reads: 'no'}]

- name: sqlserver-waits-for-a-secondary-for-the-session-timeout
  why: >-
    The primary waits for a silent secondary for 10 s, as the comment in the system says. The lease of 20 s is about the
    primary.
  yaml: |
    faultline: 1
    levels: [region]
    topology: [a, b]
    services:
      db: {system: sqlserver-ag, required_synchronized_secondaries_to_commit: 0, replicas: [a, b]}
  run: whatif FILE kill b --format json
  exit: 0
  groups: [{service: db, name: db, rto_s: 10}]
