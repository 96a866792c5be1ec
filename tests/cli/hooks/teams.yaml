# Files that include each other are one estate. .ci/team plays a history with real pre-commit.
- name: estate-says-each-thing-once
  why: One mistake is one finding and one change, and staging has its own requirements.
  needs: [git]
  shell: |
    for layout in root both chain; do
      repository_of_teams $layout
      run 0 check .
      says '^passed: 4 of 4 requirements'
      run 0 check ./*.yaml ./*/*.yaml
      says '^passed: 4 of 4 requirements'
      change prod/data.yaml 's/a1, b1, c1/a1, a2, c1/'
      run 1 check .
      says_once "error.* 'db' stops"
      says ' 2 of 4 requirements are missed'
      hook 1 check
      says_once "error.* 'db' stops"
      hook 1 diff --git HEAD
      says_once 'edit: db.replicas: b1 -> a2'
      says_once 'worse.* web'
      lacks staging
    done

- name: estate-passes-quietly
  why: A hook that passes prints what was removed, and nothing else.
  needs: [git]
  shell: |
    for layout in root both chain; do
      repository_of_teams $layout
      change topology.yaml 's/c2/c2, c3/'
      change prod/data.yaml 's/1h/5m/'
      hook 0 diff --git HEAD
      lacks .
      hook 0 check
      lacks .
      run 0 diff --git HEAD topology.yaml
      says_once 'new domains'
      change prod/data.yaml '/files:/d'
      change prod/shop.yaml 's/ needs: .db.,//'
      hook 0 diff --git HEAD
      says_once 'web no longer needs db'
      says_once '^  files  *none'
      lacks domains
    done

- name: estate-compares-a-moved-service
  why: Moving a service to a new file hides no downgrade, and alone is no change.
  needs: [git]
  shell: |
    for layout in root both chain; do
      repository_of_teams $layout
      for environment in prod staging; do
        team_file ../topology.yaml "$(grep -o 'files:.*' $environment/data.yaml)" >$environment/files.yaml
        change $environment/data.yaml '/files:/d'
      done
      hook 0 diff --git HEAD
      lacks .
      change staging/files.yaml 's/1h/24h/'
      hook 1 diff --git HEAD
      says_once '^staging/files.yaml is worse than HEAD:staging/'
      says_once 'files .* may lose up to 1 h .* 24 h'
      lacks 'removed\|prod'
    done

- name: estate-gets-a-root-file
  why: The services of a new root file are compared with the files that they were in.
  needs: [git]
  shell: |
    repository_of_teams chain
    team_file '../topology.yaml, data.yaml, shop.yaml, blog.yaml' >prod/all.yaml
    for team in data shop blog; do change prod/$team.yaml '/include/d'; done
    hook 0 diff --git HEAD
    lacks .
    change prod/shop.yaml 's/, survive: .az.//'
    hook 1 diff --git HEAD
    says_once 'web  *survive  *az  *not required'

- name: estate-loses-a-file
  why: A file that nothing includes anymore fails the hook, as it fails in CI.
  needs: [git]
  shell: |
    repository_of_teams root
    change prod/all.yaml 's/, shop.yaml//'
    run 1 check .
    hook 1 check
    says 'prod/shop.yaml.*error'
    rm prod/shop.yaml
    hook 0 check
    hook 0 diff --git HEAD
    says_once 'web  *survive az'
    lacks deleted

- name: estate-keeps-its-baseline
  why: Entries apply whichever file is checked, also if an older version has repeated them for each file.
  needs: [git]
  shell: |
    for layout in both chain; do
      repository_of_teams $layout
      change prod/data.yaml 's/a1, b1, c1/a1, a2, c1/'
      run 0 check --write-baseline new.known .
      not grep 'all.yaml\|blog.yaml' new.known
      cp "$baselines/teams-$layout.yaml" old.known
      for known in new.known old.known; do
        run 0 check --fail-on warning --baseline $known .
        run 0 check --fail-on warning --baseline $known prod/data.yaml
      done
      run 0 check --baseline old.known --tighten-baseline .
      cmp <(grep -o 'file: [^,]*' old.known) <(grep -o 'file: [^,]*' new.known)
      cp prod/data.yaml staging
      run 1 check --baseline new.known .
      lacks prod/
    done

- name: estate-keeps-comments-and-settings
  why: An ignore comment works in a part, and a part with stricter settings is also checked with them.
  needs: [git]
  shell: |
    repository_of_teams both
    mkdir prod/strict
    team_file ../../topology.yaml 'q: {system: etcd, replicas: [a1, a2, b1], anti_affinity: az}' >prod/strict/q.yaml
    change prod/all.yaml 's#shop.yaml#&, strict/q.yaml#'
    echo 'fail-on: never' >.faultline.yaml
    run 0 check .
    echo 'fail-on: error' >prod/strict/.faultline.yaml
    run 1 check .
    says_once 'error.FL101'
    change prod/strict/q.yaml '$s/$/ # faultline:ignore FL101 -- for now/'
    run 0 check .

- name: hook-says-how-to-go-on-after-a-warning
  why: A doubt stops a commit. A fixed finding of the baseline doesn't, but the hook says what to do.
  needs: [git]
  shell: |
    repository
    bad p.yaml
    run 0 check --write-baseline known.yaml .
    echo 'baseline: known.yaml' >.faultline.yaml
    commit
    good p.yaml
    hook 0 check
    says 'note.FL450'
    says 'FAULTLINE_OPTIONS=--tighten-baseline pre-commit run faultline --all-files'
    says 'git add .*known.yaml'
    lacks 'correct what\|write-baseline'
    FAULTLINE_OPTIONS=--tighten-baseline hook 0 check
    hook 0 check
    { topology '[a1, a2], b: [b1], c: [c1]'; echo 'services:'; } >q.yaml
    echo '  etcd: {system: etcd, replicas: [a1, a2, b1]}' >>q.yaml
    echo '  pg: {system: patroni, replicas: [a1, b1, c1], survive: [az], may_lose: 1m}' >>q.yaml
    hook 0 check --fail-on=error
    hook 1 check
    says 'warning.FL430'
    says '# faultline:ignore'
    change q.yaml '$s/$/ # faultline:ignore FL430 -- it has its own etcd/'
    hook 0 check
