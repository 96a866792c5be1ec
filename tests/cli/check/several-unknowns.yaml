# How FL430 reports a requirement that several unknowns leave open together.

- name: set-of-three-has-each-fix
  why: Five of seven must write. A zone only takes three of them if f1 and the replica on eu are both there.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {eu: {a: [a1], b: [b1], c: [c1], d: [d1], e: [e1], f: [f1]}}
    services:
      db: {system: etcd, survive: [zone], replicas: [a1, b1, c1, d1, e1, f1, eu]}
    doubts:
      tuned: {text: it may be tuned, reading: value, services: [db], else: {write: 5}, run: cat db.conf}
      moved: {text: f1 may have moved, reading: location, level: zone, machines: [f1], run: ask around}
  run: check FILE
  exit: 1
  text:
    - "why: it may be tuned\\n +f1 may have moved\\n +the file doesn't say where db runs"
    - "fix: find out with: cat db.conf\\n += or: find out with: ask around; or list where it runs"

- name: set-is-reported-after-its-members
  why: The setting alone decides the rto of db, and the finding about wide must not take the place of that one.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {eu: {a: [a1], b: [b1], c: [c1], d: [d1], e: [e1]}}
    services:
      wide: {system: etcd, survive: [zone], replicas: [a1, b1, c1, d1, eu]}
      db: {system: etcd, survive: [zone], rto: 1m, replicas: [a1, b1, c1, d1, e1]}
    doubts:
      tuned: {text: it may be tuned, reading: value, services: [db, wide], else: {detect: 5m, write: 4}}
  run: check FILE
  exit: 1
  text: ["whether 'db' meets its 'rto'", "whether 'wide' survives 'zone'"]

- name: set-is-reported-once
  why: Two unknowns leave each service open together. Each has its own number of copies to write.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {eu: {a: [a1], b: [b1], c: [c1], d: [d1]}}
    services:
      db: {system: cockroachdb, survive: [zone], replicas: [a1, b1, c1, d1, eu]}
      twin: {system: cockroachdb, survive: [zone], replicas: [a1, b1, c1, d1, eu]}
  run: check FILE
  exit: 1
  text: ["whether 'db' survives 'zone'", "whether 'twin' survives", '2 of 2 requirements are in doubt']
  not_text: ['3 warnings']
