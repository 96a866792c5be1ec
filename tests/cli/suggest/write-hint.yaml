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

- name: a-refused-move-is-left-with-its-cost
  why: With ANY 2 of two standbys, each zone stops db once they are spread. `check`, `suggest` and --write must agree on that.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: postgres, synchronous_standby_names: ANY 2 (*), anti_affinity: {zone: 1}, replicas: [a1, a2, b1]}
  steps:
    - run: suggest FILE
      exit: 0
      text: [db needs your decision, move db from a2 to c1, "cost: db then stops if c1 fails", will refuse]
      not_text: [--write]
    - {run: suggest FILE --format patch, exit: 0, text: ['a1, c1, b1', "cost: db then stops if c1 fails"]}
    - {run: suggest FILE --write, exit: 0, text: [nothing saved]}

- name: a-move-can-take-the-machine-that-another-frees
  why: b2 belongs to db only until the step before.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2]}
    services:
      db: {system: stateless, replicas: [b1, b2], anti_affinity: zone}
      kv: {system: stateless, replicas: [a1, a2], anti_affinity: zone}
  steps:
    - {run: suggest FILE --write, exit: 0, text: ["^saved: 2 edits"]}
    - {run: check FILE, exit: 0, text: [passed]}

- name: a-host-that-its-name-rules-out-comes-first
  why: One move to lon1 is enough, and only a guess from names is against it.
  needs: [explorer]
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {fra: [fra1, fra2], ams: [ams1], london: [lon1]}
    services:
      etcd: {system: etcd, replicas: [fra1, fra2, ams1], survive: [zone]}
  steps:
    - {run: suggest FILE, exit: 0, text: ["^fixable: lon1 is free, but was left out because its name", may_use], not_text: [--write]}
    - {run: suggest FILE --write, exit: 0, text: ["^nothing saved: lon1 is free"]}
    - {run: render FILE --keys S --size 120x30, exit: 0, text: ["change\\?\n lon1 is free"]}
