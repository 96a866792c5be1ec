- name: gate-fails-on-doubt
  why: Patroni's etcd may be on its own machines, so the outage isn't ruled out. No unknown can cost its data.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      pg: {system: patroni, synchronous_mode: true, replicas: [a1, b1], rto: 5m}
  steps:
    - run: whatif FILE kill a --fail-on outage
      exit: 1
      text: [can't tell]
    - run: can FILE kill a
      exit: 1
      text: [can't tell]
    - run: whatif FILE kill a --fail-on loss
      exit: 0
      text: [can't tell]
    - run: whatif FILE kill c --fail-on outage
      exit: 0
      text: [keeps running]

- name: gate-fails-on-earlier-doubt
  why: The gate is about every step, also one whose doubt the last answer no longer shows.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      logs: {system: kafka, min.insync.replicas: 1, replicas: [a1, b1, c1], needs: [ctl], rto: 1m}
      ctl: {system: kraft, replicas: [a2, b2, c2]}
  steps:
    - run: whatif FILE drain a1 then heal a1 --fail-on outage
      exit: 1
      text: ["can't tell|can't rule out"]

- name: gate-fails-on-doubt-about-data
  why: With a single copy, which Kafka has by default, the zone takes the data.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      logs: {system: kafka, replicas: [a1, b1, c1], needs: [ctl]}
      ctl: {system: kraft, replicas: [a2, b2, c2]}
  steps:
    - run: whatif FILE kill a1 --fail-on loss
      exit: 1
      text: [can't tell]

- name: gate-fails-on-plan
  why: Only the planned move saves the service.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      # planned: move etcd from a2 to c1 (step 1)
      etcd: {system: etcd, replicas: [a1, b1, c1]}
  steps:
    - run: whatif FILE kill a --fail-on outage
      exit: 1
      text: ['planned: ']
    - run: whatif FILE kill a --fail-on loss
      exit: 1
      text: ['planned: ']
    - run: whatif FILE kill a
      exit: 0
      text: ['planned: ']
