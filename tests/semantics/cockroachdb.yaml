- name: exported-cockroachdb-in-two-zones
  why: Two of three copies are in zone a. The same workload as a manifest needs 2 pods.
  files:
    cluster.json: |
      {"apiVersion":"v1","items":[{"kind":"Node","metadata":{"name":"a1",
        "labels":{"topology.kubernetes.io/zone":"a"}},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
        {"kind":"Node","metadata":{"name":"a2","labels":{"topology.kubernetes.io/zone":"a"}},
        "status":{"conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"b1",
        "labels":{"topology.kubernetes.io/zone":"b"}},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
        {"kind":"Node","metadata":{"name":"b2","labels":{"topology.kubernetes.io/zone":"b"}},
        "status":{"conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"c1",
        "labels":{"topology.kubernetes.io/zone":"c"}},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
        {"kind":"Node","metadata":{"name":"c2","labels":{"topology.kubernetes.io/zone":"c"}},
        "status":{"conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"db-0",
        "namespace":"x","labels":{},"ownerReferences":[{"kind":"StatefulSet","name":"db"}]},"spec":{"nodeName":"a1",
        "containers":[{"name":"main","image":"cockroachdb/cockroach:v24.3.0","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"data-db-0"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"db-1","namespace":"x",
        "labels":{},"ownerReferences":[{"kind":"StatefulSet","name":"db"}]},"spec":{"nodeName":"a2",
        "containers":[{"name":"main","image":"cockroachdb/cockroach:v24.3.0","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"data-db-1"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"db-2","namespace":"x",
        "labels":{},"ownerReferences":[{"kind":"StatefulSet","name":"db"}]},"spec":{"nodeName":"b1",
        "containers":[{"name":"main","image":"cockroachdb/cockroach:v24.3.0","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"data-db-2"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}}],"kind":"List"}
  run: check --format json cluster.json
  exit: 1
  codes: [FL201]

- name: exported-cockroachdb-in-three-zones
  why: 'The neighbor: each zone has one copy.'
  files:
    cluster.json: |
      {"apiVersion":"v1","items":[{"kind":"Node","metadata":{"name":"a1",
        "labels":{"topology.kubernetes.io/zone":"a"}},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
        {"kind":"Node","metadata":{"name":"a2","labels":{"topology.kubernetes.io/zone":"a"}},
        "status":{"conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"b1",
        "labels":{"topology.kubernetes.io/zone":"b"}},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
        {"kind":"Node","metadata":{"name":"b2","labels":{"topology.kubernetes.io/zone":"b"}},
        "status":{"conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"c1",
        "labels":{"topology.kubernetes.io/zone":"c"}},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
        {"kind":"Node","metadata":{"name":"c2","labels":{"topology.kubernetes.io/zone":"c"}},
        "status":{"conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"db-0",
        "namespace":"x","labels":{},"ownerReferences":[{"kind":"StatefulSet","name":"db"}]},"spec":{"nodeName":"a1",
        "containers":[{"name":"main","image":"cockroachdb/cockroach:v24.3.0","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"data-db-0"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"db-1","namespace":"x",
        "labels":{},"ownerReferences":[{"kind":"StatefulSet","name":"db"}]},"spec":{"nodeName":"b1",
        "containers":[{"name":"main","image":"cockroachdb/cockroach:v24.3.0","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"data-db-1"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"db-2","namespace":"x",
        "labels":{},"ownerReferences":[{"kind":"StatefulSet","name":"db"}]},"spec":{"nodeName":"c1",
        "containers":[{"name":"main","image":"cockroachdb/cockroach:v24.3.0","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"data-db-2"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}}],"kind":"List"}
  run: check --format json cluster.json
  exit: 1
  json: {summary: {errors: 0}}
  not_codes: [FL201, FL408]

- name: cockroachdb-without-majority-is-down
  why: >-
    Ordinary statements hang without a majority; only reads that ask for old data (AS OF SYSTEM TIME) are served
    (CockroachDB documentation, follower reads).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      r: {system: cockroachdb, replicas: [a, b, c]}
  run: whatif FILE kill a b --format json
  exit: 0
  groups: [{service: r, name: r, status: down, writes: 'no', reads: 'no'}]

- name: stop-cockroachdb-node-can
  why: 'SIGTERM drains the node: leases and Raft leaderships move first (cockroachdb/docs, node-shutdown.md).'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: cockroachdb, replicas: [a, b, c]}
  run: can FILE drain a
  exit: 0
  text: ['(?m)^yes:']

- name: cockroachdb-five-machines-three-copies
  why: >-
    Each range has three copies by default, on any three of the machines. Two failures at once need five copies
    (CockroachDB documentation, fault tolerance and recovery).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [n1], rack-2: [n2], rack-3: [n3], rack-4: [n4], rack-5: [n5]}
    services:
      db: {system: cockroachdb, replication_factor: 3, replicas: [n1, n2, n3, n4, n5]}
  run: can FILE drain n1 n2
  exit: 1
  text: ['^no: ']

- name: cockroachdb-five-machines-one-rebooted
  why: 'The neighbor in the same file: every range keeps two of three copies.'
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [n1], rack-2: [n2], rack-3: [n3], rack-4: [n4], rack-5: [n5]}
    services:
      db: {system: cockroachdb, replication_factor: 3, replicas: [n1, n2, n3, n4, n5]}
  run: can FILE drain n1
  exit: 0
  text: ['^yes: ']

- name: cockroachdb-a-rack-of-three-rebooted
  why: >-
    Replicas are spread over the racks, so each of the three is in another one (CockroachDB documentation, replication
    layer, localities).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [n1, n2], rack-2: [n3, n4], rack-3: [n5, n6]}
    services:
      db: {system: cockroachdb, locality: rack, replication_factor: 3, replicas: [n1, n2, n3, n4, n5, n6]}
  run: can FILE drain rack-1
  exit: 0
  text: ['^yes: ']

- name: cockroachdb-machines-in-two-racks-rebooted
  why: Some range may have copies on both.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [n1, n2], rack-2: [n3, n4], rack-3: [n5, n6]}
    services:
      db: {system: cockroachdb, replication_factor: 3, replicas: [n1, n2, n3, n4, n5, n6]}
  run: can FILE drain n1 n3
  exit: 1
  text: ['^no: ']

- name: cockroachdb-three-of-five-machines-lost
  why: All three copies of some range were on them, although two machines are left.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [n1], rack-2: [n2], rack-3: [n3], rack-4: [n4], rack-5: [n5]}
    services:
      db: {system: cockroachdb, replication_factor: 3, replicas: [n1, n2, n3, n4, n5]}
  run: whatif FILE kill n1 n2 n3 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', reads: 'no', data: lost}]

- name: cockroachdb-replaces-copies-of-lost-machines
  why: >-
    After time_until_store_dead, the copies of a dead store are on other stores, so the next failure is again the first
    (CockroachDB documentation, self-healing).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [n1], rack-2: [n2], rack-3: [n3], rack-4: [n4], rack-5: [n5]}
    services:
      db: {system: cockroachdb, replication_factor: 3, replicas: [n1, n2, n3, n4, n5]}
  run: whatif FILE kill n1 then repair then kill n2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]

- name: replication-factor-beside-shards
  why: Lists under 'shards' are copies.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [n1], rack-2: [n2], rack-3: [n3], rack-4: [n4], rack-5: [n5]}
    services:
      db: {system: cockroachdb, replication_factor: 3, shards: {a: [n1, n2]}}
  run: check FILE --quiet
  exit: 1
  text: [shard 'a' lists 2 replicas]

- name: cockroachdb-five-machines-nothing-said
  why: >-
    Without a replication factor, the answer is for five copies, and says so. Each range has three copies by default, on
    any three of the machines. Two failures at once need five copies (CockroachDB documentation, fault tolerance and
    recovery).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [n1], rack-2: [n2], rack-3: [n3], rack-4: [n4], rack-5: [n5]}
    services:
      db: {system: cockroachdb, replicas: [n1, n2, n3, n4, n5]}
  run: can FILE drain n1 n2
  text: [assum, '3 (copies|replicas)']

- name: cockroachdb-three-machines-have-nothing-to-assume
  why: 'The neighbor: three machines, three copies.'
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [n1], rack-2: [n2], rack-3: [n3]}
    services:
      db: {system: cockroachdb, replicas: [n1, n2, n3]}
  run: can FILE drain n1
  exit: 0
  text: ['^yes: ']
  not_text: ['(?i)assum']

- name: cockroachdb-non-voting-replica
  why: Non-voting replicas don't count for the quorum (CockroachDB documentation, Replication layer).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: cockroachdb, replicas: [a, b, c, {at: d, role: non-voting}]}
  run: whatif FILE kill a b --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]
