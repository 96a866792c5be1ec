# Requirements that would pass only because nothing checks them. See also tests/properties/passes/passed.py.

- name: rto-in-doubt-through-a-dependency
  why: Aurora's instances fail over in a minute, and what needs them waits.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: aurora, replicas: [a, b, c]}
      web: {system: stateless, replicas: [a1, b1, c1], needs: [db], survive: [zone], rto: 10s}
  steps:
    - run: check FILE
      exit: 1
      text: ['FL430.*''web'' meets its ''rto''', '1 of 2 requirements is in doubt']
    - run: render FILE
      exit: 0
      text: [Can't tell whether all requirements]

- name: requirement-that-holds-either-way
  why: A pause doesn't decide 'survive', so the unknown is only named.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: aurora, replicas: [a, b, c], survive: [zone], rto: 2m}
      other: {system: aurora, replicas: [a, b, c], survive: [zone]}
  steps:
    - run: check FILE --fail-on warning
      exit: 0
      text: ['unknown: +the replicas of other', '3 of 3 requirements are met']

- name: gap-of-the-model-in-a-required-failure
  why: whatif can't tell what any failure does to writes with ANY.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: cassandra, replicas: [a1, b1, c1], write_consistency: ANY, survive: [zone], may_lose: 1m}
  steps:
    - run: check FILE
      exit: 1
      text: ['FL430', '1 requirement is in doubt']

- name: doubts-apply-after-steps
  why: Starting from another state settles nothing.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      mq: {system: rabbitmq, replicas: [a1, b1, c1], survive: [zone]}
  steps:
    - run: check FILE --after 'kill a2'
      exit: 1
      text: ['FL430', '1 requirement is in doubt']

- name: dependency-of-unknown-location
  why: x1 may be in zone a, with a1.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2], unknown: [x1]}
    services:
      db: {system: etcd, replicas: [a1, b1, x1]}
      web: {system: stateless, replicas: [a1, b1, c1], needs: [db], survive: [zone]}
      free: {system: stateless, replicas: [a1, b1, c1], survive: [zone]}
  steps:
    - run: check FILE
      exit: 1
      text: ['FL430.*''web''', '1 of 2 requirements is in doubt']

- name: doubt-about-data-outlives-its-step
  why: If the queues are mirrored, autoheal discards the messages of one side.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      mq: {system: rabbitmq, replicas: [a1, b1, c1], cluster_partition_handling: autoheal}
  steps:
    - run: whatif FILE isolate c1 then join c1
      exit: 0
      text: ['^unknown: can''t tell']
    - run: whatif FILE isolate c1 then join c1 then kill a2
      exit: 0
      text: ['^unknown: can''t tell']
    - run: whatif FILE drain c1 then heal c1
      exit: 0
      text: ['safe']
      not_text: ['can''t tell']

- name: may-lose-without-a-failure-for-data
  why: Surviving for writes says nothing about the data.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: patroni, replicas: [a1, b1, c1], survive: {writes: [zone]}, may_lose: 1s}
      checked: {system: patroni, replicas: [a1, b1, c1], survive: [zone], may_lose: 1m}
      spare: {system: single, replicas: [a1], survive: none, may_lose: 1m}
  steps:
    - run: check FILE
      exit: 1
      text: ['FL410. ''db''', 'add ''data: \[zone\]''', '1 of 3 requirements is in doubt']

- name: rpo-of-an-app-whose-database-loses-more
  why: The app has no data, so its limit can only be meant for the database.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: patroni, replicas: [a1, b1, c1]}
      pool: {system: pgbouncer, replicas: [a1, b1, c1], needs: [db]}
      strict: {system: stateless, replicas: [a1, b1, c1], needs: [pool], survive: [zone], rpo: 1s}
      loose: {system: stateless, replicas: [a1, b1, c1], needs: [db], survive: [zone], rpo: 1h}
  steps:
    - run: check FILE
      exit: 1
      text: ['FL430.*''strict''', '1 of 4 requirements is in doubt']

- name: rpo-of-an-app-with-its-data-in-a-database
  why: The fix turns the doubt into an answer.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: patroni, replicas: [a1, b1, c1]}
      strict: {system: stateless, replicas: [a1, b1, c1], needs: [db], data_in: needs, survive: {writes: [zone]}, rpo: 1s}
  steps:
    - run: check FILE
      exit: 1
      text: ['FL301']
      not_text: ['FL430']

- name: every-shard-is-exempt
  why: A service that has lost a replica must not pass for that reason.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: etcd, replicas: [a1], survive: {writes: [zone], min_replicas: 2}}
  steps:
    - run: check FILE
      exit: 1
      text: ['FL410', '1 requirement is in doubt']

- name: replica-above-the-level-of-its-rule
  why: A replica somewhere in zone a may be on a1, but not on b1.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      close: {system: etcd, replicas: [a, a1, b1], anti_affinity: node}
      apart: {system: etcd, replicas: [a, b1, c1], anti_affinity: node}
  steps:
    - run: check FILE
      exit: 1
      text: ['warning\[FL409.*close', 'note\[FL409.*apart', '1 of 2 requirements is in doubt']

- name: usual-copies-are-too-few-for-the-rule
  why: Two copies can't be in three zones.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      index: {system: elasticsearch, replicas: [a1, b1, c1, a2, b2, c2], anti_affinity: {zone: at least 3}}
  steps:
    - run: check FILE
      exit: 1
      text: ['FL430', 'the usual 2']

- name: setting-that-confirms-a-rule
  why: Awareness of zones is no objection, and neither is an attribute with another name.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      one: {system: elasticsearch, replicas: [a1, b1, c1, a2, b2, c2], number_of_replicas: 1, cluster.routing.allocation.awareness.attributes: [node, zone], anti_affinity: zone, survive: [zone]}
      two: {system: elasticsearch, replicas: [a1, b1, c1, a2, b2, c2], number_of_replicas: 1, cluster.routing.allocation.awareness.attributes: site_name, anti_affinity: zone, survive: [zone]}
  steps:
    - run: check FILE --fail-on warning
      exit: 0
      text: ['2 of 4 requirements are met \(.*2 taken on trust']
    - run: check FILE --format junit
      exit: 0
      text: ['skipped.*taken on trust']
    - run: render FILE
      exit: 0
      text: [2 requirements are taken on trust]

- name: guessed-pairs-are-taken-on-trust
  why: Redis Cluster doesn't know its zones, and the file doesn't say who replicates whom.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      cache: {system: redis-cluster, replicas: [a1, b1, c1, a2, b2, c2], anti_affinity: zone}
  steps:
    - run: check FILE
      exit: 0
      text: ['FL106', '1 requirement is taken on trust']

- name: seaweedfs-rule-against-its-digits
  why: The second digit asks for copies in the same datacenter.
  yaml: |
    faultline: 1
    levels: [dc, rack]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      v010: {system: seaweedfs, replicas: [a1, b1, c1, a2, b2, c2], replication: "010", anti_affinity: dc}
      v110: {system: seaweedfs, replicas: [a1, b1, c1, a2, b2, c2], replication: "110", anti_affinity: dc}
      v200: {system: seaweedfs, replicas: [a1, b1, c1, a2, b2, c2], replication: "200", anti_affinity: dc}
  steps:
    - run: check FILE
      exit: 1
      text: ['FL430. ''v010''', 'FL430. ''v110''', 'FL106.*''v200''']

- name: rto-includes-the-detector-of-a-dependency
  why: The index pauses until a new master has noticed the failure, and so does what needs it.
  yaml: |
    faultline: 1
    topology: [n1, n2, n3]
    services:
      index: {system: elasticsearch, replicas: [n1, n2, n3]}
      web: {system: stateless, replicas: [n1, n2, n3], needs: [index], survive: [node], rto: 45s}
  run: check FILE --format json
  exit: 1
  codes: [FL302]

- name: stopped-service-does-not-catch-up
  why: Without its store, Patroni chooses no new synchronous standby before the second failure.
  yaml: |
    faultline: 1
    topology: [n1, n2, n3]
    services:
      store: {system: etcd, replicas: [n1]}
      db: {system: postgres-patroni-sync, replicas: [n1, n2, n3], needs: [store], survive: {data: [node then node]}}
  run: check FILE --format json
  exit: 1
  codes: [FL202]

- name: keys-that-do-not-replace-a-system
  why: Each of these still commits by a majority, unlike its product. A single server promises nothing.
  yaml: |
    faultline: 1
    topology: [n1, n2, n3]
    services:
      postgres: {replicas: [n1, n2, n3], quorum: 2}
      mysql: {replicas: [n1, n2, n3], failover: manual}
      mongodb: {replicas: [n1, n2, {at: n3, role: arbiter}]}
      redis: {replicas: [n1]}
      oracle: {replicas: [n1, {at: n2, role: standby}], failover: manual}
  run: check FILE --select FL439 --format gcc
  exit: 1
  text: [postgres, mysql, mongodb]
  not_text: [redis, oracle]

- name: unchecked-other-voters
  why: The number of voters is right, but two of them are in one zone.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      s: {system: kraft, replicas: [a1, b1, c1], survive: [zone], controller.quorum.voters: '1@a1:9093,2@a2:9093,3@b1:9093'}
  run: check FILE --format json
  exit: 1
  codes: [FL430]

- name: unchecked-some-controllers
  why: One unknown host must not hide that the other two share a zone.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      s: {system: kafka, replicas: [a1, b1, c1], survive: [zone], controller.quorum.voters: '1@a1:9093,2@a2:9093,3@x9:9093'}
  run: check FILE --format json
  exit: 1
  codes: [FL430]

- name: unchecked-looser-limit-of-a-dependency
  why: The database meets its own limit, but not the app's.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      app: {system: stateless, replicas: [a1, b1, c1], needs: [db], survive: [zone], rpo: 0s}
      db: {system: patroni, replicas: [a1, b1, c1], may_lose: 1h, survive: [zone]}
  run: check FILE --format json
  exit: 1
  codes: [FL430]

- name: unchecked-search-that-gives-up
  why: Only the last shard has a machine of unknown location, and the search ends before it gets there.
  shell: |
    {
      printf 'faultline: 1\nlevels: [rack, node]\ntopology:\n  unknown: [u]\n'
      for i in {0..125}; do echo "  r$i: [n$i]"; done
      printf 'services:\n  app: {system: stateless, replicas: [n(0..3)], needs: [s], survive: [3 rack]}\n'
      printf '  s:\n    shards:\n'
      for i in {0..113}; do echo "      p$i: [n($i..$((i + 6)))]"; done
      echo '      last: [n(120..125), u]'
    } >f.yaml
    run 1 check f.yaml
    says "^failed: 1 requirement is in doubt"

- name: rpo-of-a-service-whose-storage-isnt-listed
  why: Pacemaker's resources keep their data in storage, although the system has neither a lag nor a time to recreate it.
  yaml: |
    faultline: 1
    topology: [n1, n2, n3]
    services: {db: {system: pacemaker, rpo: 1s, survive: [node], replicas: [n1, n2, n3]}}
  run: check FILE
  exit: 1
  text: ["FL430. can't tell whether 'db' meets its 'rpo'", "(?m)^failed:"]

- name: rpo-depends-on-an-unknown-location
  why: The writes survive wherever x is, but if it shares the primary's zone, only the asynchronous standby is left.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1], b: [b1], unknown: [x]}
    services:
      db: {write: 1, read: 1, ack: insync, lag: 5s, replicas: [a1, x, {at: b1, role: standby}], survive: {writes: [zone]}, rpo: 0s}
  run: check FILE
  exit: 1
  text: ["FL430. can't tell whether 'db' meets its 'rpo'", "lose 5 s of writes", "(?m)^failed:"]

- name: doubt-breaks-a-simulated-service-from-the-start
  why: The first broker has no disk in its zone, so with acks=0, writes are unsafe before anything fails.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1]}
    services:
      disks: {system: stateless, replicas: [a1, a2]}
      log: {system: kafka, replicas: [b1, a1, a2], needs: {disks: {mode: down, in: zone}}, survive: {data: [node]}}
    doubts: {acks: {text: nobody knows the producers' acks, reading: value, services: [log], else: {acks: 0}}}
  run: check FILE
  exit: 1
  text: ["FL430. can't tell whether 'log' survives 'node'", "(?m)^failed:"]
