about: two synchronous sites and a tiebreaker
source: "a pattern, not a product; Ceph stretch mode and vSAN stretched clusters require the vote in a third place"
names: [vsan-stretched, vsan-stretched-cluster, metrocluster, activecluster]
keywords: [vsan, vsan-stretched]
params:
  site:                 # the level of the sites: the first of these with replicas in two domains
    default: az
    above: [az, dc, region]
    sites: 2
  patience: 30s         # time until writes no longer wait for a failed site: set your own
notes:
  - Place a `witness` or an `arbiter` in a third location. Without one, the loss of the larger site stops everything.
  - While both sites are up, each write is on both sites. Either site can be destroyed without data loss.
  - If one site fails, the other continues alone, and writes are on one site only until both are up again. The shard then runs in fallback mode.
  - Every write includes the round-trip time between the sites.
role_names: {witness: arbiter, tiebreaker: arbiter, mediator: arbiter}
write: majority
read: majority
ack: majority and any in 2 $site
detect: 10s
elect: 5s
fallback: {after: $patience, ack: any}
offers:
  source: "a pattern, not a product"
  tiebreaker: arbiter
