faultline: 1
levels: [az, rack, node]
topology:
  a: {a1: [n1, n2], a2: [n3, n7]}
  b: {b1: [n4, n5], b2: [n6]}
services:
  db: {survive: [rack], replicas: [n1, n2, n4]}
  web: {system: load-balancer, needs: [db], survive: [az], replicas: [n7, n5]}
