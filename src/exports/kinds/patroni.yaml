# docs/dev/importers.md describes the keys.
title: Patroni
tools: "patronictl"
about: the members of PostgreSQL clusters, and which standbys are synchronous
system: postgres-patroni
in_step: postgres-patroni-sync
strict: postgres-patroni-strict
rules_out:
  postgres-patroni: postgres-patroni-sync postgres-patroni-strict postgres-patroni-quorum postgres-sync
  postgres-patroni-sync: postgres-patroni primary-standby master-slave
  postgres-patroni-strict: postgres-patroni primary-standby master-slave
service: postgres
stores:
  etcd: read-only
  consul: read-only
  zookeeper: read-only
up: "running|streaming|in archive recovery|starting|stopping|restarting|creating replica|initializing new cluster|running custom bootstrap script|starting after custom bootstrap"
down: "stopped|crashed|failed|start failed|restart failed|stop failed|initdb failed|custom bootstrap failed"
states: patronictl list -f json
shapes:
  list: patronictl list
  table: patronictl list
  cluster: GET /cluster
again:
  table: patronictl list -f json
refused:
  member: "this is one member of the cluster: run patronictl list -f json"
drops: "yes"
relatives: "spilo"
instead:
  patroni.json: patronictl list -f json
tool: patronictl
address:
  etcdctl: "--endpoints=HOST:2379"
variable: ETCDCTL_ENDPOINTS
optional:
  members.json: "yes"
  status.json: "yes"
how: |
  curl -sS http://HOST:8008/cluster > patroni.json
  etcdctl member list -w json > members.json
  etcdctl endpoint status --cluster -w json > status.json 2>&1
  faultline import patroni.json members.json status.json -o cluster.yaml

  HOST is any member. 'patronictl list -f json' prints the same, but nothing without a configuration: add '-c FILE', such
  as /etc/patroni/config.yml.
  The leader is elected in a consensus store, here etcd. The import adds it with 'needs: {etcd: read-only}'. For others,
  see 'faultline import --how consul' and 'faultline import --how zookeeper'.
  A member that failed disappears from Patroni's output after the 'ttl' (default: 30 s), so check that all are listed.
  The tables of 'patronictl list' and 'patronictl topology' also work.

  Not imported: members that failed longer ago than the 'ttl'.
