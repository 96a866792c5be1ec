# docs/dev/importers.md describes the keys.
title: Elasticsearch
tools: "_cat/ _cluster/"
filters: "*_cat/shards/[!?]*|*_list/shards/[!?]*|*_cluster/state/*/[!?]*|*routing_table.indices.[!*]*"
not_filters: "*/_all|*/_all[?]*|*/[*]|*/[*][?]*"
may_be_partial: "nodeattrs attribute-lines allocation allocation-lines"
about: shards from _cluster/state or _cat/shards, attributes of nodes; also OpenSearch
system: elasticsearch
service: shards
locations: "'_cat/nodeattrs?format=json' has the attributes of nodes"
masters: elasticsearch-masters
opensearch: opensearch
managers: opensearch-managers
per: index
up: "started|relocating|initializing"
states: "curl -s 'http://HOST:9200/_cat/nodes?format=json&full_id=true&h=id,ip,name,node.role,master,cluster_manager'"
agreed_states: "yes"
idle_members: "yes"
cluster_id: cluster_uuid
shapes:
  state: _cluster/state
  shards: _cat/shards
  lines: _cat/shards
  page: _list/shards
  nodeattrs: _cat/nodeattrs
  attribute-lines: _cat/nodeattrs
  nodes: _cat/nodes
  node-lines: _cat/nodes
  allocation: _cat/allocation
  allocation-lines: _cat/allocation
without:
  allocation: _cat/shards
  allocation-lines: _cat/shards
again:
  shards: "curl -s 'http://HOST:9200/_cat/shards?format=json'"
  lines: "curl -s 'http://HOST:9200/_cat/shards?format=json'"
  attribute-lines: "curl -s 'http://HOST:9200/_cat/nodeattrs?format=json'"
  node-lines: "curl -s 'http://HOST:9200/_cat/nodes?format=json&full_id=true&h=id,ip,name,node.role,master,cluster_manager'"
  allocation-lines: "curl -s 'http://HOST:9200/_cat/allocation?format=json&bytes=b'"
refused:
  health: "this output does not list the nodes of each shard: run curl -s 'http://HOST:9200/_cat/shards?format=json'"
  unread: "faultline can't read lists of segments or recoveries: run curl -s 'http://HOST:9200/_cat/shards?format=json'"
  other-lines: "this output does not list the nodes of each shard: run curl -s 'http://HOST:9200/_cat/shards?format=json'"
  other-lists: "this output does not list the nodes of each shard: run curl -s 'http://HOST:9200/_cat/shards?format=json'"
relatives: "opensearch elastic es"
timeout: 10
ask:
  elasticsearch: |
    curl -sS 'http://HOST:9200/?pretty' > state-HOST.txt
member:
  each: optional
  name: name
  cluster: cluster_uuid
  no_cluster: _na_
  ready: cluster_uuid
verifies:
  members: each named host, with GET / (naming them is optional)
trusts: the master has noticed every failed node
how: |
  curl -sS 'http://HOST:9200/_cluster/state?local=true&filter_path=master_node,nodes,routing_table,metadata.cluster_coordination' > state.json
  faultline import state.json -o cluster.yaml

  Or, if the state is too large:
    curl -s 'http://HOST:9200/_cat/shards?format=json' > shards.json
    curl -s 'http://HOST:9200/_cat/nodeattrs?format=json' > attributes.json
    curl -s 'http://HOST:9200/_cat/nodes?format=json&full_id=true&h=id,ip,name,node.role,master,cluster_manager' > nodes.json
    faultline import shards.json attributes.json nodes.json -o cluster.yaml
  nodes.json adds the masters. If an attribute has another name than the level: --level az=zone_id
  The _cat/shards, _cat/nodes and _cat/nodeattrs tables also work, with any columns. Optional:
    curl -s 'http://HOST:9200/_cat/allocation?format=json&bytes=b' > disks.json    how full the disks are

  Not imported: in-sync replicas, 'wait_for_active_shards', tiers, and new allocations.
