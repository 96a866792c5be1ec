# Which findings about manifests fail a commit, and the edit that settles each warning.

- name: findings-of-stateless-pods-are-notes
  why: Their outage ends when they restart. With 'survive', the user has asked for more.
  shell: |
    cp "$baselines/manifests/pods.yaml" .
    run 0 check --select FL601,FL602,FL603,FL604 --format gcc pods.yaml
    for finding in "crowded.*FL601" "declared.*FL601" "crowded.*FL602" "pending.*FL603" "stuck.*FL603" FL604; do
      says "note: .*$finding"
    done
    echo 'workloads: {"*": {survive: none}}' >.faultline.yaml
    run 0 check --select FL602,FL603 pods.yaml
    echo 'workloads: {"*": {survive: zone}}' >.faultline.yaml
    run 1 check --format gcc pods.yaml
    for finding in "crowded.*FL601" "declared.*FL601" "crowded.*FL602" "pending.*FL603"; do
      says "error: .*$finding"
    done
    says 'warning: .*stuck.*FL603'
    says 'warning: .*FL604'

- name: pods-with-data-or-votes-still-fail
  shell: |
    workload Deployment a 3 etcd >votes.yaml
    { workload StatefulSet a 3 app; echo '  volumeClaimTemplates: [{metadata: {name: data}}]'; } >disks.yaml
    sed 's|^metadata:|&\n  annotations: {faultline/system: stateless}|' disks.yaml >declared.yaml
    for file in votes disks declared; do
      run 1 check $file.yaml
      says 'error\[FL601'
    done
    { workload Deployment a 3 app; echo '      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]'; } >claim.yaml
    run 1 check claim.yaml
    says 'warning\[FL601'

- name: baseline-of-0-13-accepts-findings-that-became-notes
  why: 0.13.0 wrote this baseline, with warnings and an error for FL601 to FL606 and FL611.
  needs: [git]
  shell: |
    repository_with_kustomize
    cp -r "$baselines"/manifests/* .
    cp "$baselines/manifests-0.13.yaml" .known.yaml
    PATH=$PWD/.git/bin:$PATH
    run 1 check --kubernetes --fail-on note .
    for code in FL601 FL602 FL603 FL604 FL605 FL606 FL611; do says "note\[$code"; done
    run 0 check --kubernetes --fail-on note --baseline .known.yaml .
    says 'no findings (9 suppressed'
    run 0 check --kubernetes --tighten-baseline --baseline .known.yaml .
    run 0 check --kubernetes --fail-on note --baseline .known.yaml .
    says 'no findings (9 suppressed'
    change pods.yaml 's/replicas: 10/replicas: 11/'
    run 1 check --kubernetes --fail-on note --baseline .known.yaml .
    says 'was 1 in the baseline'

- name: ignore-comments-accept-findings-that-became-notes
  needs: [git]
  shell: |
    repository_with_kustomize
    cp -r "$baselines"/manifests/* .
    PATH=$PWD/.git/bin:$PATH
    faultline check --kubernetes --fail-on never --format gcc . >.git/findings
    sed -n 's/^\([^:]*\):\([0-9]*\):.*\[\(FL6..\)\]$/\1 \2 \3/p' .git/findings | while read -r file line code; do
      change "$file" "${line}s/\$/ # faultline:ignore $code -- known/"
    done
    run 0 check --kubernetes --fail-on note .
    says 'no findings (9 suppressed'

- name: unbuilt-overlay-fails-only-if-it-is-broken
  needs: [git]
  shell: |
    repository_with_kustomize
    PATH=$PWD/.git/bin:$PATH
    mkdir app
    workload Deployment web 1 nginx >app/web.yaml
    printf 'resources: [web.yaml]\nhelmCharts: [{name: db}]\n' >app/kustomization.yaml
    run 0 check --kubernetes .
    says 'note\[FL611'
    run 0 check --kustomize .
    PRE_COMMIT=1 run 0 check --kubernetes -- app/kustomization.yaml
    says 'not checked: app/kustomization.yaml'
    for resources in web.yaml 'web.yaml, gone.yaml'; do
      echo "resources: [$resources]" >app/kustomization.yaml
      run 1 check --kubernetes .
      says 'warning\[FL611'
      says 'fix: correct the overlay'
    done

- name: unbuilt-workloads-are-a-warning-if-a-build-would-settle-it
  needs: [git]
  shell: |
    repository_with_kustomize
    PATH=$PWD/.git/bin:$PATH
    good p.yaml
    mkdir app
    printf 'resources: [a.yaml]\nreplicas: [{name: a, count: 3}]\n' >app/kustomization.yaml
    workload Deployment a 1 nginx >app/a.yaml
    commit
    run 0 check --nodes 3x3 .
    says 'note\[FL605'
    workload StatefulSet a 1 etcd >app/a.yaml
    run 1 check --nodes 3x3 .
    says 'fix: add --kustomize'
    run 1 check --kubernetes --new-only HEAD .
    says 'fix: replace --new-only with --kustomize'
    { workload StatefulSet a 3 etcd; spread a; } >app/built
    run 0 check --kustomize .

- name: each-selector-without-pods-has-its-edit
  shell: |
    settles() { # FIX SCRIPT
      run 1 check a.yaml
      says 'warning\[FL604'
      says "fix: $1"
      change a.yaml "$2"
      run 0 check a.yaml
    }
    apart() {
      echo '      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{'
      echo "        topologyKey: kubernetes.io/hostname, $1}]}}"
    }
    { workload Deployment web 3 nginx; spread typo; } >a.yaml
    settles 'set labelSelector: {matchLabels: {app: web}}' s/typo/web/
    { workload Deployment web 3 nginx; apart 'labelSelector: {matchLabels: {app: typo}}'; } >a.yaml
    settles 'set labelSelector: {matchLabels: {app: web}}' s/typo/web/
    { workload Deployment web 3 nginx; apart 'namespaces: [old], labelSelector: {matchLabels: {app: web}}'; } |
      sed 's/^metadata:/&\n  namespace: shop/' >a.yaml
    settles "remove 'namespaces'" 's/namespaces: .old., //'
    { workload Deployment web 3 nginx; budget typo 1; } >a.yaml
    settles "if it is for 'web', set selector: {matchLabels: {app: web}}" s/typo/web/
    { workload Deployment web 3 nginx; budget web 1; budget typo 1; } >a.yaml
    run 0 check a.yaml
    says 'fix: remove it'

- name: quorum-on-a-single-node-has-its-edit
  shell: |
    workload StatefulSet db 3 etcd >a.yaml
    run 1 check --nodes 1x1 a.yaml
    says 'warning\[FL601'
    sed -n "s/.*for development, add '\(.*\)' to .faultline.yaml/\1/p" "$out" >.faultline.yaml
    run 0 check --nodes 1x1 a.yaml

- name: idle-selector-fails-only-if-required-for-several-pods
  why: A preferred rule, or one of a single pod, changes the end of no failure. Argo CD's install has one.
  shell: |
    with() { { workload Deployment a "$1" app; echo "      $2"; } >a.yaml; }
    term='topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: other}}'
    required="affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{$term}]}}"
    preferred="affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 5, podAffinityTerm: {$term}}]}}"
    spread="topologySpreadConstraints: [{maxSkew: 1, $term, whenUnsatisfiable:"
    for rule in "$required" "$spread DoNotSchedule}]"; do
      with 2 "$rule"; run 1 check a.yaml; says 'warning\[FL604'
      with 1 "$rule"; run 0 check a.yaml; says 'note\[FL604'
    done
    for rule in "$preferred" "$spread ScheduleAnyway}]"; do
      with 2 "$rule"; run 0 check a.yaml; says 'note\[FL604'
    done

- name: budget-without-evictions-is-never-retargeted
  why: It protects pods that a runner starts later. On the runner, it would block every drain.
  shell: |
    with() {
      { workload Deployment runner 2 app; printf -- '---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: jobs%s}\nspec: {%s, selector: {matchLabels: {app: %s}}}\n' "$@"; } >a.yaml
    }
    for limit in 'maxUnavailable: 0' 'minAvailable: 100%' 'minAvailable: 2'; do
      with '' "$limit" job; run 0 check a.yaml; says 'note\[FL604'; says 'unless its pods start later'
      with ', namespace: ci' "$limit" runner; run 0 check a.yaml; says 'note\[FL604'; says 'unless its pods start later'
    done
    with '' 'maxUnavailable: 1' job; run 1 check a.yaml; says 'warning\[FL604'; says "if it is for 'runner', set selector"
    with ', namespace: ci' 'minAvailable: 1' runner; run 1 check a.yaml; says 'give both the same metadata.namespace'

- name: assumed-zones-name-the-setting
  why: Without zone labels, the printed constraint leaves pods pending. So the finding offers the real nodes.
  shell: |
    workload StatefulSet a 3 etcd >a.yaml
    run 1 check --kubernetes .
    says "this assumes 3 zones; if yours differ, set 'nodes' in .faultline.yaml"
    echo 'nodes: 3x3' >.faultline.yaml
    faultline check --kubernetes . >out || true
    grep -q FL601 out
    not grep -q 'assumes 3 zones' out
