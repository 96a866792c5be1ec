- name: whatif-needs
  files:
    input.yaml: |
      faultline: 1
      levels: [dc, node]
      topology: {a: [n1, n2], b: [n3], c: [n4, n5, n6]}
      services:
        pd: {replicas: [n1, n2, n3]}
        down: {needs: {pd: down}, replicas: [n4, n5, n6]}
        read-only: {needs: {pd: read-only}, replicas: [n4, n5, n6]}
        freeze: {needs: {pd: freeze}, replicas: [n4, n5, n6]}
  steps:
    - run: whatif --verbose input.yaml kill a
      exit: 0
      stdout: |
        outage: if a fails, 3 of 4 services stop.

          Service      Quorum         Now           Data             RPO        RTO
          pd           1 up, needs 2  DOWN          may lose writes  unbounded  unbounded
          └ down       3 up, needs 2  WAITS FOR pd  safe             0          unbounded
          └ read-only  3 up, needs 2  WAITS FOR pd  safe             0          unbounded
          freeze       3 up, needs 2  running       safe             0          0

          why:      pd         only 1 of the 2 replicas needed to read or write is available
                               recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
                    down       its dependency pd is not readable
                    read-only  its dependency pd is not accepting writes
                               reads continue
          way out:  pd  bring back a
                        or force a quorum on n3, if possible (loses recent writes)
          assumes:  Raft for pd, down, read-only and freeze, since no 'system' is set
                    set 'system' to what it runs, or to stateless for an app
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif --verbose input.yaml kill a then kill n4
      exit: 0
      stdout: |
        outage: if a fails, 3 of 4 services stop.

          Service      Quorum         Now           Data             RPO        RTO
          pd           1 up, needs 2  DOWN          may lose writes  unbounded  unbounded
          └ down       3 up, needs 2  WAITS FOR pd  safe             0          unbounded
          └ read-only  3 up, needs 2  WAITS FOR pd  safe             0          unbounded
          freeze       3 up, needs 2  running       safe             0          0

          why:      pd         only 1 of the 2 replicas needed to read or write is available
                               recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
                    down       its dependency pd is not readable
                    read-only  its dependency pd is not accepting writes
                               reads continue
          way out:  pd  bring back a
                        or force a quorum on n3, if possible (loses recent writes)

        outage: if n4 fails, all 4 services stop.

          Service      Quorum         Now           Data             RPO        RTO
          pd           1 up, needs 2  DOWN          may lose writes  unbounded  unbounded
          └ down       2 up, needs 2  WAITS FOR pd  safe             0          unbounded
          └ read-only  2 up, needs 2  WAITS FOR pd  safe             0          unbounded
          └ freeze     2 up, needs 2  WAITS FOR pd  safe             0          unbounded

          why:      pd         only 1 of the 2 replicas needed to read or write is available
                               recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
                    down       its dependency pd is not readable
                    read-only  its dependency pd is not accepting writes
                               reads continue
                    freeze     it lost its leader and can't elect a new one while its dependency pd is not accepting writes
                               reads continue
          way out:  pd  bring back a
                        or force a quorum on n3, if possible (loses recent writes)
          assumes:  Raft for pd, down, read-only and freeze, since no 'system' is set
                    set 'system' to what it runs, or to stateless for an app
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif --format json input.yaml kill a
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "killed": ["/a"], "drained": [], "cuts": [], "services": [
          {"name": "pd", "status": "down", "groups": 1, "writes": {"yes": 0, "partial": 0, "no": 1}, "reads": {"yes": 0, "partial": 0, "stale": 0, "no": 1}, "data": {"safe": 0, "tail": 1, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": null, "rto_s": null},
          {"name": "down", "status": "down", "groups": 1, "writes": {"yes": 0, "partial": 0, "no": 1}, "reads": {"yes": 0, "partial": 0, "stale": 0, "no": 1}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": null},
          {"name": "read-only", "status": "read-only", "groups": 1, "writes": {"yes": 0, "partial": 0, "no": 1}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": null},
          {"name": "freeze", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 0}], "leaders": {"to": [], "votes": 0, "machines": [
           {"domain": "/c/n4", "before": 3, "now": 2}]}, "groups": [
          {"service": "pd", "name": "pd", "replicas": 3, "live": 1, "leader": "/a/n1", "status": "down", "writes": "no", "reads": "no", "data": "tail", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": null, "rto_s": null, "why": "only 1 of the 2 replicas needed to read or write is available; recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down"},
          {"service": "down", "name": "down", "replicas": 3, "live": 3, "leader": "/c/n4", "status": "down", "writes": "no", "reads": "no", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": null, "why": "its dependency pd is not readable"},
          {"service": "read-only", "name": "read-only", "replicas": 3, "live": 3, "leader": "/c/n4", "status": "read-only", "writes": "no", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": null, "why": "its dependency pd is not accepting writes; reads continue"},
          {"service": "freeze", "name": "freeze", "replicas": 3, "live": 3, "leader": "/c/n4", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up; no new leader can be elected while its dependency pd is not accepting writes"}], "assumes": [
          {"service": "pd", "text": "the system is raft, which needs a majority, since 'system' is not set", "fix": "set 'system' to what it runs, or to stateless for an app"}], "advice": [
          {"service": "pd", "kind": "change", "actions": "heal a"},
          {"service": "down", "kind": "change", "actions": "heal a"},
          {"service": "read-only", "kind": "change", "actions": "heal a"},
          {"service": "pd", "kind": "change", "actions": "accept pd", "if": ["the product allows it", "the failed members stay off"], "costs": ["loses recent writes"]}]}
