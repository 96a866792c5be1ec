faultline: 1
levels: [node]
topology: ['v(1..3)']
services:
  secrets: {system: vault, replicas: ['v(1..3)']}
scenarios:
  a restarted server doesn't vote: [kill v3, heal v3, kill v2, repair]
  a rolling restart: [drain v1, heal v1, drain v2, accept secrets]
  a rolling restart with unsealing: [drain v1, heal v1, repair, drain v2, heal v2, repair]
  the leader fails: [kill v1, heal v1 and repair, kill v2]
  the leader is isolated: [isolate v1, join v1]
  all fail: [kill v1 v2 v3, heal, accept secrets]
  a server is replaced: [kill v3, replace v3, repair, kill v2]
