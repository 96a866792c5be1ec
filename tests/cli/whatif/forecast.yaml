- name: headline-of-explorer-has-the-loss
  why: Writes are gone for good, so the top four lines must mention the loss as well as the outage.
  yaml: |
    faultline: 1
    title: Homelab
    levels: [host]
    topology: [pve1, pve2, pve3]
    services:
      etcd: {system: etcd, survive: [host], replicas: [pve1, pve2, pve3]}
      postgres: {system: postgres-patroni, needs: {etcd: read-only}, survive: [host], replicas: [pve1, pve2]}
      redis: {system: stateless, replicas: [pve2]}
      nextcloud: {system: stateless, needs: [postgres, redis], survive: [host], replicas: [pve1, pve3]}
      gitea: {system: stateless, needs: [postgres], replicas: [pve3]}
      pihole: {system: stateless, survive: [host], replicas: [pve1]}
      traefik: {system: keepalived, replicas: [pve1, pve2]}
      ceph: {system: ceph, survive: [host], replicas: [pve1, pve2, pve3]}
  run: render FILE --panel replicas --keys ':kill pve1<Enter>'
  exit: 0
  text: ['pihole stops; postgres lost data\.']

- name: forecast-of-explorer-has-the-loss
  why: The forecast says what the headline will.
  yaml: |
    faultline: 1
    title: Homelab
    levels: [host]
    topology: [pve1, pve2, pve3]
    services:
      etcd: {system: etcd, survive: [host], replicas: [pve1, pve2, pve3]}
      postgres: {system: postgres-patroni, needs: {etcd: read-only}, survive: [host], replicas: [pve1, pve2]}
      redis: {system: stateless, replicas: [pve2]}
      nextcloud: {system: stateless, needs: [postgres, redis], survive: [host], replicas: [pve1, pve3]}
      gitea: {system: stateless, needs: [postgres], replicas: [pve3]}
      pihole: {system: stateless, survive: [host], replicas: [pve1]}
      traefik: {system: keepalived, replicas: [pve1, pve2]}
      ceph: {system: ceph, survive: [host], replicas: [pve1, pve2, pve3]}
  run: render FILE --panel replicas --keys ':kill pve1'
  exit: 0
  text: ['pihole would stop; postgres would lose data']

- name: headline-of-can-has-the-loss
  why: The primary and the only pihole are on pve1.
  yaml: |
    faultline: 1
    title: Homelab
    levels: [host]
    topology: [pve1, pve2, pve3]
    services:
      etcd: {system: etcd, survive: [host], replicas: [pve1, pve2, pve3]}
      postgres: {system: postgres-patroni, needs: {etcd: read-only}, survive: [host], replicas: [pve1, pve2]}
      redis: {system: stateless, replicas: [pve2]}
      nextcloud: {system: stateless, needs: [postgres, redis], survive: [host], replicas: [pve1, pve3]}
      gitea: {system: stateless, needs: [postgres], replicas: [pve3]}
      pihole: {system: stateless, survive: [host], replicas: [pve1]}
      traefik: {system: keepalived, replicas: [pve1, pve2]}
      ceph: {system: ceph, survive: [host], replicas: [pve1, pve2, pve3]}
  run: can FILE kill pve1
  exit: 1
  text: ['pihole would stop; postgres would lose data']

- name: headline-of-a-region-has-the-outage
  why: Every service stops. The first line must say so, and not only that a cache loses data.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {r1: [a, b]}
    services:
      cache: {system: elasticache, replicas: [a, b]}
      db: {system: rds-multi-az, replicas: [a, b]}
      web: {system: stateless, replicas: [a, b], needs: [db]}
  run: whatif FILE kill r1
  exit: 0
  text: ['\A[^\n]*if r1 fails, cache loses all data; all 3 stop']

- name: headline-names-a-service-once
  why: One service has both the outage and the loss.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {r1: [a, b]}
    services:
      cache: {system: elasticache, replicas: [a, b]}
  run: whatif FILE kill r1
  exit: 0
  text: ['cache loses all data and stops\.']

- name: worst-finds-lost-clients
  why: With two of three nodes down, the clients of that datacenter have no local quorum.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: cassandra, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM, replicas: [e1, e2, e3, w1, w2, w3]}
  run: worst FILE --after 'drain w1' --level node
  exit: 0
  text: ['\Aworst: if w2 fails, db fails some requests\.', node w2 or w3 +some requests. db +-]
  not_text: [e1]

- name: worst-finds-lost-clients-of-pairs
  why: With two of three nodes down, the clients of that datacenter have no local quorum.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: cassandra, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM, replicas: [e1, e2, e3, w1, w2, w3]}
  run: worst FILE --failures 2 --level node
  exit: 0
  text: ['\Aworst: if e1 and e2 fail, db fails some requests']

- name: next-failure-loses-clients
  why: With two of three nodes down, the clients of that datacenter have no local quorum.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: cassandra, write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM, replicas: [e1, e2, e3, w1, w2, w3]}
  run: can FILE drain w1 -f json
  exit: 0
  text: ['"next": ?\{\s*"domain": ?"/west/w2",\s*"stops": ?0']

- name: worst-names-a-long-pause
  why: A synchronous Patroni loses nothing, but its failover takes time.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      db: {system: postgres-patroni-sync, replicas: [a, b, c]}
  run: worst FILE
  exit: 0
  text: ['\Apause: if a fails, db pauses 40 s\.']
  not_text: [no outage]

- name: worst-lists-an-accepted-pause
  why: A pause within the rto is no outage, but the worst that happens.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      db: {system: postgres-patroni-sync, replicas: [a, b, c], rto: 1m}
  run: worst FILE
  exit: 0
  text: ['\Ano outage', 'pauses: +db +40 s if a fails']

- name: cuts-follow-a-shard-outage
  why: Without s1, all of db stops, and web with it.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d]
    services:
      db: {system: raft, shard_outage: all, shards: {s0: [b, c, d], s1: [a]}}
      web: {system: stateless, replicas: [b, c], needs: [db], survive: [node]}
  run: cuts FILE --failures 1 --service web
  exit: 0
  text: ['\ba +web']

- name: check-follows-a-shard-outage
  why: Without s1, all of db stops, and web with it.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d]
    services:
      db: {system: raft, shard_outage: all, shards: {s0: [b, c, d], s1: [a]}}
      web: {system: stateless, replicas: [b, c], needs: [db], survive: [node]}
  run: check FILE
  exit: 1
  text: ["'web' stops if node a fails"]

- name: no-parts-on-the-map
  why: The file has three services, and the zones of a region are none of them.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {r1: [a, b, c], r2: [d, e, f]}
    services:
      files: {system: gcs, replicas: [r1, r2], survive: [region]}
      tbl: {system: dynamodb, replicas: [r1]}
      web: {system: stateless, replicas: [a, d], needs: [files, tbl]}
  run: render FILE --size 150x45 --keys ':accept <Tab>'
  exit: 0
  text: ['│ files', '│ tbl', '│ web']
  not_text: ['\(azs\)']

- name: no-parts-in-pairs
  why: The file has three services, and the zones of a region are none of them.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {r1: [a, b, c], r2: [d, e, f]}
    services:
      files: {system: gcs, replicas: [r1, r2], survive: [region]}
      tbl: {system: dynamodb, replicas: [r1]}
      web: {system: stateless, replicas: [a, d], needs: [files, tbl]}
  run: render FILE --size 150x45 --keys wp
  exit: 0
  text: ['a and b +2 services stop']
  not_text: ['\(azs\)']

- name: no-parts-after-a-heal
  why: The file has three services, and the zones of a region are none of them.
  yaml: |
    faultline: 1
    levels: [region, az]
    topology: {r1: [a, b, c], r2: [d, e, f]}
    services:
      files: {system: gcs, replicas: [r1, r2], survive: [region]}
      tbl: {system: dynamodb, replicas: [r1]}
      web: {system: stateless, replicas: [a, d], needs: [files, tbl]}
  run: render FILE --size 150x45 --keys '2:kill a b<Enter>:heal a b<Enter>'
  exit: 0
  text: ['restored: 2 more \w+ accept']
  not_text: ['\(azs\)']

- name: same-basis
  why: "check passes only by assuming an unlisted dependency, so whatif names it for the same failure"
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [a1], b: [b1], c: [c1]}
    services:
      s: {system: vsphere-ha, replicas: [a1, b1, c1], survive: [az]}
  run: ["whatif", "FILE", "kill", "a", "--verbose"]
  exit: 0
  text: ['(?i)storage|datastore']
  mentions: |
    2 3 0 75s | 2 3 | 75s | 15s 60s

- name: wide-code
  why: "a wide erasure code is answered in seconds"
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {r(1..4): [n(1..8)]}
    services:
      pool: {system: ceph-ec, k: 17, m: 3, survive: [rack], replicas: [r(1..4)/n(1..8)]}
  run: ["whatif", "FILE", "isolate", "r1"]
  exit: 0
  text: ['pool']
  mentions: |
    15 18 | 1 r1 | 2 r2 r3 r4
