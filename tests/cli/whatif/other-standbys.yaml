# Roles that Patroni decides: its synchronous standbys, and whether an old primary follows.

- name: other-standby-in-primary-zone
  why: Patroni may choose a2, so check reports this failure. The clients stop with the database.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      etcd: {system: etcd, replicas: [a1, b1, c1]}
      db: {system: patroni, synchronous_mode: true, replicas: [a1, b1, a2], needs: [etcd], survive: [zone], rto: 2m}
      api: {system: stateless, replicas: [a1, b1], needs: [db]}
  steps:
    - run: check FILE
      exit: 1
      text: [if zone a fails]
      not_text: [FL430]
    - run: whatif FILE kill a
      exit: 0
      text: ["^unknown: can't tell", '2 of 3 services are in doubt', "which standby of db is synchronous; write 'role: sync-standby'"]
    - run: whatif FILE kill a --fail-on outage
      exit: 1
      text: ["can't tell"]
    - run: can FILE drain a
      exit: 1
      text: ["^no: can't tell", 'if a2 is synchronous, .*would stop']
    - run: batches FILE --level zone
      exit: 0
      text: ["never: +a +can't tell"]
    - run: can FILE drain a --assume sync-standby
      exit: 0
      text: ['^yes']
    - run: whatif FILE isolate a
      exit: 0
      text: ['which standby of db']
    - run: whatif FILE kill b
      exit: 0
      text: [if b fails]
      not_text: [in doubt, which standby]
    - run: whatif FILE kill a1
      exit: 0
      text: [if a1 fails]
      not_text: [in doubt, which standby]

- name: other-standby-is-settled-by-a-written-role
  why: The role is then a fact like the primary's, and the answer says that it relies on it.
  shell: |
    for members in 'a1, {at: b1, role: sync-standby}, a2' 'a1, b1, {at: a2, role: standby}'; do
      { topology '[a1, a2], b: [b1], c: [c1]'; echo 'services:'; echo '  etcd: {system: etcd, replicas: [a1, b1, c1]}'
        echo "  db: {system: patroni, synchronous_mode: true, replicas: [$members], needs: [etcd], rto: 2m}"; } >db.yaml
      run 0 can db.yaml drain a
      says 'its synchronous standby is still the listed one'
      run 0 can db.yaml drain c
      lacks 'still the listed one'
    done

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
    - run: whatif FILE kill a1 c1 --verbose
      exit: 0
      text: [if c1 is synchronous]
    - run: whatif FILE kill a1 b1
      exit: 0
      text: [db stops]
      not_text: [in doubt]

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
      text: ['db is in doubt']
    - run: whatif FILE kill a1 a2
      exit: 0
      text: [db]
      not_text: [in doubt]

- name: other-standbys-differ-by-shard
  why: One shard has three standbys, and the other two. Only a2 fails with its primary.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      etcd: {system: etcd, replicas: [a3, b3, c3]}
      db: {system: patroni, synchronous_mode: true, shards: {two: [b2, c2, c1], one: [a1, b1, c1, a2]}, needs: [etcd]}
  steps:
    - run: whatif FILE kill a
      exit: 0
      text: ['db is in doubt']
    - run: whatif FILE kill b
      exit: 0
      text: [db]
      not_text: [in doubt]

- name: other-standbys-of-a-larger-shard-leave-a-smaller-one-alone
  why: The roles of both shards begin alike, but only the larger one has a fourth member to choose.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      etcd: {system: etcd, replicas: [a3, b3, c3]}
      db:
        system: patroni
        synchronous_mode: true
        synchronous_node_count: 2
        shards: {two: [b2, c2, {at: c1, role: standby}], one: [a1, b1, {at: c1, role: standby}, a2]}
        needs: [etcd]
  run: whatif FILE kill b2 c1
  exit: 0
  text: ['db, shard two .* safe']

- name: other-standbys-name-that-of-the-harmed-shard
  why: Both shards try their other standby at once, and only that of the second fails with its primary.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      etcd: {system: etcd, replicas: [a3, b3, c3]}
      db: {system: patroni, synchronous_mode: true, shards: {one: [b2, c2, a3], two: [a1, b1, a2]}, needs: [etcd], rto: 2m}
  run: can FILE drain a
  exit: 1
  text: ['if other members are synchronous, db would stop', 'shard two .* yes', 'shard one .* -']

- name: other-standbys-beyond-the-limit
  why: With too many choices to try, no failure of a member gets an all-clear.
  shell: |
    cluster() { # KEYS STANDBYS
      topology '[a1, a2], b: [b1, b2, b3, b4, b5, b6, b7, b8, b9], c: [c1, c2, c3, c4, c5, c6, c7, c8, c9]'
      echo 'services:'
      echo '  etcd: {system: etcd, replicas: [a1, b1, c1]}'
      echo "  db: {system: patroni, synchronous_mode: $1, replicas: [a1, $2], needs: [etcd]}"
    }
    eleven='b1, b2, b3, b4, b5, b6, c1, c2, c3, c4, c5'
    cluster true "$eleven, b7, b8, b9, c6, c7, c8, c9, a2" >db.yaml
    run 0 whatif db.yaml kill a --verbose
    says 'if a2 is synchronous'
    cluster true "$eleven, c6" >db.yaml
    run 0 whatif db.yaml kill a
    lacks 'in doubt'
    cluster 'true, synchronous_node_count: 3' "$eleven" >db.yaml
    run 0 whatif db.yaml kill a --verbose
    says 'in more ways than can be tried'
    cluster false "$eleven, c6, a2" >db.yaml
    run 0 whatif db.yaml kill a
    lacks 'in doubt'

- name: old-primary-needs-a-rewind
  why: In patroni/postgresql/rewind.py, a primary with WAL that its successor lacks only follows it after a rewind or a new copy.
  shell: |
    pair() {
      topology '[a1, a2], b: [b1, b2], c: [c1]'
      echo 'services:'
      echo '  etcd: {system: etcd, replicas: [a2, b2, c1]}'
      echo "  db: {$1, synchronous_mode: true, replicas: [a1, b1], needs: [etcd], rto: 2m}"
    }
    for keys in 'system: patroni' 'system: patroni, use_pg_rewind: false'; do
      pair "$keys" >db.yaml
      for steps in 'kill a1 then heal a1' 'isolate a then join a'; do
        run 0 whatif db.yaml "$steps"
        says 'its old primary follows the new one, which takes use_pg_rewind'
        run 1 can db.yaml drain b1 --after "$steps"
        says "^no: can't tell"
        says "'use_pg_rewind' of db is off"
        run 1 whatif db.yaml "$steps then drain b1" --fail-on outage
      done
      for steps in 'drain a1 then heal a1' 'kill b1 then heal b1' 'kill a1 then replace a1'; do
        run 0 can db.yaml drain b1 --after "$steps"
        lacks rewind
      done
    done
    for keys in 'system: spilo' 'system: patroni, use_pg_rewind: true' 'system: patroni, remove_data_directory_on_diverged_timelines: true'; do
      pair "$keys" >db.yaml
      run 0 can db.yaml drain b1 --after 'kill a1 then heal a1'
      lacks rewind
    done

- name: old-primary-is-in-doubt-in-the-next-forecast
  why: check after the steps, worst and the explorer have the same doubt as can.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1]}
    services:
      etcd: {system: etcd, replicas: [a2, b2, c1]}
      db: {system: patroni, synchronous_mode: true, replicas: [a1, b1], needs: [etcd], survive: [zone]}
  steps:
    - {run: check FILE, exit: 0, text: [passed], not_text: [rewind]}
    - {run: "check FILE --after 'kill a1 then heal a1'", exit: 1, text: [FL430, use_pg_rewind]}
    - {run: "worst FILE --after 'kill a1 then heal a1'", exit: 0, text: ['in doubt: .*use_pg_rewind']}
