about: two synchronous sites and a tiebreaker
source: "a pattern, not a product; Ceph stretch mode and vSAN stretched clusters require the vote in a third place"
names: [vsan-stretched, vsan-stretched-cluster, metrocluster, activecluster]
keywords: [vsan, vsan-stretched]
params:
  site:                 # the level of the sites: the first of these with data in two domains, or else the widest such level
    default: az
    above: [az, dc, region]
    sites: 2
  patience: 30s         # time until writes no longer wait for a failed site: set your own
notes:
  - Place a `witness` or an `arbiter` in a third location. Without one, the loss of either site stops everything.
  - It needs both sites, or one site and the witness, whatever their sizes. If only some hosts of a site fail, equal sites need a majority of all votes. For unequal ones, the result is in doubt where that count and the count of sites disagree.
  - While both sites are up, each write is on both sites. Either site can be destroyed without data loss.
  - If one site fails, the other continues alone, and writes are on one site only until both are up again. The shard then runs in fallback mode.
  - Every write includes the round-trip time between the sites.
role_names: {witness: arbiter, tiebreaker: arbiter, mediator: arbiter}
write: majority
read: majority
stretched_over: $site
ack: "$(voters > 1 and voters < majority ? any : majority) and any in 2 $site" # several witnesses can outnumber the copies
detect: 10s
elect: 5s
fallback: {after: $patience, ack: any}
offers:
  source: "a pattern, not a product"
  tiebreaker: arbiter
