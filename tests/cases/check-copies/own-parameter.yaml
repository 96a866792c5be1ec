faultline: 1
levels: [az, node]
topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
systems:
  ledger:
    like: kafka
    params: {replication_factor: 2}
    write: $replication_factor
    read: 1 in each az
services:
  accounts: {system: ledger, replication_factor: 3, replicas: [a1, a2, b1, b2, c1, c2]}
