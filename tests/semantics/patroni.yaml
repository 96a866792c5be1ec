- name: two-machines
  why: >-
    With two machines, a consensus store on them can't survive the loss of each (patroni issue 534). The file names no
    third machine, so check must at least warn.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2]
    services:
      db: {system: patroni, replicas: [n1, n2], survive: {writes: [node]}}
  run: check FILE
  exit: 1
  text: ['warning\[FL430\]', "(?m)^failed"]
  not_text: ['FL0[0-5]\d']

- name: patroni-quorum
  why: >-
    Without standbys, the primary went on alone. After it failed, neither standby was promoted, with or without
    synchronous_mode_strict.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, e1]
    services:
      etcd: {system: etcd, replicas: [e1]}
      db: {system: postgres-patroni-quorum, replicas: [n1, n2, n3], needs: {etcd: read-only}}
  run: whatif FILE kill n2 n3 then kill n1 and heal n2 n3 -f json
  groups: [{service: db, name: db, writes: 'no'}]

- name: patroni-failsafe
  why: Without its store, the primary continues only while all members answer (Patroni manual, DCS Failsafe Mode).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      e: {system: etcd, replicas: [n5]}
      db: {system: patroni, needs: [e], replicas: [n1, n2, n3], failsafe_mode: true}
  run: whatif FILE kill n5 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes'}]

- name: patroni-failsafe-off
  why: Without its store, the primary continues only while all members answer (Patroni manual, DCS Failsafe Mode).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      e: {system: etcd, replicas: [n5]}
      db: {system: patroni, needs: [e], replicas: [n1, n2, n3], failsafe_mode: false}
  run: whatif FILE kill n5 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: patroni-failsafe-standby
  why: Without its store, the primary continues only while all members answer (Patroni manual, DCS Failsafe Mode).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      e: {system: etcd, replicas: [n5]}
      db: {system: patroni, needs: [e], replicas: [n1, n2, {at: n3, role: learner}], failsafe_mode: true}
  run: whatif FILE kill n5 n3 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: patroni-failsafe-check
  why: Without its store, the primary continues only while all members answer (Patroni manual, DCS Failsafe Mode).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      e: {system: etcd, replicas: [n1]}
      db: {system: patroni, needs: [e], failsafe_mode: true, replicas: [n3, n4, {at: n2, role: learner}], survive: {writes: [node, rack]}}
  run: check FILE --verbose
  exit: 1
  text: ["'db' stops if r1", '✕ db +rack.* waits for.*[^.]  ✓ db +node']

- name: patroni-strict-four
  why: Only a synchronous standby is promoted (Patroni manual, Replication modes).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      e: {system: etcd, replicas: [n5]}
      db: {system: patroni, needs: [e], replicas: [n1, n2, n3, n4], synchronous_mode: true, synchronous_mode_strict: true}
  run: whatif FILE kill n1 n2 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: patroni-strict-survivor
  why: Only a synchronous standby is promoted (Patroni manual, Replication modes).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      e: {system: etcd, replicas: [n5]}
      db: {system: patroni, needs: [e], replicas: [n1, n2, n3], synchronous_mode: true, synchronous_mode_strict: true}
  run: whatif FILE kill n1 n2 then replace n1 n2 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: patroni-strict-one-standby
  why: Patroni reduces synchronous_node_count to the eligible members (Patroni manual, Replication modes).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      e: {system: etcd, replicas: [n5]}
      db: {system: patroni, needs: [e], replicas: [n1, n2, n3, n4], synchronous_mode: true, synchronous_mode_strict: true}
  run: whatif FILE kill n2 n3 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]

- name: patroni-strict-count
  why: Patroni reduces synchronous_node_count to the eligible members (Patroni manual, Replication modes).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      e: {system: etcd, replicas: [n5]}
      db: {system: patroni, needs: [e], replicas: [n1, n2, n3], synchronous_mode: true, synchronous_mode_strict: true, synchronous_node_count: 2}
  run: whatif FILE kill n1 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]

- name: patroni-quorum-pair
  why: Patroni reduces synchronous_node_count to the eligible members (Patroni manual, Replication modes).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      e: {system: etcd, replicas: [n5]}
      db: {system: patroni, needs: [e], replicas: [n1, n2], synchronous_mode: quorum}
  run: whatif FILE kill n1 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]

- name: unmodeled-setting
  why: The answer names a setting that it ignores.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      e: {system: etcd, replicas: [n5]}
      db: {system: patroni, needs: [e], replicas: [n1, n2, n3], maximum_lag_on_failover: 100}
  run: whatif FILE kill n1
  exit: 0
  text: ["not checked: +'maximum_lag_on_failover: 100'"]

- name: patroni-two-standbys
  why: Both synchronous standbys can be promoted.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: patroni, synchronous_mode: true, synchronous_node_count: 2, replicas: [n1, n2, n3, n4]}
  run: whatif FILE kill n1 n2 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]

- name: dead-machines-decide-partition
  why: >-
    failover, Network partitions: a replica must reach more domains than the leader. x1 and x2 are down, so n2 reaches no
    more than n1.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1], b: [n2, x1, x2]}
    services:
      db: {system: postgres-patroni, replicas: [n1, n2]}
  run: whatif FILE kill x1 x2 then cut a b --format json
  groups: [{service: db, name: db, leader: /a/n1}]

- name: larger-side-is-named-as-a-guess
  why: Nothing in the file decides which side keeps the service.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n2], b: [n3, x1, x2]}
    services:
      db: {system: postgres-patroni, replicas: [n1, n2, n3]}
  run: whatif FILE cut a b
  exit: 0
  text: ['assumes: +the larger side keeps db']

- name: accept-loses-the-lag-of-the-promoted
  why: >-
    The standby that an operator promotes was up to 30 s behind. PostgreSQL promotes a standby at its own position; a
    member that was ahead is rewound (Patroni documentation, replication modes; patroni issue 2222).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      pg: {system: postgres-patroni-sync, replicas: [a, {at: b, role: follower}, {at: c, role: standby}]}
  run: whatif FILE kill a then accept pg --format json
  exit: 0
  groups: [{service: pg, name: pg, leader: /c, writes: 'yes', rpo_s: 30}]
  text: ['"data": "(tail|stale|backup|lost)"']

- name: accept-loses-it-for-good
  why: >-
    The old primary returns and is rewound to the new one, so what was lost stays lost. PostgreSQL promotes a standby at
    its own position; a member that was ahead is rewound (Patroni documentation, replication modes; patroni issue 2222).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      pg: {system: postgres-patroni-sync, replicas: [a, {at: b, role: follower}, {at: c, role: standby}]}
  run: whatif FILE kill a then accept pg then heal a --format json
  exit: 0
  groups: [{service: pg, name: pg, leader: /c, rpo_s: 30}]
  text: ['"data": "(tail|stale|backup|lost)"']

- name: failover-to-the-one-in-step-loses-nothing
  why: A synchronous member takes over by itself and has every acknowledged write.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      pg: {system: postgres-patroni-sync, replicas: [a, b, {at: c, role: standby}]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: pg, name: pg, leader: /b, writes: 'yes', data: safe, rpo_s: 0}]

- name: patroni-dead-follower-loses-nothing
  why: >-
    With asynchronous replication the primary alone acknowledges, so a dead follower takes nothing with it
    (patroni/patroni, docs/replication_modes.rst).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [p1, p2, p3]
    services:
      pg: {system: postgres-patroni, replicas: [p1, p2, p3]}
  run: whatif FILE kill p2 --format json
  exit: 0
  groups: [{service: pg, name: pg, writes: 'yes', data: safe, rpo_s: 0}]

- name: patroni-dead-primary-loses-its-lag
  why: The primary takes along what it had not sent.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [p1, p2, p3]
    services:
      pg: {system: postgres-patroni, replicas: [p1, {at: p2, role: standby}, {at: p3, role: standby}]}
  run: whatif FILE kill p1 --format json
  exit: 0
  groups: [{service: pg, name: pg, leader: /p2, writes: 'yes', rpo_s: 30, rto_s: 40}]
  text: ['"data": "(tail|stale|backup|lost)"']

- name: gocardless-primary-and-standby-at-once
  why: The third copy is behind, and a person decides (gocardless.com, incident review of 10 October 2017).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [p1, p2, p3]
    services:
      d: {system: postgres-patroni-sync, replicas: [p1, p2, {at: p3, role: standby}]}
  run: whatif FILE kill p1 p2 --format json
  exit: 0
  groups: [{service: d, name: d, writes: 'no', data: stale, rpo_s: 30}]

- name: patroni-sync-waits-for-a-dead-standby
  why: 'The neighbor: Patroni 3.0.2, synchronous_mode on: 30.0 s after the synchronous standby froze.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [p1, p2, p3]
    services:
      wiki: {system: postgres-patroni-sync, replicas: [p1, p2, {at: p3, role: standby}]}
  run: whatif FILE kill p2 --format json
  exit: 0
  groups: [{service: wiki, name: wiki, writes: 'yes', data: safe}]
  text: ['"service": "wiki", "name": "wiki"[^}]*"rto_s": [2-4][0-9][,}]']

- name: patroni-sync-takes-the-next-standby
  why: >-
    Patroni 3.0.2, synchronous_mode on: p2 killed, 10 s later p1: p3 had become synchronous and took over after 28 s;
    nothing was lost.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [p1, p2, p3]
    services:
      wiki: {system: postgres-patroni-sync, replicas: [p1, p2, {at: p3, role: standby}]}
  run: whatif FILE kill p2 then kill p1 --format json
  exit: 0
  groups: [{service: wiki, name: wiki, writes: 'yes', reads: 'yes', data: safe, leader: /p3}]

- name: patroni-sync-both-at-once
  why: 'The neighbor: Patroni 3.0.2: p1 and p2 killed at once: p3 had no time to catch up, and waits.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [p1, p2, p3]
    services:
      wiki: {system: postgres-patroni-sync, replicas: [p1, p2, {at: p3, role: standby}]}
  run: whatif FILE kill p1 p2 --format json
  exit: 0
  groups: [{service: wiki, name: wiki, writes: 'no'}]
  not_text: ['(?i)"service": "wiki", "name": "wiki"[^}]*"data": "safe"[,}]']

- name: patroni-advice-in-its-own-words
  why: >-
    The advice for Patroni is to 'require more in-sync replicas for writes ('write')', which Patroni doesn't have; its
    setting is synchronous_mode_strict.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {x: [x1], y: [y1], z: [z1]}
    services:
      pg: {system: postgres-patroni-sync, survive: [zone], replicas: [x1, y1, {at: z1, role: standby}]}
  run: check FILE --quiet
  text: ['synchronous_|patroni-strict|strict mode']

- name: patroni-strict-chooses-another-standby
  why: >-
    Patroni 3.0.2: after the synchronous standby lost its power, writes worked again 33 to 39 s later: its key expires
    after ttl, and the primary chooses another standby at its next check.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [p1, p2, p3]
    services:
      wiki: {system: postgres-patroni-strict, replicas: [p1, p2, p3]}
      sync: {system: postgres-patroni-sync, replicas: [p1, p2, {at: p3, role: standby}]}
  run: whatif FILE kill p2 --format json
  exit: 0
  groups: [{service: wiki, name: wiki, rto_s: 40}, {service: sync, name: sync, rto_s: 40}]

- name: patroni-standbys-listed-as-voters
  why: 'Patroni 3.0.2: after the primary lost its power, an asynchronous standby accepted writes 35.3 s later, more than ttl.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [p1, p2, p3]
    services:
      wiki: {system: postgres-patroni, replicas: [p1, p2, p3]}
  run: whatif FILE kill p1 --format json
  exit: 0
  groups: [{service: wiki, name: wiki, rto_s: 40}]

- name: cloudnative-pg-is-asynchronous
  why: Only the primary confirms commits by default (cloudnative-pg docs/src/replication.md).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d]
    services:
      s: {system: cloudnative-pg, replicas: [a, b, c]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', data: tail}]

- name: cloudnative-pg-with-quorum-commit
  why: 'The neighbor: with synchronous replication (number: 1), no commit is lost.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d]
    services:
      s: {system: cloudnative-pg, number: 1, replicas: [a, b, c]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', data: safe}]

- name: patroni-starts-only-with-its-store
  why: 'Measured with Patroni 3.0.2: it starts PostgreSQL only while etcd has a majority, so nothing can be read.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, e1, e2, e3]
    services:
      etcd: {system: etcd, replicas: [e1, e2, e3]}
      db: {system: postgres-patroni, replicas: [n1, n2], needs: {etcd: read-only}}
  run: whatif FILE kill e1 e2 n1 n2 then heal n1 n2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', reads: 'no'}]

- name: patroni-keeps-reading-without-its-store
  why: 'The neighbor: a database that stayed up serves reads.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, e1, e2, e3]
    services:
      etcd: {system: etcd, replicas: [e1, e2, e3]}
      db: {system: postgres-patroni, replicas: [n1, n2], needs: {etcd: read-only}}
  run: whatif FILE kill e1 e2 n1 then heal n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', reads: 'yes'}]

- name: operator-can-promote-a-lagging-copy
  why: >-
    The old standby can be promoted by hand, at its own position (Patroni documentation, replication modes). Until then,
    writes wait for the operator.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b]
    services:
      pg: {system: postgres-patroni-sync, operator: 20m, replicas: [a, b]}
  run: whatif FILE kill b then heal b and kill a --format json
  exit: 0
  groups: [{service: pg, name: pg, rto_s: 1250}]

- name: patroni-nosync-is-never-synchronous
  why: >-
    A member with the tag nosync is never chosen as the synchronous standby, and only that one is promoted (Patroni
    documentation, replication modes).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: postgres-patroni, synchronous_mode: true, replicas: [n1, {at: n2, role: nosync}, n3]}
  run: whatif FILE kill n3 then kill n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: patroni-sync-primary-and-its-standby-lost
  why: >-
    With synchronous_mode, only the synchronous standby can be promoted; by default there is one (Patroni documentation,
    replication modes, synchronous_node_count).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [p1], rack-2: [p2], rack-3: [p3]}
    services:
      db: {system: postgres-patroni-sync, replicas: [p1, p2, p3]}
  run: whatif FILE kill p1 p2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: patroni-sync-primary-lost
  why: 'The neighbor: the synchronous standby takes over.'
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [p1], rack-2: [p2], rack-3: [p3]}
    services:
      db: {system: postgres-patroni-sync, replicas: [p1, p2, p3]}
  run: whatif FILE kill p1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe, rto_s: 40}]

- name: patroni-without-its-store-in-the-file
  why: >-
    Without a majority of etcd, Patroni promotes nobody, and the primary stops accepting writes (Patroni documentation,
    DCS failsafe mode).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [p1], rack-2: [p2]}
    services:
      db: {system: postgres-patroni, replicas: [p1, p2]}
  run: check FILE --verbose
  text: [needs, read-only]

- name: patroni-with-its-store-in-the-file
  why: 'The neighbor: nothing is left to assume.'
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [p1], rack-2: [p2], rack-3: [w]}
    services:
      etcd: {system: etcd, replicas: [p1, p2, w]}
      db: {system: postgres-patroni, needs: {etcd: read-only}, replicas: [p1, p2]}
  run: check FILE
  exit: 0
  text: ['(?m)^passed:']
  not_text: ['(?i)assum', '(?i)read-only']

- name: a-switch-that-no-service-uses
  why: The file doesn't say what hangs on the switch. That every shard keeps its spare replicas is no answer.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [switch-1, pg-1], rack-2: [switch-2, pg-2]}
    services:
      db: {system: postgres-patroni, replicas: [pg-1, pg-2]}
  run: can FILE drain switch-1
  text: ['(no|No) (service|replica|shard) (uses|is on|has)|nothing (in this file )?uses']

- name: patroni-sync-standby-by-name
  why: With synchronous_mode, Patroni keeps a standby in sync, and promotes it (Patroni documentation, replication modes).
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {eu: {eu-a: [e1], eu-b: [e2]}, us: {us-a: [u1]}}
    services:
      s: {system: postgres-patroni-sync, replicas: [{at: e1, role: primary}, {at: e2, role: standby}]}
  run: whatif FILE kill e1 --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', data: safe}]

- name: patroni-sync-standby-that-is-never-in-sync
  why: >-
    The neighbor: a member with the tag nosync is never the synchronous standby (Patroni documentation, YAML
    configuration, tags).
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {eu: {eu-a: [e1], eu-b: [e2]}, us: {us-a: [u1]}}
    services:
      s: {system: postgres-patroni-sync, replicas: [{at: e1, role: primary}, {at: e2, role: nosync}]}
  run: whatif FILE kill e1 --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: isolated-primary-writes-until-it-notices
  why: It accepts writes until its leader lock expires (lab, patroni-async).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: postgres-patroni, lag: 1s, replicas: [n1, n2, n3]}
  run: whatif FILE isolate n1 --format json
  exit: 0
  groups: [{service: db, name: db, data: tail, rpo_s: 30}]

- name: patroni-switchover-pauses
  why: 2 to 8 s in the lab.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: postgres-patroni, replicas: [n1, n2, n3]}
  run: whatif FILE drain n1 --format json
  exit: 0
  groups: [{service: db, name: db, data: safe, rto_s: 8}]

- name: patroni-promotes-a-stale-member
  why: check_timeline is off by default, so the former primary leads again (patroni 2175).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      etcd: {system: etcd, replicas: [n4, n5, n6]}
      db: {system: patroni, replicas: [n1, n2], needs: [etcd]}
  run: whatif FILE kill n1 then kill n2 then heal n1 then heal n2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: "yes", rpo_s: null}]

- name: patroni-checks-the-timeline
  why: With check_timeline, a member that missed a failover is skipped (patroni/ha.py).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      etcd: {system: etcd, replicas: [n4, n5, n6]}
      db: {system: patroni, check_timeline: true, replicas: [n1, n2], needs: [etcd]}
  run: whatif FILE kill n1 then kill n2 then heal n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: "no"}]

- name: patroni-promotes-a-stale-member-on-the-same-timeline
  why: check_timeline says nothing about a standby that only missed writes.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      etcd: {system: etcd, replicas: [n4, n5, n6]}
      db: {system: patroni, check_timeline: true, replicas: [n1, n2], needs: [etcd]}
  run: whatif FILE kill n2 then kill n1 then heal n2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: "yes", rpo_s: null}]

- name: patroni-sync-promotes-no-stale-member
  why: In synchronous mode, only the last primary and its standby may lead (patroni/ha.py).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      etcd: {system: etcd, replicas: [n4, n5, n6]}
      db: {system: patroni, synchronous_mode: true, replicas: [n1, n2], needs: [etcd]}
  run: whatif FILE kill n1 then kill n2 then heal n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: "no"}]

- name: standby-cluster-only-has-to-serve-reads
  why: >-
    Its standby leader replicates from a remote server, and the other members from that leader (Patroni documentation, Standby
    cluster). So none accepts writes, and a change of the leader pauses none.
  files:
    list.txt: |
      + Cluster: spare (7000000000000000001) -----------+----+-----------+
      | Member | Host      | Role           | State     | TL | Lag in MB |
      +--------+-----------+----------------+-----------+----+-----------+
      | far1   | 192.0.2.1 | Standby Leader | streaming |  4 |           |
      | far2   | 192.0.2.2 | Replica        | streaming |  4 |         0 |
      | far3   | 192.0.2.3 | Replica        | streaming |  4 |        48 |
      +--------+-----------+----------------+-----------+----+-----------+
  steps:
    - run: check list.txt
      exit: 0
      text: ['now: all shards serve reads; a standby cluster accepts no writes', 'node \(reads\)']
      not_text: [accept writes, writes stop, may lose]
    - run: import list.txt
      text: ['writes_from: primary-cluster', 'survive: \{reads: \[node\]\}']
    - {run: can list.txt drain far1 --assume postgres-patroni-etcd --assume patroni-ttl, exit: 0}
    - {run: can list.txt drain far1 far2 --assume postgres-patroni-etcd --assume patroni-ttl, exit: 1}
    - run: whatif list.txt kill far1 --format json
      groups: [{service: spare, name: spare, writes: 'no', reads: 'yes', rto_s: 0}]

- name: standby-cluster-never-passes-for-writes
  why: It only follows another cluster (Patroni documentation, Standby cluster). A plain list of failures is about its reads.
  files:
    list.yaml: |
      faultline: 1
      levels: [zone]
      topology: [a, b, c]
      services:
        db: {system: patroni, standby_cluster: {host: far}, replicas: [a, b], needs: [etcd], survive: [zone]}
        etcd: {system: etcd, replicas: [a, b, c]}
    writes.yaml: |
      faultline: 1
      levels: [zone]
      topology: [a, b, c]
      services:
        db: {system: patroni, standby_cluster: {host: far}, replicas: [a, b], survive: {writes: [zone]}}
        timed: {system: patroni, writes_from: primary-cluster, replicas: [a, b], survive: [zone], rto: 1m}
  steps:
    - {run: check list.yaml, exit: 0, text: ['zone \(reads\)']}
    - {run: check writes.yaml --verbose, exit: 1, text: ['5:\d+: error.FL028. a standby cluster accepts no writes', '6:\d+: error.FL028']}

- name: quorum-mode-drops-standbys-that-have-gone
  why: >-
    Patroni removes them from its quorum, and a failover then needs all but synchronous_node_count of those that are left
    (patroni/quorum.py, QuorumStateResolver).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n(1..6), e1]
    services:
      etcd: {system: etcd, replicas: [e1]}
      three: {system: patroni, synchronous_mode: quorum, replicas: [n1, n2, n3], needs: [etcd]}
      strict: {system: patroni, synchronous_mode: quorum, synchronous_mode_strict: true, replicas: [n1, n2, n3], needs: [etcd]}
      six: {system: patroni, synchronous_mode: quorum, replicas: [n(1..6)], needs: [etcd]}
  steps:
    - run: whatif FILE kill n2 then kill n1 -f json
      groups: [{service: three, name: three, writes: 'yes', data: safe, leader: /n3}, {service: strict, name: strict, writes: 'no'},
        {service: six, name: six, writes: 'yes', data: safe}]
    - run: whatif FILE kill n1 n2 -f json
      groups: [{service: three, name: three, writes: 'no'}, {service: six, name: six, writes: 'no'}]
    - run: whatif FILE kill n5 n6 then kill n1 n2 -f json
      groups: [{service: six, name: six, writes: 'no'}]
    - run: whatif FILE kill n2 then heal n2 then kill n1 n3 -f json
      groups: [{service: three, name: three, writes: 'no'}]

- name: empty-standby-cluster-accepts-writes
  why: Only a mapping with a host, a port or a restore command makes one (patroni/global_config.py, is_standby_cluster).
  shell: |
    with() { printf 'faultline: 1\nlevels: [site, host]\ntopology: {a: [n1, e1], b: [n2, e2], c: [n3, e3]}\nservices:\n  etcd: {system: etcd, replicas: [e1, e2, e3]}\n  db: {system: patroni, replicas: [n1, n2, n3], needs: [etcd], survive: [site], %s}\n' "$1" >case.yaml; }
    for value in null '~' '' false '{}' '{host: null}' '{create_replica_methods: [basebackup]}'; do
      for key in "standby_cluster: $value " "bootstrap: {dcs: {standby_cluster: $value }}"; do
        with "$key"
        run 1 check case.yaml
        says FL202
        lacks 'standby cluster'
      done
    done
    for value in '{host: far}' '{port: 5433}' '{restore_command: cp}'; do
      with "standby_cluster: $value"
      run 0 check case.yaml
      says 'only its reads are checked'
    done
