# Which clients `latency` lists.

- name: providers-have-no-clients
  why: Nobody knows where a provider runs.
  yaml: |
    faultline: 1
    levels: [region, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: stateless, replicas: [a1, b1]}
      x: {system: external}
  run: latency FILE -f json
  exit: 0
  text: ['"service": "s", "in": "/a"']
  not_text: ['"service": "x", "in"']

- name: clients-without-regions
  why: If the level of regions is empty, clients are in the datacenters.
  yaml: |
    faultline: 1
    levels: [dc, region, node]
    topology: [a, b]
    services:
      s: {system: stateless, replicas: [a, b]}
  run: latency FILE -f json
  exit: 0
  text: ['"in": "/a"', '"in": "/b"']
