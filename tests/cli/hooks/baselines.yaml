- name: hooks-baseline-of-files
  why: 'It survives moved lines, and accepts nothing new: no other code, namespace, shard or severity.'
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
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        web.yaml: |
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: {"name": "web"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "web", "tier": "nginx"}}, "template": {"metadata": {"labels": {"app": "web", "tier": "nginx"}}, "spec": {"containers": [{"name": "main", "image": "nginx"}]}}}
        placement.yaml: |
          faultline: 1
          levels: [az, node]
          topology: {a: [n1, n2], b: [n3], c: [n4]}
          services:
            db:
              system: raft
              survive: [az]
              shards:
                one: [n1, n2, n3]
      run: check --kubernetes --write-baseline known.yaml .
      exit: 0
      text: [wrote]
    - files:
        .faultline.yaml: |
          baseline: known.yaml
      shell: cp known.yaml .git/first
    - files:
        db.yaml: |
          # moved

          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "db"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        placement.yaml: |
          # moved
          faultline: 1
          levels: [az, node]
          topology: {a: [n1, n2], b: [n3], c: [n4]}
          services:
            db:
              system: raft
              survive: [az]
              shards:
                one: [n1, n2, n3]
      run: check --kubernetes --fail-on note .
      exit: 0
      text: [suppressed]
      not_text: ['FL450|known.yaml']
    - run: check --kubernetes --write-baseline known.yaml web.yaml
      exit: 0
      text: [wrote]
    - files:
        .faultline.yaml: |
          baseline: known.yaml
      shell: cmp known.yaml .git/first
    - files:
        db.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "db"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
          ---
          apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {"name": "db"}
          spec: {"maxUnavailable": 2, "selector": {"matchLabels": {"app": "db"}}}
      run: check --kubernetes db.yaml
      exit: 1
      text: [FL602]
      not_text: [FL601]
    - files:
        db.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "db", "namespace": "prod"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "prod/db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "prod/db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      run: check --kubernetes db.yaml
      exit: 1
      text: ['error\[FL601']
    - files:
        placement.yaml: |
          faultline: 1
          levels: [az, node]
          topology: {a: [n1, n2], b: [n3], c: [n4]}
          services:
            db:
              system: raft
              survive: [az]
              shards:
                one: [n1, n2, n3]
                two: [n1, n2, n3]
      run: check --kubernetes -f gcc placement.yaml
      exit: 1
      text: [two]
      not_text: ["'one'"]
    - files:
        .faultline.yaml: |
          baseline: known.yaml
          severity: {FL601: error}
      run: check --kubernetes web.yaml
      exit: 1
      text: ['error\[FL601']

- name: hooks-baseline-gets-stale
  why: An entry is stale if its input was checked without the finding, or is gone.
  needs: [git]
  env: {PATH: $PWD/.git/bin}
  steps:
    - shell: repository_with_kustomize
    - files:
        a.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "a"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "a", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "a", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        b.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "b"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "b", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "b", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        budget.yaml: |
          ---
          apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {"name": "b"}
          spec: {"maxUnavailable": 2, "selector": {"matchLabels": {"app": "b"}}}
      run: check --kubernetes --write-baseline known.yaml .
      exit: 0
      text: [wrote]
    - files:
        .faultline.yaml: |
          baseline: known.yaml
        a.yaml: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "a"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "a", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "a", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}], "topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "a"}}}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      run: check --kubernetes b.yaml
      exit: 0
      text: ['(?m)^passed:']
      not_text: [FL450]
    - run: check --kubernetes budget.yaml
      exit: 0
      text: ['(?m)^passed:']
      not_text: [FL450]
    - run: check --kubernetes --ignore FL601 .
      exit: 0
      text: ['(?m)^passed:']
      not_text: [FL450]
    - run: check --kubernetes .
      exit: 0
      text: ['known.yaml:\d+:\d+: note\[FL450\].*FL601 in a.yaml']
    - run: check --kubernetes --write-baseline known.yaml .
      exit: 0
      text: [wrote]
    - files:
        .faultline.yaml: |
          baseline: known.yaml
      run: check --kubernetes .
      exit: 0
      text: ['(?m)^passed:']
      not_text: [FL450]
    - shell: |
        commit
        rm b.yaml
    - hook: check --kubernetes
      exit: 1
      text: ['FL450.* in b.yaml', FL604]

- name: hooks-helm-on-a-pipe
  why: Charts share a baseline, and annotations point at their templates.
  needs: [git]
  env: {PATH: $PWD/.git/bin}
  steps:
    - shell: repository_with_kustomize
    - files:
        deploy/chart/Chart.yaml: |
          name: shop
        deploy/chart/templates/db.yaml: ''
      run: check --kubernetes -f github -
      stdin: |
        ---
        # Source: shop/templates/db.yaml
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "db"}
        spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      exit: 1
      text: ['[="]deploy/chart/templates/db.yaml']
      not_text: [stdin]
    - run: check --kubernetes -f gitlab -
      stdin: |
        ---
        # Source: shop/templates/db.yaml
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "db"}
        spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      exit: 1
      text: ['[="]deploy/chart/templates/db.yaml']
      not_text: [stdin]
    - run: check --kubernetes -f sarif -
      stdin: |
        ---
        # Source: shop/templates/db.yaml
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "db"}
        spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      exit: 1
      text: ['[="]deploy/chart/templates/db.yaml']
      not_text: [stdin]
    - run: check --kubernetes --write-baseline known.yaml -
      stdin: |
        ---
        # Source: shop/templates/db.yaml
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "db"}
        spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      exit: 0
      text: [wrote]
    - files:
        .faultline.yaml: |
          baseline: known.yaml
      run: check --kubernetes -
      stdin: |
        ---
        # Source: wiki/templates/db.yaml
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "db"}
        spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      exit: 1
      text: [FL601]
      not_text: [FL450]
    - run: check --kubernetes --write-baseline known.yaml -
      stdin: |
        ---
        # Source: wiki/templates/db.yaml
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "db"}
        spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      exit: 0
      text: [wrote]
    - files:
        .faultline.yaml: |
          baseline: known.yaml
      run: check --kubernetes -
      stdin: |2


        ---
        # Source: shop/templates/db.yaml
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "db"}
        spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      exit: 0
      text: ['(?m)^passed:']
      not_text: ['FL450|FL601']
    - run: check --kubernetes -
      stdin: |
        ---
        # Source: shop/templates/db.yaml
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {"name": "db"}
        spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}], "topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "db"}}}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      exit: 0
      text: ['FL450.*shop/templates']
    - run: check --kubernetes -
      stdin: ''
      exit: 1
      text: [empty]
      not_text: [FL450]

- name: hooks-baseline-of-overlays
  why: Each overlay has its own entries, which also serve a colleague without Kustomize.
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
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        dev/kustomization.yaml: |
          resources: [../base]
          namePrefix: dev-
        dev/built: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "dev-db"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "dev-db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "dev-db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
        prod/kustomization.yaml: |
          resources: [../base]
          namePrefix: prod-
        prod/built: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "prod-db"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "prod-db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "prod-db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      run: check --kubernetes --write-baseline known.yaml .
      exit: 0
      text: [wrote]
    - files:
        .faultline.yaml: |
          baseline: known.yaml
      hook: check --kubernetes
      exit: 0
      stdout: ""
      not_text: [.]
    - run: check --kubernetes prod
      exit: 0
      text: ['(?m)^passed:']
      not_text: [FL450]
    - files:
        test/kustomization.yaml: |
          resources: [../base]
          namePrefix: test-
        test/built: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "test-db"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "test-db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "test-db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      hook: check --kubernetes
      exit: 1
      text: ["'test-db'"]
      not_text: ['prod-db|FL450']
    - files:
        dev/built: |
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {"name": "dev-db"}
          spec: {"replicas": 3, "selector": {"matchLabels": {"app": "dev-db", "tier": "etcd"}}, "template": {"metadata": {"labels": {"app": "dev-db", "tier": "etcd"}}, "spec": {"containers": [{"name": "main", "image": "etcd"}], "topologySpreadConstraints": [{"topologyKey": "topology.kubernetes.io/zone", "maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "dev-db"}}}]}}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
      run: check --kubernetes dev
      exit: 0
      text: ['FL450.*dev/kustomization.yaml']
    - shell: rm .git/bin/kustomize
    - run: check --kubernetes .
      exit: 0
      text: [1 workload checked]
      not_text: ['FL450|FL601']
