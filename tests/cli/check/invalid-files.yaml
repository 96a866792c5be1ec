- name: check-as-typed
  why: placement files as people type, save and paste them
  fixture: check-as-typed
  steps:
    - run: check -q typed.yaml
      exit: 0
      stdout: |
        typed.yaml:10:17: note[FL407] 'orders-0' spans only two AZs
           |
        10 |     min_insync: 2
           |                 ^
           = why: losing one of them stops writes
    - run: sql typed.yaml "SELECT name, system FROM services"
      exit: 0
      stdout: |
        name    system
        ------  ------
        orders  kafka
    - run: check -q utf16.yaml
      exit: 0
      stdout: |
        utf16.yaml:11:17: note[FL407] 'orders-0' spans only two AZs
           |
        11 |     min_insync: 2
           |                 ^
           = why: losing one of them stops writes
    - run: check latin1.yaml
      exit: 1
      stdout: |
        latin1.yaml:5:15: error[FL005] byte 0xfc is not UTF-8
          |
        5 |   eu-a: [n1, s\xfcd]
          |               ^~~~
          = fix: convert the file: iconv -f WINDOWS-1252 -t UTF-8 latin1.yaml > latin1-utf8.yaml

          more:  faultline explain FL005

        failed: 1 error
    - run: check quoted.yaml
      exit: 1
      stdout: |
        quoted.yaml:1:1: error[FL001] this line is quoted with '>', as in mail
          |
        1 | > faultline: 1
          | ^
          = fix: remove the '> ' before all lines: sed 's/^> //'

          more:  faultline explain FL001

        failed: 1 error
    - run: check command.yaml
      exit: 1
      stdout: |
        command.yaml:1:1: error[FL001] this is a command, not a part of the file
          |
        1 | [ops@k1 ~]$ cat cluster.yaml
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~
          = fix: remove this line, and others with a prompt

          more:  faultline explain FL001

        failed: 1 error
    - run: check colon.yaml
      exit: 1
      stdout: |
        colon.yaml:9:11: error[FL001] ':' and U+00A0 after 'system': a key ends with ':' and an ordinary space
          |
        9 |     system: kafka
          |           ^
          = fix: write 'system: kafka'

          more:  faultline explain FL001

        failed: 1 error
    - run: check colors.yaml
      exit: 1
      stdout: |
        colors.yaml:7:1: error[FL006] a file can't contain the character U+001B
          |
        7 | \x1b[32mservices\x1b[m:
          | ^~~~
          = fix: this is a color code of a terminal: save the file without colors

          more:  faultline explain FL006

        failed: 1 error
    - run: check dashes.yaml
      exit: 1
      stdout: |
        dashes.yaml:6:5: error[FL022] expected the domains inside: a mapping, or a list of names, found text
          |
        6 |     – n1
          |     ^
          = fix: begin each item of a list with '- ', not with '–'

          more:  faultline explain FL022

        failed: 1 error
    - run: check case.yaml
      exit: 1
      stdout: |
        case.yaml:7:1: error[FL020] unknown key 'Services'
          |
        7 | Services:
          | ^~~~~~~~
          = fix: did you mean 'services'?

          more:  faultline explain FL020

        failed: 1 error

- name: check-broken-text
  fixture: check-broken-text
  run: check input.yaml
  exit: 1
  stdout: |
    input.yaml:4:3: error[FL026] duplicate key 'eu'
      |
    4 |   eu: {b: [n3]}
      |   ^~
      |
    3 |   eu: {a: [n1, n2]}
      |   -- first occurrence

    input.yaml:7:5: error[FL020] unknown key 'systm': not a service field or a parameter of 'raft'
      |
    7 |     systm: raft
      |     ^~~~~
      = fix: did you mean 'system'?

    input.yaml:9:19: error[FL030] no domain is named 'n9'
      |
    9 |       g: [n1, n2, n9]
      |                   ^~
      = fix: add it to the topology, which has 'eu', 'a', 'n1', 'n2'

    input.yaml:10:7: error[FL026] duplicate key 'g'
       |
    10 |       g: [n3]
       |       ^
       |
     9 |       g: [n1, n2, n9]
       |       - first occurrence

    input.yaml:10:11: error[FL030] no domain is named 'n3'
       |
    10 |       g: [n3]
       |           ^~
       = fix: add it to the topology, which has 'eu', 'a', 'n1', 'n2'

      more:  faultline explain FL020 FL026 FL030

    failed: 5 errors

- name: check-empty
  fixture: check-empty
  steps:
    - run: check input.yaml
      exit: 1
      stdout: |
        input.yaml: error[FL004] the file is empty
          = fix: if a command wrote it, that command may have failed; a placement file begins with 'faultline: 1'

          more:  faultline explain FL004

        failed: 1 error
    - run: 'check - '
      exit: 1
      stdout: |
        <stdin>: error[FL004] the file is empty
          = fix: if a command wrote it, that command may have failed; a placement file begins with 'faultline: 1'

          more:  faultline explain FL004

        failed: 1 error

- name: check-list-without-brackets
  why: for YAML, b and c are keys
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {r1: [a], r2: [b], r3: [c]}
      services:
        db: {system: etcd, replicas: a, b, c, survive: rack}
  run: check input.yaml
  exit: 1
  stdout: |
    input.yaml:5:32: error[FL022] expected a list of replicas, found text
      |
    5 |   db: {system: etcd, replicas: a, b, c, survive: rack}
      |                                ^
      = fix: write a list: [a, b, c]

    input.yaml:5:35: error[FL020] unknown key 'b': not a service field or a parameter of 'etcd'
      |
    5 |   db: {system: etcd, replicas: a, b, c, survive: rack}
      |                                   ^
      = fix: it has no value; if it is a service, indent it like the others

    input.yaml:5:38: error[FL020] unknown key 'c': not a service field or a parameter of 'etcd'
      |
    5 |   db: {system: etcd, replicas: a, b, c, survive: rack}
      |                                      ^
      = fix: it has no value; if it is a service, indent it like the others

      more:  faultline explain FL020 FL022

    failed: 3 errors

- name: check-merge-conflict
  fixture: check-merge-conflict
  steps:
    - run: check -q keys.yaml
      exit: 1
      stdout: |
        keys.yaml:7:1: error[FL001] '<<<<<<<' marks a merge conflict that was left in the file
          |
        7 | <<<<<<< HEAD
          | ^~~~~~~
          = fix: keep one of the versions between '<<<<<<<' and '>>>>>>>', and remove the lines that mark them
    - run: check -q list.yaml
      exit: 1
      stdout: |
        list.yaml:7:1: error[FL001] '<<<<<<<' marks a merge conflict that was left in the file
          |
        7 | <<<<<<< HEAD
          | ^~~~~~~
          = fix: keep one of the versions between '<<<<<<<' and '>>>>>>>', and remove the lines that mark them
    - run: check -q rest.yaml
      exit: 1
      stdout: |
        rest.yaml:4:1: error[FL001] this line is a part of a merge conflict
          |
        4 | =======
          | ^~~~~~~
          = fix: remove it, and the version of the lines around it that is wrong
    - run: check -q topics.txt
      exit: 1
      stdout: |
        topics.txt:2:1: error[FL090] '<<<<<<<' marks a merge conflict that was left in the file
          |
        2 | <<<<<<< HEAD
          | ^~~~~~~
          = fix: keep one of the versions between '<<<<<<<' and '>>>>>>>', and remove the lines that mark them
    - run: check -q quoted.yaml
      exit: 1
      stdout: |
        quoted.yaml:7:31: error[FL030] no domain is named 'k4'
          |
        7 |   orders: {replicas: [k1, k2, k4]}
          |                               ^~
          = fix: add it to the topology, which has 'k1', 'k2', 'k3'

- name: check-misread-levels
  files:
    input.yaml: |
      faultline: 1
      topology:
        eu-west:
          eu-a:
            Rack-a1: [node-1, node-2]
            Rack-a2: [node-3, node-4]
      services:
        db: {system: etcd, survive: [rack], spread: rack, replicas: [node-1, node-2, node-3]}
        tracker: {system: etcd, survive: [rack], replicas: [node-1, node-3, node-4]}
        fine: {system: etcd, survive: [az then rack], replicas: [node-1, node-2, node-3]}
    named.yaml: |
      faultline: 1
      levels: [region, zone, node]
      topology:
        zone-a: [n1, n2, n3]
        zone-b: [n4]
        zone-c: [n5]
      services:
        orders: {system: raft, survive: [zone], replicas: [n1, n2, n3]}
    zones.yaml: |
      faultline: 1
      topology:
        zone-a: [n1, n2, n3]
        zone-b: [n4]
        zone-c: [n5]
      services:
        orders: {system: raft, survive: [az], replicas: [n1, n2, n3]}
  steps:
    - run: check input.yaml
      exit: 1
      stdout: |
        input.yaml:8:32: error[FL201] 'db' stops if Rack-a1 fails
        input.yaml:8:32: error[FL202] 'db' loses recent writes if Rack-a1 fails
          = why: it has 1 of 3 replicas left, and needs 2 to write
          = lacks: a third rack for db, to move 1 replica

        input.yaml:9:37: error[FL201] 'tracker' stops if Rack-a2 fails
        input.yaml:9:37: error[FL202] 'tracker' loses recent writes if Rack-a2 fails
          = why: it has 1 of 3 replicas left, and needs 2 to write
          = lacks: a third rack for tracker, to move 1 replica

        input.yaml:10:34: error[FL201] 'fine' stops if eu-a fails and then Rack-a1 fails
        input.yaml:10:34: error[FL202] 'fine' loses its data if eu-a fails and then Rack-a1 fails
           = why: it has all its replicas there
           = lacks: 2 more AZs for fine

        input.yaml:8:47: error[FL101] 'db' has 2 replicas in Rack-a1
          = why: 'spread' allows 1 per rack
                 they are on node-1 and node-2
          = lacks: a third rack for db, to move 1 replica

        input.yaml:4:5: note[FL406] eu-a is the only AZ
          |
        4 |     eu-a:
          |     ^~~~
          = why: nothing in it can survive its failure
          = fix: add another AZ to the topology
          = or: require only narrower levels

        input.yaml:10:3: note[FL407] 'fine' spans only two racks

          If one fails  node          rack  az                  region
          db            pauses 2 s  ✕ DOWN  DOWN, data offline  DOWN, data offline
          tracker       pauses 2 s  ✕ DOWN  DOWN, data offline  DOWN, data offline
          fine          pauses 2 s    DOWN  DOWN, data offline  DOWN, data offline

          missed:  db    spread at most 1 per rack: 2 in Rack-a1
                   fine  survive az then rack: stops with eu-a, then Rack-a1
          more:    faultline explain FL406
                   --verbose shows each finding in its file

        failed: 4 of 4 requirements are missed (2 notes)
    - run: check zones.yaml
      exit: 1
      stdout: |
        zones.yaml:7:36: error[FL201] 'orders' stops if zone-a fails
        zones.yaml:7:36: error[FL202] 'orders' loses its data if zone-a fails
          |
        7 |   orders: {system: raft, survive: [az], replicas: [n1, n2, n3]}
          |                                    ^~
          = why: it has all its replicas there
          = fix: move orders from n2 to n4
          = and: move orders from n3 to n5
          = cost: orders replicates to another region

          If one fails  node          az
          orders        pauses 2 s  ✕ DOWN, data offline

          more:  faultline suggest zones.yaml

        failed: 1 requirement is missed
    - run: check named.yaml
      exit: 1
      stdout: |
        named.yaml:8:36: error[FL205] 'orders' is not tested against 'zone'
          |
        8 |   orders: {system: raft, survive: [zone], replicas: [n1, n2, n3]}
          |                                    ^~~~
          = why: zone-a is at level region, and level zone has n1
                 by 'levels', zone-a is at level region and n1 at zone
          = fix: change it to 'levels: [zone, node]'

        named.yaml:4:12: warning[FL425] nothing is at level node
          |
        4 |   zone-a: [n1, n2, n3]
          |            ^~
          = why: 'n1' is at level zone
          = fix: list only the 2 levels of the topology in 'levels'
          = or: add the missing domains

          If one fails    zone        region
          orders        ? pauses 2 s  DOWN, data offline

          more:  faultline explain FL205 FL425

        failed: 1 error (1 warning, 1 requirement is in doubt)

- name: check-mistyped-files
  why: placements that are mistyped are not skipped as files of other programs
  fixture: check-mistyped-files
  run: check --quiet files
  exit: 1
  stdout: |
    files/letter.yaml:2:1: error[FL002] 'fautline' is not the key 'faultline'
      |
    2 | fautline: 1
      | ^~~~~~~~~~~
      = fix: write 'faultline: 1' in lower case, with one ordinary space

    files/title.yaml:1:1: error[FL001] missing ':' after 'My', or '#' before a comment
      |
    1 | My cluster, as of today
      | ^~

    files/upper.yaml:1:1: error[FL002] 'FAULTLINE' is not the key 'faultline'
      |
    1 | FAULTLINE: 1
      | ^~~~~~~~~~~~
      = fix: write 'faultline: 1' in lower case, with one ordinary space

    files/utf16.yaml:4:26: error[FL201] 'kv' stops if node a fails
      |
    4 | services: {kv: {survive: node, replicas: [a, b]}}
      |                          ^~~~
      = why: it has 1 of 2 replicas left, and needs 2 to write
      = lacks: a third node for kv, to add a replica

    files/utf16.yaml:4:12: note[FL401] 'kv' has an even number of voters
      |
    4 | services: {kv: {survive: node, replicas: [a, b]}}
      |            ^~
      = why: 2 voters tolerate no more failures than 1
             it has no 'system', so it counts as a Raft group
      = fix: set 'system: stateless' for an app, or 'system: keepalived' for a shared address

- name: check-new-words
  files:
    input.yaml: |
      faultline: 1
      about: [not, text]
      levels: [az, node]
      topology: {a: [a1, a2], b: [b1, b2], c: {}}
      shared:
        net: {members: [a, b], effect: cut}
      services:
        db: {replicas: [{at: a1, role: follower}, {at: b1, role: follower}], electorate: lively, floor: many, flush: 10}
        web: {replicas: [a2, c], needs: {db: {mode: pass, in: node}, cache: {mode: freeze, in: az}, dns: satrt}}
        cache: {replicas: [b2], needs: [dns], failover: quota, unclean: automatic}
        dns: {replicas: [a2], needs: {cache: pass}, fallback: never}
      scenarios:
        outage: [{say: without an action}]
      lesson:
        - {ask: kill a1, show: b1}
        - {show: d}
  run: check input.yaml
  exit: 1
  stdout: |
    input.yaml:2:8: error[FL022] expected text, found a list
      |
    2 | about: [not, text]
      |        ^
      = fix: write a single value, without '[' or '-'

    input.yaml:6:34: error[FL043] 'cut' is not a valid effect of a shared domain
      |
    6 |   net: {members: [a, b], effect: cut}
      |                                  ^~~
      = fix: allowed values: apart

    input.yaml:8:3: error[FL062] no replica of shard 'db' can lead: all voting replicas are followers
      |
    8 |   db: {replicas: [{at: a1, role: follower}, {at: b1, role: follower}], electorate: lively, floor: many, flush: 1...
      |   ^
      = fix: make one of them a voter, or set 'leader: none' for a leaderless system

    input.yaml:8:84: error[FL043] 'lively' is not a valid value for 'electorate'
      |
    8 | ...llower}, {at: b1, role: follower}], electorate: lively, floor: many, flush: 10}
      |                                                    ^~~~~~
      = fix: did you mean 'live'?

    input.yaml:8:99: error[FL041] 'many' is not a whole number from 1 to 4096
      |
    8 | ...1, role: follower}], electorate: lively, floor: many, flush: 10}
      |                                                    ^~~~

    input.yaml:8:112: error[FL040] '10' is not a duration: a unit is missing: us, ms, s, m, h, d, w, mo or y
      |
    8 | ...ower}], electorate: lively, floor: many, flush: 10}
      |                                                    ^~
      = fix: did you mean '10s'?

    input.yaml:9:24: error[FL068] replica on 'c' is above the level 'node' used by a dependency
      |
    9 |   web: {replicas: [a2, c], needs: {db: {mode: pass, in: node}, cache: {mode: freeze, in: az}, dns: satrt}}
      |                        ^
      |
    9 |   web: {replicas: [a2, c], needs: {db: {mode: pass, in: node}, cache: {mode: freeze, in: az}, dns: satrt}}
      |                                    -- the dependency

    input.yaml:9:90: error[FL028] mode 'freeze' does not support 'in'
      |
    9 |   web: {replicas: [a2, c], needs: {db: {mode: pass, in: node}, cache: {mode: freeze, in: az}, dns: satrt}}
      |                                                                                          ^~
      = fix: 'in' is supported only by 'pass' and 'down'

    input.yaml:9:100: error[FL043] 'satrt' is not a valid dependency mode
      |
    9 |   web: {replicas: [a2, c], needs: {db: {mode: pass, in: node}, cache: {mode: freeze, in: az}, dns: satrt}}
      |                                                                                                    ^~~~~
      = note: pass: this service stops when the other one does (the default)
              optional: it works without the other one, such as a cache
              read-only: only its writes stop
              down: it stops when the other one can't be read, but doesn't write to it
              freeze: it keeps running, but a failed leader isn't replaced
              start: it keeps running, but stopped replicas can't start
              no-new-members: it keeps running, but members can't be added or replaced
      = fix: did you mean 'start'?

    input.yaml:10:51: error[FL043] 'quota' is not a valid value for 'failover'
       |
    10 |   cache: {replicas: [b2], needs: [dns], failover: quota, unclean: automatic}
       |                                                   ^~~~~
       = fix: allowed values: auto, manual, none, quorum, refill, operator, shard

    input.yaml:10:67: error[FL043] 'automatic' is not a valid value for 'unclean'
       |
    10 |   cache: {replicas: [b2], needs: [dns], failover: quota, unclean: automatic}
       |                                                                   ^~~~~~~~~
       = fix: allowed values: manual, auto, failure

    input.yaml:11:33: error[FL073] circular dependency: cache needs dns needs cache
       |
    11 |   dns: {replicas: [a2], needs: {cache: pass}, fallback: never}
       |                                 ^~~~~
       = fix: one of them can use the mode 'start' (needed only at startup)

    input.yaml:11:57: error[FL022] expected none, or a mapping of after, write, read, ack and after_restart, found text
       |
    11 |   dns: {replicas: [a2], needs: {cache: pass}, fallback: never}
       |                                                         ^~~~~

    input.yaml:13:12: error[FL023] a step requires 'do', its actions
       |
    13 |   outage: [{say: without an action}]
       |            ^

    input.yaml:15:6: error[FL028] a lesson step can contain only one of 'show', 'ask' and 'do'
       |
    15 |   - {ask: kill a1, show: b1}
       |      ^~~
       |
    15 |   - {ask: kill a1, show: b1}
       |                    ---- the other one
       = fix: split it into two steps

    input.yaml:16:12: error[FL030] no domain is named 'd'
       |
    16 |   - {show: d}
       |            ^
       = fix: add it to the topology, which has 'a', 'b', 'c', 'a1', 'a2', 'b1', 'b2'

      more:  faultline explain FL022 FL023 FL028 FL030

    failed: 16 errors

- name: check-not-yaml
  files:
    input.yaml: |
      faultline: 1
      topology: {a: [
  steps:
    - run: check input.yaml
      exit: 1
      stdout: |
        input.yaml:2:15: error[FL001] '[' is not closed
          |
        2 | topology: {a: [
          |               ^
          = fix: add the closing ']'

          more:  faultline explain FL001

        failed: 1 error
    - run: check --format json input.yaml
      exit: 1
      stdout: |
        {"faultline": 1, "files": [
          {"file": "input.yaml", "diagnostics": [
            {"code": "FL001", "severity": "error", "line": 2, "column": 15, "message": "'[' is not closed", "hint": "add the closing ']'"}], "services": []}], "summary": {"errors": 1, "warnings": 0, "notes": 0}}

- name: check-own-words
  why: advice uses the settings of each system
  files:
    input.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [k1, e1], b: [k2, e2], c: [k3, e3], d: [k4]}
      services:
        etcd: {system: etcd, replicas: [e1, e2, e3]}
        kafka-too-many: {system: kafka, min.insync.replicas: 3, survive: [zone], replicas: [k1, k2, k3]}
        kafka-too-few: {system: kafka, survive: [zone], replicas: [k1, k2, k3]}
        kafka-of-two: {system: kafka, survive: [zone], replicas: [k1, k2]}
        ceph: {system: ceph, min_size: 4, survive: [zone], replicas: [k1, k2, k3, k4]}
        mongo: {system: mongodb, w: 3, survive: [zone], replicas: [k1, k2, k3]}
        strict: {system: postgres-patroni-strict, synchronous_node_count: 2, survive: [zone], replicas: [k1, k2, k3]}
        sync:
          system: postgres-patroni-sync
          survive: [zone]
          needs: [etcd]
          replicas: [k1, k2, {at: k3, role: standby}]
        galera: {system: galera, survive: {data: [2 zone]}, replicas: [k1, k2, k3]}
        twice: {system: kafka, min_insync: 2, replicas: [k1, k1, k2]}
  steps:
    - run: check input.yaml --quiet
      exit: 1
      stdout: |
        input.yaml:6:69: error[FL201] 'kafka-too-many' stops if zone a fails
          = why: it has 2 of 3 replicas left, and needs 3 to write
          = fix: set 'min.insync.replicas: 2' for kafka-too-many
          = how: kafka-configs.sh --alter --add-config min.insync.replicas=2
          = cost: new writes may have only two copies

        input.yaml:9:47: error[FL201] 'ceph' stops if zone a fails
          = why: it has 3 of 4 replicas left, and needs 4 to write
          = fix: add a replica of ceph on a new machine in zone a
          = and: add a replica of ceph on a new machine in zone b
          = how: add OSDs there; the pool's size sets the copies
          = remains: can't tell whether 'ceph' survives 'zone'

        input.yaml:10:44: error[FL201] 'mongo' stops if zone a fails
           = why: only 2 of the 3 replicas needed to acknowledge a write are available
           = fix: add a replica of mongo on k4
           = how: rs.add(); in Atlas, add an electable node

        input.yaml:7:44: note[FL408] 'kafka-too-few' can lose writes if zone a fails while replicas lag
        input.yaml:8:43: note[FL408] 'kafka-of-two' can lose writes if zone a fails while replicas lag
        input.yaml:14:15: note[FL408] 'sync' can lose writes if zone a fails while replicas lag
        input.yaml:18:38: note[FL405] 'twice' has two replicas on node k1
        input.yaml:18:38: note[FL407] 'twice' spans only two zones
    - run: suggest input.yaml
      exit: 0
      stdout: |
        no move helps: 3 services need another change.

          Service         Misses         Why
          kafka-too-many  survive: zone  it needs all of its replicas
          ceph            survive: zone  it needs all of its replicas
          mongo           survive: zone  it needs all of its replicas

          fix:  set 'min.insync.replicas: 2' for kafka-too-many
                  how: kafka-configs.sh --alter --add-config min.insync.replicas=2
                  cost: new writes may have only two copies
                add a replica of ceph on a new machine in zone a
                  and add a replica of ceph on a new machine in zone b
                  how: add OSDs there; the pool's size sets the copies
                  remains: can't tell whether 'ceph' survives 'zone'
                add a replica of mongo on k4
                  how: rs.add(); in Atlas, add an electable node

- name: check-without-version
  why: the first line looks like headings of a table
  fixture: check-without-version
  steps:
    - run: check input.yaml
      exit: 1
      stdout: |
        input.yaml: error[FL004] the file has no top-level key 'faultline'
          = fix: add 'faultline: 1' (the format version) at the top

          more:  faultline explain FL004

        failed: 1 error
    - run: whatif input.yaml kill a
      exit: 1
      stdout: |
        input.yaml: error[FL004] the file has no top-level key 'faultline'
          = fix: add 'faultline: 1' (the format version) at the top

          more:  faultline explain FL004

        failed: 1 error

- name: shards-key
  files:
    both.yaml: |
      faultline: 1
      topology: {r: {a: [n1], b: [n2], c: [n3]}}
      x-placed: &placed {groups: {g: [n1]}}
      services:
        one: {groups: {g: [n1, n2, n3]}, shards: {h: [n1]}}
        other: {shards: {g: [n1, n2, n3]}, groups: {h: [n1]}}
        single: {shards: {g: [n1, n2, n3]}, replicas: [n1]}
        count: {shards: 3}
        twice: {shards: {g: [n1]}, shards: {g: [n1]}}
        empty: {shards: }
        merged: {<<: *placed, shards: {g: [n1, n2, n3]}}
    cluster.yaml: |
      faultline: 1
      topology: {r: {a: [n1, n2], b: [n3], c: [n4]}}
      services:
        orders:
          survive: [az]
          shards:
            orders-0: [n1, n2, n3]
            orders-(1..3): [n1, n3, n4]
    parameter.yaml: |
      # A system of a file may have a parameter that is called so.
      faultline: 1
      topology: {r: {a: [n1], b: [n2], c: [n3]}}
      systems:
        own: {params: {shards: 2}, write: $shards}
      services:
        orders: {system: own, shards: 3, groups: {g: [n1, n2, n3]}}
  steps:
    - run: check cluster.yaml
      exit: 1
      stdout: |
        cluster.yaml:5:15: error[FL201] 'orders-0' stops if az a fails
        cluster.yaml:5:15: error[FL202] 'orders-0' loses recent writes if az a fails
          |
        5 |     survive: [az]
          |               ^~
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 the 2 replicas there can acknowledge a write before the others have it
          = fix: move orders-0 from n2 to n4

          If one fails  node          az    region
          orders        pauses 2 s  ✕ DOWN  DOWN, data offline

          assumes:  for orders, the system is raft, which needs a majority, since 'system' is not set
          more:     faultline suggest cluster.yaml

        failed: 1 requirement is missed
    - run: suggest cluster.yaml
      exit: 0
      stdout: |
        fixable: moving 1 replica meets all requirements.

          Service  Shard     Move      Across
          orders   orders-0  n2 to n4  a to c

          assumes:  Raft for orders, since no 'system' is set
    - run: suggest --format patch cluster.yaml
      exit: 0
      stdout: |
        --- a/cluster.yaml
        +++ b/cluster.yaml
        @@ -4,5 +4,5 @@
           orders:
             survive: [az]
             shards:
        -      orders-0: [n1, n2, n3]
        +      orders-0: [n1, n4, n3]
               orders-(1..3): [n1, n3, n4]
    - run: check both.yaml
      exit: 1
      stdout: |
        both.yaml:5:36: error[FL028] 'shards' is another name of 'groups': use only one of them
          |
        5 |   one: {groups: {g: [n1, n2, n3]}, shards: {h: [n1]}}
          |                                    ^~~~~~
          |
        5 |   one: {groups: {g: [n1, n2, n3]}, shards: {h: [n1]}}
          |         ------ the other one

        both.yaml:6:38: error[FL028] 'shards' is another name of 'groups': use only one of them
          |
        6 |   other: {shards: {g: [n1, n2, n3]}, groups: {h: [n1]}}
          |                                      ^~~~~~
          |
        6 |   other: {shards: {g: [n1, n2, n3]}, groups: {h: [n1]}}
          |           ------ the other one

        both.yaml:7:39: error[FL028] a service can have 'shards' or 'replicas', not both
          |
        7 |   single: {shards: {g: [n1, n2, n3]}, replicas: [n1]}
          |                                       ^~~~~~~~
          |
        7 |   single: {shards: {g: [n1, n2, n3]}, replicas: [n1]}
          |            ------ the other one
          = fix: keep 'replicas' if it lists the machines, and the system places the shards

        both.yaml:8:19: error[FL022] 'shards' requires a mapping from names to replicas, not '3'
          |
        8 |   count: {shards: 3}
          |                   ^
          = fix: write {generate: {count: 3, replicas: 3}}

        both.yaml:9:30: error[FL021] duplicate key 'shards'
          |
        9 |   twice: {shards: {g: [n1]}, shards: {g: [n1]}}
          |                              ^~~~~~
          |
        9 |   twice: {shards: {g: [n1]}, shards: {g: [n1]}}
          |           ------ first occurrence

        both.yaml:10:3: error[FL060] service 'empty' has no replicas: add 'replicas' or 'shards'
           |
        10 |   empty: {shards: }
           |   ^~~~~
           = fix: if a third party runs it outside your domains, write 'system: external'

          more:  faultline explain FL021 FL022 FL028 FL060

        failed: 6 errors
    - run: check parameter.yaml
      exit: 0
      stdout: |
        parameter.yaml: no requirements are set. Single points of failure:
          node n1 stops orders
          node n2 stops orders
          node n3 stops orders
          = fix: add 'survive: [az]' to each service that must outlive the failure of one az

          If one fails  node       az         region
          orders        READ-ONLY  READ-ONLY  DOWN, data offline

        passed: no requirements are set

- name: range-in-a-list-brackets
  why: YAML itself rejects this in a list on one line.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      web: {system: stateless, replicas: [n[1-4]]}
  run: check FILE
  text: ['web\(1\.\.4\)']

- name: key-shards-count
  why: >-
    A number of shards with the list of machines is how people describe an index. The help leads to two more errors, and
    back to the start.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n4], b: [n2, n5], c: [n3, n6]}
    services:
      logs: {system: elasticsearch, number_of_replicas: 1, shards: 6, replicas: [n1, n2, n3, n4, n5, n6]}
  run: can FILE drain n1
  not_text: ['generate: \{count: 6, replicas: 3\}']

- name: key-power
  why: Things that racks share belong under 'shared'. The help says to indent them into the topology.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology:
      r1: [n1]
      r2: [n2]
      r3: [n3]
    power:
      one: [r1, r2]
    services:
      etcd: {system: etcd, replicas: [n1, n2, n3]}
  run: check FILE
  text: [shared]

- name: key-min-replicas
  why: "Two of three servers are needed. That is 'write: 2, read: 2', which the help doesn't name."
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n1], b: [n2], c: [n3]}
    services:
      web: {system: load-balancer, min_replicas: 2, replicas: [n1, n2, n3]}
  run: can FILE drain n1
  text: ['(?m)^yes|write: ?\w|''write''']

- name: key-power-indented
  why: Feeds inside the topology name its racks a second time. That is what 'shared' is for.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology:
      r1: [n1]
      r2: [n2]
      power:
        one: [r1, r2]
  run: check FILE
  text: ['shared: ']

- name: yaml-line-too-deep
  why: "A line is indented too far: the message must speak of the indent, not of 'mapping values'."
  yaml: |
    faultline: 1
    levels: [region, az, rack, node]
    topology:
      eu:
        eu-a: {rack-a1: [node-1], rack-a2: [node-2]}
        eu-b: {rack-b1: [node-3], rack-b2: [node-4]}
        eu-c: {rack-c1: [node-5], rack-c2: [node-6]}
    services:
      orders:
        system: kafka
          min_insync: 2
        survive: [az]
        spread: {az: 1}
        groups:
          orders-0: [node-1, node-3, node-5]
      pg:
        system: postgres-patroni
        survive: {writes: [az]}
        rpo: 30s
        replicas:
          - node-2
          - {at: node-4, role: standby}
  run: check FILE --quiet
  exit: 1
  text: ['\bindent|\bdeeper\b|too (deep|far)']

- name: yaml-colon-missing
  why: "The ':' after a key is missing: say that."
  yaml: |
    faultline: 1
    levels: [region, az, rack, node]
    topology:
      eu:
        eu-a: {rack-a1: [node-1], rack-a2: [node-2]}
        eu-b: {rack-b1: [node-3], rack-b2: [node-4]}
        eu-c: {rack-c1: [node-5], rack-c2: [node-6]}
    services:
      orders:
        system kafka
        min_insync: 2
        survive: [az]
        spread: {az: 1}
        groups:
          orders-0: [node-1, node-3, node-5]
      pg:
        system: postgres-patroni
        survive: {writes: [az]}
        rpo: 30s
        replicas:
          - node-2
          - {at: node-4, role: standby}
  run: check FILE --quiet
  exit: 1
  text: ["colon|missing '?:|':'"]

- name: yaml-list-of-services
  why: "Services are a mapping: say that the '-' must go."
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      - kv:
          replicas: [a, b, c]
  run: check FILE --quiet
  exit: 1
  text: ["'-'|dash|hyphen"]

- name: yaml-duration-30sec
  why: 'A duration is written 30s: offer it.'
  yaml: |
    faultline: 1
    levels: [region, az, rack, node]
    topology:
      eu:
        eu-a: {rack-a1: [node-1], rack-a2: [node-2]}
        eu-b: {rack-b1: [node-3], rack-b2: [node-4]}
        eu-c: {rack-c1: [node-5], rack-c2: [node-6]}
    services:
      orders:
        system: kafka
        min_insync: 2
        survive: [az]
        spread: {az: 1}
        groups:
          orders-0: [node-1, node-3, node-5]
      pg:
        system: postgres-patroni
        survive: {writes: [az]}
        rpo: 30sec
        replicas:
          - node-2
          - {at: node-4, role: standby}
  run: check FILE --quiet
  exit: 1
  text: ['\b30s\b']

- name: yaml-commas-missing
  why: 'A list without commas is one long name: ask whether they are missing.'
  yaml: |
    faultline: 1
    levels: [region, az, rack, node]
    topology:
      eu:
        eu-a: {rack-a1: [node-1], rack-a2: [node-2]}
        eu-b: {rack-b1: [node-3], rack-b2: [node-4]}
        eu-c: {rack-c1: [node-5], rack-c2: [node-6]}
    services:
      orders:
        system: kafka
        min_insync: 2
        survive: [az]
        spread: {az: 1}
        groups:
          orders-0: [node-1 node-3 node-5]
      pg:
        system: postgres-patroni
        survive: {writes: [az]}
        rpo: 30s
        replicas:
          - node-2
          - {at: node-4, role: standby}
  run: check FILE --quiet
  exit: 1
  text: [comma]

- name: yaml-role-primary
  why: Patroni calls the member that leads the primary (patronictl list). It leads wherever it is in the list.
  yaml: |
    faultline: 1
    levels: [region, az, rack, node]
    topology:
      eu:
        eu-a: {rack-a1: [node-1], rack-a2: [node-2]}
        eu-b: {rack-b1: [node-3], rack-b2: [node-4]}
        eu-c: {rack-c1: [node-5], rack-c2: [node-6]}
    services:
      orders:
        system: kafka
        min_insync: 2
        survive: [az]
        spread: {az: 1}
        groups:
          orders-0: [node-1, node-3, node-5]
      pg:
        system: postgres-patroni
        survive: {writes: [az]}
        rpo: 30s
        replicas:
          - {at: node-4, role: replica}
          - {at: node-2, role: primary}
  run: whatif FILE kill node-2 --format json
  exit: 0
  groups: [{service: pg, name: pg, writes: 'yes', rto_s: 40}]

- name: yaml-survive-as-spread
  why: "'survive' is no mapping from levels to numbers, though 'spread' is: show how it is written."
  yaml: |
    faultline: 1
    levels: [region, az, rack, node]
    topology:
      eu:
        eu-a: {rack-a1: [node-1], rack-a2: [node-2]}
        eu-b: {rack-b1: [node-3], rack-b2: [node-4]}
        eu-c: {rack-c1: [node-5], rack-c2: [node-6]}
    services:
      orders:
        system: kafka
        min_insync: 2
        survive: {az: 1}
        spread: {az: 1}
        groups:
          orders-0: [node-1, node-3, node-5]
      pg:
        system: postgres-patroni
        survive: {writes: [az]}
        rpo: 30s
        replicas:
          - node-2
          - {at: node-4, role: standby}
  run: check FILE --quiet
  exit: 1
  text: ['survive: (\[|[''\"]?1? ?az)']

- name: yaml-spread-az
  why: "'survive: az' is read, so 'spread: az' must be, too: at most one replica in a zone."
  yaml: |
    faultline: 1
    levels: [region, az, rack, node]
    topology:
      eu:
        eu-a: {rack-a1: [node-1], rack-a2: [node-2]}
        eu-b: {rack-b1: [node-3], rack-b2: [node-4]}
        eu-c: {rack-c1: [node-5], rack-c2: [node-6]}
    services:
      orders:
        system: kafka
        min_insync: 2
        survive: [az]
        spread: az
        groups:
          orders-0: [node-1, node-3, node-5]
      pg:
        system: postgres-patroni
        survive: {writes: [az]}
        rpo: 30s
        replicas:
          - node-2
          - {at: node-4, role: standby}
  run: check FILE --quiet
  exit: 0
  not_text: ['(?i)FL022']

- name: merge-marker
  why: A merge conflict is left in the file; the message speaks of a missing ':'.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [k1], b: [k2], c: [k3]}
    services:
      orders:
          system: kafka
    <<<<<<< HEAD
          min.insync.replicas: 1
    =======
          min.insync.replicas: 2
    >>>>>>> safer
          replicas: [k1, k2, k3]
  run: check FILE
  exit: 1
  text: ['\b(merge|conflict)']
