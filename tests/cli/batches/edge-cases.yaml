# Small inputs on which a single condition decides what `batches` answers.

- name: batches-unseen-shard-with-only-data-kept
  why: A drain loses no data, whatever shards the file lacks.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      app: {system: valkey-cluster, replicas: [c2, b1, a1]}
  run: batches FILE --keep data
  exit: 0
  says: |
    All 6 nodes can be drained, in 1 batch.

- name: batches-partial-headroom-of-a-weak-shard
  why: Headroom that a shard lacks anyway isn't lost by a drain.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {r1: {a: [a1, a2], b: [b1, b2], c: [c1]}, r2: {d: [d1, d2]}}
    services:
      db: {system: zookeeper, shards: {p1: [d2, {at: b2, role: learner}, {at: a2, role: standby}, a1, {at: c1, role: standby}]}}
  run: batches FILE --partial --headroom 1
  exit: 0
  says: |
    5 of 7 nodes can be drained, in 1 batch.

- name: batches-partial-allows-some-clients-to-fail
  why: With --partial, it is enough that one datacenter is served.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {berlin: [b1, b2, b3], paris: [p1, p2, p3], rome: [r1]}
    services:
      users: {system: cassandra, replicas: [b1, p1]}
  run: batches FILE --partial
  exit: 0
  says: |
    All 7 nodes can be drained, in 2 batches.

- name: batches-protect-all-clients
  why: Without --partial, each datacenter keeps its quorum.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {r1: {a: [a1, a2], b: [b1, b2], c: [c1]}, r2: {d: [d1, d2]}}
    services:
      app: {system: cassandra, replicas: [d1, c1]}
  run: batches FILE
  exit: 0
  says: |
    5 of 7 nodes can be drained, in 1 batch.

- name: batches-headroom-of-an-untouched-dependent
  why: A dependent only blocks a drain if it loses headroom.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {replicas: [a2], needs: {app: pass}}
      app: {replicas: [a2]}
  run: batches FILE --keep reads --headroom 1
  exit: 0
  says: |
    5 of 6 nodes can be drained, in 1 batch.

- name: batches-headroom-in-doubt-for-reads
  why: A doubt that costs headroom counts, whichever target is kept.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {replicas: [a, c, b1]}
  run: batches FILE --keep reads --headroom 1
  exit: 0
  says: |
    1 of 6 nodes can be drained, in 1 batch.

- name: batches-overload-needs-more-load
  why: A machine only blocks a drain if it gets more load.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m, c, d]
    services:
      cache: {system: redis-sentinel, replicas: [m, {at: c, role: standby}]}
    domains: {node: {load: 60%}}
  run: batches FILE
  exit: 0
  says: |
    1 of 3 nodes can be drained, in 1 batch.
    the plan is cautious, because something is unknown

- name: batches-doubt-doesnt-harm-reads
  why: The machine that may be down doesn't stop the target that is kept.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {r1: {a: [a1, a2], b: [b1, b2], c: [c1]}, r2: {d: [d1, d2]}}
    services:
      db: {system: drbd, replicas: [a2, a1, b2]}
    doubts:
      u: {text: nobody has looked, reading: state, machines: [a2]}
  run: batches FILE --keep reads
  exit: 0
  says: |
    All 7 nodes can be drained, in 2 batches.

- name: batches-doubt-about-another-service
  why: With --service, a doubt only counts for that service.
  yaml: |
    faultline: 1
    levels: [cell, node]
    topology: {dc1: [a1, a2, a3], dc2: [b1, b2, b3]}
    services:
      ks: {system: cassandra, shards: {r1: [a1, a2, a3, b1, b2, b3]}}
  run: batches FILE --service ks
  exit: 0
  says: |
    All 6 nodes can be drained, in 3 batches.

- name: batches-doubt-names-the-harmed-service
  why: Of two services with the same doubt, the one that is harmed is named.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {r1: {a: [a1, a2], b: [b1, b2], c: [c1]}, r2: {d: [d1, d2]}}
    services:
      db: {system: redis-sentinel, replicas: [b2, {at: r2, role: arbiter}]}
      app: {replicas: [r1]}
  run: batches FILE
  exit: 0
  says: |
    2 of 7 nodes can be drained, in 2 batches.
    the file doesn't say where app runs in its region

- name: batches-headroom-of-another-service
  why: With --service, the headroom of others doesn't count.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {replicas: [b2, c1, a1]}
      store: {replicas: [a1]}
  run: batches FILE --headroom 1 --service store
  exit: 0
  says: |
    5 of 6 nodes can be drained, in 1 batch.

- name: batches-overload-with-only-data-kept
  why: With --keep data, the load doesn't count, also under a doubt.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [b1], b: [b2], c: [b3]}
    domains: {node: {load: 60%}}
    services:
      p: {system: kafka, shards: {t2: [b3, b1, b2]}}
  run: batches FILE --keep data
  exit: 0
  says: |
    All 3 nodes can be drained, in 1 batch.

- name: batches-unseen-shard-with-one-service
  why: An unseen shard belongs to no service, so it counts with --service, too.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {r1: {a: [a1, a2], b: [b1, b2], c: [c1]}, r2: {d: [d1, d2]}}
    services:
      db: {replicas: [a1]}
    doubts:
      v: {text: nobody has looked, reading: more, machines: [b1]}
  run: batches FILE --service db
  exit: 0
  says: |
    5 of 7 nodes can be drained, in 1 batch.

- name: batches-promotion-without-a-leader
  why: A standby of a service without leaders still takes time to promote.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: vm-cluster, replicas: [c2, {at: a2, role: standby}]}
  run: batches FILE
  exit: 0
  says: |
    5 of 6 nodes can be drained, in 1 batch.

- name: batches-headroom-ignores-a-larger-loss
  why: How much a further failure loses only counts with --keep data.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], unknown: [x1]}
    services:
      app: {system: powerdns-zones, replicas: [a2, a1]}
  run: batches FILE --headroom 1
  exit: 0
  says: |
    4 of 5 nodes can be drained, in 1 batch.

- name: batches-may-stop-a-dependent
  why: A service that may stop needs no headroom from its dependency.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {replicas: [b1], needs: {store: pass}}
      store: {replicas: [b2]}
  run: batches FILE --headroom 1 --service db
  exit: 0
  says: |
    4 of 6 nodes can be drained, in 1 batch.
  not_text: ['(after this fix|even then): node b2 can''t']

- name: batches-unknown-leader-of-a-single-replica
  why: A service that stops anyway isn't blocked by the doubt about its leader.
  yaml: |
    faultline: 1
    levels: [dc, rack, node]
    topology: {a: {ra: [a1, a2], rb: [a3]}, b: {rc: [b1], rd: [b2, b3]}}
    services:
      app: {shards: {p1: [b2]}}
    doubts:
      v: {text: nobody has looked, reading: leader, services: [app]}
  run: batches FILE
  exit: 0
  says: |
    5 of 6 nodes can be drained, in 1 batch.
    to accept that, add: --may-stop app

- name: batches-pause-that-no-handover-avoids
  why: A shard whose leader can't hand over stays harmed.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {shards: {p1: [b1, c1, b2]}, needs: {store: pass}}
      store: {system: redis-cluster, replicas: [b1, a2]}
  run: batches FILE
  exit: 0
  says: |
    5 of 6 nodes can be drained, in 2 batches.
    db would pause for 25 s

- name: joined-batches-keep-a-redundant-pair-apart
  why: An unknown splits the first batch. The plan then joins batches again, but not ga's with gb's.
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology:
      dc1: {r1: [n1, n2], r2: [n3]}
      dc2: {r3: [n4, n5], r4: [n6]}
      cloud: [vm1, vm2]
    shared:
      fa: {members: [r1, r4], paired_with: fb}
      fb: {members: [dc1, r4]}
      ga: {members: [r3], paired_with: gb}
      gb: {members: [cloud, r3]}
    services:
      db: {system: etcd, replicas: [n6, vm1, dc1]}
  run: batches FILE --level shared --pause 1h
  exit: 0
  text: ['4 shared domains can be drained, in 3 batches', '1 +fa, ga ']

- name: batches-name-a-loss-through-storage
  why: "Only the storage accepts what its handover loses."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      store: {system: raft, write: 1, read: 1, lag: 5s, handover: lossy, replicas: [b1, a2], may_lose: 5s}
      vm: {system: vm-cluster, manager: vmware, replicas: [a1, c1], needs: [store]}
  run: batches FILE
  exit: 0
  text: ["b1 +vm would lose"]
  not_text: ["would keep running"]

- name: batches-fail-on-a-loss-through-storage
  why: The loss that the answer names also decides the exit status.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      store: {system: raft, write: 1, read: 1, lag: 5s, handover: lossy, replicas: [b1, a2], may_lose: 5s}
      vm: {system: vm-cluster, manager: vmware, replicas: [a1, c1], needs: [store]}
  run: batches FILE --fail-on=loss
  exit: 1
  text: ["b1 +vm would lose"]

- name: batches-name-a-loss-on-return-first
  why: "When a1 is back, db waits for an operator, and the empty primary of store wipes the disks of vm."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: raft, restart: manual, replicas: [a1]}
      store: {system: redis, flush: never, replicas: [a1, b2], may_lose: all}
      vm: {system: vm-cluster, manager: vmware, replicas: [c1, c2], needs: [store]}
  run: batches FILE --may-stop db --may-stop store --may-stop vm --fail-on=loss
  exit: 1
  text: ["a1 +vm would lose data when it is back"]

- name: batches-count-a-stop-on-return-as-no-loss
  why: A service that waits for an operator still has its data.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      db: {system: raft, restart: manual, replicas: [a1]}
  run: batches FILE --may-stop db --fail-on=loss
  exit: 0
  text: ["a1 +db wouldn't recover when it is back"]

- name: batches-name-a-service-of-a-cycle
  why: Each service that stops needs the other one, so neither is the root cause.
  yaml: |
    faultline: 1
    topology: [n1, n2]
    services:
      dns: {system: stateless, replicas: [n1], needs: [store]}
      store: {system: stateless, replicas: [n1], needs: {dns: start}}
  run: batches FILE
  exit: 0
  text: ["1 of 2 .* can be drained", "never: +n1 +dns would stop"]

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
