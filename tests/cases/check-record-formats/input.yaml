faultline: 1
levels: [az, node]
topology: {a: [a1, a2], b: [b1], c: [c1]}
services:
  kv: {system: etcd, spread: {az: 1}, shards: {one: [a1, a2, b1], two: [a1, a2, c1]}}
