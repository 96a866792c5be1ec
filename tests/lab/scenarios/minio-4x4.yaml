faultline: 1
levels: [node]
topology: ['m(1..4)']
services:
  objects: {system: minio, drives: 4, replicas: ['m(1..4)']}
scenarios:
  a rolling restart: [drain m4, heal m4, drain m1]
  two fail: [kill m4, kill m3, heal]
  half of the servers are replaced: [kill m3 m4, replace m3 m4]
