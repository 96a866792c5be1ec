faultline: 1
levels: [node]
topology: ['c(1..5)']
services:
  kv: {system: consul, version: 1.7.3, cleanup_dead_servers: false, replicas: ['c(1..5)']}
scenarios:
  failed servers keep their votes: [kill c5, kill c4, kill c3, heal c5]
