faultline: 1
levels: [az, node]
topology: {a: [n1], b: [n2], c: [n3], x: [c1]}
x-behind: {n3: 2.4}
services:
  ctl: {system: kraft, replicas: [c1]}
  db: {system: kafka, min_insync: 1, flush_ms: 0, lag: 3s, unclean_leader_election: true, replicas: [n1, n2, n3], needs: {ctl: freeze}}
scenarios:
  isolated broker is the last one: [isolate n3, kill n1, kill n2, join n3, heal]
  stale brokers take turns: [kill n2, kill n1 n3, heal n2, kill n2 and heal n3, heal]
  drained broker returns after both others crash: [drain n3, kill n2, kill n1, heal n3, heal]
