- name: a-survivor-is-listed-first-after-a-failover
  why: The first member counts as the leader, so 'can' would let the real one be drained.
  shell: |
    replaced() { # SERVICE LIST
      printf 'faultline: 1\nlevels: [zone, host]\ntopology: {a: [n1, n4], b: [n2], c: [n3]}\nservices:\n  db: {%s}\n' "$1" >case.yaml
      run 0 suggest case.yaml --after 'kill n1' --format yaml
      grep -qF "$2" "$out" || fail "the list isn't $2"
    }
    for system in postgres-streaming postgres-sync patroni redis-sentinel mysql-semisync; do
      replaced "system: $system, replicas: [n1, n2]" '[n2, n4]'
      lacks 'list it first'
    done
    for system in etcd consul mongodb zookeeper; do
      replaced "system: $system, replicas: [n1, n2, n3]" '[n2, n4, n3]'
      says "then: if the leader isn't n2, list it first"
    done
    replaced 'system: postgres-streaming, replicas: [n1, {at: n3, role: backup}, n2]' '[n2, {at: n3, role: backup}, n4]'
    replaced 'system: patroni, replicas: [n1, {at: n2, nofailover: true}, n3]' '[n3, {at: n2, nofailover: true}, n4]'
    replaced 'system: primary-standby, replicas: [n1, {at: n2, lag: 1h}, n3]' '[n3, {at: n2, lag: 1h}, n4]'
    replaced 'system: mysql-async, replicas: [{at: n2, role: replica}, {at: n1, role: primary}]' \
      '[{at: n4, role: replica}, {at: n2, role: primary}]'
    replaced 'system: redis-cluster, shards: {s1: [n1, n2], s2: [n2, n3], s3: [n3, n2]}' 's1: [n2, n'

- name: the-real-primary-can-not-be-drained-after-the-plan
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3]}
    services:
      db: {system: postgres-streaming, replicas: [n1, n2], survive: [zone], rpo: 1m, rto: 1m}
  shell: |
    faultline suggest case.yaml --after 'kill n1 then promote db' --format yaml | grep -v '#' >done.yaml
    run 1 can done.yaml drain n2
    run 0 can done.yaml drain n4

- name: a-leader-that-moves-hands-over-to-a-survivor
  why: A sole server stays what it is, a priority stays with its position, and Kafka elects the first of the list.
  shell: |
    moved() { # SERVICE LIST
      printf 'faultline: 1\nlevels: [zone, host]\ntopology: {a: [n1, n4], b: [n2], c: [n3]}\nservices:\n' >case.yaml
      printf '  db: {%s, apart_from: {ci: host}}\n  ci: {system: stateless, replicas: [n1]}\n' "$1" >>case.yaml
      run 0 suggest case.yaml --write
      cp case.yaml "$out"
      grep -qF "$2" "$out" || fail "the list isn't $2"
    }
    moved 'system: redis-sentinel, replicas: [n1, n2]' '[n2, n4]'
    says "then: if the leader isn't n2, list it first"
    moved "system: postgres-sync, replicas: [n1, n2], synchronous_standby_names: 'FIRST 1 (n2)'" "[n2, n4], synchronous_standby_names: 'FIRST 1 (n4)'"
    moved "system: zookeeper, replicas: [n1, n2, n3], server.1: 'n1:2888:3888', server.2: 'n2:2888:3888', server.3: 'n3:2888:3888'" \
      "[n2, n4, n3], server.1: 'n4:2888:3888', server.2: 'n2:2888:3888'"
    moved 'system: mongodb, replicas: [{at: n1, priority: 2}, n2, n3]' '[{at: n4, priority: 2}, n2, n3]'
    says 'then: hand over to n4, or else list the leader first'
    moved 'system: single, replicas: [n1, {at: n2, role: backup}]' '[n4, {at: n2, role: backup}]'
    lacks 'then:'
    moved 'system: kafka, replicas: [n1, n2, n3]' '[n4, n2, n3]'
    lacks 'then: .*first'

- name: a-fix-that-needs-the-leader-elsewhere-asks-for-that-handover
  why: With n2 as the primary, the chassis would still stop the service.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1, n4], b: [n2]}
    shared: {chassis: {members: [n1, n2]}}
    services:
      db: {system: primary-standby, replicas: [n1, n2], survive: [shared], rto: 1m}
  shell: |
    run 0 suggest case.yaml --write
    run 0 check case.yaml
    cp case.yaml "$out"
    says 'replicas: \[n4, n2\]'
    says 'then: hand over to n4'
