# An unknown is named where it changes an answer, and nowhere else.

- name: untried-assumption-is-named
  why: No simulation can try other masters, so a pass says which ones it has assumed.
  yaml: |
    faultline: 1
    levels: [host, process]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      cache: {system: redis-cluster, replicas: [n1, n4, n2, n5, n3, n6], survive: {writes: host}}
  run: check FILE
  exit: 0
  text: ['assumes: .*n1, n2 and n3 are its masters']
  facts: |
    verdict: passed
    printed: note[FL441]
    files: file=case.yaml
      diagnostics: code=FL441 severity=note line=5 column=3 service=cache domains=/b
      services: name=cache groups=3 tolerance={writes={host=1 process=1} reads={host=1 process=1} data={host=0 process=0}}
      services: name="cache (masters)" groups=1
          tolerance={writes={host=1 process=1} reads={host=1 process=1} data={host=null process=null}}

- name: present-doubt-is-no-forecast
  why: The cache is in doubt already, and a kill of a machine that it doesn't use adds nothing to that.
  needs: [explorer]
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1], b: [b1, b2], c: [c1, c2]}
    services:
      cache: {system: redis-sentinel, replicas: [c1, b1, c2]}
  run: render FILE --size 80x24 --keys ':kill c1 c2<Enter>'
  exit: 0
  text: ['unknown: +cache .*sentinels', '(?m)^ +a1 +- +- ', '(?m)^ +b2 +- +- ']

- name: certain-split-brain-is-not-in-doubt
  why: Both sides lead, whatever a failure of the switch would do.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    shared: {sw: {kind: switch, members: [a2, b2]}}
    services:
      db: {system: primary-standby, failover: auto, fencing: none, replicas: [a1, b1]}
  run: whatif FILE isolate a1 --format json
  exit: 0
  groups: [{service: db, name: db, split_brain: true}]
  not_text: [network-effect]

- name: short-names-make-no-host-for-arbiters
  why: The names a9 and c1 tell no job, so an arbiter on one doesn't show that the other is free for it.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [db1, a9], b: [db2], c: [c1]}
    services:
      db: {system: mongodb, replicas: [db1, db2, {at: a9, role: arbiter}], survive: {reads: zone, writes: zone}, w: 1}
  run: check FILE
  exit: 1
  text: [arbiter of db from a9 to c1, c1 is free]

- name: assumed-shards-leave-no-warning
  yaml: |
    faultline: 1
    levels: [host]
    topology: [h1, h2, h3]
    services:
      kv: {system: etcd, replicas: [h1, h2, h3], survive: [host]}
    doubts:
      other-groups: {text: there may be other groups, reading: more, services: [kv]}
  steps:
    - run: check FILE --fail-on warning --format json
      exit: 1
      codes: [FL430]
    - run: check FILE --fail-on warning --assume other-groups
      exit: 0
      text: ['passed: 1 requirement is met']

- name: pair-that-cannot-stop-a-vague-service-is-no-doubt
  why: The pair may take the instance in dc2, but the one on n1 is enough.
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {dc1: [n1], dc2: [n2, n3]}
    shared:
      fa: {members: [n2], paired_with: fb}
      fb: {members: [n2]}
    services:
      app: {system: stateless, replicas: [n1, dc2], survive: [2 shared]}
  run: check FILE
  exit: 0
  text: ['passed: 1 requirement is met']
