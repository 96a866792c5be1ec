faultline: 1
levels: [node]
topology: ['n(1..3)']
services:
  jobs: {system: nomad, replicas: ['n(1..3)']}
scenarios:
  the leader fails: [kill n1, heal n1]
  the leader is shut down: [drain n1, heal n1]
  the leader is isolated: [isolate n1, join n1]
  a removed server returns without a leader: [kill n3, kill n2, heal n3, heal n2]
  all fail, and return one after the other: [kill n1 n2 n3, heal n1, heal n2]
  the last server restarts: [kill n2 n3, kill n1 and heal n1, heal n2]
  new servers vote after a recovery: [kill n2 n3, accept jobs, replace n2 n3, kill n2 n3]
  a majority is replaced: [kill n2 n3, replace n2 n3]
