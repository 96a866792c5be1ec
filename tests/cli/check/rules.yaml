- name: check-rules
  files:
    endless.yaml: |
      faultline: 1
      topology: {us: {a: [n1, n2], b: [n3], c: [n4]}}
      rules:
        endless: {sql: "WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t) SELECT max(n) FROM t"}
        hungry: {sql: "SELECT 1"}
    input.yaml: |
      faultline: 1
      topology: {us: {a: [n1, n2], b: [n3], c: [n4]}}
      levels: [region, az, node]
      services:
        orders:
          groups:
            o-0: [n1, n3, n4]
            o-1: [n3, n1, n4]
        cat: {replicas: [n3, n1, n4]}
      rules:
        no-leader-in-b:
          sql: >-
            SELECT g.id AS grp, g.name, r.az
            FROM replicas r JOIN grps g ON g.id = r.grp
            WHERE r.leader AND r.az = '/us/b'
          message: "{name} leads from {az}"
        small: {sql: "SELECT name AS service, groups FROM services WHERE groups < 2", severity: note}
        loses: {sql: "SELECT d.id, d.path, v.unsafe FROM domains d, verdict('kill ' || d.word) v WHERE v.unsafe > 0 AND d.level = 'az'", message: "the death of {path} endangers {unsafe} groups", severity: warning}
        unknown-column: {sql: "SELECT nam FROM grps"}
        writes: {sql: "DELETE FROM grps"}
        reads-a-file: {sql: "SELECT readfile('/etc/passwd')"}
        attaches: {sql: "ATTACH '/tmp/x.db' AS y"}
        no-such-member: {sql: "SELECT name FROM grps", message: "{nme} x"}
        no-answer: {sql: "SELECT * FROM verdict('kill nobody')"}
    wrong.yaml: |
      faultline: 1
      topology: {us: {a: [n1, n2], b: [n3], c: [n4]}}
      rules:
        one: SELECT 1
        two: {message: x}
        three: {sql: SELECT 1, severity: fatal}
        four: {sql: [SELECT], mesage: x}
        five: {sql: ''}
        five: {sql: SELECT 1}
        a/b: {sql: SELECT 1}
  steps:
    - run: check --quiet input.yaml
      exit: 1
      stdout: |
        input.yaml:8:7: error[FL501] no-leader-in-b: o-1 leads from /us/b
        input.yaml:9:3: error[FL501] no-leader-in-b: cat leads from /us/b
          |
        8 |       o-1: [n3, n1, n4]
          |       ^

        input.yaml:19:25: error[FL075] custom rule 'unknown-column' is invalid: no such column: nam
           |
        19 |   unknown-column: {sql: "SELECT nam FROM grps"}
           |                         ^~~~~~~~~~~~~~~~~~~~~~
           = fix: `faultline sql FILE --tables` lists the tables and their columns

        input.yaml:20:17: error[FL075] custom rule 'writes' is invalid: table grps may not be modified
           |
        20 |   writes: {sql: "DELETE FROM grps"}
           |                 ^~~~~~~~~~~~~~~~~~
           = fix: `faultline sql FILE --tables` lists the tables and their columns

        input.yaml:21:23: error[FL075] custom rule 'reads-a-file' is invalid: no such function: readfile
           |
        21 |   reads-a-file: {sql: "SELECT readfile('/etc/passwd')"}
           |                       ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
           = fix: `faultline sql FILE --tables` lists the tables and their columns

        input.yaml:22:19: error[FL075] custom rule 'attaches' is invalid: ATTACH is not allowed: a query may only SELECT
           |
        22 |   attaches: {sql: "ATTACH '/tmp/x.db' AS y"}
           |                   ^~~~~~~~~~~~~~~~~~~~~~~~~
           = fix: `faultline sql FILE --tables` lists the tables and their columns

        input.yaml:23:59: error[FL075] custom rule 'no-such-member' has no column 'nme' for its message
           |
        23 |   no-such-member: {sql: "SELECT name FROM grps", message: "{nme} x"}
           |                                                           ^~~~~~~~~
           = fix: name a column of its SELECT in the braces, or write '{{' for a brace

        input.yaml:24:20: error[FL502] custom rule 'no-answer' failed: no domain is named 'nobody'; the topology has 'us', 'a', 'b', 'c', 'n1', 'n2', 'n3', 'n4'
           |
        24 |   no-answer: {sql: "SELECT * FROM verdict('kill nobody')"}
           |                    ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        input.yaml:9:3: note[FL501] small: service cat, groups 1
    - run: check --format json input.yaml
      exit: 1
      stdout: |
        {"faultline": 1, "files": [
          {"file": "input.yaml", "diagnostics": [
            {"code": "FL501", "severity": "error", "line": 8, "column": 7, "rule": "no-leader-in-b", "service": "orders", "group": "o-1", "message": "no-leader-in-b: o-1 leads from /us/b"},
            {"code": "FL501", "severity": "error", "line": 9, "column": 3, "rule": "no-leader-in-b", "service": "cat", "group": "cat", "message": "no-leader-in-b: cat leads from /us/b"},
            {"code": "FL501", "severity": "note", "line": 9, "column": 3, "rule": "small", "service": "cat", "message": "small: service cat, groups 1"},
            {"code": "FL075", "severity": "error", "line": 19, "column": 25, "rule": "unknown-column", "message": "custom rule 'unknown-column' is invalid: no such column: nam", "hint": "`faultline sql FILE --tables` lists the tables and their columns"},
            {"code": "FL075", "severity": "error", "line": 20, "column": 17, "rule": "writes", "message": "custom rule 'writes' is invalid: table grps may not be modified", "hint": "`faultline sql FILE --tables` lists the tables and their columns"},
            {"code": "FL075", "severity": "error", "line": 21, "column": 23, "rule": "reads-a-file", "message": "custom rule 'reads-a-file' is invalid: no such function: readfile", "hint": "`faultline sql FILE --tables` lists the tables and their columns"},
            {"code": "FL075", "severity": "error", "line": 22, "column": 19, "rule": "attaches", "message": "custom rule 'attaches' is invalid: ATTACH is not allowed: a query may only SELECT", "hint": "`faultline sql FILE --tables` lists the tables and their columns"},
            {"code": "FL075", "severity": "error", "line": 23, "column": 59, "rule": "no-such-member", "message": "custom rule 'no-such-member' has no column 'nme' for its message", "hint": "name a column of its SELECT in the braces, or write '{{' for a brace"},
            {"code": "FL502", "severity": "error", "line": 24, "column": 20, "rule": "no-answer", "message": "custom rule 'no-answer' failed: no domain is named 'nobody'; the topology has 'us', 'a', 'b', 'c', 'n1', 'n2', 'n3', 'n4'"}], "services": [
            {"name": "orders", "groups": 2, "tolerance": {"writes": {"region": 0, "az": 1, "node": 1}, "reads": {"region": 0, "az": 1, "node": 1}, "data": {"region": 0, "az": 1, "node": 1}}},
            {"name": "cat", "groups": 1, "tolerance": {"writes": {"region": 0, "az": 1, "node": 1}, "reads": {"region": 0, "az": 1, "node": 1}, "data": {"region": 0, "az": 1, "node": 1}}}]}], "summary": {"errors": 8, "warnings": 0, "notes": 1}}
    - run: check --quiet --fail-on never input.yaml
      exit: 0
      stdout: |
        input.yaml:8:7: error[FL501] no-leader-in-b: o-1 leads from /us/b
        input.yaml:9:3: error[FL501] no-leader-in-b: cat leads from /us/b
          |
        8 |       o-1: [n3, n1, n4]
          |       ^

        input.yaml:19:25: error[FL075] custom rule 'unknown-column' is invalid: no such column: nam
           |
        19 |   unknown-column: {sql: "SELECT nam FROM grps"}
           |                         ^~~~~~~~~~~~~~~~~~~~~~
           = fix: `faultline sql FILE --tables` lists the tables and their columns

        input.yaml:20:17: error[FL075] custom rule 'writes' is invalid: table grps may not be modified
           |
        20 |   writes: {sql: "DELETE FROM grps"}
           |                 ^~~~~~~~~~~~~~~~~~
           = fix: `faultline sql FILE --tables` lists the tables and their columns

        input.yaml:21:23: error[FL075] custom rule 'reads-a-file' is invalid: no such function: readfile
           |
        21 |   reads-a-file: {sql: "SELECT readfile('/etc/passwd')"}
           |                       ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
           = fix: `faultline sql FILE --tables` lists the tables and their columns

        input.yaml:22:19: error[FL075] custom rule 'attaches' is invalid: ATTACH is not allowed: a query may only SELECT
           |
        22 |   attaches: {sql: "ATTACH '/tmp/x.db' AS y"}
           |                   ^~~~~~~~~~~~~~~~~~~~~~~~~
           = fix: `faultline sql FILE --tables` lists the tables and their columns

        input.yaml:23:59: error[FL075] custom rule 'no-such-member' has no column 'nme' for its message
           |
        23 |   no-such-member: {sql: "SELECT name FROM grps", message: "{nme} x"}
           |                                                           ^~~~~~~~~
           = fix: name a column of its SELECT in the braces, or write '{{' for a brace

        input.yaml:24:20: error[FL502] custom rule 'no-answer' failed: no domain is named 'nobody'; the topology has 'us', 'a', 'b', 'c', 'n1', 'n2', 'n3', 'n4'
           |
        24 |   no-answer: {sql: "SELECT * FROM verdict('kill nobody')"}
           |                    ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        input.yaml:9:3: note[FL501] small: service cat, groups 1
    - run: whatif --verbose input.yaml kill a
      exit: 0
      stdout: |
        at risk: if a fails, both services have no spare.

          Service           Quorum         Now       Data  RPO  RTO
          orders, 2 shards  2 up, needs 2  no spare  safe  0    2 s
          cat               2 up, needs 2  no spare  safe  0    0

          why:      orders and cat  2 of 3 replicas are up
                                    losing one more can cause an outage
          pauses:   orders  up to 2 s
                            detect 1 s + elect 1 s
          assumes:  Raft for orders and cat, since no 'system' is set
    - run: check --quiet wrong.yaml
      exit: 1
      stdout: |
        wrong.yaml:4:3: error[FL023] a custom rule requires 'sql', a query whose rows are findings
        wrong.yaml:5:3: error[FL023] a custom rule requires 'sql', a query whose rows are findings
          |
        4 |   one: SELECT 1
          |   ^~~

        wrong.yaml:4:8: error[FL022] expected a mapping with 'sql', found text
          |
        4 |   one: SELECT 1
          |        ^~~~~~~~

        wrong.yaml:6:36: error[FL043] 'fatal' is not a valid severity
          |
        6 |   three: {sql: SELECT 1, severity: fatal}
          |                                    ^~~~~
          = fix: allowed values: note, warning, error

        wrong.yaml:7:15: error[FL022] expected text, found a list
          |
        7 |   four: {sql: [SELECT], mesage: x}
          |               ^
          = fix: write a single value, without '[' or '-'

        wrong.yaml:7:25: error[FL020] unknown key 'mesage'
          |
        7 |   four: {sql: [SELECT], mesage: x}
          |                         ^~~~~~
          = fix: did you mean 'message'?

        wrong.yaml:9:3: error[FL026] duplicate key 'five'
          |
        9 |   five: {sql: SELECT 1}
          |   ^~~~
          |
        8 |   five: {sql: ''}
          |   ---- first occurrence

        wrong.yaml:10:3: error[FL025] the rule's name 'a/b' contains a slash
           |
        10 |   a/b: {sql: SELECT 1}
           |   ^~~
    - run: check endless.yaml --quiet --rules-time 200ms
      exit: 1
      stdout: |
        endless.yaml:4:18: error[FL502] custom rule 'endless' was stopped: it takes too long
          |
        4 |   endless: {sql: "WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t) SELECT max(n) FROM t"}
          |                  ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        endless.yaml:5:17: error[FL502] custom rule 'hungry' was not run: the rules before it used up the limit for the file
          |
        5 |   hungry: {sql: "SELECT 1"}
          |                 ^~~~~~~~~~
          = fix: simplify the rules, or raise --rules-time or --rules-memory

- name: check-rules-after
  why: rules see everything up, but the changed members
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services: {db: {system: etcd, survive: [node], replicas: [n1, n2, n3]}}
      rules:
        weak: {sql: "SELECT service FROM tolerances WHERE target = 'writes' AND tolerance < 1"}
  steps:
    - run: check input.yaml --select FL501 --quiet --after 'kill n1'
      exit: 0
      stdout: |
        input.yaml: checked after 'kill n1'
    - run: check input.yaml --select FL501 --quiet --after 'remove db n1'
      exit: 1
      stdout: |
        input.yaml: checked after 'remove db n1'

        input.yaml:4:12: error[FL501] weak: service 0
          |
        4 | services: {db: {system: etcd, survive: [node], replicas: [n1, n2, n3]}}
          |            ^~

- name: check-rules-budget
  files:
    many.yaml: |
      faultline: 1
      topology: {a: {}}
      services: {s: {replicas: [a]}}
      x-q: &q "SELECT sum(instr(printf('%.19999c','a'),printf('%.9900c','a')||'b'||a.id||e.value||f.value)) FROM domains a, json_each('[1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20]'), json_each('[1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20]'), json_each('[1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20]') e, json_each('[1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20]') f"
      rules:
        r0: {sql: *q}
        r1: {sql: *q}
        r2: {sql: *q}
        r3: {sql: *q}
        r4: {sql: *q}
        r5: {sql: *q}
        r6: {sql: *q}
        r7: {sql: *q}
        r8: {sql: *q}
        r9: {sql: *q}
        r10: {sql: *q}
        r11: {sql: *q}
        r12: {sql: *q}
        r13: {sql: *q}
        r14: {sql: *q}
        r15: {sql: *q}
        r16: {sql: *q}
        r17: {sql: *q}
        r18: {sql: *q}
        r19: {sql: *q}
        r20: {sql: *q}
        r21: {sql: *q}
        r22: {sql: *q}
        r23: {sql: *q}
        r24: {sql: *q}
        r25: {sql: *q}
        r26: {sql: *q}
        r27: {sql: *q}
        r28: {sql: *q}
        r29: {sql: *q}
        r30: {sql: *q}
        r31: {sql: *q}
        r32: {sql: *q}
        r33: {sql: *q}
        r34: {sql: *q}
        r35: {sql: *q}
        r36: {sql: *q}
        r37: {sql: *q}
        r38: {sql: *q}
        r39: {sql: *q}
    memory.yaml: |
      faultline: 1
      topology: {a: {}}
      services: {s: {replicas: [a]}}
      rules:
        hungry:
          sql: "WITH RECURSIVE t(n, s) AS (SELECT 1, '' UNION ALL SELECT n + 1, printf('%10000d', n) FROM t WHERE n < 9000)
            SELECT count(*) FROM (SELECT s FROM t ORDER BY s)"
        content: {sql: SELECT 1}
    printf.yaml: |
      faultline: 1
      topology: {a: {}}
      services: {s: {replicas: [a]}}
      rules:
        slow: {sql: "SELECT printf('%.2147483647c', 'x')"}
        many: {sql: "SELECT printf('%.2147483647c','x') || printf('%.2147483646c','x') || printf('%.2147483645c','x')"}
        fine: {sql: "SELECT printf('%.3c', 'x') AS x WHERE 0"}
  steps:
    # what is one instruction of many seconds is refused at once
    - run: check --quiet printf.yaml
      exit: 1
      stdout: |
        printf.yaml:5:15: error[FL502] custom rule 'slow' was stopped: a value in it becomes too long
          |
        5 |   slow: {sql: "SELECT printf('%.2147483647c', 'x')"}
          |               ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        printf.yaml:6:15: error[FL502] custom rule 'many' was stopped: a value in it becomes too long
          |
        6 |   many: {sql: "SELECT printf('%.2147483647c','x') || printf('%.2147483646c','x') || printf('%.2147483645c','x')"...
          |               ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
    # rules share what they have: the first takes it all
    - run: check --quiet --rules-time 200ms many.yaml
      exit: 1
      stdout: |
        many.yaml:4:6: error[FL502] custom rule 'r0' was stopped: it takes too long
          |
        4 | x-q: &q "SELECT sum(instr(printf('%.19999c','a'),printf('%.9900c','a')||'b'||a.id||e.value||f.value)) FROM domai...
          |      ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~

        many.yaml:4:6: error[FL502] custom rule 'r1' and 38 others were not run: the rules before it used up the limit for the file
          |
        4 | x-q: &q "SELECT sum(instr(printf('%.19999c','a'),printf('%.9900c','a')||'b'||a.id||e.value||f.value)) FROM domai...
          |      ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: simplify the rules, or raise --rules-time or --rules-memory
    - run: check --quiet --rules-time 200ms --format json many.yaml
      exit: 1
      stdout: |
        {"faultline": 1, "files": [
          {"file": "many.yaml", "diagnostics": [
            {"code": "FL502", "severity": "error", "line": 4, "column": 6, "rule": "r0", "message": "custom rule 'r0' was stopped: it takes too long"},
            {"code": "FL502", "severity": "error", "line": 4, "column": 6, "rule": "r1", "message": "custom rule 'r1' and 38 others were not run: the rules before it used up the limit for the file", "hint": "simplify the rules, or raise --rules-time or --rules-memory"}], "services": [
            {"name": "s", "groups": 1, "tolerance": {"writes": {"region": 0, "az": null, "dc": null, "rack": null, "node": null}, "reads": {"region": 0, "az": null, "dc": null, "rack": null, "node": null}, "data": {"region": 0, "az": null, "dc": null, "rack": null, "node": null}}}]}], "summary": {"errors": 2, "warnings": 0, "notes": 0}}
    - run: check --quiet --rules-memory 32 memory.yaml
      exit: 1
      stdout: |
        memory.yaml:6:10: error[FL502] custom rule 'hungry' was stopped: it takes too much memory
          |
        6 |     sql: "WITH RECURSIVE t(n, s) AS (SELECT 1, '' UNION ALL SELECT n + 1, printf('%10000d', n) FROM t WHERE n < ...
          |          ^

        memory.yaml:8:3: error[FL501] content: 1 1
          |
        8 |   content: {sql: SELECT 1}
          |   ^~~~~~~
    - run: check --quiet --rules-time 30s memory.yaml
      exit: 1
      stdout: |
        memory.yaml:5:3: error[FL501] hungry: count(*) 9000
          |
        5 |   hungry:
          |   ^~~~~~

        memory.yaml:8:3: error[FL501] content: 1 1
          |
        8 |   content: {sql: SELECT 1}
          |   ^~~~~~~
    - run: check --rules-time 0 memory.yaml
      exit: 2
      stderr: |
        faultline check: option '--rules-time' needs a time like 30s, not '0'
        try 'faultline check --help'
    - run: check --rules-time soon memory.yaml
      exit: 2
      stderr: |
        faultline check: option '--rules-time' needs a time like 30s, not 'soon'
        try 'faultline check --help'
    - run: check --rules-memory 0 memory.yaml
      exit: 2
      stderr: |
        faultline check: option '--rules-memory' needs a whole number from 1 to 1000000, not '0'
        try 'faultline check --help'
    - run: check --rules-memory much memory.yaml
      exit: 2
      stderr: |
        faultline check: option '--rules-memory' needs a whole number from 1 to 1000000, not 'much'
        try 'faultline check --help'
