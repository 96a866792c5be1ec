faultline: 1
topology: {us-east-1a: [n1], us-east-1b: [n2], us-east-1c: [n3]}
services: {db: {system: etcd, replicas: [n1, n2, n3]}}
