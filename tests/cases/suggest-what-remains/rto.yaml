faultline: 1
levels: [az, node]
topology: {a: [n1, n2, n7], b: [n3,n4], c: [n5,n6]}
services:
  db: {system: etcd, survive: [az], rto: 1ms, replicas: [n1, n2, n5]}
