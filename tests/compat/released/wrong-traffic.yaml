faultline: 1
topology: {r: {a: [n1], b: [n2]}}
currency:
domains:
  region: {bandwidth: 0, price: -1}
  az: {bandwidth: 10GB}
shared:
  feed: {members: [n1], price: 1}
links:
  - {between: [a, b]}
services:
  orders:
    traffic: 20 MB/s
    size: 100
    relay: shared
    replicas: [n1, n2]
