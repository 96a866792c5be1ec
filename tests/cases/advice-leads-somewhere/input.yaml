faultline: 1
levels: [zone, node]
topology:
  za: [a1, a2]
  zb: [b1, b2]
  zc: [c1, c2]
services:
  etcd: {system: etcd, replicas: [a2, b2, c2]}
  default:
    system: postgres-patroni
    needs: {etcd: read-only}
    replicas: [b1, a1, c1]
    survive: [zone]
  sync:
    system: postgres-patroni
    synchronous_mode: true
    needs: {etcd: read-only}
    replicas: [a2, b2, c2]
    survive: [zone]
  minio: {system: minio, drives: 4, replicas: [a1, a2, b1, b2, c1, c2], survive: [zone]}
