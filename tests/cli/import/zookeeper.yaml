- name: import-real-zookeeper-follower-down
  why: n1 was killed
  fixture: import-real-zookeeper-follower-down
  steps:
    - run: import conf-n2.txt conf-n3.txt conf-n4.txt
      exit: 0
      stdout: |
        # faultline import conf-n2.txt conf-n3.txt conf-n4.txt
        faultline: 1
        title: ZooKeeper, from conf-n2.txt, conf-n3.txt and conf-n4.txt
        levels: [host, member]

        topology:
          127.0.0.1: [127.0.0.1:2801, 127.0.0.1:2802, 127.0.0.1:2803, 127.0.0.1:2804]

        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas:
              - 127.0.0.1:2801
              - 127.0.0.1:2802
              - 127.0.0.1:2803
              - {at: 127.0.0.1:2804, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - "kill 127.0.0.1:2801"

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-127.0.0.1-2801:
            text: 127.0.0.1:2801 has no reply among those to 'conf'
            reading: state
            machines: [127.0.0.1:2801]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      stderr: |
        conf-n2.txt: ZooKeeper, zoo.cfg or conf: 1 shard, 4 machines
        conf-n3.txt: ZooKeeper, zoo.cfg or conf: 1 shard, no machines
        conf-n4.txt: ZooKeeper, zoo.cfg or conf: 1 shard, no machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 127.0.0.1:2801 was down when the export was made; scenario 'as-found' starts with it down (conf-n2.txt:20)
    - run: can conf-n2.txt conf-n3.txt conf-n4.txt drain 127.0.0.1:2802
      exit: 1
      stdout: |
        no: 127.0.0.1:2802 can't be drained. zookeeper would stop.

          Service    Quorum         Then
          zookeeper  1 up, needs 2  DOWN

          already down:  127.0.0.1:2801
          first:         bring back 127.0.0.1:2801
          instead:       127.0.0.1:2804 can be drained

- name: import-real-zookeeper-up
  fixture: import-real-zookeeper-up
  steps:
    - run: import zoo.cfg conf-n1.txt conf-n2.txt conf-n3.txt conf-n4.txt
      exit: 0
      stdout: |
        # faultline import zoo.cfg conf-n1.txt conf-n2.txt conf-n3.txt conf-n4.txt
        faultline: 1
        title: ZooKeeper, from zoo.cfg, conf-n1.txt, conf-n2.txt, conf-n3.txt and conf-n4.txt
        levels: [host, member]

        topology:
          127.0.0.1: [127.0.0.1:2801, 127.0.0.1:2802, 127.0.0.1:2803, 127.0.0.1:2804]

        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            replicas:
              - 127.0.0.1:2801
              - 127.0.0.1:2802
              - 127.0.0.1:2803
              - {at: 127.0.0.1:2804, role: learner}
      stderr: |
        zoo.cfg: ZooKeeper, zoo.cfg or conf: 1 shard, 4 machines
        conf-n1.txt: ZooKeeper, zoo.cfg or conf: 1 shard, no machines
        conf-n2.txt: ZooKeeper, zoo.cfg or conf: 1 shard, no machines
        conf-n3.txt: ZooKeeper, zoo.cfg or conf: 1 shard, no machines
        conf-n4.txt: ZooKeeper, zoo.cfg or conf: 1 shard, no machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
    - run: import mntr-n3.txt
      exit: 1
      stderr: |
        mntr-n3.txt:1:1: error[FL091] this doesn't have the other servers: import zoo.cfg, or the output of 'zkCli.sh -server HOST:2181 config', too
          |
        1 | zk_version  3.8.0-${mvngit.commit.id}, built on 2024-12-29 17:54 UTC
          | ^
          = fix: 'faultline import --how zookeeper' shows what to run
    - run: import srvr-n3.txt
      exit: 1
      stderr: |
        srvr-n3.txt:1:1: error[FL091] this doesn't have the other servers: import zoo.cfg, or the output of 'zkCli.sh -server HOST:2181 config', too
          |
        1 | Zookeeper version: 3.8.0-${mvngit.commit.id}, built on 2024-12-29 17:54 UTC
          | ^
          = fix: 'faultline import --how zookeeper' shows what to run

- name: import-zookeeper
  fixture: import-zookeeper
  steps:
    # the replies of three servers: the fourth one was down
    - run: import replies.txt
      exit: 0
      stdout: |
        # faultline import replies.txt
        faultline: 1
        title: ZooKeeper, from replies.txt
        levels: [node]

        topology: [keeper-a, keeper-b, keeper-c, keeper-d]

        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - keeper-a
              - keeper-b
              - keeper-c
              - {at: keeper-d, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - kill keeper-b

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-keeper-b:
            text: keeper-b has no reply among those to 'conf'
            reading: state
            machines: [keeper-b]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      stderr: |
        replies.txt: ZooKeeper, zoo.cfg or conf: 1 shard, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: keeper-b was down when the export was made; scenario 'as-found' starts with it down (replies.txt:14)
    - run: import zoo.cfg replies.txt --topology locations.csv
      exit: 0
      stdout: |
        # faultline import zoo.cfg replies.txt --topology locations.csv
        faultline: 1
        title: ZooKeeper and CSV, from zoo.cfg, replies.txt and locations.csv
        levels: [az, node]

        topology:
          north: [keeper-a]
          south: [keeper-b]
          west: [keeper-c, keeper-d]

        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas:
              - keeper-a
              - keeper-b
              - keeper-c
              - {at: keeper-d, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - kill keeper-b

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-keeper-b:
            text: keeper-b has no reply among those to 'conf'
            reading: state
            machines: [keeper-b]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      stderr: |
        zoo.cfg: ZooKeeper, zoo.cfg or conf: 1 shard, 4 machines
        replies.txt: ZooKeeper, zoo.cfg or conf: 1 shard, no machines
        locations.csv: CSV, a table: no more machines
        note: keeper-b was down when the export was made; scenario 'as-found' starts with it down (zoo.cfg:9)
    # the states of the others are unknown, or all are
    - run: import one.txt
      exit: 0
      stdout: |
        # faultline import one.txt
        faultline: 1
        title: ZooKeeper, from one.txt
        levels: [node]

        topology: [keeper-a, keeper-b, keeper-c, keeper-d]

        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - keeper-a
              - keeper-b
              - keeper-c
              - {at: keeper-d, role: learner}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          zookeeper-replies:
            text: only one server replied
            reading: state
            machines: [keeper-a, keeper-b, keeper-d]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      stderr: |
        one.txt: ZooKeeper, zoo.cfg or conf: 1 shard, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: only one server replied, and the others count as up: add the replies of all servers to 'conf' (one.txt:5)
    - run: import zoo.cfg
      exit: 0
      stdout: |
        # faultline import zoo.cfg
        faultline: 1
        title: ZooKeeper, from zoo.cfg
        levels: [node]

        topology: [keeper-a, keeper-b, keeper-c, keeper-d]

        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - keeper-a
              - keeper-b
              - keeper-c
              - {at: keeper-d, role: learner}

        doubts:                               # what the exports leave unknown; remove what you have resolved
          zookeeper-states:
            text: no output shows which ZooKeeper machines are down
            reading: state
            machines: [keeper-a, keeper-b, keeper-c, keeper-d]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      stderr: |
        zoo.cfg: ZooKeeper, zoo.cfg or conf: 1 shard, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of ZooKeeper that were down can count as up; this shows their states: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server (zoo.cfg:8)
    # several addresses, IPv6, and a server that listens on all addresses
    - run: import dynamic.cfg
      exit: 0
      stdout: |
        # faultline import dynamic.cfg
        faultline: 1
        title: ZooKeeper, from dynamic.cfg
        levels: [node]

        topology: [fd00:7::1, keeper-b, keeper-l, server-3]

        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas:
              - fd00:7::1
              - keeper-b
              - {at: keeper-l, role: learner}
              - server-3

        doubts:                               # what the exports leave unknown; remove what you have resolved
          zookeeper-states:
            text: no output shows which ZooKeeper machines are down
            reading: state
            machines: [fd00:7::1, keeper-b, keeper-l, server-3]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      stderr: |
        dynamic.cfg: ZooKeeper, zoo.cfg or conf: 1 shard, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of ZooKeeper that were down can count as up; this shows their states: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server (dynamic.cfg:1)
    - run: import weights.cfg
      exit: 0
      stdout: |
        # faultline import weights.cfg
        faultline: 1
        title: ZooKeeper, from weights.cfg
        levels: [node]

        topology: [k1, k2, k3]

        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            replicas: [k1, k2, k3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          zookeeper-skipped:
            text: "the servers have groups or weights, which are skipped: see 'faultline systems zookeeper-hierarchical'"
            reading: none
          zookeeper-states:
            text: no output shows which ZooKeeper machines are down
            reading: state
            machines: [k1, k2, k3]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      stderr: |
        weights.cfg: ZooKeeper, zoo.cfg or conf: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: machines of ZooKeeper that were down can count as up; this shows their states: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server (weights.cfg:1)
        note: the servers have groups or weights, which are skipped: see 'faultline systems zookeeper-hierarchical' (weights.cfg:4)
    # errors
    - run: import state.txt
      exit: 1
      stderr: |
        state.txt:1:1: error[FL091] this doesn't have the other servers: import zoo.cfg, or the output of 'zkCli.sh -server HOST:2181 config', too
          |
        1 | Zookeeper version: 3.9.2-0123abc, built on 2024-02-12 20:59 UTC
          | ^
          = fix: 'faultline import --how zookeeper' shows what to run
    - run: import silent.txt
      exit: 1
      stderr: |
        silent.txt:1:1: error[FL091] this server has no quorum, or it is starting: import zoo.cfg
          |
        1 | This ZooKeeper instance is not currently serving requests
          | ^
          = fix: 'faultline import --how zookeeper' shows what to run
