# Each exception of `diff` is only as wide as its reason.
- name: diff-only-accepts-the-mildest-needed-value
  why: The stricter value passes `check`, too, but stops requests that the milder one doesn't.
  shell: |
    mildest() { # SERVICE-WITH-@ OLD ENOUGH STRICTER...
      design "s: {${1/@/$2}}" 'app: {system: stateless, replicas: [a3, b3, c3], needs: [s]}' >old.yaml
      run 1 check old.yaml
      edited 0 "s/$2/$3/"
      run 0 check new.yaml
      for value in "${@:4}"; do
        edited 1 "s/$2/$value/"
        says 'fix: .* for s, which meets the same requirements at a lower cost'
        lacks 'needs this'
      done
    }
    kafka='system: kafka, replicas: [a1, b1, c1], replication_factor: 3, @, survive: {data: [node]}, rpo: 0'
    mildest "$kafka" 'min.insync.replicas: 1' 'min.insync.replicas: 2' 'min_insync: 3' 'config: {min.insync.replicas: 3}' 'min.insync.replicas: 3'
    says "set 'min.insync.replicas: 2'"
    mildest 'system: mongodb, replicas: [a1, a2, b1, b2, c1], @, survive: [node]' 'w: 1' 'w: majority' 'w: 4'
    mildest 'system: ceph, replicas: [a1, b1, c1], @, survive: {data: [az]}' 'min_size: 1' 'min_size: 2' 'min_size: 3'
    mildest 'system: cassandra, replicas: [a1, b1, c1], @, survive: {data: [az]}' 'write_consistency: ONE' \
      'write_consistency: QUORUM' 'write_consistency: ALL' 'write_consistency: THREE'
    mildest 'system: sync-standby, replicas: [a1, b1], @, survive: {data: [az]}' 'failover: auto' 'failover: manual' 'failover: none'
    says "set 'failover: manual'"
    mildest 'replicas: [a1, b1], @, survive: {data: [az]}' 'system: patroni' 'system: patroni, synchronous_mode: true' \
      'system: postgres-patroni-strict'
    says "set 'synchronous_mode: true'"
    edited 1 's/patroni/&, synchronous_mode: true, synchronous_mode_strict: true/'

- name: diff-does-not-mistake-a-value-for-a-system
  why: The offered value is also the name of the system, but the file sets a stricter one.
  shell: |
    design 's: {system: majority, replicas: [a1, b1, c1], copies: 1, survive: {data: [az]}, rpo: 0}' >old.yaml
    cat >>old.yaml <<'END'
    systems:
      majority: {like: cassandra, params: {copies: 2}, write: $copies, offers: {changes: [{set: {copies: majority}}]}}
    END
    edited 0 's/copies: 1/copies: majority/'
    edited 1 's/copies: 1/copies: all/'
    says "set 'copies: majority'"

- name: diff-judges-each-needed-value-of-a-commit
  why: The trials of unrelated services share a load, but not their answers.
  shell: |
    kafka() { echo "$1: {system: kafka, replicas: [a1, b1, c1], replication_factor: 3, min_insync: 1, survive: {data: [node]}, rpo: 0}"; }
    design "$(kafka s)" "$(kafka t)" "$(kafka u)" 'v: {system: sync-standby, replicas: [a1, b1], survive: {data: [az]}, rpo: 0}' >old.yaml
    edited 1 '/ t:/s/insync: 1/insync: 2/; s/insync: 1/insync: 3/; s/sync-standby/&, without_standby: stop/'
    says "min_insync: 2' for s"
    says "min_insync: 2' for u"
    lacks "' for t"
    says "v needs this 'without_standby'"

- name: diff-lets-only-the-mildest-fix-cost-tolerance
  why: No single failure stops either value, but two copies in sync are all that the finding asks for.
  shell: |
    design 's: {system: kafka, replicas: [a1, a2, b1, b2, c1], replication_factor: 5, min_insync: 1, survive: [node]}' >old.yaml
    change old.yaml 's/\[az, node\]/[node]/; s/^topology.*/topology: [a1, a2, b1, b2, c1]/'
    edited 0 's/insync: 1/insync: 2/'
    edited 1 's/insync: 1/insync: 4/'
    says "set 'min_insync: 2'"

- name: diff-never-needs-less-protection
  why: Two members only survive a zone without strict mode, but that doesn't excuse the loss of either.
  shell: |
    design 's: {system: patroni, synchronous_mode: true, synchronous_mode_strict: true, replicas: [a1, b1, c1, c2], survive: [2 node]}' >old.yaml
    for edit in 's/ synchronous_mode_strict: true,//' 's/strict: true/strict: false/'; do
      edited 1 "$edit; s/, c2//"
      says 'is worse'
      lacks 'needs this'
    done

- name: diff-accepts-patroni-on-any-number-of-servers
  why: Only the lag that we assume differs, and it is within the limit.
  shell: |
    for servers in 'a1, b1' 'a1, b1, c1' 'a1, b1, c1, a3, {at: c3, role: backup}'; do
      design 'dcs: {system: etcd, replicas: [a2, b2, c2]}' \
        "pg: {system: postgres-streaming, replicas: [$servers], survive: [az], may_lose: 5m}" >old.yaml
      edited 0 's/postgres-streaming/patroni, needs: [dcs]/'
      says "pg stays within its limit with the 'lag' assumed"
    done
    edited 1 's/postgres-streaming/patroni, needs: [dcs], ttl: 120/'
    edited 1 's/postgres-streaming/patroni, needs: [dcs]/; s/, {at: c3, role: backup}//'
    change old.yaml s/5m/10s/
    edited 1 's/postgres-streaming/patroni, needs: [dcs]/'

- name: diff-accepts-a-first-time-without-a-limit
  why: Writing down what was assumed changes no cluster. Raising it later does.
  shell: |
    design 'db: {system: postgres-streaming, replicas: [a1, b1]}' 'app: {system: stateless, replicas: [a2, b2], needs: [db]}' \
      'files: {system: single, replicas: [a3, {at: b3, role: backup}]}' >old.yaml
    for edit in 's/streaming/&, lag: 5s/' 's/streaming/&, operator: 4h/' 's/streaming/&, promote: 3h/' \
      's/single/&, every: 7d/' 's/single/&, restore: 3d/' 's/role: backup/&, every: 7d/'; do
      edited 0 "$edit"
      says 'Cost  *What'
      says 'which was assumed before'
    done
    edited 1 's/a1, b1/a1, {at: b1, lag: 1h}/'
    edited 1 's/streaming/&, lag: 5s/; s/a1, b1/a1, a3/'
    edited 1 's/streaming/&, lag: 5s, survive: {data: [az]}, rpo: 0/'
    edited 1 's/single/&, restore: 3d, survive: [az], rpo: 1d, rto: 1d/'
    git init -q . && cp old.yaml p.yaml && commit
    change p.yaml 's/streaming/&, lag: 5s/'
    hook 0 diff --git HEAD
    says 'passes at a cost'
    says 'may lose up to 1 s  *may lose up to 5 s'
    commit
    change p.yaml s/5s/6s/
    hook 1 diff --git HEAD

- name: diff-knows-times-that-were-stated-elsewhere
  why: The file's own system had the time, and a user of the storage has the limit.
  shell: |
    { design 'db: {system: mine, replicas: [a1, b1, {at: c1, role: backup}]}'
      echo 'systems: {mine: {like: primary-standby, lag: 2s, every: 1h, operator: 1m}}'; } >old.yaml
    for time in 'lag: 1h' 'every: 7d' 'operator: 4h'; do
      edited 1 "s/system: mine/&, $time/"
      says 'is worse'
    done
    design 'db: {system: primary-standby, replicas: [a1, b1]}' \
      'vm: {system: stateless, replicas: [a2, b2], needs: [db], data_in: needs, survive: {writes: [node]}, may_lose: 10s}' >old.yaml
    edited 0 's/standby/&, lag: 5s/'
    edited 1 's/standby/&, lag: 1h/'
    says 'is worse'

- name: diff-takes-one-dependency-as-the-coordinator
  why: Patroni has one consensus store, so the other one is a new dependency.
  shell: |
    design 'dcs: {system: etcd, replicas: [a2, b2, c2]}' 'registry: {system: consul, replicas: [c3]}' \
      'db: {system: patroni, replicas: [a1, b1]}' >old.yaml
    edited 0 's/patroni/&, needs: [registry]/'
    says "db states 'needs'"
    edited 1 's/patroni/&, needs: [dcs, registry]/'
    edited 1 's/patroni/&, needs: [registry, dcs]/'
    says 'is worse'

- name: diff-counts-members-as-anti-affinity-does
  why: One learner is exempt, so the old rule can still be met.
  shell: |
    design 'kv: {system: etcd, replicas: [a1, b1, c1], anti_affinity: az}' >old.yaml
    learner() { echo "{at: $1, role: learner}"; }
    looser='s/anti_affinity: az/anti_affinity: {az: 2}/'
    edited 0 "s/c1]/c1, $(learner a2)]/"
    edited 1 "s/c1]/c1, $(learner a2)]/; $looser"
    says 'Worse.*' && says 'spread over az  *at most 1  *at most 2'
    edited 0 "s/c1]/c1, $(learner a2), $(learner b2)]/; $looser"
    edited 1 "s/c1]/c1, a2, b2, c2, $(learner a3)]/; s/anti_affinity: az/anti_affinity: {az: 3}/"
    change old.yaml "s/c1]/c1, $(learner a2)]/"
    edited 0 "s/$(learner a2)/a2, b2/; $looser"

- name: diff-lets-no-backup-outgrow-anti-affinity
  why: The rule doesn't count backups, so a new one is no reason to loosen it.
  shell: |
    design 'kv: {system: etcd, replicas: [a1, b1, c1], anti_affinity: az}' >old.yaml
    backup='s/c1]/c1, {at: a2, role: backup}]/'
    edited 0 "$backup"
    edited 1 "$backup; s/anti_affinity: az/anti_affinity: {az: 2}/"
    says 'spread over az  *at most 1  *at most 2'

- name: diff-sees-a-deleted-standby-beside-a-backup
  why: Two failures lost a second of writes, and now lose a day.
  shell: |
    design 'db: {system: postgres-streaming, replicas: [a1, b1, c1, {at: c3, role: backup, every: 1d}]}' >old.yaml
    edited 1 's/ c1, {/ {/'
    says 'az failures that take every current copy  *3 or more  *2'
    run 0 diff new.yaml old.yaml
    says 'is better'
    edited 1 's/ c1, {/ b2, {/'
    edited 0 's/ c1, {/ c2, {/'
    change old.yaml 's/role: backup, every/lag/'
    edited 1 's/ c1, {/ {/'
    says 'every current copy'
    change old.yaml 's/1d/5m/'
    edited 0 's/ c1, {/ {/'

- name: diff-sees-a-slower-restore-beside-a-standby
  why: A time has to double, and to exceed the rto, as for a single server.
  shell: |
    design 'db: {system: postgres-streaming, replicas: [a1, b1, {at: c3, role: backup, every: 1d}], restore: 1h}' >old.yaml
    edited 1 's/restore: 1h/restore: 3d/'
    says 'recovery if only backups are left  *1 h 3. min.* 3 d'
    run 1 diff old.yaml new.yaml --format json
    says '"only_backups": .*' && says '"rpo_s": 86400, "rto_s": 54..}'
    run 0 diff new.yaml old.yaml
    says 'is better'
    edited 0 's/restore: 1h/restore: 150m/'
    edited 1 's/restore: 1h/restore: 151m/'
    change old.yaml 's/1h}/1h, survive: [az], rpo: 1m, rto: 8h}/'
    edited 0 's/restore: 1h/restore: 7h/'
    edited 1 's/restore: 1h/restore: 8h/'
    change old.yaml 's/, {at: c3.*1d}//'
    edited 0 's/restore: 1h/restore: 3d/'
    design 'db: {system: single, replicas: [a1, {at: c3, role: backup}], restore: 1h}' >old.yaml
    edited 1 's/1h/3d/'
    says_once recovery

- name: diff-judges-missed-reads-within-a-datacenter
  why: With two datacenters, both versions can miss a remote write. Only one can miss a local write.
  shell: |
    ring() { # NODES KEYS
      printf 'faultline: 1\nlevels: [dc, rack]\ntopology: {fra: [f(1..%s)], ams: [m(1..%s)]}\n' "$1" "$1"
      echo "services: {ring: {system: cassandra, replicas: [f(1..$1), m(1..$1)], replication_factor: 3, $2}}"
    }
    for nodes in 3 5; do
      ring $nodes 'write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM' >old.yaml
      for level in LOCAL_ONE ONE TWO QUORUM; do
        edited 1 "s/read_consistency: LOCAL_QUORUM/read_consistency: $level/"
        says 'local reads see local writes  *always  *not always'
      done
      edited 0 's/read_consistency: LOCAL_QUORUM/read_consistency: LOCAL_SERIAL/'
    done
    ring 3 '' >old.yaml
    edited 1 's/factor: 3,/& read_consistency: LOCAL_ONE/'
    says 'not always'
    ring 3 'read_consistency: LOCAL_ONE' >old.yaml
    edited 0 s/LOCAL_ONE/ONE/
    lacks always

- name: diff-sees-that-a-read-from-any-zone-misses-local-writes
  why: The zone that answers may be another one, however many of its replicas take part.
  shell: |
    design 's: {system: cassandra, replicas: [a1, a2, a3, b1, b2, b3], write: majority in local az, read: majority in local az}' >old.yaml
    for count in majority all; do
      edited 1 "s/read: majority in local/read: $count in any/"
      says 'local reads see local writes  *always  *not always'
    done

- name: diff-holds-a-rewired-feed-to-survive
  why: The site stopped kv before, but no feed did. A feed that is first written down was always there.
  shell: |
    site() { # FEEDS KEYS
      printf 'faultline: 1\nlevels: [site, rack, host]\ntopology: {main: {r1: [n1], r2: [n2], r3: [n3]}, dr: {r9: [n9]}}\n'
      echo "shared: {$1}"
      echo "services: {kv: {system: etcd, replicas: [n1, n2, n3]$2}, app: {system: stateless, replicas: [n9], needs: [kv]}}"
    }
    feeds='f1: {members: [r1]}, f2: {members: [r2]}'
    grown='s/\[r1]/[r1, r2]/'
    merged="s/shared:.*/shared: {ups: {members: [n1, n2]}}/"
    added='s/shared: {/&ups: {members: [r1, r2]}, /'
    site "$feeds" ', survive: [rack]' >old.yaml
    for edit in "$grown" "$grown; s/, f2: {members: .r2.}//" "$merged" "${merged/n1, n2/r1, r2}" "$added; s/\\[r2]/[r9]/"; do
      edited 1 "$edit"
      says 'kv  *if one shared domain fails'
    done
    edited 0 's/\[r1]/[r1, r9]/'
    edited 0 "$added"
    says 'a failure of ups would stop kv and app'
    git init -q . && cp old.yaml p.yaml && commit && cp new.yaml p.yaml
    hook 0 diff --git HEAD
    says 'a failure of ups would stop kv and app'
    site "$feeds, core: {members: [main]}" ', survive: [rack]' >old.yaml
    edited 1 "$grown"
    says 'kv  *if f1 fails'
    site 'f1: {members: [r1, r2]}, f2: {members: [r3]}' ', survive: [rack]' >old.yaml
    edited 0 's/shared:.*/shared: {ups: {members: [r1, r2, r3]}}/; s/r2, r3]/r2, r9]/'
    site "$feeds" '' >old.yaml
    edited 0 "$grown"
    edited 0 "$merged"
    change old.yaml 's/etcd, replicas: .n1, n2, n3./single, replicas: [n1]/'
    edited 0 "${merged/n1, n2/r1, r2}"
    says 'a failure of ups would stop kv'
    lacks Better

- name: diff-is-only-better-if-nothing-got-worse
  why: Each edit passes, and comes with a plain gain for another service.
  shell: |
    changed() { # HEADLINE KIND EDIT SERVICE...
      design "${@:4}" 'other: {system: etcd, replicas: [a3, b3]}' >old.yaml
      edited 0 "/other/s/b3]/b3, c3]/; $3"
      says "^new.yaml has changed since old.yaml: $1\$"
      run 0 diff old.yaml new.yaml --format json
      says "\"kind\": \"$2\""
    }
    etcd='s: {system: etcd, replicas: [a1, b1, c1]}'
    design "$etcd" >old.yaml
    edited 0 's/c1]/c1, a2, b2]/'
    says '^new.yaml is better than old.yaml$'
    changed 'it removes s' removed '/ s:/d' "$etcd"
    changed 's can now have a split brain' split 's/standby/&, failover: auto/' 's: {system: primary-standby, replicas: [a1, b1]}'
    changed 'a shared domain can now stop s' shared '$a\
    shared: {feed: {members: [a1]}}' 's: {system: single, replicas: [a1]}'
    changed 's can now lose more data in some failures' data 's/standby/&, lag: 5s/' 's: {system: primary-standby, replicas: [a1, b1]}'
    changed 's can now lose more data in some failures' data 's/b1]/b1, c1]/' 's: {system: multi-master, replicas: [a1, b1]}'
    changed 'some failures now stop more requests to s' requests 's/standby/&, without_standby: stop/' \
      's: {system: sync-standby, replicas: [a1, b1], survive: {data: [az]}, rpo: 0}'
    changed "it makes a new claim about app that faultline can't verify" claim 's/\[s]/{s: optional}/' "$etcd" \
      'app: {system: stateless, replicas: [a2, b2], needs: [s]}'
    changed 'a new external provider can stop s' provider 's/etcd, replicas: .a1/needs: [dns], system: &/; s/system: needs/needs/' \
      "$etcd" 'dns: {system: external}'
    changed 'it now takes fewer simultaneous failures to harm s' tolerance 's/, a2, b2]/, a2]/' \
      's: {system: stateless, replicas: [a1, b1, c1, a2, b2], survive: [az]}'
    changed 'it loosens the anti-affinity of s' anti-affinity 's/c1]/c1, a2, b2]/; s/: az}/: {az: 2}}/' \
      's: {system: etcd, replicas: [a1, b1, c1], anti_affinity: az}'
    changed 's can now take longer to recover' time 's/detect: 1s/detect: 5s/' 's: {system: etcd, detect: 1s, replicas: [a1, b1, c1]}'
    changed 'it removes a safeguard against lost writes from s' protection 's/stop/continue/' \
      's: {system: sync-standby, failover: auto, fencing: quorum, without_standby: stop, replicas: [a1, b1, {at: c1, role: witness}]}'

- name: diff-counts-a-copy-in-each-zone-as-a-safeguard
  why: The members share a zone today, but the old rule would protect writes as soon as one moves out.
  shell: |
    design 's: {system: raft, replicas: [a1, a2, a3], ack: 1 in each az}' >old.yaml
    edited 0 's/1 in each az/1/'
    says 'it removes a safeguard against lost writes from s'

- name: diff-counts-a-new-outage-as-one-setback
  why: Zone c now stops writes. The wait for its return is part of that, and no recovery has become slower.
  shell: |
    design 's: {system: cassandra, replicas: [b1, b3], write_consistency: ALL}' >old.yaml
    edited 0 's/b1, b3/b1, c1/'
    run 0 diff old.yaml new.yaml --format json
    says '"kind": "requests"'
    lacks '"kind": "time"'

- name: diff-names-systems-as-the-file-does
  shell: |
    design 's: {system: single, replicas: [a1]}' >old.yaml
    edited 0 's/single/postgres-streaming/; s/\[a1]/[a1, b1]/'
    says 'system  *single  *postgres-streaming'

- name: diff-limits-what-comes-with-a-needed-setting
  why: Quorum reads may cost a second failure, but not the first. Of two cures, the file only needs one.
  shell: |
    ring() { design "s: {system: cassandra, replicas: [$1], write_consistency: ONE, read_consistency: ONE, survive: {data: [az]}}" >old.yaml; }
    ring 'a1, b1, c1'
    edited 0 s/ONE/QUORUM/g
    says "s needs this 'read_consistency'"
    ring 'a1, a2, b1, b2'
    edited 0 s/ONE/QUORUM/
    edited 1 s/ONE/QUORUM/g
    says "set 'read_consistency: ONE'"
    design 's: {system: sync-standby, replicas: [a1, b1], failover: auto, without_standby: continue, survive: {data: [az]}}' >old.yaml
    edited 0 s/auto/manual/
    edited 0 s/continue/stop/
    edited 1 's/auto/manual/; s/continue/stop/'
    says 'is worse'

- name: diff-accepts-only-the-rest-of-the-same-fix
  why: The product offers both settings, but only the one for writes is needed, and no fix has both.
  shell: |
    design 's: {system: cassandra, replicas: [a1, b1, c1], write_consistency: ONE, read_consistency: ONE, survive: {data: [az]}}' >old.yaml
    edited 0 s/ONE/QUORUM/
    edited 1 's/ONE/QUORUM/; s/ONE/LOCAL_QUORUM/'
    says 'failures survived (.*reads)  *2  *1'
    lacks "needs this 'read_consistency'"

- name: diff-explains-only-the-costs-that-it-accepts
  why: The cost of app comes from its own fact. That of s isn't accepted, because its backups get older, too.
  shell: |
    design 'app: {system: primary-standby, replicas: [a2, b2], needs: [s]}' \
      's: {system: kafka, replicas: [a1, b1, c1, {at: c3, role: backup, every: 1h}], replication_factor: 3,' \
      '  min_insync: 1, survive: {data: [node]}, rpo: 0}' >old.yaml
    both='s/primary-standby/&, lag: 5s/; s/insync: 1/insync: 2/'
    edited 0 "$both"
    says "s needs this 'min_insync'"
    edited 1 "$both; s/1h/1d/"
    says "app states 'lag'"
    lacks 'needs this'

- name: hooks-accept-the-cures-for-split-brains-and-lag
  why: "`check` fails without each of these, so both hooks must let the mildest one pass."
  needs: [git]
  shell: |
    git init -q . && echo out >.gitignore
    cured() { # STATUS EDIT
      change p.yaml "$2"
      hook 0 check
      hook "$1" diff --git HEAD
      git reset -q --hard
    }
    failing() { design "$@" >p.yaml; run 1 check p.yaml; commit; }
    redis() { failing 'q: {system: redis-sentinels, replicas: [a3, b3, c3]}' \
      "r: {system: redis-sentinel, needs: [q], appendonly: yes, replicas: [$1], survive: {data: [az]}, rpo: 1m}"; }
    redis 'a1, b1, c1'
    cured 0 's/1m/&, min-replicas-to-write: 1/'
    cured 1 's/1m/&, min-replicas-to-write: 2/'
    says "set 'min-replicas-to-write: 1'"
    redis 'a1, a2, b1, b2, c1'
    cured 0 's/1m/&, min-replicas-to-write: 2/'
    cured 1 's/1m/&, min-replicas-to-write: 4/'
    says "set 'min-replicas-to-write: 2'"
    failing 'q: {system: etcd, replicas: [a3, b3, c3]}' \
      'p: {system: patroni, synchronous_mode: true, needs: [q], replicas: [a1, b1], survive: [az], rpo: 0}'
    cured 0 's/true,/& synchronous_mode_strict: true, use_pg_rewind: true,/; s/a1, b1]/a1, b1, c1]/'
    failing 'c: {system: ceph, replicas: [a1, b1], size: 2, min_size: 1, survive: [az], rpo: 0}'
    cured 0 's/ size: 2/ size: 3/; s/size: 1/size: 2/; s/a1, b1]/a1, b1, c1]/'
