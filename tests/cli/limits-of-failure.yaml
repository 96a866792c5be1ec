- name: limits-of-failed-level
  why: A plan is held to the narrowest failure in survive that includes what is down around the service.
  yaml: |
    faultline: 1
    levels: [region, zone, host]
    topology: {us: {a: [a1, a2], b: [b1]}, eu: {c: [c1], d: [d1]}, ap: {e: [e1]}}
    shared: {feed: {members: [a1, b1]}}
    services:
      db: {system: single, replicas: [a1, {at: c1, role: backup}], every: 1h, restore: 4h, survive: [zone, region], rpo: {zone: 1m, region: 1h}, rto: {zone: 5m, region: 8h}}
  steps:
    - run: revive FILE kill a
      exit: [0, 1]
      text: ["missed: +(db +)?rpo of 60 s for 'zone'.*\\n +(db +)?rto of 5 min for 'zone'"]
    - run: revive FILE kill a1
      exit: [0, 1]
      text: ["rto of 5 min for 'zone': it takes"]
    - run: revive FILE kill a e
      exit: [0, 1]
      text: ["rto of 5 min for 'zone': it takes"]
    - run: revive FILE kill us
      exit: [0, 1]
      text: ["the rto of 8 h for 'region'"]
    - run: revive FILE kill a --format json
      text: ['"misses_rpo": true', '"misses_rto": true']

- name: limits-of-several-domains
  why: Two zones of a dependency are one region, and a shared domain is only itself.
  yaml: |
    faultline: 1
    levels: [region, zone, host]
    topology: {us: {a: [a1, a2], b: [b1]}, eu: {c: [c1], d: [d1]}, ap: {e: [e1]}}
    shared: {feed: {members: [a1, b1]}}
    services:
      db: {system: single, replicas: [a1, {at: c1, role: backup}], every: 1h, restore: 4h, survive: [host, 2 host, region, shared], rpo: 1h, rto: {host: 5m, 2 host: 10m, region: 8h, shared: 15m}, needs: [dns]}
      dns: {system: stateless, replicas: [a2, b1, d1, e1]}
  steps:
    - run: revive FILE kill a1
      exit: [0, 1]
      text: ["for 'host'"]
    - run: revive FILE kill a1 b1
      exit: [0, 1]
      text: ["for '2 host'"]
    - run: revive FILE kill a b
      exit: [0, 1]
      text: ["for 'region'"]
    - run: revive FILE kill feed
      exit: [0, 1]
      text: ["for 'shared'"]
    - run: revive FILE kill us e
      exit: [0, 1]
      text: [restore]
      not_text: [rto of]

- name: rto-needs-reads-of-dependency
  why: The restored service would get no reads, so it stays down.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      kv: {system: cassandra, write_consistency: ONE, read_consistency: ALL, replicas: [a2, b2, c2]}
      erp: {system: single, every: 1h, restore: 1h, replicas: [a1, {at: b1, role: backup}], needs: [kv], survive: {data: [zone]}, rto: 4h, rpo: 2h}
  steps:
    - run: check FILE
      exit: 1
      text: ["FL302. 'erp' stays down"]
    - run: whatif FILE kill a --format json
      groups: [{service: erp, name: erp, rto_s: null}]
    - run: revive FILE kill a
      exit: [0, 1]
      text: ["rto of 4 h: it stays down"]

- name: rto-needs-own-reads
  why: Writes go on, but nothing brings the reads back, for the service and for its client.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      kv: {system: cassandra, write_consistency: ONE, read_consistency: ALL, replicas: [a2, b2, c2], survive: {writes: [zone]}, rto: 1h}
      api: {system: stateless, replicas: [a1, b1, c1], needs: [kv], survive: {writes: [zone]}, rto: 1h}
  steps:
    - run: check FILE
      exit: 1
      text: ["FL302. 'kv' stays down", "FL302. 'api' stays down"]
    - run: revive FILE kill a
      exit: [0, 1]
      text: ["rto of (1 h|60 min): it stays down"]

- name: forced-quorum-with-every-write-meets-rpo
  why: Each majority of four has a member in the other zone. The plan still says to continue with the right one.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      kv: {system: etcd, replicas: [a1, a2, b1, b2], survive: {data: [zone]}, rpo: 1m}
  steps:
    - run: check FILE
      exit: 0
      text: [passed]
    - run: revive FILE kill a
      exit: [0, 1]
      text: [maybe recent writes]
      not_text: [missed]
    - run: revive FILE kill a b1
      exit: [0, 1]
      text: [rpo of 60 s]

- name: plan-only-names-met-limits-of-a-mapping
  why: A single rpo holds for every failure, so only the rto needs to say which failure it is for.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1], b: [b1, b2]}
    services:
      db: {system: single, replicas: [a1, {at: b1, role: backup}], every: 1h, restore: 4h, survive: [zone], rpo: 2h, rto: {zone: 8h}}
  run: revive FILE kill a
  exit: 0
  text: ["within: +(db +)?the rto of 8 h for 'zone'", "up to 1 h"]
  not_text: ["the rpo"]
