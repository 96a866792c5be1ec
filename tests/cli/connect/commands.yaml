- name: connect-dry-run
  steps:
    # every system: what would be run. The commands only read: see test_export_commands.c
    - run: connect kafka --dry-run
      exit: 0
      stdout: |
        kafka-topics.sh --bootstrap-server localhost:9092 --describe
        kafka-broker-api-versions.sh --bootstrap-server localhost:9092
        kafka-metadata-quorum.sh --bootstrap-server localhost:9092 describe --replication
    - run: connect kubernetes --dry-run
      exit: 0
      stdout: |
        kubectl get nodes -o json
        kubectl get pods -A -o json
        kubectl get statefulsets -A -o json
        kubectl get poddisruptionbudgets -A -o json
    - run: connect ceph --dry-run
      exit: 0
      stdout: |
        ceph osd tree -f json
        ceph osd dump -f json
        ceph pg dump pgs_brief -f json
        ceph mon dump -f json
    - run: connect elasticsearch --dry-run
      exit: 0
      stdout: |
        curl -sS 'http://localhost:9200/_cluster/state?local=true&filter_path=master_node,nodes,routing_table,metadata.cluster_coordination'
    - run: connect cassandra KEYSPACE=shop --dry-run
      exit: 0
      stdout: |
        nodetool describering shop
        nodetool status
    - run: connect etcd --dry-run
      exit: 0
      stdout: |
        etcdctl member list -w json
        etcdctl endpoint status --cluster -w json 2>&1
    - run: connect consul --dry-run
      exit: 0
      stdout: |
        consul operator raft list-peers
        consul members
    - run: connect zookeeper --dry-run
      exit: 0
      stdout: |
        curl -sS gopher://localhost:2181/_srvr
        zkCli.sh -server localhost:2181 config
    - run: connect mongodb --dry-run
      exit: 0
      stdout: |
        mongosh --quiet --eval 'EJSON.stringify(rs.conf())'
        mongosh --quiet --eval 'EJSON.stringify(rs.status())'
    - run: connect patroni --dry-run
      exit: 0
      stdout: |
        curl -sS http://localhost:8008/cluster
        etcdctl member list -w json
        etcdctl endpoint status --cluster -w json 2>&1
    - run: connect cockroachdb DB=shop --dry-run
      exit: 0
      stdout: |
        cockroach sql --format=csv -e 'SHOW RANGES FROM DATABASE shop WITH DETAILS'
        cockroach node status --decommission --format=csv
        cockroach sql --format=csv -e 'SELECT node_id, store_id, capacity, available, used FROM crdb_internal.kv_store_status'
    - run: connect tikv --dry-run
      exit: 0
      stdout: |
        pd-ctl -u http://localhost:2379 store
        pd-ctl -u http://localhost:2379 region
        pd-ctl -u http://localhost:2379 member
        pd-ctl -u http://localhost:2379 health
    - run: connect minio ALIAS=store --dry-run
      exit: 0
      stdout: |
        mc admin info --json store
    - run: connect hdfs --dry-run
      exit: 0
      stdout: |
        hdfs fsck / -files -blocks -racks
        hdfs dfsadmin -report
    - run: connect foundationdb --dry-run
      exit: 0
      stdout: |
        fdbcli --exec 'status json'
    - run: connect glusterfs --dry-run
      exit: 0
      stdout: |
        gluster volume info
        gluster pool list
    - run: connect redis --dry-run
      exit: 0
      stdout: |
        redis-cli -h localhost CLUSTER NODES
    - run: connect mysql --dry-run
      exit: 0
      stdout: |
        mysql -e 'SELECT * FROM performance_schema.replication_group_members'
    - run: connect galera --dry-run
      exit: 0
      stdout: |
        mariadb -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
        mariadb -e "SHOW STATUS LIKE 'wsrep%'"
        mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
    - run: connect rabbitmq USER=guest PASSWORD=sesame --dry-run
      exit: 0
      stdout: |
        curl -sS -u guest:PASSWORD http://localhost:15672/api/queues
        curl -sS -u guest:PASSWORD http://localhost:15672/api/nodes
    - run: connect netbox TOKEN=sesame --dry-run
      exit: 0
      stdout: |
        curl -sS -H 'Authorization: Token TOKEN' 'https://localhost/api/dcim/devices/?role=server&limit=1000'
    # relatives, some with tools of their own
    - run: connect opensearch --dry-run
      exit: 0
      stdout: |
        curl -sS 'http://localhost:9200/_cluster/state?local=true&filter_path=master_node,nodes,routing_table,metadata.cluster_coordination'
    - run: connect valkey --dry-run
      exit: 0
      stdout: |
        redis-cli -h localhost CLUSTER NODES
    - run: connect nomad --dry-run
      exit: 0
      stdout: |
        nomad operator raft list-peers
        nomad server members
    - run: connect vault --dry-run
      exit: 0
      stdout: |
        vault operator raft autopilot state -format=json
    - run: connect sentinel NAME=carts --dry-run
      exit: 0
      stdout: |
        redis-cli -h localhost -p 26379 SENTINEL MASTERS
        redis-cli -h localhost -p 26379 SENTINEL REPLICAS carts
    # an address, with and without a port
    - run: connect kafka b1 --dry-run
      exit: 0
      stdout: |
        kafka-topics.sh --bootstrap-server b1:9092 --describe
        kafka-broker-api-versions.sh --bootstrap-server b1:9092
        kafka-metadata-quorum.sh --bootstrap-server b1:9092 describe --replication
    - run: connect kafka b1:9093,b2 --dry-run
      exit: 0
      stdout: |
        kafka-topics.sh --bootstrap-server b1:9093,b2:9092 --describe
        kafka-broker-api-versions.sh --bootstrap-server b1:9093,b2:9092
        kafka-metadata-quorum.sh --bootstrap-server b1:9093,b2:9092 describe --replication
    - run: connect kubernetes k1 --dry-run
      exit: 0
      stdout: |
        kubectl --server=https://k1:6443 get nodes -o json
        kubectl --server=https://k1:6443 get pods -A -o json
        kubectl --server=https://k1:6443 get statefulsets -A -o json
        kubectl --server=https://k1:6443 get poddisruptionbudgets -A -o json
    - run: connect ceph c1 --dry-run
      exit: 0
      stdout: |
        ceph --mon-host=c1 osd tree -f json
        ceph --mon-host=c1 osd dump -f json
        ceph --mon-host=c1 pg dump pgs_brief -f json
        ceph --mon-host=c1 mon dump -f json
    - run: connect elasticsearch https://es1:9243 --dry-run
      exit: 0
      stdout: |
        curl -sS 'https://es1:9243/_cluster/state?local=true&filter_path=master_node,nodes,routing_table,metadata.cluster_coordination'
    - run: connect cassandra c1:7299 KEYSPACE=shop --dry-run
      exit: 0
      stdout: |
        nodetool -h c1 -p 7299 describering shop
        nodetool -h c1 -p 7299 status
    - run: connect etcd [fd00::1] --dry-run
      exit: 0
      stdout: |
        etcdctl '--endpoints=[fd00::1]:2379' member list -w json
        etcdctl '--endpoints=[fd00::1]:2379' endpoint status --cluster -w json 2>&1
    - run: connect consul c1 --dry-run
      exit: 0
      stdout: |
        consul operator raft list-peers -http-addr=http://c1:8500
        consul members -http-addr=http://c1:8500
    - run: connect mongodb m1 --dry-run
      exit: 0
      stdout: |
        mongosh --host=m1:27017 --quiet --eval 'EJSON.stringify(rs.conf())'
        mongosh --host=m1:27017 --quiet --eval 'EJSON.stringify(rs.status())'
    - run: connect patroni p1 --dry-run
      exit: 0
      stdout: |
        curl -sS http://p1:8008/cluster
        etcdctl --endpoints=p1:2379 member list -w json
        etcdctl --endpoints=p1:2379 endpoint status --cluster -w json 2>&1
    - run: connect cockroachdb c1 DB=shop --dry-run
      exit: 0
      stdout: |
        cockroach sql --host=c1:26257 --format=csv -e 'SHOW RANGES FROM DATABASE shop WITH DETAILS'
        cockroach node status --host=c1:26257 --decommission --format=csv
        cockroach sql --host=c1:26257 --format=csv -e 'SELECT node_id, store_id, capacity, available, used FROM crdb_internal.kv_store_status'
    - run: connect hdfs n1 --dry-run
      exit: 0
      stdout: |
        hdfs fsck -fs hdfs://n1:8020 / -files -blocks -racks
        hdfs dfsadmin -fs hdfs://n1:8020 -report
    - run: connect redis n1:7001 --dry-run
      exit: 0
      stdout: |
        redis-cli -h n1 -p 7001 CLUSTER NODES
    - run: connect sentinel n1:26380 NAME=carts --dry-run
      exit: 0
      stdout: |
        redis-cli -h n1 -p 26380 SENTINEL MASTERS
        redis-cli -h n1 -p 26380 SENTINEL REPLICAS carts
    - run: connect galera n1:3307 --dry-run
      exit: 0
      stdout: |
        mariadb -h n1 -P 3307 -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
        mariadb -h n1 -P 3307 -e "SHOW STATUS LIKE 'wsrep%'"
        mariadb -h n1 -P 3307 -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
    - run: connect mysql n1:3307 --dry-run
      exit: 0
      stdout: |
        mysql -h n1 -P 3307 -e 'SELECT * FROM performance_schema.replication_group_members'
    - run: connect rabbitmq r1 --dry-run
      exit: 2
      stderr: |
        faultline connect: which USER? Add USER=...
        try 'faultline connect --help'
    # other programs run the commands
    - run: connect kafka --via 'kubectl exec -it -n kafka kafka-0 --' --dry-run
      exit: 0
      stdout: |
        kubectl exec -i -n kafka kafka-0 -- kafka-topics.sh --bootstrap-server localhost:9092 --describe
        kubectl exec -i -n kafka kafka-0 -- kafka-broker-api-versions.sh --bootstrap-server localhost:9092
        kubectl exec -i -n kafka kafka-0 -- kafka-metadata-quorum.sh --bootstrap-server localhost:9092 describe --replication
    - run: connect galera --via 'ssh db1' --dry-run
      exit: 0
      stdout: |
        ssh db1 "mariadb -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'"
        ssh db1 'mariadb -e "SHOW STATUS LIKE '\''wsrep%'\''"'
        ssh db1 'mariadb -e "SHOW VARIABLES LIKE '\''wsrep_cluster_address'\''"'
    - run: connect galera --via 'su - mysql -c' --dry-run
      exit: 0
      stdout: |
        su - mysql -c "mariadb -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'"
        su - mysql -c 'mariadb -e "SHOW STATUS LIKE '\''wsrep%'\''"'
        su - mysql -c 'mariadb -e "SHOW VARIABLES LIKE '\''wsrep_cluster_address'\''"'
    # options for the tool, without secrets on the screen
    - run: connect kafka b1 --dry-run -- --command-config 'my client.properties'
      exit: 0
      stdout: |
        kafka-topics.sh --command-config 'my client.properties' --bootstrap-server b1:9092 --describe
        kafka-broker-api-versions.sh --command-config 'my client.properties' --bootstrap-server b1:9092
        kafka-metadata-quorum.sh --command-config 'my client.properties' --bootstrap-server b1:9092 describe --replication
    - run: connect patroni --dry-run -- -c /etc/patroni/config.yml
      exit: 0
      stdout: |
        patronictl -c /etc/patroni/config.yml list -f json
        etcdctl member list -w json
        etcdctl endpoint status --cluster -w json 2>&1
    - run: connect redis --dry-run -- -a sesame
      exit: 0
      stdout: |
        redis-cli -a PASSWORD -h localhost CLUSTER NODES
    - run: connect galera --dry-run -- --defaults-extra-file=my.cnf --password=sesame -psesame
      exit: 0
      stdout: |
        mariadb --defaults-extra-file=my.cnf --password=PASSWORD -pPASSWORD -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
        mariadb --defaults-extra-file=my.cnf --password=PASSWORD -pPASSWORD -e "SHOW STATUS LIKE 'wsrep%'"
        mariadb --defaults-extra-file=my.cnf --password=PASSWORD -pPASSWORD -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
    - run: connect elasticsearch --dry-run -- -k -u elastic:sesame
      exit: 0
      stdout: |
        curl -k -u elastic:PASSWORD -sS 'http://localhost:9200/_cluster/state?local=true&filter_path=master_node,nodes,routing_table,metadata.cluster_coordination'
    - run: connect elasticsearch --dry-run -- -u redis:sesame
      exit: 0
      stdout: |
        curl -u redis:PASSWORD -sS 'http://localhost:9200/_cluster/state?local=true&filter_path=master_node,nodes,routing_table,metadata.cluster_coordination'
    - run: connect elasticsearch https://elastic:sesame@es1:9200 --dry-run
      exit: 0
      stdout: |
        curl -sS 'https://elastic:PASSWORD@es1:9200/_cluster/state?local=true&filter_path=master_node,nodes,routing_table,metadata.cluster_coordination'
    - run: connect elasticsearch --dry-run -- -ksuelastic:sesame --cert my.pem:sesame --key my.key -x ana:sesame@proxy:80
      exit: 0
      stdout: |
        curl -ksuelastic:PASSWORD --cert my.pem:PASSWORD --key my.key -x ana:PASSWORD@proxy:80 -sS 'http://localhost:9200/_cluster/state?local=true&filter_path=master_node,nodes,routing_table,metadata.cluster_coordination'
    - run: connect ceph --dry-run -- --key sesame --keyring /etc/ceph/ceph.client.keyring
      exit: 0
      stdout: |
        ceph --key PASSWORD --keyring /etc/ceph/ceph.client.keyring osd tree -f json
        ceph --key PASSWORD --keyring /etc/ceph/ceph.client.keyring osd dump -f json
        ceph --key PASSWORD --keyring /etc/ceph/ceph.client.keyring pg dump pgs_brief -f json
        ceph --key PASSWORD --keyring /etc/ceph/ceph.client.keyring mon dump -f json
    - run: connect etcd --dry-run -- --user root:sesame --key client.key
      exit: 0
      stdout: |
        etcdctl --user root:PASSWORD --key client.key member list -w json
        etcdctl --user root:PASSWORD --key client.key endpoint status --cluster -w json 2>&1
    - run: connect cockroachdb DB=shop --dry-run -- --url 'postgresql://ana:sesame@c1:26257/shop?sslpassword=sesame&sslmode=require'
      exit: 0
      stdout: |
        cockroach sql --url 'postgresql://ana:PASSWORD@c1:26257/shop?sslpassword=PASSWORD&sslmode=require' --format=csv -e 'SHOW RANGES FROM DATABASE shop WITH DETAILS'
        cockroach node status --url 'postgresql://ana:PASSWORD@c1:26257/shop?sslpassword=PASSWORD&sslmode=require' --decommission --format=csv
        cockroach sql --url 'postgresql://ana:PASSWORD@c1:26257/shop?sslpassword=PASSWORD&sslmode=require' --format=csv -e 'SELECT node_id, store_id, capacity, available, used FROM crdb_internal.kv_store_status'
    - run: connect mongodb m1 --dry-run -- --tlsCertificateKeyFilePassword sesame --authenticationDatabase admin
      exit: 0
      stdout: |
        mongosh --tlsCertificateKeyFilePassword PASSWORD --authenticationDatabase admin --host=m1:27017 --quiet --eval 'EJSON.stringify(rs.conf())'
        mongosh --tlsCertificateKeyFilePassword PASSWORD --authenticationDatabase admin --host=m1:27017 --quiet --eval 'EJSON.stringify(rs.status())'
    - run: connect mysql --dry-run -- -p123456
      exit: 0
      stdout: |
        mysql -pPASSWORD -e 'SELECT * FROM performance_schema.replication_group_members'
    - run: connect redis --dry-run -- -u redis://sesame@r1:7001 -a -sesame
      exit: 0
      stdout: |
        redis-cli -u redis://PASSWORD@r1:7001 -a PASSWORD CLUSTER NODES
    - run: connect vault --dry-run -- -header=X-Token=sesame
      exit: 0
      stdout: |
        vault operator raft autopilot state -header=PASSWORD -format=json
    - run: connect hdfs --dry-run -- -D dfs.password=sesame
      exit: 0
      stdout: |
        hdfs fsck -D dfs.password=PASSWORD / -files -blocks -racks
        hdfs dfsadmin -D dfs.password=PASSWORD -report
    - run: connect cassandra KEYSPACE=shop --dry-run -- -u ana -pw sesame -p 7199
      exit: 0
      stdout: |
        nodetool -u ana -pw PASSWORD -p 7199 describering shop
        nodetool -u ana -pw PASSWORD -p 7199 status
    - run: connect postgres 'ana:se;same@p1' --dry-run
      exit: 2
      stderr: |
        faultline connect: the user or the password of an address has a special character; write it as in a URL, such as %2F for '/'
        try 'faultline connect --help'
    - run: connect galera --via 'sshpass -p sesame ssh -p 2222 db1 MYSQL_PWD=sesame' --dry-run
      exit: 0
      stdout: |
        sshpass -p PASSWORD ssh -p 2222 db1 MYSQL_PWD=PASSWORD "mariadb -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'"
        sshpass -p PASSWORD ssh -p 2222 db1 MYSQL_PWD=PASSWORD 'mariadb -e "SHOW STATUS LIKE '\''wsrep%'\''"'
        sshpass -p PASSWORD ssh -p 2222 db1 MYSQL_PWD=PASSWORD 'mariadb -e "SHOW VARIABLES LIKE '\''wsrep_cluster_address'\''"'
    - run: connect galera --via 'sshpass -psecret ssh db1' --dry-run
      exit: 0
      stdout: |
        sshpass -pPASSWORD ssh db1 "mariadb -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'"
        sshpass -pPASSWORD ssh db1 'mariadb -e "SHOW STATUS LIKE '\''wsrep%'\''"'
        sshpass -pPASSWORD ssh db1 'mariadb -e "SHOW VARIABLES LIKE '\''wsrep_cluster_address'\''"'
    - run: connect redis --via 'docker exec -u 1000:1000 -e REDISCLI_AUTH=sesame r1' --dry-run
      exit: 0
      stdout: |
        docker exec -u 1000:1000 -e REDISCLI_AUTH=PASSWORD r1 redis-cli -h localhost CLUSTER NODES
    - run: connect redis --via 'ssh db1 "export REDISCLI_AUTH=sesame;"' --dry-run
      exit: 0
      stdout: |
        ssh db1 'export REDISCLI_AUTH=PASSWORD' 'redis-cli -h localhost CLUSTER NODES'
    - run: connect rabbitmq --dry-run -- -n rabbit@b1
      exit: 0
      stdout: |
        rabbitmqctl -n rabbit@b1 list_vhosts, and for each name: rabbitmqctl -n rabbit@b1 list_queues -p '{}' name type leader members online pid
        rabbitmqctl -n rabbit@b1 cluster_status --formatter json
    - run: can drain n1 --connect 'etcd n2' --dry-run
      exit: 0
      stdout: |
        etcdctl --endpoints=n2:2379 member list -w json
        etcdctl --endpoints=n2:2379 endpoint status --cluster -w json 2>&1
    # mistakes
    - run: connect
      exit: 2
      stderr: |
        faultline connect: connect to what? For example: faultline connect kubernetes
        try 'faultline connect --help'
    - run: connect kafak
      exit: 2
      stderr: |
        faultline connect: unknown system 'kafak'; did you mean 'kafka'?
    - run: connect csv
      exit: 2
      stderr: |
        faultline connect: 'csv' is not a system to connect to; 'faultline import --how csv' shows how to use it
    - run: connect cassandra c1
      exit: 2
      stderr: |
        faultline connect: which KEYSPACE? Add KEYSPACE=...
        try 'faultline connect --help'
    - run: connect cassandra c1 KEYSPACE='a b'
      exit: 2
      stderr: |
        faultline connect: 'KEYSPACE=a b' can't be a value
        try 'faultline connect --help'
    - run: connect foundationdb f1
      exit: 2
      stderr: |
        faultline connect: FoundationDB needs no address: 'fdbcli' has its own configuration
        try 'faultline connect --help'
    - run: connect glusterfs g1 --dry-run
      exit: 0
      stdout: |
        gluster --remote-host=g1 volume info
        gluster --remote-host=g1 pool list
    - run: connect redis KEYSPACE=shop
      exit: 2
      stderr: |
        faultline connect: the commands for Redis have no word 'KEYSPACE'
        try 'faultline connect --help'
    - run: connect redis SHARD=1
      exit: 2
      stderr: |
        faultline connect: the commands for Redis have no word 'SHARD'
        try 'faultline connect --help'
    - run: connect ceph -- osd out 3
      exit: 2
      stderr: |
        faultline connect: only options can follow '--', and 'osd' is none
        try 'faultline connect --help'
    - run: connect kafka 'b1;reboot'
      exit: 2
      stderr: |
        faultline connect: 'b1;reboot' is no address
        try 'faultline connect --help'
    - run: connect kafka --via "ssh 'b1"
      exit: 2
      stderr: |
        faultline connect: --via: a quote is not closed
        try 'faultline connect --help'
    - run: can ../can/input.yaml drain n1 --dry-run
      exit: 2
      stderr: |
        faultline can: --dry-run needs --connect
        try 'faultline can --help'
    # a password for a tool that doesn't take it, in an address with '=', and in wrong command lines
    - run: connect patroni --dry-run -- -u ana:sesame
      exit: 0
      stdout: |
        patronictl -u ana:PASSWORD list -f json
        etcdctl member list -w json
        etcdctl endpoint status --cluster -w json 2>&1
    - run: connect rabbitmq --dry-run -- -uana:sesame
      exit: 0
      stdout: |
        rabbitmqctl -uana:PASSWORD list_vhosts, and for each name: rabbitmqctl -uana:PASSWORD list_queues -p '{}' name type leader members online pid
        rabbitmqctl -uana:PASSWORD cluster_status --formatter json
    - run: connect etcd --dry-run -- -u ana:sesame
      exit: 0
      stdout: |
        etcdctl -u ana:PASSWORD member list -w json
        etcdctl -u ana:PASSWORD endpoint status --cluster -w json 2>&1
    - run: connect kafka --dry-run -- --user=ana:sesame
      exit: 0
      stdout: |
        kafka-topics.sh --user=ana:PASSWORD --bootstrap-server localhost:9092 --describe
        kafka-broker-api-versions.sh --user=ana:PASSWORD --bootstrap-server localhost:9092
        kafka-metadata-quorum.sh --user=ana:PASSWORD --bootstrap-server localhost:9092 describe --replication
    - run: connect elasticsearch https://ana:sesame==@es1 --dry-run
      exit: 0
      stdout: |
        curl -sS 'https://ana:PASSWORD@es1/_cluster/state?local=true&filter_path=master_node,nodes,routing_table,metadata.cluster_coordination'
    - run: connect elasticsearch --dry-run -- -u ana sesame
      exit: 2
      stderr: |
        faultline connect: only options can follow '--', and word 3 after it is none
        try 'faultline connect --help'
    - run: connect elasticsearch --dry-run -- ana:sesame
      exit: 2
      stderr: |
        faultline connect: only options can follow '--', and word 1 after it is none
        try 'faultline connect --help'
    - run: connect etcd --dry-run --via "sshpass -p sesame ssh 'e1"
      exit: 2
      stderr: |
        faultline connect: --via: a quote is not closed
        try 'faultline connect --help'
    - run: connect redis --dry-run -- -u redis://r1:6379
      exit: 0
      stdout: |
        redis-cli -u redis://r1:6379 CLUSTER NODES
    # a password that begins with a dash, and options without a value
    - run: connect etcd --dry-run -- --password -sesame
      exit: 0
      stdout: |
        etcdctl --password PASSWORD member list -w json
        etcdctl --password PASSWORD endpoint status --cluster -w json 2>&1
    - run: connect elasticsearch --dry-run -- --anyauth -n --oauth2-bearer --sesame
      exit: 0
      stdout: |
        curl --anyauth -n --oauth2-bearer PASSWORD -sS 'http://localhost:9200/_cluster/state?local=true&filter_path=master_node,nodes,routing_table,metadata.cluster_coordination'
    - run: connect mysql --dry-run -- --password --ssl
      exit: 0
      stdout: |
        mysql --password --ssl -e 'SELECT * FROM performance_schema.replication_group_members'
    - run: connect postgres --dry-run -- --no-password -U ana
      exit: 0
      stdout: |
        psql --no-password -U ana -h localhost -d postgres -c "SELECT 'localhost' AS server, pg_is_in_recovery(), w.sender_host, w.status, r.application_name, r.client_addr, r.state, r.sync_state, current_setting('synchronous_standby_names') AS synchronous_standby_names, CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END AS applied_lsn, current_setting('recovery_min_apply_delay', true) AS apply_delay, CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() ELSE false END AS replay_paused FROM (SELECT 1) AS x LEFT JOIN pg_stat_wal_receiver w ON true LEFT JOIN pg_stat_replication r ON true"
    # only URLs have a user
    - run: connect postgres ana:sesame@db1 --dry-run
      exit: 2
      stderr: |
        faultline connect: 'psql' takes no user or password in an address; write 'db1', and set them in its configuration or in options after '--'
        try 'faultline connect --help'
    - run: connect postgres postgresql://ana:sesame@db1/postgres --dry-run
      exit: 2
      stderr: |
        faultline connect: 'psql' takes no user or password in an address; write 'postgresql://db1/postgres', and set them in its configuration or in options after '--'
        try 'faultline connect --help'
    - run: connect postgres postgresql://db1:5433/postgres --dry-run
      exit: 0
      stdout: |
        psql -h db1 -p 5433 -d postgres -c "SELECT 'db1:5433' AS server, pg_is_in_recovery(), w.sender_host, w.status, r.application_name, r.client_addr, r.state, r.sync_state, current_setting('synchronous_standby_names') AS synchronous_standby_names, CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END AS applied_lsn, current_setting('recovery_min_apply_delay', true) AS apply_delay, CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() ELSE false END AS replay_paused FROM (SELECT 1) AS x LEFT JOIN pg_stat_wal_receiver w ON true LEFT JOIN pg_stat_replication r ON true" -d postgresql:///postgres
    - run: connect redis redis://:sesame@r1:6379 --dry-run
      exit: 2
      stderr: |
        faultline connect: 'redis-cli' takes no user or password in an address; write 'redis://r1:6379', and set them in its configuration or in options after '--'
        try 'faultline connect --help'
    - run: connect mysql mysql://ana:sesame@m1 --dry-run
      exit: 2
      stderr: |
        faultline connect: 'mysql' takes no user or password in an address; write 'mysql://m1', and set them in its configuration or in options after '--'
        try 'faultline connect --help'
    - run: connect mongodb ana:sesame@m1 --dry-run
      exit: 2
      stderr: |
        faultline connect: 'mongosh' takes no user or password in an address; write 'm1', and set them in its configuration or in options after '--'
        try 'faultline connect --help'
    - run: connect patroni ana:sesame@p1 --dry-run
      exit: 0
      stdout: |
        curl -sS http://ana:PASSWORD@p1:8008/cluster
        etcdctl --endpoints=p1:2379 member list -w json
        etcdctl --endpoints=p1:2379 endpoint status --cluster -w json 2>&1
    - run: connect elasticsearch ana:sesame@[fd00::1] --dry-run
      exit: 0
      stdout: |
        curl -sS 'http://ana:PASSWORD@[fd00::1]:9200/_cluster/state?local=true&filter_path=master_node,nodes,routing_table,metadata.cluster_coordination'
    - run: connect elasticsearch https://ana:se/same@es1 --dry-run
      exit: 2
      stderr: |
        faultline connect: the user or the password of an address has a special character; write it as in a URL, such as %2F for '/'
        try 'faultline connect --help'
    - run: connect elasticsearch 'ana:se same@es1' --dry-run
      exit: 2
      stderr: |
        faultline connect: the user or the password of an address has a special character; write it as in a URL, such as %2F for '/'
        try 'faultline connect --help'
    - run: connect elasticsearch 'ana:sesame@es1 es2' --dry-run
      exit: 2
      stderr: |
        faultline connect: 'es1 es2' is no address
        try 'faultline connect --help'

- name: connect-member-by-address
  fixture: connect-member-by-address
  env: {PATH: 'bin:/usr/bin:/bin'}
  steps:
    - run: connect galera n1 --once
      exit: 0
      stdout: |2
            Service  Requirement           Worst case
          ✓ galera   node (writes, reads)  pauses 5 s
          ✓ galera   node (data)           pauses 5 s

        members.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

          more:  faultline explain FL093

        passed: 2 of 2 requirements are met (1 note)
      stderr: |
        running: mariadb -h n1 -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
        running: mariadb -h n1 -e "SHOW STATUS LIKE 'wsrep%'"
        running: mariadb -h n1 -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
    # n3 is missing, and only its address is configured
    - run: connect galera n2 --once
      exit: 1
      stdout: |
        already down: n3
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 1 shard if n1 fails

            Service  Requirement  Worst case
          ✓ galera   node (data)  down

        members.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members.txt:1:1: warning[FL201] 'galera' stops if n1 fails
          |
        1 | node_name   node_incoming_address
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = why: it has 1 of 2 votes left, and needs 2 to write
                 only while something is down: n3
          = fix: bring back node n3

          more:  faultline explain FL093

        failed: 1 of 2 requirements is missed (galera); 1 warning, 1 note
      stderr: |
        running: mariadb -h n2 -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
        running: mariadb -h n2 -e "SHOW STATUS LIKE 'wsrep%'"
        running: mariadb -h n2 -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"

- name: connect-other-cluster
  fixture: connect-other-cluster
  env: {PATH: bin}
  steps:
    # two clusters share a consensus store, which is on the machines of the second one
    - run: connect patroni a1 --once --survive none
      exit: 0
      stdout: |
        patroni.json members.json status.json: no requirements are set. No single failure stops a service.

          If one fails  node
          db            would lose up to 30 s, pauses 40 s
          etcd          pauses 2 s

        patroni.json: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        patroni.json:1:1: note[FL098] a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it
          |
        1 | {"scope": "db", "members": [
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~

          more:  faultline explain FL093 FL098

        passed: no requirements are set (2 notes)
      stderr: |
        running: curl -sS http://a1:8008/cluster
        running: etcdctl --endpoints=a1:2379 member list -w json
        running: etcdctl --endpoints=a1:2379 endpoint status --cluster -w json 2>&1
    - run: connect patroni b1 --once --survive none
      exit: 0
      stdout: |
        patroni.json members.json status.json: no requirements are set. No single failure stops a service.

          If one fails  node
          db            would lose up to 30 s, pauses 40 s
          etcd          pauses 2 s

        patroni.json: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        patroni.json:1:1: note[FL098] a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it
          |
        1 | {"scope": "db", "members": [
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~

          more:  faultline explain FL093 FL098

        passed: no requirements are set (2 notes)
      stderr: |
        running: curl -sS http://b1:8008/cluster
        running: etcdctl --endpoints=b1:2379 member list -w json
        running: etcdctl --endpoints=b1:2379 endpoint status --cluster -w json 2>&1
    - run: connect patroni a1 --once --survive none
      exit: 0
      stdout: |
        patroni.json members.json status.json: no requirements are set. No single failure stops a service.

          If one fails  node
          db            would lose up to 30 s, pauses 40 s
          etcd          pauses 2 s

        patroni.json: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        patroni.json:1:1: note[FL098] a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it
          |
        1 | {"scope": "db", "members": [
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~

          more:  faultline explain FL093 FL098

        passed: no requirements are set (2 notes)
      stderr: |
        running: curl -sS http://a1:8008/cluster
        running: etcdctl --endpoints=a1:2379 member list -w json
        running: etcdctl --endpoints=a1:2379 endpoint status --cluster -w json 2>&1
    # b3 is missing
    - run: connect patroni b2 --once --survive none
      exit: 0
      stdout: |
        already down: 1 stopped replica
        now: all shards accept writes and reads
        worst next failure: data is at risk for 1 shard if b1 fails

        patroni.json members.json status.json: no requirements are set. No single failure stops a service.

          If one fails  node
          db            would lose up to 30 s, pauses 40 s
          etcd          pauses 2 s

        patroni.json: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        patroni.json: note[FL098] b3 was in earlier outputs of this cluster, and counts as down; if it was removed on purpose, use --forget

        patroni.json:1:1: note[FL098] a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it
          |
        1 | {"scope": "db", "members": [
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~

          more:  faultline explain FL093 FL098

        passed: no requirements are set (3 notes)
      stderr: |
        running: curl -sS http://b2:8008/cluster
        running: etcdctl --endpoints=b2:2379 member list -w json
        running: etcdctl --endpoints=b2:2379 endpoint status --cluster -w json 2>&1

- name: connect-shares-members
  fixture: connect-shares-members
  env: {PATH: bin}
  steps:
    # can knows the members that connect saw with options of the import
    - run: connect galera a1 --once --survive none --topology racks.csv
      exit: 0
      stdout: |
        members.txt status.txt address.txt: no requirements are set. No single failure stops a service.

          If one fails  node, rack
          galera        pauses 5 s

        passed: no requirements are set
      stderr: |
        running: mariadb -h a1 -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
        running: mariadb -h a1 -e "SHOW STATUS LIKE 'wsrep%'"
        running: mariadb -h a1 -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
    - run: can drain a1 --connect 'galera a2'
      exit: 0
      text: ['^yes:']
      mentions: |
        a2 | a2 | a2 wsrep_cluster_address | a2 wsrep_node_name | 1 1 | a3 | a2 | a3 | a2 | a1 a2
      says: |
        running: mariadb -h a2 -e "SHOW STATUS LIKE 'wsrep%'; SHOW VARIABLES LIKE 'wsrep_node_name'"
        yes: a1 can be drained. galera would have no spare.
        if a2 fails meanwhile, no copy of galera would be up
        check that galera has removed a3 from its voters
        a1 didn't answer for itself: this is a2's view
        the members are Synced
    - run: connect galera b1 -o - --survive none --except 'x*' --only '*' --from galera
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Galera, from members.txt, status.txt and address.txt
        levels: [node]
        topology: [b1, b2, b3]
        services:
          galera:
            system: galera
            replicas: [b1, b2, b3]
      mentions: |
        b1 | b1 | b1 wsrep_cluster_address | 1 3 | 1 | wsrep_cluster_address
      says: |
        members.txt: Galera, mysql.wsrep_cluster_members: 1 shard, 3 machines
        status.txt: Galera, SHOW STATUS LIKE 'wsrep%': 1 shard, no machines
        address.txt: Galera, SHOW VARIABLES LIKE 'wsrep_cluster_address': no more machines
    - run: can drain b1 --connect 'galera b2'
      exit: 0
      text: ['^yes:']
      mentions: |
        b2 | b2 | b2 wsrep_cluster_address | b2 wsrep_node_name | 1 1 | b3 | b2 | b3 | b2 | b1 b2
    - run: connect galera a2 --once --survive none --topology racks.csv
      exit: 0
      stdout: |
        already down: 1 stopped replica
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 1 shard if a1 fails

        members.txt status.txt address.txt: no requirements are set. Single points of failure:
          node a1 stops galera
          node a2 stops galera

          If one fails  node, rack
          galera        down

        members.txt: note[FL098] a3 was in earlier outputs of this cluster, and counts as down; if it was removed on purpose, use --forget

          more:  faultline explain FL098

        passed: no requirements are set (1 note)
      stderr: |
        running: mariadb -h a2 -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
        running: mariadb -h a2 -e "SHOW STATUS LIKE 'wsrep%'"
        running: mariadb -h a2 -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
    # and it forgets them with connect
    - run: connect galera a2 --once --survive none --topology racks.csv --forget
      exit: 0
      stdout: |
        members.txt status.txt address.txt: no requirements are set. Single points of failure:
          node a1 stops galera
          node a2 stops galera

          If one fails  node, rack
          galera        down

        members.txt:1:1: note[FL401] 'galera' has an even number of voters
          |
        1 | node_name   node_incoming_address
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = why: 2 voters tolerate no more failures than 1
          = fix: add an arbiter of galera on a3

        passed: no requirements are set (1 note)
      stderr: |
        running: mariadb -h a2 -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
        running: mariadb -h a2 -e "SHOW STATUS LIKE 'wsrep%'"
        running: mariadb -h a2 -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
    - run: can drain a1 --connect 'galera a2'
      exit: 0
      text: ['^yes:']
      mentions: |
        a2 | a2 | a2 wsrep_cluster_address | a2 wsrep_node_name | 1 1 | a2 | a2 | a1 a2
      says: |
        yes: a1 can be drained. galera would have no spare.
    # connect knows the members that it saw without these options, and `can` forgets them, too
    - run: connect galera c1 --once --survive none
      exit: 0
      stdout: |
        members.txt status.txt address.txt: no requirements are set. No single failure stops a service.

          If one fails  node
          galera        pauses 5 s

        members.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

          more:  faultline explain FL093

        passed: no requirements are set (1 note)
      stderr: |
        running: mariadb -h c1 -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
        running: mariadb -h c1 -e "SHOW STATUS LIKE 'wsrep%'"
        running: mariadb -h c1 -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
    - run: connect galera c2 --once --survive none --except 'x*'
      exit: 0
      stdout: |
        already down: c3
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 1 shard if c1 fails

        members.txt status.txt address.txt: no requirements are set. Single points of failure:
          node c1 stops galera
          node c2 stops galera

          If one fails  node
          galera        down

        members.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members.txt: note[FL098] c3 was in earlier outputs of this cluster, and counts as down; if it was removed on purpose, use --forget

          more:  faultline explain FL093 FL098

        passed: no requirements are set (2 notes)
      stderr: |
        running: mariadb -h c2 -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
        running: mariadb -h c2 -e "SHOW STATUS LIKE 'wsrep%'"
        running: mariadb -h c2 -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
    - run: connect galera c2 --once --survive none --level rack=rack --topology racks-c.csv
      exit: 0
      stdout: |
        already down: 1 stopped replica
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 1 shard if c1 fails

        members.txt status.txt address.txt: no requirements are set. Single points of failure:
          node c1 stops galera
          node c2 stops galera

          If one fails  node, rack
          galera        down

        members.txt: note[FL098] c3 was in earlier outputs of this cluster, and counts as down; if it was removed on purpose, use --forget

          more:  faultline explain FL098

        passed: no requirements are set (1 note)
      stderr: |
        running: mariadb -h c2 -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
        running: mariadb -h c2 -e "SHOW STATUS LIKE 'wsrep%'"
        running: mariadb -h c2 -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
    - run: can drain c1 --connect 'galera c2'
      exit: 0
      text: ['^yes:']
      mentions: |
        c2 | c2 | c2 wsrep_cluster_address | c2 wsrep_node_name | 1 1 | c3 | c2 | c3 | c2 | c1 c2
    - run: can drain c1 --connect 'galera c2' --forget
      exit: 0
      text: ['^yes:']
      mentions: |
        c2 | c2 | c2 wsrep_cluster_address | c2 wsrep_node_name | 1 1 | c2 | c2 | c1 c2
    # the kept outputs lack a member that is only remembered
    - run: connect galera d1 --once --survive none --keep all
      exit: 0
      stdout: |
        members.txt status.txt address.txt: no requirements are set. No single failure stops a service.

          If one fails  node
          galera        pauses 5 s

        members.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

          more:  faultline explain FL093

        passed: no requirements are set (1 note)
      stderr: |
        running: mariadb -h d1 -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
        running: mariadb -h d1 -e "SHOW STATUS LIKE 'wsrep%'"
        running: mariadb -h d1 -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
    - run: connect galera d2 --once --survive none --keep kept
      exit: 0
      stdout: |
        already down: d3
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 1 shard if d1 fails

        members.txt status.txt address.txt: no requirements are set. Single points of failure:
          node d1 stops galera
          node d2 stops galera

          If one fails  node
          galera        down

        members.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members.txt: note[FL098] d3 was in earlier outputs of this cluster, and counts as down; if it was removed on purpose, use --forget

          more:  faultline explain FL093 FL098

        passed: no requirements are set (2 notes)
      stderr: |
        running: mariadb -h d2 -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
        running: mariadb -h d2 -e "SHOW STATUS LIKE 'wsrep%'"
        running: mariadb -h d2 -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
        faultline: the outputs in 'kept' lack the members that only earlier outputs had; to keep them, write a placement with -o

- name: connect-tools
  fixture: connect-tools
  env: {PATH: 'bin:/usr/bin:/bin'}
  steps:
    # the second command fails
    - run: connect galera --once
      exit: 3
      stdout: |2
            Service  Requirement           Worst case
          ✓ galera   node (writes, reads)  pauses 5 s
          ✓ galera   node (data)           pauses 5 s

          unknown:   'mariadb' failed, so the outputs can be incomplete
          find out:  mariadb -e "SHOW STATUS LIKE 'wsrep%'"
                     mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"

        members.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members.txt:1:1: note[FL098] a member that fails disappears from these lists while the others have a quorum: check that all are in them
          |
        1 | node_name   node_incoming_address
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        members.txt: warning[FL099] 'mariadb' failed, so the outputs can be incomplete
          = fix: add the output of: mariadb -e "SHOW STATUS LIKE 'wsrep%'"

        members.txt: warning[FL099] 'mariadb' failed, so the outputs can be incomplete
          = fix: add the output of: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"

        members.txt:1:1: warning[FL099] machines of Galera that were down can count as up; this shows their states: SHOW STATUS LIKE 'wsrep%'
          |
        1 | node_name   node_incoming_address
          | ^

          more:  faultline explain FL093 FL098 FL099

        failed: the input doesn't show everything (3 warnings, 2 notes, 2 of 2 requirements are met)
      stderr: |
        running: mariadb -e 'SELECT node_uuid, node_name, node_incoming_address FROM mysql.wsrep_cluster_members'
        running: mariadb -e "SHOW STATUS LIKE 'wsrep%'"
        running: mariadb -e "SHOW VARIABLES LIKE 'wsrep_cluster_address'"
        faultline: 'mariadb' failed, with status 1: ERROR 1045 (28000): Access denied for user 'ana'@'localhost'
    # text before the output, a failure after it, a server that doesn't answer, and another one that does
    - run: connect etcd --once
      exit: 1
      stdout: |
        already down: e3
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 1 shard if e1 fails

            Service  Requirement    Worst case
          ✓ etcd     member (data)  down

        members.json: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members.json:1:1: warning[FL201] 'etcd' stops if e1 fails
          |
        1 | {"members":[{"ID":1,"name":"e1","peerURLs":["http://e1:2380"],"clientURLs":["http://e1:2379"]},{"ID":2,"name":"e...
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: e3
          = fix: bring back member e3

          more:  faultline explain FL093

        failed: 1 of 2 requirements is missed (etcd); 1 warning, 1 note
      stderr: |
        running: etcdctl member list -w json
        running: etcdctl endpoint status --cluster -w json 2>&1
    - run: connect redis down up --once
      exit: 0
      stdout: |
        already down: down
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 2 shards if up fails; data is at risk for 1 shard if up fails

        nodes.txt: no requirements are set. Single points of failure:
          node up stops masters and shards

          If one fails  node
          masters       down
          shards        down, may lose all, would lose up to 1 h

          assumes:  shards has shards that continue without the others
          terms:    'may lose' means lost if what failed never returns

        nodes.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        nodes.txt: note[FL098] 'down' did not answer, and counts as down

          more:  faultline explain FL093 FL098

        passed: no requirements are set (2 notes)
      stderr: |
        running: redis-cli -h down CLUSTER NODES
        running: redis-cli -h up CLUSTER NODES
    # nothing is printed, no tool is there, and another program runs it
    - run: connect patroni --once
      exit: 3
      stdout: |
        already down: e3
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 1 shard if e1 fails

            Service  Requirement    Worst case
          ✓ etcd     member (data)  down

          unknown:   'curl' failed, so the outputs can be incomplete
          find out:  curl -sS http://localhost:8008/cluster

        members.json: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members.json: warning[FL099] 'curl' failed, so the outputs can be incomplete
          = fix: add the output of: curl -sS http://localhost:8008/cluster

        members.json:1:1: warning[FL201] 'etcd' stops if e1 fails
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: e3
          = fix: bring back member e3

          more:  faultline explain FL093 FL099

        failed: 1 of 2 requirements is missed (etcd); 2 warnings, 1 note
      stderr: |
        running: curl -sS http://localhost:8008/cluster
        running: patronictl list -f json
        running: etcdctl member list -w json
        running: etcdctl endpoint status --cluster -w json 2>&1
        faultline: 'curl' failed, with status 7: curl: (7) Failed to connect to localhost port 8008: Connection refused
    - run: connect kafka --once
      exit: 2
      stderr: |
        faultline: 'kafka-broker-api-versions.sh' is not installed here. Where it is, use --via 'ssh HOST', --via 'docker exec NAME' or --via 'kubectl exec POD --'
        faultline connect: 'kafka-topics.sh' is not installed here. Where it is, use --via 'ssh HOST', --via 'docker exec NAME' or --via 'kubectl exec POD --'
    - run: connect kafka --via 'sh -c' --once
      exit: 2
      stderr: |
        running: sh -c 'kafka-topics.sh --bootstrap-server localhost:9092 --describe'
        running: sh -c 'kafka-topics --bootstrap-server localhost:9092 --describe'
        running: sh -c '/opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --describe'
        running: sh -c '/opt/bitnami/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --describe'
        running: sh -c 'kafka-broker-api-versions.sh --bootstrap-server localhost:9092'
        running: sh -c 'kafka-broker-api-versions --bootstrap-server localhost:9092'
        running: sh -c '/opt/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server localhost:9092'
        running: sh -c '/opt/bitnami/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server localhost:9092'
        faultline: 'kafka-broker-api-versions.sh' failed, with status 127: sh: 1: kafka-broker-api-versions.sh: not found
        running: sh -c 'kafka-metadata-quorum.sh --bootstrap-server localhost:9092 describe --replication'
        running: sh -c 'kafka-metadata-quorum --bootstrap-server localhost:9092 describe --replication'
        running: sh -c '/opt/kafka/bin/kafka-metadata-quorum.sh --bootstrap-server localhost:9092 describe --replication'
        running: sh -c '/opt/bitnami/kafka/bin/kafka-metadata-quorum.sh --bootstrap-server localhost:9092 describe --replication'
        faultline connect: 'kafka-topics.sh' failed, with status 127: sh: 1: kafka-topics.sh: not found
    # a server that doesn't answer, on the host of another one that does
    - run: connect redis 10.0.0.1:7001 10.0.0.1:7002 --once
      exit: 0
      stdout: |
        already down: 10.0.0.1:7001
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 2 shards if 10.0.0.1:7002 fails; data is at risk for 1 shard if 10.0.0.1:7002 fails

        nodes.txt: no requirements are set. Single points of failure:
          member 10.0.0.1:7002 stops masters and shards

          If one fails  member, host
          masters       down
          shards        down, may lose all, would lose up to 1 h

          assumes:  shards has shards that continue without the others
          terms:    'may lose' means lost if what failed never returns

        nodes.txt: note[FL093] no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE

        nodes.txt: note[FL098] '10.0.0.1:7001' did not answer, and counts as down

          more:  faultline explain FL093 FL098

        passed: no requirements are set (2 notes)
      stderr: |
        running: redis-cli -h 10.0.0.1 -p 7001 CLUSTER NODES
        running: redis-cli -h 10.0.0.1 -p 7002 CLUSTER NODES
    # the first server is down, and its messages are no answer
    - run: connect etcd e3 e1 --once
      exit: 1
      stdout: |
        already down: e3
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 1 shard if e1 fails

            Service  Requirement    Worst case
          ✓ etcd     member (data)  down

        members.json: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        members.json: note[FL098] 'e3' did not answer, and counts as down

        members.json:1:1: warning[FL201] 'etcd' stops if e1 fails
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: e3
          = fix: bring back member e3

          more:  faultline explain FL093 FL098

        failed: 1 of 2 requirements is missed (etcd); 1 warning, 2 notes
      stderr: |
        running: etcdctl --endpoints=e3:2379 member list -w json
        running: etcdctl --endpoints=e1:2379 member list -w json
        running: etcdctl --endpoints=e1:2379 endpoint status --cluster -w json 2>&1
    # all servers are asked whether they are up
    - run: connect zookeeper z1 z2 z3 --once
      exit: 1
      stdout: |
        already down: z3
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 1 shard if z1 fails

            Service    Requirement  Worst case
          ✓ zookeeper  node (data)  down

        state-z1.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        state-z3.txt: note[FL098] 'z3' did not answer, and counts as down

        servers.txt:1:1: warning[FL201] 'zookeeper' stops if z1 fails
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: z3
          = fix: bring back node z3

          more:  faultline explain FL093 FL098

        failed: 1 of 2 requirements is missed (zookeeper); 1 warning, 2 notes
      stderr: |
        running: curl -sS gopher://z1:2181/_srvr
        running: curl -sS gopher://z2:2181/_srvr
        running: curl -sS gopher://z3:2181/_srvr
        running: zkCli.sh -server z1:2181 config
        faultline: 'curl' failed, with status 7: curl: (7) Failed to connect to localhost port 8008: Connection refused
    # no message and no file name has the password of an address
    - run: connect zookeeper z1 ana:sesame@z3 --once
      exit: 1
      stdout: |
        already down: z3
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 1 shard if z1 fails

            Service    Requirement  Worst case
          ✓ zookeeper  node (data)  down

        state-z1.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        state-z3.txt: note[FL098] 'z3' did not answer, and counts as down

        servers.txt:1:1: warning[FL099] machines of ZooKeeper that were down can count as up; this shows their states: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
          |
        1 | server.1=z1:2888:3888:participant;0.0.0.0:2181
          | ^

        servers.txt:2:1: warning[FL099] no output has the state of z2
          |
        2 | server.2=z2:2888:3888:participant;0.0.0.0:2181
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: add the output of: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server

        servers.txt:1:1: warning[FL201] 'zookeeper' stops if z1 fails
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: z3
          = fix: bring back node z3

          more:  faultline explain FL093 FL098 FL099

        failed: 1 of 2 requirements is missed (zookeeper); 3 warnings, 2 notes
      stderr: |
        running: curl -sS gopher://z1:2181/_srvr
        running: curl -sS gopher://ana:PASSWORD@z3:2181/_srvr
        running: zkCli.sh -server z1:2181 config
        faultline: 'curl' failed, with status 7: curl: (7) Failed to connect to localhost port 8008: Connection refused
    # a placement has the one that is down, too
    - run: connect zookeeper z1 z2 z3 -o -
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: ZooKeeper, from state-z1.txt, state-z2.txt, state-z3.txt and servers.txt
        levels: [node]
        topology: [z1, z2, z3]
        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [z1, z2, z3]
        scenarios:
          as-found:
            - kill z3
        doubts:
          state-z3:
            reading: state
            machines: [z3]
      mentions: |
        curl z1 2181 | curl z2 2181 | curl z3 2181 | z1 2181 | curl 7 curl 7 8008 | state-z1.txt | state-z2.txt | state-z3.txt | 1 3 | z3
        z3 as-found 3 | z3
      says: |
        state-z1.txt: ZooKeeper, the state of a server: no machines
        state-z3.txt: ZooKeeper, no answer: no machines
        servers.txt: ZooKeeper, zoo.cfg or conf: 1 shard, 3 machines
        note: 'z3' did not answer, and counts as down
        text: z3 didn't answer
        fix: check whether it runs, and can be reached
    # an address with a scheme, and one that is named twice
    - run: connect zookeeper gopher://z1:2181 z2 z3 z3 --once
      exit: 1
      stdout: |
        already down: z3
        now: all shards accept writes and reads
        worst next failure: writes and reads stop for 1 shard if z1 fails

            Service    Requirement  Worst case
          ✓ zookeeper  node (data)  down

        state-z1:2181.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE

        state-z3.txt: note[FL098] 'z3' did not answer, and counts as down

        servers.txt:1:1: warning[FL201] 'zookeeper' stops if z1 fails
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 only while something is down: z3
          = fix: bring back node z3

          more:  faultline explain FL093 FL098

        failed: 1 of 2 requirements is missed (zookeeper); 1 warning, 2 notes
      stderr: |
        running: curl -sS gopher://z1:2181/_srvr
        running: curl -sS gopher://z2:2181/_srvr
        running: curl -sS gopher://z3:2181/_srvr
        running: zkCli.sh -server z1:2181 config
        faultline: 'curl' failed, with status 7: curl: (7) Failed to connect to localhost port 8008: Connection refused
