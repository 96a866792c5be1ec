faultline: 1
title: Place three replicas

levels: [zone, machine]
topology:
  zone-a: [a1, a2, a3]
  zone-b: [b1, b2, b3]
  zone-c: [c1, c2, c3]

services:
  db:
    system: raft
    replicas: [a1, b1, c1]
    survive: [zone]
