faultline: 1
levels: [rack, node]
topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
services:
  db: {system: etcd, replicas: [n1, n2, n3]}
  app: {system: load-balancer, needs: [db], survive: [rack], replicas: [n1, n3]}
