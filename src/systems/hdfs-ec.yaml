about: an erasure-coded block, as many shards as 'data' suffice
source: "Apache Hadoop 3.4 HDFS Erasure Coding, DFSStripedOutputStream (no more failed streamers than parity blocks); read 2026-11"
shard_name: block
kubernetes:
  needs: copies
# Voters: the shards of a block group, data and parity, each on its own datanode. Parity is the number of voters minus 'data'.
# The namenodes are a separate service, needed with 'down'.
params:
  data: 6                         # data shards: RS-6-3-1024k, the default policy; for files with fewer cells, the number of cells
  replication_factor: "$(voters > $data + 3 + ($data > 6) ? $data + $data / 3 + 1 : voters)" # with more datanodes than shards, those of RS-3-2, RS-6-3, RS-10-4 or XOR-2-1
keywords: [hadoop]
notes:
  - RS-6-3 needs nine datanodes. To survive the loss of three racks, it needs nine racks. With three racks and three shards in each, losing one rack uses up all parity.
  - If more shards are destroyed than there is parity, all data in the block group is lost.
  - hflush and hsync have no effect on erasure-coded files. Data is on disk when the kernel writes it back, within 30 s.
  - A file that is smaller than a stripe has fewer data shards but all parity shards. XOR-2-1 with one cell is a mirror.
  - The namenode starts to reconstruct a shard 10 min 30 s after the last heartbeat of its datanode.
assumes:
  - {text: namenodes that take over, service: namenodes, system: hdfs-namenodes, mode: down}
  - text: a majority of journal nodes
    service: journal
    system: raft
    mode: down
    members: 3
  - text: the directory has the policy of the file
    run: "echo policy $(hdfs ec -getPolicy -path DIRECTORY)"
    setting: policy
    expect: ["*-$($data)-*"]
    effect: with fewer parity shards, fewer datanodes can fail
    source: "Apache Hadoop 3.4 documentation, HDFS erasure coding (RS-6-3-1024k)"
write: $data
read: $data
ack: insync
rebuild: $data
leader: none
flush: 30s                        # the kernel's write-back
detect: 60s                       # dfs.client.socket-timeout: a writer continues without the failed datanode
handover: none                    # the namenode still hands out a datanode that was shut down
coordinator: members              # the namenode orders new copies
repair:
  after: 630s                     # 2 x heartbeat.recheck-interval (5 min) + 10 heartbeats of 3 s
  needs: data
offers:
  source: "Apache Hadoop documentation, DataNode Admin Guide, and setrep (it ignores erasure-coded files)"
  see: the Apache Hadoop documentation, "HDFS DataNode Admin Guide"
  add: never
