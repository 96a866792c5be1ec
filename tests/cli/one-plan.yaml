- name: plan-person-before-restore
  why: A stated restore time leaves the person in.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: single, replicas: [e1, {at: w1, role: backup, every: 1h}], restore: 230m, survive: [region], rpo: 1h, rto: 4h}
  steps:
    - {run: check FILE, exit: 1, text: ["stops for 4 h 25 min", "detect 5 min . operator 30 min . restore 3 h 50 min"]}

- name: plan-free-promotion
  why: A step that counts as free is named, unless the file says so.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: sqlserver-ag, replicas: [e1, e2, {at: w1, role: standby, NodeWeight: 0}], lag: 5s, survive: [region], rpo: 2h, rto: 8h}
      said: {system: rds-multi-az, replicas: [e1, e2, w1], promote: 0s, lag: 5s, survive: [region], rpo: 2h, rto: 8h}
  steps:
    - {run: check FILE, exit: 0, text: ["promoting db takes no time", "a person needs 30 min to attend to db"]}
    - {run: revive FILE kill east, exit: 0, text: ["promoting db takes no time"]}

- name: plan-freshest-backup
  why: The freshest backup that is left and in reach is restored, also if the system places the copies.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: kafka, replication_factor: 2, replicas: [{at: n1, role: backup, every: 7d}, e1, e2, e3, {at: w1, role: backup, every: 1h}], may_lose: all}
  steps:
    - {run: revive FILE kill east, exit: 0, text: ["up to 1 h", "use the backup on w1"]}
    - {run: revive FILE kill east w1, exit: 0, text: ["up to 7 d", "use the backup on n1"]}
    - {run: whatif FILE kill east then restore db on n2, exit: 0, text: ["LOST up to 1 h"]}
    - {run: whatif FILE kill east then isolate west then restore db on n2, exit: 0, text: ["LOST up to 7 d"]}

- name: plan-times-of-each-shard
  why: A time belongs to its own list of replicas.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: single, every: 6h, shards: {a: [e1, {at: w1, role: backup, every: 1h}], b: [e1, {at: w1, role: backup}]}}
  steps:
    - {run: whatif FILE kill e1 --format json, exit: 0, groups: [{service: db, name: a, rpo_s: 3600}, {service: db, name: b, rpo_s: 21600}]}

- name: plan-delayed-standby
  why: A person promotes the standby with the least lag.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: postgres-streaming, lag: 5s, replicas: [e1, {at: w1, role: standby, lag: 4h}, n1], survive: [region], rpo: 2h, rto: 8h}
  steps:
    - {run: check FILE, exit: 0, text: ["up to 5 s"]}
    - {run: whatif FILE kill e1, exit: 0, text: ["promote n1 .loses up to 5 s"]}
    - {run: whatif FILE kill e1 n1, exit: 0, text: ["promote w1 .loses up to 4 h"]}
    - {run: whatif FILE kill e1 and drain n1 then promote db, exit: 0, text: ["LOST up to 4 h"]}
    - shell: "sed 's/4h/8h/' case.yaml >later.yaml"
    - {run: diff FILE later.yaml, exit: 0, text: ["lag +5 s, 4 h +5 s, 8 h"]}

- name: plan-lag-of-a-voter
  why: A lag that can have no effect is not dropped.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: etcd, replicas: [e1, {at: w1, lag: 4h}, n1]}
      files: {system: single, replicas: [e1, {at: w1, role: backup, lag: 4h}]}
  steps:
    - {run: check FILE, exit: 1, text: ["set 'lag' of the service", "for a backup, write 'every'"]}

- name: plan-moved-backup
  why: A backup that moves to the live copies is worse. A live copy that joins it is not.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: postgres-streaming, every: 1h, replicas: [e1, w1, {at: n1, role: backup}]}
  steps:
    - shell: "sed 's/at: n1/at: e2/' case.yaml >moved.yaml; sed 's/e1, w1,/e1, w1, n2,/' case.yaml >joined.yaml"
    - {run: diff FILE moved.yaml, exit: 1, text: ["if each region with a copy fails +may lose up to 1 h +may lose all"]}
    - {run: diff FILE joined.yaml, exit: 0, not_text: [with a copy fails], text: [n2]}

- name: plan-dropped-interval
  why: A stated interval is no assumption, even if it equals one.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: single, every: 24h, replicas: [e1, {at: n1, role: backup}]}
  steps:
    - shell: "sed 's/single, every: 24h, replicas: .e1/postgres-streaming, replicas: [e1, w1/' case.yaml >new.yaml"
    - {run: diff FILE new.yaml, exit: 1, text: [only backups are left]}

- name: plan-follows-limits-of-users
  why: The pass rests on a restore, so the plan shows that way, too.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      vol: {system: etcd, replicas: [e1, e2, n1, {at: w1, role: backup, every: 1h}]}
      app: {system: stateless, data_in: needs, replicas: [e3, w2], needs: [vol], survive: [region], rpo: 2h, rto: 8h}
  steps:
    - {run: revive FILE kill east, exit: 0, text: [force a quorum of vol, "instead: +restore the backup .loses up to 1 h"]}

- name: plan-keeps-complete-data
  why: Nobody restores over a primary that only lacks its standby.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: postgres-sync, replicas: [e1, n1, {at: w1, role: backup, every: 1h}], survive: [region], rpo: 2h, rto: 8h}
  steps:
    - {run: revive FILE kill north, exit: 0, text: [lower the quorum], not_text: [restore db]}

- name: plan-cold-start
  why: An instance that a person starts needs its secrets. A running standby has them.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      vault: {system: vault, replicas: [e1, e2, e3]}
      app: {system: stateless, replicas: [e1, {at: w1, role: standby}], failover: manual, needs: {vault: start}, survive: [region], rto: 2h}
      db: {system: postgres-streaming, replicas: [e1, w1], needs: {vault: start}, survive: [region], rpo: 2h, rto: 8h}
  steps:
    - {run: check FILE, exit: 1, text: ["'app' stops if east fails", it needs vault], not_text: ["'db' st"]}
    - {run: revive FILE kill east, exit: 0, text: [promote db, app +it needs vault], not_text: [promote app]}

- name: plan-backup-without-data
  why: An image serves nothing until it is restored. The backup server of a load balancer runs.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      app: {system: stateless, replicas: [e1, {at: w1, role: backup}]}
      lb: {system: haproxy, replicas: [e1, {at: w1, role: backup}]}
      vm: {system: vsphere-ha, replicas: [e1, e2, {at: w1, role: backup, every: 1h}], may_lose: 2h}
  steps:
    - {run: revive FILE kill east, exit: 0, text: ["restore app on w. +nothing", "restore vm on w. +up to 1 h"], not_text: [restore lb]}

- name: plan-new-cluster
  why: A restored cluster has its own masters. A survivor with every write comes first.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      search: {system: elasticsearch, replication_factor: 3, replicas: [e1, e2, w2, {at: w1, role: backup, every: 1h}], survive: [region], rpo: 2h, rto: 8h, restore: 4h}
  steps:
    - {run: check FILE --fail-on=warning, exit: 0, text: [by hand]}
    - {run: revive FILE kill east, exit: 0, text: [force a quorum of masters, "instead: +restore the backup .loses up to 1 h", save the data on w2]}
    - shell: "sed 's/e2, w2/e2, e3/' case.yaml >east.yaml"
    - {run: revive east.yaml kill east, exit: 0, text: [restore search], not_text: [force]}

- name: plan-coordinator-is-gone
  why: A listed coordinator is no part of the backup.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      etcd: {system: etcd, replicas: [e1, e2, e3]}
      db: {system: patroni, needs: [etcd], replicas: [e1, e2, {at: w1, role: backup, every: 1h}], survive: [region], rpo: 2h, rto: 8h, restore: 4h}
  steps:
    - {run: check FILE, exit: 1, text: ["to restore db, back up etcd as well, or spread it"]}
    - shell: "sed '/etcd:/s/e3]/e3, {at: w1, role: backup, every: 1h}], restore: 4h/' case.yaml | sed s/8h/10h/ >saved.yaml"
    - {run: check saved.yaml, exit: 0, text: [wait for etcd]}

- name: plan-blame
  why: A dependency that is back in time is no cause.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      ldap: {system: single, replicas: [e2]}
      db: {system: postgres-streaming, replicas: [e1, w1], survive: [region], rpo: 2h, rto: 8h}
      app: {system: stateless, replicas: [e1, w1], needs: [db, ldap], survive: [region], rto: 8h}
      local: {system: stateless, replicas: [e1], needs: [db], survive: [region], rto: 8h}
  steps:
    - {run: check FILE --verbose, exit: 1, text: ["✕ app .* waits for ldap"], not_text: [needs db, db loses its primary]}

- name: plan-longest-part
  why: A wait has the name of the direct dependency, and the longest part can be further away.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: postgres-streaming, replicas: [e1, w1], operator: 45m}
      app: {system: stateless, replicas: [e1, w1], needs: [db]}
      dns: {system: route53, replicas: [east, west], ttl: 30m, needs: [app], survive: [region], rto: 1h}
  steps:
    - {run: check FILE, exit: 1, text: [stops for 1 h 18 min, "wait for app 46 min 36 s . detect 90 s . reroute 30 min", "'operator' of db .45 min"]}
    - {run: render FILE kill east --keys W, exit: 0, text: [1 h 18 min]}

- name: plan-recover-key
  why: A takes one step after the other, and only names what that step loses.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      files: {system: single, needs: [db], replicas: [e1, {at: w2, role: backup}]}
      db: {system: postgres-streaming, replicas: [e1, w1], lag: 5s}
  steps:
    - {run: render FILE kill east -p replicas --keys A, exit: 0, text: ["db: promote w1. writes resume; it loses up to 5 s"]}
    - {run: render FILE kill east -p replicas --keys AyA, exit: 0, text: ["files: restore the backup"]}
    - {run: render FILE kill east -p replicas --keys AyAy, exit: 0, text: [LOST], not_text: [DOWN]}
    - {run: "render FILE kill east -p replicas --keys '/files<Enter>A'", exit: 0, text: [Recover db first]}
    - {run: "render FILE kill east then promote db then heal east then drain west -p replicas --keys '/db<Enter>A'", exit: 0, text: [it loses nothing]}
    - {run: "render FILE kill east then promote db then heal east then drain west --keys ':promote db<Enter>'", exit: 0, text: [no acknowledged write is lost]}

- name: plan-way-out-of-a-dependent
  why: The way out includes the work on its dependency.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      vault: {system: vault, replicas: [e1, e2, e3]}
      web: {system: stateless, replicas: [e3], needs: [vault]}
  steps:
    - {run: "render FILE kill e1 e2 -p replicas --keys '/web<Enter><Enter>'", exit: 0, text: [vault operator unseal]}
