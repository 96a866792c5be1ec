faultline: 1
title: Elasticsearch and OpenSearch

about: |
  Elasticsearch in two zones with a voting-only node in a third, and OpenSearch in three zones.

  What it teaches: two zones hold every shard twice and still need a third place for a vote, or the zone with two of
  three masters is not expendable. Writes are acknowledged by every copy in sync, so one zone may go without loss;
  'index.number_of_replicas: 1' means the next node is an outage. The difference between the two without masters:
  Elasticsearch stops writing by default, OpenSearch goes on until a copy is lost.

levels: [region, zone, node]

topology:
  us-central1:
    us-central1-a: [es-a1, es-a2, m-a1, os-a1, cm-a1]
    us-central1-b: [es-b1, es-b2, m-b1, os-b1, cm-b1]
    us-central1-c: [vote-c1, os-c1, cm-c1]

services:
  masters:
    system: elasticsearch-masters
    survive: [zone, node]
    spread: {zone: 1}
    replicas: [m-a1, m-b1, {at: vote-c1, role: witness}]

  logs:                            # one primary, one replica, awareness on zone
    system: elasticsearch
    needs: {masters: read-only}
    spread: {zone: 1}
    survive: [zone, node]
    rpo: 0s
    groups:
      logs-0: [es-a1, es-b2]
      logs-1: [es-b1, es-a2]
      logs-2: [es-a2, es-b1]

  cluster-managers:
    system: opensearch-managers
    survive: [zone, node]
    spread: {zone: 1}
    replicas: [cm-a1, cm-b1, cm-c1]

  search:                          # one primary, two replicas
    system: opensearch
    needs: {cluster-managers: freeze}
    spread: {zone: 1}
    survive: [zone, 2 node]
    groups:
      search-0: [os-a1, os-b1, os-c1]
      search-1: [os-b1, os-c1, os-a1]

scenarios:
  masters-lost: [kill m-a1 vote-c1, kill es-a1, heal]
  managers-lost: [kill cm-a1 cm-b1, kill os-a1, heal]
  zone-drained: [drain us-central1-a, heal us-central1-a]
  zone-killed: [kill us-central1-a, heal us-central1-a]
