- name: accept-partial-partition
  why: the standby that is cut off is promoted, not the one that still follows the primary
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3]
      services:
        s: {system: primary-standby, replicas: [n1, n2, n3]}
  run: whatif --verbose input.yaml cut n1 n2 then accept s
  exit: 0
  facts: |
    leaders={votes=0}
    cuts: between=/n1,/n2
    services: name=s status=split
    groups: service=s name=s replicas=3 live=2 leader=/n1 status=split writes=yes reads=yes data=tail split_brain=true sides=/n1,/n2
        rpo_s=null rto_s=0
    advice: service=s kind=change actions="join n1 n2"
  mentions: |
    n1 n2 s | s 1 0 0 | 2 3 1 | s s | s 0 | n1 n2 | s | n1 2 3 1
  says: |
    at risk: if n1 is cut from n2, s has no spare.
    split brain: after 'accept s', s accepts writes on several sides and loses data.
    an operator promoted a replica, although another side accepts writes

- name: kafka-cut
  why: a follower that reaches only the controllers is slow, and a leader that does keeps leading
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, node]
      topology: {a: [n1], b: [n2], c: [n3], x: [c1, c2, c3]}
      services:
        ctl: {system: kraft, replicas: [c1, c2, c3]}
        one: {system: kafka, replication_factor: 3, min_insync: 1, replicas: [n1, n2, n3], needs: {ctl: freeze}}
        two: {system: kafka, replication_factor: 3, min_insync: 2, replicas: [n1, n2, n3], needs: {ctl: freeze}}
        fast: {system: kafka, replication_factor: 3, replica.lag.time.max.ms: 10000, replicas: [n1, n2, n3], needs: {ctl: freeze}}
        alone: {system: kafka, replication_factor: 3, replicas: [n1, n2, n3]}
        pair: {system: kafka, replication_factor: 2, replicas: [n1, n2]}
        observed:
          system: kafka-observers
          min_insync: 2
          replicas: [n1, n2, {at: n3, role: observer}]
          needs: {ctl: freeze}
  steps:
    - run: whatif --format json input.yaml cut n1 n2
      exit: 0
      facts: |
        leaders={votes=0}
        cuts: between=/a/n1,/b/n2
        services: name=ctl status=ok
        services: name=one,fast,alone status=degraded
        services: name=two,pair,observed status=at-risk
        groups: service=ctl name=ctl replicas=3 live=3 leader=/x/c1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=one name=one replicas=3 live=2 leader=/a/n1 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=45
        groups: service=two name=two replicas=3 live=2 leader=/a/n1 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=45
        groups: service=fast name=fast replicas=3 live=2 leader=/a/n1 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=15
        groups: service=alone name=alone replicas=3 live=2 leader=/a/n1 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=45
        groups: service=pair name=pair replicas=2 live=1 leader=/a/n1 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=45
        groups: service=observed name=observed replicas=3 live=2 leader=/a/n1 status=at-risk writes=yes reads=yes data=safe rpo_s=0
            rto_s=46
        assumes: service=pair
        assumes: service=pair run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type topics"
            setting=min.insync.replicas allowed=1
        assumes: service=observed run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        doubts: id=kafka-controllers service=pair reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication" decides=true
    - run: whatif --verbose input.yaml cut n1 n2 and cut n1 n3 then join n1 n2 and join n1 n3
      exit: 0
      facts: |
        verdict: outage
        leaders={votes=0}
        services: name=ctl,one,two,fast,alone,pair,observed status=ok
        groups: service=ctl name=ctl replicas=3 live=3 leader=/x/c1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=one name=one replicas=3 live=3 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=two name=two replicas=3 live=3 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=fast name=fast replicas=3 live=3 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=alone name=alone replicas=3 live=3 leader=/b/n2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=pair name=pair replicas=2 live=2 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=observed name=observed replicas=3 live=3 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        doubts: id=kafka-controllers service=pair reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication" decides=true
      mentions: |
        1 2 0 | observed 1 2 0 | 1 1 0 45s | fast 1 1 0 15s | pair 1 1 0 45s | alone 2 1 0 9s | ctl 3 2 0 0 | observed 1 2 | 2 | fast 1 3 2
        pair 1 2 1 | alone 2 3 1 | pair 45s | 45s | fast 15s | 15s | alone 9s | 9s | n1 n2 n1 n3 pair | ctl 3 2 0 0 | 3 1 0 0 | 3 2 0 0
        fast 3 1 0 0 | alone 3 1 0 0 | pair 2 1 0 0 | observed 2 2 0 0 | pair | 9092 | ctl ctl
      says: |
        losing one more can cause an outage
        detect the slow replica 45 s
    - run: whatif --verbose input.yaml isolate n2
      exit: 0
      facts: |
        leaders={votes=0}
        cuts: isolated=/b/n2
        services: name=ctl status=ok
        services: name=one,fast,alone status=degraded
        services: name=two,pair,observed status=at-risk
        groups: service=ctl name=ctl replicas=3 live=3 leader=/x/c1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=one name=one replicas=3 live=2 leader=/a/n1 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=two name=two replicas=3 live=2 leader=/a/n1 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=fast name=fast replicas=3 live=2 leader=/a/n1 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=alone name=alone replicas=3 live=2 leader=/a/n1 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=pair name=pair replicas=2 live=1 leader=/a/n1 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=observed name=observed replicas=3 live=2 leader=/a/n1 status=at-risk writes=yes reads=yes data=safe rpo_s=0
            rto_s=10
        assumes: service=pair
        assumes: service=one run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
        assumes: service=two run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
        assumes: service=fast run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
        assumes: service=alone run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
        assumes: service=pair run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type topics"
            setting=min.insync.replicas allowed=1
        assumes: service=pair run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
        assumes: service=observed run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        doubts: id=kafka-controllers service=pair reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication" decides=true
      mentions: |
        n2 pair | observed 1 2 2 0 10s | 1 2 2 0 9s | pair 1 1 1 0 9s | 1 2 1 0 9s | fast 1 2 1 0 9s | alone 1 2 1 0 9s | ctl 3 2 0 0
        1 x ctl fast alone observed | pair | 2 b | observed 2 3 1 | 2 3 1 | pair 1 2 1 | fast 2 3 1 | alone 2 3 1 | pair | 9092 | ctl ctl
        observed 10s | 9s 1s | pair fast alone 9s | 9s
      says: |
        unknown: can't tell what happens if n2 is isolated; pair is in doubt.
        side 1: 2 in sync
        a standby replaced a voter
        this assumes that the larger side of the partition keeps the service
        the larger side keeps alone and pair, or on a tie the first; the file doesn't say what decides a failover
        for pair, min.insync.replicas is 1
    - run: whatif --verbose input.yaml isolate n1
      exit: 0
      facts: |
        cuts: isolated=/a/n1
        services: name=ctl status=ok
        services: name=one,fast,alone status=degraded
        services: name=two,pair,observed status=at-risk
        leaders: votes=0
          to: domain=/b/n2 shards=6
        groups: service=ctl name=ctl replicas=3 live=3 leader=/x/c1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=one name=one replicas=3 live=2 leader=/b/n2 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=two name=two replicas=3 live=2 leader=/b/n2 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=fast name=fast replicas=3 live=2 leader=/b/n2 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=alone name=alone replicas=3 live=2 leader=/b/n2 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=pair name=pair replicas=2 live=1 leader=/b/n2 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=observed name=observed replicas=3 live=2 leader=/b/n2 status=at-risk writes=yes reads=yes data=safe rpo_s=0
            rto_s=10
        assumes: service=pair
        assumes: service=one run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        assumes: service=one run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
        assumes: service=two run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        assumes: service=two run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
        assumes: service=fast run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        assumes: service=fast run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
        assumes: service=alone run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        assumes: service=alone run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
        assumes: service=pair run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        assumes: service=pair run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type topics"
            setting=min.insync.replicas allowed=1
        assumes: service=pair run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
        assumes: service=observed run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        doubts: id=kafka-controllers service=pair reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication" decides=true
      mentions: |
        n1 pair | observed 2 2 2 0 10s | 2 2 2 0 9s | pair 2 1 1 0 9s | 2 2 1 0 9s | fast 2 2 1 0 9s | alone 2 2 1 0 9s | ctl 3 2 0 0 | 1
        2 b x ctl fast alone observed | pair | observed 2 3 1 | 2 3 1 | pair 1 2 1 | fast 2 3 1 | alone 2 3 1 | pair | 9092 | ctl ctl
        observed 10s | 9s 1s | pair fast alone 9s | 9s | 6 n2 | n2 6 0
    - run: whatif --verbose input.yaml cut n1 n2 and cut n2 x
      exit: 0
      facts: |
        leaders={votes=0}
        cuts: between=/a/n1,/b/n2
        cuts: between=/b/n2,/x
        services: name=ctl status=ok
        services: name=one,fast,alone status=degraded
        services: name=two,pair,observed status=at-risk
        groups: service=ctl name=ctl replicas=3 live=3 leader=/x/c1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=one name=one replicas=3 live=2 leader=/a/n1 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=two name=two replicas=3 live=2 leader=/a/n1 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=fast name=fast replicas=3 live=2 leader=/a/n1 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=alone name=alone replicas=3 live=2 leader=/a/n1 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=45
        groups: service=pair name=pair replicas=2 live=1 leader=/a/n1 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=45
        groups: service=observed name=observed replicas=3 live=2 leader=/a/n1 status=at-risk writes=yes reads=yes data=safe rpo_s=0
            rto_s=10
        assumes: service=pair
        assumes: service=one run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
        assumes: service=two run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
        assumes: service=fast run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type brokers"
            setting=broker.session.timeout.ms allowed=9000,absent
        assumes: service=pair run="kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type topics"
            setting=min.insync.replicas allowed=1
        assumes: service=observed run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
        doubts: id=kafka-controllers service=pair reading=service
            run="kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication" decides=true
      mentions: |
        n1 n2 n2 x pair | pair 1 1 0 45s | observed 2 2 0 10s | 2 2 0 9s | alone 2 1 0 45s | 2 1 0 9s | fast 2 1 0 9s | ctl 3 2 0 0
        pair 1 2 1 | observed 2 3 1 | alone fast 2 3 1 | 2 3 1 | pair | 9092 | ctl ctl | pair alone 45s | 45s | observed 10s | 9s 1s
        fast 9s | 9s
      says: |
        unknown: can't tell what happens after 'cut n1 n2 and cut n2 x'; pair is in doubt.
        kafka-configs.sh --bootstrap-server HOST:9092 --describe --all --entity-type topics

- name: semisync-link
  why: the orchestrator reaches the source, so it promotes nobody
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, c1, c2, c3]
      services:
        db:
          system: mysql-semisync
          needs: {orchestrator: freeze}
          survive: {writes: [node], load: none}
          replicas: [n1, n2]
        orchestrator: {replicas: [c1, c2, c3]}
  run: whatif --verbose input.yaml cut n1 n2
  exit: 0
  facts: |
    leaders={votes=0}
    cuts: between=/n1,/n2
    services: name=db status=degraded
    services: name=orchestrator status=ok
    groups: service=db name=db replicas=2 live=1 leader=/n1 status=degraded writes=yes reads=yes data=safe fallback=true rpo_s=0
        rto_s=10
    groups: service=orchestrator name=orchestrator replicas=3 live=3 leader=/c1 status=ok writes=yes reads=yes data=safe rpo_s=0
        rto_s=0
  mentions: |
    n1 n2 db | db 1 1 0 10s | orchestrator 3 2 0 0 | db 1 2 1 | 2 | db 10s | 10s
  says: |
    pause: if n1 is cut from n2, db pauses.
    it is running in fallback mode: ack '2' relaxed to 'leader'

- name: whatif-cuts
  files:
    input.yaml: |
      faultline: 1
      levels: [dc, node]
      topology: {a: [n1, n2], b: [n3], c: [n4]}
      services:
        fenced: {detect: 5s, elect: 2s, replicas: [n1, n3, n4]}
        split: {fencing: none, lag: 1s, detect: 5s, promote: 10s, replicas: [n1, {at: n3, role: standby}]}
        apart: {fencing: none, leader: none, write: 1, read: 1, replicas: [n2, n3, n4]}
  steps:
    - run: whatif --verbose input.yaml isolate a
      exit: 0
      facts: |
        leaders={votes=1}
        cuts: isolated=/a
        services: name=fenced status=at-risk
        services: name=split,apart status=split
        groups: service=fenced name=fenced replicas=3 live=2 leader=/b/n3 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=7
        groups: service=split name=split replicas=2 live=1 leader=/a/n1 status=split writes=yes reads=yes data=tail split_brain=true
            sides=/a/n1,/b/n3 rpo_s=null rto_s=0
        groups: service=apart name=apart replicas=3 live=1 status=split writes=yes reads=yes data=safe split_brain=true
            sides=/a/n2,/b/n3,/c/n4 rpo_s=0 rto_s=0
        advice: service=split kind=change actions="join a"
        advice: service=apart kind=change actions="join a"
      mentions: |
        split 2 3 split | split 1 2 0 | apart 1 2 0 0 | fenced 2 2 2 0 7s | 1 split apart | 2 b c | split split n1 n3 | n1 1 2 1 | 1
        apart n2 n3 | n2 1 3 2 | fenced 2 3 1 | split | fenced 7s | 5s 2s
      says: |
        split brain: if a is isolated, 2 of 3 services accept writes on several sides; split loses data.
        diverged: the sides of n2 and n3 each accept writes, and merge them when the partition heals
    - run: whatif --verbose input.yaml cut a b then join a b
      exit: 0
      facts: |
        leaders={votes=0}
        services: name=fenced,split,apart status=ok
        groups: service=fenced name=fenced replicas=3 live=3 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=split name=split replicas=2 live=2 leader=/b/n3 status=ok writes=yes reads=yes data=tail rpo_s=null rto_s=0
        groups: service=apart name=apart replicas=3 live=3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
      mentions: |
        split b 2 3 split | split 0 | apart 0 0 | fenced 2 2 0 0 | split split n1 n3 | n1 1 2 1 | 1 | apart n2 n3 | n2 2 3 1 | fenced 2 3 1
        split | b split | split 1 0 | fenced 3 2 0 0 | apart 3 1 0 0 | split | 1
      says: |
        the partition healed, and only one side's writes were kept
    - run: whatif --verbose input.yaml cut a b and cut a c then kill c
      exit: 0
      facts: |
        killed=/c leaders={votes=0}
        cuts: between=/a,/b
        cuts: between=/a,/c
        services: name=fenced status=down
        services: name=split,apart status=split
        groups: service=fenced name=fenced replicas=3 live=1 leader=/b/n3 status=down writes=no reads=no data=safe rpo_s=0 rto_s=null
        groups: service=split name=split replicas=2 live=1 leader=/a/n1 status=split writes=yes reads=yes data=tail split_brain=true
            sides=/a/n1,/b/n3 rpo_s=null rto_s=0
        groups: service=apart name=apart replicas=3 live=1 status=split writes=yes reads=yes data=tail split_brain=true sides=/a/n2,/b/n3
            rpo_s=null rto_s=1
        advice: service=fenced kind=change actions="heal c"
        advice: service=fenced kind=change actions="join a b and join a c"
        advice: service=split kind=change actions="join a b and join a c"
        advice: service=apart kind=change actions="heal c and join a b and join a c"
        advice: service=apart kind=change actions="join a b and join a c"
      mentions: |
        split b c 2 3 split | split 1 2 0 | apart 1 2 0 0 | fenced 2 2 2 0 7s | 1 split apart | 2 b c | split split n1 n3 | n1 1 2 1 | 1
        apart n2 n3 | n2 1 3 2 | fenced 2 3 1 | split | fenced 7s | 5s 2s | split c 2 3 fenced split | split 1 2 0 | apart 1 2 1s
        fenced 1 2 0 | 1 split apart | 2 b c split apart | split split n1 n3 | n1 1 2 1 | 1 | apart n2 n3 | n2 1 3 1 | n2 n3 | fenced 1 2
        1 | split | apart | split | apart c | fenced c | apart 1s | 1s
      says: |
        split brain: if c fails, 2 of 3 services accept writes on several sides; fenced stops; split loses data; apart may lose data.
        recent writes may be lost: they were accepted on the other side of a partition, which has since failed
    - run: whatif --verbose input.yaml join a b
      exit: 0
      facts: |
        leaders={votes=0}
        services: name=fenced,split,apart status=ok
        groups: service=fenced name=fenced replicas=3 live=3 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=split name=split replicas=2 live=2 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=apart name=apart replicas=3 live=3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
      mentions: |
        3 | fenced 3 2 0 0 | split 1 0 0 | apart 3 1 0 0
      says: |
        'join a b': there is no such partition to undo
    - run: whatif input.yaml cut a n1
      exit: 2
      stderr: |
        faultline whatif: 'cut' takes two domains apart, and '/a/n1' lies inside '/a'
    - run: whatif --format json input.yaml cut a b and isolate c and kill n2
      exit: 0
      facts: |
        killed=/a/n2 leaders={votes=0}
        cuts: between=/a,/b
        cuts: isolated=/c
        services: name=fenced status=down
        services: name=split,apart status=split
        groups: service=fenced name=fenced replicas=3 live=1 leader=/a/n1 status=down writes=no reads=no data=safe rpo_s=0 rto_s=null
        groups: service=split name=split replicas=2 live=1 leader=/a/n1 status=split writes=yes reads=yes data=tail split_brain=true
            sides=/a/n1,/b/n3 rpo_s=null rto_s=0
        groups: service=apart name=apart replicas=3 live=1 status=split writes=yes reads=yes data=tail split_brain=true sides=/b/n3,/c/n4
            rpo_s=null rto_s=1
        advice: service=fenced kind=change actions="join a b and join c"
        advice: service=split kind=change actions="join a b and join c"
        advice: service=apart kind=change actions="heal n2 and join a b and join c"
        advice: service=apart kind=change actions="join a b and join c"

- name: whatif-isolated
  why: what is only in d1 still works there, but not for the others
  files:
    input.yaml: |
      faultline: 1
      levels: [dc, node]
      topology: {d1: [a1, a2, a3], d2: [b1, b2], d3: [c1]}
      services:
        db: {system: etcd, replicas: [a1, b1, c1]}
        shop: {system: load-balancer, replicas: [a2, a3]}
        files: {system: primary-backup, replicas: [a3, {at: b2, role: backup}]}
  steps:
    - run: whatif --verbose input.yaml isolate d1
      exit: 0
      facts: |
        leaders={votes=1}
        cuts: isolated=/d1
        services: name=db status=at-risk
        services: name=shop status=ok
        services: name=files status=degraded
        groups: service=db name=db replicas=3 live=2 leader=/d2/b1 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=2
        groups: service=shop name=shop replicas=2 live=2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=files name=files replicas=2 live=1 leader=/d1/a3 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=0
      mentions: |
        d1 2 3 | files 1 0 0 | shop 2 2 0 0 | db 2 2 2 0 2s | 1 d1 shop files | 2 d2 d3 db | files 1 2 1 | db 2 3 1 | db 2s | 1s 1s
    - run: whatif --verbose input.yaml isolate a3
      exit: 0
      facts: |
        leaders={votes=0}
        cuts: isolated=/d1/a3
        services: name=db status=ok
        services: name=shop,files status=degraded
        groups: service=db name=db replicas=3 live=3 leader=/d1/a1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=shop name=shop replicas=2 live=1 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=files name=files replicas=2 live=1 leader=/d1/a3 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=0
      mentions: |
        a3 files | files 0 0 | shop 1 2 1 0 0 | db 3 2 0 0 | 1 a1 a2 d2 d3 db shop | 2 a3 shop files | files 1 2 1 | shop 1 2 1
      says: |
        cut off: if a3 is isolated, files is cut off.
    - run: whatif --verbose input.yaml isolate d2
      exit: 0
      facts: |
        leaders={votes=0}
        cuts: isolated=/d2
        services: name=db status=at-risk
        services: name=shop status=ok
        services: name=files status=degraded
        groups: service=db name=db replicas=3 live=2 leader=/d1/a1 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=shop name=shop replicas=2 live=2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=files name=files replicas=2 live=1 leader=/d1/a3 status=degraded writes=yes reads=yes data=safe rpo_s=0 rto_s=0
      mentions: |
        d2 2 3 | db 2 1 2 0 0 | files 1 0 0 | shop 2 2 0 0 | 1 d1 d3 | 2 d2 | db 2 3 1 | files 1 2 1
      says: |
        at risk: if d2 is isolated, 2 of 3 services have no spare.

- name: whatif-merged-sides
  why: no write is lost yet, so a note explains the exit status
  files:
    input.yaml: |
      faultline: 1
      levels: [az, node]
      topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
      services: {db: {system: multi-master, replicas: [a1, b1, c1]}}
  run: whatif --verbose input.yaml isolate a --fail-on loss
  exit: 1
  facts: |
    leaders={votes=0}
    cuts: isolated=/a
    services: name=db status=split
    groups: service=db name=db replicas=3 live=1 status=split writes=yes reads=yes data=safe split_brain=true sides=/a/a1,/b/b1,/c/c1
        rpo_s=0 rto_s=0
    advice: service=db kind=change actions="join a"
  mentions: |
    db | db 1 2 0 0 | 1 | 2 b c | a1 b1 | a1 1 3 2

- name: whatif-split
  files:
    input.yaml: |
      # Every site cut from every other: what writes everywhere diverges everywhere, what votes stops.
      faultline: 1
      levels: [region, site, node]
      topology:
        prineville: {prn: [db-prn]}
        forest-city: {frc: [db-frc]}
        lulea: {lla: [db-lla]}
        edge: {pop-ams: [ns-a], pop-iad: [ns-b], pop-sin: [ns-c]}
      services:
        likes:
          system: multi-master
          replicas: [db-prn, db-frc, db-lla, ns-a, ns-b, ns-c]
        database: {replicas: [db-prn, db-frc, db-lla]}
        mirrored:
          fencing: none
          fallback: {after: 60s, write: any, read: any, ack: any}
          replicas: [db-prn, db-frc, db-lla]
      scenarios:
        october-4: ["isolate prineville and isolate forest-city and isolate lulea and isolate pop-ams and isolate pop-iad and isolate pop-sin"]
  steps:
    - run: whatif --verbose input.yaml --scenario october-4
      exit: 0
      facts: |
        leaders={votes=0}
        cuts: isolated=/prineville
        cuts: isolated=/forest-city
        cuts: isolated=/lulea
        cuts: isolated=/edge/pop-ams
        cuts: isolated=/edge/pop-iad
        cuts: isolated=/edge/pop-sin
        services: name=likes,mirrored status=split
        services: name=database status=down
        groups: service=likes name=likes replicas=6 live=1 status=split writes=yes reads=yes data=safe split_brain=true
            sides=/prineville/prn/db-prn,/forest-city/frc/db-frc,/lulea/lla/db-lla,/edge/pop-ams/ns-a,/edge/pop-iad/ns-b,/edge/pop-sin/ns-c
            rpo_s=0 rto_s=0
        groups: service=database name=database replicas=3 live=1 leader=/prineville/prn/db-prn status=down writes=no reads=no data=safe
            rpo_s=0 rto_s=null
        groups: service=mirrored name=mirrored replicas=3 live=1 leader=/prineville/prn/db-prn status=split writes=yes reads=yes data=tail
            fallback=true split_brain=true sides=/prineville/prn/db-prn,/forest-city/frc/db-frc,/lulea/lla/db-lla rpo_s=null rto_s=60
        assumes: service=database
        advice: service=likes kind=change
            actions="join prineville and join forest-city and join lulea and join pop-ams and join pop-iad and join pop-sin"
        advice: service=database kind=change
            actions="join prineville and join forest-city and join lulea and join pop-ams and join pop-iad and join pop-sin"
        advice: service=mirrored kind=change
            actions="join prineville and join forest-city and join lulea and join pop-ams and join pop-iad and join pop-sin"
      mentions: |
        prineville forest-city lulea pop-ams pop-iad pop-sin 2 3 database mirrored | mirrored 3 60s | likes 6 0 0 | database 1 2 0
        1 prineville likes mirrored | 2 forest-city likes mirrored | 3 lulea likes mirrored | 4 pop-ams likes | 2
        mirrored db-prn db-frc db-lla | db-prn 1 3 2 | majority any majority any | 1 | likes db-prn db-frc db-lla ns-a ns-b ns-c
        db-prn 1 6 5 | database 1 2 | 2 | mirrored | mirrored 60s | 60s
      says: |
        split brain: if prineville, forest-city, lulea, pop-ams, pop-iad and pop-sin are isolated, 2 of 3 services accept writes on several sides; database stops; mirrored loses data.
        sides:
        it is running in fallback mode: write 'majority' relaxed to 'any', read 'majority' relaxed to 'any'
    - run: whatif --verbose input.yaml --scenario october-4 join prineville
      exit: 0
      facts: |
        leaders={votes=0}
        cuts: isolated=/forest-city
        cuts: isolated=/lulea
        cuts: isolated=/edge/pop-ams
        cuts: isolated=/edge/pop-iad
        cuts: isolated=/edge/pop-sin
        services: name=likes,mirrored status=split
        services: name=database status=down
        groups: service=likes name=likes replicas=6 live=1 status=split writes=yes reads=yes data=safe split_brain=true
            sides=/prineville/prn/db-prn,/forest-city/frc/db-frc,/lulea/lla/db-lla,/edge/pop-ams/ns-a,/edge/pop-iad/ns-b,/edge/pop-sin/ns-c
            rpo_s=0 rto_s=0
        groups: service=database name=database replicas=3 live=1 leader=/prineville/prn/db-prn status=down writes=no reads=no data=safe
            rpo_s=0 rto_s=null
        groups: service=mirrored name=mirrored replicas=3 live=1 leader=/prineville/prn/db-prn status=split writes=yes reads=yes data=tail
            fallback=true split_brain=true sides=/prineville/prn/db-prn,/forest-city/frc/db-frc,/lulea/lla/db-lla rpo_s=null rto_s=0
        assumes: service=database
        advice: service=likes kind=change actions="join forest-city and join lulea and join pop-ams and join pop-iad and join pop-sin"
        advice: service=database kind=change actions="join forest-city and join lulea and join pop-ams and join pop-iad and join pop-sin"
        advice: service=mirrored kind=change actions="join forest-city and join lulea and join pop-ams and join pop-iad and join pop-sin"
      mentions: |
        prineville forest-city lulea pop-ams pop-iad pop-sin 2 3 database mirrored | mirrored 3 60s | likes 6 0 0 | database 1 2 0
        1 prineville likes mirrored | 2 forest-city likes mirrored | 3 lulea likes mirrored | 4 pop-ams likes | 2
        mirrored db-prn db-frc db-lla | db-prn 1 3 2 | majority any majority any | 1 | likes db-prn db-frc db-lla ns-a ns-b ns-c
        db-prn 1 6 5 | database 1 2 | 2 | mirrored | mirrored 60s | 60s | prineville 2 3 database mirrored | mirrored 3 0 | likes 6 0 0
        database 1 2 0 | 1 prineville likes mirrored | 2 forest-city likes mirrored | 3 lulea likes mirrored | 4 pop-ams likes | 2
        mirrored db-prn db-frc db-lla | db-prn 1 3 2 | majority any majority any | 1 | likes db-prn db-frc db-lla ns-a ns-b ns-c
        db-prn 1 6 5 | database 1 2 | 2 | mirrored
    - run: whatif --verbose input.yaml isolate lulea
      exit: 0
      facts: |
        leaders={votes=0}
        cuts: isolated=/lulea
        services: name=likes,mirrored status=split
        services: name=database status=at-risk
        groups: service=likes name=likes replicas=6 live=5 status=split writes=yes reads=yes data=safe split_brain=true
            sides=/prineville/prn/db-prn,/forest-city/frc/db-frc,/edge/pop-ams/ns-a,/edge/pop-iad/ns-b,/edge/pop-sin/ns-c,/lulea/lla/db-lla
            rpo_s=0 rto_s=0
        groups: service=database name=database replicas=3 live=2 leader=/prineville/prn/db-prn status=at-risk writes=yes reads=yes
            data=safe rpo_s=0 rto_s=0
        groups: service=mirrored name=mirrored replicas=3 live=2 leader=/prineville/prn/db-prn status=split writes=yes reads=yes data=tail
            split_brain=true sides=/prineville/prn/db-prn,/forest-city/frc/db-frc,/lulea/lla/db-lla rpo_s=null rto_s=0
        advice: service=likes kind=change actions="join lulea"
        advice: service=mirrored kind=change actions="join lulea"
      mentions: |
        lulea 2 3 mirrored | mirrored 1 2 0 | likes 1 2 0 0 | database 1 2 2 0 0 | 1 prineville forest-city edge | 2 lulea likes mirrored
        mirrored db-prn db-lla | db-prn 2 3 1 | 1 | likes db-prn db-lla | db-prn 5 6 1 | database 2 3 1 | mirrored
    - run: whatif --format json input.yaml --scenario october-4
      exit: 0
      facts: |
        leaders={votes=0}
        cuts: isolated=/prineville
        cuts: isolated=/forest-city
        cuts: isolated=/lulea
        cuts: isolated=/edge/pop-ams
        cuts: isolated=/edge/pop-iad
        cuts: isolated=/edge/pop-sin
        services: name=likes,mirrored status=split
        services: name=database status=down
        groups: service=likes name=likes replicas=6 live=1 status=split writes=yes reads=yes data=safe split_brain=true
            sides=/prineville/prn/db-prn,/forest-city/frc/db-frc,/lulea/lla/db-lla,/edge/pop-ams/ns-a,/edge/pop-iad/ns-b,/edge/pop-sin/ns-c
            rpo_s=0 rto_s=0
        groups: service=database name=database replicas=3 live=1 leader=/prineville/prn/db-prn status=down writes=no reads=no data=safe
            rpo_s=0 rto_s=null
        groups: service=mirrored name=mirrored replicas=3 live=1 leader=/prineville/prn/db-prn status=split writes=yes reads=yes data=tail
            fallback=true split_brain=true sides=/prineville/prn/db-prn,/forest-city/frc/db-frc,/lulea/lla/db-lla rpo_s=null rto_s=60
        assumes: service=database
        advice: service=likes kind=change
            actions="join prineville and join forest-city and join lulea and join pop-ams and join pop-iad and join pop-sin"
        advice: service=database kind=change
            actions="join prineville and join forest-city and join lulea and join pop-ams and join pop-iad and join pop-sin"
        advice: service=mirrored kind=change
            actions="join prineville and join forest-city and join lulea and join pop-ams and join pop-iad and join pop-sin"

- name: cut-off-replica-is-not-down
  why: w1 never went down, so it can't come back.
  yaml: |
    faultline: 1
    levels: [site, machine]
    topology: {east: [e1], west: [w1], north: [n1]}
    services:
      db: {system: raft, replicas: [e1, w1]}
  run: whatif FILE cut east west
  exit: 0
  text: ['way out: +end the partition']
  not_text: [is back]

- name: cut-off-and-failed-replicas
  why: One of the missing replicas is down, and the other only cut off.
  yaml: |
    faultline: 1
    levels: [site, machine]
    topology: {east: [e1], west: [w1], north: [n1]}
    services:
      db: {system: raft, replicas: [e1, w1, n1]}
  run: whatif FILE kill north then cut east west
  exit: 0
  text: ['way out: +bring back north\s+or end the partition']
  not_text: [is back]

- name: partition-names-its-sides
  why: >-
    dc1 has 2 of 3 masters, the rest has the majorities of consul and controllers. web needs both, so no side has it. All
    of redis stops without r2.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [a(1..4)], dc2: [b(1..4)], site3: [c1]}
    services:
      consul: {system: consul, replicas: [a1, a2, b1, b2, c1]}
      redis: {system: redis-cluster, shards: {r0: [a1, b1], r1: [a2, a3], r2: [b3, b2]}}
      controllers: {system: kraft, replicas: [a3, b3, c1]}
      kafka: {system: kafka, min.insync.replicas: 2, needs: {controllers: freeze}, replicas: [a3, a4, b4]}
      web: {system: stateless, needs: [consul, redis], replicas: [a1, b1]}
  run: whatif FILE isolate dc1
  exit: 0
  text:
    - "1: dc1 +clients can't write"
    - '2: dc2 and site3 +clients can write only to consul and controllers'
    - 'web +1 of 2 on side 1 +WAITS FOR consul'
    - web +it can't reach consul across the partition
  not_text: [until controllers is back]

- name: partition-names-the-small-side
  why: The other side has too many places to list.
  yaml: |
    faultline: 1
    levels: [dc, node]
    topology: {dc1: [a(1..4)], dc2: [b(1..4)], site3: [c1]}
    services:
      consul: {system: consul, replicas: [a1, a2, b1, b2, c1]}
      redis: {system: redis-cluster, shards: {r0: [a1, b1], r1: [a2, a3], r2: [b3, b2]}}
      controllers: {system: kraft, replicas: [a3, b3, c1]}
      kafka: {system: kafka, min.insync.replicas: 2, needs: {controllers: freeze}, replicas: [a3, a4, b4]}
      web: {system: stateless, needs: [consul, redis], replicas: [a1, b1]}
  run: whatif FILE isolate b1
  exit: 0
  text: ['1: everything but b1 +clients can write\n', "2: b1 +clients can't write"]

- name: unknown-value-adds-a-split-brain-to-a-loss
  why: The failover loses writes anyway. Without fencing, both sides would also keep writing.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1], b: [b1], c: [c1]}
    services:
      db: {write: any, read: any, failover: auto, replicas: [a1, {at: b1, role: standby}]}
    doubts:
      fence: {text: it may not be fenced, reading: value, services: [db], else: {fencing: none}}
  steps:
    - run: whatif FILE isolate a
      exit: 0
      text: [db loses data and is in doubt, it may not be fenced]
    - run: whatif FILE isolate a --assume fence
      exit: 0
      text: [db loses data]
      not_text: [in doubt]

- name: a-quorum-that-waits-is-not-blamed
  why: zb and zc are a majority. They only lack the dependency, in whichever order the replicas are listed.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [za, zb, zc]
    services:
      meta: {system: single, replicas: [za]}
      first: {system: raft, replicas: [za, zb, zc], needs: [meta]}
      last: {system: raft, replicas: [zb, zc, za], needs: [meta]}
  run: whatif FILE isolate za
  exit: 0
  text: ['first +2 on side 2, needs 2 +WAITS FOR meta', 'last +2 on side 2, needs 2 +WAITS FOR meta']

- name: instances-are-counted-on-their-largest-side
  why: Any side can serve them, so the order of the list says nothing.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [za, zb, zc]
    services: {web: {system: stateless, replicas: [za, zb, zc]}}
  run: whatif FILE cut za zb and cut za zc --verbose
  exit: 0
  text: ['web +2 of 3 on side 2']
