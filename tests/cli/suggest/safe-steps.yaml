- name: move-leader
  why: "Stopping the primary and resetting the sentinels leaves no primary. Hand over first, or move something else."
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: redis-sentinel, replicas: [n1, n2], needs: [s], appendonly: yes, apart_from: {ci: host}}
      s: {system: redis-sentinels, replicas: [n1, n2, n3]}
      ci: {system: stateless, replicas: [n1]}
  run: ["check", "FILE", "--quiet", "--verbose"]
  text: ['(?is)\A(?!.*move db from n1)|hand(s|ing)? ?over|switch ?over|fail ?over|promote']
  mentions: |
    db n1 ci | db n1 ci n1 | db n1 n4
  exit: 1

- name: move-unsaid
  why: "A fix that changes the system omits the steps of its move, and commits hang."
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      db: {system: postgres-streaming, replicas: [n1, n2], survive: [zone], rpo: 0, rto: 1h}
  run: ["check", "FILE", "--quiet", "--verbose"]
  text: ['(?is)\A(?!.*move db from)|ca(ught|tch(es)?) up|retire|old (one|server|member|standby)']
  mentions: |
    db | db | rto 1h | rpo 0 | db n2 n3 | db | 1 | db n3 | db n1
  exit: 1

- name: old-addresses
  why: "Patroni must be told about the new members of etcd."
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: patroni, replicas: [n1, n2], needs: [etcd], survive: [zone], rpo: 1m}
      etcd: {system: etcd, replicas: [n1]}
  run: ["check", "FILE", "--quiet", "--verbose"]
  text: ['(?i)client|endpoint|address|etcd3?\.hosts|connect(ion)? string']
  mentions: |
    db | n1 | n3 | n4 | db
  exit: 1

- name: zk-standalone
  why: "Nothing can follow a standalone ZooKeeper."
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: zookeeper, replicas: [n1], survive: [zone]}
  run: ["check", "FILE", "--quiet"]
  text: ['(?i)standalone|restart']
  mentions: |
    db | db | n1 | db n2 | db n3
  exit: 1

- name: lowered-again
  why: "The printed step makes commits wait for every surviving standby."
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: postgres-sync, copies: 3, replicas: [n1, n2, n3]}
  run: ["whatif", "FILE", "kill", "c", "then", "promote", "db", "then", "kill", "b"]
  text: ['(?i)\Aoutage|assumes:.*(lower|quorum)|can.t tell']
  mentions: |
    3 | 1 1 | 60s | 1 | 2
  exit: 0

- name: suggest-omits-dependent
  why: "suggest must name a service whose miss outlasts all of its advice"
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {us: [a, b], eu: [c]}
    services:
      db: {system: rds-multi-az, replicas: [a, b], survive: [zone], rto: 30s}
      web: {system: stateless, replicas: [a, c], needs: [db], survive: [region]}
  run: ["suggest", "FILE"]
  text: ['\bweb\b']
  mentions: |
    db | 1 db db | web | 2 db db | db 2min | 2m db
  exit: 0

- name: advice-leaks-internals
  why: "Advice must not print a generated domain name or a key without a value"
  yaml: |
    faultline: 1
    levels: [region]
    topology: [east, west]
    services:
      db: {system: postgres-streaming, replicas: [east, west], lag: 5s, survive: [region]}
  run: ["check", "FILE"]
  exit: 1
  not_text: ['new-domain-\d', '''\w+: ''']
  mentions: |
    db | db 5s | 5s | db | 35m 5s db

- name: acceptance-still-fails
  why: "An edit offered to accept a risk must clear that finding"
  yaml: |
    faultline: 1
    levels: [region]
    topology: [a, b]
    services:
      db: {system: single, replicas: [a, {at: b, role: backup}], survive: {writes: [region]}, rpo: 5s, rto: 2m}
  run: ["check", "FILE"]
  exit: 1
  not_text: ['accept the risk[^\n]*\n(?:[^\n]*(?:cost|why):[^\n]*\n)*[^\n]*even then: ''db'' stops']
  mentions: |
    db | db 4h 35min | db 24h | 24h | rto 2min 5min 30min restore 4h | restore | rpo 5s | db

- name: copies-in-a-section
  why: "More zones don't help a single copy. The flat key gets the right fix."
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: ceph, replicated: {size: 1}, replicas: [a, b, c], survive: [zone]}
  run: ["check", "FILE"]
  exit: 1
  text: ['(fix|would need):.*\b([23]|two|three)\b']
  not_text: ['more zones for']
  mentions: |
    db | db | 3 db

- name: write-offered-in-vain
  why: "--write saves no new machine, so a plan with nothing else must not offer it. Choosing a listed machine is right, too."
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      locks: {system: etcd, replicas: [n1, n2, n3], anti_affinity: rack}
      db: {system: postgres, replicas: [n4]}
  run: ["suggest", "FILE"]
  exit: 0
  not_text: ['(?s)fix:[^\n]*new machine.*--write saves the plan']
  mentions: |
    1 | locks n2 r3 | locks 2 r1

- name: step-order
  why: "synchronous commit before the first standby blocks every commit"
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: postgres-streaming, replicas: [a1], survive: [zone], rpo: 0s, rto: 1h}
  run: ["suggest", "FILE"]
  exit: 0
  text: ['[bc][12]']
  not_text: ['(?s)\A(?:(?!\b[bc][12]\b).)*(postgres-sync|synchronous_standby_names)']
  mentions: |
    2 | db b1 | db | 1 | db | db b1 | db a1

- name: moving-one-shard-keeps-its-node
  why: Retiring the old node would also move its other shards, which the plan leaves there.
  shell: |
    for system in elasticsearch cockroachdb hdfs tikv rabbitmq-quorum; do
      design "db: {system: $system, anti_affinity: az, shards: {x: [a1, a2, b1], y: [a1, b1, c1], z: [a2, b1, c1]}}" >p.yaml
      run 0 suggest p.yaml
      says 'move x of db'
      says_once 'how: '
      says 'how: .*add the new copy'
      says 'see: '
    done

- name: move-reads-from-top-to-bottom
  why: Clients can't use a member before it has joined, and the old one hands over before it goes.
  files:
    mongodb.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1], c: [c1]}
      services: {db: {system: mongodb, replicas: [a1, a2, b1], anti_affinity: zone}}
    patroni.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1], c: [c1]}
      services: {db: {system: patroni, replicas: [a1, a2, b1], anti_affinity: zone}}
    zookeeper.yaml: |
      faultline: 1
      levels: [zone, host]
      topology: {a: [a1, a2], b: [b1], c: [c1]}
      services: {db: {system: zookeeper, replicas: [a1, a2, b1], anti_affinity: zone}}
  steps:
    - run: check mongodb.yaml --quiet --verbose
      exit: 1
      text: ['setDefaultRWConcern.*rs\.add\(\).*\n.*give clients.*\n.*rs\.stepDown\(\)\n.*then rs\.remove\(\)']
    - run: check patroni.yaml --quiet --verbose
      exit: 1
      text: ['start Patroni there.*\n.*give clients.*\n.*patronictl switchover\n.*then stop the old member']
    - run: check zookeeper.yaml --quiet --verbose
      exit: 1
      text: ['start the new server .* wait until it follows\n.*give clients.*\n.*then run reconfig -add']
