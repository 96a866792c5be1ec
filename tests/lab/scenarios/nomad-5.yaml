faultline: 1
levels: [node]
topology: ['n(1..5)']
services:
  jobs: {system: nomad, replicas: ['n(1..5)']}
scenarios:
  five shrink to two: [kill n5, kill n4, kill n3, kill n2]
  two fail at once: [kill n4 n5, kill n3, heal]
