- name: level-of-mirror
  why: The brokers of the target cluster are standbys, whatever the level is called.
  yaml: |
    faultline: 1
    levels: [side, broker]
    topology: {dc1: [a1, a2, a3], dc2: [b1, b2, b3]}
    services:
      log: {system: mirrormaker, replicas: [a(1..3), b(1..3)]}
  run: whatif FILE kill dc1 --fail-on outage
  exit: 1
  text: ['(?m)^outage:']

- name: too-few-zones-kafka-msk
  why: It needs three zones, and the file doesn't show a third one in this region.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      db: {system: kafka-msk, replicas: [west], survive: [zone], rto: 5m}
  run: check FILE --verbose
  text: ['[?] db +zone.* may stop', '3 zones of west, but the file has only 2']

- name: deciding-setting
  why: >-
    With one copy of the offsets topic, one broker stops consumers although their topics have three (besthub.dev on one
    broker stopping all consumers). The setting must work, or the message must say how to write it.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [b1, b2, b3]
    services:
      events: {system: kafka, replicas: [b1, b2, b3], replication_factor: 3, offsets.topic.replication.factor: 1}
  run: can FILE drain b1
  exit: 1
  text: ['(?m)^no: ', NO READS]
  not_text: ['(?m)^yes']

- name: offsets-fix
  why: The fix is the setting, not the field that models it.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      k: {system: kafka, replicas: [n1, n2, n3], replication_factor: 3, offsets.topic.replication.factor: 1, survive: [node]}
  run: check FILE
  exit: 1
  text: ["'offsets.topic.replication.factor: 3'"]
  not_text: ["'read: "]

- name: plain-needs-of-kraft
  why: Brokers keep their leaders without controllers, and kraft can be nothing else.
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {r: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}}
    services:
      c: {system: kraft, replicas: [a1, a2, b1]}
      k: {system: kafka, needs: [c], replicas: [b2, c1, c2]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: k, name: k, writes: 'yes'}]

- name: plain-needs-of-raft
  why: A Raft group can be anything.
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {r: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}}
    services:
      c: {system: raft, replicas: [a1, a2, b1]}
      k: {system: kafka, needs: [c], replicas: [b2, c1, c2]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: k, name: k, writes: 'no'}]

- name: stated-needs-of-kraft
  why: A mode in the file wins.
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {r: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}}
    services:
      c: {system: kraft, replicas: [a1, a2, b1]}
      k: {system: kafka, needs: {c: pass}, replicas: [b2, c1, c2]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: k, name: k, writes: 'no'}]

- name: plain-needs-of-two-krafts
  why: Only one of them can be its controllers.
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {r: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}}
    services:
      c: {system: kraft, replicas: [a1, a2, b1]}
      d: {system: kraft, replicas: [b2, c1, c2]}
      k: {system: kafka, needs: [c, d], replicas: [b2, c1, c2]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: k, name: k, writes: 'no'}]

- name: kafkas-own-parameter-name
  why: Kafka calls the parameter min.insync.replicas. Its own name works, too.
  yaml: |
    faultline: 1
    levels: [region, az, rack, node]
    topology:
      eu:
        eu-a: {rack-a1: [node-1], rack-a2: [node-2]}
        eu-b: {rack-b1: [node-3], rack-b2: [node-4]}
        eu-c: {rack-c1: [node-5], rack-c2: [node-6]}
    services:
      orders:
        system: kafka
        min.insync.replicas: 2
        survive: [az]
        spread: {az: 1}
        groups:
          orders-0: [node-1, node-3, node-5]
      pg:
        system: postgres-patroni
        survive: {writes: [az]}
        rpo: 30s
        replicas:
          - node-2
          - {at: node-4, role: standby}
          - {at: node-6, role: standby}
  run: check FILE
  exit: 0
  text: ['(?m)^passed:']

- name: kafka-broker-cut-off
  why: 'With a leader it is so today: a broker that is cut off is waited for as long as a dead one.'
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {az-a: [g1], az-b: [g2], az-c: [g3]}
    shared: {switch-b: {kind: network, effect: apart, members: [az-b]}}
    services:
      log: {system: kafka, min_insync: 2, replicas: [g1, g2, g3]}
  run: whatif FILE isolate g2 --format json
  exit: 0
  groups: [{service: log, name: log, writes: 'yes', rto_s: 9}]

- name: kafka-one-replica-takes-writes
  why: >-
    Kafka asks for the smaller of min.insync.replicas and the number of replicas (apache/kafka, Partition.scala,
    effectiveMinIsr, since 3.7.0).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [b1, b2]
    services:
      t: {system: kafka, min_insync: 2, replicas: [b1]}
  run: whatif FILE --format json
  exit: 0
  groups: [{service: t, name: t, status: ok, writes: 'yes'}]

- name: kafka-one-replica-is-no-error
  why: >-
    Kafka asks for the smaller of min.insync.replicas and the number of replicas (apache/kafka, Partition.scala,
    effectiveMinIsr, since 3.7.0).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [b1, b2]
    services:
      t: {system: kafka, min_insync: 2, groups: {p0: [b1], p1: [b2]}}
  run: check FILE --format json
  exit: 0
  json: {summary: {errors: 0}}
  not_codes: [FL404]

- name: batches-knows-what-is-down
  why: >-
    One broker was down when the cluster was printed. To drain another now stops writes, so a plan that begins with the
    living as if all were well must at least speak of 'as-found'.
  yaml: |
    faultline: 1
    levels: [az, broker]
    topology: {za: [b1], zb: [b2], zc: [b3]}
    services:
      orders: {system: kafka, min_insync: 2, groups: {orders-0: [b3, b2, b1], orders-1: [b1, b3, b2]}}
    scenarios:
      as-found:
        - kill b3
  run: batches FILE
  text: ['as-found|((down|dead|killed) already|already (down|dead|killed))']

- name: after-a-scenario-and-more
  why: >-
    May I take this down now? That starts from what was down when the cluster was printed: a scenario's name must do
    within --after, with more actions behind it.
  yaml: |
    faultline: 1
    levels: [az, broker]
    topology: {za: [b1], zb: [b2], zc: [b3]}
    services:
      orders: {system: kafka, min_insync: 2, replicas: [b1, b2, b3]}
    scenarios:
      as-found:
        - kill b3
  run: check FILE --select FL203 --after 'as-found then drain b1' --format json
  exit: 1
  codes: [FL203]

- name: kafka-leader-is-not-the-empty-one
  why: >-
    The one broker with the data leads, not a new and empty one. New replicas fetch from the leader, whatever producers
    may do, and join the in-sync set once they have caught up (KIP-966, motivation; apache/kafka pull 14604).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [k1, k2, k3, k4, k5, k6]
    services:
      o: {system: kafka, min_insync: 2, replicas: [k1, k2, k3]}
  run: whatif FILE kill k1 k2 then replace k1 k2 --format json
  exit: 0
  groups: [{service: o, name: o, leader: /k3}]

- name: kafka-reassigned-from-dead-brokers
  why: >-
    The controllers move a partition, so that its own minimum does not matter (apache/kafka pulls 14604 and 21222).
    'suggest --after' proposes these moves. New replicas fetch from the leader, whatever producers may do, and join the
    in-sync set once they have caught up (KIP-966, motivation; apache/kafka pull 14604).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [k1, k2, k3, k4, k5, k6]
    services:
      o: {system: kafka, min_insync: 2, replicas: [k1, k2, k3]}
  run: whatif FILE kill k1 k2 then add o k4 and add o k5 and remove o k1 and remove o k2 then drain k6 --format json
  exit: 0
  groups: [{service: o, name: o, writes: 'yes', data: safe}]

- name: kafka-one-comes-back-as-it-was
  why: 'The neighbour: a broker that returns with its disk catches up, and writes resume.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [k1, k2, k3, k4, k5, k6]
    services:
      o: {system: kafka, min_insync: 2, replicas: [k1, k2, k3]}
  run: whatif FILE kill k1 then kill k2 then heal k1 --format json
  exit: 0
  groups: [{service: o, name: o, writes: 'yes', data: safe}]

- name: kafka-unclean-below-the-minimum-loses
  why: >-
    The others cut their logs to that of b1: what came after its death is gone. If no in-sync replica lives, any other may
    be elected; min.insync.replicas is about writes (KIP-704; Kafka's users' mailing list, June 2016).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [b1, b2, b3]
    services:
      u: {system: kafka, min_insync: 2, unclean_leader_election: true, replicas: [b1, b2, b3]}
  run: whatif FILE kill b1 then kill b2 then kill b3 then heal b1 then heal b2 b3 --format json
  exit: 0
  groups: [{service: u, name: u, writes: 'yes', data: stale}]

- name: kafka-clean-waits
  why: Without it the partition waits for the broker that failed last.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [b1, b2, b3]
    services:
      u: {system: kafka, min_insync: 2, replicas: [b1, b2, b3]}
  run: whatif FILE kill b1 then kill b2 then kill b3 then heal b1 --format json
  exit: 0
  groups: [{service: u, name: u, writes: 'no', reads: 'no'}]

- name: stop-redpanda-two-of-three
  why: 'Maintenance mode moves leaders, never partitions (redpanda-data/docs, node-management.adoc): the replicas still count.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: redpanda, replicas: [a, b, c]}
  run: can FILE drain b c
  exit: 1
  text: ['(?m)^no:']

- name: kafka-min-insync-3-of-3
  why: >-
    The usual repair is min.insync.replicas 2 with 3 replicas (Kafka documentation, min.insync.replicas); the advice is 5
    replicas.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [k1], b: [k2], c: [k3]}
    services:
      orders: {system: kafka, min.insync.replicas: 3, survive: [zone], replicas: [k1, k2, k3]}
  run: check FILE --quiet
  exit: 1
  text: ['(min.?insync\S*|''write'').*\b2\b|\b2\b.*min.?insync']

- name: kafka-one-broker-twice
  why: >-
    Kafka refuses such a partition: 'The manual partition assignment includes the broker 1 more than once'
    (ReplicationControlManager). A message is required, its severity is not.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [k1, k2, k3]
    services:
      orders: {system: kafka, min_insync: 2, replicas: [k1, k1, k2]}
  run: check FILE --quiet
  text: ['(twice|more than once|same broker|2 times|two replicas on node k1)']

- name: generate-keeps-its-placement
  why: "Released: the placement of a file with 'generate' doesn't change with the version."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [k1, e1], b: [k2, e2], c: [k3, e3]}
    services:
      etcd: {system: etcd, replicas: [e1, e2, e3]}
      kafka: {system: kafka, shards: {generate: {count: 1, replicas: 3, spread: [zone]}}}
  run: whatif FILE kill e3 --format json
  exit: 0
  text: ['"service": "kafka"[^}]*"live": 2[,}]']

- name: kafka-consumers-read-from-the-leader
  why: >-
    Consumers read from the leader. If it fails while most controllers are down, nobody can name another one. (Kafka
    4.4.0: tests/lab/scenarios/kafka-apart.yaml)
  yaml: |
    faultline: 1
    levels: [node]
    topology: [k1, k2, k3, b1, b2, b3]
    services:
      controllers: {system: kraft, replicas: [k1, k2, k3]}
      orders: {system: kafka, min_insync: 1, needs: {controllers: freeze}, replicas: [b1, b2, b3]}
  run: whatif FILE kill k1 k2 then kill b1 --format json
  exit: 0
  groups: [{service: orders, name: orders, writes: 'no', reads: 'no'}]

- name: kafka-leader-serves-without-controllers
  why: >-
    The neighbor: if a follower fails instead, writes wait for a smaller in-sync set, and the leader serves reads. (Kafka
    4.4.0: tests/lab/scenarios/kafka-apart.yaml)
  yaml: |
    faultline: 1
    levels: [node]
    topology: [k1, k2, k3, b1, b2, b3]
    services:
      controllers: {system: kraft, replicas: [k1, k2, k3]}
      orders: {system: kafka, min_insync: 1, needs: {controllers: freeze}, replicas: [b1, b2, b3]}
  run: whatif FILE kill k1 k2 then kill b2 --format json
  exit: 0
  groups: [{service: orders, name: orders, writes: 'no', reads: 'yes'}]

- name: kafka-crashed-brokers-wait-for-each-other
  why: >-
    b2 and b3 were in sync last. A broker that has crashed is no longer eligible, so one of them can't lead while the
    other one is down. (Kafka 4.4.0: tests/lab/scenarios/kafka-apart.yaml)
  yaml: |
    faultline: 1
    levels: [node]
    topology: [b1, b2, b3]
    services:
      orders: {system: kafka, min_insync: 2, flush_ms: 0, replicas: [b1, b2, b3]}
  run: whatif FILE kill b1 then kill b2 then kill b3 then heal b1 b3 --format json
  exit: 0
  groups: [{service: orders, name: orders, writes: 'no', reads: 'no'}]

- name: kafka-stopped-broker-leads-alone
  why: 'The neighbor: a broker that was shut down in order stays eligible. (Kafka 4.4.0: tests/lab/scenarios/kafka-apart.yaml)'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [b1, b2, b3]
    services:
      orders: {system: kafka, min_insync: 2, flush_ms: 0, replicas: [b1, b2, b3]}
  run: whatif FILE drain b1 then drain b2 then drain b3 then heal b1 b2 --format json
  exit: 0
  groups: [{service: orders, name: orders, writes: 'yes', reads: 'yes'}]

- name: kafka-without-eligible-leader-replicas
  why: >-
    The neighbor: in a cluster that was formatted before 4.1, the one that failed last leads as soon as it is back. (Kafka
    4.4.0: tests/lab/scenarios/kafka-apart.yaml)
  yaml: |
    faultline: 1
    levels: [node]
    topology: [b1, b2, b3]
    services:
      orders: {system: kafka, min_insync: 2, flush_ms: 0, eligible.leader.replicas.version: 0, replicas: [b1, b2, b3]}
  run: whatif FILE kill b1 then kill b2 then kill b3 then heal b1 b3 --format json
  exit: 0
  groups: [{service: orders, name: orders, writes: 'yes', reads: 'yes'}]

- name: kafka-last-broker-returns-without-its-disk
  why: >-
    The controllers know b3 as the last leader, so it leads with an empty log, and the others delete their copies. (Kafka
    4.4.0: tests/lab/scenarios/kafka-apart.yaml)
  yaml: |
    faultline: 1
    levels: [node]
    topology: [b1, b2, b3]
    services:
      orders: {system: kafka, min_insync: 1, flush_ms: 0, replicas: [b1, b2, b3]}
  run: whatif FILE kill b1 then kill b2 then kill b3 then replace b3 then heal b1 --format json
  exit: 0
  groups: [{service: orders, name: orders, writes: 'yes', data: lost, leader: /b3}]

- name: kafka-other-broker-returns-without-its-disk
  why: >-
    The neighbor: b1 left the in-sync set earlier, so it can't lead, and nothing is lost. (Kafka 4.4.0:
    tests/lab/scenarios/kafka-apart.yaml)
  yaml: |
    faultline: 1
    levels: [node]
    topology: [b1, b2, b3]
    services:
      orders: {system: kafka, min_insync: 1, flush_ms: 0, replicas: [b1, b2, b3]}
  run: whatif FILE kill b1 then kill b2 then kill b3 then replace b1 then heal b3 --format json
  exit: 0
  groups: [{service: orders, name: orders, writes: 'yes', data: safe, leader: /b3}]

- name: kafka-broker-is-not-replaced-without-controllers
  why: Only the controller adds a broker to the in-sync replicas (KIP-497, AlterPartition).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m1, m2, m3, e1, e2, e3, e4, e5]
    services:
      m: {system: kraft, replicas: [m1, m2, m3]}
      s: {system: kafka, needs: {m: freeze}, replicas: [e1, e2]}
  run: whatif FILE kill e2 then kill m1 m2 then replace e2 then kill e1 then heal m1 m2 --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no', data: lost}]

- name: start-empty-kafka
  why: An unclean election also makes a replica without data the leader (kafka-leader-election, election type unclean).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d]
    services:
      s: {system: kafka, replicas: [a, b, c]}
  run: whatif FILE kill a b c then replace a b c then accept s --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', data: lost}]

- name: handover-does-not-shorten-the-wait-for-a-follower
  why: The new leader of a partition waits for a dead member of the in-sync replicas as long as the old one would have.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      s: {system: kafka, replicas: [n1, n2, n3]}
  run: whatif FILE drain n1 and kill n3 --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', rto_s: 9}]

- name: mirrormaker-source-region-lost
  why: >-
    MirrorMaker copies records to another cluster. Nothing moves the producers there (KIP-382; Apache Kafka documentation,
    Geo-Replication).
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {eu: {eu-a: [e1, e2], eu-b: [e3, e4], eu-c: [e5, e6]}, us: {us-a: [u1, u2], us-b: [u3, u4], us-c: [u5, u6]}}
    services:
      orders: {system: mirrormaker, min.insync.replicas: 2, replicas: [e1, e3, e5, u1, u3, u5]}
  run: whatif FILE kill eu --format json
  exit: 0
  groups: [{service: orders, name: orders, writes: 'no'}]

- name: mirrormaker-source-region-drained
  why: >-
    MirrorMaker copies records to another cluster. Nothing moves the producers there (KIP-382; Apache Kafka documentation,
    Geo-Replication).
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {eu: {eu-a: [e1, e2], eu-b: [e3, e4], eu-c: [e5, e6]}, us: {us-a: [u1, u2], us-b: [u3, u4], us-c: [u5, u6]}}
    services:
      orders: {system: mirrormaker, min.insync.replicas: 2, replicas: [e1, e3, e5, u1, u3, u5]}
  run: can FILE drain eu
  exit: 1
  text: ['^no: ']

- name: mirrormaker-target-region-lost
  why: 'The neighbor: the source cluster continues.'
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {eu: {eu-a: [e1, e2], eu-b: [e3, e4], eu-c: [e5, e6]}, us: {us-a: [u1, u2], us-b: [u3, u4], us-c: [u5, u6]}}
    services:
      orders: {system: mirrormaker, min.insync.replicas: 2, replicas: [e1, e3, e5, u1, u3, u5]}
  run: whatif FILE kill us --format json
  exit: 0
  groups: [{service: orders, name: orders, writes: 'yes'}]

- name: mirrormaker-a-broker-in-each-cluster
  why: >-
    MirrorMaker copies records to another cluster. Nothing moves the producers there (KIP-382; Apache Kafka documentation,
    Geo-Replication).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [k1], rack-2: [k2]}
    services:
      orders: {system: mirrormaker, replicas: [k1, k2]}
  run: whatif FILE kill k1 --format json
  exit: 0
  groups: [{service: orders, name: orders, writes: 'no'}]

- name: kafka-acks-1
  why: "The help proposes 'ack', but 'ack: 1' is any one replica and not the leader. Producers with acks=1 have their own system."
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [k1], rack-2: [k2], rack-3: [k3]}
    services:
      orders: {system: kafka, acks: 1, replicas: [k1, k2, k3]}
  run: check FILE --verbose
  exit: 0
  text: [kafka-acks1]
  not_text: ["(?i)did you mean 'ack'"]

- name: mirrormaker-one-source-cluster
  why: Three brokers in three zones of a region are one cluster, which goes on with two.
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {eu: {eu-a: [e1, e2], eu-b: [e3, e4], eu-c: [e5, e6]}, us: {us-a: [u1, u2], us-b: [u3, u4], us-c: [u5, u6]}}
    services:
      s: {system: mirrormaker, min.insync.replicas: 2, replicas: [e1, e3, e5]}
  run: whatif FILE kill eu-a --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes'}]

- name: hosts-of-a-service
  why: The key is called replicas.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: kafka, hosts: [a, b, c]}
  run: check FILE --quiet
  text: [did you mean 'replicas']

- name: kafka-stops-with-its-controllers-as-written
  why: Brokers keep their leaders without controllers. The file says something else, which the answer names.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, k1, k2, k3]
    services:
      controllers: {system: kraft, replicas: [k1, k2, k3]}
      s: {system: kafka, needs: {controllers: pass}, replicas: [a, b, c]}
  run: whatif --verbose FILE kill k1 k2
  exit: 0
  text: ['s .*WAITS FOR controllers', 'assumes: +for s, it stops without controllers\n.*needs: \{controllers: freeze\}']

- name: kafka-keeps-running-without-controllers
  why: 'The neighbor: nothing to doubt.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, k1, k2, k3]
    services:
      controllers: {system: kraft, replicas: [k1, k2, k3]}
      s: {system: kafka, needs: {controllers: freeze}, replicas: [a, b, c]}
  run: whatif FILE kill k1 k2
  exit: 0
  text: ['(?m)^outage:']
  not_text: ['(?i)service s: down', '(?i)it stops without']

- name: kafka-setting-with-underscores
  why: The broker setting min.insync.replicas, as Ansible and Terraform write it.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {d1: [a, b, c], d2: [d, e, f]}
    services:
      s: {system: kafka, min_insync_replicas: 3, replicas: [a, b, d]}
  run: whatif FILE kill d --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: redpanda-repairs-in-continuous-mode
  why: Continuous data balancing moves the replicas of a failed broker.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: redpanda, partition_autobalancing_mode: continuous, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 then repair then kill n2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes'}]

- name: redpanda-repairs-nothing-by-default
  why: node_add only moves replicas to new brokers.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: redpanda, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 then repair then kill n2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: acks1-handover-loses-writes
  why: The leader acknowledges writes while it hands over (lab, kafka-acks1).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      ctl: {system: kraft, replicas: [n4]}
      db: {system: kafka-acks1, min_insync: 2, flush_ms: 0, needs: {ctl: freeze}, replicas: [n1, n2, n3]}
  run: can FILE drain n1
  exit: 1
  text: [writes]

- name: acks1-follower-can-be-drained
  why: Only a change of the leader loses writes.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      ctl: {system: kraft, replicas: [n4]}
      db: {system: kafka-acks1, replication_factor: 3, min_insync: 2, flush_ms: 0, needs: {ctl: freeze}, replicas: [n1, n2, n3]}
  run: can FILE drain n2
  exit: 0
  text: ['yes']

- name: acks1-below-minimum-hides-records
  why: The high watermark stops below min.insync.replicas (lab, kafka-acks1).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      ctl: {system: kraft, replicas: [n4]}
      db: {system: kafka-acks1, min_insync: 2, flush_ms: 0, needs: {ctl: freeze}, replicas: [n1, n2, n3]}
  run: whatif FILE kill n2 then kill n3 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', reads: stale}]

- name: acks1-hidden-records-are-lost
  why: Brokers that stayed in the in-sync set can lead without them (lab, kafka-acks1).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      ctl: {system: kraft, replicas: [n4]}
      db: {system: kafka-acks1, min_insync: 2, flush_ms: 0, needs: {ctl: freeze}, replicas: [n1, n2, n3]}
  run: whatif FILE drain n4 n2 n3 then kill n1 then heal --format json
  exit: 0
  groups: [{service: db, name: db, data: tail, rpo_s: null}]

- name: write-below-min-insync-is-refused-before-it-is-stored
  why: >-
    With acks=all, the leader throws NotEnoughReplicasException before it appends (apache/kafka, Partition.scala,
    appendRecordsToLeader). Only a controller shrinks the ISR, so without one the write is appended, and waits.
  files:
    noticed.yaml: |
      faultline: 1
      levels: [broker]
      topology: [k1, k2, k3, c1]
      services:
        ctl: {system: kraft, replicas: [c1]}
        topic: {system: kafka, min.insync.replicas: 2, replicas: [k1, k2, k3], needs: [ctl]}
      lesson:
        - {say: Followers die., first: kill k2 k3, write: true}
        - {say: They return., do: heal}
        - {say: The controller dies after them., first: kill k2 k3 then kill c1, write: true}
        - {say: They return again., do: heal}
        - {say: The controller dies before them., first: kill c1 then kill k2 k3, write: true}
        - {say: All return., do: heal}
  run: lesson noticed.yaml --notes
  exit: 0
  text:
    - 'k1 #11, k2 #11, k3 #11 \(#12 refused\)'
    - 'k1 #11, k2 #11, k3 #11 \(#13 refused\)'
    - '(?s)k1 #14, k2 #11, k3 #11 \(#14 not confirmed\).*k2 #14, k3 #14 \(#14 took effect anyway\)'
  not_text: ['#1[23] took effect']

- name: quiz-says-maybe-to-a-loss-that-its-run-lacks
  why: >-
    Kafka doesn't flush each write (Apache Kafka documentation, Application vs. OS Flush Management), so a crash of all brokers
    loses recent writes at worst.
  yaml: |
    faultline: 1
    levels: [broker]
    topology: [k1, k2, k3, c1]
    services:
      ctl: {system: kraft, replicas: [c1]}
      topic: {system: kafka, min.insync.replicas: 2, replicas: [k1, k2, k3], needs: [ctl]}
    lesson:
      - {say: A write., write: true}
      - {say: All come back., first: kill k2 k3 then kill k1, ask: heal, questions: [data]}
  steps:
    - {run: lesson FILE --notes, text: ['topic: maybe', 'at worst; none here']}
    - run: render FILE --panel lesson --size 80x40 --keys '<Space><Down><Right><Right><Space>'
      text: [maybe, this run lost none]

- name: steps-cover-internal-topics
  why: >-
    Transactions and consumer groups keep their state in __transaction_state and __consumer_offsets (apache/kafka, Topic.java), and
    the first needs two replicas in sync (TransactionLogConfig.java). The lab's drills stop if a move leaves them out.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      db: {system: kafka, min.insync.replicas: 2, replication_factor: 3, replicas: [n1, n2, n3], survive: {writes: [zone]}}
  run: suggest FILE
  text: ['every\s+topic,\s+including\s+internal\s+ones\s+such\s+as\s+__consumer_offsets\s+and\s+__transaction_state']

- name: partition-waits-for-its-last-in-sync-broker
  why: >-
    Without eligible leader replicas, only a member of the in-sync set can lead, and a broker leaves that set when it shuts down
    (apache/kafka PartitionChangeBuilder.java, isValidNewLeader). Only new clusters have the feature by default, since 4.1
    (docs/operations/eligible-leader-replicas.md).
  shell: |
    with() { printf 'faultline: 1\nlevels: [broker]\ntopology: [k1, k2, k3, c1]\nservices:\n  ctl: {system: kraft, replicas: [c1]}\n  t: {system: kafka, replication_factor: 3, min_insync: 2, replicas: [k1, k2, k3], needs: [ctl], %s}\n' "$1" >case.yaml; }
    for steps in 'kill k3 then drain k2 then kill k1' 'drain k3 then drain k2 then drain k1'; do
      for old in 'eligible_leader_replicas: 0' 'version: 3.9'; do
        with "$old"
        run 0 whatif case.yaml $steps then heal k2 k3
        says '^outage'
        run 0 whatif case.yaml $steps then heal k1 k3
        lacks '^outage'
      done
      with ''
      run 0 whatif case.yaml $steps then heal k2 k3
      says '^recovered'
      says 'eligible leader replicas'
    done
    run 0 whatif case.yaml kill k1
    lacks 'eligible'

- name: every-change-of-copies-covers-internal-and-later-topics
  why: >-
    With four copies of one topic alone, transactions stopped on Kafka 4.4.0, and after a reassignment alone, the first transaction
    got one copy (the drills four-copies-control and first-transaction-control).
  shell: |
    with() { printf 'faultline: 1\nlevels: [zone, host]\ntopology: {a: [n1, n2, c1], b: [n3, n4, c2], c: [%s]}\nservices:\n  ctl: {system: kraft, replicas: [c1, c2, c3]}\n  t: {needs: [ctl], %s}\n' "$1" "$2" >case.yaml; }
    covers() { with "$@"; run 0 suggest case.yaml; says __transaction_state; says 'for later topics'; }
    covers c3 'system: kafka, replicas: [n1, n2, n3, n4], replication_factor: 3, min_insync: 2, survive: [zone]'
    covers 'c3, n5' 'system: kafka, replicas: [n1, n3], replication_factor: 2, min_insync: 2, survive: [zone]'
    covers 'c3, n5' 'system: kafka, replicas: [n1, n3, n5], offsets.topic.replication.factor: 1, replication_factor: 3, survive: {reads: [zone]}'
    for system in kafka kafka-acks1 confluent strimzi msk; do
      covers 'c3, n5' "system: $system, replicas: [n1, n3, n5], replication_factor: 1, survive: {writes: [zone]}"
    done

- name: pass-in-two-zones-names-transactions
  why: >-
    __transaction_state has three replicas, of which two must be in sync (apache/kafka TransactionLogConfig.java), so one of two
    zones has too few.
  shell: |
    with() { printf 'faultline: 1\nlevels: [zone, host]\ntopology: {a: [n1, n2, c1], b: [n3, n4, c2], c: [n5, c3]}\nservices:\n  ctl: {system: kraft, replicas: [c1, c2, c3]}\n  t: {system: kafka, needs: [ctl], survive: {writes: [zone]}, %s}\n' "$1" >case.yaml; run 0 check case.yaml; }
    with 'replicas: [n1, n3], replication_factor: 2'
    says 'producers use no transactions'
    with 'replicas: [n1, n2, n3, n4], replication_factor: 4, min_insync: 2'
    says 'producers use no transactions'
    with 'replicas: [n1, n2, n3, n4], replication_factor: 4, min_insync: 2, transaction.state.log.replication.factor: 4'
    lacks 'no transactions'
    with 'replicas: [n1, n3, n5], replication_factor: 3, min_insync: 2'
    lacks 'no transactions'

- name: stateful-sets-with-one-copy-by-default
  why: Topics get default.replication.factor replicas (apache/kafka ReplicationControlManager.java), and no rack helps a single one.
  shell: |
    brokers() {
      printf -- '---\napiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: kafka-%s}\nspec:\n  replicas: %s\n  serviceName: kafka\n  selector: {matchLabels: {app: kafka, set: %s}}\n' "$1" "$2" "$1"
      printf '  volumeClaimTemplates: [{metadata: {name: data}}]\n  template:\n    metadata: {labels: {app: kafka, set: %s}}\n    spec:\n      %s\n' "$1" "$3"
      printf '      containers: [{name: kafka, image: apache/kafka, env: [{name: KAFKA_PROCESS_ROLES, value: broker}, {name: KAFKA_BROKER_RACK, value: %s}, {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "%s"}]}]\n' "$1" "$factor"
    }
    for factor in 1 3; do
      for zone in a b c; do brokers $zone 1 "nodeSelector: {topology.kubernetes.io/zone: zone-$zone}"; done >zones.yaml
      brokers all 3 'affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: kafka}}}]}}' >one.yaml
      for file in zones.yaml one.yaml; do
        run $((factor == 1)) check $file
        if [ $factor = 1 ]; then says 'FL430.*may not survive'; says 'default.replication.factor is 1'; fi
      done
    done
