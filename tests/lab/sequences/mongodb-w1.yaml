faultline: 1
levels: [az, node]
topology: {a: [n1], b: [n2], c: [n3]}
x-behind: {n1: 2.4, n2: 2, n3: 2.4}
services:
  db: {system: mongodb, w: 1, lag: 3s, replicas: [n1, n2, n3]}
scenarios:
  isolated primary outlives the others: [isolate n1, kill n2 n3, join n1, heal n3, heal]
  two primaries crash in turn: [kill n1, heal n1, kill n2, kill n3, heal]
  stale majority returns without the primary: [drain n3, kill n2, kill n1, heal n2 n3, heal]
  isolated primary rejoins before its successor crashes: [isolate n1, join n1, kill n2, heal]
  primary crashes while a secondary is isolated: [isolate n3, kill n1, join n3, heal]
  crashed primary is wiped: [kill n1, replace n1, drain n2, heal]
