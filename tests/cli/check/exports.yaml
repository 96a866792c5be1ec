- name: as-found
  why: a placement file is checked with everything up, and says what is left out
  fixture: as-found
  steps:
    - run: check input.yaml
      exit: 0
      facts: |
        verdict: passed
        printed: note[FL416]
        files: file=input.yaml
          diagnostics: code=FL420 severity=note line=6 column=3 service=orders
          diagnostics: code=FL416 severity=note line=14 column=3
          services: name=orders groups=2 tolerance={writes={az=1 broker=1} reads={az=2 broker=2} data={az=2 broker=2}}
      mentions: |
        as-found b2 b3 as-found | as-found | 1 | as-found | orders 9s
      says: |
        the outage in the scenario 'as-found' is not part of this check
        to check this state, run: faultline check input.yaml --after as-found
        remove the scenario once it is history
        passed: 1 requirement is met (1 note)
    - run: check input.yaml --format json
      exit: 0
      facts: |
        files: file=input.yaml
          diagnostics: code=FL420 severity=note line=6 column=3 service=orders
          diagnostics: code=FL416 severity=note line=14 column=3
          services: name=orders groups=2 tolerance={writes={az=1 broker=1} reads={az=2 broker=2} data={az=2 broker=2}}
      mentions: |
        as-found b2 b3 as-found
    - run: check input.yaml --ignore FL416 --quiet
      exit: 0
      stdout: ''
    - run: check input.yaml --after as-found --quiet
      exit: 1
      facts: |
        printed: error[FL201] error[FL202] error[FL203]
        files: file=input.yaml after=as-found
          diagnostics: code=FL420 severity=note line=6 column=3 service=orders
          diagnostics: code=FL203 severity=error line=8 column=17 service=orders group=orders-0
            advice: kind=change actions="heal b2 b3"
          diagnostics: code=FL201 severity=error line=9 column=15 service=orders group=orders-0 domains=/za
            advice: kind=change actions="heal b2 b3"
          diagnostics: code=FL202 severity=error line=9 column=15 service=orders group=orders-0 domains=/za
            advice: kind=change actions="heal b2 b3"
          services: name=orders groups=2 tolerance={writes={az=-1 broker=-1} reads={az=0 broker=0} data={az=0 broker=0}}
      mentions: |
        as-found | orders-0 za | orders-0 30s za | orders-0 | 0 3 2 | 1 3 2 | b2 b3
      says: |
        input.yaml: checked after 'as-found'
        bring back broker b2 and broker b3
    - run: check input.yaml --after "as-found then next" --quiet
      exit: 1
      facts: |
        printed: error[FL201] error[FL202] error[FL203]
        files: file=input.yaml after="as-found then next"
          diagnostics: code=FL420 severity=note line=6 column=3 service=orders
          diagnostics: code=FL203 severity=error line=8 column=17 service=orders group=orders-0
            advice: kind=change actions="heal b4 b2 b5 b3"
          diagnostics: code=FL201 severity=error line=9 column=15 service=orders group=orders-0,orders-1 domains=/za
            advice: kind=change actions="heal b4 b2 b5 b3"
          diagnostics: code=FL202 severity=error line=9 column=15 service=orders group=orders-0 domains=/za
            advice: kind=change actions="heal b4 b2 b5 b3"
          services: name=orders groups=2 tolerance={writes={az=-1 broker=-1} reads={az=0 broker=0} data={az=0 broker=0}}
      mentions: |
        orders-0 za | orders-0 30s za | orders-0 | 2 orders-0 orders-1 | 0 3 2 | 1 3 2 | b4 b2 b5 b3
    - run: batches input.yaml
      exit: 0
      facts: |
        now={down=/zb/b2,/zc/b3 writes=1 reads=0 data=0 next={reads={groups=1 domain=/za/b1} data={groups=1 domain=/za/b1}}} level=broker
            keep=writes headroom=0 domains=6 gone_already=2 broken_already=1 at_least=1 proven=true
        batches: domains=/za/b4 groups=0 as_tight=0 paused=0 pause_s=0
        cannot: domain=/za/b1 service=orders name=orders-0 loss=stopped
        cannot: domain=/zb/b5,/zc/b6 loss=unknown
        doubts: id=kafka-controllers service=orders reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication" decides=true
      mentions: |
        1 4 1 | 1 b4 | b2 b3 as-found | orders | 9092 | b1 orders | b5 b6
      says: |
        1 of 4 brokers can be drained, in 1 batch.
        Brokers
    - run: batches input.yaml --after heal
      exit: 0
      facts: |
        level=broker keep=writes headroom=0 domains=6 gone_already=0 broken_already=0 at_least=3 proven=true
        batches: domains=/zb/b2,/zb/b5 groups=2 as_tight=2 paused=0 pause_s=0
          tightest: service=orders name=orders-0,orders-1 left=2 needed=2
        batches: domains=/za/b1,/za/b4 groups=2 as_tight=2 paused=0 pause_s=0
          tightest: service=orders name=orders-0,orders-1 left=2 needed=2
        batches: domains=/zc/b3,/zc/b6 groups=2 as_tight=2 paused=0 pause_s=0
          tightest: service=orders name=orders-0,orders-1 left=2 needed=2
      mentions: |
        6 3 | 1 zb orders | 2 za orders | 3 zc orders
      says: |
        All 6 brokers can be drained, in 3 batches.
    - run: batches input.yaml --after "heal then kill b6"
      exit: 0
      facts: |
        level=broker keep=writes headroom=0 domains=6 gone_already=1 broken_already=0 at_least=1 proven=true
        batches: domains=/za/b4,/zc/b3 groups=1 as_tight=1 paused=0 pause_s=0
          tightest: service=orders name=orders-0 left=2 needed=2
        cannot: domain=/za/b1 service=orders name=orders-1 loss=stopped
        cannot: domain=/zb/b2 loss=unknown
        cannot: domain=/zb/b5 service=orders name=orders-1 loss=stopped
        doubts: id=kafka-controllers service=orders reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication" decides=true
      mentions: |
        2 5 1 | 1 b4 b3 orders | orders | 9092 | b1 b5 orders | b2
      says: |
        for any one of them, orders would stop
    - run: batches input.yaml --after "kill b6"
      exit: 0
      facts: |
        now={down=/zb/b2,/zc/b3 writes=1 reads=0 data=0 next={writes={groups=1 domain=/za/b1} reads={groups=1 domain=/za/b1} data={groups=1 domain=/za/b1}}}
            level=broker keep=writes headroom=0 domains=6 gone_already=3 broken_already=1 at_least=1 proven=true
        batches: domains=/za/b4 groups=0 as_tight=0 paused=0 pause_s=0
        cannot: domain=/za/b1 service=orders name=orders-1 loss=stopped
        cannot: domain=/zb/b5 service=orders name=orders-1 loss=stopped
      mentions: |
        1 3 1 | 1 b4 | b2 b3 as-found | b1 b5 orders
    - run: suggest input.yaml
      exit: 0
      facts: |
        now={down=/zb/b2,/zc/b3 writes=1 reads=0 data=0 next={reads={groups=1 domain=/za/b1} data={groups=1 domain=/za/b1}}}
        moves: service=orders group=orders-0 from=/zc/b3 to=/zc/b6 down=true
        moves: service=orders group=orders-0 from=/zb/b2 to=/zb/b5 down=true
        groups: service=orders name=orders-0 moves=2 fewest=true
      mentions: |
        2 | orders orders-0 b3 b6 b2 b5 | b2 b3 as-found
    - run: suggest input.yaml --after heal
      exit: 0
      stdout: |
        nothing to move: all requirements are met.
    - run: suggest input.yaml --format csv
      exit: 0
      stdout: |
        service,group,from,to,down
        orders,orders-0,/zc/b3,/zc/b6,1
        orders,orders-0,/zb/b2,/zb/b5,1
    - run: worst input.yaml --level broker --top 1
      exit: 0
      facts: |
        verdict: no outage
        level=broker size=1 proven=true
      mentions: |
        as-found b2 b3 as-found | 9s b3
      says: |
        no outage: no single failure stops a service or risks data.
    - run: whatif --verbose input.yaml drain b1 --fail-on outage
      exit: 1
      facts: |
        verdict: outage
        verdict: outage
        killed=/zb/b2,/zc/b3 drained=/za/b1
        services: name=orders status=down
        leaders: votes=0
          to: domain=/zb/b5 shards=1
        groups: service=orders name=orders-0 replicas=3 live=0 leader=/za/b1 status=down writes=no reads=no data=safe rpo_s=0 rto_s=null
        groups: service=orders name=orders-1 replicas=3 live=2 leader=/zb/b5 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        assumes: service=orders
        assumes: service=orders run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        doubts: id=kafka-controllers service=orders reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication" decides=true
        advice: service=orders kind=change actions="heal b1 b2"
      mentions: |
        1 as-found heal | orders-0 1 2 0 | orders-1 3 2 0 0 | orders-0 1 2 | orders-0 b2 b3 | orders-0 0 2 0 | orders-1 2 2 0 0 | orders-0 2
        orders-1 2 3 | orders | 9092 | orders-0 b1 b2
      says: |
        faultline: step 1 kills what was down in the scenario 'as-found'; begin with 'heal' for everything up
        outage: as found, orders stops in 1 of 2 partitions.
        outage: if b1 is drained, orders stops in 1 of 2 partitions and is in doubt.
        no in-sync replica is available to read
    - run: whatif --verbose input.yaml as-found then drain b1 --fail-on outage
      exit: 1
      facts: |
        verdict: outage
        verdict: outage
        killed=/zb/b2,/zc/b3 drained=/za/b1
        services: name=orders status=down
        leaders: votes=0
          to: domain=/zb/b5 shards=1
        groups: service=orders name=orders-0 replicas=3 live=0 leader=/za/b1 status=down writes=no reads=no data=safe rpo_s=0 rto_s=null
        groups: service=orders name=orders-1 replicas=3 live=2 leader=/zb/b5 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        assumes: service=orders
        assumes: service=orders run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        doubts: id=kafka-controllers service=orders reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication" decides=true
        advice: service=orders kind=change actions="heal b1 b2"
      mentions: |
        1 as-found heal | orders-0 1 2 0 | orders-1 3 2 0 0 | orders-0 1 2 | orders-0 b2 b3 | orders-0 0 2 0 | orders-1 2 2 0 0 | orders-0 2
        orders-1 2 3 | orders | 9092 | orders-0 b1 b2
    - run: render input.yaml --size 80x12 --panel replicas
      exit: 0
      text: [PARTLY DOWN]
      not_text: ['(?<!PARTLY )DOWN', LOST]
      mentions: |
        1 2 | b2 | 2 b1 b2 b5 b3 b6 1 2 | 1 0 0 | 2 2 | 3 3 | 1 2 | b2 b3 | b2
      says: |
        ◒ b2,b5 ◒ b3,b6 1/3 2 PARTLY DOWN
    - run: whatif --verbose input.yaml heal then drain b1 --fail-on outage
      exit: 0
      facts: |
        drained=/za/b1
        services: name=orders status=at-risk
        leaders: votes=0
          to: domain=/zb/b5 shards=1
        groups: service=orders name=orders-0 replicas=3 live=2 leader=/zc/b3 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-1 replicas=3 live=2 leader=/zb/b5 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        assumes: service=orders
        assumes: service=orders run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
      mentions: |
        b1 orders | orders 2 2 2 0 0 | 2 3
      says: |
        at risk: if b1 is drained, orders has no spare.
    - run: whatif --verbose input.yaml --scenario next
      exit: 0
      facts: |
        drained=/za/b4,/zb/b5 leaders={votes=0}
        services: name=orders status=at-risk
        groups: service=orders name=orders-0 replicas=3 live=3 leader=/zc/b3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-1 replicas=3 live=2 leader=/za/b1 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        assumes: service=orders
      mentions: |
        as-found b2 b3 | b4 orders | orders 2 3 2 0 0 | b5 orders | orders-1 2 2 0 0 | orders-0 3 2 0 0 | orders-1 2 3
      says: |
        faultline: input.yaml: this ignores the scenario 'as-found' (down: b2 and b3); to start from there, name your scenario as an action, without --scenario
        ok: if b4 is drained, orders keeps running.
    - run: worst input.yaml --level broker --top 1 --after "kill b6"
      exit: 0
      facts: |
        level=broker size=1 proven=true
        worst:
          writes: domains=/za/b1 groups=1
      mentions: |
        as-found b2 b3 as-found | b1 1 2 | b1 1
      says: |
        worst: if b1 fails, 1 of 2 shards stops.
    - run: compare input.yaml
      exit: 0
      facts: |
        files: level=az
          services: name=orders replicas=3 domains=3 tolerance={writes=1 reads=2 data=2} rpo_s=0 rto_s=9 write_s=0.0015 read_s=0
      mentions: |
        as-found b2 b3 as-found | orders 3 1 9s 0 1.5ms | orders 9s
      says: |
        --level broker compares smaller failures
    - run: diff input.yaml input.yaml
      exit: 0
      facts: |
        old=input.yaml new=input.yaml proven=true
      mentions: |
        as-found b2 b3

- name: exports-with-all-up
  why: broker 3 is down, and only then does a failure overload a machine
  fixture: exports-with-all-up
  steps:
    - run: check topics.txt brokers.txt --load 60% --quiet --select FL314
      exit: 1
      facts: |
        printed: warning[FL314]
        files: file="topics.txt brokers.txt"
            now={down=/unknown/broker-3 writes=0 reads=0 data=0 next={writes={groups=6 domain=/r1/broker-1}}}
          diagnostics: code=FL314 severity=warning file=topics.txt line=1 column=8 service=kafka-min2 domains=/r1,/r2/broker-2
          services: name=kafka-min2 groups=6 tolerance={writes={rack=0 broker=0} reads={rack=1 broker=1} data={rack=1 broker=1}}
      mentions: |
        broker-2 180% r1 | 60% 100% | broker-3
      says: |
        bring back what is down, or add machines
    - run: suggest topics.txt brokers.txt --load 60% --leaders
      exit: 0
      stdout: |
        nothing to change: no single failure in 'survive' overloads a machine.
      stderr: |
        faultline: topics.txt brokers.txt: this ignores the state in the exports (down: broker-3)
    - run: compare topics.txt brokers.txt
      exit: 0
      facts: |
        files: level=rack
          services: name=kafka-min2 replicas=3 domains=3 tolerance={writes=0 reads=1 data=1} rpo_s=0 rto_s=null write_s=0.0005 read_s=0
      mentions: |
        broker-3 | 6 broker-1 | kafka-min2 3 0 500us | kafka-min2 r1 1 3 2

- name: from-changed-exports
  fixture: from-changed-exports
  steps:
    # no export shows which members are down, or only one of the topology does
    - run: can no-states.yaml drain n1
      exit: 1
      facts: |
        verdict: no
        answer=unknown
        doubts: id=etcd-states reading=state run="etcdctl endpoint status --cluster -w json" decides=true
      mentions: |
        etcd 2 2 | etcd | etcd
    - run: check no-states.yaml --quiet --select FL099 --fail-on warning
      exit: 0
      facts: |
        printed: note[FL099]
        files: file=no-states.yaml
          diagnostics: code=FL099 severity=note line=8 column=13 also={file=members.json line=1 column=1}
          services: name=etcd groups=1 tolerance={writes={host=0 member=1} reads={host=0 member=1} data={host=0 member=1}}
      mentions: |
        etcd | 1 1
    - run: check states.yaml --quiet --select FL099
      exit: 0
      stdout: ''
    # the cluster replicates in another way now; no export shows whether it is strict
    - run: check systems.yaml --quiet --select FL096
      exit: 1
      facts: |
        printed: warning[FL096]*2
        files: file=systems.yaml
          diagnostics: code=FL096 severity=warning line=4 column=3 also={file=async.json line=2 column=1}
          diagnostics: code=FL096 severity=warning line=5 column=3 also={file=sync.json line=2 column=1}
          services: name=was-sync groups=1
              tolerance={writes={region=1 az=null dc=null rack=null node=null} reads={region=1 az=null dc=null rack=null node=null} data={region=1 az=null dc=null rack=null node=null}}
          services: name=was-async,same groups=1
              tolerance={writes={region=1 az=null dc=null rack=null node=null} reads={region=1 az=null dc=null rack=null node=null} data={region=0 az=null dc=null rack=null node=null}}
          services: name=strict groups=1
              tolerance={writes={region=0 az=null dc=null rack=null node=null} reads={region=1 az=null dc=null rack=null node=null} data={region=1 az=null dc=null rack=null node=null}}
      mentions: |
        system | 2 1 | system | 2 1
      says: |
        'system' is postgres-patroni-sync, but postgres-patroni in the export
        'system' is postgres-patroni, but postgres-patroni-sync in the export
    # other ways to run the same product
    - run: check postgres.yaml group.yaml sentinel.yaml --format gcc --select FL096
      exit: 1
      facts: |
        printed: note*3 warning*3
        files: file=postgres.yaml
          diagnostics: code=FL096 severity=warning line=4 column=3 also={file=postgres.txt line=1 column=1}
          services: name=db groups=1 tolerance={writes={server=1} reads={server=1} data={server=1}}
        files: file=group.yaml
          diagnostics: code=FL096 severity=warning line=4 column=3 also={file=group.txt line=1 column=1}
          services: name=db groups=1 tolerance={writes={host=0 member=1} reads={host=0 member=1} data={host=0 member=1}}
        files: file=sentinel.yaml
          diagnostics: code=FL096 severity=warning line=4 column=3 also={file=sentinel.json line=1 column=405}
          services: name=db groups=2 tolerance={writes={node=0} reads={node=0} data={node=0}}
      mentions: |
        as-found 10.9.0.4 as-found | system | system | system
      says: |
        postgres.yaml:4:3: warning: 'system' is postgres-patroni-sync, but primary-standby in the export [FL096]
        postgres.txt:1:1: note: shown here
        group.yaml:4:3: warning: 'system' is mysql-semisync, but mysql-group-replication in the export [FL096]
        sentinel.yaml:4:3: warning: 'system' is redis-cluster, but redis-sentinel in the export [FL096]

- name: from-kafka
  fixture: from-kafka
  steps:
    - run: check cluster.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: warning[FL422]
        files: file=cluster.yaml
          diagnostics: code=FL422 severity=warning line=8 column=15 service=orders group=orders-0,orders-1
          suppressed: code=FL098 severity=note line=3 column=3 reason="broker 3 was being replaced" times=2
          suppressed: code=FL098 severity=note line=3 column=3 reason="broker 3 was being replaced" also={file=topics.txt line=2 column=49}
          services: name=orders groups=2
              tolerance={writes={region=0 az=0 broker=1} reads={region=0 az=1 broker=2} data={region=0 az=1 broker=2}}
      mentions: |
        as-found broker-3 as-found | orders-0 az | 2 orders-0 orders-1 | az broker-3
      says: |
        the az of broker-3 is unknown
        failed: 1 requirement is in doubt (orders); 1 warning, 3 suppressed
    - run: whatif --verbose cluster.yaml --scenario as-found
      exit: 0
      facts: |
        killed=/eu-west-3/unknown/broker-3
        services: name=orders status=at-risk
        leaders: votes=0
          to: domain=/eu-west-3/eu-west-3b/broker-2 shards=1
        groups: service=orders name=orders-0 replicas=3 live=2 leader=/eu-west-3/eu-west-3b/broker-2 status=at-risk writes=yes reads=yes
            data=safe rpo_s=0 rto_s=9
        groups: service=orders name=orders-1 replicas=3 live=2 leader=/eu-west-3/eu-west-3a/broker-1 status=at-risk writes=yes reads=yes
            data=safe rpo_s=0 rto_s=9
        assumes: service=orders
        assumes: service=orders run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        assumes: service=orders run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
      mentions: |
        broker-3 orders | orders 2 2 2 0 9s | 2 3 | 9s | 9s
      says: |
        at risk: if broker-3 fails, orders has no spare.
    - run: sql cluster.yaml "SELECT name, replicas, status, line, file FROM grps"
      exit: 0
      stdout: |
        name      replicas  status  line  file
        --------  --------  ------  ----  ------------
        orders-0         3  ok        10  cluster.yaml
        orders-1         3  ok        10  cluster.yaml
      stderr: |
        faultline: cluster.yaml: this ignores the scenario 'as-found' (down: broker-3); to start from there, add --after as-found
    - run: check by-hand.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: warning[FL096] warning[FL430]*2
        files: file=by-hand.yaml
          diagnostics: code=FL096 severity=warning line=7 column=3 also={file=topics.txt line=1 column=8}
          diagnostics: code=FL420 severity=note line=7 column=3 service=orders
          diagnostics: code=FL408 severity=note line=9 column=15 service=orders group=by-hand,orders-0,orders-1 domains=/east
          diagnostics: code=FL430 severity=warning line=9 column=15 service=orders times=2
          services: name=orders groups=3 tolerance={writes={dc=1 node=1} reads={dc=1 node=1} data={dc=1 node=1}}
      mentions: |
        as-found b3 as-found | orders | min_insync 1 2 | 1 8 | orders dc | min_insync 1 2 | min_insync 2 orders | min_insync | orders dc
        orders | orders
      says: |
        'min_insync' is 1 by default, but 2 in the export
        if min_insync is 2, orders can stop
        failed: 1 requirement is in doubt (orders); 3 warnings
    - run: check wrong.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL020] error[FL023] error[FL043] error[FL060] error[FL063] error[FL080]*2 error[FL090]*3 error[FL094]*3
            warning[FL096]
        files: file=wrong.yaml
          diagnostics: code=FL096 severity=warning line=6 column=3 also={file=topics.txt line=1 column=8}
          diagnostics: code=FL023 severity=error line=7 column=22
          diagnostics: code=FL043 severity=error line=8 column=53
          diagnostics: code=FL090 severity=error line=9 column=42
          diagnostics: code=FL080 severity=error line=10 column=37
          diagnostics: code=FL063 severity=error line=11 column=30
          diagnostics: code=FL060 severity=error line=12 column=70
          diagnostics: code=FL020 severity=error line=13 column=50
          diagnostics: code=FL090 severity=error line=14 column=34
          diagnostics: code=FL090 severity=error line=15 column=35
          diagnostics: code=FL080 severity=error line=16 column=30
          diagnostics: code=FL094 severity=error file=topics.txt line=2 column=49 also={line=6 column=39}
          diagnostics: code=FL094 severity=error file=topics.txt line=2 column=51 also={line=6 column=39}
          diagnostics: code=FL094 severity=error file=topics.txt line=2 column=53 also={line=6 column=39}
      mentions: |
        from file file | kaffka | kafka | file | from only | orders | kafka-min2 | levels only | file | broker-3 | 6 39 | broker-2 | 6 39
        broker-1 | 6 39 | min_insync 1 2 | 1 8
      says: |
        'from' requires 'file', the exported file
        unknown export kind 'kaffka'
        '/etc/passwd' can't be read: paths are relative to the file that contains them
        the exports contain more than one shard
        use 'shards: {from: ...}' to import all, or select one with 'only' or 'service'
        its first service is 'kafka-min2'
        'levels' is valid only for the topology
        this begins as JSON does, and is none
        '../from-kafka/topics.txt' can't be read: '..' is not allowed: the file must be in this directory or below it
        'broker-3' matches no domain or several domains in the topology
        add it to the topology, or map its name with 'names: "b{}"'
        failed: 13 errors (1 warning)
    - run: check levels.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL082] note[FL098]
        files: file=levels.yaml
          diagnostics: code=FL082 severity=error line=3 column=12 also={line=2 column=9}
          diagnostics: code=FL098 severity=note line=3 column=12
      mentions: |
        levels | levels levels from from levels | levels
      says: |
        the exports use the levels region, az and broker, not az and broker
        remove 'levels' to use the levels from the exports, or map their labels in 'from': 'levels: {rack: LABEL}'
        racks have the names of cloud zones, and are imported as zones; 'levels: {rack: rack}' keeps racks
    - run: check by-hand.yaml --ignore FL096,FL408
      exit: 1
      facts: |
        verdict: failed
        printed: warning[FL430]*2
        files: file=by-hand.yaml
          diagnostics: code=FL420 severity=note line=7 column=3 service=orders
          diagnostics: code=FL430 severity=warning line=9 column=15 service=orders times=2
          services: name=orders groups=3 tolerance={writes={dc=1 node=1} reads={dc=1 node=1} data={dc=1 node=1}}
      mentions: |
        as-found b3 as-found | orders dc | min_insync 1 2 | min_insync 2 orders | min_insync | orders dc | orders | orders
    - run: import topics.txt brokers.txt --refer --only 'orders-*'
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: Kafka, from topics.txt and brokers.txt
        levels: [region, az, broker]
        topology:
          from:
            file: [topics.txt, brokers.txt]
        services:
          kafka-min2:
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker], min_replicas: 2}
            shards:
              from:
                file: [topics.txt, brokers.txt]
                only: [orders-*]
      mentions: |
        2 3 | broker-3 unknown | broker-3 as-found 2 | 2
      says: |
        topics.txt: Kafka, kafka-topics --describe: 2 shards, 3 machines
        brokers.txt: Kafka, kafka-broker-api-versions: no more machines
        note: racks have the names of cloud zones, and are imported as zones; '--level rack=rack' keeps racks
    - run: import topics.txt --refer --per topic
      exit: 2
      stderr: |
        faultline import: --refer can't be used with --per
        try 'faultline import --help'
    - run: import ../import-kafka/topics.txt --refer
      exit: 2
      stderr: |
        faultline import: '../import-kafka/topics.txt' must be in the directory of the output file or below it
    # as --refer writes it, with a plan in place of the topics
    - run: import topics.txt brokers.txt --refer
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: Kafka, from topics.txt and brokers.txt
        levels: [region, az, broker]
        topology:
          from:
            file: [topics.txt, brokers.txt]
        services:
          kafka-min2:
            system: kafka
            min_insync: 2
            survive: {writes: [broker], reads: [broker], data: [broker], min_replicas: 2}
            shards:
              from:
                file: [topics.txt, brokers.txt]
      mentions: |
        2 3 | broker-3 unknown | broker-3 as-found 2 | 2
    - run: check replaced.yaml
      exit: 0
      facts: |
        verdict: passed
        printed: note[FL098]*3
        files: file=replaced.yaml
          diagnostics: code=FL098 severity=note line=3 column=3 times=2
          diagnostics: code=FL098 severity=note line=3 column=3 also={file=plan.json line=1 column=78}
          services: name=kafka-min2 groups=2
              tolerance={writes={region=0 az=0 broker=0} reads={region=0 az=1 broker=1} data={region=0 az=1 broker=1}}
      mentions: |
        as-found broker-3 as-found | broker-3 unknown | broker-3 as-found | 1 78 | broker-1 kafka-min2 | broker-2 kafka-min2 | kafka-min2

- name: from-new-service
  fixture: from-new-service
  steps:
    # topics were added since the file was written with --refer, one of them with parameters that no service has
    - run: check cluster.yaml
      exit: 0
      facts: |
        verdict: passed
        printed: note[FL097]
        files: file=cluster.yaml
          diagnostics: code=FL097 severity=note line=23 column=7
          services: name=kafka-min1 groups=1 tolerance={writes={rack=2 broker=2} reads={rack=2 broker=2} data={rack=2 broker=2}}
          services: name=kafka-min2 groups=2 tolerance={writes={rack=1 broker=1} reads={rack=2 broker=2} data={rack=2 broker=2}}
      mentions: |
        kafka-min3 | kafka-min3 | kafka-min1 9s | kafka-min2 9s
      says: |
        the export also has 'kafka-min3', which no service here imports
        add a service with 'service: kafka-min3'
    - run: can cluster.yaml drain broker-11
      exit: 0
      facts: |
        verdict: yes
        can=true no_spare=2 next={domain=/hall-2/broker-12 stops=2 loses=0} keep_up=/hall-2/broker-12,/hall-3/broker-13 settled=true
            answer=yes
        assumes: service=kafka-min1
        assumes: service=kafka-min2
        assumes: service=kafka-min1 run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        assumes: service=kafka-min2 run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        doubts: id=left-out-23 reading=none
        doubts: id=kafka-controllers service=kafka-min1 reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication"
      mentions: |
        kafka-min2 2 2 2 | kafka-min1 2 1 | broker-12 broker-13 | kafka-min3
    # each service is reported once, and those that are selected in another way are not
    - run: check two-lists.yaml --format gcc
      exit: 0
      facts: |
        printed: note
        files: file=two-lists.yaml
          diagnostics: code=FL097 severity=note line=5 column=46
          services: name=a groups=2 tolerance={writes={rack=1 broker=1} reads={rack=2 broker=2} data={rack=2 broker=2}}
          services: name=b groups=1 tolerance={writes={rack=2 broker=2} reads={rack=2 broker=2} data={rack=2 broker=2}}
      mentions: |
        kafka-min3

- name: partial-export-fails-only-if-it-matters
  why: FL099 is a warning while a requirement depends on the missing shards, or the present state is checked.
  files: &partial
    topics.txt: "\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n"
    partial.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [broker-1], b: [broker-2], c: [broker-3]}
      services:
        orders:
          system: kafka
          shards:
            from: topics.txt
        locks: {system: etcd, replicas: [broker-1, broker-2, broker-3]}
  shell: |
    is() { # SEVERITY STATUS SCRIPT [OPTION...]
      sed "$3" partial.yaml >edited.yaml
      run "$2" check edited.yaml "${@:4}"
      says "$1\[FL099\]"
    }
    is note 0 ''
    is note 0 '/locks/s/}/, survive: [zone]}/'
    is warning 1 's/^    system: kafka/&\n    survive: [zone]/'
    says 'fix: add the output of: kafka-topics.sh'
    is warning 1 's/^    system: kafka/&\n    anti_affinity: {zone: 1}/'
    is warning 1 '/locks/s/}/, survive: [zone], needs: [orders]}/'
    is warning 1 's/^    system: kafka/&\n    rto: 1h/'
    is warning 1 '/locks/s/}/, apart_from: {orders: node}}/'
    is warning 1 '$a rules: {few: {sql: "SELECT name FROM shards WHERE 0"}}'
    is note 0 's/^    system: kafka/&\n    anti_affinity: {zone: 1}/' --assume kafka-partitions
    run 1 watch --once partial.yaml
    says 'warning\[FL099\]'
    run 1 check topics.txt
    says 'warning\[FL099\]'
    run 0 check topics.txt --assume kafka-partitions --select FL099
    says 'note\[FL099\]'

- name: partial-export-stays-accepted
  why: faultline 0.13.0 wrote this baseline, when the finding was a warning.
  files: *partial
  shell: |
    run 1 check partial.yaml --select FL099 --fail-on note
    cp "$baselines/partial-export.yaml" known.yaml
    run 0 check partial.yaml --select FL099,FL450 --fail-on note --baseline known.yaml
    says '1 suppressed'
    change partial.yaml 's/from: topics.txt/& # faultline:ignore FL099 -- only these matter/'
    run 0 check partial.yaml --select FL099 --fail-on note
    says '1 suppressed'

- name: page-of-machines-is-enough-for-a-topology
  why: A machine on another page would be an error. A missing page of feeds can hide a shared domain.
  fixture: import-netbox
  shell: |
    host=$(faultline import page1.json 2>/dev/null | sed -n 's/.*: \[\([^],]*\).*/\1/p' | sed -n 2p)
    write() { printf 'faultline: 1\ntopology: {from: [%s]}\nservices: {s: {system: stateless, replicas: [%s], anti_affinity: {rack: 1}}}\n' "$1" "$host" >p.yaml; }
    write page1.json
    run 0 check p.yaml
    says 'note\[FL099\]'
    change feeds.json 's/"count": 6/"count": 9/; s/"next": null/"next": "more"/'
    write 'devices.json, feeds.json'
    run 1 check p.yaml
    says 'warning\[FL099\]'

- name: missing-states-can-be-assumed
  why: The warning about exports without states goes with its unknown.
  fixture: from-changed-exports
  steps:
    - run: check members.json
      exit: 1
      text: ['warning\[FL099\].*etcdctl endpoint status']
    - run: check members.json --assume etcd-states
      exit: 0
      text: ['note\[FL099\]']

- name: fix-for-another-system-settles-it
  why: A warning fails the check, so its fix must end it.
  fixture: from-changed-exports
  shell: |
    run 1 check systems.yaml --select FL096
    says "change 'system' to postgres-patroni,"
    says "change 'system' to postgres-patroni-sync,"
    change systems.yaml '/was-sync/s/patroni-sync/patroni/; /was-async/s/patroni/patroni-sync/'
    run 0 check systems.yaml --select FL096

- name: redis-cluster-in-the-plain-image
  why: cluster-enabled makes it a Redis Cluster, whose masters can share a zone with their replicas.
  files:
    argument.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        replicas: 6
        template:
          metadata: {labels: {app: cache}}
          spec:
            topologySpreadConstraints:
              - {topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, maxSkew: 1, labelSelector: {matchLabels: {app: cache}}}
            volumes: [{name: config, configMap: {name: config}}]
            containers: [{name: main, image: "valkey:8", args: [--cluster-enabled, "yes"]}]
    plain.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        replicas: 6
        template:
          metadata: {labels: {app: cache}}
          spec:
            topologySpreadConstraints:
              - {topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, maxSkew: 1, labelSelector: {matchLabels: {app: cache}}}
            volumes: [{name: config, configMap: {name: config}}]
            containers: [{name: main, image: "redis:7"}]
    enabled.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {redis.conf: "port 6379\n  cluster-enabled yes\n"}}
    disabled.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {redis.conf: "# cluster-enabled yes\ncluster-enabled no\nappendonly yes\n"}}
  steps:
    - {run: check argument.yaml --format json, codes: [FL605], text: [redis-cluster]}
    - {run: check plain.yaml enabled.yaml --format json, codes: [FL605], text: [redis-cluster]}
    - {run: check plain.yaml disabled.yaml --format json, exit: 0, not_codes: [FL605], text: [redis-sentinel]}

- name: pools-in-two-zones
  why: The masters of all node sets are one quorum.
  files:
    es.yaml: |
      apiVersion: elasticsearch.k8s.elastic.co/v1
      kind: Elasticsearch
      metadata: {name: search}
      spec:
        version: 8.15.0
        nodeSets: [{name: x, count: 2}, {name: y, count: 1}]
  run: check es.yaml --nodes 2x3 --format json
  codes: [FL407]

- name: exported-copies-share-a-rack
  why: t-0 and t-2 have two copies in r1 beside a free rack. With only two racks, that can't be avoided.
  files:
    t.txt: |
      Topic: t  PartitionCount: 3  ReplicationFactor: 3  Configs: min.insync.replicas=1
        Topic: t  Partition: 0  Leader: 1  Replicas: 1,2,3  Isr: 1,2,3
        Topic: t  Partition: 1  Leader: 4  Replicas: 4,1,3  Isr: 4,1,3
        Topic: t  Partition: 2  Leader: 4  Replicas: 4,1,2  Isr: 4,1,2
    three.csv: "broker,rack\n1,r1\n2,r1\n3,r2\n4,r3\n"
    two.csv: "broker,rack\n1,r1\n2,r1\n3,r2\n4,r2\n"
  steps:
    - run: check t.txt three.csv --fail-on warning
      exit: 0
      text: ['FL440.*r1', t-0, t-2, 'anti_affinity: \{rack: even\}']
      not_text: [t-1, '(?s)note\[FL440.*note\[FL440']
    - {run: check t.txt two.csv, exit: 0, text: [passed], not_text: [FL440]}
    - shell: |
        faultline import t.txt three.csv | awk '{print} /^    system:/ {print "    anti_affinity: {rack: even}"}' >saved.yaml
    - {run: suggest saved.yaml, text: [t-0, t-2]}
