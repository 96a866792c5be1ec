faultline: 1
levels: [dc, node]
topology: {dc1: ['c(1..3)'], dc2: ['c(4..6)']}
services:
  config: {system: consul-wan, replicas: ['c(1..6)']}
scenarios:
  the secondary datacenter fails: [kill dc2, heal dc2]
  the primary datacenter fails: [kill dc1, heal dc1]
  the datacenters don't reach each other: [cut dc1 dc2, join dc1 dc2]
