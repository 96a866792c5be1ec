about: a block; writes acknowledged by the whole pipeline
source: "Apache Hadoop 3.4 hdfs-default.xml, HDFS architecture, BlockPlacementPolicyDefault and BlockPlacementPolicyRackFaultTolerant; read 2026-11"
shard_name: block
kubernetes:
  needs: copies
# Voters: the replicas of a block. The namenodes are a separate service, needed with 'down'.
params:
  min_replication: 1              # dfs.namenode.replication.min: copies that a block needs
  flushed_by:                     # the call that the writer uses: hsync waits for the disks
    default: hflush
    choices: {hflush: 30s, hsync: 0s} # otherwise the kernel writes it back within 30 s
aliases:
  dfs.namenode.replication.min: min_replication
  dfs.replication: replication_factor
  dfs.datanode.synconclose: synconclose
keywords: [hadoop]
notes:
  - The default policy uses two racks, with one replica in the first and two in the second. If both racks are lost, a block with three copies is lost. BlockPlacementPolicyRackFaultTolerant uses three racks, as with the value all of copies_apart.
  - The namenode marks a datanode as dead after 10 min 30 s (2 x 5 min + 10 x 3 s). Only then are its blocks copied to other datanodes.
  - A writer gives up a silent datanode after 70 to 75 s (dfs.client.socket-timeout, 60 s, and 5 s for each datanode of the pipeline).
  - This also happens after a clean shutdown. If you put datanodes into maintenance state first, set handover to before.
  - It then needs another datanode. If none is left, as in a cluster of three, it gets an error and must begin a new file, for which one datanode is enough. To let it continue with the others, set dfs.client.block.write.replace-datanode-on-failure.policy to NEVER (measured with 3.5).
  - New blocks go to any datanodes that are up. Here, only the block that is being written is checked, so the verdict 'writes no' is too pessimistic. The verdict `data` is accurate.
  - hflush writes to the memory of all datanodes in the pipeline, not to disk. If they all lose power at once, the data is lost. hsync prevents this.
  - The namenode's edit log needs a majority of journal nodes. Without this log, no file can be read.
assumes:
  - {text: namenodes that take over, service: namenodes, system: hdfs-namenodes, mode: down}
  - text: a majority of journal nodes
    service: journal
    system: raft
    mode: down
    members: 3
  - {text: "a copy on each of the $(replicas) machines; HDFS usually keeps 3 (replication_factor)", copies: 3}
  - text: a write needs one datanode
    run: "echo dfs.namenode.replication.min $(hdfs getconf -confKey dfs.namenode.replication.min)"
    setting: dfs.namenode.replication.min
    expect: ["1"]
    other: ["2"]
    effect: with 1, the last datanode of a pipeline may have the only copy
    source: "Apache Hadoop 3.4 hdfs-default.xml (1) and HDFS commands guide (getconf)"
  - text: blocks stay in memory until the kernel writes them
    run: "echo dfs.datanode.synconclose $(hdfs getconf -confKey dfs.datanode.synconclose)"
    setting: dfs.datanode.synconclose
    expect: ["false"]
    other: ["true"]
    else: {flushed_by: hsync}
    effect: with true, closed files survive a power loss of all datanodes
    source: "Apache Hadoop 3.4 hdfs-default.xml (false)"
role_names: {master: none, namenode: none, datanode: voter, worker: voter}
write: $min_replication
read: 1
ack: insync
leader: none
relay: rack                       # each datanode of the pipeline forwards a block to the next, rack by rack
flush: $flushed_by
detect: 75s                       # dfs.client.socket-timeout (60 s), and 5 s for each datanode of the pipeline
handover: none                    # the namenode still hands out a datanode that was shut down
resume: 60s                       # a namenode without its journal exits, and has to start again
copies_apart: two                 # BlockPlacementPolicyDefault: two racks
coordinator: members              # the namenode orders new copies
repair:
  after: 630s                     # 2 x heartbeat.recheck-interval (5 min) + 10 heartbeats of 3 s
  needs: data
  speed: 85MB/s                   # 2 blocks of 128 MB every 3 s from each source
offers:
  source: "Apache Hadoop documentation, DataNode Admin Guide, BlockPlacementPolicies and setrep; Syncable.java and BlockManager.java"
  see: the Apache Hadoop documentation, "HDFS DataNode Admin Guide"
  changes:
    - set: {dfs.replication: 3}
      against: [outage, loss]
      how: set dfs.replication to 3, and run hdfs dfs -setrep 3 PATH
      cost: disk space for three copies
    - set: {copies_apart: all}
      against: [outage, loss]
      how: use BlockPlacementPolicyRackFaultTolerant
    - set: {flushed_by: hsync}
      against: [loss]
      how: call hsync instead of hflush in the writers
      cost: writes wait for the disk
    - set: {dfs.namenode.replication.min: 2}
      against: [lag]
      how: set dfs.namenode.replication.min to 2
      cost: writes stop with a single datanode
