# Work on links, switches and power feeds. tests/properties/agreement/partitions.py covers the catalog.

- name: network-is-no-drain
  why: Without a quorum, both sides of DRBD become primaries.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {dc1: [a1, a2], dc2: [b1, b2], dc3: [c1]}
    services:
      disk: {system: drbd, replicas: [a1, b1]}
  steps:
    - run: complete --bash can FILE ''
      text: [drain, kill, isolate, cut]
      not_text: [heal]
      exit: 0
    - run: isolate dc2
      exit: 2
      text: [faultline can FILE isolate dc2]
    - run: can FILE drain dc2
      exit: 0
      text: ['^yes']
    - run: can FILE isolate dc2
      exit: 1
      text: ['dc2 can''t be isolated', 'SPLIT BRAIN', 'since step 1', 'dc3 can be isolated']
    - run: can FILE cut dc2 dc1
      exit: 1
      text: ['link between dc2 and dc1 can''t be cut']
      not_text: ['instead']
    - run: can FILE cut dc3 dc1 and drain a2 and isolate b2
      exit: 0
      text: ['cut with a2 drained and b2 isolated. disk']

- name: network-cut-off
  why: A server that nobody reaches is as good as stopped.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {dc1: [a1, a2], dc2: [b1, b2], dc3: [c1]}
    services:
      wiki: {system: single, replicas: [a1]}
  steps:
    - run: can FILE isolate dc1
      exit: 1
      text: ['wiki would be cut off', '--may-stop wiki']
    - run: can FILE isolate dc1 --format json
      exit: 1
      text: ['only inside an isolated domain']
    - run: can FILE isolate dc1 --may-stop wiki
      exit: 0
      text: ['wiki stops, as allowed']
    - run: can FILE isolate dc2 --after 'isolate dc1'
      exit: 0
      text: ['^yes']
    - run: suggest FILE --after 'drain dc1'
      exit: [0, 1]
      text: ['to empty dc1, use: --after ''kill dc1''']
    - run: suggest FILE --after 'kill dc1'
      exit: [0, 1]
      text: ['wiki']
      not_text: ['to empty']

- name: network-restarts-nothing
  why: Vault stays unsealed in a partition, but the spare is gone.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {dc1: [a1, a2], dc2: [b1, b2], dc3: [c1]}
    services:
      v: {system: vault, replicas: [a1, b1, c1]}
  steps:
    - run: can FILE isolate dc2
      exit: 0
      text: ['must stay up: +dc1 and dc3']
      not_text: ['unseal']
    - run: can FILE isolate dc1
      exit: 1
      text: ['hand over v']
    - run: can FILE cut dc2 dc3 --headroom 1
      exit: 1
      text: ['Too little headroom']

- name: network-unseen-shards
  why: A shard that the file lacks can span the link.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {dc1: [a1, a2], dc2: [b1, b2], dc3: [c1]}
    services:
      db: {system: etcd, replicas: [a1, b1, c1]}
    doubts:
      rest: {reading: more, text: some shards are missing}
  steps:
    - run: can FILE cut dc2 dc3
      exit: 1
      text: ['can''t tell']
    - run: can FILE isolate dc3
      exit: 1
      text: ['can''t tell']

- name: network-two-leaders
  why: Two holders of one address are a split brain, although it has no data.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {dc1: [a1, a2], dc2: [b1, b2], dc3: [c1]}
    shared: {wan: {effect: apart, members: [dc1]}}
    services:
      vip: {system: keepalived, replicas: [a1, b1], survive: [shared]}
  steps:
    - run: check FILE --verbose
      exit: 1
      text: ['FL202\] ''vip'' has a split brain if wan fails', '✕ vip .* split brain']

- name: network-active-active
  why: It is designed to survive a partition, but nobody plans for conflicts.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {dc1: [a1, a2], dc2: [b1, b2], dc3: [c1]}
    shared: {wan: {effect: apart, members: [dc1]}}
    services:
      db: {system: multi-master, replicas: [a1, b1], survive: [shared]}
  steps:
    - run: check FILE
      exit: 0
      text: ['passed: 1 requirement']
    - run: can FILE cut dc1 dc2
      exit: 1
      text: ['db would have conflicting writes']

- name: network-survive-partition
  why: The hint has the form that works.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {dc1: [a1, a2], dc2: [b1, b2], dc3: [c1]}
    services:
      db: {system: galera, replicas: [a1, b1, c1], survive: [partition]}
  steps:
    - run: check FILE
      exit: 1
      text: ['survive: \[shared\]', 'effect: apart, members: \[dc1\]']

- name: network-redundant-pair
  why: Feeds overlap through a domain inside a member. A switch is of another kind.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {dc1: [a1, a2], dc2: [b1, b2], dc3: [c1]}
    shared:
      feed-a: {kind: power, members: [b1]}
      feed-b: {kind: power, members: [dc2]}
      sw: {kind: network, members: [dc2]}
    services:
      db: {system: etcd, replicas: [a1, b1, c1]}
  steps:
    - run: check FILE
      exit: 0
      text: ['FL447\] members of both ''feed-a'' and ''feed-b''', '1 note']
    - run: can FILE kill feed-a
      exit: 0
      text: ['feed-a and feed-b fail with either']
      not_text: ['shut down']
    - run: whatif FILE kill feed-b
      exit: 0
      text: ['feed-b and feed-a fail with either']
    - run: can FILE drain sw
      exit: 0
      text: ['shut down the members of sw first', '''isolate sw''', '''kill sw''']
      not_text: ['either']

- name: network-nearest-site
  why: The shortest stated round trip wins over the order of the file, and over an emptier machine.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2], west: [w1], eu: [u1], asia: [s1], ohio: [o1]}
    links:
      - {between: [east, eu], rtt: 80ms}
      - {between: [east, ohio], rtt: 12ms}
    services:
      db: {system: etcd, replicas: [e1, e2, w1], survive: [region]}
      web: {system: stateless, replicas: [e1, e2, w1, o1]}
  steps:
    - run: check FILE
      exit: 1
      text: ['from e2 to o1']
    - run: suggest FILE
      exit: [0, 1]
      text: ['e2 to o1']

- name: network-nearest-zone
  why: The shortest stated round trip wins over the order of the file, and over an emptier machine.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2], west: [w1], third: [u1, s1, o1]}
    links:
      - {between: [east, u1], rtt: 80ms}
      - {between: [east, o1], rtt: 12ms}
    services:
      db: {system: etcd, replicas: [e1, e2, w1], survive: [region]}
      web: {system: stateless, replicas: [e1, e2, w1, o1]}
  steps:
    - run: check FILE
      exit: 1
      text: ['from e2 to o1']
    - run: suggest FILE
      exit: [0, 1]
      text: ['e2 to o1']

- name: network-switchover
  why: Both natural attempts lead to the step that works.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {dc1: [a1, a2], dc2: [b1, b2], dc3: [c1]}
    services:
      db: {system: primary-standby, replicas: [a1, b1]}
  steps:
    - run: whatif FILE switchover db
      exit: 2
      text: ['drain PRIMARY and promote SERVICE']
    - run: whatif FILE promote db
      exit: 0
      text: ['drain\s+a1\s+and\s+promote\s+db']
    - run: whatif FILE drain a1 and promote db
      exit: 0
      text: ['db has no spare']

- name: network-inline-attribute
  why: A list would turn the attribute into a domain.
  yaml: |
    faultline: 1
    topology: {dc1: {mtbf: 1y}}
  steps:
    - run: check FILE
      exit: 1
      text: ['domains: \{dc1: \{mtbf']
      not_text: ['\[1y\]']

- name: partition-of-a-cluster-that-is-partly-down
  why: >
    With a and b down, the data on a, c and d still works, and needs the link between c and d. The worst data,
    on a, b and c, is the same with or without it.
  yaml: |
    faultline: 1
    topology: [a, b, c, d, e, x, y]
    services:
      pool: {write: majority, read: majority, replication_factor: 3, replicas: [a, b, c, d, e]}
    scenarios:
      as-found: [kill a b]
  steps:
    - run: can FILE cut c d
      exit: 1
      text: ['\Ano:', 'pool is failing already']
    - run: can FILE isolate e
      exit: 1
      text: ['\Ano:', 'pool is failing already']
    - run: can FILE cut a c
      exit: 0
      text: ['\Ayes:']
    - run: can FILE cut x y
      exit: 0
      text: ['\Ayes:']
    - run: can FILE cut c x
      exit: 0
      text: ['\Ayes:']
