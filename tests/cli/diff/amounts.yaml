# What `diff` counts as worse. tests/properties/diff/worse_edits.py tries random edits.
- name: diff-orders-amounts
  why: Each of these loses more than the one before it if a zone never returns.
  shell: |
    n=0
    backup='{at: b1, role: backup}'
    for keys in "every: 5m, shards: {p: [a1, $backup], q: [a2, $backup]}" "every: 24h, shards: {p: [a1, $backup], q: [a2, $backup]}" \
        'shards: {p: [a1], q: [b1]}' 'shards: {p: [a1], q: [a2]}'; do
      n=$((n + 1))
      { topology '[a1, a2], b: [b1]'; echo "services: {x: {system: single, $keys}}"; } >$n.yaml
    done
    run 1 diff 1.yaml 2.yaml
    says 'AZ or node fails .* 5 min .* 24 h'
    run 1 diff 2.yaml 3.yaml
    says '24 h .* part'
    run 1 diff 3.yaml 4.yaml
    says 'AZ fails .* part .* all'
    run 1 diff 3.yaml 2.yaml # it loses less, but zone a then stops both shards
    says 'most shards that one AZ breaks .* 1  *2'
    says 'part .* 24 h'
    for n in 1 3; do
      run 0 diff $((n + 1)).yaml $n.yaml
      says ' is better than '
    done

- name: diff-counts-across-services-are-only-rows
  why: Separating two replicas passes, although zone b then harms two services. A new service isn't worse.
  shell: |
    with() { topology '[a1, a2], b: [b1, b2], c: [c1]'; echo "services: {y: {system: single, replicas: [b1]}, $1}"; }
    with 'x: {system: multi-master, replicas: [a1, a2]}' >together.yaml
    with 'x: {system: multi-master, replicas: [a1, b2]}' >apart.yaml
    with 'x: {system: multi-master, replicas: [a1, a2]}, z: {system: single, replicas: [c1]}' >more.yaml
    with 'x: {system: multi-master, replicas: [b1, b2]}' >beside.yaml
    run 0 diff together.yaml apart.yaml
    says ' has changed .*: x can now have a split brain'
    says 'Better  *What'
    lacks Worse
    run 0 diff together.yaml more.yaml
    says 'neither worse nor better'
    lacks Worse
    run 0 diff together.yaml beside.yaml
    says 'if b fails .* 1  *2'

- name: diff-refuses-only-fixes-with-a-cost
  why: A fifth voter survives more failures, but is one more replica over the limit of its zone.
  yaml: |
    faultline: 1
    levels: [az, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services: {x: {system: raft, spread: az, survive: [2 node], replicas: [a1, b1, b2, c1]}}
  run: check FILE --format json
  exit: 1
  text: ['"costs": \["x, replicas over the limit per az: 2 instead of 1"']

- name: diff-counts-failures-of-a-large-shard
  why: Its replicas are looked up by domain, and each of the 100 machines stops writes that need all.
  shell: |
    for n in 99 100; do
      { topology "['n(1..100)']"; echo "services: {x: {system: raft, write: all, survive: [node], replicas: ['n(1..$n)']}}"; } >$n.yaml
    done
    run 1 diff 99.yaml 100.yaml --format json
    says '"node failures that stop writes", "old": "99", "new": "100"'

- name: diff-compares-partitions
  why: A new split brain fails. Where a partition cut the service off before, it is only a row.
  shell: |
    edit() { # STATUS BEFORE AFTER
      { topology '[a1, a2], b: [b1, b2], c: [c1]'; echo "services: {s: {$2}}"; } >old.yaml
      { topology '[a1, a2], b: [b1, b2], c: [c1]'; echo "services: {s: {$3}}"; } >new.yaml
      run "$1" diff old.yaml new.yaml
    }
    many="shards: {$(for i in $(seq 40); do printf 'p%s: [a1, b1, c1], ' "$i"; done)}"
    for replicas in 'replicas: [a1, b1, c1]' 'replicas: [a1, a2, c1]' 'replicas: [a1, b1]' "$many"; do
      edit 1 "system: drbd, quorum: majority, $replicas" "system: drbd, quorum: off, $replicas"
      says 's  *if [abc12]* is cut off .* SPLIT BRAIN'
    done
    edit 0 'system: primary-standby, replicas: [a1, b1]' 'system: primary-standby, failover: auto, replicas: [a1, b1]'
    says 'if a is cut off  *CUT OFF  *SPLIT BRAIN'
    edit 0 'system: multi-master, replicas: [a1, a2]' 'system: multi-master, replicas: [a1, b1]'
    edit 0 'system: multi-master, replicas: [a1]' 'system: multi-master, replicas: [a1, b1]'

- name: diff-counts-the-existing-shards-of-a-service
  why: A failure may break new shards, but no more of those that were there.
  shell: |
    with() { topology '[a1, a2], b: [b1], c: [c1]'; echo "services: {s: {system: single, shards: {$1}}}"; }
    with 'p: [a1], q: [b1], r: [c1]' >old.yaml
    with 'p: [a1], q: [b1], r: [c1], new: [a1]' >grown.yaml
    with 'p: [a1], q: [a2], r: [c1], new: [b1]' >crowded.yaml
    with 'p: [b1], q: [a2], r: [c1]' >swapped.yaml
    run 0 diff old.yaml grown.yaml
    run 0 diff old.yaml swapped.yaml
    run 1 diff old.yaml crowded.yaml
    says 's  *most shards that one AZ breaks .* 1  *2'

- name: diff-lets-a-stateless-service-shrink
  why: It may lose spare instances while it meets its `survive`, and no single failure gets worse.
  shell: |
    shrink() { # STATUS KEYS REPLICAS
      for version in 'old a1, a2, b1, b2, c1, c2' "new $3"; do
        topology '[a1, a2], b: [b1, b2], c: [c1, c2]'
        echo "services: {web: {$2, replicas: [${version#* }]}, edge: {system: stateless, replicas: [a1, b1, c1], needs: [web]}}"
      done | split -l 4 - version-
      run "$1" diff version-aa version-ab
    }
    shrink 0 'system: stateless, quorum: 2, survive: [az]' 'a1, a2, b1, b2, c1'
    says 'web  *AZ failures survived.* 2  *1'
    lacks Worse
    shrink 1 'system: stateless, quorum: 2' 'a1, a2, b1, b2, c1'
    shrink 1 'system: stateless, quorum: 2, survive: [2 az]' 'a1, a2, b1, b2, c1'
    shrink 1 'system: stateless, quorum: 2, survive: [node]' 'a1, a2, b1'
    shrink 1 'system: multi-master, survive: {writes: [az]}' 'a1, a2, b1, b2'
