faultline: 1
levels: [node]
topology: ['m(1..4)']
services:
  objects: {system: minio, replicas: ['m(1..4)']}
scenarios:
  servers fail one after the other: [kill m4, kill m3, kill m2, heal]
  all fail, and return one after the other: [kill m1 m2 m3 m4, heal m1 m2, heal m3]
  a server returns, and two others fail: [kill m4, heal m4, kill m1 m2, heal]
  a server returns, and two others are replaced: [kill m4, heal m4, kill m1 m2, replace m1 m2]
  a replaced server is filled: [kill m4, replace m4, kill m1 m2]
  half of the servers are replaced: [kill m3 m4, replace m3 m4, kill m1]
  most servers are replaced: [kill m2 m3 m4, replace m2 m3 m4]
  a server is isolated: [isolate m4, join m4, kill m1 m2]
