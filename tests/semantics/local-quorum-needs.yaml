# The instances of a service use the local quorum of its dependency.

- name: instances-follow-the-local-quorum
  why: Rack e1 holds two of east's three copies, so no request from east reaches LOCAL_QUORUM without it.
  yaml: |
    faultline: 1
    levels: [datacenter, rack, node]
    topology: {east: {e1: [a, b], e2: [c]}, west: {w1: [d], w2: [e], w3: [f]}, far: {x1: [x]}}
    services:
      db: {system: cassandra, consistency: LOCAL_QUORUM, replicas: [a, b, c, d, e, f]}
      one: {system: cassandra, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_ONE, replicas: [a, b, c, d, e, f]}
      app: {system: stateless, replicas: [a, c], needs: [db], survive: [rack]}
      app1: {system: stateless, replicas: [a, c], needs: [one], survive: [rack]}
      app2: {system: stateless, replicas: [a, c], needs: {one: {in: datacenter}}, survive: [rack]}
      both: {system: stateless, replicas: [a, c, d], needs: [db], survive: [rack]}
      away: {system: stateless, replicas: [x], needs: [db]}
  steps:
    - run: check FILE --verbose
      exit: 1
      text: [db has no local quorum in east, '✕ app ', '✕ app1', '✕ app2', '✓ both']
    - run: whatif FILE kill e1 --format json
      groups:
        - {service: app, name: app, writes: "no", reads: "no"}
        - {service: app1, name: app1, writes: "no", reads: "yes"}
        - {service: app2, name: app2, writes: "no", reads: "yes"}
        - {service: both, name: both, writes: "yes"}
        - {service: away, name: away, writes: partial}
    - run: whatif FILE kill a and isolate b --format json
      groups: [{service: app, name: app, writes: "no"}, {service: app1, name: app1, writes: "no"}]

- name: copies-that-cassandra-places
  why: Two of east's four nodes hold two of the three copies of some data, and one node never does.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {east: [a, b, c, d], west: [e, f, g, h]}
    services:
      db: {system: cassandra, consistency: LOCAL_QUORUM, replicas: [a, b, c, d, e, f, g, h],
           replication: {class: NetworkTopologyStrategy, east: 3, west: 3}}
      app: {system: stateless, replicas: [a, b, c, d], needs: [db], survive: [node, 2 node]}
  steps:
    - {run: check FILE --verbose, exit: 1, text: ['✓ app +node', '✕ app +2 node']}
    - {run: whatif FILE kill west, exit: 0, text: [db], not_text: [WAITS]}

- name: instances-follow-the-local-quorum-of-the-fallback
  why: >
    The first failure starts the fallback. After a second one in zone a, only zone b has the two
    replicas that it needs.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3, a4, a5, a6], b: [b1, b2, b3]}
    services:
      writes: {leader: none, write: all, read: any, fallback: {write: 2 in local zone}, replicas: [a1, a2, a3, b1, b2, b3]}
      reads: {leader: none, write: all, read: any, fallback: {write: any, read: 2 in local zone}, replicas: [a1, a2, a3, b1, b2, b3]}
      writer: {system: stateless, replicas: [a4, a5, a6], needs: [writes], survive: {writes: 2 node}}
      reader: {system: stateless, replicas: [a4], needs: [reads]}
      both: {system: stateless, replicas: [a4, b1], needs: [reads]}
  steps:
    - run: whatif FILE kill a1 --format json
      groups: [{service: writer, name: writer, writes: "yes"}, {service: reader, name: reader, reads: "yes"}]
    - run: whatif FILE kill a1 a2 --format json
      groups:
        - {service: writer, name: writer, writes: "no", reads: "yes"}
        - {service: reader, name: reader, writes: "no", reads: "no"}
        - {service: both, name: both, writes: "yes"}
    - run: whatif FILE kill a1 a2
      text: [writer +each replica needs the local quorum of writes, reader +each replica needs the local quorum of reads]
    - {run: check FILE, exit: 1, text: ["'writer' stops if a1 and a2 fail", writes has no local quorum in a]}

- name: the-fallback-binds-no-client-before-it-starts
  why: A majority of all replicas is left, so the instance in zone a uses those in zone b.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {leader: none, write: majority, read: majority, replicas: [a1, a2, b1, b2, b3],
           fallback: {write: 2 in local zone, read: 2 in local zone}}
      app: {system: stateless, replicas: [a3], needs: [db]}
  steps:
    - run: whatif FILE kill a1 a2 --format json
      groups: [{service: db, name: db, writes: "yes"}]
    - {run: whatif FILE kill a1 a2, exit: 0, text: [db], not_text: [no local quorum]}
    - run: whatif FILE kill a1 a2 b1 --format json
      groups: [{service: app, name: app, writes: "no", reads: "no"}]

- name: local-quorums-of-two-levels
  why: Rack r1 has lost its quorum for reads, so its instance of app stops, although zone a can still write.
  yaml: |
    faultline: 1
    levels: [zone, rack, node]
    topology: {a: {r1: [a1, a2, a3], r2: [a4, a5]}, b: {r3: [b1, b2]}}
    services:
      db: {leader: none, write: 2 in local zone, read: 2 in local rack, replicas: [a1, a2, a4, a5, b1, b2]}
      app: {system: stateless, replicas: [a3, a4], needs: [db]}
      front: {system: stateless, replicas: [a2], needs: {app: {in: rack}}}
  steps:
    - run: whatif FILE kill a1 --format json
      groups: [{service: front, name: front, writes: "no", reads: "no"}]

- name: a-fallback-without-a-local-quorum-frees-the-clients
  why: No zone has two replicas left, so the fallback accepts a write from anywhere.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2]}
    services:
      db: {leader: none, write: 2 in local zone, read: 2 in local zone, replicas: [a1, a2, b1, b2],
           fallback: {write: any, read: any}}
      app: {system: stateless, replicas: [a3], needs: [db]}
  steps:
    - run: whatif FILE kill a1 a2 --format json
      groups: [{service: app, name: app, writes: "no"}]
    - run: whatif FILE kill a1 a2 b1 --format json
      groups: [{service: app, name: app, writes: "yes", reads: "yes"}]

- name: a-lost-local-quorum-is-not-a-pause
  why: Cassandra goes on in the west after 2 s. The instances in the east can't write until e1 is back.
  yaml: |
    faultline: 1
    levels: [datacenter, rack, node]
    topology: {east: {e1: [a, b], e2: [c]}, west: {w1: [d], w2: [e], w3: [f]}}
    services:
      db: {system: cassandra, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_ONE, replicas: [a, b, c, d, e, f]}
      app: {system: stateless, replicas: [a, c], needs: [db], survive: {reads: rack}, rto: 5m}
  steps:
    - {run: check FILE, exit: 1, text: [FL302, "'app' stays down if e1 fails"]}
    - run: whatif FILE kill e1 --format json
      groups: [{service: app, name: app, writes: "no", reads: "yes", rto_s: null}]

- name: a-fallback-keeps-the-local-quorum-for-reads
  why: The fallback accepts a write from anywhere, but zone a can't read any more.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2]}
    services:
      db: {leader: none, write: 2 in local zone, read: any in local zone, replicas: [a1, a2, b1, b2], fallback: {write: any}}
      app: {system: stateless, replicas: [a3, b2], needs: [db]}
      front: {system: stateless, replicas: [a3], needs: {app: {in: zone}}}
  steps:
    - run: whatif FILE kill a1 a2 b1 --format json
      groups: [{service: front, name: front, writes: "no", reads: "no"}]

- name: placed-copies-follow-the-local-quorum-of-the-fallback
  why: Two of east's four nodes hold two of the three copies of some data, and one node never does.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {east: [a, b, c, d, x], west: [e, f, g, h]}
    services:
      db: {system: cassandra, write_consistency: ALL, read_consistency: ONE, replicas: [a, b, c, d, e, f, g, h],
           replication: {class: NetworkTopologyStrategy, east: 3, west: 3}, fallback: {write: majority in local datacenter}}
      app: {system: stateless, replicas: [x], needs: [db]}
  steps:
    - run: whatif FILE kill a --format json
      groups: [{service: app, name: app, writes: "yes"}]
    - run: whatif FILE kill a b --format json
      groups: [{service: app, name: app, writes: "no", rto_s: null}]

- name: a-dependency-ends-a-local-quorum
  why: Rack e4 has no replica of db, but the only storage of the three in the east.
  yaml: |
    faultline: 1
    levels: [datacenter, rack, node]
    topology:
      east: {e1: [a], e2: [b], e3: [c], e4: [s1]}
      west: {w1: [d], w2: [e], w3: [f], w4: [s2], w5: [s3]}
    services:
      san: {system: stateless, replicas: [s1, s2, s3]}
      pairs: {system: stateless, replicas: [a, s1, s2, s3]}
      db: &db {system: cassandra, consistency: LOCAL_QUORUM, replicas: [a, b, c, d, e, f], needs: {san: {in: datacenter}}, survive: [rack]}
      spared: {<<: *db, needs: {pairs: {in: datacenter}}}
      whole: {<<: *db, survive: {writes: datacenter}}
      data: {<<: *db, survive: {data: rack}}
      twice: {<<: *db, survive: {writes: 2 node}, replicas: [a, b, c, d, e, f], needs: {pairs: {in: datacenter}}}
  steps:
    - run: check FILE --verbose
      exit: 1
      text: ["FL206. 'db' fails some requests if e4 fails", its replicas there need san, '✕ db ', '✓ spared', '✓ whole', '✓ data']
      not_text: [its replicas there need pairs]
    - {run: check FILE --fail-on=warning, exit: 1, text: [2 warnings]}

- name: some-placements-keep-their-local-quorum-beside-a-fallback
  why: >
    Data with copies on e and f falls back. Other data keeps its quorum in the west, so it still binds the
    clients in the east, who have none.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {east: [a, b, c, d, x], west: [e, f, g, h]}
    services:
      db: {system: cassandra, write_consistency: LOCAL_QUORUM, read_consistency: ONE, replicas: [a, b, c, d, e, f, g, h],
           replication: {class: NetworkTopologyStrategy, east: 3, west: 3}, fallback: {write: any}}
      app: {system: stateless, replicas: [x], needs: [db]}
  steps:
    - run: whatif FILE kill a b --format json
      groups: [{service: app, name: app, writes: "no"}]
    - run: whatif FILE kill a b e f --format json
      groups: [{service: app, name: app, writes: "no"}]

- name: a-repair-restores-a-local-quorum-before-the-next-failure
  why: Only the service that replaces its first lost replica has two of three left after the second failure.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3, a4, a5, a6], b: [b1, b2, b3, b4, b5, b6]}
    services:
      near: {system: stateless, replicas: [a1, a2, a3, b1, b2, b3]}
      stays: &db {leader: none, write: 2 in local zone, read: 2 in local zone, replicas: [a4, a5, a6, b4, b5, b6],
                  needs: {near: {in: zone}}, survive: {writes: node then repair then node}, repair: none}
      heals: {<<: *db, repair: {after: 5m}}
  steps:
    - {run: check FILE --verbose, text: ['✕ stays', '✓ heals']}

- name: each-dependency-has-its-own-local-quorum
  why: Only the second dependency loses its quorum in zone a, where it still has a replica.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3, a4], b: [b1, b2]}
    services:
      first: &db {leader: none, write: 2 in local zone, read: 2 in local zone, replicas: [a2, a3, b1, b2]}
      second: {<<: *db, replicas: [a1, a2, b1, b2]}
      app: {system: stateless, replicas: [a4], needs: {first: down, second: down}}
      near: {system: stateless, replicas: [a4], needs: {second: {mode: down, in: zone}}}
  steps:
    - run: whatif FILE kill a1 --format json
      groups: [{service: app, name: app, reads: "no"}, {service: near, name: near, reads: "no"}]

- name: an-instance-that-only-reads-needs-no-quorum-for-writes
  why: Zone a can still read. Only the instance that passes writes on is of no use to its neighbor.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2]}
    services:
      db: {leader: none, write: 2 in local zone, read: any in local zone, replicas: [a1, a2, b1, b2]}
      reader: {system: stateless, replicas: [a3, b1], needs: {db: down}}
      writer: {system: stateless, replicas: [a3, b1], needs: {db: pass}}
      of-reader: {system: stateless, replicas: [a3], needs: {reader: {in: zone}}}
      of-writer: {system: stateless, replicas: [a3], needs: {writer: {in: zone}}}
  steps:
    - run: whatif FILE kill a1 --format json
      groups: [{service: of-reader, name: of-reader, writes: "yes"}, {service: of-writer, name: of-writer, writes: "no"}]

- name: a-fallback-can-narrow-the-local-quorum
  why: In fallback mode, rack r1 needs two replicas of its own to read, and its zone's are no help.
  yaml: |
    faultline: 1
    levels: [zone, rack, node]
    topology: {a: {r1: [a1, a2, a3], r2: [a4, a5]}, b: {r3: [b1, b2]}}
    services:
      db: {leader: none, write: all, read: 2 in local zone, replicas: [a1, a2, a4, a5, b1, b2],
           fallback: {write: any, read: 2 in local rack}}
      app: {system: stateless, replicas: [a3], needs: {db: down}}
  steps:
    - run: whatif FILE kill a1 --format json
      groups: [{service: app, name: app, reads: "no"}]

- name: an-exempt-shard-strands-no-clients
  why: Only the small shard has a replica in zone a, which has the only instance of its dependency there.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      near: {system: stateless, replicas: [a3, b1, b2, c1, c2]}
      all: &db {leader: none, write: any in local zone, read: any in local zone, needs: {near: {in: zone}},
                shards: {small: [a1, a2, b1, b2], large: [b1, b2, b3, c1, c2, c3]}, survive: {writes: node}}
      large: {<<: *db, survive: {writes: node, min_replicas: 5}}
  steps:
    - {run: check FILE --verbose, text: ['✕ all', '✓ large']}

- name: removing-an-instance-changes-what-all-shards-get
  why: Once its instance in the west is gone, app only has instances without a quorum for writes.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {east: [a, b, c, x], west: [d, e, f]}
    services:
      db: {system: cassandra, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_ONE, replicas: [a, b, c, d, e, f]}
      app: {system: stateless, shards: {one: [x], two: [c, e]}, needs: [db]}
  steps:
    - run: whatif FILE kill a b --format json
      groups: [{service: app, name: one, writes: partial}]
    - run: whatif FILE kill a b then remove app/two e --format json
      groups: [{service: app, name: one, writes: "no"}, {service: app, name: two, writes: "no"}]

- name: an-unknown-setting-can-strand-clients
  why: If the quorum for writes is local, zone a has none once a3 takes the only instance of near there.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3, b4]}
    services:
      near: {system: stateless, replicas: [a3, b3, b4]}
      db: {leader: none, write: 2, read: 3, replicas: [a1, a2, b1, b2], needs: {near: {in: zone}}, survive: {writes: node}}
      own: {leader: none, write: 2, read: 3, replicas: [a1, b1, b2, b3], survive: {writes: node}}
    doubts:
      local: {text: the quorum may be local, reading: value, services: [db, own], else: {write: any in local zone}}
  steps:
    - {run: check FILE --verbose, text: ['\? db +node \(writes\) +may fail some requests', '\? own +node \(writes\) +may fail some requests']}

- name: an-unknown-rack-can-strand-clients
  why: If u is in rack e1, that rack has two of the three replicas in the east. Of the other service, it has all.
  yaml: |
    faultline: 1
    levels: [datacenter, rack, node]
    topology: {east: {e1: [a], e2: [b], e3: [u]}, west: {w1: [d], w2: [e], w3: [f]}}
    services:
      db: {system: cassandra, consistency: LOCAL_QUORUM, replicas: [a, b, u, d, e, f], survive: {writes: rack}}
      small: {leader: none, write: any in local datacenter, read: all, replicas: [a, u], survive: {writes: rack}}
    doubts:
      rack: {text: the rack of u is unknown, reading: location, level: rack, machines: [u]}
  steps:
    - {run: check FILE --verbose, text: ['\? db +rack \(writes\) +may fail some requests', '\? small +rack \(writes\) +may stop']}

- name: a-cut-link-ends-the-local-quorum-of-a-dependent
  why: Zone b has two replicas, which no longer reach each other. Zone a still writes, so db runs.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2]}
    services:
      db: {leader: none, write: 2 in local zone, read: any, replicas: [a1, a2, a3, b1, b2]}
      app: {system: stateless, replicas: [b2], needs: {db: {in: zone}}}
  steps:
    - run: whatif FILE cut b1 b2 --format json
      groups: [{service: app, name: app, writes: "no"}]

- name: a-dependent-waits-for-the-failover-of-a-local-quorum
  why: Zone a keeps two replicas, so its clients write again once the operator has replaced the leader.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3, a4], b: [b1, b2], c: [c1, c2]}
    services:
      db: {leader: one, failover: operator, write: 2 in local zone, read: any in local zone, replicas: [a1, a2, a3, b1, b2, c1, c2]}
      app: {system: stateless, replicas: [a4], needs: {db: read-only}}
  steps:
    - run: whatif FILE kill a1 c --format json
      groups: [{service: app, name: app, writes: "no", rto_s: 1801}]
    - run: whatif FILE kill a1 c then promote db --format json
      groups: [{service: app, name: app, writes: "yes"}]

- name: a-stop-is-not-also-reported-as-stranded-clients
  why: A failure of the leader stops all writes. That a3 would end only a local quorum adds nothing.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3, b4]}
    services:
      near: {system: stateless, replicas: [a3, b3, b4]}
      db: {leader: one, failover: operator, write: any in local zone, read: any in local zone, replicas: [b1, b2, a1, a2],
           needs: {near: {in: zone}}, survive: {writes: node}}
  steps:
    - {run: check FILE --format json, exit: 1, codes: [FL201], not_codes: [FL206]}

- name: a-failover-restores-no-local-quorum
  why: Rack r1 has the leader and two of the three replicas in zone a. A new leader helps only the instance in zone b.
  yaml: |
    faultline: 1
    levels: [zone, rack, node]
    topology: {a: {r1: [a1, a2], r2: [a3], r3: [a4]}, b: {r4: [b1, b2]}, c: {r5: [c1, c2]}}
    services:
      db: {leader: one, failover: operator, write: 2 in local zone, read: any in local zone, replicas: [a1, a2, a3, b1, b2, c1, c2]}
      app: {system: stateless, replicas: [a3, a4], needs: [db], survive: {reads: rack}, rto: 1h}
      wide: {system: stateless, replicas: [a4, b1], needs: [db]}
  steps:
    - {run: check FILE, exit: 1, text: [FL302, "'app' stays down if r1 fails"]}
    - run: whatif FILE kill r1 --format json
      groups: [{service: app, name: app, writes: "no", rto_s: null}, {service: wide, name: wide, writes: "no", rto_s: 1801}]
    - run: whatif FILE kill r1 then promote db --format json
      groups: [{service: app, name: app, writes: "no"}, {service: wide, name: wide, writes: partial}]
    - run: whatif FILE kill r1 and isolate c --format json
      groups: [{service: app, name: app, writes: "no", rto_s: null}]

- name: the-failover-of-a-further-dependency-restores-no-local-quorum
  why: Cassandra waits for store. Once that is back, the east still has only one of its three replicas.
  yaml: |
    faultline: 1
    levels: [datacenter, rack, node]
    topology: {east: {e1: [a, b], e2: [c], e3: [x]}, west: {w1: [d], w2: [e], w3: [f]}}
    services:
      store: {leader: one, failover: operator, write: any, read: any, replicas: [a, d]}
      db: {system: cassandra, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_ONE, replicas: [a, b, c, d, e, f], needs: [store]}
      app: {system: stateless, replicas: [c, x], needs: [db], survive: {reads: rack}, rto: 1h}
  steps:
    - {run: check FILE, exit: 1, text: [FL302, "'app' stays down if e1 fails"]}
    - run: whatif FILE kill a --format json
      groups: [{service: app, name: app, writes: "no", rto_s: 1803}]
    - run: whatif FILE kill e1 then promote store --format json
      groups: [{service: db, name: db, writes: partial}, {service: app, name: app, writes: "no"}]

- name: a-replica-anywhere-in-a-datacenter-can-end-its-local-quorum
  why: If the replica on east is in rack e1, that rack has three of the five in the east. Either quorum is enough for a doubt.
  yaml: |
    faultline: 1
    levels: [datacenter, rack, node]
    topology: {east: {e1: [a1, a2], e2: [b1], e3: [c1], e4: [d1], e5: [f1]}, west: {w1: [x1], w2: [y1], w3: [z1]}}
    services:
      writer: &db {leader: none, write: majority in local datacenter, read: any, replicas: [d1, a2, c1, a1, east, x1, y1, z1],
                   survive: {writes: rack}}
      reader: {<<: *db, write: any, read: majority in local datacenter, survive: {reads: rack}}
      global: {<<: *db, write: majority}
  steps:
    - {run: check FILE --verbose, text: ['\? writer +rack \(writes\) +may fail some requests', '\? reader +rack \(reads\) +may fail some requests', '✓ global']}

- name: an-unknown-place-strands-no-clients-that-fail-anyway
  why: The clients of a datacenter fail with it, wherever u is. Only the small shard could lose a quorum with a rack.
  yaml: |
    faultline: 1
    levels: [datacenter, rack, node]
    topology: {east: {e1: [a], e2: [b], e3: [u], e4: [g], e5: [h]}, west: {w1: [d], w2: [e], w3: [f]}}
    services:
      whole: {leader: none, write: majority in local datacenter, read: any, replicas: [a, b, east, d, e, f], survive: {writes: datacenter}}
      exempt: &sharded {leader: none, write: majority in local datacenter, read: any,
                        shards: {small: [a, b, u, d, e, f], large: [a, b, u, g, h, d, e, f]}, survive: {writes: rack, min_replicas: 7}}
      bound: {<<: *sharded, survive: {writes: rack, min_replicas: 6}}
    doubts:
      rack: {text: the rack of u is unknown, reading: location, level: rack, machines: [u]}
  steps:
    - {run: check FILE --verbose, text: ['✓ whole', '✓ exempt', '\? bound +rack .* may fail some requests']}

- name: a-restore-brings-back-every-local-quorum
  why: A restore builds all of db again, so its dependents wait for that. So does one that needs a restore, too.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3, a4], b: [b1, b2], vault: [v]}
    services:
      db: {leader: none, write: 2 in local zone, read: any in local zone, replicas: [a1, a2, b1, b2, {at: v, role: backup}]}
      writer: {system: stateless, replicas: [a3], needs: {db: read-only}}
      store: {replicas: [a4, {at: v, role: backup}], needs: {db: read-only}}
  steps:
    - run: whatif FILE kill a1 a2 a4 b1 b2 --format json
      groups: [{service: db, name: db, rto_s: 16201}, {service: writer, name: writer, rto_s: 16201}, {service: store, name: store, rto_s: 32402}]

- name: a-promotion-that-drops-a-zone-frees-its-clients
  why: The promotion goes on with a4 alone. Zone b then has no replicas, so its instance uses zone a.
  yaml: |
    faultline: 1
    levels: [zone, rack, node]
    topology: {a: {r1: [a1, a2], r2: [a4]}, b: {r3: [b1, b2, b3]}}
    services:
      db: {leader: one, failover: operator, replicas: [a2, a1, a4, b1, b2], write: all in local zone, read: majority}
      app: {system: stateless, replicas: [b3], needs: {db: read-only}}
  steps:
    - run: whatif FILE kill b1 b2 r1 --format json
      groups: [{service: app, name: app, writes: "no", rto_s: 1801}]
    - run: whatif FILE kill b1 b2 r1 then promote db --format json
      groups: [{service: app, name: app, writes: "yes"}]
