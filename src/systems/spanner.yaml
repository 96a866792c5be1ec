about: a split of a SQL database, Paxos with witnesses
source: "Google Cloud, Spanner replication and region types, 2026; Corbett et al., Spanner, OSDI 2012 (leader leases of 10 s)"
names: [cloud-spanner]
replica_system: regional-service # for a region instead of its zones
replica_level: region
keywords: [regional, managed]
notes:
  - A regional instance has three read-write replicas in three zones. A multi-region instance has two in each of two regions and a witness in a third.
  - A witness (role `witness`) votes and stores the log, but has no full copy of the data and never leads.
  - Read-only replicas are `learner`s. They serve stale reads in any region, but do not help writes.
  - If the default leader region fails, the other region gets the leaders. All writes then go there.
  - "Strong reads need the leader and stop without a majority. Stale reads, which clients must request, continue. To model them, set `stale: serve`."
role_names: {read-write: voter, read-only: learner, arbiter: witness, tiebreaker: witness}
write: majority
read: majority
read_from: one                    # the leader, by its lease
detect: 10s
elect: 1s               # not published
offers:
  source: "Google Cloud, Spanner, moving an instance"
  see: the Spanner documentation
