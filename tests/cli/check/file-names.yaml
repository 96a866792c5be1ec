- name: check-file-name-like-a-command
  files:
    ::error::x.yaml: |
      faultline: 1
      topology: {a: {}}
      services: {s: {groups: {g: [b]}}}
  steps:
    - run: check ::error::x.yaml
      exit: 1
      stdout: |
        ./::error::x.yaml:3:29: error[FL030] no domain is named 'b'
          |
        3 | services: {s: {groups: {g: [b]}}}
          |                             ^
          = fix: add it to the topology, which has 'a'

          more:  faultline explain FL030

        failed: 1 error
    - run: check --format json ::error::x.yaml
      exit: 1
      stdout: |
        {"faultline": 1, "files": [
          {"file": "::error::x.yaml", "diagnostics": [
            {"code": "FL030", "severity": "error", "line": 3, "column": 29, "message": "no domain is named 'b'", "hint": "add it to the topology, which has 'a'"}], "services": []}], "summary": {"errors": 1, "warnings": 0, "notes": 0}}
    - run: whatif ::error::x.yaml
      exit: 1
      stdout: |
        ./::error::x.yaml:3:29: error[FL030] no domain is named 'b'
          |
        3 | services: {s: {groups: {g: [b]}}}
          |                             ^
          = fix: add it to the topology, which has 'a'

          more:  faultline explain FL030

        failed: 1 error
    - run: check .
      exit: 1
      stdout: |
        ./::error::x.yaml:3:29: error[FL030] no domain is named 'b'
          |
        3 | services: {s: {groups: {g: [b]}}}
          |                             ^
          = fix: add it to the topology, which has 'a'

          more:  faultline explain FL030

        failed: 1 error

- name: check-hostile-text
  why: values that say what no terminal, log or CI may hear; every output format
  files:
    input.yaml: |
      faultline: 1
      title: "a\e]52;c;aGk=\a\r\n::error::forged\u202E\u200B\x9b"
      topology:
        "a\e[31m": {}
        "b\n::error::x": {}
        "c\u202Ed": {}
        "e\u200Bf": {}
        "g\x85h": {}
        "i/j": {}
        ok: {}
      services:
        "s\r": {groups: {"g\x9b31m": [ok]}}
        t: {system: "no\e[2Jsuch", groups: {g: ["o\u2066k"]}}
      "un\e[1mknown": 1
  steps:
    - run: check input.yaml
      exit: 1
      stdout: |
        input.yaml:4:3: error[FL025] the domain's name 'a\x1b[31m' contains a control character
          |
        4 |   "a\e[31m": {}
          |   ^~~~~~~~~

        input.yaml:5:3: error[FL025] the domain's name 'b\x0a::error::x' contains a control character
          |
        5 |   "b\n::error::x": {}
          |   ^~~~~~~~~~~~~~~

        input.yaml:6:3: error[FL025] the domain's name 'c<U+202E>d' contains a bidirectional control character
          |
        6 |   "c\u202Ed": {}
          |   ^~~~~~~~~~

        input.yaml:7:3: error[FL025] the domain's name 'e<U+200B>f' contains an invisible character
          |
        7 |   "e\u200Bf": {}
          |   ^~~~~~~~~~

        input.yaml:8:3: error[FL025] the domain's name 'g\x85h' contains a control character
          |
        8 |   "g\x85h": {}
          |   ^~~~~~~~

        input.yaml:9:3: error[FL025] the domain's name 'i/j' contains a slash
          |
        9 |   "i/j": {}
          |   ^~~~~

        input.yaml:12:3: error[FL025] the service's name 's\x0d' contains a control character
           |
        12 |   "s\r": {groups: {"g\x9b31m": [ok]}}
           |   ^~~~~

        input.yaml:12:20: error[FL025] the group's name 'g\x9b31m' contains a control character
           |
        12 |   "s\r": {groups: {"g\x9b31m": [ok]}}
           |                    ^~~~~~~~~~

        input.yaml:13:15: error[FL050] unknown system 'no\x1b[2Jsuch'
           |
        13 |   t: {system: "no\e[2Jsuch", groups: {g: ["o\u2066k"]}}
           |               ^~~~~~~~~~~~~
           = note: like: stateless         no data, and any instance can serve
                   like: single            one server, restored from a backup
                   like: primary-standby   a standby lags behind; a person promotes it
                   like: sync-standby      writes wait for a standby; a person promotes
                   like: raft              more than half of the members must be up
                   like: stretch-cluster   two synchronous sites, and a witness
                   like: multi-master      no leader: all accept writes, and copy them
                   like: erasure-code      any 'k' fragments rebuild it; 'm' are spare
                   like: regional-service  a provider runs it in a region's zones
                   like: external          a provider runs it outside your domains
                   if a write needs 2 members, or an app 2 instances, add 'quorum: 2'
                   if a program promotes the standby, add 'failover: auto'
                   if it stops without a database or a lock service, list that in 'needs'
           = fix: add the 'like' line that fits; its other settings can then stay

        input.yaml:13:43: error[FL030] no domain is named 'o<U+2066>k'; did you mean 'ok'?
           |
        13 |   t: {system: "no\e[2Jsuch", groups: {g: ["o\u2066k"]}}
           |                                           ^~~~~~~~~~

        input.yaml:14:1: error[FL020] unknown key 'un\x1b[1mknown'
           |
        14 | "un\e[1mknown": 1
           | ^~~~~~~~~~~~~~
           = fix: if it is only for people, write 'x-un\x1b[1mknown: 1'

          more:  faultline explain FL020 FL025 FL030 FL050

        failed: 11 errors
    - run: check --format json input.yaml
      exit: 1
      stdout: |
        {"faultline": 1, "files": [
          {"file": "input.yaml", "diagnostics": [
            {"code": "FL025", "severity": "error", "line": 4, "column": 3, "message": "the domain's name 'a\\x1b[31m' contains a control character"},
            {"code": "FL025", "severity": "error", "line": 5, "column": 3, "message": "the domain's name 'b\\x0a::error::x' contains a control character"},
            {"code": "FL025", "severity": "error", "line": 6, "column": 3, "message": "the domain's name 'c<U+202E>d' contains a bidirectional control character"},
            {"code": "FL025", "severity": "error", "line": 7, "column": 3, "message": "the domain's name 'e<U+200B>f' contains an invisible character"},
            {"code": "FL025", "severity": "error", "line": 8, "column": 3, "message": "the domain's name 'g\\x85h' contains a control character"},
            {"code": "FL025", "severity": "error", "line": 9, "column": 3, "message": "the domain's name 'i/j' contains a slash"},
            {"code": "FL025", "severity": "error", "line": 12, "column": 3, "message": "the service's name 's\\x0d' contains a control character"},
            {"code": "FL025", "severity": "error", "line": 12, "column": 20, "message": "the group's name 'g\\x9b31m' contains a control character"},
            {"code": "FL050", "severity": "error", "line": 13, "column": 15, "message": "unknown system 'no\\x1b[2Jsuch'", "details": ["like: stateless         no data, and any instance can serve", "like: single            one server, restored from a backup", "like: primary-standby   a standby lags behind; a person promotes it", "like: sync-standby      writes wait for a standby; a person promotes", "like: raft              more than half of the members must be up", "like: stretch-cluster   two synchronous sites, and a witness", "like: multi-master      no leader: all accept writes, and copy them", "like: erasure-code      any 'k' fragments rebuild it; 'm' are spare", "like: regional-service  a provider runs it in a region's zones", "like: external          a provider runs it outside your domains", "if a write needs 2 members, or an app 2 instances, add 'quorum: 2'", "if a program promotes the standby, add 'failover: auto'", "if it stops without a database or a lock service, list that in 'needs'"], "hint": "add the 'like' line that fits; its other settings can then stay"},
            {"code": "FL030", "severity": "error", "line": 13, "column": 43, "message": "no domain is named 'o<U+2066>k'; did you mean 'ok'?"},
            {"code": "FL020", "severity": "error", "line": 14, "column": 1, "message": "unknown key 'un\\x1b[1mknown'", "hint": "if it is only for people, write 'x-un\\x1b[1mknown: 1'"}], "services": []}], "summary": {"errors": 11, "warnings": 0, "notes": 0}}
    - run: whatif input.yaml
      exit: 1
      stdout: |
        input.yaml:4:3: error[FL025] the domain's name 'a\x1b[31m' contains a control character
          |
        4 |   "a\e[31m": {}
          |   ^~~~~~~~~

        input.yaml:5:3: error[FL025] the domain's name 'b\x0a::error::x' contains a control character
          |
        5 |   "b\n::error::x": {}
          |   ^~~~~~~~~~~~~~~

        input.yaml:6:3: error[FL025] the domain's name 'c<U+202E>d' contains a bidirectional control character
          |
        6 |   "c\u202Ed": {}
          |   ^~~~~~~~~~

        input.yaml:7:3: error[FL025] the domain's name 'e<U+200B>f' contains an invisible character
          |
        7 |   "e\u200Bf": {}
          |   ^~~~~~~~~~

        input.yaml:8:3: error[FL025] the domain's name 'g\x85h' contains a control character
          |
        8 |   "g\x85h": {}
          |   ^~~~~~~~

        input.yaml:9:3: error[FL025] the domain's name 'i/j' contains a slash
          |
        9 |   "i/j": {}
          |   ^~~~~

        input.yaml:12:3: error[FL025] the service's name 's\x0d' contains a control character
           |
        12 |   "s\r": {groups: {"g\x9b31m": [ok]}}
           |   ^~~~~

        input.yaml:12:20: error[FL025] the group's name 'g\x9b31m' contains a control character
           |
        12 |   "s\r": {groups: {"g\x9b31m": [ok]}}
           |                    ^~~~~~~~~~

        input.yaml:13:15: error[FL050] unknown system 'no\x1b[2Jsuch'
           |
        13 |   t: {system: "no\e[2Jsuch", groups: {g: ["o\u2066k"]}}
           |               ^~~~~~~~~~~~~
           = note: like: stateless         no data, and any instance can serve
                   like: single            one server, restored from a backup
                   like: primary-standby   a standby lags behind; a person promotes it
                   like: sync-standby      writes wait for a standby; a person promotes
                   like: raft              more than half of the members must be up
                   like: stretch-cluster   two synchronous sites, and a witness
                   like: multi-master      no leader: all accept writes, and copy them
                   like: erasure-code      any 'k' fragments rebuild it; 'm' are spare
                   like: regional-service  a provider runs it in a region's zones
                   like: external          a provider runs it outside your domains
                   if a write needs 2 members, or an app 2 instances, add 'quorum: 2'
                   if a program promotes the standby, add 'failover: auto'
                   if it stops without a database or a lock service, list that in 'needs'
           = fix: add the 'like' line that fits; its other settings can then stay

        input.yaml:13:43: error[FL030] no domain is named 'o<U+2066>k'; did you mean 'ok'?
           |
        13 |   t: {system: "no\e[2Jsuch", groups: {g: ["o\u2066k"]}}
           |                                           ^~~~~~~~~~

        input.yaml:14:1: error[FL020] unknown key 'un\x1b[1mknown'
           |
        14 | "un\e[1mknown": 1
           | ^~~~~~~~~~~~~~
           = fix: if it is only for people, write 'x-un\x1b[1mknown: 1'

          more:  faultline explain FL020 FL025 FL030 FL050

        failed: 11 errors

- name: check-hostile-title
  files:
    input.yaml: |
      faultline: 1
      title: "\e]0;owned\a\r\n::error::forged\u202E\u200B\x9b31m"
      levels: [node]
      topology: [a, b, c]
      shared: {f: {kind: "po\e[31mwer\n::error::x", members: [a]}}
      services: {s: {replicas: [a, b, c]}}
  steps:
    - run: whatif --verbose input.yaml
      exit: 0
      stdout: |
        ok: with everything up, s keeps running.

          Service  Quorum         Now  Data  RPO  RTO
          s        3 up, needs 2  ok   safe  0    0

          assumes:  Raft for s, since no 'system' is set
    - run: whatif --format json input.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "killed": [], "drained": [], "cuts": [], "services": [
          {"name": "s", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0}], "leaders": {"to": [], "votes": 0, "machines": []}, "groups": [
          {"service": "s", "name": "s", "replicas": 3, "live": 3, "leader": "/a", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"}]}
    - run: render input.yaml --size 120x14 --ascii --panel replicas
      exit: 0
      stdout: |2
         \x1b]0;owned\x07\x0d\x0a::error::forged<U+202E><U+200B>\x9b31m (simulation)           Map  Replicas  Shards  Timeline
          ALL SERVICES UP
                    >a<      b       c         Up  Need   If a fails
         s           L       R       R        3->2   2    -> no spare                                        pauses 2 s
         would stop  0       0       0       services if that node fails
         may lose    0       0       0
         shared      f (po\x1b[31mwer\x0a::error::x)
         L leader  R replica

         - If a fails ---------------------------------------------------------------------------------------------------------
         would stop: nothing
         pauses:     2 s
         - Nothing real is touched. -------------------------------------------------------------------------------------------
         arrows choose   K kill a   Enter its shards   X isolate   Tab next view   D shut it down   w worst   ? help   q quit

- name: check-names-like-commands
  why: allowed names, but no output is a command for GitHub or Azure
  files:
    azure.yaml: |
      faultline: 1
      topology: {a: [n1], b: [n2]}
      services:
        '##vso[task.complete]x': {survive: [az], replicas: [n1, n2]}
    input.yaml: |
      faultline: 1
      title: "::error::title"
      about: |
        ::error::about
        It has ##[error]x and ##vso[task.complete]y.
      levels: ["::debug::level"]
      topology: ["::error::a", "::error::b", "##[error]c"]
      services:
        "::add-mask::s":
          survive: [2 ::debug::level]
          replicas: ["::error::a", "::error::b", "##[error]c"]
      scenarios:
        "::error::s":
          - kill ::error::a
  steps:
    - run: check input.yaml
      exit: 1
      stdout: |2
          assumes:  Raft for '::add-mask::s', since no 'system' is set; an app needs 'system: stateless'

        input.yaml:10:15: error[FL201] '::add-mask::s' stops if ::error::a and ::error::b fail
        input.yaml:10:15: error[FL202] '::add-mask::s' may lose writes if ::error::a and ::error::b fail
           |
        10 |     survive: [2 ::debug::level]
           |               ^~~~~~~~~~~~~~~~
           = why: it has 1 of 3 replicas left, and needs 2 to write
                  the 2 replicas there can acknowledge a write before the others have it
           = would need: 2 more ::debug::levels for ::add-mask::s, to add 2 replicas there

          more:  --verbose shows all failures and details

        failed: 1 requirement is missed (::add-mask::s)
    - run: check --format github azure.yaml
      exit: 1
      stdout: |
        ::error file=check-names-like-commands/azure.yaml,line=4,endLine=4,col=39,endColumn=41,title=FL201 a service does not survive a required failure::check-names-like-commands/azure.yaml:4:39: FL201 '##vso\x5btask.complete]x' stops if az a fails%0Ait has 1 of 2 replicas left, and needs 2 to write%0Awould need: a third AZ for ##vso\x5btask.complete]x, to add a replica there%0Aor: to accept the risk, set 'survive: {data: [az]}' for ##vso\x5btask.complete]x
        ::notice file=check-names-like-commands/azure.yaml,line=4,endLine=4,col=3,endColumn=26,title=FL401 an even number of voters::check-names-like-commands/azure.yaml:4:3: FL401 '##vso\x5btask.complete]x' has an even number of voters%0A2 voters tolerate no more failures than 1%0Ait has no 'system', so it counts as a Raft group%0Afix: set 'system: stateless' for an app, or 'system: keepalived' for a shared address
        1 error, 1 note in 1 file
    - run: check --format json input.yaml
      exit: 1
      stdout: |
        {"faultline": 1, "files": [
          {"file": "input.yaml", "diagnostics": [
            {"code": "FL201", "severity": "error", "line": 10, "column": 15, "service": "::add-mask::s", "group": "::add-mask::s", "domains": ["/::error::a", "/::error::b"], "message": "'::add-mask::s' stops if ::error::a and ::error::b fail", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "get 2 more ::debug::levels for ::add-mask::s, to add 2 replicas there", "advice": [
              {"kind": "lacks", "lacks": {"service": "::add-mask::s", "level": "::debug::level", "count": 2, "replicas": 2, "moves": 0}}]},
            {"code": "FL202", "severity": "error", "line": 10, "column": 15, "service": "::add-mask::s", "group": "::add-mask::s", "domains": ["/::error::a", "/::error::b"], "message": "'::add-mask::s' may lose writes if ::error::a and ::error::b fail", "details": ["the 2 replicas there can acknowledge a write before the others have it"], "hint": "get 2 more ::debug::levels for ::add-mask::s, to add 2 replicas there", "advice": [
              {"kind": "lacks", "lacks": {"service": "::add-mask::s", "level": "::debug::level", "count": 2, "replicas": 2, "moves": 0}}]}], "services": [
            {"name": "::add-mask::s", "groups": 1, "tolerance": {"writes": {"::debug::level": 1}, "reads": {"::debug::level": 1}, "data": {"::debug::level": 1}}}], "assumes": [
            {"id": "system", "service": "::add-mask::s", "text": "Raft for '::add-mask::s', since no 'system' is set; an app needs 'system: stateless'", "fix": "set 'system'"}]}], "summary": {"errors": 2, "warnings": 0, "notes": 0}}
    - run: check --format junit input.yaml
      exit: 1
      stdout: |
        <?xml version="1.0" encoding="UTF-8"?>
        <testsuites name="faultline check" tests="3" failures="2" errors="0" skipped="0">
          <testsuite name="check-names-like-commands/input.yaml" tests="3" failures="2" errors="0" skipped="0" file="check-names-like-commands/input.yaml">
            <testcase classname="check-names-like-commands/input" name="the file loads" file="check-names-like-commands/input.yaml" line="1"/>
            <testcase classname="check-names-like-commands/input" name="FL201 ::add-mask::s: survive 2 ::debug::level" file="check-names-like-commands/input.yaml" line="10">
              <failure message="&apos;::add-mask::s&apos; stops if ::error::a and ::error::b fail" type="FL201">check-names-like-commands/input.yaml:10:15: error: &apos;::add-mask::s&apos; stops if ::error::a and ::error::b fail
        it has 1 of 3 replicas left, and needs 2 to write
        would need: 2 more ::debug::levels for ::add-mask::s, to add 2 replicas there</failure>
            </testcase>
            <testcase classname="check-names-like-commands/input" name="FL202 ::add-mask::s: survive 2 ::debug::level" file="check-names-like-commands/input.yaml" line="10">
              <failure message="&apos;::add-mask::s&apos; may lose writes if ::error::a and ::error::b fail" type="FL202">check-names-like-commands/input.yaml:10:15: error: &apos;::add-mask::s&apos; may lose writes if ::error::a and ::error::b fail
        the 2 replicas there can acknowledge a write before the others have it
        would need: 2 more ::debug::levels for ::add-mask::s, to add 2 replicas there</failure>
            </testcase>
            <system-out>check-names-like-commands/input.yaml assumes: Raft for &apos;::add-mask::s&apos;, since no &apos;system&apos; is set; an app needs &apos;system: stateless&apos;</system-out>
          </testsuite>
        </testsuites>
    - run: whatif --verbose input.yaml kill ::error::a
      exit: 0
      stdout: |
        at risk: if ::error::a fails, ::add-mask::s has no spare.

          Service          Quorum         Now       Data  RPO  RTO
          '::add-mask::s'  2 up, needs 2  no spare  safe  0    2 s

          why:      2 of 3 replicas are up
                    losing one more can cause an outage
          pauses:   2 s
                    detect 1 s + elect 1 s
          assumes:  Raft for ::add-mask::s, since no 'system' is set
          terms:    pauses are estimates from the products' timers
    - run: whatif input.yaml kill "##[error]d"
      exit: 2
      stderr: |
        faultline whatif: no domain is named '##\x5berror]d'; did you mean '##\x5berror]c'?
    - run: explain input.yaml
      exit: 0
      stdout: |
        input.yaml: ::error::title

        :\x3aerror::about It has ##\x5berror]x and ##vso\x5btask.complete]y.

        Scenario ::error::s:
          1. kill ::error::a

          assumes:  Raft for ::add-mask::s, since no 'system' is set
    - run: latency input.yaml
      exit: 0
      stdout: |
        latency: replication adds at most 80 ms to a write, in '::add-mask::s'.

          Service          Write   Read  A write waits for  Round trip
          '::add-mask::s'  80 ms  80 ms  a quorum           ::debug::level ::error::a to
                                                            :\x3aerror::b

          assumes:  Raft for ::add-mask::s, since no 'system' is set
                    round trips of 80 ms between ::debug::levels, as no 'rtt' is set

          Service          Clients in  Served by     Write     Read
          '::add-mask::s'  ::error::a  ::error::a  80.5 ms  80.5 ms
                           :\x3aerror::b  ::error::a   160 ms   160 ms
                           ##\x5berror]c  ::error::a   160 ms   160 ms

          assumes:  one round trip for each dependency, and no time for processing
                    typical round trips for clients; set 'rtt' under 'links'
    - run: lesson --notes input.yaml
      exit: 2
      stderr: |
        faultline lesson: 'input.yaml' has no 'lesson' section; see 'man 5 faultline'
    - run: diff input.yaml ../../../topologies/active-passive.yaml
      exit: 0
      stdout: |
        ../../../topologies/active-passive.yaml has no service in common with input.yaml

          Changed        What             Before                                 Now
          shop-db        new service      -                                      1 shard
          :\x3aadd-mask::s  removed service  1 shard                                -
          topology       removed domains  ::error::a, ::error::b and ##\x5berror]c  -
          topology       new domains      -                                      us-east-1, eu-west-1 and vault
    - run: render --ascii input.yaml --panel replicas
      exit: 0
      stdout: |2
         :\x3aerror::title (simulation)                   Map  Replicas  Shards  Timeline

          ALL SERVICES UP   1 requirement is missed.

                         >..a<..b ##\x5berror]c  Up Need  If ::error::a fails
         :\x3aadd-mask::s !  L   R   R          3->2  2   -> no spare
         would stop       0   0   0          services if that ::debug::level fails
         may lose data    0   0   0
         L leader  R replica  ! weak spot

         - If ::error::a fails --------------------------------------------------------
         would stop: nothing
         pauses:     2 s
         weak spot:  ::add-mask::s must survive any 2 ::debug::levels, but
                       '::add-mask::s' stops if ::error::a and ::error::b fail







         - Nothing real is touched. The file has 1 scenario: press o. -----------------
         arrows choose   K kill ::error::a   S fix   M move   Tab view   ? help   q quit
    - run: sql input.yaml "SELECT name, word FROM domains"
      exit: 0
      stdout: |
        name        word
        ----------  ----------
        -           /
        :\x3aerror::a  ::error::a
        :\x3aerror::b  ::error::b
        ##\x5berror]c  ##\x5berror]c
    - run: sql input.yaml "SELECT name, word FROM domains WHERE name LIKE ':%'" --format csv
      exit: 0
      stdout: |
        name,word
        "::error::a","::error::a"
        "::error::b","::error::b"
    - run: sql input.yaml "SELECT name, word FROM domains WHERE name LIKE '##%'" --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "columns": ["name", "word"], "rows": [
          {"name": "##\u005berror]c", "word": "##\u005berror]c"}], "complete": true}

- name: check-quoted-file-name
  why: the recommended command is quoted for the shell
  files:
    my file.yaml: |
      faultline: 1
      topology:
        eu: {a: {dc-a: {rack-a: [n1, n2]}}, b: {dc-b: {rack-b: [n3]}}}
      services:
        orders: {system: raft, survive: [az], replicas: [n1, n2, n3]}
    it's.yaml: |
      faultline: 1
      topology:
        eu: {a: {dc-a: {rack-a: [n1, n2]}}, b: {dc-b: {rack-b: [n3]}}}
      services:
        orders: {system: raft, survive: [az], replicas: [n1, n2, n3]}
    $HOME.yaml: |
      faultline: 1
      topology:
        eu: {a: {dc-a: {rack-a: [n1, n2]}}, b: {dc-b: {rack-b: [n3]}}}
      services:
        orders: {system: raft, survive: [az], replicas: [n1, n2, n3]}
  steps:
    - run: check 'my file.yaml'
      exit: 1
      stdout: |
        my file.yaml:5:36: error[FL201] 'orders' stops if az a fails
        my file.yaml:5:36: error[FL202] 'orders' may lose writes if az a fails
          |
        5 |   orders: {system: raft, survive: [az], replicas: [n1, n2, n3]}
          |                                    ^~
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 the 2 replicas there can acknowledge a write before the others have it
          = would need: a third AZ for orders, to move 1 replica there
          = or: to accept the risk, set 'survive: [node]' for orders

          more:  --verbose shows all failures and details

        failed: 1 requirement is missed (orders)
    - run: check "it's.yaml"
      exit: 1
      stdout: |
        it's.yaml:5:36: error[FL201] 'orders' stops if az a fails
        it's.yaml:5:36: error[FL202] 'orders' may lose writes if az a fails
          |
        5 |   orders: {system: raft, survive: [az], replicas: [n1, n2, n3]}
          |                                    ^~
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 the 2 replicas there can acknowledge a write before the others have it
          = would need: a third AZ for orders, to move 1 replica there
          = or: to accept the risk, set 'survive: [node]' for orders

          more:  --verbose shows all failures and details

        failed: 1 requirement is missed (orders)
    - run: check '$HOME.yaml'
      exit: 1
      stdout: |
        ./$HOME.yaml:5:36: error[FL201] 'orders' stops if az a fails
        ./$HOME.yaml:5:36: error[FL202] 'orders' may lose writes if az a fails
          |
        5 |   orders: {system: raft, survive: [az], replicas: [n1, n2, n3]}
          |                                    ^~
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 the 2 replicas there can acknowledge a write before the others have it
          = would need: a third AZ for orders, to move 1 replica there
          = or: to accept the risk, set 'survive: [node]' for orders

          more:  --verbose shows all failures and details

        failed: 1 requirement is missed (orders)

- name: check-wide-names
  files:
    input.yaml: |
      faultline: 1
      levels: [地域, 機械]
      topology: {東京: [一, 二], 大阪: [三]}
      services:
        注文:
          survive: [地域]
          groups: {群: [一, 二, 三]}
    unknown.yaml: |
      faultline: 1
      levels: [機械]
      topology: [一, 二]
      services: {注文: {groups: {群: [一, 二, 四]}}}
  steps:
    - run: check input.yaml
      exit: 1
      stdout: |2
          assumes:  Raft for 注文, since no 'system' is set; an app needs 'system: stateless'

        input.yaml:6:15: error[FL201] '群' stops if 東京 fails
        input.yaml:6:15: error[FL202] '群' may lose writes if 東京 fails
          |
        6 |     survive: [地域]
          |               ^~~~
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 the 2 replicas there can acknowledge a write before the others have it
          = would need: a third 地域 for 注文, to move 1 replica there
          = or: to accept the risk, set 'survive: [機械]' for 注文

          more:  --verbose shows all failures and details

        failed: 1 requirement is missed (注文)
    - run: check unknown.yaml
      exit: 1
      stdout: |
        unknown.yaml:4:36: error[FL030] no domain is named '四'
          |
        4 | services: {注文: {groups: {群: [一, 二, 四]}}}
          |                                         ^~
          = fix: add it to the topology, which has '一', '二'

          more:  faultline explain FL030

        failed: 1 error
    - run: check --format json input.yaml
      exit: 1
      stdout: |
        {"faultline": 1, "files": [
          {"file": "input.yaml", "diagnostics": [
            {"code": "FL201", "severity": "error", "line": 6, "column": 15, "service": "注文", "group": "群", "domains": ["/東京"], "message": "'群' stops if 東京 fails", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "get a third 地域 for 注文, to move 1 replica there", "alternative": "to accept the risk, set 'survive: [機械]' for 注文", "advice": [
              {"kind": "lacks", "lacks": {"service": "注文", "level": "地域", "count": 1, "replicas": 0, "moves": 1}},
              {"kind": "accept", "is_alternative": true, "edits": [
                {"do": "set", "service": "注文", "key": "survive", "value": "[機械]"}]}]},
            {"code": "FL202", "severity": "error", "line": 6, "column": 15, "service": "注文", "group": "群", "domains": ["/東京"], "message": "'群' may lose writes if 東京 fails", "details": ["the 2 replicas there can acknowledge a write before the others have it"], "hint": "get a third 地域 for 注文, to move 1 replica there", "alternative": "to accept the risk, set 'survive: [機械]' for 注文", "advice": [
              {"kind": "lacks", "lacks": {"service": "注文", "level": "地域", "count": 1, "replicas": 0, "moves": 1}},
              {"kind": "accept", "is_alternative": true, "edits": [
                {"do": "set", "service": "注文", "key": "survive", "value": "[機械]"}]}]}], "services": [
            {"name": "注文", "groups": 1, "tolerance": {"writes": {"地域": 0, "機械": 1}, "reads": {"地域": 0, "機械": 1}, "data": {"地域": 0, "機械": 1}}}], "assumes": [
            {"id": "system", "service": "注文", "text": "Raft for 注文, since no 'system' is set; an app needs 'system: stateless'", "fix": "set 'system'"}]}], "summary": {"errors": 2, "warnings": 0, "notes": 0}}
    - run: whatif --verbose input.yaml kill 東京
      exit: 0
      stdout: |
        outage: if 東京 fails, 注文 stops and may lose data.

          Service  Quorum         Now   Data             RPO        RTO
          注文     1 up, needs 2  DOWN  may lose writes  unbounded  unbounded

          why:      only 1 of the 2 replicas needed to read or write is available
                    recent writes may be lost: 2 of the 3 replicas that acknowledged writes are down
                    may lose acknowledged writes that hadn't reached 三, usually few
          way out:  bring back 東京
                    or force a quorum on 三, if possible (loses writes not copied there)
          assumes:  Raft for 注文, since no 'system' is set
                    set 'system' to what it runs, or to stateless for an app
          more:     'faultline revive' has the recovery plan and its precautions

- name: long-name
  why: the limit of YAML for keys
  files:
    block.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1]
      services:
        xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx: {replicas: [n1]}
    flow.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1]
      services: {xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx: {replicas: [n1]}}
  steps:
    - run: check block.yaml
      exit: 1
      stdout: |
        block.yaml:5:1103: error[FL001] a name has more than 1,024 characters
          |
        5 | ...xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx: {replicas: [n1]}
          |                                                    ^

          more:  faultline explain FL001

        failed: 1 error
    - run: check flow.yaml
      exit: 1
      stdout: |
        flow.yaml:4:1112: error[FL001] a name has more than 1,024 characters
          |
        4 | ...xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx: {replicas: [n1]}}
          |                                                    ^

          more:  faultline explain FL001

        failed: 1 error
