faultline: 1
levels: [az, node]
topology: {az-1: [n1, n2], az-2: [n3, n4], az-3: [n5, n6]}
services:
  db: {system: postgres-patroni, shards: {a: [n3, n5], b: [n3, n5]}}
  kv: {system: etcd, replicas: [n1, n3, n5]}
  solo: {system: etcd, replicas: [n6]}
