# What `diff --git` makes of manifests, with and without nodes.

- name: quorum-that-shrinks-is-worse-without-nodes
  why: A single pod has no requirement, so `check` passes it.
  needs: [git]
  shell: |
    repository
    zk() { workload StatefulSet zk "$1" zookeeper; spread zk; one_per_node zk; }
    zk 5 >zk.yaml
    commit
    for pods in 1 2 3; do
      zk $pods >zk.yaml
      hook 1 diff --git HEAD
      says 'zk.yaml is worse than HEAD:zk.yaml'
      says_once "on 3 zones of 3 nodes; if yours differ, set 'nodes'"
    done
    run 1 diff --git HEAD .
    run 1 diff --git HEAD --nodes 3x3 zk.yaml
    lacks 'if yours differ'
    git commit -qam three
    PRE_COMMIT=1 PRE_COMMIT_FROM_REF=HEAD~ PRE_COMMIT_TO_REF=HEAD run 1 diff --git HEAD -- zk.yaml
    zk 5 >zk.yaml
    hook 0 diff --git HEAD
    test ! -s "$out"
    run 3 diff --git no-such-revision .

- name: without-nodes-only-critical-workloads-are-compared
  needs: [git]
  shell: |
    repository
    shrinks() { # STATUS: w.yaml goes from three pods to one
      commit
      change w.yaml 's/replicas: 3/replicas: 1/'
      hook "$1" diff --git HEAD
    }
    web() { workload "$1" web 3 nginx; spread web; }
    web Deployment >w.yaml
    shrinks 0
    test ! -s "$out"
    run 0 diff --git HEAD w.yaml
    says 'only stateless workloads: skipped; add --nodes 3x3'
    run 1 diff --git HEAD --nodes 3x3 w.yaml
    { web StatefulSet; echo '  volumeClaimTemplates: [{metadata: {name: data}}]'; } >w.yaml
    shrinks 1
    web Deployment | sed 's|^metadata:|&\n  annotations: {faultline/survive: zone}|' >w.yaml
    shrinks 1
    { web Deployment; echo ---; workload StatefulSet db 5 etcd; } >w.yaml
    shrinks 0
    run 0 diff --git HEAD w.yaml
    says 'stateless workloads are skipped'
    web Deployment >w.yaml
    echo 'workloads: {web: {survive: zone}}' >.faultline.yaml
    shrinks 1

- name: dropping-survive-of-a-workload-is-worse
  why: The workload counts in the old version, whether an annotation or a setting says so.
  needs: [git]
  shell: |
    repository
    web() { workload Deployment web 3 nginx; spread web; }
    web | sed 's|^metadata:|&\n  annotations: {faultline/survive: zone}|' >w.yaml
    { workload StatefulSet db 3 etcd; spread db; } >db.yaml
    commit
    change w.yaml 's/survive: zone/survive: none/'
    hook 1 diff --git HEAD
    git reset -q --hard
    echo 'workloads: {db: {survive: node}}' >.faultline.yaml
    hook 1 diff --git HEAD
    says 'db  *survive  *az.*not required'
    commit
    rm .faultline.yaml
    hook 0 diff --git HEAD

- name: stateless-workload-that-gains-pods-is-never-worse
  needs: [git]
  shell: |
    repository
    web() { # PODS RULE
      workload Deployment web "$1" nginx | sed "s|^metadata:|&\n  annotations: {$annotation}|"
      [ "$2" != spread ] || spread web
      [ "$2" != apart ] || echo '      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
        {topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: web}}}]}}'
      [ "$2" != budget ] || budget web 2
    }
    for annotation in '' 'faultline/survive: zone'; do
      for rule in none spread apart budget; do
        web 1 $rule >old.yaml
        for pods in 2 3 4 10; do
          web $pods $rule >new.yaml
          run 0 diff old.yaml new.yaml
          test -s "$out"
          mv new.yaml old.yaml
        done
      done
    done
    web 3 apart >w.yaml
    commit
    web 4 apart >w.yaml
    hook 0 diff --git HEAD
    hook 0 diff --git HEAD --nodes 3x3

- name: gaining-pods-excuses-no-other-edit
  needs: [git]
  shell: |
    repository
    web() { workload Deployment web "$1" nginx | sed 's|^metadata:|&\n  annotations: {faultline/survive: zone}|'; }
    { web 3; spread web; } >w.yaml
    commit
    web 6 >w.yaml
    hook 1 diff --git HEAD
    { web 6; spread web; budget web 0; } >w.yaml
    hook 1 diff --git HEAD
    says FL606
    { workload StatefulSet db 3 etcd; spread db; } >w.yaml
    commit
    change w.yaml 's/replicas: 3/replicas: 4/'
    hook 1 diff --git HEAD

- name: new-workload-is-worse-only-by-a-finding-of-check
  why: The findings about its worst placement are in no file, so nothing could accept them.
  needs: [git]
  shell: |
    repository
    workload Deployment a 1 nginx >w.yaml
    commit
    { echo ---; workload Deployment b 3 nginx; } >>w.yaml
    hook 0 diff --git HEAD --nodes 3x3
    { echo ---; workload StatefulSet db 3 etcd; } >>w.yaml
    hook 1 diff --git HEAD
    says FL601
    echo '# faultline:ignore-file FL601 -- a test cluster' >>w.yaml
    hook 0 diff --git HEAD

- name: budget-in-its-own-file-is-compared-with-its-workload
  why: A budget that blocks drains is only a note, so nothing but `diff` refuses it.
  needs: [git]
  shell: |
    repository
    { workload StatefulSet db 3 etcd; spread db; } >in/db.yaml
    budget db 1 >in/pdb.yaml
    budget other 0 >in/other.yaml
    commit
    budget db 0 >in/pdb.yaml
    hook 0 check --kubernetes
    hook 1 diff --git HEAD
    says FL606
    lacks skipped
    run 1 diff --git HEAD in/pdb.yaml
    change in/pdb.yaml '$s/$/ # faultline:ignore FL606 -- drained by hand/'
    hook 0 diff --git HEAD
    budget db 2 >in/pdb.yaml
    hook 1 diff --git HEAD
    says FL602
    budget db 0 >in/pdb.yaml
    commit
    change in/db.yaml 's/image: etcd/&:3.6/'
    hook 0 diff --git HEAD
    cat in/pdb.yaml >>in/db.yaml
    rm in/pdb.yaml
    hook 0 diff --git HEAD

- name: autoscaler-in-its-own-file-sets-the-number-of-pods
  needs: [git]
  shell: |
    repository
    { workload Deployment web 3 nginx; spread web; } | sed 's|^metadata:|&\n  annotations: {faultline/survive: zone}|' >w.yaml
    commit
    change w.yaml '/replicas:/d'
    hook 1 diff --git HEAD
    printf 'apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: web}\n' >hpa.yaml
    echo 'spec: {scaleTargetRef: {kind: Deployment, name: web}, minReplicas: 3, maxReplicas: 3}' >>hpa.yaml
    hook 0 diff --git HEAD
    commit
    change hpa.yaml 's/maxReplicas: 3/maxReplicas: 30/'
    hook 0 diff --git HEAD
    rm hpa.yaml
    hook 1 diff --git HEAD
    says 'w.yaml is worse'

- name: workload-is-followed-to-another-file
  needs: [git]
  shell: |
    repository
    zk() { echo ---; workload StatefulSet zk "$1" zookeeper; spread zk; one_per_node zk; }
    others() { for name in a b c d; do echo ---; workload Deployment $name 1 nginx; done; }
    { others; zk 5; } >all.yaml
    workload Deployment e 1 nginx >in/e.yaml
    commit
    others >all.yaml
    for file in zk.yaml in/e.yaml; do
      zk 5 >>$file
      hook 0 diff --git HEAD
      test ! -s "$out"
      change $file 's/replicas: 5/replicas: 3/'
      hook 1 diff --git HEAD
      says "$file is worse than HEAD:all.yaml"
      rm $file
    done
    hook 0 diff --git HEAD
    says '1 service is removed from all.yaml'
    git reset -q --hard
    mkdir k8s
    sed 's/replicas: 5/replicas: 3/' all.yaml >k8s/all.yaml
    rm all.yaml
    hook 1 diff --git HEAD

- name: one-file-alone-gives-no-finding-about-selectors
  why: The pods that it keeps away from are in another file.
  needs: [git]
  shell: |
    repository
    { workload StatefulSet db 3 etcd; spread db; } >db.yaml
    workload Deployment batch 1 nginx >batch.yaml
    commit
    echo '      affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1,
      podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: batch}}}}]}}' >>db.yaml
    hook 0 diff --git HEAD
    change db.yaml 's/replicas: 3/replicas: 1/'
    hook 1 diff --git HEAD

- name: broken-manifest-fails-without-nodes-only-if-it-was-compared
  why: Whoever only checks placements can have manifests that another tool completes.
  needs: [git]
  shell: |
    repository
    workload Deployment web 3 nginx >web.yaml
    workload StatefulSet db 3 etcd >db.yaml
    commit
    workload Deployment web many nginx | tee new.yaml >web.yaml
    hook 0 diff --git HEAD
    run 1 diff --git HEAD web.yaml
    workload StatefulSet db many etcd >db.yaml
    hook 1 diff --git HEAD
    says FL041

- name: many-changed-manifests-start-few-processes
  needs: [git]
  shell: |
    repository
    for i in $(seq 40); do
      { workload StatefulSet db$i 5 etcd; spread db$i; one_per_node db$i; } >db$i.yaml
      budget db$i 1 >pdb$i.yaml
      budget same 1 >in/same$i.yaml
    done
    commit
    for file in db*.yaml in/same*; do echo '# edited' >>$file; done
    change db17.yaml 's/replicas: 5/replicas: 3/'
    change pdb33.yaml 's/maxUnavailable: 1/maxUnavailable: 0/'
    GIT_TRACE=$folder/.trace hook 1 diff --git HEAD
    test "$(grep 'is worse' "$out" | cut -d ' ' -f 1 | sort | xargs)" = 'db17.yaml db33.yaml'
    test "$(grep -c 'built-in: git' "$folder/.trace")" -lt 40

- name: finding-of-a-manifest-that-grows-is-worse
  why: Six pods can be in two zones, either of which then stops the quorum.
  shell: |
    for pods in 3 6; do { workload StatefulSet zk $pods zookeeper; one_per_node zk; } >$pods.yaml; done
    run 1 diff 3.yaml 6.yaml
    says 'zone failures that can stop it  *1  *2'

- name: moved-workloads-repeat-no-note
  needs: [git]
  shell: |
    repository
    zk() { echo ---; workload StatefulSet zk "$1" zookeeper; spread zk; one_per_node zk; }
    others() { for name in "$@"; do echo ---; workload Deployment $name 1 nginx; done; }
    { others a b c d; zk 5; } >all.yaml
    others e f g h >more.yaml
    commit
    others a b c >all.yaml
    { others e f g h d; zk 3; } >more.yaml
    run 1 diff --git HEAD more.yaml
    test "$(grep -c 'more.yaml: stateless workloads are skipped' "$out")" = 1
    says 'more.yaml is worse than HEAD:all.yaml'
