faultline: 1
levels: [node]
topology: ['c(1..5)']
services:
  kv: {system: consul, version: 1.7.3, replicas: ['c(1..5)']}
scenarios:
  five shrink to two: [kill c5, kill c4, kill c3, kill c2, heal c3 c4 c5, heal c2]
  two fail at once: [kill c4 c5, kill c3, heal]
  new servers vote after a recovery: [kill c3 c4 c5, accept kv, replace c3 c4 c5, kill c2]
  a majority is replaced: [kill c3 c4 c5, replace c3 c4 c5]
