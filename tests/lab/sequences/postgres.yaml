faultline: 1
levels: [az, node]
topology: {a: [n1], b: [n2], c: [n3]}
x-behind: {n1: 2.4, n2: 2, n3: 2.4}
services:
  db: {system: primary-standby, lag: 3s, replicas: [n1, {at: n2, role: standby}, {at: n3, role: standby}]}
scenarios:
  promotion after a drain and after a crash: [drain n1, accept db, kill n2, accept db, heal]
  nobody is promoted: [isolate n3, kill n1, kill n2, join n3 and heal]
  two crashes and two promotions: [kill n1, accept db, kill n2, accept db, heal]
  isolated standby is promoted after a drain: [isolate n2, drain n1, kill n3, join n2 and accept db, heal]
  old primary returns before the second promotion: [kill n1, accept db, heal n1, kill n2, accept db, heal]
  crashed standby returns and is promoted: [kill n3, kill n1 n2, heal n3, accept db, heal]
