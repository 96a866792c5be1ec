- name: many-copies
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: ['n(1..40)']
      services:
        wide: {system: cassandra, replication_factor: 32, replicas: ['n(1..40)']}
        led: {system: kafka, replication_factor: 24, replicas: ['n(1..40)']}
  run: whatif --verbose input.yaml kill n1
  exit: 0
  stdout: |
    degraded: if n1 fails, both services keep running.

      Service  Quorum               Now       Data  RPO  RTO
      wide     31 up, needs 17      degraded  safe  0    2 s
      led      23 in sync, needs 1  degraded  safe  0    9 s

      why:      wide and led  39 of 40 machines are up
      pauses:   wide  2 s
                      detect 2 s
                led   9 s
                      detect 9 s
      assumes:  led keeps a majority of controllers
                add them with the system kraft, and needs: {controllers: freeze}

- name: own-raft
  why: The file's own 'raft' has other rules, so no answer rests on a majority.
  files:
    input.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [n1], b: [n2], c: [n3]}
      systems:
        raft: {like: raft, write: all, read: any}
      services:
        shop: {replicas: [n1, n2, n3]}
  steps:
    - run: whatif --verbose input.yaml kill n1
      exit: 0
      stdout: |
        outage: if n1 fails, shop stops.

          Service  Quorum         Now        Data  RPO  RTO
          shop     2 up, needs 3  READ-ONLY  safe  0    unbounded

          why:      only 2 of the 3 replicas needed to write are available
                    reads continue
          way out:  bring back n1
                    or promote n2
          more:     'faultline revive' has the recovery plan and its precautions
    - run: check input.yaml
      exit: 0
      stdout: |
        input.yaml: no requirements are set. Single points of failure:
          node n1 stops shop
          node n2 stops shop
          node n3 stops shop
          = fix: add 'survive: [az]' to each service that must outlive the failure of one az

          If one fails  node       az
          shop          READ-ONLY  READ-ONLY

        passed: no requirements are set

- name: rare-causes
  why: "rare reasons: what was replaced or given up, what has no other cause, and what can't be repaired"
  files:
    arbiter.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [n1, n2], b: [n3, n4], c: [n5]}
      services:
        m: {system: mongodb, replicas: [n1, {at: n3, role: arbiter}, n4]}
    bookies.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [n1], b: [n2]}
      services:
        entries: {write: any, read: all, rebuild: 0, leader: none, replicas: [n1, n2]}
        brokers: {needs: {entries: down}, write: any, read: any, leader: none, rebuild: 0, replicas: [n2]}
    ceph.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, c1, c2, c3]
      services:
        mon: {system: raft, replicas: [c1, c2, c3]}
        db: {system: ceph, needs: {mon: freeze}, replicas: [n1, n2, n3]}
    cosmos.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services:
        db: {system: azure-cosmos-db, failover: manual, replicas: [n1, {at: n2, role: standby}]}
    kafka.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [n1, n2, n6], b: [n3], c: [n4]}
      services:
        db: {system: kafka, min_insync: 2, spread: [az], survive: {writes: [az], reads: [az], data: [az]}, replicas: [n1, n3, n4]}
    mongodb.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services:
        db: {system: mongodb, replicas: [n1, n2, n3]}
    postgres.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services: {db: {system: postgres-sync, replicas: [n1, n2, n3]}}
    redis.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services: {db: {system: redis-sentinel, replicas: [n1, n2, {at: n3, role: backup}]}}
  steps:
    - run: whatif --verbose mongodb.yaml kill n1 n3 then replace n1 n3
      exit: 0
      stdout: |
        outage: if n1 and n3 fail, db stops.

          Service  Quorum         Now   Data           RPO   RTO
          db       1 up, needs 2  DOWN  may lose 10 s  10 s  unbounded

          why:      only 1 of the 2 replicas needed to read or write is available
                    recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
          way out:  bring back n1 (loses up to 10 s)
                    or bring back n3
                    or force a quorum on n2 (loses recent writes)

        data loss: after 'replace n1 n3', db loses writes.

          Service  Quorum         Now      Data       RPO   RTO
          db       3 up, needs 2  running  LOST 10 s  10 s  10 s

          why:     all 3 replicas are up
                   recent writes may be lost: replicas that acknowledged them were replaced
                   the service has resumed, so the missing writes are permanently lost
                   2 replaced members voted without data
          pauses:  10 s
                   elect 10 s
    - run: whatif --verbose ceph.yaml kill c1 c2 then kill n3 then replace n3
      exit: 0
      stdout: |
        outage: if c1 and c2 fail, mon stops.

          Service  Quorum              Now      Data             RPO        RTO
          mon      1 up, needs 2       DOWN     may lose writes  unbounded  unbounded
          db       3 in sync, needs 2  running  safe             0          0

          why:      mon  only 1 of the 2 replicas needed to read or write is available
                         recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
          way out:  mon  bring back c1 or c2
                         or force a quorum on c3, if possible (loses recent writes)

        outage: if n3 fails, both services stop.

          Service  Quorum              Now            Data             RPO        RTO
          mon      1 up, needs 2       DOWN           may lose writes  unbounded  unbounded
          └ db     2 in sync, needs 2  WAITS FOR mon  safe             0          unbounded

          why:      mon  only 1 of the 2 replicas needed to read or write is available
                         recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
                    db   a dependency is blocking reads
                         it lost its leader or an in-sync replica and can't replace it while its dependency mon is not accepting writes
          way out:  mon  bring back c1 or c2
                         or force a quorum on c3, if possible (loses recent writes)

        outage: after 'replace n3', both services stop.

          Service  Quorum              Now            Data             RPO        RTO
          mon      1 up, needs 2       DOWN           may lose writes  unbounded  unbounded
          └ db     2 in sync, needs 2  WAITS FOR mon  safe             0          unbounded

          why:      mon  only 1 of the 2 replicas needed to read or write is available
                         recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
                    db   1 replica is new and empty while its dependency mon is not accepting writes
                         1 replica can't start until its dependency mon is accepting writes
          way out:  mon  bring back c1 or c2
                         or force a quorum on c3, if possible (loses recent writes)
                    db   bring back c1 or c2
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif --verbose cosmos.yaml kill n1
      exit: 0
      stdout: |
        outage: if n1 fails, db stops.

          Service  Quorum        Now   Data             RPO     RTO
          db       primary down  DOWN  may lose 15 min  15 min  45 min

          why:      the primary is unavailable
                    the only remaining copy was lagging by up to 15 min
                    waiting for an operator
          way out:  bring back n1
                    or promote n2 (loses up to 15 min, about 45 min)
          more:     'faultline revive' has the recovery plan and its precautions
    - run: suggest arbiter.yaml --after 'kill b and drain n5'
      exit: 0
      stdout: |
        partly fixable: moving 1 replica helps, but 1 service needs more.

          Service  Move      Across
          m        n4 to n2  b to a

          Service  Misses  Why
          m        -       there is nowhere to move its replicas

          fix:  wait until everything that is shut down is back
    - run: suggest kafka.yaml --after 'kill b c'
      exit: 0
      stdout: |
        partly fixable: moving 2 replicas helps, but 1 service needs more.

          Service  Move                Across          Still misses
          db       n3 to n2, n4 to n6  b to a, c to a  spread: {az: 1}, survive: az

          Service  Misses           Why
          db       spread: {az: 1}  it has 3 replicas, and can use only 1 AZ

          fix:  get 2 more AZs for db, to move 2 replicas
    - run: whatif --verbose bookies.yaml drain n1
      exit: 0
      stdout: |
        outage: if n1 is drained, both services stop.

          Service    Quorum                 Now                Data  RPO  RTO
          entries    1 up, needs 2 to read  NO READS           -     0    0
          └ brokers  1 of 1 up              WAITS FOR entries  -     0    unbounded

          why:      entries  only 1 of the 2 instances needed to read is available
                             writes continue
                    brokers  its dependency entries is not readable
          way out:  entries  bring back n1
    - run: whatif --verbose postgres.yaml kill n1 n2 then accept db
      exit: 0
      stdout: |
        outage: if n1 and n2 fail, db stops.

          Service  Quorum         Now        Data          RPO  RTO
          db       1 up, needs 2  READ-ONLY  may lose 1 s  1 s  unbounded

          why:      only 1 of the 2 replicas needed to write is available
                    it lost its leader, and only an operator can replace it
                    reads continue
                    recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
          way out:  bring back n1
                    or promote n3 (loses up to 1 s, about 30 min)
                    then lower its quorum (new writes have fewer copies)

        outage: after 'accept db', db stops and loses writes.

          Service  Quorum         Now        Data      RPO  RTO
          db       1 up, needs 2  READ-ONLY  LOST 1 s  1 s  unbounded

          why:      only 1 of the 2 replicas needed to write is available
                    reads continue
                    recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
                    the missing writes are permanently lost
                    an operator forced recovery from the remaining replicas
          way out:  bring back n1 or n2
                    or lower its quorum (new writes have fewer copies, about 30 min)
    - run: whatif --verbose redis.yaml kill n1 n2 then replace n1 n2 and accept db
      exit: 0
      stdout: |
        outage: if n1 and n2 fail, db stops.

          Service  Quorum        Now   Data             RPO        RTO
          db       primary down  DOWN  may lose writes  unbounded  unbounded

          why:      the primary is unavailable
                    only a backup remains, of unknown age
                    waiting for a restore from backup
          way out:  bring back n1 or n2 (loses up to 1 h)
                    or restore the backup on n3 (loses writes since the backup)

        data loss: after 'replace n1 n2 and accept db', db loses writes.

          Service  Quorum       Now      Data         RPO        RTO
          db       primary + 1  running  LOST WRITES  unbounded  0

          why:  all 3 replicas are up
                an operator started it without data, and only a backup remains, of unknown age
                the service has resumed, so the missing writes are permanently lost
    - run: whatif --verbose redis.yaml kill n1 n2 n3 then replace n1 n2 n3 and accept db
      exit: 0
      stdout: |
        outage: if n1, n2 and n3 fail, db stops.

          Service  Quorum        Now   Data     RPO        RTO
          db       primary down  DOWN  OFFLINE  unbounded  unbounded

          why:      the primary is unavailable
                    no copy of the data is up, and there is no backup
          way out:  bring back n1 or n2 (loses up to 1 h)

        data loss: after these 4 actions, db loses data.

          Service  Quorum       Now      Data  RPO        RTO
          db       primary + 1  running  LOST  unbounded  0

          why:  all 3 replicas are up
                all copies were lost, and an operator started the service without data
                the service has resumed, so the missing writes are permanently lost

- name: region-with-two-zones
  files:
    input.yaml: |
      faultline: 1
      topology:
        us-east-1: {us-east-1a: [n1], us-east-1b: [n2]}
        eu-west-1: {eu-west-1a: [m1]}
      services:
        s: {system: s3, replicas: [us-east-1]}
        r: {system: regional-service, replicas: [us-east-1a, us-east-1b]}
        app: {system: load-balancer, replicas: [eu-west-1a], needs: [r]}
  steps:
    - run: whatif --verbose input.yaml kill us-east-1a
      exit: 0
      stdout: |
        at risk: if us-east-1a fails, 2 of 3 services have no spare.

          Service  Quorum          Now       Data  RPO  RTO
          s        2 AZs, needs 2  no spare  safe  0    0
          r        1 up, needs 1   no spare  safe  0    0
          app      1 of 1 up       running   -     0    0

          why:  s  its only replica is up
                r  1 of 2 replicas is up
                   losing one more can cause an outage
    - run: whatif --verbose input.yaml isolate us-east-1a
      exit: 0
      stdout: |
        at risk: if us-east-1a is isolated, 2 of 3 services have no spare.

          Service  Quorum                 Now       Data  RPO  RTO
          s        2 AZs, needs 2         no spare  safe  0    0
          r        side 2: 1 up, needs 1  no spare  safe  0    0
          app      1 of 1 up              running   -     0    0

          sides:    1: us-east-1a                clients can't write
                    2: us-east-1b and eu-west-1  clients can write
          why:      s  its only replica is up
                    r  1 of 2 replicas is up, 1 is unreachable
                       losing one more can cause an outage
                       this assumes that the larger side of the partition keeps the service
          assumes:  the larger side keeps r, because the file doesn't say what decides a failover
    - run: whatif --verbose input.yaml isolate us-east-1b
      exit: 0
      stdout: |
        at risk: if us-east-1b is isolated, 2 of 3 services have no spare.

          Service  Quorum                 Now       Data  RPO  RTO
          s        2 AZs, needs 2         no spare  safe  0    0
          r        side 1: 1 up, needs 1  no spare  safe  0    0
          app      1 of 1 up              running   -     0    0

          sides:    1: us-east-1a and eu-west-1  clients can write
                    2: us-east-1b                clients can't write
          why:      s  its only replica is up
                    r  1 of 2 replicas is up, 1 is unreachable
                       losing one more can cause an outage
                       this assumes that the larger side of the partition keeps the service
          assumes:  the larger side keeps r, because the file doesn't say what decides a failover

- name: repair-unknown-size
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4, n5]
      domains: {node: {capacity: 2TB}}
      services:
        big: {system: ceph, size: 800GB, repair: {speed: 100MB/s}, replicas: [n1, n2, n3]}
        other: {system: ceph, repair: {speed: 100MB/s}, replicas: [n1, n2, n3]}
    used.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4, n5]
      domains: {node: {capacity: 2TB, used: 1TB}}
      services:
        big: {system: ceph, size: 800GB, repair: {speed: 100MB/s}, replicas: [n1, n2, n3]}
        other: {system: ceph, repair: {speed: 100MB/s}, replicas: [n1, n2, n3]}
  steps:
    - run: whatif --verbose input.yaml kill n1 then repair
      exit: 0
      stdout: |
        pause: if n1 fails, both services pause.

          Service  Quorum              Now       Data  RPO  RTO
          big      2 in sync, needs 2  no spare  safe  0    32 s
          other    2 in sync, needs 2  no spare  safe  0    32 s

          why:      big and other  2 of 3 replicas are up
                                   losing one more can cause an outage
          pauses:   big and other  32 s
                                   detect 30 s + elect 2 s
          leaders:  2 move to n2
                    n2 leads 2 shards instead of 0

        recovered: after 'repair', both services keep running.

          Service  Quorum              Now      Data  RPO  RTO
          big      3 in sync, needs 2  running  safe  0    0
          other    3 in sync, needs 2  running  safe  0    0

          repairs:  1 new replica of big on n4
                    begins after 10 min, done after 2 h 20 min at the earliest
                    1 new replica of other on n5
                    begins after 10 min
                    the fullest node is n2: 40% before, 40% now
                    ceph fills no node above 90%
                    one OSD at 95% stops the writes of all pools
          assumes:  big keeps a majority of monitors
                    add them with the system raft, and needs: {monitors: freeze}
    - run: whatif --verbose used.yaml kill n1 then repair
      exit: 0
      stdout: |
        pause: if n1 fails, both services pause.

          Service  Quorum              Now       Data  RPO  RTO
          big      2 in sync, needs 2  no spare  safe  0    32 s
          other    2 in sync, needs 2  no spare  safe  0    32 s

          why:      big and other  2 of 3 replicas are up
                                   losing one more can cause an outage
          pauses:   big and other  32 s
                                   detect 30 s + elect 2 s
          leaders:  2 move to n2
                    n2 leads 2 shards instead of 0

        recovered: after 'repair', both services keep running.

          Service  Quorum              Now      Data  RPO  RTO
          big      3 in sync, needs 2  running  safe  0    0
          other    3 in sync, needs 2  running  safe  0    0

          repairs:  1 new replica of big on n4
                    begins after 10 min, done after 2 h 20 min at the earliest
                    1 new replica of other on n5
                    begins after 10 min, done after 43 min at the earliest
                    the fullest node is n4: 50% before, 90% now
                    ceph fills no node above 90%
                    one OSD at 95% stops the writes of all pools
          assumes:  big keeps a majority of monitors
                    add them with the system raft, and needs: {monitors: freeze}

- name: rto-everywhere
  why: what waits for a needed service waits as long as that one; a fallback waits, and then fails over
  files:
    input.yaml: |
      faultline: 1
      levels: [dc, node]
      topology: {d1: [a1, a2, a3], d2: [b1, b2, b3]}
      services:
        db: {failover: manual, detect: 10s, operator: 20m, promote: 30s, lag: 1s, reroute: 60s, replicas: [a1, {at: b1, role: standby}]}
        web: {write: any, read: any, ack: any, leader: none, needs: [db], replicas: [a2, b2]}
        store: {write: all, read: any, ack: all, detect: 5s, elect: 3s, fallback: {after: 60s, write: any, read: any, ack: any}, replicas: [a3, b3]}
  steps:
    - run: whatif --verbose input.yaml kill a1 a3
      exit: 0
      stdout: |
        outage: if a1 and a3 fail, 2 of 3 services stop.

          Service  Quorum         Now           Data          RPO  RTO
          db       primary down   DOWN          may lose 1 s  1 s  22 min
          └ web    2 up, needs 1  WAITS FOR db  safe          0    22 min
          store    1 up, needs 1  no spare      safe          0    70 s

          why:      db     the primary is unavailable
                           the only remaining copy was lagging by up to 1 s
                           waiting for an operator
                    web    its dependency db is not readable
                    store  1 of 2 replicas is up
                           losing one more can cause an outage
                           it is running in fallback mode: write 'all' relaxed to 'any'
          way out:  db  bring back a1
                        or promote b1 (loses up to 1 s, about 22 min)
          pauses:   store  about 70 s
                           detect 5 s + fallback delay 60 s + elect 3 s
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif input.yaml kill a1 a3 --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "killed": ["/d1/a1", "/d1/a3"], "drained": [], "cuts": [], "services": [
          {"name": "db", "status": "down", "groups": 1, "writes": {"yes": 0, "partial": 0, "no": 1}, "reads": {"yes": 0, "partial": 0, "stale": 0, "no": 1}, "data": {"safe": 0, "tail": 0, "stale": 1, "backup": 0, "lost": 0}, "rpo_s": 1, "rto_s": 1300},
          {"name": "web", "status": "down", "groups": 1, "writes": {"yes": 0, "partial": 0, "no": 1}, "reads": {"yes": 0, "partial": 0, "stale": 0, "no": 1}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 1300},
          {"name": "store", "status": "at-risk", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 68}], "leaders": {"to": [
           {"domain": "/d2/b3", "shards": 1}], "votes": 0, "machines": [
           {"domain": "/d2/b3", "before": 0, "now": 1}]}, "groups": [
          {"service": "db", "name": "db", "replicas": 2, "live": 1, "leader": "/d1/a1", "status": "down", "writes": "no", "reads": "no", "data": "stale", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 1, "rto_s": 1300, "why": "the primary is unavailable; the only remaining copy was lagging by up to 1 s; waiting for an operator"},
          {"service": "web", "name": "web", "replicas": 2, "live": 2, "status": "down", "writes": "no", "reads": "no", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 1300, "why": "its dependency db is not readable"},
          {"service": "store", "name": "store", "replicas": 2, "live": 1, "leader": "/d2/b3", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": true, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 68, "why": "1 of 2 replicas is up; losing one more can cause an outage; it is running in fallback mode: write 'all' relaxed to 'any'"}], "advice": [
          {"service": "db", "kind": "change", "actions": "heal a1"},
          {"service": "web", "kind": "change", "actions": "heal a1"},
          {"service": "db", "kind": "change", "actions": "accept db", "if": ["the failed members stay off"], "costs": ["loses up to 1 s"]}]}
    - run: sql input.yaml --after "kill a1 a3" "SELECT name, rto FROM grps"
      exit: 0
      stdout: |
        name    rto
        -----  ----
        db     1300
        web    1300
        store    68
    - run: render input.yaml --size 100x12 --panel groups kill a1 a3
      exit: 0
      stdout: |2
         input.yaml (simulation)                                           Replicas  Map  Shards  Timeline
          OUTAGE   2 of 3 services stop.  a1 and a3 failed.
         Shard             Now                       Replicas     Stopped (RTO)     Leader
        >db                 DOWN  may lose 1 s       1 of 2 up    until promoted    none (was a1)
         web                WAITS FOR db             2 of 2 up    while it waits    needs none
         store             no spare                  1 of 2 up    for 70 s          b3, fallback




         ─ start › kill a1 a3 ─────────────────────────────────────────────────────────────────────────────
         ↑↓ choose   R heal a1   A continue without them   f filter   u undo   > sort   ? help   q quit

- name: whatif-chosen-machines
  why: three of six machines have all copies of some data, but not of all
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {r1: [a, b], r2: [c, d], r3: [e, f]}
      services:
        users: {system: cassandra, replication_factor: 3, replicas: [a, b, c, d, e, f]}
  steps:
    - run: whatif --verbose input.yaml kill a c e then replace a c e
      exit: 0
      stdout: |
        outage: if a, c and e fail, users stops.

          Service  Quorum         Now   Data     RPO        RTO
          users    0 up, needs 2  DOWN  OFFLINE  unbounded  unbounded

          why:      for some of the data, none of the 2 replicas needed to read or write is available
                    some of the data has no copy that is up, and there is no backup
          way out:  bring back a, c and e (loses up to 10 s)

        data loss: after 'replace a c e', users stops and loses data.

          Service  Quorum         Now   Data  RPO        RTO
          users    0 up, needs 2  DOWN  LOST  unbounded  unbounded

          why:      for some of the data, none of the 2 replicas needed to read or write is available
                    some of the data has no copy left, and there is no backup
                    3 replicas are empty
          way out:  start it empty (loses all data)
          more:     'faultline revive' has the recovery plan and its precautions
    - run: can input.yaml kill a c e
      exit: 1
      stdout: |
        no: a, c and e can't be killed together. users would stop.

          Service  Quorum         Then  Data
          users    0 up, needs 2  DOWN  OFFLINE

          instead:  a alone can be killed

- name: whatif-data
  why: what is left of the data, and why
  files:
    input.yaml: |
      faultline: 1
      levels: [dc, node]
      topology: {a: [a1, a2, a3, a4, a5], b: [b1]}
      services:
        insync: {write: 2, read: 1, ack: insync, lag: 5s, replicas: [a1, a2, a3]}
        leader: {write: 1, read: 1, ack: leader, lag: 5s, replicas: [a1, a2, a3]}
        coded: {write: 3, read: 2, ack: 3, rebuild: 2, leader: none, replicas: [a1, a2, a3, a4]}
        manual: {failover: manual, lag: 2s, operator: 30m, promote: 1m, replicas: [a1, {at: b1, role: standby}]}
        auto: {lag: 2s, detect: 10s, promote: 1m, replicas: [a1, {at: b1, role: standby}]}
        kept: {every: 24h, restore: 4h, replicas: [a1, a2, a3, {at: b1, role: backup}]}
        alone: {replicas: [a1]}
        stateless: {rebuild: 0, write: 1, read: 1, leader: none, replicas: [a1, a2]}
        serves: {stale: serve, read: all, lag: 1m, replicas: [a1, a2, {at: b1, role: learner}]}
  steps:
    - run: whatif --verbose input.yaml kill a1 a2
      exit: 0
      stdout: |
        outage: if a1 and a2 fail, 7 of 9 services stop, 2 lose writes.

          Service    Quorum              Now          Data             RPO        RTO
          alone      0 up, needs 1       DOWN         OFFLINE          unbounded  unbounded
          manual     primary down        DOWN         may lose 2 s     2 s        30 min
          kept       1 up, needs 2       DOWN         may lose writes  unbounded  unbounded
          stateless  0 of 2 up           DOWN         -                0          unbounded
          serves     0 up, needs 2       STALE READS  may lose 60 s    60 s       unbounded
          insync     1 in sync, needs 2  READ-ONLY    safe             0          unbounded
          coded      2 nodes, needs 3    READ-ONLY    may lose writes  unbounded  unbounded
          leader     1 up, needs 1       no spare     LOST 5 s         5 s        2 s
          auto       primary only        no spare     LOST 2 s         2 s        70 s

          why:      alone      its only replica is unavailable
                               no copy of the data is up, and there is no backup
                    manual     the primary is unavailable
                               the only remaining copy was lagging by up to 2 s
                               waiting for an operator
                    kept       only 1 of the 2 replicas needed to read or write is available
                               recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
                    stateless  no instance is available to read or write
                    serves     none of the 2 voters needed to read or write is available
                               the remaining replicas may serve stale reads
                               the only remaining copy was lagging by up to 60 s
                    insync     only 1 of the 2 in-sync replicas needed to write is available
                               reads continue
                    coded      only 2 of the 3 replicas needed to write are available
                               reads continue
                               recent writes may be lost: 2 of the 4 replicas that acknowledged writes are down
                    leader     1 of 3 replicas is up
                               losing one more can cause an outage
                               recent writes may be lost: the leader has failed, and only it was guaranteed to have them
                               the service has resumed, so the missing writes are permanently lost
                    auto       1 of 2 replicas is up
                               losing one more can cause an outage
                               the only remaining copy was lagging by up to 2 s
                               the service has resumed, so the missing writes are permanently lost
                               a standby was promoted
          way out:  alone      bring back a1
                    manual     bring back a1
                               or promote b1 (loses up to 2 s, about 30 min)
                    kept       bring back a1 or a2
                               or force a quorum on a3, if possible (loses recent writes)
                    stateless  bring back a1 or a2
                               or redeploy it on a5
                    serves     bring back a1 and a2
                               or force a quorum on b1, if possible (loses recent writes)
                    insync     bring back a1 or a2
                               or promote a3
                               then add a replica on a4
                    coded      bring back a1 or a2
          pauses:   leader  2 s
                            detect 1 s + elect 1 s
                    auto    70 s
                            detect 10 s + promote 60 s
          leaders:  1 moves to a3
                    1 moves to b1
                    a3 leads 1 shard instead of 0
          assumes:  Raft for alone, since no 'system' is set
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif --verbose input.yaml kill a1 a2 a3
      exit: 0
      stdout: |
        outage: if a1, a2 and a3 fail, 8 of 9 services stop, auto loses writes.

          Service    Quorum              Now          Data           RPO        RTO
          insync     0 in sync, needs 2  DOWN         OFFLINE        unbounded  unbounded
          leader     0 up, needs 1       DOWN         OFFLINE        unbounded  unbounded
          coded      1 node, needs 3     DOWN         OFFLINE        unbounded  unbounded
          alone      0 up, needs 1       DOWN         OFFLINE        unbounded  unbounded
          manual     primary down        DOWN         may lose 2 s   2 s        30 min
          kept       0 up, needs 2       DOWN         may lose 24 h  24 h       4 h
          stateless  0 of 2 up           DOWN         -              0          unbounded
          serves     0 up, needs 2       STALE READS  may lose 60 s  60 s       unbounded
          auto       primary only        no spare     LOST 2 s       2 s        70 s

          why:      insync     none of the 2 in-sync replicas needed to write is available
                               no in-sync replica is available to read
                               no copy of the data is up, and there is no backup
                    leader     no replica is available to read or write
                               no copy of the data is up, and there is no backup
                    coded      only 1 of the 3 replicas needed to write is available
                               only 1 of the 2 replicas needed to read is available
                               only 1 of the 2 members needed to reconstruct the data is up, and there is no backup
                    alone      its only replica is unavailable
                               no copy of the data is up, and there is no backup
                    manual     the primary is unavailable
                               the only remaining copy was lagging by up to 2 s
                               waiting for an operator
                    kept       none of the 2 replicas needed to read or write is available
                               only a backup remains, up to 24 h old
                               waiting for a restore from backup
                    stateless  no instance is available to read or write
                    serves     none of the 2 voters needed to read or write is available
                               the remaining replicas may serve stale reads
                               the only remaining copy was lagging by up to 60 s
                    auto       1 of 2 replicas is up
                               losing one more can cause an outage
                               the only remaining copy was lagging by up to 2 s
                               the service has resumed, so the missing writes are permanently lost
                               a standby was promoted
          way out:  insync and coded  bring back a1, a2 and a3
                    leader            bring back a1
                                      or bring back a2 or a3 (loses up to 5 s)
                    alone             bring back a1
                    manual            bring back a1
                                      or promote b1 (loses up to 2 s, about 30 min)
                    kept              bring back a1, a2 and a3
                                      or restore the backup on a5 (loses up to 24 h, about 4 h)
                    stateless         bring back a1 or a2
                                      or redeploy it on a4
                    serves            bring back a1, a2 and a3
                                      or force a quorum on b1, if possible (loses recent writes)
          pauses:   auto  70 s
                          detect 10 s + promote 60 s
          assumes:  Raft for alone, since no 'system' is set
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif --verbose input.yaml kill a1 a2 then heal
      exit: 0
      stdout: |
        outage: if a1 and a2 fail, 7 of 9 services stop, 2 lose writes.

          Service    Quorum              Now          Data             RPO        RTO
          alone      0 up, needs 1       DOWN         OFFLINE          unbounded  unbounded
          manual     primary down        DOWN         may lose 2 s     2 s        30 min
          kept       1 up, needs 2       DOWN         may lose writes  unbounded  unbounded
          stateless  0 of 2 up           DOWN         -                0          unbounded
          serves     0 up, needs 2       STALE READS  may lose 60 s    60 s       unbounded
          insync     1 in sync, needs 2  READ-ONLY    safe             0          unbounded
          coded      2 nodes, needs 3    READ-ONLY    may lose writes  unbounded  unbounded
          leader     1 up, needs 1       no spare     LOST 5 s         5 s        2 s
          auto       primary only        no spare     LOST 2 s         2 s        70 s

          why:      alone      its only replica is unavailable
                               no copy of the data is up, and there is no backup
                    manual     the primary is unavailable
                               the only remaining copy was lagging by up to 2 s
                               waiting for an operator
                    kept       only 1 of the 2 replicas needed to read or write is available
                               recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
                    stateless  no instance is available to read or write
                    serves     none of the 2 voters needed to read or write is available
                               the remaining replicas may serve stale reads
                               the only remaining copy was lagging by up to 60 s
                    insync     only 1 of the 2 in-sync replicas needed to write is available
                               reads continue
                    coded      only 2 of the 3 replicas needed to write are available
                               reads continue
                               recent writes may be lost: 2 of the 4 replicas that acknowledged writes are down
                    leader     1 of 3 replicas is up
                               losing one more can cause an outage
                               recent writes may be lost: the leader has failed, and only it was guaranteed to have them
                               the service has resumed, so the missing writes are permanently lost
                    auto       1 of 2 replicas is up
                               losing one more can cause an outage
                               the only remaining copy was lagging by up to 2 s
                               the service has resumed, so the missing writes are permanently lost
                               a standby was promoted
          way out:  alone      bring back a1
                    manual     bring back a1
                               or promote b1 (loses up to 2 s, about 30 min)
                    kept       bring back a1 or a2
                               or force a quorum on a3, if possible (loses recent writes)
                    stateless  bring back a1 or a2
                               or redeploy it on a5
                    serves     bring back a1 and a2
                               or force a quorum on b1, if possible (loses recent writes)
                    insync     bring back a1 or a2
                               or promote a3
                               then add a replica on a4
                    coded      bring back a1 or a2
          pauses:   leader  2 s
                            detect 1 s + elect 1 s
                    auto    70 s
                            detect 10 s + promote 60 s
          leaders:  1 moves to a3
                    1 moves to b1
                    a3 leads 1 shard instead of 0

        data loss: after 'heal', 2 of 9 services lose writes.

          Service    Quorum              Now      Data      RPO  RTO
          leader     3 up, needs 1       running  LOST 5 s  5 s  0
          auto       primary + 1         running  LOST 2 s  2 s  0
          insync     3 in sync, needs 2  running  safe      0    0
          coded      4 nodes, needs 3    running  safe      0    0
          manual     primary + 1         running  safe      0    1 s
          kept       3 up, needs 2       running  safe      0    1 s
          alone      1 up, needs 1       running  safe      0    1 s
          stateless  2 of 2 up           running  -         0    0
          serves     2 up, needs 2       running  safe      0    1 s

          why:      leader  all 3 replicas are up
                            the service resumed without its most recent writes
                            they are permanently lost
                    auto    both replicas are up
                            the service resumed from stale copies
                            writes they had not received are permanently lost
          pauses:   manual, kept, alone and serves  1 s
                                                    elect 1 s
          assumes:  Raft for alone, since no 'system' is set
    - run: whatif --verbose input.yaml kill a1 a2 a3 a4
      exit: 0
      stdout: |
        outage: if a1, a2, a3 and a4 fail, 8 of 9 services stop, auto loses writes.

          Service    Quorum              Now          Data           RPO        RTO
          insync     0 in sync, needs 2  DOWN         OFFLINE        unbounded  unbounded
          leader     0 up, needs 1       DOWN         OFFLINE        unbounded  unbounded
          coded      0 nodes, needs 3    DOWN         OFFLINE        unbounded  unbounded
          alone      0 up, needs 1       DOWN         OFFLINE        unbounded  unbounded
          manual     primary down        DOWN         may lose 2 s   2 s        30 min
          kept       0 up, needs 2       DOWN         may lose 24 h  24 h       4 h
          stateless  0 of 2 up           DOWN         -              0          unbounded
          serves     0 up, needs 2       STALE READS  may lose 60 s  60 s       unbounded
          auto       primary only        no spare     LOST 2 s       2 s        70 s

          why:      insync     none of the 2 in-sync replicas needed to write is available
                               no in-sync replica is available to read
                               no copy of the data is up, and there is no backup
                    leader     no replica is available to read or write
                               no copy of the data is up, and there is no backup
                    coded      none of the 3 replicas needed to write is available
                               none of the 2 replicas needed to read is available
                               no copy of the data is up, and there is no backup
                    alone      its only replica is unavailable
                               no copy of the data is up, and there is no backup
                    manual     the primary is unavailable
                               the only remaining copy was lagging by up to 2 s
                               waiting for an operator
                    kept       none of the 2 replicas needed to read or write is available
                               only a backup remains, up to 24 h old
                               waiting for a restore from backup
                    stateless  no instance is available to read or write
                    serves     none of the 2 voters needed to read or write is available
                               the remaining replicas may serve stale reads
                               the only remaining copy was lagging by up to 60 s
                    auto       1 of 2 replicas is up
                               losing one more can cause an outage
                               the only remaining copy was lagging by up to 2 s
                               the service has resumed, so the missing writes are permanently lost
                               a standby was promoted
          way out:  insync and coded  bring back a1, a2, a3 and a4
                    leader            bring back a1
                                      or bring back a2 or a3 (loses up to 5 s)
                    alone             bring back a1
                    manual            bring back a1
                                      or promote b1 (loses up to 2 s, about 30 min)
                    kept              bring back a1, a2, a3 and a4
                                      or restore the backup on a5 (loses up to 24 h, about 4 h)
                    stateless         bring back a1 or a2
                                      or redeploy it on a5
                    serves            bring back a1, a2, a3 and a4
                                      or force a quorum on b1, if possible (loses recent writes)
          pauses:   auto  70 s
                          detect 10 s + promote 60 s
          assumes:  Raft for alone, since no 'system' is set
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif --verbose input.yaml kill a
      exit: 0
      stdout: |
        outage: if a fails, 8 of 9 services stop, auto loses writes.

          Service    Quorum              Now          Data           RPO        RTO
          insync     0 in sync, needs 2  DOWN         OFFLINE        unbounded  unbounded
          leader     0 up, needs 1       DOWN         OFFLINE        unbounded  unbounded
          coded      0 nodes, needs 3    DOWN         OFFLINE        unbounded  unbounded
          alone      0 up, needs 1       DOWN         OFFLINE        unbounded  unbounded
          manual     primary down        DOWN         may lose 2 s   2 s        30 min
          kept       0 up, needs 2       DOWN         may lose 24 h  24 h       4 h
          stateless  0 of 2 up           DOWN         -              0          unbounded
          serves     0 up, needs 2       STALE READS  may lose 60 s  60 s       unbounded
          auto       primary only        no spare     LOST 2 s       2 s        70 s

          why:      insync     none of the 2 in-sync replicas needed to write is available
                               no in-sync replica is available to read
                               no copy of the data is up, and there is no backup
                    leader     no replica is available to read or write
                               no copy of the data is up, and there is no backup
                    coded      none of the 3 replicas needed to write is available
                               none of the 2 replicas needed to read is available
                               no copy of the data is up, and there is no backup
                    alone      its only replica is unavailable
                               no copy of the data is up, and there is no backup
                    manual     the primary is unavailable
                               the only remaining copy was lagging by up to 2 s
                               waiting for an operator
                    kept       none of the 2 replicas needed to read or write is available
                               only a backup remains, up to 24 h old
                               waiting for a restore from backup
                    stateless  no instance is available to read or write
                    serves     none of the 2 voters needed to read or write is available
                               the remaining replicas may serve stale reads
                               the only remaining copy was lagging by up to 60 s
                    auto       1 of 2 replicas is up
                               losing one more can cause an outage
                               the only remaining copy was lagging by up to 2 s
                               the service has resumed, so the missing writes are permanently lost
                               a standby was promoted
          way out:  insync, leader, coded and alone  bring back a
                    manual                           bring back a
                                                     or promote b1 (loses up to 2 s, about 30 min)
                    kept                             bring back a
                                                     or restore the backup on b1 (loses up to 24 h, about 4 h)
                    stateless                        bring back a
                                                     or redeploy it on b1
                    serves                           bring back a
                                                     or force a quorum on b1, if possible (loses recent writes)
          pauses:   auto  70 s
                          detect 10 s + promote 60 s
          assumes:  Raft for alone, since no 'system' is set
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif --verbose input.yaml kill a b
      exit: 0
      stdout: |
        outage: if a and b fail, all 9 services stop.

          Service    Quorum              Now   Data     RPO        RTO
          insync     0 in sync, needs 2  DOWN  OFFLINE  unbounded  unbounded
          leader     0 up, needs 1       DOWN  OFFLINE  unbounded  unbounded
          coded      0 nodes, needs 3    DOWN  OFFLINE  unbounded  unbounded
          manual     primary down        DOWN  OFFLINE  unbounded  unbounded
          auto       primary down        DOWN  OFFLINE  unbounded  unbounded
          kept       0 up, needs 2       DOWN  OFFLINE  unbounded  unbounded
          alone      0 up, needs 1       DOWN  OFFLINE  unbounded  unbounded
          serves     0 up, needs 2       DOWN  OFFLINE  unbounded  unbounded
          stateless  0 of 2 up           DOWN  -        0          unbounded

          why:      insync           none of the 2 in-sync replicas needed to write is available
                                     no in-sync replica is available to read
                                     no copy of the data is up, and there is no backup
                    leader           no replica is available to read or write
                                     no copy of the data is up, and there is no backup
                    coded            none of the 3 replicas needed to write is available
                                     none of the 2 replicas needed to read is available
                                     no copy of the data is up, and there is no backup
                    manual and auto  the primary is unavailable
                                     no copy of the data is up, and there is no backup
                    kept             none of the 2 replicas needed to read or write is available
                                     no copy of the data is up, and there is no backup
                    alone            its only replica is unavailable
                                     no copy of the data is up, and there is no backup
                    serves           none of the 2 voters needed to read or write is available
                                     no copy of the data is up, and there is no backup
                    stateless        no instance is available to read or write
          way out:  insync, leader, coded and 5 more  bring back a
                    auto                              bring back a
                                                      or bring back b (loses up to 2 s)
          assumes:  Raft for alone, since no 'system' is set
    - run: whatif --verbose input.yaml kill a1 then kill a2 a3 then accept manual then heal
      exit: 0
      stdout: |
        outage: if a1 fails, 3 of 9 services stop, 2 lose writes.

          Service    Quorum              Now          Data          RPO        RTO
          alone      0 up, needs 1       DOWN         OFFLINE       unbounded  unbounded
          manual     primary down        DOWN         may lose 2 s  2 s        30 min
          serves     1 up, needs 2       STALE READS  safe          0          unbounded
          leader     2 up, needs 1       degraded     LOST 5 s      5 s        2 s
          auto       primary only        no spare     LOST 2 s      2 s        70 s
          insync     2 in sync, needs 2  no spare     safe          0          2 s
          coded      3 nodes, needs 3    no spare     safe          0          1 s
          kept       2 up, needs 2       no spare     safe          0          2 s
          stateless  1 of 2 up           no spare     -             0          1 s

          why:      alone           its only replica is unavailable
                                    no copy of the data is up, and there is no backup
                    manual          the primary is unavailable
                                    the only remaining copy was lagging by up to 2 s
                                    waiting for an operator
                    serves          only 1 of the 2 voters needed to read or write is available
                                    the remaining replicas may serve stale reads
                    leader          2 of 3 replicas are up
                                    recent writes may be lost: the leader has failed, and only it was guaranteed to have them
                                    the service has resumed, so the missing writes are permanently lost
                    auto            1 of 2 replicas is up
                                    losing one more can cause an outage
                                    the only remaining copy was lagging by up to 2 s
                                    the service has resumed, so the missing writes are permanently lost
                                    a standby was promoted
                    insync          2 of 3 replicas are up
                                    losing one more can cause an outage
                    coded and kept  3 of 4 replicas are up
                                    losing one more can cause an outage
                    stateless       1 of 2 instances is up
                                    losing one more can cause an outage
          way out:  alone   bring back a1
                    manual  bring back a1
                            or promote b1 (loses up to 2 s, about 30 min)
                    serves  bring back a1
                            or force a quorum on a2 and b1, if possible (may lose recent writes)
          pauses:   leader, insync and kept  2 s
                                             detect 1 s + elect 1 s
                    auto                     70 s
                                             detect 10 s + promote 60 s
                    coded and stateless      1 s
                                             detect 1 s
          leaders:  1 moves to b1
                    3 are re-elected
                    a2 leads about 2 shards instead of 0

        outage: if a2 and a3 fail, 8 of 9 services stop, auto loses writes.

          Service    Quorum              Now          Data           RPO        RTO
          insync     0 in sync, needs 2  DOWN         OFFLINE        unbounded  unbounded
          leader     0 up, needs 1       DOWN         OFFLINE        unbounded  unbounded
          coded      1 node, needs 3     DOWN         OFFLINE        unbounded  unbounded
          alone      0 up, needs 1       DOWN         OFFLINE        unbounded  unbounded
          manual     primary down        DOWN         may lose 2 s   2 s        30 min
          kept       0 up, needs 2       DOWN         may lose 24 h  24 h       4 h
          stateless  0 of 2 up           DOWN         -              0          unbounded
          serves     0 up, needs 2       STALE READS  may lose 60 s  60 s       unbounded
          auto       primary only        no spare     LOST 2 s       2 s        0

          why:      insync     none of the 2 in-sync replicas needed to write is available
                               no in-sync replica is available to read
                               no copy of the data is up, and there is no backup
                    leader     no replica is available to read or write
                               no copy of the data is up, and there is no backup
                    coded      only 1 of the 3 replicas needed to write is available
                               only 1 of the 2 replicas needed to read is available
                               only 1 of the 2 members needed to reconstruct the data is up, and there is no backup
                    alone      its only replica is unavailable
                               no copy of the data is up, and there is no backup
                    manual     the primary is unavailable
                               the only remaining copy was lagging by up to 2 s
                               waiting for an operator
                    kept       none of the 2 replicas needed to read or write is available
                               only a backup remains, up to 24 h old
                               waiting for a restore from backup
                    stateless  no instance is available to read or write
                    serves     none of the 2 voters needed to read or write is available
                               the remaining replicas may serve stale reads
                               the only remaining copy was lagging by up to 60 s
                    auto       1 of 2 replicas is up
                               losing one more can cause an outage
                               the service resumed from stale copies
                               writes they had not received are permanently lost
          way out:  insync and coded  bring back a1, a2 and a3
                    leader            bring back a2 or a3 (loses up to 5 s)
                    alone             bring back a1
                    manual            bring back a1
                                      or promote b1 (loses up to 2 s, about 30 min)
                    kept              bring back a1, a2 and a3
                                      or restore the backup on a5 (loses up to 24 h, about 4 h)
                    stateless         bring back a1 or a2
                                      or redeploy it on a4
                    serves            bring back a1, a2 and a3
                                      or force a quorum on b1, if possible (loses recent writes)

        outage: after 'accept manual', 7 of 9 services stop, 2 lose writes.

          Service    Quorum              Now          Data           RPO        RTO
          insync     0 in sync, needs 2  DOWN         OFFLINE        unbounded  unbounded
          leader     0 up, needs 1       DOWN         OFFLINE        unbounded  unbounded
          coded      1 node, needs 3     DOWN         OFFLINE        unbounded  unbounded
          alone      0 up, needs 1       DOWN         OFFLINE        unbounded  unbounded
          kept       0 up, needs 2       DOWN         may lose 24 h  24 h       4 h
          stateless  0 of 2 up           DOWN         -              0          unbounded
          serves     0 up, needs 2       STALE READS  may lose 60 s  60 s       unbounded
          manual     primary only        degraded     LOST 2 s       2 s        0
          auto       primary only        no spare     LOST 2 s       2 s        0

          why:      insync     none of the 2 in-sync replicas needed to write is available
                               no in-sync replica is available to read
                               no copy of the data is up, and there is no backup
                    leader     no replica is available to read or write
                               no copy of the data is up, and there is no backup
                    coded      only 1 of the 3 replicas needed to write is available
                               only 1 of the 2 replicas needed to read is available
                               only 1 of the 2 members needed to reconstruct the data is up, and there is no backup
                    alone      its only replica is unavailable
                               no copy of the data is up, and there is no backup
                    kept       none of the 2 replicas needed to read or write is available
                               only a backup remains, up to 24 h old
                               waiting for a restore from backup
                    stateless  no instance is available to read or write
                    serves     none of the 2 voters needed to read or write is available
                               the remaining replicas may serve stale reads
                               the only remaining copy was lagging by up to 60 s
                    manual     1 of 2 replicas is up
                               the only remaining copy was lagging by up to 2 s
                               the service has resumed, so the missing writes are permanently lost
                               an operator forced recovery from the remaining replicas
                    auto       1 of 2 replicas is up
                               losing one more can cause an outage
                               the service resumed from stale copies
                               writes they had not received are permanently lost
          way out:  insync and coded  bring back a1, a2 and a3
                    leader            bring back a2 or a3 (loses up to 5 s)
                    alone             bring back a1
                    kept              bring back a1, a2 and a3
                                      or restore the backup on a5 (loses up to 24 h, about 4 h)
                    stateless         bring back a1 or a2
                                      or redeploy it on a4
                    serves            bring back a1, a2 and a3
                                      or force a quorum on b1, if possible (loses recent writes)

        data loss: after 'heal', 3 of 9 services lose writes.

          Service    Quorum              Now      Data      RPO  RTO
          leader     3 up, needs 1       running  LOST 5 s  5 s  0
          manual     primary + 1         running  LOST 2 s  2 s  0
          auto       primary + 1         running  LOST 2 s  2 s  0
          insync     3 in sync, needs 2  running  safe      0    0
          coded      4 nodes, needs 3    running  safe      0    0
          kept       3 up, needs 2       running  safe      0    1 s
          alone      1 up, needs 1       running  safe      0    1 s
          stateless  2 of 2 up           running  -         0    0
          serves     2 up, needs 2       running  safe      0    1 s

          why:      leader           all 3 replicas are up
                                     the service resumed without its most recent writes
                                     they are permanently lost
                    manual and auto  both replicas are up
                                     the service resumed from stale copies
                                     writes they had not received are permanently lost
          pauses:   kept, alone and serves  1 s
                                            elect 1 s
          assumes:  Raft for alone, since no 'system' is set

- name: whatif-fallback
  files:
    alone.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2]
      services:
        db: {system: mysql-semisync, replicas: [n1]}
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2]
      services:
        pair: {write: all, read: 1, fallback: {after: 60s, write: any, read: any, ack: any}, replicas: [n1, n2]}
  steps:
    - run: whatif --verbose input.yaml kill n2 then kill n1 then heal
      exit: 0
      stdout: |
        pause: if n2 fails, pair pauses.

          Service  Quorum         Now       Data  RPO  RTO
          pair     1 up, needs 1  no spare  safe  0    60 s

          why:     1 of 2 replicas is up
                   losing one more can cause an outage
                   it is running in fallback mode: write 'all' relaxed to 'any'
          pauses:  60 s
                   fallback delay 60 s

        outage: if n1 fails, pair stops.

          Service  Quorum         Now   Data     RPO        RTO
          pair     0 up, needs 1  DOWN  OFFLINE  unbounded  unbounded

          why:      no replica is available to read or write
                    no copy of the data is up, and there is no backup
                    fallback mode is active: write 'all' relaxed to 'any'
          way out:  bring back n1

        recovered: after 'heal', pair keeps running.

          Service  Quorum         Now      Data  RPO  RTO
          pair     2 up, needs 2  running  safe  0    0
    - run: whatif --format json input.yaml kill n2
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "killed": ["/n2"], "drained": [], "cuts": [], "services": [
          {"name": "pair", "status": "at-risk", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 60}], "leaders": {"to": [], "votes": 0, "machines": []}, "groups": [
          {"service": "pair", "name": "pair", "replicas": 2, "live": 1, "leader": "/n1", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": true, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 60, "why": "1 of 2 replicas is up; losing one more can cause an outage; it is running in fallback mode: write 'all' relaxed to 'any'"}]}
    # without any replica that could acknowledge writes, it has always been in fallback mode
    - run: whatif --verbose alone.yaml drain n2 --fail-on outage
      exit: 0
      stdout: |
        ok: if n2 is drained, db keeps running.

          Service  Quorum         Now      Data  RPO  RTO
          db       1 up, needs 1  running  safe  0    0

- name: whatif-lagging-leader
  why: a new leader that was behind discards newer writes, although another replica has them
  files:
    input.yaml: |
      faultline: 1
      levels: [site, node]
      topology: {a: [db1, disk1], b: [db2, disk2], c: [db3]}
      services:
        disk: {write: 1, read: 1, groups: {d1: [disk1], d2: [disk2]}}
        # db1 and db2 need the disk in their own site
        local: {system: primary-standby, failover: auto, needs: {disk: {mode: pass, in: site}}, replicas: [db1, {at: db2, role: standby}]}
        quorum: {write: 1, read: 1, needs: {disk: {mode: pass, in: site}}, replicas: [db1, db2]}
        pg: {system: postgres-patroni-sync, replicas: [db1, {at: db2, role: follower}, {at: db3, role: standby}]}
  steps:
    - run: whatif --verbose input.yaml kill disk1
      exit: 0
      stdout: |
        outage: if disk1 fails, disk stops, 2 services lose writes.

          Service         Quorum              Now       Data         RPO        RTO
          disk, shard d1  0 up, needs 1       DOWN      OFFLINE      unbounded  unbounded
          disk, shard d2  1 up, needs 1       running   safe         0          0
          local           primary only        no spare  LOST 1 s     1 s        90 s
          quorum          1 up, needs 1       no spare  LOST WRITES  unbounded  2 s
          pg              2 in sync, needs 1  running   safe         0          0

          why:      disk, shard d1  its only replica is unavailable
                                    no copy of the data is up, and there is no backup
                    local           1 of 2 replicas is up
                                    losing one more can cause an outage
                                    newer writes on other replicas are discarded, because the new leader was lagging by up to 1 s
                                    the service has resumed, so the missing writes are permanently lost
                                    1 replica is not serving: service disk is unavailable in its own site
                                    a standby was promoted
                    quorum          1 of 2 replicas is up
                                    losing one more can cause an outage
                                    recent writes may be lost: the service continued without 1 of the 2 replicas that acknowledged them
                                    the service has resumed, so the missing writes are permanently lost
                                    1 replica is not serving: service disk is unavailable in its own site
          way out:  disk, shard d1  bring back disk1
          pauses:   local   90 s
                            detect 30 s + promote 60 s
                    quorum  2 s
                            detect 1 s + elect 1 s
    - run: whatif --verbose input.yaml kill db1 then accept pg then heal db1
      exit: 0
      stdout: |
        outage: if db1 fails, pg stops, 2 services lose writes.

          Service         Quorum         Now        Data         RPO        RTO
          pg              no leader      READ-ONLY  safe         0          30 min
          local           primary only   no spare   LOST 1 s     1 s        90 s
          quorum          1 up, needs 1  no spare   LOST WRITES  unbounded  2 s
          disk, 2 shards  1 up, needs 1  running    safe         0          0

          why:      pg      no replica eligible to lead is known to have the latest data
                            reads continue
                            waiting for an operator
                    local   1 of 2 replicas is up
                            losing one more can cause an outage
                            the only remaining copy was lagging by up to 1 s
                            the service has resumed, so the missing writes are permanently lost
                            a standby was promoted
                    quorum  1 of 2 replicas is up
                            losing one more can cause an outage
                            recent writes may be lost: 1 of the 2 replicas that acknowledged writes is down
                            the service has resumed, so the missing writes are permanently lost
          way out:  pg  bring back db1
                        or promote db3 (loses up to 30 s, about 30 min)
          pauses:   local   90 s
                            detect 30 s + promote 60 s
                    quorum  2 s
                            detect 1 s + elect 1 s
          leaders:  2 move to db2
                    db2 leads 2 shards instead of 0

        data loss: after 'accept pg', 3 of 4 services lose writes.

          Service         Quorum              Now       Data         RPO        RTO
          local           primary only        no spare  LOST 1 s     1 s        0
          quorum          1 up, needs 1       no spare  LOST WRITES  unbounded  0
          pg              2 in sync, needs 1  degraded  LOST 30 s    30 s       10 s
          disk, 2 shards  1 up, needs 1       running   safe         0          0

          why:     local   1 of 2 replicas is up
                           losing one more can cause an outage
                           the service resumed from stale copies
                           writes they had not received are permanently lost
                   quorum  1 of 2 replicas is up
                           losing one more can cause an outage
                           the service resumed without its most recent writes
                           they are permanently lost
                   pg      2 of 3 replicas are up
                           newer writes on other replicas are discarded, because the new leader was lagging by up to 30 s
                           the service has resumed, so the missing writes are permanently lost
                           an operator forced recovery from the remaining replicas
          pauses:  pg  10 s
                       resume 10 s

        data loss: if db1 comes back, 3 of 4 services lose writes.

          Service         Quorum              Now      Data         RPO        RTO
          local           primary + 1         running  LOST 1 s     1 s        0
          quorum          2 up, needs 1       running  LOST WRITES  unbounded  0
          pg              2 in sync, needs 1  running  LOST 30 s    30 s       0
          disk, 2 shards  1 up, needs 1       running  safe         0          0

          why:  local   both replicas are up
                        the service resumed from stale copies
                        writes they had not received are permanently lost
                quorum  both replicas are up
                        the service resumed without its most recent writes
                        they are permanently lost
                pg      all 3 replicas are up
                        the service resumed from stale copies
                        writes they had not received are permanently lost

- name: whatif-scopes
  why: why, for expressions over domains
  files:
    input.yaml: |
      faultline: 1
      levels: [dc, node]
      topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
      services:
        each: {write: majority in each dc, read: 1, replicas: [a1, a2, a3, b1, b2, b3, c1, c2, c3]}
        local: {write: majority in local dc, read: majority in local dc, leader: none, replicas: [a1, a2, a3, b1, b2, b3]}
        most: {write: majority in most dc, read: majority in most dc, replicas: [a1, a2, a3, b1, b2, b3, c1, c2, c3]}
        stretch: {write: majority and 1 in each dc, ack: 1 in each dc, read: any, replicas: [a1, b1, b2]}
  steps:
    - run: whatif --verbose input.yaml kill a1 a2
      exit: 0
      stdout: |
        outage: if a1 and a2 fail, 2 of 4 services stop.

          Service  Quorum                        Now                 Data             RPO        RTO
          each     1 up, needs 2 per datacenter  READ-ONLY           safe             0          unbounded
          stretch  0 up, needs 1 per datacenter  READ-ONLY           safe             0          unbounded
          local    1 of 2 datacenters            SOME REQUESTS FAIL  may lose writes  unbounded  1 s
          most     2 datacenters, needs 2        degraded            safe             0          2 s

          why:      each     a has only 1 of the 2 replicas required in each dc to write
                             reads continue
                    stretch  a has no replica, and each dc needs one to write
                             reads continue
                    local    only 1 of 2 domains at level dc has enough replicas to read or write: a has 1 of 2
                             recent writes may be lost: 2 of the 6 replicas that acknowledged writes are down
                    most     7 of 9 replicas are up
          way out:  each     bring back a1 or a2
                             or force a quorum on a3, b1, b2 and 4 more, if possible (may lose recent writes)
                    stretch  bring back a1
                             or force a quorum on b1 and b2, if possible (may lose recent writes)
                    local    bring back a1 or a2
          pauses:   local  1 s
                           detect 1 s
                    most   2 s
                           detect 1 s + elect 1 s
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif --verbose input.yaml kill a
      exit: 0
      stdout: |
        outage: if a fails, 2 of 4 services stop.

          Service  Quorum                        Now                 Data             RPO        RTO
          each     0 up, needs 2 per datacenter  READ-ONLY           safe             0          unbounded
          stretch  0 up, needs 1 per datacenter  READ-ONLY           safe             0          unbounded
          local    1 of 2 datacenters            SOME REQUESTS FAIL  may lose writes  unbounded  1 s
          most     2 datacenters, needs 2        degraded            safe             0          2 s

          why:      each     a has none of the 2 replicas required in each dc to write
                             reads continue
                    stretch  a has no replica, and each dc needs one to write
                             reads continue
                    local    only 1 of 2 domains at level dc has enough replicas to read or write: a has 0 of 2
                             recent writes may be lost: 3 of the 6 replicas that acknowledged writes are down
                    most     6 of 9 replicas are up
          way out:  each     bring back a
                             or force a quorum on b1, b2, b3 and 3 more, if possible (may lose recent writes)
                    stretch  bring back a
                             or force a quorum on b1 and b2, if possible (may lose recent writes)
                    local    bring back a
          pauses:   local  1 s
                           detect 1 s
                    most   2 s
                           detect 1 s + elect 1 s
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif --verbose input.yaml kill a b
      exit: 0
      stdout: |
        outage: if a and b fail, all 4 services stop.

          Service  Quorum                        Now        Data             RPO        RTO
          local    0 of 2 datacenters            DOWN       OFFLINE          unbounded  unbounded
          stretch  0 up, needs 2                 DOWN       OFFLINE          unbounded  unbounded
          most     1 datacenter, needs 2         DOWN       may lose writes  unbounded  unbounded
          each     0 up, needs 2 per datacenter  READ-ONLY  safe             0          unbounded

          why:      local    no domain at level dc has enough replicas to read or write, 1 is needed: a has 0 of 2
                             no copy of the data is up, and there is no backup
                    stretch  none of the 2 replicas needed to write is available
                             a has no replica, and each dc needs one to write
                             no replica is available to read
                             no copy of the data is up, and there is no backup
                    most     1 of 3 domains at level dc has enough replicas to read or write, 2 are needed: a has 0 of 2
                             recent writes may be lost: 6 of the 9 replicas that acknowledged writes are down
                    each     a has none of the 2 replicas required in each dc to write
                             reads continue
          way out:  local and stretch  bring back a and b
                    most               bring back a or b
                                       or force a quorum on c1, c2 and c3, if possible (loses recent writes)
                    each               bring back a and b
                                       or force a quorum on c1, c2 and c3, if possible (may lose recent writes)
          more:     'faultline revive' has the recovery plan and its precautions

- name: whatif-second-pause
  why: 'writes pause again, for as long as in the step before: the leader forgot its fallback mode'
  files:
    input.yaml: |
      faultline: 1
      topology: [n1, n2]
      services:
        db: {system: mysql-semisync, replicas: [n1, n2]}
  run: whatif --verbose input.yaml kill n2 then kill n1 and heal n1
  exit: 0
  stdout: |
    pause: if n2 fails, db pauses.

      Service  Quorum         Now       Data  RPO  RTO
      db       1 up, needs 1  no spare  safe  0    10 s

      why:     1 of 2 replicas is up
               losing one more can cause an outage
               it is running in fallback mode: ack '2' relaxed to 'leader'
      pauses:  10 s
               fallback delay 10 s

    pause: after 'kill n1 and heal n1', db pauses.

      Service  Quorum         Now       Data  RPO  RTO
      db       1 up, needs 1  no spare  safe  0    10 s

      why:      1 of 2 replicas is up
                losing one more can cause an outage
                it is running in fallback mode: ack '2' relaxed to 'leader'
      pauses:   10 s
                fallback delay 10 s
      assumes:  each commit is on disk
                check that innodb_flush_log_at_trx_commit is '1':
                  mysql -e "SHOW GLOBAL VARIABLES LIKE 'innodb_flush_log_at_trx_commit'"

- name: replace-in-dead-rack
  why: A node that stays down must not seem to be back.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    shared: {feed: {members: [n1, n2]}}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: whatif FILE kill r1 then replace n1
  exit: 0
  text: ["'replace n1': it stays down as long as r1 is"]

- name: pause-called-continue-proxysql
  why: Writes through ProxySQL fail for 90 s, but it is 'ok. Writes and reads continue'.
  yaml: |
    faultline: 1
    levels: [dc, host]
    topology: {dc1: [db1, px1], dc2: [db2, px2]}
    services:
      mysql: {system: primary-standby, failover: auto, replicas: [db1, db2]}
      proxysql: {system: load-balancer, needs: [mysql], replicas: [px1, px2]}
  run: whatif FILE kill db1
  exit: 0
  text: ['(?i)paus|interrupt|resume after|stop for']

- name: whatif-names-no-invented-service
  why: The file has no service for the zones of a region, and the other region still serves.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {us-east-1: [e1a, e1b, e1c], us-west-2: [w2a, w2b, w2c]}
    services:
      table: {system: dynamodb-mrec, replicas: [us-east-1, us-west-2]}
  run: whatif FILE kill us-east-1
  exit: 0
  text: ['only some clients|fails some requests']
  not_text: ['(?m)^(no|outage).*\(azs\)', DOWN]

- name: stopped-side-says-why
  why: A split brain also ends when one side fails.
  yaml: |
    faultline: 1
    levels: [site, machine]
    topology: {east: [e1], west: [w1], north: [n1]}
    services:
      db: {system: primary-standby, failover: auto, replicas: [e1, w1]}
  run: whatif FILE cut east west then kill east
  exit: 0
  text: ['why: +only one side of the split brain kept its writes']

- name: verdict-names-services-before-implied-ones
  why: web stops, and the file has no service for the masters.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [a(1..4)], dc2: [b(1..4)], site3: [c1]}
    services:
      consul: {system: consul, replicas: [a1, a2, b1, b2, c1]}
      redis: {system: redis-cluster, shards: {r0: [a1, b1], r1: [a2, a3], r2: [b3, b2]}}
      controllers: {system: kraft, replicas: [a3, b3, c1]}
      kafka: {system: kafka, min.insync.replicas: 2, needs: {controllers: freeze}, replicas: [a3, a4, b4]}
      web: {system: stateless, needs: [consul, redis], replicas: [a1, b1]}
  run: whatif FILE kill dc1
  exit: 0
  text: ['(?m)^outage: if dc1 fails, 3 of 5 services stop\.', '\n    its masters .*DOWN', '└ web .*WAITS FOR redis']
  not_text: ['(?m)^outage: .*\(masters\).*web waits', '\(masters\)  .*stateless']

- name: verdict-names-each-service-that-stops
  why: Five services stop in five ways, and a verdict has three sentences for these.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [a(1..4)], dc2: [b(1..4)], site3: [c1]}
    services:
      etcd: {system: etcd, replicas: [a1, a2, b1]}
      files: {system: etcd, replicas: [a3]}
      cron: {system: stateless, replicas: [a4]}
      api: {system: stateless, needs: [etcd], replicas: [b2]}
      web: {system: stateless, needs: [api], replicas: [b3]}
  run: whatif FILE kill dc1
  exit: 0
  text: ['(?m)^outage: if dc1 fails, all 5 services stop\.', 'files .*OFFLINE', └ api, └ web, 'cron .*DOWN']
  not_text: ['There (is|are) \d+ more']
