- name: suggest-followers
  files:
    busy.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [b1], b: [b2], c: [b3]}
      domains: {node: {load: 80%}}
      services:
        o:
          system: kafka
          survive: [node]
          shards:
            o-0: [b1, b2, b3]
            o-1: [b1, b2, b3]
            o-2: [b2, b3, b1]
            o-3: [b2, b1, b3]
            o-4: [b3, b1, b2]
            o-5: [b3, b2, b1]
    cluster.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [b1], b: [b2], c: [b3]}
      domains: {node: {load: 60%}}
      services:
        o:
          system: kafka
          survive: [node]
          shards:
            o-0: [b1, b2, b3]
            o-1: [b1, b2, b3]
            o-2: [b2, b3, b1]
            o-3: [b2, b1, b3]
            o-4: [b3, b1, b2]
            o-5: [b3, b2, b1]
    idle.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [b1], b: [b2], c: [b3]}
      domains: {node: {load: 30%}}
      services:
        o:
          system: kafka
          survive: [node]
          shards:
            o-0: [b1, b2, b3]
            o-1: [b1, b2, b3]
            o-2: [b2, b3, b1]
            o-3: [b2, b1, b3]
            o-4: [b3, b1, b2]
            o-5: [b3, b2, b1]
  steps:
    - run: suggest cluster.yaml --leaders
      exit: 0
      facts: |
        moves: service=o group=o-0 from=/b/b2 to=/c/b3
        moves: service=o group=o-0 from=/c/b3 to=/b/b2
        groups: service=o name=o-0 moves=2 fewest=true order=/a/b1,/c/b3,/b/b2
      mentions: |
        1 | o o-0 b1 b3 b2
      says: |
        reorder: 1 shard needs another order of followers.
        reorder to b1, b3, b2
    - run: suggest cluster.yaml --leaders --format json
      exit: 0
      facts: |
        moves: service=o group=o-0 from=/b/b2 to=/c/b3
        moves: service=o group=o-0 from=/c/b3 to=/b/b2
        groups: service=o name=o-0 moves=2 fewest=true order=/a/b1,/c/b3,/b/b2
    - run: suggest cluster.yaml --leaders --format csv
      exit: 0
      stdout: |
        service,name,moves,fewest,leader,price_month_old,price_month_new,missed,order
        o,o-0,2,1,,,,,/a/b1 + /c/b3 + /b/b2
    - run: suggest cluster.yaml --leaders --format patch
      exit: 0
      stdout: |
        --- a/cluster.yaml
        +++ b/cluster.yaml
        @@ -7,7 +7,7 @@
             system: kafka
             survive: [node]
             shards:
        -      o-0: [b1, b2, b3]
        +      o-0: [b1, b3, b2]
               o-1: [b1, b2, b3]
               o-2: [b2, b3, b1]
               o-3: [b2, b1, b3]
    - run: suggest cluster.yaml --leaders --format kafka
      exit: 0
      stdout: |
        {"version": 1, "partitions": [
          {"topic": "o", "partition": 0, "replicas": [1, 3, 2]}]}
    - run: suggest busy.yaml --leaders
      exit: 0
      facts: |
        moves: service=o group=o-0 from=/b/b2 to=/c/b3
        moves: service=o group=o-0 from=/c/b3 to=/b/b2
        groups: service=o name=o-0 moves=2 fewest=true order=/a/b1,/c/b3,/b/b2
      mentions: |
        1 | o o-0 b1 b3 b2 | b2 120%
    - run: suggest idle.yaml --leaders
      exit: 0
      stdout: |
        nothing to change: no single failure in 'survive' overloads a machine.
    - run: suggest idle.yaml --leaders --load 70%
      exit: 0
      stdout: |
        nothing to change: no single failure in 'survive' overloads a machine.

- name: suggest-leaders
  files:
    cluster.yaml: |
      faultline: 1
      currency: USD
      topology:
        eu: {eu-a: [n1, n2], eu-b: [n3, n4], eu-c: [n5, n6]}
        us: {us-a: [n7, n8]}
      domains: {root: {price: 0.02}}
      services:
        orders:                  # the first replica of a partition leads
          system: kafka
          traffic: 10MB/s
          groups:
            orders-0: [n7, n1, n3]   # everything crosses twice
            orders-1: [n1, n7, n3]
        kv:
          traffic: 1MB/s
          groups:
            kv-0: [n8, n6, n4]
        quiet: {replicas: [n8, n6, n4]}
  steps:
    - run: suggest cluster.yaml --leaders
      exit: 0
      facts: |
        moves: service=orders group=orders-0 from=/us/us-a/n7 to=/eu/eu-a/n1
        moves: service=orders group=orders-0 from=/eu/eu-a/n1 to=/us/us-a/n7
        moves: service=kv group=kv-0 from=/us/us-a/n8 to=/eu/eu-c/n6
        moves: service=kv group=kv-0 from=/eu/eu-c/n6 to=/us/us-a/n8
        groups: service=orders name=orders-0 moves=2 fewest=true leader=/eu/eu-a/n1 price_month={old=1036.8 new=518.4}
        groups: service=kv name=kv-0 moves=2 fewest=true leader=/eu/eu-c/n6 price_month={old=103.68 new=51.84}
      mentions: |
        2 | orders orders-0 n1 518.40 1036.80 | kv kv-0 n6 51.84 103.68
      says: |
        reorder: 2 shards cost less with another leader.
    - run: suggest cluster.yaml --leaders --service kv --format json
      exit: 0
      facts: |
        moves: service=kv group=kv-0 from=/us/us-a/n8 to=/eu/eu-c/n6
        moves: service=kv group=kv-0 from=/eu/eu-c/n6 to=/us/us-a/n8
        groups: service=kv name=kv-0 moves=2 fewest=true leader=/eu/eu-c/n6 price_month={old=103.68 new=51.84}
    - run: suggest cluster.yaml --leaders --format patch
      exit: 0
      stdout: |
        --- a/cluster.yaml
        +++ b/cluster.yaml
        @@ -9,10 +9,10 @@
             system: kafka
             traffic: 10MB/s
             groups:
        -      orders-0: [n7, n1, n3]   # everything crosses twice
        +      orders-0: [n1, n7, n3]   # everything crosses twice
               orders-1: [n1, n7, n3]
           kv:
             traffic: 1MB/s
             groups:
        -      kv-0: [n8, n6, n4]
        +      kv-0: [n6, n8, n4]
           quiet: {replicas: [n8, n6, n4]}
    - run: suggest cluster.yaml --leaders --service orders --format kafka
      exit: 0
      stdout: |
        {"version": 1, "partitions": [
          {"topic": "orders", "partition": 0, "replicas": [1, 7, 3]}]}
    - run: suggest cluster.yaml --leaders --service quiet
      exit: 0
      facts: |
        verdict: can't tell
      mentions: |
        price traffic | 60%
      says: |
        can't tell: there is nothing to compare leaders by.
        for cheaper leaders, set 'price' and 'traffic'
        for followers that can carry the load, pass --load 60%
    - run: suggest ../../../topologies/two-azs.yaml --leaders
      exit: 0
      facts: |
        verdict: can't tell
      mentions: |
        price traffic | 60%
    - run: suggest cluster.yaml --leaders --after "kill n7"
      exit: 2
      stderr: |
        faultline suggest: --leaders can't be combined with --after or --level
    - run: suggest cluster.yaml --leaders --format csv
      exit: 0
      stdout: |
        service,name,moves,fewest,leader,price_month_old,price_month_new,missed
        orders,orders-0,2,1,/eu/eu-a/n1,1036.8,518.4,
        kv,kv-0,2,1,/eu/eu-c/n6,103.68,51.84,

- name: suggest-leaders-limits
  fixture: suggest-leaders-limits
  steps:
    # each position has another fragment
    - run: suggest fragments.yaml --leaders --load 60%
      exit: 0
      stdout: |
        no order helps: a single failure overloads a machine.

          load:  b2 would still run at 120% of capacity or more
      stderr: |
        faultline: services with erasure coding, such as 'k', are left out: another order would copy their fragments
    - run: suggest priced-fragments.yaml --leaders
      exit: 0
      stdout: |
        nothing to change: no other leader saves 10%.
      stderr: |
        faultline: services with erasure coding, such as 'pool', are left out: another order would copy their fragments
    # only single failures are tried, and only required ones
    - run: suggest two-nodes.yaml --leaders --load 60%
      exit: 0
      stdout: |
        nothing to change: no single failure in 'survive' overloads a machine.
    - run: suggest no-survive.yaml --leaders --load 60%
      exit: 0
      facts: |
        verdict: can't tell
      mentions: |
        survive
    # the cheaper leader is on the feed
    - run: suggest feed.yaml --leaders
      exit: 0
      stdout: |
        nothing to change: no other leader saves 10% and meets the requirements.
