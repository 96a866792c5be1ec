about: k data and m parity fragments; any k rebuild the data
source: "a pattern, not a product: the timings are a starting point, so set your own"
late: true
keywords: [erasure, erasure-coding, reed-solomon, parity, fragments]
params:
  m:                    # parity fragments (default: all replicas beyond k)
    default: 0
    least: $(max($replication_factor, $k) - $k) # each fragment is data or parity
    most: $(max(voters, $k) - $k)
  k:                    # data fragments (default: all replicas but m, or but one)
    default: "$(max(voters - max($m, 1), 1))"
    least: 1
    most: voters
  replication_factor: "$($m ? min(voters, $k + $m) : voters)" # with both k and m, each object is on that many of the listed machines
notes:
  - Each replica holds one fragment. Any k of them rebuild the data, so m can fail.
  - "A write goes to all fragments that are up, and needs k of them. If your product needs more, set `write`."
assumes:
  - text: one parity fragment
    instead: "write 'k' and 'm'"
    unless: [k, m, rebuild]
  - text: a write quorum of k fragments
    instead: "set 'write' to the number of fragments that a write needs"
    unless: [write, quorum]
leader: none
write: $($k + witnesses + arbiters) # their votes are no fragments
read: $k
ack: insync
rebuild: $k
failover: none
detect: 5s
repair: none
offers:
  source: "a pattern, not a product"
  add: never
