about: a majority in more than half of its groups
source: "apache/zookeeper QuorumHierarchical.java and administrator's guide, group.x and weight.x, 3.9; read 2026-11"
keywords: [consensus-store, controllers]
like: zookeeper
params:
  group:                          # the level whose domains are the groups: the first of these with replicas in two domains
    default: region
    above: [region, az, dc]
    sites: 2
notes:
  - With three groups of three servers, the ensemble survives the loss of one group and one server in each of the others, five of nine servers in total. It stops if two groups each lose two servers, four in total.
  - Any three servers can fail. A flat majority of nine survives any four failures. Groups survive the loss of a region and further servers, but not more arbitrary failures.
  - Two groups are worse than none, because both are needed.
  - All weights are 1 here. A server with weight 0 is a learner. Groups with a total weight of 0 are ignored.
write: majority in most $group
read: majority in most $group
offers:
  source: "apache/zookeeper zookeeperReconfig.md"
  see: the Apache ZooKeeper documentation
