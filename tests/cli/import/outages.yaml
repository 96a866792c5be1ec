- name: import-leaderless
  fixture: import-leaderless
  steps:
    # all servers follow
    - run: import peers.txt
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: Consul, from peers.txt
        levels: [node]
        topology: [reg-0, reg-1, reg-2]
        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [reg-0, reg-1, reg-2]
        scenarios:
          as-found:
            - stop consul
        doubts:
          consul-states:
            reading: state
            machines: [reg-0, reg-1, reg-2]
            run: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
      mentions: |
        1 3 | consul 1 | consul as-found 2
      says: |
        text: no output shows which Consul machines are down
    # most of them are down, so that is the reason
    - run: import peers.txt members.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Consul, from peers.txt and members.txt
        levels: [dc, node]
        topology:
          oslo: [reg-0, reg-1, reg-2]
        services:
          consul:
            system: consul
            electorate: configured
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [reg-0, reg-1, reg-2]
        scenarios:
          as-found:
            - kill reg-1 reg-2
        doubts:
          consul-minority:
            reading: state
            machines: [reg-1, reg-2]
          consul-other-side:
            reading: more
            machines: [reg-1, reg-2]
      mentions: |
        1 3 | 1 | reg-1 reg-2 as-found 3 | reg-1 reg-2 | reg-1 reg-2
    # in one region
    - run: import nomad.txt
      exit: 0
      facts: |
        printed: note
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
            survive: {writes: [dc], reads: [dc], data: [dc], min_replicas: 2}
            shards:
              north: [job-0.north, job-1.north, job-2.north]
              south: [job-3.south]
        scenarios:
          as-found:
            - stop nomad/north
      mentions: |
        2 4 | north as-found 2
    - run: import vault.json
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: Vault, from vault.json
        levels: [node]
        topology: [vault-1, vault-2]
        services:
          vault:
            system: vault
            replicas: [vault-1, vault-2]
        scenarios:
          as-found:
            - stop vault
        doubts:
          consul-states:
            reading: state
            machines: [vault-1, vault-2]
            run: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
      mentions: |
        vault 1 2 | vault 1 | vault as-found 1
      says: |
        text: no output shows which Vault machines are down
    # one of two clusters, with the consensus store
    - run: import patroni.txt ../import-etcd-down/members.json
      exit: 0
      facts: |
        printed: note*3 warning
        faultline: 1
        title: Patroni and etcd, from patroni.txt and members.json
        levels: [node]
        topology: [earth, mars, shop-1, shop-2, venus, wiki-2, wiki-3]
        services:
          etcd:
            system: etcd
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [earth, mars, venus]
          shop:
            system: postgres-patroni
            needs: {etcd: read-only}
            survive: {writes: [node], reads: [node]}
            replicas:
              - shop-1
              - {at: shop-2, role: standby}
          wiki:
            system: postgres-patroni
            needs: {etcd: read-only}
            survive: {writes: [node], reads: [node]}
            replicas:
              - wiki-2
              - {at: wiki-3, role: standby}
        scenarios:
          as-found:
            - stop wiki
        doubts:
          patroni-ttl:
            reading: none
          etcd-states:
            reading: state
            machines: [earth, mars, venus]
            run: etcdctl endpoint status --cluster -w json
      mentions: |
        2 4 | 1 3 | 1 | wiki as-found 4 | ttl 30s 1 | ttl 30s
    - run: import patroni.txt ../import-etcd-down/members.json peers.txt
      exit: 0
      facts: |
        printed: note*4 warning*2
        faultline: 1
        title: Patroni and etcd and Consul, from patroni.txt, members.json and peers.txt
        levels: [node]
        topology: [earth, mars, reg-0, reg-1, reg-2, shop-1, shop-2, venus, wiki-2, wiki-3]
        services:
          consul:
            system: consul
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [reg-0, reg-1, reg-2]
          etcd:
            system: etcd
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [earth, mars, venus]
          shop:
            system: postgres-patroni
            survive: {writes: [node], reads: [node]}
            replicas:
              - shop-1
              - {at: shop-2, role: standby}
          wiki:
            system: postgres-patroni
            survive: {writes: [node], reads: [node]}
            replicas:
              - wiki-2
              - {at: wiki-3, role: standby}
        scenarios:
          as-found:
            - stop consul and stop wiki
        doubts:
          patroni-ttl:
            reading: none
          exports-skipped:
            reading: none
          etcd-states:
            reading: state
            machines: [earth, mars, venus]
            run: etcdctl endpoint status --cluster -w json
          consul-states:
            reading: state
            machines: [reg-0, reg-1, reg-2]
            run: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
      mentions: |
        2 4 | 1 3 | 1 3 | 1 | consul 1 | consul 1 as-found 2 | ttl 30s 1 | 1 | ttl 30s
      says: |
        note: several services can be the consensus store that elects the leader: add 'needs: {etcd: read-only}' with the name of the right one (patroni.txt:1)
        text: "several services can be the consensus store that elects the leader: add 'needs: {etcd: read-only}' with the name of the right one"
    - run: import mysql.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: MySQL Group Replication, from mysql.txt
        levels: [node]
        topology: [my-1, my-2, my-3]
        services:
          mysql:
            system: mysql-group-replication
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [my-1, my-2, my-3]
        scenarios:
          as-found:
            - stop mysql
      mentions: |
        1 3 | mysql as-found 1
    - run: import cluster.json
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: MySQL Group Replication, from cluster.json
        levels: [node]
        topology: [cash-1, cash-2, cash-3]
        services:
          cash:
            system: mysql-group-replication
            electorate: configured
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [cash-1, cash-2, cash-3]
        scenarios:
          as-found:
            - stop cash
            - kill cash-3
      mentions: |
        1 3 | cash-3 as-found 4 | cash as-found 1
      says: |
        cluster.json: MySQL Group Replication, status() of MySQL Shell: 1 shard, 3 machines
    # one of two queues; the partition is only noted
    - run: import queues.json nodes.json
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: RabbitMQ, from queues.json and nodes.json
        levels: [node]
        topology: [rabbit@mq1, rabbit@mq2, rabbit@mq3]
        services:
          queues:
            system: rabbitmq-quorum
            survive: {writes: [node], reads: [node], data: [node]}
            shards:
              mails: [rabbit@mq2, rabbit@mq1, rabbit@mq3]
              orders: [rabbit@mq1, rabbit@mq2, rabbit@mq3]
        scenarios:
          as-found:
            - stop queues/orders
        doubts:
          rabbitmq-vhosts:
            reading: none
            run: rabbitmqctl list_vhosts
          rabbitmq-metadata:
            reading: more
            machines: [rabbit@mq1, rabbit@mq2, rabbit@mq3]
            spare: 1
            run: "rabbitmqctl list_feature_flags
      mentions: |
        2 3 | orders as-found 1 | 2 1 | 2 3
      says: |
        queues.json: RabbitMQ, /api/queues: 2 shards, 3 machines
        nodes.json: RabbitMQ, /api/nodes: no more machines
        note: 2 nodes report a network partition: until one side is restarted, messages can differ between both (nodes.json:1)
        text: virtual hosts other than '/' are missing, if there are any
        text: the metadata store of RabbitMQ needs 2 of its 3 nodes, unless it is Mnesia

- name: import-lost
  fixture: import-lost
  steps:
    # no list has the pods, one of them, or the node of one
    - run: import shards.txt --topology nodes.json
      exit: 1
      facts: |
        printed: error[FL093]
      mentions: |
        1 2 | 3 | tracks-data-0 tracks-data-7 | tracks-data-0
      says: |
        add the output of 'kubectl get pods -A -o json', or add a table with --topology: 'node,az' and a row such as 'tracks-data-0,nordic-a'
    - run: import shards.txt --topology nodes.json --topology pods.json
      exit: 1
      facts: |
        printed: error[FL093]
      mentions: |
        1 2 | 3 | tracks-data-7 | tracks-data-7
    - run: import nodes.json shards.txt new-node.json
      exit: 1
      facts: |
        printed: error[FL093] note[FL097]
      mentions: |
        3 | 1 2 | 1 1 | pool-z-9 | pool-z-9 | 1
    - run: import shards.txt --topology zones.csv
      exit: 0
      facts: |
        faultline: 1
        title: Elasticsearch and CSV, from shards.txt and zones.csv
        levels: [az, node]
        topology:
          nordic-a: [tracks-data-0]
          nordic-c: [tracks-data-7]
        services:
          shards:
            system: elasticsearch
            shards:
              trips-0: [tracks-data-0, tracks-data-7]
      mentions: |
        1 2
    # two machines have the short name
    - run: import members.csv --topology twins.csv
      exit: 1
      facts: |
        printed: error[FL093]
      mentions: |
        1 2 | 2 | web1 | web1 web1
      says: |
        'web1' is the name of several machines; add a table with --topology: 'node,az' and a row such as 'web1,west'
    # no locations at all
    - run: import shards.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Elasticsearch, from shards.txt
        levels: [node]
        topology: [tracks-data-0, tracks-data-7]
        services:
          shards:
            system: elasticsearch
            shards:
              trips-0: [tracks-data-0, tracks-data-7]
      mentions: |
        1 2

- name: import-no-answer
  fixture: import-no-answer
  steps:
    # a standby, a primary and a stream's server that didn't answer
    - run: import postgres-n1.txt postgres-n2.txt postgres-n3.txt
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: PostgreSQL, from postgres-n1.txt, postgres-n2.txt and postgres-n3.txt
        levels: [server]
        topology: [n1, n2, n3]
        services:
          postgres:
            system: postgres-streaming
            survive: {writes: [server], reads: [server]}
            replicas:
              - n1
              - {at: n2, role: standby}
              - {at: n3, role: standby}
        scenarios:
          as-found:
            - kill n3
        doubts:
          state-n3:
            reading: state
            machines: [n3]
      mentions: |
        postgres-n1.txt 2 | postgres-n2.txt | postgres-n3.txt | n3 | n3 as-found postgres-n1.txt 3 | n3
      says: |
        postgres-n1.txt: PostgreSQL, pg_stat_replication: 2 machines
    - run: import jsz-n1.json jsz-n2.json jsz-n3.json
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: NATS JetStream, from jsz-n1.json, jsz-n2.json and jsz-n3.json
        levels: [server]
        topology: [n1, n2, n3]
        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server]}
            shards:
              orders: [n1, n2, n3]
        scenarios:
          as-found:
            - kill n3
      mentions: |
        jsz-n1.json 2 | jsz-n2.json 1 | jsz-n3.json | n3 | n3 as-found jsz-n1.json 35
      says: |
        jsz-n3.json: NATS JetStream, no answer: no more machines
    # n2 was down when n3 started, so only n1 knows its name
    - run: import unnamed-n1.json unnamed-n3.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: NATS JetStream, from unnamed-n1.json and unnamed-n3.json
        levels: [server]
        topology: [n1, n2, n3]
        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server]}
            shards:
              orders: [n3, n1, n2]
        scenarios:
          as-found:
            - kill n2
      mentions: |
        unnamed-n1.json 2 | unnamed-n3.json 1 | n2 as-found unnamed-n1.json 29
    - run: import unnamed-n3.json
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: NATS JetStream, from unnamed-n3.json
        levels: [server]
        topology: [44jzkV9D, n1, n3]
        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server]}
            shards:
              orders: [n3, 44jzkV9D, n1]
        scenarios:
          as-found:
            - kill 44jzkV9D
        doubts:
          nats-servers:
            reading: more
            run: curl -sS 'http://HOST:8222/jsz?accounts=true&streams=true&config=true&limit=1000000', for each server
      mentions: |
        unnamed-n3.json 1 | 44jzkV9D as-found unnamed-n3.json 52 | unnamed-n3.json 1
      says: |
        unnamed-n3.json: NATS JetStream, /jsz: 1 machine
    # one server answers, one has no quorum, and one is silent
    - run: import state-z1.txt state-z2.txt state-z3.txt servers.txt
      exit: 0
      facts: |
        printed: note*4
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
            - kill z2 z3
        doubts:
          exports-silent:
            reading: state
            machines: [z2, z3]
      mentions: |
        state-z1.txt | state-z2.txt | state-z3.txt | 1 3 | z2 state-z2.txt 1 | z3 | z2 z3 as-found 7 | z2 z3
      says: |
        note: 'z2' serves nothing, and counts as down (state-z2.txt:1)
    - run: import state-z1.txt servers.txt
      exit: 0
      facts: |
        printed: note warning*2
        faultline: 1
        title: ZooKeeper, from state-z1.txt and servers.txt
        levels: [node]
        topology: [z1, z2, z3]
        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [z1, z2, z3]
        doubts:
          zookeeper-unlisted:
            reading: state
            machines: [z2, z3]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      mentions: |
        state-z1.txt | 1 3 | 2181 5 | z2 z3 7 | z2 z3
    # no other export has the members
    - run: import postgres-n3.txt
      exit: 1
      facts: |
        printed: error[FL090]
      mentions: |
        postgres-n3.txt
      says: |
        this export is empty
        the command that wrote it may have failed: run it again, and read its messages
    - run: import state-z1.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        state-z1.txt | 2181
      says: |
        this doesn't have the other servers: import zoo.cfg, or the output of 'zkCli.sh -server HOST:2181 config', too
    - run: check postgres-n1.txt postgres-n2.txt postgres-n3.txt
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL201] note[FL093] note[FL098]
        files: file="postgres-n1.txt postgres-n2.txt postgres-n3.txt"
            now={down=/n3 writes=0 reads=0 data=0 next={writes={groups=1 domain=/n1} reads={groups=1 domain=/n1} data={groups=1 domain=/n1}}}
          diagnostics: code=FL093 severity=note file=postgres-n1.txt
          diagnostics: code=FL201 severity=error file=postgres-n1.txt line=1 column=1 service=postgres group=postgres domains=/n1
            advice: kind=change
              edits: do=set service=postgres key=system value=postgres-patroni-sync
              edits: do=set service=postgres key=use_pg_rewind value=true
              edits: do=role service=postgres shard=postgres from=/n2 to=/n2 role=voter
          diagnostics: code=FL098 severity=note file=postgres-n3.txt
          services: name=postgres groups=1 tolerance={writes={server=0} reads={server=0} data={server=0}}
      mentions: |
        n3 | 1 n1 | postgres n1 | postgres | postgres-n1.txt | postgres-n3.txt n3 | postgres
      says: |
        now: all shards accept writes and reads
        set 'system: postgres-patroni-sync' and 'use_pg_rewind: true' for postgres
    # a server without streams
    - run: import jsz-n1.json idle.json
      exit: 0
      facts: |
        printed: note*2 warning*2
        faultline: 1
        title: NATS JetStream, from jsz-n1.json and idle.json
        levels: [server]
        topology: [n1, n2, n3]
        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server]}
            shards:
              orders: [n1, n2, n3]
        scenarios:
          as-found:
            - stop streams n3
        doubts:
          nats-servers:
            reading: more
            run: curl -sS 'http://HOST:8222/jsz?accounts=true&streams=true&config=true&limit=1000000', for each server
          state-n3:
            reading: state
            machines: [n3]
      mentions: |
        jsz-n1.json 2 | 1 3 as-found | 1 | n3 jsz-n1.json 35 | n3
    # a placement file that refers to them
    - run: can refer.yaml drain n2
      exit: 1
      facts: |
        verdict: no
        now={down=/n3 writes=0 reads=0 data=0 next={writes={groups=1 domain=/n1} reads={groups=1 domain=/n1}}} answer=no
        stops: service=streams name=orders harm=writes
        first: do=heal domain=/n3
      mentions: |
        streams 1 2 | n3 | n3
    - run: check alone.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL090]
        files: file=alone.yaml
          diagnostics: code=FL090 severity=error file=postgres-n3.txt line=1 column=1 also={line=4 column=25}
      mentions: |
        4 25

- name: import-outages
  fixture: import-outages
  steps:
    # Kafka: a partition without a leader, and one below min.insync.replicas
    - run: import topics.txt
      exit: 0
      facts: |
        printed: note*4
        faultline: 1
        title: Kafka, from topics.txt
        levels: [broker]
        topology: [broker-1, broker-2, broker-3]
        services:
          kafka-min2:
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]}
            shards:
              pay-0: [broker-1, broker-2, broker-3]
              pay-1: [broker-2, broker-3, broker-1]
              pay-2: [broker-3, broker-1, broker-2]
        scenarios:
          as-found:
            - stop kafka-min2/pay-0 broker-2 and stop kafka-min2/pay-0 broker-3 and stop kafka-min2/pay-1 broker-3
            - kill broker-1
        doubts:
          state-broker-1:
            reading: state
            machines: [broker-1]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      mentions: |
        3 3 | kafka-broker-api-versions.sh | broker-1 as-found 2 | 3 9 as-found | 1 kafka-broker-api-versions.sh 2 | 2 | broker-1
    - run: check topics.txt --quiet
      exit: 1
      facts: |
        printed: error[FL203] note[FL093] note[FL098]*2 warning[FL201]
        files: file=topics.txt
            now={down=/broker-1 stopped=3 writes=2 reads=1 data=1 next={writes={groups=1 domain=/broker-2} reads={groups=1 domain=/broker-2} data={groups=1 domain=/broker-2}}}
          diagnostics: code=FL093 severity=note file=topics.txt
          diagnostics: code=FL098 severity=note file=topics.txt
          diagnostics: code=FL203 severity=error file=topics.txt line=2 column=9 service=kafka-min2 group=pay-0
          diagnostics: code=FL098 severity=note file=topics.txt line=2 column=49
          diagnostics: code=FL203 severity=error file=topics.txt line=3 column=9 service=kafka-min2 group=pay-1
          diagnostics: code=FL201 severity=warning file=topics.txt line=4 column=9 service=kafka-min2 group=pay-2 domains=/broker-3
            advice: kind=lacks lacks={service=kafka-min2 level=broker count=1 replicas=0 moves=1}
          services: name=kafka-min2 groups=3 tolerance={writes={broker=-1} reads={broker=-1} data={broker=-1}}
      mentions: |
        pay-0 | 2 pay-0 pay-1 | 0 3 2 | pay-1 broker-2 | 2 pay-1 pay-2 | 0 3 2 | broker-1 3 | kafka-min2 | kafka-broker-api-versions.sh
        3 9 | 1 kafka-broker-api-versions.sh
    - run: can topics.txt drain broker-3
      exit: 1
      facts: |
        verdict: no
        now={down=/broker-1 stopped=3 writes=2 reads=1 data=1 next={writes={groups=1 domain=/broker-2} reads={groups=1 domain=/broker-2} data={groups=1 domain=/broker-2}}}
            answer=no
        stops: service=kafka-min2 name=pay-2 harm=writes
        stops: service=kafka-min2 name=pay-0,pay-1 harm=repair
        behind: domain=/broker-2,/broker-3 service=kafka-min2
        doubts: id=state-broker-1 reading=state run="kafka-broker-api-versions.sh --bootstrap-server HOST:9092"
        doubts: id=kafka-controllers service=kafka-min2 reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication"
      mentions: |
        kafka-min2 pay-0 0 2 | kafka-min2 2 3 1 2 | broker-1 | broker-2 kafka-min2 | broker-3 kafka-min2 | kafka-min2 pay-0 1 | kafka-min2
    - run: watch --once topics.txt
      exit: 1
      stdout: |
        already down: broker-1, 3 stopped replicas
        now: writes stop for 2 shards; reads stop and data is at risk for 1 shard
        worst next failure: writes and reads stop and data is at risk for 1 shard if broker-2 fails

        topics.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with --topology FILE

        topics.txt: note[FL098] 3 of 9 replicas were up but not in sync, and count as stopped

        topics.txt:2:49: note[FL098] 1 broker is in sync nowhere and leads nothing, so it counts as down: 'kafka-broker-api-versions.sh' shows whether it answers
          |
        2 |     Topic: pay  Partition: 0    Leader: none    Replicas: 1,2,3 Isr: 1
          |                                                           ^

        topics.txt:3:9: warning[FL201] 'pay-1' stops if broker-2 fails
          = for: 2 partitions: pay-1 and pay-2
          = why: it has 0 of 3 replicas left, and needs 2 to write
                 only while something is down: broker-1, 3 stopped replicas
          = would need: one more broker for kafka-min2

        topics.txt:2:9: error[FL203] 'pay-0' accepts no writes already
          = for: 2 partitions: pay-0 and pay-1
          = why: it has 0 of 3 replicas left, and needs 2 to write
          = fix: 'faultline revive' shows how to get it running again

          more:  faultline explain FL093 FL098 FL203

        failed: 2 of 2 requirements are missed (kafka-min2); 1 other error, 1 warning, 3 notes
    # ... and the last replica in sync
    - run: can last-in-sync.txt drain broker-1
      exit: 1
      facts: |
        verdict: no
        instead=/broker-2,/broker-3
            now={stopped=2 writes=0 reads=0 data=0 next={writes={groups=1 domain=/broker-1} reads={groups=1 domain=/broker-1} data={groups=1 domain=/broker-1}}}
            answer=no
        stops: service=kafka-min1 name=pay-0 harm=writes
        first: do=wait domain=/broker-2,/broker-3
        behind: domain=/broker-2,/broker-3 service=kafka-min1
        doubts: id=kafka-controllers service=kafka-min1 reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication"
      mentions: |
        kafka-min1 pay-0 0 1 | kafka-min1 pay-1 2 1 | broker-2 kafka-min1 | broker-3 kafka-min1 | kafka-min1 pay-0 2 | broker-2 broker-3
        broker-2 broker-3
    - run: can last-in-sync.txt drain broker-3
      exit: 0
      facts: |
        verdict: yes
        can=true no_spare=0
            now={stopped=2 writes=0 reads=0 data=0 next={writes={groups=1 domain=/broker-1} reads={groups=1 domain=/broker-1} data={groups=1 domain=/broker-1}}}
            next={domain=/broker-1 stops=1 loses=0} answer=yes
        behind: domain=/broker-2,/broker-3 service=kafka-min1
        assumes: service=kafka-min1
        doubts: id=kafka-controllers service=kafka-min1 reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication"
      mentions: |
        kafka-min1 pay-0 1 1 | kafka-min1 pay-1 2 1 | broker-2 kafka-min1 | broker-3 kafka-min1
    # ... an eligible leader is as good as one in sync
    - run: import eligible.txt
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: Kafka, from eligible.txt
        levels: [broker]
        topology: [broker-1, broker-2, broker-3]
        services:
          kafka-min2:
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]}
            shards:
              pay-0: [broker-1, broker-2, broker-3]
        scenarios:
          as-found:
            - stop kafka-min2 broker-2 and stop kafka-min2 broker-3
            - kill broker-1 broker-2 broker-3
        doubts:
          kafka-out-of-sync:
            reading: state
            machines: [broker-1, broker-2, broker-3]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      mentions: |
        1 3 | kafka-broker-api-versions.sh | broker-1 broker-2 broker-3 as-found 2 | 3 kafka-broker-api-versions.sh 2 | 2
        broker-1 broker-2 broker-3
      says: |
        note: 3 brokers are in sync nowhere and lead nothing, so they count as down: 'kafka-broker-api-versions.sh' shows whether they answer (eligible.txt:2)
        text: broker-1, broker-2 and broker-3 are in sync nowhere, and may be up or down
    # ... filters tell what the lines lack
    - run: import filtered.txt
      exit: 0
      facts: |
        printed: note*2 warning*2
        faultline: 1
        title: Kafka, from filtered.txt
        levels: [broker]
        topology: [broker-1, broker-2, broker-3]
        services:
          kafka-min2:
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker]}
            shards:
              pay-0: [broker-1, broker-2, broker-3]
              pay-4: [broker-2, broker-3, broker-1]
        scenarios:
          as-found:
            - stop kafka-min2 broker-3 and stop kafka-min2/pay-0 broker-2 and stop kafka-min2/pay-4 broker-1
        doubts:
          kafka-partitions:
            reading: more
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
          state-broker-3:
            reading: state
            machines: [broker-3]
            run: kafka-broker-api-versions.sh --bootstrap-server HOST:9092
      mentions: |
        2 3 | kafka-broker-api-versions.sh | 4 6 as-found | 1 2 | broker-3 2 | 2 | broker-3
    - run: import kcat.txt
      exit: 0
      facts: |
        printed: note*4
        faultline: 1
        title: Kafka, from kcat.txt
        levels: [broker]
        topology: [broker-1, broker-2, broker-3, unassigned]
        services:
          kafka:
            system: kafka
            survive: {writes: [broker], reads: [broker], min_replicas: 2}
            shards:
              pay-0: [broker-3]
              pay-1: [broker-2, broker-1]
              pay-2: [unassigned]
        scenarios:
          as-found:
            - kill broker-3 unassigned
        doubts:
          kafka-min-insync:
            reading: value
            services: [kafka]
            else: {min_insync: 2}
            run: kafka-topics.sh --bootstrap-server HOST:9092 --describe
          kafka-lost:
            reading: none
            machines: [unassigned]
      mentions: |
        3 3 | kafka-broker-api-versions.sh | broker-3 as-found 7 | 1 1 6 | 1 6 | 2 | 1
    - run: import quorum.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: Kafka, from quorum.txt
        levels: [node]
        topology: [controller-3000, controller-3001, controller-3002]
        services:
          controllers:
            system: kraft
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [controller-3000, controller-3001, controller-3002]
        scenarios:
          as-found:
            - stop controllers
        doubts:
          kafka-controller-states:
            reading: state
            machines: [controller-3000, controller-3001, controller-3002]
            run: kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
      mentions: |
        1 3 | kafka-broker-api-versions.sh | controllers as-found 5 | controller-3000 controller-3001 controller-3002
    # a placement file that refers to the export
    - run: check reference.yaml --quiet --after as-found
      exit: 1
      facts: |
        printed: error[FL203] note[FL098]*3
        files: file=reference.yaml after=as-found
          diagnostics: code=FL098 severity=note line=3 column=3 also={file=topics.txt line=2 column=49} times=2
          diagnostics: code=FL098 severity=note line=3 column=3
          diagnostics: code=FL203 severity=error line=7 column=17 service=pay group=pay-0,pay-1
          services: name=pay groups=3 tolerance={writes={broker=-1} reads={broker=-1} data={broker=-1}}
      mentions: |
        as-found | pay-0 | 2 pay-0 pay-1 | 0 3 2 | broker-1 as-found | 2 49 | 3 9 as-found | 1 kafka-broker-api-versions.sh | 2 49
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
      facts: |
        printed: note*5
        faultline: 1
        title: Elasticsearch, from shards.txt
        levels: [node]
        topology: [es-1, es-2, kT3hPz0aQ5W8, unassigned]
        services:
          shards:
            system: elasticsearch
            survive: {writes: [node], reads: [node], min_replicas: 2}
            shards:
              logs-0: [es-1, es-2]
              logs-1: [kT3hPz0aQ5W8]
              logs-2: [unassigned]
              logs-3: [es-1]
              logs-4: [es-2, es-1]
        scenarios:
          as-found:
            - stop shards/logs-3 es-1
            - kill kT3hPz0aQ5W8 unassigned
        doubts:
          elasticsearch-skipped:
            reading: none
          elasticsearch-lost:
            reading: none
            machines: [unassigned]
      mentions: |
        5 2 | kT3hPz0aQ5W8 as-found | 1 7 as-found | 3 4 | 1 6 | 3 | 1
    - run: import nodes.txt
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: Elasticsearch, from nodes.txt
        levels: [node]
        topology: [es-1, es-2, es-3]
        services:
          masters:
            system: elasticsearch-masters
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [es-1, es-2, es-3]
        scenarios:
          as-found:
            - stop masters
        doubts:
          elasticsearch-shards:
            reading: more
            run: curl -s 'http://HOST:9200/_cat/shards?format=json'
      mentions: |
        1 3 | masters as-found 1 | masters 1 | masters
    # MongoDB: no primary, in any order of files
    - run: import status.json conf.json
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: MongoDB, from status.json and conf.json
        levels: [node]
        topology: [db-a, db-b, db-c]
        services:
          shop:
            system: mongodb
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [db-a, db-b, db-c]
        scenarios:
          as-found:
            - stop shop
            - kill db-c
      mentions: |
        1 3 | 1 | db-c as-found 4 | shop as-found 1
      says: |
        note: db-c was down when the export was made; scenario 'as-found' starts with it down (status.json:4)
    - run: import conf.json status.json
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: MongoDB, from conf.json and status.json
        levels: [node]
        topology: [db-a, db-b, db-c]
        services:
          shop:
            system: mongodb
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [db-a, db-b, db-c]
        scenarios:
          as-found:
            - stop shop
            - kill db-c
      mentions: |
        1 3 | 1 | db-c as-found 4 | shop as-found 1
    # TiKV, CockroachDB: no leader, no leaseholder
    - run: import regions.json
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: TiKV, from regions.json
        levels: [store]
        topology: [store-1, store-4, store-5]
        services:
          regions:
            system: tikv
            survive: {writes: [store], reads: [store], data: [store]}
            shards:
              "12": [store-1, store-4, store-5]
              "20": [store-1, store-4, store-5]
              "24": [store-1, store-4, store-5]
        scenarios:
          as-found:
            - stop regions/12 and stop regions/24
        doubts:
          tikv-unlisted:
            reading: state
            machines: [store-4, store-5]
            run: pd-ctl store
      mentions: |
        3 3 | 12 1 as-found 2 | store-4 store-5 2 | store-4 store-5
      says: |
        regions.json: TiKV, pd-ctl region: 3 shards, 3 machines
    - run: import ranges.csv
      exit: 0
      facts: |
        printed: note warning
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
            survive: {writes: [az], reads: [az], data: [az]}
            shards:
              r41: [n2, n3, n1]
              r42: [n1, n3, n2]
        scenarios:
          as-found:
            - stop ranges/r42
        doubts:
          cockroachdb-states:
            reading: state
            machines: [n1, n2, n3]
            run: cockroach node status
      mentions: |
        2 3 | 1 | r42 as-found 3
    - run: import counts.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: CockroachDB, from counts.txt
        levels: [region, az, node]
        topology:
          east:
            a: [n1]
            b: [n2]
        services:
          ranges:
            system: cockroachdb
            shards:
              unavailable-ranges: [n1]
        scenarios:
          as-found:
            - stop ranges
      mentions: |
        1 2 | unavailable-ranges as-found 3
    # HDFS: a missing block, and a namenode in safe mode
    - run: import report.txt blocks.txt
      exit: 0
      facts: |
        printed: note*5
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
            survive: {writes: [rack], reads: [rack], min_replicas: 2}
            shards:
              blk_1073741831: [dn1, dn2]
              blk_1073741832: [dn3]
          namenode:
            system: consensus
            replicas: [namenode]
        scenarios:
          as-found:
            - stop namenode
            - kill dn3
        doubts:
          hdfs-lost:
            reading: none
            machines: [dn3]
      mentions: |
        1 4 | 2 | namenode unknown | dn3 as-found 19 | namenode as-found 5 | namenode 1 | 1 4 | unknown | 1
      says: |
        report.txt: HDFS, hdfs dfsadmin: 1 shard, 4 machines
        note: namenode is in 'unknown': not all of the location is known; --topology FILE adds it
        note: the namenode was in safe mode, in which it accepts no writes (report.txt:1)
    - run: check report.txt blocks.txt --quiet
      exit: 1
      facts: |
        printed: error[FL203]*2 error[FL204] note[FL098]*3
        files: file="report.txt blocks.txt"
            now={down=/r3/dn3 stopped=1 writes=3 reads=2 data=1 next={data={groups=1 domain=/unknown/namenode}}}
          diagnostics: code=FL098 severity=note file=report.txt
          diagnostics: code=FL098 severity=note file=report.txt line=1 column=1
          diagnostics: code=FL203 severity=error file=report.txt line=5 column=1 service=namenode group=namenode
          diagnostics: code=FL203 severity=error file=blocks.txt line=3 column=40 service=blocks group=blk_1073741831
          diagnostics: code=FL204 severity=error file=blocks.txt line=3 column=40 service=blocks domains=/unknown
          diagnostics: code=FL098 severity=note file=blocks.txt line=4 column=40
          diagnostics: code=FL203 severity=error file=blocks.txt line=4 column=40 service=blocks group=blk_1073741832
          services: name=blocks groups=2 tolerance={writes={rack=-1 datanode=-1} reads={rack=-1 datanode=-1} data={rack=-1 datanode=-1}}
          services: name=namenode groups=1 tolerance={writes={rack=-1 datanode=-1} reads={rack=-1 datanode=-1} data={rack=0 datanode=0}}
      mentions: |
        namenode | blk_1073741831 | 2 blocks blk_1073741831 blk_1073741832 | namenode | blocks unknown | namenode | namenode namenode
        unknown | namenode unknown | namenode | 1
      says: |
        the rack of the machines in 'unknown' is not known, so they may fail together
        move these machines to their rack in the topology
        import them again with '--topology FILE'
        the namenode was in safe mode, in which it accepts no writes
