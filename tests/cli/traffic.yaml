- name: traffic-bad
  files:
    input.yaml: |
      faultline: 1
      topology: {r: {a: [n1], b: [n2]}}
      currency:
      domains:
        region: {bandwidth: 0, price: -1}
        az: {bandwidth: 10GB}
      shared:
        feed: {members: [n1], price: 1}
      links:
        - {between: [a, b]}
      services:
        orders:
          traffic: 20 MB/s
          size: 100
          relay: shared
          replicas: [n1, n2]
  steps:
    - run: traffic input.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL020] error[FL023] error[FL034] error[FL041]*5
        files: file=input.yaml
          diagnostics: code=FL041 severity=error line=5 column=23
          diagnostics: code=FL041 severity=error line=5 column=33
          diagnostics: code=FL041 severity=error line=6 column=19
          diagnostics: code=FL020 severity=error line=8 column=25
          diagnostics: code=FL023 severity=error line=10 column=5
          diagnostics: code=FL041 severity=error line=13 column=14
          diagnostics: code=FL041 severity=error line=14 column=11
          diagnostics: code=FL034 severity=error line=15 column=12
      mentions: |
        bandwidth 0 | 1 price 0 1000000000 | 10GB 20MB 10Gbps | price | rtt bandwidth price | 20MB 20MB 10Gbps | 20MB | 100 100GB | 100
        relay
      says: |
        '-1' is not a price per GB from 0 to 1000000000
        '10GB': a rate is a decimal and one unit, of bytes or of bits: 20MB/s, 10Gbps
        a link requires 'rtt', 'bandwidth' or 'price'
        '100': a size is a decimal and one unit of B, kB, MB, GB and TB: 100GB
        for the number of copies, write 'replication_factor: 100'
        'relay' requires a topology level
    - run: traffic --away long ../../../topologies/two-azs.yaml
      exit: 2
      stderr: |
        faultline traffic: --away: a duration is a decimal without sign and one unit, such as 1.5s

- name: traffic-in-racks
  files:
    machines.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {r1: [a1, a4], r2: [a2], r3: [a3]}
      services:
        s: {system: etcd, replicas: [a1, a2, a3], traffic: 5MB/s}
        t: {system: tikv, replicas: ['a(1..4)'], replication_factor: 3, traffic: 5MB/s}
    racks.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {r1: [a1], r2: [a2], r3: [a3]}
      services:
        s: {system: etcd, replicas: [a1, a2, a3], traffic: 50MB/s}
  steps:
    - run: traffic racks.yaml
      exit: 0
      facts: |
        away_s=3600 total={bytes_per_s=100000000}
        flows: from=/r1 to=/r2 bytes_per_s=50000000 bandwidth=12500000000 assumed=true used=0.004
        flows: from=/r1 to=/r3 bytes_per_s=50000000 bandwidth=12500000000 assumed=true used=0.004
        services: name=s bytes_per_s=100000000 catch_up_s=14.4578
      mentions: |
        traffic 100MB s 0.4% | s 50MB s 100MB s 14s | r1 r2 50MB s 100 0.4% | r1 r3 50MB s 100 0.4% | 1h | size traffic
      says: |
        assumed 100 Gbps
    - run: traffic machines.yaml
      exit: 0
      facts: |
        away_s=3600 total={bytes_per_s=10000000} unknown=t
        flows: from=/r1 to=/r2 bytes_per_s=5000000 bandwidth=12500000000 assumed=true used=0.0004
        flows: from=/r1 to=/r3 bytes_per_s=5000000 bandwidth=12500000000 assumed=true used=0.0004
        services: name=s bytes_per_s=10000000 catch_up_s=1.44058
      mentions: |
        traffic 10MB s 0.04% | s 5MB s 10MB s 1.4s | r1 r2 5MB s 100 0.04% | r1 r3 5MB s 100 0.04% | s replication_factor | 1h
        size traffic
      says: |
        where the copies of t are, so they are left out
    - run: compare machines.yaml
      exit: 0
      facts: |
        files: level=rack
          services: name=s replicas=3 domains=3 tolerance={writes=1 reads=1 data=1} rpo_s=0 rto_s=2 write_s=0.0005 read_s=0.0005
              bytes_per_s=10000000
          services: name=t replicas=4 domains=3 tolerance={writes=1 reads=1 data=1} rpo_s=0 rto_s=20 write_s=null read_s=null
      mentions: |
        s 3 1 2s 0 500us 10MB s | t 3 1 20s 0 | s r1 1s 1s | t r1 10s 10s
      says: |
        a service survives if its writes resume automatically
    - run: whatif --verbose machines.yaml isolate r1
      exit: 0
      facts: |
        leaders={votes=1}
        cuts: isolated=/r1
        services: name=s,t status=at-risk
        groups: service=s name=s replicas=3 live=2 leader=/r2/a2 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=2
        groups: service=t name=t replicas=4 live=4 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=20
        assumes: service=t times=2
        doubts: id=tikv-pd service=t reading=service run="pd-ctl member" decides=true
        doubts: id=tikv-spread service=t reading=spread decides=true
      mentions: |
        r1 | t 2 2 2 0 20s | s 2 2 2 0 2s | 1 r1 t | 2 r2 r3 | t 4 2 | s 2 3 1 | t 20s | 10s 10s | s 2s | 1s 1s

- name: traffic-json
  files:
    input.yaml: |
      faultline: 1
      currency: USD
      topology:
        r: {a: [n1], b: [n2], c: [n3]}
        s: {d: [n4]}
      domains:
        region: {price: 0.01, bandwidth: 10Gbps}
        root: {price: 0.02}
      links:
        - {between: [r, s], bandwidth: 500Mbps}
      services:
        orders:
          traffic: 20MB/s
          size: 100GB
          survive: [az]
          groups: {orders-0: [n1, n2, n3]}
        unsaid:
          replicas: [n4]
    moved.yaml: |
      # if z2 fails, n1 sends the data of both shards to n2
      faultline: 1
      levels: [zone, node]
      topology: {z1: [n1, n2], z2: [n3]}
      services:
        log: {system: kafka, survive: [zone], traffic: 5MB/s, shards: {a: [n1, n2, n3], b: [n3, n1, n2]}}
  steps:
    - run: traffic --format json input.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "currency": "USD", "away_s": 3600, "total": {"bytes_per_s": 40000000, "price_month": 1036.8}, "flows": [
          {"from": "/r/a", "to": "/r/b", "bytes_per_s": 20000000, "bandwidth": 1250000000, "used": 0.016, "price_month": 518.4},
          {"from": "/r/a", "to": "/r/c", "bytes_per_s": 20000000, "bandwidth": 1250000000, "used": 0.016, "price_month": 518.4}], "services": [
          {"name": "orders", "bytes_per_s": 40000000, "price_month": 1036.8, "catch_up_s": 58.53658536585366, "refill_s": 81.30081300813008},
          {"name": "unsaid", "bytes_per_s": 0, "price_month": 0}], "deaths": [
          {"domain": "/r/a", "bytes_per_s": 20000000, "busiest": {"from": "/r/b", "to": "/r/c", "bytes_per_s": 20000000, "used": 0.016}, "catch_up_s": 58.53658536585366, "refill_s": 81.30081300813008},
          {"domain": "/r/b", "bytes_per_s": 20000000, "busiest": {"from": "/r/a", "to": "/r/c", "bytes_per_s": 20000000, "used": 0.016}, "catch_up_s": 58.53658536585366, "refill_s": 81.30081300813008},
          {"domain": "/r/c", "bytes_per_s": 20000000, "busiest": {"from": "/r/a", "to": "/r/b", "bytes_per_s": 20000000, "used": 0.016}, "catch_up_s": 58.53658536585366, "refill_s": 81.30081300813008},
          {"domain": "/s/d", "bytes_per_s": 40000000, "busiest": {"from": "/r/a", "to": "/r/b", "bytes_per_s": 20000000, "used": 0.016}}]}
    - run: traffic --format json --after "kill a" --away 1d input.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "after": "kill a", "currency": "USD", "away_s": 86400, "total": {"bytes_per_s": 20000000, "price_month": 518.4}, "flows": [
          {"from": "/r/b", "to": "/r/c", "bytes_per_s": 20000000, "bandwidth": 1250000000, "used": 0.016, "price_month": 518.4}], "services": [
          {"name": "orders", "bytes_per_s": 20000000, "price_month": 518.4, "catch_up_s": 81.30081300813008, "refill_s": 81.30081300813008},
          {"name": "unsaid", "bytes_per_s": 0, "price_month": 0}], "deaths": [
          {"domain": "/r/b", "bytes_per_s": 0},
          {"domain": "/r/c", "bytes_per_s": 0, "catch_up_s": 81.30081300813008, "refill_s": 81.30081300813008},
          {"domain": "/s/d", "bytes_per_s": 20000000, "busiest": {"from": "/r/b", "to": "/r/c", "bytes_per_s": 20000000, "used": 0.016}}]}
    - run: traffic --format json moved.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "file": "moved.yaml", "away_s": 3600, "total": {"bytes_per_s": 20000000}, "flows": [
          {"from": "/z1", "to": "/z2", "bytes_per_s": 5000000, "bandwidth": 12500000000, "assumed": true, "used": 0.0004},
          {"from": "/z2", "to": "/z1", "bytes_per_s": 10000000, "bandwidth": 12500000000, "assumed": true, "used": 0.0008},
          {"from": "/z1/n1", "to": "/z1/n2", "bytes_per_s": 5000000, "bandwidth": 12500000000, "assumed": true, "used": 0.0004, "worst": {"domain": "/z2", "bytes_per_s": 10000000, "used": 0.0008}}], "services": [
          {"name": "log", "bytes_per_s": 20000000, "catch_up_s": 1.4411529223378703}], "deaths": [
          {"domain": "/z1", "bytes_per_s": 0, "catch_up_s": 5.769230769230769},
          {"domain": "/z2", "bytes_per_s": 10000000, "busiest": {"from": "/z1/n1", "to": "/z1/n2", "bytes_per_s": 10000000, "used": 0.0008}, "catch_up_s": 2.8823058446757406}]}

- name: traffic-text
  steps:
    - run: traffic ../../../topologies/what-it-costs.yaml
      exit: 0
      stdout: |
        traffic: replication sends 200 MB/s, and uses up to 16% of a link.

          Service          Size   Writes     Sends    Per month  Catch-up  Full copy
          three-zones    500 GB  20 MB/s   40 MB/s  2073.60 USD     1 min    6.9 min
          three-regions  500 GB  20 MB/s   40 MB/s  3628.80 USD    11 min      1.3 h
          standby        500 GB  20 MB/s   20 MB/s  1036.80 USD   2.1 min     15 min
          read-copies    500 GB  20 MB/s  100 MB/s  4147.20 USD   2.1 min     15 min

          Link                           Carries  Bandwidth  Used  Per GB    Per month
          region us-east-1 to eu-west-1  20 MB/s     1 Gbps   16%    0.05  2592.00 USD
          region us-east-1 to us-west-2  60 MB/s     5 Gbps  9.6%    0.02  3110.40 USD
          az us-east-1a to us-east-1b    40 MB/s    10 Gbps  3.2%    0.02  2073.60 USD
          az us-east-1a to us-east-1c    40 MB/s    10 Gbps  3.2%    0.02  2073.60 USD
          az us-west-2a to us-west-2b    20 MB/s    10 Gbps  1.6%    0.02  1036.80 USD
          and 1 more link

          no effect:  no single failure in 'survive' loads a link above 16%
          repairs:    slowest after region us-west-2 fails
                        catch-up of all its replicas, if it returns: 11 min
                        full copy of them, if it is replaced: 1.3 h
          cost:       10886.40 USD per month for 200 MB/s
          assumes:    Raft for three-zones and three-regions, since no 'system' is set
                      typical bandwidths where 'domains' has no 'bandwidth'
          terms:      a service sends its writes to each of its other replicas
                      catch-up resyncs a replica that was away for 1 h
                      a full copy fills an empty one; both use the spare bandwidth
          source:     'size', 'traffic' and 'price' in the file; a month has 30 days
          more:       --verbose shows every row
    - run: traffic --top 1 --after "kill us-east-1" --away 2d ../../../topologies/what-it-costs.yaml
      exit: 0
      stdout: |
        traffic: replication sends 20 MB/s, and uses up to 3.2% of a link.

          Service          Size   Writes    Sends    Per month  Catch-up  Full copy
          three-zones    500 GB  20 MB/s    0 B/s     0.00 USD         -          -
          three-regions  500 GB  20 MB/s  20 MB/s  1036.80 USD    14 min     14 min
          standby        500 GB  20 MB/s    0 B/s     0.00 USD    14 min     14 min
          read-copies    500 GB  20 MB/s    0 B/s     0.00 USD         -          -

          Link                           Carries  Bandwidth  Used  Per GB    Per month
          region us-west-2 to eu-west-1  20 MB/s     5 Gbps  3.2%    0.02  1036.80 USD

          no effect:  no single failure in 'survive' loads a link above 3.2%
          repairs:    slowest after region eu-west-1 fails
                        catch-up of all its replicas, if it returns: 14 min
                        full copy of them, if it is replaced: 14 min
          cost:       1036.80 USD per month for 20 MB/s
          assumes:    Raft for three-zones and three-regions, since no 'system' is set
          terms:      a service sends its writes to each of its other replicas
                      catch-up resyncs a replica that was away for 2 d
                      a full copy fills an empty one; both use the spare bandwidth
          source:     'size', 'traffic' and 'price' in the file; a month has 30 days
    - run: traffic ../../../topologies/two-azs.yaml
      exit: 0
      stdout: |
        unknown: can't tell how much replication sends.

          why:       no service sets 'traffic' or 'size'
          find out:  add the write rate and the data of each shard, such as:
                       traffic: 20MB/s, size: 500GB
          assumes:   Raft for orders, since no 'system' is set
    - run: traffic --format csv ../../../topologies/what-it-costs.yaml
      exit: 0
      stdout: |
        from,to,bytes_per_s,bandwidth,assumed,used,price_month,worst_domain,worst_bytes_per_s,worst_used
        /us-east-1,/us-west-2,60000000,625000000,,0.096,3110.3999999999996,,,
        /us-east-1,/eu-west-1,20000000,125000000,,0.16,2592,,,
        /us-east-1/us-east-1a,/us-east-1/us-east-1b,40000000,1250000000,,0.032,2073.6,,,
        /us-east-1/us-east-1a,/us-east-1/us-east-1c,40000000,1250000000,,0.032,2073.6,,,
        /us-west-2/us-west-2a,/us-west-2/us-west-2b,20000000,1250000000,,0.016,1036.8,,,
        /us-west-2/us-west-2a/dc-w/rack-w/w4,/us-west-2/us-west-2a/dc-w/rack-w/w1,20000000,1250000000,1,0.016,0,,,

- name: causes-traffic
  why: 10 MB/s are 25,920 GB in 30 days, for each of two followers.
  fixture: three-sites
  run: traffic f.yaml
  exit: 0
  text:
    - kv +100 +GB +10 +MB/s +20 +MB/s +1036.80
    - site +main +to +dr +10 +MB/s +1 +Gbps +8.0% +0.02 +518.40
    - loads a link above 8.0%
    - slowest after site
  not_text: ['If\s+this\s+fails']

# The traffic of backups.

- name: backup-traffic-with-its-own-interval
  why: 36 GB each hour are 10 MB/s.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: etcd, size: 36GB, traffic: 1MB/s, replicas: [a1, a2, a3, {at: b1, role: backup, every: 1h}]}
  run: traffic FILE -f json
  exit: 0
  text: ['"to": "/b", "bytes_per_s": 10000000,']
