faultline: 1
about: [not, text]
levels: [az, node]
topology: {a: [a1, a2], b: [b1, b2], c: {}}
shared:
  net: {members: [a, b], effect: cut}
services:
  db: {replicas: [{at: a1, role: follower}, {at: b1, role: follower}], electorate: lively, floor: many, flush: 10}
  web: {replicas: [a2, c], needs: {db: {mode: pass, in: node}, cache: {mode: freeze, in: az}, dns: satrt}}
  cache: {replicas: [b2], needs: [dns], failover: quota, unclean: automatic}
  dns: {replicas: [a2], needs: {cache: pass}, fallback: never}
scenarios:
  outage: [{say: without an action}]
lesson:
  - {ask: kill a1, show: b1}
  - {show: d}
