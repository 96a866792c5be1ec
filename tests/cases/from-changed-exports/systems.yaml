faultline: 1
topology: [a1, a2]
services:
  was-sync: {system: postgres-patroni-sync, replicas: {from: {file: async.json}}}
  was-async: {system: postgres-patroni, replicas: {from: {file: sync.json}}}
  same: {system: postgres-patroni, replicas: {from: {file: async.json}}}
  strict: {system: postgres-patroni-strict, replicas: {from: {file: sync.json}}}
