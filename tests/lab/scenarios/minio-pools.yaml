faultline: 1
levels: [node]
topology: ['m(1..8)']
services:
  objects: {system: minio, shards: {pool-1: ['m(1..4)'], pool-2: ['m(5..8)']}}
scenarios:
  the second pool fails: [kill m8, kill m7, kill m6, heal]
  the first pool fails: [kill m3 m4, kill m2, heal]
