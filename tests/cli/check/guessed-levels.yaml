- name: guessed-levels-decide-survival
  why: All replicas are in fra, which may be the datacenter.
  yaml: |
    faultline: 1
    topology: {fra: {r1: [db1], r2: [db2], r3: [db3]}, ams: {r4: [db4]}}
    services:
      db: {system: etcd, replicas: [db1, db2, db3], survive: [dc]}
  steps:
    - {run: check FILE --fail-on=warning, exit: 1, text: ["guess: az fra > dc r1 > node db1", "if it is dc fra > rack r1 > node db1, db can stop"]}
    - shell: |
        echo "levels: [az, dc, node]" >>case.yaml
    - {run: check FILE --fail-on=warning, exit: 0, text: [passed]}

- name: guessed-levels-decide-rules
  why: The leaves count as racks, but may be hosts. One finding covers the file.
  yaml: |
    faultline: 1
    topology: {eu: {fra: {r1: [h1, h2, h3], r2: [h4]}}}
    services:
      a: {system: stateless, replicas: [h1, h2], anti_affinity: {rack: even}}
      b: {system: stateless, replicas: [h3], apart_from: {a: rack}}
      c: {system: stateless, replicas: [h1, h4], anti_affinity: rack}
  steps:
    - {run: check FILE --fail-on=warning, exit: 1, text: [the rule is broken, "2 of 3 requirements are in doubt .a and b.; 1 warning"]}

- name: guessed-levels-decide-a-yes
  why: RDS fails over between zones by itself, but not between regions.
  yaml: |
    faultline: 1
    topology: {a: [n1], b: [n2]}
    services:
      db: {system: rds-multi-az, replicas: [n1, n2], rto: 5m}
  steps:
    - {run: can FILE kill a, exit: 1, text: [this is a guess]}
    - {run: can FILE kill a --assume levels, exit: 0, text: [^yes]}

- name: levels-revealed-by-zones
  why: The name of a zone says what it is.
  yaml: |
    faultline: 1
    topology: {us: {us-east-1a: [n1], us-east-1b: [n2], us-east-1c: [n3]}}
    services:
      db: {system: etcd, replicas: [n1, n2, n3], survive: [az]}
  steps:
    - {run: check FILE --fail-on=warning, exit: 0, text: [passed]}

- name: levels-revealed-by-regions
  why: A cloud's region can't be a zone.
  yaml: |
    faultline: 1
    topology: {us-east-1: {a: [n1], b: [n2], c: [n3]}}
    services:
      db: {system: etcd, replicas: [n1, n2, n3], survive: [az]}
  steps:
    - {run: check FILE --fail-on=warning, exit: 0, text: [passed]}

- name: levels-revealed-by-depth
  why: Five levels leave no choice.
  yaml: |
    faultline: 1
    topology: {a: {b: {c: {d: [n1], e: [n2], f: [n3]}}}}
    services:
      db: {system: etcd, replicas: [n1, n2, n3], survive: [rack]}
  steps:
    - {run: check FILE --fail-on=warning, exit: 0, text: [passed]}

- name: guessed-levels-decide-nothing
  why: The service survives under every reading.
  yaml: |
    faultline: 1
    topology: {fra: {r1: [db1]}, ams: {r2: [db2]}, par: {r3: [db3]}}
    services:
      db: {system: etcd, replicas: [db1, db2, db3], survive: [dc], anti_affinity: dc}
  steps:
    - {run: check FILE --fail-on=warning, exit: 0, text: [passed]}

- name: namesake-in-a-table
  why: PostgreSQL isn't Raft, in any input or command.
  files:
    pg.csv: |
      hostname,datacenter,service,role
      pg1,fra,postgres,primary
      pg2,ams,postgres,replica
      pg3,par,postgres,replica
  steps:
    - {run: check pg.csv --fail-on=warning, exit: 1, text: [FL439, "add a column 'system'"], not_text: [FL430]}
    - {run: can pg.csv kill fra, exit: 1, text: [its name suggests postgres]}
    - {run: whatif pg.csv kill fra, exit: 0, text: [its name suggests postgres]}
    - {run: can pg.csv kill fra --assume postgres-system, exit: 0, text: [^yes]}

- name: rack-name-is-no-level
  why: One rack name for all brokers spreads nothing, but an attribute has a value on each node.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      a: {system: kafka, broker.rack: "zone_a", replication_factor: 3, replicas: [e1, e2, e3, w1, w2, w3, n1, n2, n3], survive: {data: [zone]}}
      b: {system: kafka, broker.rack: "zone:a", replication_factor: 3, replicas: [e1, e2, e3, w1, w2, w3, n1, n2, n3], survive: {data: [zone]}}
      c: {system: kafka, broker.rack: "zone a", replication_factor: 3, replicas: [e1, e2, e3, w1, w2, w3, n1, n2, n3], survive: {data: [zone]}}
      es: {system: elasticsearch, cluster.routing.allocation.awareness.attributes: aws_availability_zone, replication_factor: 3,
           replicas: [e1, e2, e3, w1, w2, w3, n1, n2, n3], survive: {data: [zone]}}
  steps:
    - {run: check FILE --fail-on=warning, exit: 1, text: ["3 of 4 requirements are in doubt", "✓ es "]}

- name: sites-need-their-own-quorum
  why: Consul needs two of three servers, and MinIO three of four.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology: {east: [a, b, c], west: {d: [w1, w2, w3, w4]}}
    services:
      consul: {system: hcp-consul, replicas: [east]}
      objects: {system: minio-site-replication, replicas: [west]}
  steps:
    - run: whatif FILE kill a w1 --format json
      groups: [{service: consul, name: consul, writes: 'yes'}, {service: objects, name: objects, writes: 'yes'}]
    - run: whatif FILE kill a b w1 w2 --format json
      groups: [{service: consul, name: consul, writes: 'no'}, {service: objects, name: objects, writes: 'no'}]

- name: namesake-in-worst
  why: The failures that depend on the product are listed.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      postgres: {replicas: [e1, w1, n1]}
  steps:
    - {run: worst FILE --level zone --format json, exit: 0, text: [in_doubt, postgres-system]}
