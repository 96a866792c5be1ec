- name: import-as-pasted
  why: outputs as people paste them, and what tools print when something is wrong
  fixture: import-as-pasted
  steps:
    - run: can can-drain-etcd-without-a-leader.txt drain 10.0.0.1
      exit: 1
      facts: |
        verdict: no
        printed: warning[FL099]
        now={stopped=3 writes=1 reads=1 data=0} answer=no
        stops: service=etcd name=etcd harm=repair
        first: do=wait domain=/10.0.0.2,/10.0.0.3
        behind: domain=/10.0.0.1,/10.0.0.2,/10.0.0.3 service=etcd
        doubts: id=etcd-members reading=more run="etcdctl member list -w json"
      mentions: |
        etcd 0 2 | 10.0.0.1 etcd | 10.0.0.2 etcd | 10.0.0.3 etcd | 2 | etcd | 10.0.0.2 10.0.0.3
      says: |
        members that did not answer can be missing: add the output of 'etcdctl member list -w json'
        no: 10.0.0.1 can't be drained. It is needed to end an outage.
    - run: can can-drain-galera-non-primary.txt drain 10.0.0.1
      exit: 1
      facts: |
        verdict: no
        printed: warning[FL099]
        now={stopped=3 writes=1 reads=1 data=0} unasked=/10.0.0.1,/10.0.0.2,/10.0.0.3 answer=no
        stops: service=galera name=galera harm=repair
        behind: domain=/10.0.0.1,/10.0.0.2,/10.0.0.3 service=galera
        doubts: id=galera-failed-members reading=none run="mariadb -e \"SHOW VARIABLES LIKE 'wsrep_cluster_address'\""
        doubts: id=galera-quorum reading=more
            run="mariadb -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'"
      mentions: |
        galera 0 2 | 10.0.0.1 galera | 10.0.0.2 galera | 10.0.0.3 galera | 2 | galera
      says: |
        the member that printed this has no quorum, and knows only a part of the cluster
    - run: import patroni-list-before-and-after-a-failover.txt
      exit: 1
      facts: |
        printed: error[FL095]
      mentions: |
        2 3 | pg-1
      says: |
        patroni-list-before-and-after-a-failover.txt: Patroni, patronictl list: 2 shards, 3 machines
        the output of the same command is in here twice, from different times: 'pg-1' is down in only one of them
        keep only the output that shows the cluster as it is now
    - run: import consul-members-failed-and-back.txt
      exit: 1
      facts: |
        printed: error[FL095]
      mentions: |
        2 3 | c-2
      says: |
        consul-members-failed-and-back.txt: Consul, consul members: 2 shards, 3 machines
    - run: can patroni-standby-far-behind.txt drain pg-1
      exit: 1
      facts: |
        verdict: no
        now={stopped=1 writes=0 reads=0 data=0 next={writes={groups=1 domain=/pg-1} reads={groups=1 domain=/pg-1} data={groups=1 domain=/pg-1}}}
            unasked=/pg-1,/pg-2 answer=no
        stops: service=shop name=shop harm=writes
        first: do=wait domain=/pg-2
        behind: domain=/pg-2 service=shop lag="61675 MB"
        doubts: id=patroni-ttl reading=none
        doubts: id=postgres-patroni-etcd service=shop reading=service run="etcdctl member list -w json"
      mentions: |
        shop | pg-2 61675MB shop | 1 | pg-2
      says: |
        pg-2 lacks 61675 MB of shop
    - run: import cockroach-stores-are-no-nodes-ranges.txt cockroach-stores-are-no-nodes-nodes.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        3 6 | 1
      says: |
        cockroach-stores-are-no-nodes-ranges.txt: CockroachDB, SHOW RANGES: 3 shards, 6 machines
        cockroach-stores-are-no-nodes-nodes.txt: CockroachDB, cockroach node status: no more machines
        the replicas are stores, and nothing says which node has store 1: also import the output of 'SELECT node_id, store_id, capacity, available, used FROM crdb_internal.kv_store_status'
    - run: import repmgr-table-is-no-list-of-places.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: CSV, from repmgr-table-is-no-list-of-places.txt
        levels: [location, node]
        topology:
          dc1: [pg01, pg02]
          dc2: [pg03]
        scenarios:
          as-found:
            - kill pg01
        doubts:
          csv-columns:
            reading: none
      mentions: |
        3 | pg01 as-found 4 | 2
      says: |
        note: columns that are not locations add no level: ID, Role, Upstream, Connection string (repmgr-table-is-no-list-of-places.txt:2)
    - run: import ceph-osd-df-tree-as-text-df.txt ceph-osd-df-tree-as-text-pgs.json
      exit: 0
      facts: |
        faultline: 1
        title: Ceph, from ceph-osd-df-tree-as-text-df.txt and ceph-osd-df-tree-as-text-pgs.json
        levels: [rack, host, osd]
        topology:
          r1:
            store-1: [osd.0]
          r2:
            store-2: [osd.1]
        services:
          pool-1:
            system: ceph
            shards:
              "1.0": [osd.0, osd.1]
        domains:
          osd: {capacity: 1.1TB}
          osd.0: {used: 487MB}
          osd.1: {used: 487MB}
      mentions: |
        2 | 1
      says: |
        ceph-osd-df-tree-as-text-df.txt: Ceph, ceph osd df: 2 machines
        ceph-osd-df-tree-as-text-pgs.json: Ceph, ceph pg dump: 1 shard, no machines
        # disks at the time of the export
    - run: can can-drain-a-host-by-its-printed-name.json drain mongo-b.shop.lan
      exit: 0
      facts: |
        verdict: yes
        can=true no_spare=1 next={domain=/mongo-a stops=1 loses=0} keep_up=/mongo-a,/mongo-c settled=true
            unasked=/mongo-a,/mongo-b,/mongo-c answer=yes
      mentions: |
        rs0 2 2 | mongo-a mongo-c
    - run: import csv-operational-status-down.csv
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: CSV, from csv-operational-status-down.csv
        levels: [rack, node]
        topology:
          hel-08: [s65]
          hel-09: [s11, s25]
        scenarios:
          as-found:
            - kill s25
        doubts:
          csv-columns:
            reading: none
      mentions: |
        3 | s25 as-found 3 | mgmt-ip4 1 | mgmt-ip4
      says: |
        note: columns that are not locations add no level: role, mgmt-ip4, rackunit (csv-operational-status-down.csv:1)
    - run: import es-shards-below-a-request-without-headings.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from es-shards-below-a-request-without-headings.txt
        levels: [node]
        topology: [es-1, es-2, es-3]
        services:
          shards:
            system: elasticsearch
            survive: {writes: [node], reads: [node]}
            shards:
              orders-0: [es-1, es-2]
              orders-1: [es-2, es-3]
      mentions: |
        2 3
      says: |
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
    - run: import mysql-members-above-another-table.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: MySQL Group Replication, from mysql-members-above-another-table.txt
        levels: [node]
        topology: [mgr1, mgr2, mgr3]
        services:
          mysql:
            system: mysql-group-replication
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [mgr2, mgr1, mgr3]
      mentions: |
        1 3
      says: |
        mysql-members-above-another-table.txt: MySQL Group Replication, replication_group_members: 1 shard, 3 machines
    - run: import mysql-members-with-chosen-columns.txt
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: MySQL Group Replication, from mysql-members-with-chosen-columns.txt
        levels: [node]
        topology: [mgr1, mgr2, mgr3]
        services:
          mysql:
            system: mysql-group-replication
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [mgr2, mgr1, mgr3]
        doubts:
          mysql-states:
            reading: state
            machines: [mgr1, mgr2, mgr3]
            run: SELECT * FROM performance_schema.replication_group_members
      mentions: |
        1 3 | 2
      says: |
        warning: machines of MySQL Group Replication that were down can count as up; this shows their states: SELECT * FROM performance_schema.replication_group_members (mysql-members-with-chosen-columns.txt:2)
    - run: import consul-members-after-grep.txt
      exit: 0
      facts: |
        faultline: 1
        title: Consul, from consul-members-after-grep.txt
        levels: [dc, node]
        topology:
          dc1: [c-1, c-2, c-3]
        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [c-1, c-2, c-3]
      mentions: |
        1 3
      says: |
        consul-members-after-grep.txt: Consul, consul members: 1 shard, 3 machines
    - run: import nodetool-behind-a-logger.log
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Cassandra, from nodetool-behind-a-logger.log
        levels: [dc, rack, node]
        topology:
          dc1:
            r1: [10.0.0.1]
            r2: [10.0.0.2]
        scenarios:
          as-found:
            - kill 10.0.0.1
      mentions: |
        2 | 10.0.0.1 as-found 6
      says: |
        nodetool-behind-a-logger.log: Cassandra, nodetool status: 2 machines
    - run: import redis-cluster-failed-master-stays-on-the-map.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Redis, from redis-cluster-failed-master-stays-on-the-map.txt
        levels: [node]
        topology: [127.0.0.11, 127.0.0.12, 127.0.0.13, 127.0.0.14, 127.0.0.15, 127.0.0.16]
        services:
          masters:
            system: redis-cluster-masters
            survive: {writes: [node], reads: [node], data: [node]}
            replicas:
              - 127.0.0.11
              - 127.0.0.13
              - 127.0.0.16
              - {at: 127.0.0.14, role: standby}
              - {at: 127.0.0.15, role: standby}
          shards:
            system: redis-cluster
            needs: {masters: down}
            survive: {writes: [node], reads: [node], min_replicas: 2}
            shards:
              slots-0-5460:
                - 127.0.0.11
                - {at: 127.0.0.15, role: standby}
              slots-5461-10922: [127.0.0.16]
              slots-10923-16383:
                - 127.0.0.13
                - {at: 127.0.0.14, role: standby}
        scenarios:
          as-found:
            - kill 127.0.0.12
      mentions: |
        4 6 | 127.0.0.12 as-found 2
      says: |
        redis-cluster-failed-master-stays-on-the-map.txt: Redis, CLUSTER NODES: 4 shards, 6 machines
    - run: import redis-cluster-asks-for-a-password.txt
      exit: 1
      facts: |
        printed: error[FL090]
      says: |
        redis-cli needs a password: set REDISCLI_AUTH, which isn't shown to other users, and run it again
    - run: import zookeeper-conf-is-not-allowed.txt
      exit: 1
      facts: |
        printed: error[FL090]
      mentions: |
        2181 4lw.commands.whitelist
      says: |
        ZooKeeper refuses this command: 'zkCli.sh -server HOST:2181 config' needs no setting; or add the command to 4lw.commands.whitelist in zoo.cfg
    - run: import galera-with-its-configured-addresses-members.txt galera-with-its-configured-addresses-status.txt galera-with-its-configured-addresses-variables.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Galera, from galera-with-its-configured-addresses-members.txt, galera-with-its-configured-addresses-status.txt and galera-with-its-configured-addresses-variables.txt
        levels: [node]
        topology: [127.0.0.13, n1, n2]
        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [n1, n2, 127.0.0.13]
        scenarios:
          as-found:
            - kill 127.0.0.13
        doubts:
          state-127.0.0.13:
            reading: state
            machines: [127.0.0.13]
            run: mariadb -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
      mentions: |
        1 2 | 1 2 | wsrep_cluster_address | 127.0.0.13 as-found 2 | wsrep_cluster_address 127.0.0.13
      says: |
        text: only wsrep_cluster_address has 127.0.0.13
    - run: import etcdctl-endpoints-set-twice.json
      exit: 1
      facts: |
        printed: error[FL090]
      says: |
        etcdctl refuses an option and the environment variable for the same thing: run 'unset ETCDCTL_ENDPOINTS', or omit --endpoints
    - run: import nats-streams-with-their-servers-jsz-n1.json nats-streams-with-their-servers-jsz-n2.json nats-streams-with-their-servers-jsz-n3.json
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: NATS JetStream, from nats-streams-with-their-servers-jsz-n1.json, nats-streams-with-their-servers-jsz-n2.json and nats-streams-with-their-servers-jsz-n3.json
        levels: [server]
        topology: [n1, n2, n3]
        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server], min_replicas: 2}
            shards:
              mail: [n1]
              orders: [n1, n2, n3]
      mentions: |
        nats-streams-with-their-servers-jsz-n1.json 2 | nats-streams-with-their-servers-jsz-n2.json 1
        nats-streams-with-their-servers-jsz-n3.json
      says: |
        nats-streams-with-their-servers-jsz-n1.json: NATS JetStream, /jsz: 2 machines
        nats-streams-with-their-servers-jsz-n2.json: NATS JetStream, /jsz: 1 more machine
        nats-streams-with-their-servers-jsz-n3.json: NATS JetStream, /jsz: no more machines

- name: import-pasted
  why: 'outputs as people paste and save them: each file has two'
  fixture: import-pasted
  steps:
    - run: import session.txt
      exit: 0
      facts: |
        faultline: 1
        title: Kafka, from session.txt
        levels: [rack, broker]
        topology:
          hall-a: [broker-1]
          hall-b: [broker-2]
        services:
          kafka-min1:
            system: kafka
            min_insync: 1
            shards:
              carts-0: [broker-1, broker-2]
              carts-1: [broker-2, broker-1]
      mentions: |
        2 2 | 1
      says: |
        session.txt: Kafka, kafka-topics --describe and kafka-broker-api-versions: 2 shards, 2 machines
    - run: import mail.txt
      exit: 0
      facts: |
        faultline: 1
        title: Kafka, from mail.txt
        levels: [rack, broker]
        topology:
          hall-a: [broker-1]
          hall-b: [broker-2]
        services:
          kafka-min1:
            system: kafka
            min_insync: 1
            shards:
              carts-0: [broker-1, broker-2]
              carts-1: [broker-2, broker-1]
      mentions: |
        2 2 | 1
    - run: import ticket.md
      exit: 0
      facts: |
        faultline: 1
        title: Kafka, from ticket.md
        levels: [rack, broker]
        topology:
          hall-a: [broker-1]
          hall-b: [broker-2]
        services:
          kafka-min1:
            system: kafka
            min_insync: 1
            shards:
              carts-0: [broker-1, broker-2]
              carts-1: [broker-2, broker-1]
      mentions: |
        2 2 | 1
    - run: import appended.txt
      exit: 0
      facts: |
        faultline: 1
        title: Kafka, from appended.txt
        levels: [rack, broker]
        topology:
          hall-a: [broker-1]
          hall-b: [broker-2]
        services:
          kafka-min1:
            system: kafka
            min_insync: 1
            shards:
              carts-0: [broker-1, broker-2]
              carts-1: [broker-2, broker-1]
      mentions: |
        2 2 | 1
    - run: import --from kafka:brokers appended.txt
      exit: 0
      facts: |
        printed: warning
        faultline: 1
        title: Kafka, from appended.txt
        levels: [rack, broker]
        topology:
          hall-a: [broker-1]
          hall-b: [broker-2]
        doubts:
          exports-unread:
            reading: more
      mentions: |
        2 | 1
      says: |
        appended.txt: Kafka, kafka-broker-api-versions: 2 machines
        warning: skipped the output of Kafka, kafka-topics --describe: only the kind that was asked for is read (appended.txt:1)
        text: a part of appended.txt can't be imported
        fix: replace it as the warning says, or remove it
    - run: import word.txt
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: etcd, from word.txt
        levels: [member]
        topology: [etcd-1, "etcd-2”s twin"]
        services:
          etcd:
            system: etcd
            replicas: [etcd-1, "etcd-2”s twin"]
        doubts:
          etcd-states:
            reading: state
            machines: [etcd-1, "etcd-2”s twin"]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 2 | 3
    - run: import wrong.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        boss
    - run: import halls-16.csv
      exit: 0
      facts: |
        faultline: 1
        title: CSV, from halls-16.csv
        levels: [az, node]
        topology:
          "Halle Sød": [b2]
          "Halle Süd": [b1]
      mentions: |
        halls-16.csv 2
    - run: import halls.csv
      exit: 1
      facts: |
        printed: error[FL090]
      mentions: |
        0xfc UTF-8 | UTF-8 UTF-8
    - run: import halls-dos.csv
      exit: 1
      facts: |
        printed: error[FL090]
      mentions: |
        0x81 UTF-8 | UTF-8 UTF-8

- name: import-prefixed
  fixture: import-prefixed
  steps:
    # the names of containers, times, and signs before each line don't change the result
    - run: import compose.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Kafka, from compose.txt
        levels: [broker]
        topology: [broker-4, broker-5, broker-6]
        services:
          kafka-min2:
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]}
            shards:
              bids-0: [broker-4, broker-5, broker-6]
              bids-1: [broker-5, broker-6, broker-4]
      mentions: |
        2 3 | kafka-broker-api-versions.sh | 2
    - run: import review.diff
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Kafka, from review.diff
        levels: [broker]
        topology: [broker-4, broker-5, broker-6]
        services:
          kafka-min2:
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]}
            shards:
              bids-0: [broker-4, broker-5, broker-6]
              bids-1: [broker-5, broker-6, broker-4]
      mentions: |
        2 3 | kafka-broker-api-versions.sh | 2
    - run: import list.md
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Kafka, from list.md
        levels: [broker]
        topology: [broker-4, broker-5]
        services:
          kafka-min2:
            system: kafka
            min_insync: 2
            shards:
              bids-0: [broker-4, broker-5]
      mentions: |
        1 2 | kafka-broker-api-versions.sh | 2
    # but comments in a file stay comments
    - run: import zoo.cfg
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: ZooKeeper, from zoo.cfg
        levels: [node]
        topology: [zk-1, zk-2, zk-3]
        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [zk-1, zk-2, zk-3]
        doubts:
          zookeeper-states:
            reading: state
            machines: [zk-1, zk-2, zk-3]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      mentions: |
        1 3 | 2181 1
      says: |
        text: no output shows which ZooKeeper machines are down
    # a single line of JSON below another line, and the outputs of several hosts
    - run: import one-line.txt
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: etcd, from one-line.txt
        levels: [member]
        topology: [e1, e2]
        services:
          etcd:
            system: etcd
            replicas: [e1, e2]
        doubts:
          etcd-states:
            reading: state
            machines: [e1, e2]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        1 2 | 2
    - run: import hosts.txt
      exit: 0
      facts: |
        faultline: 1
        title: CSV, from hosts.txt
        levels: [rack, node]
        topology:
          r1: [b1]
        services:
          groups:
            shards:
              orders: [b1]
      mentions: |
        1 1

- name: import-prompts
  why: prompts with times, arrows and lines, and without a sign
  fixture: import-prompts
  steps:
    - run: import time.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Consul, from time.txt
        levels: [dc, node]
        topology:
          paris: [reg-0, reg-1, reg-2]
        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [reg-0, reg-1, reg-2]
        scenarios:
          as-found:
            - kill reg-2
      mentions: |
        1 3 | reg-2 as-found 5
    - run: import unsigned.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Consul, from unsigned.txt
        levels: [dc, node]
        topology:
          paris: [reg-0, reg-1, reg-2]
        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [reg-0, reg-1, reg-2]
        scenarios:
          as-found:
            - kill reg-2
      mentions: |
        1 3 | reg-2 as-found 5
    - run: import lines.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Consul, from lines.txt
        levels: [dc, node]
        topology:
          paris: [reg-0, reg-1, reg-2]
        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [reg-0, reg-1, reg-2]
        scenarios:
          as-found:
            - kill reg-2
      mentions: |
        1 3 | reg-2 as-found 6
    - run: import arrow.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Consul, from arrow.txt
        levels: [dc, node]
        topology:
          paris: [reg-0, reg-1, reg-2]
        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [reg-0, reg-1, reg-2]
        scenarios:
          as-found:
            - kill reg-2
      mentions: |
        1 3 | reg-2 as-found 5
