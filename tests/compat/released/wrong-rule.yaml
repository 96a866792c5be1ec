faultline: 1
levels: [az, node]
topology: {a: [n1], b: [n2], c: [n3]}
services:
  db: {system: raft, replicas: [n1, n2, n3]}
rules:
  no-answer: {sql: "SELECT * FROM verdict('kill nobody')"}
