# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
grow:
  edits:
  - do: add
    to: n2
  - do: add
    to: n3
  how:
  - 'one at a time: run etcdctl member add --learner, and start the new member; wait until member promote succeeds, which can take several tries, and then wait 10 s'
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: etcd 3.4.23
  writes: 236
move:
  edits:
  - do: move
    from: n2
    role: voter
    to: n4
  how:
  - run etcdctl member add --learner, and start the new member; wait until member promote succeeds, which can take several tries, and then wait 10 s; then run etcdctl member remove for the old one
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: etcd 3.4.23
  writes: 136
move-control:
  edits:
  - do: move
    from: n2
    role: voter
    to: n4
  how:
  - run etcdctl member add --learner, and start the new member; wait until member promote succeeds, which can take several tries, and then wait 10 s; then run etcdctl member remove for the old one
  missing: null
  runs: false
  version: etcd 3.4.23
  writes: 35
promote:
  edits:
  - do: role
    from: n3
    role: voter
    to: n3
  how:
  - etcdctl member promote MEMBER-ID
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: etcd 3.4.23
  writes: 39
remove:
  edits:
  - do: remove
    from: n2
    role: voter
  how:
  - etcdctl member remove, then stop it
  missing: 0
  pause: 0.1
  runs: true
  should_run: true
  version: etcd 3.4.23
  writes: 39
