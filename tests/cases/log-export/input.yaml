faultline: 1
levels: [node]
topology: [n1, n2, n3]
services:
  kv: {replicas: [n1, n2, n3]}
