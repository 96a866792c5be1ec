faultline: 1
levels: [node]
topology: [n1, n2, n3]
services:
  s: {system: primary-standby, replicas: [n1, n2, n3]}
