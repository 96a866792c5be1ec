# docs/dev/importers.md describes the keys.
title: HDFS
tools: "hdfs"
filters: "-live|-dead|-decommissioning"
about: blocks with their datanodes, and the racks; blocks on the same datanodes are one shard
system: hdfs
coded: hdfs-ec
rules_out:
  hdfs: hdfs-ec
  hdfs-ec: hdfs
namenode: consensus
data: data
service: blocks
machine: datanode
per: block
up: live
down: dead|in maintenance
states: hdfs dfsadmin -report
agreed_states: "yes"
idle_members: "yes"
shapes:
  fsck: hdfs fsck
  datanodes: hdfs dfsadmin
relatives: "hadoop"
once:
  hdfs fsck: "yes"
address:
  hdfs fsck: "-fs hdfs://HOST:8020"
  hdfs dfsadmin: "-fs hdfs://HOST:8020"
options: "-fs"
timeout: 15
trusts: the namenode has noticed every failed datanode
how: |
  hdfs fsck / -files -blocks -racks > blocks.txt
  hdfs dfsadmin -report > datanodes.txt
  faultline import blocks.txt datanodes.txt -o cluster.yaml

  datanodes.txt adds the names of hosts, and the datanodes that were down. 'hdfs dfsadmin -printTopology' also works.
  Blocks on the same datanodes are one shard with the name of the first block. For a shard for each block: --per block
  Erasure-coded blocks are a service for each policy.
  The namenodes are in neither output: add them as a service, with 'needs: {namenodes: down}'. Only if the report
  says that safe mode is on, there is a service 'namenode', which is stopped.

  Not imported: the files of blocks, namenodes, and journal nodes.
