faultline: 1
levels: [node]
topology: ['c(1..3)']
services:
  kv: {system: consul, version: 1.7.3, replicas: ['c(1..3)']}
scenarios:
  the leader fails: [kill c1, heal c1]
  the leader is shut down: [drain c1, heal c1]
  the leader is isolated: [isolate c1, join c1]
  a removed server returns without a leader: [kill c3, kill c2, heal c3, heal c2]
  all fail, and return one after the other: [kill c1 c2 c3, heal c1, heal c2]
  the last server restarts: [kill c2 c3, kill c1 and heal c1, heal c2]
  new servers vote after a recovery: [kill c2 c3, accept kv, replace c2 c3, kill c2 c3, heal c2]
  a majority is replaced: [kill c2 c3, replace c2 c3, kill c1]
  two are shut down: [drain c2 c3, heal, drain c3, drain c2]
