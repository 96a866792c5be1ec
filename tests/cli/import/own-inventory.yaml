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
