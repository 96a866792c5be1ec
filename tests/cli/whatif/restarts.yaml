- name: kafka-restart
  why: a restarted broker has failed for the others, so one that stayed up leads
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {a: [n1], b: [n2], c: [n3]}
      systems:
        unnoticed: {like: kafka, after_crash: resumes}
      services:
        ctl: {system: kraft, replicas: [n1, n2, n3]}
        db: {system: kafka, min_insync: 2, replicas: [n1, n2, n3], needs: {ctl: freeze}}
        fast: {system: kafka-acks1, replicas: [n1, n2, n3], needs: {ctl: freeze}}
        old: {system: unnoticed, replicas: [n1, n2, n3]}
  steps:
    - run: whatif --format json input.yaml kill n1 and heal n1
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "killed": [], "drained": [], "cuts": [], "services": [
          {"name": "ctl", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 1},
          {"name": "db", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 9},
          {"name": "fast", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 0, "tail": 1, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 30, "rto_s": 9},
          {"name": "old", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 0, "tail": 1, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 30, "rto_s": 0}], "leaders": {"to": [], "votes": 0, "machines": []}, "groups": [
          {"service": "ctl", "name": "ctl", "replicas": 3, "live": 3, "leader": "/a/n1", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 1, "why": "all 3 replicas are up"},
          {"service": "db", "name": "db", "replicas": 3, "live": 3, "leader": "/b/n2", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 9, "why": "all 3 replicas are up"},
          {"service": "fast", "name": "fast", "replicas": 3, "live": 3, "leader": "/b/n2", "status": "ok", "writes": "yes", "reads": "yes", "data": "tail", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 30, "rto_s": 9, "why": "all 3 replicas are up; recent writes may be lost: the old leader acknowledged them alone, and the new one may lack them; the service has resumed, so the missing writes are permanently lost"},
          {"service": "old", "name": "old", "replicas": 3, "live": 3, "leader": "/a/n1", "status": "ok", "writes": "yes", "reads": "yes", "data": "tail", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 30, "rto_s": 0, "why": "all 3 replicas are up; recent writes may be lost: the leader was killed before it flushed them to disk, and the others copied its data; the service has resumed, so the missing writes are permanently lost"}], "assumes": [
          {"service": "db", "text": "producers wait for all in-sync replicas, with acks=all", "run": "grep -h 'acks = ' LOG", "expect": "-1", "setting": "acks", "allowed": ["-1", "all"]}]}
    - run: whatif --verbose input.yaml kill n1 and heal n1
      exit: 0
      stdout: |
        data loss: after 'kill n1 and heal n1', 2 of 4 services lose writes.

          Service  Quorum              Now      Data       RPO   RTO
          fast     3 up, needs 1       running  LOST 30 s  30 s  9 s
          old      3 in sync, needs 1  running  LOST 30 s  30 s  0
          ctl      3 up, needs 2       running  safe       0     1 s
          db       3 in sync, needs 2  running  safe       0     9 s

          why:      fast  all 3 replicas are up
                          recent writes may be lost: the old leader acknowledged them alone, and the new one may lack them
                          the service has resumed, so the missing writes are permanently lost
                    old   all 3 replicas are up
                          recent writes may be lost: the leader was killed before it flushed them to disk, and the others copied its data
                          the service has resumed, so the missing writes are permanently lost
          pauses:   fast and db  9 s
                                 detect 9 s
                    ctl          1 s
                                 elect 1 s
          assumes:  for db, producers wait for all in-sync replicas, with acks=all
                    check that acks is '-1': grep -h 'acks = ' LOG
    - run: whatif --verbose input.yaml kill n2 and heal n2
      exit: 0
      stdout: |
        ok: after 'kill n2 and heal n2', all 4 services keep running.

          Service  Quorum              Now      Data  RPO  RTO
          ctl      3 up, needs 2       running  safe  0    0
          db       3 in sync, needs 2  running  safe  0    9 s
          fast     3 up, needs 1       running  safe  0    0
          old      3 in sync, needs 1  running  safe  0    0

          pauses:   db  9 s
                        detect 9 s
          assumes:  for db, a silent broker is replaced after 9 s
                    check that broker.session.timeout.ms is '9000' or not set:
                      kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers
    - run: whatif --format json input.yaml kill n1 n2 then heal n2
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "killed": ["/a/n1"], "drained": [], "cuts": [], "services": [
          {"name": "ctl", "status": "at-risk", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 1},
          {"name": "db", "status": "at-risk", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 9},
          {"name": "fast", "status": "degraded", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 0, "tail": 1, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 30, "rto_s": 9},
          {"name": "old", "status": "degraded", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 0}], "leaders": {"to": [], "votes": 0, "machines": [
           {"domain": "/b/n2", "before": 0, "now": 3.5},
           {"domain": "/c/n3", "before": 0, "now": 0.5}]}, "groups": [
          {"service": "ctl", "name": "ctl", "replicas": 3, "live": 2, "leader": "/b/n2", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 1, "why": "2 of 3 replicas are up; losing one more can cause an outage"},
          {"service": "db", "name": "db", "replicas": 3, "live": 2, "leader": "/c/n3", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 9, "why": "2 of 3 replicas are up; losing one more can cause an outage"},
          {"service": "fast", "name": "fast", "replicas": 3, "live": 2, "leader": "/c/n3", "status": "degraded", "writes": "yes", "reads": "yes", "data": "tail", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 30, "rto_s": 9, "why": "2 of 3 replicas are up; recent writes may be lost: the leader has failed, and only it was guaranteed to have them; the service has resumed, so the missing writes are permanently lost"},
          {"service": "old", "name": "old", "replicas": 3, "live": 2, "leader": "/c/n3", "status": "degraded", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 0, "why": "2 of 3 replicas are up"}], "assumes": [
          {"service": "old", "text": "a majority of controllers", "fix": "add needs: {ctl: freeze}"}], "doubts": [
          {"id": "unnoticed-controllers", "service": "old", "text": "old depends on a majority of controllers, but has no 'needs' for them", "reading": "service", "run": "kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication", "fix": "add needs: {ctl: freeze}", "decides": true}]}

- name: whatif-back-in-part
  why: what comes back in part is not "ok again"
  files:
    input.yaml: |
      faultline: 1
      levels: [dc, node]
      topology: {d1: [a, b, c], d2: [x, y, z], d3: [p, q]}
      services:
        part: {write: majority in local dc, read: majority in local dc, replicas: [a, b, c, x, y, z]}
        app: {needs: [db], replicas: [q]}
        db: {groups: {d0: [a], d1: [x]}}
  run: whatif --verbose input.yaml kill a b c x y then heal x y then heal
  exit: 0
  stdout: |
    outage: if a, b, c and 2 more fail, all 3 services stop.

      Service       Quorum              Now           Data             RPO        RTO
      db, 2 shards  0 up, needs 1       DOWN          OFFLINE          unbounded  unbounded
      └ app         1 up, needs 1       WAITS FOR db  safe             0          unbounded
      part          0 of 2 datacenters  DOWN          may lose writes  unbounded  unbounded

      why:      db    its only replica is unavailable
                      no copy of the data is up, and there is no backup
                part  no domain at level dc has enough replicas to read or write, 1 is needed: d1 has 0 of 2
                      recent writes may be lost: 5 of the 6 replicas that acknowledged writes are down
                app   its dependency db is not readable
      way out:  db    bring back a, b, c, x and y
                part  bring back a, b, c, x and y
                      or force a quorum on z, if possible (loses recent writes)

    outage: if x and y come back, db stops, part loses writes.

      Service       Quorum              Now                 Data         RPO        RTO
      db, shard d0  0 up, needs 1       DOWN                OFFLINE      unbounded  unbounded
      db, shard d1  1 up, needs 1       running             safe         0          1 s
      └ app         1 up, needs 1       SOME REQUESTS FAIL  safe         0          1 s
      part          1 of 2 datacenters  SOME REQUESTS FAIL  LOST WRITES  unbounded  1 s

      why:      db, shard d0  its only replica is unavailable
                              no copy of the data is up, and there is no backup
                part          only 1 of 2 domains at level dc has enough replicas to read or write: d1 has 0 of 2
                              recent writes may be lost: 3 of the 6 replicas that acknowledged writes are down
                              the service has resumed, so the missing writes are permanently lost
                app           only 1 of 2 shards of its dependency db is available
      way out:  db and app  bring back a
                part        bring back a, b and c
      pauses:   part and db  1 s
                             elect 1 s
                app          1 s, because of db
                             wait for db 1 s

    data loss: after 'heal', part loses writes.

      Service       Quorum                        Now      Data         RPO        RTO
      part          3 up, needs 2 per datacenter  running  LOST WRITES  unbounded  0
      app           1 up, needs 1                 running  safe         0          1 s
      db, 2 shards  1 up, needs 1                 running  safe         0          1 s

      why:      part  all 6 replicas are up
                      the service resumed without its most recent writes
                      they are permanently lost
      pauses:   app  1 s, because of db
                     wait for db 1 s
                db   up to 1 s
                     elect 1 s
      assumes:  Raft for app and db, since no 'system' is set

- name: whatif-black-start
  why: services that need each other to start stay down after a power cut, and are named, until one is started by hand
  files:
    input.yaml: |
      faultline: 1
      levels: [dc, node]
      topology: {d1: [a1, a2], d2: [b1]}
      services:
        dns: {needs: {dhcp: start}, replicas: [a1]}
        dhcp: {needs: [auth], replicas: [a2]}
        auth: {needs: {dns: start}, replicas: [b1]}
      scenarios: {dark: [kill d1 d2, heal, accept auth]}
  steps:
    - run: whatif --verbose input.yaml --scenario dark
      exit: 0
      stdout: |
        outage: if d1 and d2 fail, all 3 services stop.

          Service  Quorum         Now   Data     RPO        RTO
          dns      0 up, needs 1  DOWN  OFFLINE  unbounded  unbounded
          dhcp     0 up, needs 1  DOWN  OFFLINE  unbounded  unbounded
          auth     0 up, needs 1  DOWN  OFFLINE  unbounded  unbounded

          why:      dns and auth  its only replica is unavailable
                                  no copy of the data is up, and there is no backup
                    dhcp          its dependency auth is not readable
                                  its only replica is unavailable
                                  no copy of the data is up, and there is no backup
          way out:  dns and auth  bring back d1 and d2
                                  then start it by hand

        outage: after 'heal', all 3 services stop.

          Service   Quorum         Now             Data  RPO  RTO
          dns       0 up, needs 1  WAITS FOR dhcp  safe  0    unbounded
          └ auth    0 up, needs 1  WAITS FOR dns   safe  0    unbounded
            └ dhcp  1 up, needs 1  WAITS FOR auth  safe  0    unbounded

          why:      dns   1 replica can't start until its dependency dhcp is accepting writes
                          services dns, dhcp and auth are waiting for each other to start
                          an operator must start one of them with 'accept'
                    dhcp  its dependency auth is not readable
                    auth  1 replica can't start until its dependency dns is accepting writes
                          services dns, dhcp and auth are waiting for each other to start
                          an operator must start one of them with 'accept'
          way out:  dns  start it by hand

        recovered: after 'accept auth', all 3 services keep running.

          Service  Quorum         Now      Data  RPO  RTO
          dns      1 up, needs 1  running  safe  0    1 s
          dhcp     1 up, needs 1  running  safe  0    1 s
          auth     1 up, needs 1  running  safe  0    1 s

          pauses:   dns and auth  1 s
                                  elect 1 s
                    dhcp          1 s, because of auth
                                  wait for auth 1 s
          assumes:  Raft for dns, dhcp and auth, since no 'system' is set
    - run: render input.yaml --size 100x24 --panel groups -k "<Tab>" kill d1 d2 then heal
      exit: 0
      stdout: |2
         input.yaml (simulation)                                           Replicas  Map  Shards  Timeline

          OUTAGE   All 3 services stop.

         Step                        dns                  dhcp                 1 more
         0   start                   running              running
         1   kill d1 d2               DATA OFFLINE         DATA OFFLINE
        >2   heal  here               WAITS FOR dhcp       WAITS FOR auth
         ─ Details ────────────────────────────────────────────────────────────────────────────────────────
          Step 2, heal: all 3 services stop.
          Service   Quorum         Now             Data
          dns       0 up, needs 1  WAITS FOR dhcp  safe
          └ auth    0 up, needs 1  WAITS FOR dns   safe
            └ dhcp  1 up, needs 1  WAITS FOR auth  safe
          why:      dns and auth  services dns, dhcp and auth are waiting for each other to start
                                  an operator must start one of them with 'accept'
          way out:  dns  start it by hand

          Recovery     right after the step, 0 of 3 services accepted writes
          dns          ━━━━━━━━━━━━━━━━━━━━━━━━━━━━  while it waits
          dhcp         ━━━━━━━━━━━━━━━━━━━━━━━━━━━━  while it waits
          auth         ━━━━━━━━━━━━━━━━━━━━━━━━━━━━  while it waits
         ─ start › kill d1 d2 › heal ──────────────────────────────────────────────────────────────────────
         ↑↓ choose   Enter go there   u undo   = compare with here   ? help   q quit

- name: whatif-galera-restart
  files:
    input.yaml: |
      faultline: 1
      topology: {dc: [n1, n2, n3]}
      services:
        db: {system: galera, replicas: [n1, n2, n3]}
  steps:
    # after a power cut, the message names what starts the cluster
    - run: whatif --verbose input.yaml drain n1 n2 n3 then kill n1 n2 n3 then heal
      exit: 0
      stdout: |
        outage: if n1, n2 and n3 are drained, db stops.

          Service  Quorum         Now   Data  RPO  RTO
          db       0 up, needs 1  DOWN  safe  0    unbounded

          why:      no in-sync replica is available to read or write
          way out:  bring back n1, n2 and n3
                    then start it by hand

        outage: if n1, n2 and n3 fail, db stops.

          Service  Quorum         Now   Data     RPO        RTO
          db       0 up, needs 1  DOWN  OFFLINE  unbounded  unbounded

          why:      no in-sync replica is available to read or write
                    no copy of the data is up, and there is no backup
          way out:  bring back n1, n2 and n3
                    then start it by hand

        outage: after 'heal', db stops.

          Service  Quorum         Now   Data  RPO  RTO
          db       0 up, needs 1  DOWN  safe  0    unbounded

          why:      3 replicas wait until an operator starts the service with 'accept'
          way out:  start it by hand
    - run: whatif --verbose input.yaml drain n1 then kill dc then heal
      exit: 0
      stdout: |
        at risk: if n1 is drained, db has no spare.

          Service  Quorum         Now       Data  RPO  RTO
          db       2 up, needs 2  no spare  safe  0    0

          why:  2 of 3 replicas are up
                losing one more can cause an outage

        outage: if dc fails, db stops.

          Service  Quorum         Now   Data     RPO        RTO
          db       0 up, needs 2  DOWN  OFFLINE  unbounded  unbounded

          why:      none of the 2 in-sync replicas needed to read or write is available
                    no copy of the data is up, and there is no backup
          way out:  bring back dc

        recovered: after 'heal', db keeps running.

          Service  Quorum         Now      Data  RPO  RTO
          db       3 up, needs 2  running  safe  0    0

          assumes:  each commit is on disk
                    check that innodb_flush_log_at_trx_commit is '1':
                      mariadb -e "SHOW GLOBAL VARIABLES LIKE 'innodb_flush_log_at_trx_commit'"
    - run: whatif --verbose input.yaml kill n1 then drain n2 n3 then heal
      exit: 0
      stdout: |
        at risk: if n1 fails, db has no spare.

          Service  Quorum         Now       Data  RPO  RTO
          db       2 up, needs 2  no spare  safe  0    5 s

          why:     2 of 3 replicas are up
                   losing one more can cause an outage
          pauses:  5 s
                   detect 5 s

        outage: if n2 and n3 are drained, db stops.

          Service  Quorum         Now   Data  RPO  RTO
          db       0 up, needs 1  DOWN  safe  0    unbounded

          why:      no in-sync replica is available to read or write
          way out:  bring back n1, n2 and n3
                    then start it by hand

        outage: after 'heal', db stops.

          Service  Quorum         Now   Data  RPO  RTO
          db       0 up, needs 1  DOWN  safe  0    unbounded

          why:      3 replicas wait until an operator starts the service with 'accept'
          way out:  start it by hand
    - run: whatif --verbose input.yaml kill n1 then kill n2 n3 then heal
      exit: 0
      stdout: |
        at risk: if n1 fails, db has no spare.

          Service  Quorum         Now       Data  RPO  RTO
          db       2 up, needs 2  no spare  safe  0    5 s

          why:     2 of 3 replicas are up
                   losing one more can cause an outage
          pauses:  5 s
                   detect 5 s

        outage: if n2 and n3 fail, db stops.

          Service  Quorum         Now   Data     RPO        RTO
          db       0 up, needs 2  DOWN  OFFLINE  unbounded  unbounded

          why:      none of the 2 in-sync replicas needed to read or write is available
                    no copy of the data is up, and there is no backup
          way out:  bring back n1, n2 and n3
                    then start it by hand

        outage: after 'heal', db stops.

          Service  Quorum         Now   Data  RPO  RTO
          db       0 up, needs 2  DOWN  safe  0    unbounded

          why:      3 replicas wait to start, because n1 left the group before the last failure: stop it until the others run, or start the service with 'accept'
          way out:  start it by hand
          assumes:  each commit is on disk
                    check that innodb_flush_log_at_trx_commit is '1':
                      mariadb -e "SHOW GLOBAL VARIABLES LIKE 'innodb_flush_log_at_trx_commit'"
    # a replaced member doesn't come back, so nobody waits for it
    - run: whatif --verbose input.yaml kill dc then replace dc
      exit: 0
      stdout: |
        outage: if dc fails, db stops.

          Service  Quorum         Now   Data     RPO        RTO
          db       0 up, needs 2  DOWN  OFFLINE  unbounded  unbounded

          why:      none of the 2 in-sync replicas needed to read or write is available
                    no copy of the data is up, and there is no backup
          way out:  bring back dc

        data loss: after 'replace dc', db stops and loses data.

          Service  Quorum         Now   Data  RPO        RTO
          db       0 up, needs 2  DOWN  LOST  unbounded  unbounded

          why:      3 replicas wait until an operator starts the service with 'accept'
                    no copy of the data is left, and there is no backup
                    3 replicas are empty
          way out:  start it empty (loses all data)
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif --verbose input.yaml kill n1 n2 n3 then replace n1 and heal n2 n3
      exit: 0
      stdout: |
        outage: if n1, n2 and n3 fail, db stops.

          Service  Quorum         Now   Data     RPO        RTO
          db       0 up, needs 2  DOWN  OFFLINE  unbounded  unbounded

          why:      none of the 2 in-sync replicas needed to read or write is available
                    no copy of the data is up, and there is no backup
          way out:  bring back n1, n2 and n3

        outage: after 'replace n1 and heal n2 n3', db stops.

          Service  Quorum         Now   Data  RPO  RTO
          db       0 up, needs 2  DOWN  safe  0    unbounded

          why:      3 replicas wait until an operator starts the service with 'accept'
                    1 replica is new and still catching up
          way out:  start it by hand
          assumes:  each commit is on disk
                    check that innodb_flush_log_at_trx_commit is '1':
                      mariadb -e "SHOW GLOBAL VARIABLES LIKE 'innodb_flush_log_at_trx_commit'"
    # members that a partition separates start once it ends
    - run: whatif --verbose input.yaml isolate n1 and isolate n2 and isolate n3 then join n1 and join n2 then join n3
      exit: 0
      stdout: |
        outage: if n1, n2 and n3 are isolated, db stops.

          Service  Quorum                Now   Data  RPO  RTO
          db       1 reachable, needs 2  DOWN  safe  0    unbounded

          sides:    1: n1  clients can't write
                    2: n2  clients can't write
                    3: n3  clients can't write
          why:      only 1 of the 2 in-sync replicas needed to read or write is available
                    2 replicas are unreachable
          way out:  end the partition

        outage: after 'join n1 and join n2', db stops.

          Service  Quorum         Now   Data  RPO  RTO
          db       0 up, needs 2  DOWN  safe  0    unbounded

          sides:    1: n1 and n2  clients can't write
                    2: n3         clients can't write
          why:      3 replicas wait until the partition ends, or an operator starts the service with 'accept'
          way out:  end the partition

        recovered: after 'join n3', db keeps running.

          Service  Quorum         Now      Data  RPO  RTO
          db       3 up, needs 2  running  safe  0    0

          assumes:  half of the members never continue alone
                    check that pc.ignore_sb is 'false':
                      mariadb -Ne "SHOW GLOBAL VARIABLES LIKE 'wsrep_provider_options'"
    - run: whatif --verbose input.yaml drain n1 n2 n3 then heal and isolate n3
      exit: 0
      stdout: |
        outage: if n1, n2 and n3 are drained, db stops.

          Service  Quorum         Now   Data  RPO  RTO
          db       0 up, needs 1  DOWN  safe  0    unbounded

          why:      no in-sync replica is available to read or write
          way out:  bring back n1, n2 and n3
                    then start it by hand

        outage: after 'heal and isolate n3', db stops.

          Service  Quorum         Now   Data  RPO  RTO
          db       0 up, needs 1  DOWN  safe  0    unbounded

          sides:    1: n1 and n2  clients can't write
                    2: n3         clients can't write
          why:      3 replicas wait until an operator starts the service with 'accept'
          way out:  end the partition
                    then start it by hand

- name: whatif-restart-order
  files:
    input.yaml: |
      faultline: 1
      title: Brokers that are started before their controller
      levels: [node]
      topology: [b1, b2, b3, c1]
      services:
        controllers: {system: kraft, replicas: [c1]}
        orders: {system: kafka, min_insync: 2, needs: {controllers: freeze}, replicas: [b1, b2, b3]}
  steps:
    # they were stopped in order, so none of them waits for b3
    - run: whatif --verbose input.yaml drain b1 b2 b3 then drain c1 then heal b1 b2 then heal c1
      exit: 0
      stdout: |
        outage: if b1, b2 and b3 are drained, orders stops.

          Service      Quorum              Now      Data  RPO  RTO
          orders       0 in sync, needs 2  DOWN     safe  0    unbounded
          controllers  1 up, needs 1       running  safe  0    0

          why:      orders  none of the 2 in-sync replicas needed to write is available
                            no in-sync replica is available to read
          way out:  orders  bring back b1, b2 and b3

        outage: if c1 is drained, both services stop.

          Service      Quorum              Now   Data  RPO  RTO
          controllers  0 up, needs 1       DOWN  safe  0    unbounded
          orders       0 in sync, needs 2  DOWN  safe  0    unbounded

          why:      controllers  its only replica is unavailable
                    orders       none of the 2 in-sync replicas needed to write is available
                                 no in-sync replica is available to read
          way out:  controllers  bring back c1
                    orders       bring back b1, b2, b3 and c1

        outage: if b1 and b2 come back, both services stop.

          Service      Quorum              Now                    Data  RPO  RTO
          controllers  0 up, needs 1       DOWN                   safe  0    unbounded
          └ orders     0 in sync, needs 2  WAITS FOR controllers  safe  0    unbounded

          why:      controllers  its only replica is unavailable
                    orders       none of the 2 in-sync replicas needed to write is available
                                 no in-sync replica is available to read
                                 2 replicas can't start until its dependency controllers is accepting writes
          way out:  controllers and orders  bring back c1

        recovered: if c1 comes back, orders has no spare.

          Service      Quorum              Now       Data  RPO  RTO
          orders       2 in sync, needs 2  no spare  safe  0    9 s
          controllers  1 up, needs 1       running   safe  0    1 s

          why:      orders  2 of 3 replicas are up
                            losing one more can cause an outage
          pauses:   orders       9 s
                                 detect 9 s
                    controllers  1 s
                                 elect 1 s
          assumes:  for orders, a silent broker is replaced after 9 s
                    check that broker.session.timeout.ms is '9000' or not set:
                      kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers
    # they have crashed, and b3 may have more
    - run: whatif --verbose input.yaml kill b1 b2 b3 c1 then heal b1 b2 then heal c1
      exit: 0
      stdout: |
        outage: if b1, b2, b3 and c1 fail, both services stop.

          Service      Quorum              Now   Data     RPO        RTO
          controllers  0 up, needs 1       DOWN  OFFLINE  unbounded  unbounded
          orders       0 in sync, needs 2  DOWN  OFFLINE  unbounded  unbounded

          why:      controllers  its only replica is unavailable
                                 no copy of the data is up, and there is no backup
                    orders       none of the 2 in-sync replicas needed to write is available
                                 no in-sync replica is available to read
                                 no copy of the data is up, and there is no backup
          way out:  controllers  bring back c1
                    orders       bring back b1, b2, b3 and c1 (loses up to 30 s)

        outage: if b1 and b2 come back, both services stop.

          Service      Quorum              Now   Data           RPO        RTO
          controllers  0 up, needs 1       DOWN  OFFLINE        unbounded  unbounded
          orders       0 in sync, needs 2  DOWN  may lose 30 s  30 s       unbounded

          why:      controllers  its only replica is unavailable
                                 no copy of the data is up, and there is no backup
                    orders       2 replicas wait to start until node b3 is back, or an operator starts the service with 'accept'
                                 recent writes may be lost: 1 of the 3 replicas that acknowledged writes is down
          way out:  controllers  bring back c1
                    orders       bring back b3 and c1 (loses up to 30 s)

        outage: if c1 comes back, orders stops.

          Service      Quorum              Now      Data           RPO   RTO
          orders       0 in sync, needs 2  DOWN     may lose 30 s  30 s  unbounded
          controllers  1 up, needs 1       running  safe           0     1 s

          why:      orders  2 replicas wait to start until node b3 is back, or an operator starts the service with 'accept'
                            recent writes may be lost: 1 of the 3 replicas that acknowledged writes is down
          way out:  orders  bring back b3 (loses up to 30 s)
                            or start it by hand (loses up to 30 s)
          pauses:   controllers  1 s
                                 elect 1 s
