faultline: 1
title: Copysets, a thousand shards placed in three ways

about: |
  A thousand shards with three replicas on sixty nodes, placed in three ways (Cidon et al., "Copysets: Reducing the
  Frequency of Data Loss in Cloud Storage", USENIX ATC 2013).

  If three nodes fail at once, data is lost only if some shard has all its replicas on them. There are 8,000 sets of
  three nodes with one in each zone. With random placement, the shards use 940 of them, and the failure of any of these
  loses data. With copysets, the shards use only 40 sets if each node shares shards with four others. The ring uses 60.
  In return, the failure of one of these sets loses more, 25 shards instead of one or two.

  Compare: faultline odds topologies/copysets.yaml --failures 3 --level node
           faultline cuts topologies/copysets.yaml --target data --levels node --count
           faultline worst topologies/copysets.yaml --level node --failures 3 --top 3

levels: [az, rack, node]

topology:
  az-(1..3):
    rack-(1..5): [n-(1..4)]

services:
  scattered:
    system: hdfs
    anti_affinity: [az]
    survive: [2 az]
    shards:
      generate: {count: 1000, replicas: 3, spread: [az], method: random, seed: 7}

  copysets:
    system: hdfs
    anti_affinity: [az]
    survive: [2 az]
    shards:
      generate: {count: 1000, replicas: 3, spread: [az], method: copyset, scatter: 4, seed: 7}

  ring:
    system: hdfs
    anti_affinity: [az]
    survive: [2 az]
    shards:
      generate: {count: 1000, replicas: 3, spread: [az], method: round-robin}

# faultline:ignore-file FL420, FL430 -- only the placement of blocks matters here
