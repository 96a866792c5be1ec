- name: topology-active-passive
  steps:
    - run: check ../../../topologies/active-passive.yaml
      exit: 0
      stdout: |2
          If one fails    node       az           region
          shop-db       ✓ loses 1 s  loses 1 s  ✓ loses 1 s

        passed: 4 of 4 requirements are met
    - run: whatif --verbose ../../../topologies/active-passive.yaml --scenario region-lost
      exit: 0
      stdout: |
        data loss: if us-east-1 fails, shop-db loses writes.

          Service  Quorum        Now       Data      RPO  RTO
          shop-db  primary only  no spare  LOST 1 s  1 s  2 min 30 s

          why:     2 of 4 replicas are up
                   losing one more can cause an outage
                   the only remaining copy was lagging by up to 1 s
                   the service has resumed, so the missing writes are permanently lost
                   a standby was promoted
          pauses:  2 min 30 s
                   detect 30 s + promote 60 s + reroute 60 s

        data loss: if us-east-1 comes back, shop-db loses writes.

          Service  Quorum       Now      Data      RPO  RTO
          shop-db  primary + 2  running  LOST 1 s  1 s  0

          why:  all 4 replicas are up
                the service resumed from stale copies
                writes they had not received are permanently lost
    - run: whatif --verbose ../../../topologies/active-passive.yaml --scenario planned-switch
      exit: 0
      stdout: |
        at risk: if us-east-1 is drained, shop-db has no spare.

          Service  Quorum        Now       Data  RPO  RTO
          shop-db  primary only  no spare  safe  0    2 min

          why:     2 of 4 replicas are up
                   losing one more can cause an outage
                   a standby was promoted
          pauses:  2 min
                   promote 60 s + reroute 60 s

        ok: if us-east-1 comes back, shop-db keeps running.

          Service  Quorum       Now      Data  RPO  RTO
          shop-db  primary + 2  running  safe  0    0
    - run: whatif --verbose ../../../topologies/active-passive.yaml --scenario both-lost
      exit: 0
      stdout: |
        outage: if us-east-1 and eu-west-1 fail, shop-db stops.

          Service  Quorum        Now   Data           RPO   RTO
          shop-db  primary down  DOWN  may lose 24 h  24 h  4 h

          why:      the primary is unavailable
                    only a backup remains, up to 24 h old
                    waiting for a restore from backup
          way out:  bring back us-east-1
                    or bring back eu-west-1 (loses up to 1 s)

- name: topology-availability-arithmetic
  steps:
    - run: check ../../../topologies/availability-arithmetic.yaml
      exit: 0
      stdout: |2
          If one fails      node        rack          az                  shared
          alone             DOWN        DOWN          DOWN, data offline  ok
          one-rack          pauses 2 s  DOWN          DOWN, data offline  ok
          three-zones       pauses 2 s  pauses 2 s  ✓ pauses 2 s          ok
          five-two-two-one  pauses 2 s  pauses 2 s  ✓ pauses 2 s          ok
          five-on-a-feed    pauses 2 s  pauses 2 s  ✓ pauses 2 s          DOWN
          website           pauses 2 s  pauses 2 s    pauses 2 s          ok

          assumes:  for alone, one-rack, three-zones, five-two-two-one and five-on-a-feed, the system is raft, which needs a majority, since 'system' is not set

        passed: 10 of 10 requirements are met
    - run: whatif --verbose ../../../topologies/availability-arithmetic.yaml --scenario a-zone
      exit: 0
      stdout: |
        outage: if az-3 fails, alone stops.

          Service           Quorum         Now       Data     RPO        RTO
          alone             0 up, needs 1  DOWN      OFFLINE  unbounded  unbounded
          three-zones       2 up, needs 2  no spare  safe     0          0
          five-two-two-one  4 up, needs 3  degraded  safe     0          0
          five-on-a-feed    4 up, needs 3  degraded  safe     0          0
          one-rack          3 up, needs 2  running   safe     0          0
          website           2 of 2 up      running   -        0          0

          why:      alone                                its only replica is unavailable
                                                         no copy of the data is up, and there is no backup
                    three-zones                          2 of 3 replicas are up
                                                         losing one more can cause an outage
                    five-two-two-one and five-on-a-feed  4 of 5 replicas are up
          way out:  alone  bring back az-3
          assumes:  Raft for alone, one-rack, three-zones and 2 more, since no 'system' is set

- name: topology-erasure-8-4
  steps:
    - run: check ../../../topologies/erasure-8-4.yaml
      exit: 0
      stdout: |2
          If one fails  node    rack  dc
          objects       ok    ✓ ok    DOWN, data offline

          assumes:  objects has all replicas in sync before a failure
          more:     --verbose shows how to verify the assumptions

        passed: 8 of 8 requirements are met
    - run: whatif --verbose ../../../topologies/erasure-8-4.yaml --scenario rack-by-rack
      exit: 0
      stdout: |
        degraded: if rack-1 fails, objects keeps running.

          Service  Quorum             Now       Data  RPO  RTO
          objects  10 nodes, needs 9  degraded  safe  0    0

          why:  10 of 12 replicas are up

        outage: if rack-2 fails, objects stops.

          Service  Quorum            Now        Data  RPO  RTO
          objects  8 nodes, needs 9  READ-ONLY  safe  0    unbounded

          why:      only 8 of the 9 in-sync replicas needed to write are available
                    reads continue
          way out:  bring back rack-1 or rack-2

        outage: if rack-3 fails, objects stops.

          Service  Quorum            Now   Data     RPO        RTO
          objects  6 nodes, needs 9  DOWN  OFFLINE  unbounded  unbounded

          why:      only 6 of the 9 in-sync replicas needed to write are available
                    only 6 of the 8 in-sync replicas needed to read are available
                    only 6 of the 8 members needed to reconstruct the data are up, and there is no backup
          way out:  bring back rack-1, rack-2 and rack-3

- name: topology-example
  steps:
    - run: check ../../../topologies/example.yaml
      exit: 1
      stdout: |
        ../../../topologies/example.yaml:62:19: error[FL201] 'orders-2' stops if feed-7 fails
           |
        62 |     survive: [az, shared]        # the feed supplies two of three replicas of orders-2
           |                   ^~~~~~
           = why: it has 1 of 3 replicas left, and needs 2 to write
           = fix: move orders-2 from b1 to b4

          If one fails  node       rack       dc           az           region       shared
          catalogue     2 s        2 s        2 s        ✓ 2 s          DOWN         2 s
          orders        9 s        9 s        9 s        ✓ 9 s          DOWN       ✕ READ-ONLY
          carts         5 s        5 s        5 s        ✓ 5 s          DOWN         DOWN
          billing       loses 1 s  loses 1 s  loses 1 s  ✓ loses 1 s  ✓ loses 1 s    ok

          more:  faultline suggest ../../../topologies/example.yaml

        failed: 1 of 9 requirements is missed
    - run: whatif --verbose ../../../topologies/example.yaml --scenario az-outage
      exit: 0
      stdout: |
        data loss: if us-east-1a fails, billing loses writes.

          Service              Quorum              Now       Data      RPO  RTO
          billing              primary only        no spare  LOST 1 s  1 s  2 min 30 s
          catalogue, 4 shards  2 up, needs 2       no spare  safe      0    2 s
          orders, 6 shards     2 in sync, needs 2  no spare  safe      0    9 s
          carts, 3 shards      2 up, needs 2       no spare  safe      0    5 s

          why:      billing                      2 of 3 replicas are up
                                                 losing one more can cause an outage
                                                 the only remaining copy was lagging by up to 1 s
                                                 the service has resumed, so the missing writes are permanently lost
                                                 a standby was promoted
                    catalogue, orders and carts  2 of 3 replicas are up
                                                 losing one more can cause an outage
          pauses:   billing    2 min 30 s
                               detect 30 s + promote 60 s + reroute 60 s
                    catalogue  up to 2 s
                               detect 1 s + elect 1 s
                    orders     9 s
                               detect 9 s
                    carts      5 s
                               detect 5 s
          leaders:  2 move to us-east-1b
                    1 moves to eu-west-1a
                    2 are re-elected
                    b3 leads about 2 shards instead of 1

        data loss: if us-east-1a comes back, billing loses writes.

          Service              Quorum              Now      Data      RPO  RTO
          billing              primary + 1         running  LOST 1 s  1 s  0
          catalogue, 4 shards  3 up, needs 2       running  safe      0    0
          orders, 6 shards     3 in sync, needs 2  running  safe      0    0
          carts, 3 shards      3 up, needs 2       running  safe      0    0

          why:  billing  all 3 replicas are up
                         the service resumed from stale copies
                         writes they had not received are permanently lost
    - run: whatif --verbose ../../../topologies/example.yaml --scenario the-feed
      exit: 0
      stdout: |
        outage: if feed-7 fails, 2 of 4 services stop.

          Service                Quorum              Now        Data             RPO        RTO
          carts-0                1 up, needs 2       DOWN       may lose writes  unbounded  unbounded
          carts, 2 of 3 shards   3 up, needs 2       running    safe             0          0
          orders-2               1 in sync, needs 2  READ-ONLY  safe             0          unbounded
          orders, 3 of 6 shards  2 in sync, needs 2  no spare   safe             0          9 s
          orders, 2 of 6 shards  3 in sync, needs 2  running    safe             0          0
          catalogue, 4 shards    2 up, needs 2       no spare   safe             0          2 s
          billing                primary + 1         running    safe             0          0

          why:      carts-0                only 1 of the 2 replicas needed to read or write is available
                                           recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
                    orders-2               only 1 of the 2 in-sync replicas needed to write is available
                                           reads continue
                    catalogue              2 of 3 replicas are up
                                           losing one more can cause an outage
                    orders, 3 of 6 shards  these are orders-0, orders-1 and orders-4
                                           2 of 3 replicas are up
                                           losing one more can cause an outage
          way out:  carts-0   bring back feed-7
                    orders-2  bring back feed-7
                              or add a replica on c4
          pauses:   catalogue              up to 2 s
                                           detect 1 s + elect 1 s
                    orders, 3 of 6 shards  9 s
                                           detect 9 s
          leaders:  1 moves to b-rack-2
                    1 moves to c-rack-1
                    2 are re-elected
                    b3 leads about 2 shards instead of 1
    - run: whatif --verbose ../../../topologies/example.yaml --scenario region-outage
      exit: 0
      stdout: |
        outage: if us-east-1 fails, 3 of 4 services stop, billing loses writes.

          Service              Quorum              Now       Data      RPO        RTO
          catalogue, 4 shards  0 up, needs 2       DOWN      OFFLINE   unbounded  unbounded
          orders, 6 shards     0 in sync, needs 2  DOWN      OFFLINE   unbounded  unbounded
          carts, 3 shards      0 up, needs 2       DOWN      OFFLINE   unbounded  unbounded
          billing              primary only        no spare  LOST 1 s  1 s        2 min 30 s

          why:      catalogue and carts  none of the 2 replicas needed to read or write is available
                                         no copy of the data is up, and there is no backup
                    orders               none of the 2 in-sync replicas needed to write is available
                                         no in-sync replica is available to read
                                         no copy of the data is up, and there is no backup
                    billing              1 of 3 replicas is up
                                         losing one more can cause an outage
                                         the only remaining copy was lagging by up to 1 s
                                         the service has resumed, so the missing writes are permanently lost
                                         a standby was promoted
          way out:  catalogue, orders and carts  bring back us-east-1
          pauses:   billing  2 min 30 s
                             detect 30 s + promote 60 s + reroute 60 s

        data loss: if us-east-1 comes back, billing loses writes.

          Service              Quorum              Now      Data      RPO  RTO
          billing              primary + 1         running  LOST 1 s  1 s  0
          catalogue, 4 shards  3 up, needs 2       running  safe      0    1 s
          orders, 6 shards     3 in sync, needs 2  running  safe      0    0
          carts, 3 shards      3 up, needs 2       running  safe      0    0

          why:     billing  all 3 replicas are up
                            the service resumed from stale copies
                            writes they had not received are permanently lost
          pauses:  catalogue  1 s
                              elect 1 s

- name: topology-five-over-three-regions
  steps:
    - run: check ../../../topologies/five-over-three-regions.yaml
      exit: 0
      stdout: |2
          If one fails  node        rack        dc          az            region
          accounts      pauses 9 s  pauses 9 s  pauses 9 s  pauses 9 s  ✓ pauses 9 s

        passed: 7 of 7 requirements are met
    - run: whatif --verbose ../../../topologies/five-over-three-regions.yaml --scenario home-region-lost
      exit: 0
      stdout: |
        at risk: if us-east-1 fails, accounts has no spare.

          Service             Quorum         Now       Data  RPO  RTO
          accounts, 4 shards  3 up, needs 3  no spare  safe  0    9 s

          why:      3 of 5 replicas are up
                    losing one more can cause an outage
          pauses:   9 s
                    detect 6 s + elect 3 s
          leaders:  4 are re-elected
                    w1 leads about 1 shard instead of 0

        ok: if us-east-1 comes back, accounts keeps running.

          Service             Quorum         Now      Data  RPO  RTO
          accounts, 4 shards  5 up, needs 3  running  safe  0    0

- name: topology-github-2018
  steps:
    - run: check ../../../topologies/github-2018.yaml
      exit: 0
      stdout: |2
          If one fails    node                    site           coast
          orchestrator  ✓ pauses 10 s             pauses 10 s  ✓ pauses 10 s
          mysql           loses 1 s, pauses 35 s  loses 1 s    ✓ loses 1 s, pauses 35 s

        passed: 3 of 3 requirements are met
    - run: whatif --verbose ../../../topologies/github-2018.yaml --scenario october-21
      exit: 0
      stdout: |
        split brain: if east is isolated, mysql accepts writes on several sides.

          Service          Quorum                 Now          Data             RPO        RTO
          mysql, 4 shards  sides 1 and 2          SPLIT BRAIN  may lose writes  unbounded  0
          orchestrator     side 2: 2 up, needs 2  no spare     -                0          10 s

          sides:    1: east            clients can write only to mysql
                    2: west and cloud  clients can write
          why:      mysql         split brain: the sides of mysql-e1 and mysql-w1 each accept writes
                                  when the partition heals, only one side's writes are kept
                                  as seen from mysql-e1, 2 of 4 replicas are up, 2 are unreachable
                                  no new leader can be elected while its dependency orchestrator is not writable from this side of the partition
                    orchestrator  2 of 3 instances are up, 1 is unreachable
                                  losing one more can cause an outage
          risk:     mysql  when the partition ends, only one side keeps its writes
          way out:  mysql  end the partition
          pauses:   orchestrator  10 s
                                  detect 5 s + elect 5 s

        data loss: after 'join east', mysql loses writes.

          Service          Quorum         Now      Data         RPO        RTO
          mysql, 4 shards  primary + 3    running  LOST WRITES  unbounded  0
          orchestrator     3 up, needs 2  running  -            0          0

          why:  mysql  all 4 replicas are up
                       the shard resumed without its most recent writes
                       they are permanently lost
                       the partition healed, and only one side's writes were kept
    - run: whatif --verbose ../../../topologies/github-2018.yaml --scenario east-dead
      exit: 0
      stdout: |
        data loss: if east fails, mysql loses writes.

          Service          Quorum         Now       Data      RPO  RTO
          mysql, 4 shards  primary + 1    degraded  LOST 1 s  1 s  35 s
          orchestrator     2 up, needs 2  no spare  -         0    10 s

          why:      mysql         2 of 4 replicas are up
                                  the remaining copies were lagging by up to 1 s
                                  the shard has resumed, so the missing writes are permanently lost
                                  a standby was promoted
                    orchestrator  2 of 3 instances are up
                                  losing one more can cause an outage
          pauses:   mysql         35 s
                                  detect 10 s + promote 20 s + reroute 5 s
                    orchestrator  10 s
                                  detect 5 s + elect 5 s
          leaders:  5 are re-elected
                    mysql-w1 leads about 2 shards instead of 0

        data loss: if east comes back, mysql loses writes.

          Service          Quorum         Now      Data      RPO  RTO
          mysql, 4 shards  primary + 3    running  LOST 1 s  1 s  0
          orchestrator     3 up, needs 2  running  -         0    0

          why:  mysql  all 4 replicas are up
                       the shard resumed from stale copies
                       writes they had not received are permanently lost
    - run: whatif --verbose ../../../topologies/github-2018.yaml --scenario east-drained
      exit: 0
      stdout: |
        pause: if east is drained, mysql pauses.

          Service          Quorum         Now       Data  RPO  RTO
          orchestrator     2 up, needs 2  no spare  -     0    0
          mysql, 4 shards  primary + 1    degraded  safe  0    25 s

          why:      mysql         2 of 4 replicas are up
                                  a standby was promoted
                    orchestrator  2 of 3 instances are up
                                  losing one more can cause an outage
          pauses:   mysql  25 s
                           promote 20 s + reroute 5 s
          leaders:  5 are re-elected
                    mysql-w1 leads about 2 shards instead of 0

        recovered: if east comes back, both services keep running.

          Service          Quorum         Now      Data  RPO  RTO
          orchestrator     3 up, needs 2  running  -     0    0
          mysql, 4 shards  primary + 3    running  safe  0    0

- name: topology-kafka-like
  steps:
    - run: check ../../../topologies/kafka-like.yaml
      exit: 1
      stdout: |
        ../../../topologies/kafka-like.yaml:32:24: error[FL201] 'orders-37' stops if us-east-1b fails
           |
        32 |     survive: {writes: [az], reads: [az], data: [az, 2 broker]}
           |                        ^~
           = why: it has 1 of 3 replicas left, and needs 2 to write
           = fix: move orders-37 from b06 to b03
           = how: kafka-reassign-partitions.sh --execute

        ../../../topologies/kafka-like.yaml:31:18: error[FL101] 'orders-37' has 2 replicas in us-east-1b
           |
        31 |     spread: {az: 1}
           |                  ^
           = why: 'spread' allows 1 per AZ
                  they are on broker b05 and broker b06
           = fix: move orders-37 from b06 to b03
           = how: kafka-reassign-partitions.sh --execute

          If one fails  broker      rack         az         region
          orders        pauses 9 s  READ-ONLY  ✕ READ-ONLY  DOWN, data offline

          missed:   orders  spread at most 1 per az: 2 in us-east-1b
          assumes:  orders always has a majority of controllers
                    orders has all replicas in sync before a failure
          more:     faultline suggest ../../../topologies/kafka-like.yaml
                    --verbose shows how to verify the assumptions

        failed: 2 of 4 requirements are missed
    - run: whatif --verbose ../../../topologies/kafka-like.yaml --scenario az-outage
      exit: 0
      stdout: |
        outage: if us-east-1b fails, orders stops.

          Service                      Quorum              Now        Data  RPO  RTO
          orders-37                    1 in sync, needs 2  READ-ONLY  safe  0    unbounded
          orders, 59 of 60 partitions  2 in sync, needs 2  no spare   safe  0    9 s

          why:      orders-37                    only 1 of the 2 in-sync replicas needed to write is available
                                                 reads continue
                    orders, 59 of 60 partitions  these are orders-0, orders-1, orders-2 and 56 more
                                                 2 of 3 replicas are up
                                                 losing one more can cause an outage
          way out:  orders-37  bring back us-east-1b
                               or lower its quorum (new writes have fewer copies)
          pauses:   orders, 59 of 60 partitions  9 s
                                                 detect 9 s
          leaders:  20 move to us-east-1c
                    b09 leads 11 shards instead of 5

        recovered: if us-east-1b comes back, orders keeps running.

          Service                Quorum              Now      Data  RPO  RTO
          orders, 60 partitions  3 in sync, needs 2  running  safe  0    0

          assumes:  orders keeps a majority of controllers
                    add them with the system kraft, and needs: {controllers: freeze}
    - run: whatif --verbose ../../../topologies/kafka-like.yaml --scenario rolling-restart
      exit: 0
      stdout: |
        at risk: if b01 is drained, orders has no spare.

          Service                      Quorum              Now       Data  RPO  RTO
          orders, 15 of 60 partitions  2 in sync, needs 2  no spare  safe  0    0
          orders, 45 of 60 partitions  3 in sync, needs 2  running   safe  0    0

          why:      orders, 15 of 60 partitions  these are orders-0, orders-7, orders-11 and 12 more
                                                 2 of 3 replicas are up
                                                 losing one more can cause an outage
          leaders:  5 move to b06
                    b06 leads 10 shards instead of 5

        at risk: after 'heal b01 and drain b05', orders has no spare.

          Service                      Quorum              Now       Data  RPO  RTO
          orders, 15 of 60 partitions  2 in sync, needs 2  no spare  safe  0    0
          orders, 45 of 60 partitions  3 in sync, needs 2  running   safe  0    0

          why:      orders, 15 of 60 partitions  these are orders-1, orders-8, orders-9 and 12 more
                                                 2 of 3 replicas are up
                                                 losing one more can cause an outage
          leaders:  4 move to b10
                    1 moves to b06
                    b10 leads 9 shards instead of 5

        at risk: after 'heal b05 and drain b09', orders has no spare.

          Service                      Quorum              Now       Data  RPO  RTO
          orders, 16 of 60 partitions  2 in sync, needs 2  no spare  safe  0    0
          orders, 44 of 60 partitions  3 in sync, needs 2  running   safe  0    0

          why:      orders, 16 of 60 partitions  these are orders-2, orders-6, orders-10 and 13 more
                                                 2 of 3 replicas are up
                                                 losing one more can cause an outage
          leaders:  5 move to b02
                    b02 leads 10 shards instead of 5

        ok: if b09 comes back, orders keeps running.

          Service                Quorum              Now      Data  RPO  RTO
          orders, 60 partitions  3 in sync, needs 2  running  safe  0    0

          assumes:  orders keeps a majority of controllers
                    add them with the system kraft, and needs: {controllers: freeze}

- name: topology-majority-of-majorities
  steps:
    - run: check ../../../topologies/majority-of-majorities.yaml
      exit: 0
      stdout: |2
          If one fails  node          region
          hierarchical  pauses 2 s  ✓ pauses 2 s
          plain         pauses 2 s  ✓ pauses 2 s

          assumes:  for plain, the system is raft, which needs a majority, since 'system' is not set

        passed: 6 of 6 requirements are met
    - run: whatif --verbose ../../../topologies/majority-of-majorities.yaml --scenario two-and-two
      exit: 0
      stdout: |
        outage: if e1, e2, f1 and f2 fail, hierarchical stops.

          Service       Quorum             Now       Data             RPO        RTO
          hierarchical  1 region, needs 2  DOWN      may lose writes  unbounded  unbounded
          plain         5 up, needs 5      no spare  safe             0          2 s

          why:      hierarchical  1 of 3 domains at level region has enough replicas to read or write, 2 are needed: europe has 1 of 2
                                  recent writes may be lost: 4 of the 9 replicas that acknowledged writes are down
                    plain         5 of 9 replicas are up
                                  losing one more can cause an outage
          way out:  hierarchical  bring back e1, e2, f1 or f2
                                  or force a quorum on e3, f3, g1 and 2 more, if possible (loses recent writes)
          pauses:   plain  2 s
                           detect 1 s + elect 1 s
          assumes:  Raft for plain, since no 'system' is set
          more:     'faultline revive' has the recovery plan and its precautions

- name: topology-one-building
  steps:
    - run: check ../../../topologies/one-building.yaml
      exit: 1
      stdout: |
        ../../../topologies/one-building.yaml:30:21: error[FL201] 'tickets-0' stops if water-loop fails
        ../../../topologies/one-building.yaml:30:21: error[FL202] 'tickets-0' loses recent writes if water-loop fails
           |
        30 |     survive: [zone, shared]    # FL201 and FL202: both shared domains stop it
           |                     ^~~~~~
           = for: 2 shards: tickets-0 and tickets-1
           = why: it has 1 of 3 replicas left, and needs 2 to write
                  the 2 replicas there can acknowledge a write before the others have it
           = lacks: 2 more zones for tickets

          If one fails  node          zone        region    shared
          tickets       pauses 2 s  ✓ pauses 2 s  DOWN    ✕ DOWN, data offline
          archive       pauses 2 s  ✓ pauses 2 s  DOWN      DOWN

          assumes:  for tickets, the system is raft, which needs a majority, since 'system' is not set

        failed: 1 of 5 requirements is missed
    - run: whatif --verbose ../../../topologies/one-building.yaml --scenario april-2023
      exit: 0
      stdout: |
        outage: if water-loop fails, both services stop.

          Service            Quorum         Now   Data             RPO        RTO
          tickets, 2 shards  1 up, needs 2  DOWN  may lose writes  unbounded  unbounded
          archive            1 up, needs 2  DOWN  may lose 5 s     5 s        unbounded

          why:      tickets  only 1 of the 2 replicas needed to read or write is available
                             recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
                    archive  only 1 of the 2 voters needed to read or write is available
                             recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
          way out:  tickets  bring back water-loop
                             or force a quorum, if possible (loses recent writes)
                    archive  bring back water-loop
                             or force a quorum on c-1 and w-1, if possible (loses recent writes)

        outage: if the-building fails, both services stop.

          Service            Quorum         Now   Data          RPO        RTO
          tickets, 2 shards  0 up, needs 2  DOWN  OFFLINE       unbounded  unbounded
          archive            0 up, needs 2  DOWN  may lose 5 s  5 s        unbounded

          why:      tickets  none of the 2 replicas needed to read or write is available
                             no copy of the data is up, and there is no backup
                    archive  none of the 2 voters needed to read or write is available
                             the only remaining copy was lagging by up to 5 s
          way out:  tickets  bring back the-building and water-loop
                    archive  bring back the-building and water-loop
                             or force a quorum on w-1, if possible (loses recent writes)
          assumes:  Raft for tickets, since no 'system' is set
          more:     'faultline revive' has the recovery plan and its precautions

- name: topology-raft-three-azs
  steps:
    - run: check ../../../topologies/raft-three-azs.yaml
      exit: 0
      stdout: |2
          If one fails    node          az          region
          kv            ✓ pauses 2 s  ✓ pauses 2 s  DOWN, data offline
          meta            pauses 2 s  ✓ pauses 2 s  DOWN, data offline

        passed: 7 of 7 requirements are met
    - run: whatif --verbose ../../../topologies/raft-three-azs.yaml --scenario one-by-one
      exit: 0
      stdout: |
        at risk: if a-1 fails, kv has no spare.

          Service            Quorum         Now       Data  RPO  RTO
          kv, 3 of 6 shards  2 up, needs 2  no spare  safe  0    2 s
          kv, 3 of 6 shards  3 up, needs 2  running   safe  0    0
          meta               4 up, needs 3  degraded  safe  0    2 s

          why:      kv, 3 of 6 shards  these are kv-0, kv-4 and kv-5
                                       2 of 3 replicas are up
                                       losing one more can cause an outage
                    meta               4 of 5 replicas are up
          pauses:   kv, 3 of 6 shards  up to 2 s
                                       detect 1 s + elect 1 s
                    meta               2 s
                                       detect 1 s + elect 1 s
          leaders:  2 are re-elected
                    b-1 leads about 2 shards instead of 1

        outage: if b-1 fails, kv stops.

          Service            Quorum         Now       Data  RPO  RTO
          kv-0               1 up, needs 2  DOWN      safe  0    unbounded
          kv, 3 of 6 shards  2 up, needs 2  no spare  safe  0    2 s
          kv, 2 of 6 shards  3 up, needs 2  running   safe  0    0
          meta               3 up, needs 3  no spare  safe  0    0

          why:      kv-0               only 1 of the 2 replicas needed to read or write is available
                    kv, 3 of 6 shards  these are kv-1, kv-4 and kv-5
                                       2 of 3 replicas are up
                                       losing one more can cause an outage
                    meta               3 of 5 replicas are up
                                       losing one more can cause an outage
          way out:  kv-0  bring back a-1 or b-1
                          or force a quorum on c-1, if possible (may lose recent writes)
          pauses:   kv, 3 of 6 shards  up to 2 s
                                       detect 1 s + elect 1 s

        recovered: if a-1 comes back, kv has no spare.

          Service            Quorum         Now       Data  RPO  RTO
          kv, 2 of 6 shards  2 up, needs 2  no spare  safe  0    1 s
          kv, 4 of 6 shards  3 up, needs 2  running   safe  0    0
          meta               4 up, needs 3  degraded  safe  0    0

          why:     kv, 2 of 6 shards  these are kv-0 and kv-1
                                      2 of 3 replicas are up
                                      losing one more can cause an outage
                   meta               4 of 5 replicas are up
          pauses:  kv, 2 of 6 shards  up to 1 s
                                      elect 1 s

        recovered: if b-1 comes back, both services keep running.

          Service       Quorum         Now      Data  RPO  RTO
          kv, 6 shards  3 up, needs 2  running  safe  0    0
          meta          5 up, needs 3  running  safe  0    0
    - run: whatif --verbose ../../../topologies/raft-three-azs.yaml --scenario zone-then-node
      exit: 0
      stdout: |
        at risk: if us-east-1a fails, both services have no spare.

          Service       Quorum         Now       Data  RPO  RTO
          kv, 6 shards  2 up, needs 2  no spare  safe  0    2 s
          meta          3 up, needs 3  no spare  safe  0    2 s

          why:      kv    2 of 3 replicas are up
                          losing one more can cause an outage
                    meta  3 of 5 replicas are up
                          losing one more can cause an outage
          pauses:   kv    up to 2 s
                          detect 1 s + elect 1 s
                    meta  2 s
                          detect 1 s + elect 1 s
          leaders:  3 are re-elected
                    c-1 leads about 2 shards instead of 1

        outage: if b-1 fails, both services stop.

          Service            Quorum         Now       Data  RPO  RTO
          kv, 2 of 6 shards  1 up, needs 2  DOWN      safe  0    unbounded
          kv, 4 of 6 shards  2 up, needs 2  no spare  safe  0    0
          meta               2 up, needs 3  DOWN      safe  0    unbounded

          why:      kv, 2 of 6 shards  these are kv-0 and kv-1
                                       only 1 of the 2 replicas needed to read or write is available
                    meta               only 2 of the 3 replicas needed to read or write are available
                    kv, 4 of 6 shards  these are kv-2, kv-3, kv-4 and kv-0
                                       2 of 3 replicas are up
                                       losing one more can cause an outage
          way out:  kv, 2 of 6 shards  bring back us-east-1a or b-1
                                       or force a quorum, if possible (may lose recent writes)
                    meta               bring back us-east-1a or b-1
                                       or force a quorum on b-2 and c-1, if possible (may lose recent writes)
          more:     'faultline revive' has the recovery plan and its precautions

- name: topology-raft-two-azs
  run: check ../../../topologies/raft-two-azs.yaml
  exit: 1
  stdout: |
    ../../../topologies/raft-two-azs.yaml:21:15: error[FL201] 'three' stops if us-east-1a fails
    ../../../topologies/raft-two-azs.yaml:21:15: error[FL202] 'three' loses recent writes if us-east-1a fails
       |
    21 |     survive: [az]              # FL201: us-east-1a holds two of three votes
       |               ^~
       = why: it has 1 of 3 replicas left, and needs 2 to write
              the 2 replicas there can acknowledge a write before the others have it
       = lacks: one more AZ for three, to move 1 replica

    ../../../topologies/raft-two-azs.yaml:25:15: error[FL201] 'five' stops if us-east-1a fails
    ../../../topologies/raft-two-azs.yaml:25:15: error[FL202] 'five' loses recent writes if us-east-1a fails
       |
    25 |     survive: [az]              # FL201: us-east-1a holds three of five votes
       |               ^~
       = why: it has 2 of 5 replicas left, and needs 3 to write
              the 3 replicas there can acknowledge a write before the others have it
       = lacks: one more AZ for five, to move 1 replica

      If one fails    node          az          region
      three           pauses 2 s  ✕ DOWN        DOWN, data offline
      five            pauses 2 s  ✕ DOWN        DOWN, data offline
      with-a-witness  pauses 2 s  ✓ pauses 2 s  DOWN, data offline

      assumes:  for three, five and with-a-witness, the system is raft, which needs a majority, since 'system' is not set

    failed: 2 of 3 requirements are missed

- name: topology-six-copies
  steps:
    - run: check ../../../topologies/six-copies.yaml
      exit: 0
      stdout: |2
          If one fails  node          az
          volume        pauses 1 s  ✓ pauses 1 s

        passed: 8 of 8 requirements are met
    - run: whatif --verbose ../../../topologies/six-copies.yaml --scenario az-plus-one
      exit: 0
      stdout: |
        at risk: if az-1 fails, volume has no spare.

          Service            Quorum         Now       Data  RPO  RTO
          volume, 10 shards  4 up, needs 4  no spare  safe  0    1 s

          why:     4 of 6 replicas are up
                   losing one more can cause an outage
          pauses:  1 s
                   detect 1 s

        outage: if s3 fails, volume stops.

          Service            Quorum         Now        Data  RPO  RTO
          volume, 10 shards  3 up, needs 4  READ-ONLY  safe  0    unbounded

          why:      only 3 of the 4 replicas needed to write are available
                    reads continue
          way out:  bring back az-1 or s3
    - run: whatif --verbose ../../../topologies/six-copies.yaml kill az-1
      exit: 0
      stdout: |
        at risk: if az-1 fails, volume has no spare.

          Service            Quorum         Now       Data  RPO  RTO
          volume, 10 shards  4 up, needs 4  no spare  safe  0    1 s

          why:     4 of 6 replicas are up
                   losing one more can cause an outage
          pauses:  1 s
                   detect 1 s

- name: topology-two-azs
  steps:
    - run: check ../../../topologies/two-azs.yaml
      exit: 0
      stdout: |
        ../../../topologies/two-azs.yaml:26:3: note[FL407] 'orders-0' spans only two AZs
           |
        26 |   orders:                      # a majority of three; one zone has two voters
           |   ^~~~~~
           = for: 4 shards: orders-0, orders-1, orders-2 and orders-3
           = why: losing one of them stops writes
           = lacks: a third AZ for orders

          If one fails  node          rack        datacenter    az
          orders        pauses 2 s  ✓ pauses 2 s  DOWN          DOWN
          catalogue     pauses 2 s  ✓ pauses 2 s  DOWN        ✓ DOWN
          sessions      loses 1 s   ✓ loses 1 s   loses 1 s   ✓ loses 1 s

          assumes:  for orders, the system is raft, which needs a majority, since 'system' is not set

        passed: 8 of 8 requirements are met (1 note)
    - run: whatif --verbose ../../../topologies/two-azs.yaml --scenario az-outage
      exit: 0
      stdout: |
        outage: if AZ-1 fails, 2 of 3 services stop, sessions loses writes.

          Service           Quorum         Now       Data             RPO        RTO
          orders, 4 shards  1 up, needs 2  DOWN      may lose writes  unbounded  unbounded
          catalogue         2 up, needs 3  DOWN      safe             0          unbounded
          sessions          primary only   no spare  LOST 1 s         1 s        30 s

          why:      orders     only 1 of the 2 replicas needed to read or write is available
                               recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
                    catalogue  only 2 of the 3 replicas needed to read or write are available
                               AZ-1 has no replica, and each az needs one to write
                    sessions   1 of 2 replicas is up
                               losing one more can cause an outage
                               the only remaining copy was lagging by up to 1 s
                               the service has resumed, so the missing writes are permanently lost
                               a standby was promoted
          way out:  orders     bring back AZ-1
                               or force a quorum, if possible (loses recent writes)
                    catalogue  bring back AZ-1
                               or force a quorum on b1 and b3, if possible (may lose recent writes)
          pauses:   sessions  30 s
                              detect 10 s + promote 20 s

        data loss: if AZ-1 comes back, sessions loses writes.

          Service           Quorum         Now      Data      RPO  RTO
          sessions          primary + 1    running  LOST 1 s  1 s  0
          orders, 4 shards  3 up, needs 2  running  safe      0    1 s
          catalogue         4 up, needs 3  running  safe      0    1 s

          why:      sessions  both replicas are up
                              the service resumed from stale copies
                              writes they had not received are permanently lost
          pauses:   orders and catalogue  1 s
                                          elect 1 s
          assumes:  Raft for orders, since no 'system' is set
    - run: whatif --verbose ../../../topologies/two-azs.yaml --scenario rack-work
      exit: 0
      stdout: |
        at risk: if DATACENTER-1/RACK1 is drained, 2 of 3 services have no spare.

          Service           Quorum         Now       Data  RPO  RTO
          orders, 4 shards  2 up, needs 2  no spare  safe  0    0
          catalogue         3 up, needs 3  no spare  safe  0    0
          sessions          primary + 1    running   safe  0    0

          why:      orders     2 of 3 replicas are up
                               losing one more can cause an outage
                    catalogue  3 of 4 replicas are up
                               losing one more can cause an outage
          leaders:  5 are re-elected
                    a3 leads about 2 shards instead of 0

        ok: after 'heal', all 3 services keep running.

          Service           Quorum         Now      Data  RPO  RTO
          orders, 4 shards  3 up, needs 2  running  safe  0    0
          catalogue         4 up, needs 3  running  safe  0    0
          sessions          primary + 1    running  safe  0    0

        pause: if DATACENTER-1/RACK2 is drained, sessions pauses.

          Service           Quorum         Now       Data  RPO  RTO
          sessions          primary only   no spare  safe  0    20 s
          orders, 4 shards  2 up, needs 2  no spare  safe  0    0
          catalogue         3 up, needs 3  no spare  safe  0    0

          why:      sessions   1 of 2 replicas is up
                               losing one more can cause an outage
                               a standby was promoted
                    orders     2 of 3 replicas are up
                               losing one more can cause an outage
                    catalogue  3 of 4 replicas are up
                               losing one more can cause an outage
          pauses:   sessions  20 s
                              promote 20 s
          leaders:  1 moves to DATACENTER-2/RACK2
                    2 are re-elected
                    b4 leads 1 shard instead of 0
          assumes:  Raft for orders, since no 'system' is set
