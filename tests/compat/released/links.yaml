faultline: 1
title: findings about traffic between domains
levels: [region, az, node]
topology: {r: {a: [a1], b: [b1], c: [c1]}, s: {d: [d1]}}
domains: {region: {bandwidth: 1Gbps}, az: {mtbf: 30h}, root: {price: 0.02}}
services:
  too-much: {traffic: 126MB/s, replicas: [a1, b1]}
  after-a-failure: {traffic: 80MB/s, survive: az, groups: {g: [a1, b1, c1], h: [b1, c1, a1]}}
  long-copy: {traffic: 0, size: 5TB, survive: az, replicas: [a1, b1, c1]}
  leader-far: {traffic: 1MB/s, replicas: [d1, a1, b1]}
