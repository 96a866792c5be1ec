- name: compare-text
  files:
    needs.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1], b: [b1], c: [c1], d: [d1]}
      services:
        db: {replicas: [d1]}
        app: {needs: {db: down}, survive: [az], detect: 1s, elect: 1s, replicas: [a1, b1, c1]}
  steps:
    - run: compare ../../../topologies/what-it-costs.yaml
      exit: 0
      stdout: |
        2 of your 4 services can survive the failure of any one region.

          Service          Runs in  Survives           RTO       RPO  Latency    Per month
          three-zones     1 region      none  until repair  all data   1.5 ms  2073.60 USD
          three-regions  3 regions  1 region           2 s         0    65 ms  3628.80 USD
          standby        2 regions  1 region          40 s      30 s        0  1036.80 USD
          read-copies    2 regions      none  until repair   unknown   1.5 ms  4147.20 USD

          Service        Worst region  If it fails
          read-copies    us-east-1     stops: 0 of 3 votes left, needs 2
          three-regions  us-east-1     pauses: detect 1 s + elect 1 s
          standby        us-east-1     pauses: detect 30 s + promote 10 s

          why:      one region has all of three-zones
          unknown:  how old the other copies are: set 'lag', or 'every' for backups
          assumes:  Raft for three-zones and three-regions, since no 'system' is set
                    round trips of 1.5 ms between AZs, as no 'rtt' is set
          terms:    a service survives if its writes resume automatically
                    RTO is the time without writes after the worst region failure
                    RPO is what it can lose: the lag of a copy, or age of a backup
                    latency is what replication adds to a write
          source:   recovery times: the file, or else the defaults of each system
                    round trips: 'rtt' in the file
                    costs of replication: 'traffic' and 'price' in the file
          more:     --level az compares smaller failures
    - run: compare --level az ../../../topologies/what-it-costs.yaml ../../../topologies/raft-three-azs.yaml
      exit: 0
      stdout: |
        ../../../topologies/what-it-costs.yaml:
        Every service survives the failure of any one AZ.

          Service        Runs in  Survives   RTO   RPO  Latency    Per month
          three-zones      3 AZs      1 AZ   2 s     0   1.5 ms  2073.60 USD
          three-regions    3 AZs      1 AZ   2 s     0    65 ms  3628.80 USD
          standby          2 AZs      1 AZ  40 s  30 s        0  1036.80 USD
          read-copies      5 AZs      1 AZ   2 s     0   1.5 ms  4147.20 USD

          Service        Worst AZ    If it fails
          three-zones    us-east-1a  pauses: detect 1 s + elect 1 s
          three-regions  us-east-1a  pauses: detect 1 s + elect 1 s
          standby        us-east-1a  pauses: detect 30 s + promote 10 s
          read-copies    us-east-1a  pauses: detect 1 s + elect 1 s

          assumes:  Raft for three-zones and three-regions, since no 'system' is set
                    round trips of 1.5 ms between AZs, as no 'rtt' is set
          terms:    a service survives if its writes resume automatically
                    RTO is the time without writes after the worst AZ failure
                    RPO is what it can lose: the lag of a copy, or age of a backup
                    latency is what replication adds to a write
          source:   recovery times: the file, or else the defaults of each system
                    round trips: 'rtt' in the file
                    costs of replication: 'traffic' and 'price' in the file
          more:     --level node compares smaller failures

        ../../../topologies/raft-three-azs.yaml:
        Every service survives the failure of any one AZ.

          Service  Runs in  Survives  RTO  RPO  Latency
          kv         3 AZs      1 AZ  2 s    0   1.5 ms
          meta       3 AZs      1 AZ  2 s    0   1.5 ms

          Service  Worst AZ    If it fails
          kv       us-east-1a  pauses: detect 1 s + elect 1 s
          meta     us-east-1a  pauses: detect 1 s + elect 1 s

          assumes:  round trips of 1.5 ms between AZs, as no 'rtt' is set
          terms:    a service survives if its writes resume automatically
                    RTO is the time without writes after the worst AZ failure
                    RPO is what it can lose: the lag of a copy, or age of a backup
                    latency is what replication adds to a write
          source:   recovery times: the file, or else the defaults of each system
          more:     --level node compares smaller failures
    - run: compare --format json ../../../topologies/what-it-costs.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "files": [
          {"file": "../../../topologies/what-it-costs.yaml", "level": "region", "currency": "USD", "services": [
            {"name": "three-zones", "replicas": 3, "domains": 1, "tolerance": {"writes": 0, "reads": 0, "data": 0}, "rpo_s": null, "rto_s": null, "write_s": 0.0015, "read_s": 0.0015, "bytes_per_s": 40000000, "price_month": 2073.6},
            {"name": "three-regions", "replicas": 3, "domains": 3, "tolerance": {"writes": 1, "reads": 1, "data": 1}, "rpo_s": 0, "rto_s": 2, "write_s": 0.065, "read_s": 0.065, "bytes_per_s": 40000000, "price_month": 3628.8},
            {"name": "standby", "replicas": 2, "domains": 2, "tolerance": {"writes": 1, "reads": 1, "data": 0}, "rpo_s": 30, "rto_s": 40, "write_s": 0, "read_s": 0, "bytes_per_s": 20000000, "price_month": 1036.8},
            {"name": "read-copies", "replicas": 6, "domains": 2, "tolerance": {"writes": 0, "reads": 0, "data": 0}, "rpo_s": null, "rto_s": null, "write_s": 0.0015, "read_s": 0.0015, "bytes_per_s": 100000000, "price_month": 4147.2}]}]}
    - run: compare --level shared ../../../topologies/what-it-costs.yaml
      exit: 2
      stderr: |
        faultline compare: --level does not support shared domains here
    - run: compare needs.yaml
      exit: 0
      stdout: |
        None of your services survives every AZ failure.

          Service  Runs in  Survives           RTO       RPO  Latency
          db          1 AZ      none  until repair  all data        0
          app        3 AZs      none  until repair         0   1.5 ms

          Service  Worst AZ  If it fails
          app      d         stops: depends on db

          why:      one AZ has all of db
          assumes:  Raft for db, since no 'system' is set
                    round trips of 1.5 ms between AZs, as no 'rtt' is set
          terms:    a service survives if its writes resume automatically
                    RTO is the time without writes after the worst AZ failure
                    RPO is what it can lose: the lag of a copy, or age of a backup
                    latency is what replication adds to a write
    - run: compare --format csv ../../../topologies/what-it-costs.yaml ../../../topologies/raft-three-azs.yaml
      exit: 0
      stdout: |
        file,level,name,replicas,domains,tolerance_writes,tolerance_reads,tolerance_data,rpo_s,rto_s,write_s,read_s,bytes_per_s,price_month,undecided,in_doubt,overloaded
        ../../../topologies/what-it-costs.yaml,region,three-zones,3,1,0,0,0,,,0.0015,0.0015,40000000,2073.6,,,
        ../../../topologies/what-it-costs.yaml,region,three-regions,3,3,1,1,1,0,2,0.065,0.065,40000000,3628.8,,,
        ../../../topologies/what-it-costs.yaml,region,standby,2,2,1,1,0,30,40,0,0,20000000,1036.8,,,
        ../../../topologies/what-it-costs.yaml,region,read-copies,6,2,0,0,0,,,0.0015,0.0015,100000000,4147.2,,,
        ../../../topologies/raft-three-azs.yaml,az,kv,3,3,1,1,1,0,2,0.0015,0.0015,,,,,
        ../../../topologies/raft-three-azs.yaml,az,meta,5,3,1,1,1,0,2,0.0015,0.0015,,,,,

- name: compare-starts-from-the-exports
  why: With a broker down, no further one can fail.
  files:
    topics.txt: |
      Topic: t	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: t	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2
  run: compare topics.txt
  exit: 0
  text: ['kafka\S* +3 brokers +none ']
  not_text: [ignores]

- name: compare-with-everything-up
  why: As in other commands.
  files:
    topics.txt: |
      Topic: t	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
      	Topic: t	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2
  run: compare topics.txt --after heal
  exit: 0
  text: ['kafka\S* +3 brokers +1 broker ']

- name: compare-bucket-latency
  why: A bucket in one region waits for its other zones.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {r: [a, b, c]}
    services:
      files: {system: s3, replicas: [r]}
  run: compare FILE
  exit: 0
  text: ['files .* 1\.5 ms\n']

- name: causes-compare
  why: An RTO is a sum of settings, or lasts until the repair.
  fixture: three-sites
  run: compare f.yaml
  exit: 0
  text:
    - files +1 +site +none +until +repair +all +data
    - 'RTO: detect 10 s \+ operator 20 min \+ promote 5 s'
    - 'kv +main +pauses: +detect'
    - one site has all of files
    - round trips of 80 ms between sites
  not_text: ['no\s+limit']

- name: compare-counts-what-the-storage-loses
  why: A failover of the disk loses 30 s of what files keeps there, although files has no `rpo`.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      disk: {system: primary-standby, failover: auto, lag: 30s, replicas: [n1, n2]}
      files: {system: stateless, data_in: needs, replicas: [n1, n2, n3], needs: {disk: pass}}
  run: compare FILE
  exit: 0
  text: ['files +3 nodes +1 node +90 s +30 s']

- name: compare-counts-a-local-quorum-that-a-dependency-ends
  why: Without a4, the replicas in a have no name server, so the clients there have no quorum.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2, a3, a4], b: [b1, b2, b3, b4]}
    services:
      db:
        leader: none
        write: majority in local dc
        read: 1
        replicas: [a1, a2, a3, b1, b2, b3]
        needs: {dns: {mode: down, in: dc}}
      dns: {shards: {p: [a4], q: [b4]}}
  run: compare FILE --level node
  exit: 0
  text: ['db +6 nodes +none']

- name: compare-doubt
  why: "compare must not say that every service survives where whatif can't tell."
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b]
    services:
      pg: {system: patroni, replicas: [a, b]}
  run: ["compare", "FILE"]
  exit: 0
  text: ['(?i)doubt|can''t tell|unknown:|is unknown|may stop|(?<![a-z])\?(?! help)']
  not_text: ['Every service survives the failure of any one \w+\.']
  mentions: |
    2 1 40s 30s 0 | 30s 10s
