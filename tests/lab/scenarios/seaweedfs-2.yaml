faultline: 1
levels: [dc, rack, node]
topology: {a: {r0: [master1], r1: [s1, s2]}}
services:
  masters: {system: raft, replicas: [master1]}
  files:
    system: seaweedfs
    replication: '001'
    flush: 0
    needs: {masters: read-only}
    replicas: ['s(1..2)']
scenarios:
  a server fails: [kill s2, heal s2]
  the master fails: [kill master1, heal master1]
  a server is replaced: [kill s2, replace s2, kill s1]
