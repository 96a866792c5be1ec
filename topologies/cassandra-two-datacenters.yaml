faultline: 1
title: Cassandra, 3 + 3 and 3 + 2

about: |
  Apache Cassandra over two datacenters with three replicas in each (NetworkTopologyStrategy, eu-west: 3, eu-central:
  3), and one keyspace with 3 + 2 replicas, as after reducing the second site.

  The consistency level determines the effect of a datacenter failure, not the number of replicas.
    QUORUM over 3 + 3 replicas needs 4 of 6 and stops if either datacenter fails. Over 3 + 2, it needs 3 of 5 and
    survives only the loss of the smaller one. LOCAL_QUORUM continues in the other datacenter but loses writes that
    were not yet replicated. EACH_QUORUM loses nothing, but writes stop if either datacenter fails.
  'survive' lists the failures that each keyspace survives. A missing 'dc' is one of these limits.

levels: [dc, rack, node]

topology:
  eu-west:
    west-rack-(1..3): [cw1, cw2]
  eu-central:
    central-rack-(1..3): [cc1, cc2]

services:
  sessions:                        # the most common setting
    system: cassandra
    write_consistency: LOCAL_QUORUM
    read_consistency: LOCAL_QUORUM
    anti_affinity: {dc: 3, rack: 1}
    survive: {writes: [dc, rack], reads: [dc, rack], data: [rack, node]}
    shards:
      sessions-0: [west-rack-(1..3)/cw1, central-rack-(1..3)/cc1]
      sessions-1: [west-rack-(1..3)/cw2, central-rack-(1..3)/cc2]

  accounts:
    system: cassandra
    write_consistency: QUORUM
    read_consistency: QUORUM
    anti_affinity: {dc: 3, rack: 1}
    survive: {writes: [2 rack], reads: [2 rack], data: [dc, 3 rack]}
    shards:
      accounts-0: [west-rack-(1..3)/cw1, central-rack-(1..3)/cc2]

  ledger:                          # written in both datacenters, read in one
    system: cassandra
    write_consistency: EACH_QUORUM
    read_consistency: LOCAL_QUORUM
    anti_affinity: {dc: 3, rack: 1}
    survive: {writes: [rack], reads: [dc, rack], data: [dc, 3 rack]}
    shards:
      ledger-0: [west-rack-(1..3)/cw2, central-rack-(1..3)/cc1]

  reports:                         # three replicas in one datacenter, two in the other
    system: cassandra
    write_consistency: QUORUM
    read_consistency: QUORUM
    anti_affinity: {rack: 1}
    survive: {writes: [2 rack], reads: [2 rack], data: [2 rack]}
    shards:
      reports-0: [west-rack-(1..3)/cw1, central-rack-1/cc1, central-rack-2/cc2]

scenarios:
  lose-the-smaller:
    - do: kill eu-central
      say: "eu-central fails: QUORUM still works for reports, with 3 of 5 replicas, but not for accounts, with 3 of 6."
    - do: heal eu-central
      say: "eu-central returns, but sessions has lost the writes that were only in memory there."
  lose-the-larger:
    - do: kill eu-west
      say: "eu-west fails, and only sessions can still write, because LOCAL_QUORUM needs just one datacenter."
    - do: heal eu-west
      say: "eu-west returns, but sessions and reports have lost the writes that were only in memory there."
  cut-in-two:
    - do: cut eu-west eu-central
      say: "The link between the datacenters fails, and each keyspace's consistency level decides who can still write."
    - do: join eu-west eu-central
      say: "The link is repaired, and sessions merges the writes of both sides."
