- name: baseline-says-what-got-worse
  why: One accepted failure must not hide others.
  needs: [git]
  steps:
    - shell: repository_with_baseline 2
    - shell: |
        change db.yaml 's/a1, a2, b1/a1, b1/'
        change locks.yaml '/affinity:/,$d'
    - run: check --kubernetes .
      exit: 1
      text: ['zone failures that stop writes: 2 \(a, b\), was 1 in the baseline', 'node failures that stop writes: 2 \(a1, b1\), was 0', 'node failures that can stop it: 1, was 0']
    - run: check --kubernetes . --no-settings --new-only HEAD
      exit: 1
      text: ['stop writes: 2 .*was 1 at HEAD', 'can stop it: 1, was 0 at HEAD']

- name: baseline-lets-improvements-pass
  why: Less passes, and tightening keeps it from coming back.
  needs: [git]
  steps:
    - shell: repository_with_baseline 2
    - shell: |
        change db.yaml 's/lag: 5s/lag: 2s/'
    - run: diff --git HEAD db.yaml
      exit: 0
      text: ['is better', 'largest loss in zone failures +5 s +2 s']
    - hook: check --kubernetes
      exit: 0
      stdout: ""
      not_text: ['.']
    - run: check --kubernetes .
      exit: 0
      text: ['--tighten-baseline']
    - run: check --kubernetes . --tighten-baseline
      exit: 0
      text: ['wrote']
    - shell: |
        change db.yaml 's/lag: 2s/lag: 3s/'
    - run: diff --git HEAD db.yaml
      exit: 1
      text: ['largest loss in zone failures +2 s +3 s']
    - run: diff --git HEAD db.yaml --format json
      exit: 1
      text: ['"FL301".*"worse": true.*"old": "2 s", "new": "3 s"']
    - run: check --kubernetes . --tighten-baseline
      exit: 1
      text: ['3 s, was 2 s']
    - hook: check --kubernetes
      exit: 1
      text: ['3 s, was 2 s']

- name: baseline-follows-renames
  why: The entries go to the renamed file, also in later commits, but not to a copy.
  needs: [git]
  steps:
    - shell: repository_with_baseline 2
    - shell: |
        mkdir prod
        git mv db.yaml locks.yaml prod
    - hook: check --kubernetes
      exit: 0
      stdout: ""
      not_text: ['.']
    - shell: git mv prod/db.yaml prod/main.yaml
    - hook: check --kubernetes
      exit: 0
      stdout: ""
      not_text: ['.']
    - run: check --tighten-baseline prod/locks.yaml
      exit: 0
      text: ['wrote']
    - run: check --kubernetes .
      exit: 0
      text: ['(?m)^passed anyway:']
      not_text: ['FL450']
    - shell: cp prod/main.yaml copy.yaml
    - hook: check --kubernetes
      exit: 1
      text: ['copy.yaml.*FL201']
    - shell: rm -rf copy.yaml .git
    - run: check --kubernetes . --tighten-baseline
      exit: 0
      text: ['wrote']
    - shell: |
        test $(grep -c 'file: db.yaml' known.yaml) = 0
    - run: check --kubernetes .
      exit: 0
      text: ['(?m)^passed anyway:']
      not_text: ['tighten']

- name: baseline-of-a-deleted-file
  why: Another file that was there before doesn't inherit its entries.
  needs: [git]
  steps:
    - shell: repository_with_baseline 2
    - shell: sed 's/a1, a2, b1/a1, c1, b1/; /ledger/,$d' db.yaml >prod.yaml
    - hook: check --kubernetes
      exit: 0
    - shell: |
        rm db.yaml
        change prod.yaml 's/a1, c1, b1/a1, a2, b1/'
    - hook: check --kubernetes
      exit: 1
      text: ['prod.yaml.*FL201', 'FL450']

- name: baseline-of-version-1
  why: It accepts what it did, and can be upgraded file by file.
  needs: [git]
  steps:
    - shell: repository_with_baseline 1
    - run: check --kubernetes . --fail-on note
      exit: 0
      text: ['to upgrade them, check with --tighten-baseline']
    - run: check locks.yaml --tighten-baseline
      exit: 0
      text: ['wrote']
    - shell: |
        grep -q 'id: ' known.yaml
        grep -q 'extent: ' known.yaml
    - shell: change db.yaml 's/a1, a2, b1/a1, b1/'
    - run: check --kubernetes .
      exit: 0
      text: ['to upgrade']
    - shell: git checkout -q db.yaml
    - run: check --kubernetes . --tighten-baseline
      exit: 0
      text: ['wrote']
    - shell: change db.yaml 's/a1, a2, b1/a1, b1/'
    - run: check --kubernetes .
      exit: 1
      text: ['was 1 in the baseline']
      not_text: ['to upgrade']

- name: baseline-joins-shards
  why: A finding about many shards is one line, and accepts no other shard.
  needs: [git]
  steps:
    - shell: repository_with_baseline 2
    - shell: |
        rm known.yaml
        change db.yaml 's/0..2/0..59/'
    - run: check --kubernetes . --write-baseline known.yaml
      exit: 0
      text: ['wrote']
    - shell: |
        test $(grep -c FL101 known.yaml) = 1
        grep -qF 'log-(0..59)' known.yaml
        change db.yaml 's/0..59/1..60/'
    - run: check --kubernetes .
      exit: 1
      text: ['FL101. ''log-60''']
      not_text: ['FL450']

- name: baseline-with-a-conflict
  why: Both branches need their entries.
  needs: [git]
  steps:
    - shell: repository_with_baseline 2
    - shell: |
        git checkout -qb one
        cp db.yaml e1.yaml
        faultline check -q --write-baseline known.yaml e1.yaml
        commit
        git checkout -qb two HEAD~
        cp db.yaml e2.yaml
        faultline check -q --write-baseline known.yaml e2.yaml
        commit
        git merge one || true
    - run: check --kubernetes .
      exit: 1
      text: ['keep the entries of both sides']
    - shell: change known.yaml '/^[<=>]/d'
    - run: check --kubernetes .
      exit: 0
      text: ['(?m)^passed anyway:']
      not_text: ['FL450']

- name: baseline-with-damaged-extents
  why: An entry that is not understood accepts nothing.
  needs: [git]
  steps:
    - shell: repository_with_baseline 2
    - shell: |
        git checkout -q .
        change known.yaml 's/stops-writes/stops-it/'
    - run: check --kubernetes . --tighten-baseline
      exit: 1
      text: ['known.yaml:\d+:\d+: error.*unknown key ''stops-it''', 'was not written']
    - shell: |
        git checkout -q .
        change known.yaml 's/zone: 1/zone: -1/'
    - run: check --kubernetes . --tighten-baseline
      exit: 1
      text: ['known.yaml:\d+:\d+: error.*invalid amount', 'was not written']
    - shell: |
        git checkout -q .
        change known.yaml 's/zone: 1/zone: 1, zone: 9/'
    - run: check --kubernetes . --tighten-baseline
      exit: 1
      text: ['known.yaml:\d+:\d+: error.*set twice', 'was not written']
    - shell: |
        git checkout -q .
        change known.yaml 's/0..2)/0..99999999)/'
    - run: check --kubernetes . --tighten-baseline
      exit: 1
      text: ['known.yaml:\d+:\d+: error.*too many shards', 'was not written']
    - shell: |
        git checkout -q .
        change known.yaml 's/extent: .*}, //'
    - run: check --kubernetes . --tighten-baseline
      exit: 1
      text: ['known.yaml:\d+:\d+: error.*needs one of', 'was not written']
    - run: check --kubernetes . --tighten-baseline --no-settings
      exit: 2
      text: ['no baseline to tighten']
    - run: check --kubernetes . --tighten-baseline --new-only HEAD
      exit: 2
      text: ['can''t be combined']

- name: hooks-name-what-leaves-the-check
  why: Nothing leaves the check silently.
  needs: [git]
  steps:
    - shell: repository_with_baseline 2
    - shell: |
        change locks.yaml 's/replicas: 3/replicas: 2/'
    - hook: diff --git HEAD
      exit: 1
      text: ['locks.yaml is worse than HEAD:locks.yaml']
    - shell: |
        change locks.yaml 's/replicas: 2/replicas: 1/'
    - hook: check --kubernetes
      exit: 0
      text: ['not checked: locks.yaml \(workloads with a single pod']
    - shell: change db.yaml '/^faultline/d'
    - hook: check --kubernetes
      exit: 0
      text: ['not checked: db.yaml \(placements without']
    - shell: |
        printf 'faultline: 1\ntopology: {a: [n1]}\n' >base.yaml
        printf 'faultline: 1\ninclude: base.yaml\nservices: {s: {replicas: [n1]}}\n' >app.yaml
        commit
        change app.yaml '/^faultline/d'
    - hook: check --kubernetes
      exit: 0
      text: ['not checked: app.yaml \(placements without']
    - shell: change locks.yaml 's/StatefulSet/StatefullSet/'
    - hook: check --kubernetes
      exit: 0
      text: ['is not checked: apps/v1 has no such kind']
    - shell: change locks.yaml '/^kind/d'
    - hook: check --kubernetes
      exit: 0
      text: ['not checked: locks.yaml']

- name: baseline-of-a-workload-with-disks
  why: Without its disks, the accepted outage also loses the data.
  needs: [git]
  steps:
    - shell: |
        repository_with_baseline 2
        echo '  volumeClaimTemplates: [{metadata: {name: data}}]' >>locks.yaml
        run 0 check locks.yaml --tighten-baseline
        git checkout -q locks.yaml
        run 1 check locks.yaml
        says 'zone failures that can lose writes: 1, was 0'
