faultline: 1
levels: [host]
topology: [h1, h2, h3, h4, h5]
domains: {host: {capacity: 20TB}}
services:
  vms:
    system: ceph
    size: 140MB
    survive: [host]
    shards: {generate: {count: 200000, replicas: 3, spread: [host], method: round-robin}}
