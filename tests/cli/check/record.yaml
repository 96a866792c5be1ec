- name: check-record
  env: {GIT_DIR: /nonexistent}
  steps:
    - run: check --record -q ../shop/input.yaml
      exit: 1
      stdout: |
        ../shop/input.yaml:32:15: error[FL201] 'carts-0' stops if eu-1 fails
        ../shop/input.yaml:32:15: error[FL202] 'carts-0' may lose all data if eu-1 fails
           |
        32 |     survive: [az]
           |               ^~
           = why: it has all its replicas there
           = fix: move carts-0 from n2 to n5
           = and: move carts-0 from n3 to n6
    - run: check --record --format json ../one-group/input.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "files": [
          {"file": "../one-group/input.yaml", "diagnostics": [], "services": [
            {"name": "s", "groups": 1, "tolerance": {"writes": {"dc": 1, "node": 1}, "reads": {"dc": 1, "node": 1}, "data": {"dc": 1, "node": 1}}}]}], "summary": {"errors": 0, "warnings": 0, "notes": 0}}
    - run: check --record -q ../check-broken-text/input.yaml
      exit: 1
      stdout: |
        ../check-broken-text/input.yaml:4:3: error[FL026] duplicate key 'eu'
          |
        4 |   eu: {b: [n3]}
          |   ^~
          |
        3 |   eu: {a: [n1, n2]}
          |   -- first occurrence

        ../check-broken-text/input.yaml:7:5: error[FL020] unknown key 'systm'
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
    - run: check --record -q -
      exit: 1
      stdout: |
        <stdin>: error[FL004] the file is empty
          = fix: if a command wrote it, that command may have failed; a placement file begins with 'faultline: 1'
    - run: check --record -q --ignore FL2 ../shop/input.yaml
      exit: 0
      stdout: |
        ../shop/input.yaml:29:3: note[FL407] 'carts-0' spans only two racks
           |
        29 |   carts:
           |   ^~~~~
           = why: losing dc-a/rack-1 stops writes
           = fix: move carts-0 from n2 to n5
           = and: move carts-0 from n3 to n6
    - run: check --record -q --format gcc ../manifests-redis/redis.yaml
      exit: 1
      stdout: |
        ../manifests-redis/redis.yaml:18:13: error: 'shop-redis-node' may not survive the failure of a zone [FL601]
    - run: trend ../manifests-redis/redis.yaml
      exit: 0
      stdout: |
        missed: a 'survive' requirement has not been met since the first check.

          Number of  Trend  First check  Worst  Latest
          errors     █                1      1       1

          Checked           Result  Changes
          2026-01-01 00:00  missed  first check
                                    new: error[FL601] 'shop-redis-node' may not survive
                                    the failure of a zone

          why:      'shop-redis-node' may not survive the failure of a zone
          overall:  1 check, the latest on 2026-01-01 00:00
    - run: trend ../shop/input.yaml
      exit: 0
      stdout: |
        missed: a 'survive' requirement has not been met since the first check.

          Number of  Trend  First check  Worst  Latest
          errors     ██               2      2       2
          notes      ██               1      1       1

          Checked           Result  Changes
          2026-01-01 00:00  missed  first check
                                    new: note[FL407] 'carts-0' spans only two racks
                                    new: error[FL201] 'carts-0' stops if eu-1 fails
                                    new: error[FL202] 'carts-0' may lose all data
                                    if eu-1 fails

          missed:   'survive: az' of carts
          why:      'carts-0' stops if eu-1 fails
                      it has all its replicas there
                    'carts-0' may lose all data if eu-1 fails
                      it has all its replicas there
          overall:  2 checks, the latest on 2026-01-01 00:00
    - run: trend --format csv ../one-group/input.yaml
      exit: 0
      stdout: |
        at,commit,survivable,errors,warnings,notes,service,target,level,tolerance
        2026-01-01T00:00:00Z,,1,0,0,0,"s","writes","dc",1
        2026-01-01T00:00:00Z,,1,0,0,0,"s","writes","node",1
        2026-01-01T00:00:00Z,,1,0,0,0,"s","reads","dc",1
        2026-01-01T00:00:00Z,,1,0,0,0,"s","reads","node",1
        2026-01-01T00:00:00Z,,1,0,0,0,"s","data","dc",1
        2026-01-01T00:00:00Z,,1,0,0,0,"s","data","node",1
    - run: trend --format json ../one-group/input.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../one-group/input.yaml", "checks": [
          {"at": "2026-01-01T00:00:00Z", "sha256": "9de94bbf126955d9cad69e5bd4b92f3798e1972a0ca455994c09e9511c121c1a", "survivable": true, "errors": 0, "warnings": 0, "notes": 0, "findings": [], "services": [
            {"name": "s", "tolerance": {"writes": {"dc": 1, "node": 1}, "reads": {"dc": 1, "node": 1}, "data": {"dc": 1, "node": 1}}}]}]}
    - run: trend ../check-broken-text/input.yaml
      exit: 0
      stdout: |
        invalid: the file has not loaded since the first check.

          Number of  Trend  First check  Worst  Latest
          errors     █                5      5       5

          Checked           Result   Changes
          2026-01-01 00:00  invalid  first check
                                     new: error[FL026] duplicate key 'eu'
                                     new: error[FL020] unknown key 'systm'
                                     new: error[FL030] no domain is named 'n9'

          overall:  1 check, the latest on 2026-01-01 00:00
    - run: trend --since 2026-01-02 ../shop/input.yaml
      exit: 0
      stdout: |
        unknown: ../shop/input.yaml has no recorded checks.

          first:  run 'faultline check --record' after each change
    - run: log --prune 1d
      exit: 0
      stdout: |
        no sessions and no checks are deleted
    - run: log --prune 0
      exit: 0
      stdout: |
        no sessions and no checks are deleted
    - run: trend ../shop/input.yaml
      exit: 0
      stdout: |
        missed: a 'survive' requirement has not been met since the first check.

          Number of  Trend  First check  Worst  Latest
          errors     ██               2      2       2
          notes      ██               1      1       1

          Checked           Result  Changes
          2026-01-01 00:00  missed  first check
                                    new: note[FL407] 'carts-0' spans only two racks
                                    new: error[FL201] 'carts-0' stops if eu-1 fails
                                    new: error[FL202] 'carts-0' may lose all data
                                    if eu-1 fails

          missed:   'survive: az' of carts
          why:      'carts-0' stops if eu-1 fails
                      it has all its replicas there
                    'carts-0' may lose all data if eu-1 fails
                      it has all its replicas there
          overall:  2 checks, the latest on 2026-01-01 00:00

- name: check-record-formats
  why: two shards with the same flaw are one finding in the journal, with any format
  files:
    input.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1, a2], b: [b1], c: [c1]}
      services:
        kv: {system: etcd, spread: {az: 1}, shards: {one: [a1, a2, b1], two: [a1, a2, c1]}}
  env: {GIT_DIR: /nonexistent}
  steps:
    - run: check --record --quiet --format gcc input.yaml
      exit: 1
      stdout: |
        input.yaml:5:3: note: 'one' spans only two AZs (2 shards: one and two) [FL407]
        input.yaml:5:35: error: 'one' breaks anti-affinity: 2 replicas in az a (2 shards: one and two) [FL101]
    - run: check --record --format json input.yaml
      exit: 1
      stdout: |
        {"faultline": 1, "files": [
          {"file": "input.yaml", "diagnostics": [
            {"code": "FL407", "severity": "note", "line": 5, "column": 3, "service": "kv", "group": "one", "message": "'one' spans only two AZs", "details": ["losing az a stops writes"], "hint": "move one of kv from a2 to c1; how: unless the product's procedure differs, make one move at a time: add the new copy, and wait until it has caught up; update any client or peer that lists the old copy; if the old one leads, hand over; only then retire it; see: the etcd documentation", "advice": [
              {"kind": "change", "edits": [
                {"do": "move", "service": "kv", "shard": "one", "from": "/a/a2", "to": "/c/c1", "role": "voter"}], "how": ["unless the product's procedure differs, make one move at a time: add the new copy, and wait until it has caught up; update any client or peer that lists the old copy; if the old one leads, hand over; only then retire it", "see the etcd documentation"], "in_order": [
                {"edits": [
                  {"do": "move", "service": "kv", "shard": "one", "from": "/a/a2", "to": "/c/c1", "role": "voter"}], "how": ["unless the product's procedure differs, make one move at a time: add the new copy, and wait until it has caught up; update any client or peer that lists the old copy; if the old one leads, hand over; only then retire it", "see the etcd documentation"]}]}]},
            {"code": "FL407", "severity": "note", "line": 5, "column": 3, "service": "kv", "group": "two", "message": "'two' spans only two AZs", "details": ["losing az a stops writes"], "hint": "move two of kv from a2 to b1; how: unless the product's procedure differs, make one move at a time: add the new copy, and wait until it has caught up; update any client or peer that lists the old copy; if the old one leads, hand over; only then retire it; see: the etcd documentation", "advice": [
              {"kind": "change", "edits": [
                {"do": "move", "service": "kv", "shard": "two", "from": "/a/a2", "to": "/b/b1", "role": "voter"}], "how": ["unless the product's procedure differs, make one move at a time: add the new copy, and wait until it has caught up; update any client or peer that lists the old copy; if the old one leads, hand over; only then retire it", "see the etcd documentation"], "in_order": [
                {"edits": [
                  {"do": "move", "service": "kv", "shard": "two", "from": "/a/a2", "to": "/b/b1", "role": "voter"}], "how": ["unless the product's procedure differs, make one move at a time: add the new copy, and wait until it has caught up; update any client or peer that lists the old copy; if the old one leads, hand over; only then retire it", "see the etcd documentation"]}]}]},
            {"code": "FL101", "severity": "error", "line": 5, "column": 35, "service": "kv", "group": "one", "domains": ["/a"], "message": "'one' breaks anti-affinity: 2 replicas in az a", "details": ["the rule is 1 per AZ", "these replicas are on node a1 and node a2"], "hint": "move one of kv from a2 to c1; how: unless the product's procedure differs, make one move at a time: add the new copy, and wait until it has caught up; update any client or peer that lists the old copy; if the old one leads, hand over; only then retire it; see: the etcd documentation", "advice": [
              {"kind": "change", "edits": [
                {"do": "move", "service": "kv", "shard": "one", "from": "/a/a2", "to": "/c/c1", "role": "voter"}], "how": ["unless the product's procedure differs, make one move at a time: add the new copy, and wait until it has caught up; update any client or peer that lists the old copy; if the old one leads, hand over; only then retire it", "see the etcd documentation"], "in_order": [
                {"edits": [
                  {"do": "move", "service": "kv", "shard": "one", "from": "/a/a2", "to": "/c/c1", "role": "voter"}], "how": ["unless the product's procedure differs, make one move at a time: add the new copy, and wait until it has caught up; update any client or peer that lists the old copy; if the old one leads, hand over; only then retire it", "see the etcd documentation"]}]}]},
            {"code": "FL101", "severity": "error", "line": 5, "column": 35, "service": "kv", "group": "two", "domains": ["/a"], "message": "'two' breaks anti-affinity: 2 replicas in az a", "details": ["the rule is 1 per AZ", "these replicas are on node a1 and node a2"], "hint": "move two of kv from a2 to b1; how: unless the product's procedure differs, make one move at a time: add the new copy, and wait until it has caught up; update any client or peer that lists the old copy; if the old one leads, hand over; only then retire it; see: the etcd documentation", "advice": [
              {"kind": "change", "edits": [
                {"do": "move", "service": "kv", "shard": "two", "from": "/a/a2", "to": "/b/b1", "role": "voter"}], "how": ["unless the product's procedure differs, make one move at a time: add the new copy, and wait until it has caught up; update any client or peer that lists the old copy; if the old one leads, hand over; only then retire it", "see the etcd documentation"], "in_order": [
                {"edits": [
                  {"do": "move", "service": "kv", "shard": "two", "from": "/a/a2", "to": "/b/b1", "role": "voter"}], "how": ["unless the product's procedure differs, make one move at a time: add the new copy, and wait until it has caught up; update any client or peer that lists the old copy; if the old one leads, hand over; only then retire it", "see the etcd documentation"]}]}]}], "services": [
            {"name": "kv", "groups": 2, "tolerance": {"writes": {"az": 0, "node": 1}, "reads": {"az": 0, "node": 1}, "data": {"az": 0, "node": 1}}}]}], "summary": {"errors": 2, "warnings": 0, "notes": 2}}
    - run: trend input.yaml
      exit: 0
      stdout: |
        met: all survival requirements have been met since the first check.

          Number of  Trend  First check  Worst  Latest
          errors     ██               1      1       1
          notes      ██               1      1       1

          Checked           Result  Changes
          2026-01-01 00:00  met     first check
                                    new: note[FL407] 'one' spans only two AZs
                                    new: error[FL101] 'one' breaks anti-affinity: 2
                                    replicas in az a

          overall:  2 checks, the latest on 2026-01-01 00:00
