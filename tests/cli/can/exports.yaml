- name: can-incomplete
  fixture: can-incomplete
  steps:
    # a member that isn't ready, one on no node, systems that pods don't show, and a Deployment with a volume
    - run: import nodes.json pods.json
      exit: 0
      facts: |
        printed: note*4
        faultline: 1
        title: Kubernetes, from nodes.json and pods.json
        levels: [az, node]
        topology:
          a: [w1, w4]
          b: [w2, w5]
          c: [w3, w6]
          unknown: [etcd-2]
        services:
          etcd.shop:
            system: etcd
            survive: {writes: [az], reads: [az], data: [az]}
            replicas: [w1, w2, etcd-2]
          kafka.shop:
            system: load-balancer
            rebuild: 1
            ack: insync
            survive: {writes: [az], reads: [az]}
            replicas: [w2, w4]
          ledger.shop:
            system: load-balancer
            rebuild: 1
            ack: insync
            survive: {writes: [az], reads: [az]}
            replicas: [w3, w5]
          wiki.shop:
            system: load-balancer
            survive: {writes: [az], reads: [az], data: [az]}
            replicas: [w3, w6]
          zk.shop:
            system: zookeeper
            survive: {writes: [az], reads: [az], data: [az]}
            replicas: [w1, w2, w3]
        scenarios:
          as-found:
            - stop zk.shop w2
            - kill etcd-2
        doubts:
          kubernetes-skipped:
            reading: none
          kubernetes-leaders:
            reading: leader
            services: [etcd.shop, zk.shop]
          kubernetes-kafka.shop:
            reading: more
            machines: [w4, w2]
          kubernetes-ledger.shop:
            reading: more
            machines: [w5, w3]
          kubernetes-web.shop:
            reading: eviction
            machines: [w6, w6]
            spare: 1
          kubernetes-namespaces:
            reading: none
            run: kubectl get pods -A -o json
          kubernetes-no-budgets:
            reading: none
            run: kubectl get poddisruptionbudgets -A -o json
      mentions: |
        6 | 5 1 | etcd-2 unknown | etcd-2 as-found 7 | 1 12 as-found | 2 14 | unknown | 2 | 1 | shop
      says: |
        nodes.json: Kubernetes, kubectl get: 6 machines
        pods.json: Kubernetes, kubectl get: 5 shards, 1 machine
        note: 1 of 12 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 2 pods have no workload that keeps data, and are skipped (pods.json:14)
        # has many shards: 'faultline import --how kafka' shows how to import them
        # not known from its image: set the system
        text: 2 pods have no workload that keeps data, and are skipped
        text: pods don't show which member of a quorum leads
        text: pods don't show how kafka.shop replicates its data
        fix: "add its own exports: see 'faultline import --how kafka'"
        fix: add its disruption budget to the exports, or import the pods into a file and set the system of the service
        text: web.shop would lose all of its ready pods at once
        fix: "give web.shop a disruption budget with minAvailable: 1"
        text: all pods are in the namespace 'shop', so others can be missing
        text: the exports have no disruption budgets
    - run: can nodes.json pods.json drain w1
      exit: 1
      facts: |
        verdict: no
        now={down=/unknown/etcd-2 stopped=1 writes=0 reads=0 data=0 next={writes={groups=2 domain=/a/w1} reads={groups=2 domain=/a/w1}}}
            answer=no
        stops: service=etcd.shop name=etcd.shop harm=writes
        stops: service=zk.shop name=zk.shop harm=writes
        behind: domain=/b/w2 service=zk.shop
        doubts: id=kubernetes-leaders service=etcd.shop reading=leader
        doubts: id=kubernetes-kafka.shop reading=more
        doubts: id=kubernetes-ledger.shop reading=more
        doubts: id=kubernetes-web.shop reading=eviction
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
        doubts: id=unknown-az reading=location
      mentions: |
        etcd.shop 1 2 | zk.shop 1 2 | etcd-2 | w2 zk.shop | zk.shop 1
      says: |
        1 replica is out of sync or stopped, although the machine is up
    - run: can nodes.json pods.json drain w3
      exit: 1
      facts: |
        verdict: no
        now={down=/unknown/etcd-2 stopped=1 writes=0 reads=0 data=0 next={writes={groups=2 domain=/a/w1} reads={groups=2 domain=/a/w1}}}
            answer=no
        stops: service=zk.shop name=zk.shop harm=writes
        first: do=wait domain=/b/w2
        behind: domain=/b/w2 service=zk.shop
        doubts: id=kubernetes-leaders service=etcd.shop reading=leader
        doubts: id=kubernetes-kafka.shop reading=more
        doubts: id=kubernetes-ledger.shop reading=more
        doubts: id=kubernetes-web.shop reading=eviction
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
        doubts: id=unknown-az reading=location
      mentions: |
        zk.shop 1 2 | ledger.shop 1 1 | wiki.shop 1 2 | etcd-2 | w2 zk.shop | zk.shop 1 | w2
      says: |
        wait until w2 has caught up
    - run: can nodes.json pods.json drain w4
      exit: 1
      facts: |
        verdict: no
        now={down=/unknown/etcd-2 stopped=1 writes=0 reads=0 data=0 next={writes={groups=2 domain=/a/w1} reads={groups=2 domain=/a/w1}}}
            answer=unknown
        behind: domain=/b/w2 service=zk.shop
        doubts: id=kubernetes-kafka.shop reading=more decides=true
        doubts: id=kubernetes-leaders service=etcd.shop reading=leader
        doubts: id=kubernetes-ledger.shop reading=more
        doubts: id=kubernetes-web.shop reading=eviction
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
        doubts: id=unknown-az reading=location
      mentions: |
        kafka.shop 1 1 | etcd-2 | w2 zk.shop | unknown kafka.shop
    # only replicas of Deployments are there
    - run: can nodes.json pods.json drain w6 --assume kubernetes-web.shop
      exit: 0
      facts: |
        verdict: yes
        can=true allowed_stops=web.shop no_spare=1
            now={down=/unknown/etcd-2 stopped=1 writes=0 reads=0 data=0 next={writes={groups=2 domain=/a/w1} reads={groups=2 domain=/a/w1}}}
            next={domain=/a/w1 stops=2 loses=0} keep_up=/c/w3 drain={command="kubectl drain w6 --ignore-daemonsets"} answer=yes
        behind: domain=/b/w2 service=zk.shop
        doubts: id=kubernetes-leaders service=etcd.shop reading=leader
        doubts: id=kubernetes-kafka.shop reading=more
        doubts: id=kubernetes-ledger.shop reading=more
        doubts: id=kubernetes-web.shop reading=eviction assumed=true
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
        doubts: id=unknown-az reading=location
      mentions: |
        wiki.shop 1 2 | etcd-2 | w2 zk.shop | w6 | w3 | shop
      says: |
        yes: w6 can be drained. web.shop stops, as allowed.
        kubectl drain w6 --ignore-daemonsets
        it doesn't matter that web.shop would lose all of its ready pods at once (--assume kubernetes-web.shop)
    - run: can nodes.json pods.json drain w6 --assume kubernetes-web.shop --format json
      exit: 0
      facts: |
        can=true allowed_stops=web.shop no_spare=1
            now={down=/unknown/etcd-2 stopped=1 writes=0 reads=0 data=0 next={writes={groups=2 domain=/a/w1} reads={groups=2 domain=/a/w1}}}
            next={domain=/a/w1 stops=2 loses=0} keep_up=/c/w3 drain={command="kubectl drain w6 --ignore-daemonsets"} answer=yes
        behind: domain=/b/w2 service=zk.shop
        doubts: id=kubernetes-leaders service=etcd.shop reading=leader
        doubts: id=kubernetes-kafka.shop reading=more
        doubts: id=kubernetes-ledger.shop reading=more
        doubts: id=kubernetes-web.shop reading=eviction assumed=true
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
        doubts: id=unknown-az reading=location
    # a queue has lost a member whose node is up
    - run: can queues.json rabbits.json drain rabbit@b
      exit: 1
      facts: |
        verdict: no
        instead=/rabbit@c
            now={stopped=1 writes=0 reads=0 data=0 next={writes={groups=1 domain=/rabbit@a} reads={groups=1 domain=/rabbit@a}}} answer=no
        stops: service=queues name=orders harm=writes
        first: do=wait domain=/rabbit@c
        behind: domain=/rabbit@c service=queues
        doubts: id=rabbitmq-vhosts reading=none run="rabbitmqctl list_vhosts"
        doubts: id=rabbitmq-metadata reading=more run="rabbitmqctl list_feature_flags"
      mentions: |
        queues 1 2 | rabbit c queues | 1 | rabbit c | rabbit c
      says: |
        no: rabbit@b can't be drained. queues would stop.
    # an export without the states of members
    - run: can members.json drain n1
      exit: 1
      facts: |
        verdict: no
        printed: warning[FL099]
        answer=unknown
        doubts: id=etcd-states reading=state run="etcdctl endpoint status --cluster -w json" decides=true
      mentions: |
        etcd | etcd 2 2 | etcd | etcd
      says: |
        machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json
        no output shows which etcd machines are down
        if the others are down, etcd is failing already, and would lose another replica
        or, if you know better, add: --assume etcd-states
    - run: can members.json drain n1 --format json
      exit: 1
      facts: |
        printed: warning[FL099]
        answer=unknown
        doubts: id=etcd-states reading=state run="etcdctl endpoint status --cluster -w json" decides=true
      mentions: |
        etcd
    - run: can members.json drain n1 n2
      exit: 1
      facts: |
        verdict: no
        printed: warning[FL099]
        answer=no
        stops: service=etcd name=etcd harm=writes
        doubts: id=etcd-states reading=state run="etcdctl endpoint status --cluster -w json"
      mentions: |
        etcd | etcd 1 2
    - run: can drain n1 -- cat members.json
      exit: 3
      text: ['^no:']
      mentions: |
        2 2
      says: |
        machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json
        no output shows which etcd machines are down
        if the others are down, etcd is failing already, and would lose another replica
    # two OSDs are down, and no export says how many copies the pools need
    - run: can ../import-real-ceph-host-down/pgs.json drain osd.4
      exit: 1
      facts: |
        verdict: no
        printed: warning[FL099]
        settled=true answer=no
        stops: service=pool-2 name=2.0,2.4,2.5,2.6,2.f harm=writes
        first: do=move service=pool-2 name=2.0,2.4,2.5,2.6,2.f from=/osd.4 to=/osd.2
        advice: kind=change
          edits: do=move service=pool-2 shard=2.0 from=/osd.4 to=/osd.2 role=voter
          edits: do=move service=pool-2 shard=2.4 from=/osd.4 to=/osd.2 role=voter
          edits: do=move service=pool-2 shard=2.5 from=/osd.4 to=/osd.2 role=voter
          edits: do=move service=pool-2 shard=2.6 from=/osd.4 to=/osd.2 role=voter
          edits: do=move service=pool-2 shard=2.f from=/osd.4 to=/osd.2 role=voter
        doubts: id=ceph-pools reading=more run="ceph osd dump -f json"
        doubts: id=ceph-skipped reading=none
        doubts: id=ceph-link service=pool-2 reading=more
        doubts: id=ceph-monitors service=pool-2 reading=service run="ceph mon dump --format json"
      mentions: |
        pool-2 5 16 1 2 | pool-3 3 16 1 1 | pool-5 4 8 2 2 | 2.0 pool-2 osd.4 osd.2 | 2.4 pool-2 osd.4 osd.2 | 2.5 pool-2 osd.4 osd.2
        2.6 pool-2 osd.4 osd.2 | 2.f pool-2 osd.4 osd.2
      says: |
        how many copies a pool needs is a guess: add the output of 'ceph osd dump -f json'
    - run: can groups.json drain osd.1
      exit: 1
      facts: |
        verdict: no
        printed: warning[FL099]
        settled=true answer=unknown
        doubts: id=ceph-pools reading=more run="ceph osd dump -f json" decides=true
        doubts: id=ceph-link service=pool-1 reading=more
        doubts: id=ceph-monitors service=pool-1 reading=service run="ceph mon dump --format json"
      mentions: |
        pool-1 2 3 2
      says: |
        run: ceph osd dump -f json
        or, if you know better, add: --assume ceph-pools
    # tables without the column that has the states
    - run: can without-online.txt drain rabbit@a
      exit: 1
      facts: |
        verdict: no
        printed: warning[FL099]
        answer=unknown
        doubts: id=rabbitmq-states reading=state run="rabbitmqctl cluster_status --formatter json" decides=true
        doubts: id=rabbitmq-vhosts reading=none run="rabbitmqctl list_vhosts"
      mentions: |
        queues 2 2 | queues
      says: |
        machines of RabbitMQ that were down can count as up; this shows their states: rabbitmqctl cluster_status --formatter json
        no: can't tell whether rabbit@a can be drained.
        no output shows which RabbitMQ machines are down
        run: rabbitmqctl cluster_status --formatter json
        or, if you know better, add: --assume rabbitmq-states
    - run: can without-state.txt drain a
      exit: 1
      facts: |
        verdict: no
        printed: warning[FL099]
        settled=true answer=unknown
        doubts: id=elasticsearch-copies reading=more run="curl -s 'http://HOST:9200/_cat/shards?format=json'" decides=true
      mentions: |
        2 state | shards 2 1 | 9200 shards
      says: |
        2 replicas are listed without the column 'state', and may not be started yet
        without-state.txt doesn't show whether replicas are started
        run: curl -s 'http://HOST:9200/_cat/shards?format=json'
    # a controller has not fetched for hours
    - run: can silent-controller.txt drain controller-3002
      exit: 1
      facts: |
        verdict: no
        now={down=/controller-3003 writes=0 reads=0 data=0 next={writes={groups=1 domain=/controller-3001} reads={groups=1 domain=/controller-3001}}}
            answer=no
        stops: service=controllers name=controllers harm=writes
        first: do=heal domain=/controller-3003
        doubts: id=state-controller-3003 reading=state run="kafka-broker-api-versions.sh --bootstrap-server HOST:9092"
      mentions: |
        controllers 1 2 | controller-3003 | controller-3003
    # the configured members of Galera have no states
    - run: can ../import-galera/address.txt drain 10.9.0.1
      exit: 1
      facts: |
        verdict: no
        printed: warning[FL099]
        unasked=/10.9.0.1,/10.9.0.2,/10.9.0.9 answer=unknown
        doubts: id=galera-states reading=state run="SHOW STATUS LIKE 'wsrep%'" decides=true
      mentions: |
        galera 2 2 | galera
      says: |
        no output shows which Galera machines are down
        run: SHOW STATUS LIKE 'wsrep%'
        or, if you know better, add: --assume galera-states
    - run: can describe.json drain c2
      exit: 1
      facts: |
        verdict: no
        printed: warning[FL099]
        unasked=/c1,/c2,/c3 answer=unknown
        doubts: id=mysql-states reading=state run="SELECT * FROM performance_schema.replication_group_members" decides=true
      mentions: |
        cash 2 2 | cash
      says: |
        machines of MySQL Group Replication that were down can count as up; this shows their states: SELECT * FROM performance_schema.replication_group_members
        no output shows which MySQL Group Replication machines are down
        if the others are down, cash would stop
        run: SELECT * FROM performance_schema.replication_group_members
        or, if you know better, add: --assume mysql-states

- name: exports-keep-the-reminder
  why: The leader can only move if the controllers work, and no export shows them.
  files:
    topics.txt: |
      Topic: t	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: t	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3
  run: can topics.txt drain broker-1
  exit: 0
  text: ['assumes: +kafka-min2 keeps a majority of controllers\s+to check, run:\s+kafka-metadata-quorum']

- name: passed-unread-1
  why: >-
    A kOps cluster with two of three etcd members in one zone passes without a finding. It needs an error, or at least a
    note that it was not checked.
  yaml: |
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: demo.example.org}
    spec:
      etcdClusters:
      - name: main
        etcdMembers:
        - {name: one, instanceGroup: cp-one}
        - {name: two, instanceGroup: cp-two}
        - {name: three, instanceGroup: cp-three}
      subnets:
      - {name: net-a, zone: eu-north-1a, type: Private}
      - {name: net-b, zone: eu-north-1b, type: Private}
    ---
    apiVersion: kops.k8s.io/v1alpha2
    kind: InstanceGroup
    metadata: {name: cp-one}
    spec: {role: Master, minSize: 1, maxSize: 1, subnets: [net-a]}
    ---
    apiVersion: kops.k8s.io/v1alpha2
    kind: InstanceGroup
    metadata: {name: cp-two}
    spec: {role: Master, minSize: 1, maxSize: 1, subnets: [net-b]}
    ---
    apiVersion: kops.k8s.io/v1alpha2
    kind: InstanceGroup
    metadata: {name: cp-three}
    spec: {role: Master, minSize: 1, maxSize: 1, subnets: [net-a]}
  run: check -f json FILE
  exit: 0
  json: {summary: {errors: 0}}
  not_text: ['"diagnostics":\s*\[\s*\]']

- name: wrong-guess-1
  why: A Flux HelmRelease with an environment variable that begins with HEALTH_ is taken for the output of Ceph.
  yaml: |
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: badges}
    spec:
      values:
        replicaCount: 2
        env:
          HEALTH_LISTEN: "9000"
  run: check FILE
  exit: 0
  text: ['(?m)^passed:']
  not_text: ['(?i)\bceph\b']

- name: text-around-1
  why: >-
    A complete table of group members is refused because a line of a benchmark before it begins with a bracket and is
    taken for JSON.
  files:
    paste.txt: |
      $ ./load-test
      [ 10s ] clients: 2 rate: 310.5

      $ mysql -e "SELECT * FROM performance_schema.replication_group_members"
      +-------------+-------------+--------------+-------------+
      | MEMBER_HOST | MEMBER_PORT | MEMBER_STATE | MEMBER_ROLE |
      +-------------+-------------+--------------+-------------+
      | db-a        |        3306 | ONLINE       | PRIMARY     |
      | db-b        |        3306 | ONLINE       | SECONDARY   |
      | db-c        |        3306 | ONLINE       | SECONDARY   |
      +-------------+-------------+--------------+-------------+
  run: import paste.txt
  exit: 0
  text: [db-c]

- name: options-dropped-1
  why: The options after -- choose the cluster. They must reach kubectl, as with connect, and not be dropped.
  run: can drain w1 --connect kubernetes --dry-run -- --context prod
  exit: 0
  text: ['kubectl .*--context prod']

- name: optional-command-fails-1
  why: >-
    The question for the controllers times out, as it does when they have no leader. That is no sign of ZooKeeper, so the
    result is uncertain.
  files:
    t: |
      Topic: db	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: db	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3
    b: |
      k1:9092 (id: 1 rack: az1) -> (
      	Produce(0): 0 to 13 [usable: 13]
      )
      k2:9092 (id: 2 rack: az2) -> (
      	Produce(0): 0 to 13 [usable: 13]
      )
      k3:9092 (id: 3 rack: az3) -> (
      	Produce(0): 0 to 13 [usable: 13]
      )
    mock.sh: |
      case $1 in *topics*) cat t;; *versions*) cat b;; *) echo "org.apache.kafka.common.errors.TimeoutException: Call(callName=describeMetadataQuorum) timed out" >&2; exit 1;; esac
  run: connect kafka k1 --via 'sh mock.sh' --once
  exit: 3
  text: ['(?m)^failed:']

- name: up-beats-down-1
  why: One status says that n3 doesn't answer, an older one beside it that it does. If n3 is down, draining n1 ends the quorum.
  files:
    members.json: |
      {"header":{"cluster_id":7,"member_id":1,"raft_term":2},"members":[{"ID":1,"name":"n1",
        "peerURLs":["http://10.0.0.1:2380"],"clientURLs":["http://10.0.0.1:2379"]},{"ID":2,"name":"n2",
        "peerURLs":["http://10.0.0.2:2380"],"clientURLs":["http://10.0.0.2:2379"]},{"ID":3,"name":"n3",
        "peerURLs":["http://10.0.0.3:2380"],"clientURLs":["http://10.0.0.3:2379"]}]}
    status.json: |
      Failed to get the status of endpoint http://10.0.0.3:2379 (context deadline exceeded)
      [{"Endpoint":"http://10.0.0.1:2379","Status":{"header":{"cluster_id":7,"member_id":1,"revision":1,"raft_term":2},"version":"3.5.0","dbSize":1,"leader":2,"raftIndex":900000,"raftTerm":2}},{"Endpoint":"http://10.0.0.2:2379","Status":{"header":{"cluster_id":7,"member_id":2,"revision":1,"raft_term":2},"version":"3.5.0","dbSize":1,"leader":2,"raftIndex":900000,"raftTerm":2}}]
    status-old.json: |
      [{"Endpoint":"http://10.0.0.1:2379","Status":{"header":{"cluster_id":7,"member_id":1,"revision":1,
        "raft_term":2},"version":"3.5.0","dbSize":1,"leader":2,"raftIndex":900000,"raftTerm":2}},
        {"Endpoint":"http://10.0.0.2:2379","Status":{"header":{"cluster_id":7,"member_id":2,"revision":1,
        "raft_term":2},"version":"3.5.0","dbSize":1,"leader":2,"raftIndex":900000,"raftTerm":2}},
        {"Endpoint":"http://10.0.0.3:2379","Status":{"header":{"cluster_id":7,"member_id":3,"revision":1,
        "raft_term":2},"version":"3.5.0","dbSize":1,"leader":2,"raftIndex":900000,"raftTerm":2}}]
  run: can members.json status.json status-old.json drain n1
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: short-peers-1
  why: The list of peers ends after its first row. c1 is a live server in the members, and c3 has failed, so c1 is needed.
  files:
    peers.txt: |
      Node  ID                                    Address        State     Voter  RaftProtocol
      c2    e304b9da-1894-c586-471e-ab83e439b322  10.0.0.2:8300  leader    true   3
    members.txt: |
      Node  Address        Status  Type    Build   Protocol  DC   Partition  Segment
      c1    10.0.0.1:8301  alive   server  1.21.0  2         dc1  default    <all>
      c2    10.0.0.2:8301  alive   server  1.21.0  2         dc1  default    <all>
      c3    10.0.0.3:8301  failed  server  1.21.0  2         dc1  default    <all>
  run: can peers.txt members.txt drain c1
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: voter-behind-1
  why: >-
    Controller 3 fetches, but has never caught up. Without 2, nothing is committed until it has. Strimzi's
    KafkaQuorumCheck refuses this restart.
  files:
    topics.txt: |
      Topic: db	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: db	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3
    brokers.txt: |
      k1:9092 (id: 1 rack: az1) -> (
      	Produce(0): 0 to 13 [usable: 13]
      )
      k2:9092 (id: 2 rack: az2) -> (
      	Produce(0): 0 to 13 [usable: 13]
      )
      k3:9092 (id: 3 rack: az3) -> (
      	Produce(0): 0 to 13 [usable: 13]
      )
    quorum.txt: |
      NodeId	DirectoryId	LogEndOffset	Lag	LastFetchTimestamp	LastCaughtUpTimestamp	Status
      1	AAAAAAAAAAAAAAAAAAAAAA	900000	0	1798297200000	1798297200000	Leader
      2	AAAAAAAAAAAAAAAAAAAAAA	900000	0	1798297200000	1798297200000	Follower
      3	AAAAAAAAAAAAAAAAAAAAAA	0	900000	1798297200000	-1	Follower
  run: can topics.txt brokers.txt quorum.txt drain broker-2
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: two-names-1
  why: Patroni's n2 and etcd's n2.example.com have one address. With n3 down, draining n2 ends the quorum of etcd.
  files:
    patroni.json: |
      {"members":[{"name":"n1","role":"leader","state":"running","api_url":"http://10.0.0.1:8008/patroni","host":"10.0.0.1","port":5432,"timeline":1},{"name":"n2","role":"replica","state":"running","api_url":"http://10.0.0.2:8008/patroni","host":"10.0.0.2","port":5432,"timeline":1,"lag":0}]}
    members.json: |
      {"header":{"cluster_id":7,"member_id":1,"raft_term":2},"members":[{"ID":1,"name":"n1.example.com",
        "peerURLs":["http://10.0.0.1:2380"],"clientURLs":["http://10.0.0.1:2379"]},{"ID":2,"name":"n2.example.com",
        "peerURLs":["http://10.0.0.2:2380"],"clientURLs":["http://10.0.0.2:2379"]},{"ID":3,"name":"n3.example.com",
        "peerURLs":["http://10.0.0.3:2380"],"clientURLs":["http://10.0.0.3:2379"]}]}
    status.json: |
      Failed to get the status of endpoint http://10.0.0.3:2379 (context deadline exceeded)
      [{"Endpoint":"http://10.0.0.1:2379","Status":{"header":{"cluster_id":7,"member_id":1,"revision":1,"raft_term":2},"version":"3.5.0","dbSize":1,"leader":2,"raftIndex":900000,"raftTerm":2}},{"Endpoint":"http://10.0.0.2:2379","Status":{"header":{"cluster_id":7,"member_id":2,"revision":1,"raft_term":2},"version":"3.5.0","dbSize":1,"leader":2,"raftIndex":900000,"raftTerm":2}}]
  run: can patroni.json members.json status.json drain n2
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: rabbitmq-majority-1
  why: Two of five nodes are down. A third ends the majority of the metadata store, although the only queue keeps its own.
  files:
    queues.json: |
      [{"name":"orders","vhost":"/","type":"quorum","durable":true,"leader":"rabbit@n1","members":["rabbit@n1","rabbit@n4","rabbit@n5"],"online":["rabbit@n1","rabbit@n4","rabbit@n5"]}]
    nodes.json: |
      [{"name":"rabbit@n1","running":true,"partitions":[]},{"name":"rabbit@n2","running":false,"partitions":[]},{"name":"rabbit@n3","running":false,"partitions":[]},{"name":"rabbit@n4","running":true,"partitions":[]},{"name":"rabbit@n5","running":true,"partitions":[]}]
  run: can queues.json nodes.json drain rabbit@n4
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: rabbitmq-hidden-vhosts-1
  why: >-
    The API lists only queues of virtual hosts for which the user has permissions. 'shop' exists and shows none, which
    must at least be a doubt.
  files:
    queues.json: |
      [{"name":"orders","vhost":"/","type":"quorum","durable":true,"leader":"rabbit@n1","members":["rabbit@n1","rabbit@n2","rabbit@n3"],"online":["rabbit@n1","rabbit@n2","rabbit@n3"]}]
    nodes.json: |
      [{"name":"rabbit@n1","running":true,"partitions":[]},{"name":"rabbit@n2","running":true,"partitions":[]},{"name":"rabbit@n3","running":true,"partitions":[]}]
    vhosts.txt: |
      Listing vhosts ...
      name
      /
      shop
  run: can queues.json nodes.json vhosts.txt drain rabbit@n2 --format json
  text: ['"doubts":\s*\[\s*\{']

- name: csv-unread-1
  why: The state of n2 is empty while the others have one. If n2 is down, draining n1 ends the quorum.
  files:
    groups.csv: |
      service,group,system,node
      db,main,etcd,n1
      db,main,etcd,n2
      db,main,etcd,n3
    nodes.csv: |
      node,zone,state
      n1,a,up
      n2,b,
      n3,c,up
  run: can groups.csv --topology nodes.csv drain n1
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: address-parts-1
  why: The port is that of Patroni's API. It must not be given to etcdctl.
  run: connect patroni p1:8008 --dry-run
  exit: 0
  text: ['http://p1:8008/cluster']
  not_text: ['etcdctl.*:8008']

- name: report-over-input-1
  why: The report would replace the placement that is being checked. share refuses this with status 3.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      db: {system: etcd, survive: [az], replicas: [n1, n2, n3]}
  run: check FILE --format sarif=case.yaml
  text: ['(?i)input|overwrit|replace']

- name: nothing-read-1
  why: An empty input, as after a failed 'helm template', is an error without --nodes. With --nodes it passes.
  run: check --nodes 3x3 FILE
  exit: 1
  text: ['(?m)^failed:']
  yaml: ''

- name: etcd-behind-1
  why: >-
    n1 answers, but has 322 of 3110 log entries. It acknowledges nothing new until it has caught up. On etcd 3.4.23,
    writes stopped for 70 s after this yes.
  files:
    members.json: |
      {"header": {"cluster_id": 7, "member_id": 1, "raft_term": 2}, "members": [{"ID": 1, "name": "n1",
        "peerURLs": ["http://10.0.0.1:2380"], "clientURLs": ["http://10.0.0.1:2379"]}, {"ID": 2, "name": "n2",
        "peerURLs": ["http://10.0.0.2:2380"], "clientURLs": ["http://10.0.0.2:2379"]}, {"ID": 3, "name": "n3",
        "peerURLs": ["http://10.0.0.3:2380"], "clientURLs": ["http://10.0.0.3:2379"]}]}
    status.json: |
      [{"Endpoint": "http://10.0.0.1:2379", "Status": {"header": {"cluster_id": 7, "member_id": 1, "revision": 315,
        "raft_term": 2}, "version": "3.4.23", "dbSize": 1932000, "leader": 2, "raftIndex": 322, "raftTerm": 2,
        "raftAppliedIndex": 322}}, {"Endpoint": "http://10.0.0.2:2379", "Status": {"header": {"cluster_id": 7,
        "member_id": 2, "revision": 3103, "raft_term": 2}, "version": "3.4.23", "dbSize": 18660000, "leader": 2,
        "raftIndex": 3110, "raftTerm": 2, "raftAppliedIndex": 3110}}, {"Endpoint": "http://10.0.0.3:2379",
        "Status": {"header": {"cluster_id": 7, "member_id": 3, "revision": 3103, "raft_term": 2},
        "version": "3.4.23", "dbSize": 18660000, "leader": 2, "raftIndex": 3110, "raftTerm": 2,
        "raftAppliedIndex": 3110}}]
  run: can members.json status.json drain n3
  exit: 1
  text: [n1]

- name: mysql-outsider-1
  why: >-
    A member that is OFFLINE lists only itself. That says nothing about the group, so it is wrong to report that the data
    of its only replica is at risk.
  files:
    members.txt: |
      CHANNEL_NAME	MEMBER_ID	MEMBER_HOST	MEMBER_PORT	MEMBER_STATE	MEMBER_ROLE	MEMBER_VERSION	MEMBER_COMMUNICATION_STACK
      group_replication_applier	be4bb9cb-013e-11f2-8378-b6becb650122	n2	3306	OFFLINE		9.6.0	XCom
  run: check members.txt
  exit: 1
  text: ['(?m)^failed:']
  not_text: [its only replica]

- name: patroni-paused-advice-1
  why: The no is right, but the cure for a paused cluster is patronictl resume or a switchover, not a new machine.
  files:
    patroni.json: |
      {"members": [{"name": "n1", "role": "leader", "state": "running", "api_url": "http://10.0.0.1:8008/patroni",
        "host": "10.0.0.1", "port": 5432, "timeline": 2}, {"name": "n2", "role": "replica", "state": "running",
        "api_url": "http://10.0.0.2:8008/patroni", "host": "10.0.0.2", "port": 5432, "timeline": 2, "lag": 0},
        {"name": "n3", "role": "replica", "state": "running", "api_url": "http://10.0.0.3:8008/patroni",
        "host": "10.0.0.3", "port": 5432, "timeline": 2, "lag": 0}], "pause": true}
  run: can patroni.json drain n1
  exit: 1
  text: ['patronictl (resume|switchover)']
  not_text: [new machine]

- name: patroni-lag-advice-1
  why: Both standbys run and are 11 MB behind. The no is right, but they are not stopped, and the cure is to wait for them.
  files:
    patroni.json: |
      {"members": [{"name": "n1", "role": "leader", "state": "running", "api_url": "http://10.0.0.1:8008/patroni",
        "host": "10.0.0.1", "port": 5432, "timeline": 2}, {"name": "n2", "role": "replica", "state": "running",
        "api_url": "http://10.0.0.2:8008/patroni", "host": "10.0.0.2", "port": 5432, "timeline": 2,
        "lag": 10867912}, {"name": "n3", "role": "replica", "state": "running",
        "api_url": "http://10.0.0.3:8008/patroni", "host": "10.0.0.3", "port": 5432, "timeline": 2,
        "lag": 10867912}]}
  run: can patroni.json drain n1
  exit: 1
  text: ['(?m)^no:']
  not_text: [stopped replica, new machine]

- name: patroni-stale-list-1
  why: >-
    Patroni lists a member that lost power as running until its ttl (30 s) ends. This is the list 3 s after both standbys
    lost power. The primary was shut down after the yes, and writes stopped. Without an answer from the standby itself, a
    yes must at least say how old the list can be.
  files:
    patroni.json: |
      {"members": [{"name": "n1", "role": "leader", "state": "running", "api_url": "http://10.0.0.1:8008/patroni",
        "host": "10.0.0.1", "port": 5432, "timeline": 2}, {"name": "n2", "role": "replica", "state": "running",
        "api_url": "http://10.0.0.2:8008/patroni", "host": "10.0.0.2", "port": 5432, "timeline": 2, "lag": 16760},
        {"name": "n3", "role": "replica", "state": "running", "api_url": "http://10.0.0.3:8008/patroni",
        "host": "10.0.0.3", "port": 5432, "timeline": 2, "lag": 16760}]}
  run: can patroni.json drain n1
  text: ['\bttl\b|can''t tell']

- name: mysql-minority-view-1
  why: >-
    This is the table of n1 while it was cut off. n2 was the working primary of the other two. A member without a majority
    cannot know that the others are down, so "yes, it is down already" is unfounded.
  files:
    members.txt: |
      CHANNEL_NAME	MEMBER_ID	MEMBER_HOST	MEMBER_PORT	MEMBER_STATE	MEMBER_ROLE	MEMBER_VERSION	MEMBER_COMMUNICATION_STACK
      group_replication_applier	be4bb9cb-013e-11f2-8378-b6becb650121	n1	3306	ONLINE	PRIMARY	9.6.0	XCom
      group_replication_applier	be4bb9cb-013e-11f2-8378-b6becb650122	n2	3306	UNREACHABLE	SECONDARY	9.6.0	XCom
      group_replication_applier	be4bb9cb-013e-11f2-8378-b6becb650123	n3	3306	UNREACHABLE	SECONDARY	9.6.0	XCom
  run: can members.txt drain n2
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: how-settings-1
  why: The settings to save for MySQL include commands of PostgreSQL.
  run: import --how mysql
  exit: 0
  text: [replication_group_members]
  not_text: ['psql ']

- name: gate-old-files
  why: the cluster can have changed since
  env: {SOURCE_DATE_EPOCH: null}
  files:
    members.json: |
      {"header": {"cluster_id": 7, "member_id": 11}, "members": [{"ID": 11, "name": "n1", "peerURLs": ["http://10.0.0.1:2380"], "clientURLs": ["http://10.0.0.1:2379"]}, {"ID": 12, "name": "n2", "peerURLs": ["http://10.0.0.2:2380"], "clientURLs": ["http://10.0.0.2:2379"]}, {"ID": 13, "name": "n3", "peerURLs": ["http://10.0.0.3:2380"], "clientURLs": ["http://10.0.0.3:2379"]}]}
    status.json: |
      [{"Endpoint": "http://10.0.0.1:2379", "Status": {"header": {"cluster_id": 7, "member_id": 11, "revision": 9, "raft_term": 2}, "version": "3.6.4", "dbSize": 20480, "leader": 11, "raftIndex": 900000, "raftTerm": 2, "raftAppliedIndex": 900000, "dbSizeInUse": 16384, "storageVersion": "3.6.0", "dbSizeQuota": 2147483648, "downgradeInfo": {}}}, {"Endpoint": "http://10.0.0.2:2379", "Status": {"header": {"cluster_id": 7, "member_id": 12, "revision": 9, "raft_term": 2}, "version": "3.6.4", "dbSize": 20480, "leader": 11, "raftIndex": 900000, "raftTerm": 2, "raftAppliedIndex": 900000, "dbSizeInUse": 16384, "storageVersion": "3.6.0", "dbSizeQuota": 2147483648, "downgradeInfo": {}}}, {"Endpoint": "http://10.0.0.3:2379", "Status": {"header": {"cluster_id": 7, "member_id": 13, "revision": 9, "raft_term": 2}, "version": "3.6.4", "dbSize": 20480, "leader": 11, "raftIndex": 900000, "raftTerm": 2, "raftAppliedIndex": 900000, "dbSizeInUse": 16384, "storageVersion": "3.6.0", "dbSizeQuota": 2147483648, "downgradeInfo": {}}}]
  steps:
    - shell: touch -d '181 minutes ago' status.json
    - run: can members.json status.json drain n1
      exit: 0
      text: ['\Ayes', 'since status.json was written, 3 hours ago']

- name: gate-fresh-files
  why: a minute is not worth mentioning
  env: {SOURCE_DATE_EPOCH: null}
  files:
    members.json: |
      {"header": {"cluster_id": 7, "member_id": 11}, "members": [{"ID": 11, "name": "n1", "peerURLs": ["http://10.0.0.1:2380"], "clientURLs": ["http://10.0.0.1:2379"]}, {"ID": 12, "name": "n2", "peerURLs": ["http://10.0.0.2:2380"], "clientURLs": ["http://10.0.0.2:2379"]}, {"ID": 13, "name": "n3", "peerURLs": ["http://10.0.0.3:2380"], "clientURLs": ["http://10.0.0.3:2379"]}]}
    status.json: |
      [{"Endpoint": "http://10.0.0.1:2379", "Status": {"header": {"cluster_id": 7, "member_id": 11, "revision": 9, "raft_term": 2}, "version": "3.6.4", "dbSize": 20480, "leader": 11, "raftIndex": 900000, "raftTerm": 2, "raftAppliedIndex": 900000, "dbSizeInUse": 16384, "storageVersion": "3.6.0", "dbSizeQuota": 2147483648, "downgradeInfo": {}}}, {"Endpoint": "http://10.0.0.2:2379", "Status": {"header": {"cluster_id": 7, "member_id": 12, "revision": 9, "raft_term": 2}, "version": "3.6.4", "dbSize": 20480, "leader": 11, "raftIndex": 900000, "raftTerm": 2, "raftAppliedIndex": 900000, "dbSizeInUse": 16384, "storageVersion": "3.6.0", "dbSizeQuota": 2147483648, "downgradeInfo": {}}}, {"Endpoint": "http://10.0.0.3:2379", "Status": {"header": {"cluster_id": 7, "member_id": 13, "revision": 9, "raft_term": 2}, "version": "3.6.4", "dbSize": 20480, "leader": 11, "raftIndex": 900000, "raftTerm": 2, "raftAppliedIndex": 900000, "dbSizeInUse": 16384, "storageVersion": "3.6.0", "dbSizeQuota": 2147483648, "downgradeInfo": {}}}]
  steps:
    - shell: touch -d '1 minutes ago' status.json
    - run: can members.json status.json drain n1
      exit: 0
      text: ['\Ayes']
      not_text: [since status.json was written]
