# Written by `make lab SAVE=1`: how often real clusters agreed with the program.
bookkeeper:
  product: "BookKeeper 4.17.2"
  scenarios: 7
  steps: 18
  agree: 13
  optimistic: 4
  pessimistic: 1
  differences: ["After a bookie lost power and is back, clients use their old connections to it until TCP notices that these are dead, up to as long again as it was away. Writes that need this bookie wait. The program says that they resume at once.", "With an ack quorum of 1, an entry usually has its second copy soon after, so the owner of a ledger still reads all of it. The program says what a new owner can rely on: reads stop, and recent entries may be lost.", "Without ZooKeeper, a ledger can't replace a failed bookie, so its writes stop, until up to 20 s after ZooKeeper is back. The program says that they continue on other bookies."]
cassandra:
  product: "Cassandra 5.0.9"
  scenarios: 54
  steps: 172
  agree: 164
  optimistic: 6
  pessimistic: 2
  differences: ["With ANY, a node without a copy accepts writes while all copies are down, and sends them later. The program treats ANY as ONE, and says that writes stop.", "A write with ANY can be missing while the node that keeps it for the copies can't send it, and is lost if that node fails before it has written it to disk. The program treats ANY as ONE, and says that nothing is lost if that node has no copy.", "With expired hints, the writes that a node accepts alone while the others start stay only on that node. The program says that the others have them, unless clients write with ONE.", "If both copies of the keyspace system_traces are lost, as with its default of two, their nodes can't be replaced. The program says that they are, because it doesn't know the keyspaces of Cassandra itself.", "If all nodes crash, a write that only one of them had acknowledged can be missing on the others when all are back. Reads with ONE or LOCAL_ONE may then lack it until a repair. With commitlog_sync batch, the program says that nothing is lost."]
ceph:
  product: "Ceph 16.2.15"
  scenarios: 21
  steps: 67
  agree: 58
  optimistic: 9
  pessimistic: 0
  differences: ["A stopped placement group resumes 3 to 10 s after its OSDs or the monitors return. The program can say up to 32 s.", "If only the link between two hosts fails, some placement groups stop until up to a minute after its return. The program says that they continue.", "If all hosts fail and one returns, a pool with two copies can wait for 15 min. The program says at most 32 s.", "If several OSDs fail at once and some return, a placement group can wait for another one. The program says that it continues.", "If an OSD returns while another one is down, a placement group can pause for up to 16 s. The program says that it continues at once.", "If the last OSD of a placement group is isolated, the monitors mark it as down, and their clients stop using it. With min_size 1, the program says that the placement group continues on the side of this OSD."]
ceph-ec:
  product: "Ceph 16.2.15"
  scenarios: 21
  steps: 67
  agree: 65
  optimistic: 2
  pessimistic: 0
  differences: ["A stopped placement group resumes 3 to 10 s after its OSDs or the monitors return. The program can say up to 32 s.", "If only the link between two hosts fails, some placement groups stop until up to a minute after its return. The program says that they continue.", "If all hosts fail and one returns, a pool with two copies can wait for 15 min. The program says at most 32 s.", "If several OSDs fail at once and some return, a placement group can wait for another one. The program says that it continues.", "If an OSD returns while another one is down, a placement group can pause for up to 16 s. The program says that it continues at once."]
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
  scenarios: 74
  steps: 229
  agree: 227
  optimistic: 2
  pessimistic: 0
  differences: ["After a partition in which no side had a majority, etcd 3.5 and later can need as long again until the members reach each other, because only TCP notices that their connections are dead. The program says 1 s.", "The program says how much can be lost at most. With a replica that keeps up, nothing was."]
galera:
  product: "MariaDB with Galera 10.11.19"
  scenarios: 7
  steps: 25
  agree: 25
  optimistic: 0
  pessimistic: 0
  differences: ["After all servers failed while garbd kept running, they can't join it again. Stop garbd, delete its gvwstate.dat, and bootstrap a server. The program says that writes resume, because it doesn't know that garbd lacks the last writes."]
glusterfs:
  product: "GlusterFS 10.3"
  scenarios: 8
  steps: 25
  agree: 25
  optimistic: 0
  pessimistic: 0
  differences: ["If the arbiter brick fails or can't be reached, writes wait until the clients notice it, as for any other brick. The program says that they continue at once, because an arbiter acknowledges no writes."]
hdfs:
  product: "HDFS 3.5.0"
  scenarios: 9
  steps: 23
  agree: 21
  optimistic: 2
  pessimistic: 0
  differences: ["After a datanode was shut down, a writer that begins a new file can still be told to use it, and waits for it once (dfs.client.socket-timeout). The program says that there is no pause.", "Without a majority of journal nodes, the namenode ends. When they are back, writes wait until it has started, up to a minute. The program says that they resume at once."]
kafka:
  product: "Kafka 4.4.0"
  scenarios: 60
  steps: 209
  agree: 195
  optimistic: 9
  pessimistic: 5
  differences: ["If all brokers crash at once, the controllers notice one after the other, and a partition waits only for the last ones (as many as min.insync.replicas). The program says that it waits for all, because nobody can know which ones those are.", "If the active controller loses power, a broker that waits for its answer can miss its own session, and another one leads. The program says that nothing changes.", "An isolated leader still serves old records to consumers that reach it. If the other replicas have failed, the program says that nothing can be read, because no replica with the newest records is up.", "On a busy machine, one of 12 partitions accepted too few writes just after a broker was shut down. The program says that they continue, as for the others.", "If brokers are shut down together with most controllers, the first ones hand over their leadership, and the last ones can't any more. The program says that no leader is replaced."]
kafka-acks1:
  product: "Kafka 4.4.0"
  scenarios: 7
  steps: 23
  agree: 12
  optimistic: 10
  pessimistic: 1
  differences: ["With fewer in-sync replicas than min.insync.replicas, consumers don't see new records of producers with acks=1 until enough are back. The program says that reads are complete. Nothing is lost.", "Without controllers, brokers that are down stay in the in-sync set. Consumers then don't see new records of producers with acks=1, and if such a broker leads later, these records are lost. The program says that they are safe.", "Below min.insync.replicas, a broker that was shut down in order can still lead, without the records that were written with acks=1 since then. The program says that the partition waits for the last leader.", "While a leader hands over, it still acknowledges writes that the next one lacks, so a few are lost with acks=1 even when a broker is shut down in an orderly way. The program says that nothing is lost."]
mongodb:
  product: "MongoDB 8.0.23"
  scenarios: 102
  steps: 298
  agree: 280
  optimistic: 4
  pessimistic: 14
  differences: ["A primary can only be removed after rs.stepDown(), so there is no pause. The program says that writes pause as after a failure.", "If the primary is shut down while another member starts, nobody has a majority at first, and writes pause for 11 s. The program says that there is no pause.", "The program says how much can be lost at most. With a replica that keeps up, nothing was.", "If the primary is shut down, the arbiter refuses its vote while it regards the primary as healthy. Where this vote is needed, writes pause for 11 s, unless rs.stepDown() came first. The program says that there is no pause.", "With w 1, a primary without a majority accepts writes for 10 s more. If the others then elect another one without it, these are lost. The program says that they are safe, because the last primary was shut down in order.", "A secondary can copy from another one (settings.chainingAllowed). If that one fails, writes with w majority may wait for up to 20 s, until the first one copies from the primary. The program says that they continue.", "With w 1, an isolated primary accepts writes for 10 s more, so clients that reach it notice almost no pause. These writes are lost. The program says how long the others need to elect another primary."]
nats-jetstream:
  product: "NATS JetStream 2.9.10 and 2.15.3"
  scenarios: 51
  steps: 155
  agree: 145
  optimistic: 6
  pessimistic: 4
  differences: ["In one of several partitions, on a busy machine, a stream had no leader when the lab gave up. The program says that writes continue.", "Once most servers of a stream are back, they can elect a leader faster than the program says.", "After a partition ends, servers may need as long again until they reach each other, because TCP waits longer and longer before it sends again. The program says that the pause ends with the election.", "If a server stops while another one has just started, the stream can be without a leader for more than 25 s. The program says 9 s.", "After servers restart, streams accept no messages until the meta group has a leader again, which needs a majority of all servers. The program says that the streams need only their own copies.", "After most servers return with empty disks, versions before 2.12 may lose a stream, or leave it without a leader. The program says that the stream accepts messages, but without its data.", "The program says how much can be lost at most. With a replica that keeps up, nothing was."]
opensearch:
  product: "OpenSearch 2.19.7"
  scenarios: 35
  steps: 103
  agree: 100
  optimistic: 2
  pessimistic: 1
  differences: ["A manager that restarts only knows the nodes that join it then, so writes resume at once. The program adds the time in which it would detect that another node has failed.", "If several nodes fail at once, the manager can remove the first one before it has detected the others. It then waits for their answers, so writes pause more than twice as long. The program says that all are detected at the same time."]
postgres-patroni:
  product: "Patroni 3.0.2 and 4.1.5"
  scenarios: 11
  steps: 24
  agree: 18
  optimistic: 2
  pessimistic: 4
  differences: ["An isolated primary accepts writes until it gives up the leader lock, up to 20 s, and these are lost. The pause only begins then. The program says that the primary stops at once, and that no more than `lag` is lost.", "The program says how much can be lost at most. With a replica that keeps up, nothing was.", "When etcd has its majority again, or a strict cluster its standby, writes wait until Patroni has promoted the primary and connected the standby, up to 50 s. The program says that writes resume at once.", "After an orderly shutdown of the primary, writes pause for 4 to 8 s, until another member is promoted. The program says that there is no pause."]
postgres-patroni-strict:
  product: "Patroni 3.0.2 and 4.1.5"
  scenarios: 5
  steps: 12
  agree: 10
  optimistic: 2
  pessimistic: 0
  differences: ["When etcd has its majority again, or a strict cluster its standby, writes wait until Patroni has promoted the primary and connected the standby, up to 50 s. The program says that writes resume at once.", "After an orderly shutdown of the primary, writes pause for 4 to 8 s, until another member is promoted. The program says that there is no pause.", "If etcd runs on the machine of an isolated primary, Patroni 3.0 can read old data from it when the partition ends. The old primary then leads again, and the writes of the new one are lost. The program says that they are safe.", "The program says how much can be lost at most. With a replica that keeps up, nothing was."]
postgres-patroni-sync:
  product: "Patroni 3.0.2 and 4.1.5"
  scenarios: 8
  steps: 20
  agree: 16
  optimistic: 1
  pessimistic: 3
  differences: ["The program says how much can be lost at most. With a replica that keeps up, nothing was.", "After `patronictl failover`, writes wait until the standby is promoted, up to 10 s. The program says that they resume at once.", "When etcd has its majority again, or a strict cluster its standby, writes wait until Patroni has promoted the primary and connected the standby, up to 50 s. The program says that writes resume at once.", "If only the primary is cut off from etcd, it accepts writes until it gives up the leader lock, so they paused for only 12 s. The program says 40 s, as after its failure.", "If all standbys lose power at once, Patroni 3.0 can choose one of them as the next synchronous standby, and then wait until it is back. The program says that the primary continues alone.", "If etcd runs on the machine of an isolated primary, Patroni 3.0 can read old data from it when the partition ends. The old primary then leads again, and the writes of the new one are lost. The program says that they are safe.", "After an orderly shutdown of the primary, writes pause for 4 to 8 s, until another member is promoted. The program says that there is no pause.", "If the synchronous standby failed with the primary, the leader lock has expired when it returns, so it leads after 15 s. The program adds the whole ttl."]
postgres-sync:
  product: "PostgreSQL 15"
  scenarios: 11
  steps: 42
  agree: 42
  optimistic: 0
  pessimistic: 0
  differences: ["After a partition, commits wait until a standby connects again, up to 8 s after a partition of 20 s. The program says that writes resume at once, because it does not know when a standby tries again."]
primary-standby:
  product: "PostgreSQL 15"
  scenarios: 2
  steps: 10
  agree: 10
  optimistic: 0
  pessimistic: 0
  differences: []
rabbitmq-mirrored:
  product: "RabbitMQ 3.10.8"
  scenarios: 1
  steps: 3
  agree: 3
  optimistic: 0
  pessimistic: 0
  differences: ["After the last nodes of RabbitMQ 3.x failed together, they also wait for those that had failed before. The program says that the last ones are enough."]
rabbitmq-quorum:
  product: "RabbitMQ 3.10.8"
  scenarios: 3
  steps: 11
  agree: 11
  optimistic: 0
  pessimistic: 0
  differences: ["After the last nodes of RabbitMQ 3.x failed together, they also wait for those that had failed before. The program says that the last ones are enough.", "Publishers that don't wait for confirms notice no pause: they lose what they send meanwhile. The program says how long the queue accepts nothing."]
redis-cluster:
  product: "Redis 7.0.15"
  scenarios: 7
  steps: 20
  agree: 19
  optimistic: 0
  pessimistic: 1
  differences: ["A master that loses sight of most others accepts writes for 5 s more (cluster-node-timeout). The program says that they stop at once.", "A replica that restarts while its master is down or can't be reached is not promoted. The program promotes it, unless all members of the shard were down.", "When most masters are back, all shards wait for up to 5 s more (cluster-node-timeout), so writes return after 5 to 10 s. The program says 0 s."]
redis-sentinel:
  product: "Redis 7.0.15"
  scenarios: 13
  steps: 43
  agree: 39
  optimistic: 0
  pessimistic: 4
  differences: ["The program says how much can be lost at most. With a replica that keeps up, nothing was.", "A primary that restarts accepts writes at once, even without a majority of sentinels. The program lets it wait for the sentinels."]
zookeeper:
  product: "ZooKeeper 3.8.0"
  scenarios: 23
  steps: 72
  agree: 65
  optimistic: 7
  pessimistic: 0
  differences: ["After an election, ZooKeeper before 3.8.4 may refuse followers that lack recent writes. Writes then stop for 20 s or longer, and writes may be lost. Unless `version` is set, the program says that they continue after the election (ZOOKEEPER-4785).", "After a partition in which no side had a majority, the servers had not found each other when the lab gave up. The program says that this takes up to a minute."]
zookeeper-hierarchical:
  product: "ZooKeeper 3.8.0"
  scenarios: 1
  steps: 3
  agree: 2
  optimistic: 1
  pessimistic: 0
  differences: ["After an election, ZooKeeper before 3.8.4 may refuse followers that lack recent writes. Writes then stop for 20 s or longer, and writes may be lost. Unless `version` is set, the program says that they continue after the election (ZOOKEEPER-4785)."]
