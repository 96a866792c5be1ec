# Members are told apart by ID, or else by address. Evidence against damage counts.

- name: identity-mysql-members-on-one-host
  why: MEMBER_ID is the key of replication_group_members (MySQL manual). Without db3, two of four members are left.
  files:
    members.txt: |
      CHANNEL_NAME	MEMBER_ID	MEMBER_HOST	MEMBER_PORT	MEMBER_STATE	MEMBER_ROLE
      group_replication_applier	11111111-f3f3-11e8-adff-080027337931	db1	3306	ONLINE	PRIMARY
      group_replication_applier	22222222-f3f3-11e8-adff-080027337932	db2	3306	ONLINE	SECONDARY
      group_replication_applier	33333333-f3f3-11e8-adff-080027337933	db3	3306	ONLINE	SECONDARY
      group_replication_applier	44444444-f3f3-11e8-adff-080027337934	db3	3306	ONLINE	SECONDARY
  steps:
    - run: can members.txt drain db2 --format json
      exit: 0
    - run: can members.txt kill db3 --format json
      exit: 1
      json: {answer: 'no'}

- name: identity-mysql-member-with-two-hosts
  why: The last two rows are one member, so the group has three, and can't lose two.
  files:
    members.txt: |
      CHANNEL_NAME	MEMBER_ID	MEMBER_HOST	MEMBER_PORT	MEMBER_STATE	MEMBER_ROLE
      group_replication_applier	11111111-f3f3-11e8-adff-080027337931	db1	3306	ONLINE	PRIMARY
      group_replication_applier	22222222-f3f3-11e8-adff-080027337932	db2	3306	ONLINE	SECONDARY
      group_replication_applier	33333333-f3f3-11e8-adff-080027337933	db3	3306	ONLINE	SECONDARY
      group_replication_applier	33333333-f3f3-11e8-adff-080027337933	db3-new	3306	ONLINE	SECONDARY
  steps:
    - run: whatif members.txt kill db3-new --format json
      groups: [{service: mysql, name: mysql, replicas: 3, live: 2}]

- name: identity-galera-members-with-one-name
  why: wsrep_node_name needn't be unique, and cluster_uuid is the same in all rows.
  files:
    members.txt: |
      node_uuid	cluster_uuid	node_name	node_incoming_address
      11111111-aaaa	cccccccc-aaaa	g1	10.0.0.1:3306
      22222222-aaaa	cccccccc-aaaa	g2	10.0.0.2:3306
      33333333-aaaa	cccccccc-aaaa	g3	10.0.0.3:3306
      44444444-aaaa	cccccccc-aaaa	g3	10.0.0.3:3306
    hosts.txt: |
      node_uuid	cluster_uuid	node_name	node_incoming_address
      11111111-aaaa	cccccccc-aaaa	g1	10.0.0.1:3306
      22222222-aaaa	cccccccc-aaaa	g2	10.0.0.2:3306
      33333333-aaaa	cccccccc-aaaa	g3	10.0.0.3:3306
      44444444-aaaa	cccccccc-aaaa	g3	10.0.0.4:3306
    racks.csv: "node,rack\n10.0.0.1,r1\n10.0.0.2,r2\n10.0.0.3,r3\n10.0.0.4,r4\n"
  steps:
    - run: whatif members.txt kill g3 --format json
      groups: [{service: galera, name: galera, replicas: 4, live: 2, writes: 'no'}]
    - run: import hosts.txt
      exit: 0
      text: [1 member has the name of one at another address]
    - run: import hosts.txt --topology racks.csv
      exit: 0
      text: [members on different hosts are called g3]

- name: identity-elasticsearch-nodes-with-one-name
  why: Elasticsearch names a node after its host by default, so two nodes on a host have one name.
  files:
    shards.txt: |
      index shard prirep state   ip       id                     node
      logs  0     p      STARTED 10.0.0.1 aaaaaaaaaaaaaaaaaaaaaa es1
      logs  0     r      STARTED 10.0.0.1 bbbbbbbbbbbbbbbbbbbbbb es1
    nodes.txt: |
      id   ip       node.role master name
      aaaa 10.0.0.1 dim       -      es1
      bbbb 10.0.0.1 dim       -      es1
      cccc 10.0.0.2 dim       *      es2
  steps:
    - run: whatif shards.txt nodes.txt kill es1 --format json
      groups:
        - {service: shards, name: logs-0, replicas: 2, live: 0}
        - {service: masters, name: masters, replicas: 3, live: 1}

- name: identity-consul-peers-with-one-name
  why: Raft counts votes by ID.
  files:
    peers.txt: |
      Node  ID    Address        State     Voter  RaftProtocol
      c1    id-1  10.0.0.1:8300  leader    true   3
      c2    id-2  10.0.0.2:8300  follower  true   3
      c3    id-3  10.0.0.3:8300  follower  true   3
      c3    id-4  10.0.0.3:8310  follower  true   3
  run: whatif peers.txt kill c3 --format json
  groups: [{service: consul, name: consul, replicas: 4, live: 2, writes: 'no'}]

- name: whole-line-beside-a-longer-one
  why: The line of payments has 120 columns. A longer line shows that the screen was wider, but only if the same command printed it.
  files:
    payments.txt: |
      Topic: payments-events-v1       TopicId: AAAAAAAAAAAAAAAAAAAAAw PartitionCount: 1       ReplicationFactor: 3    Configs:
              Topic: payments-events-v1       Partition: 0    Leader: 1       Replicas: 1,2,3 Isr: 1,2,3
    audit.txt: |
      Topic: audit    TopicId: AAAAAAAAAAAAAAAAAAAAAw PartitionCount: 1       ReplicationFactor: 3    Configs: cleanup.policy=compact,segment.bytes=104857600,retention.ms=604800000
              Topic: audit    Partition: 0    Leader: 1       Replicas: 1,2,3 Isr: 1,2,3
  steps:
    - shell: |
        cat payments.txt audit.txt > both.txt
        (cat payments.txt; echo 'kafka-topics.sh --describe --topic audit'; cat audit.txt) > two.txt
    - run: can both.txt drain broker-2
      exit: 0
    - run: can payments.txt drain broker-2
      exit: 1
      text: [is cut short]
    - run: can two.txt drain broker-2
      exit: 1
      text: [is cut short]

- name: whole-last-lines-without-a-break
  why: Each ends in a word that begins a longer one above it, which is about something else.
  files:
    zoo.cfg: "server.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888\ndataLogDir=/var/zk/log\ndataDir=/var/zk"
    kcat.txt: |-
      Metadata for all topics (from broker 1: k1:9092/1):
       1 brokers:
        broker 1 at k1:9092
       2 topics:
        topic "a" with 1 partitions:
          partition 0, leader 1, replicas: 1, isrs: 1
        topic "b" with 0 partitions: Broker: Unknown topic or partition
  steps:
    - run: import zoo.cfg
      exit: 0
      text: [zk3]
      not_text: [middle of a line]
    - run: import kcat.txt
      exit: 0
      text: [broker-1]
      not_text: [middle of a line]

- name: leaderless-partition-shows-no-minimum
  why: "Kafka's TopicCommand prints a partition as under the minimum if it has no leader, whatever min.insync.replicas is."
  files:
    none.txt: "$ kafka-topics.sh --describe --under-min-isr-partitions\n\tTopic: pay\tPartition: 0\tLeader: none\tReplicas: 1,2,3\tIsr: 1\n"
    led.txt: "$ kafka-topics.sh --describe --under-min-isr-partitions\n\tTopic: pay\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1\n"
  steps:
    - run: import none.txt
      exit: 0
      text: [kafka-min-insync]
      not_text: ['kafka-min\d']
    - run: import led.txt
      exit: 0
      text: [kafka-min2]

- name: clusterset-is-one-service
  why: >-
    A replica cluster accepts no writes, and an administrator promotes it (MySQL Shell manual, MySQL InnoDB ClusterSet). One
    that doesn't replicate is no current copy.
  files:
    set.json: |
      {"domainName": "shop", "primaryCluster": "main", "clusters": {
        "backup": {"clusterRole": "REPLICA", "globalStatus": "OK", "status": "OK", "topology": {
          "w1:3306": {"address": "w1:3306", "memberRole": "PRIMARY", "mode": "R/O", "status": "ONLINE"},
          "w2:3306": {"address": "w2:3306", "memberRole": "SECONDARY", "mode": "R/O", "status": "ONLINE"},
          "w3:3306": {"address": "w3:3306", "memberRole": "SECONDARY", "mode": "R/O", "status": "ONLINE"}}},
        "main": {"clusterRole": "PRIMARY", "globalStatus": "OK", "status": "OK", "topology": {
          "e1:3306": {"address": "e1:3306", "memberRole": "PRIMARY", "mode": "R/W", "status": "ONLINE"},
          "e2:3306": {"address": "e2:3306", "memberRole": "SECONDARY", "mode": "R/O", "status": "ONLINE"},
          "e3:3306": {"address": "e3:3306", "memberRole": "SECONDARY", "mode": "R/O", "status": "ONLINE"}}}}}
  steps:
    - run: whatif set.json kill e1 e2 e3 --format json
      groups: [{service: shop, name: shop, replicas: 6, live: 3, writes: 'no', data: stale}]
    - run: whatif set.json kill e1 e2 e3 then promote shop --format json
      groups: [{service: shop, name: shop, writes: 'yes'}]
    - run: can set.json kill e2 e3
      exit: 1
    - shell: |
        sed '/"backup"/s/"globalStatus": "OK"/"globalStatus": "OK_NOT_REPLICATING"/' set.json > behind.json
        sed 's/"PRIMARY", "globalStatus": "OK"/"PRIMARY", "globalStatus": "INVALIDATED"/' set.json > none.json
    - run: import behind.json
      exit: 0
      text: ['as-found:(?s:.*)w1']
    - run: whatif none.json kill w3 --format json
      groups: [{service: shop, name: shop, writes: 'no'}]

- name: identity-former-peers-without-ids
  why: A list without the column ID has the IDs under Node, but "(unknown)" is none. Two of five votes are gone.
  files:
    peers.txt: |
      Node       Address        State     Voter
      v1         10.0.0.1:8201  leader    true
      v2         10.0.0.2:8201  follower  true
      v3         10.0.0.3:8201  follower  true
      (unknown)  10.0.0.4:8201  follower  true
      (unknown)  10.0.0.5:8201  follower  true
  run: whatif peers.txt kill v3 --format json
  groups: [{service: vault, name: vault, replicas: 5, live: 2, writes: 'no'}]

- name: only-a-line-from-the-same-screen-shows-its-width
  why: >-
    The line of payments has 120 columns. A longer line counts wherever the same command printed it, but not if it has tabs,
    which no screen has, or if it is the next command.
  shell: |
    topic() { # NAME CONFIGS
      printf 'Topic: %-24s TopicId: AAAAAAAAAAAAAAAAAAAAAw PartitionCount: 1       ReplicationFactor: 3    Configs:%s\n' "$1" "$2"
      printf '        Topic: %-24s Partition: 0    Leader: 1       Replicas: 1,2,3 Isr: 1,2,3\n' "$1"
    }
    payments() { topic payments ''; }
    audit() { topic audit ' cleanup.policy=compact,segment.bytes=104857600'; }
    next_command() { echo "kafka-topics.sh --describe --bootstrap-server $(seq -s, -f 'kafka-%g.example.net:9092' 5)"; }
    clipped() { # COMMAND...
      for print in "$@"; do $print; done >topics.txt
      run 0 import topics.txt
      says broker-3
      grep -q 'is cut short' "$out"
    }
    audit_with_tabs() { audit | sed 's/  *\([A-Z]\)/\t\1/g'; }
    clipped payments next_command audit
    clipped audit next_command payments
    clipped payments audit_with_tabs
    not clipped audit payments
    not clipped payments audit next_command

- name: filter-of-partitions-shows-the-least-minimum
  why: >-
    A partition is under the minimum with fewer replicas in sync, and at it with as many. Without a leader, Isr keeps its last
    member whatever the minimum is. The topic's own line knows better.
  shell: |
    partition() { printf '\tTopic: pay\tPartition: %s\tLeader: %s\tReplicas: 1,2,3\tIsr: %s\n' "$@"; }
    imported() { # OPTION, and the output on stdin
      (echo "$ kafka-topics.sh --describe $1" && cat) >topics.txt
      run 0 import topics.txt
    }
    partition 0 1 1 | imported --at-min-isr-partitions
    says kafka-min1
    partition 0 none 1,2 | imported --at-min-isr-partitions
    says kafka-min2
    partition 0 none 1 | imported --at-min-isr-partitions
    says kafka-min-insync
    lacks 'kafka-min[0-9]'
    partition 0 1 1,2 | imported --under-replicated-partitions
    says kafka-min-insync
    lacks 'kafka-min[0-9]'
    (partition 0 1 1,2 && partition 1 1 1) | imported --under-min-isr-partitions
    says kafka-min3
    (printf 'Topic: pay\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=3\n' && partition 0 1 1) |
      imported --under-min-isr-partitions
    says kafka-min3

- name: clusterset-judges-each-cluster
  why: >-
    Only the primary cluster accepts writes, if it has members and a quorum. A replica cluster is a current copy if it replicates
    and has a quorum itself. Either clusterRole or primaryCluster says which cluster is which.
  files:
    set.json: |
      {"domainName": "shop",
       "primaryCluster": "main",
       "clusters": {
        "backup": {"clusterRole": "REPLICA", "globalStatus": "OK", "status": "OK", "topology": {
          "w1:3306": {"address": "w1:3306", "memberRole": "PRIMARY", "mode": "R/O", "status": "ONLINE"}}},
        "main": {"clusterRole": "PRIMARY", "globalStatus": "OK", "status": "OK", "topology": {
          "e1:3306": {"address": "e1:3306", "memberRole": "PRIMARY", "mode": "R/W", "status": "ONLINE", "readReplicas": {
            "e2:3306": {"address": "e2:3306", "status": "ONLINE"}}}
        }}}}
  shell: |
    imported() { # SED_SCRIPT
      sed "$1" set.json >changed.json
      run 0 import changed.json
    }
    healthy() {
      imported "$1"
      says '- e1$'
      says 'at: w1, role: standby'
      lacks 'as-found\|doubts:\|without members\|not in sync'
    }
    healthy ''
    healthy /primaryCluster/d
    healthy 's/"clusterRole": "[A-Z]*",//'
    healthy '/"main": /s/"globalStatus": "OK"/"globalStatus": "UNKNOWN"/'
    imported '/primaryCluster/d; s/"clusterRole": "[A-Z]*",//'
    says "lacks the field 'clusterRole'"
    imported '/"backup"/s/"status": "OK"/"status": "NO_QUORUM"/'
    says '- stop shop w1$'
    imported '/w1:3306/s/ONLINE/RECOVERING/'
    says '- stop shop w1$'
    imported '/"main": /s/"status": "OK"/"status": "FENCED_WRITES"/'
    says '- stop shop$'
    imported '/e[12]:3306/d'
    says '1 cluster is listed without members'
    says '- stop shop$'
