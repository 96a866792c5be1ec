- name: check-after
  steps:
    - run: check ../../../topologies/raft-three-azs.yaml --after "kill us-east-1a"
      exit: 1
      stdout: |
        ../../../topologies/raft-three-azs.yaml: checked after 'kill us-east-1a'

        ../../../topologies/raft-three-azs.yaml:25:15: error[FL201] 'kv-0' stops if us-east-1b fails
        ../../../topologies/raft-three-azs.yaml:25:19: error[FL201] 'kv-0' stops if b-1 fails
           |
        25 |     survive: [az, node]
           |               ^~
           = for: 6 shards: kv-0, kv-1, kv-2, kv-3, kv-4 and 1 more
           = why: it has 1 of 3 replicas left, and needs 2 to write
           = fix: bring back az us-east-1a

        ../../../topologies/raft-three-azs.yaml:38:15: error[FL201] 'meta' stops if us-east-1b fails
        ../../../topologies/raft-three-azs.yaml:38:19: error[FL201] 'meta' stops if b-1 fails
           |
        38 |     survive: [az, 2 node]
           |               ^~
           = why: it has 1 of 5 replicas left, and needs 3 to write
                  it has 2 of 5 replicas left, and needs 3 to write
           = fix: bring back az us-east-1a

          If one fails    node    az    region
          kv            ✕ DOWN  ✕ DOWN  DOWN, data offline
          meta            DOWN  ✕ DOWN  DOWN, data offline

          missed:  meta  survive 2 node: stops with b-1

        failed: 4 of 7 requirements are missed
    - run: check ../../../topologies/raft-three-azs.yaml --after "drain us-east-1a then kill b-1" --format json
      exit: 1
      stdout: |
        {"faultline": 1, "files": [
          {"file": "../../../topologies/raft-three-azs.yaml", "after": "drain us-east-1a then kill b-1", "diagnostics": [
            {"code": "FL203", "severity": "error", "line": 21, "column": 3, "service": "kv", "group": "kv-0", "message": "'kv-0' accepts no writes already", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL203", "severity": "error", "line": 21, "column": 3, "service": "kv", "group": "kv-1", "message": "'kv-1' accepts no writes already", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL201", "severity": "error", "line": 25, "column": 15, "service": "kv", "group": "kv-2", "domains": ["/us-east-1/us-east-1c"], "message": "'kv-2' stops if us-east-1c fails", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL201", "severity": "error", "line": 25, "column": 15, "service": "kv", "group": "kv-3", "domains": ["/us-east-1/us-east-1b"], "message": "'kv-3' stops if us-east-1b fails", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL201", "severity": "error", "line": 25, "column": 15, "service": "kv", "group": "kv-4", "domains": ["/us-east-1/us-east-1b"], "message": "'kv-4' stops if us-east-1b fails", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL201", "severity": "error", "line": 25, "column": 15, "service": "kv", "group": "kv-5", "domains": ["/us-east-1/us-east-1c"], "message": "'kv-5' stops if us-east-1c fails", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL202", "severity": "error", "line": 25, "column": 15, "service": "kv", "group": "kv-0", "domains": ["/us-east-1/us-east-1c"], "message": "'kv-0' loses recent writes if us-east-1c fails", "details": ["writes are acknowledged there, and the other copies can lag by an unknown time"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL202", "severity": "error", "line": 25, "column": 15, "service": "kv", "group": "kv-1", "domains": ["/us-east-1/us-east-1c"], "message": "'kv-1' loses recent writes if us-east-1c fails", "details": ["writes are acknowledged there, and the other copies can lag by an unknown time"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL201", "severity": "error", "line": 25, "column": 19, "service": "kv", "group": "kv-2", "domains": ["/us-east-1/us-east-1c/c-3"], "message": "'kv-2' stops if c-3 fails", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL201", "severity": "error", "line": 25, "column": 19, "service": "kv", "group": "kv-3", "domains": ["/us-east-1/us-east-1b/b-3"], "message": "'kv-3' stops if b-3 fails", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL201", "severity": "error", "line": 25, "column": 19, "service": "kv", "group": "kv-4", "domains": ["/us-east-1/us-east-1b/b-2"], "message": "'kv-4' stops if b-2 fails", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL201", "severity": "error", "line": 25, "column": 19, "service": "kv", "group": "kv-5", "domains": ["/us-east-1/us-east-1c/c-1"], "message": "'kv-5' stops if c-1 fails", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL202", "severity": "error", "line": 25, "column": 19, "service": "kv", "group": "kv-0", "domains": ["/us-east-1/us-east-1c/c-1"], "message": "'kv-0' loses recent writes if c-1 fails", "details": ["writes are acknowledged there, and the other copies can lag by an unknown time"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL202", "severity": "error", "line": 25, "column": 19, "service": "kv", "group": "kv-1", "domains": ["/us-east-1/us-east-1c/c-2"], "message": "'kv-1' loses recent writes if c-2 fails", "details": ["writes are acknowledged there, and the other copies can lag by an unknown time"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL203", "severity": "error", "line": 34, "column": 3, "service": "meta", "group": "meta", "message": "'meta' accepts no writes already", "details": ["it has 2 of 5 replicas left, and needs 3 to write"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]},
            {"code": "FL202", "severity": "error", "line": 38, "column": 19, "service": "meta", "group": "meta", "domains": ["/us-east-1/us-east-1b/b-2", "/us-east-1/us-east-1c/c-1"], "message": "'meta' loses recent writes if b-2 and c-1 fail", "details": ["writes are acknowledged there, and the other copies can lag by an unknown time"], "hint": "bring back az us-east-1a and node b-1", "advice": [
              {"kind": "change", "actions": "heal us-east-1a b-1"}]}], "services": [
            {"name": "kv", "groups": 6, "tolerance": {"writes": {"region": -1, "az": -1, "node": -1}, "reads": {"region": -1, "az": -1, "node": -1}, "data": {"region": 0, "az": 0, "node": 0}}},
            {"name": "meta", "groups": 1, "tolerance": {"writes": {"region": -1, "az": -1, "node": -1}, "reads": {"region": -1, "az": -1, "node": -1}, "data": {"region": 0, "az": 1, "node": 1}}}]}], "summary": {"errors": 16, "warnings": 0, "notes": 0}}
    - run: check ../../../topologies/raft-three-azs.yaml ../../../topologies/raft-two-azs.yaml --after "kill nowhere"
      exit: 2
      stderr: |
        faultline check: --after: no domain is named 'nowhere'; the topology has 'us-east-1', 'us-east-1a', 'us-east-1b', 'a-1', 'a-2' and 8 more
        faultline check: --after: no domain is named 'nowhere'; the topology has 'us-east-1', 'us-east-1a', 'us-east-1b', 'a-1', 'a-2' and 6 more
    - run: check ../../../topologies/raft-three-azs.yaml --after "kill us-east-1a" --record
      exit: 2
      stderr: |
        faultline check: --record can't be combined with --after
        try 'faultline check --help'
    - run: worst ../../../topologies/raft-three-azs.yaml --level az --size 2 --after "kill us-east-1a"
      exit: 0
      stdout: |
        worst: if us-east-1b and us-east-1c fail, all 7 shards stop and have data at risk.

          Level  Failure                    Stops                    Data at risk
          az     us-east-1b and us-east-1c  7 shards of kv and meta  7 shards of kv and meta

          more:  'faultline whatif' shows the causes of each, and how to recover
    - run: cuts ../../../topologies/raft-three-azs.yaml --max 1 --after "kill us-east-1a"
      exit: 0
      stdout: |
        9 single points of failure: the failure of region us-east-1 harms 2 services.

          If this fails     Writes stop          Reads stop           Data at risk
          region us-east-1  7 shards of kv and   7 shards of kv and   7 shards of kv and
                            meta                 meta                 meta
          az us-east-1b     7 shards of kv and   7 shards of kv and   -
                            meta                 meta
          az us-east-1c     7 shards of kv and   7 shards of kv and   -
                            meta                 meta
          node c-1          4 shards of kv and   4 shards of kv and   -
                            meta                 meta
          node b-1          3 shards of kv and   3 shards of kv and   -
                            meta                 meta
          node b-2          3 shards of kv and   3 shards of kv and   -
                            meta                 meta
          node b-3          2 shards of kv       2 shards of kv       -
          node c-2          2 shards of kv       2 shards of kv       -
          node c-3          1 shard of kv        1 shard of kv        -

          why:  kv    if c-3 fails: 1 of 3 replicas left, needs 2
                      if us-east-1 fails: no copy of the data is up, and there is no backup
                meta  if b-2 fails: 2 of 5 replicas left, needs 3
                      if us-east-1 fails: no copy of the data is up, and there is no backup
    - run: check ../../../topologies/kafka-three-azs.yaml --after "kill b-1" --select FL408
      exit: 0
      stdout: |
        ../../../topologies/kafka-three-azs.yaml: checked after 'kill b-1'

          If one fails  broker        az                      region
          controllers   pauses 3 s  ✓ pauses 3 s              DOWN
          payments      READ-ONLY   ✕ READ-ONLY               DOWN
          audit         pauses 9 s  ✓ pauses 9 s              DOWN
          clicks        loses 30 s  ✓ loses 30 s, pauses 9 s  DOWN

          missed:   payments  survive 2 broker (data): loses its data with b-2 and b-3
                              rpo 0: can lose any amount of writes with b-2 and b-3
          assumes:  payments has all replicas in sync before a failure
                    audit has all replicas in sync before a failure
          more:     --verbose shows how to verify the assumptions

        passed anyway: 3 of 13 requirements are missed

- name: check-after-scenario
  why: '--after takes the name of a scenario: all of its steps'
  files:
    input.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [n1], b: [n2], c: [n3]}
      services:
        s: {system: raft, survive: [az], replicas: [n1, n2, n3]}
      scenarios:
        as-found: [kill n3]
  steps:
    - run: check input.yaml --after as-found
      exit: 1
      stdout: |
        input.yaml: checked after 'as-found'

        input.yaml:5:31: error[FL201] 's' stops if az a fails
          |
        5 |   s: {system: raft, survive: [az], replicas: [n1, n2, n3]}
          |                               ^~
          = why: it has 1 of 3 replicas left, and needs 2 to write
          = fix: bring back node n3

          If one fails  node    az
          s             DOWN  ✕ DOWN

        failed: 1 requirement is missed
    - run: worst input.yaml --after as-found
      exit: 0
      stdout: |
        worst: if a fails, s stops.

          Level  Failure  Stops  Data at risk
          az     a        s      -
          az     b        s      -
          node   n1       s      -
          node   n2       s      -

          more:  'faultline whatif' shows the causes of each, and how to recover
    - run: check input.yaml --after as-fond
      exit: 2
      stderr: |
        faultline check: --after: 'as-fond' is not a valid action; did you mean 'as-found'?

- name: check-copies
  files:
    cassandra.yaml: |
      faultline: 1
      levels: [dc, rack, node]
      topology: {x: {a: [n1], b: [n2], c: [n3]}, y: {d: [m1], e: [m2], f: [m3]}}
      services:
        in-each:
          system: cassandra
          replication_factor: 3
          shards: {t-1: [n1, n2, n3, m1, m2, m3]}
        one-less:
          system: cassandra
          replication_factor: 3
          shards: {u-1: [n1, n2, n3, m1, m2]}
        in-all:
          system: kafka
          replication_factor: 3
          shards: {v-1: [n1, n2, n3, m1, m2, m3]}
    own-parameter.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      systems:
        ledger:
          like: kafka
          params: {replication_factor: 2}
          write: $replication_factor
          read: 1 in each az
      services:
        accounts: {system: ledger, replication_factor: 3, replicas: [a1, a2, b1, b2, c1, c2]}
  steps:
    - run: check cassandra.yaml
      exit: 1
      stdout: |
        cassandra.yaml:11:25: error[FL028] 'replication_factor: 3', but shard 'u-1' lists 5 replicas
           |
        11 |     replication_factor: 3
           |                         ^
           = fix: each replica in 'shards' is a copy, so remove 'replication_factor'; or list the machines of the cluster under 'replicas'

        cassandra.yaml:15:25: error[FL028] 'replication_factor: 3', but shard 'v-1' lists 6 replicas
           |
        15 |     replication_factor: 3
           |                         ^
           = fix: each replica in 'shards' is a copy, so remove 'replication_factor'; or list the machines of the cluster under 'replicas'

          more:  faultline explain FL028

        failed: 2 errors
    # a parameter that the file's own system uses is not the number of copies
    - run: check own-parameter.yaml
      exit: 0
      stdout: |
        own-parameter.yaml: no requirements are set. Single points of failure:
          az a stops accounts
          az b stops accounts
          az c stops accounts
          = fix: add 'survive: [az]' to each service that must outlive the failure of one az

          If one fails  node        az
          accounts      pauses 9 s  NO READS

          assumes:  accounts always has a majority of controllers
          more:     --verbose shows how to verify the assumptions

        passed: no requirements are set

- name: check-help
  files:
    input.yaml: |
      faultline: 1
      levels: [region, az, node]
      topology:
        eu: {eu-a: [a1, a2, a3], eu-b: [b1, b2, b3], eu-c: [c1, c2, c3]}
      services:
        # each gets the help that fits its system
        asynchronous:
          system: postgres-patroni
          survive: az
          replicas: [a1, {at: b1, role: standby}]
        synchronous:
          system: postgres-patroni-sync
          survive: az
          replicas: [a1, {at: b1, role: nosync}]
        sentinels:
          system: redis-sentinels
          replicas: [a1, a2, b1, c1]
        objects:
          system: ceph-ec
          k: 2
          min_size: 4
          replicas: [a1, b1, c1]
        files:
          system: hdfs
          min_replication: 3
          replicas: [a1, b1]
        web:
          needs: [shop]
          survive: az
          replicas: [a1, b1, c1]
        shop:
          write: all
          read: 1
          replicas: [a2, b2, c2]
  run: check --quiet input.yaml
  exit: 1
  stdout: |
    input.yaml:13:14: error[FL201] 'synchronous' stops if eu-a fails
    input.yaml:13:14: error[FL202] 'synchronous' loses recent writes if eu-a fails
       = why: the primary is unavailable
       = fix: set 'role: voter' for synchronous on b1

    input.yaml:29:14: error[FL204] 'web' stops if eu-a fails
       = why: it needs shop
              shop has 2 of 3 replicas left, and needs 3 to write
       = fix: set 'write: majority' for shop

    input.yaml:21:15: error[FL404] 'objects' can never satisfy 'write: 4'
       = why: it has 3 voting replicas
       = fix: lower 'min_size' so that 3 voting replicas are enough
       = or: list the missing replicas

    input.yaml:25:22: error[FL404] 'files' can never satisfy 'write: 3'
       = why: it has 2 voting replicas
       = fix: add a replica of files on c3
       = how: start a datanode there; dfs.replication sets the copies

    input.yaml:9:14: error[FL202] 'asynchronous' loses recent writes if eu-a fails
      = why: its primary is there, and the other copies can lag by 30 s
      = fix: set 'synchronous_mode: true' for asynchronous
      = how: patronictl edit-config --set synchronous_mode=true
      = cost: commits wait for a standby
      = or: to accept the risk, set 'may_lose: 30s' for asynchronous

    input.yaml:15:3: note[FL401] 'sentinels' has an even number of voters

- name: check-manual-failover
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {a: [n1], b: [n2], c: [n3]}
      services:
        k: {system: primary-standby, failover: manual, survive: [rack], replicas: [n1, n2]}
        l: {system: primary-standby, failover: manual, survive: [rack], replicas: [n1, n2, n3]}
  run: check input.yaml --quiet --select FL202
  exit: 1
  stdout: |
    input.yaml:5:60: error[FL202] 'k' loses recent writes if rack a fails
      |
    5 |   k: {system: primary-standby, failover: manual, survive: [rack], replicas: [n1, n2]}
      |                                                            ^~~~
      = why: its primary is there, and the other copies can lag by 1 s
      = fix: set 'ack: insync', 'failover: auto' and 'elect: 60s' for k
      = and: set 'role: voter' for k on n2
      = how: use a synchronous standby, if possible, and a failover manager
      = cost: commits wait for a standby; the old primary needs fencing
      = or: to accept the risk, set 'may_lose: 1s' for k
      = remains: 'k' stops if rack a fails

    input.yaml:6:60: error[FL202] 'l' loses recent writes if rack a fails
      |
    6 |   l: {system: primary-standby, failover: manual, survive: [rack], replicas: [n1, n2, n3]}
      |                                                            ^~~~
      = why: its primary is there, and the other copies can lag by 1 s
      = fix: set 'ack: insync', 'failover: auto' and 'elect: 60s' for l
      = and: set 'role: voter' for l on n2
      = how: use a synchronous standby, if possible, and a failover manager
      = cost: commits wait for a standby; the old primary needs fencing
      = or: to accept the risk, set 'may_lose: 1s' for l
      = remains: 'l' stops if rack a fails

- name: check-many-notes
  files:
    input.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {az-1: [n1, n2], az-2: [n3], az-3: [n4]}
      services:
        kv: {replicas: [n1, n3, n4]}
      rules:
        rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", message: "row {x}", severity: note}
        bad: {sql: "select 1 as n", message: "an error"}
  run: check input.yaml
  exit: 1
  stdout: |
    input.yaml:8:3: error[FL501] bad: an error
      |
    8 |   bad: {sql: "select 1 as n", message: "an error"}
      |   ^~~

    input.yaml:7:3: note[FL501] rows: row 1
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 2
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 3
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 4
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 5
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 6
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 7
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 8
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 9
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 10
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 11
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 12
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 13
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 14
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 15
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 16
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 17
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 18
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 19
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 20
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 21
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 22
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 23
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 24
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 25
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 26
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 27
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 28
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 29
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 30
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 31
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 32
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 33
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 34
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 35
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 36
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 37
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 38
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 39
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 40
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 41
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 42
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 43
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 44
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 45
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 46
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 47
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 48
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 49
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 50
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 51
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 52
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 53
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 54
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 55
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 56
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 57
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 58
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 59
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 60
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 61
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 62
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 63
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 64
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 65
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 66
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 67
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 68
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 69
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 70
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 71
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 72
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 73
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 74
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 75
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 76
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 77
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 78
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 79
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 80
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 81
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 82
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 83
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 84
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 85
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 86
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 87
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 88
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 89
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 90
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 91
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 92
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 93
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 94
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 95
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 96
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 97
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 98
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 99
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 100
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 101
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 102
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 103
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 104
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 105
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 106
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 107
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 108
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 109
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 110
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 111
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 112
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 113
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 114
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 115
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 116
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 117
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 118
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 119
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 120
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 121
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 122
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 123
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 124
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 125
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 126
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 127
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 128
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 129
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 130
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 131
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 132
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 133
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 134
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 135
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 136
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 137
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 138
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 139
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 140
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 141
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 142
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 143
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 144
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 145
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 146
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 147
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 148
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 149
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 150
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 151
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 152
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 153
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 154
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 155
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 156
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 157
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 158
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 159
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 160
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 161
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 162
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 163
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 164
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 165
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 166
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 167
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 168
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 169
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 170
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 171
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 172
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 173
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 174
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 175
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 176
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 177
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 178
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 179
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 180
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 181
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 182
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 183
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 184
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 185
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 186
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 187
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 188
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 189
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 190
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 191
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 192
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 193
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 194
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 195
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 196
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 197
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 198
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~

    input.yaml:7:3: note[FL501] rows: row 199
      |
    7 |   rows: {sql: "with recursive c(x) as (select 1 union all select x+1 from c where x<1000) select x from c", mess...
      |   ^~~~
    input.yaml: 801 more not shown

      If one fails  node        az
      kv            pauses 2 s  pauses 2 s

      assumes:  for kv, the system is raft, which needs a majority, since 'system' is not set
      more:     faultline explain FL501

    failed: 1 error (1000 notes)

- name: check-needs-sequence
  files:
    input.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        pd:
          replicas: [a1, b1, c1]
          survive: [az]
        web:
          write: any
          read: any
          rebuild: 0
          leader: none
          needs: {pd: down}
          survive: [az, node then az, node then node then node]
          replicas: [a2, b2, c2, a1]
  run: check input.yaml
  exit: 1
  stdout: |
    input.yaml:14:19: error[FL204] 'web' stops if a1 fails and then az b fails
       |
    14 |     survive: [az, node then az, node then node then node]
       |                   ^~~~~~~~~~~~
       = why: it needs pd
              pd has 1 of 3 replicas left, and needs 2 to write
       = lacks: 2 more AZs for pd, to add 2 replicas

    input.yaml:14:33: error[FL204] 'web' stops if a1 fails and then b1 fails
       |
    14 |     survive: [az, node then az, node then node then node]
       |                                 ^~~~~~~~~~~~~~~~~~~~~~~~
       = why: it needs pd
              pd has 1 of 3 replicas left, and needs 2 to write
       = no fix: none of the moves, replicas and settings that were tried helps

      If one fails  node          az
      pd            pauses 2 s  ✓ pauses 2 s
      web           pauses 1 s  ✓ pauses 1 s

      missed:   web  survive node then az: stops with a1, then az b
                     survive node then node then node: stops with a1, then b1
      assumes:  for pd, the system is raft, which needs a majority, since 'system' is not set

    failed: 2 of 4 requirements are missed

- name: check-other-sites
  files:
    aurora.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [writer], b: [reader-1], c: [reader-2]}
      services:
        orders: {system: aurora, replicas: [writer, reader-1, reader-2]}
    cities.yaml: |
      faultline: 1
      topology: {berlin: [n1, n2, n3], paris: [n4, n5, n6]}
      services:
        events: {system: cassandra, replication_factor: 3, replicas: [n1, n2, n3, n4, n5, n6]}
  steps:
    - run: check aurora.yaml
      exit: 0
      stdout: |
        aurora.yaml: no requirements are set. No single failure stops a service.
          = fix: add 'survive: [az]' to each service that must outlive the failure of one az

          If one fails  node         az
          orders        pauses 60 s  pauses 60 s

          assumes:  orders always has its storage volume
                    clients reconnect after a failover
          more:     --verbose shows how to verify the assumptions

        passed: no requirements are set
    - run: check cities.yaml
      exit: 0
      stdout: |
        cities.yaml:4:3: note[FL407] 'events' spans only two AZs
          |
        4 |   events: {system: cassandra, replication_factor: 3, replicas: [n1, n2, n3, n4, n5, n6]}
          |   ^~~~~~
          = why: losing one of them stops writes
                 if each az is a 'dc' of the system, write 'dc: az'
          = lacks: a third AZ for events

        cities.yaml: no requirements are set. Single points of failure:
          az berlin stops events
          az paris stops events
          = fix: add 'survive: [az]' to each service that must outlive the failure of one az

          If one fails  node        az
          events        pauses 2 s  DOWN

        passed: no requirements are set (1 note)

- name: check-scenario-names
  files:
    input.yaml: |
      faultline: 1
      levels: [host]
      topology: [h1, h2, h3, h4]
      services: {vms: {system: ceph, replicas: [h1, h2, h3]}}
      scenarios:
        repair: [kill h2]
        stop: [kill h3]
  steps:
    - run: check input.yaml
      exit: 0
      stdout: |
        input.yaml:6:3: note[FL419] the scenario 'repair' hides the action 'repair'
          |
        6 |   repair: [kill h2]
          |   ^~~~~~
          = why: in this file, 'repair' alone runs the scenario
          = fix: give it another name

        input.yaml:7:3: note[FL419] the scenario 'stop' hides the action 'stop'
          |
        7 |   stop: [kill h3]
          |   ^~~~
          = why: in this file, 'stop' alone runs the scenario
          = fix: give it another name

        input.yaml: no requirements are set. No single failure stops a service.
          = fix: add 'survive: [host]' to each service that must outlive the failure of one host

          If one fails  host
          vms           pauses 32 s

          assumes:  vms always has a majority of monitors
          more:     faultline explain FL419
                    --verbose shows how to verify the assumptions

        passed: no requirements are set (2 notes)
    - run: check input.yaml --format json
      exit: 0
      stdout: |
        {"faultline": 1, "files": [
          {"file": "input.yaml", "diagnostics": [
            {"code": "FL420", "severity": "note", "line": 4, "column": 12, "service": "vms", "message": "a dependency of 'vms' is not checked", "details": ["it depends on a majority of monitors, which the file lacks"], "hint": "add them with the system raft, and needs: {monitors: freeze}"},
            {"code": "FL419", "severity": "note", "line": 6, "column": 3, "message": "the scenario 'repair' hides the action 'repair'", "details": ["in this file, 'repair' alone runs the scenario"], "hint": "give it another name"},
            {"code": "FL419", "severity": "note", "line": 7, "column": 3, "message": "the scenario 'stop' hides the action 'stop'", "details": ["in this file, 'stop' alone runs the scenario"], "hint": "give it another name"}], "services": [
            {"name": "vms", "groups": 1, "tolerance": {"writes": {"host": 1}, "reads": {"host": 1}, "data": {"host": 2}}}]}], "summary": {"errors": 0, "warnings": 0, "notes": 3}}
    # the action, and the scenario
    - run: whatif --verbose input.yaml kill h1 then repair
      exit: 0
      stdout: |
        pause: if h1 fails, vms pauses.

          Service  Quorum              Now       Data  RPO  RTO
          vms      2 in sync, needs 2  no spare  safe  0    32 s

          why:     2 of 3 replicas are up
                   losing one more can cause an outage
          pauses:  32 s
                   detect 30 s + elect 2 s

        recovered: after 'repair', vms keeps running.

          Service  Quorum              Now      Data  RPO  RTO
          vms      3 in sync, needs 2  running  safe  0    0

          repairs:  1 new replica of vms on h4
                    begins after 10 min
          assumes:  vms keeps a majority of monitors
                    add them with the system raft, and needs: {monitors: freeze}
    - run: whatif --verbose input.yaml repair
      exit: 0
      stdout: |
        pause: if h2 fails, vms pauses.

          Service  Quorum              Now       Data  RPO  RTO
          vms      2 in sync, needs 2  no spare  safe  0    30 s

          why:     2 of 3 replicas are up
                   losing one more can cause an outage
          pauses:  30 s
                   detect 30 s

- name: check-untested
  files:
    input.yaml: |
      faultline: 1
      topology:
        eu:
          eu-a: {ra1: [m1], ra2: [m2]}
          eu-b: {rb1: [m3]}
      services:
        cache:
          survive: [node]
          rpo: 0s
          replicas: [m1]
        sessions:
          survive: [az + node, node then az]
          spread: {node: 1}
          replicas: [m1, m2, m3]
    load.yaml: |
      faultline: 1
      levels: [az, rack, node]
      topology: {a: [], b: []}
      domains: {az: {load: 30%}}
      services:
        db: {system: postgres-patroni, survive: {writes: [az], load: [az, rack]}, replicas: [a, b]}
        app: {system: load-balancer, survive: {load: {shared: 80%}}, replicas: [a, b]}
  steps:
    - run: check input.yaml
      exit: 1
      stdout: |
        input.yaml:12:15: error[FL201] 'sessions' stops if eu-a fails
        input.yaml:12:26: error[FL201] 'sessions' stops if eu-a fails
        input.yaml:12:15: error[FL202] 'sessions' loses recent writes if eu-a fails
        input.yaml:12:26: error[FL202] 'sessions' loses recent writes if eu-a fails
           = why: it has 1 of 3 replicas left, and needs 2 to write
           = lacks: a third AZ for sessions, to move 1 replica

        input.yaml:8:15: error[FL205] 'cache' is not tested against 'node'
          = why: the topology has no domain at level node
                 'levels' is not set, so eu is at level region, eu-a at az, ra1 at dc and m1 at rack
          = fix: add 'levels: [region, az, rack, node]'

        input.yaml:4:18: warning[FL425] nothing is at level node
          |
        4 |     eu-a: {ra1: [m1], ra2: [m2]}
          |                  ^~
          = why: 'm1' is at level rack
          = fix: list only the 4 levels of the topology in 'levels'
          = or: add the missing domains

        input.yaml:11:3: note[FL407] 'sessions' spans only two AZs

          If one fails  rack        dc          az    region
          cache         DOWN        DOWN        DOWN  DOWN
          sessions      pauses 2 s  pauses 2 s  DOWN  DOWN

          missed:    sessions  survive az + node: stops with eu-a
                               survive node then az: stops with eu-a
          in doubt:  cache     survive node: nothing to test
                               rpo 0: nothing to test
                     sessions  spread at most 1 per node: nothing to test
          assumes:   for cache and sessions, the system is raft, which needs a majority, since 'system' is not set
          more:      faultline explain FL205 FL425
                     --verbose shows each finding in its file

        failed: 2 of 5 requirements are missed (3 in doubt, 1 warning, 1 note)
    - run: check input.yaml --format json
      exit: 1
      stdout: |
        {"faultline": 1, "files": [
          {"file": "input.yaml", "diagnostics": [
            {"code": "FL425", "severity": "warning", "line": 4, "column": 18, "message": "nothing is at level node", "details": ["'m1' is at level rack"], "hint": "list only the 4 levels of the topology in 'levels'", "alternative": "add the missing domains"},
            {"code": "FL205", "severity": "error", "line": 8, "column": 15, "service": "cache", "message": "'cache' is not tested against 'node'", "details": ["the topology has no domain at level node", "'levels' is not set, so eu is at level region, eu-a at az, ra1 at dc and m1 at rack"], "hint": "add 'levels: [region, az, rack, node]'"},
            {"code": "FL407", "severity": "note", "line": 11, "column": 3, "service": "sessions", "group": "sessions", "message": "'sessions' spans only two AZs", "details": ["losing one of them stops writes"], "hint": "get a third AZ for sessions", "advice": [
              {"kind": "lacks", "lacks": {"service": "sessions", "level": "az", "count": 1, "replicas": 0, "moves": 0}}]},
            {"code": "FL201", "severity": "error", "line": 12, "column": 15, "service": "sessions", "group": "sessions", "domains": ["/eu/eu-a"], "message": "'sessions' stops if eu-a fails", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "get a third AZ for sessions, to move 1 replica", "advice": [
              {"kind": "lacks", "lacks": {"service": "sessions", "level": "az", "count": 1, "inside": "/eu", "replicas": 0, "moves": 1}}]},
            {"code": "FL202", "severity": "error", "line": 12, "column": 15, "service": "sessions", "group": "sessions", "domains": ["/eu/eu-a"], "message": "'sessions' loses recent writes if eu-a fails", "details": ["the 2 replicas there can acknowledge a write before the others have it"], "hint": "get a third AZ for sessions, to move 1 replica", "advice": [
              {"kind": "lacks", "lacks": {"service": "sessions", "level": "az", "count": 1, "inside": "/eu", "replicas": 0, "moves": 1}}]},
            {"code": "FL201", "severity": "error", "line": 12, "column": 26, "service": "sessions", "group": "sessions", "domains": ["/eu/eu-a"], "message": "'sessions' stops if eu-a fails", "details": ["it has 1 of 3 replicas left, and needs 2 to write"], "hint": "get a third AZ for sessions, to move 1 replica", "advice": [
              {"kind": "lacks", "lacks": {"service": "sessions", "level": "az", "count": 1, "inside": "/eu", "replicas": 0, "moves": 1}}]},
            {"code": "FL202", "severity": "error", "line": 12, "column": 26, "service": "sessions", "group": "sessions", "domains": ["/eu/eu-a"], "message": "'sessions' loses recent writes if eu-a fails", "details": ["the 2 replicas there can acknowledge a write before the others have it"], "hint": "get a third AZ for sessions, to move 1 replica", "advice": [
              {"kind": "lacks", "lacks": {"service": "sessions", "level": "az", "count": 1, "inside": "/eu", "replicas": 0, "moves": 1}}]}], "services": [
            {"name": "cache", "groups": 1, "tolerance": {"writes": {"region": 0, "az": 0, "dc": 0, "rack": 0, "node": null}, "reads": {"region": 0, "az": 0, "dc": 0, "rack": 0, "node": null}, "data": {"region": 0, "az": 0, "dc": 0, "rack": 0, "node": null}}},
            {"name": "sessions", "groups": 1, "tolerance": {"writes": {"region": 0, "az": 0, "dc": 1, "rack": 1, "node": null}, "reads": {"region": 0, "az": 0, "dc": 1, "rack": 1, "node": null}, "data": {"region": 0, "az": 0, "dc": 1, "rack": 1, "node": null}}}]}], "summary": {"errors": 5, "warnings": 1, "notes": 1}}
    - run: check load.yaml --quiet --select FL205
      exit: 1
      stdout: |
        load.yaml:6:69: error[FL205] 'db' is not tested against 'load'
          |
        6 |   db: {system: postgres-patroni, survive: {writes: [az], load: [az, rack]}, replicas: [a, b]}
          |                                                                     ^~~~
          = why: the topology has no domain at level rack
          = fix: place its replicas on domains at level rack
          = or: require a level that they are at, such as az

        load.yaml:7:49: error[FL205] 'app' is not tested against 'load'
          |
        7 |   app: {system: load-balancer, survive: {load: {shared: 80%}}, replicas: [a, b]}
          |                                                 ^~~~~~
          = why: the file has no shared domains
          = fix: list what its replicas share, such as a power feed, under 'shared'
          = or: remove the requirement

- name: generate-wrong
  why: rules that can't be followed are refused where they ask for too much
  files:
    keys.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: ['n-(1..9)'], b: ['n-(1..9)']}
      services:
        kv:
          groups:
            generate: {count: 10, replica: 3, spead: [az], method: copyset2}
        both:
          groups:
            generate: {count: 10, replicas: 3}
            other: [a/n-1]
    much.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: ['n-(1..9)'], b: ['n-(1..9)']}
      services:
        kv:
          groups:
            generate: {count: 90000000, replicas: 18}
    room.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: ['n-(1..9)'], b: ['n-(1..9)']}
      services:
        kv:
          groups:
            generate: {count: 10, replicas: 3, spread: {az: 1}}
        wide:
          groups:
            generate: {count: 10, replicas: 3, method: copyset, scatter: 18}
  steps:
    - run: check room.yaml
      exit: 1
      stdout: |
        room.yaml:7:42: error[FL066] spread like this, 3 replicas per shard don't fit on 18 domains; only 2 can be placed
          |
        7 |       generate: {count: 10, replicas: 3, spread: {az: 1}}
          |                                          ^~~~~~
          = fix: use fewer replicas, or allow more per domain in 'spread'

        room.yaml:10:68: error[FL066] a scatter width of 18 is impossible with 18 domains; the maximum is 17
           |
        10 |       generate: {count: 10, replicas: 3, method: copyset, scatter: 18}
           |                                                                    ^~
           = fix: reduce 'scatter', or use more domains

          more:  faultline explain FL066

        failed: 2 errors
    - run: check keys.yaml
      exit: 1
      stdout: |
        keys.yaml:7:7: error[FL023] 'generate' requires 'replicas', the number of replicas per shard
          |
        7 |       generate: {count: 10, replica: 3, spead: [az], method: copyset2}
          |       ^~~~~~~~

        keys.yaml:7:29: error[FL020] unknown key 'replica'
          |
        7 |       generate: {count: 10, replica: 3, spead: [az], method: copyset2}
          |                             ^~~~~~~
          = fix: did you mean 'replicas'?

        keys.yaml:7:41: error[FL020] unknown key 'spead'
          |
        7 |       generate: {count: 10, replica: 3, spead: [az], method: copyset2}
          |                                         ^~~~~
          = fix: did you mean 'spread'?

        keys.yaml:7:62: error[FL043] 'copyset2' is not a valid method
          |
        7 |       generate: {count: 10, replica: 3, spead: [az], method: copyset2}
          |                                                              ^~~~~~~~
          = fix: did you mean 'copyset'?

        keys.yaml:10:7: error[FL028] 'generate' can't be combined with listed shards
           |
        10 |       generate: {count: 10, replicas: 3}
           |       ^~~~~~~~
           = fix: split them into two services

          more:  faultline explain FL020 FL023 FL028 FL043

        failed: 5 errors
    - run: check much.yaml
      exit: 1
      stdout: |
        much.yaml:7:7: error[FL010] more than 100000000 nodes after expanding aliases, ranges and rules
          |
        7 |       generate: {count: 90000000, replicas: 18}
          |       ^~~~~~~~

          more:  faultline explain FL010

        failed: 1 error

- name: leader-outside-feed
  files:
    input.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [n1], b: [n2, n4], c: [n3]}
      shared: {feed: {members: [n2, n4]}}
      domains: {root: {price: 0.01}}
      services:
        k: {system: kafka-acks1, traffic: 10MB/s, survive: [shared], replicas: [n1, n2, n4]}
        any-leader: {system: kafka-acks1, traffic: 10MB/s, replicas: [n1, n2, n4]}
  steps:
    - run: check input.yaml --quiet --select FL415
      exit: 0
      stdout: |
        input.yaml:8:3: note[FL415] 'any-leader' is cheaper with its leader on n2
          |
        8 |   any-leader: {system: kafka-acks1, traffic: 10MB/s, replicas: [n1, n2, n4]}
          |   ^~~~~~~~~~
          = why: replication would cost 259.20 a month instead of 518.40
          = fix: list that replica first, and let the system prefer it as leader
    - run: suggest input.yaml --leaders
      exit: 0
      stdout: |
        reorder: 1 shard costs less with another leader.

          Service     Change        Per month  Now
          any-leader  lead from n2  259.20     518.40

- name: machines-of-others
  why: no database moves to an etcd machine
  files:
    input.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [pg-1, pg-4, etcd-1], b: [pg-2, etcd-2], c: [etcd-3]}
      services:
        etcd: {system: etcd, replicas: [etcd-1, etcd-2, etcd-3]}
        pg: {system: postgres-patroni-strict, spread: {zone: 1}, replicas: [pg-1, pg-2, pg-4]}
    with-spare.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [pg-1, pg-4, etcd-1], b: [pg-2, etcd-2], c: [etcd-3, spare]}
      services:
        etcd: {system: etcd, replicas: [etcd-1, etcd-2, etcd-3]}
        pg: {system: postgres-patroni-strict, spread: {zone: 1}, replicas: [pg-1, pg-2, pg-4]}
  steps:
    - run: check input.yaml --quiet --select FL101
      exit: 1
      stdout: |
        input.yaml:6:56: error[FL101] 'pg' has 2 replicas in zone a
          |
        6 |   pg: {system: postgres-patroni-strict, spread: {zone: 1}, replicas: [pg-1, pg-2, pg-4]}
          |                                                        ^
          = why: 'spread' allows 1 per zone
                 they are on node pg-1 and node pg-4
          = fix: move pg from pg-4 to a new machine in zone c
          = how: start Patroni there, let it catch up, then stop the old member
    - run: suggest input.yaml
      exit: 0
      stdout: |
        no move found: 1 service still misses requirements.

          Service  Misses             Why
          pg       spread: {zone: 1}  other services have the machines it needs

          fix:  move pg from pg-4 to a new machine in zone c
                  how: start Patroni there, let it catch up, then stop the old member
    - run: can input.yaml kill pg-1
      exit: 1
      stdout: |
        no: pg-1 can't be killed. pg would pause.

          Service  Quorum         Then
          pg       2 up, needs 2  pauses 40 s

          instead:  etcd-1, etcd-2 or c can be killed
                    if the pause is acceptable, add: --pause 40s
          assumes:  pg-1 leads pg, because it is listed first
    - run: check with-spare.yaml --quiet --select FL101
      exit: 1
      stdout: |
        with-spare.yaml:6:56: error[FL101] 'pg' has 2 replicas in zone a
          |
        6 |   pg: {system: postgres-patroni-strict, spread: {zone: 1}, replicas: [pg-1, pg-2, pg-4]}
          |                                                        ^
          = why: 'spread' allows 1 per zone
                 they are on node pg-1 and node pg-4
          = fix: move pg from pg-4 to spare
          = how: start Patroni there, let it catch up, then stop the old member
    - run: suggest with-spare.yaml
      exit: 0
      stdout: |
        fixable: moving 1 replica meets all requirements.

          Service  Move           Across
          pg       pg-4 to spare  a to c
    - run: can with-spare.yaml kill pg-1
      exit: 1
      stdout: |
        no: pg-1 can't be killed. pg would pause.

          Service  Quorum         Then
          pg       2 up, needs 2  pauses 40 s

          instead:  etcd-1, etcd-2 or c can be killed
                    if the pause is acceptable, add: --pause 40s
          assumes:  pg-1 leads pg, because it is listed first

- name: one-group
  fixture: one-group
  steps:
    - run: check input.yaml
      exit: 0
      stdout: |
        input.yaml: no requirements are set. No single failure stops a service.
          = fix: add 'survive: [dc]' to each service that must outlive the failure of one dc

          If one fails  node         dc
          s             pauses 11 s  pauses 11 s

        passed: no requirements are set
    - run: whatif --verbose input.yaml
      exit: 0
      stdout: |
        ok: with everything up, s keeps running.

          Service  Quorum         Now      Data  RPO  RTO
          s        3 up, needs 2  running  safe  0    0

- name: shop
  fixture: shop
  run: check input.yaml
  exit: 1
  stdout: |
    input.yaml:32:15: error[FL201] 'carts-0' stops if eu-1 fails
    input.yaml:32:15: error[FL202] 'carts-0' loses its data if eu-1 fails
       |
    32 |     survive: [az]
       |               ^~
       = why: it has all its replicas there
       = fix: move carts-0 from n2 to n5
       = and: move carts-0 from n3 to n6

      If one fails  node    rack        dc      az          region  shared
      orders        7 s   ✓ pauses 7 s  7 s   ✓ pauses 7 s  DOWN    DOWN
      carts         6 s     DOWN        DOWN  ✕ DOWN        DOWN    DOWN
      archive       DOWN    DOWN        DOWN    DOWN        DOWN    ok

      more:  faultline suggest input.yaml

    failed: 1 of 3 requirements is missed

- name: unknown-locations
  why: 'unknown is no third zone: not for advice, not for moves'
  files:
    input.yaml: |
      faultline: 1
      levels: [az, rack, node]
      topology:
        lake: {r1: [a1, a2], r2: [a3]}
        hill: {r1: [b1, b2]}
        unknown: {unknown-rack: [u1, u2, u3]}   # printed no rack
      services:
        in-two-zones: {system: etcd, survive: [az], replicas: [a1, a3, b1]}
        partly-known: {system: etcd, survive: [az], replicas: [a1, u1, u2]}
        spread: {system: etcd, spread: {az: 1}, replicas: [a1, u1, u2]}
        # two zones at least, so nothing is said of a third
        no-advice: {system: etcd, replicas: [a1, u1, u2]}
        advice: {system: etcd, replicas: [a1, b1, b2]}
        racks: {system: etcd, survive: [rack], replicas: [u1, b1, u2]}
  steps:
    - run: check input.yaml
      exit: 1
      stdout: |
        input.yaml:8:42: error[FL201] 'in-two-zones' stops if lake fails
        input.yaml:8:42: error[FL202] 'in-two-zones' loses recent writes if lake fails
          = why: it has 1 of 3 replicas left, and needs 2 to write
          = lacks: one more AZ for in-two-zones, to move 1 replica

        input.yaml:9:42: error[FL201] 'partly-known' stops if az unknown fails
          = why: it has 1 of 3 replicas left, and needs 2 to write
                 the az of the machines in 'unknown' is not known, so they may fail together
          = fix: move these machines to their az in the topology
          = or: import them again with '--topology FILE'

        input.yaml:9:42: error[FL202] 'partly-known' loses recent writes if az unknown fails
          = why: the 2 replicas there can acknowledge a write before the others have it
                 the az of the machines in 'unknown' is not known, so they may fail together
          = fix: move these machines to their az in the topology
          = or: import them again with '--topology FILE'

        input.yaml:10:39: error[FL101] 'spread' has 2 replicas in az unknown
           = why: 'spread' allows 1 per AZ
                  the az of the machines in 'unknown' is not known, so they may fail together
           = fix: move these machines to their az in the topology
           = or: import them again with '--topology FILE'

        input.yaml:14:35: error[FL201] 'racks' stops if unknown-rack fails
           = why: it has 1 of 3 replicas left, and needs 2 to write
                  the rack of the machines in 'unknown-rack' is not known, so they may fail together
           = fix: move these machines to their rack in the topology
           = or: import them again with '--topology FILE'

        input.yaml:14:35: error[FL202] 'racks' loses recent writes if unknown-rack fails
           = why: the 2 replicas there can acknowledge a write before the others have it
                  the rack of the machines in 'unknown-rack' is not known, so they may fail together
           = fix: move these machines to their rack in the topology
           = or: import them again with '--topology FILE'

        input.yaml:13:3: note[FL407] 'advice' spans only two AZs

          If one fails  node          rack          az
          in-two-zones  pauses 2 s    pauses 2 s  ✕ DOWN
          partly-known  pauses 2 s    DOWN        ✕ DOWN
          spread        pauses 2 s    DOWN          DOWN
          no-advice     pauses 2 s    DOWN          DOWN
          advice        pauses 2 s    DOWN          DOWN
          racks         pauses 2 s  ✕ DOWN          DOWN

          missed:  spread  spread at most 1 per az: 2 in az unknown
          more:    faultline explain FL101 FL201 FL202
                   --verbose shows each finding in its file

        failed: 4 of 4 requirements are missed (1 note)
    - run: suggest input.yaml
      exit: 0
      stdout: |
        partly fixable: moving 3 replicas helps, but 1 service needs more.

          Service       Move      Across
          partly-known  u1 to b2  unknown to hill
          spread        u1 to b2  unknown to hill
          racks         u2 to a2  unknown to lake

          unknown:  the az of u1 and other machines is unknown
                    the rack of u1 and other machines is unknown
          slower:   racks  writes take 1.5 ms instead of 100 us (estimated)

          Service       Misses       Why
          in-two-zones  survive: az  in 2 AZs, a failure can leave 1 of 3, and it needs 2

          fix:  get one more AZ for in-two-zones, to move 1 replica
    - run: render input.yaml --size 80x12
      exit: 0
      stdout: |2
         input.yaml (simulation)                       Replicas  Map  Shards  Timeline
          ALL SERVICES UP   4 requirements are missed.
                         lake      hill      unknown   Quorum         If lake fails
         in-two-zones !  ★ a1 ● a3 ● b1      ·         3 up, needs 2  down
         partly-known !  ★ a1      ·         ● u1 ● u2 3 up, needs 2  no spare
         spread !        ★ a1      ·         ● u1 ● u2 3 up, needs 2  no spare
         no-advice !     ★ a1      ·         ● u1 ● u2 3 up, needs 2  no spare
         would stop      1*        1                   ↓ 2 more
         ─ If lake fails ───────────────────────────────────── 16 more lines: press 3 ─
         in-two-zones would stop.
         ─ Nothing real is touched. ───────────────────────────────────────────────────
         ←↑↓→ choose   K kill lake   S fix   M move   Enter zoom in   ? help   q quit

- name: range-in-a-list-braces
  why: YAML itself rejects this in a list on one line.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      web: {system: stateless, replicas: [n{1..4}]}
  run: check FILE
  text: ['web\(1\.\.4\)']

- name: external-in-the-table
  why: Nothing is known about what it survives.
  yaml: |
    faultline: 1
    levels: [region, zone, node]
    topology:
      east: {a: [n1], b: [n2], c: [n3, n4]}
      west: {x: [w1], y: [w2]}
    services:
      pay: {system: stripe}
      db: {system: etcd, replicas: [n1, n2, n3], survive: [zone]}
  run: check FILE
  exit: 0
  text: ["pay +- +- +-\n"]

- name: unsure-passes-1
  why: With the default of 3 copies, two nodes take some range's quorum. The last line must not say passed.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: cockroachdb, replicas: [n1, n2, n3, n4, n5], survive: [2 node]}
  run: check FILE
  not_text: ['(?m)^passed']

- name: bad-advice-3
  why: Nothing suggests that a dashboard needs the backups.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      db: {system: etcd, replicas: [a, b, c], survive: [node]}
      dumps: {system: backup, replicas: [c], needs: [db]}
      grafana: {system: stateless, replicas: [a]}
  run: check FILE
  not_text: ['needs: \[dumps\]']

- name: contradiction-1
  why: One requirement is said to fail and to be survived.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {a: [k1, k2], b: [k3]}
    services:
      kafka: {system: kafka, min.insync.replicas: 2, replicas: [k1, k2, k3], survive: [rack]}
  run: check FILE
  exit: 1
  not_text: ['\] ''kafka'' survives ''rack''']

- name: doubt-reaches-dependents
  why: One warning settles both, but neither requirement is met.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: cockroachdb, replicas: [a1, a2, b1, b2, c1], survive: [2 node]}
      app: {system: stateless, replicas: [a1, b1, c1], needs: [db], survive: [2 node]}
  run: check FILE
  exit: 0
  text:
    - 'in doubt: +db +survive 2 node: may stop'
    - 'app +survive 2 node: may stop'
    - "\ncan't tell: 2 of 2 requirements are in doubt"
  not_text: ['assumes:']

- name: doubt-stays-if-ignored
  why: Hiding the warning settles nothing.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: cockroachdb, replicas: [n1, n2, n3, n4, n5], survive: [2 node]}
  run: check FILE --ignore FL430
  exit: 0
  text: ['in doubt: +db +survive 2 node']
  not_text: ['(?m)^passed', FL430]

- name: doubt-in-a-hook
  why: A hook is silent only if it passes.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: cockroachdb, replicas: [n1, n2, n3, n4, n5], survive: [2 node]}
  run: check FILE --if-ours
  exit: 0
  text:
    - FL430
    - "\ncan't tell:"

- name: doubt-of-a-location
  why: n3 may be in a or b.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1], b: [n2], unknown: [n3]}
    services:
      db: {system: etcd, replicas: [n1, n2, n3], survive: [zone]}
  run: check FILE
  exit: 0
  text: [FL422, 'db +pauses 2 s +\? pauses']
  not_text: ['(?m)^passed']

- name: doubt-of-a-stated-location
  why: The file itself says that the zone of c1 is unknown.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: etcd, replicas: [a1, b1, c1], survive: [zone]}
    doubts:
      moved: {text: c1 may have moved, reading: location, level: zone, machines: [c1]}
  run: check FILE
  exit: 0
  text: [FL422, c1 may have moved]
  not_text: ['(?m)^passed']

- name: doubt-of-an-unchecked-target
  why: Without 'survive', no failure tests 'rto'.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: etcd, replicas: [a1, b1, c1], rto: 30s}
  run: check FILE
  exit: 0
  text: [FL410, 'in doubt: +db +rto 30 s']
  not_text: ['(?m)^passed']

- name: doubt-of-many-combinations
  why: The search ended early.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [n-(1..60)], b: [m1]}
    services: {s: {write: all, survive: {data: node then 20 node}, replicas: [n-(1..60)]}}
  run: check FILE
  exit: 0
  text: [FL411, 'in doubt: .*too many combinations']
  not_text: ['(?m)^passed']

- name: doubt-of-untested-services
  why: The level is reported once, and tests neither service.
  yaml: |
    faultline: 1
    topology: [a, b, c]
    services:
      s: {survive: [node], replicas: [a]}
      t: {survive: [node], replicas: [b]}
  run: check FILE
  exit: 1
  text: ['in doubt: +s +survive node: nothing', 't +survive node: nothing']

- name: missed-stays-if-suppressed
  why: An ignore comment accepts a finding, and meets no requirement.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: etcd, replicas: [a1, a2, b1], survive: [zone]}  # faultline:ignore FL201,FL202 -- planned
  run: check FILE
  exit: 0
  text: [✕ DOWN, '\(2 suppressed\)']

- name: missed-before-any-failure
  why: The only finding is at the quorum, not at the requirement.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {write: 4, replicas: [a1, b1, c1], survive: [zone]}
  run: check FILE
  exit: 1
  text: [✕ READ-ONLY]

- name: implied-findings-are-not-printed
  why: The error says it all.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {a: [k1, k2], b: [k3]}
    services:
      kafka: {system: kafka, min.insync.replicas: 2, replicas: [k1, k2, k3], survive: [rack]}
  run: check FILE
  exit: 1
  text: [FL201]
  not_text: [FL430, FL408]

- name: assumption-is-a-line
  why: A missing quorum is no note.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      cache: {system: redis-sentinel, replicas: [a1, b1]}
      db: {system: etcd, replicas: [a1, a2, b1, c1], survive: [node]}
  run: check FILE
  exit: 0
  text:
    - 'assumes: .*sentinels'
    - "\npassed: 1 requirement is met \\(1 note\\)"
  not_text: [FL420]

- name: assumption-that-fails-is-printed
  why: A finding that fails the run is always printed.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      cache: {system: redis-sentinel, replicas: [a1, b1]}
      db: {system: etcd, replicas: [a1, a2, b1, c1], survive: [node]}
  run: check FILE --fail-on note
  exit: 1
  text: ['note\[FL420\]']
  not_text: ['assumes:']

- name: hook-that-passes-is-silent
  why: It has notes and assumptions, but no warning.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      cache: {system: redis-sentinel, replicas: [a1, b1]}
      db: {system: etcd, replicas: [a1, a2, b1, c1], survive: [node]}
  run: check FILE --if-ours
  exit: 0
  not_text: ['\S']

- name: root-cause-gets-the-fix
  why: web needs api, which needs the cache.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      web: {system: stateless, replicas: [a1, b1], needs: [api], survive: [zone]}
      api: {system: stateless, replicas: [a1, b1], needs: [cache]}
      cache: {system: stateless, replicas: [a1]}
  run: check FILE
  exit: 1
  text: ['it needs api, which waits for cache', cache runs only on a1, 'fix: add an instance of cache on b2']

- name: no-data-for-a-witness
  why: The third site has only a witness.
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {fra: [f1, f2], muc: [m1], tie: [w1]}
    services:
      san: {system: raft, replicas: [f1, m1, {at: w1, role: witness}]}
      queue: {system: raft, replicas: [f1, f2, m1], survive: [site]}
  run: check FILE
  exit: 1
  text: ['lacks: one more site']
  not_text: ['fix:.*\b(tie|w1)\b']

- name: no-invented-service
  why: The zones of a bucket are no service.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {us: [a, b, c], eu: [d, e, f]}
    services:
      app: {system: stateless, replicas: [a, d], needs: [files], survive: [region]}
      files: {system: s3, replicas: [us]}
  run: check FILE
  exit: 1
  text:
    - it needs files
    - "\nfailed: 1 requirement is missed\n"
  not_text: ['\(azs\)']

- name: doubt-is-no-passed-test
  why: JUnit reports list only requirements that are met as tests of their own.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: cockroachdb, replicas: [n1, n2, n3, n4, n5], survive: [2 node]}
  run: check FILE -f junit
  exit: 0
  text: [FL430]
  not_text: ['name="db: survive']

- name: ranges-too-large-in-a-file
  why: A small file must not need gigabytes.
  yaml: |
    faultline: 1
    levels: [node]
    topology: ['n(1..100000)']
    scenarios: {s: [&k 'kill n(1..100000)', *k, *k, *k, *k, *k, *k, *k, *k, *k, *k, *k, *k, *k, *k, *k, *k, *k, *k, *k, *k, *k, *k]}
  run: check FILE
  exit: 1
  text: ['FL010.*ranges in steps']

- name: replication-factor-by-datacenter
  why: CQL has a number for each datacenter.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {system: cassandra, replication_factor: {r1: 2, r2: 1}, replicas: [n1, n3, n4]}
  run: check FILE
  exit: 1
  text: ['FL022.*single number', applies to each datacenter]

- name: check-repeats-topology
  why: A recommended command needs the locations, too.
  files:
    topics.txt: |
      Topic: t	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: t	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3
    racks.csv: |
      node,rack
      broker-1,r1
      broker-2,r1
      broker-3,r2
  run: check topics.txt --topology racks.csv --tolerance
  text: [topics.txt --topology racks.csv]

- name: topology-with-a-placement
  why: An option without an effect isn't ignored silently.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
  files:
    topics.txt: |
      Topic: t	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: t	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3
    racks.csv: |
      node,rack
      broker-1,r1
      broker-2,r1
      broker-3,r2
  run: check FILE --topology racks.csv
  exit: 0
  text: [--topology is ignored]

- name: check-without-assume
  why: The file doesn't confirm zone redundancy.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {r: [a, b, c]}
    services:
      db: {system: azure-sql, survive: [az], replicas: [r]}
  run: check FILE
  text: [in doubt]

- name: check-with-assume
  why: --assume settles that, as it does for can.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {r: [a, b, c]}
    services:
      db: {system: azure-sql, survive: [az], replicas: [r]}
  run: check FILE --assume '*'
  exit: 0
  text: [passed]
  not_text: [in doubt, no doubt]

- name: replica-on-zone-3
  why: A single server is in one of the zones, so an app that needs it does not survive every zone.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {us-east-1: [a, b, c]}
    services:
      db: {system: primary-backup, replicas: [us-east-1]}
      web: {system: stateless, replicas: [a, b], needs: [db], survive: [az]}
  run: check FILE
  not_text: ['(?m)^passed']

- name: bracket-range-1
  why: web[1-4] means four machines. Expand it, or point to web(1..4).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: ["web[1-4]"], r2: [db1]}
    services:
      web: {system: stateless, replicas: ["web[1-4]"], survive: [node]}
  run: check FILE
  text: ['\(1\.\.4\)|(?:^|\n)passed']

- name: external-1
  why: A provider outside fails with none of our zones.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, mon], b: [n2], c: [n3]}
    services:
      payments: {system: external}
      shop: {system: stateless, replicas: [n1, n2], needs: [payments], survive: [zone]}
  run: check FILE
  exit: 0

- name: external-with-replicas
  why: It has no replicas.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {us: [a, b, c], eu: [d, e]}
    services:
      pay: {system: external, replicas: [a]}
  run: check FILE
  exit: 1
  text: [has no replicas]

- name: about-and-own-keys
  why: A service can have a description, an owner and links.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [n1, n2], b: [n3, n4], c: [n5, n6]}
    services:
      db: {system: stateless, replicas: [n1], about: the shop, x-owner: web, x-links: {wiki: here}}
  run: check FILE
  exit: 0

- name: pause
  why: Without an 'rto', a pause of 15 min is met, but gets a note.
  yaml: |
    faultline: 1
    levels: [region]
    topology: [we, ne]
    services:
      db: {system: cosmosdb, replicas: [we, ne]}
      web: {system: stateless, replicas: [we, ne], needs: [db], survive: [region]}
  run: check FILE
  text: ['note\[FL435\] ''web'' pauses 15 min', web +✓ pauses 15 min]

- name: two-regions-gcs
  why: Buckets are copied to other regions asynchronously (Cloud Storage manual, availability and durability).
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {us: [a, b, c], eu: [d, e, f]}
    services:
      b: {system: gcs, replicas: [us, eu], survive: [zone, region]}
  run: check FILE
  exit: 0
  text: [FL430, 'b +✓ ok +\? ok']

- name: two-regions-settled
  why: With its lag, the loss is known.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {us: [a, b, c], eu: [d, e, f]}
    services:
      b: {system: gcs, replicas: [us, eu], ack: 1, lag: 15m, may_lose: 1h, survive: [region]}
  run: check FILE
  exit: 0
  text: [✓ loses 15 min, '(?m)^passed:']
  not_text: [warning]

- name: offline-data
  why: A cell says if no copy is left.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      a: {system: single, replicas: [n1]}
      b: {system: single, replicas: [n1, {at: n2, role: backup}]}
  run: check FILE
  exit: 0
  text: ['a +DOWN, data offline', "b +DOWN\n"]

- name: own-pods-without-needs
  why: A default would let a quorum pass with one pod.
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {r: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}}
    systems:
      ledger: {like: raft, names: [acme-db], shard_name: [journal, journals], kubernetes: {images: [ledger]}}
    services:
      s: {system: Acme DB, survive: [az], shards: {j1: [a1, a2, b1], j2: [a1, a2, c1]}}
  run: check FILE
  exit: 1
  text: [':5:\d+: error.*requires ''needs''']

- name: own-pods-with-a-typo
  why: Nothing is dropped silently.
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {r: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}}
    systems:
      ledger: {like: raft, names: [acme-db], shard_name: [journal, journals], kubernetes: {image: [ledger], needs: majority}}
    services:
      s: {system: Acme DB, survive: [az], shards: {j1: [a1, a2, b1], j2: [a1, a2, c1]}}
  run: check FILE
  exit: 1
  text: [did you mean 'images']

- name: own-pods-with-a-tag
  why: It would never match.
  yaml: |
    faultline: 1
    levels: [region, az, node]
    topology: {r: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}}
    systems:
      ledger: {like: raft, names: [acme-db], shard_name: [journal, journals], kubernetes: {images: ["ledger:2"], needs: majority}}
    services:
      s: {system: Acme DB, survive: [az], shards: {j1: [a1, a2, b1], j2: [a1, a2, c1]}}
  run: check FILE
  exit: 1
  text: [without its tag]

- name: unsure-passes-1-2
  why: With the default of 3 copies, two nodes take some range's quorum. The last line must not say passed.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4, n5]
    services:
      db: {system: cockroachdb, replicas: [n1, n2, n3, n4, n5], survive: [2 node]}
  run: check FILE
  not_text: ['(?m)^passed']

- name: bad-advice-3-2
  why: Nothing suggests that a dashboard needs the backups.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      db: {system: etcd, replicas: [a, b, c], survive: [node]}
      dumps: {system: backup, replicas: [c], needs: [db]}
      grafana: {system: stateless, replicas: [a]}
  run: check FILE
  not_text: ['needs: \[dumps\]']

- name: contradiction-1-2
  why: One requirement is said to fail and to be survived.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {a: [k1, k2], b: [k3]}
    services:
      kafka: {system: kafka, min.insync.replicas: 2, replicas: [k1, k2, k3], survive: [rack]}
  run: check FILE
  exit: 1
  not_text: ['\] ''kafka'' survives ''rack''']

- name: survive-a-level-without-domains
  why: >-
    The names of the topology end above the last level, so a goal on that level has nothing to test, and a single replica
    passes it. Something must say so.
  yaml: |
    faultline: 1
    topology:
      eu:
        eu-a:
          rack-a1: [node-1]
          rack-a2: [node-2]
    services:
      cache:
        survive: [node]
        replicas: [node-1]
  run: check FILE --quiet --fail-on note
  exit: 1
  text: ['FL[0-9][0-9][0-9].*\bnode\b']

- name: survive-a-node-with-its-levels-told
  why: With the levels named, the single replica is found.
  yaml: |
    faultline: 1
    levels: [region, az, rack, node]
    topology:
      eu:
        eu-a:
          rack-a1: [node-1]
          rack-a2: [node-2]
    services:
      cache:
        survive: [node]
        replicas: [node-1]
  run: check FILE --format json
  exit: 1
  codes: [FL201]

- name: system-stateless
  why: People call an app without data stateless. The name is accepted.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a1, a2, a3]
    services:
      app: {system: stateless, replicas: [a1, a2, a3]}
  run: check FILE
  exit: 0

- name: an-app-without-a-system
  why: A plain list is a raft group, so one of two web servers is no majority. The note must say so, and name the system for apps.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [w1], rack-2: [w2]}
    services:
      web: {replicas: [w1, w2]}
  run: check FILE --quiet
  text: ['(?i)raft', stateless]

- name: type-of-a-service
  why: The key is called system.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {type: kafka, replicas: [a, b, c]}
  run: check FILE --quiet
  text: [did you mean 'system']

- name: pgbouncer
  why: A proxy has no data of its own. The name is accepted.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: pgbouncer, replicas: [a, b]}
  run: check FILE --quiet
  exit: 0

- name: longhorn-default-for-each-engine
  why: Current releases have a value for each data engine. This is the default (settings reference, 1.13).
  yaml: |
    faultline: 1
    levels: [region]
    topology: [a, b, c]
    services:
      db: {system: longhorn, replicas: [a, b, c]}
  files:
    settings.txt: |
      + : db
      + kubectl -n longhorn-system get settings.longhorn.io engine-replica-timeout
      NAME                     VALUE                 APPLIED   AGE
      engine-replica-timeout   {"v1":"8","v2":"8"}   true      9d
  run: check FILE settings.txt --format json
  exit: 0
  not_codes: [FL096]

- name: longhorn-other-value-in-a-table
  why: The other columns are no part of the value, and each engine counts.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: longhorn, replicas: [n1, n2, n3]}
  files:
    settings.txt: |
      + : db
      + kubectl -n longhorn-system get settings.longhorn.io engine-replica-timeout
      engine-replica-timeout   {"v1":"8","v2":"30"}   true   9d
  run: check FILE settings.txt --format json
  exit: 0
  codes: [FL096]
  text: [is 30]
  not_text: ['(?i)9d']
