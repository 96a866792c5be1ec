- name: odds-bad
  steps:
    - run: odds
      exit: 2
      stderr: |
        faultline odds: no input file; name one, or use '-' for standard input
        try 'faultline odds --help'
    - run: odds ../shop/input.yaml ../shop/input.yaml
      exit: 2
      stderr: |
        faultline odds: only one file can be given
        try 'faultline odds --help'
    - run: odds ../shop/input.yaml --kill 3
      exit: 2
      stderr: |
        faultline odds: --failures requires --level
        try 'faultline odds --help'
    - run: odds ../shop/input.yaml --level node
      exit: 2
      stderr: |
        faultline odds: '--level' requires --failures N
        try 'faultline odds --help'
    - run: odds ../shop/input.yaml --seed 0
      exit: 2
      stderr: |
        faultline odds: option '--seed' needs a whole number from 1 to 999999999, not '0'
        try 'faultline odds --help'
    - run: odds ../shop/input.yaml --kill 3 --level nod
      exit: 2
      stderr: |
        faultline odds: the file has no level 'nod'; did you mean 'node'?
    - run: odds ../shop/input.yaml --kill 3 --level shared
      exit: 2
      stderr: |
        faultline odds: --failures does not support shared domains
    - run: odds ../shop/input.yaml --kill 99 --level node
      exit: 2
      stderr: |
        faultline odds: --failures 99: level node has only 8 domains that can fail
    - run: odds ../shop/input.yaml --kill 0 --level node
      exit: 2
      stderr: |
        faultline odds: option '--kill' needs a whole number from 1 to 1000000, not '0'
        try 'faultline odds --help'
    - run: odds ../shop/input.yaml --kill 1 --level node --top 3
      exit: 2
      stderr: |
        faultline odds: '--top' can't be combined with --failures
        try 'faultline odds --help'
    - run: odds ../shop/input.yaml --kill 1 --level node --seed x
      exit: 2
      stderr: |
        faultline odds: option '--seed' needs a whole number from 1 to 999999999, not 'x'
        try 'faultline odds --help'
    - run: odds ../shop/input.yaml --target latency
      exit: 2
      stderr: |
        faultline odds: option '--target' is writes, reads or data, not 'latency'
        try 'faultline odds --help'
    - run: odds ../shop/input.yaml --top 0
      exit: 2
      stderr: |
        faultline odds: option '--top' needs a whole number from 1 to 100000000, not '0'
        try 'faultline odds --help'
    - run: odds ../shop/input.yaml --after 'kill nothing'
      exit: 2
      stderr: |
        faultline odds: --after: no domain is named 'nothing'; the topology has 'eu', 'us', 'eu-1', 'eu-2', 'dc-a', 'dc-b', 'rack-1', 'rack-2', 'n1', 'n2' and 13 more
    - run: odds ../batches-spread/input.yaml --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../batches-spread/input.yaml", "has_rates": false, "groups": [
          {"service": "log", "name": "log", "writes_down": 0, "reads_down": 0, "data_unsafe": 0}], "services": [
          {"name": "log", "groups": 1, "expected_down": {"writes": 0, "reads": 0, "data": 0}, "worst_group": "log"}], "fleet": {"groups": 1, "expected_down": {"writes": 0, "reads": 0, "data": 0}, "some_group": {"writes": {"exact": true, "probability": 0, "at_least": 0, "at_most": 0}, "reads": {"exact": true, "probability": 0, "at_least": 0, "at_most": 0}, "data": {"exact": true, "probability": 0, "at_least": 0, "at_most": 0}}}, "target": "writes", "importance": []}
      stderr: |
        faultline: no domain has a probability of failure: set 'down', or 'mtbf' and 'mttr', under 'domains'

- name: odds-json
  fixture: odds-json
  steps:
    - run: odds input.yaml --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "has_rates": true, "groups": [
          {"service": "kv", "name": "one", "writes_down": 0.58984375, "reads_down": 0.58984375, "data_unsafe": 0.58984375, "failover_s_year": 0, "downtime_s_year": 18614053.125},
          {"service": "kv", "name": "two", "writes_down": 0.8385009765625, "reads_down": 0.8385009765625, "data_unsafe": 0.4232177734375, "failover_s_year": 0, "downtime_s_year": 26461078.41796875},
          {"service": "kv", "name": "three", "writes_down": 0.439239501953125, "reads_down": 0.439239501953125, "data_unsafe": 0.439239501953125},
          {"service": "web", "name": "web", "writes_down": 0.42914581298828125, "reads_down": 0.133544921875, "data_unsafe": 0}], "services": [
          {"name": "kv", "groups": 3, "expected_down": {"writes": 1.867584228515625, "reads": 1.867584228515625, "data": 1.452301025390625}, "worst_group": "two"},
          {"name": "web", "groups": 1, "expected_down": {"writes": 0.42914581298828125, "reads": 0.133544921875, "data": 0}, "worst_group": "web"}], "fleet": {"groups": 4, "expected_down": {"writes": 2.2967300415039062, "reads": 2.001129150390625, "data": 1.452301025390625}, "some_group": {"writes": {"exact": true, "probability": 0.91925048828125, "at_least": 0.91925048828125, "at_most": 0.91925048828125}, "reads": {"exact": true, "probability": 0.91925048828125, "at_least": 0.91925048828125, "at_most": 0.91925048828125}, "data": {"exact": true, "probability": 0.7476577758789062, "at_least": 0.7476577758789062, "at_most": 0.7476577758789062}}}, "target": "writes", "importance": [
          {"domain": "/a/a1", "down": 0.5, "birnbaum": 1.7511749267578125, "share": 0.3812322073366397},
          {"domain": "/b/b1", "down": 0.5, "birnbaum": 1.1506805419921875, "share": 0.2505040908592632},
          {"domain": "/a/a2", "down": 0.5, "birnbaum": 0.3431854248046875, "share": 0.07471174639662234},
          {"domain": "/a", "down": 0.125, "birnbaum": 1.20831298828125, "share": 0.06576268033497544},
          {"domain": "/", "down": 0.0625, "birnbaum": 1.8168212890625, "share": 0.049440434232336884},
          {"domain": "/c", "down": 0.125, "birnbaum": 0.83184814453125, "share": 0.045273504585815035},
          {"domain": "/b", "down": 0.125, "birnbaum": 0.65753173828125, "share": 0.03578629869418045},
          {"domain": "feed", "down": 0.1, "birnbaum": 0.6392669677734375, "share": 0.02783378787325146},
          {"domain": "/c/c1", "down": 0, "birnbaum": 0.7278671264648438, "share": 0}]}
    - run: odds input.yaml --format json --target reads --top 2
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "has_rates": true, "groups": [
          {"service": "kv", "name": "one", "writes_down": 0.58984375, "reads_down": 0.58984375, "data_unsafe": 0.58984375, "failover_s_year": 0, "downtime_s_year": 18614053.125},
          {"service": "kv", "name": "two", "writes_down": 0.8385009765625, "reads_down": 0.8385009765625, "data_unsafe": 0.4232177734375, "failover_s_year": 0, "downtime_s_year": 26461078.41796875},
          {"service": "kv", "name": "three", "writes_down": 0.439239501953125, "reads_down": 0.439239501953125, "data_unsafe": 0.439239501953125},
          {"service": "web", "name": "web", "writes_down": 0.42914581298828125, "reads_down": 0.133544921875, "data_unsafe": 0}], "services": [
          {"name": "kv", "groups": 3, "expected_down": {"writes": 1.867584228515625, "reads": 1.867584228515625, "data": 1.452301025390625}, "worst_group": "two"},
          {"name": "web", "groups": 1, "expected_down": {"writes": 0.42914581298828125, "reads": 0.133544921875, "data": 0}, "worst_group": "web"}], "fleet": {"groups": 4, "expected_down": {"writes": 2.2967300415039062, "reads": 2.001129150390625, "data": 1.452301025390625}, "some_group": {"writes": {"exact": true, "probability": 0.91925048828125, "at_least": 0.91925048828125, "at_most": 0.91925048828125}, "reads": {"exact": true, "probability": 0.91925048828125, "at_least": 0.91925048828125, "at_most": 0.91925048828125}, "data": {"exact": true, "probability": 0.7476577758789062, "at_least": 0.7476577758789062, "at_most": 0.7476577758789062}}}, "target": "reads", "importance": [
          {"domain": "/a/a1", "down": 0.5, "birnbaum": 1.29583740234375, "share": 0.3237765543745139},
          {"domain": "/b/b1", "down": 0.5, "birnbaum": 0.81903076171875, "share": 0.2046421545453159}]}
    - run: odds input.yaml --format json --after 'kill a1' --top 1
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "has_rates": true, "groups": [
          {"service": "kv", "name": "one", "writes_down": 1, "reads_down": 1, "data_unsafe": 1, "failover_s_year": 0, "downtime_s_year": 31557600},
          {"service": "kv", "name": "two", "writes_down": 0.8385009765625, "reads_down": 0.8385009765625, "data_unsafe": 0.4232177734375, "failover_s_year": 0, "downtime_s_year": 26461078.41796875},
          {"service": "kv", "name": "three", "writes_down": 0.677001953125, "reads_down": 0.677001953125, "data_unsafe": 0.133544921875, "failover_s_year": 0, "downtime_s_year": 21364556.8359375},
          {"service": "web", "name": "web", "writes_down": 0.6568145751953125, "reads_down": 0.133544921875, "data_unsafe": 0}], "services": [
          {"name": "kv", "groups": 3, "expected_down": {"writes": 2.5155029296875, "reads": 2.5155029296875, "data": 1.5567626953125}, "worst_group": "one"},
          {"name": "web", "groups": 1, "expected_down": {"writes": 0.6568145751953125, "reads": 0.133544921875, "data": 0}, "worst_group": "web"}], "fleet": {"groups": 4, "expected_down": {"writes": 3.1723175048828125, "reads": 2.6490478515625, "data": 1.5567626953125}, "some_group": {"writes": {"exact": true, "probability": 1, "at_least": 1, "at_most": 1}, "reads": {"exact": true, "probability": 1, "at_least": 1, "at_most": 1}, "data": {"exact": true, "probability": 1, "at_least": 1, "at_most": 1}}}, "target": "writes", "importance": [
          {"domain": "/b/b1", "down": 0.5, "birnbaum": 1.655364990234375, "share": 0.2609078359411451}]}
    - run: odds input.yaml --format csv
      exit: 0
      stdout: |
        service,name,writes_down,reads_down,data_unsafe,exact,at_least_writes_down,at_least_reads_down,at_least_data_unsafe
        kv,one,0.58984375,0.58984375,0.58984375,,,,
        kv,two,0.8385009765625,0.8385009765625,0.4232177734375,,,,
        kv,three,0.439239501953125,0.439239501953125,0.439239501953125,,,,
        web,web,0.42914581298828125,0.133544921875,0,,,,

- name: odds-kill
  steps:
    - run: odds ../../../topologies/copysets.yaml --kill 3 --level node
      exit: 0
      stdout: |
        chance of data loss: 2.99% if 3 of the 60 nodes fail at once, at random.

          Service    Chance of a loss  Shards lost on average  Replica sets
          scattered             2.75%          0.0292 of 1000           940
          copysets             0.117%          0.0292 of 1000            40
          ring                 0.175%          0.0292 of 1000            60

          overall:  2.99% that at least one service loses data
          assumes:  failed nodes never return; losing recent writes is a loss
          terms:    a replica set is a distinct group of nodes with a shard
                      fewer sets make a loss rarer, but larger
    - run: odds ../../../topologies/copysets.yaml --kill 30 --level node --seed 7
      exit: 0
      stdout: |
        chance of data loss: about 100% if 30 of the 60 nodes fail at once, at random.

          Service    Chance of a loss  Shards lost on average  Replica sets
          scattered        about 100%             119 of 1000           940
          copysets        about 99.9%             119 of 1000            40
          ring             about 100%             119 of 1000            60

          overall:  about 100% that at least one service loses data
          assumes:  failed nodes never return; losing recent writes is a loss
          terms:    a replica set is a distinct group of nodes with a shard
                      fewer sets make a loss rarer, but larger
    - run: odds ../../../topologies/availability-arithmetic.yaml --kill 2 --level rack --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../../../topologies/availability-arithmetic.yaml", "level": "rack", "kill": 2, "groups": 6, "domains": 8, "replica_sets": 6, "scatter_width": {"mean": 4.75, "most": 7}, "expected_unsafe": 0.6071428571428571, "some_group": {"exact": true, "probability": 0.4642857142857143, "at_least": 0.4642857142857143, "at_most": 0.4642857142857143}, "services": [
          {"name": "alone", "groups": 1, "domains": 8, "replica_sets": 1, "scatter_width": {"mean": 0, "most": 0}, "expected_unsafe": 0.25, "some_group": {"exact": true, "probability": 0.25, "at_least": 0.25, "at_most": 0.25}},
          {"name": "one-rack", "groups": 1, "domains": 8, "replica_sets": 1, "scatter_width": {"mean": 0, "most": 0}, "expected_unsafe": 0.25, "some_group": {"exact": true, "probability": 0.25, "at_least": 0.25, "at_most": 0.25}},
          {"name": "three-zones", "groups": 1, "domains": 8, "replica_sets": 1, "scatter_width": {"mean": 2, "most": 2}, "expected_unsafe": 0.10714285714285714, "some_group": {"exact": true, "probability": 0.10714285714285714, "at_least": 0.10714285714285714, "at_most": 0.10714285714285714}},
          {"name": "five-two-two-one", "groups": 1, "domains": 8, "replica_sets": 1, "scatter_width": {"mean": 4, "most": 4}, "expected_unsafe": 0, "some_group": {"exact": true, "probability": 0, "at_least": 0, "at_most": 0}},
          {"name": "five-on-a-feed", "groups": 1, "domains": 8, "replica_sets": 1, "scatter_width": {"mean": 4, "most": 4}, "expected_unsafe": 0, "some_group": {"exact": true, "probability": 0, "at_least": 0, "at_most": 0}},
          {"name": "website", "groups": 1, "domains": 8, "replica_sets": 1, "scatter_width": {"mean": 1, "most": 1}, "expected_unsafe": 0, "some_group": {"exact": true, "probability": 0, "at_least": 0, "at_most": 0}}]}
    - run: odds ../../../topologies/availability-arithmetic.yaml --kill 1 --level rack --after 'kill az-1'
      exit: 0
      stdout: |
        chance of data loss: 100% if 1 of the 5 racks fails at random.

          Service           Chance of a loss
          alone                          20%
          one-rack                      100%
          three-zones                     0%
          five-two-two-one                0%
          five-on-a-feed                  0%
          website                         0%

          overall:  100% that at least one service loses data
          assumes:  Raft for alone, one-rack, three-zones and 2 more, since no 'system' is set
                    failed racks never return; losing recent writes is a loss
    - run: odds ../odds-json/input.yaml --kill 3 --level az
      exit: 0
      stdout: |
        chance of data loss: 100% if 3 of the 3 AZs fail at once, at random.

          Service  Chance of a loss  Shards lost on average  Replica sets
          kv                   100%                  3 of 3             3
          web                    0%                  0 of 1             1

          overall:  100% that at least one service loses data
          assumes:  Raft for kv, since no 'system' is set
                    failed AZs never return; losing recent writes is a loss
          terms:    a replica set is a distinct group of AZs with a shard
                      fewer sets make a loss rarer, but larger
    - run: odds ../../../topologies/copysets.yaml --kill 3 --level node --format csv
      exit: 0
      stdout: |
        name,groups,domains,replica_sets,scatter_width_mean,scatter_width_most,expected_unsafe,exact,expected_at_least,some_group_exact,some_group_probability,some_group_at_least,some_group_at_most,estimate_probability,estimate_low,estimate_high,estimate_confidence,estimate_interval,estimate_samples,estimate_hits,estimate_seed
        scattered,1000,60,940,36.46666666666667,40,0.029222676797194626,,,1,0.027469316189362946,0.027469316189362946,0.027469316189362946,,,,,,,,
        copysets,1000,60,40,3.966666666666667,4,0.029222676797194626,,,1,0.0011689070718877848,0.0011689070718877848,0.0011689070718877848,,,,,,,,
        ring,1000,60,60,4,4,0.029222676797194626,,,1,0.0017533606078316774,0.0017533606078316774,0.0017533606078316774,,,,,,,,
        ,3000,60,1024,37,40,0.08766803039158388,,,1,0.029924021040327296,0.029924021040327296,0.029924021040327296,,,,,,,,
    # a search that stops early says so in JSON
    - run: odds --budget 1us --kill 3 --level node --format json ../shop/input.yaml
      exit: 4
      stdout: |
        {"faultline": 1, "file": "../shop/input.yaml", "level": "node", "kill": 3, "groups": 5, "domains": 8, "replica_sets": 5, "scatter_width": {"mean": 3.5, "most": 7}, "expected_unsafe": 1.5178571428571428, "some_group": {"exact": false, "at_least": 0.37499999999999994, "at_most": 1}, "services": [
          {"name": "orders", "groups": 3, "domains": 8, "replica_sets": 3, "scatter_width": {"mean": 2.6666666666666665, "most": 5}, "expected_unsafe": 0.8571428571428571, "some_group": {"exact": false, "at_least": 0.2857142857142857, "at_most": 0.8571428571428571}},
          {"name": "carts", "groups": 1, "domains": 8, "replica_sets": 1, "scatter_width": {"mean": 2, "most": 2}, "expected_unsafe": 0.2857142857142857, "some_group": {"exact": true, "probability": 0.2857142857142857, "at_least": 0.2857142857142857, "at_most": 0.2857142857142857}},
          {"name": "archive", "groups": 1, "domains": 8, "replica_sets": 1, "scatter_width": {"mean": 2, "most": 2}, "expected_unsafe": 0.37499999999999994, "some_group": {"exact": true, "probability": 0.37499999999999994, "at_least": 0.37499999999999994, "at_most": 0.37499999999999994}}], "ended": "budget"}
      stderr: |
        faultline odds: stopped after 1 us (--budget): best result so far

- name: odds-needs
  files:
    input.yaml: |
      # Twenty places that the needed service is on are too many to be judged together: bounds.
      faultline: 1
      levels: [node]
      topology: {'n(1..20)': {}, m: {}}
      domains: {node: {down: 0.01}}
      services:
        store: {groups: {'s(1..10)': ['n(1..20)']}}
        front: {write: any, read: any, needs: {store: down}, replicas: [m, n1]}
  steps:
    - run: odds input.yaml
      exit: 0
      stdout: |
        downtime: 53 min a year for front, plus failovers.

          Service  Down a year  In failovers     Uptime  Main cause
          front         53 min       unknown     99.99%  overlapping failures
          store      under 1 s       unknown  99.99999%  overlapping failures

          unknown:   how often failovers pause front and store
          risk:      front can lose data even while running
          find out:  add 'mttr' to the domains that only have 'down'
          overall:   some shard is down for 53 min a year, plus failovers
          assumes:   Raft for store, since no 'system' is set
                     domains fail independently, and nobody fails over by hand
          terms:     a service's row is about its worst shard
                     a service is down while it accepts no writes
          source:    'down' in the file: each node is down for 3.7 days a year
          more:      --target data shows how long data is at risk, and why
    - run: odds input.yaml --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "has_rates": true, "groups": [
          {"service": "store", "name": "s1", "writes_down": 1.6863605465421852e-15, "reads_down": 1.6863605465421852e-15, "data_unsafe": 1.546040003891788e-17},
          {"service": "store", "name": "s2", "writes_down": 1.6863605465421852e-15, "reads_down": 1.6863605465421852e-15, "data_unsafe": 1.546040003891788e-17},
          {"service": "store", "name": "s3", "writes_down": 1.6863605465421852e-15, "reads_down": 1.6863605465421852e-15, "data_unsafe": 1.546040003891788e-17},
          {"service": "store", "name": "s4", "writes_down": 1.6863605465421852e-15, "reads_down": 1.6863605465421852e-15, "data_unsafe": 1.546040003891788e-17},
          {"service": "store", "name": "s5", "writes_down": 1.6863605465421852e-15, "reads_down": 1.6863605465421852e-15, "data_unsafe": 1.546040003891788e-17},
          {"service": "store", "name": "s6", "writes_down": 1.6863605465421852e-15, "reads_down": 1.6863605465421852e-15, "data_unsafe": 1.546040003891788e-17},
          {"service": "store", "name": "s7", "writes_down": 1.6863605465421852e-15, "reads_down": 1.6863605465421852e-15, "data_unsafe": 1.546040003891788e-17},
          {"service": "store", "name": "s8", "writes_down": 1.6863605465421852e-15, "reads_down": 1.6863605465421852e-15, "data_unsafe": 1.546040003891788e-17},
          {"service": "store", "name": "s9", "writes_down": 1.6863605465421852e-15, "reads_down": 1.6863605465421852e-15, "data_unsafe": 1.546040003891788e-17},
          {"service": "store", "name": "s10", "writes_down": 1.6863605465421852e-15, "reads_down": 1.6863605465421852e-15, "data_unsafe": 1.546040003891788e-17},
          {"service": "front", "name": "front", "writes_down": 0.00010000000000168636, "reads_down": 0.00010000000000168636, "data_unsafe": 0.0199, "exact": false, "at_least": {"writes_down": 0.0001, "reads_down": 0.0001, "data_unsafe": 0.0199}}], "services": [
          {"name": "store", "groups": 10, "expected_down": {"writes": 1.6863605465421852e-14, "reads": 1.6863605465421852e-14, "data": 1.5460400038917882e-16}, "worst_group": "s1"},
          {"name": "front", "groups": 1, "expected_down": {"writes": 0.00010000000000168636, "reads": 0.00010000000000168636, "data": 0.0199}, "exact": false, "expected_at_least": {"writes": 0.0001, "reads": 0.0001, "data": 0.0199}, "worst_group": "front"}], "fleet": {"groups": 11, "expected_down": {"writes": 0.00010000000001854996, "reads": 0.00010000000001854996, "data": 0.019900000000000157}, "expected_at_least": {"writes": 0.0001000000000168636, "reads": 0.0001000000000168636, "data": 0.019900000000000157}, "some_group": {"writes": {"exact": false, "at_least": 0.0001, "at_most": 0.00010000000001854996}, "reads": {"exact": false, "at_least": 0.0001, "at_most": 0.00010000000001854996}, "data": {"exact": false, "at_least": 0.0199, "at_most": 0.019900000000000157}}}, "target": "writes", "importance": [
          {"domain": "/n1", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n10", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n11", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n12", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n13", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n14", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n15", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n16", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n17", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n18", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n19", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n2", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n20", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n3", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n4", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n5", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n6", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n7", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n8", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585},
          {"domain": "/n9", "down": 0.01, "birnbaum": 8.354500732516335e-13, "share": 0.49541604549791585}], "importance_leaves_out": 1}

- name: odds-of-own-times
  files:
    zones.yaml: |
      faultline: 1
      levels: [az]
      domains:
        az: {down: 0.2}
        z1: {mtbf: 99d, mttr: 1d}   # 0.01
      topology: [z1, z2, z3]
      services:
        alone: {replicas: [z1]}
        other: {replicas: [z2]}
  run: odds zones.yaml
  exit: 0
  stdout: |
    downtime: 73 days a year for other, including failovers.

      Service  Down a year  In failovers  Uptime  Main cause
      other        73 days             0   80.0%  az z2 fails
      alone       3.7 days             0   99.0%  az z1 fails

      Service  Typical failure  What happens
      other    az z2            runs only on az z2
      alone    az z1            runs only on az z1

      Domain  Down a year  Share of all services' outages
      az z2       73 days                             95%
      az z1      3.7 days                            4.8%

      assumes:  Raft for alone and other, since no 'system' is set
                domains fail independently, and nobody fails over by hand
      terms:    a service is down while it accepts no writes
      source:   'down' in the file: each AZ is down for 73 days a year
                'mtbf' and 'mttr': az z1 fails every 99 days, for 24 h

- name: odds-simulated
  fixture: odds-simulated
  steps:
    # the same output on every machine
    - run: odds input.yaml --top 2 --verbose
      exit: 0
      stdout: |
        downtime: 7.3 days a year for archive, including failovers.

          Service  Down a year  In failovers    Uptime  Main cause
          archive     7.3 days             0     97.9%  node a1 or 19 others
          ranges       1.9 min       unknown  99.9996%  overlapping failures

          Service  Typical failure  What happens
          archive  node a1          19 of 20 nodes left, needs 20
          ranges   node a1 + b2     1 of 3 replicas left, needs 2

          Probability for  No writes         No reads            Data at risk
          archive          0.0201            0.0003              0.0003
          ranges-0         3.63e-06          3.63e-06            3.63e-06
          any shard        0.0201 to 0.0202  0.0003 to 0.000399  0.0003 to 0.000399

          Domain   Down a year  Share of all services' outages  Birnbaum importance
          node a6        8.8 h                            4.9%                0.998
          node b3        8.8 h                            4.9%                0.996
          and 25 more domains

          unknown:   how often failovers pause ranges
          find out:  add 'mttr' to the domains that only have 'down'
          overall:   some shard is down for 7.4 days a year, plus failovers
          assumes:   Raft for ranges, since no 'system' is set
                     domains fail independently, and nobody fails over by hand
          terms:     a service's row is about its worst shard
                     a service is down while it accepts no writes
          source:    'down' in the file: each AZ is down for 53 min a year
                     'down' in the file: each node is down for 8.8 h a year
    - run: odds input.yaml --top 2 --seed 2 --verbose
      exit: 0
      stdout: |
        downtime: 7.3 days a year for archive, including failovers.

          Service  Down a year  In failovers    Uptime  Main cause
          archive     7.3 days             0     97.9%  node a1 or 19 others
          ranges       1.9 min       unknown  99.9996%  overlapping failures

          Service  Typical failure  What happens
          archive  node a1          19 of 20 nodes left, needs 20
          ranges   node a1 + b2     1 of 3 replicas left, needs 2

          Probability for  No writes         No reads            Data at risk
          archive          0.0201            0.0003              0.0003
          ranges-0         3.63e-06          3.63e-06            3.63e-06
          any shard        0.0201 to 0.0202  0.0003 to 0.000398  0.0003 to 0.000399

          Domain   Down a year  Share of all services' outages  Birnbaum importance
          node a6        8.8 h                            4.9%                0.998
          node b3        8.8 h                            4.9%                0.996
          and 25 more domains

          unknown:   how often failovers pause ranges
          find out:  add 'mttr' to the domains that only have 'down'
          overall:   some shard is down for 7.4 days a year, plus failovers
          assumes:   Raft for ranges, since no 'system' is set
                     domains fail independently, and nobody fails over by hand
          terms:     a service's row is about its worst shard
                     a service is down while it accepts no writes
          source:    'down' in the file: each AZ is down for 53 min a year
                     'down' in the file: each node is down for 8.8 h a year
    - run: odds input.yaml --top 1 --after 'drain a1' --verbose
      exit: 0
      stdout: |
        downtime: 365 days a year for archive, including failovers.

          Service  Down a year  In failovers  Uptime  Main cause
          archive     365 days             0    0.0%  broken already
          ranges          19 h       unknown   99.7%  node b2 or 1 other

          Service  Typical failure  What happens
          ranges   node b2          1 of 3 replicas left, needs 2

          Probability for  No writes  No reads           Data at risk
          archive          1          0.000301           0.0003
          ranges-0         0.0022     0.0022             1.21e-06
          any shard        1          0.0088 to 0.00986  0.0003 to 0.00039

          Domain   Down a year  Share of all services' outages  Birnbaum importance
          node b2        8.8 h                            0.2%                 2.01
          and 25 more domains

          unknown:   how often failovers pause ranges
          find out:  add 'mttr' to the domains that only have 'down'
          overall:   some shard is down for 365 days a year, plus failovers
          assumes:   Raft for ranges, since no 'system' is set
                     domains fail independently, and nobody fails over by hand
          terms:     a service's row is about its worst shard
                     a service is down while it accepts no writes
          source:    'down' in the file: each AZ is down for 53 min a year
                     'down' in the file: each node is down for 8.8 h a year
    # a network, and a shard on racks, which fail with all of their nodes
    - run: odds network.yaml --top 1 --verbose
      exit: 0
      stdout: |
        downtime: 5.7 h a year for app, plus failovers.

          Service    Down a year  In failovers    Uptime  Main cause
          app              5.7 h       unknown    99.93%  shared domain wan fails
          db               5.4 h       unknown    99.93%  shared domain wan fails
          web      up to 1.1 min       unknown  99.9998%  overlapping failures

          Service  Typical failure    What happens
          app      shared domain wan  depends on db
          db       shared domain wan  1 of 3 replicas left, needs 2

          Probability for  No writes             No reads             Data at risk
          app              0.000648              0.000648             0.0122
          db               0.000611              0.000611             0.000111
          web              3.75e-08 to 1.96e-06  3.75e-08 to          0.00318 to 0.00321
                                                 1.96e-06
          any service      0.000648 to 0.000692  0.000648 to          0.0122 to 0.015
                                                 0.000693

          Domain             Down a year     Share of all services'  Birnbaum importance
                                                            outages
          shared domain wan        4.4 h                        79%                    2
          and 13 more domains

          unknown:      how often failovers pause app, db and web
          risk:         app and web can lose data even while running
          find out:     add 'mttr' to the domains that only have 'down'
          not checked:  the table of domains leaves out 1 service without exact odds
          assumes:      domains fail independently, and nobody fails over by hand
          terms:        a service is down while it accepts no writes
          source:       'down' in the file: each datacenter is down for 53 min a year
                        'down' in the file: each rack is down for 8.8 h a year
                        'down' in the file: each node is down for 44 h a year
                        'down' in the file: shared domain wan is down for 4.4 h a year
          more:         --target data shows how long data is at risk, and why
    - run: odds network.yaml --top 1 --format json
      exit: 0
      stdout: |
        {"faultline": 1, "file": "network.yaml", "has_rates": true, "groups": [
          {"service": "web", "name": "web", "writes_down": 1.955192780900928e-06, "reads_down": 1.955192780900928e-06, "data_unsafe": 0.0032055518375045874, "exact": false, "at_least": {"writes_down": 3.7450680092328576e-08, "reads_down": 3.7450680092328576e-08, "data_unsafe": 0.003175877530905892}},
          {"service": "db", "name": "db", "writes_down": 0.0006109169531406705, "reads_down": 0.0006109169531406705, "data_unsafe": 0.00011097243936035083},
          {"service": "app", "name": "app", "writes_down": 0.0006480117626070589, "reads_down": 0.0006480117626070589, "data_unsafe": 0.012151659282545598}], "services": [
          {"name": "web", "groups": 1, "expected_down": {"writes": 1.955192780900928e-06, "reads": 1.955192780900928e-06, "data": 0.0032055518375045874}, "exact": false, "expected_at_least": {"writes": 3.7450680092328576e-08, "reads": 3.7450680092328576e-08, "data": 0.003175877530905892}, "worst_group": "web"},
          {"name": "db", "groups": 1, "expected_down": {"writes": 0.0006109169531406705, "reads": 0.0006109169531406705, "data": 0.00011097243936035083}, "worst_group": "db"},
          {"name": "app", "groups": 1, "expected_down": {"writes": 0.0006480117626070589, "reads": 0.0006480117626070589, "data": 0.012151659282545598}, "worst_group": "app"}], "fleet": {"groups": 3, "expected_down": {"writes": 0.0012608839085286303, "reads": 0.0012608839085286303, "data": 0.015468183559410537}, "expected_at_least": {"writes": 0.0012589661664278219, "reads": 0.0012589661664278219, "data": 0.01543850925281184}, "some_group": {"writes": {"exact": false, "at_least": 0.0006480117626070589, "at_most": 0.0006917664647355763, "confidence": 0.99}, "reads": {"exact": false, "at_least": 0.0006480117626070589, "at_most": 0.000692753628334351, "confidence": 0.99}, "data": {"exact": false, "at_least": 0.012151659282545598, "at_most": 0.014956688102910629, "confidence": 0.99}}}, "target": "writes", "importance": [
          {"domain": "wan", "down": 0.0005, "birnbaum": 1.9997409417551295, "share": 0.7942232617068399}], "importance_leaves_out": 1}

- name: odds-text
  steps:
    - run: odds ../../../topologies/availability-arithmetic.yaml --top 3
      exit: 0
      stdout: |
        downtime: 5.8 days a year for alone, including failovers.

          Service           Down a year  In failovers  Uptime  Main cause
          alone                5.8 days             0   98.4%  node n31 fails
          one-rack             2.3 days         7.3 s   99.3%  rack-1 fails
          five-on-a-feed          9.9 h       unknown   99.8%  shared domain feed fails
          website                 8.8 h       unknown  99.90%  overlapping failures
          three-zones             6.6 h       unknown  99.92%  overlapping failures
          five-two-two-one        1.1 h       unknown  99.98%  overlapping failures

          Service           Typical failure     What happens
          alone             node n31            runs only on node n31
          one-rack          rack-1              runs nowhere else
          five-on-a-feed    shared domain feed  2 of 5 replicas left, needs 3
          website           node n11 + n21      depends on three-zones
          three-zones       node n11 + n21      1 of 3 replicas left, needs 2
          five-two-two-one  az-1 + az-2         1 of 5 replicas left, needs 3

          Domain    Down a year  Share of all services' outages
          node n31     3.7 days                             42%
          rack-1           44 h                             21%
          rack-7           44 h                             21%
          and 19 more domains

          unknown:   how often failovers pause five-on-a-feed, website, three-zones and five-two-two-one
          find out:  add 'mttr' to the domains that only have 'down'
          assumes:   Raft for alone, one-rack, three-zones and 2 more, since no 'system' is set
                     domains fail independently, and nobody fails over by hand
          terms:     a service is down while it accepts no writes
          source:    'down' in the file: each AZ is down for 8.8 h a year
                     'down' in the file: each rack is down for 44 h a year
                     'mtbf' and 'mttr': each node fails every 99 days, for 24 h
                     'down' in the file: shared domain feed is down for 8.8 h a year
          more:      --verbose shows every row
    - run: odds ../../../topologies/availability-arithmetic.yaml --target data --top 100 --after 'kill az-3 then heal az-3 and drain n11'
      exit: 0
      stdout: |
        data at risk: 5.8 days a year for alone.

          Service           At risk a year  Main cause
          alone                   5.8 days  node n31 fails
          one-rack                2.2 days  rack-1 fails
          five-on-a-feed             9.2 h  shared domain feed fails
          three-zones                2.2 h  overlapping failures
          five-two-two-one          24 min  overlapping failures
          website                        0  -

          Service           Typical failure     What happens
          alone             node n31            no copy of the data is up, and there is
                                                no backup
          one-rack          rack-1              no copy of the data is up, and there is
                                                no backup
          five-on-a-feed    shared domain feed  recent writes may not be copied yet
          three-zones       node n21 + n31      recent writes may not be copied yet
          five-two-two-one  az-2 + node n14     recent writes may not be copied yet

          Domain              Down a year  Share of all services' risk
          node n31               3.7 days                          43%
          rack-7                     44 h                          22%
          rack-1                     44 h                          21%
          az-3                      8.8 h                         4.3%
          shared domain feed        8.8 h                         4.3%
          az-1                      8.8 h                         4.3%
          node n21               3.7 days                         0.7%
          node n12               3.7 days                         0.4%
          node n13               3.7 days                         0.4%
          rack-4                     44 h                         0.4%
          az-2                      8.8 h                         0.3%
          node n14               3.7 days                       0.071%
          node n15               3.7 days                       0.071%
          node n32               3.7 days                       0.071%
          rack-2                     44 h                       0.035%
          rack-3                     44 h                       0.035%
          rack-8                     44 h                       0.035%
          node n22               3.7 days                       0.031%
          node n23               3.7 days                       0.031%
          rack-5                     44 h                       0.015%
          rack-6                     44 h                       0.015%

          assumes:  Raft for alone, one-rack, three-zones and 2 more, since no 'system' is set
                    domains fail independently, and nobody fails over by hand
          terms:    data at risk is lost if the failed domains never return
          source:   'down' in the file: each AZ is down for 8.8 h a year
                    'down' in the file: each rack is down for 44 h a year
                    'mtbf' and 'mttr': each node fails every 99 days, for 24 h
                    'down' in the file: shared domain feed is down for 8.8 h a year
    - run: odds ../shop/input.yaml
      exit: 0
      stdout: |
        unknown: can't tell the downtime, because no domain has a failure rate.

          find out:  add the mean time between failures and to repair, such as:
                       domains: {node: {mtbf: 1y, mttr: 4h}}
          instead:   'faultline cuts' shows which failures stop each service

- name: odds-json-for-one-service
  why: Scripts find each service in the same place.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
  run: odds FILE --kill 2 --level node --format json
  exit: 0
  text: ['"services": \[\s*\{"name": "kv"']

- name: odds-csv-for-many-services
  why: Only the text is shortened.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
      s0: {replicas: [n1, n2]}
      s1: {replicas: [n1, n2]}
      s2: {replicas: [n1, n2]}
      s3: {replicas: [n1, n2]}
      s4: {replicas: [n1, n2]}
      s5: {replicas: [n1, n2]}
      s6: {replicas: [n1, n2]}
      s7: {replicas: [n1, n2]}
      s8: {replicas: [n1, n2]}
      s9: {replicas: [n1, n2]}
      s10: {replicas: [n1, n2]}
      s11: {replicas: [n1, n2]}
      s12: {replicas: [n1, n2]}
      s13: {replicas: [n1, n2]}
      s14: {replicas: [n1, n2]}
      s15: {replicas: [n1, n2]}
      s16: {replicas: [n1, n2]}
  run: odds FILE --kill 2 --level node --format csv
  exit: 0
  text: ['(?m)^s16,']

- name: odds-text-for-many-services
  why: The text says where the other rows are.
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r1: [n1, n2], r2: [n3], r3: [n4]}
    services:
      kv: {replicas: [n1, n3, n4]}
      s0: {replicas: [n1, n2]}
      s1: {replicas: [n1, n2]}
      s2: {replicas: [n1, n2]}
      s3: {replicas: [n1, n2]}
      s4: {replicas: [n1, n2]}
      s5: {replicas: [n1, n2]}
      s6: {replicas: [n1, n2]}
      s7: {replicas: [n1, n2]}
      s8: {replicas: [n1, n2]}
      s9: {replicas: [n1, n2]}
      s10: {replicas: [n1, n2]}
      s11: {replicas: [n1, n2]}
      s12: {replicas: [n1, n2]}
      s13: {replicas: [n1, n2]}
      s14: {replicas: [n1, n2]}
      s15: {replicas: [n1, n2]}
      s16: {replicas: [n1, n2]}
      s17: {replicas: [n1, n2]}
      s18: {replicas: [n1, n2]}
      s19: {replicas: [n1, n2]}
      s20: {replicas: [n1, n2]}
      s21: {replicas: [n1, n2]}
      s22: {replicas: [n1, n2]}
      s23: {replicas: [n1, n2]}
      s24: {replicas: [n1, n2]}
      s25: {replicas: [n1, n2]}
      s26: {replicas: [n1, n2]}
      s27: {replicas: [n1, n2]}
      s28: {replicas: [n1, n2]}
      s29: {replicas: [n1, n2]}
      s30: {replicas: [n1, n2]}
      s31: {replicas: [n1, n2]}
      s32: {replicas: [n1, n2]}
      s33: {replicas: [n1, n2]}
  run: odds FILE --kill 2 --level node
  exit: 0
  text: [and 5 more services, --verbose shows every row]

- name: odds-counts-failovers
  why: >-
    The primary's zone fails once a year, and each failover takes a minute or more. 'down a year' must count that, or say
    that it leaves failovers out.
  yaml: |
    faultline: 1
    levels: [az]
    topology: [a, b]
    domains: {az: {mtbf: 1y, mttr: 1h}}
    services:
      db: {system: rds-multi-az, replicas: [a, b]}
  run: odds FILE
  exit: 0
  text:
    - (?i)paus|failover|fails over|\b\d+ min|\b([5-9]\d|1\d\d) s\b
    - '\Adowntime: 2\.5 min a year for db, including failovers'

- name: odds-without-frequency
  why: "'down' doesn't say how often a zone fails, so failovers are unknown."
  yaml: |
    faultline: 1
    levels: [az]
    topology: [a, b]
    domains: {az: {down: 0.001}}
    services:
      db: {system: rds-multi-az, replicas: [a, b]}
  run: odds FILE
  exit: 0
  text: [plus failovers, add 'mttr']
  not_text: [including failovers]

- name: odds-json-without-rates
  why: Without rates, all probabilities are 0, which a script must not take for good news.
  yaml: |
    faultline: 1
    levels: [az]
    topology: [a]
    services:
      db: {system: single, replicas: [a]}
  run: odds FILE --format json
  exit: 0
  text: ['"has_rates": false']

- name: odds-names-cause-of-estimate
  why: With more than 16 locations there are only bounds, but the lone database is still the cause.
  yaml: |
    faultline: 1
    levels: [node]
    topology: ['n(1..20)']
    domains: {node: {mtbf: 1y, mttr: 4h}}
    services:
      db: {system: single, replicas: [n7]}
      app: {system: stateless, replicas: ['n(1..20)'], needs: {db: pass}}
  run: odds FILE
  exit: 0
  text: ['app +4 h .* n7']

- name: causes-odds
  why: A cause is one failure, an overlap or a failover. m3 has a rate of its own.
  fixture: three-sites
  run: odds f.yaml
  exit: 0
  text:
    - db +host +m3 +loses +its +primary
    - kv +host +\w+ +\+ +\w+ +1 +of +3 +replicas +left, +needs +2
    - 'wiki +host +\w+ +pauses: +detect +2 +min'
    - each host fails every year, for 4 h
    - host m3 fails every 30 days, for 4 h
