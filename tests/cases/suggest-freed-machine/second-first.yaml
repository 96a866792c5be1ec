faultline: 1
levels: [az, rack, node]
topology:
  a: {r1: [k1, k2], r2: [x]}
  b: {r3: [p1, p2, y]}
services:
  log: {system: kafka, spread: rack, shards: {t-0: [k1, k2], t-1: [k2]}}
  db: {system: primary-standby, spread: rack, replicas: [p1, p2]}
