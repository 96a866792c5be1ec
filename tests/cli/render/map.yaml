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

         ┏>east CUT OFF ━━━━━━━━━━━━━━━━━━━━━━┓┊╭ west stops 1, risks writes ─────────╮
         ┃╭ east-dc ─────────────────────────╮┃┊│╭ west-dc ──────────────────────────╮│
         ┃│ mysql-e1  Δ    mysql             │┃┊││ mysql-w1  Δ    mysql              ││
         ┃│ mysql-e2  ·    mysql             │┃┊││ mysql-w2  ·    mysql              ││
         ┃│ orch-e1   ·    orchestrator      │┃┊││ orch-w1   ↓1   orchestrator       ││
         ┃╰──────────────────────────────────╯┃┊│╰───────────────────────────────────╯│
         ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┛┊╰─────────────────────────────────────╯
         ╭ cloud stops 1 ─────────────────────────────────────────────────────────────╮
         │╭ public-cloud ────────────────────────────────────────────────────────────╮│
         ││ orch-c1  ↓1   orchestrator                                               ││
         │╰──────────────────────────────────────────────────────────────────────────╯│
         ╰────────────────────────────────────────────────────────────────────────────╯
                                      if it fails too: ↓N stops N  Δ risks writes  · ok
         ─ Now ──────────────────────────────────────────────── 3 more lines: press 3 ─
         Service          Quorum                 Now          Data
         mysql, 4 shards  sides 1 and 2          SPLIT BRAIN  LOST writes
         orchestrator     side 2: 2 up, needs 2  no spare     -
         sides:   1: east            clients can write only to mysql
         ─ start › isolate east ───────────────────────────────────────────────────────
         X reconnect   K kill east   W recover   u undo   D shut down   ? help   q quit
    - run: render --panel domains ../../../topologies/github-2018.yaml --keys X2
      exit: 0
      stdout: |2
         GitHub, October 2018 (simulation)             Replicas  Map  Shards  Timeline

          SPLIT BRAIN   mysql accepts writes on several sides.  east is cut off.

         Shard            Data             Now                    Quorum
        >mysql/cluster-1  LOST writes       SPLIT BRAIN           on both sides
         mysql/cluster-2  LOST writes       SPLIT BRAIN           on both sides
         mysql/cluster-3  LOST writes       SPLIT BRAIN           on both sides
         mysql/cluster-4  LOST writes       SPLIT BRAIN           on both sides
         orchestrator     -                no spare               2 reachable, needs 2
         ─ mysql/cluster-1 ───────────────────────── lines 1 to 11 of 19: press Enter ─
          mysql-e1  up  leader, in east-dc, accepts writes on side 1
          mysql-e2  up  standby, in east-dc
          mysql-w1  up  leader, in west-dc, accepts writes on side 2
          mysql-w2  up  standby, in west-dc, follows side 2
          why:      split brain: the sides of mysql-e1 and mysql-w1 each accept writes
                    when the partition heals, only one side's writes are kept
                    as seen from mysql-e1, 2 of 4 replicas are up, 2 are unreachable
                    no new leader can be elected while its dependency orchestrator is
                    not writable from this side of the partition
                    lost all writes since step 1 on the losing side
                    orchestrator: available, but unreachable from this side of the
         ─ start › isolate east ───────────────────────────────────────────────────────
         ↑↓ choose   f filter   u undo   > sort   W recover   ? help   q quit
    - run: render --panel domains ../../../topologies/github-2018.yaml --keys X2g3
      exit: 0
      stdout: |2
         GitHub, October 2018 (simulation)             Replicas  Map  Shards  Timeline

          SPLIT BRAIN   mysql accepts writes on several sides.  east is cut off.

         ─ Problems ───────────────────────────────────────────── lines 1 to 17 of 28 ─
        > LOST writes  mysql
          SPLIT BRAIN  mysql, 4 shards  on both sides
          sides:       1: east            clients can write only to mysql
                       2: west and cloud  clients can write
          why:         mysql  lost all writes since step 1 on the losing side
          pauses:      orchestrator  10 s

          Quorum         Now          Data         RPO        RTO
          on both sides  SPLIT BRAIN  LOST writes  unbounded  0
          mysql-e1  up  leader, in east-dc, accepts writes on side 1
          mysql-e2  up  standby, in east-dc
          mysql-w1  up  leader, in west-dc, accepts writes on side 2
          mysql-w2  up  standby, in west-dc, follows side 2
          why:      split brain: the sides of mysql-e1 and mysql-w1 each accept writes
                    when the partition heals, only one side's writes are kept
                    as seen from mysql-e1, 2 of 4 replicas are up, 2 are unreachable
                    no new leader can be elected while its dependency orchestrator is
         ─ start › isolate east ───────────────────────────────────────────────────────
         ↑↓ choose   Esc back   W recover   u undo   w worst failures   ? help   q quit
    - run: render --panel domains ../../../topologies/github-2018.yaml --keys X3 --size 40x12
      exit: 0
      stdout: |2
         GitHub, October 2018 (simulation) Map
          SPLIT BRAIN   mysql accepts writes o…
         ─ Problems ────── lines 1 to 7 of 33 ─
        > LOST writes  mysql
          SPLIT BRAIN  mysql, 4 shards
            on both sides
          sides:      1: east
                        clients can write only
                        to mysql
                      2: west and cloud
         ─ start › isolate east ───────────────
         X reconnect   Esc back   ? help
    - run: render --panel domains ../../../topologies/github-2018.yaml --keys ':kill east<Enter>2g3'
      exit: 0
      stdout: |2
         GitHub, October 2018 (simulation)             Replicas  Map  Shards  Timeline

          DATA LOSS   mysql loses writes.  east failed.

         ─ Problems ───────────────────────────────────────────── lines 1 to 17 of 23 ─
        > LOST up to 1 s  mysql
          why:            mysql  lost whatever the other replicas hadn't received yet
          pauses:         mysql         35 s
                          orchestrator  10 s

          Quorum       Now       Data            RPO  RTO
          primary + 1  degraded  LOST up to 1 s  1 s  35 s
          mysql-e1  DEAD  replica, in east, which failed
          mysql-e2  DEAD  standby, in east, which failed
          mysql-w1  up    leader, in west-dc
          mysql-w2  up    standby, in west-dc
          why:     2 of 4 replicas are up
                   the remaining copies were lagging by up to 1 s
                   the shard has resumed, so the missing writes are permanently lost
                   a standby was promoted
                   lost whatever mysql-w1 hadn't received yet
          pauses:  35 s
         ─ start › kill east ──────────────────────────────────────────────────────────
         ↑↓ choose   Esc back   W recover   u undo   w worst failures   ? help   q quit
    - run: render --panel domains ../../../topologies/request-chain.yaml --keys ':kill etcd-a etcd-b<Enter>2/application<Enter>3'
      exit: 0
      stdout: |2
         Dependencies of a request (simulation)        Replicas  Map  Shards  Timeline

          OUTAGE   All 5 services stop.  etcd-a and etcd-b failed.

         ─ Problems ───────────────────────────────────────────── lines 1 to 17 of 24 ─
        > may lose writes  etcd
          DOWN             etcd  1 up, needs 2
          why:             etcd lost quorum → database → application → gateway → dns
                           etcd  may lose whatever etcd-c hadn't received: little if it
                                 was keeping up
          terms:           'may lose' means lost if what failed never returns

          Quorum     Now                 Data  RPO  RTO
          4 of 4 up  WAITS FOR database  -     0    unbounded
          app-a1  up  replica, in zone-a
          app-b1  up  replica, in zone-b
          app-a2  up  replica, in zone-a
          app-b2  up  replica, in zone-b
          why:      its dependency database is not accepting writes
                    reads continue
                    etcd: only 1 of the 2 replicas needed to read or write is
                    available; recent writes may be lost: 2 of the 3 replicas that
         ─ start › kill etcd-a etcd-b ─────────────────────────────────────────────────
         ↑↓ choose   Esc back   W recover   u undo   w worst failures   ? help   q quit
    - run: render --panel domains ../../../topologies/tidb-dr-auto-sync.yaml --keys ':cut primary dr<Enter>2'
      exit: 0
      stdout: |2
         TiDB in two zones, DR Auto-Sync (simulation)  Replicas  Map  Shards  Timeline

          PAUSE   tikv pauses.  primary is cut from dr.

         Shard          Data             Now                      Quorum
        >pd             safe             no spare                 3 reachable, needs 3
         tikv/region-1  safe             no spare                 3 reachable, needs 3
         tikv/region-2  safe             no spare                 3 reachable, needs 3
         tikv/region-3  safe             no spare                 3 reachable, needs 3
         ─ pd ────────────────────────────────────── lines 1 to 12 of 15: press Enter ─
          pd-1  up       leader, in p-r1
          pd-2  up       replica, in p-r2
          pd-3  up       replica, in p-r3
          pd-4  CUT OFF  replica, in d-r1
          pd-5  CUT OFF  replica, in d-r2
          why:  3 of 5 replicas are up, 2 are unreachable
                losing one more can cause an outage

          Next failures that would hurt:
          region cn-east-1  may lose all, down
          AZ primary        down, may lose writes
          node pd-1         down
         ─ start › cut primary dr ─────────────────────────────────────────────────────
         ↑↓ choose   f filter   u undo   > sort   ? help   q quit
    - run: render --panel domains ../../../topologies/postgres-patroni.yaml --keys ':kill shop-b shop-c then kill shop-a then heal shop-b<Enter>2/shop<Enter>A'
      exit: 0
      stdout: |2
         PostgreSQL under Patroni, three modes         Replicas  Map  Shards  Timeline

          OUTAGE   shop stops.  shop-a and shop-c failed.

         Shard     Data             Now                           Quorum
        >shop      may lose writes   STALE READ-ONLY              0 in sync, needs 1
         etcd      safe             running                       3 up, needs 2
         wiki      safe             running                       primary + 1
         bank      safe             running                       3 up, needs 2
         ─ shop ──────────────────────────────────── lines 1 to 12 of 18: press Enter ─
          shop-a  DEAD    replica, in eu-central-1a
          shop-b  behind  replica, in eu-central-1b
          shop-c  DEAD    standby, in eu-central-1c
          why:      no available replica is known to have the latest data
                    the remaining replicas may serve stale reads
                    the only remaining copy was missing writes since an earlier step
                    waiting for an operator
                    may lose all writes since step 1
          way out:  bring back shop-a
                    or promote shop-b (loses what survivors lack, takes 30 min 40 s)
          terms:    'may lose' means lost if what failed never returns
          try:      press R to bring back what it lacks
         shop: promote shop-b? writes resume; it loses what survivors lack. y/N
         ↑↓ choose   R heal what it lacks   A continue without them   ? help   q quit
    # the sides of a split brain in the boxes, and which two domains are cut off from each other
    - run: render --keys '' --size 100x30 ../../../topologies/github-2018.yaml isolate east
      exit: 0
      stdout: |2
         GitHub, October 2018 (simulation)                                 Replicas  Map  Shards  Timeline

          SPLIT BRAIN   mysql accepts writes on several sides.  east is cut off.

         ┏>east CUT OFF ━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┓┊╭ west stops 1, risks writes ───────────────────╮
         ┃╭ east-dc ───────────────────────────────────╮┃┊│╭ west-dc ────────────────────────────────────╮│
         ┃│ mysql-e1  Δ    mysql                       │┃┊││ mysql-w1  Δ    mysql                        ││
         ┃│ mysql-e2  ·    mysql                       │┃┊││ mysql-w2  ·    mysql                        ││
         ┃│ orch-e1   ·    orchestrator                │┃┊││ orch-w1   ↓1   orchestrator                 ││
         ┃╰────────────────────────────────────────────╯┃┊│╰─────────────────────────────────────────────╯│
         ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┛┊╰───────────────────────────────────────────────╯
         ╭ cloud stops 1 ─────────────────────────────────────────────────────────────────────────────────╮
         │╭ public-cloud ────────────────────────────────────────────────────────────────────────────────╮│
         ││ orch-c1  ↓1   orchestrator                                                                   ││
         │╰──────────────────────────────────────────────────────────────────────────────────────────────╯│
         ╰────────────────────────────────────────────────────────────────────────────────────────────────╯
         east has orchestrator, mysql                     if it fails too: ↓N stops N  Δ risks writes  · ok
         ─ Now ────────────────────────────────────────────────────────────────────────────────────────────
         Service          Quorum                 Now          Data
         mysql, 4 shards  sides 1 and 2          SPLIT BRAIN  LOST writes
         orchestrator     side 2: 2 up, needs 2  no spare     -
         sides:   1: east            clients can write only to mysql
                  2: west and cloud  clients can write
         why:     mysql  lost all writes since step 1 on the losing side
         pauses:  orchestrator  10 s



         ─ start › isolate east ───────────────────────────────────────────────────────────────────────────
         ←↑↓→ choose   X reconnect   K kill east   W recover   u undo   D shut it down   ? help   q quit
    - run: render --keys '' --size 100x30 ../../../topologies/github-2018.yaml cut east west and cut east cloud
      exit: 0
      stdout: |2
         GitHub, October 2018 (simulation)                                 Replicas  Map  Shards  Timeline

          SPLIT BRAIN   mysql accepts writes on several sides.  east is cut from west.

         ┏>east CUT FROM west ━━━━━━━━━━━━━━━━━━━━━━━━━━┓┊╭ west CUT FROM east ───────────────────────────╮
         ┃╭ east-dc ───────────────────────────────────╮┃┊│╭ west-dc ────────────────────────────────────╮│
         ┃│ mysql-e1  Δ    mysql                       │┃┊││ mysql-w1  Δ    mysql                        ││
         ┃│ mysql-e2  ·    mysql                       │┃┊││ mysql-w2  ·    mysql                        ││
         ┃│ orch-e1   ·    orchestrator                │┃┊││ orch-w1   ↓1   orchestrator                 ││
         ┃╰────────────────────────────────────────────╯┃┊│╰─────────────────────────────────────────────╯│
         ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┛┊╰───────────────────────────────────────────────╯
         ╭ cloud CUT FROM east ───────────────────────────────────────────────────────────────────────────╮
         │╭ public-cloud ────────────────────────────────────────────────────────────────────────────────╮│
         ││ orch-c1  ↓1   orchestrator                                                                   ││
         │╰──────────────────────────────────────────────────────────────────────────────────────────────╯│
         ╰────────────────────────────────────────────────────────────────────────────────────────────────╯
         east has orchestrator, mysql                     if it fails too: ↓N stops N  Δ risks writes  · ok
         ─ Now ────────────────────────────────────────────────────────────────────────────────────────────
         Service          Quorum                 Now          Data
         mysql, 4 shards  sides 1 and 2          SPLIT BRAIN  LOST writes
         orchestrator     side 2: 2 up, needs 2  no spare     -
         sides:   1: east            clients can write only to mysql
                  2: west and cloud  clients can write
         why:     mysql  lost all writes since step 1 on the losing side
         pauses:  orchestrator  10 s



         ─ start › cut east west and cut east cloud ───────────────────────────────────────────────────────
         ←↑↓→ choose   K kill east   W recover   u undo   D shut it down   w worst   ? help   q quit
    # without leaders, both sides accept writes
    - run: render --keys '' --size 100x12 ../../../topologies/cassandra-two-datacenters.yaml isolate eu-west
      exit: 0
      stdout: |2
         Cassandra, 3 + 3 and 3 + 2 (simulation)                           Replicas  Map  Shards  Timeline
          SPLIT BRAIN   sessions accepts writes on several sides, 2 services stop.  eu-west is cut off.
        >eu-west    CUT OFF                              ┊eu-central ½Δ
          west-rack-1    ↓1  cw1 ↓1        cw2 ·         ┊ central-rack-1 ·   cc1 ·          cc2 ·
          west-rack-2    ↓1  cw1 ↓1        cw2 ·         ┊ central-rack-2 ·   cc1 ·          cc2 ·
          west-rack-3    ↓1  cw1 ↓1        cw2 ·         ┊ central-rack-3 ·   cc1 ·          cc2 ·
         ─ Now ──────────────────────────────────────────────────────────────────── 6 more lines: press 3 ─
         Service             Quorum         Now          Data
         sessions, 2 ranges  sides 1 and 2  SPLIT BRAIN  conflicts
         2 more stop (accounts and ledger): press 3
         ─ start › isolate eu-west ────────────────────────────────────────────────────────────────────────
         ←↑↓→ choose   X reconnect   K kill eu-west   W recover   u undo   D shut it down   ? help   q quit
    # a failed network separates the nodes of a zone, so the zone is on no side
    - run: render --keys '' --size 100x12 network.yaml kill sw
      exit: 0
      stdout: |2
         network.yaml (simulation)                                         Replicas  Map  Shards  Timeline
          SPLIT BRAIN   cache accepts writes on several sides.  sw (switch) failed.
         ┏>az-1 risks writes ━━━━━━━━━━━┓ ╭ az-2 risks writes ───────────╮ ╭ az-3 · ──────────────────────╮
         ┃ n1  Δ        ┊n2  ·          ┃ │ n3  Δ         n4  ·          │ │ n5  ·         n6  ·          │
         ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┛ ╰──────────────────────────────╯ ╰──────────────────────────────╯
         Shared  sw (switch) DEAD  n1, n2
         ─ Now ──────────────────────────────────────────────────────────────────── 6 more lines: press 3 ─
         Service  Quorum         Now          Data
         cache    sides 1 and 3  SPLIT BRAIN  LOST writes
         sides:  1: n1             clients can write
         ─ start › kill sw ────────────────────────────────────────────────────────────────────────────────
         ←↑↓→ choose   K kill az-1   W recover   u undo   D shut it down   w worst   ? help   q quit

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

         ┏>us-east-1 stops 3† ━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┓
         ┃ us-east-1a Δ        dc-a          a-rack-1 ·    a1 ·         a2 ·          ┃
         ┃                                   a-rack-2 Δ    a3 Δ         a4 ·          ┃
         ┃ us-east-1b ·        dc-b          b-rack-1 ·    b1 ·         b2 ·          ┃
         ┃                                   b-rack-2 ·    b3 ·         b4 ·          ┃
         ┃ us-east-1c ·        dc-c          c-rack-1 ·    c1 ·         c2 ·          ┃
         ┃                                   c-rack-2 ·    c3 ·         c4 ·          ┃
         ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┛
         ╭ eu-west-1 · ───────────────────────────────────────────────────────────────╮
         │ eu-west-1a          dc-d          d-rack-1 ·    d1 ·         d2 ·          │
         ╰────────────────────────────────────────────────────────────────────────────╯
         Shared  feed-7 (power) ↓2Δ  a-rack-1, b-rack-1
                          if it fails: ↓N stops N  † no copy left  Δ risks writes  · ok
         ─ If us-east-1 fails ───────────────────────────────── 3 more lines: press 3 ─
         Service              Quorum              Then  Data
         catalogue, 4 shards  0 up, needs 2       down  may lose all
         orders, 6 shards     0 in sync, needs 2  down  may lose all
         1 more would stop (carts), 1 would have no copy, 1 would lose writes: press 3
         ─ Nothing real is touched. The file has 3 scenarios: press o. ────────────────
         ←↑↓→ choose   K kill us-east-1   S fix   D shut it down   ? help   q quit
    - run: render --panel map ../../../topologies/example.yaml kill feed-7 and drain us-east-1c
      exit: 0
      stdout: |2
         An online shop (simulation)                   Replicas  Map  Shards  Timeline

          OUTAGE   3 of 4 services stop.

         ┏>us-east-1 stops 2† ━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┓
         ┃ us-east-1a stops 2Δ dc-a          a-rack-1 DEAD a1           a2            ┃
         ┃                                   a-rack-2 ↓2Δ  a3 ↓1Δ       a4 ↓2Δ        ┃
         ┃ us-east-1b stops 2Δ dc-b          b-rack-1 DEAD b1           b2            ┃
         ┃                                   b-rack-2 ↓2Δ  b3 ↓2Δ       b4 ↓2         ┃
         ┃ us-east-1c OFF      dc-c          c-rack-1      c1           c2            ┃
         ┃                                   c-rack-2      c3           c4            ┃
         ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┛
         ╭ eu-west-1 · ───────────────────────────────────────────────────────────────╮
         │ eu-west-1a          dc-d          d-rack-1 ·    d1 ·         d2 ·          │
         ╰────────────────────────────────────────────────────────────────────────────╯
         Shared  feed-7 (power) DEAD  a-rack-1, b-rack-1
                      if it fails too: ↓N stops N  † no copy left  Δ risks writes  · ok
         ─ Now ──────────────────────────────────────────────── 7 more lines: press 3 ─
         Service               Quorum         Now       Data
         carts-0               0 up, needs 2  DOWN      may lose writes
         carts, 2 of 3 shards  2 up, needs 2  no spare  safe
         2 more stop (catalogue and orders): press 3
         ─ start › kill feed-7 and drain us-east-1c ───────────────────────────────────
         K kill us-east-1   W recover   u undo   S fix   D shut down   ? help   q quit
    - run: render --panel map --ascii ../../../topologies/example.yaml kill feed-7 and isolate us-east-1c
      exit: 0
      stdout: |2
         An online shop (simulation)                   Replicas  Map  Shards  Timeline

          OUTAGE   3 of 4 services stop.  feed-7 (power) failed, us-east-1c is cut off.

         +>us-east-1<stops 2@ --------------------------------------------------------+
         | us-east-1a stops 2$ dc-a          a-rack-1 DEAD a1           a2            |
         |                                   a-rack-2 -2$  a3 -1$       a4 -2$        |
         | us-east-1b stops 2$ dc-b          b-rack-1 DEAD b1           b2            |
         |                                   b-rack-2 -2$  b3 -2$       b4 -2         |
         | us-east-1c CUT OFF  dc-c          c-rack-1 @    c1 $         c2 @          |
         |                                   c-rack-2 @    c3 @         c4 .          |
         +----------------------------------------------------------------------------+
         + eu-west-1 . ---------------------------------------------------------------+
         | eu-west-1a          dc-d          d-rack-1 .    d1 .         d2 .          |
         +----------------------------------------------------------------------------+
         Shared  feed-7 (power) DEAD  a-rack-1, b-rack-1
                      if it fails too: -N stops N  @ no copy left  $ risks writes  . ok
         - Now ----------------------------------------------- 11 more lines: press 3 -
         Service               Quorum                 Now       Data
         carts-0               1 reachable, needs 2   DOWN      may lose writes
         carts, 2 of 3 shards  side 1: 2 up, needs 2  no spare  safe
         2 more stop (catalogue and orders): press 3
         - start > kill feed-7 and isolate us-east-1c ---------------------------------
         K kill us-east-1   W recover   u undo   S fix   D shut down   ? help   q quit
    - run: render --panel map --size 160x48 ../../../topologies/cockroachdb-three-regions.yaml
      exit: 0
      stdout: |2
         CockroachDB, two survival goals (simulation)                                                                                  Replicas  Map  Shards  Timeline

          ALL SERVICES UP   All requirements are met.

         ┏>us-east1 stops 1, risks writes ━━━━━━━━━━━━━━━━━━━━━━━┓ ╭ us-central1 · ─────────────────────────────────╮ ╭ us-west1 · ───────────────────────────────────╮
         ┃╭ us-east1-b · ───────────╮ ╭ us-east1-c · ───────────╮┃ │╭ us-central1-a · ─────────────────────────────╮│ │╭ us-west1-a · ───────────────────────────────╮│
         ┃│ e1  ·    system,        │ │ e3  ·    system,        │┃ ││ c1  ·    system, ledger                      ││ ││ w1  ·    system, ledger                     ││
         ┃│          ledger,        │ │          ledger,        │┃ ││ c2  ·    ledger, catalog                     ││ ││ w2  ·    catalog                            ││
         ┃│          catalog        │ │          catalog        │┃ │╰──────────────────────────────────────────────╯│ │╰─────────────────────────────────────────────╯│
         ┃│ e2  ·    ledger,        │ │ e4  ·    ledger,        │┃ │╭ us-central1-b · ─────────────────────────────╮│ │╭ us-west1-b · ───────────────────────────────╮│
         ┃│          catalog        │ │          catalog        │┃ ││ c3  ·    system                              ││ ││ w3  ·    ledger                             ││
         ┃╰─────────────────────────╯ ╰─────────────────────────╯┃ ││ c4  ·    ledger, catalog                     ││ ││ w4  ·                                       ││
         ┃╭ us-east1-d · ───────────────────────────────────────╮┃ │╰──────────────────────────────────────────────╯│ │╰─────────────────────────────────────────────╯│
         ┃│ e5  ·    ledger, catalog                            │┃ │╭ us-central1-c · ─────────────────────────────╮│ │╭ us-west1-c · ───────────────────────────────╮│
         ┃│ e6  ·    ledger, catalog                            │┃ ││ c5  ·    ledger                              ││ ││ w5  ·    ledger                             ││
         ┃╰─────────────────────────────────────────────────────╯┃ ││ c6  ·    ledger                              ││ ││ w6  ·    catalog                            ││
         ┃                                                       ┃ │╰──────────────────────────────────────────────╯│ │╰─────────────────────────────────────────────╯│
         ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┛ ╰────────────────────────────────────────────────╯ ╰───────────────────────────────────────────────╯
         us-east1 has system, ledger, catalog                                                                                                         if it fails: · ok
         ─ If us-east1 fails ──────────────────────────────────────────────────────────────────────────────────────────────────────────────────────────────────────────
         catalog would stop.
         Service            Quorum                Then      Data
         catalog, 2 ranges  0 voters up, needs 2  down      may lose writes
         system             3 up, needs 3         no spare  safe
         ledger, 3 ranges   3 up, needs 3         no spare  safe





















         ─ Nothing real is touched. The file has 1 scenario: press o. ─────────────────────────────────────────────────────────────────────────────────────────────────
         ←↑↓→ choose   K kill us-east1   D shut it down   w worst failures   ? help   q quit
    - run: render --panel map --size 40x12 ../../../topologies/example.yaml
      exit: 0
      stdout: |2
         An online shop (simulation)       Map
          ALL SERVICES UP   1 requirement is m…
        >us-east-1  stops 3, may lose all
         eu-west-1  ·
         Shared  feed-7 (power) ↓2Δ
         ─ If us-east-1 fails ──────── 6 more ─
         catalogue, 4 shards  0 up, needs 2
           down  may lose all
         2 more would stop, 3 would lack data

         ─ Nothing real is touched. ───────────
         K kill us-east-1   S fix   ? help
    # the replicas of the group that was looked at
    - run: render --panel groups --keys j5 ../../../topologies/example.yaml kill feed-7
      exit: 0
      stdout: |2
         An online shop (simulation)                   Replicas  Map  Shards  Timeline

          OUTAGE   2 of 4 services stop.  feed-7 (power) failed.

         ╭ us-east-1 ────────────────────────────────────────────╮ ╭ eu-west-1 ───────╮
         │╭ us-east-1a ───╮ ╭ us-east-1b ────╮ ╭ us-east-1c ────╮│ │╭ eu-west-1a ────╮│
         ││dc-a           │ │dc-b            │ │dc-c            ││ ││dc-d            ││
         ││ a-rack-1 DEAD │ │ b-rack-1 DEAD  │ │ c-rack-1       ││ ││ d-rack-1       ││
         ││  a1 x         │ │  b1 x          │ │  c1     c2     ││ ││  d1     d2     ││
         ││  a2           │ │  b2            │ │ c-rack-2       ││ │╰────────────────╯│
         ││ a-rack-2      │ │ b-rack-2       │ │ >c3 L          ││ │                  │
         ││  a3     a4    │ │  b3     b4     │ │  c4            ││ │                  │
         │╰───────────────╯ ╰────────────────╯ ╰────────────────╯│ │                  │
         ╰───────────────────────────────────────────────────────╯ ╰──────────────────╯
         Shared  feed-7 (power) DEAD  a-rack-1, b-rack-1
         L leader  x down
         ─ orders-2 ───────────────────────────────────── lines 1 to 5 of 14: press 3 ─
          Quorum              Now        Data  RPO  RTO
          1 in sync, needs 2  READ-ONLY  safe  0    unbounded
          c3  up    leader, in c-rack-2
          a1  DEAD  replica, in a-rack-1, which lost feed-7 (power)
          b1  DEAD  replica, in b-rack-1, which lost feed-7 (power)
         ─ start › kill feed-7 ────────────────────────────────────────────────────────
         K kill c3   W recover   u undo   S fix   D shut it down   ? help   q quit
    # what has no room is counted, and Enter makes some
    - run: render --panel map racks.yaml kill rack-39
      exit: 0
      stdout: |2
         racks.yaml (simulation)                       Replicas  Map  Shards  Timeline

          NO SPARE   kv has no spare.  rack-39 failed.

         ┏>a stops 1 ━━━━━━━━━━━━━━━━━━━━━━━━━━━┓ ╭ b stops 1 ────────────────────────╮
         ┃ row-1  ·                             ┃ │ c                        kv       │
         ┃ row-2  ·                             ┃ │                                   │
         ┃ row-3  ·                             ┃ │                                   │
         ┃ hall   rack-39 DEAD          kv      ┃ │                                   │
         ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┛ ╰───────────────────────────────────╯
         a has kv                                                 if it fails too: · ok
         ─ Now ────────────────────────────────────────────────────────────────────────
         Service  Quorum         Now       Data
         kv       2 up, needs 2  no spare  safe








         ─ start › kill rack-39 ───────────────────────────────────────────────────────
         K kill a   u undo   Enter go into a   D shut it down   ? help   q quit
    - run: render --panel map --keys "jlll<Enter>" racks.yaml kill rack-39
      exit: 0
      stdout: |2
         racks.yaml (simulation)                       Replicas  Map  Shards  Timeline

          NO SPARE   kv has no spare.  rack-39 failed.

         ╭ b › c stops 1 ─────────────────────────────────────────────────────────────╮
         │ ┏>other ━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┓ │
         │ ┃ stops 1                                                                ┃ │
         │ ┃ kv                                                                     ┃ │
         │ ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┛ │
         ╰────────────────────────────────────────────────────────────────────────────╯
         other has kv                                        beside a name: if it fails
         ─ If other fails too ─────────────────────────────────────────────────────────
         kv would stop.
         Service  Quorum         Then  Data
         kv       1 up, needs 2  down  safe







         ─ start › kill rack-39 ───────────────────────────────────────────────────────
         K kill other   Esc back   u undo   D shut it down   w worst   ? help   q quit
    # replicas on zones are on their frames
    - run: render zones.yaml --keys 25 --size 80x12
      exit: 0
      stdout: |2
         zones.yaml (simulation)                       Replicas  Map  Shards  Timeline
          ALL SERVICES UP
         ┏>az-1 leader ━━━━━━━━━━┓ ╭ az-2 replica ─────────╮ ╭ az-3 replica ──────────╮
         ┃ a1         a2         ┃ │ b1         b2         │ │ c1         c2          │
         ┗━━━━━━━━━━━━━━━━━━━━━━━┛ ╰───────────────────────╯ ╰────────────────────────╯
         ─ If az-1 fails ──────────────────────────────────────────────────────────────
         db would have no spare.
         Service  Quorum         Then      Data
         db       2 up, needs 2  no spare  safe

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

         ┏>prineville · ━━━━━━━━━━━━━━━━━━━┓ ╭ forest-city · ──────────────────╮ ╭ lulea · ─────────────────────────╮
         ┃ prn                             ┃ │ frc                             │ │ lla                              │
         ┃   db-prn   ·    database        ┃ │   db-frc   ·    database        │ │   db-lla   ·    database         │
         ┃   web-prn  ·    web, tools      ┃ │   web-frc  ·    web, tools      │ │   web-lla  ·    web, tools       │
         ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┛ ╰─────────────────────────────────╯ ╰──────────────────────────────────╯
         ╭ edge stops 2 ────────────────────────────────────────────────────────────────────────────────────────────╮
         │ pop-ams  ·                         pop-iad  ·                         pop-sin  ·                         │
         │   ns-a  ·    name-servers            ns-b  ·    name-servers            ns-c  ·    name-servers          │
         ╰──────────────────────────────────────────────────────────────────────────────────────────────────────────╯
         Shared  backbone (network) ↓4  prineville, forest-city, lulea, pop-ams, 2 more
         prineville has database, web, tools                                            if it fails: ↓N stops N  · ok
         ─ If prineville fails ──────────────────────────────────────────────────────────────────────────────────────
         Service         Quorum         Then         Data
         database        2 up, needs 2  pauses 10 s  safe
         └ web           2 of 3 up      pauses 10 s  -
         └ tools         2 of 3 up      pauses 10 s  -
         └ name-servers  3 of 3 up      pauses 10 s  -

         ─ Nothing real is touched. The file has 1 scenario: press o. ───────────────────────────────────────────────
         ←↑↓→ choose   K kill prineville   D shut it down   w worst failures   ? help   q quit
    - run: render --panel domains ../../../topologies/facebook-2021.yaml --size 110x24 --keys G
      exit: 0
      stdout: |2
         Facebook, October 2021 (simulation)                                         Replicas  Map  Shards  Timeline

          ALL SERVICES UP   All requirements are met.

         ╭ prineville · ───────────────────╮ ╭ forest-city · ──────────────────╮ ╭ lulea · ─────────────────────────╮
         │ prn                             │ │ frc                             │ │ lla                              │
         │   db-prn   ·    database        │ │   db-frc   ·    database        │ │   db-lla   ·    database         │
         │   web-prn  ·    web, tools      │ │   web-frc  ·    web, tools      │ │   web-lla  ·    web, tools       │
         ╰─────────────────────────────────╯ ╰─────────────────────────────────╯ ╰──────────────────────────────────╯
         ╭ edge stops 2 ────────────────────────────────────────────────────────────────────────────────────────────╮
         │ pop-ams  ·                         pop-iad  ·                         pop-sin  ·                         │
         │   ns-a  ·    name-servers            ns-b  ·    name-servers            ns-c  ·    name-servers          │
         ╰──────────────────────────────────────────────────────────────────────────────────────────────────────────╯
         Shared >backbone (network) ↓4  prineville, forest-city, lulea, pop-ams, 2 more
         backbone has prineville, forest-city, lulea, pop-ams, 2 more                   if it fails: ↓N stops N  · ok
         ─ If backbone fails ────────────────────────────────────────────────────────────────────────────────────────
         Service           Quorum                Then                    Data
         database          1 reachable, needs 2  down                    safe
         └ web             side 1: 1 of 3 up     waits for database      -
           └ name-servers  side 4: 1 of 3 up     waits for web           -
             └ tools       side 1: 1 of 3 up     waits for name-servers  -
         why:  database lost quorum → web → name-servers → tools
         ─ Nothing real is touched. The file has 1 scenario: press o. ───────────────────────────────────────────────
         ←↑↓→ choose   K kill backbone   w worst failures   ? help   q quit
    - run: render --panel domains ../../../topologies/facebook-2021.yaml --size 110x24 --keys GK
      exit: 0
      stdout: |2
         Facebook, October 2021 (simulation)                                         Replicas  Map  Shards  Timeline

          OUTAGE   All 4 services stop.  backbone (network) failed.

         ╭ prineville · ───────────────────╮┊╭ forest-city · ──────────────────╮┊╭ lulea · ─────────────────────────╮
         │ prn                             │┊│ frc                             │┊│ lla                              │
         │   db-prn   ·    database        │┊│   db-frc   ·    database        │┊│   db-lla   ·    database         │
         │   web-prn  ·    web, tools      │┊│   web-frc  ·    web, tools      │┊│   web-lla  ·    web, tools       │
         ╰─────────────────────────────────╯┊╰─────────────────────────────────╯┊╰──────────────────────────────────╯
         ┈ edge · ┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈┈
         │ pop-ams  ·                        ┊pop-iad  ·                        ┊pop-sin  ·                         │
         │   ns-a  ·    name-servers         ┊  ns-b  ·    name-servers         ┊  ns-c  ·    name-servers          │
         ╰──────────────────────────────────────────────────────────────────────────────────────────────────────────╯
         Shared >backbone (network) DEAD  prineville, forest-city, lulea, pop-ams, 2 more
         backbone has prineville, forest-city, lulea, pop-ams, 2 more                           if it fails too: · ok
         ─ Now ─────────────────────────────────────────────────────────────────────────────── 1 more line: press 3 ─
         Service           Quorum                Now                     Data
         database          1 reachable, needs 2  DOWN                    safe
         └ web             side 1: 1 of 3 up     WAITS FOR database      -
           └ name-servers  side 4: 1 of 3 up     WAITS FOR web           -
             └ tools       side 1: 1 of 3 up     WAITS FOR name-servers  -
         sides:  clients can't write on any of the 6
         ─ start › kill backbone ────────────────────────────────────────────────────────────────────────────────────
         ←↑↓→ choose   K heal backbone   W recover   u undo   w worst failures   ? help   q quit

- name: map-services-of-a-region
  why: The services of a whole region must not read as the end of its forecast or of its state.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2], west: [w1, w2]}
    services:
      carts: {system: dynamodb, replicas: [east, west]}
  steps:
    - run: render --panel map FILE --size 120x36 --keys '/west<Enter>K'
      exit: 0
      text: ['west DEAD \(has carts\)', 'may lose all \(has carts\)']
