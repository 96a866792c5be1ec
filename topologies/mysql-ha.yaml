faultline: 1
title: MySQL, semi-synchronous and by majority

about: |
  MySQL with two ways to keep each acknowledged write on several servers: semi-synchronous replication with an
  orchestrator, and Group Replication.

  'carts' waits up to ten seconds for one replica. If only the source fails, a replica has every write. In
  'the-promise-ends', both replicas fail, and the source acknowledges alone after ten seconds. If it then fails, the
  replicas return without these writes. 'stock' needs a majority. A minority stops accepting writes and serves stale
  reads, but no data is lost.

levels: [region, az, node]

topology:
  us-west-2:
    us-west-2a: [carts-1, stock-1]
    us-west-2b: [carts-2, stock-2]
    us-west-2c: [carts-3, stock-3]

services:
  carts:                           # faultline:ignore FL449 -- semi-synchronous replication can't fence an isolated source
    system: mysql-semisync
    promote_asynchronous: false    # the operator decides if recent writes may be missing
    anti_affinity: {az: 1}
    survive: [az]                  # faultline:ignore FL408 -- 'the-promise-ends' shows this risk
    rpo: 0
    rto: 30s
    replicas: [carts-1, carts-2, carts-3]

  stock:
    system: mysql-group-replication
    anti_affinity: {az: 1}
    survive: [az]
    rpo: 0
    rto: 30s
    replicas: [stock-1, stock-2, stock-3]

scenarios:
  source-lost:
    - do: kill carts-1
      say: "The source of carts fails, and a replica that has every acknowledged write takes over."
    - do: heal carts-1
      say: "The old source returns as a replica, and nothing is lost."
  the-promise-ends:
    - do: kill carts-2
      say: "One replica of carts fails, and the other still acknowledges each write."
    - do: kill carts-3
      say: "The second replica fails, so after a timeout, the source commits alone."
    - do: kill carts-1
      say: "The source fails with the only copy of those commits."
    - do: heal carts-2 carts-3
      say: "The replicas return, but they lack what the source committed alone."
    - do: accept carts
      say: "An operator promotes one anyway, and gives up all writes since that replica failed."
  minority:
    - do: kill us-west-2a
      say: "A zone fails: carts promotes a replica, and stock keeps its majority."
    - do: kill us-west-2b
      say: "A second zone fails: carts commits alone, but stock has no majority, and serves only stale reads."
    - do: heal
      say: "Both zones return, but stock stays read-only until an operator starts the group again."
