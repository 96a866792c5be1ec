faultline: 1
levels: [az, node]
topology: {a: [n1], b: [n2], c: [n3]}
x-behind: {n3: 2.4}
services:
  db: {system: postgres-sync, method: any, detect: 10s, lag: 3s, replicas: [n1, n2, n3]}
scenarios:
  slower standby is promoted: [kill n1, kill n2, accept db, heal]
  drained standby is promoted and crashes: [drain n2, kill n1 n3, heal n2, accept db, kill n2, heal]
  promoted standby is isolated and replaced: [kill n1 n2, accept db, heal n2, isolate n3, kill n3, accept db, join n3 and heal]
  isolated standby is promoted after two crashes: [isolate n2, kill n3, kill n1, join n2, accept db, heal]
