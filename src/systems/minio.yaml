about: an erasure set that raises parity when it must
source: "minio/minio cmd/erasure-object.go, cmd/erasure-metadata.go, internal/config/storageclass (DefaultParityBlocks), cmd/healthcheck-handler.go (write quorum of every set), RELEASE.2025; read 2026-12"
late_params: [drives, drives_in_set, parity, readers, set_size]
kubernetes:
  images: [minio]
  needs: copies
  copies: erasure-sets
  importer: minio
# Voters: the drives of one erasure set (2 to 16), each on its own node or drive; or servers, with 'drives'. Parity is the
# number of drives minus 'data'.
params:
  drives: 1                       # of each server, if the replicas are servers
  drives_in_set:                  # of each server in an erasure set: as many as sets of up to 16 allow
    default: $(max(8 * (voters * 8 <= 16 and $drives / 8 * 8 = $drives), max(7 * (voters * 7 <= 16 and $drives / 7 * 7 = $drives), max(6 * (voters * 6 <= 16 and $drives / 6 * 6 = $drives), max(5 * (voters * 5 <= 16 and $drives / 5 * 5 = $drives), max(4 * (voters * 4 <= 16 and $drives / 4 * 4 = $drives), max(3 * (voters * 3 <= 16 and $drives / 3 * 3 = $drives), max(2 * (voters * 2 <= 16 and $drives / 2 * 2 = $drives), 1))))))))
  set_size:                       # drives in an erasure set of the first pool
    default: $(voters * $drives_in_set)
  parity:                         # of all pools: 4 for sets of 8 drives or more, 3 for 6 and 7, 2 for 4 and 5, 1 for 2 and 3
    default: $(min(4, $set_size / 2))
    most: $(voters * $drives_in_set / 2) # half of a set
  data:                           # data drives in a set of the first pool
    default: $($set_size - $parity)
    least: 1
  readers:                        # replicas that a read needs: all but the parity, and at least half
    default: $((max(voters * $drives_in_set - $set_size + $data, (voters * $drives_in_set + 1) / 2) + $drives_in_set - 1) / $drives_in_set)
    least: $((max(voters * $drives_in_set - $set_size + $data, (voters * $drives_in_set + 1) / 2) + $drives_in_set - 1) / $drives_in_set)
  replication_factor: "$(voters > 16 ? 16 : voters)" # with more drives, they are divided into the largest equal sets of up to 16
  optimize:                       # MINIO_STORAGE_CLASS_OPTIMIZE: is parity raised if drives are offline?
    default: availability
    choices:
      availability: majority      # parity is raised by the number of offline drives, up to half the set
      capacity: $(max($readers, majority)) # parity is fixed: a write needs as many drives as a read, but more than half
aliases:
  MINIO_STORAGE_CLASS_STANDARD: {parity: $value, prefix: "EC:"}
  MINIO_STORAGE_CLASS_OPTIMIZE: optimize
  standard: {parity: $value, prefix: "EC:"}
notes:
  - According to its README, the repository minio/minio has not been maintained since 2026-02-12.
  - With 16 drives and EC:4, new objects can still be written with 5 to 7 drives offline, because their parity is raised. Existing objects can't be read in that state.
  - Each object is in one erasure set. The failure tolerance applies to each set. If a set fails, its share of all objects is unavailable.
  - "A server that returns doesn't get the objects that it missed, although mc admin info shows its drives as online. Run mc admin heal -r before you restart the next one. A replaced drive is filled automatically."
  - "Pools aren't independent. The first pool has all locks, so nothing can be read or written while it is down. While a later pool is down, no write works. List the sets of the first pool first, and set first_pool to their number."
  - A server that restarts serves reads as soon as every set has its read quorum. Before RELEASE.2024-06-22, it waited for the write quorum, so with exactly half of the drives, a restarted server answered nothing (cmd/server-main.go, waitForQuorum).
  - A server that goes silent stalls requests for 10 to 30 s. If only its process ends, nothing stalls.
  - "A deployment is ready only if every set has its quorum. Otherwise, the cluster health check returns 503, and a load balancer removes the whole deployment. To model this, set needs: {sets: {mode: pass, of: all}} in the service that uses it."
  - If parity equals data (EC:8 of 16), writes need data + 1 drives. EC:0 needs every drive.
  - The number of drives and nodes determines the size of the sets. For example, 48 drives on 3 nodes form sets of 12 with at most EC:6, and each node has 4 drives of every set.
  - Objects that were written while drives were offline have higher parity and survive more failures. Here, the objects with the lowest parity are checked.
  - A write is acknowledged when a quorum of drives has it. Usually all online drives have it, but this is not guaranteed.
  - Deletes need half of the drives plus one.
assumes:
  - text: replicas that are single drives
    instead: "if they are servers with 4 drives each, write 'drives: 4'"
    unless: [drives]
  - text: each server has only one drive
    else: {drives: 4}
    instead: "write the drives of each server, as in 'drives: 4'"
    unless: [drives, data, replication_factor]
  - text: parity is raised while drives are offline
    run: mc admin config get ALIAS storage_class
    setting: optimize
    expect: [availability, absent]
    other: [capacity]
    effect: with capacity, objects that are written during a failure survive fewer further ones
    source: "minio/minio internal/config/storageclass (availability)"
  - text: new objects have the default parity
    run: mc admin config get ALIAS storage_class
    setting: standard
    expect: ["EC:*", "rrs=*", absent]
    other: ["EC:1"]
    effect: with less parity, fewer drives can fail
    source: "minio/minio internal/config/storageclass (EC:4 for 8 drives or more)"
write: $optimize
read: $readers
ack: insync                       # a shard on every drive that is online
rebuild: $readers
copies_apart: sets
leader: none
detect: 25s                       # 10 to 30 s: a ping every 10 s, given up after 20 s (internal/grid/connection.go)
returns_without: writes           # cmd/mrf.go tries once, and the scanner heals 1 object in 1024 per cycle
return_command: mc admin heal -r ALIAS
shard_outage: pools               # cmd/erasure-server-pool.go (NewNSLock, getPoolInfoExistingWithOpts)
start_empty: accept
repair: none
offers:
  source: "MinIO documentation, Erasure Coding and Node Failure Recovery; minio/minio issue 10269 (no erasure coding across regions)"
  within: region-advised
  see: the MinIO documentation, "Node Failure Recovery"
  add: never
  changes:
    - set: {parity: 2}
      against: [outage, loss]
      how: set MINIO_STORAGE_CLASS_STANDARD=EC:2
      cost: less usable space; existing objects must be written again
    - set: {parity: 4}
      against: [outage, loss]
      how: set MINIO_STORAGE_CLASS_STANDARD=EC:4
      cost: less usable space; existing objects must be written again
    - set: {parity: 6}
      against: [outage, loss]
      how: set MINIO_STORAGE_CLASS_STANDARD=EC:6
      cost: less usable space; existing objects must be written again
    - set: {parity: 8}
      against: [outage, loss]
      how: set MINIO_STORAGE_CLASS_STANDARD=EC:8
      cost: less usable space; existing objects must be written again
