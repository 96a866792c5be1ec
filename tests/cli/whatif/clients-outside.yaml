- name: instances-outside-serve-the-clients
  why: >-
    An app on both sides serves the clients outside, even if the isolated site is the larger one.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1]}
    services:
      web: {system: stateless, replicas: [a1, b1]}
  steps:
    - run: whatif FILE isolate a
      exit: 0
      text: ['^degraded']
      not_text: ['(?i)cut off']
    - run: can FILE isolate a
      exit: 0
      text: ['^yes']
    - run: whatif FILE isolate a and isolate b
      text: ['^cut off']

- name: instances-outside-need-their-dependencies
  why: >-
    The instance outside has no database.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1]}
    services:
      db: {system: single, replicas: [a2]}
      web: {system: stateless, replicas: [b1, a1], needs: [db]}
  steps:
    - run: whatif FILE isolate a
      text: ['web .*CUT OFF']

- name: instances-outside-need-their-quorum
  why: >-
    One instance can't carry the load, as the file says.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1]}
    services:
      web: {system: stateless, quorum: 2, replicas: [b1, a1, a2]}
  steps:
    - run: whatif FILE isolate a
      text: ['^cut off']

- name: instances-outside-get-all-the-load
  why: >-
    The load goes to the side of the clients, where it doesn't fit.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1]}
    domains: {host: {load: 50%}}
    services:
      web: {system: stateless, replicas: [a1, a2, b1]}
  steps:
    - run: can FILE isolate a
      exit: 1
      text: ['b1.* 150%']

- name: quorum-without-a-leader-can-be-cut-off
  why: >-
    The replica outside has no majority, although it is listed first.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1]}
    services:
      store: {system: multi-master, quorum: {write: 2, read: 2}, replicas: [b1, a1, a2]}
  steps:
    - run: whatif FILE isolate a
      text: ['^cut off']

- name: instances-outside-a-dead-switch-serve-the-clients
  why: >-
    A dead switch isolates its members in the same way.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2], b: [b1]}
    shared: {switch: {effect: apart, members: [a]}}
    services:
      web: {system: stateless, replicas: [a1, b1], survive: [shared]}
  steps:
    - run: check FILE --fail-on warning
      exit: 0
      text: ['passed']
    - run: whatif FILE kill switch
      text: ['^degraded']

- name: only-a-service-without-data-prefers-its-clients
  why: >-
    With fencing, one side goes on. A service with data doesn't know where its clients are, so that is the larger side.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1]}
    systems: {fenced: {leader: none, write: any, read: any, fencing: quorum}}
    services:
      store: {system: fenced, replicas: [b1, a1]}
  run: whatif FILE isolate a
  text: ['^cut off']
