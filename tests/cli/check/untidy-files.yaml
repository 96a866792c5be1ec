# Files as people write them: pasted settings, repeated members and leftovers.

- name: nested-replication-setting
  why: "A setting can change the replication at any depth."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: mystore, like: raft, options: {replication_mode: other}, replicas: [a1, b1, c1], survive: [zone]}
  run: check --fail-on=warning FILE
  exit: 1
  text: ["FL430"]

- name: master-in-several-shards
  why: "One of two masters is no majority, however often it is listed."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: yugabytedb, shards: {x: [a1, b1, c1, {at: a2, role: master}, {at: b2, role: master}], y: [a1, b1, c1, {at: a2, role: master}]}}
  run: can FILE drain b2
  exit: 1
  text: ["can't tell"]

- name: tag-of-a-foreign-image
  why: "The tag of another image isn't the version of Kafka."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: kafka, replication_factor: 3, min_insync: 2, image: "acme/broker:1.4", replicas: [a1, b1, c1], survive: [zone]}
  run: check --fail-on=warning FILE
  exit: 0
  text: ["passed"]

- name: trailing-document-marker
  why: "Templates often end with one."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {replicas: [a1, b1, c1], survive: [zone]}
    ---
    # the end
    ---
  run: check FILE
  exit: 0
  text: ["passed: 1"]

- name: document-after-an-empty-one
  why: "Its services must not be dropped silently."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {replicas: [a1, b1, c1]}
    ---
    ---
    services: {}
  run: check FILE
  exit: 1
  text: ["7:1: error.FL007"]

- name: swapped-letters-in-a-system
  why: "A typo needs no list of patterns."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: ectd, replicas: [a1, b1, c1]}
  run: check FILE
  exit: 1
  text: ["(help|fix): did you mean 'etcd'"]

- name: file-without-services
  why: A pass must not suggest that something was checked.
  yaml: |
    faultline: 1
    topology: [a]
  run: check FILE
  exit: 1
  text: [FL017, but no service]

- name: new-machine-in-a-branch-without-racks
  why: The new machine belongs in the cloud, not in one of its machines.
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {fra: {r1: [f1, f2], r2: [f3]}, ams: {r3: [a1, a2]}, cloud: [vm1]}
    services:
      kv: {system: etcd, replicas: [f1, a1, vm1]}
      app: {system: stateless, quorum: 2, replicas: [f2, f3, a2], survive: [site]}
  run: check FILE
  exit: 1
  text: [a new machine in site cloud]

- name: surrogate-pair-is-one-character
  why: JSON writes a character above U+FFFF as two escapes. They are only escapes in double quotes.
  yaml: |
    faultline: 1
    title: "launch \ud83d\uDE80"
    about: 'written as \ud83d\uDE80'
    levels: [rack, node]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      db: {x-note: "\ud83d\uDE80", system: etcd, replicas: [a1, a2, b1], survive: [rack]}
      even: {system: etcd, replicas: [a1, b1]} # faultline:ignore FL401 -- a test
  steps:
    - {run: explain FILE, exit: 0, text: ['launch \U0001F680', 'written as .ud83d.uDE80']}
    - {run: check FILE, exit: 1, text: [':7:80: error\[FL201'], not_text: ['note\[FL401']}
    - {run: suggest FILE --format patch, text: ['\+  db: \{x-note: ".ud83d.uDE80", system: etcd, replicas: \[a1, c1, b1\]']}

- name: half-a-surrogate-pair
  why: Half of a pair is no character.
  yaml: |
    faultline: 1
    title: "\ud83d\uDE80 \\ud83d\uDE80"
  run: check FILE --format json
  codes: [FL001]
