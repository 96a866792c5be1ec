- name: pacemaker-on-drbd
  why: 'NFS under Pacemaker on synchronous DRBD loses no writes: its data is that of the DRBD device.'
  yaml: |
    faultline: 1
    levels: [room, host]
    topology: {a: [nfs1], b: [nfs2]}
    services:
      disk: {system: drbd, replicas: [nfs1, nfs2]}
      nfs: {system: pacemaker, needs: [disk], replicas: [nfs1, nfs2]}
  run: whatif FILE kill nfs1 -f json
  groups: [{service: nfs, name: nfs, data: safe}]

- name: drbd-as-installed-goes-on-alone
  why: >-
    DRBD's quorum is off unless it is set, and its fencing is dont-care (LINBIT/drbd-utils, drbdsetup-options.xml). So the
    primary goes on when the other of two nodes dies.
  yaml: |
    faultline: 1
    levels: [site, room, node]
    topology: {r: {room-a: [d1], room-b: [d2], room-c: [t]}}
    services:
      vol: {system: drbd, replicas: [d1, d2]}
  run: whatif FILE kill d2 --format json
  exit: 0
  groups: [{service: vol, name: vol, leader: /r/room-a/d1, writes: 'yes'}]

- name: drbd-without-quorum-splits
  why: >-
    DRBD's quorum is off unless it is set, and its fencing is dont-care (LINBIT/drbd-utils, drbdsetup-options.xml). Both
    sides of a cut can write.
  yaml: |
    faultline: 1
    levels: [site, room, node]
    topology: {r: {room-a: [d1], room-b: [d2], room-c: [t]}}
    services:
      vol: {system: drbd, quorum: "off", replicas: [d1, d2]}
  run: whatif FILE isolate room-a --format json
  exit: 0
  groups: [{service: vol, name: vol, status: split, split_brain: true}]

- name: drbd-quorum-of-two-stops
  why: With quorum majority either of two deaths stops the other.
  yaml: |
    faultline: 1
    levels: [site, room, node]
    topology: {r: {room-a: [d1], room-b: [d2], room-c: [t]}}
    services:
      vol: {system: drbd, quorum: majority, replicas: [d1, d2]}
  run: whatif FILE kill d2 --format json
  exit: 0
  groups: [{service: vol, name: vol, writes: 'no'}]

- name: drbd-one-disk-of-three-is-no-quorum
  why: >-
    Only nodes with a disk vote. If their number is even and one vote is missing, most of the diskless nodes break the tie
    (LINBIT/drbd, drbd/drbd_state.c, calc_quorum). One of three disks is left: I/O stops.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [d1, d2, d3, c1, c2]
    services:
      v: {system: drbd, quorum: majority, replicas: [d1, d2, d3, {at: c1, role: arbiter}, {at: c2, role: arbiter}]}
  run: whatif FILE kill d2 d3 --format json
  exit: 0
  groups: [{service: v, name: v, writes: 'no'}]

- name: drbd-diskless-nodes-may-all-fail
  why: >-
    Only nodes with a disk vote. If their number is even and one vote is missing, most of the diskless nodes break the tie
    (LINBIT/drbd, drbd/drbd_state.c, calc_quorum). Both disks are there: I/O goes on.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [d1, d2, c1, c2, c3]
    services:
      v: {system: drbd, quorum: majority, replicas: [d1, d2, {at: c1, role: arbiter}, {at: c2, role: arbiter}, {at: c3, role: arbiter}]}
  run: whatif FILE kill c1 c2 c3 --format json
  exit: 0
  groups: [{service: v, name: v, writes: 'yes'}]

- name: drbd-tiebreaker-keeps-the-quorum
  why: >-
    Only nodes with a disk vote. If their number is even and one vote is missing, most of the diskless nodes break the tie
    (LINBIT/drbd, drbd/drbd_state.c, calc_quorum).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [d1, d2, c1]
    services:
      v: {system: drbd, quorum: majority, replicas: [d1, d2, {at: c1, role: arbiter}]}
  run: whatif FILE kill d2 --format json
  exit: 0
  groups: [{service: v, name: v, writes: 'yes'}]

- name: drbd-host-with-a-disk-and-two-clients
  why: >-
    Only nodes with a disk vote. If their number is even and one vote is missing, most of the diskless nodes break the tie
    (LINBIT/drbd, drbd/drbd_state.c, calc_quorum). One of three diskless nodes is left, so the tie is not broken
    (LINBIT/linstor-server issue 434).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [d1, d2, c1, c2, c3]
    services:
      v: {system: drbd, quorum: majority, replicas: [d1, d2, {at: c1, role: arbiter}, {at: c2, role: arbiter}, {at: c3, role: arbiter}]}
  run: whatif FILE kill d2 c2 c3 --format json
  exit: 0
  groups: [{service: v, name: v, writes: 'no'}]

- name: drbd-tiebreaker-grants-no-quorum
  why: >-
    Diskless nodes break a tie only for a node that has had the quorum (LINBIT/drbd, drbd/drbd_state.c, calc_quorum:
    device->quorum[NOW]). A node that restarts alone waits for the other disk.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [d1, d2, c1]
    services:
      v: {system: drbd, quorum: majority, replicas: [d1, d2, {at: c1, role: arbiter}]}
  run: whatif FILE kill d2 then kill d1 then heal d1 --format json
  exit: 0
  groups: [{service: v, name: v, writes: 'no'}]

- name: drbd-secondary-lost
  why: The primary goes on without its peer (DRBD user guide, quorum off).
  yaml: |
    faultline: 1
    levels: [rack, node]
    topology: {rack-1: [a], rack-2: [b], rack-3: [c], rack-4: [d], rack-5: [e]}
    services:
      s: {system: drbd, replicas: [{at: a, role: Secondary}, {at: b, role: Primary}]}
  run: whatif FILE kill a --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes'}]

- name: drbd-tiebreaker-by-its-name
  why: A diskless tiebreaker is for the quorum, so no side of a cut writes alone (DRBD user guide, diskless nodes as tiebreakers).
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c, d, k1, k2, k3]
    services:
      s: {system: drbd, replicas: [{at: a, role: primary}, {at: b, role: secondary}, {at: c, role: tiebreaker}]}
  run: whatif FILE isolate a --format json
  exit: 0
  groups: [{service: s, name: s, writes: 'yes', split_brain: false}]
