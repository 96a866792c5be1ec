faultline: 1
title: Two datacenters and a witness site

about: |
  A company's own machines in two datacenters. A closet in the office holds the third vote of etcd, and the witness of SQL Server.
  The shop survives either datacenter, but not a datacenter while the office is down.

levels: [site, rack, node]

topology:
  north:
    north-1: [db1, etcd1, app1, lb1]
    north-2: [db2, app2, nas1]
  south:
    south-1: [db3, etcd2, app3, lb2]
    south-2: [db4, app4, tape]
  office:
    closet: [etcd3, witness]

shared:                          # a rack keeps working with either one of a pair
  north-feed-a: {kind: power, members: [north-1, north-2], paired_with: north-feed-b}
  north-feed-b: {kind: power, members: [north-1, db2, app2]}       # nas1 has a single cord
  south-feed-a: {kind: power, members: [south-1, south-2], paired_with: south-feed-b}
  south-feed-b: {kind: power, members: [south-1, south-2]}
  north-switch-a: {kind: switch, effect: apart, members: [north-1, north-2], paired_with: north-switch-b}
  north-switch-b: {kind: switch, effect: apart, members: [north-1, north-2]}

services:
  etcd:
    system: etcd
    replicas: [etcd1, etcd2, etcd3]
    anti_affinity: site
    survive: [site]

  orders:                        # replicates asynchronously, so a failover loses a little
    system: patroni
    replicas: [db1, db3, {at: tape, role: backup}]
    needs: [etcd]
    survive: [site]
    may_lose: 30s
    rto: 2m

  ledger:                        # the witness has a vote, but no data
    system: sqlserver-ag
    failover_mode: AUTOMATIC
    replicas: [db2, db4, {at: witness, role: witness}]
    apart_from: {orders: node}
    survive: [site]

  files:                         # one server, with a nightly backup at the other site
    system: single
    replicas: [nas1, {at: tape, role: backup}]
    every: 24h
    survive: {data: [site]}
    may_lose: 24h

  address:
    system: keepalived
    replicas: [lb1, lb2]
    survive: [site]

  shop:
    system: stateless
    replicas: [app(1..4)]
    anti_affinity: {site: even, rack: 1}
    needs: {address: pass, orders: pass, ledger: pass, files: optional}
    survive: [site, shared]
    rto: 2m

scenarios:
  site-outage: [kill north, heal north]
  site-and-witness: [kill office, kill north]
