faultline: 1
levels: [az, node]
topology: {a: [n1], b: [n2], c: [n3], x: [e1]}
x-behind: {n3: 2.4}
services:
  etcd: {system: etcd, replicas: [e1]}
  db: {system: postgres-patroni-sync, lag: 3s, needs: {etcd: read-only}, replicas: [n1, n2, {at: n3, role: standby}]}
scenarios:
  failover and wipe: [kill n1, kill n2 and replace n2, heal]
  stale standbys return first: [drain n3, kill n2, kill n1, heal n2 n3, heal]
  lagging standby is forced to lead: [kill n1 n2, accept db, kill n3, heal n2, heal]
  lone primary is wiped: [kill n2, isolate n3, kill n1 and replace n1, join n3, heal]
  stale standby is forced to follow a lone primary: [kill n2, isolate n3, kill n1, join n3 and heal n2, accept db, heal]
  drained standby is forced to lead: [drain n3, kill n1 n2, heal n3, accept db, heal]
