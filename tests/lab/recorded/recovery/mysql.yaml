# Written by `lab.py --save recover`. For each drill, `followed` has the numbers of the lines in `texts`.
drills:
  async-one:
    followed:
      mysql-async freshest: ''
      mysql-async prepare: ''
      mysql-async promote: 1 2 3 6
      mysql-async rejoin: 1 2 3 4 5 6
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  async-one-restarted:
    followed:
      mysql-async freshest: ''
      mysql-async prepare: '1'
      mysql-async promote: 1 2 3 6
      mysql-async rejoin: 1 2 3 4 5 6
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  async-one-unapplied:
    followed:
      mysql-async freshest: ''
      mysql-async prepare: ''
      mysql-async promote: 1 2 3 6
      mysql-async rejoin: 1 2 3 4 5 6
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  async-two:
    followed:
      mysql-async freshest: '1'
      mysql-async prepare: ''
      mysql-async promote: 1 2 3 4 5 6
      mysql-async rejoin: 1 2 3 4 5 6
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  async-two-restarted:
    followed:
      mysql-async freshest: '1'
      mysql-async prepare: '1'
      mysql-async promote: 1 2 3 4 5 6
      mysql-async rejoin: 1 2 3 4 5 6
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  async-two-unapplied:
    followed:
      mysql-async freshest: '1'
      mysql-async prepare: ''
      mysql-async promote: 1 2 3 4 5 6
      mysql-async rejoin: 1 2 3 4 5 6
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  async-two-unapplied-restarted:
    followed:
      mysql-async freshest: '1'
      mysql-async prepare: '1'
      mysql-async promote: 1 2 3 4 5 6
      mysql-async rejoin: 1 2 3 4 5 6
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  control:
    followed:
      mysql-async freshest: '1'
      mysql-async prepare: ''
      mysql-async promote: 1 2 3 4 5 6
      mysql-async rejoin: ''
    missing: 20
    version: MySQL 9.6.0
    writes: 40
  round-trip-1:
    failover:
      forecast_s: 1
      lost: 4
      lost_s: 0.5
    followed:
      mysql-async catch_up: 1 2 3
      mysql-async freshest: '1'
      mysql-async prepare: ''
      mysql-async promote: 1 2 3 4 5 6
      mysql-async rejoin: 1 2 3 4 5 6
    missing: 0
    primaries: n1
    version: MySQL 9.6.0
    writes: 523
  round-trip-2:
    failover:
      forecast_s: 1
      lost: 5
      lost_s: 0.7
    followed:
      mysql-async catch_up: 1 2 3
      mysql-async freshest: '1'
      mysql-async prepare: ''
      mysql-async promote: 1 2 3 4 5 6
      mysql-async rejoin: 1 2 3 4 5 6
    missing: 0
    primaries: n1
    version: MySQL 9.6.0
    writes: 539
  round-trip-3:
    failover:
      forecast_s: 1
      lost: 5
      lost_s: 0.6
    followed:
      mysql-async catch_up: 1 2 3
      mysql-async freshest: '1'
      mysql-async prepare: ''
      mysql-async promote: 1 2 3 4 5 6
      mysql-async rejoin: 1 2 3 4 5 6
    missing: 0
    primaries: n1
    version: MySQL 9.6.0
    writes: 515
  round-trip-control:
    failover:
      forecast_s: 1
      lost: 5
      lost_s: 0.8
    followed:
      mysql-async catch_up: ''
      mysql-async freshest: '1'
      mysql-async prepare: ''
      mysql-async promote: 1 2 3 4 5 6
      mysql-async rejoin: 1 2 3 4 5 6
    missing: 34
    primaries: n1
    version: MySQL 9.6.0
    writes: 479
  semisync-enlist:
    followed:
      mysql-semisync enlist: 1 2
      mysql-semisync raise: 1 2
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  semisync-fewer:
    followed:
      mysql-semisync lower: '1'
      mysql-semisync raise: 1 2
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  semisync-one:
    followed:
      mysql-semisync freshest: ''
      mysql-semisync lower: '2'
      mysql-semisync prepare: ''
      mysql-semisync promote: 1 2 3 4 10
      mysql-semisync raise: 1 2
      mysql-semisync rejoin: 1 2 3 4 5 6 7
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  semisync-one-restarted:
    followed:
      mysql-semisync freshest: ''
      mysql-semisync lower: '2'
      mysql-semisync prepare: '1'
      mysql-semisync promote: 1 2 3 4 10
      mysql-semisync raise: 1 2
      mysql-semisync rejoin: 1 2 3 4 5 6 7
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  semisync-one-unapplied:
    followed:
      mysql-semisync freshest: ''
      mysql-semisync lower: '2'
      mysql-semisync prepare: ''
      mysql-semisync promote: 1 2 3 4 10
      mysql-semisync raise: 1 2
      mysql-semisync rejoin: 1 2 3 4 5 6 7
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  semisync-source-alone:
    followed:
      mysql-semisync lower: '2'
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  semisync-source-alone-1:
    followed:
      mysql-semisync lower: '2'
      mysql-semisync raise: 1 2
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  semisync-source-alone-2:
    followed:
      mysql-semisync lower: '2'
      mysql-semisync raise: 1 2
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  semisync-two:
    followed:
      mysql-semisync freshest: '1'
      mysql-semisync prepare: ''
      mysql-semisync promote: 1 2 3 4 5 6 7 8 9 10
      mysql-semisync raise: 1 2
      mysql-semisync rejoin: 1 2 3 4 5 6 7
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  semisync-two-restarted:
    followed:
      mysql-semisync freshest: '1'
      mysql-semisync prepare: '1'
      mysql-semisync promote: 1 2 3 4 5 6 7 8 9 10
      mysql-semisync raise: 1 2
      mysql-semisync rejoin: 1 2 3 4 5 6 7
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  semisync-two-unapplied:
    followed:
      mysql-semisync freshest: '1'
      mysql-semisync prepare: ''
      mysql-semisync promote: 1 2 3 4 5 6 7 8 9 10
      mysql-semisync raise: 1 2
      mysql-semisync rejoin: 1 2 3 4 5 6 7
    missing: 0
    version: MySQL 9.6.0
    writes: 40
  semisync-two-unapplied-restarted:
    followed:
      mysql-semisync freshest: '1'
      mysql-semisync prepare: '1'
      mysql-semisync promote: 1 2 3 4 5 6 7 8 9 10
      mysql-semisync raise: 1 2
      mysql-semisync rejoin: 1 2 3 4 5 6 7
    missing: 0
    version: MySQL 9.6.0
    writes: 40
texts:
  mysql-async catch_up:
  - 'while the source still runs, stop writes there, and note its GTIDS: `SET PERSIST super_read_only=ON; SELECT @@gtid_executed;`'
  - 'on the replica, wait for the result 0: `SELECT WAIT_FOR_EXECUTED_GTID_SET(''GTIDS'');`'
  - only then shut the source down, because it doesn't wait for a replica that is behind
  mysql-async freshest:
  - 'on each survivor, list what it has applied or received; the freshest has all that the others have: `SELECT GTID_SUBTRACT(CONCAT(@@gtid_executed, '','', received_transaction_set), '''') FROM performance_schema.replication_connection_status;`'
  mysql-async prepare:
  - 'start a stopped survivor only with this option, or it may discard writes that it hasn''t applied: `--relay-log-recovery=OFF`'
  mysql-async promote:
  - 'go on only if this is ON, and otherwise follow the manual: `SELECT @@gtid_mode;`'
  - 'on the freshest survivor, apply the relay log, and wait for the result 0: `STOP REPLICA IO_THREAD; START REPLICA SQL_THREAD; SELECT WAIT_FOR_EXECUTED_GTID_SET(received_transaction_set) FROM performance_schema.replication_connection_status;`'
  - 'let it forget the old source: `STOP REPLICA; RESET REPLICA ALL;`'
  - 'point each other survivor to it: `STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_HOST=''HOST'', SOURCE_AUTO_POSITION=1; START REPLICA;`'
  - 'on each of those, wait until Replica_IO_Running and Replica_SQL_Running are Yes, and Seconds_Behind_Source is 0: `SHOW REPLICA STATUS;`'
  - 'let the new source accept writes, and send clients to it: `SET PERSIST super_read_only=OFF, read_only=OFF;`'
  mysql-async rejoin:
  - 'on each old member, move the data directory aside, and start a new, empty server with this option, which keeps remote clients out: `--skip-networking`'
  - 'load the source''s data into it: `mysqldump -h HOST --all-databases --single-transaction --routines --events --flush-privileges | mysql`'
  - repeat your own SET PERSIST settings, such as timeouts; mysqld-auto.cnf in the old data directory lists them
  - 'make it a replica: `SET PERSIST super_read_only=ON; CHANGE REPLICATION SOURCE TO SOURCE_HOST=''HOST'', SOURCE_USER=''USER'', SOURCE_PASSWORD=''PASSWORD'', SOURCE_AUTO_POSITION=1, GET_SOURCE_PUBLIC_KEY=1; START REPLICA;`'
  - 'wait until Replica_IO_Running and Replica_SQL_Running are Yes, and Seconds_Behind_Source is 0: `SHOW REPLICA STATUS;`'
  - 'restart it without --skip-networking, and wait for the same values: `SHOW REPLICA STATUS;`'
  mysql-semisync enlist:
  - 'follow the manual unless that replica has both the source and the replica plugin: `SELECT plugin_name FROM information_schema.plugins WHERE plugin_name LIKE ''rpl_semi_sync_%'';`'
  - 'on that replica, acknowledge commits: `SET PERSIST rpl_semi_sync_source_enabled=OFF, rpl_semi_sync_replica_enabled=ON; STOP REPLICA IO_THREAD; START REPLICA IO_THREAD;`'
  mysql-semisync freshest:
  - 'on each survivor, list what it has applied or received; the freshest has all that the others have: `SELECT GTID_SUBTRACT(CONCAT(@@gtid_executed, '','', received_transaction_set), '''') FROM performance_schema.replication_connection_status;`'
  mysql-semisync lower:
  - 'if semi-synchronous replicas are left, on the source, let commits wait for that many: `SET PERSIST rpl_semi_sync_source_wait_for_replica_count=COUNT;`'
  - 'if there are none, let it commit alone: `SET PERSIST rpl_semi_sync_source_enabled=OFF;`'
  mysql-semisync prepare:
  - 'start a stopped survivor only with this option, or it may discard writes that it hasn''t applied: `--relay-log-recovery=OFF`'
  mysql-semisync promote:
  - 'go on only if this is ON, and otherwise follow the manual: `SELECT @@gtid_mode;`'
  - 'also follow the manual unless each survivor has both the source and the replica plugin: `SELECT plugin_name FROM information_schema.plugins WHERE plugin_name LIKE ''rpl_semi_sync_%'';`'
  - 'on the freshest survivor, apply the relay log, and wait for the result 0: `STOP REPLICA IO_THREAD; START REPLICA SQL_THREAD; SELECT WAIT_FOR_EXECUTED_GTID_SET(received_transaction_set) FROM performance_schema.replication_connection_status;`'
  - 'let it forget the old source: `STOP REPLICA; RESET REPLICA ALL;`'
  - 'point each other survivor to it: `STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_HOST=''HOST'', SOURCE_AUTO_POSITION=1; START REPLICA;`'
  - 'let each of those acknowledge commits: `SET PERSIST rpl_semi_sync_source_enabled=OFF, rpl_semi_sync_replica_enabled=ON; STOP REPLICA IO_THREAD; START REPLICA IO_THREAD;`'
  - 'on each of those, wait until Replica_IO_Running and Replica_SQL_Running are Yes, and Seconds_Behind_Source is 0: `SHOW REPLICA STATUS;`'
  - 'if there are any, let the new source wait for them: `SET PERSIST rpl_semi_sync_source_enabled=ON;`'
  - 'in that case, wait until its status is ON, with each of them as a client: `SHOW GLOBAL STATUS LIKE ''Rpl_semi_sync_source_%'';`'
  - 'let the new source accept writes, and send clients to it: `SET PERSIST super_read_only=OFF, read_only=OFF;`'
  mysql-semisync raise:
  - 'once the replicas are back, let the source wait for the original COUNT of them: `SET PERSIST rpl_semi_sync_source_wait_for_replica_count=COUNT, rpl_semi_sync_source_enabled=ON;`'
  - 'wait until its status is ON, with each semi-synchronous replica as a client: `SHOW GLOBAL STATUS LIKE ''Rpl_semi_sync_source_%'';`'
  mysql-semisync rejoin:
  - 'on each old member, move the data directory aside, and start a new, empty server with both semi-synchronous plugins and this option, which keeps remote clients out: `--skip-networking`'
  - 'load the source''s data into it: `mysqldump -h HOST --all-databases --single-transaction --routines --events --flush-privileges | mysql`'
  - repeat your own SET PERSIST settings, such as timeouts; mysqld-auto.cnf in the old data directory lists them
  - 'let it acknowledge commits: `SET PERSIST rpl_semi_sync_source_enabled=OFF, rpl_semi_sync_replica_enabled=ON;`'
  - 'make it a replica: `SET PERSIST super_read_only=ON; CHANGE REPLICATION SOURCE TO SOURCE_HOST=''HOST'', SOURCE_USER=''USER'', SOURCE_PASSWORD=''PASSWORD'', SOURCE_AUTO_POSITION=1, GET_SOURCE_PUBLIC_KEY=1; START REPLICA;`'
  - 'wait until Replica_IO_Running and Replica_SQL_Running are Yes, and Seconds_Behind_Source is 0: `SHOW REPLICA STATUS;`'
  - 'restart it without --skip-networking, and wait for the same values: `SHOW REPLICA STATUS;`'
