- name: own-quorum-sql-server
  why: The nodes of an availability group are usually those of its Windows cluster.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      db: {system: sqlserver-ag, replicas: [n1, n2, n3]}
  run: can FILE drain dc1 --pause 5m
  exit: 1
  text: ["can't be drained", 'has 3 voting nodes']

- name: accept-after-failover-promotes-isolated-leader
  why: >-
    n2 has taken over and accepts writes. An operator who recovers from the isolation of n1 doesn't promote n1, which
    nobody reaches, and discard the writes of n2.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: sqlserver-ag, replicas: [n1, n2]}
  run: whatif FILE isolate n1 then accept db then join n1 --format json
  groups: [{service: db, name: db, leader: /n2, data: safe}]

- name: sqlserver-node-and-witness-lost
  why: >-
    Two of the three votes of the Windows cluster are gone, so the availability group is offline (Microsoft Learn, WSFC
    quorum modes).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [s1], rack-2: [s2], rack-3: [share]}
    services:
      db: {system: sqlserver-ag, replicas: [s1, s2, {at: share, role: witness}]}
  run: whatif FILE kill s1 share --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: sqlserver-node-lost
  why: 'The neighbor: a node and the witness are a majority.'
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [s1], rack-2: [s2], rack-3: [share]}
    services:
      db: {system: sqlserver-ag, replicas: [s1, s2, {at: share, role: witness}]}
  run: whatif FILE kill s1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]

- name: sqlserver-asynchronous-standby
  why: 'The neighbor: an asynchronous replica needs a forced failover (Microsoft Learn, availability modes).'
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {eu: {eu-a: [e1], eu-b: [e2]}, us: {us-a: [u1]}}
    services:
      s: {system: sqlserver-ag, replicas: [{at: e1, role: primary}, {at: u1, role: standby}]}
  run: whatif FILE kill e1 --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: sqlserver-without-its-required-secondary
  why: >-
    Without the required secondaries, the primary is not available for user transactions, and refuses access with error
    988 (Microsoft Learn, availability groups on Linux).
  yaml: |
    faultline: 1
    levels: [region]
    topology: [a, b]
    services:
      db: {system: sqlserver-ag, required_synchronized_secondaries_to_commit: 1, replicas: [a, b]}
  run: whatif FILE kill b --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', reads: 'no'}]

- name: sqlserver-waits-for-a-secondary-for-the-session-timeout
  why: >-
    The primary waits for a silent secondary for 10 s, as the comment in the system says. The lease of 20 s is about the
    primary.
  yaml: |
    faultline: 1
    levels: [region]
    topology: [a, b]
    services:
      db: {system: sqlserver-ag, required_synchronized_secondaries_to_commit: 0, replicas: [a, b]}
  run: whatif FILE kill b --format json
  exit: 0
  groups: [{service: db, name: db, rto_s: 10}]

- name: asynchronous-replicas-vote-in-windows
  why: >-
    By default, each node of the cluster has a vote (SQL Server documentation, WSFC Quorum Modes and Voting Configuration, Voting
    and Non-Voting Nodes). Four nodes and the witness are five votes.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {main: [p, s], dr: [d1, d2, w]}
    services:
      db:
        system: sqlserver-ag
        failover_mode: AUTOMATIC
        replicas: [p, s, {at: d1, role: asynchronous}, {at: d2, availability_mode: ASYNCHRONOUS_COMMIT}, {at: w, role: witness}]
      pair: {system: sqlserver-ag, replicas: [d1, {at: p, role: asynchronous}, {at: s, role: witness}]}
  steps:
    - run: whatif FILE kill dr --format json
      groups: [{service: db, name: db, writes: 'no', reads: 'no', data: safe}]
    - run: whatif FILE kill d1 d2 --format json
      groups: [{service: db, name: db, writes: 'yes'}]
    - run: whatif FILE kill s --format json
      groups: [{service: pair, name: pair, writes: 'yes'}]

- name: witness-of-an-odd-cluster-has-no-vote
  why: >-
    With an odd number of voting nodes, the witness doesn't vote (Windows Server documentation, Understanding cluster and pool
    quorum, Dynamic Witness).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s, d], c: [w]}
    services:
      db: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [p, s, {at: d, role: asynchronous}, {at: w, role: witness}], survive: [site]}
  steps:
    - run: check FILE
      exit: 1
      text: ["'db' stops if site b fails", 'quorum of its cluster', 'NodeWeight: 0']
      not_text: ['automatic failover']
    - run: whatif FILE kill b
      text: ['^outage', 'so the witness has no vote']
    - run: whatif FILE kill w s --format json
      groups: [{service: db, name: db, writes: 'yes'}]

- name: node-weight-changes-only-votes
  why: >-
    A node without a vote still hosts its applications (Windows Server documentation, Configure and manage quorum, Node vote
    assignment). Without that vote, the nodes are even again, so the witness has one.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s, d], c: [w]}
    services:
      db:
        system: sqlserver-ag
        failover_mode: AUTOMATIC
        replicas: [p, {at: s, NodeWeight: 0}, {at: d, role: asynchronous, NodeWeight: 1}, {at: w, role: witness}]
        survive: [site]
  steps:
    - run: whatif FILE kill p --format json
      groups: [{service: db, name: db, writes: 'yes', data: safe, leader: /b/s}]
    - run: whatif FILE kill d w --format json
      groups: [{service: db, name: db, writes: 'no'}]
    - run: check FILE
      exit: 0
      text: ['passed']
      not_text: [FL423]

- name: half-of-a-windows-cluster-is-in-doubt
  why: >-
    Without a witness, an even cluster takes the vote of one node, and survives the loss of half of them by chance (Windows Server
    documentation, Understanding cluster and pool quorum, Examples).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3, n4]}
    services:
      db: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [n1, n2, n3, n4], survive: [site]}
  steps:
    - run: check FILE
      exit: 1
      text: [FL430, 'role: witness']
    - run: whatif FILE kill n4
      exit: 0
      text: ['^pause']
      not_text: [doubt]
    - run: whatif FILE kill n2 b
      text: ['^outage']

- name: groups-on-one-node-share-a-windows-cluster
  why: >-
    The votes are those of all nodes of the cluster, whichever groups they host (SQL Server documentation, WSFC Quorum Modes and
    Voting Configuration). A cluster has only one witness, so a group with another one is in another cluster.
  yaml: |
    faultline: 1
    levels: [host]
    topology: [n1, n2, n3, w, w2]
    services:
      one: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [n1, n2, {at: w, role: witness}]}
      two: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [n2, n3, {at: w, role: witness}]}
      other: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [n1, n2, {at: w2, role: witness}]}
  run: whatif FILE kill n1 n3 --format json
  groups: [{service: one, name: one, writes: 'no'}, {service: two, name: two, writes: 'no'}, {service: other, name: other, writes: 'yes'}]

- name: shards-of-two-windows-clusters-count-their-own-votes
  why: One quorum can't stand for both, and an asynchronous replica's vote would be missing from their own count.
  shell: |
    with() { printf 'faultline: 1\nlevels: [host]\ntopology: [p, s, p2, s2, d, w]\nservices:\n  db: {system: sqlserver-ag, failover_mode: AUTOMATIC, survive: [host], shards: {a: [p, s, {at: w, role: witness}], b: [p2, s2, %s{at: w, role: witness}]}}\n' "$1" >case.yaml; }
    with ''
    run 0 check case.yaml
    run 0 whatif case.yaml kill p w
    says '^outage'
    with '{at: d, role: asynchronous}, '
    run 1 check case.yaml
    says "aren't one Windows cluster"

- name: witness-is-no-required-secondary
  why: >-
    REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT counts secondary replicas (SQL Server documentation, CREATE AVAILABILITY GROUP), and
    the witness belongs to the cluster.
  yaml: |
    faultline: 1
    levels: [host]
    topology: [p, s, w]
    services:
      db: {system: sqlserver-ag, failover_mode: AUTOMATIC, required_synchronized_secondaries_to_commit: 1, replicas: [p, s, {at: w, role: witness}]}
  steps:
    - run: whatif FILE kill s --format json
      groups: [{service: db, name: db, writes: 'no', reads: 'no'}]
    - run: can FILE drain w
      exit: 0
      text: ['^yes']

- name: pacemaker-groups-count-their-members
  why: >-
    Under Pacemaker, the cluster type and the failover mode are EXTERNAL, and the third member is a configuration-only replica (SQL
    Server on Linux, High availability and data protection for availability group configurations). Windows' rules don't apply.
  shell: |
    with() { printf 'faultline: 1\nlevels: [site, host]\ntopology: {a: [p], b: [s, d], c: [w]}\nservices:\n  db: {system: sqlserver-ag, %s, replicas: [p, s, {at: d, role: asynchronous}, {at: w, %s}]}\n' "$1" "$2" >case.yaml; }
    runs() { with "$@"; run 0 whatif case.yaml kill b; lacks '^outage'; lacks 'Windows'; run 0 whatif case.yaml kill s w; says '^outage'; }
    runs 'failover_mode: EXTERNAL' 'role: arbiter'
    runs 'cluster_type: EXTERNAL, failover_mode: AUTOMATIC' 'role: arbiter'
    runs 'failover_mode: AUTOMATIC' 'role: configuration-only'
    runs 'failover_mode: AUTOMATIC' 'availability_mode: CONFIGURATION_ONLY'

- name: listed-windows-cluster-has-the-votes
  why: The file knows better which nodes vote.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s, d], c: [w]}
    services:
      wsfc: {system: sqlserver-votes, replicas: [p, s, {at: w, role: witness}]}
      listed: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [p, s, {at: d, role: asynchronous}], needs: [wsfc]}
  run: whatif FILE kill b --format json
  groups: [{service: listed, name: listed, writes: 'yes'}]

- name: removed-witness-is-in-doubt
  why: The step changes the members of the group, and not those of its cluster.
  yaml: |
    faultline: 1
    levels: [host]
    topology: [p, s, x, w]
    services:
      db: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [p, s, {at: w, role: witness}]}
  run: whatif FILE remove db w then kill p
  text: ['db is in doubt']

- name: sql-server-with-a-failover-mode-is-a-group
  why: Only the replicas of an availability group have that setting (SQL Server documentation, Failover and Failover Modes).
  yaml: |
    faultline: 1
    levels: [host]
    topology: [p, s, w]
    services:
      db: {system: sql-server, failover_mode: AUTOMATIC, replicas: [p, s, {at: w, role: witness}], survive: [host]}
  run: check FILE
  exit: 0
  text: [passed]
  not_text: ["doesn't say how"]

- name: forced-quorum-is-part-of-a-planned-failover
  why: >-
    If the first site had the majority, an administrator forces the quorum on a surviving node, and then the failover (SQL Server
    documentation, WSFC Disaster Recovery through Forced Quorum). One person does both.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {main: [p, s], dr: [d]}
    services:
      db: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [p, s, {at: d, role: asynchronous}], operator: 5m, lag: 5s,
           survive: [site], rpo: 1m, rto: 10m}
  steps:
    - {run: check FILE, exit: 0, text: ['by hand, 5 min 20 s']}
    - {run: revive FILE kill main, text: ['(?s)can run again, in 5 min 20 s.*force a quorum of cluster of db on d.*promote db on d']}
    - run: whatif FILE kill main --format json
      groups: [{service: db, name: db, writes: 'no'}]

- name: sql-server-is-only-claimed-for-one-failure
  why: >-
    The lab can't run it, and Windows changes votes and limits failovers after the first one (Windows Server documentation,
    Configure and manage quorum). Only the group's own members count, and a whole domain is one failure.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2, x], b: [n3, n4], c: [n5], d: [y]}
    services:
      db: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [n1, n2, n3, n4, n5], survive: [site, 2 host]}
      app: {system: stateless, replicas: [x, y], needs: [db]}
  steps:
    - {run: can FILE kill b --pause 5m, exit: 0, text: ['^yes']}
    - {run: can FILE kill n3 n4 --pause 5m, exit: 0, text: ['^yes']}
    - {run: can FILE kill n3 x --after "kill y then heal y" --pause 5m, exit: 0, text: ['^yes']}
    - {run: can FILE drain n4 --after "drain n3 then heal n3" --pause 5m, exit: 0, text: ['^yes']}
    - {run: can FILE drain n4 --headroom 1, exit: 1, text: ["can't tell"]}
    - {run: can FILE kill n3 n5 --pause 5m, exit: 1, text: ["can't tell"]}
    - {run: can FILE drain n4 --after "drain n3" --pause 5m, exit: 1, text: ["can't tell"]}
    - {run: can FILE kill n2 --after "kill n1 then heal n1" --pause 5m, exit: 1, text: ["can't tell"]}
    - {run: can FILE kill n3 n5 --pause 5m --assume db-several-failures, exit: 0, text: ['^yes']}
    - {run: whatif FILE kill n3 n5, text: ['db is in doubt']}
    - {run: check FILE, exit: 1, text: ["can't tell whether 'db' survives '2 host'"], not_text: ["survives 'site'"]}
    - {run: check FILE --after "kill n5", exit: 1, text: ["survives 'site'|stops if site"]}
    - {run: check FILE --assume db-several-failures, exit: 0, text: [passed]}

- name: pacemaker-fails-over-only-where-the-manual-says
  why: >-
    Three synchronous replicas fail over with their default of one required secondary, but not with none. Two only do so with a
    configuration-only replica (SQL Server on Linux, High availability and data protection for availability group configurations).
  shell: |
    with() { printf 'faultline: 1\nlevels: [site, host]\ntopology: {a: [p], b: [s], c: [t]}\nservices:\n  db: {system: sqlserver-ag, failover_mode: EXTERNAL, survive: {writes: [site]}, %s}\n' "$1" >case.yaml; }
    with 'replicas: [p, s, t]'
    run 0 check case.yaml --verbose
    lacks Windows
    run 0 whatif case.yaml kill s then kill t
    says '^outage'
    lacks Windows
    with 'replicas: [p, s, t], required_synchronized_secondaries_to_commit: 1'
    run 0 check case.yaml
    with 'replicas: [p, s, t], required_synchronized_secondaries_to_commit: 0'
    run 1 check case.yaml
    says 'keeps Pacemaker from failing over'
    with 'replicas: [p, s, {at: t, role: configuration-only}], required_synchronized_secondaries_to_commit: 0'
    run 0 check case.yaml
    with 'replicas: [p, s]'
    run 1 check case.yaml
    says 'role: configuration-only'
    run 0 can case.yaml kill s --pause 1m

- name: plan-makes-a-group-synchronous-and-automatic
  why: An automatic failover needs both settings on both partners (SQL Server documentation, Failover and Failover Modes).
  shell: |
    for manual in '' 'failover: manual,' 'failover_mode: MANUAL,'; do
      printf 'faultline: 1\nlevels: [rack]\ntopology: [a, b, c]\nservices:\n  db: {system: sqlserver, replicas: [a, b, c], availability_mode: asynchronous_commit, %s survive: [rack]}\n' "$manual" >case.yaml
      run 0 suggest case.yaml --write
      says 'AVAILABILITY_MODE to SYNCHRONOUS_COMMIT'
      sed -i.old '/^ *#/d' case.yaml
      run 0 check case.yaml
    done
