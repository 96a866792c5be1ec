faultline: 1
levels: [az, node]
topology: {a: [n1, n2, n7], b: [n3,n4], c: [n5,n6]}
services:
  db: {system: etcd, replication_factor: 2, survive: [az], replicas: [n1, n2, n5]}
  c: {system: cockroachdb, replication_factor: 3, spread: {node: 1}, survive: [az], replicas: [n1, n2, n3,n4,n5]}
