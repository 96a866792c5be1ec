- name: can-incomplete
  fixture: can-incomplete
  steps:
    # a member that isn't ready, one on no node, systems that pods don't show, and a Deployment with a volume
    - run: import nodes.json pods.json
      exit: 0
      stdout: |
        # faultline import nodes.json pods.json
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
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [w1, w2, etcd-2]
          kafka.shop:                         # has many shards: 'faultline import --how kafka' shows how to import them
            system: load-balancer
            rebuild: 1
            ack: insync
            survive: {writes: [az], reads: [az]} # default requirement
            replicas: [w2, w4]
          ledger.shop:                        # not known from its image: set the system
            system: load-balancer
            rebuild: 1
            ack: insync
            survive: {writes: [az], reads: [az]} # default requirement
            replicas: [w3, w5]
          wiki.shop:                          # not known from its image: set the system
            system: load-balancer
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [w3, w6]
          zk.shop:
            system: zookeeper
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [w1, w2, w3]

        scenarios:
          as-found:                           # down at the time of the export
            - stop zk.shop w2
            - kill etcd-2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-skipped:
            text: 2 pods have no workload that keeps data, and are skipped
            reading: none
          kubernetes-leaders:
            text: pods don't show which member of a quorum leads
            reading: leader
            services: [etcd.shop, zk.shop]
          kubernetes-kafka.shop:
            text: pods don't show how kafka.shop replicates its data
            reading: more
            machines: [w4, w2]
            fix: "add its own exports: see 'faultline import --how kafka'"
          kubernetes-ledger.shop:
            text: pods don't show how ledger.shop replicates its data
            reading: more
            machines: [w5, w3]
            fix: add its disruption budget to the exports, or import the pods into a file and set the system of the service
          kubernetes-web.shop:
            text: web.shop would lose all of its ready pods at once
            reading: eviction
            machines: [w6, w6]
            spare: 1
            fix: "give web.shop a disruption budget with minAvailable: 1"
          kubernetes-namespaces:
            text: all pods are in the namespace 'shop', so others can be missing
            reading: none
            run: kubectl get pods -A -o json
          kubernetes-no-budgets:
            text: the exports have no disruption budgets
            reading: none
            run: kubectl get poddisruptionbudgets -A -o json
      stderr: |
        nodes.json: Kubernetes, kubectl get: 6 machines
        pods.json: Kubernetes, kubectl get: 5 shards, 1 machine
        note: etcd-2 is in 'unknown': not all of the location is known; --topology FILE adds it
        note: etcd-2 was down when the export was made; scenario 'as-found' starts with it down (pods.json:7)
        note: 1 of 12 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 2 pods have no workload that keeps data, and are skipped (pods.json:14)
    - run: can nodes.json pods.json drain w1
      exit: 1
      stdout: |
        no: w1 can't be drained. 2 services would stop.

          Service    Quorum         Then
          etcd.shop  1 up, needs 2  DOWN
          zk.shop    1 up, needs 2  DOWN

          already down:  etcd-2
          behind:        w2 is not in sync with zk.shop
          why:           zk.shop  1 replica is out of sync or stopped, although the machine is up
    - run: can nodes.json pods.json drain w3
      exit: 1
      stdout: |
        no: w3 can't be drained. zk.shop would stop.

          Service      Quorum         Then
          zk.shop      1 up, needs 2  DOWN
          ledger.shop  1 up, needs 1  no spare
          wiki.shop    1 of 2 up      no spare

          already down:  etcd-2
          behind:        w2 is not in sync with zk.shop
          why:           zk.shop  1 replica is out of sync or stopped, although the machine is up
          first:         wait until w2 has caught up
    - run: can nodes.json pods.json drain w4
      exit: 1
      stdout: |
        no: can't tell whether w4 can be drained.

          Service     Quorum         Then
          kafka.shop  1 up, needs 1  no spare

          already down:  etcd-2
          behind:        w2 is not in sync with zk.shop
          unknown:       pods don't show how kafka.shop replicates its data
          risk:          if a shard that isn't listed has no spare, it would stop
          find out:      add its own exports: see 'faultline import --how kafka'
                         or, if you know better, add: --assume kubernetes-kafka.shop
    # only replicas of Deployments are there
    - run: can nodes.json pods.json drain w6 --assume kubernetes-web.shop
      exit: 0
      stdout: |
        yes: w6 can be drained. web.shop stops, as allowed.

          Service    Quorum     Then
          wiki.shop  1 of 2 up  no spare

          already down:  etcd-2
          behind:        w2 is not in sync with zk.shop
          run:           kubectl drain w6 --ignore-daemonsets
          keep up:       w3
          not checked:   all pods are in the namespace 'shop', so others can be missing
                         the exports have no disruption budgets
          assumes:       it doesn't matter that web.shop would lose all of its ready pods at once (--assume kubernetes-web.shop)
    - run: can nodes.json pods.json drain w6 --assume kubernetes-web.shop --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "nodes.json pods.json", "can": true, "skipped": "all pods are in the namespace 'shop', so others can be missing; the exports have no disruption budgets", "stops": [], "allowed_stops": ["web.shop"], "first": [], "instead": [], "no_spare": 1, "now": {"down": ["/unknown/etcd-2"], "stopped": 1, "writes": 0, "reads": 0, "data": 0, "next": {"writes": {"groups": 2, "domain": "/a/w1"}, "reads": {"groups": 2, "domain": "/a/w1"}}}, "next": {"domain": "/a/w1", "stops": 2, "loses": 0}, "keep_up": ["/c/w3"], "settled": false, "behind": [
          {"domain": "/b/w2", "service": "zk.shop"}], "drain": {"command": "kubectl drain w6 --ignore-daemonsets", "restarts": [], "empty_dirs": [], "switchovers": []}, "removed_voters": [], "if_leader": [], "answer": "yes", "doubts": [
          {"id": "kubernetes-leaders", "service": "etcd.shop", "text": "pods don't show which member of a quorum leads", "reading": "leader", "decides": false},
          {"id": "kubernetes-kafka.shop", "text": "pods don't show how kafka.shop replicates its data", "reading": "more", "fix": "add its own exports: see 'faultline import --how kafka'", "decides": false},
          {"id": "kubernetes-ledger.shop", "text": "pods don't show how ledger.shop replicates its data", "reading": "more", "fix": "add its disruption budget to the exports, or import the pods into a file and set the system of the service", "decides": false},
          {"id": "kubernetes-web.shop", "text": "web.shop would lose all of its ready pods at once", "reading": "eviction", "fix": "give web.shop a disruption budget with minAvailable: 1", "decides": false, "assumed": true},
          {"id": "kubernetes-namespaces", "text": "all pods are in the namespace 'shop', so others can be missing", "reading": "none", "run": "kubectl get pods -A -o json", "decides": false},
          {"id": "kubernetes-no-budgets", "text": "the exports have no disruption budgets", "reading": "none", "run": "kubectl get poddisruptionbudgets -A -o json", "decides": false},
          {"id": "unknown-az", "text": "the az of etcd-2 is unknown", "reading": "location", "fix": "add their locations to the topology, or import them with --topology", "decides": false}], "headline": "w6 can be drained. web.shop stops, as allowed.", "columns": ["Service", "Quorum", "Then"], "rows": [["wiki.shop", "1 of 2 up", "no spare"]], "lines": [
          {"label": "already down", "text": "etcd-2"},
          {"label": "behind", "text": "w2 is not in sync with zk.shop"},
          {"label": "run", "text": "", "command": "kubectl drain w6 --ignore-daemonsets"},
          {"label": "keep up", "text": "w3"},
          {"label": "not checked", "text": "all pods are in the namespace 'shop', so others can be missing"},
          {"label": "not checked", "text": "the exports have no disruption budgets"},
          {"label": "assumes", "text": "it doesn't matter that web.shop would lose all of its ready pods at once (--assume kubernetes-web.shop)"}]}
    # a queue has lost a member whose node is up
    - run: can queues.json rabbits.json drain rabbit@b
      exit: 1
      stdout: |
        no: rabbit@b can't be drained. queues would stop.

          Service  Quorum         Then
          queues   1 up, needs 2  DOWN

          behind:   rabbit@c is not in sync with queues
          why:      1 replica is out of sync or stopped, although the machine is up
          first:    wait until rabbit@c has caught up
          instead:  rabbit@c can be drained
    # an export without the states of members
    - run: can members.json drain n1
      exit: 1
      stdout: |
        no: can't tell whether n1 can be drained.

          Service  Quorum         Then      In doubt
          etcd     2 up, needs 2  no spare  yes

          unknown:   no output shows which etcd machines are down
          risk:      if the others are down, etcd is failing already, and would lose another replica
          find out:  run: etcdctl endpoint status --cluster -w json
                     or, if you know better, add: --assume etcd-states
      stderr: |
        members.json:1:1: warning[FL099] machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json
          |
        1 | {"members":[{"ID":1,"name":"n1","peerURLs":["http://n1:2380"],"clientURLs":["http://n1:2379"]},
          | ^
    - run: can members.json drain n1 --format json
      exit: 1
      stdout: |
        {"faultline": 1, "file": "members.json", "can": false, "incomplete": "no output shows which etcd machines are down", "stops": [], "first": [], "instead": [], "settled": false, "behind": [], "removed_voters": [], "if_leader": [], "answer": "unknown", "doubts": [
          {"id": "etcd-states", "text": "no output shows which etcd machines are down", "reading": "state", "run": "etcdctl endpoint status --cluster -w json", "decides": true}], "headline": "can't tell whether n1 can be drained.", "columns": ["Service", "Quorum", "Then", "In doubt"], "rows": [["etcd", "2 up, needs 2", "no spare", "yes"]], "lines": [
          {"label": "unknown", "text": "no output shows which etcd machines are down"},
          {"label": "risk", "text": "if the others are down, etcd is failing already, and would lose another replica"},
          {"label": "find out", "text": "run", "command": "etcdctl endpoint status --cluster -w json"},
          {"label": "find out", "text": "or, if you know better, add", "command": "--assume etcd-states"}]}
      stderr: |
        members.json:1:1: warning[FL099] machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json
          |
        1 | {"members":[{"ID":1,"name":"n1","peerURLs":["http://n1:2380"],"clientURLs":["http://n1:2379"]},
          | ^
    - run: can members.json drain n1 n2
      exit: 1
      stdout: |
        no: n1 and n2 can't be drained together. etcd would stop.

          Service  Quorum         Then
          etcd     1 up, needs 2  DOWN
      stderr: |
        members.json:1:1: warning[FL099] machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json
          |
        1 | {"members":[{"ID":1,"name":"n1","peerURLs":["http://n1:2380"],"clientURLs":["http://n1:2379"]},
          | ^
    - run: can drain n1 -- cat members.json
      exit: 3
      stdout: |
        no: can't tell whether n1 can be drained.

          Service  Quorum         Then      In doubt
          etcd     2 up, needs 2  no spare  yes

          unknown:   no output shows which etcd machines are down
          risk:      if the others are down, etcd is failing already, and would lose another replica
          find out:  run: etcdctl endpoint status --cluster -w json
                     or, if you know better, add: --assume etcd-states
      stderr: |
        cat:1:1: warning[FL099] machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json
          |
        1 | {"members":[{"ID":1,"name":"n1","peerURLs":["http://n1:2380"],"clientURLs":["http://n1:2379"]},
          | ^
    # two OSDs are down, and no export says how many copies the pools need
    - run: can ../import-real-ceph-host-down/pgs.json drain osd.4
      exit: 1
      stdout: |
        no: osd.4 can't be drained. pool-2 would stop.

          Service                           Quorum              Then
          pool-2, 5 of 16 placement groups  1 in sync, needs 2  DOWN
          pool-3, 3 of 16 placement groups  1 in sync, needs 1  no spare
          pool-5, 4 of 8 placement groups   2 in sync, needs 2  no spare

          first:  move 2.0 of pool-2 from osd.4 to osd.2
                  move 2.4 of pool-2 from osd.4 to osd.2
                  move 2.5 of pool-2 from osd.4 to osd.2
                  2 more edits, which --format json lists
                  and more, because this remains:
                    no output shows how many copies a pool needs
      stderr: |
        ../import-real-ceph-host-down/pgs.json:1:1: warning[FL099] how many copies a pool needs is a guess: add the output of 'ceph osd dump -f json'
          |
        1 | {"pg_ready":true,"pg_stats":[{"pgid":"2.b","state":"active+clean","up":[5,3,7],"acting":[5,3,7],"up_primary":5,"...
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
    - run: can groups.json drain osd.1
      exit: 1
      stdout: |
        no: can't tell whether osd.1 can be drained.

          Service                     Quorum              Then
          pool-1, 2 placement groups  3 in sync, needs 2  degraded

          unknown:   no output shows how many copies a pool needs
          risk:      if a shard that isn't listed has no spare, it would stop
          find out:  run: ceph osd dump -f json
                     or, if you know better, add: --assume ceph-pools
      stderr: |
        groups.json:1:1: warning[FL099] how many copies a pool needs is a guess: add the output of 'ceph osd dump -f json'
          |
        1 | {"pg_stats":[{"pgid":"1.0","state":"active+clean","up":[1,2,3,4],"acting":[1,2,3,4],"acting_primary":1},
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
    # tables without the column that has the states
    - run: can without-online.txt drain rabbit@a
      exit: 1
      stdout: |
        no: can't tell whether rabbit@a can be drained.

          Service  Quorum         Then      In doubt
          queues   2 up, needs 2  no spare  yes

          unknown:   no output shows which RabbitMQ machines are down
          risk:      if the others are down, queues is failing already, and would lose another replica
          find out:  run: rabbitmqctl cluster_status --formatter json
                     or, if you know better, add: --assume rabbitmq-states
      stderr: |
        without-online.txt:1:1: warning[FL099] machines of RabbitMQ that were down can count as up; this shows their states: rabbitmqctl cluster_status --formatter json
          |
        1 | name    type    leader  members
          | ^
    - run: can without-state.txt drain a
      exit: 1
      stdout: |
        no: can't tell whether a can be drained.

          Service  Quorum              Then
          shards   2 in sync, needs 1  degraded

          unknown:   without-state.txt doesn't show whether replicas are started
          risk:      if a shard that isn't listed has no spare, it would stop
          find out:  run: curl -s 'http://HOST:9200/_cat/shards?format=json'
                     or, if you know better, add: --assume elasticsearch-copies
      stderr: |
        without-state.txt:3:1: warning[FL099] 2 replicas are listed without the column 'state', and may not be started yet
          |
        3 | i 0 r b
          | ^~~~~~~
    # a controller has not fetched for hours
    - run: can silent-controller.txt drain controller-3002
      exit: 1
      stdout: |
        no: controller-3002 can't be drained. controllers would stop.

          Service      Quorum         Then
          controllers  1 up, needs 2  DOWN

          already down:  controller-3003
          first:         bring back controller-3003
    # the configured members of Galera have no states
    - run: can ../import-galera/address.txt drain 10.9.0.1
      exit: 1
      stdout: |
        no: can't tell whether 10.9.0.1 can be drained.

          Service  Quorum         Then      In doubt
          galera   2 up, needs 2  no spare  yes

          unknown:   no output shows which Galera machines are down
          risk:      if the others are down, galera is failing already, and would lose another replica
          find out:  run: SHOW STATUS LIKE 'wsrep%'
                     or, if you know better, add: --assume galera-states
      stderr: |
        ../import-galera/address.txt:1:1: warning[FL099] machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%'
          |
        1 | Variable_name   Value
          | ^
    - run: can describe.json drain c2
      exit: 1
      stdout: |
        no: can't tell whether c2 can be drained.

          Service  Quorum         Then      In doubt
          cash     2 up, needs 2  no spare  yes

          unknown:   no output shows which MySQL Group Replication machines are down
          risk:      if the others are down, cash would stop
          find out:  run: SELECT * FROM performance_schema.replication_group_members
                     or, if you know better, add: --assume mysql-states
      stderr: |
        describe.json:1:1: warning[FL099] machines of MySQL Group Replication that were down can count as up; this shows their states: SELECT * FROM performance_schema.replication_group_members
          |
        1 | {"clusterName":"cash","defaultReplicaSet":{"name":"default","topology":[{"address":"c1:3306","label":"c1:3306","...
          | ^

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
  not_text: ['(?m)^yes']

- name: address-parts-1
  why: The port is that of Patroni's API. It must not be given to etcdctl.
  run: connect patroni p1:8008 --dry-run
  exit: 0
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
  not_text: ['(?m)^yes']

- name: how-settings-1
  why: The settings to save for MySQL include commands of PostgreSQL.
  run: import --how mysql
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
