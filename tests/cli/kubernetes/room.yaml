- name: manifests-large
  why: once, these took minutes or had no limit
  fixture: manifests-large
  steps:
    - run: check --nodes 3x125 spread.yaml
      exit: 0
      stdout: |
        spread.yaml:6:13: warning[FL601] 'web' may not survive the failure of a zone
          |
        6 |   replicas: 20
          |             ^~
          = why: it may end up in one zone if the other zones are full or cordoned: all 20 pods in zone-1
          = fix: add a topologySpreadConstraint for topology.kubernetes.io/zone with whenUnsatisfiable: DoNotSchedule, maxSkew: 1, nodeTaintsPolicy: Honor, matchLabelKeys: [pod-template-hash] and labelSelector: {matchLabels: {app: web}}; any zone may then fail. If it already runs, first even out its pods, one at a time: under both rules, an updated pod may find no node

        spread.yaml:24:9: note[FL608] at least 16 of 50 pods of 'api' can't restart elsewhere if a zone fails
           |
        24 |       - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: ...
           |         ^
           = why: the failed zone still counts
           = fix: set nodeTaintsPolicy: Honor

        spread.yaml: most pods in one place that Kubernetes permits (3 zones of 125 nodes)
          Workload  Kind        Replicas  Needed  In one zone  On one node
          web       Deployment        20       1           20            1
          api       Deployment        50       1        <= 21         <= 2

          more:  faultline explain FL601 FL608

        passed: 1 warning (1 note, 2 workloads checked)
    - run: check --nodes 30x30 spread.yaml
      exit: 0
      stdout: |
        spread.yaml:6:13: warning[FL601] 'web' may not survive the failure of a zone
          |
        6 |   replicas: 20
          |             ^~
          = why: it may end up in one zone if the other zones are full or cordoned: all 20 pods in zone-1
          = fix: add a topologySpreadConstraint for topology.kubernetes.io/zone with whenUnsatisfiable: DoNotSchedule, maxSkew: 1, nodeTaintsPolicy: Honor, matchLabelKeys: [pod-template-hash] and labelSelector: {matchLabels: {app: web}}; any zone may then fail. If it already runs, first even out its pods, one at a time: under both rules, an updated pod may find no node

        spread.yaml:24:9: note[FL608] at least 1 of 50 pods of 'api' can't restart elsewhere if a zone fails
           |
        24 |       - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: ...
           |         ^
           = why: the failed zone still counts
           = fix: set nodeTaintsPolicy: Honor

        spread.yaml: most pods in one place that Kubernetes permits (30 zones of 30 nodes)
          Workload  Kind        Replicas  Needed  In one zone  On one node
          web       Deployment        20       1           20            1
          api       Deployment        50       1         <= 3         <= 2

          more:  faultline explain FL601 FL608

        passed: 1 warning (1 note, 2 workloads checked)
    - run: check --nodes 1000x10 many.yaml
      exit: 0
      stdout: |
        many.yaml:12:9: note[FL608] 1000 of 1000000 pods of 'api' can't restart elsewhere if a zone fails
           |
        12 |       - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: ...
           |         ^
           = why: the failed zone still counts
           = fix: set nodeTaintsPolicy: Honor
           = also: 'api' in line 13

        many.yaml: most pods in one place that Kubernetes permits (1000 zones of 10 nodes)
          Workload  Kind        Replicas  Needed  In one zone  On one node
          api       Deployment   1000000       1      <= 1250       <= 126

          more:  faultline explain FL608

        passed: 2 notes (1 workload checked)

- name: room
  fixture: room
  steps:
    - run: check cluster.json
      exit: 0
      stdout: |
        cluster.json:76:3: note[FL607] at least 2 of 10 pods stay Pending if zone a fails
           |
        76 |   {
           |   ^
           = why: too little CPU is left on nodes that accept them
           = fix: add nodes, or request less if the pods use less

        cluster.json: room for all pods after a failure
          Failure   Room  Pending  Domain   CPU  Memory
          none      yes         -  -        83%     21%
          any zone  no          2  a       125%     31%
          any node  no          2  a1      125%     31%

          more:  faultline explain FL607

        passed: 1 note
    - run: check --format json cluster.json
      exit: 0
      stdout: |
        {"faultline": 1, "files": [
          {"file": "cluster.json", "diagnostics": [
            {"code": "FL607", "severity": "note", "file": "cluster.json", "line": 76, "column": 3, "service": "web", "message": "at least 2 of 10 pods stay Pending if zone a fails", "details": ["too little CPU is left on nodes that accept them"], "hint": "add nodes, or request less if the pods use less"}], "services": [], "room": [
            {"level": "none", "room": "yes", "pending": 0, "cpu": 0.8333333333333334, "memory": 0.20833333333333334, "waits_for_disks": false},
            {"level": "zone", "domain": "a", "room": "no", "pending": 2, "short": "cpu", "cpu": 1.25, "memory": 0.3125, "waits_for_disks": false},
            {"level": "zone", "domain": "b", "room": "no", "pending": 2, "short": "cpu", "cpu": 1.25, "memory": 0.3125, "waits_for_disks": false},
            {"level": "zone", "domain": "c", "room": "no", "pending": 2, "short": "cpu", "cpu": 1.25, "memory": 0.3125, "waits_for_disks": false},
            {"level": "node", "domain": "a1", "room": "no", "pending": 2, "short": "cpu", "cpu": 1.25, "memory": 0.3125, "waits_for_disks": false},
            {"level": "node", "domain": "b1", "room": "no", "pending": 2, "short": "cpu", "cpu": 1.25, "memory": 0.3125, "waits_for_disks": false},
            {"level": "node", "domain": "c1", "room": "no", "pending": 2, "short": "cpu", "cpu": 1.25, "memory": 0.3125, "waits_for_disks": false}]}], "summary": {"errors": 0, "warnings": 0, "notes": 1}}
    - run: check --format gcc --fail-on note cluster.json
      exit: 1
      stdout: |
        cluster.json:76:3: note: at least 2 of 10 pods stay Pending if zone a fails [FL607]
    # control plane, DaemonSet, static pod, sidecars, overhead, and a pod without requests
    - run: check cluster.yaml
      exit: 0
      stdout: |
        cluster.yaml:86:2: warning[FL099] cluster.yaml doesn't show whether the pods on control-1 are ready
           |
        86 | - apiVersion: v1
           |  ^
           = fix: add the output of: kubectl get pods -A -o json

        cluster.yaml:202:3: note[FL607] at least 2 of 10 pods stay Pending if zone a fails
            |
        202 | - apiVersion: v1
            |   ^
            = why: too little CPU is left on nodes that accept them
            = fix: add nodes, or request less if the pods use less

        cluster.yaml:465:7: note[FL608] 1 of 3 pods of 'api' can't restart elsewhere if a zone fails
            |
        465 |     - labelSelector:
            |       ^
            = why: the failed zone still counts
            = fix: set nodeTaintsPolicy: Honor

        cluster.yaml: no requirements are set. Single points of failure:
          node control-1 stops etcd.kube-system

        cluster.yaml: room for all pods after a failure
          Failure   Room  Pending  Domain   CPU  Memory
          none      yes         -  -        56%     15%
          any zone  no          2  a       109%     29%
          any node  no          2  w-a1     74%     20%
        pods without a request for CPU or memory: 1 of 10; these need more room than is shown

          If one fails      node                az
          etcd.kube-system  DOWN, data offline  DOWN, data offline

          more:  faultline explain FL099 FL607 FL608

        passed: no requirements are set (1 warning, 2 notes)
    - run: check one-namespace.json
      exit: 0
      stdout: |
        one-namespace.json: room for all pods after a failure
          Failure   Room   Pending  Domain  CPU  Memory
          none      maybe        -  -       50%     12%
          any zone  maybe        -  a       75%     19%
          any node  maybe        -  a1      75%     19%
        all pods are in the namespace 'shop', so others can be missing (kubectl get pods -A -o json); other pods also need room

        passed: no findings
    # a1 isn't ready, and two replaced pods have no room
    - run: check down.json
      exit: 0
      stdout: |
        down.json:115:3: note[FL607] at least 6 of 10 pods stay Pending if zone b fails
        down.json:345:3: note[FL607] at least 2 of 10 pods stay Pending, even if nothing fails
            |
        115 |   {
            |   ^
            = why: too little CPU is left on nodes that accept them
            = fix: add nodes, or request less if the pods use less

        down.json: room for all pods after a failure
          Failure   Room  Pending  Domain   CPU  Memory
          none      no          2  -       125%     31%
          any zone  no          6  b       250%     62%
          any node  no          6  b1      250%     62%
        nodes that aren't ready, and count as failed: 1

          more:  faultline explain FL607

        passed: 2 notes
    - run: check --nodes cluster.yaml app.yaml
      exit: 0
      stdout: |
        app.yaml:7:13: note[FL607] at least 2 of 6 pods stay Pending if zone a fails
          |
        7 |   replicas: 6
          |             ^
          = why: from shop/templates/web.yaml
                 too little CPU is left on nodes that accept them
          = fix: add nodes, or request less if the pods use less

        app.yaml: most pods in one place that Kubernetes permits (4 nodes in 3 zones)
          Workload  Kind        Replicas  Needed  In one zone  On one node
          web       Deployment         6       1            3            3

        app.yaml: room for all pods after a failure
          Failure   Room  Pending  Domain   CPU  Memory
          none      yes         -  -        60%     11%
          any zone  no          2  a       118%     21%
          any node  no          2  w-a1     78%     14%

          more:  faultline explain FL607

        passed: 1 note (1 workload checked)
    - run: check --quiet --nodes cluster.yaml wrong.yaml
      exit: 0
      stdout: |
        wrong.yaml:16:27: warning[FL043] '1.5 CPUs' is no amount of 'cpu'
           |
        16 |           requests: {cpu: 1.5 CPUs, memory: 1GB}
           |                           ^~~~~~~~
           = fix: write CPUs as in 500m or 1.5

        wrong.yaml:16:45: warning[FL043] '1GB' is no amount of 'memory'
           |
        16 |           requests: {cpu: 1.5 CPUs, memory: 1GB}
           |                                             ^~~
           = fix: write it as in 512Mi, 2Gi or 4
    - run: explain FL607
      exit: 0
      stdout: |
        FL607, note: too little room for all pods after a failure

        Some pods stay Pending after a zone or a node has failed, wherever the scheduler places
        the others. Room is the capacity of the remaining nodes, minus the requests of their
        pods. The finding says how many pods stay Pending at least, and which resource runs out.

        For example:

            $ kubectl get nodes,pods -A -o json > cluster.json
            $ faultline check cluster.json

        What to do:

        Add nodes. If the pods use less than they request, lower 'resources.requests'.
    - run: whatif cluster.json kill a
      exit: 1
      stdout: |
        cluster.json: error[FL092] the exports list machines, but no shards or members, so there is nothing to check
          = fix: 'faultline check' shows whether these pods have room after a failure

        cluster.json:76:3: note[FL097] 10 pods have no workload that keeps data, and are skipped
           |
        76 |   {
           |   ^

          more:  faultline explain FL092 FL097

        failed: 1 error (1 note)
    - run: check --nodes cluster.yaml --tolerance app.yaml wrong.yaml
      exit: 0
      stdout: |
        app.yaml:7:13: note[FL607] at least 2 of 6 pods stay Pending if zone a fails
          |
        7 |   replicas: 6
          |             ^
          = why: from shop/templates/web.yaml
                 too little CPU is left on nodes that accept them
          = fix: add nodes, or request less if the pods use less

        app.yaml: most pods in one place that Kubernetes permits (4 nodes in 3 zones)
          Workload  Kind        Replicas  Needed  In one zone  On one node
          web       Deployment         6       1            3            3

        app.yaml: room for all pods after a failure
          Failure   Room  Pending  Domain   CPU  Memory
          none      yes         -  -        60%     11%
          any zone  no          2  a       118%     21%
          any node  no          2  w-a1     78%     14%

        wrong.yaml:16:27: warning[FL043] '1.5 CPUs' is no amount of 'cpu'
           |
        16 |           requests: {cpu: 1.5 CPUs, memory: 1GB}
           |                           ^~~~~~~~
           = fix: write CPUs as in 500m or 1.5

        wrong.yaml:16:45: warning[FL043] '1GB' is no amount of 'memory'
           |
        16 |           requests: {cpu: 1.5 CPUs, memory: 1GB}
           |                                             ^~~
           = fix: write it as in 512Mi, 2Gi or 4

        wrong.yaml: most pods in one place that Kubernetes permits (4 nodes in 3 zones)
          Workload  Kind        Replicas  Needed  In one zone  On one node
          web       Deployment         6       1            3            3

          more:  faultline explain FL043 FL607

        passed: 2 warnings (1 note, 2 workloads checked, 2 files checked)
    - run: check selector.json
      exit: 0
      stdout: |
        selector.json:6:1: note[FL607] at least 2 of 2 pods stay Pending if zone a fails
          |
        6 | {"kind": "Pod", "apiVersion": "v1", "metadata": {"name": "w1", "namespace": "x", "ownerReferences": [{"kind": "R...
          | ^
          = why: no node is left that accepts them
          = fix: also let the pods run on other nodes

        selector.json: room for all pods after a failure
          Failure   Room   Pending  Domain  CPU  Memory
          none      maybe        -  -        1%      3%
          any zone  no           2  a        2%      6%
          any node  maybe        -  a1       2%      4%
        all pods are in the namespace 'x', so others can be missing (kubectl get pods -A -o json); other pods also need room

          more:  faultline explain FL607

        passed: 1 note
    # pods that never start: no node is large enough, or has its port twice
    - run: check --nodes cluster.yaml never.yaml
      exit: 0
      stdout: |
        never.yaml:5:13: warning[FL603] 'large' may have pods that never start
          |
        5 |   replicas: 2
          |             ^
          = why: its rules permit only 0 of 2 to be placed
          = fix: each pod requests more CPU, memory or other resources than a node has

        never.yaml:17:13: warning[FL603] 'edge' may have pods that never start
           |
        17 |   replicas: 9
           |             ^
           = why: its rules permit only 3 of 9 to be placed
           = fix: use fewer replicas, or no ports of the nodes

        never.yaml:17:13: note[FL607] at least 7 of 11 pods stay Pending if zone a fails
           |
        17 |   replicas: 9
           |             ^
           = why: host ports exclude the other nodes
           = fix: add nodes

        never.yaml: most pods in one place that Kubernetes permits (4 nodes in 3 zones)
          Workload  Kind         Replicas  Needed  In one zone  On one node
          large     Deployment          2       1            0            0
          edge      StatefulSet         9       1            1            1

        never.yaml: room for all pods after a failure
          Failure   Room  Pending  Domain    CPU  Memory
          none      no          6  -        800%      0%
          any zone  no          7  a       1600%      0%
          any node  no          7  w-a1    1067%      0%
        StatefulSets replace a pod only after its failed Node is deleted
        pods without a request for CPU or memory: 11 of 11; these need more room than is shown

          more:  faultline explain FL603 FL607

        passed: 2 warnings (1 note, 2 workloads checked)
    # enough for one pod, but not for all of them
    - run: check --nodes cluster.yaml many.yaml
      exit: 0
      stdout: |
        many.yaml:5:13: warning[FL601] 'large' may not survive the failure of a zone
          |
        5 |   replicas: 20
          |             ^~
          = why: it may end up in one zone if the other zones are full or cordoned: all 20 pods in a
          = fix: add a topologySpreadConstraint for topology.kubernetes.io/zone with whenUnsatisfiable: DoNotSchedule, maxSkew: 1, nodeTaintsPolicy: Honor, matchLabelKeys: [pod-template-hash] and labelSelector: {matchLabels: {app: large}}; any zone may then fail

        many.yaml:5:13: warning[FL607] at least 14 of 20 pods stay Pending, even if nothing fails
          |
        5 |   replicas: 20
          |             ^~
          = why: too little CPU is left on nodes that accept them
          = fix: add nodes, or request less if the pods use less

        many.yaml:5:13: note[FL607] at least 16 of 20 pods stay Pending if zone a fails
          |
        5 |   replicas: 20
          |             ^~
          = why: too little CPU is left on nodes that accept them
          = fix: add nodes, or request less if the pods use less

        many.yaml: most pods in one place that Kubernetes permits (4 nodes in 3 zones)
          Workload  Kind        Replicas  Needed  In one zone  On one node
          large     Deployment        20       1           20           20

        many.yaml: room for all pods after a failure
          Failure   Room  Pending  Domain   CPU  Memory
          none      no         14  -       188%      0%
          any zone  no         16  a       375%      0%
          any node  no         16  w-a1    250%      0%
        pods without a request for CPU or memory: 20 of 20; these need more room than is shown

          more:  faultline explain FL601 FL607

        passed: 2 warnings (1 note, 1 workload checked)
    # nothing is known about the room after another failure
    - run: check cluster.json --after "kill a1"
      exit: 0
      stdout: |
        cluster.json: checked after 'kill a1'

        passed: no findings

- name: kube-limit-range-request
  why: The LimitRange gives each pod 3 CPUs. 2 of 6 stayed Pending after a zone failed.
  files:
    m.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 6
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
            - {name: main, image: 'nginx:1.27'}
      ---
      apiVersion: v1
      kind: LimitRange
      metadata: {name: defaults}
      spec:
        limits:
        - type: Container
          defaultRequest: {cpu: '3'}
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
  not_text: [any zone +yes]

- name: kube-room-only-node-of-zone
  why: >-
    Each zone has one node. A pod with a zonal disk stayed Pending after its node had failed. The table says yes, without
    a remark.
  files:
    cluster.json: |
      {"apiVersion": "v1", "kind": "List", "items": [
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-1-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-1"}, "name": "node-1-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-2-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-2"}, "name": "node-2-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Node", "metadata": {"labels": {"beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": "node-3-1", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-3"}, "name": "node-3-1"}, "spec": {}, "status": {"allocatable": {"cpu": "4", "ephemeral-storage": "100Gi", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "0", "controller-revision-hash": "etcd-6bf4c84456", "statefulset.kubernetes.io/pod-name": "etcd-0"}, "name": "etcd-0", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-1-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-etcd-0"}}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:00:56Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "1", "controller-revision-hash": "etcd-6bf4c84456", "statefulset.kubernetes.io/pod-name": "etcd-1"}, "name": "etcd-1", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-3-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-etcd-1"}}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:00:56Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "etcd", "apps.kubernetes.io/pod-index": "2", "controller-revision-hash": "etcd-6bf4c84456", "statefulset.kubernetes.io/pod-name": "etcd-2"}, "name": "etcd-2", "namespace": "default", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "StatefulSet", "name": "etcd"}]}, "spec": {"containers": [{"image": "etcd:3.5", "name": "main", "resources": {}}], "nodeName": "node-2-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "topologySpreadConstraints": [{"labelSelector": {"matchLabels": {"app": "etcd"}}, "maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "whenUnsatisfiable": "DoNotSchedule"}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-etcd-2"}}]}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "etcd:3.5", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:00:56Z"}}}], "phase": "Running"}},
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"app": "proxy", "controller-revision-hash": "6bff88747d", "pod-template-generation": "1"}, "name": "proxy-pqn8h", "namespace": "prod", "ownerReferences": [{"apiVersion": "apps/v1", "controller": true, "kind": "DaemonSet", "name": "proxy"}]}, "spec": {"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["node-1-1"]}]}]}}}, "containers": [{"image": "proxy:1", "name": "main", "resources": {}}], "nodeName": "node-1-1", "restartPolicy": "Always", "terminationGracePeriodSeconds": 30}, "status": {"conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "True"}], "containerStatuses": [{"image": "proxy:1", "name": "main", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-26T07:00:53Z"}}}], "phase": "Running"}}
      ]}
  run: check cluster.json
  text: ['(?i)any node +(no|maybe)|wait[^\n]*(disk|volume)|(disk|volume)[^\n]*(wait|counted)']

- name: manifest-limit-range-default-limit
  why: A default limit is also the default request.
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
    ---
    apiVersion: v1
    kind: LimitRange
    metadata: {name: d}
    spec:
      limits:
      - type: Container
        default: {cpu: '3'}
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
  text: [any zone +no]

- name: manifest-limit-range-elsewhere
  why: It is for another namespace.
  yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: a}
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
    ---
    apiVersion: v1
    kind: LimitRange
    metadata: {name: d, namespace: b}
    spec:
      limits:
      - type: Container
        default: {cpu: '3'}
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
  text: [any zone +yes]
