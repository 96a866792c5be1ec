- name: check-tolerance
  why: levels with unbreakable, broken, and several services with the same numbers
  files:
    input.yaml: |
      faultline: 1
      levels: [region, az, node]
      topology:
        r: {a: [n1], b: [n2], c: [n3]}
      services:
        kv: {replicas: [n1, n2, n3]}
        twin: {replicas: [n1, n2, n3]}
        managed: {replicas: [a, b, c]}
        never: {write: 4, replicas: [n1, n2, n3]}
  steps:
    - run: check input.yaml
      exit: 1
      stdout: |
        input.yaml:9:18: error[FL404] 'never' can never satisfy 'write: 4'
          |
        9 |   never: {write: 4, replicas: [n1, n2, n3]}
          |                  ^
          = why: it has 3 voting replicas
          = fix: set 'write: majority' for never

        input.yaml: no requirements are set. Single points of failure:
          region r stops all 4 services
          = fix: add 'survive: [az]' to each service that must outlive the failure of one az

          If one fails  node        az          region
          kv            pauses 2 s  pauses 2 s  DOWN, data offline
          twin          pauses 2 s  pauses 2 s  DOWN, data offline
          managed       pauses 2 s  pauses 2 s  DOWN, data offline
          never         READ-ONLY   READ-ONLY   DOWN, data offline

          assumes:  for kv, twin and managed, the system is raft, which needs a majority, since 'system' is not set

        failed: 1 error
    - run: check --tolerance input.yaml ../one-group/input.yaml
      exit: 1
      stdout: |
        input.yaml:9:18: error[FL404] 'never' can never satisfy 'write: 4'
          |
        9 |   never: {write: 4, replicas: [n1, n2, n3]}
          |                  ^
          = why: it has 3 voting replicas
          = fix: set 'write: majority' for never

        input.yaml: no requirements are set. Single points of failure:
          region r stops all 4 services
          = fix: add 'survive: [az]' to each service that must outlive the failure of one az

        input.yaml: failure tolerance (simultaneous failures of any domains at a level)
          Service      region          az        node
          kv                0           1           1
          twin              0           1           1
          managed           0           1           1
          never    broken/0/0  broken/1/2  broken/1/2
          (where they differ: writes/reads/data)
          (broken: not met even with everything up)

        ../one-group/input.yaml: no requirements are set. No single failure stops a service.

        ../one-group/input.yaml: failure tolerance (simultaneous failures of any domains at a level)
          Service  dc  node
          s         1     1

          assumes:  input.yaml  for kv, twin and managed, the system is raft, which needs a majority, since 'system' is not set

        failed: 1 error (2 files checked)
    - run: check --quiet --tolerance input.yaml
      exit: 1
      stdout: |
        input.yaml:9:18: error[FL404] 'never' can never satisfy 'write: 4'
          |
        9 |   never: {write: 4, replicas: [n1, n2, n3]}
          |                  ^
          = why: it has 3 voting replicas
          = fix: set 'write: majority' for never
    - run: check --format json input.yaml
      exit: 1
      stdout: |
        {"faultline": 1, "files": [
          {"file": "input.yaml", "diagnostics": [
            {"code": "FL404", "severity": "error", "line": 9, "column": 18, "service": "never", "group": "never", "message": "'never' can never satisfy 'write: 4'", "details": ["it has 3 voting replicas"], "hint": "set 'write: majority' for never", "advice": [
              {"kind": "change", "edits": [
                {"do": "set", "service": "never", "key": "write", "value": "majority"}]}]}], "services": [
            {"name": "kv", "groups": 1, "tolerance": {"writes": {"region": 0, "az": 1, "node": 1}, "reads": {"region": 0, "az": 1, "node": 1}, "data": {"region": 0, "az": 1, "node": 1}}},
            {"name": "twin", "groups": 1, "tolerance": {"writes": {"region": 0, "az": 1, "node": 1}, "reads": {"region": 0, "az": 1, "node": 1}, "data": {"region": 0, "az": 1, "node": 1}}},
            {"name": "managed", "groups": 1, "tolerance": {"writes": {"region": 0, "az": 1, "node": 1}, "reads": {"region": 0, "az": 1, "node": 1}, "data": {"region": 0, "az": 1, "node": 1}}},
            {"name": "never", "groups": 1, "tolerance": {"writes": {"region": -1, "az": -1, "node": -1}, "reads": {"region": 0, "az": 1, "node": 1}, "data": {"region": 0, "az": 2, "node": 2}}}]}], "summary": {"errors": 1, "warnings": 0, "notes": 0}}

- name: check-tolerance-children
  why: a region is gone with both of its racks, whatever becomes of what the service in it needs
  files:
    input.yaml: |
      faultline: 1
      levels: [region, az, rack]
      topology: {r1: {a: [a1]}, r2: {b: [b1, b2]}}
      services:
        jobs: {ack: 2, leader: none, fallback: {after: 45s, write: 3, ack: 3}, groups: {one: [b1], two: [r1]}}
        managed: {needs: {jobs: {mode: freeze, of: all}}, replicas: [r2]}
  run: check input.yaml --tolerance
  exit: 1
  stdout: |
    input.yaml:5:3: error[FL404] 'one' can never satisfy 'ack: 2'
      = for: 2 shards: one and two
      = why: it has 1 voting replica
      = fix: lower 'ack' so that 1 voting replica is enough
      = or: list the missing replicas

    input.yaml:5:3: note[FL427] 'two' has a replica on the whole of region r1
    input.yaml:6:3: note[FL427] 'managed' has a replica on the whole of region r2

    input.yaml: no requirements are set. Single points of failure:
      rack a1 stops jobs
      rack b1 stops jobs
      az b stops jobs and managed
      = fix: add 'survive: [region]' to each service that must outlive the failure of one region

    input.yaml: failure tolerance (simultaneous failures of any domains at a level)
      Service      region          az        rack
      jobs     broken/0/0  broken/0/0  broken/0/0
      managed           0           0           1
      (where they differ: writes/reads/data)
      (broken: not met even with everything up)

      If one fails    rack                az                  region
      jobs            DOWN, data offline  DOWN, data offline  DOWN, data offline
      managed       ? ok                  DOWN, data offline  DOWN, data offline

      unknown:  the file doesn't say where managed runs in its region
      assumes:  for managed, the system is raft, which needs a majority, since 'system' is not set
      more:     faultline explain FL404 FL427
                --verbose shows each finding in its file

    failed: 1 error (2 notes)
