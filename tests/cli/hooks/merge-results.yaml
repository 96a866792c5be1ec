# What a merge answers for, given four versions of a file. The incoming one is published.
- name: merge-excuses-all-or-nothing
  why: A published downgrade passes. The merge's own, or a lost fix, is reported as without a merge. So is an improvement.
  needs: [git]
  files: &merging
    merging.sh: |
      git init -q repo
      cd repo
      export GIT_INDEX_FILE=.git/index
      version() { if [ "$1" ]; then write "$1" >p.yaml; else rm -f p.yaml; fi; }
      write() { design "$1"; }
      record() { version "$1"; git add -A; git commit-tree -m "$2" "${@:3}" "$(git write-tree)"; }
      merged() { # STATUS BASE OURS THEIRS RESULT OPTION...: an empty version has no file
        base=$(record "$2" base)
        git update-ref HEAD "$(record "$3" ours -p "$base")"
        record "$4" theirs -p "$base" >.git/MERGE_HEAD
        publish origin MERGE_HEAD
        version "$5"
        hook "$1" diff --git HEAD "${@:6}"
      }
  shell: |
    . ./merging.sh
    design 'stops: {system: etcd, replicas: [a1, b1, <c1|a2>], survive: [az]}' \
      'shrinks: {system: etcd, replicas: [a1, b1, c1<, a2, b2|>]}' \
      'ages: {system: single, replicas: [a1, {at: b1, role: backup}], every: <1h|6h>, survive: {data: [az]}, rpo: 1m}' \
      'crowds: {system: single, shards: {x: [a1], y: [<b1|a1>]}}' \
      'relaxes: {system: etcd, replicas: [a3, b3, c3]<, survive: [az], rto: 1h|>}' >../both
    write() { sed -E "s/<([^|]*)[|]([^>]*)>/\\$1/g" ../both; }
    merged 0 1 1 2 2
    lacks .
    merged 1 1 1 1 2 -f json
    rm .git/MERGE_HEAD
    exits 1 faultline diff --git HEAD -f json p.yaml >../plain
    is_plain() { head -n "$(wc -l <../plain)" "$out" | diff - ../plain; }
    is_plain
    merged 1 2 1 2 2 -f json
    is_plain
    echo '  other: {system: etcd, replicas: [a2, b2, c2]<|, rto: 1h>}' >>../both
    merged 0 2 2 1 1 --verbose
    says 'stops  *if one AZ fails'
    says 'shrinks  *node failures'
    says 'ages  *if one AZ'
    says 'crowds  *most shards'
    says 'relaxes  *rto'

- name: merge-judges-each-requirement-alone
  why: Tightening one doesn't forbid the other side to relax another, but no part of it may be lost.
  needs: [git]
  files: *merging
  shell: |
    . ./merging.sh
    write() { design "s: {system: etcd, replicas: [a1, a2, b1, b2, c1], $1}"; }
    merged 0 'survive: [az]' 'survive: [az, 2 node], rto: 1h' 'survive: [node]' 'survive: [2 node], rto: 1h'
    merged 0 'rto: 1h' 'rto: 1h, rpo: 0s' 'rto: 2h' 'rto: 2h, rpo: 0s'
    write() { design "s: {system: etcd, replicas: [a1, b1, c1], survive: $1}"; }
    merged 0 '{data: [az]}' '[az]' '[node]' '{writes: [az], reads: [az], data: [node]}'
    merged 1 '{data: [az]}' '[az]' '{data: [az], writes: [az]}' '{data: [az], writes: [az]}'
    says 'az of reads'
    write() { design "s: {replicas: [a1], apart_from: {$1}}" 't: {replicas: [b1]}' 'u: {replicas: [c1]}'; }
    merged 0 't: az' 't: az, u: az' 't: node' 't: node, u: az'

- name: merge-judges-each-service-and-level-alone
  why: The other side weakens s. Ours has improved t, or s against the failure of a zone.
  needs: [git]
  files: *merging
  shell: |
    . ./merging.sh
    write() {
      IFS='|' read -r s t <<<"$1"
      design "s: {system: etcd, replicas: $s}" "t: {system: etcd, replicas: ${t:-[c3]}}"
    }
    good='[a1, b1, c1], survive: [az], rto: 1h' weak='[a1]'
    merged 0 "$good|$weak" "$good|$good" "$weak|$weak" "$weak|$good"
    lacks .
    merged 1 '[a1, a2, a3]' '[a1, b1, c1]' '[a1]' '[a1]' --verbose
    says 'if one AZ fails'
    lacks 'node fail'

- name: merge-has-no-excuse-for-what-only-one-side-has
  why: The other side can't have lowered a file, a service or a shard that it doesn't know.
  needs: [git]
  files: *merging
  shell: |
    . ./merging.sh
    s='s: {system: etcd, replicas: [a1, b1, c1]' other='t: {system: stateless, replicas: [c3]}'
    merged 1 "$other" "$s, survive: [az]}" "$other" "$s}"
    says survive
    merged 1 '' "$s, survive: [az]}" "$s}" "$s}"
    merged 1 '' "$s, survive: [az]}" '' "$s}"
    merged 1 '' '' "$s, survive: [az]}" "$s}"
    write() { design "s: {system: etcd, shards: {x: [a1, b1, c1]$1}}"; }
    merged 1 ' ' ', y: [a1, a2, b1, b2, c1]' ' ' ', y: [a1, b1, c1]'

- name: merge-has-no-excuse-at-a-level-that-only-one-side-has
  needs: [git]
  files: *merging
  shell: |
    . ./merging.sh
    write() { printf 'faultline: 1\n%b\nservices: {s: {system: etcd, replicas: [n1, n2, n3]}}\n' "$1"; }
    flat='levels: [node]\ntopology: [n1, n2, n3, n4]' zones='levels: [az, node]\ntopology:'
    merged 1 "$flat" "$zones {a: [n1], b: [n2, n4], c: [n3]}" "$flat" "$zones {a: [n1, n2], b: [n4], c: [n3]}" --verbose
    says 'if one AZ fails'

- name: merge-reports-each-file-once
  why: An invalid, new, skipped or deleted file differs from both parents.
  needs: [git]
  files: *merging
  shell: |
    . ./merging.sh
    s='s: {system: etcd, replicas: [a1, b1, c1]}'
    merged 1 "$s" "$s" "$s" "${s/c1/c9}" --verbose
    says_once 'error.FL030'
    version ''
    good new.yaml
    change new.yaml 's/{s:/{t:/'
    workload Deployment web 2 nginx >web.yaml
    hook 0 diff --git HEAD -f markdown
    says_once 'is new'
    says_once 'p.yaml'
    lacks web.yaml
    rm new.yaml web.yaml
    merged 0 '' '' "$s" ''
    says_once p.yaml

- name: merge-excuses-a-published-manifest
  needs: [git]
  files: *merging
  shell: |
    . ./merging.sh
    write() { workload StatefulSet db 3 etcd; $1 db; }
    merged 0 spread spread : : --nodes 3x3
    lacks .
    merged 1 : spread : : --nodes 3x3
    says 'is worse'

- name: merge-excuses-a-dropped-rule
  why: A custom rule belongs to no service.
  needs: [git]
  files: *merging
  shell: |
    . ./merging.sh
    write() { design 's: {system: etcd, replicas: [a1, b1, c1]}'; echo "$1"; }
    rule='rules: {none: {sql: "SELECT 1 WHERE 0", message: never}}'
    merged 0 "$rule" "$rule" ' ' ' '
    lacks .
    merged 1 ' ' "$rule" ' ' ' '

- name: merge-follows-reordered-services
  why: Ours has improved t. That is no reason to refuse the downgrade of s, which now stands in its place.
  needs: [git]
  files: *merging
  shell: |
    . ./merging.sh
    write() { design "${1%|*}" "${1#*|}"; }
    good='{system: etcd, replicas: [a1, b1, c1]}' weak='{system: etcd, replicas: [a1]}'
    merged 0 "s: $good|t: $weak" "s: $good|t: $good" "t: $weak|s: $weak" "t: $good|s: $weak"
    merged 1 "s: $weak|t: $good" "s: $good|t: $good" "t: $good|s: $weak" "t: $good|s: $weak"
