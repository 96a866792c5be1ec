faultline: 1
levels: [node]
topology: ['c(1..3)']
services:
  kv:
    system: consul
    version: 1.7.3
    leave_on_terminate: true
    min_quorum: 3
    replicas: ['c(1..3)']
scenarios:
  servers leave below the minimum: [drain c3, drain c2, heal]
  a server that has left returns without a leader: [drain c3, kill c2, heal c3, heal c2]
  the leader leaves: [drain c1, heal c1]
