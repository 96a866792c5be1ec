- name: manifests-operator-requests
  why: no node is large enough for the pods of any operator, except those of "small"
  fixture: manifests-operator-requests
  run: check --nodes nodes.json --select FL603 --format gcc input.yaml
  exit: 1
  facts: |
    printed: error*8
    files: file=input.yaml
      diagnostics: code=FL603 severity=error line=4 column=19 service=pg
      diagnostics: code=FL603 severity=error line=9 column=18 service=pool
      diagnostics: code=FL603 severity=error line=14 column=26 service=old-kafka
      diagnostics: code=FL603 severity=error line=19 column=52 service=es-es-a
      diagnostics: code=FL603 severity=error line=24 column=18 service=etcd
      diagnostics: code=FL603 severity=error line=29 column=97 service=cass-dc1
      diagnostics: code=FL603 severity=error line=34 column=18 service=mq-server
      diagnostics: code=FL603 severity=error line=39 column=15 service=crdb
      workloads: name=pg kind=Cluster namespace=default system=cloudnative-pg replicas=3 needs=1 first={zone=0 host=0}
          worst={zone=0 host=0} exact=true findings=pending
      workloads: name=pool kind=KafkaNodePool namespace=default system=kafka replicas=3 needs=1 first={zone=0 host=0}
          worst={zone=0 host=0} exact=true findings=pending
      workloads: name=old-kafka kind=Kafka namespace=default system=kafka replicas=3 needs=3 first={zone=0 host=0} worst={zone=0 host=0}
          exact=true findings=pending
      workloads: name=es-es-a kind=Elasticsearch namespace=default system=elasticsearch replicas=3 needs=2 first={zone=0 host=0}
          worst={zone=0 host=0} exact=true findings=pending
      workloads: name=etcd kind=EtcdCluster namespace=default system=etcd replicas=3 needs=2 first={zone=0 host=0} worst={zone=0 host=0}
          exact=true findings=pending
      workloads: name=cass-dc1 kind=K8ssandraCluster namespace=default system=cassandra replicas=3 needs=2 first={zone=0 host=0}
          worst={zone=0 host=0} exact=true findings=pending
      workloads: name=mq-server kind=RabbitmqCluster namespace=default system=rabbitmq-quorum replicas=3 needs=2 first={zone=0 host=0}
          worst={zone=0 host=0} exact=true findings=pending
      workloads: name=crdb kind=CrdbCluster namespace=default system=cockroachdb replicas=3 needs=2 first={zone=0 host=0}
          worst={zone=0 host=0} exact=true findings=pending
      workloads: name=small kind=Cluster namespace=default system=cloudnative-pg replicas=3 needs=1 first={zone=3 host=3}
          worst={zone=3 host=3} exact=true findings=zone
      room: level=none room=no pending=24 short=cpu cpu=32.5 memory=0
      room: level=zone domain=z1,z2,z3 room=no pending=24 short=cpu cpu=48.75 memory=0
      room: level=node domain=n1,n2,n3 room=no pending=24 short=cpu cpu=48.75 memory=0
  mentions: |
    pg | pool | old-kafka | es-es-a | etcd | cass-dc1 | mq-server | crdb
  says: |
    input.yaml:4:19: error: 'pg' may have pods that never start [FL603]

- name: manifests-operators
  fixture: manifests-operators
  steps:
    - run: check --nodes 3x3 storage.yaml databases.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL601]*3 note[FL605] note[FL609] note[FL610]
        files: file=storage.yaml
          diagnostics: code=FL610 severity=note line=3 column=18 service=rook-ceph-mon
          diagnostics: code=FL609 severity=note line=10 column=9 service=rook-ceph-mon
          diagnostics: code=FL601 severity=error line=19 column=18 service=disks
          workloads: name=rook-ceph-mon kind=CephCluster namespace=rook-ceph system=consensus replicas=3 needs=2 first={zone=1 host=1}
              worst={zone=1 host=1} exact=true safe=true
          workloads: name=disks kind=CephBlockPool namespace=rook-ceph system=ceph replicas=3 needs=2 first={zone=3 host=1}
              worst={zone=3 host=1} exact=true findings=zone
        files: file=databases.yaml
          diagnostics: code=FL610 severity=note line=3 column=18 service=queue-server
          diagnostics: code=FL601 severity=error line=4 column=18 service=queue-server
          diagnostics: code=FL610 severity=note line=8 column=18 service=shop-pd
          diagnostics: code=FL610 severity=note line=8 column=18 service=shop-tikv
          diagnostics: code=FL609 severity=note line=11 column=31 service=shop-pd
          diagnostics: code=FL609 severity=note line=11 column=31 service=shop-tikv
          diagnostics: code=FL605 severity=note line=18 column=18 service=ledger
          diagnostics: code=FL601 severity=error line=20 column=10 service=ledger
          workloads: name=queue-server kind=RabbitmqCluster namespace=default system=rabbitmq-quorum replicas=3 needs=2
              first={zone=3 host=3} worst={zone=3 host=3} exact=true findings=zone
          workloads: name=shop-pd kind=TidbCluster namespace=default system=pd replicas=3 needs=2 first={zone=1 host=1}
              worst={zone=1 host=1} exact=true safe=true
          workloads: name=shop-tikv kind=TidbCluster namespace=default system=tikv replicas=3 needs=2 first={zone=1 host=1}
              worst={zone=1 host=1} exact=true safe=true
          workloads: name=shop-tidb kind=TidbCluster namespace=default replicas=2 needs=1 first={zone=1 host=1} worst={zone=1 host=1}
              exact=true safe=true
          workloads: name=ledger kind=CrdbCluster namespace=default system=cockroachdb replicas=3 needs=2 first={zone=3 host=3}
              worst={zone=3 host=3} exact=true findings=zone
      mentions: |
        disks | 3 zone-1 | queue-server | 3 zone-1 | 1 3 disks | ledger | 3 zone-1 | 1 3 ledger disks | rook-ceph-mon | 3 2
        1 rook-ceph-mon | queue-server shop-pd shop-tikv | rook-ceph-mon | disks | 3 | shop-pd shop-tikv | ledger
      says: |
        it may end up in one zone: all 3 replicas in zone-1
        set failureDomain: zone; any zone may then fail
        add a topologySpreadConstraint for topology.kubernetes.io/zone to spec.override.statefulSet.spec.template.spec with whenUnsatisfiable: DoNotSchedule, maxSkew: 1, minDomains: 3 and labelSelector: {matchLabels: {app.kubernetes.io/name: queue}}; any zone may then fail. If it already runs, first move disks that share a zone, one member at a time: a pod whose disk breaks the new rule stays Pending
        add a topologySpreadConstraint for topology.kubernetes.io/zone to spec with whenUnsatisfiable: DoNotSchedule, maxSkew: 1, minDomains: 3 and labelSelector: {matchLabels: {app.kubernetes.io/name: cockroachdb, app.kubernetes.io/instance: ledger, app.kubernetes.io/component: database}}; any zone may then fail. If it already runs, first move disks that share a zone, one member at a time: a pod whose disk breaks the new rule stays Pending
        'rook-ceph-mon' has no disruption budget in these files
        drains may evict all 3 members at once; it needs 2
        add a PodDisruptionBudget with maxUnavailable: 1 and selector: {matchLabels: {app: rook-ceph-mon}}
        pods of 'rook-ceph-mon' gather while a zone is gone
        if all nodes of a zone are deleted, they move to the other zones and stay there, unless their disks hold them back
        one more zone failure then stops it
        set minDomains: 3
        'ledger' has rules for unknown labels of nodes
        its rules for pool are taken to permit all nodes
        use the nodes of your cluster: kubectl get nodes -o json > nodes.json, and --nodes nodes.json
        failed: 3 errors (8 notes, 7 workloads checked, 2 files checked)
    - run: import storage.yaml
      exit: 0
      stdout: |
        # The worst placements that Kubernetes permits, written by 'faultline import storage.yaml'
        faultline: 1
        title: Worst permitted placements
        levels: [az, node]
        topology:
          zone-1: [node-1-1, node-1-2, node-1-3]
          zone-2: [node-2-1, node-2-2, node-2-3]
          zone-3: [node-3-1, node-3-2, node-3-3]
        services:
          rook-ceph-mon:
            system: consensus
            survive: {writes: [az], reads: [az]}
            replicas: [node-1-1, node-2-1, node-3-1]
          disks:
            system: ceph
            survive: {writes: [az], reads: [az]}
            replicas: [node-1-1, node-1-2, node-1-3]

- name: manifests-pool-settings
  fixture: manifests-pool-settings
  steps:
    # a system that is set for pools decides how many pods they need together
    - run: check --quiet system.yaml
      exit: 1
      facts: |
        printed: error[FL601]
        files: file=system.yaml
          diagnostics: code=FL601 severity=error line=5 column=18 service=p1
          workloads: name=p1,p2 kind=KafkaNodePool namespace=default system=raft replicas=2 needs=2 first={zone=2 host=2}
              worst={zone=2 host=2} exact=true findings=zone
      mentions: |
        c | p1 p2 2 4 zone-1 | zone-1 2 c 3 | 1 4 4 3
      says: |
        the pools of 'c' may not survive the failure of a zone
        p1 and p2 may together have up to 2 of their 4 pods in zone-1
        if zone-1 fails, 2 are left, and 'c' needs 3
        no rule is enough: it can lose only 1 of its 4 pods, which takes 4 zones, and there are 3; add zones
    # the strictest requirement of any pool counts
    - run: check --quiet survive.yaml
      exit: 1
      facts: |
        printed: error[FL601]
        files: file=survive.yaml
          diagnostics: code=FL601 severity=error line=15 column=18 service=c
          workloads: name=a,b,c kind=KafkaNodePool namespace=default system=kraft replicas=1 needs=1 first={zone=1 host=1}
              worst={zone=1 host=1} exact=true findings=zone
      mentions: |
        c | b c 3 3 zone-1 | zone-1 0 c 2 | 1 3 c
      says: |
        add a topologySpreadConstraint for topology.kubernetes.io/zone to each of them with whenUnsatisfiable: DoNotSchedule, maxSkew: 1, minDomains: 3 and labelSelector: {matchLabels: {strimzi.io/cluster: c, strimzi.io/controller-role: "true"}}; any zone may then fail. If it already runs, first move disks that share a zone, one member at a time: a pod whose disk breaks the new rule stays Pending

- name: operator-budget-1
  why: >-
    CloudNativePG always protects its primary with such a budget, and switches over once the node is cordoned. Two
    standbys are ready, so the drain finishes.
  files:
    cluster.json: |
      {"apiVersion":"v1","kind":"List","items":[{"apiVersion":"v1","kind":"Node","metadata":{"name":"a1",
        "labels":{"kubernetes.io/hostname":"a1","topology.kubernetes.io/zone":"a"}},"spec":{},
        "status":{"allocatable":{"cpu":"8","memory":"32Gi","pods":"110"},"conditions":[{"type":"Ready",
        "status":"True"}]}},{"apiVersion":"v1","kind":"Node","metadata":{"name":"a2",
        "labels":{"kubernetes.io/hostname":"a2","topology.kubernetes.io/zone":"a"}},"spec":{},
        "status":{"allocatable":{"cpu":"8","memory":"32Gi","pods":"110"},"conditions":[{"type":"Ready",
        "status":"True"}]}},{"apiVersion":"v1","kind":"Node","metadata":{"name":"b1",
        "labels":{"kubernetes.io/hostname":"b1","topology.kubernetes.io/zone":"b"}},"spec":{},
        "status":{"allocatable":{"cpu":"8","memory":"32Gi","pods":"110"},"conditions":[{"type":"Ready",
        "status":"True"}]}},{"apiVersion":"v1","kind":"Node","metadata":{"name":"b2",
        "labels":{"kubernetes.io/hostname":"b2","topology.kubernetes.io/zone":"b"}},"spec":{},
        "status":{"allocatable":{"cpu":"8","memory":"32Gi","pods":"110"},"conditions":[{"type":"Ready",
        "status":"True"}]}},{"apiVersion":"v1","kind":"Node","metadata":{"name":"c1",
        "labels":{"kubernetes.io/hostname":"c1","topology.kubernetes.io/zone":"c"}},"spec":{},
        "status":{"allocatable":{"cpu":"8","memory":"32Gi","pods":"110"},"conditions":[{"type":"Ready",
        "status":"True"}]}},{"apiVersion":"v1","kind":"Node","metadata":{"name":"c2",
        "labels":{"kubernetes.io/hostname":"c2","topology.kubernetes.io/zone":"c"}},"spec":{},
        "status":{"allocatable":{"cpu":"8","memory":"32Gi","pods":"110"},"conditions":[{"type":"Ready",
        "status":"True"}]}},{"apiVersion":"v1","kind":"Pod","metadata":{"name":"web-5d9c-0","namespace":"shop",
        "labels":{"app":"web"},"ownerReferences":[{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"web-5d9c",
        "controller":true}]},"spec":{"nodeName":"b2","containers":[{"name":"main","image":"nginx:1.27"}]},
        "status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}},{"apiVersion":"v1",
        "kind":"Pod","metadata":{"name":"web-5d9c-1","namespace":"shop","labels":{"app":"web"},
        "ownerReferences":[{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"web-5d9c","controller":true}]},
        "spec":{"nodeName":"c2","containers":[{"name":"main","image":"nginx:1.27"}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"apiVersion":"policy/v1","kind":"PodDisruptionBudget",
        "metadata":{"name":"web","namespace":"shop"},"spec":{"selector":{"matchLabels":{"app":"web"}},
        "maxUnavailable":1},"status":{"currentHealthy":2,"desiredHealthy":1,"disruptionsAllowed":1,
        "expectedPods":2}},{"apiVersion":"v1","kind":"Pod","metadata":{"name":"pg-1","namespace":"db",
        "labels":{"cnpg.io/cluster":"pg","cnpg.io/podRole":"instance","cnpg.io/instanceRole":"primary",
        "role":"primary"},"ownerReferences":[{"apiVersion":"postgresql.cnpg.io/v1","kind":"Cluster","name":"pg",
        "controller":true}]},"spec":{"nodeName":"a1","containers":[{"name":"main",
        "image":"cloudnative-pg/postgresql:17"}],"volumes":[{"name":"data",
        "persistentVolumeClaim":{"claimName":"data-pg-1"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"apiVersion":"v1","kind":"Pod","metadata":{"name":"pg-2",
        "namespace":"db","labels":{"cnpg.io/cluster":"pg","cnpg.io/podRole":"instance",
        "cnpg.io/instanceRole":"replica","role":"replica"},"ownerReferences":[{"apiVersion":"postgresql.cnpg.io/v1",
        "kind":"Cluster","name":"pg","controller":true}]},"spec":{"nodeName":"b1","containers":[{"name":"main",
        "image":"cloudnative-pg/postgresql:17"}],"volumes":[{"name":"data",
        "persistentVolumeClaim":{"claimName":"data-pg-2"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"apiVersion":"v1","kind":"Pod","metadata":{"name":"pg-3",
        "namespace":"db","labels":{"cnpg.io/cluster":"pg","cnpg.io/podRole":"instance",
        "cnpg.io/instanceRole":"replica","role":"replica"},"ownerReferences":[{"apiVersion":"postgresql.cnpg.io/v1",
        "kind":"Cluster","name":"pg","controller":true}]},"spec":{"nodeName":"c1","containers":[{"name":"main",
        "image":"cloudnative-pg/postgresql:17"}],"volumes":[{"name":"data",
        "persistentVolumeClaim":{"claimName":"data-pg-3"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"apiVersion":"policy/v1","kind":"PodDisruptionBudget",
        "metadata":{"name":"pg-primary","namespace":"db","ownerReferences":[{"apiVersion":"postgresql.cnpg.io/v1",
        "kind":"Cluster","name":"pg","controller":true}]},"spec":{"selector":{"matchLabels":{"cnpg.io/cluster":"pg",
        "cnpg.io/instanceRole":"primary"}},"minAvailable":1},"status":{"currentHealthy":1,"desiredHealthy":1,
        "disruptionsAllowed":0,"expectedPods":1}},{"apiVersion":"policy/v1","kind":"PodDisruptionBudget",
        "metadata":{"name":"pg","namespace":"db","ownerReferences":[{"apiVersion":"postgresql.cnpg.io/v1",
        "kind":"Cluster","name":"pg","controller":true}]},"spec":{"selector":{"matchLabels":{"cnpg.io/cluster":"pg",
        "cnpg.io/instanceRole":"replica"}},"minAvailable":1},"status":{"currentHealthy":2,"desiredHealthy":1,
        "disruptionsAllowed":1,"expectedPods":2}}]}
  run: can cluster.json drain a1
  exit: 0
  text: ['(?m)^yes:']

- name: operator-budget-2
  why: Without a ready standby, nobody takes over.
  files:
    c.json: |
      {"apiVersion":"v1","items":[{"kind":"Node","metadata":{"name":"a1",
        "labels":{"topology.kubernetes.io/zone":"a"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"b1",
        "labels":{"topology.kubernetes.io/zone":"b"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"c1",
        "labels":{"topology.kubernetes.io/zone":"c"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"pg-0","namespace":"x",
        "labels":{"app":"pg","cnpg.io/instanceRole":"primary"},"ownerReferences":[{"kind":"Cluster","name":"pg"}]},
        "spec":{"nodeName":"a1","containers":[{"name":"main","image":"postgresql","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"pg-0"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"pg-1","namespace":"x",
        "labels":{"app":"pg","cnpg.io/instanceRole":"replica"},"ownerReferences":[{"kind":"Cluster","name":"pg"}]},
        "spec":{"nodeName":"b1","containers":[{"name":"main","image":"postgresql","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"pg-1"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"False"}]}},{"kind":"PodDisruptionBudget",
        "metadata":{"name":"pg-primary","namespace":"x","ownerReferences":[{"kind":"Cluster","name":"pg"}]},
        "spec":{"selector":{"matchLabels":{"cnpg.io/instanceRole":"primary"}}},"status":{"currentHealthy":1,
        "desiredHealthy":1,"disruptionsAllowed":0,"expectedPods":1}}],"kind":"List"}
  run: can c.json drain a1
  exit: 1
  text: ['(?m)^no:']
  not_text: [error]

- name: operator-budget-3
  why: The operator does not lift a budget that somebody else has made.
  files:
    c.json: |
      {"apiVersion":"v1","items":[{"kind":"Node","metadata":{"name":"a1",
        "labels":{"topology.kubernetes.io/zone":"a"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"b1",
        "labels":{"topology.kubernetes.io/zone":"b"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"c1",
        "labels":{"topology.kubernetes.io/zone":"c"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"pg-0","namespace":"x",
        "labels":{"app":"pg","cnpg.io/instanceRole":"primary"},"ownerReferences":[{"kind":"Cluster","name":"pg"}]},
        "spec":{"nodeName":"a1","containers":[{"name":"main","image":"postgresql","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"pg-0"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"pg-1","namespace":"x",
        "labels":{"app":"pg","cnpg.io/instanceRole":"replica"},"ownerReferences":[{"kind":"Cluster","name":"pg"}]},
        "spec":{"nodeName":"b1","containers":[{"name":"main","image":"postgresql","args":[]}],
        "volumes":[{"persistentVolumeClaim":{"claimName":"pg-1"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"PodDisruptionBudget",
        "metadata":{"name":"pg-primary","namespace":"x"},
        "spec":{"selector":{"matchLabels":{"cnpg.io/instanceRole":"primary"}}},"status":{"currentHealthy":1,
        "desiredHealthy":1,"disruptionsAllowed":0,"expectedPods":1}}],"kind":"List"}
  run: can c.json drain a1
  exit: 1
  text: [permits no eviction]
  not_text: [error]

- name: operator-budget-4
  why: Longhorn lifts this budget unless the node has the last replica of a volume.
  files:
    c.json: |
      {"apiVersion":"v1","items":[{"kind":"Node","metadata":{"name":"a1",
        "labels":{"topology.kubernetes.io/zone":"a"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"b1",
        "labels":{"topology.kubernetes.io/zone":"b"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"c1",
        "labels":{"topology.kubernetes.io/zone":"c"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"im-1","namespace":"x",
        "labels":{"app":"im-1","longhorn.io/component":"instance-manager"},
        "ownerReferences":[{"kind":"InstanceManager","name":"im-1"}]},"spec":{"nodeName":"a1",
        "containers":[{"name":"main","image":"longhorn-instance-manager","args":[]}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"PodDisruptionBudget","metadata":{"name":"im-1",
        "namespace":"x"},"spec":{"selector":{"matchLabels":{"app":"im-1"}}},"status":{"currentHealthy":1,
        "desiredHealthy":1,"disruptionsAllowed":0,"expectedPods":1}}],"kind":"List"}
  run: can c.json drain a1
  exit: 1
  text: [can't tell, healthy copy]
  not_text: [error]

- name: strimzi-min-insync-equals-brokers
  why: 'Three brokers, three copies, min.insync.replicas 3: the file shows that any zone or node stops writes with acks=all.'
  yaml: |
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata: {name: ctl, labels: {strimzi.io/cluster: shop}}
    spec:
      replicas: 3
      roles: [controller]
      storage: {type: persistent-claim, size: 100Gi}
      template:
        pod:
          topologySpreadConstraints:
          - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {strimzi.io/cluster: shop, strimzi.io/pool-name: ctl}}}
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata: {name: brk, labels: {strimzi.io/cluster: shop}}
    spec:
      replicas: 3
      roles: [broker]
      storage: {type: persistent-claim, size: 100Gi}
      template:
        pod:
          topologySpreadConstraints:
          - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {strimzi.io/cluster: shop, strimzi.io/pool-name: brk}}}
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata: {name: shop}
    spec:
      kafka:
        version: 4.0.0
        listeners: [{name: plain, port: 9092, type: internal, tls: false}]
        config: {default.replication.factor: 3, min.insync.replicas: 3}
        rack: {topologyKey: topology.kubernetes.io/zone}
  run: check --nodes 3x3 --fail-on warning FILE
  exit: 1
  text: ['(?m)^failed:']

- name: strimzi-topic-two-copies-both-needed
  why: >-
    A KafkaTopic with two copies and min.insync.replicas 2 stops with any of its brokers (strimzi 9469, karafka-web pull
    900). It must be a finding, or at least be named as not checked.
  yaml: |
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata: {name: ctl, labels: {strimzi.io/cluster: shop}}
    spec:
      replicas: 3
      roles: [controller]
      storage: {type: persistent-claim, size: 100Gi}
      template:
        pod:
          topologySpreadConstraints:
          - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {strimzi.io/cluster: shop, strimzi.io/pool-name: ctl}}}
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata: {name: brk, labels: {strimzi.io/cluster: shop}}
    spec:
      replicas: 3
      roles: [broker]
      storage: {type: persistent-claim, size: 100Gi}
      template:
        pod:
          topologySpreadConstraints:
          - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {strimzi.io/cluster: shop, strimzi.io/pool-name: brk}}}
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata: {name: shop}
    spec:
      kafka:
        version: 4.0.0
        listeners: [{name: plain, port: 9092, type: internal, tls: false}]
        config: {default.replication.factor: 3, min.insync.replicas: 2}
        rack: {topologyKey: topology.kubernetes.io/zone}
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaTopic
    metadata: {name: refunds, labels: {strimzi.io/cluster: shop}}
    spec: {partitions: 6, replicas: 2, config: {min.insync.replicas: 2}}
  run: check --nodes 3x3 FILE
  text: [refunds]

- name: tidbcluster-one-copy
  why: >-
    max-replicas = 1 is in the resource: each store has the only copy of a third of the data (tikv 6443). The check takes
    three copies, and says nothing.
  yaml: |
    apiVersion: pingcap.com/v1alpha1
    kind: TidbCluster
    metadata: {name: books}
    spec:
      version: v8.5.2
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
      pd:
        replicas: 3
        requests: {storage: 10Gi}
        config: |
          [replication]
            max-replicas = 1
      tikv:
        replicas: 3
        requests: {storage: 100Gi}
      tidb:
        replicas: 2
  run: check --nodes 3x3 --fail-on note FILE
  exit: 1
  text: ['(?m)^failed:']

- name: tidbcluster-three-copies
  why: 'Neighbor: three copies on three stores in three zones.'
  yaml: |
    apiVersion: pingcap.com/v1alpha1
    kind: TidbCluster
    metadata: {name: books}
    spec:
      version: v8.5.2
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
      pd:
        replicas: 3
        requests: {storage: 10Gi}
        config: |
          [replication]
            max-replicas = 3
      tikv:
        replicas: 3
        requests: {storage: 100Gi}
      tidb:
        replicas: 2
  run: check --nodes 3x3 FILE
  exit: 0
  text: ['(?m)^passed:']

- name: minio-tenant-four-servers
  why: Four pods without any rule can all be in one zone. The tenant must be checked, or be named as not checked.
  yaml: |
    apiVersion: minio.min.io/v2
    kind: Tenant
    metadata: {name: archive, namespace: storage}
    spec:
      image: quay.io/minio/minio:RELEASE.2025-04-08T15-41-24Z
      pools:
      - name: pool-0
        servers: 4
        volumesPerServer: 4
        volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Ti}}}}
  run: check --nodes 3x3 FILE
  exit: 1
  text: [archive]
  not_text: [no findings]

- name: kube-budget-of-operator-prometheus
  why: The budget is for the pods that the operator creates for a resource that isn't checked (FL605), as in kube-prometheus.
  files:
    m.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 1
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
            - {name: main, image: 'nginx:1.27'}
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: Prometheus
      metadata: {name: main}
      spec:
        replicas: 3
        podMetadata:
          labels: {app: prometheus}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: budget}
      spec:
        selector:
          matchLabels: {app: prometheus}
        maxUnavailable: 1
  run: check --nodes 3x3 m.yaml --format json
  exit: 0
  json: {summary: {errors: 0}}
  not_codes: [FL604]

- name: manifest-pools-gather
  why: One constraint for all pools needs minDomains, too.
  yaml: |
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata:
      name: a
      labels: {strimzi.io/cluster: shop}
    spec:
      replicas: 1
      roles: [controller]
      storage: {type: ephemeral}
      template:
        pod:
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/cluster: shop}
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata:
      name: b
      labels: {strimzi.io/cluster: shop}
    spec:
      replicas: 1
      roles: [controller]
      storage: {type: ephemeral}
      template:
        pod:
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/cluster: shop}
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata:
      name: c
      labels: {strimzi.io/cluster: shop}
    spec:
      replicas: 1
      roles: [controller]
      storage: {type: ephemeral}
      template:
        pod:
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/cluster: shop}
  run: check --nodes 3x3 FILE
  exit: 0
  text: ["FL609.*'shop'", 'set minDomains: 3']

- name: manifest-pools-wait
  why: With it, they wait for their zone.
  yaml: |
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata:
      name: a
      labels: {strimzi.io/cluster: shop}
    spec:
      replicas: 1
      roles: [controller]
      storage: {type: ephemeral}
      template:
        pod:
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/cluster: shop}
            minDomains: 3
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata:
      name: b
      labels: {strimzi.io/cluster: shop}
    spec:
      replicas: 1
      roles: [controller]
      storage: {type: ephemeral}
      template:
        pod:
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/cluster: shop}
            minDomains: 3
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata:
      name: c
      labels: {strimzi.io/cluster: shop}
    spec:
      replicas: 1
      roles: [controller]
      storage: {type: ephemeral}
      template:
        pod:
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/cluster: shop}
            minDomains: 3
  run: check --nodes 3x3 FILE
  exit: 0
  text: [no findings]

- name: manifest-strimzi-six-brokers-without-rack
  why: Two brokers of a zone can have two replicas of a partition.
  yaml: |
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata:
      name: brk
      labels: {strimzi.io/cluster: shop}
    spec:
      replicas: 6
      roles: [broker]
      storage: {type: jbod}
      template:
        pod:
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/pool-name: brk}
            minDomains: 3
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata: {name: shop}
    spec:
      kafka:
        config: {default.replication.factor: 3, min.insync.replicas: 2}
  run: check --nodes 3x3 FILE
  exit: 1
  text: ['FL601.*\n(?:.+\n)*?.*it needs 5', 'set rack: ']
  not_text: [may then fail]

- name: manifest-strimzi-six-brokers-with-rack
  why: Kafka spreads replicas over racks.
  yaml: |
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata:
      name: brk
      labels: {strimzi.io/cluster: shop}
    spec:
      replicas: 6
      roles: [broker]
      storage: {type: jbod}
      template:
        pod:
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/pool-name: brk}
            minDomains: 3
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata: {name: shop}
    spec:
      kafka:
        config: {default.replication.factor: 3, min.insync.replicas: 2}
        rack: {topologyKey: topology.kubernetes.io/zone}
  run: check --nodes 3x3 FILE
  exit: 0
  text: [FL605]
  not_text: [FL601]

- name: manifest-strimzi-three-brokers
  why: Each zone has one replica of three, and two are needed.
  yaml: |
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata:
      name: brk
      labels: {strimzi.io/cluster: shop}
    spec:
      replicas: 3
      roles: [broker, controller]
      storage: {type: jbod}
      template:
        pod:
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/pool-name: brk}
            minDomains: 3
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata: {name: shop}
    spec:
      kafka:
        config: {default.replication.factor: 3, min.insync.replicas: 2}
        rack: {topologyKey: topology.kubernetes.io/zone}
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaTopic
    metadata:
      name: orders
      labels: {strimzi.io/cluster: shop}
    spec: {partitions: 3, replicas: 3}
  run: check --nodes 3x3 FILE
  exit: 0
  text: [no findings]

- name: manifest-strimzi-pools-without-rack
  why: The brokers of all pools share the topics.
  yaml: |
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata:
      name: brk
      labels: {strimzi.io/cluster: shop}
    spec:
      replicas: 3
      roles: [broker]
      storage: {type: jbod}
      template:
        pod:
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/pool-name: brk}
            minDomains: 3
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata:
      name: more
      labels: {strimzi.io/cluster: shop}
    spec:
      replicas: 3
      roles: [broker]
      storage: {type: jbod}
      template:
        pod:
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/pool-name: more}
            minDomains: 3
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata: {name: shop}
    spec:
      kafka:
        config: {default.replication.factor: 3, min.insync.replicas: 2}
  run: check --nodes 3x3 FILE
  exit: 1
  text: ['FL601.*\n(?:.+\n)*?.*''shop'' needs 5', 'set rack: ']

- name: manifest-strimzi-budget
  why: Two brokers can have two of three replicas.
  yaml: |
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata:
      name: brk
      labels: {strimzi.io/cluster: shop}
    spec:
      replicas: 6
      roles: [broker]
      storage: {type: jbod}
      template:
        pod:
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/pool-name: brk}
            minDomains: 3
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata: {name: shop}
    spec:
      kafka:
        config: {default.replication.factor: 3, min.insync.replicas: 2}
        rack: {topologyKey: topology.kubernetes.io/zone}
        template:
          podDisruptionBudget: {maxUnavailable: 2}
  run: check --nodes 3x3 FILE
  exit: 1
  text: ['FL602.*\n(?:.+\n)*?.*needs 5']

- name: manifest-strimzi-topic-inherits-minimum
  why: The cluster has min.insync.replicas 2.
  yaml: |
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata:
      name: brk
      labels: {strimzi.io/cluster: shop}
    spec:
      replicas: 3
      roles: [broker]
      storage: {type: jbod}
      template:
        pod:
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/pool-name: brk}
            minDomains: 3
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata: {name: shop}
    spec:
      kafka:
        config: {default.replication.factor: 3, min.insync.replicas: 2}
        rack: {topologyKey: topology.kubernetes.io/zone}
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaTopic
    metadata:
      name: two
      labels: {strimzi.io/cluster: shop}
    spec: {partitions: 3, replicas: 2}
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaTopic
    metadata:
      name: scratch
      labels: {strimzi.io/cluster: shop}
      annotations: {faultline/survive: none}
    spec: {partitions: 3, replicas: 1}
  run: check --nodes 3x3 FILE
  exit: 1
  text: [FL601. topic 'two', 'set replicas: 3']
  not_text: [scratch]

- name: manifest-strimzi-topic-too-large
  why: Kafka refuses more replicas than brokers.
  yaml: |
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaNodePool
    metadata:
      name: brk
      labels: {strimzi.io/cluster: shop}
    spec:
      replicas: 3
      roles: [broker]
      storage: {type: jbod}
      template:
        pod:
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {strimzi.io/pool-name: brk}
            minDomains: 3
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata: {name: shop}
    spec:
      kafka:
        config: {default.replication.factor: 3, min.insync.replicas: 2}
        rack: {topologyKey: topology.kubernetes.io/zone}
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaTopic
    metadata:
      name: five
      labels: {strimzi.io/cluster: shop}
    spec: {partitions: 3, replicas: 5}
  run: check --nodes 3x3 FILE
  exit: 1
  text: [FL603. topic 'five']

- name: manifest-tenant-survives
  why: 12 drives with EC:4 can lose two servers. This is the pool that the advice names.
  yaml: |
    apiVersion: minio.min.io/v2
    kind: Tenant
    metadata: {name: t}
    spec:
      pools:
      - name: a
        servers: 6
        volumesPerServer: 2
        topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {v1.min.io/tenant: t}
          minDomains: 3
  run: check --nodes 3x3 FILE
  exit: 0
  text: [no findings]

- name: manifest-tenant-parity-in-secret
  why: With EC:2, it can lose one server.
  yaml: |
    apiVersion: minio.min.io/v2
    kind: Tenant
    metadata: {name: t}
    spec:
      pools:
      - name: a
        servers: 6
        volumesPerServer: 2
        topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {v1.min.io/tenant: t}
          minDomains: 3
      configuration: {name: s}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: s}
    stringData: {config.env: 'export A=b

        export MINIO_STORAGE_CLASS_STANDARD="EC:2"

        '}
  run: check --nodes 3x3 FILE
  exit: 1
  text: ['FL601.*\n(?:.+\n)*?.*12 drives with EC:2']

- name: manifest-tenant-parity-unknown
  why: The Secret can set another parity.
  yaml: |
    apiVersion: minio.min.io/v2
    kind: Tenant
    metadata: {name: t}
    spec:
      pools:
      - name: a
        servers: 6
        volumesPerServer: 2
        topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {v1.min.io/tenant: t}
          minDomains: 3
      configuration: {name: s}
  run: check --nodes 3x3 FILE
  exit: 0
  text: ['FL605.*default parity']

- name: manifest-tenant-budget
  why: The operator keeps 7 of 12 servers, and sets of 12 with EC:4 need 8.
  yaml: |
    apiVersion: minio.min.io/v2
    kind: Tenant
    metadata: {name: t}
    spec:
      pools:
      - name: a
        servers: 12
        volumesPerServer: 1
        topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {v1.min.io/tenant: t}
          minDomains: 3
  run: check --nodes 3x3 FILE
  exit: 1
  text: ['warning\[FL602\]', at most 4 of their nodes]

- name: manifest-tidb-copies-in-a-mapping
  why: Two copies need both.
  yaml: |
    apiVersion: pingcap.com/v1alpha1
    kind: TidbCluster
    metadata: {name: books}
    spec:
      version: v8
      topologySpreadConstraints:
      - {topologyKey: topology.kubernetes.io/zone}
      pd:
        replicas: 3
        config:
          replication: {max-replicas: 2}
      tikv: {replicas: 3}
  run: check --nodes 3x3 FILE
  exit: 1
  text: ['FL601.*\n(?:.+\n)*?.*max-replicas = 2', set max-replicas = 3]

- name: manifest-tidb-copies-in-a-comment
  why: A comment sets nothing.
  yaml: |
    apiVersion: pingcap.com/v1alpha1
    kind: TidbCluster
    metadata: {name: books}
    spec:
      version: v8
      topologySpreadConstraints:
      - {topologyKey: topology.kubernetes.io/zone}
      pd: {replicas: 3, config: '[replication]

          # max-replicas = 1

          '}
      tikv: {replicas: 3}
  run: check --nodes 3x3 FILE
  exit: 0
  text: ['(?m)^passed:']
  not_text: [FL601]

- name: manifest-unknown-operator-without-nodes
  why: A named resource with pods is a manifest, also without --nodes.
  yaml: |
    apiVersion: monitoring.coreos.com/v1
    kind: Prometheus
    metadata: {name: main}
    spec: {replicas: 3}
  run: check FILE
  exit: 0
  text: [Prometheus 'main' is not checked]
