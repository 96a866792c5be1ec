- name: suggest-drained
  files:
    cluster.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {az-1: [n1, n2], az-2: [n3], az-3: [n4], az-4: [n5]}
      services:
        kv: {survive: [az], replicas: [n1, n3, n4]}
        wide: {survive: [az], replicas: [n1, n3, n4, n5, n2]}
  steps:
    # a drained domain comes back, so its replicas stay, but requirements are missed until then
    - run: suggest cluster.yaml --after "drain n1"
      exit: 0
      stdout: |
        nothing to move: all requirements are met once n1 is back.

          risk:     'kv' stops if az-2 fails
          assumes:  Raft for kv and wide, since no 'system' is set
    - run: check cluster.yaml --after "drain n1" --quiet --format gcc
      exit: 1
      stdout: |
        cluster.yaml:5:18: error: 'kv' stops if az-2 fails [FL201]
    - run: suggest cluster.yaml --after "drain n1" --service wide
      exit: 0
      stdout: |
        nothing to move: all requirements are met.

          assumes:  Raft for kv and wide, since no 'system' is set
    - run: suggest cluster.yaml --after "drain n2"
      exit: 0
      stdout: |
        nothing to move: all requirements are met.

          assumes:  Raft for kv and wide, since no 'system' is set
    - run: suggest cluster.yaml --after "drain n3 n4"
      exit: 0
      stdout: |
        nothing to move: all requirements are met once everything that is shut down is back.

          risk:     'kv' accepts no writes already
                    'wide' stops if az-1 fails
          assumes:  Raft for kv and wide, since no 'system' is set
    - run: suggest cluster.yaml --after "drain n3 and kill n1"
      exit: 0
      stdout: |
        partly fixable: moving 1 replica helps, but 1 service needs more.

          Service  Move
          kv       n1 to n2

          assumes:  Raft for kv and wide, since no 'system' is set

          Service  Misses  Why
          wide     -       there is nowhere to move its replicas

          fix:  get a new node in az-1 for wide, to move 1 replica
    # only a move into the drained zone helps
    - run: suggest ../../../topologies/kafka-like.yaml --after "drain us-east-1a"
      exit: 0
      stdout: |
        no move helps: 1 service needs another change.

          Service            Misses           Why
          orders, orders-37  spread: {az: 1}  it has 3 replicas, and can use only 2 AZs

          fix:  wait until everything that is shut down is back
    - run: suggest ../../../topologies/kafka-like.yaml --after "drain us-east-1a" --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../../../topologies/kafka-like.yaml", "moves": [], "groups": [], "impossible": [
          {"service": "orders", "name": "orders-37", "why": "'spread: {az: 1}': it has 3 replicas, and can use only 2 AZs", "instead": ["wait until everything that is shut down is back"], "proven": true}]}
    # waiting is not enough
    - run: suggest cluster.yaml --after "drain n5 and kill az-1 az-2" --service kv
      exit: 0
      stdout: |
        no move helps: 1 service needs another change.

          assumes:  Raft for kv and wide, since no 'system' is set

          Service  Misses       Why
          kv       survive: az  it can use only 1 AZ

          fix:  get 2 more AZs for kv, to move 2 replicas

- name: suggest-freed-machine
  files:
    input.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2]}
      services:
        db: {system: postgres-patroni-strict, spread: {zone: 1}, replicas: [b1, b2]}
        kv: {system: etcd, spread: {zone: 1}, replicas: [a1, a2]}
    one-empty.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2], c: [c1]}
      services:
        kv: {system: etcd, spread: {zone: 1}, replicas: [a1, a2, b1]}
        db: {system: postgres-patroni-strict, spread: {zone: 1}, replicas: [a3, b2]}
    other-order.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2, a3], b: [b1, b2]}
      services:
        kv: {system: etcd, spread: {zone: 1}, replicas: [a1, a2]}
        db: {system: postgres-patroni-strict, spread: {zone: 1}, replicas: [b1, b2]}
    second-first.yaml: |
      faultline: 1
      levels: [az, rack, node]
      topology:
        a: {r1: [k1, k2], r2: [x]}
        b: {r3: [p1, p2, y]}
      services:
        log: {system: kafka, spread: rack, shards: {t-0: [k1, k2], t-1: [k2]}}
        db: {system: primary-standby, spread: rack, replicas: [p1, p2]}
  steps:
    - run: suggest input.yaml
      exit: 0
      stdout: |
        fixable: moving 2 replicas meets all requirements.

          Service  Move      Across
          db       b2 to a3  b to a
          kv       a2 to b2  a to b

          slower:  db  writes take 1.5 ms instead of 1 ms (estimated)
                   kv  writes take 1.5 ms instead of 1 ms (estimated)
    - run: suggest other-order.yaml
      exit: 0
      stdout: |
        fixable: moving 2 replicas meets all requirements.

          Service  Move      Across
          kv       a2 to b2  a to b
          db       b2 to a3  b to a

          slower:  kv  writes take 1.5 ms instead of 1 ms (estimated)
                   db  writes take 1.5 ms instead of 1 ms (estimated)
    # two systems that share no machine need two
    - run: suggest --after "kill a" one-empty.yaml
      exit: 0
      stdout: |
        partly fixable: moving 1 replica helps, but 2 services need more.

          Service  Move      Across  Still misses
          kv       a1 to c1  a to c  spread: {zone: 1}

          slower:  kv  writes take 1.5 ms instead of 1 ms (estimated)

          Service  Misses             Why
          kv       spread: {zone: 1}  it has 3 replicas, and can use only 2 zones
          db       spread: {zone: 1}  other services move to the machines it needs

          fix:  get one more zone for kv, to move 2 replicas
                get a new node in c for db, to move 1 replica
    # the second service needs the empty machine that is nearest for the first one
    - run: suggest second-first.yaml
      exit: 0
      stdout: |
        fixable: moving 2 replicas meets all requirements.

          Service  Shard  Move     Across
          log      t-0    k2 to y  a to b
          db       db     p2 to x  b to a

          slower:  log  the slowest writes take 1.5 ms instead of 100 us (estimated)
    - run: suggest --after "kill a" one-empty.yaml --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "one-empty.yaml", "moves": [
          {"service": "kv", "group": "kv", "from": "/a/a1", "to": "/c/c1"}], "groups": [
          {"service": "kv", "name": "kv", "moves": 1, "fewest": true, "missed": ["spread: {zone: 1}"]}], "impossible": [
          {"service": "kv", "name": "kv", "why": "'spread: {zone: 1}': it has 3 replicas, and can use only 2 zones", "instead": ["get one more zone for kv, to move 2 replicas"], "proven": true},
          {"service": "db", "name": "db", "why": "'spread: {zone: 1}': other services move to the machines it needs", "instead": ["get a new node in c for db, to move 1 replica"], "proven": false}], "write_latency": [
          {"service": "kv", "median_ms": {"old": 1, "new": 1.5}, "worst_ms": {"old": 1, "new": 1.5}}]}

- name: suggest-many-lost
  why: 4 of 16 drives have no new place, and the search for them ends in about a second
  run: suggest ../../../topologies/minio-16-drives.yaml --after "kill rack-1"
  exit: 0
  stdout: |
    partly fixable: moving 5 replicas helps, but 2 services need more.

      Service  Shard  Move                Across
      sets     set-1  minio-1/d1 to minio-2/d3, minio-1/d2 to minio-3/d3  rack-1 to rack-2, rack-1 to rack-3
      sets     set-2  minio-1/d3 to minio-2/d1, minio-1/d4 to minio-3/d1  rack-1 to rack-2, rack-1 to rack-3
      s3       s3     minio-1 to minio-2  rack-1 to rack-2

      Service  Misses             Why
      objects  spread: {node: 4}  it has 16 replicas, and can use only 3 nodes
      archive  survive: 4 drive   in 12 drives, a failure can leave 10 of 16, and it needs 12

      fix:  get one more rack for objects, to move 4 replicas

- name: suggest-near
  files:
    regions.yaml: |
      faultline: 1
      levels: [region, node]
      topology: {eu: [e1, e2], us: [u1, u2], ap: [p1, p2]}
      services:
        kv: {system: etcd, survive: [region], replicas: [e1, e2, u1]}
    shop.yaml: |
      faultline: 1
      levels: [region, az, rack, node]
      topology:
        us-east-1:
          us-east-1a: {a-rack-1: [a1, a2], a-rack-2: [a3, a4]}
          us-east-1b: {b-rack-1: [b1, b2], b-rack-2: [b3, b4]}
          us-east-1c: {c-rack-1: [c1, c2], c-rack-2: [c3, c4]}
        eu-west-1:
          eu-west-1a: {d-rack-1: [d1, d2]}
      shared:
        feed-7: {kind: power, members: [a-rack-1, b-rack-1]}
      services:
        orders:
          system: kafka
          min_insync: 2
          spread: {az: 1}
          survive: {writes: [az, shared], reads: [az, shared]}
          groups:
            orders-0: [a3, b3, c1]
            orders-1: [b4, c2, a4]
            orders-2: [c3, a1, b1]
    standby.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1, a2], b: [b1, b2]}
      services:
        # a voter in place of the standby is enough
        sync:
          system: postgres-patroni-sync
          survive: az
          replicas: [a1, {at: b1, role: nosync}]
        # it also has to be synchronous, or the loss is accepted
        async:
          system: postgres-patroni
          survive: az
          replicas: [a1, {at: b1, role: standby}]
  steps:
    # another rack of the zone also meets the requirements: no write crosses an ocean
    - run: suggest shop.yaml
      exit: 0
      stdout: |
        fixable: moving 1 replica meets all requirements.

          Service  Shard     Move      Across
          orders   orders-2  a1 to a3  a-rack-1 to a-rack-2
    - run: suggest shop.yaml --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "shop.yaml", "moves": [
          {"service": "orders", "group": "orders-2", "from": "/us-east-1/us-east-1a/a-rack-1/a1", "to": "/us-east-1/us-east-1a/a-rack-2/a3"}], "groups": [
          {"service": "orders", "name": "orders-2", "moves": 1, "fewest": true}], "impossible": []}
    # here it must, and the output says what that costs
    - run: suggest regions.yaml
      exit: 0
      stdout: |
        fixable: moving 1 replica meets all requirements.

          Service  Move      Across
          kv       e2 to p1  eu to ap

          slower:  kv  writes take 80 ms instead of 1.5 ms (estimated)
    - run: suggest regions.yaml --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "regions.yaml", "moves": [
          {"service": "kv", "group": "kv", "from": "/eu/e2", "to": "/ap/p1"}], "groups": [
          {"service": "kv", "name": "kv", "moves": 1, "fewest": true}], "impossible": [], "write_latency": [
          {"service": "kv", "median_ms": {"old": 1.5, "new": 80}, "worst_ms": {"old": 1.5, "new": 80}}]}
    # controllers don't move to brokers after a failure
    - run: suggest ../../../topologies/kafka-three-azs.yaml --service controllers --after "kill controller-1"
      exit: 0
      stdout: |
        no move helps: 1 service needs another change.

          Service      Misses           Why
          controllers  spread: {az: 1}  other services have the machines it needs

          fix:  get a new broker in eu-west-1a for controllers, to move 1 replica
    # too few machines are left for all replicas
    - run: suggest regions.yaml --after "kill u1 and kill e1 and kill p1 and kill p2"
      exit: 0
      stdout: |
        partly fixable: moving 1 replica helps, but 1 service needs more.

          Service  Move      Still misses
          kv       u1 to u2  survive: region

          Service  Misses           Why
          kv       survive: region  in 2 regions, a failure can leave 1 of 3, and it needs 2

          fix:  get one more region for kv, to move 2 replicas
    - run: suggest standby.yaml
      exit: 0
      stdout: |
        no move helps: 2 services need another change.

          unknown:  async needs a majority of the servers of its consensus store, which the file lacks

          Service  Misses       Why
          sync     survive: az  it stops without its primary
          async    survive: az  'async' loses recent writes if az a fails

          fix:  set 'role: voter' for sync on b1
                  remains: can't tell whether 'sync' survives 'az'
                to accept the risk, set 'may_lose: 30s' for sync
                  remains: 'sync' stops if az a fails
                set 'synchronous_mode: true' for async
                  how: patronictl edit-config --set synchronous_mode=true
                  cost: commits wait for a standby
                  remains: can't tell whether 'async' survives 'az'
                to accept the risk, set 'may_lose: 30s' for async
                  remains: can't tell whether 'async' survives 'az'

- name: suggest-needs
  files:
    apart.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1, a2], b: [b1], c: [c1], d: [d1]}
      services:
        db: {system: etcd, replicas: [a1, a2, b1]}
        web: {system: load-balancer, survive: [az], needs: {db: {mode: pass, in: az}}, replicas: [a1, d1]}
    impossible.yaml: |
      faultline: 1
      levels: [az, rack, node]
      topology:
        a: {a1: [n1, n2], a2: [n3, n7]}
        b: {b1: [n4, n5], b2: [n6]}
      services:
        db: {survive: [rack], replicas: [n1, n2, n4]}
        web: {system: load-balancer, needs: [db], survive: [az], replicas: [n7, n5]}
    local.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: etcd, replicas: [a1, a2, b1]}
        web: {system: load-balancer, survive: [az], needs: {db: {mode: pass, in: az}}, replicas: [a1, b1]}
    own.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: etcd, replicas: [a1, b1, c1]}
        web: {system: load-balancer, survive: [az], needs: {db: {mode: pass, in: az}}, replicas: [a1, a2]}
    two.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        db: {system: etcd, replicas: [a1, a2, b1]}
        locks: {system: etcd, replicas: [b1, b2, c1]}
        web: {system: load-balancer, survive: [az], needs: [db, locks], replicas: [a1, b1]}
  steps:
    # a dependency with `in` fails as a whole
    - run: suggest local.yaml
      exit: 0
      stdout: |
        fixable: moving 1 replica meets all requirements.

          Service  Move      Across
          db       a2 to c1  a to c

          why:     web needs db for 'survive: az'
          slower:  db  writes take 1.5 ms instead of 1 ms (estimated)
    - run: check local.yaml --quiet --select FL201
      exit: 1
      stdout: |
        local.yaml:6:42: error[FL201] 'web' stops if az a fails
          |
        6 |   web: {system: load-balancer, survive: [az], needs: {db: {mode: pass, in: az}}, replicas: [a1, b1]}
          |                                          ^~
          = why: it needs db
                 db has 1 of 3 replicas left, and needs 2 to write
          = fix: move db from a2 to c1
          = how: etcdctl member remove, then etcdctl member add
    # the dependency is fine, and the service itself has to move
    - run: suggest own.yaml
      exit: 0
      stdout: |
        fixable: moving 1 replica meets all requirements.

          Service  Move      Across
          web      a1 to b2  a to b
    - run: check own.yaml --quiet --select FL201
      exit: 1
      stdout: |
        own.yaml:6:42: error[FL201] 'web' stops if az a fails
          |
        6 |   web: {system: load-balancer, survive: [az], needs: {db: {mode: pass, in: az}}, replicas: [a1, a2]}
          |                                          ^~
          = why: it has all its instances there
          = fix: move web from a1 to b2
    # after the move, zone d still has no replica of the dependency
    - run: suggest apart.yaml
      exit: 0
      stdout: |
        partly fixable: moving 1 replica helps, but 1 service needs more.

          Service  Move      Across
          db       a2 to c1  a to c

          why:     web needs db for 'survive: az'
          slower:  db  writes take 1.5 ms instead of 1 ms (estimated)

          Service  Misses       Why
          web      survive: az  it has 0 of 2 instances left, and needs 1 to write

          fix:  add an instance of web on b1
    - run: suggest apart.yaml --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "apart.yaml", "moves": [
          {"service": "db", "group": "db", "from": "/a/a2", "to": "/c/c1"}], "groups": [
          {"service": "db", "name": "db", "moves": 1, "fewest": true}], "impossible": [
          {"service": "web", "name": "web", "why": "'survive: az': it has 0 of 2 instances left, and needs 1 to write", "instead": ["add an instance of web on b1"], "proven": false}], "advice": [
          {"kind": "change", "edits": [
            {"do": "add", "service": "web", "shard": "web", "to": "/b/b1"}]}], "write_latency": [
          {"service": "db", "median_ms": {"old": 1, "new": 1.5}, "worst_ms": {"old": 1, "new": 1.5}}]}
    # each of two dependencies breaks the requirement
    - run: suggest two.yaml
      exit: 0
      stdout: |
        fixable: moving 2 replicas meets all requirements.

          Service  Move      Across
          db       a2 to c2  a to c
          locks    b2 to a2  b to a

          why:     web needs db for 'survive: az'
                   web needs locks for 'survive: az'
          slower:  db     writes take 1.5 ms instead of 1 ms (estimated)
                   locks  writes take 1.5 ms instead of 1 ms (estimated)
    # the inherited requirement is impossible, but moves meet that of the dependency itself
    - run: suggest impossible.yaml
      exit: 0
      stdout: |
        partly fixable: moving 1 replica helps, but 1 service needs more.

          Service  Move      Across    Still misses
          db       n2 to n3  a1 to a2  survive: az

          why:      web needs db for 'survive: az'
          slower:   db  writes take 1 ms instead of 100 us (estimated)
          assumes:  Raft for db, since no 'system' is set

          Service  Misses       Why
          db       survive: az  in 2 AZs, a failure can leave 1 of 3, and it needs 2
          web      survive: az  it needs db

          fix:  get a third AZ for db, to move 1 replica

- name: suggest-outside
  why: git refuses paths with ".."
  fixture: suggest-outside
  steps:
    - run: suggest ../suggest-outside/sites/shop.yaml --format patch
      exit: 0
      stdout: |
        --- a/sites/shop.yaml
        +++ b/sites/shop.yaml
        @@ -2,4 +2,4 @@
         levels: [az, node]
         topology: {a: [n1, n2], b: [n3], c: [n4]}
         services:
        -  kv: {survive: [az], replicas: [n1, n2, n3]}
        +  kv: {survive: [az], replicas: [n1, n4, n3]}
      stderr: |
        faultline: kv: writes take 1.5 ms instead of 1 ms (estimated)
    - run: suggest ../suggest-files/cluster.yaml --format patch
      exit: 0
      stdout: |
        --- a/cluster.yaml
        +++ b/cluster.yaml
        @@ -8,7 +8,7 @@
           c: [b4]
         
         x-sets:
        -  - &both [b1, b2, b3]
        +  - &both [b1, b4, b3]
         
         services:
           orders:
        @@ -18,10 +18,10 @@
             groups:
               orders-0:          # the first leads
                 - b1
        -        - "b2"           # beside it
        +        - "b4"           # beside it
                 - /b/b3
               orders-1: [b1, b3, b4]
        -      orders-(2..4): [b1, b2, b3]
        +      orders-(2..4): [b1, b4, b3]
               orders-5: *both
           placed:
             spread: {az: 1}
        --- a/groups/topics.yaml
        +++ b/groups/topics.yaml
        @@ -4,4 +4,4 @@
             system: kafka
             spread: {az: 1}
             groups:
        -      events-0: [b2, b1, b4] # in a file of its own
        +      events-0: [b2, b3, b4] # in a file of its own
      stderr: |
        faultline: placed: writes take 1.5 ms instead of 1 ms (estimated)
        faultline: found: writes take 1.5 ms instead of 1 ms (estimated)
        faultline: 1 shard skipped, 'placed-0': placed by 'generate'; list the shards explicitly, or change the parameters of 'generate'
        faultline: 1 shard skipped, 'found-0': imported from an export; move the replicas in the cluster and export again
        faultline: the patch changes files outside this directory; apply it with: git -C ../suggest-files apply

- name: suggest-partition
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {r1: [b1], r2: [b2], r3: [b3], r4: [b4], r5: [b5]}
      shared: {net: {effect: apart, members: [r3, r4]}}
      services:
        k: {system: kafka, survive: [rack], shards: {t-0: [b1, b2, b3]}}
    sides.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1, a2, a3, a4], b: [b1, b2, b3, b4]}
      services:
        kv:
          system: etcd
          shards: {kv-0: [b1, b2, a1], kv-1: [a1, a2, b1], kv-2: [b2, b3, a1], kv-3: [a2, a3, b1]}
  steps:
    # no replica moves to a machine that is cut off
    - run: suggest input.yaml --after 'kill b1 net'
      exit: 0
      stdout: |
        fixable: moving 1 replica meets all requirements once everything that is cut off is back.

          Service  Move      Across
          k        b1 to b5  r1 to r5
    - run: suggest input.yaml --after 'kill b1 and isolate b4'
      exit: 0
      stdout: |
        fixable: moving 1 replica meets all requirements.

          Service  Move      Across
          k        b1 to b5  r1 to r5
    - run: suggest input.yaml --after 'kill b1 and cut r2 r4'
      exit: 0
      stdout: |
        fixable: moving 1 replica meets all requirements.

          Service  Move      Across
          k        b1 to b5  r1 to r5
    - run: suggest input.yaml --after 'kill b1 and isolate b4 and isolate b5'
      exit: 0
      stdout: |
        no move helps: 1 service needs another change.

          Service  Misses  Why
          k        -       there is nowhere to move its replicas

          fix:  wait until everything that is cut off or shut down is back
    # each shard stays on the side with its data
    - run: suggest sides.yaml --after 'kill a1 b1 and isolate a'
      exit: 0
      stdout: |
        fixable: moving 6 replicas meets all requirements.

          Service  Shard  Move                Across
          kv       kv-0   b1 to b4, a1 to b3  b1 to b4, a to b
          kv       kv-1   a1 to a4, b1 to a3  a1 to a4, b to a
          kv       kv-2   a1 to b4            a to b
          kv       kv-3   b1 to a4            b to a

- name: suggest-what-remains
  why: requirements that are still missed after the moves
  files:
    factor.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [n1, n2, n7], b: [n3,n4], c: [n5,n6]}
      services:
        db: {system: etcd, replication_factor: 2, survive: [az], replicas: [n1, n2, n5]}
        c: {system: cockroachdb, replication_factor: 3, spread: {node: 1}, survive: [az], replicas: [n1, n2, n3,n4,n5]}
    rto.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [n1, n2, n7], b: [n3,n4], c: [n5,n6]}
      services:
        db: {system: etcd, survive: [az], rto: 1ms, replicas: [n1, n2, n5]}
  steps:
    - run: suggest rto.yaml
      exit: 0
      stdout: |
        partly fixable: moving 1 replica helps, but 1 service needs more.

          Service  Move      Across
          db       n2 to n3  a to b

          slower:  db  writes take 1.5 ms instead of 1 ms (estimated)

          Service  Misses  Why
          db       rto     'db' pauses 2 s if az a fails

          fix:  to accept the risk, set 'rto: 2s' for db
    - run: suggest factor.yaml
      exit: 0
      stdout: |
        partly fixable: moving 1 replica helps, but 1 service needs more.

          Service  Move      Across
          db       n2 to n3  a to b

          slower:  db  writes take 1.5 ms instead of 1 ms (estimated)

          Service  Misses       Why
          c        survive: az  it has 1 of 3 copies of some data left, and needs 2 to write

          fix:  set 'num_replicas: 5' in place of 'replication_factor' for c
                  how: ALTER RANGE default CONFIGURE ZONE USING num_replicas = 5
                  cost: disk space for five copies
      stderr: |
        faultline: 'c' is left out: with 'replication_factor', its system chooses the machines of each shard

- name: suggest-counts-replicas
  why: A file with plain replicas has neither votes nor shards.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {survive: [2 rack], replicas: [n1, n3, n4]}
      a: {survive: [rack], replicas: [n1, n2, n3]}
      b: {survive: [rack], replicas: [n1, n2, n3]}
  run: suggest FILE
  exit: 0
  text: [needs 2 of its 3 replicas, moving 2 replicas]
  not_text: [vote, shard]

- name: suggest-moves-and-a-broken-dependency
  why: Moves help the shards, but dc1 still has 2 of 3 masters.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [a(1..4)], dc2: [b(1..4)], site3: [c1]}
    services:
      redis: {system: redis-cluster, survive: {writes: [dc], reads: [dc]}, rpo: 1s, shards: {r0: [a1, b1], r1: [a2, a3], r2: [b3, b2]}}
  run: suggest FILE
  text:
    - helps, but 1 service needs more
    - 'redis +r\d +\w+ to '
    - 'redis +survive: dc +it loses the quorum of its masters\s+fix: +move r\d of redis from a\d to c1'
  not_text: [no move helps, '\(masters\)']

- name: suggest-many-swaps
  why: Zone a has 20 of 30 votes, and may have 14. No machine is free, so six masters swap with replicas.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: ['n(1..20)'], b: ['n(21..40)'], c: ['n(41..60)']}
    services:
      masters: {system: redis-cluster-masters, survive: [az], replicas: ['n(1..30)', {at: 'n(31..60)', role: standby}]}
  run: suggest FILE
  exit: 0
  text: [moving 12 replicas meets all requirements]

- name: suggest-stays-in-the-region
  why: >-
    A voter that moves to another region makes every write wait for it; another rack of the same region also meets the
    goals. suggest must take the near one.
  yaml: |
    faultline: 1
    levels: [region, az, rack, node]
    topology:
      us-east-1:
        us-east-1a: {a-rack-1: [a1, a2], a-rack-2: [a3, a4]}
        us-east-1b: {b-rack-1: [b1, b2], b-rack-2: [b3, b4]}
        us-east-1c: {c-rack-1: [c1, c2], c-rack-2: [c3, c4]}
      eu-west-1:
        eu-west-1a: {d-rack-1: [d1, d2]}
    shared:
      feed-7: {kind: power, members: [a-rack-1, b-rack-1]}
    services:
      orders:
        system: kafka
        min_insync: 2
        spread: {az: 1}
        survive: {writes: [az, shared], reads: [az, shared]}
        groups:
          orders-0: [a3, b3, c1]
          orders-1: [b4, c2, a4]
          orders-2: [c3, a1, b1]
  run: suggest FILE --format json
  exit: 0
  text: ['"to": "/us-east-1/']
  not_text: ['(?i)"to": "/eu-west-1/']

- name: suggest-leaves-a-region-that-must-be-survived
  why: Where the region itself must be survived, far away is right.
  yaml: |
    faultline: 1
    levels: [region, node]
    topology: {eu: [e1, e2], us: [u1, u2], ap: [p1, p2]}
    services:
      kv: {system: etcd, survive: [region], replicas: [e1, e2, u1]}
  run: suggest FILE --format json
  exit: 0
  text: ['"to": "/ap/']

- name: suggest-sees-what-check-sees
  why: >-
    'check' reports FL204 for the same file: the dependency loses its majority with zone a, and two votes can move
    (valkey-io/valkey issue 1937: most primaries in one zone).
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [p1, p2], b: [p3, r1], c: [r2, r3]}
    services:
      masters: {replicas: [p1, p2, p3]}
      db: {write: 1, read: 1, ack: leader, lag: 1s, needs: {masters: freeze}, survive: {writes: [az]}, replicas: [p1, {at: r1, role: standby}]}
  run: suggest FILE
  not_text: ['(?i)all requirements are met']
