- name: a-file-at-a-revision-includes-what-was-there
  needs: [git]
  shell: |
    repository_with_include
    printf 'faultline: 1\nlevels: [az, node]\ntopology: {a: [n1, n2], c: [n3]}\n' >in/base.yaml
    exits 1 faultline diff --git HEAD in/file.yaml >out
    grep -qx 'in/file.yaml is worse than HEAD:in/file.yaml' out
    cp in/file.yaml in/new.yaml
    faultline diff --git HEAD -- in/new.yaml 2>out
    grep -q 'did not exist at HEAD' out
    faultline diff --git HEAD --format markdown -- in/new.yaml 2>/dev/null >out
    grep -q '^### in/new.yaml is new$' out
    exits 3 faultline diff --git nowhere in/file.yaml 2>out

- name: git-diff-goes-on-where-it-is-worse
  needs: [git]
  shell: |
    repository_with_include
    sed -i.old 's/n3]/n1]/' in/file.yaml
    echo text >other
    git add -N other
    GIT_EXTERNAL_DIFF="'$FAULTLINE' diff" git diff >out 2>err
    grep -q '^b/in/file.yaml is worse than a/in/file.yaml' out
    grep -q 'are taken from the working tree' err

- name: a-patch-for-included-files-applies-as-its-note-says
  needs: [git]
  shell: |
    repository_with_include
    cd in
    mkdir below
    cat >below/shop.yaml <<EOF
    faultline: 1
    include: ../base.yaml
    services:
      s: {survive: [az], replicas: [n1, n4, n2]}
    EOF
    sed -i.old 's/.n1./[n1, n4]/' base.yaml
    printf 'services:\n  t: {survive: [az], replicas: [n1, n4, n2]}\n' >>base.yaml
    cd below
    faultline suggest shop.yaml --format patch >patch 2>note
    command=$(sed -n 's/.*apply it with: //p' note)
    [ "$command" = 'git -C .. apply' ]
    not faultline check -q shop.yaml >/dev/null
    $command <patch
    faultline check -q shop.yaml >out

- name: a-template-is-skipped
  needs: [git]
  shell: |
    repository_with_include
    echo '{{- if .Values.on }}' >template.yaml
    git add .
    git commit -q -m second
    echo '{{ end }}' >>template.yaml
    faultline diff --git HEAD template.yaml 2>err
    grep -q skipped err
    GIT_EXTERNAL_DIFF="'$FAULTLINE' diff" git diff >out 2>err
    not grep FL0 out err

- name: check-tells-only-what-is-new
  why: '`weak` also failed before the change, and `good` fails only after it.'
  needs: [git]
  shell: |
    repository_with_include
    printf 'faultline: 1\nlevels: [az, node]\ntopology: {a: [n1, n2], b: [n3], c: [n4]}\nservices:\n' >a.yaml
    printf '  s: {survive: [az], groups: {weak: [n1, n2, n3], good: [n1, n3, n4]}}\n' >>a.yaml
    git add .
    git commit -q -m second
    faultline check --new-only HEAD a.yaml in/file.yaml >out
    cp a.yaml new.yaml
    sed -i.old 's/good: .n1, n3/good: [n1, n2/; s/weak: .n1, n2, n3/weak: [n2, n1, n4/' a.yaml
    exits 1 faultline check --new-only HEAD --format gcc a.yaml >out
    grep -q good out
    not grep weak out
    exits 1 faultline check --new-only HEAD --format gcc new.yaml >out
    grep -q weak out
    exits 3 faultline check --new-only nowhere a.yaml >out 2>&1

- name: a-clone-with-one-commit-explains-how-to-get-more
  why: As after actions/checkout with its default settings.
  needs: [git]
  shell: |
    repository_with_include
    git checkout -q -b change
    echo >>in/file.yaml
    git commit -q -a -m second
    git clone -q --depth 1 "file://$folder" clone
    cd clone
    for words in 'diff --git' 'check --new-only'; do
      exits 3 faultline $words origin/nowhere in/file.yaml 2>err
      grep -q 'fetch-depth: 0' err
    done
    cd ..
    faultline diff --git nowhere in/file.yaml 2>err || true
    not grep fetch-depth err

- name: a-worse-file-is-refused-from-any-directory
  needs: [git]
  shell: |
    repository
    same in/p.yaml
    bad in/p.yaml
    same p.yaml
    worse in/p.yaml
    worse ./in//p.yaml
    worse "$folder/repo/in/p.yaml"
    cd in
    worse p.yaml
    worse ../in/p.yaml
    same ../p.yaml
    cd "$folder"
    worse repo/in/p.yaml
    worse "$folder/repo/in/p.yaml"
    ln -s repo/in short
    worse short/p.yaml
    worse short/../in/p.yaml
    cd short
    worse p.yaml

- name: a-worse-file-is-refused-whatever-a-hook-sets
  why: Git sets these variables for hooks, with paths relative to the top of the work tree.
  needs: [git]
  shell: |
    repository
    bad in/p.yaml
    git init -q "$folder/other"
    export GIT_DIR=.git GIT_INDEX_FILE=.git/index GIT_PREFIX=in/
    worse in/p.yaml
    says FL201
    cd in
    worse p.yaml
    export GIT_DIR="$folder/repo/.git"
    worse p.yaml
    worse "$folder/repo/in/p.yaml"
    export GIT_DIR="$folder/other/.git" GIT_WORK_TREE="$folder/other"
    worse p.yaml

- name: hooks-refuse-a-worse-file-in-each-worktree
  needs: [git]
  shell: |
    repository
    git worktree add -q ../tree -b branch 2>/dev/null
    git worktree add -q inner -b third 2>/dev/null
    cat >.git/hooks/pre-commit <<-END
    #!/bin/sh
    case \$HOW in
    below) cd in; exec '$FAULTLINE' diff --git HEAD p.yaml ;;
    whole) exec '$FAULTLINE' diff --git HEAD "\$(pwd)/in/p.yaml" ;;
    *) exec '$FAULTLINE' diff --git HEAD in/p.yaml ;;
    esac
    END
    chmod +x .git/hooks/pre-commit
    for tree in . ../tree inner; do
      cd "$folder/repo/$tree"
      for HOW in top below whole; do
        export HOW
        bad in/p.yaml
        git add in/p.yaml
        if git commit -q -m worse >"$out" 2>&1; then echo "$tree, $HOW: committed"; cat "$out"; exit 1; fi
        says 'is worse than HEAD:'
        if git commit -q -m worse in/p.yaml >"$out" 2>&1; then echo "$tree, $HOW: committed in part"; exit 1; fi
        good in/p.yaml
        echo "# $HOW" >>in/p.yaml
        git add in/p.yaml
        git commit -q -m fine >"$out" 2>&1
      done
    done
    cd "$folder/repo"
    bad inner/in/p.yaml
    worse inner/in/p.yaml

- name: a-worse-file-in-a-submodule-is-refused
  why: The outer repository has an older commit of the submodule.
  needs: [git]
  shell: |
    repository
    git init -q "$folder/top"
    cd "$folder/top"
    git submodule --quiet add "$folder/repo" lib
    git commit -q -m lib
    same lib/in/p.yaml
    bad lib/in/p.yaml
    worse lib/in/p.yaml
    worse "$folder/top/lib/in/p.yaml"
    cd lib
    worse in/p.yaml
    git commit -q -a -m worse
    same in/p.yaml
    cd ..
    worse lib/in/p.yaml
    git commit -q -a -m worse
    same lib/in/p.yaml
    # a separate repository that isn't a submodule
    git init -q apart
    cd apart
    good p.yaml
    git add .
    git commit -q -m first
    bad p.yaml
    cd ..
    worse apart/p.yaml

- name: a-worse-file-behind-a-link-is-refused
  needs: [git]
  shell: |
    repository
    mkdir v1 v2
    good v1/p.yaml
    bad v2/p.yaml
    ln -s v1 now
    ln -s v1/p.yaml p1.yaml
    ln -s ../p1.yaml in/p2.yaml
    ln -s "$folder/repo/v1/p.yaml" whole.yaml
    good ../out.yaml
    ln -s ../out.yaml out.yaml
    echo 'a: 1' >../text.yaml
    ln -s ../text.yaml text.yaml
    ln -s loop.yaml loop.yaml
    git add .
    git commit -q -m links
    for path in now/p.yaml p1.yaml in/p2.yaml whole.yaml; do same $path; done
    rm now
    ln -s v2 now
    worse now/p.yaml
    rm p1.yaml
    ln -s v2/p.yaml p1.yaml
    worse p1.yaml
    worse in/p2.yaml
    git checkout -q .
    bad v1/p.yaml
    for path in now/p.yaml p1.yaml in/p2.yaml whole.yaml; do worse $path; done
    exits 1 faultline diff --git HEAD now/p.yaml >"$out"
    says 'now/p.yaml is worse than HEAD:v1/p.yaml'
    # their previous targets aren't in the repository
    faultline diff --git HEAD text.yaml
    bad ../out.yaml
    exits 3 faultline diff --git HEAD out.yaml 2>"$out"
    says 'leads out of the repository'
    rm loop.yaml
    bad loop.yaml
    exits 1 faultline check --new-only HEAD loop.yaml >"$out"

- name: a-file-that-is-new-has-nothing-to-be-compared-with
  needs: [git]
  shell: |
    repository
    bad new.yaml
    faultline diff --git HEAD new.yaml 2>"$out"
    says 'new.yaml did not exist at HEAD'
    exits 1 faultline check --new-only HEAD new.yaml >"$out"
    says FL201
    git init -q ../empty
    cd ../empty
    bad p.yaml
    faultline diff --git HEAD p.yaml 2>"$out"
    says 'did not exist'
    cd ..
    bad p.yaml
    exits 3 faultline diff --git HEAD p.yaml 2>"$out"
    says 'repository'

- name: a-worse-file-with-another-name-is-refused
  needs: [git]
  shell: |
    repository
    printf 'faultline: 1\nlevels: [az, node]\ntopology: {a: [n1, n4], b: [n2], c: [n3]}\n' >in/base.yaml
    printf 'faultline: 1\ninclude: base.yaml\nservices: {s: {survive: [az], replicas: [n1, n2, n3]}}\n' >in/q.yaml
    git add .
    git commit -q -m include
    mv p.yaml other.yaml
    same other.yaml
    bad other.yaml
    worse other.yaml
    exits 1 faultline diff --git HEAD other.yaml >"$out"
    says 'other.yaml is worse than HEAD:p.yaml'
    git add -A
    worse other.yaml
    git commit -q -m renamed
    same other.yaml
    revision=HEAD~1
    worse other.yaml
    revision=
    git mv in moved
    same moved/q.yaml
    same moved/p.yaml
    bad moved/p.yaml
    worse moved/p.yaml
    sed -i.old 's/n2, n3/n4, n3/' moved/q.yaml
    worse moved/q.yaml
    cd moved
    worse q.yaml

- name: a-file-that-is-no-placement-any-more-is-refused
  needs: [git]
  shell: |
    repository
    echo 'a: 1' >text.yaml
    git add .
    git commit -q -m text
    echo 'a: 2' >text.yaml
    faultline diff --git HEAD text.yaml
    sed -i.old /faultline/d p.yaml
    exits 1 faultline diff --git HEAD p.yaml >"$out"
    says FL004

- name: the-index-can-be-compared-with
  needs: [git]
  shell: |
    repository
    bad p.yaml
    exits 1 faultline diff --git :0 p.yaml >"$out"
    git add p.yaml
    faultline diff --git :0 p.yaml

- name: equal-findings-in-two-repositories-are-both-reported
  needs: [git]
  shell: |
    for r in a b; do git init -q $r; printf 'faultline: 1\nlevel: 3\n' >$r/p.yaml; done
    faultline check a b >out || true
    grep -q '^a/p.yaml:.*error' out
    grep -q '^b/p.yaml:.*error' out

- name: excluded-files-are-skipped-in-hooks
  needs: [git]
  shell: |
    repository
    echo 'exclude: [in]' >.faultline.yaml
    commit
    bad in/p.yaml
    worse in/p.yaml
    export PRE_COMMIT=1
    same in/p.yaml
    bad p.yaml
    worse in/p.yaml p.yaml

- name: diff-sees-tracked-hidden-files-as-the-hook-does
  why: CI runs `diff --git REV .`, and must refuse what the hook refuses.
  needs: [git]
  shell: |
    git init -q .
    mkdir -p .infra/prod only/.config .cache
    good .infra/prod/p.yaml && good only/.config/p.yaml && good .top.yaml
    commit
    echo 'faultline: 1' >.cache/untracked.yaml && echo 'services: 3' >>.cache/untracked.yaml
    run 0 diff --git HEAD .
    for file in .infra/prod/p.yaml .top.yaml only/.config/p.yaml; do
      bad $file
      run 1 diff --git HEAD .
      says_once "^$file is worse"
      git checkout -q $file
    done
    bad only/.config/p.yaml
    for directory in only only/ ./only "$PWD/only"; do
      run 1 diff --git HEAD "$directory"
      lacks 'no \*.yaml'
    done
    (cd only && run 1 diff --git HEAD . && run 1 diff --git HEAD ..)
    run 0 diff --git HEAD .infra
    rm only/.config/p.yaml
    run 0 diff --git HEAD .
    says 'only/.config/p.yaml is deleted'

- name: first-commit-of-an-orphan-branch
  why: Like the first commit of a repository, it has nothing to be compared with.
  needs: [git]
  shell: |
    repository
    git checkout -q --orphan pages
    hooks 0 p.yaml in/p.yaml
    run 0 diff --git HEAD p.yaml
    says 'did not exist at HEAD'
    run 3 diff --git nothing p.yaml
    echo 'services: 3' >>p.yaml
    hooks 1 p.yaml
