# When a result assumes that clients reconnect, or move to another region.

- name: routing-after-a-shared-failure
  why: The feed has all instances of a region.
  yaml: |
    faultline: 1
    levels: [region, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: stateless, replicas: [a1, a2, b1, b2], survive: [shared]}
    shared: {feed: {members: [a1, a2]}}
  run: check FILE
  exit: 0
  text: ['clients are routed to another region']

- name: routing-ignores-a-standby
  why: No client uses region b, and a keeps an instance.
  yaml: |
    faultline: 1
    levels: [region, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: stateless, replicas: [a1, a2, {at: b1, role: standby}], survive: [node]}
  run: check FILE
  exit: 0
  text: ['passed']
  not_text: ['clients are routed to another region']

- name: routing-ignores-a-regional-instance
  why: No node takes the instance on region b with it.
  yaml: |
    faultline: 1
    levels: [region, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: stateless, replicas: [a1, a2, b], survive: [node]}
  run: check FILE
  exit: 0
  text: ['passed']
  not_text: ['clients are routed to another region']

- name: reconnecting-without-a-known-leader
  why: The product places the leaders, so any failed member may have been one.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: own, replication_factor: 3, replicas: [a1, a2, b1, c1]}
    systems: {own: {like: consensus, assumes: [{text: clients reconnect, of: clients}]}}
  steps:
    - run: whatif FILE kill b1
      exit: 0
      text: ['clients reconnect']
    - run: whatif FILE kill c3
      exit: 0
      text: ['keeps running']
      not_text: ['clients reconnect']

- name: routing-counts-a-zone-once
  why: Both instances of a are in one zone.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {a: {x: [a1, a2]}, b: {y: [b1], z: [b2]}}
    services:
      s: {system: stateless, replicas: [a1, a2, b1, b2], survive: [zone]}
  run: check FILE
  exit: 0
  text: ['clients are routed to another region']
