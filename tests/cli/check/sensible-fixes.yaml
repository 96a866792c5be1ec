- name: wider-rule-before-another-copy
  why: Three copies are enough if each is in a zone of its own.
  files:
    new.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        pool: {system: ceph, replicas: [a1, a2, b1, b2, c1, c2], size: 3, anti_affinity: node, survive: [zone]}
    other-rules.yaml: |
      faultline: 1
      levels: [zone, rack, node]
      topology: {a: {r1: [a1, a2], r2: [a3]}, b: {r3: [b1, b2], r4: [b3]}, c: {r5: [c1, c2], r6: [c3]}}
      services:
        db: {system: cockroachdb, replicas: [a(1..3), b(1..3), c(1..3)], replication_factor: 5, spread: node, survive: [zone]}
    two-zones.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: cockroachdb, replicas: [a1, a2, b1, b2], replication_factor: 3, anti-affinity: node, survive: [zone]}
  steps:
    - run: check new.yaml
      exit: 1
      text: ["fix: +set 'anti_affinity: zone' for pool"]
      not_text: ['size: 4']
    - run: suggest new.yaml
      exit: 0
      text: ["1  pool +set 'anti_affinity: zone' for pool", "how: make sure that the failure domain of the pool's CRUSH rule is the zone"]
    - run: can new.yaml drain a
      exit: 1
      text: ["set 'anti_affinity: zone' for pool"]
    - run: check other-rules.yaml
      exit: 1
      text: ["fix: set 'spread: \\{zone: 2, node: 1\\}' for db"]
    - run: check two-zones.yaml
      exit: 1
      text: ["(?s)fix: move db from \\w+ to c1.*and: set 'anti-affinity: zone' for db"]
      not_text: ['num_replicas']

- name: advice-uses-the-key-of-the-file
  why: A file should have one name for anti-affinity, which is anti_affinity unless it has chosen another.
  files:
    none.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        index: {system: yugabytedb, replicas: [a1, a2, b1, b2, c1, c2], replication_factor: 3, survive: [zone]}
    spread.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        index: {system: yugabytedb, replicas: [a1, a2, b1, b2, c1, c2], replication_factor: 3, survive: [zone]}
        web: {system: stateless, replicas: [a1, b1], spread: zone}
    both.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2], b: [b1, b2]}
      services:
        web: {system: stateless, replicas: [a1, b1], spread: zone}
        kv: {system: etcd, replicas: [a1, a2, b1], anti_affinity: zone}
  steps:
    - run: check none.yaml --verbose
      exit: 1
      text: ["write 'anti_affinity: \\{zone: 1\\}'"]
      not_text: ["'spread"]
    - run: check spread.yaml --verbose
      exit: 1
      text: ["write 'spread: \\{zone: 1\\}'"]
      not_text: ['anti_affinity']
    - run: suggest both.yaml
      exit: 0
      text: ['set .anti_affinity: \{zone: 2\}']

- name: fix-names-the-member-that-moves
  why: Moving a backup or an arbiter is another job than moving the database.
  yaml: |
    faultline: 1
    levels: [zone, rack]
    topology: {a: [a1, a2, a3, a4], b: [b1, b2], c: [c1, c2]}
    services:
      x: {system: single, replicas: [a1, {at: a2, role: backup}], survive: {data: [zone]}, may_lose: 24h}
      y: {system: mongodb, replicas: [a3, b2, {at: a4, role: arbiter}], anti_affinity: zone}
  steps:
    - run: check FILE
      exit: 1
      text: ['fix: move the backup of x from a2 to b1', 'fix: move the arbiter of y from a4 to c1']
    - run: suggest FILE
      exit: 0
      text: ['x +move the backup of x from a2 to b1']

- name: free-zone-before-the-region-of-the-backup
  why: A synchronous replica in another region would add 80 ms to each write.
  yaml: |
    faultline: 1
    levels: [region, zone, rack]
    topology:
      us: {us-a: [a1, a2], us-b: [b1], us-c: [c1]}
      eu: {eu-a: [e1, e2]}
    services:
      ledger: {system: postgres-sync, replicas: [a1, b1, {at: e1, role: backup}], survive: [zone]}
  run: check FILE
  exit: 1
  text: ['add a replica of ledger in c1']
  not_text: ['80 ms']

- name: one-fix-for-a-pause-that-gets-shorter
  why: With automatic failover, an rto of 35 minutes would be far too loose.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1], b: [b1], c: [c1]}
    services:
      db: {system: primary-standby, replicas: [a1, b1], survive: {writes: zone}, rto: 20s}
  run: check FILE
  exit: 1
  text: ["fix: add an arbiter of db on c1\\n += and: set .*'failover: auto' and 'fencing: quorum' for db", "after this fix: 'db' pauses 90 s"]
  not_text: ['fix: to accept']

- name: no-fix-that-leaves-the-finding-as-it-is
  why: Moving kv between zones does nothing for the loss of the region.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {us: {a: [a1, a2, a3], b: [b1, b2], c: [c1, c2]}}
    services:
      kv: {system: etcd, replicas: [a1, a2, b1], survive: [zone]}
      api: {system: stateless, replicas: [a3, b2], needs: [kv], survive: [region]}
  run: check FILE
  exit: 1
  text: ['fix: move kv from a2 to c1', 'would need: 2 more regions for kv']
  not_text: ["(after this fix|even then): 'api' stops"]

- name: outage-that-moves-with-its-replica
  why: A single server stops with its machine, wherever that is.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1], b: [b1]}
    services:
      web: {system: stateless, replicas: [a1]}
  steps:
    - run: can FILE drain a
      exit: 1
      text: ['move web from a1 to b1']
      not_text: ['cost']
    - run: can FILE drain a --format json
      exit: 1
      text: ['web then stops if']

- name: lower-tolerance-is-named-once
  why: Two zones or nodes could break a local quorum before, so only the regions are a cost.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      us: {us-a: [us1], us-b: [us2], us-c: [us3]}
      eu: {eu-a: [eu1], eu-b: [eu2], eu-c: [eu3]}
      ap: {ap-a: [ap1], ap-b: [ap2], ap-c: [ap3]}
    services:
      inventory: {system: scylla, replicas: [us(1..3), eu(1..3), ap(1..3)], replication_factor: 3, survive: [region]}
  steps:
    - run: check FILE
      exit: 1
      text: ['cost: inventory then survives only 1 failed region']
      not_text: ['failed (zone|node)s? instead']
    - run: check FILE --format json
      exit: 1
      text: ['1 failed region']

- name: no-move-that-a-new-instance-makes-needless
  why: The third instance, which app needs anyway, also gets lb through the loss of zone a.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2], c: [c1, c2]}
    services:
      lb: {system: stateless, replicas: [a1, a2], survive: [zone]}
      app: {system: stateless, replicas: [a3, b2, c2], needs: [lb], survive: [2 node]}
  steps:
    - run: check FILE
      exit: 1
      text: ['fix: add an instance of lb on c1']
      not_text: ['move lb']
    - run: suggest FILE
      exit: 0
      text: ['add an instance of lb on c1']
      not_text: ['to b1']
