- name: other-standby-in-primary-zone
  why: Patroni may choose a2, so check reports this failure. The clients stop with the database.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      etcd: {system: etcd, replicas: [a1, b1, c1]}
      db: {system: patroni, synchronous_mode: true, replicas: [a1, b1, a2], needs: [etcd], survive: [zone]}
      api: {system: stateless, replicas: [a1, b1], needs: [db]}
  steps:
    - run: check FILE
      exit: 1
      text: [if zone a fails]
    - run: whatif FILE kill a
      exit: 0
      text: ['^pause with the listed roles', 'db stops and risks more data: a2 can be its synchronous standby', 'with other roles, api stops']
    - run: whatif FILE isolate a
      exit: 0
      text: ['with other roles, db']
    - run: whatif FILE kill b
      exit: 0
      text: [if b fails]
      not_text: [other roles]
    - run: whatif FILE kill a1
      exit: 0
      text: [if a1 fails]
      not_text: [other roles]

- name: other-standby-is-symmetric
  why: No single zone tells b1 from c1, but these steps do. A choice that does better is no risk.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      etcd: {system: etcd, replicas: [a2, b2, c2]}
      db: {system: patroni, synchronous_mode: true, replicas: [a1, b1, c1], needs: [etcd]}
  steps:
    - run: whatif FILE kill a1 c1
      exit: 0
      text: [c1 can be its synchronous standby]
    - run: whatif FILE kill a1 b1
      exit: 0
      text: [db stops]
      not_text: [other roles]

- name: other-standbys-are-several
  why: Only the choice of both other standbys leaves no synchronous one.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      etcd: {system: etcd, replicas: [b2, c1, c2]}
      db: {system: patroni, synchronous_mode: true, replicas: [a1, b1, c1, a2, b2], needs: [etcd], synchronous_node_count: 2}
  steps:
    - run: whatif FILE kill a1 a2 b2
      exit: 0
      text: ['with other roles, db stops']
    - run: whatif FILE kill a1 a2
      exit: 0
      text: [db]
      not_text: [other roles]

- name: other-standbys-differ-by-shard
  why: The steps tell three standbys of one shard apart, and two of the other. Only a2 fails with its primary.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      etcd: {system: etcd, replicas: [a3, b3, c3]}
      db: {system: patroni, synchronous_mode: true, shards: {one: [a1, b1, c1, a2], two: [b2, c2, c1]}, needs: [etcd]}
  run: whatif FILE kill c1 then kill a
  exit: 0
  text: ['db stops and risks more data: a2 can be its synchronous standby']

- name: other-standbys-name-that-of-the-harmed-shard
  why: Both shards try their other standby at once, and only a2 fails with its primary.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      etcd: {system: etcd, replicas: [a3, b3, c3]}
      db: {system: patroni, synchronous_mode: true, shards: {one: [a1, b1, a2], two: [b2, c2, a3]}, needs: [etcd]}
  run: whatif FILE kill a
  exit: 0
  text: ['a2 can be its synchronous standby']

- name: other-standbys-beyond-the-limit
  why: Only twelve standbys are tried. If a2 comes later, the answer must not be an all-clear.
  shell: |
    cluster() { # SYNCHRONOUS_MODE STANDBYS
      topology '[a1, a2], b: [b1, b2, b3, b4, b5, b6, b7, b8, b9], c: [c1, c2, c3, c4, c5, c6, c7, c8, c9]'
      echo 'services:'
      echo '  etcd: {system: etcd, replicas: [a1, b1, c1]}'
      echo "  db: {system: patroni, synchronous_mode: $1, replicas: [a1, $2], needs: [etcd]}"
    }
    eleven='b1, b2, b3, b4, b5, b6, c1, c2, c3, c4, c5'
    cluster true "$eleven, a2, b7, b8, b9, c6, c7, c8, c9" >db.yaml
    run 0 whatif db.yaml kill a
    says 'a2 can be its synchronous standby'
    cluster true "$eleven, c6, a2" >db.yaml
    run 0 whatif db.yaml kill a
    says '^pause with the listed roles'
    says 'db may do worse: it has too many standbys'
    cluster true "$eleven, c6" >db.yaml
    run 0 whatif db.yaml kill a
    lacks 'other roles'
    cluster false "$eleven, c6, a2" >db.yaml
    run 0 whatif db.yaml kill a
    lacks 'other roles'
