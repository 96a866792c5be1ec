- name: printed-names-are-accepted
  why: Answers shorten hosts to their first DNS labels, also in paths, and name a quorum after its service.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology:
      london: [london.mirror.example.org, gw.lan.example.org, es1.example.org]
      umea.example.org: [umea.mirror.example.org, gw.lan.example.org, es2.example.org, es3.example.org]
    services:
      web: {system: stateless, replicas: [london.mirror.example.org, umea.mirror.example.org]}
      dns: {system: stateless, replicas: [london/gw.lan.example.org, umea.example.org/gw.lan.example.org]}
      search: {system: elasticsearch, replicas: [es1.example.org, es2.example.org, es3.example.org], number_of_replicas: 1}
  steps:
    - {run: batches FILE, text: ["umea.mirror, umea.example/gw,"]}
    - {run: can FILE drain london.mirror, exit: 0, text: ["^yes: london.mirror.example.org"]}
    - {run: can FILE drain umea.example/gw, exit: 0, text: ["^yes: umea.example.org/gw.lan.example.org"]}
    - {run: can FILE drain gw, exit: 2, text: [no domain is named]}
    - {run: whatif FILE kill es2 es3, text: [masters of search]}
    - {run: [whatif, FILE, kill, es2, es3, then, accept, masters of search], exit: 0, text: [after 2 steps]}
