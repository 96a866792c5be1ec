faultline: 1
levels: [az, node]
topology: {a: [n1], b: [n2], c: [n3], x: [e1]}
x-behind: {n1: 2.4, n2: 2, n3: 2.4}
services:
  etcd: {system: etcd, replicas: [e1]}
  db: {system: postgres-patroni, lag: 3s, needs: {etcd: read-only}, replicas: [n1, n2, n3]}
scenarios:
  old primary returns alone: [kill n1, kill n2 n3, heal n1, heal]
  two primaries are drained: [drain n1, drain n2, heal]
  isolated standby is the last one: [isolate n3, kill n1 n2, join n3, heal]
  isolated primary and its successor fail: [isolate n1, kill n2, kill n1, join n1 and heal]
  drained standby follows two crashes: [drain n3, kill n1, kill n2 and heal n3, heal]
  primary crashes while the store is down: [kill e1, kill n1, heal e1, kill n2, heal]
  crashed primary is wiped before the next crash: [kill n1, replace n1, kill n2, heal]
  successor of a drained primary is isolated: [drain n1, isolate n2, join n2, heal]
  standby returns after a staggered stop: [kill n2, kill n3, kill n1, heal n2, heal]
