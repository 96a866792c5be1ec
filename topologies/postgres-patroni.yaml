faultline: 1
title: PostgreSQL under Patroni, three modes

about: |
  PostgreSQL with Patroni in three modes, with etcd over three zones as the store for the leader lock.

  The modes differ in whether the primary accepts writes alone. 'wiki' is asynchronous. Any node can fail, but the
  most recent writes of a failed primary are lost. 'shop' has a synchronous standby and continues without it if it
  fails. In 'one-after-the-other', the standbys fail before the primary, and must not be promoted later. 'bank' is
  strict and has three members. It survives any one failure without data loss, and two failures stop its writes. All
  three need a majority of etcd to accept writes, even if every database is healthy. See 'etcd-lost'.

levels: [region, az, node]

topology:
  eu-central-1:
    eu-central-1a: [etcd-1, wiki-a, shop-a, bank-a]
    eu-central-1b: [etcd-2, wiki-b, shop-b, bank-b]
    eu-central-1c: [etcd-3, shop-c, bank-c]

services:
  etcd:
    system: consensus
    detect: 1s
    elect: 1s
    anti_affinity: {az: 1}
    survive: [az]
    replicas: [etcd-1, etcd-2, etcd-3]

  wiki:
    system: postgres-patroni
    needs: {etcd: read-only}
    anti_affinity: {az: 1}
    survive: {writes: [az], reads: [az]}
    rpo: 30s
    rto: 60s
    shards:
      wiki:
        - wiki-a
        - {at: wiki-b, role: standby}

  shop:
    system: postgres-patroni-sync
    needs: {etcd: read-only}
    anti_affinity: {az: 1}
    survive: [az]   # faultline:ignore FL408 -- 'one-after-the-other' shows this risk
    rpo: 0
    rto: 60s
    shards:
      shop:
        - shop-a
        - shop-b
        - {at: shop-c, role: standby}

  bank:
    system: postgres-patroni-strict
    needs: {etcd: read-only}
    anti_affinity: {az: 1}
    survive: [az]
    rpo: 0
    rto: 60s
    replicas: [bank-a, bank-b, bank-c]

scenarios:
  primary-lost:
    - do: kill eu-central-1a
      say: "A zone fails with all three primaries, and only the asynchronous wiki loses writes in the failover."
    - do: heal eu-central-1a
      say: "The old primaries return and follow the new ones, so those writes stay lost."
  one-after-the-other:
    - do: kill shop-b shop-c
      say: "Both standbys of shop fail, and its mode isn't strict, so the primary continues alone."
    - do: kill shop-a
      say: "The primary fails with the only copy of the newest writes."
    - do: heal shop-b
      say: "shop-b returns, but it is out of date, so Patroni doesn't promote it."
    - do: accept shop
      say: "An operator promotes it anyway, and gives up what the primary wrote alone."
  etcd-lost:
    - do: kill etcd-1 etcd-2
      say: "etcd loses its majority, so no primary can renew its leader lock."
    - do: heal etcd-1
      say: "One member returns, which is enough for etcd, and so for all three databases."
