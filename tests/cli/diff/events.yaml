# The events that judge a design, and the trades that pass. tests/properties/diff/design_events.py covers the catalog.
- name: diff-compares-backups-beside-a-standby
  why: No single failure needs the backup, but a deleted table does.
  shell: |
    design 's: {system: postgres-streaming, every: 1h, replicas: [a1, b1, {at: c1, role: backup}]}' >old.yaml
    edited 1 s/1h/24h/
    says 'only backups are left  *may lose up to 1 h  *may lose up to 24 h'
    edited 1 's/{at: c1, role: backup}/c1/'
    says 'only backups are left .* may lose all'
    edited 0 s/1h/5m/
    says 'is better'
    edited 1 's/ every: 1h,//'
    design 's: {system: single, replicas: [a1, {at: c1, role: backup}]}' >old.yaml
    edited 0 's/single/postgres-streaming/; s/a1, {/a1, b1, {/'

- name: diff-compares-a-quick-restart
  why: A Redis primary without persistence comes back empty, and its replicas copy that.
  shell: |
    design 's: {system: redis-sentinel, appendonly: yes, replicas: [a1, b1, c1]}' >old.yaml
    edited 1 's/yes/no, save: ""/'
    says 'restarts quickly  *LOST up to 1 s  *LOST all'
    run 0 diff new.yaml old.yaml

- name: other-roles-reach-every-summary
  why: Patroni may make a3 the synchronous standby of a1. whatif and can are about the listed roles.
  shell: |
    design 's: {system: patroni, synchronous_mode: true, replicas: [a1, b1, c1], needs: [x]}' \
      'x: {system: etcd, replicas: [a2, b2, c2]}' >old.yaml
    edited 1 's/b1, c1/b1, a3/'
    says 'if one AZ fails, with the worst roles'
    run 0 check new.yaml
    says 'a stops s (with the worst choice of roles)'
    says 'read-only'
    for command in worst cuts 'cuts --failures 1' 'check --tolerance'; do
      run 0 $command new.yaml
      says 'with other roles, s stops if a fails'
      lacks '^no single point of failure:\|^no outage:'
      run 0 $command old.yaml
      lacks 'other roles'
    done
    run 0 whatif new.yaml kill a
    lacks READ-ONLY

- name: diff-lets-a-fix-cost-spare-tolerance
  why: The finding must be resolved, not hidden or defined away, and 'survive' must hold.
  shell: |
    design 's: {system: patroni, replicas: [a1, b1, c1], needs: [x], survive: [az]}' \
      'x: {system: etcd, replicas: [a2, b2, c2]}' >old.yaml
    edited 0 's/patroni,/& synchronous_mode: true,/'
    says 'AZ failures survived (reads)  *2  *1'
    edited 0 's/patroni,/& synchronous_mode: true, rto: 1h, anti_affinity: az,/'
    edited 1 's/patroni,/& synchronous_mode: true, may_lose: 1m,/'
    design 's: {system: etcd, replicas: [a1, b1, c1, a2, b2, c2], survive: [node]}' >old.yaml
    edited 0 's/b2, c2/b2/'
    edited 1 's/, b2, c2//'
    edited 1 's/, b2, c2//; $s/$/ # faultline:ignore-file FL401, FL407 -- on purpose/'
    design 's: {system: etcd, replicas: [a1, b1, c1, a2], survive: [2 node]}' >old.yaml
    edited 1 's/c1, a2/c1/'
    design 's: {system: kafka, replicas: [a1, b1, c1], min.insync.replicas: 3, survive: [az]}' >old.yaml
    edited 0 's/: 3/: 2/'
    edited 1 's/: 3/: 1/'

- name: diff-ranks-missed-below-in-doubt
  why: Errors hide doubts, so a fix can uncover one. From met to in doubt is still worse.
  shell: |
    design 's: {system: mysql-semisync, replicas: [a3, a2, a1], survive: [az]}' >old.yaml
    edited 0 's/a2, a1/b1, c1/'
    says "requirement 'az'  *missed  *in doubt"
    run 1 diff new.yaml old.yaml
    design 's: {system: mysql-semisync, orchestrator: true, replicas: [a1, b1, c1], survive: [az]}' >old.yaml
    edited 1 's/orchestrator: true,//'
    design 's: {system: vm-cluster, replicas: [a1], survive: [node], may_lose: 1m}' >old.yaml
    edited 0 's/a1]/a1, a2]/'

- name: diff-holds-a-new-feed-against-a-zone
  why: Recording a feed passes unless it does more than a zone did. It excuses nothing on another feed.
  shell: |
    cat >old.yaml <<'END'
    faultline: 1
    levels: [region, zone, node]
    topology: {eu: {a: [a1, a2, a3], b: [b1, b2], c: [c1]}, us: {d: [d1]}}
    shared: {old: {members: [a3]}}
    services:
      vault: {system: vault, replicas: [a1, b1, c1]}
      wiki: {system: single, replicas: [a2]}
    END
    feed() { echo "s/^shared: {/&new: {members: [$1]}, /"; }
    for members in 'a1, a2' a 'a1, b2' eu; do edited 0 "$(feed "$members")"; done
    edited 1 "$(feed 'a1, b1')"
    edited 1 "$(feed 'a, b')"
    edited 1 "$(feed 'b1, b2'); s/a2]/a3]/"

- name: diff-takes-no-new-feed-for-one-that-stays
  why: The old feed has all members of the new one, but it is still there, so it wasn't renamed.
  shell: |
    design 's: {system: single, replicas: [a2]}' >old.yaml
    echo 'shared: {old: {members: [a1, a2]}}' >>old.yaml
    edited 0 's/^shared: {/&new: {members: [a2]}, /'
    says 'a failure of new would stop s'

- name: diff-accepts-a-pause-with-its-rto
  why: The refusal of a longer pause proposes an rto, which must work in the same commit.
  shell: |
    design 'db: {system: mongodb, replicas: [a1, b1, c1]}' 'web: {system: stateless, replicas: [a2, b2], survive: [az]}' >old.yaml
    edited 1 's/stateless,/& needs: [db],/'
    edited 0 's/stateless,/& needs: [db], rto: 1m,/'
