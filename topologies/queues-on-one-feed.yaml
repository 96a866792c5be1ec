faultline: 1
title: Queues, logs and one power feed

about: |
  RabbitMQ quorum queues, NATS JetStream and Kafka in three zones of one building, each with three replicas. All zones
  use a single power feed.

  A power failure can lose messages that a majority has acknowledged, although every machine returns. RabbitMQ confirms
  a message when it is on two disks. NATS syncs every two minutes (Jepsen, NATS 2.12.1, 2025). Kafka relies on the
  kernel, which takes half a minute. All survive a power failure in one zone. Compare 'power-cut' with 'shut-down',
  where nothing is lost. To fix this, use sync_interval always, flush.ms or separate power feeds.

levels: [building, zone, node]

topology:
  building-1:
    zone-a: [rabbit-1, nats-1, kafka-1, ctl-1]
    zone-b: [rabbit-2, nats-2, kafka-2, ctl-2]
    zone-c: [rabbit-3, nats-3, kafka-3, ctl-3]

shared:
  feed: {kind: power, members: [zone-a, zone-b, zone-c]}

services:
  orders:
    system: rabbitmq-quorum
    anti_affinity: {zone: 1}
    survive: [zone]
    rpo: 0s
    rto: 1m
    replicas: ['rabbit-(1..3)']

  events:
    system: nats-jetstream
    num_replicas: 3
    anti_affinity: {zone: 1}
    survive: [zone]
    rpo: 0s
    rto: 1m
    replicas: ['nats-(1..3)']

  events-always:
    system: nats-jetstream
    num_replicas: 3
    sync_interval: 0s
    anti_affinity: {zone: 1}
    survive: [zone]
    replicas: ['nats-(1..3)']

  controllers:
    system: kraft
    survive: [zone]
    replicas: ['ctl-(1..3)']

  log:
    system: kafka
    replication_factor: 3
    min_insync: 2
    needs: {controllers: freeze}
    anti_affinity: {zone: 1}
    survive: [zone]
    replicas: ['kafka-(1..3)']

scenarios:
  zone:
    - do: kill zone-a
      say: "One zone fails, and nothing is lost, because each queue keeps two of its three replicas."
    - do: heal zone-a
      say: "The zone returns, and its replicas catch up."
  power-cut:
    - do: kill feed
      say: "The shared feed fails, so all three zones lose power at once."
    - do: heal feed
      say: "Power is back, but events and log have lost messages that they acknowledged before flushing them to disk."
  shut-down:
    - do: drain feed
      say: "All machines are shut down cleanly, so they flush every message to disk first."
    - do: heal feed
      say: "The machines start again, and unlike after a power cut, nothing is lost."
