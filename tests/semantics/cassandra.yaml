- name: headroom-scylladb
  why: As with Cassandra, a2 would end the quorum of dc1.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [a1, a2, a3], dc2: [b1, b2, b3]}
    services:
      ks: {system: scylladb, replication_factor: 3, replicas: [a1, a2, a3, b1, b2, b3]}
  run: can FILE drain a1 --headroom 1
  exit: 1
  text: [1 more failure]

- name: headroom-five-copies
  why: Three of five copies are left after one more failure.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [a(1..5)], dc2: [b(1..5)]}
    services:
      ks: {system: cassandra, replication_factor: 5, replicas: [a(1..5), b(1..5)]}
  run: can FILE drain a1 b1 --headroom 1
  exit: 0
  text: ['(?m)^yes:']

- name: headroom-datacenter-is-down
  why: The clients of dc1 count, although those of dc3 are without service already.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [a1, a2, a3], dc2: [b1, b2, b3], dc3: [c1, c2, c3]}
    services:
      ks: {system: cassandra, replication_factor: 3, replicas: [a(1..3), b(1..3), c(1..3)]}
  run: can FILE drain a1 --headroom 1 --after 'kill dc3'
  exit: 1
  text: [1 more failure]

- name: headroom-batches-datacenter-is-down
  why: Two nodes of dc1 are never in one batch, although dc3 is down already.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [a1, a2, a3], dc2: [b1, b2, b3], dc3: [c1, c2, c3]}
    services:
      ks: {system: cassandra, replication_factor: 3, replicas: [a(1..3), b(1..3), c(1..3)]}
  run: batches FILE --level node --after 'kill dc3'
  exit: 0
  text: [3 batches]

- name: tolerance-local-quorum
  why: Two nodes end the quorum of their datacenter. A whole datacenter fails with its clients.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [a1, a2, a3], dc2: [b1, b2, b3]}
    services:
      ks: {system: scylladb, replication_factor: 3, replicas: [a1, a2, a3, b1, b2, b3], survive: {writes: dc}}
  run: check FILE --tolerance
  exit: 0
  text: ['ks +1/1/0 +1\n']
  not_text: [FL206]

- name: tolerance-local-quorum-required
  why: Two nodes of one datacenter leave its clients without a quorum.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [a1, a2, a3], dc2: [b1, b2, b3]}
    services:
      ks: {system: cassandra, replication_factor: 3, replicas: [a1, a2, a3, b1, b2, b3], survive: {writes: 2 node}}
  run: check FILE
  text: [FL206, fails some requests]

- name: level-of-datacenters
  why: If each cell is a datacenter, two of its three nodes end LOCAL_QUORUM.
  yaml: |
    faultline: 1
    levels: [cell, node]
    topology: {dc1: [a1, a2, a3], dc2: [b1, b2, b3]}
    services:
      ks: {system: cassandra, shards: {r1: [a1, a2, a3, b1, b2, b3]}}
  run: can FILE drain a1 a2
  exit: 1
  text: [can't tell, 'dc: cell']

- name: level-of-datacenters-settled
  why: The file says that there is one datacenter.
  yaml: |
    faultline: 1
    levels: [cell, node]
    topology: {dc1: [a1, a2, a3], dc2: [b1, b2, b3]}
    services:
      ks: {system: cassandra, dc: root, shards: {r1: [a1, a2, a3, b1, b2, b3]}}
  run: can FILE drain a1 a2
  exit: 0
  text: ['(?m)^yes:']

- name: one-consistency
  why: One key sets both levels.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      c: {system: cassandra, replicas: [n1, n2, n3], consistency: ALL}
  run: check FILE
  exit: 0
  text: [c +down]

- name: cassandra-over-zones-of-a-region
  why: >-
    On AWS the region is Cassandra's datacenter and the zone its rack (cassandra-rackdc.properties; DataStax, Ec2Snitch),
    so LOCAL_QUORUM of three zones lives through one. Without a level dc each machine is taken for a datacenter of its
    own, and nothing says so. Either the verdict or a finding must tell.
  yaml: |
    faultline: 1
    topology:
      us-east-1: {us-east-1a: [c1], us-east-1b: [c2], us-east-1c: [c3]}
    services:
      users: {system: cassandra, replicas: [c1, c2, c3], survive: {writes: [2 az], reads: [2 az]}}
  run: check FILE
  text: ["FL201|(data ?cent(er|re))|dc: region|'dc'"]

- name: cassandra-with-its-datacenter-told
  why: "With 'dc: region' the same goal is missed, as it is in life."
  yaml: |
    faultline: 1
    topology:
      us-east-1: {us-east-1a: [c1], us-east-1b: [c2], us-east-1c: [c3]}
    services:
      users: {system: cassandra, dc: region, replicas: [c1, c2, c3], survive: {writes: [2 az], reads: [2 az]}}
  run: check FILE --format json
  exit: 1
  codes: [FL201]

- name: scylladb-five-voters
  why: >-
    Only five nodes vote on the topology, not all (scylladb/scylladb, group0_voter_handler.cc, VOTERS_MAX_DEFAULT; since
    2025.2).
  run: systems scylladb
  exit: 0
  text: ['\b(5|five)\b.{0,80}\bvot|\bvot.{0,80}\b(5|five)\b']

- name: cassandra-two-of-three-in-a-datacenter-drained
  why: Clients of that datacenter get no quorum. 'whatif' calls it partial, and 'batches' refuses it.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {berlin: [b1, b2, b3], paris: [p1, p2, p3], rome: [r1]}
    services:
      users: {system: cassandra, replicas: [b1, b2, b3, p1, p2, p3]}
  run: can FILE drain b1 b2
  exit: 1
  text: ['^no: ']

- name: cassandra-one-of-three-in-a-datacenter-drained
  why: 'The neighbor: each datacenter keeps its quorum.'
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {berlin: [b1, b2, b3], paris: [p1, p2, p3], rome: [r1]}
    services:
      users: {system: cassandra, replicas: [b1, b2, b3, p1, p2, p3]}
  run: can FILE drain b1
  exit: 0
  text: ['^yes: ']

- name: cassandra-factor-of-each-datacenter
  why: >-
    NetworkTopologyStrategy keeps three replicas in each datacenter. Two of a range's three replicas in Berlin can be on
    b1 and b2, so its clients get no local quorum; those in Paris do.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {berlin: [b1, b2, b3, b4], paris: [p1, p2, p3, p4]}
    services:
      users: {system: cassandra, replication_factor: 3, replicas: [b1, b2, b3, b4, p1, p2, p3, p4]}
  run: whatif FILE kill b1 b2 --format json
  exit: 0
  groups: [{service: users, name: users, writes: partial}]

- name: cassandra-one-machine-in-each-datacenter
  why: 'The neighbor: each datacenter keeps two of three replicas of every range.'
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {berlin: [b1, b2, b3, b4], paris: [p1, p2, p3, p4]}
    services:
      users: {system: cassandra, replication_factor: 3, replicas: [b1, b2, b3, b4, p1, p2, p3, p4]}
  run: whatif FILE kill b1 p1 --format json
  exit: 0
  groups: [{service: users, name: users, writes: 'yes', data: safe}]

- name: cassandra-replication-factor-as-listed
  why: A replication factor that equals the number of listed machines changes nothing.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [n1], rack-2: [n2], rack-3: [n3], rack-4: [n4], rack-5: [n5]}
    services:
      users: {system: cassandra, replication_factor: 3, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 --format json
  exit: 0
  groups: [{service: users, name: users, writes: 'yes'}]

- name: replace-scylladb-without-topology-majority
  why: >-
    A node can only be replaced while the topology has its quorum: 'If the quorum is lost, it must be restored before a
    node is replaced' (ScyllaDB manual, Replace More Than One Dead Node; Handling Node Failures).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      topo: {system: scylladb-topology, replicas: [n1, n2, n3]}
      ks: {system: scylladb, needs: {topo: freeze}, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 n2 then replace n1 n2 --format json
  exit: 0
  groups: [{service: ks, name: ks, writes: 'no'}]

- name: replace-scylladb-with-topology-majority
  why: 'The neighbor: one node of three is replaced, and the next one may fail.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      topo: {system: scylladb-topology, replicas: [n1, n2, n3]}
      ks: {system: scylladb, needs: {topo: freeze}, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 then replace n1 then kill n2 --format json
  exit: 0
  groups: [{service: ks, name: ks, writes: 'yes'}]

- name: start-empty-cassandra
  why: >-
    After all copies are lost, people start again with nothing: writes work, and the data is lost. Wikimedia wiped the
    full disks of its session store, and edits worked 4 min later (wikitech.wikimedia.org, Incidents/2025-03-31
    sessionstore unavailability).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: cassandra, replicas: [a, b, c]}
  run: whatif FILE kill a b c then replace a b c then accept s --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', data: lost}]

- name: start-empty-not-while-a-copy-is-left
  why: b has the data and is only shut down, so an operator starts b instead.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d]
    services:
      s: {system: cassandra, replicas: [a, b]}
  run: whatif FILE kill a then drain b then replace a then accept s --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: cassandra-refuses-a-new-node-while-one-is-down
  why: >-
    Measured with Cassandra 5.0.9 and its defaults: the new node gives up ("Necessary replicas for strict consistency were
    removed by source filters"), because it takes its data from the replica whose place it takes
    (cassandra.consistent.rangemovement). So the next failure leaves one of three replicas.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: cassandra, replicas: [n1, n2, n3]}
  run: whatif FILE kill n3 then add db n4 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', replicas: 3}]

- name: cassandra-removes-a-failed-node-and-adds-another-one
  why: "Measured with Cassandra 5.0.9: 'nodetool removenode', and then the new node joins."
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: cassandra, replicas: [n1, n2, n3]}
  run: whatif FILE kill n3 then remove db n3 and add db n4 then kill n2 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', replicas: 3}]

- name: cassandra-node-returns-after-its-hints-have-expired
  why: >-
    Cassandra documentation, Hints: after max_hint_window, no new hints are stored for a node, and it lacks these writes
    until a repair. Reads with ONE that only this node can answer lack them.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: cassandra, hints: expired, write_consistency: ONE, read_consistency: ONE, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 then heal n1 then kill n2 n3 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: stale}]

- name: cassandra-levels-datacenter-and-node
  why: LOCAL_QUORUM needs a majority in the datacenter of the client. Cassandra itself calls the level datacenter.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {berlin: [b1, b2, b3], paris: [p1, p2, p3], rome: [r1]}
    services:
      users: {system: cassandra, replicas: [b1, b2, b3, p1, p2, p3]}
  run: whatif FILE kill b1 b2 --format json
  exit: 0
  groups: [{service: users, name: users, writes: partial}]

- name: cassandra-levels-dc-and-node
  why: 'The neighbor: the same with the short name.'
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {berlin: [b1, b2, b3], paris: [p1, p2, p3], rome: [r1]}
    services:
      users: {system: cassandra, replicas: [b1, b2, b3, p1, p2, p3]}
  run: whatif FILE kill b1 b2 --format json
  exit: 0
  groups: [{service: users, name: users, writes: partial}]

- name: scylladb-datacenters-in-plural
  why: LOCAL_QUORUM needs a majority in the datacenter of the client (ScyllaDB documentation, Consistency levels).
  yaml: |
    faultline: 1
    levels: [Datacenters, hosts]
    topology: {berlin: [b1, b2, b3], paris: [p1, p2, p3], rome: [r1]}
    services:
      s: {system: scylladb, replicas: [b1, b2, b3, p1, p2, p3]}
  run: whatif FILE kill b1 b2 --format json
  exit: 0
  groups: [{service: s, name: s, writes: partial}]

- name: cassandra-one-consistency-for-reads-and-writes
  why: Clients choose the level for each request. With only one of them set, the answer would be that of two different levels.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {d1: [a, b, c], d2: [d, e, f]}
    services:
      s: {system: cassandra, consistency: QUORUM, replicas: [a, b, c, d, e, f]}
  run: whatif FILE kill d1 --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no', reads: 'no'}]

- name: cassandra-any-is-no-yes
  why: A node without a copy can hold the only hint (lab, cassandra-any).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: cassandra, write_consistency: ANY, replicas: [n1, n2, n3]}
  run: can FILE kill n4
  exit: 1
  text: [ANY]

- name: cassandra-any-can-be-assumed
  why: The user knows better.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: cassandra, write_consistency: ANY, replicas: [n1, n2, n3]}
  run: can FILE kill n4 --assume cassandra-any
  exit: 0
  text: ['yes']

- name: cassandra-one-has-no-such-gap
  why: Only ANY counts hints.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: cassandra, write_consistency: ONE, replicas: [n1, n2, n3]}
  run: can FILE kill n4
  exit: 0
  text: ['yes']

- name: authenticator-can-be-a-mapping
  why: Cassandra 5.0 writes it with class_name (conf/cassandra_latest.yaml), and logins need system_auth just the same.
  shell: |
    with() { printf 'faultline: 1\nlevels: [az]\ntopology: [a, b, c]\nservices:\n  db: {system: cassandra, replicas: [a, b, c], replication_factor: 3, survive: [az], authenticator: {class_name: %s}}\n' "$1" >case.yaml; }
    with 'org.apache.cassandra.auth.PasswordAuthenticator, parameters: {a: b}'
    run 1 check case.yaml
    says system_auth
    with AllowAllAuthenticator
    run 0 check case.yaml

- name: new-snitch-needs-a-new-datacenter
  why: Giving the nodes of a ring with data other racks misplaces its replicas (DataStax, Switching snitches).
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      ring: {system: cassandra, endpoint_snitch: SimpleSnitch, replication_factor: 3, replicas: [a1, a2, b1, b2, c1, c2], survive: [zone]}
  steps:
    - {run: check FILE, exit: 1, text: [add a new datacenter, Switching snitches]}
    - {run: suggest FILE, text: [Switching snitches]}
