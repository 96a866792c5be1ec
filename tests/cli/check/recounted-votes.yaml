# Which findings say that a product may recount its votes. tests/semantics/witnesses.yaml has the products.

- name: recount-concerns-no-other-service
  why: vms loses its majority in the same failures, but neither etcd nor what needs it would gain from Windows' dynamic quorum.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [s1, s2, s3]
    services:
      vms: {system: vm-cluster, manager: hyper-v, replicas: [s1, s2, s3]}
      db: {system: etcd, replicas: [s1, s2, s3], survive: [node then node, node then repair then node]}
      app: {system: stateless, replicas: [s1, s2, s3], needs: [db], survive: [node then repair then node]}
      ag: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [s1, s2, s3], needs: [db]}
      web: {system: stateless, replicas: [s1, s2], needs: {vms: start}, survive: [node then node]}
    doubts:
      cables: {text: nobody has checked the cables, reading: none}
  run: check FILE
  exit: 1
  text: ["'db' stops if s1 fails and, after the repair", "'app' stops", "'web' stops"]
  not_text: [recounted]

- name: recount-of-a-dependency-is-named-once
  why: app stops with two clusters that both recount their votes.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [s1, s2, s3]
    services:
      vms: {system: vm-cluster, manager: hyper-v, replicas: [s1, s2, s3]}
      more: {system: vm-cluster, manager: hyper-v, replicas: [s1, s2, s3]}
      app: {system: stateless, replicas: [s1, s2, s3], needs: [vms, more], survive: [node then node]}
  run: check FILE
  exit: 1
  text: ["'app' stops", "to run\\n +this assumes that votes aren't recounted"]
  not_text: ['(?s)recounted.*recounted']

- name: recount-between-a-service-and-its-cause
  why: The cause is the Windows cluster, and only the availability group in between says that it is one.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [s1, s2, s3]
    services:
      cluster: {system: raft, replicas: [s1, s2, s3]}
      ag: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [s1, s2, s3], needs: [cluster]}
      app: {system: stateless, replicas: [s1, s2, s3], needs: [ag], survive: {writes: [node then node]}}
  run: check FILE
  exit: 1
  text: ["'app' stops", 'dynamic quorum']

- name: recount-has-a-line-of-its-own
  why: The finding also says that nothing is repaired between the failures.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [s1, s2, s3]
    services:
      disk: {system: drbd, quorum: majority, replicas: [s1, s2, s3], survive: {writes: [node then repair then node]}}
  run: check FILE
  exit: 1
  text: ["leaves cleanly\\n +drbd doesn't replace replicas"]

- name: recount-needs-a-survivor
  why: No way to count votes helps a cluster that has lost all its members.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [s1, s2], b: [s3, s4], c: [w]}
    services:
      ag: {system: sqlserver-ag, failover_mode: AUTOMATIC, replicas: [s1, s3, {at: w, role: witness}], survive: {writes: [host then host]}}
  run: check FILE
  exit: 1
  text: ["'ag' stops if s1 fails and then s3 fails"]
  not_text: [recounted]
