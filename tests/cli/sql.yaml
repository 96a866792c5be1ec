- name: roles-by-shard
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      systems:
        own: {like: etcd}
        locked: {assumes: [{text: a lock service, service: locks, system: own, mode: freeze}]}
      services:
        db:
          system: galera
          shards:
            one: [n1, {at: n3, role: replica}]
            two: [n1, n2, {at: n3, role: replica}]
            primaries: [{at: n1, role: primary}, {at: n2, role: primary}, {at: n3, role: replica}]
        c: {system: own, replicas: [n1, n2, n3]}
        app: {system: locked, needs: {c: freeze}, replicas: [n1, n2, n3]}
  steps:
    # what 'replica' means depends on the other members of each shard
    - run: sql input.yaml "select grp, role from replicas where node = '/n3' and grp < 3"
      exit: 0
      stdout: |
        grp  role
        ---  -------
          0  voter
          1  standby
          2  standby
    # an assumption can name a system of the file
    - run: check --quiet --select FL420 input.yaml
      exit: 0
      stdout: ''

- name: sql-after
  steps:
    # what is sent is of the same state as what stands beside it
    - run: sql - "SELECT name, status, sent FROM services"
      stdin: |
        faultline: 1
        levels: [az, node]
        topology: {a: [a1], b: [b1], c: [c1]}
        services:
          app: {traffic: 1MB/s, survive: [az], replicas: [a1, b1, c1]}
      exit: 0
      stdout: |
        name  status     sent
        ----  ------  -------
        app   ok      2000000
    - run: sql - "SELECT name, status, sent FROM services" --after "kill a"
      stdin: |
        faultline: 1
        levels: [az, node]
        topology: {a: [a1], b: [b1], c: [c1]}
        services:
          app: {traffic: 1MB/s, survive: [az], replicas: [a1, b1, c1]}
      exit: 0
      stdout: |
        name  status      sent
        ----  -------  -------
        app   at-risk  1000000
    - run: sql - "SELECT name, status, sent FROM services" --after "kill a b"
      stdin: |
        faultline: 1
        levels: [az, node]
        topology: {a: [a1], b: [b1], c: [c1]}
        services:
          app: {traffic: 1MB/s, survive: [az], replicas: [a1, b1, c1]}
      exit: 0
      stdout: |
        name  status  sent
        ----  ------  ----
        app   down       0
    - run: sql - "SELECT s.name, t.name, f.sent FROM flows f JOIN domains s ON s.id = f.source JOIN domains t ON t.id = f.target" --after "kill a"
      stdin: |
        faultline: 1
        levels: [az, node]
        topology: {a: [a1], b: [b1], c: [c1]}
        services:
          app: {traffic: 1MB/s, survive: [az], replicas: [a1, b1, c1]}
      exit: 0
      stdout: |
        name  name:1     sent
        ----  ------  -------
        b     c       1000000
    - run: sql - "SELECT count(*) FROM flows WHERE sent > 0" --after "kill a b"
      stdin: |
        faultline: 1
        levels: [az, node]
        topology: {a: [a1], b: [b1], c: [c1]}
        services:
          app: {traffic: 1MB/s, survive: [az], replicas: [a1, b1, c1]}
      exit: 0
      stdout: |
        count(*)
        --------
               0
    # a leader has its id in the table of replicas, also after members have changed
    - run: sql - "SELECT d.name FROM outcomes('remove app a') o JOIN replicas r ON r.id = o.leader JOIN domains d ON d.id = r.domain"
      stdin: |
        faultline: 1
        levels: [az, node]
        topology: {a: [a1], b: [b1], c: [c1]}
        services:
          app: {traffic: 1MB/s, survive: [az], replicas: [a1, b1, c1]}
      exit: 0
      stdout: |
        name
        ----
        b1

- name: sql-bad
  steps:
    - run: sql
      exit: 2
      stderr: |
        faultline sql: no input file; name one, or use '-' for standard input
        try 'faultline sql --help'
    - run: sql ../../../topologies/two-azs.yaml
      exit: 2
      stderr: |
        faultline sql: missing query; pass one quoted SELECT statement
        try 'faultline sql --help'
    - run: sql ../../../topologies/two-azs.yaml "SELECT 1" "SELECT 2"
      exit: 2
      stderr: |
        faultline sql: too many arguments; quote the SELECT statement
        try 'faultline sql --help'
    - run: sql ../../../topologies/two-azs.yaml --tables "SELECT 2"
      exit: 2
      stderr: |
        faultline sql: --tables can't be combined with a query
        try 'faultline sql --help'
    - run: sql ../../../topologies/two-azs.yaml --rows 0 "SELECT 2"
      exit: 2
      stderr: |
        faultline sql: option '--rows' needs a whole number from 1 to 1000000000, not '0'
        try 'faultline sql --help'
    - run: sql ../../../topologies/two-azs.yaml --format xml "SELECT 2"
      exit: 2
      stderr: |
        faultline sql: option '--format' is text, csv or json, not 'xml'
        try 'faultline sql --help'
    - run: sql nowhere.yaml "SELECT 2"
      exit: 3
      stderr: |
        faultline: cannot read 'nowhere.yaml': No such file or directory
    - run: sql ../../../topologies/two-azs.yaml "SELECT nam FROM grps"
      exit: 2
      text: ['faultline sql: .*nam.*\n  SELECT nam FROM grps\n {9}\^\n', '--tables']
    - run: sql ../../../topologies/two-azs.yaml "SELECT name FROM grps WHERE  nam = 'ä' AND x"
      exit: 2
      text: ['faultline sql: .*nam.*\n  SELECT name .* AND x\n {31}\^\n', '--tables']
    - run: sql ../../../topologies/two-azs.yaml "SELECT 'ä', ä FROM grps"
      exit: 2
      text: ['faultline sql: .*ä.*\n  SELECT .* FROM grps\n {14}\^\n', '--tables']
    - run: sql ../../../topologies/two-azs.yaml "SELECT"
      exit: 2
      text: ['faultline sql: \w', '--tables']
    - run: sql ../../../topologies/two-azs.yaml ""
      exit: 2
      stderr: |
        faultline sql: there is no query
        '--tables' lists the tables and their columns
    - run: sql ../../../topologies/two-azs.yaml "DELETE FROM grps"
      exit: 2
      text: ['faultline sql: .*(grps|DELETE)', '--tables']
    - run: sql ../../../topologies/two-azs.yaml "ATTACH '/tmp/x.db' AS x"
      exit: 2
      stderr: |
        faultline sql: ATTACH is not allowed: a query may only SELECT
        '--tables' lists the tables and their columns
    - run: sql ../../../topologies/two-azs.yaml "PRAGMA user_version"
      exit: 2
      stderr: |
        faultline sql: PRAGMA is not allowed: a query may only SELECT
        '--tables' lists the tables and their columns
    - run: sql ../../../topologies/two-azs.yaml "SELECT load_extension('x')"
      exit: 2
      stderr: |
        faultline sql: the function 'load_extension' is not allowed
          SELECT load_extension('x')
                 ^
        '--tables' lists the tables and their columns
    - run: sql ../../../topologies/two-azs.yaml "SELECT readfile('/etc/passwd')"
      exit: 2
      text: ['faultline sql: .*readfile', '--tables']
    - run: sql ../../../topologies/two-azs.yaml "SELECT * FROM sqlite_master"
      exit: 2
      stderr: |
        faultline sql: the table 'sqlite_master' is not one of the placement's
        '--tables' lists the tables and their columns
    - run: sql ../../../topologies/two-azs.yaml "SELECT 1; SELECT 2"
      exit: 2
      stderr: |
        faultline sql: one query at a time: something follows it
          SELECT 1; SELECT 2
                   ^
        '--tables' lists the tables and their columns
    - run: sql ../../../topologies/two-azs.yaml "SELECT * FROM verdict('kill nowhere')"
      exit: 2
      stderr: |
        faultline sql: no domain is named 'nowhere'; the topology has 'AZ-1', 'AZ-2', 'DATACENTER-1', 'DATACENTER-2', 'RACK1', 'RACK2', 'a1', 'a2' and 8 more
    - run: sql ../../../topologies/two-azs.yaml "SELECT * FROM verdict"
      exit: 2
      stderr: |
        faultline sql: a table-valued function is asked without its argument
        '--tables' lists the tables and their columns
    - run: sql ../../../topologies/two-azs.yaml "SELECT * FROM verdict(NULL)"
      exit: 0
      stdout: |
        groups  status  no_writes  no_reads  unsafe  lost  split  at_risk  rpo  rto  in_doubt
        ------  ------  ---------  --------  ------  ----  -----  -------  ---  ---  --------
    - run: sql ../../../topologies/two-azs.yaml --after 'kill nowhere' "SELECT 1"
      exit: 2
      stderr: |
        faultline sql: --after: no domain is named 'nowhere'; the topology has 'AZ-1', 'AZ-2', 'DATACENTER-1', 'DATACENTER-2', 'RACK1', 'RACK2', 'a1', 'a2' and 8 more
    - run: sql ../../../topologies/two-azs.yaml "SELECT printf('%900000d', 1) || printf('%900000d', 1)"
      exit: 4
      stderr: |
        faultline sql: a value in it becomes too long: canceled
    - run: sql ../../../topologies/two-azs.yaml "SELECT abs(-9223372036854775808)"
      exit: 2
      stderr: |
        faultline sql: integer overflow
    - run: sql ../check-broken-text/input.yaml "SELECT 1"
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

          more:  faultline explain FL020 FL026 FL030

        failed: 5 errors
    - run: sql ../../../topologies/two-azs.yaml --budget 0 "SELECT 1"
      exit: 2
      stderr: |
        faultline sql: option '--budget' needs a time like 30s, not '0'
        try 'faultline sql --help'
    - run: sql ../../../topologies/two-azs.yaml --budget 200ms "WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t) SELECT max(n) FROM t"
      exit: 4
      stderr: |
        faultline sql: it takes too long: canceled
    - run: sql ../../../topologies/two-azs.yaml --budget 200ms "SELECT instr(replace(printf('%999999d', ''), ' ', 'a'), replace(printf('%500000d', ''), ' ', 'a') || 'b' || id) FROM domains"
      exit: 4
      stderr: |
        faultline sql: time limit exceeded: it was ended

- name: sql-formats
  steps:
    - run: sql ../../../topologies/two-azs.yaml "SELECT id, name, path, state, mtbf FROM domains WHERE level = 'rack'"
      exit: 0
      stdout: |
        id  name   path                      state  mtbf
        --  -----  ------------------------  -----  ----
         3  RACK1  /AZ-1/DATACENTER-1/RACK1  up        -
         6  RACK2  /AZ-1/DATACENTER-1/RACK2  up        -
        11  RACK1  /AZ-2/DATACENTER-2/RACK1  up        -
        14  RACK2  /AZ-2/DATACENTER-2/RACK2  up        -
    - run: sql ../../../topologies/two-azs.yaml --format csv "SELECT name, rpo, 'a,\"b' AS x, NULL AS n, x'00ff' AS b, 0.1 AS r FROM grps" --after 'kill AZ-1'
      exit: 0
      stdout: |
        name,rpo,x,n,b,r
        orders-0,inf,"a,""b",,X'00FF',0.1
        orders-1,inf,"a,""b",,X'00FF',0.1
        orders-2,inf,"a,""b",,X'00FF',0.1
        orders-3,inf,"a,""b",,X'00FF',0.1
        catalogue,0,"a,""b",,X'00FF',0.1
        sessions,1,"a,""b",,X'00FF',0.1
    - run: sql ../../../topologies/two-azs.yaml --format json "SELECT name, rpo, 1 AS a, 2 AS a, NULL AS n, x'00ff' AS b, 0.1 AS r FROM grps" --after 'kill AZ-1'
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../../../topologies/two-azs.yaml", "columns": ["name", "rpo", "a", "a:1", "n", "b", "r"], "rows": [
          {"name": "orders-0", "rpo": null, "a": 1, "a:1": 2, "n": null, "b": "X'00FF'", "r": 0.1},
          {"name": "orders-1", "rpo": null, "a": 1, "a:1": 2, "n": null, "b": "X'00FF'", "r": 0.1},
          {"name": "orders-2", "rpo": null, "a": 1, "a:1": 2, "n": null, "b": "X'00FF'", "r": 0.1},
          {"name": "orders-3", "rpo": null, "a": 1, "a:1": 2, "n": null, "b": "X'00FF'", "r": 0.1},
          {"name": "catalogue", "rpo": 0, "a": 1, "a:1": 2, "n": null, "b": "X'00FF'", "r": 0.1},
          {"name": "sessions", "rpo": 1, "a": 1, "a:1": 2, "n": null, "b": "X'00FF'", "r": 0.1}], "complete": true}
    - run: sql ../../../topologies/two-azs.yaml "SELECT 1 AS empty WHERE 0"
      exit: 0
      stdout: |
        empty
        -----
    - run: sql ../../../topologies/two-azs.yaml --format csv "SELECT 1 AS empty WHERE 0"
      exit: 0
      stdout: |
        empty
    - run: sql ../../../topologies/two-azs.yaml --format json "SELECT 1 AS empty WHERE 0"
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../../../topologies/two-azs.yaml", "columns": ["empty"], "rows": [], "complete": true}
    - run: sql ../../../topologies/two-azs.yaml --rows 2 "SELECT name FROM grps"
      exit: 0
      stdout: |
        name
        --------
        orders-0
        orders-1
      stderr: |
        faultline: output truncated to 2 rows; use '--rows N' for more
    - run: sql ../../../topologies/two-azs.yaml --rows 2 --format json "SELECT name FROM grps"
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../../../topologies/two-azs.yaml", "columns": ["name"], "rows": [
          {"name": "orders-0"},
          {"name": "orders-1"}], "complete": false}
      stderr: |
        faultline: output truncated to 2 rows; use '--rows N' for more
    - run: sql ../../../topologies/two-azs.yaml "SELECT char(27, 8238, 65), 'two' || char(10) || 'lines'"
      exit: 0
      stdout: |
        char(27, 8238, 65)  'two' || char(10) || 'lines'
        ------------------  ----------------------------
        \x1b<U+202E>A       two\x0alines
    - run: sql ../../../topologies/two-azs.yaml --format csv "SELECT char(27, 8238, 65), 'two' || char(10) || 'lines'"
      exit: 0
      stdout: |
        "char(27, 8238, 65)",'two' || char(10) || 'lines'
        \x1b<U+202E>A,two\x0alines
    - run: sql ../../../topologies/two-azs.yaml --format json "SELECT char(27, 8238, 65), 'two' || char(10) || 'lines'"
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../../../topologies/two-azs.yaml", "columns": ["char(27, 8238, 65)", "'two' || char(10) || 'lines'"], "rows": [
          {"char(27, 8238, 65)": "\u001b\u202eA", "'two' || char(10) || 'lines'": "two\nlines"}], "complete": true}
    # spreadsheets run formulas; numbers stay numbers
    - run: sql ../../../topologies/two-azs.yaml --format csv "SELECT '=HYPERLINK(1)', '+1+cmd|calc!A0', '@SUM(1)', '-a', '＝1', '-', 'a=b', 'a;b'"
      exit: 0
      stdout: |
        '=HYPERLINK(1)','+1+cmd|calc!A0','@SUM(1)','-a','＝1','-','a=b',"'a;b'"
        '=HYPERLINK(1),'+1+cmd|calc!A0,'@SUM(1),'-a,'＝1,'-,a=b,"a;b"
    - run: sql ../../../topologies/two-azs.yaml --format csv "SELECT -5 AS i, -0.25 AS r, '-7.5' AS t, '+1e-3' AS e, '-1-1' AS f, -id AS \"-id\" FROM grps LIMIT 1"
      exit: 0
      stdout: |
        i,r,t,e,f,'-id
        -5,-0.25,-7.5,+1e-3,'-1-1,0
    - run: sql - "SELECT count(*) FROM domains"
      stdin: |
        faultline: 1
        topology: {us: {a: {}}}
      exit: 0
      stdout: |
        count(*)
        --------
               3

- name: sql-plans
  why: The names of the paths are ours. The rest of a plan changes with the version of SQLite.
  steps:
    - run: sql ../../../topologies/two-azs.yaml "EXPLAIN QUERY PLAN SELECT g.name, r.rack FROM grps g JOIN replicas r ON r.grp = g.id"
      exit: 0
      text: [':all\b', ':grp=\?']
    - run: sql ../../../topologies/two-azs.yaml "EXPLAIN QUERY PLAN SELECT d.path, count(*) FROM domains d JOIN replicas r ON r.domain BETWEEN d.id AND d.last WHERE d.name = 'AZ-1' GROUP BY d.id"
      exit: 0
      text: [':name=\?', ':domain>\? AND domain<\?']
    - run: sql ../../../topologies/two-azs.yaml "EXPLAIN QUERY PLAN SELECT az, count(*) FROM replicas GROUP BY az"
      exit: 0
      text: [':all by domain']
      not_text: [B-TREE]

- name: sql-printf
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services:
        s: {system: primary-standby, replicas: [n1, n2, n3]}
  steps:
    # a format that prints nothing gives NULL or '', by SQLite's version; only a text that is too long is an error
    - run: sql input.yaml "select ifnull(printf('%y', 1), '') = '' as a, ifnull(printf(''), '') = '' as b, printf('%d', 1) as c"
      exit: 0
      stdout: |
        a  b  c
        -  -  -
        1  1  1
    # uses widths: SQLite reallocates for each character of a long %c, which is slow with sanitizers
    - run: sql input.yaml "select length(printf('%600000d%600000d', 1, 2))"
      exit: 4
      stderr: |
        faultline sql: a value in it becomes too long: canceled

- name: sql-tables
  steps:
    - run: sql --tables
      exit: 0
      stdout: |
        levels: the levels of the topology, widest first
          id         INTEGER  0 is the root, 1 the widest level
          name       TEXT     region, az, ...; root
          domains    INTEGER  number of domains
          down       REAL     probability of being down, if set
          mtbf       REAL     mean time between failures in seconds, if set
          mttr       REAL     mean time to repair in seconds, if set
          rtt        REAL     round-trip time inside in seconds, if set
          bandwidth  REAL     bytes per second between two parts, if set
          price      REAL     price per GB between two parts, if set

        domains: the domains of the tree, each before those inside it
          id         INTEGER  0 is the root, which contains all
          parent     INTEGER  the parent domain; NULL for the root
          last       INTEGER  id of the last domain inside; all domains in d are BETWEEN d.id AND d.last
          name       TEXT     its own name; NULL for the root
          path       TEXT     its full path, with a leading slash
          level      TEXT     the name of its level; root
          state      TEXT     up, drained or killed, also because of other domains
          mark       TEXT     drained or killed, if set on the domain itself
          word       TEXT     its name in actions: verdict('kill ' || word)
          line       INTEGER  line in the file
          file       TEXT     the file; NULL for exports
          down       REAL     probability of being down, if set
          mtbf       REAL     mean time between failures in seconds, if set
          mttr       REAL     mean time to repair in seconds, if set
          rtt        REAL     round-trip time inside in seconds, if set
          bandwidth  REAL     bytes per second between two parts, if set
          price      REAL     price per GB between two parts, if set

        shared: sets of domains with a common failure
          id       INTEGER  from 0
          name     TEXT     its name
          kind     TEXT     the kind set in the file, or empty
          members  INTEGER  number of members
          mark     TEXT     drained or killed, if set on the shared domain itself
          word     TEXT     its name in actions
          line     INTEGER  line in the file
          file     TEXT     the file; NULL for exports
          effect   TEXT     apart if its failure partitions its members; NULL if they fail with it
          down     REAL     probability of being down, if set
          mtbf     REAL     mean time between failures in seconds, if set
          mttr     REAL     mean time to repair in seconds, if set
          rtt      REAL     round-trip time inside in seconds, if set

        shared_members: the members of shared domains
          shared  INTEGER  the shared domain
          domain  INTEGER  a member

        services: services and their current state
          id           INTEGER  from 0
          name         TEXT     its name
          system       TEXT     its replication system
          groups       INTEGER  number of shards
          status       TEXT     status of its worst shard
          no_writes    INTEGER  shards without writes
          no_reads     INTEGER  shards without reads, or with stale reads only
          unsafe       INTEGER  shards with data at risk
          lost         INTEGER  shards whose data is offline or lost
          rpo          REAL     seconds, the largest value of its shards; infinite if unbounded
          rto          REAL     seconds, including the services it waits for; infinite if unbounded
          rpo_target   REAL     seconds, the largest value; NULL if not set
          rto_target   REAL     seconds, the largest value; NULL if not set
          line         INTEGER  line in the file
          file         TEXT     the file; NULL for exports
          traffic      REAL     bytes written to each shard per second, if set
          size         REAL     bytes in each shard, if set
          sent         REAL     replication traffic in bytes per second
          price        REAL     monthly cost of replication traffic; NULL if no price is set
          rpo_targets  TEXT     for a mapping, a JSON object with the seconds for each failure
          rto_targets  TEXT     the same for 'rto'

        needs: dependencies between services
          service  INTEGER  the dependent service
          needed   INTEGER  the service it depends on
          mode     TEXT     dependency mode: pass, down, read-only, freeze, start, no-new-members or optional
          of       TEXT     how many shards of the dependency must be available: any or all
          level    TEXT     level within which each replica needs the dependency, or NULL

        shards: shards and their current state
          id        INTEGER  from 0
          service   INTEGER  its service
          name      TEXT     its name
          status    TEXT     ok, degraded, at-risk, write-only, read-only, stale, down or split
          writes    TEXT     yes, partial or no
          reads     TEXT     yes, partial, stale or no
          data      TEXT     safe, tail, stale, backup or lost
          rpo       REAL     seconds; infinite if unbounded
          rto       REAL     seconds, for the last step; infinite if unbounded
          live      INTEGER  number of replicas that take part; with replication_factor, of machines that are up
          leader    INTEGER  replica id of the leader, or of the last one; NULL if `replicas` has none
          fallback  INTEGER  1 if running in fallback mode
          split     INTEGER  1 if in split brain
          replicas  INTEGER  number of replicas
          why       TEXT     explanation of the status
          line      INTEGER  line in the file
          file      TEXT     the file; NULL for exports

        replicas: the members of shards, with a column for each level
          id       INTEGER  from 0
          grp      INTEGER  its shard
          service  INTEGER  the service of the shard
          n        INTEGER  position in the shard's list, from 1
          domain   INTEGER  the domain of the replica
          role     TEXT     configured role: voter, follower, witness, arbiter, learner, standby or backup
          acting   TEXT     current role; NULL for a witness or an arbiter that an accept removed
          live     INTEGER  1 if it takes part; with replication_factor, if the machine is up
          present  INTEGER  1 if its data still exists
          leader   INTEGER  1 if it is the leader of the shard, or was the last one
          region   TEXT     path of its region; NULL if it has none
          az       TEXT     path of its az; NULL if it has none
          dc       TEXT     path of its dc; NULL if it has none
          rack     TEXT     path of its rack; NULL if it has none
          node     TEXT     path of its node; NULL if it has none

        outcomes: outcomes(actions): state of each shard after the actions
          grp       INTEGER  the shard
          status    TEXT     ok, degraded, at-risk, write-only, read-only, stale, down or split
          writes    TEXT     yes, partial or no
          reads     TEXT     yes, partial, stale or no
          data      TEXT     safe, tail, stale, backup or lost
          rpo       REAL     seconds; infinite if unbounded
          rto       REAL     seconds, for the last step; infinite if unbounded
          live      INTEGER  number of replicas that take part; with replication_factor, of machines that are up
          leader    INTEGER  replica id of the leader, or of the last one; NULL if `replicas` has none
          fallback  INTEGER  1 if running in fallback mode
          split     INTEGER  1 if in split brain
          actions   TEXT     the argument: 'kill a then heal a', from the current state

        verdict: verdict(actions): summary of all shards after the actions, in one row
          groups     INTEGER  number of shards
          status     TEXT     status of the worst shard
          no_writes  INTEGER  shards without writes
          no_reads   INTEGER  shards without reads, or with stale reads only
          unsafe     INTEGER  shards with data at risk
          lost       INTEGER  shards whose data is offline or lost
          split      INTEGER  shards in split brain
          at_risk    INTEGER  shards with the status at-risk
          rpo        REAL     seconds, the largest value; infinite if unbounded
          rto        REAL     seconds, the largest value; infinite if unbounded
          in_doubt   INTEGER  1 if the result is worse under an open unknown
          actions    TEXT     the argument: 'kill a then heal a', from the current state

        tolerances: failure tolerance of services, from the healthy state
          service    INTEGER  the service
          level      TEXT     the level of the failing domains
          target     TEXT     writes, reads or data
          tolerance  INTEGER  number of simultaneous failures tolerated; -1 if broken with everything up; infinite if no number of failures breaks it
          undecided  INTEGER  1 if the search was stopped; the real value may be higher
          in_doubt   INTEGER  1 if an unknown makes one failure worse; NULL if not all were tried

        findings: most findings of `check`, in the healthy state, one row per shard
          id        INTEGER  from 0, in the order of `check`
          code      TEXT     FL and three digits
          severity  TEXT     error, warning or note
          line      INTEGER  line in the file
          file      TEXT     the file; NULL for exports
          col       INTEGER  in code points, from 1
          service   INTEGER  the service of the finding, or NULL
          grp       INTEGER  the shard of the finding, or NULL
          message   TEXT     what is wrong
          hint      TEXT     suggested fix, or NULL

        scenarios: the file's scenarios, a row for each step
          name     TEXT     its name
          step     INTEGER  from 1
          actions  TEXT     the actions of the step
          line     INTEGER  line of the scenario in the file
          file     TEXT     the file; NULL for exports
          say      TEXT     comment on the step

        flows: replication traffic between domains, widest level first
          source     INTEGER  the domain that sends
          target     INTEGER  the domain that receives
          sent       REAL     bytes per second
          bandwidth  REAL     bandwidth in bytes per second; the level's default if not set
          used       REAL     utilization; above 1 is overload
          price      REAL     monthly cost; NULL if no price is set
          service    INTEGER  the service that sends the most

        grps: an older name of the table `shards`
          id        INTEGER  from 0
          service   INTEGER  its service
          name      TEXT     its name
          status    TEXT     ok, degraded, at-risk, write-only, read-only, stale, down or split
          writes    TEXT     yes, partial or no
          reads     TEXT     yes, partial, stale or no
          data      TEXT     safe, tail, stale, backup or lost
          rpo       REAL     seconds; infinite if unbounded
          rto       REAL     seconds, for the last step; infinite if unbounded
          live      INTEGER  number of replicas that take part; with replication_factor, of machines that are up
          leader    INTEGER  replica id of the leader, or of the last one; NULL if `replicas` has none
          fallback  INTEGER  1 if running in fallback mode
          split     INTEGER  1 if in split brain
          replicas  INTEGER  number of replicas
          why       TEXT     explanation of the status
          line      INTEGER  line in the file
          file      TEXT     the file; NULL for exports
    - run: sql ../../../topologies/two-azs.yaml --tables --format json
      exit: 0
      stdout: |
        {"faultline": 1, "tables": [
          {"name": "levels", "about": "the levels of the topology, widest first", "columns": [
            {"name": "id", "type": "INTEGER", "about": "0 is the root, 1 the widest level", "argument": false},
            {"name": "name", "type": "TEXT", "about": "region, az, ...; root", "argument": false},
            {"name": "domains", "type": "INTEGER", "about": "number of domains", "argument": false},
            {"name": "down", "type": "REAL", "about": "probability of being down, if set", "argument": false},
            {"name": "mtbf", "type": "REAL", "about": "mean time between failures in seconds, if set", "argument": false},
            {"name": "mttr", "type": "REAL", "about": "mean time to repair in seconds, if set", "argument": false},
            {"name": "rtt", "type": "REAL", "about": "round-trip time inside in seconds, if set", "argument": false},
            {"name": "bandwidth", "type": "REAL", "about": "bytes per second between two parts, if set", "argument": false},
            {"name": "price", "type": "REAL", "about": "price per GB between two parts, if set", "argument": false}]},
          {"name": "domains", "about": "the domains of the tree, each before those inside it", "columns": [
            {"name": "id", "type": "INTEGER", "about": "0 is the root, which contains all", "argument": false},
            {"name": "parent", "type": "INTEGER", "about": "the parent domain; NULL for the root", "argument": false},
            {"name": "last", "type": "INTEGER", "about": "id of the last domain inside; all domains in d are BETWEEN d.id AND d.last", "argument": false},
            {"name": "name", "type": "TEXT", "about": "its own name; NULL for the root", "argument": false},
            {"name": "path", "type": "TEXT", "about": "its full path, with a leading slash", "argument": false},
            {"name": "level", "type": "TEXT", "about": "the name of its level; root", "argument": false},
            {"name": "state", "type": "TEXT", "about": "up, drained or killed, also because of other domains", "argument": false},
            {"name": "mark", "type": "TEXT", "about": "drained or killed, if set on the domain itself", "argument": false},
            {"name": "word", "type": "TEXT", "about": "its name in actions: verdict('kill ' || word)", "argument": false},
            {"name": "line", "type": "INTEGER", "about": "line in the file", "argument": false},
            {"name": "file", "type": "TEXT", "about": "the file; NULL for exports", "argument": false},
            {"name": "down", "type": "REAL", "about": "probability of being down, if set", "argument": false},
            {"name": "mtbf", "type": "REAL", "about": "mean time between failures in seconds, if set", "argument": false},
            {"name": "mttr", "type": "REAL", "about": "mean time to repair in seconds, if set", "argument": false},
            {"name": "rtt", "type": "REAL", "about": "round-trip time inside in seconds, if set", "argument": false},
            {"name": "bandwidth", "type": "REAL", "about": "bytes per second between two parts, if set", "argument": false},
            {"name": "price", "type": "REAL", "about": "price per GB between two parts, if set", "argument": false}]},
          {"name": "shared", "about": "sets of domains with a common failure", "columns": [
            {"name": "id", "type": "INTEGER", "about": "from 0", "argument": false},
            {"name": "name", "type": "TEXT", "about": "its name", "argument": false},
            {"name": "kind", "type": "TEXT", "about": "the kind set in the file, or empty", "argument": false},
            {"name": "members", "type": "INTEGER", "about": "number of members", "argument": false},
            {"name": "mark", "type": "TEXT", "about": "drained or killed, if set on the shared domain itself", "argument": false},
            {"name": "word", "type": "TEXT", "about": "its name in actions", "argument": false},
            {"name": "line", "type": "INTEGER", "about": "line in the file", "argument": false},
            {"name": "file", "type": "TEXT", "about": "the file; NULL for exports", "argument": false},
            {"name": "effect", "type": "TEXT", "about": "apart if its failure partitions its members; NULL if they fail with it", "argument": false},
            {"name": "down", "type": "REAL", "about": "probability of being down, if set", "argument": false},
            {"name": "mtbf", "type": "REAL", "about": "mean time between failures in seconds, if set", "argument": false},
            {"name": "mttr", "type": "REAL", "about": "mean time to repair in seconds, if set", "argument": false},
            {"name": "rtt", "type": "REAL", "about": "round-trip time inside in seconds, if set", "argument": false}]},
          {"name": "shared_members", "about": "the members of shared domains", "columns": [
            {"name": "shared", "type": "INTEGER", "about": "the shared domain", "argument": false},
            {"name": "domain", "type": "INTEGER", "about": "a member", "argument": false}]},
          {"name": "services", "about": "services and their current state", "columns": [
            {"name": "id", "type": "INTEGER", "about": "from 0", "argument": false},
            {"name": "name", "type": "TEXT", "about": "its name", "argument": false},
            {"name": "system", "type": "TEXT", "about": "its replication system", "argument": false},
            {"name": "groups", "type": "INTEGER", "about": "number of shards", "argument": false},
            {"name": "status", "type": "TEXT", "about": "status of its worst shard", "argument": false},
            {"name": "no_writes", "type": "INTEGER", "about": "shards without writes", "argument": false},
            {"name": "no_reads", "type": "INTEGER", "about": "shards without reads, or with stale reads only", "argument": false},
            {"name": "unsafe", "type": "INTEGER", "about": "shards with data at risk", "argument": false},
            {"name": "lost", "type": "INTEGER", "about": "shards whose data is offline or lost", "argument": false},
            {"name": "rpo", "type": "REAL", "about": "seconds, the largest value of its shards; infinite if unbounded", "argument": false},
            {"name": "rto", "type": "REAL", "about": "seconds, including the services it waits for; infinite if unbounded", "argument": false},
            {"name": "rpo_target", "type": "REAL", "about": "seconds, the largest value; NULL if not set", "argument": false},
            {"name": "rto_target", "type": "REAL", "about": "seconds, the largest value; NULL if not set", "argument": false},
            {"name": "line", "type": "INTEGER", "about": "line in the file", "argument": false},
            {"name": "file", "type": "TEXT", "about": "the file; NULL for exports", "argument": false},
            {"name": "traffic", "type": "REAL", "about": "bytes written to each shard per second, if set", "argument": false},
            {"name": "size", "type": "REAL", "about": "bytes in each shard, if set", "argument": false},
            {"name": "sent", "type": "REAL", "about": "replication traffic in bytes per second", "argument": false},
            {"name": "price", "type": "REAL", "about": "monthly cost of replication traffic; NULL if no price is set", "argument": false},
            {"name": "rpo_targets", "type": "TEXT", "about": "for a mapping, a JSON object with the seconds for each failure", "argument": false},
            {"name": "rto_targets", "type": "TEXT", "about": "the same for 'rto'", "argument": false}]},
          {"name": "needs", "about": "dependencies between services", "columns": [
            {"name": "service", "type": "INTEGER", "about": "the dependent service", "argument": false},
            {"name": "needed", "type": "INTEGER", "about": "the service it depends on", "argument": false},
            {"name": "mode", "type": "TEXT", "about": "dependency mode: pass, down, read-only, freeze, start, no-new-members or optional", "argument": false},
            {"name": "of", "type": "TEXT", "about": "how many shards of the dependency must be available: any or all", "argument": false},
            {"name": "level", "type": "TEXT", "about": "level within which each replica needs the dependency, or NULL", "argument": false}]},
          {"name": "shards", "about": "shards and their current state", "columns": [
            {"name": "id", "type": "INTEGER", "about": "from 0", "argument": false},
            {"name": "service", "type": "INTEGER", "about": "its service", "argument": false},
            {"name": "name", "type": "TEXT", "about": "its name", "argument": false},
            {"name": "status", "type": "TEXT", "about": "ok, degraded, at-risk, write-only, read-only, stale, down or split", "argument": false},
            {"name": "writes", "type": "TEXT", "about": "yes, partial or no", "argument": false},
            {"name": "reads", "type": "TEXT", "about": "yes, partial, stale or no", "argument": false},
            {"name": "data", "type": "TEXT", "about": "safe, tail, stale, backup or lost", "argument": false},
            {"name": "rpo", "type": "REAL", "about": "seconds; infinite if unbounded", "argument": false},
            {"name": "rto", "type": "REAL", "about": "seconds, for the last step; infinite if unbounded", "argument": false},
            {"name": "live", "type": "INTEGER", "about": "number of replicas that take part; with replication_factor, of machines that are up", "argument": false},
            {"name": "leader", "type": "INTEGER", "about": "replica id of the leader, or of the last one; NULL if `replicas` has none", "argument": false},
            {"name": "fallback", "type": "INTEGER", "about": "1 if running in fallback mode", "argument": false},
            {"name": "split", "type": "INTEGER", "about": "1 if in split brain", "argument": false},
            {"name": "replicas", "type": "INTEGER", "about": "number of replicas", "argument": false},
            {"name": "why", "type": "TEXT", "about": "explanation of the status", "argument": false},
            {"name": "line", "type": "INTEGER", "about": "line in the file", "argument": false},
            {"name": "file", "type": "TEXT", "about": "the file; NULL for exports", "argument": false}]},
          {"name": "replicas", "about": "the members of shards, with a column for each level", "columns": [
            {"name": "id", "type": "INTEGER", "about": "from 0", "argument": false},
            {"name": "grp", "type": "INTEGER", "about": "its shard", "argument": false},
            {"name": "service", "type": "INTEGER", "about": "the service of the shard", "argument": false},
            {"name": "n", "type": "INTEGER", "about": "position in the shard's list, from 1", "argument": false},
            {"name": "domain", "type": "INTEGER", "about": "the domain of the replica", "argument": false},
            {"name": "role", "type": "TEXT", "about": "configured role: voter, follower, witness, arbiter, learner, standby or backup", "argument": false},
            {"name": "acting", "type": "TEXT", "about": "current role; NULL for a witness or an arbiter that an accept removed", "argument": false},
            {"name": "live", "type": "INTEGER", "about": "1 if it takes part; with replication_factor, if the machine is up", "argument": false},
            {"name": "present", "type": "INTEGER", "about": "1 if its data still exists", "argument": false},
            {"name": "leader", "type": "INTEGER", "about": "1 if it is the leader of the shard, or was the last one", "argument": false},
            {"name": "az", "type": "TEXT", "about": "path of its az; NULL if it has none", "argument": false},
            {"name": "datacenter", "type": "TEXT", "about": "path of its datacenter; NULL if it has none", "argument": false},
            {"name": "rack", "type": "TEXT", "about": "path of its rack; NULL if it has none", "argument": false},
            {"name": "node", "type": "TEXT", "about": "path of its node; NULL if it has none", "argument": false}]},
          {"name": "outcomes", "about": "outcomes(actions): state of each shard after the actions", "columns": [
            {"name": "grp", "type": "INTEGER", "about": "the shard", "argument": false},
            {"name": "status", "type": "TEXT", "about": "ok, degraded, at-risk, write-only, read-only, stale, down or split", "argument": false},
            {"name": "writes", "type": "TEXT", "about": "yes, partial or no", "argument": false},
            {"name": "reads", "type": "TEXT", "about": "yes, partial, stale or no", "argument": false},
            {"name": "data", "type": "TEXT", "about": "safe, tail, stale, backup or lost", "argument": false},
            {"name": "rpo", "type": "REAL", "about": "seconds; infinite if unbounded", "argument": false},
            {"name": "rto", "type": "REAL", "about": "seconds, for the last step; infinite if unbounded", "argument": false},
            {"name": "live", "type": "INTEGER", "about": "number of replicas that take part; with replication_factor, of machines that are up", "argument": false},
            {"name": "leader", "type": "INTEGER", "about": "replica id of the leader, or of the last one; NULL if `replicas` has none", "argument": false},
            {"name": "fallback", "type": "INTEGER", "about": "1 if running in fallback mode", "argument": false},
            {"name": "split", "type": "INTEGER", "about": "1 if in split brain", "argument": false},
            {"name": "actions", "type": "TEXT", "about": "the argument: 'kill a then heal a', from the current state", "argument": true}]},
          {"name": "verdict", "about": "verdict(actions): summary of all shards after the actions, in one row", "columns": [
            {"name": "groups", "type": "INTEGER", "about": "number of shards", "argument": false},
            {"name": "status", "type": "TEXT", "about": "status of the worst shard", "argument": false},
            {"name": "no_writes", "type": "INTEGER", "about": "shards without writes", "argument": false},
            {"name": "no_reads", "type": "INTEGER", "about": "shards without reads, or with stale reads only", "argument": false},
            {"name": "unsafe", "type": "INTEGER", "about": "shards with data at risk", "argument": false},
            {"name": "lost", "type": "INTEGER", "about": "shards whose data is offline or lost", "argument": false},
            {"name": "split", "type": "INTEGER", "about": "shards in split brain", "argument": false},
            {"name": "at_risk", "type": "INTEGER", "about": "shards with the status at-risk", "argument": false},
            {"name": "rpo", "type": "REAL", "about": "seconds, the largest value; infinite if unbounded", "argument": false},
            {"name": "rto", "type": "REAL", "about": "seconds, the largest value; infinite if unbounded", "argument": false},
            {"name": "in_doubt", "type": "INTEGER", "about": "1 if the result is worse under an open unknown", "argument": false},
            {"name": "actions", "type": "TEXT", "about": "the argument: 'kill a then heal a', from the current state", "argument": true}]},
          {"name": "tolerances", "about": "failure tolerance of services, from the healthy state", "columns": [
            {"name": "service", "type": "INTEGER", "about": "the service", "argument": false},
            {"name": "level", "type": "TEXT", "about": "the level of the failing domains", "argument": false},
            {"name": "target", "type": "TEXT", "about": "writes, reads or data", "argument": false},
            {"name": "tolerance", "type": "INTEGER", "about": "number of simultaneous failures tolerated; -1 if broken with everything up; infinite if no number of failures breaks it", "argument": false},
            {"name": "undecided", "type": "INTEGER", "about": "1 if the search was stopped; the real value may be higher", "argument": false},
            {"name": "in_doubt", "type": "INTEGER", "about": "1 if an unknown makes one failure worse; NULL if not all were tried", "argument": false}]},
          {"name": "findings", "about": "most findings of `check`, in the healthy state, one row per shard", "columns": [
            {"name": "id", "type": "INTEGER", "about": "from 0, in the order of `check`", "argument": false},
            {"name": "code", "type": "TEXT", "about": "FL and three digits", "argument": false},
            {"name": "severity", "type": "TEXT", "about": "error, warning or note", "argument": false},
            {"name": "line", "type": "INTEGER", "about": "line in the file", "argument": false},
            {"name": "file", "type": "TEXT", "about": "the file; NULL for exports", "argument": false},
            {"name": "col", "type": "INTEGER", "about": "in code points, from 1", "argument": false},
            {"name": "service", "type": "INTEGER", "about": "the service of the finding, or NULL", "argument": false},
            {"name": "grp", "type": "INTEGER", "about": "the shard of the finding, or NULL", "argument": false},
            {"name": "message", "type": "TEXT", "about": "what is wrong", "argument": false},
            {"name": "hint", "type": "TEXT", "about": "suggested fix, or NULL", "argument": false}]},
          {"name": "scenarios", "about": "the file's scenarios, a row for each step", "columns": [
            {"name": "name", "type": "TEXT", "about": "its name", "argument": false},
            {"name": "step", "type": "INTEGER", "about": "from 1", "argument": false},
            {"name": "actions", "type": "TEXT", "about": "the actions of the step", "argument": false},
            {"name": "line", "type": "INTEGER", "about": "line of the scenario in the file", "argument": false},
            {"name": "file", "type": "TEXT", "about": "the file; NULL for exports", "argument": false},
            {"name": "say", "type": "TEXT", "about": "comment on the step", "argument": false}]},
          {"name": "flows", "about": "replication traffic between domains, widest level first", "columns": [
            {"name": "source", "type": "INTEGER", "about": "the domain that sends", "argument": false},
            {"name": "target", "type": "INTEGER", "about": "the domain that receives", "argument": false},
            {"name": "sent", "type": "REAL", "about": "bytes per second", "argument": false},
            {"name": "bandwidth", "type": "REAL", "about": "bandwidth in bytes per second; the level's default if not set", "argument": false},
            {"name": "used", "type": "REAL", "about": "utilization; above 1 is overload", "argument": false},
            {"name": "price", "type": "REAL", "about": "monthly cost; NULL if no price is set", "argument": false},
            {"name": "service", "type": "INTEGER", "about": "the service that sends the most", "argument": false}]},
          {"name": "grps", "about": "an older name of the table `shards`", "columns": [
            {"name": "id", "type": "INTEGER", "about": "from 0", "argument": false},
            {"name": "service", "type": "INTEGER", "about": "its service", "argument": false},
            {"name": "name", "type": "TEXT", "about": "its name", "argument": false},
            {"name": "status", "type": "TEXT", "about": "ok, degraded, at-risk, write-only, read-only, stale, down or split", "argument": false},
            {"name": "writes", "type": "TEXT", "about": "yes, partial or no", "argument": false},
            {"name": "reads", "type": "TEXT", "about": "yes, partial, stale or no", "argument": false},
            {"name": "data", "type": "TEXT", "about": "safe, tail, stale, backup or lost", "argument": false},
            {"name": "rpo", "type": "REAL", "about": "seconds; infinite if unbounded", "argument": false},
            {"name": "rto", "type": "REAL", "about": "seconds, for the last step; infinite if unbounded", "argument": false},
            {"name": "live", "type": "INTEGER", "about": "number of replicas that take part; with replication_factor, of machines that are up", "argument": false},
            {"name": "leader", "type": "INTEGER", "about": "replica id of the leader, or of the last one; NULL if `replicas` has none", "argument": false},
            {"name": "fallback", "type": "INTEGER", "about": "1 if running in fallback mode", "argument": false},
            {"name": "split", "type": "INTEGER", "about": "1 if in split brain", "argument": false},
            {"name": "replicas", "type": "INTEGER", "about": "number of replicas", "argument": false},
            {"name": "why", "type": "TEXT", "about": "explanation of the status", "argument": false},
            {"name": "line", "type": "INTEGER", "about": "line in the file", "argument": false},
            {"name": "file", "type": "TEXT", "about": "the file; NULL for exports", "argument": false}]}]}

- name: sql-table-shards
  why: The table has the name that all texts use, and keeps its old one.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: sql FILE "SELECT s.name || '=' || g.name FROM shards s JOIN grps g USING (id)"
  exit: 0
  text: [kv=kv]

- name: lost-shard-is-no-master
  why: The placeholder of an import is no node, so it has no vote.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [e1, e2, e3, unassigned]
    services:
      es: {system: elasticsearch, shards: {a: [e1, e2], b: [e3, e2], c: [unassigned]}}
  run: 'sql FILE "SELECT ''masters: '' || replicas FROM shards WHERE name LIKE ''%(masters)''"'
  exit: 0
  text: ['masters: 3']

- name: sql-prints-whole-values
  why: Results may have more columns and longer values than a terminal has room for.
  fixture: three-sites
  run: sql f.yaml "SELECT 'a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b a  b c' AS long, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29"
  exit: 0
  text: ['\Along .*\n[- ]+\n(a  b ){100}c(  +\d+){29} +29\n\Z']

- name: sql-reports-a-limit-for-files
  why: The query runs in a child process, which must report a failed write as the program does.
  fixture: three-sites
  shell: |
    rows='WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t WHERE n < 5000) SELECT n FROM t'
    status=0
    (ulimit -c 0 -f 1; faultline sql f.yaml "$rows" >rows.txt 2>errors.txt) || status=$?
    [ $status = 3 ]
    grep 'File too large' errors.txt

- name: sql-ends-quietly-with-its-reader
  why: The child process gets SIGPIPE, and the program passes that on, as other filters do.
  fixture: three-sites
  shell: |
    rows='WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t WHERE n < 9000) SELECT n, n * 1000000007, n * 1000000009, n * 1000000021 FROM t'
    { status=0; faultline sql f.yaml "$rows" --format csv 2>errors.txt || status=$?; echo $status >status.txt; } | head -1 >first.txt
    [ "$(cat status.txt)" = 141 ]
    grep '^n,' first.txt
    [ ! -s errors.txt ]
