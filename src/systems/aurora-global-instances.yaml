about: an Aurora writer and its readers, in several regions
source: "Amazon Aurora User Guide, High availability for Aurora, and Using Aurora Global Database, 2025: a failover in the region usually takes less than 60 s, and one to another region a few minutes; the lag is typically under 1 s"
late: true
# Voters: the instances in the primary region. Those in other regions are standbys.
zones: 2
keywords: [regional, managed]
notes:
  - "`aurora` and `aurora-global` choose this system for instances in several regions."
  - One instance is enough, but it needs the volume of its region, which needs two of three zones. Three whole zones in `replicas` stand for that volume. For other lists of three or more instances in the primary region, it is added as a service such as `db (volume)`. With fewer, the failure of other zones isn't seen.
  - Inside the primary region, a reader becomes the writer by itself, and no writes are lost.
  - A person fails over to another region. That loses the writes within the lag.
  - Without a reader in the primary region, only the way to the other region is modeled. Aurora can also create a new writer on the same volume, which loses nothing.
  - A region in `replicas` stands for a writer and a reader in any two of its zones.
assumes:
  - {text: clients reconnect after a failover, of: clients}
role_names: {reader: usual, secondary: standby}
remote: {outside: region, role: standby}
write: "$(voters < 3 ? 1 : majority)" # of whole zones; 1 if the volume is added
read: "$(voters < 3 ? 1 : majority)"
replicas_are: instances
ack: insync             # the instances of a region share its volume
detect: 30s
detect_member: 0s       # the writer doesn't wait for readers
elect: 25s
reroute: 5s             # TTL of the cluster endpoint
handover: announced
failover: manual        # to another region
fencing: operator       # the old region may still accept writes
lag: 1s
promote: 5m             # "a few minutes"
relay: region
recovery:
  - for: [neptune, docdb]
    force: never
  - source: "Amazon RDS API Reference, FailoverGlobalCluster"
    force: never
offers:
  source: "Amazon Aurora User Guide, High availability for Amazon Aurora"
  see: the Amazon Aurora User Guide
  most_voters: 16
  within: region
