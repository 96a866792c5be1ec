# Fixes respect what the file and the system already say.

- name: new-voter-or-two-moves
  why: One new voter is better than two in one rack, if the system can grow and that is enough.
  shell: |
    fix() { # RACKS-OF-C KEYS
      printf '%s\n' 'faultline: 1' 'levels: [az, rack, node]' \
        "topology: {a: {ra: [a1, a2, a3, a4]}, b: {rb: [b1, b2, b3]}, c: {$1}}" \
        'systems: {fixed: {like: raft, offers: {add: never}}}' "services: {s: {survive: [az], $2}}" >p.yaml
      run 1 check p.yaml
    }
    moves() { fix "$@"; says 'fix: move'; says 'and: move'; run 0 suggest p.yaml; says '^fixable: moving 2'; }
    six='replicas: [a1, a2, a3, b1, b2, b3]'
    fix 'rc: [c1, c2]' "system: etcd, $six"
    says 'fix: add a replica'
    run 0 suggest p.yaml
    says 'add a replica'
    moves 'rc: [c1], rd: [c2]' "system: etcd, $six"
    moves 'rc: [c1, c2]' "system: fixed, $six"
    moves 'rc: [c1, c2]' "system: etcd, anti_affinity: {az: 2}, $six"
    moves 'rc: [c1, c2]' 'system: etcd, replicas: [a1, a2, a3, a4, b1, b2]'

- name: new-needs-drop-no-detail
  why: The advice replaces all of 'needs' with plain modes, which would lose 'of' and 'in'.
  shell: |
    advise() {
      design 'db: {system: two-phase-commit, replicas: [a1, b1]}' 'api: {system: stateless, replicas: [a1, b1]}' \
        "web: {system: stateless, replicas: [a2, b2], needs: {db: pass, api: $1}, survive: [az]}" >p.yaml
      run 1 check p.yaml
    }
    advise start
    says "set 'needs: {db: down, api: start}'"
    for need in '{of: all}' '{of: any}' '{in: az}'; do
      advise "$need"
      lacks "set 'needs"
    done

- name: moved-master-leaves-roles-as-written
  shell: |
    design 's: {system: elasticsearch, survive: [az], replicas: [a1, a2, {at: b1, role: master}, {at: b2, role: data}]}' >p.yaml
    run 1 check p.yaml
    says "set 'replicas: .*{at: b1, role: master}, a., c., {at: b2, role: data}]'"

- name: rto-is-no-way-out-of-the-strict-form
  shell: |
    for case in 'says [az]' 'lacks {writes: [az]}' 'lacks {data: [az], reads: [az]}'; do
      design "s: {system: primary-standby, replicas: [a1, b1], survive: ${case#* }}" >p.yaml
      run 1 check p.yaml
      "${case%% *}" "'rto: "
    done

- name: new-backup-needs-no-second-limit
  shell: |
    for limit in rpo may_lose; do
      design "s: {system: single, replicas: [a1], survive: {data: [az]}, $limit: 1h}" >p.yaml
      run 1 check p.yaml
      says "set 'every: 1h' for s"
      lacks 'afford to lose'
    done

- name: promotion-waits-for-a-shared-coordinator
  why: A mirror has its own coordinator. A standby in the same cluster doesn't.
  shell: |
    for case in 'says mirrormaker' 'lacks primary-standby, coordinator: both'; do
      design 'q: {system: external}' "s: {system: ${case#* }, replicas: [a1, a2, a3, b1, b2, b3], needs: {q: freeze}}" |
        sed 's/\[az,/[region,/' >p.yaml
      faultline revive p.yaml kill a q >"$out" || [ $? = 1 ]
      "${case%% *}" 'promote s'
    done

- name: one-new-machine-for-each-further-copy
  shell: |
    design 's: {system: rabbitmq-quorum, replication_factor: 1, replicas: [a1], survive: [2 node]}' >p.yaml
    run 1 check p.yaml
    says "set 'replication_factor: 5'"
    [ "$(grep -c 'add a replica' "$out")" = 4 ]

- name: lone-machine-stays-the-fix-without-room
  why: Two moves would even out the zones, but c has only one machine.
  shell: |
    design 's: {system: cockroachdb, replication_factor: 3, replicas: [a1, a2, a3, b1, b2, b3], survive: [az]}' |
      sed 's/c1, c2, c3/c1/' >p.yaml
    run 1 check p.yaml
    says_once 'move s from .* to c1'
