# docs/dev/importers.md describes the keys.
title: MySQL Group Replication
tools: "mysqlsh"
filters: "*replication_group_members where|limit [0-9]*"
about: the members of a group, also of InnoDB Cluster
system: mysql-group-replication
states: SELECT * FROM performance_schema.replication_group_members
replica_set: mysql-async
pattern: primary-standby
rules_out:
  mysql-group-replication: mysql-semisync primary-standby galera
  mysql-async: mysql-group-replication galera
up: online|recovering
down: offline|error|unreachable|(missing)|connecting|inconsistent|invalidated
shapes:
  members: replication_group_members
  rows: replication_group_members
  status: status() of MySQL Shell
again:
  members: "mysqlsh --sql --result-format=json/array -e 'SELECT * FROM performance_schema.replication_group_members'"
refused:
  replica: "write a placement file for these servers, with 'system: primary-standby' or 'mysql-semisync': only groups can be imported"
  set: "this output has no members: run clusterSet.status({extended: 1})"
drops: "yes"
relatives: "innodb-cluster"
programs:
  mysql: mariadb
address:
  mysql: "-h HOST"
port: "-P"
schemes:
  mysql: drop
options: "-h --host, -P --port, --protocol"
local_port: "--protocol=TCP"
timeout: 5
ask:
  mysql: |
    mysql -E -e "SELECT @@server_uuid AS id, (SELECT MEMBER_STATE FROM performance_schema.replication_group_members WHERE MEMBER_ID = @@server_uuid) AS state, GTID_SUBTRACT(@@global.gtid_executed, GTID_SUBTRACT(@@global.gtid_executed, CONCAT(@@group_replication_group_name, ':1-9223372036854775806'))) AS applied, @@group_replication_group_name AS group_name, (SELECT SUM(MEMBER_STATE = 'UNREACHABLE') * 2 < COUNT(*) FROM performance_schema.replication_group_members) AS majority, (SELECT SERVICE_STATE FROM performance_schema.replication_applier_status WHERE CHANNEL_NAME = 'group_replication_applier') AS applier, (SELECT COUNT(*) FROM performance_schema.metadata_locks WHERE OBJECT_TYPE = 'GLOBAL' AND LOCK_TYPE = 'SHARED') AS read_locks" > state-HOST.txt
instead:   # for a user who may only read the members
  state-HOST.txt: mysql -E -e "SELECT @@server_uuid AS id, (SELECT MEMBER_STATE FROM performance_schema.replication_group_members WHERE MEMBER_ID = @@server_uuid) AS state, GTID_SUBTRACT(@@global.gtid_executed, GTID_SUBTRACT(@@global.gtid_executed, CONCAT(@@group_replication_group_name, ':1-9223372036854775806'))) AS applied, @@group_replication_group_name AS group_name, (SELECT SUM(MEMBER_STATE = 'UNREACHABLE') * 2 < COUNT(*) FROM performance_schema.replication_group_members) AS majority"
twice: state-HOST.txt
member:
  each: "yes"
  loses_vote: "yes"
  port: 3306
  name: id
  cluster: group_name
  ready: state=online
  linked: majority=1
  applying: applier=on
  unlocked: read_locks=0
  applied: applied
log:
  unit: transaction|transactions
trusts: members that are ONLINE have applied their queues
idle:
  link: idle members can reach each other; a cut shows after 5 s
  pause: no idle member is locked, or has stopped its applier
verifies:
  members: each named host, which must be ONLINE
  position: the group's part of gtid_executed
  idle: no majority, a stopped applier, or a global read lock
  misses: a network partition that began in the last 5 s
how: |
  mysql -e 'SELECT * FROM performance_schema.replication_group_members' > members.txt
  faultline import members.txt -o cluster.yaml

  Members that the group expelled are not in this table. MySQL Shell includes them:
    mysqlsh --js --uri USER@HOST -e 'print(dba.getCluster().status())' > status.json

  A ClusterSet becomes one service, with its replica clusters as standbys:
    mysqlsh --js --uri USER@HOST -e 'print(dba.getClusterSet().status({extended: 1}))' > set.json
  A replica cluster's own status() becomes a service that accepts no writes, and has to keep its reads.

  Not imported: members that were expelled, except in MySQL Shell's output, and the quorum inside a replica cluster.
