- name: too-many-usual-copies
  why: Past the limit on copies, an answer claims neither safety nor loss, wherever the failure is.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc(1..13): [n(1..5)]}
    services:
      db: {system: cassandra, replicas: [dc(1..12)/n(1..5)], survive: [node], rto: 1h}
  steps:
    - run: can FILE drain dc1/n1 dc1/n2
      exit: 1
      text: ['\Ano: can.t tell', too many copies to simulate]
    - run: can FILE kill dc12/n1 dc12/n2
      exit: 1
      text: ['\Ano: can.t tell']
    - run: can FILE drain dc13/n5
      exit: 0
    - run: check FILE --format json
      exit: 1
      codes: [FL430]

- name: too-many-fragments
  why: Past the limit on copies, an answer claims neither safety nor loss, wherever the failure is.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc(1..13): [n(1..5)]}
    services:
      db: {system: ceph-ec, k: 30, m: 4, replicas: [dc(1..12)/n(1..5)], survive: [node], rto: 1h}
  steps:
    - run: can FILE drain dc1/n1 dc1/n2
      exit: 1
      text: ['\Ano: can.t tell', too many copies to simulate]
    - run: can FILE kill dc12/n1 dc12/n2
      exit: 1
      text: ['\Ano: can.t tell']
    - run: can FILE drain dc13/n5
      exit: 0
    - run: check FILE --format json
      exit: 1
      codes: [FL430]

- name: too-many-copies-with-backups
  why: Past the limit on copies, an answer claims neither safety nor loss, wherever the failure is.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc(1..13): [n(1..5)]}
    services:
      db: {system: ceph, replication_factor: 32, replicas: [dc(1..12)/n(1..5), {at: dc13/n1, role: backup}], survive: [node], rto: 1h}
  steps:
    - run: can FILE drain dc1/n1 dc1/n2
      exit: 1
      text: ['\Ano: can.t tell', too many copies to simulate]
    - run: can FILE kill dc12/n1 dc12/n2
      exit: 1
      text: ['\Ano: can.t tell']
    - run: can FILE drain dc13/n5
      exit: 0
    - run: check FILE --format json
      exit: 1
      codes: [FL430]
