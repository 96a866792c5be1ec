- name: no-hint-for-imported-shards
  why: The hint isn't rehearsed, but must not offer --write where that has nothing to save.
  fixture: suggest-imported
  steps:
    - run: suggest ranges.yaml
      exit: 0
      text: [r41]
      not_text: [--write]
    - run: suggest ranges.yaml --write
      exit: 0
      text: [nothing saved]

- name: no-hint-for-a-refused-fix
  why: --write leaves a fix that `diff` refuses to a person, and there is no other.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2, a3, a4], b: [b1, b2, b3], c: [c1, c2], d: [d1], e: [e1]}
    services:
      db: {system: postgres-sync, replicas: [a1, a2, a3, b1, c1], survive: [dc + node]}
  steps:
    - run: suggest FILE
      exit: 0
      text: [refuse]
      not_text: [--write]
    - run: suggest FILE --write
      exit: 0
      text: [nothing saved]
