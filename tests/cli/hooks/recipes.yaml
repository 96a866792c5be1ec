# The manual's ways to change a placement, commit by commit, and what a refusal advises.

- name: recipe-move-through-a-learner
  why: versions.md moves a voter in two commits.
  needs: [git]
  shell: |
    repository
    design 's: {system: etcd, replicas: [a1, b1, c1], anti_affinity: az, survive: [az]}' >p.yaml
    commit
    step() { sed -i "$2" p.yaml; hooks "$1" p.yaml; if [ "$1" = 0 ]; then commit; else git checkout -q p.yaml; fi; }
    step 1 's/c1\], anti/c1, {at: c2, role: learner}, {at: b2, role: learner}], anti/'
    step 1 's/c1\], anti/c1, c2], anti/'
    step 0 's/c1\], anti/c1, {at: c2, role: learner}], anti/'
    step 0 's/c1, {at: c2, role: learner}/c2/'
    step 0 's/b1, c2/b2, c2/'
    step 0 's/ s: {/ t: {/'
    design 's: {system: etcd, replicas: [a1, b1, {at: b2, role: learner}], anti_affinity: az}' >two.yaml
    run 1 check two.yaml

- name: recipe-a-second-site
  why: The guide goes from a backup to a standby, and states what check has asked for or assumed.
  needs: [git]
  shell: |
    repository
    design 's: {system: single, replicas: [a1]}' >p.yaml
    commit
    step() { design "s: {$1}" >p.yaml; hooks 0 p.yaml; commit; }
    backup='{at: c1, role: backup}'
    step "system: single, replicas: [a1, $backup]"
    design "s: {system: single, replicas: [a1, $backup], survive: [az], rpo: 48h, rto: 24h}" >p.yaml
    run 1 check p.yaml
    step "system: single, replicas: [a1, $backup], survive: [az], rpo: 48h, rto: 24h, every: 36h, restore: 12h"
    pair="system: postgres-streaming, replicas: [a1, b1, $backup], survive: [az], every: 36h, restore: 12h, rpo: 1m, rto: 1h"
    step "$pair"
    step "$pair, lag: 5s"
    step "$pair, lag: 5s, operator: 45m, promote: 5m"
    design "s: {$pair, lag: 10s, operator: 45m, promote: 5m}" >p.yaml
    run 1 diff --git HEAD p.yaml

- name: recipe-apply-a-suggestion
  why: The tutorial applies a patch.
  needs: [git]
  shell: |
    repository
    design 's: {system: etcd, replicas: [a1, a2, c1], anti_affinity: az, survive: [az]}' >p.yaml
    commit
    faultline suggest p.yaml --format patch | git apply
    hooks 0 p.yaml

- name: stated-lag-needs-its-limit
  shell: |
    design 's: {system: postgres-streaming, replicas: [a1, b1]}' >old.yaml
    edited 1 's/a1, b1\]/a1, {at: b1, lag: 5s}]/'
    design 's: {system: postgres-streaming, replicas: [a1, b1], survive: {data: [az]}, may_lose: 5s}' >old.yaml
    edited 0 's/a1, b1\]/a1, {at: b1, lag: 5s}]/'
    edited 1 's/5s}/5s, lag: 6s}/'

- name: silent-downgrades
  shell: |
    design 's: {system: etcd, replicas: [a1, b1, c1]}' >old.yaml
    edited 1 's/etcd,/etcd, unsafe-no-fsync: true,/'
    says FL449
    design 's: {system: single, replicas: [a1, {at: b1, role: backup}], restore: 1h}' >old.yaml
    edited 0 's/1h/155m/'
    edited 1 's/1h/156m/'
    says 'recovery if a fails'
    design 's: {system: postgres-streaming, operator: 5m, replicas: [a1, b1]}' >old.yaml
    edited 1 's/5m/12h/'
    change old.yaml 's/5m/5m, promote: 1m/'
    edited 1 's/1m/6h/'
    design 's: {system: cassandra, replicas: [a1, b1, c1], write_consistency: QUORUM, read_consistency: QUORUM}' >old.yaml
    edited 1 's/read_consistency: QUORUM/read_consistency: ONE/'
    says FL402
    design 's: {system: cassandra, replicas: [a1, b1, c1], write_consistency: QUORUM, read_consistency: TWO}' >old.yaml
    edited 1 's/c1]/c1, a2, b2]/'
    says FL402
    design 's: {system: cassandra, replicas: [a1], write_consistency: ONE, read_consistency: ONE}' >old.yaml
    edited 0 's/a1]/a1, b1, c1]/'
    design 's: {system: etcd, replicas: [a1, b1, c1], anti_affinity: az}' >old.yaml
    edited 1 's/az}/{az: even}}/'
    says 'at most 1  *even'

- name: idle-and-useful-instances
  why: The second instance only helps if its database can come back.
  shell: |
    web='web: {system: stateless, replicas: [a1, b2], needs: [db]}'
    design 'db: {system: single, replicas: [a1]}' "$web" >old.yaml
    edited 0 's/a1, b2/a1/'
    design 'db: {system: single, replicas: [a1, {at: b1, role: backup}]}' "$web" >old.yaml
    edited 1 's/a1, b2/a1/'

- name: order-of-chosen-standbys
  shell: |
    design 's: {system: postgres-patroni-sync, replicas: [a1, b1, a3]}' >old.yaml
    edited 0 's/b1, a3/a3, b1/'
    lacks 'is better'
    run 0 diff new.yaml old.yaml
    lacks 'is better'
    edited 1 's/b1, a3/a3, a2/'

- name: placement-behind-a-filter
  needs: [git]
  shell: |
    repository
    git config filter.code.clean base64
    git config filter.code.smudge 'base64 -d'
    printf 'p.yaml filter=code\nsecret*.yaml filter=code\n' >.gitattributes
    design 's: {system: etcd, replicas: [a1, b1, c1], survive: [az]}' >p.yaml
    printf 'faultline: 1\ninclude: [p.yaml]\n' >root.yaml
    for n in 1 2 3 4 5 6; do echo 'key: 1' >secret$n.yaml; done
    commit
    sed -i 's/1/2/' secret*.yaml
    sed -i 's/, survive: .az.//' p.yaml
    hook 1 diff --git HEAD
    says survive
    git config filter.code.smudge false
    hook 3 diff --git HEAD
    says 'git filter has failed'
    design 's: {system: etcd, replicas: [a1, b1, c1], survive: [az]}' >p.yaml
    git add -A
    hooks 0 secret*.yaml

- name: refusal-undoes-first
  needs: [git]
  shell: |
    repository
    design 's: {system: zookeeper, replicas: [a1, a2, b1, b2, c1], survive: [az]}' 'web: {system: stateless, replicas: [c3], needs: [s]}' >p.yaml
    commit
    refused() { git checkout -q HEAD p.yaml; sed -i "$1" p.yaml; hook 1 check; }
    refused 's/, b2, c1\]/]/'
    says 'fix: undo the edit'
    says 'but: .*refuses it'
    refused 's/b2, c1\]/b2, a3]/'
    says 'or: move'
    lacks 'but:'
    refused 's/needs:/survive: [az], needs:/'
    lacks undo
    refused '/zookeeper/d'
    says 'you removed s; web needs it'
    lacks SKIP
    refused 's/c2, c3/c2/'
    says 'you removed c3; web needs it'

- name: upgrade-checks-admitted-files
  needs: [git]
  shell: |
    repository
    mkdir prod old
    bad prod/db-1.yaml
    bad old/db-1.yaml
    config() { printf "exclude: '%s'\nrepos:\n- {repo: x, rev: %s, hooks: [{id: faultline, files: '%s'}]}\n- {repo: y, rev: %s, hooks: [{id: z}]}\n" \
      '(?x) ^(?: old | attic )/ # retired' "$@" >.pre-commit-config.yaml; }
    config 1 '[\w\-]+\d\.ya?ml$' 1
    commit
    config 1 '[\w\-]+\d\.ya?ml$' 2
    hook 0 check
    config 2 '[\w\-]+\d\.ya?ml$' 1
    hook 1 check
    says prod/db-1.yaml
    lacks old/
    config 2 '^(?!prod)' 1
    hook 0 check
    lacks 'all-files'
    config 2 '^(?!(?:examples|tests)/).*yaml' 1
    hook 1 check
    says prod/db-1.yaml
    for lazy in '^.+?prod/' '^.{1,}?prod/'; do
      config 2 "$lazy" 1
      hook 0 check
      lacks 'all-files'
    done
    config 2 '^p.*?d??/' 1
    hook 1 check
    config 2 '^.*+/' 1
    hook 0 check
    says "can't read the hook's"
    config 2 '(?<!prod)/' 1
    hook 0 check
    says "can't read the hook's"
    says 'all-files'
