- name: revive
  fixture: revive
  steps:
    - run: revive input.yaml
      exit: 0
      stdout: |
        nothing to bring back: every service runs.
    - run: revive input.yaml --after 'kill b1 b2 b7'
      exit: 0
      stdout: |
        recoverable: 2 shards can run again, in 2 steps.

          Step  Action         Restores
          1     bring back b1  1 shard
          2     bring back b2  1 shard

          instead:  bring back b1 and b8
                    bring back b7 and b2
                    bring back b7 and b8

        Without b1, b2, b7 and b8, 1 service can run again, in about 30 min.

          unknown:   orders needs a majority of controllers, which the file lacks
          risk:      if they run on the same machines, the result is worse
          find out:  run:
                       kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
                     or add them with the system kraft, and needs: {controllers: freeze}
                     or, if you know better, add: --assume kafka-controllers

          Step  Action  Loses    Done after
          1     lower the quorum of orders (2 of 3 partitions)  nothing  30 min
                  risk:    new writes have fewer copies
                  manual:  apache/kafka LeaderElectionCommand.java; Kafka documentation, Modifying topics

          then:     orders  raise the quorum again once there are enough replicas
          assumes:  a person needs 30 min for orders; set 'operator'
    - run: revive input.yaml --after 'kill b1 b2 b7' --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "revive": [
          {"domains": ["/a/a-1/b1", "/a/a-1/b2"], "restores": ["orders-0", "orders-1"], "steps": [
            {"action": "heal b1", "restores": 1},
            {"action": "heal b2", "restores": 1}], "unsafe": 0},
          {"domains": ["/a/a-1/b1", "/c/c-2/b8"], "restores": ["orders-0", "orders-1"], "steps": [
            {"action": "heal b1", "restores": 1},
            {"action": "heal b8", "restores": 1}], "unsafe": 0},
          {"domains": ["/c/c-1/b7", "/a/a-1/b2"], "restores": ["orders-0", "orders-1"], "steps": [
            {"action": "heal b7", "restores": 1},
            {"action": "heal b2", "restores": 1}], "unsafe": 0},
          {"domains": ["/c/c-1/b7", "/c/c-2/b8"], "restores": ["orders-0", "orders-1"], "steps": [
            {"action": "heal b7", "restores": 1},
            {"action": "heal b8", "restores": 1}], "unsafe": 0}], "smallest": true, "stay_down": 0, "plan": {"actions": "accept orders", "done_after_s": 1809, "steps": [
           {"step": 1, "do": "lower", "service": "orders", "shards": 2, "on": [], "loses": "nothing", "rpo_s": 0, "done_after_s": 1809, "time_assumed": true, "kind": "change", "actions": "accept orders", "costs": ["new writes have fewer copies"], "source": "apache/kafka LeaderElectionCommand.java; Kafka documentation, Modifying topics"}], "services": [
           {"name": "orders", "result": "recovers", "loses": "nothing", "rpo_s": 0, "done_after_s": 1809, "misses_rpo": false, "misses_rto": false}]}}
    - run: revive input.yaml --after heal
      exit: 0
      stdout: |
        nothing to bring back: every service runs.
    - run: revive input.yaml --after 'kill a then kill b6'
      exit: 0
      stdout: |
        recoverable: 2 shards can run again, in 1 step.

          Step  Action        Restores
          1     bring back a  2 shards

          risk:  archive may have lost recent writes
          then:  bring back b6 and b8, which can wait

        Without a, b6 and b8, 1 of 2 services can run again, in about 30 min.

          gone:      archive  no complete copy or backup is left
          missed:    archive  rto of 5 s: it stays down
          unknown:   orders needs a majority of controllers, which the file lacks
          risk:      if they run on the same machines, the result is worse
          find out:  run:
                       kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
                     or add them with the system kraft, and needs: {controllers: freeze}
                     or, if you know better, add: --assume kafka-controllers

          Step  Action  Loses    Done after
          1     lower the quorum of orders (1 of 3 partitions)  nothing  30 min
                  risk:    new writes have fewer copies
                  manual:  apache/kafka LeaderElectionCommand.java; Kafka documentation, Modifying topics

          then:     orders  raise the quorum again once there are enough replicas
          assumes:  a person needs 30 min for orders; set 'operator'

- name: revive-by-hand
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [a, b, c, d]
      services:
        db:
          restart: manual
          start_command: SET GLOBAL group_replication_bootstrap_group = ON
          replicas: [a, b, c]
        queue: {restart: manual, replicas: [a, b, c]}
        app: {system: load-balancer, needs: [db], replicas: [d]}
      scenarios:
        stopped: [stop queue a, stop queue b]
  steps:
    # shards that wait for a person, and the plan played by hand
    - run: revive input.yaml --after "kill a b c"
      exit: 0
      stdout: |
        recoverable: 3 services can run again, in 4 steps.

          Step  Action               Restores
          1     bring back a         -
          2     bring back b         -
          3     start db by hand     2 services
          4     start queue by hand  1 service

          way out:  db  SET GLOBAL group_replication_bootstrap_group = ON
          instead:  bring back a and c
                    bring back b and c

        Without a, b and c, nothing that has stopped can run again.

          gone:        db and queue  no complete copy or backup is left
          stays down:  app  it needs db
    - run: revive input.yaml --after "kill a b c" --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "revive": [
          {"domains": ["/a", "/b"], "restores": ["db", "queue", "app"], "steps": [
            {"action": "heal a", "restores": 0},
            {"action": "heal b", "restores": 0},
            {"action": "accept db", "command": "SET GLOBAL group_replication_bootstrap_group = ON", "restores": 2},
            {"action": "accept queue", "restores": 1}], "unsafe": 0},
          {"domains": ["/a", "/c"], "restores": ["db", "queue", "app"], "steps": [
            {"action": "heal a", "restores": 0},
            {"action": "heal c", "restores": 0},
            {"action": "accept db", "command": "SET GLOBAL group_replication_bootstrap_group = ON", "restores": 2},
            {"action": "accept queue", "restores": 1}], "unsafe": 0},
          {"domains": ["/b", "/c"], "restores": ["db", "queue", "app"], "steps": [
            {"action": "heal b", "restores": 0},
            {"action": "heal c", "restores": 0},
            {"action": "accept db", "command": "SET GLOBAL group_replication_bootstrap_group = ON", "restores": 2},
            {"action": "accept queue", "restores": 1}], "unsafe": 0}], "smallest": true, "stay_down": 0, "plan": {"actions": "", "done_after_s": 0, "steps": [], "services": [
           {"name": "db", "result": "gone", "loses": "all", "rpo_s": null, "done_after_s": null, "misses_rpo": false, "misses_rto": false},
           {"name": "queue", "result": "gone", "loses": "all", "rpo_s": null, "done_after_s": null, "misses_rpo": false, "misses_rto": false},
           {"name": "app", "result": "waits", "waits_for": "db", "loses": "nothing", "rpo_s": 0, "done_after_s": null, "misses_rpo": false, "misses_rto": false}]}}
    - run: whatif --verbose input.yaml "kill a b c then heal a then heal b then accept db then accept queue"
      exit: 0
      stdout: |
        outage: if a, b and c fail, all 3 services stop.

          Service  Quorum         Now           Data     RPO        RTO
          db       0 up, needs 2  DOWN          OFFLINE  unbounded  unbounded
          └ app    1 of 1 up      WAITS FOR db  -        0          unbounded
          queue    0 up, needs 2  DOWN          OFFLINE  unbounded  unbounded

          why:      db and queue  none of the 2 replicas needed to read or write is available
                                  no copy of the data is up, and there is no backup
                    app           its dependency db is not readable
          way out:  db     bring back a, b and c
                           then start it by hand:
                             SET GLOBAL group_replication_bootstrap_group = ON
                    queue  bring back a, b and c
                           then start it by hand

        outage: if a comes back, all 3 services stop.

          Service  Quorum         Now           Data  RPO  RTO
          db       0 up, needs 2  DOWN          safe  0    unbounded
          └ app    1 of 1 up      WAITS FOR db  -     0    unbounded
          queue    0 up, needs 2  DOWN          safe  0    unbounded

          why:      db and queue  1 replica waits to start until node b and node c are back, and an operator starts the service with 'accept'
                    app           its dependency db is not readable
          risk:     db and queue  its data is safe only if no failed replica was its leader
          way out:  db     bring back b and c
                           then start it by hand:
                             SET GLOBAL group_replication_bootstrap_group = ON
                           or force a quorum on a, if possible (may lose recent writes)
                    queue  bring back b and c
                           then start it by hand
                           or force a quorum on a, if possible (may lose recent writes)

        outage: if b comes back, all 3 services stop.

          Service  Quorum         Now           Data  RPO  RTO
          db       0 up, needs 2  DOWN          safe  0    unbounded
          └ app    1 of 1 up      WAITS FOR db  -     0    unbounded
          queue    0 up, needs 2  DOWN          safe  0    unbounded

          why:      db     2 replicas wait until an operator starts the service with 'accept' (SET GLOBAL group_replication_bootstrap_group = ON)
                    queue  2 replicas wait until an operator starts the service with 'accept'
                    app    its dependency db is not readable
          way out:  db     bring back c
                           then start it by hand:
                             SET GLOBAL group_replication_bootstrap_group = ON
                           or start it by hand:
                             SET GLOBAL group_replication_bootstrap_group = ON
                    queue  bring back c
                           then start it by hand
                           or start it by hand

        outage: after 'accept db', queue stops.

          Service  Quorum         Now       Data  RPO  RTO
          queue    0 up, needs 2  DOWN      safe  0    unbounded
          db       2 up, needs 2  no spare  safe  0    1 s
          app      1 of 1 up      running   -     0    1 s

          why:      queue  2 replicas wait until an operator starts the service with 'accept'
                    db     2 of 3 replicas are up
                           losing one more can cause an outage
                           an operator started the waiting replicas manually
          way out:  queue  bring back c
                           then start it by hand
                           or start it by hand
          pauses:   db   1 s
                         elect 1 s
                    app  1 s, because of db
                         wait for db 1 s

        recovered: after 'accept queue', 2 of 3 services have no spare.

          Service  Quorum         Now       Data  RPO  RTO
          db       2 up, needs 2  no spare  safe  0    0
          queue    2 up, needs 2  no spare  safe  0    1 s
          app      1 of 1 up      running   -     0    0

          why:     db     2 of 3 replicas are up
                          losing one more can cause an outage
                   queue  2 of 3 replicas are up
                          losing one more can cause an outage
                          an operator started the waiting replicas manually
          pauses:  queue  1 s
                          elect 1 s
    - run: revive input.yaml --after "kill a b c then heal"
      exit: 0
      stdout: |
        recoverable: 3 services can run again, in 2 steps.

          Step  Action               Restores
          1     start db by hand     2 services
          2     start queue by hand  1 service

          way out:  db  SET GLOBAL group_replication_bootstrap_group = ON
    # replicas that were stopped on machines that are up
    - run: revive input.yaml --after stopped
      exit: 0
      stdout: |
        recoverable: 1 service can run again, in 1 step.

          Step  Action        Restores
          1     bring back a  1 service

          instead:  bring back b

        With what is left, 1 service can run again, in about 30 min.

          Step  Action               Loses    Done after
          1     start queue by hand  nothing  30 min

          assumes:  a person needs 30 min for queue; set 'operator'

- name: revive-plan
  why: the plan without a site, its ways out, and its replay
  fixture: revive-plan
  steps:
    - run: revive sites.yaml --after "kill main"
      exit: 0
      stdout: |
        recoverable: 6 services can run again, in 1 step.

          Step  Action           Restores
          1     bring back main  6 services

          first:  wait for this if you can, because it loses nothing

        Without main, 4 of 6 services can run again, in about 4 h.

          gone:        queue  no complete copy or backup is left
          stays down:  worker  it needs queue
          missed:      worker  rto of 1 h: it stays down
          first:       fence main, so that nothing there runs or restarts
                       keep a copy of each survivor's data

          Step  Action                        Loses          Done after
          1     force a quorum of etcd on d1  recent writes  30 min
                  risk:    the loss has no bound: it is whatever the survivors lack
                  manual:  etcd documentation 3.6, Disaster recovery

                promote db on d2              up to 1 s      30 min
                  risk:    more is lost if the survivor lags more than assumed

                restore files on d1           up to 24 h     4 h
                wait for app                  nothing        30 min

          then:     etcd, db and files  rebuild the old members before clients can reach them
          assumes:  a person needs 30 min for etcd; set 'operator'
                    there is room for files, or for new machines nearby
    - run: whatif sites.yaml kill main
      exit: 0
      stdout: |
        outage: if main fails, all 6 services stop.

          Service   Quorum         Now              Data
          queue     0 up, needs 1  DOWN             OFFLINE
          └ worker  1 of 1 up      WAITS FOR queue  -
          etcd      1 up, needs 2  DOWN             may lose writes
          files     primary down   DOWN             may lose 24 h
          db        primary down   STALE READS      may lose 1 s
          └ app     1 of 2 up      WAITS FOR db     -

          why:      files  only a backup remains, up to 24 h old
                    app    it also waits for etcd
          way out:  queue  bring back main
                    etcd   bring back main
                           or force a quorum on d1 (loses recent writes)
                    files  bring back main
                           or restore the backup on d1 (loses up to 24 h, about 4 h)
                    db     bring back main
                           or promote d2 (loses up to 1 s, about 30 min)
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif sites.yaml kill main then promote etcd db and restore files on d1
      exit: 0
      stdout: |
        outage: after 2 steps, 2 of 6 services stop, 3 lose writes.

          Service   Quorum         Now              Data
          queue     0 up, needs 1  DOWN             OFFLINE
          └ worker  1 of 1 up      WAITS FOR queue  -
          etcd      primary only   no spare         LOST WRITES
          db        primary only   degraded         LOST 1 s
          files     primary only   running          LOST 24 h
          app       1 of 2 up      no spare         -

          why:      etcd and db  it resumed without its latest writes in an earlier step
                    files        only a backup was left
          way out:  queue  bring back main
          pauses:   files  about 4 h
          earlier:  1. kill main  outage: all 6 services stop

- name: forced-recovery-1
  why: >-
    If the main site doesn't return, an operator can force the remaining member to continue (MongoDB forum thread 5497;
    MongoDB manual, geographically distributed replica sets). The way out must mention that.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {main: [m1, m2], spare: [m3]}
    services:
      db: {system: mongodb, replicas: [m1, m2, m3]}
  run: whatif FILE kill main
  text: ['(?i)\baccept\b|\bforce|promote|reconfig']

- name: managed-start-1
  why: A managed cache has no 'start' action. The provider replaces its nodes.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {r1: [a, b]}
    services:
      cache: {system: elasticache, replicas: [a, b]}
  run: whatif FILE kill r1
  not_text: ['force it to start|by hand']

- name: managed-redis-restart-1
  why: ElastiCache recreates failed nodes empty, without an operator.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      cache: {system: elasticache, replicas: [a]}
      app: {system: stateless, replicas: [n2, n3], needs: [cache]}
  run: whatif FILE kill a then heal -f json
  groups: [{service: app, name: app, writes: 'yes'}]

- name: recovery-restore-on
  why: A backup is restored on another machine, with its age and its time.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
  run: whatif FILE kill a then restore db on b1 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: backup, rpo_s: 86400, rto_s: 14700}]

- name: recovery-restore-beside-backup
  why: The machine of the backup can take the service.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
  run: whatif FILE kill a then restore db on b2 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: backup}]

- name: recovery-restore-is-final
  why: The old server is no member afterward.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
  run: whatif FILE kill a then restore db on b1 then heal a then kill b1 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', data: backup}]

- name: recovery-restore-on-failed
  why: A failed machine takes no backup.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
  run: whatif FILE kill a then restore db on a2
  exit: 0
  text: [no effect, on DOMAIN]

- name: recovery-restore-without-backup
  why: The backup has failed as well.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
  run: whatif FILE kill a b2 then restore db on b1 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'no', data: lost}]

- name: recovery-restore-while-running
  why: A restore doesn't overwrite a service that runs.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
  run: whatif FILE restore db on b1 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]

- name: recovery-restore-on-nothing
  why: "'on' needs domains."
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
  run: whatif FILE restore db on
  exit: 2
  text: [takes the domains]

- name: recovery-service-named-on
  why: Older actions keep their meaning.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
      "on": {system: single, replicas: [a2]}
  run: whatif FILE kill a then replace a then restore db on -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes'}]

- name: recovery-promote
  why: "'promote' is 'accept'."
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: primary-standby, replicas: [a1, b1]}
  run: whatif FILE kill a then promote db -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', rpo_s: 1}]

- name: recovery-scenario-named-promote
  why: Older scenarios keep their names.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: primary-standby, replicas: [a1, b1]}
    scenarios: {promote: [kill a]}
  run: whatif FILE promote -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: recovery-min-insync
  why: An operator lowers min.insync.replicas, and the survivor was in sync.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: kafka, min_insync: 2, replicas: [a1, a2, b1]}
  run: whatif FILE kill a then accept db -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: safe}]

- name: recovery-min-insync-again
  why: The usual minimum applies once the brokers are back.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: kafka, min_insync: 2, replicas: [a1, a2, b1]}
  run: whatif FILE kill a then accept db then heal a then kill a -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: recovery-min-size
  why: Ceph documentation, Pools.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: ceph, replicas: [a1, a2, b1]}
  run: revive FILE --after 'kill a'
  exit: 0
  text: [lower the quorum of db +nothing, Ceph documentation, raise the quorum again]

- name: recovery-minority-consul
  why: In the lab, a survivor that lagged lost all that it had missed.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: consul, replicas: [a1, a2, b1]}
  run: whatif FILE kill a then accept db -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: tail, rpo_s: null}]

- name: recovery-minority-galera
  why: In the lab, a survivor that lagged lost all that it had missed.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: galera, replicas: [a1, a2, b1]}
  run: whatif FILE kill a then accept db -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: tail, rpo_s: null}]

- name: recovery-promote-then-lower
  why: A promoted standby waits for a synchronous standby of its own.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: postgres-sync, replicas: [a1, b1]}
  run: revive FILE --after 'kill a'
  exit: 0
  text: [1 +promote db on b1, 2 +lower the quorum of db]

- name: recovery-strict-adds-replica
  why: A strict primary needs a second member.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: postgres-patroni-strict, replicas: [b1, a1]}
  run: revive FILE --after 'kill a'
  exit: 0
  text: [add a replica of db on b2]
  not_text: [promote]

- name: recovery-precautions
  why: Waiting, fencing, a copy, the freshest survivor, and the old members.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: etcd, replicas: [a1, a2, a3, b1, b2]}
  run: revive FILE --after 'kill a'
  exit: 0
  text: [wait for this, 'fence a,', keep a copy, Disaster recovery]

- name: recovery-order
  why: Independent steps run side by side, and times add up along dependencies.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1, {at: b2, role: backup}]}
      erp: {system: primary-standby, replicas: [a2, b3], needs: [db], rto: 4h}
      crm: {system: primary-standby, replicas: [a3, b3], rpo: 0, rto: 1h}
  run: revive FILE --after 'kill a'
  exit: 0
  text:
    - "1 +restore db on b1 +up to 24 h +4 h 5 min\n +promote crm on b3 +up to 1 s +30 min\n +risk: .*\n\\s+2 +promote erp on b3 +up to 1 s +4 h 30 min"
    - erp +rto of 4 h
    - crm +rpo of 0
  not_text: [crm +rto]

- name: recovery-stateless
  why: A service without data is deployed again.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: primary-standby, replicas: [a1, b1]}
      web: {system: stateless, replicas: [a2, a3], needs: [db]}
  run: revive FILE --after 'kill a'
  exit: 0
  text: [2 +redeploy web on b2 +nothing]

- name: recovery-gone
  why: Nothing is promoted for a service whose dependency is gone.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: single, replicas: [a1]}
      erp: {system: primary-standby, replicas: [a2, b2], needs: [db]}
  run: revive FILE --after 'kill a'
  exit: 0
  text: ['gone: +db', erp +it needs db]
  not_text: [promote]

- name: recovery-other-side-runs
  why: A minority is never forced while the majority runs.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: etcd, replicas: [a1, a2, b1]}
  run: revive FILE --after 'isolate a'
  exit: 0
  text: ['never: +db']
  not_text: [force a quorum]

- name: recovery-even-partition
  why: Neither half is forced while the other one is up.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: etcd, replicas: [a1, a2, b1, b2]}
  run: revive FILE --after 'cut a b'
  exit: 0
  text: [both sides have running members]
  not_text: [force a quorum]

- name: recovery-drained
  why: Members that were shut down can be started.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: etcd, replicas: [a1, a2, b1]}
  run: revive FILE --after 'drain a'
  exit: 0
  text: [start the members that were shut down]
  not_text: [force a quorum]

- name: recovery-kraft
  why: KRaft changes its voters only with a majority (KIP-853), and Kafka's tools need it.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: kraft, replicas: [a1, a2, b1]}
      log: {system: kafka, replicas: [a1, b1], needs: {db: freeze}}
  run: revive FILE --after 'kill a'
  exit: 0
  text: [no supported way, log +it needs db]
  not_text: [promote]

- name: recovery-minio
  why: No way is known to force an erasure set.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: minio, replicas: [a1, a2, b1, b2]}
  run: revive FILE --after 'kill a'
  exit: 0
  text: [no way is known]
  not_text: [force a quorum]

- name: recovery-implied-quorum
  why: The masters have their own procedure.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: elasticsearch, replicas: [a1, a2, b1]}
  run: revive FILE --after 'kill a'
  exit: 0
  text: [DetachCluster]

- name: recovery-procedure-by-name
  why: One system stands for several products.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: mysql-replication, replicas: [a1, b1]}
  run: revive FILE --after 'kill a'
  exit: 0
  text: [MySQL manual]
  not_text: [pg_ctl]

- name: recovery-own-procedure
  why: A file's own system has its runbook.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: ledger, replicas: [a1, a2, b1]}
    systems:
      ledger: {like: raft, recovery: {force: "on the survivor: `ledgerctl force`"}}
  run: revive FILE --after 'kill a'
  exit: 0
  text: ['on the survivor:\s+ledgerctl force']

- name: recovery-promote-time
  why: A failover manager also has to promote a synchronous standby.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: primary-standby, failover: auto, ack: insync, promote: 5m, replicas: [a1, {at: b1, role: voter}]}
  run: whatif FILE kill a -f json
  exit: 0
  groups: [{service: db, name: db, rto_s: 330}]

- name: recovery-added-copy
  why: A member that was added has the older data.
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      db: {system: multi-master, replicas: [a1, a2]}
  run: whatif FILE kill a1 then add db b1 then kill a2 -f json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', data: stale}]

- name: revive-recreates-disposable-services
  why: A cache and a floating address have nothing worth keeping, so their dependent runs again. Other data is gone.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      cache: {system: memorystore, tier: BASIC, replicas: [a], may_lose: all}
      files: {system: single, replicas: [a1], may_lose: 1h}
      vip: {system: keepalived, replicas: [a1, a2]}
      app: {system: stateless, replicas: [a1, b1], needs: [cache, vip]}
  run: revive FILE kill a
  exit: 0
  text: [recreate cache on b +all data, 'recreate vip on b\d +nothing', wait for app, 'gone: +files ']
  not_text: [stays down]

- name: restore-without-backup-only-if-disposable
  why: Without a backup, only a service that may lose everything starts again.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      cache: {system: memorystore, tier: BASIC, replicas: [a], may_lose: all}
      files: {system: single, replicas: [a1], may_lose: 1h}
      vip: {system: keepalived, replicas: [a1, a2]}
      app: {system: stateless, replicas: [a1, b1], needs: [cache, vip]}
  run: whatif FILE 'kill a then restore cache on b and restore files on b1'
  exit: 0
  text: ['cache .*running +LOST', 'restore files on b1.*no backup']

- name: revive-in-the-order-of-the-work
  why: People follow a plan from the top. All that is gone is named, and each step has all of its own commands.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    systems:
      ledger:
        like: raft
        recovery:
          source: Ledger runbook
          freshest: "compare `ctl position`"
          force: "`ctl restart`; `ctl edit`; `ctl restart`"
          rejoin: "`ctl wipe`; `ctl join`; `ctl wipe`"
    services:
      one: {system: ledger, replicas: [a1, a2, b1]}
      two: {system: ledger, replicas: [a1, a2, b2], needs: {one: down}}
      g1: {system: single, replicas: [a1]}
      g2: {system: single, replicas: [a1]}
      g3: {system: single, replicas: [a1]}
      g4: {system: single, replicas: [a1]}
      g5: {system: single, replicas: [a1]}
      g6: {system: single, replicas: [a1]}
  run: revive FILE kill a
  exit: 0
  text:
    - '(?s)gone: +g1, g2, g3, g4, g5 and g6.*fence a.*keep a copy.*quorum of one'
    - (?s)quorum of one.*ctl position.*ctl restart\n +ctl edit\n +ctl restart.*Ledger runbook.*quorum of two
    - (?s)quorum of two.*ctl position.*ctl restart.*ctl restart.*ctl wipe.*ctl join.*ctl wipe
