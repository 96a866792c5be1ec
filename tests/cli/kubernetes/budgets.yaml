- name: split-budgets-1
  why: The members and the arbiter have a budget each. Together they let drains evict two of the three voters.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: orders-mongodb}
    spec:
      replicas: 2
      selector:
        matchLabels: {app: orders-mongodb, app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb, app.kubernetes.io/component: mongodb}
      template:
        metadata:
          labels: {app: orders-mongodb, app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb, app.kubernetes.io/component: mongodb}
        spec:
          containers:
          - name: main
            image: bitnami/mongodb:8.0
            env:
            - {name: MONGODB_REPLICA_SET_NAME, value: rs0}
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb}
            minDomains: 3
      volumeClaimTemplates:
      - metadata: {name: data}
        spec:
          accessModes: [ReadWriteOnce]
          resources:
            requests: {storage: 1Gi}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: orders-mongodb-arbiter}
    spec:
      replicas: 1
      selector:
        matchLabels: {app: orders-mongodb-arbiter, app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb, app.kubernetes.io/component: arbiter}
      template:
        metadata:
          labels: {app: orders-mongodb-arbiter, app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb, app.kubernetes.io/component: arbiter}
        spec:
          containers:
          - name: main
            image: bitnami/mongodb:8.0
            env:
            - {name: MONGODB_REPLICA_SET_NAME, value: rs0}
            - {name: MONGODB_REPLICA_SET_MODE, value: arbiter}
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb}
            minDomains: 3
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: members}
    spec:
      selector:
        matchLabels: {app: orders-mongodb}
      maxUnavailable: 1
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: arbiter}
    spec:
      selector:
        matchLabels: {app: orders-mongodb-arbiter}
      maxUnavailable: 1
  run: check --nodes 3x3 FILE --format json
  codes: [FL602]

- name: drain-flags-1
  why: kubectl drain refuses a node with an emptyDir pod unless it gets --delete-emptydir-data. The answer must name that flag.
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
        "expectedPods":2}},{"apiVersion":"v1","kind":"Pod","metadata":{"name":"api-7f6b-0","namespace":"shop",
        "labels":{"app":"api"},"ownerReferences":[{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"api-7f6b",
        "controller":true}]},"spec":{"nodeName":"a1","containers":[{"name":"main","image":"example/api:1"}],
        "volumes":[{"name":"tmp","emptyDir":{}}]},"status":{"phase":"Running","conditions":[{"type":"Ready",
        "status":"True"}]}},{"apiVersion":"v1","kind":"Pod","metadata":{"name":"api-7f6b-1","namespace":"shop",
        "labels":{"app":"api"},"ownerReferences":[{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"api-7f6b",
        "controller":true}]},"spec":{"nodeName":"b1","containers":[{"name":"main","image":"example/api:1"}],
        "volumes":[{"name":"tmp","emptyDir":{}}]},"status":{"phase":"Running","conditions":[{"type":"Ready",
        "status":"True"}]}}]}
  run: can cluster.json drain a1
  text: [--delete-emptydir-data]

- name: drain-flags-2
  why: Nothing replaces a pod without a controller.
  files:
    c.json: |
      {"apiVersion":"v1","items":[{"kind":"Node","metadata":{"name":"a1",
        "labels":{"topology.kubernetes.io/zone":"a"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"b1",
        "labels":{"topology.kubernetes.io/zone":"b"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"c1",
        "labels":{"topology.kubernetes.io/zone":"c"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"debug","namespace":"x",
        "labels":{"app":"debug"}},"spec":{"nodeName":"a1","containers":[{"name":"main","image":"app","args":[]}]},
        "status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}],"kind":"List"}
  run: can c.json drain a1
  exit: 1
  text: [gone for good]
  not_text: [error]

- name: drain-flags-3
  why: kubectl evicts such a pod only by force.
  files:
    c.json: |
      {"apiVersion":"v1","items":[{"kind":"Node","metadata":{"name":"a1",
        "labels":{"topology.kubernetes.io/zone":"a"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"b1",
        "labels":{"topology.kubernetes.io/zone":"b"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Node","metadata":{"name":"c1",
        "labels":{"topology.kubernetes.io/zone":"c"}},"status":{"allocatable":{"cpu":"8","pods":"110"},
        "conditions":[{"type":"Ready","status":"True"}]}},{"kind":"Pod","metadata":{"name":"debug","namespace":"x",
        "labels":{"app":"debug"}},"spec":{"nodeName":"a1","containers":[{"name":"main","image":"app","args":[]}]},
        "status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}],"kind":"List"}
  run: can c.json drain a1 --assume kubernetes-debug.x
  exit: 0
  text: [kubectl drain a1 --ignore-daemonsets --force]
  not_text: [error]

- name: split-budgets-2
  why: The arbiter has no budget, so it can go together with a member.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: orders-mongodb}
    spec:
      replicas: 2
      selector:
        matchLabels: {app: orders-mongodb, app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb, app.kubernetes.io/component: mongodb}
      template:
        metadata:
          labels: {app: orders-mongodb, app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb, app.kubernetes.io/component: mongodb}
        spec:
          containers:
          - name: main
            image: bitnami/mongodb:8.0
            env:
            - {name: MONGODB_REPLICA_SET_NAME, value: rs0}
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb}
            minDomains: 3
      volumeClaimTemplates:
      - metadata: {name: data}
        spec:
          accessModes: [ReadWriteOnce]
          resources:
            requests: {storage: 1Gi}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: orders-mongodb-arbiter}
    spec:
      replicas: 1
      selector:
        matchLabels: {app: orders-mongodb-arbiter, app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb, app.kubernetes.io/component: arbiter}
      template:
        metadata:
          labels: {app: orders-mongodb-arbiter, app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb, app.kubernetes.io/component: arbiter}
        spec:
          containers:
          - name: main
            image: bitnami/mongodb:8.0
            env:
            - {name: MONGODB_REPLICA_SET_NAME, value: rs0}
            - {name: MONGODB_REPLICA_SET_MODE, value: arbiter}
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb}
            minDomains: 3
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: members}
    spec:
      selector:
        matchLabels: {app: orders-mongodb}
      maxUnavailable: 1
  run: check --nodes 3x3 FILE -f json
  exit: 1
  codes: [FL602]

- name: split-budgets-3
  why: One budget covers all three voters.
  yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: orders-mongodb}
    spec:
      replicas: 2
      selector:
        matchLabels: {app: orders-mongodb, app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb, app.kubernetes.io/component: mongodb}
      template:
        metadata:
          labels: {app: orders-mongodb, app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb, app.kubernetes.io/component: mongodb}
        spec:
          containers:
          - name: main
            image: bitnami/mongodb:8.0
            env:
            - {name: MONGODB_REPLICA_SET_NAME, value: rs0}
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb}
            minDomains: 3
      volumeClaimTemplates:
      - metadata: {name: data}
        spec:
          accessModes: [ReadWriteOnce]
          resources:
            requests: {storage: 1Gi}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: orders-mongodb-arbiter}
    spec:
      replicas: 1
      selector:
        matchLabels: {app: orders-mongodb-arbiter, app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb, app.kubernetes.io/component: arbiter}
      template:
        metadata:
          labels: {app: orders-mongodb-arbiter, app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb, app.kubernetes.io/component: arbiter}
        spec:
          containers:
          - name: main
            image: bitnami/mongodb:8.0
            env:
            - {name: MONGODB_REPLICA_SET_NAME, value: rs0}
            - {name: MONGODB_REPLICA_SET_MODE, value: arbiter}
          topologySpreadConstraints:
          - topologyKey: topology.kubernetes.io/zone
            maxSkew: 1
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app.kubernetes.io/instance: orders, app.kubernetes.io/name: mongodb}
            minDomains: 3
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: members}
    spec:
      selector:
        matchLabels: {app.kubernetes.io/instance: orders}
      maxUnavailable: 1
  run: check --nodes 3x3 FILE -f json
  exit: 0
  json: {summary: {errors: 0}}
  not_codes: [FL602]

- name: kube-budget-counts-daemon-set
  why: 'minAvailable: 2 is met by the pods of the DaemonSet. 3 of 3 members were evicted.'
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
                matchLabels: {app: etcd}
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
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: budget}
      spec:
        selector:
          matchLabels: {part-of: shop}
        minAvailable: 2
  run: check --nodes 3x3 m.yaml --format json
  codes: [FL602]

- name: kube-budget-blocked-by-job
  why: maxUnavailable needs the scale subresource of every owner. With a pod of a Job, no eviction was permitted.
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
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: backup}
      spec:
        template:
          metadata:
            labels: {app: etcd}
          spec:
            restartPolicy: Never
            containers:
            - {name: main, image: 'backup:1'}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: budget}
      spec:
        selector:
          matchLabels: {app: etcd}
        maxUnavailable: 1
  run: check --nodes 3x3 m.yaml --format json
  codes: [FL606]

- name: manifest-quorum-without-budget
  why: Without a budget, drains evict all members at once.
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
  run: check --nodes 3x3 FILE
  exit: 0
  text: ['note\[FL610\]', 'maxUnavailable: 1 and selector: \{matchLabels: \{app: db\}\}']

- name: manifest-budget-counts-single-pod
  why: A pod without an owner is healthy, but not expected, so that one more may go.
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
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels: {app: db}
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: budget}
    spec:
      selector:
        matchLabels: {app: db}
      maxUnavailable: 1
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: tool
      labels: {app: db}
    spec: {}
  run: check --nodes 3x3 FILE
  exit: 1
  text: [FL602]

- name: manifest-budget-percentage-and-job
  why: A percentage needs the scale of each owner, too.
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
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: budget}
    spec:
      selector:
        matchLabels: {app: db}
      minAvailable: 60%
    ---
    apiVersion: batch/v1
    kind: Job
    metadata: {name: backup}
    spec:
      template:
        metadata:
          labels: {app: db}
        spec:
          containers:
          - {image: backup}
  run: check --nodes 3x3 FILE
  text: ["FL606.*Job 'backup'", 'set selector: ']

- name: manifest-budget-unused-beside-another
  why: A budget without pods is a note if each workload has one.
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
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: budget}
    spec:
      selector:
        matchLabels: {app: db}
      maxUnavailable: 1
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: old}
    spec:
      selector:
        matchLabels: {app: old}
      maxUnavailable: 1
  run: check --nodes 3x3 FILE
  exit: 0
  text: ['note\[FL604.*app=old']

- name: manifest-budget-is-meant-for-its-own-namespace-first
  why: The selector matches pods in staging, but the workload beside the budget lacks one, and gets the fix.
  shell: |
    {
      workload Deployment web 3 nginx
      echo ---
      workload Deployment old 3 nginx | sed 's/^metadata:/& {name: old, namespace: staging}/; /^  name:/d'
      budget old 1
    } >m.yaml
    run 1 check --nodes 3x3 --fail-on=warning m.yaml
    says "if it is for 'web', set selector"
    lacks 'give both the same'

- name: manifest-budget-without-workload
  why: A hook may pass only the budget.
  yaml: |
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: budget}
    spec:
      selector:
        matchLabels: {app: db}
      maxUnavailable: 2
  run: check --nodes 3x3 FILE
  exit: 0
  text: ["FL605.*the budget 'budget' is not checked"]

- name: manifest-budget-of-idle-workload
  why: The budget is for pods that do not run now.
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
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: budget}
    spec:
      selector:
        matchLabels: {app: db}
      maxUnavailable: 1
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 0
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - {name: main, image: nginx}
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: web}
    spec:
      selector:
        matchLabels: {app: web}
      maxUnavailable: 1
  run: check --nodes 3x3 FILE
  exit: 0
  text: [no findings]
