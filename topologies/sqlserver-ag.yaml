faultline: 1
title: SQL Server availability group, two sites

about: |
  An availability group with two synchronous replicas in one site and an asynchronous one in another, in a Windows
  cluster with three nodes and a witness. Another group requires a synchronized secondary for each commit.

  Without a majority of the Windows cluster's votes, the group is offline on every node. The primary waits ten seconds
  for an unresponsive secondary and then continues alone ('secondary-then-primary'). A failover to the other site is
  manual ('accept') and loses writes that were not yet replicated.

levels: [site, rack, node]

topology:
  main-site:
    rack-1: [sql-1]
    rack-2: [sql-2]
    rack-3: [share]
  other-site:
    rack-4: [sql-3]

services:
  windows-cluster:                 # node votes and the file share witness; the other site has none
    system: consensus
    rebuild: 0
    survive: [rack]
    replicas: [sql-1, sql-2, {at: share, role: witness}]

  ledger:
    system: sqlserver-ag
    failover_mode: AUTOMATIC
    needs: {windows-cluster: down}
    survive: {writes: [rack], reads: [rack], data: [rack]}
    rto: 1m
    replicas: [sql-1, sql-2, {at: sql-3, role: standby}]

  careful:
    system: sqlserver-ag
    failover_mode: AUTOMATIC
    required_synchronized_secondaries_to_commit: 1
    needs: {windows-cluster: down}
    survive: {data: [rack]}
    replicas: [sql-1, sql-2, {at: sql-3, role: standby}]

scenarios:
  failover:
    - do: kill sql-1
      say: "The primary fails: ledger fails over to sql-2, but careful stops without a synchronized secondary."
    - do: heal sql-1
      say: "sql-1 returns, so careful has the two replicas that each commit needs."
  secondary-then-primary:
    - do: kill sql-2
      say: "The synchronous secondary fails: ledger continues alone after a timeout, and careful refuses to."
    - do: kill sql-1
      say: "The primary fails, too, which leaves only an asynchronous copy, and no cluster quorum."
    - do: heal
      say: "Both servers return with their disks, and nothing is lost."
  no-witness:
    - do: kill share
      say: "The witness fails, and the two servers are still a majority of the Windows cluster."
    - do: kill sql-2
      say: "sql-2 fails, too, so the cluster loses its quorum, and even the healthy primary goes offline."
    - do: heal
      say: "The cluster has its quorum back, so both groups are online again."
