- name: own-system-with-names
  why: A system of the file has other names and its own word for a shard.
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {r: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}}
    systems:
      ledger: {like: raft, names: [acme-db], shard_name: [journal, journals]}
    services:
      s: {system: Acme DB, survive: [az], shards: {j1: [a1, a2, b1], j2: [a1, a2, c1]}}
  run: check FILE
  exit: 1
  text: [2 journals]
  not_text: [unknown system]

- name: own-system-wins-over-a-built-in
  why: >-
    A file that version 1 read must be read by every later one with the same verdicts (README, What stays as it is): a
    file's own system wins over a built-in one that got its name later.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    systems: {seaweedfs: {about: mine, source: mine, write: all}}
    services:
      s: {system: seaweedfs, replicas: [a, b, c]}
  run: whatif FILE kill a b --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no', reads: 'no'}]

- name: own-system-begins-with-a-built-in
  why: "'like' starts from a built-in system: seaweedfs reads from one copy and writes to all."
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    systems: {weed: {about: mine, source: mine, like: seaweedfs}}
    services:
      s: {system: weed, replicas: [a, b, c]}
  run: whatif FILE kill a b --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no', reads: 'yes'}]

- name: own-system-live-keeps-its-meaning
  why: "Released: with 'electorate: live', a stopped member leaves at once."
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    systems:
      mine: {like: raft, electorate: live}
    services:
      s: {system: mine, replicas: [a, b, c]}
  run: can FILE drain b c
  exit: 0
  text: ['(?m)^yes:']

- name: own-system-without-handover-keeps-its-result
  why: "Released: a stopped leader of an own system doesn't pause writes."
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    systems:
      mine: {write: majority, read: majority, failover: none, detect: 20s, elect: 5s}
    services:
      s: {system: mine, replicas: [a, b, c]}
  run: whatif FILE drain a --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', rto_s: 0}]

- name: own-parameters-named-like-new-fields
  why: 'Released: own parameters may be called handover, repair and capacity.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    systems:
      mine: {like: kafka, params: {handover: 2, repair: 3, capacity: 1}, write: $handover}
    services:
      s: {system: mine, handover: 1, repair: 2, replicas: [a, b, c]}
  run: check FILE
  exit: 0
  text: ['(?m)^passed:']

- name: own-system-repairs-while-frozen
  why: Without a coordinator, a dependency with freeze only prevents elections.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m1, m2, m3, e1, e2, e3, e4]
    services:
      m: {replicas: [m1, m2, m3]}
      s: {write: 1, read: 1, ack: insync, repair: {after: 1m, needs: data}, needs: {m: freeze}, replicas: [e1, e2]}
  run: whatif FILE kill e2 m1 m2 then repair then kill e1 then heal m1 m2 --format json
  exit: 0
  groups: [{service: s, name: s, reads: 'yes', data: safe}]

- name: own-system-without-new-members
  why: The mode no-new-members applies to every system.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m1, m2, m3, e1, e2, e3, e4]
    services:
      m: {replicas: [m1, m2, m3]}
      s: {write: 1, read: 1, ack: insync, repair: {after: 1m, needs: data}, needs: {m: no-new-members}, replicas: [e1, e2]}
  run: whatif FILE kill e2 m1 m2 then repair then kill e1 then heal m1 m2 --format json
  exit: 0
  groups: [{service: s, name: s, reads: 'no', data: lost}]

- name: empty-quorum-without-a-leader
  why: Empty members that go on alone have nobody to copy from, so the data isn't safe.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {leader: none, ack: insync, empty: votes, fencing: none, replicas: [a, b, c]}
  steps:
    - run: whatif FILE drain a and replace b c --format json
      exit: 0
      groups: [{service: s, name: s, writes: 'yes', data: lost}]
    - run: whatif FILE replace b c --format json
      exit: 0
      groups: [{service: s, name: s, writes: 'yes', data: safe}]
