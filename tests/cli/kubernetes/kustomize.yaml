- name: manifests-kustomize
  why: a patch alone has no findings
  fixture: manifests-kustomize
  run: check --nodes 3x3 prod
  exit: 1
  facts: |
    verdict: failed
    printed: error[FL017] note[FL605]
    files: file=prod/kustomization.yaml
    files: file=prod/patch.yaml
      diagnostics: code=FL605 severity=note line=3 column=18 service=web
    files: file=prod
      diagnostics: code=FL017 severity=error
  mentions: |
    web
  says: |
    Deployment 'web' is not checked: a kustomization lists its file as a patch
    check the result: faultline check --kustomize DIR
    failed: 1 error (1 resource not checked, 2 files checked)

- name: manifests-overlays
  fixture: manifests-overlays
  env: {PATH: 'bin:/usr/bin:/bin'}
  steps:
    # without a build, the base isn't final
    - run: check --nodes 3x3 base prod
      exit: 1
      facts: |
        verdict: failed
        printed: warning[FL605]
        files: file=base/etcd.yaml
          diagnostics: code=FL605 severity=warning line=3 column=18
        files: file=base/kustomization.yaml
        files: file=prod/kustomization.yaml
        files: file=prod/three.yaml
      mentions: |
        1 | patches
      says: |
        1 workload is not checked, because Kustomize may change it
        'patches' in prod/kustomization.yaml may change etcd
        add --kustomize, to check what the overlays build
        failed: 1 warning (4 files checked)
    # the finding is in the patch that sets the number
    - run: check --kustomize prod
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL601]
        files: file=prod/kustomization.yaml
          workloads: name=prod-etcd kind=StatefulSet namespace=default system=etcd replicas=3 needs=2 first={zone=3 host=3}
              worst={zone=3 host=3} exact=true findings=zone
        files: file=prod/three.yaml
          diagnostics: code=FL601 severity=error line=5 column=13 service=prod-etcd
      mentions: |
        prod-etcd | prod-etcd-0 prod-etcd-1 prod-etcd-2 zone-1 | 1 3
      says: |
        as built by prod/kustomization.yaml
        add a topologySpreadConstraint for topology.kubernetes.io/zone with whenUnsatisfiable: DoNotSchedule, maxSkew: 1, minDomains: 3 and labelSelector: {matchLabels: {app: etcd}}; any zone may then fail. If it already runs, first move disks that share a zone, one member at a time: a pod whose disk breaks the new rule stays Pending
    - run: check --kustomize broken
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL611] note[FL605]
        files: file=broken/etcd.yaml
          diagnostics: code=FL605 severity=note line=3 column=18 service=etcd
        files: file=broken/kustomization.yaml
          diagnostics: code=FL611 severity=error line=1 column=1 service=broken
      mentions: |
        broken | etcd template
      says: |
        Kustomize can't build 'broken'
        Error: no matches for the patch
        StatefulSet 'etcd' is not checked: without 'template', it counts as a patch
        apply it yourself, and pipe the result to: faultline check -
        failed: 1 error (1 resource not checked, 2 files checked)
    - run: check --kustomize refused --verbose
      exit: 1
      facts: |
        verdict: failed
        printed: note[FL611]*7 warning[FL611]
        files: file=refused/generator/kustomization.yaml
          diagnostics: code=FL611 severity=note line=1 column=40 service=refused/generator
        files: file=refused/helm/kustomization.yaml
          diagnostics: code=FL611 severity=note line=1 column=13 service=refused/helm
        files: file=refused/nested/kustomization.yaml
        files: file=refused/outside/kustomization.yaml
          diagnostics: code=FL611 severity=note line=1 column=13 service=refused/outside
        files: file=refused/patch/kustomization.yaml
          diagnostics: code=FL611 severity=note line=1 column=18 service=refused/patch
        files: file=refused/plugin/kustomization.yaml
          diagnostics: code=FL611 severity=note line=1 column=13 service=refused/plugin
        files: file=refused/repository/kustomization.yaml
          diagnostics: code=FL611 severity=note line=1 column=13 service=refused/repository
        files: file=refused/spelling/kustomization.yaml
          diagnostics: code=FL611 severity=warning line=1 column=13 service=refused/spelling
        files: file=refused/url/kustomization.yaml
          diagnostics: code=FL611 severity=note line=1 column=13 service=refused/nested
      mentions: |
        refused generator | refused helm | refused outside | outside repository | refused patch | refused plugin | plugin
        refused repository | refused spelling | refused nested
      says: |
        it names a URL: http://example.invalid/a
        if you trust it, build it yourself: kustomize build DIR | faultline check -
        it uses Helm: helmCharts
        it names a path outside the repository: /srv/app
        it uses a plugin: generators
        it names a path that isn't a file or directory here: app.yaml
        failed: 1 warning (7 notes, 9 files checked)
    - run: check --kustomize --new-only HEAD prod
      exit: 2
      stderr: |
        faultline check: --new-only can't be combined with --kustomize; to accept today's findings, use --write-baseline FILE
        try 'faultline check --help'

- name: kustomize-base-1
  why: The kustomization adds the advised constraint with a patch, and its result passes. The base file alone fails the hook.
  files:
    k8s/etcd.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: etcd}
        template:
          metadata:
            labels: {app: etcd}
          spec:
            containers:
            - {name: main, image: 'etcd:3.5'}
        volumeClaimTemplates:
        - metadata: {name: data}
          spec:
            accessModes: [ReadWriteOnce]
            resources:
              requests: {storage: 1Gi}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: etcd}
      spec:
        selector:
          matchLabels: {app: etcd}
        maxUnavailable: 1
    k8s/spread.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        template:
          spec:
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: DoNotSchedule
              labelSelector:
                matchLabels: {app: etcd}
              minDomains: 3
    k8s/kustomization.yaml: |
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      resources: [etcd.yaml]
      patches:
      - {path: spread.yaml}
  run: check --nodes 3x3 k8s
  exit: 1
  text: ['(?m)^failed: . warning']

- name: kustomize-base-2
  why: An overlay sets the number of pods.
  files:
    k8s/base/etcd.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: etcd}
        template:
          metadata:
            labels: {app: etcd}
          spec:
            containers:
            - {name: main, image: 'etcd:3.5'}
        volumeClaimTemplates:
        - metadata: {name: data}
          spec:
            accessModes: [ReadWriteOnce]
            resources:
              requests: {storage: 1Gi}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: etcd}
      spec:
        selector:
          matchLabels: {app: etcd}
        maxUnavailable: 1
    k8s/base/kustomization.yaml: |
      resources: [etcd.yaml]
    k8s/prod/kustomization.yaml: |
      resources: [../base]
      replicas: [{name: etcd, count: 5}]
  run: check --nodes 3x3 k8s
  exit: 1
  text: ["'replicas' in k8s/prod/kustomization.yaml may change etcd"]

- name: kustomize-base-3
  why: The patch is for another workload, so this one is final.
  files:
    k8s/base/etcd.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: etcd}
        template:
          metadata:
            labels: {app: etcd}
          spec:
            containers:
            - {name: main, image: 'etcd:3.5'}
        volumeClaimTemplates:
        - metadata: {name: data}
          spec:
            accessModes: [ReadWriteOnce]
            resources:
              requests: {storage: 1Gi}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: etcd}
      spec:
        selector:
          matchLabels: {app: etcd}
        maxUnavailable: 1
    k8s/base/kustomization.yaml: |
      resources: [etcd.yaml]
    k8s/prod/kustomization.yaml: |
      resources: [../base]
      patches: [{target: {kind: Deployment}, patch: "[]"}]
  run: check --nodes 3x3 k8s
  exit: 1
  text: [FL601]

- name: kustomize-base-4
  why: A patch for its budget changes what a workload survives.
  files:
    k8s/base/etcd.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: etcd}
      spec:
        replicas: 3
        selector:
          matchLabels: {app: etcd}
        template:
          metadata:
            labels: {app: etcd}
          spec:
            containers:
            - {name: main, image: 'etcd:3.5'}
        volumeClaimTemplates:
        - metadata: {name: data}
          spec:
            accessModes: [ReadWriteOnce]
            resources:
              requests: {storage: 1Gi}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: etcd}
      spec:
        selector:
          matchLabels: {app: etcd}
        maxUnavailable: 1
    k8s/base/kustomization.yaml: |
      resources: [etcd.yaml]
    k8s/prod/kustomization.yaml: |
      resources: [../base]
      patches: [{target: {kind: PodDisruptionBudget}, patch: "[]"}]
  run: check --nodes 3x3 k8s
  exit: 1
  text: [may change etcd]

- name: hooks-unbuilt-overlays
  why: Only those with workloads count, one cause is one entry, and FL605 still ignores them.
  needs: [git]
  env: {PATH: $PWD/.git/bin}
  steps:
    - shell: repository_with_kustomize
    - files:
        empty/kustomization.yaml: ''
        remote/kustomization.yaml: |
          resources: [https://example.invalid/crds.yaml]
      run: check --kubernetes --kustomize --fail-on warning .
      exit: 1
      text: ['note\[FL611\] ''remote''', FL017]
      not_text: [empty]
    - files:
        a/kustomization.yaml: |
          resources: [db.yaml]
        a/db.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "a"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "a", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "a", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}], "topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "a"}}}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        b/kustomization.yaml: |
          resources: [db.yaml]
        b/db.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "b"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "b", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "b", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}], "topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "b"}}}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        patch.yaml: |
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: {"name": "a"}
          spec: {"replicas": 2}
      run: check --kubernetes --kustomize .
      exit: 1
      text: ['error\[FL611\].*''a''', 'also: b']
      not_text: ["check --kustomize|build 'b'"]
    - run: check --kubernetes .
      exit: 1
      text: ['warning\[FL611']
    - run: check --kubernetes --kustomize --ignore FL611 .
      exit: 0
      text: [FL605]
    - run: check --kubernetes --kustomize --ignore FL605 .
      exit: 0
      text: ['(?m)^passed:']
      not_text: [FL611]
    - files:
        a/kustomization.yaml: |
          resources: [db.yaml] # faultline:ignore FL605 -- later
        b/.faultline.yaml: |
          ignore: [FL605]
      run: check --kubernetes --kustomize a b
      exit: 0
      text: ['(?m)^passed:']
      not_text: ['FL611|FL414']

- name: hooks-kustomize-as-it-reads
  why: Kustomize ignores the case of keys, reads YAML 1.1, and downloads files only by HTTP.
  needs: [git]
  env: {PATH: $PWD/.git/bin}
  steps:
    - shell: repository_with_kustomize
    - files:
        db.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "db"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}], "topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "db"}}}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        kustomization.yaml: |
          resources: [db.yaml]
          Replicas: [{Name: db, count: 1}]
      run: check --nodes 3x3 .
      exit: 1
      text: [Kustomize may change]
      not_text: [workload checked]
    - files:
        kustomization.yaml: |
          resources: [db.yaml]
          labels: [{includeSelectors: yes}]
      run: check --nodes 3x3 .
      exit: 1
      text: [Kustomize may change]
      not_text: [workload checked]
    - files:
        kustomization.yaml: |
          resources: [db.yaml]
          labels: [{IncludeTemplates: True}]
      run: check --nodes 3x3 .
      exit: 1
      text: [Kustomize may change]
      not_text: [workload checked]
    - files:
        kustomization.yaml: |
          resources: [db.yaml]
          future: 1
      run: check --nodes 3x3 .
      exit: 1
      text: [Kustomize may change]
      not_text: [workload checked]
    - files:
        kustomization.yaml: |
          resources: [db.yaml]
          patches: [{patch: 'kind: StatefulSetList'}]
      run: check --nodes 3x3 .
      exit: 1
      text: [Kustomize may change]
      not_text: [workload checked]
    - files:
        built: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "db"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}], "topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "db"}}}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        getty@.service: ''
        kustomization.yaml: |
          # Keep!!
          resources: [db.yaml]
          secretGenerator: [{name: a, files: [getty@.service], literals: [A=b!!]}]
      run: check --kubernetes .
      exit: 0
      text: [as built by]
      not_text: [FL611]
    - files:
        kustomization.yaml: |
          # Keep
          resources: [!!str db.yaml]
      run: check --kubernetes .
      exit: 0
      text: ['yaml:2:13: .*FL611', YAML tag]

- name: hooks-overridden-values
  why: An ignore comment in the base still counts, and a value that isn't used is never underlined without a remark.
  needs: [git]
  env: {PATH: $PWD/.git/bin}
  steps:
    - shell: repository_with_kustomize
    - files:
        base/kustomization.yaml: |
          resources: [db.yaml]
        base/db.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "db"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}  # faultline:ignore FL601 -- a test
        prod/kustomization.yaml: |
          resources: [../base]
          replicas: [{name: db, count: 5}]
        prod/built: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "db"}
          spec: {"replicas": 5, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      run: check --kubernetes .
      exit: 0
      text: ['(?m)^passed:']
      not_text: ['FL601|FL414']
    - files:
        base/db.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "db"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      run: check --kubernetes .
      exit: 1
      text: ['prod/kustomization.yaml:2:30: .*FL601']
    - files:
        prod/built: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "db"}
          spec: {"replicas": 7, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      run: check --kubernetes .
      exit: 1
      text: ['base/db.yaml:4:20: .*FL601']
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
        spec: {"scaleTargetRef": {"kind": "StatefulSet", "name": "db"}, "minReplicas": 5, "maxReplicas": 5}
      exit: 1
      text: [its autoscaler sets the number of pods]
    - files:
        prod/built: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "db"}
          spec: {"replicas": 5, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        base/.faultline.yaml: |
          ignore: [FL601]
      run: check --kubernetes .
      exit: 0
      text: ['(?m)^passed:']
      not_text: ['FL601|FL414']

- name: hooks-error-of-several-lines
  why: This is how kubectl 1.32 reports a broken patch.
  needs: [git]
  env: {PATH: $PWD/.git/bin}
  steps:
    - shell: repository_with_kustomize
    - files:
        db.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "db"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}], "topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "db"}}}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        kustomization.yaml: |
          resources: [db.yaml]
        error: |
          "command failed" err=<
          	with config: `
          	path: p.yaml
          	`: unable to parse SM or JSON patch
           >
        .git/bin/kustomize: |
          #!/bin/sh
          cat "$2/error" >&2
          exit 1
      run: check --kubernetes --kustomize .
      exit: 1
      text: ['why: unable to parse SM or JSON patch']
