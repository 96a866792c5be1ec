- name: budget-ends
  steps:
    # so little that each ends at once, with what is known by then
    - run: worst --budget 1us --level node ../shop/input.yaml
      exit: 4
      facts: |
        level=node size=1
      mentions: |
        1us
      says: |
        faultline worst: stopped after 1 us (--budget): best result so far
        incomplete: no tested failure breaks anything.
        nodes, because the time was up
    - run: cuts --budget 1us ../shop/input.yaml
      exit: 4
      facts: |
        target=writes max=3 ended=budget
        groups: service=orders name=orders-0,orders-1,orders-2 complete_up_to=0
        groups: service=carts name=carts-0 complete_up_to=0
        groups: service=archive name=archive-0 complete_up_to=0
      mentions: |
        1us | 1 orders carts archive
      says: |
        faultline cuts: stopped after 1 us (--budget): best result so far
        unknown: can't tell whether one failure can stop writes.
        sets of 1 or more for orders, carts and archive: search limit reached
    - run: cuts --budget 1us --format json --count ../shop/input.yaml
      exit: 4
      facts: |
        target=writes max=3 ended=budget
        groups: service=orders name=orders-0,orders-1,orders-2 complete_up_to=0
        groups: service=carts name=carts-0 complete_up_to=0
        groups: service=archive name=archive-0 complete_up_to=0
      mentions: |
        1us
    - run: odds --budget 1us ../shop/input.yaml
      exit: 4
      facts: |
        fleet={groups=5 expected_down={writes=5 reads=5 data=5} expected_at_least={writes=0 reads=0 data=0} some_group={writes={at_least=0 at_most=1} reads={at_least=0 at_most=1} data={at_least=0 at_most=1}}}
            target=writes importance_leaves_out=5 ended=budget
        groups: service=orders name=orders-0,orders-1,orders-2 writes_down=1 reads_down=1 data_unsafe=1
            at_least={writes_down=0 reads_down=0 data_unsafe=0}
        groups: service=carts name=carts-0 writes_down=1 reads_down=1 data_unsafe=1 at_least={writes_down=0 reads_down=0 data_unsafe=0}
        groups: service=archive name=archive-0 writes_down=1 reads_down=1 data_unsafe=1
            at_least={writes_down=0 reads_down=0 data_unsafe=0}
        services: name=orders groups=3 expected_down={writes=3 reads=3 data=3} expected_at_least={writes=0 reads=0 data=0}
            worst_group=orders-0
        services: name=carts groups=1 expected_down={writes=1 reads=1 data=1} expected_at_least={writes=0 reads=0 data=0}
            worst_group=carts-0
        services: name=archive groups=1 expected_down={writes=1 reads=1 data=1} expected_at_least={writes=0 reads=0 data=0}
            worst_group=archive-0
      mentions: |
        1us | 1y 4h
      says: |
        faultline odds: stopped after 1 us (--budget): best result so far
    - run: batches --budget 1us ../shop/input.yaml
      exit: 4
      facts: |
        level=node keep=writes headroom=0 domains=8 gone_already=0 broken_already=0 at_least=0 undecided=true
            untried=/eu/eu-1/dc-a/rack-1/n1,/eu/eu-1/dc-a/rack-1/n2,/eu/eu-1/dc-a/rack-2/n3,/eu/eu-2/dc-b/rack-1/n4,/eu/eu-2/dc-b/rack-1/n5,/eu/eu-3/dc-c/rack-1/n6,/us/us-1/dc-d/rack-1/n7,/us/us-1/dc-d/rack-1/n8
      mentions: |
        1us | n1 n2 n3 n4 n5 3
      says: |
        faultline batches: stopped after 1 us (--budget): best result so far
        No batch was found before the search was stopped.
    - run: check --budget 1us --quiet ../shop/input.yaml
      exit: 1
      facts: |
        printed: error[FL201] error[FL202]
        files: file=../shop/input.yaml
          diagnostics: code=FL407 severity=note line=29 column=3 service=carts group=carts-0
            advice: kind=change
              edits: do=move service=carts shard=carts-0 from=/eu/eu-1/dc-a/rack-1/n2 to=/eu/eu-2/dc-b/rack-1/n5 role=voter
              edits: do=move service=carts shard=carts-0 from=/eu/eu-1/dc-a/rack-2/n3 to=/eu/eu-3/dc-c/rack-1/n6 role=voter
          diagnostics: code=FL201 severity=error line=32 column=15 service=carts group=carts-0 domains=/eu/eu-1
            advice: kind=change
              edits: do=move service=carts shard=carts-0 from=/eu/eu-1/dc-a/rack-1/n2 to=/eu/eu-2/dc-b/rack-1/n5 role=voter
              edits: do=move service=carts shard=carts-0 from=/eu/eu-1/dc-a/rack-2/n3 to=/eu/eu-3/dc-c/rack-1/n6 role=voter
          diagnostics: code=FL202 severity=error line=32 column=15 service=carts group=carts-0 domains=/eu/eu-1
            advice: kind=change
              edits: do=move service=carts shard=carts-0 from=/eu/eu-1/dc-a/rack-1/n2 to=/eu/eu-2/dc-b/rack-1/n5 role=voter
              edits: do=move service=carts shard=carts-0 from=/eu/eu-1/dc-a/rack-2/n3 to=/eu/eu-3/dc-c/rack-1/n6 role=voter
          services: name=orders groups=3
              tolerance={writes={region=0 az=1 dc=1 rack=1 node=1} reads={region=0 az=1 dc=1 rack=1 node=1} data={region=0 az=1 dc=1 rack=1 node=1}}
          services: name=carts groups=1
              tolerance={writes={region=0 az=0 dc=0 rack=0 node=1} reads={region=0 az=0 dc=0 rack=0 node=1} data={region=0 az=0 dc=0 rack=0 node=1}}
          services: name=archive groups=1
              tolerance={writes={region=0 az=0 dc=0 rack=0 node=0} reads={region=0 az=0 dc=0 rack=0 node=0} data={region=0 az=0 dc=0 rack=0 node=0}}
      mentions: |
        carts-0 eu-1 | carts-0 eu-1 | carts-0 n2 n5 | carts-0 n3 n6
    # long enough
    - run: worst --budget 1h --level node --top 1 ../shop/input.yaml
      exit: 0
      facts: |
        level=node size=1 proven=true
        worst:
          writes: domains=/eu/eu-3/dc-c/rack-1/n6 groups=1
          reads: domains=/eu/eu-3/dc-c/rack-1/n6 groups=1
          data: domains=/eu/eu-3/dc-c/rack-1/n6 groups=1
      mentions: |
        n6 1 5 1 | n6
      says: |
        worst: if n6 fails, 1 of 5 shards stops, 1 has data at risk.
    # no time at all
    - run: worst --budget 0s ../shop/input.yaml
      exit: 2
      stderr: |
        faultline worst: option '--budget' needs a time like 30s, not '0s'
        try 'faultline worst --help'
    - run: cuts --budget soon ../shop/input.yaml
      exit: 2
      stderr: |
        faultline cuts: option '--budget' needs a time like 30s, not 'soon'
        try 'faultline cuts --help'

- name: slow-json
  steps:
    - run: whatif ../slow-text/input.yaml heal then slow n1 200ms then slow n3 n5 2s disk --format json --steps
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../slow-text/input.yaml", "steps": [
          {"actions": "slow n1 200ms", "unchanged": [], "changed": {"stopped": 0, "back": 0, "lost": 0, "found": 0, "newest": 0, "leaders": 0}, "killed": [], "drained": [], "slow": [
            {"domain": "/a/n1", "ms": 200, "disk": false}], "cuts": [], "services": [
            {"name": "db", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "slower": {"longer_ms": 400, "groups": 1, "group": "db", "why": "leads", "of": "/a/n1", "replaced": "no", "limit_s": 1, "help": "move", "command": "etcdctl move-leader MEMBER-ID"}},
            {"name": "app", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "slower": {"longer_ms": 400, "groups": 1, "group": "app", "why": "needs", "of": "db"}},
            {"name": "log", "status": "ok", "groups": 3, "writes": {"yes": 3, "partial": 0, "no": 0}, "reads": {"yes": 3, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 3, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "slower": {"longer_ms": 400, "groups": 1, "group": "p0", "why": "leads", "of": "/a/n1", "replaced": "no", "limit_s": 9, "help": "drain"}},
            {"name": "pg", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "slower": {"longer_ms": 200, "groups": 1, "group": "pg", "why": "waits", "of": "/a/n1", "replaced": "no", "limit_s": 30, "help": "drain"}}], "leaders": {"to": [], "votes": 0, "machines": []}, "groups": [
            {"service": "db", "name": "db", "replicas": 3, "live": 3, "leader": "/a/n1", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
            {"service": "app", "name": "app", "replicas": 2, "live": 2, "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "both instances are up"},
            {"service": "log", "name": "p0", "replicas": 3, "live": 3, "leader": "/a/n1", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
            {"service": "log", "name": "p1", "replicas": 3, "live": 3, "leader": "/b/n3", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
            {"service": "log", "name": "p2", "replicas": 3, "live": 3, "leader": "/c/n6", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
            {"service": "pg", "name": "pg", "replicas": 3, "live": 3, "leader": "/b/n3", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"}]},
          {"actions": "slow n3 n5 2s disk", "unchanged": [], "changed": {"stopped": 0, "back": 0, "lost": 0, "found": 0, "newest": 0, "leaders": 0}, "killed": [], "drained": [], "slow": [
            {"domain": "/a/n1", "ms": 200, "disk": false},
            {"domain": "/b/n3", "ms": 2000, "disk": true},
            {"domain": "/c/n5", "ms": 2000, "disk": true}], "cuts": [], "services": [
            {"name": "db", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "slower": {"longer_ms": 2400, "groups": 1, "group": "db", "why": "waits", "of": "/b/n3", "replaced": "never", "limit_s": 1}},
            {"name": "app", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "slower": {"longer_ms": 2400, "groups": 1, "group": "app", "why": "needs", "of": "db"}},
            {"name": "log", "status": "ok", "groups": 3, "writes": {"yes": 3, "partial": 0, "no": 0}, "reads": {"yes": 3, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 3, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "slower": {"longer_ms": 400, "groups": 1, "group": "p0", "why": "leads", "of": "/a/n1", "replaced": "no", "limit_s": 9, "help": "move"}},
            {"name": "pg", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "slower": {"longer_ms": 2200, "groups": 1, "group": "pg", "why": "leads", "of": "/b/n3", "replaced": "no", "limit_s": 30}}], "leaders": {"to": [], "votes": 0, "machines": []}, "groups": [
            {"service": "db", "name": "db", "replicas": 3, "live": 3, "leader": "/a/n1", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
            {"service": "app", "name": "app", "replicas": 2, "live": 2, "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "both instances are up"},
            {"service": "log", "name": "p0", "replicas": 3, "live": 3, "leader": "/a/n1", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
            {"service": "log", "name": "p1", "replicas": 3, "live": 3, "leader": "/b/n3", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
            {"service": "log", "name": "p2", "replicas": 3, "live": 3, "leader": "/c/n6", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
            {"service": "pg", "name": "pg", "replicas": 3, "live": 3, "leader": "/b/n3", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"}]}], "killed": [], "drained": [], "slow": [
          {"domain": "/a/n1", "ms": 200, "disk": false},
          {"domain": "/b/n3", "ms": 2000, "disk": true},
          {"domain": "/c/n5", "ms": 2000, "disk": true}], "cuts": [], "services": [
          {"name": "db", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "slower": {"longer_ms": 2400, "groups": 1, "group": "db", "why": "waits", "of": "/b/n3", "replaced": "never", "limit_s": 1}},
          {"name": "app", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "slower": {"longer_ms": 2400, "groups": 1, "group": "app", "why": "needs", "of": "db"}},
          {"name": "log", "status": "ok", "groups": 3, "writes": {"yes": 3, "partial": 0, "no": 0}, "reads": {"yes": 3, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 3, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "slower": {"longer_ms": 400, "groups": 1, "group": "p0", "why": "leads", "of": "/a/n1", "replaced": "no", "limit_s": 9, "help": "move"}},
          {"name": "pg", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "slower": {"longer_ms": 2200, "groups": 1, "group": "pg", "why": "leads", "of": "/b/n3", "replaced": "no", "limit_s": 30}}], "leaders": {"to": [], "votes": 0, "machines": []}, "groups": [
          {"service": "db", "name": "db", "replicas": 3, "live": 3, "leader": "/a/n1", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
          {"service": "app", "name": "app", "replicas": 2, "live": 2, "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "both instances are up"},
          {"service": "log", "name": "p0", "replicas": 3, "live": 3, "leader": "/a/n1", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
          {"service": "log", "name": "p1", "replicas": 3, "live": 3, "leader": "/b/n3", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
          {"service": "log", "name": "p2", "replicas": 3, "live": 3, "leader": "/c/n6", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
          {"service": "pg", "name": "pg", "replicas": 3, "live": 3, "leader": "/b/n3", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"}]}
    - run: latency ../slow-text/input.yaml --after 'slow n1 200ms' --format csv
      exit: 0
      stdout: |
        service,name,leader,write_ms,write_ms_before,write_by,write_from,write_ms_farthest,read_ms,read_ms_before,read_by,read_from,read_ms_farthest
        db,db,/a/n1,402,2,/b/n3,,,402,2,/b/n3,,
        app,app,,0,0,/a/n2,/a/n2,0,0,0,/a/n2,/a/n2,0
        log,p0,/a/n1,402,2,/c/n5,,,200,0,/a/n1,,
        log,p1,/b/n3,2,2,/a/n2,,,0,0,/b/n3,,
        log,p2,/c/n6,2,2,/a/n2,,,0,0,/c/n6,,
        pg,pg,/b/n3,202,2,/a/n1,,,0,0,/b/n3,,
      stderr: |
        faultline: ../slow-text/input.yaml: this ignores the scenario 'as-found'; to start from there, begin --after with 'as-found then'
    - run: worst ../slow-text/input.yaml --slow 200ms --level node --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../slow-text/input.yaml", "level": "node", "slow_ms": 200, "disk": false, "domains": [
          {"domain": "/a/n1", "slower": 4, "longer_ms": 400},
          {"domain": "/b/n3", "slower": 3, "longer_ms": 400},
          {"domain": "/a/n2", "slower": 2, "longer_ms": 200},
          {"domain": "/c/n5", "slower": 2, "longer_ms": 200},
          {"domain": "/c/n6", "slower": 1, "longer_ms": 400},
          {"domain": "/b/n4", "slower": 1, "longer_ms": 200}]}
      stderr: |
        faultline: ../slow-text/input.yaml: this ignores the scenario 'as-found'; to start from there, add --after as-found
    - run: worst ../slow-text/input.yaml --slow 200ms --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../slow-text/input.yaml", "level": "node", "slow_ms": 200, "disk": false, "domains": [
          {"domain": "/a/n1", "slower": 4, "longer_ms": 400},
          {"domain": "/b/n3", "slower": 3, "longer_ms": 400},
          {"domain": "/a/n2", "slower": 2, "longer_ms": 200},
          {"domain": "/c/n5", "slower": 2, "longer_ms": 200},
          {"domain": "/c/n6", "slower": 1, "longer_ms": 400},
          {"domain": "/b/n4", "slower": 1, "longer_ms": 200}]}
      stderr: |
        faultline: ../slow-text/input.yaml: this ignores the scenario 'as-found'; to start from there, add --after as-found

- name: unknown-placements
  why: without the machines of each shard, the result is unknown, and not that all is well
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {a: [n1, n4, n3], b: [n2, n5], c: [n6]}
      services:
        events: {system: kafka, replication_factor: 3, traffic: 1MB/s, replicas: [n1, n2, n3, n4, n5, n6]}
    mixed.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {a: [n1, n4, n3], b: [n2, n5], c: [n6]}
      services:
        events: {system: kafka, replication_factor: 3, traffic: 1MB/s, replicas: [n1, n2, n3, n4, n5, n6]}
        kv: {system: etcd, traffic: 1MB/s, replicas: [n1, n2, n6]}
  steps:
    - run: worst input.yaml --slow 200ms
      exit: 0
      facts: |
        verdict: can't tell
        level=node slow_ms=200 unknown=events
      mentions: |
        replication_factor
      says: |
        events: with 'replication_factor', any machine may have a shard
    - run: worst mixed.yaml --slow 200ms
      exit: 0
      facts: |
        level=node slow_ms=200 unknown=events
        domains: domain=/a/n1 slower=1 longer_ms=400
      mentions: |
        n1 200ms 1 | n1 1 400ms | replication_factor
    - run: worst input.yaml --slow 200ms --format json
      exit: 0
      facts: |
        level=node slow_ms=200 unknown=events
    - run: worst input.yaml --slow 200ms --format csv
      exit: 0
      stdout: |
        level,domain,slower,longer_ms
      stderr: |
        faultline: 'events' is left out: its system chooses the machines of each shard
    - run: latency input.yaml
      exit: 0
      facts: |
        unknown=events
        services: name=events groups=1 write={median_ms=null worst_ms=null timed=0} read={median_ms=null worst_ms=null timed=0}
        groups: service=events name=events write_ms=null read_ms=null
      mentions: |
        events | replication_factor
    - run: latency input.yaml --format json
      exit: 0
      facts: |
        unknown=events
        services: name=events groups=1 write={median_ms=null worst_ms=null timed=0} read={median_ms=null worst_ms=null timed=0}
        groups: service=events name=events write_ms=null read_ms=null
    - run: traffic mixed.yaml --top 1
      exit: 0
      facts: |
        away_s=3600 total={bytes_per_s=2000000} unknown=events
        flows: from=/a to=/b bytes_per_s=1000000 bandwidth=12500000000 assumed=true used=8e-05
        flows: from=/a to=/c bytes_per_s=1000000 bandwidth=12500000000 assumed=true used=8e-05
        services: name=kv bytes_per_s=2000000 catch_up_s=0.288023
      mentions: |
        traffic 2MB 0.008% | kv 1MB 2MB 1s | b 1MB 100 0.008% | 1 | replication_factor | 1h | size traffic
      says: |
        where the copies of events are, so they are left out
    - run: traffic input.yaml --format json
      exit: 0
      facts: |
        away_s=3600 total={bytes_per_s=0} unknown=events

- name: worst-bad
  steps:
    - run: worst
      exit: 2
      stderr: |
        faultline worst: no input file; name one, or use '-' for standard input
        try 'faultline worst --help'
    - run: worst ../shop/input.yaml ../shop/input.yaml
      exit: 2
      stderr: |
        faultline worst: only one file can be given
        try 'faultline worst --help'
    - run: worst --level noed ../shop/input.yaml
      exit: 2
      stderr: |
        faultline worst: the file has no level 'noed'; did you mean 'node'?
    - run: worst --level everywhere ../shop/input.yaml
      exit: 2
      stderr: |
        faultline worst: unknown level 'everywhere'; the file has region, az, dc, rack, node, shared
    - run: worst --level az --failures 9 ../shop/input.yaml
      exit: 2
      stderr: |
        faultline worst: option '--failures' needs a whole number from 1 to 8, not '9'
        try 'faultline worst --help'
    - run: worst --level az --failures 0 ../shop/input.yaml
      exit: 2
      stderr: |
        faultline worst: option '--failures' needs a whole number from 1 to 8, not '0'
        try 'faultline worst --help'
    - run: worst --level az --top ten ../shop/input.yaml
      exit: 2
      stderr: |
        faultline worst: option '--top' needs a whole number from 1 to 1000000, not 'ten'
        try 'faultline worst --help'

- name: worst-json
  steps:
    - run: worst --format json --level az --failures 2 ../shop/input.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../shop/input.yaml", "level": "az", "size": 2, "proven": true, "worst": {"writes": [
           {"domains": ["/eu/eu-1", "/eu/eu-3"], "groups": 5},
           {"domains": ["/eu/eu-1", "/eu/eu-2"], "groups": 4},
           {"domains": ["/eu/eu-2", "/eu/eu-3"], "groups": 4},
           {"domains": ["/eu/eu-1", "/us/us-1"], "groups": 1},
           {"domains": ["/eu/eu-3", "/us/us-1"], "groups": 1}], "reads": [
           {"domains": ["/eu/eu-1", "/eu/eu-3"], "groups": 5},
           {"domains": ["/eu/eu-1", "/eu/eu-2"], "groups": 4},
           {"domains": ["/eu/eu-2", "/eu/eu-3"], "groups": 4},
           {"domains": ["/eu/eu-1", "/us/us-1"], "groups": 1},
           {"domains": ["/eu/eu-3", "/us/us-1"], "groups": 1}], "data": [
           {"domains": ["/eu/eu-1", "/eu/eu-3"], "groups": 5},
           {"domains": ["/eu/eu-1", "/eu/eu-2"], "groups": 4},
           {"domains": ["/eu/eu-2", "/eu/eu-3"], "groups": 4},
           {"domains": ["/eu/eu-1", "/us/us-1"], "groups": 1},
           {"domains": ["/eu/eu-3", "/us/us-1"], "groups": 1}]}}
    - run: worst --format json --level shared --top 1 ../shop/input.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../shop/input.yaml", "level": "shared", "size": 1, "proven": true, "worst": {"writes": [
           {"domains": ["feed-7"], "groups": 4}], "reads": [
           {"domains": ["feed-7"], "groups": 4}], "data": [
           {"domains": ["feed-7"], "groups": 4}]}}
    - run: worst --format csv --failures 2 --top 3 ../shop/input.yaml
      exit: 0
      stdout: |
        level,breaks,remark,domains,groups
        region,writes + reads + data,,/eu + /us,5
        az,writes + reads + data,,/eu/eu-1 + /eu/eu-3,5
        az,writes + reads + data,,/eu/eu-1 + /eu/eu-2,4
        az,writes + reads + data,,/eu/eu-2 + /eu/eu-3,4
        dc,writes + reads + data,,/eu/eu-1/dc-a + /eu/eu-3/dc-c,5
        dc,writes + reads + data,,/eu/eu-1/dc-a + /eu/eu-2/dc-b,4
        dc,writes + reads + data,,/eu/eu-2/dc-b + /eu/eu-3/dc-c,4
        rack,writes + reads + data,,/eu/eu-1/dc-a/rack-1 + /eu/eu-3/dc-c/rack-1,4
        rack,writes + reads + data,,/eu/eu-2/dc-b/rack-1 + /eu/eu-3/dc-c/rack-1,4
        rack,writes + reads + data,,/eu/eu-1/dc-a/rack-1 + /eu/eu-2/dc-b/rack-1,3
        node,writes + reads + data,,/eu/eu-2/dc-b/rack-1/n4 + /eu/eu-3/dc-c/rack-1/n6,3
        node,writes + reads + data,,/eu/eu-1/dc-a/rack-1/n1 + /eu/eu-3/dc-c/rack-1/n6,2
        node,writes + reads + data,,/eu/eu-1/dc-a/rack-1/n2 + /eu/eu-3/dc-c/rack-1/n6,2
    - run: worst --format json --top 1 ../shop/input.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../shop/input.yaml", "levels": [
          {"level": "region", "size": 1, "proven": true, "worst": {"writes": [
             {"domains": ["/eu"], "groups": 5}], "reads": [
             {"domains": ["/eu"], "groups": 5}], "data": [
             {"domains": ["/eu"], "groups": 5}]}},
          {"level": "az", "size": 1, "proven": true, "worst": {"writes": [
             {"domains": ["/eu/eu-1"], "groups": 1}], "reads": [
             {"domains": ["/eu/eu-1"], "groups": 1}], "data": [
             {"domains": ["/eu/eu-1"], "groups": 1}]}},
          {"level": "dc", "size": 1, "proven": true, "worst": {"writes": [
             {"domains": ["/eu/eu-1/dc-a"], "groups": 1}], "reads": [
             {"domains": ["/eu/eu-1/dc-a"], "groups": 1}], "data": [
             {"domains": ["/eu/eu-1/dc-a"], "groups": 1}]}},
          {"level": "rack", "size": 1, "proven": true, "worst": {"writes": [
             {"domains": ["/eu/eu-1/dc-a/rack-1"], "groups": 1}], "reads": [
             {"domains": ["/eu/eu-1/dc-a/rack-1"], "groups": 1}], "data": [
             {"domains": ["/eu/eu-1/dc-a/rack-1"], "groups": 1}]}},
          {"level": "node", "size": 1, "proven": true, "worst": {"writes": [
             {"domains": ["/eu/eu-3/dc-c/rack-1/n6"], "groups": 1}], "reads": [
             {"domains": ["/eu/eu-3/dc-c/rack-1/n6"], "groups": 1}], "data": [
             {"domains": ["/eu/eu-3/dc-c/rack-1/n6"], "groups": 1}]}},
          {"level": "shared", "size": 1, "proven": true, "worst": {"writes": [
             {"domains": ["feed-7"], "groups": 4}], "reads": [
             {"domains": ["feed-7"], "groups": 4}], "data": [
             {"domains": ["feed-7"], "groups": 4}]}}]}

- name: worst-text
  steps:
    - run: worst ../shop/input.yaml
      exit: 0
      stdout: |
        worst: if eu fails, all 5 shards stop, 2 services have no copy left.

          Failure               Stops                   Data
          region eu             5 shards of 3 services  may lose all: 4 shards of 2 services
                                                        may lose up to 30 s: archive
          shared domain feed-7  4 shards of 2 services  may lose all: carts
                                                        may lose writes: 3 shards of orders
          az eu-1 or dc-a       carts                   may lose all: carts
          dc-a/rack-1           carts                   may lose writes: carts
          az eu-3 or dc-c       archive                 may lose up to 30 s: archive
          or dc-c/rack-1
          or node n6

          smallest:  node n6 is enough for an outage
          leaders:   if eu-1 or dc-a/rack-1 fails, n6 leads about 2 shards instead of 1
          assumes:   Raft for archive, since no 'system' is set
                     set 'system' to what it runs, or to stateless for an app
          terms:     'may lose' means lost if what failed never returns
    - run: worst --level az --failures 2 --top 3 ../shop/input.yaml
      exit: 0
      stdout: |
        worst: if eu-1 and eu-3 fail, all 5 shards stop, carts has no copy left.

          Failure            Stops                   Data
          AZs eu-1 and eu-3  5 shards of 3 services  may lose all: carts
                                                     may lose writes: 3 shards of orders
                                                     may lose up to 30 s: archive
          AZs eu-1 and eu-2  4 shards of 2 services  may lose all: carts
                                                     may lose writes: 3 shards of orders
          AZs eu-1 and us-1  carts                   may lose all: carts
          AZs eu-2 and eu-3  4 shards of 2 services  may lose up to 30 s: archive
                                                     may lose writes*: 3 shards of orders

          assumes:  Raft for archive, since no 'system' is set
                    set 'system' to what it runs, or to stateless for an app
          terms:    'may lose' means lost if what failed never returns
                    * only if its leader has moved there
          more:     1 more failure does harm; a larger --top lists more
    - run: worst --level shared --failures 1 ../shop/input.yaml
      exit: 0
      stdout: |
        worst: if feed-7 fails, 4 of 5 shards stop, carts has no copy left.

          Failure               Stops                   Data
          shared domain feed-7  4 shards of 2 services  may lose all: carts
                                                        may lose writes: 3 shards of orders

          assumes:  Raft for archive, since no 'system' is set
          terms:    'may lose' means lost if what failed never returns
    - run: worst --level region --failures 8 ../shop/input.yaml
      exit: 0
      stdout: |
        nothing to try: too few domains can fail.

          assumes:  Raft for archive, since no 'system' is set
    # n6 leads more shards since eu-1 failed, and no further failure adds any
    - run: worst --level az ../shop/input.yaml --after "kill eu-1"
      exit: 0
      stdout: |
        worst: if eu-3 fails, 4 of 5 shards stop, 1 has data at risk.

          Failure  Stops                   Data
          az eu-3  4 shards of 2 services  may lose up to 30 s: archive
          az eu-2  3 shards of orders      -

          assumes:  Raft for archive, since no 'system' is set
                    set 'system' to what it runs, or to stateless for an app
          terms:    'may lose' means lost if what failed never returns

- name: worst-json-for-all-levels
  why: As in the text, all levels are the default.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: worst FILE --failures 2 --format json
  exit: 0
  not_codes: [FL001]
  text: ['"levels": \[\s*\{"level": "rack"[\s\S]*\{"level": "node"']

- name: worst-takes-topology
  why: The same for a command without actions.
  files:
    topics.txt: |
      Topic: t	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: t	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3
    racks.csv: |
      node,rack
      broker-1,r1
      broker-2,r1
      broker-3,r2
  run: worst topics.txt --topology racks.csv --level rack
  exit: 0
  text: [rack +r1 +kafka]

- name: worst-names-the-pauses-that-matter
  why: Beside an outage, a short pause changes no decision, but a long one or a missed rto does.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      wiki: {system: single, replicas: [a2]}
      web: {system: stateless, replicas: [a1, b1], needs: [wiki]}
      brief: {replicas: [a1, b1, c1], detect: 20s, elect: 1s}
      strict: {replicas: [a1, b1, c1], detect: 25s, elect: 1s, survive: [zone], rto: 5s}
      slow: {replicas: [a1, b1, c1], detect: 89s, elect: 1s}
  run: worst FILE
  exit: 0
  text: ['slow +90 s if', 'strict +26 s if', 'wiki and web']
  not_text: [brief, waits for]

- name: worst-names-the-longest-outage-through-dependencies
  why: Zone a stops the app until a promotion, but zone b until a restore.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1], b: [b1], c: [c1]}
    services:
      db: {system: postgres-streaming, lag: 5s, replicas: [a1, c1]}
      files: {system: single, replicas: [b1, {at: c1, role: backup}]}
      app: {system: stateless, replicas: [a1, b1, c1], needs: [db, files]}
  steps:
    - run: whatif FILE kill b --format json
      groups: [{service: app, name: app, rto_s: 16506}]
    - run: worst FILE --level zone --format json
      exit: 0
      text: ['"service": "app", "domain": "/b", "no_writes_s": 16506']

- name: damage-machines-are-not-racks
  why: Two sites list their machines without a rack.
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {dc1: {r1: [s1]}, a: [vm1], b: [vm2]}
    services:
      db: {system: etcd, replicas: [s1, vm1, vm2]}
  steps:
    - run: worst case.yaml -l rack --failures 2
      exit: 0
      text: [vm1]
      not_text: ['racks (r1 and )?vm']
