faultline: 1
levels: [az, node]
topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
x-behind: {n1: 2, n5: 2}
services:
  masters:
    system: redis-cluster-masters
    detect: 5s
    replicas: [n1, n2, n3, {at: n4, role: standby}, {at: n5, role: standby}, {at: n6, role: standby}]
  cache:
    system: redis-cluster
    cluster-require-full-coverage: "no"
    needs: {masters: down}
    detect: 5s
    lag: 3s
    appendonly: "yes"
    appendfsync: always
    shards:
      c1: [n1, {at: n5, role: standby}]
      c2: [n2, {at: n6, role: standby}]
      c3: [n3, {at: n4, role: standby}]
scenarios:
  failover and back: [kill n1, heal n1, kill n5, heal]
  isolated master outlives its successor: [isolate n1, kill n5, join n1, heal]
  drained replica returns alone: [drain n5, kill n1, heal n5, heal]
  old master returns without its successor: [kill n1, kill n5, heal n1, heal]
  both masters are isolated in turn: [isolate n1, join n1, isolate n5, kill n5, join n5 and heal]
  isolated replica outlives the master: [isolate n5, kill n1, join n5, kill n5, heal]
  successor of a drained master crashes: [drain n1, heal n1, kill n5, heal]
  crashed master is wiped and its successor is isolated: [kill n1, replace n1, isolate n5, join n5 and heal]
