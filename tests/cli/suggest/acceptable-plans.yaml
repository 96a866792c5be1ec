# An operator would accept the plan.

- name: a-new-coordinator-is-spread-widely
  why: In one zone or rack, it would stop the failover that it is for. It stays in the region unless that has to be survived.
  shell: |
    gets() { # LEVELS TOPOLOGY REPLICAS SURVIVE MEMBERS
      printf 'faultline: 1\nlevels: [%s]\ntopology: {%s}\nservices:\n  db: {system: postgres-streaming, replicas: [%s], survive: [%s]}\n' "$1" "$2" "$3" "$4" >old.yaml
      cp old.yaml new.yaml
      run 0 suggest new.yaml --write
      grep -E "^  etcd: .system: etcd, replicas: .$5..$" new.yaml
      run 0 check new.yaml
      run 0 diff old.yaml new.yaml
    }
    gets 'zone, host' 'e: [e1, e2, e3], m: [m1, m2, m3], w: [w1, w2, w3]' 'e1, m1, w1' host 'e1, m1, w1'
    gets 'zone, rack, host' 'z: {e: [e1, e2, e3], m: [m1, m2], w: [w1, w2]}' 'e1, m1, w1' host 'e1, m1, w1'
    regions='us: {e: [e1, e2], m: [m1], w: [w1]}, eu: {f: [f1]}, ap: {s: [s1]}'
    gets 'region, zone, host' "$regions" 'e1, m1, w1' host 'e1, m1, w1'
    gets 'region, zone, host' "$regions" 'e1, m1, w1' zone 'e1, m1, w1'
    gets 'region, zone, host' "$regions" 'e1, f1, s1' region 'e1, (f1, s1|s1, f1)'

- name: a-managed-product-stays-in-its-region
  why: Instances in another region would be a second deployment, and no client switches to it without DNS.
  shell: |
    for service in 'alb, replicas: [e1, e2]' 'nat-gateway, replicas: [e1]' 'lambda, replicas: [east]' 'fargate, replicas: [e1, e2]'; do
      printf 'faultline: 1\nlevels: [region, az]\ntopology: {east: [e1, e2, e3], west: [w1, w2, w3]}\nservices:\n  front: {system: %s, survive: [region]}\n' "$service" >f.yaml
      run 0 suggest f.yaml
      says 'a second front in another region, with failover by DNS'
      lacks 'w[123]\|west'
    done

- name: a-stateless-service-has-no-order-of-moves
  why: Nothing has to catch up or hand over.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [n1, n2], b: [n3]}
    services:
      web: {system: stateless, replicas: [n1, n2], survive: [zone]}
  steps:
    - {run: suggest FILE, exit: 0, text: [move web], not_text: ["how:"]}
    - {run: suggest FILE --after 'kill n1', exit: 0, text: [move web], not_text: ["how:"]}

- name: a-new-failover-keeps-a-majority
  why: Two of four members in one zone leave the failover in doubt, which the outage of the dependency hides from the search.
  shell: |
    cat >f.yaml <<END
    faultline: 1
    levels: [region, zone, host]
    topology: {east: {a: [a(1..3)], b: [b(1..4)], c: [c(1..3)]}, west: {d: [d(1..6)]}}
    services:
      web: {system: stateless, replicas: [b1]}
      db: {system: primary-standby, replicas: [c1, d2, d1], needs: [web], survive: [zone]}
    END
    run 0 suggest f.yaml --write
    says 'meets all requirements'
    run 0 check f.yaml
    says '^passed'

- name: a-doubt-behind-two-outages-is-told
  why: Each fix alone leaves the other outage, which hides the doubt. The whole plan must not promise that all is met.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a(1..4)], b: [b(1..4)], c: [c(1..4)]}
    services:
      web: {system: stateless, replicas: [c1]}
      db: {system: mysql-semisync, replicas: [a1], needs: [web], survive: [zone]}
  steps:
    - {run: suggest FILE, exit: 0, text: ["partly fixable: .* stay in doubt", "unknown: .* db .*orchestrator"], not_text: [meet all]}

- name: a-plan-fixes-the-deepest-dependency-first
  why: A backup of mid only helps once base survives the region. In the other order, the plan asked for a third region.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [a, b, c], west: [x, y, z]}
    services:
      base: {system: primary-standby, replicas: [a, a, a], survive: [zone], rpo: 24h, rto: 8h}
      mid: {system: mongodb, replicas: [c, a], needs: [base], survive: [zone], rpo: 24h, rto: 8h}
      top: {system: mongodb, replicas: [b, a, b], needs: [mid], survive: [region], rpo: 24h, rto: 8h}
  run: suggest FILE
  exit: 0
  text: [add a backup of mid]
  not_text: [third region]
