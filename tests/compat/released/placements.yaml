faultline: 1
title: one service for each rule about placements
levels: [az, node]
topology: {a: [a1, a2, a3], b: [b1, b2], c: [c1]}
shared: {feed: {members: [a1, b1]}}
services:
  crowded: {spread: {az: 1}, replicas: [a1, a2, b1, b2, c1]}
  uneven: {spread: {az: even}, replicas: [a1, a2, a3, b1, c1]}
  narrow: {spread: {az: at least 3}, replicas: [a1, a2, a3]}
  on-one-feed: {spread: {shared: 1}, replicas: [a1, b1, c1]}
  stops: {survive: {writes: az}, replicas: [a1, a2, a3, b1, c1]}
  stops-by-feed: {survive: {writes: shared}, replicas: [a1, b1, c1]}
  reads-stop: {survive: {reads: node then az}, replicas: [a2, b2, c1]}
  loses: {survive: {data: az}, replicas: [a1, a2, a3, b1, c1]}
  loses-unreplicated: {ack: leader, survive: {data: node}, replicas: [a1, b1, c1]}
  broken: {rebuild: 3, replicas: [a1, b1, c1]}
  lags: {write: 1, lag: 1s, rpo: 0, survive: {writes: node}, replicas: [a1, {at: b1, role: standby}]}
  slow: {detect: 10s, elect: 5s, rto: 14s, survive: az, replicas: [a1, b1, c1]}
  even: {replicas: [a1, a2, b1, c1]}
  stale-reads: {leader: none, write: 2, read: 1, replicas: [a1, b1, c1]}
  lost-updates: {leader: none, fencing: none, write: 1, read: all, replicas: [a1, b1, c1]}
  impossible: {write: 4, replicas: [a1, b1, c1]}
  twice: {replicas: [a1, a1, b1, b2, c1]}
  stretched: {replicas: [a1, a2, b1]}
  in-sync: {write: 2, read: 1, ack: insync, survive: {data: 2 az}, replicas: [a1, b1, c1]}
  above: {spread: {node: 1}, replicas: [a1, b1, c]}
  untimed: {rto: 30s, replicas: [a1, b1, c1]}
  far: {survive: {writes: node}, replicas: [a1, a2, a3, b1, c1]}
  needy: {needs: [stops], survive: {writes: az}, replicas: [a1, b1, c1]}
  many: {survive: {writes: az}, groups: {"shard-(1..4)": [a1, a2, b1]}}
rules:
  alone: {message: "it has a replica in {az}", sql: "SELECT grp, az FROM replicas WHERE az = '/b' AND grp = 0"}
