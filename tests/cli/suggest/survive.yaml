# `suggest --survive` adds a requirement where edits meet it, and lists what the other services lack.

- name: survive-adds-what-edits-meet
  why: Only harmed services get the requirement, and only if they then pass. Nothing moves for the others.
  yaml: &first |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3, a4, a5, a6], b: [b1, b2, b3], c: [c1, c2, c3, c4]}
    services:
      kv: {system: etcd, replicas: [a1, a2, b1]}
      fine: {system: stateless, replicas: [b2, c2]}
      files: {system: single, replicas: [a3]}
      app: {system: stateless, replicas: [b2, c2], needs: [kv]}
      wiki: {system: stateless, replicas: [a4, a5], needs: [files]}
      batch: {system: single, replicas: [a6], survive: none}
  steps:
    - run: suggest FILE --survive zone
      exit: 0
      text: ["^partly fixable: 1 edit helps, but 2 services need more", "move kv from a. to c",
             "require: +add 'zone' to the 'survive' of kv and app", "left out: +files and wiki lack a replicated system for files"]
      not_text: [fine, batch, move wiki]
    - run: suggest FILE --survive zone --format json
      text: ['"service": "kv", "failure": "zone", "added": true', '"service": "files", "failure": "zone", "added": false, "lacks": "a replicated']
    - run: suggest FILE --survive zone --format patch
      text: ["this format omits: add 'zone'", '(?m)^\+  kv: .*c\d']
    - run: suggest FILE --survive zone --write
      exit: 0
      text: ["^partly saved: 1 edit", "added 'zone' to the 'survive' of kv and app", "files and wiki lack"]
    - shell: |
        run 0 check case.yaml
        [ "$(grep -c 'survive: \[zone\]' case.yaml)" = 2 ]
        grep -F 'wiki: {system: stateless, replicas: [a4, a5], needs: [files]}' case.yaml
        cp case.yaml once.yaml
        run 0 suggest case.yaml --survive zone --write
        cmp case.yaml once.yaml

- name: survive-for-one-service
  why: The plan is for the service and what it needs.
  yaml: *first
  steps:
    - {run: suggest FILE --survive zone -s app, exit: 0, text: ["^fixable", "'survive' of kv and app"], not_text: [files]}
    - {run: suggest FILE --survive zone -s fine, exit: 0, text: ["^nothing to move: that failure harms no service"]}

- name: survive-never-guesses-or-accepts
  why: A doubt, a risk to accept and a new machine are the user's to settle.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [k1, etcd1, etcd2, r1], b: [k2, etcd3, r2], c: [k3, bastion]}
    services:
      log: {system: kafka, min.insync.replicas: 2, replicas: [k1, k2, k3]}
      kv: {system: etcd, replicas: [etcd1, etcd2, etcd3]}
      cache: {system: redis, replicas: [r1, r2]}
  steps:
    - shell: cp case.yaml before.yaml
    - run: suggest FILE --survive zone --write
      exit: 0
      text: ["^nothing saved", "log lacks an answer: .*topics", "kv lacks a new machine for kv in c", "cache lacks"]
    - shell: cmp case.yaml before.yaml

- name: survive-keeps-what-the-key-has
  why: Comments, other targets and limits inside `survive` stay, in each way to write it.
  shell: |
    becomes() { # OLD NEW
      head='faultline: 1\nlevels: [zone, node]\ntopology: {a: [a1, a2], b: [b1], c: [c1]}\nservices:\n  kv:\n    system: etcd\n    replicas: [a1, a2, b1]\n'
      printf "$head    survive:$1\n" >f.yaml
      run 0 suggest f.yaml --survive zone --write
      run 0 check f.yaml
      diff <(sed -n '/^    survive:/,$p' f.yaml) <(printf "    survive:$2\n")
    }
    becomes ' node' ' [node, zone]'
    becomes ' []' ' [zone]'
    becomes '\n      - node  # since May' '\n      - node  # since May\n      - zone'
    becomes ' {data: [node], min_replicas: 2}' ' {writes: [zone], reads: [zone], data: [node, zone], min_replicas: 2}'
    becomes '\n      writes: node  # one\n      load: none' '\n      reads: [zone]\n      data: [zone]\n      writes: [node, zone]  # one\n      load: none'

- name: survive-through-anchors-and-ranges
  why: A service that would inherit the requirement and miss it must keep its ancestor from getting it.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1], c: [c1]}
    services:
      kv: &kv {system: etcd, replicas: [a1, a2, b1]}
      files: {<<: *kv, system: single, replicas: [a3]}
  steps:
    - {run: suggest FILE --survive zone --write, exit: 0, text: ["kv.* lacks? "]}
    - {run: check FILE, exit: 0}

- name: survive-takes-failures-and-refuses-others
  yaml: *first
  steps:
    - {run: [suggest, FILE, --survive, "2  node", -s, kv], exit: 0, text: ["add '2 node' to the 'survive' of kv"]}
    - {run: suggest FILE --survive zome, exit: 2, text: ["did you mean 'zone'"]}
    - {run: [suggest, FILE, --survive, "zone], x: ["], exit: 2, text: [level]}
    - {run: [suggest, FILE, --survive, "zone +"], exit: 2, text: ["can't add 'zone \\+'"]}
    - {run: [suggest, FILE, --survive, ""], exit: 2, text: [--survive]}
    - {run: [suggest, FILE, --survive, zone, --after, kill a], exit: 2, text: ["can't be combined"]}

- name: no-fix-hides-a-coordinator-that-breaks-a-requirement
  why: In two regions, Patroni's store can't survive either. Without naming it, the fix would only bring a doubt.
  yaml: |
    faultline: 1
    levels: [region, zone, host]
    topology: {east: {a: [a1, a2], b: [b1, b2], c: [c1]}, west: {d: [d1]}}
    services:
      etcd: {system: etcd, replicas: [a1, b1, c1]}
      db: {system: postgres-streaming, replicas: [a2, d1], lag: 5s, survive: [region], rpo: 1m, rto: 1h}
      app: {system: stateless, replicas: [a1, b2], needs: [db], survive: [zone]}
  run: suggest FILE
  exit: 0
  text: [app]
  not_text: ["can't tell whether 'db' survives"]

- name: survive-gives-up-the-hopeless-service-first
  why: "No edit meets the `rto` of managers, but its new replicas still let store survive."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      managers: {system: opensearch-managers, replicas: [a2], rto: 10s}
      store: {system: stretch-cluster, replicas: [b1, a2], needs: {managers: down}}
      metrics: {system: prometheus, replicas: [a2, b2, c1, c2]}
  run: suggest FILE --survive zone
  exit: 0
  text: ["require: +add 'zone' to the 'survive' of store", "left out: +managers lacks"]

- name: survive-is-added-beside-a-missed-requirement
  why: "The new failure has a result of its own, whatever happens in the file's other ones."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: raft, replicas: [a1, a2, b1], survive: [3 node]}
  run: suggest FILE --survive zone
  exit: 0
  text: ["require: +add 'zone' to the 'survive' of db"]
  not_text: ["left out"]

- name: survive-headline-counts-a-service-that-is-left-out
  why: "An edit fixes the service's own finding, but not the new failure."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: mysql-semisync, replicas: [c1], rpo: 0s}
  run: suggest FILE --survive zone
  exit: 0
  text: ["^partly fixable: .* 1 service needs more"]

- name: survive-names-a-doubt-of-a-dependency-once
  why: "Both services lack the same answer."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      s0: {system: cassandra, replicas: [c1, a1, b2, a2]}
      s1: {system: rabbitmq-quorum, replicas: [a2, b1, b2, c1, c2], survive: [node], rto: 4h, needs: {s0: {in: zone}}}
  run: suggest FILE --survive zone
  exit: 0
  text: ["s0 and s1 lack an answer"]

- name: survive-asks-to-confirm-a-backup-interval
  why: "No edit makes a backup run more often."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: single, replicas: [a1, {at: b1, role: backup}], rto: 9h, rpo: 1h}
  run: suggest FILE --survive zone
  exit: 0
  text: ["db lacks your confirmation that its backup is really taken that often", "set 'every: 1h' for db"]

- name: costs-of-a-move-precede-its-steps
  why: "ZooKeeper's instructions fill a small pane, and Enter makes the failure on the screen an outage."
  yaml: |
    faultline: 1
    levels: [az, dc, rack]
    topology: {a: {dc1: [r1, r2]}, b: {dc2: [r3], dc3: [r4]}}
    services:
      zk: {system: zookeeper, replicas: [r1, r2, r4], anti_affinity: dc}
  run: render FILE kill b --keys S --size 80x20
  exit: 0
  text: ['cost: +zk then stops if az b fails\s+fix: +move zk']

- name: costs-of-a-setting-precede-its-steps
  why: "The pane says a cost once, and before the instructions."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: patroni, replicas: [a1, b1], needs: [etcd], survive: [zone]}
      etcd: {system: etcd, replicas: [a2, b2, c2]}
  run: render FILE --keys S --size 80x24
  exit: 0
  text: ['(?s)cost: +commits wait for a standby.*fix: +set']
  not_text: ['(?s)cost:.*cost:']

- name: costs-of-a-survival-fix-precede-its-steps
  why: "The plan for the failure on the screen has the same order."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: patroni, replicas: [a1, b1], needs: [etcd]}
      etcd: {system: etcd, replicas: [a2, b2, c2]}
  run: render FILE kill a --keys Sj --size 80x24
  exit: 0
  text: ['cost: +commits wait for a standby\s+fix: +set']
  not_text: ['(?s)cost:.*cost:']
