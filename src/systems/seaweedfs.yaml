about: a volume; writes must reach all replicas
source: "SeaweedFS wiki, replication, failover of master servers, and weed/topology/store_replicate.go, 3.8x; read 2026-11"
late_params: [placement]
kubernetes:
  needs: copies
# List the volume servers and set `replication`, or define a shard for each volume, with its copies as voters.
# The masters are a separate raft service, needed with 'read-only'.
params:
  fsync:                          # -fsync of the bucket or the write request
    default: false
    choices: {false: 30s, true: 0s} # otherwise the kernel writes it back within 30 s
  placement: all                  # the three digits of the replication, which also sets the number of copies
aliases:
  replication: {replication_factor: $(1 + $value / 100 + $value / 10 - $value / 100 * 10 + $value - $value / 10 * 10), placement: $value}
  defaultReplication: {replication_factor: $(1 + $value / 100 + $value / 10 - $value / 100 * 10 + $value - $value / 10 * 10), placement: $value}
notes:
  - "If a copy of a volume is lost, that volume becomes read-only. New files are written to other volumes, once the master has given up the server. If each volume is a shard, need the store with `of: any`."
  - After a failure, at least one volume must still have all its copies. With replication 001 on two servers, every volume uses both servers, so one failure makes all volumes read-only.
  - Replication xyz means x copies in other datacenters, y in other racks and z on other servers of the same rack. The placement is determined when the volume is created. Only volume.fix.replication checks it later.
  - Lost copies are not replaced automatically. Run volume.fix.replication from a cron job or the master's maintenance scripts.
  - Erasure-coded volumes (10 + 4) are read-only. To model them, set write any and rebuild 10.
  - The filer keeps its metadata in a separate database. Add that database to the `needs` of the filer with `down`.
assumes:
  - {text: "a copy on each of the $(replicas) machines; SeaweedFS usually keeps 2 (replication_factor)", copies: 2}
  - text: a majority of masters
    service: masters
    system: raft
    mode: read-only
    members: 3
role_names: {master: none, filer: none, volume: voter}
write: all
read: 1
leader: none
flush: $fsync
copies_apart: $placement
new_writes: elsewhere
detect: 90s                       # until the master assigns no more writes to a silent server
coordinator: both                 # a volume server that starts waits for a master, and volume.fix.replication asks one
repair: none
offers:
  source: "seaweedfs/seaweedfs README, the help of volume.move and volume.configure.replication, and topology.ReplicatedWrite"
  see: the SeaweedFS documentation
  changes:
    - set: {replication: "001"}
      against: [loss, outage]
      how: volume.configure.replication, then volume.fix.replication
      cost: writes wait for a second server
    - set: {replication: "010"}
      against: [loss, outage]
      how: volume.configure.replication, then volume.fix.replication
      cost: writes wait for a second rack
    - set: {replication: "100"}
      against: [loss, outage]
      how: volume.configure.replication, then volume.fix.replication
      cost: writes wait for a second datacenter
    - set: {fsync: true}
      against: [loss]
      how: write with fsync=true
      cost: writes wait for the disk, but only on the first server
