# docs/dev/importers.md describes the keys.
title: Galera
filters: "where *|limit [0-9]*"
not_filters: "where variable_name*|grep wsrep*|grep -i wsrep*"
about: the members of a MariaDB, MySQL or Percona XtraDB cluster, with the arbitrator
system: galera
rules_out:
  galera: mysql-group-replication mysql-semisync primary-standby
states: "SHOW STATUS LIKE 'wsrep%'"
up: synced|donor|joiner|joined|primary|open
down: destroyed|error
cluster_id: wsrep_cluster_state_uuid
shapes:
  members: mysql.wsrep_cluster_members
  membership: SHOW WSREP_MEMBERSHIP
  view: pxc_cluster_view
  status: SHOW STATUS LIKE 'wsrep%'
  address: SHOW VARIABLES LIKE 'wsrep_cluster_address'
without:
  status: SELECT * FROM mysql.wsrep_cluster_members
drops: "yes"
relatives: "mariadb percona pxc"
programs:
  mariadb: mysql
address:
  mariadb: "-h HOST"
port: "-P"
schemes:
  mysql: drop
  mariadb: drop
options: "-h --host, -P --port, --protocol"
local_port: "--protocol=TCP"
timeout: 5
ask:
  galera: |
    mariadb -e "SHOW STATUS LIKE 'wsrep%'; SHOW VARIABLES LIKE 'wsrep_node_name'" > status-HOST.txt
twice: status-HOST.txt
member:
  each: "yes"
  loses_vote: "yes"
  name: wsrep_node_name
  cluster: wsrep_cluster_state_uuid
  no_cluster: 00000000-0000-0000-0000-000000000000
  ready: "wsrep_local_state_comment=synced wsrep_cluster_status=primary wsrep_ready=on"
  linked: wsrep_evs_state=operational
  applied: wsrep_last_committed
log:
  unit: transaction|transactions
  tolerance: 250
  drift: 1000
trusts: the members are Synced
idle:
  link: idle members can reach each other; a cut shows after evs.suspect_timeout
verifies:
  members: each named host, which must be Synced
  position: wsrep_last_committed
  idle: desynced, not in the primary component, or forming a new one
  misses: a network partition that began in the last 5 s (evs.suspect_timeout)
how: |
  mariadb -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members' > members.txt
  mariadb -e "SHOW STATUS LIKE 'wsrep%'" > status.txt
  mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'" > address.txt
  faultline import members.txt status.txt address.txt -o cluster.yaml

  status.txt shows whether the members had a quorum. A member that is down disappears from the first two outputs while
  the others have one. address.txt has all that are configured, so the missing ones were down.
  Percona XtraDB Cluster also lists segments, which are a level if any is set:
    mysql -e 'SELECT * FROM performance_schema.pxc_cluster_view' > members.txt

  Not imported: 'pc.weight', and locations, except for segments.
