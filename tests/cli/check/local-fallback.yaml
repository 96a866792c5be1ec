# A system whose quorum is local only in its fallback mode.

- name: local-fallback-strands-clients
  why: >
    One failure starts the fallback. After a second one in the same zone, the clients there have no
    quorum, although their zone is up.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      s:
        leader: none
        write: all
        read: any
        fallback: {write: 2 in local zone}
        survive: {writes: 2 node}
        replicas: [a1, a2, a3, b1, b2, b3]
  steps:
    - run: check FILE
      text: [FL206, a1 and a2, clients in that zone]
    - run: check FILE --tolerance
      text: ['s +1 +1/5/5\n']
