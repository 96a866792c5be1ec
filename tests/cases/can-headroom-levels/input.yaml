faultline: 1
levels: [rack, node]
topology: {r1: [n1, n2], r2: [n3], r3: [n4], r4: [n5], r5: [x]}
shared: {p: {members: [r4]}}
services:
  db: {system: etcd, replicas: [n3, n1, n2, n4, n5]}
