# cluster.yaml
faultline: 1
levels: [az, node]
topology: {az-1: [n1, n2], az-2: [n3], az-3: [n4]}
services:
  kv: {survive: [az], replicas: [n1, n3, n4]}
