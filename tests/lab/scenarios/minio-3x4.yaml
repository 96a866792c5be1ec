faultline: 1
levels: [node]
topology: ['m(1..3)']
services:
  objects: {system: minio, drives: 4, replicas: ['m(1..3)']}
scenarios:
  a rolling restart: [drain m3, heal m3, drain m1, heal m1]
  a rolling restart with healing: [drain m3, heal m3, repair, drain m1, heal m1]
