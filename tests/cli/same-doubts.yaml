# Saying less never makes a file pass, and every command names the same doubts.

- name: site-data
  why: a1 is the only server of an asynchronous site, so its last writes can be lost with it.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: minio-site-replication, replicas: [a1, b1, b2], survive: [node]}
  run: check FILE --format json
  exit: 1
  codes: [FL202]

- name: quorum-without-witness
  why: With fencing by quorum, half of the members or fewer can't take over automatically.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: sync-standby, failover: auto, fencing: quorum, replicas: [a, b], survive: [zone]}
  run: check --fail-on=warning FILE
  exit: 1
  text: [names no tiebreaker, pacemaker or drbd]

- name: witness-removed
  why: Removing the only tiebreaker is a downgrade.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: sync-standby, failover: auto, fencing: quorum, replicas: [a, b], survive: [zone]}
  files:
    old.yaml: |
      faultline: 1
      levels: [zone]
      topology: [a, b, c]
      services:
        db: {system: sync-standby, failover: auto, fencing: quorum, replicas: [a, b, {at: c, role: witness}], survive: [zone]}
  run: diff old.yaml FILE
  exit: 1
  text: [is worse, FL430]

- name: like-hides-known-setting
  why: Without 'like', the setting is read and the file fails; with it, the file must not pass cleanly.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: db2-hadr, like: sync-standby, hadr_syncmode: SUPERASYNC, replicas: [a, b], survive: [zone], rpo: 0, rto: 1h}
  run: check --fail-on=warning FILE
  exit: 1
  text: ['says ''SUPERASYNC'', unlike its pattern']

- name: like-says-async
  why: A setting that says 'asynchronous' contradicts the pattern.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: ledgerd, like: sync-standby, mode: async, replicas: [a, b], survive: [zone], rpo: 0, rto: 1h}
  run: check --fail-on=warning FILE
  exit: 1
  text: ['says ''async'', unlike its pattern']

- name: like-guessed-loss
  why: An rpo is met only by a default, beside an unread setting that has the real value.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: crmd, like: single, backup_schedule: weekly, replicas: [a, {at: b, role: backup}], survive: [zone], rpo: 24h, rto: 8h}
  run: check --fail-on=warning FILE
  exit: 1
  text: [how often db is backed up, backup_schedule]

- name: async-becomes-sync
  why: A primary that stops without its only synchronous standby waits for a person.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: sync-standby, without_standby: stop, failover: auto, replicas: [a, b, {at: c, role: async}], lag: 10m, survive: [zone], rpo: 0, rto: 2m}
  run: check --fail-on=warning FILE
  exit: 1
  text: [FL302]

- name: unread-not-named
  why: An answer that rests on an unread setting names it, as check does.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: ledgerd, like: raft, rf: 1, replicas: [a, b, c]}
  run: can FILE drain a
  exit: 0
  text: [without rf \(not read\)]

- name: cassandra-manifest
  why: Two of three pods share a zone by design. Three copies lose their quorum with it; a warning is enough.
  yaml: |
    apiVersion: k8ssandra.io/v1alpha1
    kind: K8ssandraCluster
    metadata: {name: shop}
    spec:
      cassandra:
        datacenters:
        - metadata: {name: dc1}
          size: 3
          racks:
          - {name: r1, nodeAffinityLabels: {topology.kubernetes.io/zone: a}}
          - {name: r2, nodeAffinityLabels: {topology.kubernetes.io/zone: b}}
  run: check --fail-on=warning FILE
  exit: 1
  text: ['FL60[12]']

- name: kong-database
  why: Running Kong nodes serve cached routes without their database.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [k1, k2, db1]
    services:
      pg: {system: postgres, replicas: [db1]}
      gw: {system: kong, replicas: [k1, k2], needs: [pg]}
  run: whatif FILE kill db1
  exit: 0
  text: [gw .* ok]

- name: hidden-assumption
  why: A yes that needs a setting other than the product's default must be a doubt, or at least name it.
  yaml: |
    faultline: 1
    levels: [dc]
    topology: [dc1, dc2, dc3]
    services:
      chat: {system: nats-jetstream, replicas: [dc1, dc2, dc3], survive: [dc]}
  run: can FILE drain dc1
  exit: 1
  text: [num_replicas]

- name: split-unnamed
  why: A file without 'survive' can have a split brain too.
  yaml: |
    faultline: 1
    levels: [dc]
    topology: [dc1, dc2]
    services:
      db: {system: primary-standby, replicas: [dc1, dc2], failover: auto, fencing: none, anti_affinity: dc}
  run: check FILE
  exit: 0
  text: [can have a split brain]

- name: unlisted-vote
  why: One vote of two is no quorum.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b]
    services:
      db: {system: repmgr, failover: auto, fencing: quorum, replicas: [a, b], survive: [site], rpo: 1m}
  run: check --fail-on=warning FILE
  exit: 1
  text: [names no tiebreaker]

- name: unlisted-coordinator
  why: No etcd in two sites survives both.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b]
    services:
      db: {system: cloudnative-pg, replicas: [a, b], survive: [site], rpo: 1m}
  run: check --fail-on=warning FILE
  exit: 1
  text: [they run only in a and b]

- name: against-default
  why: A stream has one replica by default.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    services:
      db: {system: nats-jetstream, replicas: [a, b, c], survive: [site]}
  run: check --fail-on=warning FILE
  exit: 1
  text: [FL430, num_replicas]

- name: revive-drops-doubt
  why: If whatif can't tell then neither can revive.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b]
    services:
      db: {system: sqlserver-ag, replicas: [a, b]}
  run: revive FILE kill a
  exit: 0
  text: [can't tell whether every service runs]

- name: deciding-assumption
  why: '"safe" rests on synchronous commit, which check names.'
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    services:
      db: {system: sqlserver-ag, replicas: [a, b, c], survive: [site], rpo: 0}
  run: whatif FILE kill a
  exit: 0
  text: [replicas commit synchronously]

- name: leaderless-split
  why: whatif cut shows a split brain that loses writes; check must name it.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b]
    services:
      db: {system: glusterfs, replicas: [a, b], survive: [site], rpo: 1h}
  run: check FILE
  exit: 1
  text: ["warning.FL449. 'db' runs without a quorum", 'cluster.quorum-type: auto']

- name: deleted-need-better
  why: Deleting the need on a coordinator changes no machine, so it is no improvement.
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    services:
      db: {system: patroni, replicas: [a, b, c], survive: [site], rpo: 1m}
      k: {system: etcd, replicas: [a, a, b]}
  files:
    old.yaml: |
      faultline: 1
      levels: [site]
      topology: [a, b, c]
      services:
        db: {system: patroni, replicas: [a, b, c], survive: [site], rpo: 1m, needs: [k]}
        k: {system: etcd, replicas: [a, a, b]}
  run: diff old.yaml FILE
  exit: 0
  text: [neither worse nor better]

- name: only-a-coordinator-breaks-a-tie
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    x-pair: &pair {system: sync-standby, failover: auto, fencing: operator, replicas: [a, b], survive: [site]}
    services:
      etcd: {system: etcd, replicas: [a, b, c]}
      dns: {system: stateless, replicas: [a, b, c]}
      frozen: {<<: *pair, needs: {etcd: freeze}}
      started: {<<: *pair, needs: {etcd: start}}
      resolved: {<<: *pair, needs: [dns]}
      trio: {<<: *pair, replicas: [a, b, c]}
  run: check FILE --verbose
  exit: 1
  text: ['✓ frozen', '\? started', '\? resolved', '✓ trio']

- name: witness-is-no-second-copy
  yaml: |
    faultline: 1
    levels: [site]
    topology: [a, b, c]
    services:
      db: {system: sync-standby, quorum: 2, failover: auto, replicas: [a, b, {at: c, role: witness}]}
  run: whatif FILE kill b --format json
  groups: [{service: db, name: db, writes: 'no'}]

- name: control-plane-of-a-provider
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {eu: [a, b], us: [c, d, e]}
    x-db: &db {system: cloudnative-pg, survive: [zone], rpo: 1m}
    services:
      eks: {system: eks, replicas: [eu]}
      managed: {<<: *db, replicas: [a, b], needs: [eks]}
  run: check FILE --fail-on warning
  exit: 0
  text: ['✓ managed']

- name: minio-sites-with-a-role
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {east: [e1, e2, e3, e4], west: [w1, w2, w3, w4]}
    services:
      s: {system: minio-site-replication, replicas: [{at: e1, role: primary}, e2, e3, e4, w1, w2, w3, w4]}
  run: can FILE drain e2 e3 e4 w2 w3 w4
  exit: 1
  text: ['^no']

- name: erasure-code-that-cannot-work
  yaml: |
    faultline: 1
    topology: [n1, n2, n3]
    services:
      wide: {system: erasure-code, k: 4, m: 2, replicas: [n1, n2, n3]}
      bare: {system: erasure-code, m: 0, replicas: [n1, n2, n3]}
      hasty: {system: erasure-code, k: 2, quorum: 1, replicas: [n1, n2, n3]}
  run: check FILE
  exit: 1
  text: [make 6 fragments, "'m' is 0", raise the quorum to at least 2]
