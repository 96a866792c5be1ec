- name: render-forecast-is-no-fact
  why: Only what has happened is in capitals, and lack of room hides no stop or loss.
  yaml: |
    faultline: 1
    levels: [region, zone, datacenter, rack]
    topology:
      germany:
        frankfurt: {fra-kleyer: [a1, a2], fra-hanauer: [b1, b2]}
        nuremberg: {nbg-south: [c1]}
        stuttgart: {str-airport: [d1]}
      america: {virginia: {iad-ashburn: [e1]}}
    services:
      configuration-etcd: {system: etcd, replicas: [a1, b1, c1], anti_affinity: zone}
      invoices: {system: single, replicas: [a2, {at: e1, role: backup}], every: 6h}
      builds: {system: single, replicas: [a2]}
      orders: {system: patroni, replicas: [a1, d1]}
      wiki: {system: single, replicas: [a2, {at: e1, role: backup}], every: 6h}
      mail: {system: single, replicas: [a2, {at: e1, role: backup}], every: 6h}
      scans: {system: single, replicas: [a2, {at: e1, role: backup}], every: 6h}
      tickets: {system: single, replicas: [a2, {at: e1, role: backup}], every: 6h}
      reports: {system: single, replicas: [a2, {at: e1, role: backup}], every: 6h}
  steps:
    - run: render FILE --keys '/kleyer<Enter>'
      exit: 0
      text: ['> +▸ …kleyer! +7 +8\*', 'Need +If fra-kleyer fails', 'builds .* → down +→ may lose all', 'configuration-etcd breaks']
      not_text: [DOWN, LOST]
    - run: render FILE --size 120x36 --keys '/a1<Enter>'
      text: ['pauses: +orders:? 40 s', 'orders .* would lose 30 s']
    - run: render FILE --keys '/kleyer<Enter>K/hanauer<Enter>'
      text: ['configurati.* → down', 'builds .* DOWN +may lose all']
    - run: render FILE --keys ':kill frankfurt<Enter>/kleyer<Enter>'
      exit: 0
      text: ['K keep fra-kleyer dead']
      not_text: ['a1!']
    - run: render FILE --size 80x13 --keys ':kill fra-kleyer<Enter>'
      exit: 0
      text: ['↓ 3 more: 2 stopped, 2 may lose \(tickets, reports\)']
    - run: render FILE --keys ':cut germany america<Enter>'
      exit: 0
      text: ['germany +1 ', 'america +2 ']
    - run: render FILE --keys w
      text: ['frankfurt .* 8 services stop, 1 may lose all, 8 risk writes']
    - run: render FILE --panel replicas --size 86x24 --keys ':kill frankfurt<Enter>'
      exit: 0
      text: ['✕✕!', '✕ dead']
      not_text: [more columns]
    - run: render FILE --panel replicas --keys ':kill fra-kleyer<Enter><Esc>'
      text: ['>germany', 'K kill germany']

- name: render-counts-doubts
  why: Lines about what is unknown pushed the violations off the screen.
  run: render --panel replicas FILE
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      events: {system: kafka, replication_factor: 3, anti_affinity: az, replicas: [a1, a2, b1]}
  exit: 0
  text: ['would stop: unknown', 'unknown: +events needs', 'breaks anti-affinity']
  not_text: ['find out:']

- name: render-narrow-cell-counts-survivors
  why: One dead replica beside four living ones read as one replica.
  yaml: |
    faultline: 1
    levels: [region, zone, datacenter, rack]
    topology:
      germany:
        frankfurt: {fra-kleyer: [a1, a2], fra-hanauer: [b1, b2]}
        nuremberg: {nbg-south: [c1]}
        stuttgart: {str-airport: [d1]}
      america: {virginia: {iad-ashburn: [e1]}}
      singapore: {jurong: {sin-west: [f1]}}
    services:
      configuration-etcd-main: {system: etcd, replicas: [a1, a2, b1, c1, d1], anti_affinity: {zone: 2}}
      invoices: {system: single, replicas: [a2, {at: e1, role: backup}], every: 6h}
      builds: {system: single, replicas: [a2]}
      orders: {system: patroni, replicas: [a1, d1]}
  run: render FILE --panel replicas --keys ':kill nuremberg<Enter>c'
  text: [' ✕4●! ', '4● = 4 replicas']

- name: render-full-screen-tells-facts-from-forecasts
  why: A full grid had no legend, and its forecast was red and had the title Now.
  fixture: companies
  steps:
    - run: render aws.yaml --panel replicas
      text: ['thumbnails', '★ leader']
    - run: render aws.yaml --panel replicas --format cells
      exit: 0
      text: ['nat .* → down\n.* at-risk\n']
      not_text: ['\d-\d+ (stops|stopped|lost)']
    - run: render aws.yaml --panel replicas --keys ':kill us-east-1<Enter>/us-west-2<Enter>'
      text: ['✕ dead', 'events .* DOWN +LOST, may lose all', 'also now: +events \(LOST 30 s, may lose all\); web, thumbnails \(stopped\)', 'may lose: +orders-db \(all data\)']
    - run: render bank.yaml --panel replicas --keys Kl
      text: ['may lose 1 s', '─ If dc2 also fails ─']
    - run: render bank.yaml --panel replicas --keys K
      text: ['stopped: .*ledger.*primary']
    - run: render platform.yaml --size 80x23 --keys '/rack1<Enter>3<PgDn><PgDn><PgDn><PgDn>'
      text: ['pauses: +logs +about']
    - run: render aws.yaml --size 140x36 --keys '/us-east-1a<Enter>'
      text: ['orders-db .* pauses 2 min', 'events .* no spare']

- name: stopped-service-in-doubt-has-no-new-doubt
  why: "Zone b has only a dead replica of db, which has stopped."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: redpanda, replicas: [a1, b1, c1]}
      etcd: {system: etcd, replicas: [a2, b2, c2]}
  run: render FILE kill a1 b1 --size 140x30 --keys "<Down><Down>"
  exit: 0
  text: ["If b also fails", "db .*DOWN.* no change"]

- name: render-pane-has-a-doubt-whatever-the-names
  why: A line about api-db doesn't name api or db.
  yaml: |
    faultline: 1
    topology: [n1, n2, n3, n4]
    services:
      api-db: {system: sqlserver-always-on, replicas: [n1, n2, {at: n3, role: witness}]}
      api: {system: stateless, replicas: [n4], needs: [api-db]}
      db: {system: stateless, replicas: [n4], needs: [api-db]}
  run: render FILE kill n1
  exit: 0
  text: ['that leaves api and db in doubt']

- name: render-pane-has-each-doubt
  why: The pane names a service that is in doubt through its dependency, and an outage elsewhere doesn't settle a doubt.
  yaml: |
    faultline: 1
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: sqlserver-always-on, replicas: [n1, n2, {at: n3, role: witness}]}
      api: {system: stateless, replicas: [n4], needs: [db]}
      wiki: {system: single, replicas: [n5]}
  steps:
    - run: render FILE kill n1
      exit: 0
      text: ["unknown: +db doesn't set 'failover_mode'", 'that leaves api in doubt']
    - run: render FILE kill n5 --keys '/n1<Enter>'
      exit: 0
      text: ['n1 +\? ', 'would stop: +unknown']
