- name: back-order-of-stopping
  why: The order of starting only helps with its order of stopping.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    systems: {own: {like: postgres-patroni, coordinator: leaders, recovery: {source: its manual}}}  # Patroni's failover, without its rule for starting
    services:
      db: {system: own, replicas: [e1, w1], needs: [etcd]}
      etcd: {system: etcd, replicas: [n1]}
  steps:
    - {run: whatif FILE drain e1 w1 then heal, exit: 0, text: [drain e1 last in step 1, start e1 first]}
    - {run: can FILE drain e1 w1 --may-stop db, exit: 0, text: ["drain e1 last, and start e1 first"]}
    - {run: whatif FILE drain w1 then drain e1 then heal e1 then heal w1, exit: 0, text: [safe], not_text: [LOST]}
    - {run: whatif FILE drain e1 then drain w1 then heal e1 then heal w1, exit: 0, text: [LOST]}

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

- name: back-to-a-cluster-set
  why: Members that leave their group hand over their writes, too.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: mysql-group-replication, remote: {outside: region, role: standby}, failover: manual, lag: 5s, replicas: [e1, e2, e3, w1, w2, w3]}
  steps:
    - {run: whatif FILE kill east then promote db then heal east then drain west then promote db then heal west, exit: 0, text: [LOST up to 5 s]}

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

- name: standby-cluster-in-each-form
  why: Whichever way the file names the cluster that it follows.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      a: {system: patroni, replicas: [w1], standby_cluster: {host: e1, port: 5432}}
      b: {system: patroni, replicas: [w1], standby_cluster.host: "e9,e1.example.org"}
      c: {system: patroni, replicas: [w1], bootstrap: {dcs: {standby_cluster: {host: e1}}}}
      d: {system: patroni, replicas: [w1], standby_cluster: main}
      main: {system: patroni, replicas: [e1]}
  steps:
    - {run: check FILE --verbose, exit: 1, text: ["5:\\d+: error.FL028", "6:\\d+: error.FL028", "7:\\d+: error.FL028", "8:\\d+: error.FL028"]}

- name: standby-cluster-of-another-file
  why: It accepts no writes, so it can't pass for them.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: patroni, replicas: [w1, w2], needs: [etcd], standby_cluster: {host: far}, survive: {writes: [zone]}}
      etcd: {system: etcd, replicas: [e2, w3, n2]}
  steps:
    - {run: check FILE --fail-on=warning, exit: 1, text: [FL028, accepts no writes]}

- name: old-cluster-after-a-restore
  why: The old members would elect a leader of their own.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: etcd, replicas: [e1, e2, e3, {at: w1, role: backup, every: 10s}]}
  steps:
    - {run: whatif FILE kill east then restore db on w2 then heal east, exit: 0, text: [second cluster, "1 up, needs 1"]}
    - {run: whatif FILE kill east then restore db on w2 then replace east, exit: 0, text: [LOST], not_text: [second cluster]}
    - {run: revive FILE kill east, exit: 0, text: [member add, move-leader]}

- name: cut-names-the-member
  why: Clients of one member notice a cut link.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: etcd, replicas: [e1, w1, n1]}
  steps:
    - {run: can FILE cut east west, exit: 0, text: [requests to w1 fail]}
    - {run: can FILE cut north west, exit: 0, text: ["yes"], not_text: [requests to]}
