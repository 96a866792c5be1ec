# Files by people who haven't read the manual.
- name: first-file-all-errors-at-once
  why: A missing version must not cost a run of its own.
  yaml: |
    regions: {us: {a: [r1]}}
    services:
      db: {system: etdc, replicas: [r1]}
  steps:
    - run: check FILE
      exit: 1
      text: [FL004, "under 'topology'", "did you mean 'etcd'", 'failed: 3 errors']
    - run: whatif FILE kill us
      text: ['(?s)FL004.*FL020.*looks like this']

- name: first-file-typo-gets-no-example
  why: Whoever only mistypes a key knows the format.
  yaml: |
    topology: [a]
    services: {db: {replcas: [a]}}
  run: check FILE
  exit: 1
  text: ["did you mean 'replicas'", 'failed: 2 errors']
  not_text: [looks like]

- name: first-file-headings
  why: Headings make the tree too deep. The fix is to remove them, not to add levels.
  files:
    deep.yaml: |
      faultline: 1
      levels: [region, cell, rack]
      power: [a]
      topology: {us: {cells: {a: {racks: [r1]}}}}
      services: {d: {system: single, replicas: [us/a/r1]}}
    shallow.yaml: |
      faultline: 1
      levels: [region, cell, rack]
      topology: {us: {cells: [a]}}
      services: {d: {system: single, replicas: [a]}}
  steps:
    - run: check deep.yaml
      exit: 1
      text: ["remove 'cells' and 'racks'", 'failed: 2 errors']
    - run: check shallow.yaml
      text: [FL425, "remove 'cells'"]

- name: first-file-one-error-for-one-mistake
  why: Counts that are wrong because replicas couldn't be read are no errors of their own.
  yaml: |
    faultline: 1
    levels: [zone, rack]
    topology: {a: [r1, r2], b: [r3]}
    services:
      db:
        system: etcd
        quorum: 2
        replicas:
          - {zone: a, rack: r1}
          - {name: db-2, rack: r2}
          - {zone: b, rack: r3}
      log: {system: kafka, replicas: {count: 3, zones: [a, b]}, replication_factor: 3}
      pool: {system: ceph, replicas: [r1, r2, r9], replication_factor: 3, min_size: 3}
  run: check FILE
  exit: 1
  text: ['if it names no domain, remove it', 'failed: 3 errors']

- name: quorum-in-own-systems
  why: A parameter with that name keeps its meaning. A service may have the name, too.
  yaml: |
    faultline: 1
    topology: [a, b, c]
    systems:
      with-parameter: {params: {quorum: 1}, write: $quorum, read: 1}
      raft: {like: raft}
    services:
      own: {system: with-parameter, quorum: 3, replicas: [a, b, c]}
      quorum: {system: raft, quorum: 3, replicas: [a, b, c]}
      disk: {system: drbd, quorum: 'off', replicas: [c, b, a]}
      sentinels: {system: redis-sentinels, quorum: 3, replicas: [a, b, c]}
      web: {system: stateless, quorum: 60%, shards: {two: [a, b], three: [a, b, c]}}
  run: whatif FILE kill a --format json
  groups:
    - {service: own, name: own, writes: 'no', reads: 'yes'}
    - {service: quorum, name: quorum, writes: 'no', reads: 'no'}
    - {service: sentinels, name: sentinels, writes: 'no'}
    - {service: web, name: two, writes: 'no'}
    - {service: web, name: three, writes: 'yes'}

- name: quorum-refused
  why: A quorum that isn't true, or isn't clear, must not load.
  yaml: |
    faultline: 1
    topology: [a, b, c]
    systems: {ours: {like: etcd}}
    services:
      good: {system: zookeeper, quorum: majority, replicas: [a, b, c]}
      s1: {system: ours, quorum: 1, replicas: [a, b, c]}
      s2: {system: ceph-mon, quorum: all, replicas: [a, b, c]}
      s3: {system: patroni, quorum: majority, replicas: [a, b, c]}
      s4: {system: etcd, quorum: {write: 2, read: 1}, replicas: [a, b, c]}
      s5: {quorum: 2, read: 1, replicas: [a, b, c]}
      s6: {quorum: 0, replicas: [a]}
      s7: {quorum: 101%, replicas: [a]}
      s8: {quorum: , replicas: [a]}
      s9: {quorum: {}, replicas: [a]}
      s10: {quorum: [1], replicas: [a]}
      s11: {quorum: {size: 1}, replicas: [a]}
  run: check FILE
  exit: 1
  text: [ours needs 2 of 3, ceph-mon needs 2 of 3, patroni needs 1 of 3, etcd needs 2 of 3 replicas to read,
         "'quorum' and 'read'", 'failed: 11 errors']

- name: quorum-in-advice
  why: Advice names the key that the file has.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      db: {system: raft, quorum: {write: all, read: all}, replicas: [a, b, c], survive: [node]}
  run: check FILE
  exit: 1
  text: ['quorum: majority']

- name: first-file-like-a-manifest
  why: A guess in the style of Kubernetes needs the example, and no advice about kubectl.
  yaml: |
    apiVersion: faultline/v1
    kind: Placement
    spec: {nodes: [n1]}
  run: check FILE
  exit: 1
  text: ["add 'faultline: 1'", looks like this]
  not_text: [kubectl]

- name: first-file-services-under-another-key
  why: Their errors come in the same run, and no fix tells people to hide a requirement.
  yaml: |
    topology: [a]
    clusters:
      db: {replicas: [a], failure_tolerance: 1}
  run: check FILE
  exit: 1
  text: ["did you mean 'services'", "failures in 'survive'"]
  not_text: [x-failure, raft]

- name: first-file-locations-are-no-rule
  why: A rule in its place would drop the locations.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      s: {replicas: 3, placement: [{zone: a, count: 2}, {zone: b, count: 1}]}
  run: check FILE
  exit: 1
  text: [list these domains in the service's 'replicas']
  not_text: [write 'anti_affinity]

- name: service-keys-under-rules
  why: People expect requirements under 'rules'. Following the hint gives a valid file.
  yaml: |
    faultline: 1
    topology: [a, b, c]
    levels: [rack]
    rules: {anti_affinity: rack, survive: [rack]}
    services:
      db: {system: etcd, replicas: [a, b, c]}
  steps:
    - run: check FILE
      exit: 1
      text: ["fix: move 'anti_affinity: rack' into each service", "fix: move 'survive: ", 'failed: 2 errors']
      not_text: ["'sql'"]
    - shell: |
        sed -i '/^rules/d; s/system: etcd/&, anti_affinity: rack/' case.yaml
        faultline check case.yaml

- name: replicas-imply-a-topology
  why: Labels on each replica say all that 'topology' would. Following the hints gives a valid file.
  yaml: |
    faultline: 1
    services:
      orders:
        system: etcd
        replicas:
          - {id: b1, region: us-east, az: a, dc: dc1, rack: r1}
          - {id: b2, region: us-west, az: a, dc: dc3, rack: r1}
          - {id: b3, region: us-east, az: b, dc: dc2, rack: r2}
      web:
        system: stateless
        replicas: [{region: us-east, az: a, dc: dc1, rack: r4}, {region: us-east, az: a, dc: dc1, rack: r1}]
  steps:
    - run: check FILE
      exit: 1
      text:
        - 'fix: if it names no domain, remove it'
        - "add 'levels: \\[region, az, dc, rack\\]' and 'topology: \\{us-east: \\{a: \\{dc1: \\[r1, r4\\]\\}, b: \\{dc2: \\[r2\\]\\}\\}, us-west: \\{a: \\{dc3: \\[r1\\]\\}\\}\\}'"
      not_text: ['a valid file looks like']
    - shell: |
        not faultline check case.yaml >errors
        grep -oE "'(levels|topology): [^']*" errors | cut -c2- >>case.yaml
        sed -i 's/id: b., //' case.yaml
        faultline check case.yaml
    - files:
        uneven.yaml: |
          faultline: 1
          services:
            db: {system: etcd, replicas: [{az: a, rack: r1}, {rack: r2}]}
      run: check uneven.yaml
      exit: 1
      text: ["the file has no 'topology': add it", 'a valid file looks like']
