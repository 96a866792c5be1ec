# Rack and zone awareness: what makes a product follow an anti-affinity rule when it chooses the machines for its copies.
#   systems     built-in systems, and those that are like them
#   spreads_if  the configuration that it needs, after "copies are spread if". LEVEL stands for the level of the rule
#   by_default  the levels over which it spreads copies without any setting
#   label       the setting in which each replica names its own rack. If all do, its value is the levels that these names follow
#   settings    those that confirm a spread, or contradict one:
#     keys        the setting, and its other names
#     is          patterns for its value, or "" for an empty one
#     example     the value that advice proposes (default: the name of the level)
#     confirms    it spreads copies over this level. `$value` is each level that the value lists
#     confirms_first  the same for the first of these levels that the topology has
#     above       it still keeps copies apart at this level, but not at wider ones. `$value` is the widest level that the value lists
#     attributes  the value lists attributes of nodes, and these usual ones stand for a level. Without it, the value is a rack's name
#     assumes     for a switch: what else must be set on each node. A result that rests on it says so
#     how         what to know before changing a value that contradicts a spread
#     together    how many copies it then puts into one domain (default: all)
- systems: [kafka]
  source: "apache/kafka, the description of broker.rack; read 2026-12"
  spreads_if: broker.rack named each broker's LEVEL when the topics were created
  label: broker.rack
  settings: &kafka
    - {keys: [broker.rack], is: "", above: node}
    - {keys: [broker.rack], is: "null", above: node}
    - {keys: [broker.rack], is: "?*", confirms: $value, above: $value}
    - keys: [rack.topologyKey] # Strimzi sets broker.rack from this label of the nodes
      is: "?*"
      confirms: $value
      above: $value
      attributes: {topology.kubernetes.io/zone: az, failure-domain.beta.kubernetes.io/zone: az, topology.kubernetes.io/region: region,
        kubernetes.io/hostname: node}
- systems: [kafka-msk]
  source: "the sources in kafka-msk.yaml"
  spreads_if: broker.rack named each broker's LEVEL when the topics were created
  by_default: [az]
  label: broker.rack
  settings: *kafka
- systems: [redpanda]
  source: "redpanda-data/redpanda, the descriptions of rack and enable_rack_awareness; read 2026-12"
  spreads_if: enable_rack_awareness is true, and each broker's rack setting names its LEVEL
  settings:
    - {keys: [enable_rack_awareness], is: "true", example: "true", confirms_first: [az, rack], assumes: "each broker's rack setting matches the topology"}
    - {keys: [enable_rack_awareness], is: "false", above: node}
- systems: [elasticsearch, opensearch]
  source: "Elasticsearch reference, Enabling shard allocation awareness; read 2026-12"
  spreads_if: cluster.routing.allocation.awareness.attributes names a node attribute with the LEVEL
  settings:
    - {keys: [cluster.routing.allocation.awareness.attributes], is: "", above: node}
    - {keys: [cluster.routing.allocation.awareness.attributes], is: "null k8s_node_name", above: node}
    - keys: [cluster.routing.allocation.awareness.attributes]
      is: "?*"
      confirms: $value
      above: $value
      attributes: &attributes # discovery-ec2 sets aws_availability_zone
        {aws_availability_zone: az, az_id: az, az_name: az, zone_id: az, zone_name: az, rack_id: rack, rack_name: rack,
         dc_id: dc, dc_name: dc, datacenter_id: dc, site_id: dc, region_id: region, host_id: node, host_name: node,
         topology.kubernetes.io/zone: az, failure-domain.beta.kubernetes.io/zone: az, topology.kubernetes.io/region: region,
         kubernetes.io/hostname: node}
    - {keys: [zone_awareness_enabled], is: "true", confirms: az, above: az} # Amazon OpenSearch Service
    - &zone-unaware {keys: [zone_awareness_enabled], is: "false", above: node}
- systems: [cassandra]
  source: "apache/cassandra cassandra.yaml (endpoint_snitch) and GoogleCloudSnitch.java, and the sources in settings.yaml"
  spreads_if: keyspaces use NetworkTopologyStrategy, and the snitch knows each node's LEVEL
  settings:
    - {keys: [class], is: "*SimpleStrategy", above: node}
    - {keys: [endpoint_snitch], is: "*SimpleSnitch", above: node, # DataStax, Switching snitches
       how: 'on a ring with data, new racks misplace the replicas, so add a new datacenter, as in DataStax''s "Switching snitches"'}
    - {keys: [endpoint_snitch], is: "*Ec2Snitch *Ec2MultiRegionSnitch *GoogleCloudSnitch", confirms_first: [az, rack]}
    - {keys: [endpoint_snitch], is: "*PropertyFileSnitch", confirms_first: [rack, az], # as shipped, every node is in rack1
       example: GossipingPropertyFileSnitch, assumes: "each node's rack in the snitch's file matches the topology"}
- systems: [ceph, ceph-ec, ceph-stretch]
  source: "ceph/ceph, the description of osd_crush_chooseleaf_type (0 is osd, 1 is host), and the types in default CRUSH maps; read 2026-12"
  spreads_if: the failure domain of the pool's CRUSH rule is the LEVEL
  by_default: [node]
  settings:
    - {keys: &crush [failureDomain, crush-failure-domain], is: osd, above: disk} # Rook's pools, and erasure code profiles
    - {keys: *crush, is: "?*", confirms: $value, above: $value}
    - {keys: [osd_crush_chooseleaf_type], is: "0", above: disk}
    - {keys: [osd_crush_chooseleaf_type], is: "1", confirms: node, above: node}
    - {keys: [osd_crush_chooseleaf_type], is: "3", confirms: rack, above: rack}
    - {keys: [osd_crush_chooseleaf_type], is: "7", confirms: room, above: room}
    - {keys: [osd_crush_chooseleaf_type], is: "8", confirms: datacenter, above: datacenter}
    - {keys: [osd_crush_chooseleaf_type], is: "9", confirms: zone, above: zone}
- systems: [hdfs, hdfs-ec]
  source: "the sources in hdfs.yaml, and public examples of core-site.xml; read 2026-12"
  spreads_if: net.topology.script.file.name maps each node to its LEVEL, and the policy is BlockPlacementPolicyRackFaultTolerant
  by_default: [node]
  settings:
    - {keys: [copies_apart], is: two, above: node, together: 2}
- systems: [cockroachdb]
  source: "the sources in cockroachdb.yaml"
  spreads_if: each node's --locality has its LEVEL
  settings:
    - {keys: [locality, --locality], is: "?*", confirms: $value, above: $value, attributes: *attributes}
- systems: [yugabytedb]
  source: "the sources in yugabytedb.yaml"
  spreads_if: the placement from yb-admin modify_placement_info lists each LEVEL
- systems: [tikv]
  source: "tikv/pd, the comment on isolation-level; read 2026-12"
  spreads_if: PD's location-labels and isolation-level name the label with each store's LEVEL
  settings:
    - {keys: [location-labels, replication.location-labels], is: "?*", confirms: $value, above: $value, attributes: *attributes}
- systems: [nats-jetstream]
  source: "NATS documentation, stream placement with unique_tag; read 2026-12"
  spreads_if: JetStream's unique_tag names the server tag with the LEVEL
  settings:
    - {keys: [unique_tag, jetstream.unique_tag], is: "?*", confirms: $value, above: $value, attributes: *attributes}
- systems: [grafana-ingesters]
  source: "Grafana Mimir documentation, zone-aware replication; read 2026-12"
  spreads_if: the ring has zone-awareness-enabled, and each ingester is configured with its LEVEL
  settings:
    - {keys: [zone_awareness_enabled], is: "true", example: "true", confirms: az, above: az, assumes: "each ingester's zone setting matches the topology"}
    - *zone-unaware
- systems: [longhorn]
  source: "Longhorn's settings, its scheduling policy (a new zone comes first) and its test of hard zone anti-affinity; read 2026-12"
  spreads_if: replica-zone-soft-anti-affinity is false, and topology.kubernetes.io/zone has each node's LEVEL
  by_default: [az, node]
- systems: [garage]
  source: "Garage's layout command, as public setup scripts use it; read 2026-12"
  spreads_if: each node got its LEVEL with garage layout assign -z
  by_default: [az] # each node of a layout has a zone
- systems: [pulsar]
  source: "apache/pulsar broker.conf; read 2026-12"
  spreads_if: each bookie is labeled with its LEVEL, and bookkeeperClientEnforceMinNumRacksPerWriteQuorum is true
- systems: [seaweedfs]
  source: "the sources in seaweedfs.yaml"
  spreads_if: the digits of its replication ask for another LEVEL for each copy
  settings:
    - {keys: &replication [replication, defaultReplication], is: "00?", above: node}
    - {keys: *replication, is: "0??", above: rack}
    - {keys: *replication, is: "??[1-9]", above: node, together: 2}
    - {keys: *replication, is: "?[1-9]?", above: rack, together: 2}
