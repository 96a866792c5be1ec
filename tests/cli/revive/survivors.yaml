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
