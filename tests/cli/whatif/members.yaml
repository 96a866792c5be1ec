- name: kafka-members
  why: Kafka's tool refuses each list of replicas with a broker that is down
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {a: [n1], b: [n2], c: [n3, n4, n5]}
      services:
        db: {system: kafka, min_insync: 2, replicas: [n1, n2, n3]}
  steps:
    - run: whatif --verbose input.yaml kill n3 then add db n4
      exit: 0
      stdout: |
        at risk: if n3 fails, db has no spare.

          Service  Quorum              Now       Data  RPO  RTO
          db       2 in sync, needs 2  no spare  safe  0    9 s

          why:     2 of 3 replicas are up
                   losing one more can cause an outage
          pauses:  9 s
                   detect 9 s

        at risk: after 'add db n4', db has no spare.

          Service  Quorum              Now       Data  RPO  RTO
          db       2 in sync, needs 2  no spare  safe  0    0

          no effect:  'add db n4': the system refuses a list of members in which one is down; replace it in one step: 'remove db n3 and add db n4'
          why:        2 of 3 replicas are up
                      losing one more can cause an outage
    - run: whatif --verbose input.yaml kill n3 then add db n4 and remove db n3
      exit: 0
      stdout: |
        at risk: if n3 fails, db has no spare.

          Service  Quorum              Now       Data  RPO  RTO
          db       2 in sync, needs 2  no spare  safe  0    9 s

          why:     2 of 3 replicas are up
                   losing one more can cause an outage
          pauses:  9 s
                   detect 9 s

        ok: after 'add db n4 and remove db n3', db keeps running.

          Service  Quorum              Now      Data  RPO  RTO
          db       3 in sync, needs 2  running  safe  0    0
    - run: whatif --verbose input.yaml kill n3 and kill n4 then add db n4 and remove db n3
      exit: 0
      stdout: |
        at risk: if n3 and n4 fail, db has no spare.

          Service  Quorum              Now       Data  RPO  RTO
          db       2 in sync, needs 2  no spare  safe  0    9 s

          why:     2 of 3 replicas are up
                   losing one more can cause an outage
          pauses:  9 s
                   detect 9 s

        at risk: after 'add db n4 and remove db n3', db has no spare.

          Service  Quorum              Now       Data  RPO  RTO
          db       2 in sync, needs 2  no spare  safe  0    0

          no effect:  'add db n4': the system refuses a list of members in which one is down
                      'remove db n3': the system refuses a list of members in which one is down
          why:        2 of 3 replicas are up
                      losing one more can cause an outage
    - run: whatif --verbose input.yaml kill n3 then remove db n1
      exit: 0
      stdout: |
        at risk: if n3 fails, db has no spare.

          Service  Quorum              Now       Data  RPO  RTO
          db       2 in sync, needs 2  no spare  safe  0    9 s

          why:     2 of 3 replicas are up
                   losing one more can cause an outage
          pauses:  9 s
                   detect 9 s

        at risk: after 'remove db n1', db has no spare.

          Service  Quorum              Now       Data  RPO  RTO
          db       2 in sync, needs 2  no spare  safe  0    0

          no effect:  'remove db n1': the system refuses a list of members in which one is down
          why:        2 of 3 replicas are up
                      losing one more can cause an outage

- name: whatif-members
  files:
    input.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {z1: [a, b], z2: [c, d], z3: [e, f]}
      services:
        kv: {system: etcd, replicas: [a, c, e]}
        one: {system: etcd, replicas: [a]}
      scenarios:
        grow: [add one c learner, add one c, remove one a]
  steps:
    - run: whatif --verbose input.yaml add kv b then kill b and remove kv c
      exit: 0
      stdout: |
        ok: after 'add kv b', both services keep running.

          Service  Quorum         Now      Data  RPO  RTO
          kv       4 up, needs 3  running  safe  0    0
          one      1 up, needs 1  running  safe  0    0

        at risk: after 'kill b and remove kv c', kv has no spare.

          Service  Quorum         Now       Data  RPO  RTO
          kv       2 up, needs 2  no spare  safe  0    0
          one      1 up, needs 1  running   safe  0    0

          why:  kv  2 of 3 replicas are up
                    losing one more can cause an outage
    - run: whatif --verbose input.yaml add one c
      exit: 0
      stdout: |
        ok: after 'add one c', both services keep running.

          Service  Quorum         Now      Data  RPO  RTO
          kv       3 up, needs 2  running  safe  0    0
          one      2 up, needs 2  running  safe  0    0
    - run: whatif --verbose input.yaml --scenario grow
      exit: 0
      stdout: |
        ok: after 'add one c learner', both services keep running.

          Service  Quorum         Now      Data  RPO  RTO
          kv       3 up, needs 2  running  safe  0    0
          one      primary only   running  safe  0    0

        ok: after 'add one c', both services keep running.

          Service  Quorum         Now      Data  RPO  RTO
          kv       3 up, needs 2  running  safe  0    0
          one      2 up, needs 2  running  safe  0    0

        ok: after 'remove one a', both services keep running.

          Service  Quorum         Now      Data  RPO  RTO
          kv       3 up, needs 2  running  safe  0    0
          one      1 up, needs 1  running  safe  0    2 s

          pauses:  one  2 s
                        detect 1 s + elect 1 s
    - run: whatif --verbose input.yaml kill a c then add kv b and remove kv a
      exit: 0
      stdout: |
        outage: if a and c fail, both services stop.

          Service  Quorum         Now   Data             RPO        RTO
          one      0 up, needs 1  DOWN  OFFLINE          unbounded  unbounded
          kv       1 up, needs 2  DOWN  may lose writes  unbounded  unbounded

          why:      one  its only replica is unavailable
                         no copy of the data is up, and there is no backup
                    kv   only 1 of the 2 replicas needed to read or write is available
                         recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
          way out:  one  bring back a
                    kv   bring back a or c
                         or force a quorum on e (loses recent writes)

        outage: after 'add kv b and remove kv a', both services stop.

          Service  Quorum         Now   Data             RPO        RTO
          one      0 up, needs 1  DOWN  OFFLINE          unbounded  unbounded
          kv       1 up, needs 2  DOWN  may lose writes  unbounded  unbounded

          no effect:  'add kv b': it accepts no writes, so it can't commit the change
                      'remove kv a': it accepts no writes, so it can't commit the change
          why:        one  its only replica is unavailable
                           no copy of the data is up, and there is no backup
                      kv   only 1 of the 2 replicas needed to read or write is available
                           recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
          way out:    one  bring back a
                      kv   bring back a or c
                           or force a quorum on e (loses recent writes)
          more:       'faultline revive' has the recovery plan and its precautions
    - run: whatif --verbose input.yaml remove kv a and add kv c and remove kv f and remove one a
      exit: 0
      stdout: |
        ok: after these 4 actions, both services keep running.

          Service  Quorum         Now      Data  RPO  RTO
          kv       2 up, needs 2  running  safe  0    2 s
          one      1 up, needs 1  running  safe  0    0

          no effect:  'add kv c': it is already a member with that role
                      'remove kv f': there is no member
                      'remove one a': no other member can lead, or none has the data
          pauses:     kv  2 s
                          detect 1 s + elect 1 s
    - run: whatif input.yaml --format json "remove kv a and add kv b"
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "killed": [], "drained": [], "cuts": [], "services": [
          {"name": "kv", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 2},
          {"name": "one", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 0}], "leaders": {"to": [], "votes": 0, "machines": [
           {"domain": "/z1/a", "before": 2, "now": 1},
           {"domain": "/z1/b", "before": 0, "now": 0.333333333},
           {"domain": "/z2/c", "before": 0, "now": 0.333333333},
           {"domain": "/z3/e", "before": 0, "now": 0.333333333}]}, "groups": [
          {"service": "kv", "name": "kv", "replicas": 3, "added": ["/z1/b"], "removed": ["/z1/a"], "live": 3, "leader": "/z2/c", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 2, "why": "all 3 replicas are up"},
          {"service": "one", "name": "one", "replicas": 1, "live": 1, "leader": "/z1/a", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 0, "why": "its only replica is up"}]}
    - run: whatif input.yaml add kv b --against "add kv b then remove kv a and remove kv c"
      exit: 0
      stdout: |
        different: 'add kv b' (A) and 'add kv b then remove kv a and remove kv c' (B) differ for 1 service.

          Service     Quorum         Now      Data  RTO
          kv       A  4 up, needs 3  running  safe  0
                   B  2 up, needs 2  running  safe  2 s

          leaders:  kv  a in A, e in B
    - run: whatif input.yaml add kv
      exit: 2
      stderr: |
        faultline whatif: 'add' takes a service, the domain of the new member, and perhaps its role
    - run: whatif input.yaml add kv b lerner
      exit: 2
      stderr: |
        faultline whatif: 'lerner' is not a role; did you mean 'learner'?
    - run: whatif --verbose input.yaml add kv z1
      exit: 0
      stdout: |
        ok: after 'add kv z1', both services keep running.

          Service  Quorum         Now      Data  RPO  RTO
          kv       4 up, needs 3  running  safe  0    0
          one      1 up, needs 1  running  safe  0    0
    - run: check input.yaml --after "add one c learner then add one c"
      exit: 0
      stdout: |
        input.yaml: checked after 'add one c learner then add one c'

        input.yaml:6:3: note[FL401] 'one' has an even number of voters
          |
        6 |   one: {system: etcd, replicas: [a]}
          |   ^~~
          = why: 2 voters tolerate no more failures than 1
          = fix: add a replica of one on node b
          = and: add a replica of one on node d
          = and: add a replica of one on node f
          = how: etcdctl member add

        input.yaml: no requirements are set. Single points of failure:
          node a stops one
          node c stops one
          = fix: add 'survive: [az]' to each service that must outlive the failure of one az

          If one fails  node        az
          kv            pauses 2 s  pauses 2 s
          one           DOWN        DOWN

          more:  faultline suggest input.yaml --after 'add one c learner then add one c'

        passed: no requirements are set (1 note)
    - run: latency input.yaml --after "remove kv a"
      exit: 0
      stdout: |
        not slower: replication adds at most 1.5 ms to a write, in kv.

          Service   Write    Read  A write waits for
          kv       1.5 ms  1.5 ms  a quorum
          one           0       0  its only copy

          not checked:  the time for clients, processing and dependencies
          assumes:      round trips of 1.5 ms between AZs, as no 'rtt' is set
    - run: suggest input.yaml --after "remove kv a" --format yaml
      exit: 2
      stderr: |
        faultline suggest: --format yaml can't follow an 'add' or 'remove' in --after

- name: whatif-members-standbys
  files:
    input.yaml: |
      # one primary and its standbys
      faultline: 1
      levels: [node]
      topology: [a, b, c, d]
      services:
        cache: {system: redis-sentinel, replicas: [a, b, c]}
  steps:
    # a promoted standby leads on after the old primary is removed
    - run: whatif --verbose input.yaml kill a then remove cache a and add cache d
      exit: 0
      stdout: |
        data loss: if a fails, cache loses writes.

          Service  Quorum       Now       Data      RPO  RTO
          cache    primary + 1  degraded  LOST 1 s  1 s  32 s

          why:     2 of 3 replicas are up
                   the remaining copies were lagging by up to 1 s
                   the service has resumed, so the missing writes are permanently lost
                   a standby was promoted
          pauses:  32 s
                   detect 30 s + promote 2 s

        data loss: after 'remove cache a and add cache d', cache loses writes.

          Service  Quorum       Now      Data      RPO  RTO
          cache    primary + 2  running  LOST 1 s  1 s  0

          why:      all 3 replicas are up
                    the service resumed from stale copies
                    writes they had not received are permanently lost
          assumes:  cache keeps a majority of sentinels
                    add them with the system redis-sentinels, and needs: {sentinels: freeze}
    # a new member is a standby, too
    - run: whatif --verbose input.yaml remove cache c and add cache d then kill a
      exit: 0
      stdout: |
        ok: after 'remove cache c and add cache d', cache keeps running.

          Service  Quorum       Now      Data  RPO  RTO
          cache    primary + 2  running  safe  0    0

        data loss: if a fails, cache loses writes.

          Service  Quorum       Now       Data      RPO  RTO
          cache    primary + 1  degraded  LOST 1 s  1 s  32 s

          why:      2 of 3 replicas are up
                    the remaining copies were lagging by up to 1 s
                    the service has resumed, so the missing writes are permanently lost
                    a standby was promoted
          pauses:   32 s
                    detect 30 s + promote 2 s
          assumes:  cache keeps a majority of sentinels
                    add them with the system redis-sentinels, and needs: {sentinels: freeze}
    - run: whatif --verbose input.yaml add cache d voter
      exit: 0
      stdout: |
        ok: after 'add cache d voter', cache keeps running.

          Service  Quorum         Now      Data  RPO  RTO
          cache    2 up, needs 1  running  safe  0    0

- name: whatif-no-vote
  why: a replica that returns after its group stopped is up but no member, and the text says how it becomes one
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [a, b, c, d, e]
      services:
        consul: {system: consul, replicas: [a, b, c]}
        galera: {system: galera, replicas: [a, b, c, d, e]}
  steps:
    - run: whatif --verbose input.yaml drain a then kill b then heal a
      exit: 0
      stdout: |
        pause: if a is drained, consul pauses.

          Service  Quorum         Now       Data  RPO  RTO
          consul   2 up, needs 2  no spare  safe  0    10 s
          galera   4 up, needs 3  degraded  safe  0    0

          why:     consul  2 of 3 replicas are up
                           losing one more can cause an outage
                   galera  4 of 5 replicas are up
          pauses:  consul  10 s
                           detect 5 s + elect 5 s

        outage: if b fails, consul stops.

          Service  Quorum         Now          Data  RPO  RTO
          consul   1 up, needs 2  STALE READS  safe  0    unbounded
          galera   3 up, needs 2  degraded     safe  0    5 s

          why:      consul  only 1 of the 2 replicas needed to read or write is available
                            the remaining replicas may serve stale reads
                    galera  3 of 5 replicas are up
          way out:  consul  bring back b
          pauses:   galera  5 s
                            detect 5 s

        outage: if a comes back, consul stops.

          Service  Quorum         Now          Data  RPO  RTO
          consul   1 up, needs 2  STALE READS  safe  0    unbounded
          galera   4 up, needs 3  degraded     safe  0    0

          why:      consul  only 1 of the 2 replicas needed to read or write is available
                            a is up but has no vote: it is no longer a member, and rejoins when writes resume (heal a member, or use 'accept')
                            the remaining replicas may serve stale reads
                    galera  4 of 5 replicas are up
          way out:  consul  bring back b
                            or force a quorum on a and c (may lose recent writes)
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif --verbose input.yaml drain a then kill b then heal a then heal b
      exit: 0
      stdout: |
        pause: if a is drained, consul pauses.

          Service  Quorum         Now       Data  RPO  RTO
          consul   2 up, needs 2  no spare  safe  0    10 s
          galera   4 up, needs 3  degraded  safe  0    0

          why:     consul  2 of 3 replicas are up
                           losing one more can cause an outage
                   galera  4 of 5 replicas are up
          pauses:  consul  10 s
                           detect 5 s + elect 5 s

        outage: if b fails, consul stops.

          Service  Quorum         Now          Data  RPO  RTO
          consul   1 up, needs 2  STALE READS  safe  0    unbounded
          galera   3 up, needs 2  degraded     safe  0    5 s

          why:      consul  only 1 of the 2 replicas needed to read or write is available
                            the remaining replicas may serve stale reads
                    galera  3 of 5 replicas are up
          way out:  consul  bring back b
          pauses:   galera  5 s
                            detect 5 s

        outage: if a comes back, consul stops.

          Service  Quorum         Now          Data  RPO  RTO
          consul   1 up, needs 2  STALE READS  safe  0    unbounded
          galera   4 up, needs 3  degraded     safe  0    0

          why:      consul  only 1 of the 2 replicas needed to read or write is available
                            a is up but has no vote: it is no longer a member, and rejoins when writes resume (heal a member, or use 'accept')
                            the remaining replicas may serve stale reads
                    galera  4 of 5 replicas are up
          way out:  consul  bring back b
                            or force a quorum on a and c (may lose recent writes)

        recovered: if b comes back, both services keep running.

          Service  Quorum         Now      Data  RPO  RTO
          consul   3 up, needs 2  running  safe  0    5 s
          galera   5 up, needs 3  running  safe  0    0

          pauses:   consul  5 s
                            elect 5 s
          assumes:  for consul, a silent leader is replaced after 5 s
                    check that ConsulRaftHeartbeatTimeout is '5s':
                      curl -s http://127.0.0.1:8500/v1/agent/self
    - run: whatif --verbose input.yaml drain a then kill b then heal a then accept consul
      exit: 0
      stdout: |
        pause: if a is drained, consul pauses.

          Service  Quorum         Now       Data  RPO  RTO
          consul   2 up, needs 2  no spare  safe  0    10 s
          galera   4 up, needs 3  degraded  safe  0    0

          why:     consul  2 of 3 replicas are up
                           losing one more can cause an outage
                   galera  4 of 5 replicas are up
          pauses:  consul  10 s
                           detect 5 s + elect 5 s

        outage: if b fails, consul stops.

          Service  Quorum         Now          Data  RPO  RTO
          consul   1 up, needs 2  STALE READS  safe  0    unbounded
          galera   3 up, needs 2  degraded     safe  0    5 s

          why:      consul  only 1 of the 2 replicas needed to read or write is available
                            the remaining replicas may serve stale reads
                    galera  3 of 5 replicas are up
          way out:  consul  bring back b
          pauses:   galera  5 s
                            detect 5 s

        outage: if a comes back, consul stops.

          Service  Quorum         Now          Data  RPO  RTO
          consul   1 up, needs 2  STALE READS  safe  0    unbounded
          galera   4 up, needs 3  degraded     safe  0    0

          why:      consul  only 1 of the 2 replicas needed to read or write is available
                            a is up but has no vote: it is no longer a member, and rejoins when writes resume (heal a member, or use 'accept')
                            the remaining replicas may serve stale reads
                    galera  4 of 5 replicas are up
          way out:  consul  bring back b
                            or force a quorum on a and c (may lose recent writes)

        recovered: after 'accept consul', consul has no spare.

          Service  Quorum         Now       Data  RPO  RTO
          consul   2 up, needs 2  no spare  safe  0    0
          galera   4 up, needs 3  degraded  safe  0    0

          why:  consul  2 of 3 replicas are up
                        losing one more can cause an outage
                        an operator forced recovery from the remaining replicas
                galera  4 of 5 replicas are up
    - run: whatif --verbose input.yaml drain a b then kill c d then heal a b
      exit: 0
      stdout: |
        outage: if a and b are drained, consul stops.

          Service  Quorum         Now          Data  RPO  RTO
          consul   1 up, needs 2  STALE READS  safe  0    unbounded
          galera   3 up, needs 2  degraded     safe  0    0

          why:      consul  only 1 of the 2 replicas needed to read or write is available
                            the remaining replicas may serve stale reads
                    galera  3 of 5 replicas are up
          way out:  consul  bring back a or b

        outage: if c and d fail, both services stop.

          Service  Quorum         Now   Data  RPO  RTO
          consul   0 up, needs 2  DOWN  safe  0    unbounded
          galera   1 up, needs 2  DOWN  safe  0    unbounded

          why:      consul  none of the 2 replicas needed to read or write is available
                    galera  only 1 of the 2 in-sync replicas needed to read or write is available
          way out:  consul and galera  bring back a, b, c and d

        outage: if a and b come back, galera stops.

          Service  Quorum         Now       Data  RPO  RTO
          galera   0 up, needs 2  DOWN      safe  0    unbounded
          consul   2 up, needs 2  no spare  safe  0    5 s

          why:      galera  3 replicas wait to start until node c and node d are back, or an operator starts the service with 'accept'
                    consul  2 of 3 replicas are up
                            losing one more can cause an outage
          way out:  galera  bring back c and d
                            or force a quorum on a, b and e (loses recent writes)
          pauses:   consul  5 s
                            elect 5 s
          assumes:  for consul, a server that is stopped stays a member
                    check that LeaveOnTerm is 'false':
                      curl -s http://127.0.0.1:8500/v1/agent/self
          more:     'faultline revive' has the recovery plan and its precautions
