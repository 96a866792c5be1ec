- name: screen-cuts
  files:
    network.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {az-1: [n1, n2], az-2: [n3, n4], az-3: [n5, n6]}
      shared:
        sw: {effect: apart, kind: switch, members: [n1, n2]}
      services:
        cache: {system: redis-sentinel, replicas: [n1, n3, n5]}
  steps:
    # What cuts, needs and an accept look like.
    - run: render --panel domains ../../../topologies/github-2018.yaml --keys X
      exit: 0
      stdout: |2
         GitHub, October 2018 (simulation)             Replicas  Map  Shards  Timeline

          SPLIT BRAIN   mysql accepts writes on several sides.  east is cut off.

         ┏━ east ━━━━━━━ CUT OFF ━┓ ╭─ west › west-dc ──────╮ ╭─ cloud ───────────────╮
         ┃ mysql-e1!              ┃ │ mysql-w1!             │ │ orch-c1!              │
         ┃ mysql-e2               ┃ │ mysql-w2              │ │                       │
         ┃ orch-e1         side 1 ┃ │ orch-w1!       side 2 │ │                side 2 │
         ┗━━━━━ will lose writes ━┛ ╰── would stop 1 shard ─╯ ╰── would stop 1 shard ─╯
         !        weak spot: its failure alone already does damage

         Service       Now                        If east fails too
         orchestrator  no spare                   no spare
         mysql          SPLIT BRAIN  LOST WRITES  lost writes
         If east is shut down instead: mysql would lose writes







         east cut off: 4 shards have a split brain, 1 pauses 10 s
         ←↑↓→ choose   X reconnect   K kill east   u undo   w worst   ? help   q quit
    - run: render --panel domains ../../../topologies/github-2018.yaml --keys X2
      exit: 0
      stdout: |2
         GitHub, October 2018 (simulation)             Replicas  Map  Shards  Timeline

          SPLIT BRAIN   mysql accepts writes on several sides.  east is cut off.

         Shard             Now                       Stopped (RTO)     Leader
        >mysql/cluster-1    SPLIT BRAIN              no                2 sides
         mysql/cluster-2    SPLIT BRAIN              no                2 sides
         mysql/cluster-3    SPLIT BRAIN              no                2 sides
         mysql/cluster-4    SPLIT BRAIN              no                2 sides
         orchestrator      no spare                  for 10 s          1 unreachable
         ─ mysql/cluster-1 ───────────────────────── lines 1 to 11 of 22: press Enter ─
          Service                 Quorum         Now          Data         RPO
            RTO
          mysql, shard cluster-1  sides 1 and 2  SPLIT BRAIN  LOST WRITES  unbounded
            0
          mysql-e1  up   leader, in east-dc, accepts writes on side 1
          mysql-e2  up   standby, in east-dc
          mysql-w1  up   leader, in west-dc, accepts writes on side 2
          mysql-w2  up   standby, in west-dc, follows side 2
          why:      split brain: the sides of mysql-e1 and mysql-w1 each accept writes
                    when the partition heals, only one side's writes are kept
                    as seen from mysql-e1, 2 of 4 replicas are up, 2 are unreachable
         ─ start › isolate east ───────────────────────────────────────────────────────
         ↑↓ choose   f filter   u undo   > sort   ? help   q quit
    - run: render --panel domains ../../../topologies/github-2018.yaml --keys X2g3
      exit: 0
      stdout: |2
         GitHub, October 2018 (simulation)             Replicas  Map  Shards  Timeline

          SPLIT BRAIN   mysql accepts writes on several sides.  east is cut off.

         ─ Problems ───────────────────────────────────────────── lines 1 to 17 of 28 ─
        > mysql, 4 shards  LOST WRITES  way out: end the partition
                           when the partition ends, only one side keeps its writes
          sides:           1: east: clients can write only to mysql
                           2: west and cloud: clients can write
          pauses:          orchestrator: 10 s

          Service                 Quorum         Now          Data         RPO
            RTO
          mysql, shard cluster-1  sides 1 and 2  SPLIT BRAIN  LOST WRITES  unbounded
            0
          mysql-e1  up   leader, in east-dc, accepts writes on side 1
          mysql-e2  up   standby, in east-dc
          mysql-w1  up   leader, in west-dc, accepts writes on side 2
          mysql-w2  up   standby, in west-dc, follows side 2
          why:      split brain: the sides of mysql-e1 and mysql-w1 each accept writes
                    when the partition heals, only one side's writes are kept
                    as seen from mysql-e1, 2 of 4 replicas are up, 2 are unreachable
         ─ start › isolate east ───────────────────────────────────────────────────────
         ↑↓ choose   Esc back   u undo   w worst failures   ? help   q quit
    - run: render --panel domains ../../../topologies/github-2018.yaml --keys X3 --size 40x12
      exit: 0
      stdout: |2
         GitHub, October 2018 (simulation) Map
          SPLIT BRAIN   mysql accepts writes o…
         ─ Problems ───────────────────────────
        >mysql, 4 shards  LOST WRITES
                  way out: end the partition
                  when the partition ends, only
                  one side keeps its writes
         sides:   1: east: clients can write
                  only to mysql
         ↓ 25 more
         ─ start › isolate east ───────────────
         X reconnect   Esc back   ? help
    - run: render --panel domains ../../../topologies/github-2018.yaml --keys ':kill east<Enter>2g3'
      exit: 0
      stdout: |2
         GitHub, October 2018 (simulation)             Replicas  Map  Shards  Timeline

          DATA LOSS   mysql loses writes.  east failed.

         ─ Problems ───────────────────────────────────────────── lines 1 to 17 of 22 ─
        > mysql, 4 shards  LOST 1 s
          why:             mysql: the replica on mysql-w1 was behind when it took over
          pauses:          mysql: 35 s
                           orchestrator: 10 s

          Service                 Quorum       Now       Data      RPO  RTO
          mysql, shard cluster-1  primary + 1  degraded  LOST 1 s  1 s  35 s
          mysql-e1  DEAD   replica, in east, which failed
          mysql-e2  DEAD   standby, in east, which failed
          mysql-w1  up     leader, in west-dc
          mysql-w2  up     standby, in west-dc
          why:     2 of 4 replicas are up
                   the remaining copies were lagging by up to 1 s
                   the shard has resumed, so the missing writes are permanently lost
                   a standby was promoted
          pauses:  35 s
                   detect 10 s + promote 20 s + reroute 5 s
         ─ start › kill east ──────────────────────────────────────────────────────────
         ↑↓ choose   Esc back   u undo   w worst failures   ? help   q quit
    - run: render --panel domains ../../../topologies/request-chain.yaml --keys ':kill etcd-a etcd-b<Enter>2/application<Enter>3'
      exit: 0
      stdout: |2
         Dependencies of a request (simulation)        Replicas  Map  Shards  Timeline

          OUTAGE   All 5 services stop.  etcd-a and etcd-b failed.

         ─ Problems ───────────────────────────────────────────── lines 1 to 17 of 22 ─
        > etcd    1 up, needs 2  may lose writes  way out: bring back etcd-a or etcd-b
                  or force a quorum on etcd-c (loses recent writes)
          why:    etcd lost quorum → database → application → gateway → dns
          terms:  'may lose' means lost if what failed never returns

          Service      Quorum     Now                 Data  RPO  RTO
          application  4 of 4 up  WAITS FOR database  -     0    unbounded
          app-a1  up   replica, in zone-a
          app-b1  up   replica, in zone-b
          app-a2  up   replica, in zone-a
          app-b2  up   replica, in zone-b
          why:      its dependency database is not accepting writes
                    reads continue
                    etcd: only 1 of the 2 replicas needed to read or write is
                    available; recent writes may be lost: 2 of the 3 replicas that
                    acknowledged writes are down
          way out:  bring back etcd-a or etcd-b
         ─ start › kill etcd-a etcd-b ─────────────────────────────────────────────────
         ↑↓ choose   Esc back   u undo   w worst failures   ? help   q quit
    - run: render --panel domains ../../../topologies/tidb-dr-auto-sync.yaml --keys ':cut primary dr<Enter>2'
      exit: 0
      stdout: |2
         TiDB in two zones, DR Auto-Sync (simulation)  Replicas  Map  Shards  Timeline

          PAUSE   tikv pauses.  primary is cut from dr.

         Shard             Now                       Stopped (RTO)     Leader
        >pd                no spare                  no                2 unreachable
         tikv/region-1     no spare                  for 60 s          tikv-1, fallback
         tikv/region-2     no spare                  for 60 s          tikv-1, fallback
         tikv/region-3     no spare                  for 60 s          tikv-1, fallback
         ─ pd ────────────────────────────────────── lines 1 to 12 of 17: press Enter ─
          Service  Quorum                 Now       Data  RPO  RTO
          pd       side 1: 3 up, needs 3  no spare  safe  0    0
          pd-1  up        leader, in p-r1
          pd-2  up        replica, in p-r2
          pd-3  up        replica, in p-r3
          pd-4  CUT OFF   replica, in d-r1
          pd-5  CUT OFF   replica, in d-r2
          why:  3 of 5 replicas are up, 2 are unreachable
                losing one more can cause an outage

          Next failures that would hurt, worst first
            region cn-east-1: data offline
         ─ start › cut primary dr ─────────────────────────────────────────────────────
         ↑↓ choose   f filter   u undo   > sort   ? help   q quit
    - run: render --panel domains ../../../topologies/postgres-patroni.yaml --keys ':kill shop-b shop-c then kill shop-a then heal shop-b<Enter>2/shop<Enter>A'
      exit: 0
      stdout: |2
         PostgreSQL under Patroni, three modes         Replicas  Map  Shards  Timeline

          OUTAGE   shop stops.  shop-a and shop-c failed.

         Shard             Now                       Stopped (RTO)     Leader
        >shop               STALE READS              until promoted    none
         etcd              running                   no                etcd-1
         wiki              running                   no                wiki-a
         bank              running                   no                bank-a
         ─ shop ──────────────────────────────────── lines 1 to 12 of 18: press Enter ─
          Service  Quorum              Now          Data             RPO        RTO
          shop     0 in sync, needs 1  STALE READS  may lose writes  unbounded  30 min
          shop-a  DEAD     replica, in eu-central-1a
          shop-b  behind   replica, in eu-central-1b
          shop-c  DEAD     standby, in eu-central-1c
          why:      no available replica is known to have the latest data
                    the remaining replicas may serve stale reads
                    the only remaining copy was missing writes since an earlier step
                    waiting for an operator
          way out:  bring back shop-a
                    or promote shop-b (loses recent writes, about 30 min)
         accept shop/shop? writes resume; writes missing from the remaining copies are
         permanently lost (RPO unbounded). y/N
         ↑↓ choose   R heal what it lacks   A continue without them   ? help   q quit
    # the sides of a split brain in the boxes, and which two domains are cut off from each other
    - run: render --keys '' --size 100x30 ../../../topologies/github-2018.yaml isolate east
      exit: 0
      stdout: |2
         GitHub, October 2018 (simulation)                                 Replicas  Map  Shards  Timeline

          SPLIT BRAIN   mysql accepts writes on several sides.  east is cut off.

         ┏━ east › east-dc ━━━ CUT OFF ━┓ ╭─ west › west-dc ─────────────╮ ╭─ cloud › public-cloud ───────╮
         ┃ mysql-e1!                    ┃ │ mysql-w1!                    │ │ orch-c1!                     │
         ┃ mysql-e2                     ┃ │ mysql-w2                     │ │                              │
         ┃ orch-e1               side 1 ┃ │ orch-w1!              side 2 │ │                       side 2 │
         ┗━━━━━━━━━━━ will lose writes ━┛ ╰───────── would stop 1 shard ─╯ ╰───────── would stop 1 shard ─╯

         !        weak spot: its failure alone already does damage

         Service       Now                        If east fails too
         orchestrator  no spare                   no spare
         mysql          SPLIT BRAIN  LOST WRITES  lost writes
         If east is shut down instead: mysql would lose writes

         ─ Problems ───────────────────────────────────────────────────────────────────────────────────────
         mysql, 4 shards  LOST WRITES  way out: end the partition
                          when the partition ends, only one side keeps its writes
         sides:           1: east: clients can write only to mysql
                          2: west and cloud: clients can write
         pauses:          orchestrator: 10 s





         ─ start › isolate east ───────────────────────────────────────────────────────────────────────────
         ←↑↓→ choose   X reconnect   K kill east   u undo   D shut it down   w worst   ? help   q quit
    - run: render --keys '' --size 100x30 ../../../topologies/github-2018.yaml cut east west and cut east cloud
      exit: 0
      stdout: |2
         GitHub, October 2018 (simulation)                                 Replicas  Map  Shards  Timeline

          SPLIT BRAIN   mysql accepts writes on several sides.  east is cut from west.

         ┏━ east ━━━━━━━ CUT FROM west ━┓ ╭╌ west ╌╌╌╌╌╌╌ CUT FROM east ╌╮ ╭╌ cloud ╌╌╌╌╌╌ CUT FROM east ╌╮
         ┃ mysql-e1!                    ┃ ╎ mysql-w1!                    ╎ ╎ orch-c1!                     ╎
         ┃ mysql-e2                     ┃ ╎ mysql-w2                     ╎ ╎                              ╎
         ┃ orch-e1               side 1 ┃ ╎ orch-w1!              side 2 ╎ ╎                       side 2 ╎
         ┗━━━━━━━━━━━ will lose writes ━┛ ╰╌╌╌╌╌╌╌╌╌ would stop 1 shard ╌╯ ╰╌╌╌╌╌╌╌╌╌ would stop 1 shard ╌╯

         !        weak spot: its failure alone already does damage
         Cut      east from west, east from cloud

         Service       Now                        If east fails too
         orchestrator  no spare                   no spare
         mysql          SPLIT BRAIN  LOST WRITES  lost writes
         If east is shut down instead: mysql would lose writes

         ─ Problems ───────────────────────────────────────────────────────────────────────────────────────
         mysql, 4 shards  LOST WRITES  way out: end the partition
                          when the partition ends, only one side keeps its writes
         sides:           1: east: clients can write only to mysql
                          2: west and cloud: clients can write
         pauses:          orchestrator: 10 s




         ─ start › cut east west and cut east cloud ───────────────────────────────────────────────────────
         ←↑↓→ choose   K kill east   u undo   D shut it down   w worst failures   ? help   q quit
    # without leaders, both sides accept writes
    - run: render --keys '' --size 100x12 ../../../topologies/cassandra-two-datacenters.yaml isolate eu-west
      exit: 0
      stdout: |2
         Cassandra, 3 + 3 and 3 + 2 (simulation)                           Replicas  Map  Shards  Timeline
          SPLIT BRAIN   sessions accepts writes on several sides, 2 services stop.  eu-west is cut off.
         ┏━ eu-west ━━━━━━━━━━━━━━━━━━━━━━━━━━ CUT OFF ━┓ ╭─ eu-central ──────────────────────────────────╮
         ┃ ╭╌ west-rack-1 ╌╌╌╌╌╮ ╭╌ west-rack-2 ╌╌╌╌╌╌╮ ┃ │ ╭─ central-rack-1 ───╮ ╭─ central-rack-2 ───╮ │
         ┃ ╎ cw1! cw2          ╎ ╎ cw1! cw2           ╎ ┃ │ │ cc1  cc2           │ │ cc1  cc2           │ │
         ┃ ╰╌╌╌╌ would stop 1 ╌╯ ╰╌╌╌╌╌ would stop 1 ╌╯ ┃ │ ╰──────── no outage ─╯ ╰──────── no outage ─╯ │
         ┃ ╭╌ west-rack-3 ╌╌╌╌╌╮                        ┃ │ ╭─ central-rack-3 ───╮                        │
         ┃ ╎ cw1! cw2          ╎                        ┃ │ │ cc1  cc2           │                        │
         ┃ ╰╌╌╌╌ would stop 1 ╌╯                 side 1 ┃ │ ╰────────────────────╯                 side 2 │
         ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━ would stop 1 ━┛ ╰───────────────────────────── may lose writes ─╯
         ─ start › isolate eu-west ────────────────────────────────────────────────────────────────────────
         ←↑↓→ choose   X reconnect   K kill eu-west   u undo   D shut it down   w worst   ? help   q quit
    # a failed network separates the nodes of a zone, so the zone is on no side
    - run: render --keys '' --size 100x12 network.yaml kill sw
      exit: 0
      stdout: |2
         network.yaml (simulation)                                         Replicas  Map  Shards  Timeline
          SPLIT BRAIN   cache accepts writes on several sides.  sw (switch) failed.
         ┏━ az-1 ━━━━━━━━━━━━━━━━━━━━━━━┓ ╭─ az-2 ───────────────────────╮ ╭─ az-3 ───────────────────────╮
         ┃ n1!                          ┃ │ n3!                          │ │ n5                           │
         ┃ n2                           ┃ │ n4                    side 2 │ │ n6                    side 2 │
         ┗━━━━━━━━━━ would lose writes ━┛ ╰────────── would lose writes ─╯ ╰──────────────────────────────╯
         Shared   sw (switch) DEAD   n1, n2



         ─ start › kill sw ────────────────────────────────────────────────────────────────────────────────
         ←↑↓→ choose   K kill az-1   u undo   D shut it down   w worst failures   ? help   q quit

- name: screen-map
  files:
    racks.yaml: |
      faultline: 1
      levels: [az, row, rack]
      topology: {a: {'row-(1..3)': {}, hall: ['rack-(01..400)']}, b: {c: [other]}}
      services: {kv: {replicas: [rack-01, rack-39, other]}}
    zones.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {az-1: [a1, a2], az-2: [b1, b2], az-3: [c1, c2]}
      services:
        db: {system: etcd, replicas: [az-1, az-2, az-3]}
  steps:
    # boxes in boxes, what was done on their edges, what would follow at their feet
    - run: render --panel map ../../../topologies/example.yaml
      exit: 0
      stdout: |2
         An online shop (simulation)                   Replicas  Map  Shards  Timeline

          ALL SERVICES UP   1 requirement is missed.

         ┏━ us-east-1 ━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┓ ╭─ eu-west-1 ───╮
         ┃ ╭─ us-east-1a ───╮ ╭─ us-east-1b ───╮ ╭─ us-east-1c ───╮ ┃ │ d1  d2        │
         ┃ │ ╭─ a-rack-1 ─╮ │ │ ╭─ b-rack-1 ─╮ │ │ ╭─ c-rack-1 ─╮ │ ┃ │               │
         ┃ │ │ a1  a2     │ │ │ │ b1  b2     │ │ │ │ c1  c2     │ │ ┃ │               │
         ┃ │ ╰ no outage ─╯ │ │ ╰ no outage ─╯ │ │ ╰ no outage ─╯ │ ┃ │               │
         ┃ │ ╭─ a-rack-2 ─╮ │ │ ╭─ b-rack-2 ─╮ │ │ ╭─ c-rack-2 ─╮ │ ┃ │               │
         ┃ │ │ a3! a4     │ │ │ │ b3  b4     │ │ │ │ c3  c4     │ │ ┃ │               │
         ┃ │ ╰ would lose ╯ │ │ ╰ no outage ─╯ │ │ ╰ no outage ─╯ │ ┃ │               │
         ┃ ╰─ loses writes ─╯ ╰──── no outage ─╯ ╰──── no outage ─╯ ┃ │               │
         ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━ would take data offline ━┛ ╰─── no outage ─╯
         !        weak spot: its failure alone already does damage
         Shared   feed-7 (power)  a-rack-1, b-rack-1  would stop 2 shards

         Service    Now      If us-east-1 fails
         catalogue  running  data offline
         orders     running  data offline
         carts      running  data offline
         billing    running  lost 1 s, pauses 2 min 30 s
         ─ Nothing real is touched. The file has 3 scenarios: press o. ────────────────
         ←↑↓→ choose   K kill us-east-1   S fix   D shut it down   ? help   q quit
    - run: render --panel map ../../../topologies/example.yaml kill feed-7 and drain us-east-1c
      exit: 0
      stdout: |2
         An online shop (simulation)                   Replicas  Map  Shards  Timeline

          OUTAGE   3 of 4 services stop.

         ┏━ us-east-1 ━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┓ ╭─ eu-west-1 ───╮
         ┃ ╭─ us-east-1a ───╮ ╭─ us-east-1b ───╮   us-east-1c  OFF  ┃ │ d1  d2        │
         ┃ │  a-rack-1 DEAD │ │  b-rack-1 DEAD │     c-rack-1       ┃ │               │
         ┃ │   a1  a2       │ │   b1  b2       │     c1  c2         ┃ │               │
         ┃ │                │ │                │                    ┃ │               │
         ┃ │ ╭─ a-rack-2 ─╮ │ │ ╭─ b-rack-2 ─╮ │     c-rack-2       ┃ │               │
         ┃ │ │ a3! a4!    │ │ │ │ b3! b4!    │ │     c3  c4         ┃ │               │
         ┃ │ ╰ would stop ╯ │ │ ╰ would stop ╯ │                    ┃ │               │
         ┃ ╰─ would stop 5 ─╯ ╰─ would stop 6 ─╯                    ┃ │               │
         ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━ would take data offline ━┛ ╰─── no outage ─╯
         !        weak spot: its failure alone already does damage
         Shared   feed-7 (power) DEAD   a-rack-1, b-rack-1

         Service    Now                                     If us-east-1 fails too
         catalogue   DOWN                                   data offline
         orders      DOWN  in 1 of 6 shards, 3 more stop    data offline
         carts       DOWN  in 1 of 3 shards                 data offline
         billing    degraded                                lost 1 s, pauses 2 min 30 s
         ─ start › kill feed-7 and drain us-east-1c ───────────────────────────────────
         ←↑↓→ choose   K kill us-east-1   u undo   S fix   D shut down   ? help   q quit
    - run: render --panel map --ascii ../../../topologies/example.yaml kill feed-7 and isolate us-east-1c
      exit: 0
      stdout: |2
         An online shop (simulation)                   Replicas  Map  Shards  Timeline

          OUTAGE   3 of 4 services stop.  feed-7 (power) failed, us-east-1c is cut off.

         +->us-east-1<----------------------------------------------+ +- eu-west-1 ---+
         | +- us-east-1a ---+ +- us-east-1b ---+ + us-east-1c CUT-+ | | d1  d2        |
         | |  a-rack-1 DEAD | |  b-rack-1 DEAD | | +- c-rack-1 -+ | | |               |
         | |   a1  a2       | |   b1  b2       | | | c1! c2!    | | | |               |
         | |                | |                | | +- offline? -+ | | |               |
         | | +- a-rack-2 -+ | | +- b-rack-2 -+ | | +- c-rack-2 -+ | | |               |
         | | | a3! a4!    | | | | b3! b4!    | | | | c3! c4     | | | |               |
         | | + would stop + | | + would stop + | | +- offline? -+ | | |               |
         | +- would stop 4 -+ +- would stop 4 -+ + data offline? -+ | |               |
         +------------------------------------------ data offline? -+ +--- no outage -+
         !        weak spot: its failure alone already does damage
         Shared   feed-7 (power) DEAD   a-rack-1, b-rack-1

         Service    Now                                     If us-east-1 fails too
         catalogue   DOWN                                   data offline
         orders      READ-ONLY  in 4 of 6 shards            data offline
         carts       DOWN  in 1 of 3 shards                 data offline
         billing    degraded                                lost 1 s, pauses 2 min 30 s
         - start > kill feed-7 and isolate us-east-1c ---------------------------------
         arrows choose   K kill us-east-1   u undo   S fix   w worst   ? help   q quit
    - run: render --panel map --size 160x48 ../../../topologies/cockroachdb-three-regions.yaml
      exit: 0
      stdout: |2
         CockroachDB, two survival goals (simulation)                                                                                  Replicas  Map  Shards  Timeline

          ALL SERVICES UP   All requirements are met.

         ┏━ us-east1 ━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┓ ╭─ us-central1 ────────────────────────────────────╮ ╭─ us-west1 ───────────────────────────────────────╮
         ┃ ╭─ us-east1-b ─────────────────────────────────╮ ┃ │ ╭─ us-central1-a ──────────────────────────────╮ │ │ ╭─ us-west1-a ─────────────────────────────────╮ │
         ┃ │ e1  system, ledger, catalog                  │ ┃ │ │ c1  system, ledger                           │ │ │ │ w1  system, ledger                           │ │
         ┃ │ e2  ledger, catalog                          │ ┃ │ │ c2  ledger, catalog                          │ │ │ │ w2  catalog                                  │ │
         ┃ ╰────────────────────────────────── no outage ─╯ ┃ │ ╰────────────────────────────────── no outage ─╯ │ │ ╰────────────────────────────────── no outage ─╯ │
         ┃ ╭─ us-east1-c ─────────────────────────────────╮ ┃ │ ╭─ us-central1-b ──────────────────────────────╮ │ │ ╭─ us-west1-b ─────────────────────────────────╮ │
         ┃ │ e3  system, ledger, catalog                  │ ┃ │ │ c3  system                                   │ │ │ │ w3  ledger                                   │ │
         ┃ │ e4  ledger, catalog                          │ ┃ │ │ c4  ledger, catalog                          │ │ │ │ w4  -                                        │ │
         ┃ ╰────────────────────────────────── no outage ─╯ ┃ │ ╰────────────────────────────────── no outage ─╯ │ │ ╰────────────────────────────────── no outage ─╯ │
         ┃ ╭─ us-east1-d ─────────────────────────────────╮ ┃ │ ╭─ us-central1-c ──────────────────────────────╮ │ │ ╭─ us-west1-c ─────────────────────────────────╮ │
         ┃ │ e5  ledger, catalog                          │ ┃ │ │ c5  ledger                                   │ │ │ │ w5  ledger                                   │ │
         ┃ │ e6  ledger, catalog                          │ ┃ │ │ c6  ledger                                   │ │ │ │ w6  catalog                                  │ │
         ┃ ╰────────────────────────────────── no outage ─╯ ┃ │ ╰────────────────────────────────── no outage ─╯ │ │ ╰────────────────────────────────── no outage ─╯ │
         ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━ would stop 2 shards ━┛ ╰────────────────────────────────────── no outage ─╯ ╰────────────────────────────────────── no outage ─╯



         Service  Now      If us-east1 fails      If us-east1 is shut down
         system   running  no spare, pauses 9 s   no spare
         ledger   running  no spare, pauses 9 s   no spare
         catalog  running  down, may lose writes  down





















         ─ Nothing real is touched. The file has 1 scenario: press o. ─────────────────────────────────────────────────────────────────────────────────────────────────
         ←↑↓→ choose   K kill us-east1   D shut it down   w worst failures   ? help   q quit
    - run: render --panel map --size 40x12 ../../../topologies/example.yaml
      exit: 0
      stdout: |2
         An online shop (simulation)       Map
          ALL SERVICES UP   1 requirement is m…
         ┏━ us-east-1 would take data offline ┓
         ┃ us-east-1a! would lose writes      ┃
         ┃ us-east-1b  no outage              ┃
         ┃ us-east-1c  no outage              ┃
         ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┛
         ↓ the map
         If us-east-1 fails
         catalogue  data offline
         ─ Nothing real is touched. ───────────
         K kill us-east-1   S fix   ? help
    # the replicas of the group that was looked at
    - run: render --panel groups --keys j5 ../../../topologies/example.yaml kill feed-7
      exit: 0
      stdout: |2
         An online shop (simulation)                   Replicas  Map  Shards  Timeline

          OUTAGE   2 of 4 services stop.  feed-7 (power) failed.

         ╭─ us-east-1 ──────────────────────────────────────────────╮ ╭─ eu-west-1 ───╮
         │ ╭─ us-east-1a ───╮ ╭─ us-east-1b ───╮ ╭─ us-east-1c ───╮ │ │ d1  d2        │
         │ │  a-rack-1 DEAD │ │  b-rack-1 DEAD │ │ ╭─ c-rack-1 ─╮ │ │ │               │
         │ │   a1 x a2      │ │   b1 x b2      │ │ │ c1  c2     │ │ │ │               │
         │ │                │ │                │ │ ╰────────────╯ │ │ │               │
         │ │ ╭─ a-rack-2 ─╮ │ │ ╭─ b-rack-2 ─╮ │ │ ╭─ c-rack-2 ─╮ │ │ │               │
         │ │ │ a3  a4     │ │ │ │ b3  b4     │ │ │ │ c3 L c4    │ │ │ │               │
         │ │ ╰────────────╯ │ │ ╰────────────╯ │ │ ╰────────────╯ │ │ │               │
         │ ╰────────────────╯ ╰────────────────╯ ╰────────────────╯ │ │               │
         ╰──────────────────────────────────────────────────────────╯ ╰───────────────╯
         L leader  x down
         Shared   feed-7 (power) DEAD   a-rack-1, b-rack-1
         ─ orders-2 ───────────────────────────────────── lines 1 to 5 of 13: press 3 ─
          Service   Quorum              Now        Data  RPO  RTO
          orders-2  1 in sync, needs 2  READ-ONLY  safe  0    unbounded
          c3  up     leader, in c-rack-2
          a1  DEAD   replica, in a-rack-1, which lost feed-7 (power)
          b1  DEAD   replica, in b-rack-1, which lost feed-7 (power)
         ─ start › kill feed-7 ────────────────────────────────────────────────────────
         ←↑↓→ choose   K kill c3   u undo   S fix   D shut it down   ? help   q quit
    # what has no room is counted, and Enter makes some
    - run: render --panel map racks.yaml kill rack-39
      exit: 0
      stdout: |2
         racks.yaml (simulation)                       Replicas  Map  Shards  Timeline

          NO SPARE   kv has no spare.  rack-39 failed.

         ┏━ a ━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┓ ╭─ b › c ──────────────────────────╮
         ┃ row-1                                 ┃ │ 1 rack                           │
         ┃ row-2                                 ┃ │ other!                           │
         ┃ row-3                                 ┃ │                                  │
         ┃ ╭─ hall ────────────────────────────╮ ┃ │                                  │
         ┃ │ 400 racks: 398 can fail           │ ┃ │                                  │
         ┃ │  rack-39 DEAD  rack-01!           │ ┃ │                                  │
         ┃ ╰──────────── would stop 1 service ─╯ ┃ │                                  │
         ┗━━━━━━━━━━━━━━━━ would stop 1 service ━┛ ╰─────────── would stop 1 service ─╯
         !        weak spot: its failure alone already does damage

         Service  Now       If a fails too
         kv       no spare  down
         If a is shut down instead: kv would stop




         ─ start › kill rack-39 ───────────────────────────────────────────────────────
         ←↑↓→ choose   K kill a   Enter go into a   u undo   w worst   ? help   q quit
    - run: render --panel map --keys "jjjj<Enter>" racks.yaml kill rack-39
      exit: 0
      stdout: |2
         racks.yaml (simulation)                       Replicas  Map  Shards  Timeline

          NO SPARE   kv has no spare.  rack-39 failed.

         ╭─ a › hall ─────────────────────────────────────────────────────────────────╮
         │ rack-01! rack-13  rack-25  rack-37   rack-49  rack-61  rack-73  rack-85    │
         │ rack-02  rack-14  rack-26  rack-38   rack-50  rack-62  rack-74  rack-86    │
         │ rack-03  rack-15  rack-27  r…39 DEAD rack-51  rack-63  rack-75  rack-87    │
         │ rack-04  rack-16  rack-28  rack-40   rack-52  rack-64  rack-76  rack-88    │
         │ rack-05  rack-17  rack-29  rack-41   rack-53  rack-65  rack-77  rack-89    │
         │ rack-06  rack-18  rack-30  rack-42   rack-54  rack-66  rack-78  rack-90    │
         │ rack-07  rack-19  rack-31  rack-43   rack-55  rack-67  rack-79  rack-91    │
         │ rack-08  rack-20  rack-32  rack-44   rack-56  rack-68  rack-80  rack-92    │
         │ rack-09  rack-21  rack-33  rack-45   rack-57  rack-69  rack-81  rack-93    │
         │ rack-10  rack-22  rack-34  rack-46   rack-58  rack-70  rack-82  rack-94    │
         │ rack-11  rack-23  rack-35  rack-47   rack-59  rack-71  rack-83  rack-95    │
         │ rack-12  rack-24  rack-36  rack-48   rack-60  rack-72  rack-84  +305 racks │
         ╰───────────────────────────────────────────────────── would stop 1 service ─╯
         !        weak spot: its failure alone already does damage

         Service  Now       If rack-01 fails too
         kv       no spare  down
         ─ start › kill rack-39 ───────────────────────────────────────────────────────
         ←↑↓→ choose   K kill rack-01   Enter go into rack-01   u undo   ? help   q quit
    # replicas on zones are on their frames
    - run: render zones.yaml --keys 25 --size 80x12
      exit: 0
      stdout: |2
         zones.yaml (simulation)                       Replicas  Map  Shards  Timeline
          ALL SERVICES UP
         ┏━ az-1 ━━━━━━━━━━━━━━━━━┓ ╭─ az-2 ────────────────╮ ╭─ az-3 ────────────────╮
         ┃ a1                     ┃ │ b1                    │ │ c1                    │
         ┃ a2                     ┃ │ b2                    │ │ c2                    │
         ┗━ leader ━━━━━━━━━━━━━━━┛ ╰─ replica ─────────────╯ ╰─ replica ─────────────╯




         ─ Nothing real is touched. ───────────────────────────────────────────────────
         ←↑↓→ choose   K kill az-1   D shut it down   v replicas   ? help   q quit

- name: screen-network
  why: "a network takes nothing down: its members are cut off by its death, and it can't be drained"
  steps:
    - run: render --panel domains ../../../topologies/facebook-2021.yaml --size 110x24
      exit: 0
      stdout: |2
         Facebook, October 2021 (simulation)                                         Replicas  Map  Shards  Timeline

          ALL SERVICES UP   All requirements are met.

         ┏━ prineville › prn ━━━━━┓ ╭─ forest-city › frc ────╮ ╭─ lulea › lla ─────────╮ ╭─ edge ───────────────────╮
         ┃ db-prn!  web-prn       ┃ │ db-frc   web-frc       │ │ db-lla   web-lla      │ │ pop-ams                  │
         ┃                        ┃ │                        │ │                       │ │   ns-a                   │
         ┃                        ┃ │                        │ │                       │ │ pop-iad                  │
         ┃                        ┃ │                        │ │                       │ │   ns-b                   │
         ┃                        ┃ │                        │ │                       │ │ pop-sin                  │
         ┃                        ┃ │                        │ │                       │ │   ns-c                   │
         ┗━━━━━ would pause 10 s ━┛ ╰──────────── no outage ─╯ ╰─────────── no outage ─╯ ╰── would stop 2 services ─╯
         !        weak spot: its failure alone already does damage
         Shared   backbone (network)  prineville, forest-city, lulea, pop-ams, 2 more  would stop 4 services

         Service       Now      If prineville fails
         database      running  pauses 10 s
         web           running  pauses 10 s
         name-servers  running  pauses 10 s
         tools         running  pauses 10 s
         If prineville is shut down instead: no outage

         ─ Nothing real is touched. The file has 1 scenario: press o. ───────────────────────────────────────────────
         ←↑↓→ choose   K kill prineville   D shut it down   w worst failures   ? help   q quit
    - run: render --panel domains ../../../topologies/facebook-2021.yaml --size 110x24 --keys G
      exit: 0
      stdout: |2
         Facebook, October 2021 (simulation)                                         Replicas  Map  Shards  Timeline

          ALL SERVICES UP   All requirements are met.

         ╭─ prineville › prn ─────╮ ╭─ forest-city › frc ────╮ ╭─ lulea › lla ─────────╮ ╭─ edge ───────────────────╮
         │ db-prn!  web-prn       │ │ db-frc   web-frc       │ │ db-lla   web-lla      │ │ pop-ams                  │
         │                        │ │                        │ │                       │ │   ns-a                   │
         │                        │ │                        │ │                       │ │ pop-iad                  │
         │                        │ │                        │ │                       │ │   ns-b                   │
         │                        │ │                        │ │                       │ │ pop-sin                  │
         │                        │ │                        │ │                       │ │   ns-c                   │
         ╰───── would pause 10 s ─╯ ╰──────────── no outage ─╯ ╰─────────── no outage ─╯ ╰── would stop 2 services ─╯
         !        weak spot: its failure alone already does damage
         Shared    backbone (network)   prineville, forest-city, lulea, pop-ams, 2 more  would stop 4 services

         Service       Now      If backbone fails
         database      running  down
         web           running  waits for database
         name-servers  running  waits for web
         tools         running  waits for name-servers
         If backbone is shut down instead: no outage

         ─ Nothing real is touched. The file has 1 scenario: press o. ───────────────────────────────────────────────
         ←↑↓→ choose   K kill backbone   w worst failures   ? help   q quit
    - run: render --panel domains ../../../topologies/facebook-2021.yaml --size 110x24 --keys GK
      exit: 0
      stdout: |2
         Facebook, October 2021 (simulation)                                         Replicas  Map  Shards  Timeline

          OUTAGE   All 4 services stop.  backbone (network) failed.

         ╭─ prineville › prn ─────╮ ╭─ forest-city › frc ────╮ ╭─ lulea › lla ─────────╮ ╭─ edge ───────────────────╮
         │ db-prn   web-prn       │ │ db-frc   web-frc       │ │ db-lla   web-lla      │ │ pop-ams                  │
         │                        │ │                        │ │                       │ │   ns-a                   │
         │                        │ │                        │ │                       │ │ pop-iad                  │
         │                        │ │                        │ │                       │ │   ns-b                   │
         │                        │ │                        │ │                       │ │ pop-sin                  │
         │                        │ │                        │ │                       │ │   ns-c                   │
         ╰────────────────────────╯ ╰────────────────────────╯ ╰───────────────────────╯ ╰──────────────────────────╯

         Shared    backbone (network)  DEAD   prineville, forest-city, lulea, pop-ams, 2 more

         Service       Now                       If backbone comes back
         database       DOWN                     runs again
         web            WAITS FOR database       runs again
         name-servers   WAITS FOR web            runs again
         tools          WAITS FOR name-servers   runs again


         backbone killed: 4 services stop
         ←↑↓→ choose   K heal backbone   u undo   w worst failures   ? help   q quit
