- name: mysql-choices
  why: A single server is among the choices.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6]}
    services:
      db: {system: mysql, replicas: [n1, n3]}
  run: check FILE
  exit: 0
  text: [counts as 'primary-standby', "set 'system' to primary-backup, "]

- name: mysql-expel-1
  why: >-
    On MySQL 9.6.0 with default settings, a primary that lost power was replaced after 21 s, not 11 s: unreachable after 5
    s, expelled 16 s later.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: mysql-group-replication, replicas: [n1, n2, n3]}
  run: can FILE kill n1 --pause 15s
  exit: 1
  text: ['(?m)^no:']

- name: mysql-blocked-1
  why: >-
    A restarted member is a new incarnation, and only a majority can admit it. On MySQL 9.6.0, the group stayed blocked
    after both members were back. A person must force the members or start the group again.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: mysql-group-replication, replicas: [n1, n2, n3]}
  run: whatif FILE kill n2 n3 then heal --format json
  groups: [{service: db, name: db, writes: 'no'}]

- name: mysql-quick-restart-1
  why: >-
    A primary that restarts at once is refused ("Old incarnation found") until the group has expelled it. On MySQL 9.6.0,
    writes paused for 22 s, not 1 s.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: mysql-group-replication, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 and heal n1 --format json
  exit: 0
  text: ['"writes": "yes"']
  not_text: ['"rto_s": [0-9][,}]']

- name: mysql-reads-after-restart-1
  why: Members that restart without a group are OFFLINE, but answer queries. On MySQL 9.6.0, all three did.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: mysql-group-replication, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 n2 n3 then heal --format json
  groups: [{service: db, name: db, writes: 'no', reads: stale}]

- name: mysql-isolated-replica
  why: An isolated replica stayed read-only, while the source worked with the other one.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: mysql-semisync, replicas: [n1, n2, n3]}
  run: whatif FILE isolate n2 -f json
  groups: [{service: db, name: db, split_brain: false}]

- name: semisync-without-timeout-waits
  why: >-
    The source lives and waits for a semi-synchronous replica; nobody makes the asynchronous one semi-synchronous, so
    writes stop (orchestrator issue 1137; MySQL manual, rpl_semi_sync_source_timeout).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m, r1, r2]
    services:
      s: {system: mysql-semisync, timeout: never, replicas: [m, r1, {at: r2, role: standby}]}
  run: whatif FILE kill r1 --format json
  exit: 0
  groups: [{service: s, name: s, leader: /m, status: read-only, writes: 'no', reads: 'yes', data: safe}]

- name: semisync-with-timeout-goes-on-alone
  why: With the usual timeout of 10 s the source gives up waiting and goes on.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m, r1, r2]
    services:
      s: {system: mysql-semisync, replicas: [m, r1, {at: r2, role: standby}]}
  run: whatif FILE kill r1 --format json
  exit: 0
  groups: [{service: s, name: s, leader: /m, writes: 'yes', fallback: true, rto_s: 10}]

- name: group-replication-after-a-power-cut
  why: >-
    When every member has stopped, the group has to be bootstrapped by hand (MySQL 8.4 Reference Manual, Restarting a
    Group; MySQL Shell, rebootClusterFromCompleteOutage).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      m: {system: mysql-group-replication, replicas: [a, b, c]}
  run: whatif FILE kill a b c then heal --format json
  exit: 0
  groups: [{service: m, name: m, writes: 'no'}]

- name: all-stop-group-replication-of-five
  why: >-
    "The group now only exists in theory": it must be bootstrapped by hand, whether by shutdown or crash (MySQL manual,
    restarting a group).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e]
    services:
      s: {system: mysql-group-replication, replicas: [a, b, c, d, e]}
  run: whatif FILE drain a b c d e then heal --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: all-die-group-replication-of-five
  why: >-
    "The group now only exists in theory": it must be bootstrapped by hand, whether by shutdown or crash (MySQL manual,
    restarting a group).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e]
    services:
      s: {system: mysql-group-replication, replicas: [a, b, c, d, e]}
  run: whatif FILE kill a b c d e then heal --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: mysql-semisync-source-forgets-the-fallback-when-it-restarts
  why: >-
    Measured with MariaDB 10.11: after a restart, rpl_semi_sync_master_status is ON again, and the first commit waits 10 s
    for a replica that is still down (rpl_semi_sync_master_wait_no_slave, on by default). The program says that there is
    no pause.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2]
    services:
      db: {system: mysql-semisync, replicas: [n1, n2]}
  run: whatif FILE kill n2 then kill n1 then heal n1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', rto_s: 10}]

- name: mysql-source-that-runs-on-keeps-its-fallback
  why: 'The neighbor: the source has not restarted, so it has waited already.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: mysql-semisync, replicas: [n1, n2]}
      other: {replicas: [n3]}
  run: whatif FILE kill n2 then kill n3 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', rto_s: 0}]

- name: semisync-failover-assumes-an-orchestrator
  why: >-
    MySQL promotes no replica by itself, nor does ProxySQL; an orchestrator does (the system's own notes; MySQL 8.4
    Reference Manual, Switching Sources During Failover).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [m1], rack-2: [m2], rack-3: [m3]}
    services:
      db: {system: mysql-semisync, replicas: [m1, m2, m3]}
  run: whatif FILE kill m1
  exit: 0
  text: [unknown, 'orchestrator: true']

- name: mysql-source-and-replica-by-hand
  why: MySQL promotes no replica by itself (MySQL 8.4 Reference Manual, Switching Sources During Failover).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: primary-standby, replicas: [{at: a, role: replica}, {at: b, role: source}]}
  run: whatif FILE kill b --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: group-replication-primary-named
  why: Group Replication elects another primary (MySQL 8.4 Reference Manual, Single-Primary Mode).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: mysql-group-replication, replicas: [{at: a, role: SECONDARY}, {at: b, role: PRIMARY}, {at: c, role: SECONDARY}]}
  run: whatif FILE kill b --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', rto_s: 22}]

- name: group-replication-standbys-by-name
  why: The group elects a new primary by majority (MySQL manual, Group Replication, single-primary mode).
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {eu: {eu-a: [e1], eu-b: [e2]}, us: {us-a: [u1]}}
    services:
      s: {system: mysql-group-replication, replicas: [{at: e1, role: primary}, {at: e2, role: standby}, {at: u1, role: standby}]}
  run: whatif FILE kill e1 --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', data: safe}]

- name: replica-cluster-accepts-no-writes
  why: >-
    A replica cluster of a ClusterSet is read-only, also on its primary (MySQL Shell manual, MySQL InnoDB ClusterSet), and its
    status() has the clusterRole REPLICA.
  files:
    status.json: |
      {"clusterName": "dr", "clusterRole": "REPLICA", "clusterSetReplicationStatus": "OK",
       "defaultReplicaSet": {"name": "default", "primary": "m1:3306", "status": "OK", "topology": {
         "m1:3306": {"address": "m1:3306", "memberRole": "PRIMARY", "mode": "R/O", "status": "ONLINE"},
         "m2:3306": {"address": "m2:3306", "memberRole": "SECONDARY", "mode": "R/O", "status": "ONLINE"},
         "m3:3306": {"address": "m3:3306", "memberRole": "SECONDARY", "mode": "R/O", "status": "ONLINE"}}}}
  steps:
    - {run: check status.json, exit: 0, text: ['node \(reads\)', this replica cluster accepts no writes]}
    - {run: can status.json drain m1, exit: 0}
    - {run: can status.json drain m1 m2 m3, exit: 1}
    - run: whatif status.json kill m1 --format json
      groups: [{service: dr, name: dr, writes: 'no', reads: 'yes'}]

- name: shell-commands-name-their-language
  why: The AdminAPI needs JavaScript or Python, and --js selects it in every version (mysql/mysql-shell, shell_options.cc).
  run: import --how mysql
  text: ['mysqlsh --js .*dba.getCluster\(', 'mysqlsh --js .*dba.getClusterSet\(']

- name: forced-quorum-stays-in-its-cluster
  why: Each cluster of a ClusterSet is a group with its own quorum (MySQL Shell manual, InnoDB ClusterSet Repair and Rejoin).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p1, p2, p3], b: [s1, s2]}
    services:
      db: {system: innodb-cluster, failover: manual, replicas: [p1, p2, p3, {at: s1, role: standby}, {at: s2, role: standby}]}
  run: revive FILE kill p1 p2
  text: ['force a quorum of db on p3  ']
