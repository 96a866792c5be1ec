# What the hooks compare with, and what they say. .ci/stages does the same with real pre-commit.
- name: hook-range-begins-at-the-merge-base
  why: Before a push, HEAD has the change already, and the other branch may have moved on.
  needs: [git]
  shell: |
    repository
    git tag start
    bad p.yaml
    commit
    git tag weak
    good p.yaml
    commit
    git tag repaired
    git checkout -q weak
    export PRE_COMMIT_FROM_REF=start PRE_COMMIT_TO_REF=HEAD
    same p.yaml # outside of pre-commit, HEAD is HEAD
    export PRE_COMMIT=1
    worse p.yaml
    revision=weak same p.yaml
    PRE_COMMIT_FROM_REF=repaired same p.yaml
    PRE_COMMIT_FROM_REF=missing run 3 diff --git HEAD p.yaml
    git checkout -q --orphan unrelated
    commit
    worse p.yaml

- name: hook-range-ends-at-the-pushed-commit
  why: The working tree can have another branch, or a repair that isn't committed.
  needs: [git]
  shell: |
    repository
    git tag start
    git rm -q p.yaml
    bad q.yaml
    commit
    git tag weak
    git checkout -q start
    topology '[n1]' >whole.yaml
    echo 'include: part.yaml' >>whole.yaml
    printf 'faultline: 1\nservices: {t: {replicas: [n1]}}\n' >part.yaml
    commit
    git tag parts
    git checkout -q start
    export PRE_COMMIT=1 PRE_COMMIT_FROM_REF=start
    PRE_COMMIT_TO_REF=weak run 1 diff --git HEAD
    says ':q.yaml is worse than .*:p.yaml'
    bad p.yaml
    PRE_COMMIT_TO_REF=parts run 0 diff --git HEAD p.yaml
    says "1 service is added to .*:whole.yaml without 'survive'"
    lacks 'p.yaml\|part.yaml'

- name: hook-lists-a-deleted-placement
  why: Deleting a file passes, as removing a service does, but not silently.
  needs: [git]
  shell: |
    repository
    echo 'other: tool' >other.yaml
    commit
    git rm -q in/p.yaml other.yaml
    export PRE_COMMIT=1
    run 0 diff --git HEAD
    says '^in/p.yaml is deleted'
    says '^  s  *survive az'
    lacks other.yaml
    run 0 diff --git HEAD --format markdown
    says '^| s | survive az'
    run 1 diff --git HEAD --fail-on any
    echo 'exclude: [in/p.yaml]' >.faultline.yaml
    run 1 diff --git HEAD --fail-on any
    git add .faultline.yaml
    git commit -qm exclude .faultline.yaml
    run 0 diff --git HEAD --fail-on any

- name: hook-compares-a-renamed-and-rewritten-file
  why: Its services identify a placement, even if no line stays, or another file has more of its text.
  needs: [git]
  shell: |
    repository
    git rm -q p.yaml
    rewritten() {
      printf '"faultline": 1\nlevels:\n- az\n- node\ntopology:\n  a: [n1, n4]\n  b: [n2]\n  c: [n3]\n'
      printf 'services:\n  %s\n' "$1"
    }
    export PRE_COMMIT=1
    for service in 's: {survive: [az], replicas: [n1, n2]}' 'renamed: {replicas: [n1, n2, n3]}'; do
      rewritten "$service" >q.yaml
      run 1 diff --git HEAD q.yaml
      says '^q.yaml is worse than HEAD:p.yaml'
      lacks deleted
    done
    rewritten 'web: {system: stateless, replicas: [n4]}' >q.yaml
    run 0 diff --git HEAD q.yaml
    says '^p.yaml is deleted'
    good p.yaml
    commit
    git rm -q p.yaml q.yaml
    rewritten 's: {replicas: [n1, n2, n3]}' >r.yaml
    run 1 diff --git HEAD r.yaml
    says '^r.yaml is worse than HEAD:p.yaml'
    says '^q.yaml is deleted'

- name: hook-refusal-says-what-to-do
  why: The commands must fit the repository's hooks, and a baseline is only offered where it helps.
  needs: [git]
  shell: |
    repository
    bad p.yaml
    run 1 check p.yaml
    lacks SKIP
    GIT_INDEX_FILE=.git/index run 1 check p.yaml
    says 'relax the requirement'
    GIT_INDEX_FILE=.git/index run 1 diff --git HEAD p.yaml
    says 'git commit --no-verify'
    export PRE_COMMIT=1
    run 1 check p.yaml
    lacks baseline
    bad old.yaml
    git add old.yaml && git commit -qm old
    run 1 check --kubernetes old.yaml
    says 'write-baseline=.faultline-baseline.yaml pre-commit run faultline-kubernetes '
    echo 'repos: [{hooks: [{id: faultline-system}, {id: own, entry: faultline diff --git HEAD}]}]' >.pre-commit-config.yaml
    SKIP=lint run 1 diff --git HEAD p.yaml
    says 'SKIP=lint,own '
    lacks baseline
    run 0 check --write-baseline known.yaml in/p.yaml
    echo 'baseline: known.yaml' >.faultline.yaml
    run 1 check old.yaml
    says 'write-baseline=known.yaml pre-commit run faultline-system '
    echo 'nonsense: 1' >>p.yaml
    run 1 check p.yaml
    lacks SKIP
    lacks write-baseline
