- name: postgres-choices
  why: A single server is among the choices.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6]}
    services:
      db: {system: postgres, replicas: [n1, n3]}
  run: check FILE
  exit: 0
  text: [counts as 'primary-standby', "set 'system' to primary-backup, "]

- name: plain-elsewhere
  why: The setup of a database does not matter on other machines.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      g: {system: postgres, replicas: [n2, n1]}
  run: can FILE kill n3
  exit: 0
  text: ['(?m)^yes:']

- name: plain-standby
  why: The primary may wait for this standby.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      g: {system: postgres, replicas: [n2, n1]}
  run: can FILE kill n1
  exit: 1
  text: [can't tell]

- name: old-primary-accepted-beside-learner
  why: "The same after accept: n1 leads and has none of the writes of n2, so lag doesn't limit the loss."
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: primary-standby, replicas: [n1, n2, {at: n3, role: learner}]}
  run: whatif FILE kill n1 then accept db then kill n2 then heal n1 and accept db --format json
  groups: [{service: db, name: db, leader: /n1, rpo_s: null}]

- name: operator-rto-while-frozen
  why: >-
    Only a person fails db over, and `freeze` says that this needs c (concepts). Nothing brings c back, so there is no RTO.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      c: {replicas: [n3]}
      db: {system: primary-standby, operator: 10m, needs: {c: freeze}, replicas: [n1, n2]}
  run: whatif FILE kill n1 n3 --format json
  groups: [{service: db, name: db, writes: 'no', rto_s: null}]

- name: need-beside-the-leader-dies
  why: >-
    A primary whose disk or endpoint dies beside it hands nothing over and is noticed no sooner than a dead one: the same
    RPO and RTO.
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {a: [db1, disk1], b: [db2, disk2]}
    services:
      disk: {write: 1, read: 1, groups: {d1: [disk1], d2: [disk2]}}
      db:
        system: primary-standby
        failover: auto
        needs: {disk: {mode: pass, in: site}}
        replicas: [db1, {at: db2, role: standby}]
  run: whatif FILE kill disk1 --format json
  exit: 0
  groups: [{service: db, name: db, leader: /b/db2, writes: 'yes', rpo_s: 1, rto_s: 90}]

- name: leader-itself-dies
  why: 'The neighbour of the case before: what the death of the primary itself costs.'
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {a: [db1, disk1], b: [db2, disk2]}
    services:
      disk: {write: 1, read: 1, groups: {d1: [disk1], d2: [disk2]}}
      db:
        system: primary-standby
        failover: auto
        needs: {disk: {mode: pass, in: site}}
        replicas: [db1, {at: db2, role: standby}]
  run: whatif FILE kill db1 --format json
  exit: 0
  groups: [{service: db, name: db, leader: /b/db2, writes: 'yes', data: stale, rpo_s: 1, rto_s: 90}]

- name: system-postgres
  why: People write the product's name first. The message must lead to the systems that there are.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b]
    services:
      db: {system: postgres, replicas: [a, {at: b, role: standby}]}
  run: check FILE
  text: [postgres-patroni]

- name: synchronous-postgres-with-a-standby
  why: >-
    Synchronous replication, and the other member is never the synchronous one. What helps is a synchronous member;
    'failover: auto' only makes the loss automatic.
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology:
      eu: {eu-a: [n1], eu-b: [n2], eu-c: [n3]}
    services:
      pg: {system: postgres-patroni-sync, survive: az, replicas: [n1, {at: n2, role: nosync}]}
  run: check FILE --quiet
  exit: 1
  text: [add a replica]

- name: can-tells-that-the-only-standby-goes
  why: "Without db2 the loss of db1 leaves a backup, a day old: no shard 'keeps its spare' (about.gitlab.com, 2017-02-10)."
  yaml: |
    faultline: 1
    levels: [node]
    topology: [db1, db2, disk]
    services:
      d: {system: primary-standby, every: 24h, restore: 18h, replicas: [db1, {at: db2, role: standby}, {at: disk, role: backup}]}
  run: can FILE drain db2
  exit: 0
  text: ['(?m)^yes:']
  not_text: ['(?i)No service loses its last spare']

- name: salesforce-both-sites-damaged
  why: A site switch, then damage that only a backup undoes (help.salesforce.com 000233934).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [was, chi, tape]
    services:
      c: {system: primary-standby, every: 5h, restore: 12h, replicas: [was, {at: chi, role: standby}, {at: tape, role: backup}]}
  run: whatif FILE kill was then accept c then heal was then kill chi was then replace chi was then restore c --format json
  exit: 0
  groups: [{service: c, name: c, writes: 'yes', data: backup, rpo_s: 18000}]

- name: worst-tells-of-a-stop
  why: >-
    The neighbor: PostgreSQL 15, asynchronous, without Patroni: after SIGKILL of the primary writes stop until 'pg_ctl
    promote'.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {x: [x1], y: [y1]}
    services:
      pg: {system: primary-standby, replicas: [x1, {at: y1, role: standby}]}
  run: worst FILE --level zone
  exit: 0
  text: ['(?m)^worst:']
  not_text: ['(?i)no impact']

- name: postgres-sync-without-standbys-waits
  why: 'PostgreSQL 15, FIRST 1 and ANY 1: with both standbys killed every commit waits, reads continue.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [p1, p2, p3]
    services:
      wiki: {system: postgres-sync, replicas: [p1, p2, p3]}
  run: whatif FILE kill p2 p3 --format json
  exit: 0
  groups: [{service: wiki, name: wiki, writes: 'no', reads: 'yes'}]

- name: postgres-async-standby-serves-reads
  why: 'PostgreSQL 15, asynchronous: after SIGKILL of the primary the standbys answer every SELECT until one is promoted.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [main, copy]
    services:
      crm: {system: primary-standby, replicas: [main, {at: copy, role: standby}]}
  run: whatif FILE kill main --format json
  exit: 0
  groups: [{service: crm, name: crm, writes: 'no'}]
  text: ['"service": "crm", "name": "crm"[^}]*"reads": "(yes|stale)"[,}]']

- name: old-data-is-served-until-the-primary-is-back
  why: Clients still read from the standby after the primary has failed. Without it they read nothing.
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {berlin: [pg-2, w-2], paris: [pg-1, w-1]}
    services:
      shop: {system: primary-standby, replicas: [pg-1, pg-2]}
  run: can FILE --after 'kill pg-1' drain berlin
  exit: 1
  text: ['no: .*\. shop would stop']

- name: a-machine-beside-a-broken-service-can-go
  why: 'The neighbor: no member of the broken service is on it.'
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {berlin: [pg-2, w-2], paris: [pg-1, w-1]}
    services:
      shop: {system: primary-standby, replicas: [pg-1, pg-2]}
  run: can FILE --after 'kill pg-1' drain w-2
  exit: 0
  text: ['yes: ']

- name: accept-promotes-away-from-a-cut-off-primary
  why: >-
    Whoever can't reach the primary may promote a standby on the other side: 'pg_ctl promote' ends standby mode, whatever
    the old primary does (PostgreSQL manual, pg_ctl). OpenStreetMap had this choice for 56 h
    (operations.osmfoundation.org, 2025-02-15).
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {ams: [a], dub: [b]}
    services:
      db: {system: primary-standby, replicas: [a, {at: b, role: standby}]}
  run: whatif FILE isolate ams then accept db
  exit: 0
  text: ['(?m)^split brain:']
  not_text: ["(?i)accept db' has no effect"]

- name: postgres-sync-promoted-standby-gets-its-second-one-back
  why: >-
    Measured with PostgreSQL 15: the promoted standby waits for a synchronous one, and commits continue as soon as the
    other standby connects after the partition.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: postgres-sync, replicas: [n1, n2, n3]}
  run: whatif FILE cut n2 n3 then kill n1 then accept db then join n2 n3 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes'}]

- name: postgres-sync-cut-off-primary-is-replaced
  why: >-
    The primary can't commit without its standby. Whoever promotes one on the other side continues there ('pg_ctl
    promote', PostgreSQL manual).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d]
    services:
      s: {system: postgres-sync, replicas: [a, b, c]}
  run: whatif FILE isolate a then accept s --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', leader: /b}]

- name: elected-leader-that-restarts
  why: >-
    A server of Raft starts as a follower (Ongaro and Ousterhout, section 5.2), so a leader that is back at once has to be
    elected again. A primary without votes continues.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      voted: {system: etcd, replicas: [n1, n2, n3]}
      other: {system: primary-standby, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 and heal n1 --format json
  exit: 0
  groups: [{service: voted, name: voted, writes: 'yes', rto_s: 1}]

- name: operator-lets-the-survivor-run-alone
  why: >-
    synchronous_standby_names still lists the member that is down, so every commit waits, also after a promotion
    (PostgreSQL 16 documentation, synchronous_standby_names). So the operator also empties that list.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b]
    services:
      pg: {system: postgres-sync, rto: 1h, survive: {reads: [node]}, replicas: [a, b]}
  run: check FILE
  exit: 0
  text: [1 service recovers by hand]

- name: no-handover-to-a-standby-that-is-down
  why: A primary that stops sends its last writes only to standbys that are connected (PostgreSQL manual, streaming replication).
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      s: {system: primary-standby, replicas: [n1, n2]}
  run: whatif FILE drain n1 and kill n2 then heal n2 and accept s --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', data: stale}]

- name: postgresql-two-machines-primary-lost
  why: >-
    Streaming replication promotes nobody by itself: an operator does (PostgreSQL documentation, Failover). The list is
    what a user of PostgreSQL types.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [pg-1], rack-2: [pg-2]}
    services:
      db: {system: primary-standby, replicas: [pg-1, pg-2]}
  run: whatif FILE kill pg-1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', rto_s: 1890}]

- name: postgresql-two-machines-primary-rebooted
  why: >-
    Streaming replication promotes nobody by itself: an operator does (PostgreSQL documentation, Failover). The list is
    what a user of PostgreSQL types.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [pg-1], rack-2: [pg-2]}
    services:
      db: {system: primary-standby, replicas: [pg-1, pg-2]}
  run: can FILE drain pg-1
  exit: 1
  text: ['^no: ']

- name: postgresql-two-machines-standby-rebooted
  why: 'The neighbor: without the standby, the primary continues.'
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [pg-1], rack-2: [pg-2]}
    services:
      db: {system: primary-standby, replicas: [pg-1, pg-2]}
  run: can FILE drain pg-2
  exit: 0
  text: ['^yes: ']

- name: postgresql-three-machines-primary-lost
  why: >-
    Streaming replication promotes nobody by itself: an operator does (PostgreSQL documentation, Failover). The list is
    what a user of PostgreSQL types.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [pg-1], rack-2: [pg-2], rack-3: [pg-3]}
    services:
      db: {system: primary-standby, survive: [rack], replicas: [pg-1, pg-2, pg-3]}
  run: whatif FILE kill rack-1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: postgresql-standby-abroad-and-a-backup
  why: >-
    A role on the backup alone must not make the standby a second primary. Streaming replication promotes nobody by
    itself: an operator does (PostgreSQL documentation, Failover). The list is what a user of PostgreSQL types.
  yaml: |
    faultline: 1
    levels: [region, node]
    topology: {eu: [pg-1], us: [pg-2, tape]}
    services:
      db: {system: primary-standby, replicas: [pg-1, pg-2, {at: tape, role: backup}]}
  run: whatif FILE kill eu --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', rto_s: 1890}]

- name: a-voter-in-writing-stays-a-voter
  why: 'The neighbor: a role that is written down counts, as in released files.'
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [pg-1], rack-2: [pg-2]}
    services:
      db: {system: primary-standby, replicas: [pg-1, {at: pg-2, role: voter}]}
  run: whatif FILE kill pg-1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', reads: 'yes', rto_s: 1890}]

- name: a-standby-in-writing
  why: 'The neighbor: the same answer as for the plain list.'
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [pg-1], rack-2: [pg-2]}
    services:
      db: {system: primary-standby, replicas: [pg-1, {at: pg-2, role: standby}]}
  run: whatif FILE kill pg-1 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', rto_s: 1890}]

- name: an-app-beside-a-database-needs-nothing
  why: >-
    Nothing in the file says that the app needs the database, so no note guesses it. The database is
    still named as a weak spot.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [w1, pg-1], rack-2: [w2, pg-2]}
    services:
      web: {system: load-balancer, replicas: [w1, w2]}
      db: {system: primary-standby, replicas: [pg-1, {at: pg-2, role: standby}]}
  run: check FILE --verbose
  exit: 0
  text: [node pg-1 stops db]
  not_text: ["note.*'web'"]

- name: an-app-that-needs-its-database
  why: 'The neighbor: nothing to say.'
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [w1, pg-1], rack-2: [w2, pg-2]}
    services:
      web: {system: load-balancer, needs: [db], replicas: [w1, w2]}
      db: {system: primary-standby, replicas: [pg-1, {at: pg-2, role: standby}]}
  run: check FILE
  exit: 0
  text: ['(?m)^passed:']
  not_text: ['(?i)needs']

- name: postgres-standby-listed-first
  why: Streaming replication promotes nobody by itself (PostgreSQL documentation, Failover).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: primary-standby, replicas: [{at: a, role: standby}, {at: b, role: primary}]}
  run: can FILE drain b
  exit: 1
  text: ['^no: ']

- name: postgres-primary-named-alone
  why: Only the primary has a role; the other member is its standby.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: primary-standby, replicas: [a, {at: b, role: Primary}]}
  run: whatif FILE kill b --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no', rto_s: 1890}]

- name: postgres-primary-named-first
  why: The same with the primary first.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: primary-standby, replicas: [{at: a, role: master}, b]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: a-primary-and-a-standby-as-keys
  why: The message shows the list.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: primary-standby, primary: a, standbys: [b]}
  run: check FILE --quiet
  text: ['{at: a, role: primary}', '{at: b, role: standby}']

- name: postgres-sync-words
  why: >-
    pg_stat_replication calls standbys sync and async; with a synchronous one lost, commits wait for another (PostgreSQL
    documentation, Synchronous Replication).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: postgres-sync, replicas: [{at: a, role: primary}, {at: b, role: sync}, {at: c, role: async}]}
  run: whatif FILE kill b --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: postgresql-planned-switchover
  why: To stop the primary, people first promote a standby in order.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [pg-1, pg-2]
    services:
      db: {system: primary-standby, replicas: [pg-1, pg-2]}
  run: can FILE drain pg-1
  exit: 1
  text: ['^no: ', '(?s)first: .*has them all, shut down the primary, promote']

- name: replacing-a-drained-primary-loses-nothing
  why: The standby got the last writes when the primary stopped.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: primary-standby, replicas: [n1, n2]}
  run: whatif FILE drain n1 then replace n1 then accept db --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]

- name: replacing-a-drained-primary-without-its-standby
  why: The standby was down when the primary stopped.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: primary-standby, replicas: [n1, n2]}
  run: whatif FILE drain n1 and kill n2 then heal n2 and replace n1 --format json
  exit: 0
  groups: [{service: db, name: db, data: stale}]

- name: cloudnative-pg-promotes-a-stale-instance
  why: An instance that was shut down first and starts first is promoted.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      db: {system: cloudnative-pg, replicas: [n1, n2, n3]}
  run: whatif FILE drain n3 then drain n1 n2 then heal n3 then heal --format json
  exit: 0
  groups: [{service: db, name: db, data: stale, rpo_s: null}]

- name: cloudnative-pg-without-failover-quorum
  why: failoverQuorum is off by default, so the last instance is promoted without the newest commits.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      db: {system: cloudnative-pg, number: 1, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 n2 then heal --format json
  exit: 0
  groups: [{service: db, name: db, data: tail}]

- name: cloudnative-pg-with-failover-quorum
  why: The failover waits for an instance with every commit.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5, n6]
    services:
      db: {system: cloudnative-pg, number: 1, failoverQuorum: true, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 n2 then heal n2 --format json
  exit: 0
  groups: [{service: db, name: db, data: safe}]
