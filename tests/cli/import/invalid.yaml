- name: import-bad
  fixture: import-bad
  steps:
    - run: import
      exit: 0
      stdout: |
        faultline import reads:

          kafka          Kafka: topics with their replicas, brokers with their racks, controllers, reassignment files
          kubernetes     Kubernetes: nodes with their zones, and pods; mostly as --topology for what runs in them
          ceph           Ceph: placement groups, pools with their rules, the tree of OSDs, monitors
          elasticsearch  Elasticsearch: shards from _cluster/state or _cat/shards, attributes of nodes; also OpenSearch
          cassandra      Cassandra: ranges of a keyspace with their replicas, states and racks of nodes; also Scylla and DataStax
          etcd           etcd: the members of a cluster, and which were down
          consul         Consul: the servers, from the Raft peers or the members; also Nomad and Vault
          zookeeper      ZooKeeper: the servers of an ensemble, and which were down
          mongodb        MongoDB: the members of a replica set, from its configuration and its status
          patroni        Patroni: the members of PostgreSQL clusters, and which standbys are synchronous
          postgres       PostgreSQL: a primary and its standbys, from pg_stat_replication; with Patroni, use its own kind
          cockroachdb    CockroachDB: ranges with their localities, and the state of nodes
          tikv           TiKV: stores with their labels, regions with their peers, and the members of PD
          minio          MinIO: the drives of a deployment with their erasure sets, or sites that replicate each other
          hdfs           HDFS: blocks with their datanodes, and the racks; blocks on the same datanodes are one shard
          foundationdb   FoundationDB: the machines with their localities, and the coordinators
          glusterfs      GlusterFS: the replica sets of volumes with their bricks, and the machines that were down
          redis          Redis: shards of Redis Cluster, and primaries with their replicas from Sentinel; also Valkey and KeyDB
          mysql          MySQL Group Replication: the members of a group, also of InnoDB Cluster
          galera         Galera: the members of a MariaDB, MySQL or Percona XtraDB cluster, with the arbitrator
          rabbitmq       RabbitMQ: quorum queues and streams with their members, classic queues, and the nodes
          nats           NATS JetStream: streams with their replicas, from all servers
          netbox         NetBox: devices with their site, location and rack; mostly as --topology for what runs on them
          csv            CSV: tables of machines or shards, for any other system

        'faultline import --how KIND' shows what to run; then: faultline import FILE... -o cluster.yaml
    - run: import --how kafak
      exit: 2
      stderr: |
        faultline import: unknown kind 'kafak'; did you mean 'kafka'?
    - run: import --how kafka:describe
      exit: 0
      stdout: |
        kafka-topics.sh --bootstrap-server HOST:9092 --describe > topics.txt
        kafka-broker-api-versions.sh --bootstrap-server HOST:9092 > brokers.txt
        kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication > controllers.txt
        faultline import topics.txt brokers.txt controllers.txt -o cluster.yaml

        controllers.txt adds the controllers, and which are down. A cluster with ZooKeeper refuses that command: leave it out.
        brokers.txt adds which brokers are up, and their racks. Since Kafka 4.0, this adds the racks of all brokers:
          kafka-cluster.sh list-endpoints --bootstrap-server HOST:9092 --include-fenced-brokers > brokers.txt
        Otherwise, set the racks of brokers that are down in a table:
          printf 'node,rack\n12,us-east-1b\n' > racks.csv
          faultline import topics.txt brokers.txt --topology racks.csv -o cluster.yaml
        Optional:
          kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --status > quorum.txt   the hosts of controllers
          kcat -b HOST:9092 -L > topics.txt                                  without the parameters of topics
        To check a plan before it runs:
          kafka-reassign-partitions.sh ... --generate > plan.txt
          faultline import plan.txt brokers.txt --proposed | faultline check -

        Not imported: 'acks' of the producers, quotas, eligible leader replicas (ELR), and whether replicas must be in
        different racks. The output of 'kafka-broker-api-versions.sh' also lacks the racks of brokers that are down.
    - run: import cut.txt
      exit: 1
      stderr: |
        cut.txt:1:8: error[FL092] the topic 'orders' has 3 partitions, but only 1 of them are here
          |
        1 | Topic: orders   PartitionCount: 3   ReplicationFactor: 1    Configs: 
          |        ^~~~~~
    - run: import filtered.txt
      exit: 0
      stdout: |
        # faultline import filtered.txt
        faultline: 1
        title: Kafka, from filtered.txt
        levels: [broker]

        topology: [broker-1, broker-2]

        services:                             # no default requirement: no level has three domains
          kafka:
            system: kafka
            shards:
              orders-0: [broker-1, broker-2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop kafka

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-partitions:
            text: filtered.txt has only some partitions
            reading: more
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
          kafka-min-insync:
            text: filtered.txt lacks min.insync.replicas, which is usually 2
            reading: value
            services: [kafka]
            else: {min_insync: 2}
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
          kafka-unlisted:
            text: no output has the states of broker-1 and broker-2
            reading: state
            machines: [broker-1, broker-2]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      stderr: |
        filtered.txt: Kafka, kafka-topics --describe: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: 1 of 2 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 'orders-0' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (filtered.txt:1)
        warning: 1 topic has only some of its partitions here, as filters such as --under-replicated-partitions print it: 'kafka-topics.sh --describe' without filters prints all (filtered.txt:1)
        note: 1 topic comes without its parameters: min.insync.replicas=1 is assumed; 'kafka-topics.sh --describe' prints them
        warning: no output has the states of broker-1 and broker-2 (filtered.txt:1)
    - run: import letter.txt
      exit: 1
      stderr: |
        letter.txt:1:1: error[FL090] this is not in a supported export format
          |
        1 | to whom it may concern
          | ^
          = fix: 'faultline import' lists the kinds, 'faultline import --how KIND' what to run
    - run: import utf16.txt
      exit: 1
      stderr: |
        utf16.txt:1:1: error[FL090] this is not in a supported export format
          |
        1 | Top
          | ^
          = fix: 'faultline import' lists the kinds, 'faultline import --how KIND' what to run
    - run: import shell.json
      exit: 1
      stderr: |
        shell.json:1:13: error[FL090] 'NumberLong(…)' is what a shell prints, and no JSON
          |
        1 | {"version": NumberLong(1),
          |             ^~~~~~~~~~
          = fix: in MongoDB's shell, EJSON.stringify(...) prints JSON
    - run: import id.json
      exit: 1
      stderr: |
        id.json:2:64: error[FL091] the number of a broker is expected, in partitions[0].replicas[1]
          |
        2 |  "partitions": [{"topic": "a", "partition": 0, "replicas": [1, "x"]}]}
          |                                                                ^~~
    - run: import rows.csv
      exit: 1
      stderr: |
        rows.csv:2:6: error[FL091] there is no role 'leadre'; did you mean 'leader'?
          |
        2 | a,n1,leadre
          |      ^~~~~~
        rows.csv:3:1: error[FL092] the last row has 2 cells, and the header 3
          |
        3 | a,n2
          | ^~~~
    - run: import again.csv rows.csv --from csv:tabel
      exit: 2
      stderr: |
        faultline import: unknown kind 'csv:tabel'; did you mean 'table'?
    - run: import nosuch.txt
      exit: 3
      stderr: |
        faultline: cannot read 'nosuch.txt': No such file or directory
    - run: import kafka topics.txt
      exit: 3
      stderr: |
        faultline: cannot read 'kafka': No such file or directory
        faultline: leave out 'kafka': import recognizes the files; 'faultline import --how kafka' shows what to run
    - run: import - -
      exit: 2
      stderr: |
        faultline import: standard input can be used only once
        try 'faultline import --help'
    - run: import --level rack again.csv
      exit: 2
      stderr: |
        faultline import: --level is NAME=KEY, such as rack=topology.rook.io/rack, not 'rack'
        try 'faultline import --help'
    - run: import --from kafka again.csv
      exit: 1
      stderr: |
        again.csv:1:1: error[FL090] this is not an export of the kind 'kafka'
          |
        1 | group,replicas
          | ^
          = fix: 'faultline import' lists the kinds, 'faultline import --how KIND' what to run
    - run: import again.csv -o again.csv
      exit: 3
      stderr: |
        again.csv: CSV, a table: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        faultline: cannot write 'again.csv': it exists; --force replaces it
    # a key of YAML has at most 1,024 characters
    - run: import long-name.csv
      exit: 1
      stderr: |
        long-name.csv:2:7: error[FL091] a name or a value of more than 1000 characters
          |
        2 | s1,m1,rrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrrr...
          |       ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

- name: import-empty
  why: exports without machines
  fixture: import-empty
  steps:
    - run: import keyspaces.txt
      exit: 1
      stderr: |
        keyspaces.txt: Cassandra, system_schema.keyspaces: no machines
        keyspaces.txt:1:2: error[FL099] there are no machines in this: also import the output of 'nodetool ring'
          |
        1 |  keyspace_name | replication
          |  ^
          = fix: 'faultline import --how cassandra' shows what to run
    - run: import keyspaces.txt ring.txt
      exit: 0
      stdout: |
        # faultline import keyspaces.txt ring.txt
        faultline: 1
        title: Cassandra, from keyspaces.txt and ring.txt
        levels: [dc, rack, node]

        topology:
          dc1:
            r1: [10.2.0.1]
            r2: [10.2.0.2]

        services:                             # no default requirement: no level has three domains
          carts:
            system: cassandra
            shards:
              "-3074457345618258603": [10.2.0.2, 10.2.0.1]
              "3074457345618258602": [10.2.0.1, 10.2.0.2]
      stderr: |
        keyspaces.txt: Cassandra, system_schema.keyspaces: no machines
        ring.txt: Cassandra, nodetool ring: 2 shards, 2 machines
        note: clients choose the consistency level: LOCAL_QUORUM is assumed; 'read_consistency' and 'write_consistency' set others (ring.txt:2)
    - run: import pools.json
      exit: 1
      stderr: |
        pools.json: Ceph, ceph osd dump: no machines
        pools.json:1:1: error[FL099] there are no machines in this: also import the output of 'ceph osd tree -f json'
          |
        1 | {
          | ^
          = fix: 'faultline import --how ceph' shows what to run
    - run: import items.json
      exit: 1
      stderr: |
        items.json: Kubernetes, kubectl get: no machines
        items.json:1:1: error[FL099] there are no machines in this
          |
        1 | {"apiVersion":"v1","kind":"List","items":[],"metadata":{"resourceVersion":""}}
          | ^
          = fix: 'faultline import --how kubernetes' shows what to run
    - run: import headings.txt
      exit: 1
      stderr: |
        headings.txt: Consul, operator raft list-peers: no machines
        headings.txt:1:1: error[FL099] there are no machines in this: no row could be read
          |
        1 | Node  ID  Address  State  Voter  RaftProtocol
          | ^
          = fix: 'faultline import --how consul' shows what to run
    - run: import --from cassandra:tokens noise.txt
      exit: 1
      stderr: |
        noise.txt: Cassandra, nodetool ring: no machines
        noise.txt:1:1: error[FL099] there are no machines in this: no row could be read
          |
        1 | nothing like that
          | ^
          = fix: 'faultline import --how cassandra' shows what to run
    - run: import --topology sites.json
      exit: 1
      stderr: |
        sites.json: NetBox, /api/dcim/sites/: no machines
        sites.json:1:1: error[FL099] there are no machines in this: also import the output of '/api/dcim/devices/'
          |
        1 | {
          | ^
          = fix: 'faultline import --how netbox' shows what to run

- name: import-refused
  fixture: import-refused
  steps:
    # what is known, and is no placement, or is for people alone
    - run: import osds.txt
      exit: 1
      stderr: |
        osds.txt:1:1: error[FL091] this is text for people: run 'ceph osd tree -f json'
          |
        1 | ID  CLASS  WEIGHT   TYPE NAME       STATUS  REWEIGHT  PRI-AFF
          | ^
          = why: Ceph's tree of OSDs is only enough for a draft:
                 faultline: 1
                 levels: [node]
                 topology: [ceph1]
                 services:
                   pool: {system: ceph, replication_factor: 3, replicas: [ceph1]}
          = fix: 'faultline import --how ceph' shows what to run
          = or: save the draft as cluster.yaml, correct the number of copies, and run: faultline check cluster.yaml
    - run: import nodes.txt
      exit: 1
      stderr: |
        nodes.txt:1:1: error[FL091] this table has no zones: run 'kubectl get nodes -o json'
          |
        1 | NAME   STATUS   ROLES           AGE   VERSION
          | ^
          = fix: 'faultline import --how kubernetes' shows what to run
    - run: import nodes.yaml
      exit: 1
      stderr: |
        nodes.yaml:1:1: error[FL090] this is not in a supported export format
          |
        1 | apiVersion: v1
          | ^
          = fix: 'faultline import' lists the kinds, 'faultline import --how KIND' what to run
    - run: import broken.yaml
      exit: 1
      stderr: |
        broken.yaml:5:5: error[FL091] did not find expected ',' or '}'
          |
        5 | kind: List
          |     ^
    - run: import health.json
      exit: 1
      stderr: |
        health.json:1:1: error[FL091] this output does not list the nodes of each shard: run curl -s 'http://HOST:9200/_cat/shards?format=json'
          |
        1 | {"cluster_name":"logs","status":"yellow","timed_out":false,"number_of_nodes":3,"active_primary_shards":6,"active...
          | ^
          = fix: 'faultline import --how elasticsearch' shows what to run
    - run: import drives.txt
      exit: 1
      stderr: |
        drives.txt:1:1: error[FL091] this is text for people: run 'mc admin info --json ALIAS'
          |
        1 | ●  store1.example.net:9000
          | ^
          = fix: 'faultline import --how minio' shows what to run
    - run: import broker.json
      exit: 1
      stderr: |
        broker.json:1:1: error[FL091] this is one broker without its number: 'kafka-broker-api-versions.sh --bootstrap-server HOST:9092' lists all of them
          |
        1 | {"listener_security_protocol_map":{"PLAINTEXT":"PLAINTEXT"},"endpoints":["PLAINTEXT://b1:9092"],"rack":"r1","jmx...
          | ^
          = fix: 'faultline import --how kafka' shows what to run
    - run: import cluster.txt
      exit: 1
      stderr: |
        cluster.txt:1:1: error[FL091] this doesn't have the replicas and the state of all nodes: 'redis-cli -h HOST CLUSTER NODES' prints them
          |
        1 | cluster_state:ok
          | ^
          = fix: 'faultline import --how redis' shows what to run
    - run: import panels.json
      exit: 1
      stderr: |
        panels.json:1:1: error[FL091] these are panels without their feeds: /api/dcim/power-feeds/ says which racks hang on which
          |
        1 | {"count":1,"next":null,"results":[{"id":7,"name":"Main","site":{"id":5,"name":"Turku"},"location":null,"powerfee...
          | ^
          = fix: 'faultline import --how netbox' shows what to run
    - run: check replica.txt
      exit: 1
      stdout: |
        replica.txt:1:1: error[FL091] write a placement file for these servers, with 'system: primary-standby' or 'mysql-semisync': only groups can be imported
          |
        1 | *************************** 1. row ***************************
          | ^
          = fix: 'faultline import --how mysql' shows what to run

          more:  faultline explain FL091

        failed: 1 error
    - run: check stream.txt
      exit: 1
      stdout: |
        stream.txt:1:1: error[FL091] this is text for people: run curl -s 'http://HOST:8222/jsz?accounts=true&streams=true&config=true' for each server
          |
        1 | Information for Stream ORDERS created 2024-05-14 10:12:13
          | ^
          = fix: 'faultline import --how nats' shows what to run

          more:  faultline explain FL091

        failed: 1 error
    # the tool that printed a text, and what to run instead
    - run: import erlang.txt
      exit: 1
      stderr: |
        erlang.txt:3:8: error[FL090] these are the Erlang terms of old versions: run curl -s -u USER:PASSWORD http://HOST:15672/api/queues, and /api/nodes
          |
        3 | [{nodes,[{disc,['rabbit@mq-a','rabbit@mq-b']}]},
          |        ^
          = fix: 'faultline import --how rabbitmq' shows what to run
    - run: check erlang.txt
      exit: 1
      stdout: |
        erlang.txt:3:8: error[FL090] these are the Erlang terms of old versions: run curl -s -u USER:PASSWORD http://HOST:15672/api/queues, and /api/nodes
          |
        3 | [{nodes,[{disc,['rabbit@mq-a','rabbit@mq-b']}]},
          |        ^
          = fix: 'faultline import --how rabbitmq' shows what to run

          more:  faultline explain FL090

        failed: 1 error
    - run: import rpk.txt
      exit: 1
      stderr: |
        rpk.txt:7:1: error[FL091] this is a table of rpk or confluent, which is not read: 'kafka-topics.sh --bootstrap-server HOST:9092 --describe' prints the same
          |
        7 | PARTITIONS
          | ^
          = fix: 'faultline import --how kafka' shows what to run
    - run: import tool.txt
      exit: 1
      stderr: |
        tool.txt:1:1: error[FL090] this output of Cassandra is in none of the known formats
          |
        1 | ana@bastion:~$ nodetool gossipinfo
          | ^
          = fix: 'faultline import --how cassandra' shows what to run
    - run: check tool.txt
      exit: 1
      stdout: |
        tool.txt:1:1: error[FL090] this output of Cassandra is in none of the known formats
          |
        1 | ana@bastion:~$ nodetool gossipinfo
          | ^
          = fix: 'faultline import --how cassandra' shows what to run

          more:  faultline explain FL090

        failed: 1 error
