faultline: 1
title: HDFS and HBase over four racks

about: |
  HDFS and HBase in one datacenter with four racks: three journal nodes, two namenodes, three ZooKeeper servers, and
  HBase regions that are each served by one server at a time.

  With the default policy, three copies of a block are in two racks (one and two), so the loss of two racks can lose a
  block. The rack-fault-tolerant policy uses three racks. If an HBase server fails, no data is lost, but its regions
  are unavailable until its session ends after 90 s and its log is split. The namenodes depend on three journal nodes.
  If two of these fail, HDFS stops, even if all copies of the data are intact.

levels: [dc, rack, node]

topology:
  dc-1:
    rack-1: [dn-1, dn-2, rs-1, nn-1, jn-1, zk-1]
    rack-2: [dn-3, dn-4, rs-2, nn-2, jn-2, zk-2]
    rack-3: [dn-5, dn-6, rs-3, jn-3, zk-3]
    rack-4: [dn-7, dn-8, rs-4, hm-1]

services:
  zookeeper:
    system: zookeeper
    anti_affinity: {rack: 1}
    survive: [rack, node]
    replicas: [zk-1, zk-2, zk-3]

  journal:
    anti_affinity: {rack: 1}
    survive: [rack, node]
    replicas: [jn-1, jn-2, jn-3]

  namenodes:
    system: hdfs-namenodes
    needs: {journal: down, zookeeper: freeze}
    anti_affinity: {rack: 1}
    survive: [rack, node]
    replicas: [nn-1, nn-2]

  hdfs:
    system: hdfs
    needs: [namenodes]
    survive: [rack, node]
    shards:
      block-1: [dn-1, dn-3, dn-4]  # the default policy: two of three copies are in rack-2
      block-2: [dn-5, dn-7, dn-8]
      block-3: [dn-2, dn-4, dn-6]  # rack fault tolerant

  hmaster:                         # a single server, not needed for reads and writes
    write: 1
    read: 1
    rebuild: 0
    survive: {}
    replicas: [hm-1]

  hbase:
    system: hbase
    needs: {hdfs: down, zookeeper: down, hmaster: freeze}
    survive: [rack, node]
    rto: 2m
    shards:
      region-1: [rs-1, rs-2, rs-3]
      region-2: [rs-2, rs-3, rs-1]
      region-3: [rs-3, rs-1, rs-2]

scenarios:
  a-rack:
    - do: kill rack-2
      say: "rack-2 fails with two copies of block-1, but one copy is enough to continue."
    - do: heal rack-2
      say: "The rack returns, and every block has three copies again."
  the-journal:
    - do: kill jn-1 jn-2
      say: "Two of three journal nodes fail, which stops the namenodes, and with them HDFS and HBase."
    - do: heal
      say: "The journal has its majority back, and the services above it start again."
  two-racks:
    - do: kill rack-1 rack-2
      say: "Two racks fail with both namenodes and every copy of block-1."
    - do: heal
      say: "The racks return, but block-1 has lost what none of its copies had flushed to disk."
