- name: errors-come-last
  why: People read a terminal from the bottom. No row repeats a finding, and the instructions are left to suggest.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [etcd1, etcd2, web1, ad1], b: [etcd3, web2, ad2], c: [mail1, web3]}
    services:
      config: {system: etcd, replicas: [etcd1, etcd2, etcd3], survive: [zone]}
      ad: {system: multi-master, replicas: [ad1, ad2], survive: [zone]}
      logs: {system: cassandra, replicas: [web1, etcd2, web2, web3], replication_factor: 3, survive: {writes: [zone]}}
      app: {system: stateless, replicas: [web1, web2], needs: [logs], survive: [zone]}
      web: {system: stateless, replicas: [web1, web2], survive: [zone]}
      pair: {system: zookeeper, replicas: [web1, ad1, web2]}
  steps:
    - run: check FILE
      exit: 1
      text:
        - "(?s)\\? app .*met: +1 service; the longest pause is 6 s.*note\\[FL407.*warning\\[FL430.*error\\[FL202\\] 'ad'.*error\\[FL201\\] 'config'"
        - "note: by their names, the hosts there have other jobs"
        - '\n\n  more: .*faultline suggest case.yaml\n\nfailed: 2 of 5 requirements are missed \(config and ad\); 2 are in doubt'
      not_text: ['✕', '\? logs', '✓', 'how:', 'see:', 'explain', 'terms:']
    - run: check FILE --verbose
      exit: 1
      text: ['✕ config', '\? logs', '✓ web', 'how: ']

- name: errors-of-all-files-come-last
  files:
    a.yaml: |
      faultline: 1
      topology: [n1, n2]
      levels: [node]
      services: {one: {system: stateless, replicas: [n1], survive: [node]}}
    b.yaml: |
      faultline: 1
      topology: [n1, n2, n3, n4]
      levels: [node]
      services: {even: {system: etcd, replicas: [n1, n2, n3, n4]}}
  run: check a.yaml b.yaml
  exit: 1
  text: ['(?s)b.yaml:\S+ note.*a.yaml:\S+ error.*failed: 1 requirement is missed \(one\)']

- name: equal-notes-are-one
  why: The notes of three services differ only in their names, and so do the fixes of two. Nothing is left for suggest.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {main: [a1, a2, b1, b2, c1, c2], dr: [a3, b3, c3]}
    services:
      alpha: {system: etcd, replicas: [a1, a2, a3], survive: [host]}
      beta: {system: etcd, replicas: [b1, b2, b3], survive: [host]}
      gamma: {system: etcd, replicas: [c1, b3, c3], survive: [host]}
  steps:
    - run: check FILE
      exit: 0
      text:
        - "'alpha' spans only two sites\n.*why: losing site main stops writes\n.*a third site for alpha\n.*also: beta\n"
        - "'gamma' spans only two sites\n.*why: losing site dr stops writes"
        - '✓ alpha, beta and gamma +host +pauses 2 s'
      not_text: ["'beta' spans", suggest]
    - run: check FILE --verbose
      exit: 0
      text: ["'beta' spans", '✓ beta +host']

- name: equal-notes-keep-their-own-fixes
  yaml: |
    faultline: 1
    levels: [zone, rack]
    topology: {a: [r1, r2], b: [r3], c: [r4]}
    services:
      one: {system: etcd, replicas: [r1, r2, r3]}
      two: {system: etcd, replicas: [r2, r1, r3]}
  run: check FILE
  exit: 0
  text: ['fix: move one from r2 to r4\n.*also: two\n.*fix: move two from r1 to r4']

- name: broken-rule-shortens-the-table-of-failures
  why: Beside an error, only what one rack does needs a row. The rest is counted.
  yaml: |
    faultline: 1
    levels: [zone, rack]
    topology: {a: [r1, r2, r3], b: [r4], c: [r5]}
    services:
      vault: {system: etcd, replicas: [r1, r2, r4], anti_affinity: zone}
      locks: {system: etcd, replicas: [r1, r4, r5]}
      web: {system: stateless, replicas: [r1, r2]}
      wiki: {system: single, replicas: [r1]}
      git: {system: single, replicas: [r4]}
  steps:
    - run: check FILE
      exit: 1
      text:
        - '\A  If one fails +rack, zone\n  wiki and git +down, may lose all\n\n'
        - '3 services survive any one rack; in a wider failure, 2 can stop and 1 can lose data'
    - run: check FILE --verbose
      exit: 1
      text: ['\n  locks +pauses', '\n  git +down']

- name: short-table-keeps-a-loss-without-an-outage
  why: One rack costs cache its last writes. log only loses data in a whole zone, and nothing else stops.
  yaml: |
    faultline: 1
    levels: [zone, rack]
    topology: {a: [r1, r2, r3], b: [r4], c: [r5]}
    services:
      web: {system: stateless, replicas: [r1, r2, r4], anti_affinity: zone}
      cache: {system: primary-standby, failover: auto, replicas: [r1, r4]}
      log: {system: multi-master, write: 2, read: 1, replicas: [r1, r2, r4, r5]}
  run: check FILE
  exit: 1
  text: ['\n  cache +would lose up to 1 s', '2 services survive any one rack; in a wider failure, 1 can lose data']

- name: shared-note-points-to-verbose-if-it-hides-a-service
  shell: |
    services() { # N
      echo 'faultline: 1'
      echo 'levels: [zone, host]'
      echo 'topology: {a: [h1, h2], b: [h3]}'
      echo 'services:'
      for i in $(seq "$1"); do echo "  kv$i: {system: etcd, replicas: [h1, h2, h3]}"; done
    }
    services 51 | faultline check - > all.txt
    grep -q 'also: kv2, .* and kv51$' all.txt
    not grep -q 'shows each finding' all.txt
    services 52 | faultline check - | grep -q 'shows each finding'

- name: unknown-location-names-its-hosts
  why: The finding of db is about the hosts of its coordinator, and not about those of other services.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1], b: [b1], c: [c1], unknown: [u1, u2, u3]}
    services:
      zk: {system: zookeeper, replicas: [a1, u1, c1]}
      db: {system: stateless, replicas: [a1, b1], needs: [zk], survive: [zone]}
      other: {system: stateless, replicas: [u2, u3]}
  run: check FILE
  exit: 1
  text: ['why: the zone of u1 is unknown']

- name: doubted-setting-is-not-assumed-harmless
  why: A warning says that the first setting can stop the service, so only the other one "works the same without".
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      k: {system: kafka, replicas: [a, b, c], min_insync: 2, transaction.state.log.replication.factor: 1, retention.ms: 5, survive: [node]}
  run: check FILE
  exit: 1
  text: ["why: k has 'transaction.state.log.replication.factor: 1'"]
  not_text: ['same without[^\n]*transaction']

- name: advice-finds-the-setting-that-is-wrong
  why: The fix names synchronous_commit for each system that has synchronous standbys, and rewrites a key below 'index'.
  shell: |
    for system in postgres-sync postgres-patroni-sync 'cloudnative-pg, number: 1, failoverQuorum: true'; do
      design "db: {system: $system, replicas: [a1, b1, c1], synchronous_commit: local, survive: {data: [az]}}" >p.yaml
      run 1 check p.yaml
      says "fix: set 'synchronous_commit: on' for db"
    done
    for keys in 'index: {number_of_replicas: 0}' 'settings: {index: {number_of_replicas: 0}}'; do
      design "db: {system: elasticsearch, $keys, replicas: [a1, b1, c1], survive: [az]}" >p.yaml
      run 0 suggest p.yaml --write
      grep -qF "${keys/0/1}" p.yaml || fail "$keys"
      run 0 check p.yaml
    done

- name: finding-keeps-its-caution-about-a-host
  why: The file lists nothing on spare, so the fix only guesses that it is free.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [etcd1, etcd2], b: [etcd3], c: [spare]}
    services:
      config: {system: etcd, replicas: [etcd1, etcd2, etcd3], survive: [zone]}
  run: check FILE
  exit: 1
  text: ['to spare\n +=\ note: check that spare is free']
  not_text: ['how:']

- name: notes-only-get-the-fixes-that-are-printed
  why: Trying a fix for each of many notes took most of the time of a large check.
  shell: |
    {
      echo 'faultline: 1'
      echo 'levels: [zone, host]'
      echo 'topology: {a: [a1, a2, a3, a4, a5, a6, a7, a8, a9], b: [b1, b2, b3, b4, b8, b9], c: [c1, c2, c3, c4, c5]}'
      echo 'services:'
      for i in 1 2 3 4; do echo "  kv$i: {system: etcd, replicas: [a$i, a$((i + 4)), b$i]}"; done
    } > f.yaml
    run 0 check f.yaml
    [ "$(grep -c 'fix: move' "$out")" = 3 ]
    says 'shows each finding'
    run 0 check f.yaml --verbose
    says 'fix: move kv4'
    run 0 check f.yaml --format json
    says 'move kv4'
    echo '  db: {system: etcd, replicas: [a9, b8, b9], survive: [zone]}' >> f.yaml
    run 1 check f.yaml
    says 'fix: move db'
    lacks 'move kv'
