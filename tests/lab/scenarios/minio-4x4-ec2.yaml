faultline: 1
levels: [node]
topology: ['m(1..4)']
services:
  objects: {system: minio, drives: 4, MINIO_STORAGE_CLASS_STANDARD: 'EC:2', replicas: ['m(1..4)']}
scenarios:
  a server has more drives than there is parity: [kill m4, kill m3, heal]
