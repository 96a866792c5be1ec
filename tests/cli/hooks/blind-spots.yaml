# Changes that must not get past the comparison, and files that must not slow it down.
- name: hook-refuses-an-include-that-the-commit-lacks
  why: No other clone could load the estate. What counts is the index of this very commit.
  needs: [git]
  shell: |
    repository_of_teams root
    install_hooks
    team_file '' 'ml: {system: stateless, replicas: [a2, b2]}' >prod/ml.yaml
    change prod/all.yaml 's/shop.yaml/&, ml.yaml/'
    run 0 check .
    status 1 git commit -am untracked
    says 'prod/all.yaml:2:51: error'
    says 'git add prod/ml.yaml'
    PRE_COMMIT=1 run 1 diff --git HEAD prod/all.yaml
    PRE_COMMIT=1 run 1 check --load 50% prod/all.yaml
    git add -N prod/ml.yaml
    git add prod/all.yaml
    status 1 git commit -m intended
    git add -A
    status 1 git commit -m partial prod/all.yaml
    commits 0
    git rm -q --cached prod/ml.yaml
    echo ml.yaml >.gitignore
    commits 1
    says 'git add -f prod/ml.yaml'
    git reset -q --hard
    ln -s . prod/here
    change prod/all.yaml 's# ml.yaml# here/ml.yaml#'
    status 1 git commit -am link
    says 'git add prod/here'

- name: hook-accepts-an-include-in-a-submodule
  why: The index of the outer repository never has its files.
  needs: [git]
  shell: |
    repository_of_teams both
    repository_of_teams root
    install_hooks
    git submodule -q add ../both shared
    change prod/all.yaml 's#\.\./#&shared/#'
    commits 0
    change prod/data.yaml 's/1h/6h/'
    commits 1

- name: hook-compares-with-the-last-valid-ancestor
  why: However the base broke, a repair passes, and a downgrade beside it doesn't.
  needs: [git]
  shell: |
    repository_of_teams root
    change prod/data.yaml 's/1h/6h/'
    commit
    for mistake in 'change prod/shop.yaml s/b2/b9/' 'rm topology.yaml' 'change prod/all.yaml 1d'; do
      git checkout -qB broken main
      $mistake
      commit
      echo '# still broken' >>prod/all.yaml
      commit
      git checkout -q main .
      hook 0 diff --git HEAD
      says "comparing with $(git rev-parse --short main):prod/all.yaml"
      change prod/data.yaml 's/6h/24h/'
      hook 1 diff --git HEAD
      run 1 diff --git HEAD prod/all.yaml
      team_file ../topology.yaml "$(grep -o 'files:.*' prod/data.yaml)" >prod/files.yaml
      change prod/data.yaml '/files:/d'
      hook 1 diff --git HEAD
      git reset -q --hard
    done
    git checkout -q --orphan never-valid
    commit
    git checkout -q main .
    hook 0 diff --git HEAD
    says 'no recent ancestor loads'

- name: hook-names-a-service-that-leaves-an-environment
  why: It has only moved if the other estate has gained it.
  needs: [git]
  shell: |
    repository_of_teams root
    team_file '' 'vault: {system: vault, replicas: [a2, b2, c2], survive: [az]}' >common.yaml
    join() { change $1/all.yaml 's#shop.yaml#&, ../common.yaml#'; }
    leave() { change $1/all.yaml 's#, ../common.yaml##'; }
    join prod
    join staging
    commit
    leave prod
    hook 0 diff --git HEAD
    says 'removed from prod/all.yaml'
    says 'vault  *survive az'
    commit
    join prod
    leave staging
    hook 0 diff --git HEAD
    says_once .
    says 'vault moved from staging/all.yaml to prod/all.yaml'
    commit
    rm -r prod common.yaml
    for files in . topology.yaml; do
      run 0 diff --git HEAD --format markdown $files
      says_once 'is deleted'
      says '^| vault | survive az'
    done
    run 0 diff --git HEAD staging
    lacks deleted

- name: diff-sees-through-a-rename
  why: The replicas that remain identify a service, also beside other renames, and so does former_names.
  shell: |
    design 'git: {system: single, replicas: [a1, {at: b1, role: backup}]}' \
      'db: {system: etcd, replicas: [a2, b2, c2]}' >old.yaml
    design 'gitea: {system: single, replicas: [a1]}' 'kv: {system: etcd, replicas: [a2]}' \
      'wiki: {system: single, replicas: [c1]}' >new.yaml
    run 1 diff old.yaml new.yaml
    says 'gitea  *name  *git '
    says 'kv  *name  *db '
    design 'gitea: {system: single, replicas: [c1]}' >new.yaml
    run 0 diff old.yaml new.yaml
    echo 'former_names: {git: gitea}' >>new.yaml
    run 1 diff old.yaml new.yaml

- name: hook-asks-git-little-about-other-yaml
  why: Edited, moved and deleted files of other tools start no process each, and hide no placement.
  needs: [git]
  shell: |
    repository
    mkdir edited moved deleted
    for i in $(seq 60); do
      workload Deployment app$i 2 nginx | tee moved/$i.yaml >deleted/$i.yaml
      echo 'services: {}' >edited/$i.yaml
    done
    commit
    for file in edited/*; do echo 'debug: true' >>$file; done
    mv moved apps
    rm -r deleted p.yaml
    bad q.yaml
    change in/p.yaml 1d
    GIT_TRACE=$folder/.checked hook 1 check
    says "in/p.yaml (placements without 'faultline: 1')"
    GIT_TRACE=$folder/.compared hook 1 diff --git HEAD
    says '^q.yaml is worse than HEAD:p.yaml'
    says in/p.yaml
    lacks app
    for trace in .checked .compared; do test "$(grep -c 'built-in: git' "$folder/$trace")" -lt 60; done

- name: hooks-leave-a-checkout-alone
  why: pre-commit runs a hook without 'stages' at every stage that is installed.
  needs: [git]
  shell: |
    repository_of_teams root
    branch_with weak prod/data.yaml 's/b1/a2/'
    export PRE_COMMIT=1 PRE_COMMIT_FROM_REF=main PRE_COMMIT_TO_REF=weak
    hooks 1
    PRE_COMMIT_CHECKOUT_TYPE=1 hooks 0
