about: a region, served by one server, kept in HDFS
source: "Apache HBase Reference Guide 2.6 and hbase-default.xml (zookeeper.session.timeout 90000, and what a separate ensemble makes of it); read 2026-11"
late_params: [zookeeper]
kubernetes:
  needs: copies
# Voters: the region servers that can serve the region, the current one first.
params:
  zookeeper:                      # who manages ZooKeeper: a separate ensemble limits sessions to 20 ticks of 2 s
    default: separate
    choices: {separate: 40s, hbase: 90s}
notes:
  - Each region is served by one server. If the server fails, its regions are unavailable until its session ends and its log is split. No data is lost.
  - Without an HMaster, reads and writes continue, but regions can't move. If another server fails, its regions are unavailable (`freeze`).
  - The durability of a write depends on HDFS. By default it uses hflush, which writes to the memory of three datanodes.
  - A server that can't reach ZooKeeper aborts, even if it is healthy. If the whole ZooKeeper ensemble is in one location, its failure stops every region.
  - "Timeline-consistent region replicas serve stale reads during a failover. To model them, add standbys and set `stale: serve`."
assumes:
  - text: a majority of ZooKeeper servers
    service: zookeeper
    system: zookeeper
    mode: down
    members: 3
    run: "zkCli.sh -server HOST:2181 config"
  - {text: the datanodes of HDFS, service: hdfs, system: hdfs, mode: down}
  - {text: HMasters, service: hmaster, system: load-balancer, mode: freeze}
write: 1
read: 1
rebuild: 0                        # the server stores no data; log and files are in HDFS
detect: $zookeeper                # the end of the server's ZooKeeper session
elect: 30s                        # log splitting and opening the region on another server; assumed, grows with the log
offers:
  source: "Apache HBase Reference Guide, Node Management"
  see: the Apache HBase Reference Guide
