# Recovery plans keep the best data that survives, and fit their failure.

- name: synchronous-survivor-before-backup
  why: The standby has every write.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: postgres-sync, replicas: [a1, b1, {at: c1, role: backup, every: 1h}], survive: [zone], rpo: 2h, rto: 8h}
  steps:
    - run: revive FILE kill a
      exit: 0
      text: ['promote s on b1 +nothing']
      not_text: ['restore s']

- name: restore-names-the-survivor
  why: The survivor comes first, and the restore that the objectives count is the alternative.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: etcd, replicas: [b1, a1, a2, {at: c1, role: backup, every: 1h}], survive: [zone], rpo: 2h, rto: 8h}
  steps:
    - run: revive FILE kill a
      exit: 0
      text: ['save the data on b1', 'force a quorum of s on b1', 'instead: +restore the backup']
    - run: revive FILE kill a --format json
      exit: 0
      text: ['(?s)"save": \["/b/b1"\].*"alternatives".*"restore"']
    - run: whatif FILE kill a
      exit: 0
      text: ['(?s)force a quorum on b1.*restore the backup']

- name: complete-minority-before-backup
  why: Both voters had each write. The restore that check counts is still shown.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: raft, replicas: [a1, b1, {at: c1, role: backup, every: 1h}], survive: [zone], rpo: 2h, rto: 8h}
  steps:
    - run: revive FILE kill a
      exit: 0
      text: ['1 +force a quorum', 'instead: +restore the backup']
      not_text: ['missed']

- name: resume-and-cold-start-count
  why: A recovery by hand includes both times.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      p: {system: postgres-streaming, resume: 3h, replicas: [a1, b1], survive: [zone], rpo: 1m, rto: 1h}
      q: {system: single, cold_start: 5h, replicas: [a1, {at: c1, role: backup, every: 1h}], survive: [zone], rpo: 2h, rto: 8h}
  steps:
    - run: check FILE
      exit: 1
      text: ['FL302. ''p''', 'FL302. ''q''']

- name: promote-a-named-replica
  why: The named standby leads, with its own lag. One that is down cannot be promoted.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: postgres-streaming, replicas: [a1, b1, {at: c1, lag: 1h}], lag: 1s}
  steps:
    - run: whatif FILE kill a then promote s on b1
      exit: 0
      text: ['LOST up to 1 s']
    - run: whatif FILE kill a then promote s on c1
      exit: 0
      text: ['LOST up to 1 h']
    - run: whatif FILE kill a c then promote s on c1
      exit: 0
      text: ['no primary']

- name: standby-cluster-fails-over-locally
  why: Patroni replaces its leader in each site. Only a person changes the site.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: patroni-standby-cluster, replicas: [a1, a2, b1, b2], survive: [zone, node], rpo: 1m, rto: 1h}
  steps:
    - run: check FILE --fail-on warning
      exit: 0
      text: ['consensus store in each site']
    - run: whatif FILE kill a1
      exit: 0
      text: ['pauses: +40 s']
    - run: whatif FILE kill a then promote s then kill b1
      exit: 0
      text: ['pauses: +40 s']
    - run: revive FILE kill a
      exit: 0
      text: ['fence a,', 'standby_cluster=null', 'host: "HOSTS"']

- name: order-of-stopping-with-shared-etcd
  why: A member that waits for etcd can win the race against a fresher one.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      db: {system: patroni, replicas: [a1, b1, c1], needs: [etcd]}
      etcd: {system: etcd, replicas: [a1, b1, c1]}
  steps:
    - run: whatif FILE drain a1 b1 c1 then heal
      exit: 0
      text: ['its coordinator, then the last leader']
    - run: whatif FILE drain a1 then drain b1 then drain c1 then heal a1 then heal b1
      exit: 0
      text: ['its coordinator, then the last leader']

- name: moves-need-a-quorum
  why: etcd changes its members only with a majority.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: etcd, replicas: [a1, a2, b1], anti_affinity: zone, survive: [zone]}
  steps:
    - run: suggest FILE --after 'kill a'
      exit: [0, 1]
      text: ['bring back its quorum']
    - run: suggest FILE --verbose
      exit: [0, 1]
      text: ['etcdctl member']
      not_text: ['bring back']

- name: restore-on-a-site-without-machines
  why: The plan restores where check does. The site can be a bucket, so somebody has to provide the machine.
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {main: [n1], dr: []}
    services:
      app: {system: stateless, replicas: [n1, {at: dr, role: backup}], restore: 45m, survive: [site], rto: 2h}
  steps:
    - run: revive FILE kill main
      exit: 0
      text: ['restore app on a new machine']

- name: replica-out-of-sync-in-an-export
  why: The export doesn't say since when it is behind, so an unclean election can lose writes.
  files:
    topics.txt: |
      Topic: t	PartitionCount: 2	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: t	Partition: 0	Leader: none	Replicas: 1,2,3	Isr: 2
      	Topic: t	Partition: 1	Leader: 3	Replicas: 3,4,5	Isr: 3,4,5
  run: revive topics.txt
  exit: 0
  text: [may lose writes, bring back broker-2]
  not_text: ['promote.* nothing', failed loses more]

- name: standby-leader-joins-its-primary
  why: The system identifier shows that both clusters have one database, whichever output comes first.
  files:
    both.txt: |
      + Cluster: pg (7000000000000000001) ---+---+
      | Member | Host | Role | State | TL | Lag in MB | Tags |
      +---+---+---+---+---+---+---+
      | a1 | 192.0.2.1 | Leader | running | 2 |  | clonefrom: true |
      | a2 | 192.0.2.2 | Sync Standby | streaming | 2 | 0 | clonefrom: true |
      +---+---+---+---+---+---+---+
      + Cluster: pg (7000000000000000001) ---+
      | Member | Host | Role | State | TL | Lag in MB |
      +---+---+---+---+---+---+
      | b1 | 192.0.2.3 | Standby Leader | streaming | 2 |  |
      +---+---+---+---+---+---+
    first.txt: |
      + Cluster: pg (7000000000000000001) ---+---+
      | Member | Host | Role | State | TL | Lag in MB |
      +---+---+---+---+---+---+---+
      | a1 | 192.0.2.1 | Leader | running | 2 |  |
      | a2 | 192.0.2.2 | Replica | streaming | 2 | 0 |
      +---+---+---+---+---+---+---+
    second.txt: |
      + Cluster: dr (7000000000000000001) ---+
      | Member | Host | Role | State | TL | Lag in MB |
      +---+---+---+---+---+---+
      | b1 | 192.0.2.3 | Standby Leader | streaming | 2 |  |
      +---+---+---+---+---+---+
  steps:
    - run: whatif both.txt kill a1 a2
      exit: 0
      text: [may lose up to 1 s, promote b1]
    - run: whatif second.txt first.txt kill a1 a2
      exit: 0
      text: [promote b1]
      not_text: [warning]
    - run: whatif second.txt first.txt kill a1
      exit: 0
      text: ['pauses: +40 s']
