about: OpenSearch managers with a dynamic voting configuration
source: "opensearch-project/OpenSearch CoordinationState and Reconfigurator (cluster.auto_shrink_voting_configuration), documentation-website 2.x; read 2026-11"
purpose: control
like: elasticsearch-masters
# Voters: the cluster-manager-eligible nodes. Shards need them with 'freeze'.
notes:
  - OpenSearch is a fork of Elasticsearch. It has the same voting configuration, with the same minimum of three nodes. See elasticsearch-masters.
  - Without managers, reads and writes of documents continue until a copy fails. Clients may not notice the outage.
  - A new cluster forms only if cluster.initial_cluster_manager_nodes is set for its first start. Managers that have all lost their disks need it again. Until then, they log that they have "not previously joined a bootstrapped cluster".
  - To remove a zone in a planned way, decommission its awareness attribute. This removes its managers from the configuration first.
role_names: {witness: voter, arbiter: voter, tiebreaker: voter}
recovery: {}            # the base system's procedures are for another product
offers:
  source: "OpenSearch documentation, node.roles"
  see: the OpenSearch documentation
