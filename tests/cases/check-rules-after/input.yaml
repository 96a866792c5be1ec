faultline: 1
levels: [node]
topology: [n1, n2, n3]
services: {db: {system: etcd, survive: [node], replicas: [n1, n2, n3]}}
rules:
  weak: {sql: "SELECT service FROM tolerances WHERE target = 'writes' AND tolerance < 1"}
