- name: assumed-settings-output
  fixture: assumed-settings-output
  steps:
    # what answers rest on, the commands that show it, and a comparison with their output
    - run: explain input.yaml
      exit: 0
      stdout: |
        input.yaml

        Default replica roles, in order:
          cache (redis-sentinel): voter, then standby

        The file has no description. Add 'about' and 'scenarios' to explain what it shows.

        Systems:
          postgres-sync: lab-tested with PostgreSQL 15
          redis-sentinel: lab-tested with Redis 7.0.15

        Assumptions:
          shop (postgres-sync):
            - commits wait for a standby: synchronous_commit is on, remote_apply or remote_write
            - synchronous_standby_names lists the standbys: synchronous_standby_names is ANY 1 (..., FIRST 1 (... or 1 (...
            - commits are on disk, with fsync: fsync is on
          crm (postgres-sync):
            - synchronous_commit is local, as in the file
            - synchronous_standby_names lists the standbys: synchronous_standby_names is ANY 2 (..., FIRST 2 (... or 2 (...
            - commits are on disk, with fsync: fsync is on
          cache (redis-sentinel):
            - a majority of sentinels (add them with the system redis-sentinels, and needs: {sentinels: freeze})
            - snapshots are the only copy on disk: appendonly is no
            - snapshots are enabled: save is not empty
            - the primary accepts writes without replicas: min-replicas-to-write is 0
            - a silent primary is replaced after 30 s: down-after-milliseconds is 30000
        To check the settings, run these commands:
          faultline explain input.yaml --commands > ask.sh
          sh ask.sh > settings.txt
          faultline check input.yaml settings.txt
    - run: explain input.yaml --commands
      exit: 0
      stdout: |
        # Shows the settings that are assumed for input.yaml. Replace the words in capitals.
        # Save this as ask.sh, then run:
        #   sh ask.sh > settings.txt; faultline check input.yaml settings.txt
        exec 2>&1
        set -x

        : shop crm
        # commits wait for a standby: synchronous_commit is on, remote_apply or remote_write
        psql -xAc 'SHOW synchronous_commit' -c '\drds'
        # synchronous_standby_names lists the standbys: synchronous_standby_names is ANY 1 (..., FIRST 1 (... or 1 (...
        psql -xAc 'SHOW synchronous_standby_names'
        # commits are on disk, with fsync: fsync is on
        psql -xAc 'SHOW fsync'

        : cache
        # snapshots are the only copy on disk: appendonly is no
        redis-cli -h HOST CONFIG GET 'append*'
        # snapshots are enabled: save is not empty
        redis-cli -h HOST CONFIG GET save
        # the primary accepts writes without replicas: min-replicas-to-write is 0
        redis-cli -h HOST CONFIG GET min-replicas-to-write
        # a silent primary is replaced after 30 s: down-after-milliseconds is 30000
        redis-cli -h SENTINEL -p 26379 SENTINEL MASTER NAME
    - run: explain FL202 --commands
      exit: 2
      stderr: |
        faultline explain: --commands needs a file, not the code 'FL202'
        try 'faultline explain --help'
    - run: check input.yaml settings.txt --quiet
      exit: 0
      stdout: |
        input.yaml:5:3: warning[FL096] 'synchronous_commit' should be on, but is off in the export
          |
        5 |   shop: {system: postgres-sync, replicas: [db1, db2, db3]}
          |   ^~~~
          --> settings.txt:6:10
          |
        6 | Settings|synchronous_commit=off
          |          ------------------ set here
          = why: the newest commits are only on the primary, and lost with it
          = fix: correct it there, or set 'synchronous_commit' here, so that results are right

        input.yaml:6:3: warning[FL096] 'synchronous_standby_names' should be ANY 2 (..., but is ANY 1 (db2, db3) in the export
          |
        6 |   crm: {system: postgres-sync, synchronous_commit: local, copies: 3, replicas: [db1, db2, db3]}
          |   ^~~
          --> settings.txt:8:1
          |
        8 | synchronous_standby_names|ANY 1 (db2, db3)
          | ------------------------- set here
          = why: without names, no commit waits for a standby
          = fix: correct it there, or set 'synchronous_standby_names' here, so that results are right

        input.yaml:6:52: warning[FL096] 'synchronous_commit' should be local, but is on in the export
          |
        6 |   crm: {system: postgres-sync, synchronous_commit: local, copies: 3, replicas: [db1, db2, db3]}
          |                                                    ^~~~~
          --> settings.txt:3:1
          |
        3 | synchronous_commit|on
          | ------------------ set here
          = why: the newest commits are only on the primary, and lost with it
          = fix: correct it there, or set 'synchronous_commit' here, so that results are right

        input.yaml:7:3: warning[FL096] 'save' should be not empty, but is empty in the export
           |
         7 |   cache: {system: redis-sentinel, replicas: [db1, db2]}
           |   ^~~~~
           --> settings.txt:18:1
           |
        18 | save
           | ---- set here
           = why: without snapshots and append-only file, a primary that restarts is empty, and its replicas copy that
           = fix: correct it there, or set 'save' here, so that results are right
    - run: check settings.txt
      exit: 1
      stdout: |
        settings.txt: error[FL092] the file has only settings
          = fix: add the placement file or the cluster's other exports

          more:  faultline explain FL092

        failed: 1 error
    - run: import patroni.json wiki.txt
      exit: 0
      stdout: |
        # faultline import patroni.json wiki.txt
        faultline: 1
        title: Patroni, from patroni.json
        levels: [node]

        topology: [wiki-1, wiki-2, wiki-3, wiki-4]

        services:
          wiki:
            system: postgres-patroni-sync
            synchronous_commit: local
            synchronous_mode: true
            survive: {writes: [node], reads: [node]} # default requirement
            replicas:
              - wiki-2
              - {at: wiki-1, role: standby}
              - {at: wiki-3, role: voter}
              - {at: wiki-4, role: learner}

        scenarios:
          as-found:                           # down at the time of the export
            - kill wiki-1

        doubts:                               # what the exports leave unknown; remove what you have resolved
          patroni-ttl:
            text: members that failed less than Patroni's ttl (30 s) ago, which it still lists as running
            reading: none
            fix: name all members after 'connect patroni', so that each is asked
      stderr: |
        patroni.json: Patroni, patronictl list: 1 shard, 4 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: the consensus store that elects the leader is missing: import it and add 'needs: {etcd: read-only}' (patroni.json:1)
        note: wiki-1 was down when the export was made; scenario 'as-found' starts with it down (patroni.json:1)
        note: a member that fails disappears from this list after the 'ttl' (default: 30 s): check that all are in it (patroni.json:1)
    - run: can patroni.json wiki.txt kill wiki-2 --pause 1m
      exit: 1
      stdout: |
        no: wiki-2 can't be killed. wiki would lose writes.

          Service  Quorum         Then      Data
          wiki     1 up, needs 1  no spare  LOST 30 s

          already down:  wiki-1
          why:           it went on without the replicas that had its latest writes
          first:         hand over wiki: patronictl switchover
    # settings of a service that the exports or the file don't have
    - run: can patroni.json other-name.txt drain wiki-2
      exit: 1
      stdout: |
        no: can't tell whether wiki-2 can be drained.

          Service  Quorum              Then      In doubt
          wiki     1 in sync, needs 1  no spare  (2)

          already down:  wiki-1
          unknown:       (1)  some settings are for a service that the exports don't have
                         (2)  wiki needs a majority of the servers of its consensus store, which the exports don't show
          risk:          (1)  if a shard that isn't listed has no spare, it would stop
                         (2)  if they run on the same machines, they could lose their quorum
          find out:      (1)  write the name that the service has here, as the warning says
                              or, if you know better, add: --assume unused-settings
                         (2)  run: etcdctl member list -w json
                              or, if you know better, add:
                                --assume postgres-patroni-sync-etcd
      stderr: |
        other-name.txt:1:1: warning[FL099] no service has the name of these settings, so they are not used
          |
        1 | + : payments
          | ^
          = fix: write the name that the service has here: '+ : wiki'
    - run: check input.yaml other-name.txt --quiet --select FL099
      exit: 0
      stdout: |
        other-name.txt:1:1: warning[FL099] no service has the name of these settings, so they are not used
          |
        1 | + : payments
          | ^
          = fix: write the name that the service has here: '+ : shop'
    # topics of a service that names none
    - run: check machines.yaml topics.txt --quiet --select FL096
      exit: 0
      stdout: |
        machines.yaml:5:3: warning[FL096] 'unclean.leader.election.enable' should be false, but is true in the export
          |
        5 |   kafka: {system: kafka, min.insync.replicas: 2, replicas: [a1, b1, c1]}
          |   ^~~~~
          --> topics.txt:5:3
          |
        5 |   unclean.leader.election.enable=true sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:unclean.leader.election.ena...
          |   ------------------------------ set here
          = why: a replica that lacks acknowledged records becomes leader, and they are lost
          = fix: correct it there, or set 'unclean.leader.election.enable' here, so that results are right

        machines.yaml:5:47: warning[FL096] 'min.insync.replicas' should be 2, but is 1 in the export
          |
        5 |   kafka: {system: kafka, min.insync.replicas: 2, replicas: [a1, b1, c1]}
          |                                               ^
          --> topics.txt:4:3
          |
        4 |   min.insync.replicas=1 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:min.insync.replicas=1}
          |   ------------------- set here
          = why: with a lower value, one broker may have the only copy; with a higher one, writes stop earlier
          = fix: correct it there, or set 'min.insync.replicas' here, so that results are right
    - run: import --how redis
      exit: 0
      stdout: |
        redis-cli -h HOST CLUSTER NODES > nodes.txt
        faultline import nodes.txt -o cluster.yaml

        HOST is any node of the cluster. During an outage, use one that most masters can reach.
        For primaries that sentinels watch, with the second command for each NAME in masters.txt:
          redis-cli -h SENTINEL -p 26379 SENTINEL MASTERS > masters.txt
          redis-cli -h SENTINEL -p 26379 SENTINEL REPLICAS NAME > replicas.txt
          faultline import masters.txt replicas.txt -o cluster.yaml

        A failed Redis Cluster master keeps its slots until a replica replaces it. Until then, they serve nothing.

        Not imported: 'cluster-require-full-coverage', 'min-replicas-to-write', and the sentinels.

        Assumed settings, to save as another file for the import:
          (set -x; :
          redis-cli -h HOST CONFIG GET 'append*'
          redis-cli -h HOST CONFIG GET save
          redis-cli -h HOST CONFIG GET cluster-require-full-coverage
          redis-cli -h HOST CONFIG GET cluster-node-timeout
          redis-cli -h HOST CONFIG GET min-replicas-to-write
          redis-cli -h SENTINEL -p 26379 SENTINEL MASTER NAME
          redis-cli -h SENTINEL -p 26379 SENTINEL CKQUORUM NAME
          ) > settings.txt 2>&1
    # a system of the file with another default
    - run: explain own-default.yaml
      exit: 0
      stdout: |
        own-default.yaml

        The file has no description. Add 'about' and 'scenarios' to explain what it shows.

        Systems:
          kafka: lab-tested with Kafka 4.4.0

        Assumptions:
          orders (kafka):
            - a majority of controllers (add them with the system kraft, and needs: {controllers: freeze})
            - producers wait for all in-sync replicas, with acks=all: acks is -1 or all
            - no replica that lacks records becomes leader: unclean.leader.election.enable is false
            - min.insync.replicas is 2, as in the file
            - a silent broker is replaced after 9 s: broker.session.timeout.ms is 9000 or missing
            - the offsets of consumers have three copies: offsets.topic.replication.factor is 3, 4 or missing
        To check the settings, run these commands:
          faultline explain own-default.yaml --commands > ask.sh
          sh ask.sh > settings.txt
          faultline check own-default.yaml settings.txt
    - run: check own-default.yaml brokers.txt --quiet
      exit: 0
      stdout: ''
    # a value in nanoseconds, in JSON with a line for each key
    - run: check streams.yaml streams.txt --quiet --select FL096
      exit: 0
      stdout: |
        streams.yaml:4:3: warning[FL096] 'storage' should be file, but is memory in the export
          |
        4 |   streams: {system: nats-jetstream, replicas: [n1, n2, n3]}
          |   ^~~~~~~
          --> streams.txt:4:4
          |
        4 |   "storage": "memory",
          |    ------- set here
          = why: a stream in memory is empty after most of its servers have restarted at once
          = fix: correct it there, or set 'storage' here, so that results are right

        streams.yaml:4:3: warning[FL096] 'sync_interval' should be 120000000000, but is 600000000000 in the export
          |
        4 |   streams: {system: nats-jetstream, replicas: [n1, n2, n3]}
          |   ^~~~~~~
          --> streams.txt:3:4
          |
        3 |   "sync_interval": 600000000000,
          |    ------------- set here
          = why: if most servers lose power, they lose more or fewer messages; the value is in nanoseconds
          = fix: correct it there, or set 'sync_interval' here, so that results are right
    - run: check ../import-nats/quay-1.json ../import-nats/quay-2.json streams.txt --quiet --select FL096
      exit: 0
      stdout: |
        streams.txt:3:4: warning[FL096] 'sync_interval' is 600000000000, which can't be imported, so results are those for 120000000000
          |
        3 |   "sync_interval": 600000000000,
          |    ^~~~~~~~~~~~~
          = fix: set 'sync_interval' in a placement file

        ../import-nats/quay-1.json: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with another file

- name: check-fail-on
  files:
    broken.yaml: |
      faultline: 1
      topolgy: {}
  steps:
    - run: check -q --fail-on error ../shop/input.yaml
      exit: 1
      stdout: |
        ../shop/input.yaml:32:15: error[FL201] 'carts-0' stops if eu-1 fails
        ../shop/input.yaml:32:15: error[FL202] 'carts-0' loses its data if eu-1 fails
           |
        32 |     survive: [az]
           |               ^~
           = why: it has all its replicas there
           = fix: move carts-0 from n2 to n5
           = and: move carts-0 from n3 to n6
    - run: check -q --fail-on warning ../shop/input.yaml
      exit: 1
      stdout: |
        ../shop/input.yaml:32:15: error[FL201] 'carts-0' stops if eu-1 fails
        ../shop/input.yaml:32:15: error[FL202] 'carts-0' loses its data if eu-1 fails
           |
        32 |     survive: [az]
           |               ^~
           = why: it has all its replicas there
           = fix: move carts-0 from n2 to n5
           = and: move carts-0 from n3 to n6
    - run: check -q --fail-on note ../shop/input.yaml
      exit: 1
      stdout: |
        ../shop/input.yaml:32:15: error[FL201] 'carts-0' stops if eu-1 fails
        ../shop/input.yaml:32:15: error[FL202] 'carts-0' loses its data if eu-1 fails
           |
        32 |     survive: [az]
           |               ^~
           = why: it has all its replicas there
           = fix: move carts-0 from n2 to n5
           = and: move carts-0 from n3 to n6

        ../shop/input.yaml:29:3: note[FL407] 'carts-0' spans only two racks
           |
        29 |   carts:
           |   ^~~~~
           = why: losing one of them stops writes
           = fix: move carts-0 from n2 to n5
           = and: move carts-0 from n3 to n6
    - run: check -q --fail-on never ../shop/input.yaml
      exit: 0
      stdout: |
        ../shop/input.yaml:32:15: error[FL201] 'carts-0' stops if eu-1 fails
        ../shop/input.yaml:32:15: error[FL202] 'carts-0' loses its data if eu-1 fails
           |
        32 |     survive: [az]
           |               ^~
           = why: it has all its replicas there
           = fix: move carts-0 from n2 to n5
           = and: move carts-0 from n3 to n6
    - run: check -q --fail-on never broken.yaml
      exit: 0
      stdout: |
        broken.yaml:2:1: error[FL020] unknown key 'topolgy'
          |
        2 | topolgy: {}
          | ^~~~~~~
          = fix: did you mean 'topology'?
    - run: check -q --fail-on note ../one-group/input.yaml
      exit: 0
      stdout: ''

- name: check-ignores
  files:
    broken.yaml: |
      faultline: 1
      x: 1   # faultline:ignore FL020 -- an error of the file
    input.yaml: |
      faultline: 1
      levels: [region, az, node]
      topology:
        # faultline:ignore FL406 -- the second region comes in May: # faultline:ignore FL201 -- is a part of the reason
        r: {z1: [a, b], z2: [c, d]}
      services:
        one:
          survive: [az]      # faultline:ignore FL201, fl202 -- until z3 is built ::error::
          replicas: [a, b, c]
        two:
          # faultline:ignore FL201 -- a comment in between does not part them
          # (it says more)
          # faultline:ignore FL202 -- both are about the next line
          survive: [az]
          replicas: [a, b, c]
        no-reason:
          survive: [az]      # faultline:ignore FL201
          replicas: [a, b, c]
        # faultline:ignore FL4O1 -- not a code
        four:                # faultline:ignore FL401 -- beside a key
          replicas: [a, b, c, d]
        # faultline:ignore -- no code
        # faultline:ignore FL020 -- the file's own
        # faultline:ignore FL201 -- nothing there
        even: {replicas: [a, c]} # faultline:ignore FL401 -- a pair; # faultline:ignore FL402 -- not this
        "x # faultline:ignore FL401 -- in a scalar": {replicas: [b, d]}
        y: {replicas: [b, d], spread: {region: 2}}  # faultline:ignored FL401 -- another word
      rules:
        a-rule:
          sql: |  # faultline:ignore FL501 -- nothing on this line
            SELECT 1
            -- # faultline:ignore FL414 -- is text
            WHERE 0
  steps:
    # comments that silence findings, and those that don't
    - run: check input.yaml
      exit: 1
      stdout: |
        input.yaml:17:15: error[FL201] 'no-reason' stops if z1 fails
        input.yaml:17:15: error[FL202] 'no-reason' loses recent writes if z1 fails
           = why: it has 1 of 3 replicas left, and needs 2 to write
           = lacks: a third AZ for no-reason, to move 1 replica

        input.yaml:17:24: note[FL413] ignore comment has no effect: no reason given
           |
        17 |     survive: [az]      # faultline:ignore FL201
           |                        ^~~~~~~~~~~~~~~~~~~~~~~~
           = fix: add a reason: '-- reason'

        input.yaml:19:3: note[FL413] ignore comment has no effect: unknown rule code 'FL4O1'; did you mean 'FL401'?
           |
        19 |   # faultline:ignore FL4O1 -- not a code
           |   ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
           = fix: list full codes, separated by commas, between 'faultline:ignore' and '--'

        input.yaml:20:3: note[FL407] 'four' spans only two AZs

        input.yaml:22:3: note[FL413] ignore comment has no effect: no code given
           |
        22 |   # faultline:ignore -- no code
           |   ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~
           = fix: write the code of a finding: '# faultline:ignore FL401 -- reason'

        input.yaml:23:3: note[FL413] ignore comment has no effect: FL020 is a file error and can't be ignored
           |
        23 |   # faultline:ignore FL020 -- the file's own
           |   ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
           = fix: fix the file

        input.yaml:24:3: note[FL414] unused ignore comment: there is no FL201 on line 25
           |
        24 |   # faultline:ignore FL201 -- nothing there
           |   ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
           = fix: remove FL201 from the comment

        input.yaml:26:3: note[FL401] 'x # faultline:ignore FL401 -- in a scalar' has an even number of voters
        input.yaml:27:3: note[FL401] 'y' has an even number of voters
           |
        26 |   "x # faultline:ignore FL401 -- in a scalar": {replicas: [b, d]}
           |   ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
           = why: 2 voters tolerate no more failures than 1
                  it has no 'system', so it counts as a Raft group
           = fix: set 'system: stateless' for an app, or 'system: keepalived' for a shared address

        input.yaml:30:13: note[FL414] unused ignore comment: there is no FL501 on line 30
           |
        30 |     sql: |  # faultline:ignore FL501 -- nothing on this line
           |             ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
           = fix: remove FL501 from the comment

          If one fails                               node          az    region
          one                                        pauses 2 s  ✕ DOWN  DOWN
          two                                        pauses 2 s  ✕ DOWN  DOWN
          no-reason                                  pauses 2 s  ✕ DOWN  DOWN
          four                                       pauses 2 s    DOWN  DOWN
          even                                       DOWN          DOWN  DOWN
          x # faultline:ignore FL401 -- in a scalar  DOWN          DOWN  DOWN
          y                                          DOWN          DOWN  DOWN

          assumes:  for one, two, no-reason, four and 3 more, the system is raft, which needs a majority, since 'system' is not set
          more:     faultline explain FL401 FL413 FL414
                    --verbose shows each finding in its file

        failed: 3 of 4 requirements are missed (9 notes, 7 suppressed)
    - run: check --format json input.yaml
      exit: 1
      stdout: |
        {"faultline": 1, "files": [
          {"file": "input.yaml", "diagnostics": [
            {"code": "FL201", "severity": "error", "line": 17, "column": 15, "service": "no-reason", "group": "no-reason", "domains": ["/r/z1"], "message": "'no-reason' stops if z1 fails", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "get a third AZ for no-reason, to move 1 replica", "advice": [
              {"kind": "lacks", "lacks": {"service": "no-reason", "level": "az", "count": 1, "inside": "/r", "replicas": 0, "moves": 1}}]},
            {"code": "FL202", "severity": "error", "line": 17, "column": 15, "service": "no-reason", "group": "no-reason", "domains": ["/r/z1"], "message": "'no-reason' loses recent writes if z1 fails", "details": ["the 2 replicas there can acknowledge a write before the others have it"], "hint": "get a third AZ for no-reason, to move 1 replica", "advice": [
              {"kind": "lacks", "lacks": {"service": "no-reason", "level": "az", "count": 1, "inside": "/r", "replicas": 0, "moves": 1}}]},
            {"code": "FL413", "severity": "note", "line": 17, "column": 24, "message": "ignore comment has no effect: no reason given", "hint": "add a reason: '-- reason'"},
            {"code": "FL413", "severity": "note", "line": 19, "column": 3, "message": "ignore comment has no effect: unknown rule code 'FL4O1'; did you mean 'FL401'?", "hint": "list full codes, separated by commas, between 'faultline:ignore' and '--'"},
            {"code": "FL407", "severity": "note", "line": 20, "column": 3, "service": "four", "group": "four", "message": "'four' spans only two AZs", "details": ["losing one of them stops writes"], "hint": "get a third AZ for four", "advice": [
              {"kind": "lacks", "lacks": {"service": "four", "level": "az", "count": 1, "replicas": 0, "moves": 0}}]},
            {"code": "FL413", "severity": "note", "line": 22, "column": 3, "message": "ignore comment has no effect: no code given", "hint": "write the code of a finding: '# faultline:ignore FL401 -- reason'"},
            {"code": "FL413", "severity": "note", "line": 23, "column": 3, "message": "ignore comment has no effect: FL020 is a file error and can't be ignored", "hint": "fix the file"},
            {"code": "FL414", "severity": "note", "line": 24, "column": 3, "message": "unused ignore comment: there is no FL201 on line 25", "hint": "remove FL201 from the comment"},
            {"code": "FL401", "severity": "note", "line": 26, "column": 3, "service": "x # faultline:ignore FL401 -- in a scalar", "group": "x # faultline:ignore FL401 -- in a scalar", "message": "'x # faultline:ignore FL401 -- in a scalar' has an even number of voters", "details": ["2 voters tolerate no more failures than 1", "it has no 'system', so it counts as a Raft group"], "hint": "set 'system: stateless' for an app, or 'system: keepalived' for a shared address"},
            {"code": "FL401", "severity": "note", "line": 27, "column": 3, "service": "y", "group": "y", "message": "'y' has an even number of voters", "details": ["2 voters tolerate no more failures than 1", "it has no 'system', so it counts as a Raft group"], "hint": "set 'system: stateless' for an app, or 'system: keepalived' for a shared address"},
            {"code": "FL414", "severity": "note", "line": 30, "column": 13, "message": "unused ignore comment: there is no FL501 on line 30", "hint": "remove FL501 from the comment"}], "suppressed": [
            {"code": "FL406", "severity": "note", "line": 5, "column": 3, "message": "r is the only region", "details": ["nothing in it can survive its failure"], "hint": "add another region to the topology", "alternative": "require only narrower levels", "reason": "the second region comes in May: # faultline:ignore FL201 -- is a part of the reason"},
            {"code": "FL201", "severity": "error", "line": 8, "column": 15, "service": "one", "group": "one", "domains": ["/r/z1"], "message": "'one' stops if z1 fails", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "reason": "until z3 is built ::error::"},
            {"code": "FL202", "severity": "error", "line": 8, "column": 15, "service": "one", "group": "one", "domains": ["/r/z1"], "message": "'one' loses recent writes if z1 fails", "details": ["the 2 replicas there can acknowledge a write before the others have it"], "reason": "until z3 is built ::error::"},
            {"code": "FL201", "severity": "error", "line": 14, "column": 15, "service": "two", "group": "two", "domains": ["/r/z1"], "message": "'two' stops if z1 fails", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "reason": "a comment in between does not part them"},
            {"code": "FL202", "severity": "error", "line": 14, "column": 15, "service": "two", "group": "two", "domains": ["/r/z1"], "message": "'two' loses recent writes if z1 fails", "details": ["the 2 replicas there can acknowledge a write before the others have it"], "reason": "both are about the next line"},
            {"code": "FL401", "severity": "note", "line": 20, "column": 3, "service": "four", "group": "four", "message": "'four' has an even number of voters", "details": ["4 voters tolerate no more failures than 3", "it has no 'system', so it counts as a Raft group"], "hint": "set 'system: stateless' for an app, or 'system: keepalived' for a shared address", "reason": "beside a key"},
            {"code": "FL401", "severity": "note", "line": 25, "column": 3, "service": "even", "group": "even", "message": "'even' has an even number of voters", "details": ["2 voters tolerate no more failures than 1", "it has no 'system', so it counts as a Raft group"], "hint": "set 'system: stateless' for an app, or 'system: keepalived' for a shared address", "reason": "a pair; # faultline:ignore FL402 -- not this"}], "services": [
            {"name": "one", "groups": 1, "tolerance": {"writes": {"region": 0, "az": 0, "node": 1}, "reads": {"region": 0, "az": 0, "node": 1}, "data": {"region": 0, "az": 0, "node": 1}}},
            {"name": "two", "groups": 1, "tolerance": {"writes": {"region": 0, "az": 0, "node": 1}, "reads": {"region": 0, "az": 0, "node": 1}, "data": {"region": 0, "az": 0, "node": 1}}},
            {"name": "no-reason", "groups": 1, "tolerance": {"writes": {"region": 0, "az": 0, "node": 1}, "reads": {"region": 0, "az": 0, "node": 1}, "data": {"region": 0, "az": 0, "node": 1}}},
            {"name": "four", "groups": 1, "tolerance": {"writes": {"region": 0, "az": 0, "node": 1}, "reads": {"region": 0, "az": 0, "node": 1}, "data": {"region": 0, "az": 1, "node": 2}}},
            {"name": "even", "groups": 1, "tolerance": {"writes": {"region": 0, "az": 0, "node": 0}, "reads": {"region": 0, "az": 0, "node": 0}, "data": {"region": 0, "az": 1, "node": 1}}},
            {"name": "x # faultline:ignore FL401 -- in a scalar", "groups": 1, "tolerance": {"writes": {"region": 0, "az": 0, "node": 0}, "reads": {"region": 0, "az": 0, "node": 0}, "data": {"region": 0, "az": 1, "node": 1}}},
            {"name": "y", "groups": 1, "tolerance": {"writes": {"region": 0, "az": 0, "node": 0}, "reads": {"region": 0, "az": 0, "node": 0}, "data": {"region": 0, "az": 1, "node": 1}}}]}], "summary": {"errors": 2, "warnings": 0, "notes": 9, "suppressed": 7}}
    - run: check --format sarif input.yaml
      exit: 1
      stdout: |
        {"$schema": "https://json.schemastore.org/sarif-2.1.0.json", "version": "2.1.0", "runs": [
          {"columnKind": "unicodeCodePoints", "results": [
            {"ruleId": "FL201", "ruleIndex": 0, "level": "error", "message": {"text": "'no-reason' stops if z1 fails\nit has 1 of 3 replicas left, and needs 2 to write\nlacks: a third AZ for no-reason, to move 1 replica"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 17, "startColumn": 15, "endLine": 17, "endColumn": 17}}}], "partialFingerprints": {"faultlineFinding/v1": "b30a76a349997ffad6bc3b275abc55114182014612356bfcca6c88bf4601704e"}, "properties": {"service": "no-reason", "group": "no-reason", "domains": ["/r/z1"]}},
            {"ruleId": "FL202", "ruleIndex": 1, "level": "error", "message": {"text": "'no-reason' loses recent writes if z1 fails\nthe 2 replicas there can acknowledge a write before the others have it\nlacks: a third AZ for no-reason, to move 1 replica"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 17, "startColumn": 15, "endLine": 17, "endColumn": 17}}}], "partialFingerprints": {"faultlineFinding/v1": "061dfad1a5993dfead21a280370b13e7c4ee09c3c522c7d6bc4230337c3446f3"}, "properties": {"service": "no-reason", "group": "no-reason", "domains": ["/r/z1"]}},
            {"ruleId": "FL413", "ruleIndex": 2, "level": "note", "message": {"text": "ignore comment has no effect: no reason given\nfix: add a reason: '-- reason'"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 17, "startColumn": 24, "endLine": 17, "endColumn": 48}}}], "partialFingerprints": {"faultlineFinding/v1": "ee336c3cdfbe2fad4aacb5735a46225e6913f859e7dc56bc21ee554c0fbdbf17"}},
            {"ruleId": "FL413", "ruleIndex": 2, "level": "note", "message": {"text": "ignore comment has no effect: unknown rule code 'FL4O1'; did you mean 'FL401'?\nfix: list full codes, separated by commas, between 'faultline:ignore' and '--'"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 19, "startColumn": 3, "endLine": 19, "endColumn": 41}}}], "partialFingerprints": {"faultlineFinding/v1": "fb76ef58fba7f520a23cf8ad40a863fe7048df90786672c498ab9a24b230007d"}},
            {"ruleId": "FL407", "ruleIndex": 3, "level": "note", "message": {"text": "'four' spans only two AZs\nlosing one of them stops writes\nlacks: a third AZ for four"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 20, "startColumn": 3, "endLine": 20, "endColumn": 7}}}], "partialFingerprints": {"faultlineFinding/v1": "e7940778c15f58cea3580c5a81a0f510b32fc3bba24109ba1665da80be28e7ed"}, "properties": {"service": "four", "group": "four"}},
            {"ruleId": "FL413", "ruleIndex": 2, "level": "note", "message": {"text": "ignore comment has no effect: no code given\nfix: write the code of a finding: '# faultline:ignore FL401 -- reason'"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 22, "startColumn": 3, "endLine": 22, "endColumn": 32}}}], "partialFingerprints": {"faultlineFinding/v1": "442346f9c4990c8e37728cd82c0b88aa538ace886a47ee2615e8c6271a1fae99"}},
            {"ruleId": "FL413", "ruleIndex": 2, "level": "note", "message": {"text": "ignore comment has no effect: FL020 is a file error and can't be ignored\nfix: fix the file"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 23, "startColumn": 3, "endLine": 23, "endColumn": 45}}}], "partialFingerprints": {"faultlineFinding/v1": "f3282b9a1714146a4b24fb2627ee23b31df4a89e2199cbaaeef4424eed370c65"}},
            {"ruleId": "FL414", "ruleIndex": 4, "level": "note", "message": {"text": "unused ignore comment: there is no FL201 on line 25\nfix: remove FL201 from the comment"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 24, "startColumn": 3, "endLine": 24, "endColumn": 44}}}], "partialFingerprints": {"faultlineFinding/v1": "dd76b67a59b5edb793a34a4cd8bf7f91f0e95c1cea90f45bd27c51313d371994"}},
            {"ruleId": "FL401", "ruleIndex": 5, "level": "note", "message": {"text": "'x # faultline:ignore FL401 -- in a scalar' has an even number of voters\n2 voters tolerate no more failures than 1\nit has no 'system', so it counts as a Raft group\nfix: set 'system: stateless' for an app, or 'system: keepalived' for a shared address"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 26, "startColumn": 3, "endLine": 26, "endColumn": 46}}}], "partialFingerprints": {"faultlineFinding/v1": "f507c8367f99f6543327274c9c57154c8211a571ec1c2d111c0156537f257e25"}, "properties": {"service": "x # faultline:ignore FL401 -- in a scalar", "group": "x # faultline:ignore FL401 -- in a scalar"}},
            {"ruleId": "FL401", "ruleIndex": 5, "level": "note", "message": {"text": "'y' has an even number of voters\n2 voters tolerate no more failures than 1\nit has no 'system', so it counts as a Raft group\nfix: set 'system: stateless' for an app, or 'system: keepalived' for a shared address"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 27, "startColumn": 3, "endLine": 27, "endColumn": 4}}}], "partialFingerprints": {"faultlineFinding/v1": "1b6a76883964adb46d85b7ba74c7599b36df5362f24c6db0c401e814128722b8"}, "properties": {"service": "y", "group": "y"}},
            {"ruleId": "FL414", "ruleIndex": 4, "level": "note", "message": {"text": "unused ignore comment: there is no FL501 on line 30\nfix: remove FL501 from the comment"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 30, "startColumn": 13, "endLine": 30, "endColumn": 61}}}], "partialFingerprints": {"faultlineFinding/v1": "7c5af0191680c45e55849329028ef18445c9fbb0b7a259a17dba3bdd26fa0625"}}], "tool": {"driver": {"name": "faultline", "version": "0.3.0", "semanticVersion": "0.3.0", "rules": [
              {"id": "FL201", "name": "ServiceDoesNotSurviveRequiredFailure", "shortDescription": {"text": "a service does not survive a required failure"}, "fullDescription": {"text": "The service must survive the failure listed in 'survive', but at least one such failure makes a shard unavailable for writes or reads. The finding names the domains and the reason."}, "help": {"text": "The service must survive the failure listed in 'survive', but at least one such failure makes a shard unavailable for writes or reads. The finding names the domains and the reason.\n\nFor example:\n\nsurvive: [az]\nshards:\n  orders-0: [a/n1, a/n2, b/n1]   # az a holds two of three votes\n\nWhat to do: Move replicas out of the named domain, or add voting replicas or a witness elsewhere. If a standby needs manual promotion, enable automatic failover or require only what stays available.", "markdown": "The service must survive the failure listed in 'survive', but at least one such failure makes a shard unavailable for writes or reads. The finding names the domains and the reason.\n\nFor example:\n\n```yaml\nsurvive: [az]\nshards:\n  orders-0: [a/n1, a/n2, b/n1]   # az a holds two of three votes\n```\n\nWhat to do: Move replicas out of the named domain, or add voting replicas or a witness elsewhere. If a standby needs manual promotion, enable automatic failover or require only what stays available."}, "helpUri": "https://example.org/docs/reference/codes.md#fl201", "defaultConfiguration": {"level": "error"}, "properties": {"tags": ["survivability"]}},
              {"id": "FL202", "name": "AcknowledgedWritesCanBeLostInRequiredFailure", "shortDescription": {"text": "acknowledged writes can be lost in a required failure"}, "fullDescription": {"text": "The service must keep its data in the failure listed in 'survive', but the failed domains can hold the only copies of acknowledged writes. The failure is assumed to be permanent."}, "help": {"text": "The service must keep its data in the failure listed in 'survive', but the failed domains can hold the only copies of acknowledged writes. The failure is assumed to be permanent.\n\nFor example:\n\nwrite: 1\nsurvive: {data: [node]}   # a write acknowledged by one node is lost with it\n\nWhat to do: Require more replicas to acknowledge writes ('ack', 'write', 'min_insync') or spread them over more domains. Standbys and learners replicate asynchronously, so they can lack the last writes.", "markdown": "The service must keep its data in the failure listed in 'survive', but the failed domains can hold the only copies of acknowledged writes. The failure is assumed to be permanent.\n\nFor example:\n\n```yaml\nwrite: 1\nsurvive: {data: [node]}   # a write acknowledged by one node is lost with it\n```\n\nWhat to do: Require more replicas to acknowledge writes ('ack', 'write', 'min_insync') or spread them over more domains. Standbys and learners replicate asynchronously, so they can lack the last writes."}, "helpUri": "https://example.org/docs/reference/codes.md#fl202", "defaultConfiguration": {"level": "error"}, "properties": {"tags": ["survivability"]}},
              {"id": "FL413", "name": "IgnoreCommentThatHasNoEffect", "shortDescription": {"text": "an ignore comment that has no effect"}, "fullDescription": {"text": "An ignore comment is invalid: it has no reason, no code, an unknown code, or the code of a file error (FL0xx), which can't be ignored. A comment after a value applies to its line, a comment on its own line to the next line, and 'faultline:ignore-file' to the whole file."}, "help": {"text": "An ignore comment is invalid: it has no reason, no code, an unknown code, or the code of a file error (FL0xx), which can't be ignored. A comment after a value applies to its line, a comment on its own line to the next line, and 'faultline:ignore-file' to the whole file.\n\nFor example:\n\nsurvive: [az]   # faultline:ignore FL201      (no reason)\n\nWhat to do: Use the form '# faultline:ignore FL201 -- third zone planned for May'. Separate several codes with commas.", "markdown": "An ignore comment is invalid: it has no reason, no code, an unknown code, or the code of a file error (FL0xx), which can't be ignored. A comment after a value applies to its line, a comment on its own line to the next line, and 'faultline:ignore-file' to the whole file.\n\nFor example:\n\n```yaml\nsurvive: [az]   # faultline:ignore FL201      (no reason)\n```\n\nWhat to do: Use the form '# faultline:ignore FL201 -- third zone planned for May'. Separate several codes with commas."}, "helpUri": "https://example.org/docs/reference/codes.md#fl413", "defaultConfiguration": {"level": "note"}, "properties": {"tags": ["advice"]}},
              {"id": "FL407", "name": "ShardThatSpansOnlyTwoDomains", "shortDescription": {"text": "a shard that spans only two domains"}, "fullDescription": {"text": "A shard's voters are in only two domains, and losing one of them stops writes. With two sites, a majority always depends on one of them; a third site is needed as a tiebreaker."}, "help": {"text": "A shard's voters are in only two domains, and losing one of them stops writes. With two sites, a majority always depends on one of them; a third site is needed as a tiebreaker.\n\nFor example:\n\ng: [a/n1, a/n2, b/n1]\n\nWhat to do: Place a voting replica or a witness in a third domain.", "markdown": "A shard's voters are in only two domains, and losing one of them stops writes. With two sites, a majority always depends on one of them; a third site is needed as a tiebreaker.\n\nFor example:\n\n```yaml\ng: [a/n1, a/n2, b/n1]\n```\n\nWhat to do: Place a voting replica or a witness in a third domain."}, "helpUri": "https://example.org/docs/reference/codes.md#fl407", "defaultConfiguration": {"level": "note"}, "properties": {"tags": ["advice"]}},
              {"id": "FL414", "name": "UnusedIgnoreComment", "shortDescription": {"text": "an unused ignore comment"}, "fullDescription": {"text": "An ignore comment matches no finding on its line. The finding was fixed or has moved."}, "help": {"text": "An ignore comment matches no finding on its line. The finding was fixed or has moved.\n\nFor example:\n\n# faultline:ignore FL401 -- the fourth is for maintenance\norders-0: [n1, n2, n3]\n\nWhat to do: Remove the code, or move the comment to the line of the finding or the line above it.", "markdown": "An ignore comment matches no finding on its line. The finding was fixed or has moved.\n\nFor example:\n\n```yaml\n# faultline:ignore FL401 -- the fourth is for maintenance\norders-0: [n1, n2, n3]\n```\n\nWhat to do: Remove the code, or move the comment to the line of the finding or the line above it."}, "helpUri": "https://example.org/docs/reference/codes.md#fl414", "defaultConfiguration": {"level": "note"}, "properties": {"tags": ["advice"]}},
              {"id": "FL401", "name": "EvenNumberOfVoters", "shortDescription": {"text": "an even number of voters"}, "fullDescription": {"text": "An even number of voters tolerates no more failures than the next lower odd number. If the extra voter holds data, it still adds a copy."}, "help": {"text": "An even number of voters tolerates no more failures than the next lower odd number. If the extra voter holds data, it still adds a copy.\n\nFor example:\n\norders-0: [n1, n2, n3, n4]   # survives one failure, as three do\n\nWhat to do: Add a voter to tolerate one more failure, or keep it as it is if you want the extra copy.", "markdown": "An even number of voters tolerates no more failures than the next lower odd number. If the extra voter holds data, it still adds a copy.\n\nFor example:\n\n```yaml\norders-0: [n1, n2, n3, n4]   # survives one failure, as three do\n```\n\nWhat to do: Add a voter to tolerate one more failure, or keep it as it is if you want the extra copy."}, "helpUri": "https://example.org/docs/reference/codes.md#fl401", "defaultConfiguration": {"level": "note"}, "properties": {"tags": ["advice"]}}]}}, "invocations": [
            {"executionSuccessful": true, "toolExecutionNotifications": []}]}]}
    - run: check --format sarif --suppressed input.yaml
      exit: 1
      stdout: |
        {"$schema": "https://json.schemastore.org/sarif-2.1.0.json", "version": "2.1.0", "runs": [
          {"columnKind": "unicodeCodePoints", "results": [
            {"ruleId": "FL201", "ruleIndex": 0, "level": "error", "message": {"text": "'no-reason' stops if z1 fails\nit has 1 of 3 replicas left, and needs 2 to write\nlacks: a third AZ for no-reason, to move 1 replica"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 17, "startColumn": 15, "endLine": 17, "endColumn": 17}}}], "partialFingerprints": {"faultlineFinding/v1": "b30a76a349997ffad6bc3b275abc55114182014612356bfcca6c88bf4601704e"}, "properties": {"service": "no-reason", "group": "no-reason", "domains": ["/r/z1"]}},
            {"ruleId": "FL202", "ruleIndex": 1, "level": "error", "message": {"text": "'no-reason' loses recent writes if z1 fails\nthe 2 replicas there can acknowledge a write before the others have it\nlacks: a third AZ for no-reason, to move 1 replica"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 17, "startColumn": 15, "endLine": 17, "endColumn": 17}}}], "partialFingerprints": {"faultlineFinding/v1": "061dfad1a5993dfead21a280370b13e7c4ee09c3c522c7d6bc4230337c3446f3"}, "properties": {"service": "no-reason", "group": "no-reason", "domains": ["/r/z1"]}},
            {"ruleId": "FL413", "ruleIndex": 2, "level": "note", "message": {"text": "ignore comment has no effect: no reason given\nfix: add a reason: '-- reason'"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 17, "startColumn": 24, "endLine": 17, "endColumn": 48}}}], "partialFingerprints": {"faultlineFinding/v1": "ee336c3cdfbe2fad4aacb5735a46225e6913f859e7dc56bc21ee554c0fbdbf17"}},
            {"ruleId": "FL413", "ruleIndex": 2, "level": "note", "message": {"text": "ignore comment has no effect: unknown rule code 'FL4O1'; did you mean 'FL401'?\nfix: list full codes, separated by commas, between 'faultline:ignore' and '--'"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 19, "startColumn": 3, "endLine": 19, "endColumn": 41}}}], "partialFingerprints": {"faultlineFinding/v1": "fb76ef58fba7f520a23cf8ad40a863fe7048df90786672c498ab9a24b230007d"}},
            {"ruleId": "FL407", "ruleIndex": 3, "level": "note", "message": {"text": "'four' spans only two AZs\nlosing one of them stops writes\nlacks: a third AZ for four"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 20, "startColumn": 3, "endLine": 20, "endColumn": 7}}}], "partialFingerprints": {"faultlineFinding/v1": "e7940778c15f58cea3580c5a81a0f510b32fc3bba24109ba1665da80be28e7ed"}, "properties": {"service": "four", "group": "four"}},
            {"ruleId": "FL413", "ruleIndex": 2, "level": "note", "message": {"text": "ignore comment has no effect: no code given\nfix: write the code of a finding: '# faultline:ignore FL401 -- reason'"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 22, "startColumn": 3, "endLine": 22, "endColumn": 32}}}], "partialFingerprints": {"faultlineFinding/v1": "442346f9c4990c8e37728cd82c0b88aa538ace886a47ee2615e8c6271a1fae99"}},
            {"ruleId": "FL413", "ruleIndex": 2, "level": "note", "message": {"text": "ignore comment has no effect: FL020 is a file error and can't be ignored\nfix: fix the file"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 23, "startColumn": 3, "endLine": 23, "endColumn": 45}}}], "partialFingerprints": {"faultlineFinding/v1": "f3282b9a1714146a4b24fb2627ee23b31df4a89e2199cbaaeef4424eed370c65"}},
            {"ruleId": "FL414", "ruleIndex": 4, "level": "note", "message": {"text": "unused ignore comment: there is no FL201 on line 25\nfix: remove FL201 from the comment"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 24, "startColumn": 3, "endLine": 24, "endColumn": 44}}}], "partialFingerprints": {"faultlineFinding/v1": "dd76b67a59b5edb793a34a4cd8bf7f91f0e95c1cea90f45bd27c51313d371994"}},
            {"ruleId": "FL401", "ruleIndex": 5, "level": "note", "message": {"text": "'x # faultline:ignore FL401 -- in a scalar' has an even number of voters\n2 voters tolerate no more failures than 1\nit has no 'system', so it counts as a Raft group\nfix: set 'system: stateless' for an app, or 'system: keepalived' for a shared address"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 26, "startColumn": 3, "endLine": 26, "endColumn": 46}}}], "partialFingerprints": {"faultlineFinding/v1": "f507c8367f99f6543327274c9c57154c8211a571ec1c2d111c0156537f257e25"}, "properties": {"service": "x # faultline:ignore FL401 -- in a scalar", "group": "x # faultline:ignore FL401 -- in a scalar"}},
            {"ruleId": "FL401", "ruleIndex": 5, "level": "note", "message": {"text": "'y' has an even number of voters\n2 voters tolerate no more failures than 1\nit has no 'system', so it counts as a Raft group\nfix: set 'system: stateless' for an app, or 'system: keepalived' for a shared address"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 27, "startColumn": 3, "endLine": 27, "endColumn": 4}}}], "partialFingerprints": {"faultlineFinding/v1": "1b6a76883964adb46d85b7ba74c7599b36df5362f24c6db0c401e814128722b8"}, "properties": {"service": "y", "group": "y"}},
            {"ruleId": "FL414", "ruleIndex": 4, "level": "note", "message": {"text": "unused ignore comment: there is no FL501 on line 30\nfix: remove FL501 from the comment"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 30, "startColumn": 13, "endLine": 30, "endColumn": 61}}}], "partialFingerprints": {"faultlineFinding/v1": "7c5af0191680c45e55849329028ef18445c9fbb0b7a259a17dba3bdd26fa0625"}},
            {"ruleId": "FL406", "ruleIndex": 6, "level": "note", "message": {"text": "r is the only region\nnothing in it can survive its failure\nfix: add another region to the topology\nor: require only narrower levels"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 5, "startColumn": 3, "endLine": 5, "endColumn": 4}}}], "partialFingerprints": {"faultlineFinding/v1": "f596b2b011fc40badf5d46e4f2f9ffd774171ba5669c127bf75c0c7f454290c2"}, "suppressions": [
              {"kind": "inSource", "justification": "the second region comes in May: # faultline:ignore FL201 -- is a part of the reason"}]},
            {"ruleId": "FL201", "ruleIndex": 0, "level": "error", "message": {"text": "'one' stops if z1 fails\nit has 1 of 3 replicas left, and needs 2 to write"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 8, "startColumn": 15, "endLine": 8, "endColumn": 17}}}], "partialFingerprints": {"faultlineFinding/v1": "e4a9fc82f564f70408fff1bdb81924025c5c14997ee99f94b996fb7a09f54d48"}, "suppressions": [
              {"kind": "inSource", "justification": "until z3 is built ::error::"}], "properties": {"service": "one", "group": "one", "domains": ["/r/z1"]}},
            {"ruleId": "FL202", "ruleIndex": 1, "level": "error", "message": {"text": "'one' loses recent writes if z1 fails\nthe 2 replicas there can acknowledge a write before the others have it"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 8, "startColumn": 15, "endLine": 8, "endColumn": 17}}}], "partialFingerprints": {"faultlineFinding/v1": "f5bb232d25b8a88275d791d4a6a5e356aa3a5d5547b16b2a43a3d2ec4d13b5fa"}, "suppressions": [
              {"kind": "inSource", "justification": "until z3 is built ::error::"}], "properties": {"service": "one", "group": "one", "domains": ["/r/z1"]}},
            {"ruleId": "FL201", "ruleIndex": 0, "level": "error", "message": {"text": "'two' stops if z1 fails\nit has 1 of 3 replicas left, and needs 2 to write"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 14, "startColumn": 15, "endLine": 14, "endColumn": 17}}}], "partialFingerprints": {"faultlineFinding/v1": "e2400e9517bef403c5f10cd8831557ab2b66f7e36cc3ffc996f1a2869398960d"}, "suppressions": [
              {"kind": "inSource", "justification": "a comment in between does not part them"}], "properties": {"service": "two", "group": "two", "domains": ["/r/z1"]}},
            {"ruleId": "FL202", "ruleIndex": 1, "level": "error", "message": {"text": "'two' loses recent writes if z1 fails\nthe 2 replicas there can acknowledge a write before the others have it"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 14, "startColumn": 15, "endLine": 14, "endColumn": 17}}}], "partialFingerprints": {"faultlineFinding/v1": "22d6a96cf59a0dbb8cb318ff37ac21f6483b0770d35634f3d69967ec8ae10d4b"}, "suppressions": [
              {"kind": "inSource", "justification": "both are about the next line"}], "properties": {"service": "two", "group": "two", "domains": ["/r/z1"]}},
            {"ruleId": "FL401", "ruleIndex": 5, "level": "note", "message": {"text": "'four' has an even number of voters\n4 voters tolerate no more failures than 3\nit has no 'system', so it counts as a Raft group\nfix: set 'system: stateless' for an app, or 'system: keepalived' for a shared address"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 20, "startColumn": 3, "endLine": 20, "endColumn": 7}}}], "partialFingerprints": {"faultlineFinding/v1": "fbf2594d2ede57a759e4e5f7d9ee17134f30be70bd4c65c6a5222f044a8c961f"}, "suppressions": [
              {"kind": "inSource", "justification": "beside a key"}], "properties": {"service": "four", "group": "four"}},
            {"ruleId": "FL401", "ruleIndex": 5, "level": "note", "message": {"text": "'even' has an even number of voters\n2 voters tolerate no more failures than 1\nit has no 'system', so it counts as a Raft group\nfix: set 'system: stateless' for an app, or 'system: keepalived' for a shared address"}, "locations": [
              {"physicalLocation": {"artifactLocation": {"uri": "check-ignores/input.yaml"}, "region": {"startLine": 25, "startColumn": 3, "endLine": 25, "endColumn": 7}}}], "partialFingerprints": {"faultlineFinding/v1": "7534b7a931fe712ed52ea1f4d40afec4273bee09f5a74d752751730b2bb9ceab"}, "suppressions": [
              {"kind": "inSource", "justification": "a pair; # faultline:ignore FL402 -- not this"}], "properties": {"service": "even", "group": "even"}}], "tool": {"driver": {"name": "faultline", "version": "0.3.0", "semanticVersion": "0.3.0", "rules": [
              {"id": "FL201", "name": "ServiceDoesNotSurviveRequiredFailure", "shortDescription": {"text": "a service does not survive a required failure"}, "fullDescription": {"text": "The service must survive the failure listed in 'survive', but at least one such failure makes a shard unavailable for writes or reads. The finding names the domains and the reason."}, "help": {"text": "The service must survive the failure listed in 'survive', but at least one such failure makes a shard unavailable for writes or reads. The finding names the domains and the reason.\n\nFor example:\n\nsurvive: [az]\nshards:\n  orders-0: [a/n1, a/n2, b/n1]   # az a holds two of three votes\n\nWhat to do: Move replicas out of the named domain, or add voting replicas or a witness elsewhere. If a standby needs manual promotion, enable automatic failover or require only what stays available.", "markdown": "The service must survive the failure listed in 'survive', but at least one such failure makes a shard unavailable for writes or reads. The finding names the domains and the reason.\n\nFor example:\n\n```yaml\nsurvive: [az]\nshards:\n  orders-0: [a/n1, a/n2, b/n1]   # az a holds two of three votes\n```\n\nWhat to do: Move replicas out of the named domain, or add voting replicas or a witness elsewhere. If a standby needs manual promotion, enable automatic failover or require only what stays available."}, "helpUri": "https://example.org/docs/reference/codes.md#fl201", "defaultConfiguration": {"level": "error"}, "properties": {"tags": ["survivability"]}},
              {"id": "FL202", "name": "AcknowledgedWritesCanBeLostInRequiredFailure", "shortDescription": {"text": "acknowledged writes can be lost in a required failure"}, "fullDescription": {"text": "The service must keep its data in the failure listed in 'survive', but the failed domains can hold the only copies of acknowledged writes. The failure is assumed to be permanent."}, "help": {"text": "The service must keep its data in the failure listed in 'survive', but the failed domains can hold the only copies of acknowledged writes. The failure is assumed to be permanent.\n\nFor example:\n\nwrite: 1\nsurvive: {data: [node]}   # a write acknowledged by one node is lost with it\n\nWhat to do: Require more replicas to acknowledge writes ('ack', 'write', 'min_insync') or spread them over more domains. Standbys and learners replicate asynchronously, so they can lack the last writes.", "markdown": "The service must keep its data in the failure listed in 'survive', but the failed domains can hold the only copies of acknowledged writes. The failure is assumed to be permanent.\n\nFor example:\n\n```yaml\nwrite: 1\nsurvive: {data: [node]}   # a write acknowledged by one node is lost with it\n```\n\nWhat to do: Require more replicas to acknowledge writes ('ack', 'write', 'min_insync') or spread them over more domains. Standbys and learners replicate asynchronously, so they can lack the last writes."}, "helpUri": "https://example.org/docs/reference/codes.md#fl202", "defaultConfiguration": {"level": "error"}, "properties": {"tags": ["survivability"]}},
              {"id": "FL413", "name": "IgnoreCommentThatHasNoEffect", "shortDescription": {"text": "an ignore comment that has no effect"}, "fullDescription": {"text": "An ignore comment is invalid: it has no reason, no code, an unknown code, or the code of a file error (FL0xx), which can't be ignored. A comment after a value applies to its line, a comment on its own line to the next line, and 'faultline:ignore-file' to the whole file."}, "help": {"text": "An ignore comment is invalid: it has no reason, no code, an unknown code, or the code of a file error (FL0xx), which can't be ignored. A comment after a value applies to its line, a comment on its own line to the next line, and 'faultline:ignore-file' to the whole file.\n\nFor example:\n\nsurvive: [az]   # faultline:ignore FL201      (no reason)\n\nWhat to do: Use the form '# faultline:ignore FL201 -- third zone planned for May'. Separate several codes with commas.", "markdown": "An ignore comment is invalid: it has no reason, no code, an unknown code, or the code of a file error (FL0xx), which can't be ignored. A comment after a value applies to its line, a comment on its own line to the next line, and 'faultline:ignore-file' to the whole file.\n\nFor example:\n\n```yaml\nsurvive: [az]   # faultline:ignore FL201      (no reason)\n```\n\nWhat to do: Use the form '# faultline:ignore FL201 -- third zone planned for May'. Separate several codes with commas."}, "helpUri": "https://example.org/docs/reference/codes.md#fl413", "defaultConfiguration": {"level": "note"}, "properties": {"tags": ["advice"]}},
              {"id": "FL407", "name": "ShardThatSpansOnlyTwoDomains", "shortDescription": {"text": "a shard that spans only two domains"}, "fullDescription": {"text": "A shard's voters are in only two domains, and losing one of them stops writes. With two sites, a majority always depends on one of them; a third site is needed as a tiebreaker."}, "help": {"text": "A shard's voters are in only two domains, and losing one of them stops writes. With two sites, a majority always depends on one of them; a third site is needed as a tiebreaker.\n\nFor example:\n\ng: [a/n1, a/n2, b/n1]\n\nWhat to do: Place a voting replica or a witness in a third domain.", "markdown": "A shard's voters are in only two domains, and losing one of them stops writes. With two sites, a majority always depends on one of them; a third site is needed as a tiebreaker.\n\nFor example:\n\n```yaml\ng: [a/n1, a/n2, b/n1]\n```\n\nWhat to do: Place a voting replica or a witness in a third domain."}, "helpUri": "https://example.org/docs/reference/codes.md#fl407", "defaultConfiguration": {"level": "note"}, "properties": {"tags": ["advice"]}},
              {"id": "FL414", "name": "UnusedIgnoreComment", "shortDescription": {"text": "an unused ignore comment"}, "fullDescription": {"text": "An ignore comment matches no finding on its line. The finding was fixed or has moved."}, "help": {"text": "An ignore comment matches no finding on its line. The finding was fixed or has moved.\n\nFor example:\n\n# faultline:ignore FL401 -- the fourth is for maintenance\norders-0: [n1, n2, n3]\n\nWhat to do: Remove the code, or move the comment to the line of the finding or the line above it.", "markdown": "An ignore comment matches no finding on its line. The finding was fixed or has moved.\n\nFor example:\n\n```yaml\n# faultline:ignore FL401 -- the fourth is for maintenance\norders-0: [n1, n2, n3]\n```\n\nWhat to do: Remove the code, or move the comment to the line of the finding or the line above it."}, "helpUri": "https://example.org/docs/reference/codes.md#fl414", "defaultConfiguration": {"level": "note"}, "properties": {"tags": ["advice"]}},
              {"id": "FL401", "name": "EvenNumberOfVoters", "shortDescription": {"text": "an even number of voters"}, "fullDescription": {"text": "An even number of voters tolerates no more failures than the next lower odd number. If the extra voter holds data, it still adds a copy."}, "help": {"text": "An even number of voters tolerates no more failures than the next lower odd number. If the extra voter holds data, it still adds a copy.\n\nFor example:\n\norders-0: [n1, n2, n3, n4]   # survives one failure, as three do\n\nWhat to do: Add a voter to tolerate one more failure, or keep it as it is if you want the extra copy.", "markdown": "An even number of voters tolerates no more failures than the next lower odd number. If the extra voter holds data, it still adds a copy.\n\nFor example:\n\n```yaml\norders-0: [n1, n2, n3, n4]   # survives one failure, as three do\n```\n\nWhat to do: Add a voter to tolerate one more failure, or keep it as it is if you want the extra copy."}, "helpUri": "https://example.org/docs/reference/codes.md#fl401", "defaultConfiguration": {"level": "note"}, "properties": {"tags": ["advice"]}},
              {"id": "FL406", "name": "LevelWithSingleDomain", "shortDescription": {"text": "a level with a single domain"}, "fullDescription": {"text": "The whole topology is inside a single domain at this level, so no placement can survive its failure. Reported once for each level, and only if a 'survive' or 'spread' refers to it or a wider one."}, "help": {"text": "The whole topology is inside a single domain at this level, so no placement can survive its failure. Reported once for each level, and only if a 'survive' or 'spread' refers to it or a wider one.\n\nFor example:\n\ntopology:\n  us-east-1: …   # the only region\nservices:\n  orders: {survive: [region], …}\n\nWhat to do: If a single domain is intended, require a narrower level ('survive: [az]'); otherwise add another domain at this level.", "markdown": "The whole topology is inside a single domain at this level, so no placement can survive its failure. Reported once for each level, and only if a 'survive' or 'spread' refers to it or a wider one.\n\nFor example:\n\n```yaml\ntopology:\n  us-east-1: …   # the only region\nservices:\n  orders: {survive: [region], …}\n```\n\nWhat to do: If a single domain is intended, require a narrower level ('survive: [az]'); otherwise add another domain at this level."}, "helpUri": "https://example.org/docs/reference/codes.md#fl406", "defaultConfiguration": {"level": "note"}, "properties": {"tags": ["advice"]}}]}}, "invocations": [
            {"executionSuccessful": true, "toolExecutionNotifications": []}]}]}
    - run: check --format junit input.yaml
      exit: 1
      stdout: |
        <?xml version="1.0" encoding="UTF-8"?>
        <testsuites name="faultline check" tests="20" failures="2" errors="0" skipped="7">
          <testsuite name="check-ignores/input.yaml" tests="20" failures="2" errors="0" skipped="7" file="check-ignores/input.yaml">
            <testcase classname="check-ignores/input" name="the file loads" file="check-ignores/input.yaml" line="1"/>
            <testcase classname="check-ignores/input" name="y: spread region at most 2" file="check-ignores/input.yaml" line="27"/>
            <testcase classname="check-ignores/input" name="FL201 no-reason: survive az" file="check-ignores/input.yaml" line="17">
              <failure message="&apos;no-reason&apos; stops if z1 fails" type="FL201">check-ignores/input.yaml:17:15: error: &apos;no-reason&apos; stops if z1 fails
        it has 1 of 3 replicas left, and needs 2 to write
        lacks: a third AZ for no-reason, to move 1 replica</failure>
            </testcase>
            <testcase classname="check-ignores/input" name="FL202 no-reason: survive az" file="check-ignores/input.yaml" line="17">
              <failure message="&apos;no-reason&apos; loses recent writes if z1 fails" type="FL202">check-ignores/input.yaml:17:15: error: &apos;no-reason&apos; loses recent writes if z1 fails
        the 2 replicas there can acknowledge a write before the others have it
        lacks: a third AZ for no-reason, to move 1 replica</failure>
            </testcase>
            <testcase classname="check-ignores/input" name="FL413" file="check-ignores/input.yaml" line="17">
              <system-out>check-ignores/input.yaml:17:24: note: ignore comment has no effect: no reason given
        fix: add a reason: &apos;-- reason&apos;</system-out>
            </testcase>
            <testcase classname="check-ignores/input" name="FL413 (2)" file="check-ignores/input.yaml" line="19">
              <system-out>check-ignores/input.yaml:19:3: note: ignore comment has no effect: unknown rule code &apos;FL4O1&apos;; did you mean &apos;FL401&apos;?
        fix: list full codes, separated by commas, between &apos;faultline:ignore&apos; and &apos;--&apos;</system-out>
            </testcase>
            <testcase classname="check-ignores/input" name="FL407 four" file="check-ignores/input.yaml" line="20">
              <system-out>check-ignores/input.yaml:20:3: note: &apos;four&apos; spans only two AZs
        losing one of them stops writes
        lacks: a third AZ for four</system-out>
            </testcase>
            <testcase classname="check-ignores/input" name="FL413 (3)" file="check-ignores/input.yaml" line="22">
              <system-out>check-ignores/input.yaml:22:3: note: ignore comment has no effect: no code given
        fix: write the code of a finding: &apos;# faultline:ignore FL401 -- reason&apos;</system-out>
            </testcase>
            <testcase classname="check-ignores/input" name="FL413 (4)" file="check-ignores/input.yaml" line="23">
              <system-out>check-ignores/input.yaml:23:3: note: ignore comment has no effect: FL020 is a file error and can&apos;t be ignored
        fix: fix the file</system-out>
            </testcase>
            <testcase classname="check-ignores/input" name="FL414" file="check-ignores/input.yaml" line="24">
              <system-out>check-ignores/input.yaml:24:3: note: unused ignore comment: there is no FL201 on line 25
        fix: remove FL201 from the comment</system-out>
            </testcase>
            <testcase classname="check-ignores/input" name="FL401 x # faultline:ignore FL401 -- in a scalar" file="check-ignores/input.yaml" line="26">
              <system-out>check-ignores/input.yaml:26:3: note: &apos;x # faultline:ignore FL401 -- in a scalar&apos; has an even number of voters
        2 voters tolerate no more failures than 1
        it has no &apos;system&apos;, so it counts as a Raft group
        fix: set &apos;system: stateless&apos; for an app, or &apos;system: keepalived&apos; for a shared address</system-out>
            </testcase>
            <testcase classname="check-ignores/input" name="FL401 y" file="check-ignores/input.yaml" line="27">
              <system-out>check-ignores/input.yaml:27:3: note: &apos;y&apos; has an even number of voters
        2 voters tolerate no more failures than 1
        it has no &apos;system&apos;, so it counts as a Raft group
        fix: set &apos;system: stateless&apos; for an app, or &apos;system: keepalived&apos; for a shared address</system-out>
            </testcase>
            <testcase classname="check-ignores/input" name="FL414 (2)" file="check-ignores/input.yaml" line="30">
              <system-out>check-ignores/input.yaml:30:13: note: unused ignore comment: there is no FL501 on line 30
        fix: remove FL501 from the comment</system-out>
            </testcase>
            <testcase classname="check-ignores/input" name="FL406" file="check-ignores/input.yaml" line="5">
              <skipped message="the second region comes in May: # faultline:ignore FL201 -- is a part of the reason"/>
            </testcase>
            <testcase classname="check-ignores/input" name="FL201 one" file="check-ignores/input.yaml" line="8">
              <skipped message="until z3 is built ::error::"/>
            </testcase>
            <testcase classname="check-ignores/input" name="FL202 one" file="check-ignores/input.yaml" line="8">
              <skipped message="until z3 is built ::error::"/>
            </testcase>
            <testcase classname="check-ignores/input" name="FL201 two" file="check-ignores/input.yaml" line="14">
              <skipped message="a comment in between does not part them"/>
            </testcase>
            <testcase classname="check-ignores/input" name="FL202 two" file="check-ignores/input.yaml" line="14">
              <skipped message="both are about the next line"/>
            </testcase>
            <testcase classname="check-ignores/input" name="FL401 four" file="check-ignores/input.yaml" line="20">
              <skipped message="beside a key"/>
            </testcase>
            <testcase classname="check-ignores/input" name="FL401 even" file="check-ignores/input.yaml" line="25">
              <skipped message="a pair; # faultline:ignore FL402 -- not this"/>
            </testcase>
          </testsuite>
        </testsuites>
    - run: check --quiet broken.yaml
      exit: 1
      stdout: |
        broken.yaml:2:1: error[FL020] unknown key 'x'
          |
        2 | x: 1   # faultline:ignore FL020 -- an error of the file
          | ^
    # what was not looked for is not missed
    - run: check --select FL2 input.yaml
      exit: 1
      stdout: |
        input.yaml:17:15: error[FL201] 'no-reason' stops if z1 fails
        input.yaml:17:15: error[FL202] 'no-reason' loses recent writes if z1 fails
           |
        17 |     survive: [az]      # faultline:ignore FL201
           |               ^~
           = why: it has 1 of 3 replicas left, and needs 2 to write
                  the 2 replicas there can acknowledge a write before the others have it
           = lacks: a third AZ for no-reason, to move 1 replica

          If one fails                               node          az    region
          one                                        pauses 2 s  ✕ DOWN  DOWN
          two                                        pauses 2 s  ✕ DOWN  DOWN
          no-reason                                  pauses 2 s  ✕ DOWN  DOWN
          four                                       pauses 2 s    DOWN  DOWN
          even                                       DOWN          DOWN  DOWN
          x # faultline:ignore FL401 -- in a scalar  DOWN          DOWN  DOWN
          y                                          DOWN          DOWN  DOWN

          assumes:  for one, two, no-reason, four and 3 more, the system is raft, which needs a majority, since 'system' is not set

        failed: 3 of 4 requirements are missed (4 suppressed)

- name: check-options-of-environment
  files:
    bad.yaml: |
      faultline: 1
      topology: {r: {a: [n1], b: [n2]}}
      levels: [region, az, node]
      services:
        s:
          system: raft
          survive: [az]
          replicas: [n1, n2]
          spread: {region: 2}
  env: {FAULTLINE_OPTIONS: --format 'gcc' --fail-on=note --ignore "FL406 FL2"}
  steps:
    - run: check bad.yaml
      exit: 1
      stdout: |
        bad.yaml:5:3: note: 's' has an even number of voters [FL401]
    # the command line has the last word
    - run: check --fail-on error --format gcc bad.yaml
      exit: 0
      stdout: |
        bad.yaml:5:3: note: 's' has an even number of voters [FL401]
    - run: check --show-settings --fail-on error bad.yaml
      exit: 0
      stdout: |
        for all files:
          format          gcc                       FAULTLINE_OPTIONS
          fail-on         error                     command line
          select          -                         default
          ignore          FL406 FL2                 FAULTLINE_OPTIONS
          suppressed      no                        default
          new-only        -                         default
          baseline        -                         default
          write-baseline  -                         default
          if-ours         no                        default
          no-settings     no                        default
          topology        -                         default
          nodes           -                         default
          kubernetes      no                        default
          kustomize       no                        default
          tolerance       no                        default
          record          no                        default
          journal         -                         default
          rules-time      5s                        default
          rules-memory    256                       default
          quiet           no                        default
          after           -                         default
          load            -                         default
          assume          -                         default
          budget          -                         default
          verbose         no                        default
          color           auto                      default
        bad.yaml:
    - run: check --select FL201 bad.yaml
      exit: 1
      stdout: |
        bad.yaml:7:15: error: 's' stops if az a fails [FL201]
    - run: check --show-settings --select FL201 bad.yaml
      exit: 0
      stdout: |
        for all files:
          format          gcc                       FAULTLINE_OPTIONS
          fail-on         note                      FAULTLINE_OPTIONS
          select          FL201                     command line
          ignore          -                         default
          suppressed      no                        default
          new-only        -                         default
          baseline        -                         default
          write-baseline  -                         default
          if-ours         no                        default
          no-settings     no                        default
          topology        -                         default
          nodes           -                         default
          kubernetes      no                        default
          kustomize       no                        default
          tolerance       no                        default
          record          no                        default
          journal         -                         default
          rules-time      5s                        default
          rules-memory    256                       default
          quiet           no                        default
          after           -                         default
          load            -                         default
          assume          -                         default
          budget          -                         default
          verbose         no                        default
          color           auto                      default
        bad.yaml:
    # other commands have no options there
    - run: explain FL401
      exit: 0
      stdout: |
        FL401, note: an even number of voters

        An even number of voters tolerates no more failures than the next lower odd number. If
        the extra voter holds data, it still adds a copy.

        For example:

            orders-0: [n1, n2, n3, n4]   # survives one failure, as three do

        What to do:

        Add a voter to tolerate one more failure, or keep it as it is if you want the extra
        copy.

- name: check-options-of-environment-wrong
  files:
    bad.yaml: |
      faultline: 1
      topology: {r: {a: [n1], b: [n2]}}
      levels: [region, az, node]
      services:
        s:
          system: raft
          survive: [az]
          replicas: [n1, n2]
  env: {FAULTLINE_OPTIONS: --fomat gcc}
  run: check bad.yaml
  exit: 2
  stderr: |
    faultline check: FAULTLINE_OPTIONS: unknown option '--fomat'; did you mean '--format'?
    try 'faultline check --help'

- name: check-select
  why: by their codes, or how these begin; errors in the file are always told
  steps:
    - run: check --quiet --select FL202 ../check-formats/input.yaml
      exit: 1
      stdout: |
        ../check-formats/input.yaml:7:21: error[FL202] 'o-1' loses recent writes if z1 fails
          |
        7 |     survive: [node, az]
          |                     ^~
          = for: 3 shards: o-1, o-2 and o-3
          = why: the 2 replicas there can acknowledge a write before the others have it
          = lacks: a third AZ for orders

        ../check-formats/input.yaml:16:15: error[FL202] '50%, <b>&"it's": []]>::' loses recent writes if z1 fails
           |
        16 |     survive: [az]
           |               ^~
           = why: the 2 replicas there can acknowledge a write before the others have it
           = lacks: a third AZ for 50%, <b>&"it's": []]>::, to move 1 replica
    - run: check --quiet --select fl3,FL401 --ignore FL401 ../check-formats/input.yaml
      exit: 1
      stdout: |
        ../check-formats/input.yaml:8:10: error[FL302] 'o-1' stays down if z1 fails
          |
        8 |     rto: 30s
          |          ^~~
          = for: 3 shards: o-1, o-2 and o-3
          = why: 'rto' allows 30 s
          = lacks: a third AZ for orders
    - run: check --quiet --ignore "FL2, FL3" ../check-formats/input.yaml
      exit: 0
      stdout: |
        ../check-formats/input.yaml:11:3: note[FL401] 'carts' has an even number of voters
           |
        11 |   carts:
           |   ^~~~~
           = why: 2 voters tolerate no more failures than 1
                  it has no 'system', so it counts as a Raft group
           = fix: set 'system: stateless' for an app, or 'system: keepalived' for a shared address
    - run: check --quiet --ignore FL4 --select FL ../check-formats/input.yaml
      exit: 2
      stderr: |
        faultline check: unknown rule code 'FL'; 'faultline rules' lists them
        try 'faultline check --help'
    - run: check --quiet --select FL4 ../check-formats/broken.yaml
      exit: 1
      stdout: |
        ../check-formats/broken.yaml:2:11: error[FL001] '[' is not closed
          |
        2 | topology: [a
          |           ^
          = fix: add the closing ']'
    - run: check --select FL210 ../check-formats/input.yaml
      exit: 2
      stderr: |
        faultline check: unknown rule code 'FL210'; did you mean 'FL010'?
        try 'faultline check --help'
    - run: check --select F ../check-formats/input.yaml
      exit: 2
      stderr: |
        faultline check: unknown rule code 'F'; 'faultline rules' lists them
        try 'faultline check --help'
    - run: [check, --select, "\u001b[31m", ../check-formats/input.yaml]
      exit: 2
      stderr: |
        faultline check: unknown rule code '\x1b[31m'; 'faultline rules' lists them
        try 'faultline check --help'
    - run: check --ignore FL0 ../check-formats/input.yaml
      exit: 2
      stderr: |
        faultline check: FL0 can't be ignored: a file with this error is not checked any further
        try 'faultline check --help'
    - run: check --ignore , ../check-formats/input.yaml
      exit: 2
      stderr: |
        faultline check: option '--ignore' requires a list of codes, such as FL4,FL201
        try 'faultline check --help'

- name: check-settings
  fixture: check-settings
  steps:
    - run: check .
      exit: 1
      stdout: |
        ./bad.yaml:5:3: warning: 's' has an even number of voters [FL401]
        ./bad.yaml:7:15: error: 's' stops if az a fails [FL201]
        ./labs/bad.yaml:5:3: warning: 's' has an even number of voters [FL401]
        ./labs/bad.yaml:7:15: note: 's' stops if az a fails [FL201]
        ./sites/bad.yaml:5:3: warning: 's' has an even number of voters [FL401]
        ./sites/bad.yaml:7:15: warning: 's' stops if az a fails [FL201]
    - run: check sites
      exit: 0
      stdout: |
        sites/bad.yaml:5:3: warning: 's' has an even number of voters [FL401]
        sites/bad.yaml:7:15: warning: 's' stops if az a fails [FL201]
    - run: check labs/bad.yaml
      exit: 1
      stdout: |
        labs/bad.yaml:5:3: warning: 's' has an even number of voters [FL401]
        labs/bad.yaml:7:15: note: 's' stops if az a fails [FL201]
    # who names a file means it, unless a machine does
    - run: check sites/old/bad.yaml
      exit: 0
      stdout: |
        sites/old/bad.yaml:5:3: warning: 's' has an even number of voters [FL401]
        sites/old/bad.yaml:7:15: warning: 's' stops if az a fails [FL201]
    - run: check --if-ours sites/old/bad.yaml
      exit: 0
      stdout: ''
    # the command line has the last word
    - run: check --fail-on never labs
      exit: 0
      stdout: |
        labs/bad.yaml:5:3: warning: 's' has an even number of voters [FL401]
        labs/bad.yaml:7:15: note: 's' stops if az a fails [FL201]
    - run: check --select FL406 labs
      exit: 1
      stdout: |
        labs/bad.yaml:2:12: note: r is the only region [FL406]
    - run: check --format junit --no-settings labs
      exit: 1
      stdout: |
        <?xml version="1.0" encoding="UTF-8"?>
        <testsuites name="faultline check" tests="5" failures="1" errors="0" skipped="0">
          <testsuite name="check-settings/labs/bad.yaml" tests="5" failures="1" errors="0" skipped="0" file="check-settings/labs/bad.yaml">
            <testcase classname="check-settings/labs/bad" name="the file loads" file="check-settings/labs/bad.yaml" line="1"/>
            <testcase classname="check-settings/labs/bad" name="s: spread region at most 2" file="check-settings/labs/bad.yaml" line="9"/>
            <testcase classname="check-settings/labs/bad" name="FL406" file="check-settings/labs/bad.yaml" line="2">
              <system-out>check-settings/labs/bad.yaml:2:12: note: r is the only region
        nothing in it can survive its failure
        fix: add another region to the topology
        or: require only narrower levels</system-out>
            </testcase>
            <testcase classname="check-settings/labs/bad" name="FL401 s" file="check-settings/labs/bad.yaml" line="5">
              <system-out>check-settings/labs/bad.yaml:5:3: note: &apos;s&apos; has an even number of voters
        2 voters tolerate no more failures than 1</system-out>
            </testcase>
            <testcase classname="check-settings/labs/bad" name="FL201 s: survive az" file="check-settings/labs/bad.yaml" line="7">
              <failure message="&apos;s&apos; stops if az a fails" type="FL201">check-settings/labs/bad.yaml:7:15: error: &apos;s&apos; stops if az a fails
        it has 1 of 2 replicas left, and needs 2 to write
        lacks: a third AZ for s</failure>
            </testcase>
          </testsuite>
        </testsuites>
    - run: check --show-settings sites/bad.yaml sites/old/bad.yaml
      exit: 0
      stdout: |
        for all files:
          format          gcc                       .faultline.yaml:2
          select          -                         default
          ignore          -                         default
          suppressed      no                        default
          new-only        -                         default
          baseline        -                         default
          write-baseline  -                         default
          if-ours         no                        default
          no-settings     no                        default
          topology        -                         default
          nodes           -                         default
          kubernetes      no                        default
          kustomize       no                        default
          tolerance       no                        default
          record          no                        default
          journal         -                         default
          rules-time      5s                        default
          rules-memory    256                       default
          quiet           no                        default
          after           -                         default
          load            -                         default
          assume          -                         default
          budget          -                         default
          verbose         no                        default
          color           auto                      default
        sites/bad.yaml:
          fail-on         error                     sites/.faultline.yaml:1
          severity        FL201 warning             sites/.faultline.yaml:2
          ignore          FL406                     .faultline.yaml:4
          severity        FL401 warning             .faultline.yaml:6
        sites/old/bad.yaml:
          fail-on         error                     sites/.faultline.yaml:1
          severity        FL201 warning             sites/.faultline.yaml:2
          ignore          FL406                     .faultline.yaml:4
          severity        FL401 warning             .faultline.yaml:6
          exclude         old                       .faultline.yaml:8
    - run: check --show-settings
      exit: 0
      stdout: |
        for all files:
          format          gcc                       .faultline.yaml:2
          select          -                         default
          ignore          -                         default
          suppressed      no                        default
          new-only        -                         default
          baseline        -                         default
          write-baseline  -                         default
          if-ours         no                        default
          no-settings     no                        default
          topology        -                         default
          nodes           -                         default
          kubernetes      no                        default
          kustomize       no                        default
          tolerance       no                        default
          record          no                        default
          journal         -                         default
          rules-time      5s                        default
          rules-memory    256                       default
          quiet           no                        default
          after           -                         default
          load            -                         default
          assume          -                         default
          budget          -                         default
          verbose         no                        default
          color           auto                      default
        ./:
          fail-on         note                      .faultline.yaml:3
          ignore          FL406                     .faultline.yaml:4
          severity        FL401 warning             .faultline.yaml:6
    # settings may be named themselves, as hooks do
    - run: check .faultline.yaml
      exit: 0
      stdout: ''

- name: check-settings-no-file
  why: here, .faultline.yaml is a directory
  fixture: check-settings-no-file
  steps:
    - run: check --quiet site.yaml
      exit: 3
      stderr: |
        faultline: cannot read '.faultline.yaml': Is a directory
    - run: check --format gcc site.yaml
      exit: 3
      stdout: |
        .faultline.yaml:1:1: error: cannot read '.faultline.yaml': Is a directory [FL016]
      stderr: |
        faultline: cannot read '.faultline.yaml': Is a directory
    - run: check --show-settings site.yaml
      exit: 3
      stdout: |
        for all files:
          format          text                      default
          select          -                         default
          ignore          -                         default
          suppressed      no                        default
          new-only        -                         default
          baseline        -                         default
          write-baseline  -                         default
          if-ours         no                        default
          no-settings     no                        default
          topology        -                         default
          nodes           -                         default
          kubernetes      no                        default
          kustomize       no                        default
          tolerance       no                        default
          record          no                        default
          journal         -                         default
          rules-time      5s                        default
          rules-memory    256                       default
          quiet           no                        default
          after           -                         default
          load            -                         default
          assume          -                         default
          budget          -                         default
          verbose         no                        default
          color           auto                      default
        site.yaml:
          fail-on         error                     default
      stderr: |
        faultline: cannot read '.faultline.yaml': Is a directory
    - run: check --no-settings --quiet site.yaml
      exit: 0
      stdout: ''

- name: check-settings-wrong
  fixture: check-settings-wrong
  steps:
    - run: check --quiet bad.yaml
      exit: 1
      stdout: |
        .faultline.yaml:1:10: error[FL043] fail-on is error, warning, note or never, not 'warnings'
          |
        1 | fail-on: warnings
          |          ^~~~~~~~
          = fix: did you mean 'warning'?

        .faultline.yaml:2:9: error[FL043] .faultline.yaml can't set an output file
          |
        2 | format: sarif=/tmp/results.sarif
          |         ^~~~~~~~~~~~~~~~~~~~~~~~
          = fix: use --format FORMAT=FILE on the command line or in FAULTLINE_OPTIONS

        .faultline.yaml:3:10: error[FL043] unknown rule code 'FL4O1'; did you mean 'FL401'?
          |
        3 | ignore: [FL4O1, FL0, FL9]
          |          ^~~~~

        .faultline.yaml:3:17: error[FL043] FL0 is always an error
          |
        3 | ignore: [FL4O1, FL0, FL9]
          |                 ^~~
          = fix: it is a file error, and the file is not checked any further; use 'exclude' to skip files

        .faultline.yaml:3:22: error[FL043] unknown rule code 'FL9'; 'faultline rules' lists them
          |
        3 | ignore: [FL4O1, FL0, FL9]
          |                      ^~~

        .faultline.yaml:4:27: error[FL043] a severity is note, warning or error, not 'none'
          |
        4 | severity: {FL201: {sites: none}}
          |                           ^~~~
          = fix: did you mean 'note'?

        .faultline.yaml:5:1: error[FL020] unknown key 'exlude'
          |
        5 | exlude: [old]
          | ^~~~~~
          = fix: did you mean 'exclude'?

        .faultline.yaml:6:1: error[FL020] .faultline.yaml can't set the time limit of custom rules
          |
        6 | rules-time: 1h
          | ^~~~~~~~~~
          = fix: use --rules-time on the command line or in FAULTLINE_OPTIONS

        .faultline.yaml:7:17: error[FL043] patterns can't begin with '!'
          |
        7 | exclude: [labs, '!labs/one.yaml']
          |                 ^~~~~~~~~~~~~~~~
          = fix: use patterns that don't match the exceptions

        bad.yaml:7:15: error[FL201] 's' stops if az a fails
          = why: it has 1 of 2 replicas left, and needs 2 to write
          = lacks: a third AZ for s

        bad.yaml:2:12: note[FL406] r is the only region
          |
        2 | topology: {r: {a: [n1], b: [n2]}}
          |            ^
          = why: nothing in it can survive its failure
          = fix: add another region to the topology
          = or: require only narrower levels

        bad.yaml:5:3: note[FL401] 's' has an even number of voters
    - run: check --format gcc .faultline.yaml bad.yaml
      exit: 1
      stdout: |
        .faultline.yaml:1:10: error: fail-on is error, warning, note or never, not 'warnings' [FL043]
        .faultline.yaml:2:9: error: .faultline.yaml can't set an output file [FL043]
        .faultline.yaml:3:10: error: unknown rule code 'FL4O1'; did you mean 'FL401'? [FL043]
        .faultline.yaml:3:17: error: FL0 is always an error [FL043]
        .faultline.yaml:3:22: error: unknown rule code 'FL9'; 'faultline rules' lists them [FL043]
        .faultline.yaml:4:27: error: a severity is note, warning or error, not 'none' [FL043]
        .faultline.yaml:5:1: error: unknown key 'exlude' [FL020]
        .faultline.yaml:6:1: error: .faultline.yaml can't set the time limit of custom rules [FL020]
        .faultline.yaml:7:17: error: patterns can't begin with '!' [FL043]
        bad.yaml:2:12: note: r is the only region [FL406]
        bad.yaml:5:3: note: 's' has an even number of voters [FL401]
        bad.yaml:7:15: error: 's' stops if az a fails [FL201]
    - run: check --format github --select FL1 bad.yaml
      exit: 1
      stdout: |
        ::error file=check-settings-wrong/.faultline.yaml,line=1,endLine=1,col=10,endColumn=18,title=FL043 invalid value::check-settings-wrong/.faultline.yaml:1:10: FL043 fail-on is error, warning, note or never, not 'warnings'%0Afix: did you mean 'warning'?
        ::error file=check-settings-wrong/.faultline.yaml,line=2,endLine=2,col=9,endColumn=33,title=FL043 invalid value::check-settings-wrong/.faultline.yaml:2:9: FL043 .faultline.yaml can't set an output file%0Afix: use --format FORMAT=FILE on the command line or in FAULTLINE_OPTIONS
        ::error file=check-settings-wrong/.faultline.yaml,line=3,endLine=3,col=10,endColumn=15,title=FL043 invalid value::check-settings-wrong/.faultline.yaml:3:10: FL043 unknown rule code 'FL4O1'; did you mean 'FL401'?
        ::error file=check-settings-wrong/.faultline.yaml,line=3,endLine=3,col=17,endColumn=20,title=FL043 invalid value::check-settings-wrong/.faultline.yaml:3:17: FL043 FL0 is always an error%0Afix: it is a file error, and the file is not checked any further; use 'exclude' to skip files
        ::error file=check-settings-wrong/.faultline.yaml,line=3,endLine=3,col=22,endColumn=25,title=FL043 invalid value::check-settings-wrong/.faultline.yaml:3:22: FL043 unknown rule code 'FL9'; 'faultline rules' lists them
        ::error file=check-settings-wrong/.faultline.yaml,line=4,endLine=4,col=27,endColumn=31,title=FL043 invalid value::check-settings-wrong/.faultline.yaml:4:27: FL043 a severity is note, warning or error, not 'none'%0Afix: did you mean 'note'?
        ::error file=check-settings-wrong/.faultline.yaml,line=5,endLine=5,col=1,endColumn=7,title=FL020 unknown key::check-settings-wrong/.faultline.yaml:5:1: FL020 unknown key 'exlude'%0Afix: did you mean 'exclude'?
        ::error file=check-settings-wrong/.faultline.yaml,line=6,endLine=6,col=1,endColumn=11,title=FL020 unknown key::check-settings-wrong/.faultline.yaml:6:1: FL020 .faultline.yaml can't set the time limit of custom rules%0Afix: use --rules-time on the command line or in FAULTLINE_OPTIONS
        ::error file=check-settings-wrong/.faultline.yaml,line=7,endLine=7,col=17,endColumn=33,title=FL043 invalid value::check-settings-wrong/.faultline.yaml:7:17: FL043 patterns can't begin with '!'%0Afix: use patterns that don't match the exceptions
        9 errors in 2 files
    - run: check --fail-on note --show-settings bad.yaml
      exit: 1
      stdout: |
        .faultline.yaml:1:10: error[FL043] fail-on is error, warning, note or never, not 'warnings'
          |
        1 | fail-on: warnings
          |          ^~~~~~~~
          = fix: did you mean 'warning'?
        .faultline.yaml:2:9: error[FL043] .faultline.yaml can't set an output file
          |
        2 | format: sarif=/tmp/results.sarif
          |         ^~~~~~~~~~~~~~~~~~~~~~~~
          = fix: use --format FORMAT=FILE on the command line or in FAULTLINE_OPTIONS
        .faultline.yaml:3:10: error[FL043] unknown rule code 'FL4O1'; did you mean 'FL401'?
          |
        3 | ignore: [FL4O1, FL0, FL9]
          |          ^~~~~
        .faultline.yaml:3:17: error[FL043] FL0 is always an error
          |
        3 | ignore: [FL4O1, FL0, FL9]
          |                 ^~~
          = fix: it is a file error, and the file is not checked any further; use 'exclude' to skip files
        .faultline.yaml:3:22: error[FL043] unknown rule code 'FL9'; 'faultline rules' lists them
          |
        3 | ignore: [FL4O1, FL0, FL9]
          |                      ^~~
        .faultline.yaml:4:27: error[FL043] a severity is note, warning or error, not 'none'
          |
        4 | severity: {FL201: {sites: none}}
          |                           ^~~~
          = fix: did you mean 'note'?
        .faultline.yaml:5:1: error[FL020] unknown key 'exlude'
          |
        5 | exlude: [old]
          | ^~~~~~
          = fix: did you mean 'exclude'?
        .faultline.yaml:6:1: error[FL020] .faultline.yaml can't set the time limit of custom rules
          |
        6 | rules-time: 1h
          | ^~~~~~~~~~
          = fix: use --rules-time on the command line or in FAULTLINE_OPTIONS
        .faultline.yaml:7:17: error[FL043] patterns can't begin with '!'
          |
        7 | exclude: [labs, '!labs/one.yaml']
          |                 ^~~~~~~~~~~~~~~~
          = fix: use patterns that don't match the exceptions
        for all files:
          format          text                      default
          fail-on         note                      command line
          select          -                         default
          ignore          -                         default
          suppressed      no                        default
          new-only        -                         default
          baseline        -                         default
          write-baseline  -                         default
          if-ours         no                        default
          no-settings     no                        default
          topology        -                         default
          nodes           -                         default
          kubernetes      no                        default
          kustomize       no                        default
          tolerance       no                        default
          record          no                        default
          journal         -                         default
          rules-time      5s                        default
          rules-memory    256                       default
          quiet           no                        default
          after           -                         default
          load            -                         default
          assume          -                         default
          budget          -                         default
          verbose         no                        default
          color           auto                      default
        bad.yaml:
    - run: check --no-settings --format gcc bad.yaml
      exit: 1
      stdout: |
        bad.yaml:2:12: note: r is the only region [FL406]
        bad.yaml:5:3: note: 's' has an even number of voters [FL401]
        bad.yaml:7:15: error: 's' stops if az a fails [FL201]

- name: settings-against-export
  why: a setting that contradicts the export gets a warning
  fixture: settings-against-export
  steps:
    - run: check --quiet --select FL096 topics.txt settings-3.txt
      exit: 0
      stdout: |
        settings-3.txt:3:3: warning[FL096] 'min.insync.replicas' is 3, but results are those for 2, as in the export
          |
        3 |   min.insync.replicas=3 sensitive=false synonyms={}
          |   ^~~~~~~~~~~~~~~~~~~
          = fix: run the commands again, so that all outputs are from the same time

        topics.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with another file
    - run: check --quiet --select FL096 topics.txt settings-2.txt
      exit: 0
      stdout: |
        topics.txt: note[FL093] no export has locations, so all machines are side by side, and results don't cover zones or racks; 'kafka-broker-api-versions.sh' prints the racks of brokers; add them with another file

- name: unused-settings
  why: settings that the program accepts, but doesn't model, or that the system doesn't have
  fixture: unused-settings
  steps:
    - run: check input.yaml
      exit: 0
      stdout: |
        input.yaml:4:61: note[FL423] 'pc.weight' of 'shop' doesn't change results
          |
        4 |   shop: {system: galera, replicas: [n1, n2, n3], pc.weight: 2}
          |                                                             ^
          = why: they are always those for 1
                 the quorum is different from what the program counts
          = fix: describe its effect with fields such as 'write', and remove it

        input.yaml:6:78: note[FL423] 'cluster.no_master_block' of 'logs' doesn't change results
          |
        6 |   logs: {system: elasticsearch, replicas: [n1, n2], cluster.no_master_block: metadata_write}
          |                                                                              ^~~~~~~~~~~~~~
          = why: they are always those for write
                 with metadata_write, writes continue; with all, reads stop, too
          = fix: describe its effect with fields such as 'write', and remove it

        input.yaml:7:58: note[FL423] 'ttl' of 'crm' doesn't change results
        input.yaml:7:80: note[FL423] 'synchronous_mode' of 'crm' doesn't change results
          |
        7 |   crm: {system: cloudnative-pg, replicas: [n1, n2], ttl: 60, synchronous_mode: true}
          |                                                          ^~
          = why: the system 'cloudnative-pg' doesn't use it
          = fix: remove it

        input.yaml: no requirements are set. Single points of failure:
          node n1 stops logs
          node n2 stops logs
          = fix: add 'survive: [az]' to each service that must outlive the failure of one az

          If one fails  node                     az
          shop          pauses 5 s               pauses 5 s
          cart          pauses 5 s               pauses 5 s
          logs          WAITS FOR its masters    WAITS FOR its masters
          crm           loses 15 s, pauses 60 s  loses 15 s, pauses 60 s
          audit         loses 30 s, pauses 9 s   loses 30 s, pauses 9 s

          assumes:  crm always has the etcd servers of the Kubernetes API
                    audit always has a majority of controllers
          more:     faultline explain FL423
                    --verbose shows how to verify the assumptions

        passed: no requirements are set (4 notes)
    - run: explain input.yaml
      exit: 0
      stdout: |
        input.yaml

        The file has no description. Add 'about' and 'scenarios' to explain what it shows.

        Systems:
          galera: lab-tested with MariaDB with Galera 10.11.19
          elasticsearch: lab-tested with OpenSearch 2.19.7
          cloudnative-pg: docs-only, not compared with a real cluster
          kafka-acks1: lab-tested with Kafka 4.4.0
          elasticsearch-masters: docs-only, not compared with a real cluster

        Assumptions:
          shop (galera):
            - half of the members never continue alone: pc.ignore_sb is false
            - each commit is on disk: innodb_flush_log_at_trx_commit is 1
            - every member has one vote: pc.weight is 1 (2, as in the file, is not modeled)
            - a silent member is removed after 5 s: evs.suspect_timeout is PT5S
          cart (galera):
            - half of the members never continue alone: pc.ignore_sb is false
            - each commit is on disk: innodb_flush_log_at_trx_commit is 1
            - every member has one vote: pc.weight is 1
            - a silent member is removed after 5 s: evs.suspect_timeout is PT5S
          logs (elasticsearch):
            - its masters are on the 2 nodes of its cluster, as by default
            - lost copies are replaced: cluster.routing.allocation.enable is all
            - each write is on disk: index.translog.durability is request
            - without a master, writes are rejected and reads continue: cluster.no_master_block is write (metadata_write, as in the file, is not modeled)
          crm (cloudnative-pg):
            - the operator, which has one pod by default, is up to promote a standby
            - the etcd servers of the Kubernetes API (add them with the system etcd, and needs: {kubernetes: freeze})
            - replication is asynchronous: number is 0 or missing
            - only an instance with every commit is promoted: failoverQuorum is true
            - commits wait for a standby: synchronous_commit is on, remote_apply or remote_write
            - without a standby, writes stop: dataDurability is required or missing
            - ttl in the file has no effect
            - synchronous_mode in the file has no effect
          audit (kafka-acks1):
            - a majority of controllers (add them with the system kraft, and needs: {controllers: freeze})
            - acks is 1, as in the file
            - no replica that lacks records becomes leader: unclean.leader.election.enable is false
            - min.insync.replicas is 2, as in the file
            - a silent broker is replaced after 9 s: broker.session.timeout.ms is 9000 or missing
            - the offsets of consumers have three copies: offsets.topic.replication.factor is 3, 4 or missing
        To check the settings, run these commands:
          faultline explain input.yaml --commands > ask.sh
          sh ask.sh > settings.txt
          faultline check input.yaml settings.txt
    - run: check input.yaml settings.txt --quiet
      exit: 0
      stdout: |
        input.yaml:5:3: warning[FL096] 'pc.weight' should be 1, but is 2 in the export
          |
        5 |   cart: {system: galera, replicas: [n1, n2, n3]}
          |   ^~~~
          --> settings.txt:6:100
          |
        6 | ...pc.ignore_quorum = false; pc.ignore_sb = false; pc.weight = 2;
          |                                                    --------- set here
          = why: the quorum is different from what the program counts
          = fix: results are those for 1: setting it here has no effect

        input.yaml:4:61: note[FL423] 'pc.weight' of 'shop' doesn't change results
          |
        4 |   shop: {system: galera, replicas: [n1, n2, n3], pc.weight: 2}
          |                                                             ^
          = why: they are always those for 1
                 the quorum is different from what the program counts
          = fix: describe its effect with fields such as 'write', and remove it

        input.yaml:6:78: note[FL423] 'cluster.no_master_block' of 'logs' doesn't change results
          |
        6 |   logs: {system: elasticsearch, replicas: [n1, n2], cluster.no_master_block: metadata_write}
          |                                                                              ^~~~~~~~~~~~~~
          = why: they are always those for write
                 with metadata_write, writes continue; with all, reads stop, too
          = fix: describe its effect with fields such as 'write', and remove it

        input.yaml:7:58: note[FL423] 'ttl' of 'crm' doesn't change results
        input.yaml:7:80: note[FL423] 'synchronous_mode' of 'crm' doesn't change results
          |
        7 |   crm: {system: cloudnative-pg, replicas: [n1, n2], ttl: 60, synchronous_mode: true}
          |                                                          ^~
          = why: the system 'cloudnative-pg' doesn't use it
          = fix: remove it
    - run: check modeled.yaml
      exit: 0
      stdout: |
        modeled.yaml: no requirements are set. Single points of failure:
          node n1 stops crm
          node n2 stops crm
          = fix: add 'survive: [az]' to each service that must outlive the failure of one az

          If one fails  node                     az
          shop          pauses 10 s              pauses 10 s
          etcd          pauses 2 s               pauses 2 s
          crm           READ-ONLY                READ-ONLY
          blog          loses 30 s, pauses 40 s  loses 30 s, pauses 40 s

        passed: no requirements are set
    - run: check shared-rtt.yaml --quiet
      exit: 0
      stdout: |
        shared-rtt.yaml:5:3: note[FL423] shared domain 'feed-1' sets 'rtt', which has no effect
          |
        5 |   feed-(1..2): {members: [n1, n3], rtt: 5ms}
          |   ^~~~~~~~~~~
          = fix: set it under 'domains', for a level or a topology domain
          = or: set it under 'links', between two domains

        shared-rtt.yaml:7:3: note[FL407] 'kv' spans only two AZs
          |
        7 |   kv: {replicas: [n1, n2, n3]}
          |   ^~
          = why: losing one of them stops writes
          = lacks: a third AZ for kv
    - run: check delayed.yaml --quiet
      exit: 0
      stdout: |
        delayed.yaml:5:63: note[FL423] the delay of this member isn't known, and writes that need its answer wait for it
          |
        5 |   orders: {system: mongodb, replicas: [m1, m2, {at: m3, role: delayed}]}
          |                                                               ^~~~~~~
          = fix: set 'lag' of the service to the delay, or write 'role: non-voting' if the member has no vote

- name: missed-stays-if-not-selected
  why: The table doesn't depend on which findings are shown.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: etcd, replicas: [a1, a2, b1], survive: [zone]}
  run: check FILE --select FL1
  exit: 0
  text:
    - ✕ DOWN
    - "\npassed anyway: 1 requirement is missed"

- name: retired-code-can-be-selected
  why: FL421 is no longer raised.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      cache: {system: redis-sentinel, replicas: [a1, b1]}
      db: {system: etcd, replicas: [a1, a2, b1, c1], survive: [node]}
  run: check FILE --select FL421 --ignore FL421
  exit: 0
  not_text: [unknown]
