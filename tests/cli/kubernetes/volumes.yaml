- name: vault-storage-1
  why: Vault keeps its data in a bucket here, so its pods don't vote. One of the two is enough, and they are in different zones.
  yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: vault-config}
    data: {config.hcl: "storage \"gcs\" {\n  bucket = \"secrets\"\n  ha_enabled = \"true\"\n}\n"}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: vault}
    spec:
      replicas: 2
      selector:
        matchLabels: {app: vault}
      template:
        metadata:
          labels: {app: vault}
        spec:
          containers:
          - name: main
            image: hashicorp/vault:1.20
            args: [server, -config=/vault/config]
            volumeMounts:
            - {name: config, mountPath: /vault/config}
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app: vault}
          volumes:
          - name: config
            configMap: {name: vault-config}
  run: check --nodes 3x3 FILE
  exit: 0
  text: ['(?m)^passed:']

- name: vault-storage-2
  why: With Raft, two pods need each other.
  yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: vault-config}
    data: {config.hcl: "storage \"raft\" {\n  bucket = \"secrets\"\n  ha_enabled = \"true\"\n}\n"}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: vault}
    spec:
      replicas: 2
      selector:
        matchLabels: {app: vault}
      template:
        metadata:
          labels: {app: vault}
        spec:
          containers:
          - name: main
            image: hashicorp/vault:1.20
            args: [server, -config=/vault/config]
            volumeMounts:
            - {name: config, mountPath: /vault/config}
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app: vault}
          volumes:
          - name: config
            configMap: {name: vault-config}
  run: check --nodes 3x3 FILE -f json
  exit: 1
  codes: [FL601]

- name: kube-advice-with-bound-disks
  why: >-
    On a running StatefulSet with two disks in one zone, the advised constraint left a member Pending for good. The help
    must warn about disks that exist.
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
        volumeClaimTemplates:
        - metadata: {name: data}
          spec:
            accessModes: [ReadWriteOnce]
            storageClassName: gp3
            resources:
              requests: {storage: 1Gi}
        template:
          metadata:
            labels: {app: etcd}
          spec:
            containers:
            - {name: main, image: 'etcd:3.5'}
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: gp3}
      volumeBindingMode: WaitForFirstConsumer
      provisioner: ebs.csi.aws.com
  run: check --nodes 3x3 m.yaml
  text: ['(?i)(exist|already|bound|running)[^\n]{0,80}(volume|disk|claim)|(volume|disk|claim)[^\n]{0,80}(exist|already|bound)']

- name: kube-allowed-topologies-one-zone
  why: The class permits one zone, and the others still count for the constraint. 1 of 3 pods started.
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
        volumeClaimTemplates:
        - metadata: {name: data}
          spec:
            accessModes: [ReadWriteOnce]
            storageClassName: gp3
            resources:
              requests: {storage: 1Gi}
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
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: gp3}
      volumeBindingMode: WaitForFirstConsumer
      provisioner: ebs.csi.aws.com
      allowedTopologies:
      - matchLabelExpressions:
        - key: topology.kubernetes.io/zone
          values: [zone-1]
  run: check --nodes 3x3 m.yaml --format json
  codes: [FL603]

- name: kube-one-zonal-claim-for-all
  why: All pods mount one zonal disk. 1 of 3 started.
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
              matchLabelKeys: [pod-template-hash]
              nodeTaintsPolicy: Honor
            volumes:
            - name: data
              persistentVolumeClaim: {claimName: data}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: gp3
        resources:
          requests: {storage: 1Gi}
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: gp3}
      volumeBindingMode: WaitForFirstConsumer
      provisioner: ebs.csi.aws.com
  run: check --nodes 3x3 m.yaml --format json
  codes: [FL603]

- name: kube-room-local-disk
  why: A pod with a local disk stayed Pending after its node had failed. The table says yes, without a remark.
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
        volumeClaimTemplates:
        - metadata: {name: data}
          spec:
            accessModes: [ReadWriteOnce]
            storageClassName: local
            resources:
              requests: {storage: 1Gi}
        template:
          metadata:
            labels: {app: etcd}
          spec:
            containers:
            - {name: main, image: 'etcd:3.5'}
      ---
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: local}
      volumeBindingMode: WaitForFirstConsumer
      provisioner: rancher.io/local-path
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
  text: ['(?i)any node +(no|maybe)|wait[^\n]*(disk|volume)|(disk|volume)[^\n]*(wait|counted)']

- name: manifest-zone-deleted-with-zonal-disks
  why: Members wait for the zone of their disks.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 3
      selector:
        matchLabels: {app: db}
      volumeClaimTemplates:
      - metadata: {name: data}
        spec: {storageClassName: gp3}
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
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: gp3}
    provisioner: ebs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: budget}
    spec:
      selector:
        matchLabels: {app: db}
      maxUnavailable: 1
  run: check --nodes 3x3 FILE
  exit: 0
  text: [no findings]

- name: manifest-cloud-disks-keep-data
  why: An outage of a zone loses no cloud disk, and the worst placement needs full zones.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 3
      selector:
        matchLabels: {app: db}
      volumeClaimTemplates:
      - metadata: {name: data}
        spec: {storageClassName: gp3}
      template:
        metadata:
          labels: {app: db}
        spec:
          containers:
          - {name: main, image: etcd}
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: gp3}
    provisioner: ebs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
  run: check --nodes 3x3 FILE
  exit: 1
  text: [if the other zones are full or cordoned, "error\\[FL601\\] 'db' may not survive the failure of a zone\n"]
  not_text: [lose]

- name: manifest-scale-down-ordered-disks
  why: A StatefulSet keeps its first pods, which their disks hold in three zones.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 3
      selector:
        matchLabels: {app: db}
      volumeClaimTemplates:
      - metadata: {name: data}
        spec: {storageClassName: gp3}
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
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: gp3}
    provisioner: ebs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
    ---
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: db}
    spec:
      scaleTargetRef: {kind: StatefulSet, name: db}
      minReplicas: 3
      maxReplicas: 9
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: budget}
    spec:
      selector:
        matchLabels: {app: db}
      maxUnavailable: 1
  run: check --nodes 3x3 FILE
  exit: 0
  text: [no findings]

- name: manifest-allowed-topologies-all-zones
  why: The class allows three zones, with the label of its driver.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 3
      selector:
        matchLabels: {app: db}
      volumeClaimTemplates:
      - metadata: {name: data}
        spec: {storageClassName: gp3}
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
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: gp3}
    provisioner: ebs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
    allowedTopologies:
    - matchLabelExpressions:
      - key: topology.ebs.csi.aws.com/zone
        values: [eu-a, eu-b, eu-c]
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: budget}
    spec:
      selector:
        matchLabels: {app: db}
      maxUnavailable: 1
  run: check --nodes 3x3 FILE
  exit: 0
  text: [no findings]

- name: manifest-allowed-topologies-two-zones
  why: Without rules, the class is what no advice can get around.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 3
      selector:
        matchLabels: {app: db}
      volumeClaimTemplates:
      - metadata: {name: data}
        spec: {storageClassName: gp3}
      template:
        metadata:
          labels: {app: db}
        spec:
          containers:
          - {name: main, image: etcd}
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: gp3}
    provisioner: ebs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
    allowedTopologies:
    - matchLabelExpressions:
      - key: topology.ebs.csi.aws.com/zone
        values: [eu-a, eu-b]
  run: check --nodes 3x3 FILE
  exit: 1
  text: ["only 2 of 3 zones.*StorageClass 'gp3'"]
  not_text: [may then fail]

- name: manifest-shared-claim-no-advice
  why: A constraint would leave two pods Pending.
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
          volumes:
          - name: d
            persistentVolumeClaim: {claimName: data}
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata: {name: gp3}
    provisioner: ebs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec:
      storageClassName: gp3
      accessModes: [ReadWriteOnce]
  run: check --nodes 3x3 FILE
  exit: 1
  text: [mount the claim 'data']
  not_text: [add a topologySpread]

- name: manifest-shared-claim-unknown
  why: The claim may be a zonal disk.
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
          volumes:
          - name: d
            persistentVolumeClaim: {claimName: data}
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app: web}
            nodeTaintsPolicy: Honor
            matchLabelKeys: [pod-template-hash]
  run: check --nodes 3x3 FILE
  exit: 0
  text: ["FL605.*claim 'data'"]

- name: manifest-shared-claim-file-system
  why: Many nodes can mount it.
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
          volumes:
          - name: d
            persistentVolumeClaim: {claimName: data}
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app: web}
            nodeTaintsPolicy: Honor
            matchLabelKeys: [pod-template-hash]
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec:
      accessModes: [ReadWriteMany]
  run: check --nodes 3x3 FILE
  exit: 0
  text: [no findings]
