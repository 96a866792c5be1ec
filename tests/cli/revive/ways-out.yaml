- name: ways-out-harmful-return
  why: In the lab, the restarted primary erased all 238 writes of the survivor. Forcing a quorum lost none.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      db: {system: redis-sentinel, replicas: [n1, n2, n3], needs: {sentinels: freeze}}
      sentinels: {system: redis-sentinels, replicas: [n1, n2, n3]}
  steps:
    - run: whatif FILE kill a
      text: ['way out: +keep db off on a.*\n.*force a quorum on n3 \(db loses up to 1 s\)\n +or bring back a \(db loses up to 1 h\)']
    - run: revive FILE kill a
      exit: 0
      text: ['\AWithout a.*\n\n +first: +keep db off on a', '(?s)force a quorum.*bring back a.*db loses up to 1 h']
      not_text: [point each other survivor]
    - run: revive FILE kill a --format json
      text: ['"plan_first": ?true', '"keep_off"', '"rpo_s": ?3600']
    - run: render FILE --after 'kill a' --keys W --size 80x24
      text: ['(?s)keep db off on a.*on n3 +1 +up to 1 s.*Or bring back a +all 2 +up to 1 h']

- name: ways-out-differ-by-service
  why: The only copy of the files needs the site, and Redis must not start there.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      db: {system: redis-sentinel, replicas: [n1, n2, n3], needs: {sentinels: freeze}}
      sentinels: {system: redis-sentinels, replicas: [n1, n2, n3]}
      files: {system: single, replicas: [n1]}
  run: revive FILE kill a
  text: ['(?s)keep db off on a.*recover db with the plan below, which loses up to 1 s.*bring back a.*Without a']

- name: ways-out-more-domains-lose-less
  why: With its store alone, Patroni promotes the standby. With the old primary first, it loses nothing.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      etcd: {system: etcd, replicas: [n2]}
      db: {system: patroni, replicas: [n1, n3], needs: [etcd]}
  steps:
    - run: revive FILE kill n1 n2
      text: ['1 +bring back n1.*\n +2 +bring back n2', 'instead: +bring back n2 \(db loses up to 30 s\)']
    - run: whatif FILE kill n1 n2
      text: ['bring back n1 and n2\n +or bring back n2 \(db loses up to 30 s\)']

- name: ways-out-empty-coordinator
  why: Patroni writes its state into a new store (its FAQ, and the drills). Kafka's metadata is gone with its own.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      etcd: {system: etcd, replicas: [n1]}
      zk: {system: zookeeper, replicas: [n1]}
      db: {system: patroni, replicas: [n1, n3], needs: [etcd]}
      shared: {system: patroni, replicas: [n1, n3], needs: [zk]}
      log: {system: kafka, replicas: [n1, n3, n4], needs: [zk]}
  steps:
    - run: revive FILE kill a
      text: [recreate etcd on, start Patroni only on the freshest, 'gone: +etcd', 'zk +no complete copy', 'shared +it needs zk, or a new, empty one', 'log +it needs zk\n']
    - run: whatif FILE kill a then restore etcd on n4 --format json
      groups: [{service: db, name: db, writes: 'yes'}]

- name: ways-out-break-apart-from
  why: An anti-affinity rule must not prevent the only recovery, whichever service states it.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      x: {system: single, replicas: [n1, {at: n3, role: backup}], apart_from: {y: site}}
      y: {system: stateless, replicas: [n3, n4], apart_from: {z: site}}
      z: {system: stateless, replicas: [n2]}
  run: revive FILE kill a
  text: ["restore x on .*\n.*breaks 'apart_from': same site as y", "redeploy z on .*\n.*breaks 'apart_from': same site as y"]

- name: ways-out-synchronous-pair
  why: A pair has no other survivor. Its quorum is lowered once, and restored at the end.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      db: {system: postgres-sync, replicas: [n1, n3]}
  run: revive FILE kill a
  exit: 0
  text: ["(?s)pg_promote.*synchronous_standby_names = ''.*pg_basebackup.*synchronous_standby_names = 'METHOD"]
  not_text: [other survivor, '\[if ', "(?s)names = ''.*names = ''", '(?s)restore the original.*restore the original']

- name: ways-out-name-with-commands
  why: The tested plans must be reachable from the names that people try.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [n1, n2], b: [n3], c: [n4]}
    services:
      db: {system: postgres, replicas: [n1, n3]}
      shop: {system: mysql, replicas: [n1, n3]}
  steps:
    - run: revive FILE kill a
      text: ["set 'system' to postgres-streaming", "set 'system' to mysql-async"]
    - run: systems postgres
      exit: 0
      text: ['(?m)^postgres-streaming ']
      not_text: [mysql-async]

- name: managed-service-is-recovered-by-its-provider
  why: Customers can't log in to the nodes of a managed domain, and nobody knows how long the provider takes.
  shell: |
    search() { printf 'faultline: 1\nlevels: [region, zone]\ntopology: {r: [a, b, c]}\nservices:\n  search: {system: %s, replicas: [a, b]}\n' "$1" >p.yaml; }
    for system in 'Amazon OpenSearch Service' opensearch-service aws-elasticsearch; do
      search "$system"
      run 0 revive p.yaml kill a
      says 'can run again once a provider has acted'
      says 'assumes: *the provider needs 30 min to attend to search'
      lacks 'force a quorum'
      lacks fence
      run 0 whatif p.yaml kill a
      says 'ask the provider to recover it'
    done
    search opensearch
    run 0 revive p.yaml kill a
    says 'force a quorum'
    lacks provider
