- name: import-as-pasted
  why: outputs as people paste them, and what tools print when something is wrong
  fixture: import-as-pasted
  steps:
    - run: can can-drain-etcd-without-a-leader.txt drain 10.0.0.1
      exit: 1
      stdout: |
        no: 10.0.0.1 can't be drained. It is needed to end an outage.

          Service  Quorum         Then
          etcd     0 up, needs 2  DOWN

          behind:  10.0.0.1 is not in sync with etcd
                   10.0.0.2 is not in sync with etcd
                   10.0.0.3 is not in sync with etcd
          why:     2 replicas are out of sync or stopped, although the machines are up
                   etcd is failing already, and would lose another replica
          first:   wait until 10.0.0.2 and 10.0.0.3 have caught up
      stderr: |
        can-drain-etcd-without-a-leader.txt:1:1: warning[FL099] members that did not answer can be missing: add the output of 'etcdctl member list -w json'
          |
        1 | +-----------------------+------------------+---------+---------+-----------+------------+-----------+-----------...
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
    - run: can can-drain-galera-non-primary.txt drain 10.0.0.1
      exit: 1
      stdout: |
        no: 10.0.0.1 can't be drained. It is needed to end an outage.

          Service  Quorum         Then
          galera   0 up, needs 2  DOWN

          behind:  10.0.0.1 is not in sync with galera
                   10.0.0.2 is not in sync with galera
                   10.0.0.3 is not in sync with galera
          why:     2 replicas are out of sync or stopped, although the machines are up
                   galera is failing already, and would lose another replica
      stderr: |
        can-drain-galera-non-primary.txt:5:3: warning[FL099] the member that printed this has no quorum, and knows only a part of the cluster
          |
        5 | | wsrep_incoming_addresses  | 10.0.0.1:3306,10.0.0.2:3306,10.0.0.3:3306      |
          |   ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
    - run: import patroni-list-before-and-after-a-failover.txt
      exit: 1
      stderr: |
        patroni-list-before-and-after-a-failover.txt: Patroni, patronictl list: 2 shards, 3 machines
        patroni-list-before-and-after-a-failover.txt:10:1: error[FL095] the output of the same command is in here twice, from different times: 'pg-1' is down in only one of them
           |
        10 | + Cluster: shop (7000000000000000001) -----+----+-----------+
           | ^
           |
         2 | + Cluster: shop (7000000000000000001) -----+----+-----------+
           | - the earlier output
           = fix: keep only the output that shows the cluster as it is now
    - run: import consul-members-failed-and-back.txt
      exit: 1
      stderr: |
        consul-members-failed-and-back.txt: Consul, consul members: 2 shards, 3 machines
        consul-members-failed-and-back.txt:7:1: error[FL095] the output of the same command is in here twice, from different times: 'c-2' is down in only one of them
          |
        7 | Node  Address        Status  Type    Build   Protocol  DC   Partition  Segment
          | ^
          |
        2 | Node  Address        Status  Type    Build   Protocol  DC   Partition  Segment
          | - the earlier output
          = fix: keep only the output that shows the cluster as it is now
    - run: can patroni-standby-far-behind.txt drain pg-1
      exit: 1
      stdout: |
        no: pg-1 can't be drained. shop would stop.

          Service  Quorum        Then
          shop     primary down  DOWN

          behind:   pg-2 lacks 61675 MB of shop
          why:      1 replica is out of sync or stopped, although the machine is up
          first:    wait until pg-2 has caught up
          instead:  pg-2 can be drained
    - run: import cockroach-stores-are-no-nodes-ranges.txt cockroach-stores-are-no-nodes-nodes.txt
      exit: 1
      stderr: |
        cockroach-stores-are-no-nodes-ranges.txt: CockroachDB, SHOW RANGES: 3 shards, 6 machines
        cockroach-stores-are-no-nodes-nodes.txt: CockroachDB, cockroach node status: no more machines
        cockroach-stores-are-no-nodes-ranges.txt:3:76: error[FL091] the replicas are stores, and nothing says which node has store 1: also import the output of 'SELECT node_id, store_id, capacity, available, used FROM crdb_internal.kv_store_status'
          |
        3 | ...  101 |            1 | zone=a                | {1,3,5}  | {"zone=a","zone=b","zone=c"}
          |                                                    ^
    - run: import repmgr-table-is-no-list-of-places.txt
      exit: 0
      stdout: |
        # faultline import repmgr-table-is-no-list-of-places.txt
        faultline: 1
        title: CSV, from repmgr-table-is-no-list-of-places.txt
        levels: [location, node]

        topology:
          dc1: [pg01, pg02]
          dc2: [pg03]

        scenarios:
          as-found:                           # down at the time of the export
            - kill pg01

        doubts:                               # what the exports leave unknown; remove what you have resolved
          csv-columns:
            text: "columns that are not locations add no level: ID, Role, Upstream, Connection string"
            reading: none
      stderr: |
        repmgr-table-is-no-list-of-places.txt: CSV, a table: 3 machines
        note: pg01 was down when the export was made; scenario 'as-found' starts with it down (repmgr-table-is-no-list-of-places.txt:4)
        note: columns that are not locations add no level: ID, Role, Upstream, Connection string (repmgr-table-is-no-list-of-places.txt:2)
    - run: import ceph-osd-df-tree-as-text-df.txt ceph-osd-df-tree-as-text-pgs.json
      exit: 0
      stdout: |
        # faultline import ceph-osd-df-tree-as-text-df.txt ceph-osd-df-tree-as-text-pgs.json
        faultline: 1
        title: Ceph, from ceph-osd-df-tree-as-text-df.txt and ceph-osd-df-tree-as-text-pgs.json
        levels: [rack, host, osd]

        topology:
          r1:
            store-1: [osd.0]
          r2:
            store-2: [osd.1]

        services:                             # no default requirement: no level has three domains
          pool-1:
            system: ceph
            shards:
              "1.0": [osd.0, osd.1]

        domains:                              # disks at the time of the export
          osd: {capacity: 1.1TB}
          osd.0: {used: 487MB}
          osd.1: {used: 487MB}
      stderr: |
        ceph-osd-df-tree-as-text-df.txt: Ceph, ceph osd df: 2 machines
        ceph-osd-df-tree-as-text-pgs.json: Ceph, ceph pg dump: 1 shard, no machines
    - run: can can-drain-a-host-by-its-printed-name.json drain mongo-b.shop.lan
      exit: 0
      stdout: |
        yes: mongo-b can be drained. rs0 would have no spare.

          Service  Quorum         Then
          rs0      2 up, needs 2  no spare

          keep up:  mongo-a and mongo-c
    - run: import csv-operational-status-down.csv
      exit: 0
      stdout: |
        # faultline import csv-operational-status-down.csv
        faultline: 1
        title: CSV, from csv-operational-status-down.csv
        levels: [rack, node]

        topology:
          hel-08: [s65]
          hel-09: [s11, s25]

        scenarios:
          as-found:                           # down at the time of the export
            - kill s25

        doubts:                               # what the exports leave unknown; remove what you have resolved
          csv-columns:
            text: "columns that are not locations add no level: role, mgmt-ip4, rackunit"
            reading: none
      stderr: |
        csv-operational-status-down.csv: CSV, a table: 3 machines
        note: s25 was down when the export was made; scenario 'as-found' starts with it down (csv-operational-status-down.csv:3)
        note: columns that are not locations add no level: role, mgmt-ip4, rackunit (csv-operational-status-down.csv:1)
    - run: import es-shards-below-a-request-without-headings.txt
      exit: 0
      stdout: |
        # faultline import es-shards-below-a-request-without-headings.txt
        faultline: 1
        title: Elasticsearch, from es-shards-below-a-request-without-headings.txt
        levels: [node]

        topology: [es-1, es-2, es-3]

        services:
          shards:
            system: elasticsearch
            survive: {writes: [node], reads: [node]} # default requirement
            shards:
              orders-0: [es-1, es-2]
              orders-1: [es-2, es-3]
      stderr: |
        es-shards-below-a-request-without-headings.txt: Elasticsearch, _cat/shards: 2 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
    - run: import mysql-members-above-another-table.txt
      exit: 0
      stdout: |
        # faultline import mysql-members-above-another-table.txt
        faultline: 1
        title: MySQL Group Replication, from mysql-members-above-another-table.txt
        levels: [node]

        topology: [mgr1, mgr2, mgr3]

        services:
          mysql:
            system: mysql-group-replication
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [mgr2, mgr1, mgr3]
      stderr: |
        mysql-members-above-another-table.txt: MySQL Group Replication, replication_group_members: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
    - run: import mysql-members-with-chosen-columns.txt
      exit: 0
      stdout: |
        # faultline import mysql-members-with-chosen-columns.txt
        faultline: 1
        title: MySQL Group Replication, from mysql-members-with-chosen-columns.txt
        levels: [node]

        topology: [mgr1, mgr2, mgr3]

        services:
          mysql:
            system: mysql-group-replication
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [mgr2, mgr1, mgr3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          mysql-states:
            text: no output shows which MySQL Group Replication machines are down
            reading: state
            machines: [mgr1, mgr2, mgr3]
            run: SELECT * FROM performance_schema.replication_group_members
      stderr: |
        mysql-members-with-chosen-columns.txt: MySQL Group Replication, replication_group_members: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of MySQL Group Replication that were down can count as up; this shows their states: SELECT * FROM performance_schema.replication_group_members (mysql-members-with-chosen-columns.txt:2)
    - run: import consul-members-after-grep.txt
      exit: 0
      stdout: |
        # faultline import consul-members-after-grep.txt
        faultline: 1
        title: Consul, from consul-members-after-grep.txt
        levels: [dc, node]

        topology:
          dc1: [c-1, c-2, c-3]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [c-1, c-2, c-3]
      stderr: |
        consul-members-after-grep.txt: Consul, consul members: 1 shard, 3 machines
    - run: import nodetool-behind-a-logger.log
      exit: 0
      stdout: |
        # faultline import nodetool-behind-a-logger.log
        faultline: 1
        title: Cassandra, from nodetool-behind-a-logger.log
        levels: [dc, rack, node]

        topology:
          dc1:
            r1: [10.0.0.1]
            r2: [10.0.0.2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.0.0.1
      stderr: |
        nodetool-behind-a-logger.log: Cassandra, nodetool status: 2 machines
        note: 10.0.0.1 was down when the export was made; scenario 'as-found' starts with it down (nodetool-behind-a-logger.log:6)
    - run: import redis-cluster-failed-master-stays-on-the-map.txt
      exit: 0
      stdout: |
        # faultline import redis-cluster-failed-master-stays-on-the-map.txt
        faultline: 1
        title: Redis, from redis-cluster-failed-master-stays-on-the-map.txt
        levels: [node]

        topology: [127.0.0.11, 127.0.0.12, 127.0.0.13, 127.0.0.14, 127.0.0.15, 127.0.0.16]

        services:
          masters:
            system: redis-cluster-masters
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - 127.0.0.11
              - 127.0.0.13
              - 127.0.0.16
              - {at: 127.0.0.14, role: standby}
              - {at: 127.0.0.15, role: standby}
          shards:
            system: redis-cluster
            needs: {masters: down}
            survive: {writes: [node], reads: [node], min_replicas: 2} # default requirement
            shards:
              slots-0-5460:
                - 127.0.0.11
                - {at: 127.0.0.15, role: standby}
              slots-5461-10922: [127.0.0.16]
              slots-10923-16383:
                - 127.0.0.13
                - {at: 127.0.0.14, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - kill 127.0.0.12
      stderr: |
        redis-cluster-failed-master-stays-on-the-map.txt: Redis, CLUSTER NODES: 4 shards, 6 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 127.0.0.12 was down when the export was made; scenario 'as-found' starts with it down (redis-cluster-failed-master-stays-on-the-map.txt:2)
    - run: import redis-cluster-asks-for-a-password.txt
      exit: 1
      stderr: |
        redis-cluster-asks-for-a-password.txt:1:1: error[FL090] redis-cli needs a password: set REDISCLI_AUTH, which isn't shown to other users, and run it again
          |
        1 | NOAUTH Authentication required.
          | ^
    - run: import zookeeper-conf-is-not-allowed.txt
      exit: 1
      stderr: |
        zookeeper-conf-is-not-allowed.txt:1:1: error[FL090] ZooKeeper refuses this command: 'zkCli.sh -server HOST:2181 config' needs no setting; or add the command to 4lw.commands.whitelist in zoo.cfg
          |
        1 | conf is not executed because it is not in the whitelist.
          | ^
    - run: import galera-with-its-configured-addresses-members.txt galera-with-its-configured-addresses-status.txt galera-with-its-configured-addresses-variables.txt
      exit: 0
      stdout: |
        # faultline import galera-with-its-configured-addresses-members.txt galera-with-its-configured-addresses-status.txt galera-with-its-configured-addresses-variables.txt
        faultline: 1
        title: Galera, from galera-with-its-configured-addresses-members.txt, galera-with-its-configured-addresses-status.txt and galera-with-its-configured-addresses-variables.txt
        levels: [node]

        topology: [127.0.0.13, n1, n2]

        services:
          galera:
            system: galera
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [n1, n2, 127.0.0.13]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 127.0.0.13

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-127.0.0.13:
            text: only wsrep_cluster_address has 127.0.0.13
            reading: state
            machines: [127.0.0.13]
            run: mariadb -e 'SELECT node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
      stderr: |
        galera-with-its-configured-addresses-members.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 2 machines
        galera-with-its-configured-addresses-status.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, 2 machines
        galera-with-its-configured-addresses-variables.txt: Galera, SHOW VARIABLES LIKE 'wsrep_cluster_address': no more machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 127.0.0.13 was down when the export was made; scenario 'as-found' starts with it down (galera-with-its-configured-addresses-variables.txt:2)
    - run: import etcdctl-endpoints-set-twice.json
      exit: 1
      stderr: |
        etcdctl-endpoints-set-twice.json:1:1: error[FL090] etcdctl refuses an option and the environment variable for the same thing: run 'unset ETCDCTL_ENDPOINTS', or omit --endpoints
          |
        1 | 2026-12-22 02:22:52.722265 C | pkg/flags: conflicting environment variable "ETCDCTL_ENDPOINTS" is shadowed by co...
          | ^
    - run: import nats-streams-with-their-servers-jsz-n1.json nats-streams-with-their-servers-jsz-n2.json nats-streams-with-their-servers-jsz-n3.json
      exit: 0
      stdout: |
        # faultline import nats-streams-with-their-servers-jsz-n1.json nats-streams-with-their-servers-jsz-n2.json nats-streams-with-their-servers-jsz-n3.json
        faultline: 1
        title: NATS JetStream, from nats-streams-with-their-servers-jsz-n1.json, nats-streams-with-their-servers-jsz-n2.json and nats-streams-with-their-servers-jsz-n3.json
        levels: [server]

        topology: [n1, n2, n3]

        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server], min_replicas: 2} # default requirement
            shards:
              mail: [n1]
              orders: [n1, n2, n3]
      stderr: |
        nats-streams-with-their-servers-jsz-n1.json: NATS JetStream, /jsz: 2 machines
        nats-streams-with-their-servers-jsz-n2.json: NATS JetStream, /jsz: 1 more machine
        nats-streams-with-their-servers-jsz-n3.json: NATS JetStream, /jsz: no more machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

- name: import-pasted
  why: 'outputs as people paste and save them: each file has two'
  fixture: import-pasted
  steps:
    - run: import session.txt
      exit: 0
      stdout: |
        # faultline import session.txt
        faultline: 1
        title: Kafka, from session.txt
        levels: [rack, broker]

        topology:
          hall-a: [broker-1]
          hall-b: [broker-2]

        services:                             # no default requirement: no level has three domains
          kafka-min1:                         # topics with min.insync.replicas=1
            system: kafka
            min_insync: 1
            shards:
              carts-0: [broker-1, broker-2]
              carts-1: [broker-2, broker-1]
      stderr: |
        session.txt: Kafka, kafka-topics --describe and kafka-broker-api-versions: 2 shards, 2 machines
    - run: import mail.txt
      exit: 0
      stdout: |
        # faultline import mail.txt
        faultline: 1
        title: Kafka, from mail.txt
        levels: [rack, broker]

        topology:
          hall-a: [broker-1]
          hall-b: [broker-2]

        services:                             # no default requirement: no level has three domains
          kafka-min1:                         # topics with min.insync.replicas=1
            system: kafka
            min_insync: 1
            shards:
              carts-0: [broker-1, broker-2]
              carts-1: [broker-2, broker-1]
      stderr: |
        mail.txt: Kafka, kafka-topics --describe and kafka-broker-api-versions: 2 shards, 2 machines
    - run: import ticket.md
      exit: 0
      stdout: |
        # faultline import ticket.md
        faultline: 1
        title: Kafka, from ticket.md
        levels: [rack, broker]

        topology:
          hall-a: [broker-1]
          hall-b: [broker-2]

        services:                             # no default requirement: no level has three domains
          kafka-min1:                         # topics with min.insync.replicas=1
            system: kafka
            min_insync: 1
            shards:
              carts-0: [broker-1, broker-2]
              carts-1: [broker-2, broker-1]
      stderr: |
        ticket.md: Kafka, kafka-topics --describe and kafka-broker-api-versions: 2 shards, 2 machines
    - run: import appended.txt
      exit: 0
      stdout: |
        # faultline import appended.txt
        faultline: 1
        title: Kafka, from appended.txt
        levels: [rack, broker]

        topology:
          hall-a: [broker-1]
          hall-b: [broker-2]

        services:                             # no default requirement: no level has three domains
          kafka-min1:                         # topics with min.insync.replicas=1
            system: kafka
            min_insync: 1
            shards:
              carts-0: [broker-1, broker-2]
              carts-1: [broker-2, broker-1]
      stderr: |
        appended.txt: Kafka, kafka-topics --describe and kafka-broker-api-versions: 2 shards, 2 machines
    - run: import --from kafka:brokers appended.txt
      exit: 0
      stdout: |
        # faultline import appended.txt --from kafka:brokers
        faultline: 1
        title: Kafka, from appended.txt
        levels: [rack, broker]

        topology:
          hall-a: [broker-1]
          hall-b: [broker-2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          exports-unread:
            text: a part of appended.txt can't be imported
            reading: more
            fix: replace it as the warning says, or remove it
      stderr: |
        appended.txt: Kafka, kafka-broker-api-versions: 2 machines
        warning: skipped the output of Kafka, kafka-topics --describe: only the kind that was asked for is read (appended.txt:1)
    - run: import word.txt
      exit: 0
      stdout: |
        # faultline import word.txt
        faultline: 1
        title: etcd, from word.txt
        levels: [member]

        topology: [etcd-1, "etcd-2”s twin"]

        services:                             # no default requirement: no level has three domains
          etcd:
            system: etcd
            replicas: [etcd-1, "etcd-2”s twin"]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-states:
            text: no output shows which etcd machines are down
            reading: state
            machines: [etcd-1, "etcd-2”s twin"]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        word.txt: etcd, etcdctl member list: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (word.txt:3)
    - run: import wrong.txt
      exit: 1
      stderr: |
        wrong.txt:6:15: error[FL091] there is no role 'boss'
          |
        6 | > carts-0, n1,boss
          |               ^~~~
    - run: import halls-16.csv
      exit: 0
      stdout: |
        # faultline import halls-16.csv
        faultline: 1
        title: CSV, from halls-16.csv
        levels: [az, node]

        topology:
          "Halle Sød": [b2]
          "Halle Süd": [b1]
      stderr: |
        halls-16.csv: CSV, a table: 2 machines
    - run: import halls.csv
      exit: 1
      stderr: |
        halls.csv:2:11: error[FL090] byte 0xfc is not UTF-8
          |
        2 | b1,Halle S\xfcd
          |           ^~~~
          = fix: convert the file: iconv -f WINDOWS-1252 -t UTF-8 halls.csv > halls-utf8.csv
    - run: import halls-dos.csv
      exit: 1
      stderr: |
        halls-dos.csv:2:11: error[FL090] byte 0x81 is not UTF-8
          |
        2 | b1,Halle S\x81d
          |           ^~~~
          = fix: convert the file: iconv -f CP850 -t UTF-8 halls-dos.csv > halls-dos-utf8.csv

- name: import-prefixed
  fixture: import-prefixed
  steps:
    # the names of containers, times, and signs before each line don't change the result
    - run: import compose.txt
      exit: 0
      stdout: |
        # faultline import compose.txt
        faultline: 1
        title: Kafka, from compose.txt
        levels: [broker]

        topology: [broker-4, broker-5, broker-6]

        services:
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]} # default requirement
            shards:
              bids-0: [broker-4, broker-5, broker-6]
              bids-1: [broker-5, broker-6, broker-4]
      stderr: |
        compose.txt: Kafka, kafka-topics --describe: 2 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
    - run: import review.diff
      exit: 0
      stdout: |
        # faultline import review.diff
        faultline: 1
        title: Kafka, from review.diff
        levels: [broker]

        topology: [broker-4, broker-5, broker-6]

        services:
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]} # default requirement
            shards:
              bids-0: [broker-4, broker-5, broker-6]
              bids-1: [broker-5, broker-6, broker-4]
      stderr: |
        review.diff: Kafka, kafka-topics --describe: 2 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
    - run: import list.md
      exit: 0
      stdout: |
        # faultline import list.md
        faultline: 1
        title: Kafka, from list.md
        levels: [broker]

        topology: [broker-4, broker-5]

        services:                             # no default requirement: no level has three domains
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            shards:
              bids-0: [broker-4, broker-5]
      stderr: |
        list.md: Kafka, kafka-topics --describe: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
    # but comments in a file stay comments
    - run: import zoo.cfg
      exit: 0
      stdout: |
        # faultline import zoo.cfg
        faultline: 1
        title: ZooKeeper, from zoo.cfg
        levels: [node]

        topology: [zk-1, zk-2, zk-3]

        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [zk-1, zk-2, zk-3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          zookeeper-states:
            text: no output shows which ZooKeeper machines are down
            reading: state
            machines: [zk-1, zk-2, zk-3]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      stderr: |
        zoo.cfg: ZooKeeper, zoo.cfg or conf: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of ZooKeeper that were down can count as up; this shows their states: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server (zoo.cfg:1)
    # a single line of JSON below another line, and the outputs of several hosts
    - run: import one-line.txt
      exit: 0
      stdout: |
        # faultline import one-line.txt
        faultline: 1
        title: etcd, from one-line.txt
        levels: [member]

        topology: [e1, e2]

        services:                             # no default requirement: no level has three domains
          etcd:
            system: etcd
            replicas: [e1, e2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          etcd-states:
            text: no output shows which etcd machines are down
            reading: state
            machines: [e1, e2]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        one-line.txt: etcd, etcdctl member list: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (one-line.txt:2)
    - run: import hosts.txt
      exit: 0
      stdout: |
        # faultline import hosts.txt
        faultline: 1
        title: CSV, from hosts.txt
        levels: [rack, node]

        topology:
          r1: [b1]

        services:                             # no default requirement: no level has three domains
          groups:
            shards:
              orders: [b1]
      stderr: |
        hosts.txt: CSV, a table: 1 shard, 1 machine

- name: import-prompts
  why: prompts with times, arrows and lines, and without a sign
  fixture: import-prompts
  steps:
    - run: import time.txt
      exit: 0
      stdout: |
        # faultline import time.txt
        faultline: 1
        title: Consul, from time.txt
        levels: [dc, node]

        topology:
          paris: [reg-0, reg-1, reg-2]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [reg-0, reg-1, reg-2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill reg-2
      stderr: |
        time.txt: Consul, consul members: 1 shard, 3 machines
        note: reg-2 was down when the export was made; scenario 'as-found' starts with it down (time.txt:5)
    - run: import unsigned.txt
      exit: 0
      stdout: |
        # faultline import unsigned.txt
        faultline: 1
        title: Consul, from unsigned.txt
        levels: [dc, node]

        topology:
          paris: [reg-0, reg-1, reg-2]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [reg-0, reg-1, reg-2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill reg-2
      stderr: |
        unsigned.txt: Consul, consul members: 1 shard, 3 machines
        note: reg-2 was down when the export was made; scenario 'as-found' starts with it down (unsigned.txt:5)
    - run: import lines.txt
      exit: 0
      stdout: |
        # faultline import lines.txt
        faultline: 1
        title: Consul, from lines.txt
        levels: [dc, node]

        topology:
          paris: [reg-0, reg-1, reg-2]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [reg-0, reg-1, reg-2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill reg-2
      stderr: |
        lines.txt: Consul, consul members: 1 shard, 3 machines
        note: reg-2 was down when the export was made; scenario 'as-found' starts with it down (lines.txt:6)
    - run: import arrow.txt
      exit: 0
      stdout: |
        # faultline import arrow.txt
        faultline: 1
        title: Consul, from arrow.txt
        levels: [dc, node]

        topology:
          paris: [reg-0, reg-1, reg-2]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [reg-0, reg-1, reg-2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill reg-2
      stderr: |
        arrow.txt: Consul, consul members: 1 shard, 3 machines
        note: reg-2 was down when the export was made; scenario 'as-found' starts with it down (arrow.txt:5)
