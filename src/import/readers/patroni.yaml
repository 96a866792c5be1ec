# docs/dev/importers.md describes the keys.
title: Patroni
tools: "patronictl"
filters: "--group*"
about: the members of PostgreSQL clusters, and which standbys are synchronous
system: postgres-patroni
in_step: postgres-patroni-sync
quorum: postgres-patroni-quorum
two_sites: patroni-standby-cluster
rules_out:
  postgres-patroni: postgres-patroni-sync postgres-patroni-strict postgres-patroni-quorum postgres-sync
  postgres-patroni-sync: postgres-patroni primary-standby
  postgres-patroni-quorum: postgres-patroni primary-standby
service: postgres
stores:
  etcd: read-only
  consul: read-only
  zookeeper: read-only
up: "running|streaming|in archive recovery|starting|stopping|restarting|creating replica|initializing new cluster|running custom bootstrap script|starting after custom bootstrap"
down: "stopped|crashed|failed|start failed|restart failed|stop failed|initdb failed|custom bootstrap failed"
states: patronictl list -f json
agreed_states: "yes"
shapes:
  list: patronictl list
  table: patronictl list
  cluster: GET /cluster
  member: GET /patroni
again:
  table: patronictl list -f json
without:
  member: patronictl list -f json
requires:
  list:
    with: member
    shapes: list cluster table
    text: no output has the members of the Patroni cluster
    run: patronictl list -f json
drops: "yes"
relatives: "spilo"
instead:
  patroni.json: patronictl list -f json
tool: patronictl
tool_options: "-c --config-file -d --dcs-url --dcs"
address:
  etcdctl: "--endpoints=HOST:2379"
variable: ETCDCTL_ENDPOINTS
optional:
  member-HOST.json: "yes"
  members.json: "yes"
  status.json: "yes"
options: "-f --format"
timeout: 5
twice: member-HOST.json status.json
member:
  each: "yes"
log:
  unit: bytes
  tolerance: 1048576   # maximum_lag_on_failover
trusts: the lag in Patroni's list is current
idle:
  link: idle standbys can reach the primary; a cut shows after wal_receiver_timeout
  pause: no idle standby has paused its replay
verifies:
  members: each named host, with GET /patroni
  position: the replayed WAL location
  idle: no leader, paused replay, or (since 3.0.4) not streaming
  misses: a network partition that began in the last 60 s (wal_receiver_timeout)
how: |
  curl -sS http://HOST:8008/cluster > patroni.json
  curl -sS http://HOST:8008/patroni > member-HOST.json
  etcdctl member list -w json > members.json
  etcdctl endpoint status --cluster -w json > status.json 2>&1
  faultline import patroni.json member-*.json members.json status.json -o cluster.yaml

  In the first command, HOST is any member. 'patronictl list -f json' prints the same, but nothing without a
  configuration: add '-c FILE', such as /etc/patroni/config.yml.
  Run the second command for each member, because the list shows one that has just failed as running.
  The leader is elected in a consensus store, here etcd. The import adds it with 'needs: {etcd: read-only}'. For others,
  see 'faultline import --how consul' and 'faultline import --how zookeeper'.
  A member that failed disappears from Patroni's output after the 'ttl' (default: 30 s), so check that all are listed.
  The tables of 'patronictl list' and 'patronictl topology' also work.

  Not imported: members that failed longer ago than the 'ttl'.
