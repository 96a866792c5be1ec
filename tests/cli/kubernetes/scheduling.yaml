- name: manifests-unknown-label
  why: kubernetes.io/rack is a label of its own, not a misspelled kubernetes.io/arch
  fixture: manifests-unknown-label
  run: check --quiet input.yaml
  exit: 1
  facts: |
    printed: error[FL601] note[FL605] note[FL610]
    files: file=input.yaml
      diagnostics: code=FL605 severity=note line=4 column=18 service=e
      diagnostics: code=FL610 severity=note line=4 column=18 service=e
      diagnostics: code=FL601 severity=error line=6 column=13 service=e
      workloads: name=e kind=StatefulSet namespace=default system=etcd replicas=3 needs=2 first={zone=3 host=3} worst={zone=3 host=3}
          exact=true findings=zone
  mentions: |
    e | e-0 e-1 e-2 zone-1 | 1 3 e | e | e | 3 2 | 1 e
  says: |
    its rules for kubernetes.io/rack are taken to permit all nodes

- name: node-grace-1
  why: >-
    CloudNativePG learns of a dead node after 40 to 55 s (failover.md, Detection of node-level failures); issue 6154
    measured 40 to 80 s. An rto of 30 s is not met.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [w1, w2, w3]
    services:
      ledger: {system: cloudnative-pg, number: 1, rto: 30s, survive: [node], replicas: [w1, w2, w3]}
  run: check FILE
  exit: 1
  text: ['(?m)^failed:']
  not_text: ['FL0\d\d\]']

- name: export-needs-one-1
  why: >-
    Two of three CockroachDB pods run in zone a, so its ranges lose their majority with that zone. The same workload as a
    manifest needs 2.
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
        "expectedPods":2}},{"apiVersion":"v1","kind":"Pod","metadata":{"name":"crdb-0","namespace":"db",
        "labels":{"app":"crdb"},"ownerReferences":[{"apiVersion":"apps/v1","kind":"StatefulSet","name":"crdb",
        "controller":true}]},"spec":{"nodeName":"a1","containers":[{"name":"main",
        "image":"cockroachdb/cockroach:v24.3.0"}],"volumes":[{"name":"data",
        "persistentVolumeClaim":{"claimName":"data-crdb-0"}}]},"status":{"phase":"Running",
        "conditions":[{"type":"Ready","status":"True"}]}},{"apiVersion":"v1","kind":"Pod",
        "metadata":{"name":"crdb-1","namespace":"db","labels":{"app":"crdb"},
        "ownerReferences":[{"apiVersion":"apps/v1","kind":"StatefulSet","name":"crdb","controller":true}]},
        "spec":{"nodeName":"a2","containers":[{"name":"main","image":"cockroachdb/cockroach:v24.3.0"}],
        "volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"data-crdb-1"}}]},
        "status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}},{"apiVersion":"v1",
        "kind":"Pod","metadata":{"name":"crdb-2","namespace":"db","labels":{"app":"crdb"},
        "ownerReferences":[{"apiVersion":"apps/v1","kind":"StatefulSet","name":"crdb","controller":true}]},
        "spec":{"nodeName":"b1","containers":[{"name":"main","image":"cockroachdb/cockroach:v24.3.0"}],
        "volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"data-crdb-2"}}]},
        "status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}},{"apiVersion":"apps/v1",
        "kind":"StatefulSet","metadata":{"name":"crdb","namespace":"db"},"spec":{"replicas":3,
        "selector":{"matchLabels":{"app":"crdb"}}}}]}
  run: check cluster.json --fail-on warning
  exit: 1
  text: ['(?m)^failed:']

- name: minio-four-pods-spread-over-three-zones
  why: >-
    The pods are one erasure set, as the arguments show. One zone has two of four, and writes need three. With the
    annotation faultline/system: minio the program says so.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: blobs}
    spec:
      serviceName: blobs
      replicas: 4
      selector: {matchLabels: {app: blobs}}
      template:
        metadata: {labels: {app: blobs}}
        spec:
          containers:
          - name: minio
            image: quay.io/minio/minio:RELEASE.2024-12-18T13-15-44Z
            args: [server, "http://blobs-{0...3}.blobs/data"]
          topologySpreadConstraints:
          - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: blobs}}}
  run: check --nodes 3x3 --fail-on warning FILE
  exit: 1
  text: ['(?m)^failed:']

- name: minio-six-pods-spread-over-three-zones
  why: 'Neighbor: 2 + 2 + 2 with EC:3 survives a zone.'
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: blobs}
    spec:
      serviceName: blobs
      replicas: 6
      selector: {matchLabels: {app: blobs}}
      template:
        metadata: {labels: {app: blobs}}
        spec:
          containers:
          - name: minio
            image: quay.io/minio/minio:RELEASE.2024-12-18T13-15-44Z
            args: [server, "http://blobs-{0...5}.blobs/data"]
          topologySpreadConstraints:
          - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: blobs}}}
  run: check --nodes 3x3 --fail-on warning FILE
  exit: 0
  text: ['(?m)^passed:']

- name: kube-empty-selector
  why: In 1.34, a spread constraint with an empty selector counts no pod. All 3 ran on one node.
  files:
    m.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: etcd}
        serviceName: etcd
        podManagementPolicy: Parallel
        template:
          metadata:
            labels: {app: etcd}
          spec:
            containers:
            - {name: main, image: 'etcd:3.5'}
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {}
  run: check --nodes 3x3 m.yaml --format json
  codes: [FL601]

- name: kube-spread-counts-daemon-set
  why: The constraint also counts the pods of a DaemonSet, and zone-1 has fewer nodes. All 3 members ran on one node.
  files:
    m.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: etcd, part-of: shop}
        serviceName: etcd
        podManagementPolicy: Parallel
        template:
          metadata:
            labels: {app: etcd, part-of: shop}
          spec:
            containers:
            - {name: main, image: 'etcd:3.5'}
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
              labelSelector:
                matchLabels: {part-of: shop}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      spec:
        selector:
          matchLabels: {app: agent, part-of: shop}
        template:
          metadata:
            labels: {app: agent, part-of: shop}
          spec:
            containers:
            - {name: main, image: 'agent:1'}
    nodes.json: |
      {"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "v1", "kind": "Node", "spec": {"taints": []},
        "metadata": {"name": "node-1-1", "labels": {"kubernetes.io/hostname": "node-1-1",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "zone-1"}},
        "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []}, "metadata": {"name": "node-1-2",
        "labels": {"kubernetes.io/hostname": "node-1-2", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
        "topology.kubernetes.io/zone": "zone-1"}}, "status": {"capacity": {"cpu": "4", "memory": "16Gi",
        "pods": "110", "ephemeral-storage": "100Gi"}, "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110",
        "ephemeral-storage": "100Gi"}, "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []},
        "metadata": {"name": "node-2-1", "labels": {"kubernetes.io/hostname": "node-2-1",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "zone-2"}},
        "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []}, "metadata": {"name": "node-2-2",
        "labels": {"kubernetes.io/hostname": "node-2-2", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
        "topology.kubernetes.io/zone": "zone-2"}}, "status": {"capacity": {"cpu": "4", "memory": "16Gi",
        "pods": "110", "ephemeral-storage": "100Gi"}, "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110",
        "ephemeral-storage": "100Gi"}, "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []},
        "metadata": {"name": "node-2-3", "labels": {"kubernetes.io/hostname": "node-2-3",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "zone-2"}},
        "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []}, "metadata": {"name": "node-2-4",
        "labels": {"kubernetes.io/hostname": "node-2-4", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
        "topology.kubernetes.io/zone": "zone-2"}}, "status": {"capacity": {"cpu": "4", "memory": "16Gi",
        "pods": "110", "ephemeral-storage": "100Gi"}, "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110",
        "ephemeral-storage": "100Gi"}, "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []},
        "metadata": {"name": "node-3-1", "labels": {"kubernetes.io/hostname": "node-3-1",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "zone-3"}},
        "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []}, "metadata": {"name": "node-3-2",
        "labels": {"kubernetes.io/hostname": "node-3-2", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
        "topology.kubernetes.io/zone": "zone-3"}}, "status": {"capacity": {"cpu": "4", "memory": "16Gi",
        "pods": "110", "ephemeral-storage": "100Gi"}, "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110",
        "ephemeral-storage": "100Gi"}, "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []},
        "metadata": {"name": "node-3-3", "labels": {"kubernetes.io/hostname": "node-3-3",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "zone-3"}},
        "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []}, "metadata": {"name": "node-3-4",
        "labels": {"kubernetes.io/hostname": "node-3-4", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
        "topology.kubernetes.io/zone": "zone-3"}}, "status": {"capacity": {"cpu": "4", "memory": "16Gi",
        "pods": "110", "ephemeral-storage": "100Gi"}, "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110",
        "ephemeral-storage": "100Gi"}, "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}]}
  run: check --nodes nodes.json m.yaml --format json
  codes: [FL601]

- name: kube-min-domains-with-preference
  why: The API server refuses minDomains with ScheduleAnyway.
  files:
    m.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: etcd}
        serviceName: etcd
        podManagementPolicy: Parallel
        template:
          metadata:
            labels: {app: etcd}
          spec:
            containers:
            - {name: main, image: 'etcd:3.5'}
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
              labelSelector:
                matchLabels: {app: etcd}
            - topologyKey: kubernetes.io/hostname
              maxSkew: 1
              whenUnsatisfiable: ScheduleAnyway
              labelSelector:
                matchLabels: {app: etcd}
              minDomains: 3
  run: check --nodes 3x3 m.yaml
  exit: 1
  text: ['(?m)^failed:']

- name: kube-zone-cordoned-honor
  why: >-
    With Honor, a zone whose nodes are all cordoned doesn't count. After its drain, 2 of 3 members stayed in one zone.
    minDomains prevents that.
  files:
    m.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: etcd}
        serviceName: etcd
        podManagementPolicy: Parallel
        template:
          metadata:
            labels: {app: etcd}
          spec:
            containers:
            - {name: main, image: 'etcd:3.5'}
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
              labelSelector:
                matchLabels: {app: etcd}
              nodeTaintsPolicy: Honor
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: budget}
      spec:
        selector:
          matchLabels: {app: etcd}
        maxUnavailable: 1
  run: check --nodes 3x3 m.yaml
  text: ['minDomains|FL601']

- name: kube-host-port-zero
  why: 'hostPort: 0 is no port of the node. All 3 pods ran on one node.'
  files:
    m.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
            - name: main
              image: nginx:1.27
              ports:
              - {containerPort: 80, hostPort: 0}
    nodes.json: |
      {"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "v1", "kind": "Node", "spec": {"taints": []},
        "metadata": {"name": "node-1-1", "labels": {"kubernetes.io/hostname": "node-1-1",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "zone-1"}},
        "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []}, "metadata": {"name": "node-1-2",
        "labels": {"kubernetes.io/hostname": "node-1-2", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
        "topology.kubernetes.io/zone": "zone-1"}}, "status": {"capacity": {"cpu": "4", "memory": "16Gi",
        "pods": "110", "ephemeral-storage": "100Gi"}, "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110",
        "ephemeral-storage": "100Gi"}, "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []},
        "metadata": {"name": "node-2-1", "labels": {"kubernetes.io/hostname": "node-2-1",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "zone-2"}},
        "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []}, "metadata": {"name": "node-2-2",
        "labels": {"kubernetes.io/hostname": "node-2-2", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
        "topology.kubernetes.io/zone": "zone-2"}}, "status": {"capacity": {"cpu": "4", "memory": "16Gi",
        "pods": "110", "ephemeral-storage": "100Gi"}, "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110",
        "ephemeral-storage": "100Gi"}, "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []},
        "metadata": {"name": "node-3-1", "labels": {"kubernetes.io/hostname": "node-3-1",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "zone-3"}},
        "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []}, "metadata": {"name": "node-3-2",
        "labels": {"kubernetes.io/hostname": "node-3-2", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
        "topology.kubernetes.io/zone": "zone-3"}}, "status": {"capacity": {"cpu": "4", "memory": "16Gi",
        "pods": "110", "ephemeral-storage": "100Gi"}, "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110",
        "ephemeral-storage": "100Gi"}, "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}]}
  run: check --nodes nodes.json m.yaml --format json
  codes: [FL601]

- name: kube-node-name
  why: nodeName bypasses the scheduler. All 3 pods ran on that node.
  files:
    m.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: etcd}
        serviceName: etcd
        podManagementPolicy: Parallel
        template:
          metadata:
            labels: {app: etcd}
          spec:
            containers:
            - {name: main, image: 'etcd:3.5'}
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
              labelSelector:
                matchLabels: {app: etcd}
            nodeName: node-1-1
    nodes.json: |
      {"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "v1", "kind": "Node", "spec": {"taints": []},
        "metadata": {"name": "node-1-1", "labels": {"kubernetes.io/hostname": "node-1-1",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "zone-1"}},
        "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []}, "metadata": {"name": "node-1-2",
        "labels": {"kubernetes.io/hostname": "node-1-2", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
        "topology.kubernetes.io/zone": "zone-1"}}, "status": {"capacity": {"cpu": "4", "memory": "16Gi",
        "pods": "110", "ephemeral-storage": "100Gi"}, "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110",
        "ephemeral-storage": "100Gi"}, "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []},
        "metadata": {"name": "node-2-1", "labels": {"kubernetes.io/hostname": "node-2-1",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "zone-2"}},
        "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []}, "metadata": {"name": "node-2-2",
        "labels": {"kubernetes.io/hostname": "node-2-2", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
        "topology.kubernetes.io/zone": "zone-2"}}, "status": {"capacity": {"cpu": "4", "memory": "16Gi",
        "pods": "110", "ephemeral-storage": "100Gi"}, "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110",
        "ephemeral-storage": "100Gi"}, "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []},
        "metadata": {"name": "node-3-1", "labels": {"kubernetes.io/hostname": "node-3-1",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "zone-3"}},
        "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []}, "metadata": {"name": "node-3-2",
        "labels": {"kubernetes.io/hostname": "node-3-2", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
        "topology.kubernetes.io/zone": "zone-3"}}, "status": {"capacity": {"cpu": "4", "memory": "16Gi",
        "pods": "110", "ephemeral-storage": "100Gi"}, "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110",
        "ephemeral-storage": "100Gi"}, "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}]}
  run: check --nodes nodes.json m.yaml --format json
  codes: [FL601]

- name: kube-tolerates-no-schedule
  why: The pods tolerate the taint of a failed node, so Honor has no effect. Each replacement was placed on a failed node.
  files:
    m.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
            - {name: main, image: 'nginx:1.27'}
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
              labelSelector:
                matchLabels: {app: web}
              nodeTaintsPolicy: Honor
            tolerations:
            - {operator: Exists, effect: NoSchedule}
    nodes.json: |
      {"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "v1", "kind": "Node", "spec": {"taints": []},
        "metadata": {"name": "node-1-1", "labels": {"kubernetes.io/hostname": "node-1-1",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "zone-1"}},
        "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []}, "metadata": {"name": "node-1-2",
        "labels": {"kubernetes.io/hostname": "node-1-2", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
        "topology.kubernetes.io/zone": "zone-1"}}, "status": {"capacity": {"cpu": "4", "memory": "16Gi",
        "pods": "110", "ephemeral-storage": "100Gi"}, "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110",
        "ephemeral-storage": "100Gi"}, "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []},
        "metadata": {"name": "node-2-1", "labels": {"kubernetes.io/hostname": "node-2-1",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "zone-2"}},
        "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []}, "metadata": {"name": "node-2-2",
        "labels": {"kubernetes.io/hostname": "node-2-2", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
        "topology.kubernetes.io/zone": "zone-2"}}, "status": {"capacity": {"cpu": "4", "memory": "16Gi",
        "pods": "110", "ephemeral-storage": "100Gi"}, "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110",
        "ephemeral-storage": "100Gi"}, "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []},
        "metadata": {"name": "node-3-1", "labels": {"kubernetes.io/hostname": "node-3-1",
        "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "topology.kubernetes.io/zone": "zone-3"}},
        "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110", "ephemeral-storage": "100Gi"},
        "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready", "status": "True"}]}},
        {"apiVersion": "v1", "kind": "Node", "spec": {"taints": []}, "metadata": {"name": "node-3-2",
        "labels": {"kubernetes.io/hostname": "node-3-2", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
        "topology.kubernetes.io/zone": "zone-3"}}, "status": {"capacity": {"cpu": "4", "memory": "16Gi",
        "pods": "110", "ephemeral-storage": "100Gi"}, "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110",
        "ephemeral-storage": "100Gi"}, "nodeInfo": {"kubeletVersion": "v1.34.3"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}]}
  run: check --nodes nodes.json m.yaml
  text: ['(?i)tolerat|FL608']

- name: manifest-zone-deleted
  why: A zone without nodes no longer counts, unless minDomains is set.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 3
      selector:
        matchLabels: {app: db}
      template:
        metadata:
          labels: {app: db}
        spec:
          containers:
          - {name: main, image: etcd}
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app: db}
  run: check --nodes 3x3 FILE
  exit: 0
  text: ['note\[FL609\]', 'set minDomains: 3']

- name: manifest-zone-cordoned
  why: With Honor, draining a zone is enough.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 3
      selector:
        matchLabels: {app: db}
      template:
        metadata:
          labels: {app: db}
        spec:
          containers:
          - {name: main, image: etcd}
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app: db}
            nodeTaintsPolicy: Honor
  run: check --nodes 3x3 FILE
  exit: 1
  text: ['warning\[FL609\].*\n(?:.+\n)*?.*drained']

- name: manifest-spread-counts-job
  why: The pods of a Job with the same labels count, and only its own label tells them apart.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 3
      selector:
        matchLabels: {app: db}
      template:
        metadata:
          labels: {app: db}
        spec:
          containers:
          - {name: main, image: etcd}
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app: db}
            minDomains: 3
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: backup}
    spec:
      jobTemplate:
        spec:
          template:
            metadata:
              labels: {app: db}
            spec:
              containers:
              - {image: backup}
  run: check --nodes 3x3 FILE
  exit: 1
  text: ['batch.kubernetes.io/job-name, operator: DoesNotExist']

- name: manifest-tolerates-no-execute
  why: Such pods are never evicted from a failed node.
  yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 3
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - {name: main, image: nginx}
          tolerations:
          - {operator: Exists, effect: NoExecute}
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app: web}
            nodeTaintsPolicy: Honor
            matchLabelKeys: [pod-template-hash]
  files:
    nodes.json: |
      {"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a",
        "labels": {"topology.kubernetes.io/zone": "a", "kubernetes.io/hostname": "a"}},
        "status": {"allocatable": {"cpu": "4", "memory": "8Gi"}}}, {"apiVersion": "v1", "kind": "Node",
        "metadata": {"name": "b", "labels": {"topology.kubernetes.io/zone": "b", "kubernetes.io/hostname": "b"}},
        "status": {"allocatable": {"cpu": "4", "memory": "8Gi"}}}, {"apiVersion": "v1", "kind": "Node",
        "metadata": {"name": "c", "labels": {"topology.kubernetes.io/zone": "c", "kubernetes.io/hostname": "c"}},
        "status": {"allocatable": {"cpu": "4", "memory": "8Gi"}}}]}
  run: check --nodes nodes.json FILE
  exit: 0
  text: ['FL608.*never replaced', any node +maybe]

- name: manifest-toleration-expires
  why: That is what every pod gets.
  yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 3
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - {name: main, image: nginx}
          tolerations:
          - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}
  files:
    nodes.json: |
      {"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a",
        "labels": {"topology.kubernetes.io/zone": "a", "kubernetes.io/hostname": "a"}},
        "status": {"allocatable": {"cpu": "4", "memory": "8Gi"}}}, {"apiVersion": "v1", "kind": "Node",
        "metadata": {"name": "b", "labels": {"topology.kubernetes.io/zone": "b", "kubernetes.io/hostname": "b"}},
        "status": {"allocatable": {"cpu": "4", "memory": "8Gi"}}}, {"apiVersion": "v1", "kind": "Node",
        "metadata": {"name": "c", "labels": {"topology.kubernetes.io/zone": "c", "kubernetes.io/hostname": "c"}},
        "status": {"allocatable": {"cpu": "4", "memory": "8Gi"}}}]}
  run: check --nodes nodes.json FILE
  exit: 0
  text: [any node +yes]
  not_text: [FL608]

- name: manifest-two-nodes
  why: Two nodes can have all three members on one.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 3
      selector:
        matchLabels: {app: db}
      template:
        metadata:
          labels: {app: db}
        spec:
          containers:
          - {name: main, image: etcd}
  run: check --nodes 1x2 FILE
  exit: 1
  text: ['FL601.*\n(?:.+\n)*?.*on one node', add nodes]

- name: manifest-one-node
  why: No rule can help on a single node, so it fails no hook.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 3
      selector:
        matchLabels: {app: db}
      template:
        metadata:
          labels: {app: db}
        spec:
          containers:
          - {name: main, image: etcd}
  run: check --nodes 1x1 FILE
  exit: 1
  text: ['warning\[FL601\]']

- name: manifest-other-pods-close-a-zone
  why: >-
    Measured: with both pods of cart on the only node of a zone, one constraint demands that zone, and the other one
    forbids it.
  yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 4
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: web
          part: shop
      template:
        metadata:
          labels:
            app: web
            part: shop
        spec:
          containers:
          - name: main
            image: nginx:1.27
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels:
                app: web
            nodeTaintsPolicy: Honor
          - topologyKey: kubernetes.io/hostname
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels:
                part: shop
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cart
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: cart
          part: shop
      template:
        metadata:
          labels:
            app: cart
            part: shop
        spec:
          containers:
          - name: main
            image: nginx:1.27
  files:
    nodes.json: |
      {"apiVersion": "v1", "items": [{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-1-1",
        "labels": {"kubernetes.io/hostname": "node-1-1", "topology.kubernetes.io/zone": "zone-1"}},
        "spec": {"taints": []}, "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-1-2",
        "labels": {"kubernetes.io/hostname": "node-1-2", "topology.kubernetes.io/zone": "zone-1"}},
        "spec": {"taints": []}, "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-2-1",
        "labels": {"kubernetes.io/hostname": "node-2-1", "topology.kubernetes.io/zone": "zone-2"}},
        "spec": {"taints": []}, "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-2-2",
        "labels": {"kubernetes.io/hostname": "node-2-2", "topology.kubernetes.io/zone": "zone-2"}},
        "spec": {"taints": []}, "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}, {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-3-1",
        "labels": {"kubernetes.io/hostname": "node-3-1", "topology.kubernetes.io/zone": "zone-3"}},
        "spec": {"taints": []}, "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110"},
        "allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready",
        "status": "True"}]}}], "kind": "List"}
  run: check --nodes nodes.json FILE
  exit: 0
  text: [FL603. 'web', 'for kubernetes.io/hostname also counts.*set labelSelector']
