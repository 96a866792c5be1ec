# Newly excluding a file from the check drops its requirements.

- name: excluding-a-placement-is-worse
  why: The settings are the only changed file, and `check` no longer looks at the placement.
  needs: [git]
  shell: |
    repository
    echo 'exclude: [in]' >.faultline.yaml
    run 1 diff --git HEAD .
    hook 0 check
    hook 1 diff --git HEAD
    says '^in/p.yaml is worse than HEAD:in/p.yaml'
    says 's  *requirement  *survive az  *excluded in .faultline.yaml'
    says 'SKIP=faultline-no-worse'
    lacks '^p.yaml'
    hook 1 diff --git HEAD --format markdown
    says '^| s | requirement | survive az | excluded'
    hook 1 diff --git HEAD --format json
    says '"worse": true'
    says 'excluded in .faultline.yaml'
    run 1 diff --git HEAD .faultline.yaml
    commit
    PRE_COMMIT=1 PRE_COMMIT_FROM_REF=HEAD~ PRE_COMMIT_TO_REF=HEAD run 1 diff --git HEAD -- .faultline.yaml
    # from then on, it is left alone
    bad in/p.yaml
    echo 'exclude: [in, other]' >.faultline.yaml
    hook 0 diff --git HEAD
    test ! -s "$out"
    mv .faultline.yaml in
    echo 'exclude: [p.yaml]' >in/.faultline.yaml
    hook 0 diff --git HEAD

- name: exclusion-hides-no-downgrade-of-the-same-commit
  needs: [git]
  shell: |
    repository
    change in/p.yaml 's/survive: .az., //'
    commit
    echo 'exclude: [p.yaml]' >in/.faultline.yaml
    hook 0 diff --git HEAD
    change in/p.yaml 's/n1, n2, n3/n1, n4, n3/'
    hook 1 diff --git HEAD
    says 'edit: s.replicas'

- name: exclusion-drops-each-kind-of-requirement
  needs: [git]
  shell: |
    repository
    {
      design 'db: {system: etcd, replicas: [a1, b1, c1], anti_affinity: {az: 1}, survive: [az], rpo: 0s, rto: 1m}'
      echo "rules: {mine: {sql: 'select 1 where 0', message: never}}"
    } >in/p.yaml
    commit
    echo 'exclude: [in]' >.faultline.yaml
    run 1 diff --git HEAD --verbose .
    for requirement in '1 per' 'survive az' rpo rto mine; do says "$requirement.*excluded"; done

- name: excluding-what-was-never-checked-passes
  needs: [git]
  shell: |
    repository
    mkdir vendor
    placement 'n1, n9' >vendor/invalid.yaml
    workload Deployment web 3 nginx >vendor/web.yaml
    echo 'a: b' >vendor/other.yaml
    commit
    bad vendor/new.yaml
    echo 'exclude: [vendor]' >.faultline.yaml
    hook 0 diff --git HEAD
    test ! -s "$out"
    hook 0 diff --git HEAD --nodes 3x3
    echo "{}" >.faultline.yaml
    run 1 check vendor/new.yaml

- name: excluding-a-broken-placement-names-what-it-required
  needs: [git]
  shell: |
    repository
    placement 'n1, n9' >in/p.yaml
    echo 'exclude: [in]' >.faultline.yaml
    hook 1 diff --git HEAD
    says 'survive az  *excluded'
    lacks invalid

- name: excluding-a-quorum-manifest-is-worse
  needs: [git]
  shell: |
    repository
    mkdir k8s
    { workload StatefulSet db 3 etcd; spread db; echo ---; workload Deployment web 3 nginx; } >k8s/all.yaml
    commit
    echo 'exclude: [k8s]' >.faultline.yaml
    hook 1 diff --git HEAD
    says 'db  *requirement.*excluded'
    lacks web

- name: excluded-part-is-still-checked-through-its-root
  needs: [git]
  shell: |
    repository_of_teams root
    echo 'exclude: [prod/data.yaml]' >.faultline.yaml
    hook 0 diff --git HEAD
    echo 'exclude: [prod]' >.faultline.yaml
    hook 1 diff --git HEAD
    says_once 'is worse'
    says 'db  *requirement'
    says 'web  *requirement'

- name: merge-may-bring-an-exclusion-of-the-default-branch
  needs: [git]
  shell: |
    repository
    git branch -M main
    install_hooks
    git checkout -qb other
    echo 'exclude: [in]' >.faultline.yaml
    git add -A
    git commit -qnm exclude
    git checkout -q main
    echo '# ours' >>p.yaml
    commits 0
    merges 1 other
    says 'excluded in'
    git merge --abort
    publish origin other
    merges 0 other

- name: merge-may-not-bring-back-an-exclusion
  why: The other side has only kept it. Ours has dropped it since, so the merge excludes the file anew.
  needs: [git]
  shell: |
    repository
    git branch -M main
    echo 'exclude: [in]' >.faultline.yaml
    commit
    install_hooks
    git checkout -qb other
    echo theirs >notes.txt
    commits 0
    publish origin other
    git checkout -q main
    echo 'exclude: []' >.faultline.yaml
    commits 0
    git merge -q --no-commit other
    git checkout -q other -- .faultline.yaml
    commits 1
    says 'excluded in'
