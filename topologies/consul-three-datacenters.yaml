faultline: 1
title: Consul, federated and managed

about: |
  Consul in three datacenters, each with its own Raft group. WAN federation has its primary in dc-nyc. A managed
  service (HCP Consul) in a cloud region is connected through a peering.

  A failure of Consul affects only its own datacenter. If the primary datacenter fails, tokens, intentions and the
  certificate authority can't be changed, but the other datacenters can still read their copies. The managed servers
  are in three zones but use a single peering, which is a single point of failure.

levels: [dc, rack, node]

topology:
  dc-nyc:
    nyc-rack-(1..3): [consul, apps]
  dc-lon:
    lon-rack-(1..3): [consul, apps]
  dc-sin:
    sin-rack-(1..3): [consul, apps]
  us-east-1:
    use1-az(1..3): [hcp]

shared:
  hvn-peering: {kind: network, effect: down, members: [use1-az1, use1-az2, use1-az3]}

services:
  catalogue:
    system: consul
    anti_affinity: {rack: 1}
    survive: [rack, node]
    rto: 20s
    shards:
      nyc: [nyc-rack-(1..3)/consul]
      lon: [lon-rack-(1..3)/consul]
      sin: [sin-rack-(1..3)/consul]

  federation:                      # data of the primary datacenter and its copies
    system: consul-wan
    survive: [rack]
    replicas:
      - nyc-rack-1/consul
      - nyc-rack-2/consul
      - nyc-rack-3/consul
      - {at: lon-rack-1/consul, role: learner}
      - {at: sin-rack-1/consul, role: learner}

  managed:
    system: hcp-consul
    anti_affinity: {rack: 1}
    survive: [rack]                # 'shared' would fail: all three use one peering
    replicas: [use1-az(1..3)/hcp]

scenarios:
  primary-lost:
    - do: kill dc-nyc
      say: "The primary datacenter fails: the others keep their own catalogs, but can only read the federation's data."
    - do: accept federation
      say: "An operator makes another datacenter the primary, without the latest changes."
    - do: heal
      say: "dc-nyc returns with its catalog, but those changes stay lost."
  peering:
    - do: kill hvn-peering
      say: "The peering fails, and with it all managed servers, because their three zones share it."
    - do: heal hvn-peering
      say: "The peering returns, and the managed servers have lost nothing."
