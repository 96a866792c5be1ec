# Where each allowance of `diff` ends.
- name: diff-only-forgives-the-first-statement-of-a-delay
  why: A time that the old file has stated, even the usual one, was no assumption.
  shell: |
    limit='survive: {data: [az]}, rpo: 72h'
    backups() { design "s: {system: single, replicas: [a1, {at: b1, role: backup$1}], $limit}" "${@:2}" >old.yaml; }
    backups '' 't: {system: single, replicas: [a2, {at: b2, role: backup, every: 36h}]}'
    edited 0 's/b1, role: backup/&, every: 36h/'
    edited 0 's/b1, role: backup/&, every: 72h/'
    edited 1 's/{at: b1, role: backup}/{at: a2, role: backup, every: 1h}, {at: b1, role: learner, lag: 36h}/; /s:/s/single/primary-standby/'
    says 'is worse'
    backups ', every: 24h'
    edited 1 s/24h/36h/
    says 'is worse'
    standbys() { design "s: {system: postgres-streaming, replicas: [a1, b1$1], $limit}" >old.yaml; }
    standbys ', {at: c1, lag: 5s}'
    edited 1 's/5s/9s/; s/a1, b1/a1, {at: b1, role: backup, every: 1h}/'
    says 'is worse'
    standbys ', {at: c1, lag: 9s}'
    edited 0 's/a1, b1/a1, {at: b1, lag: 5s}/'
    standbys ''
    edited 1 's/a1, b1]/a1, {at: b1, role: backup}, {at: a2, lag: 2s}], lag: 3s/'
    says 'is worse'
    echo '  t: {system: postgres-streaming, replicas: [a2, {at: b2, lag: 5s}, c2]}' >>old.yaml
    edited 0 's/a1, b1/a1, {at: b1, lag: 5s}/'
    edited 1 's/a1, b1/a1, {at: b1, role: backup, every: 5s}/'
    says 'is worse'
    standbys ', {at: c1, role: backup, every: 5s}, {at: c2, role: backup, every: 1h}, {at: c3, role: backup, every: 1s}'
    edited 0 's/a1, b1/a1, {at: b1, lag: 5s}/'

- name: diff-forgives-a-stated-delay-of-the-storage
  why: Moving the data to another store with older backups is more than a statement.
  shell: |
    design 'db: {system: single, replicas: [a1, {at: b1, role: backup}], survive: {data: [az]}, rpo: 72h}' \
      'dns: {system: stateless, replicas: [a3, b3]}' \
      'app: {system: stateless, replicas: [a2, b2], needs: [dns, db], data_in: needs}' >old.yaml
    edited 0 's/72h/&, every: 36h/'
    says 'is better'
    edited 1 '/ db:/{p; s/db/other/; s/72h/&, every: 36h/;}; /app/s/db/other/g'
    says 'app .* 1 d 12 h'

- name: diff-ranks-continuous-backups-first
  shell: |
    design 's: {system: etcd, replicas: [a1, b1, c1, {at: c2, role: backup}], every: 0s}' >old.yaml
    edited 1 s/0s/1s/
    says 'only backups are left  *safe  *may lose up to 1 s'

- name: diff-compares-whole-recoveries
  shell: |
    design 's: {system: single, replicas: [a1, {at: b1, role: backup}]}' >old.yaml
    edited 1 's/single/&, restore: 100h/'
    says 'recovery by hand, without an rto'
    edited 0 's/single/&, every: 24h, restore: 100h, survive: [az], rpo: 48h, rto: 200h/'
    edited 0 's/single/&, restore: 1m/'
    run 1 diff new.yaml old.yaml
    says 'recovery by hand, without an rto'
    design 's: {system: single, replicas: [a1], restore: 1h}' >old.yaml
    edited 0 's/a1]/a1, {at: b1, role: backup}]/; s/1h/9h/'

- name: diff-only-forgives-the-order-of-chosen-standbys
  why: Patroni picks the synchronous standby. It doesn't move the primary, a backup or a stated lag.
  shell: |
    patroni() { echo "$1: {system: postgres-patroni-sync, replicas: [$2]}"; }
    design "$(patroni s 'a1, b1, a3')" "$(patroni t 'b2, c2, b3')" >old.yaml
    edited 0 "s/b1, a3/a3, b1/; s/c2, b3/b3, c2/; \$a\\
      $(patroni new 'c1, c3')"
    lacks 'is better\|b3'
    design "$(patroni s 'b1, a1, a3')" >old.yaml
    edited 1 's/, a1, a3/, a1/'
    says 'a3  *-'
    differs() { sed "$1" old.yaml >new.yaml; run 1 diff old.yaml new.yaml --fail-on any; }
    differs 's/a1, a3/a3, {at: a1, role: backup}/'
    says 'a1 .*backup'
    differs 's/b3/b3, b4/; s/a1, a3/b4, a3/'
    says 'a1  *b4'
    design "$(patroni s 'a1, b1, b2, {at: c1, role: backup}')" >old.yaml
    differs 's/b2, {at: c1/c1, {at: b2/'
    says 'role on c1  *backup  *standby'
    design "$(patroni s 'a1, b1, {at: a3, lag: 1h}')" >old.yaml
    edited 1 's/b1, {at: a3/a3, {at: b1/'
    says 'is worse'

- name: diff-pairs-services-by-unused-former-names
  why: A former name that is still in use, or never was, pairs nothing.
  shell: |
    design 's: {system: etcd, replicas: [a1, b1, c1]}' >old.yaml
    weak='t: {system: etcd, replicas: [a2]}'
    named() { { design "${@:3}"; echo "former_names: {$2}"; } >new.yaml; run "$1" diff old.yaml new.yaml; }
    named 1 's: t' "$weak"
    says 'if one AZ or node fails'
    weak='t: {system: stateless, replicas: [a2, b2]}'
    named 0 'x: t, s: a1' "$weak"
    lacks ' name '
    named 0 's: t' "$weak" 's: {system: etcd, replicas: [a1, b1, c1]}'
    lacks ' name '

- name: diff-pairs-variants-of-a-product
  why: Renaming and moving a service must not hide that it is no longer synchronous.
  shell: |
    design 's: {system: patroni, synchronous_mode: true, replicas: [a1, b1, c1]}' >old.yaml
    edited 1 's/ s:/ t:/; s/ synchronous_mode: true,//; s/b1, c1/b1, c2/'
    says 'name  *s  *t'
    faultline diff new.yaml old.yaml --fail-on never | grep 'name  *t  *s'
    design 's: {system: redis-sentinel, replicas: [a1, b1, c1]}' >old.yaml
    edited 0 's/ s:/ t:/; s/sentinel/&s/; s/b1, c1/b1, c2/'
    says 'removed service'

- name: diff-lets-a-fix-cost-tolerance-beside-ignored-findings
  why: Only ignoring the same code in the same service makes a fix a pretense.
  shell: |
    design 's: {system: etcd, replicas: [a1, b1, c1, a2, b2, c2], survive: [node]}' \
      't: {system: etcd, replicas: [a1, b1, c1, a3, b3, c3]} # faultline:ignore FL401 -- on purpose' >old.yaml
    edited 0 's/b2, c2/b2/'
    says FL401
    design 's: {system: etcd, replicas: [a1, b1, c1, a2, b2, c2], survive: [node], anti_affinity: az} # faultline:ignore FL101 -- on purpose' >old.yaml
    edited 0 's/b2, c2/b2/'
    says FL401

- name: diff-lets-a-service-drop-idle-and-spare-instances
  why: Without zone a there is no database, and two nodes are what 'survive' asks for.
  shell: |
    design 'db: {system: stateless, replicas: [a1, a2, a3]}' \
      'web: {system: stateless, replicas: [a1, a2, b1, c1], needs: [db], survive: [node]}' >old.yaml
    edited 0 's/a2, b1, c1/a2/'
    change old.yaml '/db:/s/a2, a3/b2, c3/'
    edited 1 's/a2, b1, c1/a2/'

- name: diff-lets-a-file-name-an-implied-service
  why: The masters were a part of s, so they have no old results of their own.
  shell: |
    design 's: {system: elasticsearch, replicas: [a1, b1, c1]}' >old.yaml
    design 's: {system: elasticsearch, replicas: [a1, b1, c1], needs: [q]}' 'q: {system: elasticsearch-masters, replicas: [a1, b1, c1]}' >new.yaml
    echo 'shared: {feed: {members: [a1, a2]}}' >>new.yaml
    run 0 diff old.yaml new.yaml
    says 'neither worse nor better'
    run 0 diff new.yaml old.yaml
    says 'neither worse nor better'

- name: diff-excuses-no-move-onto-a-known-feed
  why: The zones have swapped their nodes. The feed is as it was written, so it isn't newly recorded.
  shell: |
    { design 's: {system: single, replicas: [b1]}'; echo 'shared: {feed: {members: [a]}}'; } >old.yaml
    edited 1 '3s/{a:/{b:/; 3s/ b:/ a:/'
    says 'if one shared domain fails'

- name: diff-lists-the-lag-of-a-single-replica
  shell: |
    design 's: {replicas: [a1, b1, c1, {at: c2, role: learner, lag: 5s}]}' >old.yaml
    edited 0 s/5s/3s/
    says 'lag  *5 s  *3 s'
