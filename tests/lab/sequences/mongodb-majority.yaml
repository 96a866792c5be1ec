faultline: 1
levels: [az, node]
topology: {a: [n1], b: [n2], c: [n3]}
x-behind: {n3: 2.4}
services:
  db: {system: mongodb, w: majority, lag: 3s, replicas: [n1, n2, n3]}
scenarios:
  stale member meets an empty one: [kill n3, kill n1, kill n2 and replace n2, heal n3, heal]
  successor is isolated and killed: [kill n1, heal n1, isolate n2, kill n2, join n2 and heal]
  only current secondary is wiped: [isolate n3, kill n1 n2, join n3 and replace n2, kill n3, heal]
