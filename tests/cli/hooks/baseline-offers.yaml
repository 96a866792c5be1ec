# A hook only proposes a baseline if the change adds no finding (docs/ci.md).

- name: no-baseline-for-a-change-in-any-file
  why: A placement gets worse by its own text, by a part, or by an export. The form of the report doesn't matter.
  needs: [git]
  shell: |
    repository_with_parts
    export PRE_COMMIT=1
    refused() { # FILE...
      git add -A
      for options in --format=text --verbose --format=json; do
        run 1 check $options "$@"
        says 'relax the requirement'
      done
      GIT_INDEX_FILE=.git/index run 1 check "$@"
      says 'relax the requirement'
      git reset -q --hard
    }
    bad p.yaml
    refused p.yaml weak.yaml
    change parts/zones.yaml 's/n1.*n2/n1, n2/'
    refused parts/zones.yaml
    change app/shards.csv s/n2/n4/
    refused app/shards.csv
    git mv p.yaml renamed.yaml
    bad renamed.yaml
    refused renamed.yaml

- name: baseline-for-an-old-finding-beside-a-harmless-change
  why: weak.yaml failed before, and p.yaml still passes.
  needs: [git]
  shell: |
    repository
    bad weak.yaml
    commit
    export PRE_COMMIT=1
    change p.yaml 's/n4/n5/'
    for options in --format=text --verbose --format=json; do
      run 1 check $options p.yaml weak.yaml
      says write-baseline
    done
    echo '# a comment' >>weak.yaml
    run 1 check weak.yaml
    says write-baseline

- name: baseline-gets-what-was-there-before
  why: >-
    With a baseline, what fails in a commit or a range is new, unless the earlier version shows that it isn't. 'pre-commit run'
    judges no change, so it is the way to add the findings that the baseline lacks.
  needs: [git]
  shell: |
    repository
    bad accepted.yaml
    run 0 check --write-baseline known.yaml accepted.yaml
    echo 'baseline: known.yaml' >.faultline.yaml
    bad weak.yaml
    commit
    export PRE_COMMIT=1
    run 1 check --verbose weak.yaml
    says write-baseline
    GIT_INDEX_FILE=.git/index run 1 check weak.yaml
    says write-baseline
    bad new.yaml
    git add new.yaml
    GIT_INDEX_FILE=.git/index run 1 check new.yaml
    says 'relax the requirement'
    commit
    PRE_COMMIT_FROM_REF=HEAD~1 PRE_COMMIT_TO_REF=HEAD run 1 check new.yaml
    says 'relax the requirement'

- name: no-baseline-where-none-helps
  why: A baseline accepts no invalid file, and --new-only takes its place.
  needs: [git]
  shell: |
    repository
    export PRE_COMMIT=1
    bad new.yaml
    run 1 check new.yaml
    says write-baseline
    run 1 check --new-only HEAD new.yaml
    says 'relax the requirement'
    placement 'n1, n2, n9' >invalid.yaml
    run 1 check invalid.yaml
    says FL030
    lacks write-baseline

- name: hook-says-why-it-checks-another-file
  why: If the refusal begins with the edit, that is the explanation. Reports for programs name no edit, and keep their messages.
  needs: [git]
  shell: |
    repository_with_parts
    export PRE_COMMIT=1
    note='also checked app/shop.yaml'
    change parts/zones.yaml 's/n3/n3, n4/'
    run 0 check parts/zones.yaml
    lacks "$note"
    change parts/zones.yaml 's/n1.*n2/n1, n2/'
    run 1 check parts/zones.yaml
    says 'edit: '
    lacks "$note"
    run 1 check --quiet --verbose parts/zones.yaml
    lacks "$note"
    commit
    change parts/zones.yaml 's/n4/n5/'
    run 1 check parts/zones.yaml
    says 'as before this change'
    says "$note"
    for format in json gcc; do
      run 1 check --format=$format parts/zones.yaml
      says FL201
      lacks 'as before this change'
    done
