- name: cli-bad-choice
  steps:
    - run: check --format yaml ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: option '--format' is text, json, gcc, github, gitlab, sarif, junit, xunit, checkstyle or rdjson, not 'yaml'
        try 'faultline check --help'
    - run: check --fail-on errors ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: option '--fail-on' is error, warning, note or never, not 'errors'; did you mean 'error'?
        try 'faultline check --help'
    - run: check --color sometimes ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: option '--color' is auto, always or never, not 'sometimes'
        try 'faultline check --help'
    - run: whatif --format=jsn ../shop/input.yaml
      exit: 2
      stderr: |
        faultline whatif: option '--format' is text or json, not 'jsn'; did you mean 'json'?
        try 'faultline whatif --help'

- name: cli-first-hour
  steps:
    - run: --verison
      exit: 2
      stderr: |
        faultline: unknown option '--verison'; did you mean '--version'?
        try 'faultline --help'
    - run: nosuch.yaml
      exit: 3
      stderr: |
        faultline: cannot read 'nosuch.yaml': No such file or directory
    - run: cuts --service nosuch ../shop/input.yaml
      exit: 2
      stderr: |
        faultline cuts: unknown service 'nosuch'; the file has orders, carts and archive
    - run: check --quiet ../shop/input.yaml ../shop/../shop/input.yaml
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

- name: cli-hostile-words
  why: nothing that a word says reaches the terminal as it stands
  steps:
    - run: ["\u001b]52;c;aGk=\u0007"]
      exit: 2
      stderr: |
        faultline: there is no command or file '\x1b]52;c;aGk=\x07'
        try 'faultline --help'
    - run:
        - check
        - "no\u001b[31m\n::error::such.yaml"
      exit: 3
      stderr: |
        faultline: cannot read 'no\x1b[31m\x0a::error::such.yaml': No such file or directory
    - run: [check, "--\u001b[2Jformat"]
      exit: 2
      stderr: |
        faultline check: unknown option '--\x1b[2Jformat'
        try 'faultline check --help'
    - run: [check, --format, "\u202ejson"]
      exit: 2
      stderr: |
        faultline check: option '--format' is text, json, gcc, github, gitlab, sarif, junit, xunit, checkstyle or rdjson, not '<U+202E>json'; did you mean 'json'?
        try 'faultline check --help'
    - run: [whatif, ../one-group/input.yaml, kill, "a\r​b"]
      exit: 2
      stderr: |
        faultline whatif: no domain is named 'a\x0d<U+200B>b'; the topology has 'a', 'b', 'c', 'n1', 'n2', 'n3'
    - shell: exec "$FAULTLINE" whatif ../one-group/input.yaml --scenario $'\x9b31m'
      exit: 2
      stderr: |
        faultline whatif: unknown scenario '\x9b31m'; the file defines none
    - run: [explain, "\u001b[1m"]
      exit: 2
      stderr: |
        faultline explain: '\x1b[1m' is neither a code nor a file; run 'faultline rules' to list the codes
    - run:
        - systems
        - "\n::add-mask::x"
      exit: 2
      stderr: |
        faultline systems: unknown system '\x0a::add-mask::x'; run 'faultline systems' to list them
    - run: [help, "\u001b[1m"]
      exit: 2
      stderr: |
        faultline: there is no command '\x1b[1m'
        try 'faultline --help'
    - run: [render, --size, "\u001b[1m"]
      exit: 2
      stderr: |
        faultline render: a size is columns x rows, each from 1 to 1000, like 80x24; not '\x1b[1m'
        try 'faultline render --help'
    - run: [render, --keys, "<\u001b[1m>"]
      exit: 2
      stderr: |
        faultline render: '<\x1b[1m>' contains an unknown key name; run 'faultline keys' to list them

- name: cli-missing-argument
  steps:
    - run: check --format
      exit: 2
      stderr: |
        faultline check: option '--format' needs text, json, gcc, github, gitlab, sarif, junit, xunit, checkstyle or rdjson after it
        try 'faultline check --help'
    - run: check --fail-on
      exit: 2
      stderr: |
        faultline check: option '--fail-on' needs error, warning, note or never after it
        try 'faultline check --help'
    - run: whatif ../shop/input.yaml --scenario
      exit: 2
      stderr: |
        faultline whatif: option '--scenario' needs SCENARIO after it
        try 'faultline whatif --help'
    - run: check --quiet=yes ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: option '--quiet' takes no argument
        try 'faultline check --help'

- name: cli-nothing-named
  steps:
    - run: check
      exit: 2
      stderr: |
        faultline check: no input files; name files or directories, or '-' for standard input
        try 'faultline check --help'
    - run: whatif
      exit: 2
      stderr: |
        faultline whatif: no input file; name one, or use '-' for standard input
        try 'faultline whatif --help'
    - run: explain
      exit: 2
      stderr: |
        faultline explain: missing code or file; run 'faultline rules' to list the codes
        try 'faultline explain --help'
    - run: rules FL201
      exit: 2
      stderr: |
        faultline rules: rules takes no arguments; use 'faultline explain FL201' for one code
        try 'faultline rules --help'
    - run: keys now
      exit: 2
      stderr: |
        faultline keys: keys takes no arguments
        try 'faultline keys --help'

- name: cli-options-anywhere
  why: before, behind and between words, and words that look like options after --
  steps:
    - run: check --quiet ../shop/input.yaml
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
    - run: check ../shop/input.yaml --quiet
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
    - run: whatif --format json ../one-group/input.yaml kill --steps a
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../one-group/input.yaml", "steps": [
          {"actions": "kill a", "unchanged": [], "changed": {"stopped": 0, "back": 0, "lost": 0, "found": 0, "newest": 0, "leaders": 1}, "killed": ["/a"], "drained": [], "cuts": [], "services": [
            {"name": "s", "status": "at-risk", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 11}], "leaders": {"to": [], "votes": 1, "machines": [
             {"domain": "/b/n2", "before": 0, "now": 0.5},
             {"domain": "/c/n3", "before": 0, "now": 0.5}]}, "groups": [
            {"service": "s", "name": "g", "replicas": 3, "live": 2, "leader": "/b/n2", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 11, "why": "2 of 3 replicas are up; losing one more can cause an outage"}]}], "killed": ["/a"], "drained": [], "cuts": [], "services": [
          {"name": "s", "status": "at-risk", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 11}], "leaders": {"to": [], "votes": 1, "machines": [
           {"domain": "/b/n2", "before": 0, "now": 0.5},
           {"domain": "/c/n3", "before": 0, "now": 0.5}]}, "groups": [
          {"service": "s", "name": "g", "replicas": 3, "live": 2, "leader": "/b/n2", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 11, "why": "2 of 3 replicas are up; losing one more can cause an outage"}]}
    - run: check --quiet -- ../shop/input.yaml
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
    - run: check -q -- --quiet
      exit: 3
      stderr: |
        faultline: cannot read '--quiet': No such file or directory; options go before '--'

- name: cli-options-posixly-correct
  env: {POSIXLY_CORRECT: '1'}
  run: check ../shop/input.yaml --quiet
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

- name: cli-other-words
  why: what other programs call a command, and actions
  files:
    args: ''
  steps:
    - run: validate
      exit: 2
      stderr: |
        faultline: there is no command 'validate'; run: faultline check FILE
    - run: lint cluster.yaml
      exit: 2
      stderr: |
        faultline: there is no command 'lint'; run: faultline check FILE
    - run: plan
      exit: 2
      stderr: |
        faultline: there is no command 'plan'; run: faultline batches FILE
    - run: simulate args
      exit: 2
      stderr: |
        faultline: there is no command 'simulate'; run: faultline whatif args ACTIONS...
    - run: status
      exit: 2
      stderr: |
        faultline: there is no command 'status'; run: faultline check FILE
    - run: show
      exit: 2
      stderr: |
        faultline: there is no command 'show'; run: faultline FILE
    - run: fix
      exit: 2
      stderr: |
        faultline: there is no command 'fix'; run: faultline suggest FILE
    - run: kill b1 b2
      exit: 2
      stderr: |
        faultline: 'kill' is an action; run: faultline whatif FILE kill b1 b2; or ask whether that is safe now: faultline can FILE kill b1 b2
    - run: drain args "b 1"
      exit: 2
      stderr: |
        faultline: 'drain' is an action; run: faultline whatif args drain b\ 1; or ask whether that is safe now: faultline can args drain b\ 1

- name: cli-two-dashes
  steps:
    # a hook adds two dashes to a command that has them already
    - run: check --quiet -- -- ../../../topologies/raft-three-azs.yaml
      exit: 0
      stdout: ''
    - run: diff --fail-on any -- -- ../../../topologies/raft-three-azs.yaml ../../../topologies/raft-three-azs.yaml
      exit: 0
      stdout: |
        ../../../topologies/raft-three-azs.yaml has no relevant differences from ../../../topologies/raft-three-azs.yaml
    # what is behind them is a file
    - run: check --quiet -- -- --
      exit: 3
      stderr: |
        faultline: cannot read '--': No such file or directory; options go before '--'
    - run: check --quiet -- -- -q
      exit: 3
      stderr: |
        faultline: cannot read '-q': No such file or directory
    - run: check --quiet -- ../../../topologies/raft-three-azs.yaml --
      exit: 3
      stderr: |
        faultline: cannot read '--': No such file or directory; options go before '--'

- name: cli-unknown-command
  files:
    placements/input.yaml: |
      faultline: 1
      levels: [dc, node]
      topology: {a: [n1], b: [n2], c: [n3]}
      services:
        s:
          system: raft
          lag: 1500ms
          detect: 9s
          elect: 2s
          groups:
            g: [n1, n2, n3]
  steps:
    - run: chek
      exit: 2
      stderr: |
        faultline: there is no command or file 'chek'; did you mean 'check'?
        try 'faultline --help'
    - run: frobnicate
      exit: 2
      stderr: |
        faultline: there is no command or file 'frobnicate'
        try 'faultline --help'
    - run: help chek
      exit: 2
      stderr: |
        faultline: there is no command 'chek'; did you mean 'check'?
        try 'faultline --help'
    - run: help check whatif
      exit: 2
      stderr: |
        faultline help: help takes only one command
        try 'faultline help --help'
    - run: drain a
      exit: 2
      stderr: |
        faultline: 'drain' is an action; run: faultline whatif FILE drain a; or ask whether that is safe now: faultline can FILE drain a
    # a directory, with and without a slash
    - run: placements
      exit: 2
      stderr: |
        faultline: 'placements' is a directory; to check the files in it, run: faultline check placements
    - run: placements/
      exit: 2
      stderr: |
        faultline: 'placements/' is a directory; to check the files in it, run: faultline check placements/
    - run: check placements
      exit: 0
      stdout: |
        placements/input.yaml: no requirements are set. No single failure stops a service.
          = next: add 'survive: [dc]' to each service that must outlive the failure of one datacenter

        passed: no requirements are set
    - run: "''"
      exit: 2
      stderr: |
        faultline: there is no command or file ''
        try 'faultline --help'

- name: cli-unknown-option
  needs: [explorer]
  steps:
    - run: check --formt json ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: unknown option '--formt'; did you mean '--format'?
        try 'faultline check --help'
    - run: check --xyzzyplugh ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: unknown option '--xyzzyplugh'
        try 'faultline check --help'
    - run: check -x ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: unknown option '-x'
        try 'faultline check --help'
    - run: --them dark
      exit: 2
      stderr: |
        faultline: the explorer needs a terminal; without one, use: faultline check FILE
    - run: whatif ../shop/input.yaml kill -x
      exit: 2
      stderr: |
        faultline whatif: unknown option '-x'
        try 'faultline whatif --help'
    - run: rules --fail-on never
      exit: 2
      stderr: |
        faultline rules: unknown option '--fail-on'
        try 'faultline rules --help'
    - run: check --json ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: unknown option '--json'; did you mean '--format json'?
        try 'faultline check --help'
    - run: worst --f json
      exit: 2
      stderr: |
        faultline worst: option '--f' is ambiguous; did you mean '--format' or '--failures'?
        try 'faultline worst --help'
    - run: worst --ver
      exit: 2
      stderr: |
        faultline worst: option '--ver' is ambiguous; did you mean '--verbose' or '--version'?
        try 'faultline worst --help'

- name: drain-typed-as-a-command
  why: >-
    The verbs that people know from the explorer lead nowhere when they are typed as commands. The message must name the
    command that takes them.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      kv: {replicas: [a, b, c]}
  run: drain a
  text: [whatif]
