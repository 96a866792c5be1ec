- name: can-kubernetes
  fixture: can-kubernetes
  steps:
    # no pod keeps data
    - run: can nodes.json web.json drain w1
      exit: 0
      facts: |
        verdict: yes
        can=true no_spare=0 settled=true drain={command="kubectl drain w1 --ignore-daemonsets"} answer=yes
        doubts: id=kubernetes-web.shop reading=eviction
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        w1 | shop
      says: |
        yes: w1 can be drained. No service stops because of it.
    - run: can web.json drain w1
      exit: 0
      facts: |
        verdict: yes
        can=true no_spare=0 settled=true answer=yes
        doubts: id=kubernetes-skipped reading=none
        doubts: id=kubernetes-web.shop reading=eviction
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        3 | shop
      says: |
        yes: w1 can be drained. No service uses it.
    - run: can nodes.json drain w1
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL092]
        files: file=nodes.json
          diagnostics: code=FL092 severity=error file=nodes.json
      says: |
        the exports list machines, but no shards or members, so there is nothing to check
        add another export; 'faultline import --how kubernetes' shows what to run
    # pods that may keep data in memory
    - run: can nodes.json cache.json drain w1
      exit: 1
      facts: |
        verdict: no
        settled=true answer=unknown
        doubts: id=kubernetes-cache.shop reading=more decides=true
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        cache.shop 2 3 | cache.shop
    - run: can nodes.json cache.json --format json drain w1
      exit: 1
      facts: |
        settled=true answer=unknown
        doubts: id=kubernetes-cache.shop reading=more decides=true
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
    - run: can nodes.json cache.json drain w1 w2 w3
      exit: 1
      facts: |
        verdict: no
        settled=true answer=no
        stops: service=cache.shop name=cache.shop harm=writes
        assumes: service=cache.shop
        doubts: id=kubernetes-cache.shop reading=more
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        cache.shop 0 3
      says: |
        pods that keep no data, because they have no volumes
    # on volumes that may be local, in a directory of the node, and on a volume that pods share
    - run: import nodes.json volumes.json
      exit: 0
      facts: |
        faultline: 1
        title: Kubernetes, from nodes.json and volumes.json
        levels: [az, node]
        topology:
          a: [w1]
          b: [w2]
          c: [w3]
        services:
          blog.shop:
            system: load-balancer
            survive: {writes: [az], reads: [az], data: [az]}
            replicas: [w1, w2]
          db.shop:
            system: load-balancer
            rebuild: 1
            ack: insync
            survive: {writes: [az], reads: [az]}
            replicas: [w1, w2]
          files.shop:
            system: load-balancer
            rebuild: 1
            ack: insync
            survive: {writes: [az], reads: [az]}
            replicas: [w1, w2]
        doubts:
          kubernetes-db.shop:
            reading: more
            machines: [w1, w2]
          kubernetes-files.shop:
            reading: more
            machines: [w1, w2]
          kubernetes-namespaces:
            reading: none
            run: kubectl get pods -A -o json
          kubernetes-no-budgets:
            reading: none
            run: kubectl get poddisruptionbudgets -A -o json
      mentions: |
        3 | 3 | shop
      says: |
        volumes.json: Kubernetes, kubectl get: 3 shards, no machines
    - run: check nodes.json volumes.json
      exit: 1
      facts: |
        verdict: failed
        printed: warning[FL430]*2
        files: file="nodes.json volumes.json"
          diagnostics: code=FL430 severity=warning file=nodes.json times=2
          services: name=blog.shop groups=1 tolerance={writes={az=1 node=1} reads={az=1 node=1} data={az=null node=null}}
          services: name=db.shop,files.shop groups=1 tolerance={writes={az=1 node=1} reads={az=1 node=1} data={az=1 node=1}}
      mentions: |
        blog.shop db.shop files.shop | 6s | blog.shop 6s | db.shop | files.shop
    - run: whatif --verbose nodes.json volumes.json kill w1
      exit: 0
      facts: |
        killed=/a/w1 leaders={votes=0}
        services: name=blog.shop,db.shop,files.shop status=at-risk
        groups: service=blog.shop name=blog.shop replicas=2 live=1 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=6
        groups: service=db.shop name=db.shop replicas=2 live=1 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=6
        groups: service=files.shop name=files.shop replicas=2 live=1 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=6
        doubts: id=kubernetes-db.shop reading=more decides=true
        doubts: id=kubernetes-files.shop reading=more decides=true
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        w1 | blog.shop 1 2 0 6s | db.shop 1 1 0 6s | files.shop 1 1 0 6s | blog.shop 1 2 | db.shop files.shop 1 2 | 1 db.shop | 2 files.shop
        1 | 2 | 1 | 2 | blog.shop db.shop files.shop 6s | 6s
      says: |
        unknown: can't tell what happens if w1 fails.
        1 of 2 instances is up
        if a shard that isn't listed has no spare, the result is worse

- name: can-kubernetes-budgets
  fixture: can-kubernetes-budgets
  steps:
    # the drain waits for web, restarts wiki, and is blocked by cart
    - run: can cluster.json pdb.json drain w1
      exit: 0
      facts: |
        verdict: yes
        can=true no_spare=0 next={domain=/z2/w2 stops=1 loses=1} settled=true drain={command="kubectl drain w1 --ignore-daemonsets"}
            answer=yes
        doubts: id=kubernetes-ledger.db reading=more
        doubts: id=kubernetes-wiki.db reading=more
        doubts: id=kubernetes-budget-ledger.db reading=budget run="kubectl get poddisruptionbudgets -A"
        doubts: id=kubernetes-budget-web.db reading=budget run="kubectl get poddisruptionbudgets -A"
        doubts: id=kubernetes-budget-cart.db reading=budget run="kubectl get poddisruptionbudgets -A"
      mentions: |
        ledger.db 2 1 | w1 | ledger.db 1 | 1 | 2
      says: |
        budgets:
        pods don't show how ledger.db replicates its data, but by its disruption budget, it can spare 1 pod
        the drain waits while 2 pods move, and they have room
    - run: can cluster.json pdb.json drain w2
      exit: 0
      facts: |
        verdict: yes
        can=true no_spare=0 next={domain=/z2/w2 stops=0 loses=1} settled=true
            drain={command="kubectl drain w2 --ignore-daemonsets" restarts=wiki.db} answer=yes
        doubts: id=kubernetes-ledger.db reading=more
        doubts: id=kubernetes-wiki.db reading=more
        doubts: id=kubernetes-budget-ledger.db reading=budget run="kubectl get poddisruptionbudgets -A"
        doubts: id=kubernetes-budget-web.db reading=budget run="kubectl get poddisruptionbudgets -A"
        doubts: id=kubernetes-budget-cart.db reading=budget run="kubectl get poddisruptionbudgets -A"
      mentions: |
        ledger.db 2 1 | w2 | ledger.db 1
      says: |
        wiki.db restarts elsewhere
        wiki.db is down while its only pod restarts, which its disruption budget permits
    - run: can cluster.json pdb.json drain w3
      exit: 1
      facts: |
        verdict: no
        instead=/z2,/z4 settled=true answer=no
        doubts: id=kubernetes-budget-cart.db reading=budget run="kubectl get poddisruptionbudgets -A" decides=true
        doubts: id=kubernetes-ledger.db reading=more
        doubts: id=kubernetes-wiki.db reading=more
        doubts: id=kubernetes-budget-ledger.db reading=budget run="kubectl get poddisruptionbudgets -A"
        doubts: id=kubernetes-budget-web.db reading=budget run="kubectl get poddisruptionbudgets -A"
      mentions: |
        ledger.db 2 1 | 1 1 | z2 z4
      says: |
        no: w3 can't be drained. A disruption budget forbids it.
    - run: can cluster.json pdb.json drain w3 --format json
      exit: 1
      facts: |
        instead=/z2,/z4 settled=true answer=no
        doubts: id=kubernetes-budget-cart.db reading=budget run="kubectl get poddisruptionbudgets -A" decides=true
        doubts: id=kubernetes-ledger.db reading=more
        doubts: id=kubernetes-wiki.db reading=more
        doubts: id=kubernetes-budget-ledger.db reading=budget run="kubectl get poddisruptionbudgets -A"
        doubts: id=kubernetes-budget-web.db reading=budget run="kubectl get poddisruptionbudgets -A"
    - run: can cluster.json pdb.json drain w1 w2
      exit: 1
      facts: |
        verdict: no
        instead=/z4 part=/z2/w2 settled=true answer=unknown
        doubts: id=kubernetes-ledger.db reading=more decides=true
        doubts: id=kubernetes-budget-ledger.db reading=budget run="kubectl get poddisruptionbudgets -A" decides=true
        doubts: id=kubernetes-budget-web.db reading=budget run="kubectl get poddisruptionbudgets -A" decides=true
        doubts: id=kubernetes-wiki.db reading=more
        doubts: id=kubernetes-budget-cart.db reading=budget run="kubectl get poddisruptionbudgets -A"
      mentions: |
        ledger.db 1 1 | 1 ledger.db 1 | 2 1 | 3 1 | 1 | 2 | 3 | 1 | 2 | 3 | w2
      says: |
        if it can't spare more, it would stop
        if an evicted pod doesn't become ready elsewhere, the drain would never end
        --assume kubernetes-budget-ledger.db
    - run: check cluster.json
      exit: 1
      facts: |
        verdict: failed
        printed: warning[FL430]
        files: file=cluster.json
          diagnostics: code=FL430 severity=warning file=cluster.json
          services: name=ledger.db groups=1 tolerance={writes={az=2 node=2} reads={az=2 node=2} data={az=2 node=2}}
          services: name=wiki.db groups=1 tolerance={writes={az=0 node=0} reads={az=0 node=0} data={az=0 node=0}}
          room: level=none room=yes pending=0 cpu=0.25 memory=0.0625
          room: level=zone domain=z1,z2,z3 room=yes pending=0 cpu=0.333333 memory=0.0833333 waits_for_disks=true
          room: level=zone domain=z4 room=yes pending=0 cpu=0.333333 memory=0.0833333
          room: level=node domain=w1,w2,w3 room=yes pending=0 cpu=0.333333 memory=0.0833333 waits_for_disks=true
          room: level=node domain=w4 room=yes pending=0 cpu=0.333333 memory=0.0833333
      mentions: |
        25% 6% | z1 33% 8% | w1 33% 8% | 5 7 | ledger.db 6s | wiki.db | ledger.db
      says: |
        Room
        Pending
        CPU
        Memory
        not counted: pods that wait for their disks until a failed zone or node returns
        StatefulSets replace a pod only after its failed Node is deleted
        pods without a request for CPU or memory: 5 of 7; these need more room than is shown
        failed: the input doesn't show everything (1 warning, 1 requirement is met)
    # imported.yaml is this output; it has the budgets, but not the room on nodes
    - run: import cluster.json pdb.json
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: Kubernetes, from cluster.json and pdb.json
        levels: [az, node]
        topology:
          z1: [w1]
          z2: [w2]
          z3: [w3]
          z4: [w4]
        services:
          ledger.db:
            system: load-balancer
            rebuild: 1
            ack: insync
            survive: {writes: [az], reads: [az]}
            replicas: [w1, w2, w3]
          wiki.db:
            system: primary-backup
            replicas: [w2]
        doubts:
          kubernetes-skipped:
            reading: none
          kubernetes-ledger.db:
            reading: more
            machines: [w1, w2, w3]
            spare: 1
          kubernetes-wiki.db:
            reading: more
            machines: [w2]
            spare: 1
            restarts: wiki.db
          kubernetes-budget-ledger.db:
            reading: budget
            machines: [w1, w2, w3]
            spare: 1
            run: kubectl get poddisruptionbudgets -A
          kubernetes-budget-web.db:
            reading: budget
            machines: [w1, w1]
            spare: 1
            movable: true
            run: kubectl get poddisruptionbudgets -A
          kubernetes-budget-cart.db:
            reading: budget
            machines: [w3]
            run: kubectl get poddisruptionbudgets -A
      mentions: |
        2 4 | 4 10 | 4 | 1 | 1 | 1 | 1 1
      says: |
        pdb.json: Kubernetes, kubectl get: no more machines
        fix: import the pods into a file, and set the system of the service
        text: wiki.db is down while its only pod restarts, which its disruption budget permits
    - run: can imported.yaml drain w1
      exit: 1
      facts: |
        verdict: no
        instead=/z2,/z4 settled=true answer=unknown
        doubts: id=kubernetes-budget-web.db reading=budget run="kubectl get poddisruptionbudgets -A" decides=true
        doubts: id=kubernetes-skipped reading=none
        doubts: id=kubernetes-budget-ledger.db reading=budget run="kubectl get poddisruptionbudgets -A"
        doubts: id=kubernetes-budget-cart.db reading=budget run="kubectl get poddisruptionbudgets -A"
        doubts: id=kubernetes-ledger.db reading=more
        doubts: id=kubernetes-wiki.db reading=more
      mentions: |
        ledger.db 2 1 | 1 | z2 z4
    - run: can imported.yaml drain w2
      exit: 0
      facts: |
        verdict: yes
        can=true no_spare=0 next={domain=/z2/w2 stops=0 loses=1} settled=true answer=yes
        doubts: id=kubernetes-skipped reading=none
        doubts: id=kubernetes-budget-ledger.db reading=budget run="kubectl get poddisruptionbudgets -A"
        doubts: id=kubernetes-budget-web.db reading=budget run="kubectl get poddisruptionbudgets -A"
        doubts: id=kubernetes-budget-cart.db reading=budget run="kubectl get poddisruptionbudgets -A"
        doubts: id=kubernetes-ledger.db reading=more
        doubts: id=kubernetes-wiki.db reading=more
      mentions: |
        ledger.db 2 1 | ledger.db 1 | 4
    - run: can imported.yaml drain w3
      exit: 1
      facts: |
        verdict: no
        instead=/z2,/z4 settled=true answer=no
        doubts: id=kubernetes-budget-cart.db reading=budget run="kubectl get poddisruptionbudgets -A" decides=true
        doubts: id=kubernetes-skipped reading=none
        doubts: id=kubernetes-budget-ledger.db reading=budget run="kubectl get poddisruptionbudgets -A"
        doubts: id=kubernetes-budget-web.db reading=budget run="kubectl get poddisruptionbudgets -A"
        doubts: id=kubernetes-ledger.db reading=more
        doubts: id=kubernetes-wiki.db reading=more
      mentions: |
        ledger.db 2 1 | 1 1 | z2 z4
    - run: check wrong.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL023] error[FL041] error[FL043]*4
        files: file=wrong.yaml
          diagnostics: code=FL023 severity=error line=6 column=31
          diagnostics: code=FL043 severity=error line=7 column=61
          diagnostics: code=FL041 severity=error line=8 column=62
          diagnostics: code=FL043 severity=error line=8 column=77
          diagnostics: code=FL043 severity=error line=9 column=3
          diagnostics: code=FL043 severity=error line=10 column=47
      mentions: |
        reading budget machines | spare reading more budget eviction | many 0 4294967294 | perhaps | cache | restarts reading more
      says: |
        'reading: budget' requires 'machines', with the machine of each pod
        'spare' requires 'reading' to be 'more', 'budget' or 'eviction'
        'many' is not a whole number from 0 to 4294967294
        allowed values: false, true
        'restarts' requires 'reading: more'

- name: can-kubernetes-pods
  fixture: can-kubernetes-pods
  steps:
    # pods that have not started, or have ended, are members that are down
    - run: can nodes.json pending.json drain w1
      exit: 1
      facts: |
        verdict: no
        instead=/w3,/w4,/w5 now={stopped=1 writes=0 reads=0 data=0 next={writes={groups=1 domain=/w1} reads={groups=1 domain=/w1}}}
            answer=no
        stops: service=store.shop name=store.shop harm=writes
        first: do=wait domain=/w3
        behind: domain=/w3 service=store.shop
        doubts: id=kubernetes-leaders service=store.shop reading=leader
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        store.shop 1 2 | w3 store.shop | 1 | w3 | w3 w4 w5
    - run: can nodes.json ended.json drain w1
      exit: 1
      facts: |
        verdict: no
        instead=/w4,/w5 now={stopped=2 writes=0 reads=0 data=0 next={writes={groups=1 domain=/w1} reads={groups=1 domain=/w1}}} answer=no
        stops: service=store.shop name=store.shop harm=writes
        first: do=wait domain=/w4,/w5
        behind: domain=/w4,/w5 service=store.shop
        doubts: id=kubernetes-leaders service=store.shop reading=leader
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        store.shop 2 3 | w4 store.shop | w5 store.shop | 2 | w4 w5 | w4 w5
      says: |
        2 replicas are out of sync or stopped, although the machines are up
        wait until w4 and w5 have caught up
    - run: can nodes.json operator.json drain w1
      exit: 1
      facts: |
        verdict: no
        instead=/w3,/w4,/w5 now={stopped=1 writes=0 reads=0 data=0 next={writes={groups=1 domain=/w1} reads={groups=1 domain=/w1}}}
            answer=no
        stops: service=store.shop name=store.shop harm=writes
        first: do=wait domain=/w3
        behind: domain=/w3 service=store.shop
        doubts: id=kubernetes-leaders service=store.shop reading=leader
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        store.shop 1 2 | w3 store.shop | 1 | w3 | w3 w4 w5
    # tasks and evicted pods of Deployments are no members
    - run: can nodes.json tasks.json drain w1
      exit: 0
      facts: |
        verdict: yes
        can=true no_spare=1 next={domain=/w2 stops=1 loses=0} keep_up=/w2,/w3 settled=true
            drain={command="kubectl drain w1 --ignore-daemonsets"} answer=yes
        doubts: id=kubernetes-leaders service=store.shop reading=leader
        doubts: id=kubernetes-skipped reading=none
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        store.shop 2 2 | w1 | w2 w3 | store.shop | 1 | shop
      says: |
        store.shop may have to elect a new one
        1 pod of an operator has failed, and is skipped: members that the system still counts need its own export
    # the first image that isn't the proxy of a mesh shows the system
    - run: can nodes.json mesh.json drain w1 w2
      exit: 1
      facts: |
        verdict: no
        instead=/w3,/w4,/w5 part=/w1 settled=true answer=no
        stops: service=etcd.shop name=etcd.shop harm=writes
        first: do=move service=etcd.shop name=etcd.shop from=/w2 to=/w4
        advice: kind=change
          edits: do=move service=etcd.shop shard=etcd.shop from=/w2 to=/w4 role=voter
        doubts: id=kubernetes-leaders service=etcd.shop reading=leader
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        etcd.shop 1 2 | etcd.shop w2 w4 | w1
      says: |
        how: run etcdctl member add --learner, and start the new member; wait until member promote succeeds, which can take several tries, and then wait 10 s
    - run: can nodes.json agent.json drain w1
      exit: 1
      facts: |
        verdict: no
        instead=/w4,/w5 settled=true answer=unknown
        doubts: id=kubernetes-app.shop reading=more decides=true
        doubts: id=kubernetes-leaders service=app.shop reading=leader
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        app.shop 2 2 | app.shop | w4 w5
    - run: can nodes.json images.json drain w1
      exit: 0
      facts: |
        verdict: yes
        can=true no_spare=3 next={domain=/w2 stops=2 loses=0} data_risk={domain=/w2 data=tail shards=1} keep_up=/w2,/w3 settled=true
            drain={command="kubectl drain w1 --ignore-daemonsets"} answer=yes
        assumes: service=pg.shop
        assumes: service=pg.shop run="patronictl show-config" setting=pause allowed=false,absent
        assumes: service=zk.shop run="curl -s http://HOST:8080/commands/srvr" setting=version
            allowed=3.9.[2-9]*,3.9.1[0-9]*,3.8.[4-9]*,3.[1-9][0-9]*,[4-9].*
        doubts: id=kubernetes-leaders service=db.shop reading=leader
        doubts: id=kubernetes-pg.shop service=pg.shop reading=value run="patronictl list -f json"
        doubts: id=kubernetes-consensus-store service=pg.shop reading=none
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
        doubts: id=postgres-patroni-etcd service=pg.shop reading=service run="etcdctl member list -w json"
      mentions: |
        db.shop 2 2 | zk.shop 2 2 | pg.shop 2 1 | pg.shop | w1 | w2 w3 | zk.shop 1s | pg.shop 8s | db.shop pg.shop zk.shop | shop
    - run: can nodes.json images.json drain w2 w3
      exit: 1
      facts: |
        verdict: no
        instead=/w1,/w4,/w5 part=/w2 settled=true answer=no
        stops: service=zk.shop name=zk.shop harm=writes
        first: do=move service=zk.shop name=zk.shop from=/w3 to=/w4
        advice: kind=change
          edits: do=move service=zk.shop shard=zk.shop from=/w3 to=/w4 role=voter
        doubts: id=kubernetes-leaders service=db.shop reading=leader
        doubts: id=kubernetes-pg.shop service=pg.shop reading=value run="patronictl list -f json"
        doubts: id=kubernetes-consensus-store service=pg.shop reading=none
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
        doubts: id=postgres-patroni-etcd service=pg.shop reading=service run="etcdctl member list -w json"
      mentions: |
        zk.shop 1 2 | db.shop 1 1 | pg.shop 1 1 | db.shop | zk.shop w3 w4 | w2
      says: |
        how: then run reconfig -add NEW -remove OLD as the superuser, wait until config shows the change, and stop the old one
    # a claim that all pods share says nothing about their other data
    - run: can nodes.json two-claims.json drain w1
      exit: 1
      facts: |
        verdict: no
        instead=/w4,/w5 settled=true answer=unknown
        doubts: id=kubernetes-db.d reading=more decides=true
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        db.d 2 1 | db.d | w4 w5
    - run: can nodes.json shared-claim.json drain w1
      exit: 1
      facts: |
        verdict: no
        instead=/w4,/w5 settled=true answer=unknown
        doubts: id=kubernetes-db.d reading=more decides=true
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        db.d 2 1 | db.d | w4 w5

- name: can-static-pods
  why: pods for debugging are no members of the etcd of the control plane
  fixture: can-static-pods
  steps:
    - run: can pods.json drain w1
      exit: 1
      facts: |
        verdict: no
        instead=/w0 now={stopped=1 writes=0 reads=0 data=0 next={writes={groups=1 domain=/w1} reads={groups=1 domain=/w1}}} answer=no
        stops: service=etcd.kube-system name=etcd.kube-system harm=writes
        first: do=wait domain=/w0
        behind: domain=/w0 service=etcd.kube-system
        doubts: id=kubernetes-leaders service=etcd.kube-system reading=leader
        doubts: id=kubernetes-skipped reading=none
        doubts: id=kubernetes-etcd-debug.kube-system reading=eviction
        doubts: id=kubernetes-etcd-client.kube-system reading=eviction
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        etcd.kube-system 1 2 | w0 etcd.kube-system | 1 | w0 | w0
    - run: can pods.json drain w3
      exit: 1
      facts: |
        verdict: no
        instead=/w0 now={stopped=1 writes=0 reads=0 data=0 next={writes={groups=1 domain=/w1} reads={groups=1 domain=/w1}}} answer=no
        behind: domain=/w0 service=etcd.kube-system
        doubts: id=kubernetes-etcd-debug.kube-system reading=eviction decides=true
        doubts: id=kubernetes-etcd-client.kube-system reading=eviction decides=true
        doubts: id=kubernetes-leaders service=etcd.kube-system reading=leader
        doubts: id=kubernetes-skipped reading=none
        doubts: id=kubernetes-namespaces reading=none run="kubectl get pods -A -o json"
        doubts: id=kubernetes-no-budgets reading=none run="kubectl get poddisruptionbudgets -A -o json"
      mentions: |
        w0 etcd.kube-system | w0
      says: |
        no: w3 can't be drained. A workload would stop.
        the pod etcd-debug.kube-system has no controller, so it would be gone for good
        move or delete the pod etcd-debug.kube-system
        or, if it may stop, add: --may-stop etcd-debug.kube-system

- name: kube-can-budget-zero
  why: 'The export has a budget with disruptionsAllowed: 0. The eviction API answered 429, so the drain never ends.'
  files:
    cluster.json: |
      {"apiVersion": "v1", "kind": "List", "items": [
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-1-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-1"}, "name": "node-1-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-2-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-2"}, "name": "node-2-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-3-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-3"}, "name": "node-3-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "0", "controller-revision-hash": "etcd-6bf4c84456", "statefulset.kubernetes.io/pod-name": "etcd-0"}, "name": "etcd-0", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-3-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:02:01Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "1", "controller-revision-hash": "etcd-6bf4c84456", "statefulset.kubernetes.io/pod-name": "etcd-1"}, "name": "etcd-1", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-2-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:02:01Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "2", "controller-revision-hash": "etcd-6bf4c84456", "statefulset.kubernetes.io/pod-name": "etcd-2"}, "name": "etcd-2", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-1-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:02:01Z"}}}], "phase": "Running"}},
      {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "budget", "namespace": "default"}, "spec": {"maxUnavailable": 0, "selector": {"matchLabels": {"app": "etcd"}}}, "status": {"conditions": [{"type": "DisruptionAllowed", "status": "False", "reason": "InsufficientPods"}], "currentHealthy": 3, "desiredHealthy": 3, "disruptionsAllowed": 0, "expectedPods": 3, "observedGeneration": 1}}
      ]}
  run: can cluster.json drain node-3-1
  text: ['(?i)budget']

- name: kube-can-web-pods
  why: Both pods of a Deployment are on the node, and their budget needs both. The eviction API answered 429.
  files:
    cluster.json: |
      {"apiVersion": "v1", "kind": "List", "items": [
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-1-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-1"}, "name": "node-1-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-1-2", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-1"}, "name": "node-1-2"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-2-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-2"}, "name": "node-2-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-2-2", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-2"}, "name": "node-2-2"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-3-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-3"}, "name": "node-3-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-3-2", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-3"}, "name": "node-3-2"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "0", "controller-revision-hash": "etcd-6bf4c84456", "statefulset.kubernetes.io/pod-name": "etcd-0"}, "name": "etcd-0", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-2-2", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:00:44Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "1", "controller-revision-hash": "etcd-6bf4c84456", "statefulset.kubernetes.io/pod-name": "etcd-1"}, "name": "etcd-1", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-3-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:00:45Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "2", "controller-revision-hash": "etcd-6bf4c84456", "statefulset.kubernetes.io/pod-name": "etcd-2"}, "name": "etcd-2", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-1-2", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:00:45Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "web", "pod-template-hash": "74988fb8dc"}, "name": "web-74988fb8dc-25jkh", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "ReplicaSet", "name": "web-74988fb8dc"}]}, "spec": {"containers": [{"image": "nginx:1.27", "name": "main", "resources": {}}], "nodeName": "node-1-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "nginx:1.27", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:00:42Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "web", "pod-template-hash": "74988fb8dc"}, "name": "web-74988fb8dc-k7wnt", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "ReplicaSet", "name": "web-74988fb8dc"}]}, "spec": {"containers": [{"image": "nginx:1.27", "name": "main", "resources": {}}], "nodeName": "node-1-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "nginx:1.27", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:00:41Z"}}}], "phase": "Running"}},
      {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "budget", "namespace": "default"}, "spec": {"minAvailable": 2, "selector": {"matchLabels": {"app": "web"}}}, "status": {"conditions": [{"type": "DisruptionAllowed", "status": "False", "reason": "InsufficientPods"}], "currentHealthy": 2, "desiredHealthy": 2, "disruptionsAllowed": 0, "expectedPods": 2, "observedGeneration": 1}}
      ]}
  run: can cluster.json drain node-1-1
  text: ['(?i)budget']

- name: kube-arbiter-drain
  why: 2 members and an arbiter in three zones are one replica set, as 'check' of the manifests knows. One member can go.
  files:
    cluster.json: |-
      {
       "apiVersion": "v1",
       "kind": "List",
       "items": [
        {
         "apiVersion": "v1",
         "kind": "Node",
         "metadata": {
          "labels": {
           "beta.kubernetes.io/arch": "amd64",
           "beta.kubernetes.io/os": "linux",
           "kubernetes.io/arch": "amd64",
           "kubernetes.io/hostname": "node-1-1",
           "kubernetes.io/os": "linux",
           "topology.kubernetes.io/zone": "zone-1"
          },
          "name": "node-1-1"
         },
         "spec": {},
         "status": {
          "allocatable": {
           "cpu": "4",
           "ephemeral-storage": "100Gi",
           "memory": "16Gi",
           "pods": "110"
          },
          "conditions": [
           {
            "type": "Ready",
            "status": "True"
           }
          ]
         }
        },
        {
         "apiVersion": "v1",
         "kind": "Node",
         "metadata": {
          "labels": {
           "beta.kubernetes.io/arch": "amd64",
           "beta.kubernetes.io/os": "linux",
           "kubernetes.io/arch": "amd64",
           "kubernetes.io/hostname": "node-2-1",
           "kubernetes.io/os": "linux",
           "topology.kubernetes.io/zone": "zone-2"
          },
          "name": "node-2-1"
         },
         "spec": {},
         "status": {
          "allocatable": {
           "cpu": "4",
           "ephemeral-storage": "100Gi",
           "memory": "16Gi",
           "pods": "110"
          },
          "conditions": [
           {
            "type": "Ready",
            "status": "True"
           }
          ]
         }
        },
        {
         "apiVersion": "v1",
         "kind": "Node",
         "metadata": {
          "labels": {
           "beta.kubernetes.io/arch": "amd64",
           "beta.kubernetes.io/os": "linux",
           "kubernetes.io/arch": "amd64",
           "kubernetes.io/hostname": "node-3-1",
           "kubernetes.io/os": "linux",
           "topology.kubernetes.io/zone": "zone-3"
          },
          "name": "node-3-1"
         },
         "spec": {},
         "status": {
          "allocatable": {
           "cpu": "4",
           "ephemeral-storage": "100Gi",
           "memory": "16Gi",
           "pods": "110"
          },
          "conditions": [
           {
            "type": "Ready",
            "status": "True"
           }
          ]
         }
        },
        {
         "apiVersion": "v1",
         "kind": "Pod",
         "metadata": {
          "labels": {
           "app": "db",
           "apps.kubernetes.io/pod-index": "0",
           "controller-revision-hash": "db-74d984889c",
           "name": "db",
           "statefulset.kubernetes.io/pod-name": "db-0"
          },
          "name": "db-0",
          "namespace": "default",
          "ownerReferences": [
           {
            "apiVersion": "apps/v1",
            "controller": true,
            "kind": "StatefulSet",
            "name": "db"
           }
          ]
         },
         "spec": {
          "containers": [
           {
            "image": "mongodb:8",
            "name": "main",
            "resources": {}
           }
          ],
          "nodeName": "node-1-1",
          "restartPolicy": "Always",
          "terminationGracePeriodSeconds": 30,
          "topologySpreadConstraints": [
           {
            "labelSelector": {
             "matchLabels": {
              "name": "db"
             }
            },
            "maxSkew": 1,
            "topologyKey": "topology.kubernetes.io/zone",
            "whenUnsatisfiable": "DoNotSchedule"
           }
          ],
          "volumes": [
           {
            "name": "data",
            "persistentVolumeClaim": {
             "claimName": "data-db-0"
            }
           }
          ]
         },
         "status": {
          "conditions": [
           {
            "type": "PodScheduled",
            "status": "True"
           },
           {
            "type": "Ready",
            "status": "True"
           }
          ],
          "containerStatuses": [
           {
            "image": "mongodb:8",
            "name": "main",
            "ready": true,
            "restartCount": 0,
            "state": {
             "running": {
              "startedAt": "2026-12-26T07:02:18Z"
             }
            }
           }
          ],
          "phase": "Running"
         }
        },
        {
         "apiVersion": "v1",
         "kind": "Pod",
         "metadata": {
          "labels": {
           "app": "db",
           "apps.kubernetes.io/pod-index": "1",
           "controller-revision-hash": "db-74d984889c",
           "name": "db",
           "statefulset.kubernetes.io/pod-name": "db-1"
          },
          "name": "db-1",
          "namespace": "default",
          "ownerReferences": [
           {
            "apiVersion": "apps/v1",
            "controller": true,
            "kind": "StatefulSet",
            "name": "db"
           }
          ]
         },
         "spec": {
          "containers": [
           {
            "image": "mongodb:8",
            "name": "main",
            "resources": {}
           }
          ],
          "nodeName": "node-2-1",
          "restartPolicy": "Always",
          "terminationGracePeriodSeconds": 30,
          "topologySpreadConstraints": [
           {
            "labelSelector": {
             "matchLabels": {
              "name": "db"
             }
            },
            "maxSkew": 1,
            "topologyKey": "topology.kubernetes.io/zone",
            "whenUnsatisfiable": "DoNotSchedule"
           }
          ],
          "volumes": [
           {
            "name": "data",
            "persistentVolumeClaim": {
             "claimName": "data-db-1"
            }
           }
          ]
         },
         "status": {
          "conditions": [
           {
            "type": "PodScheduled",
            "status": "True"
           },
           {
            "type": "Ready",
            "status": "True"
           }
          ],
          "containerStatuses": [
           {
            "image": "mongodb:8",
            "name": "main",
            "ready": true,
            "restartCount": 0,
            "state": {
             "running": {
              "startedAt": "2026-12-26T07:02:19Z"
             }
            }
           }
          ],
          "phase": "Running"
         }
        },
        {
         "apiVersion": "v1",
         "kind": "Pod",
         "metadata": {
          "labels": {
           "app": "db-arbiter",
           "apps.kubernetes.io/pod-index": "0",
           "controller-revision-hash": "db-arbiter-5b7b9f795c",
           "name": "db",
           "statefulset.kubernetes.io/pod-name": "db-arbiter-0"
          },
          "name": "db-arbiter-0",
          "namespace": "default",
          "ownerReferences": [
           {
            "apiVersion": "apps/v1",
            "controller": true,
            "kind": "StatefulSet",
            "name": "db-arbiter"
           }
          ]
         },
         "spec": {
          "containers": [
           {
            "env": [
             {
              "name": "MONGODB_REPLICA_SET_MODE",
              "value": "arbiter"
             }
            ],
            "image": "mongodb:8",
            "name": "main",
            "resources": {}
           }
          ],
          "nodeName": "node-3-1",
          "restartPolicy": "Always",
          "terminationGracePeriodSeconds": 30,
          "topologySpreadConstraints": [
           {
            "labelSelector": {
             "matchLabels": {
              "name": "db"
             }
            },
            "maxSkew": 1,
            "topologyKey": "topology.kubernetes.io/zone",
            "whenUnsatisfiable": "DoNotSchedule"
           }
          ]
         },
         "status": {
          "conditions": [
           {
            "type": "PodScheduled",
            "status": "True"
           },
           {
            "type": "Ready",
            "status": "True"
           }
          ],
          "containerStatuses": [
           {
            "image": "mongodb:8",
            "name": "main",
            "ready": true,
            "restartCount": 0,
            "state": {
             "running": {
              "startedAt": "2026-12-26T07:02:17Z"
             }
            }
           }
          ],
          "phase": "Running"
         }
        },
        {
         "apiVersion": "v1",
         "kind": "Pod",
         "spec": {
          "nodeName": "node-1-1",
          "containers": [
           {
            "name": "main",
            "image": "proxy:1"
           }
          ]
         },
         "metadata": {
          "name": "proxy-x1",
          "namespace": "kube-system",
          "ownerReferences": [
           {
            "apiVersion": "apps/v1",
            "kind": "DaemonSet",
            "name": "proxy",
            "controller": true
           }
          ]
         },
         "status": {
          "phase": "Running",
          "conditions": [
           {
            "type": "Ready",
            "status": "True"
           }
          ]
         }
        }
       ]
      }
  run: can cluster.json drain node-1-1
  exit: 0
  text: ['pauses: +11 s']

- name: own-pods-are-not-recognized
  why: 'The neighbor: nothing shows what the pods run.'
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {from: {file: cluster.json}}
    systems: {ledger: {like: raft}}
    services:
      db.x: {system: ledger, shards: {from: {file: cluster.json}}}
  files:
    cluster.json: |
      {"apiVersion":"v1","items":[{"kind":"Node","metadata":{"name":"a1",
        "labels":{"topology.kubernetes.io/zone":"a"}},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
        {"kind":"Node","metadata":{"name":"a2","labels":{"topology.kubernetes.io/zone":"a"}},
        "status":{"conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"b1",
        "labels":{"topology.kubernetes.io/zone":"b"}},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
        {"kind":"Node","metadata":{"name":"b2","labels":{"topology.kubernetes.io/zone":"b"}},
        "status":{"conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"c1",
        "labels":{"topology.kubernetes.io/zone":"c"}},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
        {"kind":"Node","metadata":{"name":"c2","labels":{"topology.kubernetes.io/zone":"c"}},
        "status":{"conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"db-0",
        "namespace":"x","labels":{},"ownerReferences":[{"kind":"StatefulSet","name":"db"}]},"spec":{"nodeName":"a1",
        "containers":[{"name":"main","image":"acme/ledger:v24.3.0","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"data-db-0"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"db-1","namespace":"x",
        "labels":{},"ownerReferences":[{"kind":"StatefulSet","name":"db"}]},"spec":{"nodeName":"b1",
        "containers":[{"name":"main","image":"acme/ledger:v24.3.0","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"data-db-1"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"db-2","namespace":"x",
        "labels":{},"ownerReferences":[{"kind":"StatefulSet","name":"db"}]},"spec":{"nodeName":"c1",
        "containers":[{"name":"main","image":"acme/ledger:v24.3.0","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"data-db-2"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}}],"kind":"List"}
  run: can FILE drain c1
  text: [can't tell]

- name: own-pods-are-recognized
  why: The file says that these pods vote.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {from: {file: cluster.json}}
    systems: {ledger: {like: raft, kubernetes: {images: [acme/ledger], needs: majority}}}
    services:
      db.x: {system: ledger, shards: {from: {file: cluster.json}}}
  files:
    cluster.json: |
      {"apiVersion":"v1","items":[{"kind":"Node","metadata":{"name":"a1",
        "labels":{"topology.kubernetes.io/zone":"a"}},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
        {"kind":"Node","metadata":{"name":"a2","labels":{"topology.kubernetes.io/zone":"a"}},
        "status":{"conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"b1",
        "labels":{"topology.kubernetes.io/zone":"b"}},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
        {"kind":"Node","metadata":{"name":"b2","labels":{"topology.kubernetes.io/zone":"b"}},
        "status":{"conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"c1",
        "labels":{"topology.kubernetes.io/zone":"c"}},"status":{"conditions":[{"type":"Ready","status":"True"}]}},
        {"kind":"Node","metadata":{"name":"c2","labels":{"topology.kubernetes.io/zone":"c"}},
        "status":{"conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"db-0",
        "namespace":"x","labels":{},"ownerReferences":[{"kind":"StatefulSet","name":"db"}]},"spec":{"nodeName":"a1",
        "containers":[{"name":"main","image":"acme/ledger:v24.3.0","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"data-db-0"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"db-1","namespace":"x",
        "labels":{},"ownerReferences":[{"kind":"StatefulSet","name":"db"}]},"spec":{"nodeName":"b1",
        "containers":[{"name":"main","image":"acme/ledger:v24.3.0","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"data-db-1"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"db-2","namespace":"x",
        "labels":{},"ownerReferences":[{"kind":"StatefulSet","name":"db"}]},"spec":{"nodeName":"c1",
        "containers":[{"name":"main","image":"acme/ledger:v24.3.0","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"data-db-2"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}}],"kind":"List"}
  run: can FILE drain c1
  exit: 0
  text: [^yes]
