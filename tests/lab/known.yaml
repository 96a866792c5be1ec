# Known differences between real clusters and faultline. `faultline systems NAME` shows the reasons.
#
# system: built-in systems, separated by spaces
# actions: exact steps, each with those before it
# sign: what the cluster itself found in the step
# pause_below: the pause was shorter than so many seconds. Each entry has one of these three or more
# differs: writes, reads, data, pause, leader, refused and repair, separated by spaces
#
# An entry only excuses pessimistic differences. If the cluster did worse than forecast, fix the
# model. Otherwise, the entry needs one of these keys:
#
# warns: text that the answer of `whatif` has for the step, such as that of a `gap` of the system
# remains: why neither a fix nor a warning is possible
#
# If the cluster accepts writes where faultline says that it doesn't, it can lose them later. The
# reason then says how faultline counts them, and tests/semantics/unexpected-writes.yaml tries that.
#
# Each optimistic difference is counted. If no recording shows it, the entry also needs:
#
# unrecorded: true, and a step in unrecorded.yaml. What only comes from reading belongs in the system's notes

# ---- optimistic, with a warning ----

- system: cassandra
  actions:
    - kill n1 n2 n3 then kill n4 and heal n1 n2 n3
    - kill n1 n2 n3 then kill n4 and heal n1 n2 n3 then heal n4
    - isolate n4
    - isolate n4 then join n4
  differs: data
  reason: >-
    A write with ANY can be only a hint on a node without a copy. It is unreadable while that node
    is away, and lost if the node crashes first.
  warns: consistency level ANY as ONE
- system: ceph ceph-ec
  sign: link
  differs: writes reads pause
  reason: >-
    If only the link between two hosts fails, the monitors mark no OSD as down, and some placement
    groups stop until up to a minute after the link is back.
  warns: monitors mark unreachable OSDs as down
- system: consul
  sign: deposed
  differs: pause
  reason: &deposed >-
    Before Consul 1.20, a server that returns after a partition or after its removal can depose the
    leader, which pauses writes for up to 10 s. The warning requires `version`.
  warns: can depose the leader
- system: consul
  actions:
    - isolate c1 then join c1
    - drain c3 then drain c2 then heal
    - drain c3 then kill c1 c2 c4 then kill c5 and heal c1 c2 c3 c4 then heal c5
  differs: pause
  reason: *deposed
  warns: can depose the leader
- system: keepalived
  actions:
    - isolate n1 then join n1 then isolate n1 then join n1
    - isolate n1 then join n1 then isolate n1 then join n1 then isolate n2 then join n2
  differs: pause
  reason: >-
    When a split brain ends, the address can be unreachable for about 45 s, probably until the
    client's ARP entry expires.
  warns: until their ARP entry expires

# ---- optimistic ----

- system: cassandra
  actions:
    - kill n1 n2 n3 then heal n1 then heal n2 n3
    - drain n1 n2 n3 then heal n1 n2 n3 then kill n1 n2 n3 then heal n1 n2
    - drain n1 n2 n3 then heal n1 n2
  differs: data
  reason: >-
    After all nodes have stopped, a write with ONE can stay on a single node until a repair, so
    reads with ONE can miss it.
  remains: It depends on the order in which nodes stop and start within one step.
- system: cassandra
  actions: [kill n1 n2 then replace n1 n2]
  differs: writes reads
  reason: >-
    Two nodes can't be replaced at once if they had both copies of the keyspace system_traces.
  remains: Placements don't include Cassandra's own keyspaces.
- system: ceph ceph-ec
  sign: reporters
  differs: writes reads pause
  reason: >-
    If all hosts fail and only one returns, too few are left to report the failed OSDs, and a pool
    with two copies can wait for 15 min instead of 32 s.
  remains: It depends on hosts outside the placement group.
- system: ceph
  sign: isolated
  differs: writes reads
  reason: >-
    With min_size 1, a placement group whose last OSD is isolated stops, because the monitors mark
    that OSD as down.
  remains: A shard counts as running if it works on any side of a partition.
  unrecorded: true
- &apart
  system: ceph ceph-ec
  sign: apart
  differs: writes reads
  reason: >-
    If several OSDs fail at once and only some return, a placement group can wait for another one
    that the monitors marked as down later.
  remains: It depends on the order in which failures within one step are detected.
  unrecorded: true
- &lease
  system: ceph ceph-ec
  sign: lease
  differs: pause
  reason: >-
    If an OSD returns while another one is down, a placement group can pause for up to 16 s, until
    the read lease of the failed one expires.
  remains: It depends on the time between two steps.
  unrecorded: true
- {<<: *apart, sign: apart and lease}
- {<<: *lease, sign: apart and lease}
- system: galera
  sign: garbd
  differs: writes reads
  reason: >-
    If all servers fail while garbd keeps running, they can't rejoin until an operator starts
    a new cluster.
  remains: The arbiter's state isn't modeled.
  unrecorded: true
- system: kafka
  actions:
    - drain n3 then drain n2 n4 n5 then kill n6 and heal n2 n3 n4
    - drain n3 then drain n2 n4 n5 then kill n6 and heal n2 n3 n4 then kill n1 n3 n4
  differs: reads pause leader
  reason: >-
    If brokers are shut down together with most controllers, some still hand over their leadership.
    Later failures then hit other leaders than forecast.
  remains: It depends on the order in which brokers stop within one step.
- system: kafka
  actions:
    - isolate n1 then drain n2 then kill n3 n4
    - isolate n1 then drain n2 then kill n3 n4 then heal n2 n4 then kill n2 and heal n3
  differs: reads data
  reason: >-
    An isolated former leader still serves old records, so consumers that reach it miss the newer
    ones.
  remains: faultline reports that the partition can't be read, and no record is lost.
- system: kafka
  actions: [drain n3]
  differs: writes
  reason: On a busy machine, writes can stall after a clean shutdown.
  remains: Machine speed isn't modeled.
- system: kafka-acks1
  actions: [drain n1 n3 then kill c1 n2 then heal n3 then heal c1 then kill n3 and heal n1 n2]
  differs: pause
  reason: After an outage, a partition can need 30 s until a crashed broker leads again.
  remains: &starting Pauses don't include process startup time.
- system: consul
  actions: [isolate c1 then drain c2 c3 then heal c3]
  differs: reads data
  reason: An isolated server still answers stale reads, so clients that reach it miss the newer writes.
  remains: faultline reports that reads stop, and the other servers keep every write.
- system: mongodb
  actions: [kill n1 then isolate n3 then drain n2 then heal n1 n2]
  differs: pause
  reason: If a bare majority starts at once, it can take two elections and over 30 s to get a primary.
  remains: Election timeouts are random, and faultline counts one election.
- system: mongodb
  sign: chained
  differs: pause
  reason: >-
    If a secondary's sync source fails, writes with w majority can pause for up
    to 20 s. Setting chainingAllowed to false prevents this.
  remains: MongoDB chooses these chains at run time, and changes them.
  unrecorded: true
- system: nats-jetstream
  sign: no meta leader
  differs: writes reads pause
  reason: >-
    Servers that restart or reconnect can refuse messages until the meta group has a leader, which
    needs a majority of all servers.
  remains: The meta group is only modeled as a dependency for new members.
- system: nats-jetstream
  actions:
    - isolate n1
    - isolate n1 then join n1
    - drain n1 then heal n1 and drain n2
    - cut n1 n2 then join n1 n2
  differs: writes reads pause
  reason: >-
    During a partition or a quick rolling restart, an election occasionally takes more than 25 s
    instead of 9 s.
  remains: Elections are random, and their usual time is reported.
- system: nats-jetstream
  actions:
    - kill n2 n3 then replace n2 n3
    - kill n1 n2 n3 then replace n2 n3
    - kill n1 n2 n3 then replace n2 n3 then heal n1
  differs: writes reads pause
  reason: >-
    Before 2.12, a stream can stay without a leader after most of its servers return with empty
    disks.
  remains: The outcome varies between runs, and faultline already reports the data as lost.
  unrecorded: true
- system: opensearch
  actions: [kill b]
  differs: pause
  reason: >-
    If several nodes fail at once, the manager waits for the others while it removes the first, so
    writes pause more than twice as long.
  remains: It depends on nodes that have no copy of the shard.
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
    - kill e1 then kill b then heal e1
  differs: pause
  reason: >-
    After an outage, writes usually resume within 15 s, but can take up to 50 s. faultline reports
    loop_wait.
  remains: It depends on Patroni's timers at the moment when a member returns.
  unrecorded: true
- system: postgres-patroni-sync
  actions: [kill n2 n3]
  differs: writes
  reason: >-
    If all standbys lose power at once, Patroni 3.0 can choose one of them as the synchronous
    standby, and then wait until it is back.
  remains: The model follows Patroni 4.
  unrecorded: true
- system: postgres-patroni-sync postgres-patroni-strict
  actions: [isolate n1 then join n1]
  differs: data
  reason: >-
    If etcd runs beside an isolated primary, Patroni 3.0 can read stale keys from it when the
    partition ends. The old primary then leads again, and the writes of the new one are lost.
  remains: The model follows Patroni 4.
  unrecorded: true
- system: rabbitmq-quorum rabbitmq-mirrored
  actions: [kill n1 then kill n2 n3 then heal n2 n3]
  differs: writes reads
  reason: >-
    In RabbitMQ 3.x, nodes that failed last and together also wait for those that had failed before.
  remains: Only the last in-sync members are remembered.
  unrecorded: true
- system: redis-cluster
  sign: restarted replica
  differs: writes reads
  reason: A replica that restarts in the step in which its master fails isn't promoted.
  remains: It depends on the order of events within one step.
  unrecorded: true
- system: redis-cluster
  sign: masters are back
  differs: pause
  reason: When most masters are back, writes can need 10 s instead of 5 s to resume.
  remains: The time that masters need to find each other varies.
  unrecorded: true
- system: zookeeper zookeeper-hierarchical
  sign: ZOOKEEPER-4785
  differs: writes reads data pause
  reason: >-
    Before 3.8.4, a new leader can refuse followers that lack recent writes (ZOOKEEPER-4785). Writes
    then stop for 20 s or longer, and some can be lost.
  remains: It is a race in old versions. faultline warns of it if you set `version`.
- system: zookeeper
  actions: [isolate n1 then kill n2 then join n1]
  differs: writes reads
  reason: >-
    After a partition in which no side had a majority, the servers can need more than a minute to
    find each other.
  remains: It depends on how long the partition lasted.
- system: minio
  actions: [kill m4, kill m1 then heal m1 then repair then drain m1]
  differs: pause
  reason: >-
    If a server has more drives than there is parity, writes can stall for up to 70 s when it stops,
    even after a clean shutdown.
  remains: The answer already says that reads stop.
- system: minio
  actions: [drain m2 m5 m6]
  differs: pause
  reason: >-
    When clean shutdowns take a pool below its write quorum, writes to the other pools can stall for
    up to 40 s.
  remains: The answer already says that this pool's writes stop.
- system: vault
  actions: [drain v1 then heal v1 then repair then drain v2]
  differs: pause
  reason: >-
    An active node occasionally shuts down without handing over, so writes pause for an election.
  remains: It can't be predicted; `vault operator step-down` before the shutdown avoids it.
- system: galera
  actions: [kill n1 n2 n3 and heal n1 n2 n3]
  differs: pause
  reason: On a busy machine, writes can take 7 to 21 s to resume after a restart.
  remains: *starting
- system: garage
  actions: [isolate n1 then join n1]
  differs: pause
  reason: When a partition ends, requests through the node that was isolated can fail for 26 s.
  remains: Clients are assumed to use a node only once it works again.
- system: nats-jetstream
  actions: [drain n1]
  differs: pause
  reason: On a busy machine, writes can stall after a clean shutdown.
  remains: Machine speed isn't modeled.
- system: pacemaker
  actions:
    - drain n2 then drain n1 then heal n1 then heal n2
    - kill n2 n3 then heal n2
    - drain n1 then drain n3 then heal
  differs: pause
  reason: >-
    After an outage, a node needs 5 s to start Corosync and Pacemaker, and up to 14 s on a busy
    machine.
  remains: *starting
- system: postgres-patroni
  actions: [isolate n1 then join n1, cut n1 n2 and cut n1 n3 then kill n1]
  differs: pause
  reason: If an isolated primary rejoins or fails before it has stepped down, writes can pause for 20 s then.
  remains: Each step is assumed to last until the cluster has settled.
- system: rabbitmq-quorum
  actions: [drain n1 then kill n2 then heal n1, kill n1 n2 n3 and heal n1 n2 n3]
  differs: pause
  reason: On a busy machine, a queue can take up to 110 s to return after an outage.
  remains: *starting
- system: redis-sentinel
  actions:
    - drain n1 then heal n1 and drain n2
    - drain n1 then heal n1 and drain n2 then heal n2 and drain n3
    - drain n1 then heal n1 and drain n2 then heal n2 and drain n3 then heal n3
  differs: data
  reason: A rolling restart that doesn't wait for each member to rejoin can lose a few seconds of writes.
  remains: It depends on the order of events within one step.
- system: keepalived
  actions: [kill n2 then isolate n3 then heal n2 then drain n1 n2]
  differs: pause
  reason: When one side of a split brain is shut down, the address can be unreachable for 26 s.
  remains: &unmodeled This isn't modeled.
- system: minio
  actions: [kill m2 m4 then heal m2 m4 then kill m1 m2]
  differs: reads
  reason: >-
    Reads can stop when two of four servers fail, after an earlier outage of two and without a
    repair in between.
  remains: *unmodeled
- system: postgres-sync
  actions: [drain n1 then heal n1]
  differs: pause
  reason: On a busy machine, writes can take 7 to 21 s to resume after a restart.
  remains: *starting
- system: garage
  actions: [kill n2]
  differs: reads
  reason: Just after a node has lost power, reads can time out although writes work.
  remains: Only writes get a pause, and reads are reported as they are once the failure has been detected.

# ---- pessimistic ----

- system: ceph ceph-ec
  actions: [kill h1 then repair]
  differs: repair
  reason: Ceph chooses OSDs by a hash, so after a repair, the fullest one can be emptier than forecast.
- system: garage
  pause_below: 30
  differs: pause
  reason: >-
    Requests wait 1 to 86 s for a silent node, and faultline reports a long
    wait.
- system: pacemaker
  actions: [isolate n1]
  differs: pause
  reason: Without fencing, an isolated node serves until another one takes over.
- system: zookeeper-hierarchical
  actions: [kill a]
  differs: pause
  reason: Writes don't always pause when a group fails.
- system: bookkeeper
  actions:
    - kill n1 then heal n1
    - drain n1 then heal n1
    - drain n1 then heal n1 then drain n2 then heal n2
  differs: pause
  reason: &resume >-
    After an outage, writes often resume sooner than forecast, because the time is an upper bound.
- system: bookkeeper
  actions: [kill n1]
  differs: reads data
  reason: >-
    With an ack quorum of 1, an entry usually gets its second copy soon, so the ledger's owner can
    still read it. faultline reports what a new owner can rely on.
- system: cassandra
  actions:
    - kill n2 n3 then replace n2 n3
    - kill n1 n2 then replace n1
    - kill a then replace a
    - kill a then replace a then kill b
  differs: data
  reason: >-
    If a majority is wiped, faultline sets no limit on what the remaining node lacks, although it
    may lack nothing.
- system: cassandra
  actions: [kill n1 n2 n3]
  differs: writes
  reason: >-
    With ANY, a node without a copy accepts writes while all copies are down. faultline warns that
    the result can be worse.
- system: ceph ceph-ec
  actions:
    - kill mon.b mon.c then kill osd.7 then heal mon.c
    - kill h1 h3 h4 then heal h1
  differs: pause
  reason: >-
    A stopped placement group resumes 3 to 10 s after its OSDs or the monitors return. faultline can
    add the time to detect the failure again.
- system: etcd
  actions:
    - isolate n1 then kill n2 then join n1
    - isolate n3 then kill n1 then join n3
    - isolate n1 and isolate n2 then join n1 and join n2
    - cut n2 n3 then kill n1 then join n2 n3
    - cut a b then join a b
    - isolate n1 then drain n2 n3 then join n1
  differs: pause
  reason: &reconnect After a short partition, members reconnect sooner than forecast.
- system: hdfs
  actions: [kill n1 n2 n3 then heal n2, kill m1 then heal m1]
  differs: pause
  reason: *resume
- system: hdfs
  actions: [drain n1]
  differs: pause
  reason: After a clean shutdown, writers can give up on a datanode sooner than after a crash.
- system: kafka
  actions:
    - kill n1 n2 n3 then heal n1 then heal n2
    - kill n1 n2 n3 then heal n2 then kill n2 and heal n1 n3
  differs: writes reads
  reason: >-
    If all brokers crash at once, a partition waits only for those that the controllers noticed
    last. faultline waits for all, because it can't know which ones those are. It assumes that
    brokers that are back may have newer writes.
- system: kafka
  actions: [kill c1 then replace c1 then kill c2, kill c1 then replace c1 then kill c2 then kill n1]
  differs: leader pause
  reason: >-
    If the active controller loses power, a broker can miss its session, and another one takes over
    its partitions.
- system: kafka
  actions: [drain n3 then drain n2 n4 n5, drain n1 n2, drain n1 n3]
  differs: writes reads
  reason: >-
    If brokers are shut down together with most controllers, the first ones still hand over their
    leadership. faultline assumes that the other brokers may have newer writes.
- system: kafka-acks1
  actions: [drain n1 n3 then kill c1 n2 then heal n3 then heal c1]
  differs: writes reads
  reason: >-
    Below min.insync.replicas, a broker that was shut down cleanly can lead without the newest
    records. faultline waits for the last leader, and reports these records as lost anyway.
- system: mongodb
  actions: [remove db n1]
  differs: pause
  reason: A primary can only be removed after rs.stepDown(), so writes don't pause.
- system: mongodb
  actions:
    - drain n1 then heal n1 and drain n2
    - drain n1 then heal n1 and drain n2 then heal n2 and drain n3
  differs: pause
  reason: A member that is starting sometimes votes in time for the next primary.
- system: mongodb postgres-patroni redis-sentinel
  actions: [isolate n1, cut n1 n2 and cut n1 n3]
  differs: pause
  reason: >-
    An isolated primary accepts writes until it notices, so its clients see a shorter pause. These
    writes are lost.
- system: nats-jetstream
  actions:
    - isolate n1 then drain n3 n4 n5 then kill n2 then join n1 then heal n2 n3 n4 n5
    - drain a then kill n3 then heal a
    - kill n1 n3 n5 then heal n1
    - kill n1 n2 then drain n3 then heal n1 n3
    - kill n1 then kill n3 then kill n5 then heal n5
    - drain n2 n3 then heal n3 then kill n3 and heal n2
  differs: pause
  reason: Once most servers of a stream are back, they can elect a leader sooner than forecast.
- system: nats-jetstream
  actions:
    - isolate n1 then kill n2 then join n1
    - isolate n1 and isolate n2 then join n1 and join n2
    - cut n2 n3 then kill n1 then join n2 n3
  differs: pause
  reason: *reconnect
- system: nats-jetstream
  actions: [replace n1 then kill n2]
  differs: pause
  reason: The forecast assumes that the first voter takes over. If another one does, the failure of the first causes no pause.
- system: opensearch
  actions: [kill c1 then kill n1 then heal c1]
  differs: pause
  reason: >-
    A manager that restarts only knows the nodes that join it, so it doesn't have to detect that
    another one has failed.
- system: opensearch
  actions: [kill n1]
  differs: pause
  reason: The forecast assumes that the first manager is the elected one. If another one is, writes pause half as long.
- system: postgres-patroni postgres-patroni-sync postgres-patroni-strict
  actions: [drain n1, drain e3 n1]
  differs: pause
  reason: A switchover takes 2 to 8 s, and faultline reports 8 s.
- system: postgres-patroni-sync
  actions: [cut n1 e1 and cut n1 e2 and cut n1 e3]
  differs: pause
  reason: >-
    A primary that is only cut off from etcd accepts writes until it gives up the leader lock, so
    the pause is shorter than after a crash.
- system: rabbitmq-quorum
  sign: unconfirmed
  differs: pause
  reason: Publishers that don't wait for confirms notice no pause, and lose what they send in it.
- system: redis-cluster
  actions: [kill n1 then kill n2 n5]
  differs: writes
  reason: >-
    A master that loses sight of most others accepts writes until cluster-node-timeout. If it fails
    before a replica has them, the reported loss is too short by that time.
- system: redis-sentinel
  actions:
    - isolate n1
    - isolate n1 then kill n2
    - isolate n1 then kill n2 then join n1
    - isolate n1 then kill n2 then join n1 then heal n2
    - isolate n1 then kill n3
    - isolate n1 then kill n3 then drain n2
    - isolate n1 then kill n3 then drain n2 then heal n3
    - isolate n1 then kill n3 then drain n2 then heal n3 then heal n2
    - cut n1 n2 and cut n1 n3
    - cut n1 n2 and cut n1 n3 then join n1 n2 and join n1 n3
  differs: data
  reason: >-
    An isolated primary can lose fewer writes than forecast, or none.
- system: minio
  pause_below: 12.5
  differs: pause
  reason: >-
    MinIO can give up a silent server after only 10 s, and hardly waits for one that fails while
    others start. faultline forecasts 25 s.
- system: minio
  actions: [kill m3 m4 then replace m3 m4]
  differs: writes reads
  reason: >-
    After half of the drives are replaced and the objects are lost, MinIO accepts new ones
    automatically. faultline waits for `accept`.
- system: minio
  actions: [kill m6 then kill m5]
  differs: writes
  reason: >-
    While a later pool has exactly half of its drives, the other pools still accept writes, even if
    its own objects are unreadable. faultline stops all writes, but counts those that a server of
    another pool misses meanwhile.
- system: seaweedfs
  pause_below: 45
  differs: pause
  reason: >-
    Writes don't wait for a failed volume server that has no writable volume, or that a restarted
    master never knew. faultline can forecast 90 s.
- system: vault
  pause_below: 5
  differs: pause
  reason: >-
    A server that kept running can win an election as soon as a second one is unsealed. faultline
    forecasts 10 s, the longest time between two elections.
- system: vault
  actions: [isolate v1, kill v1]
  differs: pause
  reason: Followers notice a silent leader after 5 to 15 s, and faultline forecasts the longest time.
- system: vault
  actions: [drain v1 then isolate v3, drain v1 then isolate v3 then heal v1, kill v1 then kill v3 and heal v1]
  differs: reads
  reason: >-
    After Vault has lost its majority, a server can still answer reads for a while.
    faultline reports that reads stop.
- system: kafka
  actions: [kill n1 then kill n2 then kill n3 and heal n1 n2 then heal n3]
  differs: leader
  reason: After an outage of all brokers, another one than forecast can lead.
- system: postgres-patroni postgres-patroni-sync
  actions:
    - isolate n2 then kill n1 then heal n1
    - kill n2 n3 then heal n3
    - kill n1 n2 n3 then heal n3 then heal n1
    - kill n1 n2 n3 then heal n1 n2 n3
    - kill n2 then heal n2 then kill n1 n2 n3 then heal n1 n2 n3
    - kill n3 then kill n1 n2 and heal n3 then accept db
  differs: pause
  reason: *resume
- system: redis-cluster
  actions: [cut n1 n5 then kill n1]
  differs: writes reads
  reason: >-
    A replica that was only briefly cut off from its master is still promoted. faultline assumes
    that it is too stale for that, and reports the writes that it lacks.
- system: redis-sentinel
  actions: [kill n3 then kill n1 n2 then heal n3 then accept db then replace n2]
  differs: writes
  reason: >-
    With little data, an empty replica soon counts for min-replicas-to-write. faultline assumes that
    it is still catching up.
