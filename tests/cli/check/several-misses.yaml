# Each way to find a failure reports all that it misses.

- name: local-dependency-hides-no-loss
  why: The primary's zone takes the last 30 s along, whether or not the outage is accepted.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      dns: {system: stateless, replicas: [a2, b2]}
      db: {system: postgres-streaming, lag: 30s, replicas: [a1, b1], needs: {dns: {in: zone}}, survive: [zone]}
  steps:
    - run: check FILE --format json
      exit: 1
      codes: [FL201, FL202]
    - run: check FILE --ignore FL201
      exit: 1
      text: ["FL202.* 'db' may lose up to 30 s"]

- name: stopped-storage-hides-no-loss
  why: The app stops with its disk, and also loses what it keeps there.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2]}
    services:
      disk: {system: single, replicas: [a1]}
      app: {system: stateless, data_in: needs, replicas: [a2, b2], needs: [disk], survive: [zone]}
  run: check FILE --ignore FL204
  exit: 1
  text: ["FL202.* 'app' may lose all"]

- name: baseline-refuses-a-longer-wait-for-a-start-dependency
  why: The restore of app waits for that of the registry, so the outage grows from 9 to 45 hours.
  files:
    f.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services:
        registry: {system: single, replicas: [c1, {at: c2, role: backup}]}
        app:
          system: single
          replicas: [a1, {at: b1, role: backup}, {at: b2, role: backup}]
          needs: {registry: start}
          survive: [2 node]
          rto: 5h
          rpo: 24h
  steps:
    - run: check f.yaml --write-baseline accepted.yaml
      exit: 0
    - run: check f.yaml --baseline accepted.yaml
      exit: 0
      text: ['suppressed']
    - shell: |
        sed 's/registry: {system: single,/& restore: 40h,/' f.yaml > new && mv new f.yaml
    - run: check f.yaml --baseline accepted.yaml
      exit: 1
      text: ['FL302', 'longest pause in node \+ node failures']

- name: min-replicas-exempts-no-shard-from-a-dependency-alone
  why: The shard has three replicas, so the requirement applies, as it does when its own replicas fail.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      ldap: {system: single, replicas: [a2]}
      db:
        system: cassandra
        replication_factor: 2
        write_consistency: ONE
        read_consistency: ONE
        replicas: [a1, b1, c1]
        needs: [ldap]
        survive: {writes: [node], min_replicas: 3}
  run: check FILE
  exit: 1
  text: ["FL204.* 'db' stops if .*a2 fails"]

- name: unknown-location-of-a-start-dependency-is-a-doubt
  why: If the registry is in zone a, nobody can restore app after that zone has failed.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1], b: [b1], unknown: [x1]}
    services:
      registry: {system: stateless, replicas: [x1]}
      app: {system: single, replicas: [a1, {at: b1, role: backup}], needs: {registry: start}, survive: [zone], rto: 8h, rpo: 24h}
  run: check FILE
  exit: 1
  text: ["FL430.* can't tell whether 'app' survives 'zone'", 'zone of x1 is unknown']

- name: client-is-in-doubt-beside-a-split-brain
  why: If the sentinels run beside the caches, the cache stops instead, and both clients with it.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1], b: [b1, b2], c: [c1, c2]}
    services:
      cache: {system: redis-sentinel, replicas: [a1, b1]}
      api: {system: stateless, replicas: [c1, c2], needs: [cache]}
      web: {system: stateless, replicas: [c1, c2], needs: [api]}
  run: whatif FILE isolate a
  exit: 0
  text: ['SPLIT BRAIN', '\bapi\b.* in doubt', '\bweb\b.* in doubt', 'majority of sentinels']

- name: rto-is-missed-after-a-repair-by-a-shard-without-reads
  why: The first failure with the longest time hits no replica after the repair, and used to hide the miss.
  shell: |
    db='db: {replicas: [a2, b2], write: 2, read: 3, fallback: {write: any, read: any, after: 45s}, rto: 8h'
    design "$db, repair: {after: 5m}, survive: {data: [az then repair then 2 node]}}" >f.yaml
    run 1 check f.yaml --select FL302
    says "'db' stays down if az a fails"
    design "$db, survive: {data: [2 node]}}" >f.yaml
    run 1 check f.yaml --select FL302
    says "'db' stays down if nothing fails"
