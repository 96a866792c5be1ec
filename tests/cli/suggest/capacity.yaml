- name: suggest-disks
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, host, osd]
      topology:
        r1: {h1: [o1, o2], h2: [o3, o4]}
        r2: {h3: [o5, o6], h4: [o7, o8]}
      services:
        pg:
          system: ceph
          survive: osd
          shards:
            near: [o1, o3, o5]
            double: [o1, o1, o3]
    two-systems.yaml: |
      faultline: 1
      levels: [zone, node, disk]
      topology:
        a: {a1: ['a1d(1..2)'], a2: ['a2d(1..2)'], a3: ['a3d(1..2)']}
        b: {b1: ['b1d(1..2)'], b2: ['b2d(1..2)']}
        c: {c1: ['c1d(1..2)']}
      services:
        kv: {system: etcd, spread: {zone: 1}, replicas: [a1d1, a2d1, b1d1]}
        db: {system: postgres-patroni-strict, spread: {zone: 1}, replicas: [a3d1, b2d1]}
  steps:
    # two copies never share a host if another one is free
    - run: suggest input.yaml
      exit: 0
      facts: |
        moves: service=pg group=double from=/r1/h1/o1 to=/r2/h3/o5
        groups: service=pg name=double moves=1 fewest=true
        write_latency: service=pg median_ms={old=0.1 new=0.5} worst_ms={old=0.5 new=0.5}
      mentions: |
        1 | 1 pg double pg o1 o5 r1 r2 | double o1 | 500us 100us
    - run: suggest input.yaml --after "kill o1"
      exit: 0
      facts: |
        moves: service=pg group=near,double from=/r1/h1/o1 to=/r1/h1/o2
        moves: service=pg group=double from=/r1/h1/o1 to=/r2/h3/o5
        groups: service=pg name=near moves=1 fewest=true
        groups: service=pg name=double moves=2 fewest=true
        write_latency: service=pg median_ms={old=0.1 new=0.5} worst_ms={old=0.5 new=0.5}
      mentions: |
        3 | 1 pg | 2 pg near pg o1 o2 | 3 pg double pg o1 o2 | 4 pg double pg o1 o5 r1 r2 | 500us 100us
    - run: suggest input.yaml --after "kill h1"
      exit: 0
      facts: |
        moves: service=pg group=near from=/r1/h1/o1 to=/r2/h4/o7
        moves: service=pg group=double from=/r1/h1/o1 to=/r2/h3/o5
        moves: service=pg group=double from=/r1/h1/o1 to=/r2/h4/o8
        groups: service=pg name=near moves=1 fewest=true
        groups: service=pg name=double moves=2 fewest=true
        write_latency: service=pg median_ms={old=0.1 new=0.5} worst_ms={old=0.5 new=0.5}
      mentions: |
        3 | pg near o1 o7 r1 r2 | pg double o1 o5 o1 o8 r1 r2 r1 r2 | pg | pg | pg 500us 100us | pg r2
    # two systems that share no machine take no two disks of one
    - run: suggest --after "kill a" two-systems.yaml
      exit: 0
      facts: |
        moves: service=kv group=kv from=/a/a1/a1d1 to=/c/c1/c1d1
        moves: service=kv group=kv from=/a/a2/a2d1 to=/b/b1/b1d2
        moves: service=db group=db from=/a/a3/a3d1 to=/b/b2/b2d2
        groups: service=kv name=kv moves=2 fewest=true
        groups: service=db name=db moves=1 fewest=true
        impossible: service=kv name=kv proven=true
        impossible: service=db name=db
        write_latency: service=kv median_ms={old=1 new=1.5} worst_ms={old=1 new=1.5}
        write_latency: service=db median_ms={old=1.5 new=1} worst_ms={old=1.5 new=1}
      mentions: |
        3 2 | kv a1d1 c1d1 a2d1 b1d2 c b 1 | db a3d1 b2d2 b 1 | kv 3 2 | db | kv 2 | c db 1 | kv | db | kv 1.5ms 1ms | kv b1 | db b2
      says: |
        it has 3 replicas, and can use only 2 zones
        other services move to the machines it needs
        get one more zone for kv, to move 2 replicas
        get a new node in c for db, to move 1 replica

- name: suggest-traffic
  files:
    input.yaml: |
      faultline: 1
      topology: {r: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}}
      services:
        orders:
          traffic: 20MB/s
          survive: [az]
          replicas: [a1, b1]
  steps:
    - run: suggest input.yaml
      exit: 0
      facts: |
        impossible: service=orders name=orders proven=true
        advice: kind=change
          edits: do=add service=orders shard=orders to=/r/c/c1
      mentions: |
        1 | orders | orders c1
      says: |
        add a replica of orders in c1
    - run: suggest --format json input.yaml
      exit: 0
      facts: |
        impossible: service=orders name=orders proven=true
        advice: kind=change
          edits: do=add service=orders shard=orders to=/r/c/c1
