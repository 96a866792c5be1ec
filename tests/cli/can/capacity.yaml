- name: can-load-limits
  files:
    both.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        web: {system: load-balancer, survive: {writes: [az], load: none}, replicas: [a1, b1, c1]}
        api: {system: load-balancer, replicas: [a1, b1, c1]}
    lower.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        web: {system: load-balancer, survive: {writes: [az], load: {az: 80%}}, replicas: [a1, b1, c1]}
    none.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        web: {system: load-balancer, survive: {writes: [az], load: none}, replicas: [a1, b1, c1]}
  steps:
    # the limit is for zones, so no other zone is offered, and it applies to their nodes, too
    - run: can lower.yaml drain a --load 60%
      exit: 1
      stdout: |
        no: a can't be drained. b1 would be overloaded.

          Service  Quorum     Then
          web      2 of 3 up  degraded

          why:  b1 would run at 90% of capacity or more
                its limit is 80%
                1 other would be over the limit
    - run: can lower.yaml drain a --load 60% --format json
      exit: 1
      stdout: |
        {"faultline": 1, "file": "lower.yaml", "can": false, "stops": [], "load": {"busiest": {"domain": "/b/b1", "before": 0.6, "now": 0.9, "certain": true}, "too_much": ["/b/b1", "/c/c1"]}, "first": [], "instead": [], "settled": true, "behind": [], "removed_voters": [], "if_leader": [], "answer": "no", "doubts": [], "headline": "a can't be drained. b1 would be overloaded.", "columns": ["Service", "Quorum", "Then"], "rows": [["web", "2 of 3 up", "degraded"]], "lines": [
          {"label": "why", "text": "b1 would run at 90% of capacity or more"},
          {"label": "why", "text": "its limit is 80%"},
          {"label": "why", "text": "1 other would be over the limit"}]}
    - run: can lower.yaml drain a --load 50%
      exit: 0
      stdout: |
        yes: a can be drained. web keeps running.

          Service  Quorum     Then
          web      2 of 3 up  degraded

          load:  b1 is the busiest: 50% before, at least 75% afterward
    - run: can lower.yaml drain a1 --load 60%
      exit: 1
      stdout: |
        no: a1 can't be drained. b1 would be overloaded.

          Service  Quorum     Then
          web      2 of 3 up  degraded

          why:      b1 would run at 90% of capacity or more
                    its limit is 80%
                    1 other would be over the limit
          instead:  a2, b2 or c2 can be drained
    - run: can lower.yaml drain a1 --load 80%
      exit: 1
      stdout: |
        no: a1 can't be drained. b1 would be overloaded.

          Service  Quorum     Then
          web      2 of 3 up  OVERLOADED

          why:      b1 would run at 120% of capacity or more
                    its limit is 80%
                    1 other would be over the limit
          instead:  a2, b2 or c2 can be drained
    # the lowest limit of all named domains counts
    - run: can lower.yaml drain a b2 --load 60%
      exit: 1
      stdout: |
        no: a and b2 can't be drained together. b1 would be overloaded.

          Service  Quorum     Then
          web      2 of 3 up  degraded

          why:      b1 would run at 90% of capacity or more
                    its limit is 80%
                    1 other would be over the limit
          instead:  b2 alone can be drained
    - run: can none.yaml drain a --load 80%
      exit: 0
      stdout: |
        yes: a can be drained. web keeps running.

          Service  Quorum     Then
          web      2 of 3 up  OVERLOADED

          load:  b1 is the busiest: 80% before, at least 120% afterward
                 1 other is over capacity
    - run: can none.yaml drain a --load 80% --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "none.yaml", "can": true, "stops": [], "load": {"busiest": {"domain": "/b/b1", "before": 0.8, "now": 1.2, "certain": true}, "too_much": []}, "first": [], "instead": [], "no_spare": 0, "keep_up": [], "settled": true, "behind": [], "removed_voters": [], "if_leader": [], "answer": "yes", "doubts": [], "headline": "a can be drained. web keeps running.", "columns": ["Service", "Quorum", "Then"], "rows": [["web", "2 of 3 up", "OVERLOADED"]], "lines": [
          {"label": "load", "text": "b1 is the busiest: 80% before, at least 120% afterward"},
          {"label": "load", "text": "1 other is over capacity"}]}
    # another service on the machines has the usual limit
    - run: can both.yaml drain a --load 80%
      exit: 1
      stdout: |
        no: a can't be drained. b1 would be overloaded.

          Service  Quorum     Then
          web      2 of 3 up  OVERLOADED
          api      2 of 3 up  OVERLOADED

          why:  b1 would run at 120% of capacity or more
                1 other would be over capacity

- name: load-one-copy-in-each-zone
  why: a2 has none of the data of a1, so the other zones get its load
  files:
    input.yaml: |
      faultline: 1
      levels: [az,node]
      topology: {a: [a1,a2], b: [b1,b2], c: [c1,c2]}
      services:
        k: {system: kafka, replication_factor: 3, survive: [az, node], replicas: [a1,a2,b1,b2,c1,c2]}
  run: can input.yaml drain a1 --load 82%
  exit: 1
  stdout: |
    no: a1 can't be drained. b1 would be overloaded.

      Service  Quorum              Then
      k        2 in sync, needs 1  OVERLOADED

      why:  b1 would run at 102% of capacity or more
            3 others would be over capacity
