faultline: 1
title: Five ways to replicate
about: >-
  Backup, primary and standby, multi-master, two-phase commit (2PC) and consensus (Paxos, Raft) face the
  same failure. Many expect two-phase commit to be the most available, because it is the most careful.
  It is modeled as a write that needs every copy; locks of open transactions are not. Afterwards kill
  the north instead.

levels: [site]
topology: {east: {}, west: {}, north: {}}
domains:
  root: {rtt: 20ms}

systems:
  two-phase-commit: {leader: none, write: all, read: 1}

services:
  backup: {system: backup, replicas: [east, west]}
  standby: {system: primary-standby, replicas: [east, west]}
  multi-master: {system: multi-master, replicas: [east, west, north]}
  two-phase: {system: two-phase-commit, replicas: [east, west, north]}
  consensus: {system: consensus, replicas: [east, west, north]}

lesson:
  - say: >-
      Five ways to keep copies. The first three confirm a write at once. A backup copies it at night. A
      standby copies it a second later, and an operator can promote it. Multi-master also copies later,
      but every site accepts writes.
  - say: >-
      The last two wait before they confirm. Two-phase commit (2PC) waits until every site has agreed.
      Consensus, such as Paxos or Raft, waits for a majority. The wait costs a round trip, and 2PC
      needs a second one to commit.
    questions: [latency]
  - say: >-
      The east is flooded for weeks. A restore takes 4 h, and the operator needs 30 min.
      Multi-master moves the clients of the east to another site in 10 s. Consensus elects a leader
      in 2 s. Answer for the clients that wait longest.
    ask: kill east
    questions: [rpo, rto]
  - say: >-
      Those that didn't wait can lose what they hadn't copied yet. 2PC loses nothing, but it needs every
      site, so each new site makes it less available.
  - say: >-
      Only consensus loses nothing and recovers by itself. Multi-master pauses only for the clients
      of the east. The standby waits for an operator, and the backup for a restore.
  - say: An operator promotes the standby. Its last second of writes is now lost for good.
    do: accept standby
  - say: >-
      No way is best. Consensus needs three sites and a round trip for each write. Multi-master must
      merge conflicts. And you still need a backup, because replicas also copy your mistakes.
