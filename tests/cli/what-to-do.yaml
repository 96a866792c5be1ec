# What a short answer never drops, and advice that nobody would take. tests/properties/what_to_do.py has the laws.

- name: way-out-names-each-standby
  why: One standby of each service is 4 h behind, so the printed loss only holds for the other one.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2], b: [b1, b2, b3, b4]}
    services:
      orders: {system: postgres-streaming, replicas: [a1, {at: b1, role: standby, lag: 4h}, b2]}
      users: {system: postgres-streaming, replicas: [a2, b3, {at: b4, role: standby, lag: 4h}]}
  run: whatif FILE kill a
  exit: 0
  text: ['orders +promote b2 \(loses up to 1 s', 'users +promote b3 \(loses up to 1 s']

- name: way-out-names-the-standby-of-each-shard
  why: Each machine is the right one for one shard, and 4 h behind for the other.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1], b: [b1, b2]}
    services:
      db:
        system: postgres-streaming
        shards:
          east: [a1, {at: b1, role: standby, lag: 4h}, b2]
          west: [a1, b1, {at: b2, role: standby, lag: 4h}]
  steps:
    - run: whatif FILE kill a
      text: ['promote b2 for east; b1 for west \(loses up to 1 s']
    - run: revive FILE kill a
      text: ['how: +use b2 for east; b1 for west']

- name: past-fifty-services-the-rest-is-counted
  why: Each of 60 services has a way out of its own.
  shell: |
    {
      echo 'faultline: 1'
      echo 'levels: [dc, node]'
      echo "topology: {a: [a1], b: [$(seq -s ', ' -f 'b%g' 60)]}"
      echo 'services:'
      for i in $(seq 60); do echo "  db$i: {system: postgres-streaming, replicas: [a1, b$i]}"; done
    } >p.yaml
    run 0 whatif p.yaml kill a
    says 'db50 *promote b50 '
    lacks 'promote b60'
    says 'verbose explains the other services'
    run 0 whatif p.yaml kill a --verbose
    says 'db60 *promote b60 '

- name: long-table-has-a-row-for-each-cause
  yaml: |
    faultline: 1
    levels: [node]
    topology: [d1, d2, w1]
    services:
      pg: {system: single, replicas: [d1]}
      queue: {system: single, replicas: [d2]}
      shop: {system: stateless, replicas: [w1], needs: [pg, queue]}
      mailer: {system: stateless, replicas: [w1], needs: [queue]}
      app1: &app {system: stateless, replicas: [w1], needs: [pg]}
      app2: *app
      app3: *app
      app4: *app
      app5: *app
      app6: *app
      app7: *app
  run: whatif FILE kill d1 d2
  text: ['8 services: .* WAITS FOR pg.*\n +shop, app1', 'mailer .* WAITS FOR queue', 'shop +it also waits for queue']

- name: pane-says-what-a-service-waits-for
  needs: [explorer]
  yaml: |
    faultline: 1
    levels: [node]
    topology: [d1, w1]
    services:
      pg: {system: single, replicas: [d1]}
      queue: {system: single, replicas: [d1]}
      app1: &app {system: stateless, replicas: [w1], needs: [pg]}
      mailer: {system: stateless, replicas: [w1], needs: [queue]}
      app2: *app
      app3: *app
      app4: *app
      app5: *app
      app6: *app
      app7: *app
  run: render FILE --size 80x24 --keys '/d1<Enter>K'
  text: ['(?i)(waiting|waits) for pg', '(?i)(waiting|waits) for queue']

- name: pause-beyond-the-rto-is-named
  why: reports pauses longest, but may. A limit is never rounded away, and one for a single failure isn't called the rto.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1], b: [b1]}
    services:
      reports: {system: rds-multi-az, replicas: [a, b], survive: [zone], rto: 10m}
      checkout: {system: stateless, replicas: [a1, b1], detect: 60s, survive: [zone], rto: 5s}
      cart: {system: stateless, replicas: [a1, b1], detect: 30s, survive: [zone, node], rto: {zone: 1m, node: 20s}}
      web: {system: stateless, replicas: [a1, b1]}
      wiki: {system: single, replicas: [a1]}
  run: whatif FILE kill a
  exit: 0
  text: ['checkout +60 s \(its rto is 5 s\)', 'cart +30 s \(its lowest rto is 20 s\)', 'reports +2 min\n']

- name: can-lists-every-move-and-objection
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: raft, shards: {p1: &two [n1, n2], p2: *two, p3: *two, p4: *two, p5: *two, p6: *two}}
  run: can FILE drain n1
  exit: 1
  text: ['first: .* p1 ', 'p6 of db', 'how: ']
  not_text: ['more edits']

- name: plan-names-what-it-leaves-missed
  why: files has a step of its own, and still takes 35 min too long to restore.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [lb1, lb2, f1], b: [bk1]}
    services:
      lb: {system: stateless, replicas: [lb1, lb2]}
      bugs: {system: stateless, replicas: [f1, bk1], needs: [lb], survive: [dc]}
      files: {system: single, replicas: [f1, {at: bk1, role: backup}], every: 24h, needs: [lb], survive: [dc], rpo: 1h, rto: 4h}
  run: suggest FILE
  text: ["missed: +'files' stops for 4 h 35 min if dc a fails"]

- name: shared-backup-location-makes-no-home
  why: Neither a backup nor a witness in the same place makes two services one cluster.
  files:
    site.yaml: |
      faultline: 1
      levels: [dc, vm]
      topology: {a: [mysql-prod1], b: [gitlab-vm], cloud: []}
      services:
        mysql: {system: single, replicas: [mysql-prod1, {at: cloud, role: backup}]}
        gitlab: {system: single, replicas: [gitlab-vm, {at: cloud, role: backup}]}
    server.yaml: |
      faultline: 1
      levels: [dc, vm]
      topology: {a: [orders], b: [wiki], c: [vault]}
      services:
        db: {system: postgres-streaming, replicas: [orders, {at: vault, role: backup}]}
        docs: {system: single, replicas: [wiki, {at: vault, role: backup}]}
    host.yaml: |
      faultline: 1
      levels: [dc, vm]
      topology: {a: [orders], b: [wiki]}
      services:
        db: {system: single, replicas: [orders, {at: wiki, role: backup}]}
        docs: {system: single, replicas: [wiki]}
  steps:
    - {run: whatif site.yaml kill a, text: [restore the backup onto a new machine]}
    - {run: whatif server.yaml kill a, text: [restore the backup onto a new machine]}
    - {run: whatif host.yaml kill a, text: [restore the backup onto a new machine]}

- name: one-copy-gets-more-copies
  why: More hosts can't protect a single copy. A majority needs three, and copies on several VMs of a host need a rule.
  shell: |
    one_copy() { # SYSTEM TOPOLOGY
      printf 'faultline: 1\nlevels: [host, vm]\ntopology: %s\nservices:\n' "$2"
      echo "  x: {system: $1, replicas: [v1, v2, v3, v4], replication_factor: 1, survive: {data: [host]}, may_lose: 1s}"
    }
    one_copy multi-master '{h1: [v1], h2: [v2], h3: [v3], h4: [v4]}' >p.yaml
    run 1 check p.yaml
    says "fix: set 'replication_factor: 2' for x"
    one_copy raft '{h1: [v1], h2: [v2], h3: [v3], h4: [v4]}' >p.yaml
    run 1 check p.yaml
    says "fix: set 'replication_factor: 3' for x"
    one_copy multi-master '{h1: [v1, v2], h2: [v3, v4]}' >p.yaml
    run 1 check p.yaml
    says "fix: set 'replication_factor: 2' and 'anti_affinity: host' for x"
    one_copy spanner '{h1: [v1], h2: [v2], h3: [v3], h4: [v4]}' >p.yaml
    run 1 check p.yaml
    says 'more than one copy'

- name: managed-service-is-recovered-by-its-provider
  why: Customers can't log in to the nodes of a managed domain, and nobody knows how long the provider takes.
  shell: |
    search() { printf 'faultline: 1\nlevels: [region, zone]\ntopology: {r: [a, b, c]}\nservices:\n  search: {system: %s, replicas: [a, b]}\n' "$1" >p.yaml; }
    for system in 'Amazon OpenSearch Service' opensearch-service aws-elasticsearch; do
      search "$system"
      run 0 revive p.yaml kill a
      says 'can run again once a provider has acted'
      says 'assumes: *the provider needs 30 min to attend to search'
      lacks 'force a quorum'
      lacks fence
      run 0 whatif p.yaml kill a
      says 'ask the provider to recover it'
    done
    search opensearch
    run 0 revive p.yaml kill a
    says 'force a quorum'
    lacks provider

- name: hook-never-offers-to-bury-a-regression
  why: A baseline is for findings that the repository had before.
  needs: [git]
  shell: |
    repository
    bad old.yaml
    workload StatefulSet etcd 3 etcd >app.yaml
    commit
    export PRE_COMMIT=1
    run 1 check old.yaml
    says write-baseline
    run 1 check --kubernetes --fail-on=warning app.yaml
    says write-baseline
    bad p.yaml
    run 1 check old.yaml p.yaml
    lacks write-baseline
    workload StatefulSet etcd 2 etcd >app.yaml
    run 1 check --kubernetes --fail-on=warning app.yaml
    lacks write-baseline
    git checkout -q .
    run 0 check --write-baseline known.yaml old.yaml
    echo 'baseline: known.yaml' >.faultline.yaml
    commit
    bad new.yaml
    git add new.yaml
    GIT_INDEX_FILE=.git/index run 1 check new.yaml
    lacks write-baseline

- name: accepted-doubts-pass
  why: '"can''t tell" is for doubts that nobody has accepted, and then it counts these first.'
  needs: [git]
  files:
    p.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2], b: [b1], c: [c1], unknown: [x1]}
      services:
        crowded: {system: etcd, replicas: [a1, a2, b1], survive: [zone]}
        vague: {system: etcd, replicas: [a1, b1, x1], survive: [zone]}
  shell: |
    run 0 check --write-baseline all.yaml p.yaml
    run 0 check --baseline all.yaml p.yaml
    says '^passed anyway: 1 of 2 requirements is missed (1 is in doubt'
    PRE_COMMIT=1 run 0 check --baseline all.yaml p.yaml
    lacks requirement
    grep -v 'service: vague' all.yaml >errors.yaml
    run 1 check --baseline errors.yaml p.yaml
    says '^failed: 1 of 2 requirements is in doubt (vague); 1 warning'
    run 0 check --fail-on error --baseline errors.yaml p.yaml
    says "^can't tell: 1 of 2 requirements is in doubt (vague); 1 is missed"
