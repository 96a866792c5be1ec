faultline: 1
levels: [region, az, node]
topology: {us: {us-a: [n1, n2, rack-1], us-b: [n3, rack-1]}}
shared: {feed: {members: [n1]}}
services:
  key: {survives: [az], replicas: [n1]}
  twice: {rto: 30s, rto: 60s, replicas: [n1]}
  no-list: {replicas: n1}
  nowhere: {replicas: [n1, {role: learner}]}
  both: {replicas: [n1], groups: {g: [n2]}}
  unknown: {replicas: [rack-2]}
  several: {replicas: [rack-1]}
  of-feed: {replicas: [feed]}
  level: {survive: [zone], replicas: [n1]}
  duration: {rto: 30 seconds, replicas: [n1]}
  number: {spread: {az: 0}, replicas: [n1]}
  quorum: {write: majority of az, replicas: [n1]}
  word: {leader: many, replicas: [n1]}
  system: {system: kafak, replicas: [n1]}
  no-groups: {system: raft}
  no-replicas: {groups: {g: []}}
  no-voter: {groups: {g: [{at: n1, role: learner}, {at: n2, role: witness}]}}
  role: {replicas: [n1, {at: n2, role: secondary}]}
  spread: {spread: {az: one}, replicas: [n1]}
  failure: {survive: [az and node], replicas: [n1]}
  needs: {needs: [controller], replicas: [n1]}
  leaderless: {leader: none, ack: leader, replicas: [n1]}
  merged: {<<: fast, replicas: [n1]}
  alias: {<<: *defaults, replicas: [n1]}
  too-many: {groups: {generate: {count: 100, replicas: 3, spread: [az]}}}
