# Paired feeds and dead switches. tests/properties/agreement/redundant_pairs.py compares the searches.

- name: dead-switch
  why: The only switch of the rack with all replicas dies. can isolate says no for the same partition.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2, n0], r2: [n3, n4], r3: [n5]}
    shared:
      tor-1a: {kind: switch, effect: apart, members: [r1]}
    services:
      db: {system: etcd, replicas: [n1, n2, n0], survive: [shared]}
  run: can FILE kill tor-1a
  exit: 1
  text: [^no, CUT OFF]

- name: outside-shared
  why: db survives the one feed that is listed, so this is no error. But nothing says that its machines are on others.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, nfs1], r2: [n2], r3: [n3]}
    shared:
      feed-a: {kind: power, members: [nfs1]}
    services:
      db: {system: etcd, replicas: [n1, n2, n3], survive: [rack, shared]}
      nfs: {system: single, replicas: [nfs1]}
  run: check FILE
  exit: 1
  text: [FL448, warning.FL451]
  not_text: [error]

- name: pair-holds
  why: Either feed powers all three racks.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1], r2: [n2], r3: [n3], r4: [nfs1]}
    shared:
      feed-a: {kind: power, members: [r1, r2, r3, nfs1], paired_with: feed-b}
      feed-b: {kind: power, members: [r1, r2, r3]}
    services:
      s: {system: etcd, replicas: [n1, n2, n3], survive: [shared]}
  run: check --fail-on=warning FILE
  exit: 0
  text: [passed]
  not_text: [FL447]

- name: single-corded
  why: nfs1 has only feed A.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1], r2: [n2], r3: [n3], r4: [nfs1]}
    shared:
      feed-a: {kind: power, members: [r1, r2, r3, nfs1], paired_with: feed-b}
      feed-b: {kind: power, members: [r1, r2, r3]}
    services:
      s: {system: single, replicas: [nfs1], survive: [shared]}
  run: check --fail-on=warning FILE
  exit: 1
  text: ['stop']

- name: pair-down
  why: Without both feeds, all racks are dark.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1], r2: [n2], r3: [n3], r4: [nfs1]}
    shared:
      feed-a: {kind: power, members: [r1, r2, r3, nfs1], paired_with: feed-b}
      feed-b: {kind: power, members: [r1, r2, r3]}
    services:
      s: {system: etcd, replicas: [n1, n2, n3]}
  run: can FILE kill feed-b --after 'kill feed-a'
  exit: 1
  text: [^no]

- name: two-shared
  why: The two can be the pair.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1], r2: [n2], r3: [n3], r4: [nfs1]}
    shared:
      feed-a: {kind: power, members: [r1, r2, r3, nfs1], paired_with: feed-b}
      feed-b: {kind: power, members: [r1, r2, r3]}
    services:
      s: {system: etcd, replicas: [n1, n2, n3], survive: [2 shared]}
  run: check --fail-on=warning FILE
  exit: 1
  text: ['error\[FL20']

- name: wrong-partners
  why: A pair that is ignored would give a false outage, and a guessed one a wrong pass.
  yaml: |
    faultline: 1
    topology: [a, b]
    shared:
      feed-a: {members: [a], paired_with: feed-b}
      feed-b: {members: [a]}
      third: {members: [a], paired_with: feed-b}
      itself: {members: [a], paired_with: itself}
      switch: {members: [a], effect: apart, paired_with: typo}
      typo: {members: [a], paired_with: fed-a}
  run: check FILE
  exit: 1
  text: ["'third' can't be paired with 'feed-b'", "'itself' can't be paired", "'switch' can't be paired", "'fed-a' is not a shared domain"]

- name: behind-paired-switches
  why: A service is only cut off when both switches are dead.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [a, b, c], r2: [d]}
    shared:
      tor-a: {effect: apart, members: [r1], paired_with: tor-b}
      tor-b: {effect: apart, members: [r1]}
    services:
      one: {system: etcd, replicas: [a, b, c], survive: [shared]}
      two: {system: etcd, replicas: [a, b, c], survive: [2 shared]}
  steps:
    - {run: can FILE kill tor-a, exit: 0}
    - {run: can FILE --after 'kill tor-b' kill tor-a, exit: 1, text: [CUT OFF]}
    - {run: check FILE --verbose, exit: 1, text: ['✓ one', '\? two']}

- name: searches-show-what-two-switches-cut-off
  why: whatif says that these pairs cut a service off, so no search over pairs may call them harmless.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4], r4: [n5]}
    shared:
      sw-a: {effect: apart, members: [r1], paired_with: sw-b, down: 0.1}
      sw-b: {effect: apart, members: [r1], down: 0.1}
      sw-c: {effect: apart, members: [r2], down: 0.1}
      sw-d: {effect: apart, members: [r3], down: 0.1}
    services:
      web: {system: stateless, replicas: [n1, n2]}
      api: {system: stateless, replicas: [n3, n4]}
      spread: {system: stateless, replicas: [n3, n4, n5]}
  steps:
    - run: worst FILE -l shared --failures 2
      exit: 0
      text: &pairs ['if sw-a and sw-b fail, web is cut off', 'if sw-c and sw-d fail, api is cut off']
      not_text: [spread is cut off, no outage]
    - run: cuts FILE -l shared
      text: *pairs
    - run: odds FILE
      text: *pairs
    - run: worst FILE -l shared --failures 2 --format json
      text: ['"domain": "sw-a", "together_with": "sw-b"']
    - run: worst FILE -l shared
      exit: 0
      text: ['\Ano outage']
      not_text: [cut off]
    - run: cuts FILE -l shared --failures 1
      exit: 0
      text: [one failure stops nothing]
      not_text: [cut off]
