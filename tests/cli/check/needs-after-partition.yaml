# Requirements that are checked in a partition, for a service with a dependency.

- name: need-is-met-only-on-the-other-side
  why: >
    With c isolated, app and db go on in a and b. Without a, the only shard of db that still accepts
    writes is in c, where app has a former leader that serves nobody.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1], c: [c1, c2]}
    services:
      db:
        write: any
        read: any
        ack: all
        failover: auto
        may_lose: all
        shards:
          p: [c1, c2, {at: a1, role: standby}, {at: a2, role: standby}]
          q: [a1, b1]
      app:
        write: any
        read: any
        failover: auto
        may_lose: all
        needs: {db: {mode: pass, of: any}}
        survive: {writes: zone}
        replicas: [c2, a1, {at: b1, role: standby}]
  steps:
    - run: whatif FILE isolate c then kill a --format json
      groups: [{service: app, name: app, writes: 'no'}]
    - run: check FILE --after 'isolate c'
      exit: 1
      text: ["'app' stops if zone a fails"]
