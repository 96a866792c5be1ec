# Known differences between real clusters and the program, each with its reason. `faultline systems` shows them.
#
# system: built-in systems, separated by spaces
# actions: exact steps, each with those before it
# sign: what the cluster itself found in the step. Each entry has exact steps, a sign, or both
# differs: writes, reads, data, pause, leader and refused, separated by spaces
- system: ceph ceph-ec
  sign: link
  # The program assumes that the monitors mark an OSD as down. They do so only after reports from two hosts.
  differs: writes reads pause
  reason: >-
    If only the link between two hosts fails, some placement groups stop until up to a minute after its return. The
    program says that they continue.
- system: ceph ceph-ec
  sign: reporters
  # The program doesn't count the hosts that are left to report failed OSDs.
  differs: writes reads pause
  reason: >-
    If all hosts fail and one returns, a pool with two copies can wait for 15 min. The program says at most 32 s.
- system: ceph ceph-ec
  actions:
    - kill mon.b mon.c then kill osd.7 then heal mon.c
    - kill h1 h3 h4 then heal h1
  # The program counts the time to detect a failure again, although it was noticed in an earlier step.
  differs: pause
  reason: >-
    A stopped placement group resumes 3 to 10 s after its OSDs or the monitors return. The program can say up to 32 s.
- system: ceph
  sign: isolated
  # The program counts a shard as working if it works on any side. The lab's client follows the map of the monitors.
  differs: writes reads
  reason: >-
    If the last OSD of a placement group is isolated, the monitors mark it as down, and their clients stop using it. With
    min_size 1, the program says that the placement group continues on the side of this OSD.
- system: ceph ceph-ec
  sign: apart
  # The program assumes that the monitors mark all of them as down at the same time. If one is marked later, it might
  # have accepted writes until then.
  differs: writes reads
  reason: &apart >-
    If several OSDs fail at once and some return, a placement group can wait for another one. The program says that it
    continues.
- system: ceph ceph-ec
  sign: lease
  # The failed OSD can serve reads until its lease ends. The program doesn't know about these leases.
  differs: pause
  reason: &lease >-
    If an OSD returns while another one is down, a placement group can pause for up to 16 s. The program says that it
    continues at once.
- {system: ceph ceph-ec, sign: apart and lease, differs: writes reads, reason: *apart}
- {system: ceph ceph-ec, sign: apart and lease, differs: pause, reason: *lease}
- system: postgres-sync
  actions:
    - isolate n1 then join n1
    - isolate n2 then join n2
  differs: pause
  reason: >-
    After a partition, commits wait until a standby connects again, up to 8 s after a partition of 20 s. The program says that
    writes resume at once, because it does not know when a standby tries again.
- system: postgres-patroni postgres-patroni-sync postgres-patroni-strict
  actions:
    - kill n1 then heal n1
    - drain n1 then heal n1
    - kill n2 n3 then heal n2
    - kill n2 then kill n1 then heal n1
    - kill n1 n2 then heal n2
    - kill n1 n2 then accept db then heal n1
    - kill n2 n3 then kill n1 then heal n3
    - kill e1 e2 then heal e1
  differs: pause
  reason: &promoted_again >-
    When etcd has its majority again, or a strict cluster its standby, writes wait until Patroni has promoted the primary
    and connected the standby, up to 50 s. The program says that writes resume at once.
- system: postgres-patroni-sync
  actions:
    - kill n2 n3
  differs: writes
  reason: &both_standbys >-
    If all standbys lose power at once, Patroni 3.0 can choose one of them as the next synchronous standby, and then wait
    until it is back. The program says that the primary continues alone.
- system: postgres-patroni-sync postgres-patroni-strict
  actions: [isolate n1 then join n1]
  differs: data
  reason: >-
    If etcd runs on the machine of an isolated primary, Patroni 3.0 can read old data from it when the partition ends. The old
    primary then leads again, and the writes of the new one are lost. The program says that they are safe.
- system: postgres-patroni-sync
  actions: [cut n1 e1 and cut n1 e2 and cut n1 e3]
  differs: pause
  reason: >-
    If only the primary is cut off from etcd, it accepts writes until it gives up the leader lock, so they paused for only
    12 s. The program says 40 s, as after its failure.
- system: redis-cluster
  differs: writes reads
  sign: restarted replica
  reason: A replica that restarts while its master is down or can't be reached is not promoted. The program promotes it,
    unless all members of the shard were down.
- system: redis-cluster
  differs: pause
  sign: masters are back
  reason: When most masters are back, all shards wait for up to 5 s more (cluster-node-timeout), so writes return after
    5 to 10 s. The program says 0 s.
- system: redis-sentinel
  differs: writes
  sign: too few sentinels
  reason: A primary that restarts accepts writes at once, even without a majority of sentinels. The program lets it wait
    for the sentinels.
- system: zookeeper zookeeper-hierarchical
  sign: ZOOKEEPER-4785
  differs: writes reads data pause
  reason: >-
    After an election, ZooKeeper before 3.8.4 may refuse followers that lack recent writes. Writes then stop for 20 s or
    longer, and writes may be lost. Unless `version` is set, the program says that they continue after the election
    (ZOOKEEPER-4785).
- system: nats-jetstream
  sign: no meta leader
  differs: writes reads pause
  reason: >-
    After servers restart, streams accept no messages until the meta group has a leader again, which needs a majority of all
    servers. The program says that the streams need only their own copies.
- system: nats-jetstream
  actions: [isolate n1 then join n1]
  differs: writes reads pause
  reason: &partition >-
    After a partition ends, servers may need as long again until they reach each other, because TCP waits longer and longer
    before it sends again. The program says that the pause ends with the election.
- system: nats-jetstream
  actions:
    - cut n1 n2 then join n1 n2
    - isolate n1 then kill n2 then join n1
    - cut n2 n3 then kill n1 then join n2 n3
  differs: pause
  reason: *partition
- system: nats-jetstream
  actions:
    - kill n2 n3 then replace n2 n3
    - kill n1 n2 n3 then replace n2 n3
    - kill n1 n2 n3 then replace n2 n3 then heal n1
  differs: writes reads pause
  reason: >-
    After most servers return with empty disks, versions before 2.12 may lose a stream, or leave it without a leader. The
    program says that the stream accepts messages, but without its data.

- system: galera
  sign: garbd
  differs: writes reads
  reason: >-
    After all servers failed while garbd kept running, they can't join it again. Stop garbd, delete its gvwstate.dat, and
    bootstrap a server. The program says that writes resume, because it doesn't know that garbd lacks the last writes.
- system: glusterfs
  actions:
    - kill n1 n2 then heal n1 then kill n3
    - kill n3
  differs: pause
  reason: &arbiter >-
    If the arbiter brick fails or can't be reached, writes wait until the clients notice it, as for any other brick. The
    program says that they continue at once, because an arbiter acknowledges no writes.
- system: rabbitmq-quorum rabbitmq-mirrored
  actions: [kill n1 then kill n2 n3 then heal n2 n3]
  differs: writes reads
  reason: >-
    After the last nodes of RabbitMQ 3.x failed together, they also wait for those that had failed before. The program says
    that the last ones are enough.
- system: postgres-patroni postgres-patroni-sync postgres-patroni-strict
  actions: [drain n1]
  differs: pause
  reason: &switchover >-
    After an orderly shutdown of the primary, writes pause for 4 to 8 s, until another member is promoted. The program says
    that there is no pause.
- system: kafka
  actions:
    - kill n1 n2 n3 then heal n1 then heal n2
    - kill n1 n2 n3 then heal n2 then kill n2 and heal n1 n3
  differs: writes reads
  reason: >-
    If all brokers crash at once, the controllers notice one after the other, and a partition waits only for the last ones
    (as many as min.insync.replicas). The program says that it waits for all, because nobody can know
    which ones those are.
- system: kafka-acks1
  actions: [kill n2 then kill n3, drain n1 n3]
  differs: data
  reason: >-
    With fewer in-sync replicas than min.insync.replicas, consumers don't see new records of producers with acks=1 until
    enough are back. The program says that reads are complete. Nothing is lost.
- system: kafka-acks1
  actions: [drain n1, drain n1 then heal n1]
  differs: data
  reason: >-
    While a leader hands over, it still acknowledges writes that the next one lacks, so a few are lost with acks=1 even when
    a broker is shut down in an orderly way. The program says that nothing is lost.
- system: zookeeper
  actions: [isolate n1 then kill n2 then join n1]
  differs: writes reads
  reason: >-
    After a partition in which no side had a majority, the servers had not found each other when the lab gave up. The
    program says that this takes up to a minute.
- system: nats-jetstream
  actions: [drain n1 then heal n1 and drain n2]
  differs: writes reads
  reason: >-
    If a server stops while another one has just started, the stream can be without a leader for more than 25 s. The
    program says 9 s.
- system: nats-jetstream
  actions: [isolate n1]
  differs: writes reads
  reason: >-
    In one of several partitions, on a busy machine, a stream had no leader when the lab gave up. The program says that
    writes continue.
- system: nats-jetstream
  actions:
    - isolate n1 then drain n3 n4 n5 then kill n2 then join n1 then heal n2 n3 n4 n5
    - drain a then kill n3 then heal a
    - kill n1 n3 n5 then heal n1
    - kill n1 n2 then drain n3 then heal n1 n3
    - kill n2 then kill n1 then kill n3 and heal n2 then heal n3
    - kill n1 then kill n3 then kill n5 then heal n5
  differs: pause
  reason: >-
    Once most servers of a stream are back, they can elect a leader faster than the program says.
- system: postgres-patroni
  actions: [isolate n1, isolate n1 then join n1]
  differs: data pause
  reason: >-
    An isolated primary accepts writes until it gives up the leader lock, up to 20 s, and these are lost. The pause only begins
    then. The program says that the primary stops at once, and that no more than `lag` is lost.
- system: postgres-patroni-sync
  actions: [kill n1 n2 then accept db]
  differs: pause
  reason: >-
    After `patronictl failover`, writes wait until the standby is promoted, up to 10 s. The program says that they resume at
    once.
- system: postgres-patroni-sync
  actions: [kill n1 n2 then heal n2]
  differs: pause
  reason: >-
    If the synchronous standby failed with the primary, the leader lock has expired when it returns, so it leads after 15 s.
    The program adds the whole ttl.
- system: postgres-patroni-sync
  actions: [kill n1 n2 then accept db, kill n1 n2 then accept db then heal n1]
  differs: data
  reason: &within_limit >-
    The program says how much can be lost at most. With a replica that keeps up, nothing was.
- system: postgres-patroni-strict
  actions: [kill n2 n3]
  differs: data
  reason: *within_limit
- system: postgres-patroni
  actions: [drain n1 then kill n2, drain n1 then kill n2 then heal n1]
  differs: data
  reason: *within_limit
- system: nats-jetstream
  actions: [kill n2 n3 then replace n2 n3]
  differs: data
  reason: *within_limit
- system: etcd
  actions: [kill n2 n3 then accept db]
  differs: data
  reason: *within_limit
- system: etcd
  actions:
    - isolate n1 then kill n2 then join n1
    - cut n2 n3 then kill n1 then join n2 n3
  differs: pause
  reason: >-
    After a partition in which no side had a majority, etcd 3.5 and later can need as long again until the members reach each
    other, because only TCP notices that their connections are dead. The program says 1 s.
- system: redis-sentinel
  actions:
    - isolate n1
    - isolate n1 then kill n2
    - isolate n1 then kill n2 then join n1
    - isolate n1 then kill n2 then join n1 then heal n2
  differs: data
  reason: *within_limit
- system: redis-cluster
  actions: [kill n1 then kill n2 n5]
  differs: writes
  reason: >-
    A master that loses sight of most others accepts writes for 5 s more (cluster-node-timeout). The program
    says that they stop at once.
- system: kafka-acks1
  actions:
    - drain c1 n2 n3
    - drain c1 n2 n3 then kill n1 then heal c1 n1 n2 n3
    - drain c1 n2 n3 then kill n1 then heal c1 n1 n2 n3 then drain c1
  differs: data
  reason: >-
    Without controllers, brokers that are down stay in the in-sync set. Consumers then don't see new records of producers
    with acks=1, and if such a broker leads later, these records are lost. The program says that they are safe.
- system: kafka
  actions: [kill c1 then replace c1 then kill c2, kill c1 then replace c1 then kill c2 then kill n1]
  differs: leader pause
  reason: >-
    If the active controller loses power, a broker that waits for its answer can miss its own session, and another one
    leads. The program says that nothing changes.
- system: kafka
  actions:
    - isolate n1 then drain n2 then kill n3 n4
    - isolate n1 then drain n2 then kill n3 n4 then heal n2 n4 then kill n2 and heal n3
  differs: reads data
  reason: >-
    An isolated leader still serves old records to consumers that reach it. If the other replicas have failed,
    the program says that nothing can be read, because no replica with the newest records is up.
- system: kafka
  actions:
    - drain n3 then drain n2 n4 n5
    - drain n3 then drain n2 n4 n5 then kill n6 and heal n2 n3 n4
    - drain n3 then drain n2 n4 n5 then kill n6 and heal n2 n3 n4 then kill n1 n3 n4
  differs: writes reads pause leader
  reason: >-
    If brokers are shut down together with most controllers, the first ones hand over their leadership, and the last ones
    can't any more. The program says that no leader is replaced.
- system: kafka-acks1
  actions:
    - drain n1 n3 then kill c1 n2 then heal n3 then heal c1
    - drain n1 n3 then kill c1 n2 then heal n3 then heal c1 then kill n3 and heal n1 n2
  differs: writes reads data pause
  reason: >-
    Below min.insync.replicas, a broker that was shut down in order can still lead, without the records that were written
    with acks=1 since then. The program says that the partition waits for the last leader.
- system: kafka
  actions: [drain n3]
  differs: writes
  reason: >-
    On a busy machine, one of 12 partitions accepted too few writes just after a broker was shut down. The program says that
    they continue, as for the others.
- system: rabbitmq-quorum
  sign: unconfirmed
  # A publisher without confirms gets no answer, so it can't know that the queue has no leader.
  differs: pause
  reason: >-
    Publishers that don't wait for confirms notice no pause: they lose what they send meanwhile. The program says how long
    the queue accepts nothing.
- system: opensearch
  actions: [kill b]
  differs: pause
  reason: >-
    If several nodes fail at once, the manager can remove the first one before it has detected the others. It then waits for
    their answers, so writes pause more than twice as long. The program says that all are detected at the same time.
- system: opensearch
  actions: [kill c1 then kill n1 then heal c1]
  differs: pause
  reason: >-
    A manager that restarts only knows the nodes that join it then, so writes resume at once. The program adds the time in
    which it would detect that another node has failed.
- system: hdfs
  actions: [drain n1]
  differs: pause
  reason: >-
    After a datanode was shut down, a writer that begins a new file can still be told to use it, and waits for it once
    (dfs.client.socket-timeout). The program says that there is no pause.
- system: hdfs
  actions: [kill j1 then kill j2 then heal j1]
  differs: pause
  reason: >-
    Without a majority of journal nodes, the namenode ends. When they are back, writes wait until it has started, up to a
    minute. The program says that they resume at once.
- system: cassandra
  actions: [kill n1 n2 n3 then heal n1 then heal n2 n3]
  differs: data
  reason: >-
    If all nodes crash, a write that only one of them had acknowledged can be missing on the others when all are back. Reads
    with ONE or LOCAL_ONE may then lack it until a repair. With commitlog_sync batch, the program says that nothing is lost.
- system: cassandra
  actions: [kill n1 n2 then replace n1 n2]
  differs: writes reads
  reason: >-
    If both copies of the keyspace system_traces are lost, as with its default of two, their nodes can't be replaced. The
    program says that they are, because it doesn't know the keyspaces of Cassandra itself.
- system: cassandra
  actions: [kill n1 n2 n3]
  differs: writes
  reason: >-
    With ANY, a node without a copy accepts writes while all copies are down, and sends them later. The program treats ANY as
    ONE, and says that writes stop.
- system: cassandra
  actions:
    - kill n1 n2 n3 then kill n4 and heal n1 n2 n3
    - kill n1 n2 n3 then kill n4 and heal n1 n2 n3 then heal n4
    - isolate n4
    - isolate n4 then join n4
  differs: data
  reason: >-
    A write with ANY can be missing while the node that keeps it for the copies can't send it, and is lost if that node fails
    before it has written it to disk. The program treats ANY as ONE, and says that nothing is lost if that node has
    no copy.
- system: cassandra
  actions: [drain n1 n2 n3 then heal n1 n2 n3 then kill n1 n2 n3 then heal n1 n2]
  differs: data
  reason: >-
    With expired hints, the writes that a node accepts alone while the others start stay only on that node. The program says
    that the others have them, unless clients write with ONE.
- system: bookkeeper
  actions: [kill n1 then kill n2 then heal n1, kill n1 n2 then heal n1 n2]
  differs: pause
  reason: >-
    After a bookie lost power and is back, clients use their old connections to it until TCP notices that these are dead, up
    to as long again as it was away. Writes that need this bookie wait. The program says that they resume at once.
- system: bookkeeper
  actions: [kill m1 then kill n1, kill m1 then kill n1 then heal m1]
  differs: writes pause
  reason: >-
    Without ZooKeeper, a ledger can't replace a failed bookie, so its writes stop, until up to 20 s after ZooKeeper is back. The
    program says that they continue on other bookies.
- system: bookkeeper
  actions: [kill n1]
  differs: reads data
  reason: >-
    With an ack quorum of 1, an entry usually has its second copy soon after, so the owner of a ledger still reads all of it.
    The program says what a new owner can rely on: reads stop, and recent entries may be lost.
- system: mongodb
  sign: chained
  differs: pause
  reason: >-
    A secondary can copy from another one (settings.chainingAllowed). If that one fails, writes with w majority may wait for
    up to 20 s, until the first one copies from the primary. The program says that they continue.
- system: mongodb
  sign: arbiter
  differs: pause
  reason: >-
    If the primary is shut down, the arbiter refuses its vote while it regards the primary as healthy. Where this vote is
    needed, writes pause for 11 s, unless rs.stepDown() came first. The program says that there is no pause.
- system: mongodb
  actions:
    - drain n1 then heal n1 and drain n2
    - drain n1 then heal n1 and drain n2 then heal n2 and drain n3
  differs: pause
  reason: >-
    If the primary is shut down while another member starts, nobody has a majority at first, and writes pause for 11 s. The
    program says that there is no pause.
- system: mongodb
  actions: [remove db n1]
  differs: pause
  reason: >-
    A primary can only be removed after rs.stepDown(), so there is no pause. The program says that writes pause as after a
    failure.
- system: mongodb
  actions:
    - kill n1
    - kill n1 then heal n1
    - kill n1 n2 then heal
    - isolate n1 then join n1
    - kill n1 n2 n3 then heal n2 n3
    - kill n1 n2 n3 then heal n2 n3 then heal n1
    - kill n1 n3 n5 then heal n1
    - kill n1 n2 then drain n3 then heal n1 n3
    - kill n2 then kill n1 then kill n3 and heal n2 then heal n3
  differs: data
  reason: *within_limit
- system: mongodb
  actions: [isolate n1]
  differs: pause
  reason: >-
    With w 1, an isolated primary accepts writes for 10 s more, so clients that reach it notice almost no pause. These writes
    are lost. The program says how long the others need to elect another primary.
- system: mongodb
  actions: [kill n2 then drain n3 then drain n1 then heal n2 n3]
  differs: data
  reason: >-
    With w 1, a primary without a majority accepts writes for 10 s more. If the others then elect another one without it,
    these are lost. The program says that they are safe, because the last primary was shut down in order.
