about: the ingesters of Loki, Mimir and Tempo
source: "Grafana Mimir documentation, architecture (replication factor 3, a quorum for writes and reads) and zone-aware replication; grafana/helm-charts, tempo-distributed (a StatefulSet for each zone, joined by rollout-group); read 2026-12"
names: [loki-ingesters, mimir-ingesters, tempo-ingesters, cortex-ingesters]
late: true
kubernetes:
  images: [loki, mimir, tempo, cortex, grafana-loki, grafana-mimir, grafana-tempo, enterprise-logs, enterprise-metrics, enterprise-traces]
  needs: copies
  copies: 3
  group_label: rollout-group
  containers:
    - of: grafana-ingesters
      command: ["*-target[= ]*", "!*-target[= ]ingester[ ,]*", "!*,ingester[ ,]*", "!*-target[= ]write[ ,]*", "!*-target[= ]all[ ,]*", "!*single-binary*"]
      is: client
    - of: grafana-ingesters
      argument: ["*-target=distributor", "*-target=querier", "*-target=query-*", "*-target=read", "*-target=*-gateway", "*-target=compactor"]
      is: cache
# Voters: the ingesters that have a series, a stream or a trace. With zone awareness, there is one in each zone.
notes:
  - Ingesters hold what isn't in the object store yet. Writes, and reads of recent data, need a majority of its copies.
  - With zone awareness, any number of ingesters in one zone may be down, but none in a second zone.
  - Distributors and queriers keep no data. List them with the system stateless.
  - With ingest storage, Mimir writes to Kafka instead, and these rules don't apply.
assumes:
  - {text: "a copy on each of the $(replicas) machines; ingesters usually keep 3 (replication_factor)", copies: 3}
write: majority
read: majority
leader: none
failover: none
repair: none
offers:
  source: "Grafana Mimir documentation, Scaling out, and -ingester.ring.replication-factor"
  see: the Grafana Loki, Mimir or Tempo documentation
  move_shard: never       # tokens place them
  changes:
    - set: {replication_factor: 3}
      against: [outage, loss]
      how: set the replication_factor of the ingesters' ring to 3
      cost: disk space for three copies
