faultline: 1
levels: [az, node]
topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
services:
  web: {system: load-balancer, survive: {writes: [az], load: none}, replicas: [a1, b1, c1]}
  api: {system: load-balancer, replicas: [a1, b1, c1]}
