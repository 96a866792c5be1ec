- name: json-without-data
  why: numbers that don't exist are null
  files:
    after.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [n1], b: [n2]}
      services:
        db: {replicas: [n1]}
        app: {system: load-balancer, needs: {db: {mode: pass, in: az}}, replicas: [n1, n2]}
    before.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [n1], b: [n2]}
      services:
        db: {replicas: [n1]}
        app: {needs: {db: {mode: pass, in: az}}, replicas: [n1, n2]}
  steps:
    - run: latency before.yaml --after 'kill n2' --format json
      exit: 0
      facts: |
        after="kill n2"
        services: name=db groups=1 write={median_ms=0 worst_ms=0 worst_group=db timed=1}
            write_before={median_ms=0 worst_ms=0 worst_group=db timed=1} read={median_ms=0 worst_ms=0 worst_group=db timed=1}
            read_before={median_ms=0 worst_ms=0 worst_group=db timed=1}
        services: name=app groups=1 write={median_ms=null worst_ms=null timed=0} write_before={median_ms=null worst_ms=null timed=0}
            read={median_ms=null worst_ms=null timed=0} read_before={median_ms=null worst_ms=null timed=0}
        groups: service=db name=db leader=/a/n1 write_ms=0 write_ms_before=0 write_by=/a/n1 read_ms=0 read_ms_before=0 read_by=/a/n1
        groups: service=app name=app write_ms=null write_ms_before=null read_ms=null read_ms_before=null
    - run: compare after.yaml --format json
      exit: 0
      facts: |
        files: level=az
          services: name=db replicas=1 domains=1 tolerance={writes=0 reads=0 data=0} rpo_s=null rto_s=null write_s=0 read_s=0
          services: name=app replicas=2 domains=2 tolerance={writes=0 reads=0 data=null} rpo_s=0 rto_s=null write_s=0 read_s=0
    - run: diff before.yaml after.yaml --format json
      exit: 0
      facts: |
        old=before.yaml new=after.yaml proven=true
        deaths: domain=/a,/a/n1 writes={old=1 new=2} reads={old=1 new=2} data={old=1 new=1}
        findings:
          gone: code=FL203 severity=error service=app group=app
          gone: code=FL401 severity=note service=app group=app
        parameters: service=app name=system old=raft new=load-balancer

- name: latency-bad
  steps:
    - run: latency
      exit: 2
      stderr: |
        faultline latency: no input file; name one, or use '-' for standard input
        try 'faultline latency --help'
    - run: latency ../shop/input.yaml ../shop/input.yaml
      exit: 2
      stderr: |
        faultline latency: only one file can be given
        try 'faultline latency --help'
    - run: latency --after "kill nothing" ../shop/input.yaml
      exit: 2
      stderr: |
        faultline latency: --after: no domain is named 'nothing'; the topology has 'eu', 'us', 'eu-1', 'eu-2', 'dc-a', 'dc-b', 'rack-1', 'rack-2', 'n1', 'n2' and 13 more
    - run: latency --after "kil eu-1" ../shop/input.yaml
      exit: 2
      stderr: |
        faultline latency: --after: 'kil' is not a valid action; did you mean 'kill'?
    - run: latency --format yaml ../shop/input.yaml
      exit: 2
      stderr: |
        faultline latency: option '--format' is text, json or csv, not 'yaml'
        try 'faultline latency --help'
    - run: latency nowhere.yaml
      exit: 3
      stderr: |
        faultline: cannot read 'nowhere.yaml': No such file or directory
    - run: latency ../../../topologies/
      exit: 3
      stderr: |
        faultline: cannot read '../../../topologies/': Is a directory

- name: latency-json
  steps:
    - run: latency --format json ../shop/input.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../shop/input.yaml", "services": [
          {"name": "orders", "groups": 3, "write": {"median_ms": 1.5, "worst_ms": 1.5, "worst_group": "orders-0", "timed": 3}, "read": {"median_ms": 1.5, "worst_ms": 1.5, "worst_group": "orders-0", "timed": 3}},
          {"name": "carts", "groups": 1, "write": {"median_ms": 0.1, "worst_ms": 0.1, "worst_group": "carts-0", "timed": 1}, "read": {"median_ms": 0.1, "worst_ms": 0.1, "worst_group": "carts-0", "timed": 1}},
          {"name": "archive", "groups": 1, "write": {"median_ms": 0, "worst_ms": 0, "worst_group": "archive-0", "timed": 1}, "read": {"median_ms": 0, "worst_ms": 0, "worst_group": "archive-0", "timed": 1}}], "groups": [
          {"service": "orders", "name": "orders-0", "leader": "/eu/eu-1/dc-a/rack-1/n1", "write_ms": 1.5, "write_by": "/eu/eu-2/dc-b/rack-1/n4", "read_ms": 1.5, "read_by": "/eu/eu-2/dc-b/rack-1/n4"},
          {"service": "orders", "name": "orders-1", "leader": "/eu/eu-1/dc-a/rack-1/n2", "write_ms": 1.5, "write_by": "/eu/eu-2/dc-b/rack-1/n4", "read_ms": 1.5, "read_by": "/eu/eu-2/dc-b/rack-1/n4"},
          {"service": "orders", "name": "orders-2", "leader": "/eu/eu-1/dc-a/rack-2/n3", "write_ms": 1.5, "write_by": "/eu/eu-2/dc-b/rack-1/n5", "read_ms": 1.5, "read_by": "/eu/eu-2/dc-b/rack-1/n5"},
          {"service": "carts", "name": "carts-0", "leader": "/eu/eu-1/dc-a/rack-1/n1", "write_ms": 0.1, "write_by": "/eu/eu-1/dc-a/rack-1/n2", "read_ms": 0.1, "read_by": "/eu/eu-1/dc-a/rack-1/n2"},
          {"service": "archive", "name": "archive-0", "leader": "/eu/eu-3/dc-c/rack-1/n6", "write_ms": 0, "write_by": "/eu/eu-3/dc-c/rack-1/n6", "read_ms": 0, "read_by": "/eu/eu-3/dc-c/rack-1/n6"}], "clients": [
          {"service": "orders", "in": "/eu", "served_by": "/eu", "write_ms": 3, "read_ms": 3},
          {"service": "orders", "in": "/us", "served_by": "/eu", "write_ms": 81.5, "read_ms": 81.5},
          {"service": "carts", "in": "/eu", "served_by": "/eu", "write_ms": 1.6, "read_ms": 1.6},
          {"service": "carts", "in": "/us", "served_by": "/eu", "write_ms": 80.1, "read_ms": 80.1},
          {"service": "archive", "in": "/eu", "served_by": "/eu", "write_ms": 1.5, "read_ms": 1.5},
          {"service": "archive", "in": "/us", "served_by": "/eu", "write_ms": 80, "read_ms": 80}]}
    - run: latency --format json ../shop/input.yaml --after "kill eu-1 then drain n6"
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../shop/input.yaml", "after": "kill eu-1 then drain n6", "services": [
          {"name": "orders", "groups": 3, "write": {"median_ms": null, "worst_ms": null, "timed": 0}, "write_before": {"median_ms": 1.5, "worst_ms": 1.5, "worst_group": "orders-0", "timed": 3}, "read": {"median_ms": null, "worst_ms": null, "timed": 0}, "read_before": {"median_ms": 1.5, "worst_ms": 1.5, "worst_group": "orders-0", "timed": 3}},
          {"name": "carts", "groups": 1, "write": {"median_ms": null, "worst_ms": null, "timed": 0}, "write_before": {"median_ms": 0.1, "worst_ms": 0.1, "worst_group": "carts-0", "timed": 1}, "read": {"median_ms": null, "worst_ms": null, "timed": 0}, "read_before": {"median_ms": 0.1, "worst_ms": 0.1, "worst_group": "carts-0", "timed": 1}},
          {"name": "archive", "groups": 1, "write": {"median_ms": null, "worst_ms": null, "timed": 0}, "write_before": {"median_ms": 0, "worst_ms": 0, "worst_group": "archive-0", "timed": 1}, "read": {"median_ms": null, "worst_ms": null, "timed": 0}, "read_before": {"median_ms": 0, "worst_ms": 0, "worst_group": "archive-0", "timed": 1}}], "groups": [
          {"service": "orders", "name": "orders-0", "write_ms": null, "write_ms_before": 1.5, "read_ms": null, "read_ms_before": 1.5},
          {"service": "orders", "name": "orders-1", "write_ms": null, "write_ms_before": 1.5, "read_ms": null, "read_ms_before": 1.5},
          {"service": "orders", "name": "orders-2", "write_ms": null, "write_ms_before": 1.5, "read_ms": null, "read_ms_before": 1.5},
          {"service": "carts", "name": "carts-0", "write_ms": null, "write_ms_before": 0.1, "read_ms": null, "read_ms_before": 0.1},
          {"service": "archive", "name": "archive-0", "write_ms": null, "write_ms_before": 0, "read_ms": null, "read_ms_before": 0}], "clients": [
          {"service": "orders", "in": "/eu", "write_ms": null, "read_ms": null, "served_by_before": "/eu", "write_ms_before": 3, "read_ms_before": 3},
          {"service": "orders", "in": "/us", "write_ms": null, "read_ms": null, "served_by_before": "/eu", "write_ms_before": 81.5, "read_ms_before": 81.5},
          {"service": "carts", "in": "/eu", "write_ms": null, "read_ms": null, "served_by_before": "/eu", "write_ms_before": 1.6, "read_ms_before": 1.6},
          {"service": "carts", "in": "/us", "write_ms": null, "read_ms": null, "served_by_before": "/eu", "write_ms_before": 80.1, "read_ms_before": 80.1},
          {"service": "archive", "in": "/eu", "write_ms": null, "read_ms": null, "served_by_before": "/eu", "write_ms_before": 1.5, "read_ms_before": 1.5},
          {"service": "archive", "in": "/us", "write_ms": null, "read_ms": null, "served_by_before": "/eu", "write_ms_before": 80, "read_ms_before": 80}]}
    - run: latency --format json ../../../topologies/cassandra-two-datacenters.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../../../topologies/cassandra-two-datacenters.yaml", "services": [
          {"name": "sessions", "groups": 2, "write": {"median_ms": 0.5, "worst_ms": 0.5, "worst_group": "sessions-0", "timed": 2}, "read": {"median_ms": 0.5, "worst_ms": 0.5, "worst_group": "sessions-0", "timed": 2}},
          {"name": "accounts", "groups": 1, "write": {"median_ms": 80, "worst_ms": 80, "worst_group": "accounts-0", "timed": 1}, "read": {"median_ms": 80, "worst_ms": 80, "worst_group": "accounts-0", "timed": 1}},
          {"name": "ledger", "groups": 1, "write": {"median_ms": 80, "worst_ms": 80, "worst_group": "ledger-0", "timed": 1}, "read": {"median_ms": 0.5, "worst_ms": 0.5, "worst_group": "ledger-0", "timed": 1}},
          {"name": "reports", "groups": 1, "write": {"median_ms": 0.5, "worst_ms": 0.5, "worst_group": "reports-0", "timed": 1}, "read": {"median_ms": 0.5, "worst_ms": 0.5, "worst_group": "reports-0", "timed": 1}}], "groups": [
          {"service": "sessions", "name": "sessions-0", "write_ms": 0.5, "write_by": "/eu-west/west-rack-2/cw1", "write_from": "/eu-west/west-rack-1/cw1", "write_ms_farthest": 0.5, "read_ms": 0.5, "read_by": "/eu-west/west-rack-2/cw1", "read_from": "/eu-west/west-rack-1/cw1", "read_ms_farthest": 0.5},
          {"service": "sessions", "name": "sessions-1", "write_ms": 0.5, "write_by": "/eu-west/west-rack-2/cw2", "write_from": "/eu-west/west-rack-1/cw2", "write_ms_farthest": 0.5, "read_ms": 0.5, "read_by": "/eu-west/west-rack-2/cw2", "read_from": "/eu-west/west-rack-1/cw2", "read_ms_farthest": 0.5},
          {"service": "accounts", "name": "accounts-0", "write_ms": 80, "write_by": "/eu-central/central-rack-1/cc2", "write_from": "/eu-west/west-rack-1/cw1", "write_ms_farthest": 80, "read_ms": 80, "read_by": "/eu-central/central-rack-1/cc2", "read_from": "/eu-west/west-rack-1/cw1", "read_ms_farthest": 80},
          {"service": "ledger", "name": "ledger-0", "write_ms": 80, "write_by": "/eu-central/central-rack-2/cc1", "write_from": "/eu-west/west-rack-1/cw2", "write_ms_farthest": 80, "read_ms": 0.5, "read_by": "/eu-west/west-rack-2/cw2", "read_from": "/eu-west/west-rack-1/cw2", "read_ms_farthest": 0.5},
          {"service": "reports", "name": "reports-0", "write_ms": 0.5, "write_by": "/eu-west/west-rack-3/cw1", "write_from": "/eu-west/west-rack-1/cw1", "write_ms_farthest": 80, "read_ms": 0.5, "read_by": "/eu-west/west-rack-3/cw1", "read_from": "/eu-west/west-rack-1/cw1", "read_ms_farthest": 80}], "clients": [
          {"service": "sessions", "in": "/eu-west", "served_by": "/eu-west", "write_ms": 1, "read_ms": 1},
          {"service": "sessions", "in": "/eu-central", "served_by": "/eu-central", "write_ms": 1, "read_ms": 1},
          {"service": "accounts", "in": "/eu-west", "served_by": "/eu-west", "write_ms": 80.5, "read_ms": 80.5},
          {"service": "accounts", "in": "/eu-central", "served_by": "/eu-central", "write_ms": 80.5, "read_ms": 80.5},
          {"service": "ledger", "in": "/eu-west", "served_by": "/eu-west", "write_ms": 80.5, "read_ms": 1},
          {"service": "ledger", "in": "/eu-central", "served_by": "/eu-central", "write_ms": 80.5, "read_ms": 1},
          {"service": "reports", "in": "/eu-west", "served_by": "/eu-west", "write_ms": 1, "read_ms": 1},
          {"service": "reports", "in": "/eu-central", "served_by": "/eu-central", "write_ms": 80.5, "read_ms": 80.5}]}
    - run: latency --format csv ../shop/input.yaml --after "kill eu-1"
      exit: 0
      stdout: |
        service,name,leader,write_ms,write_ms_before,write_by,write_from,write_ms_farthest,read_ms,read_ms_before,read_by,read_from,read_ms_farthest
        orders,orders-0,/eu/eu-2/dc-b/rack-1/n4,1.5,1.5,/eu/eu-3/dc-c/rack-1/n6,,,1.5,1.5,/eu/eu-3/dc-c/rack-1/n6,,
        orders,orders-1,/eu/eu-2/dc-b/rack-1/n4,1.5,1.5,/eu/eu-3/dc-c/rack-1/n6,,,1.5,1.5,/eu/eu-3/dc-c/rack-1/n6,,
        orders,orders-2,/eu/eu-2/dc-b/rack-1/n5,1.5,1.5,/eu/eu-3/dc-c/rack-1/n6,,,1.5,1.5,/eu/eu-3/dc-c/rack-1/n6,,
        carts,carts-0,,,0.1,,,,,0.1,,,
        archive,archive-0,/eu/eu-3/dc-c/rack-1/n6,0,0,/eu/eu-3/dc-c/rack-1/n6,,,0,0,/eu/eu-3/dc-c/rack-1/n6,,

- name: latency-text
  files:
    chosen-machines.yaml: |
      faultline: 1
      levels: [node]
      topology: ['n(1..6)']
      services: {db: {system: cockroachdb, replication_factor: 3, replicas: ['n(1..6)']}}
  steps:
    - run: latency ../../../topologies/cockroachdb-three-regions.yaml
      exit: 0
      stdout: |
        latency: replication adds at most 35 ms to a write, in ledger.

          Service   Write  Read  A write waits for  Round trip
          ledger    32 ms     0  a quorum           region us-east1 to us-central1
          system    32 ms     0  a quorum           region us-east1 to us-central1
          catalog  1.5 ms     0  a quorum           az us-east1-b to us-east1-c

          slower:   writes of range-12 of ledger take 35 ms
          assumes:  round trips of 1.5 ms between AZs, as no 'rtt' is set
          terms:    a service's row is about its median shard
          source:   round trips: 'rtt' in the file

          Service  Clients in   Served by       Write    Read
          ledger   us-east1     us-west1       165 ms  130 ms
                   us-central1  us-west1       135 ms  100 ms
                   us-west1     us-central1  101.5 ms   67 ms
          catalog  us-east1     us-east1         4 ms  2.5 ms
                   us-central1  us-east1      34.5 ms   33 ms
                   us-west1     us-east1      67.5 ms   66 ms

          assumes:  one round trip for each dependency, and no time for processing
    - run: latency ../../../topologies/cockroachdb-three-regions.yaml --after "kill us-east1"
      exit: 0
      stdout: |
        outage: writes stop in catalog.

          Service             Write     Read  A write waits for
          catalog           stopped  stopped  -
          system   35 ms, was 32 ms        0  a quorum
          ledger   35 ms, was 32 ms        0  a quorum

          why:     range-20 of catalog: none of the 2 voters needed to write is available
                   system: 3 of 5 replicas are available, 3 are needed to write
                     before: leader e1 waits for c1 (region us-east1 to us-central1)
                     now: leader c1 waits for w1 (region us-central1 to us-west1)
                   range-10 of ledger: 3 of 5 replicas are available, 3 are needed to write
                     before: leader e1 waits for c1 (region us-east1 to us-central1)
                     now: leader c1 waits for w3 (region us-central1 to us-west1)
          source:  round trips: 'rtt' in the file

          Service  Clients in   Served by                     Write                 Read
          ledger   us-east1     us-west1         135 ms, was 165 ms   100 ms, was 130 ms
                   us-central1  us-west1         105 ms, was 135 ms    70 ms, was 100 ms
                   us-west1     us-west1,     71.5 ms, was 101.5 ms   36.5 ms, was 67 ms
                                was
                                us-central1
          catalog  us-east1     -                 stopped, was 4 ms  stopped, was 2.5 ms
                   us-central1  -              stopped, was 34.5 ms   stopped, was 33 ms
                   us-west1     -              stopped, was 67.5 ms   stopped, was 66 ms

          assumes:  clients find another site at once; set 'reroute'
                    one round trip for each dependency, and no time for processing
    - run: latency ../../../topologies/cassandra-two-datacenters.yaml
      exit: 0
      stdout: |
        latency: replication adds at most 80 ms to a write, in accounts and 1 more.

          Service    Write    Read  A write waits for  Round trip
          accounts   80 ms   80 ms  a quorum           dc eu-west to eu-central
          ledger     80 ms  500 us  a quorum           dc eu-west to eu-central
          sessions  500 us  500 us  a quorum           west-rack-1 to west-rack-2
          reports   500 us  500 us  a quorum           west-rack-1 to west-rack-3

          slower:   writes of reports take 80 ms for clients at its farthest replica
                    reads of reports take 80 ms for clients at its farthest replica
          assumes:  round trips of 80 ms between datacenters, as no 'rtt' is set
                    round trips of 500 us between racks, as no 'rtt' is set

          Service   Clients in  Served by     Write     Read
          sessions  eu-west     eu-west        1 ms     1 ms
                    eu-central  eu-central     1 ms     1 ms
          accounts  eu-west     eu-west     80.5 ms  80.5 ms
                    eu-central  eu-central  80.5 ms  80.5 ms
          ledger    eu-west     eu-west     80.5 ms     1 ms
                    eu-central  eu-central  80.5 ms     1 ms
          reports   eu-west     eu-west        1 ms     1 ms
                    eu-central  eu-central  80.5 ms  80.5 ms

          assumes:  one round trip for each dependency, and no time for processing
                    typical round trips for clients; set 'rtt' under 'links'
    - run: latency ../../../topologies/two-azs.yaml --after "kill AZ-1/DATACENTER-1/RACK1"
      exit: 0
      stdout: |
        slower: writes of orders take up to 1 ms instead of 500 us.

          Service               Write              Read  A write waits for
          orders     1 ms, was 500 us  1 ms, was 500 us  a quorum
          catalogue              1 ms              1 ms  a quorum
          sessions                  0                 0  the first copy only

          why:          orders-0: 2 of 3 replicas are available, 2 are needed to write
                          before: leader a1 waits for a3 (DATACENTER-1/RACK1 to DATACENTER-1/RACK2)
                          now: leader a3 waits for b2 (AZ-1 to AZ-2)
          not checked:  the time for clients, processing and dependencies
          assumes:      Raft for orders, since no 'system' is set
          source:       round trips: 'rtt' in the file
    - run: latency ../shop/input.yaml --after "isolate eu-1"
      exit: 0
      stdout: |
        outage: clients of carts in eu can't write.

          Service   Write    Read  A write waits for
          orders   1.5 ms  1.5 ms  a quorum
          carts    100 us  100 us  a quorum
          archive       0       0  the first copy only

          assumes:  Raft for archive, since no 'system' is set
                    round trips of 1.5 ms between AZs, as no 'rtt' is set
                    round trips of 100 us between nodes, as no 'rtt' is set

          Service  Clients in  Served by                 Write                  Read
          orders   eu          eu                         3 ms                  3 ms
                   us          eu                      81.5 ms               81.5 ms
          carts    eu          -           stopped, was 1.6 ms   stopped, was 1.6 ms
                   us          -          stopped, was 80.1 ms  stopped, was 80.1 ms
          archive  eu          eu                       1.5 ms                1.5 ms
                   us          eu                        80 ms                 80 ms

          assumes:  one round trip for each dependency, and no time for processing
                    typical round trips for clients; set 'rtt' under 'links'
    - run: latency chosen-machines.yaml
      exit: 0
      stdout: |
        unknown: can't tell how long writes take.

          unknown:   where the copies of db are, so they are left out
          find out:  list each shard's replicas instead of 'replication_factor'
    # members without locations are side by side, not in regions
    - run: latency ../import-real-etcd-up/members.json ../import-real-etcd-up/status.json
      exit: 0
      stdout: |
        latency: replication adds at most 500 us to a write, in etcd.

          Service   Write    Read  A write waits for  Round trip
          etcd     500 us  500 us  a quorum           member n3 to n1

          not checked:  the time for clients, processing and dependencies
          assumes:      round trips of 500 us between members, as no 'rtt' is set

- name: causes-latency
  why: The file has only one of the round trips.
  fixture: three-sites
  run: latency f.yaml
  exit: 0
  text:
    - kv +10 +ms +10 +ms +a +quorum +site +main +to +dr
    - files +0 +0 +its +only +copy
    - db +0 +0 +the +first +copy +only
    - "'rtt' in the file"
    - round trips of 80 ms between sites
    - 'wiki also wait for each other: 250 us more'

- name: causes-latency-after
  why: Without dr, the second vote is far away.
  fixture: three-sites
  run: latency f.yaml --after 'kill dr'
  exit: 0
  text:
    - kv:\s+2\s+of\s+3\s+.*\s+before:\s+leader\s+m1\s+waits\s+for\s+d1\s+\(site\s+main\s+to\s+dr\)\s+now:\s+leader\s+m1\s+waits\s+for\s+f1\s+\(site\s+main\s+to\s+far\)

- name: causes-latency-new-members
  why: The earlier path has the earlier members.
  fixture: three-sites
  run: latency f.yaml --after 'remove kv d1'
  exit: 0
  text: ['before:\s+leader\s+m1\s+waits\s+for\s+d1\s+.*\s+now:\s+leader\s+m1\s+waits\s+for\s+f1']

- name: causes-latency-slow
  why: The path stays, but its end is slow.
  fixture: three-sites
  run: latency f.yaml --after 'slow d1 20ms'
  exit: 0
  text: ['kv: host d1 is slow, which adds 20 ms']

# Which clients `latency` lists.

- name: providers-have-no-clients
  why: Nobody knows where a provider runs.
  yaml: |
    faultline: 1
    levels: [region, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: stateless, replicas: [a1, b1]}
      x: {system: external}
  run: latency FILE -f json
  exit: 0
  text: ['"service": "s", "in": "/a"']
  not_text: ['"service": "x", "in"']

- name: clients-without-regions
  why: If the level of regions is empty, clients are in the datacenters.
  yaml: |
    faultline: 1
    levels: [dc, region, node]
    topology: [a, b]
    services:
      s: {system: stateless, replicas: [a, b]}
  run: latency FILE -f json
  exit: 0
  text: ['"in": "/a"', '"in": "/b"']
