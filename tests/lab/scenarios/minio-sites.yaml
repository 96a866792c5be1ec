# The clients know both sites, so no load balancer has to notice a failure.
faultline: 1
levels: [site, node]
topology: {a: [m1], b: [m2]}
services:
  objects: {system: minio-site-replication, reroute: 0, lag: 2s, replicas: [m1, m2]}
scenarios:
  a site returns, and the other one fails: [kill b, heal b, kill a, heal a]
  the same with a resync: [kill b, heal b, repair, kill a]
  the sites don't reach each other: [cut a b, join a b]
