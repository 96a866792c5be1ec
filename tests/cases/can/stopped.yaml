faultline: 1
levels: [node]
topology: [n1, n2, n3]
shared:
  wan: {kind: network, members: [n1, n2, n3], effect: apart}
services:
  db: {system: etcd, replicas: [n1, n2, n3]}
