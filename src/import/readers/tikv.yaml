# docs/dev/importers.md describes the keys.
title: TiKV
tools: "pd-ctl tiup"
filters: "region [0-9a-z]*|store [0-9]*|--state*|*/regions/[a-z]*"
not_filters: "region scan|* 2>*"
about: stores with their labels, regions with their peers, and the members of PD
system: tikv
placement: pd
service: regions
machine: store
numbered: "store-{}"
up: up|offline|preparing|serving|removing|true
down: down|disconnected|false
states: pd-ctl store
full_lists: members health
requires:
  regions:
    shapes: regions
    with: stores store region
    text: no output has all regions
    run: pd-ctl region
agreed_states: "yes"
idle_members: "yes"
cluster_id: cluster_id
shapes:
  stores: pd-ctl store
  store: pd-ctl store
  regions: pd-ctl region
  region: pd-ctl region
  members: pd-ctl member
  config: pd-ctl config show
  health: pd-ctl health
refused:
  display: "this doesn't have the labels and regions of stores: run 'pd-ctl store' and 'pd-ctl region'"
without:
  config: pd-ctl store
relatives: "tidb"
options: "-u --pd"
timeout: 10
trusts: PD has noticed every failed store and pending peer
how: |
  pd-ctl -u http://HOST:2379 store > stores.json
  pd-ctl -u http://HOST:2379 region > regions.json
  pd-ctl -u http://HOST:2379 member > members.json
  pd-ctl -u http://HOST:2379 health > health.json
  faultline import stores.json regions.json members.json health.json -o cluster.yaml

  members.json adds PD, which all regions need, and health.json which of its members are down. Optional:
    pd-ctl -u http://HOST:2379 config show > config.json the order of levels, if it is not the usual one

  Not imported: placement rules, and 'isolation-level'.
