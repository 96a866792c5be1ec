# What `worst` and `cuts` say about roles that a product may choose.

- name: other-roles-need-fewer-failures
  why: With both members of a among the synchronous ones, two zones stop s. All three of t can be in a.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: patroni, synchronous_mode: true, synchronous_node_count: 2, replicas: [a1, b1, c1, a2]}
      t: {system: patroni, synchronous_mode: true, synchronous_node_count: 2, replicas: [a1, b1, c1, a2, a3]}
      e: {system: etcd, replicas: [a1, b1, c1]}
  steps:
    - run: worst FILE
      exit: 0
      text: ['with other roles, t stops if a fails']
      not_text: ['roles, [se] ']
    - run: worst FILE --failures 2
      exit: 0
      text: ['roles, t stops if a fails\s+with other roles, s stops after 2 zone failures']
      not_text: ['roles, e ']

- name: other-roles-beyond-the-question
  why: Four synchronous members are in at least three zones.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1], c: [c1], d: [d1]}
    services:
      s: {system: patroni, synchronous_mode: true, synchronous_node_count: 3, replicas: [a1, b1, c1, d1, a2]}
  steps:
    - run: worst FILE --failures 2
      exit: 0
      text: ['fail']
      not_text: ['other roles']
    - run: worst FILE --failures 3
      exit: 0
      text: ['with other roles, s stops after 3 zone failures']

- name: other-roles-with-the-fewest-failures
  why: Some choices stop with three zones, and the worst one with two.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1], d: [d1]}
    services:
      s: {system: patroni, synchronous_mode: true, synchronous_node_count: 3, replicas: [a1, b1, c1, d1, a2, b2]}
  run: worst FILE --failures 4
  exit: 0
  text: ['with other roles, s stops after 2 zone failures']

- name: other-roles-are-no-worse
  why: The listed roles are the worst choice already.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: patroni, synchronous_mode: true, replicas: [a1, a2, b1]}
  run: worst FILE --failures 3
  exit: 0
  text: ['fail']
  not_text: ['other roles']

- name: other-roles-name-the-smallest-domain
  why: Both rack r and its zone can have the primary and the synchronous standby.
  yaml: |
    faultline: 1
    levels: [zone, rack, node]
    topology: {a: {r: [a1, a2], q: [a3]}, b: {p: [b1]}}
    services:
      s: {system: patroni, synchronous_mode: true, replicas: [a1, b1, a2]}
  run: worst FILE
  exit: 0
  text: ['with other roles, s stops if r fails']

- name: other-roles-do-not-qualify-an-outage
  why: The single copy stops whichever roles s has, so the verdict isn't limited to the listed ones.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1]}
    services:
      s: {system: patroni, synchronous_mode: true, replicas: [a1, b1, a2]}
      one: {system: single, replicas: [a2]}
  run: worst FILE
  exit: 0
  text: ['^worst: if a fails', 'with other roles, s stops if a fails']
  not_text: ['with the listed roles']
