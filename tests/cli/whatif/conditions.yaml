- name: conditions-start-order
  why: Real Patroni lost 517 writes when its primary started 3 s after the standby.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    systems: {own: {like: postgres-patroni, coordinator: leaders, recovery: {source: its manual}}}  # Patroni's failover, without its rule for starting
    services:
      db: {system: own, replicas: [n1, n2]}
  steps:
    - run: whatif FILE kill n2 then kill n1 then heal
      exit: 0
      text: ['(?s)2 up, needs 1 +in doubt.*risk: +start n1 first, or db loses writes']
    - run: whatif FILE kill n2 then kill n1 then heal n1 then heal n2
      exit: 0
      text: ['2 up, needs 1 +in doubt']
      not_text: ['(?m)^  risk:', LOST]
    - run: whatif FILE kill n2 then kill n1 then heal n2 then heal n1
      exit: 0
      text: ['LOST writes']
      not_text: ['(?m)^  risk:']
    - run: whatif FILE kill a then heal a then kill c
      exit: 0
      text: ['start n1 first in step 2,']
    - run: whatif FILE kill a and heal a
      exit: 0
      text: ['start n1 first,']
    - run: whatif FILE add db n3 then kill a b then heal
      exit: 0
      text: ['start n1 first,']
    - run: whatif FILE kill a then heal --format json
      json: {conditions: [{kind: start-first, step: 2, service: db, name: db, domains: [/a/n1]}]}

- name: conditions-order-of-each-shard
  why: No order of the machines suits both shards.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    systems: {own: {like: postgres-patroni, coordinator: leaders, recovery: {source: its manual}}}  # Patroni's failover, without its rule for starting
    services:
      db: {system: own, shards: {x: [n1, n2], y: [n2, n1]}}
  steps:
    - run: whatif FILE kill a then heal
      exit: 0
      text: ['start n1 first, or .*x.* loses writes\n +start n2 first, or .*y.* loses writes']

- name: conditions-many-shards
  why: One shard stands for those with the same history.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    systems: {own: {like: postgres-patroni, coordinator: leaders, recovery: {source: its manual}}}  # Patroni's failover, without its rule for starting
    services:
      db: {system: own, shards: {generate: {count: 5000, replicas: 2}}}
  steps:
    - run: whatif FILE kill a b c then heal
      exit: 0
      text: ['start n\d first.*\n +other shards depend on such timing']
      not_text: ['not checked']

- name: conditions-any-order-is-safe
  why: These wait for the member with the newest data.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    systems: {own: {like: postgres-patroni-sync, recovery: {source: its manual}}}  # without Patroni's rule for starting
    services:
      kv: {system: etcd, replicas: [n1, n2, n3]}
      log: {system: kafka, replicas: [n1, n2, n3]}
      docs: {system: mongodb, replicas: [n1, n2, n3]}
      pg: {system: postgres-streaming, replicas: [n1, n2, n3]}
      ha: {system: own, replicas: [n1, n2, n3]}
  steps:
    - run: whatif FILE kill n2 n3 then kill n1 then heal
      exit: 0
      text: ['kv .*safe']
      not_text: ['(?m)^  risk:']
    - run: whatif FILE drain a b then heal
      exit: 0
      text: ['kv .*safe']
      not_text: ['(?m)^  risk:']

- name: conditions-drain-order
  why: A standby that stops first lacks the primary's last writes.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      db: {system: postgres-streaming, replicas: [n1, n2]}
  steps:
    - run: whatif FILE drain n2 n1 then heal n2 then promote db
      exit: 0
      text: ['(?s)no spare +LOST.*drain n1 first in step 1']
    - run: can FILE drain a
      exit: 1
      text: ['drain n1 first, or a later failover of db loses writes']
    - run: whatif FILE drain n1 then drain n2 then heal n2 then promote db
      exit: 0
      text: ['no spare +safe']
      not_text: ['(?m)^  risk:']

- name: conditions-old-primary
  why: Real PostgreSQL started as a second primary in every run.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      db: {system: postgres-streaming, replicas: [n1, n2]}
  steps:
    - run: whatif FILE drain n1 then promote db then heal n1
      exit: 0
      text: ['assumes: +n1 was rebuilt as a standby of db; otherwise it is a second primary']
    - run: whatif FILE kill n1 then promote db then heal
      exit: 0
      text: ['assumes: +n1 was rebuilt as a standby of db; otherwise it is a second primary']
    - run: whatif FILE isolate n1 then promote db then join n1
      exit: 0
      text: ['assumes: +n1 was rebuilt as a standby of db; otherwise it is a second primary']
    - run: whatif FILE kill n1 then promote db
      exit: 0
      text: ['  db ']
      not_text: ['was rebuilt']
    - run: whatif FILE kill n1 then heal n1
      exit: 0
      text: ['  db ']
      not_text: ['was rebuilt']
    - run: whatif FILE kill n1 then promote db then replace n1
      exit: 0
      text: ['  db ']
      not_text: ['was rebuilt']

- name: conditions-old-primary-under-a-manager
  why: Patroni never starts an old primary as a primary.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      db: {system: patroni, replicas: [n1, n2]}
  steps:
    - run: whatif FILE kill n1 then heal n1
      exit: 0
      text: ['  db ']
      not_text: ['was rebuilt']

- name: conditions-quick-restart
  why: Back after 5 s, a real Redis primary erased all 159 writes.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      db: {system: redis-sentinel, replicas: [n1, n3, n4], needs: {sentinels: freeze}}
      sentinels: {system: redis-sentinels, replicas: [n1, n3, n4]}
  steps:
    - run: whatif FILE kill a
      exit: 0
      text: ['if n1 restarts before the failover, db loses up to 1 h of writes']
    - run: whatif FILE kill n1 then heal n1
      exit: 0
      text: ['if n1 had restarted before the failover, db would have lost up to 1 h of writes']
    - run: whatif FILE kill n3
      exit: 0
      text: ['  db ']
      not_text: ['restart(s|ed) before']
    - run: whatif FILE drain n1
      exit: 0
      text: ['  db ']
      not_text: ['restart(s|ed) before']
    - run: whatif FILE kill n1 and heal n1
      exit: 0
      text: ['  db ']
      not_text: ['restart(s|ed) before']

- name: conditions-quick-restart-with-append-only-file
  why: A restart then loses no more than the failover.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      db: {system: redis-sentinel, appendonly: yes, replicas: [n1, n3, n4], needs: {sentinels: freeze}}
      sentinels: {system: redis-sentinels, replicas: [n1, n3, n4]}
  steps:
    - run: whatif FILE kill n1 then heal n1
      exit: 0
      text: ['LOST up to 1 s']
      not_text: ['restart(s|ed) before']

- name: conditions-quick-restart-without-persistence
  why: Even a clean shutdown leaves nothing on the disk.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      db: {system: redis-sentinel, save: "", replicas: [n1, n3, n4], needs: {sentinels: freeze}}
      sentinels: {system: redis-sentinels, replicas: [n1, n3, n4]}
  steps:
    - run: whatif FILE drain n1
      exit: 0
      text: ['if n1 restarts before the failover, db loses all']
