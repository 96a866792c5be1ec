# Unknowns that only do harm together. tests/properties/joint_unknowns.py has the laws.

- name: together-copies-and-zone
  why: With three copies, and n5 in zone a, that zone can have two of them. Neither fact does harm alone.
  yaml: &five |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4], unknown: [n5]}
    services:
      db: {system: cockroachdb, replicas: [n1, n2, n3, n4, n5], survive: [zone]}
  steps:
    - run: check FILE --fail-on warning
      exit: 1
      text: ["how many copies db keeps.*\\n +the zone of n5 is unknown\\n +if it keeps the usual 3 copies and that is the same zone, db can stop", "failed: 1 requirement is in doubt"]
    - run: check FILE --fail-on warning --assume unknown-zone
      exit: 0
    - run: check FILE --fail-on warning --assume cockroachdb-copies
      exit: 0
    - run: whatif FILE kill a --verbose
      text: [db is in doubt, "if it keeps the usual 3 copies, and another unknown turns out badly"]
    - run: worst FILE
      text: ["if a fails: the zone of n5 is unknown", "if a fails: the file doesn't say how many copies"]
    - run: check FILE --format json
      text: ['"tolerance_in_doubt": \["zone"\]']

- name: together-zone-and-wide-replica
  why: n4 and the replica on eu can both be in zone a. A service that needs db is in doubt with it.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      eu: {a: [n1], b: [n2], c: [n3], unknown: [n4]}
    services:
      db: {system: etcd, replicas: [n1, n2, n3, n4, eu]}
      app: {system: stateless, replicas: [n1, n2, n3], needs: [db], survive: [zone]}
  steps:
    - run: whatif FILE kill a
      text: ["can't tell", 'db .* in doubt \(1\)\(2\)', 'app .* in doubt \(1\)\(2\)']
    - run: check FILE --fail-on warning
      exit: 1
      text: ["can't tell whether 'app' survives 'zone'"]
    - run: check FILE --fail-on warning --assume unknown-zone
      exit: 0

- name: together-behind-another-service
  why: The zone alone decides for small, which must not hide that it also does for db, with the number of copies.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4], unknown: [n5]}
    services:
      small: {system: etcd, replicas: [n2, n1, n5], survive: [zone]}
      db: {system: cockroachdb, replicas: [n2, n1, n3, n4, n5], survive: [zone]}
  steps:
    - run: can FILE kill a
      exit: 1
      text: ['db .*\(1\)\(2\)', "if that is the same zone, small ", "if that is the same zone and it keeps the usual 3 copies, db "]
    - run: whatif FILE kill a
      text: ['db .* in doubt \(1\)\(2\)', 'small .* in doubt \(1\)(?!\()']
    - run: check FILE
      text: ["can't tell whether 'small' survives", "can't tell whether 'db' survives"]
    - run: worst FILE
      text: [how many copies db keeps]

- name: together-names-no-bystander
  why: Of four unknowns that reach db, the two about its own members stop it. The others are about spare machines.
  yaml: |
    faultline: 1
    topology: [n1, n2, n3, n4, n5, x1, x2]
    services:
      db: {system: etcd, replicas: [n1, n2, n3, n4, n5]}
    doubts:
      x1: {text: x1 may be down, reading: state, machines: [x1]}
      n4: {text: n4 may be down, reading: state, machines: [n4]}
      x2: {text: x2 may be down, reading: state, machines: [x2]}
      n5: {text: n5 may be down, reading: state, machines: [n5]}
  steps:
    - run: whatif FILE kill n2
      exit: 0
      text: [n4 may be down, n5 may be down]
      not_text: ['x\d may be down']
    - run: can FILE drain n2
      exit: 1
      text: [n4 may be down, n5 may be down]
      not_text: ['x\d may be down']

- name: assumption-is-listed-once
  why: The name postgres stands for several setups, and each has an unknown that assumes the same.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1]}
    services:
      db: {system: postgres, replicas: [a1, a2, b1]}
  run: whatif FILE kill a --format json
  exit: 0
  text: [means primary-standby]
  not_text: ['(?s)"assumes": \[[^\]]*means primary-standby[^\]]*means primary-standby']

- name: together-copies-hide-nothing
  why: With a copy on each machine, two can be on c1, and three of four are needed. The usual three copies would survive that.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {eu: {a: [a1], b: [b1], c: [c1]}}
    services:
      db: {system: cockroachdb, replicas: [c1, a1, b1, eu]}
  run: can FILE isolate c1 --pause 5m
  exit: 1
  text: ["doesn't say where db runs"]

- name: together-outage-hides-nothing
  why: If both are down, db has stopped before the step. If only one is, the step stops it.
  yaml: |
    faultline: 1
    topology: [n1, n2, n3]
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
    doubts:
      n1: {text: n1 may be down, reading: state, machines: [n1]}
      n2: {text: n2 may be down, reading: state, machines: [n2]}
  run: can FILE isolate n3
  exit: 1
  text: [n1 may be down, n2 may be down]
