faultline: 1
title: In-sync replicas
about: >-
  With acks=all, Kafka waits for all replicas that are in sync, and that can be just one. Many expect
  that "all" means three. Afterwards go back to the start, and kill only k1: both topics go on without a
  loss, because any replica that is in sync can lead.

levels: [broker]
topology: [k1, k2, k3, c1]

systems:
  topic: {like: kafka, flush: 0s}   # a crash loses nothing that was only in memory
  controller: {like: kraft, purpose: control}

services:
  clicks: {system: topic, replication_factor: 3, min.insync.replicas: 1, replicas: [k1, k2, k3], needs: [coordinator]}
  payments: {system: topic, replication_factor: 3, min.insync.replicas: 2, replicas: [k1, k2, k3], needs: [coordinator]}
  coordinator: {system: controller, replicas: [c1]}

lesson:
  - say: >-
      Two Kafka topics have a replica on each of three brokers, and k1 leads. Replicas that keep up with
      the leader are "in sync". With acks=all, a write is confirmed once all of those have it, as #12 is
      now.
    write: true
  - say: >-
      clicks needs 1 replica in sync, and payments needs 2. That setting is min.insync.replicas. Now k3
      fails, so it can't confirm anything.
    ask: kill k3
    questions: [runs]
    explain: >-
      Writes wait until the coordinator has taken k3 off the list of in-sync replicas. Then "all" means k1
      and k2.
  - say: Somebody shuts k2 down for an update. Only the leader is left.
    ask: drain k2
    questions: [runs]
    explain: >-
      For clicks, "all" now means k1 alone. payments stops writing instead. A write that k1 stored just
      before k2 left the list can fail, too. But it stays in k1's log, and may still take effect.
  - say: >-
      Producers send #13. clicks confirms it with a single copy. payments has too few replicas in sync, so
      k1 refuses the write before storing it.
    write: true
  - say: >-
      A fire destroys k1. Then k2 and k3 start again. Neither of them has #13.
    first: kill k1
    ask: heal k2 k3
    questions: [runs]
    explain: >-
      payments has confirmed nothing since k2 left, so k2 has all confirmed writes, and may lead. clicks
      waits for k1, because only that one has #13.
  - say: k1 will never be back, so an operator lets k2 lead clicks. This is called an unclean election.
    ask: accept clicks
    questions: [data]
    explain: >-
      clicks confirmed #13, and has lost it. payments never did, so its producer knew that it had to try
      again. Three replicas with 2 in sync can lose one broker, and never rely on a single disk.
