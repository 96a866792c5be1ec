# What `check` says without --verbose, and that its fixes fit the findings above them.

- name: summary-moves-a-master
  why: Zone c has a spare machine, so no further zone is needed.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [m1, m2, d1], b: [m3, d2], c: [d3, spare]}
    services:
      es:
        system: elasticsearch
        number_of_replicas: 1
        anti_affinity: zone
        survive: [zone]
        replicas: [{at: d1, role: data-only}, {at: d2, role: data-only}, {at: d3, role: data-only},
                   {at: m1, role: master-only}, {at: m2, role: master-only}, {at: m3, role: master-only}]
  steps:
    - {run: check FILE --verbose, exit: 1, text: ['at: spare, role: master-only', 'from m2 to spare'], not_text: [lacks]}

- name: summary-keeps-the-risk-of-lag
  why: Both copies of a write can be in dc1.
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {dc1: [b1, b2, k1], dc2: [b3, b4, k2], dc3: [k3]}
    services:
      controllers: {system: kraft, replicas: [k1, k2, k3]}
      orders: {system: kafka, replicas: [b1, b2, b3, b4], replication_factor: 4, min.insync.replicas: 2, needs: {controllers: freeze}, survive: [site]}
  steps:
    - {run: check FILE, exit: 0, text: [FL408, "'min.insync.replicas: 3' and 'replication_factor: 5'"], not_text: [silent]}
    - {run: check FILE --verbose, text: [silent broker, If one fails]}

- name: summary-explains-an-rto
  why: A forced quorum is no planned recovery.
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {main: [e1, e2, e3], dr: [e4]}
    services:
      etcd:
        system: etcd
        replicas: [e1, e2, e3, {at: e4, role: learner}]
        lag: 5s
        survive: [site]
        rpo: 1m
        rto: 4h
  steps:
    - {run: check FILE --verbose, exit: 1, text: [emergency steps, '✕ etcd +site, rpo 60 s, rto 4 h']}

- name: summary-requires-the-single-point
  why: A requirement for nodes would hide the rack.
  yaml: |
    faultline: 1
    levels: [zone, rack, node]
    topology:
      a: {r1: [n1, n2]}
      b: {r2: [n3]}
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
  steps:
    - {run: check FILE, text: ["next: add 'survive: .rack.'"]}
    - {run: suggest FILE, text: [no requirements are set]}

- name: summary-batches-of-hosts
  why: Three datacenters need three batches, so their hosts need no more.
  yaml: |
    faultline: 1
    levels: [dc, host]
    topology: {a: [e1, p1], b: [e2, p2], c: [e3, p3]}
    services:
      etcd: {system: etcd, replicas: [e1, e2, e3]}
      db: {system: patroni, synchronous_mode: true, replicas: [p1, p2, p3], needs: [etcd]}
  steps:
    - {run: batches FILE, text: [in 3 batches]}

- name: summary-batches-without-a-wider-level
  why: Batches that a split has left over are joined.
  yaml: |
    faultline: 1
    levels: [host]
    topology: [e1, p1, e2, p2, e3, p3]
    services:
      etcd: {system: etcd, replicas: [e1, e2, e3]}
      db: {system: patroni, synchronous_mode: true, replicas: [p1, p2, p3], needs: [etcd]}
  steps:
    - {run: batches FILE, text: [in 3 batches]}

- name: summary-of-two-failures
  why: Several failures have a worst case of their own.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: etcd, replicas: [e1, e2, w1], survive: {reads: [zone], data: [2 zone]}, may_lose: all}
  steps:
    - {run: check FILE, text: ['✓ db +2 zone .data. +down, may lose writes']}

- name: summary-assumes-only-what-counts
  why: Nothing requires the cache or the bucket.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: etcd, replicas: [e1, w1, n1], survive: [zone]}
      cache: {system: redis-sentinel, replicas: [e1, e2, e3]}
      files: {system: minio, replicas: [e1, e2, e3, w1]}
  steps:
    - {run: check FILE, exit: 0, text: ["passed|unknown|nothing|^ok"], not_text: [sentinels, drive]}
    - {run: odds FILE, exit: 0, text: ["passed|unknown|nothing|^ok"], not_text: [sentinels, drive]}
    - {run: traffic FILE, exit: 0, text: ["passed|unknown|nothing|^ok"], not_text: [sentinels, drive]}
    - {run: suggest FILE, exit: 0, text: ["passed|unknown|nothing|^ok"], not_text: [sentinels, drive]}
    - {run: revive FILE --after "kill n1", exit: 0, text: ["passed|unknown|nothing|^ok"], not_text: [sentinels, drive]}
    - {run: cuts FILE, text: [drive]}

- name: summary-of-a-pair-of-sites
  why: Machines inside a region make no difference to the loss of a region.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: active-passive, replicas: [east, west], lag: 10s, operator: 2h, survive: [region], rpo: 1m, rto: 4h}
  steps:
    - {run: check FILE, exit: 0, text: ['by hand, 2 h 2 min'], not_text: [FL427, detect]}

- name: summary-counts-like-suggest
  why: A rule that nothing confirms is not simply met.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      k: {system: kafka, replicas: [e1, e2, w1, w2, n1, n2], replication_factor: 3, min_insync: 2, anti_affinity: region, survive: {data: [zone]}}
  steps:
    - {run: check FILE, text: ['1 of 2 requirements is met .1 taken on trust']}
    - {run: suggest FILE, text: ['1 of 2 requirements is met .1 taken on trust']}

- name: summary-names-an-inherited-rule
  why: The rule is in another file than the pool.
  files:
    kafka/cluster.yaml: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata:
        name: bus
        annotations: {strimzi.io/kraft: enabled, strimzi.io/node-pools: enabled}
      spec:
        kafka:
          config: {default.replication.factor: 3, min.insync.replicas: 2}
          rack: {topologyKey: topology.kubernetes.io/zone}
          template:
            pod:
              topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: topology.kubernetes.io/zone
                labelSelector: {matchLabels: {strimzi.io/cluster: bus}}
                whenUnsatisfiable: ScheduleAnyway
    kafka/pool.yaml: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaNodePool
      metadata: {name: main, labels: {strimzi.io/cluster: bus}}
      spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 10Gi}}
  run: check --kubernetes kafka
  exit: 1
  text: ['pool.yaml:3:18: error.FL601', 'inherits the rule at kafka/cluster.yaml:16:30']
