- name: diff-bad
  fixture: diff-bad
  steps:
    - run: diff
      exit: 2
      stderr: |
        faultline diff: diff needs two files, or --git REV and one file
        try 'faultline diff --help'
    - run: diff old.yaml
      exit: 2
      stderr: |
        faultline diff: diff needs two files, or --git REV and one file
        try 'faultline diff --help'
    - run: diff old.yaml old.yaml old.yaml
      exit: 2
      stderr: |
        faultline diff: diff needs two files, or --git REV and one file
        try 'faultline diff --help'
    - run: diff - -
      exit: 2
      stderr: |
        faultline diff: only one of the files can be standard input
        try 'faultline diff --help'
    - run: diff --git HEAD
      exit: 2
      stderr: |
        faultline diff: no files to compare with HEAD
        try 'faultline diff --help'
    - run: diff --git --output=x old.yaml
      exit: 2
      stderr: |
        faultline diff: '--output=x' is not a git revision
        try 'faultline diff --help'
    - run: diff old.yaml missing.yaml
      exit: 3
      stderr: |
        faultline: cannot read 'missing.yaml': No such file or directory
    - run: diff old.yaml broken.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL030]
        files: file=broken.yaml
          diagnostics: code=FL030 severity=error line=17 column=26
      mentions: |
        n8 | b r1 r2 n1 n2 9
    - run: diff --format json broken.yaml old.yaml
      exit: 1
      facts: |
        files: file=broken.yaml
          diagnostics: code=FL030 severity=error line=17 column=26
    - run: diff old.yaml foreign.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL004]
        files: file=foreign.yaml
          diagnostics: code=FL004 severity=error
      mentions: |
        1
      says: |
        this is neither a placement file nor a known export
        a placement file begins with 'faultline: 1'; 'faultline import' lists the supported exports
    - run: diff a/old.yaml old.yaml 1 100644 /dev/null . .
      exit: 0
      stderr: |
        faultline: a/old.yaml is gone: nothing to compare
    - run: diff a/old.yaml old.yaml 1 100644 broken.yaml 2 100644
      exit: 0
      facts: |
        verdict: failed
        printed: error[FL030]
        files: file=a/old.yaml
          diagnostics: code=FL030 severity=error line=17 column=26
      mentions: |
        n8 | b r1 r2 n1 n2 9
    - run: diff --format markdown old.yaml broken.yaml
      exit: 1
      stdout: |
        ### broken.yaml is invalid

        | Code | Finding |
        |---|---|
        | error FL030 | no domain is named 'n8' |

- name: diff-formats
  files:
    new.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [n1, n2], "<b>@team #1 [x](example.org)": [n3], c: [n4]}
      services:
        "_s_":
          survive: [az]
          groups: {g: [n1, n3, {at: n3, role: voter}], h: [n2, n3, {at: n4, role: learner}, n1]}
    old.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [n1, n2], "<b>@team #1 [x](example.org)": [n3], c: [n4]}
      services:
        "_s_":
          survive: [az]
          groups: {g: [n1, n3, n4], h: [n2, n3, n4]}
  steps:
    - run: diff --format markdown old.yaml new.yaml
      exit: 1
      stdout: |
        ### new.yaml is worse than old.yaml

        | Worse | What | Before | Now |
        |---|---|---|---|
        | \_s\_ | if one AZ fails | safe | may lose writes |
        | \_s\_ | AZ failures survived | 1 | 0 |
        | \_s\_ | node failures survived | 1 | 0 |

        | New | Finding |
        |---|---|
        | error FL201, 2 times | 'g' stops if \<b>@<!-- -->team #<!-- -->1 \[x\](example.org) fails |
        | error FL202, 2 times | 'g' can lose writes if \<b>@<!-- -->team #<!-- -->1 \[x\](example.org) fails |
        | note FL405 | 'g' has two replicas on node n3 |

        | Changed | What | Before | Now |
        |---|---|---|---|
        | \_s\_/g | replica | n4 | n3 |
        | \_s\_/h | role on n4 | voter | learner |
        | \_s\_/h | replica | - | n1 |
        | if a fails | shards that stop | 0 | 1 |
        | if a fails | shards with data at risk | 0 | 1 |
        | if \<b>@<!-- -->team #<!-- -->1 \[x\](example.org) fails | shards that stop | 0 | 1 |
        | if \<b>@<!-- -->team #<!-- -->1 \[x\](example.org) fails | shards with data at risk | 0 | 1 |
        | if n3 fails | shards that stop | 0 | 1 |
        | if n3 fails | shards with data at risk | 0 | 1 |

        **assumes:** Raft for \_s\_, since no 'system' is set
    - run: diff --format json old.yaml new.yaml
      exit: 1
      stdout: |
        {"faultline": 1, "old": "old.yaml", "new": "new.yaml", "worse": true, "better": false, "proven": true, "services": [
          {"name": "_s_", "tolerance": {"writes": {"az": {"old": 1, "new": 0}, "node": {"old": 1, "new": 0}}, "reads": {"az": {"old": 1, "new": 0}, "node": {"old": 1, "new": 0}}, "data": {"az": {"old": 1, "new": 0}, "node": {"old": 1, "new": 0}}}, "groups": {"weaker": 2, "stronger": 0, "new": 0, "gone": 0}}], "services_gone": [], "services_new": [], "worst_results": [
          {"service": "_s_", "level": "az", "worse": true, "better": false, "old": {"requests": "running", "loses": "nothing", "rpo_s": 0}, "new": {"requests": "down", "loses": "writes", "rpo_s": null}},
          {"service": "_s_", "level": "node", "worse": true, "better": false, "old": {"requests": "running", "loses": "nothing", "rpo_s": 0}, "new": {"requests": "down", "loses": "nothing", "rpo_s": 0}}], "services_renamed": [], "groups_renamed": [], "deaths": [
          {"domain": "/a", "writes": {"old": 0, "new": 1}, "reads": {"old": 0, "new": 1}, "data": {"old": 0, "new": 1}},
          {"domain": "/<b>@team #1 [x](example.org)", "writes": {"old": 0, "new": 1}, "reads": {"old": 0, "new": 1}, "data": {"old": 0, "new": 1}},
          {"domain": "/<b>@team #1 [x](example.org)/n3", "writes": {"old": 0, "new": 1}, "reads": {"old": 0, "new": 1}, "data": {"old": 0, "new": 1}}], "moves": [
          {"service": "_s_", "group": "g", "role": "voter", "from": "/c/n4", "to": "/<b>@team #1 [x](example.org)/n3"},
          {"service": "_s_", "group": "h", "role": "learner", "old_role": "voter", "from": "/c/n4", "to": "/c/n4"},
          {"service": "_s_", "group": "h", "role": "voter", "to": "/a/n1"}], "findings": {"new": [
           {"code": "FL201", "severity": "error", "service": "_s_", "group": "g", "domains": ["/<b>@team #1 [x](example.org)"], "message": "'g' stops if <b>@team #1 [x](example.org) fails"},
           {"code": "FL201", "severity": "error", "service": "_s_", "group": "h", "domains": ["/a"], "message": "'h' stops if az a fails"},
           {"code": "FL202", "severity": "error", "service": "_s_", "group": "g", "domains": ["/<b>@team #1 [x](example.org)"], "message": "'g' can lose writes if <b>@team #1 [x](example.org) fails"},
           {"code": "FL202", "severity": "error", "service": "_s_", "group": "h", "domains": ["/a"], "message": "'h' may lose writes if az a fails"},
           {"code": "FL405", "severity": "note", "service": "_s_", "group": "g", "domains": ["/<b>@team #1 [x](example.org)/n3"], "message": "'g' has two replicas on node n3"}], "gone": []}, "goals_loosened": [], "goals_tightened": [], "parameters": [], "domains": {"renamed": [], "gone": [], "new": []}}

- name: diff-renamed-levels
  files:
    all-new.yaml: |
      faultline: 1
      levels: [top, fd, shelf, box]
      topology: {eu: {x: {s1: [n1], s2: [n2]}, y: {s3: [n3], s4: [n4]}}}
      services:
        kv: {replicas: [n1, n2, n3]}
    old.yaml: |
      faultline: 1
      levels: [az, rack, node]
      topology: {a: {r1: [n1, n4]}, b: {r2: [n2]}, c: {r3: [n3]}}
      services:
        kv: {replicas: [n1, n2, n3]}
    renamed.yaml: |
      faultline: 1
      levels: [fd, rack, node]
      topology: {a: {r1: [n1, n4]}, b: {r2: [n2]}, c: {r3: [n3]}}
      services:
        kv: {replicas: [n1, n2, n3]}
    required-renamed.yaml: |
      faultline: 1
      levels: [fd, rack, node]
      topology: {a: {r1: [n1, n4]}, b: {r2: [n2]}, c: {r3: [n3]}}
      services:
        kv: {survive: [fd], spread: {fd: 1}, replicas: [n1, n2, n3]}
    required-shifted.yaml: |
      faultline: 1
      levels: [fd, az, node]
      topology: {a: {r1: [n1, n4]}, b: {r2: [n2]}, c: {r3: [n3]}}
      services:
        kv: {survive: [az], spread: {az: 1}, replicas: [n1, n2, n3]}
    required.yaml: |
      faultline: 1
      levels: [az, rack, node]
      topology: {a: {r1: [n1, n4]}, b: {r2: [n2]}, c: {r3: [n3]}}
      services:
        kv: {survive: [az], spread: {az: 1}, replicas: [n1, n2, n3]}
    shifted.yaml: |
      faultline: 1
      levels: [fd, az, node]
      topology: {a: {r1: [n1, n4], r2: [n2]}, c: {r3: [n3]}}
      services:
        kv: {replicas: [n1, n2, n3]}
    worse.yaml: |
      faultline: 1
      levels: [fd, rack, node]
      topology: {a: {r1: [n1, n4], r2: [n2]}, c: {r3: [n3]}}
      services:
        kv: {replicas: [n1, n2, n3]}
  steps:
    # another name alone changes nothing, also for requirements
    - run: diff old.yaml renamed.yaml
      exit: 0
      facts: |
        old=old.yaml new=renamed.yaml proven=true
        parameters: name="name of a level" old=az new=fd
      says: |
        renamed.yaml is neither worse nor better than old.yaml
        fd
    - run: diff required.yaml required-renamed.yaml
      exit: 0
      facts: |
        old=required.yaml new=required-renamed.yaml proven=true
        parameters: name="name of a level" old=az new=fd
    # and it hides no loss, even if the domains have other names, too
    - run: diff old.yaml worse.yaml
      exit: 1
      facts: |
        old=old.yaml new=worse.yaml worse=true proven=true
        services: name=kv tolerance={writes={fd={old=1 new=0}} reads={fd={old=1 new=0}} data={fd={old=1 new=0}}}
            groups={weaker=1 stronger=0 new=0 gone=0}
        deaths: domain=/a writes={old=0 new=1} reads={old=0 new=1} data={old=0 new=1}
        findings:
          new: code=FL407 severity=note service=kv group=kv
        parameters: name="name of a level" old=az new=fd
        domains: gone=/b
          renamed: from=/b/r2 to=/a/r2
      mentions: |
        kv 1 0 | 0 1 | 0 1 | FL407 kv | r2 b | b
      says: |
        fd failures survived
    - run: diff old.yaml all-new.yaml
      exit: 1
      facts: |
        old=old.yaml new=all-new.yaml worse=true proven=true
        services: name=kv tolerance={writes={fd={old=1 new=0}} reads={fd={old=1 new=0}} data={fd={old=1 new=0}}}
            groups={weaker=1 stronger=0 new=0 gone=0}
        deaths: domain=/eu,/eu/x writes={old=0 new=1} reads={old=0 new=1} data={old=0 new=1}
        findings:
          new: code=FL407 severity=note service=kv group=kv
        parameters: name="name of a level" old=az new=fd
        parameters: name="name of a level" old=rack new=shelf
        parameters: name="name of a level" old=node new=box
        domains: gone=/a,/b,/c new=/eu
          renamed: from=/a/r1/n1 to=/eu/x/s1/n1
          renamed: from=/a/r1/n4 to=/eu/y/s4/n4
          renamed: from=/b/r2/n2 to=/eu/x/s2/n2
          renamed: from=/c/r3/n3 to=/eu/y/s3/n3
      mentions: |
        kv 1 0 | eu 0 1 | eu 0 1 | x 0 1 | x 0 1 | FL407 kv | n1 r1 s1 | n4 r1 s4 | n2 r2 s2 | n3 r3 s3 | b c | eu
      says: |
        box
    # the name 'az' moves to the racks
    - run: diff old.yaml shifted.yaml
      exit: 1
      facts: |
        old=old.yaml new=shifted.yaml worse=true proven=true
        services: name=kv tolerance={writes={fd={old=1 new=0}} reads={fd={old=1 new=0}} data={fd={old=1 new=0}}}
            groups={weaker=1 stronger=0 new=0 gone=0}
        deaths: domain=/a writes={old=0 new=1} reads={old=0 new=1} data={old=0 new=1}
        findings:
          new: code=FL407 severity=note service=kv group=kv
        parameters: name="name of a level" old=az new=fd
        parameters: name="name of a level" old=rack new=az
        domains: gone=/b
          renamed: from=/b/r2 to=/a/r2
      mentions: |
        kv 1 0 | 0 1 | 0 1 | FL407 kv | r2 b | b
    - run: diff required.yaml required-shifted.yaml
      exit: 1
      facts: |
        old=required.yaml new=required-shifted.yaml worse=true proven=true
        goals_loosened: service=kv goal=survive old=az
        goals_loosened: service=kv goal="spread over az" old="at most 1"
        parameters: name="name of a level" old=az new=fd
        parameters: name="name of a level" old=rack new=az
      mentions: |
        kv | kv 1

- name: diff-renamed-service
  files:
    both-renamed.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4]
      services:
        front: {system: load-balancer, survive: [node], replicas: [n1, n2, n3]}
        store: {replicas: [n1, n2, n3]}
    both.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4]
      services:
        web: {system: load-balancer, survive: [node], replicas: [n1, n2, n3]}
        kv: {survive: [node], replicas: [n1, n2, n3]}
    moved.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4]
      services:
        web: {system: load-balancer, survive: [node], replicas: [n1, n2, n3]}
        store: {replicas: [n1, n2, n4]}
    new.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services:
        shop: {replicas: [n1, n2, n3]}
        store: {shards: {t1: [n1, n2, n3], s2: [n1, n2, n3]}}
    old.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services:
        web: {replicas: [n1, n2, n3]}
        kv: {shards: {s1: [n1, n2, n3], s2: [n1, n2, n3]}}
  steps:
    - run: diff old.yaml new.yaml
      exit: 0
      facts: |
        old=old.yaml new=new.yaml proven=true
        services_renamed: from=kv to=store
        services_renamed: from=web to=shop
        groups_renamed: service=shop from=web to=shop
        groups_renamed: service=store from=s1 to=t1
      mentions: |
        store store | shop shop | t1 s1 t1
    # a renamed service loses its requirement: beside another one on the same machines, and with a move
    - run: diff both.yaml both-renamed.yaml
      exit: 1
      facts: |
        old=both.yaml new=both-renamed.yaml worse=true proven=true
        services_renamed: from=web to=front
        services_renamed: from=kv to=store
        groups_renamed: service=front from=web to=front
        groups_renamed: service=store from=kv to=store
        goals_loosened: service=store goal=survive old=node
      mentions: |
        store | front front | store store
    - run: diff both.yaml moved.yaml
      exit: 1
      facts: |
        old=both.yaml new=moved.yaml worse=true proven=true
        services_renamed: from=kv to=store
        groups_renamed: service=store from=kv to=store
        moves: service=store group=store role=voter from=/n3 to=/n4
        goals_loosened: service=store goal=survive old=node
      mentions: |
        store | store n3 n4 | store store

- name: diff-shared
  why: a shard moves onto one power feed, and another one is added
  files:
    added.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {r1: [n1], r2: [n2], r3: [n3], r4: [n4]}
      shared:
        feed-a: {members: [r1, r4]}
      services:
        kv:
          groups:
            kv-0: [n1, n2, n3]
            kv-1: [n2, n3, n4]
    moved.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {r1: [n1], r2: [n2], r3: [n3], r4: [n4]}
      shared:
        feed-a: {members: [r1, r4]}
      services:
        kv:
          groups:
            kv-0: [n1, n2, n4]
            kv-1: [n1, n2, n3]
    old.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {r1: [n1], r2: [n2], r3: [n3], r4: [n4]}
      shared:
        feed-a: {members: [r1, r4]}
      services:
        kv:
          groups:
            kv-0: [n1, n2, n3]
  steps:
    - run: diff old.yaml moved.yaml
      exit: 1
      facts: |
        old=old.yaml new=moved.yaml worse=true proven=true
        services: name=kv groups={weaker=1 stronger=0 new=1 gone=0}
        deaths: domain=feed-a writes={old=0 new=1} reads={old=0 new=1} data={old=0 new=1}
        moves: service=kv group=kv-0 role=voter from=/r3/n3 to=/r4/n4
      mentions: |
        kv | kv 2s | 0 1 | 0 1 | kv kv-0 n3 n4 | kv 1
      says: |
        if feed-a fails
    - run: diff moved.yaml old.yaml
      exit: 0
      facts: |
        old=moved.yaml new=old.yaml better=true proven=true
        services: name=kv groups={weaker=0 stronger=1 new=0 gone=1}
        deaths: domain=feed-a writes={old=1 new=0} reads={old=1 new=0} data={old=1 new=0}
        moves: service=kv group=kv-0 role=voter from=/r4/n4 to=/r3/n3
      mentions: |
        kv | 1 0 | 1 0 | kv n4 n3 | kv 1
    - run: diff old.yaml added.yaml
      exit: 0
      facts: |
        old=old.yaml new=added.yaml proven=true
        services: name=kv groups={weaker=0 stronger=0 new=1 gone=0}
      mentions: |
        kv 1

- name: diff-text
  fixture: diff-text
  steps:
    - shell: mkdir -p ../worst-text
    - run: diff old.yaml old.yaml
      exit: 0
      stdout: |
        old.yaml has no relevant differences from old.yaml
    - run: diff old.yaml worse.yaml
      exit: 1
      stdout: |
        worse.yaml is worse than old.yaml, but better in some respects

          Worse   What                                   Before     Now
          orders  AZ failures survived (writes)          1          0
          orders  AZ failures survived (reads and data)  2          1
          orders  spread over az                         at most 1  at most 2
          orders  rpo                                    0          -

          New          Finding
          error FL201  'orders-0' stops if az a fails
          note FL408   'orders-0' can lose writes if az a fails while replicas lag

          Better  What                        Before     Now
          orders  if one shared domain fails  READ-ONLY  pauses 9 s

          Changed          What                   Before  Now
          orders/orders-0  replica                n4      n3
          if a fails       shards without writes  0       1
          if feed fails    shards without writes  2       1
    - run: diff worse.yaml old.yaml
      exit: 1
      stdout: |
        old.yaml is worse than worse.yaml, but better in some respects

          Worse   What                        Before      Now
          orders  if one shared domain fails  pauses 9 s  READ-ONLY

          Better  What                                   Before     Now
          orders  AZ failures survived (writes)          0          1
          orders  AZ failures survived (reads and data)  1          2
          orders  spread over az                         at most 2  at most 1
          orders  rpo                                    -          0

          Resolved     Finding
          error FL201  'orders-0' stops if az a fails
          note FL408   'orders-0' can lose writes if az a fails while replicas lag

          Changed          What                   Before  Now
          orders/orders-0  replica                n3      n4
          if feed fails    shards without writes  1       2
          if a fails       shards without writes  1       0
    - run: diff old.yaml renamed.yaml
      exit: 0
      stdout: |
        renamed.yaml is better than old.yaml

          Better  What                        Before           Now
          orders  if one shared domain fails  READ-ONLY        pauses 9 s
          kv      if one shared domain fails  DOWN             pauses 2 s
          kv      if one shared domain fails  may lose writes  safe

          Changed        What                      Before     Now
          if feed fails  shards without writes     2          0
          if feed fails  shards without reads      1          0
          if feed fails  shards with data at risk  1          0
          zone-c         name                      c          zone-c
          node-6         name                      n6         node-6
          n4             listed in                 rack b/r1  rack b/r2
    - run: diff old.yaml said.yaml
      exit: 1
      stdout: |
        said.yaml is worse than old.yaml, but better in some respects

          Worse   What                          Before  Now
          orders  in-sync replicas for a write  2       1

          New                     Finding
          warning FL408, 2 times  'orders-0' can lose writes if az a fails while replicas lag

          Better  What                             Before     Now
          orders  if one shared domain fails       READ-ONLY  pauses 9 s
          orders  AZ failures survived (writes)    1          2
          orders  rack failures survived (writes)  1          2
          orders  node failures survived (writes)  1          2

          Changed   What         Before  Now
          orders    write        2       1
          kv        system       raft    consensus
          new       new service  -       1 shard
          topology  new domains  -       d
    - run: diff --fail-on any old.yaml renamed.yaml
      exit: 1
      stdout: |
        renamed.yaml is better than old.yaml

          Better  What                        Before           Now
          orders  if one shared domain fails  READ-ONLY        pauses 9 s
          kv      if one shared domain fails  DOWN             pauses 2 s
          kv      if one shared domain fails  may lose writes  safe

          Changed        What                      Before     Now
          if feed fails  shards without writes     2          0
          if feed fails  shards without reads      1          0
          if feed fails  shards with data at risk  1          0
          zone-c         name                      c          zone-c
          node-6         name                      n6         node-6
          n4             listed in                 rack b/r1  rack b/r2
    - run: diff --fail-on never old.yaml worse.yaml
      exit: 0
      stdout: |
        worse.yaml is worse than old.yaml, but better in some respects

          Worse   What                                   Before     Now
          orders  AZ failures survived (writes)          1          0
          orders  AZ failures survived (reads and data)  2          1
          orders  spread over az                         at most 1  at most 2
          orders  rpo                                    0          -

          New          Finding
          error FL201  'orders-0' stops if az a fails
          note FL408   'orders-0' can lose writes if az a fails while replicas lag

          Better  What                        Before     Now
          orders  if one shared domain fails  READ-ONLY  pauses 9 s

          Changed          What                   Before  Now
          orders/orders-0  replica                n4      n3
          if a fails       shards without writes  0       1
          if feed fails    shards without writes  2       1
    - run: diff old.yaml ../worst-text/../shop/input.yaml
      exit: 1
      stdout: |
        ../worst-text/../shop/input.yaml is worse than old.yaml

          Worse   What                                     Before     Now
          orders  if one shared domain fails               READ-ONLY  DOWN
          orders  if one shared domain fails               safe       may lose writes
          orders  AZ failures survived (reads and data)    2          1
          orders  rack failures survived (reads and data)  2          1
          orders  node failures survived (reads and data)  2          1
          orders  most shards that one shared domain breaks (writes)  1  2
          orders  spread over az                           at most 1  -
          orders  rpo                                      0          -

          New          Finding
          error FL201  'carts-0' stops if eu-1 fails
          error FL202  'carts-0' may lose all data if eu-1 fails
          note FL407   'carts-0' spans only two racks

          Resolved    Finding
          note FL420  a dependency of 'orders' is not checked

          Changed          What                      Before                   Now
          orders/orders-1  replica                   n5                       n4
          orders/orders-1  replica                   n7                       n6
          orders           system                    kafka                    raft
          the file         shared domain feed-7      -                        dc-a and dc-b
          the file         shared domain feed        rack a/r1 and rack b/r1  -
          if eu fails      shards that stop          0                        5
          if eu fails      shards with data at risk  0                        5
          if feed-7 fails  shards that stop          0                        4
          if feed-7 fails  shards with data at risk  0                        4
          if eu-1 fails    shards that stop          0                        1
          if eu-1 fails    shards with data at risk  0                        1
          if dc-a fails    shards that stop          0                        1
          if dc-a fails    shards with data at risk  0                        1
          and 13 more
          orders           new shards                -                        1 shard
          carts            new service               -                        1 shard
          archive          new service               -                        1 shard
          kv               removed service           1 shard                  -
          n1               listed in                 rack a/r1                dc-a/rack-1
          n2               listed in                 rack a/r1                dc-a/rack-1
          n3               listed in                 rack a/r2                rack-2
          n4               listed in                 rack b/r1                dc-b/rack-1
          n5               listed in                 rack b/r2                dc-b/rack-1
          n6               listed in                 rack c/r1                dc-c/rack-1
          n7               listed in                 rack c/r1                dc-d/rack-1
          topology         removed domains           a, b and c               -
          topology         new domains               -                        eu and us

          assumes:  Raft for archive, since no 'system' is set
    - run: diff --fail-on never old.yaml elsewhere.yaml
      exit: 0
      stdout: |
        elsewhere.yaml is worse than old.yaml

          Worse   What                                     Before     Now
          orders  site failures survived (writes)          1          0
          orders  site failures survived (reads and data)  2          1
          orders  survive                                  az         not required
          orders  spread over az                           at most 1  -
          orders  rpo                                      0          -

          New         Finding
          note FL407  'orders-0' spans only two sites

          Changed         What                      Before                   Now
          every replica has moved: the files have no domain in common
          the file        name of a level           az                       site
          the file        name of a level           node                     host
          the file        shared domain feed        rack a/r1 and rack b/r1  -
          if north fails  shards without writes     0                        1
          if feed fails   shards without writes     2                        0
          if feed fails   shards without reads      1                        0
          if feed fails   shards with data at risk  1                        0
          orders          removed shards            1 shard                  -
          kv              removed service           1 shard                  -
          topology        removed domains           a, b and c               -
          topology        new domains               -                        north and south
