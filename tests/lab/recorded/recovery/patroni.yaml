# Written by `lab.py --save recover`. For each drill, `followed` has the numbers of the lines in `texts`.
drills:
  async:
    followed:
      postgres-patroni freshest: '2'
      postgres-patroni promote: 2 3
      postgres-patroni rejoin: 1 2
    missing: 0
    version: Patroni 3.0.2
    writes: 40
  full-stop-1:
    followed:
      postgres-patroni full_start: 1 2 5 7
    missing: 0
    primaries: n3
    version: Patroni 3.0.2
    writes: 285
  full-stop-2:
    followed:
      postgres-patroni full_start: 1 2 5 7
    missing: 0
    primaries: n3
    version: Patroni 3.0.2
    writes: 285
  full-stop-3:
    followed:
      postgres-patroni full_start: 1 2 5 7
    missing: 0
    primaries: n3
    version: Patroni 3.0.2
    writes: 263
  full-stop-4:
    followed:
      postgres-patroni full_start: 1 2 5 7
    missing: 0
    primaries: n3
    version: Patroni 3.0.2
    writes: 284
  full-stop-5:
    followed:
      postgres-patroni full_start: 1 2 5 7
    missing: 0
    primaries: n3
    version: Patroni 3.0.2
    writes: 352
  full-stop-6:
    followed:
      postgres-patroni full_start: 1 2 5 7
    missing: 0
    primaries: n3
    version: Patroni 3.0.2
    writes: 284
  full-stop-control:
    followed:
      postgres-patroni full_start: 1 5 7
    missing: 269
    primaries: n1
    version: Patroni 3.0.2
    writes: 362
  full-stop-gone-1:
    followed:
      postgres-patroni full_start: 1 2 3 4 5 6 7
    missing: 0
    primaries: n3
    version: Patroni 3.0.2
    writes: 160
  full-stop-gone-2:
    followed:
      postgres-patroni full_start: 1 2 3 4 5 6 7
    missing: 0
    primaries: n3
    version: Patroni 3.0.2
    writes: 161
  full-stop-sync:
    followed:
      postgres-patroni-sync full_start: 1 2 5 7
    missing: 0
    primaries: n2
    version: Patroni 3.0.2
    writes: 186
  new-etcd:
    followed:
      postgres-patroni reconnect: 1 2 3 4 5
    missing: 0
    then_lost: n3
    version: Patroni 3.0.2
    writes: 40
  new-etcd-primary:
    followed:
      postgres-patroni reconnect: 1 2 3 4 5
    missing: 0
    then_lost: n1
    version: Patroni 3.0.2
    writes: 40
  new-etcd-sync:
    followed:
      postgres-patroni-sync reconnect: 1 2 3 4 5
    missing: 0
    then_lost: n2
    version: Patroni 3.0.2
    writes: 40
  one:
    followed:
      postgres-patroni-sync freshest: ''
      postgres-patroni-sync promote: 2 3
      postgres-patroni-sync rejoin: 1 2
    missing: 0
    version: Patroni 3.0.2
    writes: 40
  one-restarted:
    followed:
      postgres-patroni-sync freshest: ''
      postgres-patroni-sync promote: 2 3
      postgres-patroni-sync rejoin: 1 2
    missing: 0
    version: Patroni 3.0.2
    writes: 40
  one-unapplied:
    followed:
      postgres-patroni-sync freshest: ''
      postgres-patroni-sync promote: 2 3
      postgres-patroni-sync rejoin: 1 2
    missing: 0
    version: Patroni 3.0.2
    writes: 40
  round-trip-1:
    failover:
      forecast_s: 30
      lost: 5
      lost_s: 0.5
    followed:
      postgres-patroni failback: 1 2 3
      postgres-patroni freshest: ''
      postgres-patroni promote: 1 2
      postgres-patroni rejoin: 1 2
    missing: 0
    primaries: n1
    version: Patroni 3.0.2
    writes: 259
  round-trip-2:
    failover:
      forecast_s: 30
      lost: 5
      lost_s: 0.5
    followed:
      postgres-patroni failback: 1 2 3
      postgres-patroni freshest: ''
      postgres-patroni promote: 1 2
      postgres-patroni rejoin: 1 2
    missing: 0
    primaries: n1
    version: Patroni 3.0.2
    writes: 246
  round-trip-3:
    failover:
      forecast_s: 30
      lost: 5
      lost_s: 0.5
    followed:
      postgres-patroni failback: 1 2 3
      postgres-patroni freshest: ''
      postgres-patroni promote: 1 2
      postgres-patroni rejoin: 1 2
    missing: 0
    primaries: n1
    version: Patroni 3.0.2
    writes: 240
  strict:
    followed:
      postgres-patroni-strict freshest: '2'
      postgres-patroni-strict promote: 2 3
      postgres-patroni-strict rejoin: 1 2
    missing: 0
    version: Patroni 3.0.2
    writes: 40
  strict-alone:
    followed:
      postgres-patroni-strict lower: '1'
    missing: 0
    version: Patroni 3.0.2
    writes: 40
  two:
    followed:
      postgres-patroni-sync freshest: '2'
      postgres-patroni-sync promote: 2 3
      postgres-patroni-sync rejoin: 1 2
    missing: 0
    version: Patroni 3.0.2
    writes: 40
  two-restarted:
    followed:
      postgres-patroni-sync freshest: '2'
      postgres-patroni-sync promote: 2 3
      postgres-patroni-sync rejoin: 1 2
    missing: 0
    version: Patroni 3.0.2
    writes: 40
  two-unapplied:
    followed:
      postgres-patroni-sync freshest: 1 2
      postgres-patroni-sync promote: 2 3
      postgres-patroni-sync rejoin: 1 2
    missing: 0
    version: Patroni 3.0.2
    writes: 40
  two-unapplied-restarted:
    followed:
      postgres-patroni-sync freshest: 1 2
      postgres-patroni-sync promote: 2 3
      postgres-patroni-sync rejoin: 1 2
    missing: 0
    version: Patroni 3.0.2
    writes: 40
  two-with-etcd:
    followed:
      etcd force: 1 2 4
      etcd freshest: ''
      etcd prepare: 1 2
      etcd rejoin: 1 2 3 4
      postgres-patroni-sync freshest: '2'
      postgres-patroni-sync promote: 2 3
      postgres-patroni-sync rejoin: 1 2
    missing: 0
    version: Patroni 3.0.2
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
  postgres-patroni failback:
  - 'to fail back, stop the clients'' writes, and wait until the leader shows 0 for the old primary: `psql -Atc ''SELECT application_name, pg_current_wal_lsn() - replay_lsn FROM pg_stat_replication''`'
  - 'switch over to it, and let clients write again: `patronictl -c CONFIG switchover CLUSTER --candidate NAME --force`'
  - 'put the tag nofailover back, and apply that: `patronictl -c CONFIG reload CLUSTER NAME --force`'
  postgres-patroni freshest:
  - 'if a survivor has a recovery_min_apply_delay, remove it from Patroni''s configuration, send Patroni a SIGHUP, and wait until this is 0: `psql -Atc ''SHOW recovery_min_apply_delay''`'
  - 'on each survivor, repeat this until the number stops growing; the highest is the freshest: `psql -Atc "SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - ''0/0''"`'
  postgres-patroni full_start:
  - keep Patroni from starting with its host, and start a majority of its store
  - 'on each member, search Patroni''s LOG; the latest of these lines names the last leader: `grep -E ''the leader with the lock|promoted self|following a leader'' LOG | tail -n 1`'
  - 'if that one is gone, fence it; what only it had is lost. On each standby, start only PostgreSQL: `touch DATA/standby.signal && pg_ctl start -D DATA -l /dev/null`'
  - 'in that case, take the synchronous standby, or else the highest once this stops growing: `psql -Atc "SELECT pg_last_wal_replay_lsn() - ''0/0''"`'
  - 'start Patroni only there, and wait until it is the Leader: `patronictl -c CONFIG list`'
  - 'if a standby logs that it exceeds the maximum lag, promote it: `patronictl -c CONFIG failover CLUSTER --candidate NAME --force`'
  - start Patroni on the others
  postgres-patroni promote:
  - 'if the freshest has the tag nofailover, remove it from its CONFIG, and apply that: `patronictl -c CONFIG reload CLUSTER NAME --force`'
  - 'wait until this lists each survivor as running or streaming, the freshest without that tag, and no lost leader: `patronictl -c CONFIG list`'
  - 'if none is the leader, promote the freshest: `patronictl -c CONFIG failover CLUSTER --candidate NAME --force`'
  postgres-patroni reconnect:
  - start it as a new, empty cluster
  - 'on each surviving PostgreSQL server, run this; the freshest is the former primary, or else the highest: `psql -Atc "SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - ''0/0''"`'
  - stop Patroni and PostgreSQL on all of them, and put the new addresses into Patroni's configuration
  - 'start Patroni only on the freshest, and wait until it is the leader: `patronictl -c CONFIG list`'
  - 'start it on any others, and wait until they have no lag: `patronictl -c CONFIG list`'
  postgres-patroni rejoin:
  - on each old member, move PostgreSQL's data directory aside before Patroni starts, because a rewind erases what only it has
  - 'start Patroni, which copies the leader, and wait until the member has no lag: `patronictl -c CONFIG list`'
  postgres-patroni-strict freshest:
  - 'if a survivor has a recovery_min_apply_delay, remove it from Patroni''s configuration, send Patroni a SIGHUP, and wait until this is 0: `psql -Atc ''SHOW recovery_min_apply_delay''`'
  - 'on each survivor, repeat this until the number stops growing; the highest is the freshest: `psql -Atc "SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - ''0/0''"`'
  postgres-patroni-strict lower:
  - 'let the leader go on without a synchronous standby, until you set this to true again: `patronictl -c CONFIG edit-config --set synchronous_mode=false --force`'
  postgres-patroni-strict promote:
  - 'if the freshest has the tag nofailover, remove it from its CONFIG, and apply that: `patronictl -c CONFIG reload CLUSTER NAME --force`'
  - 'wait until this lists each survivor as running or streaming, the freshest without that tag, and no lost leader: `patronictl -c CONFIG list`'
  - 'if none is the leader, promote the freshest: `patronictl -c CONFIG failover CLUSTER --candidate NAME --force`'
  postgres-patroni-strict rejoin:
  - on each old member, move PostgreSQL's data directory aside before Patroni starts, because a rewind erases what only it has
  - 'start Patroni, which copies the leader, and wait until the member has no lag: `patronictl -c CONFIG list`'
  postgres-patroni-sync freshest:
  - 'if a survivor has a recovery_min_apply_delay, remove it from Patroni''s configuration, send Patroni a SIGHUP, and wait until this is 0: `psql -Atc ''SHOW recovery_min_apply_delay''`'
  - 'on each survivor, repeat this until the number stops growing; the highest is the freshest: `psql -Atc "SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - ''0/0''"`'
  postgres-patroni-sync full_start:
  - keep Patroni from starting with its host, and start a majority of its store
  - 'on each member, search Patroni''s LOG; the latest of these lines names the last leader: `grep -E ''the leader with the lock|promoted self|following a leader'' LOG | tail -n 1`'
  - 'if that one is gone, fence it; what only it had is lost. On each standby, start only PostgreSQL: `touch DATA/standby.signal && pg_ctl start -D DATA -l /dev/null`'
  - 'in that case, take the synchronous standby, or else the highest once this stops growing: `psql -Atc "SELECT pg_last_wal_replay_lsn() - ''0/0''"`'
  - 'start Patroni only there, and wait until it is the Leader: `patronictl -c CONFIG list`'
  - 'if a standby logs that it exceeds the maximum lag, promote it: `patronictl -c CONFIG failover CLUSTER --candidate NAME --force`'
  - start Patroni on the others
  postgres-patroni-sync promote:
  - 'if the freshest has the tag nofailover, remove it from its CONFIG, and apply that: `patronictl -c CONFIG reload CLUSTER NAME --force`'
  - 'wait until this lists each survivor as running or streaming, the freshest without that tag, and no lost leader: `patronictl -c CONFIG list`'
  - 'if none is the leader, promote the freshest: `patronictl -c CONFIG failover CLUSTER --candidate NAME --force`'
  postgres-patroni-sync reconnect:
  - start it as a new, empty cluster
  - 'on each surviving PostgreSQL server, run this; the freshest is the former primary, or else the highest: `psql -Atc "SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - ''0/0''"`'
  - stop Patroni and PostgreSQL on all of them, and put the new addresses into Patroni's configuration
  - 'start Patroni only on the freshest, and wait until it is the leader: `patronictl -c CONFIG list`'
  - 'start it on any others, and wait until they have no lag: `patronictl -c CONFIG list`'
  postgres-patroni-sync rejoin:
  - on each old member, move PostgreSQL's data directory aside before Patroni starts, because a rewind erases what only it has
  - 'start Patroni, which copies the leader, and wait until the member has no lag: `patronictl -c CONFIG list`'
