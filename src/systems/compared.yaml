# Written by `tests/lab/rejudge.py --save`: how often real clusters agreed with the program.
bookkeeper:
  product: "BookKeeper 4.17.2"
  scenarios: 7
  steps: 18
  agree: 14
  optimistic: 0
  pessimistic: 4
  differences: ["After an outage, writes often resume sooner than forecast, because the time is an upper bound.", "With an ack quorum of 1, an entry usually gets its second copy soon, so the ledger's owner can still read it. faultline reports what a new owner can rely on."]
cassandra:
  product: "Cassandra 5.0.9"
  scenarios: 56
  steps: 178
  agree: 165
  optimistic: 7
  pessimistic: 6
  differences: ["Optimistic: A write with ANY can be only a hint on a node without a copy. It is unreadable while that node is away, and lost if the node crashes first. faultline warns of this.", "Optimistic: After all nodes have stopped, a write with ONE can stay on a single node until a repair, so reads with ONE can miss it. It depends on the order in which nodes stop and start within one step.", "Optimistic: Two nodes can't be replaced at once if they had both copies of the keyspace system_traces. Placements don't include Cassandra's own keyspaces.", "If a majority is wiped, faultline sets no limit on what the remaining node lacks, although it may lack nothing.", "With ANY, a node without a copy accepts writes while all copies are down. faultline warns that the result can be worse."]
ceph:
  product: "Ceph 16.2.15"
  scenarios: 15
  steps: 108
  agree: 93
  optimistic: 13
  pessimistic: 2
  differences: ["Optimistic: If only the link between two hosts fails, the monitors mark no OSD as down, and some placement groups stop until up to a minute after the link is back. faultline warns of this.", "Optimistic: If all hosts fail and only one returns, too few are left to report the failed OSDs, and a pool with two copies can wait for 15 min instead of 32 s. It depends on hosts outside the placement group.", "Optimistic: With min_size 1, a placement group whose last OSD is isolated stops, because the monitors mark that OSD as down. A shard counts as running if it works on any side of a partition.", "Optimistic: If several OSDs fail at once and only some return, a placement group can wait for another one that the monitors marked as down later. It depends on the order in which failures within one step are detected.", "Optimistic: If an OSD returns while another one is down, a placement group can pause for up to 16 s, until the read lease of the failed one expires. It depends on the time between two steps.", "Ceph chooses OSDs by a hash, so after a repair, the fullest one can be emptier than forecast.", "A stopped placement group resumes 3 to 10 s after its OSDs or the monitors return. faultline can add the time to detect the failure again."]
ceph-ec:
  product: "Ceph 16.2.15"
  scenarios: 15
  steps: 108
  agree: 104
  optimistic: 2
  pessimistic: 2
  differences: ["Optimistic: If only the link between two hosts fails, the monitors mark no OSD as down, and some placement groups stop until up to a minute after the link is back. faultline warns of this.", "Optimistic: If all hosts fail and only one returns, too few are left to report the failed OSDs, and a pool with two copies can wait for 15 min instead of 32 s. It depends on hosts outside the placement group.", "Optimistic: If several OSDs fail at once and only some return, a placement group can wait for another one that the monitors marked as down later. It depends on the order in which failures within one step are detected.", "Optimistic: If an OSD returns while another one is down, a placement group can pause for up to 16 s, until the read lease of the failed one expires. It depends on the time between two steps.", "Ceph chooses OSDs by a hash, so after a repair, the fullest one can be emptier than forecast.", "A stopped placement group resumes 3 to 10 s after its OSDs or the monitors return. faultline can add the time to detect the failure again."]
consul:
  product: "Consul 1.7.3"
  scenarios: 54
  steps: 208
  agree: 203
  optimistic: 5
  pessimistic: 0
  unseen: {"scenarios": 2, "steps": 8, "agree": 7, "optimistic": 1, "pessimistic": 0}
  differences: ["Optimistic: Before Consul 1.20, a server that returns after a partition or after its removal can depose the leader, which pauses writes for up to 10 s. The warning requires `version`. faultline warns of this.", "Optimistic: An isolated server still answers stale reads, so clients that reach it miss the newer writes. faultline reports that reads stop, and the other servers keep every write."]
consul-wan:
  product: "Consul 1.7.3"
  scenarios: 7
  steps: 18
  agree: 18
  optimistic: 0
  pessimistic: 0
  differences: []
elasticsearch:
  product: "OpenSearch 2.19.7"
  scenarios: 6
  steps: 24
  agree: 24
  optimistic: 0
  pessimistic: 0
  differences: []
etcd:
  product: "etcd 3.4.23 and 3.7.4"
  scenarios: 88
  steps: 283
  agree: 276
  optimistic: 0
  pessimistic: 7
  unseen: {"scenarios": 2, "steps": 10, "agree": 10, "optimistic": 0, "pessimistic": 0}
  differences: ["After a short partition, members reconnect sooner than forecast."]
galera:
  product: "MariaDB with Galera 10.11.19"
  scenarios: 10
  steps: 34
  agree: 32
  optimistic: 2
  pessimistic: 0
  unseen: {"scenarios": 2, "steps": 6, "agree": 6, "optimistic": 0, "pessimistic": 0}
  differences: ["Optimistic: If all servers fail while garbd keeps running, they can't rejoin until an operator starts a new cluster. The arbiter's state isn't modeled.", "Optimistic: On a busy machine, writes can take 7 to 21 s to resume after a restart. Pauses don't include process startup time."]
garage:
  product: "Garage 2.2.0"
  scenarios: 16
  steps: 54
  agree: 35
  optimistic: 3
  pessimistic: 16
  differences: ["Optimistic: When a partition ends, requests through the node that was isolated can fail for 26 s. Clients are assumed to use a node only once it works again.", "Optimistic: Just after a node has lost power, reads can time out although writes work. Only writes get a pause, and reads are reported as they are once the failure has been detected.", "Requests wait 1 to 86 s for a silent node, and faultline reports a long wait."]
glusterfs:
  product: "GlusterFS 10.3"
  scenarios: 8
  steps: 25
  agree: 25
  optimistic: 0
  pessimistic: 0
  differences: []
hdfs:
  product: "HDFS 3.5.0"
  scenarios: 9
  steps: 23
  agree: 20
  optimistic: 0
  pessimistic: 3
  differences: ["After an outage, writes often resume sooner than forecast, because the time is an upper bound.", "After a clean shutdown, writers can give up on a datanode sooner than after a crash."]
kafka:
  product: "Kafka 4.4.0"
  scenarios: 71
  steps: 252
  agree: 236
  optimistic: 8
  pessimistic: 8
  unseen: {"scenarios": 2, "steps": 8, "agree": 7, "optimistic": 0, "pessimistic": 1}
  differences: ["Optimistic: If brokers are shut down together with most controllers, some still hand over their leadership. Later failures then hit other leaders than forecast. It depends on the order in which brokers stop within one step.", "Optimistic: An isolated former leader still serves old records, so consumers that reach it miss the newer ones. faultline reports that the partition can't be read, and no record is lost.", "Optimistic: On a busy machine, writes can stall after a clean shutdown. Machine speed isn't modeled.", "If all brokers crash at once, a partition waits only for those that the controllers noticed last. faultline waits for all, because it can't know which ones those are. It assumes that brokers that are back may have newer writes.", "If the active controller loses power, a broker can miss its session, and another one takes over its partitions.", "If brokers are shut down together with most controllers, the first ones still hand over their leadership. faultline assumes that the other brokers may have newer writes.", "After an outage of all brokers, another one than forecast can lead."]
kafka-acks1:
  product: "Kafka 4.4.0"
  scenarios: 10
  steps: 35
  agree: 33
  optimistic: 1
  pessimistic: 1
  differences: ["Optimistic: After an outage, a partition can need 30 s until a crashed broker leads again. Pauses don't include process startup time.", "Below min.insync.replicas, a broker that was shut down cleanly can lead without the newest records. faultline waits for the last leader, and reports these records as lost anyway."]
keepalived:
  product: "keepalived 2.2.7"
  scenarios: 18
  steps: 67
  agree: 64
  optimistic: 3
  pessimistic: 0
  unseen: {"scenarios": 2, "steps": 8, "agree": 8, "optimistic": 0, "pessimistic": 0}
  differences: ["Optimistic: When a split brain ends, the address can be unreachable for about 45 s, probably until the client's ARP entry expires. faultline warns of this.", "Optimistic: When one side of a split brain is shut down, the address can be unreachable for 26 s. This isn't modeled."]
minio:
  product: "MinIO 2025.01.20.14.49.07"
  scenarios: 51
  steps: 215
  agree: 195
  optimistic: 4
  pessimistic: 16
  unseen: {"scenarios": 2, "steps": 8, "agree": 8, "optimistic": 0, "pessimistic": 0}
  differences: ["Optimistic: If a server has more drives than there is parity, writes can stall for up to 70 s when it stops, even after a clean shutdown. The answer already says that reads stop.", "Optimistic: When clean shutdowns take a pool below its write quorum, writes to the other pools can stall for up to 40 s. The answer already says that this pool's writes stop.", "Optimistic: Reads can stop when two of four servers fail, after an earlier outage of two and without a repair in between. This isn't modeled.", "MinIO can give up a silent server after only 10 s, and hardly waits for one that fails while others start. faultline forecasts 25 s.", "After half of the drives are replaced and the objects are lost, MinIO accepts new ones automatically. faultline waits for `accept`.", "While a later pool has exactly half of its drives, the other pools still accept writes, even if its own objects are unreadable. faultline stops all writes, but counts those that a server of another pool misses meanwhile."]
minio-site-replication:
  product: "MinIO 2025.01.20.14.49.07"
  scenarios: 8
  steps: 33
  agree: 33
  optimistic: 0
  pessimistic: 0
  differences: []
mongodb:
  product: "MongoDB 8.0.23"
  scenarios: 104
  steps: 307
  agree: 303
  optimistic: 1
  pessimistic: 3
  unseen: {"scenarios": 2, "steps": 9, "agree": 8, "optimistic": 1, "pessimistic": 0}
  differences: ["Optimistic: If a bare majority starts at once, it can take two elections and over 30 s to get a primary. Election timeouts are random, and faultline counts one election.", "Optimistic: If a secondary's sync source fails, writes with w majority can pause for up to 20 s. Setting chainingAllowed to false prevents this. MongoDB chooses these chains at run time, and changes them.", "A primary can only be removed after rs.stepDown(), so writes don't pause.", "A member that is starting sometimes votes in time for the next primary.", "An isolated primary accepts writes until it notices, so its clients see a shorter pause. These writes are lost."]
mysql-group-replication:
  product: "MySQL 9.6.0"
  scenarios: 19
  steps: 63
  agree: 63
  optimistic: 0
  pessimistic: 0
  unseen: {"scenarios": 2, "steps": 8, "agree": 8, "optimistic": 0, "pessimistic": 0}
  differences: []
nats-jetstream:
  product: "NATS JetStream 2.9.10 and 2.15.3"
  scenarios: 62
  steps: 200
  agree: 182
  optimistic: 8
  pessimistic: 10
  unseen: {"scenarios": 2, "steps": 7, "agree": 6, "optimistic": 0, "pessimistic": 1}
  differences: ["Optimistic: Servers that restart or reconnect can refuse messages until the meta group has a leader, which needs a majority of all servers. The meta group is only modeled as a dependency for new members.", "Optimistic: During a partition or a quick rolling restart, an election occasionally takes more than 25 s instead of 9 s. Elections are random, and their usual time is reported.", "Optimistic: Before 2.12, a stream can stay without a leader after most of its servers return with empty disks. The outcome varies between runs, and faultline already reports the data as lost.", "Optimistic: On a busy machine, writes can stall after a clean shutdown. Machine speed isn't modeled.", "Once most servers of a stream are back, they can elect a leader sooner than forecast.", "After a short partition, members reconnect sooner than forecast.", "The forecast assumes that the first voter takes over. If another one does, the failure of the first causes no pause."]
nomad:
  product: "Nomad 1.11.3"
  scenarios: 20
  steps: 69
  agree: 69
  optimistic: 0
  pessimistic: 0
  differences: []
opensearch:
  product: "OpenSearch 2.19.7"
  scenarios: 37
  steps: 113
  agree: 109
  optimistic: 2
  pessimistic: 2
  differences: ["Optimistic: If several nodes fail at once, the manager waits for the others while it removes the first, so writes pause more than twice as long. It depends on nodes that have no copy of the shard.", "A manager that restarts only knows the nodes that join it, so it doesn't have to detect that another one has failed.", "The forecast assumes that the first manager is the elected one. If another one is, writes pause half as long."]
pacemaker:
  product: "Pacemaker 2.1.5"
  scenarios: 21
  steps: 69
  agree: 64
  optimistic: 3
  pessimistic: 2
  unseen: {"scenarios": 2, "steps": 6, "agree": 6, "optimistic": 0, "pessimistic": 0}
  differences: ["Optimistic: After an outage, a node needs 5 s to start Corosync and Pacemaker, and up to 14 s on a busy machine. Pauses don't include process startup time.", "Without fencing, an isolated node serves until another one takes over."]
postgres-patroni:
  product: "Patroni 3.0.2 and 4.1.5"
  scenarios: 27
  steps: 76
  agree: 60
  optimistic: 3
  pessimistic: 13
  unseen: {"scenarios": 2, "steps": 8, "agree": 6, "optimistic": 0, "pessimistic": 2}
  differences: ["Optimistic: After an outage, writes usually resume within 15 s, but can take up to 50 s. faultline reports loop_wait. It depends on Patroni's timers at the moment when a member returns.", "Optimistic: If an isolated primary rejoins or fails before it has stepped down, writes can pause for 20 s then. Each step is assumed to last until the cluster has settled.", "An isolated primary accepts writes until it notices, so its clients see a shorter pause. These writes are lost.", "A switchover takes 2 to 8 s, and faultline reports 8 s.", "After an outage, writes often resume sooner than forecast, because the time is an upper bound."]
postgres-patroni-strict:
  product: "Patroni 3.0.2 and 4.1.5"
  scenarios: 5
  steps: 13
  agree: 12
  optimistic: 1
  pessimistic: 0
  differences: ["Optimistic: After an outage, writes usually resume within 15 s, but can take up to 50 s. faultline reports loop_wait. It depends on Patroni's timers at the moment when a member returns.", "Optimistic: If etcd runs beside an isolated primary, Patroni 3.0 can read stale keys from it when the partition ends. The old primary then leads again, and the writes of the new one are lost. The model follows Patroni 4.", "A switchover takes 2 to 8 s, and faultline reports 8 s."]
postgres-patroni-sync:
  product: "Patroni 3.0.2 and 4.1.5"
  scenarios: 11
  steps: 32
  agree: 25
  optimistic: 2
  pessimistic: 5
  unseen: {"scenarios": 2, "steps": 9, "agree": 9, "optimistic": 0, "pessimistic": 0}
  differences: ["Optimistic: After an outage, writes usually resume within 15 s, but can take up to 50 s. faultline reports loop_wait. It depends on Patroni's timers at the moment when a member returns.", "Optimistic: If all standbys lose power at once, Patroni 3.0 can choose one of them as the synchronous standby, and then wait until it is back. The model follows Patroni 4.", "Optimistic: If etcd runs beside an isolated primary, Patroni 3.0 can read stale keys from it when the partition ends. The old primary then leads again, and the writes of the new one are lost. The model follows Patroni 4.", "A switchover takes 2 to 8 s, and faultline reports 8 s.", "A primary that is only cut off from etcd accepts writes until it gives up the leader lock, so the pause is shorter than after a crash.", "After an outage, writes often resume sooner than forecast, because the time is an upper bound."]
postgres-sync:
  product: "PostgreSQL 15"
  scenarios: 23
  steps: 92
  agree: 91
  optimistic: 1
  pessimistic: 0
  unseen: {"scenarios": 2, "steps": 7, "agree": 7, "optimistic": 0, "pessimistic": 0}
  differences: ["Optimistic: On a busy machine, writes can take 7 to 21 s to resume after a restart. Pauses don't include process startup time."]
powerdns:
  product: "PowerDNS 4.7.3"
  scenarios: 23
  steps: 77
  agree: 77
  optimistic: 0
  pessimistic: 0
  differences: []
powerdns-zones:
  product: "PowerDNS 4.7.3"
  scenarios: 9
  steps: 32
  agree: 32
  optimistic: 0
  pessimistic: 0
  differences: []
primary-standby:
  product: "PostgreSQL 15"
  scenarios: 7
  steps: 28
  agree: 28
  optimistic: 0
  pessimistic: 0
  unseen: {"scenarios": 2, "steps": 7, "agree": 7, "optimistic": 0, "pessimistic": 0}
  differences: []
rabbitmq-mirrored:
  product: "RabbitMQ 3.10.8"
  scenarios: 1
  steps: 3
  agree: 3
  optimistic: 0
  pessimistic: 0
  differences: ["Optimistic: In RabbitMQ 3.x, nodes that failed last and together also wait for those that had failed before. Only the last in-sync members are remembered."]
rabbitmq-quorum:
  product: "RabbitMQ 3.10.8"
  scenarios: 7
  steps: 26
  agree: 23
  optimistic: 3
  pessimistic: 0
  differences: ["Optimistic: In RabbitMQ 3.x, nodes that failed last and together also wait for those that had failed before. Only the last in-sync members are remembered.", "Optimistic: On a busy machine, a queue can take up to 110 s to return after an outage. Pauses don't include process startup time.", "Publishers that don't wait for confirms notice no pause, and lose what they send in it."]
redis-cluster:
  product: "Redis 7.0.15"
  scenarios: 11
  steps: 34
  agree: 30
  optimistic: 2
  pessimistic: 2
  unseen: {"scenarios": 2, "steps": 8, "agree": 7, "optimistic": 0, "pessimistic": 1}
  differences: ["Optimistic: A replica that restarts in the step in which its master fails isn't promoted. It depends on the order of events within one step.", "Optimistic: When most masters are back, writes can need 10 s instead of 5 s to resume. The time that masters need to find each other varies.", "A master that loses sight of most others accepts writes until cluster-node-timeout. If it fails before a replica has them, the reported loss is too short by that time.", "A replica that was only briefly cut off from its master is still promoted. faultline assumes that it is too stale for that, and reports the writes that it lacks."]
redis-sentinel:
  product: "Redis 7.0.15"
  scenarios: 29
  steps: 105
  agree: 89
  optimistic: 3
  pessimistic: 13
  unseen: {"scenarios": 2, "steps": 8, "agree": 8, "optimistic": 0, "pessimistic": 0}
  differences: ["Optimistic: A rolling restart that doesn't wait for each member to rejoin can lose a few seconds of writes. It depends on the order of events within one step.", "An isolated primary accepts writes until it notices, so its clients see a shorter pause. These writes are lost.", "An isolated primary can lose fewer writes than forecast, or none.", "With little data, an empty replica soon counts for min-replicas-to-write. faultline assumes that it is still catching up."]
seaweedfs:
  product: "SeaweedFS 4.18"
  scenarios: 25
  steps: 84
  agree: 82
  optimistic: 0
  pessimistic: 2
  differences: ["Writes don't wait for a failed volume server that has no writable volume, or that a restarted master never knew. faultline can forecast 90 s."]
vault:
  product: "Vault 2.0.1"
  scenarios: 20
  steps: 86
  agree: 79
  optimistic: 1
  pessimistic: 6
  unseen: {"scenarios": 2, "steps": 10, "agree": 8, "optimistic": 0, "pessimistic": 2}
  differences: ["Optimistic: An active node occasionally shuts down without handing over, so writes pause for an election. It can't be predicted; `vault operator step-down` before the shutdown avoids it.", "A server that kept running can win an election as soon as a second one is unsealed. faultline forecasts 10 s, the longest time between two elections.", "Followers notice a silent leader after 5 to 15 s, and faultline forecasts the longest time.", "After Vault has lost its majority, a server can still answer reads for a while. faultline reports that reads stop."]
zookeeper:
  product: "ZooKeeper 3.8.0"
  scenarios: 35
  steps: 117
  agree: 109
  optimistic: 8
  pessimistic: 0
  unseen: {"scenarios": 2, "steps": 8, "agree": 7, "optimistic": 1, "pessimistic": 0}
  differences: ["Optimistic: Before 3.8.4, a new leader can refuse followers that lack recent writes (ZOOKEEPER-4785). Writes then stop for 20 s or longer, and some can be lost. It is a race in old versions. faultline warns of it if you set `version`.", "Optimistic: After a partition in which no side had a majority, the servers can need more than a minute to find each other. It depends on how long the partition lasted."]
zookeeper-hierarchical:
  product: "ZooKeeper 3.8.0"
  scenarios: 2
  steps: 6
  agree: 3
  optimistic: 2
  pessimistic: 1
  differences: ["Optimistic: Before 3.8.4, a new leader can refuse followers that lack recent writes (ZOOKEEPER-4785). Writes then stop for 20 s or longer, and some can be lost. It is a race in old versions. faultline warns of it if you set `version`.", "Writes don't always pause when a group fails."]
