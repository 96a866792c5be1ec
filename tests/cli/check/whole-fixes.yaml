# Which fix wins, and that it leaves nothing half done.

- name: backup-untried
  why: A backup in west meets every requirement. The advice must be a fix that works with two regions.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [a, b, c], west: [x, y, z]}
    services:
      db: {system: etcd, replicas: [a, b, c], survive: [region], rpo: 24h, rto: 8h}
  run: check FILE
  exit: 1
  text: [add a backup of db in zone x]
  not_text: [would need, will refuse]

- name: standby-taken
  why: The first fix must not take the only standby out of the primary's region.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [a, b, c], west: [x, y, z]}
    services:
      db: {system: postgres-streaming, replicas: [a, b], survive: [zone, region], rpo: 1m, rto: 1h}
  run: check FILE
  exit: 1
  text: ['fix: add a replica of db in zone [xyz]']

- name: accept-incomplete
  why: An acceptance must clear the errors of its block, or say what remains.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [a, b, c], west: [x, y, z]}
    services:
      db: {system: primary-standby, replicas: [a, b], survive: [zone], rto: 5m}
  run: check FILE
  exit: 1
  text: ['set ''rto: 35m'' and ''rpo: 1s''']

- name: half-system
  why: A fix that changes the system must not end in doubt about that system's coordinator.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [a, b, c], west: [x, y, z]}
    services:
      db: {system: postgres-streaming, replicas: [a, b], survive: [zone], rpo: 1m, rto: 5m}
  run: check FILE
  exit: 1
  text: ['needs: \[etcd\]', 'add the service .etcd: \{system: etcd, replicas: \[a, b, c\]']
  not_text: [after this fix, even then]

- name: wrong-why
  why: The rto allows the stop. Only the loss of writes is missed, as check says.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [a, b, c], west: [x, y, z]}
    services:
      db: {system: single, replicas: [a, {at: x, role: backup}], survive: [region], rpo: 4h, rto: 8h}
  run: suggest FILE
  exit: 0
  text: ['why: ''db'' may lose up to 24 h']

- name: pattern-spelled-out
  why: The pattern sync-standby says this in one edit.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [a, b, c], west: [x, y, z]}
    services:
      db: {system: primary-standby, replicas: [a, b], survive: [zone], rto: 1h}
  run: check FILE
  exit: 1
  text: ['fix: set ''system: sync-standby''']

- name: first-fix
  why: postgres-patroni-sync meets the requirements and is no worse, so the fix need not be one that the hook refuses.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: postgres-streaming, replicas: [a1, b1, c1], survive: [az], rpo: 1m, rto: 5m}
  run: check FILE
  exit: 1
  text: [postgres-patroni]
  not_text: [will refuse]

- name: nested-copies
  why: More nodes don't help a keyspace with two copies; a third copy does.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {dc1: [n1, n2, n3]}
    services:
      db: {system: cassandra, replicas: [n1, n2, n3], replication: {class: NetworkTopologyStrategy, dc1: 2}, consistency: LOCAL_QUORUM, survive: [node]}
  run: check FILE
  exit: 1
  text: ['fix: .*NetworkTopologyStrategy, dc1: 3']

- name: fix-leaves-lag
  why: The fix makes the standby synchronous but leaves 'lag', so it raises a doubt of its own.
  yaml: |
    faultline: 1
    levels: [dc]
    topology: [dc1, dc2]
    services:
      db: {system: primary-standby, replicas: [dc1, dc2], lag: 5s, survive: [dc], rto: 1h}
  run: check FILE
  exit: 1
  text: [remove 'lag' from db]
  not_text: [after this fix, even then]
