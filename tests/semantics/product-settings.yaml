- name: settings-get-one-note
  why: Timers beside ttl are no errors.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      etcd: {system: etcd, replicas: [a2, b2, c2]}
      db: {system: patroni, retry_timeout: 10, use_slots: true, master_start_timeout: 300, needs: [etcd], replicas: [a1, b1, c1]}
  steps:
    - run: check FILE
      exit: 0
      text: ["use_slots,\\s+master_start_timeout .not read"]
    - run: whatif FILE kill a1 --format json
      groups: [{service: db, name: db, rto_s: 40}]

- name: settings-with-typos-fail
  why: Only real names and values are accepted.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      a: {system: patroni, retry_timeot: 10, replicas: [a1, b1, c1]}
      b: {system: patroni, fsync: of, replicas: [a1, b1, c1]}
      c: {system: etcd, retry_timeout: 10, replicas: [a1, b1, c1]}
      d: {system: patroni, dcs: {loop_wat: 5}, replicas: [a1, b1, c1]}
      e: {system: etcd, replicas: [a1, {at: b1, priority: 0}]}
      f: {system: mongodb, version: new, replicas: [a1, b1, c1]}
      g: {system: nomad, my_color: red, replicas: [a1, b1, c1]}
  steps:
    - run: check FILE
      exit: 1
      text: ["did you mean 'retry_timeout'", "one of these: on off", ":7:\\d+: error", "did you mean 'loop_wait'", "role: follower", "such as 5.0", ":11:\\d+: error"]

- name: settings-in-sections
  why: People paste the nesting of the product.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      etcd: {system: etcd, replicas: [a2, b2, c2]}
      db: {system: patroni, bootstrap: {dcs: {ttl: 60, postgresql: {use_slots: true, parameters: }}}, needs: [etcd], replicas: [a1, b1, c1]}
      m: {system: mongodb, settings: {electionTimeoutMillis: 2000}, writeConcern: {w: 1}, replicas: [a1, b1, c1]}
      g: {system: galera, wsrep_provider_options: "gcache.size=1G; evs.suspect_timeout = PT30S", replicas: [a1, b1, c1]}
  steps:
    - run: whatif FILE kill a1 --format json
      groups: [{service: db, name: db, rto_s: 70}, {service: m, name: m, rto_s: 12, data: tail}, {service: g, name: g, rto_s: 30}]

- name: settings-of-members
  why: A member with priority 0 votes, but never leads.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: mongodb, replicas: [a1, {at: b1, priority: 0}, {at: c1, arbiterOnly: true, priority: 0}]}
      m: {system: mongodb, replicas: [{at: a1, priority: 2}, {at: b1, priority: 0.5}, c1]}
  steps:
    - run: whatif FILE kill a1 --format json
      groups: [{service: db, name: db, writes: 'no'}, {service: m, name: m, writes: 'yes'}]

- name: settings-that-may-matter-are-doubts
  why: One member can have most of the weight.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: galera, pc.weight: 3, survive: [zone], replicas: [a1, b1, c1]}
  steps:
    - run: check FILE --format json
      codes: [FL430]
    - run: can FILE drain a1
      exit: 1
      text: ["^no: can't tell"]
    - run: can FILE drain a1 --assume galera-pc.weight
      exit: 0

- name: settings-that-no-list-has
  why: A key about timers or replication is a doubt, and any other an error.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      vip: {system: keepalived, advert_int: 10, replicas: [{at: a1, priority: 150}, b1]}
      db: {system: tikv, raft-store-max-leader-lease: 60s, rto: 5m, replicas: [a1, b1, c1]}
      web: {system: pacemaker, fence-reaction: stop, survive: [zone], replicas: [a2, b2, c2]}
  steps:
    - run: whatif FILE kill a1 --format json
      groups: [{service: vip, name: vip, rto_s: 40}]
    - run: whatif FILE kill a1 --verbose
      text: ["that setting matters in a failure"]
    - run: check FILE --format json
      exit: 1
      codes: [FL423, FL430]
      not_codes: [FL020]

- name: settings-choose-the-system
  why: Only mirrored queues have ha-mode.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      q: {system: rabbitmq, ha-mode: all, replicas: [a1, b1, c1]}
      k: {system: kafka, request.required.acks: 1, replicas: [a1, b1, c1]}
      p: {system: postgres, synchronous_standby_names: "ANY 2 (b1, c1)", replicas: [a1, b1, c1]}
  steps:
    - run: whatif FILE kill b1 c1 --format json
      groups: [{service: q, name: q, writes: 'yes'}]
    - run: whatif FILE kill a1 --format json
      groups: [{service: k, name: k, data: tail}]
    - run: whatif FILE kill c1 --format json
      groups: [{service: p, name: p, writes: 'no'}]

- name: versions-select-defaults
  why: MongoDB had w 1 before 5.0, and MySQL no expel timeout before 8.0.21.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      old: {system: mongodb, version: 4.4, replicas: [a1, b1, c1]}
      named: {system: MongoDB 4.x, replicas: [a1, b1, c1]}
      set: {system: mongodb, version: 4.4, w: majority, replicas: [a1, b1, c1]}
      new: {system: mongodb, version: 5.0, replicas: [a1, b1, c1]}
      gr: {system: innodb-cluster, version: 8.0.17, replicas: [a1, b1, c1]}
      gr8: {system: innodb-cluster, version: 8.0, replicas: [a1, b1, c1]}
      k: {system: kafka, version: 0.8.1.1, replicas: [a1, b1, c1]}
      e: {system: etcd, version: 2.3, replicas: [a1, b1, c1]}
  steps:
    - run: whatif FILE kill a1 --format json
      groups: [{service: old, name: old, data: tail}, {service: named, name: named, data: tail}, {service: set, name: set, data: safe}, {service: new, name: new, data: safe}, {service: gr, name: gr, rto_s: 7}, {service: gr8, name: gr8, rto_s: 22}, {service: k, name: k, rto_s: 6}]
    - run: check FILE
      text: ["2.3 counts as 3.0"]

- name: timers-below-the-minimum-are-raised
  why: Patroni raises ttl to 20 s.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      etcd: {system: etcd, replicas: [a2, b2, c2]}
      db: {system: patroni, ttl: 1, loop_wait: 1, needs: [etcd], replicas: [a1, b1, c1]}
  steps:
    - run: whatif FILE kill a1 --format json
      groups: [{service: db, name: db, rto_s: 30}]
    - run: check FILE
      exit: 0
      text: ["'ttl' counts as 20s"]

- name: timers-of-patroni
  why: Standbys watch the leader key, but the leader only sees a standby's key expire in its loop.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      etcd: {system: etcd, replicas: [a2, b2, c2]}
      db: {system: patroni, ttl: 60, loop_wait: 40, needs: [etcd], replicas: [a1, b1, c1]}
      sync: {system: postgres-patroni-strict, ttl: 60, loop_wait: 40, needs: [etcd], replicas: [a1, b1, c1]}
  steps:
    - run: whatif FILE kill a1 --format json
      groups: [{service: db, name: db, rto_s: 70}, {service: sync, name: sync, rto_s: 70}]
    - run: whatif FILE kill b1 --format json
      groups: [{service: sync, name: sync, rto_s: 100}]
    - run: whatif FILE kill a1 --verbose
      exit: 0
      text: ["pauses are estimates"]
      not_text: ["(?s)are estimates.*are estimates"]

- name: timers-of-other-products
  why: Each pause follows the timers that its system file cites.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      z: {system: zookeeper, tickTime: 500, syncLimit: 4, replicas: [a1, b1, c1]}
      c: {system: consul, performance: {raft_multiplier: 1}, replicas: [a1, b1, c1]}
      p: {system: ceph, osd heartbeat grace: 5, replicas: [a1, b1, c1]}
      s: {system: redis-sentinels, down-after-milliseconds: 5000, failover-timeout: 60000, replicas: [a2, b2, c2]}
      r: {system: redis-sentinel, needs: [s], replicas: [a1, b1, c1]}
      m: {system: repmgr, failover: automatic, reconnect_attempts: 3, replicas: [a1, b1, c1]}
  steps:
    - run: whatif FILE kill a1 --format json
      groups: [{service: z, name: z, rto_s: 3}, {service: c, name: c, rto_s: 4}, {service: p, name: p, rto_s: 17}, {service: r, name: r, rto_s: 7}, {service: m, name: m, rto_s: 40}]

- name: timers-of-redis-cluster
  why: The timeout begins with a ping, which can be half a timeout away.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      r: {system: redis-cluster, replicas: [a1, b1, c1, b2, c2, a2]}
  steps:
    - run: can FILE drain a1 --pause 17s
      exit: 1
      text: ['(?m)^no:']
    - run: can FILE drain a1 --pause 25s
      exit: 0
      text: ['(?m)^yes:']

- name: settings-of-azure
  why: These values are in the Azure SDK.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {r1: [a, b, c], r2: [d, e]}
    services:
      f: {system: azure-files, sku: PremiumV2_ZRS, survive: [zone], replicas: [r1]}
      r: {system: azure-redis, zonal_allocation_policy: UserDefined, replicas: [r1]}
  steps:
    - run: check FILE
      exit: 0
      text: ["passed: 1 req"]

- name: settings-of-members-survive-a-move
  why: A move that splits a range writes its items anew.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1], b: [b1, b2], c: [c1]}
    services:
      db: {system: mongodb, spread: zone, replicas: [a1, {at: 'b(1..2)', priority: 0}]}
  run: suggest FILE --format yaml
  text: ['at: .?c1.?, priority: 0']

- name: patroni-has-one-synchronous-standby
  why: With the leader and that standby in one site, nobody is promoted (patroni/patroni issue 1915).
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [n1, n2], dc2: [n3, n4]}
    services:
      db: {system: patroni, synchronous_mode: true, replicas: [n1, n2, n3, n4]}
  run: whatif FILE kill dc1 --format json
  groups: [{service: db, name: db, writes: 'no'}]

- name: patroni-may-step-down-during-an-election
  why: An election in Consul outlasted retry_timeout (patroni/patroni issue 1003).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, c1, c2, c3]
    services:
      consul: {system: consul, replicas: [c1, c2, c3]}
      db: {system: patroni, retry_timeout: 3, needs: [consul], replicas: [n1, n2]}
      patient: {system: patroni, ttl: 70, retry_timeout: 30, needs: [consul], replicas: [n1, n2]}
  run: whatif FILE kill c1
  exit: 0
  text: [longer than 'retry_timeout' of db]
  not_text: [of patient]

- name: elasticsearch-before-7-splits
  why: minimum_master_nodes was 1 by default (elastic/elasticsearch issue 10935). Version 7 and OpenSearch ignore it.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      old: {system: elasticsearch, version: 1.4, replication_factor: 3, replicas: [a1, b1, c1]}
      one: {system: elasticsearch, discovery.zen.minimum_master_nodes: 1, replication_factor: 3, replicas: [a1, b1, c1]}
      two: {system: elasticsearch, version: 6.8, discovery.zen.minimum_master_nodes: 2, replication_factor: 3, replicas: [a1, b1, c1]}
      new: {system: elasticsearch, version: 7.10, discovery.zen.minimum_master_nodes: 1, replication_factor: 3, replicas: [a1, b1, c1]}
      fork: {system: opensearch, version: 2.11, replication_factor: 3, replicas: [a1, b1, c1]}
  steps:
    - run: whatif FILE isolate a1
      exit: 0
      text: ['old .*SPLIT BRAIN', 'one .*SPLIT BRAIN']
      not_text: ['(two|new|fork) .*SPLIT BRAIN', 'unknown']

- name: elasticsearch-needs-its-minimum-of-masters
  why: With 3 of 3, one stopped node is an outage (hbz/lobid issue 466).
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      es: {system: elasticsearch, discovery.zen.minimum_master_nodes: 3, replication_factor: 3, replicas: [a1, b1, c1]}
  steps:
    - run: whatif FILE drain b1 --format json
      groups: [{service: es, name: es, writes: 'no'}]

- name: settings-on-all-replicas-count
  why: Each server has its own configuration file.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      db: {system: etcd, replicas: [{at: a1, election-timeout: 5000}, {at: b1, election-timeout: 5000}, {at: c1, election-timeout: 5000}]}
      same: {system: etcd, election-timeout: 5000, replicas: [a1, b1, c1]}
      kv: {system: consul, replicas: [{at: a1, server: true, retry_join: [b1]}, b1, c1]}
      pg: {system: patroni, replicas: [a1, {at: b1, tags: {nofailover: true, clonefrom: false}}]}
  steps:
    - run: whatif FILE kill a1 --format json
      exit: 0
      groups: [{service: db, name: db, rto_s: 10}, {service: same, name: same, rto_s: 10}, {service: kv, name: kv, writes: 'yes'}, {service: pg, name: pg, writes: 'no'}]
      not_text: ["isn't modeled"]

- name: settings-on-some-replicas-are-doubts
  why: The model has one value for a service.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      es: {system: elasticsearch, replication_factor: 3, replicas: [{at: a1, discovery.zen.minimum_master_nodes: 2}, b1, {at: c1, discovery.zen.minimum_master_nodes: 3}]}
      db: {system: galera, replicas: [{at: a2, wsrep_provider_options: "pc.weight=3"}, b2, c2]}
      cache: {system: redis-sentinel, replicas: [{at: a3, min-replicas-to-write: 1}, b3]}
  steps:
    - run: can FILE drain b1
      exit: 1
      text: ["a replica of es has 'discovery.zen.minimum_master_nodes: 3'"]
    - run: can FILE drain a2
      exit: 1
      text: ["a replica of db has 'pc.weight: 3'"]
    - run: can FILE drain b3
      exit: 1
      text: ["a replica of cache has 'min-replicas-to-write: 1'"]

- name: settings-on-replicas-with-typos-fail
  why: Only real names and values are accepted.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      a: {system: galera, replicas: [{at: a1, wsrep_node_nam: a}, b1, c1]}
      b: {system: galera, replicas: [{at: a1, fsync: on}, b1, c1]}
      c: {system: galera, replicas: [{at: a1, wsrep_on: of}, b1, c1]}
  steps:
    - run: check FILE
      exit: 1
      text: ["did you mean 'wsrep_node_name'", "unknown key 'fsync'", "one of these: on off"]
    - files:
        value.yaml: |
          faultline: 1
          topology: [a, b]
          services: {cache: {system: redis-sentinel, replicas: [a, {at: b, appendonly: maybe}]}}
      run: check value.yaml
      exit: 1
      text: ["'maybe' is not a valid value for 'appendonly'"]

- name: settings-of-public-reports
  why: Their authors show these keys and names, and none of them leaves a doubt.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      kv: {system: consul, version: v1.0.6, bootstrap: false, server: true, replicas: [a1, b1, c1]}
      db: {system: MariaDB Galera Cluster, replicas: [a1, b1, c1]}
      t1: {system: kafka, partitions: 2, replication_factor: 3, replicas: [a1, b1, c1]}
      t2: {system: kafka, PartitionCount: 1, ReplicationFactor: 3, replicas: [a1, b1, c1]}
      r1: {system: redis-sentinel, cluster: {enabled: true, slaveCount: 2}, sentinel: {enabled: true, downAfterMilliseconds: 4000}, replicas: [a1, b1, c1]}
      r2: {system: redis, cluster: {enabled: true, slaveCount: 2}, sentinel: {enabled: true, downAfterMilliseconds: 4000}, replicas: [a1, b1, c1]}
      r3: {system: redis-sentinel, sentinel down-after-milliseconds: mymaster 4000, replicas: [a1, b1, c1]}
  steps:
    - run: whatif FILE kill a1 --format json
      exit: 0
      groups: [{service: kv, name: kv, writes: 'yes'}, {service: db, name: db, writes: 'yes'}, {service: t1, name: t1, writes: 'yes'}, {service: t2, name: t2, writes: 'yes'}, {service: r1, name: r1, rto_s: 6}, {service: r2, name: r2, rto_s: 6}, {service: r3, name: r3, rto_s: 6}]
      not_text: ["isn't modeled"]

- name: redis-cluster-names-only-its-replicas
  why: The other three nodes are masters, and two of them are a majority (redis/redis issue 2989).
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      db: {system: redis-cluster, replicas: [a1, b1, c1, {at: a2, role: slave}, {at: b2, role: slave}, {at: c2, role: slave}]}
  steps:
    - run: whatif FILE drain a1 b1
      text: ["^outage", "a1, b1 and c1 are its masters"]
    - run: whatif FILE drain a1
      text: ["^pause"]

- name: kafka-session-depends-on-its-coordinator
  why: ZooKeeper's session is 18 s, and that of KRaft 9 s. Version 4.0 removed ZooKeeper.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      zk: {system: zookeeper, replicas: [a2, b2, c2]}
      raft: {system: kraft, replicas: [a3, b3, c3]}
      v3: {system: kafka, version: 3.6, replicas: [a1, b1, c1]}
      v4: {system: kafka, version: 4.0, replicas: [a1, b1, c1]}
      roles: {system: kafka, version: 3.6, process.roles: broker, replicas: [a1, b1, c1]}
      connect: {system: kafka, zookeeper.connect: "a2:2181", replicas: [a1, b1, c1]}
      on-zk: {system: kafka, needs: [zk], replicas: [a1, b1, c1]}
      on-raft: {system: kafka, version: 3.6, needs: [raft], replicas: [a1, b1, c1]}
      own: {system: kafka, zookeeper.session.timeout.ms: 6000, needs: [zk], replicas: [a1, b1, c1]}
  steps:
    - run: whatif FILE kill a1 --format json
      groups: [{service: v3, name: v3, rto_s: 18}, {service: v4, name: v4, rto_s: 9}, {service: roles, name: roles, rto_s: 9}, {service: connect, name: connect, rto_s: 18}, {service: on-zk, name: on-zk, rto_s: 18}, {service: on-raft, name: on-raft, rto_s: 9}, {service: own, name: own, rto_s: 6}]

- name: mongodb-journal-depends-on-w
  why: Only w majority waits for the journal without j.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      majority: {system: mongodb, w: majority, j: false, replicas: [a1, b1, c1]}
      two: {system: mongodb, w: 2, replicas: [a1, b1, c1]}
      journaled: {system: mongodb, w: 2, j: true, replicas: [a1, b1, c1]}
  steps:
    - run: whatif FILE kill a b c then heal a b c --format json
      groups: [{service: majority, name: majority, data: safe}, {service: two, name: two, data: tail}, {service: journaled, name: journaled, data: safe}]

- name: cassandra-keyspace-names-datacenters
  why: A keyspace has copies only in the datacenters that it names.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      both: {system: cassandra, replication: {class: NetworkTopologyStrategy, a: 3, b: 3}, replicas: [a1, a2, a3, b1, b2, b3]}
      one: {system: cassandra, replication: {class: NetworkTopologyStrategy, a: 3}, replicas: [a1, a2, a3, b1, b2, b3]}
      renamed: {system: cassandra, replication_factor: {east: 3, west: 3}, replicas: [a1, a2, a3, b1, b2, b3]}
      uneven: {system: cassandra, replication: {class: NetworkTopologyStrategy, a: 3, c: 1}, replicas: [a1, a2, a3, c1, c2, c3]}
  steps:
    - run: whatif FILE kill a --format json
      groups: [{service: both, name: both, writes: partial}, {service: one, name: one, writes: 'no'}, {service: renamed, name: renamed, writes: partial}]
    - run: can FILE drain c1
      exit: 1
      text: ["^no: .*", "uneven"]

- name: cassandra-keyspace-with-mistakes
  why: A datacenter that matches no domain is not dropped.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      a: {system: cassandra, replication: {class: NetworkTopologyStrategy, a: 3, west: 2}, replicas: [a1, a2, a3, b1, b2, b3]}
  steps:
    - run: check FILE
      exit: 1
      text: ["'west' is not a datacenter"]
    - files:
        empty.yaml: |
          faultline: 1
          topology: [a, b, c]
          services: {db: {system: cassandra, replication: {class: SimpleStrategy}, replicas: [a, b, c]}}
      run: check empty.yaml
      exit: 1
      text: ["the keyspace has no copies"]

- name: settings-as-environment-variables
  why: A variable means what its setting means, so it has the same effect, and no doubt of its own.
  yaml: |
    faultline: 1
    topology: [a, b, c]
    services:
      e1: {system: etcd, election-timeout: 5000, replicas: [a, b, c]}
      e2: {system: etcd, ETCD_ELECTION_TIMEOUT: 5000, ETCD_SNAPSHOT_COUNT: 10000, ETCD_INITIAL_CLUSTER_TOKEN: k8s,
        ETCD_INITIAL_CLUSTER_STATE: existing, replicas: [a, b, c]}
      e3: {system: etcd, replicas: [{at: a, ETCD_ELECTION_TIMEOUT: 5000}, {at: b, ETCD_ELECTION_TIMEOUT: 5000}, {at: c, ETCD_ELECTION_TIMEOUT: 5000}]}
      k1: {system: kafka, KAFKA_MIN_INSYNC_REPLICAS: 3, replicas: [a, b, c]}
      k2: {system: kafka, environment: {KAFKA_CFG_MIN_INSYNC_REPLICAS: 3, KAFKA_CFG_NUM_PARTITIONS: 3}, replicas: [a, b, c]}
      s: {system: elasticsearch, ES_SETTING_DISCOVERY_SEED__HOSTS: a, replicas: [a, b, c]}
      z1: {system: zookeeper, tickTime: 9000, replicas: [a, b, c]}
      z2: {system: zookeeper, ZOO_TICK_TIME: 9000, replicas: [a, b, c]}
  steps:
    - run: whatif FILE kill a --format json
      exit: 0
      groups: [{service: e1, name: e1, rto_s: 10}, {service: e2, name: e2, rto_s: 10}, {service: e3, name: e3, rto_s: 10},
        {service: k1, name: k1, writes: 'no'}, {service: k2, name: k2, writes: 'no'},
        {service: z1, name: z1, rto_s: 46}, {service: z2, name: z2, rto_s: 46}]
      not_text: ["isn't modeled"]
    - files:
        typo.yaml: |
          faultline: 1
          topology: [a, b, c]
          services:
            e: {system: etcd, ETCD_SNAPSHOT_CONT: 1, replicas: [a, b, c]}
            f: {system: etcd, ETCD_INITIAL_CLUSTER_STAT: new, replicas: [a, b, c]}
      run: check typo.yaml
      exit: 1
      text: ["unknown key 'ETCD_SNAPSHOT_CONT'", "did you mean 'snapshot-count'", "did you mean 'initial-cluster-state'"]

- name: settings-of-sample-configurations
  why: Paths, ports and logging get the note, and leave no doubt.
  yaml: |
    faultline: 1
    topology: [a, b, c]
    services:
      sentinels: {system: redis-sentinels, loglevel: verbose, port: 26379, dir: /tmp, sentinel sentinel-user: u, replicas: [a, b, c]}
      redis: {system: redis-sentinel, dbfilename: dump.rdb, lfu-decay-time: 1, needs: [sentinels], replicas: [a, {at: b, port: 6380}]}
      etcd: {system: etcd, ETCD_DATA_DIR: /d, ETCD_METRICS: basic, ETCD_PROXY: off, replicas: [{at: a, name: e1}, {at: b, ETCD_NAME: e2}, c]}
      pg: {system: patroni, restapi: {listen: ':8008'}, etcd: {hosts: [a, b]}, postgresql: {data_dir: d, parameters: {shared_buffers: 1GB}},
        needs: [etcd], replicas: [a, b, c]}
      my: {system: galera, datadir: /d, bind_address: 0.0.0.0, replicas: [a, b, c]}
      mongo: {system: mongodb, net: {port: 27017}, storage: {dbPath: /d}, systemLog: {path: /l}, replicas: [a, b, c]}
      kafka: {system: kafka, num.io.threads: 8, KAFKA_LOG_DIRS: /d, KAFKA_HEAP_OPTS: -Xmx1G, replicas: [a, b, c]}
      mq: {system: rabbitmq-quorum, listeners.tcp.default: 5672, log.file.level: info, ssl_options.versions.1: tlsv1.3, replicas: [a, b, c]}
      zk: {system: zookeeper, dataDir: /d, ZOO_MY_ID: 1, replicas: [a, b, c]}
      consul: {system: consul, data_dir: /d, ports: {http: 8500}, replicas: [a, b, c]}
      vault: {system: vault, ui: true, listener: {tcp: {address: ':8200'}}, replicas: [a, b, c]}
      es: {system: elasticsearch, path.data: /d, http.port: 9200, replicas: [a, b, c]}
      cassandra: {system: cassandra, concurrent_reads: 32, data_file_directories: [/d], replicas: [a, b, c]}
      ceph: {system: ceph, public network: 10.0.0.0/24, replicas: [a, b, c]}
  steps:
    - run: check FILE --format json
      exit: 0
      codes: [FL423]
      not_codes: [FL020]
    - run: whatif FILE kill c --format json
      exit: 0
      json: {services: [{name: sentinels, status: at-risk}, {name: redis, status: ok}, {name: etcd, status: at-risk}, {name: pg, status: degraded}, {name: my, status: at-risk}, {name: mongo, status: at-risk}, {name: kafka, status: degraded}, {name: mq, status: at-risk}, {name: zk, status: at-risk}, {name: consul, status: at-risk}, {name: vault, status: at-risk}, {name: es, status: degraded}, {name: cassandra, status: at-risk}, {name: ceph, status: at-risk}, {name: es (masters), status: at-risk}]}
      not_text: ["isn't modeled"]
    - files:
        typo.yaml: |
          faultline: 1
          topology: [a, b, c]
          services:
            s: {system: redis-sentinels, loglevl: verbose, replicas: [a, b, c]}
            e: {system: etcd, loglevel_max: 1, shared_buffers: 1GB, replicas: [a, b, c]}
            m: {system: mongodb, net: {survive: [node]}, replicas: [a, b, c]}
            q: {system: rabbitmq-quorum, may.lose: 1s, replicas: [a, b, c]}
        at.yaml: |
          faultline: 1
          topology: [a]
          services: {e: {system: etcd, replicas: [{name: a}]}}
      run: check typo.yaml at.yaml
      exit: 1
      text: ["did you mean 'loglevel'", "unknown keys 'loglevel_max' and 'shared_buffers'", "unknown key 'survive'",
        "did you mean 'may_lose'", "did you mean 'at'"]

- name: versions-on-replicas
  why: A version that all replicas have counts. One that only some have is a doubt where it changes a default.
  yaml: |
    faultline: 1
    topology: [a, b, c]
    services:
      all: {system: mongodb, replicas: [{at: a, version: 4.4}, {at: b, version: 4.4}, {at: c, version: 4.4}]}
      some: {system: mongodb, replicas: [{at: a, version: 4.4}, {at: b, version: 5.0}, c]}
      new: {system: mongodb, replicas: [{at: a, version: 7.0}, {at: b, version: latest}, c]}
      etcd: {system: etcd, replicas: [{at: a, version: v3.5.9}, {at: b, version: 3.x}, {at: c, version: 2.3}]}
      search: {system: opensearch, replicas: [{at: a, version: 2.11}, b, c]}
      web: {system: stateless, replicas: [{at: a, version: blue}, b]}
  steps:
    - run: whatif FILE kill a --format json
      exit: 0
      groups: [{service: all, name: all, data: tail}]
      text: ["a replica of some has a version with another default for 'w'"]
      not_text: ["a replica of (all|new|search|web)"]
    - run: check FILE --format json
      exit: 0
      codes: [FL423]
      not_codes: [FL020]
    - files:
        old.yaml: |
          faultline: 1
          topology: [a, b, c]
          services: {es: {system: elasticsearch, replication_factor: 3, replicas: [{at: a, version: 6.8}, b, c]}}
      run: whatif old.yaml isolate a
      text: ["a replica of es has a version with another default"]
    - files:
        list.yaml: |
          faultline: 1
          topology: [a, b]
          services: {db: {system: mongodb, replicas: [{at: a, version: [4]}, b]}}
      run: check list.yaml
      exit: 1
      text: ["not a valid value for 'version'"]

- name: unknown-keys-of-replicas-get-their-own-hint
  why: The list is right, and only the key is wrong.
  yaml: |
    faultline: 1
    topology: [a, b, c]
    services:
      db: {system: etcd, replicas: [{at: a, color: red}, {at: b, favorite_color: red}, c]}
  run: check FILE
  exit: 1
  text: ["has the keys at and role"]
  not_text: ["write a list"]
