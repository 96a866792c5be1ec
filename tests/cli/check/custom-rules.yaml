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
      facts: |
        printed: error[FL075]*5 error[FL501]*2 error[FL502] note[FL501]
        files: file=input.yaml
          diagnostics: code=FL501 severity=error line=8 column=7 rule=no-leader-in-b service=orders group=o-1
          diagnostics: code=FL501 severity=error line=9 column=3 rule=no-leader-in-b service=cat group=cat
          diagnostics: code=FL501 severity=note line=9 column=3 rule=small service=cat
          diagnostics: code=FL075 severity=error line=19 column=25 rule=unknown-column
          diagnostics: code=FL075 severity=error line=20 column=17 rule=writes
          diagnostics: code=FL075 severity=error line=21 column=23 rule=reads-a-file
          diagnostics: code=FL075 severity=error line=22 column=19 rule=attaches
          diagnostics: code=FL075 severity=error line=23 column=59 rule=no-such-member
          diagnostics: code=FL502 severity=error line=24 column=20 rule=no-answer
          services: name=orders groups=2 tolerance={writes={region=0 az=1 node=1} reads={region=0 az=1 node=1} data={region=0 az=1 node=1}}
          services: name=cat groups=1 tolerance={writes={region=0 az=1 node=1} reads={region=0 az=1 node=1} data={region=0 az=1 node=1}}
      mentions: |
        o-1 us b | cat us b | unknown-column | writes | reads-a-file | attaches | no-such-member nme | no-answer nobody us b c n1 n2 n3 n4
        cat 1
      says: |
        no-leader-in-b: o-1 leads from /us/b
        custom rule 'unknown-column' is invalid:
        `faultline sql FILE --tables` lists the tables and their columns
        custom rule 'writes' is invalid:
        custom rule 'attaches' is invalid: ATTACH is not allowed: a query may only SELECT
        custom rule 'no-such-member' has no column 'nme' for its message
        name a column of its SELECT in the braces, or write '{{' for a brace
        custom rule 'no-answer' failed: no domain is named 'nobody'; the topology has 'us', 'a', 'b', 'c', 'n1', 'n2', 'n3', 'n4'
        small: service cat, groups 1
    - run: check --format json input.yaml
      exit: 1
      facts: |
        files: file=input.yaml
          diagnostics: code=FL501 severity=error line=8 column=7 rule=no-leader-in-b service=orders group=o-1
          diagnostics: code=FL501 severity=error line=9 column=3 rule=no-leader-in-b service=cat group=cat
          diagnostics: code=FL501 severity=note line=9 column=3 rule=small service=cat
          diagnostics: code=FL075 severity=error line=19 column=25 rule=unknown-column
          diagnostics: code=FL075 severity=error line=20 column=17 rule=writes
          diagnostics: code=FL075 severity=error line=21 column=23 rule=reads-a-file
          diagnostics: code=FL075 severity=error line=22 column=19 rule=attaches
          diagnostics: code=FL075 severity=error line=23 column=59 rule=no-such-member
          diagnostics: code=FL502 severity=error line=24 column=20 rule=no-answer
          services: name=orders groups=2 tolerance={writes={region=0 az=1 node=1} reads={region=0 az=1 node=1} data={region=0 az=1 node=1}}
          services: name=cat groups=1 tolerance={writes={region=0 az=1 node=1} reads={region=0 az=1 node=1} data={region=0 az=1 node=1}}
    - run: check --quiet --fail-on never input.yaml
      exit: 0
      facts: |
        printed: error[FL075]*5 error[FL501]*2 error[FL502] note[FL501]
        files: file=input.yaml
          diagnostics: code=FL501 severity=error line=8 column=7 rule=no-leader-in-b service=orders group=o-1
          diagnostics: code=FL501 severity=error line=9 column=3 rule=no-leader-in-b service=cat group=cat
          diagnostics: code=FL501 severity=note line=9 column=3 rule=small service=cat
          diagnostics: code=FL075 severity=error line=19 column=25 rule=unknown-column
          diagnostics: code=FL075 severity=error line=20 column=17 rule=writes
          diagnostics: code=FL075 severity=error line=21 column=23 rule=reads-a-file
          diagnostics: code=FL075 severity=error line=22 column=19 rule=attaches
          diagnostics: code=FL075 severity=error line=23 column=59 rule=no-such-member
          diagnostics: code=FL502 severity=error line=24 column=20 rule=no-answer
          services: name=orders groups=2 tolerance={writes={region=0 az=1 node=1} reads={region=0 az=1 node=1} data={region=0 az=1 node=1}}
          services: name=cat groups=1 tolerance={writes={region=0 az=1 node=1} reads={region=0 az=1 node=1} data={region=0 az=1 node=1}}
      mentions: |
        o-1 us b | cat us b | unknown-column | writes | reads-a-file | attaches | no-such-member nme | no-answer nobody us b c n1 n2 n3 n4
        cat 1
    - run: whatif --verbose input.yaml kill a
      exit: 0
      facts: |
        killed=/us/a leaders={votes=1}
        services: name=orders,cat status=at-risk
        groups: service=orders name=o-0 replicas=3 live=2 leader=/us/b/n3 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=2
        groups: service=orders name=o-1 replicas=3 live=2 leader=/us/b/n3 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=cat name=cat replicas=3 live=2 leader=/us/b/n3 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
      mentions: |
        orders 2 2 2 0 2s | cat 2 2 0 0 | orders cat 2 3 | orders 2s | 1s 1s
    - run: check --quiet wrong.yaml
      exit: 1
      facts: |
        printed: error[FL020] error[FL022]*2 error[FL023]*2 error[FL025] error[FL026] error[FL043]
        files: file=wrong.yaml
          diagnostics: code=FL023 severity=error line=4 column=3
          diagnostics: code=FL022 severity=error line=4 column=8
          diagnostics: code=FL023 severity=error line=5 column=3
          diagnostics: code=FL043 severity=error line=6 column=36
          diagnostics: code=FL022 severity=error line=7 column=15
          diagnostics: code=FL020 severity=error line=7 column=25
          diagnostics: code=FL026 severity=error line=9 column=3 also={line=8 column=3}
          diagnostics: code=FL025 severity=error line=10 column=3
      mentions: |
        sql | sql | sql | fatal | mesage | message | five
      says: |
        a custom rule requires 'sql', a query whose rows are findings
        expected a mapping with 'sql', found text
        'fatal' is not a valid severity
        allowed values: note, warning, error
        the rule's name 'a/b' contains a slash
    - run: check endless.yaml --quiet --rules-time 200ms
      exit: 1
      facts: |
        printed: error[FL502]*2
        files: file=endless.yaml
          diagnostics: code=FL502 severity=error line=4 column=18 rule=endless
          diagnostics: code=FL502 severity=error line=5 column=17 rule=hungry
      mentions: |
        endless | hungry
      says: |
        custom rule 'endless' was stopped: it takes too long
        custom rule 'hungry' was not run: the rules before it used up the limit for the file
        simplify the rules, or raise --rules-time or --rules-memory

- name: rules-that-the-system-ends
  why: the rules are not to blame, and the file doesn't pass
  files:
    input.yaml: |
      faultline: 1
      topology: [a]
      rules:
        endless: {sql: "WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t) SELECT max(n) FROM t"}
        next: {sql: "SELECT 1 WHERE 0"}
  shell: |
    (ulimit -c 0 -t 1; run 1 check input.yaml --quiet --rules-time 10m)
    says "custom rule 'endless' was stopped: the system has ended it"
    says "custom rule 'next' was not run: a signal ended the process for the rules"
    says "check again, with enough memory and CPU time"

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
      facts: |
        files: file=input.yaml after="kill n1"
          services: name=db groups=1 tolerance={writes={node=0} reads={node=0} data={node=1}}
      mentions: |
        n1
    - run: check input.yaml --select FL501 --quiet --after 'remove db n1'
      exit: 1
      facts: |
        printed: error[FL501]
        files: file=input.yaml after="remove db n1"
          diagnostics: code=FL501 severity=error line=4 column=12 rule=weak service=db
          services: name=db groups=1 tolerance={writes={node=0} reads={node=0} data={node=1}}
      mentions: |
        db n1 | 0
      says: |
        weak: service 0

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
      facts: |
        printed: error[FL502]*2
        files: file=printf.yaml
          diagnostics: code=FL502 severity=error line=5 column=15 rule=slow
          diagnostics: code=FL502 severity=error line=6 column=15 rule=many
          services: name=s groups=1
              tolerance={writes={region=0 az=null dc=null rack=null node=null} reads={region=0 az=null dc=null rack=null node=null} data={region=0 az=null dc=null rack=null node=null}}
      mentions: |
        slow | many
      says: |
        custom rule 'slow' was stopped: a value in it becomes too long
    # rules share what they have: the first takes it all
    - run: check --quiet --rules-time 200ms many.yaml
      exit: 1
      facts: |
        printed: error[FL502]*2
        files: file=many.yaml
          diagnostics: code=FL502 severity=error line=4 column=6 rule=r0
          diagnostics: code=FL502 severity=error line=4 column=6 rule=r1
          services: name=s groups=1
              tolerance={writes={region=0 az=null dc=null rack=null node=null} reads={region=0 az=null dc=null rack=null node=null} data={region=0 az=null dc=null rack=null node=null}}
      mentions: |
        r0 | r1 38
      says: |
        custom rule 'r1' and 38 others were not run: the rules before it used up the limit for the file
    - run: check --quiet --rules-time 200ms --format json many.yaml
      exit: 1
      facts: |
        files: file=many.yaml
          diagnostics: code=FL502 severity=error line=4 column=6 rule=r0
          diagnostics: code=FL502 severity=error line=4 column=6 rule=r1
          services: name=s groups=1
              tolerance={writes={region=0 az=null dc=null rack=null node=null} reads={region=0 az=null dc=null rack=null node=null} data={region=0 az=null dc=null rack=null node=null}}
    - run: check --quiet --rules-memory 32 memory.yaml
      exit: 1
      facts: |
        printed: error[FL501] error[FL502]
        files: file=memory.yaml
          diagnostics: code=FL502 severity=error line=6 column=10 rule=hungry
          diagnostics: code=FL501 severity=error line=8 column=3 rule=content
          services: name=s groups=1
              tolerance={writes={region=0 az=null dc=null rack=null node=null} reads={region=0 az=null dc=null rack=null node=null} data={region=0 az=null dc=null rack=null node=null}}
      mentions: |
        hungry | 1 1
      says: |
        custom rule 'hungry' was stopped: it takes too much memory
        content: 1 1
    - run: check --quiet --rules-time 30s memory.yaml
      exit: 1
      facts: |
        printed: error[FL501]*2
        files: file=memory.yaml
          diagnostics: code=FL501 severity=error line=5 column=3 rule=hungry
          diagnostics: code=FL501 severity=error line=8 column=3 rule=content
          services: name=s groups=1
              tolerance={writes={region=0 az=null dc=null rack=null node=null} reads={region=0 az=null dc=null rack=null node=null} data={region=0 az=null dc=null rack=null node=null}}
      mentions: |
        9000 | 1 1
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
