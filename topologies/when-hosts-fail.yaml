faultline: 1
title: A Ceph pool on five hosts, 60 % full
about: >-
  Ceph replaces the replicas of a failed host after ten minutes. The disks have room for that once. After a second
  failure, some placement groups stay a replica short.
levels: [host]
topology: [h1, h2, h3, h4, h5]
domains:
  host: {capacity: 20TB}
services:
  vms:
    system: ceph
    size: 400GB
    anti_affinity: [host]
    survive: [host, host then repair then host]
    shards: {generate: {count: 50, replicas: 3, spread: [host], method: round-robin}}
scenarios:
  one-after-the-other:
    - {do: kill h1, say: "Every shard with a replica on h1 has only two left."}
    - {do: repair, say: "Ceph has copied them to the other hosts, which are fuller now."}
    - {do: kill h2, say: "The next failure does no more harm than the first one."}
    - {do: repair, say: "This time, the disks have no room for all of the replicas."}

# faultline:ignore-file FL420, FL430 -- the monitors are on other machines
