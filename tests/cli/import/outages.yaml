- name: import-leaderless
  fixture: import-leaderless
  steps:
    # all servers follow
    - run: import peers.txt
      exit: 0
      stdout: |
        # faultline import peers.txt
        faultline: 1
        title: Consul, from peers.txt
        levels: [node]

        topology: [reg-0, reg-1, reg-2]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [reg-0, reg-1, reg-2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop consul

        doubts:                               # what the exports leave unknown; remove what you have resolved
          consul-states:
            text: no output shows which Consul machines are down
            reading: state
            machines: [reg-0, reg-1, reg-2]
            run: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
      stderr: |
        peers.txt: Consul, operator raft list-peers: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of Consul that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json (peers.txt:1)
        note: 'consul' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (peers.txt:2)
    # most of them are down, so that is the reason
    - run: import peers.txt members.txt
      exit: 0
      stdout: |
        # faultline import peers.txt members.txt
        faultline: 1
        title: Consul, from peers.txt and members.txt
        levels: [dc, node]

        topology:
          oslo: [reg-0, reg-1, reg-2]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [reg-0, reg-1, reg-2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill reg-1 reg-2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          consul-minority:
            text: only members without a majority say that reg-1 and reg-2 are down
            reading: state
            machines: [reg-1, reg-2]
            fix: ask another member, or check whether these run
          consul-other-side:
            text: reg-1 and reg-2 may be the majority that still works
            reading: more
            machines: [reg-1, reg-2]
            fix: ask one of them
      stderr: |
        peers.txt: Consul, operator raft list-peers: 1 shard, 3 machines
        members.txt: Consul, consul members: 1 shard, no machines
        note: reg-1, reg-2 were down when the export was made; scenario 'as-found' starts with them down (peers.txt:3)
    # in one region
    - run: import nomad.txt
      exit: 0
      stdout: |
        # faultline import nomad.txt
        faultline: 1
        title: Nomad, from nomad.txt
        levels: [dc, node]

        topology:
          hall-a: [job-0.north]
          hall-b: [job-1.north]
          hall-c: [job-2.north]
          hall-d: [job-3.south]

        services:
          nomad:
            system: nomad
            survive: {writes: [dc], reads: [dc], data: [dc], min_replicas: 2} # default requirement
            shards:
              north: [job-0.north, job-1.north, job-2.north]
              south: [job-3.south]

        scenarios:
          as-found:                           # down at the time of the export
            - stop nomad/north
      stderr: |
        nomad.txt: Nomad, nomad server members: 2 shards, 4 machines
        note: 'north' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (nomad.txt:2)
    - run: import vault.json
      exit: 0
      stdout: |
        # faultline import vault.json
        faultline: 1
        title: Vault, from vault.json
        levels: [node]

        topology: [vault-1, vault-2]

        services:                             # no default requirement: no level has three domains
          vault:
            system: vault
            replicas: [vault-1, vault-2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop vault

        doubts:                               # what the exports leave unknown; remove what you have resolved
          consul-states:
            text: no output shows which Vault machines are down
            reading: state
            machines: [vault-1, vault-2]
            run: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
      stderr: |
        vault.json: Vault, vault operator raft list-peers: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of Vault that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json (vault.json:1)
        note: 'vault' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (vault.json:1)
    # one of two clusters, with the consensus store
    - run: import patroni.txt ../import-etcd-down/members.json
      exit: 0
      stdout: |
        # faultline import patroni.txt members.json
        faultline: 1
        title: Patroni and etcd, from patroni.txt and members.json
        levels: [node]

        topology: [earth, mars, shop-1, shop-2, venus, wiki-2, wiki-3]

        services:
          etcd:
            system: etcd
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [earth, mars, venus]
          shop:
            system: postgres-patroni
            needs: {etcd: read-only}
            survive: {writes: [node], reads: [node]} # default requirement
            replicas:
              - shop-1
              - {at: shop-2, role: standby}
          wiki:
            system: postgres-patroni
            needs: {etcd: read-only}
            survive: {writes: [node], reads: [node]} # default requirement
            replicas:
              - wiki-2
              - {at: wiki-3, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - stop wiki

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
          etcd-states:
            text: no output shows which etcd machines are down
            reading: state
            machines: [earth, mars, venus]
            run: etcdctl endpoint status --cluster -w json
      stderr: |
        patroni.txt: Patroni, patronictl list: 2 shards, 4 machines
        ../import-etcd-down/members.json: etcd, etcdctl member list: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (../import-etcd-down/members.json:1)
        note: 'wiki' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (patroni.txt:4)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (patroni.txt:1)
    - run: import patroni.txt ../import-etcd-down/members.json peers.txt
      exit: 0
      stdout: |
        # faultline import patroni.txt members.json peers.txt
        faultline: 1
        title: Patroni and etcd and Consul, from patroni.txt, members.json and peers.txt
        levels: [node]

        topology: [earth, mars, reg-0, reg-1, reg-2, shop-1, shop-2, venus, wiki-2, wiki-3]

        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [reg-0, reg-1, reg-2]
          etcd:
            system: etcd
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [earth, mars, venus]
          shop:
            system: postgres-patroni
            survive: {writes: [node], reads: [node]} # default requirement
            replicas:
              - shop-1
              - {at: shop-2, role: standby}
          wiki:
            system: postgres-patroni
            survive: {writes: [node], reads: [node]} # default requirement
            replicas:
              - wiki-2
              - {at: wiki-3, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - stop consul and stop wiki

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
          exports-skipped:
            text: "several services can be the consensus store that elects the leader: add 'needs: {etcd: read-only}' with the name of the right one"
            reading: none
          etcd-states:
            text: no output shows which etcd machines are down
            reading: state
            machines: [earth, mars, venus]
            run: etcdctl endpoint status --cluster -w json
          consul-states:
            text: no output shows which Consul machines are down
            reading: state
            machines: [reg-0, reg-1, reg-2]
            run: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
      stderr: |
        patroni.txt: Patroni, patronictl list: 2 shards, 4 machines
        ../import-etcd-down/members.json: etcd, etcdctl member list: 1 shard, 3 machines
        peers.txt: Consul, operator raft list-peers: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of etcd that were down can count as up; this shows their states: etcdctl endpoint status --cluster -w json (../import-etcd-down/members.json:1)
        warning: machines of Consul that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json (peers.txt:1)
        note: 'consul' and 1 more served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops them (peers.txt:2)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (patroni.txt:1)
        note: several services can be the consensus store that elects the leader: add 'needs: {etcd: read-only}' with the name of the right one (patroni.txt:1)
    - run: import mysql.txt
      exit: 0
      stdout: |
        # faultline import mysql.txt
        faultline: 1
        title: MySQL Group Replication, from mysql.txt
        levels: [node]

        topology: [my-1, my-2, my-3]

        services:
          mysql:
            system: mysql-group-replication
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [my-1, my-2, my-3]

        scenarios:
          as-found:                           # down at the time of the export
            - stop mysql
      stderr: |
        mysql.txt: MySQL Group Replication, replication_group_members: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 'mysql' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (mysql.txt:1)
    - run: import cluster.json
      exit: 0
      stdout: |
        # faultline import cluster.json
        faultline: 1
        title: MySQL Group Replication, from cluster.json
        levels: [node]

        topology: [cash-1, cash-2, cash-3]

        services:
          cash:
            system: mysql-group-replication
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [cash-1, cash-2, cash-3]

        scenarios:
          as-found:                           # down at the time of the export
            - stop cash
            - kill cash-3
      stderr: |
        cluster.json: MySQL Group Replication, status() of MySQL Shell: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: cash-3 was down when the export was made; scenario 'as-found' starts with it down (cluster.json:4)
        note: 'cash' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (cluster.json:1)
    # one of two queues; the partition is only noted
    - run: import queues.json nodes.json
      exit: 0
      stdout: |
        # faultline import queues.json nodes.json
        faultline: 1
        title: RabbitMQ, from queues.json and nodes.json
        levels: [node]

        topology: [rabbit@mq1, rabbit@mq2, rabbit@mq3]

        services:
          queues:
            system: rabbitmq-quorum
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            shards:
              mails: [rabbit@mq2, rabbit@mq1, rabbit@mq3]
              orders: [rabbit@mq1, rabbit@mq2, rabbit@mq3]

        scenarios:
          as-found:                           # down at the time of the export
            - stop queues/orders

        doubts:                               # what the exports leave unknown; remove what you have resolved
          rabbitmq-vhosts:
            text: virtual hosts other than '/' are missing, if there are any
            reading: none
            run: rabbitmqctl list_vhosts
          rabbitmq-metadata:
            text: the metadata store of RabbitMQ needs 2 of its 3 nodes, unless it is Mnesia
            reading: more
            machines: [rabbit@mq1, rabbit@mq2, rabbit@mq3]
            spare: 1
            run: "rabbitmqctl list_feature_flags   # khepri_db"
      stderr: |
        queues.json: RabbitMQ, /api/queues: 2 shards, 3 machines
        nodes.json: RabbitMQ, /api/nodes: no more machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 'orders' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (queues.json:1)
        note: 2 nodes report a network partition: until one side is restarted, messages can differ between both (nodes.json:1)

- name: import-lost
  fixture: import-lost
  steps:
    # no list has the pods, one of them, or the node of one
    - run: import shards.txt --topology nodes.json
      exit: 1
      stderr: |
        shards.txt: Elasticsearch, _cat/shards: 1 shard, 2 machines
        nodes.json: Kubernetes, kubectl get: 3 more machines
        shards.txt:1:1: error[FL093] no export has the location of tracks-data-0 and tracks-data-7, which have replicas
          |
        1 | trips 0 p STARTED 120 5.1kb 10.60.1.7 tracks-data-0
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: add the output of 'kubectl get pods -A -o json', or add a table with --topology: 'node,az' and a row such as 'tracks-data-0,nordic-a'
    - run: import shards.txt --topology nodes.json --topology pods.json
      exit: 1
      stderr: |
        shards.txt: Elasticsearch, _cat/shards: 1 shard, 2 machines
        nodes.json: Kubernetes, kubectl get: 3 more machines
        pods.json: Kubernetes, kubectl get: no more machines
        shards.txt:2:1: error[FL093] no export has the location of tracks-data-7, which has replicas
          |
        2 | trips 0 r STARTED 120 5.1kb 10.60.9.9 tracks-data-7
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: add the output of 'kubectl get pods -A -o json', or add a table with --topology: 'node,az' and a row such as 'tracks-data-7,nordic-a'
    - run: import nodes.json shards.txt new-node.json
      exit: 1
      stderr: |
        nodes.json: Kubernetes, kubectl get: 3 machines
        shards.txt: Elasticsearch, _cat/shards: 1 shard, 2 machines
        new-node.json: Kubernetes, kubectl get: 1 shard, 1 machine
        shards.txt:2:1: error[FL093] no export has the location of pool-z-9, which has replicas
          |
        2 | trips 0 r STARTED 120 5.1kb 10.60.9.9 tracks-data-7
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: add the output of 'kubectl get nodes -o json', or add a table with --topology: 'node,az' and a row such as 'pool-z-9,nordic-a'
        new-node.json:2:1: note[FL097] 1 workload is skipped: another export has the shards of its pods
          |
        2 | {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "tracks-data-0", "namespace": "search", "ownerReference...
          | ^
    - run: import shards.txt --topology zones.csv
      exit: 0
      stdout: |
        # faultline import shards.txt --topology zones.csv
        faultline: 1
        title: Elasticsearch and CSV, from shards.txt and zones.csv
        levels: [az, node]

        topology:
          nordic-a: [tracks-data-0]
          nordic-c: [tracks-data-7]

        services:                             # no default requirement: no level has three domains
          shards:
            system: elasticsearch
            shards:
              trips-0: [tracks-data-0, tracks-data-7]
      stderr: |
        shards.txt: Elasticsearch, _cat/shards: 1 shard, 2 machines
        zones.csv: CSV, a table: no more machines
    # two machines have the short name
    - run: import members.csv --topology twins.csv
      exit: 1
      stderr: |
        members.csv: CSV, a table: 1 shard, 2 machines
        twins.csv: CSV, a table: 2 more machines
        members.csv:2:10: error[FL093] no export has the location of web1, which has replicas
          |
        2 | sessions,web1
          |          ^~~~
          = fix: 'web1' is the name of several machines; add a table with --topology: 'node,az' and a row such as 'web1,west'
    # no locations at all
    - run: import shards.txt
      exit: 0
      stdout: |
        # faultline import shards.txt
        faultline: 1
        title: Elasticsearch, from shards.txt
        levels: [node]

        topology: [tracks-data-0, tracks-data-7]

        services:                             # no default requirement: no level has three domains
          shards:
            system: elasticsearch
            shards:
              trips-0: [tracks-data-0, tracks-data-7]
      stderr: |
        shards.txt: Elasticsearch, _cat/shards: 1 shard, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE

- name: import-no-answer
  fixture: import-no-answer
  steps:
    # a standby, a primary and a stream's server that didn't answer
    - run: import postgres-n1.txt postgres-n2.txt postgres-n3.txt
      exit: 0
      stdout: |
        # faultline import postgres-n1.txt postgres-n2.txt postgres-n3.txt
        faultline: 1
        title: PostgreSQL, from postgres-n1.txt, postgres-n2.txt and postgres-n3.txt
        levels: [server]

        topology: [n1, n2, n3]

        services:
          postgres:
            system: primary-standby
            survive: {writes: [server], reads: [server]} # default requirement
            replicas:
              - n1
              - {at: n2, role: standby}
              - {at: n3, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - kill n3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-n3:
            text: n3 didn't answer
            reading: state
            machines: [n3]
            fix: check whether it runs, and can be reached
      stderr: |
        postgres-n1.txt: PostgreSQL, pg_stat_replication: 2 machines
        postgres-n2.txt: PostgreSQL, pg_stat_replication: no more machines
        postgres-n3.txt: PostgreSQL, no answer: no more machines
        note: 'n3' did not answer, and counts as down
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: n3 was down when the export was made; scenario 'as-found' starts with it down (postgres-n1.txt:3)
    - run: import jsz-n1.json jsz-n2.json jsz-n3.json
      exit: 0
      stdout: |
        # faultline import jsz-n1.json jsz-n2.json jsz-n3.json
        faultline: 1
        title: NATS JetStream, from jsz-n1.json, jsz-n2.json and jsz-n3.json
        levels: [server]

        topology: [n1, n2, n3]

        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server]} # default requirement
            shards:
              orders: [n1, n2, n3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill n3
      stderr: |
        jsz-n1.json: NATS JetStream, /jsz: 2 machines
        jsz-n2.json: NATS JetStream, /jsz: 1 more machine
        jsz-n3.json: NATS JetStream, no answer: no more machines
        note: 'n3' did not answer, and counts as down
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: n3 was down when the export was made; scenario 'as-found' starts with it down (jsz-n1.json:35)
    # n2 was down when n3 started, so only n1 knows its name
    - run: import unnamed-n1.json unnamed-n3.json
      exit: 0
      stdout: |
        # faultline import unnamed-n1.json unnamed-n3.json
        faultline: 1
        title: NATS JetStream, from unnamed-n1.json and unnamed-n3.json
        levels: [server]

        topology: [n1, n2, n3]

        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server]} # default requirement
            shards:
              orders: [n3, n1, n2]

        scenarios:
          as-found:                           # down at the time of the export
            - kill n2
      stderr: |
        unnamed-n1.json: NATS JetStream, /jsz: 2 machines
        unnamed-n3.json: NATS JetStream, /jsz: 1 more machine
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: n2 was down when the export was made; scenario 'as-found' starts with it down (unnamed-n1.json:29)
    - run: import unnamed-n3.json
      exit: 0
      stdout: |
        # faultline import unnamed-n3.json
        faultline: 1
        title: NATS JetStream, from unnamed-n3.json
        levels: [server]

        topology: [44jzkV9D, n1, n3]

        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server]} # default requirement
            shards:
              orders: [n3, 44jzkV9D, n1]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 44jzkV9D

        doubts:                               # what the exports leave unknown; remove what you have resolved
          nats-servers:
            text: a server lists only the streams that it has, and some weren't asked
            reading: more
            run: curl -sS 'http://HOST:8222/jsz?accounts=true&streams=true&config=true&limit=1000000', for each server
      stderr: |
        unnamed-n3.json: NATS JetStream, /jsz: 1 machine
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 44jzkV9D was down when the export was made; scenario 'as-found' starts with it down (unnamed-n3.json:52)
        warning: a server lists only the streams that it has: also import /jsz of the others (unnamed-n3.json:1)
    # one server answers, one has no quorum, and one is silent
    - run: import state-z1.txt state-z2.txt state-z3.txt servers.txt
      exit: 0
      stdout: |
        # faultline import state-z1.txt state-z2.txt state-z3.txt servers.txt
        faultline: 1
        title: ZooKeeper, from state-z1.txt, state-z2.txt, state-z3.txt and servers.txt
        levels: [node]

        topology: [z1, z2, z3]

        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [z1, z2, z3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill z2 z3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          exports-silent:
            text: z2 and z3 didn't answer
            reading: state
            machines: [z2, z3]
            fix: check whether it runs, and can be reached
      stderr: |
        state-z1.txt: ZooKeeper, the state of a server: no machines
        state-z2.txt: ZooKeeper, the state of a server: no machines
        state-z3.txt: ZooKeeper, no answer: no machines
        servers.txt: ZooKeeper, zoo.cfg or conf: 1 shard, 3 machines
        note: 'z2' serves nothing, and counts as down (state-z2.txt:1)
        note: 'z3' did not answer, and counts as down
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: z2, z3 were down when the export was made; scenario 'as-found' starts with them down (servers.txt:7)
    - run: import state-z1.txt servers.txt
      exit: 0
      stdout: |
        # faultline import state-z1.txt servers.txt
        faultline: 1
        title: ZooKeeper, from state-z1.txt and servers.txt
        levels: [node]

        topology: [z1, z2, z3]

        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [z1, z2, z3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          zookeeper-unlisted:
            text: no output has the states of z2 and z3
            reading: state
            machines: [z2, z3]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      stderr: |
        state-z1.txt: ZooKeeper, the state of a server: no machines
        servers.txt: ZooKeeper, zoo.cfg or conf: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of ZooKeeper that were down can count as up; this shows their states: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server (servers.txt:5)
        warning: no output has the states of z2 and z3 (servers.txt:7)
    # no other export has the members
    - run: import postgres-n3.txt
      exit: 1
      stderr: |
        postgres-n3.txt: PostgreSQL, no answer: no machines
        postgres-n3.txt:1:1: error[FL090] this export is empty
          |
        1 | 
          | ^
          = fix: the command that wrote it may have failed: run it again, and read its messages
    - run: import state-z1.txt
      exit: 1
      stderr: |
        state-z1.txt: ZooKeeper, the state of a server: no machines
        state-z1.txt:1:1: error[FL091] this doesn't have the other servers: import zoo.cfg, or the output of 'zkCli.sh -server HOST:2181 config', too
          |
        1 | Zookeeper version: 3.8.0-${mvngit.commit.id}, built on 2024-12-29 17:54 UTC
          | ^
          = fix: 'faultline import --how zookeeper' shows what to run
    - run: check postgres-n1.txt postgres-n2.txt postgres-n3.txt
      exit: 1
      stdout: |
        already down: n3
        now: all shards accept writes and reads
        worst next failure: writes and reads stop and data is at risk for 1 shard if n1 fails

        postgres-n1.txt:1:1: error[FL201] 'postgres' stops if n1 fails
          = why: it loses its primary, and failover is manual
          = fix: set 'failover: auto' for postgres
          = how: let a failover manager promote the standby
          = cost: without fencing, a partition can leave two primaries

        postgres-n1.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with another file

        postgres-n3.txt: note[FL098] 'n3' did not answer, and counts as down

          If one fails    server
          postgres      ✕ STALE READS

          more:  faultline explain FL093 FL098

        failed: 1 requirement is missed (2 notes)
    # a server without streams
    - run: import jsz-n1.json idle.json
      exit: 0
      stdout: |
        # faultline import jsz-n1.json idle.json
        faultline: 1
        title: NATS JetStream, from jsz-n1.json and idle.json
        levels: [server]

        topology: [n1, n2, n3]

        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server]} # default requirement
            shards:
              orders: [n1, n2, n3]

        scenarios:
          as-found:                           # down at the time of the export
            - stop streams n3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          nats-servers:
            text: a server lists only the streams that it has, and some weren't asked
            reading: more
            run: curl -sS 'http://HOST:8222/jsz?accounts=true&streams=true&config=true&limit=1000000', for each server
          state-n3:
            text: no output has the state of n3
            reading: state
            machines: [n3]
      stderr: |
        jsz-n1.json: NATS JetStream, /jsz: 2 machines
        idle.json: NATS JetStream, /jsz: no more machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 1 of 3 replicas were up but not in sync, and are stopped in scenario 'as-found'
        warning: a server lists only the streams that it has: also import /jsz of the others (idle.json:1)
        warning: no output has the state of n3 (jsz-n1.json:35)
    # a placement file that refers to them
    - run: can refer.yaml drain n2
      exit: 1
      stdout: |
        no: n2 can't be drained. streams would stop.

          Service  Quorum         Then
          streams  1 up, needs 2  DOWN

          already down:  n3
          first:         bring back n3
    - run: check alone.yaml
      exit: 1
      stdout: |
        postgres-n3.txt:1:1: error[FL090] this export is empty
          |
        1 | 
          | ^
          --> alone.yaml:4:25
          |
        4 |   db: {replicas: {from: {file: postgres-n3.txt}}}
          |                         - imported here
          = fix: the command that wrote it may have failed: run it again, and read its messages

          more:  faultline explain FL090

        failed: 1 error

- name: import-outages
  fixture: import-outages
  steps:
    # Kafka: a partition without a leader, and one below min.insync.replicas
    - run: import topics.txt
      exit: 0
      stdout: |
        # faultline import topics.txt
        faultline: 1
        title: Kafka, from topics.txt
        levels: [broker]

        topology: [broker-1, broker-2, broker-3]

        services:
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]} # default requirement
            shards:
              pay-0: [broker-1, broker-2, broker-3]
              pay-1: [broker-2, broker-3, broker-1]
              pay-2: [broker-3, broker-1, broker-2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop kafka-min2/pay-0 broker-2 and stop kafka-min2/pay-0 broker-3 and stop kafka-min2/pay-1 broker-3
            - kill broker-1

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-broker-1:
            text: broker-1 is in sync nowhere, and may be up or down
            reading: state
            machines: [broker-1]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      stderr: |
        topics.txt: Kafka, kafka-topics --describe: 3 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: broker-1 was down when the export was made; scenario 'as-found' starts with it down (topics.txt:2)
        note: 3 of 9 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 1 broker is in sync nowhere and leads nothing, so it counts as down: 'kafka-broker-api-versions.sh' shows whether it answers (topics.txt:2)
    - run: check topics.txt --quiet
      exit: 1
      stdout: |
        topics.txt:2:9: error[FL203] 'pay-0' accepts no writes already
          = for: 2 partitions: pay-0 and pay-1
          = why: it has 0 of 3 replicas left, and needs 2 to write
          = fix: 'faultline revive' shows how to get it running again

        topics.txt:3:9: warning[FL201] 'pay-1' stops if broker-2 fails
          = for: 2 partitions: pay-1 and pay-2
          = why: it has 0 of 3 replicas left, and needs 2 to write
                 only while something is down: broker-1, 3 stopped replicas
          = lacks: one more broker for kafka-min2

        topics.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with another file

        topics.txt: note[FL098] 3 of 9 replicas were up but not in sync, and count as stopped

        topics.txt:2:49: note[FL098] 1 broker is in sync nowhere and leads nothing, so it counts as down: 'kafka-broker-api-versions.sh' shows whether it answers
          |
        2 |     Topic: pay  Partition: 0    Leader: none    Replicas: 1,2,3 Isr: 1
          |                                                           ^
    - run: can topics.txt drain broker-3
      exit: 1
      stdout: |
        no: broker-3 can't be drained. kafka-min2 would stop.

          Service                        Quorum              Then
          kafka-min2, partition pay-0    0 in sync, needs 2  DOWN
          kafka-min2, 2 of 3 partitions  1 in sync, needs 2  READ-ONLY

          already down:  broker-1
          behind:        broker-2 is not in sync with kafka-min2
                         broker-3 is not in sync with kafka-min2
          why:           kafka-min2, partition pay-0  1 replica is out of sync or stopped, although the machine is up
                         kafka-min2 is failing already, and would lose another replica
    - run: watch --once topics.txt
      exit: 1
      stdout: |
        already down: broker-1, 3 stopped replicas
        now: writes stop for 2 shards; reads stop for 1 shard
        worst next failure: writes and reads stop and data is at risk for 1 shard if broker-2 fails

        topics.txt:2:9: error[FL203] 'pay-0' accepts no writes already
          = for: 2 partitions: pay-0 and pay-1
          = why: it has 0 of 3 replicas left, and needs 2 to write
          = fix: 'faultline revive' shows how to get it running again

        topics.txt:3:9: warning[FL201] 'pay-1' stops if broker-2 fails
          = for: 2 partitions: pay-1 and pay-2
          = why: it has 0 of 3 replicas left, and needs 2 to write
                 only while something is down: broker-1, 3 stopped replicas
          = lacks: one more broker for kafka-min2

        topics.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE

        topics.txt: note[FL098] 3 of 9 replicas were up but not in sync, and count as stopped

        topics.txt:2:49: note[FL098] 1 broker is in sync nowhere and leads nothing, so it counts as down: 'kafka-broker-api-versions.sh' shows whether it answers
          |
        2 |     Topic: pay  Partition: 0    Leader: none    Replicas: 1,2,3 Isr: 1
          |                                                           ^

          If one fails    broker
          kafka-min2    ✕ DOWN

          more:  faultline explain FL093 FL098 FL203

        failed: 2 of 2 requirements are missed (1 other error, 1 warning, 3 notes)
    # ... and the last replica in sync
    - run: can last-in-sync.txt drain broker-1
      exit: 1
      stdout: |
        no: broker-1 can't be drained. kafka-min1 would stop.

          Service                      Quorum              Then
          kafka-min1, partition pay-0  0 in sync, needs 1  DOWN
          kafka-min1, partition pay-1  2 in sync, needs 1  degraded

          behind:   broker-2 is not in sync with kafka-min1
                    broker-3 is not in sync with kafka-min1
          why:      kafka-min1, partition pay-0  2 replicas are out of sync or stopped, although the machines are up
          first:    wait until broker-2 and broker-3 have caught up
          instead:  broker-2 or broker-3 can be drained
    - run: can last-in-sync.txt drain broker-3
      exit: 0
      stdout: |
        yes: broker-3 can be drained. kafka-min1 would have no spare.

          Service                      Quorum              Then
          kafka-min1, partition pay-0  1 in sync, needs 1  no spare
          kafka-min1, partition pay-1  2 in sync, needs 1  degraded

          behind:  broker-2 is not in sync with kafka-min1
                   broker-3 is not in sync with kafka-min1
    # ... an eligible leader is as good as one in sync
    - run: import eligible.txt
      exit: 0
      stdout: |
        # faultline import eligible.txt
        faultline: 1
        title: Kafka, from eligible.txt
        levels: [broker]

        topology: [broker-1, broker-2, broker-3]

        services:
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]} # default requirement
            shards:
              pay-0: [broker-1, broker-2, broker-3]

        scenarios:
          as-found:                           # down at the time of the export
            - stop kafka-min2 broker-2 and stop kafka-min2 broker-3
            - kill broker-1 broker-2 broker-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-out-of-sync:
            text: broker-1, broker-2 and broker-3 are in sync nowhere, and may be up or down
            reading: state
            machines: [broker-1, broker-2, broker-3]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      stderr: |
        eligible.txt: Kafka, kafka-topics --describe: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: broker-1, broker-2, broker-3 were down when the export was made; scenario 'as-found' starts with them down (eligible.txt:2)
        note: 3 brokers are in sync nowhere and lead nothing, so they count as down: 'kafka-broker-api-versions.sh' shows whether they answer (eligible.txt:2)
    # ... filters tell what the lines lack
    - run: import filtered.txt
      exit: 0
      stdout: |
        # faultline import filtered.txt
        faultline: 1
        title: Kafka, from filtered.txt
        levels: [broker]

        topology: [broker-1, broker-2, broker-3]

        services:
          kafka-min2:                         # topics with min.insync.replicas=2
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]} # default requirement
            shards:
              pay-0: [broker-1, broker-2, broker-3]
              pay-4: [broker-2, broker-3, broker-1]

        scenarios:
          as-found:                           # down at the time of the export
            - stop kafka-min2 broker-3 and stop kafka-min2/pay-0 broker-2 and stop kafka-min2/pay-4 broker-1

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-partitions:
            text: filtered.txt has only some partitions
            reading: more
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
          state-broker-3:
            text: no output has the state of broker-3
            reading: state
            machines: [broker-3]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      stderr: |
        filtered.txt: Kafka, kafka-topics --describe: 2 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: 4 of 6 replicas were up but not in sync, and are stopped in scenario 'as-found'
        warning: 1 topic has only some of its partitions here, as filters such as --under-replicated-partitions print it: 'kafka-topics.sh --describe' without filters prints all (filtered.txt:2)
        warning: no output has the state of broker-3 (filtered.txt:2)
    - run: import kcat.txt
      exit: 0
      stdout: |
        # faultline import kcat.txt
        faultline: 1
        title: Kafka, from kcat.txt
        levels: [broker]

        topology: [broker-1, broker-2, broker-3, unassigned]

        services:
          kafka:
            system: kafka
            survive: {writes: [broker], reads: [broker], min_replicas: 2} # default requirement
            shards:
              pay-0: [broker-3]
              pay-1: [broker-2, broker-1]
              pay-2: [unassigned]

        scenarios:
          as-found:                           # down at the time of the export
            - kill broker-3 unassigned

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-min-insync:
            text: kcat.txt lacks min.insync.replicas, which is usually 2
            reading: value
            services: [kafka]
            else: {min_insync: 2}
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
          kafka-lost:
            text: 1 shard has no replica left, and no export says where the last one was
            reading: none
            machines: [unassigned]
      stderr: |
        kcat.txt: Kafka, kcat -L: 3 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: broker-3 was down when the export was made; scenario 'as-found' starts with it down (kcat.txt:7)
        note: 1 topic comes without its parameters: min.insync.replicas=1 is assumed; 'kafka-topics.sh --describe' prints them (kcat.txt:6)
        note: 1 shard has no replica left, and is imported as down (kcat.txt:6)
    - run: import quorum.txt
      exit: 0
      stdout: |
        # faultline import quorum.txt
        faultline: 1
        title: Kafka, from quorum.txt
        levels: [node]

        topology: [controller-3000, controller-3001, controller-3002]

        services:
          controllers:
            system: kraft
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [controller-3000, controller-3001, controller-3002]

        scenarios:
          as-found:                           # down at the time of the export
            - stop controllers

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kafka-controller-states:
            text: quorum.txt doesn't show whether controller-3000, controller-3001 and controller-3002 follow the leader
            reading: state
            machines: [controller-3000, controller-3001, controller-3002]
            run: kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
      stderr: |
        quorum.txt: Kafka, kafka-metadata-quorum describe: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE
        note: 'controllers' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (quorum.txt:5)
    # a placement file that refers to the export
    - run: check reference.yaml --quiet --after as-found
      exit: 1
      stdout: |
        reference.yaml: checked after 'as-found'

        reference.yaml:7:17: error[FL203] 'pay-0' accepts no writes already
          = for: 2 partitions: pay-0 and pay-1
          = why: it has 0 of 3 replicas left, and needs 2 to write
          = fix: 'faultline revive' shows how to get it running again

        reference.yaml:3:3: note[FL098] broker-1 was down when the export was made; scenario 'as-found' starts with it down
          |
        3 |   from: {file: topics.txt}
          |   ^~~~
          --> topics.txt:2:49
          |
        2 |     Topic: pay  Partition: 0    Leader: none    Replicas: 1,2,3 Isr: 1
          |                                                           - here

        reference.yaml:3:3: note[FL098] 3 of 9 replicas were up but not in sync, and are stopped in scenario 'as-found'
          |
        3 |   from: {file: topics.txt}
          |   ^~~~

        reference.yaml:3:3: note[FL098] 1 broker is in sync nowhere and leads nothing, so it counts as down: 'kafka-broker-api-versions.sh' shows whether it answers
          |
        3 |   from: {file: topics.txt}
          |   ^~~~
          --> topics.txt:2:49
          |
        2 |     Topic: pay  Partition: 0    Leader: none    Replicas: 1,2,3 Isr: 1
          |                                                           - here
    - run: sql reference.yaml "SELECT name, writes, reads FROM grps" --after as-found
      exit: 0
      stdout: |
        name   writes  reads
        -----  ------  -----
        pay-0  no      no
        pay-1  no      yes
        pay-2  yes     yes
    # Elasticsearch: red shards, and no master
    - run: import shards.txt
      exit: 0
      stdout: |
        # faultline import shards.txt
        faultline: 1
        title: Elasticsearch, from shards.txt
        levels: [node]

        topology: [es-1, es-2, kT3hPz0aQ5W8, unassigned]

        services:
          shards:
            system: elasticsearch
            survive: {writes: [node], reads: [node], min_replicas: 2} # default requirement
            shards:
              logs-0: [es-1, es-2]
              logs-1: [kT3hPz0aQ5W8]
              logs-2: [unassigned]
              logs-3: [es-1]
              logs-4: [es-2, es-1]

        scenarios:
          as-found:                           # down at the time of the export
            - stop shards/logs-3 es-1
            - kill kT3hPz0aQ5W8 unassigned

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-skipped:
            text: 3 copies of shards are not assigned to nodes, and are skipped
            reading: none
          elasticsearch-lost:
            text: 1 shard has no replica left, and no export says where the last one was
            reading: none
            machines: [unassigned]
      stderr: |
        shards.txt: Elasticsearch, _cat/shards: 5 shards, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
        note: kT3hPz0aQ5W8 was down when the export was made; scenario 'as-found' starts with it down
        note: 1 of 7 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 3 copies of shards are not assigned to nodes, and are skipped (shards.txt:4)
        note: 1 shard has no replica left, and is imported as down (shards.txt:6)
    - run: import nodes.txt
      exit: 0
      stdout: |
        # faultline import nodes.txt
        faultline: 1
        title: Elasticsearch, from nodes.txt
        levels: [node]

        topology: [es-1, es-2, es-3]

        services:
          masters:
            system: elasticsearch-masters
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [es-1, es-2, es-3]

        scenarios:
          as-found:                           # down at the time of the export
            - stop masters

        doubts:                               # what the exports leave unknown; remove what you have resolved
          elasticsearch-shards:
            text: nodes.txt has the masters, but no output has the shards
            reading: more
            run: curl -s 'http://HOST:9200/_cat/shards?format=json'
      stderr: |
        nodes.txt: Elasticsearch, _cat/nodes: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; '_cat/nodeattrs?format=json' has the attributes of nodes; add them with --topology FILE
        note: 'masters' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (nodes.txt:1)
        warning: nodes.txt has the masters, but no output has the shards (nodes.txt:1)
    # MongoDB: no primary, in any order of files
    - run: import status.json conf.json
      exit: 0
      stdout: |
        # faultline import status.json conf.json
        faultline: 1
        title: MongoDB, from status.json and conf.json
        levels: [node]

        topology: [db-a, db-b, db-c]

        services:
          shop:
            system: mongodb
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [db-a, db-b, db-c]

        scenarios:
          as-found:                           # down at the time of the export
            - stop shop
            - kill db-c
      stderr: |
        status.json: MongoDB, rs.status(): 1 shard, 3 machines
        conf.json: MongoDB, rs.conf(): 1 shard, no machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: db-c was down when the export was made; scenario 'as-found' starts with it down (status.json:4)
        note: 'shop' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (conf.json:1)
    - run: import conf.json status.json
      exit: 0
      stdout: |
        # faultline import conf.json status.json
        faultline: 1
        title: MongoDB, from conf.json and status.json
        levels: [node]

        topology: [db-a, db-b, db-c]

        services:
          shop:
            system: mongodb
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [db-a, db-b, db-c]

        scenarios:
          as-found:                           # down at the time of the export
            - stop shop
            - kill db-c
      stderr: |
        conf.json: MongoDB, rs.conf(): 1 shard, 3 machines
        status.json: MongoDB, rs.status(): 1 shard, no machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: db-c was down when the export was made; scenario 'as-found' starts with it down (conf.json:4)
        note: 'shop' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (conf.json:1)
    # TiKV, CockroachDB: no leader, no leaseholder
    - run: import regions.json
      exit: 0
      stdout: |
        # faultline import regions.json
        faultline: 1
        title: TiKV, from regions.json
        levels: [store]

        topology: [store-1, store-4, store-5]

        services:
          regions:
            system: tikv
            survive: {writes: [store], reads: [store], data: [store]} # default requirement
            shards:
              "12": [store-1, store-4, store-5]
              "20": [store-1, store-4, store-5]
              "24": [store-1, store-4, store-5]

        scenarios:
          as-found:                           # down at the time of the export
            - stop regions/12 and stop regions/24

        doubts:                               # what the exports leave unknown; remove what you have resolved
          tikv-unlisted:
            text: no output has the states of store-4 and store-5
            reading: state
            machines: [store-4, store-5]
            run: pd-ctl store
      stderr: |
        regions.json: TiKV, pd-ctl region: 3 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: '12' and 1 more served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops them (regions.json:2)
        warning: no output has the states of store-4 and store-5 (regions.json:2)
    - run: import ranges.csv
      exit: 0
      stdout: |
        # faultline import ranges.csv
        faultline: 1
        title: CockroachDB, from ranges.csv
        levels: [region, az, node]

        topology:
          east:
            a: [n1]
            b: [n2]
            c: [n3]

        services:
          ranges:
            system: cockroachdb
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            shards:
              r41: [n2, n3, n1]
              r42: [n1, n3, n2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop ranges/r42

        doubts:                               # what the exports leave unknown; remove what you have resolved
          cockroachdb-states:
            text: no output shows which CockroachDB machines are down
            reading: state
            machines: [n1, n2, n3]
            run: cockroach node status
      stderr: |
        ranges.csv: CockroachDB, SHOW RANGES: 2 shards, 3 machines
        warning: machines of CockroachDB that were down can count as up; this shows their states: cockroach node status (ranges.csv:1)
        note: 'r42' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (ranges.csv:3)
    - run: import counts.txt
      exit: 0
      stdout: |
        # faultline import counts.txt
        faultline: 1
        title: CockroachDB, from counts.txt
        levels: [region, az, node]

        topology:
          east:
            a: [n1]
            b: [n2]

        services:                             # no default requirement: no level has three domains
          ranges:
            system: cockroachdb
            shards:
              unavailable-ranges: [n1]

        scenarios:
          as-found:                           # down at the time of the export
            - stop ranges
      stderr: |
        counts.txt: CockroachDB, cockroach node status: 1 shard, 2 machines
        note: 'unavailable-ranges' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (counts.txt:3)
    # HDFS: a missing block, and a namenode in safe mode
    - run: import report.txt blocks.txt
      exit: 0
      stdout: |
        # faultline import report.txt blocks.txt
        faultline: 1
        title: HDFS, from report.txt and blocks.txt
        levels: [rack, datanode]

        topology:
          r1: [dn1]
          r2: [dn2]
          r3: [dn3]
          unknown: [namenode]

        services:
          blocks:
            system: hdfs
            needs: {namenode: read-only}
            survive: {writes: [rack], reads: [rack], min_replicas: 2} # default requirement
            shards:
              blk_1073741831: [dn1, dn2]
              blk_1073741832: [dn3]
          namenode:
            system: consensus
            replicas: [namenode]

        scenarios:
          as-found:                           # down at the time of the export
            - stop namenode
            - kill dn3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          hdfs-lost:
            text: 1 shard has no replica left, and no export says where the last one was
            reading: none
            machines: [dn3]
      stderr: |
        report.txt: HDFS, hdfs dfsadmin: 1 shard, 4 machines
        blocks.txt: HDFS, hdfs fsck: 2 shards, no machines
        note: namenode is in 'unknown': not all of the location is known; --topology FILE adds it
        note: dn3 was down when the export was made; scenario 'as-found' starts with it down (report.txt:19)
        note: 'namenode' served nothing when the export was made, although enough replicas were up; scenario 'as-found' stops it (report.txt:5)
        note: the namenode was in safe mode, in which it accepts no writes (report.txt:1)
        note: 1 shard has no replica left, and is imported as down (blocks.txt:4)
    - run: check report.txt blocks.txt --quiet
      exit: 1
      stdout: |
        report.txt:5:1: error[FL203] 'namenode' accepts no writes already
          = why: its only replica is unavailable
          = fix: 'faultline revive' shows how to get it running again

        blocks.txt:3:40: error[FL203] 'blk_1073741831' accepts no writes already
          = for: 2 blocks: blk_1073741831 and blk_1073741832
          = why: its dependency namenode is not accepting writes
          = fix: 'faultline revive' shows how to get it running again

        blocks.txt:3:40: error[FL204] 'blocks' stops if rack unknown fails
          = why: it needs namenode
                 namenode runs only on namenode
                 the rack of the machines in 'unknown' is not known, so they may fail together
          = fix: move these machines to their rack in the topology
          = or: import them again with '--topology FILE'

        report.txt: note[FL098] namenode is in 'unknown': not all of the location is known; add an export or a table that has it

        report.txt:1:1: note[FL098] the namenode was in safe mode, in which it accepts no writes
          |
        1 | Safe mode is ON
          | ^~~~~~~~~~~~~~~

        blocks.txt:4:40: note[FL098] 1 shard has no replica left, and is imported as down
          |
        4 | 1. BP-900100200-10.9.0.1-1700000000000:blk_1073741832_1008 len=5 MISSING!
          |                                        ^~~~~~~~~~~~~~
