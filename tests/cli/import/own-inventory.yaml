# A placement takes its machines from a table, and errors blame only what is wrong.

- name: from-takes-a-file-name
  why: A file's name, or a list of them, is short for a mapping with 'file'.
  files:
    machines.csv: "dc,host,vm\nfra,pve1,db1\nfra,pve1,db2\nams,pve2,db3\n"
    members.csv: "group,replicas\ndb,db1|db2|db3\n"
    a.yaml: |
      faultline: 1
      levels: [dc, host, vm]
      topology: {from: machines.csv}
      services:
        db: {system: etcd, replicas: {from: [members.csv]}, survive: [host]}
        kv: {system: etcd, shards: {from: members.csv}, survive: [host]}
  run: check a.yaml --format json
  exit: 1
  text: ['"FL201"[^\n]*"service": "db"[^\n]*stops if pve1', '"FL201"[^\n]*"service": "kv"[^\n]*stops if pve1']

- name: from-matches-headings-to-levels
  why: >-
    The file's levels decide, wherever it has them. Alone, the table would get a region, call its zones az, and skip its clusters.
  files:
    machines.csv: "Name,Cluster,Zone,Power Feed\ndb1,c1,us-east-1a,f1\ndb2,c1,us-east-1a,f2\ndb3,c3,us-east-1c,f3\n"
    short.csv: "zone,node\na,db1\nb,db2\nc,db3\n"
  steps:
    - shell: |
        write() { printf 'faultline: 1\n%s\n%s\nservices: {db: {system: etcd, replicas: [db1, db2, db3], survive: [%s]}}\n' "$2" "$3" "$4" > "$1"; }
        write same.yaml 'levels: [zone, node]' 'topology: {from: short.csv}' zone
        write after.yaml 'topology: {from: machines.csv}' 'levels: [az, cluster, node]' cluster
        write feed.yaml 'levels: [zone, power_feed, node]' 'topology: {from: machines.csv}' power_feed
        write mapped.yaml 'levels: [zone, cell, node]' 'topology: {from: {file: machines.csv, levels: {cell: Cluster}}}' cell
        write lacking.yaml 'levels: [zone, rack, node]' 'topology: {from: machines.csv}' rack
    - run: check same.yaml --fail-on warning
      exit: 0
    - run: check after.yaml
      exit: 1
      text: [stops if c1 fails]
    - run: check feed.yaml
      exit: 0
      text: ["columns that 'levels' doesn't list are skipped: Cluster"]
    - run: check mapped.yaml
      exit: 1
      text: [stops if c1 fails]
    - run: check lacking.yaml
      exit: 1
      text: ["the exports use the levels zone and node, not zone, rack and node"]

- name: from-without-its-file-is-one-error
  why: The machines are missing because the table is.
  yaml: |
    faultline: 1
    topology: {from: machines.csv}
    services: {db: {system: etcd, replicas: [db1, db2, db3]}}
  run: check FILE
  exit: 1
  text: [FL080, "failed: 1 error"]

- name: unknown-system-is-one-error
  why: Nobody knows the keys of an unknown system, and its hosts have a job although it isn't checked.
  yaml: |
    faultline: 1
    levels: [host, vm]
    topology: {h1: [web1], h2: [db1], h3: [app1]}
    services:
      web: {system: stateless, replicas: [web1], survive: [host]}
      db: {system: inhouse-db, quorum: 3, sync_mode: full, replicas: [db1]}
      app: {system: stateless, replicas: [app1], needs: [db]}
  run: check FILE
  exit: 1
  text: [FL050, "'web' stops if h1 fails", new]
  not_text: [FL020, lists nothing on it, 'web on (db1|app1)']

- name: unread-text-is-called-that
  why: The first lists its voters, and the others were never YAML.
  files:
    vault.txt: "Healthy:              true\nFailure Tolerance:    1\nLeader:               k1\nVoters:\n   k1\n   k2\n   k3\n"
    nats.txt: "Cluster Information:\n\n      Name: nats\n    Leader: n1\n   Replica: n0, current, seen 0.00s ago\n"
    other.txt: "Members:\n\n      Name: a\n    Leader: b\n"
  steps:
    - run: check vault.txt
      exit: 1
      text: ["can't read autopilot's state as text: run 'vault operator raft autopilot state -format=json'"]
    - run: check nats.txt
      exit: 1
      text: ["can't read what the nats tool prints: run curl .*/jsz"]
    - run: check other.txt
      exit: 1
      text: ["can't read this text"]
      not_text: [indented]

- name: two-headings-for-one-level-are-two-levels
  why: Both headings mean a datacenter. d1 and d2 are on one site, so they fail together.
  files:
    machines.csv: "region,site,dc,node\neu,s1,d1,n1\neu,s1,d2,n2\neu,s2,d3,n3\n"
  run: import machines.csv
  exit: 0
  text: ['levels: \[region, site, dc, node\]']
  not_text: [two locations]

- name: from-takes-addresses-from-other-columns
  why: >-
    The second table only knows the machines by their addresses, which stay other names for them. The hypervisors are no level
    of this file, so the note lists them.
  files:
    machines.csv: "rack,hypervisor,vm,ip\nr1,h1,db1,10.0.0.1\nr2,h2,db2,10.0.0.2\nr3,h3,db3,10.0.0.3\n"
    zones.csv: "zone,node\na,10.0.0.1\na,10.0.0.2\nb,10.0.0.3\n"
  yaml: |
    faultline: 1
    levels: [zone, rack, vm]
    topology: {from: [machines.csv, zones.csv]}
    services: {db: {system: etcd, replicas: [db1, db2, db3]}}
  steps:
    - run: whatif FILE kill a --format json
      groups: [{service: db, name: db, replicas: 3, live: 1}]
    - run: check FILE
      exit: 0
      text: ["doesn't list are skipped: hypervisor, ip\\b"]

- name: from-keeps-the-machines-of-a-table-of-replicas
  why: Its column 'node' says where each replica is, so the last level's heading doesn't choose another one.
  files:
    replicas.csv: "group,zone,rack,node,asset\ndb,a,r1,db1,x1\ndb,b,r2,db2,x2\ndb,c,r3,db3,x3\n"
  yaml: |
    faultline: 1
    levels: [zone, asset]
    topology: {from: replicas.csv}
    services: {db: {system: etcd, replicas: [db1, db2, db3]}}
  run: whatif FILE kill a --format json
  groups: [{service: db, name: db, replicas: 3, live: 2}]

- name: from-reports-each-error-once
  why: A file is read twice if the table alone doesn't give its levels. A 'from' that names no file has one mistake.
  files:
    machines.csv: "zone,rack,node\na,r1,db1\nb,r2,db2\n"
    twice.yaml: |
      faultline: 1
      tilte: shop
      levels: [zone, node]
      topology: {from: machines.csv}
    empty.yaml: |
      faultline: 1
      topology:
        from:
    other.yaml: |
      faultline: 1
      topology: {from: {kind: csv}}
    none.yaml: |
      faultline: 1
      topology: {from: {file: []}}
    cut.yaml: |
      faultline: 1
      topology:
        from: {kind: csv
    lost.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {from: lost.csv}
  steps:
    - {run: check twice.yaml, exit: 1, text: [tilte, 'failed: 1 error']}
    - {run: check empty.yaml, exit: 1, text: ["'from' requires 'file'"]}
    - {run: check other.yaml, exit: 1, text: ["'from' requires 'file'"]}
    - {run: check none.yaml, exit: 1, text: [no machines, 'failed: 1 error']}
    - {run: check cut.yaml, exit: 1, text: [FL001, 'failed: 1 error']}
    - {run: check lost.yaml, exit: 1, text: [FL080, 'failed: 1 error']}

- name: shard-can-be-called-from
  why: Under 'shards', a list is the replicas of a shard.
  yaml: |
    faultline: 1
    topology: [n1, n2, n3]
    services: {db: {system: etcd, shards: {from: [n1, n2, n3]}}}
  run: whatif FILE kill n1 --format json
  groups: [{service: db, name: from, replicas: 3, live: 2}]

- name: other-text-is-only-called-that-for-its-syntax
  why: The first is YAML, so its error stays. The second is meant as a placement.
  files:
    valid.txt: "members: [a, b]\n"
    ours.txt: "topology:\n\n      a: [n1]\n    b: [n2]\n"
  steps:
    - {run: check valid.txt, exit: 1, text: [neither a placement file nor a known export], not_text: ["can't read this text"]}
    - {run: check ours.txt, exit: 1, text: [indented], not_text: ["can't read this text"]}

- name: from-finds-the-machines-by-the-last-level
  why: Alone, the table has no heading that means a machine.
  files:
    machines.csv: "zone,box\na,db1\na,db2\nb,db3\n"
  yaml: |
    faultline: 1
    levels: [zone, box]
    topology: {from: machines.csv}
    services: {db: {system: etcd, replicas: [db1, db2, db3]}}
  run: whatif FILE kill a --format json
  groups: [{service: db, name: db, replicas: 3, live: 1}]
