# `diff` compares what files mean, not the findings that their words lead to.

- name: diff-limit-as-mapping
  why: "The same limit for each failure is the same requirement."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: patroni, replicas: [a1, b1], survive: [node, zone], rpo: 1m, rto: {node: 5m, zone: 5m}}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        s: {system: patroni, replicas: [a1, b1], survive: [node, zone], rpo: 1m, rto: 5m}
  run: diff old.yaml FILE
  exit: 0
  text: [no relevant differences]

- name: diff-limit-as-one-value
  why: "Fewer findings about the same facts are no gain."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: patroni, replicas: [a1, b1], survive: [node, zone], rpo: 1m, rto: 5m}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        s: {system: patroni, replicas: [a1, b1], survive: [node, zone], rpo: 1m, rto: {node: 5m, zone: 5m}}
  run: diff old.yaml FILE
  exit: 0
  text: [no relevant differences]

- name: diff-mapping-raises-a-limit
  why: "Another spelling must not hide a higher limit."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: patroni, replicas: [a1, b1], survive: [node, zone], rpo: 1m, rto: {node: 5m, zone: 1h}}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        s: {system: patroni, replicas: [a1, b1], survive: [node, zone], rpo: 1m, rto: 5m}
  run: diff old.yaml FILE
  exit: 1
  text: ["1 h for zone"]

- name: diff-recovery-outside-the-rto
  why: "This rto only limits the failure of a node."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: etcd, replicas: [a1, a2, a3, {at: b1, role: backup, every: 1h}], survive: [node], rto: 5m, restore: 3d}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        s: {system: etcd, replicas: [a1, a2, a3, {at: b1, role: backup, every: 1h}], survive: [node], rto: 5m, restore: 1h}
  run: diff old.yaml FILE
  exit: 1
  text: ["recovery if a fails +1 h 30 min +3 d"]

- name: diff-recovery-within-the-rto
  why: "The rto decides about a failure that it limits."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: etcd, replicas: [a1, a2, a3, {at: b1, role: backup, every: 1h}], survive: [zone], rpo: 1h, rto: 8h, restore: 6h}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        s: {system: etcd, replicas: [a1, a2, a3, {at: b1, role: backup, every: 1h}], survive: [zone], rpo: 1h, rto: 8h, restore: 1h}
  run: diff old.yaml FILE
  exit: 0
  text: ["restore +1 h +6 h"]

- name: diff-third-copy-dropped
  why: "An asynchronous database has a tolerance of 0 with any number of copies."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: postgres-streaming, survive: [zone], rpo: 1m, rto: 1h, replicas: [a1, b1]}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        s: {system: postgres-streaming, survive: [zone], rpo: 1m, rto: 1h, replicas: [a1, b1, c1]}
  run: diff old.yaml FILE
  exit: 1
  text: ["Worse"]

- name: diff-backup-dropped-to-two-zones
  why: "Two zones now hold every copy, although reads survive as much as before."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: single, replicas: [a1, {at: b1, role: backup}]}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        s: {system: single, replicas: [a1, {at: b1, role: backup}, {at: c1, role: backup}]}
  run: diff old.yaml FILE
  exit: 1
  text: ["zone failures that lose all data +3 or more +2"]

- name: diff-fourth-copy-dropped
  why: "It still takes three failures to lose everything."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: postgres-streaming, survive: [zone], rpo: 1m, rto: 1h, replicas: [a1, b1, c1]}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        s: {system: postgres-streaming, survive: [zone], rpo: 1m, rto: 1h, replicas: [a1, b1, c1, c2]}
  run: diff old.yaml FILE
  exit: 0
  text: ["c2"]

- name: diff-failover-becomes-none
  why: "Nobody promotes the standby any longer."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: primary-standby, replicas: [a1, b1], failover: none}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        s: {system: primary-standby, replicas: [a1, b1], failover: manual}
  run: diff old.yaml FILE
  exit: 1
  text: ["recovery if a fails +31 min 30 s +none"]

- name: diff-reads-missed-writes-before
  why: "With one copy written and one read, reads already missed writes."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: clickhouse-replicated, replicas: [a1, b1, c1], survive: [zone], insert_quorum: 2}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        s: {system: clickhouse-replicated, replicas: [a1, b1, c1], survive: [zone]}
  run: diff old.yaml FILE
  exit: 0
  text: ["has changed .* fewer simultaneous failures", "Better +What"]

- name: diff-two-assumed-lags
  why: "Both lags are our own defaults, and within the rpo."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {replicas: [a1, b1, c1], survive: [zone], rto: 1h, rpo: 1m, system: patroni}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        s: {replicas: [a1, b1, c1], survive: [zone], rto: 1h, rpo: 1m, system: postgres-streaming}
  run: diff old.yaml FILE
  exit: 0
  text: ["has changed .* can now lose more data", "s stays within its limit"]

- name: diff-assumed-lag-over-the-rpo
  why: "The new default exceeds the limit."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {replicas: [a1, b1, c1], survive: [zone], rto: 1h, rpo: 10s, system: patroni}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        s: {replicas: [a1, b1, c1], survive: [zone], rto: 1h, rpo: 10s, system: postgres-streaming}
  run: diff old.yaml FILE
  exit: 1
  text: ["up to 30 s"]

- name: diff-lag-from-a-raised-setting
  why: "A longer ttl is a change of the cluster."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {replicas: [a1, b1, c1], survive: [zone], rto: 1h, rpo: 5m, system: patroni, ttl: 60}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        s: {replicas: [a1, b1, c1], survive: [zone], rto: 1h, rpo: 5m, system: patroni}
  run: diff old.yaml FILE
  exit: 1
  text: ["up to 60 s"]

- name: diff-service-gains-data
  why: "No number of failures lost data before, which JSON shows as null."
  yaml: |
    faultline: 1
    topology: [n1, n2, n3]
    services: {s: {system: etcd, replicas: [n1, n2, n3]}}
  files:
    old.yaml: |
      faultline: 1
      topology: [n1, n2, n3]
      services: {s: {system: stateless, replicas: [n1, n2, n3]}}
  run: diff old.yaml FILE --format json
  exit: 1
  text: ['"data": \{"node": \{"old": null, "new": 1\}']

- name: diff-json-for-data-that-nothing-could-lose
  why: No number of failures loses the data of a stateless service, so that tolerance is null.
  files:
    old.yaml: |
      faultline: 1
      levels: [node]
      topology: [a, b, c]
      services: {db: {system: stateless, replicas: [a, b, c]}}
    new.yaml: |
      faultline: 1
      levels: [node]
      topology: [a, b, c]
      services: {db: {system: etcd, replicas: [a, b, c]}}
  steps:
    - run: diff old.yaml new.yaml --format json
      exit: 1
      stdout: |
        {"faultline": 1, "old": "old.yaml", "new": "new.yaml", "worse": true, "better": false, "proven": true, "services": [
          {"name": "db", "tolerance": {"writes": {"node": {"old": 2, "new": 1}}, "reads": {"node": {"old": 2, "new": 1}}, "data": {"node": {"old": null, "new": 1}}}, "groups": {"weaker": 1, "stronger": 0, "new": 0, "gone": 0}}], "services_gone": [], "services_new": [], "worst_results": [], "services_renamed": [], "groups_renamed": [], "deaths": [], "moves": [], "findings": {"new": [], "gone": []}, "goals_loosened": [], "goals_tightened": [], "parameters": [
          {"service": "db", "name": "system", "old": "stateless", "new": "etcd"}], "domains": {"renamed": [], "gone": [], "new": []}}

- name: witness-removed
  why: Removing the only tiebreaker is a downgrade.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: sync-standby, failover: auto, fencing: quorum, replicas: [a, b], survive: [zone]}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone]
      topology: [a, b, c]
      services:
        db: {system: sync-standby, failover: auto, fencing: quorum, replicas: [a, b, {at: c, role: witness}], survive: [zone]}
  run: diff old.yaml FILE
  exit: 1
  text: [is worse, FL430]

- name: deleted-need-better
  why: Deleting the need on a coordinator changes no machine, so it is no improvement.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    services:
      db: {system: patroni, replicas: [a, b, c], survive: [site], rpo: 1m}
      k: {system: etcd, replicas: [a, a, b]}
  files:
    old.yaml: |
      faultline: 1
      levels: [site]
      topology: [a, b, c]
      services:
        db: {system: patroni, replicas: [a, b, c], survive: [site], rpo: 1m, needs: [k]}
        k: {system: etcd, replicas: [a, a, b]}
  run: diff old.yaml FILE
  exit: 0
  text: [neither worse nor better]
