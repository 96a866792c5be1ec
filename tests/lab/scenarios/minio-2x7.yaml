faultline: 1
levels: [node]
topology: ['m(1..2)']
services:
  objects: {system: minio, drives: 7, replicas: ['m(1..2)']}
scenarios:
  a set has 14 drives: [kill m2, heal m2]
