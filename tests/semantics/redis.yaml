- name: split-replicas-can-go
  why: redis-cli makes the last three of six nodes replicas. The answer names this split.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      cache: {system: redis-cluster, replicas: [n1, n2, n3, n4, n5, n6]}
  run: can FILE drain n4 n5 n6
  exit: 0
  text: ['n1, n2 and n3 are its masters']

- name: split-master-with-its-replica
  why: redis-cli gives the first master the fifth node as its replica.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      cache: {system: redis-cluster, replicas: [n1, n2, n3, n4, n5, n6]}
  run: can FILE drain n1 n5 --pause 5m
  exit: 1
  text: [cache-0]

- name: split-zone
  why: A zone has one master and the replica of another one.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      cache: {system: redis-cluster, replicas: [n1, n2, n3, n4, n5, n6]}
  run: can FILE drain a --pause 5m
  exit: 0
  text: ['(?m)^yes:']

- name: split-two-masters
  why: Without two of three masters, no replica is promoted, however long clients wait.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      cache: {system: valkey-cluster, replicas: [n1, n2, n3, n4, n5, n6]}
  run: can FILE kill n2 n3 --pause 5m
  exit: 1
  text: [masters]

- name: split-two-sites
  why: All masters are in one site.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {x: [n1, n2, n3], y: [n4, n5, n6]}
    services:
      cache: {system: redis-cluster, replicas: [n1, n2, n3, n4, n5, n6], survive: {writes: dc}}
  run: check FILE
  exit: 1
  text: [quorum of its masters, 'would need: a third datacenter']
  not_text: ['\(masters\)']

- name: split-by-host
  why: redis-cli takes one process of each host in turn, so each host has one master.
  yaml: |
    faultline: 1
    levels: [host, process]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      cache: {system: redis-cluster, replicas: [n1, n4, n2, n5, n3, n6], survive: {writes: host}}
  run: check FILE
  exit: 0
  text: ['(?m)^passed:']

- name: split-by-roles
  why: Roles name the masters.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      cache: {system: redis-cluster, replicas: [{at: n1, role: standby}, {at: n2, role: standby}, {at: n3, role: standby}, {at: n4, role: voter}, {at: n5, role: voter}, {at: n6, role: voter}]}
  run: can FILE kill n4 n5 --pause 5m
  exit: 1
  text: [masters]

- name: split-without-replicas
  why: With one copy, each node is a master.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      cache: {system: redis-cluster, replicas: [n1, n2, n3, n4, n5, n6], replication_factor: 1}
  run: can FILE drain n6 --pause 5m
  exit: 1
  text: [cache-5]

- name: split-three-nodes
  why: A Redis Cluster has at least three masters, so three nodes usually have no replica.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      cache: {system: redis-cluster, replicas: [n1, n2, n3]}
  run: can FILE drain n3
  exit: 1
  text: [can't tell]

- name: split-three-nodes-one-shard
  why: The file says that the three nodes have the same data.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      cache: {system: redis-cluster, replicas: [n1, n2, n3], replication_factor: 3}
  run: can FILE drain n3
  exit: 0
  text: ['(?m)^yes:']

- name: own-quorum-redis-shards
  why: The masters of listed shards vote, too.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {x: [n1, n2, n6], y: [n3, n4, n5]}
    services:
      cache: {system: redis-cluster, shards: {s1: [n1, n4], s2: [n2, n5], s3: [n3, n6]}}
  run: can FILE kill x --pause 5m
  exit: 1
  text: [masters]

- name: redis-choices
  why: A single server is among the choices.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6]}
    services:
      db: {system: redis, replicas: [n1, n3]}
  run: check FILE
  exit: 0
  text: [counts as 'primary-standby', "set 'system' to primary-backup, "]

- name: few-masters
  why: A Redis Cluster with one master and two replicas never fails over, because only masters vote (redis issues 3391 and 2188).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [r1, r2, r3]
    services:
      cache: {system: redis-cluster, replication_factor: 3, replicas: [r1, r2, r3]}
  run: whatif FILE kill r1
  text: ['unknown: +cache has too few masters']

- name: sentinel-quorum
  why: A loss of writes must not hide a possible outage.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: redis-sentinel, quorum: 3, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1
  exit: 0
  text: ['unknown:.*quorum']

- name: two-masters
  why: What is in doubt is not also assumed.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: redis-cluster, shards: {a: [n1, n2], b: [n3, n4]}, survive: [node], may_lose: all}
  run: check FILE
  exit: 1
  text: [too few masters]
  not_text: [always has]

- name: old-primary-leads-beside-learner
  why: >-
    n1 missed all writes of n2 and continues from its own data (failover, Lost writes). A learner that has them changes
    nothing; without it, the RPO is unbounded.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: redis-sentinel, replicas: [n1, n2, {at: n3, role: learner}]}
  run: whatif FILE kill n1 then kill n2 then heal n1 --format json
  groups: [{service: db, name: db, leader: /n1, rpo_s: null}]

- name: redis-as-installed-after-a-power-cut
  why: >-
    As installed Redis has no append-only file; snapshots come after 1 h, 5 min or 1 min, by the number of writes
    (redis/redis, src/config.c and src/server.c). When all lose power and return, far more than a second is gone.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {z1: [m], z2: [c]}
    services:
      cache: {system: redis-sentinel, replicas: [m, {at: c, role: standby}]}
  run: whatif FILE kill m c then heal --format json
  exit: 0
  text: ['"data": "(tail|stale|backup|lost)"']
  not_text: ['(?i)"rpo_s": [01],']

- name: redis-with-appendfsync-everysec
  why: With the append-only file synced each second, a second is gone.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {z1: [m], z2: [c]}
    services:
      cache: {system: redis-sentinel, appendonly: yes, appendfsync: everysec, replicas: [m, {at: c, role: standby}]}
  run: whatif FILE kill m c then heal --format json
  exit: 0
  groups: [{service: cache, name: cache, writes: 'yes', rpo_s: 1}]

- name: drain-forecast-tells-the-pause
  why: >-
    A stopped Redis primary tells the sentinels nothing, so writes pause as long as after its death (measured with Redis
    7.0: 32 s). The forecast of a drain must have the time.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {z1: [k1], z2: [k2], z3: [k3]}
    services:
      db: {system: redis-sentinel, replicas: [k1, {at: k2, role: standby}, {at: k3, role: standby}]}
  run: render FILE
  exit: 0
  text: ['\b3[0-4]\s*s']

- name: stop-redis-primary-pauses
  why: >-
    SIGTERM makes Redis wait for its replicas and exit; nobody is told. The sentinels wait for down-after-milliseconds, 30
    s (redis.conf, shutdown-timeout; sentinel.conf). SENTINEL FAILOVER first avoids it.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: redis-sentinel, replicas: [a, {at: b, role: standby}, {at: c, role: standby}]}
  run: whatif FILE drain a --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', data: safe, rto_s: 32}]

- name: stop-redis-primary-can
  why: >-
    SIGTERM makes Redis wait for its replicas and exit; nobody is told. The sentinels wait for down-after-milliseconds, 30
    s (redis.conf, shutdown-timeout; sentinel.conf). SENTINEL FAILOVER first avoids it.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: redis-sentinel, replicas: [a, {at: b, role: standby}, {at: c, role: standby}]}
  run: can FILE drain a
  exit: 1
  text: [pause]

- name: stop-redis-cluster-master-can
  why: >-
    A master that exits tells nobody; its replica waits for cluster-node-timeout, 15 s (redis.conf). CLUSTER FAILOVER
    first avoids it.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: redis-cluster, replicas: [a, {at: b, role: standby}, {at: c, role: standby}]}
  run: can FILE drain a
  exit: 1
  text: [pause]

- name: stop-valkey-primary-can
  why: >-
    The same in Valkey (valkey.conf). SIGTERM makes Redis wait for its replicas and exit; nobody is told. The sentinels
    wait for down-after-milliseconds, 30 s (redis.conf, shutdown-timeout; sentinel.conf). SENTINEL FAILOVER first avoids
    it.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: valkey-sentinel, replicas: [a, {at: b, role: standby}, {at: c, role: standby}]}
  run: can FILE drain a
  exit: 1
  text: [pause]

- name: stop-valkey-cluster-master-can
  why: 'The same in Valkey: cluster-node-timeout, 15 s (valkey-io/valkey src/config.c).'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: valkey-cluster, replicas: [a, {at: b, role: standby}, {at: c, role: standby}]}
  run: can FILE drain a
  exit: 1
  text: [pause]

- name: redis-primary-restarts-empty
  why: >-
    Redis 7.0.15, defaults: the primary was killed and started again at once, as systemd does: empty, still the primary,
    63 of 63 acknowledged writes lost.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: redis-sentinel, replicas: [n1, {at: n2, role: standby}, {at: n3, role: standby}]}
  run: whatif FILE kill n1 and heal n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes'}]
  text: ['"service": "db", "name": "db"[^}]*"rpo_s": (null|[1-9][0-9][0-9]+)[,}]']
  not_text: ['(?i)"service": "db", "name": "db"[^}]*"data": "safe"[,}]']

- name: redis-restart-misses-the-rpo
  why: >-
    Redis 7.0.15, defaults: the primary was killed and started again at once, as systemd does: empty, still the primary,
    63 of 63 acknowledged writes lost. An RPO of 1 min is not kept when the process crashes.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: redis-sentinel, rpo: 1m, replicas: [n1, {at: n2, role: standby}, {at: n3, role: standby}]}
  run: whatif FILE kill n1 and heal n1 --fail-on loss
  exit: 1
  text: ['(?m)^data loss:']

- name: redis-batches-count-the-pause
  why: 'Redis 7.0.15, defaults: 32.1 and 32.6 s without writes after SIGTERM of the primary. The plan must show this pause.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m, c, d]
    services:
      cache: {system: redis-sentinel, replicas: [m, {at: c, role: standby}, {at: d, role: standby}]}
  run: batches FILE --format json
  exit: 0
  text: ['"domains": \["/m"\].*\n.*"first"']

- name: redis-min-replicas-stops-writes
  why: 'Redis 7.0.15 with min-replicas-to-write 1: both replicas killed: NOREPLICAS, no writes; reads continue.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: redis-sentinel, min-replicas-to-write: 1, replicas: [n1, {at: n2, role: standby}, {at: n3, role: standby}]}
  run: whatif FILE kill n2 n3 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', reads: 'yes', data: safe}]

- name: redis-min-replicas-one-is-enough
  why: 'Redis 7.0.15 with min-replicas-to-write 1: one of two replicas killed: writes go on.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: redis-sentinel, min-replicas-to-write: 1, replicas: [n1, {at: n2, role: standby}, {at: n3, role: standby}]}
  run: whatif FILE kill n2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]

- name: redis-without-min-replicas-goes-on
  why: 'The neighbor: Redis 7.0.15, defaults: both replicas killed: writes go on.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: redis-sentinel, replicas: [n1, {at: n2, role: standby}, {at: n3, role: standby}]}
  run: whatif FILE kill n2 n3 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]

- name: sentinel-output-is-no-cluster
  why: >-
    Real output of 'sentinel sentinels' (Redis 7.0.15): 'CLUSTER NODES', which the message asks for, is refused by such a
    Redis.
  files:
    sentinels.txt: |
      name
      ee58da43a9c0803adc794fd51c66ef66822d3fcf
      ip
      127.0.0.1
      port
      26371
      runid
      ee58da43a9c0803adc794fd51c66ef66822d3fcf
      flags
      s_down,sentinel,disconnected
      link-pending-commands
      2
      link-refcount
      1
      last-ping-sent
      17798
      last-ok-ping-reply
      18557
      last-ping-reply
      18557
      s-down-time
      12748
      down-after-milliseconds
      5000
      last-hello-message
      18360
      voted-leader
      ?
      voted-leader-epoch
      0
      name
      197c48188e650b8e32e6fbc6970f2c96b698eedf
      ip
      127.0.0.1
      port
      26373
      runid
      197c48188e650b8e32e6fbc6970f2c96b698eedf
      flags
      sentinel
      link-pending-commands
      0
      link-refcount
      1
      last-ping-sent
      0
      last-ok-ping-reply
      969
      last-ping-reply
      969
      down-after-milliseconds
      5000
      last-hello-message
      383
      voted-leader
      ?
      voted-leader-epoch
      1
  run: import sentinels.txt
  exit: 1
  text: [FL099]
  not_text: ['(?i)CLUSTER NODES']

- name: redis-replica-is-no-primary
  why: >-
    Real 'info replication' of a replica (Redis 7.0.15): 'role:slave' and 'master_host' are in it, and the message calls
    it a primary.
  files:
    replication.txt: |
      # Replication
      role:slave
      master_host:127.0.0.1
      master_port:6373
      master_link_status:up
      master_last_io_seconds_ago:2
      master_sync_in_progress:0
      slave_read_repl_offset:4367
      slave_repl_offset:4367
      slave_priority:100
      slave_read_only:1
      replica_announced:1
      connected_slaves:0
      master_failover_state:no-failover
      master_replid:ab211f4c232ffa2a7eae62ea6bc54b54bdc87873
      master_replid2:17f088d881deedc703db10bf06c0c55e76f7e083
      master_repl_offset:4367
      second_repl_offset:3071
      repl_backlog_active:1
      repl_backlog_size:1048576
      repl_backlog_first_byte_offset:780
      repl_backlog_histlen:3588
  run: import replication.txt
  exit: 1
  text: [FL091]
  not_text: ['(?i)this is a primary']

- name: redis-cluster-replica-restarts-without-its-master
  why: >-
    Redis Cluster 7.0.15: a master and its replica were killed, and the replica was started again. It was never promoted:
    'Disconnected from master for longer than allowed' (cluster-replica-validity-factor 10).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      c1: {system: redis-cluster, replicas: [n1, {at: n2, role: standby}]}
  run: whatif FILE kill n1 n2 then heal n2 --format json
  exit: 0
  groups: [{service: c1, name: c1, writes: 'no', reads: 'no'}]

- name: redis-cluster-master-returns-after-its-replica
  why: 'Redis Cluster 7.0.15: the same, and then the master was started: writes continued after 2.8 s.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      c1: {system: redis-cluster, replicas: [n1, {at: n2, role: standby}]}
  run: whatif FILE kill n1 n2 then heal n2 then heal n1 --format json
  exit: 0
  groups: [{service: c1, name: c1, writes: 'yes', reads: 'yes'}]

- name: redis-cluster-replica-stayed-up
  why: 'The neighbor: Redis Cluster 7.0.15: only the master was killed: the replica was promoted.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      c1: {system: redis-cluster, replicas: [n1, {at: n2, role: standby}]}
  run: whatif FILE kill n1 --format json
  exit: 0
  groups: [{service: c1, name: c1, writes: 'yes', reads: 'yes'}]

- name: redis-sentinel-replica-serves-reads
  why: >-
    Redis 7.0.15: the primary and two of three sentinels were killed. The replica that was left was not promoted, and
    answered reads (replica-serve-stale-data yes).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      sentinels: {system: redis-sentinels, replicas: [n1, n2, n3]}
      db: {system: redis-sentinel, needs: {sentinels: freeze}, replicas: [n1, {at: n2, role: standby}, {at: n3, role: standby}]}
  run: whatif FILE kill n1 n2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', reads: stale}]

- name: redis-primary-restarts-at-once-on-an-empty-disk
  why: >-
    Measured with Redis 7.0.15 and three sentinels: the primary returns empty before the sentinels notice, and its
    replicas copy the empty data set ("Flushing old data"); every earlier write is gone. Redis documentation, replication,
    "Safety of replication when master has persistence turned off".
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      sentinels: {system: redis-sentinels, replicas: [n1, n2, n3]}
      db: {system: redis-sentinel, needs: {sentinels: freeze}, detect: 5s, replicas: [n1, {at: n2, role: standby}, {at: n3, role: standby}]}
  run: whatif FILE kill n1 and replace n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: lost}]

- name: redis-cluster-promoted-replica-fails-with-a-master
  why: >-
    Measured with Redis 7.0.15: n5 replaced n1 and votes. When it fails together with n2, one of three masters is left,
    and nothing can be promoted: all shards stop.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      masters: {system: redis-cluster-masters, detect: 5s, replicas: [n1, n2, n3, {at: n4, role: standby}, {at: n5, role: standby}, {at: n6, role: standby}]}
      cache:
        system: redis-cluster
        needs: {masters: down}
        detect: 5s
        shards:
          c1: [n1, {at: n5, role: standby}]
          c2: [n2, {at: n6, role: standby}]
          c3: [n3, {at: n4, role: standby}]
  run: whatif FILE kill n1 then kill n2 n5 --format json
  exit: 0
  groups: [{service: cache, name: c2, writes: 'no'}, {service: cache, name: c3, writes: 'no'}]

- name: redis-cluster-nearest-replica-has-no-vote
  why: >-
    Measured with Redis 7.0.15: n5 replaced n1 and votes. n4 doesn't, although it is in the zone of n1, so all shards
    continue without it.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      masters: {system: redis-cluster-masters, detect: 5s, replicas: [n1, n2, n3, {at: n4, role: standby}, {at: n5, role: standby}, {at: n6, role: standby}]}
      cache:
        system: redis-cluster
        needs: {masters: down}
        detect: 5s
        shards:
          c1: [n1, {at: n5, role: standby}]
          c2: [n2, {at: n6, role: standby}]
          c3: [n3, {at: n4, role: standby}]
  run: whatif FILE kill n1 then kill n2 n4 --format json
  exit: 0
  groups: [{service: cache, name: c2, writes: 'yes'}]

- name: redis-cluster-restarted-replica-has-no-vote
  why: >-
    A replica that was down is not promoted before it has reached its master again (cluster-replica-validity-factor), so
    it doesn't vote either. Two of three masters are gone.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      masters: {system: redis-cluster-masters, detect: 5s, replicas: [n1, n2, n3, {at: n4, role: standby}, {at: n5, role: standby}, {at: n6, role: standby}]}
      cache:
        system: redis-cluster
        needs: {masters: down}
        detect: 5s
        shards:
          c1: [n1, {at: n5, role: standby}]
          c2: [n2, {at: n6, role: standby}]
          c3: [n3, {at: n4, role: standby}]
  run: whatif FILE kill n1 n5 then heal n5 then kill n2 --format json
  exit: 0
  groups: [{service: cache, name: c3, writes: 'no'}]

- name: redis-cluster-master-returns-at-once-with-an-empty-disk
  why: >-
    Measured with Redis 7.0.15: the replica of the emptied master flushed its data and copied the empty data set. The
    master has a new node ID and no slots, so the slots of this shard stay unreachable.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d]
    services:
      s: {system: redis-cluster, replicas: [a, b]}
  run: whatif FILE kill a and replace a --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no', data: lost}]

- name: standby-that-followed-is-promoted
  why: >-
    Of two standbys, the one with the newer data is promoted (Redis documentation, Sentinel, replica selection by
    replication offset).
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n7], b: [n2, n8], c: [n3, n9]}
    services:
      s: {system: redis-sentinel, replicas: [n1, n2, n3]}
  run: whatif FILE kill n2 then heal n2 and kill n1 --format json
  exit: 0
  groups: [{service: s, name: s, leader: /c/n3, writes: 'yes'}]

- name: sentinels-keep-a-primary-without-replicas
  why: >-
    Sentinels only replace a primary that they don't reach. One that reaches no replica refuses writes with
    min-replicas-to-write (Redis documentation, Sentinel).
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n7], b: [n2, n8], c: [n3, n9]}
    services:
      d: {system: redis-sentinels, replicas: [n7, n8, n9]}
      s: {system: redis-sentinel, min-replicas-to-write: 1, needs: {d: freeze}, replicas: [n1, n2, n3]}
  run: whatif FILE cut n1 n2 and cut n1 n3 --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: redis-three-machines-primary-lost
  why: 'Measured: 32 s. A replica has to be promoted after the sentinels have noticed the failure, as if its role were written.'
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [r1], rack-2: [r2], rack-3: [r3]}
    services:
      cache: {system: redis-sentinel, replicas: [r1, r2, r3]}
  run: whatif FILE kill r1 --format json
  exit: 0
  groups: [{service: cache, name: cache, writes: 'yes', rto_s: 32}]

- name: redis-without-sentinels-in-the-file
  why: >-
    Two sentinels can't authorize a failover when one of them is lost with the primary (Redis documentation, Sentinel,
    example 1). Nothing in the file says where they run.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [r1], rack-2: [r2]}
    services:
      cache: {system: redis-sentinel, survive: [rack], replicas: [r1, r2]}
  run: check FILE --verbose
  text: [redis-sentinels, needs]

- name: redis-failover-assumes-sentinels
  why: >-
    Two sentinels can't authorize a failover when one of them is lost with the primary (Redis documentation, Sentinel,
    example 1). Nothing in the file says where they run.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [r1], rack-2: [r2]}
    services:
      cache: {system: redis-sentinel, survive: [rack], replicas: [r1, r2]}
  run: whatif FILE kill rack-1
  exit: 0
  text: ['unknown: .*sentinels']

- name: sentinels-needed-by-name-alone
  why: >-
    Redis serves without its sentinels; only a failover needs them. Sentinels can be nothing else, so 'needs: [sentinels]'
    means freeze.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [r1], rack-2: [r2], rack-3: [r3]}
    services:
      sentinels: {system: redis-sentinels, replicas: [r1, r2, r3]}
      cache: {system: redis-sentinel, needs: [sentinels], replicas: [r1, r2, r3]}
  run: whatif FILE kill r2 r3 --format json
  exit: 0
  groups: [{service: cache, name: cache, writes: 'yes'}]

- name: sentinels-as-a-general-quorum
  why: 'The neighbor: a Raft group can be anything, so the dependency stops Redis, and the check says to write freeze.'
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [r1], rack-2: [r2], rack-3: [r3]}
    services:
      sentinels: {system: raft, replicas: [r1, r2, r3]}
      cache: {system: redis-sentinel, needs: [sentinels], replicas: [r1, r2, r3]}
  run: check FILE --format json
  codes: [FL418]

- name: valkey-replica-first-primary-later
  why: A replica that is written first is still a replica (Valkey documentation, Replication).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: valkey-sentinel, replicas: [{at: a, role: replica}, {at: b, role: primary}]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', rto_s: 0}]

- name: valkey-primary-lost
  why: The sentinels need 30 s to notice it, and promote the replica.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: valkey-sentinel, replicas: [{at: a, role: replica}, {at: b, role: master}]}
  run: whatif FILE kill b --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', rto_s: 32}]

- name: redis-cluster-stops-as-a-whole
  why: 'cluster-require-full-coverage is yes by default: if one shard has no master, all of them stop.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e, f]
    services:
      cache: {system: redis-cluster, shards: {s1: [a, d], s2: [b, e], s3: [c, f]}}
  run: whatif FILE kill a d --format json
  exit: 0
  groups: [{service: cache, name: s2, writes: 'no', reads: 'no', data: safe}]

- name: redis-shards-as-services-name-the-assumption
  why: Separate services don't stop each other, although the shards of one cluster do, so the answer must say so.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d]
    services:
      one: {system: redis-cluster, replicas: [a, b]}
      two: {system: redis-cluster, replicas: [c, d]}
  run: whatif FILE kill a b
  exit: 0
  text: ['for one, shards that continue without the others\n +with cluster-require-full-coverage yes']

- name: redis-without-persistence-loses-all-in-a-drain
  why: Nothing is written to disk, even at a shutdown (Redis documentation, persistence).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: redis-sentinel, save: "", replicas: [n1, n2, n3]}
  run: whatif FILE drain n1 n2 n3 then heal --format json
  exit: 0
  groups: [{service: db, name: db, data: lost}]

- name: redis-without-persistence-hands-over
  why: A primary waits for its replicas when it shuts down (Redis documentation, SHUTDOWN).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: redis-sentinel, save: "", replicas: [n1, n2, n3]}
  run: whatif FILE drain n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]

- name: redis-append-only-without-snapshots
  why: The append-only file is enough.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: redis-sentinel, save: "", appendonly: "yes", replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 n2 n3 then heal --format json
  exit: 0
  groups: [{service: db, name: db, data: tail, rpo_s: 1}]

- name: restarted-sentinels-skip-the-replicas
  why: These have been disconnected for more than ten times down-after-milliseconds (redis 5677).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      sentinels: {system: redis-sentinels, replicas: [n4, n5, n6]}
      db: {system: redis-sentinel, replicas: [n1, n2, n3], needs: [sentinels]}
  run: whatif FILE kill n4 n5 n6 then kill n1 then heal n4 n5 n6 --format json
  exit: 0
  groups: [{service: db, name: db, writes: "no"}]

- name: sentinels-that-restart-in-turn-skip-the-replicas
  why: The last one that saw the primary fail forgets that, too.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      sentinels: {system: redis-sentinels, replicas: [n4, n5, n6]}
      db: {system: redis-sentinel, replicas: [n1, n2, n3], needs: [sentinels]}
  run: whatif FILE kill n4 n5 then kill n1 then kill n6 then heal n4 then heal n5 --format json
  exit: 0
  groups: [{service: db, name: db, writes: "no"}]

- name: a-sentinel-that-stayed-up-fails-over
  why: It adds the time since the primary failed to the limit (sentinelSelectSlave).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      sentinels: {system: redis-sentinels, replicas: [n4, n5, n6]}
      db: {system: redis-sentinel, replicas: [n1, n2, n3], needs: [sentinels]}
  run: whatif FILE kill n4 n5 then kill n1 then heal n4 n5 --format json
  exit: 0
  groups: [{service: db, name: db, writes: "yes"}]

- name: an-operator-promotes-a-skipped-replica
  why: REPLICAOF NO ONE needs no Sentinel.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      sentinels: {system: redis-sentinels, replicas: [n4, n5, n6]}
      db: {system: redis-sentinel, replicas: [n1, n2, n3], needs: [sentinels]}
  run: whatif FILE kill n4 n5 n6 n1 then heal n4 n5 n6 then accept db --format json
  exit: 0
  groups: [{service: db, name: db, writes: "yes"}]

- name: an-isolated-redis-primary-writes-until-max-lag
  why: It lost 10.5 s in the lab, although the Sentinels noticed after 5 s.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      sentinels: {system: redis-sentinels, replicas: [n4, n5, n6]}
      db: {system: redis-sentinel, min-replicas-to-write: 1, down-after-milliseconds: 5000, replicas: [n1, n2, n3], needs: [sentinels]}
  run: whatif FILE isolate n1 --format json
  exit: 0
  groups: [{service: db, name: db, rpo_s: 13}]

- name: a-redis-primary-without-replicas-writes-until-max-lag
  why: It notices their absence as late as its own isolation.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      sentinels: {system: redis-sentinels, replicas: [n4, n5, n6]}
      db: {system: redis-sentinel, min-replicas-to-write: 1, replicas: [n1, n2, n3], needs: [sentinels]}
  steps:
    - run: whatif FILE isolate n2 and isolate n3 then kill n1 then join n2 and join n3 --format json
      exit: 0
      groups: [{service: db, name: db, rpo_s: 13}]

- name: a-redis-cluster-replica-that-was-cut-off-can-take-over
  why: Redis lost 39 s in the lab. A replica that has restarted, or has caught up, discards nothing.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      masters: {system: redis-cluster-masters, replicas: [n1, n3, n4]}
      db: {system: redis-cluster, appendonly: "yes", appendfsync: always, replicas: [n1, n2], needs: {masters: down}}
  steps:
    - run: whatif FILE isolate n2 then kill n1 then join n2 --format json
      exit: 0
      groups: [{service: db, name: db, writes: "no", permanent_loss: true}]
    - run: whatif FILE isolate n2 then kill n1 then join n2 then heal --format json
      exit: 0
      groups: [{service: db, name: db, writes: "yes", permanent_loss: true}]
    - run: whatif FILE isolate n2 then kill n1 then heal n1 then join n2 --format json
      exit: 0
      groups: [{service: db, name: db, rpo_s: 0}]
    - run: whatif FILE kill n2 then kill n1 then heal n2 then heal --format json
      exit: 0
      groups: [{service: db, name: db, rpo_s: 0}]
    - run: whatif FILE isolate n2 then join n2 then kill n1 --format json
      exit: 0
      groups: [{service: db, name: db, writes: "yes", rpo_s: 1}]

- name: a-valkey-cluster-replica-that-was-cut-off-can-take-over
  why: Redis lost 39 s in the lab. A replica that has restarted, or has caught up, discards nothing.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      masters: {system: redis-cluster-masters, replicas: [n1, n3, n4]}
      db: {system: valkey-cluster, appendonly: "yes", appendfsync: always, replicas: [n1, n2], needs: {masters: down}}
  steps:
    - run: whatif FILE isolate n2 then kill n1 then join n2 --format json
      exit: 0
      groups: [{service: db, name: db, writes: "no", permanent_loss: true}]
    - run: whatif FILE isolate n2 then kill n1 then join n2 then heal --format json
      exit: 0
      groups: [{service: db, name: db, writes: "yes", permanent_loss: true}]
    - run: whatif FILE isolate n2 then kill n1 then heal n1 then join n2 --format json
      exit: 0
      groups: [{service: db, name: db, rpo_s: 0}]
    - run: whatif FILE kill n2 then kill n1 then heal n2 then heal --format json
      exit: 0
      groups: [{service: db, name: db, rpo_s: 0}]
    - run: whatif FILE isolate n2 then join n2 then kill n1 --format json
      exit: 0
      groups: [{service: db, name: db, writes: "yes", rpo_s: 1}]
