- name: own-quorum-opensearch
  why: Every OpenSearch node is eligible as cluster manager by default.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      search: {system: opensearch, replication_factor: 3, replicas: [n1, n2, n3]}
  run: can FILE drain dc1
  exit: 1
  text: [managers]
  not_text: [can't tell]

- name: own-quorum-elasticsearch-minority
  why: Two of three masters are left.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      search: {system: elasticsearch, replication_factor: 3, replicas: [n1, n2, n3]}
  run: can FILE drain dc2
  exit: 0
  text: ['(?m)^yes:']

- name: own-quorum-elasticsearch-whatif
  why: whatif names the masters and where they come from.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      search: {system: elasticsearch, replication_factor: 3, replicas: [n1, n2, n3]}
  run: whatif FILE kill dc1
  exit: 0
  text: [its masters, read-only, as by default]

- name: own-quorum-dedicated-masters
  why: The file has masters, so the data nodes don't vote.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [n1, n2, m1], dc2: [n3, m2], dc3: [m3]}
    services:
      masters: {system: elasticsearch-masters, replicas: [m1, m2, m3]}
      search: {system: elasticsearch, replication_factor: 3, replicas: [n1, n2, n3], needs: {masters: read-only}}
  run: can FILE drain dc1
  exit: 0
  text: ['(?m)^yes:']
  not_text: ['\(masters\)']

- name: own-quorum-two-indexes
  why: Indexes that share a node are probably one cluster of three nodes, but two clusters can share a machine.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      logs: {system: elasticsearch, replicas: [n1, n2]}
      shop: {system: elasticsearch, replicas: [n2, n3]}
  steps:
    - run: can FILE drain n2
      exit: 1
      text: ["^no: can't tell", 'shares its masters']
    - run: can FILE drain n2 --assume elasticsearch-own-cluster
      exit: 0
      text: ['(?m)^yes:']

- name: zone-unaware-1
  why: >-
    By default, both copies of a shard may be in one zone. The answer must be no, or say that it assumes copies in
    different zones.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [e1, e2], b: [e3, e4], c: [e5, e6]}
    services:
      logs: {system: elasticsearch, replicas: ['e(1..6)']}
  run: can FILE drain b
  text: ['(?m)^no\b|spread|aware|more than 1 copy|different zones']

- name: zone-unaware-with-copies
  why: The number of copies does not make Elasticsearch zone-aware.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6]}
    services:
      logs: {system: elasticsearch, number_of_replicas: 1, replicas: ['n(1..6)']}
  run: can FILE drain b
  exit: 1
  text: [can't tell, zone-aware]

- name: zone-aware
  why: spread says that it is zone-aware.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6]}
    services:
      logs: {system: elasticsearch, number_of_replicas: 1, spread: zone, replicas: ['n(1..6)']}
  run: can FILE drain b
  exit: 0
  text: ['(?m)^yes:']

- name: diff-other-example
  why: Another order of domains finds another shard first, which is no new finding.
  yaml: |
    faultline: 1
    levels: [dc, rack, node]
    topology: {dc1: {r1: [n1, n2, n3], r2: [n4, n5, n6], r3: [n7]}, dc2: {r4: [n8, n9], r5: [n10, n11], r6: [n12, n13, n14]}}
    services:
      co5: {system: elasticsearch-masters, replicas: [n3, n9]}
      s5: {system: elasticsearch, shards: {p-0: [n7, n11, n9], p-1: [n6, n14, n3], p-2: [n1, n8, n4]}, needs: {co5: freeze}, survive: [2 node], rto: 2m}
  files:
    new.yaml: |
      faultline: 1
      levels: [dc, rack, node]
      topology: {dc2: {r6: [n14,n13,n12], r5: [n11,n10], r4: [n9,n8]}, dc1: {r3: [n7], r2: [n6,n5,n4], r1: [n3,n2,n1]}}
      services:
        co5: {system: elasticsearch-masters, replicas: [n3, n9]}
        s5: {system: elasticsearch, shards: {p-0: [n7, n11, n9], p-1: [n6, n14, n3], p-2: [n1, n8, n4]}, needs: {co5: freeze}, survive: [2 node], rto: 2m}
  run: diff FILE new.yaml
  exit: 0
  text: [neither worse nor better]
  not_text: [is worse]

- name: extra-service-masters
  why: Two of three masters are gone, but a copy of each shard is left.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2], c: [n3]}
    services:
      es: {system: elasticsearch, number_of_replicas: 2, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 n2 -f json
  exit: 0
  json: {services: [{name: es, status: read-only}, {name: es (masters), status: down}]}
  not_text: ['"data": "(tail|lost)"']

- name: stop-elasticsearch-three-of-five
  why: >-
    "If you stop half or more of the nodes in the voting configuration at the same time then the cluster will be
    unavailable" (Elastic documentation, voting configurations).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e]
    services:
      s: {system: elasticsearch-masters, replicas: [a, b, c, d, e]}
  run: can FILE drain a b c
  exit: 1
  text: ['(?m)^no:']

- name: stop-elasticsearch-in-batches
  why: >-
    "If you stop half or more of the nodes in the voting configuration at the same time then the cluster will be
    unavailable" (Elastic documentation, voting configurations).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e]
    services:
      s: {system: elasticsearch-masters, replicas: [a, b, c, d, e]}
  run: batches FILE
  text: [in 3 batches]

- name: elasticsearch-three-machines-one-replica
  why: >-
    number_of_replicas is 1 by default, so a shard has two copies on any two of the machines (Elasticsearch reference,
    index settings).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [n1], rack-2: [n2], rack-3: [n3], rack-4: [n4], rack-5: [n5]}
    services:
      logs: {system: elasticsearch, number_of_replicas: 1, replicas: [n1, n2, n3]}
  run: can FILE drain n1 n2
  exit: 1
  text: ['^no: ']

- name: repair-elasticsearch-without-masters
  why: >-
    Nothing is copied while the part that orders the copying is down: changes of the routing table need a master
    (elastic/elasticsearch pull 60605). So e2 had the only copy.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m1, m2, m3, e1, e2, e3, e4, e5]
    services:
      m: {system: elasticsearch-masters, replicas: [m1, m2, m3]}
      s: {system: elasticsearch, needs: {m: read-only}, replicas: [e1, e2]}
  run: whatif FILE kill e1 m1 m2 then repair then kill e2 --format json
  exit: 0
  groups: [{service: s, name: s, reads: 'no', data: lost}]

- name: repair-elasticsearch-with-masters
  why: 'The neighbor: with two of three masters the replica is made anew on another node.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m1, m2, m3, e1, e2, e3, e4, e5]
    services:
      m: {system: elasticsearch-masters, replicas: [m1, m2, m3]}
      s: {system: elasticsearch, needs: {m: read-only}, replicas: [e1, e2]}
  run: whatif FILE kill e1 m1 then repair then kill e2 --format json
  exit: 0
  groups: [{service: s, name: s, reads: 'yes', data: safe}]

- name: replace-elasticsearch-without-masters
  why: >-
    A new, empty node gets no shard without a master, and e2 had the only copy (elastic/elasticsearch pull 60605: changes
    of the routing table need a master).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m1, m2, m3, e1, e2, e3, e4, e5]
    services:
      m: {system: elasticsearch-masters, replicas: [m1, m2, m3]}
      s: {system: elasticsearch, needs: {m: read-only}, replicas: [e1, e2]}
  run: whatif FILE kill e1 m1 m2 then replace e1 then kill e2 --format json
  exit: 0
  groups: [{service: s, name: s, reads: 'no', data: lost}]

- name: repair-names-the-dependency
  why: The reason for the missing copy is the service that orders it.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m1, m2, m3, e1, e2, e3, e4, e5]
    services:
      m: {system: elasticsearch-masters, replicas: [m1, m2, m3]}
      s: {system: elasticsearch, needs: {m: read-only}, replicas: [e1, e2]}
  run: whatif FILE kill e1 m1 m2 then repair
  exit: 0
  text: ['1 replica of s is not replaced: this needs m, which is down']

- name: no-member-is-added-without-masters
  why: The masters assign the copies of a shard.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m1, m2, m3, e1, e2, e3, e4, e5]
    services:
      m: {system: elasticsearch-masters, replicas: [m1, m2, m3]}
      s: {system: elasticsearch, needs: {m: read-only}, replicas: [e1, e2]}
  run: whatif FILE kill m1 m2 then add s e3
  exit: 0
  text: ["no effect: +'add s e3': changes of members need its dependencies"]

- name: start-empty-elasticsearch
  why: >-
    After all copies are lost, people start again with nothing: writes work, and the data is lost. The command is
    'allocate_empty_primary' with accept_data_loss (Elasticsearch reference, cluster reroute API).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, m]
    services:
      masters: {system: elasticsearch-masters, replicas: [m]}
      s: {system: elasticsearch, replicas: [a, b], needs: {masters: read-only}}
  run: whatif FILE kill a b then replace a b then accept s --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', data: lost}]

- name: opensearch-replaces-the-manager-first
  why: >-
    Measured with OpenSearch 2.19.7: 65 s if the failed machine was the manager, too, and 33 s otherwise. A new manager is
    elected after 30 s, and detects the failure of the node after 30 s more.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      managers: {system: opensearch-managers, replicas: [n1, n2, n3]}
      db: {system: opensearch, replicas: [n1, n2, n3], needs: {managers: freeze}}
  run: whatif FILE kill n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', rto_s: 67}]

- name: opensearch-loses-another-node
  why: 'The neighbor: the manager is up, and detects the failure after 33 s.'
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      managers: {system: opensearch-managers, replicas: [n1, n2, n3]}
      db: {system: opensearch, replicas: [n1, n2, n3], needs: {managers: freeze}}
  run: whatif FILE kill n2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', rto_s: 33}]

- name: opensearch-rto-counts-the-manager
  why: The same pause is longer than the required 40 s.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      managers: {system: opensearch-managers, replicas: [n1, n2, n3]}
      db: {system: opensearch, replicas: [n1, n2, n3], needs: {managers: freeze}, survive: [node], rto: 40s}
  run: check FILE
  exit: 1
  text: ["(?s)'db' pauses about 65 s if n1 fails.*'rto' allows 40 s"]

- name: opensearch-restarts-only-with-a-manager
  why: 'Measured with OpenSearch 2.19.7: a node that starts without a manager has no cluster state, and answers searches with 503.'
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      managers: {system: opensearch-managers, replicas: [n1, n2, n3]}
      db: {system: opensearch, replicas: [n1, n2, n3], needs: {managers: freeze}}
  run: whatif FILE kill n1 n2 n3 then heal n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', reads: 'no'}]

- name: opensearch-keeps-reading-without-a-manager
  why: 'The neighbor: a node that stayed up has the cluster state, and serves searches.'
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      managers: {system: opensearch-managers, replicas: [n1, n2, n3]}
      db: {system: opensearch, replicas: [n1, n2, n3], needs: {managers: freeze}}
  run: whatif FILE kill n2 n3 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', reads: 'yes'}]

- name: elasticsearch-writes-until-it-misses-the-master
  why: >-
    Measured with OpenSearch 2.19.7 and cluster.no_cluster_manager_block: write, which is the default of Elasticsearch.
    Nodes notice the failure of the master after 30 s, when the others elect a new one. Writes paused for less than a
    second.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, c1, c2, c3]
    services:
      masters: {system: elasticsearch-masters, replicas: [c1, c2, c3]}
      db: {system: elasticsearch, replicas: [n1, n2], needs: {masters: read-only}}
  run: whatif FILE kill c1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', rto_s: 1}]

- name: opensearch-syncs-a-disk-four-times
  why: >-
    Measured with OpenSearch 2.19.7: a write took 734 ms longer, and 747 ms with two slow replicas. A sync of the translog
    writes two files, and waits for the sync of the write before (Translog.java, Checkpoint.java).
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      managers: {system: opensearch-managers, replicas: [n1, n2, n3]}
      db: {system: opensearch, replicas: [n1, n2, n3], needs: {managers: freeze}}
  run: whatif FILE slow n1 200ms disk
  exit: 0
  text: ['db .* (79[89][.0-9]*|800) ms slower']

- name: elasticsearch-voting-only-master
  why: A voting-only node votes and is never elected (Elasticsearch reference, Voting-only master-eligible node).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: elasticsearch-masters, replicas: [a, b, {at: c, role: voting_only}]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes'}]

- name: elasticsearch-copies-in-different-racks
  why: >-
    Without allocation awareness, both copies of a shard can be in one rack (Elasticsearch reference, shard allocation
    awareness), so the answer is not yes, and says what is unknown.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [e1, e2], rack-2: [e3, e4], rack-3: [e5, e6]}
    services:
      logs: {system: elasticsearch, replication_factor: 2, replicas: [e1, e2, e3, e4, e5, e6]}
  run: can FILE drain rack-2
  exit: 1
  text: ["^no: can't tell", 'unknown: .*spreads its copies over racks', 'write ''cluster.routing.allocation.awareness.attributes: rack''']

- name: elasticsearch-copies-in-one-rack
  why: 'The neighbor: spread says that a rack can have both copies.'
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [e1, e2], rack-2: [e3, e4]}
    services:
      logs: {system: elasticsearch, replication_factor: 2, spread: {rack: 2}, replicas: [e1, e2, e3, e4]}
  run: can FILE drain rack-2
  exit: 1
  text: ['^no: ']

- name: masters-of-one-name-need-their-ids
  why: >-
    By default, _cat/nodes has neither an ID nor a port, and full_id=true gives the whole ID (RestNodesAction.java). Columns that a
    product lacks are left out (RestTable.java). Three of five masters are on es1.
  files:
    plain.json: |
      [{"ip": "192.0.2.1", "node.role": "dm", "master": "-", "name": "es1"}, {"ip": "192.0.2.1", "node.role": "dm", "master": "-", "name": "es1"},
       {"ip": "192.0.2.1", "node.role": "dm", "master": "-", "name": "es1"}, {"ip": "192.0.2.2", "node.role": "dm", "master": "*", "name": "es2"},
       {"ip": "192.0.2.3", "node.role": "dm", "master": "-", "name": "es3"}]
    ids.json: |
      [{"id": "A", "ip": "192.0.2.1", "name": "es1", "node.role": "dm", "master": "-", "cluster_manager": "-"},
       {"id": "B", "ip": "192.0.2.1", "name": "es1", "node.role": "dm", "master": "-", "cluster_manager": "-"},
       {"id": "C", "ip": "192.0.2.1", "name": "es1", "node.role": "dm", "master": "-", "cluster_manager": "-"},
       {"id": "D", "ip": "192.0.2.2", "name": "es2", "node.role": "dm", "master": "*", "cluster_manager": "*"},
       {"id": "E", "ip": "192.0.2.3", "name": "es3", "node.role": "dm", "master": "-", "cluster_manager": "-"}]
    shards.json: |
      [{"index": "logs", "shard": "0", "prirep": "p", "state": "STARTED", "ip": "192.0.2.2", "node": "es2"},
       {"index": "logs", "shard": "0", "prirep": "r", "state": "STARTED", "ip": "192.0.2.3", "node": "es3"}]
  steps:
    - {run: import --how elasticsearch, text: ['_cat/nodes\?format=json&full_id=true&h=id,']}
    - {run: can plain.json shards.json drain es1, exit: 1, text: ["can't tell", more than once without an ID], not_text: ['(?m)^yes']}
    - {run: can ids.json shards.json drain es1, exit: 1, text: ['2 up, needs 3']}
