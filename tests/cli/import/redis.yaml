- name: import-real-redis-primary-down
  why: 6371 was killed, and 6373 replaced it
  fixture: import-real-redis-primary-down
  steps:
    - run: import masters-n2.txt replicas-n2.txt
      exit: 0
      stdout: |
        # faultline import masters-n2.txt replicas-n2.txt
        faultline: 1
        title: Redis, from masters-n2.txt and replicas-n2.txt
        levels: [host, member]

        topology:
          127.0.0.1: [127.0.0.1:6371, 127.0.0.1:6372, 127.0.0.1:6373]

        services:
          redis:
            system: redis-sentinel
            survive: {writes: [member], reads: [member]} # default requirement
            shards:
              m:
                - 127.0.0.1:6373
                - {at: 127.0.0.1:6371, role: standby}
                - {at: 127.0.0.1:6372, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - "kill 127.0.0.1:6371"

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-127.0.0.1-6371:
            text: 127.0.0.1:6371 doesn't answer the sentinel that was asked
            reading: state
            machines: [127.0.0.1:6371]
            fix: check whether it runs, and can be reached
      stderr: |
        masters-n2.txt: Redis, SENTINEL MASTERS or REPLICAS: 1 machine
        replicas-n2.txt: Redis, SENTINEL MASTERS or REPLICAS: 2 more machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 127.0.0.1:6371 was down when the export was made; scenario 'as-found' starts with it down (replicas-n2.txt:1)
    - run: import replication-n2.txt
      exit: 1
      stderr: |
        replication-n2.txt:1:1: error[FL091] this doesn't have the addresses of all replicas: with Sentinel, 'redis-cli -h HOST -p 26379 SENTINEL MASTERS' and 'SENTINEL REPLICAS NAME' print them; otherwise, 'faultline import --how csv' shows how to import a table
          |
        1 | # Replication
          | ^
          = fix: 'faultline import --how redis' shows what to run

- name: import-real-redis-up
  fixture: import-real-redis-up
  steps:
    - run: import masters-n2.json replicas-n2.json
      exit: 0
      stdout: |
        # faultline import masters-n2.json replicas-n2.json
        faultline: 1
        title: Redis, from masters-n2.json and replicas-n2.json
        levels: [host, member]

        topology:
          127.0.0.1: [127.0.0.1:6371, 127.0.0.1:6372, 127.0.0.1:6373]

        services:
          redis:
            system: redis-sentinel
            survive: {writes: [member], reads: [member]} # default requirement
            shards:
              m:
                - 127.0.0.1:6371
                - {at: 127.0.0.1:6372, role: standby}
                - {at: 127.0.0.1:6373, role: standby}
      stderr: |
        masters-n2.json: Redis, SENTINEL MASTERS or REPLICAS: 1 machine
        replicas-n2.json: Redis, SENTINEL MASTERS or REPLICAS: 2 more machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
    # a sentinel that has not found the replicas yet
    - run: import masters-n1.json replicas-n1.json
      exit: 1
      stderr: |
        masters-n1.json: Redis, SENTINEL MASTERS or REPLICAS: 1 machine
        replicas-n1.json:1:1: error[FL090] this export is empty
          |
        1 | []
          | ^
          = fix: the command found nothing: check its arguments, or omit this file
    - run: import masters-n1.json replicas-n1.txt
      exit: 1
      stderr: |
        masters-n1.json: Redis, SENTINEL MASTERS or REPLICAS: 1 machine
        replicas-n1.txt:1:1: error[FL090] this export is empty
          |
        1 | 
          | ^
          = fix: the command that wrote it may have failed: run it again, and read its messages
    # no addresses, or no members
    - run: import replication-n1.txt
      exit: 1
      stderr: |
        replication-n1.txt:1:1: error[FL091] this doesn't have the addresses of all replicas: with Sentinel, 'redis-cli -h HOST -p 26379 SENTINEL MASTERS' and 'SENTINEL REPLICAS NAME' print them; otherwise, 'faultline import --how csv' shows how to import a table
          |
        1 | # Replication
          | ^
          = fix: 'faultline import --how redis' shows what to run
    - run: import sentinels-n2.txt
      exit: 1
      stderr: |
        sentinels-n2.txt: Redis, SENTINEL MASTERS or REPLICAS: no machines
        sentinels-n2.txt:1:1: error[FL099] there are no machines in this: also import the output of 'redis-cli -h HOST -p 26379 SENTINEL MASTERS'
          |
        1 | name
          | ^
          = fix: 'faultline import --how redis' shows what to run

- name: import-redis
  fixture: import-redis
  steps:
    # a master without slots has no vote; one that failed
    - run: import nodes.txt
      exit: 0
      stdout: |
        # faultline import nodes.txt
        faultline: 1
        title: Redis, from nodes.txt
        levels: [node]

        topology: [10.7.0.4, cache-1, cache-2, cache-3]

        services:
          masters:
            system: redis-cluster-masters
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - cache-1
              - cache-2
              - {at: 10.7.0.4, role: standby}
              - {at: cache-3, role: standby}
          shards:
            system: redis-cluster
            needs: {masters: down}
            survive: {writes: [node], reads: [node]} # default requirement
            shards:
              slots-0-8191:
                - cache-1
                - {at: cache-3, role: standby}
              slots-8192-16383:
                - cache-2
                - {at: 10.7.0.4, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - stop masters 10.7.0.4 and stop shards/slots-8192-16383 10.7.0.4
            - kill cache-2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          redis-skipped:
            text: "1 node has no slots and replicates no master that has any: skipped"
            reading: none
          state-cache-2:
            text: only members without a majority say that cache-2 is down
            reading: state
            machines: [cache-2]
            fix: ask another member, or check whether these run
      stderr: |
        nodes.txt: Redis, CLUSTER NODES: 3 shards, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: cache-2 was down when the export was made; scenario 'as-found' starts with it down (nodes.txt:2)
        note: 2 of 8 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 1 node has no slots and replicates no master that has any: skipped (nodes.txt:5)
    # two systems that call a service the same
    - run: import nodes.txt ../import-elasticsearch/nodes.json ../import-elasticsearch/shards.json
      exit: 0
      stdout: |
        # faultline import nodes.txt nodes.json shards.json
        faultline: 1
        title: Redis and Elasticsearch, from nodes.txt, nodes.json and shards.json
        levels: [node]

        topology: [10.7.0.4, cache-1, cache-2, cache-3, es-1, es-2, os-1, os-2, os-3, vote]

        services:
          masters:
            system: redis-cluster-masters
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - cache-1
              - cache-2
              - {at: 10.7.0.4, role: standby}
              - {at: cache-3, role: standby}
          elasticsearch-masters:
            system: elasticsearch-masters
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - os-2
              - os-1
              - {at: vote, role: witness}
          shards:
            system: redis-cluster
            needs: {masters: down}
            survive: {writes: [node], reads: [node]} # default requirement
            shards:
              slots-0-8191:
                - cache-1
                - {at: cache-3, role: standby}
              slots-8192-16383:
                - cache-2
                - {at: 10.7.0.4, role: standby}
          elasticsearch-shards:
            system: elasticsearch
            needs: {elasticsearch-masters: read-only}
            survive: {writes: [node], reads: [node]} # default requirement
            shards:
              web-0: [es-2, es-1]
              web-1: [es-2]

        scenarios:
          as-found:                           # down at the time of the export
            - stop masters 10.7.0.4 and stop shards/slots-8192-16383 10.7.0.4
            - kill cache-2

        doubts:                               # what the exports leave unknown; remove what you have resolved
          redis-skipped:
            text: "1 node has no slots and replicates no master that has any: skipped"
            reading: none
          elasticsearch-skipped:
            text: 1 copy of a shard is not assigned to a node, and is skipped
            reading: none
          state-cache-2:
            text: only members without a majority say that cache-2 is down
            reading: state
            machines: [cache-2]
            fix: ask another member, or check whether these run
      stderr: |
        nodes.txt: Redis, CLUSTER NODES: 3 shards, 4 machines
        ../import-elasticsearch/nodes.json: Elasticsearch, _cat/nodes: 1 shard, 4 machines
        ../import-elasticsearch/shards.json: Elasticsearch, _cat/shards: 2 shards, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: cache-2 was down when the export was made; scenario 'as-found' starts with it down (nodes.txt:2)
        note: 2 of 14 replicas were up but not in sync, and are stopped in scenario 'as-found'
        note: 1 node has no slots and replicates no master that has any: skipped (nodes.txt:5)
        note: 1 copy of a shard is not assigned to a node, and is skipped (../import-elasticsearch/shards.json:4)

- name: import-redis-down
  fixture: import-redis-down
  steps:
    # a majority of masters doesn't answer, so nobody can confirm who failed
    - run: import minority.txt
      exit: 0
      stdout: |
        # faultline import minority.txt
        faultline: 1
        title: Redis, from minority.txt
        levels: [node]

        topology: [10.8.0.1, 10.8.0.2, 10.8.0.3, 10.8.0.4]

        services:
          masters:
            system: redis-cluster-masters
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [10.8.0.1, 10.8.0.2, 10.8.0.3]
          shards:
            system: redis-cluster
            needs: {masters: down}
            survive: {writes: [node], reads: [node], min_replicas: 2} # default requirement
            shards:
              slots-0-5460: [10.8.0.1]
              slots-5461-10922:
                - 10.8.0.2
                - {at: 10.8.0.4, role: learner}
              slots-10923-16383: [10.8.0.3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.8.0.2 10.8.0.3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          redis-unconfirmed:
            text: 10.8.0.2 and 10.8.0.3 don't answer the node that printed minority.txt
            reading: state
            machines: [10.8.0.2, 10.8.0.3]
            run: redis-cli -h HOST CLUSTER NODES
      stderr: |
        minority.txt: Redis, CLUSTER NODES: 4 shards, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 10.8.0.2, 10.8.0.3 were down when the export was made; scenario 'as-found' starts with them down (minority.txt:2)
        note: 2 nodes don't answer (fail?), nor does a majority of masters that could confirm it: they count as down; CLUSTER NODES of another node shows whether only this one is cut off (minority.txt:2)
    # another node shows that only the first one is cut off
    - run: import minority.txt majority.txt
      exit: 0
      stdout: |
        # faultline import minority.txt majority.txt
        faultline: 1
        title: Redis, from minority.txt and majority.txt
        levels: [node]

        topology: [10.8.0.1, 10.8.0.2, 10.8.0.3, 10.8.0.4]

        services:
          masters:
            system: redis-cluster-masters
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [10.8.0.1, 10.8.0.2, 10.8.0.3]
          shards:
            system: redis-cluster
            needs: {masters: down}
            survive: {writes: [node], reads: [node], min_replicas: 2} # default requirement
            shards:
              slots-0-5460: [10.8.0.1]
              slots-5461-10922:
                - 10.8.0.2
                - {at: 10.8.0.4, role: learner}
              slots-10923-16383: [10.8.0.3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.8.0.1

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-10.8.0.1:
            text: the outputs disagree about whether 10.8.0.1 is up
            reading: state
            machines: [10.8.0.1]
            fix: export the cluster again, and use only the new outputs
      stderr: |
        minority.txt: Redis, CLUSTER NODES: 4 shards, 4 machines
        majority.txt: Redis, CLUSTER NODES: 4 shards, no machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 10.8.0.1 was down when the export was made; scenario 'as-found' starts with it down (minority.txt:1)
        note: the outputs disagree about whether 10.8.0.1 is up (minority.txt:1)
    - run: import majority.txt minority.txt
      exit: 0
      stdout: |
        # faultline import majority.txt minority.txt
        faultline: 1
        title: Redis, from majority.txt and minority.txt
        levels: [node]

        topology: [10.8.0.1, 10.8.0.2, 10.8.0.3, 10.8.0.4]

        services:
          masters:
            system: redis-cluster-masters
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [10.8.0.1, 10.8.0.2, 10.8.0.3]
          shards:
            system: redis-cluster
            needs: {masters: down}
            survive: {writes: [node], reads: [node], min_replicas: 2} # default requirement
            shards:
              slots-0-5460: [10.8.0.1]
              slots-5461-10922:
                - 10.8.0.2
                - {at: 10.8.0.4, role: learner}
              slots-10923-16383: [10.8.0.3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.8.0.1

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-10.8.0.1:
            text: the outputs disagree about whether 10.8.0.1 is up
            reading: state
            machines: [10.8.0.1]
            fix: export the cluster again, and use only the new outputs
      stderr: |
        majority.txt: Redis, CLUSTER NODES: 4 shards, 4 machines
        minority.txt: Redis, CLUSTER NODES: 4 shards, no machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 10.8.0.1 was down when the export was made; scenario 'as-found' starts with it down (majority.txt:1)
        note: the outputs disagree about whether 10.8.0.1 is up (majority.txt:1)
    # outputs of two nodes in one file, with IPv6 addresses
    - run: import ipv6.txt
      exit: 0
      stdout: |
        # faultline import ipv6.txt
        faultline: 1
        title: Redis, from ipv6.txt
        levels: [node]

        topology: [2001:db8::1, 2001:db8::2]

        services:                             # no default requirement: no level has three domains
          masters:
            system: redis-cluster-masters
            replicas: [2001:db8::1, 2001:db8::2]
          shards:
            system: redis-cluster
            needs: {masters: down}
            shards:
              slots-0-8191: [2001:db8::1]
              slots-8192-16383: [2001:db8::2]
      stderr: |
        ipv6.txt: Redis, CLUSTER NODES: 6 shards, 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
    # no replica has replaced the failed master, so none has its vote
    - run: check unreplaced.txt
      exit: 1
      stdout: |
        already down: 10.8.0.3, 2 stopped replicas
        now: writes and reads stop for 3 shards; data is at risk for 1 shard
        worst next failure: writes and reads stop and data is at risk for 1 shard if 10.8.0.1 fails

        unreplaced.txt:1:1: error[FL203] 'slots-0-5460' accepts no writes already
          = for: 3 shards: slots-0-5460, slots-5461-10922 and slots-10923-16383
          = why: another shard of the service is down
          = fix: 'faultline revive' shows how to get it running again

        unreplaced.txt:1:1: warning[FL201] 'masters' stops if 10.8.0.1 fails
          = why: it has 1 of 3 instances left, and needs 2 to write
                 only while something is down: 10.8.0.3, 2 stopped replicas
          = fix: bring back node 10.8.0.3

        unreplaced.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with another file

        unreplaced.txt: note[FL098] 2 of 12 replicas were up but not in sync, and count as stopped

          If one fails    node
          masters       ✕ DOWN
          shards        ✕ DOWN, data offline

          more:  faultline explain FL093 FL098 FL203

        failed: 2 of 3 requirements are missed (1 other error, 1 warning, 2 notes)
    - run: import wrapped.txt
      exit: 1
      stderr: |
        wrapped.txt:2:1: error[FL091] a node must have its ID, address, flags, master and link in one line
          |
        2 | a000000000000000000000000000000000000002 10.8.0.2:6379@16379 master - 0 17000
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
    - run: import check.txt
      exit: 0
      stdout: |
        # faultline import check.txt
        faultline: 1
        title: Redis, from check.txt
        levels: [node]

        topology: [10.0.0.1, 10.0.0.2, 10.0.0.3, 10.0.0.4, 10.0.0.5, 10.0.0.6]

        services:
          masters:
            system: redis-cluster-masters
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - 10.0.0.1
              - 10.0.0.5
              - 10.0.0.6
              - {at: 10.0.0.2, role: standby}
              - {at: 10.0.0.4, role: standby}
          shards:
            system: redis-cluster
            needs: {masters: down}
            survive: {writes: [node], reads: [node], min_replicas: 2} # default requirement
            shards:
              slots-0-5460:
                - 10.0.0.1
                - {at: 10.0.0.4, role: standby}
              slots-5461-10921: [10.0.0.6]
              slots-10922-16383:
                - 10.0.0.5
                - {at: 10.0.0.2, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.0.0.3
      stderr: |
        check.txt: Redis, redis-cli --cluster check: 4 shards, 6 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 10.0.0.3 was down when the export was made; scenario 'as-found' starts with it down (check.txt:1)
    - run: import shards.txt
      exit: 1
      stderr: |
        shards.txt:1:1: error[FL091] this doesn't have the replicas and the state of all nodes: 'redis-cli -h HOST CLUSTER NODES' prints them
          |
        1 | 1) 1) "slots"
          | ^
          = fix: 'faultline import --how redis' shows what to run
    - run: import slots.txt
      exit: 1
      stderr: |
        slots.txt:1:1: error[FL091] this doesn't have the replicas and the state of all nodes: 'redis-cli -h HOST CLUSTER NODES' prints them
          |
        1 | 0
          | ^
    - run: import replication.txt
      exit: 1
      stderr: |
        replication.txt:1:1: error[FL091] this doesn't have the addresses of all replicas: with Sentinel, 'redis-cli -h HOST -p 26379 SENTINEL MASTERS' and 'SENTINEL REPLICAS NAME' print them; otherwise, 'faultline import --how csv' shows how to import a table
          |
        1 | # Replication
          | ^
          = fix: 'faultline import --how redis' shows what to run

- name: import-redis-sentinel
  fixture: import-redis-sentinel
  steps:
    # a replica of 'carts' is down; the primary of 'sessions' failed, and nothing has replaced it
    - run: import masters.txt carts.txt sessions.txt
      exit: 0
      stdout: |
        # faultline import masters.txt carts.txt sessions.txt
        faultline: 1
        title: Redis, from masters.txt, carts.txt and sessions.txt
        levels: [node]

        topology: [10.9.0.1, 10.9.0.2, 10.9.0.3, 10.9.0.4, 10.9.0.5]

        services:
          redis:
            system: redis-sentinel
            survive: {writes: [node], reads: [node]} # default requirement
            shards:
              carts:
                - 10.9.0.1
                - {at: 10.9.0.2, role: standby}
                - {at: 10.9.0.3, role: standby}
              sessions:
                - 10.9.0.4
                - {at: 10.9.0.5, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - stop redis/sessions 10.9.0.5
            - kill 10.9.0.3 10.9.0.4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-10.9.0.3:
            text: 10.9.0.3 doesn't answer the sentinel that was asked
            reading: state
            machines: [10.9.0.3]
            fix: check whether it runs, and can be reached
          state-10.9.0.4:
            text: only members without a majority say that 10.9.0.4 is down
            reading: state
            machines: [10.9.0.4]
            fix: ask another member, or check whether these run
      stderr: |
        masters.txt: Redis, SENTINEL MASTERS or REPLICAS: 2 machines
        carts.txt: Redis, SENTINEL MASTERS or REPLICAS: 2 more machines
        sessions.txt: Redis, SENTINEL MASTERS or REPLICAS: 1 more machine
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 10.9.0.3, 10.9.0.4 were down when the export was made; scenario 'as-found' starts with them down (carts.txt:1)
        note: 1 of 5 replicas were up but not in sync, and are stopped in scenario 'as-found'
    - run: import carts.json sessions.txt masters.json
      exit: 0
      stdout: |
        # faultline import carts.json sessions.txt masters.json
        faultline: 1
        title: Redis, from carts.json, sessions.txt and masters.json
        levels: [node]

        topology: [10.9.0.1, 10.9.0.2, 10.9.0.3, 10.9.0.4, 10.9.0.5]

        services:
          redis:
            system: redis-sentinel
            survive: {writes: [node], reads: [node]} # default requirement
            shards:
              carts:
                - 10.9.0.1
                - {at: 10.9.0.2, role: standby}
                - {at: 10.9.0.3, role: standby}
              sessions:
                - 10.9.0.4
                - {at: 10.9.0.5, role: standby}

        scenarios:
          as-found:                           # down at the time of the export
            - stop redis/sessions 10.9.0.5
            - kill 10.9.0.3 10.9.0.4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-10.9.0.3:
            text: 10.9.0.3 doesn't answer the sentinel that was asked
            reading: state
            machines: [10.9.0.3]
            fix: check whether it runs, and can be reached
          state-10.9.0.4:
            text: only members without a majority say that 10.9.0.4 is down
            reading: state
            machines: [10.9.0.4]
            fix: ask another member, or check whether these run
      stderr: |
        carts.json: Redis, SENTINEL MASTERS or REPLICAS: 2 machines
        sessions.txt: Redis, SENTINEL MASTERS or REPLICAS: 1 more machine
        masters.json: Redis, SENTINEL MASTERS or REPLICAS: 2 more machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 10.9.0.3, 10.9.0.4 were down when the export was made; scenario 'as-found' starts with them down (carts.json:1)
        note: 1 of 5 replicas were up but not in sync, and are stopped in scenario 'as-found'
    # without the replicas
    - run: import masters.txt
      exit: 0
      stdout: |
        # faultline import masters.txt
        faultline: 1
        title: Redis, from masters.txt
        levels: [node]

        topology: [10.9.0.1, 10.9.0.4]

        services:                             # no default requirement: no level has three domains
          redis:
            system: redis-sentinel
            shards:
              carts: [10.9.0.1]
              sessions: [10.9.0.4]

        scenarios:
          as-found:                           # down at the time of the export
            - kill 10.9.0.4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          redis-replicas:
            text: masters.txt counts replicas that no output lists
            reading: more
            run: redis-cli -h HOST -p 26379 SENTINEL REPLICAS NAME
          state-10.9.0.4:
            text: only members without a majority say that 10.9.0.4 is down
            reading: state
            machines: [10.9.0.4]
            fix: ask another member, or check whether these run
      stderr: |
        masters.txt: Redis, SENTINEL MASTERS or REPLICAS: 2 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 10.9.0.4 was down when the export was made; scenario 'as-found' starts with it down (masters.txt:33)
        warning: 2 primaries have replicas that no export lists: add the output of SENTINEL REPLICAS (masters.txt:33)
    # the list lacks the sentinel that printed it
    - run: import sentinels.txt
      exit: 1
      stderr: |
        sentinels.txt: Redis, SENTINEL MASTERS or REPLICAS: no machines
        sentinels.txt:1:1: error[FL099] there are no machines in this: also import the output of 'redis-cli -h HOST -p 26379 SENTINEL MASTERS'
          |
        1 | name
          | ^
          = fix: 'faultline import --how redis' shows what to run
