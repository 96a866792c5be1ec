# What the two hooks say together. pre-commit adds 6 lines for each, which leaves 12 of a screen.
- name: refusal-begins-with-the-edit
  why: One mistake takes one screen, and no line comes twice.
  needs: [git]
  shell: |
    repository_of_teams root
    install_hooks
    refused() { # FILE SCRIPT FIRST_LINE
      change "$1" "$2"
      commits 1
      test "$(head -1 "$out")" = "$1:$3" || fail 'another first line'
      test "$(wc -l <"$out")" -le 14 || fail 'too long'
      test -z "$(sort "$out" | uniq -d)" || fail 'a line comes twice'
      git reset -q --hard
    }
    refused prod/data.yaml 's/b1/a2/' '3: edit: db.replicas: b1 -> a2'
    says_once "'db' stops"
    says 'fix: undo the edit'
    says 'or: move db'
    refused prod/data.yaml 's/, b1, c1//' "3: edit: db.replicas: removed 'b1, c1'"
    refused prod/data.yaml 's/b1/b9/' '3: edit: db.replicas: b1 -> b9'
    says_once FL030
    refused prod/data.yaml 's/1h/24h/; s/a1, b1/a2, b1/' '4: edit: files.every: 1h -> 24h'
    lacks db
    refused prod/shop.yaml 's/, survive: .az.//' "3: edit: web: removed 'survive: [az]'"
    refused topology.yaml 's/a2/a2, b1/; s/b1, b2/b2/' "3: edit: moved 'b1' from b to a"
    refused prod/all.yaml 's#../topology.yaml, ##' "2: edit: include: removed '../topology.yaml'"
    refused prod/shop.yaml '$p; $s/web/blog/; $s/, b2//' "4: edit: services: added 'blog'"

- name: refusal-names-each-mistake
  why: The second hook only leaves out what the first one has said.
  needs: [git]
  shell: |
    repository_of_teams root
    install_hooks
    change prod/data.yaml 's/b1/a2/; s/1h/24h/'
    commits 1
    says_once 'b1 -> a2'
    says_once '1h -> 24h'
    GIT_INDEX_FILE=.git/index SKIP=faultline hook 1 diff --git HEAD
    says 'b1 -> a2'
    FAULTLINE_OPTIONS=--verbose commits 1
    says 'how: run etcdctl'
    lacks write-baseline

- name: refusal-blames-no-edit-for-an-old-finding
  why: An old finding can wait in a baseline. A new one should be fixed.
  needs: [git]
  shell: |
    repository_of_teams root
    install_hooks
    change prod/data.yaml 's/b1/a2/'
    commits 1
    lacks baseline
    git commit -qnm crowded
    change topology.yaml 's/c2/c2, c3/'
    commits 1
    says write-baseline
    lacks edit:

- name: team-file-names-its-root
  why: Adding a topology, as a lone file should, would be the wrong fix.
  needs: [git]
  shell: |
    repository_of_teams root
    team_file '' 'ml: {system: stateless, replicas: [a2]}' >prod/ml.yaml
    sed 1d prod/ml.yaml >prod/keyless.yaml
    hook 1 check
    says "prod/keyless.yaml (placements without 'faultline: 1')"
    for _ in with-git without; do
      for command in check worst suggest; do
        run 1 $command prod/shop.yaml
        says 'part of prod/all.yaml'
        run 1 $command prod/ml.yaml
        says "add it to 'include' in prod/all.yaml"
        lacks 'looks like this'
      done
      rm -rf .git
    done
    repository_of_teams both
    run 1 check prod/shop.yaml
    says 'part of prod/all.yaml'
    change prod/shop.yaml s/b2/b9/
    run 1 check prod/shop.yaml
    says "'b9'"

- name: hook-reports-a-removed-feed
  why: Results only improve without it, so nothing else would show that it is gone.
  needs: [git]
  shell: |
    repository_of_teams root
    install_hooks
    echo 'shared: {feed: {members: [a2, a1]}}' >>topology.yaml
    commits 0
    says 'a failure of feed would stop files'
    change topology.yaml s/feed/pdu/
    commits 0
    lacks .
    change topology.yaml 's/a2, a1/a2/'
    commits 0
    says_once 'pdu has lost members'
    change topology.yaml /shared/d
    commits 0
    says_once 'pdu is removed'

- name: plain-hook-takes-a-directory
  why: The recipe for other hook managers also sees a commit that only deletes a file.
  needs: [git]
  shell: |
    repository_of_teams root
    export GIT_INDEX_FILE=.git/index
    both() { run "$1" check --if-ours --fail-on=warning . && run "$1" diff --git HEAD .; }
    both 0
    lacks .
    git rm -q prod/shop.yaml
    both 1

- name: refusal-names-the-worst-consequence
  why: "`check` only names the missed requirement for nodes. Losing the other zone's copy is worse."
  needs: [git]
  shell: |
    repository
    design 'db: {system: etcd, replicas: [a1, a2, b1], survive: [node]}' >p.yaml
    commit
    install_hooks
    change p.yaml 's/a2, b1]/a2]/'
    commits 1
    says_once 'edit: db.replicas'
    says 'db  *if one AZ (a) fails .* may lose all'
