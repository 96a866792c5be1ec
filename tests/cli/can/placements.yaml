- name: advice-leads-somewhere
  files:
    input.yaml: |
      faultline: 1
      levels: [zone, node]
      topology:
        za: [a1, a2]
        zb: [b1, b2]
        zc: [c1, c2]
      services:
        etcd: {system: etcd, replicas: [a2, b2, c2]}
        default:
          system: postgres-patroni
          needs: {etcd: read-only}
          replicas: [b1, a1, c1]
          survive: [zone]
        sync:
          system: postgres-patroni
          synchronous_mode: true
          needs: {etcd: read-only}
          replicas: [a2, b2, c2]
          survive: [zone]
        minio: {system: minio, drives: 4, replicas: [a1, a2, b1, b2, c1, c2], survive: [zone]}
  steps:
    # a hint names a setting with its value, or says that none helps
    - run: check input.yaml --quiet
      exit: 1
      stdout: |
        input.yaml:13:15: error[FL202] 'default' loses recent writes if zb fails
           |
        13 |     survive: [zone]
           |               ^~~~
           = why: its primary is there, and the other copies can lag by 30 s
           = fix: set 'synchronous_mode: true' for default
           = how: patronictl edit-config --set synchronous_mode=true
           = cost: commits wait for a standby
           = or: to accept the risk, set 'may_lose: 30s' for default

        input.yaml:19:15: note[FL408] 'sync' can lose writes if za fails while replicas lag
           |
        19 |     survive: [zone]
           |               ^~~~
           = why: it keeps accepting writes when too few replicas are in sync
           = fix: set 'system: postgres-patroni-strict' and 'synchronous_mode: true' for sync
           = how: turn on synchronous_mode and synchronous_mode_strict
           = cost: commits wait for a standby, and stop without one
    # suggest offers the same setting, and a value for rpo
    - run: suggest input.yaml
      exit: 0
      stdout: |
        no move helps: 1 service needs another change.

          Service  Misses         Why
          default  survive: zone  'default' loses recent writes if zb fails

          fix:  set 'synchronous_mode: true' for default
                  how: patronictl edit-config --set synchronous_mode=true
                  cost: commits wait for a standby
                to accept the risk, set 'may_lose: 30s' for default
    # a yes names the pause that it accepts, and how to hand over
    - run: can input.yaml drain a2
      exit: 0
      stdout: |
        yes: a2 can be drained. etcd would have no spare.

          Service  Quorum              Then
          etcd     2 up, needs 2       no spare
          sync     2 in sync, needs 1  degraded
          minio    5 nodes, needs 4    degraded

          optional:  sync  switch over first, to time the pause: patronictl switchover
          keep up:   b2 and c2
          then:      copy the missed writes of minio: mc admin heal -r ALIAS
          pauses:    sync  8 s
          assumes:   for sync, Patroni isn't paused
                     check that pause is 'false' or not set: patronictl show-config
    - run: can input.yaml drain c1
      exit: 0
      stdout: |
        yes: c1 can be drained. 2 services keep running.

          Service  Quorum            Then
          default  2 up, needs 1     degraded
          minio    5 nodes, needs 4  degraded

          then:     copy the missed writes of minio: mc admin heal -r ALIAS
          assumes:  for minio, new objects have the default parity
                    check that standard is 'EC:...' or not set:
                      mc admin config get ALIAS storage_class
    # the replicas of MinIO are servers with several fragments each
    - run: whatif input.yaml kill za b1
      exit: 0
      stdout: |
        outage: if za and b1 fail, minio stops, default loses writes.

          Service  Quorum              Now       Data
          minio    3 nodes, needs 4    DOWN      OFFLINE
          default  1 up, needs 1       no spare  LOST 30 s
          etcd     2 up, needs 2       no spare  safe
          sync     2 in sync, needs 1  degraded  safe

          why:      default  it went on without the replicas that had its latest writes
          way out:  minio  bring back za or b1
                           copy the missed writes of minio: mc admin heal -r ALIAS
          pauses:   default and sync  40 s
                    etcd              2 s
          assumes:  for sync, Patroni isn't paused
                    check that pause is 'false' or not set: patronictl show-config
    - run: batches input.yaml
      exit: 0
      stdout: |
        All 6 nodes can be drained, in 3 batches.

          Batch  Nodes      Writes pause  Without a spare
          1      all of zc             -  etcd and minio
          2      all of zb           8 s  etcd and minio
          3      all of za           8 s  etcd and minio

          then:  each batch  copy the missed writes of minio: mc admin heal -r ALIAS
                 let the replicas of each batch catch up before the next one

- name: assumed-settings
  why: 'settings that no export shows: below an answer that they would change, and in the file'
  files:
    input.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [db1], b: [db2], c: [db3]}
      services:
        etcd: {system: etcd, replicas: [db1, db2, db3]}
        shop:
          system: postgres-patroni-strict
          needs: {etcd: read-only}
          survive: [az]
          replicas: [db1, db2, db3]
    local.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [db1], b: [db2], c: [db3]}
      services:
        etcd: {system: etcd, replicas: [db1, db2, db3]}
        shop:
          system: postgres-patroni-strict
          synchronous_commit: local
          needs: {etcd: read-only}
          survive: [az]
          replicas: [db1, db2, db3]
    wrong.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [db1], b: [db2], c: [db3]}
      services:
        etcd: {system: etcd, replicas: [db1, db2, db3]}
        shop:
          system: postgres-patroni-strict
          synchronous_commit: of
          needs: {etcd: read-only}
          survive: [az]
          replicas: [db1, db2, db3]
    zookeeper.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services:
        new: {system: zookeeper, version: 3.9.10, replicas: [n1, n2, n3]}
        old: {system: zookeeper, version: 3.9.1, replicas: [n1, n2, n3]}
  steps:
    - run: can input.yaml kill db1 --pause 1m
      exit: 0
      stdout: |
        yes: db1 can be killed. 2 services would have no spare.

          Service  Quorum         Then
          etcd     2 up, needs 2  no spare
          shop     2 up, needs 2  no spare

          optional:  etcd  switch over first, to time the pause:
                             etcdctl move-leader MEMBER-ID
                     shop  switch over first, to time the pause: patronictl switchover
          keep up:   db2 and db3
          pauses:    etcd  2 s
                     shop  40 s
          assumes:   for shop, commits wait for a standby
                     check that synchronous_commit is 'on':
                       psql -xAc 'SHOW synchronous_commit' -c '\drds'
    - run: can input.yaml kill db1 --pause 1m --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "can": true, "stops": [], "first": [], "instead": [], "no_spare": 2, "next": {"domain": "/b/db2", "stops": 2, "loses": 0}, "keep_up": ["/b/db2", "/c/db3"], "settled": true, "behind": [], "removed_voters": [], "if_leader": [], "assumes": [
          {"service": "shop", "text": "commits wait for a standby", "run": "psql -xAc 'SHOW synchronous_commit' -c '\\drds'", "expect": "on", "setting": "synchronous_commit", "allowed": ["on", "remote_apply", "remote_write"]}], "answer": "yes", "doubts": [], "headline": "db1 can be killed. 2 services would have no spare.", "columns": ["Service", "Quorum", "Then"], "rows": [["etcd", "2 up, needs 2", "no spare"], ["shop", "2 up, needs 2", "no spare"]], "lines": [
          {"label": "optional", "subject": "etcd", "text": "switch over first, to time the pause", "command": "etcdctl move-leader MEMBER-ID"},
          {"label": "optional", "subject": "shop", "text": "switch over first, to time the pause", "command": "patronictl switchover"},
          {"label": "keep up", "text": "db2 and db3"},
          {"label": "pauses", "subject": "etcd", "text": "2 s"},
          {"label": "pauses", "subject": "shop", "text": "40 s"},
          {"label": "assumes", "text": "for shop, commits wait for a standby"},
          {"label": "assumes", "text": "check that synchronous_commit is 'on'", "command": "psql -xAc 'SHOW synchronous_commit' -c '\\drds'"}]}
    - run: can input.yaml drain db1
      exit: 0
      stdout: |
        yes: db1 can be drained. 2 services would have no spare.

          Service  Quorum         Then
          etcd     2 up, needs 2  no spare
          shop     2 up, needs 2  no spare

          optional:  shop  switch over first, to time the pause: patronictl switchover
          keep up:   db2 and db3
          pauses:    shop  8 s
          assumes:   for shop, Patroni isn't paused
                     check that pause is 'false' or not set: patronictl show-config
    - run: whatif --verbose input.yaml kill db1
      exit: 0
      stdout: |
        pause: if db1 fails, shop pauses.

          Service  Quorum         Now       Data  RPO  RTO
          shop     2 up, needs 2  no spare  safe  0    40 s
          etcd     2 up, needs 2  no spare  safe  0    2 s

          why:      shop and etcd  2 of 3 replicas are up
                                   losing one more can cause an outage
          pauses:   shop  40 s
                          detect 30 s + elect 10 s
                    etcd  2 s
                          detect 1 s + elect 1 s
          leaders:  2 are re-elected
                    db2 leads about 1 shard instead of 0
          assumes:  for shop, commits wait for a standby
                    check that synchronous_commit is 'on':
                      psql -xAc 'SHOW synchronous_commit' -c '\drds'
    - run: check local.yaml
      exit: 1
      stdout: |
        local.yaml:10:15: error[FL202] 'shop' loses recent writes if az a fails
           |
        10 |     survive: [az]
           |               ^~
           = why: its primary is there, and the other copies can lag by 30 s
           = fix: to accept the risk, set 'may_lose: 30s' for shop

          If one fails  node                       az
          etcd          pauses 2 s                 pauses 2 s
          shop          loses 30 s, pauses 40 s  ✕ loses 30 s, pauses 40 s

        failed: 1 requirement is missed
    - run: can local.yaml kill db1 --pause 1m
      exit: 1
      stdout: |
        no: db1 can't be killed. shop would lose writes.

          Service  Quorum         Then      Data
          shop     2 up, needs 1  degraded  LOST 30 s
          etcd     2 up, needs 2  no spare  safe

          why:      shop  it went on without the replicas that had its latest writes
          first:    hand over shop: patronictl switchover
          instead:  b or c can be killed
          assumes:  db1 leads shop, because it is listed first
    - run: check wrong.yaml
      exit: 1
      stdout: |
        wrong.yaml:8:25: error[FL055] 'of' is not a valid value for 'synchronous_commit'
          |
        8 |     synchronous_commit: of
          |                         ^~
          = fix: did you mean 'off'?

          more:  faultline explain FL055

        failed: 1 error
    - run: render input.yaml kill db1 --size 120x30 -p groups -k j
      exit: 0
      stdout: |2
         input.yaml (simulation)                                                               Replicas  Map  Shards  Timeline

          PAUSE   shop pauses.  db1 failed.

         Shard             Now                         Replicas     Data (RPO)         Stopped (RTO)     Leader
         etcd              no spare                    2 of 3 up    safe               for 2 s           elected
        >shop              no spare                    2 of 3 up    safe               for 40 s          db2
         ─ shop ───────────────────────────────────────────────────────────────────────────────────────────────────────────────
          Service  Quorum         Now       Data  RPO  RTO
          shop     2 up, needs 2  no spare  safe  0    40 s
          db1  DEAD   replica, in a
          db2  up     leader, in b
          db3  up     replica, in c
          why:      2 of 3 replicas are up
                    losing one more can cause an outage
          pauses:   40 s
                    detect 30 s + elect 10 s
          assumes:  for shop, commits wait for a standby
                    check that synchronous_commit is 'on': psql -xAc 'SHOW synchronous_commit' -c '\drds'

          Next failures that would hurt, worst first
            node db2: read-only
            node db3: read-only
          needs      etcd (read-only without it)




         ─ start › kill db1 ───────────────────────────────────────────────────────────────────────────────────────────────────
         ↑↓ choose   R heal db1   5 on the map   f filter   u undo   > sort   ? help   q quit
    - run: whatif --verbose zookeeper.yaml kill n1
      exit: 0
      stdout: |
        pause: if n1 fails, both services pause.

          Service  Quorum         Now       Data  RPO  RTO
          new      2 up, needs 2  no spare  safe  0    11 s
          old      2 up, needs 2  no spare  safe  0    30 s

          why:      new and old  2 of 3 replicas are up
                                 losing one more can cause an outage
          pauses:   new  11 s
                         detect 10 s + elect 1 s
                    old  30 s
                         detect 10 s + elect 20 s
          leaders:  2 are re-elected
                    n2 leads about 1 shard instead of 0

- name: can
  fixture: can
  steps:
    # one broker is down already
    - run: can input.yaml drain b-1
      exit: 1
      stdout: |
        no: b-1 can't be drained. orders would stop.

          Service                    Quorum              Then
          orders, 2 of 3 partitions  1 in sync, needs 2  READ-ONLY
          orders-0                   2 in sync, needs 2  no spare

          already down:  b8
          first:         move orders-1 from b5 to a new machine in rack b-2
                         move orders-2 from b5 to b1
                         and more, because this remains:
                           orders needs a majority of controllers, which the file lacks
          instead:       b-2 or c can be drained
    - run: can input.yaml drain a-1
      exit: 1
      stdout: |
        no: a-1 can't be drained. orders would stop.

          Service   Quorum              Then
          orders-1  1 in sync, needs 2  READ-ONLY
          orders-0  2 in sync, needs 2  no spare

          already down:  b8
          first:         bring back b8
          instead:       b-2 or c can be drained
    - run: can input.yaml drain b7
      exit: 0
      stdout: |
        yes: b7 can be drained. orders would have no spare.

          Service                    Quorum              Then
          orders, 2 of 3 partitions  2 in sync, needs 2  no spare

          already down:  b8
          keep up:       b1, b4 and b5
    - run: can input.yaml drain b8
      exit: 0
      stdout: |
        yes: b8 can be drained. It is down already.

          Service   Quorum              Then
          orders-1  2 in sync, needs 2  no spare

          already down:  b8
    - run: can input.yaml drain b7 --after heal
      exit: 0
      stdout: |
        yes: b7 can be drained. orders would have no spare.

          Service                    Quorum              Then
          orders, 2 of 3 partitions  2 in sync, needs 2  no spare

          keep up:  b1, b4 and b5
    - run: can input.yaml drain b7 --after "heal b8"
      exit: 0
      stdout: |
        yes: b7 can be drained. orders would have no spare.

          Service                    Quorum              Then
          orders, 2 of 3 partitions  2 in sync, needs 2  no spare

          keep up:  b1, b4 and b5
    - run: can input.yaml drain b7 --after "heal b8" --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "can": true, "stops": [], "first": [], "instead": [], "no_spare": 2, "now": {"down": [], "writes": 0, "reads": 0, "data": 0, "next": {"data": {"groups": 1, "domain": "/a/a-2/b3"}}}, "next": {"domain": "/b/b-1/b4", "stops": 2, "loses": 0}, "keep_up": ["/a/a-1/b1", "/b/b-1/b4", "/b/b-1/b5"], "settled": true, "behind": [], "removed_voters": [], "if_leader": [], "answer": "yes", "doubts": [
          {"id": "kafka-controllers", "service": "orders", "text": "orders needs a majority of controllers, which the file lacks", "reading": "service", "run": "kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication", "fix": "add them with the system kraft, and needs: {controllers: freeze}", "decides": false},
          {"id": "postgres-patroni-etcd", "service": "archive", "text": "archive needs a majority of the servers of its consensus store, which the file lacks", "reading": "service", "run": "etcdctl member list -w json", "fix": "add them with the system etcd, and needs: {etcd: read-only}", "decides": false}], "headline": "b7 can be drained. orders would have no spare.", "columns": ["Service", "Quorum", "Then"], "rows": [["orders, 2 of 3 partitions", "2 in sync, needs 2", "no spare"]], "lines": [
          {"label": "keep up", "text": "b1, b4 and b5"}]}
    - run: can input.yaml drain b7 --after "heal b8 then kill b3"
      exit: 0
      stdout: |
        yes: b7 can be drained. orders would have no spare.

          Service                    Quorum              Then
          orders, 2 of 3 partitions  2 in sync, needs 2  no spare

          keep up:  b1, b4 and b5
          assumes:  archive keeps a majority of the servers of its consensus store
    - run: can repaired.yaml drain b1
      exit: 0
      stdout: |
        yes: b1 can be drained. db would have no spare.

          Service  Quorum         Then
          db       2 up, needs 2  no spare

          keep up:  b2 and b3
    - run: can input.yaml drain b7 --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "can": true, "stops": [], "first": [], "instead": [], "no_spare": 2, "now": {"down": ["/c/c-2/b8"], "writes": 0, "reads": 0, "data": 0, "next": {"writes": {"groups": 1, "domain": "/a/a-1/b2"}, "data": {"groups": 1, "domain": "/a/a-2/b3"}}}, "next": {"domain": "/b/b-1/b4", "stops": 2, "loses": 0}, "keep_up": ["/a/a-1/b1", "/b/b-1/b4", "/b/b-1/b5"], "settled": false, "behind": [], "removed_voters": [], "if_leader": [], "answer": "yes", "doubts": [
          {"id": "kafka-controllers", "service": "orders", "text": "orders needs a majority of controllers, which the file lacks", "reading": "service", "run": "kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication", "fix": "add them with the system kraft, and needs: {controllers: freeze}", "decides": false},
          {"id": "postgres-patroni-etcd", "service": "archive", "text": "archive needs a majority of the servers of its consensus store, which the file lacks", "reading": "service", "run": "etcdctl member list -w json", "fix": "add them with the system etcd, and needs: {etcd: read-only}", "decides": false}], "headline": "b7 can be drained. orders would have no spare.", "columns": ["Service", "Quorum", "Then"], "rows": [["orders, 2 of 3 partitions", "2 in sync, needs 2", "no spare"]], "lines": [
          {"label": "already down", "text": "b8"},
          {"label": "keep up", "text": "b1, b4 and b5"}]}
    - run: can input.yaml drain b1 --format json
      exit: 1
      stdout: |
        {"faultline": 1, "file": "input.yaml", "can": false, "incomplete": "orders needs a majority of controllers, which the file lacks", "stops": [], "first": [], "instead": ["/b/b-2", "/c/c-1"], "now": {"down": ["/c/c-2/b8"], "writes": 0, "reads": 0, "data": 0, "next": {"writes": {"groups": 1, "domain": "/a/a-1/b2"}, "data": {"groups": 1, "domain": "/a/a-2/b3"}}}, "settled": false, "behind": [], "removed_voters": [], "if_leader": [], "answer": "unknown", "doubts": [
          {"id": "kafka-controllers", "service": "orders", "text": "orders needs a majority of controllers, which the file lacks", "reading": "service", "run": "kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication", "fix": "add them with the system kraft, and needs: {controllers: freeze}", "decides": true},
          {"id": "postgres-patroni-etcd", "service": "archive", "text": "archive needs a majority of the servers of its consensus store, which the file lacks", "reading": "service", "run": "etcdctl member list -w json", "fix": "add them with the system etcd, and needs: {etcd: read-only}", "decides": false}], "headline": "can't tell whether b1 can be drained.", "columns": ["Service", "Quorum", "Then", "In doubt"], "rows": [["orders-0", "2 in sync, needs 2", "no spare", "yes"]], "lines": [
          {"label": "already down", "text": "b8"},
          {"label": "unknown", "text": "orders needs a majority of controllers, which the file lacks"},
          {"label": "risk", "text": "if they run on the same machines, they could lose their quorum"},
          {"label": "find out", "text": "run", "command": "kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication"},
          {"label": "find out", "text": "or add them with the system kraft, and needs: {controllers: freeze}"},
          {"label": "find out", "text": "or, if you know better, add", "command": "--assume kafka-controllers"},
          {"label": "instead", "text": "b-2 or c-1 can be drained"}]}
    - run: can all-up.yaml drain b2 --headroom 1
      exit: 1
      stdout: |
        no: b2 can't be drained. Too little headroom would be left.

          Service   Quorum              Then
          orders-1  2 in sync, needs 2  no spare

          why:    orders would not survive 1 more failure
          first:  move orders-1 from b2 to b1
                    how: kafka-reassign-partitions.sh --execute
    # archive survives one further failure now, but not two: the answer is no, as with --headroom 1
    - run: can all-up.yaml drain b6 --headroom 2
      exit: 1
      stdout: |
        no: b6 can't be drained. Too little headroom would be left.

          Service  Quorum        Then
          archive  primary only  no spare

          why:    archive would not survive 2 more failures
          first:  move archive from b6 to a new machine in rack b-1
                    how: start Patroni there, let it catch up, then stop the old member
    - run: can all-up.yaml drain b1 b2 b4
      exit: 1
      stdout: |
        no: b1, b2 and b4 can't be drained together. orders would stop.

          Service                    Quorum              Then
          orders-0                   1 in sync, needs 2  READ-ONLY
          orders, 2 of 3 partitions  2 in sync, needs 2  no spare

          first:    move orders-0 from b4 to b5
                      how: kafka-reassign-partitions.sh --execute
                    and more, because this remains:
                      orders needs a majority of controllers, which the file lacks
          instead:  b1 and b2 alone can be drained
    - run: can all-up.yaml kill b3
      exit: 1
      stdout: |
        no: b3 can't be killed. archive would lose writes.

          Service  Quorum        Then         Data
          archive  primary only  pauses 40 s  LOST 30 s

          why:      the replica on b6 was behind when it took over
          first:    hand over archive: patronictl switchover
          instead:  a-1, b4, b5 or b-2 can be killed
    - run: can all-up.yaml kill b3 --pause 1h
      exit: 1
      stdout: |
        no: b3 can't be killed. archive would lose writes.

          Service  Quorum        Then      Data
          archive  primary only  no spare  LOST 30 s

          why:      the replica on b6 was behind when it took over
          first:    hand over archive: patronictl switchover
          instead:  a-1, b4, b5 or b-2 can be killed
    # exports, and the output of a command
    - run: can topics.txt drain broker-1
      exit: 0
      stdout: |
        yes: broker-1 can be drained. kafka-min2 would have no spare.

          Service     Quorum              Then
          kafka-min2  2 in sync, needs 2  no spare

          keep up:  broker-2 and broker-3
          assumes:  kafka-min2 keeps a majority of controllers
                    to check, run:
                      kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
    - run: can drain broker-1 and drain broker-2 -- cat topics.txt
      exit: 1
      stdout: |
        no: broker-1 and broker-2 can't be drained together. kafka-min2 would stop.

          Service     Quorum              Then
          kafka-min2  1 in sync, needs 2  READ-ONLY

          instead:  broker-1 alone can be drained
    # wrong questions
    - run: can input.yaml
      exit: 2
      stderr: |
        faultline can: no action; use: faultline can FILE drain DOMAIN
        try 'faultline can --help'
    - run: can drain b1
      exit: 2
      stderr: |
        faultline can: no cluster; use: faultline can FILE drain ..., or: faultline can drain ... -- COMMAND
        try 'faultline can --help'
    - run: can input.yaml heal b8
      exit: 2
      stderr: |
        faultline can: can't ask about 'heal', only about 'drain' and 'kill'
        try 'faultline can --help'
    - run: can input.yaml drain b1 then drain b2
      exit: 2
      stderr: |
        faultline can: one step at a time: use 'drain A B' for both at once, or "drain B --after 'drain A'" if A goes down first
        try 'faultline can --help'
    - run: can input.yaml drain nowhere
      exit: 2
      stderr: |
        faultline can: no domain is named 'nowhere'; the topology has 'a', 'b', 'a-1', 'a-2', 'b1', 'b2' and 11 more
    - run: can input.yaml drain b1 --pause soon
      exit: 2
      stderr: |
        faultline can: option '--pause' needs a time like 30s, not 'soon'
        try 'faultline can --help'
    - run: can - drain b1 --wait 1m
      exit: 2
      stderr: |
        faultline can: --wait needs a file that changes, not standard input or a pipe
        try 'faultline can --help'
    # a broken placement file ends the wait
    - run: can broken.yaml drain b1 --wait 2s
      exit: 1
      stdout: |
        broken.yaml:2:11: error[FL001] '[' is not closed
          |
        2 | topology: [b1, b2
          |           ^
          = fix: add the closing ']'

          more:  faultline explain FL001

        failed: 1 error
    - run: can input.yaml drain b8 -- cat topics.txt
      exit: 2
      stderr: |
        faultline can: use either files or a command: faultline can drain DOMAIN -- cat
        try 'faultline can --help'
    # with 'replication_factor', the system chooses the machines, so no moves are suggested
    - run: can chosen.yaml drain a
      exit: 1
      stdout: |
        no: a can't be drained. l would stop.

          Service  Quorum              Then
          l        1 in sync, needs 2  DOWN
          k        2 in sync, needs 2  no spare
          m        2 up, needs 2       no spare

          first:    set 'size: 3' in place of 'replication_factor' for l
                      how: ceph osd pool set POOL size 3
                      cost: disk space for three copies
          instead:  r3 or r4 can be drained
    - run: can chosen.yaml drain r1
      exit: 1
      stdout: |
        no: r1 can't be drained. 3 services would stop.

          Service  Quorum              Then
          l        1 in sync, needs 2  DOWN
          m        1 up, needs 2       DOWN
          k        1 in sync, needs 2  READ-ONLY

          first:    set 'size: 4' in place of 'replication_factor' for l
                    move k from node b to node e
                    move m from node b to node e
                      how: ceph osd pool set POOL size 4
                      how: kafka-reassign-partitions.sh --execute
                      how: add a node there, then nodetool decommission the old one
                      cost: disk space for four copies
                    and more, because this remains:
                      l needs a majority of monitors, which the file lacks
          instead:  r3 or r4 can be drained
    # commands that can't be run, and output that says nothing about the cluster
    # a command that fails may have printed only a part
    - run: can drain broker-1 -- cat topics.txt
      exit: 0
      stdout: |
        yes: broker-1 can be drained. kafka-min2 would have no spare.

          Service     Quorum              Then
          kafka-min2  2 in sync, needs 2  no spare

          keep up:  broker-2 and broker-3
          assumes:  in-sync replicas have caught up, although Kafka lets them lag for 30 s
                    kafka-min2 keeps a majority of controllers
                    to check, run:
                      kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
    - run: can drain broker-1 -- sh -c 'cat topics.txt; exit 1'
      exit: 3
      stdout: |
        no: can't tell whether broker-1 can be drained.

          Service     Quorum              Then
          kafka-min2  2 in sync, needs 2  no spare

          unknown:   'sh' failed, so the outputs can be incomplete
          risk:      if a shard that isn't listed has no spare, it would stop
          find out:  if you know better, add: --assume exports-failed
      stderr: |
        faultline: 'sh' failed, with status 1
        sh: warning[FL099] 'sh' failed, so the outputs can be incomplete
    - run: can drain b1 -- no-such-command
      exit: 2
      stderr: |
        faultline can: can't run 'no-such-command': No such file or directory
    - run: can drain b1 -- ./topics.txt
      exit: 2
      stderr: |
        faultline can: can't run 'topics.txt': Permission denied
    - run: can drain b1 -- echo hello
      exit: 3
      stdout: |
        echo:1:1: error[FL090] this is not in a supported export format
          |
        1 | hello
          | ^
          = fix: 'faultline import' lists the kinds, 'faultline import --how KIND' what to run

          more:  faultline explain FL090

        failed: 1 error
    # a network that is shut down cuts off its members
    - run: can ../odds-simulated/network.yaml drain wan
      exit: 1
      stdout: |
        no: wan can't be killed. 2 services would stop.

          Service  Quorum                 Then
          db       1 reachable, needs 2   DOWN
          └ app    side 1: 1 up, needs 1  WAITS FOR db
          web      side 1: 2 up, needs 1  degraded
    # the longest of several pauses
    - run: can pauses.yaml drain n1
      exit: 1
      stdout: |
        no: n1 can't be drained. 2 services would pause.

          Service  Quorum         Then
          r2       2 up, needs 2  pauses 5 min 5 s
          r3       2 up, needs 2  pauses 7 min
          r1       2 up, needs 2  no spare

          instead:  b or c can be drained
                    if the pause is acceptable, add: --pause 8m
          assumes:  n1 leads r2, because it is listed first
                    n1 leads r3, because it is listed first
    # a shard that has stopped has no spare replicas to keep
    - run: can stopped.yaml drain wan --after "kill n1 n2"
      exit: 0
      stdout: |
        yes: wan can be killed. No service stops because of it.

          Service  Quorum                Then  Data
          db       1 reachable, needs 2  DOWN  may lose writes

- name: can-caveats
  fixture: can-caveats
  steps:
    # a yes that needs members to have lost their votes
    - run: can input.yaml drain n4 --after "drain n2 n3" --pause 10s
      exit: 0
      stdout: |
        yes: n4 can be drained. consul would have no spare.

          Service  Quorum         Then
          consul   2 up, needs 2  no spare

          why:      it needs fewer votes now, because it has removed the missing voters
          first:    check that consul has removed n2 and n3 from its voters
          keep up:  n1 and n5
          assumes:  for consul, failed servers lose their vote
                    check that CleanupDeadServers is 'true':
                      consul operator autopilot get-config
    - run: can input.yaml drain n4 --after "kill n2 then kill n3" --pause 10s
      exit: 0
      stdout: |
        yes: n4 can be drained. consul would have no spare.

          Service  Quorum         Then
          consul   2 up, needs 2  no spare

          why:      it needs fewer votes now, because it has removed the missing voters
          first:    check that consul has removed n2 and n3 from its voters
          keep up:  n1 and n5
          assumes:  for consul, failed servers lose their vote
                    check that CleanupDeadServers is 'true':
                      consul operator autopilot get-config
    - run: can input.yaml drain g2 --after "kill g1"
      exit: 0
      stdout: |
        yes: g2 can be drained. galera would have no spare.

          Service  Quorum         Then
          galera   1 up, needs 1  no spare

          why:      it needs fewer votes now, because it has removed the missing voters
          risk:     if g3 fails meanwhile, the data of galera is offline
          first:    check that galera has removed g1 from its voters
          keep up:  g3
    # a majority of all members is left, they are back, or the voters never change
    - run: can input.yaml drain n3 --after "drain n2" --pause 10s
      exit: 0
      stdout: |
        yes: n3 can be drained. consul keeps running.

          Service  Quorum         Then
          consul   3 up, needs 2  degraded

          why:  it needs fewer votes now, because it has removed the missing voters
    - run: can input.yaml drain n4 --after "drain n2 n3 then heal" --pause 10s
      exit: 0
      stdout: |
        yes: n4 can be drained. consul keeps running.

          Service  Quorum         Then
          consul   4 up, needs 3  degraded
    - run: can input.yaml drain e3 --after "drain e2"
      exit: 0
      stdout: |
        yes: e3 can be drained. etcd would have no spare.

          Service  Quorum         Then
          etcd     3 up, needs 3  no spare

          keep up:  e1, e4 and e5
    # the answer depends on a leader that the file doesn't name
    - run: can input.yaml drain n1
      exit: 1
      stdout: |
        no: n1 can't be drained. consul would pause.

          Service  Quorum         Then
          consul   4 up, needs 3  pauses 10 s

          first:    hand over consul: consul operator raft transfer-leader
          instead:  n2, n3, n4 or n5 can be drained
                    if the pause is acceptable, add: --pause 10s
          assumes:  n1 leads consul, because it is listed first
    - run: can input.yaml drain n3
      exit: 0
      stdout: |
        yes: n3 can be drained. consul keeps running.

          Service  Quorum         Then
          consul   4 up, needs 3  degraded

          risk:   if n3 leads consul, writes pause for 10 s
          first:  if n3 leads consul, hand over: consul operator raft transfer-leader
    - run: can input.yaml drain n2 --after "drain n1"
      exit: 1
      stdout: |
        no: n2 can't be drained. consul would pause.

          Service  Quorum         Then
          consul   3 up, needs 2  pauses 10 s

          why:      it needs fewer votes now, because it has removed the missing voters
          first:    hand over consul: consul operator raft transfer-leader
          instead:  n3, n4, n5 or g1 can be drained
                    if the pause is acceptable, add: --pause 10s
          assumes:  n2 leads consul
    - run: can input.yaml kill m1
      exit: 1
      stdout: |
        no: m1 can't be killed. lagging would lose writes.

          Service  Quorum         Then      Data
          lagging  2 up, needs 2  no spare  LOST WRITES

          why:      it went on without the replicas that had its latest writes
          first:    set 'ack: majority' for lagging
          instead:  n2, n3, n4 or n5 can be killed
          assumes:  m1 leads lagging, because it is listed first
    - run: can input.yaml kill m2
      exit: 0
      stdout: |
        yes: m2 can be killed. lagging would have no spare.

          Service  Quorum         Then
          lagging  2 up, needs 2  no spare

          risk:     if m2 leads lagging, writes may be lost
          keep up:  m1 and m3
    # the export names the leader, until a step replaces it
    - run: can peers.txt drain n1 --assume consul-unlisted
      exit: 0
      stdout: |
        yes: n1 can be drained. consul would have no spare.

          Service  Quorum         Then
          consul   2 up, needs 2  no spare

          keep up:  n2 and n3
          assumes:  it doesn't matter that no output has the states of n1 and n3 (--assume consul-unlisted)
      stderr: |
        peers.txt:1:1: warning[FL099] machines of Consul that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
          |
        1 | Node  ID                                    Address        State     Voter  RaftProtocol
          | ^
        peers.txt:2:1: warning[FL099] no output has the states of n1 and n3
          |
        2 | n1    11111111-1111-1111-1111-111111111111  10.0.0.1:8300  follower  true   3
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: add the output of: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
    - run: can peers.txt drain n2 --assume consul-unlisted
      exit: 1
      stdout: |
        no: n2 can't be drained. consul would pause.

          Service  Quorum         Then
          consul   2 up, needs 2  pauses 10 s

          first:    hand over consul: consul operator raft transfer-leader
          instead:  n1 or n3 can be drained
                    if the pause is acceptable, add: --pause 10s
          assumes:  it doesn't matter that no output has the states of n1 and n3 (--assume consul-unlisted)
      stderr: |
        peers.txt:1:1: warning[FL099] machines of Consul that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
          |
        1 | Node  ID                                    Address        State     Voter  RaftProtocol
          | ^
        peers.txt:2:1: warning[FL099] no output has the states of n1 and n3
          |
        2 | n1    11111111-1111-1111-1111-111111111111  10.0.0.1:8300  follower  true   3
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: add the output of: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
    - run: can peers.txt drain n3 --after "drain n2 then heal" --assume consul-unlisted
      exit: 0
      stdout: |
        yes: n3 can be drained. consul would have no spare.

          Service  Quorum         Then
          consul   2 up, needs 2  no spare

          risk:     if n3 leads consul, writes pause for 10 s
          first:    if n3 leads consul, hand over: consul operator raft transfer-leader
          keep up:  n1 and n2
          assumes:  it doesn't matter that no output has the states of n1 and n3 (--assume consul-unlisted)
      stderr: |
        peers.txt:1:1: warning[FL099] machines of Consul that were down can count as up; this shows their states: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
          |
        1 | Node  ID                                    Address        State     Voter  RaftProtocol
          | ^
        peers.txt:2:1: warning[FL099] no output has the states of n1 and n3
          |
        2 | n1    11111111-1111-1111-1111-111111111111  10.0.0.1:8300  follower  true   3
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: add the output of: consul members; for Nomad, nomad server members; for Vault, vault operator raft autopilot state -format=json
    # whatif explains a quorum that is no majority of all members
    - run: whatif input.yaml kill n2 n3 e2 e3 g1
      exit: 0
      stdout: |
        at risk: if n2, n3, e2 and 2 more fail, 2 of 4 services have no spare.

          Service  Quorum         Now       Data
          galera   2 up, needs 2  no spare  safe
          etcd     3 up, needs 3  no spare  safe
          consul   3 up, needs 2  degraded  safe
          lagging  3 up, needs 2  running   safe

          why:      consul  it needs fewer votes now, because it has removed the missing voters
          pauses:   galera  5 s
          assumes:  for galera, a silent member is removed after 5 s
                    check that evs.suspect_timeout is 'PT5S':
                      mariadb -Ne "SHOW GLOBAL VARIABLES LIKE 'wsrep_provider_options'"

- name: can-hand-over
  why: leaders that another replica can replace before they are stopped
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {x: [r1, r2], y: [r3], z: [r4]}
      services:
        cache:
          system: redis-sentinel
          handover: none
          handover_command: SENTINEL FAILOVER mymaster
          shards:
            cache-0: [r1, r3, r4]
            cache-1: [r2, r3, r4]
        db:
          system: primary-standby
          handover_command: pg_ctl promote
          replicas: [r1, {at: r3, role: standby}]
        etcd: {replicas: [r1, r2, r3]}
  steps:
    - run: can input.yaml drain r2
      exit: 1
      stdout: |
        no: r2 can't be drained. cache would pause.

          Service  Quorum         Then
          cache-1  primary + 1    pauses 32 s
          etcd     2 up, needs 2  no spare

          first:    hand over cache-1: SENTINEL FAILOVER mymaster
          instead:  y or z can be drained
                    if the pause is acceptable, add: --pause 35s
          assumes:  Raft for etcd, since no 'system' is set
    - run: can input.yaml drain r2 --format json
      exit: 1
      stdout: |
        {"faultline": 1, "file": "input.yaml", "can": false, "stops": [
          {"service": "cache", "name": "cache-1", "harm": "pause", "pause_s": 32, "why": "detect 30 s + promote 2 s"}], "first": [
          {"do": "hand-over", "service": "cache", "name": "cache-1", "shards": 1, "command": "SENTINEL FAILOVER mymaster"}], "advice": [
          {"kind": "accept", "options": ["--pause", "35s"]}], "instead": ["/y", "/z"], "settled": true, "behind": [], "removed_voters": [], "if_leader": [], "answer": "no", "doubts": [
          {"id": "redis-sentinel-sentinels", "service": "cache", "text": "cache needs a majority of sentinels, which the file lacks", "reading": "service", "run": "redis-cli -p 26379 SENTINEL SENTINELS NAME", "fix": "add them with the system redis-sentinels, and needs: {sentinels: freeze}", "decides": false}], "headline": "r2 can't be drained. cache would pause.", "columns": ["Service", "Quorum", "Then"], "rows": [["cache-1", "primary + 1", "pauses 32 s"], ["etcd", "2 up, needs 2", "no spare"]], "lines": [
          {"label": "first", "text": "hand over cache-1", "command": "SENTINEL FAILOVER mymaster"},
          {"label": "instead", "text": "y or z can be drained"},
          {"label": "instead", "text": "if the pause is acceptable, add", "command": "--pause 35s"},
          {"label": "assumes", "text": "Raft for etcd, since no 'system' is set"}]}
    - run: can input.yaml kill r1
      exit: 1
      stdout: |
        no: r1 can't be killed. db would stop, cache would lose writes.

          Service  Quorum         Then         Data
          db       primary down   STALE READS  may lose 1 s
          cache-0  primary + 1    pauses 32 s  LOST 1 s
          etcd     2 up, needs 2  no spare     safe

          why:      cache-0  the replica on r3 was behind when it took over
          first:    hand over cache-0: SENTINEL FAILOVER mymaster
                    hand over db: pg_ctl promote
          instead:  y or z can be killed
          assumes:  Raft for etcd, since no 'system' is set
    - run: can input.yaml drain x
      exit: 1
      stdout: |
        no: x can't be drained. 2 services would stop.

          Service          Quorum         Then
          etcd             1 up, needs 2  DOWN
          db               primary down   STALE READS
          cache, 2 shards  primary + 1    pauses 32 s

          first:    hand over db: pg_ctl promote
                    hand over 2 shards of cache: SENTINEL FAILOVER mymaster
                    move etcd from r2 to r4
          instead:  y or z can be drained
          assumes:  Raft for etcd, since no 'system' is set
                    set 'system' to what it runs, or to stateless for an app
    - run: can ../../../topologies/consul-three-datacenters.yaml drain dc-nyc
      exit: 1
      stdout: |
        no: dc-nyc can't be drained. 2 services would stop.

          Service               Quorum         Then
          catalogue, shard nyc  0 up, needs 2  DOWN
          federation            0 up, needs 2  STALE READS

- name: can-headroom-levels
  why: the second failure is at each level that the step names, in any order
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {r1: [n1, n2], r2: [n3], r3: [n4], r4: [n5], r5: [x]}
      shared: {p: {members: [r4]}}
      services:
        db: {system: etcd, replicas: [n3, n1, n2, n4, n5]}
  steps:
    - run: can input.yaml drain x r4 --headroom 1
      exit: 1
      stdout: |
        no: x and r4 can't be drained together. Too little headroom would be left.

          Service  Quorum         Then
          db       4 up, needs 3  degraded

          why:      db would not survive 1 more failure
          instead:  x alone can be drained
    - run: can input.yaml drain r4 x --headroom 1
      exit: 1
      stdout: |
        no: r4 and x can't be drained together. Too little headroom would be left.

          Service  Quorum         Then
          db       4 up, needs 3  degraded

          why:      db would not survive 1 more failure
          instead:  x alone can be drained

- name: can-last-copy
  why: what is left of the data if another machine fails meanwhile
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [db1, db2, db3, disk]
      services:
        shop:
          system: primary-standby
          every: 24h
          replicas: [db1, {at: db2, role: standby}, {at: disk, role: backup}]
        cache: {replicas: [db1, {at: db3, role: learner}]}
  steps:
    - run: can input.yaml drain db2
      exit: 0
      stdout: |
        yes: db2 can be drained. shop keeps running.

          Service  Quorum        Then
          shop     primary only  degraded

          risk:     if db1 fails meanwhile, only a backup of shop is left
          keep up:  db1
          assumes:  Raft for cache, since no 'system' is set
    - run: can input.yaml drain db2 --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "can": true, "stops": [], "first": [], "instead": [], "no_spare": 1, "next": {"domain": "/db1", "stops": 2, "loses": 0}, "data_risk": {"domain": "/db1", "data": "backup", "shards": 1}, "keep_up": ["/db1"], "settled": true, "behind": [], "removed_voters": [], "if_leader": [], "answer": "yes", "doubts": [], "headline": "db2 can be drained. shop keeps running.", "columns": ["Service", "Quorum", "Then"], "rows": [["shop", "primary only", "degraded"]], "lines": [
          {"label": "risk", "text": "if db1 fails meanwhile, only a backup of shop is left"},
          {"label": "keep up", "text": "db1"},
          {"label": "assumes", "text": "Raft for cache, since no 'system' is set"}]}
    - run: can input.yaml drain db3
      exit: 0
      stdout: |
        yes: db3 can be drained. cache keeps running.

          Service  Quorum        Then
          cache    primary only  degraded

          risk:     if db1 fails meanwhile, the data of cache is offline
          keep up:  db1
          assumes:  Raft for cache, since no 'system' is set
    - run: can input.yaml drain db2 and drain db3
      exit: 0
      stdout: |
        yes: db2 and db3 can be drained together. 2 services keep running.

          Service  Quorum        Then
          shop     primary only  degraded
          cache    primary only  degraded

          risk:     if db1 fails meanwhile, the data of cache is offline
          keep up:  db1
          assumes:  Raft for cache, since no 'system' is set
    - run: can input.yaml drain disk
      exit: 0
      stdout: |
        yes: disk can be drained. shop keeps running.

          Service  Quorum       Then
          shop     primary + 1  degraded

          assumes:  Raft for cache, since no 'system' is set

- name: can-next-loss
  why: the loss of all data of one shard is worse than that of recent writes of two
  files:
    input.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {az-1: [n1, n2], az-2: [n3, n4], az-3: [n5, n6]}
      services:
        db: {system: postgres-patroni, shards: {a: [n3, n5], b: [n3, n5]}}
        kv: {system: etcd, replicas: [n1, n3, n5]}
        solo: {system: etcd, replicas: [n6]}
  run: can input.yaml drain n1
  exit: 0
  stdout: |
    yes: n1 can be drained. kv would have no spare.

      Service  Quorum         Then
      kv       2 up, needs 2  no spare

      keep up:  n3 and n5

- name: can-with-needs
  why: the next failure is found also if a service needs another
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4, n5]
      services:
        kv: {system: etcd, replicas: [n1, n2, n3]}
        app: {system: load-balancer, needs: [kv], replicas: [n4, n5]}
  run: can input.yaml drain n1
  exit: 0
  stdout: |
    yes: n1 can be drained. kv would have no spare.

      Service  Quorum         Then
      kv       2 up, needs 2  no spare

      keep up:  n2 and n3

- name: from-without-values
  fixture: from-without-values
  steps:
    # the default of min_insync is not the value of the cluster
    - run: can kafka.yaml drain broker-1
      exit: 1
      stdout: |
        no: can't tell whether broker-1 can be drained.

          Service          Quorum              Then      In doubt
          o, 3 partitions  1 in sync, needs 1  no spare  (1)(2)

          already down:  broker-3
          unknown:       (1)  'min_insync' is 1 by default, but 2 in the export
                         (2)  o needs a majority of controllers, which the exports don't show
          risk:          (1)  if min_insync is 2, o would stop
                         (2)  if they run on the same machines, they could lose their quorum
          find out:      (1)  set 'min_insync' in the file
                              or, if you know better, add: --assume kafka-min_insync
                         (2)  run:
                                kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
                              or, if you know better, add: --assume kafka-controllers
      stderr: |
        kafka.yaml:5:3: warning[FL096] 'min_insync' is 1 by default, but 2 in the export
          |
        5 |   o: {system: kafka, groups: {from: {file: topics.txt}}}
          |   ^
          --> topics.txt:1:8
          |
        1 | Topic: o    TopicId: abc    PartitionCount: 3   ReplicationFactor: 3    Configs: min.insync.replicas=2
          |        - set here
    # replicas without a role have the usual one of the system
    - run: can table.yaml drain a
      exit: 1
      stdout: |
        no: a can't be drained. s would stop.

          Service  Quorum        Then
          s        primary down  STALE READS

          first:    hand over g:
                      stop writes, promote a standby, and let the old primary follow it
          instead:  b can be drained

- name: standby-without-system
  why: a standby without a system takes over by itself, and the answer says so
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services:
        db: {replicas: [{at: n1, role: primary}, {at: n2, role: standby}]}
  steps:
    - run: check input.yaml
      exit: 0
      stdout: |
        input.yaml: no requirements are set. No single failure stops a service.
          = fix: add 'survive: [node]' to each service that must outlive the failure of one node

          If one fails    node
          db            ? loses writes, pauses 1 s

          unknown:  db has standbys, but no 'system' that says who promotes them
          assumes:  for db, standbys take over automatically, since 'system' is not set

        passed: no requirements are set
    - run: whatif --verbose input.yaml kill n1
      exit: 0
      stdout: |
        data loss: if n1 fails, db loses writes.

          Service  Quorum        Now       Data         RPO        RTO  In doubt
          db       primary only  no spare  LOST WRITES  unbounded  1 s  yes

          why:       1 of 2 replicas is up
                     losing one more can cause an outage
                     the only remaining copy was lagging by an unknown amount
                     the service has resumed, so the missing writes are permanently lost
                     a standby was promoted
          unknown:   db has standbys, but no 'system' that says who promotes them
          risk:      if failover is manual, the result is worse
          find out:  if a person promotes them, set primary-standby; otherwise, set 'failover: auto'
                     or, if you know better, add: --assume standbys
          pauses:    1 s
                     detect 1 s
          assumes:   Raft for db, since no 'system' is set
    - run: can input.yaml drain n1
      exit: 1
      stdout: |
        no: can't tell whether n1 can be drained.

          Service  Quorum        Then      In doubt
          db       primary only  no spare  yes

          unknown:   db has standbys, but no 'system' that says who promotes them
          risk:      if failover is manual, db would stop
          find out:  if a person promotes them, set primary-standby; otherwise, set 'failover: auto'
                     or, if you know better, add: --assume standbys
          instead:   n2 or n3 can be drained
          assumes:   Raft for db, since no 'system' is set
    - run: can input.yaml drain n1 --format json
      exit: 1
      stdout: |
        {"faultline": 1, "file": "input.yaml", "can": false, "incomplete": "db has standbys, but no 'system' that says who promotes them", "stops": [], "first": [], "instead": ["/n2", "/n3"], "settled": true, "behind": [], "removed_voters": [], "if_leader": [], "answer": "unknown", "doubts": [
          {"id": "standbys", "service": "db", "text": "db has standbys, but no 'system' that says who promotes them", "reading": "value", "fix": "if a person promotes them, set primary-standby; otherwise, set 'failover: auto'", "decides": true}], "headline": "can't tell whether n1 can be drained.", "columns": ["Service", "Quorum", "Then", "In doubt"], "rows": [["db", "primary only", "no spare", "yes"]], "lines": [
          {"label": "unknown", "text": "db has standbys, but no 'system' that says who promotes them"},
          {"label": "risk", "text": "if failover is manual, db would stop"},
          {"label": "find out", "text": "if a person promotes them, set primary-standby; otherwise, set 'failover: auto'"},
          {"label": "find out", "text": "or, if you know better, add", "command": "--assume standbys"},
          {"label": "instead", "text": "n2 or n3 can be drained"},
          {"label": "assumes", "text": "Raft for db, since no 'system' is set"}]}

- name: outage-hidden-zookeeper
  why: Two of three servers are gone, so ZooKeeper stops. The answer names only a possible loss of writes.
  yaml: |
    faultline: 1
    levels: [dc, host]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      zk: {system: zookeeper, replicas: [n1, n2, n3]}
  run: can FILE kill dc1
  exit: 1
  text: ['(?i)stop|offline|outage|quorum|unavailable']

- name: can-yes-repeats-the-question
  why: A yes that is pasted into a ticket must say what was asked.
  yaml: |
    faultline: 1
    levels: [dc, host]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      etcd: {system: etcd, replicas: [n1, n2, n3]}
  run: can FILE drain n1
  exit: 0
  text: ['^yes: n1 can be drained\. etcd would have no spare']

- name: can-repeats-mixed-verbs
  why: Both verbs are part of the question.
  yaml: |
    faultline: 1
    levels: [dc, host]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      etcd: {system: etcd, replicas: [n1, n2, n3]}
  run: can FILE drain n1 and kill n2
  exit: 1
  text: ['^no: n1 can''t be drained with n2 killed\. etcd would stop']

- name: can-names-the-cause-before-its-victims
  why: web comes first in the file, but only stops because of etcd.
  yaml: |
    faultline: 1
    levels: [dc, host]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      web: {system: load-balancer, needs: [etcd], replicas: [n1, n3]}
      etcd: {system: etcd, replicas: [n1, n2, n3]}
  run: can FILE drain dc1
  exit: 1
  text: ['etcd +1 up, needs 2 +DOWN\n +└ web .*WAITS FOR etcd']

- name: can-outage-before-lost-writes
  why: One service stops, and another one only risks recent writes.
  yaml: |
    faultline: 1
    levels: [dc, host]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      db: {system: primary-standby, failover: auto, replicas: [n1, n3]}
      etcd: {system: etcd, replicas: [n1, n2, n3]}
  run: can FILE kill dc1
  exit: 1
  text: ['killed\. etcd would stop, db would lose writes\.(.*\n)+ +etcd .*DOWN.*\n +db .*LOST 1 s']

- name: can-without-data-has-no-votes
  why: A service without data has no votes, writes or shards.
  yaml: |
    faultline: 1
    levels: [dc, host]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      grafana: {system: load-balancer, replicas: [n3]}
  run: can FILE drain n3
  exit: 1
  text: [grafana +0 of 1 up +DOWN]
  not_text: ['vote|shard|writes']

- name: can-no-handover-for-a-lost-quorum
  why: Two of three servers are gone, whichever leads.
  yaml: |
    faultline: 1
    levels: [dc, host]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      consul: {system: consul, replicas: [n1, n2, n3]}
  run: can FILE drain n1 n2
  exit: 1
  text: ['1 up, needs 2']
  not_text: [hand over]

- name: can-names-the-option-for-a-pause
  why: A failover is what a pair is for, so its pause may be acceptable.
  yaml: |
    faultline: 1
    levels: [dc, host]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      disk: {system: drbd, replicas: [n1, n3]}
  run: can FILE kill n1
  exit: 1
  text: [--pause 20s]

- name: can-accepts-the-named-pause
  why: The option that the no names makes it a yes.
  yaml: |
    faultline: 1
    levels: [dc, host]
    topology: {dc1: [n1, n2], dc2: [n3]}
    services:
      disk: {system: drbd, replicas: [n1, n3]}
  run: can FILE kill n1 --pause 16s
  exit: 0
  text: [^yes]

- name: can-names-no-invented-service
  why: The file has no service for the zones of a region, and the other region still serves.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {us-east-1: [e1a, e1b, e1c], us-west-2: [w2a, w2b, w2c]}
    services:
      table: {system: dynamodb-mrec, replicas: [us-east-1, us-west-2]}
  run: can FILE kill us-east-1
  exit: 1
  text: [table would fail some requests]
  not_text: ['(?m)^(no|outage).*\(azs\)', DOWN]

- name: needless-move
  why: The app only waits for its database, so it can stay.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      db: {system: etcd, replicas: [n1, n3, n4]}
      app: {system: stateless, replicas: [n1, n3], needs: [db]}
  run: can FILE drain c
  exit: 1
  text: [move db]
  not_text: [move app, more moves]

- name: may-stop-but-not-lose
  why: The no says why the permission isn't enough.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      ci: {system: jenkins, replicas: [n2], survive: none}
  run: can FILE kill n2
  exit: 1
  text: [Data could be lost, 'ci may stop, but not lose data', 'may_lose: all']
  not_text: [would stop]

- name: headroom-undecided
  why: A search that reaches its limit has shown nothing.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n(1..30)], b: [m(1..30)], c: [o(1..30)]}
    services:
      db: {system: stateless, replicas: [n(1..30), m(1..30)]}
      cache: {system: stateless, replicas: [n(1..20), m(1..20)]}
      queue: {system: stateless, replicas: [n(6..25), m(6..25)]}
      auth: {system: stateless, replicas: [n(11..28), m(11..28)]}
      app:
        system: stateless
        replicas: [n(1..30), m(1..30), o(1..30)]
        needs: {db: {in: az}, cache: {in: az}, queue: {in: az}, auth: {in: az}}
  run: can FILE drain n1 --headroom 8 -f json
  exit: 1
  text: ['"answer": ?"unknown"', smaller --headroom]

- name: switchover-before-a-kill
  why: A switchover saves the writes of an asynchronous primary, and needs no new machine.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      etcd: {system: etcd, replicas: [n1, n2, n3]}
      pg: {system: patroni, replicas: [n1, n2, n3], needs: [etcd], rto: 1m}
  run: can FILE kill n1
  exit: 1
  text: [patronictl switchover]
  not_text: [move pg]

- name: can-takes-topology
  why: r1 has two of three brokers.
  files:
    topics.txt: |
      Topic: t	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: t	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3
    racks.csv: |
      node,rack
      broker-1,r1
      broker-2,r1
      broker-3,r2
  run: can topics.txt --topology racks.csv drain r1
  exit: 1
  text: ["^no: r1 can't be drained"]

- name: forget-needs-a-cluster
  why: Files have no remembered members.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: can FILE drain n1 --forget
  exit: 2
  text: [--forget needs --connect]

- name: replica-on-zone-1
  why: The only copy is somewhere in zone a, so it may be on n2.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4]}
    services:
      db: {system: primary-backup, replicas: [a]}
  run: can FILE drain n2
  exit: 1

- name: region-drain-1
  why: Each region's API uses its own replica of the global table, so the other two regions are unaffected.
  yaml: |
    faultline: 1
    levels: [region]
    topology: [us, eu, ap]
    services:
      sessions: {system: dynamodb-mrec, replicas: [us, eu, ap]}
      api: {system: stateless, replicas: [us, eu, ap], needs: {sessions: {in: region}}, survive: [region]}
  run: can FILE drain eu
  exit: 0

- name: survive-none-1
  why: A lone dashboard that is allowed to stop doesn't block its machine, and the yes names it.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, mon], b: [n2], c: [n3]}
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
      grafana: {system: stateless, replicas: [mon], survive: none}
  run: can FILE drain mon
  exit: 0
  text: [grafana]

- name: survive-none-3
  why: The same from the command line.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, mon], b: [n2], c: [n3]}
    services:
      db: {system: etcd, replicas: [n1, n2, n3]}
      wiki: {system: primary-backup, replicas: [mon]}
  run: can FILE drain mon --may-stop wiki
  exit: 0
  text: [wiki]

- name: external-killed
  why: An external service can be killed by its name.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {us: [a, b, c], eu: [d, e]}
    services:
      pay: {system: external}
      shop: {system: stateless, replicas: [a, d], needs: [pay]}
  run: can FILE kill pay
  exit: 1
  text: ['shop .*WAITS FOR pay']

- name: own-key-is-parameter
  why: A system's parameter keeps its meaning if it begins with x-.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6]}
    systems: {mine: {params: {x-n: 1}, write: $x-n, read: 1}}
    services:
      db: {system: mine, x-n: 2, replicas: [n1, n3]}
  run: can FILE drain n3
  exit: 1

- name: only-machine-of-zone
  why: A managed replica is on none of the machines that the file lists.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      db: {system: rds-multi-az, replicas: [a, b]}
      files: {system: s3, replicas: [east]}
      jobs: {system: lambda, replicas: [west]}
  run: can FILE kill n1
  exit: 0
  text: [No service uses it]

- name: all-zones-of-region
  why: A region fails with its zones.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      db: {system: rds-multi-az, replicas: [a, b]}
      files: {system: s3, replicas: [east]}
      jobs: {system: lambda, replicas: [west]}
  run: can FILE kill x y
  exit: 1
  text: [jobs would stop]

- name: only-machine-own-replica
  why: A replica that isn't managed can be on that machine.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      db: {system: rds-multi-az, replicas: [a, b]}
      files: {system: s3, replicas: [east]}
      jobs: {system: lambda, replicas: [west]}
      web: {system: stateless, replicas: [a]}
  run: can FILE drain n1
  exit: 1
  text: [web would stop]
  not_text: ['(?m)^  db ']

- name: stale-clients
  why: >-
    After a planned ElastiCache failover, clients can stay on the old primary and get READONLY errors for 10 minutes or
    until a restart (ioredis issue 1907, redisson issue 5396). The answer must name what it assumes of clients.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {r1: [r1-a, r1-b, r1-c]}
    services:
      cache: {system: elasticache, replicas: [r1-a, r1-b]}
      app: {system: stateless, replicas: [r1-b, r1-c], needs: [cache]}
  run: can FILE drain r1-a
  text: [clients reconnect]

- name: domain-unknown-lists-some
  why: A name that is like none gets some that exist.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1, n4], b: [n2], c: [n3]}
    services:
      web: {system: stateless, replicas: [n1]}
  run: can FILE drain frankfurt
  text: ["the topology has 'a', 'b'"]

- name: bad-advice-1
  why: Moving a data copy onto the witness puts two of three votes on one machine.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {fra: [esx1, sql1], muc: [esx2, sql2], w: [fsw]}
    services:
      san: {system: stretch-cluster, replicas: [esx1, esx2, {at: fsw, role: witness}], survive: [dc]}
  run: can FILE drain muc
  not_text: [esx2 to fsw]

- name: wrong-next-failure-1
  why: nas stops media whether n1 is drained or not. The new risk is n2 or n3.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, nas]
    services:
      etcd: {system: etcd, replicas: [n1, n2, n3]}
      media: {system: single, replicas: [nas]}
      tv: {system: stateless, replicas: [n2, n3], needs: [media]}
  run: can FILE drain n1
  exit: 0
  text: ['\bn[23]\b']

- name: phantom-service-1
  why: us-east-1 is a region, not a service, and it does not stop.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {us-east-1: [a, b, c]}
    services:
      uploads: {system: s3, replicas: [us-east-1]}
  run: can FILE drain a
  exit: 0
  not_text: ['us-east-1 (has|have|stops?)\b']

- name: garbled-1
  why: "'after 0 at the earliest' is not a time."
  yaml: |
    faultline: 1
    levels: [az]
    topology: [a, b, c]
    services:
      db: {system: aurora, replicas: [a, b]}
  run: can FILE drain b
  exit: 0
  not_text: [after 0 at]

- name: last-spare-1
  why: >-
    With the default of three copies, some ranges have no spare while one of five nodes is down (cockroach issue 21496).
    The yes is right, but it promises a spare that --headroom 1 denies.
  yaml: |
    faultline: 1
    levels: [node]
    topology: ["n(1..5)"]
    services:
      orders: {system: cockroachdb, replicas: ["n(1..5)"]}
  run: can FILE drain n4
  exit: 0
  text: ["(?i)no spare|without a spare|unknown|can't tell"]
  not_text: ['(?i)no service loses its last spare']

- name: yugabytedb-two-of-three-stopped-can
  why: >-
    A tablet drops a dead peer after 15 min, not when it is stopped (follower_unavailable_considered_failed_sec;
    yugabyte/yugabyte-db issue 2337).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [t1, t2, t3]
    services:
      t: {system: yugabytedb, replicas: [t1, t2, t3]}
  run: can FILE drain t1 t2
  exit: 1

- name: active-passive-active-region-drained
  why: "The system's own note: a failover is manual."
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {eu: {eu-a: [e1, e2], eu-b: [e3, e4], eu-c: [e5, e6]}, us: {us-a: [u1, u2], us-b: [u3, u4], us-c: [u5, u6]}}
    services:
      shop: {system: active-passive, replicas: [eu, us]}
  run: can FILE drain eu
  exit: 1
  text: ['^no: ']

- name: server-with-a-backup-rebooted
  why: A backup takes no requests.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [erp], rack-2: [nas]}
    services:
      erp: {system: primary-backup, replicas: [erp, nas]}
  run: can FILE drain erp
  exit: 1
  text: ['^no: ']
