- name: procedures-mongodb-arbiter
  why: Without the arbiter, one member is a majority for writes.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      db: {system: mongodb, w: majority, replicas: [a1, b1, {at: c1, role: arbiter}]}
  run: revive FILE kill a
  exit: 0
  text: ['force a quorum of db on b1', 'rs.reconfig']

- name: procedures-mongodb-hidden
  why: A hidden member gets a priority. As a minority, it may lag without a bound.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      db: {system: mongodb, replicas: [a1, a2, {at: b1, role: hidden}]}
  run: revive FILE kill a
  exit: 0
  text: ['force a quorum of db on b1 +writes not copied there', 'no limit', 'hidden: false']

- name: procedures-mongodb-only-arbiter
  why: An arbiter has no data.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      db: {system: mongodb, replicas: [a1, a2, {at: b1, role: arbiter}]}
  run: revive FILE kill a
  exit: 0
  text: ['gone:']
  not_text: ['reconfig']

- name: procedures-primary-survives
  why: To promote the standby would make a second primary.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      db: {system: postgres-sync, replicas: [b1, a1, {at: c1, role: standby}]}
  run: revive FILE kill a
  exit: 0
  text: ['make db synchronous on c1', 'synchronous_standby_names']
  not_text: ['promote', 'freshest']

- name: procedures-prepare-before-copy
  why: The restart for a copy would discard the relay log.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      db: {system: mysql-async, replicas: [a1, b1]}
  run: revive FILE kill a
  exit: 0
  text: ['(?s)fence a.*relay-log-recovery.*keep a copy.*RESET REPLICA ALL']

- name: procedures-untested
  why: The step is still simulated.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      db: {system: cockroachdb, replicas: [a1, a2, b1]}
  run: revive FILE kill a
  exit: 0
  text: ['force a quorum of db', 'source: +cockroachdb']
  not_text: ['how:']

- name: procedures-untested-json
  why: Scripts still find these keys.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      db: {system: vault, replicas: [a1, a2, b1]}
  run: revive FILE kill a --format json
  exit: 0
  text: ['"freshest": "which survivor', '"rejoin": "rebuild', '"source": "Vault']
  not_text: ['"how"']

- name: procedures-other-spelling
  why: It is the same product.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      db: {system: Apache ZooKeeper, replicas: [a1, a2, b1]}
  run: revive FILE kill a
  exit: 0
  text: ['standaloneEnabled']

- name: procedures-provider-in-name
  why: A provider runs it.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      db: {system: AWS ZooKeeper, replicas: [a1, a2, b1]}
  run: revive FILE kill a
  exit: 0
  text: ['ask the provider to recover db']
  not_text: ['`', 'source:']

- name: procedures-operator
  why: The Topic Operator reverts commands.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      db: {system: strimzi-cluster, min_insync: 2, replicas: [a1, a2, b1]}
  run: revive FILE kill a
  exit: 0
  text: ['KafkaTopic']
  not_text: ['--alter']

- name: procedures-like-operator
  why: The name in `like` counts.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    systems:
      own: {like: strimzi}
    services:
      db: {system: own, min_insync: 2, replicas: [a1, a2, b1]}
  run: revive FILE kill a
  exit: 0
  text: ['KafkaTopic']
  not_text: ['--alter']

- name: procedures-like-product
  why: A system that only changes a time is still that product.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    systems:
      own: {like: etcd, detect: 5s}
    services:
      db: {system: own, replicas: [a1, a2, b1]}
  run: revive FILE kill a
  exit: 0
  text: ['snapshot restore']

- name: procedures-own-lines
  why: Each line is an instruction, and control characters are written out.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    systems:
      own: {like: raft, recovery: {force: "stop it\n\nstart\e it: `ctl up`\n"}}
    services:
      db: {system: own, replicas: [a1, a2, b1]}
  run: revive FILE kill a
  exit: 0
  text: ['how: +stop it\n +start\S+ it:\s+ctl up']
  not_text: ['\x1b']

- name: procedures-fork
  why: Percona has no galera_new_cluster.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      db: {system: pxc, replicas: [a1, a2, b1]}
  run: revive FILE kill a
  exit: 0
  text: ['Percona XtraDB']
  not_text: ['galera_new_cluster']

- name: procedures-for-an-export-warn-of-operators
  why: An export doesn't show whether Strimzi manages the cluster, and would undo the commands.
  files:
    topics.txt: |
      Topic: orders	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: orders	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3
  run: revive topics.txt kill 1 2
  exit: 0
  text: [if an operator or a provider manages it]

- name: aurora-zone
  why: The volume is safe, and AWS says to create an instance in another zone.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {r: [a, b, c]}
    services:
      db: {system: aurora, replicas: [a]}
  run: revive FILE kill a
  exit: 0
  text: [redeploy db on b +nothing +40 min]

- name: backup-first
  why: An rpo must not put an old backup before a survivor that was following until the failure, unless the plan says to compare them.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: etcd, replicas: [n1, n2, n3, {at: n4, role: backup, every: 24h}], rpo: 24h}
  run: revive FILE kill a b
  exit: 0
  text: [1 +force a quorum of db on n3, 'instead: +restore the backup .loses up to 24 h, takes 4 h 30 min']
  not_text: [compare]

- name: alone-inherited
  why: ALTER SYSTEM on the old primary never reached the standby, so its commits hang after the promotion.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: postgres-sync, replicas: [n1, n2]}
  run: revive FILE kill b then promote db then kill a then heal b
  exit: 0
  text: [synchronous_standby_names = '']

- name: alone-wal
  why: With default settings, the primary removes WAL that the absent standby needs. The plan must keep it, or rebuild the standby.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: postgres-sync, replicas: [n1, n2]}
  run: revive FILE kill b
  exit: 0
  text: [wal_keep_size, WAL was removed, pg_basebackup]

- name: stale-survivor-is-compared-with-the-backup
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c, d]
    services:
      kv: {system: etcd, replicas: [a, b, c, {at: d, role: backup, every: 24h}], rpo: 24h}
      db: {system: postgres-streaming, replicas: [d, b, {at: c, role: backup, every: 24h}], lag: 10m}
  steps:
    - {run: revive FILE kill c then kill a b then heal c, exit: 0, text: ["compare the last write on c with the backup's"]}
    - {run: revive FILE kill d, exit: 0, text: ['1 +promote db on b', 'compare the last write on b', 'instead: +restore']}
    - {run: revive FILE kill d --format json, exit: 0, text: ['"compare_with_backup": true']}
