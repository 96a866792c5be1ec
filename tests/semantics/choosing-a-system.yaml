- name: no-system-1
  why: A service without 'system' is taken for Raft. check says so; can must too.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [db1, db2, db3]
    services:
      postgres: {replicas: [db1, db2, db3]}
  run: can FILE drain db1
  text: ['(?i)raft|\bsystem\b']

- name: system-hint-1
  why: One redis server is the commonest case, and none of the offered systems is one.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1]
    services:
      db: {system: redis, replicas: [n1]}
  run: check FILE
  text: ['single|primary-backup|(?:^|\n)passed']

- name: system-hint-3
  why: A Redis cache is not Cosmos DB.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [z1, z2]
    services:
      cache: {system: azure-cache-for-redis, replicas: [z1, z2]}
  run: check FILE
  exit: 0
  text: ['(?m)^passed:']
  not_text: [cosmos]

- name: no-system-whatif
  why: Every answer names a service without a system.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6]}
    services:
      pg: {replicas: [n1, n3, n5]}
  run: whatif FILE kill n1
  exit: 0
  text: [Raft for pg]

- name: no-system-batches
  why: Every answer names a service without a system.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6]}
    services:
      pg: {replicas: [n1, n3, n5]}
  run: batches FILE
  exit: 0
  text: [Raft for pg]

- name: no-system-worst
  why: Every answer names a service without a system.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6]}
    services:
      pg: {replicas: [n1, n3, n5]}
  run: worst FILE
  exit: 0
  text: [Raft for pg]

- name: layout-rds-rds-multi-az
  why: These replicas leave no other choice.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      s: {system: rds, replicas: [a, b]}
  run: explain FILE
  exit: 0
  text: ['  rds-multi-az: ']

- name: layout-rds-postgres-rds-multi-az
  why: These replicas leave no other choice.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      s: {system: rds-postgres, replicas: [east]}
  run: explain FILE
  exit: 0
  text: ['  rds-multi-az: ']

- name: layout-dynamodb-dynamodb-mrec
  why: These replicas leave no other choice.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      s: {system: dynamodb, replicas: [east, west]}
  run: explain FILE
  exit: 0
  text: ['  dynamodb-mrec: ']

- name: layout-dynamodb-regional-service
  why: These replicas leave no other choice.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      s: {system: dynamodb, replicas: [a, b, c]}
  run: explain FILE
  exit: 0
  text: ['  regional-service: ']

- name: layout-azure-blob-regional-service
  why: These replicas leave no other choice.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      s: {system: azure-blob, replicas: [east]}
  run: explain FILE
  exit: 0
  text: ['  regional-service: ']

- name: layout-eks-regional-service
  why: These replicas leave no other choice.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      s: {system: eks, replicas: [east]}
  run: explain FILE
  exit: 0
  text: ['  regional-service: ']

- name: layout-rabbitmq-primary-backup
  why: These replicas leave no other choice.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      s: {system: rabbitmq, replicas: [n1]}
  run: explain FILE
  exit: 0
  text: ['  primary-backup: ']

- name: layout-postgres-primary-backup
  why: These replicas leave no other choice.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      s: {system: postgres, replicas: [n1, {at: w1, role: backup}]}
  run: explain FILE
  exit: 0
  text: ['  primary-backup: ']

- name: layout-cloudflare-external
  why: These replicas leave no other choice.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      s: {system: cloudflare}
  run: explain FILE
  exit: 0
  text: ['  external: ']

- name: layout-rabbitmq-open
  why: These replicas fit several systems.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      s: {system: rabbitmq, replicas: [n1, n2, n3]}
  run: check FILE
  text: ['unknown: .*counts as rabbitmq-quorum']

- name: layout-rds-open
  why: These replicas fit several systems.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      s: {system: rds, replicas: [n1, n2]}
  run: check FILE
  text: [FL050, 'like: rds-multi-az-cluster ']

- name: layout-cloudflare-open
  why: These replicas fit several systems.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      s: {system: cloudflare, replicas: [east, west]}
  run: check FILE
  text: [FL050, 'like: anycast ']

- name: layout-eks-open
  why: These replicas fit several systems.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      s: {system: eks, replicas: [n1, n2]}
  run: check FILE
  text: [FL050, 'like: stateless ']

- name: no-system-without-steps
  why: Every answer says that a service without a system counts as Raft.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      pg: {replicas: [n1, n2, n3]}
  run: cuts FILE
  exit: 0
  text: ["assumes: +Raft for pg, since no 'system' is set"]

- name: no-system-odds-kill
  why: Every answer says that a service without a system counts as Raft.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      pg: {replicas: [n1, n2, n3]}
  run: odds FILE --failures 2 --level node
  exit: 0
  text: ["assumes: +Raft for pg, since no 'system' is set"]

- name: no-system-latency
  why: Every answer says that a service without a system counts as Raft.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      pg: {replicas: [n1, n2, n3]}
  run: latency FILE
  exit: 0
  text: ["assumes: +Raft for pg, since no 'system' is set"]

- name: no-system-cuts
  why: Every answer says that a service without a system counts as Raft.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      pg: {replicas: [n1, n2, n3]}
  run: cuts FILE
  exit: 0
  text: ["assumes: +Raft for pg, since no 'system' is set"]

- name: no-system-traffic
  why: Every answer says that a service without a system counts as Raft.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      pg: {replicas: [n1, n2, n3]}
  run: traffic FILE
  exit: 0
  text: ["assumes: +Raft for pg, since no 'system' is set"]

- name: no-system-compare
  why: Every answer says that a service without a system counts as Raft.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      pg: {replicas: [n1, n2, n3]}
  run: compare FILE
  exit: 0
  text: ["assumes: +Raft for pg, since no 'system' is set"]

- name: no-system-explain
  why: Every answer says that a service without a system counts as Raft.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      pg: {replicas: [n1, n2, n3]}
  run: explain FILE
  exit: 0
  text: ["assumes: +Raft for pg, since no 'system' is set"]

- name: guessed-ms
  why: The file has no round-trip times. A figure of 80 ms must be marked as assumed, or left out.
  yaml: |
    faultline: 1
    levels: [location, host]
    topology: {fsn1: [h1, h2], nbg1: [h3]}
    services:
      etcd: {system: etcd, replicas: [h1, h2, h3], survive: [host]}
  run: check FILE
  exit: 0
  text: ['(?m)^passed:']
  not_text: ['(?is)\A(?!.*(assum|guess|rtt)).*\b80 ms']

- name: guessed-rabbitmq
  why: The name is accepted, but a guessed setup meets nothing.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: rabbitmq, replicas: [n1, n2, n3]}
      app: {system: app, replicas: [n4, n5], needs: [db], survive: [node]}
  run: check FILE
  exit: 1
  text: [doesn't say how db is set up, "(?m)^failed"]

- name: guessed-sqlserver
  why: The name is accepted, but a guessed setup meets nothing.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: sqlserver, replicas: [n1, n2, n3]}
      app: {system: app, replicas: [n4, n5], needs: [db], survive: [node]}
  run: check FILE
  exit: 1
  text: [doesn't say how db is set up, "(?m)^failed"]

- name: guessed-clickhouse
  why: The name is accepted, but a guessed setup meets nothing.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: clickhouse, replicas: [n1, n2, n3]}
      app: {system: app, replicas: [n4, n5], needs: [db], survive: [node]}
  run: check FILE
  exit: 1
  text: [doesn't say how db is set up, "(?m)^failed"]

- name: guessed-nats
  why: Every setup that the name can mean meets the requirement.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: nats, num_replicas: 3, replicas: [n1, n2, n3]}
      app: {system: app, replicas: [n4, n5], needs: [db], survive: [node]}
  run: check FILE
  exit: 0
  text: [counts as .*with several replicas, '(?m)^passed']

- name: guessed-ec2
  why: The name is accepted, but a guessed setup meets nothing.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: ec2, replicas: [n1, n2, n3]}
      app: {system: app, replicas: [n4, n5], needs: [db], survive: [node]}
  run: check FILE
  exit: 1
  text: [doesn't say how db is set up, "(?m)^failed"]

- name: guessed-nat
  why: Every setup that the name can mean meets the requirement.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: nat, replicas: [n1, n2, n3]}
      app: {system: app, replicas: [n4, n5], needs: [db], survive: [node]}
  run: check FILE
  exit: 0
  text: [counts as .*with several replicas, '(?m)^passed']

- name: guessed-influxdb
  why: The name is accepted, but a guessed setup meets nothing.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: influxdb, replicas: [n1, n2, n3]}
      app: {system: app, replicas: [n4, n5], needs: [db], survive: [node]}
  run: check FILE
  exit: 1
  text: [doesn't say how db is set up, "(?m)^failed"]

- name: guessed-data
  why: A guessed setup keeps no data for certain.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      g: {system: gitlab, replicas: [n1, n2], survive: {data: [node]}}
  run: check FILE
  exit: 1
  text: ["(?m)^failed"]

- name: hint-corosync
  why: >-
    Corosync is a majority of votes. The hints, active-passive and drbd, make the first host a single point of failure.
    Either the name is accepted, or the message names a system that fits.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      svc: {system: corosync, replicas: [n1, n2, n3]}
  run: can FILE drain n1
  text: ['(?m)^yes|raft|consensus']

- name: hint-ecs
  why: >-
    ECS tasks have no state, and one is enough. The hint, regional-service, gives them a majority and data. Either the
    name is accepted, or the message names a system that fits.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      svc: {system: ecs, replicas: [n1, n2, n3]}
  run: can FILE drain n1
  text: ['(?m)^yes|load-balancer|stateless']

- name: hint-tidb
  why: >-
    TiDB servers have no state; none of the three hints fits them. Either the name is accepted, or the message names a
    system that fits.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      svc: {system: tidb, replicas: [n1, n2, n3]}
  run: can FILE drain n1
  text: ['(?m)^yes|load-balancer|stateless']

- name: hint-lambda
  why: There is no hint at all. Either the name is accepted, or the message names a system that fits.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      svc: {system: lambda, replicas: [n1, n2, n3]}
  run: can FILE drain n1
  text: ['(?m)^yes|load-balancer|stateless|regional-service']

- name: hint-loki
  why: There is no hint at all, not even a general one. Either the name is accepted, or the message names a system that fits.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      svc: {system: loki, replicas: [n1, n2, n3]}
  run: can FILE drain n1
  text: ['(?m)^yes|load-balancer|stateless|raft|cassandra|faultline systems']

- name: name-msk-has-its-defaults
  why: MSK sets min.insync.replicas to 2 in three zones, unlike Kafka.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2], c: [n3]}
    services:
      log: {system: Amazon MSK, replicas: [n1, n2, n3]}
  run: can FILE drain n1 n2
  exit: 1
  text: ['(?m)^no:']

- name: name-k3s-may-list-agents
  why: Three K3s nodes are often one server and two agents.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2], c: [n3]}
    services:
      k8s: {system: k3s, replicas: [n1, n2, n3]}
  run: can FILE drain n1
  exit: 1
  text: [can't tell, control-plane]

- name: name-control-plane
  why: Three control plane nodes survive the loss of one.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2], c: [n3]}
    services:
      k8s: {system: control-plane, replicas: [n1, n2, n3]}
  run: can FILE drain n1
  exit: 0
  text: ['(?m)^yes:']

- name: name-proxmox-two-hosts
  why: Without a QDevice, one of two Proxmox hosts has no quorum.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2], c: [n3]}
    services:
      vms: {system: proxmox, replicas: [n1, n2]}
  run: can FILE drain n1
  exit: 1
  text: ['(?m)^no:']

- name: name-prometheus-has-data
  why: A single Prometheus keeps its samples on its own disk.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2], c: [n3]}
    services:
      prom: {system: prometheus, replicas: [n1]}
  run: whatif FILE kill n1 -f json
  groups: [{service: prom, name: prom, data: lost}]

- name: name-unknown-gets-kinds
  why: An unknown product gets the basic kinds.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2], c: [n3]}
    services:
      x: {system: frobnicator, replicas: [n1]}
  run: check FILE
  text: ['like: stateless ', 'like: raft ', 'like: primary-standby ', 'like: single ']

- name: name-servers-choose-no-side
  why: Each name server keeps answering on its own side.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1], b: [n2, x1, x2]}
    services:
      dns: {system: powerdns, replicas: [n1, n2]}
  run: whatif FILE cut a b
  exit: 0
  text: ['(?m)^degraded:']
  not_text: [larger side]

- name: no-system-elects-in-no-time
  why: >-
    No election ends in a millisecond: Raft's own paper has timeouts from 150 ms up, and every system here that uses it
    takes seconds. A goal of 1 ms must not pass. It is what every service gets that names no system.
  yaml: |
    faultline: 1
    topology: {r1: {az-a: [g1, g4], az-b: [g2, g5], az-c: [g3]}}
    services:
      kv: {replicas: [g1, g2, g3], survive: [az], rto: 1ms}
  run: check FILE --format json
  exit: 1
  codes: [FL302]
