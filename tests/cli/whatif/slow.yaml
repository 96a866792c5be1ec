- name: slow-bad
  steps:
    - run: whatif ../slow-text/input.yaml slow n1
      exit: 2
      stderr: |
        faultline whatif: slow needs a time: slow n1 200ms
    - run: whatif ../slow-text/input.yaml slow n1 disk
      exit: 2
      stderr: |
        faultline whatif: slow needs a time: slow n1 200ms
    - run: whatif ../slow-text/input.yaml slow 200ms
      exit: 2
      stderr: |
        faultline whatif: slow needs a domain: slow n1 200ms
    - run: whatif ../slow-text/input.yaml slow n1 200
      exit: 2
      stderr: |
        faultline whatif: '200' is not a time such as 200ms: a unit is missing: us, ms, s, m, h, d, w, mo or y
    - run: whatif ../slow-text/input.yaml slow n1 2h
      exit: 2
      stderr: |
        faultline whatif: '2h' is not a time of whole milliseconds, up to 1h
    - run: whatif ../slow-text/input.yaml slow n1 1500us
      exit: 2
      stderr: |
        faultline whatif: '1500us' is not a time of whole milliseconds, up to 1h
    - run: whatif ../slow-text/input.yaml slow n9 200ms
      exit: 2
      stderr: |
        faultline whatif: no domain is named 'n9'; the topology has 'a', 'b', 'c', 'n1', 'n2', 'n3' and 3 more
    - run: whatif ../slow-text/input.yaml slow n1 200ms kill n2
      exit: 2
      stderr: |
        faultline whatif: 'kill' is an extra argument to 'slow'; did you forget 'and' before it?
    - run: whatif ../slow-text/input.yaml slow n1 kill n2
      exit: 2
      stderr: |
        faultline whatif: 'kill' is an extra argument to 'slow'; did you forget 'and' before it?
    - run: worst ../slow-text/input.yaml --slow fast
      exit: 2
      stderr: |
        faultline: ../slow-text/input.yaml: this ignores the scenario 'as-found'; to start from there, add --after as-found
        faultline worst: --slow: 'fast' is not a time such as 200ms
    - run: worst ../slow-text/input.yaml --slow 0
      exit: 2
      stderr: |
        faultline: ../slow-text/input.yaml: this ignores the scenario 'as-found'; to start from there, add --after as-found
        faultline worst: --slow needs a time above 0, such as 200ms
    - run: worst ../slow-text/input.yaml --slow 2h
      exit: 2
      stderr: |
        faultline: ../slow-text/input.yaml: this ignores the scenario 'as-found'; to start from there, add --after as-found
        faultline worst: --slow: '2h' is not a time of whole milliseconds, up to 1h
    - run: worst ../slow-text/input.yaml --slow 200ms --size 2
      exit: 2
      stderr: |
        faultline worst: --slow tries one domain after the other; leave --failures out
        try 'faultline worst --help'

- name: slow-needs
  files:
    input.yaml: |
      faultline: 1
      title: A shard that is only delayed by a dependency
      levels: [node]
      topology: [a, b, c, d, e, f]
      services:
        base: {system: raft, replicas: [a, b, c]}
        app: {system: raft, needs: {base: pass}, shards: {one: [a, e, f], two: [d, e, f]}}
  run: whatif --verbose input.yaml slow a 50ms
  exit: 0
  stdout: |
    slow: if a is slow, both services are slower.

      Service        Quorum         Now            Data  RPO  RTO
      base           3 up, needs 2  100 ms slower  safe  0    0
      app, 2 shards  3 up, needs 2  200 ms slower  safe  0    0

      why:      base  a is slow, and leads
                      no failover starts while a answers within 1 s
                app   a is slow, and leads
                      no failover starts while a answers within 1 s
      way out:  base  move the leadership away
                app   move the leadership away
      assumes:  the whole machine is slow: for a slow disk, write 'disk' after the time

- name: slow-text
  fixture: slow-text
  steps:
    - run: whatif --verbose input.yaml heal then slow n1 200ms then kill n1 then heal
      exit: 0
      stdout: |
        slow: if n1 is slow, all 4 services are slower.

          Service            Quorum              Now            Data  RPO  RTO
          db                 3 up, needs 2       400 ms slower  safe  0    0
          app                2 of 2 up           400 ms slower  -     0    0
          log, 3 partitions  3 in sync, needs 2  400 ms slower  safe  0    0
          pg                 2 in sync, needs 1  200 ms slower  safe  0    0

          why:      db   n1 is slow, and leads
                         no failover starts while n1 answers within 1 s
                    app  db is slower
                    log  n1 is slow, and leads
                         no failover starts while n1 answers within 9 s
                    pg   writes wait for n1
                         no failover starts while n1 answers within 30 s
          way out:  db   move the leadership away: etcdctl move-leader MEMBER-ID
                    log  shut down n1, if 'can' says yes
                    pg   shut down n1, if 'can' says yes
          assumes:  the whole machine is slow: for a slow disk, write 'disk' after the time

        pause: if n1 fails, pg pauses.

          Service                 Quorum              Now       Data  RPO  RTO
          db                      2 up, needs 2       no spare  safe  0    2 s
          log, partition p0       2 in sync, needs 2  no spare  safe  0    9 s
          log, 2 of 3 partitions  3 in sync, needs 2  running   safe  0    0
          pg                      2 in sync, needs 1  degraded  safe  0    40 s
          app                     2 of 2 up           running   -     0    2 s

          why:      pg          2 of 3 replicas are up
                                a standby replaced a voter
                    db and log  2 of 3 replicas are up
                                losing one more can cause an outage
          pauses:   pg                 40 s
                                       detect 30 s + elect 10 s
                    db                 2 s
                                       detect 1 s + elect 1 s
                    log, partition p0  9 s
                                       detect 9 s
                    app                2 s, because of db
                                       wait for db 2 s
          leaders:  1 moves to n3
                    1 is re-elected
                    n3 leads about 4 shards instead of 2

        recovered: after 'heal', all 4 services keep running.

          Service            Quorum              Now      Data  RPO  RTO
          db                 3 up, needs 2       running  safe  0    0
          app                2 of 2 up           running  -     0    0
          log, 3 partitions  3 in sync, needs 2  running  safe  0    0
          pg                 2 in sync, needs 1  running  safe  0    0

          assumes:  log keeps a majority of controllers
                    add them with the system kraft, and needs: {controllers: freeze}
    - run: whatif --verbose input.yaml heal then slow n1 200ms disk and slow n3 1s then slow n1 0 then slow switch 2s
      exit: 0
      stdout: |
        slow: if n1 and n3 are slow, all 4 services are slower.

          Service            Quorum              Now            Data  RPO  RTO
          db                 3 up, needs 2       200 ms slower  safe  0    0
          app                2 of 2 up           200 ms slower  -     0    0
          log, 3 partitions  3 in sync, needs 2  2 s slower     safe  0    0
          pg                 2 in sync, needs 1  2.2 s slower   safe  0    0

          why:      db   n1 is slow, and leads
                         no failover starts while n1 answers within 1 s
                    app  db is slower
                    log  writes wait for n3
                         no failover starts while n3 answers within 9 s
                    pg   n3 is slow, and leads
                         no failover starts while n3 answers within 30 s
          way out:  log  shut down n1 and n3, if 'can' says yes
                    pg   move the leadership away: patronictl switchover
          assumes:  the whole machine is slow: for a slow disk, write 'disk' after the time

        slow: after 'slow n1 0', 2 of 4 services are slower.

          Service            Quorum              Now         Data  RPO  RTO
          log, 3 partitions  3 in sync, needs 2  2 s slower  safe  0    0
          pg                 2 in sync, needs 1  2 s slower  safe  0    0
          db                 3 up, needs 2       running     safe  0    0
          app                2 of 2 up           running     -     0    0

          why:      log  writes wait for n3
                         no failover starts while n3 answers within 9 s
                    pg   n3 is slow, and leads
                         no failover starts while n3 answers within 30 s
          way out:  log  shut down n3, if 'can' says yes
                    pg   shut down n3, if 'can' says yes
          slower:   only clients of the slow replicas of db may notice

        slow: if switch is slow, 3 of 4 services are slower.

          Service            Quorum              Now         Data  RPO  RTO
          app                2 of 2 up           2 s slower  -     0    0
          log, 3 partitions  3 in sync, needs 2  4 s slower  safe  0    0
          pg                 2 in sync, needs 1  2 s slower  safe  0    0
          db                 3 up, needs 2       running     safe  0    0

          why:      app  writes wait for n2
                         no failover replaces n2
                    log  writes wait for n3
                         no failover starts while n3 answers within 9 s
                    pg   n3 is slow, and leads
                         no failover starts while n3 answers within 30 s
          way out:  pg  shut down n3, if 'can' says yes
          slower:   only clients of the slow replicas of db may notice
    - run: whatif --verbose input.yaml heal then slow net a 100ms
      exit: 0
      stdout: |
        slow: if net and a are slow, all 4 services are slower.

          Service            Quorum              Now            Data  RPO  RTO
          db                 3 up, needs 2       200 ms slower  safe  0    0
          app                2 of 2 up           200 ms slower  -     0    0
          log, 3 partitions  3 in sync, needs 2  200 ms slower  safe  0    0
          pg                 2 in sync, needs 1  100 ms slower  safe  0    0

          why:      db   n1 is slow, and leads
                         no failover starts while n1 answers within 1 s
                    app  db is slower
                    log  writes wait for n1
                         no failover starts while n1 answers within 9 s
                    pg   writes wait for n1
                         no failover starts while n1 answers within 30 s
          way out:  db  move the leadership away: etcdctl move-leader MEMBER-ID
          assumes:  the whole machine is slow: for a slow disk, write 'disk' after the time
    - run: whatif --verbose input.yaml heal then kill n1 then slow n1 200ms then slow n2 0 then replace n2
      exit: 0
      stdout: |
        pause: if n1 fails, pg pauses.

          Service                 Quorum              Now       Data  RPO  RTO
          db                      2 up, needs 2       no spare  safe  0    2 s
          log, partition p0       2 in sync, needs 2  no spare  safe  0    9 s
          log, 2 of 3 partitions  3 in sync, needs 2  running   safe  0    0
          pg                      2 in sync, needs 1  degraded  safe  0    40 s
          app                     2 of 2 up           running   -     0    2 s

          why:      pg          2 of 3 replicas are up
                                a standby replaced a voter
                    db and log  2 of 3 replicas are up
                                losing one more can cause an outage
          pauses:   pg                 40 s
                                       detect 30 s + elect 10 s
                    db                 2 s
                                       detect 1 s + elect 1 s
                    log, partition p0  9 s
                                       detect 9 s
                    app                2 s, because of db
                                       wait for db 2 s
          leaders:  1 moves to n3
                    1 is re-elected
                    n3 leads about 4 shards instead of 2

        recovered: if n1 is slow, 2 of 4 services have no spare.

          Service                 Quorum              Now       Data  RPO  RTO
          db                      2 up, needs 2       no spare  safe  0    0
          log, partition p0       2 in sync, needs 2  no spare  safe  0    0
          log, 2 of 3 partitions  3 in sync, needs 2  running   safe  0    0
          pg                      2 in sync, needs 1  degraded  safe  0    0
          app                     2 of 2 up           running   -     0    0

          no effect:  'slow n1 200ms': it is down
          why:        db and log  2 of 3 replicas are up
                                  losing one more can cause an outage
                      pg          2 of 3 replicas are up

        recovered: after 'slow n2 0', 2 of 4 services have no spare.

          Service                 Quorum              Now       Data  RPO  RTO
          db                      2 up, needs 2       no spare  safe  0    0
          log, partition p0       2 in sync, needs 2  no spare  safe  0    0
          log, 2 of 3 partitions  3 in sync, needs 2  running   safe  0    0
          pg                      2 in sync, needs 1  degraded  safe  0    0
          app                     2 of 2 up           running   -     0    0

          no effect:  'slow n2 0': it is not slow itself
          why:        db and log  2 of 3 replicas are up
                                  losing one more can cause an outage
                      pg          2 of 3 replicas are up

        recovered: after 'replace n2', 2 of 4 services have no spare.

          Service                 Quorum              Now       Data  RPO  RTO
          db                      2 up, needs 2       no spare  safe  0    0
          log, partition p0       2 in sync, needs 2  no spare  safe  0    0
          log, 2 of 3 partitions  3 in sync, needs 2  running   safe  0    0
          pg                      2 in sync, needs 1  degraded  safe  0    0
          app                     2 of 2 up           running   -     0    0

          no effect:  'replace n2': it was not killed or drained itself
          why:        db and log  2 of 3 replicas are up
                                  losing one more can cause an outage
                      pg          2 of 3 replicas are up
          assumes:    log keeps a majority of controllers
                      add them with the system kraft, and needs: {controllers: freeze}
    - run: whatif --verbose input.yaml --scenario slow
      exit: 0
      stdout: |
        slow: if n1 is slow, 3 of 4 services are slower.

          Service            Quorum              Now         Data  RPO  RTO
          db                 3 up, needs 2       1 s slower  safe  0    0
          app                2 of 2 up           1 s slower  -     0    0
          pg                 2 in sync, needs 1  1 s slower  safe  0    0
          log, 3 partitions  3 in sync, needs 2  running     safe  0    0

          why:      db   n1 is slow, and leads
                    app  db is slower
                    pg   writes wait for n1
                         no failover starts while n1 answers within 30 s
          way out:  db  move the leadership away: etcdctl move-leader MEMBER-ID
                    pg  shut down n1, if 'can' says yes
          then:     db  the others may replace n1 after 1 s

        ok: after 'slow n1 0', all 4 services keep running.

          Service            Quorum              Now      Data  RPO  RTO
          db                 3 up, needs 2       running  safe  0    0
          app                2 of 2 up           running  -     0    0
          log, 3 partitions  3 in sync, needs 2  running  safe  0    0
          pg                 2 in sync, needs 1  running  safe  0    0
      stderr: |
        faultline: input.yaml: this ignores the scenario 'as-found'; to start from there, name your scenario as an action, without --scenario
    - run: worst input.yaml --level az --top 1
      exit: 0
      stdout: |
        pause: if b fails, pg pauses 40 s. Nothing worse happens.

          pauses:  pg  40 s if b fails
          more:    a larger --top names more services that pause
      stderr: |
        faultline: input.yaml: this ignores the scenario 'as-found'; to start from there, add --after as-found
    - run: latency input.yaml --after 'slow n1 200ms'
      exit: 0
      stdout: |
        slower: writes of db take up to 402 ms instead of 2 ms.

          Service             Write              Read  A write waits for
          db       402 ms, was 2 ms  402 ms, was 2 ms  a quorum
          log                  2 ms                 0  all in-sync replicas
          pg       202 ms, was 2 ms                 0  all in-sync replicas

          no effect:    nothing is replicated in app
          why:          db: node n1 is slow, which adds 400 ms
                        p0 of log: node n1 is slow, which adds 400 ms
                        pg: node n1 is slow, which adds 200 ms
          slower:       writes of p0 of log take 402 ms
                        reads of p0 of log take 200 ms
          not checked:  the time for clients, processing and dependencies
          terms:        a service's row is about its median shard
          source:       round trips: 'rtt' in the file
      stderr: |
        faultline: input.yaml: this ignores the scenario 'as-found'; to start from there, begin --after with 'as-found then'
    - run: worst input.yaml --slow 200ms
      exit: 0
      stdout: |
        worst: if n1 is 200 ms late, 4 shards slow down.

          If slow  Slower shards  By up to
          n1                   4    400 ms
          n3                   3    400 ms
          n2                   2    200 ms
          n5                   2    200 ms
          n6                   1    400 ms
          n4                   1    200 ms
      stderr: |
        faultline: input.yaml: this ignores the scenario 'as-found'; to start from there, add --after as-found
    - run: worst input.yaml --slow '1s disk' --level az --top 1
      exit: 0
      stdout: |
        worst: if the disks of a are 1 s late, 3 shards slow down.

          If slow  Slower shards  By up to
          a                    3       1 s
      stderr: |
        faultline: input.yaml: this ignores the scenario 'as-found'; to start from there, add --after as-found
    - run: worst input.yaml --slow 1s --level shared --format csv
      exit: 0
      stdout: |
        level,domain,slower,longer_ms
        shared,net,6,2000
        shared,switch,3,1000
      stderr: |
        faultline: input.yaml: this ignores the scenario 'as-found'; to start from there, add --after as-found
    - run: can input.yaml --after 'slow n1 200ms' drain n1
      exit: 0
      stdout: |
        yes: n1 can be drained. 2 services would have no spare.

          Service            Quorum              Then
          db                 2 up, needs 2       no spare
          log, partition p0  2 in sync, needs 2  no spare
          pg                 2 in sync, needs 1  degraded

          already down:  nothing, but n6 is slow
          keep up:       n3 and n5
          assumes:       log keeps a majority of controllers
    - run: whatif --verbose chosen-machines.yaml slow n1 200ms then slow n1 0
      exit: 0
      stdout: |
        ok: if n1 is slow, db keeps running.

          Service  Quorum         Now      Data  RPO  RTO
          db       3 up, needs 2  running  safe  0    0

          slower:   writes to db can take longer if their data is on a slow machine
          assumes:  the whole machine is slow: for a slow disk, write 'disk' after the time

        ok: after 'slow n1 0', db keeps running.

          Service  Quorum         Now      Data  RPO  RTO
          db       3 up, needs 2  running  safe  0    0
    - run: worst chosen-machines.yaml --slow 200ms
      exit: 0
      stdout: |
        can't tell: a slow node may slow down 1 service.

          not checked:  db: with 'replication_factor', any machine may have a shard
    - run: batches input.yaml --after 'kill n6'
      exit: 0
      stdout: |
        1 of 5 nodes can be drained, in 1 batch.

          Batch  Nodes  Without a spare
          1      n5     db and log

          why:       the plan is cautious, because something is unknown
          unknown:   log needs a majority of controllers, which the file lacks
          find out:  run:
                       kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication
                     or add them with the system kraft, and needs: {controllers: freeze}
                     or, if you know better, add: --assume kafka-controllers
          never:     n1 and n3  for any one of them, can't tell whether it is safe
                     n2 and n4  for any one of them, log would stop
