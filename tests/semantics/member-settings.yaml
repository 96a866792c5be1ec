# Settings that say who votes or confirms.
- name: only-named-standbys-confirm
  why: PostgreSQL 15 manual, synchronous_standby_names. On a real cluster, d was async, and commits waited for b.
  yaml: |
    faultline: 1
    topology: [a, b, c, d, e, f]
    services:
      named: {system: postgres, synchronous_standby_names: "ANY 2 (b, c)", replicas: [a, b, c, d]}
      quoted: {system: postgres, synchronous_standby_names: 'any 2("B",c,a)', replicas: [a, b, c, d]}
      plain: {system: postgres, synchronous_standby_names: b, replicas: [a, b, c]}
      other: {system: postgres, synchronous_standby_names: c, replicas: [a, b, c]}
      star: {system: postgres, synchronous_standby_names: "ANY 2 (*)", replicas: [a, b, c, d]}
      four: {system: postgres, synchronous_standby_names: "ANY 4 (b, c, d, e, f)", replicas: [a, b, c, d, e, f]}
  run: whatif FILE drain b --format json
  groups:
    - {service: named, name: named, writes: 'no'}
    - {service: quoted, name: quoted, writes: 'no'}
    - {service: plain, name: plain, writes: 'no'}
    - {service: other, name: other, writes: 'yes'}
    - {service: star, name: star, writes: 'yes'}
    - {service: four, name: four, writes: 'yes'}

- name: lists-that-differ-from-the-replicas
  why: A list with other names is a doubt only if its length could change the answer.
  yaml: |
    faultline: 1
    topology: [a, b, c, d, pg, zk, kv, ctl, log, late]
    services:
      all: {system: postgres, synchronous_standby_names: "ANY 1 (s1, s2)", replicas: [a, b, c]}
      spare: {system: postgres, synchronous_standby_names: "ANY 1 (s1, s2)", replicas: [a, b, c, d]}
      ensemble:
        system: zookeeper
        ZOO_SERVERS: server.1=a:2888:3888;2181 server.2=b:2888:3888 server.3=c:2888:3888 server.4=d:2888:3888:observer
        replicas: [a, b, c, {at: d, peerType: observer}]
      store: {system: etcd, initial-cluster: "x=https://[::1]:2380,x=http://x:7001,y=http://y:2380,z=http://z:2380", replicas: [a, b, c]}
      postgres: {system: postgres, synchronous_standby_names: "ANY 2 (s1, s2)", replicas: [a, pg, c, d]}
      zookeeper: {system: zookeeper, server.1: "z1:2888:3888", server.2: "z2:2888:3888", replicas: [a, zk, c]}
      etcd: {system: etcd, initial-cluster: "e1=http://10.0.0.1:2380", replicas: [a, kv, c]}
      kraft: {system: kraft, controller.quorum.voters: "1@k:1,2@k:2,3@k:3,4@k:4,5@k:5", replicas: [a, ctl, c]}
      kafka: {system: kafka, controller.quorum.voters: "1@localhost:9093", replicas: [a, log, c]}
      differs: {system: kafka, replicas: [{at: a, controller.quorum.voters: "1@a:9093"}, late, c]}
  steps:
    - {run: can FILE drain late, text: ["can't tell whether", the same on all replicas]}
    - {run: can FILE drain b --format json, json: {answer: 'yes'}}
    - {run: can FILE drain pg, text: ["can't tell whether", names only some]}
    - {run: can FILE drain zk, text: ["can't tell whether", fewer voters]}
    - {run: can FILE drain kv --format json, json: {answer: 'yes'}}    # etcd only reads its list at the first start
    - {run: can FILE drain ctl, text: ["can't tell whether", more voters]}
    - {run: can FILE drain log, text: ["can't tell whether", fewer than three controllers]}

- name: settings-name-the-needed-quorum
  why: Kafka's QuorumConfig.java (controller.quorum.voters); Elasticsearch manual, Node roles.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      one: {system: kafka, controller.quorum.voters: "1@a1:9093", replicas: [a1, b1, c1]}
      close: {system: kafka, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@a1.example.com:9093,2@a2:9093,3@b1:9093", replicas: [a1, b1, c1]}
      apart: {system: kafka, controller.quorum.voters: ["1@a1:9093", "2@b1:9093", "3@c1:9093"], replicas: [a1, b1, c1]}
      usual: {system: elasticsearch, node.roles: [master, data], replicas: [a1, b1, c1]}
      master: {system: elasticsearch, node.roles: [data], replicas: [{at: a1, node.roles: [master]}, b1, c1]}
      manager: {system: opensearch, node.roles: data, replicas: [{at: a1, node.roles: [cluster_manager, data]}, b1, c1]}
      tiebreaker: {system: elasticsearch, replicas: [a1, b1, {at: c1, node.roles: [master, voting_only]}]}
      empty: {system: elasticsearch, replicas: [a1, {at: b1, node.roles: [master]}, {at: c1, node.roles: [master]}]}
      masters: {system: elasticsearch-masters, replicas: [a1, b1, {at: c1, node.roles: []}]}
  run: whatif FILE kill a --format json
  groups:
    - {service: one, name: one, writes: 'no'}
    - {service: close, name: close, writes: 'no'}
    - {service: apart, name: apart, writes: 'yes'}
    - {service: usual, name: usual, writes: 'yes'}
    - {service: master, name: master, writes: 'no'}
    - {service: manager, name: manager, writes: 'no'}
    - {service: tiebreaker, name: tiebreaker, writes: 'yes'}
    - {service: empty, name: empty, data: lost}
    - {service: masters, name: masters, writes: 'no'}

- name: a-delayed-voter-confirms-late
  why: MongoDB manual, Delayed Replica Set Members. They acknowledge a write no earlier than their delay.
  yaml: |
    faultline: 1
    topology: [a, b, c, d, e, f]
    services:
      three: {system: mongodb, replicas: [a, b, {at: c, priority: 0, hidden: true, secondaryDelaySecs: 3600}]}
      five: {system: mongodb, replicas: [a, d, e, f, {at: c, priority: 0, secondaryDelaySecs: 3600}]}
      alone: {system: mongodb, w: 1, replicas: [a, d, {at: c, priority: 0, secondaryDelaySecs: 3600}]}
  steps:
    - {run: can FILE drain b, text: ["can't tell whether", three has a delayed member]}
    - {run: can FILE drain c --format json, json: {answer: 'yes'}}
    - {run: can FILE drain d --format json, json: {answer: 'yes'}}

- name: an-override-beats-the-clusters-default
  why: A topic, pool, queue or keyspace only gets the default if it has no value of its own.
  yaml: |
    faultline: 1
    topology: [a, b, c]
    services:
      topic: {system: kafka, replication.factor: 1, default.replication.factor: 3, replicas: [a, b, c]}
      wide: {system: kafka, KAFKA_DEFAULT_REPLICATION_FACTOR: 1, replication_factor: 3, replicas: [a, b, c]}
      pool: {system: ceph, osd_pool_default_size: 1, size: 3, osd_pool_default_min_size: 3, min_size: 2, replicas: [a, b, c]}
      queue: {system: rabbitmq, quorum_queue.initial_cluster_size: 3, x-quorum-initial-group-size: 1, replicas: [a, b, c]}
      keyspace: {system: cassandra, default_keyspace_rf: 1, replication: {class: SimpleStrategy}, replicas: [a, b, c]}
      index: {system: elasticsearch, number_of_replicas: 0, auto_expand_replicas: 0-all, replicas: [a, b, c]}
      galera: {system: mariadb, wsrep_cluster_address: "gcomm://a,b,c", replicas: [a, b, c]}
  run: whatif FILE kill a --format json
  groups:
    - {service: topic, name: topic, writes: 'no'}
    - {service: wide, name: wide, writes: 'yes'}
    - {service: pool, name: pool, writes: 'yes'}
    - {service: queue, name: queue, writes: 'no'}
    - {service: keyspace, name: keyspace, writes: 'no'}
    - {service: index, name: index, writes: 'yes'}
    - {service: galera, name: galera, writes: 'yes'}

- name: reads-follow-the-read-preference
  why: MongoDB manual, Read Preference. 'primary' needs a primary, and 'secondary' a secondary.
  yaml: |
    faultline: 1
    topology: [a, b, c]
    services:
      primary: {system: mongodb, replicas: [a, {at: b, priority: 0}, {at: c, priority: 0}]}
      nearest: {system: mongodb, readPreference: nearest, replicas: [a, {at: b, priority: 0}, {at: c, priority: 0}]}
      secondary: {system: mongodb, readPreference: secondary, replicas: [a, b, {at: c, role: arbiter}]}
  steps:
    - run: whatif FILE kill a --format json
      groups: [{service: primary, name: primary, reads: 'no'}, {service: nearest, name: nearest, reads: 'yes'}]
    - {run: can FILE drain b, text: ["can't tell whether", no secondary is left]}
