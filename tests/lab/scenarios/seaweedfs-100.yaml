faultline: 1
levels: [dc, rack, node]
topology: {a: {r0: [master1], r1: [s1, s2]}, b: {r2: [s3, s4]}}
services:
  masters: {system: raft, replicas: [master1]}
  files:
    system: seaweedfs
    replication: '100'
    flush: 0
    needs: {masters: read-only}
    replicas: ['s(1..4)']
scenarios:
  a datacenter fails, one server at a time: [kill s4, kill s3, heal s3]
