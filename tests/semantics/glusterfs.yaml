- name: glusterfs-names-its-arbiter-an-arbiter
  why: >-
    An arbiter brick keeps names and who is behind, no content, so it saves no write (Gluster documentation, arbiter
    volumes). What the system says of itself must lead people to 'role: arbiter'.
  run: systems glusterfs
  exit: 0
  text: ['role:? *[''\"`]?arbiter']

- name: glusterfs-arbiter-saves-no-data
  why: >-
    An arbiter brick keeps names and who is behind, no content, so it saves no write (Gluster documentation, arbiter
    volumes). Only the older copy is left.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, w]
    services:
      g: {system: glusterfs, replicas: [a, b, {at: w, role: arbiter}]}
  run: whatif FILE kill a then heal a and kill b --format json
  exit: 0
  groups: [{service: g, name: g, writes: 'no'}]
  text: ['"data": "(tail|stale|backup|lost)"']

- name: glusterfs-waits-for-two-periods
  why: >-
    GlusterFS 10.3 with network.ping-timeout 10 s: after a loss of power, writes stopped for 16 to 19 s. A client sends a
    ping after each period, and waits another one for the answer (rpc/rpc-lib/src/rpc-clnt-ping.c).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      s: {system: glusterfs, replicas: [n1, n2, n3]}
  run: whatif FILE kill n1 --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', rto_s: 84}]

- name: glusterfs-next-brick-leaves-before-the-first-has-caught-up
  why: >-
    Measured twice with GlusterFS 10.3: n2 leaves while it still marks n1 as stale, and returns with this mark. n1 marks
    n2, too, so without n3 neither is a source ("no read subvols for /lab/keys"), and reads and writes fail until n3 is
    back. Gluster documentation, split brain and automatic file replication (changelog attributes). The program says that
    writes continue.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: glusterfs, replicas: [n1, n2, n3]}
  run: whatif FILE drain n1 then heal n1 and drain n2 then heal n2 and drain n3 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'no'}]

- name: glusterfs-with-time-to-heal
  why: 'Measured with GlusterFS 10.3: with a step between the two, everything continues.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: glusterfs, replicas: [n1, n2, n3]}
  run: whatif FILE drain n1 then heal n1 then drain n2 then heal n2 and drain n3 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', reads: 'yes'}]

- name: glusterfs-third-brick-ends-the-blame
  why: 'Measured with GlusterFS 10.3: reads and writes work again when the third brick is back.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3]
    services:
      db: {system: glusterfs, replicas: [n1, n2, n3]}
  run: whatif FILE drain n1 then heal n1 and drain n2 then heal n2 and drain n3 then heal n3 --format json
  exit: 0
  groups: [{service: db, name: db, writes: 'yes', reads: 'yes', data: safe}]

- name: glusterfs-two-bricks-continue-alone
  why: cluster.quorum-type is none for two bricks (Gluster documentation, arbiter volumes and quorum).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d]
    services:
      s: {system: glusterfs, replicas: [a, b]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes'}]

- name: glusterfs-two-bricks-split
  why: 'Without a quorum, each side of a partition accepts writes: split brain.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d]
    services:
      s: {system: glusterfs, replicas: [a, b]}
  run: whatif FILE isolate a --format json
  exit: 0
  groups: [{service: s, name: s, status: split}]

- name: glusterfs-two-bricks-with-quorum
  why: 'The neighbor: with quorum-type auto, one brick is not enough.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d]
    services:
      s: {system: glusterfs, cluster.quorum-type: auto, replicas: [a, b]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'no'}]

- name: glusterfs-waits-for-its-arbiter
  why: 'Lab: as for any other brick.'
  yaml: |
    faultline: 1
    levels: [node]
    topology: [n1, n2, n3, n4]
    services:
      db: {system: glusterfs, replicas: [n1, n2, {at: n3, role: arbiter}]}
  run: whatif FILE kill n3 --format json
  exit: 0
  groups: [{service: db, name: db, rto_s: 84}]
