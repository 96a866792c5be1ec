# --keep saves private files. tests/properties/kubernetes/kept_exports.py checks what is in them.

- anchors:
    - &empty {tool: kubectl, words: get, out: {apiVersion: v1, items: [], kind: List}}
    - &nodes
      tool: kubectl
      words: get nodes
      out:
        apiVersion: v1
        items: [{kind: Node, metadata: {name: w1}, status: {conditions: [{type: Ready, status: 'True'}]}}]
        kind: List
    - &pods
      tool: kubectl
      words: get pods
      out: |
        apiVersion: v1
        items:
        - kind: Pod
          metadata: {name: db-0, namespace: a, ownerReferences: [{kind: StatefulSet, name: db}]}
          spec: {nodeName: w1, containers: [{image: etcd, env: [{name: PASSWORD, value: hunter2}]}]}
          status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List

- name: kept-exports-are-private
  why: The umask, an older file and a link must not let others read them. A directory with another use keeps its mode.
  tools: [*nodes, *pods, *empty]
  shell: |
    keep() { status 0 env PATH="$PWD/bin" "$FAULTLINE" connect kubernetes --once --survive none --keep "$1"; }
    has_mode() { [ -z "$(find "$1" -maxdepth 0 ! -perm "$2")" ]; }
    has_private_files() { [ "$(find "$1" -name '*.json' -type f -perm 600 | wc -l)" -eq 4 ]; }
    for mask in 000 022 077; do
      (umask $mask && keep new-$mask)
      has_mode new-$mask 700
      has_private_files new-$mask
    done
    mkdir -m 755 old project
    echo earlier | tee old/nodes.json public.txt project/notes.txt >/dev/null
    chmod 666 old/nodes.json public.txt
    ln -s ../public.txt old/pods.json
    ln public.txt old/budgets.json
    keep old
    has_mode old 700
    has_private_files old
    [ "$(cat public.txt)" = earlier ]
    keep project
    has_mode project 755
    has_private_files project
    grep -q db-0 old/pods.json
    not grep -r hunter2 old project new-*/

- name: damaged-output-is-not-kept
  why: Nothing shows where its secrets are.
  tools:
    - *nodes
    - {tool: kubectl, words: get pods, out: '{"apiVersion": "v1", "items": [{"kind": "Pod", "spec": {"containers": [{"args": ["hunter2"'}
    - *empty
  steps:
    - run: connect kubernetes --once --keep kept
      exit: 3
      text: ["'kept/pods.json' is not kept"]
    - shell: not grep -r hunter2 kept
