faultline: 1
levels: [node]
topology: ['v(1..3)']
services:
  secrets: {system: vault, seal: auto, replicas: ['v(1..3)']}
scenarios:
  a rolling restart: [drain v1, heal v1, drain v2]
  all fail: [kill v1 v2 v3, heal v1, heal v2]
  each leader is shut down: [drain v1, heal v1, drain v2, heal v2, drain v1, heal v1, drain v2]
