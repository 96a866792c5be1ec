faultline: 1
levels: [az, node]
topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
services: {db: {system: multi-master, replicas: [a1, b1, c1]}}
