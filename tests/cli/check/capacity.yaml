- name: check-full-machines
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, host]
      topology:
        r1: [h1, h2]
        r2: [h3, h4]
        r3: [h5, h6]
      domains:
        host: {capacity: 10TB, used: 7TB}
      services:
        vms: {system: ceph, survive: [host, rack], spread: {rack: 1}, groups: {a: [h1, h3, h5], b: [h1, h4, h6], c: [h2, h4, h5]}}
  steps:
    - run: check input.yaml
      exit: 0
      stdout: |
        input.yaml:10:3: note[FL313] 'vms' can't repair 2 of 3 placement groups if h1 fails
           |
        10 |   vms: {system: ceph, survive: [host, rack], spread: {rack: 1}, groups: {a: [h1, h3, h5], b: [h1, h4, h6], c: [h...
           |   ^~~
           = why: the other machines have no room for 7 TB
                  ceph fills no machine above 90%
           = fix: add machines, or remove data

          If one fails    host           rack
          vms           ✓ pauses 32 s  ✓ pauses 32 s

          assumes:  vms always has a majority of monitors
          more:     faultline explain FL313
                    --verbose shows how to verify the assumptions

        passed: 3 of 3 requirements are met (1 note)
    - run: whatif --verbose input.yaml kill h1 then repair then kill h2 then repair
      exit: 0
      stdout: |
        pause: if h1 fails, vms pauses.

          Service                       Quorum              Now       Data  RPO  RTO
          vms, 2 of 3 placement groups  2 in sync, needs 2  no spare  safe  0    32 s
          vms, placement group c        3 in sync, needs 2  running   safe  0    0

          why:      vms, 2 of 3 placement groups  these are a and b
                                                  2 of 3 replicas are up
                                                  losing one more can cause an outage
          pauses:   vms, 2 of 3 placement groups  32 s
                                                  detect 30 s + elect 2 s
          leaders:  1 moves to h3
                    1 moves to h4
                    h3 leads 1 shard instead of 0

        recovered: after 'repair', vms has no spare.

          Service                       Quorum              Now       Data  RPO  RTO
          vms, 2 of 3 placement groups  2 in sync, needs 2  no spare  safe  0    0
          vms, placement group c        3 in sync, needs 2  running   safe  0    0

          why:      vms, 2 of 3 placement groups  these are a and b
                                                  2 of 3 replicas are up
                                                  losing one more can cause an outage
          repairs:  2 replicas of vms are not replaced: ceph fills no host above 90%, so 7 TB have no room
                    the fullest host is h2: 70% before, 70% now
                    ceph fills no host above 90%
                    one OSD at 95% stops the writes of all pools

        pause: if h2 fails, vms pauses.

          Service                  Quorum              Now       Data  RPO  RTO
          vms, 3 placement groups  2 in sync, needs 2  no spare  safe  0    32 s

          why:     2 of 3 replicas are up
                   losing one more can cause an outage
          pauses:  up to 32 s
                   detect 30 s + elect 2 s

        recovered: after 'repair', vms has no spare.

          Service                  Quorum              Now       Data  RPO  RTO
          vms, 3 placement groups  2 in sync, needs 2  no spare  safe  0    0

          why:      2 of 3 replicas are up
                    losing one more can cause an outage
          repairs:  1 replica of vms is not replaced: ceph waits for r1, because the whole rack has failed
                    2 replicas of vms are not replaced: ceph has no other host that 'spread' allows
                    the fullest host is h3: 70% before, 70% now
                    ceph fills no host above 90%
                    one OSD at 95% stops the writes of all pools
          assumes:  vms keeps a majority of monitors
                    add them with the system raft, and needs: {monitors: freeze}
    - run: whatif input.yaml kill h1 then repair --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "killed": ["/r1/h1"], "drained": [], "cuts": [], "services": [
          {"name": "vms", "status": "at-risk", "groups": 3, "writes": {"yes": 3, "partial": 0, "no": 0}, "reads": {"yes": 3, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 3, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 0}], "repair": {"services": [
           {"name": "vms", "replicas": 2, "bytes": 7000000000000, "waits": "room"}], "fullest": {"domain": "/r1/h2", "before": 0.7, "now": 0.7}}, "leaders": {"to": [], "votes": 0, "machines": [
           {"domain": "/r2/h3", "before": 0, "now": 1},
           {"domain": "/r2/h4", "before": 0, "now": 1}]}, "groups": [
          {"service": "vms", "name": "a", "replicas": 3, "live": 2, "leader": "/r2/h3", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 0, "why": "2 of 3 replicas are up; losing one more can cause an outage"},
          {"service": "vms", "name": "b", "replicas": 3, "live": 2, "leader": "/r2/h4", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 0, "why": "2 of 3 replicas are up; losing one more can cause an outage"},
          {"service": "vms", "name": "c", "replicas": 3, "live": 3, "leader": "/r1/h2", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"}], "assumes": [
          {"service": "vms", "text": "a majority of monitors", "fix": "add them with the system raft, and needs: {monitors: freeze}"}]}
    - run: can input.yaml drain h1
      exit: 0
      stdout: |
        yes: h1 can be drained. vms would have no spare.

          Service                       Quorum              Then
          vms, 2 of 3 placement groups  2 in sync, needs 2  no spare

          keep up:  h3, h4, h5 and h6
          assumes:  vms keeps a majority of monitors

- name: check-load-of-others
  files:
    chosen.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4]
      domains: {node: {load: 80%}}
      services:
        s: {system: kafka, replication_factor: 3, survive: [node], replicas: ['n(1..4)']}
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4]
      domains: {n1: {load: 70%}}
      services:
        a: {survive: [node], replicas: [n1, n2, n3]}
        b: {survive: [node], replicas: [n2, n1, n3]}
    standbys.yaml: |
      faultline: 1
      levels: [node]
      topology: [db1, db2, db3]
      domains: {db1: {load: 120%}}
      services: {s: {system: postgres-patroni, survive: [node], replicas: [db1, db2, db3]}}
  steps:
    - run: check input.yaml
      exit: 1
      stdout: |
        input.yaml:3:16: error[FL023] 'n2' has no 'load', but other machines of the service have one
          |
        3 | topology: [n1, n2, n3, n4]
          |                ^~
          = fix: set it under 'domains', for 'n2' or for the level 'node'

          more:  faultline explain FL023

        failed: 1 error
    - run: check standbys.yaml --quiet --select FL314
      exit: 0
      stdout: |
        standbys.yaml:5:52: warning[FL314] db2 may run at 120% of capacity if db1 fails
          |
        5 | services: {s: {system: postgres-patroni, survive: [node], replicas: [db1, db2, db3]}}
          |                                                    ^~~~
          = why: it runs at 0% now, and the limit is 100%
                 1 other machine may also exceed it
          = fix: add machines, or larger ones
    - run: whatif --verbose standbys.yaml kill db1
      exit: 0
      stdout: |
        data loss: if db1 fails, s loses writes.

          Service  Quorum         Now         Data       RPO   RTO
          s        2 up, needs 1  OVERLOADED  LOST 30 s  30 s  40 s

          why:      2 of 3 replicas are up
                    recent writes may be lost: the leader has failed, and only it was guaranteed to have them
                    the service has resumed, so the missing writes are permanently lost
          pauses:   40 s
                    detect 30 s + elect 10 s
          load:     db2 is the busiest: 0% before, perhaps 120% afterward
                    1 other may be over capacity
          assumes:  s keeps a majority of the servers of its consensus store
                    add them with the system etcd, and needs: {etcd: read-only}
    # with 'replication_factor', the system chooses the followers, so no other order is suggested
    - run: check chosen.yaml --quiet --select FL314
      exit: 0
      stdout: |
        chosen.yaml:6:55: warning[FL314] n2 would run at 107% of capacity if n1 fails
          |
        6 |   s: {system: kafka, replication_factor: 3, survive: [node], replicas: ['n(1..4)']}
          |                                                       ^~~~
          = why: it runs at 80% now, and the limit is 100%
                 2 other machines would also exceed it
          = fix: add machines, or larger ones

- name: check-load-without-survive
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [web-1, web-2]
      services:
        web: {system: load-balancer, replicas: [web-1, web-2]}
    required.yaml: |
      faultline: 1
      levels: [node]
      topology: [web-1, web-2]
      services:
        web: {system: load-balancer, survive: {load: [node]}, replicas: [web-1, web-2]}
  steps:
    - run: check input.yaml --load 60%
      exit: 0
      stdout: |
        input.yaml: no requirements are set. No single failure stops a service.
          = fix: add 'survive: [node]' to each service that must outlive the failure of one node

          If one fails  node
          web           pauses 6 s

        passed: no requirements are set
      stderr: |
        faultline: --load was not checked for services without 'survive'; to check them, list failures, such as 'survive: {load: [node]}'
    # what the note suggests
    - run: check required.yaml --load 60%
      exit: 0
      stdout: |
        required.yaml:5:49: warning[FL314] web-2 would run at 120% of capacity if web-1 fails
          |
        5 |   web: {system: load-balancer, survive: {load: [node]}, replicas: [web-1, web-2]}
          |                                                 ^~~~
          = why: it runs at 60% now, and the limit is 100%
          = fix: add machines, or larger ones

          If one fails  node
          web           pauses 6 s

          missed:  web  survive node (load 100%): web-2 at 120% with web-1
          more:    faultline explain FL314

        passed anyway: 1 requirement is missed (1 warning)

- name: check-room-large
  why: each host has more replicas than the check usually tries
  files:
    empty.yaml: |
      faultline: 1
      levels: [host]
      topology: [h1, h2, h3, h4, h5]
      domains: {host: {capacity: 20TB}}
      services:
        vms:
          system: ceph
          size: 14MB
          survive: [host]
          shards: {generate: {count: 200000, replicas: 3, spread: [host], method: round-robin}}
    full.yaml: |
      faultline: 1
      levels: [host]
      topology: [h1, h2, h3, h4, h5]
      domains: {host: {capacity: 20TB}}
      services:
        vms:
          system: ceph
          size: 140MB
          survive: [host]
          shards: {generate: {count: 200000, replicas: 3, spread: [host], method: round-robin}}
  steps:
    - run: check --quiet --select FL313 full.yaml
      exit: 0
      stdout: |
        full.yaml:6:3: note[FL313] 'vms' can't repair 85716 of 200000 placement groups if h1 fails
          |
        6 |   vms:
          |   ^~~
          = why: the other machines have no room for 12 TB
                 ceph fills no machine above 90%
          = fix: add machines, or remove data
    - run: check --quiet --select FL313 empty.yaml
      exit: 0
      stdout: |
        empty.yaml:6:3: note[FL313] can't tell whether 'vms' has room to repair each host
          |
        6 |   vms:
          |   ^~~
          = why: it has for those with the most data, and 4 others were not tried
          = fix: set a longer --budget to check more of them
    - run: check --quiet --select FL313 empty.yaml --budget 1h
      exit: 0
      stdout: ''
