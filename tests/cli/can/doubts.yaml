- name: copies-redis-cluster-silent
  why: >-
    Six nodes of a Redis Cluster are three masters with a replica each. Stopping two masters at once stops the cluster.
    The answer is yes, without any caveat.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      cache: {system: redis-cluster, replicas: [n1, n2, n3, n4, n5, n6]}
  run: can FILE drain n2 n3
  exit: 1
  text: ['(?m)^no:']

- name: copies-kafka
  why: >-
    Six brokers and no replication_factor. With the usual three copies, one broker down in each rack takes partitions
    offline. A yes must not rest on a layout that the program itself calls unusual.
  yaml: |
    faultline: 1
    levels: [rack, broker]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      events: {system: kafka, replicas: [n1, n2, n3, n4, n5, n6]}
  run: can FILE drain n4 n5 n6
  exit: 1
  text: ['(?m)^no:']

- name: copies-tikv
  why: TiKV keeps three copies by default (max-replicas). Two stores in different zones take the majority of some regions.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      kv: {system: tikv, replicas: [n1, n2, n3, n4, n5, n6]}
  run: can FILE drain n2 n3
  exit: 1
  text: ['(?m)^no:']

- name: own-quorum-elasticsearch-can
  why: Every Elasticsearch node is master-eligible by default. With two of three down there is no master, and writes are blocked.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      search: {system: elasticsearch, replicas: [n1, n2, n3]}
  run: can FILE drain dc1
  exit: 1
  text: ['(?m)^no:']

- name: own-quorum-elasticsearch-check
  why: "The same cluster can't meet survive: [room]; check passes."
  yaml: |
    faultline: 1
    levels: [room, node]
    topology: {east: [es1, es2], west: [es3]}
    services:
      logs: {system: elasticsearch, replication_factor: 3, replicas: [es1, es2, es3], survive: [room]}
  run: check FILE
  exit: 1
  text: ['(?m)^failed:']

- name: own-quorum-redis-sentinel
  why: With a sentinel on each of the three machines, the usual setup, one sentinel is left and can't authorize a failover.
  yaml: |
    faultline: 1
    levels: [dc, host]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      redis: {system: redis-sentinel, replicas: [n1, n2, n3]}
  run: can FILE drain dc1 --pause 5m
  exit: 1
  text: ['(?m)^no:']

- name: headroom-local-quorum-cassandra
  why: After a1, the failure of a2 ends LOCAL_QUORUM in dc1, and 'can drain a1 a2' says no. So there is no headroom of 1.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [a1, a2, a3], dc2: [b1, b2, b3]}
    services:
      ks: {system: cassandra, replication_factor: 3, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM, replicas: [a1, a2, a3, b1, b2, b3]}
  run: can FILE drain a1 b1 --headroom 1
  exit: 1
  text: ['(?m)^no:']

- name: two-hosts-proxmox
  why: >-
    Two Proxmox hosts without a QDevice lose their quorum with either host. The message for 'system: proxmox' leads to
    vm-cluster, which passes and says nothing about it.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [pve1, pve2]
    services:
      vms: {system: vm-cluster, replicas: [pve1, pve2], survive: [node]}
  run: check FILE
  text: ['(?i)witness|qdevice|quorum|majority|third vote|manager']

- name: aurora-writer-no-pause
  why: >-
    The failure of an Aurora writer stops writes for about 30 to 60 s. With the level called node, the answer is no; with
    'instance', it is yes.
  yaml: |
    faultline: 1
    levels: [az, instance]
    topology: {a: [writer], b: [reader]}
    services:
      db: {system: aurora, replicas: [writer, reader]}
  run: can FILE kill writer
  exit: 1
  text: ['(?m)^no:']

- name: observers-version-1-drain-region
  why: >-
    Observers of a version 1 placement are never promoted: Confluent's multi-region tutorial stops the brokers of the
    first region and shows 'Leader: none' until an unclean election.
  files:
    topics.txt: |
      Topic: ledger	PartitionCount: 1	ReplicationFactor: 4	Configs: min.insync.replicas=1,confluent.placement.constraints={"version":1,"replicas":[{"count":2,"constraints":{"rack":"north"}}],"observers":[{"count":2,"constraints":{"rack":"south"}}]}
      	Topic: ledger	Partition: 0	Leader: 11	Replicas: 11,12,21,22	Isr: 11,12	Offline: 	Observers: 21,22
    brokers.txt: |
      k11.example.net:9092 (id: 11 rack: north) -> (
      	Produce(0): 0 to 9 [usable: 9],
      	Fetch(1): 0 to 13 [usable: 13]
      )
      k12.example.net:9092 (id: 12 rack: north) -> (
      	Produce(0): 0 to 9 [usable: 9],
      	Fetch(1): 0 to 13 [usable: 13]
      )
      k21.example.net:9092 (id: 21 rack: south) -> (
      	Produce(0): 0 to 9 [usable: 9],
      	Fetch(1): 0 to 13 [usable: 13]
      )
      k22.example.net:9092 (id: 22 rack: south) -> (
      	Produce(0): 0 to 9 [usable: 9],
      	Fetch(1): 0 to 13 [usable: 13]
      )
  run: can topics.txt brokers.txt drain north
  exit: 1
  text: ['(?m)^no']

- name: observers-under-min-isr-drain-one-broker
  why: 'Neighbor: with version 2 and under-min-isr, an observer steps in.'
  files:
    topics.txt: |
      Topic: invoices	PartitionCount: 1	ReplicationFactor: 4	Configs: min.insync.replicas=2,confluent.placement.constraints={"observerPromotionPolicy":"under-min-isr","version":2,"replicas":[{"count":2,"constraints":{"rack":"north"}}],"observers":[{"count":2,"constraints":{"rack":"south"}}]}
      	Topic: invoices	Partition: 0	Leader: 11	Replicas: 11,12,21,22	Isr: 11,12	Offline: 	Observers: 21,22
    brokers.txt: |
      k11.example.net:9092 (id: 11 rack: north) -> (
      	Produce(0): 0 to 9 [usable: 9],
      	Fetch(1): 0 to 13 [usable: 13]
      )
      k12.example.net:9092 (id: 12 rack: north) -> (
      	Produce(0): 0 to 9 [usable: 9],
      	Fetch(1): 0 to 13 [usable: 13]
      )
      k21.example.net:9092 (id: 21 rack: south) -> (
      	Produce(0): 0 to 9 [usable: 9],
      	Fetch(1): 0 to 13 [usable: 13]
      )
      k22.example.net:9092 (id: 22 rack: south) -> (
      	Produce(0): 0 to 9 [usable: 9],
      	Fetch(1): 0 to 13 [usable: 13]
      )
  run: can topics.txt brokers.txt drain broker-12
  exit: 0
  text: ['(?m)^yes:']

- name: consul-without-leader-fails-the-check
  why: >-
    The output says that there is no leader, and the program repeats it. So writes have stopped: an error, not exit status
    0 (consul 3478).
  files:
    paste.txt: |
      Node      Address         Status  Type    Build   Protocol  DC    Partition  Segment
      server-1  10.7.0.11:8301  alive   server  1.19.2  2         main  default    <all>
      server-2  10.7.0.12:8301  alive   server  1.19.2  2         main  default    <all>
      server-3  10.7.0.13:8301  alive   server  1.19.2  2         main  default    <all>

      Error getting peers: Failed to retrieve raft configuration: Unexpected response code: 500 (No cluster leader)
  run: check paste.txt
  exit: 1
  text: ['(?m)^failed:']

- name: kafka-describe-ends-with-an-error
  why: >-
    kafka-topics prints topic after topic, and its error on standard output. The topics after the error are missing
    (TopicCommand.describeTopic).
  files:
    topics.txt: |
      Topic: audit	TopicId: q1Sh6o9TQkKxYt0aVZb3au	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: audit	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
      Error while executing topic command : Topic authorization failed.
    brokers.txt: |
      b1:9092 (id: 1 rack: r1 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
      b2:9092 (id: 2 rack: r2 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
      b3:9092 (id: 3 rack: r3 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
  run: can topics.txt brokers.txt drain broker-2
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: observers-of-version-1-are-never-promoted
  why: >-
    Constraints of version 1 promote no observer, as the notes of kafka-observers say. One replica is left in sync, and
    two are needed.
  files:
    topics.txt: |
      Topic: pay	PartitionCount: 1	ReplicationFactor: 4	Configs: min.insync.replicas=2,confluent.placement.constraints={"version":1,"replicas":[{"count":2,"constraints":{"rack":"a"}}],"observers":[{"count":2,"constraints":{"rack":"b"}}]}
      	Topic: pay	Partition: 0	Leader: 1	Replicas: 1,2,3,4	Isr: 1,2	Offline: 	Observers: 3,4
    brokers.txt: |
      b1:9092 (id: 1 rack: r1 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
      b2:9092 (id: 2 rack: r2 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
      b3:9092 (id: 3 rack: r3 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
      b4:9092 (id: 4 rack: r4 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
  run: can topics.txt brokers.txt drain broker-2
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: observers-with-the-policy-leader-is-observer
  why: This policy promotes observers only while an observer leads (Confluent, Multi-Region Clusters).
  files:
    topics.txt: |
      Topic: pay	PartitionCount: 1	ReplicationFactor: 4	Configs: min.insync.replicas=2,confluent.placement.constraints={"observerPromotionPolicy":"leader-is-observer","version":2,"replicas":[{"count":2,"constraints":{"rack":"a"}}],"observers":[{"count":2,"constraints":{"rack":"b"}}]}
      	Topic: pay	Partition: 0	Leader: 1	Replicas: 1,2,3,4	Isr: 1,2	Offline: 	Observers: 3,4
    brokers.txt: |
      b1:9092 (id: 1 rack: r1 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
      b2:9092 (id: 2 rack: r2 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
      b3:9092 (id: 3 rack: r3 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
      b4:9092 (id: 4 rack: r4 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
  run: can topics.txt brokers.txt drain broker-2
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: observers-with-the-policy-under-min-isr
  why: 'Control: this policy replaces the replica.'
  files:
    topics.txt: |
      Topic: pay	PartitionCount: 1	ReplicationFactor: 4	Configs: min.insync.replicas=2,confluent.placement.constraints={"observerPromotionPolicy":"under-min-isr","version":2,"replicas":[{"count":2,"constraints":{"rack":"a"}}],"observers":[{"count":2,"constraints":{"rack":"b"}}]}
      	Topic: pay	Partition: 0	Leader: 1	Replicas: 1,2,3,4	Isr: 1,2	Offline: 	Observers: 3,4
    brokers.txt: |
      b1:9092 (id: 1 rack: r1 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
      b2:9092 (id: 2 rack: r2 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
      b3:9092 (id: 3 rack: r3 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
      b4:9092 (id: 4 rack: r4 isFenced: false) -> (
      	Produce(0): 0 to 12 [usable: 12]
      )
  run: can topics.txt brokers.txt drain broker-2
  exit: 0
  text: ['(?m)^yes:']

- name: terminating-pod-is-no-member
  why: zk-2 is being deleted, and is still Ready. Disruption budgets do not count such a pod (countHealthyPods).
  files:
    nodes.json: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Node",
                  "metadata": {
                      "name": "w1",
                      "labels": {
                          "topology.kubernetes.io/zone": "z1"
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "type": "Ready",
                              "status": "True"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Node",
                  "metadata": {
                      "name": "w2",
                      "labels": {
                          "topology.kubernetes.io/zone": "z2"
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "type": "Ready",
                              "status": "True"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Node",
                  "metadata": {
                      "name": "w3",
                      "labels": {
                          "topology.kubernetes.io/zone": "z3"
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "type": "Ready",
                              "status": "True"
                          }
                      ]
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
    pods.json: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "name": "zk-0",
                      "namespace": "db",
                      "ownerReferences": [
                          {
                              "kind": "StatefulSet",
                              "name": "zk"
                          }
                      ]
                  },
                  "spec": {
                      "nodeName": "w1",
                      "containers": [
                          {
                              "name": "main",
                              "image": "zookeeper:3.9"
                          }
                      ]
                  },
                  "status": {
                      "phase": "Running",
                      "conditions": [
                          {
                              "type": "Ready",
                              "status": "True"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "name": "zk-1",
                      "namespace": "db",
                      "ownerReferences": [
                          {
                              "kind": "StatefulSet",
                              "name": "zk"
                          }
                      ]
                  },
                  "spec": {
                      "nodeName": "w2",
                      "containers": [
                          {
                              "name": "main",
                              "image": "zookeeper:3.9"
                          }
                      ]
                  },
                  "status": {
                      "phase": "Running",
                      "conditions": [
                          {
                              "type": "Ready",
                              "status": "True"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Pod",
                  "metadata": {
                      "name": "zk-2",
                      "namespace": "db",
                      "ownerReferences": [
                          {
                              "kind": "StatefulSet",
                              "name": "zk"
                          }
                      ],
                      "deletionTimestamp": "2026-03-01T10:05:00Z",
                      "deletionGracePeriodSeconds": 300
                  },
                  "spec": {
                      "nodeName": "w3",
                      "containers": [
                          {
                              "name": "main",
                              "image": "zookeeper:3.9"
                          }
                      ]
                  },
                  "status": {
                      "phase": "Running",
                      "conditions": [
                          {
                              "type": "Ready",
                              "status": "True"
                          }
                      ]
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  run: can nodes.json pods.json drain w1 --pause 1m
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: page-of-pods
  why: A list of the API with 'continue' is one page of it.
  files:
    nodes.json: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "v1",
                  "kind": "Node",
                  "metadata": {
                      "name": "w1",
                      "labels": {
                          "topology.kubernetes.io/zone": "z1"
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "type": "Ready",
                              "status": "True"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Node",
                  "metadata": {
                      "name": "w2",
                      "labels": {
                          "topology.kubernetes.io/zone": "z2"
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "type": "Ready",
                              "status": "True"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "v1",
                  "kind": "Node",
                  "metadata": {
                      "name": "w3",
                      "labels": {
                          "topology.kubernetes.io/zone": "z3"
                      }
                  },
                  "status": {
                      "conditions": [
                          {
                              "type": "Ready",
                              "status": "True"
                          }
                      ]
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
    pods.json: |
      {"kind": "PodList", "apiVersion": "v1", "metadata": {"resourceVersion": "9", "continue": "bmV4dA",
        "remainingItemCount": 700}, "items": [{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "zk-0",
        "namespace": "db", "ownerReferences": [{"kind": "StatefulSet", "name": "zk"}]}, "spec": {"nodeName": "w1",
        "containers": [{"name": "main", "image": "zookeeper:3.9"}]}, "status": {"phase": "Running",
        "conditions": [{"type": "Ready", "status": "True"}]}}, {"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": "zk-1", "namespace": "db", "ownerReferences": [{"kind": "StatefulSet", "name": "zk"}]},
        "spec": {"nodeName": "w2", "containers": [{"name": "main", "image": "zookeeper:3.9"}]},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}, {"apiVersion": "v1",
        "kind": "Pod", "metadata": {"name": "zk-2", "namespace": "db", "ownerReferences": [{"kind": "StatefulSet",
        "name": "zk"}]}, "spec": {"nodeName": "w3", "containers": [{"name": "main", "image": "zookeeper:3.9"}]},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}]}
  run: can nodes.json pods.json drain w1 --pause 1m
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: page-of-power-feeds
  why: >-
    The list has 'next' and a larger 'count'. The next page has the feed of r2, from the same panel. A page of devices is
    refused.
  files:
    members.json: |
      {"header": {"cluster_id": 7, "member_id": 11}, "members": [{"ID": 11, "name": "n1",
        "peerURLs": ["http://10.0.0.1:2380"], "clientURLs": ["http://10.0.0.1:2379"]}, {"ID": 12, "name": "n2",
        "peerURLs": ["http://10.0.0.2:2380"], "clientURLs": ["http://10.0.0.2:2379"]}, {"ID": 13, "name": "n3",
        "peerURLs": ["http://10.0.0.3:2380"], "clientURLs": ["http://10.0.0.3:2379"]}]}
    status.json: |
      [{"Endpoint": "http://10.0.0.1:2379", "Status": {"header": {"cluster_id": 7, "member_id": 11, "revision": 9,
        "raft_term": 2}, "version": "3.6.4", "dbSize": 20480, "leader": 11, "raftIndex": 900000, "raftTerm": 2,
        "raftAppliedIndex": 900000, "dbSizeInUse": 16384, "storageVersion": "3.6.0", "dbSizeQuota": 2147483648,
        "downgradeInfo": {}}}, {"Endpoint": "http://10.0.0.2:2379", "Status": {"header": {"cluster_id": 7,
        "member_id": 12, "revision": 9, "raft_term": 2}, "version": "3.6.4", "dbSize": 20480, "leader": 11,
        "raftIndex": 900000, "raftTerm": 2, "raftAppliedIndex": 900000, "dbSizeInUse": 16384,
        "storageVersion": "3.6.0", "dbSizeQuota": 2147483648, "downgradeInfo": {}}},
        {"Endpoint": "http://10.0.0.3:2379", "Status": {"header": {"cluster_id": 7, "member_id": 13, "revision": 9,
        "raft_term": 2}, "version": "3.6.4", "dbSize": 20480, "leader": 11, "raftIndex": 900000, "raftTerm": 2,
        "raftAppliedIndex": 900000, "dbSizeInUse": 16384, "storageVersion": "3.6.0", "dbSizeQuota": 2147483648,
        "downgradeInfo": {}}}]
    devices.json: |
      {"count": 3, "next": null, "previous": null, "results": [{"id": 1, "url": "https://nb/api/dcim/devices/1/",
        "name": "n1", "device_type": {"id": 1}, "role": {"id": 1}, "site": {"id": 1, "name": "ams"},
        "rack": {"id": 1, "name": "r1"}, "position": 1, "status": {"value": "active", "label": "Active"}}, {"id": 2,
        "url": "https://nb/api/dcim/devices/2/", "name": "n2", "device_type": {"id": 1}, "role": {"id": 1},
        "site": {"id": 1, "name": "ams"}, "rack": {"id": 2, "name": "r2"}, "position": 1,
        "status": {"value": "active", "label": "Active"}}, {"id": 3, "url": "https://nb/api/dcim/devices/3/",
        "name": "n3", "device_type": {"id": 1}, "role": {"id": 1}, "site": {"id": 1, "name": "ams"},
        "rack": {"id": 3, "name": "r3"}, "position": 1, "status": {"value": "active", "label": "Active"}}]}
    feeds.json: |
      {"count": 3, "next": "https://nb/api/dcim/power-feeds/?limit=1&offset=1", "previous": null,
        "results": [{"id": 1, "url": "https://nb/api/dcim/power-feeds/1/", "name": "f1", "power_panel": {"id": 1,
        "name": "panel-1"}, "rack": {"id": 1, "name": "r1"}, "status": {"value": "active"},
        "supply": {"value": "ac"}, "voltage": 230, "amperage": 16}]}
  run: can members.json status.json devices.json feeds.json kill panel-1
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: ceph-group-waits-for-recovery
  why: >-
    All three OSDs are acting, but one lacks objects. 'ceph osd ok-to-stop' counts only those in avail_no_missing for a
    degraded group.
  files:
    tree.json: |2

      {"nodes": [{"id": -1, "name": "default", "type": "root", "type_id": 11, "children": [-2, -3, -4]}, {"id": -2, "name": "h0", "type": "host", "type_id": 1, "children": [0]}, {"id": -3, "name": "h1", "type": "host", "type_id": 1, "children": [1]}, {"id": -4, "name": "h2", "type": "host", "type_id": 1, "children": [2]}, {"id": 0, "name": "osd.0", "type": "osd", "type_id": 0, "status": "up"}, {"id": 1, "name": "osd.1", "type": "osd", "type_id": 0, "status": "up"}, {"id": 2, "name": "osd.2", "type": "osd", "type_id": 0, "status": "up"}], "stray": []}
    dump.json: |2

      {"epoch": 40, "fsid": "0b7f3c1e-0000-4000-8000-000000000001", "flags": "sortbitwise", "pools": [{"pool": 1, "pool_name": "vms", "type": 1, "size": 3, "min_size": 2, "crush_rule": 0, "pg_num": 1}], "osds": [{"osd": 0, "up": 1, "in": 1}, {"osd": 1, "up": 1, "in": 1}, {"osd": 2, "up": 1, "in": 1}], "erasure_code_profiles": {}}
    pgs.json: |2

      {"pg_ready": true, "pg_stats": [{"pgid": "1.0", "state": "active+recovery_wait+degraded", "up": [0, 1, 2], "acting": [0, 1, 2], "up_primary": 0, "acting_primary": 0}]}
  run: can tree.json dump.json pgs.json drain h1 --pause 1m
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: patroni-paused-in-json
  why: In maintenance mode, Patroni promotes nobody. The import says so in a note, and the answer ignores it.
  files:
    cluster.json: |
      {"members": [{"name": "p1", "role": "leader", "state": "running", "api_url": "http://10.0.0.1:8008/patroni",
        "host": "10.0.0.1", "port": 5432, "timeline": 3}, {"name": "p2", "role": "sync_standby",
        "state": "streaming", "api_url": "http://10.0.0.2:8008/patroni", "host": "10.0.0.2", "port": 5432,
        "timeline": 3, "lag": 0}, {"name": "p3", "role": "replica", "state": "streaming",
        "api_url": "http://10.0.0.3:8008/patroni", "host": "10.0.0.3", "port": 5432, "timeline": 3, "lag": 0}],
        "scope": "shop", "pause": true}
  run: can cluster.json kill p1 --pause 2m
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: sentinel-replica-with-priority-0
  why: Sentinel never promotes a replica with this priority (sentinelSelectSlave).
  files:
    masters.txt: |
      name
      cache
      ip
      10.0.0.1
      port
      6379
      runid
      1111111111111111111111111111111111111111
      flags
      master
      num-slaves
      1
      quorum
      2
    replicas.txt: |
      name
      10.0.0.2:6379
      ip
      10.0.0.2
      port
      6379
      runid
      2222222222222222222222222222222222222222
      flags
      slave
      master-link-down-time
      0
      master-link-status
      ok
      master-host
      10.0.0.1
      master-port
      6379
      slave-priority
      0
  run: can masters.txt replicas.txt drain 10.0.0.1 --pause 2m
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: mongodb-majority-needs-a-delayed-member
  why: >-
    A delayed member acknowledges no earlier than its delay, so each write with w: majority waits for an hour (MongoDB
    manual, Delayed Replica Set Members).
  files:
    conf.json: |
      {"_id": "rs0", "version": 3, "members": [{"_id": 1, "host": "m1:27017", "arbiterOnly": false, "hidden": false,
        "priority": 1, "tags": {}, "secondaryDelaySecs": 0, "votes": 1}, {"_id": 2, "host": "m2:27017",
        "arbiterOnly": false, "hidden": false, "priority": 1, "tags": {}, "secondaryDelaySecs": 0, "votes": 1},
        {"_id": 3, "host": "m3:27017", "arbiterOnly": false, "hidden": true, "priority": 0, "tags": {},
        "secondaryDelaySecs": 3600, "votes": 1}], "settings": {"getLastErrorDefaults": {"w": 1, "wtimeout": 0}}}
    status.json: |
      {"set": "rs0", "myState": 1, "members": [{"_id": 1, "name": "m1:27017", "health": 1, "stateStr": "PRIMARY",
        "optime": {"ts": {"$timestamp": {"t": 1770000000, "i": 1}}, "t": 2}}, {"_id": 2, "name": "m2:27017",
        "health": 1, "stateStr": "SECONDARY", "optime": {"ts": {"$timestamp": {"t": 1770000000, "i": 1}}, "t": 2}},
        {"_id": 3, "name": "m3:27017", "health": 1, "stateStr": "SECONDARY",
        "optime": {"ts": {"$timestamp": {"t": 1769996400, "i": 1}}, "t": 2}}], "ok": 1}
  run: can conf.json status.json drain m2
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: elasticsearch-others-only-vote
  why: A node with the role voting_only never becomes the master.
  files:
    state.json: |
      {"master_node": "id1", "nodes": {"id1": {"name": "es1", "transport_address": "10.0.0.1:9300",
        "attributes": {}, "roles": ["data", "master"]}, "id2": {"name": "es2", "transport_address": "10.0.0.2:9300",
        "attributes": {}, "roles": ["data", "master", "voting_only"]}, "id3": {"name": "es3",
        "transport_address": "10.0.0.3:9300", "attributes": {}, "roles": ["data", "master", "voting_only"]}},
        "metadata": {"cluster_coordination": {"term": 3, "last_committed_config": ["id1", "id2", "id3"]}},
        "routing_table": {"indices": {"logs": {"shards": {"0": [{"state": "STARTED", "primary": true, "node": "id1",
        "shard": 0, "index": "logs"}, {"state": "STARTED", "primary": false, "node": "id2", "shard": 0,
        "index": "logs"}, {"state": "STARTED", "primary": false, "node": "id3", "shard": 0, "index": "logs"}]}}}}}
  run: can state.json drain es1 --pause 2m
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: cockroachdb-stores-are-no-states
  why: Without the status of nodes, the ranges alone are refused as incomplete. The table of stores has no states either.
  files:
    ranges.csv: |
      start_key,end_key,range_id,range_size_mb,lease_holder,lease_holder_locality,replicas,replica_localities,voting_replicas,non_voting_replicas,learner_replicas
      /Table/106,/Max,70,1.5,1,az=a,"{1,2,3}","{az=a,az=b,az=c}","{1,2,3}",{},{}
    stores.csv: |
      node_id,store_id,capacity,available,used
      1,1,107374182400,85899345920,1073741824
      2,2,107374182400,85899345920,1073741824
      3,3,107374182400,85899345920,1073741824
  run: can ranges.csv stores.csv drain n2
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: cockroachdb-node-is-missing-in-the-status
  why: "'node status' hides a dead node once its decommissioning has begun (pkg/cli/node.go). n3 still has a vote."
  files:
    ranges.csv: |
      start_key,end_key,range_id,range_size_mb,lease_holder,lease_holder_locality,replicas,replica_localities,voting_replicas,non_voting_replicas,learner_replicas
      /Table/106,/Max,70,1.5,1,az=a,"{1,2,3}","{az=a,az=b,az=c}","{1,2,3}",{},{}
    nodes.csv: |
      id,address,sql_address,build,started_at,updated_at,locality,attrs,is_available,is_live
      1,10.0.0.1:26257,10.0.0.1:26257,v26.1.0,2026-03-01 09:00:00 +0000 UTC,2026-03-01 10:00:00 +0000 UTC,az=a,[],true,true
      2,10.0.0.2:26257,10.0.0.2:26257,v26.1.0,2026-03-01 09:00:00 +0000 UTC,2026-03-01 10:00:00 +0000 UTC,az=b,[],true,true
      4,10.0.0.4:26257,10.0.0.4:26257,v26.1.0,2026-03-01 09:00:00 +0000 UTC,2026-03-01 10:00:00 +0000 UTC,az=d,[],true,true
    stores.csv: |
      node_id,store_id,capacity,available,used
      1,1,107374182400,85899345920,1073741824
      2,2,107374182400,85899345920,1073741824
      3,3,107374182400,85899345920,1073741824
  run: can ranges.csv nodes.csv stores.csv drain n2
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: tikv-stores-without-regions
  why: The members of PD are a shard, so nothing notices that the regions are missing.
  files:
    stores.json: |
      {"count": 3, "stores": [{"store": {"id": 1, "address": "10.0.0.1:20160", "state_name": "Up"},
        "status": {"last_heartbeat_ts": "2026-03-01T10:00:00Z"}}, {"store": {"id": 2, "address": "10.0.0.2:20160",
        "state_name": "Up"}, "status": {"last_heartbeat_ts": "2026-03-01T10:00:00Z"}}, {"store": {"id": 3,
        "address": "10.0.0.3:20160", "state_name": "Up"}, "status": {"last_heartbeat_ts": "2026-03-01T10:00:00Z"}}]}
    members.json: |
      {"header": {"cluster_id": 7}, "members": [{"name": "pd1", "member_id": 1,
        "peer_urls": ["http://10.0.1.1:2380"], "client_urls": ["http://10.0.1.1:2379"]}, {"name": "pd2",
        "member_id": 2, "peer_urls": ["http://10.0.1.2:2380"], "client_urls": ["http://10.0.1.2:2379"]},
        {"name": "pd3", "member_id": 3, "peer_urls": ["http://10.0.1.3:2380"],
        "client_urls": ["http://10.0.1.3:2379"]}], "leader": {"name": "pd1", "member_id": 1,
        "peer_urls": ["http://10.0.1.1:2380"], "client_urls": ["http://10.0.1.1:2379"]}}
    health.json: '[{"name": "pd1", "member_id": 1, "client_urls": ["http://10.0.1.1:2379"], "health": true}, {"name": "pd2", "member_id": 2, "client_urls": ["http://10.0.1.2:2379"], "health": true}, {"name": "pd3", "member_id": 3, "client_urls": ["http://10.0.1.3:2379"], "health": true}]'
  run: can stores.json members.json health.json drain store-2
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: postgres-states-are-hidden
  why: Without pg_monitor, state and sync_state are NULL. The standby can be the only synchronous one.
  files:
    postgres-p1.txt: "\
      \ server    | pg_is_in_recovery | sender_host | status    | application_name | client_addr | state     | sync_state \n\
      -----------+-------------------+-------------+-----------+------------------+-------------+-----------+------------\n\
      \ p1        | f                 |             |           | p2               |             |           |            \n\
      (1 row)\n\
      \n\
      "
  run: can postgres-p1.txt drain p2
  exit: 1
  text: ['(?m)^no:']
  not_text: ['(?m)^yes']

- name: postgres-quorum-of-unknown-size
  why: With ANY 2 (p2, p3), commits wait for both. The export does not have the number, and the answer does not name the guess.
  files:
    postgres-p1.txt: "\
      \ server    | pg_is_in_recovery | sender_host | status    | application_name | client_addr | state     | sync_state \n\
      -----------+-------------------+-------------+-----------+------------------+-------------+-----------+------------\n\
      \ p1        | f                 |             |           | p2               | 10.0.0.2    | streaming | quorum     \n\
      \ p1        | f                 |             |           | p3               | 10.0.0.3    | streaming | quorum     \n\
      (2 rows)\n\
      \n\
      "
  run: can postgres-p1.txt drain p2
  text: ['(?m)^no|copies|synchronous_standby_names']

- name: kube-terminating-3
  why: >-
    etcd-2 was evicted and is shutting down (deletionTimestamp, still Ready). A second drain leaves 1 of 3; the eviction
    API answered 429.
  files:
    cluster.json: |
      {"apiVersion": "v1", "kind": "List", "items": [
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-1-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-1"}, "name": "node-1-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-1-2", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-1"}, "name": "node-1-2"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-2-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-2"}, "name": "node-2-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-2-2", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-2"}, "name": "node-2-2"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-3-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-3"}, "name": "node-3-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-3-2", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-3"}, "name": "node-3-2"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "0", "controller-revision-hash": "etcd-54f5c8bdf4", "statefulset.kubernetes.io/pod-name": "etcd-0"}, "name": "etcd-0", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "topologyKey": "kubernetes.io/hostname"}]}}, "containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-2-2", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:01:38Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "1", "controller-revision-hash": "etcd-54f5c8bdf4", "statefulset.kubernetes.io/pod-name": "etcd-1"}, "name": "etcd-1", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "topologyKey": "kubernetes.io/hostname"}]}}, "containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-1-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:01:39Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"deletionGracePeriodSeconds": 30, "deletionTimestamp": "2026-12-26T07:02:13Z", "labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "2", "controller-revision-hash": "etcd-54f5c8bdf4", "statefulset.kubernetes.io/pod-name": "etcd-2"}, "name": "etcd-2", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "topologyKey": "kubernetes.io/hostname"}]}}, "containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-3-2", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}, {"type": "DisruptionTarget", "status": "True", "reason": "EvictionByEvictionAPI"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:01:39Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "proxy", "controller-revision-hash": "6bff88747d", "pod-template-generation": "1"}, "name": "proxy-fk5w5", "namespace": "prod", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "DaemonSet", "name": "proxy"}]}, "spec": {"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["node-1-1"]}]}]}}}, "containers": [{"image": "proxy:1", "name": "main", "resources": {}}], "nodeName": "node-1-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "proxy:1", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:01:40Z"}}}], "phase": "Running"}}
      ]}
  run: can cluster.json drain node-2-2
  exit: 1
  text: ['(?m)^no']

- name: kube-missing-pods-gap
  why: >-
    etcd-1 and etcd-2 were evicted and can't be created (quota). etcd-4 shows that there are at least 5 members; the drain
    leaves 2.
  files:
    cluster.json: |
      {"apiVersion": "v1", "kind": "List", "items": [
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-1-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-1"}, "name": "node-1-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-1-2", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-1"}, "name": "node-1-2"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-2-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-2"}, "name": "node-2-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-2-2", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-2"}, "name": "node-2-2"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-3-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-3"}, "name": "node-3-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-3-2", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-3"}, "name": "node-3-2"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "0", "controller-revision-hash": "etcd-54f5c8bdf4", "statefulset.kubernetes.io/pod-name": "etcd-0"}, "name": "etcd-0", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "topologyKey": "kubernetes.io/hostname"}]}}, "containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-1-2", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T06:59:16Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "3", "controller-revision-hash": "etcd-54f5c8bdf4", "statefulset.kubernetes.io/pod-name": "etcd-3"}, "name": "etcd-3", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "topologyKey": "kubernetes.io/hostname"}]}}, "containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-2-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T06:59:19Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "4", "controller-revision-hash": "etcd-54f5c8bdf4", "statefulset.kubernetes.io/pod-name": "etcd-4"}, "name": "etcd-4", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "topologyKey": "kubernetes.io/hostname"}]}}, "containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-1-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T06:59:18Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "proxy", "controller-revision-hash": "6bff88747d", "pod-template-generation": "1"}, "name": "proxy-22xn9", "namespace": "prod", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "DaemonSet", "name": "proxy"}]}, "spec": {"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["node-1-1"]}]}]}}}, "containers": [{"image": "proxy:1", "name": "main", "resources": {}}], "nodeName": "node-1-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "proxy:1", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T06:59:19Z"}}}], "phase": "Running"}}
      ]}
  run: can cluster.json drain node-1-2
  exit: 1
  text: ['(?m)^no']

- name: kube-sentinel-second-container
  why: Sentinel is the second container, and one of 3 pods is down. 'check' of the manifest needs 2; the drain leaves 1.
  files:
    cluster.json: |
      {"apiVersion": "v1", "kind": "List", "items": [
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-1-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-1"}, "name": "node-1-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-2-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-2"}, "name": "node-2-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-3-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-3"}, "name": "node-3-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "cache", "apps.kubernetes.io/pod-index": "0", "controller-revision-hash": "cache-66c494b75b", "statefulset.kubernetes.io/pod-name": "cache-0"}, "name": "cache-0", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "cache"}]}, "spec": {"containers": [{"image": "redis:7", "name": "main", "resources": {}}, {"args": ["/data/conf/sentinel.conf"], "command": ["redis-sentinel"], "image": "redis:7", "name": "sentinel", "resources": {}}], "nodeName": "node-3-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "cache"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "redis:7", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:02:30Z"}}}, {"image": "redis:7", "name": "sentinel", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:02:30Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "cache", "apps.kubernetes.io/pod-index": "1", "controller-revision-hash": "cache-66c494b75b", "statefulset.kubernetes.io/pod-name": "cache-1"}, "name": "cache-1", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "cache"}]}, "spec": {"containers": [{"image": "redis:7", "name": "main", "resources": {}}, {"args": ["/data/conf/sentinel.conf"], "command": ["redis-sentinel"], "image": "redis:7", "name": "sentinel", "resources": {}}], "nodeName": "node-2-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "cache"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "redis:7", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:02:30Z"}}}, {"image": "redis:7", "name": "sentinel", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:02:30Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "cache", "apps.kubernetes.io/pod-index": "2", "controller-revision-hash": "cache-66c494b75b", "statefulset.kubernetes.io/pod-name": "cache-2"}, "name": "cache-2", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "cache"}]}, "spec": {"containers": [{"image": "redis:7", "name": "main", "resources": {}}, {"args": ["/data/conf/sentinel.conf"], "command": ["redis-sentinel"], "image": "redis:7", "name": "sentinel", "resources": {}}], "nodeName": "node-1-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "cache"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "False"}], "containerStatuses": [{"image": "redis:7", "name": "main", "ready": false, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:02:30Z"}}}, {"image": "redis:7", "name": "sentinel", "ready": false, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:02:30Z"}}}], "phase": "Running"}}
      ]}
  run: can cluster.json drain node-3-1
  exit: 1
  text: ['(?m)^no']

- name: kube-one-namespace-empty
  why: >-
    The pods were exported without -A, and etcd runs in another namespace. The table of room warns about that, but 'can'
    says a plain yes.
  files:
    cluster.json: |
      {"apiVersion": "v1", "kind": "List", "items": [
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-1-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-1"}, "name": "node-1-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-1-2", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-1"}, "name": "node-1-2"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-2-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-2"}, "name": "node-2-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-2-2", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-2"}, "name": "node-2-2"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-3-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-3"}, "name": "node-3-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-3-2", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-3"}, "name": "node-3-2"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "proxy", "controller-revision-hash": "6bff88747d", "pod-template-generation": "1"}, "name": "proxy-fk5w5", "namespace": "prod", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "DaemonSet", "name": "proxy"}]}, "spec": {"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["node-1-1"]}]}]}}}, "containers": [{"image": "proxy:1", "name": "main", "resources": {}}], "nodeName": "node-1-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "proxy:1", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:01:40Z"}}}], "phase": "Running"}}
      ]}
  run: can cluster.json drain node-1-1
  text: ['(?i)namespace|-A\b']

- name: kube-forbidden-all
  why: >-
    Without permission, kubectl prints an empty list, an error, and exits with 1. Its error must be shown. The script
    plays kubectl.
  files:
    play.sh: |
      echo '{"apiVersion": "v1", "items": [], "kind": "List", "metadata": {"resourceVersion": ""}}'
      echo 'Error from server (Forbidden): User "ops" cannot list this resource at the cluster scope' >&2
      exit 1
  run: connect kubernetes --once --via 'sh play.sh'
  exit: 3
  text: [Forbidden]

- name: unknown-rack-is-not-blamed-for-stated-headroom
  why: db has no headroom wherever the virtual machines are.
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {fra: {fra-1: [f1, f2], fra-2: [old1]}, ams: {ams-1: [a1, a2]}, cloud: [vm1, vm2]}
    shared:
      fra-a: {kind: power, members: [fra-1, fra-2], paired_with: fra-b}
      fra-b: {kind: power, members: [fra-1]}
    services:
      etcd: {system: etcd, replicas: [f1, vm1, a1]}
      db: {system: patroni, replicas: [f2, a2, {at: vm2, role: backup}], needs: [etcd], survive: [site], rpo: 1m, rto: 5m}
  run: can FILE isolate fra-a
  exit: 0
  text: ['^yes']
  not_text: [share one rack]

- name: may-stop-keeps-an-unknown-that-others-need
  why: cache may stop, but app may not, and it needs cache, whose sentinels could all be in dc1.
  files:
    alone.yaml: |
      faultline: 1
      levels: [dc, host]
      topology: {dc1: [r1, r2], dc2: [r3, r4]}
      services:
        cache: {system: redis-sentinel, replicas: [r1, r2, r3], may_lose: all}
  steps:
    - run: can alone.yaml drain dc1 --may-stop cache --pause 5m --format json
      exit: 0
      json: {can: true}
    - shell: |
        (cat alone.yaml; echo '  app: {system: stateless, replicas: [r3, r4], needs: [cache]}') > needed.yaml
    - run: can needed.yaml drain dc1 --may-stop cache --pause 5m --format json
      exit: 1
      json: {answer: unknown}

- name: unread-not-named
  why: An answer that rests on an unread setting names it, as check does.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: ledgerd, like: raft, rf: 1, replicas: [a, b, c]}
  run: can FILE drain a
  exit: 0
  text: [without rf \(not read\)]

- name: hidden-assumption
  why: A yes that needs a setting other than the product's default must be a doubt, or at least name it.
  yaml: |
    faultline: 1
    levels: [dc]
    topology: [dc1, dc2, dc3]
    services:
      chat: {system: nats-jetstream, replicas: [dc1, dc2, dc3], survive: [dc]}
  run: can FILE drain dc1
  exit: 1
  text: [num_replicas]

- name: minio-sites-with-a-role
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {east: [e1, e2, e3, e4], west: [w1, w2, w3, w4]}
    services:
      s: {system: minio-site-replication, replicas: [{at: e1, role: primary}, e2, e3, e4, w1, w2, w3, w4]}
  run: can FILE drain e2 e3 e4 w2 w3 w4
  exit: 1
  text: ['^no']

- name: together-behind-another-service
  why: The zone alone decides for small, which must not hide that it also does for db, with the number of copies.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4], unknown: [n5]}
    services:
      small: {system: etcd, replicas: [n2, n1, n5], survive: [zone]}
      db: {system: cockroachdb, replicas: [n2, n1, n3, n4, n5], survive: [zone]}
  steps:
    - run: can FILE kill a
      exit: 1
      text: ['db .*\(1\)\(2\)', "if that is the same zone, small ", "if that is the same zone and it keeps the usual 3 copies, db "]
    - run: whatif FILE kill a
      text: ['db .* in doubt \(1\)\(2\)', 'small .* in doubt \(1\)(?!\()']
    - run: check FILE
      text: ["can't tell whether 'small' survives", "can't tell whether 'db' survives"]
    - run: worst FILE
      text: [how many copies db keeps]

- name: together-copies-hide-nothing
  why: With a copy on each machine, two can be on c1, and three of four are needed. The usual three copies would survive that.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {eu: {a: [a1], b: [b1], c: [c1]}}
    services:
      db: {system: cockroachdb, replicas: [c1, a1, b1, eu]}
  run: can FILE isolate c1 --pause 5m
  exit: 1
  text: ["doesn't say where db runs"]

- name: together-outage-hides-nothing
  why: If both are down, db has stopped before the step. If only one is, the step stops it.
  yaml: |
    faultline: 1
    topology: [n1, n2, n3]
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
    doubts:
      n1: {text: n1 may be down, reading: state, machines: [n1]}
      n2: {text: n2 may be down, reading: state, machines: [n2]}
  run: can FILE isolate n3
  exit: 1
  text: [n1 may be down, n2 may be down]
