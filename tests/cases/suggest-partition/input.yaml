faultline: 1
levels: [rack, node]
topology: {r1: [b1], r2: [b2], r3: [b3], r4: [b4], r5: [b5]}
shared: {net: {effect: apart, members: [r3, r4]}}
services:
  k: {system: kafka, survive: [rack], shards: {t-0: [b1, b2, b3]}}
