- name: import-real-zookeeper-follower-down
  why: n1 was killed
  fixture: import-real-zookeeper-follower-down
  steps:
    - run: import conf-n2.txt conf-n3.txt conf-n4.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: ZooKeeper, from conf-n2.txt, conf-n3.txt and conf-n4.txt
        levels: [host, member]
        topology:
          127.0.0.1: [127.0.0.1:2801, 127.0.0.1:2802, 127.0.0.1:2803, 127.0.0.1:2804]
        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [member], reads: [member], data: [member]}
            replicas:
              - 127.0.0.1:2801
              - 127.0.0.1:2802
              - 127.0.0.1:2803
              - {at: 127.0.0.1:2804, role: learner}
        scenarios:
          as-found:
            - "kill 127.0.0.1:2801"
        doubts:
          state-127.0.0.1-2801:
            reading: state
            machines: [127.0.0.1:2801]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      mentions: |
        conf-n2.txt conf 1 4 | conf-n3.txt conf 1 | conf-n4.txt conf 1 | 127.0.0.1 2801 as-found conf-n2.txt 20 | 127.0.0.1 2801 conf
      says: |
        text: 127.0.0.1:2801 has no reply among those to 'conf'
    - run: can conf-n2.txt conf-n3.txt conf-n4.txt drain 127.0.0.1:2802
      exit: 1
      facts: |
        verdict: no
        instead=/127.0.0.1/127.0.0.1:2804
            now={down=/127.0.0.1/127.0.0.1:2801 writes=0 reads=0 data=0 next={writes={groups=1 domain=/127.0.0.1/127.0.0.1:2802} reads={groups=1 domain=/127.0.0.1/127.0.0.1:2802}}}
            unasked=/127.0.0.1/127.0.0.1:2802,/127.0.0.1/127.0.0.1:2803,/127.0.0.1/127.0.0.1:2804 answer=no
        stops: service=zookeeper name=zookeeper harm=writes
        first: do=heal domain=/127.0.0.1/127.0.0.1:2801
        doubts: id=state-127.0.0.1-2801 reading=state run="curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server"
      mentions: |
        zookeeper 1 2 | 127.0.0.1 2801 | 127.0.0.1 2801 | 127.0.0.1 2804

- name: import-real-zookeeper-up
  fixture: import-real-zookeeper-up
  steps:
    - run: import zoo.cfg conf-n1.txt conf-n2.txt conf-n3.txt conf-n4.txt
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: ZooKeeper, from zoo.cfg, conf-n1.txt, conf-n2.txt, conf-n3.txt and conf-n4.txt
        levels: [host, member]
        topology:
          127.0.0.1: [127.0.0.1:2801, 127.0.0.1:2802, 127.0.0.1:2803, 127.0.0.1:2804]
        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [member], reads: [member], data: [member]}
            replicas:
              - 127.0.0.1:2801
              - 127.0.0.1:2802
              - 127.0.0.1:2803
              - {at: 127.0.0.1:2804, role: learner}
      mentions: |
        1 4 | conf-n1.txt 1 | conf-n2.txt 1 | conf-n3.txt 1 | conf-n4.txt 1
    - run: import mntr-n3.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        2181
    - run: import srvr-n3.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        2181

- name: import-zookeeper
  fixture: import-zookeeper
  steps:
    # the replies of three servers: the fourth one was down
    - run: import replies.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: ZooKeeper, from replies.txt
        levels: [node]
        topology: [keeper-a, keeper-b, keeper-c, keeper-d]
        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]}
            replicas:
              - keeper-a
              - keeper-b
              - keeper-c
              - {at: keeper-d, role: learner}
        scenarios:
          as-found:
            - kill keeper-b
        doubts:
          state-keeper-b:
            reading: state
            machines: [keeper-b]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      mentions: |
        conf 1 4 | keeper-b as-found 14 | keeper-b conf
      says: |
        note: keeper-b was down when the export was made; scenario 'as-found' starts with it down (replies.txt:14)
        text: keeper-b has no reply among those to 'conf'
    - run: import zoo.cfg replies.txt --topology locations.csv
      exit: 0
      facts: |
        printed: note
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
            survive: {writes: [az], reads: [az], data: [az]}
            replicas:
              - keeper-a
              - keeper-b
              - keeper-c
              - {at: keeper-d, role: learner}
        scenarios:
          as-found:
            - kill keeper-b
        doubts:
          state-keeper-b:
            reading: state
            machines: [keeper-b]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      mentions: |
        conf 1 4 | conf 1 | keeper-b as-found 9 | keeper-b conf
    # the states of the others are unknown, or all are
    - run: import one.txt
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: ZooKeeper, from one.txt
        levels: [node]
        topology: [keeper-a, keeper-b, keeper-c, keeper-d]
        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]}
            replicas:
              - keeper-a
              - keeper-b
              - keeper-c
              - {at: keeper-d, role: learner}
        doubts:
          zookeeper-replies:
            reading: state
            machines: [keeper-a, keeper-b, keeper-d]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      mentions: |
        conf 1 4 | conf 5
      says: |
        warning: only one server replied, and the others count as up: add the replies of all servers to 'conf' (one.txt:5)
    - run: import zoo.cfg
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: ZooKeeper, from zoo.cfg
        levels: [node]
        topology: [keeper-a, keeper-b, keeper-c, keeper-d]
        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]}
            replicas:
              - keeper-a
              - keeper-b
              - keeper-c
              - {at: keeper-d, role: learner}
        doubts:
          zookeeper-states:
            reading: state
            machines: [keeper-a, keeper-b, keeper-c, keeper-d]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      mentions: |
        1 4 | 2181 8
    # several addresses, IPv6, and a server that listens on all addresses
    - run: import dynamic.cfg
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: ZooKeeper, from dynamic.cfg
        levels: [node]
        topology: [fd00:7::1, keeper-b, keeper-l, server-3]
        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]}
            replicas:
              - fd00:7::1
              - keeper-b
              - {at: keeper-l, role: learner}
              - server-3
        doubts:
          zookeeper-states:
            reading: state
            machines: [fd00:7::1, keeper-b, keeper-l, server-3]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      mentions: |
        1 4 | 2181 1
    - run: import weights.cfg
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: ZooKeeper, from weights.cfg
        levels: [node]
        topology: [k1, k2, k3]
        services:
          zookeeper:
            system: zookeeper
            survive: {writes: [node], reads: [node], data: [node]}
            replicas: [k1, k2, k3]
        doubts:
          zookeeper-skipped:
            reading: none
          zookeeper-states:
            reading: state
            machines: [k1, k2, k3]
            run: curl -sS gopher://HOST:2181/_srvr > state-HOST.txt, for each server
      mentions: |
        1 3 | 2181 1 | 4
      says: |
        note: the servers have groups or weights, which are skipped: see 'faultline systems zookeeper-hierarchical' (weights.cfg:4)
    # errors
    - run: import state.txt
      exit: 1
      facts: |
        printed: error[FL091]
      mentions: |
        2181
    - run: import silent.txt
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        this server has no quorum, or it is starting: import zoo.cfg
