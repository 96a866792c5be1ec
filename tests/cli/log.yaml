- name: log-bad
  steps:
    - run: log one --journal /dev/null
      exit: 2
      stderr: |
        faultline log: the journal is disabled
    - run: log 1 2
      exit: 2
      stderr: |
        faultline log: log takes at most one session id or name
        try 'faultline log --help'
    - run: log 0 --journal /dev/null
      exit: 2
      stderr: |
        faultline log: the journal is disabled
    - run: log --source
      exit: 2
      stderr: |
        faultline log: --source and --export are about one session: give its number
        try 'faultline log --help'
    - run: log --delete one
      exit: 2
      stderr: |
        faultline log: --delete takes the number of a session, not 'one'
        try 'faultline log --help'
    - run: log --delete 1
      exit: 2
      stderr: |
        faultline log: no session 1; run 'faultline log' to list them
    - run: log --prune soon
      exit: 2
      stderr: |
        faultline log: --prune takes an age, like 90d: a duration is a decimal without sign and one unit, such as 1.5s
        try 'faultline log --help'
    - run: log --prune 90d --delete 1
      exit: 2
      stderr: |
        faultline log: --delete and --prune can't be combined with other options
        try 'faultline log --help'
    - run: log --since yesterday
      exit: 2
      stderr: |
        faultline log: --since is a day (2026-11-24) or an age (7d), not 'yesterday'
        try 'faultline log --help'
    - run: log --journal /dev/null
      exit: 2
      stderr: |
        faultline log: the journal is disabled
    - run: log --journal ../shop/input.yaml
      exit: 3
      stderr: |
        faultline: '../shop/input.yaml' is not a faultline journal (file is not a database); use --journal FILE
    - run: log --journal /proc/none/journal.db --prune 1d
      exit: 3
      stderr: |
        faultline: the journal '/proc/none/journal.db' can't be opened (No such file or directory): use --journal FILE for another place
    - run: trend
      exit: 2
      stderr: |
        faultline trend: name one file that was checked with 'faultline check --record'
        try 'faultline trend --help'
    - run: trend --since 2026 ../shop/input.yaml
      exit: 2
      stderr: |
        faultline trend: --since is a day (2026-11-24) or an age (90d), not '2026'
        try 'faultline trend --help'
    - run: check --record --journal ../shop/input.yaml ../shop/input.yaml -q
      exit: 3
      stdout: |
        ../shop/input.yaml:32:15: error[FL201] 'carts-0' stops if eu-1 fails
        ../shop/input.yaml:32:15: error[FL202] 'carts-0' may lose all data if eu-1 fails
           |
        32 |     survive: [az]
           |               ^~
           = why: it has all its replicas there
           = fix: move carts-0 from n2 to n5
           = and: move carts-0 from n3 to n6
      stderr: |
        faultline: '../shop/input.yaml' is not a faultline journal (file is not a database); use --journal FILE

- name: log-export
  needs: [explorer]
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services:
        kv: {replicas: [n1, n2, n3]}
    with-scenario.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services:
        kv: {replicas: [n1, n2, n3]}
      scenarios:
        one: [kill n2]
  steps:
    - run: --plain input.yaml
      stdin: |
        kill n1
      exit: 0
      text: [DEAD]
      not_text: [DOWN, LOST]
      mentions: |
        3 2 n1 n2 n3 | n1 | n1 | n2 | n3 | n1 | n1 | 2 2 n1 n2 n3 | 2s | n1 | n2 | n3 | 1 1 n1
      says: |
        NO SPARE: kv has no spare. n1 failed.
        Selected: n1 (node): DEAD.
        n2 (node): up. If it fails: kv would stop.
        saved as session 1 (faultline replay 1): faultline whatif input.yaml kill n1
    - run: log 1 --export -
      stdin: |
        kill n1
      exit: 0
      stdout: |2

        scenarios:
          exploration-1:
            - "kill n1"
    # a second key 'scenarios' would break the file
    - run: --plain with-scenario.yaml
      stdin: |
        kill n1
      exit: 0
      text: [DEAD]
      not_text: [DOWN, LOST]
      mentions: |
        3 2 n1 n2 n3 | n1 | n1 | n2 | n3 | n1 | n1 | 2 2 n1 n2 n3 | 2s | n1 | n2 | n3 | 2 2 n1
    - run: log 2 --export -
      stdin: |
        kill n1
      exit: 0
      stdout: |2

        scenarios:
          exploration-2:
            - "kill n1"
      stderr: |
        faultline: the placement isn't valid with this text at its end, for example because it has 'scenarios' already; merge them by hand, or use --export FILE.yaml

- name: log-nothing-kept
  steps:
    - run: log
      exit: 0
      stdout: |
        no saved sessions
    - run: log --format json
      exit: 0
      stdout: |
        {"faultline": 1, "explorations": []}
    - run: log 3
      exit: 2
      stderr: |
        faultline log: no session 3; run 'faultline log' to list them
    - run: trend ../shop/input.yaml
      exit: 0
      stdout: |
        unknown: ../shop/input.yaml has no recorded checks.

          first:  run 'faultline check --record' after each change
    - run: trend --format csv ../shop/input.yaml
      exit: 0
      stdout: |
        at,commit,survivable,errors,warnings,notes,service,target,level,tolerance
    - run: trend --format json ../shop/input.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../shop/input.yaml", "checks": []}
