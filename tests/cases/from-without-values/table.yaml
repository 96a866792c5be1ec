faultline: 1
topology: {from: {file: table.csv}}
services: {s: {system: primary-standby, shards: {from: {file: table.csv}}}}
