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
          postgres       PostgreSQL: a primary and its standbys, from pg_stat_replication; for Patroni, use 'patroni'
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
      facts: |
        printed: error[FL092]
      mentions: |
        orders 3 1
      says: |
        the topic 'orders' has 3 partitions, but only 1 of them are here
    - run: import filtered.txt
      exit: 0
      facts: |
        printed: note*4 warning*2
        faultline: 1
        title: Kafka, from filtered.txt
        levels: [broker]
        topology: [broker-1, broker-2]
        services:
          kafka:
            system: kafka
            shards:
              orders-0: [broker-1, broker-2]
        scenarios:
          as-found:
            - stop kafka broker-2
            - stop kafka/orders-0
        doubts:
          kafka-partitions:
            reading: more
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
          kafka-min-insync:
            reading: value
            services: [kafka]
            else: {min_insync: 2}
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
          kafka-unlisted:
            reading: state
            machines: [broker-1, broker-2]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      mentions: |
        1 2 | kafka-broker-api-versions.sh | 1 2 as-found | orders-0 as-found 1 | 1 1 | 1 1 | broker-1 broker-2 1 | 2 | broker-1 broker-2
      says: |
        filtered.txt: Kafka, kafka-topics --describe: 1 shard, 2 machines
        note: 'orders-0' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (filtered.txt:1)
        warning: 1 topic has only some of its partitions here, as filters such as --under-replicated-partitions print it: 'kafka-topics.sh --describe' without filters prints all (filtered.txt:1)
        note: 1 topic comes without its parameters: min.insync.replicas=1 is assumed; 'kafka-topics.sh --describe' prints them
        warning: no output has the states of broker-1 and broker-2 (filtered.txt:1)
        text: filtered.txt has only some partitions
        text: filtered.txt lacks min.insync.replicas, which is usually 2
    - run: import letter.txt
      exit: 1
      facts: |
        printed: error[FL090]
    - run: import utf16.txt
      exit: 1
      facts: |
        printed: error[FL090]
    - run: import shell.json
      exit: 1
      facts: |
        printed: error[FL090]
      says: |
        'NumberLong(…)' is what a shell prints, and no JSON
        in MongoDB's shell, EJSON.stringify(...) prints JSON
    - run: import id.json
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        0 1
      says: |
        the number of a broker is expected, in partitions[0].replicas[1]
    - run: import rows.csv
      exit: 1
      facts: |
        printed: error[FL091] error[FL092]
      mentions: |
        leadre | 2 3
      says: |
        there is no role 'leadre'; did you mean 'leader'?
        the last row has 2 cells, and the header 3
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
      facts: |
        printed: error[FL090]
      mentions: |
        kafka
    - run: import again.csv -o again.csv
      exit: 3
      stderr: |
        again.csv: CSV, a table: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        faultline: cannot write 'again.csv': it exists; --force replaces it
    # a key of YAML has at most 1,024 characters
    - run: import long-name.csv
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        1000

- name: import-empty
  why: exports without machines
  fixture: import-empty
  steps:
    - run: import keyspaces.txt
      exit: 1
      facts: |
        printed: error[FL099]
    - run: import keyspaces.txt ring.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Cassandra, from keyspaces.txt and ring.txt
        levels: [dc, rack, node]
        topology:
          dc1:
            r1: [10.2.0.1]
            r2: [10.2.0.2]
        services:
          carts:
            system: cassandra
            shards:
              "-3074457345618258603": [10.2.0.2, 10.2.0.1]
              "3074457345618258602": [10.2.0.1, 10.2.0.2]
      mentions: |
        2 2 | read_consistency write_consistency 2
    - run: import pools.json
      exit: 1
      facts: |
        printed: error[FL099]
    - run: import items.json
      exit: 1
      facts: |
        printed: error[FL099]
    - run: import headings.txt
      exit: 1
      facts: |
        printed: error[FL099]
      says: |
        headings.txt: Consul, operator raft list-peers: no machines
        there are no machines in this: no row could be read
    - run: import --from cassandra:tokens noise.txt
      exit: 1
      facts: |
        printed: error[FL099]
      says: |
        noise.txt: Cassandra, nodetool ring: no machines
    - run: import --topology sites.json
      exit: 1
      facts: |
        printed: error[FL099]
      says: |
        sites.json: NetBox, /api/dcim/sites/: no machines

- name: import-refused
  fixture: import-refused
  steps:
    # what is known, and is no placement, or is for people alone
    - run: import osds.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        1 | ceph1 | ceph1
      says: |
        this is text for people: run 'ceph osd tree -f json'
        Ceph's tree of OSDs is only enough for a draft:
        pool: {system: ceph, replication_factor: COPIES, replicas: [ceph1]}
        save the draft as cluster.yaml, replace COPIES with the number of copies, and run: faultline check cluster.yaml
    - run: import nodes.txt
      exit: 1
      facts: |
        printed: error[FL091]
    - run: import nodes.yaml
      exit: 1
      facts: |
        printed: error[FL090]
    - run: import broken.yaml
      exit: 1
      facts: |
        printed: error[FL091]
      text: ['broken\.yaml:\d+']
    - run: import health.json
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        9200
    - run: import drives.txt
      exit: 1
      facts: |
        printed: error[FL091]
    - run: import broker.json
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        9092
      says: |
        this is one broker without its number: 'kafka-broker-api-versions.sh --bootstrap-server HOST:9092' lists all of them
    - run: import cluster.txt
      exit: 1
      facts: |
        printed: error[FL091]
    - run: import panels.json
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        these are panels without their feeds: /api/dcim/power-feeds/ says which racks hang on which
    - run: check replica.txt
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL091]
        files: file=replica.txt
          diagnostics: code=FL091 severity=error file=replica.txt line=1 column=1
      mentions: |
        mysql-semisync
      says: |
        write a placement file for these servers, with 'system: primary-standby' or 'mysql-semisync': only groups can be imported
    - run: check stream.txt
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL091]
        files: file=stream.txt
          diagnostics: code=FL091 severity=error file=stream.txt line=1 column=1
      mentions: |
        8222
      says: |
        faultline can't read what the nats tool prints: run curl -s 'http://HOST:8222/jsz?accounts=true&streams=true&config=true' for each server
    # the tool that printed a text, and what to run instead
    - run: import erlang.txt
      exit: 1
      facts: |
        printed: error[FL090]
      mentions: |
        15672
      says: |
        these are the Erlang terms of old versions: run curl -s -u USER:PASSWORD http://HOST:15672/api/queues, and /api/nodes
    - run: check erlang.txt
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL090]
        files: file=erlang.txt
          diagnostics: code=FL090 severity=error file=erlang.txt line=3 column=8
      mentions: |
        15672
    - run: import rpk.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        9092
      says: |
        this is a table of rpk or confluent, which is not read: 'kafka-topics.sh --bootstrap-server HOST:9092 --describe' prints the same
    - run: import tool.txt
      exit: 1
      facts: |
        printed: error[FL090]
      says: |
        this output of Cassandra is in none of the known formats
    - run: check tool.txt
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL090]
        files: file=tool.txt
          diagnostics: code=FL090 severity=error file=tool.txt line=1 column=1
