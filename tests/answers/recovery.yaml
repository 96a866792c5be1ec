- name: forced-recovery-1
  why: If the main site doesn't return, an operator can force the remaining member to continue (MongoDB forum thread 5497;
    MongoDB manual, geographically distributed replica sets). The way out must mention that.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {main: [m1, m2], spare: [m3]}
    services:
      db: {system: mongodb, replicas: [m1, m2, m3]}
  run: [whatif, FILE, kill, main]
  exit: null
  text: ['(?i)\baccept\b|\bforce|promote|reconfig']

- name: managed-start-1
  why: A managed cache has no 'start' action. The provider replaces its nodes.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {r1: [a, b]}
    services:
      cache: {system: elasticache, replicas: [a, b]}
  run: [whatif, FILE, kill, r1]
  exit: null
  not_text: [force it to start|by hand]

- name: managed-redis-restart-1
  why: ElastiCache recreates failed nodes empty, without an operator.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      cache: {system: elasticache, replicas: [a]}
      app: {system: stateless, replicas: [n2, n3], needs: [cache]}
  run: [whatif, FILE, kill, a, then, heal, -f, json]
  exit: null
  groups:
    - {service: app, name: app, writes: 'yes'}

- name: recovery-restore-on
  why: A backup is restored on another machine, with its age and its time.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
  run: [whatif, FILE, kill, a, then, restore, db, 'on', b1, -f, json]
  exit: 0
  groups:
    - {service: db, name: db, writes: 'yes', data: backup, rpo_s: 86400, rto_s: 14700}

- name: recovery-restore-beside-backup
  why: The machine of the backup can take the service.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
  run: [whatif, FILE, kill, a, then, restore, db, 'on', b2, -f, json]
  exit: 0
  groups:
    - {service: db, name: db, writes: 'yes', data: backup}

- name: recovery-restore-is-final
  why: The old server is no member afterward.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
  run:
    - whatif
    - FILE
    - kill
    - a
    - then
    - restore
    - db
    - 'on'
    - b1
    - then
    - heal
    - a
    - then
    - kill
    - b1
    - -f
    - json
  exit: 0
  groups:
    - {service: db, name: db, writes: 'no', data: backup}

- name: recovery-restore-on-failed
  why: A failed machine takes no backup.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
  run: [whatif, FILE, kill, a, then, restore, db, 'on', a2]
  exit: 0
  text: [no effect, on DOMAIN]

- name: recovery-restore-without-backup
  why: The backup has failed as well.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
  run: [whatif, FILE, kill, a, b2, then, restore, db, 'on', b1, -f, json]
  exit: 0
  groups:
    - {service: db, name: db, writes: 'no', data: lost}

- name: recovery-restore-while-running
  why: A restore doesn't overwrite a service that runs.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
  run: [whatif, FILE, restore, db, 'on', b1, -f, json]
  exit: 0
  groups:
    - {service: db, name: db, writes: 'yes', data: safe}

- name: recovery-restore-on-nothing
  why: '''on'' needs domains.'
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
  run: [whatif, FILE, restore, db, 'on']
  exit: 2
  text: [takes the domains]

- name: recovery-service-named-on
  why: Older actions keep their meaning.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
      "on": {system: single, replicas: [a2]}
  run: [whatif, FILE, kill, a, then, replace, a, then, restore, db, 'on', -f, json]
  exit: 0
  groups:
    - {service: db, name: db, writes: 'yes'}

- name: recovery-promote
  why: '''promote'' is ''accept''.'
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: primary-standby, replicas: [a1, b1]}
  run: [whatif, FILE, kill, a, then, promote, db, -f, json]
  exit: 0
  groups:
    - {service: db, name: db, writes: 'yes', rpo_s: 1}

- name: recovery-scenario-named-promote
  why: Older scenarios keep their names.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: primary-standby, replicas: [a1, b1]}
    scenarios: {promote: [kill a]}
  run: [whatif, FILE, promote, -f, json]
  exit: 0
  groups:
    - {service: db, name: db, writes: 'no'}

- name: recovery-min-insync
  why: An operator lowers min.insync.replicas, and the survivor was in sync.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: kafka, min_insync: 2, replicas: [a1, a2, b1]}
  run: [whatif, FILE, kill, a, then, accept, db, -f, json]
  exit: 0
  groups:
    - {service: db, name: db, writes: 'yes', data: safe}

- name: recovery-min-insync-again
  why: The usual minimum applies once the brokers are back.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: kafka, min_insync: 2, replicas: [a1, a2, b1]}
  run:
    - whatif
    - FILE
    - kill
    - a
    - then
    - accept
    - db
    - then
    - heal
    - a
    - then
    - kill
    - a
    - -f
    - json
  exit: 0
  groups:
    - {service: db, name: db, writes: 'no'}

- name: recovery-min-size
  why: Ceph documentation, Pools.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: ceph, replicas: [a1, a2, b1]}
  run: [revive, FILE, --after, kill a]
  exit: 0
  text: [lower the quorum of db +nothing, Ceph documentation, raise the quorum again]

- name: recovery-minority-consul
  why: In the lab, a survivor that lagged lost all that it had missed.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: consul, replicas: [a1, a2, b1]}
  run: [whatif, FILE, kill, a, then, accept, db, -f, json]
  exit: 0
  groups:
    - {service: db, name: db, writes: 'yes', data: tail, rpo_s: null}

- name: recovery-minority-galera
  why: In the lab, a survivor that lagged lost all that it had missed.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: galera, replicas: [a1, a2, b1]}
  run: [whatif, FILE, kill, a, then, accept, db, -f, json]
  exit: 0
  groups:
    - {service: db, name: db, writes: 'yes', data: tail, rpo_s: null}

- name: recovery-promote-then-lower
  why: A promoted standby waits for a synchronous standby of its own.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: postgres-sync, replicas: [a1, b1]}
  run: [revive, FILE, --after, kill a]
  exit: 0
  text: [1 +promote db on b1, 2 +lower the quorum of db]

- name: recovery-strict-adds-replica
  why: A strict primary needs a second member.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: postgres-patroni-strict, replicas: [b1, a1]}
  run: [revive, FILE, --after, kill a]
  exit: 0
  text: [add a replica of db on b2]
  not_text: [promote]

- name: recovery-precautions
  why: Waiting, fencing, a copy, the freshest survivor, and the old members.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: etcd, replicas: [a1, a2, a3, b1, b2]}
  run: [revive, FILE, --after, kill a]
  exit: 0
  text:
    - wait for this
    - fence a,
    - keep a copy
    - Disaster recovery

- name: recovery-order
  why: Independent steps run side by side, and times add up along dependencies.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
      erp: {system: primary-standby, replicas: [a2, b3], needs: [db], rto: 4h}
      crm: {system: primary-standby, replicas: [a3, b3], rpo: 0, rto: 1h}
  run: [revive, FILE, --after, kill a]
  exit: 0
  text:
    - |-
      1 +restore db on b1 +up to 24 h +4 h 5 min
       +promote crm on b3 +up to 1 s +30 min
       +risk: .*
      \s+2 +promote erp on b3 +up to 1 s +4 h 30 min
    - erp +rto of 4 h
    - crm +rpo of 0
  not_text: [crm +rto]

- name: recovery-stateless
  why: A service without data is deployed again.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: primary-standby, replicas: [a1, b1]}
      web: {system: stateless, replicas: [a2, a3], needs: [db]}
  run: [revive, FILE, --after, kill a]
  exit: 0
  text: [2 +redeploy web on b2 +nothing]

- name: recovery-gone
  why: Nothing is promoted for a service whose dependency is gone.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1]}
      erp: {system: primary-standby, replicas: [a2, b2], needs: [db]}
  run: [revive, FILE, --after, kill a]
  exit: 0
  text: ['gone: +db', erp +it needs db]
  not_text: [promote]

- name: recovery-other-side-runs
  why: A minority is never forced while the majority runs.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: etcd, replicas: [a1, a2, b1]}
  run: [revive, FILE, --after, isolate a]
  exit: 0
  text: ['never: +db']
  not_text: [force a quorum]

- name: recovery-even-partition
  why: Neither half is forced while the other one is up.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: etcd, replicas: [a1, a2, b1, b2]}
  run: [revive, FILE, --after, cut a b]
  exit: 0
  text: [both sides have running members]
  not_text: [force a quorum]

- name: recovery-drained
  why: Members that were shut down can be started.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: etcd, replicas: [a1, a2, b1]}
  run: [revive, FILE, --after, drain a]
  exit: 0
  text: [start the members that were shut down]
  not_text: [force a quorum]

- name: recovery-kraft
  why: KRaft changes its voters only with a majority (KIP-853), and Kafka's tools need it.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: kraft, replicas: [a1, a2, b1]}
      log: {system: kafka, replicas: [a1, b1], needs: {db: freeze}}
  run: [revive, FILE, --after, kill a]
  exit: 0
  text: [no supported way, log +it needs db]
  not_text: [promote]

- name: recovery-minio
  why: No way is known to force an erasure set.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: minio, replicas: [a1, a2, b1, b2]}
  run: [revive, FILE, --after, kill a]
  exit: 0
  text: [no way is known]
  not_text: [force a quorum]

- name: recovery-implied-quorum
  why: The masters have their own procedure.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: elasticsearch, replicas: [a1, a2, b1]}
  run: [revive, FILE, --after, kill a]
  exit: 0
  text: [DetachCluster]

- name: recovery-procedure-by-name
  why: One system stands for several products.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: mysql-replication, replicas: [a1, b1]}
  run: [revive, FILE, --after, kill a]
  exit: 0
  text: [MySQL manual]
  not_text: [pg_ctl]

- name: recovery-own-procedure
  why: A file's own system has its runbook.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: ledger, replicas: [a1, a2, b1]}
    systems:
      ledger: {like: raft, recovery: {force: "on the survivor: `ledgerctl force`"}}
  run: [revive, FILE, --after, kill a]
  exit: 0
  text: ['on the survivor:\s+ledgerctl force']

- name: recovery-promote-time
  why: A failover manager also has to promote a synchronous standby.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: primary-standby, failover: auto, ack: insync, promote: 5m, replicas: [a1, {at: b1, role: voter}]}
  run: [whatif, FILE, kill, a, -f, json]
  exit: 0
  groups:
    - {service: db, name: db, rto_s: 330}

- name: recovery-added-copy
  why: A member that was added has the older data.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: multi-master, replicas: [a1, a2]}
  run: [whatif, FILE, kill, a1, then, add, db, b1, then, kill, a2, -f, json]
  exit: 0
  groups:
    - {service: db, name: db, writes: 'yes', data: stale}

- name: revive-recreates-disposable-services
  why: A cache and a floating address have nothing worth keeping, so their dependent runs again. Other data is gone.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      cache: {system: memorystore, tier: BASIC, replicas: [a], may_lose: all}
      files: {system: single, replicas: [a1], may_lose: 1h}
      vip: {system: keepalived, replicas: [a1, a2]}
      app: {system: stateless, replicas: [a1, b1], needs: [cache, vip]}
  run: [revive, FILE, kill, a]
  exit: 0
  text: ['recreate cache on b +all data', 'recreate vip on b\d +nothing', wait for app, 'gone: +files ']
  not_text: [stays down]

- name: restore-without-backup-only-if-disposable
  why: Without a backup, only a service that may lose everything starts again.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      cache: {system: memorystore, tier: BASIC, replicas: [a], may_lose: all}
      files: {system: single, replicas: [a1], may_lose: 1h}
      vip: {system: keepalived, replicas: [a1, a2]}
      app: {system: stateless, replicas: [a1, b1], needs: [cache, vip]}
  run: [whatif, FILE, kill a then restore cache on b and restore files on b1]
  exit: 0
  text: ['cache .*running +LOST', 'restore files on b1.*no backup']

- name: revive-in-the-order-of-the-work
  why: People follow a plan from the top. All that is gone is named, and each step has all of its own commands.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    systems:
      ledger:
        like: raft
        recovery:
          source: Ledger runbook
          freshest: "compare `ctl position`"
          force: "`ctl restart`; `ctl edit`; `ctl restart`"
          rejoin: "`ctl wipe`; `ctl join`; `ctl wipe`"
    services:
      one: {system: ledger, replicas: [a1, a2, b1]}
      two: {system: ledger, replicas: [a1, a2, b2], needs: {one: down}}
      g1: {system: single, replicas: [a1]}
      g2: {system: single, replicas: [a1]}
      g3: {system: single, replicas: [a1]}
      g4: {system: single, replicas: [a1]}
      g5: {system: single, replicas: [a1]}
      g6: {system: single, replicas: [a1]}
  run: [revive, FILE, kill, a]
  exit: 0
  text:
    - '(?s)gone: +g1, g2, g3, g4, g5 and g6.*fence a.*keep a copy.*quorum of one'
    - '(?s)quorum of one.*ctl position.*ctl restart\n +ctl edit\n +ctl restart.*Ledger runbook.*quorum of two'
    - '(?s)quorum of two.*ctl position.*ctl restart.*ctl restart.*ctl wipe.*ctl join.*ctl wipe'
