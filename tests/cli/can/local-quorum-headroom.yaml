- name: can-headroom-is-the-same-in-each-equal-zone
  why: A zone that fails takes the local quorum of its clients with or without the drain, so that doesn't make the answer no.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3], d: [d1]}
    services:
      db:
        write: 1 in local zone
        read: 1 in local zone
        leader: none
        may_lose: all
        replicas: [a1, a2, a3, b1, b2, b3, c1, c2, c3]
  steps:
    - run: can FILE drain d a1 --headroom 1
      exit: 0
      text: ['^yes']
    - run: can FILE drain d c1 --headroom 1
      exit: 0
      text: ['^yes']
    - run: can FILE drain d a1 --headroom 2
      exit: 1
      text: ['^no']
