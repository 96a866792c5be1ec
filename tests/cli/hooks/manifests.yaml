- name: hook-quiet-hook
  why: A Helm release must not look checked.
  files:
    release.yaml: |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: etcd}
      spec:
        chart: {spec: {chart: etcd}}
        values: {replicaCount: 2}
  run: check --if-ours --nodes=3x3 -- release.yaml
  text: ['(?i)not checked|unchecked|skipped|FL605']

- name: hook-one-pod-assumed
  why: >-
    Pulsar's chart runs ZooKeeper from Pulsar's image. The budget lets a drain take two of three members. Report FL602, or
    say that one pod was only assumed to be enough.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: bus-zookeeper}
    spec:
      replicas: 3
      serviceName: bus-zookeeper
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
      selector: {matchLabels: {app: bus-zookeeper}}
      template:
        metadata: {labels: {app: bus-zookeeper}}
        spec:
          containers: [{name: main, image: "apachepulsar/pulsar-all:4.0.5", command: [bin/pulsar, zookeeper], ports: [{containerPort: 2181}, {containerPort: 2888}, {containerPort: 3888}]}]
          topologySpreadConstraints:
          - {topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, maxSkew: 1, minDomains: 3, labelSelector: {matchLabels: {app: bus-zookeeper}}}
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: bus-zookeeper}
    spec:
      maxUnavailable: 2
      selector: {matchLabels: {app: bus-zookeeper}}
  run: check FILE
  exit: 1
  text: [FL602]
  not_text: ['passed: no findings']

- name: hook-changed-alone
  why: A hook that gets only a budget checks its workload.
  files:
    k8s/etcd.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        replicas: 3
        serviceName: etcd
        volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
        selector: {matchLabels: {app: etcd}}
        template:
          metadata: {labels: {app: etcd}}
          spec:
            containers: [{name: main, image: "etcd:3.5"}]
            topologySpreadConstraints:
            - {topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, maxSkew: 1, minDomains: 3, labelSelector: {matchLabels: {app: etcd}}}
    k8s/pdb.yaml: |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: etcd}
      spec:
        maxUnavailable: 2
        selector: {matchLabels: {app: etcd}}
  run: check --if-ours --nodes=3x3 -- k8s/pdb.yaml
  text: [FL602]

- name: hook-no-baseline
  why: The refusal names what works with Kustomize.
  files:
    k8s/etcd.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        replicas: 3
        serviceName: etcd
        selector: {matchLabels: {app: etcd}}
        template:
          metadata: {labels: {app: etcd}}
          spec:
            containers: [{name: main, image: "etcd:3.5"}]
    k8s/kustomization.yaml: |
      resources: [etcd.yaml]
  run: check --nodes=3x3 --kustomize --new-only HEAD k8s
  exit: 2
  text: [baseline]

- name: hook-flux-variable
  why: Flux replaces the variable before Kubernetes sees it, and its default is 3.
  files:
    flux/apps.yaml: |
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: apps}
      spec:
        path: ./apps
        interval: 10m
        prune: true
        sourceRef: {kind: GitRepository, name: main}
        postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}
    apps/etcd.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        replicas: ${ETCD_REPLICAS:=3}
        serviceName: etcd
        volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
        selector: {matchLabels: {app: etcd}}
        template:
          metadata: {labels: {app: etcd}}
          spec:
            containers: [{name: main, image: "etcd:3.5"}]
            topologySpreadConstraints:
            - {topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, maxSkew: 1, minDomains: 3, labelSelector: {matchLabels: {app: etcd}}}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: etcd}
      spec:
        maxUnavailable: 1
        selector: {matchLabels: {app: etcd}}
  run: check --nodes=3x3 .
  exit: 0
  text: ['(?m)^passed:']
  not_text: ['error\[FL041']

- name: hook-pinned-host
  why: One host name is one node in any cluster.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: etcd}
    spec:
      replicas: 3
      serviceName: etcd
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
      selector: {matchLabels: {app: etcd}}
      template:
        metadata: {labels: {app: etcd}}
        spec:
          containers: [{name: main, image: "etcd:3.5"}]
          topologySpreadConstraints:
          - {topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, maxSkew: 1, minDomains: 3, labelSelector: {matchLabels: {app: etcd}}}
          nodeSelector: {kubernetes.io/hostname: worker-1}
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: etcd}
    spec:
      maxUnavailable: 1
      selector: {matchLabels: {app: etcd}}
  run: check FILE
  text: ['(error|warning)\[FL60[13]']

- name: hook-shared-claim
  why: ReadWriteOnce means one node.
  yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers: [{name: main, image: "nginx:1.27"}]
          volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
          topologySpreadConstraints:
          - {topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, maxSkew: 1, nodeTaintsPolicy: Honor, matchLabelKeys: [pod-template-hash], labelSelector: {matchLabels: {app: web}}}
  run: check FILE
  text: ['(error|warning)\[FL6']

- name: hook-foreign-key
  why: A GitLab job named after the tool isn't a placement file.
  files:
    .gitlab-ci.yml: |
      faultline:
        stage: test
        script: [faultline check placements]
  run: check --if-ours -- .gitlab-ci.yml
  exit: 0
  stdout: ""

- name: hook-topic-replicas
  why: >-
    Without Cruise Control, Strimzi doesn't change the replicas of an existing topic. 'set replicas: 3' silences the error
    and leaves one copy.
  yaml: |
    apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata: {name: bus, annotations: {faultline/survive: node}}
    spec:
      kafka:
        replicas: 3
        storage: {type: persistent-claim, size: 10Gi}
        config: {default.replication.factor: 3, min.insync.replicas: 2}
        template:
          pod:
            affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {strimzi.io/name: bus-kafka}}}]}}
      entityOperator: {topicOperator: {}}
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: KafkaTopic
    metadata: {name: audit, labels: {strimzi.io/cluster: bus}}
    spec: {partitions: 3, replicas: 1, config: {min.insync.replicas: 1}}
  run: check FILE
  text: [FL601, '(?i)cruise ?control|reassign']

- name: hook-neighbor-rules
  why: >-
    Each shard has at most one pod in a zone, so the other shard closes at most one of a zone's three nodes. All six pods
    always start.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db-a}
    spec:
      replicas: 3
      serviceName: db-a
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
      selector: {matchLabels: {app: db, shard: a}}
      template:
        metadata: {labels: {app: db, shard: a}}
        spec:
          containers: [{name: main, image: "clickhouse/clickhouse-server:25.3"}]
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}
              - {topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: db, shard: a}}}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db-b}
    spec:
      replicas: 3
      serviceName: db-b
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
      selector: {matchLabels: {app: db, shard: b}}
      template:
        metadata: {labels: {app: db, shard: b}}
        spec:
          containers: [{name: main, image: "clickhouse/clickhouse-server:25.3"}]
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}
              - {topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: db, shard: b}}}
  run: check --nodes=3x3 FILE
  exit: 0
  text: ['(?m)^passed:']
  not_text: ['(error|warning)\[FL603']

- name: hook-kustomize-change-missed
  why: Kustomize applies the items of a List in a patch, so etcd has 1 replica and can't count as checked.
  files:
    kustomization.yaml: |
      resources: [etcd.yaml]
      patches: [{path: patch.txt}]
    etcd.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        replicas: 3
        selector: {matchLabels: {app: etcd}}
        template:
          metadata: {labels: {app: etcd}}
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: etcd}}}
            containers: [{name: e, image: "quay.io/coreos/etcd:v3.5.0"}]
    patch.txt: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: etcd}, spec: {replicas: 1}}
  run: check --nodes 3x3 .
  exit: 1
  text: ['Kustomize may change|FL605']
  not_text: ['\b1 workload checked']

- name: hooks-print-only-what-matters
  why: A clean commit is silent beside old findings, and one line names what wasn't checked.
  needs: [git]
  env: {PATH: $PWD/.git/bin}
  steps:
    - shell: repository_with_kustomize
    - files:
        k8s/old.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "old"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "old", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "old", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        k8s/broken.yaml: |-
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "broken"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "broken", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "broken", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
          [
      shell: commit
    - files:
        k8s/new.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "new"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "new", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "new", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}], "topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "new"}}}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        foreign-0.yaml: |
          faultline:
            script: [a]
          include: b
          services: [c]
        foreign-1.yaml: |
          faultline: {enabled: true}
        foreign-2.yaml: |
          faultline: &job # x
            a: b
        foreign-3.yaml: |
          faultline:
          - a
        foreign-4.yaml: |
          faultline: true
        foreign-5.yaml: |
          faultline: 0.2.0
      hook: check --kubernetes
      exit: 0
      stdout: ""
      not_text: [.]
    - files:
        release.yaml: |
          ---
          apiVersion: helm.toolkit.fluxcd.io/v2
          kind: HelmRelease
          metadata: {"name": "db"}
          spec: {}
        operator.yaml: |
          ---
          apiVersion: example.org/v1
          kind: Store
          metadata: {"name": "db"}
          spec: {"replicas": 3}
        template.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "t"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "t", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "t", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
          {{- end }}
        draft.yaml: |
          levels: [az, node]
          topology: {a: [n1, n2], b: [n3], c: [n4]}
          services:
            db:
              system: raft
              survive: [az]
              shards:
                one: [n1, n2, n3]
      hook: check --kubernetes
      exit: 0
      text: ['\A.*not checked: draft.yaml.*operator.yaml.*release.yaml.*template.yaml.*\n\Z']
    - files:
        k8s/new.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "new"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "new", "tier": "acme/store"}}, "template": {"metadata": {"labels": {"app": "new", "tier": "acme/store"}}, "spec": {"containers": [{"name": "main", "image": "acme/store"}], "topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "new"}}}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      hook: check --kubernetes
      exit: 0
      text: [as if one pod were enough, faultline/system]
    - run: check --kubernetes -
      stdin: |
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "new"}
        spec: {"replicas": 3, "selector": {"matchLabels": {"app": "new", "tier": "acme/store"}}, "template": {"metadata": {"labels": {"app": "new", "tier": "acme/store"}}, "spec": {"containers": [{"name": "main", "image": "acme/store"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      exit: 1
      text: ['minDomains: 3']
      not_text: [Honor]
    - files:
        k8s/new.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "new"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "new", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "new", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      hook: check
      exit: 0
      text: ['not checked: k8s/new.yaml.*faultline-kubernetes']
    - files:
        draft.yaml: |
          faultline: {}
          levels: [az, node]
          topology: {a: [n1, n2], b: [n3], c: [n4]}
          services:
            db:
              system: raft
              survive: [az]
              shards:
                one: [n1, n2, n3]
      hook: check --kubernetes
      exit: 1
      text: [FL002]

- name: hooks-renamed-extension
  why: A file that becomes .yaml is still compared, and other YAML files get no note.
  needs: [git]
  env: {PATH: $PWD/.git/bin}
  steps:
    - shell: repository_with_kustomize
    - files:
        db.yml: |
          faultline: 1
          levels: [az, node]
          topology: {a: [n1, n2], b: [n3], c: [n4]}
          services:
            db:
              system: raft
              survive: [az]
              shards:
                one: [n1, n3, n4]
      shell: |
        commit
        rm db.yml
    - files:
        db.yaml: |
          faultline: 1
          levels: [az, node]
          topology: {a: [n1, n2], b: [n3], c: [n4]}
          services:
            db:
              system: raft
              survive: [az]
              shards:
                one: [n1, n2, n3]
        other.yaml: |
          a: b
      hook: diff --git HEAD
      exit: 1
      text: ['worse than HEAD:db.yml']
      not_text: [other.yaml]

- name: hooks-variables-of-flux
  why: '`substitute` overrides substituteFrom, whose later entries override earlier ones and the default.'
  needs: [git]
  env: {PATH: $PWD/.git/bin}
  steps:
    - shell: repository_with_kustomize
    - files:
        apps/db.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "db"}
          spec: {"replicas": "${PODS:=3}", "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}], "topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "db"}}}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
          ---
          apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {"name": "db"}
          spec: {"maxUnavailable": "${LIMIT:-1}", "selector": {"matchLabels": {"app": "db"}}}
        flux/apps.yaml: |
          ---
          apiVersion: kustomize.toolkit.fluxcd.io/v1
          kind: Kustomization
          metadata: {"name": "apps"}
          spec: {"path": "./apps", "postBuild": {"substituteFrom": [{"kind": "ConfigMap", "name": "early"}, {"kind": "ConfigMap", "name": "late"}]}}
      hook: check --kubernetes
      exit: 0
      text: [default of PODS, ConfigMap early]
    - files:
        flux/early.yaml: |
          ---
          apiVersion: v1
          kind: ConfigMap
          metadata: {"name": "early"}
          data: {"PODS": "2"}
        flux/late.yaml: |
          ---
          apiVersion: v1
          kind: ConfigMap
          metadata: {"name": "late"}
          data: {"PODS": "3"}
      hook: check --kubernetes
      exit: 0
      stdout: ""
      not_text: [.]
    - files:
        flux/late.yaml: |
          ---
          apiVersion: v1
          kind: ConfigMap
          metadata: {"name": "late"}
          data: {"PODS": "4"}
      hook: check --kubernetes
      exit: 1
      text: [2 of its 4 pods]
    - files:
        flux/apps.yaml: |
          ---
          apiVersion: kustomize.toolkit.fluxcd.io/v1
          kind: Kustomization
          metadata: {"name": "apps"}
          spec: {"path": "./apps", "postBuild": {"substituteFrom": [{"kind": "ConfigMap", "name": "early"}, {"kind": "ConfigMap", "name": "late"}], "substitute": {"PODS": "3", "LIMIT": "2"}}}
      hook: check --kubernetes
      exit: 1
      text: [FL602]
      not_text: [FL601]
    - files:
        flux/other.yaml: |
          ---
          apiVersion: kustomize.toolkit.fluxcd.io/v1
          kind: Kustomization
          metadata: {"name": "apps"}
          spec: {"path": "./apps", "postBuild": {"substitute": {"PODS": "5"}}}
      hook: check --kubernetes
      exit: 0
      text: ['not checked: apps/db.yaml']
    - run: check --kubernetes -
      stdin: |
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "db"}
        spec: {"replicas": "${N}", "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      exit: 0
      text: [is not checked]
      not_text: [workload checked]
    - run: check --kubernetes -
      stdin: |
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "db"}
        spec: {"replicas": "$(N)", "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      exit: 0
      text: [is not checked]
      not_text: [workload checked]
    - run: check --kubernetes -
      stdin: |
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "db"}
        spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        ---
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {"name": "db"}
        spec: {"scaleTargetRef": {"kind": "StatefulSet", "name": "db"}, "minReplicas": "$N", "maxReplicas": "$N"}
      exit: 0
      text: [is not checked]
      not_text: [workload checked]
    - run: check --kubernetes -
      stdin: |
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "db"}
        spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}], "topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone", "maxSkew": "${N}", "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "db"}}}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      exit: 0
      text: [is not checked]
      not_text: [workload checked]
    - run: check --kubernetes -
      stdin: |
        ---
        apiVersion: postgresql.cnpg.io/v1
        kind: Cluster
        metadata: {"name": "db"}
        spec: {"instances": "${N}"}
      exit: 0
      text: [is not checked]
      not_text: [workload checked]
    - run: whatif - kill zone-1
      stdin: |
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "a"}
        spec: {"replicas": 3, "selector": {"matchLabels": {"app": "a", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "a", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}], "topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "a"}}}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "db"}
        spec: {"replicas": "${N}", "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      exit: 1
      text: [no single known value]
    - run: check --kubernetes -
      stdin: |
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "db"}
        spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        ---
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {"name": "db"}
        spec: {"maxUnavailable": "${N}", "selector": {"matchLabels": {"app": "db"}}}
      exit: 1
      text: [FL601, "'db' is not checked"]
      not_text: ['FL041|FL610']
