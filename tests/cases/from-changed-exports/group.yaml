faultline: 1
topology: {from: {file: group.txt}}
services:
  db: {system: mysql-semisync, shards: {from: {file: group.txt}}}
