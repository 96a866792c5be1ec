# What `diff --git` prints in a hook, and what it leaves to `check` or to another file.
- name: hook-repeats-an-edit-unless-check-has-refused-it
  why: That depends on the settings, and on a baseline that changes in the same commit.
  needs: [git]
  shell: |
    repository
    echo 'repos: [{hooks: [{id: faultline}, {id: faultline-no-worse}]}]' >.pre-commit-config.yaml
    design 's: {system: mysql-semisync, orchestrator: true, replicas: [a1, b1, c1], survive: [node]}' >p.yaml
    faultline check -q --write-baseline known.yaml p.yaml
    commit
    export GIT_INDEX_FILE=.git/index
    refused() { echo "$1" >.faultline.yaml; hook 1 diff --git HEAD; }
    change p.yaml 's/ orchestrator: true,//'
    refused 'fail-on: error'; says edit:
    refused '{}'; lacks edit:
    change p.yaml 's/, b1, c1//'
    refused '{}'; lacks edit:
    refused 'fail-on: never'; says edit:
    refused 'baseline: known.yaml'; lacks edit:
    echo '# edited' >>known.yaml
    refused 'baseline: known.yaml'; says edit:
    change p.yaml 's/a1]/a9]/'
    commit
    change p.yaml 's/a9]/a1]/'
    refused '{}'; says edit:

- name: hook-repeats-an-edit-if-check-may-see-fewer-files
  needs: [git]
  shell: |
    repository
    design 's: {system: etcd, replicas: [a1, b1, c1], survive: [node]}' >p.yaml
    commit
    change p.yaml 's/, b1, c1//'
    export GIT_INDEX_FILE=.git/index
    refused() {
      echo "repos: [{hooks: [{id: faultline, $1}, {id: faultline-no-worse, $2}]}]" >.pre-commit-config.yaml
      hook 1 diff --git HEAD
    }
    refused 'files: yaml' 'files: yaml'; lacks edit:
    refused 'files: prod' 'files: yaml'; says edit:
    refused 'exclude: old' 'exclude: old'; lacks edit:
    refused 'exclude: old' ''; says edit:

- name: hook-is-quiet-unless-asked
  needs: [git]
  shell: |
    repository
    change p.yaml 's/n1, n2/n4, n2/'
    design 't: {system: etcd, replicas: [a1, b1, c1]}' >new.yaml
    hook 0 diff --git HEAD
    lacks .
    hook 0 diff --git HEAD --verbose
    says 'n1 .* n4'
    says 'new.yaml did not exist'
    hook 1 diff --git HEAD --fail-on any
    says 'n1 .* n4'
    lacks edit:
    bad p.yaml
    PRE_COMMIT_CHECKOUT_TYPE=1 hook 1 diff --git HEAD
    PRE_COMMIT=1 run 3 diff --git HEAD missing.yaml
    placement n8 >in/p.yaml
    placement n9 >p.yaml
    hook 1 diff --git HEAD
    says_once FL030

- name: hook-lists-no-removals-beside-an-invalid-file
  why: The services of a deleted file may have moved there.
  needs: [git]
  shell: |
    repository
    design 'wiki: {system: etcd, replicas: [a1, b1, c1], survive: [az]}' >gone.yaml
    commit
    rm gone.yaml
    hook 0 diff --git HEAD
    says wiki
    placement n9 >p.yaml
    hook 1 diff --git HEAD
    lacks wiki

- name: hook-compares-a-branch-that-is-not-checked-out
  why: A file that has lost its key is refused, and another tool's file is skipped in silence.
  needs: [git]
  shell: |
    repository
    git checkout -qb topic
    for n in 1 2 3 4 5 6; do echo 'key: 1' >other$n.yaml; done
    commit
    echo 'key: 1' >p.yaml
    commit
    git checkout -q topic~2
    export PRE_COMMIT=1 PRE_COMMIT_FROM_REF=HEAD
    PRE_COMMIT_TO_REF=topic^ run 0 diff --git HEAD --verbose
    lacks .
    PRE_COMMIT_TO_REF=topic run 1 diff --git HEAD other{1..6}.yaml p.yaml
    says "'faultline"

- name: hook-explains-a-manifest-by-its-replicas
  why: Its worst placement is no text that anybody has edited.
  needs: [git]
  shell: |
    repository
    { workload StatefulSet db 3 etcd; spread db; } >db.yaml
    printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n' >map.yaml
    budget web 1 >budget.yaml
    commit
    workload StatefulSet db 3 etcd >db.yaml
    change map.yaml 's/: a/: b/'
    budget web 2 >budget.yaml
    GIT_INDEX_FILE=.git/index hook 1 diff --git HEAD --nodes 3x3
    says 'db  *replica'
    says 'budget.yaml has a budget without'
    lacks 'edit:\|map.yaml'
    echo 'unknown: key' >.faultline.yaml
    GIT_INDEX_FILE=.git/index hook 1 diff --git HEAD --nodes 3x3
    says FL020

- name: diff-without-a-valid-ancestor
  needs: [git]
  shell: |
    repository
    for node in n8 n9; do design "t: {replicas: [$node]}" >new.yaml; commit; done
    design 't: {replicas: [a1]}' >new.yaml
    run 0 diff --git HEAD new.yaml
    says 'no recent ancestor loads'
    run 2 diff p.yaml in/p.yaml --after 'add s n4'
    says "can't add or remove members"

- name: diff-prints-an-included-change-once
  why: Two placements include the same services.
  needs: [git]
  shell: |
    repository
    design '<before|after>: {system: etcd, replicas: [a2, b2, c2]}' \
      'sharded: {system: etcd, shards: {<first|second>: [a1, b1, c1], other: [a3, b3, c3]}}' \
      'ages: {system: single, replicas: [a1, {at: b1, role: backup}], every: <1h|6h>, survive: {data: [az]}, rpo: 1m}' \
      'crowds: {system: single, shards: {x: [a1], y: [<b1|a1>]}}' \
      'doubted: {system: mysql-semisync, replicas: [a3, <a2, a1|b1, c1>], survive: [az]}' >../both
    write() { sed -E "s/<([^|]*)[|]([^>]*)>/\\$1/g" ../both >part.yaml; }
    write 1
    for root in one two; do team_file part.yaml "$root: {system: stateless, replicas: [a1, b1]}" >$root.yaml; done
    commit
    write 2
    change two.yaml s/b1/c1/
    run 1 diff --git HEAD one.yaml two.yaml --verbose
    says_once 'before .* after'
    says_once 'first .* second'
    says_once 'missed  *in doubt'
    says 'crowds .*shards'
    sed '1,/two.yaml is /d; /assumes:/d' "$out" >../rest
    grep 'b1 .* c1' ../rest
    not grep 'ages\|crowds\|doubted' ../rest

- name: diff-tells-a-move-from-a-reorganization
  why: Splitting a file within its directory, or dissolving it, moves nothing to another estate.
  needs: [git]
  shell: |
    repository
    t='t: {system: etcd, replicas: [a1, b1, c1]}' u='u: {system: stateless, replicas: [a2, b2]}'
    design "$t" "$u" >all.yaml
    commit
    design "$u" >all.yaml
    design "$t" >t.yaml
    hook 0 diff --git HEAD
    lacks .
    mv t.yaml in
    hook 0 diff --git HEAD
    says in/t.yaml
    mv all.yaml u.yaml
    hook 0 diff --git HEAD
    lacks .
    mv in/t.yaml .
    team_file t.yaml "$u" >u.yaml
    commit
    echo '# on its own' >>t.yaml
    design "$u" >u.yaml
    hook 0 diff --git HEAD
    says t.yaml
    rm u.yaml
    hook 0 diff --git HEAD
    says u.yaml
    lacks t.yaml

- name: hook-prints-loosened-settings
  why: Nothing else shows that a commit lets more findings pass.
  needs: [git]
  shell: |
    repository
    settings() { printf '%s\n' "$@" >.faultline.yaml; hook 0 diff --git HEAD; }
    settings 'fail-on: error' 'ignore: {FL2: [in]}' 'severity: {FL101: note, FL401: warning}'
    says "'fail-on' is error instead of warning"
    says "'ignore' hides FL2 in in"
    says "'severity' lowers FL101 to note"
    lacks FL401
    commit
    settings 'fail-on: note' 'severity: {FL101: warning, FL401: warning}'
    lacks .
    commit
    git rm -q .faultline.yaml
    hook 0 diff --git HEAD
    says "'fail-on' is warning instead of note"
    says "'severity' lowers FL401 to note"
    run 0 diff --git HEAD --format markdown .
    says '### .faultline.yaml now lets more findings pass'

- name: hook-names-services-without-survive-in-a-new-file
  why: A first commit gets the same notice as a later one. A service that has only moved gets none.
  needs: [git]
  shell: |
    repository
    design 'locks: {system: zookeeper, replicas: [a1, a2, a3]}' 'fine: {system: etcd, replicas: [a1, b1, c1], survive: [az]}' >new.yaml
    hook 0 diff --git HEAD
    says "1 service is added to new.yaml without 'survive'"
    says 'locks  *down, may lose all if one AZ fails'
    lacks fine
    commit
    { sed '/fine/d' new.yaml; } >other.yaml
    change new.yaml /locks/d
    hook 0 diff --git HEAD
    lacks "without 'survive'"

- name: hook-prints-claims-and-accepted-costs
  why: Both pass, but a reviewer should see them.
  needs: [git]
  shell: |
    repository
    design 'pg: {system: patroni, replicas: [a1, b1, c1]}' 'meta: {system: etcd, replicas: [a2, b2]}' >p.yaml
    commit
    change p.yaml 's/etcd/stateless/; s/patroni,/& synchronous_mode: true, survive: [az],/'
    hook 0 diff --git HEAD
    says 'you now say that meta has no data'
    says 'p.yaml passes at a cost'
    says "pg needs this 'synchronous_mode'"

- name: markdown-comment-is-never-blank
  why: GitHub refuses a blank comment.
  needs: [git]
  shell: |
    git init -q .
    workload StatefulSet app 3 quay.io/coreos/etcd:v3.5.0 >app.yaml
    commit
    run 0 diff --git HEAD --format markdown .
    says '^### No file has relevant differences from HEAD$'

- name: diff-sees-manifests-that-git-diff-overlooks
  why: Neither a submodule nor assume-unchanged hides a change.
  needs: [git]
  shell: |
    voters() { workload StatefulSet app "$1" quay.io/coreos/etcd:v3.5.0 >app.yaml; }
    git init -q sub
    (cd sub && voters 3 && commit)
    git init -q repo
    cd repo
    git -c protocol.file.allow=always submodule -q add ../sub s
    commit
    (cd s && voters 1 && commit)
    run 1 diff --git HEAD .
    says 's/app.yaml is worse'
    cd ../sub
    git update-index --assume-unchanged app.yaml
    voters 1
    run 1 diff --git HEAD .
    says 'app.yaml is worse'
