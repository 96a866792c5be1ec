# Small inputs on which a single condition decides what `can` answers.

- name: can-quorum-in-most-datacenters
  why: A quorum of datacenters is counted in datacenters.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      each: {write: majority in each dc, replicas: [a1, c2]}
      most: {write: majority in most dc, replicas: [a1, a2, b1, b2, c1, c2, c3]}
  run: can FILE kill c2 --headroom 2
  exit: 1
  says: |
    no: c2 can't be killed. each would stop.
    3 datacenters, needs 2
    c1, c3, a3 or b3 can be killed

- name: can-lists-each-shard-without-headroom
  why: The answer has all shards that lack headroom, not only the first.
  yaml: |
    faultline: 1
    levels: [region, az, dc, node]
    topology: {us: {a: {d1: [a1, a2, a3]}, b: {d2: [b1, b2, b3]}, c: {d3: [c1]}}, eu: {e: {d4: [e1]}}}
    services:
      db: {system: repmgr, failover: automatic, replicas: [a1, b1, {at: a2, role: witness}]}
      three: {system: repmgr, failover: automatic, replicas: [a1, b1]}
  run: can FILE drain a1 --headroom 1
  exit: 1
  says: |
    no: a1 can't be drained. 2 services would pause.
    a3, b2, b3 or d3 can be drained
  not_text: ['first:']

- name: can-counts-standbys-without-a-fallback
  why: Without a fallback mode, the quorum is that of the voters.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      web: {system: load-balancer, shards: {p2: [b2, c1, {at: b1, role: standby}, a1, {at: a2, role: arbiter}, {at: c2, role: standby}]}}
  run: can FILE drain a1 --load 60%
  exit: 0
  says: |
    yes: a1 can be drained. web keeps running.
    web 2 of 4 up degraded

- name: can-dependency-that-lacks-headroom-anyway
  why: A dependency that one failure stops anyway leaves no spare in doubt.
  yaml: |
    faultline: 1
    levels: [dc, rack, node]
    topology: {a: {ra: [a1, a2], rb: [a3]}, b: {rc: [b1], rd: [b2, b3]}}
    services:
      db: {replicas: [a, a1, b], needs: {store: pass}}
      store: {replicas: [b1]}
  run: can FILE kill b2
  exit: 0
  says: |
    yes: b2 can be killed. db keeps running.
  not_text: ['unknown:']

- name: can-offers-no-domain-with-a-budget
  why: A machine whose disruption budget forbids a drain isn't an alternative.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], unknown: [x1]}
    services:
      app: {system: foundationdb-three-data-hall, replicas: [a2, b2]}
    doubts:
      u: {text: nobody has looked, reading: budget, machines: [a1]}
  run: can FILE drain b2
  exit: 1
  says: |
    no: b2 can't be drained. A service on it can't work as configured.
    b1 or x1 can be drained

- name: can-copies-in-each-region
  why: The machine in the other region has its own copies, so no assumption about their number matters.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {r1: {a: [a1, a2], b: [b1, b2], c: [c1]}, r2: {d: [d1, d2]}}
    services:
      db: {system: cassandra, replicas: [a2, d1, a1, b2, c1]}
  run: can FILE drain d2
  exit: 0
  says: |
    yes: d2 can be drained. No service uses it.
  not_text: ['assumes:']

- name: can-spreads-the-missing-coordinator
  why: The members of a coordinator that the file lacks are spread at each level.
  yaml: |
    faultline: 1
    levels: [dc, rack, node]
    topology: {a: {ra: [a1, a2], rb: [a3]}, b: {rc: [b1], rd: [b2, b3]}}
    services:
      app: {system: postgres-patroni, replicas: [b3, b1, a2, {at: a1, role: arbiter}]}
  run: can FILE kill a2 a
  exit: 0
  says: |
    yes: a2 and a can be killed together. app keeps running.

- name: can-offers-no-unknown-zone
  why: Nobody can drain the zone that stands for unknown locations.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], unknown: [x1]}
    services:
      x1: {replicas: [b1, a2]}
  run: can FILE drain b
  exit: 1
  says: |
    no: b can't be drained. x1 would stop.
  not_text: ['instead:']

- name: can-fix-lists-only-new-failed-requests
  why: A failure that stopped the service before is no cost.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: postgres-sync, shards: {p0: [b1, b2], p1: [b2, a2, c2, c1, a1]}}
      app: {replicas: [a1], needs: {db: pass}}
  run: can FILE drain b
  exit: 1
  says: |
    no: b can't be drained. 2 services would stop.
    Raft for app, since no 'system' is set

- name: can-doubt-without-an-assumption
  why: A doubt that assumes nothing isn't listed among the assumptions.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      es: {system: elasticsearch, replicas: [{at: a1, discovery.zen.minimum_master_nodes: 2}, b1, {at: c1, discovery.zen.minimum_master_nodes: 3}], survive: none}
  run: can FILE drain b1
  exit: 0
  says: |
    yes: b1 can be drained. es would have no spare.

- name: can-drain-doesnt-stall-other-pools
  why: A clean shutdown isn't a silent failure, so the other pool doesn't wait.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m(1..12)]
    services:
      s: {system: minio, shards: {pool-0-set-0: [m(1..4)], pool-1-set-0: [m(5..12)]}}
  run: can FILE drain m6
  exit: 0
  says: |
    yes: m6 can be drained. s keeps running.
    s, shard pool-1-set-0 7 nodes, needs 6 to read degraded

- name: can-names-no-leader-that-stays-up
  why: The assumed leader only matters if the step stops it.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      search: {system: opensearch, replicas: [n1, n2, n3]}
  run: can FILE kill n3
  exit: 1
  says: |
    no: n3 can't be killed. search would pause.
  not_text: ['assumes:']

- name: can-doubt-beside-a-harmed-service
  why: A doubt about another service is still named for the alternatives.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {r1: {a: [a1, a2], b: [b1, b2], c: [c1]}, r2: {d: [d1, d2]}}
    services:
      db: {replicas: [b]}
      app: {replicas: [d1, a2, d2]}
  run: can FILE drain d2
  exit: 0
  says: |
    yes: d2 can be drained. app would have no spare.
    the file doesn't say where db runs in its zone

- name: can-budget-doesnt-block-a-kill
  why: A disruption budget only limits evictions.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {east: {a: [n1], b: [n2], c: [n3, n4]}, west: {x: [w1], y: [w2]}}
    services:
      etcd: {replicas: [n1]}
      pg: {system: patroni, replicas: [n1]}
    doubts:
      u: {text: nobody has looked, reading: budget, machines: [w2]}
  run: can FILE kill n1
  exit: 1
  says: |
    no: n1 can't be killed. 2 services would stop; 2 may lose all data.
    b, c, x or y can be killed

- name: can-shared-domain-has-no-neighbors
  why: No domain is offered instead of a shared one.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: ceph, replicas: [a1, c1]}
    shared: {feed: {members: [c]}}
  run: can FILE kill feed a1
  exit: 1
  says: |
    no: feed and a1 can't be killed together. db would stop and may lose all data.
  not_text: ['instead:']

- name: can-drain-a-shared-domain
  why: The next failure after a shared domain is that of a machine.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2, n3], b: [n4]}
    services:
      db: {replicas: [n1, n2], anti_affinity: {zone: 1}}
    shared: {feed: {members: [b, n4]}}
  run: can FILE drain feed
  exit: 0
  says: |
    yes: feed can be drained. No service uses it.

- name: can-kill-a-member-that-may-lead
  why: If the member leads, the failover takes too long.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: mysql-group-replication, replicas: [n1, n2, n3]}
    doubts:
      u: {text: nobody has looked, reading: leader, services: [db]}
  run: can FILE kill n1
  exit: 1
  says: |
    no: can't tell whether n1 can be killed.
    unknown: nobody has looked

- name: can-load-none-lifts-the-limit
  why: "'load: none' lifts the limit only for the service that sets it."
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      web: {survive: {load: none}, replicas: [a1, b1, c1]}
      api: {replicas: [a1]}
  run: can FILE drain a --load 80%
  exit: 1
  says: |
    no: a can't be drained. api would stop.
    to accept the outage, ask again with: --may-stop api

- name: can-dependent-pauses-with-its-database
  why: The app has no replica on the machine, but waits for the election.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {zone-a: [a1, a2], zone-b: [b1, b2], zone-c: [c1, c2]}
    services:
      postgres: {elect: 10s, replicas: [a1, b1, c1]}
      cache: {replicas: [a1]}
      app: {needs: [postgres], replicas: [b2]}
  run: can FILE kill a1
  exit: 1
  says: |
    no: a1 can't be killed. cache would stop and may lose all data.
    app would pause

- name: can-assumed-system-isnt-mentioned
  why: After --assume, the missing 'system' isn't mentioned.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {shards: {p1: [a1, {at: b1, role: arbiter}]}}
  run: can FILE drain a1 --assume '*'
  exit: 1
  says: |
    no: a1 can't be drained. db would stop.
  not_text: ['set ''system'' to what']

- name: can-dependent-loses-headroom
  why: A service that loses headroom through its dependency is named, too.
  yaml: |
    faultline: 1
    topology: [a, b, c]
    services:
      rare: {replicas: [a, b, c]}
      backend: {system: stateless, replicas: [a, c, b], needs: [rare]}
  run: can FILE drain b --headroom 1
  exit: 1
  says: |
    no: b can't be drained. Too little headroom would be left.
    rare and backend would not survive 1 more failure

- name: can-kill-with-headroom-lists-each-shard
  why: After a kill, the answer has all shards that lack headroom.
  yaml: |
    faultline: 1
    levels: [dc, host]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      db: {failover: auto, replicas: [n1, n3]}
      etcd: {replicas: [n1, n2, n3]}
  run: can FILE kill n3 --headroom 1
  exit: 1
  says: |
    no: n3 can't be killed. db would stop.
  not_text: ['first:']

- name: can-one-site-lags-once
  why: The lag of the remaining site isn't added twice.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], unknown: [x1]}
    services:
      db: {system: minio-site-replication, replicas: [a2, x1]}
  run: can FILE kill b1 x1
  exit: 1
  says: |
    no: b1 and x1 can't be killed together. db may lose data.
    may lose up to 60 s

- name: can-stopping-the-leader-needs-no-caveat
  why: The caveat about another leader is only for steps that stop a follower.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2], c: [n3]}
    services:
      k8s: {system: redis-sentinel, replicas: [n1, n2], survive: none}
  run: can FILE drain n1
  exit: 0
  says: |
    yes: n1 can be drained. k8s would have no spare.
  not_text: ['if n1 leads k8s,']

- name: can-assumed-budget-doesnt-block
  why: "--assume settles a disruption budget."
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      backend: {replicas: [n3, {at: n1, role: standby}]}
    doubts:
      v: {text: nobody has looked, reading: budget, machines: [n3]}
  run: can FILE drain n3 n3 --assume '*'
  exit: 0
  says: |
    yes: n3 and n3 can be drained together. backend would have no spare.
    assumes: Raft for backend, since no 'system' is set

- name: can-first-of-equal-risks
  why: Of two failures that lose as much, the first is named.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {x: [r1, r2], y: [r3], z: [r4]}
    services:
      cache: {system: redis-sentinel, shards: {cache-0: [r1, r3, r4], cache-1: [r2, r3, r4]}}
  run: can FILE drain r3 r4 --assume '*'
  exit: 0
  says: |
    yes: r3 and r4 can be drained together. cache would have no spare.
    if r1 fails meanwhile, no copy of cache-0 would be up

- name: can-pause-of-a-dependency-isnt-a-failover
  why: A pause that comes from a dependency doesn't depend on who leads.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [v1, v2, v3, v4, v5, v6]
    services:
      v: {replicas: [v1, v2, v4], needs: {store: {mode: pass}}}
      store: {system: postgres-patroni, replicas: [v1, v6]}
  run: can FILE kill v4
  exit: 0
  says: |
    yes: v4 can be killed. v would have no spare.
  not_text: ['if v4 leads v,']

- name: can-hands-over-only-stopped-leaders
  why: A leader that the step doesn't stop needs no handover.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: postgres-patroni, replicas: [a1, b1]}
      app: {system: primary-standby, replicas: [b1], needs: {db: pass}}
  run: can FILE kill a1
  exit: 1
  says: |
    no: a1 can't be killed. db would lose data.
  not_text: ['hand over app:']

- name: can-names-the-worst-next-failure
  why: The failure that leaves the least data is named.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m(1..4)]
    services:
      s: {system: minio, drives: 4, replicas: [m(1..4)]}
      store: {replicas: [m4]}
  run: can FILE drain m1
  exit: 0
  says: |
    yes: m1 can be drained. s would have no spare.
    if m4 fails meanwhile, no copy of s would be up

- name: can-shows-only-the-shards-on-the-machine
  why: The masters' quorum doesn't make the other shards concerned.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      cache: {system: redis-cluster, replicas: [n1, n2, n3, n4, n5, n6]}
  run: can FILE kill n3
  exit: 1
  says: |
    no: n3 can't be killed. cache would lose data.
  not_text: ['cache-0']

- name: can-kill-of-a-possible-leader-counts-its-pause
  why: Only the election after a drain is routine.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {r1: {a: [a1, a2], b: [b1, b2], c: [c1]}, r2: {d: [d1, d2]}}
    services:
      db: {system: route53, replicas: [a1, d2]}
    doubts:
      u: {text: nobody has looked, reading: leader, services: [db]}
  run: can FILE kill a1
  exit: 1
  says: |
    no: can't tell whether a1 can be killed.
    a2, b, c or d1 can be killed

- name: can-names-the-busiest-machine
  why: Of several overloaded machines, the busiest is named.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {r1: {a: [a1, a2], b: [b1, b2], c: [c1]}, r2: {d: [d1, d2]}}
    services:
      db: {system: minio, shards: {p0: [c1, a1, {at: d1, role: standby}], p1: [b2, {at: a1, role: standby}, a2]}}
    domains: {node: {load: 70%}}
  run: can FILE kill a2 d
  exit: 1
  says: |
    no: a2 and d can't be killed together. db would pause.
    b2 would run at 140% of capacity or more

- name: can-pause-of-the-last-service
  why: No service passes on a pause that is too long.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: redis-cluster, replicas: [b2, {at: b1, role: learner}, {at: c2, role: standby}, {at: a1, role: standby}, {at: a2, role: standby}], needs: {store: pass}}
      store: {system: etcd, replicas: [b1, c1, a1]}
    doubts:
      u: {text: nobody has looked, reading: budget, machines: [c1]}
  run: can FILE drain c
  exit: 1
  says: |
    no: c can't be drained. A disruption budget forbids it.

- name: keep-up-what-reads-need
  why: A machine whose failure would stop only the reads has to stay up, too.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      db: {write: 1, read: 4, leader: none, replicas: [a1, a2, b1, b2, c1]}
  run: can FILE drain a1
  exit: 0
  text: ['must stay up: +a2, b1, b2 and c1']

- name: a-failed-member-is-not-taken-to-lead
  why: Of the members that the step names, only one that is up can be the leader.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1]}
    services:
      db: {system: raft, rto: 1s, replicas: [a1, b1, b2, a2, c1]}
  run: can FILE --after "kill b1" kill b
  exit: 0
  text: ['if b2 leads db']

- name: a-volume-has-no-copy-in-the-unknown-zone
  why: Where an unrelated machine is says nothing about a regional service.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {r1: {a: [a1], b: [b1], c: [c1], unknown: [x1]}}
    services:
      db: {system: aurora, replicas: [a1, b1, c1]}
  run: can FILE drain c
  exit: 0
  text: ['^yes']

- name: can-lists-some-shards-of-a-service
  why: The list of concerned shards is read after the table is built.
  yaml: |
    faultline: 1
    topology: [n1, n2, n3]
    services: {db: {shards: {p(1..20): [n1], q: [n2]}}}
  run: can FILE drain n1 --verbose
  exit: 1
  text: ['p1, p2, .* p19 and p20']

- name: can-cost-follows-its-moves
  why: Below `instead`, the cost of the moves would seem to be that of the alternative.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3], d: [d1]}
    services:
      cache: {system: redis-cluster, shards: {s0: [a1, b1], s1: [b2, c3], s2: [c1, c2]}, may_use: [a, b]}
      web: {system: stateless, replicas: [a2, d1]}
  run: can FILE drain c
  exit: 1
  text: ['move s2 .*\n +how: .*\n +cost of all these steps: cache then stops .*\n +instead: ']

- name: keep-up-partner
  why: "While one of a pair is drained, the other must stay up."
  yaml: |
    faultline: 1
    levels: [host]
    topology: [h1, h2, h3]
    shared:
      feed-a: {members: [h1, h2, h3], paired_with: feed-b}
      feed-b: {members: [h1, h2, h3]}
    services:
      kv: {system: etcd, replicas: [h1, h2, h3]}
  run: ["can", "FILE", "drain", "feed-a", "--format", "json"]
  exit: 0
  text: ['"keep_up":\s*\[[^\]]*feed-b']
  mentions: ""

- name: keep-up-needs
  why: "What the remaining replicas need must stay up, too."
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      nat: {system: stateless, replicas: [a2, b2]}
      web: {system: stateless, replicas: [a1, b1], needs: {nat: {mode: down, in: zone}}}
  run: ["can", "FILE", "drain", "a1", "--format", "json"]
  exit: 0
  text: ['"keep_up":\s*\[[^\]]*b2']
  mentions: ""

- name: headroom-masked
  why: "A single point of failure in one dependency must not hide that the drain creates another."
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2, b3], c: [c1]}
    services:
      db: {system: single, replicas: [c1]}
      nat: {system: stateless, replicas: [a2, b2]}
      web: {system: stateless, replicas: [a1, b1, b3], needs: {db: pass, nat: {mode: down, in: zone}}}
  run: ["can", "FILE", "drain", "a1", "--headroom", "1"]
  exit: 1
  mentions: |
    2 3 | 1 | a1 | b1 b3

- name: drained-switch
  why: "both switches would be off"
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1], r2: [n2], r3: [n3]}
    shared:
      sw-a: {effect: apart, members: [r1, r2, r3], paired_with: sw-b}
      sw-b: {effect: apart, members: [r1, r2, r3]}
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
  run: ["can", "FILE", "drain", "sw-b", "--after", "drain sw-a"]
  exit: 1
  mentions: |
    1 2 | 1 r1 | 2 r2 | 3 r3

- name: cut-names-the-member
  why: Clients of one member notice a cut link.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: etcd, replicas: [e1, w1, n1]}
  steps:
    - {run: can FILE cut east west, exit: 0, text: [requests to w1 fail]}
    - {run: can FILE cut north west, exit: 0, text: ["yes"], not_text: [requests to]}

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

- name: can-lists-every-move-and-objection
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: raft, shards: {p1: &two [n1, n2], p2: *two, p3: *two, p4: *two, p5: *two, p6: *two}}
  run: can FILE drain n1
  exit: 1
  text: ['first: .* p1 ', 'p6 of db', 'how: ']
  not_text: ['more edits']
