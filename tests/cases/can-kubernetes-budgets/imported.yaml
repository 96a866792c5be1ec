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

doubts:                               # what the exports leave unknown; remove what you have settled
  kubernetes-skipped:
    text: 4 pods have no workload that keeps data, and are skipped
    reading: none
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
