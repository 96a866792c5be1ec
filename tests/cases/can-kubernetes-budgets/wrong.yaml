faultline: 1
topology: [n1, n2]
services:
  db: {system: raft, replicas: [n1]}
doubts:
  a: {text: unknown, reading: budget}
  b: {text: unknown, reading: state, machines: [n1], spare: 1}
  c: {text: unknown, reading: budget, machines: [n1], spare: many, movable: perhaps}
  d: {text: unknown, reading: more, restarts: cache}
  e: {text: unknown, reading: none, restarts: db}
