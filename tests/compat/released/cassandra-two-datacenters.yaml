faultline: 1
title: Cassandra, 3 + 3 and 3 + 2

about: |
  Apache Cassandra over two datacenters, three replicas in each (NetworkTopologyStrategy, eu-west: 3, eu-central: 3),
  and one keyspace with 3 + 2, as it is left behind by a shrinking second site.

  What it teaches: the consistency level, not the number of replicas, decides what a datacenter's loss does.
    QUORUM over 3 + 3 needs 4 of 6: either datacenter stops it. Over 3 + 2 it needs 3 of 5: the smaller may go, the
    larger may not. LOCAL_QUORUM goes on in the other datacenter, and has lost what the dead one had not yet sent.
    EACH_QUORUM loses nothing and stops writing with either.
  'survive' says what each keyspace can promise; each 'dc' that is missing there is one of these answers.

levels: [dc, rack, node]

topology:
  eu-west:
    west-rack-(1..3): [cw1, cw2]
  eu-central:
    central-rack-(1..3): [cc1, cc2]

services:
  sessions:                        # what most people run
    system: cassandra
    write_consistency: LOCAL_QUORUM
    read_consistency: LOCAL_QUORUM
    spread: {dc: 3, rack: 1}
    survive: {writes: [dc, 2 rack], reads: [dc, 2 rack], data: [rack, node]}
    groups:
      sessions-0: [west-rack-(1..3)/cw1, central-rack-(1..3)/cc1]
      sessions-1: [west-rack-(1..3)/cw2, central-rack-(1..3)/cc2]

  accounts:
    system: cassandra
    write_consistency: QUORUM
    read_consistency: QUORUM
    spread: {dc: 3, rack: 1}
    survive: {writes: [2 rack], reads: [2 rack], data: [dc, 3 rack]}
    groups:
      accounts-0: [west-rack-(1..3)/cw1, central-rack-(1..3)/cc2]

  ledger:                          # written in both, read in one
    system: cassandra
    write_consistency: EACH_QUORUM
    read_consistency: LOCAL_QUORUM
    spread: {dc: 3, rack: 1}
    survive: {writes: [rack], reads: [dc, 2 rack], data: [dc, 3 rack]}
    groups:
      ledger-0: [west-rack-(1..3)/cw2, central-rack-(1..3)/cc1]

  reports:                         # three replicas and two
    system: cassandra
    write_consistency: QUORUM
    read_consistency: QUORUM
    spread: {rack: 1}
    survive: {writes: [2 rack], reads: [2 rack], data: [2 rack]}
    groups:
      reports-0: [west-rack-(1..3)/cw1, central-rack-1/cc1, central-rack-2/cc2]

scenarios:
  lose-the-smaller: [kill eu-central, heal eu-central]
  lose-the-larger: [kill eu-west, heal eu-west]
  cut-in-two: [cut eu-west eu-central, join eu-west eu-central]
