- name: accept-partial-partition
  why: the standby that is cut off is promoted, not the one that still follows the primary
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services:
        s: {system: primary-standby, replicas: [n1, n2, n3]}
  run: whatif --verbose input.yaml cut n1 n2 then accept s
  exit: 0
  stdout: |
    degraded: if n1 is cut from n2, s keeps running.

      Service  Quorum       Now       Data  RPO  RTO
      s        primary + 1  degraded  safe  0    0

      why:  2 of 3 replicas are up, 1 is unreachable

    split brain: after 'accept s', s accepts writes on several sides.

      Service  Quorum         Now          Data             RPO        RTO
      s        on both sides  SPLIT BRAIN  may lose writes  unbounded  0

      why:      split brain: the sides of n1 and n2 each accept writes
                when the partition heals, only one side's writes are kept
                as seen from n1, 2 of 3 replicas are up, 1 is unreachable
                an operator promoted a replica, although another side accepts writes
      risk:     when the partition ends, only one side keeps its writes
      way out:  end the partition

- name: kafka-cut
  why: a follower that reaches only the controllers is slow, and a leader that does keeps leading
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {a: [n1], b: [n2], c: [n3], x: [c1, c2, c3]}
      services:
        ctl: {system: kraft, replicas: [c1, c2, c3]}
        one: {system: kafka, min_insync: 1, replicas: [n1, n2, n3], needs: {ctl: freeze}}
        two: {system: kafka, min_insync: 2, replicas: [n1, n2, n3], needs: {ctl: freeze}}
        fast: {system: kafka, replica.lag.time.max.ms: 10000, replicas: [n1, n2, n3], needs: {ctl: freeze}}
        alone: {system: kafka, replicas: [n1, n2, n3]}
        pair: {system: kafka, replicas: [n1, n2]}
        observed:
          system: kafka-observers
          min_insync: 2
          replicas: [n1, n2, {at: n3, role: observer}]
          needs: {ctl: freeze}
  steps:
    - run: whatif --format json input.yaml cut n1 n2
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "killed": [], "drained": [], "cuts": [
          {"between": ["/a/n1", "/b/n2"]}], "services": [
          {"name": "ctl", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 0},
          {"name": "one", "status": "degraded", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 30},
          {"name": "two", "status": "at-risk", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 30},
          {"name": "fast", "status": "degraded", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 10},
          {"name": "alone", "status": "degraded", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 30},
          {"name": "pair", "status": "at-risk", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 30},
          {"name": "observed", "status": "at-risk", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 31}], "leaders": {"to": [], "votes": 0, "machines": []}, "groups": [
          {"service": "ctl", "name": "ctl", "replicas": 3, "live": 3, "leader": "/x/c1", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
          {"service": "one", "name": "one", "replicas": 3, "live": 2, "leader": "/a/n1", "status": "degraded", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 30, "why": "2 of 3 replicas are up, 1 is unreachable"},
          {"service": "two", "name": "two", "replicas": 3, "live": 2, "leader": "/a/n1", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 30, "why": "2 of 3 replicas are up, 1 is unreachable; losing one more can cause an outage"},
          {"service": "fast", "name": "fast", "replicas": 3, "live": 2, "leader": "/a/n1", "status": "degraded", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 10, "why": "2 of 3 replicas are up, 1 is unreachable"},
          {"service": "alone", "name": "alone", "replicas": 3, "live": 2, "leader": "/a/n1", "status": "degraded", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 30, "why": "2 of 3 replicas are up, 1 is unreachable"},
          {"service": "pair", "name": "pair", "replicas": 2, "live": 1, "leader": "/a/n1", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 30, "why": "1 of 2 replicas is up, 1 is unreachable; losing one more can cause an outage"},
          {"service": "observed", "name": "observed", "replicas": 3, "live": 2, "leader": "/a/n1", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 31, "why": "2 of 3 replicas are up, 1 is unreachable; losing one more can cause an outage; a standby replaced a voter"}], "assumes": [
          {"service": "pair", "text": "min.insync.replicas is 1", "run": "kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type topics", "expect": "1", "setting": "min.insync.replicas", "allowed": ["1"]}]}
    - run: whatif --verbose input.yaml cut n1 n2 and cut n1 n3 then join n1 n2 and join n1 n3
      exit: 0
      stdout: |
        outage: after 'cut n1 n2 and cut n1 n3', 2 of 7 services stop.

          Service   Quorum              Now        Data  RPO  RTO
          two       1 in sync, needs 2  READ-ONLY  safe  0    unbounded
          observed  1 in sync, needs 2  READ-ONLY  safe  0    unbounded
          one       1 in sync, needs 1  no spare   safe  0    30 s
          fast      1 in sync, needs 1  no spare   safe  0    10 s
          alone     1 in sync, needs 1  no spare   safe  0    30 s
          pair      1 in sync, needs 1  no spare   safe  0    30 s
          ctl       3 up, needs 2       running    safe  0    0

          why:      two and observed     only 1 of the 2 in-sync replicas needed to write is available
                                         2 replicas are unreachable
                                         reads continue
                    one, fast and alone  1 of 3 replicas is up, 2 are unreachable
                                         losing one more can cause an outage
                    pair                 1 of 2 replicas is up, 1 is unreachable
                                         losing one more can cause an outage
          way out:  two and observed  end the partition
          pauses:   one, alone and pair  30 s
                                         detect the slow replica 30 s
                    fast                 10 s
                                         detect the slow replica 10 s

        recovered: after 'join n1 n2 and join n1 n3', all 7 services keep running.

          Service   Quorum              Now      Data  RPO  RTO
          ctl       3 up, needs 2       running  safe  0    0
          one       3 in sync, needs 1  running  safe  0    0
          two       3 in sync, needs 2  running  safe  0    0
          fast      3 in sync, needs 1  running  safe  0    0
          alone     3 in sync, needs 1  running  safe  0    0
          pair      2 in sync, needs 1  running  safe  0    0
          observed  2 in sync, needs 2  running  safe  0    0
    - run: whatif --verbose input.yaml isolate n2
      exit: 0
      stdout: |
        pause: if n2 is isolated, observed pauses.

          Service   Quorum                      Now       Data  RPO  RTO
          observed  side 1: 2 in sync, needs 2  no spare  safe  0    10 s
          two       side 1: 2 in sync, needs 2  no spare  safe  0    9 s
          pair      side 1: 1 in sync, needs 1  no spare  safe  0    9 s
          one       side 1: 2 in sync, needs 1  degraded  safe  0    9 s
          fast      side 1: 2 in sync, needs 1  degraded  safe  0    9 s
          alone     side 1: 2 in sync, needs 1  degraded  safe  0    9 s
          ctl       3 up, needs 2               running   safe  0    0

          sides:    1: a, c and x  clients can write
                    2: b           clients can't write
          why:      observed      2 of 3 replicas are up, 1 is unreachable
                                  losing one more can cause an outage
                                  a standby replaced a voter
                    two           2 of 3 replicas are up, 1 is unreachable
                                  losing one more can cause an outage
                    pair          1 of 2 replicas is up, 1 is unreachable
                                  losing one more can cause an outage
                                  this assumes that the larger side of the partition keeps the service
                    one and fast  2 of 3 replicas are up, 1 is unreachable
                    alone         2 of 3 replicas are up, 1 is unreachable
                                  this assumes that the larger side of the partition keeps the service
          pauses:   observed                        10 s
                                                    detect 9 s + promote 1 s
                    two, pair, one, fast and alone  9 s
                                                    detect 9 s
          assumes:  the larger side keeps alone and pair, because the file doesn't say what decides a failover
                    for alone, producers wait for all in-sync replicas, with acks=all
                    check that acks is '-1': grep -h 'acks = ' LOG
    - run: whatif --verbose input.yaml isolate n1
      exit: 0
      stdout: |
        pause: if n1 is isolated, observed pauses.

          Service   Quorum                      Now       Data  RPO  RTO
          observed  side 2: 2 in sync, needs 2  no spare  safe  0    10 s
          two       side 2: 2 in sync, needs 2  no spare  safe  0    9 s
          pair      side 2: 1 in sync, needs 1  no spare  safe  0    9 s
          one       side 2: 2 in sync, needs 1  degraded  safe  0    9 s
          fast      side 2: 2 in sync, needs 1  degraded  safe  0    9 s
          alone     side 2: 2 in sync, needs 1  degraded  safe  0    9 s
          ctl       3 up, needs 2               running   safe  0    0

          sides:    1: a           clients can't write
                    2: b, c and x  clients can write
          why:      observed      2 of 3 replicas are up, 1 is unreachable
                                  losing one more can cause an outage
                                  a standby replaced a voter
                    two           2 of 3 replicas are up, 1 is unreachable
                                  losing one more can cause an outage
                    pair          1 of 2 replicas is up, 1 is unreachable
                                  losing one more can cause an outage
                                  this assumes that the larger side of the partition keeps the service
                    one and fast  2 of 3 replicas are up, 1 is unreachable
                    alone         2 of 3 replicas are up, 1 is unreachable
                                  this assumes that the larger side of the partition keeps the service
          pauses:   observed                        10 s
                                                    detect 9 s + promote 1 s
                    two, pair, one, fast and alone  9 s
                                                    detect 9 s
          leaders:  6 move to n2
                    n2 leads 6 shards instead of 0
          assumes:  the larger side keeps alone and pair, because the file doesn't say what decides a failover
                    for one, producers wait for all in-sync replicas, with acks=all
                    check that acks is '-1': grep -h 'acks = ' LOG
    - run: whatif --verbose input.yaml cut n1 n2 and cut n2 x
      exit: 0
      stdout: |
        pause: after 'cut n1 n2 and cut n2 x', 3 of 7 services pause.

          Service   Quorum              Now       Data  RPO  RTO
          pair      1 in sync, needs 1  no spare  safe  0    30 s
          observed  2 in sync, needs 2  no spare  safe  0    10 s
          two       2 in sync, needs 2  no spare  safe  0    9 s
          alone     2 in sync, needs 1  degraded  safe  0    30 s
          one       2 in sync, needs 1  degraded  safe  0    9 s
          fast      2 in sync, needs 1  degraded  safe  0    9 s
          ctl       3 up, needs 2       running   safe  0    0

          why:      pair                 1 of 2 replicas is up, 1 is unreachable
                                         losing one more can cause an outage
                    observed             2 of 3 replicas are up, 1 is unreachable
                                         losing one more can cause an outage
                                         a standby replaced a voter
                    alone, one and fast  2 of 3 replicas are up, 1 is unreachable
                    two                  2 of 3 replicas are up, 1 is unreachable
                                         losing one more can cause an outage
          pauses:   pair and alone     30 s
                                       detect the slow replica 30 s
                    observed           10 s
                                       detect 9 s + promote 1 s
                    two, one and fast  9 s
                                       detect 9 s
          assumes:  for pair, min.insync.replicas is 1
                    check that min.insync.replicas is '1':
                      kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type topics

- name: semisync-link
  why: the orchestrator reaches the source, so it promotes nobody
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, c1, c2, c3]
      services:
        db:
          system: mysql-semisync
          needs: {orchestrator: freeze}
          survive: {writes: [node], load: none}
          replicas: [n1, n2]
        orchestrator: {replicas: [c1, c2, c3]}
  run: whatif --verbose input.yaml cut n1 n2
  exit: 0
  stdout: |
    pause: if n1 is cut from n2, db pauses.

      Service       Quorum                Now       Data  RPO  RTO
      db            1 reachable, needs 1  degraded  safe  0    10 s
      orchestrator  3 up, needs 2         running   safe  0    0

      why:      db  1 of 2 replicas is up, 1 is unreachable
                    it is running in fallback mode: ack '2' relaxed to 'leader'
      pauses:   db  10 s
                    fallback delay 10 s
      assumes:  Raft for orchestrator, since no 'system' is set

- name: whatif-cuts
  files:
    input.yaml: |
      faultline: 1
      levels: [dc, node]
      topology: {a: [n1, n2], b: [n3], c: [n4]}
      services:
        fenced: {detect: 5s, elect: 2s, replicas: [n1, n3, n4]}
        split: {fencing: none, lag: 1s, detect: 5s, promote: 10s, replicas: [n1, {at: n3, role: standby}]}
        apart: {fencing: none, leader: none, write: 1, read: 1, replicas: [n2, n3, n4]}
  steps:
    - run: whatif --verbose input.yaml isolate a
      exit: 0
      stdout: |
        split brain: if a is isolated, 2 of 3 services accept writes on several sides.

          Service  Quorum                 Now          Data             RPO        RTO
          split    sides 1 and 2          SPLIT BRAIN  may lose writes  unbounded  0
          apart    sides 1 and 2          SPLIT BRAIN  conflicts        0          0
          fenced   side 2: 2 up, needs 2  no spare     safe             0          7 s

          sides:    1: a        clients can write only to split and apart
                    2: b and c  clients can write
          why:      split   split brain: the sides of n1 and n3 each accept writes
                            when the partition heals, only one side's writes are kept
                            as seen from n1, 1 of 2 replicas is up, 1 is unreachable
                    apart   diverged: the sides of n2 and n3 each accept writes, and merge them when the partition heals
                            as seen from n2, 1 of 3 replicas is up, 2 are unreachable
                    fenced  2 of 3 replicas are up, 1 is unreachable
                            losing one more can cause an outage
          risk:     split  when the partition ends, only one side keeps its writes
          way out:  split  end the partition
                    apart  end the partition
          pauses:   fenced  7 s
                            detect 5 s + elect 2 s
    - run: whatif --verbose input.yaml cut a b then join a b
      exit: 0
      stdout: |
        split brain: if a is cut from b, 2 of 3 services accept writes on several sides.

          Service  Quorum                Now          Data             RPO        RTO
          split    on both sides         SPLIT BRAIN  may lose writes  unbounded  0
          apart    on both sides         SPLIT BRAIN  conflicts        0          0
          fenced   2 reachable, needs 2  no spare     safe             0          0

          why:      split   split brain: the sides of n1 and n3 each accept writes
                            when the partition heals, only one side's writes are kept
                            as seen from n1, 1 of 2 replicas is up, 1 is unreachable
                    apart   diverged: the sides of n2 and n3 each accept writes, and merge them when the partition heals
                            as seen from n2, 2 of 3 replicas are up, 1 is unreachable
                    fenced  2 of 3 replicas are up, 1 is unreachable
                            losing one more can cause an outage
          risk:     split  when the partition ends, only one side keeps its writes
          way out:  split  end the partition
                    apart  end the partition

        data loss: after 'join a b', split loses writes.

          Service  Quorum         Now      Data         RPO        RTO
          split    primary + 1    running  LOST WRITES  unbounded  0
          fenced   3 up, needs 2  running  safe         0          0
          apart    3 up, needs 1  running  safe         0          0

          why:  split  both replicas are up
                       the service resumed without its most recent writes
                       they are permanently lost
                       the partition healed, and only one side's writes were kept
    - run: whatif --verbose input.yaml cut a b and cut a c then kill c
      exit: 0
      stdout: |
        split brain: after 'cut a b and cut a c', 2 of 3 services accept writes on several sides.

          Service  Quorum                 Now          Data             RPO        RTO
          split    sides 1 and 2          SPLIT BRAIN  may lose writes  unbounded  0
          apart    sides 1 and 2          SPLIT BRAIN  conflicts        0          0
          fenced   side 2: 2 up, needs 2  no spare     safe             0          7 s

          sides:    1: a        clients can write only to split and apart
                    2: b and c  clients can write
          why:      split   split brain: the sides of n1 and n3 each accept writes
                            when the partition heals, only one side's writes are kept
                            as seen from n1, 1 of 2 replicas is up, 1 is unreachable
                    apart   diverged: the sides of n2 and n3 each accept writes, and merge them when the partition heals
                            as seen from n2, 1 of 3 replicas is up, 2 are unreachable
                    fenced  2 of 3 replicas are up, 1 is unreachable
                            losing one more can cause an outage
          risk:     split  when the partition ends, only one side keeps its writes
          way out:  split  end the partition
                    apart  end the partition
          pauses:   fenced  7 s
                            detect 5 s + elect 2 s

        split brain: if c fails, 2 of 3 services accept writes on several sides, fenced stops.

          Service  Quorum                Now          Data             RPO        RTO
          split    sides 1 and 2         SPLIT BRAIN  may lose writes  unbounded  0
          apart    sides 1 and 2         SPLIT BRAIN  may lose writes  unbounded  1 s
          fenced   1 reachable, needs 2  DOWN         safe             0          unbounded

          sides:    1: a        clients can write only to split and apart
                    2: b and c  clients can write only to split and apart
          why:      split   split brain: the sides of n1 and n3 each accept writes
                            when the partition heals, only one side's writes are kept
                            as seen from n1, 1 of 2 replicas is up, 1 is unreachable
                    apart   diverged: the sides of n2 and n3 each accept writes, and merge them when the partition heals
                            as seen from n2, 1 of 3 replicas is up, 1 is unreachable
                            recent writes may be lost: they were accepted on the other side of a partition, which has since failed
                    fenced  only 1 of the 2 replicas needed to read or write is available
                            1 replica is unreachable
          risk:     split and apart  when the partition ends, only one side keeps its writes
          way out:  split and apart  end the partition
                    fenced           bring back c
                                     or end the partition
          pauses:   apart  1 s
                           detect 1 s
    - run: whatif --verbose input.yaml join a b
      exit: 0
      stdout: |
        ok: after 'join a b', all 3 services keep running.

          Service  Quorum         Now      Data  RPO  RTO
          fenced   3 up, needs 2  running  safe  0    0
          split    primary + 1    running  safe  0    0
          apart    3 up, needs 1  running  safe  0    0

          no effect:  'join a b': there is no such partition to undo
    - run: whatif input.yaml cut a n1
      exit: 2
      stderr: |
        faultline whatif: 'cut' takes two domains apart, and '/a/n1' lies inside '/a'
    - run: whatif --format json input.yaml cut a b and isolate c and kill n2
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "killed": ["/a/n2"], "drained": [], "cuts": [
          {"between": ["/a", "/b"]},
          {"isolated": "/c"}], "services": [
          {"name": "fenced", "status": "down", "groups": 1, "writes": {"yes": 0, "partial": 0, "no": 1}, "reads": {"yes": 0, "partial": 0, "stale": 0, "no": 1}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": null},
          {"name": "split", "status": "split", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 0, "tail": 1, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": null, "rto_s": 0},
          {"name": "apart", "status": "split", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 0, "tail": 1, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": null, "rto_s": 1}], "leaders": {"to": [], "votes": 0, "machines": [
           {"domain": "/a/n1", "before": 2, "now": 1}]}, "groups": [
          {"service": "fenced", "name": "fenced", "replicas": 3, "live": 1, "leader": "/a/n1", "status": "down", "writes": "no", "reads": "no", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": null, "why": "only 1 of the 2 replicas needed to read or write is available; 2 replicas are unreachable"},
          {"service": "split", "name": "split", "replicas": 2, "live": 1, "leader": "/a/n1", "status": "split", "writes": "yes", "reads": "yes", "data": "tail", "fallback": false, "unclean": false, "split_brain": true, "sides": [["/a/n1"], ["/b/n3"]], "rpo_s": null, "rto_s": 0, "why": "split brain: the sides of n1 and n3 each accept writes; when the partition heals, only one side's writes are kept; as seen from n1, 1 of 2 replicas is up, 1 is unreachable"},
          {"service": "apart", "name": "apart", "replicas": 3, "live": 1, "status": "split", "writes": "yes", "reads": "yes", "data": "tail", "fallback": false, "unclean": false, "split_brain": true, "sides": [["/b/n3"], ["/c/n4"]], "rpo_s": null, "rto_s": 1, "why": "diverged: the sides of n3 and n4 each accept writes, and merge them when the partition heals; as seen from n3, 1 of 3 replicas is up, 1 is unreachable; recent writes may be lost: 1 of the 3 replicas that acknowledged writes is down"}], "advice": [
          {"service": "fenced", "kind": "change", "actions": "join a b and join c"},
          {"service": "split", "kind": "change", "actions": "join a b and join c", "costs": ["loses recent writes"]},
          {"service": "apart", "kind": "change", "actions": "join a b and join c", "costs": ["loses recent writes"]}]}

- name: whatif-isolated
  why: what is only in d1 still works there, but not for the others
  files:
    input.yaml: |
      faultline: 1
      levels: [dc, node]
      topology: {d1: [a1, a2, a3], d2: [b1, b2], d3: [c1]}
      services:
        db: {system: etcd, replicas: [a1, b1, c1]}
        shop: {system: load-balancer, replicas: [a2, a3]}
        files: {system: primary-backup, replicas: [a3, {at: b2, role: backup}]}
  steps:
    - run: whatif --verbose input.yaml isolate d1
      exit: 0
      stdout: |
        cut off: if d1 is isolated, 2 of 3 services are cut off.

          Service  Quorum                 Now       Data  RPO  RTO
          files    side 1: primary only   CUT OFF   safe  0    0
          shop     2 of 2 up              CUT OFF   -     0    0
          db       side 2: 2 up, needs 2  no spare  safe  0    2 s

          sides:   1: d1         clients can write only to shop and files
                   2: d2 and d3  clients can write only to db
          why:     files  1 of 2 replicas is up, 1 is unreachable
                   db     2 of 3 replicas are up, 1 is unreachable
                          losing one more can cause an outage
          pauses:  db  2 s
                       detect 1 s + elect 1 s
    - run: whatif --verbose input.yaml isolate a3
      exit: 0
      stdout: |
        cut off: if a3 is isolated, files is cut off.

          Service  Quorum                Now       Data  RPO  RTO
          files    side 2: primary only  CUT OFF   safe  0    0
          shop     side 1: 1 of 2 up     degraded  -     0    0
          db       3 up, needs 2         running   safe  0    0

          sides:  1: a1, a2, d2 and d3  clients can write only to db and shop
                  2: a3                 clients can write only to shop and files
          why:    files  1 of 2 replicas is up, 1 is unreachable
                  shop   1 of 2 instances is up, 1 is unreachable
    - run: whatif --verbose input.yaml isolate d2
      exit: 0
      stdout: |
        at risk: if d2 is isolated, db has no spare.

          Service  Quorum                 Now       Data  RPO  RTO
          db       side 1: 2 up, needs 2  no spare  safe  0    0
          files    side 1: primary only   degraded  safe  0    0
          shop     2 of 2 up              running   -     0    0

          sides:  1: d1 and d3  clients can write
                  2: d2         clients can't write
          why:    db     2 of 3 replicas are up, 1 is unreachable
                         losing one more can cause an outage
                  files  1 of 2 replicas is up, 1 is unreachable

- name: whatif-merged-sides
  why: no write is lost yet, so a note explains the exit status
  files:
    input.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services: {db: {system: multi-master, replicas: [a1, b1, c1]}}
  run: whatif --verbose input.yaml isolate a --fail-on loss
  exit: 1
  stdout: |
    split brain: if a is isolated, db accepts writes on several sides.

      Service  Quorum         Now          Data       RPO  RTO
      db       sides 1 and 2  SPLIT BRAIN  conflicts  0    0

      sides:    1: a        clients can write
                2: b and c  clients can write
      why:      diverged: the sides of a1 and b1 each accept writes, and merge them when the partition heals
                as seen from a1, 1 of 3 replicas is up, 2 are unreachable
      way out:  end the partition

- name: whatif-split
  files:
    input.yaml: |
      # Every site cut from every other: what writes everywhere diverges everywhere, what votes stops.
      faultline: 1
      levels: [region, site, node]
      topology:
        prineville: {prn: [db-prn]}
        forest-city: {frc: [db-frc]}
        lulea: {lla: [db-lla]}
        edge: {pop-ams: [ns-a], pop-iad: [ns-b], pop-sin: [ns-c]}
      services:
        likes:
          system: multi-master
          replicas: [db-prn, db-frc, db-lla, ns-a, ns-b, ns-c]
        database: {replicas: [db-prn, db-frc, db-lla]}
        mirrored:
          fencing: none
          fallback: {after: 60s, write: any, read: any, ack: any}
          replicas: [db-prn, db-frc, db-lla]
      scenarios:
        october-4: ["isolate prineville and isolate forest-city and isolate lulea and isolate pop-ams and isolate pop-iad and isolate pop-sin"]
  steps:
    - run: whatif --verbose input.yaml --scenario october-4
      exit: 0
      stdout: |
        split brain: if prineville, forest-city, lulea and 3 more are isolated, 2 of 3 services accept writes on several sides, database stops.

          Service   Quorum                Now          Data             RPO        RTO
          likes     on 6 sides            SPLIT BRAIN  conflicts        0          0
          mirrored  on 3 sides            SPLIT BRAIN  may lose writes  unbounded  60 s
          database  1 reachable, needs 2  DOWN         safe             0          unbounded

          sides:    1: prineville   clients can write only to likes and mirrored
                    2: forest-city  clients can write only to likes and mirrored
                    3: lulea        clients can write only to likes and mirrored
                    4: pop-ams      clients can write only to likes
                    and 2 more
          why:      likes     diverged: the sides of db-prn, db-frc, db-lla, ns-a, ns-b and ns-c each accept writes, and merge them when the partition heals
                              as seen from db-prn, 1 of 6 replicas is up, 5 are unreachable
                    mirrored  split brain: the sides of db-prn, db-frc and db-lla each accept writes
                              when the partition heals, only one side's writes are kept
                              as seen from db-prn, 1 of 3 replicas is up, 2 are unreachable
                              it is running in fallback mode: write 'majority' relaxed to 'any', read 'majority' relaxed to 'any'
                    database  only 1 of the 2 replicas needed to read or write is available
                              2 replicas are unreachable
          risk:     mirrored  when the partition ends, only one side keeps its writes
          way out:  likes and database  end the partition
                    mirrored            end the partition
          pauses:   mirrored  60 s
                              fallback delay 60 s
          assumes:  Raft for database, since no 'system' is set
                    set 'system' to what it runs, or to stateless for an app
    - run: whatif --verbose input.yaml --scenario october-4 join prineville
      exit: 0
      stdout: |
        split brain: if prineville, forest-city, lulea and 3 more are isolated, 2 of 3 services accept writes on several sides, database stops.

          Service   Quorum                Now          Data             RPO        RTO
          likes     on 6 sides            SPLIT BRAIN  conflicts        0          0
          mirrored  on 3 sides            SPLIT BRAIN  may lose writes  unbounded  60 s
          database  1 reachable, needs 2  DOWN         safe             0          unbounded

          sides:    1: prineville   clients can write only to likes and mirrored
                    2: forest-city  clients can write only to likes and mirrored
                    3: lulea        clients can write only to likes and mirrored
                    4: pop-ams      clients can write only to likes
                    and 2 more
          why:      likes     diverged: the sides of db-prn, db-frc, db-lla, ns-a, ns-b and ns-c each accept writes, and merge them when the partition heals
                              as seen from db-prn, 1 of 6 replicas is up, 5 are unreachable
                    mirrored  split brain: the sides of db-prn, db-frc and db-lla each accept writes
                              when the partition heals, only one side's writes are kept
                              as seen from db-prn, 1 of 3 replicas is up, 2 are unreachable
                              it is running in fallback mode: write 'majority' relaxed to 'any', read 'majority' relaxed to 'any'
                    database  only 1 of the 2 replicas needed to read or write is available
                              2 replicas are unreachable
          risk:     mirrored  when the partition ends, only one side keeps its writes
          way out:  likes and database  end the partition
                    mirrored            end the partition
          pauses:   mirrored  60 s
                              fallback delay 60 s

        split brain: after 'join prineville', 2 of 3 services accept writes on several sides, database stops.

          Service   Quorum                Now          Data             RPO        RTO
          likes     on 6 sides            SPLIT BRAIN  conflicts        0          0
          mirrored  on 3 sides            SPLIT BRAIN  may lose writes  unbounded  0
          database  1 reachable, needs 2  DOWN         safe             0          unbounded

          sides:    1: prineville   clients can write only to likes and mirrored
                    2: forest-city  clients can write only to likes and mirrored
                    3: lulea        clients can write only to likes and mirrored
                    4: pop-ams      clients can write only to likes
                    and 2 more
          why:      likes     diverged: the sides of db-prn, db-frc, db-lla, ns-a, ns-b and ns-c each accept writes, and merge them when the partition heals
                              as seen from db-prn, 1 of 6 replicas is up, 5 are unreachable
                    mirrored  split brain: the sides of db-prn, db-frc and db-lla each accept writes
                              when the partition heals, only one side's writes are kept
                              as seen from db-prn, 1 of 3 replicas is up, 2 are unreachable
                              it is running in fallback mode: write 'majority' relaxed to 'any', read 'majority' relaxed to 'any'
                    database  only 1 of the 2 replicas needed to read or write is available
                              2 replicas are unreachable
          risk:     mirrored  when the partition ends, only one side keeps its writes
          way out:  likes and database  end the partition
                    mirrored            end the partition
          assumes:  Raft for database, since no 'system' is set
                    set 'system' to what it runs, or to stateless for an app
    - run: whatif --verbose input.yaml isolate lulea
      exit: 0
      stdout: |
        split brain: if lulea is isolated, 2 of 3 services accept writes on several sides.

          Service   Quorum                 Now          Data             RPO        RTO
          likes     sides 1 and 2          SPLIT BRAIN  conflicts        0          0
          mirrored  sides 1 and 2          SPLIT BRAIN  may lose writes  unbounded  0
          database  side 1: 2 up, needs 2  no spare     safe             0          0

          sides:    1: prineville, forest-city and edge  clients can write
                    2: lulea                             clients can write only to likes and mirrored
          why:      likes     diverged: the sides of db-prn and db-lla each accept writes, and merge them when the partition heals
                              as seen from db-prn, 5 of 6 replicas are up, 1 is unreachable
                    mirrored  split brain: the sides of db-prn and db-lla each accept writes
                              when the partition heals, only one side's writes are kept
                              as seen from db-prn, 2 of 3 replicas are up, 1 is unreachable
                    database  2 of 3 replicas are up, 1 is unreachable
                              losing one more can cause an outage
          risk:     mirrored  when the partition ends, only one side keeps its writes
          way out:  likes     end the partition
                    mirrored  end the partition
          assumes:  Raft for database, since no 'system' is set
    - run: whatif --format json input.yaml --scenario october-4
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "killed": [], "drained": [], "cuts": [
          {"isolated": "/prineville"},
          {"isolated": "/forest-city"},
          {"isolated": "/lulea"},
          {"isolated": "/edge/pop-ams"},
          {"isolated": "/edge/pop-iad"},
          {"isolated": "/edge/pop-sin"}], "services": [
          {"name": "likes", "status": "split", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 0},
          {"name": "database", "status": "down", "groups": 1, "writes": {"yes": 0, "partial": 0, "no": 1}, "reads": {"yes": 0, "partial": 0, "stale": 0, "no": 1}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": null},
          {"name": "mirrored", "status": "split", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 0, "tail": 1, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": null, "rto_s": 60}], "leaders": {"to": [], "votes": 0, "machines": [
           {"domain": "/prineville/prn/db-prn", "before": 2, "now": 1}]}, "groups": [
          {"service": "likes", "name": "likes", "replicas": 6, "live": 1, "status": "split", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": true, "sides": [["/prineville/prn/db-prn"], ["/forest-city/frc/db-frc"], ["/lulea/lla/db-lla"], ["/edge/pop-ams/ns-a"], ["/edge/pop-iad/ns-b"], ["/edge/pop-sin/ns-c"]], "rpo_s": 0, "rto_s": 0, "why": "diverged: the sides of db-prn, db-frc, db-lla, ns-a, ns-b and ns-c each accept writes, and merge them when the partition heals; as seen from db-prn, 1 of 6 replicas is up, 5 are unreachable"},
          {"service": "database", "name": "database", "replicas": 3, "live": 1, "leader": "/prineville/prn/db-prn", "status": "down", "writes": "no", "reads": "no", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": null, "why": "only 1 of the 2 replicas needed to read or write is available; 2 replicas are unreachable"},
          {"service": "mirrored", "name": "mirrored", "replicas": 3, "live": 1, "leader": "/prineville/prn/db-prn", "status": "split", "writes": "yes", "reads": "yes", "data": "tail", "fallback": true, "unclean": false, "split_brain": true, "sides": [["/prineville/prn/db-prn"], ["/forest-city/frc/db-frc"], ["/lulea/lla/db-lla"]], "rpo_s": null, "rto_s": 60, "why": "split brain: the sides of db-prn, db-frc and db-lla each accept writes; when the partition heals, only one side's writes are kept; as seen from db-prn, 1 of 3 replicas is up, 2 are unreachable; it is running in fallback mode: write 'majority' relaxed to 'any', read 'majority' relaxed to 'any'"}], "assumes": [
          {"service": "database", "text": "the system is raft, which needs a majority, since 'system' is not set", "fix": "set 'system' to what it runs, or to stateless for an app"}], "advice": [
          {"service": "likes", "kind": "change", "actions": "join prineville and join forest-city and join lulea and join pop-ams and join pop-iad and join pop-sin"},
          {"service": "database", "kind": "change", "actions": "join prineville and join forest-city and join lulea and join pop-ams and join pop-iad and join pop-sin"},
          {"service": "mirrored", "kind": "change", "actions": "join prineville and join forest-city and join lulea and join pop-ams and join pop-iad and join pop-sin", "costs": ["loses recent writes"]}]}

- name: cut-off-replica-is-not-down
  why: w1 never went down, so it can't come back.
  yaml: |
    faultline: 1
    levels: [site, machine]
    topology: {east: [e1], west: [w1], north: [n1]}
    services:
      db: {system: raft, replicas: [e1, w1]}
  run: whatif FILE cut east west
  exit: 0
  text: ['way out: +end the partition']
  not_text: [is back]

- name: cut-off-and-failed-replicas
  why: One of the missing replicas is down, and the other only cut off.
  yaml: |
    faultline: 1
    levels: [site, machine]
    topology: {east: [e1], west: [w1], north: [n1]}
    services:
      db: {system: raft, replicas: [e1, w1, n1]}
  run: whatif FILE kill north then cut east west
  exit: 0
  text: ['way out: +bring back north\s+or end the partition']
  not_text: [is back]

- name: partition-names-its-sides
  why: >-
    dc1 has 2 of 3 masters, the rest has the majorities of consul and controllers. web needs both, so no side has it. All
    of redis stops without r2.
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
  run: whatif FILE isolate dc1
  exit: 0
  text:
    - "1: dc1 +clients can't write"
    - '2: dc2 and site3 +clients can write only to consul and controllers'
    - 'web +side 1: .*WAITS FOR consul'
    - web +it can't reach consul across the partition
  not_text: [until controllers is back]

- name: partition-names-the-small-side
  why: The other side has too many places to list.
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
  run: whatif FILE isolate b1
  exit: 0
  text: ['1: everything but b1 +clients can write\n', "2: b1 +clients can't write"]
