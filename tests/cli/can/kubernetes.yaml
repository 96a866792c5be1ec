- name: can-kubernetes
  fixture: can-kubernetes
  steps:
    # no pod keeps data
    - run: can nodes.json web.json drain w1
      exit: 0
      stdout: |
        yes: w1 can be drained. No service stops because of it.

          run:          kubectl drain w1 --ignore-daemonsets
          not checked:  all pods are in the namespace 'shop', so others can be missing
                        the exports have no disruption budgets
    - run: can web.json drain w1
      exit: 0
      stdout: |
        yes: w1 can be drained. No service uses it.

          not checked:  3 pods have no workload that keeps data, and are skipped
                        all pods are in the namespace 'shop', so others can be missing
                        the exports have no disruption budgets
    - run: can nodes.json drain w1
      exit: 1
      stdout: |
        nodes.json: error[FL092] the exports list machines, but no shards or members, so there is nothing to check
          = fix: add another export; 'faultline import --how kubernetes' shows what to run

          more:  faultline explain FL092

        failed: 1 error
    # pods that may keep data in memory
    - run: can nodes.json cache.json drain w1
      exit: 1
      stdout: |
        no: can't tell whether w1 can be drained.

          Service     Quorum     Then
          cache.shop  2 of 3 up  degraded

          unknown:   pods don't show how cache.shop replicates its data
          risk:      if a shard that isn't listed has no spare, it would stop
          find out:  add its disruption budget to the exports, or import the pods into a file and set the system of the service
                     or, if you know better, add: --assume kubernetes-cache.shop
    - run: can nodes.json cache.json --format json drain w1
      exit: 1
      stdout: |
        {"faultline": 1, "file": "nodes.json cache.json", "can": false, "incomplete": "pods don't show how cache.shop replicates its data", "skipped": "all pods are in the namespace 'shop', so others can be missing; the exports have no disruption budgets", "stops": [], "first": [], "instead": [], "settled": true, "behind": [], "removed_voters": [], "if_leader": [], "answer": "unknown", "doubts": [
          {"id": "kubernetes-cache.shop", "text": "pods don't show how cache.shop replicates its data", "reading": "more", "fix": "add its disruption budget to the exports, or import the pods into a file and set the system of the service", "decides": true},
          {"id": "kubernetes-namespaces", "text": "all pods are in the namespace 'shop', so others can be missing", "reading": "none", "run": "kubectl get pods -A -o json", "decides": false},
          {"id": "kubernetes-no-budgets", "text": "the exports have no disruption budgets", "reading": "none", "run": "kubectl get poddisruptionbudgets -A -o json", "decides": false}], "headline": "can't tell whether w1 can be drained.", "columns": ["Service", "Quorum", "Then"], "rows": [["cache.shop", "2 of 3 up", "degraded"]], "lines": [
          {"label": "unknown", "text": "pods don't show how cache.shop replicates its data"},
          {"label": "risk", "text": "if a shard that isn't listed has no spare, it would stop"},
          {"label": "find out", "text": "add its disruption budget to the exports, or import the pods into a file and set the system of the service"},
          {"label": "find out", "text": "or, if you know better, add", "command": "--assume kubernetes-cache.shop"}]}
    - run: can nodes.json cache.json drain w1 w2 w3
      exit: 1
      stdout: |
        no: w1, w2 and w3 can't be drained together. cache.shop would stop.

          Service     Quorum     Then
          cache.shop  0 of 3 up  DOWN

          assumes:  pods that keep no data, because they have no volumes
    # on volumes that may be local, in a directory of the node, and on a volume that pods share
    - run: import nodes.json volumes.json
      exit: 0
      stdout: |
        # faultline import nodes.json volumes.json
        faultline: 1
        title: Kubernetes, from nodes.json and volumes.json
        levels: [az, node]

        topology:
          a: [w1]
          b: [w2]
          c: [w3]

        services:
          blog.shop:                          # not known from its image: set the system
            system: load-balancer
            survive: {writes: [az], reads: [az], data: [az]} # default requirement
            replicas: [w1, w2]
          db.shop:                            # not known from its image: set the system
            system: load-balancer
            rebuild: 1
            ack: insync
            survive: {writes: [az], reads: [az]} # default requirement
            replicas: [w1, w2]
          files.shop:                         # not known from its image: set the system
            system: load-balancer
            rebuild: 1
            ack: insync
            survive: {writes: [az], reads: [az]} # default requirement
            replicas: [w1, w2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-db.shop:
            text: pods don't show how db.shop replicates its data
            reading: more
            machines: [w1, w2]
            fix: add its disruption budget to the exports, or import the pods into a file and set the system of the service
          kubernetes-files.shop:
            text: pods don't show how files.shop replicates its data
            reading: more
            machines: [w1, w2]
            fix: add its disruption budget to the exports, or import the pods into a file and set the system of the service
          kubernetes-namespaces:
            text: all pods are in the namespace 'shop', so others can be missing
            reading: none
            run: kubectl get pods -A -o json
          kubernetes-no-budgets:
            text: the exports have no disruption budgets
            reading: none
            run: kubectl get poddisruptionbudgets -A -o json
      stderr: |
        nodes.json: Kubernetes, kubectl get: 3 machines
        volumes.json: Kubernetes, kubectl get: 3 shards, no machines
    - run: check nodes.json volumes.json
      exit: 0
      stdout: |2
          If one fails  node          az
          blog.shop     pauses 6 s  ✓ pauses 6 s
          db.shop       pauses 6 s  ✓ pauses 6 s
          files.shop    pauses 6 s  ✓ pauses 6 s

          unknown:   pods don't show how db.shop replicates its data
                     pods don't show how files.shop replicates its data
          find out:  add its disruption budget to the exports, or import the pods into a file and set the system of the service

        can't tell: the input doesn't show everything (4 of 4 requirements are met)
    - run: whatif --verbose nodes.json volumes.json kill w1
      exit: 0
      stdout: |
        unknown: can't tell what happens if w1 fails.

          Service     Quorum         Now       Data  RPO  RTO
          blog.shop   1 of 2 up      no spare  -     0    6 s
          db.shop     1 up, needs 1  no spare  safe  0    6 s
          files.shop  1 up, needs 1  no spare  safe  0    6 s

          why:       blog.shop               1 of 2 instances is up
                                             losing one more can cause an outage
                     db.shop and files.shop  1 of 2 replicas is up
                                             losing one more can cause an outage
          unknown:   (1)  pods don't show how db.shop replicates its data
                     (2)  pods don't show how files.shop replicates its data
          risk:      (1)  if a shard that isn't listed has no spare, the result is worse
                     (2)  if a shard that isn't listed has no spare, the result is worse
          find out:  (1)  add its disruption budget to the exports, or import the pods into a file and set the system of the service
                          or, if you know better, add: --assume kubernetes-db.shop
                     (2)  add its disruption budget to the exports, or import the pods into a file and set the system of the service
                          or, if you know better, add: --assume kubernetes-files.shop
          pauses:    blog.shop, db.shop and files.shop  6 s
                                                        detect 6 s

- name: can-kubernetes-budgets
  fixture: can-kubernetes-budgets
  steps:
    # the drain waits for web, restarts wiki, and is blocked by cart
    - run: can cluster.json pdb.json drain w1
      exit: 0
      stdout: |
        yes: w1 can be drained. ledger.db keeps running.

          Service    Quorum         Then
          ledger.db  2 up, needs 1  degraded

          run:      kubectl drain w1 --ignore-daemonsets
          budgets:  pods don't show how ledger.db replicates its data, but by its disruption budget, it can spare 1 pod
                    the disruption budget db/web permits only 1 eviction at a time
                    the drain waits while 2 pods move, and they have room
    - run: can cluster.json pdb.json drain w2
      exit: 0
      stdout: |
        yes: w2 can be drained. ledger.db keeps running.

          Service    Quorum         Then
          ledger.db  2 up, needs 1  degraded

          run:      kubectl drain w2 --ignore-daemonsets
          then:     wiki.db restarts elsewhere
          budgets:  pods don't show how ledger.db replicates its data, but by its disruption budget, it can spare 1 pod
                    wiki.db is down while its only pod restarts, which its disruption budget permits
    - run: can cluster.json pdb.json drain w3
      exit: 1
      stdout: |
        no: w3 can't be drained. A disruption budget forbids it.

          Service    Quorum         Then
          ledger.db  2 up, needs 1  degraded

          why:      the disruption budget db/cart permits no eviction (1 ready, needs 1)
          instead:  z2 or z4 can be drained
    - run: can cluster.json pdb.json drain w3 --format json
      exit: 1
      stdout: |
        {"faultline": 1, "file": "cluster.json pdb.json", "can": false, "stops": [], "first": [], "instead": ["/z2", "/z4"], "settled": true, "behind": [], "removed_voters": [], "if_leader": [], "answer": "no", "doubts": [
          {"id": "kubernetes-budget-cart.db", "text": "the disruption budget db/cart permits no eviction (1 ready, needs 1)", "reading": "budget", "run": "kubectl get poddisruptionbudgets -A", "decides": true},
          {"id": "kubernetes-ledger.db", "text": "pods don't show how ledger.db replicates its data, but by its disruption budget, it can spare 1 pod", "reading": "more", "fix": "import the pods into a file, and set the system of the service", "decides": false},
          {"id": "kubernetes-wiki.db", "text": "wiki.db is down while its only pod restarts, which its disruption budget permits", "reading": "more", "fix": "import the pods into a file, and set the system of the service", "decides": false},
          {"id": "kubernetes-budget-ledger.db", "text": "the disruption budget db/ledger permits only 1 eviction at a time", "reading": "budget", "run": "kubectl get poddisruptionbudgets -A", "decides": false},
          {"id": "kubernetes-budget-web.db", "text": "the disruption budget db/web permits only 1 eviction at a time", "reading": "budget", "run": "kubectl get poddisruptionbudgets -A", "decides": false}], "headline": "w3 can't be drained. A disruption budget forbids it.", "columns": ["Service", "Quorum", "Then"], "rows": [["ledger.db", "2 up, needs 1", "degraded"]], "lines": [
          {"label": "why", "text": "the disruption budget db/cart permits no eviction (1 ready, needs 1)"},
          {"label": "instead", "text": "z2 or z4 can be drained"}]}
    - run: can cluster.json pdb.json drain w1 w2
      exit: 1
      stdout: |
        no: can't tell whether w1 and w2 can be drained together.

          Service    Quorum         Then
          ledger.db  1 up, needs 1  no spare

          unknown:   (1)  pods don't show how ledger.db replicates its data, but by its disruption budget, it can spare 1 pod
                     (2)  the disruption budget db/ledger permits only 1 eviction at a time
                     (3)  the disruption budget db/web permits only 1 eviction at a time
          risk:      (1)  if it can't spare more, it would stop
                     (2)  if an evicted pod doesn't become ready elsewhere, the drain would never end
                     (3)  if an evicted pod doesn't become ready elsewhere, the drain would never end
          find out:  (1)  import the pods into a file, and set the system of the service
                          or, if you know better, add: --assume kubernetes-ledger.db
                     (2)  run: kubectl get poddisruptionbudgets -A
                          or, if you know better, add:
                            --assume kubernetes-budget-ledger.db
                     (3)  run: kubectl get poddisruptionbudgets -A
                          or, if you know better, add: --assume kubernetes-budget-web.db
          instead:   w2 alone can be drained
    - run: check cluster.json
      exit: 0
      stdout: |
        cluster.json: room for all pods after a failure
          Failure   Room  Pending  Domain  CPU  Memory
          none      yes         -  -       25%      6%
          any zone  yes         -  z1      33%      8%
          any node  yes         -  w1      33%      8%
        not counted: pods that wait for their disks until a failed zone or node returns
        StatefulSets replace a pod only after its failed Node is deleted
        pods without a request for CPU or memory: 5 of 7; these need more room than is shown

          If one fails  node                  az
          ledger.db     pauses 6 s          ✓ pauses 6 s
          wiki.db       DOWN, data offline    DOWN, data offline

          unknown:   pods don't show how ledger.db replicates its data
          find out:  add its disruption budget to the exports, or import the pods into a file and set the system of the service

        can't tell: the input doesn't show everything (1 requirement is met)
    # imported.yaml is this output; it has the budgets, but not the room on nodes
    - run: import cluster.json pdb.json
      exit: 0
      stdout: |
        # faultline import cluster.json pdb.json
        faultline: 1
        title: Kubernetes, from cluster.json and pdb.json
        levels: [az, node]

        topology:
          z1: [w1]
          z2: [w2]
          z3: [w3]
          z4: [w4]

        services:
          ledger.db:                          # not known from its image: set the system
            system: load-balancer
            rebuild: 1
            ack: insync
            survive: {writes: [az], reads: [az]} # default requirement
            replicas: [w1, w2, w3]
          wiki.db:                            # not known from its image: set the system
            system: primary-backup
            replicas: [w2]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          kubernetes-skipped:
            text: 4 pods have no workload that keeps data, and are skipped
            reading: none
          kubernetes-ledger.db:
            text: pods don't show how ledger.db replicates its data, but by its disruption budget, it can spare 1 pod
            reading: more
            machines: [w1, w2, w3]
            spare: 1
            fix: import the pods into a file, and set the system of the service
          kubernetes-wiki.db:
            text: wiki.db is down while its only pod restarts, which its disruption budget permits
            reading: more
            machines: [w2]
            spare: 1
            restarts: wiki.db
            fix: import the pods into a file, and set the system of the service
          kubernetes-budget-ledger.db:
            text: the disruption budget db/ledger permits only 1 eviction at a time
            reading: budget
            machines: [w1, w2, w3]
            spare: 1
            run: kubectl get poddisruptionbudgets -A
          kubernetes-budget-web.db:
            text: the disruption budget db/web permits only 1 eviction at a time
            reading: budget
            machines: [w1, w1]
            spare: 1
            movable: true
            run: kubectl get poddisruptionbudgets -A
          kubernetes-budget-cart.db:
            text: the disruption budget db/cart permits no eviction (1 ready, needs 1)
            reading: budget
            machines: [w3]
            run: kubectl get poddisruptionbudgets -A
      stderr: |
        cluster.json: Kubernetes, kubectl get: 2 shards, 4 machines
        pdb.json: Kubernetes, kubectl get: no more machines
        note: 4 pods have no workload that keeps data, and are skipped (cluster.json:10)
    - run: can imported.yaml drain w1
      exit: 1
      stdout: |
        no: can't tell whether w1 can be drained.

          Service    Quorum         Then
          ledger.db  2 up, needs 1  degraded

          unknown:   the disruption budget db/web permits only 1 eviction at a time
          risk:      if an evicted pod doesn't become ready elsewhere, the drain would never end
          find out:  run: kubectl get poddisruptionbudgets -A
                     or, if you know better, add: --assume kubernetes-budget-web.db
          instead:   z2 or z4 can be drained
    - run: can imported.yaml drain w2
      exit: 0
      stdout: |
        yes: w2 can be drained. ledger.db keeps running.

          Service    Quorum         Then
          ledger.db  2 up, needs 1  degraded

          then:         wiki.db restarts elsewhere
          budgets:      pods don't show how ledger.db replicates its data, but by its disruption budget, it can spare 1 pod
                        wiki.db is down while its only pod restarts, which its disruption budget permits
          not checked:  4 pods have no workload that keeps data, and are skipped
    - run: can imported.yaml drain w3
      exit: 1
      stdout: |
        no: w3 can't be drained. A disruption budget forbids it.

          Service    Quorum         Then
          ledger.db  2 up, needs 1  degraded

          why:      the disruption budget db/cart permits no eviction (1 ready, needs 1)
          instead:  z2 or z4 can be drained
    - run: check wrong.yaml
      exit: 1
      stdout: |
        wrong.yaml:6:31: error[FL023] 'reading: budget' requires 'machines', with the machine of each pod
          |
        6 |   a: {text: unknown, reading: budget}
          |                               ^~~~~~

        wrong.yaml:7:61: error[FL043] 'spare' requires 'reading' to be 'more', 'budget' or 'eviction'
          |
        7 |   b: {text: unknown, reading: state, machines: [n1], spare: 1}
          |                                                             ^

        wrong.yaml:8:62: error[FL041] 'many' is not a whole number from 0 to 4294967294
          |
        8 |   c: {text: unknown, reading: budget, machines: [n1], spare: many, movable: perhaps}
          |                                                              ^~~~

        wrong.yaml:8:77: error[FL043] 'perhaps' is not a valid value
          |
        8 |   c: {text: unknown, reading: budget, machines: [n1], spare: many, movable: perhaps}
          |                                                                             ^~~~~~~
          = fix: allowed values: false, true

        wrong.yaml:9:3: error[FL043] no service is named 'cache'
          |
        9 |   d: {text: unknown, reading: more, restarts: cache}
          |   ^

        wrong.yaml:10:47: error[FL043] 'restarts' requires 'reading: more'
           |
        10 |   e: {text: unknown, reading: none, restarts: db}
           |                                               ^~

          more:  faultline explain FL023 FL041 FL043

        failed: 6 errors

- name: can-kubernetes-pods
  fixture: can-kubernetes-pods
  steps:
    # pods that have not started, or have ended, are members that are down
    - run: can nodes.json pending.json drain w1
      exit: 1
      stdout: |
        no: w1 can't be drained. store.shop would stop.

          Service     Quorum         Then
          store.shop  1 up, needs 2  DOWN

          behind:   w3 is not in sync with store.shop
          why:      1 replica is out of sync or stopped, although the machine is up
          first:    wait until w3 has caught up
          instead:  w3, w4 or w5 can be drained
    - run: can nodes.json ended.json drain w1
      exit: 1
      stdout: |
        no: w1 can't be drained. store.shop would stop.

          Service     Quorum         Then
          store.shop  2 up, needs 3  DOWN

          behind:   w4 is not in sync with store.shop
                    w5 is not in sync with store.shop
          why:      2 replicas are out of sync or stopped, although the machines are up
          first:    wait until w4 and w5 have caught up
          instead:  w4 or w5 can be drained
    - run: can nodes.json operator.json drain w1
      exit: 1
      stdout: |
        no: w1 can't be drained. store.shop would stop.

          Service     Quorum         Then
          store.shop  1 up, needs 2  DOWN

          behind:   w3 is not in sync with store.shop
          why:      1 replica is out of sync or stopped, although the machine is up
          first:    wait until w3 has caught up
          instead:  w3, w4 or w5 can be drained
    # tasks and evicted pods of Deployments are no members
    - run: can nodes.json tasks.json drain w1
      exit: 0
      stdout: |
        yes: w1 can be drained. store.shop would have no spare.

          Service     Quorum         Then
          store.shop  2 up, needs 2  no spare

          run:          kubectl drain w1 --ignore-daemonsets
          keep up:      w2 and w3
          leaders:      store.shop may have to elect a new one
          not checked:  1 pod of an operator has failed, and is skipped: members that the system still counts need its own export
                        all pods are in the namespace 'shop', so others can be missing
                        the exports have no disruption budgets
    # the first image that isn't the proxy of a mesh shows the system
    - run: can nodes.json mesh.json drain w1 w2
      exit: 1
      stdout: |
        no: w1 and w2 can't be drained together. etcd.shop would stop.

          Service    Quorum         Then
          etcd.shop  1 up, needs 2  DOWN

          first:    move etcd.shop from w2 to w4
                      how: etcdctl member remove, then etcdctl member add
          instead:  w1 alone can be drained
    - run: can nodes.json agent.json drain w1
      exit: 1
      stdout: |
        no: can't tell whether w1 can be drained.

          Service   Quorum         Then
          app.shop  2 up, needs 2  no spare

          unknown:   pods don't show how app.shop replicates its data
          risk:      if a shard that isn't listed has no spare, it would stop
          find out:  add its disruption budget to the exports, or import the pods into a file and set the system of the service
                     or, if you know better, add: --assume kubernetes-app.shop
          instead:   w4 or w5 can be drained
    - run: can nodes.json images.json drain w1
      exit: 0
      stdout: |
        yes: w1 can be drained. 2 services would have no spare.

          Service  Quorum         Then
          db.shop  2 up, needs 2  no spare
          zk.shop  2 up, needs 2  no spare
          pg.shop  2 up, needs 1  degraded

          optional:     pg.shop  switch over first, to time the pause:
                                   patronictl switchover
          run:          kubectl drain w1 --ignore-daemonsets
          keep up:      w2 and w3
          pauses:       zk.shop  1 s
                        pg.shop  8 s
          leaders:      db.shop, pg.shop and zk.shop may have to elect a new one
          not checked:  all pods are in the namespace 'shop', so others can be missing
                        the exports have no disruption budgets
          assumes:      for pg.shop, Patroni isn't paused
                        check that pause is 'false' or not set: patronictl show-config
    - run: can nodes.json images.json drain w2 w3
      exit: 1
      stdout: |
        no: w2 and w3 can't be drained together. zk.shop would stop.

          Service  Quorum         Then
          zk.shop  1 up, needs 2  DOWN
          db.shop  1 up, needs 1  no spare
          pg.shop  1 up, needs 1  no spare

          why:      db.shop  it needs fewer votes now, because it has removed the missing voters
          first:    move zk.shop from w3 to w4
                      how: reconfig -remove OLD -add NEW (needs reconfigEnabled)
          instead:  w2 alone can be drained
    # a claim that all pods share says nothing about their other data
    - run: can nodes.json two-claims.json drain w1
      exit: 1
      stdout: |
        no: can't tell whether w1 can be drained.

          Service  Quorum         Then
          db.d     2 up, needs 1  degraded

          unknown:   pods don't show how db.d replicates its data
          risk:      if a shard that isn't listed has no spare, it would stop
          find out:  add its disruption budget to the exports, or import the pods into a file and set the system of the service
                     or, if you know better, add: --assume kubernetes-db.d
          instead:   w4 or w5 can be drained
    - run: can nodes.json shared-claim.json drain w1
      exit: 1
      stdout: |
        no: can't tell whether w1 can be drained.

          Service  Quorum         Then
          db.d     2 up, needs 1  degraded

          unknown:   pods don't show how db.d replicates its data
          risk:      if a shard that isn't listed has no spare, it would stop
          find out:  add its own exports: see 'faultline import --how kafka'
                     or, if you know better, add: --assume kubernetes-db.d
          instead:   w4 or w5 can be drained

- name: can-static-pods
  why: pods for debugging are no members of the etcd of the control plane
  fixture: can-static-pods
  steps:
    - run: can pods.json drain w1
      exit: 1
      stdout: |
        no: w1 can't be drained. etcd.kube-system would stop.

          Service           Quorum         Then
          etcd.kube-system  1 up, needs 2  DOWN

          behind:   w0 is not in sync with etcd.kube-system
          why:      1 replica is out of sync or stopped, although the machine is up
          first:    wait until w0 has caught up
          instead:  w0 can be drained
    - run: can pods.json drain w3
      exit: 1
      stdout: |
        no: w3 can't be drained. A workload would stop.

          behind:   w0 is not in sync with etcd.kube-system
          why:      the pod etcd-debug.kube-system has no controller, so it would be gone for good
                    the pod etcd-client.kube-system has no controller, so it would be gone for good
          first:    move or delete the pod etcd-debug.kube-system
                    or, if it may stop, add: --may-stop etcd-debug.kube-system
                    move or delete the pod etcd-client.kube-system
                    or, if it may stop, add: --may-stop etcd-client.kube-system
          instead:  w0 can be drained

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
