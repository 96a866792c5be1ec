- name: host-name
  why: "etcd-cluster-1 and -2 are machines that may share a rack"
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {hq: {r1: [s1]}, cloud: [etcd-cluster-1, etcd-cluster-2]}
    services:
      db: {system: etcd, replicas: [s1, etcd-cluster-1, etcd-cluster-2], survive: [rack]}
  run: ["check", "FILE", "--fail-on", "warning"]
  exit: 1
  mentions: |
    db | db | db | etcd-cluster-1 etcd-cluster-2
    cloud-rack-1 etcd-cluster-1 cloud-rack-2 etcd-cluster-2 etcd-cluster-1 etcd-cluster-1 etcd-cluster-2

- name: hostless-vm
  why: "three voters can't survive two VMs"
  yaml: |
    faultline: 1
    levels: [site, host, vm]
    topology: {hq: {esx1: [vm1], esx2: [vm4]}, cloud: [vm2, vm3]}
    services:
      db: {system: etcd, replicas: [vm1, vm2, vm3], survive: [2 vm]}
  run: ["check", "FILE", "--fail-on", "warning"]
  exit: 1
  mentions: |
    db | db | db vm1 vm2 | db vm1 vm2 | 1 3 2 | 2 | esx1 db 2 | db

- name: batch-omits
  why: "a machine with only a backup is planned, or named as left out"
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      westeurope: {"1": [pg-1, etcd-1], "2": [pg-2, etcd-2], "3": [etcd-3]}
      ukwest: [pg-dr, tools]
    services:
      etcd: {system: etcd, replicas: [etcd-1, etcd-2, etcd-3], survive: [zone]}
      pg: {system: postgres-patroni-sync, needs: [etcd], replicas: [pg-1, pg-2, {at: pg-dr, role: backup}], survive: [zone]}
      blob: {system: regional-service, replicas: [westeurope], survive: [zone]}
  run: ["batches", "FILE", "--pause", "1m", "--verbose"]
  text: ['pg-dr|ukwest']
  mentions: |
    6 3 | 1 2 | 2 etcd-3 | 3 1 8s
  exit: 0

- name: vague-need
  why: "db's replica in dc1 may be on the feed"
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {dc1: {r1: [n1], r2: [n2]}, dc2: {r3: [n3]}, dc3: {r4: [n4]}}
    shared:
      feed: {members: [r2, r3]}
    services:
      db: {system: etcd, replicas: [dc1, n3, n4]}
      app: {system: stateless, replicas: [n1, n4], needs: [db], survive: [shared]}
  run: ["check", "FILE", "--fail-on", "warning"]
  exit: 1
  mentions: |
    db survive shared | db dc1 | n1 | app shared | db | app | n1 dc1

- name: leaves-group
  why: "After the timeout every member has left the group, and a person must bootstrap it."
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: mysql-group-replication, replicas: [a, b, c], group_replication_unreachable_majority_timeout: 5}
  run: ["whatif", "FILE", "kill", "c", "then", "cut", "a", "b", "then", "join", "a", "b", "then", "heal"]
  text: ['(?i)\A(outage|unknown)|unreachable_majority_timeout']
  mentions: |
    4 | 3 2 | group_replication_unreachable_majority_timeout | 1 | 2 | 3
  exit: 0

- name: paused-patroni
  why: "A paused Patroni does not demote its primary when its store is down."
  yaml: |
    faultline: 1
    levels: [node]
    topology: [p1, p2, e1, e2, e3]
    services:
      dcs: {system: etcd, replicas: [e1, e2, e3]}
      db: {system: patroni, replicas: [p1, p2], needs: [dcs], pause: true}
  run: ["whatif", "FILE", "kill", "e1", "e2"]
  exit: 0
  not_text: ['WAITS FOR', 'both services stop']
  mentions: |
    1 2 | 2 1 | e3 | e1 e2 | e3

- name: last-guest
  why: "Shutting down its only listed guest does not stop a hypervisor."
  yaml: |
    faultline: 1
    levels: [host, vm]
    topology: {h1: [web1], h2: [web2]}
    services:
      nfs: {system: single, replicas: [h1]}
      web: {system: stateless, replicas: [web1, web2]}
  run: ["can", "FILE", "drain", "web1"]
  text: ['(?m)\Ayes|^(?!.*instead).*\bh1\b']
  mentions: |
    0 1 | 1 2 | h1 | h2
  exit: 1

- name: place-in-host-name
  why: "Two hosts whose names share one place aren't two such places."
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {hq: {r1: [s1]}, colo: [pg1.rack7, pg2.rack7]}
    services: {db: {system: etcd, replicas: [s1, pg1.rack7, pg2.rack7], survive: [rack]}}
  run: ["check", "FILE", "--fail-on", "warning"]
  exit: 1
  mentions: |
    db | db | db | pg1.rack7 pg2.rack7 | colo-rack-1 pg1.rack7 colo-rack-2 pg2.rack7 pg1.rack7 pg1.rack7 pg2.rack7

- name: silent-key
  why: "A pass that needs a key of a short branch to be wide says so, or is in doubt."
  yaml: |
    faultline: 1
    levels: [region, zone, rack, node]
    topology: {us: {us-a: {r1: [s1]}}, colo: {A12: [s2], A13: [s3]}}
    services: {db: {system: etcd, replicas: [s1, s2, s3], survive: [zone]}}
  run: ["check", "FILE", "--fail-on", "warning"]
  text: ['(?s)warning\[|error\[|assumes:(?:(?!\n  \S|\n\n).)*(?:A12)']
  mentions: |
    db | db | db 2s
  exit: 0

- name: unknown-level
  why: "A level of unknown kind may be the one that the system treats specially."
  yaml: |
    faultline: 1
    levels: [geo, node]
    topology: {eu: [a], us: [b]}
    services: {db: {system: rds-multi-az, replicas: [a, b], survive: [geo]}}
  run: ["check", "FILE", "--fail-on", "warning"]
  text: ['(?s)warning\[|error\[|assumes:(?:(?!\n  \S|\n\n).)*(?:geo|region)']
  mentions: |
    2min
  exit: 0

- name: named-need
  why: "The name of a dependency doesn't silently make it optional."
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services: {config: {system: stateless, replicas: [a2]}, main: {system: mongodb, needs: [config], replicas: [a1, b1, c1], survive: [zone]}}
  run: ["check", "FILE", "--fail-on", "warning"]
  text: ['(?s)warning\[|error\[|assumes:(?:(?!\n  \S|\n\n).)*(?:\bconfig\b)']
  mentions: |
    20s | survive
  exit: 0

- name: named-levels
  why: "Without 'levels', a pass that rests on a name says so."
  yaml: |
    faultline: 1
    topology: {fra: {row-1a: [node1], row-1b: [node2], row-1c: [node3]}}
    services: {db: {system: etcd, replicas: [node1, node2, node3], survive: [az]}}
  run: ["check", "FILE", "--fail-on", "warning"]
  text: ['(?s)warning\[|error\[|assumes:(?:(?!\n  \S|\n\n).)*(?:levels|row-1a)']
  mentions: |
    2s
  exit: 0

- name: stated-level
  why: "A level that the replica states beats a guess from its name."
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {hq: {A1: [s1]}, colo: {N1: [], N2: []}}
    services: {db: {system: etcd, replicas: [s1, {rack: N1}, {rack: N2}], survive: [rack]}}
  run: ["check", "FILE", "--fail-on", "warning"]
  exit: 0
  mentions: |
    s1 | db | db | db 2s

- name: vm-as-disk
  why: "A free VM is usable although its hypervisor has another service's VM"
  yaml: |
    faultline: 1
    levels: [host, vm]
    topology: {hv1: [pg1, pg2], hv2: [pg3, web1]}
    services:
      db: {system: postgres-streaming, replicas: [pg1, pg2], anti_affinity: host}
      web: {system: stateless, replicas: [web1]}
  run: ["suggest", "FILE"]
  text: ['pg3']
  mentions: |
    1 | pg2 pg3 hv1 hv2
  exit: 0

- name: bare-metal-batch
  why: "A bare-metal member is scheduled, or named as left out"
  yaml: |
    faultline: 1
    levels: [host, vm]
    topology: {hv1: [etcd1], hv2: [etcd2], metal1: []}
    services:
      e: {system: etcd, replicas: [etcd1, etcd2, metal1]}
  run: ["batches", "FILE"]
  text: ['metal1']
  mentions: |
    2 2 2 | 1 etcd2 | 2 etcd1 | metal1
  exit: 0

- name: short-hypervisor
  why: "A unique short name works for a host above the last level"
  yaml: |
    faultline: 1
    levels: [host, vm]
    topology: {hv1.example.net: [web1], hv2.example.net: [web2]}
    services:
      w: {system: stateless, replicas: [web1, web2]}
  run: ["can", "FILE", "drain", "hv1"]
  exit: 0
  mentions: |
    1 2 | hv2.example.net

- name: site-as-host
  why: "A site whose name only begins like a machine is a site"
  yaml: |
    faultline: 1
    levels: [site, host, vm]
    topology: {phx: {hv1: [web1]}, host1plus: {proxy1: [], proxy2: []}}
    services:
      e: {system: stateless, replicas: [proxy1, proxy2], survive: [host]}
  run: ["check", "FILE"]
  exit: 0
  mentions: |
    web1 | 6s

- name: stated-parity-dropped
  why: "More drives fail than the stated parity covers: an error or a doubt, never a pass"
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n(1..12)]
    services:
      s3: {system: minio, replicas: [n(1..12)], data: 4, parity: 2, survive: [3 node]}
  run: ["check", "FILE", "--fail-on=warning"]
  exit: 1
  mentions: |
    s3 n1 n2 n3 | s3 n1 n2 n3 | 3 6 4 | 3 4 | s3 | s3

- name: like-beats-async-setting
  why: "Without 'like', the setting is read and rpo 0 is missed. With it, the file must not pass cleanly."
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: data-guard, like: sync-standby, protection_mode: maximum performance, replicas: [a, b], survive: [zone], rpo: 0, rto: 1h}
  run: ["check", "--fail-on=warning", "FILE"]
  exit: 1
  mentions: |
    db detect 30s 30min 60s | db | protection_mode db | db | ack lag detect like x-protection_mode

- name: vague-place-on-shared
  why: "A replica on an inner domain may be on the same shared domain as another one."
  yaml: |
    faultline: 1
    levels: [room, rack, node]
    topology: {room1: {r1: [n1]}, room2: {r2: [n2]}, room3: {r3: [n3]}}
    shared: {feed: {members: [r1, r2]}}
    services:
      db: {system: raft, replicas: [room1, n2, n3], anti_affinity: shared}
  run: ["check", "--fail-on=warning", "FILE"]
  exit: 1
  mentions: |
    db 2s | db room1 | n1 | db 2 | 1 | room1 n2 | db room1 room3 | db n3 | db n3

- name: site-takes-first-role
  why: "Four data servers in east survive west. Refusing the role is right, too."
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {east: [e1, e2, e3, e4, e5], west: [w1, w2, w3, w4, w5]}
    services:
      s: {system: minio-site-replication, replicas: [{at: e5, role: witness}, e1, e2, e3, e4, w1, w2, w3, w4], survive: [site], rpo: 1h}
  run: ["check", "FILE"]
  exit: 0
  text: [passed]
  not_text: ['error\[FL[23]']
  mentions: |
    1h 60s 60s
