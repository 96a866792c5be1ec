faultline: 1
levels: [az, node]
topology: {a: [n1], b: [n2], c: [n3], x: [s1, s2, s3]}
x-behind: {n1: 2.4, n2: 2, n3: 2.4}
services:
  sentinels: {system: redis-sentinels, replicas: [s1, s2, s3]}
  db:
    system: redis-sentinel
    needs: {sentinels: freeze}
    detect: 5s
    lag: 3s
    appendonly: "yes"
    appendfsync: always
    replicas: [n1, {at: n2, role: standby}, {at: n3, role: standby}]
scenarios:
  two failovers: [kill n1, kill n2, heal]
  stale replica returns alone: [kill n3, kill n1, kill n2, heal n3, heal]
  running primary is wiped: [drain n3, kill n1 and replace n1, heal]
  old primary returns after two failovers: [kill n1, kill n2, kill n3, heal n1, heal]
  successor is wiped while a replica is isolated: [isolate n3, kill n1, kill n2 and replace n2, join n3, heal]
  crash follows a partition: [isolate n1, join n1, kill n2, drain n3, heal]
  two primaries are isolated in turn: [isolate n1, isolate n2, join n1, join n2 and heal]
  primary crashes without a quorum of sentinels: [kill s1 s2, kill n1, heal s1, heal]
  drained replica follows two crashes: [drain n2, kill n1, heal n2, kill n3, heal]
