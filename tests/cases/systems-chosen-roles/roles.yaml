faultline: 1
levels: [node]
topology: [n1, n2, n3, n4]
services:
  s: {roles: [voter, standby, voter, learner], replicas: [n1, n2, n3, n4]}
