# Plans keep the survivor, start a cluster safely, and treat a lowered quorum as one server's setting.

- name: promote-wrong-side
  why: Promoting the named standby must not make the isolated old primary writable.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: postgres-sync, replicas: [a, b]}
  run: whatif FILE isolate a then promote db on b
  exit: 0
  text: ['1: a +clients can''t write']
  not_text: [no effect]

- name: old-site
  why: The old site has its own store and starts as a primary again. The answer must say that it assumes a rebuild.
  yaml: |
    faultline: 1
    levels: [region]
    topology: [east, west]
    services:
      db: {system: patroni-standby-cluster, replicas: [east, west]}
  run: whatif FILE drain east then promote db then heal east
  exit: 0
  text: [east was rebuilt as a standby of db]

- name: aurora-zone
  why: The volume is safe, and AWS says to create an instance in another zone.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {r: [a, b, c]}
    services:
      db: {system: aurora, replicas: [a]}
  run: revive FILE kill a
  exit: 0
  text: [redeploy db on b +nothing +40 min]

- name: backup-first
  why: An rpo must not put an old backup before a survivor that was following until the failure, unless the plan says to compare them.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: etcd, replicas: [n1, n2, n3, {at: n4, role: backup, every: 24h}], rpo: 24h}
  run: revive FILE kill a b
  exit: 0
  text: [1 +force a quorum of db on n3, 'instead: +restore the backup .loses up to 24 h, takes 4 h 30 min']
  not_text: [compare]

- name: start-race
  why: The first Patroni waits for etcd, and races the stale member that completes the majority. That is not safe without a condition.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: patroni, replicas: [n1, n2, n3], needs: [etcd]}
      etcd: {system: etcd, replicas: [n1, n2, n3]}
  run: whatif FILE drain n1 then drain n2 then drain n3 then heal n2 then heal n1 then heal n3
  exit: 0
  text: ['risk: +start a majority of its coordinator, then the last leader, and the others only once it leads', names the last leader, 'if that one
      is gone, fence it']
  not_text: [start n\d first]

- name: alone-inherited
  why: ALTER SYSTEM on the old primary never reached the standby, so its commits hang after the promotion.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: postgres-sync, replicas: [n1, n2]}
  run: revive FILE kill b then promote db then kill a then heal b
  exit: 0
  text: [synchronous_standby_names = '']

- name: alone-undone
  why: Only a person makes replication synchronous again. The answer must name that, or keep the quorum lowered.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: postgres-sync, replicas: [n1, n2]}
  run: whatif FILE kill b then promote db then heal b
  exit: 0
  text: [a person raised the quorum of db again, restore the original METHOD]

- name: alone-wal
  why: With default settings, the primary removes WAL that the absent standby needs. The plan must keep it, or rebuild the standby.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: postgres-sync, replicas: [n1, n2]}
  run: revive FILE kill b
  exit: 0
  text: [wal_keep_size, WAL was removed, pg_basebackup]

- name: fallback-unsaid
  why: Advice for rpo 0 must say that semi-synchronous replication commits alone after its timeout.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1], b: [n2], c: [n3], d: [n4]}
    services:
      db: {system: mysql-async, replicas: [n1, n2], survive: [zone], rpo: 0, rto: 1h}
  run: check FILE
  exit: 1
  text: ["timeout: never"]

- name: stale-survivor-is-compared-with-the-backup
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c, d]
    services:
      kv: {system: etcd, replicas: [a, b, c, {at: d, role: backup, every: 24h}], rpo: 24h}
      db: {system: postgres-streaming, replicas: [d, b, {at: c, role: backup, every: 24h}], lag: 10m}
  steps:
    - {run: revive FILE kill c then kill a b then heal c, exit: 0, text: ["compare the last write on c with the backup's"]}
    - {run: revive FILE kill d, exit: 0, text: ['1 +promote db on b', 'compare the last write on b', 'instead: +restore']}
    - {run: revive FILE kill d --format json, exit: 0, text: ['"compare_with_backup": true']}

- name: lowered-quorum-stays-on-its-server
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      pg: {system: postgres-sync, replicas: [a, b]}
      my: {system: mysql-semisync, timeout: never, orchestrator: false, replicas: [a, b]}
  steps:
    - {run: whatif FILE kill b then accept pg my then drain a then heal a, exit: 0, text: ['pg .*no spare', 'my .*no spare']}
    - run: whatif FILE kill b then accept pg my then kill a then heal b then accept pg my
      exit: 0
      text: ['pg .*READ-ONLY', 'my .*READ-ONLY']
    - {run: whatif FILE kill b then lower the quorum of pg, exit: 2, text: ["did you mean 'accept'"]}

- name: named-member-leads-or-is-refused
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c, d, e]
    services:
      three: {system: postgres-sync, copies: 3, replicas: [a, b, c]}
      async: {system: postgres-streaming, replicas: [a, b, c]}
      kv: {system: etcd, replicas: [a, b, c, d, e]}
  steps:
    - {run: whatif FILE kill c then promote three on b, exit: 0, text: ['no effect: .*its primary still runs']}
    - {run: whatif FILE kill b then accept three then kill a, exit: 0, text: ['three .*READ-ONLY +safe']}
    - {run: whatif FILE kill c d e then promote kv on b --format json, exit: 0, text: ['"name": "kv", [^\n]*"leader": "/b"']}
    - {run: whatif FILE isolate a then promote three on c --format json, exit: 0, text: ['"name": "three", [^\n]*"leader": "/c"']}
    - {run: whatif FILE isolate a then promote async on c then kill a --format json, exit: 0, text: ['"name": "async", [^\n]*"leader": "/c"']}

- name: semisync-notes-its-timeout
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: mysql-semisync, orchestrator: false, replicas: [a, b], survive: [zone], rpo: 0, rto: 1h}
  steps:
    - {run: check FILE, exit: 1, text: [FL408, 'timeout: never']}
    - {run: check FILE --format junit, exit: 1, text: ['assumes: a person needs 30 min']}
    - {run: check FILE --format sarif, exit: 1, text: ['assumes: a person needs 30 min']}
