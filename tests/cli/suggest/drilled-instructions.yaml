- name: other-products-get-the-safe-order-and-their-manual
  why: No drill has followed a move of these, also where they share a system with a product that has one.
  shell: |
    with() { printf 'faultline: 1\nlevels: [zone, host]\ntopology: {a: [n1, n2], b: [n3], c: [n4]}\nservices:\n  db: {%s}\n' "$1" >case.yaml; }
    while read -r system vendor; do
      with "system: $system, replicas: [n1, n2, n3], anti_affinity: {zone: 1}"
      run 0 suggest case.yaml
      says_once 'how: '
      says "how: unless the product's procedure differs, make one move at a time: add the new copy"
      says_once "see: .*$vendor"
      run 0 suggest case.yaml --after 'kill n2'
      says_once 'how: '
      says 'procedure for replacing a failed one'
      says_once "see: .*$vendor"
    done <<'END'
    vault Vault documentation, "operator raft"
    openbao OpenBao
    consul Consul
    rabbitmq-quorum RabbitMQ
    galera Galera
    pxc Percona
    strimzi Strimzi
    confluent Confluent
    kafka-msk MSK
    atlas Atlas
    psmdb Percona
    spilo Spilo
    postgres-patroni-quorum Patroni
    repmgr repmgr
    mysql-async MySQL
    redis-replication Redis
    valkey-sentinel Valkey
    zookeeper-hierarchical ZooKeeper
    END
    for pattern in raft primary-standby multi-master; do
      with "system: $pattern, replicas: [n1, n2, n3], anti_affinity: {zone: 1}"
      run 0 suggest case.yaml
      says_once 'how: unless'
      lacks 'see: '
    done

- name: a-plan-has-the-safe-order-and-each-manual-once
  why: The marks are deleted one by one, so each service keeps its own lines there.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      one: {system: vault, replicas: [n1, n2, n3], survive: [zone], may_use: [n4]}
      two: {system: vault, replicas: [n1, n2, n3], survive: [zone], may_use: [n4]}
      kv: {system: consul, replicas: [n1, n2, n3], survive: [zone], may_use: [n4]}
  shell: |
    for option in '' --write; do
      run 0 suggest case.yaml $option
      says_once 'how: unless'
      says_once 'see: the Vault'
      says_once 'see: the Consul'
    done
    [ "$(grep -c 'how: unless' case.yaml)" = 3 ]

- name: a-drill-only-covers-its-situation
  why: Only Kafka's drills move single shards. Beside an arbiter, MongoDB's rs.remove() of a dead member hangs.
  shell: |
    with() { printf 'faultline: 1\nlevels: [zone, host]\ntopology: {a: [n1, n2], b: [n3], c: [n4, n5]}\nservices:\n  db: {%s}\n' "$1" >case.yaml; }
    shards='survive: [zone], shards: {s1: [n1, n2, n3], s2: [n2, n3, n4]}'
    with "system: mongodb, $shards"
    run 0 suggest case.yaml
    says 'see: the MongoDB'
    lacks 'rs\.'
    with "system: kafka, min.insync.replicas: 2, $shards"
    run 0 suggest case.yaml
    says 'kafka-reassign-partitions.sh --execute'
    says_once 'see: the Apache Kafka'
    lacks 'start a broker'
    with 'system: etcd, replicas: [n1, n3, n4, {at: n2, role: learner}]'
    run 0 suggest case.yaml --after 'kill n2'
    says 'see: the etcd'
    lacks etcdctl
    with 'system: mongodb, replicas: [n1, n3, {at: n4, role: arbiter}]'
    run 0 suggest case.yaml --after 'kill n1'
    says 'see: the MongoDB'
    lacks 'rs\.'
    with 'system: repmgr, replicas: [n1, n3], survive: [zone], rpo: 0, rto: 2m'
    run 0 suggest case.yaml
    says 'downtime: '
    says 'see: the Patroni'
    lacks 'start Patroni on the running primary'

- name: json-points-to-the-manual
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      db: {system: vault, replicas: [n1, n2, n3], survive: [zone]}
  run: check FILE --format json
  exit: 1
  text: ['"how": \["unless the product[^]]*", "see the Vault documentation, \\"operator raft\\""\], "in_order"']

- name: a-definition-of-the-file-prints-its-own-text
  why: A copy has another name than the drills had. Without 'replace', its move also stands for a dead member.
  shell: |
    with() { printf 'faultline: 1\nlevels: [zone, host]\ntopology: {a: [n1, n2], b: [n3], c: [n4]}\n%b\nservices:\n  db: {system: mine, replicas: [n1, n2, n3], survive: [zone]}\n' "$1" >case.yaml; }
    with 'systems:\n  mine:\n    like: raft\n    move_command: dbctl resign\n    offers: {drilled_for: [etcd], move: dbctl join, retire: dbctl leave}'
    run 0 suggest case.yaml
    says 'how: dbctl join'
    says 'hand over: dbctl resign'
    says 'how: then dbctl leave'
    lacks 'unless the product'
    run 0 suggest case.yaml --after 'kill n2'
    says 'how: dbctl join'
    lacks resign
    with 'systems:\n  mine:\n    like: raft\n    move_command: dbctl resign\n    offers: {see: our runbook}'
    run 0 suggest case.yaml
    says 'see: our runbook'
    lacks resign

- name: no-single-range-moves-where-tokens-place-them
  why: Cassandra and ScyllaDB only move whole nodes, and a new copy of a range needs a full repair.
  shell: |
    with() { printf 'faultline: 1\nlevels: [zone, host]\ntopology: {a: [n1, n2], b: [n3, n4], c: [n5]}\nservices:\n  db: {%s}\n' "$1" >case.yaml; }
    for system in cassandra scylladb; do
      with "system: $system, survive: [zone], shards: {r1: [n1, n2, n3], r2: [n2, n3, n5]}"
      run 0 suggest case.yaml
      says 'tokens place its shards'
      lacks 'r1 of db'
      with "system: $system, shards: {r1: [n1, n3, n5], r2: [n1, n4, n5]}"
      run 0 suggest case.yaml --after 'kill n1'
      says_once 'replace the node of db on n1'
      lacks 'r1 of db'
      with "system: $system, survive: [zone], replicas: [n1, n2, n3]"
      run 0 suggest case.yaml
      says 'move db from n[12] to n5'
    done
    with 'system: cassandra, survive: [zone], replicas: [n1, n3]'
    run 0 suggest case.yaml
    says 'full repair'

- name: a-primary-that-waits-for-its-standby-needs-no-recovery-first
  why: The recovery empties synchronous_standby_names, and the next failure would lose writes.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1, n4], b: [n2, n5]}
    services:
      db: {system: postgres-sync, replicas: [n1, n2]}
  steps:
    - run: suggest FILE --after 'kill n2'
      exit: 0
      text: [move db from n2 to n5]
      not_text: [nothing can move]
    - run: suggest FILE --after 'kill n1'
      text: [nothing can move, synchronous_standby_names as it was before the failure]
