about: a majority elects the leader and acknowledges every write
source: "Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, USENIX ATC 2014"
names: [ceph-mon, ceph-mons, ceph-monitor, ceph-monitors, journalnode, journalnodes, rqlite, yb-master, yb-masters]
general: quorum
keywords: [consensus-store, controllers, docker-swarm, swarm, neo4j, ceph-mon, ceph-mons, ceph-monitors, mon, mons, monitors, journalnode, journalnodes, journal]
notes:
  - A group of 2f+1 voters survives the failure of any f voters.
  - Reads also need a majority, because the leader must confirm that it is still the leader.
role_names: {arbiter: witness, tiebreaker: witness}
write: majority
read: majority
detect: 1s              # assumed; the paper uses election timeouts from 150 ms, products wait for seconds
elect: 1s               # assumed
repair: none
recovery:
  - for: [ceph-mon, ceph-mons, ceph-monitor, ceph-monitors]
    source: "Ceph documentation, Removing Monitors from an Unhealthy Cluster"
    force: manual
offers:
  source: "a pattern, not a product"
  variants:
    - for: [ceph-mon, ceph-mons, ceph-monitor, ceph-monitors]
      see: the Ceph documentation, "Adding/Removing Monitors"
    - for: [journalnode, journalnodes]
      see: the Apache Hadoop documentation
    - for: [yb-master, yb-masters]
      see: the YugabyteDB documentation
    - for: [corosync]
      see: the Corosync documentation
