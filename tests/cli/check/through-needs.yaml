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

- name: accepted-loss-needs-no-dependency
  why: The failover loses 5 s, which `may_lose` accepts, so it doesn't matter that log stops, too.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2]
    services:
      db:
        system: primary-standby
        lag: 5s
        may_lose: 1m
        needs: {log: no-new-members}
        survive: {data: node}
        replicas: [n1, {at: n2, role: standby}]
      log: {system: single, replicas: [n1], survive: none}
  steps:
    - run: check FILE
      exit: 0
      text: ['passed']
    - run: suggest FILE --format json
      exit: 0
      json: {moves: [], impossible: []}

- name: allowed-wait-for-a-person-is-not-worse
  why: A person can promote n3 within the `rto`, so only n1 misses the requirement, as before.
  files:
    f.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4]
      services:
        app: {system: stateless, needs: [db, log], survive: [node], rto: 8h, replicas: [n3, n4]}
        db: {system: primary-standby, failover: auto, replicas: [n2, {at: n3, role: standby}]}
        log: {system: single, replicas: [n1]}
  steps:
    - run: check f.yaml --write-baseline accepted.json
      exit: 0
    - shell: |
        sed 's/failover: auto/failover: manual/' f.yaml > new && mv new f.yaml
    - run: check f.yaml --baseline accepted.json
      exit: 0
      text: ['suppressed']

- name: new-members-wait-for-a-start-dependency
  why: "The provider's replacement starts only after the registry is back."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      lb: {system: stateless, recreate: 5m, replicas: [a1], survive: [2 node], rto: 10m, needs: {registry: start}}
      registry: {system: primary-standby, replicas: [b1, c1]}
  run: check FILE
  exit: 1
  text: ["FL302. 'lb' stops for 36 min 30 s if a1 and b1 fail"]

- name: namenodes-need-zookeeper-only-to-fail-over-by-themselves
  why: Automatic failover adds ZooKeeper to a deployment (Apache Hadoop, HDFS High Availability Using the Quorum Journal Manager).
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1], b: [b1]}
    services:
      nn: {system: hdfs-namenodes, replicas: [a1, b1], automatic_failover: false, survive: [zone], rto: 5h}
  steps:
    - {run: check FILE, exit: 0, text: [recovers by hand], not_text: [ZooKeeper]}
    - shell: change case.yaml 's/false/true/; s/, rto. 5h//'
    - {run: check case.yaml, exit: 1, text: [needs ZooKeeper servers]}
