faultline: 1
levels: [az, node]
topology: {a: [a1, a2, d1], b: [b1, d2], c: [c1]}
services:
  db: {system: load-balancer, replicas: [d1, d2]}
  app: {system: raft, survive: [az], needs: {db: {in: az}}, replicas: [a1, a2, b1]}
