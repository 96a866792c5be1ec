faultline: 1
title: Two datacenters, a cloud and an office
about: >-
  The datacenters have racks, but the cloud's machines and the office's witness have none.
  Two of the three members of secrets are in fra, so it stops with that site.
levels: [site, rack, node]

topology:
  fra:
    fra-r1: [fra1, fra2]
    fra-r2: [fra3, fra4]
  ams:
    ams-r1: [ams1, ams2]
    ams-r2: [ams3]
  cloud: [vm1, vm2, vm3]        # this branch skips the racks
  office: [witness-host]

services:
  secrets:
    system: etcd
    replicas: [fra1, fra3, ams1]
    survive: [site, rack]
  orders:
    system: sync-standby
    failover: auto
    fencing: quorum
    replicas: [fra2, ams2, {at: witness-host, role: witness}]
    survive: [site]
  files:
    system: raft
    size: 200GB
    anti_affinity: site
    survive: [site]
    shards:
      files-a: [fra4, ams3, vm1]
      files-b: [ams3, vm2, fra4]
      files-c: [vm1, fra4, ams3]
  shop:
    system: stateless
    needs: [orders, files]
    replicas: [vm1, vm2, fra4]
    survive: [site]

scenarios:
  site-outage: [kill fra]
