# A key of the explorer acts on what is highlighted.

- name: edit-keys-take-a-replica-from-the-selected-domain
  why: Only the replicas of etcd are misplaced, and they are in another zone than the selection.
  yaml: |
    faultline: 1
    levels: [zone, rack, host]
    topology:
      a: {ra: [a1, a2, a3]}
      b: {rb: [b1, b2], rx: [x1]}
      c: {rc: [c1, c2]}
    shared: {feed: {members: [c2]}}
    services:
      etcd: {system: etcd, replicas: [a1, a2, c1], anti_affinity: zone}
      web: {system: stateless, shards: {w0: [a3, b1], w1: [b2, c2]}}
  steps:
    - {run: "render FILE -p map -k '/b1<Enter>M'", text: ['MOVING +A replica of w0, from b1 ']}
    - {run: "render FILE -p map -k '/b2<Enter>M'", text: ['MOVING +A replica of w1, from b2 ']}
    - {run: "render FILE -p replicas -k '/b2<Enter>M'", text: ['MOVING +A replica of w1, from b2 ']}
    - {run: "render FILE -p map -k '/rb<Enter>M'", text: ['MOVING +A replica of w0, from b1 ']}
    - {run: "render FILE -p map -k '/rb<Enter>M<Tab>'", text: ['MOVING +A replica of w1, from b2 ']}
    - {run: "render FILE -p map -k '/feed<Enter>M'", text: ['MOVING +A replica of w1, from c2 ']}
    - {run: "render FILE -p map -k '/ra<Enter>M'", text: ['MOVING +A replica of etcd, from a2 ']}
    - {run: "render FILE -p map -k '/b2<Enter><Del>'", text: ['REMOVING .*w1.* b2\b']}
    - {run: "render FILE -p map -k '/ra<Enter>+'", text: ['ADDING +A replica of etcd,']}
    - {run: "render FILE -p map -k '/b2<Enter>+'", text: ['Select a replica first']}
    - {run: "render FILE -p map -k '/x1<Enter>M'", text: ['x1 has no replica to move', 'If killed']}
    - {run: "render FILE -p replicas -k '/rx<Enter><Del>'", text: ['rx has no replica to remove']}
    - {run: "render FILE -p map -k '/x1<Enter>+'", text: ['x1 has no replicas\. Select the service']}

- name: move-takes-a-replica-from-the-selected-failure
  why: The list of the worst failures highlights another domain than the view below it.
  yaml: |
    faultline: 1
    levels: [host]
    topology: [a, b, c]
    services:
      one: {system: stateless, replicas: [a]}
      two: {system: stateless, replicas: [a]}
      three: {system: stateless, replicas: [b]}
  run: render FILE -k 'w<Down>M'
  text: ['MOVING +A replica of three, from b ']

- name: fixes-count-edits-in-one-way
  why: The rows, the key bar, the title and the messages all have the same number.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      etcd: {system: etcd, replicas: [a1, a2, b1], survive: [zone]}
      db: {system: patroni, replicas: [a2, b2, c2], needs: [etcd], survive: [zone]}
  steps:
    - shell: |
        show() { faultline render case.yaml --size 120x30 -k "$1"; }
        for keys in S 'S<Down>'; do
          show "$keys" | grep -E "Enter apply all"
          [ "$(show "$keys" | grep -cE '^ - (move|set) ')" = 2 ]
          show "$keys<Enter>" | grep -E "\b2 edits not saved"
        done
        show 'S<Down><Enter>' | grep -E "^ 2 edits made\."
        show 'S<Down><Enter>u' | grep -E "^ 2 edits undone\."

- name: search-prefers-a-whole-name
  why: Each of these names is also the start of one that comes first.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [vault-1, n10], b: [vault-2, n1], c: [vault-3, p-100]}
    services:
      vault-ui: {system: stateless, replicas: [n10]}
      vault: {system: etcd, replicas: [vault-1, vault-2, vault-3]}
      topic: {system: stateless, shards: {p-10: [n10], p-1: [n1], n1-copy: [n1]}}
  steps:
    - {run: "render FILE -p map -k '/vault<Enter>'", text: ['─ vault\b(?!-)']}
    - {run: "render FILE -p replicas -k '/vault<Enter>'", text: ['(?m)^>vault ']}
    - {run: "render FILE -p replicas -k '/vault-ui<Enter>/p-1<Enter>M'", text: ['A replica of p-1,']}
    - {run: "render FILE -p shards -k '/topic<Enter>/vault<Enter>'", text: ['(?m)^>vault ']}
    - {run: "render FILE -p shards -k '/p-1<Enter>'", text: ['(?m)^>topic/p-1 ']}
    - {run: "render FILE -p shards -k '/topic/p-1<Enter>'", text: ['(?m)^>topic/p-1 ']}
    - {run: "render FILE -p map -k '/p-1<Enter>'", text: ['(?m)^>topic/p-1 ']}
    - {run: "render FILE -p shards -k '/n1<Enter>K'", text: ['\bn1 failed']}
    - {run: "render FILE -p timeline -k '/vault<Enter>'", text: ['(?m)^>vault ']}
    - {run: "render FILE -p services -k '/topic<Enter>/vault<Enter>'", text: ['(?m)^>vault ']}

- name: render-presses-its-first-key-on-the-first-selection
  why: The first selection is the failure that breaks a requirement, which is only known after the check.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1], b: [b1], c: [c1, c2]}
    services:
      etcd: {system: etcd, replicas: [a1, c1, c2], survive: [zone]}
  steps:
    - {run: render FILE -p map --size 200x50, text: ['If c fails']}
    - {run: render FILE -k K --size 200x50, text: ['\bc failed']}

- name: render-without-a-file-shows-the-demo
  why: It is what the explorer opens, whatever the keys and the actions name.
  steps:
    - {run: render, text: ['If killed', 'If zone-a fails']}
    - {run: render -k K, text: ['zone-a failed']}
    - {run: render --after 'kill zone-b', text: ['zone-b failed']}
    - {run: "render -k ':kill zone-b<Enter>'", text: ['zone-b failed']}
