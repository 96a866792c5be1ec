# Requirements of a service that has dependencies.

- name: reads-that-stop-before-a-repair
  why: A read needs all four replicas, and nothing replaces the first one that fails.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      app:
        write: 1
        read: all
        needs: {log: no-new-members}
        survive: {reads: node then repair then node}
        replicas: [n1, n2, n3, n4]
      log: {replicas: [n2, n3, n4], survive: none}
  run: check FILE --format json
  exit: 1
  codes: [FL201]
