faultline: 1
levels: [node]
topology: [n1, n2, n3]
systems:
  own: {like: etcd}
  locked: {assumes: [{text: a lock service, service: locks, system: own, mode: freeze}]}
services:
  db:
    system: galera
    shards:
      one: [n1, {at: n3, role: replica}]
      two: [n1, n2, {at: n3, role: replica}]
      primaries: [{at: n1, role: primary}, {at: n2, role: primary}, {at: n3, role: replica}]
  c: {system: own, replicas: [n1, n2, n3]}
  app: {system: locked, needs: {c: freeze}, replicas: [n1, n2, n3]}
