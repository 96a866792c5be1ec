- name: a-warning-that-became-an-error-is-new
  needs: [git]
  shell: |
    repository
    workload Deployment web 3 nginx >w.yaml
    echo 'rules: {a: {severity: warning, sql: SELECT 1}}' >>p.yaml
    commit
    sed -i.old 's/warning/error/' p.yaml
    worse p.yaml
    sed -i.old 's|^metadata:|&\n  annotations: {faultline/survive: zone}|' w.yaml
    run 1 check --new-only HEAD w.yaml
    says FL601
    commit
    mv p.yaml.old p.yaml
    mv w.yaml.old w.yaml
    run 0 check --new-only HEAD --fail-on warning p.yaml w.yaml

- name: a-pattern-for-names-matches-no-namespace
  needs: [git]
  shell: |
    repository
    workload StatefulSet db 3 db | sed 's/^metadata:/&\n  namespace: ledger/' >db.yaml
    echo 'workloads: {ledger: {survive: none}}' >.faultline.yaml
    run 1 check --fail-on note db.yaml
    for pattern in 'ledger/*' ledger/db 'd*'; do
      echo "workloads: {'$pattern': {survive: none}}" >.faultline.yaml
      run 0 check --fail-on note db.yaml
    done

- name: manifests-have-their-nearest-settings
  needs: [git]
  shell: |
    repository
    mkdir prod web dev
    { workload StatefulSet ledger 4 ledger; spread ledger; } >prod/l.yaml
    workload Deployment web 1 nginx >web/w.yaml
    workload StatefulSet etcd 3 etcd >dev/e.yaml
    echo 'workloads: {ledger: {system: raft}}' >prod/.faultline.yaml
    echo 'nodes: 1x1' >dev/.faultline.yaml
    run 1 check --nodes 3x3 prod web
    says "FL601. 'ledger'"
    run 0 check --nodes 3x3 --no-settings prod web
    run 0 check --fail-on error dev/e.yaml web/w.yaml
    run 1 check --nodes 3x3 dev/e.yaml web/w.yaml
    run 0 import prod/l.yaml
    says 'system: raft'
    run 0 import dev/e.yaml
    says 'replicas: .node-1-1, node-1-1, node-1-1'
    lacks zone-2
    run 0 import web/w.yaml dev/e.yaml
    lacks zone-2
    # the same nodes in two files are one cluster
    budget ledger 2 >web/b.yaml
    echo 'nodes: 3x3' | tee web/.faultline.yaml >>prod/.faultline.yaml
    run 1 check .
    says FL602
    commit
    workload Deployment new 1 nginx >prod/a.yaml
    run 0 check --fail-on error --new-only HEAD .

- name: patches-of-a-kustomization-are-skipped
  needs: [git]
  shell: |
    repository
    mkdir -p prod/patches
    workload StatefulSet etcd 3 etcd >prod/patches/etcd.yaml
    printf 'apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: q}\nspec: {replicas: 3}\n' >prod/q.yaml
    printf 'patches: [{path: ./patches/etcd.yaml}]\npatchesStrategicMerge: [q.yaml]\n' >prod/kustomization.yaml
    run 1 check --nodes 3x3 prod
    says FL017
    lacks FL601
    run 0 check prod/q.yaml
    says 'check --kustomize'
    for text in 'resources: [q.yaml]' 'patches: [a/q.yaml, [], {path: {}}]' 'patches: [q.yaml' q.yaml; do
      echo "$text" >prod/kustomization.yaml
      run 1 check prod/q.yaml
      says FL601
    done

- name: manifests-are-compared-with-their-findings
  needs: [git]
  shell: |
    repository
    etcd() { workload StatefulSet etcd $1 etcd; spread etcd; budget etcd $2; }
    etcd 3 1 >e.yaml
    budget other 1 >b.yaml
    printf 'apiVersion: v1\nkind: Service\nmetadata: {name: a}\n' >s.yaml
    workload Deployment web '{{.Values.n}}' nginx >t.yaml
    cp e.yaml old.yaml
    commit
    same --nodes 3x3 e.yaml b.yaml s.yaml
    run 0 diff --git HEAD --nodes 3x3 t.yaml
    says 'Helm template'
    etcd 3 2 >e.yaml
    worse --nodes 3x3 e.yaml
    run 1 diff old.yaml e.yaml
    says 'error FL602'
    worse e.yaml
    echo 'nodes: 3x3' >.faultline.yaml
    worse e.yaml
    sed -i.old '$s/$/ # faultline:ignore FL602 -- known/' e.yaml
    same e.yaml
    etcd 3 2 >e.yaml
    echo 'ignore: [FL602]' >>.faultline.yaml
    same e.yaml
    etcd 0 1 >e.yaml
    same e.yaml
    etcd x 1 >e.yaml
    worse e.yaml
    says FL041
    : >p.yaml
    worse p.yaml

- name: a-named-part-is-checked-with-its-placement
  needs: [git]
  shell: |
    repository
    part() { printf 'faultline: 1\nservices: {t: {survive: [az], replicas: [%s]}}\n' "$1" >in/a.yaml; }
    part 'n1, n2, n3'
    echo 'include: a.yaml' >>in/p.yaml
    run 0 diff --git HEAD --format markdown in/*.yaml
    says 't | new service'
    lacks FL030
    commit
    same in/*.yaml
    run 0 diff --git HEAD in/a.yaml
    run 1 check in/a.yaml p.yaml
    says FL030
    part 'n1, n4, n3'
    worse in/*.yaml
    says FL201
    part 'n1, n2, n9'
    worse in/*.yaml
    says n9

- name: exports-have-only-new-findings
  needs: [git]
  shell: |
    repository
    printf 'service,shard,node,az\ns,old,n1,a\ns,old,n4,a\ns,old,n2,b\ns,x,n1,a\ns,x,n2,b\ns,x,n3,c\n' >e.csv
    printf 'Topic: t\tPartition: 0\tLeader: none\tReplicas: 1,2,3\tIsr: 1\n' >t.txt
    printf 'b%s:9092 (id: %s rack: %s) -> (\n)\n' 2 2 b 3 3 c >b.txt
    run 1 check --new-only HEAD e.csv
    run 1 check --new-only HEAD t.txt b.txt
    commit
    for files in e.csv 't.txt b.txt'; do run 0 check --new-only HEAD --fail-on note $files; done
    sed -i.old 's/x,n2,b/x,n4,a/' e.csv
    run 1 check --new-only HEAD --format gcc e.csv
    says "'x' stops if"
    lacks "'old'"
    run 3 check --new-only nowhere t.txt b.txt

- name: a-missing-file-of-nodes-is-reported-once
  needs: [git]
  shell: |
    repository
    workload Deployment web 3 nginx >d.yaml
    commit
    once() { run 3 "$@"; says "cannot read '.*missing.json': No such"; [ $(grep -c cannot "$out") = 1 ]; }
    for words in check import whatif render 'diff d.yaml' 'diff --git HEAD'; do
      rm -f .faultline.yaml
      once $words d.yaml --nodes missing.json
      echo 'nodes: missing.json' >.faultline.yaml
      once $words d.yaml
    done

- name: a-manifest-with-braces-in-a-text-is-no-template
  needs: [git]
  shell: |
    repository
    web() { workload Deployment web "$1" nginx; spread web; printf "$2"; }
    web 3 '' >d.yaml
    commit
    echo 'nodes: 3x3' >.faultline.yaml
    for text in 'a: "b: {{ .c }}"' 'a: b {{ .c }}' '# a: {{ .c }}' 'a: |-\n  b\n\n  {{ .c }}'; do
      web 3 "$text\n" >d.yaml
      same d.yaml
      web three "$text\n" >d.yaml
      worse d.yaml
      says FL041
      run 1 check .
      says FL041
      web 3 "$text\nx: y\nz: [\n" >d.yaml
      worse d.yaml
      says FL001
      run 1 check .
    done
    web three '' | sed 's/^  replicas.*/& # {{ .n }}/' >d.yaml
    worse d.yaml
    run 1 check .
    skipped() { run 0 diff --git HEAD d.yaml; says 'Helm template'; run 0 check .; says 'Helm templates'; }
    web '"{{.n}}"' '' >d.yaml
    skipped
    for text in '{{ if .a }}\nb: c' 'a: |\n  b\n{{- end }}' 'a: "{{ b "c" }}"' 'a:\n- {{ .b }}'; do
      web 3 "$text\n" >d.yaml
      skipped
    done

- name: a-deleted-manifest-can-cause-new-findings
  needs: [git]
  shell: |
    repository
    echo 'nodes: 3x3' >.faultline.yaml
    mkdir -p k/more
    { workload StatefulSet etcd 2 etcd; spread etcd; } >k/e.yaml
    echo '{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: etcd}, spec: {minReplicas: 3, maxReplicas: 3, scaleTargetRef: {kind: StatefulSet, name: etcd}}}' >k/more/h.yaml
    commit
    run 0 check k
    mv k/e.yaml k/etcd.yaml
    run 0 check --new-only HEAD k
    rm -r k/more
    for dir in k k/ .; do run 1 check --new-only HEAD $dir; says FL601; done
    budget etcd 2 >k/b.yaml
    commit
    run 0 check --new-only HEAD k
    { echo ---; cat k/b.yaml; } >>k/etcd.yaml
    rm k/b.yaml
    run 1 check k
    says FL602
    run 0 check --new-only HEAD k

- name: a-manifest-without-nodes-belongs-to-any-cluster
  needs: [git]
  shell: |
    repository
    mkdir apps pdb
    { workload StatefulSet etcd 3 etcd; spread etcd; } >apps/e.yaml
    budget etcd 1 >pdb/b.yaml
    commit
    budget etcd 2 >pdb/b.yaml
    for dir in apps pdb; do for files in 'apps/e.yaml pdb/b.yaml' 'pdb/b.yaml apps/e.yaml'; do
      echo 'nodes: 3x4' >$dir/.faultline.yaml
      run 1 check $files
      says FL602
      says '^failed: 1 error (1 note, .*2 files checked'
      run 1 check --new-only HEAD $files
      run 0 import $files
      says node-1-4
      rm $dir/.faultline.yaml
    done; done
    echo 'nodes: 3x4' >apps/.faultline.yaml
    commit
    run 0 check --new-only HEAD apps/e.yaml pdb/b.yaml
    echo 'nodes: 3x3' >pdb/.faultline.yaml
    run 0 check apps pdb
    says 'checked separately'
    run 2 import apps/e.yaml pdb/b.yaml
    says "different 'nodes'"
    echo 'nodes: 1x1' >apps/.faultline.yaml
    workload StatefulSet zk 3 zookeeper >z.yaml
    run 1 check apps/e.yaml z.yaml
    says "FL601. 'zk' may not survive the failure of a zone"
    says 'in one zone.*zk-0, zk-1 and zk-2'

- name: a-complete-workload-in-a-patch-is-checked-if-it-is-named
  needs: [git]
  shell: |
    repository
    { workload StatefulSet etcd 3 etcd; spread etcd; } >e.yaml
    echo 'nodes: 3x3' >.faultline.yaml
    printf 'apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: q}\nspec: {replicas: 3}\n' >q.yaml
    budget etcd 2 >b.yaml
    echo 'patches: [{path: e.yaml}, {path: q.yaml}, {path: b.yaml}]' >kustomization.yaml
    commit
    run 1 check e.yaml b.yaml
    says FL602
    workload StatefulSet etcd 3 etcd >e.yaml
    worse e.yaml
    says FL601
    run 0 whatif e.yaml kill zone-2
    run 0 check -q .
    says 'also: etcd and q'
    run 0 check --verbose .
    says "FL605. StatefulSet 'etcd' is not checked"
    says "FL605. PodDisruptionBudget"
    (export PRE_COMMIT=1; run 0 check --verbose e.yaml; says FL605; run 0 diff --git HEAD e.yaml; says 'as a patch')
    run 0 check -q q.yaml
    says FL605
    run 0 diff --git HEAD q.yaml
    says 'as a patch'
    run 1 whatif q.yaml kill zone-1
    says "lists 'q.yaml' as a patch"
    sed 's/image: etcd/name: etcd/' e.yaml >b.yaml
    run 0 check b.yaml
    says FL605
    echo 'resources: [e.yaml]' >>kustomization.yaml
    run 1 check --fail-on warning .
    says '^./e.yaml.*warning.FL605.*Kustomize may change'
    run 1 check e.yaml
    says FL601
    # a note doesn't prevent a placement
    sed 's/Rabbitmq/Other/' q.yaml >o.yaml
    run 0 check o.yaml e.yaml --select FL605
    says OtherCluster
    run 0 whatif e.yaml o.yaml q.yaml kill zone-2

- name: a-lack-of-room-is-new-if-it-was-undecided
  needs: [git]
  env: {FAULTLINE_WORK_DIVISOR: 100}
  shell: |
    repository
    ceph() {
      printf 'faultline: 1\nlevels: [host]\ntopology: [h1, h2, h3, h4, h5]\ndomains: {host: {capacity: 20TB}}\n'
      printf 'services:\n  vms:\n    system: ceph\n    size: %s\n    survive: [host]\n' $1
      printf '    shards: {generate: {count: 2000, replicas: 3, spread: [host], method: round-robin}}\n'
    }
    ceph 1400MB >c.yaml
    commit
    run 0 check c.yaml
    says "FL313. can't tell"
    run 0 check --new-only HEAD --fail-on note c.yaml
    ceph 14GB >c.yaml
    run 1 check --new-only HEAD --fail-on note c.yaml
    says 'FL313.*repair [0-9]'
    run 1 diff --git HEAD --fail-on any c.yaml
    says 'FL313.*repair [0-9]'

- name: errors-in-settings-are-reported-by-all-commands
  needs: [git]
  shell: |
    repository
    workload Deployment web 3 nginx >in/d.yaml
    echo 'nodes: 3x3' >in/.faultline.yaml
    commit
    all() {
      for words in check import whatif render 'diff in/d.yaml' 'diff --git HEAD'; do
        run $1 $words in/d.yaml
        says "$2"
      done
    }
    echo 'workloads: {web: {sistem: etcd}}' >.faultline.yaml
    all 1 '^.faultline.yaml:1:.*FL020'
    run 1 whatif in/d.yaml --format json
    says FL020
    run 1 diff --git HEAD in/d.yaml --format markdown
    says 'has invalid settings'
    run 0 diff --git HEAD p.yaml in/p.yaml
    [ $(grep -c 'faultline.yaml has errors' "$out") = 1 ]
    rm in/.faultline.yaml
    echo 'nodes: [{{' >.faultline.yaml
    all 1 '^.faultline.yaml:.*FL0'
    rm .faultline.yaml
    mkdir .faultline.yaml
    all 3 "cannot read '.faultline.yaml'"

- name: manifests-are-never-passed-unread
  needs: [git]
  shell: |
    repository
    # the workloads come late
    { printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: big}\ndata:\n'
      seq -f '  k%g: aaaaaaaaaaaaaaaaaaaaaaaaaaaaa' 3000
    echo ---
      workload StatefulSet etcd 3 etcd
    spread etcd
    echo ---
    budget etcd 2
    } >e.yaml
    run 1 check e.yaml
    says FL602
    # an old error keeps it from loading
    { workload StatefulSet etcd 3 etcd; echo ' bad: ['; } >e.yaml
    commit
    run 1 check --new-only HEAD e.yaml
    says FL001

- name: a-file-of-nodes-is-no-link-to-the-outside
  needs: [git]
  shell: |
    repository
    workload StatefulSet etcd 3 etcd >in/e.yaml
    echo 'nodes: n.json' >in/.faultline.yaml
    echo 'private: [' >n.json
    ln -s ../n.json in/n.json
    run 2 check in/e.yaml
    says 'below its directory'

- name: a-new-manifest-has-a-section-in-markdown
  needs: [git]
  shell: |
    repository
    workload StatefulSet etcd 3 etcd >e.yaml
    workload Deployment web '{{.Values.n}}' nginx >t.yaml
    echo 'a: b' >o.yaml
    run 0 diff --git HEAD --format markdown --nodes 3x3 e.yaml t.yaml o.yaml
    says '^### e.yaml is new'
    says FL601
    [ $(grep -c '^###' "$out") = 1 ]
    workload Deployment web 3 nginx >t.yaml
    run 0 diff --git HEAD --format markdown e.yaml t.yaml
    says_once '^###'
