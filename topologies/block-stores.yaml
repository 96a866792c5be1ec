faultline: 1
title: Block storage, Longhorn and DRBD

about: |
  Volumes of a small Kubernetes cluster in three racks: Longhorn with three replicas, DRBD with two disks and a
  diskless tiebreaker, DRBD with only two disks, and a workload that uses one of them.

  Longhorn continues with the last replica that responds, and new writes are then only on that one. See 'down-to-one'.
  With two nodes, DRBD runs without a quorum: either node can fail, but a partition causes a split brain. A third
  node without a disk solves this.

levels: [site, rack, node]

topology:
  site-1:
    rack-1: [k1, k2]
    rack-2: [k3, k4]
    rack-3: [k5]

services:
  longhorn:
    system: longhorn
    anti_affinity: {rack: 1}
    survive: [rack, node then node]
    replicas: [k1, k3, k5]

  drbd:
    system: drbd
    anti_affinity: {rack: 1}
    survive: [rack]
    rto: 1m
    replicas: [k1, k3, {at: k5, role: arbiter}]

  drbd-of-two:
    system: drbd
    survive: {writes: [rack]}      # not data, which a split brain can lose
    replicas: [k2, k4]

  shop:
    system: load-balancer
    needs: [drbd]
    survive: [rack]
    replicas: [k1, k3]

scenarios:
  rack:
    - do: kill rack-1
      say: "rack-1 fails, and after a timeout, each volume continues with a disk in another rack."
    - do: heal rack-1
      say: "The rack returns, and its copies catch up."
  down-to-one:
    - do: kill k1
      say: "k1 fails, and its volumes continue after a timeout."
    - do: kill k3
      say: "k3 fails, too: drbd has no disk left, and longhorn writes to its last replica."
    - do: kill k5
      say: "k5 fails with the only current copy of longhorn."
    - do: heal k1
      say: "k1 returns, but its copies are out of date, so neither volume may use them."
    - do: heal
      say: "The current copies return, and nothing is lost."
