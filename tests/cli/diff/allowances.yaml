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
    says 'db and app can now lose more data'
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
    edited 0 's/single/&, restore: 100h/'
    says 'recovery if a fails'
    edited 0 's/single/&, every: 24h, restore: 100h, survive: [az], rpo: 48h, rto: 200h/'
    edited 0 's/single/&, restore: 1m/'
    run 1 diff new.yaml old.yaml
    says 'recovery if a fails'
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

- name: diff-accepts-a-setting-that-requirements-need
  why: The plan for a plain Patroni cluster must pass, and excuse nothing else.
  shell: |
    design 's: {system: patroni, replicas: [a1, b1, c1]}' 'app: {system: stateless, replicas: [a2, b2, c2], needs: [s]}' >old.yaml
    plan='s/patroni,/& synchronous_mode: true, survive: [az],/'
    edited 0 "$plan"
    says 'fewer simultaneous failures to harm s and app'
    says 'Cost  *What'
    says "s needs this 'synchronous_mode'"
    run 0 diff old.yaml new.yaml --format json
    says '{"service": "s", "reason": "needed", "key": "synchronous_mode"}'
    edited 1 's/patroni,/& synchronous_mode: true,/'
    edited 1 "$plan; s/patroni,/& failover: manual,/"
    edited 1 "$plan; s/patroni,/& synchronous_mode_strict: true, ttl: 600,/"
    edited 1 "$plan; s/b2, c2/b2/"
    edited 0 's/patroni,/& dcs: {synchronous_mode: true}, survive: [az],/'
    edited 1 's/patroni,/& dcs: {synchronous_mode: true, ttl: 600}, survive: [az],/'
    design 's: {system: sync-standby, replicas: [a1, b1], survive: [az], rpo: 0s, rto: 2h}' >old.yaml
    edited 0 's/sync-standby,/& without_standby: stop,/'
    says 'if b fails .* READ-ONLY'

- name: diff-finds-needed-settings-in-anchors-and-dependencies
  why: The setting counts wherever it is written, and whoever has the requirement.
  shell: |
    { echo 'x-pg: &pg {system: patroni}'
      design 's: {<<: *pg, replicas: [a1, b1, c1]}' 't: {<<: *pg, replicas: [a2, b2, c2]}'; } >old.yaml
    edited 0 's/system: patroni/&, synchronous_mode: true, survive: [az]/'
    says "t needs this 'synchronous_mode'"
    edited 1 's/system: patroni/&, synchronous_mode: true/; s/a1, b1, c1]/&, survive: [az]/'
    says "s needs this 'synchronous_mode'"
    lacks "t needs"

- name: diff-refuses-a-needed-setting-that-costs-data
  why: Writes survive a zone with one acknowledgment, but may then be lost.
  shell: |
    design 's: {system: cassandra, write_consistency: ALL, read_consistency: ONE, replicas: [a1, b1, c1]}' >old.yaml
    edited 1 's/ALL,/ONE, survive: {writes: [az]},/'
    says 'safe  *may lose'

- name: diff-accepts-facts-that-were-assumed
  why: Naming the product or its coordinator changes nothing that runs. Its settings do.
  shell: |
    design 's: {replicas: [a1, b1, c1], survive: [az]}' >old.yaml
    edited 0 's/{replicas/{system: zookeeper, replicas/'
    says "s states 'system', which was assumed before"
    edited 1 's/{replicas/{system: zookeeper, detect: 20m, replicas/'
    change old.yaml 's/{replicas/{system: etcd, replicas/'
    edited 1 s/etcd/zookeeper/
    design 's: {system: patroni, replicas: [a1, b1, c1]}' 'ldap: {system: single, replicas: [c3]}' >old.yaml
    named='s/patroni,/& needs: [q],/; $a\  q: {system: etcd, replicas: [a2, a3, b2]}'
    edited 0 "$named"
    says "s states 'needs'"
    edited 1 "${named/\[q\]/[q, ldap]}"
    change old.yaml "$named"
    edited 1 's/needs: \[q\]/needs: [r]/; $a\  r: {system: etcd, replicas: [c2, a3]}'

- name: diff-accepts-a-recovery-time-within-the-rto-for-clients
  why: The client has no limit of its own, but nothing has become slower.
  shell: |
    design 's: {system: single, replicas: [a1, {at: b1, role: backup}], every: 1h, survive: [az], rpo: 1h, rto: 48h}' \
      'app: {system: stateless, replicas: [a2, b2], needs: [s]}' >old.yaml
    edited 0 's/single,/& restore: 24h,/'
    says 'app  *recovery if a fails'
    edited 1 's/single,/& restore: 72h,/'
    says 'is worse'
    lacks 'needs this\|lower cost'
    change old.yaml 's/single,/& restore: 4h,/'
    edited 1 's/restore: 4h/restore: 24h/'

- name: diff-accepts-a-switchover-for-clients
  why: The client stops with two zones afterward. Moving the primary there is a choice, and fails.
  shell: |
    design 'db: {system: primary-standby, replicas: [a1, c1]}' 'queue: {system: primary-standby, replicas: [a2, b1]}' \
      'api: {system: stateless, replicas: [a3, b3, c3], needs: [db, queue]}' >old.yaml
    edited 0 's/a2, b1/b1, a2/'
    says 'queue has switched over'
    edited 1 's/a2, b1/b2, a2/'
    edited 1 's/a2, b1/b1, a2/; s/a3, b3, c3/c3/'
    echo 'shared: {feed: {members: [b1]}}' >>old.yaml
    edited 1 's/a2, b1/b1, a2/'

- name: diff-compares-up-to-two-failures
  why: More only counts if 'survive' asks for it.
  shell: |
    design 's: {system: etcd, replicas: [a1, a2, a3, b1, b2, c1, c2]}' >old.yaml
    edited 0 's/a3, //; s/, c2//'
    says 'node failures survived  *3  *2'
    lacks Worse
    edited 1 's/a2, a3, //; s/b2, //; s/, c2//'
    change old.yaml 's/etcd,/& survive: [3 node],/; $s/$/ # faultline:ignore FL201, FL202 -- hidden/'
    edited 1 's/a3, //; s/, c2//'

- name: diff-lets-no-fix-pay-for-another-edit
  why: Removing a fourth voter resolves a note. Removing two of five doesn't, whatever else is resolved.
  shell: |
    design 's: {system: etcd, replicas: [a1, b1, c1, a2]}' >old.yaml
    edited 0 's/, a2//'
    design 's: {system: etcd, replicas: [a1, b1, c1, a2, b2, c2]}' >old.yaml
    edited 0 's/, c2//'
    edited 1 's/, a2, b2, c2//'

- name: diff-lets-a-rule-grow-with-its-members
  why: Five members can't be one per zone in three zones.
  shell: |
    design 's: {system: etcd, replicas: [a1, b1, c1], anti_affinity: az}' >old.yaml
    edited 0 's/c1]/c1, a2, b2]/; s/anti_affinity: az/anti_affinity: {az: 2}/'
    says 'spread over az  *at most 1  *at most 2'
    edited 1 's/c1]/c1, a2, b2]/; s/anti_affinity: az/anti_affinity: {az: 3}/'
    edited 1 's/c1]/c1, a2, b2]/; s/, anti_affinity: az//'
    edited 1 's/anti_affinity: az/anti_affinity: {az: 2}/'
    change old.yaml 's/anti_affinity: az/anti_affinity: node/'
    edited 1 's/c1]/c1, a2, b2]/; s/anti_affinity: node/anti_affinity: {node: 2}/'

- name: diff-keeps-instances-for-a-forced-recovery
  why: After a forced quorum, SQL Server runs in zone b, and needs web servers there.
  shell: |
    design 'db: {system: sqlserver-ag, failover: manual, availability_mode: asynchronous_commit, replicas: [a1, a2, b1]}' \
      'web: {system: stateless, replicas: [a2, a3, b2, b3], needs: [db], survive: [node], rto: 1h}' >old.yaml
    edited 1 's/, b2, b3//'
    says 'AZ failures survived'

- name: diff-calls-dropping-the-data-a-claim
  why: Nothing that runs has changed.
  shell: |
    design 's: {system: etcd, replicas: [a1, b1, c1], survive: [az]}' >old.yaml
    edited 0 s/etcd/stateless/
    says 'has changed .* a new claim about s'
    lacks Better
    says 'you now say that s has no data'

- name: diff-calls-each-weaker-need-a-claim
  why: "`check` offers the mode `down` as a risk to accept, and nothing that runs has changed."
  shell: |
    design 'db: {system: single, replicas: [a1]}' \
      'web: {system: stateless, replicas: [a2, b2], needs: {db: pass}}' >old.yaml
    edited 0 's/db: pass/db: down/'
    says 'has changed .* a new claim about web'
    says 'you now say that web only reads from db'
    edited 0 's/db: pass/db: read-only/'
    says 'you now say that web answers reads without db'
    lacks Better

- name: diff-refuses-a-longer-lag-of-one-standby
  why: The old file has stated this lag, so the new one is no first statement, even within the rpo.
  shell: |
    design 's: {system: postgres-streaming, replicas: [a1, {at: b1, lag: 50s}], survive: {data: [az]}, rpo: 1h}' >old.yaml
    edited 1 s/50s/90s/
    says 'may lose up to 50 s  *may lose up to 90 s'
    lacks 'was assumed'

- name: diff-never-counts-the-last-tolerance-as-spare
  why: The service may shrink to its 'survive', but not to where one zone stops it.
  shell: |
    design 'web: {system: stateless, replicas: [a1, a2, b1], survive: [node]}' >old.yaml
    edited 1 's/a2, b1]/a2]/'
    sed -n '/Worse/,/^$/p' "$out" | grep -q 'web  *AZ failures survived .* 1  *0$'
    says_once 'AZ failures survived'
    sed -n '/Changed/,/^$/p' "$out" | grep -q 'web  *node failures survived .* 2  *1$'

- name: diff-compares-masters-that-a-new-service-implies
  why: The findings of q are resolved, but s has no old version whose edits could be the fix.
  shell: |
    design 'q: {system: elasticsearch-masters, replicas: [a1, a2, b1], survive: [az]}' >old.yaml
    design 's: {system: elasticsearch, shards: {x: [a1, a2], y: [a2, b1]}}' >new.yaml
    run 1 diff old.yaml new.yaml
    says 's (masters)  *survive  *az  *not required'
    says 's  *new service'
