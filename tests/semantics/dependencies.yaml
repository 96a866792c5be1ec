- name: root-cause
  why: Dependents are names in the entry of their cause, and the outage comes last, where a terminal shows it.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      cache: {system: multi-master, replicas: [n3, n4], survive: [rack]}
      web: {system: stateless, replicas: [n3, n4], needs: [api], survive: [rack], rto: 1m}
      api: {system: stateless, replicas: [n3, n4], needs: [kv], survive: [rack]}
      kv: {system: etcd, replicas: [n1, n2, n3], survive: [rack]}
  run: check FILE
  exit: 1
  text: ['\A.*''cache'' may lose', "(?s)'kv' stops.*also stops: web and api"]
  not_text: [FL204, FL302]

- name: root-cause-verbose
  why: Only the short text folds findings.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      cache: {system: multi-master, replicas: [n3, n4], survive: [rack]}
      web: {system: stateless, replicas: [n3, n4], needs: [api], survive: [rack], rto: 1m}
      api: {system: stateless, replicas: [n3, n4], needs: [kv], survive: [rack]}
      kv: {system: etcd, replicas: [n1, n2, n3], survive: [rack]}
  run: check FILE --verbose
  exit: 1
  text: ["'web' stops", "'api' stops", "'web' stays down"]
  not_text: [also stops]

- name: root-cause-gcc
  why: Only the short text folds findings.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      cache: {system: multi-master, replicas: [n3, n4], survive: [rack]}
      web: {system: stateless, replicas: [n3, n4], needs: [api], survive: [rack], rto: 1m}
      api: {system: stateless, replicas: [n3, n4], needs: [kv], survive: [rack]}
      kv: {system: etcd, replicas: [n1, n2, n3], survive: [rack]}
  run: check FILE --format=gcc
  exit: 1
  text: ["'web' stops", "'api' stops", "'web' stays down"]
  not_text: [also stops]

- name: root-cause-ignored
  why: Ignoring the cause leaves the findings of its dependents.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      web: {system: stateless, replicas: [n3, n4], needs: [api], survive: [rack], rto: 1m}
      api: {system: stateless, replicas: [n3, n4], needs: [kv], survive: [rack]}
      kv: {system: etcd, replicas: [n1, n2, n3], survive: [rack]} # faultline:ignore FL201 FL202 -- known
  run: check FILE
  exit: 1
  text: ["'web' stops", waits for kv, 'also stops: api']
  not_text: ["'kv' stops"]

- name: second-root-cause
  why: A cause without an entry is not hidden in that of another.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {system: etcd, replicas: [n1, n2, n3], survive: [rack]}
      mq: {system: single, replicas: [n1]}
      api: {system: stateless, replicas: [n3, n4], needs: [kv, mq], survive: [rack]}
  run: check FILE
  exit: 1
  text: ["'api' stops", mq runs only on n1]

- name: needs-optional-memcached
  why: "A site that runs without its cache can't say so: no mode means that, and 'pass' stops it."
  yaml: |
    faultline: 1
    levels: [rack, host]
    topology: {r1: [mc1, web1], r2: [mc2, web2]}
    services:
      cache: {system: load-balancer, replicas: [mc1, mc2]}
      web: {system: load-balancer, needs: {cache: optional}, replicas: [web1, web2]}
  run: whatif FILE kill mc1 mc2 -f json
  groups: [{service: web, name: web, writes: 'yes'}]

- name: needs-plain-kong
  why: >-
    Kong's data planes keep proxying without the control plane. Kafka, Ceph and Patroni get FL418 for a plain 'needs';
    Kong gets no finding.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [cp1, dp1], b: [dp2]}
    services:
      control: {system: load-balancer, replicas: [cp1]}
      gateway: {system: kong, needs: [control], replicas: [dp1, dp2]}
  run: check FILE -f json
  codes: [FL418]

- name: needs-optional-survives
  why: A requirement holds without an optional dependency.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2], c: [n3]}
    services:
      cache: {system: memcached, replicas: [n4]}
      web: {system: nginx, needs: {cache: optional}, survive: [node], replicas: [n1, n2]}
  run: check FILE -f json
  exit: 0
  json: {summary: {errors: 0}}
  not_codes: [FL204]

- name: needs-modes-are-explained
  why: The error says what each mode means.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2], c: [n3]}
    services:
      cache: {system: memcached, replicas: [n4]}
      web: {system: nginx, needs: {cache: soft}, survive: [node], replicas: [n1, n2]}
  run: check FILE
  text: ['optional: it works without', 'pass: this service stops']

- name: needs-optional-quorum
  why: Patroni can't do without its store, whatever the file calls optional.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2], c: [n3]}
    services:
      etcd: {system: etcd, replicas: [n4]}
      pg: {system: patroni, needs: {etcd: optional}, replicas: [n1, n2, n3]}
  run: check FILE -f json
  codes: [FL420]

- name: needs-pause-passes-through-two
  why: >-
    Redis 7.0 with Sentinel: 31.1 s without writes after SIGKILL of the primary. A shop that needs a cart that needs Redis
    waits as long.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [r1, r2, r3, c1, c2, s1, s2]
    services:
      sessions: {system: redis-sentinel, replicas: [r1, {at: r2, role: standby}, {at: r3, role: standby}]}
      cart: {system: load-balancer, replicas: [c1, c2], needs: [sessions]}
      shop: {system: load-balancer, replicas: [s1, s2], needs: [cart]}
  run: whatif FILE kill r1 --format json
  exit: 0
  text: ['"service": "cart", "name": "cart"[^}]*"rto_s": 3[0-5][,}]', '"service": "shop", "name": "shop"[^}]*"rto_s": 3[0-5][,}]']

- name: needs-pause-refuses-maintenance
  why: >-
    Patroni 3.0.2: after SIGKILL of the primary no write worked for 27 to 30 s, so whoever has to write there waits as
    long. The database itself may pause for 1 min, the app only for 15 s.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [p1, p2, p3, a1, a2]
    services:
      db: {system: postgres-patroni-strict, rto: 1m, replicas: [p1, p2, p3]}
      app: {system: load-balancer, rto: 15s, replicas: [a1, a2], needs: [db]}
  run: can FILE kill p1 --format json
  exit: 1
  text: ['"can": false', '"service": "app"']

- name: needs-pause-within-the-rto
  why: 'The neighbor: 40 s are within 1 min.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [p1, p2, p3, a1, a2]
    services:
      db: {system: postgres-patroni-strict, replicas: [p1, p2, p3]}
      app: {system: load-balancer, rto: 1m, survive: [node], replicas: [a1, a2], needs: [db]}
  run: check FILE --format json
  exit: 0
  json: {summary: {errors: 0}}
  not_codes: [FL302]

- name: needs-frozen-does-not-pause
  why: "The neighbor: with 'freeze' everything continues while the other accepts no writes (concepts.md)."
  yaml: |
    faultline: 1
    levels: [node]
    topology: [k1, k2, k3, b1, b2, b3]
    services:
      controllers: {system: kraft, replicas: [k1, k2, k3]}
      orders: {system: kafka, min_insync: 2, needs: {controllers: freeze}, replicas: [b1, b2, b3]}
  run: whatif FILE kill k1 --format json
  exit: 0
  groups: [{service: orders, name: orders, writes: 'yes', rto_s: 0}]

- name: a-dependency-that-comes-back-without-reads-is-no-help
  why: After the promotion, two of the four replicas are enough for writes, but not for reads.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [a, b], r2: [c, x], r3: [d, y]}
    services:
      db: {leader: one, failover: operator, write: any, read: majority, replicas: [a, b, c, d]}
      reader: {system: stateless, replicas: [x, y], needs: {db: down}}
      writer: {system: stateless, replicas: [x, y], needs: {db: read-only}}
  steps:
    - run: whatif FILE kill r1 --format json
      groups: [{service: reader, name: reader, writes: "no", rto_s: null}, {service: writer, name: writer, writes: "no", rto_s: 1801}]
    - run: whatif FILE kill r1 then promote db --format json
      groups: [{service: reader, name: reader, writes: "no"}, {service: writer, name: writer, writes: "yes"}]
