- name: check-tells-two-replicas-from-one-of-another-service
  why: b1 has two replicas of cache, and b2 one of db, so their failures aren't alike. With a1 and c1, b2 has all copies of db.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {r1: {a: [a1, a2], b: [b1, b2]}, r2: {c: [c1, c2]}}
    services:
      config: {write: 2, read: any, ack: insync, replicas: [a2, c1, a2]}
      cache:
        write: 1 in local zone
        read: 2 in local region
        leader: none
        replicas: [c1, b1, a1, a2, b1, c2]
        needs: {config: {mode: down, in: region}}
      db: {write: 2, read: any, ack: insync, replicas: [a1, c1, b2, c1], needs: {cache: pass}, survive: {data: [3 node]}}
  run: check FILE
  exit: 1
  text: ['FL202.* if a1, b2 and c1 fail']

- name: check-names-a-node-that-fails-behind-a-failed-switch
  why: The switch only cuts n1 off, which goes on as the only replica. It takes the failure of n1 to lose the data.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2]
    shared: {switch: {members: [n1], effect: apart}}
    services:
      db: {system: single, replicas: [n1], survive: {data: [shared then node]}}
  run: check FILE
  exit: 1
  text: ['FL202.*switch.*n1']

- name: check-rto-counts-the-failure-of-what-a-standby-needs-to-start
  why: A standby without data has to start, and waits for the registry, which nobody can bring back after n1 has failed.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      registry: {system: stateless, replicas: [n1]}
      app:
        system: stateless
        failover: manual
        replicas: [n2, {at: n3, role: standby}, {at: n4, role: standby}]
        needs: {registry: start}
        survive: [2 node]
        rto: 1h
  steps:
    - run: whatif FILE kill n1 n2 --format json
      groups: [{service: app, name: app, writes: 'no', rto_s: null}]
    - run: check FILE
      exit: 1
      text: ['FL204.* if n1 and n2 fail', 'it needs registry', '2 of 2 requirements are missed']

- name: check-may-lose-of-a-dependency-counts-what-its-storage-loses
  why: A failover of the disk loses 30 s of what files keeps there, so the failures that app must survive exceed its 5 s.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      disk: {system: primary-standby, failover: auto, lag: 30s, replicas: [n1, n2]}
      files: {system: stateless, data_in: needs, replicas: [n1, n2, n3], needs: {disk: pass}, may_lose: 5s}
      app: {system: stateless, replicas: [n1, n2, n3], needs: {files: pass}, survive: {writes: [node]}}
  run: check FILE
  text: ["FL410.*'files'", 'can exceed this limit']

- name: check-counts-an-exempt-shard-that-stops-the-others-after-a-repair
  why: With shard_outage, the service stops with its smallest shard, whether or not a repair comes in between.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db:
        system: raft
        shard_outage: all
        repair: {after: 5m}
        shards: {big: [n1, n2, n3], small: [n5]}
        survive: {writes: [node then repair then node], min_replicas: 2}
  run: check FILE
  exit: 1
  text: ['FL201.*n5 fails']

- name: check-takes-the-zone-of-a-dependency-with-mixed-failures
  why: db is somewhere in zone a, so it stops once both nodes of that zone have failed, whatever took them.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    shared: {feed: {members: [a1]}}
    services:
      db: {system: stateless, replicas: [a]}
      at-once: {system: stateless, replicas: [b1, b2, c1], needs: [db], survive: {writes: [shared + node]}}
      in-turn: {system: stateless, replicas: [b1, b2, c1], needs: [db], survive: {writes: [node then node]}}
  run: check FILE --assume '*'
  exit: 1
  text: ["FL204.*'at-once'.*a2 and feed", "2 of 2 requirements are missed"]
