about: Redis Enterprise on Azure; every region accepts writes
source: "Microsoft Learn, Configure active geo-replication for Azure Managed Redis instances (all instances act as primary caches), and Reliability in Azure Managed Redis; read 2026-12"
late: true
like: azure-cache-for-redis
params:
  other_region:         # instances in several regions form a group with active geo-replication
    default: 0
    above: [region]
    sites: 2
keywords: [regional, managed, redis]
notes:
  - "A region in `replicas` means high availability, which is zone-redundant. Otherwise, write `high_availability: Disabled`."
  - In a geo-replication group, nothing is promoted. Clients must switch to another region by themselves, so set `reroute`.
  - Regions merge conflicting writes. There is no bound on their lag, so set `lag` to what you measure.
remote: none
leader: "$(number($other_region) ? one : none)"
fencing: "$(number($other_region) ? quorum : none)"
ack: "$(number($other_region) ? leader : 1)"
offers:
  source: "Microsoft Learn, Configure active geo-replication for Azure Managed Redis instances"
  see: the Azure Managed Redis documentation
