# What commands say about the basic patterns. tests/unit/engine/test_small_designs.c has their laws.

- name: witness-beside-the-primary
  why: One vote of three promotes nobody, but a person can.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: primary-standby, failover: auto, fencing: quorum, may_lose: 1m, survive: [zone], replicas: [a1, b1, {at: a2, role: witness}]}
  steps:
    - run: check FILE --fail-on warning
      exit: 1
      text: ['needs 2 of the 3 votes', 'from a2 to c1']
    - run: whatif FILE kill a
      exit: 0
      text: ['1 up, needs 2', 'promote b1']
    - run: whatif FILE kill a then promote s
      exit: 0
      text: ['no spare +LOST up to 1 s']

- name: witness-in-a-third-zone
  why: The side with the witness goes on, and the primary keeps its role while it reaches the witness.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: primary-standby, failover: auto, fencing: quorum, may_lose: 1m, survive: [zone], replicas: [a1, b1, {at: c1, role: witness}]}
  steps:
    - run: check FILE --fail-on warning
      exit: 0
      text: ['passed']
    - run: whatif FILE isolate a
      exit: 0
      text: ['2 on side 2, needs 2']
      not_text: ['SPLIT|larger side']
    - run: whatif FILE cut a b
      exit: 0
      text: ['safe']
      not_text: ['SPLIT|larger side']

- name: witness-without-fencing
  why: The witness stops no primary.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: primary-standby, failover: auto, may_lose: 1m, survive: [zone], replicas: [a1, b1, {at: c1, role: witness}]}
  steps:
    - run: whatif FILE isolate a
      exit: 0
      text: ['SPLIT BRAIN']
    - run: whatif FILE kill b c
      exit: 0
      text: ['primary up  ']
    - run: whatif FILE kill a c --verbose
      exit: 0
      text: ['automatic failover needs 2']

- name: local-election-and-manual-site
  why: A cluster with its own majority still elects, and a person still promotes the other site.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: active-passive, write: majority, ack: majority, roles: [voter, voter, voter, standby], replicas: [a1, a2, a3, b1, b2, b3]}
  steps:
    - run: whatif FILE kill a1
      exit: 0
      text: ['2 up, needs 2']
    - run: whatif FILE kill a
      exit: 0
      text: ['promote b1']

- name: raft-standby-is-no-vote
  why: A change of members needs the old majority (Raft paper, section 6).
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: raft, replicas: [a1, a2, b1, {at: c1, role: standby}]}
  steps:
    - run: can FILE drain a
      exit: 1
      text: ['1 voter up, needs 2']

- name: sync-standby-waits-for-a-person
  why: Nothing is lost, but nothing takes over by itself.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: sync-standby, replicas: [a1, b1], survive: [zone], rto: 1h}
  steps:
    - run: check FILE --fail-on warning
      exit: 0
      text: ['by hand', 'goes on alone']
    - run: can FILE kill a
      exit: 1
      text: ['promote']
    - run: whatif FILE kill b then kill a then heal b
      exit: 0
      text: ['may lose']

- name: strict-sync-standby-runs-alone
  why: Running alone is planned, and ends when the standby is back.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: sync-standby, without_standby: stop, replicas: [a1, b1], survive: [zone], rpo: 0s, rto: 1h}
  steps:
    - run: check FILE --fail-on warning
      exit: 0
      text: ['by hand']
      not_text: ['goes on alone']
    - run: whatif FILE kill b
      exit: 0
      text: ['READ-ONLY']
    - run: whatif FILE kill b then accept s
      exit: 0
      text: [has no spare]
    - run: whatif FILE kill b then accept s then heal b then kill b
      exit: 0
      text: ['READ-ONLY']

- name: witness-confirms-no-write
  why: A primary that needs a standby cannot make do with the witness.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: sync-standby, without_standby: stop, replicas: [a1, b1, {at: c1, role: witness}]}
  steps:
    - run: whatif FILE kill b
      exit: 0
      text: ['READ-ONLY']

- name: primaries-may-run-alone
  why: The step is planned in every product whose primary waits for standbys.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      pg: {system: postgres-sync, replicas: [a1, b1], survive: [zone], rpo: 0s, rto: 1h}
      my: {system: mysql-semisync, fallback: none, replicas: [a1, b1], survive: [zone], rpo: 0s, rto: 1h}
      patroni: {system: postgres-patroni-strict, replicas: [a1, b1], survive: [zone], rpo: 0s, rto: 1h}
      ag: {system: sqlserver-ag, required_synchronized_secondaries_to_commit: 1, replicas: [a1, b1], survive: [zone], rpo: 0s, rto: 1h}
  steps:
    - run: check FILE
      exit: 1
      text: ['by hand']
      not_text: ['error']

- name: lower-min-insync-is-an-emergency
  why: No rto counts on it.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: kafka, min_insync: 2, replicas: [a1, b1], survive: [zone], rpo: 0s, rto: 1h}
  steps:
    - run: check FILE
      exit: 1
      text: ['FL201']

- name: synchronous-modes-of-db2-and-data-guard
  why: A commit is on both servers (IBM Db2, hadr_syncmode; Oracle Data Guard Broker, protection modes).
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s0: {system: db2-hadr, hadr_syncmode: SYNC, replicas: [a1, b1], survive: [zone], rpo: 0s, rto: 1h}
      s1: {system: db2, hadr_syncmode: nearsync, replicas: [a1, b1], survive: [zone], rpo: 0s, rto: 1h}
      s2: {system: data-guard, protection_mode: MaxAvailability, replicas: [a1, b1], survive: [zone], rpo: 0s, rto: 1h}
      s3: {system: oracle, protection_mode: MaxProtection, replicas: [a1, b1], survive: [zone], rpo: 0s, rto: 1h}
      s4: {system: oracle-data-guard, LogXptMode: SYNC, replicas: [a1, b1], survive: [zone], rpo: 0s, rto: 1h}
  steps:
    - run: check FILE --fail-on warning
      exit: 0
      text: ['5 services recover by hand']

- name: fast-start-failover-is-automatic
  why: The observer promotes the standby.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: data-guard, protection_mode: MaxAvailability, FastStartFailoverThreshold: 30, replicas: [a1, b1, {at: c1, role: witness}], survive: [zone]}
  steps:
    - run: check FILE --fail-on warning
      exit: 0
      text: ['passed']

- name: words-for-synchronous
  why: Each message names the pattern.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      p: {system: primary-standby, sync: true, replicas: [a1, b1]}
      q: {system: active-passive, replication: synchronous, replicas: [a1, b1]}
      r: {system: primary-standby, replicas: [a1, {at: b1, role: sync}]}
  steps:
    - run: check FILE
      exit: 1
      text: ['(?s)(system: sync-standby.*){3}']

- name: erasure-code-survives-m
  why: Any k fragments rebuild the data.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: erasure-code, k: 4, m: 2, replicas: [a1, a2, b1, b2, c1, c2], survive: [zone]}
  steps:
    - run: check FILE --fail-on warning
      exit: 0
      text: ['passed']
    - run: whatif FILE kill a b1
      exit: 0
      text: ['DOWN +may lose all']

- name: erasure-code-with-too-few-machines
  why: Fragments that have no place are an error.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: erasure-code, k: 4, m: 2, replicas: [a1, a2, b1, b2, c1]}
  steps:
    - run: check FILE
      exit: 1
      text: ['''m''']

- name: name-only-implies-no-data
  why: A guess meets no requirement on data.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      blog: {system: wordpress, replicas: [a1, b1], survive: {data: [zone]}}
      shop: {system: drupal, replicas: [a1, b1, {at: a2, role: backup}], survive: [zone], rpo: 24h}
  steps:
    - run: check FILE --fail-on warning
      exit: 1
      text: ['blog. keeps its data', 'shop. keeps its data']

- name: apps-that-have-no-data
  why: A plain list, a stated pattern and listed storage raise no doubt.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      blog: {system: wordpress, replicas: [a1, b1], survive: [zone]}
      web: {system: stateless, replicas: [a1, b1], survive: {data: [zone]}}
      shop: {system: drupal, replicas: [a1, b1], survive: {data: [zone]}, needs: [db]}
      db: {system: raft, replicas: [a1, b1, c1]}
  steps:
    - run: check FILE --fail-on warning
      exit: 0
      text: ['passed']

- name: lag-is-lost-only-after-an-election
  why: A member votes for nobody who is behind it (MongoDB manual, elections and rollbacks).
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: mongodb, replicas: [a1, b1, {at: c1, role: arbiter}]}
  steps:
    - run: whatif FILE kill a c
      exit: 0
      text: ['LOST up to 100 ms']
    - run: whatif FILE kill a c then heal a
      exit: 0
      text: ['LOST up to 100 ms']
    - run: whatif FILE kill a c then heal c
      exit: 0
      text: ['LOST up to 10 s']

- name: child-with-the-name-of-its-parent
  why: The racks of dc1 are no datacenters.
  yaml: |
    faultline: 1
    topology:
      dc1: {dc1-r1: [n1], dc1-r2: [n2], dc1-r3: [n3]}
      dc2: {dc2-r1: [n4]}
    services:
      s: {system: etcd, replicas: [n1, n2, n3], survive: [dc]}
  steps:
    - run: check FILE --fail-on warning
      exit: 1
      text: ['stops if (dc )?dc1 fails']

- name: proposed-levels-are-the-strict-ones
  why: The fix must not turn racks into datacenters.
  yaml: |
    faultline: 1
    topology: {fra: [r1, r2], ams: [r3]}
    services:
      s: {system: raft, replicas: [r1, r2, r3], survive: [dc]}
  steps:
    - run: check FILE --fail-on warning
      exit: 1
      text: ['levels: \[dc, rack\]']
