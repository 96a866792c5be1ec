faultline: 1
levels: [az, node]
topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
services:
  db: {system: etcd, replicas: [a1, a2, b1]}
  web: {system: load-balancer, survive: [az], needs: {db: {mode: pass, in: az}}, replicas: [a1, b1]}
