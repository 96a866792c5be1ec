# Work that the engine cuts short never leaves data safe.

- name: wide-erasure-code-is-exact
  why: An 8+3 code can spare three fragments. Drained machines keep theirs.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n(1..16)]
    services:
      s: {system: ceph-ec, k: 8, m: 3, replication_factor: 11, replicas: [n(1..16)]}
  steps:
    - run: whatif FILE -f json kill n16 then kill n1 n2 n3 and drain n4 n5 n6
      groups: [{service: s, name: s, data: lost}]
    - run: whatif FILE -f json kill n16 then kill n1 n2 and drain n4 n5 n6
      groups: [{service: s, name: s, writes: 'no', data: safe}]

- name: too-many-kinds-of-machines
  why: Placements that were left out stay unknown, also after the cause is gone.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n(1..70)]
    services:
      s: {system: ceph, replication_factor: 3, replicas: [n(1..70)]}
  steps:
    - run: whatif FILE -f json isolate 'n(1..66)'
      groups: [{service: s, name: s, data: lost, permanent_loss: false}]
      text: [too many cases]
    - run: whatif FILE -f json isolate 'n(1..66)' then join n1 and join n2 and join n3 and join n4 and join n5
      groups: [{service: s, name: s, data: lost, permanent_loss: false}]
      text: [too many cases]

- name: too-many-sides
  why: The writes of sides that aren't evaluated can be lost.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n(1..70)]
    services:
      s: {system: multi-master, replicas: [n(1..70)]}
  steps:
    - run: whatif FILE -f json isolate 'n(1..66)'
      groups: [{service: s, name: s, data: tail, rpo_s: null, permanent_loss: false}]
      text: [too many cases]

- name: too-many-promoted-sides
  why: Each promotion starts another side, and the engine evaluates only 64. The split brain stays.
  files:
    wide.yaml: |
      faultline: 1
      topology: [n(1..66)]
      services:
        s: {write: any, ack: leader, failover: manual, fencing: operator, replicas: [n(1..66)]}
  shell: |
    faultline whatif wide.yaml -f json isolate 'n(2..66)' $(printf 'then accept s %.0s' $(seq 65)) >answer
    grep -q '"split_brain": *true' answer
    not grep -q '"split_brain": *false' answer

- name: split-brain-with-many-shared-replicas
  why: Two quorums of 8 fit into 16 replicas, but two of 9 do not.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n(1..16)]
    services:
      s: {system: multi-master, write: 8, ack: 8, replicas: [n(1..16)]}
      t: {system: multi-master, write: 9, ack: 9, replicas: [n(1..16)]}
  steps:
    - run: whatif FILE -f json cut n1 n2
      groups:
        - {service: s, name: s, split_brain: true}
        - {service: t, name: t, split_brain: false}

- name: too-many-pending-writes
  why: Each server misses other writes, and the engine remembers only 64 such sets.
  files:
    wide.yaml: |
      faultline: 1
      topology: [n(1..66)]
      services: {s: {system: multi-master, returns_without: writes, replicas: [n(1..66)]}}
  shell: |
    faultline whatif wide.yaml $(printf 'heal and drain n%d then ' $(seq 66)) heal >answer
    grep -q 'too many cases' answer
    grep -q 'may lose' answer
