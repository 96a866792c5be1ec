faultline: 1
levels: [node]
topology: [n1, n2, n3, n4]
services:
  web: {system: load-balancer, survive: [node], replicas: [n1, n2, n3]}
  store: {replicas: [n1, n2, n4]}
