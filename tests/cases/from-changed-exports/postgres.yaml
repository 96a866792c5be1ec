faultline: 1
topology: {from: {file: postgres.txt}}
services:
  db: {system: postgres-patroni-sync, shards: {from: {file: postgres.txt}}}
