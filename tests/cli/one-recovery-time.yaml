- name: promotion-waits-for-freeze
  why: A service without elections has `freeze` for the failover by hand, so the person waits for the dependency.
  yaml: &frozen |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      store: {system: primary-standby, lag: 5s, replicas: [a1, b1]}
      db: {system: primary-standby, lag: 5s, replicas: [a2, b2], needs: {store: freeze}, survive: [dc], rto: 1h, rpo: 1m}
  run: check FILE
  exit: 1
  text: ['FL302', '1 h 3 min']

- name: plan-waits-for-freeze
  why: The plan has the time that `check` has.
  yaml: *frozen
  run: revive FILE kill a
  text: ['promote db on b2 .* 1 h 3 min']

- name: promotion-without-freeze-dependency-is-an-emergency
  why: If the dependency stays down, no `rto` is met.
  yaml: &lost |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      store: {system: single, replicas: [a1]}
      db: {system: primary-standby, lag: 5s, replicas: [a2, b2], needs: {store: freeze}, survive: [dc], rto: 9h, rpo: 1m}
  run: check FILE
  exit: 1
  text: [FL20\d.*'db']

- name: plan-overrides-freeze-dependency-that-stays-down
  why: A plan also has the steps that no design can count on.
  yaml: *lost
  run: revive FILE kill a
  text: [promote db on b2, "gone: +store"]

- name: person-bypasses-coordinator-of-elections
  why: ZooKeeper only holds the elections, so a person promotes the second site without waiting for it.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2, a3], b: [b1, b2]}
    services:
      zookeeper: {system: zookeeper, replicas: [a1, a2, a3, {at: b2, role: backup}], every: 1h}
      db:
        write: 1
        failover: manual
        replicas: [a1, a2, {at: b1, role: standby}]
        needs: {zookeeper: freeze}
  run: revive FILE kill a
  text: ['promote db on b1 .* 30 min']

- name: restore-waits-for-new-members
  why: A restore adds members, so it begins when a `no-new-members` dependency is back.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      api: {system: single, replicas: [a1, {at: b1, role: backup}], every: 1h, restore: 1h}
      db:
        system: single
        replicas: [a2, {at: b2, role: backup}]
        every: 1h
        restore: 1h
        needs: {api: no-new-members}
        survive: [dc]
        rpo: 1h
        rto: 2h
  run: check FILE
  exit: 1
  text: ['FL302', '3 h']

- name: held-service-resumes-after-its-dependency
  why: Patroni notices within its loop_wait that it may lead again.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1], b: [b1, b2], c: [c1]}
    services:
      store: {system: sync-standby, replicas: [a1, b1], operator: 5m}
      db: {system: patroni, replicas: [b2, c1], needs: {store: read-only}}
  run: whatif FILE kill a --format json
  groups: [{service: store, name: store, rto_s: 390}, {service: db, name: db, rto_s: 400}]

- name: plan-does-not-wait-for-a-part
  why: The shard that is left serves db's other requests, so its promotion begins at once.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      store: {system: primary-standby, operator: 2h, shards: {p: [a1, b1], q: [b2, a2]}}
      db: {system: primary-standby, replicas: [a3, b3], needs: {store: {of: any}}}
  run: revive FILE kill a
  text: ['promote db on b3 .* 31 min 30 s']

- name: restore-goes-beside-its-local-dependency
  why: The idle dc c has no proxy, so db would stay down there.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2], b: [b1, b2, b3], c: [c1, c2]}
    services:
      proxy: {system: stateless, failover: manual, replicas: [a1, {at: b1, role: standby}]}
      db: {system: single, replicas: [a2, {at: b2, role: backup}], every: 1h, needs: {proxy: {mode: down, in: dc}}}
  run: revive FILE kill a
  text: ['restore db .*on b']

- name: provider-replaces-an-instance
  why: Aurora creates a new writer by itself, so the plan has no time for a person.
  yaml: &aurora |
    faultline: 1
    levels: [region, zone, node]
    topology: {r: {a: [a1, a2], b: [b1], c: [c1]}}
    services:
      db: {system: aurora, replicas: [a1]}
  run: revive FILE kill a1
  text: ['redeploy db on \w+ +nothing +10 min']

- name: provider-stays-in-its-zone
  why: Without the zone, a person has to create an instance. That is an emergency step, which has no RTO.
  yaml: *aurora
  run: whatif FILE kill a --format json
  groups: [{service: db, name: db, rto_s: null}]
