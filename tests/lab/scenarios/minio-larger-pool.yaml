faultline: 1
levels: [node]
topology: ['m(1..6)']
services:
  objects: {system: minio, drives: 2, shards: {pool-1: [m1, m2], pool-2: ['m(3..6)']}}
scenarios:
  all pools have the parity of the first: [kill m6, kill m5, heal]
