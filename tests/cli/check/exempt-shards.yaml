# Shards that `min_replicas` exempts from a requirement.

- name: exempt-shard-needs-no-recovery
  why: The restore of x takes hours, but only the promotion of y is required.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s:
        system: postgres-streaming
        groups: {x: [a1, {at: b1, role: backup, every: 1h}], y: [a2, b2, c2]}
        restore: 3h
        rpo: 2h
        rto: 5h
        survive: {data: [zone], min_replicas: 3}
        needs: [d]
      d: {system: postgres-streaming, replicas: [a3, b3]}
  run: check FILE
  exit: 0
  text: ['by hand: +s .*promote 60 s']
