faultline: 1
topology: [n1, n2, n3]
services:
  streams: {system: nats-jetstream, replicas: [n1, n2, n3]}
