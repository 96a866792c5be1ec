# A run that has checked nothing fails, and what it proposes works.

- name: nothing-checked-proposes-a-command-that-works
  shell: |
    follows_fix() { # DIRECTORY HEADLINE: the proposed command finds the mistake in the skipped file
      run 1 check "$1"
      says "error\[FL017\] nothing was checked: $2"
      says '^failed: no files checked'
      eval "run 1 $(sed -n 's/.*= fix: .*: faultline //p' "$out")"
      lacks FL017
      says 'error\[FL[26]0'
    }
    mkdir -p hidden/.infra/.prod 'file/a b' k8s/.deploy excluded/old json linked
    bad hidden/.infra/.prod/p.yaml
    follows_fix hidden 'hidden files'
    bad 'file/a b/.p.yaml'
    follows_fix file 'hidden files'
    workload StatefulSet db 3 etcd >k8s/.deploy/db.yaml
    follows_fix k8s 'hidden files'
    bad excluded/old/p.yaml
    echo 'exclude: [old]' >excluded/.faultline.yaml
    follows_fix excluded 'excluded files'
    echo '{"faultline": 1, "topology": ["a"], "services": {"s": {"replicas": ["a"], "survive": ["node"]}}}' >json/p.json
    follows_fix json 'JSON files'
    ln -s '../hidden/.infra/.prod' linked/prod
    follows_fix linked links

- name: nothing-checked-names-each-kind-of-skipped-file
  shell: |
    mkdir -p all/{deploy,chart/templates,.github}
    workload StatefulSet db 3 etcd >all/deploy/db.yaml
    workload Deployment web '{{ .Values.n }}' nginx >all/chart/templates/web.yaml
    echo 'apiVersion: v2' >all/chart/Chart.yaml
    placement n1 | sed 1d >all/keyless.yaml
    echo 'services: {web: {image: nginx, replicas: 2}}' >all/compose.yaml
    echo 'on: push' >all/.github/ci.yml
    run 1 check all
    says_once FL017
    says "fix: add 'faultline: 1' at the top of all/keyless.yaml"
    says 'Kubernetes manifests: all/deploy/db.yaml$'
    says 'or: add --kubernetes'
    says 'or: render them: helm template all/chart | faultline check -'
    lacks 'compose\|github\|Chart.yaml'
    run 1 check --kubernetes all
    says FL601
    lacks FL017

- name: nothing-checked-is-in-every-format
  shell: |
    mkdir deploy
    workload StatefulSet db 3 etcd >deploy/db.yaml
    for format in text json gcc github gitlab sarif junit xunit checkstyle rdjson; do
      exits 1 faultline check --format $format deploy >"$out"
      says FL017
      says 'need --kubernetes'
    done
    run 1 check --quiet --select FL2 deploy
    says FL017
    run 0 check --fail-on never deploy
    says FL017

- name: a-hook-may-have-nothing-to-check
  shell: |
    mkdir deploy
    workload StatefulSet db 3 etcd >deploy/db.yaml
    run 0 check --if-ours deploy
    says 'not checked: deploy/db.yaml'
    PRE_COMMIT=1 run 0 check -- deploy/db.yaml
    lacks FL017
    GIT_INDEX_FILE=index run 0 check deploy
    lacks FL017

- name: one-checked-file-is-enough
  shell: |
    mkdir empty
    good p.yaml
    echo 'fail-on: note' >empty/.faultline.yaml
    run 0 check empty p.yaml
    says "no \*.yaml or \*.yml files in 'empty'"
    run 0 check empty/.faultline.yaml
    run 1 check empty
    says 'no placement or workload was found'

- name: manifests-without-workloads-hide-nothing-that-was-skipped
  why: A Service has nothing to check. That is no reason to pass the pods beside it unseen.
  shell: |
    mkdir -p k8s/templates
    printf 'apiVersion: v1\nkind: Service\nmetadata: {name: a}\n' >k8s/service.yaml
    run 0 check --kubernetes k8s
    workload Deployment web '{{ .Values.n }}' nginx >k8s/templates/web.yaml
    run 1 check --kubernetes k8s
    says 'FL017.*Helm templates must be rendered'
    rm k8s/templates/web.yaml
    printf 'apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: db}\nspec: {}\n' >k8s/release.yaml
    run 1 check --kubernetes k8s
    says "don't show their pods: k8s/release.yaml$"
    echo '# faultline:ignore-file FL605 -- checked where it is rendered' >>k8s/release.yaml
    run 0 check --kubernetes k8s
