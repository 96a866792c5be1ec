# Inputs for conditions that only rare designs reach.

- name: arbiters-are-not-like-voters
  why: Members that acknowledge nothing must not stand in for those that do.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n(1..16)]
    services:
      s: {system: multi-master, write: 8, ack: 7, replicas: [n1, n2, {at: n3, role: arbiter}, {at: n4, role: arbiter}, n(5..16)]}
  run: whatif FILE cut n1 n2 --fail-on loss
  exit: 1
  text: ["SPLIT BRAIN"]

- name: limits-of-a-new-requirement
  why: An rpo and an rto for a new failure don't weaken the old requirement.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: etcd, replicas: [a1, a2, a3, {at: b1, role: backup, every: 1h}], survive: [node]}
  files:
    new.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        s: {system: etcd, replicas: [a1, a2, a3, {at: b1, role: backup, every: 1h}], survive: [node, zone], rpo: 24h, rto: 8h, restore: 4h}
  run: diff FILE new.yaml
  exit: 0
  text: ["is better"]

- name: new-role-keeps-other-flags
  why: A fix removes only the flag that gave the old role.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: mongodb, w: majority, replicas: [a1, b1, {at: c1, role: arbiter, buildIndexes: true}], survive: [zone]}
  run: check FILE -f sarif
  exit: 1
  text: ["role: voter, buildIndexes: true"]

- name: drained-network-stops-nobody
  why: The primary has crashed, although its uplink was drained in the same step.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    shared: {up: {members: [c1], effect: apart}}
    services:
      s: {system: redis-sentinel, replicas: [c1, a1, b1]}
  run: whatif FILE kill c1 and drain up
  exit: 0
  text: ["if c1 restarts before the failover"]

- name: drained-member-cannot-lead
  why: No caveat is about a member that is down.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: keepalived, replicas: [c2, c1, a1]}
  run: can FILE cut c2 c1 --after 'drain c1'
  exit: 0
  text: ["keeps running"]
  not_text: ["lead"]

- name: unused-link-has-no-pause
  why: Nobody is cut from the leader.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: mongodb, replicas: [a1, b1, c1]}
  run: can FILE cut a2 b2
  exit: 0
  text: ["No service uses it"]
  not_text: ["pause", "lead"]

- name: each-forced-quorum-has-its-loss
  why: The second loss has a reason, although the amount had no limit before.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: galera, replicas: [a1, a2, a3, b1, b2]}
  run: whatif FILE kill a3 b1 b2 then accept s then heal then kill a2 a3 b1 then accept s
  exit: 0
  text: ["acknowledged writes that hadn't reached a1 and b2", "acknowledged writes that hadn't reached a1 and a2"]

- name: each-new-leader-has-its-loss
  why: Two leaders in a row have lacked writes.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: mongodb, w: 1, replicas: [b2, c2]}
  run: whatif FILE replace b2 then accept s and kill c2
  exit: 0
  text: ["acknowledged writes that hadn't reached b2", "acknowledged writes that hadn't reached c2"]

- name: no-advice-for-unoffered-copies
  why: GlusterFS isn't offered four copies.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: glusterfs, replication_factor: 2, replicas: [a1, a2, b1, b2], survive: [zone]}
  run: check FILE --verbose
  exit: 1
  text: ["if you pick the machines by zone"]
  not_text: ["replication_factor: 4"]

- name: typo-after-quoted-text
  why: The text has its quotes, so the key is a typo.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    lesson: [{say: "Power fails", sya, do: kill a}]
    services:
      s: {replicas: [a1]}
  run: check FILE
  exit: 1
  text: ["did you mean 'say'"]
  not_text: ["quot"]

- name: memorystore-in-two-regions
  why: Its tiers don't replicate between regions.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      s: {system: memorystore, tier: STANDARD_HA, replicas: [east, west], survive: [region], rpo: 1m, rto: 1h}
  steps:
    - {run: check FILE --fail-on=warning, exit: 1, text: [copied to the other region]}

- name: no-recovery-by-hand-without-a-dependency
  why: With too many shards to simulate, a promotion still can't end the outage of a dependency.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      dns: {system: stateless, replicas: [a1]}
      s: {system: primary-standby, shards: {generate: {count: 120000, replicas: 2, spread: [zone]}}, needs: [dns], survive: {data: [zone]}, rto: 1h, rpo: 1m}
  run: check FILE --verbose
  exit: 1
  text: ["stays down if zone a fails", "stale read-only"]
  not_text: ["by hand"]

- name: copies-in-many-datacenters
  why: Trying every set of datacenters for each copy would never end.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [a1, b1], dc2: [a2, b2], dc3: [a3, b3], dc4: [a4, b4], dc5: [a5, b5], dc6: [a6, b6], dc7: [a7, b7], dc8: [a8, b8], dc9: [a9, b9], dc10: [a10, b10],
      dc11: [a11, b11], dc12: [a12, b12], dc13: [a13, b13], dc14: [a14, b14], dc15: [a15, b15], dc16: [a16, b16], dc17: [a17, b17], dc18: [a18, b18], dc19: [a19, b19], dc20: [a20, b20],
      dc21: [a21, b21], dc22: [a22, b22], dc23: [a23, b23], dc24: [a24, b24], dc25: [a25, b25], dc26: [a26, b26], dc27: [a27, b27], dc28: [a28, b28], dc29: [a29, b29], dc30: [a30, b30]}
    services:
      s: {system: cassandra, replication_factor: 1, consistency: QUORUM, replicas: [a(1..30), b(1..30)], survive: [node]}
  run: whatif FILE kill a1 a2
  exit: 0
  text: ["needs 16"]

- name: a-dead-leader-holds-nobody-back
  why: Without fencing, each side of a partition replaces a primary that has died.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      s: {system: mysql-semisync, failover: auto, replicas: [e3, w1, e2, n1, e1]}
  steps:
    - {run: whatif FILE kill e3 and isolate west --fail-on loss, exit: 1, text: ["SPLIT BRAIN"]}

- name: a-refused-restore-moves-no-masters
  why: Without a backup, there is no new cluster.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      s: {system: elasticsearch, replicas: [e1, e2, e3]}
  steps:
    - {run: whatif FILE kill east then restore s on w2 then heal then kill w2, exit: 0, text: ["no backup is available", "3 up, needs 2"]}

- name: a-second-cluster-in-shards
  why: Standbys in another site can be a second cluster, however many shards there are.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      s: {system: vault, shards: {x: &all [e1, e2, e3, {at: w1, role: standby}, {at: w2, role: standby}, {at: w3, role: standby}], y: *all}}
  steps:
    - {run: can FILE kill e1 e2 --pause 1m, exit: 1, text: ["second cluster"]}

- name: batches-of-shared-domains-are-joined
  why: Power feeds need no more rounds than the machines on them.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1]}
    shared:
      pe1: {members: [e1]}
      pe2: {members: [e2]}
      pe3: {members: [e3]}
      pw1: {members: [w1]}
      pw2: {members: [w2]}
      pw3: {members: [w3]}
      pn1: {members: [n1]}
    services:
      k: {system: etcd, replicas: [e2, w1, e3]}
      s: {system: patroni, synchronous_mode: true, needs: [k], replicas: [e1, w1, w2]}
  run: batches FILE --level=shared
  exit: 0
  text: ["in 3 batches"]

- name: a-remote-standby-is-no-second-cluster
  why: A product without follower clusters keeps its own commands.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      s: {system: postgres-streaming, replicas: [e1, w1], remote: {outside: region, role: standby}}
  steps:
    - {run: revive FILE kill east, text: ["pg_promote"]}

- name: an-old-primary-that-leads-was-not-rebuilt
  why: It returns and is promoted in one step, so it never follows anyone.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      s: {system: postgres-streaming, replicas: [e1, w1], remote: {outside: region, role: standby}}
  steps:
    - {run: whatif FILE kill e1 then promote s then kill w1 then heal e1 and promote s, exit: 0, text: ["LOST"], not_text: ["rebuilt as a standby"]}
