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
    - run: worst ../slow-text/input.yaml --slow 200ms --failures 2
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
  facts: |
    leaders={votes=0}
    slow: domain=/a ms=50
    services: name=base status=ok slower={longer_ms=100 groups=1 group=base of=/a replaced=no limit_s=1}
    services: name=app status=ok slower={longer_ms=200 groups=2 group=one of=/a replaced=no limit_s=1}
    groups: service=base name=base replicas=3 live=3 leader=/a status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
    groups: service=app name=one replicas=3 live=3 leader=/a status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
    groups: service=app name=two replicas=3 live=3 leader=/d status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
  mentions: |
    base 3 2 100ms 0 0 | app 2 3 2 200ms 0 0 | base | 1s | app | 1s | base | app
  says: |
    slow: if a is slow, both services are slower.

- name: slow-text
  fixture: slow-text
  steps:
    - run: whatif --verbose input.yaml heal then slow n1 200ms then kill n1 then heal
      exit: 0
      facts: |
        leaders={votes=0}
        services: name=db,app,log,pg status=ok
        groups: service=db name=db replicas=3 live=3 leader=/b/n3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=app name=app replicas=2 live=2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=log name=p0,p1 replicas=3 live=3 leader=/b/n3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=log name=p2 replicas=3 live=3 leader=/c/n6 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=pg name=pg replicas=3 live=3 leader=/b/n3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        assumes: service=log
        assumes: service=log run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        assumes: service=pg run="patronictl show-config" setting=synchronous_mode_strict allowed=false,absent
      mentions: |
        n1 4 | db 3 2 400ms 0 0 | app 2 2 400ms 0 0 | log 3 3 2 400ms 0 0 | pg 2 1 200ms 0 0 | db n1 | n1 1s | app db | log n1 | n1 9s
        pg n1 | n1 30s | db | log n1 can | pg n1 can | n1 4 | db 2 2 0 2s | log p0 2 2 0 9s | log 2 3 3 2 0 0 | pg 2 1 0 40s | app 2 2 0 2s
        pg 2 3 | db log 2 3 | can | pg 40s | 30s 10s | log p0 9s | 9s | db 2s | 1s 1s | app 2s db | db 2s | 1 n3 | 1 | n3 4 2 | heal 4
        db 3 2 0 0 | app 2 2 0 0 | log 3 3 2 0 0 | pg 2 1 0 0
      says: |
        slow: if n1 is slow, all 4 services are slower.
        1 is re-elected
    - run: whatif --verbose input.yaml heal then slow n1 200ms disk and slow n3 1s then slow n1 0 then slow switch 2s
      exit: 0
      facts: |
        leaders={votes=0}
        slow: domain=/b/n3 ms=1000
        slow: domain=switch ms=2000
        services: name=db status=ok
        services: name=app status=ok slower={longer_ms=2000 groups=1 group=app of=/a/n2 replaced=never limit_s=6}
        services: name=log status=ok slower={longer_ms=4000 groups=3 group=p1 of=/b/n3 replaced=no limit_s=9}
        services: name=pg status=ok slower={longer_ms=2000 groups=1 group=pg of=/b/n3 replaced=no limit_s=30}
        groups: service=db name=db replicas=3 live=3 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=app name=app replicas=2 live=2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=log name=p0 replicas=3 live=3 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=log name=p1 replicas=3 live=3 leader=/b/n3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=log name=p2 replicas=3 live=3 leader=/c/n6 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=pg name=pg replicas=3 live=3 leader=/b/n3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
      mentions: |
        n1 n3 4 | db 3 2 200ms 0 0 | app 2 2 200ms 0 0 | log 3 3 2 2s 0 0 | pg 2 1 2.2s 0 0 | db n1 | n1 1s | app db | log n3 | n3 9s
        pg n3 | n3 30s | log n1 n3 can | pg | n1 0 2 4 | log 3 3 2 2s 0 0 | pg 2 1 2s 0 0 | db 3 2 0 0 | app 2 2 0 0 | log n3 | n3 9s
        pg n3 | n3 30s | log n3 can | pg n3 can | db | 3 4 | app 2 2 2s 0 0 | log 3 3 2 4s 0 0 | pg 2 1 2s 0 0 | db 3 2 0 0 | app n2 | n2
        log n3 | n3 9s | pg n3 | n3 30s | pg n3 can | db
      says: |
        slow: if n1 and n3 are slow, all 4 services are slower.
        move the leadership away: patronictl switchover
        slow: after 'slow n1 0', 2 of 4 services are slower.
        slow: if switch is slow, 3 of 4 services are slower.
        no failover replaces n2
    - run: whatif --verbose input.yaml heal then slow net a 100ms
      exit: 0
      facts: |
        leaders={votes=0}
        slow: domain=net,/a ms=100
        services: name=db status=ok
            slower={longer_ms=200 groups=1 group=db of=/a/n1 replaced=no limit_s=1 command="etcdctl move-leader MEMBER-ID"}
        services: name=app status=ok slower={longer_ms=200 groups=1 group=app of=db}
        services: name=log status=ok slower={longer_ms=200 groups=3 group=p0 of=/a/n1 replaced=no limit_s=9}
        services: name=pg status=ok slower={longer_ms=100 groups=1 group=pg of=/a/n1 replaced=no limit_s=30}
        groups: service=db name=db replicas=3 live=3 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=app name=app replicas=2 live=2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=log name=p0 replicas=3 live=3 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=log name=p1 replicas=3 live=3 leader=/b/n3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=log name=p2 replicas=3 live=3 leader=/c/n6 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=pg name=pg replicas=3 live=3 leader=/b/n3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
      mentions: |
        4 | db 3 2 200ms 0 0 | app 2 2 200ms 0 0 | log 3 3 2 200ms 0 0 | pg 2 1 100ms 0 0 | db n1 | n1 1s | app db | log n1 | n1 9s | pg n1
        n1 30s | db
      says: |
        slow: if net and a are slow, all 4 services are slower.
    - run: whatif --verbose input.yaml heal then kill n1 then slow n1 200ms then slow n2 0 then replace n2
      exit: 0
      facts: |
        killed=/a/n1 leaders={votes=0}
        services: name=db,log status=at-risk
        services: name=app status=ok
        services: name=pg status=degraded
        groups: service=db name=db replicas=3 live=2 leader=/b/n3 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=app name=app replicas=2 live=2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=log name=p0 replicas=3 live=2 leader=/b/n3 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=log name=p1 replicas=3 live=2 empty=1 leader=/b/n3 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=log name=p2 replicas=3 live=2 empty=1 leader=/c/n6 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=pg name=pg replicas=3 live=2 leader=/b/n3 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        assumes: service=log
        assumes: service=pg
        assumes: service=log run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        assumes: service=log run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
        assumes: service=pg run="patronictl show-config" setting=synchronous_mode_strict allowed=false,absent
      mentions: |
        n1 4 | db 2 2 0 2s | log p0 2 2 0 9s | log 2 3 3 2 0 0 | pg 2 1 0 40s | app 2 2 0 2s | pg 2 3 | db log 2 3 | pg 40s | 30s 10s
        log p0 9s | 9s | db 2s | 1s 1s | app 2s db | db 2s | 1 n3 | 1 | n3 4 2 | n1 200ms 2 4 | db 2 2 0 0 | log p0 2 2 0 0
        log 2 3 3 2 0 0 | pg 2 1 0 0 | app 2 2 0 0 | n1 200ms | db log 2 3 | pg 2 3 | n2 0 2 4 | db 2 2 0 0 | log p0 2 2 0 0
        log 2 3 3 2 0 0 | pg 2 1 0 0 | app 2 2 0 0 | n2 0 | db log 2 3 | pg 2 3 | n2 2 4 | db 2 2 0 0 | log p0 2 2 0 0 | log 2 3 2 2 0 9s
        pg 2 1 0 0 | app 2 2 0 0 | db log 2 3 | log 2 3 p1 p2 | 2 3 | 1 | pg 2 3 | log 2 3 9s | 9s
      says: |
        recovered: if n2 is wiped, 2 of 4 services have no spare.
        'slow n2 0': it is not slow itself
    - run: whatif --verbose input.yaml --scenario slow
      exit: 0
      facts: |
        leaders={votes=0}
        services: name=db,app,log,pg status=ok
        groups: service=db name=db replicas=3 live=3 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=app name=app replicas=2 live=2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=log name=p0 replicas=3 live=3 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=log name=p1 replicas=3 live=3 leader=/b/n3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=log name=p2 replicas=3 live=3 leader=/c/n6 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=pg name=pg replicas=3 live=3 leader=/b/n3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
      mentions: |
        as-found | n1 3 4 | db 3 2 1s 0 0 | app 2 2 1s 0 0 | pg 2 1 1s 0 0 | log 3 3 2 0 0 | db n1 | app db | pg n1 | n1 30s | db
        pg n1 can | db n1 1s | n1 0 4 | db 3 2 0 0 | app 2 2 0 0 | log 3 3 2 0 0 | pg 2 1 0 0
      says: |
        the others may replace n1 after 1 s
    - run: worst input.yaml --level az --top 1
      exit: 0
      facts: |
        level=az size=1 proven=true
      mentions: |
        as-found as-found | 40s | 40s
      says: |
        pause: if b fails, pg pauses 40 s. Nothing worse happens.
    - run: latency input.yaml --after 'slow n1 200ms'
      exit: 0
      facts: |
        after="slow n1 200ms"
        services: name=db groups=1 write={median_ms=402 worst_ms=402 worst_group=db timed=1}
            write_before={median_ms=2 worst_ms=2 worst_group=db timed=1} read={median_ms=402 worst_ms=402 worst_group=db timed=1}
            read_before={median_ms=2 worst_ms=2 worst_group=db timed=1}
        services: name=app groups=1 write={median_ms=0 worst_ms=0 worst_group=app timed=1}
            write_before={median_ms=0 worst_ms=0 worst_group=app timed=1} read={median_ms=0 worst_ms=0 worst_group=app timed=1}
            read_before={median_ms=0 worst_ms=0 worst_group=app timed=1}
        services: name=log groups=3 write={median_ms=2 worst_ms=402 worst_group=p0 timed=3}
            write_before={median_ms=2 worst_ms=2 worst_group=p0 timed=3} read={median_ms=0 worst_ms=200 worst_group=p0 timed=3}
            read_before={median_ms=0 worst_ms=0 worst_group=p0 timed=3}
        services: name=pg groups=1 write={median_ms=202 worst_ms=202 worst_group=pg timed=1}
            write_before={median_ms=2 worst_ms=2 worst_group=pg timed=1} read={median_ms=0 worst_ms=0 worst_group=pg timed=1}
            read_before={median_ms=0 worst_ms=0 worst_group=pg timed=1}
        groups: service=db name=db leader=/a/n1 write_ms=402 write_ms_before=2 write_by=/b/n3 read_ms=402 read_ms_before=2 read_by=/b/n3
        groups: service=app name=app write_ms=0 write_ms_before=0 write_by=/a/n2 write_from=/a/n2 write_ms_farthest=0 read_ms=0
            read_ms_before=0 read_by=/a/n2 read_from=/a/n2 read_ms_farthest=0
        groups: service=log name=p0 leader=/a/n1 write_ms=402 write_ms_before=2 write_by=/c/n5 read_ms=200 read_ms_before=0 read_by=/a/n1
        groups: service=log name=p1 leader=/b/n3 write_ms=2 write_ms_before=2 write_by=/a/n2 read_ms=0 read_ms_before=0 read_by=/b/n3
        groups: service=log name=p2 leader=/c/n6 write_ms=2 write_ms_before=2 write_by=/a/n2 read_ms=0 read_ms_before=0 read_by=/c/n6
        groups: service=pg name=pg leader=/b/n3 write_ms=202 write_ms_before=2 write_by=/a/n1 read_ms=0 read_ms_before=0 read_by=/b/n3
      mentions: |
        as-found as-found | db 402ms 2ms | db 402ms 2ms 402ms 2ms | log 2ms 0 | pg 202ms 2ms 0 | app | db n1 400ms | p0 log n1 400ms
        pg n1 200ms | p0 log 402ms | p0 log 200ms | rtt
      says: |
        slower: writes of db take up to 402 ms instead of 2 ms.
        nothing is replicated in app
        db: node n1 is slow, which adds 400 ms
    - run: worst input.yaml --slow 200ms
      exit: 0
      facts: |
        level=node slow_ms=200
        domains: domain=/a/n1 slower=4 longer_ms=400
        domains: domain=/b/n3 slower=3 longer_ms=400
        domains: domain=/a/n2,/c/n5 slower=2 longer_ms=200
        domains: domain=/c/n6 slower=1 longer_ms=400
        domains: domain=/b/n4 slower=1 longer_ms=200
      mentions: |
        as-found as-found | n1 200ms 4 | n1 4 400ms | n3 3 400ms | n2 2 200ms | n5 2 200ms | n6 1 400ms | n4 1 200ms
      says: |
        worst: if n1 is 200 ms late, 4 shards slow down.
    - run: worst input.yaml --slow '1s disk' --level az --top 1
      exit: 0
      facts: |
        level=az slow_ms=1000 disk=true
        domains: domain=/a slower=3 longer_ms=1000
      mentions: |
        as-found as-found | 1s 3 | 3 1s
      says: |
        worst: if the disks of a are 1 s late, 3 shards slow down.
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
      facts: |
        verdict: yes
        can=true no_spare=2 now={writes=0 reads=0 data=0} next={domain=/b/n3 stops=3 loses=0} keep_up=/b/n3,/c/n5 settled=true answer=yes
        assumes: service=log
        assumes: service=pg
        assumes: service=log run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        assumes: service=pg run="patronictl show-config" setting=synchronous_mode_strict allowed=false,absent
        doubts: id=kafka-controllers service=log reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication"
        doubts: id=sync-standby service=pg reading=value
        doubts: id=postgres-patroni-sync-etcd service=pg reading=service run="etcdctl member list -w json"
      mentions: |
        db 2 2 | log p0 2 2 | pg 2 1 | n6 | n3 n5
    - run: whatif --verbose chosen-machines.yaml slow n1 200ms then slow n1 0
      exit: 0
      facts: |
        leaders={votes=0}
        services: name=db status=ok
        groups: service=db name=db replicas=6 live=6 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
      mentions: |
        n1 db | db 3 2 0 0 | db | n1 0 db | db 3 2 0 0
      says: |
        ok: if n1 is slow, db keeps running.
        writes to db can take longer if their data is on a slow machine
    - run: worst chosen-machines.yaml --slow 200ms
      exit: 0
      facts: |
        verdict: can't tell
        level=node slow_ms=200 unknown=db
      mentions: |
        replication_factor
      says: |
        can't tell: a slow node may slow down 1 service.
        db: with 'replication_factor', any machine may have a shard
    - run: batches input.yaml --after 'kill n6'
      exit: 0
      facts: |
        now={writes=0 reads=0 data=0 next={writes={groups=1 domain=/a/n2}}} level=node keep=writes headroom=0 domains=6 gone_already=1
            broken_already=0 at_least=1 proven=true
        batches: domains=/c/n5 groups=4 as_tight=3 paused=0 pause_s=0
          tightest: service=db name=db left=2 needed=2
          tightest: service=log name=p0,p1 left=2 needed=2
        cannot: domain=/a/n1,/b/n3 loss=unknown
        cannot: domain=/a/n2 service=log name=p2 loss=stopped
        cannot: domain=/b/n4 service=log name=p2 loss=stopped
        doubts: id=kafka-controllers service=log reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication" decides=true
        doubts: id=sync-standby service=pg reading=value
        doubts: id=postgres-patroni-sync-etcd service=pg reading=service run="etcdctl member list -w json"
      mentions: |
        1 5 1 | 1 n5 db log | log | 9092 | n1 n3 | n2 n4 log
