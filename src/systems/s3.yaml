about: a bucket kept in three availability zones
source: "Amazon S3 User Guide, data durability and resilience; S3 strong consistency, 2020-12; read 2026-11"
names: [gcs, cloud-storage]
# Voters: one in each of three availability zones. How the zones store an object is not published. Two of three
# models the documented guarantee, which is to survive the loss of a zone.
replica_system: regional-service # for a region instead of its zones
replica_level: region
keywords: [regional, managed, bucket, object-storage, gcs, blob, azure-blob, blob-storage]
notes:
  - "With a region in `replicas`, also list its unused zones, such as `us-east-1b: {}`. If the file has only one zone of it, the service fails with that zone."
  - S3 is designed to survive the loss of one availability zone. Two of three voters model this guarantee, not the implementation.
  - If the region fails, the bucket is unavailable. For copies in other regions, use s3-crr or your own replication.
  - One Zone classes and directory buckets (Express One Zone) use a single zone. List them as one replica.
  - The durability of eleven nines covers hardware failures. It does not cover deletions, lifecycle rules or lost keys. Use versioning and a copy in a second account.
late_params: [other_region]
params:
  other_region:         # the level of regions, if the replicas are in several
    default: 0
    above: [region]
    sites: 2
assumes:
  - text: every write reaches the other region at once
    with: {other_region: "!0"}
    unless: [ack]
    else: {ack: 1}
    effect: it is copied there later, as in S3 and Cloud Storage
    instead: "write 'ack: 1' and 'lag', or s3-crr if a person fails over; if it is synchronous, 'ack: insync'"
write: "$(voters < 3 ? 1 : majority)" # of two listed zones, each can fail; there are others
read: "$(voters < 3 ? 1 : majority)"
ack: "$(voters < 3 ? insync : majority)"
switches: site                    # a person sends the clients to the other bucket
leader: none
offers:
  source: "Amazon S3 User Guide, replicating objects"
  move: never
  add: never
  variants:
    - for: [gcs, cloud-storage]
      how:
        system: replicate the bucket to another region, with its existing objects
  changes:
    - set: {system: s3-crr}
      against: [outage, loss, pause]
      how: add a replication rule, and copy old objects with Batch Replication
      cost: a person fails over, and the last writes are lost
