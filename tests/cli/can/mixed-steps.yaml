# Advice for steps with several verbs, or for several kinds of services.

- name: no-alternative-to-mixed-work
  why: A part of the step can be offered only if one verb describes it.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: etcd, replicas: [a1, b1, c1]}
  steps:
    - run: can FILE isolate a and isolate b
      exit: 1
      text: ['instead: +a alone']
    - run: can FILE drain a and isolate b
      exit: 1
      text: ['s would stop']
      not_text: ['instead:']
    - run: can FILE kill a and isolate b
      exit: 1
      text: ['s would stop']
      not_text: ['instead:']

- name: handover-beside-unlisted-leaders
  why: The service with the worst harm has no known leader, and the other one can still hand over.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: kafka, replication_factor: 1, replicas: [a1, b1, c1]}
      p: {system: patroni, replicas: [a1, b1, c1]}
  run: can FILE kill a1
  exit: 1
  text: ['hand over p']
  not_text: ['hand over s']

- name: heal-returns-unlocated-machines
  why: A machine that may have failed with a zone comes back with it.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: etcd, replicas: [a1, b1, c1]}
    doubts: {zone: {text: c1 may be anywhere, reading: location, level: zone, machines: [c1]}}
  steps:
    - run: can FILE drain a1 --after 'kill b then heal'
      exit: 0
      text: ['^yes']
    - run: can FILE drain a1 --after 'kill b then heal b'
      exit: 0
      text: ['^yes']
