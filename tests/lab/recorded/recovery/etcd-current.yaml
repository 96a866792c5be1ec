# Written by `lab.py --save recover`. For each drill, `followed` has the numbers of the lines in `texts`.
drills:
  backup:
    followed:
      etcd restore: 1 2 4
    missing: 0
    version: etcd 3.7.4
    writes: 40
  backup-kubernetes:
    followed:
      etcd restore: 1 2 3 4
    missing: 0
    version: etcd 3.7.4
    writes: 40
  control:
    followed:
      etcd force: 1 2 4
      etcd freshest: '1'
      etcd prepare: 1 2
      etcd rejoin: ''
    missing: 20
    version: etcd 3.7.4
    writes: 40
  control-other-urls:
    followed:
      etcd force: 1 2 4
      etcd freshest: ''
      etcd prepare: 1 2
      etcd rejoin: ''
    missing: 1
    version: etcd 3.7.4
    writes: 40
  learner:
    followed:
      etcd force: 1 2 4
      etcd freshest: '1'
      etcd prepare: 1 2
      etcd rejoin: 1 2 3 4
    missing: 0
    version: etcd 3.7.4
    writes: 40
  one:
    followed:
      etcd force: 1 2 4
      etcd freshest: ''
      etcd prepare: 1 2
      etcd rejoin: 1 2 3 4
    missing: 0
    version: etcd 3.7.4
    writes: 40
  one-restarted:
    followed:
      etcd force: 1 2 4
      etcd freshest: ''
      etcd prepare: 1 2
      etcd rejoin: 1 2 3 4
    missing: 0
    version: etcd 3.7.4
    writes: 40
  one-unapplied:
    followed:
      etcd force: 1 2 4
      etcd freshest: ''
      etcd prepare: 1 2 3 4
      etcd rejoin: 1 2 3 4
    missing: 0
    version: etcd 3.7.4
    writes: 40
  survivor-before-backup-1:
    followed:
      etcd force: 1 2 4
      etcd freshest: ''
      etcd prepare: 1 2
      etcd rejoin: 1 2 3 4
    missing: 0
    version: etcd 3.7.4
    writes: 40
  survivor-before-backup-2:
    followed:
      etcd force: 1 2 4
      etcd freshest: ''
      etcd prepare: 1 2
      etcd rejoin: 1 2 3 4
    missing: 0
    version: etcd 3.7.4
    writes: 40
  two:
    followed:
      etcd force: 1 2 4
      etcd freshest: '1'
      etcd prepare: 1 2
      etcd rejoin: 1 2 3 4
    missing: 0
    version: etcd 3.7.4
    writes: 40
  two-kubernetes:
    followed:
      etcd force: 1 2 3 4
      etcd freshest: '1'
      etcd prepare: 1 2
      etcd rejoin: 1 2 3 4
    missing: 0
    version: etcd 3.7.4
    writes: 40
  two-restarted:
    followed:
      etcd force: 1 2 4
      etcd freshest: '1'
      etcd prepare: 1 2
      etcd rejoin: 1 2 3 4
    missing: 0
    version: etcd 3.7.4
    writes: 40
  two-unapplied:
    followed:
      etcd force: 1 2 4
      etcd freshest: '1'
      etcd prepare: 1 2 3 4
      etcd rejoin: 1 2 3 4
    missing: 0
    version: etcd 3.7.4
    writes: 40
texts:
  etcd force:
  - with all survivors stopped, copy DATA/member/snap/db of the freshest to each of them, as the same FILE
  - 'on each, move the data directory aside, and restore FILE (3.4: with etcdctl); MEMBERS is NAME=URL,NAME=URL for all of them: `etcdutl snapshot restore FILE --skip-hash-check --data-dir DATA --name NAME --initial-advertise-peer-urls URL --initial-cluster MEMBERS --initial-cluster-token NEW-TOKEN`'
  - 'for Kubernetes, add this to that command: `--bump-revision 1000000000 --mark-compacted`'
  - 'give DATA to etcd''s user, start them all, and let clients in once each is healthy: `etcdctl endpoint health`'
  etcd freshest:
  - 'stop etcd on each survivor; the freshest has the highest revision (3.4: with etcdctl): `etcdutl snapshot status DATA/member/snap/db -w table`'
  etcd prepare:
  - block clients; if a survivor has crashed, let it run until it logs an election, so that it applies its log
  - a restore drops the last writes that a survivor has received, but not seen committed; the next two lines keep them
  - 'if you can reuse lost members'' peer URLs, and no survivor is a learner, start just enough empty ones for a majority, with their old settings and: `--initial-cluster-state existing`'
  - 'wait until each survivor is healthy, then stop those members for good: `etcdctl endpoint health`'
  etcd rejoin:
  - for one old member at a time, move its data directory aside
  - 'add it on a running member, and repeat that while it is refused: `etcdctl member add NAME --peer-urls URL --learner`'
  - start it with the settings that this prints
  - 'give it a vote, which is refused until it has caught up: `etcdctl member promote ID`'
  etcd restore:
  - stop any member that still runs, and copy the same snapshot FILE to each new member
  - 'on each, move the data directory aside, and restore FILE (3.4: with etcdctl); MEMBERS is NAME=URL,NAME=URL for all of them: `etcdutl snapshot restore FILE --data-dir DATA --name NAME --initial-advertise-peer-urls URL --initial-cluster MEMBERS --initial-cluster-token NEW-TOKEN`'
  - 'for Kubernetes, add this to that command: `--bump-revision 1000000000 --mark-compacted`'
  - 'give DATA to etcd''s user, start them all, and let clients in once each is healthy: `etcdctl endpoint health`'
