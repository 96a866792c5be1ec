faultline: 1
levels: [node]
topology: ['c(1..5)']
services:
  kv: {system: consul, version: 1.7.3, min_quorum: 3, replicas: ['c(1..5)']}
scenarios:
  five shrink to three: [kill c5, kill c4, kill c3, kill c2, heal c3]
