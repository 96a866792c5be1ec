faultline: 1
levels: [rack, node]
topology: {r1: [n1], r2: [n2], r3: [n3], r4: [n4], r5: [n5], r6: [n6]}
services:
  db: {system: etcd, survive: [rack], replicas: [n1, n2, n3]}
