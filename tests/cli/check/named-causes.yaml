# Findings and the summary name the shard, the dependency or the guess that decides.

- name: waits-for-what-stops-all-replicas
  why: The cache in b still serves web there, so web only waits for db.
  shell: |
    design 'db: {system: primary-standby, replicas: [a1, b1]}' 'cache: {system: stateless, replicas: [a1, b3]}' \
      'web: {system: stateless, replicas: [a2, b2], needs: {db: pass, cache: {in: az}}, survive: [az]}' >p.yaml
    run 1 check p.yaml --verbose
    says 'web .*waits for db'
    for case in 'a1:db' 'a1 b3:cache' 'a1 b2:cache'; do
      run 0 whatif p.yaml kill ${case%:*}
      grep -qi "web .*waits for ${case#*:}" "$out" || fail "$case"
    done

- name: part-to-shorten-is-of-the-slowest-shard
  shell: |
    fast='[a1, b1]' slow='[a1, {at: b1, role: backup}]'
    for shards in "x: $slow, y: $fast" "x: $fast, y: $slow"; do
      design "db: {system: primary-standby, restore: 3h, every: 1h, shards: {$shards}}" \
        'web: {system: stateless, replicas: [a2, b2], needs: {db: {of: all}}, survive: [az], rto: 1h}' >p.yaml
      run 1 check p.yaml
      says "longest part is 'restore' of db (3 h)$"
    done

- name: split-brain-of-a-later-shard
  shell: |
    design 's: {system: keepalived, survive: [shared], shards: {x: [b1, c1], y: [a1, b1]}}' >p.yaml
    echo 'shared: {uplink: {effect: apart, members: [a]}}' >>p.yaml
    run 1 check p.yaml
    says 'each side chooses its own leader'

- name: dependency-that-is-back-in-time-is-no-cause
  why: db is back after 1890 s.
  shell: |
    for case in 1890s:lacks 1889s:says; do
      design 'db: {system: primary-standby, replicas: [a1, b1]}' \
        "s: {system: etcd, replicas: [a1, a2, b1], needs: [db], survive: [az], rto: ${case%:*}}" >p.yaml
      run 1 check p.yaml
      "${case#*:}" 'needs db'
    done

- name: summary-names-exempt-shards
  why: Otherwise, a check mark stands beside the very harm that the requirement forbids.
  shell: |
    summary() { design "s: {system: etcd, shards: {x: [a1], y: [a1, b1, c1]}, $1}" >p.yaml; run 0 check p.yaml; }
    for targets in 'writes: [az]' 'data: [az]' 'writes: [az], data: [az]'; do
      summary "survive: {$targets, min_replicas: 2}"
      says_once 'exempt shards: down'
    done
    summary 'survive: {data: [az], min_replicas: 1}, may_lose: all'
    lacks 'exempt shards'
    design 's: {system: etcd, shards: {x: [a1, b1], y: [a1, b1]}, survive: {data: [az], min_replicas: 2}}' >p.yaml
    run 0 check p.yaml
    lacks 'exempt shards'

- name: guessed-levels-only-doubt-what-they-decide
  why: fra may be one datacenter. In every reading, db1 is in its own, and db3 in another.
  shell: |
    apart() { # STATUS PLACE
      printf '%s\n' 'faultline: 1' 'topology: {fra: {r1: [db1, db2]}, ams: {r2: [db3]}}' services: \
        '  s: {system: single, replicas: [db1]}' "  t: {system: single, replicas: [$2], apart_from: {s: dc}}" >p.yaml
      run "$1" check --fail-on error p.yaml
    }
    apart 1 db1
    lacks FL430
    apart 0 db2
    says FL430
    apart 0 db3
    lacks FL430

- name: limit-holds-for-a-dependent-to-the-second
  shell: |
    for case in 1890s:0 1889s:1; do
      design "db: {system: primary-standby, replicas: [a1, b1], rto: ${case%:*}}" \
        'web: {system: stateless, replicas: [a1, b1], needs: [db], survive: [az], rto: 2h}' >p.yaml
      run "${case#*:}" check p.yaml --fail-on warning
    done
    says "web must survive 'az', which can exceed"
