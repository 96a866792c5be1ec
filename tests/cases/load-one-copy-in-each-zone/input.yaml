faultline: 1
levels: [az,node]
topology: {a: [a1,a2], b: [b1,b2], c: [c1,c2]}
services:
  k: {system: kafka, replication_factor: 3, survive: [az, node], replicas: [a1,a2,b1,b2,c1,c2]}
