faultline: 1
title: Ceph over three racks

about: |
  Ceph in one datacenter with three racks: a replicated pool (size 3, min_size 2), an erasure-coded pool (k 4, m 2)
  with two shards in each rack, and three monitors.

  The replicated pool survives the loss of a rack. If two racks fail, one copy is left, which is less than min_size,
  so reads and writes stop. In the erasure-coded pool, a rack holds two shards, which is all of m. If it fails, k
  shards are left. The data survives, but k is less than min_size (k + 1), so I/O stops. Its 'survive' lists 'rack'
  only for data. Ceph does not automatically re-replicate the data of a whole rack.

levels: [dc, rack, host, osd]

topology:
  dc-1:
    rack-1:
      ceph-1: [osd.0, osd.1]
      ceph-2: [osd.2, osd.3]
      mon-a: {}
    rack-2:
      ceph-3: [osd.4, osd.5]
      ceph-4: [osd.6, osd.7]
      mon-b: {}
    rack-3:
      ceph-5: [osd.8, osd.9]
      ceph-6: [osd.10, osd.11]
      mon-c: {}

services:
  monitors:
    anti_affinity: {rack: 1}
    survive: [rack, host]
    replicas: [mon-a, mon-b, mon-c]

  rbd:
    system: ceph
    min_size: 2
    needs: {monitors: freeze}
    anti_affinity: {rack: 1}
    survive: {writes: [rack], reads: [rack], data: [2 rack]}
    shards:
      "1.0": [osd.0, osd.4, osd.8]
      "1.1": [osd.6, osd.10, osd.2]
      "1.2": [osd.9, osd.1, osd.7]
      "1.3": [osd.3, osd.11, osd.5]

  backups:
    system: ceph-ec
    k: 4
    min_size: 5
    needs: {monitors: freeze}
    anti_affinity: {rack: 2, host: 1}
    survive: {writes: [host], reads: [host], data: [rack, 2 osd]}
    shards:
      "2.0": [osd.0, osd.2, osd.4, osd.6, osd.8, osd.10]
      "2.1": [osd.5, osd.7, osd.9, osd.11, osd.1, osd.3]

scenarios:
  racks:
    - do: kill rack-1
      say: "rack-1 fails: rbd continues, but the erasure-coded pool falls below min_size."
    - do: kill rack-2
      say: "rack-2 fails, too, which leaves too few copies for rbd, and the monitors without a majority."
    - do: heal
      say: "Both racks return with their disks, and nothing is lost."
  one-after-the-other:
    - do: kill osd.0
      say: "osd.0 fails, which leaves its placement groups at exactly min_size."
    - do: kill osd.4
      say: "osd.4 fails before any repair, so the placement groups that use both disks stop."
    - do: heal
      say: "Both disks return with their data, and nothing is lost."
  monitors-lost:
    - do: kill mon-a mon-b
      say: "The monitors lose their majority, but the pools continue as long as no disk fails."
    - do: kill osd.0
      say: "osd.0 fails, and its placement groups can't fail over without the monitors."
    - do: heal
      say: "The monitors and the disk return, so both pools continue."
