- name: the-new-list-of-standbys-is-printed
  why: With only standbys in synchronous_standby_names, a promoted one waited for itself, and every commit hung (PostgreSQL 18).
  shell: |
    with() { printf 'faultline: 1\nlevels: [zone, host]\ntopology: {a: [n1, %s], b: [n2, n4], c: [n5]}\nservices:\n  db: {system: postgres-sync, %s}\n  ci: {system: stateless, replicas: [n1]}\n' "$1" "$2" >case.yaml; }
    away='apart_from: {ci: host}, survive: {data: [zone]}'
    with n3 "replicas: [n1, n2], synchronous_standby_names: FIRST 1 (n2), $away"
    run 0 suggest case.yaml
    says "application_name=n3, .* set synchronous_standby_names to 'FIRST 1 (n2, n3)'"
    run 0 suggest case.yaml --after 'kill n1' --service db
    says "keep the failed server from starting again; .* to 'FIRST 1 (n2, n3)'"
    with n3 "replicas: [n1, n2, n5], synchronous_standby_names: 'any 2 (n1, n2, n5)', $away"
    run 0 suggest case.yaml
    says "to 'ANY 2 (n2, n3, n5)'"
    with pg-3 "replicas: [n1, n2], synchronous_standby_names: n2, may_use: [pg-3], $away"
    run 0 suggest case.yaml
    says "application_name=pg-3, .* to 'FIRST 1 (n2, \"pg-3\")'"
    for names in '' 'synchronous_standby_names: FIRST 1 (standby1),' 'synchronous_standby_names: "*",'; do
      with n3 "replicas: [n1, n2], $names $away"
      run 0 suggest case.yaml
      says "list it in synchronous_standby_names, in the old one's place or else first"
    done

- name: each-list-of-standbys-builds-on-the-last
  why: Two findings need a move each. A list that still names the first old member would wait for it.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a3], b: [b1, b2], c: [c1]}
    services:
      ci: {system: stateless, replicas: [b2]}
      db: {system: postgres-sync, replicas: [a1, b2, a3], synchronous_standby_names: "ANY 1 (b2, a3)", anti_affinity: zone,
           apart_from: {ci: host}, survive: {data: [2 host]}, rto: 2h}
  steps:
    - run: suggest FILE
      text: ["to 'ANY 1 \\(b1, c1\\)'"]
    - run: check FILE --verbose
      exit: 1
      text: ["to 'ANY 1 \\(b1, c1\\)'"]

- name: a-new-standby-is-as-asynchronous-as-in-the-saved-file
  why: The forecast is for the list in the file. If the new standby could confirm commits, other failures would lose writes.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      db: {system: postgres-sync, replicas: [n1, n2], synchronous_standby_names: "ANY 1 (n2)", survive: {data: [2 host]}, rpo: 1s}
  run: suggest FILE
  exit: 0
  text: [add a replica of db on n3, synchronous_standby_names stays as it is]
  not_text: [list it in]

- name: no-list-of-standbys-blocks-commits
  why: After the first of two replacements, one standby runs, and commits would wait for two.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3]}
    services:
      db: {system: postgres-sync, replicas: [n1, n2, n3], synchronous_standby_names: "FIRST 2 (n2, n3)"}
  run: suggest FILE --after 'kill n1 n2'
  exit: 0
  text: ['once there are enough, on each server']
  not_text: ["to 'FIRST"]

- name: wal-is-kept-before-the-first-base-backup
  why: Its checkpoint removed WAL that another standby needed, and the next failure lost 66 s of writes (PostgreSQL 18).
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1, n2, n3], b: [n4], c: [n5]}
    services:
      db: {system: postgres-streaming, replicas: [n1, n2, n3], anti_affinity: {zone: 1}}
  shell: |
    run 0 suggest case.yaml
    says_once 'raise wal_keep_size'
    grep -m1 'how: ' out | grep -q wal_keep_size
    says 'every standby has caught up'

- name: retired-sentinels-stay-off-and-each-reset-has-a-wait
  why: A sentinel that restarts rejoins, and one that was reset knows no replica for up to 10 s (Redis 8.8).
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      db: {system: redis-sentinel, replicas: [n1, n2], needs: [s], appendonly: yes, survive: [zone], rpo: 5s}
      s: {system: redis-sentinels, replicas: [n1, n2, n3]}
  steps:
    - run: suggest FILE
      exit: 0
      text: ['disable the old one, or it rejoins', 'disable the old one; on each sentinel in turn']
      not_text: ['RESET NAME(?!, and wait 30 s)']
    - run: suggest FILE --after 'kill n2'
      exit: 0
      text: [keep the failed sentinel from starting again, keep the failed server from starting again]
      not_text: ['RESET NAME(?!, and wait 30 s)']

- name: restarts-before-members-can-change-are-announced
  why: ZooKeeper's reconfig is off by default, and a single mongod is standalone.
  shell: |
    with() { printf 'faultline: 1\nlevels: [zone, host]\ntopology: {a: [n1, n2], b: [n3], c: [n4]}\nservices:\n  db: {system: %s, replicas: [%s], survive: [zone]}\n' "$1" "$2" >case.yaml; }
    for members in n1 'n1, n3' 'n1, n2, n3' 'n1, n2, n3, n4' 'n1, n3, {at: n4, role: observer}'; do
      with zookeeper "$members"
      run 0 suggest case.yaml
      says_once 'downtime: .*reconfigEnabled=true and a superDigest.* restart'
    done
    with mongodb n1
    run 0 suggest case.yaml
    says_once 'downtime: if it is a standalone mongod, convert it first'
    run 1 check case.yaml --format json
    says '"how": \["if it is a standalone mongod[^]]*\], "in_order"'
    with mongodb 'n1, n3'
    run 0 suggest case.yaml
    lacks downtime

- name: one-copy-beside-an-arbiter-gets-the-manual
  why: MongoDB 8.3 rejects rs.add() and rs.reconfig() if they turn a single voting copy into primary, secondary and arbiter.
  shell: |
    with() { printf 'faultline: 1\nlevels: [zone, host]\ntopology: {a: [n1, n2], b: [n3], c: [n4]}\nservices:\n  db: {system: mongodb, w: 1, replicas: [%s, {at: n4, role: arbiter}], %s}\n' "$1" "$2" >case.yaml; }
    for members in n1 'n1, {at: n3, role: non-voting}' 'n1, {at: n3, votes: 0, priority: 0}'; do
      with "$members" 'survive: {writes: [zone]}'
      run 0 suggest case.yaml
      says_once 'see: the MongoDB documentation, "rs.reconfigForPSASet()"'
      lacks 'rs.add() one\|rs.reconfig()'
    done
    with 'n1, n2' 'survive: {writes: [zone]}'
    run 0 suggest case.yaml
    says 'rs.add() the new member'
    lacks PSASet

- name: adoption-names-its-prerequisites
  why: Patroni 4.1 drops replication slots that it doesn't know, and a sentinel without the password marks the primary as down.
  shell: |
    with() { printf 'faultline: 1\nlevels: [zone, host]\ntopology: {a: [n1], b: [n2], c: [n3]}\nservices:\n  db: {system: %s, replicas: [n1, n2, n3], survive: {writes: [zone]}}\n' "$1" >case.yaml; }
    with postgres
    run 0 suggest case.yaml
    grep -A2 'list each replication slot' out | grep -q 'start Patroni on the running primary'
    says_once 'see: the Patroni documentation'
    with redis
    run 0 suggest case.yaml
    grep -A2 'masterauth.*auth-pass' out | grep -q 'let all clients ask the sentinels'
    says_once 'see: the Redis documentation'

- name: a-leader-hands-over-without-a-command-too
  shell: |
    with() { printf 'faultline: 1\nlevels: [zone, host]\ntopology: {a: [n1, n2], b: [n3], c: [n4]}\n%b\nservices:\n  db: {system: %s, replicas: [%s], survive: [zone]}\n' "$3" "$1" "$2" >case.yaml; }
    with mysql-group-replication 'n1, n2, n3'
    run 0 suggest case.yaml
    says 'if the old one leads, hand over; only then retire it'
    with vault 'n1, n2, n3, n4'
    run 0 suggest case.yaml
    says 'remove the voter'
    says 'how: if the old one leads, hand over to another member'
    with mine 'n1, n2, n3' 'systems: {mine: {like: raft, offers: {move: dbctl join, retire: dbctl leave}}}'
    run 0 suggest case.yaml
    grep -A1 'hand over to another member' out | grep -q 'then dbctl leave'

- name: a-single-server-that-moves-gets-its-clients-updated
  yaml: |
    faultline: 1
    levels: [rack, host]
    topology: {r1: [h1], r2: [h2, h3]}
    services:
      db: {system: nfs, replicas: [h1]}
      wiki: {system: stateless, replicas: [h2, h3], needs: [db]}
  steps:
    - run: can FILE drain h1
      exit: 1
      text: ['downtime: it is a single server.*\n.*give clients such as wiki the new address']
    - run: can FILE drain h1 --format json
      exit: 1
      text: [give clients such as wiki the new address]
    - run: suggest FILE --after 'kill h1'
      files:
        case.yaml: |
          faultline: 1
          topology: [h1, h2, h3]
          services:
            db: {system: single, replicas: [h1]}
            wiki: {system: stateless, replicas: [h2], needs: [db]}
      exit: 0
      text: [give clients such as wiki the new address]
