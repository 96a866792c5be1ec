# A site with only a vote of a coordinator gets no data, if more copies elsewhere do as well.

- name: more-copies-instead-of-data-at-the-tiebreaker
  why: Two copies in each of two sites is the usual stretched design, and needs no new machine.
  shell: |
    fixes() { # COORDINATOR SERVICE EXPECTED
      cat >f.yaml <<END
    faultline: 1
    levels: [site, host]
    topology: {north: [b1, b2, c1], south: [b3, b4, c2], office: [c3, c4]}
    services:
      ctl: {system: $1, replicas: [c1, c2, c3]}
      log: {$2, needs: [ctl], survive: [site]}
    END
      run 1 check f.yaml
      says "fix: .*$3"
      run 0 suggest f.yaml --write
      says "$3"
      run 0 check f.yaml
      not grep -E 'log: .*c[34]' f.yaml
    }
    all='replicas: [b1, b2, b3, b4]'
    for coordinator in kraft zookeeper; do
      fixes $coordinator "system: kafka, $all, replication_factor: 3, min.insync.replicas: 2, anti_affinity: {site: 2}" 'replication_factor: 4'
    done
    fixes kraft "system: kafka, $all, replication.factor: 3, min.insync.replicas: 2, anti_affinity: {site: 2}" 'replication.factor: 4'
    fixes kraft 'system: kafka, shards: {p0: [b1, b2, b3]}, min.insync.replicas: 2' 'add a replica .* on b4'
    fixes ceph-mon "system: ceph, $all, size: 3, min_size: 2" 'size: 4'

- name: data-goes-to-the-third-site-if-nothing-else-helps
  why: No number of copies in two sites keeps a majority, and a host that is named like the brokers is meant for one.
  files:
    majority.yaml: |
      faultline: 1
      levels: [site, host]
      topology: {north: [b1, b2, c1], south: [b3, b4, c2], office: [c3, c4]}
      services:
        ctl: {system: kraft, replicas: [c1, c2, c3]}
        kv: {system: etcd, replicas: [b1, b2, b3], survive: [site]}
    named.yaml: |
      faultline: 1
      levels: [site, host]
      topology: {north: [kafka1, kafka2, ctl1], south: [kafka3, kafka4, ctl2], west: [kafka5, ctl3]}
      services:
        ctl: {system: kraft, replicas: [ctl1, ctl2, ctl3]}
        log: {system: kafka, shards: {p0: [kafka1, kafka2, kafka3]}, min.insync.replicas: 2, needs: [ctl], survive: [site]}
  steps:
    - {run: suggest majority.yaml, text: [move kv from b. to c4]}
    - {run: suggest named.yaml, text: [from kafka. to kafka5]}

- name: a-planned-arbiter-reserves-no-zone
  why: The zone is empty in the file, so an arbiter for one service doesn't keep the data of the next out of it.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a(1..6)], b: [b(1..6)], c: [c(1..6)]}
    services:
      pair: {system: galera, replicas: [a1, b1], survive: [zone]}
      zk: {system: zookeeper, replicas: [a2, a3], survive: [zone]}
  steps:
    - {run: suggest FILE, exit: 0, text: [add an arbiter of pair on c, meet all requirements]}
