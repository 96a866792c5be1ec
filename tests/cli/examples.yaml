- name: topology-active-passive
  steps:
    - run: check ../../../topologies/active-passive.yaml
      exit: 0
      facts: |
        verdict: passed
        files: file=../../../topologies/active-passive.yaml
          services: name=shop-db groups=1 tolerance={writes={region=1 az=2 node=2} reads={region=1 az=2 node=2} data={region=0 az=0 node=0}}
      mentions: |
        shop-db 1s 2min 30s
    - run: whatif --verbose ../../../topologies/active-passive.yaml --scenario region-lost
      exit: 0
      facts: |
        leaders={votes=0}
        services: name=shop-db status=ok
        groups: service=shop-db name=shop-db replicas=4 live=4 leader=/eu-west-1/eu-west-1a/far status=ok writes=yes reads=yes data=stale
            rpo_s=1 rto_s=0
      mentions: |
        us-east-1 shop-db | shop-db 1s 1s 2min 30s | 2 4 | 1s | 2min 30s | 30s 60s 60s | us-east-1 shop-db | shop-db 2 1s 1s 0 | 4
      says: |
        primary up
    - run: whatif --verbose ../../../topologies/active-passive.yaml --scenario planned-switch
      exit: 0
      facts: |
        leaders={votes=0}
        services: name=shop-db status=ok
        groups: service=shop-db name=shop-db replicas=4 live=4 leader=/eu-west-1/eu-west-1a/far status=ok writes=yes reads=yes data=safe
            rpo_s=0 rto_s=0
      mentions: |
        us-east-1 shop-db | shop-db 0 2min | 2 4 | 2min | 60s 60s | us-east-1 shop-db | shop-db 2 0 0
    - run: whatif --verbose ../../../topologies/active-passive.yaml --scenario both-lost
      exit: 0
      facts: |
        verdict: outage
        killed=/us-east-1,/eu-west-1 leaders={votes=0}
        services: name=shop-db status=down
        groups: service=shop-db name=shop-db replicas=4 live=1 leader=/us-east-1/us-east-1a/primary status=down writes=no reads=no
            data=backup rpo_s=86400 rto_s=16290
        advice: service=shop-db kind=change actions="heal us-east-1"
        advice: service=shop-db kind=change actions="heal eu-west-1"
        advice: service=shop-db kind=change actions="restore shop-db on vault"
      mentions: |
        shop-db 24h 24h 4h | 24h | us-east-1 | eu-west-1 1s

- name: topology-availability-arithmetic
  steps:
    - run: check ../../../topologies/availability-arithmetic.yaml
      exit: 0
      facts: |
        verdict: passed
        files: file=../../../topologies/availability-arithmetic.yaml
          services: name=alone groups=1 tolerance={writes={az=0 rack=0 node=0} reads={az=0 rack=0 node=0} data={az=0 rack=0 node=0}}
          services: name=one-rack groups=1 tolerance={writes={az=0 rack=0 node=1} reads={az=0 rack=0 node=1} data={az=0 rack=0 node=1}}
          services: name=three-zones groups=1 tolerance={writes={az=1 rack=1 node=1} reads={az=1 rack=1 node=1} data={az=1 rack=1 node=1}}
          services: name=five-two-two-one,five-on-a-feed groups=1
              tolerance={writes={az=1 rack=2 node=2} reads={az=1 rack=2 node=2} data={az=1 rack=2 node=2}}
          services: name=website groups=1
              tolerance={writes={az=1 rack=1 node=1} reads={az=1 rack=1 node=1} data={az=null rack=null node=null}}
      mentions: |
        three-zones 1 | three-zones 2s | five-two-two-one five-on-a-feed | 2 1 | five-two-two-one five-on-a-feed | 2 2s | alone survive
        one-rack survive | website survive
    - run: whatif --verbose ../../../topologies/availability-arithmetic.yaml --scenario a-zone
      exit: 0
      facts: |
        verdict: outage
        killed=/az-3 leaders={votes=0}
        services: name=alone status=down
        services: name=one-rack,website status=ok
        services: name=three-zones status=at-risk
        services: name=five-two-two-one,five-on-a-feed status=degraded
        groups: service=alone name=alone replicas=1 live=0 leader=/az-3/rack-7/n31 status=down writes=no reads=no data=lost rpo_s=null
            rto_s=null
        groups: service=one-rack name=one-rack replicas=3 live=3 leader=/az-1/rack-1/n11 status=ok writes=yes reads=yes data=safe rpo_s=0
            rto_s=0
        groups: service=three-zones name=three-zones replicas=3 live=2 leader=/az-1/rack-1/n11 status=at-risk writes=yes reads=yes
            data=safe rpo_s=0 rto_s=0
        groups: service=five-two-two-one name=five-two-two-one replicas=5 live=4 leader=/az-1/rack-1/n11 status=degraded writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=five-on-a-feed name=five-on-a-feed replicas=5 live=4 leader=/az-1/rack-1/n11 status=degraded writes=yes reads=yes
            data=safe rpo_s=0 rto_s=0
        groups: service=website name=website replicas=2 live=2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        advice: service=alone kind=change actions="heal az-3"
      mentions: |
        alone 0 1 | three-zones 2 2 0 0 | five-two-two-one 4 3 0 0 | five-on-a-feed 4 3 0 0 | one-rack 3 2 0 0 | website 2 2 0 0 | alone
        three-zones 2 3 | five-two-two-one five-on-a-feed 4 5 | alone az-3

- name: topology-erasure-8-4
  steps:
    - run: check ../../../topologies/erasure-8-4.yaml
      exit: 0
      facts: |
        verdict: passed
        files: file=../../../topologies/erasure-8-4.yaml
          diagnostics: code=FL408 severity=note line=32 column=71 service=objects group=set-0 domains=/dc-1/rack-1,/dc-1/rack-2
          diagnostics: code=FL408 severity=note line=32 column=79 service=objects group=set-0
              domains=/dc-1/rack-1/upper,/dc-1/rack-2/upper,/dc-1/rack-3/upper,/dc-1/rack-4/upper
          services: name=objects groups=1 tolerance={writes={dc=0 rack=1 node=3} reads={dc=0 rack=2 node=4} data={dc=0 rack=2 node=4}}
      mentions: |
        objects
    - run: whatif --verbose ../../../topologies/erasure-8-4.yaml --scenario rack-by-rack
      exit: 0
      facts: |
        verdict: outage
        verdict: outage
        killed=/dc-1/rack-1,/dc-1/rack-2,/dc-1/rack-3 leaders={votes=0}
        services: name=objects status=down
        groups: service=objects name=set-0 replicas=12 live=6 status=down writes=no reads=no data=lost rpo_s=null rto_s=null
        advice: service=objects kind=change actions="heal rack-1 rack-2"
      mentions: |
        rack-1 objects | objects 10 9 0 0 | 10 12 | objects 8 9 0 | 8 9 | rack-1 rack-2 | objects 6 9 | 6 9 | 6 8 | 6 8 | rack-1 rack-2

- name: topology-example
  steps:
    - run: check ../../../topologies/example.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL201]
        files: file=../../../topologies/example.yaml
          diagnostics: code=FL201 severity=error line=64 column=19 service=orders group=orders-2 domains=feed-7
            advice: kind=change
              edits: do=move service=orders shard=orders-2 from=/us-east-1/us-east-1b/dc-b/b-rack-1/b1 to=/us-east-1/us-east-1b/dc-b/b-rack-2/b4
                  role=voter
          diagnostics: code=FL408 severity=note line=64 column=19 service=orders group=orders-2 domains=feed-7
            advice: kind=change
              edits: do=move service=orders shard=orders-2 from=/us-east-1/us-east-1b/dc-b/b-rack-1/b1 to=/us-east-1/us-east-1b/dc-b/b-rack-2/b4
                  role=voter
          services: name=catalogue groups=4
              tolerance={writes={region=0 az=1 dc=1 rack=1 node=1} reads={region=0 az=1 dc=1 rack=1 node=1} data={region=0 az=1 dc=1 rack=1 node=1}}
          services: name=orders groups=6
              tolerance={writes={region=0 az=1 dc=1 rack=1 node=1} reads={region=0 az=2 dc=2 rack=2 node=2} data={region=0 az=2 dc=2 rack=2 node=2}}
          services: name=carts groups=3
              tolerance={writes={region=0 az=1 dc=1 rack=1 node=1} reads={region=0 az=1 dc=1 rack=1 node=1} data={region=0 az=1 dc=1 rack=1 node=1}}
          services: name=billing groups=1
              tolerance={writes={region=1 az=1 dc=1 rack=1 node=1} reads={region=1 az=1 dc=1 rack=1 node=1} data={region=0 az=0 dc=0 rack=0 node=0}}
      mentions: |
        billing 1s 2min 30s | billing 1s 2min 30s | 2 1 9s | catalogue orders carts | orders-2 feed-7 | 1 3 2 | orders-2 b1 b4
    - run: whatif --verbose ../../../topologies/example.yaml --scenario az-outage
      exit: 0
      facts: |
        leaders={votes=0}
        services: name=catalogue,orders,carts,billing status=ok
        groups: service=catalogue name=catalogue-0 replicas=3 live=3 leader=/us-east-1/us-east-1b/dc-b/b-rack-2/b3 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=catalogue name=catalogue-1 replicas=3 live=3 leader=/us-east-1/us-east-1b/dc-b/b-rack-1/b1 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=catalogue name=catalogue-2 replicas=3 live=3 leader=/us-east-1/us-east-1c/dc-c/c-rack-1/c2 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=catalogue name=catalogue-3 replicas=3 live=3 leader=/us-east-1/us-east-1b/dc-b/b-rack-1/b2 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-0,orders-1 replicas=3 live=3 leader=/us-east-1/us-east-1b/dc-b/b-rack-2/b3 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-2 replicas=3 live=3 leader=/us-east-1/us-east-1c/dc-c/c-rack-2/c3 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-3 replicas=3 live=3 leader=/us-east-1/us-east-1b/dc-b/b-rack-2/b4 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-4 replicas=3 live=3 leader=/us-east-1/us-east-1b/dc-b/b-rack-1/b2 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-5 replicas=3 live=3 leader=/us-east-1/us-east-1c/dc-c/c-rack-1/c2 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=carts name=carts-0,carts-1,carts-2 replicas=3 live=3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=billing name=billing replicas=3 live=3 leader=/eu-west-1/eu-west-1a/dc-d/d-rack-1/d1 status=ok writes=yes
            reads=yes data=stale rpo_s=1 rto_s=0
      mentions: |
        us-east-1a billing | billing 1s 1s 2min 30s | catalogue 4 2 2 0 2s | orders 6 2 2 0 9s | carts 3 2 2 0 5s | billing 2 3 | 1s
        catalogue orders carts 2 3 | billing 2min 30s | 30s 60s 60s | catalogue 2s | 1s 1s | orders 9s | 9s | carts 5s | 5s | 2 us-east-1b
        1 eu-west-1a | 2 | b3 2 1 | us-east-1a billing | billing 1 1s 1s 0 | catalogue 4 3 2 0 0 | orders 6 3 2 0 0 | carts 3 3 2 0 0
        billing 3
    - run: whatif --verbose ../../../topologies/example.yaml --scenario the-feed
      exit: 0
      facts: |
        verdict: outage
        killed=feed-7
        services: name=catalogue status=at-risk
        services: name=orders status=read-only
        services: name=carts status=down
        services: name=billing status=ok
        leaders: votes=2
          to: domain=/us-east-1/us-east-1b/dc-b/b-rack-2,/us-east-1/us-east-1c/dc-c/c-rack-1 shards=1
        groups: service=catalogue name=catalogue-0 replicas=3 live=2 leader=/us-east-1/us-east-1b/dc-b/b-rack-2/b3 status=at-risk
            writes=yes reads=yes data=safe rpo_s=0 rto_s=2
        groups: service=catalogue name=catalogue-1 replicas=3 live=2 leader=/us-east-1/us-east-1c/dc-c/c-rack-2/c3 status=at-risk
            writes=yes reads=yes data=safe rpo_s=0 rto_s=2
        groups: service=catalogue name=catalogue-2 replicas=3 live=2 leader=/us-east-1/us-east-1c/dc-c/c-rack-1/c2 status=at-risk
            writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=catalogue name=catalogue-3 replicas=3 live=2 leader=/us-east-1/us-east-1a/dc-a/a-rack-2/a4 status=at-risk
            writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-0,orders-1 replicas=3 live=2 leader=/us-east-1/us-east-1b/dc-b/b-rack-2/b3 status=at-risk
            writes=yes reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=orders name=orders-2 replicas=3 live=1 leader=/us-east-1/us-east-1c/dc-c/c-rack-2/c3 status=read-only writes=no
            reads=yes data=safe rpo_s=0 rto_s=null
        groups: service=orders name=orders-3 replicas=3 live=3 leader=/us-east-1/us-east-1a/dc-a/a-rack-2/a4 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-4 replicas=3 live=2 leader=/us-east-1/us-east-1c/dc-c/c-rack-1/c1 status=at-risk writes=yes
            reads=yes data=safe rpo_s=0 rto_s=9
        groups: service=orders name=orders-5 replicas=3 live=3 leader=/us-east-1/us-east-1c/dc-c/c-rack-1/c2 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=carts name=carts-0 replicas=3 live=1 status=down writes=no reads=no data=tail rpo_s=null rto_s=null
        groups: service=carts name=carts-1,carts-2 replicas=3 live=3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=billing name=billing replicas=3 live=3 leader=/us-east-1/us-east-1a/dc-a/a-rack-2/a3 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        advice: service=orders kind=change actions="heal feed-7"
        advice: service=carts kind=change actions="heal feed-7"
        advice: service=orders kind=change actions="add orders/orders-2 c4"
      mentions: |
        carts-0 1 2 | carts 2 3 3 2 0 0 | orders-2 1 2 0 | orders 3 6 2 2 0 9s | orders 2 6 3 2 0 0 | catalogue 4 2 2 0 2s | billing 1 0 0
        carts-0 1 2 | 2 3 | c2 | orders-2 1 2 | catalogue 2 3 | orders 3 6 orders-0 orders-1 orders-4 | 2 3 | feed-7 | orders-2 c4
        orders 3 6 9s | 9s | catalogue 2s | 1s 1s | 1 b-rack-2 | 1 c-rack-1 | 2 | b3 2 1
    - run: whatif --verbose ../../../topologies/example.yaml --scenario region-outage
      exit: 0
      facts: |
        verdict: outage
        leaders={votes=0}
        services: name=catalogue,orders,carts,billing status=ok
        groups: service=catalogue name=catalogue-0 replicas=3 live=3 leader=/us-east-1/us-east-1a/dc-a/a-rack-1/a1 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=1
        groups: service=catalogue name=catalogue-1 replicas=3 live=3 leader=/us-east-1/us-east-1b/dc-b/b-rack-1/b1 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=1
        groups: service=catalogue name=catalogue-2 replicas=3 live=3 leader=/us-east-1/us-east-1c/dc-c/c-rack-1/c2 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=1
        groups: service=catalogue name=catalogue-3 replicas=3 live=3 leader=/us-east-1/us-east-1a/dc-a/a-rack-2/a4 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=1
        groups: service=orders name=orders-0 replicas=3 live=3 leader=/us-east-1/us-east-1a/dc-a/a-rack-1/a1 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-1 replicas=3 live=3 leader=/us-east-1/us-east-1b/dc-b/b-rack-2/b3 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-2 replicas=3 live=3 leader=/us-east-1/us-east-1c/dc-c/c-rack-2/c3 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-3 replicas=3 live=3 leader=/us-east-1/us-east-1a/dc-a/a-rack-2/a4 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-4 replicas=3 live=3 leader=/us-east-1/us-east-1b/dc-b/b-rack-1/b2 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-5 replicas=3 live=3 leader=/us-east-1/us-east-1c/dc-c/c-rack-1/c2 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=carts name=carts-0,carts-1,carts-2 replicas=3 live=3 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=billing name=billing replicas=3 live=3 leader=/eu-west-1/eu-west-1a/dc-d/d-rack-1/d1 status=ok writes=yes
            reads=yes data=stale rpo_s=1 rto_s=0
      mentions: |
        catalogue 4 0 2 | orders 6 0 2 | carts 3 0 2 | billing 1s 1s 2min 30s | catalogue carts 2 | orders 2 | billing 1 3 | 1s
        catalogue orders carts us-east-1 | billing 2min 30s | 30s 60s 60s | us-east-1 billing | billing 1 1s 1s 0 | catalogue 4 3 2 0 1s
        orders 6 3 2 0 0 | carts 3 3 2 0 0 | billing 3 | catalogue 1s | 1s

- name: topology-five-over-three-regions
  steps:
    - run: check ../../../topologies/five-over-three-regions.yaml
      exit: 0
      facts: |
        verdict: passed
        files: file=../../../topologies/five-over-three-regions.yaml
          services: name=accounts groups=4
              tolerance={writes={region=1 az=2 dc=2 rack=2 node=2} reads={region=1 az=2 dc=2 rack=2 node=2} data={region=1 az=2 dc=2 rack=2 node=2}}
      mentions: |
        accounts 9s
    - run: whatif --verbose ../../../topologies/five-over-three-regions.yaml --scenario home-region-lost
      exit: 0
      facts: |
        leaders={votes=0}
        services: name=accounts status=ok
        groups: service=accounts name=range-0 replicas=5 live=5 leader=/us-east-2/use2-a/dc-use2-a/rack-1/o1 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=accounts name=range-1 replicas=5 live=5 leader=/us-east-2/use2-a/dc-use2-a/rack-1/o2 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=accounts name=range-2 replicas=5 live=5 leader=/us-east-2/use2-b/dc-use2-b/rack-1/o3 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=accounts name=range-3 replicas=6 live=6 leader=/us-east-2/use2-b/dc-use2-b/rack-1/o4 status=ok writes=yes
            reads=yes data=safe rpo_s=0 rto_s=0
      mentions: |
        us-east-1 accounts | accounts 4 3 3 0 9s | 3 5 | 9s | 6s 3s | 4 | w1 1 0 | us-east-1 accounts | accounts 4 5 3 0 0

- name: topology-github-2018
  steps:
    - run: check ../../../topologies/github-2018.yaml
      exit: 0
      facts: |
        verdict: passed
        files: file=../../../topologies/github-2018.yaml
          services: name=orchestrator groups=1
              tolerance={writes={coast=1 site=1 node=1} reads={coast=1 site=1 node=1} data={coast=null site=null node=null}}
          services: name=mysql groups=4
              tolerance={writes={coast=1 site=1 node=2} reads={coast=1 site=1 node=2} data={coast=0 site=0 node=0}}
      mentions: |
        orchestrator 10s | mysql 1s 35s
    - run: whatif --verbose ../../../topologies/github-2018.yaml --scenario october-21
      exit: 0
      facts: |
        leaders={votes=0}
        services: name=orchestrator,mysql status=ok
        groups: service=orchestrator name=orchestrator replicas=3 live=3 leader=/west/west-dc/orch-w1 status=ok writes=yes reads=yes
            data=safe rpo_s=0 rto_s=0
        groups: service=mysql name=cluster-1,cluster-2,cluster-3,cluster-4 replicas=4 live=4 leader=/west/west-dc/mysql-w1 status=ok
            writes=yes reads=yes data=tail rpo_s=null rto_s=0
      mentions: |
        east mysql | mysql 4 1 2 0 | orchestrator 2 2 2 0 10s | 1 east mysql | 2 west cloud | mysql mysql-e1 mysql-w1 | mysql-e1 2 4 2
        orchestrator | orchestrator 2 3 1 | mysql | mysql | orchestrator 10s | 5s 5s | east mysql | mysql 4 3 0 | orchestrator 3 2 0 0
        mysql 4
      says: |
        no new leader can be elected while its dependency orchestrator is not writable from this side of the partition
        the shard resumed without its most recent writes
    - run: whatif --verbose ../../../topologies/github-2018.yaml --scenario east-dead
      exit: 0
      facts: |
        leaders={votes=0}
        services: name=orchestrator,mysql status=ok
        groups: service=orchestrator name=orchestrator replicas=3 live=3 leader=/west/west-dc/orch-w1 status=ok writes=yes reads=yes
            data=safe rpo_s=0 rto_s=0
        groups: service=mysql name=cluster-1,cluster-2,cluster-3,cluster-4 replicas=4 live=4 leader=/west/west-dc/mysql-w1 status=ok
            writes=yes reads=yes data=stale rpo_s=1 rto_s=0
      mentions: |
        east mysql | mysql 4 1 1s 1s 35s | orchestrator 2 2 0 10s | mysql 2 4 | 1s | orchestrator 2 3 | mysql 35s | 10s 20s 5s
        orchestrator 10s | 5s 5s | 5 | mysql-w1 2 0 | east mysql | mysql 4 3 1s 1s 0 | orchestrator 3 2 0 0 | mysql 4
    - run: whatif --verbose ../../../topologies/github-2018.yaml --scenario east-drained
      exit: 0
      facts: |
        leaders={votes=0}
        services: name=orchestrator,mysql status=ok
        groups: service=orchestrator name=orchestrator replicas=3 live=3 leader=/west/west-dc/orch-w1 status=ok writes=yes reads=yes
            data=safe rpo_s=0 rto_s=0
        groups: service=mysql name=cluster-1,cluster-2,cluster-3,cluster-4 replicas=4 live=4 leader=/west/west-dc/mysql-w1 status=ok
            writes=yes reads=yes data=safe rpo_s=0 rto_s=0
      mentions: |
        east mysql | orchestrator 2 2 0 0 | mysql 4 1 0 25s | mysql 2 4 | orchestrator 2 3 | mysql 25s | 20s 5s | 5 | mysql-w1 2 0 | east
        orchestrator 3 2 0 0 | mysql 4 3 0 0

- name: topology-kafka-like
  steps:
    - run: check ../../../topologies/kafka-like.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL101] error[FL201]
        files: file=../../../topologies/kafka-like.yaml
          diagnostics: code=FL420 severity=note line=28 column=3 service=orders
          diagnostics: code=FL101 severity=error line=31 column=25 service=orders group=orders-37 domains=/us-east-1/us-east-1b
            advice: kind=change
              edits: do=move service=orders shard=orders-37 from=/us-east-1/us-east-1b/b-rack-1/b06 to=/us-east-1/us-east-1a/a-rack-2/b03
                  role=voter
          diagnostics: code=FL201 severity=error line=32 column=24 service=orders group=orders-37 domains=/us-east-1/us-east-1b
            advice: kind=change
              edits: do=move service=orders shard=orders-37 from=/us-east-1/us-east-1b/b-rack-1/b06 to=/us-east-1/us-east-1a/a-rack-2/b03
                  role=voter
          diagnostics: code=FL408 severity=note line=32 column=49 service=orders group=orders-37 domains=/us-east-1/us-east-1b
            advice: kind=change
              edits: do=move service=orders shard=orders-37 from=/us-east-1/us-east-1b/b-rack-1/b06 to=/us-east-1/us-east-1a/a-rack-2/b03
                  role=voter
          diagnostics: code=FL408 severity=note line=32 column=53 service=orders group=orders-0,orders-12,orders-24,orders-36,orders-48
              domains=/us-east-1/us-east-1a/a-rack-1/b01,/us-east-1/us-east-1b/b-rack-1/b06
          diagnostics: code=FL408 severity=note line=32 column=53 service=orders group=orders-1,orders-13,orders-25,orders-49
              domains=/us-east-1/us-east-1b/b-rack-1/b05,/us-east-1/us-east-1c/c-rack-1/b10
          diagnostics: code=FL408 severity=note line=32 column=53 service=orders group=orders-2,orders-14,orders-26,orders-38,orders-50
              domains=/us-east-1/us-east-1c/c-rack-1/b09,/us-east-1/us-east-1a/a-rack-1/b02
          diagnostics: code=FL408 severity=note line=32 column=53 service=orders group=orders-3,orders-15,orders-27,orders-39,orders-51
              domains=/us-east-1/us-east-1a/a-rack-1/b02,/us-east-1/us-east-1b/b-rack-2/b07
          diagnostics: code=FL408 severity=note line=32 column=53 service=orders group=orders-4,orders-16,orders-28,orders-40,orders-52
              domains=/us-east-1/us-east-1b/b-rack-1/b06,/us-east-1/us-east-1c/c-rack-2/b11
          diagnostics: code=FL408 severity=note line=32 column=53 service=orders group=orders-5,orders-17,orders-29,orders-41,orders-53
              domains=/us-east-1/us-east-1c/c-rack-1/b10,/us-east-1/us-east-1a/a-rack-2/b03
          diagnostics: code=FL408 severity=note line=32 column=53 service=orders group=orders-6,orders-18,orders-30,orders-42,orders-54
              domains=/us-east-1/us-east-1a/a-rack-2/b03,/us-east-1/us-east-1b/b-rack-2/b08
          diagnostics: code=FL408 severity=note line=32 column=53 service=orders group=orders-7,orders-19,orders-31,orders-43,orders-55
              domains=/us-east-1/us-east-1b/b-rack-2/b07,/us-east-1/us-east-1c/c-rack-2/b12
          diagnostics: code=FL408 severity=note line=32 column=53 service=orders group=orders-8,orders-20,orders-32,orders-44,orders-56
              domains=/us-east-1/us-east-1c/c-rack-2/b11,/us-east-1/us-east-1a/a-rack-2/b04
          diagnostics: code=FL408 severity=note line=32 column=53 service=orders group=orders-9,orders-21,orders-33,orders-45,orders-57
              domains=/us-east-1/us-east-1a/a-rack-2/b04,/us-east-1/us-east-1b/b-rack-1/b05
          diagnostics: code=FL408 severity=note line=32 column=53 service=orders group=orders-10,orders-22,orders-34,orders-46,orders-58
              domains=/us-east-1/us-east-1b/b-rack-2/b08,/us-east-1/us-east-1c/c-rack-1/b09
          diagnostics: code=FL408 severity=note line=32 column=53 service=orders group=orders-11,orders-23,orders-35,orders-47,orders-59
              domains=/us-east-1/us-east-1c/c-rack-2/b12,/us-east-1/us-east-1a/a-rack-1/b01
          diagnostics: code=FL408 severity=note line=32 column=53 service=orders group=orders-37
              domains=/us-east-1/us-east-1b/b-rack-1/b05,/us-east-1/us-east-1b/b-rack-1/b06
          services: name=orders groups=60
              tolerance={writes={region=0 az=0 rack=0 broker=1} reads={region=0 az=1 rack=1 broker=2} data={region=0 az=1 rack=1 broker=2}}
      mentions: |
        orders 2 | orders | orders-37 us-east-1b | orders-37 2 us-east-1b | 1 3 2 | 1 | b05 b06 | orders-37 b06 b03
      says: |
        orders always has a majority of controllers
        these replicas are on broker b05 and broker b06
    - run: whatif --verbose ../../../topologies/kafka-like.yaml --scenario az-outage
      exit: 0
      facts: |
        verdict: outage
        leaders={votes=0}
        services: name=orders status=ok
        groups: service=orders name=orders-0,orders-12,orders-24,orders-36,orders-48 replicas=3 live=3
            leader=/us-east-1/us-east-1a/a-rack-1/b01 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-1,orders-5,orders-13,orders-17,orders-25,orders-29,orders-41,orders-49,orders-53 replicas=3
            live=3 leader=/us-east-1/us-east-1c/c-rack-1/b10 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders
            name=orders-2,orders-10,orders-14,orders-22,orders-26,orders-34,orders-37,orders-38,orders-46,orders-50,orders-58 replicas=3
            live=3 leader=/us-east-1/us-east-1c/c-rack-1/b09 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-3,orders-15,orders-27,orders-39,orders-51 replicas=3 live=3
            leader=/us-east-1/us-east-1a/a-rack-1/b02 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-4,orders-8,orders-16,orders-20,orders-28,orders-32,orders-40,orders-44,orders-52,orders-56
            replicas=3 live=3 leader=/us-east-1/us-east-1c/c-rack-2/b11 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-6,orders-18,orders-30,orders-42,orders-54 replicas=3 live=3
            leader=/us-east-1/us-east-1a/a-rack-2/b03 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-7,orders-11,orders-19,orders-23,orders-31,orders-35,orders-43,orders-47,orders-55,orders-59
            replicas=3 live=3 leader=/us-east-1/us-east-1c/c-rack-2/b12 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-9,orders-21,orders-33,orders-45,orders-57 replicas=3 live=3
            leader=/us-east-1/us-east-1a/a-rack-2/b04 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        assumes: service=orders
        assumes: service=orders run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
      mentions: |
        orders-37 1 2 0 | orders 59 60 2 2 0 9s | orders-37 1 2 | orders 59 60 orders-0 orders-1 orders-2 56 | 2 3 | orders-37 us-east-1b
        orders 59 60 9s | 9s | 20 us-east-1c | b09 11 5 | us-east-1b orders | orders 60 3 2 0 0
    - run: whatif --verbose ../../../topologies/kafka-like.yaml --scenario rolling-restart
      exit: 0
      facts: |
        leaders={votes=0}
        services: name=orders status=ok
        groups: service=orders
            name=orders-0,orders-4,orders-12,orders-16,orders-24,orders-28,orders-36,orders-37,orders-40,orders-48,orders-52 replicas=3
            live=3 leader=/us-east-1/us-east-1b/b-rack-1/b06 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-1,orders-5,orders-13,orders-17,orders-25,orders-29,orders-41,orders-49,orders-53 replicas=3
            live=3 leader=/us-east-1/us-east-1c/c-rack-1/b10 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-2,orders-3,orders-14,orders-15,orders-26,orders-27,orders-38,orders-39,orders-50,orders-51
            replicas=3 live=3 leader=/us-east-1/us-east-1a/a-rack-1/b02 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-6,orders-18,orders-30,orders-42,orders-54 replicas=3 live=3
            leader=/us-east-1/us-east-1a/a-rack-2/b03 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-7,orders-19,orders-31,orders-43,orders-55 replicas=3 live=3
            leader=/us-east-1/us-east-1b/b-rack-2/b07 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-8,orders-20,orders-32,orders-44,orders-56 replicas=3 live=3
            leader=/us-east-1/us-east-1c/c-rack-2/b11 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-9,orders-21,orders-33,orders-45,orders-57 replicas=3 live=3
            leader=/us-east-1/us-east-1a/a-rack-2/b04 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-10,orders-22,orders-34,orders-46,orders-58 replicas=3 live=3
            leader=/us-east-1/us-east-1b/b-rack-2/b08 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=orders name=orders-11,orders-23,orders-35,orders-47,orders-59 replicas=3 live=3
            leader=/us-east-1/us-east-1c/c-rack-2/b12 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        assumes: service=orders
        assumes: service=orders run="grep -h 'acks = ' LOG" setting=acks allowed=-1,all
      mentions: |
        b01 orders | orders 15 60 2 2 0 0 | orders 45 60 3 2 0 0 | orders 15 60 orders-0 orders-7 orders-11 12 | 2 3 | 5 b06 | b06 10 5
        b01 b05 orders | orders 15 60 2 2 0 0 | orders 45 60 3 2 0 0 | orders 15 60 orders-1 orders-8 orders-9 12 | 2 3 | 4 b10 | 1 b06
        b10 9 5 | b05 b09 orders | orders 16 60 2 2 0 0 | orders 44 60 3 2 0 0 | orders 16 60 orders-2 orders-6 orders-10 13 | 2 3 | 5 b02
        b02 10 5 | b09 orders | orders 60 3 2 0 0

- name: topology-majority-of-majorities
  steps:
    - run: check ../../../topologies/majority-of-majorities.yaml
      exit: 0
      facts: |
        verdict: passed
        files: file=../../../topologies/majority-of-majorities.yaml
          services: name=hierarchical groups=1 tolerance={writes={region=1 node=3} reads={region=1 node=3} data={region=1 node=3}}
          services: name=plain groups=1 tolerance={writes={region=1 node=4} reads={region=1 node=4} data={region=1 node=4}}
      mentions: |
        hierarchical 2s | plain 2s
    - run: whatif --verbose ../../../topologies/majority-of-majorities.yaml --scenario two-and-two
      exit: 0
      facts: |
        verdict: outage
        killed=/europe/e1,/europe/e2,/asia/f1,/asia/f2 leaders={votes=1}
        services: name=hierarchical status=down
        services: name=plain status=at-risk
        groups: service=hierarchical name=hierarchical replicas=9 live=5 leader=/europe/e1 status=down writes=no reads=no data=tail
            rpo_s=null rto_s=null
        groups: service=plain name=plain replicas=9 live=5 leader=/europe/e3 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=2
        advice: service=hierarchical kind=change actions="heal e1"
        advice: service=hierarchical kind=change actions="heal e2"
        advice: service=hierarchical kind=change actions="heal f1"
        advice: service=hierarchical kind=change actions="heal f2"
        advice: service=hierarchical kind=change actions="accept hierarchical"
      mentions: |
        hierarchical 1 2 | plain 5 5 0 2s | hierarchical 1 3 2 europe 1 2 | 4 9 | plain 5 9 | hierarchical e1 e2 f1 f2 | e3 f3 g1 g2 g3
        plain 2s | 1s 1s
      says: |
        1 region

- name: topology-one-building
  steps:
    - run: check ../../../topologies/one-building.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL201] error[FL202]
        files: file=../../../topologies/one-building.yaml
          diagnostics: code=FL201 severity=error line=30 column=21 service=tickets group=tickets-0,tickets-1 domains=water-loop
            advice: kind=lacks lacks={service=tickets level=zone count=2 inside=/europe-west9 replicas=0 moves=2}
            advice: kind=accept
              edits: do=set service=tickets key=survive value=[zone]
          diagnostics: code=FL202 severity=error line=30 column=21 service=tickets group=tickets-0,tickets-1 domains=water-loop
            advice: kind=lacks lacks={service=tickets level=zone count=2 inside=/europe-west9 replicas=0 moves=2}
            advice: kind=accept
              edits: do=set service=tickets key=survive value=[zone]
          services: name=tickets groups=2
              tolerance={writes={region=0 zone=1 node=1} reads={region=0 zone=1 node=1} data={region=0 zone=1 node=1}}
          services: name=archive groups=1
              tolerance={writes={region=0 zone=1 node=1} reads={region=0 zone=1 node=1} data={region=0 zone=1 node=1}}
      mentions: |
        1 1 2s | tickets | tickets-0 | tickets-0 | 2 tickets-0 tickets-1 | 1 3 2 | 2 | 2 tickets | tickets
      says: |
        2 more zones for tickets
    - run: whatif --verbose ../../../topologies/one-building.yaml --scenario april-2023
      exit: 0
      facts: |
        verdict: outage
        verdict: outage
        killed=the-building,water-loop leaders={votes=0}
        services: name=tickets,archive status=down
        groups: service=tickets name=tickets-0 replicas=3 live=0 leader=/europe-west9/europe-west9-a/a-1 status=down writes=no reads=no
            data=lost rpo_s=null rto_s=null
        groups: service=tickets name=tickets-1 replicas=3 live=0 leader=/europe-west9/europe-west9-b/b-2 status=down writes=no reads=no
            data=lost rpo_s=null rto_s=null
        groups: service=archive name=archive replicas=4 live=1 leader=/europe-west9/europe-west9-a/a-1 status=down writes=no reads=no
            data=stale rpo_s=5 rto_s=null
        advice: service=tickets kind=change actions="heal the-building water-loop"
        advice: service=archive kind=change actions="heal the-building water-loop"
        advice: service=archive kind=change actions="accept archive"
      mentions: |
        tickets 2 1 2 | archive 1 2 | tickets 1 2 | 2 3 | archive 1 2 | 2 3 | c-1 w-1 | tickets | archive c-1 w-1 | tickets 2 0 2
        archive 0 2 5s 5s | tickets 2 | archive 2 | 5s | w-1 | archive w-1
      says: |
        outage: if water-loop fails, both services stop; 2 may lose data.
        bring back the-building and water-loop

- name: topology-raft-three-azs
  steps:
    - run: check ../../../topologies/raft-three-azs.yaml
      exit: 0
      facts: |
        verdict: passed
        files: file=../../../topologies/raft-three-azs.yaml
          services: name=kv groups=6 tolerance={writes={region=0 az=1 node=1} reads={region=0 az=1 node=1} data={region=0 az=1 node=1}}
          services: name=meta groups=1 tolerance={writes={region=0 az=1 node=2} reads={region=0 az=1 node=2} data={region=0 az=1 node=2}}
      mentions: |
        kv 2s | meta 2s
    - run: whatif --verbose ../../../topologies/raft-three-azs.yaml --scenario one-by-one
      exit: 0
      facts: |
        verdict: outage
        leaders={votes=0}
        services: name=kv,meta status=ok
        groups: service=kv name=kv-0,kv-5 replicas=3 live=3 leader=/us-east-1/us-east-1c/c-1 status=ok writes=yes reads=yes data=safe
            rpo_s=0 rto_s=0
        groups: service=kv name=kv-1 replicas=3 live=3 leader=/us-east-1/us-east-1c/c-2 status=ok writes=yes reads=yes data=safe rpo_s=0
            rto_s=0
        groups: service=kv name=kv-2 replicas=3 live=3 leader=/us-east-1/us-east-1c/c-3 status=ok writes=yes reads=yes data=safe rpo_s=0
            rto_s=0
        groups: service=kv name=kv-3 replicas=3 live=3 leader=/us-east-1/us-east-1a/a-2 status=ok writes=yes reads=yes data=safe rpo_s=0
            rto_s=0
        groups: service=kv name=kv-4 replicas=3 live=3 leader=/us-east-1/us-east-1b/b-2 status=ok writes=yes reads=yes data=safe rpo_s=0
            rto_s=0
        groups: service=meta name=meta replicas=5 live=5 leader=/us-east-1/us-east-1a/a-2 status=ok writes=yes reads=yes data=safe rpo_s=0
            rto_s=0
      mentions: |
        a-1 kv | kv 3 6 2 2 0 2s | kv 3 6 3 2 0 0 | meta 4 3 0 2s | kv 3 6 kv-0 kv-4 kv-5 | 2 3 | meta 4 5 | kv 3 6 2s | 1s 1s | meta 2s
        1s 1s | 2 | b-1 2 1 | kv-0 1 2 0 | kv 3 6 2 2 0 2s | kv 2 6 3 2 0 0 | meta 3 3 0 0 | kv-0 1 2 | kv 3 6 kv-1 kv-4 kv-5 | 2 3
        meta 3 5 | kv-0 a-1 b-1 | c-1 | kv 3 6 2s | 1s 1s | a-1 kv | kv 2 6 2 2 0 1s | kv 4 6 3 2 0 0 | meta 4 3 0 0 | kv 2 6 kv-0 kv-1
        2 3 | meta 4 5 | kv 2 6 1s | 1s | b-1 | kv 6 3 2 0 0 | meta 5 3 0 0
    - run: whatif --verbose ../../../topologies/raft-three-azs.yaml --scenario zone-then-node
      exit: 0
      facts: |
        verdict: outage
        killed=/us-east-1/us-east-1a,/us-east-1/us-east-1b/b-1 leaders={votes=0}
        services: name=kv,meta status=down
        groups: service=kv name=kv-0,kv-1 replicas=3 live=1 leader=/us-east-1/us-east-1b/b-1 status=down writes=no reads=no data=safe
            rpo_s=0 rto_s=null
        groups: service=kv name=kv-2 replicas=3 live=2 leader=/us-east-1/us-east-1c/c-3 status=at-risk writes=yes reads=yes data=safe
            rpo_s=0 rto_s=0
        groups: service=kv name=kv-3 replicas=3 live=2 leader=/us-east-1/us-east-1b/b-3 status=at-risk writes=yes reads=yes data=safe
            rpo_s=0 rto_s=0
        groups: service=kv name=kv-4 replicas=3 live=2 leader=/us-east-1/us-east-1b/b-2 status=at-risk writes=yes reads=yes data=safe
            rpo_s=0 rto_s=0
        groups: service=kv name=kv-5 replicas=3 live=2 leader=/us-east-1/us-east-1c/c-1 status=at-risk writes=yes reads=yes data=safe
            rpo_s=0 rto_s=0
        groups: service=meta name=meta replicas=5 live=2 leader=/us-east-1/us-east-1b/b-1 status=down writes=no reads=no data=safe rpo_s=0
            rto_s=null
        advice: service=kv kind=change actions="heal us-east-1a"
        advice: service=kv kind=change actions="heal b-1"
        advice: service=meta kind=change actions="heal us-east-1a"
        advice: service=meta kind=change actions="heal b-1"
        advice: service=kv kind=change actions="accept kv"
        advice: service=meta kind=change actions="accept meta"
      mentions: |
        us-east-1a | kv 6 2 2 0 2s | meta 3 3 0 2s | kv 2 3 | meta 3 5 | meta 2s | 1s 1s | kv 2s | 1s 1s | 3 | c-1 2 1 | kv 2 6 1 2 0
        kv 4 6 2 2 0 0 | meta 2 3 0 | kv 2 6 kv-0 kv-1 | 1 2 | meta 2 3 | kv 4 6 kv-2 kv-3 kv-4 kv-5 | 2 3 | us-east-1a b-1 | kv 2 6
        meta b-2 c-1

- name: topology-raft-two-azs
  run: check ../../../topologies/raft-two-azs.yaml
  exit: 1
  facts: |
    verdict: failed
    printed: error[FL201]*2 error[FL202]*2
    files: file=../../../topologies/raft-two-azs.yaml
      diagnostics: code=FL201 severity=error line=21 column=15 service=three group=three domains=/us-east-1/us-east-1a
        advice: kind=lacks lacks={service=three level=az count=1 inside=/us-east-1 replicas=0 moves=1}
        advice: kind=accept
          edits: do=set service=three key=survive value=[node]
      diagnostics: code=FL202 severity=error line=21 column=15 service=three group=three domains=/us-east-1/us-east-1a
        advice: kind=lacks lacks={service=three level=az count=1 inside=/us-east-1 replicas=0 moves=1}
        advice: kind=accept
          edits: do=set service=three key=survive value=[node]
      diagnostics: code=FL201 severity=error line=25 column=15 service=five group=five domains=/us-east-1/us-east-1a
        advice: kind=lacks lacks={service=five level=az count=1 inside=/us-east-1 replicas=0 moves=1}
        advice: kind=accept
          edits: do=set service=five key=survive value=[node]
      diagnostics: code=FL202 severity=error line=25 column=15 service=five group=five domains=/us-east-1/us-east-1a
        advice: kind=lacks lacks={service=five level=az count=1 inside=/us-east-1 replicas=0 moves=1}
        advice: kind=accept
          edits: do=set service=five key=survive value=[node]
      services: name=three groups=1 tolerance={writes={region=0 az=0 node=1} reads={region=0 az=0 node=1} data={region=0 az=0 node=1}}
      services: name=five groups=1 tolerance={writes={region=0 az=0 node=2} reads={region=0 az=0 node=2} data={region=0 az=0 node=2}}
      services: name=with-a-witness groups=1
          tolerance={writes={region=0 az=1 node=2} reads={region=0 az=1 node=2} data={region=0 az=1 node=2}}
  mentions: |
    1 2s | us-east-1a | us-east-1a | 1 3 2 | 2 | 1 | five us-east-1a | five us-east-1a | 2 5 3 | 3 | five 1 | five

- name: topology-six-copies
  steps:
    - run: check ../../../topologies/six-copies.yaml
      exit: 0
      facts: |
        verdict: passed
        files: file=../../../topologies/six-copies.yaml
          services: name=volume groups=10 tolerance={writes={az=1 node=2} reads={az=1 node=3} data={az=1 node=3}}
      mentions: |
        volume 1s
    - run: whatif --verbose ../../../topologies/six-copies.yaml --scenario az-plus-one
      exit: 0
      facts: |
        verdict: outage
        killed=/az-1,/az-2/s3 leaders={votes=0}
        services: name=volume status=read-only
        groups: service=volume name=segment-0,segment-1,segment-2,segment-3,segment-4,segment-5,segment-6,segment-7,segment-8,segment-9
            replicas=6 live=3 status=read-only writes=no reads=yes data=safe rpo_s=0 rto_s=null
        advice: service=volume kind=change actions="heal az-1"
        advice: service=volume kind=change actions="heal s3"
      mentions: |
        az-1 volume | volume 10 4 4 0 1s | 4 6 | 1s | 1s | volume 10 3 4 0 | 3 4 | az-1 s3
    - run: whatif --verbose ../../../topologies/six-copies.yaml kill az-1
      exit: 0
      facts: |
        killed=/az-1 leaders={votes=0}
        services: name=volume status=at-risk
        groups: service=volume name=segment-0,segment-1,segment-2,segment-3,segment-4,segment-5,segment-6,segment-7,segment-8,segment-9
            replicas=6 live=4 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=1
      mentions: |
        az-1 volume | volume 10 4 4 0 1s | 4 6 | 1s | 1s

- name: topology-two-azs
  steps:
    - run: check ../../../topologies/two-azs.yaml
      exit: 0
      facts: |
        verdict: passed
        printed: note[FL407]
        files: file=../../../topologies/two-azs.yaml
          diagnostics: code=FL407 severity=note line=26 column=3 service=orders group=orders-0,orders-1,orders-2,orders-3
            advice: kind=lacks lacks={service=orders level=az count=1 replicas=0 moves=0}
          services: name=orders groups=4
              tolerance={writes={az=0 datacenter=0 rack=1 node=1} reads={az=0 datacenter=0 rack=1 node=1} data={az=0 datacenter=0 rack=1 node=1}}
          services: name=catalogue groups=1
              tolerance={writes={az=0 datacenter=0 rack=1 node=1} reads={az=0 datacenter=0 rack=1 node=1} data={az=1 datacenter=1 rack=2 node=2}}
          services: name=sessions groups=1
              tolerance={writes={az=1 datacenter=1 rack=1 node=1} reads={az=1 datacenter=1 rack=1 node=1} data={az=0 datacenter=0 rack=0 node=0}}
      mentions: |
        orders-0 | 4 orders-0 orders-1 orders-2 orders-3 | orders | orders 2s | catalogue 2s | sessions 1s 30s 1s 30s
    - run: whatif --verbose ../../../topologies/two-azs.yaml --scenario az-outage
      exit: 0
      facts: |
        verdict: outage
        leaders={votes=0}
        services: name=orders,catalogue,sessions status=ok
        groups: service=orders name=orders-0,orders-1,orders-2,orders-3 replicas=3 live=3 leader=/AZ-1/DATACENTER-1/RACK1/a1 status=ok
            writes=yes reads=yes data=safe rpo_s=0 rto_s=1
        groups: service=catalogue name=catalogue replicas=4 live=4 leader=/AZ-1/DATACENTER-1/RACK1/a2 status=ok writes=yes reads=yes
            data=safe rpo_s=0 rto_s=1
        groups: service=sessions name=sessions replicas=2 live=2 leader=/AZ-2/DATACENTER-2/RACK2/b4 status=ok writes=yes reads=yes
            data=stale rpo_s=1 rto_s=0
      mentions: |
        orders 4 1 2 | catalogue 2 3 0 | sessions 1s 1s 30s | orders 1 2 | 2 3 | catalogue 2 3 | AZ-1 | sessions 1 2 | 1s | orders AZ-1
        catalogue AZ-1 | b1 b3 | sessions 30s | 10s 20s | AZ-1 sessions | sessions 1 1s 1s 0 | orders 4 3 2 0 1s | catalogue 4 3 0 1s
        sessions | orders catalogue 1s | 1s
      says: |
        AZ-1 has no replica, and each az needs one to write
    - run: whatif --verbose ../../../topologies/two-azs.yaml --scenario rack-work
      exit: 0
      facts: |
        drained=/AZ-1/DATACENTER-1/RACK2
        services: name=orders,catalogue,sessions status=at-risk
        leaders: votes=1.58333
          to: domain=/AZ-2/DATACENTER-2/RACK2 shards=1
        groups: service=orders name=orders-0,orders-1,orders-2,orders-3 replicas=3 live=2 leader=/AZ-1/DATACENTER-1/RACK1/a1
            status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=catalogue name=catalogue replicas=4 live=3 leader=/AZ-1/DATACENTER-1/RACK1/a2 status=at-risk writes=yes reads=yes
            data=safe rpo_s=0 rto_s=0
        groups: service=sessions name=sessions replicas=2 live=1 leader=/AZ-2/DATACENTER-2/RACK2/b4 status=at-risk writes=yes reads=yes
            data=safe rpo_s=0 rto_s=20
      mentions: |
        DATACENTER-1 RACK1 2 3 | orders 4 2 2 0 0 | catalogue 3 3 0 0 | sessions 1 0 0 | orders 2 3 | catalogue 3 4 | 5 | a3 2 0 | heal 3
        orders 4 3 2 0 0 | catalogue 4 3 0 0 | sessions 1 0 0 | DATACENTER-1 RACK2 sessions | sessions 0 20s | orders 4 2 2 0 0
        catalogue 3 3 0 0 | sessions 1 2 | orders 2 3 | catalogue 3 4 | sessions 20s | 20s | 1 DATACENTER-2 RACK2 | 2 | b4 1 0
      says: |
        at risk: if DATACENTER-1/RACK1 is drained, 2 of 3 services have no spare.
