faultline: 1
topology: {from: {file: sentinel.json}}
services:
  db: {system: redis-cluster, shards: {from: {file: sentinel.json}}}
