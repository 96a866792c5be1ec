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
    - run: odds ../shop/input.yaml --failures 3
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
    - run: odds ../shop/input.yaml --failures 3 --level nod
      exit: 2
      stderr: |
        faultline odds: the file has no level 'nod'; did you mean 'node'?
    - run: odds ../shop/input.yaml --failures 3 --level shared
      exit: 2
      stderr: |
        faultline odds: --failures does not support shared domains
    - run: odds ../shop/input.yaml --failures 99 --level node
      exit: 2
      stderr: |
        faultline odds: --failures 99: level node has only 8 domains that can fail
    - run: odds ../shop/input.yaml --failures 0 --level node
      exit: 2
      stderr: |
        faultline odds: option '--failures' needs a whole number from 1 to 1000000, not '0'
        try 'faultline odds --help'
    - run: odds ../shop/input.yaml --failures 1 --level node --top 3
      exit: 2
      stderr: |
        faultline odds: '--top' can't be combined with --failures
        try 'faultline odds --help'
    - run: odds ../shop/input.yaml --failures 1 --level node --seed x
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
      facts: |
        fleet={groups=1 expected_down={writes=0 reads=0 data=0} some_group={writes={exact=true probability=0 at_least=0 at_most=0} reads={exact=true probability=0 at_least=0 at_most=0} data={exact=true probability=0 at_least=0 at_most=0}}}
            target=writes
        groups: service=log name=log writes_down=0 reads_down=0 data_unsafe=0
        services: name=log groups=1 expected_down={writes=0 reads=0 data=0} worst_group=log
      mentions: |
        mtbf mttr domains
      says: |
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
        service,name,writes_down,reads_down,data_unsafe,exact,at_least_writes_down,at_least_reads_down,at_least_data_unsafe,failover_s_year,downtime_s_year
        kv,one,0.58984375,0.58984375,0.58984375,,,,,0,18614053.125
        kv,two,0.8385009765625,0.8385009765625,0.4232177734375,,,,,0,26461078.41796875
        kv,three,0.439239501953125,0.439239501953125,0.439239501953125,,,,,,
        web,web,0.42914581298828125,0.133544921875,0,,,,,,

- name: odds-kill
  steps:
    - run: odds ../../../topologies/copysets.yaml --failures 3 --level node
      exit: 0
      facts: |
        level=node kill=3 groups=3000 domains=60 replica_sets=1024 scatter_width={mean=37 most=40} expected_unsafe=0.087668
            some_group={exact=true probability=0.029924 at_least=0.029924 at_most=0.029924}
        services: name=scattered groups=1000 domains=60 replica_sets=940 scatter_width={mean=36.4667 most=40} expected_unsafe=0.0292227
            some_group={exact=true probability=0.0274693 at_least=0.0274693 at_most=0.0274693}
        services: name=copysets groups=1000 domains=60 replica_sets=40 scatter_width={mean=3.96667 most=4} expected_unsafe=0.0292227
            some_group={exact=true probability=0.00116891 at_least=0.00116891 at_most=0.00116891}
        services: name=ring groups=1000 domains=60 replica_sets=60 scatter_width={mean=4 most=4} expected_unsafe=0.0292227
            some_group={exact=true probability=0.00175336 at_least=0.00175336 at_most=0.00175336}
      mentions: |
        2.99% 3 60 | scattered 2.75% 0.0292 1000 940 | copysets 0.117% 0.0292 1000 40 | ring 0.175% 0.0292 1000 60 | 2.99%
      says: |
        chance of data loss: 2.99% if 3 of the 60 nodes fail at once, at random.
        Chance of a loss
        Shards lost on average
        Replica sets
        2.99% that at least one service loses data
        failed nodes never return; losing recent writes is a loss
        a replica set is a distinct group of nodes with a shard
        fewer sets make a loss rarer, but larger
    - run: odds ../../../topologies/copysets.yaml --failures 30 --level node --seed 7
      exit: 0
      facts: |
        level=node kill=30 groups=3000 domains=60 replica_sets=1024 scatter_width={mean=37 most=40} expected_unsafe=355.932
            some_group={at_least=0.118644 at_most=1 estimate={probability=1 low=0.999955 high=1 confidence=0.95 interval=Wilson samples=85707 hits=85707 seed=7}}
        services: name=scattered groups=1000 domains=60 replica_sets=940 scatter_width={mean=36.4667 most=40} expected_unsafe=118.644
            some_group={at_least=0.118644 at_most=1 estimate={probability=1 low=0.999959 high=1 confidence=0.95 interval=Wilson samples=93206 hits=93206 seed=7}}
        services: name=copysets groups=1000 domains=60 replica_sets=40 scatter_width={mean=3.96667 most=4} expected_unsafe=118.644
            some_group={at_least=0.118644 at_most=1 estimate={probability=0.99901 low=0.998795 high=0.999187 confidence=0.95 interval=Wilson samples=100000 hits=99901 seed=7}}
        services: name=ring groups=1000 domains=60 replica_sets=60 scatter_width={mean=4 most=4} expected_unsafe=118.644
            some_group={at_least=0.118644 at_most=1 estimate={probability=0.99973 low=0.999607 high=0.999814 confidence=0.95 interval=Wilson samples=100000 hits=99973 seed=7}}
      mentions: |
        100% 30 60 | scattered 100% 119 1000 940 | copysets 99.9% 119 1000 40 | ring 100% 119 1000 60 | 100%
      says: |
        chance of data loss: about 100% if 30 of the 60 nodes fail at once, at random.
        about 100% that at least one service loses data
    - run: odds ../../../topologies/availability-arithmetic.yaml --failures 2 --level rack --format json
      exit: 0
      facts: |
        level=rack kill=2 groups=6 domains=8 replica_sets=6 scatter_width={mean=4.75 most=7} expected_unsafe=0.607143
            some_group={exact=true probability=0.464286 at_least=0.464286 at_most=0.464286}
        services: name=alone,one-rack groups=1 domains=8 replica_sets=1 scatter_width={mean=0 most=0} expected_unsafe=0.25
            some_group={exact=true probability=0.25 at_least=0.25 at_most=0.25}
        services: name=three-zones groups=1 domains=8 replica_sets=1 scatter_width={mean=2 most=2} expected_unsafe=0.107143
            some_group={exact=true probability=0.107143 at_least=0.107143 at_most=0.107143}
        services: name=five-two-two-one,five-on-a-feed groups=1 domains=8 replica_sets=1 scatter_width={mean=4 most=4} expected_unsafe=0
            some_group={exact=true probability=0 at_least=0 at_most=0}
        services: name=website groups=1 domains=8 replica_sets=1 scatter_width={mean=1 most=1} expected_unsafe=0
            some_group={exact=true probability=0 at_least=0 at_most=0}
    - run: odds ../../../topologies/availability-arithmetic.yaml --failures 1 --level rack --after 'kill az-1'
      exit: 0
      facts: |
        level=rack kill=1 groups=6 domains=5 replica_sets=6 scatter_width={mean=2.4 most=4} expected_unsafe=1.2
            some_group={exact=true probability=1 at_least=1 at_most=1}
        services: name=alone groups=1 domains=5 replica_sets=1 scatter_width={mean=0 most=0} expected_unsafe=0.2
            some_group={exact=true probability=0.2 at_least=0.2 at_most=0.2}
        services: name=one-rack groups=1 domains=5 replica_sets=1 scatter_width={mean=0 most=0} expected_unsafe=1
            some_group={exact=true probability=1 at_least=1 at_most=1}
        services: name=three-zones groups=1 domains=5 replica_sets=1 scatter_width={mean=1 most=1} expected_unsafe=0
            some_group={exact=true probability=0 at_least=0 at_most=0}
        services: name=five-two-two-one,five-on-a-feed groups=1 domains=5 replica_sets=1 scatter_width={mean=2 most=2} expected_unsafe=0
            some_group={exact=true probability=0 at_least=0 at_most=0}
        services: name=website groups=1 domains=5 replica_sets=1 scatter_width={mean=0 most=0} expected_unsafe=0
            some_group={exact=true probability=0 at_least=0 at_most=0}
      mentions: |
        100% 1 5 | alone 20% | one-rack 100% | three-zones 0% | five-two-two-one 0% | five-on-a-feed 0% | website 0% | 100%
      says: |
        chance of data loss: 100% if 1 of the 5 racks fails at random.
        failed racks never return; losing recent writes is a loss
    - run: odds ../odds-json/input.yaml --failures 3 --level az
      exit: 0
      facts: |
        level=az kill=3 groups=4 domains=3 replica_sets=4 scatter_width={mean=2 most=2} expected_unsafe=3
            some_group={exact=true probability=1 at_least=1 at_most=1}
        services: name=kv groups=3 domains=3 replica_sets=3 scatter_width={mean=2 most=2} expected_unsafe=3
            some_group={exact=true probability=1 at_least=1 at_most=1}
        services: name=web groups=1 domains=3 replica_sets=1 scatter_width={mean=1 most=1} expected_unsafe=0
            some_group={exact=true probability=0 at_least=0 at_most=0}
      mentions: |
        100% 3 3 | kv 100% 3 3 3 | web 0% 0 1 1 | 100%
      says: |
        chance of data loss: 100% if 3 of the 3 AZs fail at once, at random.
        failed AZs never return; losing recent writes is a loss
        a replica set is a distinct group of AZs with a shard
    - run: odds ../../../topologies/copysets.yaml --failures 3 --level node --format csv
      exit: 0
      stdout: |
        name,groups,domains,replica_sets,scatter_width_mean,scatter_width_most,expected_unsafe,exact,expected_at_least,some_group_exact,some_group_probability,some_group_at_least,some_group_at_most,estimate_probability,estimate_low,estimate_high,estimate_confidence,estimate_interval,estimate_samples,estimate_hits,estimate_seed
        scattered,1000,60,940,36.46666666666667,40,0.029222676797194626,,,1,0.027469316189362946,0.027469316189362946,0.027469316189362946,,,,,,,,
        copysets,1000,60,40,3.966666666666667,4,0.029222676797194626,,,1,0.0011689070718877848,0.0011689070718877848,0.0011689070718877848,,,,,,,,
        ring,1000,60,60,4,4,0.029222676797194626,,,1,0.0017533606078316774,0.0017533606078316774,0.0017533606078316774,,,,,,,,
        ,3000,60,1024,37,40,0.08766803039158388,,,1,0.029924021040327296,0.029924021040327296,0.029924021040327296,,,,,,,,
    # a search that stops early says so in JSON
    - run: odds --budget 1us --failures 3 --level node --format json ../shop/input.yaml
      exit: 4
      facts: |
        level=node kill=3 groups=5 domains=8 replica_sets=5 scatter_width={mean=3.5 most=7} expected_unsafe=1.51786
            some_group={at_least=0.375 at_most=1} ended=budget
        services: name=orders groups=3 domains=8 replica_sets=3 scatter_width={mean=2.66667 most=5} expected_unsafe=0.857143
            some_group={at_least=0.285714 at_most=0.857143}
        services: name=carts groups=1 domains=8 replica_sets=1 scatter_width={mean=2 most=2} expected_unsafe=0.285714
            some_group={exact=true probability=0.285714 at_least=0.285714 at_most=0.285714}
        services: name=archive groups=1 domains=8 replica_sets=1 scatter_width={mean=2 most=2} expected_unsafe=0.375
            some_group={exact=true probability=0.375 at_least=0.375 at_most=0.375}
      mentions: |
        1us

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
      facts: |
        has_rates=true
            fleet={groups=11 expected_down={writes=0.0001 reads=0.0001 data=0.0199} expected_at_least={writes=0.0001 reads=0.0001 data=0.0199} some_group={writes={at_least=0.0001 at_most=0.0001} reads={at_least=0.0001 at_most=0.0001} data={at_least=0.0199 at_most=0.0199}}}
            target=writes importance_leaves_out=1
        groups: service=store name=s1,s2,s3,s4,s5,s6,s7,s8,s9,s10 writes_down=1.68636e-15 reads_down=1.68636e-15 data_unsafe=1.54604e-17
        groups: service=front name=front writes_down=0.0001 reads_down=0.0001 data_unsafe=0.0199
            at_least={writes_down=0.0001 reads_down=0.0001 data_unsafe=0.0199}
        services: name=store groups=10 expected_down={writes=1.68636e-14 reads=1.68636e-14 data=1.54604e-16} worst_group=s1
        services: name=front groups=1 expected_down={writes=0.0001 reads=0.0001 data=0.0199}
            expected_at_least={writes=0.0001 reads=0.0001 data=0.0199} worst_group=front
        importance: domain=/n1,/n10,/n11,/n12,/n13,/n14,/n15,/n16,/n17,/n18,/n19,/n2,/n20,/n3,/n4,/n5,/n6,/n7,/n8,/n9 down=0.01
            birnbaum=8.3545e-13 share=0.495416
      mentions: |
        53min front | front 53min 99.99% | store 1s 99.99999% | front store | front | mttr | 53min | 3.7
      says: |
        downtime: 53 min a year for front, plus failovers.
        under 1 s
        front can lose data even while running
        some shard is down for 53 min a year, plus failovers
        'down' in the file: each node is down for 3.7 days a year
        --target data shows how long data is at risk, and why
    - run: odds input.yaml --format json
      exit: 0
      facts: |
        has_rates=true
            fleet={groups=11 expected_down={writes=0.0001 reads=0.0001 data=0.0199} expected_at_least={writes=0.0001 reads=0.0001 data=0.0199} some_group={writes={at_least=0.0001 at_most=0.0001} reads={at_least=0.0001 at_most=0.0001} data={at_least=0.0199 at_most=0.0199}}}
            target=writes importance_leaves_out=1
        groups: service=store name=s1,s2,s3,s4,s5,s6,s7,s8,s9,s10 writes_down=1.68636e-15 reads_down=1.68636e-15 data_unsafe=1.54604e-17
        groups: service=front name=front writes_down=0.0001 reads_down=0.0001 data_unsafe=0.0199
            at_least={writes_down=0.0001 reads_down=0.0001 data_unsafe=0.0199}
        services: name=store groups=10 expected_down={writes=1.68636e-14 reads=1.68636e-14 data=1.54604e-16} worst_group=s1
        services: name=front groups=1 expected_down={writes=0.0001 reads=0.0001 data=0.0199}
            expected_at_least={writes=0.0001 reads=0.0001 data=0.0199} worst_group=front
        importance: domain=/n1,/n10,/n11,/n12,/n13,/n14,/n15,/n16,/n17,/n18,/n19,/n2,/n20,/n3,/n4,/n5,/n6,/n7,/n8,/n9 down=0.01
            birnbaum=8.3545e-13 share=0.495416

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
  facts: |
    has_rates=true
        fleet={groups=2 expected_down={writes=0.21 reads=0.21 data=0.21} some_group={writes={exact=true probability=0.208 at_least=0.208 at_most=0.208} reads={exact=true probability=0.208 at_least=0.208 at_most=0.208} data={exact=true probability=0.208 at_least=0.208 at_most=0.208}}}
        target=writes
    groups: service=alone name=alone writes_down=0.01 reads_down=0.01 data_unsafe=0.01 failover_s_year=0 downtime_s_year=315576
    groups: service=other name=other writes_down=0.2 reads_down=0.2 data_unsafe=0.2 failover_s_year=0 downtime_s_year=6311520
    services: name=alone groups=1 expected_down={writes=0.01 reads=0.01 data=0.01} worst_group=alone
    services: name=other groups=1 expected_down={writes=0.2 reads=0.2 data=0.2} worst_group=other
    importance: domain=/z2 down=0.2 birnbaum=1 share=0.952381
    importance: domain=/z1 down=0.01 birnbaum=1 share=0.047619
  mentions: |
    73 | 73 0 80.0% z2 | alone 3.7 0 99.0% z1 | z2 z2 | alone z1 z1 | z2 73 95% | z1 3.7 4.8% | 73 | mtbf mttr z1 99 24h
  says: |
    downtime: 73 days a year for other, including failovers.
    runs only on az z2

- name: odds-simulated
  fixture: odds-simulated
  steps:
    # the same output on every machine
    - run: odds input.yaml --top 2 --verbose
      exit: 0
      facts: |
        has_rates=true
            fleet={groups=41 expected_down={writes=0.0202502 reads=0.000445042 data=0.000445042} some_group={writes={at_least=0.0201052 at_most=0.0201642 confidence=0.99} reads={at_least=0.000299975 at_most=0.000398524 confidence=0.99} data={at_least=0.000299975 at_most=0.000399437 confidence=0.99}}}
            target=writes
        groups: service=ranges
            name=ranges-0,ranges-1,ranges-2,ranges-3,ranges-4,ranges-5,ranges-6,ranges-7,ranges-8,ranges-9,ranges-10,ranges-11,ranges-12,ranges-13,ranges-14,ranges-15,ranges-16,ranges-17,ranges-18,ranges-19,ranges-20,ranges-21,ranges-22,ranges-23,ranges-24,ranges-25,ranges-26,ranges-27,ranges-28,ranges-29,ranges-30,ranges-31,ranges-32,ranges-33,ranges-34,ranges-35,ranges-36,ranges-37,ranges-38,ranges-39
            writes_down=3.62668e-06 reads_down=3.62668e-06 data_unsafe=3.62668e-06
        groups: service=archive name=archive writes_down=0.0201052 reads_down=0.000299975 data_unsafe=0.000299975 failover_s_year=0
            downtime_s_year=634471
        services: name=ranges groups=40 expected_down={writes=0.000145067 reads=0.000145067 data=0.000145067} worst_group=ranges-0
        services: name=archive groups=1 expected_down={writes=0.0201052 reads=0.000299975 data=0.000299975} worst_group=archive
        importance: domain=/a/a6 down=0.001 birnbaum=0.998453 share=0.0493058
        importance: domain=/b/b3 down=0.001 birnbaum=0.996256 share=0.0491973
      mentions: |
        7.3 archive | archive 7.3 0 97.9% a1 19 | ranges 1.9min 99.9996% | archive a1 19 20 20 | ranges a1 b2 1 3 2
        archive 0.0201 0.0003 0.0003 | ranges-0 3.63e-06 3.63e-06 3.63e-06 | 0.0201 0.0202 0.0003 0.000399 0.0003 0.000399
        a6 8.8h 4.9% 0.998 | b3 8.8h 4.9% 0.996 | 25 | ranges | mttr | 7.4 | 53min | 8.8h
      says: |
        node a1 or 19 others
        19 of 20 nodes left, needs 20
        Probability for
        No reads
        any shard
        Birnbaum importance
    - run: odds input.yaml --top 2 --seed 2 --verbose
      exit: 0
      facts: |
        has_rates=true
            fleet={groups=41 expected_down={writes=0.0202502 reads=0.000445042 data=0.000445042} some_group={writes={at_least=0.0201052 at_most=0.0201646 confidence=0.99} reads={at_least=0.000299975 at_most=0.00039834 confidence=0.99} data={at_least=0.000299975 at_most=0.00039887 confidence=0.99}}}
            target=writes
        groups: service=ranges
            name=ranges-0,ranges-1,ranges-2,ranges-3,ranges-4,ranges-5,ranges-6,ranges-7,ranges-8,ranges-9,ranges-10,ranges-11,ranges-12,ranges-13,ranges-14,ranges-15,ranges-16,ranges-17,ranges-18,ranges-19,ranges-20,ranges-21,ranges-22,ranges-23,ranges-24,ranges-25,ranges-26,ranges-27,ranges-28,ranges-29,ranges-30,ranges-31,ranges-32,ranges-33,ranges-34,ranges-35,ranges-36,ranges-37,ranges-38,ranges-39
            writes_down=3.62668e-06 reads_down=3.62668e-06 data_unsafe=3.62668e-06
        groups: service=archive name=archive writes_down=0.0201052 reads_down=0.000299975 data_unsafe=0.000299975 failover_s_year=0
            downtime_s_year=634471
        services: name=ranges groups=40 expected_down={writes=0.000145067 reads=0.000145067 data=0.000145067} worst_group=ranges-0
        services: name=archive groups=1 expected_down={writes=0.0201052 reads=0.000299975 data=0.000299975} worst_group=archive
        importance: domain=/a/a6 down=0.001 birnbaum=0.998453 share=0.0493058
        importance: domain=/b/b3 down=0.001 birnbaum=0.996256 share=0.0491973
      mentions: |
        7.3 archive | archive 7.3 0 97.9% a1 19 | ranges 1.9min 99.9996% | archive a1 19 20 20 | ranges a1 b2 1 3 2
        archive 0.0201 0.0003 0.0003 | ranges-0 3.63e-06 3.63e-06 3.63e-06 | 0.0201 0.0202 0.0003 0.000398 0.0003 0.000399
        a6 8.8h 4.9% 0.998 | b3 8.8h 4.9% 0.996 | 25 | ranges | mttr | 7.4 | 53min | 8.8h
    - run: odds input.yaml --top 1 --after 'drain a1' --verbose
      exit: 0
      facts: |
        has_rates=true
            fleet={groups=41 expected_down={writes=1.01331 reads=0.0136158 data=0.000430541} some_group={writes={exact=true probability=1 at_least=1 at_most=1} reads={at_least=0.00880379 at_most=0.00986414 confidence=0.99} data={at_least=0.000299975 at_most=0.000389854 confidence=0.99}}}
            target=writes
        groups: service=ranges name=ranges-0,ranges-10,ranges-14,ranges-28 writes_down=0.00219859 reads_down=0.00219859
            data_unsafe=1.20978e-06 failover_s_year=0 downtime_s_year=69382.2
        groups: service=ranges
            name=ranges-1,ranges-2,ranges-3,ranges-4,ranges-5,ranges-6,ranges-7,ranges-9,ranges-11,ranges-12,ranges-13,ranges-15,ranges-16,ranges-17,ranges-18,ranges-19,ranges-20,ranges-21,ranges-22,ranges-23,ranges-24,ranges-25,ranges-26,ranges-27,ranges-29,ranges-30,ranges-31,ranges-32,ranges-34,ranges-35,ranges-36,ranges-37,ranges-38,ranges-39
            writes_down=3.62668e-06 reads_down=3.62668e-06 data_unsafe=3.62668e-06
        groups: service=ranges name=ranges-8,ranges-33 writes_down=0.00219859 reads_down=0.00219859 data_unsafe=1.20978e-06
            failover_s_year=0 downtime_s_year=69382.2
        groups: service=archive name=archive writes_down=1 reads_down=0.000300927 data_unsafe=0.000299975 failover_s_year=0
            downtime_s_year=31557600
        services: name=ranges groups=40 expected_down={writes=0.0133148 reads=0.0133148 data=0.000130566} worst_group=ranges-0
        services: name=archive groups=1 expected_down={writes=1 reads=0.000300927 data=0.000299975} worst_group=archive
        importance: domain=/b/b2 down=0.001 birnbaum=2.00639 share=0.00198003
      mentions: |
        365 archive | archive 365 0 0.0% | ranges 19h 99.7% b2 1 | ranges b2 1 3 2 | archive 1 0.000301 0.0003
        ranges-0 0.0022 0.0022 1.21e-06 | 1 0.0088 0.00986 0.0003 0.00039 | b2 8.8h 0.2% 2.01 | 25 | ranges | mttr | 365 | 53min | 8.8h
      says: |
        broken already
        node b2 or 1 other
    # a network, and a shard on racks, which fail with all of their nodes
    - run: odds network.yaml --top 1 --verbose
      exit: 0
      facts: |
        has_rates=true
            fleet={groups=3 expected_down={writes=0.00126088 reads=0.00126088 data=0.0154682} expected_at_least={writes=0.00125897 reads=0.00125897 data=0.0154385} some_group={writes={at_least=0.000648012 at_most=0.000691766 confidence=0.99} reads={at_least=0.000648012 at_most=0.000692754 confidence=0.99} data={at_least=0.0121517 at_most=0.0149567 confidence=0.99}}}
            target=writes importance_leaves_out=1
        groups: service=web name=web writes_down=1.95519e-06 reads_down=1.95519e-06 data_unsafe=0.00320555
            at_least={writes_down=3.74507e-08 reads_down=3.74507e-08 data_unsafe=0.00317588}
        groups: service=db name=db writes_down=0.000610917 reads_down=0.000610917 data_unsafe=0.000110972
        groups: service=app name=app writes_down=0.000648012 reads_down=0.000648012 data_unsafe=0.0121517
        services: name=web groups=1 expected_down={writes=1.95519e-06 reads=1.95519e-06 data=0.00320555}
            expected_at_least={writes=3.74507e-08 reads=3.74507e-08 data=0.00317588} worst_group=web
        services: name=db groups=1 expected_down={writes=0.000610917 reads=0.000610917 data=0.000110972} worst_group=db
        services: name=app groups=1 expected_down={writes=0.000648012 reads=0.000648012 data=0.0121517} worst_group=app
        importance: domain=wan down=0.0005 birnbaum=1.99974 share=0.794223
      mentions: |
        5.7h app | app 5.7h 99.93% | db 5.4h 99.93% | web 1.1min 99.9998% | app db | db 1 3 2 | app 0.000648 0.000648 0.0122
        db 0.000611 0.000611 0.000111 | web 3.75e-08 1.96e-06 3.75e-08 0.00318 0.00321 | 1.96e-06 | 0.000648 0.000692 0.000648 0.0122 0.015
        0.000693 | 4.4h 79% 2 | 13 | app db web | app web | mttr | 1 | 53min | 8.8h | 44h | 4.4h
      says: |
        shared domain wan fails
        any service
        outages
        the table of domains leaves out 1 service without exact odds
        'down' in the file: each datacenter is down for 53 min a year
        'down' in the file: shared domain wan is down for 4.4 h a year
    - run: odds network.yaml --top 1 --format json
      exit: 0
      facts: |
        has_rates=true
            fleet={groups=3 expected_down={writes=0.00126088 reads=0.00126088 data=0.0154682} expected_at_least={writes=0.00125897 reads=0.00125897 data=0.0154385} some_group={writes={at_least=0.000648012 at_most=0.000691766 confidence=0.99} reads={at_least=0.000648012 at_most=0.000692754 confidence=0.99} data={at_least=0.0121517 at_most=0.0149567 confidence=0.99}}}
            target=writes importance_leaves_out=1
        groups: service=web name=web writes_down=1.95519e-06 reads_down=1.95519e-06 data_unsafe=0.00320555
            at_least={writes_down=3.74507e-08 reads_down=3.74507e-08 data_unsafe=0.00317588}
        groups: service=db name=db writes_down=0.000610917 reads_down=0.000610917 data_unsafe=0.000110972
        groups: service=app name=app writes_down=0.000648012 reads_down=0.000648012 data_unsafe=0.0121517
        services: name=web groups=1 expected_down={writes=1.95519e-06 reads=1.95519e-06 data=0.00320555}
            expected_at_least={writes=3.74507e-08 reads=3.74507e-08 data=0.00317588} worst_group=web
        services: name=db groups=1 expected_down={writes=0.000610917 reads=0.000610917 data=0.000110972} worst_group=db
        services: name=app groups=1 expected_down={writes=0.000648012 reads=0.000648012 data=0.0121517} worst_group=app
        importance: domain=wan down=0.0005 birnbaum=1.99974 share=0.794223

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
          alone             node n31            no copy of the data is up,
                                                and there is no backup
          one-rack          rack-1              no copy of the data is up,
                                                and there is no backup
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
  run: odds FILE --failures 2 --level node --format json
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
  run: odds FILE --failures 2 --level node --format csv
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
  run: odds FILE --failures 2 --level node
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

- name: dropped-doubt
  why: "odds rests on a tiebreaker that the file lacks"
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {a: {r1: [n1]}, b: {r2: [n2]}, c: [n3]}
    domains: {node: {mtbf: 1y, mttr: 24h}}
    services:
      db: {system: sync-standby, failover: auto, fencing: quorum, replicas: [n1, n2], survive: [node], rto: 5m}
  run: ["odds", "FILE"]
  exit: 0
  text: ['(?i)tiebreak|witness|doubt|can''t tell']
  mentions: |
    5.9min | 5.9min 2min 99.998% | n1 n2 | n1 24h 100% | n2 24h 100% | needs | mtbf mttr | mtbf mttr 24h

- name: hidden-parent
  why: "vm1 has rates, and they are counted"
  yaml: |
    faultline: 1
    levels: [site, rack, node]
    topology: {dc1: {r1: [s1]}, cloud: [vm1]}
    domains:
      node: {mtbf: 1y, mttr: 24h}
      rack: {mtbf: 20y, mttr: 1h}
    services:
      b: {system: single, replicas: [vm1]}
  run: ["odds", "FILE"]
  exit: 0
  not_text: ['failures of vm1']
  mentions: |
    24h | 24h 0 99.7% vm1 | vm1 vm1 | vm1 24h 100% | mtbf mttr | mtbf mttr 20 1h | mtbf mttr 24h
