faultline: 1
levels: [az, node]
topology: {a: [b1, b2], b: [b3]}
domains: {root: {price: 0.02}}
services:
  pool: {system: ceph-ec, k: 2, m: 1, traffic: 10MB/s, shards: {pg-0: [b3, b1, b2]}}
