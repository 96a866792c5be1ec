- name: systems-chosen-roles
  files:
    aurora.yaml: |
      # a comment about aurora-instances changes nothing
      faultline: 1
      levels: [region, az, node]
      topology: {r: {a: [n1], b: [n2], c: [n3]}}
      services:
        s: {system: aurora, replicas: [n1, n2, n3]}
    roles.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4]
      services:
        s: {roles: [voter, standby, voter, learner], replicas: [n1, n2, n3, n4]}
  steps:
    - run: whatif --verbose aurora.yaml kill n1
      exit: 0
      facts: |
        killed=/r/a/n1 leaders={votes=1}
        services: name=s status=degraded
        services: name="s (volume)" status=ok
        groups: service=s name=s replicas=3 live=2 leader=/r/b/n2 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=60
        groups: service="s (volume)" name=r replicas=3 live=3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        assumes: service=s
      mentions: |
        n1 s | s 2 3 0 60s | 3 2 0 0 | s 2 3 | s 60s | 30s 25s 5s
      says: |
        its volume
        2 of 3 instances are up
        detect 30 s + elect 25 s + reroute 5 s
    - run: sql roles.yaml "select role from replicas"
      exit: 0
      stdout: |
        role
        -------
        voter
        standby
        voter
        learner

- name: systems-list
  run: systems
  exit: 0
  stdout: |
    stateless                 docs-only   instances without data; any one of them is enough
    single                    docs-only   a single primary with backups only (= primary-backup)
    primary-standby           lab-tested  a primary, asynchronous standbys, manual failover
    sync-standby              docs-only   writes wait for a standby, which a person promotes
    raft                      docs-only   a majority elects the leader and acknowledges every write
    stretch-cluster           docs-only   two synchronous sites and a tiebreaker
    multi-master              docs-only   every node accepts writes and replicates asynchronously
    erasure-code              docs-only   k data and m parity fragments; any k rebuild the data
    regional-service          docs-only   a managed service, kept in the zones of a region
    external                  docs-only   a provider outside of your domains, such as for payments
    active-active             docs-only   all sites serve traffic, each with its own copy
    active-passive            docs-only   one site serves traffic; another replicates and takes over
    anycast                   docs-only   one address announced from many sites
    aurora                    docs-only   six copies over three zones, write 4, read 3
    aurora-global             docs-only   a six-copy volume and a standby region
    aurora-global-instances   docs-only   an Aurora writer and its readers, in several regions
    aurora-instances          docs-only   a writer and its replicas above a shared volume
    azure-cache-for-redis     docs-only   Azure's managed Redis, with a replica in another zone
    azure-cosmos-db           docs-only   a global database with a choice of consistency
    azure-managed-redis       docs-only   Redis Enterprise on Azure; every region accepts writes
    azure-sql                 docs-only   Azure SQL Database, with zone redundancy and geo-replicas
    backup                    docs-only   periodic backups and manual restore
    bookkeeper                lab-tested  a ledger over bookies, write and ack quorums
    cassandra                 lab-tested  leaderless replicas, consistency level by request
    ceph                      lab-tested  a replicated pool; available with min_size replicas
    ceph-ec                   lab-tested  an erasure-coded pool, k data, m coding shards
    ceph-stretch              docs-only   two sites, two copies in each, and a tiebreaker
    clickhouse-keeper         docs-only   ClickHouse's coordination, a Raft group
    clickhouse-replicated     docs-only   a replicated table; writes acknowledged by one replica
    cloud-load-balancer       docs-only   a provider's load balancer, in zones or a region
    cloud-sql                 docs-only   Google's managed database, with a standby in another zone
    cloudnative-pg            docs-only   PostgreSQL on Kubernetes, asynchronous by default
    cockroachdb               docs-only   a range of a SQL database, a Raft group
    consensus                 docs-only   any majority-based consensus protocol (same as raft)
    consul                    lab-tested  a Raft group per datacenter; DNS asks any server
    consul-wan                lab-tested  data of the primary datacenter, replicated to the others
    container-cluster         docs-only   a control plane whose list may also have workers
    control-plane             docs-only   an orchestrator's servers, without its workers
    drbd                      docs-only   a block device in sync, with or without a tiebreaker
    dynamodb-mrec             docs-only   a global table, eventual, the last writer wins
    dynamodb-mrsc             docs-only   a global table, strong, two regions acknowledge
    elasticache               docs-only   managed Redis with a replica in another zone
    elasticsearch             lab-tested  a shard, acknowledged by every copy in sync
    elasticsearch-masters     docs-only   Elasticsearch masters with a dynamic voting configuration
    etcd                      lab-tested  a Raft group; reads and writes need a majority
    foundationdb-three-data-hall  docs-only   a copy in each of three halls, logs in two
    foundationdb-three-datacenter  docs-only   six copies over three datacenters, up with two
    galera                    lab-tested  MySQL or MariaDB; writes certified by every live member
    garage                    lab-tested  a leaderless quorum of each partition's replicas
    glusterfs                 lab-tested  a replica set of bricks; a majority serves
    grafana-ingesters         docs-only   the ingesters of Loki, Mimir and Tempo
    hbase                     docs-only   a region, served by one server, kept in HDFS
    hcp-consul                docs-only   Consul run by HashiCorp, a server in each zone
    hdfs                      lab-tested  a block; writes acknowledged by the whole pipeline
    hdfs-ec                   docs-only   an erasure-coded block, as many shards as 'data' suffice
    hdfs-namenodes            docs-only   an active namenode and standbys that replace it
    kafka                     lab-tested  a log, acks=all, refused below min_insync
    kafka-acks1               lab-tested  a log, acknowledged by its leader alone (acks=1)
    kafka-msk                 docs-only   Kafka with the defaults of Amazon MSK
    kafka-observers           docs-only   a log over 2.5 datacenters, observers step in
    keepalived                lab-tested  a floating IP address (VRRP)
    kong                      docs-only   data planes that keep working without a control plane
    kraft                     docs-only   a log's controllers, a Raft group
    load-balancer             docs-only   instances behind a load balancer with health checks
    longhorn                  docs-only   a volume, written to every replica that answers
    memorystore               docs-only   Google's managed Redis, in the Standard Tier
    minio                     lab-tested  an erasure set that raises parity when it must
    minio-site-replication    lab-tested  whole sites that copy each other asynchronously
    mirrormaker               docs-only   a log replicated asynchronously to a second cluster
    mongodb                   lab-tested  a replica set, acknowledged as w says
    mysql-group-replication   lab-tested  MySQL, agreed by majority, one primary
    mysql-semisync            docs-only   MySQL, semi-synchronous; falls back to async after 10 s
    nats-jetstream            lab-tested  a stream, agreed by majority, flushed every 2 min
    nomad                     lab-tested  servers of a region, in a Raft group that drops dead ones
    opensearch                lab-tested  shards that accept writes even without a cluster manager
    opensearch-managers       docs-only   OpenSearch managers with a dynamic voting configuration
    pacemaker                 lab-tested  a service with failover to another cluster node
    patroni                   lab-tested  PostgreSQL, asynchronous, automatic failover (= postgres-patroni)
    patroni-standby-cluster   docs-only   two Patroni clusters; a person promotes the second
    pd                        docs-only   timestamps and placement for a cluster of stores
    postgres-patroni          lab-tested  PostgreSQL, asynchronous, automatic failover
    postgres-patroni-quorum   docs-only   PostgreSQL, any standby can confirm a commit
    postgres-patroni-strict   lab-tested  PostgreSQL, no writes without a synchronous standby
    postgres-patroni-sync     lab-tested  PostgreSQL, synchronous while it has a standby
    postgres-sync             lab-tested  PostgreSQL with synchronous standbys, without a manager
    powerdns                  lab-tested  name servers; resolvers ask one after another
    powerdns-database         docs-only   database replicas for name servers
    powerdns-zones            lab-tested  a DNS zone with a primary and secondaries
    primary-backup            docs-only   a single primary with backups only
    prometheus                docs-only   servers that each collect and keep all samples
    proxmox-ha                docs-only   virtual machines restarted by Proxmox VE
    proxmox-hosts             docs-only   the votes of a Proxmox VE cluster
    pulsar                    docs-only   a topic in bookies, by its brokers' defaults
    rabbitmq-mirrored         lab-tested  a classic queue with mirrors, in RabbitMQ 3.x
    rabbitmq-quorum           lab-tested  a quorum queue, agreed by majority and on disk
    rds-multi-az              docs-only   a managed database with one synchronous standby
    rds-multi-az-cluster      docs-only   a managed database with two readable standbys
    redis-cluster             lab-tested  a shard, replaced when the masters' majority agrees
    redis-cluster-masters     docs-only   the voting masters of a Redis Cluster
    redis-sentinel            lab-tested  a primary with failover by a majority of sentinels
    redis-sentinels           docs-only   the sentinels, a majority of whom decides
    redpanda                  docs-only   a partition with Kafka's interface, a Raft group
    repmgr                    docs-only   PostgreSQL with repmgr, asynchronous
    route53                   docs-only   DNS failover by health checks and a time to live
    s3                        docs-only   a bucket kept in three availability zones
    s3-crr                    docs-only   a bucket copied to another region, by rule
    scylladb                  docs-only   Cassandra's levels, tablets that may name racks
    scylladb-topology         docs-only   ScyllaDB's topology and schema, a Raft group
    seaweedfs                 lab-tested  a volume; writes must reach all replicas
    serverless                docs-only   provider-managed instances, in zones or a region
    spanner                   docs-only   a split of a SQL database, Paxos with witnesses
    sqlserver-ag              docs-only   SQL Server availability group, synchronous or not
    sqlserver-votes           docs-only   the votes of the cluster below an availability group
    tidb-dr-auto-sync         docs-only   two synchronous zones; async after 60 s without the other
    tikv                      docs-only   a region of a key-value store, a Raft group
    two-phase-commit          docs-only   every copy prepares a write, and then all commit it
    valkey-cluster            docs-only   a Valkey shard, replaced when most masters agree
    valkey-sentinel           docs-only   a Valkey primary with failover by a majority of sentinels
    vault                     lab-tested  secrets in a Raft group, with or without spare voters
    vm-cluster                docs-only   virtual machines restarted on another host
    vsphere-ha                docs-only   virtual machines restarted by vSphere HA
    yugabytedb                docs-only   a tablet, a Raft group that removes long-failed members
    zookeeper                 lab-tested  an ensemble; writes acknowledged by a majority
    zookeeper-hierarchical    lab-tested  a majority in more than half of its groups

# A product's facts are simulated with its defaults.
- name: systems-begin-with-how-they-replicate
  steps:
    - shell: for s in postgres-streaming postgres-patroni kafka etcd; do faultline systems $s | sed -n '1,/^#$/p'; done
      exit: 0
      stdout: |
        # This name means primary-standby.
        # With its defaults:
        # Must be up:           the primary
        # A write waits for:    the primary
        # Who fails over:       a person promotes a standby
        # Can be lost:          the writes that the standby lacks
        # Keys to set:          replicas (the primary first), lag, operator, promote,
        #                       failover
        #
        # With its defaults:
        # Must be up:           for writes, 1 of 3 members in separate zones
        # A write waits for:    the leader alone
        # Who fails over:       another member takes over, after 40 s
        # Can be lost:          up to 30 s of writes, if one member fails
        # Keys to set:          replicas, survive
        # Its own keys:         ttl, loop_wait, confirmed_by, promotion, check_timeline,
        #                       pause, failsafe_mode, maximum_lag_on_failover
        #
        # With its defaults:
        # Must be up:           for writes, 1 of 3 members in separate zones
        # A write waits for:    all voters that are in sync
        # Who fails over:       another member takes over, after 9 s
        # Can be lost:          nothing, if one fails while all are in sync
        # Keys to set:          replicas, survive
        # Its own keys:         min_insync, session_timeout, replica_lag_time, flush_ms,
        #                       version, eligible_leader_replicas,
        #                       unclean_leader_election, acks,
        #                       offsets.topic.replication.factor
        #
        # With its defaults:
        # Must be up:           for writes, 2 of 3 members in separate zones
        # A write waits for:    more than half of the voters
        # Who fails over:       another member takes over, after 2 s
        # Can be lost:          nothing, if one fails while all are in sync
        # Keys to set:          replicas, survive
        # Its own keys:         version, unsafe_no_fsync, election-timeout
        #
      stderr: ""

- name: systems-one
  steps:
    - run: systems raft
      exit: 0
      stdout: |
        # With its defaults:
        # Must be up:           more than half
        # A write waits for:    more than half
        # Who fails over:       the members elect a leader
        # Can be lost:          nothing, if fewer than half fail
        # Keys to set:          replicas, anti_affinity, detect, elect
        #
        # The rest is its definition, which a file's own 'systems' can copy.
        about: a majority elects the leader and acknowledges every write
        source: "Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, USENIX ATC 2014"
        names: [ceph-mon, ceph-mons, ceph-monitor, ceph-monitors, journalnode, journalnodes, rqlite, yb-master, yb-masters]
        general: quorum
        keywords: [consensus-store, controllers, docker-swarm, swarm, neo4j, ceph-mon, ceph-mons, ceph-monitors, mon, mons, monitors, journalnode, journalnodes, journal]
        notes:
          - A group of 2f+1 voters survives the failure of any f voters.
          - Reads also need a majority, because the leader must confirm that it is still the leader.
        role_names: {arbiter: witness, tiebreaker: witness}
        write: majority
        read: majority
        detect: 1s              # assumed; the paper uses election timeouts from 150 ms, products wait for seconds
        elect: 1s               # assumed
        repair: none
        recovery:
          - for: [ceph-mon, ceph-mons, ceph-monitor, ceph-monitors]
            source: "Ceph documentation, Removing Monitors from an Unhealthy Cluster"
            force: manual
        offers:
          source: "a pattern, not a product"
          variants:
            - for: [ceph-mon, ceph-mons, ceph-monitor, ceph-monitors]
              see: the Ceph documentation, "Adding/Removing Monitors"
            - for: [journalnode, journalnodes]
              see: the Apache Hadoop documentation
            - for: [yb-master, yb-masters]
              see: the YugabyteDB documentation
            - for: [corosync]
              see: the Corosync documentation
        # Not compared with a real cluster.
    - run: systems rafft
      exit: 2
      stderr: |
        faultline systems: there is no built-in system 'rafft'; did you mean 'raft'?
    - run: systems xyzzy
      exit: 2
      stderr: |
        faultline systems: unknown system 'xyzzy'; run 'faultline systems' to list them

- name: systems-begin-with-patterns
  why: The README teaches these names.
  run: systems
  exit: 0
  text: ['\Astateless .*\nsingle .*\nprimary-standby ', '\nraft ', '\npatroni ']

- name: systems-redis
  why: People write the product's name first. The message must lead to the systems that there are.
  run: systems redis
  text: ['redis-(sentinel|cluster)']

- name: systems-postgres-without-patroni
  why: >-
    Whoever runs PostgreSQL 15 with streaming replication alone finds only Patroni, RDS and CloudNativePG;
    'primary-standby' gave the measured results.
  run: systems postgres
  exit: 0
  text: ['primary-standby|(without patroni)']
