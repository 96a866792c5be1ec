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

- name: doubt-about-a-local-quorum-reaches-clients
  why: "If the quorum is local, each instance of app needs the one in its own zone."
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {r1: {a: [a1, a2], b: [b1, b2], c: [c1]}, r2: {d: [d1, d2]}}
    services:
      store: {system: ceph-stretch, replicas: [a2, b2, d2]}
      app: {system: vm-cluster, replicas: [b1, c1, d1, a1, b2], needs: {store: pass}, survive: [2 node]}
    doubts:
      own:
        text: nobody has looked
        reading: value
        services: [store]
        else: {write: majority in local zone, read: 1 in local zone, leader: none}
  run: check FILE --assume ceph-stretch-monitors
  exit: 1
  text: ["can't tell whether 'app' survives '2 node'", "why: nobody has looked"]

- name: local-quorum-that-is-missing-with-everything-up
  why: The replicas in west never run, since auth has no instance there. That is no pass, whatever fails later.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {east: [a, b, c], west: [d, e, f]}
    services:
      auth: {system: stateless, replicas: [a, b, c]}
      db: {system: cassandra, consistency: LOCAL_QUORUM, replicas: [a, b, c, d, e, f], needs: {auth: {mode: down, in: dc}}, survive: [node]}
  steps:
    - run: whatif FILE
      text: ["with everything up, db fails some requests"]
      exit: 0
    - run: check FILE
      exit: 1
      text: ["✕ db", "FL203.* 'db' fails some requests, even with everything up", "no local quorum for writes"]
    - shell: "sed 's|replicas: \\[a, b, c\\]}|replicas: [a, b, d, e]}|' case.yaml > new && mv new case.yaml"
    - run: check FILE
      exit: 0
      text: [passed]
    - run: check FILE --after 'drain west'
      not_text: [FL203]
      text: [passed]
      exit: 0
