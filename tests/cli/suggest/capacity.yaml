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
      stdout: |
        fixable: moving 1 replica meets all requirements.

          Service  Shard   Move      Across
          pg       double  o1 to o6  r1 to r2

          slower:  pg  writes take 500 us instead of 100 us (estimated)
    - run: suggest input.yaml --after "kill o1"
      exit: 0
      stdout: |
        fixable: moving 3 replicas meets all requirements.

          Service  Shard   Move                Across
          pg       near    o1 to o2            o1 to o2
          pg       double  o1 to o2, o1 to o6  o1 to o2, r1 to r2

          slower:  pg  writes take 500 us instead of 100 us (estimated)
    - run: suggest input.yaml --after "kill h1"
      exit: 0
      stdout: |
        fixable: moving 3 replicas meets all requirements.

          Service  Shard   Move                Across
          pg       near    o1 to o7            r1 to r2
          pg       double  o1 to o6, o1 to o8  r1 to r2, r1 to r2

          slower:  pg  writes take 500 us instead of 100 us (estimated)
    # two systems that share no machine take no two disks of one
    - run: suggest --after "kill a" two-systems.yaml
      exit: 0
      stdout: |
        partly fixable: moving 3 replicas helps, but 2 services need more.

          Service  Move                        Across          Still misses
          kv       a1d1 to c1d1, a2d1 to b1d2  a to c, a to b  spread: {zone: 1}
          db       a3d1 to b2d2                a to b          spread: {zone: 1}

          slower:  kv  writes take 1.5 ms instead of 1 ms (estimated)

          Service  Misses             Why
          kv       spread: {zone: 1}  it has 3 replicas, and can use only 2 zones
          db       spread: {zone: 1}  other services move to the machines it needs

          fix:  get one more zone for kv, to move 2 replicas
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
      stdout: |
        no move helps: 1 service needs another change.

          assumes:  Raft for orders, since no 'system' is set

          Service  Misses       Why
          orders   survive: az  it needs all of its replicas

          fix:  add a replica of orders in c1
    - run: suggest --format json input.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "file": "input.yaml", "moves": [], "groups": [], "impossible": [
          {"service": "orders", "name": "orders", "why": "'survive: az': it needs all of its replicas", "instead": ["add a replica of orders in c1"], "proven": true}], "advice": [
          {"kind": "change", "edits": [
            {"do": "add", "service": "orders", "shard": "orders", "to": "/r/c/c1"}]}]}
