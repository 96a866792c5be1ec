- name: all-stop-clickhouse-any-replica-takes-inserts
  why: >-
    Replication is multi-master: a replica that is up and reaches Keeper takes inserts, whichever was up last (ClickHouse
    documentation, data replication).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      s: {system: clickhouse-replicated, replicas: [a, b, c]}
  run: whatif FILE drain a then drain b then drain c then heal a b --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes'}]

- name: clickhouse-replica-is-not-replaced-without-keeper
  why: A new replica registers in Keeper, and finds the parts of the others there (ClickHouse documentation, data replication).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [m1, m2, m3, e1, e2, e3, e4, e5]
    services:
      m: {system: clickhouse-keeper, replicas: [m1, m2, m3]}
      s: {system: clickhouse-replicated, needs: {m: read-only}, replicas: [e1, e2]}
  run: whatif FILE kill e1 m1 m2 then replace e1 then kill e2 then heal m1 m2 --format json
  exit: 0
  groups: [{service: s, name: s, data: lost}]
