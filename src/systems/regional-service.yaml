about: a managed service, kept in the zones of a region
source: "a pattern, not a product: providers promise to survive the loss of one availability zone"
names: [sqs, sns, kinesis, eventbridge, secrets-manager, kms, ecr, pubsub, service-bus, event-hubs, key-vault,
  firestore, bigquery, cloud-tasks, ses, step-functions, cognito, athena, firehose, cloudwatch, parameter-store,
  keyspaces, datastore, secret-manager, artifact-registry, cloud-scheduler, event-grid, acr, container-registry]
replica_system: regional-service # for a region instead of its zones
replica_level: region
keywords: [managed, efs, filestore, dynamodb, dynamo]
notes:
  - "With a region in `replicas`, also list its unused zones, such as `us-east-1b: {}`. If the file has only one zone of it, the service fails with that zone."
  - List one voter in each availability zone. Most providers don't publish how zones share the data. The majority models the documented guarantee, not the implementation.
  - The control plane may fail separately from the data plane. In this case, only configuration changes stop.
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
switches: site                    # a person sends the clients to the other region
leader: none
offers:
  source: "a pattern, not a product: the provider chooses the zones"
  move: never
  add: never
  changes:
    - set: {system: dynamodb-mrec}
      against: [outage, loss, pause]
      how: make it a global table, with a replica in another region
      cost: of concurrent writes, the last one wins
      for: [dynamodb, dynamo]
    - set: {system: s3-crr}
      against: [outage, loss, pause]
      how: replicate it to another region
      cost: a person fails over, and the last writes are lost
      for: [efs, azure-files, azure-blob, azure-blob-storage, blob-storage, azure-storage, storage-account]
