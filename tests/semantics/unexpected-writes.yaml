# Products that accept writes during an outage, and can lose them: see tests/lab/known.yaml.

- name: redis-old-primary-starts-alone
  why: Redis 8.8 accepted 762 writes on the old primary, and discarded them when the others returned.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e]
    services:
      sentinels: {system: redis-sentinels, replicas: [a, b, c]}
      s: {system: redis-sentinel, appendonly: yes, appendfsync: always, replicas: [a, b, c], needs: [sentinels]}
      t: {system: redis-sentinel, appendonly: yes, min-replicas-to-write: 1, replicas: [a, b, c], needs: [sentinels]}
  steps:
    - run: whatif FILE -f json drain a then drain b c then heal a
      groups:
        - {service: s, name: s, writes: 'yes', permanent_loss: true, rpo_s: null}
        - {service: t, name: t, writes: 'no', data: safe}
      text: [old primary has restarted]
    - run: whatif FILE -f json drain a then drain b c then heal a then heal
      groups:
        - {service: s, name: s, leader: /b, permanent_loss: true, rpo_s: null}
        - {service: t, name: t, data: safe}
    - run: whatif FILE -f json kill a then kill b c then heal a then heal
      groups: [{service: s, name: s, leader: /b, permanent_loss: true, rpo_s: null}]
    - run: whatif FILE -f json drain a then isolate a then heal a
      groups: [{service: s, name: s, split_brain: true}]
    - run: whatif FILE -f json drain a then drain b c then heal
      groups: [{service: s, name: s, leader: /b, data: safe}]
    - run: whatif FILE -f json drain a then heal a then drain a b c then heal a
      groups: [{service: s, name: s, writes: 'no', data: safe}]
    - run: whatif FILE -f json drain a b c then heal a
      groups: [{service: s, name: s, writes: 'yes', data: safe}]
    - run: whatif FILE -f json drain a b c then heal a then kill a
      groups: [{service: s, name: s, data: stale, rpo_s: null}]

- name: redis-primary-returns-without-persistence
  why: A primary that nobody has replaced starts empty, and its replicas copy that.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e]
    services:
      sentinels: {system: redis-sentinels, replicas: [a, b, c]}
      s: {system: redis-sentinel, snapshots: never, replicas: [a, b, c], needs: [sentinels]}
  steps:
    - run: whatif FILE -f json kill a b then heal a
      groups: [{service: s, name: s, data: lost, permanent_loss: true}]
    - run: whatif FILE -f json drain a then heal a
      groups: [{service: s, name: s, data: safe}]

- name: redis-cluster-may-promote-a-stale-replica
  why: Redis 7.0 promoted a replica that was briefly cut off, and lost the writes that it had missed.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e, f]
    services:
      s: {system: redis-cluster, appendonly: yes, appendfsync: always, shards: {s1: [a, d], s2: [b, e], s3: [c, f]}}
  steps:
    - run: whatif FILE -f json cut a d then kill a
      groups: [{service: s, name: s1, data: stale, rpo_s: null}]

- name: redis-may-write-while-a-replica-catches-up
  why: Redis 7.0 soon counted an empty replica for min-replicas-to-write, so the primary can have writes of its own.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e, f]
    services:
      sentinels: {system: redis-sentinels, replicas: [d, e, f]}
      s: {system: redis-sentinel, appendonly: yes, appendfsync: always, min-replicas-to-write: 1, replicas: [a, b], needs: [sentinels]}
  steps:
    - run: whatif FILE -f json kill b then replace b then kill a
      groups: [{service: s, name: s, rpo_s: 1}]

- name: kafka-may-write-while-it-waits
  why: Brokers that are up may have gone on without the others, depending on the order of events.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e]
    services:
      ctl: {system: kraft, replicas: [d]}
      s: {system: kafka, min_insync: 2, flush_ms: 0, replicas: [a, b, c], needs: [ctl]}
  steps:
    - run: whatif FILE -f json drain a d
      groups: [{service: s, name: s, writes: 'no', data: safe}]
    - run: whatif FILE -f json drain a d then kill b c
      groups: [{service: s, name: s, data: stale, rpo_s: null}]
    - run: whatif FILE -f json drain a d then kill b c then heal
      groups: [{service: s, name: s, data: safe}]
    - run: whatif FILE -f json kill a b c then heal a b then replace a b and heal c
      groups: [{service: s, name: s, data: stale, permanent_loss: true}]
    - run: whatif FILE -f json kill a b c then heal a then replace a and heal b c
      groups: [{service: s, name: s, data: safe}]

- name: kafka-acks1-reports-the-loss-anyway
  why: A broker that was shut down cleanly can lead without the newest records.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, e]
    services:
      ctl: {system: kraft, replicas: [d]}
      s: {system: kafka-acks1, min_insync: 2, flush_ms: 0, replicas: [a, b, c], needs: [ctl]}
  steps:
    - run: whatif FILE -f json drain a c then kill d b then heal c then heal d then heal
      groups: [{service: s, name: s, permanent_loss: true, rpo_s: null}]

- name: minio-pool-writes-while-another-is-down
  why: The first pool really accepts writes, so a server that is down misses them.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m(1..8)]
    services:
      s: {system: minio, shards: {pool-1: [m(1..4)], pool-2: [m(5..8)]}}
  steps:
    - run: whatif FILE -f json kill m5 m6 m7 then drain m1 then heal then kill m2 m3
      groups: [{service: s, name: pool-1, data: stale}]
