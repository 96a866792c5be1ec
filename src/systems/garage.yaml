about: a leaderless quorum of each partition's replicas
source: "deuxfleurs-org/garage doc/book/reference-manual/configuration.md, operations/layout.md and src/net/peering.rs, 1.x; read 2026-11"
kubernetes:
  needs: copies
# Voters: the nodes that hold a partition, replication_factor of them.
params:
  write_mode:                     # consistency_mode of garage.toml, for writes
    default: consistent
    choices: {consistent: majority, degraded: majority, dangerous: 1}
  read_mode:                      # consistency_mode of garage.toml, for reads
    default: consistent
    choices: {consistent: majority, degraded: 1, dangerous: 1}
  data_fsync:                     # of garage.toml, off by default: is a block on disk when it is acknowledged?
    default: false
    choices: {false: 30s, true: 0s} # otherwise the kernel writes it back within 30 s
aliases:
  consistency_mode: {write_mode: $value, read_mode: $value}
notes:
  - "With replication_factor 2, reads need one copy (set `read: 1`) and writes need both. The loss of either node stops writes."
  - zone_redundancy 'maximum' uses as many zones as possible. With two zones, one of them holds two of three copies, which is the quorum.
  - In the mode consistent, read and write quorums overlap (R + W > N). In degraded mode, reads may be stale. In dangerous mode, one node acknowledges writes.
  - data_fsync and metadata_fsync are off by default, because Garage relies on copies in other zones. If all copies lose power at once, recent writes are lost.
  - The layout determines the nodes of a partition. A failed node is replaced only after an operator applies a new layout.
assumes:
  - {text: "a copy on each of the $(replicas) machines; Garage usually keeps 3 (replication_factor)", copies: 3}
write: $write_mode
read: $read_mode
leader: none
flush: $data_fsync
detect: 85s                       # five pings, one every 15 s, and 10 s for the last one; until then, requests can wait for a silent node
handover: none                    # also if it is isolated, or was shut down and is off
resume: 25s                       # until requests no longer wait for nodes that were silent: 2 to 22 s in the lab
repair: none
offers:
  source: "deuxfleurs-org/garage doc/book, configuration.md and layout.md"
  see: the Garage documentation
  changes:
    - set: {consistency_mode: consistent}
      against: [loss, overlap]
      how: set consistency_mode to consistent
      cost: requests wait for a majority
    - set: {data_fsync: true}
      against: [loss]
      how: set data_fsync and metadata_fsync to true
      cost: writes wait for the disk
