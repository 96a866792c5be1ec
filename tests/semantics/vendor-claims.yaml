# What vendors document about aliases, roles and settings that look harmless.

- name: lone-namenode
  why: A lone NameNode is a single point of failure.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: hdfs, replicas: [{at: a2, role: namenode}, a1, b1, c1], survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["role 'namenode' of s"]

- name: masters-in-three-zones
  why: No zone has their majority.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: yugabytedb, replicas: [{at: a2, role: master}, {at: b2, role: master}, {at: c2, role: master}, a1, b1, c1], survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 0
  text: ["passed"]

- name: masters-one-after-another
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: yugabytedb, replicas: [{at: a2, role: master}, {at: b2, role: master}, {at: c2, role: master}, a1, b1, c1]}
  run: can FILE kill b2 --after 'kill a2'
  exit: 1
  text: ["role 'master'"]

- name: lone-filer
  why: By default, a filer keeps its metadata on its own disk.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: seaweedfs, replicas: [{at: a2, role: filer}, a1, b1], survive: {reads: [zone]}}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["role 'filer'"]

- name: tier-in-one-zone
  why: An index stays in one tier.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: elasticsearch, replicas: [{at: a2, role: data_hot}, {at: b2, role: data_warm}, {at: c2, role: data_warm}, {at: a1, role: master}, {at: b1, role: master}, {at: c1, role: master}], survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["role 'data_hot'"]
  not_text: ["role 'data_warm'"]

- name: agent-is-named
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: nomad, replicas: [{at: a2, role: client}, a1, b1, c1]}
  run: can FILE kill a2
  exit: 0
  text: ["not checked: +the role 'client'"]
  not_text: ["No service uses"]

- name: zone-of-a-listed-region
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: lambda, replicas: [east]}
  run: can FILE kill e1
  exit: 0
  text: ["No service stops"]

- name: one-replica-on-a-region
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: container-apps, min_replicas: 1, zone_redundant: true, replicas: [east], survive: [az]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["its only replica"]

- name: two-replicas-on-a-region
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: container-apps, min_replicas: 2, zone_redundant: true, replicas: [east], survive: [az]}
  run: check FILE --fail-on=warning
  exit: 0
  text: ["passed"]

- name: bucket-in-its-listed-region
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: gcs, location: us-east1, replicas: [east], survive: [az]}
  run: check FILE --fail-on=warning
  exit: 0
  text: ["passed"]

- name: basic-registry-in-two-regions
  why: Only Premium has geo-replication.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: acr, sku: Basic, ack: 1, lag: 1m, rpo: 5m, replicas: [east, west], survive: [region]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["no copy in another region"]

- name: basic-firewall
  why: Azure Firewall Basic has zones.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: azure-firewall, sku: Basic, zone_redundant: true, replicas: [east], survive: [az]}
  run: check FILE --fail-on=warning
  exit: 0
  text: ["passed"]

- name: watchdog-after-token
  why: The wait for the watchdog starts once the token is lost.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: pacemaker, stonith-watchdog-timeout: 120, totem.token: 5000, replicas: [a1, b1, c1], rto: 150s, survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["FL302"]

- name: checks-multiply
  why: Ten checks, ten seconds apart.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: haproxy, inter: 10s, fall: 10, replicas: [a1, b1], rto: 60s, survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["notices a failed server that late"]

- name: monitor-checks-multiply
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: maxscale, monitor_interval: 10s, failcount: 10, replicas: [a1, b1], rto: 90s, survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["notices a failed server that late"]

- name: default-lag-limit
  why: Patroni promotes no standby that is more than 1 MB behind.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: patroni, lag: 300s, rpo: 5m, replicas: [a1, b1, c1], survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["1 MB by default"]

- name: geographic-routing
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: traffic-manager, routing_method: Geographic, replicas: [east, west], survive: [region]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["keeps returning the endpoint"]

- name: priority-routing
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: traffic-manager, routing_method: Priority, replicas: [east, west], survive: [region]}
  run: check FILE --fail-on=warning
  exit: 0
  text: ["passed"]

- name: locks-of-all-servers
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: maxscale, cooperative_monitoring_locks: majority_of_all, replicas: [a1, b1], survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["counts servers that are down"]

- name: grace-of-a-day
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: azure-sql, zone_redundant: true, grace_minutes: 1440, replicas: [east, west], survive: [region], rto: 5h, rpo: 1m}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["delays the automatic failover"]

- name: replication-without-versioning
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: s3-crr, versioning: false, replicas: [east, west], survive: {data: [region]}, rpo: 2d}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["nothing is replicated"]

- name: version-in-an-image
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: kafka, image: "bitnami/kafka:2.8", replicas: [a1, b1, c1], survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["before Kafka 3.0"]

- name: version-of-an-engine
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: kafka, engine_version: 2.8.1, replicas: [a1, b1, c1], survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["before Kafka 3.0"]

- name: disk-in-two-zones
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: regional-persistent-disk, replicas: [east], survive: {data: [2 az], writes: [az]}}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["1 of 2 requirements is missed"]

- name: lease-of-flux
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: flux, replicas: [a1, b1], rto: 10s, survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["FL302"]

- name: nat-instance-without-script
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: nat-instance, replicas: [a1, b1], survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["no script moves"]

- name: nat-instance-with-script
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: nat-instance, detect: 2m, replicas: [a1, b1], survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 0
  text: ["passed"]

- name: recovery-instances-boot
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: elastic-disaster-recovery, replicas: [a1, b1], rto: 35m, rpo: 1h, survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 1
  text: ["promote 20 min"]

- name: memorydb-alone
  why: Its transaction log spans zones.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: memorydb, replicas: [e1], survive: {data: [az]}}
  run: check FILE --fail-on=warning
  exit: 0
  text: ["passed"]

- name: racks-of-a-snitch
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: cassandra, endpoint_snitch: GossipingPropertyFileSnitch, replication_factor: 3, replicas: [a1, a2, b1, b2, c1, c2], survive: {writes: [zone]}}
  run: check FILE --fail-on=warning
  exit: 0
  text: ["assumes: +each node's rack"]

- name: labels-of-kubernetes
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: tikv, location-labels: [topology.kubernetes.io/zone, kubernetes.io/hostname], replication_factor: 3, replicas: [a1, a2, a3, b1, b2, b3, c1, c2, c3], survive: [zone]}
  run: check FILE --fail-on=warning
  exit: 0
  text: ["passed"]

- name: one-pool-is-assumed
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: minio, drives: 4, replicas: [a1, a2, b1, b2, c1], survive: [node]}
  run: check FILE --fail-on=warning
  exit: 0
  text: ["in one pool"]

- name: one-pool-is-stated
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: minio, drives: 4, first_pool: 1, replicas: [a1, a2, b1, b2, c1], survive: [node]}
  run: check FILE --fail-on=warning
  exit: 0
  text: ["passed"]
  not_text: ["in one pool"]

- name: listed-machines-are-in-sites
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: minio-site-replication, replicas: [a1, a2, a3, b1, b2, b3]}
  run: can FILE drain a1 a2 b1 b2
  exit: 1
  text: ["would stop"]

- name: one-site-is-enough
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: minio-site-replication, replicas: [a1, a2, a3, b1, b2, b3]}
  run: can FILE drain a1 a2 b1 --pause 1m
  exit: 0
  text: ["^yes"]

- name: failover-without-a-vendor
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: dns-failover, replicas: [east, west], survive: [region]}
  run: check FILE --fail-on=warning
  exit: 0
  text: ["as long as Route 53"]

- name: replicated-engine
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: clickhouse, engine: ReplicatedMergeTree, replicas: [a1, b1, c1], may_lose: 1s, survive: {data: [zone]}}
  run: check FILE --fail-on=warning
  exit: 0
  text: ["passed"]
  not_text: ["FL430"]

- name: app-without-its-control-plane
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      k8s: {system: control-plane, replicas: [a1, a2, b1]}
      app: {system: stateless, replicas: [a3, b3], needs: [k8s]}
  run: whatif FILE kill a
  exit: 0
  text: ["k8s: start"]

- name: local-consul-agent
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      consul: {system: consul, replicas: [a1, b1, c1]}
      db: {system: patroni, replicas: [a1, b1], needs: [consul]}
  run: whatif FILE stop consul a1
  exit: 0
  text: ["any server of consul"]

- name: reads-from-each-server
  why: Each ZooKeeper server answers reads from its own copy.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: zookeeper, replicas: [e1, e2, w1]}
  run: latency FILE
  exit: 0
  text: ["west +west .* 1\\.5 ms"]

- name: scrapes-wait-for-nobody
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      s: {system: prometheus, replicas: [e1, w1]}
  run: latency FILE
  exit: 0
  text: ["no write waits"]

- name: locks-of-two-servers
  why: One of two servers is no majority of all.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, p1, p2]
    services:
      db: {system: mariadb, replicas: [n1, n2], lag: 1s, failover: automatic}
      proxy: {system: maxscale, replicas: [p1, p2], cooperative_monitoring_locks: majority_of_all, needs: [db], survive: [node]}
  run: check FILE --fail-on=warning
  exit: 1
  text: [counts servers that are down]

- name: each-argument-is-a-pool
  why: MinIO reads each argument with an ellipsis as a pool, and needs all pools.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: minio}
    spec:
      replicas: 4
      selector: {matchLabels: {app: minio}}
      template:
        metadata: {labels: {app: minio}}
        spec:
          containers:
            - name: minio
              image: minio/minio
              args: [server, "http://minio-0/data{1...4}", "http://minio-1/data{1...4}", "http://minio-2/data{1...4}", "http://minio-3/data{1...4}"]
  run: check FILE
  exit: 1
  text: [a pool on a single server]

- name: more-chunks-than-assumed-nodes
  yaml: |
    apiVersion: ceph.rook.io/v1
    kind: CephBlockPool
    metadata: {name: p}
    spec: {failureDomain: host, erasureCoded: {dataChunks: 8, codingChunks: 3}}
  run: check FILE
  exit: 1
  text: ["fix: if the cluster has more than 9 nodes, set them with --nodes", "or: use fewer replicas or chunks, or add failure domains"]
  not_text: ['= (fix|or|and): .*failureDomain']
