about: Consul run by HashiCorp, a server in each zone
source: "HashiCorp Cloud Platform documentation, HCP Consul Dedicated tiers, 2024; service ended 2025-11-12; read 2026-11"
keywords: [regional, managed, consensus-store]
like: consul
replica_system: regional-service # for a region instead of its zones
replica_level: region
notes:
  - The development tier has a single server and does not survive a failure. List it as one voter.
  - The servers are in HashiCorp's network. The peering or transit gateway to it is a frequent cause of outages. Add it as a shared domain.
  - HashiCorp ended this service on 12 November 2025. The system is kept for existing plans and as an example of a managed control plane.
detect: 3s                        # raft_multiplier 1, as HashiCorp recommends for production; assumed
elect: 1s
recovery: {}            # the base system's procedures are for another product
offers:
  source: "assumed: the provider places the servers"
  move: never
  add: never
