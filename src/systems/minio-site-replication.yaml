about: whole sites that copy each other asynchronously
source: "MinIO documentation, site replication, RELEASE.2025; read 2026-11"
# Voters: the sites, with one replica in each. Each machine of a site counts as a server with one drive.
# For another layout, add a service with the system minio, and need it with `in`.
replica_system: minio
keywords: [regional]
notes:
  - According to its README, the repository minio/minio has not been maintained since 2026-02-12.
  - A write is acknowledged in its own site and replicated asynchronously, so a read in another site can miss it. If the site is lost, the writes that were not yet replicated are lost.
  - If two sites write the same object, the later version is the current one. Site replication enables versioning, so the other version is kept.
  - Users and policies are replicated in the same way, so recent changes in a lost site may be lost.
  - Objects are replicated individually, and the scanner retries failed ones. After a long outage, this can take days.
  - All sites except the first must be empty when they join.
write: 1
read: 1
leader: none
fencing: none                     # sites don't wait for each other
stale: serve
lag: 1m                           # no upper bound, see mc admin replicate status; assumed
returns_without: writes           # until the other sites have sent their backlog
return_command: wait until mc admin replicate status ALIAS shows no pending objects
reroute: 60s                      # the load balancer or DNS in front of the sites
offers:
  source: "MinIO documentation, mc admin replicate add and remove"
  see: the MinIO documentation
