faultline: 1
levels: [az, node]
topology: {a: [a1, a2, a3, a4], b: [b1, b2, b3, b4]}
services:
  kv:
    system: etcd
    shards: {kv-0: [b1, b2, a1], kv-1: [a1, a2, b1], kv-2: [b2, b3, a1], kv-3: [a2, a3, b1]}
