- anchors:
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
        - Endpoint: http://10.0.0.3:2379
          Status: {header: {cluster_id: 7, member_id: 13, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 900000, raftTerm: 2, raftAppliedIndex: 900000, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
    - &endpoint-status-of-etcd-member-down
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
    - &prod-2379-endpoint-status
      tool: etcdctl
      words: prod:2379 endpoint status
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

- name: etcd-healthy
  why: 3.6, all answer
  tools: [*member-list, *endpoint-status]
  run: can drain n2 --connect etcd
  exit: 0
  text: ['(?m)^yes:']

- name: etcd-member-down
  why: n3 is down
  tools: [*member-list, *endpoint-status-of-etcd-member-down]
  run: can drain n2 --connect etcd
  exit: [1, 3]
  text: ['(?m)^no:']

- name: etcd-status-refused
  why: the states are unknown
  tools: [*member-list, {tool: etcdctl, words: endpoint status, err: "Error: etcdserver: permission denied\n", status: 1}]
  run: can drain n2 --connect etcd
  exit: [1, 3]
  text: ['(?m)^failed:']

- name: etcd-status-silent
  why: the second command fails without a word
  tools: [*member-list, {tool: etcdctl, words: endpoint status, status: 1}]
  run: can drain n2 --connect etcd
  exit: [1, 3]
  text: ['(?m)^no:']

- name: gate-options
  why: the options choose the cluster
  tools: [*prod-2379-endpoint-status, *endpoint-status, *member-list]
  run: can drain n1 --connect etcd -- --endpoints=prod:2379
  exit: 1
  text: ['(?m)^no:']

- name: gate-options-inside
  why: they can be a part of --connect
  tools: [*prod-2379-endpoint-status, *endpoint-status, *member-list]
  run: can drain n1 --connect 'etcd -- --endpoints=prod:2379'
  exit: 1
  text: ['(?m)^no:']

- name: gate-options-watch
  why: watch takes them in the same way
  tools: [*prod-2379-endpoint-status, *endpoint-status, *member-list]
  run: watch --once --connect etcd -- --endpoints=prod:2379
  exit: 1
  text: [n3]

- name: gate-other-options
  why: control for these
  tools: [*prod-2379-endpoint-status, *endpoint-status, *member-list]
  run: can drain n1 --connect etcd -- --endpoints=test:2379
  exit: 0
  text: ['(?m)^yes:']

- name: gate-via
  why: the commands run elsewhere
  tools:
    - tool: jump
      words: prod etcdctl member list
      out:
        header: {cluster_id: 7, member_id: 11}
        members:
          - {ID: 11, name: n1, peerURLs: ['http://10.0.0.1:2380'], clientURLs: ['http://10.0.0.1:2379']}
          - {ID: 12, name: n2, peerURLs: ['http://10.0.0.2:2380'], clientURLs: ['http://10.0.0.2:2379']}
          - {ID: 13, name: n3, peerURLs: ['http://10.0.0.3:2380'], clientURLs: ['http://10.0.0.3:2379']}
    - tool: jump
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
  run: can drain n1 --connect etcd --via 'jump prod'
  exit: 1
  text: ['(?m)^no:']

- name: gate-twice
  why: the first cluster would be dropped
  tools: []
  run: can drain n1 --connect 'etcd a' --connect 'etcd b'
  exit: 2
  text: [only once]

- name: gate-idle
  why: an option without an effect is named
  tools: [*endpoint-status, *member-list]
  run: connect etcd --once --force --survive none
  exit: 0
  text: [--force has no effect]

- name: gate-safe
  why: control for the next one
  tools: [*endpoint-status-of-etcd-member-down, *member-list]
  run: can drain n3 --connect etcd
  exit: 0
  text: ['(?m)^yes:']

- name: gate-unsettled
  why: the step is safe, but a member is missing
  tools: [*endpoint-status-of-etcd-member-down, *member-list]
  run: can drain n3 --connect etcd --settled
  exit: 1
  text: [hasn't settled, bring back n3]
  not_text: [instead]

- name: gate-settled
  why: all are up
  tools: [*endpoint-status, *member-list]
  run: can drain n3 --connect etcd --settled
  exit: 0
  text: ['(?m)^yes:']

- name: gate-wait
  why: a script reads only the final answer
  tools: [*endpoint-status-of-etcd-member-down, *member-list]
  run: can drain n1 --connect etcd --wait 8s --format json
  exit: 1
  text: ['\A\{"faultline"', waiting]
  not_text: ['(?s)"faultline".*"faultline"']

- name: own-etcd-few-entries
  why: they can be large
  tools:
    - *member-list
    - tool: etcdctl
      words: status
      out:
        - Endpoint: http://10.0.0.1:2379
          Status: {header: {cluster_id: 7, member_id: 11, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 900000, raftTerm: 2, raftAppliedIndex: 900000, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
        - Endpoint: http://10.0.0.2:2379
          Status: {header: {cluster_id: 7, member_id: 12, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 900000, raftTerm: 2, raftAppliedIndex: 900000, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
        - Endpoint: http://10.0.0.3:2379
          Status: {header: {cluster_id: 7, member_id: 13, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 899999, raftTerm: 2, raftAppliedIndex: 899999, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
  run: can drain n2 --connect etcd --settled
  exit: 1
  text: [n3 lacks 1 log entry]

- name: own-etcd-busy
  why: no number of entries is too many
  tools:
    - *member-list
    - tool: etcdctl
      words: status
      out:
        - Endpoint: http://10.0.0.1:2379
          Status: {header: {cluster_id: 7, member_id: 11, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 900000, raftTerm: 2, raftAppliedIndex: 900000, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
        - Endpoint: http://10.0.0.2:2379
          Status: {header: {cluster_id: 7, member_id: 12, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 900000, raftTerm: 2, raftAppliedIndex: 900000, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
        - Endpoint: http://10.0.0.3:2379
          Status: {header: {cluster_id: 7, member_id: 13, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 800000, raftTerm: 2, raftAppliedIndex: 800000, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
      later:
        - Endpoint: http://10.0.0.1:2379
          Status: {header: {cluster_id: 7, member_id: 11, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 990000, raftTerm: 2, raftAppliedIndex: 990000, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
        - Endpoint: http://10.0.0.2:2379
          Status: {header: {cluster_id: 7, member_id: 12, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 900001, raftTerm: 2, raftAppliedIndex: 900001, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
        - Endpoint: http://10.0.0.3:2379
          Status: {header: {cluster_id: 7, member_id: 13, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 900001, raftTerm: 2, raftAppliedIndex: 900001, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
  run: can drain n2 --connect etcd --settled
  exit: 0
  text: ['(?m)^yes:']

- name: own-etcd-new-member
  why: until it starts, it has no name to remember
  tools:
    - tool: etcdctl
      words: status
      out:
        - Endpoint: http://10.0.0.1:2379
          Status: {header: {cluster_id: 7, member_id: 11, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 900000, raftTerm: 2, raftAppliedIndex: 900000, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
        - Endpoint: http://10.0.0.2:2379
          Status: {header: {cluster_id: 7, member_id: 12, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 900000, raftTerm: 2, raftAppliedIndex: 900000, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
        - Endpoint: http://10.0.0.3:2379
          Status: {header: {cluster_id: 7, member_id: 13, revision: 9, raft_term: 2}, version: 3.6.4, dbSize: 20480, leader: 11,
                   raftIndex: 900000, raftTerm: 2, raftAppliedIndex: 900000, dbSizeInUse: 16384, storageVersion: 3.6.0,
                   dbSizeQuota: 2147483648, downgradeInfo: {}}
    - tool: etcdctl
      words: member list
      out:
        header: {cluster_id: 7, member_id: 11}
        members:
          - {ID: 11, name: n1, peerURLs: ['http://10.0.0.1:2380'], clientURLs: ['http://10.0.0.1:2379']}
          - {ID: 12, name: n2, peerURLs: ['http://10.0.0.2:2380'], clientURLs: ['http://10.0.0.2:2379']}
          - {ID: 13, name: n3, peerURLs: ['http://10.0.0.3:2380'], clientURLs: ['http://10.0.0.3:2379']}
          - {ID: 99, peerURLs: ['http://10.0.0.4:2380']}
      later:
        header: {cluster_id: 7, member_id: 11}
        members:
          - {ID: 11, name: n1, peerURLs: ['http://10.0.0.1:2380'], clientURLs: ['http://10.0.0.1:2379']}
          - {ID: 12, name: n2, peerURLs: ['http://10.0.0.2:2380'], clientURLs: ['http://10.0.0.2:2379']}
          - {ID: 13, name: n3, peerURLs: ['http://10.0.0.3:2380'], clientURLs: ['http://10.0.0.3:2379']}
  run: can drain n2 --connect etcd --settled --wait 30s
  exit: 0
  text: ['already down: +member-63']

- name: own-sample-etcd
  why: a single export has positions, too
  tools:
    - tool: show
      out: |
        {"header": {"cluster_id": 7, "member_id": 11}, "members": [{"ID": 11, "name": "n1", "peerURLs": ["http://10.0.0.1:2380"], "clientURLs": ["http://10.0.0.1:2379"]}, {"ID": 12, "name": "n2", "peerURLs": ["http://10.0.0.2:2380"], "clientURLs": ["http://10.0.0.2:2379"]}, {"ID": 13, "name": "n3", "peerURLs": ["http://10.0.0.3:2380"], "clientURLs": ["http://10.0.0.3:2379"]}]}
        [{"Endpoint": "http://10.0.0.1:2379", "Status": {"header": {"cluster_id": 7, "member_id": 11, "revision": 9, "raft_term": 2}, "version": "3.6.4", "dbSize": 20480, "leader": 11, "raftIndex": 900000, "raftTerm": 2, "raftAppliedIndex": 900000, "dbSizeInUse": 16384, "storageVersion": "3.6.0", "dbSizeQuota": 2147483648, "downgradeInfo": {}}}, {"Endpoint": "http://10.0.0.2:2379", "Status": {"header": {"cluster_id": 7, "member_id": 12, "revision": 9, "raft_term": 2}, "version": "3.6.4", "dbSize": 20480, "leader": 11, "raftIndex": 900000, "raftTerm": 2, "raftAppliedIndex": 900000, "dbSizeInUse": 16384, "storageVersion": "3.6.0", "dbSizeQuota": 2147483648, "downgradeInfo": {}}}, {"Endpoint": "http://10.0.0.3:2379", "Status": {"header": {"cluster_id": 7, "member_id": 13, "revision": 9, "raft_term": 2}, "version": "3.6.4", "dbSize": 20480, "leader": 11, "raftIndex": 900000, "raftTerm": 2, "raftAppliedIndex": 8, "dbSizeInUse": 16384, "storageVersion": "3.6.0", "dbSizeQuota": 2147483648, "downgradeInfo": {}}}]
  run: can drain n2 --settled -- show
  exit: 1
  text: [n3 lacks 899992]
