faultline: 1
levels: [az, node]
topology: {a: [n1], b: [n2], c: [n3], x: [c1]}
x-behind: {n1: 2.4, n2: 2, n3: 2.4}
services:
  ctl: {system: kraft, replicas: [c1]}
  db: {system: kafka-acks1, min_insync: 1, flush_ms: 0, lag: 3s, replicas: [n1, n2, n3], needs: {ctl: freeze}}
scenarios:
  leaders are drained and killed: [drain n1, kill n2, kill n3, heal n1, heal]
  successor is isolated after a crash: [kill n1, isolate n2, kill n2, join n2 and heal]
  leader crashes while a follower is drained: [drain n2, kill n1, heal n2, kill n3, heal]
