# The instances of a service use the local quorum of its dependency.

- name: instances-follow-the-local-quorum
  why: Rack e1 holds two of east's three copies, so no request from east reaches LOCAL_QUORUM without it.
  yaml: |
    faultline: 1
    levels: [datacenter, rack, node]
    topology: {east: {e1: [a, b], e2: [c]}, west: {w1: [d], w2: [e], w3: [f]}, far: {x1: [x]}}
    services:
      db: {system: cassandra, consistency: LOCAL_QUORUM, replicas: [a, b, c, d, e, f]}
      one: {system: cassandra, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_ONE, replicas: [a, b, c, d, e, f]}
      app: {system: stateless, replicas: [a, c], needs: [db], survive: [rack]}
      app1: {system: stateless, replicas: [a, c], needs: [one], survive: [rack]}
      app2: {system: stateless, replicas: [a, c], needs: {one: {in: datacenter}}, survive: [rack]}
      both: {system: stateless, replicas: [a, c, d], needs: [db], survive: [rack]}
      away: {system: stateless, replicas: [x], needs: [db]}
  steps:
    - run: check FILE --verbose
      exit: 1
      text: [db has no local quorum in east, '✕ app ', '✕ app1', '✕ app2', '✓ both']
    - run: whatif FILE kill e1 --format json
      groups:
        - {service: app, name: app, writes: "no", reads: "no"}
        - {service: app1, name: app1, writes: "no", reads: "yes"}
        - {service: app2, name: app2, writes: "no", reads: "yes"}
        - {service: both, name: both, writes: "yes"}
        - {service: away, name: away, writes: partial}
    - run: whatif FILE kill a and isolate b --format json
      groups: [{service: app, name: app, writes: "no"}, {service: app1, name: app1, writes: "no"}]

- name: copies-that-cassandra-places
  why: Two of east's four nodes hold two of the three copies of some data, and one node never does.
  yaml: |
    faultline: 1
    levels: [datacenter, node]
    topology: {east: [a, b, c, d], west: [e, f, g, h]}
    services:
      db: {system: cassandra, consistency: LOCAL_QUORUM, replicas: [a, b, c, d, e, f, g, h],
           replication: {class: NetworkTopologyStrategy, east: 3, west: 3}}
      app: {system: stateless, replicas: [a, b, c, d], needs: [db], survive: [node, 2 node]}
  steps:
    - {run: check FILE --verbose, exit: 1, text: ['✓ app +node', '✕ app +2 node']}
    - {run: whatif FILE kill west, exit: 0, text: [db], not_text: [WAITS]}
