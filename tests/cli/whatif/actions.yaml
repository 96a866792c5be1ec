- name: whatif-actions-in-a-string
  steps:
    - run: whatif --verbose ../one-group/input.yaml 'kill a then heal a'
      exit: 0
      stdout: |
        pause: if a fails, s pauses.

          Service  Quorum         Now       Data  RPO  RTO
          s        2 up, needs 2  no spare  safe  0    11 s

          why:     2 of 3 replicas are up
                   losing one more can cause an outage
          pauses:  11 s
                   detect 9 s + elect 2 s

        recovered: if a comes back, s keeps running.

          Service  Quorum         Now      Data  RPO  RTO
          s        3 up, needs 2  running  safe  0    0
    - run: whatif --verbose ../one-group/input.yaml ''
      exit: 0
      stdout: |
        ok: with everything up, s keeps running.

          Service  Quorum         Now      Data  RPO  RTO
          s        3 up, needs 2  running  safe  0    0

- name: whatif-against
  steps:
    - run: whatif ../shop/input.yaml kill eu-1 --against 'drain eu-1'
      exit: 0
      stdout: |
        different: 'kill eu-1' (A) and 'drain eu-1' (B) differ for 4 shards.

          Service              Quorum         Now       Data     RTO
          carts             A  0 up, needs 2  DOWN      OFFLINE  unbounded
                            B  0 up, needs 2  DOWN      safe     unbounded
          orders, 3 shards  A  2 up, needs 2  no spare  safe     7 s
                            B  2 up, needs 2  no spare  safe     0
    - run: whatif ../shop/input.yaml --scenario az-outage --against double
      exit: 0
      stdout: |
        different: 'kill eu-1 then heal eu-1' (A) and 'kill eu-1 eu-2' (B) differ for 4 shards.

          Service              Quorum         Now      Data             RTO
          carts             A  3 up, needs 2  running  safe             1 s
                            B  0 up, needs 2  DOWN     OFFLINE          unbounded
          orders, 3 shards  A  3 up, needs 2  running  safe             0
                            B  1 up, needs 2  DOWN     may lose writes  unbounded
    - run: whatif ../shop/input.yaml kill eu-1 --against 'kill eu-1'
      exit: 0
      stdout: |
        same: 'kill eu-1' and 'kill eu-1' have the same result.
    - run: whatif ../one-group/input.yaml kill a --against '' --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../one-group/input.yaml", "a": {"actions": "kill a", "killed": ["/a"], "drained": [], "cuts": [], "services": [
           {"name": "s", "status": "at-risk", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 11}]}, "b": {"actions": "", "killed": [], "drained": [], "cuts": [], "services": [
           {"name": "s", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "rpo_s": 0, "rto_s": 0}]}, "differ": [
          {"service": "s", "name": "g", "a": {"replicas": 3, "live": 2, "leader": "/b/n2", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 11, "why": "2 of 3 replicas are up; losing one more can cause an outage"}, "b": {"replicas": 3, "live": 3, "leader": "/a/n1", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"}}], "alike": 0}
    - run: whatif ../shop/input.yaml kill eu-1 --against 'kil eu-1'
      exit: 2
      stderr: |
        faultline whatif: --against: 'kil' is not a valid action; did you mean 'kill'?
    - run: whatif ../shop/input.yaml kill eu-1 --against 'kill eu-2' --steps --format json
      exit: 2
      stderr: |
        faultline whatif: --against can't be combined with --steps
        try 'faultline whatif --help'

- name: whatif-bad-grammar
  steps:
    - run: whatif ../shop/input.yaml kil eu-1
      exit: 2
      stderr: |
        faultline whatif: 'kil' is not a valid action; did you mean 'kill'?
    - run: whatif ../shop/input.yaml kill
      exit: 2
      stderr: |
        faultline whatif: 'kill' takes one domain or more
    - run: whatif ../shop/input.yaml kill eu-1 then
      exit: 2
      stderr: |
        faultline whatif: an action is missing after 'then'
    - run: whatif ../shop/input.yaml then kill eu-1
      exit: 2
      stderr: |
        faultline whatif: an action is missing before 'then'
    - run: whatif ../shop/input.yaml cut eu-1
      exit: 2
      stderr: |
        faultline whatif: 'cut' takes two domains
    - run: whatif ../shop/input.yaml 'kill "eu-1'
      exit: 2
      stderr: |
        faultline whatif: unclosed quote
    - run: whatif ../shop/input.yaml eu-1
      exit: 2
      stderr: |
        faultline whatif: 'eu-1' is not a valid action: kill, drain, heal, replace, restore, cut, isolate, join, accept, add, remove, stop, repair or slow
    - run: whatif ../shop/input.yaml reboot eu-1
      exit: 2
      stderr: |
        faultline whatif: 'reboot' is not a valid action; did you mean 'drain'?
    - run: whatif ../shop/input.yaml kill eu-1 then recover
      exit: 2
      stderr: |
        faultline whatif: 'recover' is not a valid action; did you mean 'heal'?
    - run: whatif ../shop/input.yaml kill eu-1,us-1
      exit: 2
      stderr: |
        faultline whatif: no domain is named 'eu-1,us-1'; separate names with spaces
    - run: can ../shop/input.yaml reboot eu-1
      exit: 2
      stderr: |
        faultline can: 'reboot' is not an action; use: faultline can FILE drain DOMAIN
        try 'faultline can --help'

- name: whatif-healthy
  run: whatif --verbose ../shop/input.yaml
  exit: 0
  stdout: |
    ok: with everything up, all 3 services keep running.

      Service           Quorum         Now      Data  RPO  RTO
      orders, 3 shards  3 up, needs 2  running  safe  0    0
      carts             3 up, needs 2  running  safe  0    0
      archive           primary only   running  safe  0    0

- name: whatif-not-a-file
  steps:
    - run: whatif . kill a
      exit: 3
      stderr: |
        faultline: cannot read '.': Is a directory
    - run: whatif nowhere.yaml
      exit: 3
      stderr: |
        faultline: cannot read 'nowhere.yaml': No such file or directory
    - run: whatif ../check-broken-text/input.yaml kill a
      exit: 1
      stdout: |
        ../check-broken-text/input.yaml:4:3: error[FL026] duplicate key 'eu'
          |
        4 |   eu: {b: [n3]}
          |   ^~
          |
        3 |   eu: {a: [n1, n2]}
          |   -- first occurrence

        ../check-broken-text/input.yaml:7:5: error[FL020] unknown key 'systm': not a service field or a parameter of 'raft'
          |
        7 |     systm: raft
          |     ^~~~~
          = fix: did you mean 'system'?

        ../check-broken-text/input.yaml:9:19: error[FL030] no domain is named 'n9'
          |
        9 |       g: [n1, n2, n9]
          |                   ^~
          = fix: add it to the topology, which has 'eu', 'a', 'n1', 'n2'

        ../check-broken-text/input.yaml:10:7: error[FL026] duplicate key 'g'
           |
        10 |       g: [n3]
           |       ^
           |
         9 |       g: [n1, n2, n9]
           |       - first occurrence

        ../check-broken-text/input.yaml:10:11: error[FL030] no domain is named 'n3'
           |
        10 |       g: [n3]
           |           ^~
           = fix: add it to the topology, which has 'eu', 'a', 'n1', 'n2'

          more:  faultline explain FL020 FL026 FL030

        failed: 5 errors
    - run: whatif --format json ../check-broken-text/input.yaml kill a
      exit: 1
      stdout: |
        {"faultline": 1, "files": [
          {"file": "../check-broken-text/input.yaml", "diagnostics": [
            {"code": "FL026", "severity": "error", "line": 4, "column": 3, "message": "duplicate key 'eu'", "also": {"line": 3, "column": 3, "message": "first occurrence"}},
            {"code": "FL020", "severity": "error", "line": 7, "column": 5, "message": "unknown key 'systm': not a service field or a parameter of 'raft'", "hint": "did you mean 'system'?"},
            {"code": "FL030", "severity": "error", "line": 9, "column": 19, "message": "no domain is named 'n9'", "hint": "add it to the topology, which has 'eu', 'a', 'n1', 'n2'"},
            {"code": "FL026", "severity": "error", "line": 10, "column": 7, "message": "duplicate key 'g'", "also": {"line": 9, "column": 7, "message": "first occurrence"}},
            {"code": "FL030", "severity": "error", "line": 10, "column": 11, "message": "no domain is named 'n3'", "hint": "add it to the topology, which has 'eu', 'a', 'n1', 'n2'"}], "services": []}], "summary": {"errors": 5, "warnings": 0, "notes": 0}}

- name: whatif-nothing-changes
  steps:
    - run: whatif --verbose ../shop/input.yaml kill eu-1 then kill eu-1 then drain eu-1 then heal eu-2 then accept carts
      exit: 0
      stdout: |
        outage: if eu-1 fails, carts stops.

          Service           Quorum         Now       Data     RPO        RTO
          carts             0 up, needs 2  DOWN      OFFLINE  unbounded  unbounded
          orders, 3 shards  2 up, needs 2  no spare  safe     0          7 s
          archive           primary only   running   safe     0          0

          why:      carts   none of the 2 replicas needed to read or write is available
                            no copy of the data is up, and there is no backup
                    orders  2 of 3 replicas are up
                            losing one more can cause an outage
          way out:  carts  bring back eu-1
          pauses:   orders  7 s
                            detect 5 s + elect 2 s
          leaders:  3 are re-elected
                    n6 leads about 2 shards instead of 1

        outage: if eu-1 fails, carts stops.

          Service           Quorum         Now       Data     RPO        RTO
          carts             0 up, needs 2  DOWN      OFFLINE  unbounded  unbounded
          orders, 3 shards  2 up, needs 2  no spare  safe     0          0
          archive           primary only   running   safe     0          0

          no effect:  'kill eu-1': it is in that state already
          why:        carts   none of the 2 replicas needed to read or write is available
                              no copy of the data is up, and there is no backup
                      orders  2 of 3 replicas are up
                              losing one more can cause an outage
          way out:    carts  bring back eu-1

        outage: if eu-1 is drained, carts stops.

          Service           Quorum         Now       Data     RPO        RTO
          carts             0 up, needs 2  DOWN      OFFLINE  unbounded  unbounded
          orders, 3 shards  2 up, needs 2  no spare  safe     0          0
          archive           primary only   running   safe     0          0

          no effect:  'drain eu-1': it is already killed, so shutting it down has no effect
          why:        carts   none of the 2 replicas needed to read or write is available
                              no copy of the data is up, and there is no backup
                      orders  2 of 3 replicas are up
                              losing one more can cause an outage
          way out:    carts  bring back eu-1

        outage: if eu-2 comes back, carts stops.

          Service           Quorum         Now       Data     RPO        RTO
          carts             0 up, needs 2  DOWN      OFFLINE  unbounded  unbounded
          orders, 3 shards  2 up, needs 2  no spare  safe     0          0
          archive           primary only   running   safe     0          0

          no effect:  'heal eu-2': it was not killed, drained or slowed down itself
          why:        carts   none of the 2 replicas needed to read or write is available
                              no copy of the data is up, and there is no backup
                      orders  2 of 3 replicas are up
                              losing one more can cause an outage
          way out:    carts  bring back eu-1

        outage: after 'accept carts', carts stops.

          Service           Quorum         Now       Data     RPO        RTO
          carts             0 up, needs 2  DOWN      OFFLINE  unbounded  unbounded
          orders, 3 shards  2 up, needs 2  no spare  safe     0          0
          archive           primary only   running   safe     0          0

          no effect:  'accept carts': too few replicas are up to recover from, or none of them may lead
          why:        carts   none of the 2 replicas needed to read or write is available
                              no copy of the data is up, and there is no backup
                      orders  2 of 3 replicas are up
                              losing one more can cause an outage
          way out:    carts  bring back eu-1
    - run: whatif --verbose ../shop/input.yaml heal
      exit: 0
      stdout: |
        ok: after 'heal', all 3 services keep running.

          Service           Quorum         Now      Data  RPO  RTO
          orders, 3 shards  3 up, needs 2  running  safe  0    0
          carts             3 up, needs 2  running  safe  0    0
          archive           primary only   running  safe  0    0

          no effect:  'heal': nothing is down
    - run: whatif --verbose ../shop/input.yaml accept orders
      exit: 0
      stdout: |
        ok: after 'accept orders', all 3 services keep running.

          Service           Quorum         Now      Data  RPO  RTO
          orders, 3 shards  3 up, needs 2  running  safe  0    0
          carts             3 up, needs 2  running  safe  0    0
          archive           primary only   running  safe  0    0

          no effect:  'accept orders': writes already work

- name: whatif-nothing-to-repair
  files:
    input.yaml: |
      faultline: 1
      levels: [host]
      topology: [h1, h2, h3, h4]
      services: {vms: {system: ceph, replicas: [h1, h2, h3]}}
  steps:
    - run: whatif --verbose input.yaml repair
      exit: 0
      stdout: |
        ok: after 'repair', vms keeps running.

          Service  Quorum              Now      Data  RPO  RTO
          vms      3 in sync, needs 2  running  safe  0    0

          no effect:  'repair': nothing is down
    - run: whatif --verbose input.yaml stop vms h1 then repair
      exit: 0
      stdout: |
        pause: after 'stop vms h1', vms pauses.

          Service  Quorum              Now       Data  RPO  RTO
          vms      2 in sync, needs 2  no spare  safe  0    32 s

          why:     2 of 3 replicas are up
                   losing one more can cause an outage
                   1 replica is out of sync or stopped, although the machine is up
          pauses:  32 s
                   detect 30 s + elect 2 s

        recovered: after 'repair', vms has no spare.

          Service  Quorum              Now       Data  RPO  RTO
          vms      2 in sync, needs 2  no spare  safe  0    0

          no effect:  'repair': repair replaces no replicas that are stopped or cut off
          why:        2 of 3 replicas are up
                      losing one more can cause an outage
                      1 replica is out of sync or stopped, although the machine is up
          assumes:    vms keeps a majority of monitors
                      add them with the system raft, and needs: {monitors: freeze}
    - run: whatif --verbose input.yaml isolate h1 then repair
      exit: 0
      stdout: |
        pause: if h1 is isolated, vms pauses.

          Service  Quorum                      Now       Data  RPO  RTO
          vms      side 2: 2 in sync, needs 2  no spare  safe  0    32 s

          sides:   1: h1             clients can't write
                   2: h2, h3 and h4  clients can write
          why:     2 of 3 replicas are up, 1 is unreachable
                   losing one more can cause an outage
          pauses:  32 s
                   detect 30 s + elect 2 s

        recovered: after 'repair', vms has no spare.

          Service  Quorum                      Now       Data  RPO  RTO
          vms      side 2: 2 in sync, needs 2  no spare  safe  0    0

          no effect:  'repair': repair replaces no replicas that are stopped or cut off
          sides:      1: h1             clients can't write
                      2: h2, h3 and h4  clients can write
          why:        2 of 3 replicas are up, 1 is unreachable
                      losing one more can cause an outage
          assumes:    vms keeps a majority of monitors
                      add them with the system raft, and needs: {monitors: freeze}

- name: whatif-odd-names
  why: words of the grammar and dashes are names when written with their path
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [then, and, kill, -x, a b]
      services:
        s: {replicas: [/then, /and, kill, /-x, a b]}
  steps:
    - run: whatif --verbose input.yaml kill /then and kill /-x
      exit: 0
      stdout: |
        at risk: if then and -x fail, s has no spare.

          Service  Quorum         Now       Data  RPO  RTO
          s        3 up, needs 3  no spare  safe  0    2 s

          why:      3 of 5 replicas are up
                    losing one more can cause an outage
          pauses:   2 s
                    detect 1 s + elect 1 s
          assumes:  Raft for s, since no 'system' is set
    - run: whatif --verbose input.yaml kill /and then heal /and
      exit: 0
      stdout: |
        degraded: if and fails, s keeps running.

          Service  Quorum         Now       Data  RPO  RTO
          s        4 up, needs 3  degraded  safe  0    0

          why:  4 of 5 replicas are up

        ok: if and comes back, s keeps running.

          Service  Quorum         Now      Data  RPO  RTO
          s        5 up, needs 3  running  safe  0    0

          assumes:  Raft for s, since no 'system' is set
    - run: whatif --verbose input.yaml kill kill
      exit: 0
      stdout: |
        degraded: if kill fails, s keeps running.

          Service  Quorum         Now       Data  RPO  RTO
          s        4 up, needs 3  degraded  safe  0    0

          why:      4 of 5 replicas are up
          assumes:  Raft for s, since no 'system' is set
    - run: whatif --verbose input.yaml kill 'a b'
      exit: 0
      stdout: |
        degraded: if a b fails, s keeps running.

          Service  Quorum         Now       Data  RPO  RTO
          s        4 up, needs 3  degraded  safe  0    0

          why:      4 of 5 replicas are up
          assumes:  Raft for s, since no 'system' is set
    - run: whatif --verbose input.yaml 'kill "a b" then heal'
      exit: 0
      stdout: |
        degraded: if a b fails, s keeps running.

          Service  Quorum         Now       Data  RPO  RTO
          s        4 up, needs 3  degraded  safe  0    0

          why:  4 of 5 replicas are up

        ok: after 'heal', s keeps running.

          Service  Quorum         Now      Data  RPO  RTO
          s        5 up, needs 3  running  safe  0    0

          assumes:  Raft for s, since no 'system' is set
    - run: whatif --verbose input.yaml -- kill /-x
      exit: 0
      stdout: |
        degraded: if -x fails, s keeps running.

          Service  Quorum         Now       Data  RPO  RTO
          s        4 up, needs 3  degraded  safe  0    0

          why:      4 of 5 replicas are up
          assumes:  Raft for s, since no 'system' is set
    - run: whatif input.yaml kill -x
      exit: 2
      stderr: |
        faultline whatif: unknown option '-x'
        try 'faultline whatif --help'

- name: whatif-scenario
  steps:
    - run: whatif --verbose ../shop/input.yaml --scenario az-outage
      exit: 0
      stdout: |
        outage: if eu-1 fails, carts stops.

          Service           Quorum         Now       Data     RPO        RTO
          carts             0 up, needs 2  DOWN      OFFLINE  unbounded  unbounded
          orders, 3 shards  2 up, needs 2  no spare  safe     0          7 s
          archive           primary only   running   safe     0          0

          why:      carts   none of the 2 replicas needed to read or write is available
                            no copy of the data is up, and there is no backup
                    orders  2 of 3 replicas are up
                            losing one more can cause an outage
          way out:  carts  bring back eu-1
          pauses:   orders  7 s
                            detect 5 s + elect 2 s
          leaders:  3 are re-elected
                    n6 leads about 2 shards instead of 1

        recovered: if eu-1 comes back, all 3 services keep running.

          Service           Quorum         Now      Data  RPO  RTO
          orders, 3 shards  3 up, needs 2  running  safe  0    0
          carts             3 up, needs 2  running  safe  0    1 s
          archive           primary only   running  safe  0    0

          pauses:  carts  1 s
                          elect 1 s
    - run: whatif --verbose ../shop/input.yaml --scenario double kill eu-3
      exit: 0
      stdout: |
        outage: if eu-1 and eu-2 fail, 2 of 3 services stop.

          Service           Quorum         Now      Data             RPO        RTO
          carts             0 up, needs 2  DOWN     OFFLINE          unbounded  unbounded
          orders, 3 shards  1 up, needs 2  DOWN     may lose writes  unbounded  unbounded
          archive           primary only   running  safe             0          0

          why:      carts   none of the 2 replicas needed to read or write is available
                            no copy of the data is up, and there is no backup
                    orders  only 1 of the 2 replicas needed to read or write is available
                            recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
          way out:  carts   bring back eu-1
                    orders  bring back eu-1 or eu-2
                            or force a quorum, if possible (loses recent writes)

        outage: if eu-3 fails, all 3 services stop.

          Service           Quorum         Now   Data           RPO        RTO
          orders, 3 shards  0 up, needs 2  DOWN  OFFLINE        unbounded  unbounded
          carts             0 up, needs 2  DOWN  OFFLINE        unbounded  unbounded
          archive           primary down   DOWN  may lose 30 s  30 s       unbounded

          why:      orders and carts  none of the 2 replicas needed to read or write is available
                                      no copy of the data is up, and there is no backup
                    archive           the primary is unavailable
                                      the only remaining copy was lagging by up to 30 s
          way out:  orders   bring back eu-1, eu-2 and eu-3
                    carts    bring back eu-1
                    archive  bring back eu-3
                             or force a quorum on n7, if possible (loses recent writes)
          more:     'faultline revive' has the recovery plan and its precautions
    - run: whatif ../shop/input.yaml --scenario az-outag
      exit: 2
      stderr: |
        faultline whatif: the file has no scenario 'az-outag'; did you mean 'az-outage'?
    - run: whatif ../shop/input.yaml --scenario xyzzy
      exit: 2
      stderr: |
        faultline whatif: the file has no scenario 'xyzzy'; its first is 'az-outage'
    - run: whatif ../one-group/input.yaml --scenario any
      exit: 2
      stderr: |
        faultline whatif: unknown scenario 'any'; the file defines none

- name: whatif-unknown-domain
  steps:
    - run: whatif ../shop/input.yaml kill eu-11
      exit: 2
      stderr: |
        faultline whatif: no domain is named 'eu-11'; did you mean 'eu-1'?
    - run: whatif ../shop/input.yaml kill rack-1
      exit: 2
      stderr: |
        faultline whatif: 'rack-1' could be any of 4 domains: '/eu/eu-1/dc-a/rack-1', '/eu/eu-2/dc-b/rack-1', '/eu/eu-3/dc-c/rack-1' and '/us/us-1/dc-d/rack-1'
    - run: whatif ../shop/input.yaml kill eu-1 drain eu-2
      exit: 2
      stderr: |
        faultline whatif: unknown domain 'drain'; did you forget 'and' before it?
    - run: whatif ../shop/input.yaml kill nothing-like-it
      exit: 2
      stderr: |
        faultline whatif: no domain is named 'nothing-like-it'; the topology has 'eu', 'us', 'eu-1', 'eu-2', 'dc-a', 'dc-b', 'rack-1', 'rack-2', 'n1', 'n2' and 13 more
    - run: whatif ../shop/input.yaml accept order
      exit: 2
      stderr: |
        faultline whatif: no service is named 'order'; did you mean 'orders'?
    - run: whatif ../shop/input.yaml accept orders/orders-9
      exit: 2
      stderr: |
        faultline whatif: service 'orders' has no shard named 'orders-9'; did you mean 'orders-0', 'orders-1' or 'orders-2'?

- name: range-in-an-action
  why: n3 and n4 are two of three voters.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: whatif FILE kill 'n(3..4)' --fail-on outage
  exit: 1
  text: [^outage]

- name: range-in-a-scenario
  why: The same from a file, with a time after the range.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
    scenarios: {s: ['slow n(1..2) 1s', 'drain n(3..4)']}
  run: whatif FILE --scenario s --fail-on outage
  exit: 1
  text: [^outage, slow n1 n2]

- name: range-with-an-unknown-name
  why: The message names the domain that is missing.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: whatif FILE kill 'n(3..5)'
  exit: 2
  text: [no domain is named 'n5']

- name: range-backwards
  why: The rules of files apply.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: whatif FILE kill 'n(4..1)'
  exit: 2
  text: [can't be larger]

- name: range-too-large
  why: It is refused before it is expanded.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: whatif FILE kill 'n(1..4000000)'
  exit: 2
  text: [more than 1000000 names]

- name: heal-around-a-killed-node
  why: Stored scenarios keep their meaning, so the message says what works.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: whatif FILE kill n1 then heal r1
  exit: 0
  text: ["no effect: +'heal r1': name what was taken down: 'heal n1'"]

- name: heal-inside-a-killed-rack
  why: The same in the other direction.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: whatif FILE kill r1 n4 then heal n1
  exit: 0
  text: ["no effect: +'heal n1': name what was taken down: 'heal r1'"]

- name: heal-after-isolate
  why: Something is wrong, although nothing is down.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: whatif FILE isolate r1 then heal
  exit: 0
  text: [use 'join r1']
  not_text: [nothing is down]

- name: heal-one-end-of-a-cut
  why: Only the cut at this domain is named.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: whatif FILE cut r1 r2 and cut r1 r3 then heal n4
  exit: 0
  text: [use 'join r1 r3']

- name: heal-of-an-unrelated-domain
  why: No advice leads to another domain.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: whatif FILE kill n1 and isolate r2 then heal r3
  exit: 0
  text: [was not killed]
  not_text: ["'join", "'heal n1"]

- name: heal-in-dead-rack
  why: A node that stays down must not seem to be back.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    shared: {feed: {members: [n1, n2]}}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: whatif FILE kill n1 then kill r1 then heal n1
  exit: 0
  text: ["'heal n1': it stays down as long as r1 is"]

- name: heal-on-dead-feed
  why: A node that stays down must not seem to be back.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    shared: {feed: {members: [n1, n2]}}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: whatif FILE kill n1 feed then heal n1
  exit: 0
  text: ["'heal n1': it stays down as long as feed is"]

- name: healed-split-brain-says-why
  why: The reason for the loss must not only repeat the verdict.
  yaml: |
    faultline: 1
    levels: [site, machine]
    topology: {east: [e1], west: [w1], north: [n1]}
    services:
      db: {system: primary-standby, failover: auto, replicas: [e1, w1]}
  run: whatif FILE cut east west then join east west
  exit: 0
  text: ['why: +only one side of the split brain kept its writes']
