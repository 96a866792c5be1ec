- name: services-without-survive-get-rows
  why: The worst come first, and accepted risks are left out.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {east: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}}
    services:
      web: {system: stateless, replicas: [a1, b1], survive: [zone]}
      api: {system: stateless, replicas: [a1, a2]}
      orders: {system: patroni, replicas: [a1, b1, c1]}
      ledger: {system: single, replicas: [b2]}
      votes: {system: etcd, replicas: [a1, b1, c1]}
      wiki: {system: single, replicas: [c2], survive: none, may_lose: all}
      feed: {system: patroni, replicas: [a1, b1, c1], may_lose: 1m}
  run: check FILE
  exit: 1
  text: ['ledger +no .survive. +down, may lose all if one node fails\n +orders +no .survive. +would lose up to 30 s if one node fails\n +api +no .survive. +down if one zone fails',
         'votes +no .survive. +no outage or loss if one zone fails']
  not_text: [wiki, feed +no .survive., region]

- name: folded-risks-keep-their-worst-loss
  steps:
    - shell: |
        printf 'faultline: 1\nlevels: [zone]\ntopology: [a, b]\nservices:\n  web: {system: stateless, replicas: [a, b], survive: [zone]}\n' >p.yaml
        for i in $(seq 40); do echo "  db$i: {system: single, replicas: [a]}"; done >>p.yaml
    - {run: check p.yaml, exit: 0, text: ['db1, db2, .*db39 and db40\n +no .survive. +down, may lose all if'], not_text: [may stop]}

- name: other-risks-of-services-with-requirements
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1]}
    services:
      db: {system: primary-standby, failover: auto, replicas: [a1, b1], lag: 1s, survive: {writes: [zone]}}
      kv: {system: etcd, replicas: [a1, a2, a3], survive: [node]}
  run: check FILE
  exit: 0
  text: [kv may lose all data if one zone fails, db can have a split brain if one node is cut off]

- name: missed-objective-has-one-row
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b]
    services:
      db: {system: primary-standby, replicas: [a, b]}
      api: {system: stateless, replicas: [a, b], needs: [db], survive: [zone], rto: 1m}
  run: check FILE --verbose
  exit: 1
  text: ['✕ api +zone, rto 60 s +by hand']
  not_text: [✓ api]

- name: row-names-an-exempt-learner
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      db: {system: raft, replicas: [a1, b1, c1, {at: a2, role: learner}], anti_affinity: zone}
  run: check FILE
  exit: 0
  text: [met without the learner on a2]

- name: a-person-counts-for-each-tier
  yaml: |
    faultline: 1
    levels: [region]
    topology: [east, west]
    services:
      db: {system: primary-standby, replicas: [east, west]}
      app: {system: stateless, failover: manual, promote: 1m, replicas: [east, west], needs: [db], survive: [region], rto: 1h}
  steps:
    - {run: check FILE, exit: 1, text: ["'operator' counts for each tier", stops for 1 h 2 min if]}
    - {run: whatif FILE kill east, exit: 0, text: ['or, if east never returns:\n +db +promote west.*\n +app +after db'], not_text: [terms]}
    - shell: |
        sed -i 's/rto: 1h/rto: 62m/' case.yaml
    - {run: check FILE, exit: 1, text: [stops for 1 h 2 min 36 s]}

- name: advice-for-an-arbiter-beside-the-primary
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      db: {system: mongodb, replicas: [a1, b1, {at: a2, role: arbiter}], survive: [dc]}
  steps:
    - {run: check FILE, exit: 1, text: ["would need: a third datacenter", "up to 100 ms of writes, and may lose more"], not_text: ["= fix"]}
    - shell: |
        sed -i 's/b2\]}/b2], c: [c1]}/' case.yaml
    - {run: check FILE, exit: 1, text: [replace the arbiter of db on a2 with a voter on c1], not_text: [addArb]}

- name: sql-or-keeps-the-rows-of-each-call
  yaml: |
    faultline: 1
    topology: [a, b, c]
    services: {s: {system: etcd, replicas: [a, b, c]}}
  run: [sql, FILE, "SELECT actions FROM verdict WHERE (actions='kill a' AND lost=0) OR (actions='kill a b' AND no_writes>0)"]
  exit: 0
  text: ['kill a\s*\n', kill a b]

- name: folded-risks-name-the-greatest-loss-once
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      etcd: {system: etcd, replicas: [a, b, c], survive: [zone]}
      db-1: &db {system: primary-standby, replicas: [a, b]}
      db-2: *db
      db-3: *db
      db-4: *db
      db-5: *db
      db-6: *db
      db-7: *db
      db-8: *db
      db-9: *db
      db-10: *db
      db-11: *db
      db-12: *db
      db-13: *db
      db-14: *db
      db-15: *db
      db-16: *db
      db-17: *db
      db-18: *db
      db-19: *db
      db-20: *db
      cache: {system: primary-standby, failover: auto, replicas: [a, b]}
  steps:
    - {run: check FILE, exit: 0, text: ['db-19 and db-20\n.* stale read-only, may lose up to 1 s if', 'cache +no .survive. +would lose up to 1 s if']}

- name: a-pass-names-the-storage-that-it-assumes
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      vm: {system: vsphere-ha, replicas: [n1, n2, n3], survive: [zone]}
  steps:
    - {run: check FILE, exit: 0, text: ['assumes: +vm always has shared storage']}
