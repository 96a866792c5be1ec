- name: manifests-large
  why: once, these took minutes or had no limit
  fixture: manifests-large
  env: {FAULTLINE_WORK_DIVISOR: 10}
  steps:
    - run: check --nodes 3x125 spread.yaml
      exit: 0
      facts: |
        verdict: passed
        printed: note[FL601] note[FL608]
        files: file=spread.yaml
          diagnostics: code=FL601 severity=note line=6 column=13 service=web
          diagnostics: code=FL608 severity=note line=24 column=9 service=api
          workloads: name=web kind=Deployment namespace=default replicas=20 needs=1 first={zone=20 host=1} worst={zone=20 host=1} exact=true
              findings=zone
          workloads: name=api kind=Deployment namespace=default replicas=50 needs=1 first={zone=17 host=2} worst={zone=21 host=2} safe=true
      mentions: |
        web | 20 zone-1 | 1 web | 16 50 api | 3 125 | web 20 1 20 1 | api 50 1 21 2
      says: |
        add a topologySpreadConstraint for topology.kubernetes.io/zone with whenUnsatisfiable: DoNotSchedule, maxSkew: 1, nodeTaintsPolicy: Honor, matchLabelKeys: [pod-template-hash] and labelSelector: {matchLabels: {app: web}}; any zone may then fail. If it already runs, first even out its pods, one at a time: under both rules, an updated pod may find no node
        at least 16 of 50 pods of 'api' can't restart elsewhere if a zone fails
        the failed zone still counts
        set nodeTaintsPolicy: Honor
        Deployment
        passed: 2 notes (2 workloads checked)
    - run: check --nodes 30x30 spread.yaml
      exit: 0
      facts: |
        verdict: passed
        printed: note[FL601] note[FL608]
        files: file=spread.yaml
          diagnostics: code=FL601 severity=note line=6 column=13 service=web
          diagnostics: code=FL608 severity=note line=24 column=9 service=api
          workloads: name=web kind=Deployment namespace=default replicas=20 needs=1 first={zone=20 host=1} worst={zone=20 host=1} exact=true
              findings=zone
          workloads: name=api kind=Deployment namespace=default replicas=50 needs=1 first={zone=2 host=2} worst={zone=3 host=2} safe=true
      mentions: |
        web | 20 zone-1 | 1 web | 1 50 api | 30 30 | web 20 1 20 1 | api 50 1 3 2
    - run: check --nodes 1000x10 many.yaml
      exit: 0
      facts: |
        verdict: passed
        printed: note[FL608]
        files: file=many.yaml
          diagnostics: code=FL608 severity=note line=12 column=9 service=api
          diagnostics: code=FL608 severity=note line=13 column=9 service=api
          workloads: name=api kind=Deployment namespace=default replicas=1000000 needs=1 first={zone=1000 host=101}
              worst={zone=1250 host=126} safe=true
      mentions: |
        1000 1000000 api | api 13 | 1000 10 | api 1000000 1 1250 126
      says: |
        'api' in line 13
        passed: 2 notes (1 workload checked)

- name: room
  fixture: room
  steps:
    - run: check cluster.json
      exit: 0
      facts: |
        verdict: passed
        printed: note[FL607]
        files: file=cluster.json
          diagnostics: code=FL607 severity=note file=cluster.json line=76 column=3 service=web
          room: level=none room=yes pending=0 cpu=0.833333 memory=0.208333
          room: level=zone domain=a,b,c room=no pending=2 short=cpu cpu=1.25 memory=0.3125
          room: level=node domain=a1,b1,c1 room=no pending=2 short=cpu cpu=1.25 memory=0.3125
      mentions: |
        2 10 | 83% 21% | 2 125% 31% | 2 a1 125% 31%
      says: |
        at least 2 of 10 pods stay Pending if zone a fails
        too little CPU is left on nodes that accept them
        add nodes, or request less if the pods use less
    - run: check --format json cluster.json
      exit: 0
      facts: |
        files: file=cluster.json
          diagnostics: code=FL607 severity=note file=cluster.json line=76 column=3 service=web
          room: level=none room=yes pending=0 cpu=0.833333 memory=0.208333
          room: level=zone domain=a,b,c room=no pending=2 short=cpu cpu=1.25 memory=0.3125
          room: level=node domain=a1,b1,c1 room=no pending=2 short=cpu cpu=1.25 memory=0.3125
    - run: check --format gcc --fail-on note cluster.json
      exit: 1
      facts: |
        printed: note
        files: file=cluster.json
          diagnostics: code=FL607 severity=note file=cluster.json line=76 column=3 service=web
          room: level=none room=yes pending=0 cpu=0.833333 memory=0.208333
          room: level=zone domain=a,b,c room=no pending=2 short=cpu cpu=1.25 memory=0.3125
          room: level=node domain=a1,b1,c1 room=no pending=2 short=cpu cpu=1.25 memory=0.3125
      mentions: |
        2 10
      says: |
        cluster.json:76:3: note: at least 2 of 10 pods stay Pending if zone a fails [FL607]
    # control plane, DaemonSet, static pod, sidecars, overhead, and a pod without requests
    - run: check cluster.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: note[FL607] note[FL608] warning[FL099]
        files: file=cluster.yaml
          diagnostics: code=FL099 severity=warning file=cluster.yaml line=86 column=2
          diagnostics: code=FL607 severity=note file=cluster.yaml line=202 column=3 service=web
          diagnostics: code=FL608 severity=note file=cluster.yaml line=465 column=7 service=api
          services: name=etcd.kube-system groups=1 tolerance={writes={az=0 node=0} reads={az=0 node=0} data={az=0 node=0}}
          room: level=none room=yes pending=0 cpu=0.559375 memory=0.148196
          room: level=zone domain=a room=no pending=2 short=cpu cpu=1.09375 memory=0.293206
          room: level=zone domain=b,c room=no pending=2 short=cpu cpu=0.7375 memory=0.197594
          room: level=node domain=control-1 room=yes pending=0 cpu=0.7375 memory=0.195471
          room: level=node domain=w-a1,w-b1,w-c1 room=no pending=2 short=cpu cpu=0.7375 memory=0.197594
      mentions: |
        control-1 | 2 10 | 1 3 api | control-1 etcd.kube-system | 56% 15% | 2 109% 29% | 2 w-a1 74% 20% | 1 10 | etcd.kube-system
      says: |
        add the output of: kubectl get pods -A -o json
    - run: check one-namespace.json
      exit: 0
      facts: |
        verdict: passed
        files: file=one-namespace.json
          room: level=none room=maybe pending=0 cpu=0.5 memory=0.125
          room: level=zone domain=a,b,c room=maybe pending=0 cpu=0.75 memory=0.1875
          room: level=node domain=a1,b1,c1 room=maybe pending=0 cpu=0.75 memory=0.1875
      mentions: |
        50% 12% | 75% 19% | a1 75% 19% | shop
      says: |
        maybe
        all pods are in the namespace 'shop', so others can be missing (kubectl get pods -A -o json); other pods also need room
    # a1 isn't ready, and two replaced pods have no room
    - run: check down.json
      exit: 0
      facts: |
        verdict: passed
        printed: note[FL607]*2
        files: file=down.json now={down=/a/a1 writes=0 reads=0 data=0}
          diagnostics: code=FL607 severity=note file=down.json line=115 column=3 service=web
          diagnostics: code=FL607 severity=note file=down.json line=345 column=3 service=search
          room: level=none room=no pending=2 short=cpu cpu=1.25 memory=0.3125
          room: level=zone domain=b,c room=no pending=6 short=cpu cpu=2.5 memory=0.625
          room: level=node domain=b1,c1 room=no pending=6 short=cpu cpu=2.5 memory=0.625
      mentions: |
        6 10 | 2 10 | 2 125% 31% | 6 250% 62% | 6 b1 250% 62% | 1
      says: |
        at least 6 of 10 pods stay Pending if zone b fails
        at least 2 of 10 pods stay Pending, even if nothing fails
        nodes that aren't ready, and count as failed: 1
    - run: check --nodes cluster.yaml app.yaml
      exit: 0
      facts: |
        verdict: passed
        printed: note[FL607]
        files: file=app.yaml
          diagnostics: code=FL607 severity=note line=7 column=13 service=web
          workloads: name=web kind=Deployment namespace=default replicas=6 needs=1 first={zone=2 host=2} worst={zone=3 host=3} exact=true
              safe=true
          room: level=none room=yes pending=0 cpu=0.6 memory=0.107412
          room: level=zone domain=a room=no pending=2 short=cpu cpu=1.175 memory=0.208454
          room: level=zone domain=b,c room=no pending=2 short=cpu cpu=0.783333 memory=0.138969
          room: level=node domain=control-1 room=yes pending=0 cpu=0.8 memory=0.143216
          room: level=node domain=w-a1,w-b1,w-c1 room=no pending=2 short=cpu cpu=0.783333 memory=0.138969
      mentions: |
        2 6 | 4 3 | web 6 1 3 3 | 60% 11% | 2 118% 21% | 2 w-a1 78% 14%
      says: |
        app.yaml: most pods in one place that Kubernetes permits (4 nodes in 3 zones)
    - run: check --quiet --nodes cluster.yaml wrong.yaml
      exit: 1
      facts: |
        printed: warning[FL043]*2
        files: file=wrong.yaml
          diagnostics: code=FL043 severity=warning line=16 column=27
          diagnostics: code=FL043 severity=warning line=16 column=45
          workloads: name=web kind=Deployment namespace=default replicas=6 needs=1 first={zone=2 host=2} worst={zone=3 host=3} exact=true
              safe=true
      mentions: |
        1.5 cpu | 500m 1.5 | 1GB memory | 512Mi 2Gi 4
      says: |
        '1.5 CPUs' is no amount of 'cpu'
        write CPUs as in 500m or 1.5
    - run: explain FL607
      exit: 0
      stdout: |
        FL607, note: too little room for all pods after a failure

        After a zone or a node fails, the remaining nodes can't fit the requests of all pods,
        wherever the scheduler places them. The finding says how many pods stay Pending at
        least, and which resource runs out. See
        docs/reference/kubernetes.md#how-room-is-computed.

        For example:

            $ kubectl get nodes,pods -A -o json > cluster.json
            $ faultline check cluster.json

        What to do:

        Add nodes. If the pods use less than they request, lower 'resources.requests'.
    - run: whatif cluster.json kill a
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL092] note[FL097]
        files: file=cluster.json
          diagnostics: code=FL092 severity=error file=cluster.json
          diagnostics: code=FL097 severity=note file=cluster.json line=76 column=3
      mentions: |
        10
      says: |
        'faultline check' shows whether these pods have room after a failure
    - run: check --nodes cluster.yaml --tolerance app.yaml wrong.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: note[FL607] warning[FL043]*2
        files: file=app.yaml
          diagnostics: code=FL607 severity=note line=7 column=13 service=web
          workloads: name=web kind=Deployment namespace=default replicas=6 needs=1 first={zone=2 host=2} worst={zone=3 host=3} exact=true
              safe=true
          room: level=none room=yes pending=0 cpu=0.6 memory=0.107412
          room: level=zone domain=a room=no pending=2 short=cpu cpu=1.175 memory=0.208454
          room: level=zone domain=b,c room=no pending=2 short=cpu cpu=0.783333 memory=0.138969
          room: level=node domain=control-1 room=yes pending=0 cpu=0.8 memory=0.143216
          room: level=node domain=w-a1,w-b1,w-c1 room=no pending=2 short=cpu cpu=0.783333 memory=0.138969
        files: file=wrong.yaml
          diagnostics: code=FL043 severity=warning line=16 column=27
          diagnostics: code=FL043 severity=warning line=16 column=45
          workloads: name=web kind=Deployment namespace=default replicas=6 needs=1 first={zone=2 host=2} worst={zone=3 host=3} exact=true
              safe=true
      mentions: |
        2 6 | 4 3 | web 6 1 3 3 | 60% 11% | 2 118% 21% | 2 w-a1 78% 14% | 1.5 cpu | 500m 1.5 | 1GB memory | 512Mi 2Gi 4 | 4 3 | web 6 1 3 3
    - run: check selector.json
      exit: 0
      facts: |
        verdict: passed
        printed: note[FL607]
        files: file=selector.json
          diagnostics: code=FL607 severity=note file=selector.json line=6 column=1 service=web
          room: level=none room=maybe pending=0 cpu=0.0125 memory=0.03125
          room: level=zone domain=a room=no pending=2 short=nodes cpu=0.025 memory=0.0625
          room: level=zone domain=b,c room=maybe pending=0 cpu=0.0166667 memory=0.0416667
          room: level=node domain=a1,a2,b1,c1 room=maybe pending=0 cpu=0.0166667 memory=0.0416667
      mentions: |
        2 2 | 1% 3% | 2 2% 6% | a1 2% 4% | x
      says: |
        no node is left that accepts them
        also let the pods run on other nodes
    # pods that never start: no node is large enough, or has its port twice
    - run: check --nodes cluster.yaml never.yaml
      exit: 0
      facts: |
        verdict: passed
        printed: note[FL603]*2 note[FL607]
        files: file=never.yaml
          diagnostics: code=FL603 severity=note line=5 column=13 service=large
          diagnostics: code=FL603 severity=note line=17 column=13 service=edge
          diagnostics: code=FL607 severity=note line=17 column=13 service=edge
          workloads: name=large kind=Deployment namespace=default replicas=2 needs=1 first={zone=0 host=0} worst={zone=0 host=0} exact=true
              findings=pending
          workloads: name=edge kind=StatefulSet namespace=default replicas=9 needs=1 first={zone=1 host=1} worst={zone=1 host=1} exact=true
              findings=pending
          room: level=none room=no pending=6 short=affinity cpu=8 memory=0
          room: level=zone domain=a room=no pending=7 short=affinity cpu=16 memory=0
          room: level=zone domain=b,c room=no pending=7 short=affinity cpu=10.6667 memory=0
          room: level=node domain=control-1 room=no pending=6 short=affinity cpu=10.6667 memory=0
          room: level=node domain=w-a1,w-b1,w-c1 room=no pending=7 short=affinity cpu=10.6667 memory=0
      mentions: |
        large | 0 2 | edge | 3 9 | 7 11 | 4 3 | large 2 1 0 0 | edge 9 1 1 1 | 6 800% 0% | 7 1600% 0% | 7 w-a1 1067% 0% | 11 11
      says: |
        its rules permit only 0 of 2 to be placed
        each pod requests more CPU, memory or other resources than a node has
        use fewer replicas, or no ports of the nodes
        host ports exclude the other nodes
    # enough for one pod, but not for all of them
    - run: check --nodes cluster.yaml many.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: note[FL601] note[FL607] warning[FL607]
        files: file=many.yaml
          diagnostics: code=FL601 severity=note line=5 column=13 service=large
          diagnostics: code=FL607 severity=warning line=5 column=13 service=large
          diagnostics: code=FL607 severity=note line=5 column=13 service=large
          workloads: name=large kind=Deployment namespace=default replicas=20 needs=1 first={zone=20 host=20} worst={zone=20 host=20}
              exact=true findings=zone
          room: level=none room=no pending=14 short=cpu cpu=1.875 memory=0
          room: level=zone domain=a room=no pending=16 short=cpu cpu=3.75 memory=0
          room: level=zone domain=b,c room=no pending=16 short=cpu cpu=2.5 memory=0
          room: level=node domain=control-1 room=no pending=14 short=cpu cpu=2.5 memory=0
          room: level=node domain=w-a1,w-b1,w-c1 room=no pending=16 short=cpu cpu=2.5 memory=0
      mentions: |
        large | 20 | 1 large | 14 20 | 16 20 | 4 3 | large 20 1 20 20 | 14 188% 0% | 16 375% 0% | 16 w-a1 250% 0% | 20 20
    # nothing is known about the room after another failure
    - run: check cluster.json --after "kill a1"
      exit: 0
      facts: |
        verdict: passed
        files: file=cluster.json after="kill a1"
      mentions: |
        a1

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
  exit: 0
  text: ['(?m)^passed: . note']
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

- name: pasted-exports-get-the-room-check
  fixture: room
  why: With a prompt or a fence around it, the export passed without that check.
  shell: |
    cp cluster.json f.json
    faultline check f.json --format gcc | cut -d: -f4- >clean.txt
    grep -q FL607 clean.txt
    for first in '$ kubectl get nodes,pods -A -o json' '```json' '// exported on Monday'; do
      { echo "$first"; cat f.json; [ "$first" != '```json' ] || echo '```'; } >pasted.json
      faultline check pasted.json --format gcc | cut -d: -f4- | cmp - clean.txt
    done
