- name: whatif-answer
  files:
    doubts.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4, n5]
      services:
        db: {system: etcd, replicas: [n1, n2, n3]}
      doubts:
        n3-state: {text: "n3 isn't in status.txt", reading: state, machines: [n3]}
    found.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4, w1]
      services:
        db: {system: primary-standby, failover: auto, lag: 0s, replicas: [n1, n2, n3]}
        events: {system: ceph, replicas: [n4, n2, n3]}
        web: {system: load-balancer, replicas: [w1, n2, n3]}
      scenarios:
        as-found: [kill n4]
    many.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4, n5]
      services:
        db: {system: etcd, replicas: [n2, n3, n4]}
        app-1: {system: load-balancer, needs: [db], replicas: [n2, n3, n4]}
        app-2: {system: load-balancer, needs: [db], replicas: [n2, n3, n4]}
        app-3: {system: load-balancer, needs: [db], replicas: [n2, n3, n4]}
        app-4: {system: load-balancer, needs: [db], replicas: [n2, n3, n4]}
        app-5: {system: load-balancer, needs: [db], replicas: [n2, n3, n4]}
        app-6: {system: load-balancer, needs: [db], replicas: [n2, n3, n4]}
        app-7: {system: load-balancer, needs: [db], replicas: [n2, n3, n4]}
        app-8: {system: load-balancer, needs: [db], replicas: [n2, n3, n4]}
        app-9: {system: load-balancer, needs: [db], replicas: [n2, n3, n4]}
        app-10: {system: load-balancer, needs: [db], replicas: [n2, n3, n4]}
        app-11: {system: load-balancer, needs: [db], replicas: [n2, n3, n4]}
        app-12: {system: load-balancer, needs: [db], replicas: [n2, n3, n4]}
        app-13: {system: load-balancer, needs: [db], replicas: [n2, n3, n4]}
        app-14: {system: load-balancer, needs: [db], replicas: [n2, n3, n4]}
        grafana: {system: load-balancer, replicas: [n1]}
    names.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4, n5]
      services:
        "::error::x": {system: load-balancer, replicas: [n1]}
  steps:
    # The short answer: a verdict, one table, then causes and remedies.
    - run: whatif ../../../topologies/shop.yaml
      exit: 0
      stdout: |
        ok: with everything up, all 5 services keep running.

          Service               Quorum              Now      Data
          config                3 up, needs 2       running  safe
          sessions              3 up, needs 2       running  safe
          orders, 6 partitions  3 in sync, needs 2  running  safe
          carts                 3 up, needs 2       running  safe
          billing               primary + 1         running  safe
    - run: whatif ../../../topologies/shop.yaml kill zone-a
      exit: 0
      stdout: |
        outage: if zone-a fails, 2 of 5 services stop.

          Service               Quorum              Now          Data
          sessions              1 up, needs 2       DOWN         may lose writes
          billing               primary down        STALE READS  may lose 1 s
          config                2 up, needs 2       no spare     safe
          orders, 6 partitions  2 in sync, needs 2  no spare     safe
          carts                 2 up, needs 2       no spare     safe

          way out:  sessions  bring back zone-a
                              or force a quorum on b2, if possible (loses recent writes)
                    billing   bring back zone-a
                              or promote d1 (loses up to 1 s, about 30 min)
          pauses:   config and carts  2 s
                    orders            9 s
          assumes:  orders keeps a majority of controllers
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif ../../../topologies/shop.yaml kill zone-a --color always
      exit: 0
      stdout: |
        ‹1b›[1;31moutage‹1b›[0m‹1b›[1;31m:‹1b›[0m if zone-a fails, 2 of 5 services stop.

          ‹1b›[2mService‹1b›[0m               ‹1b›[2mQuorum‹1b›[0m              ‹1b›[2mNow‹1b›[0m          ‹1b›[2mData‹1b›[0m
          sessions              1 up, needs 2       ‹1b›[1;31mDOWN‹1b›[0m         ‹1b›[1;33mmay lose writes‹1b›[0m
          billing               primary down        ‹1b›[1;31mSTALE READS‹1b›[0m  ‹1b›[1;33mmay lose 1 s‹1b›[0m
          config                2 up, needs 2       ‹1b›[1;33mno spare‹1b›[0m     safe
          orders, 6 partitions  2 in sync, needs 2  ‹1b›[1;33mno spare‹1b›[0m     safe
          carts                 2 up, needs 2       ‹1b›[1;33mno spare‹1b›[0m     safe

          ‹1b›[1mway out‹1b›[0m‹1b›[1m:‹1b›[0m  sessions  bring back zone-a
                              or force a quorum on b2, if possible (loses recent writes)
                    billing   bring back zone-a
                              or promote d1 (loses up to 1 s, about 30 min)
          ‹1b›[1mpauses‹1b›[0m‹1b›[1m:‹1b›[0m   config and carts  2 s
                    orders            9 s
          ‹1b›[1massumes‹1b›[0m‹1b›[1m:‹1b›[0m  orders keeps a majority of controllers
          ‹1b›[1mmore‹1b›[0m‹1b›[1m:‹1b›[0m     'faultline revive' has the recovery plan and its precautions
    - run: whatif ../../../topologies/shop.yaml kill d1
      exit: 0
      stdout: |
        degraded: if d1 fails, all 5 services keep running.

          Service  Quorum        Now       Data
          billing  primary only  degraded  safe
          and 4 more: running
    - run: whatif ../../../topologies/shop.yaml isolate virginia
      exit: 0
      stdout: |
        cut off: if virginia is isolated, all 5 services are cut off.

          Service               Quorum                Now      Data
          billing               side 1: primary only  CUT OFF  safe
          config                3 up, needs 2         CUT OFF  safe
          sessions              3 up, needs 2         CUT OFF  safe
          orders, 6 partitions  3 in sync, needs 2    CUT OFF  safe
          carts                 3 up, needs 2         CUT OFF  safe

          sides:  1: virginia  clients can write
                  2: ireland   clients can't write
    # An outage of an earlier step isn't hidden, and an action without an effect is named.
    - run: whatif ../../../topologies/shop.yaml drain a2 a4 then heal a2 a4 and heal b1
      exit: 0
      stdout: |
        recovered: after 2 steps, all 5 services keep running.

          Service   Quorum         Now      Data
          sessions  3 up, needs 2  running  safe
          and 4 more: running

          no effect:  'heal b1': it was not killed, drained or slowed down itself
          pauses:     sessions  1 s
          earlier:    1. drain a2 a4  outage: sessions stops
          assumes:    orders keeps a majority of controllers
    # One service, data loss, split brain, load, slow machines and repairs.
    - run: whatif ../../../topologies/active-passive.yaml kill us-east-1
      exit: 0
      stdout: |
        data loss: if us-east-1 fails, shop-db loses writes.

          Service  Quorum        Now       Data
          shop-db  primary only  no spare  LOST 1 s

          why:     the replica on far was behind when it took over
          pauses:  2 min 30 s
    - run: whatif ../../../topologies/github-2018.yaml isolate east
      exit: 0
      stdout: |
        split brain: if east is isolated, mysql accepts writes on several sides.

          Service          Quorum                 Now          Data
          mysql, 4 shards  sides 1 and 2          SPLIT BRAIN  may lose writes
          orchestrator     side 2: 2 up, needs 2  no spare     -

          sides:    1: east            clients can write only to mysql
                    2: west and cloud  clients can write
          risk:     mysql  when the partition ends, only one side keeps its writes
          way out:  mysql  end the partition
          pauses:   orchestrator  10 s
    - run: whatif ../../../topologies/kafka-like.yaml --load 60% kill us-east-1a
      exit: 0
      stdout: |
        overload: if us-east-1a fails, orders is overloaded.

          Service                      Quorum              Now         Data
          orders, 59 of 60 partitions  2 in sync, needs 2  OVERLOADED  safe
          orders-37                    3 in sync, needs 2  OVERLOADED  safe

          pauses:   orders, 59 of 60 partitions  9 s
          load:     b05 is the busiest: 60% before, at least 120% afterward
                    3 others are over capacity
          assumes:  orders keeps a majority of controllers
    - run: whatif ../../../topologies/kubernetes-etcd.yaml slow cp-1 200ms disk
      exit: 0
      stdout: |
        slow: if cp-1 is slow, 3 of 4 services are slower.

          Service         Quorum         Now            Data
          etcd            3 up, needs 2  200 ms slower  safe
          api             3 of 3 up      200 ms slower  -
          etcd-two-zones  3 up, needs 2  200 ms slower  safe
          web             4 of 4 up      running        -

          why:      etcd            cp-1 is slow, and leads
                                    no failover starts while cp-1 answers within 1 s
                    api             etcd is slower
                    etcd-two-zones  cp-1 is slow, and leads
                                    no failover starts while cp-1 answers within 1 s
          way out:  etcd            move the leadership away: etcdctl move-leader MEMBER-ID
                    etcd-two-zones  move the leadership away: etcdctl move-leader MEMBER-ID
    - run: whatif ../../../topologies/when-hosts-fail.yaml kill h1 then repair
      exit: 0
      stdout: |
        recovered: after 2 steps, vms keeps running.

          Service                   Quorum              Now      Data
          vms, 50 placement groups  3 in sync, needs 2  running  safe

          repairs:  30 new replicas of vms on 4 hosts
                    begins after 10 min, done after 14 h 30 min at the earliest
                    the fullest host is h3: 60% before, 80% now
                    ceph fills no host above 90%
                    one OSD at 95% stops the writes of all pools
          earlier:  1. kill h1  pause: vms pauses
          assumes:  vms keeps a majority of monitors
    # Many shards, and many services: the worst first, and the rest folded.
    - run: whatif ../../../topologies/kafka-like.yaml kill b01 b05 b09
      exit: 0
      stdout: |
        outage: if b01, b05 and b09 fail, orders stops.

          Service                      Quorum              Now        Data  In doubt
          orders-37                    1 in sync, needs 2  READ-ONLY  safe  yes
          orders, 44 of 60 partitions  2 in sync, needs 2  no spare   safe  yes
          orders, 15 of 60 partitions  3 in sync, needs 2  running    safe  -

          unknown:   orders needs a majority of controllers, which the file lacks
          risk:      if they run on the same machines, the result is worse
          find out:  run:
                       kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
                     or add them with the system kraft, and needs: {controllers: freeze}
                     or, if you know better, add: --assume kafka-controllers
          way out:   orders-37  bring back b05 or b09
                                or lower its quorum (new writes have fewer copies)
          pauses:    orders, 44 of 60 partitions  9 s
    - run: whatif many.yaml
      exit: 0
      stdout: |
        ok: with everything up, all 16 services keep running.

          Service  Quorum         Now      Data
          db       3 up, needs 2  running  safe
          app-1    3 of 3 up      running  -
          app-2    3 of 3 up      running  -
          app-3    3 of 3 up      running  -
          app-4    3 of 3 up      running  -
          app-5    3 of 3 up      running  -
          app-6    3 of 3 up      running  -
          app-7    3 of 3 up      running  -
          app-8    3 of 3 up      running  -
          app-9    3 of 3 up      running  -
          app-10   3 of 3 up      running  -
          app-11   3 of 3 up      running  -
          app-12   3 of 3 up      running  -
          app-13   3 of 3 up      running  -
          app-14   3 of 3 up      running  -
          grafana  1 of 1 up      running  -
    - run: whatif many.yaml kill n1
      exit: 0
      stdout: |
        outage: if n1 fails, grafana stops.

          Service  Quorum     Now   Data
          grafana  0 of 1 up  DOWN  -
          and 15 more: running

          way out:  grafana  bring back n1
                             or redeploy it on n5
    - run: whatif many.yaml kill n5
      exit: 0
      stdout: |
        ok: if n5 fails, all 16 services keep running.

          Service  Quorum         Now      Data
          db       3 up, needs 2  running  safe
          app-1    3 of 3 up      running  -
          app-2    3 of 3 up      running  -
          app-3    3 of 3 up      running  -
          app-4    3 of 3 up      running  -
          app-5    3 of 3 up      running  -
          app-6    3 of 3 up      running  -
          app-7    3 of 3 up      running  -
          app-8    3 of 3 up      running  -
          app-9    3 of 3 up      running  -
          app-10   3 of 3 up      running  -
          app-11   3 of 3 up      running  -
          app-12   3 of 3 up      running  -
          app-13   3 of 3 up      running  -
          app-14   3 of 3 up      running  -
          grafana  1 of 1 up      running  -
    - run: whatif many.yaml kill n2 n3
      exit: 0
      stdout: |
        outage: if n2 and n3 fail, 15 of 16 services stop.

          Service   Quorum         Now           Data
          db        1 up, needs 2  DOWN          may lose writes
          └ app-1   1 of 3 up      WAITS FOR db  -
          └ app-2   1 of 3 up      WAITS FOR db  -
          └ app-3   1 of 3 up      WAITS FOR db  -
          └ app-4   1 of 3 up      WAITS FOR db  -
          └ app-5   1 of 3 up      WAITS FOR db  -
          └ app-6   1 of 3 up      WAITS FOR db  -
          └ app-7   1 of 3 up      WAITS FOR db  -
          └ app-8   1 of 3 up      WAITS FOR db  -
          └ app-9   1 of 3 up      WAITS FOR db  -
          └ app-10  1 of 3 up      WAITS FOR db  -
          └ app-11  1 of 3 up      WAITS FOR db  -
          └ app-12  1 of 3 up      WAITS FOR db  -
          └ app-13  1 of 3 up      WAITS FOR db  -
          └ app-14  1 of 3 up      WAITS FOR db  -
          grafana   1 of 1 up      running       -

          way out:  db  bring back n2 or n3
                        or force a quorum on n4 (loses recent writes)
          more:     'faultline revive' has the recovery plan and its precautions
    # A doubt that decides the result is never below an all-clear.
    - run: whatif doubts.yaml drain n1
      exit: 0
      stdout: |
        unknown: can't tell what happens if n1 is drained.

          Service  Quorum         Now       Data  In doubt
          db       2 up, needs 2  no spare  safe  yes

          unknown:   n3 isn't in status.txt
          risk:      if n3 is down, the result is worse
          find out:  if you know better, add: --assume n3-state
    - run: whatif doubts.yaml drain n1 --assume n3-state
      exit: 0
      stdout: |
        at risk: if n1 is drained, db has no spare.

          Service  Quorum         Now       Data
          db       2 up, needs 2  no spare  safe

          assumes:  it doesn't matter that n3 isn't in status.txt (--assume n3-state)
    - run: whatif doubts.yaml drain n1 n2
      exit: 0
      stdout: |
        outage: if n1 and n2 are drained, db stops.

          Service  Quorum         Now   Data
          db       1 up, needs 2  DOWN  safe

          way out:  bring back n1 or n2
    # What was found down pauses nothing now.
    - run: whatif found.yaml
      exit: 0
      stdout: |
        at risk: as found, events has no spare.

          Service  Quorum              Now       Data
          events   2 in sync, needs 2  no spare  safe
          and 2 more: running

          assumes:  events keeps a majority of monitors
      stderr: |
        faultline: step 1 kills what was down in the scenario 'as-found'; begin with 'heal' for everything up
    - run: whatif found.yaml drain w1
      exit: 0
      stdout: |
        at risk: if w1 is drained, events has no spare.

          Service  Quorum              Now       Data
          events   2 in sync, needs 2  no spare  safe
          web      2 of 3 up           degraded  -
          db       primary + 2         running   safe

          earlier:  1. kill n4  at risk: events has no spare
          assumes:  events keeps a majority of monitors
      stderr: |
        faultline: step 1 kills what was down in the scenario 'as-found'; begin with 'heal' for everything up
    # A name must not begin a line with a command for CI.
    - run: whatif names.yaml kill n1
      exit: 0
      stdout: |
        outage: if n1 fails, ::error::x stops.

          Service       Quorum     Now   Data
          '::error::x'  0 of 1 up  DOWN  -

          way out:  bring back n1
                    or redeploy it on n2
    # Each kind of outage of a service is in the verdict, not only its worst.
    - run: whatif ../../../topologies/shop.yaml kill zone-a b3 c1
      exit: 0
      stdout: |
        outage: if zone-a, b3 and c1 fail, 4 of 5 services stop.

          Service                    Quorum              Now          Data             In doubt
          orders-0                   0 in sync, needs 2  DOWN         OFFLINE          -
          orders, 3 of 6 partitions  1 in sync, needs 2  READ-ONLY    safe             yes
          orders, 2 of 6 partitions  2 in sync, needs 2  no spare     safe             yes
          config                     1 up, needs 2       DOWN         may lose writes  -
          sessions                   1 up, needs 2       DOWN         may lose writes  -
          billing                    primary down        STALE READS  may lose 1 s     -
          carts                      2 up, needs 2       no spare     safe             -

          unknown:   orders needs a majority of controllers, which the file lacks
          risk:      if they run on the same machines, the result is worse
          find out:  run:
                       kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
                     or add them with the system kraft, and needs: {controllers: freeze}
                     or, if you know better, add: --assume kafka-controllers
          way out:   orders-0                   bring back zone-a, b3 and c1 (loses up to 30 s)
                     config                     bring back zone-a or c1
                                                or force a quorum on b1 (loses recent writes)
                     sessions                   bring back zone-a
                                                or force a quorum on b2, if possible (loses recent writes)
                     billing                    bring back zone-a
                                                or promote d1 (loses up to 1 s, about 30 min)
                     orders, 3 of 6 partitions  bring back zone-a, b3 and c1
                                                or lower its quorum (new writes have fewer copies)
          pauses:    orders, 2 of 6 partitions  9 s
                     carts                      2 s
          more:      'faultline revive' has the recovery plan and its precautions

- name: whatif-colour
  run: whatif --verbose --color always ../shop/input.yaml kill eu-1
  exit: 0
  stdout: |
    ‹1b›[1;35moutage‹1b›[0m‹1b›[1;35m:‹1b›[0m if eu-1 fails, carts stops.

      ‹1b›[2mService‹1b›[0m           ‹1b›[2mQuorum‹1b›[0m         ‹1b›[2mNow‹1b›[0m       ‹1b›[2mData‹1b›[0m     ‹1b›[2mRPO‹1b›[0m        ‹1b›[2mRTO‹1b›[0m
      carts             0 up, needs 2  ‹1b›[1;31mDOWN‹1b›[0m      ‹1b›[1;35mOFFLINE‹1b›[0m  unbounded  unbounded
      orders, 3 shards  2 up, needs 2  ‹1b›[1;33mno spare‹1b›[0m  safe     0          7 s
      archive           primary only   running   safe     0          0

      ‹1b›[1mwhy‹1b›[0m‹1b›[1m:‹1b›[0m      carts   none of the 2 replicas needed to read or write is available
                        no copy of the data is up, and there is no backup
                orders  2 of 3 replicas are up
                        losing one more can cause an outage
      ‹1b›[1mway out‹1b›[0m‹1b›[1m:‹1b›[0m  carts  bring back eu-1
      ‹1b›[1mpauses‹1b›[0m‹1b›[1m:‹1b›[0m   orders  7 s
                        detect 5 s + elect 2 s
      ‹1b›[1mleaders‹1b›[0m‹1b›[1m:‹1b›[0m  3 are re-elected
                n6 leads about 2 shards instead of 1

- name: whatif-many-groups
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {"r-(1..6)": ["n-(1..4)"]}
      services:
        log:
          groups:
            log-0: [r-1/n-1, r-2/n-1, r-3/n-1]
            log-1: [r-2/n-2, r-3/n-2, r-4/n-2]
            log-2: [r-3/n-3, r-4/n-3, r-5/n-3]
            log-3: [r-4/n-4, r-5/n-4, r-6/n-4]
            log-4: [r-5/n-1, r-6/n-1, r-1/n-1]
            log-5: [r-6/n-2, r-1/n-2, r-2/n-2]
            log-6: [r-1/n-3, r-2/n-3, r-3/n-3]
            log-7: [r-2/n-4, r-3/n-4, r-4/n-4]
            log-8: [r-3/n-1, r-4/n-1, r-5/n-1]
            log-9: [r-4/n-2, r-5/n-2, r-6/n-2]
            log-10: [r-5/n-3, r-6/n-3, r-1/n-3]
            log-11: [r-6/n-4, r-1/n-4, r-2/n-4]
            log-12: [r-1/n-1, r-2/n-1, r-3/n-1]
            log-13: [r-2/n-2, r-3/n-2, r-4/n-2]
            log-14: [r-3/n-3, r-4/n-3, r-5/n-3]
            log-15: [r-4/n-4, r-5/n-4, r-6/n-4]
            log-16: [r-5/n-1, r-6/n-1, r-1/n-1]
            log-17: [r-6/n-2, r-1/n-2, r-2/n-2]
            log-18: [r-1/n-3, r-2/n-3, r-3/n-3]
            log-19: [r-2/n-4, r-3/n-4, r-4/n-4]
            log-20: [r-3/n-1, r-4/n-1, r-5/n-1]
            log-21: [r-4/n-2, r-5/n-2, r-6/n-2]
            log-22: [r-5/n-3, r-6/n-3, r-1/n-3]
            log-23: [r-6/n-4, r-1/n-4, r-2/n-4]
            log-24: [r-1/n-1, r-2/n-1, r-3/n-1]
            log-25: [r-2/n-2, r-3/n-2, r-4/n-2]
            log-26: [r-3/n-3, r-4/n-3, r-5/n-3]
            log-27: [r-4/n-4, r-5/n-4, r-6/n-4]
            log-28: [r-5/n-1, r-6/n-1, r-1/n-1]
            log-29: [r-6/n-2, r-1/n-2, r-2/n-2]
            log-30: [r-1/n-3, r-2/n-3, r-4/n-3]
            log-31: [r-2/n-4, r-3/n-4, r-5/n-4]
            log-32: [r-3/n-1, r-4/n-1, r-6/n-1]
            log-33: [r-4/n-2, r-5/n-2, r-1/n-2]
            log-34: [r-5/n-3, r-6/n-3, r-2/n-3]
            log-35: [r-6/n-4, r-1/n-4, r-3/n-4]
            log-36: [r-1/n-1, r-2/n-1, r-4/n-1]
            log-37: [r-2/n-2, r-3/n-2, r-5/n-2]
            log-38: [r-3/n-3, r-4/n-3, r-6/n-3]
            log-39: [r-4/n-4, r-5/n-4, r-1/n-4]
            log-40: [r-5/n-1, r-6/n-1, r-2/n-1]
            log-41: [r-6/n-2, r-1/n-2, r-3/n-2]
            log-42: [r-1/n-3, r-2/n-3, r-4/n-3]
            log-43: [r-2/n-4, r-3/n-4, r-5/n-4]
            log-44: [r-3/n-1, r-4/n-1, r-6/n-1]
            log-45: [r-4/n-2, r-5/n-2, r-1/n-2]
            log-46: [r-5/n-3, r-6/n-3, r-2/n-3]
            log-47: [r-6/n-4, r-1/n-4, r-3/n-4]
            log-48: [r-1/n-1, r-2/n-1, r-4/n-1]
            log-49: [r-2/n-2, r-3/n-2, r-5/n-2]
            log-50: [r-3/n-3, r-4/n-3, r-6/n-3]
            log-51: [r-4/n-4, r-5/n-4, r-1/n-4]
            log-52: [r-5/n-1, r-6/n-1, r-2/n-1]
            log-53: [r-6/n-2, r-1/n-2, r-3/n-2]
            log-54: [r-1/n-3, r-2/n-3, r-4/n-3]
            log-55: [r-2/n-4, r-3/n-4, r-5/n-4]
            log-56: [r-3/n-1, r-4/n-1, r-6/n-1]
            log-57: [r-4/n-2, r-5/n-2, r-1/n-2]
            log-58: [r-5/n-3, r-6/n-3, r-2/n-3]
            log-59: [r-6/n-4, r-1/n-4, r-3/n-4]
  steps:
    - run: whatif --verbose input.yaml kill r-1
      exit: 0
      stdout: |
        at risk: if r-1 fails, log has no spare.

          Service               Quorum         Now       Data  RPO  RTO
          log, 30 of 60 shards  2 up, needs 2  no spare  safe  0    2 s
          log, 30 of 60 shards  3 up, needs 2  running   safe  0    0

          why:      log, 30 of 60 shards  these are log-0, log-4, log-5 and 27 more
                                          2 of 3 replicas are up
                                          losing one more can cause an outage
          pauses:   log, 30 of 60 shards  up to 2 s
                                          detect 1 s + elect 1 s
          leaders:  10 are re-elected
                    r-3/n-1 leads about 6 shards instead of 5
          assumes:  Raft for log, since no 'system' is set
    - run: whatif --verbose input.yaml kill r-1 r-2
      exit: 0
      stdout: |
        outage: if r-1 and r-2 fail, log stops.

          Service               Quorum         Now       Data             RPO        RTO
          log, 10 of 60 shards  1 up, needs 2  DOWN      may lose writes  unbounded  unbounded
          log, 5 of 60 shards   1 up, needs 2  DOWN      safe             0          unbounded
          log, 30 of 60 shards  2 up, needs 2  no spare  safe             0          2 s
          log, 15 of 60 shards  3 up, needs 2  running   safe             0          0

          why:      log, 10 of 60 shards  these are log-0, log-6, log-12 and 7 more
                                          only 1 of the 2 replicas needed to read or write is available
                                          recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
                    log, 5 of 60 shards   these are log-5, log-11, log-17 and 2 more
                                          only 1 of the 2 replicas needed to read or write is available
                    log, 30 of 60 shards  these are log-1, log-4, log-7 and 27 more
                                          2 of 3 replicas are up
                                          losing one more can cause an outage
          risk:     log, 5 of 60 shards  its data is safe only if no failed replica was its leader
          way out:  log, 15 of 60 shards  bring back r-1 or r-2
                                          or force a quorum, if possible (loses recent writes)
          pauses:   log, 30 of 60 shards  up to 2 s
                                          detect 1 s + elect 1 s
          leaders:  10 are re-elected
                    r-4/n-2 leads about 6 shards instead of 5
          assumes:  Raft for log, since no 'system' is set
                    set 'system' to what it runs, or to stateless for an app
          more:     'faultline revive' has the recovery plan and its precautions

- name: whatif-many-services
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [a, b, c, d]
      services:
        s1: {replicas: [b, c, d]}
        s2: {replicas: [b, c, d]}
        s3: {replicas: [b, c, d]}
        s4: {replicas: [b, c, d]}
        s5: {replicas: [b, c, d]}
        s6: {replicas: [b, c, d]}
        s7: {replicas: [b, c, d]}
        s8: {replicas: [b, c, d]}
        s9: {replicas: [b, c, d]}
        s10: {replicas: [b, c, d]}
        s11: {replicas: [b, c, d]}
        s12: {replicas: [b, c, d]}
        s13: {replicas: [b, c, d]}
        s14: {replicas: [b, c, d]}
        s15: {replicas: [a, b]}
        s16: {replicas: [b, c, d]}
        s17: {replicas: [b, c, d]}
        s18: {replicas: [b, c, d]}
        s19: {replicas: [b, c, d]}
        s20: {replicas: [b, c, d]}
        s21: {replicas: [b, c, d]}
        s22: {replicas: [b, c, d]}
        s23: {replicas: [b, c, d]}
        s24: {replicas: [b, c, d]}
        s25: {replicas: [b, c, d]}
        s26: {replicas: [b, c, d]}
        s27: {replicas: [b, c, d]}
        s28: {replicas: [b, c, d]}
        s29: {replicas: [b, c, d]}
        s30: {replicas: [a, b]}
        s31: {replicas: [b, c, d]}
        s32: {replicas: [b, c, d]}
        s33: {replicas: [b, c, d]}
        s34: {replicas: [b, c, d]}
        s35: {replicas: [b, c, d]}
        s36: {replicas: [b, c, d]}
        s37: {replicas: [b, c, d]}
        s38: {replicas: [b, c, d]}
        s39: {replicas: [b, c, d]}
        s40: {replicas: [b, c, d]}
        s41: {replicas: [b, c, d]}
        s42: {replicas: [b, c, d]}
        s43: {replicas: [b, c, d]}
        s44: {replicas: [b, c, d]}
        s45: {replicas: [a, b]}
        s46: {replicas: [b, c, d]}
        s47: {replicas: [b, c, d]}
        s48: {replicas: [b, c, d]}
        s49: {replicas: [b, c, d]}
        s50: {replicas: [b, c, d]}
        s51: {replicas: [b, c, d]}
        s52: {replicas: [b, c, d]}
        s53: {replicas: [b, c, d]}
        s54: {replicas: [b, c, d]}
        s55: {replicas: [b, c, d]}
        s56: {replicas: [b, c, d]}
        s57: {replicas: [b, c, d]}
        s58: {replicas: [b, c, d]}
        s59: {replicas: [b, c, d]}
        s60: {replicas: [a, b]}
  steps:
    - run: whatif --verbose input.yaml kill a
      exit: 0
      stdout: |
        outage: if a fails, 4 of 60 services stop.

          Service  Quorum         Now      Data  RPO  RTO
          s15      1 up, needs 2  DOWN     safe  0    unbounded
          s30      1 up, needs 2  DOWN     safe  0    unbounded
          s45      1 up, needs 2  DOWN     safe  0    unbounded
          s60      1 up, needs 2  DOWN     safe  0    unbounded
          s1       3 up, needs 2  running  safe  0    0
          s2       3 up, needs 2  running  safe  0    0
          s3       3 up, needs 2  running  safe  0    0
          s4       3 up, needs 2  running  safe  0    0
          s5       3 up, needs 2  running  safe  0    0
          s6       3 up, needs 2  running  safe  0    0
          s7       3 up, needs 2  running  safe  0    0
          s8       3 up, needs 2  running  safe  0    0
          s9       3 up, needs 2  running  safe  0    0
          s10      3 up, needs 2  running  safe  0    0
          s11      3 up, needs 2  running  safe  0    0
          s12      3 up, needs 2  running  safe  0    0
          s13      3 up, needs 2  running  safe  0    0
          s14      3 up, needs 2  running  safe  0    0
          s16      3 up, needs 2  running  safe  0    0
          s17      3 up, needs 2  running  safe  0    0
          s18      3 up, needs 2  running  safe  0    0
          s19      3 up, needs 2  running  safe  0    0
          s20      3 up, needs 2  running  safe  0    0
          s21      3 up, needs 2  running  safe  0    0
          s22      3 up, needs 2  running  safe  0    0
          s23      3 up, needs 2  running  safe  0    0
          s24      3 up, needs 2  running  safe  0    0
          s25      3 up, needs 2  running  safe  0    0
          s26      3 up, needs 2  running  safe  0    0
          s27      3 up, needs 2  running  safe  0    0
          s28      3 up, needs 2  running  safe  0    0
          s29      3 up, needs 2  running  safe  0    0
          s31      3 up, needs 2  running  safe  0    0
          s32      3 up, needs 2  running  safe  0    0
          s33      3 up, needs 2  running  safe  0    0
          s34      3 up, needs 2  running  safe  0    0
          s35      3 up, needs 2  running  safe  0    0
          s36      3 up, needs 2  running  safe  0    0
          s37      3 up, needs 2  running  safe  0    0
          s38      3 up, needs 2  running  safe  0    0
          s39      3 up, needs 2  running  safe  0    0
          s40      3 up, needs 2  running  safe  0    0
          s41      3 up, needs 2  running  safe  0    0
          s42      3 up, needs 2  running  safe  0    0
          s43      3 up, needs 2  running  safe  0    0
          s44      3 up, needs 2  running  safe  0    0
          s46      3 up, needs 2  running  safe  0    0
          s47      3 up, needs 2  running  safe  0    0
          s48      3 up, needs 2  running  safe  0    0
          s49      3 up, needs 2  running  safe  0    0
          s50      3 up, needs 2  running  safe  0    0
          s51      3 up, needs 2  running  safe  0    0
          s52      3 up, needs 2  running  safe  0    0
          s53      3 up, needs 2  running  safe  0    0
          s54      3 up, needs 2  running  safe  0    0
          s55      3 up, needs 2  running  safe  0    0
          s56      3 up, needs 2  running  safe  0    0
          s57      3 up, needs 2  running  safe  0    0
          s58      3 up, needs 2  running  safe  0    0
          s59      3 up, needs 2  running  safe  0    0

          why:      s15, s30, s45 and s60  only 1 of the 2 replicas needed to read or write is available
          way out:  s15, s30, s45 and s60  bring back a
                                           or force a quorum on b, if possible (may lose recent writes)
          assumes:  Raft for s1, s2, s3 and 57 more, since no 'system' is set
                    set 'system' to what it runs, or to stateless for an app
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif --verbose input.yaml kill b
      exit: 0
      stdout: |
        outage: if b fails, 4 of 60 services stop.

          Service  Quorum         Now       Data  RPO  RTO
          s15      1 up, needs 2  DOWN      safe  0    unbounded
          s30      1 up, needs 2  DOWN      safe  0    unbounded
          s45      1 up, needs 2  DOWN      safe  0    unbounded
          s60      1 up, needs 2  DOWN      safe  0    unbounded
          s1       2 up, needs 2  no spare  safe  0    2 s
          s2       2 up, needs 2  no spare  safe  0    2 s
          s3       2 up, needs 2  no spare  safe  0    2 s
          s4       2 up, needs 2  no spare  safe  0    2 s
          s5       2 up, needs 2  no spare  safe  0    2 s
          s6       2 up, needs 2  no spare  safe  0    2 s
          s7       2 up, needs 2  no spare  safe  0    2 s
          s8       2 up, needs 2  no spare  safe  0    2 s
          s9       2 up, needs 2  no spare  safe  0    2 s
          s10      2 up, needs 2  no spare  safe  0    2 s
          s11      2 up, needs 2  no spare  safe  0    2 s
          s12      2 up, needs 2  no spare  safe  0    2 s
          s13      2 up, needs 2  no spare  safe  0    2 s
          s14      2 up, needs 2  no spare  safe  0    2 s
          s16      2 up, needs 2  no spare  safe  0    2 s
          s17      2 up, needs 2  no spare  safe  0    2 s
          s18      2 up, needs 2  no spare  safe  0    2 s
          s19      2 up, needs 2  no spare  safe  0    2 s
          s20      2 up, needs 2  no spare  safe  0    2 s
          s21      2 up, needs 2  no spare  safe  0    2 s
          s22      2 up, needs 2  no spare  safe  0    2 s
          s23      2 up, needs 2  no spare  safe  0    2 s
          s24      2 up, needs 2  no spare  safe  0    2 s
          s25      2 up, needs 2  no spare  safe  0    2 s
          s26      2 up, needs 2  no spare  safe  0    2 s
          s27      2 up, needs 2  no spare  safe  0    2 s
          s28      2 up, needs 2  no spare  safe  0    2 s
          s29      2 up, needs 2  no spare  safe  0    2 s
          s31      2 up, needs 2  no spare  safe  0    2 s
          s32      2 up, needs 2  no spare  safe  0    2 s
          s33      2 up, needs 2  no spare  safe  0    2 s
          s34      2 up, needs 2  no spare  safe  0    2 s
          s35      2 up, needs 2  no spare  safe  0    2 s
          s36      2 up, needs 2  no spare  safe  0    2 s
          s37      2 up, needs 2  no spare  safe  0    2 s
          s38      2 up, needs 2  no spare  safe  0    2 s
          s39      2 up, needs 2  no spare  safe  0    2 s
          s40      2 up, needs 2  no spare  safe  0    2 s
          s41      2 up, needs 2  no spare  safe  0    2 s
          s42      2 up, needs 2  no spare  safe  0    2 s
          s43      2 up, needs 2  no spare  safe  0    2 s
          s44      2 up, needs 2  no spare  safe  0    2 s
          s46      2 up, needs 2  no spare  safe  0    2 s
          s47      2 up, needs 2  no spare  safe  0    2 s
          s48      2 up, needs 2  no spare  safe  0    2 s
          s49      2 up, needs 2  no spare  safe  0    2 s
          s50      2 up, needs 2  no spare  safe  0    2 s
          s51      2 up, needs 2  no spare  safe  0    2 s
          s52      2 up, needs 2  no spare  safe  0    2 s
          s53      2 up, needs 2  no spare  safe  0    2 s
          s54      2 up, needs 2  no spare  safe  0    2 s
          s55      2 up, needs 2  no spare  safe  0    2 s
          s56      2 up, needs 2  no spare  safe  0    2 s
          s57      2 up, needs 2  no spare  safe  0    2 s
          s58      2 up, needs 2  no spare  safe  0    2 s
          s59      2 up, needs 2  no spare  safe  0    2 s

          why:      s15, s30, s45 and s60       only 1 of the 2 replicas needed to read or write is available
                    s1, s2, s3, s4 and 52 more  2 of 3 replicas are up
                                                losing one more can cause an outage
          way out:  s15, s30, s45 and s60  bring back b
                                           or force a quorum on a, if possible (may lose recent writes)
          pauses:   s1, s2, s3, s4 and 52 more  2 s
                                                detect 1 s + elect 1 s
          leaders:  56 are re-elected
                    c leads about 28 shards instead of 0
          assumes:  Raft for s1, s2, s3 and 57 more, since no 'system' is set
                    set 'system' to what it runs, or to stateless for an app
          more:     'faultline revive' has the recovery plan and its precautions

- name: whatif-text
  steps:
    - run: whatif --verbose ../shop/input.yaml kill eu-1
      exit: 0
      stdout: |
        outage: if eu-1 fails, carts stops.

          Service           Quorum         Now       Data     RPO        RTO
          carts             0 up, needs 2  DOWN      OFFLINE  unbounded  unbounded
          orders, 3 shards  2 up, needs 2  no spare  safe     0          7 s
          archive           primary only   running   safe     0          0

          why:      carts   none of the 2 replicas needed to read or write is available
                            no copy of the data is up, and there is no backup
                    orders  2 of 3 replicas are up
                            losing one more can cause an outage
          way out:  carts  bring back eu-1
          pauses:   orders  7 s
                            detect 5 s + elect 2 s
          leaders:  3 are re-elected
                    n6 leads about 2 shards instead of 1
    - run: whatif --verbose ../shop/input.yaml kill eu-1 then kill eu-2 then heal
      exit: 0
      stdout: |
        outage: if eu-1 fails, carts stops.

          Service           Quorum         Now       Data     RPO        RTO
          carts             0 up, needs 2  DOWN      OFFLINE  unbounded  unbounded
          orders, 3 shards  2 up, needs 2  no spare  safe     0          7 s
          archive           primary only   running   safe     0          0

          why:      carts   none of the 2 replicas needed to read or write is available
                            no copy of the data is up, and there is no backup
                    orders  2 of 3 replicas are up
                            losing one more can cause an outage
          way out:  carts  bring back eu-1
          pauses:   orders  7 s
                            detect 5 s + elect 2 s
          leaders:  3 are re-elected
                    n6 leads about 2 shards instead of 1

        outage: if eu-2 fails, 2 of 3 services stop.

          Service           Quorum         Now      Data     RPO        RTO
          carts             0 up, needs 2  DOWN     OFFLINE  unbounded  unbounded
          orders, 3 shards  1 up, needs 2  DOWN     safe     0          unbounded
          archive           primary only   running  safe     0          0

          why:      carts   none of the 2 replicas needed to read or write is available
                            no copy of the data is up, and there is no backup
                    orders  only 1 of the 2 replicas needed to read or write is available
          way out:  carts   bring back eu-1
                    orders  bring back eu-1 or eu-2
                            or force a quorum, if possible (may lose recent writes)

        recovered: after 'heal', all 3 services keep running.

          Service           Quorum         Now      Data  RPO  RTO
          orders, 3 shards  3 up, needs 2  running  safe  0    2 s
          carts             3 up, needs 2  running  safe  0    1 s
          archive           primary only   running  safe  0    0

          pauses:  orders  2 s
                           elect 2 s
                   carts   1 s
                           elect 1 s
    - run: whatif --verbose ../shop/input.yaml kill eu-1 and kill eu-2
      exit: 0
      stdout: |
        outage: if eu-1 and eu-2 fail, 2 of 3 services stop.

          Service           Quorum         Now      Data             RPO        RTO
          carts             0 up, needs 2  DOWN     OFFLINE          unbounded  unbounded
          orders, 3 shards  1 up, needs 2  DOWN     may lose writes  unbounded  unbounded
          archive           primary only   running  safe             0          0

          why:      carts   none of the 2 replicas needed to read or write is available
                            no copy of the data is up, and there is no backup
                    orders  only 1 of the 2 replicas needed to read or write is available
                            recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
          way out:  carts   bring back eu-1
                    orders  bring back eu-1 or eu-2
                            or force a quorum, if possible (loses recent writes)
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif --verbose ../shop/input.yaml kill feed-7
      exit: 0
      stdout: |
        outage: if feed-7 fails, 2 of 3 services stop.

          Service           Quorum         Now      Data             RPO        RTO
          carts             0 up, needs 2  DOWN     OFFLINE          unbounded  unbounded
          orders, 3 shards  1 up, needs 2  DOWN     may lose writes  unbounded  unbounded
          archive           primary only   running  safe             0          0

          why:      carts   none of the 2 replicas needed to read or write is available
                            no copy of the data is up, and there is no backup
                    orders  only 1 of the 2 replicas needed to read or write is available
                            recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
          way out:  carts   bring back feed-7
                    orders  bring back feed-7
                            or force a quorum, if possible (loses recent writes)
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif --verbose ../shop/input.yaml drain eu-1 then kill eu-2
      exit: 0
      stdout: |
        outage: if eu-1 is drained, carts stops.

          Service           Quorum         Now       Data  RPO  RTO
          carts             0 up, needs 2  DOWN      safe  0    unbounded
          orders, 3 shards  2 up, needs 2  no spare  safe  0    0
          archive           primary only   running   safe  0    0

          why:      carts   none of the 2 replicas needed to read or write is available
                    orders  2 of 3 replicas are up
                            losing one more can cause an outage
          way out:  carts  bring back eu-1
          leaders:  3 are re-elected
                    n6 leads about 2 shards instead of 1

        outage: if eu-2 fails, 2 of 3 services stop.

          Service           Quorum         Now      Data  RPO  RTO
          orders, 3 shards  1 up, needs 2  DOWN     safe  0    unbounded
          carts             0 up, needs 2  DOWN     safe  0    unbounded
          archive           primary only   running  safe  0    0

          why:      orders  only 1 of the 2 replicas needed to read or write is available
                    carts   none of the 2 replicas needed to read or write is available
          way out:  orders  bring back eu-1 or eu-2
                    carts   bring back eu-1
    - run: whatif --verbose ../shop/input.yaml kill eu then accept archive
      exit: 0
      stdout: |
        outage: if eu fails, all 3 services stop.

          Service           Quorum         Now   Data           RPO        RTO
          orders, 3 shards  0 up, needs 2  DOWN  OFFLINE        unbounded  unbounded
          carts             0 up, needs 2  DOWN  OFFLINE        unbounded  unbounded
          archive           primary down   DOWN  may lose 30 s  30 s       unbounded

          why:      orders and carts  none of the 2 replicas needed to read or write is available
                                      no copy of the data is up, and there is no backup
                    archive           the primary is unavailable
                                      the only remaining copy was lagging by up to 30 s
          way out:  orders and carts  bring back eu
                    archive           bring back eu
                                      or force a quorum on n7, if possible (loses recent writes)

        outage: after 'accept archive', 2 of 3 services stop, archive loses writes.

          Service           Quorum         Now       Data       RPO        RTO
          orders, 3 shards  0 up, needs 2  DOWN      OFFLINE    unbounded  unbounded
          carts             0 up, needs 2  DOWN      OFFLINE    unbounded  unbounded
          archive           primary only   degraded  LOST 30 s  30 s       0

          why:      orders and carts  none of the 2 replicas needed to read or write is available
                                      no copy of the data is up, and there is no backup
                    archive           2 of 3 replicas are up
                                      the only remaining copy was lagging by up to 30 s
                                      the service has resumed, so the missing writes are permanently lost
                                      an operator forced recovery from the remaining replicas
          way out:  orders and carts  bring back eu
    - run: whatif --verbose ../shop/input.yaml kill eu us
      exit: 0
      stdout: |
        outage: if eu and us fail, all 3 services stop.

          Service           Quorum         Now   Data     RPO        RTO
          orders, 3 shards  0 up, needs 2  DOWN  OFFLINE  unbounded  unbounded
          carts             0 up, needs 2  DOWN  OFFLINE  unbounded  unbounded
          archive           primary down   DOWN  OFFLINE  unbounded  unbounded

          why:      orders and carts  none of the 2 replicas needed to read or write is available
                                      no copy of the data is up, and there is no backup
                    archive           the primary is unavailable
                                      no copy of the data is up, and there is no backup
          way out:  orders, carts and archive  bring back eu
