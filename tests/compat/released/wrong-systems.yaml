faultline: 1
topology: {us: {us-a: [n1, n2]}}
systems:
  raft: {write: 1}
  a: {like: b}
  b: {like: a}
  declared: {params: {write: 2}}
  unknown: {params: {copies: 2}, write: $copy}
  choices: {params: {level: {default: one, choices: {one: 1, most: majority}}}, write: $level}
  endless: {params: {a: $b, b: $a}, write: $a}
services:
  orders: {system: choices, level: all, replicas: [n1]}
  carts: {system: endless, replicas: [n1]}
