# a comment about aurora-instances changes nothing
faultline: 1
levels: [region, az, node]
topology: {r: {a: [n1], b: [n2], c: [n3]}}
services:
  s: {system: aurora, replicas: [n1, n2, n3]}
