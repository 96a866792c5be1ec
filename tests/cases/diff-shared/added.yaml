faultline: 1
levels: [rack, node]
topology: {r1: [n1], r2: [n2], r3: [n3], r4: [n4]}
shared:
  feed-a: {members: [r1, r4]}
services:
  kv:
    groups:
      kv-0: [n1, n2, n3]
      kv-1: [n2, n3, n4]
