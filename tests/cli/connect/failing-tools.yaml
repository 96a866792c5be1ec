- anchors:
    - &get-nodes
      tool: kubectl
      words: get nodes
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Node
            metadata: {name: w1, labels: {topology.kubernetes.io/zone: z1}}
            status: {conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Node
            metadata: {name: w2, labels: {topology.kubernetes.io/zone: z2}}
            status: {conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Node
            metadata: {name: w3, labels: {topology.kubernetes.io/zone: z3}}
            status: {conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-pods
      tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-0, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-1, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-2, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
      err: |
        Error from server (Expired): the continue token of this list is too old
      status: 1
    - &osd-tree
      tool: ceph
      words: osd tree
      out: |2

        {"nodes": [{"id": -1, "name": "default", "type": "root", "type_id": 11, "children": [-2, -3, -4]}, {"id": -2, "name": "h0", "type": "host", "type_id": 1, "children": [0]}, {"id": -3, "name": "h1", "type": "host", "type_id": 1, "children": [1]}, {"id": -4, "name": "h2", "type": "host", "type_id": 1, "children": [2]}, {"id": 0, "name": "osd.0", "type": "osd", "type_id": 0, "status": "up"}, {"id": 1, "name": "osd.1", "type": "osd", "type_id": 0, "status": "up"}, {"id": 2, "name": "osd.2", "type": "osd", "type_id": 0, "status": "up"}], "stray": []}
    - &member-list
      tool: etcdctl
      words: member list
      out:
        header: {cluster_id: 7, member_id: 11}
        members:
          - {ID: 11, name: n1, peerURLs: ['http://10.0.0.1:2380'], clientURLs: ['http://10.0.0.1:2379']}
          - {ID: 12, name: n2, peerURLs: ['http://10.0.0.2:2380'], clientURLs: ['http://10.0.0.2:2379']}
          - {ID: 13, name: n3, peerURLs: ['http://10.0.0.3:2380'], clientURLs: ['http://10.0.0.3:2379']}
    - &endpoint-status
      tool: etcdctl
      words: endpoint status
      out:
        - Endpoint: http://10.0.0.1:2379
          Status: {header: {cluster_id: 7, member_id: 11, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 900000, raftTerm: 2, raftAppliedIndex: 900000, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
        - Endpoint: http://10.0.0.2:2379
          Status: {header: {cluster_id: 7, member_id: 12, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 900000, raftTerm: 2, raftAppliedIndex: 900000, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
      err: |
        Failed to get the status of endpoint http://10.0.0.3:2379 (context deadline exceeded)
      status: 1
    - &srvr
      tool: curl
      words: srvr
      out: |
        Zookeeper version: 3.9.3-0000000, built on 2024-10-17 23:21 UTC
        Latency min/avg/max: 0/0.0/0
        Zxid: 0x100000000
        Mode: follower
        Node count: 5
    - &config
      tool: zkCli.sh
      words: config
      out: |
        server.1=z1:2888:3888:participant;0.0.0.0:2181
        server.2=z2:2888:3888:participant;0.0.0.0:2181
        server.3=z3:2888:3888:participant;0.0.0.0:2181
        version=100000000
    - &offset-2
      tool: curl
      words: offset=2
      out:
        count: 5
        next: https://netbox/api/dcim/devices/?limit=1000&offset=0
        previous: https://netbox/api/dcim/devices/?limit=1000&offset=0
        results:
          - {id: 3, name: d3, device_type: {model: x}, site: {name: s, slug: s}, rack: {name: r3}, status: {value: active}}
          - {id: 4, name: d4, device_type: {model: x}, site: {name: s, slug: s}, rack: {name: r4}, status: {value: active}}
    - &curl
      tool: curl
      out:
        count: 5
        next: https://netbox/api/dcim/devices/?limit=1000&offset=0
        previous: null
        results:
          - {id: 1, name: d1, device_type: {model: x}, site: {name: s, slug: s}, rack: {name: r1}, status: {value: active}}
          - {id: 2, name: d2, device_type: {model: x}, site: {name: s, slug: s}, rack: {name: r2}, status: {value: active}}

- name: failing-midway-can
  why: a valid output of a command that failed can lack something
  tools: [*get-nodes, *get-pods]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: 3
  text: ['''kubectl'' failed, with status 1: Error from server \(Expired\)']

- name: failing-midway-once
  why: a valid output of a command that failed can lack something
  tools: [*get-nodes, *get-pods]
  run: connect kubernetes --once
  exit: 3
  text: ['''kubectl'' failed, with status 1: Error from server \(Expired\)']

- name: failing-midway-written
  why: a valid output of a command that failed can lack something
  tools: [*get-nodes, *get-pods]
  run: connect kubernetes -o cluster.yaml
  exit: 3
  text: ['''kubectl'' failed, with status 1: Error from server \(Expired\)']

- name: failing-midway-after-dashes
  why: a valid output of a command that failed can lack something
  tools: [*get-nodes, *get-pods]
  run: can drain w1 --pause 1m -- kubectl get pods
  exit: 3
  text: ['''kubectl'' failed, with status 1: Error from server \(Expired\)']

- name: failing-midway-watch
  why: a valid output of a command that failed can lack something
  tools: [*get-nodes, *get-pods]
  run: watch --once --run 'kubectl get nodes' --run 'kubectl get pods'
  exit: 3
  text: ['''kubectl'' failed, with status 1: Error from server \(Expired\)']

- name: failing-stack-trace
  why: the cause is above the trace
  tools:
    - tool: kafka-topics.sh
      out: |
        Topic: audit	TopicId: q1Sh6o9TQkKxYt0aVZb3au	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
        	Topic: audit	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
      err: |
        Exception in thread "main" java.lang.OutOfMemoryError: Java heap space
        	at kafka.admin.Main.run(Main.scala:1)
      status: 1
    - tool: kafka-broker-api-versions.sh
      out: |
        b1:9092 (id: 1 rack: r1 isFenced: false) -> (
        	Produce(0): 0 to 12 [usable: 12]
        )
        b2:9092 (id: 2 rack: r2 isFenced: false) -> (
        	Produce(0): 0 to 12 [usable: 12]
        )
        b3:9092 (id: 3 rack: r3 isFenced: false) -> (
        	Produce(0): 0 to 12 [usable: 12]
        )
  run: can drain broker-2 --connect 'kafka b1'
  exit: 3
  text: [OutOfMemoryError]

- name: failing-both-shown
  why: each error is shown
  tools:
    - tool: kafka-topics.sh
      out: |
        Topic: audit	TopicId: q1Sh6o9TQkKxYt0aVZb3au	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
        	Topic: audit	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
      err: |
        first cause
      status: 1
    - tool: kafka-broker-api-versions.sh
      out: |
        b1:9092 (id: 1 rack: r1 isFenced: false) -> (
        	Produce(0): 0 to 12 [usable: 12]
        )
        b2:9092 (id: 2 rack: r2 isFenced: false) -> (
        	Produce(0): 0 to 12 [usable: 12]
        )
        b3:9092 (id: 3 rack: r3 isFenced: false) -> (
        	Produce(0): 0 to 12 [usable: 12]
        )
      err: |
        second cause
      status: 1
  run: can drain broker-2 --connect 'kafka b1'
  exit: 3
  text: [first cause, second cause]

- name: failing-prints-nothing
  why: an empty output is no answer, even with status 0
  tools:
    - *osd-tree
    - {tool: ceph, words: osd dump}
    - tool: ceph
      words: pg dump
      out: |2

        {"pg_ready": true, "pg_stats": [{"pgid": "1.0", "state": "active+clean", "up": [0, 1, 2], "acting": [0, 1, 2], "up_primary": 0, "acting_primary": 0}]}
  run: can drain h1 --pause 1m --connect ceph
  exit: 3
  text: [printed nothing]

- name: failing-unknown-domain
  why: the machine can be in the output that is missing, so --wait must go on
  tools:
    - tool: kafka-topics.sh
      out: |
        Topic: audit	TopicId: q1Sh6o9TQkKxYt0aVZb3au	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
        	Topic: audit	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
    - {tool: kafka-broker-api-versions.sh, err: "timed out\n", status: 1}
  run: can drain broker-4 --connect 'kafka b1'
  exit: 3
  text: [broker-4]

- name: failing-no-stays-no
  why: the part that was read is enough for a no
  tools:
    - *osd-tree
    - tool: ceph
      words: osd dump
      out: |2

        {"epoch": 40, "fsid": "0b7f3c1e-0000-4000-8000-000000000001", "flags": "sortbitwise", "pools": [{"pool": 1, "pool_name": "vms", "type": 1, "size": 3, "min_size": 2, "crush_rule": 0, "pg_num": 1}], "osds": [{"osd": 0, "up": 1, "in": 1}, {"osd": 1, "up": 1, "in": 1}, {"osd": 2, "up": 1, "in": 1}], "erasure_code_profiles": {}}
    - tool: ceph
      words: pg dump
      out: |2

        {"pg_ready": true, "pg_stats": [{"pgid": "1.0", "state": "active+clean", "up": [0, 1, 2], "acting": [0, 1, 2], "up_primary": 0, "acting_primary": 0}]}
      err: |
        Error EINTR
      status: 4
  run: can drain h0 h1 --connect ceph
  exit: 1
  text: [EINTR]

- name: failing-etcd-status
  why: etcdctl fails while a member is down
  tools: [*member-list, *endpoint-status]
  run: can drain n3 --connect etcd
  exit: 0
  text: ['(?m)^yes:']
  not_text: ['failed,']

- name: failing-etcd-status-once
  why: the same for an alert
  tools: [*member-list, *endpoint-status]
  run: connect etcd --once --survive none
  exit: 0
  text: ['(?m)^passed:']
  not_text: [FL099]

- name: failing-one-server
  why: a server that doesn't answer is down
  tools: [{tool: curl, words: z3, err: "curl: (7) refused\n", status: 7}, *srvr, *config]
  run: connect zookeeper z1 z2 z3 --once --survive none
  exit: 0
  text: [refused]

- name: failing-one-server-midway
  why: a server that breaks off is not down
  tools:
    - tool: curl
      words: z3
      out: |
        Zookeeper version: 3.9.3-0000000, built on 2024-10-17 23:21 UTC
        Latency min/avg/max: 0/0.0/0
        Zxid: 0x100000000
        Mode: follower
        Node count: 5
      err: |
        curl: (56) reset
      status: 56
    - *srvr
    - *config
  run: connect zookeeper z1 z2 z3 --once --survive none
  exit: 3
  text: [reset]

- name: failing-all-servers
  why: the cause can be the network of this machine
  tools: [{tool: curl, err: "curl: (7) refused\n", status: 7}, *config]
  run: connect zookeeper z1 z2 z3 --once --survive none
  exit: 3
  text: ['(?m)^failed: 4 warnings']

- name: failing-first-server
  why: the second server prints all
  tools: [*srvr, {tool: zkCli.sh, words: z3, err: "refused\n", status: 1}, *config]
  run: connect zookeeper z3 z1 z2 --once --survive none
  exit: 0
  text: ['(?m)^passed:']

- name: failing-optional
  why: Patroni can use another store than etcd
  tools:
    - tool: curl
      words: /cluster
      out:
        members:
          - name: p1
            role: leader
            state: running
            api_url: http://10.0.0.1:8008/patroni
            host: 10.0.0.1
            port: 5432
            timeline: 3
          - name: p2
            role: sync_standby
            state: streaming
            api_url: http://10.0.0.2:8008/patroni
            host: 10.0.0.2
            port: 5432
            timeline: 3
            lag: 0
          - name: p3
            role: replica
            state: streaming
            api_url: http://10.0.0.3:8008/patroni
            host: 10.0.0.3
            port: 5432
            timeline: 3
            lag: 0
        scope: shop
  run: connect patroni p1 --once --survive none
  exit: 0
  text: [going on without members.json]

- name: failing-another-form
  why: the other form of a command asks the same server
  tools:
    - tool: cockroach
      words: SHOW RANGES
      out: |
        start_key,end_key,range_id,range_size_mb,lease_holder,lease_holder_locality,replicas,replica_localities,voting_replicas,non_voting_replicas,learner_replicas
        /Table/106,/Max,70,1.5,1,az=a,"{1,2,3}","{az=a,az=b,az=c}","{1,2,3}",{},{}
    - tool: cockroach
      words: node status
      out: |
        id,address,sql_address,build,started_at,updated_at,locality,attrs,is_available,is_live
        1,10.0.0.1:26257,10.0.0.1:26257,v26.1.0,2026-03-01 09:00:00 +0000 UTC,2026-03-01 10:00:00 +0000 UTC,az=a,[],true,true
        2,10.0.0.2:26257,10.0.0.2:26257,v26.1.0,2026-03-01 09:00:00 +0000 UTC,2026-03-01 10:00:00 +0000 UTC,az=b,[],true,true
        3,10.0.0.3:26257,10.0.0.3:26257,v26.1.0,2026-03-01 09:00:00 +0000 UTC,2026-03-01 10:00:00 +0000 UTC,az=c,[],true,true
    - tool: cockroach
      words: allow_unsafe_internals
      out: |
        node_id,store_id,capacity,available,used
        1,1,107374182400,85899345920,1073741824
        2,2,107374182400,85899345920,1073741824
        3,3,107374182400,85899345920,1073741824
    - tool: cockroach
      words: kv_store_status
      err: |
        ERROR: access to crdb_internal is restricted
        SQLSTATE: 42501
      status: 1
  run: connect cockroachdb c1 DB=shop --once --survive none
  exit: 0
  text: ['--host=c1.*allow_unsafe_internals']
  not_text: [did not answer]

- name: failing-no-page
  why: all three pages are read
  tools:
    - tool: curl
      words: offset=4
      out:
        count: 5
        next: null
        previous: https://netbox/api/dcim/devices/?limit=1000&offset=0
        results: [{id: 5, name: d5, device_type: {model: x}, site: {name: s, slug: s}, rack: {name: r5}, status: {value: active}}]
    - *offset-2
    - *curl
  run: connect netbox netbox TOKEN=sesame -o /dev/stdout
  exit: 0
  text: [5 machines]
  not_text: [warning, doubts, sesame]

- name: failing-last-page
  why: two of three pages are no success
  tools: [{tool: curl, words: offset=4, err: "curl: (28) timeout\n", status: 28}, *offset-2, *curl]
  run: connect netbox netbox TOKEN=sesame -o /dev/stdout
  exit: 3
  text: [timeout]
  not_text: [sesame]
