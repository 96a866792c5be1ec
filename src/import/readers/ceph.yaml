# docs/dev/importers.md describes the keys.
title: Ceph
tools: "ceph crushtool rados"
filters: "ls-by-* *|pg ls [a-z0-9]*|tree-from *|tree up|tree down|tree in|tree out"
may_be_partial: "df df-text"
about: placement groups, pools with their rules, the tree of OSDs, monitors
system: ceph
erasure: ceph-ec
stretch: ceph-stretch
rules_out:
  ceph-ec: ceph ceph-stretch
  ceph-stretch: ceph
monitors: consensus
machine: osd
numbered: "osd.{}"
up: "up|1"
down: "down|destroyed|dne|0"
states: ceph osd tree -f json
fields:
  dump: size min_size
  pgs: state acting
requires:
  groups:
    with: tree dump pools
    shapes: pgs
    text: no output has the placement groups
    run: ceph pg dump pgs_brief -f json
agreed_states: "yes"
idle_members: "yes"
cluster_id: fsid
shapes:
  tree: ceph osd tree
  df: ceph osd df
  df-text: ceph osd df
  dump: ceph osd dump
  pools: ceph osd pool ls detail
  pgs: ceph pg dump
  crush: ceph osd crush dump
  crushmap: crushtool -d
  monitors: ceph mon dump
refused:
  tree-text: "this is text for people: run 'ceph osd tree -f json'"
  pgs-text: "this is text for people: run 'ceph pg dump -f json'"
  dump-text: "this is text for people: run 'ceph osd dump -f json'"
  rules: "these are rules without the tree of buckets: run 'ceph osd crush dump -f json'"
  status: "this has no locations: run 'ceph osd tree -f json', 'ceph osd dump -f json' and 'ceph pg dump -f json'"
without:
  dump: ceph osd tree -f json
  pools: ceph osd tree -f json
relatives: "rook"
address:
  ceph: "--mon-host=HOST"
optional:
  monitors.json: "yes"
options: "-m --mon-host, -f --format"
cluster_options: "-c --conf --cluster -m --mon-host --id -n --name -k --keyring"
timeout: 10
trusts: the monitors have noticed every failed OSD
how: |
  ceph osd tree -f json > tree.json
  ceph osd dump -f json > dump.json
  ceph pg dump pgs_brief -f json > pgs.json
  ceph mon dump -f json > monitors.json
  faultline import tree.json dump.json pgs.json monitors.json -o cluster.yaml

  monitors.json adds the monitors, and which are in the quorum. Each counts as on the host with its name.
  dump.json adds the pools' names and sizes, and with these the replicas on failed OSDs. Without it, use
    ceph osd pool ls detail -f json > pools.json
  Optional:
    ceph osd crush dump -f json > crush.json     the rules of pools, as 'spread'
    ceph pg dump pgs -f json > pgs.json          which OSDs of a degraded group lack objects
    ceph osd df -f json > disks.json             how full the OSDs are

  Not imported: device classes, weights, moves in progress, cache tiers, dependencies of CephFS and the gateways,
  and which failed OSD had which replica.
