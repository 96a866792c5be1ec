# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
dead:
  edits:
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 2
  how:
  - run etcdctl member remove for the failed member first; then run member add --learner, and start the new one; wait until member promote succeeds, which can take several tries, and then wait 10 s
  - give clients the new address, with a rolling restart if they need one
  leader: n2
  missing: 0
  outage: 5.1
  pause: 0.1
  runs: true
  should_run: true
  version: etcd 3.4.23
  writes: 166
grow:
  edits:
  - do: add
    new: n2
    of: db
  - do: add
    new: n3
    of: db
  forecast: 2
  how:
  - run etcdctl member add --learner, and start the new member; wait until member promote succeeds, which can take several tries, and then wait 10 s
  - give clients the new address, with a rolling restart if they need one
  - run etcdctl member add --learner, and start the new member; wait until member promote succeeds, which can take several tries, and then wait 10 s
  - give clients the new address, with a rolling restart if they need one
  leader: n1
  missing: 0
  outage: 5.2
  pause: 0.1
  runs: true
  should_run: true
  version: etcd 3.4.23
  writes: 236
move-leader:
  edits:
  - do: move
    new: n4
    of: db
    old: n1
  forecast: 2
  how:
  - run etcdctl member add --learner, and start the new member; wait until member promote succeeds, which can take several tries, and then wait 10 s
  - give clients the new address, with a rolling restart if they need one
  - 'if the old one leads, hand over: etcdctl move-leader MEMBER-ID'
  - then run etcdctl member remove for the old one
  leader: n2
  missing: 0
  outage: 5.2
  pause: 0.1
  runs: true
  should_run: true
  version: etcd 3.4.23
  writes: 136
remove:
  edits:
  - do: remove
    of: db
    old: n2
  forecast: 2
  how:
  - 'if the old one leads, hand over: etcdctl move-leader MEMBER-ID'
  - etcdctl member remove, then stop it
  leader: n1
  missing: 0
  outage: 5.1
  pause: 0.1
  runs: true
  should_run: true
  version: etcd 3.4.23
  writes: 41
