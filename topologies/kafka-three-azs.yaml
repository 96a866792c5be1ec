faultline: 1
title: Kafka over three zones

about: |
  Kafka over three availability zones of one region, as in managed services: nine brokers with broker.rack set to the
  zone, and three separate KRaft controllers.

  The settings of a topic determine its failure tolerance. 'payments' has three replicas and min.insync.replicas 2. It
  survives the loss of a zone. Two simultaneous broker failures stop a partition without losing a record. 'audit' has
  the default, min.insync.replicas 1, and accepts writes on a single broker. In 'one-after-the-other', its in-sync set
  shrinks to one broker, and only that one has the most recent records. 'clicks' uses acks=1. Writes continue while one
  replica is left, but each leader failure loses recent records.

levels: [region, az, broker]

topology:
  eu-west-1:
    eu-west-1a: [b-1, b-4, b-7, controller-1]
    eu-west-1b: [b-2, b-5, b-8, controller-2]
    eu-west-1c: [b-3, b-6, b-9, controller-3]

services:
  controllers:
    system: kraft
    anti_affinity: {az: 1}
    survive: [az]
    replicas: [controller-1, controller-2, controller-3]

  payments:
    system: kafka
    min_insync: 2
    needs: {controllers: freeze}
    anti_affinity: {az: 1}
    survive: {writes: [az], reads: [az], data: [az, 2 broker]}
    shards:
      payments-0: [b-1, b-2, b-3]
      payments-1: [b-5, b-6, b-4]
      payments-2: [b-9, b-7, b-8]
      payments-3: [b-1, b-5, b-9]
      payments-4: [b-2, b-6, b-7]
      payments-5: [b-3, b-4, b-8]

  audit:                       # the default for min.insync.replicas
    system: kafka
    needs: {controllers: freeze}
    anti_affinity: {az: 1}
    survive: [az]              # faultline:ignore FL408 -- 'one-after-the-other' shows this risk
    shards:
      audit-0: [b-1, b-2, b-3]
      audit-1: [b-4, b-8, b-6]

  clicks:
    system: kafka-acks1
    needs: {controllers: freeze}
    anti_affinity: {az: 1}
    survive: {writes: [az, 2 broker], reads: [az, 2 broker]}
    rto: 15s
    shards:
      clicks-0: [b-4, b-5, b-6]
      clicks-1: [b-8, b-9, b-7]

scenarios:
  az-outage:
    - do: kill eu-west-1a
      say: "A zone fails, and every topic continues, but clicks (acks=1) loses records that only a leader had."
    - do: heal eu-west-1a
      say: "The zone returns, but its brokers follow the new leaders, so those records stay lost."
  one-after-the-other:
    - do: kill b-1
      say: "b-1 fails, and its partitions continue with two in-sync replicas."
    - do: kill b-2
      say: "b-2 fails: payments-0 refuses to write to a single replica, but audit-0 goes on."
    - do: kill b-3
      say: "b-3 fails with the last replica of both partitions."
    - do: heal b-1
      say: "b-1 returns, but it is out of sync, so it may not lead."
    - do: accept audit/audit-0
      say: "An operator forces an unclean election for audit-0, which loses what b-1 missed."
  rolling-restart:
    - do: drain b-1
      say: "b-1 is shut down cleanly, so its partitions change leaders without a timeout."
    - do: heal b-1 and drain b-2
      say: "b-1 is back before b-2 is shut down, so payments keeps two in-sync replicas."
    - do: heal b-2 and drain b-3
      say: "b-3 is next, and again no partition lacks more than one replica."
    - do: heal b-3
      say: "b-3 returns, and writes have never stopped."
