- name: back-after-catching-up
  why: A planned promotion only loses nothing after the standby has caught up.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: data-guard, replicas: [e1, w1]}
  steps:
    - {run: revive FILE kill east then promote db then heal east then drain west, exit: 0, text: ["first: +db +while the primary still runs, stop writes", was behind at the shutdown]}
    - {run: whatif FILE kill east then promote db then heal east then drain west then promote db, exit: 0, text: [had all writes before w1 shut down, "2. promote db"]}
    - {run: revive FILE kill east, exit: 0, text: [promote db], not_text: [stop writes]}
    - {run: revive FILE kill east then promote db then heal east then drain west --format json, exit: 0, text: [catch_up]}

- name: follower-gets-its-own-page
  why: The procedures for a lost quorum or leader are about one cluster.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      vault: {system: vault, remote: {outside: region, role: standby}, failover: manual, lag: 5s, replicas: [e1, e2, e3, w1, w2, w3]}
      etcd: {system: etcd, remote: {outside: region, role: standby}, failover: manual, lag: 5s, replicas: [e1, e2, e3, w1, w2, w3]}
      consul: {system: consul, remote: {outside: region, role: standby}, failover: manual, lag: 5s, replicas: [e1, e2, e3, w1, w2, w3]}
      galera: {system: galera, remote: {outside: region, role: standby}, failover: manual, lag: 5s, replicas: [e1, e2, e3, w1, w2, w3]}
      mongodb: {system: mongodb, remote: {outside: region, role: standby}, failover: manual, lag: 5s, replicas: [e1, e2, e3, w1, w2, w3]}
      zookeeper: {system: zookeeper, remote: {outside: region, role: standby}, failover: manual, lag: 5s, replicas: [e1, e2, e3, w1, w2, w3]}
      kafka: {system: kafka, remote: {outside: region, role: standby}, failover: manual, lag: 5s, replicas: [e1, e2, e3, w1, w2, w3]}
      patroni: {system: patroni, remote: {outside: region, role: standby}, failover: manual, lag: 5s, replicas: [e1, e2, e3, w1, w2, w3]}
      mysql-group-replication: {system: mysql-group-replication, remote: {outside: region, role: standby}, failover: manual, lag: 5s, replicas: [e1, e2, e3, w1, w2, w3]}
  steps:
    - {run: revive FILE kill east --verbose, exit: 0, text: [Promote DR secondary, Emergency Failover, Geo-Replication, Standby cluster], not_text: ["(?s)Without east.*how:", peers.json, forceQuorum, etcdctl, Disaster recovery]}

- name: follower-keeps-own-recovery
  why: The user's runbook is for the user's design.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    systems: {ours: {like: etcd, recovery: {promote: run the playbook, source: our wiki}}}
    services:
      db: {system: ours, remote: {outside: region, role: standby}, failover: manual, lag: 5s, replicas: [e1, e2, e3, w1, w2, w3]}
  steps:
    - {run: revive FILE kill east, exit: 0, text: [run the playbook, our wiki]}

- name: nofailover-is-by-hand
  why: The tag is how Patroni leaves a failover to a person.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: patroni, replicas: [e1, {at: w1, nofailover: true}], needs: [etcd], survive: [region], rpo: 1m, rto: 1h}
      etcd: {system: etcd, replicas: [e2, w2, n2]}
  steps:
    - {run: check FILE --fail-on=warning, exit: 0, text: [by hand]}
    - {run: revive FILE kill east --format json, exit: 0, text: [the tag nofailover, failback]}

- name: plan-names-both-setups
  why: A file with plain streaming may describe a standby cluster.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: postgres-streaming, replicas: [e1, w1]}
  steps:
    - {run: revive FILE kill east, exit: 0, text: ["(?s)patroni-standby-cluster.*pg_promote"]}
