- name: limits-of-failed-level
  why: A plan is held to the narrowest failure in survive that includes what is down around the service.
  yaml: |
    faultline: 1
    levels: [region, zone, host]
    topology: {us: {a: [a1, a2], b: [b1]}, eu: {c: [c1], d: [d1]}, ap: {e: [e1]}}
    shared: {feed: {members: [a1, b1]}}
    services:
      db: {system: single, replicas: [a1, {at: c1, role: backup}], every: 1h, restore: 4h, survive: [zone, region], rpo: {zone: 1m, region: 1h}, rto: {zone: 5m, region: 8h}}
  steps:
    - run: revive FILE kill a
      exit: [0, 1]
      text: ["missed: +(db +)?rpo of 60 s for 'zone'.*\\n +(db +)?rto of 5 min for 'zone'"]
    - run: revive FILE kill a1
      exit: [0, 1]
      text: ["rto of 5 min for 'zone': it takes"]
    - run: revive FILE kill a e
      exit: [0, 1]
      text: ["rto of 5 min for 'zone': it takes"]
    - run: revive FILE kill us
      exit: [0, 1]
      text: ["the rto of 8 h for 'region'"]
    - run: revive FILE kill a --format json
      text: ['"misses_rpo": true', '"misses_rto": true']

- name: limits-of-several-domains
  why: Two zones of a dependency are one region, and a shared domain is only itself.
  yaml: |
    faultline: 1
    levels: [region, zone, host]
    topology: {us: {a: [a1, a2], b: [b1]}, eu: {c: [c1], d: [d1]}, ap: {e: [e1]}}
    shared: {feed: {members: [a1, b1]}}
    services:
      db: {system: single, replicas: [a1, {at: c1, role: backup}], every: 1h, restore: 4h, survive: [host, 2 host, region, shared], rpo: 1h, rto: {host: 5m, 2 host: 10m, region: 8h, shared: 15m}, needs: [dns]}
      dns: {system: stateless, replicas: [a2, b1, d1, e1]}
  steps:
    - run: revive FILE kill a1
      exit: [0, 1]
      text: ["for 'host'"]
    - run: revive FILE kill a1 b1
      exit: [0, 1]
      text: ["for '2 host'"]
    - run: revive FILE kill a b
      exit: [0, 1]
      text: ["for 'region'"]
    - run: revive FILE kill feed
      exit: [0, 1]
      text: ["for 'shared'"]
    - run: revive FILE kill us e
      exit: [0, 1]
      text: [restore]
      not_text: [rto of]

- name: rto-needs-own-reads
  why: Writes go on, but nothing brings the reads back, for the service and for its client.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      kv: {system: cassandra, write_consistency: ONE, read_consistency: ALL, replicas: [a2, b2, c2], survive: {writes: [zone]}, rto: 1h}
      api: {system: stateless, replicas: [a1, b1, c1], needs: [kv], survive: {writes: [zone]}, rto: 1h}
  steps:
    - run: check FILE
      exit: 1
      text: ["FL302. 'kv' stays down", "FL302. 'api' stays down"]
    - run: revive FILE kill a
      exit: [0, 1]
      text: ["rto of (1 h|60 min): it stays down"]

- name: forced-quorum-with-every-write-meets-rpo
  why: Each majority of four has a member in the other zone. The plan still says to continue with the right one.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      kv: {system: etcd, replicas: [a1, a2, b1, b2], survive: {data: [zone]}, rpo: 1m}
  steps:
    - run: check FILE
      exit: 0
      text: [passed]
    - run: revive FILE kill a
      exit: [0, 1]
      text: [maybe recent writes]
      not_text: [missed]
    - run: revive FILE kill a b1
      exit: [0, 1]
      text: [rpo of 60 s]

- name: plan-only-names-met-limits-of-a-mapping
  why: A single rpo holds for every failure, so only the rto needs to say which failure it is for.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1], b: [b1, b2]}
    services:
      db: {system: single, replicas: [a1, {at: b1, role: backup}], every: 1h, restore: 4h, survive: [zone], rpo: 2h, rto: {zone: 8h}}
  run: revive FILE kill a
  exit: 0
  text: ["within: +(db +)?the rto of 8 h for 'zone'", "up to 1 h"]
  not_text: ["the rpo"]

- name: plan-free-promotion
  why: A step that counts as free is named, unless the file says so.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: sqlserver-ag, replicas: [e1, e2, {at: w1, role: standby, NodeWeight: 0}], lag: 5s, survive: [region], rpo: 2h, rto: 8h}
      said: {system: rds-multi-az, replicas: [e1, e2, w1], promote: 0s, lag: 5s, survive: [region], rpo: 2h, rto: 8h}
  steps:
    - {run: check FILE, exit: 0, text: ["promoting db takes no time", "a person needs 30 min to attend to db"]}
    - {run: revive FILE kill east, exit: 0, text: ["promoting db takes no time"]}

- name: plan-freshest-backup
  why: The freshest backup that is left and in reach is restored, also if the system places the copies.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: kafka, replication_factor: 2, replicas: [{at: n1, role: backup, every: 7d}, e1, e2, e3, {at: w1, role: backup, every: 1h}], may_lose: all}
  steps:
    - {run: revive FILE kill east, exit: 0, text: ["up to 1 h", "use the backup on w1"]}
    - {run: revive FILE kill east w1, exit: 0, text: ["up to 7 d", "use the backup on n1"]}
    - {run: whatif FILE kill east then restore db on n2, exit: 0, text: ["LOST up to 1 h"]}
    - {run: whatif FILE kill east then isolate west then restore db on n2, exit: 0, text: ["LOST up to 7 d"]}

- name: plan-follows-limits-of-users
  why: The pass rests on a restore, so the plan shows that way, too.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      vol: {system: etcd, replicas: [e1, e2, n1, {at: w1, role: backup, every: 1h}]}
      app: {system: stateless, data_in: needs, replicas: [e3, w2], needs: [vol], survive: [region], rpo: 2h, rto: 8h}
  steps:
    - {run: revive FILE kill east, exit: 0, text: [force a quorum of vol, "instead: +restore the backup .loses up to 1 h"]}

- name: plan-keeps-complete-data
  why: Nobody restores over a primary that only lacks its standby.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      db: {system: postgres-sync, replicas: [e1, n1, {at: w1, role: backup, every: 1h}], survive: [region], rpo: 2h, rto: 8h}
  steps:
    - {run: revive FILE kill north, exit: 0, text: [lower the quorum], not_text: [restore db]}

- name: plan-cold-start
  why: An instance that a person starts needs its secrets. A running standby has them.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      vault: {system: vault, replicas: [e1, e2, e3]}
      app: {system: stateless, replicas: [e1, {at: w1, role: standby}], failover: manual, needs: {vault: start}, survive: [region], rto: 2h}
      db: {system: postgres-streaming, replicas: [e1, w1], needs: {vault: start}, survive: [region], rpo: 2h, rto: 8h}
  steps:
    - {run: check FILE, exit: 1, text: ["'app' stops if east fails", it needs vault], not_text: ["'db' st"]}
    - {run: revive FILE kill east, exit: 0, text: [promote db, app +it needs vault], not_text: [promote app]}

- name: plan-backup-without-data
  why: An image serves nothing until it is restored. The backup server of a load balancer runs.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      app: {system: stateless, replicas: [e1, {at: w1, role: backup}]}
      lb: {system: haproxy, replicas: [e1, {at: w1, role: backup}]}
      vm: {system: vsphere-ha, replicas: [e1, e2, {at: w1, role: backup, every: 1h}], may_lose: 2h}
  steps:
    - {run: revive FILE kill east, exit: 0, text: ["restore app on w. +nothing", "restore vm on w. +up to 1 h"], not_text: [restore lb]}

- name: plan-new-cluster
  why: A restored cluster has its own masters. A survivor with every write comes first.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3], north: [n1, n2, n3]}
    services:
      search: {system: elasticsearch, replication_factor: 3, replicas: [e1, e2, w2, {at: w1, role: backup, every: 1h}], survive: [region], rpo: 2h, rto: 8h, restore: 4h}
  steps:
    - {run: check FILE --fail-on=warning, exit: 0, text: [by hand]}
    - {run: revive FILE kill east, exit: 0, text: [force a quorum of masters, "instead: +restore the backup .loses up to 1 h", save the data on w2]}
    - shell: "sed 's/e2, w2/e2, e3/' case.yaml >east.yaml"
    - {run: revive east.yaml kill east, exit: 0, text: [restore search], not_text: [force]}

- name: promotion-waits-for-freeze
  why: A service without elections has `freeze` for the failover by hand, so the person waits for the dependency.
  yaml: &frozen |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      store: {system: primary-standby, lag: 5s, replicas: [a1, b1]}
      db: {system: primary-standby, lag: 5s, replicas: [a2, b2], needs: {store: freeze}, survive: [dc], rto: 1h, rpo: 1m}
  run: check FILE
  exit: 1
  text: ['FL302', '1 h 3 min']

- name: plan-waits-for-freeze
  why: The plan has the time that `check` has.
  yaml: *frozen
  run: revive FILE kill a
  text: ['promote db on b2 .* 1 h 3 min']

- name: promotion-without-freeze-dependency-is-an-emergency
  why: If the dependency stays down, no `rto` is met.
  yaml: &lost |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      store: {system: single, replicas: [a1]}
      db: {system: primary-standby, lag: 5s, replicas: [a2, b2], needs: {store: freeze}, survive: [dc], rto: 9h, rpo: 1m}
  run: check FILE
  exit: 1
  text: [FL20\d.*'db']

- name: plan-overrides-freeze-dependency-that-stays-down
  why: A plan also has the steps that no design can count on.
  yaml: *lost
  run: revive FILE kill a
  text: [promote db on b2, "gone: +store"]

- name: person-bypasses-coordinator-of-elections
  why: ZooKeeper only holds the elections, so a person promotes the second site without waiting for it.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2, a3], b: [b1, b2]}
    services:
      zookeeper: {system: zookeeper, replicas: [a1, a2, a3, {at: b2, role: backup}], every: 1h}
      db:
        write: 1
        failover: manual
        replicas: [a1, a2, {at: b1, role: standby}]
        needs: {zookeeper: freeze}
  run: revive FILE kill a
  text: ['promote db on b1 .* 30 min']

- name: plan-does-not-wait-for-a-part
  why: The shard that is left serves db's other requests, so its promotion begins at once.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
    services:
      store: {system: primary-standby, operator: 2h, shards: {p: [a1, b1], q: [b2, a2]}}
      db: {system: primary-standby, replicas: [a3, b3], needs: {store: {of: any}}}
  run: revive FILE kill a
  text: ['promote db on b3 .* 31 min 30 s']

- name: restore-goes-beside-its-local-dependency
  why: The idle dc c has no proxy, so db would stay down there.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {a: [a1, a2], b: [b1, b2, b3], c: [c1, c2]}
    services:
      proxy: {system: stateless, failover: manual, replicas: [a1, {at: b1, role: standby}]}
      db: {system: single, replicas: [a2, {at: b2, role: backup}], every: 1h, needs: {proxy: {mode: down, in: dc}}}
  run: revive FILE kill a
  text: ['restore db .*on b']

- name: provider-replaces-an-instance
  why: Aurora creates a new writer by itself, so the plan has no time for a person.
  yaml: &aurora |
    faultline: 1
    levels: [region, zone, node]
    topology: {r: {a: [a1, a2], b: [b1], c: [c1]}}
    services:
      db: {system: aurora, replicas: [a1]}
  run: revive FILE kill a1
  text: ['redeploy db on \w+ +nothing +10 min']

- name: provider-stays-in-its-zone
  why: Without the zone, a person has to create an instance. That is an emergency step, which has no RTO.
  yaml: *aurora
  run: whatif FILE kill a --format json
  groups: [{service: db, name: db, rto_s: null}]

- name: second-site-revive-rpo
  why: "Check says that the rpo is met, because of the backup. The plan must meet it, or say that the restore does."
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [a1, a2, a3], b: [b1, b2], c: [c1, c2]}
    services:
      s: {system: etcd, every: 6h, replicas: [a1, a2, b1, {at: c1, role: backup}], survive: {data: [az]}, may_lose: 6h, rpo: 6h}
  run: revive FILE kill a
  exit: 0
  text: ["instead: +restore the backup .loses up to 6 h"]
  facts: |
    smallest=true stay_down=0
    revive: domains=/a restores=s unsafe=0
      steps: action="heal a" restores=1
    plan: actions="accept s" done_after_s=1801
      steps: step=1 do=force service=s shards=1 on=/b/b1 loses=recent rpo_s=null done_after_s=1801 time_assumed=true kind=change
          actions="accept s"
      services: name=s result=recovers loses=recent rpo_s=null done_after_s=1801 misses_rpo=true

- name: second-site-plan-ttl
  why: "The plan must count the DNS TTL."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: primary-standby, replicas: [e1, w1]}
      dns: {system: route53, replicas: [e1, w1], ttl: 1h, needs: [db], rto: 45m}
  run: revive FILE kill east --format json
  text: ["\"misses_rto\": ?true"]
  facts: |
    smallest=true stay_down=0
    revive: domains=/east restores=db,dns unsafe=0
      steps: action="heal east" restores=2
    plan: actions="accept db" done_after_s=5580
      steps: step=1 do=promote service=db shards=1 on=/west/w1 loses=recent rpo_s=1 done_after_s=1890 time_assumed=true kind=change
          actions="accept db"
      steps: step=1 do=wait service=dns shards=1 loses=nothing rpo_s=0 done_after_s=5580 kind=change
      services: name=db result=recovers loses=recent rpo_s=1 done_after_s=1890
      services: name=dns result=recovers loses=nothing rpo_s=0 done_after_s=5580 misses_rto=true
  exit: 0

- name: second-site-plan-may-lose
  why: "The plan names a missed may_lose, as it does an rpo."
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: single, replicas: [e1, {at: w1, role: backup}], survive: {data: [region]}, may_lose: 1h}
  run: revive FILE kill east
  text: ["missed|may_lose"]
  facts: |
    smallest=true stay_down=0
    revive: domains=/east restores=db unsafe=0
      steps: action="heal east" restores=1
    plan: actions="restore db on w2" done_after_s=16500
      steps: step=1 do=restore service=db shards=1 on=/west/w2 loses=since-backup rpo_s=86400 done_after_s=16500 time_assumed=true
          kind=change actions="restore db on w2"
      services: name=db result=recovers loses=since-backup rpo_s=86400 done_after_s=16500
  exit: 0

- name: second-site-backup-with-fewer-copies
  why: Every placement has the backup.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1, e2, e3], west: [w1, w2, w3]}
    services:
      db: {system: cockroachdb, num_replicas: 3, replicas: [{at: west, role: backup, every: 1h}, e1, e1, e2, e2, e3], survive: [region], rpo: 1h, rto: 8h, restore: 4h}
  steps:
    - {run: check FILE, exit: 0, text: ["by hand, 4 h 30 min"]}
    - {run: revive FILE kill east, exit: 0, text: ["restore db"]}
    - {run: whatif FILE kill east west, exit: 0, text: ["may lose all"]}

- name: second-site-one-way-for-storage
  why: The limits of a service also choose which recovery of its storage counts.
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [e1], west: [w1, w2]}
    services:
      disk: {system: primary-standby, replicas: [e1, w1, {at: w2, role: backup}], lag: 1h, every: 15m}
      vm: {system: stateless, replicas: [e1, w1], needs: [disk], data_in: needs, survive: [region], rpo: 15m, rto: 1h}
  steps:
    - {run: check FILE, exit: 1, text: ["'vm' stops for 4 h 3"]}
    - {run: revive FILE kill east, text: [compare the last write, "instead: +restore the backup .loses up to 15 min"]}
