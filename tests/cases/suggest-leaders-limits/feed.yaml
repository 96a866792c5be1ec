faultline: 1
levels: [az, node]
topology: {a: [b1, b2], b: [b3], c: [b4]}
shared: {feed: {members: [b1, b2]}}
domains: {root: {price: 0.02}}
services:
  k: {system: kafka-acks1, survive: [shared], traffic: 10MB/s, shards: {t-0: [b3, b1, b2]}}
