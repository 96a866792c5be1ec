# What a refusal says about the edit, and which files a hook speaks of.

- name: removed-name-lists-its-users
  needs: [git]
  shell: |
    repository
    app='{system: stateless, replicas: [a2], needs: [db]}'
    design 'db: {system: etcd, replicas: [a1, b1, c1]}' "web: $app" "api: $app" >p.yaml
    commit
    change p.yaml /etcd/d
    hook 1 check
    says 'you removed db; web and api need it. Put it back, or change them too'
    git checkout -q HEAD p.yaml
    change p.yaml 's/c2, c3/c2/; s/b1, c1/b1, c3/' # nothing used c3
    hook 1 check
    lacks 'you removed'

- name: fixes-beyond-the-sixth-are-not-compared
  needs: [git]
  shell: |
    repository
    design s{1..7}': {system: etcd, replicas: [a1, b1, c1], survive: [az]}' >p.yaml
    commit
    change p.yaml '/s[1-6]:/s/b1, c1/b1, a2/'
    hook 1 check
    lacks 'may refuse'
    change p.yaml 's/b1, c1/b1, a2/'
    hook 1 check
    says_once 'may refuse'

- name: refusal-without-a-fix-to-compare
  needs: [git]
  shell: |
    repository
    design 's: {system: etcd, replicas: [a1, b1, c1], survive: {writes: [az]}, rto: 10h}' >p.yaml
    commit
    change p.yaml 's/etcd/single/; s/a1, b1, c1/a1/'
    hook 1 check
    says 'undo the edit'
    lacks 'but:'
    hook 1 check --format json
    lacks 'undo the edit'
    git checkout -q HEAD p.yaml
    change p.yaml 's/etcd,/etcd, needs: ,/' # a finding without a service
    hook 1 check --fail-on warning
    says FL438
    lacks 'but:'

- name: hook-after-checkout-checks-named-files
  needs: [git]
  shell: |
    repository
    bad p.yaml
    export PRE_COMMIT=1 PRE_COMMIT_CHECKOUT_TYPE=1
    run 0 check
    run 1 check p.yaml

- name: team-file-or-compose-file
  needs: [git]
  shell: |
    repository_of_teams root
    for case in 'says system: external' 'says replicas: [a1]' 'lacks image: nginx, replicas: 2' 'lacks build: .'; do
      printf 'services:\n  new: {%s}\n' "${case#* }" >prod/new.yaml
      git add -A
      PRE_COMMIT=1 faultline check -- prod/new.yaml >"$out" 2>&1 || [ $? = 1 ]
      "${case%% *}" "without 'faultline: 1'"
    done
