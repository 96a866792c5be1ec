faultline: 1
levels: [az, node]
topology: {a: [n1], b: [n2], c: [n3]}
x-behind: {n1: 2.4, n2: 2, n3: 2.4}
services:
  sentinels: {system: redis-sentinels, replicas: [n1, n2, n3]}
  db:
    system: redis-sentinel
    needs: {sentinels: freeze}
    detect: 5s
    lag: 3s
    appendonly: "yes"
    appendfsync: always
    min-replicas-to-write: 1
    replicas: [n1, {at: n2, role: standby}, {at: n3, role: standby}]
scenarios:
  successor is isolated and killed: [drain n1, heal n1, isolate n2, kill n2, join n2 and heal]
  isolated primary meets the last replica: [isolate n1, kill n2, join n1, kill n3, heal]
  primary returns between two crashes: [kill n1, heal n1, kill n2, heal]
