faultline: 1
levels: [node]
topology: [n1, n2, n3, n4, n5, g1, g2, g3, e1, e2, e3, e4, e5, m1, m2, m3]
services:
  consul: {system: consul, replicas: [n1, n2, n3, n4, n5]}
  galera: {system: galera, replicas: [g1, g2, g3]}
  etcd: {system: etcd, replicas: [e1, e2, e3, e4, e5]}
  lagging: {system: raft, ack: leader, replicas: [m1, m2, m3]}
